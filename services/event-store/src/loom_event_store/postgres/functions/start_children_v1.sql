-- Start new children of one parent. From p_id to p_payload, each parameter has an element for each child. p_queue: null
-- for the parent's queue. p_batch_id, p_digest, p_started: of CHILD_STARTED in the parent's log, with its payload.
-- p_described, p_payload: the first event of the child's log, before and after the name of its queue. p_room: how many
-- events the parent's log may have. p_open_max: how many of its children may be open.
-- Returns no row if the caller doesn't own the parent, or if a child or a key exists already. Then the kernel decides.
-- Locking: SELECT FOR UPDATE waits for a transaction that writes the parent, then checks the row as it is now. Nobody
-- else inserts these children, because their ids follow from the parent.

CREATE OR REPLACE FUNCTION event_store.start_children_v1(
    p_namespace text, p_execution_id text, p_incarnation bigint, p_token bigint, p_grant_hash text,
    p_id text[], p_child_incarnation bigint[], p_key text[], p_workflow text[], p_code_version text[], p_queue text[],
    p_delay_ms bigint[], p_timeout_ms bigint[], p_on_parent_close text[], p_scope text[], p_input_digest text[],
    p_batch_id text[], p_digest text[], p_started text[], p_described text[], p_payload text[],
    p_room bigint, p_open_max bigint, p_traceparent text
) RETURNS TABLE (first_seq bigint)
LANGUAGE plpgsql VOLATILE SECURITY DEFINER
SET search_path = event_store, pg_temp SET plan_cache_mode = force_generic_plan
SET enable_seqscan = off SET enable_hashjoin = off SET enable_mergejoin = off AS $$
DECLARE
    parent heads;
    now bigint;
    rules integer;
    n integer := cardinality(p_id);
BEGIN
    PERFORM check_isolation();
    SELECT * INTO parent FROM heads
     WHERE namespace = p_namespace AND execution_id = p_execution_id AND incarnation = p_incarnation
       AND token = p_token AND grant_hash = p_grant_hash AND token >= epoch() << 32 AND lease_until > instant()
       AND status = 'running' AND NOT unknown_tail AND last_seq + n <= p_room
       FOR UPDATE;
    IF NOT FOUND OR EXISTS ( -- not with EXISTS inside, which might read whole tables (H56)
        SELECT 1 FROM unnest(p_id, p_key, p_batch_id) AS new (id, key, batch)
         WHERE num_nonnulls(
            (SELECT head FROM heads WHERE namespace = p_namespace AND execution_id = new.id),
            (SELECT seq FROM events WHERE head = parent.head AND batch_id = new.batch),
            (SELECT edge FROM edge_named(parent.head, parent.incarnation, new.key))
         ) > 0
    ) OR p_open_max < n + (
        SELECT count(*) FROM edges
         WHERE parent_head = parent.head AND parent_incarnation = parent.incarnation AND status = 'open'
    ) THEN
        RETURN;
    END IF;
    now := instant();
    rules := replay_rules();
    WITH given AS (
        SELECT i, queue,
               p_described[i] || ',"queue":' || coalesce(to_json(queue)::text, 'null') || ',' || p_payload[i] AS payload
          FROM generate_subscripts(p_id, 1) AS i, coalesce(p_queue[i], parent.queue) AS queue
    ), inserted AS (
        INSERT INTO heads AS h (
            namespace, execution_id, incarnation, chain, link, unfenced, token, status, last_seq, unknown_tail,
            workflow, code_version, queue, not_before, deadline_at, parent_head, parent_incarnation, parent_key, root,
            claims_without_progress, log_bytes, created_at, status_at, traceparent, replay, delay_ms
        ) SELECT
            p_namespace, p_id[i], p_child_incarnation[i], p_child_incarnation[i], 1, queue IS NULL, 0, 'pending',
            1, false, p_workflow[i], p_code_version[i], queue, now + p_delay_ms[i], now + p_timeout_ms[i],
            parent.head, parent.incarnation, p_key[i], parent.root, 0, octet_length(payload), now, now, p_traceparent,
            rules, p_delay_ms[i]
          FROM given
        RETURNING h, head, array_position(p_child_incarnation, incarnation) AS i
    ), logged AS (
        INSERT INTO events (head, seq, kind, payload, fence, kernel, batch_id, batch_digest, traceparent, recorded_at)
        SELECT head, 1, 'EXECUTION_STARTED', payload, 0, true, NULL, NULL, p_traceparent, now
          FROM inserted JOIN given USING (i)
         UNION ALL
        SELECT parent.head, parent.last_seq + i, 'CHILD_STARTED', p_started[i], parent.token, true, p_batch_id[i],
               p_digest[i], p_traceparent, now
          FROM given
    ), linked AS (
        INSERT INTO edges (
            parent_head, parent_incarnation, child_key, child_namespace, child_id, child_incarnation, status,
            on_parent_close, scope, ignored, workflow, input_digest
        ) SELECT
            parent.head, parent.incarnation, p_key[i], p_namespace, p_id[i], p_child_incarnation[i], 'open',
            p_on_parent_close[i], p_scope[i], false, p_workflow[i] || '@' || p_code_version[i], p_input_digest[i]
          FROM given
    )
    INSERT INTO outbox (head, topic, key, body, traceparent, created_at)
    SELECT hint.*, p_traceparent, now FROM inserted, runnable_hint(h, 'started') AS hint;
    UPDATE heads SET
        last_seq = last_seq + n, claims_without_progress = 0, failures = 0, failure = NULL, quarantined_at = NULL,
        log_bytes = log_bytes + (SELECT sum(octet_length(started)) FROM unnest(p_started) AS started)
     WHERE head = parent.head;
    first_seq := parent.last_seq + 1;
    RETURN NEXT;
END
$$;
