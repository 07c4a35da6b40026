-- Release leases of different executions: clear the owner, the grant and the lease, and keep the token. The claim no
-- longer counts as one without progress. Returns a row for each lease that was released, with its number from 1.
-- Locking: leaves out the calls whose head is locked.

DO $$ BEGIN
    CREATE TYPE event_store.release_call_v2 AS (
        namespace text, execution_id text, incarnation bigint, token bigint, grant_hash text, delay_ms bigint,
        traceparent text
    );
EXCEPTION WHEN duplicate_object THEN NULL;
END $$;

CREATE OR REPLACE FUNCTION event_store.release_v2(p_calls event_store.release_call_v2[])
RETURNS TABLE (item integer, token bigint)
LANGUAGE plpgsql VOLATILE SECURITY DEFINER
SET search_path = event_store, pg_temp SET plan_cache_mode = force_generic_plan
SET enable_seqscan = off SET enable_hashjoin = off SET enable_mergejoin = off SET jit = off AS $$
#variable_conflict use_column
DECLARE
    free_heads bigint[];
    generation bigint := epoch();
    now bigint;
BEGIN
    PERFORM check_isolation();
    free_heads := lock_free(p_calls);
    now := instant();
    RETURN QUERY WITH released AS (
        UPDATE heads AS h SET
            owner = NULL, grant_hash = NULL, lease_until = NULL,
            claims_without_progress = greatest(0, claims_without_progress - (status = 'running')::integer),
            not_before = CASE WHEN status = 'running' THEN now + given.delay_ms ELSE not_before END,
            delay_ms = CASE WHEN status = 'running' THEN given.delay_ms ELSE h.delay_ms END
          FROM unnest(free_heads, p_calls) WITH ORDINALITY AS given (head)
         WHERE h.head = given.head AND holds_grant(h, given.incarnation, given.token, given.grant_hash, generation, now)
        RETURNING h, status, h.token, ordinality, given.traceparent
    ), hinted AS (
        INSERT INTO outbox (head, topic, key, body, traceparent, created_at)
        SELECT hint.*, traceparent, now FROM released, runnable_hint(h, 'released') AS hint WHERE status = 'running'
    )
    SELECT ordinality::integer, token FROM released;
END
$$;
