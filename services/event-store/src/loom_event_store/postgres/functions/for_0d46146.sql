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
LANGUAGE plpgsql VOLATILE SET search_path = event_store, pg_temp AS $$
BEGIN
    RETURN QUERY SELECT * FROM start_v4(ARRAY(SELECT ROW(given.*, NULL)::start_call_v4 FROM unnest(p_calls) AS given));
END
$$;

DO $$ BEGIN
    CREATE TYPE event_store.park_call_v2 AS (
        namespace text, execution_id text, incarnation bigint, token bigint, grant_hash text, waits text[],
        delays bigint[], kinds text[], keys text[], names text[], message_keys text[], seen_cancel_seq bigint,
        batch_id text, digest text, room bigint, traceparent text
    );
EXCEPTION WHEN duplicate_object THEN NULL;
END $$;

CREATE OR REPLACE FUNCTION event_store.park_v2(p_calls event_store.park_call_v2[])
RETURNS TABLE (item integer, park_seq bigint, token bigint)
LANGUAGE plpgsql VOLATILE SET search_path = event_store, pg_temp AS $$
BEGIN
    RETURN QUERY SELECT * FROM park_v3(ARRAY(
        SELECT ROW(given.*, '{}', 0, false)::park_call_v3 FROM unnest(p_calls) AS given
    ));
END
$$;

DO $$ BEGIN
    CREATE TYPE event_store.new_child_v3 AS (
        id text, incarnation bigint, key text, workflow text, code_version text, queue text, delay_ms bigint,
        timeout_ms bigint, on_parent_close text, scope text, input_digest text, batch_id text, digest text, started text,
        described text, payload text, types text
    );
    CREATE TYPE event_store.start_children_call_v3 AS (
        namespace text, execution_id text, incarnation bigint, token bigint, grant_hash text,
        children event_store.new_child_v3[], room bigint, open_max bigint, traceparent text
    );
EXCEPTION WHEN duplicate_object THEN NULL;
END $$;

CREATE OR REPLACE FUNCTION event_store.start_children_v3(p_calls event_store.start_children_call_v3[])
RETURNS TABLE (item integer, first_seq bigint)
LANGUAGE plpgsql VOLATILE SET search_path = event_store, pg_temp AS $$
BEGIN
    RETURN QUERY SELECT made.item, made.first_seq FROM start_children_v4(ARRAY(
        SELECT (
            namespace, execution_id, incarnation, token, grant_hash,
            ARRAY(SELECT ROW(child.*)::new_child_v4 FROM unnest(given.children) AS child), room, open_max, traceparent,
            '{}', 0
        )::start_children_call_v4 FROM unnest(p_calls) AS given
    )) AS made;
END
$$;
