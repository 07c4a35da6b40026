-- Write hints to the outbox, with the same JSON as the kernel's, in the trace of the call.
-- Functions that write are in PL/pgSQL, because Postgres would plan the statements of an SQL function at each call.

-- Return the first columns of the outbox row for `hint_resume`. Postgres inlines this function, and the next two.
CREATE OR REPLACE FUNCTION event_store.resume_hint(h event_store.heads, queue text, reason text)
RETURNS TABLE (head bigint, topic text, key text, body text)
LANGUAGE sql STABLE AS $$
    SELECT h.head, 'loom.notify-resume.v1', h.namespace || '/' || h.execution_id, json_build_object(
        'namespace', h.namespace, 'execution', h.execution_id, 'incarnation', h.incarnation::text,
        'queue', queue, 'workflow', h.workflow, 'reason', reason, 'sequence', h.last_seq
    )::text
$$;

-- Return those for an execution that has become runnable. None in unfenced mode, where no worker claims it.
CREATE OR REPLACE FUNCTION event_store.runnable_hint(h event_store.heads, reason text)
RETURNS TABLE (head bigint, topic text, key text, body text)
LANGUAGE sql STABLE AS $$
    SELECT * FROM event_store.resume_hint(h, h.queue, reason) WHERE h.queue IS NOT NULL AND NOT h.unfenced
$$;

-- Return those for an execution that has parked.
CREATE OR REPLACE FUNCTION event_store.parked_hint(h event_store.heads, wait_kinds text[])
RETURNS TABLE (head bigint, topic text, key text, body text)
LANGUAGE sql STABLE AS $$
    SELECT h.head, 'loom.execution-parked.v1', h.namespace || '/' || h.execution_id, json_build_object(
        'namespace', h.namespace, 'execution', h.execution_id, 'incarnation', h.incarnation::text,
        'park_seq', h.park_seq, 'wait_kinds', wait_kinds
    )::text
$$;

-- Notify the workers that poll `queue`, or the execution's owner if `queue` is null.
CREATE OR REPLACE FUNCTION event_store.hint_resume(
    h event_store.heads, queue text, reason text, at bigint, p_traceparent text
) RETURNS void
LANGUAGE plpgsql VOLATILE AS $$
BEGIN
    INSERT INTO event_store.outbox (head, topic, key, body, traceparent, created_at)
    SELECT *, p_traceparent, at FROM event_store.resume_hint(h, queue, reason);
END
$$;

-- Announce that an execution is runnable.
CREATE OR REPLACE FUNCTION event_store.hint_runnable(
    h event_store.heads, reason text, at bigint, p_traceparent text
) RETURNS void
LANGUAGE plpgsql VOLATILE AS $$
BEGIN
    INSERT INTO event_store.outbox (head, topic, key, body, traceparent, created_at)
    SELECT *, p_traceparent, at FROM event_store.runnable_hint(h, reason);
END
$$;

-- Notify the execution's owner of a message or another change.
CREATE OR REPLACE FUNCTION event_store.hint_owner(
    h event_store.heads, reason text, at bigint, p_traceparent text
) RETURNS void
LANGUAGE plpgsql VOLATILE AS $$
BEGIN
    IF h.status = 'running' AND h.owner IS NOT NULL THEN
        PERFORM event_store.hint_resume(h, NULL, reason, at, p_traceparent);
    END IF;
END
$$;

-- Announce that an execution has parked.
CREATE OR REPLACE FUNCTION event_store.hint_parked(
    h event_store.heads, wait_kinds text[], at bigint, p_traceparent text
) RETURNS void
LANGUAGE plpgsql VOLATILE AS $$
BEGIN
    INSERT INTO event_store.outbox (head, topic, key, body, traceparent, created_at)
    SELECT *, p_traceparent, at FROM event_store.parked_hint(h, wait_kinds);
END
$$;

-- Announce that the park of `h` has ended, by the wait `answered` or by none, if it leaves timers that must be removed.
CREATE OR REPLACE FUNCTION event_store.hint_unparked(
    h event_store.heads, answered text, at bigint, p_traceparent text
) RETURNS void
LANGUAGE plpgsql VOLATILE AS $$
BEGIN
    IF h.wake_at IS NOT NULL AND EXISTS (
        SELECT 1 FROM jsonb_array_elements(h.waits) AS w WHERE w ? 'timer' AND w->>'id' IS DISTINCT FROM answered
    ) THEN
        PERFORM event_store.hint_parked(h, '{}', at, p_traceparent);
    END IF;
END
$$;

-- Record new tokens that come without an event. Keeps the newest 1000 of an execution.
CREATE OR REPLACE FUNCTION event_store.record_grants(p_heads event_store.heads[], rule text, at bigint) RETURNS void
LANGUAGE plpgsql VOLATILE AS $$
DECLARE
    h event_store.heads;
BEGIN
    INSERT INTO event_store.grants (head, token, rule, owner, at)
    SELECT head, token, rule, owner, at FROM unnest(p_heads);
    FOREACH h IN ARRAY p_heads LOOP
        CONTINUE WHEN h.token & 4294967295 <= 1000; -- the counter grows with each grant
        DELETE FROM event_store.grants
         WHERE head = h.head AND token <= (
            SELECT token FROM event_store.grants WHERE head = h.head ORDER BY token DESC LIMIT 1 OFFSET 1000
         );
    END LOOP;
END
$$;

-- Return which work waits for a busy owner: messages, ended children. Call it with the head locked, in a later statement,
-- so that it sees what was committed before the lock. Postgres inlines it, because it is STABLE. For an EXISTS it might
-- read the whole table once instead of its index for each execution (H56).
CREATE OR REPLACE FUNCTION event_store.pending_work(p_head bigint, p_incarnation bigint)
RETURNS TABLE (messages boolean, outcomes boolean)
LANGUAGE sql STABLE AS $$
    SELECT (SELECT 1 FROM event_store.inbox WHERE head = p_head AND consumed_at_seq IS NULL LIMIT 1) IS NOT NULL,
           (SELECT 1 FROM event_store.edges
             WHERE parent_head = p_head AND parent_incarnation = p_incarnation
               AND status <> 'open' AND consumed_at_seq IS NULL AND NOT ignored LIMIT 1) IS NOT NULL
$$;
