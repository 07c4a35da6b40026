-- The functions that only services up to release 7f458fe6 call, so that those keep working during an upgrade. Their
-- names and parameters must not change.

DO $$ BEGIN
    CREATE TYPE event_store.consume_call_v1 AS (
        namespace text, execution_id text, incarnation bigint, token bigint, grant_hash text, batch_id text,
        digest text, expected_seq bigint, message_id text, wait text, room bigint, traceparent text
    );
EXCEPTION WHEN duplicate_object THEN NULL;
END $$;

CREATE OR REPLACE FUNCTION event_store.consume_v2(p_calls event_store.consume_call_v1[])
RETURNS TABLE (item integer, first_seq bigint, last_seq bigint, messages boolean, outcomes boolean, cancel_seq bigint, log json)
LANGUAGE plpgsql VOLATILE SECURITY DEFINER SET search_path = event_store, pg_temp AS $$
BEGIN
    PERFORM check_isolation();
    RETURN QUERY SELECT * FROM consume_v3(ARRAY(
        SELECT (
            namespace, execution_id, incarnation, token, grant_hash, batch_id, digest, expected_seq, message_id, wait,
            room, traceparent, NULL, NULL, NULL
        )::consume_call_v3
          FROM unnest(p_calls) WITH ORDINALITY ORDER BY ordinality
    ));
END
$$;
