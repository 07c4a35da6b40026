-- Renew leases of different executions: of owners, or of workers that acquired a park. The worker that parked an
-- execution can't renew. Returns a row for each lease that was renewed, with its number from 1.
-- Locking: leaves out the calls whose head is locked.

DO $$ BEGIN
    CREATE TYPE event_store.renew_call_v2 AS (
        namespace text, execution_id text, incarnation bigint, token bigint, grant_hash text, ttl_ms bigint
    );
EXCEPTION WHEN duplicate_object THEN NULL;
END $$;

CREATE OR REPLACE FUNCTION event_store.renew_v2(p_calls event_store.renew_call_v2[])
RETURNS TABLE (item integer, lease_until bigint, messages boolean, outcomes boolean, cancel_seq bigint)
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
    RETURN QUERY WITH renewed AS (
        UPDATE heads AS h SET lease_until = now + ttl_ms, lease_ms = ttl_ms
          FROM unnest(free_heads, p_calls) WITH ORDINALITY AS given (head)
         WHERE h.head = given.head AND holds_grant(h, given.incarnation, given.token, given.grant_hash, generation, now)
           AND (status = 'running' OR status = 'parked' AND owner IS NOT NULL)
        RETURNING ordinality, h.head, h.incarnation, lease_until, cancel_seq
    )
    SELECT ordinality::integer, lease_until, messages, outcomes, cancel_seq
      FROM renewed, pending_work(head, incarnation);
END
$$;
