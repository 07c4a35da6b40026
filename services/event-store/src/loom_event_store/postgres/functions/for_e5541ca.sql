-- The functions that only services of release e5541ca call, so that those keep working during an upgrade. Their names
-- and parameters must not change. Such a service lets its kernel decide if it gets no row.

DROP FUNCTION IF EXISTS event_store.append_v1; -- no release calls it

-- Calls that wait for a lock during `loom migrate` continue with the old text of their function, which needs this one.
CREATE OR REPLACE FUNCTION event_store.next_token(token bigint) RETURNS bigint
LANGUAGE plpgsql VOLATILE AS $$
BEGIN
    RETURN event_store.next_token(token, event_store.epoch());
END
$$;

-- Lock the heads of calls that share a statement, and return the calls whose head was free or doesn't exist yet.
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

DO $$ BEGIN
    CREATE TYPE event_store.start_call_v2 AS (
        namespace text COLLATE "C", execution_id text COLLATE "C", incarnation bigint, workflow text, code_version text,
        queue text, payload text, delay_ms bigint, timeout_ms bigint, batch_id text, digest text, traceparent text
    );
EXCEPTION WHEN duplicate_object THEN NULL;
END $$;

CREATE OR REPLACE FUNCTION event_store.start_v2(p_calls event_store.start_call_v2[]) RETURNS TABLE (item integer)
LANGUAGE plpgsql VOLATILE SET search_path = event_store, pg_temp AS $$
BEGIN
    RETURN QUERY SELECT * FROM start_v5(ARRAY(
        SELECT ROW(given.*, NULL, NULL, NULL, NULL)::start_call_v5 FROM unnest(p_calls) AS given
    ));
END
$$;

DO $$ BEGIN
    CREATE TYPE event_store.new_event_v3 AS (kind text, payload text, position bigint, kernel boolean);
    CREATE TYPE event_store.append_call_v3 AS (
        namespace text, execution_id text, incarnation bigint, token bigint, grant_hash text, batch_id text, digest text,
        expected_seq bigint, first_position bigint, last_position bigint, completes boolean, final_status text,
        result_digest text, events event_store.new_event_v3[], bytes bigint, room bigint, traceparent text
    );
EXCEPTION WHEN duplicate_object THEN NULL;
END $$;

CREATE OR REPLACE FUNCTION event_store.append_v3(p_calls event_store.append_call_v3[])
RETURNS TABLE (item integer, first_seq bigint, last_seq bigint, messages boolean, outcomes boolean, cancel_seq bigint)
LANGUAGE plpgsql VOLATILE SET search_path = event_store, pg_temp AS $$
BEGIN
    RETURN QUERY SELECT * FROM append_v4(ARRAY(
        SELECT (
            namespace, execution_id, incarnation, token, grant_hash, batch_id, digest, expected_seq, first_position,
            last_position, completes, final_status, result_digest,
            ARRAY(SELECT ROW(event.*, NULL)::new_event_v4 FROM unnest(given.events) AS event), bytes, room, traceparent
        )::append_call_v4 FROM unnest(p_calls) AS given
    ));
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
    RETURN QUERY SELECT made.item, made.park_seq, made.token FROM park_v3(ARRAY(
        SELECT (
            namespace, execution_id, incarnation, given.token, grant_hash, waits, delays, kinds, keys, names, names,
            message_keys, seen_cancel_seq, batch_id, digest, room, traceparent, '{}', 0, false,
            0 -- no message is this short, so the caller's kernel answers the park
        )::park_call_v3 FROM unnest(p_calls) AS given
    )) AS made;
END
$$;

CREATE OR REPLACE FUNCTION event_store.claim_v1(
    p_namespace text, p_execution_id text, p_incarnation bigint, p_token bigint, p_grant_hash text, p_owner text,
    p_ttl_ms bigint
) RETURNS SETOF event_store.heads
LANGUAGE plpgsql VOLATILE SET search_path = event_store, pg_temp AS $$
BEGIN
    RETURN QUERY SELECT (claimed).* FROM claim_v2(ARRAY[(
        p_namespace, p_execution_id, p_incarnation, p_token, p_grant_hash, p_owner, p_ttl_ms
    )::claim_call_v2]);
