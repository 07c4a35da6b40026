-- Write a large value, or note that the existing one was stored again, so that it is kept for another day.

CREATE OR REPLACE FUNCTION event_store.write_value_v1(p_namespace text, p_digest text, p_data bytea, p_at bigint)
RETURNS void
LANGUAGE plpgsql VOLATILE SECURITY DEFINER SET search_path = event_store, pg_temp AS $$
BEGIN
    PERFORM check_isolation();
    INSERT INTO large_values (namespace, digest, bytes, unused_since, never_used)
    VALUES (p_namespace, p_digest, p_data, p_at, true)
    ON CONFLICT (namespace, digest) DO UPDATE
    SET stored_again_at = p_at, unused_since = CASE WHEN large_values.unused_since IS NOT NULL THEN p_at END;
END
$$;
