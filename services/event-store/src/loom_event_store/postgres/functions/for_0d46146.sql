-- The functions that only services of release 0d46146 and older call, so that those keep working during an upgrade.
-- Their names and parameters must not change.

DO $$ BEGIN
    CREATE TYPE event_store.start_call_v3 AS (
        namespace text COLLATE "C", execution_id text COLLATE "C", incarnation bigint, workflow text, code_version text,
        queue text, payload text, delay_ms bigint, timeout_ms bigint, batch_id text, digest text, traceparent text,
        types text
    );
EXCEPTION WHEN duplicate_object THEN NULL;
END $$;

CREATE OR REPLACE FUNCTION event_store.start_v3(p_calls event_store.start_call_v3[]) RETURNS TABLE (item integer)
LANGUAGE plpgsql VOLATILE SECURITY DEFINER SET search_path = event_store, pg_temp AS $$
BEGIN
    RETURN QUERY SELECT * FROM start_v4(ARRAY(SELECT ROW(given.*, NULL)::start_call_v4 FROM unnest(p_calls) AS given));
END
$$;
