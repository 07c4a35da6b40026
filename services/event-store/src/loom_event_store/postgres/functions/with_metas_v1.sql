-- Make appends that also set a status or tags, as `merge_meta` does in the kernel. Returns the rows of append_v5, which
-- checks the fence and writes the events. Only the appends that it has made get their meta.
-- Locking: as append_v5. Every writer of a meta has locked its head, so the statement after append_v5 reads the newest.

DO $$ BEGIN
    CREATE TYPE event_store.meta_call_v1 AS (
        namespace text, execution_id text, append event_store.append_call_v5,
        meta text, tags text[], state text -- null keeps the stored value, and an empty state removes it
    );
EXCEPTION WHEN duplicate_object THEN NULL;
END $$;

CREATE OR REPLACE FUNCTION event_store.append_with_metas_v1(p_calls event_store.meta_call_v1[])
RETURNS TABLE (item integer, first_seq bigint, last_seq bigint, messages boolean, outcomes boolean, cancel_seq bigint)
LANGUAGE plpgsql VOLATILE SECURITY DEFINER
SET search_path = event_store, pg_temp SET plan_cache_mode = force_generic_plan
SET enable_seqscan = off SET enable_hashjoin = off SET enable_mergejoin = off SET jit = off AS $$
DECLARE
    made integer[] := '{}';
BEGIN
    PERFORM check_isolation();
    FOR item, first_seq, last_seq, messages, outcomes, cancel_seq IN
        SELECT * FROM append_v5(ARRAY(SELECT append FROM unnest(p_calls)))
    LOOP
        made := made || item;
        RETURN NEXT;
    END LOOP;

    INSERT INTO metas (head, version, fence, meta, tags, state)
    SELECT h.head, coalesce(stored.version, 0) + 1, h.token, coalesce(given.meta, stored.meta, 'null'),
           coalesce(given.tags, stored.tags, '{}'), nullif(coalesce(given.state, stored.state), '')
      FROM unnest(p_calls) WITH ORDINALITY AS given
     CROSS JOIN LATERAL (
        SELECT head, token FROM heads WHERE namespace = given.namespace AND execution_id = given.execution_id LIMIT 1
     ) AS h
      LEFT JOIN LATERAL (SELECT * FROM metas WHERE head = h.head LIMIT 1) AS stored ON true
     WHERE ordinality = ANY (made)
    ON CONFLICT (head) DO UPDATE SET (version, fence, meta, tags, state)
        = (excluded.version, excluded.fence, excluded.meta, excluded.tags, excluded.state);
END
$$;
