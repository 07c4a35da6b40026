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
