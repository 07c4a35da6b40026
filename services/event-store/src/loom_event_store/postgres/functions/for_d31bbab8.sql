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

-- Only the former text of `claims_v1` has called these.
DROP FUNCTION IF EXISTS
    event_store.claim_in_turn(text, text, text[], integer, text, text, bigint, integer, boolean, bigint),
    event_store.fits(event_store.lanes, text[], integer, boolean);
