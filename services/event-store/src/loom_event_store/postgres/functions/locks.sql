-- Locks of the functions that make calls. Each of these takes `p_calls`, an array of calls for different executions,
-- and returns a row for each call that it has made, with its number in `item`. A call on its own is an array of one.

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
