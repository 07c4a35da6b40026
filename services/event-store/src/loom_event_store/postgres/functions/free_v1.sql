-- Lock the heads of calls that share a statement, and return the calls whose head was free or doesn't exist yet. The
-- others go on alone. So the calls can be made one after the other, without a wait for other transactions. If they need
-- other locks, such as that of an edge, the statement gives up soon.

CREATE OR REPLACE FUNCTION event_store.free_v1(p_namespace text[], p_execution_id text[])
RETURNS TABLE (item integer, namespace text, execution_id text)
LANGUAGE plpgsql VOLATILE SECURITY DEFINER
SET search_path = event_store, pg_temp SET plan_cache_mode = force_generic_plan AS $$
#variable_conflict use_column
BEGIN
    PERFORM check_isolation();
    PERFORM limit_waits(cardinality(p_execution_id));
    FOR number IN 1 .. cardinality(p_execution_id) LOOP
        item := number;
        namespace := p_namespace[item];
        execution_id := p_execution_id[item];
        PERFORM 1 FROM heads AS h WHERE h.namespace = p_namespace[item] AND h.execution_id = p_execution_id[item]
            FOR NO KEY UPDATE SKIP LOCKED;
        IF FOUND OR NOT EXISTS (
            SELECT 1 FROM heads AS h WHERE h.namespace = p_namespace[item] AND h.execution_id = p_execution_id[item]
        ) THEN
            RETURN NEXT;
        END IF;
    END LOOP;
END
$$;

-- Lock the heads that these calls name by `namespace` and `execution_id`, without waiting for any. Return their row ids
-- in the order of the calls, and 0 for a head that is locked or doesn't exist. Later statements see what was committed
-- before the locks were taken.
CREATE OR REPLACE FUNCTION event_store.lock_free(p_calls anyarray) RETURNS bigint[]
LANGUAGE plpgsql VOLATILE AS $$
BEGIN
    RETURN ARRAY(
        SELECT coalesce(free.head, 0) FROM unnest(p_calls) WITH ORDINALITY AS given
          LEFT JOIN LATERAL (
            SELECT head FROM event_store.heads WHERE namespace = given.namespace AND execution_id = given.execution_id
               FOR NO KEY UPDATE SKIP LOCKED
          ) AS free ON true
         ORDER BY ordinality
    );
END
$$;

-- If several calls share the transaction, give up soon on a lock that one of them needs. All then go on alone.
CREATE OR REPLACE FUNCTION event_store.limit_waits(p_calls integer) RETURNS void
LANGUAGE plpgsql VOLATILE AS $$
BEGIN
    IF p_calls > 1 THEN
        PERFORM set_config('lock_timeout', '100ms', true);
    END IF;
END
$$;
