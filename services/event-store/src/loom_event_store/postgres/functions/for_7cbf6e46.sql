-- The functions that only services up to release 7cbf6e46 call, so that those keep working during an upgrade. Their
-- names and parameters must not change.

DO $$ BEGIN
    CREATE TYPE event_store.append_call_v4 AS (
        namespace text, execution_id text, incarnation bigint, token bigint, grant_hash text, batch_id text,
        digest text, expected_seq bigint, first_position bigint, last_position bigint, completes boolean,
        final_status text, result_digest text, events event_store.new_event_v4[], bytes bigint, room bigint,
        traceparent text
    );
EXCEPTION WHEN duplicate_object THEN NULL;
END $$;

CREATE OR REPLACE FUNCTION event_store.append_v4(p_calls event_store.append_call_v4[])
RETURNS TABLE (item integer, first_seq bigint, last_seq bigint, messages boolean, outcomes boolean, cancel_seq bigint)
LANGUAGE plpgsql VOLATILE SECURITY DEFINER SET search_path = event_store, pg_temp AS $$
BEGIN
    PERFORM check_isolation();
    RETURN QUERY SELECT * FROM append_v5(ARRAY(
        SELECT (given.*, NULL, NULL)::append_call_v5 FROM unnest(p_calls) AS given
    ));
END
$$;