END
$$;

CREATE OR REPLACE FUNCTION event_store.acquire_if_parked_v1(
    p_namespace text, p_execution_id text, p_incarnation bigint, p_park_seq bigint, p_token bigint, p_grant_hash text,
    p_owner text, p_ttl_ms bigint
) RETURNS SETOF event_store.heads
LANGUAGE plpgsql VOLATILE SET search_path = event_store, pg_temp AS $$
BEGIN
    RETURN QUERY SELECT (claimed).* FROM acquire_if_parked_v2(ARRAY[(
        p_namespace, p_execution_id, p_incarnation, p_park_seq, p_token, p_grant_hash, p_owner, p_ttl_ms
    )::acquire_call_v2]);
END
$$;

CREATE OR REPLACE FUNCTION event_store.release_v1(
    p_namespace text, p_execution_id text, p_incarnation bigint, p_token bigint, p_grant_hash text, p_delay_ms bigint,
    p_traceparent text DEFAULT NULL
) RETURNS TABLE (token bigint)
LANGUAGE plpgsql VOLATILE SET search_path = event_store, pg_temp AS $$
BEGIN
    RETURN QUERY SELECT made.token FROM release_v2(ARRAY[(
        p_namespace, p_execution_id, p_incarnation, p_token, p_grant_hash, p_delay_ms, p_traceparent
    )::release_call_v2]) AS made;
END
$$;

CREATE OR REPLACE FUNCTION event_store.send_v1(
    p_namespace text, p_execution_id text, p_chain bigint, p_message_id text, p_name text, p_key text, p_payload text,
    p_sender_namespace text, p_sender_id text, p_sender_incarnation bigint, p_sender_token bigint, p_sender_hash text,
    p_waiting_max bigint, p_traceparent text DEFAULT NULL
) RETURNS TABLE (inbox_seq bigint, resumed boolean)
LANGUAGE plpgsql VOLATILE SET search_path = event_store, pg_temp AS $$
BEGIN
    RETURN QUERY SELECT made.inbox_seq, made.resumed FROM send_v3(ARRAY[(
        p_namespace, p_execution_id, p_chain, p_message_id, p_name, p_key, p_payload, p_sender_namespace, p_sender_id,
        p_sender_incarnation, p_sender_token, p_sender_hash, p_waiting_max, p_traceparent, true, NULL
    )::send_call_v3]) AS made;
END
$$;

CREATE OR REPLACE FUNCTION event_store.start_children_v1(
    p_namespace text, p_execution_id text, p_incarnation bigint, p_token bigint, p_grant_hash text,
    p_id text[], p_child_incarnation bigint[], p_key text[], p_workflow text[], p_code_version text[], p_queue text[],
    p_delay_ms bigint[], p_timeout_ms bigint[], p_on_parent_close text[], p_scope text[], p_input_digest text[],
    p_batch_id text[], p_digest text[], p_started text[], p_described text[], p_payload text[],
    p_room bigint, p_open_max bigint, p_traceparent text
) RETURNS TABLE (first_seq bigint)
LANGUAGE plpgsql VOLATILE SET search_path = event_store, pg_temp AS $$
BEGIN
    RETURN QUERY SELECT made.first_seq FROM start_children_v5(ARRAY[(
        p_namespace, p_execution_id, p_incarnation, p_token, p_grant_hash, ARRAY(
            SELECT ROW(child.*, NULL, NULL, NULL)::new_child_v5 FROM unnest(
                p_id, p_child_incarnation, p_key, p_workflow, p_code_version, p_queue, p_delay_ms, p_timeout_ms,
                p_on_parent_close, p_scope, p_input_digest, p_batch_id, p_digest, p_started, p_described, p_payload
            ) AS child
        ), p_room, p_open_max, p_traceparent, '{}', 0
    )::start_children_call_v5]) AS made;
END
$$;
