-- Writes to schedules. The caller holds the schedule's lock (`lock_schedules`).

-- Insert or replace a schedule, add its new firings, and delete those up to the number `forgotten`.
CREATE OR REPLACE FUNCTION event_store.write_schedule(new_row jsonb, new_firings jsonb) RETURNS void
LANGUAGE plpgsql VOLATILE SET search_path = event_store, pg_temp SET enable_seqscan = off SET jit = off AS $$
BEGIN
    DELETE FROM schedules WHERE namespace = new_row->>'namespace' AND name = new_row->>'name';
    INSERT INTO schedules SELECT * FROM jsonb_populate_record(NULL::schedules, new_row);
    INSERT INTO firings SELECT * FROM jsonb_populate_recordset(NULL::firings, new_firings);
    DELETE FROM firings
     WHERE schedule = (new_row->>'incarnation')::bigint AND number <= (new_row->>'forgotten')::bigint;
END
$$;

-- Delete a schedule and its firings.
CREATE OR REPLACE FUNCTION event_store.remove_schedule(old_row jsonb) RETURNS void
LANGUAGE plpgsql VOLATILE SET search_path = event_store, pg_temp SET enable_seqscan = off SET jit = off AS $$
BEGIN
    DELETE FROM schedules WHERE namespace = old_row->>'namespace' AND name = old_row->>'name';
    DELETE FROM firings WHERE schedule = (old_row->>'incarnation')::bigint;
END
$$;
