-- Delete large values, as `RemoveValues` describes it. Locks them before it looks for their uses, because another
-- call may have stored or used one since the decision. The head 0 stands for the archive.
CREATE OR REPLACE FUNCTION event_store.remove_values(given jsonb) RETURNS void
LANGUAGE plpgsql VOLATILE SET search_path = event_store, pg_temp AS $$
DECLARE
    digests text[] := ARRAY(SELECT jsonb_array_elements_text(given->'digests'));
BEGIN
    PERFORM digest FROM large_values WHERE namespace = given->>'namespace' AND digest = ANY (digests)
     ORDER BY digest FOR UPDATE;
    WITH removed AS (
        DELETE FROM large_values AS stored
         WHERE namespace = given->>'namespace' AND digest = ANY (digests)
           AND coalesce(stored_again_at, CASE WHEN never_used THEN unused_since END, 0) < (given->>'before')::bigint
           AND NOT EXISTS (SELECT 1 FROM value_uses WHERE namespace = stored.namespace AND digest = stored.digest AND head <> 0)
        RETURNING namespace, digest
    )
    DELETE FROM value_uses WHERE head = 0 AND (namespace, digest) IN (SELECT * FROM removed);
END
$$;
