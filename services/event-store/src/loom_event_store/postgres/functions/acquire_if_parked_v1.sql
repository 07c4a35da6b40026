-- Take over the token of an open park, if the park and the token are those that the caller saw. Otherwise no row.
-- Locking: the UPDATE waits for a transaction that writes this head, then checks the conditions on the new row.

CREATE OR REPLACE FUNCTION event_store.acquire_if_parked_v1(
    p_namespace text, p_execution_id text, p_incarnation bigint, p_park_seq bigint, p_token bigint, p_grant_hash text,
    p_owner text, p_ttl_ms bigint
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
        unfenced = false
     WHERE namespace = p_namespace AND execution_id = p_execution_id
       AND (p_incarnation IS NULL OR incarnation = p_incarnation)
       AND status = 'parked' AND park_seq = p_park_seq AND token = p_token AND NOT unknown_tail
    RETURNING * INTO h;
    IF FOUND THEN
        PERFORM record_grants(ARRAY[h], 'acquire-if-parked', h.lease_until - p_ttl_ms);
        RETURN NEXT h;
    END IF;
END
$$;
