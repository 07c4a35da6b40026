-- Writes to approvals. The caller has locked their head.

-- Insert an open approval, or close one. new_row: its columns.
CREATE OR REPLACE FUNCTION event_store.write_approval(new_row jsonb) RETURNS void
LANGUAGE plpgsql VOLATILE SET search_path = event_store, pg_temp AS $$
BEGIN
    IF new_row->>'status' = 'open' THEN
        DELETE FROM approvals WHERE chain = (new_row->>'chain')::bigint AND key = new_row->>'key'; -- from before a rerun
        INSERT INTO approvals (
            head, namespace, execution_id, incarnation, chain, workflow, key, show, schema, "by", problem, status,
            requested_at, expires_at, "groups", not_by
        ) SELECT
            head, namespace, execution_id, incarnation, chain, workflow, key, show, schema, "by", problem, status,
            requested_at, expires_at, "groups", not_by
          FROM jsonb_populate_record(NULL::approvals, new_row);
    ELSIF new_row->>'status' = 'decided' AND NOT new_row ?| '{groups,not_by}' AND (
        SELECT coalesce("groups", not_by) IS NOT NULL FROM approvals
         WHERE chain = (new_row->>'chain')::bigint AND key = new_row->>'key'
    ) THEN
        RAISE 'this event store is too old to check who may decide the approval: upgrade it';
    ELSE
        UPDATE approvals SET (status, closed_at, decision, decided_by, batch_id) = (
            SELECT status, closed_at, decision, decided_by, batch_id FROM jsonb_populate_record(NULL::approvals, new_row)
        )
         WHERE chain = (new_row->>'chain')::bigint AND key = new_row->>'key';
    END IF;
END
$$;

-- Close the approvals that are open when their run ends.
CREATE OR REPLACE FUNCTION event_store.close_approvals(p_head bigint, at bigint) RETURNS void
LANGUAGE plpgsql VOLATILE SET search_path = event_store, pg_temp SET enable_seqscan = off SET jit = off AS $$
BEGIN
    UPDATE approvals SET status = 'ended', closed_at = at WHERE head = p_head AND status = 'open';
END
$$;
