-- Claim an execution without an owner, if its incarnation and token are those that the caller saw. Otherwise no row;
-- then the kernel decides under the lock, which also takes over expired leases.
-- Locking: the UPDATE waits for a transaction that writes this head, then checks the conditions on the new row.

CREATE OR REPLACE FUNCTION event_store.claim_v1(
    p_namespace text, p_execution_id text, p_incarnation bigint, p_token bigint, p_grant_hash text, p_owner text,
    p_ttl_ms bigint
) RETURNS SETOF event_store.heads
LANGUAGE plpgsql VOLATILE SECURITY DEFINER
SET search_path = event_store, pg_temp SET plan_cache_mode = force_generic_plan AS $$
DECLARE
    h heads;
BEGIN
    PERFORM check_isolation();
    UPDATE heads SET
        token = next_token(token), grant_hash = p_grant_hash, owner = p_owner, lease_until = instant() + p_ttl_ms,
        lease_ms = p_ttl_ms,
        unfenced = false, status = 'running',
        status_at = CASE WHEN status = 'running' THEN status_at ELSE instant() END,
        claims_without_progress = claims_without_progress + 1, not_before = NULL
     WHERE namespace = p_namespace AND execution_id = p_execution_id
       AND (p_incarnation IS NULL OR incarnation = p_incarnation)
       AND token = p_token AND status IN ('pending', 'running') AND NOT unknown_tail AND grant_hash IS NULL
       AND (not_before IS NULL OR not_before <= instant())
    RETURNING * INTO h;
    IF FOUND THEN
        PERFORM record_grants(ARRAY[h], 'claim', h.lease_until - p_ttl_ms);
        RETURN NEXT h;
    END IF;
END
$$;
