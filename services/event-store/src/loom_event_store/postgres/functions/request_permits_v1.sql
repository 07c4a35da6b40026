-- The function that services of release 9ba96c1 call for permits. Its name and parameters must not change.

DO $$ BEGIN
    CREATE TYPE event_store.permit_call_v1 AS (
        namespace text, execution_id text, incarnation bigint, token bigint, grant_hash text,
        rate text, key text, interval_us bigint, overdue_ms bigint
    );
EXCEPTION WHEN duplicate_object THEN NULL;
END $$;

CREATE OR REPLACE FUNCTION event_store.request_permits_v1(p_calls event_store.permit_call_v1[])
RETURNS TABLE (item integer, granted boolean, at bigint, wait_ms bigint)
LANGUAGE plpgsql VOLATILE SET search_path = event_store, pg_temp AS $$
BEGIN
    RETURN QUERY SELECT * FROM request_permits_v2(ARRAY(
        SELECT ROW((p_calls[number]).*, false)::permit_call_v2 FROM generate_subscripts(p_calls, 1) AS number ORDER BY number
    ));
END
$$;
