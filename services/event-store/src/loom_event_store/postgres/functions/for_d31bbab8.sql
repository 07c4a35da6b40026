-- The functions that only services up to release d31bbab8 call, so that those keep working during an upgrade. Their
-- names and parameters must not change.

CREATE OR REPLACE FUNCTION event_store.consume_v1(p_calls event_store.consume_call_v1[])
RETURNS TABLE (item integer, first_seq bigint, last_seq bigint, messages boolean, outcomes boolean, cancel_seq bigint)
LANGUAGE plpgsql VOLATILE SECURITY DEFINER SET search_path = event_store, pg_temp AS $$
#variable_conflict use_column
BEGIN
    PERFORM check_isolation();
    RETURN QUERY SELECT item, first_seq, last_seq, messages, outcomes, cancel_seq FROM consume_v2(p_calls);
END
$$;

CREATE OR REPLACE FUNCTION event_store.claims_v1(
    p_namespace text, p_queue text, p_workflows text[], p_max integer, p_grant_hash text, p_owner text, p_ttl_ms bigint,
    p_replay integer DEFAULT NULL, p_quarantined boolean DEFAULT false
) RETURNS SETOF event_store.heads
LANGUAGE plpgsql VOLATILE SECURITY DEFINER SET search_path = event_store, pg_temp AS $$
BEGIN
    PERFORM check_isolation();
    RETURN QUERY SELECT * FROM claims_v2(
        p_namespace, p_queue, p_workflows, p_max, p_grant_hash, p_owner, p_ttl_ms, p_replay, p_quarantined
    );
END
$$;

DO $$ BEGIN
    CREATE TYPE event_store.send_call_v3 AS (
        namespace text, execution_id text, chain bigint, message_id text, name text, key text, payload text,
        sender_namespace text, sender_id text, sender_incarnation bigint, sender_token bigint,
        sender_hash text, -- these five are null unless an execution sends
        waiting_max bigint, traceparent text, waits boolean, types text
    );
EXCEPTION WHEN duplicate_object THEN NULL;
END $$;

CREATE OR REPLACE FUNCTION event_store.send_v3(p_calls event_store.send_call_v3[])
RETURNS TABLE (item integer, inbox_seq bigint, resumed boolean)
LANGUAGE plpgsql VOLATILE SECURITY DEFINER SET search_path = event_store, pg_temp AS $$
BEGIN
    PERFORM check_isolation();
    RETURN QUERY SELECT * FROM send_v4(ARRAY(SELECT ROW(given.*, NULL, NULL)::send_call_v4 FROM unnest(p_calls) AS given));
END
$$;

-- Only the former texts of the functions above have called these.
DROP FUNCTION IF EXISTS
    event_store.deliver(event_store.send_call_v3, bigint[], bigint),
    event_store.consumed_payload(text, text, text, text, text),
    event_store.claim_in_turn(text, text, text[], integer, text, text, bigint, integer, boolean, bigint),
    event_store.fits(event_store.lanes, text[], integer, boolean);
