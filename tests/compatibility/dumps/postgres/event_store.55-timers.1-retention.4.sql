SET statement_timeout = 0;
SET lock_timeout = 0;
SET idle_in_transaction_session_timeout = 0;
SET client_encoding = 'UTF8';
SET standard_conforming_strings = on;
SELECT pg_catalog.set_config('search_path', '', false);
SET check_function_bodies = false;
SET xmloption = content;
SET client_min_messages = warning;
SET row_security = off;
CREATE SCHEMA event_store;
CREATE SCHEMA loom;
CREATE SCHEMA retention;
CREATE SCHEMA timers;
CREATE TYPE event_store.acquire_call_v2 AS (
	namespace text,
	execution_id text,
	incarnation bigint,
	park_seq bigint,
	token bigint,
	grant_hash text,
	owner text,
	ttl_ms bigint
);
CREATE TYPE event_store.new_event_v3 AS (
	kind text,
	payload text,
	"position" bigint,
	kernel boolean
);
CREATE TYPE event_store.append_call_v3 AS (
	namespace text,
	execution_id text,
	incarnation bigint,
	token bigint,
	grant_hash text,
	batch_id text,
	digest text,
	expected_seq bigint,
	first_position bigint,
	last_position bigint,
	completes boolean,
	final_status text,
	result_digest text,
	events event_store.new_event_v3[],
	bytes bigint,
	room bigint,
	traceparent text
);
CREATE TYPE event_store.new_event_v4 AS (
	kind text,
	payload text,
	"position" bigint,
	kernel boolean,
	types text
);
CREATE TYPE event_store.append_call_v4 AS (
	namespace text,
	execution_id text,
	incarnation bigint,
	token bigint,
	grant_hash text,
	batch_id text,
	digest text,
	expected_seq bigint,
	first_position bigint,
	last_position bigint,
	completes boolean,
	final_status text,
	result_digest text,
	events event_store.new_event_v4[],
	bytes bigint,
	room bigint,
	traceparent text
);
CREATE TYPE event_store.append_call_v5 AS (
	namespace text,
	execution_id text,
	incarnation bigint,
	token bigint,
	grant_hash text,
	batch_id text,
	digest text,
	expected_seq bigint,
	first_position bigint,
	last_position bigint,
	completes boolean,
	final_status text,
	result_digest text,
	events event_store.new_event_v4[],
	bytes bigint,
	room bigint,
	traceparent text,
	ttl_ms bigint,
	tally integer[]
);
CREATE TYPE event_store.claim_call_v2 AS (
	namespace text,
	execution_id text,
	incarnation bigint,
	token bigint,
	grant_hash text,
	owner text,
	ttl_ms bigint
);
CREATE TYPE event_store.consume_call_v1 AS (
	namespace text,
	execution_id text,
	incarnation bigint,
	token bigint,
	grant_hash text,
	batch_id text,
	digest text,
	expected_seq bigint,
	message_id text,
	wait text,
	room bigint,
	traceparent text
);
CREATE TYPE event_store.consume_call_v3 AS (
	namespace text,
	execution_id text,
	incarnation bigint,
	token bigint,
	grant_hash text,
	batch_id text,
	digest text,
	expected_seq bigint,
	message_id text,
	wait text,
	room bigint,
	traceparent text,
	events event_store.new_event_v4[],
	bytes bigint,
	tally integer[]
);
CREATE TYPE event_store.new_child_v5 AS (
	id text,
	incarnation bigint,
	key text,
	workflow text,
	code_version text,
	queue text,
	delay_ms bigint,
	timeout_ms bigint,
	on_parent_close text,
	scope text,
	input_digest text,
	batch_id text,
	digest text,
	started text,
	described text,
	payload text,
	types text,
	"group" text,
	priority integer
);
CREATE TYPE event_store.new_tags_v1 AS (
	execution_id text,
	tags text[]
);
CREATE TYPE event_store.start_children_call_v5 AS (
	namespace text,
	execution_id text,
	incarnation bigint,
	token bigint,
	grant_hash text,
	children event_store.new_child_v5[],
	room bigint,
	open_max bigint,
	traceparent text,
	events event_store.new_event_v4[],
	bytes bigint
);
CREATE TYPE event_store.local_children_v1 AS (
	namespace text,
	execution_id text,
	call event_store.start_children_call_v5,
	tagged event_store.new_tags_v1[],
	grant_hash text,
	owner text,
	ttl_ms bigint,
	replay integer
);
CREATE TYPE event_store.poll_v1 AS (
	queue text,
	workflows text[],
	max integer,
	grant_hash text,
	owner text,
	ttl_ms bigint,
	replay integer,
	tails_from bigint
);
CREATE TYPE event_store.offer_v1 AS (
	namespace text,
	ids text[],
	polls event_store.poll_v1[],
	log_events integer,
	tail_events integer,
	bytes bigint
);
CREATE TYPE event_store.outcomes_call_v1 AS (
	namespace text,
	execution_id text,
	incarnation bigint,
	token bigint,
	grant_hash text,
	batch_id text,
	digest text,
	expected_seq bigint,
	keys text[],
	waits text[],
	room bigint,
	traceparent text
);
CREATE TYPE event_store.park_call_v2 AS (
	namespace text,
	execution_id text,
	incarnation bigint,
	token bigint,
	grant_hash text,
	waits text[],
	delays bigint[],
	kinds text[],
	keys text[],
	names text[],
	message_keys text[],
	seen_cancel_seq bigint,
	batch_id text,
	digest text,
	room bigint,
	traceparent text
);
CREATE TYPE event_store.park_call_v3 AS (
	namespace text,
	execution_id text,
	incarnation bigint,
	token bigint,
	grant_hash text,
	waits text[],
	delays bigint[],
	kinds text[],
	keys text[],
	message_waits text[],
	names text[],
	message_keys text[],
	seen_cancel_seq bigint,
	batch_id text,
	digest text,
	room bigint,
	traceparent text,
	events event_store.new_event_v4[],
	bytes bigint,
	take_outcomes boolean,
	message_bytes integer
);
CREATE TYPE event_store.permit_call_v1 AS (
	namespace text,
	execution_id text,
	incarnation bigint,
	token bigint,
	grant_hash text,
	rate text,
	key text,
	interval_us bigint,
	overdue_ms bigint
);
CREATE TYPE event_store.permit_call_v2 AS (
	namespace text,
	execution_id text,
	incarnation bigint,
	token bigint,
	grant_hash text,
	rate text,
	key text,
	interval_us bigint,
	overdue_ms bigint,
	cleanup boolean
);
CREATE TYPE event_store.release_call_v2 AS (
	namespace text,
	execution_id text,
	incarnation bigint,
	token bigint,
	grant_hash text,
	delay_ms bigint,
	traceparent text
);
CREATE TYPE event_store.renew_call_v2 AS (
	namespace text,
	execution_id text,
	incarnation bigint,
	token bigint,
	grant_hash text,
	ttl_ms bigint
);
CREATE TYPE event_store.resume_call_v2 AS (
	namespace text,
	execution_id text,
	incarnation bigint,
	park_seq bigint,
	wait text,
	keys text[],
	token bigint,
	grant_hash text,
	batch_id text,
	digest text,
	traceparent text
);
CREATE TYPE event_store.send_call_v3 AS (
	namespace text,
	execution_id text,
	chain bigint,
	message_id text,
	name text,
	key text,
	payload text,
	sender_namespace text,
	sender_id text,
	sender_incarnation bigint,
	sender_token bigint,
	sender_hash text,
	waiting_max bigint,
	traceparent text,
	waits boolean,
	types text
);
CREATE TYPE event_store.send_call_v4 AS (
	namespace text,
	execution_id text,
	chain bigint,
	message_id text,
	name text,
	key text,
	payload text,
	sender_namespace text,
	sender_id text,
	sender_incarnation bigint,
	sender_token bigint,
	sender_hash text,
	waiting_max bigint,
	traceparent text,
	waits boolean,
	types text,
	caller text,
	caller_name text
);
CREATE TYPE event_store.start_call_v2 AS (
	namespace text COLLATE pg_catalog."C",
	execution_id text COLLATE pg_catalog."C",
	incarnation bigint,
	workflow text,
	code_version text,
	queue text,
	payload text,
	delay_ms bigint,
	timeout_ms bigint,
	batch_id text,
	digest text,
	traceparent text
);
CREATE TYPE event_store.start_call_v5 AS (
	namespace text COLLATE pg_catalog."C",
	execution_id text COLLATE pg_catalog."C",
	incarnation bigint,
	workflow text,
	code_version text,
	queue text,
	payload text,
	delay_ms bigint,
	timeout_ms bigint,
	batch_id text,
	digest text,
	traceparent text,
	types text,
	subject text,
	"group" text,
	priority integer
);
CREATE TYPE event_store.tagged_children_v1 AS (
	namespace text,
	execution_id text,
	call event_store.start_children_call_v5,
	tagged event_store.new_tags_v1[]
);
CREATE TYPE event_store.tagged_start_v1 AS (
	namespace text,
	execution_id text,
	call event_store.start_call_v5,
	tagged event_store.new_tags_v1[]
);
SET default_tablespace = '';
SET default_table_access_method = heap;
CREATE TABLE event_store.heads (
    head bigint NOT NULL,
    namespace text NOT NULL COLLATE pg_catalog."C",
    execution_id text NOT NULL COLLATE pg_catalog."C",
    incarnation bigint NOT NULL,
    chain bigint NOT NULL,
    link integer NOT NULL,
    unfenced boolean NOT NULL,
    token bigint NOT NULL,
    grant_hash text COLLATE pg_catalog."C",
    owner text,
    lease_until bigint,
    status text NOT NULL COLLATE pg_catalog."C",
    last_seq bigint NOT NULL,
    last_position bigint,
    park_seq bigint,
    waits jsonb,
    wake_at bigint,
    unknown_tail boolean NOT NULL,
    workflow text NOT NULL COLLATE pg_catalog."C",
    code_version text NOT NULL COLLATE pg_catalog."C",
    queue text COLLATE pg_catalog."C",
    not_before bigint,
    deadline_at bigint,
    parent_head bigint,
    parent_incarnation bigint,
    parent_key text COLLATE pg_catalog."C",
    root bigint NOT NULL,
    cancel_requested_at bigint,
    cancel_seq bigint,
    cancel_deadline bigint,
    claims_without_progress integer NOT NULL,
    archived_seq bigint,
    log_bytes bigint NOT NULL,
    created_at bigint NOT NULL,
    status_at bigint NOT NULL,
    ended_at bigint,
    final_status text COLLATE pg_catalog."C",
    result_digest text COLLATE pg_catalog."C",
    traceparent text,
    replay integer DEFAULT 1 NOT NULL,
    note text,
    failures integer DEFAULT 0 NOT NULL,
    failure text,
    quarantined_at bigint,
    lease_ms bigint,
    delay_ms bigint,
    rules integer,
    subject text,
    postponed_until bigint,
    deletion text,
    rerun_of text,
    rerun_as bigint,
    "group" text COLLATE pg_catalog."C",
    priority integer,
    shares_slot boolean,
    successor bigint,
    inbox_mark text,
    budgets text,
    debts text,
    debt_list text,
    skips_unawaited boolean,
    heir bigint,
    debt_kinds text COLLATE pg_catalog."C",
    item_tally text,
    has_total boolean,
    CONSTRAINT heads_check CHECK ((park_seq <= last_seq)),
    CONSTRAINT heads_status_check CHECK ((status = ANY (ARRAY['pending'::text, 'running'::text, 'parked'::text, 'completed'::text, 'failed'::text, 'cancelled'::text, 'continued'::text, 'deleted'::text])))
)
WITH (fillfactor='50', autovacuum_vacuum_scale_factor='0.02', autovacuum_analyze_scale_factor='0.02');
CREATE FUNCTION event_store.acquire_if_parked_v1(p_namespace text, p_execution_id text, p_incarnation bigint, p_park_seq bigint, p_token bigint, p_grant_hash text, p_owner text, p_ttl_ms bigint) RETURNS SETOF event_store.heads
    LANGUAGE plpgsql
    SET search_path TO 'event_store', 'pg_temp'
    AS $$
BEGIN
    RETURN QUERY SELECT (claimed).* FROM acquire_if_parked_v2(ARRAY[(
        p_namespace, p_execution_id, p_incarnation, p_park_seq, p_token, p_grant_hash, p_owner, p_ttl_ms
    )::acquire_call_v2]);
END
$$;
CREATE FUNCTION event_store.acquire_if_parked_v2(p_calls event_store.acquire_call_v2[]) RETURNS TABLE(item integer, claimed event_store.heads)
    LANGUAGE plpgsql SECURITY DEFINER
    SET search_path TO 'event_store', 'pg_temp'
    SET plan_cache_mode TO 'force_generic_plan'
    SET enable_seqscan TO 'off'
    SET enable_hashjoin TO 'off'
    SET enable_mergejoin TO 'off'
    SET jit TO 'off'
    AS $$
DECLARE
    free_heads bigint[];
    generation bigint := epoch();
    now bigint;
BEGIN
    PERFORM check_isolation();
    free_heads := lock_free(p_calls);
    now := instant();
    RETURN QUERY WITH granted AS (
        UPDATE heads AS h SET
            token = next_token(h.token, generation), grant_hash = given.grant_hash, owner = given.owner,
            lease_until = now + ttl_ms, lease_ms = ttl_ms, unfenced = false
          FROM unnest(free_heads, p_calls) WITH ORDINALITY AS given (head)
         WHERE h.head = given.head
           AND (given.incarnation IS NULL OR h.incarnation = given.incarnation) AND h.token = given.token
           AND status = 'parked' AND h.park_seq = given.park_seq AND NOT unknown_tail
        RETURNING ordinality, h
    )
    SELECT ordinality::integer, h FROM granted, record_grants(ARRAY[h], 'acquire-if-parked', now);
END
$$;
CREATE FUNCTION event_store.add_children(p_head bigint, given event_store.start_children_call_v5, generation bigint) RETURNS TABLE(first_seq bigint, messages boolean, outcomes boolean, cancel_seq bigint)
    LANGUAGE plpgsql
    AS $$
DECLARE
    parent event_store.heads;
    now bigint := instant();
    rules integer;
    n integer := cardinality(given.children);
    carried integer := cardinality(given.events);
BEGIN
    SELECT * INTO parent FROM heads AS h
     WHERE head = p_head AND holds_grant(h, given.incarnation, given.token, given.grant_hash, generation, now);
    first_seq := parent.last_seq + carried + 1;
    IF NOT FOUND OR parent.status <> 'running' OR parent.unknown_tail OR first_seq + n - 1 > given.room OR EXISTS (
        SELECT 1 FROM unnest(given.children) AS new -- not with EXISTS inside, which might read whole tables (H56)
         WHERE num_nonnulls(
            (SELECT head FROM heads WHERE namespace = parent.namespace AND execution_id = new.id),
            (SELECT seq FROM events WHERE head = parent.head AND batch_id = new.batch_id),
            (SELECT edge FROM edge_named(parent.head, parent.incarnation, new.key))
         ) > 0 OR num_nonnulls(new."group", new.priority) > 0 AND (SELECT 'flow-control' <> ALL (features) FROM store)
    ) OR given.open_max < n + (
        SELECT count(*) FROM edges
         WHERE parent_head = parent.head AND parent_incarnation = parent.incarnation AND status = 'open'
    ) THEN
        RETURN;
    END IF;
    rules := replay_rules();
    IF parent.budgets IS NOT NULL AND rules < 7 THEN -- the kernel keeps older workers away from these children
        RETURN;
    END IF;
    WITH children AS (
        SELECT new.*, own_queue,
               coalesce(new."group", parent."group") = parent."group" AND own_queue = parent.queue AS is_beside,
               described || ',"queue":' || coalesce(to_json(own_queue)::text, 'null') || ',' || payload AS first_event
          FROM unnest(given.children) WITH ORDINALITY AS new, coalesce(new.queue, parent.queue) AS own_queue
    ), inserted AS (
        INSERT INTO heads AS h (
            namespace, execution_id, incarnation, chain, link, unfenced, token, status, last_seq, unknown_tail,
            workflow, code_version, queue, not_before, deadline_at, parent_head, parent_incarnation, parent_key, root,
            claims_without_progress, log_bytes, created_at, status_at, traceparent, replay, delay_ms, subject,
            "group", priority, shares_slot, lease_ms, budgets, skips_unawaited
        ) SELECT
            parent.namespace, id, incarnation, incarnation, 1, own_queue IS NULL, 0, 'pending', 1, false,
            workflow, code_version, own_queue, now + delay_ms, now + timeout_ms, parent.head, parent.incarnation, key,
            parent.root, 0, size_of(first_event, types), now, now, given.traceparent, rules, delay_ms, parent.subject,
            coalesce("group", parent."group"), nullif(coalesce(priority, parent.priority), 0),
            nullif(is_beside AND on_parent_close <> 'abandon', false), -- the open slot, as in `place_child`
            CASE WHEN is_beside AND on_parent_close = 'abandon' AND coalesce(delay_ms, 0) = 0 THEN parent.lease_ms END,
            parent.budgets, (SELECT true FROM store WHERE 'unawaited-steps' = ANY (kept_off))
          FROM children
        RETURNING h, head, incarnation
    ), logged AS (
        INSERT INTO events (
            head, seq, kind, payload, types, fence, kernel, batch_id, batch_digest, traceparent, recorded_at
        )
        SELECT head, 1, 'EXECUTION_STARTED', first_event, types, 0, true, NULL, NULL, given.traceparent, now
          FROM inserted JOIN children USING (incarnation)
         UNION ALL
        SELECT parent.head, parent.last_seq + ordinality, kind, payload, types, parent.token, kernel, NULL, NULL,
               given.traceparent, now
          FROM unnest(given.events) WITH ORDINALITY
         UNION ALL
        SELECT parent.head, first_seq + ordinality - 1, 'CHILD_STARTED', started, NULL, parent.token, true, batch_id,
               digest, given.traceparent, now
          FROM children
    ), linked AS (
        INSERT INTO edges (
            parent_head, parent_incarnation, child_key, child_namespace, child_id, child_incarnation, status,
            on_parent_close, scope, ignored, workflow, input_digest
        ) SELECT
            parent.head, parent.incarnation, key, parent.namespace, id, incarnation, 'open',
            on_parent_close, scope, false, workflow || '@' || code_version, input_digest
          FROM children
    )
    INSERT INTO outbox (head, topic, key, body, traceparent, created_at)
    SELECT hint.*, given.traceparent, now FROM inserted, runnable_hint(h, 'started') AS hint;
    UPDATE heads SET
        last_seq = first_seq + n - 1, claims_without_progress = 0, failures = 0, failure = NULL, quarantined_at = NULL,
        log_bytes = log_bytes + given.bytes + (SELECT sum(octet_length(started)) FROM unnest(given.children))
     WHERE head = parent.head;
    RETURN QUERY SELECT first_seq, pending.*, parent.cancel_seq
      FROM pending_work(parent.head, parent.incarnation) AS pending;
END
$$;
CREATE FUNCTION event_store.add_tags(p_namespace text, p_tagged event_store.new_tags_v1[]) RETURNS void
    LANGUAGE plpgsql
    AS $$
BEGIN
    INSERT INTO metas (head, version, fence, meta, tags)
    SELECT (SELECT head FROM heads WHERE namespace = p_namespace AND execution_id = given.execution_id), 1, 0, 'null', tags
      FROM unnest(p_tagged) AS given;
END
$$;
CREATE FUNCTION event_store.adopt_server() RETURNS bigint
    LANGUAGE plpgsql SECURITY DEFINER
    SET search_path TO 'event_store', 'pg_temp'
    AS $$
BEGIN
    PERFORM check_isolation();
    PERFORM FROM store FOR UPDATE;
    RETURN CASE WHEN known_epoch() IS NULL THEN raise_epoch('the server has changed') END;
END
$$;
CREATE TABLE event_store.inbox (
    head bigint NOT NULL,
    message_id text NOT NULL COLLATE pg_catalog."C",
    inbox_seq bigint NOT NULL,
    name text NOT NULL COLLATE pg_catalog."C",
    key text COLLATE pg_catalog."C",
    payload text NOT NULL,
    sender text,
    sent_at bigint NOT NULL,
    resumed boolean NOT NULL,
    consumed_at_seq bigint,
    consumed_at bigint,
    types text,
    reply_status text,
    reply text,
    reply_types text,
    next_start text,
    caller text,
    caller_name text
);
CREATE FUNCTION event_store.answer_with_message(h event_store.heads, message event_store.inbox, wait text, whose text, generation bigint, now bigint, p_traceparent text) RETURNS event_store.heads
    LANGUAGE plpgsql
    AS $$
DECLARE
    answered bigint := h.park_seq;
    consumed text := consumed_payload(
        message.message_id, message.name, message.key, message.payload, wait, message.caller, message.caller_name
    );
    answer text := '{"wait":' || to_json(wait)::text || ',"keys":null,"by":"' || whose || '"}';
BEGIN
    UPDATE heads SET
        token = CASE WHEN unfenced THEN token ELSE next_token(token, generation) END,
        grant_hash = NULL, owner = NULL, lease_until = NULL, status = 'running', park_seq = NULL, waits = NULL,
        wake_at = NULL, claims_without_progress = 0, failures = 0, failure = NULL, quarantined_at = NULL,
        not_before = NULL, last_seq = last_seq + 2,
        log_bytes = log_bytes + size_of(consumed, message.types) + octet_length(answer), status_at = now,
        traceparent = p_traceparent
     WHERE head = h.head
    RETURNING * INTO h;
    INSERT INTO events (head, seq, kind, payload, types, fence, kernel, answers_park, traceparent, recorded_at)
    VALUES (h.head, h.last_seq - 1, 'MESSAGE_CONSUMED', consumed, message.types, h.token, true, NULL, p_traceparent, now),
           (h.head, h.last_seq, 'EXECUTION_RESUMED', answer, NULL, h.token, true, answered, p_traceparent, now);
    PERFORM hint_runnable(h, whose, now, p_traceparent);
    RETURN h;
END
$$;
CREATE FUNCTION event_store.append_v3(p_calls event_store.append_call_v3[]) RETURNS TABLE(item integer, first_seq bigint, last_seq bigint, messages boolean, outcomes boolean, cancel_seq bigint)
    LANGUAGE plpgsql
    SET search_path TO 'event_store', 'pg_temp'
    AS $$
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
CREATE FUNCTION event_store.append_v4(p_calls event_store.append_call_v4[]) RETURNS TABLE(item integer, first_seq bigint, last_seq bigint, messages boolean, outcomes boolean, cancel_seq bigint)
    LANGUAGE plpgsql SECURITY DEFINER
    SET search_path TO 'event_store', 'pg_temp'
    AS $$
BEGIN
    PERFORM check_isolation();
    RETURN QUERY SELECT * FROM append_v5(ARRAY(
        SELECT (given.*, NULL, NULL)::append_call_v5 FROM unnest(p_calls) AS given
    ));
END
$$;
CREATE FUNCTION event_store.append_v5(p_calls event_store.append_call_v5[]) RETURNS TABLE(item integer, first_seq bigint, last_seq bigint, messages boolean, outcomes boolean, cancel_seq bigint)
    LANGUAGE plpgsql SECURITY DEFINER
    SET search_path TO 'event_store', 'pg_temp'
    SET plan_cache_mode TO 'force_generic_plan'
    SET enable_seqscan TO 'off'
    SET enable_hashjoin TO 'off'
    SET enable_mergejoin TO 'off'
    SET jit TO 'off'
    AS $$
#variable_conflict use_column
DECLARE
    free_heads bigint[];
    edges_needed bigint[];
    edges_free bigint[];
    with_edges bigint[];
    busy bigint[] := '{}';
    ended bigint[];
    generation bigint := epoch();
    now bigint;
    done record;
BEGIN
    PERFORM check_isolation();
    free_heads := lock_free(p_calls);
    IF EXISTS (SELECT 1 FROM unnest(p_calls) WHERE final_status IS NOT NULL) THEN
        SELECT array_agg(needed.edge), array_agg(given.head) INTO edges_needed, with_edges
          FROM unnest(free_heads, p_calls) AS given (head)
         CROSS JOIN LATERAL edges_of_end(given.head) AS needed
         WHERE final_status IS NOT NULL;
    END IF;
    IF edges_needed IS NOT NULL THEN
        edges_free := ARRAY(SELECT edge FROM edges WHERE edge = ANY (edges_needed) FOR UPDATE SKIP LOCKED);
        busy := ARRAY(
            SELECT head FROM unnest(edges_needed, with_edges) AS needed (edge, head) WHERE edge <> ALL (edges_free)
        );
    END IF;
    now := instant();
    FOR done IN
        WITH changed AS (
            UPDATE heads AS h SET
                last_seq = h.last_seq + cardinality(events),
                last_position = coalesce(given.last_position, h.last_position),
                log_bytes = log_bytes + bytes,
                claims_without_progress = CASE WHEN completes THEN 0 ELSE claims_without_progress END,
                failures = CASE WHEN completes THEN 0 ELSE failures END,
                failure = CASE WHEN completes THEN NULL ELSE failure END,
                quarantined_at = CASE WHEN completes THEN NULL ELSE quarantined_at END,
                not_before = CASE WHEN given.final_status IS NULL THEN not_before END,
                status = coalesce(given.final_status, CASE status WHEN 'pending' THEN 'running' ELSE status END),
                status_at = CASE WHEN given.final_status IS NOT NULL OR status = 'pending' THEN now ELSE status_at END,
                owner = CASE WHEN given.final_status IS NULL THEN owner END,
                grant_hash = CASE WHEN given.final_status IS NULL THEN h.grant_hash END,
                lease_until = CASE WHEN given.final_status IS NULL THEN coalesce(now + ttl_ms, lease_until) END,
                lease_ms = coalesce(ttl_ms, lease_ms),
                cancel_deadline = CASE WHEN given.final_status IS NULL THEN cancel_deadline END,
                unknown_tail = unknown_tail AND given.final_status IS NULL,
                debts = CASE WHEN given.final_status IS NOT NULL THEN NULL WHEN tally IS NULL THEN debts
                             ELSE count_debts(debts, tally) END,
                final_status = given.final_status,
                ended_at = CASE WHEN given.final_status IS NOT NULL THEN now END,
                result_digest = given.result_digest
              FROM unnest(free_heads, p_calls) WITH ORDINALITY AS given (head)
             WHERE h.head = given.head AND h.head <> ALL (busy)
               AND (given.incarnation IS NULL OR h.incarnation = given.incarnation)
               AND CASE WHEN given.token IS NULL THEN unfenced ELSE
                       holds_grant(h, given.incarnation, given.token, given.grant_hash, generation, now)
                   END
               AND (status = 'running' OR given.token IS NULL AND status = 'pending'
                    OR status = 'parked' AND given.final_status IS NULL AND (given.token IS NULL OR owner IS NULL))
               AND (given.final_status IS NULL OR inbox_mark IS NULL) -- otherwise the end may start a successor
               AND (tally IS NULL AND (given.final_status IS NULL OR debts IS NULL)
                    OR can_count_debts(h, tally, given.final_status))
               AND (ttl_ms IS NULL OR status = 'running' AND given.token IS NOT NULL)
               AND (given.expected_seq IS NULL OR h.last_seq = given.expected_seq)
               AND (given.first_position IS NULL OR h.last_position IS NULL AND given.first_position >= 0
                    OR given.first_position > h.last_position
                    AND given.first_position::numeric - h.last_position <= 2147483648)
               AND h.last_seq + cardinality(events) - (given.final_status IS NOT NULL)::integer <= room
               AND batch_id IS DISTINCT FROM (
                   SELECT e.batch_id FROM events AS e
                    WHERE e.head = h.head AND e.batch_id >= given.batch_id ORDER BY e.batch_id LIMIT 1
               ) -- otherwise it is a retry
            RETURNING
                h.head, h.incarnation, h.token, h.last_seq, h.cancel_seq, h.final_status, ordinality AS item, events,
                h.replay, h.last_seq - cardinality(events) + 1 AS first_seq, batch_id, digest, given.traceparent
        ), logged AS (
            INSERT INTO events (
                head, seq, kind, payload, types, position, fence, kernel, batch_id, batch_digest, traceparent,
                recorded_at
            ) SELECT
                head, first_seq + number - 1, kind, payload, types, position, token, kernel,
                CASE WHEN number = 1 THEN batch_id END, CASE WHEN number = 1 THEN digest END, traceparent, now
              FROM changed, unnest(events) WITH ORDINALITY AS event (kind, payload, position, kernel, types, number)
        )
        SELECT head, final_status, replay, item, first_seq, last_seq, cancel_seq, pending.*
          FROM changed CROSS JOIN LATERAL pending_work(head, incarnation) AS pending
    LOOP
        IF done.final_status IS NOT NULL AND done.head = ANY (with_edges) THEN
            ended := ended || done.head;
        END IF;
        IF done.final_status IS NOT NULL AND done.replay >= 5 THEN -- other logs have no approvals
            PERFORM close_approvals(done.head, now);
        END IF;
        item := done.item;
        first_seq := done.first_seq;
        last_seq := done.last_seq;
        messages := done.messages;
        outcomes := done.outcomes;
        cancel_seq := done.cancel_seq;
        RETURN NEXT;
    END LOOP;
    IF ended IS NOT NULL THEN
        PERFORM end_edges(ended);
    END IF;
END
$$;
CREATE FUNCTION event_store.apply_change_v1(writes jsonb, at bigint) RETURNS void
    LANGUAGE plpgsql SECURITY DEFINER
    SET search_path TO 'event_store', 'pg_temp'
    AS $$
DECLARE
    item jsonb;
    new_row jsonb;
BEGIN
    PERFORM check_isolation();
    FOR item IN SELECT value FROM jsonb_array_elements(writes) LOOP
        new_row := item->'row';
        CASE item->>'write'
        WHEN 'head' THEN -- older versions don't send these columns: keep their values, except in a tombstone
            new_row := coalesce(
                (SELECT jsonb_build_object(
                            'postponed_until', postponed_until,
                            'replay', replay, 'note', note, 'failures', failures, 'failure', failure,
                            'quarantined_at', quarantined_at, 'lease_ms', lease_ms, 'delay_ms', delay_ms,
                            'rules', rules, 'subject', subject, 'rerun_of', rerun_of, 'rerun_as', rerun_as,
                            'group', "group", 'priority', priority, 'shares_slot', shares_slot, 'has_total', has_total,
                            'successor', successor, 'inbox_mark', inbox_mark, 'budgets', budgets,
                            'debts', debts, 'debt_list', debt_list, 'skips_unawaited', skips_unawaited, 'heir', heir,
                            'item_tally', item_tally
                        ) FROM heads
                  WHERE incarnation = (new_row->>'incarnation')::bigint AND new_row->>'status' <> 'deleted'),
                '{"replay": 1, "failures": 0}'
            ) || new_row;
            INSERT INTO heads SELECT * FROM jsonb_populate_record(NULL::heads, new_row)
            ON CONFLICT (head) DO UPDATE SET (
                namespace, execution_id, incarnation, chain, link, unfenced, token, grant_hash, owner, lease_until,
                status, last_seq, last_position, park_seq, waits, wake_at, unknown_tail, workflow, code_version, queue,
                not_before, deadline_at, parent_head, parent_incarnation, parent_key, root, cancel_requested_at,
                cancel_seq, cancel_deadline, claims_without_progress, archived_seq, log_bytes, created_at, status_at, ended_at,
                final_status, result_digest, postponed_until, deletion, rerun_of, rerun_as,
                traceparent, replay, note, failures, failure, quarantined_at,
                lease_ms, delay_ms, rules, subject, "group", priority, shares_slot, successor, inbox_mark, budgets,
                debts, debt_list, skips_unawaited, heir, item_tally, debt_kinds, has_total
            ) = (
                excluded.namespace, excluded.execution_id, excluded.incarnation, excluded.chain, excluded.link,
                excluded.unfenced, excluded.token, excluded.grant_hash, excluded.owner, excluded.lease_until,
                excluded.status, excluded.last_seq, excluded.last_position, excluded.park_seq, excluded.waits,
                excluded.wake_at, excluded.unknown_tail, excluded.workflow, excluded.code_version, excluded.queue,
                excluded.not_before, excluded.deadline_at, excluded.parent_head, excluded.parent_incarnation,
                excluded.parent_key, excluded.root, excluded.cancel_requested_at, excluded.cancel_seq,
                excluded.cancel_deadline, excluded.claims_without_progress, excluded.archived_seq, excluded.log_bytes,
                excluded.created_at, excluded.status_at, excluded.ended_at, excluded.final_status, excluded.result_digest,
                excluded.postponed_until, excluded.deletion, excluded.rerun_of, excluded.rerun_as,
                excluded.traceparent, excluded.replay, excluded.note, excluded.failures, excluded.failure,
                excluded.quarantined_at, excluded.lease_ms, excluded.delay_ms, excluded.rules, excluded.subject,
                excluded."group", excluded.priority, excluded.shares_slot, excluded.successor, excluded.inbox_mark,
                excluded.budgets, excluded.debts, excluded.debt_list, excluded.skips_unawaited, excluded.heir,
                excluded.item_tally,
                excluded.debt_kinds, excluded.has_total -- an older version erases it on purpose, because it may have changed the debts
            );
            IF new_row->>'status' IN ('completed', 'failed', 'cancelled', 'continued') THEN
                PERFORM orphan_edges((new_row->>'head')::bigint, (new_row->>'incarnation')::bigint);
            END IF;
            IF (new_row->>'replay')::integer >= 5 AND new_row->>'ended_at' IS NOT NULL THEN
                PERFORM close_approvals((new_row->>'head')::bigint, at);
            END IF;
        WHEN 'events' THEN
            INSERT INTO events SELECT * FROM jsonb_populate_recordset(NULL::events, item->'rows');
        WHEN 'edge' THEN
            INSERT INTO edges (
                parent_head, parent_incarnation, child_key, child_namespace, child_id, child_incarnation, status,
                outcome, types, on_parent_close, scope, ignored, consumed_at_seq, workflow, input_digest, awaited, tally,
                judged
            ) SELECT
                heads.head, given.parent_incarnation, given.child_key, given.child_namespace, given.child_id,
                given.child_incarnation, given.status, given.outcome, given.types, given.on_parent_close, given.scope,
                given.ignored, given.consumed_at_seq, given.workflow, given.input_digest, given.awaited, given.tally,
                coalesce(given.judged, false) -- older versions don't send it
              FROM jsonb_populate_record(NULL::edges, new_row) AS given
              JOIN heads ON heads.incarnation = given.parent_incarnation
            ON CONFLICT (parent_head, parent_incarnation, child_key) DO UPDATE SET (
                child_namespace, child_id, child_incarnation, status, outcome, on_parent_close, scope, ignored, consumed_at_seq,
                awaited, tally, judged, types
            ) = (
                excluded.child_namespace, excluded.child_id, excluded.child_incarnation, excluded.status,
                excluded.outcome, excluded.on_parent_close, excluded.scope, excluded.ignored, excluded.consumed_at_seq,
                coalesce(excluded.awaited, edges.awaited), excluded.tally,
                excluded.judged, -- older versions don't send the types: keep them as long as the outcome
                CASE WHEN excluded.outcome IS NOT NULL THEN coalesce(excluded.types, edges.types) END
            );
        WHEN 'move_edge' THEN -- in place: the row keeps its id, by which the end of the child finds and locks it
            UPDATE edges SET orphaned = false, awaited = NULL, (parent_head, parent_incarnation) = (
                SELECT head, incarnation FROM heads WHERE incarnation = (new_row->>'to')::bigint
            )
             WHERE child_key = new_row->>'child_key' AND parent_incarnation = (new_row->>'parent_incarnation')::bigint
               AND parent_head = (
                SELECT head FROM heads WHERE incarnation = (new_row->>'parent_incarnation')::bigint
             );
        WHEN 'move_messages' THEN -- unread ones and those consumed since; without that time, those for the next run
            UPDATE inbox SET head = (new_row->>'to')::bigint
             WHERE head = (new_row->>'head')::bigint
               AND (consumed_at_seq IS NULL AND (new_row ? 'consumed_since' OR next_start IS NOT NULL)
                    OR consumed_at >= (new_row->>'consumed_since')::bigint);
            INSERT INTO value_uses (head, namespace, digest) -- of the messages that have moved
            SELECT (new_row->>'to')::bigint, namespace, digest FROM value_uses AS used
             WHERE head = (new_row->>'head')::bigint AND EXISTS (
                SELECT 1 FROM inbox WHERE head = (new_row->>'to')::bigint
                   AND (refers_to(used.digest, payload, types) OR refers_to(used.digest, reply, reply_types)
                        OR refers_to(used.digest, next_start, NULL))
             )
            ON CONFLICT DO NOTHING;
        WHEN 'leave_messages' THEN
            PERFORM leave_messages(
                p_head => (new_row->>'head')::bigint, p_to => (new_row->>'to')::bigint,
                p_since => (new_row->>'consumed_since')::bigint, p_digests => new_row->'digests'
            );
        WHEN 'remember_messages' THEN
            PERFORM remember_messages(new_row);
        WHEN 'seen_key' THEN
            PERFORM write_seen_key(jsonb_populate_record(NULL::seen_keys, new_row));
        WHEN 'forget_seen_keys' THEN
            PERFORM forget_seen_keys((new_row->>'before')::bigint, (new_row->>'limit')::integer);
        WHEN 'message' THEN
            INSERT INTO inbox SELECT * FROM jsonb_populate_record(NULL::inbox, new_row)
            ON CONFLICT (head, message_id) DO UPDATE SET (
                resumed, consumed_at_seq, consumed_at, reply_status, reply, reply_types
            ) = (
                excluded.resumed, excluded.consumed_at_seq, excluded.consumed_at, excluded.reply_status, excluded.reply,
                excluded.reply_types
            );
        WHEN 'approval' THEN
            PERFORM write_approval(new_row);
        WHEN 'meta' THEN
            INSERT INTO metas SELECT * FROM jsonb_populate_record(NULL::metas, new_row)
            ON CONFLICT (head) DO UPDATE SET (version, fence, meta, name, tags, state) = (
                excluded.version, excluded.fence, excluded.meta, excluded.name, excluded.tags, excluded.state
            );
        WHEN 'report' THEN
            DELETE FROM reports
             WHERE head = (new_row->>'head')::bigint AND step = new_row->>'step' AND start >= (new_row->>'start')::bigint;
            INSERT INTO reports (head, step, start, values, fence, reported_at)
            SELECT head, step, start, values, fence, reported_at FROM jsonb_populate_record(NULL::reports, new_row);
        WHEN 'remove_reports' THEN
            DELETE FROM reports WHERE head = (new_row->>'head')::bigint AND step = new_row->>'step';
        WHEN 'remove_transcript' THEN
            DELETE FROM blobs WHERE head = (new_row->>'head')::bigint AND ref = new_row->>'ref';
        WHEN 'use_values' THEN -- locks them first, so that nobody deletes them in between
            PERFORM digest FROM large_values
             WHERE namespace = new_row->>'namespace' AND digest IN (
                SELECT jsonb_array_elements_text(new_row->'digests')
             ) ORDER BY digest FOR UPDATE;
            INSERT INTO value_uses (head, namespace, digest)
            SELECT (new_row->>'head')::bigint, namespace, digest FROM large_values
             WHERE namespace = new_row->>'namespace' AND digest IN (
                SELECT jsonb_array_elements_text(new_row->'digests')
             )
            ON CONFLICT DO NOTHING;
            UPDATE large_values SET unused_since = NULL, never_used = NULL
             WHERE unused_since IS NOT NULL AND namespace = new_row->>'namespace' AND digest IN (
                SELECT jsonb_array_elements_text(new_row->'digests')
             );
        WHEN 'release_values' THEN
            PERFORM remove_value_uses((new_row->>'head')::bigint, at);
        WHEN 'schedule' THEN
            PERFORM write_schedule(new_row, item->'firings');
        WHEN 'remove_schedule' THEN
            PERFORM remove_schedule(new_row);
        WHEN 'forget_values' THEN -- a limited number at a time
            DELETE FROM large_values WHERE (namespace, digest) IN (
                SELECT namespace, digest FROM large_values WHERE unused_since < (new_row->>'before')::bigint
                   AND substr(bytes, 1, 11) <> 'loom.object' AND owns(namespace)
                 ORDER BY unused_since LIMIT coalesce((new_row->>'limit')::integer, 100) FOR UPDATE SKIP LOCKED
            );
        WHEN 'remove_pointer' THEN
            DELETE FROM large_values WHERE namespace = new_row->>'namespace' AND digest = new_row->>'digest'
               AND unused_since < (new_row->>'before')::bigint;
        WHEN 'remove_values' THEN
            PERFORM remove_values(new_row);
        WHEN 'hint' THEN
            INSERT INTO outbox (head, topic, key, body, traceparent, created_at)
            SELECT head, topic, key, body, traceparent, created_at FROM jsonb_populate_record(NULL::outbox, new_row);
        WHEN 'grant' THEN
            INSERT INTO grants SELECT * FROM jsonb_populate_record(NULL::grants, new_row);
            DELETE FROM grants
             WHERE head = (new_row->>'head')::bigint AND token <= (
                SELECT token FROM grants WHERE head = (new_row->>'head')::bigint
                 ORDER BY token DESC LIMIT 1 OFFSET (item->>'kept')::integer
             );
        WHEN 'pin' THEN
            INSERT INTO pins SELECT * FROM jsonb_populate_record(NULL::pins, new_row)
            ON CONFLICT (head, owner) DO UPDATE SET (reason, expiry) = (excluded.reason, excluded.expiry);
        WHEN 'remove_pin' THEN
            DELETE FROM pins WHERE head = (new_row->>'head')::bigint AND owner = new_row->>'owner';
        WHEN 'audit' THEN
            PERFORM force_audit(new_row);
        WHEN 'repair' THEN
            INSERT INTO repairs (head, at, actor, findings, old_values, reason)
            SELECT head, given.at, actor, findings, old_values, reason
              FROM jsonb_populate_record(NULL::repairs, new_row) AS given;
        WHEN 'remove_rows' THEN
            PERFORM remove_rows_v1(ARRAY[(new_row->>'head')::bigint], at);
        WHEN 'tombstones' THEN
            PERFORM write_tombstones_v1(
                ARRAY(SELECT jsonb_array_elements_text(new_row->'heads')::bigint), new_row->>'deletion', at
            );
        WHEN 'rate' THEN
            PERFORM write_rate(jsonb_populate_record(NULL::rates, new_row));
        WHEN 'forget_rates' THEN
            PERFORM forget_rates((new_row->>'before')::bigint, (new_row->>'limit')::integer);
        WHEN 'budget' THEN
            PERFORM write_budget(item);
        WHEN 'forget_budgets' THEN
            PERFORM forget_budgets(
                (new_row->>'before')::bigint, (new_row->>'check_at')::bigint, (new_row->>'limit')::integer
            );
        WHEN 'leader_lease' THEN
            INSERT INTO leader_leases SELECT * FROM jsonb_populate_record(NULL::leader_leases, new_row)
            ON CONFLICT (name) DO UPDATE SET (owner, term, until, last_run, ttl_ms)
                = (excluded.owner, excluded.term, excluded.until, excluded.last_run, excluded.ttl_ms);
        WHEN 'description' THEN -- only if it has changed, because every worker repeats it
            INSERT INTO descriptions SELECT * FROM jsonb_populate_record(NULL::descriptions, new_row)
            EXCEPT SELECT * FROM descriptions WHERE (namespace, queue, workflow, code_version)
                = (new_row->>'namespace', new_row->>'queue', new_row->>'workflow', new_row->>'code_version')
            ON CONFLICT (namespace, queue, workflow, code_version) DO UPDATE SET (description, input_schema, result_schema)
                = (excluded.description, excluded.input_schema, excluded.result_schema);
        WHEN 'rollout' THEN -- under the lock of its queue
            DELETE FROM rollouts
             WHERE (namespace, queue, workflow) = (new_row->>'namespace', new_row->>'queue', new_row->>'workflow');
            INSERT INTO rollouts SELECT * FROM jsonb_populate_record(NULL::rollouts, new_row) WHERE new_row ? 'current';
        WHEN 'limits' THEN
            PERFORM write_limits(new_row, at);
        WHEN 'remove_lanes' THEN
            PERFORM remove_lanes(new_row);
        WHEN 'queue' THEN
            PERFORM write_queue(new_row);
        WHEN 'node' THEN
            INSERT INTO nodes SELECT * FROM jsonb_populate_record(NULL::nodes, new_row)
            ON CONFLICT (instance) DO UPDATE SET (role, version, features, seen_at)
                = (excluded.role, excluded.version, excluded.features, excluded.seen_at);
        WHEN 'forget_nodes' THEN -- skips rows that are locked; the next heartbeat deletes them
            DELETE FROM nodes WHERE instance IN (
                SELECT instance FROM nodes WHERE seen_at < (new_row->>'since')::bigint FOR UPDATE SKIP LOCKED
            );
        WHEN 'forget_tombstones' THEN -- a limited number at a time; skips an id that is being started again
            WITH forgotten AS (
                DELETE FROM heads WHERE head IN (
                    SELECT head FROM heads WHERE status = 'deleted' AND status_at < (new_row->>'before')::bigint
                       AND owns(namespace)
                     ORDER BY status_at LIMIT coalesce((new_row->>'limit')::integer, 100) FOR UPDATE SKIP LOCKED
                ) RETURNING head
            ), unaudited AS (DELETE FROM audits WHERE head IN (SELECT head FROM forgotten))
            DELETE FROM refusals WHERE head IN (SELECT head FROM forgotten);
        WHEN 'features' THEN -- see `gates_on`; older versions don't send `kept_off`
            UPDATE store SET
                features = array_remove(ARRAY(SELECT jsonb_array_elements_text(new_row->'features')), 'unawaited-steps'),
                kept_off = ARRAY(SELECT jsonb_array_elements_text(coalesce(new_row->'kept_off', to_jsonb(kept_off))));
        END CASE;
    END LOOP;
END
$$;
CREATE FUNCTION event_store.awaited_edges_v1(h event_store.heads) RETURNS json
    LANGUAGE plpgsql STABLE
    SET search_path TO 'event_store', 'pg_temp'
    SET plan_cache_mode TO 'force_generic_plan'
    SET enable_seqscan TO 'off'
    SET jit TO 'off'
    AS $_$
BEGIN
    RETURN (
        SELECT json_agg(named)
          FROM jsonb_array_elements_text(
            jsonb_path_query_array(h.waits, '$[*].child.key') || jsonb_path_query_array(h.waits, '$[*].group.members[*]')
          ) AS wanted (key)
         CROSS JOIN LATERAL (
            SELECT h.namespace AS parent_namespace, h.execution_id AS parent_id, parent_incarnation, child_key,
                   child_namespace, child_id, child_incarnation, status, NULL AS outcome, NULL AS types,
                   on_parent_close, scope, ignored, consumed_at_seq, workflow, input_digest, judged, awaited, tally
              FROM edge_named(h.head, h.incarnation, wanted.key)
         ) AS named
    );
END
$_$;
CREATE FUNCTION event_store.awaits_children(h event_store.heads, p_waits jsonb, p_keys text[], p_take_outcomes boolean) RETURNS boolean
    LANGUAGE plpgsql
    AS $$
DECLARE
    strange boolean;
    consumed boolean;
BEGIN
    SELECT bool_or(edge IS NULL OR ignored OR judged OR p_take_outcomes AND status <> 'open' AND consumed_at_seq IS NULL),
           bool_or(consumed_at_seq IS NOT NULL)
      INTO strange, consumed
      FROM unnest(p_keys) AS wanted (key) LEFT JOIN LATERAL edge_named(h.head, h.incarnation, wanted.key) ON true;
    IF strange OR consumed AND EXISTS (
        SELECT 1 FROM jsonb_array_elements(p_waits) AS w WHERE is_met(h, w, members_of(w), '{}')
    ) THEN
        RETURN false;
    END IF;
    RETURN true;
END
$$;
CREATE FUNCTION event_store.can_count_debts(h event_store.heads, tally integer[], final_status text) RETURNS boolean
    LANGUAGE plpgsql IMMUTABLE
    AS $$
DECLARE
    begun integer := coalesce((h.debts::json ->> 'begun')::integer, 0);
    owed integer := coalesce((h.debts::json ->> 'owed')::integer, 0);
BEGIN
    tally := coalesce(tally, '{0,0,0,0}');
    RETURN coalesce(h.rules, h.replay) >= 8 AND h.debt_list IS NULL AND h.cancel_seq IS NULL
       AND begun >= tally[3] AND owed >= tally[4]
       AND (final_status IS NULL OR final_status = 'completed' AND begun + tally[1] = 0);
END
$$;
CREATE FUNCTION event_store.can_run(h event_store.heads, p_workflows text[], p_replay integer) RETURNS boolean
    LANGUAGE sql IMMUTABLE
    AS $$
    SELECT (h.workflow || '@' || h.code_version = ANY (p_workflows) AND (p_replay IS NULL OR h.replay <= p_replay)) IS TRUE
$$;
CREATE FUNCTION event_store.check_isolation() RETURNS void
    LANGUAGE plpgsql
    AS $$
BEGIN
    IF current_setting('transaction_isolation') <> 'read committed' THEN
        RAISE EXCEPTION 'the transaction is %', current_setting('transaction_isolation') USING ERRCODE = 'LM001';
    END IF;
END
$$;
CREATE FUNCTION event_store.claim_children(given event_store.local_children_v1) RETURNS json
    LANGUAGE plpgsql
    AS $$
DECLARE
    own_queue text := (SELECT queue FROM heads WHERE incarnation = (given.call).incarnation);
    are_plain boolean;
    children bigint[];
    wanted event_store.claim_call_v2[];
    claims json;
BEGIN
    SELECT bool_and((h.queue = own_queue AND h.replay <= given.replay) IS TRUE
                    AND num_nonnulls(h."group", h.priority, h.not_before) = 0),
           array_agg(h.head),
           array_agg((
               h.namespace, h.execution_id, h.incarnation, h.token, given.grant_hash, given.owner, given.ttl_ms
           )::claim_call_v2 ORDER BY ordinality)
      INTO are_plain, children, wanted
      FROM unnest((given.call).children) WITH ORDINALITY AS new
     CROSS JOIN LATERAL (SELECT * FROM heads WHERE incarnation = new.incarnation LIMIT 1) AS h;
    IF are_plain AND NOT needs_lanes(given.namespace, own_queue, instant()) THEN
        SELECT json_agg(json_build_object('head', claimed, 'start', (
                   SELECT e FROM events AS e WHERE head = (claimed).head AND seq = 1
               )) ORDER BY item)
          INTO claims FROM claim_v2(wanted);
        DELETE FROM outbox WHERE head = ANY (children) AND claims IS NOT NULL; -- a pause may have come between
    END IF;
    RETURN claims;
END
$$;
CREATE FUNCTION event_store.claim_in_turn(p_namespace text, p_queue text, p_workflows text[], p_max integer, p_grant_hash text, p_owner text, p_ttl_ms bigint, p_replay integer, p_quarantined boolean, p_backlog jsonb, generation bigint) RETURNS SETOF event_store.heads
    LANGUAGE plpgsql
    SET enable_bitmapscan TO 'off'
    SET enable_sort TO 'off'
    SET enable_incremental_sort TO 'off'
    SET jit TO 'off'
    AS $$
DECLARE
    -- The other stores have the first four numbers as READS_MIN, READS_MAX, FREED and FULL_MS.
    reads_min CONSTANT integer := 32; -- changes that go before any lane, so that a busy queue still notices new groups
    reads_max CONSTANT integer := 500; -- the claim then ends, because it delays all other claims of its queue
    freed_priority CONSTANT integer := 1000; -- of the change for a freed slot, and above that of any execution
    full_ms CONSTANT integer := 15000;
    plain_priority CONSTANT integer := 0;
    no_priority CONSTANT integer := -freed_priority; -- of a missing lane, and below that of any change
    own_place text := p_namespace || '/' || p_queue;
    least_priority integer := coalesce((p_backlog->'priority')::integer, no_priority); -- no lower lane is read
    plain_workflows text[] := list_plain_workflows(p_workflows, p_backlog);
    is_paused boolean;
    own_total integer;
    total_room integer; -- the free slots of the total; null without one
    plain_turn bigint;
    has_plain boolean := true; -- until a search finds none
    is_plain boolean; -- whether the plain executions go before `lane`
    reads integer := 0; -- rounds that have claimed nothing
    -- The last change that was read, as (-priority, id). It begins before all changes. Pinned ones stay in the table, so
    -- without this cursor the loop would read them again and again.
    read_rank integer := -freed_priority - 1;
    read_id bigint := 0;
    change event_store.lane_changes;
    lane event_store.lanes;
    room record; -- the limits of the lane's group, and whether they allow another execution
    front record; -- the execution to claim, as it was before its lock
    claimed event_store.heads;
    remaining integer := p_max;
    locked_groups text[] := '{}'; -- groups whose first execution another call has locked
    locked_plain bigint[] := '{}'; -- plain executions that another call has locked
    now bigint;
    next_turn bigint;
BEGIN
    -- One claim at a time, or two could both count a group's last slot as free. Every statement below must see what the
    -- claim before has committed, which needs the isolation level `read committed`.
    PERFORM check_isolation();
    PERFORM lock_queue(own_place);
    -- Aggregates return a row even for a queue that has none yet. Its plain executions then go first.
    SELECT bool_or(paused), coalesce(max(turn), 0), min(total) INTO is_paused, plain_turn, own_total FROM queues
     WHERE namespace = p_namespace AND name = p_queue;
    IF is_paused THEN
        RETURN;
    END IF;
    -- A total holds no lane, so that a freed slot goes to whichever group is next. It only shortens the claim.
    IF own_total IS NOT NULL THEN
        SELECT own_total - count(*) INTO total_room FROM (
            SELECT FROM heads
             WHERE namespace = p_namespace AND queue = p_queue AND status = 'running' AND grant_hash IS NOT NULL
             ORDER BY namespace, queue, head LIMIT own_total
        ) AS owned;
        remaining := least(remaining, total_room);
    END IF;
    -- Make the lanes ready whose delay is over. The limit bounds the time under the lock, and the next poll wakes the rest.
    now := instant();
    UPDATE lanes SET due_at = 0 WHERE ctid = ANY (ARRAY(
        SELECT ctid FROM lanes WHERE place = own_place AND due_at BETWEEN 1 AND now ORDER BY due_at
         LIMIT 10000 -- the most lanes that one claim wakes, as in SQLite's `wake_lanes`
    ));
    WHILE remaining > 0 AND reads < reads_max LOOP
        -- 1. Find the most urgent unread change. Unless it is read in any case, also find its rival: the first ready lane
        -- that this poll can run, or the plain executions. There is one lookup for each workflow, so that the lanes of
        -- other workers are never read. The index only has a hash of the workflow, and `fits` compares the name itself.
        SELECT * INTO change FROM lane_changes
         WHERE place = own_place AND id > 0 AND (-priority, id) > (read_rank, read_id) ORDER BY -priority, id LIMIT 1;
        IF change.id IS NULL OR reads >= reads_min THEN
            SELECT first.* INTO lane FROM unnest(p_workflows) AS named (workflow) CROSS JOIN LATERAL (
                SELECT * FROM lanes AS l
                 WHERE place = own_place AND hashtextextended(workflow, 0) = hashtextextended(named.workflow, 0)
                   AND quarantined = p_quarantined AND due_at = 0 AND turn > 0 AND -priority <= -least_priority
                   AND fits(l, p_workflows, p_replay, p_quarantined, p_backlog) AND "group" <> ALL (locked_groups)
                 ORDER BY -priority, turn LIMIT 1
            ) AS first ORDER BY -priority, turn LIMIT 1;
            is_plain := has_plain AND (lane.turn IS NULL OR (-plain_priority, plain_turn) < (-lane.priority, lane.turn));
        END IF;
        -- 2. Read the change if it is one of the first, or if it may hide a higher priority than its rival has. This
        -- keeps priorities exact, without reading all changes of a queue with thousands of groups.
        IF change.id IS NOT NULL AND (
            reads < reads_min
            OR change.priority > CASE WHEN is_plain THEN plain_priority ELSE coalesce(lane.priority, no_priority) END
        ) THEN
            PERFORM read_changes(p_namespace, p_queue, change."group");
            read_rank := -change.priority;
            read_id := change.id;
            reads := reads + 1;
            CONTINUE;
        END IF;
        -- 3. Find the execution, without locking it.
        now := instant();
        IF is_plain THEN
            -- The oldest one that isn't locked. The list starts at its beginning (0, 0), and is one longer than the
            -- locked ones.
            SELECT * INTO front FROM list_plain(p_namespace, p_queue, plain_workflows, p_replay, p_quarantined, now, 0, 0,
                                                cardinality(locked_plain) + 1)
             WHERE head <> ALL (locked_plain) ORDER BY at, head LIMIT 1;
            has_plain := FOUND;
            CONTINUE WHEN NOT has_plain;
        ELSE
            EXIT WHEN lane.turn IS NULL; -- no change, no plain execution and no lane is left
            -- A lane may be out of date, so the limit relies on this count alone. The group has a lane for each track,
            -- and its oldest execution of this priority may be in any of them.
            room := room_of(p_namespace, p_queue, lane."group");
            SELECT first.* INTO front FROM lanes AS l CROSS JOIN LATERAL (
                SELECT at, head, incarnation, token, not_before FROM waiting
                 WHERE place = l.place AND "group" = l."group" AND track = l.track ORDER BY at, head LIMIT 1
            ) AS first
             WHERE l.place = own_place AND l."group" = lane."group" AND l.priority = lane.priority
               AND fits(l, p_workflows, p_replay, p_quarantined, p_backlog) AND coalesce(not_before, 0) <= now
               AND room.may_run AND (room.may_open OR NOT l.is_new)
             ORDER BY at, head LIMIT 1;
            IF NOT FOUND THEN -- the lane is empty, delayed or full by now, and the next round must not choose it again
                PERFORM derive_lanes(p_namespace, p_queue, lane."group");
                reads := reads + 1;
                CONTINUE;
            END IF;
        END IF;
        -- 4. Lock it. Once a wait has been in vain, this claim waits for no other head, because it holds up the queue. A
        -- locked plain execution is skipped alone. A group is skipped as a whole, so that it keeps its order.
        IF NOT lock_front(front.head, locked_groups = '{}' AND locked_plain = '{}') THEN
            locked_plain := locked_plain || CASE WHEN is_plain THEN ARRAY[front.head] END;
            locked_groups := locked_groups || CASE WHEN NOT is_plain THEN ARRAY[lane."group"] END;
            reads := reads + 1;
            CONTINUE;
        END IF;
        -- 5. Claim it, unless another call has changed it between steps 3 and 4. `IS TRUE` hides these conditions from
        -- the planner, so that it uses the primary key (H56).
        now := instant(); -- after the count, so that a grant is never dated before the end of the one that it follows
        UPDATE heads AS h SET
            token = next_token(token, generation), grant_hash = p_grant_hash, owner = p_owner,
            lease_until = now + p_ttl_ms, lease_ms = p_ttl_ms,
            status = 'running', status_at = CASE WHEN status = 'running' THEN status_at ELSE now END,
            claims_without_progress = claims_without_progress + 1, not_before = NULL,
            has_total = CASE WHEN own_total IS NOT NULL THEN true ELSE has_total END
         WHERE head = front.head AND (
            incarnation = front.incarnation AND token = front.token AND status IN ('pending', 'running')
            AND grant_hash IS NULL AND can_run(h, p_workflows, p_replay)
         ) IS TRUE
        RETURNING h.* INTO claimed;
        IF NOT FOUND THEN
            reads := reads + 1;
            CONTINUE;
        END IF;
        PERFORM record_grants(ARRAY[claimed], 'claim', now);
        RETURN NEXT claimed;
        remaining := remaining - 1;
        total_room := total_room - 1;
        -- 6. Move to the back: the plain executions after each claim, and a group after as many as its weight.
        IF is_plain THEN
            plain_turn := nextval('turns');
            INSERT INTO queues (namespace, name, turn) VALUES (p_namespace, p_queue, plain_turn)
            ON CONFLICT (namespace, name) DO UPDATE SET turn = excluded.turn;
        ELSE
            PERFORM derive_lanes(p_namespace, p_queue, lane."group"); -- a claim leaves no change, but may fill the group
            next_turn := CASE WHEN lane.served + 1 >= room.weight THEN nextval('turns') END;
            UPDATE lanes AS l -- a lane of other workers keeps its turn, or it might never be first
               SET turn = coalesce(next_turn, lane.turn), served = CASE WHEN next_turn IS NULL THEN lane.served + 1 ELSE 0 END
             WHERE place = own_place AND "group" = lane."group" AND priority = lane.priority
               AND fits(l, p_workflows, p_replay, p_quarantined, p_backlog);
        END IF;
    END LOOP;
    -- Note that the total holds the waiting executions. At most once a second, because idle workers keep polling.
    IF total_room = 0 THEN
        UPDATE queues SET full_until = now + full_ms
         WHERE namespace = p_namespace AND name = p_queue AND abs(now + full_ms - full_until) >= 1000;
    END IF;
    -- The claim was cut short, so work may be left that nobody will announce. Wake the next poll, which goes on. A hint
    -- is about an execution, and any of the queue will do.
    IF reads >= reads_max THEN
        PERFORM hint_runnable(h, 'admitted', instant(), NULL) FROM (
            SELECT h FROM heads AS h
             WHERE namespace = p_namespace AND queue = p_queue AND status IN ('pending', 'running')
             ORDER BY status_at, head LIMIT 1
        ) AS oldest;
    END IF;
END
$$;
CREATE FUNCTION event_store.claim_v1(p_namespace text, p_execution_id text, p_incarnation bigint, p_token bigint, p_grant_hash text, p_owner text, p_ttl_ms bigint) RETURNS SETOF event_store.heads
    LANGUAGE plpgsql
    SET search_path TO 'event_store', 'pg_temp'
    AS $$
BEGIN
    RETURN QUERY SELECT (claimed).* FROM claim_v2(ARRAY[(
        p_namespace, p_execution_id, p_incarnation, p_token, p_grant_hash, p_owner, p_ttl_ms
    )::claim_call_v2]);
END
$$;
CREATE FUNCTION event_store.claim_v2(p_calls event_store.claim_call_v2[]) RETURNS TABLE(item integer, claimed event_store.heads)
    LANGUAGE plpgsql SECURITY DEFINER
    SET search_path TO 'event_store', 'pg_temp'
    SET plan_cache_mode TO 'force_generic_plan'
    SET enable_seqscan TO 'off'
    SET enable_hashjoin TO 'off'
    SET enable_mergejoin TO 'off'
    SET jit TO 'off'
    AS $$
DECLARE
    free_heads bigint[];
    generation bigint := epoch();
    now bigint;
BEGIN
    PERFORM check_isolation();
    free_heads := lock_free(p_calls);
    now := instant();
    RETURN QUERY WITH granted AS (
        UPDATE heads AS h SET
            token = next_token(h.token, generation), grant_hash = given.grant_hash, owner = given.owner,
            lease_until = now + ttl_ms, lease_ms = ttl_ms, unfenced = false,
            status = 'running', status_at = CASE WHEN status = 'running' THEN status_at ELSE now END,
            claims_without_progress = claims_without_progress + 1, not_before = NULL
          FROM unnest(free_heads, p_calls) WITH ORDINALITY AS given (head)
         WHERE h.head = given.head
           AND (given.incarnation IS NULL OR h.incarnation = given.incarnation) AND h.token = given.token
           AND (status IN ('pending', 'running') AND h.grant_hash IS NULL) IS TRUE -- not by their indexes (H56)
           AND NOT unknown_tail AND (not_before IS NULL OR not_before <= now)
           AND (h."group" IS NULL) IS TRUE -- the kernel counts its slots
           AND (SELECT paused OR total IS NOT NULL FROM queues WHERE namespace = h.namespace AND name = h.queue)
               IS NOT TRUE
        RETURNING ordinality, h
    )
    SELECT ordinality::integer, h FROM granted, record_grants(ARRAY[h], 'claim', now);
END
$$;
CREATE FUNCTION event_store.claims_v1(p_namespace text, p_queue text, p_workflows text[], p_max integer, p_grant_hash text, p_owner text, p_ttl_ms bigint, p_replay integer DEFAULT NULL::integer, p_quarantined boolean DEFAULT false) RETURNS SETOF event_store.heads
    LANGUAGE plpgsql SECURITY DEFINER
    SET search_path TO 'event_store', 'pg_temp'
    AS $$
BEGIN
    PERFORM check_isolation();
    RETURN QUERY SELECT * FROM claims_v2(
        p_namespace, p_queue, p_workflows, p_max, p_grant_hash, p_owner, p_ttl_ms, p_replay, p_quarantined
    );
END
$$;
CREATE FUNCTION event_store.claims_v2(p_namespace text, p_queue text, p_workflows text[], p_max integer, p_grant_hash text, p_owner text, p_ttl_ms bigint, p_replay integer DEFAULT NULL::integer, p_quarantined boolean DEFAULT false, p_backlog jsonb DEFAULT NULL::jsonb) RETURNS SETOF event_store.heads
    LANGUAGE plpgsql SECURITY DEFINER
    SET search_path TO 'event_store', 'pg_temp'
    SET plan_cache_mode TO 'force_generic_plan'
    SET enable_seqscan TO 'off'
    SET jit TO 'off'
    AS $$
DECLARE
    generation bigint := epoch();
    seen record;
    now bigint;
    seen_at bigint := 0; -- the last candidate read is (seen_at, seen_head)
    seen_head bigint := 0;
    looked integer;
    locked bigint[] := '{}';
    claimed heads[];
    missed record;
BEGIN
    PERFORM check_isolation();
    PERFORM pg_advisory_xact_lock(hashtextextended(p_grant_hash, 0));
    now := instant();
    RETURN QUERY SELECT * FROM heads AS h
     WHERE grant_hash = p_grant_hash
       AND (namespace = p_namespace AND queue = p_queue AND status = 'running') IS TRUE -- not by their indexes (H56)
       AND holds_grant(h, incarnation, token, p_grant_hash, generation, now)
     ORDER BY head;
    IF FOUND THEN
        RETURN;
    ELSIF needs_lanes(p_namespace, p_queue, now) THEN
        RETURN QUERY SELECT * FROM claim_in_turn(
            p_namespace, p_queue, p_workflows, p_max, p_grant_hash, p_owner, p_ttl_ms, p_replay, p_quarantined, p_backlog,
            generation
        );
        RETURN;
    ELSIF p_backlog IS NOT NULL THEN
        p_workflows := list_plain_workflows(p_workflows, p_backlog);
    END IF;
    LOOP
        looked := 0;
        FOR seen IN
            SELECT * FROM list_plain(
                p_namespace, p_queue, p_workflows, p_replay, p_quarantined, now, seen_at, seen_head, p_max
            )
             ORDER BY at, head LIMIT p_max
        LOOP
            looked := looked + 1;
            seen_at := seen.at;
            seen_head := seen.head;
            PERFORM 1 FROM heads
             WHERE head = seen.head AND incarnation = seen.incarnation AND token = seen.token
               AND status IN ('pending', 'running') AND grant_hash IS NULL AND head <> ALL (locked)
               AND can_run(heads, p_workflows, p_replay)
               FOR UPDATE SKIP LOCKED;
            IF FOUND THEN
                locked := locked || seen.head;
            ELSIF missed IS NULL THEN
                missed := seen;
            END IF;
            EXIT WHEN cardinality(locked) = p_max;
        END LOOP;
        EXIT WHEN cardinality(locked) = p_max OR looked < p_max;
    END LOOP;
    IF cardinality(locked) > 0 THEN
        WITH changed AS (
            UPDATE heads AS h SET
                token = next_token(token, generation), grant_hash = p_grant_hash, owner = p_owner,
                lease_until = now + p_ttl_ms, lease_ms = p_ttl_ms,
                status = 'running', status_at = CASE WHEN status = 'running' THEN status_at ELSE now END,
                claims_without_progress = claims_without_progress + 1, not_before = NULL
             WHERE head = ANY (locked)
            RETURNING h, array_position(locked, head) AS place
        )
        SELECT array_agg(h ORDER BY place) INTO claimed FROM changed;
        PERFORM record_grants(claimed, 'claim', now);
        RETURN QUERY SELECT * FROM unnest(claimed);
    ELSIF missed IS NULL THEN
        RETURN;
    ELSIF pg_try_advisory_xact_lock(missed.head) THEN
        BEGIN
            PERFORM set_config('lock_timeout', '1s', true);
            PERFORM 1 FROM heads WHERE head = missed.head AND can_run(heads, p_workflows, p_replay) FOR NO KEY UPDATE;
            IF FOUND THEN
                RETURN QUERY SELECT (made.claimed).* FROM claim_v2(ARRAY[(
                    p_namespace, missed.execution_id, missed.incarnation, missed.token, p_grant_hash, p_owner, p_ttl_ms
                )::claim_call_v2]) AS made;
            END IF;
        EXCEPTION WHEN lock_not_available THEN
            NULL; -- the next poll tries again
        END;
    END IF;
END
$$;
CREATE FUNCTION event_store.close_approvals(p_head bigint, at bigint) RETURNS void
    LANGUAGE plpgsql
    SET search_path TO 'event_store', 'pg_temp'
    SET enable_seqscan TO 'off'
    SET jit TO 'off'
    AS $$
BEGIN
    UPDATE approvals SET status = 'ended', closed_at = at WHERE head = p_head AND status = 'open';
END
$$;
CREATE FUNCTION event_store.consume_v1(p_calls event_store.consume_call_v1[]) RETURNS TABLE(item integer, first_seq bigint, last_seq bigint, messages boolean, outcomes boolean, cancel_seq bigint)
    LANGUAGE plpgsql SECURITY DEFINER
    SET search_path TO 'event_store', 'pg_temp'
    AS $$
#variable_conflict use_column
BEGIN
    PERFORM check_isolation();
    RETURN QUERY SELECT item, first_seq, last_seq, messages, outcomes, cancel_seq FROM consume_v2(p_calls);
END
$$;
CREATE FUNCTION event_store.consume_v2(p_calls event_store.consume_call_v1[]) RETURNS TABLE(item integer, first_seq bigint, last_seq bigint, messages boolean, outcomes boolean, cancel_seq bigint, log json)
    LANGUAGE plpgsql SECURITY DEFINER
    SET search_path TO 'event_store', 'pg_temp'
    AS $$
BEGIN
    PERFORM check_isolation();
    RETURN QUERY SELECT * FROM consume_v3(ARRAY(
        SELECT (
            namespace, execution_id, incarnation, token, grant_hash, batch_id, digest, expected_seq, message_id, wait,
            room, traceparent, NULL, NULL, NULL
        )::consume_call_v3
          FROM unnest(p_calls) WITH ORDINALITY ORDER BY ordinality
    ));
END
$$;
CREATE FUNCTION event_store.consume_v3(p_calls event_store.consume_call_v3[]) RETURNS TABLE(item integer, first_seq bigint, last_seq bigint, messages boolean, outcomes boolean, cancel_seq bigint, log json)
    LANGUAGE plpgsql SECURITY DEFINER
    SET search_path TO 'event_store', 'pg_temp'
    SET plan_cache_mode TO 'force_generic_plan'
    SET enable_seqscan TO 'off'
    SET enable_hashjoin TO 'off'
    SET enable_mergejoin TO 'off'
    SET jit TO 'off'
    AS $$
#variable_conflict use_column
DECLARE
    free_heads bigint[];
    items integer[];
    places tid[]; -- of the messages
    appends append_call_v5[];
    done record;
BEGIN
    PERFORM check_isolation();
    free_heads := lock_free(p_calls);
    SELECT array_agg(ordinality), array_agg(place), array_agg((
               namespace, execution_id, incarnation, token, grant_hash, batch_id, digest, expected_seq,
               NULL, NULL, true, NULL, NULL, events || ARRAY[('MESSAGE_CONSUMED', consumed, NULL, true, types)::new_event_v4],
               coalesce(bytes, 0) + size_of(consumed, types), room, traceparent, NULL, tally
           )::append_call_v5)
      INTO items, places, appends
      FROM unnest(free_heads, p_calls) WITH ORDINALITY AS given (head)
     CROSS JOIN LATERAL (
        SELECT ctid AS place, message_id, name, key, consumed_at_seq, types, caller, caller_name,
               CASE WHEN size_of(payload, types) <= 16384 THEN payload END AS payload -- larger ones would delay others
          FROM inbox WHERE head = given.head AND message_id >= given.message_id ORDER BY message_id LIMIT 1
     ) AS m
     CROSS JOIN consumed_payload(m.message_id, name, key, payload, wait, caller, caller_name) AS consumed
     WHERE m.message_id = given.message_id AND consumed_at_seq IS NULL AND NOT refers_to('', payload, types)
       AND (SELECT status FROM heads WHERE head = given.head) = 'running';
    FOR done IN SELECT items[item] AS number, free_heads[items[item]] AS head, * FROM append_v5(appends) LOOP
        UPDATE inbox SET consumed_at_seq = done.last_seq, consumed_at = (
            SELECT recorded_at FROM events WHERE head = done.head AND seq = done.last_seq
        )
         WHERE ctid = places[done.item];
        RETURN QUERY SELECT done.number, done.first_seq, done.last_seq, messages, done.outcomes, done.cancel_seq, (
            SELECT json_agg(e) FROM events AS e WHERE head = done.head AND seq = done.last_seq
        ) FROM pending_work(done.head, NULL);
    END LOOP;
END
$$;
CREATE FUNCTION event_store.consumed_payload(message_id text, name text, key text, payload text, wait text, caller text, caller_name text) RETURNS text
    LANGUAGE sql STABLE
    AS $$
    SELECT '{"message_id":' || to_json(message_id)::text || ',"name":' || to_json(name)::text || ',"key":'
        || coalesce(to_json(key)::text, 'null') || ',"payload":' || payload || ',"wait":'
        || coalesce(to_json(wait)::text, 'null') || coalesce(',"caller":' || to_json(caller)::text, '')
        || coalesce(',"caller_name":' || to_json(caller_name)::text, '') || '}'
$$;
CREATE FUNCTION event_store.copy_outcomes(h event_store.heads, wait jsonb, p_keys text[], p_fence bigint, p_batch_id text, p_digest text, p_traceparent text, now bigint, OUT outcomes integer, OUT bytes bigint) RETURNS record
    LANGUAGE plpgsql
    AS $$
DECLARE
    members text[];
    copied text[] := p_keys;
    copied_for text[] := array_fill(wait->>'id', ARRAY[cardinality(p_keys)]); -- the wait of each
BEGIN
    IF wait IS NULL OR NOT wait ?| '{child,group}' THEN
        outcomes := CASE WHEN cardinality(p_keys) = 0 THEN 0 END;
        bytes := outcomes;
        RETURN;
    END IF;
    members := members_of(wait);
    PERFORM edge FROM edges
     WHERE edge = ANY (ARRAY(
        SELECT edge
          FROM unnest(CASE WHEN members = '{}' THEN p_keys ELSE members END
                      || ARRAY(SELECT w->'child'->>'key' FROM jsonb_array_elements(h.waits) AS w)) AS k (key),
               edge_named(h.head, h.incarnation, k.key)
     ))
     ORDER BY edge
       FOR UPDATE;
    IF NOT (CASE WHEN members = '{}' THEN is_awaited_met(h, wait->'group', p_keys)
                 ELSE is_met(h, wait, members, p_keys) END) THEN
        RETURN;
    END IF;
    IF cardinality(p_keys) > 0 THEN
        SELECT copied || array_agg(key ORDER BY number), copied_for || array_agg(id ORDER BY number)
          INTO copied, copied_for
          FROM (
            SELECT DISTINCT ON (key) w->'child'->>'key' AS key, w->>'id' AS id, number
              FROM jsonb_array_elements(h.waits) WITH ORDINALITY AS of (w, number),
                   edge_named(h.head, h.incarnation, w->'child'->>'key')
             WHERE status <> 'open' AND consumed_at_seq IS NULL AND child_key <> ALL (p_keys)
             ORDER BY key, number
          ) AS other;
    END IF;
    IF EXISTS ( -- the kernel copies references to large values
        SELECT 1 FROM unnest(copied) AS k (key), edge_named(h.head, h.incarnation, k.key)
         WHERE refers_to('', outcome, types)
    ) THEN
        RETURN;
    END IF;
    WITH logged AS (
        INSERT INTO events (
            head, seq, kind, types, payload, fence, kernel, batch_id, batch_digest, traceparent, recorded_at
        ) SELECT
               h.head, h.last_seq + k.number, 'CHILD_OUTCOME', e.types, outcome_payload(e, k.id),
               p_fence, true, CASE WHEN k.number = 1 THEN p_batch_id END, CASE WHEN k.number = 1 THEN p_digest END,
               p_traceparent, now
          FROM unnest(copied, copied_for) WITH ORDINALITY AS k (key, id, number),
               edge_named(h.head, h.incarnation, k.key) AS e
        RETURNING size_of(payload, types) AS size
    )
    SELECT count(*), coalesce(sum(size), 0) INTO outcomes, bytes FROM logged;
    UPDATE edges SET consumed_at_seq = h.last_seq + array_position(copied, child_key)
     WHERE edge = ANY (ARRAY(SELECT edge FROM unnest(copied) AS k (key), edge_named(h.head, h.incarnation, k.key)));
    IF wait ? 'group' AND members <> '{}' AND NOT (wait->'group'->>'keep')::boolean THEN
        UPDATE edges SET ignored = true
         WHERE parent_head = h.head AND parent_incarnation = h.incarnation AND child_key = ANY (members)
           AND consumed_at_seq IS NULL AND NOT ignored;
    END IF;
END
$$;
CREATE FUNCTION event_store.count_debts(debts text, tally integer[]) RETURNS text
    LANGUAGE plpgsql IMMUTABLE
    AS $$
DECLARE
    begun integer := coalesce((debts::json ->> 'begun')::integer, 0) + tally[1];
    owed integer := coalesce((debts::json ->> 'owed')::integer, 0) + tally[2];
BEGIN
    RETURN CASE WHEN begun + owed > 0 THEN
        format('{"begun":%s,"owed":%s,"stranded":0,"doubt":0,"unreceived":0,"abandoned":0}', begun, owed)
    END;
END
$$;
CREATE FUNCTION event_store.covers(p_backlog jsonb, p_workflow text, p_group text, p_priority integer) RETURNS boolean
    LANGUAGE sql STABLE
    AS $$
    SELECT p_backlog IS NOT NULL AND (
        p_priority < (p_backlog->'priority')::integer
        OR p_priority = (p_backlog->'priority')::integer
           AND p_backlog->'kinds' @> jsonb_build_array(jsonb_build_object('workflow_key', p_workflow, 'group', p_group))
    )
$$;
CREATE FUNCTION event_store.deliver(given event_store.send_call_v4, locked bigint[], generation bigint) RETURNS TABLE(inbox_seq bigint, resumed boolean)
    LANGUAGE plpgsql
    AS $_$
#variable_conflict use_column
DECLARE
    h event_store.heads;
    now bigint := instant();
    next_seq bigint;
    wait text;
    fills_batch boolean;
    message event_store.inbox;
BEGIN
    SELECT * INTO h FROM heads
     WHERE head = ANY (locked) AND namespace = given.namespace AND execution_id = given.execution_id
       AND (given.chain IS NULL OR chain = given.chain)
       AND status IN ('pending', 'running', 'parked')
       AND inbox_mark IS NULL; -- otherwise an earlier run of the id may have the message
    IF NOT FOUND OR given.sender_id IS NOT NULL AND NOT EXISTS (
        SELECT 1 FROM heads AS sender
         WHERE head = ANY (locked) AND namespace = given.sender_namespace AND execution_id = given.sender_id
           AND holds_grant(sender, given.sender_incarnation, given.sender_token, given.sender_hash, generation, now)
           AND status = 'running'
    ) THEN
        RETURN;
    END IF;
    SELECT coalesce(max(i.inbox_seq), 0) + 1 INTO next_seq FROM inbox AS i WHERE i.head = h.head;
    IF h.link > 1 THEN
        IF given.message_id = ( -- in this form, only the primary key fits (H56)
            SELECT message_id FROM past_messages WHERE chain = h.chain AND message_id >= given.message_id
             ORDER BY message_id LIMIT 1
        ) THEN
            RETURN;
        END IF;
        next_seq := greatest(next_seq, (
            SELECT past.inbox_seq + 1 FROM past_messages AS past WHERE chain = h.chain ORDER BY past.inbox_seq DESC LIMIT 1
        ));
    END IF;
    IF h.status = 'parked' AND NOT h.unknown_tail THEN
        SELECT w.form->>'id', batch IS NOT NULL INTO wait, fills_batch
          FROM jsonb_array_elements(h.waits) WITH ORDINALITY AS w (form, number),
               substring(w.form->>'id' FROM '#unread:([1-9][0-9]{0,8})$') AS batch
         WHERE w.form->'message'->>'name' = given.name
           AND (w.form->'message'->>'key' IS NULL OR w.form->'message'->>'key' = given.key)
           AND CASE WHEN batch IS NULL THEN true ELSE batch::bigint <= (
                   SELECT count(*) + 1 FROM inbox AS i
                    WHERE i.head = h.head AND i.name = given.name AND i.consumed_at_seq IS NULL
                      AND (w.form->'message'->>'key' IS NULL OR i.key = given.key)
               ) END
         ORDER BY w.number LIMIT 1;
    END IF;
    IF fills_batch OR wait IS NULL AND given.waiting_max <= (
        SELECT count(*) FROM inbox AS i WHERE i.head = h.head AND i.consumed_at_seq IS NULL
    ) THEN
        RETURN;
    END IF;
    INSERT INTO inbox (
        head, message_id, inbox_seq, name, key, payload, types, sender, sent_at, resumed, consumed_at_seq, consumed_at,
        caller, caller_name
    ) VALUES (
        h.head, given.message_id, next_seq, given.name, given.key, given.payload, given.types,
        given.sender_id || '@' || given.sender_incarnation, now, wait IS NOT NULL,
        CASE WHEN wait IS NOT NULL THEN h.last_seq + 1 END, CASE WHEN wait IS NOT NULL THEN now END,
        given.caller, given.caller_name
    ) ON CONFLICT (head, message_id) DO NOTHING RETURNING * INTO message;
    IF NOT FOUND THEN
        RETURN;
    END IF;
    IF wait IS NOT NULL THEN
        PERFORM hint_unparked(h, wait, now, given.traceparent);
        PERFORM answer_with_message(h, message, wait, 'send', generation, now, given.traceparent);
    ELSE
        PERFORM hint_owner(h, 'send', now, given.traceparent);
    END IF;
    RETURN QUERY SELECT next_seq, wait IS NOT NULL;
END
$_$;
CREATE FUNCTION event_store.derive_lanes(p_namespace text, p_queue text, p_group text) RETURNS void
    LANGUAGE plpgsql
    AS $$
DECLARE
    own_place text := p_namespace || '/' || p_queue;
    room record := room_of(p_namespace, p_queue, p_group);
    now bigint := instant();
BEGIN
    WITH RECURSIVE fronts AS (
        (SELECT * FROM waiting WHERE place = own_place AND "group" = p_group ORDER BY track, at, head LIMIT 1)
        UNION ALL
        SELECT following.* FROM fronts CROSS JOIN LATERAL (
            SELECT * FROM waiting WHERE place = own_place AND "group" = p_group AND track > fronts.track
             ORDER BY track, at, head LIMIT 1
        ) AS following
    ), emptied AS (
        DELETE FROM lanes WHERE place = own_place AND "group" = p_group AND track <> ALL (ARRAY(SELECT track FROM fronts))
    )
    INSERT INTO lanes (place, "group", track, workflow, replay, quarantined, priority, is_new, due_at, turn, served)
    SELECT place, "group", track, workflow, replay, quarantined, priority, is_new,
           CASE WHEN NOT room.may_run OR is_new AND NOT room.may_open THEN NULL
                WHEN not_before > now THEN not_before ELSE 0 END,
           nextval('turns'), 0
      FROM fronts ORDER BY at, head
    ON CONFLICT (place, "group", track) DO UPDATE SET due_at = excluded.due_at
     WHERE lanes.due_at IS DISTINCT FROM excluded.due_at;
END
$$;
CREATE TABLE event_store.edges (
    edge bigint NOT NULL,
    parent_head bigint NOT NULL,
    parent_incarnation bigint NOT NULL,
    child_key text NOT NULL COLLATE pg_catalog."C",
    child_namespace text NOT NULL COLLATE pg_catalog."C",
    child_id text NOT NULL COLLATE pg_catalog."C",
    child_incarnation bigint NOT NULL,
    status text NOT NULL COLLATE pg_catalog."C",
    outcome text,
    on_parent_close text NOT NULL,
    scope text NOT NULL,
    ignored boolean NOT NULL,
    consumed_at_seq bigint,
    workflow text,
    input_digest text COLLATE pg_catalog."C",
    judged boolean DEFAULT false NOT NULL,
    orphaned boolean DEFAULT false NOT NULL,
    types text,
    awaited boolean,
    tally text,
    CONSTRAINT edges_status_check CHECK ((status = ANY (ARRAY['open'::text, 'completed'::text, 'failed'::text, 'cancelled'::text, 'removed'::text])))
);
CREATE FUNCTION event_store.edge_named(p_head bigint, p_incarnation bigint, p_key text) RETURNS SETOF event_store.edges
    LANGUAGE sql STABLE
    AS $$
    SELECT * FROM (
        SELECT * FROM event_store.edges
         WHERE parent_head = p_head AND parent_incarnation = p_incarnation AND child_key >= p_key COLLATE "C"
         ORDER BY child_key LIMIT 1
    ) AS edge
     WHERE child_key = p_key
$$;
CREATE FUNCTION event_store.edges_of_end(p_head bigint) RETURNS TABLE(edge bigint)
    LANGUAGE sql STABLE
    AS $$
    SELECT e.edge FROM event_store.heads AS h JOIN event_store.edges AS e
        ON e.child_incarnation = h.incarnation AND e.child_namespace = h.namespace AND e.child_id = h.execution_id
        OR e.parent_head = h.head AND e.parent_incarnation = h.incarnation AND e.status = 'open'
     WHERE h.head = p_head
$$;
CREATE FUNCTION event_store.edges_v1(p_parents bigint[], p_keys text[]) RETURNS SETOF event_store.edges
    LANGUAGE sql STABLE ROWS 10
    SET search_path TO 'event_store', 'pg_temp'
    AS $$
    SELECT edge.*
      FROM unnest(p_parents, p_keys) AS wanted (parent, key)
      JOIN heads ON heads.incarnation = wanted.parent
     CROSS JOIN LATERAL edge_named(heads.head, heads.incarnation, wanted.key) AS edge
$$;
CREATE FUNCTION event_store.end_edges(p_heads bigint[]) RETURNS void
    LANGUAGE plpgsql
    SET search_path TO 'event_store', 'pg_temp'
    AS $$
BEGIN
    PERFORM orphan_edges(head, incarnation) FROM heads AS h
     WHERE head = ANY (p_heads) AND (
        SELECT true FROM edges
         WHERE parent_head = h.head AND parent_incarnation = h.incarnation AND status = 'open' LIMIT 1
     );
    WITH children AS MATERIALIZED (
        SELECT h.*, last.payload, last.types, coalesce(h.traceparent, last.traceparent) AS trace, ARRAY(
            SELECT edge FROM edges
             WHERE child_incarnation = h.incarnation AND child_namespace = h.namespace AND child_id = h.execution_id
        ) AS edges
          FROM heads AS h
         CROSS JOIN LATERAL (SELECT * FROM events WHERE head = h.head AND seq = h.last_seq LIMIT 1) AS last
         WHERE h.head = ANY (p_heads)
    ), ended AS (
        UPDATE edges AS e SET status = final_status, outcome = payload, types = children.types, tally = item_tally
          FROM children, unnest(children.edges) AS own (edge)
         WHERE e.edge = own.edge
        RETURNING e.*, head, last_seq, ended_at, trace
    )
    INSERT INTO outbox (head, topic, key, body, traceparent, created_at)
    SELECT ended.head, 'loom.child-done.v1', parent.namespace || '/' || parent.execution_id,
           json_build_object(
               'namespace', parent.namespace, 'parent', parent.execution_id,
               'parent_incarnation', ended.parent_incarnation::text, 'child_key', ended.child_key,
               'child', child_id, 'child_incarnation', child_incarnation::text,
               'status', ended.status, 'sequence', ended.last_seq
           )::text, trace, ended.ended_at
      FROM ended CROSS JOIN LATERAL (SELECT * FROM heads WHERE head = ended.parent_head LIMIT 1) AS parent
     ORDER BY ended.edge;
END
$$;
CREATE FUNCTION event_store.end_edges(h event_store.heads, p_final_status text, p_result text, at bigint, p_traceparent text) RETURNS void
    LANGUAGE plpgsql
    SET search_path TO 'event_store', 'pg_temp'
    AS $$
BEGIN
    PERFORM edge FROM edges
     WHERE child_incarnation = h.incarnation AND child_namespace = h.namespace AND child_id = h.execution_id
        OR parent_head = h.head AND parent_incarnation = h.incarnation AND status = 'open'
     ORDER BY edge
       FOR UPDATE;
    IF NOT FOUND THEN
        RETURN;
    END IF;
    PERFORM orphan_edges(h.head, h.incarnation);
    WITH ended AS (
        UPDATE edges SET status = p_final_status, outcome = p_result
         WHERE child_incarnation = h.incarnation AND child_namespace = h.namespace AND child_id = h.execution_id
        RETURNING edge, parent_head, parent_incarnation, child_key
    )
    INSERT INTO outbox (head, topic, key, body, traceparent, created_at)
    SELECT h.head, 'loom.child-done.v1', parent.namespace || '/' || parent.execution_id,
           json_build_object(
               'namespace', parent.namespace, 'parent', parent.execution_id,
               'parent_incarnation', ended.parent_incarnation::text, 'child_key', ended.child_key,
               'child', h.execution_id, 'child_incarnation', h.incarnation::text,
               'status', p_final_status, 'sequence', h.last_seq
           )::text, coalesce(h.traceparent, p_traceparent), at
      FROM ended JOIN heads AS parent ON parent.head = ended.parent_head
     ORDER BY ended.edge;
END
$$;
CREATE FUNCTION event_store.end_quietly_v1(p_calls event_store.append_call_v5[]) RETURNS TABLE(item integer, first_seq bigint, last_seq bigint, messages boolean, outcomes boolean, cancel_seq bigint)
    LANGUAGE plpgsql SECURITY DEFINER
    SET search_path TO 'event_store', 'pg_temp'
    SET plan_cache_mode TO 'force_generic_plan'
    SET enable_seqscan TO 'off'
    SET enable_hashjoin TO 'off'
    SET enable_mergejoin TO 'off'
    SET jit TO 'off'
    AS $$
BEGIN
    PERFORM check_isolation();
    RETURN QUERY SELECT * FROM append_v5(p_calls);
    DELETE FROM outbox WHERE id = ANY (ARRAY(
        SELECT hint.id FROM unnest(p_calls) AS given
         CROSS JOIN LATERAL (
            SELECT * FROM heads WHERE namespace = given.namespace AND execution_id = given.execution_id LIMIT 1
         ) AS child
         CROSS JOIN LATERAL (
            SELECT * FROM outbox WHERE head = child.head AND xmin = pg_current_xact_id()::xid OFFSET 0
         ) AS hint
         WHERE hint.body::json->>'parent_incarnation' = child.parent_incarnation::text
    ));
END
$$;
CREATE FUNCTION event_store.epoch() RETURNS bigint
    LANGUAGE plpgsql
    AS $$
DECLARE
    epoch bigint := event_store.known_epoch();
BEGIN
    IF epoch IS NULL THEN
        RAISE EXCEPTION 'the epoch was set on another server' USING ERRCODE = 'read_only_sql_transaction',
            HINT = 'Start an event store, or run `loom restore finish`.';
    END IF;
    RETURN epoch;
END
$$;
CREATE TABLE event_store.lanes (
    place text NOT NULL COLLATE pg_catalog."C",
    "group" text NOT NULL COLLATE pg_catalog."C",
    track bigint NOT NULL,
    workflow text NOT NULL COLLATE pg_catalog."C",
    replay integer NOT NULL,
    quarantined boolean NOT NULL,
    priority integer NOT NULL,
    is_new boolean NOT NULL,
    due_at bigint,
    turn bigint NOT NULL,
    served integer NOT NULL
)
WITH (autovacuum_vacuum_scale_factor='0', autovacuum_vacuum_threshold='2000');
CREATE FUNCTION event_store.fits(lane event_store.lanes, p_workflows text[], p_replay integer, p_quarantined boolean, p_backlog jsonb) RETURNS boolean
    LANGUAGE sql STABLE
    AS $$
    SELECT (
        lane.workflow = ANY (p_workflows) AND (p_replay IS NULL OR lane.replay <= p_replay)
        AND lane.quarantined = p_quarantined
        AND NOT event_store.covers(p_backlog, lane.workflow, lane."group", lane.priority)
    ) IS TRUE
$$;
CREATE FUNCTION event_store.force_audit(p_row jsonb) RETURNS void
    LANGUAGE plpgsql
    SET search_path TO 'event_store', 'pg_temp'
    AS $$
BEGIN
    INSERT INTO audits SELECT * FROM jsonb_populate_record(NULL::audits, p_row)
    ON CONFLICT (head) DO UPDATE SET (version, incarnation, is_live, seq, digest, progress, waits, findings, accepted) = (
        audits.version + 1, excluded.incarnation, excluded.is_live, excluded.seq, excluded.digest, excluded.progress,
        excluded.waits, excluded.findings, excluded.accepted
    );
    PERFORM write_audit_pins(jsonb_build_array(p_row), ARRAY[(p_row->>'head')::bigint]);
END
$$;
CREATE FUNCTION event_store.forget_budgets(p_before bigint, p_check_at bigint, p_limit integer) RETURNS void
    LANGUAGE plpgsql
    SET search_path TO 'event_store', 'pg_temp'
    AS $$
BEGIN
    DELETE FROM reservations WHERE ctid = ANY (ARRAY(
        SELECT ctid FROM reservations AS r
         WHERE token IS DISTINCT FROM (SELECT token FROM heads WHERE incarnation = r.incarnation AND status = 'running')
           AND owns(namespace) LIMIT p_limit FOR UPDATE SKIP LOCKED
    ));
    DELETE FROM budget_waits WHERE ctid = ANY (ARRAY( -- by ctid, which misses a row that a new park has just replaced
        SELECT ctid FROM budget_waits AS w
         WHERE park_seq IS DISTINCT FROM (SELECT park_seq FROM heads WHERE incarnation = w.incarnation)
           AND owns(namespace) LIMIT p_limit FOR UPDATE SKIP LOCKED
    ));
    WITH due AS MATERIALIZED (
        SELECT ctid AS place, (SELECT true FROM heads AS h WHERE h.root = b.root AND h.budgets IS NOT NULL LIMIT 1) AS stays
          FROM budgets AS b WHERE check_at < p_before AND owns(namespace)
         ORDER BY check_at LIMIT p_limit FOR UPDATE SKIP LOCKED
    ), kept AS (
        UPDATE budgets SET check_at = p_check_at WHERE ctid = ANY (ARRAY(SELECT place FROM due WHERE stays))
    )
    DELETE FROM budgets WHERE ctid = ANY (ARRAY(SELECT place FROM due WHERE stays IS NULL));
END
$$;
CREATE FUNCTION event_store.forget_rates(p_before bigint, p_limit integer) RETURNS void
    LANGUAGE plpgsql
    SET enable_seqscan TO 'off'
    SET jit TO 'off'
    AS $$
BEGIN
    DELETE FROM event_store.rates WHERE ctid = ANY (ARRAY(
        SELECT ctid FROM event_store.rates WHERE expires_at < p_before AND event_store.owns(namespace)
         ORDER BY expires_at LIMIT p_limit FOR UPDATE SKIP LOCKED
    ));
END
$$;
CREATE FUNCTION event_store.forget_seen_keys(p_before bigint, p_limit integer) RETURNS void
    LANGUAGE plpgsql
    SET enable_seqscan TO 'off'
    SET jit TO 'off'
    AS $$
BEGIN
    DELETE FROM event_store.seen_keys WHERE ctid = ANY (ARRAY(
        SELECT ctid FROM event_store.seen_keys WHERE seen_at < p_before AND event_store.owns(namespace)
         ORDER BY seen_at LIMIT p_limit FOR UPDATE SKIP LOCKED
    ));
END
$$;
CREATE FUNCTION event_store.free_v1(p_namespace text[], p_execution_id text[]) RETURNS TABLE(item integer, namespace text, execution_id text)
    LANGUAGE plpgsql SECURITY DEFINER
    SET search_path TO 'event_store', 'pg_temp'
    SET plan_cache_mode TO 'force_generic_plan'
    AS $$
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
CREATE FUNCTION event_store.gates_on(features text[], kept_off text[]) RETURNS text[]
    LANGUAGE sql IMMUTABLE
    AS $$
    SELECT CASE WHEN 'unawaited-steps' = ANY (kept_off) THEN features ELSE features || '{unawaited-steps}' END
$$;
CREATE FUNCTION event_store.guard_placement() RETURNS trigger
    LANGUAGE plpgsql
    AS $$
DECLARE
    its_namespace text;
    nothing text;
BEGIN
    IF TG_OP = 'DELETE' THEN
        NEW := OLD;
    END IF;
    IF current_setting('loom.passes_fence', true) = 'on' THEN
        IF pg_has_role(session_user, (SELECT relowner FROM pg_catalog.pg_class WHERE oid = TG_RELID), 'MEMBER') THEN
            RETURN NEW; -- the owner cleans up after a split, or migrates
        END IF;
    END IF;
    CASE TG_ARGV[0]
    WHEN 'namespace' THEN its_namespace := event_store.namespace_of(NEW.namespace);
    WHEN 'child_namespace' THEN its_namespace := NEW.child_namespace;
    WHEN 'head' THEN its_namespace := event_store.namespace_of(NEW.head);
    END CASE;
    nothing := event_store.check_isolation();
    nothing := pg_advisory_xact_lock_shared(event_store.placements_lock());
    IF event_store.is_placed_here(its_namespace) THEN
        RETURN NEW;
    END IF;
    RAISE EXCEPTION 'this database doesn''t own %', its_namespace USING ERRCODE = 'LM002';
END
$$;
CREATE FUNCTION event_store.hand_over_v1(p_offer event_store.offer_v1) RETURNS json
    LANGUAGE plpgsql STRICT SECURITY DEFINER
    SET search_path TO 'event_store', 'pg_temp'
    SET plan_cache_mode TO 'force_generic_plan'
    SET enable_seqscan TO 'off'
    SET jit TO 'off'
    AS $$
DECLARE
    wanted text;
    chosen record;
    served bigint[] := '{}';
    claimed heads;
    log json;
    room bigint := p_offer.bytes;
    handed json[];
BEGIN
    PERFORM check_isolation();
    FOREACH wanted IN ARRAY p_offer.ids LOOP
        SELECT poll.* INTO chosen
          FROM (SELECT * FROM heads WHERE namespace = p_offer.namespace AND execution_id = wanted LIMIT 1) AS h,
               unnest(p_offer.polls) WITH ORDINALITY AS poll
         WHERE h.status IN ('pending', 'running') AND h.grant_hash IS NULL AND h.not_before IS NULL
           AND h.quarantined_at IS NULL AND NOT h.unfenced AND NOT h.unknown_tail
           AND h.queue = poll.queue AND h.workflow || '@' || h.code_version = ANY (poll.workflows)
           AND (poll.replay IS NULL OR h.replay <= poll.replay) AND poll.ordinality <> ALL (served)
         ORDER BY poll.owner IS DISTINCT FROM (SELECT owner FROM grants WHERE head = h.head ORDER BY token DESC LIMIT 1),
                  poll.ordinality
         LIMIT 1;
        CONTINUE WHEN NOT FOUND OR needs_lanes(p_offer.namespace, chosen.queue, instant());
        served := served || chosen.ordinality;
        FOR claimed IN SELECT * FROM claims_v2(
            p_offer.namespace, chosen.queue, chosen.workflows, chosen.max, chosen.grant_hash, chosen.owner,
            chosen.ttl_ms, chosen.replay
        ) LOOP
            log := CASE WHEN chosen.replay IS NULL THEN NULL WHEN claimed.last_seq >= chosen.tails_from THEN (
                SELECT json_agg(e ORDER BY seq)
                  FROM tails_v1(ARRAY[claimed.head], ARRAY[claimed.token], p_offer.tail_events, room) AS e
            ) WHEN claimed.last_seq <= p_offer.log_events AND claimed.log_bytes <= room THEN (
                SELECT json_agg(e ORDER BY seq) FROM events AS e WHERE head = claimed.head
            ) END;
            room := room - coalesce(octet_length(log::text), 0);
            SELECT handed || json_build_object('poll', chosen.ordinality, 'head', claimed, 'pending', pending, 'log', log)
              INTO handed FROM pending_work(claimed.head, claimed.incarnation) AS pending;
            DELETE FROM outbox -- the hint of this write, which would wake other polls for nothing
             WHERE head = claimed.head AND topic = 'loom.notify-resume.v1' AND xmin = pg_current_xact_id()::xid;
        END LOOP;
        EXIT WHEN cardinality(served) = cardinality(p_offer.polls);
    END LOOP;
    RETURN to_json(handed);
END
$$;
CREATE FUNCTION event_store.heads_named_v1(p_namespaces text[], p_ids text[]) RETURNS SETOF event_store.heads
    LANGUAGE plpgsql STABLE
    SET search_path TO 'event_store', 'pg_temp'
    SET plan_cache_mode TO 'force_generic_plan'
    SET enable_seqscan TO 'off'
    SET jit TO 'off'
    AS $$
BEGIN
    FOR item IN 1 .. cardinality(p_ids) LOOP
        RETURN QUERY SELECT * FROM heads WHERE namespace = p_namespaces[item] AND execution_id = p_ids[item];
    END LOOP;
END
$$;
CREATE FUNCTION event_store.hint_owner(h event_store.heads, reason text, at bigint, p_traceparent text) RETURNS void
    LANGUAGE plpgsql
    AS $$
BEGIN
    IF h.status = 'running' AND h.owner IS NOT NULL THEN
        PERFORM event_store.hint_resume(h, NULL, reason, at, p_traceparent);
    END IF;
END
$$;
CREATE FUNCTION event_store.hint_parked(h event_store.heads, wait_kinds text[], at bigint, p_traceparent text) RETURNS void
    LANGUAGE plpgsql
    AS $$
BEGIN
    INSERT INTO event_store.outbox (head, topic, key, body, traceparent, created_at)
    SELECT *, p_traceparent, at FROM event_store.parked_hint(h, wait_kinds);
END
$$;
CREATE FUNCTION event_store.hint_resume(h event_store.heads, queue text, reason text, at bigint, p_traceparent text) RETURNS void
    LANGUAGE plpgsql
    AS $$
BEGIN
    INSERT INTO event_store.outbox (head, topic, key, body, traceparent, created_at)
    SELECT *, p_traceparent, at FROM event_store.resume_hint(h, queue, reason);
END
$$;
CREATE FUNCTION event_store.hint_runnable(h event_store.heads, reason text, at bigint, p_traceparent text) RETURNS void
    LANGUAGE plpgsql
    AS $$
BEGIN
    INSERT INTO event_store.outbox (head, topic, key, body, traceparent, created_at)
    SELECT *, p_traceparent, at FROM event_store.runnable_hint(h, reason);
END
$$;
CREATE FUNCTION event_store.hint_unparked(h event_store.heads, answered text, at bigint, p_traceparent text) RETURNS void
    LANGUAGE plpgsql
    AS $$
BEGIN
    IF h.wake_at IS NOT NULL AND EXISTS (
        SELECT 1 FROM jsonb_array_elements(h.waits) AS w WHERE w ? 'timer' AND w->>'id' IS DISTINCT FROM answered
    ) THEN
        PERFORM event_store.hint_parked(h, '{}', at, p_traceparent);
    END IF;
END
$$;
CREATE FUNCTION event_store.holds_grant(h event_store.heads, incarnation bigint, token bigint, grant_hash text, epoch bigint, now bigint) RETURNS boolean
    LANGUAGE sql IMMUTABLE
    AS $$
    SELECT (
        h.incarnation = incarnation AND h.token = token AND h.grant_hash = grant_hash
        AND h.token >= epoch << 32 AND h.lease_until > now
    ) IS TRUE
$$;
CREATE FUNCTION event_store.hurry_for(p_offer event_store.offer_v1) RETURNS boolean
    LANGUAGE plpgsql
    AS $$
BEGIN
    IF p_offer.namespace IS NOT NULL THEN
        PERFORM set_config('lock_timeout', '100ms', true);
    END IF;
    RETURN true;
END
$$;
CREATE FUNCTION event_store.instant() RETURNS bigint
    LANGUAGE sql PARALLEL SAFE
    AS $$
    SELECT floor(extract(epoch FROM clock_timestamp()) * 1000)::bigint -- never now(), the start of the transaction
$$;
CREATE FUNCTION event_store.is_awaited_met(h event_store.heads, p_group jsonb, p_keys text[]) RETURNS boolean
    LANGUAGE plpgsql
    SET search_path TO 'event_store', 'pg_temp'
    AS $$
DECLARE
    fit integer;
    fails boolean;
BEGIN
    SELECT count(DISTINCT child_key), bool_or(status <> 'completed') INTO fit, fails
      FROM unnest(p_keys) AS k (key), edge_named(h.head, h.incarnation, k.key)
     WHERE awaited AND status <> 'open' AND consumed_at_seq IS NULL;
    RETURN fit > 0 AND fit = cardinality(p_keys) AND (
        p_group->>'policy' = 'any' OR p_group->>'on_error' = 'raise' AND fails
        OR NOT EXISTS (SELECT 1 FROM marked_edges(h.head, h.incarnation, 'open', 1))
    );
END
$$;
CREATE FUNCTION event_store.is_met(h event_store.heads, wait jsonb, members text[], p_keys text[]) RETURNS boolean
    LANGUAGE plpgsql
    SET search_path TO 'event_store', 'pg_temp'
    AS $$
DECLARE
    size integer := cardinality(members);
    fit integer;
    ended integer;
    completed integer;
    needed integer;
BEGIN
    IF members IS NULL THEN
        RETURN NULL;
    END IF;
    SELECT count(*) FILTER (WHERE child_key = ANY (p_keys) AND status <> 'open' AND consumed_at_seq IS NULL),
           count(*), count(*) FILTER (WHERE status = 'completed')
      INTO fit, ended, completed
      FROM edges
     WHERE parent_head = h.head AND parent_incarnation = h.incarnation AND child_key = ANY (members)
       AND (child_key = ANY (p_keys) OR consumed_at_seq IS NOT NULL);
    IF fit < cardinality(p_keys) THEN
        RETURN false;
    END IF;
    IF wait ? 'child' THEN
        RETURN ended = 1;
    END IF;
    IF wait->'group'->>'policy' = 'all' THEN
        RETURN ended = size OR wait->'group'->>'on_error' = 'raise' AND completed < ended;
    END IF;
    needed := CASE WHEN wait->'group'->>'policy' = 'any' THEN 1 ELSE (wait->'group'->>'policy')::integer END;
    RETURN completed >= needed OR completed + size - ended < needed;
END
$$;
CREATE FUNCTION event_store.is_placed_here(p_namespace text) RETURNS boolean
    LANGUAGE plpgsql STABLE
    AS $$
BEGIN
    PERFORM FROM event_store.shards WHERE NOT is_own AND name = coalesce(
        (SELECT shard FROM event_store.placements WHERE namespace = p_namespace COLLATE "C"), 'main'
    );
    RETURN NOT FOUND OR p_namespace IS NULL;
END
$$;
CREATE FUNCTION event_store.known_epoch() RETURNS bigint
    LANGUAGE plpgsql
    AS $$
DECLARE
    stored record;
    promotions bigint;
BEGIN
    SELECT epoch, system_identifier, timeline, server_started_at INTO stored FROM event_store.store;
    IF stored.server_started_at = pg_postmaster_start_time() THEN
        RETURN stored.epoch; -- a primary keeps its history while it runs
    END IF;
    promotions := event_store.timeline() - stored.timeline;
    RETURN CASE WHEN stored.system_identifier = event_store.system_identifier() AND promotions >= 0
                THEN stored.epoch + promotions END;
END
$$;
CREATE FUNCTION event_store.last_event_v1(h event_store.heads) RETURNS json
    LANGUAGE plpgsql STABLE
    SET search_path TO 'event_store', 'pg_temp'
    SET plan_cache_mode TO 'force_generic_plan'
    SET enable_seqscan TO 'off'
    SET jit TO 'off'
    AS $$
BEGIN
    RETURN (
        SELECT to_json(events) FROM events WHERE head = h.head AND seq = h.last_seq AND size_of(payload, types) <= 16384
    );
END
$$;
CREATE FUNCTION event_store.leave_messages(p_head bigint, p_to bigint, p_since bigint, p_digests jsonb) RETURNS void
    LANGUAGE plpgsql
    SET search_path TO 'event_store', 'pg_temp'
    SET enable_seqscan TO 'off'
    SET jit TO 'off'
    AS $$
DECLARE
    h heads;
BEGIN
    SELECT * INTO h FROM heads WHERE head = p_head;
    UPDATE inbox SET head = p_to WHERE head = p_head AND consumed_at >= p_since AND refers_to('', reply, reply_types);
    DELETE FROM past_messages WHERE chain = h.chain AND consumed_at < p_since;
    INSERT INTO past_messages
    SELECT h.namespace, h.chain, h.incarnation, p_digests->>message_id,
           message_id, inbox_seq, name, key, sender, resumed, consumed_at, reply_status, reply, reply_types
      FROM inbox WHERE head = p_head AND consumed_at >= p_since
    ON CONFLICT DO NOTHING;
END
$$;
CREATE FUNCTION event_store.limit_waits(p_calls integer) RETURNS void
    LANGUAGE plpgsql
    AS $$
BEGIN
    IF p_calls > 1 THEN
        PERFORM set_config('lock_timeout', '100ms', true);
    END IF;
END
$$;
CREATE FUNCTION event_store.limits_for(p_namespace text, p_queue text, p_group text) RETURNS TABLE(running integer, open integer, weight integer)
    LANGUAGE sql STABLE
    AS $$
    SELECT (min(ARRAY[rank, running]) FILTER (WHERE running IS NOT NULL))[2],
           (min(ARRAY[rank, open]) FILTER (WHERE open IS NOT NULL))[2],
           coalesce((min(ARRAY[rank, weight]) FILTER (WHERE weight IS NOT NULL))[2], 1)
      FROM (
        SELECT *, (workflow IS NOT NULL)::integer * 2 AS rank FROM event_store.limits
         WHERE namespace = p_namespace AND queue = p_queue AND "group" = p_group
        UNION ALL -- with IN, a plan from an empty table would read all limits of the queue (H56)
        SELECT *, (workflow IS NOT NULL)::integer * 2 + 1 FROM event_store.limits
         WHERE namespace = p_namespace AND queue = p_queue AND "group" = '*' AND p_group <> ''
      ) AS ranked
$$;
CREATE FUNCTION event_store.list_placed_tables() RETURNS TABLE(name text, key text, is_guarded boolean)
    LANGUAGE sql STABLE
    AS $$
    SELECT DISTINCT ON (1) nspname || '.' || relname, attname::text, relname NOT IN (
               'events', 'grants', 'firings', 'erasure_notes',                   -- only count together with a guarded row
               'outbox', 'timers', 'lanes', 'lane_changes',                      -- derived from guarded rows
               'audits', 'troubles', 'tallies', 'refusals', 'polls', 'versions', -- observations
               'new_batches', 'searched_batches'                                 -- only count with their entries
           )
      FROM pg_class JOIN pg_namespace ON pg_namespace.oid = relnamespace JOIN pg_attribute ON attrelid = pg_class.oid
      JOIN unnest('{namespace,child_namespace,head,place,batch,schedule,erasure,key}'::name[])
           WITH ORDINALITY AS keys (attname, rank) USING (attname)
     WHERE nspname IN ('event_store', 'timers', 'retention') AND relkind = 'r'
       AND relname NOT IN ('placements', 'audit_cursors')
       AND (relname = 'outbox') = (attname = 'key') -- the hint of a schedule has no head
     ORDER BY 1, rank
$$;
CREATE FUNCTION event_store.list_plain(p_namespace text, p_queue text, p_workflows text[], p_replay integer, p_quarantined boolean, now bigint, seen_at bigint, seen_head bigint, p_max integer) RETURNS TABLE(at bigint, head bigint, execution_id text, incarnation bigint, token bigint)
    LANGUAGE sql STABLE
    AS $$
    SELECT candidate.* FROM unnest(p_workflows) AS named (workflow)
     CROSS JOIN (VALUES (0, 9223372036854775807), (1, now)) AS kind (delayed, latest)
     CROSS JOIN LATERAL (
        SELECT coalesce(not_before, created_at) AS at, head, execution_id, incarnation, token FROM event_store.heads
         WHERE namespace = p_namespace AND queue = p_queue AND "group" IS NULL AND priority IS NULL
           AND hashtextextended(workflow || '@' || code_version, 0) = hashtextextended(named.workflow, 0)
           AND workflow || '@' || code_version = named.workflow
           AND (quarantined_at IS NOT NULL)::integer = p_quarantined::integer
           AND (not_before IS NOT NULL)::integer = kind.delayed
           AND coalesce(not_before, created_at) <= kind.latest
           AND (coalesce(not_before, created_at), head) > (seen_at, seen_head)
           AND status IN ('pending', 'running') AND queue IS NOT NULL AND grant_hash IS NULL
           AND NOT unfenced AND NOT unknown_tail AND (p_replay IS NULL OR replay <= p_replay)
         ORDER BY coalesce(not_before, created_at), head LIMIT p_max
    ) AS candidate
$$;
CREATE FUNCTION event_store.list_plain_workflows(p_workflows text[], p_backlog jsonb) RETURNS text[]
    LANGUAGE plpgsql STABLE
    AS $$
BEGIN
    RETURN ARRAY(SELECT name FROM unnest(p_workflows) AS name WHERE NOT event_store.covers(p_backlog, name, '', 0));
END
$$;
CREATE FUNCTION event_store.lock_free(p_calls anyarray) RETURNS bigint[]
    LANGUAGE plpgsql
    AS $$
BEGIN
    RETURN ARRAY(
        SELECT coalesce(free.head, 0) FROM unnest(p_calls) WITH ORDINALITY AS given
          LEFT JOIN LATERAL (
            SELECT head FROM event_store.heads WHERE namespace = given.namespace AND execution_id = given.execution_id
               FOR NO KEY UPDATE SKIP LOCKED
          ) AS free ON true
         ORDER BY ordinality
    );
END
$$;
CREATE FUNCTION event_store.lock_front(p_head bigint, p_waits boolean) RETURNS boolean
    LANGUAGE plpgsql
    SET lock_timeout TO '50ms'
    AS $$
BEGIN
    PERFORM 1 FROM heads WHERE head = p_head FOR UPDATE SKIP LOCKED;
    IF FOUND OR NOT p_waits THEN
        RETURN FOUND;
    END IF;
    BEGIN
        PERFORM 1 FROM heads WHERE head = p_head FOR UPDATE;
        RETURN true;
    EXCEPTION WHEN lock_not_available THEN
        RETURN false;
    END;
END
$$;
CREATE FUNCTION event_store.lock_queue(p_place text) RETURNS void
    LANGUAGE sql
    AS $$
    SELECT pg_advisory_xact_lock(1, hashtext(p_place))
$$;
CREATE FUNCTION event_store.lock_rows_v1(p_namespace text, p_reads jsonb) RETURNS void
    LANGUAGE plpgsql
    SET search_path TO 'event_store', 'pg_temp'
    SET plan_cache_mode TO 'force_generic_plan'
    SET enable_seqscan TO 'off'
    SET jit TO 'off'
    AS $$
DECLARE
    ids text[] := ARRAY(SELECT asked->>1 FROM jsonb_array_elements(p_reads) AS asked WHERE asked->>0 = 'head_named');
    of_edges jsonb := (
        SELECT jsonb_agg(asked) FROM jsonb_array_elements(p_reads) AS asked WHERE asked->>0 IN ('edge', 'edges_of_child')
    );
BEGIN
    PERFORM pg_advisory_xact_lock(hashtext('loom.budgets'), key) FROM (
        SELECT hashtext(p_namespace || '/' || (asked->2->>0)) AS key FROM jsonb_array_elements(p_reads) AS asked
         WHERE asked->>0 = 'budget' ORDER BY key
    ) AS keys;
    PERFORM limit_waits(cardinality(ids));
    PERFORM FROM heads WHERE head = ANY (ARRAY(
        SELECT head FROM heads_named_v1(array_fill(p_namespace, ARRAY[cardinality(ids)]), ids)
    )) ORDER BY head FOR UPDATE;
    PERFORM pg_advisory_xact_lock(rate_lock(p_namespace, asked->2->>0, asked->2->>1))
       FROM jsonb_array_elements(p_reads) AS asked WHERE asked->>0 = 'rate'; -- one at most
    IF of_edges IS NOT NULL THEN
        PERFORM FROM edges WHERE edge = ANY (ARRAY(
            SELECT (json_array_elements(result::json)->>'edge')::bigint
              FROM unnest(read_rows_v1(p_namespace, of_edges)) AS result
        )) ORDER BY edge FOR UPDATE;
    END IF;
END
$$;
CREATE TABLE event_store.events (
    head bigint NOT NULL,
    seq bigint NOT NULL,
    kind text NOT NULL,
    payload text NOT NULL,
    "position" bigint,
    fence bigint NOT NULL,
    kernel boolean NOT NULL,
    actor text,
    answers_park bigint,
    batch_id text COLLATE pg_catalog."C",
    batch_digest text COLLATE pg_catalog."C",
    traceparent text,
    recorded_at bigint NOT NULL,
    types text
)
WITH (autovacuum_vacuum_insert_scale_factor='0.05');
CREATE FUNCTION event_store.logs_v1(p_heads bigint[], p_tokens bigint[]) RETURNS SETOF event_store.events
    LANGUAGE plpgsql STABLE
    SET search_path TO 'event_store', 'pg_temp'
    SET plan_cache_mode TO 'force_generic_plan'
    SET enable_seqscan TO 'off'
    SET jit TO 'off'
    AS $$
BEGIN
    FOR item IN 1 .. cardinality(p_heads) LOOP
        RETURN QUERY SELECT * FROM events
         WHERE head = (SELECT head FROM heads WHERE head = p_heads[item] AND token = p_tokens[item]) ORDER BY seq;
    END LOOP;
END
$$;
CREATE FUNCTION event_store.marked_edges(p_head bigint, p_incarnation bigint, p_status text, p_limit integer) RETURNS SETOF event_store.edges
    LANGUAGE sql STABLE
    AS $$
    SELECT * FROM event_store.edges
     WHERE parent_head = p_head AND parent_incarnation = p_incarnation AND awaited AND consumed_at_seq IS NULL
       AND status >= p_status COLLATE "C" AND status <= p_status COLLATE "C"
     ORDER BY status, edge LIMIT p_limit
$$;
CREATE FUNCTION event_store.members_of(wait jsonb) RETURNS text[]
    LANGUAGE sql IMMUTABLE
    AS $$
    SELECT CASE WHEN wait ? 'child' THEN ARRAY[wait->'child'->>'key']
                WHEN wait ? 'group' THEN ARRAY(SELECT jsonb_array_elements_text(wait->'group'->'members')) END
$$;
CREATE FUNCTION event_store.namespace_of(key bigint) RETURNS text
    LANGUAGE plpgsql STABLE
    SET plan_cache_mode TO 'force_generic_plan'
    SET enable_seqscan TO 'off'
    SET jit TO 'off'
    AS $$
BEGIN
    RETURN (SELECT namespace FROM event_store.heads WHERE head = key);
END
$$;
CREATE FUNCTION event_store.namespace_of(key text) RETURNS text
    LANGUAGE sql IMMUTABLE
    AS $$
    SELECT nullif(split_part(key, '/', 1), '')
$$;
CREATE FUNCTION event_store.needs_lanes(p_namespace text, p_queue text, now bigint) RETURNS boolean
    LANGUAGE plpgsql
    AS $$
BEGIN
    RETURN coalesce(
        (SELECT true FROM event_store.queues
          WHERE namespace = p_namespace AND name = p_queue AND (paused OR total IS NOT NULL)),
        (SELECT true FROM event_store.lane_changes WHERE place = p_namespace || '/' || p_queue AND id > 0
          ORDER BY -priority, id LIMIT 1),
        (SELECT true FROM event_store.lanes WHERE place = p_namespace || '/' || p_queue AND due_at <= now
          ORDER BY due_at LIMIT 1),
        false
    );
END
$$;
CREATE FUNCTION event_store.next_token(token bigint) RETURNS bigint
    LANGUAGE plpgsql
    AS $$
BEGIN
    RETURN event_store.next_token(token, event_store.epoch());
END
$$;
CREATE FUNCTION event_store.next_token(token bigint, epoch bigint) RETURNS bigint
    LANGUAGE sql IMMUTABLE
    AS $$
    SELECT (greatest(epoch, token >> 32) << 32) | ((token & 4294967295) + 1)
$$;
CREATE FUNCTION event_store.note_head() RETURNS trigger
    LANGUAGE plpgsql SECURITY DEFINER
    SET search_path TO 'event_store', 'pg_temp'
    SET plan_cache_mode TO 'force_generic_plan'
    SET enable_seqscan TO 'off'
    SET enable_bitmapscan TO 'off'
    SET jit TO 'off'
    AS $$
DECLARE
    own_place text := NEW.namespace || '/' || NEW.queue;
    own_group text := coalesce(NEW."group", '');
    frees boolean := (
        OLD.status = 'running' AND OLD.grant_hash IS NOT NULL
        OR OLD.ended_at IS NULL AND NEW.ended_at IS NOT NULL AND OLD.lease_ms IS NOT NULL AND OLD.shares_slot IS NULL
    ) IS TRUE;
    freed_priority CONSTANT integer := 1000; -- a freed slot may let an execution of any priority run
    urgency integer := CASE WHEN frees THEN freed_priority ELSE coalesce(NEW.priority, 0) END;
BEGIN
    IF own_place IS NULL OR (frees OR ARRAY[OLD.status, NEW.status] && '{pending,running}') IS NOT TRUE THEN
        RETURN NULL;
    END IF;
    IF NEW."group" IS NOT NULL OR NEW.priority IS NOT NULL THEN -- a plain head is only here for its queue's total
        PERFORM 1 FROM lane_changes WHERE "group" = own_group AND place = own_place AND priority >= urgency
          LIMIT 1 FOR KEY SHARE SKIP LOCKED;
        IF NOT FOUND THEN
            INSERT INTO lane_changes (place, "group", priority, freed_at)
            VALUES (own_place, own_group, urgency, CASE WHEN frees THEN instant() END);
        END IF;
    END IF;
    IF frees AND NEW.status <> 'running' THEN -- a runnable one has its own hint
        PERFORM hint_runnable(NEW, 'admitted', instant(), NULL) FROM limits_for(NEW.namespace, NEW.queue, own_group)
          WHERE running IS NOT NULL OR open IS NOT NULL OR NEW.has_total;
    END IF;
    RETURN NULL;
END
$$;
CREATE FUNCTION event_store.note_trouble() RETURNS trigger
    LANGUAGE plpgsql
    AS $_$
BEGIN
    IF (OLD.incarnation, OLD.status, OLD.status_at, OLD.park_seq, OLD.waits, OLD.rerun_as, OLD.heir, OLD.workflow)
       IS DISTINCT FROM
       (NEW.incarnation, NEW.status, NEW.status_at, NEW.park_seq, NEW.waits, NEW.rerun_as, NEW.heir, NEW.workflow) THEN
        DELETE FROM event_store.troubles WHERE head = NEW.head;
        IF NEW.status = 'parked' AND NEW.waits @? '$[*].operator' OR NEW.rerun_as IS NULL AND NEW.heir IS NULL AND (
            NEW.status = 'failed'
            OR NEW.status = 'cancelled' AND NEW.deadline_at <= coalesce(NEW.cancel_requested_at, NEW.ended_at)
        ) THEN
            INSERT INTO event_store.troubles VALUES (NEW.head, NEW.incarnation, coalesce(NEW.park_seq, 0), NEW.namespace)
            ON CONFLICT DO NOTHING;
        END IF;
    END IF;
    RETURN NULL;
END
$_$;
CREATE FUNCTION event_store.orphan_edges(p_head bigint, p_incarnation bigint) RETURNS void
    LANGUAGE plpgsql
    SET search_path TO 'event_store', 'pg_temp'
    AS $$
BEGIN
    UPDATE edges SET orphaned = true WHERE edge IN (
        SELECT edge FROM edges
         WHERE parent_head = p_head AND parent_incarnation = p_incarnation AND status = 'open' AND on_parent_close <> 'abandon'
           AND NOT orphaned
         ORDER BY edge
           FOR UPDATE
    );
END
$$;
CREATE FUNCTION event_store.outcome_payload(e event_store.edges, wait text) RETURNS text
    LANGUAGE sql STABLE
    AS $$
    SELECT '{"key":' || to_json(e.child_key)::text || ',"child":{"namespace":' || to_json(e.child_namespace)::text
        || ',"execution_id":' || to_json(e.child_id)::text || ',"incarnation":"' || e.child_incarnation
        || '"},"status":"' || e.status || '","outcome":' || coalesce(e.outcome, 'null')
        || ',"wait":' || coalesce(to_json(wait)::text, 'null')
        || coalesce(',"tally":' || CASE WHEN e.status = 'completed' THEN e.tally END, '') || '}'
$$;
CREATE FUNCTION event_store.owns(text) RETURNS boolean
    LANGUAGE sql STABLE
    AS $$SELECT true$$;
CREATE FUNCTION event_store.owns_head(bigint) RETURNS boolean
    LANGUAGE sql STABLE
    AS $$SELECT true$$;
CREATE FUNCTION event_store.park_alone_v1(p_calls event_store.park_call_v3[]) RETURNS TABLE(item integer, park_seq bigint, token bigint, answered_seq bigint)
    LANGUAGE plpgsql SECURITY DEFINER
    SET search_path TO 'event_store', 'pg_temp'
    SET plan_cache_mode TO 'force_generic_plan'
    SET enable_seqscan TO 'off'
    SET jit TO 'off'
    AS $$
BEGIN
    PERFORM check_isolation();
    PERFORM 1 FROM heads
     WHERE namespace = p_calls[1].namespace AND execution_id = p_calls[1].execution_id FOR NO KEY UPDATE;
    RETURN QUERY SELECT * FROM park_v3(p_calls);
END
$$;
CREATE FUNCTION event_store.park_v2(p_calls event_store.park_call_v2[]) RETURNS TABLE(item integer, park_seq bigint, token bigint)
    LANGUAGE plpgsql
    SET search_path TO 'event_store', 'pg_temp'
    AS $$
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
CREATE FUNCTION event_store.park_v3(p_calls event_store.park_call_v3[]) RETURNS TABLE(item integer, park_seq bigint, token bigint, answered_seq bigint)
    LANGUAGE plpgsql SECURITY DEFINER
    SET search_path TO 'event_store', 'pg_temp'
    SET plan_cache_mode TO 'force_generic_plan'
    SET enable_seqscan TO 'off'
    SET enable_hashjoin TO 'off'
    SET enable_mergejoin TO 'off'
    SET jit TO 'off'
    AS $$
#variable_conflict use_column
DECLARE
    free_heads bigint[];
    generation bigint := epoch();
    now bigint;
BEGIN
    PERFORM check_isolation();
    free_heads := lock_free(p_calls);
    now := instant();
    RETURN QUERY WITH given AS MATERIALIZED (
        SELECT given.*, waiting.*, stamped::jsonb AS stored,
               '{"waits":' || stamped || ',"seen_cancel_seq":' || coalesce(seen_cancel_seq::text, 'null') || '}'
                   AS payload
          FROM unnest(free_heads, p_calls) WITH ORDINALITY AS given (head)
         CROSS JOIN LATERAL (
            SELECT '[' || string_agg(CASE WHEN delay IS NULL THEN wait ELSE replace(
                wait, '"wake_at":null,"delay_ms":' || delay, '"wake_at":' || now + delay || ',"delay_ms":null'
            ) END, ',' ORDER BY number) || ']'
              FROM unnest(waits, delays) WITH ORDINALITY AS w (wait, delay, number)
         ) AS waits (stamped)
          LEFT JOIN LATERAL (
            SELECT oldest.message, wanted.id AS answered_wait
              FROM unnest(message_waits, names, message_keys) WITH ORDINALITY AS wanted (id, name, key, number)
             CROSS JOIN LATERAL (
                SELECT i::inbox AS message FROM inbox AS i
                 WHERE i.head = given.head AND i.name = wanted.name AND consumed_at_seq IS NULL
                   AND (wanted.key IS NULL OR i.key = wanted.key)
                 ORDER BY inbox_seq LIMIT 1
             ) AS oldest
             ORDER BY (oldest.message).inbox_seq, number LIMIT 1
         ) AS waiting ON true
    ), parked AS (
        UPDATE heads AS h SET
            last_seq = last_seq + cardinality(events) + 1, park_seq = last_seq + cardinality(events) + 1,
            status = 'parked', waits = stored,
            wake_at = (SELECT min((w->'timer'->>'wake_at')::bigint) FROM jsonb_array_elements(stored) AS w),
            unknown_tail = false, owner = NULL,
            claims_without_progress = 0, failures = 0, failure = NULL, quarantined_at = NULL,
            log_bytes = log_bytes + bytes + octet_length(payload), status_at = now
          FROM given
         WHERE h.head = given.head
           AND (given.incarnation IS NULL OR h.incarnation = given.incarnation)
           AND CASE WHEN given.token IS NULL THEN unfenced ELSE
                   holds_grant(h, given.incarnation, given.token, given.grant_hash, generation, now)
               END
           AND (status = 'running' OR given.token IS NULL AND status = 'pending')
           AND (cancel_seq IS NULL OR cancel_seq = seen_cancel_seq)
           AND last_seq < room
           AND batch_id IS DISTINCT FROM (
               SELECT e.batch_id FROM events AS e
                WHERE e.head = h.head AND e.batch_id >= given.batch_id ORDER BY e.batch_id LIMIT 1
           ) -- otherwise it is a retry
           AND (answered_wait IS NULL OR size_of((message).payload, (message).types) <= message_bytes
                AND NOT refers_to('', (message).payload, (message).types)) -- the kernel copies references to large values
           AND (cardinality(keys) = 0 OR awaits_children(h, stored, keys, take_outcomes))
        RETURNING h, h.head, park_seq, h.token, ordinality, payload, kinds, events, batch_id, digest, given.traceparent,
                  message, answered_wait
    ), logged AS (
        INSERT INTO events (
            head, seq, kind, payload, types, fence, kernel, batch_id, batch_digest, traceparent, recorded_at
        )
        SELECT head, park_seq - cardinality(events) - 1 + e.ordinality, e.kind, e.payload, e.types, token, e.kernel,
               NULL, NULL, traceparent, now
          FROM parked, unnest(events) WITH ORDINALITY AS e
         UNION ALL
        SELECT head, park_seq, 'EXECUTION_SUSPENDED', payload, NULL, token, true, batch_id, digest, traceparent, now
          FROM parked
    ), hinted AS (
        INSERT INTO outbox (head, topic, key, body, traceparent, created_at)
        SELECT hint.*, traceparent, now FROM parked, parked_hint(h, kinds) AS hint WHERE answered_wait IS NULL
    ), consumed AS (
        UPDATE inbox AS i SET consumed_at_seq = park_seq + 1, consumed_at = now
          FROM parked
         WHERE answered_wait IS NOT NULL AND i.head = parked.head AND i.inbox_seq = (message).inbox_seq
    ), answered AS MATERIALIZED (
        SELECT *, CASE WHEN answered_wait IS NOT NULL THEN
                   answer_with_message(h, message, answered_wait, 'park', generation, now, traceparent)
               END AS after
          FROM parked
    )
    SELECT ordinality::integer, park_seq, coalesce((after).token, token), (after).last_seq FROM answered;
END
$$;
CREATE FUNCTION event_store.parked_hint(h event_store.heads, wait_kinds text[]) RETURNS TABLE(head bigint, topic text, key text, body text)
    LANGUAGE sql STABLE
    AS $$
    SELECT h.head, 'loom.execution-parked.v1', h.namespace || '/' || h.execution_id, json_build_object(
        'namespace', h.namespace, 'execution', h.execution_id, 'incarnation', h.incarnation::text,
        'park_seq', h.park_seq, 'wait_kinds', wait_kinds
    )::text
$$;
CREATE FUNCTION event_store.pending_v1(p_head bigint, p_incarnation bigint, OUT messages boolean, OUT outcomes boolean) RETURNS record
    LANGUAGE plpgsql
    SET plan_cache_mode TO 'force_generic_plan'
    SET enable_seqscan TO 'off'
    SET jit TO 'off'
    AS $$
BEGIN
    SELECT pending.* INTO messages, outcomes FROM event_store.pending_work(p_head, p_incarnation) AS pending;
END
$$;
CREATE FUNCTION event_store.pending_work(p_head bigint, p_incarnation bigint) RETURNS TABLE(messages boolean, outcomes boolean)
    LANGUAGE sql STABLE
    AS $$
    SELECT (SELECT 1 FROM event_store.inbox WHERE head = p_head AND consumed_at_seq IS NULL LIMIT 1) IS NOT NULL,
           (SELECT 1 FROM event_store.edges
             WHERE parent_head = p_head AND parent_incarnation = p_incarnation
               AND status <> 'open' AND consumed_at_seq IS NULL AND NOT ignored LIMIT 1) IS NOT NULL
$$;
CREATE FUNCTION event_store.placements_lock() RETURNS bigint
    LANGUAGE sql IMMUTABLE
    AS $$
    SELECT hashtextextended('loom.placements', 0)
$$;
CREATE FUNCTION event_store.plan_fence() RETURNS SETOF text
    LANGUAGE sql STABLE
    AS $_$
    SELECT format(
               'CREATE TRIGGER guard_placement BEFORE INSERT OR UPDATE OR DELETE ON %s '
               'FOR EACH ROW EXECUTE FUNCTION event_store.guard_placement(%L)', name, key
           )
      FROM event_store.list_placed_tables()
     WHERE is_guarded AND NOT EXISTS (SELECT FROM pg_trigger WHERE tgrelid = name::regclass AND tgname = 'guard_placement')
    UNION ALL
    SELECT format(
               'CREATE OR REPLACE FUNCTION event_store.%s RETURNS boolean LANGUAGE sql STABLE AS %L',
               signature, 'SELECT event_store.is_placed_here(event_store.namespace_of($1))'
           )
      FROM unnest('{owns(text),owns_head(bigint)}'::text[]) AS signature
$_$;
CREATE FUNCTION event_store.raise_epoch(p_reason text) RETURNS bigint
    LANGUAGE plpgsql
    SET search_path TO 'event_store', 'pg_temp'
    AS $$
DECLARE
    raised bigint;
BEGIN
    SELECT epoch INTO raised FROM store FOR UPDATE;
    raised := greatest(raised, known_epoch(), (SELECT max(token >> 32) FROM heads)) + 1;
    UPDATE store SET
        epoch = raised, system_identifier = system_identifier(), timeline = timeline(),
        server_started_at = pg_postmaster_start_time();
    INSERT INTO restores (epoch, reason, actor, at) VALUES (raised, p_reason, session_user, instant());
    RETURN raised;
END
$$;
CREATE FUNCTION event_store.rate_lock(namespace text, rate text, key text) RETURNS bigint
    LANGUAGE sql IMMUTABLE
    AS $$
    SELECT hashtextextended('rate/' || namespace || '/' || rate || '/' || key, 0)
$$;
CREATE FUNCTION event_store.read_changes(p_namespace text, p_queue text, p_group text) RETURNS void
    LANGUAGE plpgsql
    AS $$
BEGIN
    DELETE FROM lane_changes WHERE ctid = ANY (ARRAY(
        SELECT ctid FROM lane_changes WHERE "group" = p_group AND place = p_namespace || '/' || p_queue
           FOR UPDATE SKIP LOCKED
    ));
    PERFORM derive_lanes(p_namespace, p_queue, p_group);
END
$$;
CREATE FUNCTION event_store.read_rows_v1(p_namespace text, p_reads jsonb) RETURNS text[]
    LANGUAGE plpgsql STABLE
    SET search_path TO 'event_store', 'pg_temp'
    SET plan_cache_mode TO 'force_generic_plan'
    SET enable_seqscan TO 'off'
    SET enable_hashjoin TO 'off'
    SET enable_mergejoin TO 'off'
    SET jit TO 'off'
    AS $_$
DECLARE
    asked jsonb;
    wanted text; -- the first key
    h heads;
    result text;
    results text[] := '{}';
BEGIN
    FOR asked IN SELECT jsonb_array_elements(p_reads) LOOP
        wanted := asked->2->>0;
        IF asked->>1 <> coalesce(h.execution_id, '') THEN
            SELECT * INTO h FROM heads WHERE namespace = p_namespace AND execution_id = asked->>1;
        END IF;
        CASE asked->>0
        WHEN 'epoch_and_gates' THEN
            SELECT json_agg(json_build_array(epoch(), gates_on(features, kept_off))) INTO result FROM store;
        WHEN 'head_named' THEN
            SELECT json_agg(to_jsonb(h) || jsonb_build_object('waits', h.waits::text)) INTO result WHERE h.head IS NOT NULL;
        WHEN 'event' THEN
            SELECT json_agg(e) INTO result FROM events AS e WHERE head = h.head AND seq = wanted::bigint;
        WHEN 'event_of_batch' THEN
            SELECT json_agg(e) INTO result FROM (
                SELECT * FROM events WHERE head = h.head AND batch_id >= wanted ORDER BY batch_id LIMIT 1
            ) AS e WHERE batch_id = wanted;
        WHEN 'meta' THEN
            SELECT json_agg(m) INTO result FROM metas AS m WHERE head = h.head;
        WHEN 'count_reports' THEN
            SELECT to_json(ARRAY[[count(*)]]) INTO result FROM reports WHERE head = h.head;
        WHEN 'stored_values' THEN
            EXECUTE 'SELECT json_agg(v ORDER BY digest) FROM (
                SELECT digest FROM large_values WHERE namespace = $1 AND digest = ANY ($2)
            ) AS v' INTO result USING p_namespace, ARRAY(SELECT jsonb_array_elements_text(asked->2->0));
        WHEN 'approval' THEN
            SELECT json_agg(a) INTO result FROM approvals AS a WHERE chain = h.chain AND key = wanted;
        WHEN 'message' THEN
            SELECT json_agg(m) INTO result FROM (
                SELECT * FROM inbox WHERE head = h.head AND message_id >= wanted ORDER BY message_id LIMIT 1
            ) AS m WHERE message_id = wanted;
        WHEN 'waiting_messages' THEN
            SELECT to_json(ARRAY[[count(*)]]) INTO result FROM (
                SELECT FROM inbox WHERE head = h.head AND consumed_at_seq IS NULL ORDER BY name, inbox_seq
            ) AS m;
        WHEN 'oldest_message' THEN
            EXECUTE 'SELECT json_agg(m) FROM (
                SELECT * FROM inbox WHERE head = $1 AND name = $2 AND consumed_at_seq IS NULL AND ($3 IS NULL OR key = $3)
                 ORDER BY inbox_seq LIMIT 1
            ) AS m' INTO result USING h.head, wanted, asked->2->>1;
        WHEN 'count_unread' THEN
            EXECUTE 'SELECT to_json(ARRAY[[count(*)]]) FROM inbox
                WHERE head = $1 AND name = $2 AND consumed_at_seq IS NULL AND ($3 IS NULL OR key = $3)
            ' INTO result USING h.head, wanted, asked->2->>1;
        WHEN 'messages_for_next_run' THEN
            EXECUTE 'SELECT json_agg(m ORDER BY inbox_seq) FROM (
                SELECT message_id, inbox_seq, next_start <> ''null'' AS can_start FROM inbox
                 WHERE head = $1 AND consumed_at_seq IS NULL AND next_start IS NOT NULL
            ) AS m' INTO result USING h.head;
        WHEN 'has_outcomes' THEN
            SELECT to_json(ARRAY[[outcomes]]) INTO result FROM pending_work(h.head, h.incarnation);
        WHEN 'edge' THEN
            SELECT json_agg(e) INTO result FROM (
                SELECT *, h.namespace AS parent_namespace, h.execution_id AS parent_id
                  FROM edge_named(h.head, h.incarnation, wanted)
            ) AS e;
        WHEN 'edges_of_child' THEN
            SELECT json_agg(e ORDER BY edge) INTO result FROM (
                SELECT edges.*, parent.* FROM edges, LATERAL (
                    SELECT namespace AS parent_namespace, execution_id AS parent_id FROM heads
                     WHERE head = edges.parent_head LIMIT 1
                ) AS parent
                 WHERE child_incarnation = h.incarnation AND child_namespace = h.namespace AND child_id = h.execution_id
            ) AS e;
        WHEN 'rate' THEN
            SELECT json_agg(r) INTO result FROM rates AS r
             WHERE namespace = p_namespace AND rate = wanted AND key = asked->2->>1;
        WHEN 'budget' THEN
            SELECT json_agg(b) INTO result FROM budgets AS b WHERE namespace = p_namespace AND id = wanted;
        WHEN 'own_reservations' THEN
            SELECT json_agg(r ORDER BY reservation, budget_id) INTO result FROM reservations AS r
             WHERE incarnation = h.incarnation AND token = h.token;
        WHEN 'least_wait' THEN -- the smallest amount for which a park waits
            SELECT to_json(ARRAY[[amount]]) INTO result FROM budget_waits AS w
             WHERE namespace = p_namespace AND budget_id = wanted
               AND park_seq = (SELECT park_seq FROM heads WHERE incarnation = w.incarnation) ORDER BY amount LIMIT 1;
        END CASE;
        results := results || coalesce(result, '[]');
    END LOOP;
    RETURN results;
END
$_$;
CREATE FUNCTION event_store.record_grants(p_heads event_store.heads[], rule text, at bigint) RETURNS void
    LANGUAGE plpgsql
    AS $$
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
CREATE FUNCTION event_store.refers_to(digest text, payload text, types text) RETURNS boolean
    LANGUAGE sql IMMUTABLE
    AS $$
    SELECT strpos(payload || coalesce(types, ''), '{"loom.value":"' || digest) > 0
$$;
CREATE FUNCTION event_store.release_v1(p_namespace text, p_execution_id text, p_incarnation bigint, p_token bigint, p_grant_hash text, p_delay_ms bigint, p_traceparent text DEFAULT NULL::text) RETURNS TABLE(token bigint)
    LANGUAGE plpgsql
    SET search_path TO 'event_store', 'pg_temp'
    AS $$
BEGIN
    RETURN QUERY SELECT made.token FROM release_v2(ARRAY[(
        p_namespace, p_execution_id, p_incarnation, p_token, p_grant_hash, p_delay_ms, p_traceparent
    )::release_call_v2]) AS made;
END
$$;
CREATE FUNCTION event_store.release_v2(p_calls event_store.release_call_v2[]) RETURNS TABLE(item integer, token bigint)
    LANGUAGE plpgsql SECURITY DEFINER
    SET search_path TO 'event_store', 'pg_temp'
    SET plan_cache_mode TO 'force_generic_plan'
    SET enable_seqscan TO 'off'
    SET enable_hashjoin TO 'off'
    SET enable_mergejoin TO 'off'
    SET jit TO 'off'
    AS $$
#variable_conflict use_column
DECLARE
    free_heads bigint[];
    generation bigint := epoch();
    now bigint;
BEGIN
    PERFORM check_isolation();
    free_heads := lock_free(p_calls);
    now := instant();
    RETURN QUERY WITH released AS (
        UPDATE heads AS h SET
            owner = NULL, grant_hash = NULL, lease_until = NULL,
            claims_without_progress = greatest(0, claims_without_progress - (status = 'running')::integer),
            not_before = CASE WHEN status = 'running' THEN now + given.delay_ms ELSE not_before END,
            delay_ms = CASE WHEN status = 'running' THEN given.delay_ms ELSE h.delay_ms END
          FROM unnest(free_heads, p_calls) WITH ORDINALITY AS given (head)
         WHERE h.head = given.head AND holds_grant(h, given.incarnation, given.token, given.grant_hash, generation, now)
        RETURNING h, status, h.token, ordinality, given.traceparent
    ), hinted AS (
        INSERT INTO outbox (head, topic, key, body, traceparent, created_at)
        SELECT hint.*, traceparent, now FROM released, runnable_hint(h, 'released') AS hint WHERE status = 'running'
    )
    SELECT ordinality::integer, token FROM released;
END
$$;
CREATE FUNCTION event_store.remember_messages(given jsonb) RETURNS void
    LANGUAGE plpgsql
    SET enable_seqscan TO 'off'
    SET jit TO 'off'
    AS $$
BEGIN
    INSERT INTO event_store.seen_keys (namespace, execution_id, key, incarnation, response, seen_at)
    SELECT DISTINCT ON (message_id)
           given->>'namespace', given->>'execution_id', 'message ' || message_id, (given->>'incarnation')::bigint,
           '{"inbox_seq":' || inbox_seq || ',"resumed":' || resumed || '}', (given->>'at')::bigint
      FROM (
        SELECT message_id, name, inbox_seq, resumed FROM event_store.inbox
         WHERE head = (given->>'head')::bigint
           AND (consumed_at >= (given->>'consumed_since')::bigint OR consumed_at_seq IS NULL AND next_start IS NULL)
        UNION ALL
        SELECT message_id, name, inbox_seq, resumed FROM event_store.past_messages
         WHERE chain = (SELECT chain FROM event_store.heads WHERE head = (given->>'head')::bigint)
           AND consumed_at >= (given->>'consumed_since')::bigint
      ) AS staying
     WHERE name <> ''
    ON CONFLICT (namespace, execution_id, key) DO UPDATE SET (incarnation, response, seen_at)
        = (excluded.incarnation, excluded.response, excluded.seen_at);
END
$$;
CREATE FUNCTION event_store.remove_lanes(given jsonb) RETURNS void
    LANGUAGE plpgsql
    SET plan_cache_mode TO 'force_generic_plan'
    SET enable_seqscan TO 'off'
    SET enable_bitmapscan TO 'off'
    SET jit TO 'off'
    AS $$
DECLARE
    own_place text := (given->>'namespace') || '/' || (given->>'queue');
    own_group text;
BEGIN
    FOR own_group IN SELECT jsonb_array_elements_text(given->'groups') LOOP
        CONTINUE WHEN NOT EXISTS (SELECT FROM lane_changes WHERE "group" = own_group AND place = own_place);
        PERFORM FROM waiting WHERE place = own_place AND "group" = own_group ORDER BY track, at, head LIMIT 1;
        CONTINUE WHEN FOUND;
        PERFORM lock_queue(own_place); -- or a claim that hasn't committed could leave a lane behind
        PERFORM read_changes(given->>'namespace', given->>'queue', own_group);
    END LOOP;
END
$$;
CREATE FUNCTION event_store.remove_rows_v1(p_heads bigint[], at bigint) RETURNS void
    LANGUAGE plpgsql
    SET search_path TO 'event_store', 'pg_temp'
    AS $$
BEGIN
    DELETE FROM events WHERE head = ANY (p_heads);
    DELETE FROM metas WHERE head = ANY (p_heads);
    DELETE FROM blobs WHERE head = ANY (p_heads);
    DELETE FROM reports WHERE head = ANY (p_heads);
    PERFORM digest FROM large_values -- all at once, so that they are locked in order
     WHERE (namespace, digest) IN (SELECT namespace, digest FROM value_uses WHERE head = ANY (p_heads))
     ORDER BY digest FOR UPDATE;
    PERFORM remove_value_uses(head, at) FROM (SELECT DISTINCT head FROM value_uses WHERE head = ANY (p_heads)) AS users;
    DELETE FROM inbox WHERE head = ANY (p_heads);
    DELETE FROM past_messages WHERE chain = ANY (ARRAY( -- with the last run of their chain
        SELECT chain FROM heads
         WHERE head = ANY (p_heads) AND link > 1 AND final_status IS DISTINCT FROM 'continued' AND rerun_as IS NULL
    ));
    DELETE FROM approvals WHERE head = ANY (p_heads);
    DELETE FROM grants WHERE head = ANY (p_heads);
    DELETE FROM refusals WHERE head = ANY (p_heads);
    DELETE FROM audits WHERE head = ANY (p_heads); -- before their pins, like every writer of both
    DELETE FROM repairs WHERE head = ANY (p_heads);
    DELETE FROM pins WHERE head = ANY (p_heads);
    DELETE FROM edges WHERE parent_head = ANY (p_heads);
END
$$;
CREATE FUNCTION event_store.remove_schedule(old_row jsonb) RETURNS void
    LANGUAGE plpgsql
    SET search_path TO 'event_store', 'pg_temp'
    SET enable_seqscan TO 'off'
    SET jit TO 'off'
    AS $$
BEGIN
    DELETE FROM schedules WHERE namespace = old_row->>'namespace' AND name = old_row->>'name';
    DELETE FROM firings WHERE schedule = (old_row->>'incarnation')::bigint;
END
$$;
CREATE FUNCTION event_store.remove_value_uses(p_head bigint, at bigint) RETURNS void
    LANGUAGE plpgsql
    SET search_path TO 'event_store', 'pg_temp'
    AS $$
BEGIN
    PERFORM digest FROM large_values
     WHERE (namespace, digest) IN (SELECT namespace, digest FROM value_uses WHERE head = p_head)
     ORDER BY digest FOR UPDATE;
    IF NOT FOUND THEN
        RETURN;
    END IF;
    WITH removed AS (DELETE FROM value_uses WHERE head = p_head RETURNING namespace, digest)
    UPDATE large_values SET unused_since = at FROM removed
     WHERE large_values.namespace = removed.namespace AND large_values.digest = removed.digest AND NOT EXISTS (
        SELECT 1 FROM value_uses AS others
         WHERE others.namespace = removed.namespace AND others.digest = removed.digest AND others.head <> p_head
     );
END
$$;
CREATE FUNCTION event_store.remove_values(given jsonb) RETURNS void
    LANGUAGE plpgsql
    SET search_path TO 'event_store', 'pg_temp'
    AS $$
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
CREATE FUNCTION event_store.renew_v2(p_calls event_store.renew_call_v2[]) RETURNS TABLE(item integer, lease_until bigint, messages boolean, outcomes boolean, cancel_seq bigint)
    LANGUAGE plpgsql SECURITY DEFINER
    SET search_path TO 'event_store', 'pg_temp'
    SET plan_cache_mode TO 'force_generic_plan'
    SET enable_seqscan TO 'off'
    SET enable_hashjoin TO 'off'
    SET enable_mergejoin TO 'off'
    SET jit TO 'off'
    AS $$
#variable_conflict use_column
DECLARE
    free_heads bigint[];
    generation bigint := epoch();
    now bigint;
BEGIN
    PERFORM check_isolation();
    free_heads := lock_free(p_calls);
    now := instant();
    RETURN QUERY WITH renewed AS (
        UPDATE heads AS h SET lease_until = now + ttl_ms, lease_ms = ttl_ms
          FROM unnest(free_heads, p_calls) WITH ORDINALITY AS given (head)
         WHERE h.head = given.head AND holds_grant(h, given.incarnation, given.token, given.grant_hash, generation, now)
           AND (status = 'running' OR status = 'parked' AND owner IS NOT NULL)
        RETURNING ordinality, h.head, h.incarnation, lease_until, cancel_seq
    )
    SELECT ordinality::integer, lease_until, messages, outcomes, cancel_seq
      FROM renewed, pending_work(head, incarnation);
END
$$;
CREATE FUNCTION event_store.replay_rules() RETURNS integer
    LANGUAGE plpgsql
    AS $$
BEGIN
    RETURN (
        SELECT CASE WHEN features @> '{replay-4,replay-5,replay-6,replay-7,replay-8,replay-9,replay-10}' THEN 10
                    WHEN features @> '{replay-4,replay-5,replay-6,replay-7,replay-8,replay-9}' THEN 9
                    WHEN features @> '{replay-4,replay-5,replay-6,replay-7,replay-8}' THEN 8
                    WHEN features @> '{replay-4,replay-5,replay-6,replay-7}' THEN 7
                    WHEN 'replay-4' = ANY (features) THEN 4 WHEN 'replay-3' = ANY (features) THEN 3
                    WHEN 'replay-2' = ANY (features) THEN 2 ELSE 1 END
          FROM event_store.store
    );
END
$$;
CREATE FUNCTION event_store.request_permits_v1(p_calls event_store.permit_call_v1[]) RETURNS TABLE(item integer, granted boolean, at bigint, wait_ms bigint)
    LANGUAGE plpgsql
    SET search_path TO 'event_store', 'pg_temp'
    AS $$
BEGIN
    RETURN QUERY SELECT * FROM request_permits_v2(ARRAY(
        SELECT ROW((p_calls[number]).*, false)::permit_call_v2 FROM generate_subscripts(p_calls, 1) AS number ORDER BY number
    ));
END
$$;
CREATE FUNCTION event_store.request_permits_v2(p_calls event_store.permit_call_v2[]) RETURNS TABLE(item integer, granted boolean, at bigint, wait_ms bigint)
    LANGUAGE plpgsql SECURITY DEFINER
    SET search_path TO 'event_store', 'pg_temp'
    SET plan_cache_mode TO 'force_generic_plan'
    SET enable_seqscan TO 'off'
    SET enable_hashjoin TO 'off'
    SET enable_mergejoin TO 'off'
    SET jit TO 'off'
    AS $$
DECLARE
    free_heads bigint[];
    generation bigint := epoch();
    is_on boolean := (SELECT 'replay-6' = ANY (features) FROM store);
    now bigint;
    now_us bigint;
    asked record;
    line rates;
    ends jsonb;
    back_us bigint;
    free_us bigint;
    next_us bigint;
    end_us bigint;
    higher_us bigint;
    slack_us bigint;
    must_yield boolean;
    created integer := 0;
BEGIN
    PERFORM check_isolation();
    PERFORM limit_waits(cardinality(p_calls));
    free_heads := lock_free(p_calls);
    PERFORM pg_advisory_xact_lock(number) FROM (
        SELECT DISTINCT rate_lock(namespace, rate, key) AS number FROM unnest(p_calls) ORDER BY 1
    ) AS locks;
    now := instant();
    now_us := now * 1000;
    FOR asked IN
        SELECT given.*, CASE WHEN cleanup OR h.cancel_seq IS NOT NULL THEN 101 ELSE coalesce(h.priority, 0) END AS rank
          FROM unnest(free_heads, p_calls) WITH ORDINALITY AS given (head)
          JOIN heads AS h ON h.head = given.head
         WHERE holds_grant(h, given.incarnation, given.token, given.grant_hash, generation, now)
           AND (h.status = 'running' AND (is_on OR h.replay >= 6)) IS TRUE
         ORDER BY ordinality
    LOOP
        SELECT * INTO line FROM rates WHERE (namespace, rate, key) = (asked.namespace, asked.rate, asked.key);
        created := created + (NOT FOUND)::integer;
        back_us := greatest(0, line.written_at - now) * 1000;
        line.last_us := line.last_us - back_us;
        ends := coalesce(line.ends_us::jsonb, jsonb_build_object('0', line.booked_us));
        line.extra_us := coalesce(line.extra_us, 0);
        free_us := line.last_us + least(line.interval_us, asked.interval_us) + line.extra_us;
        IF free_us IS NULL OR now_us > free_us + 5000000 THEN -- abandoned
            line := ROW(asked.namespace, asked.rate, asked.key, 0, 0, 0, now, now, NULL, 0);
            ends := '{}';
        ELSIF back_us > 0 AND ends <> '{}' THEN
            ends := (SELECT jsonb_object_agg(key, value::bigint - back_us) FROM jsonb_each(ends));
        END IF;
        SELECT max(value::bigint) FILTER (WHERE key::integer >= asked.rank),
               max(value::bigint) FILTER (WHERE key::integer > asked.rank), max(value::bigint)
          INTO end_us, higher_us, line.booked_us FROM jsonb_each(ends);
        next_us := greatest(free_us, now_us);
        end_us := greatest(least(coalesce(end_us, 0), now_us + 1000000000000000), next_us);
        must_yield := asked.overdue_ms IS NOT NULL AND coalesce(higher_us, 0) > next_us
            AND next_us + asked.interval_us > now_us + 2500000;
        granted := CASE WHEN asked.overdue_ms IS NULL THEN end_us <= now_us + 100000
                        ELSE NOT must_yield AND next_us <= now_us + 5000000 END;
        at := next_us / 1000;
        IF granted THEN
            line.last_us := next_us;
            line.interval_us := asked.interval_us;
            line.extra_us := 0;
            SELECT coalesce(jsonb_object_agg(key, value), '{}'), max(value::bigint) INTO ends, line.booked_us
              FROM jsonb_each(ends) WHERE value::bigint > next_us + asked.interval_us;
        ELSIF must_yield AND free_us <= now_us THEN -- unused
            at := (free_us + 5001000) / 1000;
        ELSE
            slack_us := CASE WHEN line.extra_us > 5000000 AND asked.interval_us <= 5000000 THEN 1000000 ELSE 0 END;
            IF NOT must_yield AND line.last_us < now_us - asked.overdue_ms * 1000 + slack_us THEN -- it is next
                end_us := next_us;
            END IF;
            ends := ends || jsonb_build_object(
                asked.rank, greatest((ends ->> asked.rank::text)::bigint, end_us + asked.interval_us)
            );
            line.booked_us := greatest(line.booked_us, end_us + asked.interval_us);
            at := end_us / 1000;
        END IF;
        line.booked_us := coalesce(line.booked_us, 0);
        line.ends_us := ends::text;
        line.written_at := now;
        line.expires_at := ((line.last_us + line.interval_us + line.extra_us + 5000000) / 60000000 + 1) * 60000;
        PERFORM write_rate(line);
        item := asked.ordinality;
        wait_ms := at - now;
        RETURN NEXT;
    END LOOP;
    IF created > 0 THEN
        PERFORM forget_rates(now, 2 * created);
    END IF;
END
$$;
CREATE FUNCTION event_store.resume_hint(h event_store.heads, queue text, reason text) RETURNS TABLE(head bigint, topic text, key text, body text)
    LANGUAGE sql STABLE
    AS $$
    SELECT h.head, 'loom.notify-resume.v1', h.namespace || '/' || h.execution_id, json_build_object(
        'namespace', h.namespace, 'execution', h.execution_id, 'incarnation', h.incarnation::text,
        'queue', queue, 'workflow', h.workflow, 'reason', reason, 'sequence', h.last_seq
    )::text
$$;
CREATE FUNCTION event_store.resume_v2(p_calls event_store.resume_call_v2[]) RETURNS TABLE(item integer, resumed_seq bigint, token bigint)
    LANGUAGE plpgsql SECURITY DEFINER
    SET search_path TO 'event_store', 'pg_temp'
    SET plan_cache_mode TO 'force_generic_plan'
    SET enable_seqscan TO 'off'
    SET enable_hashjoin TO 'off'
    SET enable_mergejoin TO 'off'
    SET jit TO 'off'
    AS $$
#variable_conflict use_column
DECLARE
    free_heads bigint[];
    generation bigint := epoch();
    now bigint;
BEGIN
    PERFORM check_isolation();
    PERFORM limit_waits(cardinality(p_calls));
    free_heads := lock_free(p_calls);
    now := instant();
    RETURN QUERY WITH parked AS MATERIALIZED (
        SELECT given.*, h::heads AS before, form,
               CASE WHEN given.token IS NOT NULL OR unfenced THEN h.token ELSE next_token(h.token, generation) END
                   AS fence,
               CASE WHEN given.token IS NULL AND (wait IS NULL OR form ? 'operator') THEN 'operator' ELSE 'resume' END
                   AS whose
          FROM unnest(free_heads, p_calls) WITH ORDINALITY AS given (head)
         CROSS JOIN LATERAL (SELECT * FROM heads WHERE head = given.head LIMIT 1) AS h
          LEFT JOIN jsonb_array_elements(CASE WHEN wait IS NOT NULL THEN waits END) AS w (form) ON form->>'id' = wait
         WHERE (given.incarnation IS NULL OR h.incarnation = given.incarnation)
           AND status = 'parked' AND h.park_seq = given.park_seq AND NOT unknown_tail
           AND (given.token IS NULL OR owner IS NOT NULL
                AND holds_grant(h::heads, given.incarnation, given.token, given.grant_hash, generation, now))
           AND (wait IS NULL OR NOT form ? 'message' AND coalesce((form->'timer'->>'wake_at')::bigint, now) <= now)
    ), answered AS MATERIALIZED (
        SELECT parked.*, copied.*, hint_unparked(before, wait, now, traceparent),
               '{"wait":' || coalesce(to_json(wait)::text, 'null') || ',"keys":'
                   || coalesce(to_json(nullif(keys, '{}'))::text, 'null') || ',"by":"' || whose || '"}' AS answer
          FROM parked, copy_outcomes(before, form, keys, fence, batch_id, digest, traceparent, now) AS copied
         WHERE outcomes IS NOT NULL
    ), resumed AS (
        UPDATE heads AS h SET
            token = fence, grant_hash = NULL, owner = NULL, lease_until = NULL, status = 'running', park_seq = NULL,
            waits = NULL, wake_at = NULL,
            claims_without_progress = 0, failures = 0, failure = NULL, quarantined_at = NULL,
            not_before = NULL, last_seq = last_seq + outcomes + 1, status_at = now, traceparent = answered.traceparent,
            log_bytes = log_bytes + bytes + octet_length(answer)
          FROM answered
         WHERE h.head = answered.head
        RETURNING h, last_seq, answered.*
    ), logged AS (
        INSERT INTO events (
            head, seq, kind, payload, fence, kernel, answers_park, batch_id, batch_digest, traceparent, recorded_at
        ) SELECT
            head, last_seq, 'EXECUTION_RESUMED', answer, fence, true, park_seq,
            CASE WHEN outcomes = 0 THEN batch_id END, CASE WHEN outcomes = 0 THEN digest END, traceparent, now
          FROM resumed
    ), hinted AS (
        INSERT INTO outbox (head, topic, key, body, traceparent, created_at)
        SELECT hint.*, traceparent, now FROM resumed, runnable_hint(h, whose) AS hint
    )
    SELECT ordinality::integer, last_seq, fence FROM resumed;
END
$$;
CREATE FUNCTION event_store.room_of(p_namespace text, p_queue text, p_group text, OUT running integer, OUT open integer, OUT weight integer, OUT running_taken integer, OUT open_taken integer, OUT may_run boolean, OUT may_open boolean) RETURNS record
    LANGUAGE plpgsql STABLE
    SET plan_cache_mode TO 'force_generic_plan'
    SET enable_seqscan TO 'off'
    SET enable_bitmapscan TO 'off'
    SET jit TO 'off'
    AS $$
BEGIN
    SELECT l.*,
           (SELECT count(*) FROM (
               SELECT 1 FROM event_store.slots AS s
                WHERE place = p_namespace || '/' || p_queue AND "group" = p_group AND s.running = 1
                LIMIT coalesce(l.running, 0)) AS taken),
           (SELECT count(*) FROM (
               SELECT 1 FROM event_store.slots AS s
                WHERE place = p_namespace || '/' || p_queue AND "group" = p_group AND s.running IN (0, 1) AND s.open = 1
                LIMIT coalesce(l.open, 0)) AS taken)
      INTO running, open, weight, running_taken, open_taken
      FROM event_store.limits_for(p_namespace, p_queue, p_group) AS l;
    may_run := running IS NULL OR running_taken < running;
    may_open := may_run AND (open IS NULL OR open_taken < open);
END
$$;
CREATE FUNCTION event_store.runnable_hint(h event_store.heads, reason text) RETURNS TABLE(head bigint, topic text, key text, body text)
    LANGUAGE sql STABLE
    AS $$
    SELECT * FROM event_store.resume_hint(h, h.queue, reason) WHERE h.queue IS NOT NULL AND NOT h.unfenced
$$;
CREATE FUNCTION event_store.send_v1(p_namespace text, p_execution_id text, p_chain bigint, p_message_id text, p_name text, p_key text, p_payload text, p_sender_namespace text, p_sender_id text, p_sender_incarnation bigint, p_sender_token bigint, p_sender_hash text, p_waiting_max bigint, p_traceparent text DEFAULT NULL::text) RETURNS TABLE(inbox_seq bigint, resumed boolean)
    LANGUAGE plpgsql
    SET search_path TO 'event_store', 'pg_temp'
    AS $$
BEGIN
    RETURN QUERY SELECT made.inbox_seq, made.resumed FROM send_v3(ARRAY[(
        p_namespace, p_execution_id, p_chain, p_message_id, p_name, p_key, p_payload, p_sender_namespace, p_sender_id,
        p_sender_incarnation, p_sender_token, p_sender_hash, p_waiting_max, p_traceparent, true, NULL
    )::send_call_v3]) AS made;
END
$$;
CREATE FUNCTION event_store.send_v3(p_calls event_store.send_call_v3[]) RETURNS TABLE(item integer, inbox_seq bigint, resumed boolean)
    LANGUAGE plpgsql SECURITY DEFINER
    SET search_path TO 'event_store', 'pg_temp'
    AS $$
BEGIN
    PERFORM check_isolation();
    RETURN QUERY SELECT * FROM send_v4(ARRAY(SELECT ROW(given.*, NULL, NULL)::send_call_v4 FROM unnest(p_calls) AS given));
END
$$;
CREATE FUNCTION event_store.send_v4(p_calls event_store.send_call_v4[]) RETURNS TABLE(item integer, inbox_seq bigint, resumed boolean)
    LANGUAGE plpgsql SECURITY DEFINER
    SET search_path TO 'event_store', 'pg_temp'
    SET plan_cache_mode TO 'force_generic_plan'
    SET enable_seqscan TO 'off'
    SET jit TO 'off'
    AS $$
DECLARE
    first send_call_v4 := p_calls[1];
    locked bigint[];
    generation bigint := epoch();
BEGIN
    PERFORM check_isolation();
    locked := CASE WHEN first.waits THEN ARRAY(
        SELECT head FROM heads
         WHERE (namespace, execution_id)
               IN ((first.namespace, first.execution_id), (first.sender_namespace, first.sender_id))
         ORDER BY head
           FOR UPDATE
    ) ELSE lock_free(p_calls) END;
    RETURN QUERY SELECT number, delivered.*
      FROM generate_subscripts(p_calls, 1) AS number, deliver(p_calls[number], locked, generation) AS delivered;
END
$$;
CREATE FUNCTION event_store.short_inbox_v1(h event_store.heads) RETURNS json
    LANGUAGE plpgsql STABLE
    SET search_path TO 'event_store', 'pg_temp'
    SET plan_cache_mode TO 'force_generic_plan'
    SET enable_seqscan TO 'off'
    SET jit TO 'off'
    AS $$
BEGIN
    RETURN (
        SELECT coalesce(json_agg(waiting ORDER BY inbox_seq) FILTER (WHERE size_of(payload, types) <= 16384), '[]')
          FROM (SELECT * FROM inbox WHERE head = h.head AND consumed_at_seq IS NULL ORDER BY name LIMIT 8) AS waiting
        HAVING count(*) < 8 AND coalesce(sum(size_of(payload, types)), 0) <= 16384
    );
END
$$;
CREATE FUNCTION event_store.size_of(payload text, types text) RETURNS integer
    LANGUAGE sql IMMUTABLE
    AS $$
    SELECT octet_length(payload) + coalesce(octet_length(types), 0)
$$;
CREATE FUNCTION event_store.start_children_v1(p_namespace text, p_execution_id text, p_incarnation bigint, p_token bigint, p_grant_hash text, p_id text[], p_child_incarnation bigint[], p_key text[], p_workflow text[], p_code_version text[], p_queue text[], p_delay_ms bigint[], p_timeout_ms bigint[], p_on_parent_close text[], p_scope text[], p_input_digest text[], p_batch_id text[], p_digest text[], p_started text[], p_described text[], p_payload text[], p_room bigint, p_open_max bigint, p_traceparent text) RETURNS TABLE(first_seq bigint)
    LANGUAGE plpgsql
    SET search_path TO 'event_store', 'pg_temp'
    AS $$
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
CREATE FUNCTION event_store.start_children_v5(p_calls event_store.start_children_call_v5[]) RETURNS TABLE(item integer, first_seq bigint, messages boolean, outcomes boolean, cancel_seq bigint)
    LANGUAGE plpgsql SECURITY DEFINER
    SET search_path TO 'event_store', 'pg_temp'
    SET plan_cache_mode TO 'force_generic_plan'
    SET enable_seqscan TO 'off'
    SET enable_hashjoin TO 'off'
    SET enable_mergejoin TO 'off'
    SET jit TO 'off'
    AS $$
DECLARE
    free_heads bigint[];
    generation bigint := epoch();
BEGIN
    PERFORM check_isolation();
    PERFORM limit_waits(cardinality(p_calls));
    free_heads := lock_free(p_calls);
    RETURN QUERY SELECT number, added.*
      FROM generate_subscripts(p_calls, 1) AS number,
           add_children(free_heads[number], p_calls[number], generation) AS added;
END
$$;
CREATE FUNCTION event_store.start_local_children_v1(p_calls event_store.local_children_v1[]) RETURNS TABLE(item integer, first_seq bigint, messages boolean, outcomes boolean, cancel_seq bigint, claims json)
    LANGUAGE plpgsql SECURITY DEFINER
    SET search_path TO 'event_store', 'pg_temp'
    SET plan_cache_mode TO 'force_generic_plan'
    SET enable_seqscan TO 'off'
    SET enable_hashjoin TO 'off'
    SET enable_mergejoin TO 'off'
    SET jit TO 'off'
    AS $$
BEGIN
    PERFORM check_isolation();
    RETURN QUERY SELECT made.*, claim_children(p_calls[made.item]) FROM start_tagged_children_v1(ARRAY(
        SELECT (namespace, execution_id, call, tagged)::tagged_children_v1 FROM unnest(p_calls)
    )) AS made;
END
$$;
CREATE FUNCTION event_store.start_tagged_children_v1(p_calls event_store.tagged_children_v1[]) RETURNS TABLE(item integer, first_seq bigint, messages boolean, outcomes boolean, cancel_seq bigint)
    LANGUAGE plpgsql SECURITY DEFINER
    SET search_path TO 'event_store', 'pg_temp'
    SET plan_cache_mode TO 'force_generic_plan'
    SET enable_seqscan TO 'off'
    SET jit TO 'off'
    AS $$
BEGIN
    PERFORM check_isolation();
    IF replay_rules() < 7 THEN
        RETURN;
    END IF;
    FOR item, first_seq, messages, outcomes, cancel_seq IN
        SELECT * FROM start_children_v5(ARRAY(SELECT call FROM unnest(p_calls)))
    LOOP
        PERFORM add_tags(p_calls[item].namespace, p_calls[item].tagged);
        RETURN NEXT;
    END LOOP;
END
$$;
CREATE FUNCTION event_store.start_tagged_v1(p_calls event_store.tagged_start_v1[]) RETURNS TABLE(item integer)
    LANGUAGE plpgsql SECURITY DEFINER
    SET search_path TO 'event_store', 'pg_temp'
    SET plan_cache_mode TO 'force_generic_plan'
    SET enable_seqscan TO 'off'
    SET jit TO 'off'
    AS $$
BEGIN
    PERFORM check_isolation();
    IF replay_rules() < 7 THEN
        RETURN;
    END IF;
    FOR item IN SELECT * FROM start_v5(ARRAY(SELECT call FROM unnest(p_calls))) LOOP
        PERFORM add_tags(p_calls[item].namespace, p_calls[item].tagged);
        RETURN NEXT;
    END LOOP;
END
$$;
CREATE FUNCTION event_store.start_v2(p_calls event_store.start_call_v2[]) RETURNS TABLE(item integer)
    LANGUAGE plpgsql
    SET search_path TO 'event_store', 'pg_temp'
    AS $$
BEGIN
    RETURN QUERY SELECT * FROM start_v5(ARRAY(
        SELECT ROW(given.*, NULL, NULL, NULL, NULL)::start_call_v5 FROM unnest(p_calls) AS given
    ));
END
$$;
CREATE FUNCTION event_store.start_v5(p_calls event_store.start_call_v5[]) RETURNS TABLE(item integer)
    LANGUAGE plpgsql SECURITY DEFINER
    SET search_path TO 'event_store', 'pg_temp'
    SET plan_cache_mode TO 'force_generic_plan'
    SET enable_seqscan TO 'off'
    SET jit TO 'off'
    AS $$
DECLARE
    now bigint;
    rules integer;
BEGIN
    PERFORM check_isolation();
    PERFORM epoch(); -- fails if it is unknown
    PERFORM limit_waits(cardinality(p_calls));
    now := instant();
    rules := replay_rules();
    RETURN QUERY WITH inserted AS (
        INSERT INTO heads AS h (
            namespace, execution_id, incarnation, chain, link, unfenced, token, status, last_seq, unknown_tail,
            workflow, code_version, queue, not_before, deadline_at, root, claims_without_progress, log_bytes,
            created_at, status_at, traceparent, replay, delay_ms, subject, "group", priority, skips_unawaited
        ) SELECT
            namespace, execution_id, incarnation, incarnation, 1, queue IS NULL, 0, 'pending', 1, false,
            workflow, code_version, queue, now + delay_ms, now + timeout_ms, incarnation, 0, size_of(payload, types),
            now, now, traceparent, rules, delay_ms, subject, "group", nullif(priority, 0),
            (SELECT true FROM store WHERE 'unawaited-steps' = ANY (kept_off))
          FROM unnest(p_calls) AS given
         WHERE (SELECT head FROM heads WHERE namespace = given.namespace AND execution_id = given.execution_id) IS NULL
           AND (subject IS NULL OR (SELECT 'replay-5' = ANY (features) FROM store))
           AND ("group" IS NULL AND priority IS NULL OR (SELECT 'flow-control' = ANY (features) FROM store))
         ORDER BY namespace, execution_id
        ON CONFLICT (namespace, execution_id) DO NOTHING
        RETURNING h, head, incarnation
    ), started AS (
        SELECT * FROM inserted JOIN unnest(p_calls) WITH ORDINALITY AS given USING (incarnation)
    ), logged AS (
        INSERT INTO events (
            head, seq, kind, payload, types, fence, kernel, batch_id, batch_digest, traceparent, recorded_at
        ) SELECT head, 1, 'EXECUTION_STARTED', payload, types, 0, true, batch_id, digest, traceparent, now FROM started
    ), hinted AS (
        INSERT INTO outbox (head, topic, key, body, traceparent, created_at)
        SELECT hint.*, traceparent, now FROM started, runnable_hint(h, 'started') AS hint
    )
    SELECT ordinality::integer FROM started;
END
$$;
CREATE FUNCTION event_store.system_identifier() RETURNS bigint
    LANGUAGE plpgsql IMMUTABLE SECURITY DEFINER
    SET search_path TO 'event_store', 'pg_temp'
    AS $$
BEGIN
    RETURN (pg_control_system()).system_identifier;
EXCEPTION WHEN feature_not_supported OR object_not_in_prerequisite_state OR syntax_error_or_access_rule_violation THEN
    RETURN NULL;
END
$$;
CREATE FUNCTION event_store.tails_v1(p_heads bigint[], p_tokens bigint[], p_events integer, p_bytes bigint) RETURNS SETOF event_store.events
    LANGUAGE plpgsql STABLE
    SET search_path TO 'event_store', 'pg_temp'
    SET plan_cache_mode TO 'force_generic_plan'
    SET enable_seqscan TO 'off'
    SET jit TO 'off'
    AS $$
DECLARE
    park bigint;
    last bigint;
BEGIN
    FOR item IN 1 .. cardinality(p_heads) LOOP
        SELECT last_seq INTO last FROM heads WHERE head = p_heads[item] AND token = p_tokens[item];
        SELECT answers_park INTO park FROM events
         WHERE head = p_heads[item] AND answers_park > last - p_events ORDER BY answers_park DESC LIMIT 1;
        IF (SELECT sum(size_of(payload, types)) FROM events WHERE head = p_heads[item] AND seq >= park) <= p_bytes THEN
            RETURN QUERY SELECT * FROM events WHERE head = p_heads[item] AND seq >= park ORDER BY seq;
        END IF;
    END LOOP;
END
$$;
CREATE FUNCTION event_store.take_outcomes_v1(p_calls event_store.outcomes_call_v1[]) RETURNS TABLE(item integer, first_seq bigint, last_seq bigint, messages boolean, outcomes boolean, cancel_seq bigint, log json)
    LANGUAGE plpgsql SECURITY DEFINER
    SET search_path TO 'event_store', 'pg_temp'
    SET plan_cache_mode TO 'force_generic_plan'
    SET enable_seqscan TO 'off'
    SET enable_hashjoin TO 'off'
    SET enable_mergejoin TO 'off'
    SET jit TO 'off'
    AS $$
#variable_conflict use_column
DECLARE
    free_heads bigint[];
    items integer[];
    appends append_call_v5[];
    done record;
BEGIN
    PERFORM check_isolation();
    free_heads := lock_free(p_calls);
    SELECT array_agg(ordinality), array_agg((
               namespace, execution_id, incarnation, token, grant_hash, batch_id, digest, expected_seq,
               NULL, NULL, true, NULL, NULL, copies, bytes, room, traceparent, NULL, NULL
           )::append_call_v5)
      INTO items, appends
      FROM unnest(free_heads, p_calls) WITH ORDINALITY AS given (head)
     CROSS JOIN LATERAL (
        SELECT array_agg(('CHILD_OUTCOME', payload, NULL, true, types)::new_event_v4 ORDER BY number) AS copies,
               sum(size_of(payload, types)) AS bytes
          FROM unnest(keys, waits) WITH ORDINALITY AS wanted (key, wait, number)
         CROSS JOIN LATERAL (
            SELECT outcome_payload(e, wait) AS payload, types FROM edges AS e
             WHERE edge = (SELECT edge FROM edge_named(given.head, given.incarnation, wanted.key))
               AND CASE WHEN status <> 'open' AND consumed_at_seq IS NULL
                         AND size_of(outcome, types) <= 16384 -- larger ones would delay others
                        THEN NOT refers_to('', outcome, types) END
               FOR UPDATE SKIP LOCKED
         ) AS ended
     ) AS taken
     WHERE cardinality(copies) = cardinality(keys) AND (SELECT status FROM heads WHERE head = given.head) = 'running';
    FOR done IN
        SELECT made.*, number, free_heads[number] AS head, p_calls[number].incarnation, p_calls[number].keys
          FROM append_v5(appends) AS made, LATERAL (SELECT items[made.item]) AS call (number)
    LOOP
        UPDATE edges SET consumed_at_seq = done.first_seq + array_position(done.keys, child_key) - 1
         WHERE edge = ANY (ARRAY(
            SELECT edge FROM unnest(done.keys) AS wanted (key), edge_named(done.head, done.incarnation, wanted.key)
         ));
        RETURN QUERY SELECT done.number, done.first_seq, done.last_seq, messages, outcomes, done.cancel_seq, (
            SELECT json_agg(e ORDER BY seq) FROM events AS e WHERE head = done.head AND seq >= done.first_seq
        ) FROM pending_work(done.head, done.incarnation);
    END LOOP;
END
$$;
CREATE FUNCTION event_store.terminal_event_v1(h event_store.heads) RETURNS json
    LANGUAGE plpgsql STABLE
    SET search_path TO 'event_store', 'pg_temp'
    SET plan_cache_mode TO 'force_generic_plan'
    SET enable_seqscan TO 'off'
    SET jit TO 'off'
    AS $$
BEGIN
    RETURN (
        SELECT to_json(events) FROM events
         WHERE h.ended_at IS NOT NULL AND head = h.head
           AND kind IN ('EXECUTION_COMPLETED', 'EXECUTION_FAILED', 'EXECUTION_CANCELLED', 'EXECUTION_CONTINUED')
         ORDER BY seq DESC LIMIT 1
    );
END
$$;
CREATE FUNCTION event_store.timeline() RETURNS bigint
    LANGUAGE plpgsql SECURITY DEFINER
    SET search_path TO 'event_store', 'pg_temp'
    AS $$
BEGIN
    RETURN ('x' || left(pg_walfile_name(pg_current_wal_lsn()), 8))::bit(32)::bigint;
EXCEPTION WHEN feature_not_supported OR object_not_in_prerequisite_state OR syntax_error_or_access_rule_violation THEN
    RETURN NULL;
END
$$;
CREATE FUNCTION event_store.what_waits(h event_store.heads, OUT messages boolean, OUT outcomes boolean) RETURNS record
    LANGUAGE plpgsql
    AS $$
BEGIN
    SELECT EXISTS (SELECT 1 FROM event_store.inbox WHERE head = h.head AND consumed_at_seq IS NULL),
           EXISTS (
               SELECT 1 FROM event_store.edges
                WHERE parent_head = h.head AND parent_incarnation = h.incarnation
                  AND status <> 'open' AND consumed_at_seq IS NULL AND NOT ignored
           )
      INTO messages, outcomes;
END
$$;
CREATE FUNCTION event_store.write_approval(new_row jsonb) RETURNS void
    LANGUAGE plpgsql
    SET search_path TO 'event_store', 'pg_temp'
    AS $$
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
CREATE FUNCTION event_store.write_audit_pins(p_rows jsonb, p_heads bigint[]) RETURNS void
    LANGUAGE plpgsql
    SET search_path TO 'event_store', 'pg_temp'
    AS $$
BEGIN
    DELETE FROM pins WHERE head = ANY (p_heads) AND owner = p_rows->0->>'owner';
    INSERT INTO pins (head, owner, reason)
    SELECT head, owner, reason FROM jsonb_to_recordset(p_rows) AS given (head bigint, owner text, reason text)
     WHERE reason IS NOT NULL AND head = ANY (p_heads)
    ON CONFLICT (head, owner) DO UPDATE SET (reason, expiry) = (excluded.reason, NULL);
END
$$;
CREATE FUNCTION event_store.write_audits_v1(p_rows jsonb, p_lane text, p_cursor bigint) RETURNS SETOF bigint
    LANGUAGE plpgsql SECURITY DEFINER
    SET search_path TO 'event_store', 'pg_temp'
    AS $$
DECLARE
    written bigint[];
BEGIN
    PERFORM check_isolation();
    PERFORM FROM heads WHERE head = ANY (ARRAY(
        SELECT head FROM jsonb_to_recordset(p_rows) AS given (head bigint, reason text) WHERE reason IS NOT NULL
    )) ORDER BY head FOR KEY SHARE;
    WITH given AS (
        SELECT * FROM jsonb_populate_recordset(NULL::audits, p_rows) AS given
         WHERE findings IS NULL OR (SELECT max(seq) FROM events WHERE head = given.head) IS NOT NULL
            OR (SELECT status <> 'deleted' FROM heads WHERE head = given.head)
    ),
    added AS (
        INSERT INTO audits SELECT * FROM given WHERE version = 1 ORDER BY head ON CONFLICT DO NOTHING RETURNING head
    ),
    locked AS (
        SELECT given.* FROM given CROSS JOIN LATERAL (
            SELECT FROM audits WHERE head = given.head AND version = given.version - 1 FOR UPDATE SKIP LOCKED
        ) AS stored WHERE given.version > 1
    ),
    changed AS (
        INSERT INTO audits SELECT * FROM locked
        ON CONFLICT (head) DO UPDATE SET (version, incarnation, is_live, seq, digest, progress, waits, findings, accepted) = (
            excluded.version, excluded.incarnation, excluded.is_live, excluded.seq, excluded.digest, excluded.progress,
            excluded.waits, excluded.findings, excluded.accepted
        ) RETURNING head
    )
    SELECT ARRAY(SELECT head FROM added UNION ALL SELECT head FROM changed) INTO written;
    PERFORM write_audit_pins(p_rows, written);
    INSERT INTO audit_cursors SELECT p_lane, p_cursor WHERE p_lane IS NOT NULL
    ON CONFLICT (lane) DO UPDATE SET head = excluded.head;
    RETURN QUERY SELECT unnest(written);
END
$$;
CREATE FUNCTION event_store.write_budget(item jsonb) RETURNS void
    LANGUAGE plpgsql
    SET search_path TO 'event_store', 'pg_temp'
    SET enable_seqscan TO 'off'
    SET jit TO 'off'
    AS $$
DECLARE
    given event_store.reservations;
BEGIN
    INSERT INTO budgets SELECT * FROM jsonb_populate_record(NULL::budgets, item->'row')
    ON CONFLICT (namespace, id) DO UPDATE SET (declared, override, charged, free, is_watched)
        = (excluded.declared, excluded.override, excluded.charged, excluded.free, excluded.is_watched);
    FOR given IN SELECT * FROM jsonb_populate_recordset(NULL::reservations, item->'settled') LOOP
        DELETE FROM reservations WHERE (incarnation, token, reservation, budget_id)
            = (given.incarnation, given.token, given.reservation, given.budget_id);
    END LOOP;
    FOR given IN SELECT * FROM jsonb_populate_recordset(NULL::reservations, item->'reserved') LOOP
        INSERT INTO reservations SELECT given.*;
        DELETE FROM budget_waits WHERE incarnation = given.incarnation AND budget_id = given.budget_id;
    END LOOP;
    INSERT INTO budget_waits SELECT * FROM jsonb_populate_recordset(NULL::budget_waits, item->'waits')
    ON CONFLICT (incarnation, budget_id, raises) DO UPDATE SET (park_seq, amount, since)
        = (excluded.park_seq, excluded.amount, excluded.since);
END
$$;
CREATE FUNCTION event_store.write_if_same_v1(p_namespace text, p_reads jsonb, p_digest bytea, p_at bigint, p_until bigint, p_writes jsonb, p_transcripts jsonb, p_bytes bytea[]) RETURNS boolean
    LANGUAGE plpgsql
    SET search_path TO 'event_store', 'pg_temp'
    SET plan_cache_mode TO 'force_generic_plan'
    SET enable_seqscan TO 'off'
    SET enable_hashjoin TO 'off'
    SET enable_mergejoin TO 'off'
    SET jit TO 'off'
    AS $_$
DECLARE
    results text[];
    now bigint;
BEGIN
    PERFORM lock_rows_v1(p_namespace, p_reads);
    SELECT read_rows_v1(p_namespace, p_reads), instant() INTO results, now; -- a statement after the waits (H24)
    IF sha256(convert_to(array_to_string(results, ''), 'UTF8')) <> p_digest OR now >= p_until OR now < p_at THEN
        RETURN false;
    END IF;
    IF NOT jsonb_path_query_array(p_writes, '$[*].write') <@ '[
        "head", "events", "edge", "message", "meta", "report", "remove_reports", "hint", "rate", "budget"
    ]' THEN -- only these writes have plans that a connection may keep (H56)
        SET LOCAL plan_cache_mode = force_custom_plan;
    END IF;
    PERFORM apply_change_v1(p_writes, p_at);
    PERFORM write_transcript_v1(head, ref, fence, digest, p_bytes[ordinality])
       FROM jsonb_populate_recordset(NULL::blobs, p_transcripts) WITH ORDINALITY;
    RETURN true;
END
$_$;
CREATE FUNCTION event_store.write_limits(given jsonb, at bigint) RETURNS void
    LANGUAGE plpgsql
    AS $$
DECLARE
    own_place text := (given->>'namespace') || '/' || (given->>'queue');
    changed text[] := ARRAY(SELECT jsonb_array_elements_text(given->'changed'));
BEGIN
    IF given ? 'group' THEN
        DELETE FROM limits WHERE namespace = given->>'namespace' AND queue = given->>'queue'
           AND "group" = given->>'group' AND workflow IS NULL;
    ELSE
        DELETE FROM limits WHERE namespace || '/' || queue = own_place AND workflow IS NOT NULL;
    END IF;
    INSERT INTO limits (namespace, queue, "group", workflow, running, open, weight, total, set_by, set_at)
    SELECT given->>'namespace', queue, "group", workflow, running, open, weight, total, set_by, set_at
      FROM jsonb_populate_recordset(NULL::limits, given->'limits');
    INSERT INTO lane_changes (place, "group", priority, freed_at)
    SELECT own_place, "group", max(priority), at FROM (
        SELECT * FROM lanes WHERE place = own_place AND '*' = ANY (changed)
        UNION ALL
        SELECT * FROM lanes WHERE place = own_place AND "group" = ANY (changed)
    ) AS affected WHERE due_at IS NULL GROUP BY "group" ORDER BY min(turn);
END
$$;
CREATE FUNCTION event_store.write_queue(given jsonb) RETURNS void
    LANGUAGE plpgsql
    AS $$
BEGIN
    INSERT INTO queues (namespace, name, paused, paused_at, paused_by, total)
    VALUES (given->>'namespace', given->>'queue', given ? 'paused_at', (given->>'paused_at')::bigint, given->>'paused_by',
            (given->>'total')::integer)
    ON CONFLICT (namespace, name) DO UPDATE SET (paused, paused_at, paused_by, total, full_until)
        = (excluded.paused, excluded.paused_at, excluded.paused_by, excluded.total, 0);
END
$$;
CREATE TABLE event_store.rates (
    namespace text NOT NULL COLLATE pg_catalog."C",
    rate text NOT NULL COLLATE pg_catalog."C",
    key text NOT NULL COLLATE pg_catalog."C",
    last_us bigint NOT NULL,
    interval_us bigint NOT NULL,
    booked_us bigint NOT NULL,
    written_at bigint NOT NULL,
    expires_at bigint NOT NULL,
    ends_us text,
    extra_us bigint
);
CREATE FUNCTION event_store.write_rate(given event_store.rates) RETURNS void
    LANGUAGE plpgsql
    AS $$
BEGIN
    INSERT INTO event_store.rates SELECT (given).*
    ON CONFLICT (namespace, rate, key) DO UPDATE
    SET (last_us, interval_us, extra_us, booked_us, ends_us, written_at, expires_at) = (
        excluded.last_us, excluded.interval_us, excluded.extra_us, excluded.booked_us, excluded.ends_us,
        excluded.written_at, excluded.expires_at
    );
END
$$;
CREATE FUNCTION event_store.write_schedule(new_row jsonb, new_firings jsonb) RETURNS void
    LANGUAGE plpgsql
    SET search_path TO 'event_store', 'pg_temp'
    SET enable_seqscan TO 'off'
    SET jit TO 'off'
    AS $$
BEGIN
    DELETE FROM schedules WHERE namespace = new_row->>'namespace' AND name = new_row->>'name';
    INSERT INTO schedules SELECT * FROM jsonb_populate_record(NULL::schedules, new_row);
    INSERT INTO firings SELECT * FROM jsonb_populate_recordset(NULL::firings, new_firings);
    DELETE FROM firings
     WHERE schedule = (new_row->>'incarnation')::bigint AND number <= (new_row->>'forgotten')::bigint;
END
$$;
CREATE TABLE event_store.seen_keys (
    namespace text NOT NULL COLLATE pg_catalog."C",
    execution_id text NOT NULL COLLATE pg_catalog."C",
    key text NOT NULL COLLATE pg_catalog."C",
    incarnation bigint NOT NULL,
    digest text,
    response text,
    seen_at bigint NOT NULL
);
CREATE FUNCTION event_store.write_seen_key(given event_store.seen_keys) RETURNS void
    LANGUAGE plpgsql
    AS $$
BEGIN
    INSERT INTO event_store.seen_keys SELECT given.*
    ON CONFLICT (namespace, execution_id, key) DO UPDATE SET (incarnation, digest, response, seen_at)
        = (excluded.incarnation, excluded.digest, excluded.response, excluded.seen_at);
END
$$;
CREATE FUNCTION event_store.write_tombstones_v1(p_heads bigint[], p_deletion text, at bigint) RETURNS void
    LANGUAGE plpgsql
    SET search_path TO 'event_store', 'pg_temp'
    AS $$
BEGIN
    UPDATE heads SET status = 'deleted', status_at = at, deletion = p_deletion, last_position = NULL, log_bytes = 0,
           archived_seq = NULL, note = NULL, subject = NULL, "group" = NULL, budgets = NULL, postponed_until = NULL,
           debts = NULL, debt_list = NULL, debt_kinds = NULL, item_tally = NULL,
           result_digest = CASE WHEN subject IS NULL THEN result_digest END,
           failure = CASE WHEN subject IS NULL THEN failure END
     WHERE head = ANY (p_heads);
    PERFORM remove_rows_v1(p_heads, at);
END
$$;
CREATE FUNCTION event_store.write_transcript_v1(p_head bigint, p_ref text, p_fence bigint, p_digest text, p_data bytea) RETURNS void
    LANGUAGE plpgsql SECURITY DEFINER
    SET search_path TO 'event_store', 'pg_temp'
    AS $$
BEGIN
    PERFORM check_isolation();
    INSERT INTO blobs (head, ref, fence, digest, bytes) VALUES (p_head, p_ref, p_fence, p_digest, p_data)
    ON CONFLICT (head, ref) DO UPDATE SET (fence, digest, bytes) = (excluded.fence, excluded.digest, excluded.bytes);
END
$$;
CREATE FUNCTION event_store.write_value_v1(p_namespace text, p_digest text, p_data bytea, p_at bigint) RETURNS void
    LANGUAGE plpgsql SECURITY DEFINER
    SET search_path TO 'event_store', 'pg_temp'
    AS $$
BEGIN
    PERFORM check_isolation();
    INSERT INTO large_values (namespace, digest, bytes, unused_since, never_used)
    VALUES (p_namespace, p_digest, p_data, p_at, true)
    ON CONFLICT (namespace, digest) DO UPDATE
    SET stored_again_at = p_at, unused_since = CASE WHEN large_values.unused_since IS NOT NULL THEN p_at END;
END
$$;
CREATE FUNCTION timers.loom_now() RETURNS bigint
    LANGUAGE sql STABLE PARALLEL SAFE
    AS $$
    SELECT floor(extract(epoch FROM statement_timestamp()) * 1000)::bigint
$$;
CREATE TABLE event_store.approvals (
    number bigint NOT NULL,
    head bigint NOT NULL,
    namespace text NOT NULL COLLATE pg_catalog."C",
    execution_id text NOT NULL COLLATE pg_catalog."C",
    incarnation bigint NOT NULL,
    chain bigint NOT NULL,
    workflow text NOT NULL,
    key text NOT NULL COLLATE pg_catalog."C",
    show text NOT NULL,
    schema text NOT NULL,
    by text NOT NULL,
    problem text,
    status text NOT NULL,
    requested_at bigint NOT NULL,
    expires_at bigint,
    closed_at bigint,
    decision text,
    decided_by text,
    batch_id text,
    groups text,
    not_by text
);
ALTER TABLE event_store.approvals ALTER COLUMN number ADD GENERATED ALWAYS AS IDENTITY (
    SEQUENCE NAME event_store.approvals_number_seq
    START WITH 1
    INCREMENT BY 1
    NO MINVALUE
    NO MAXVALUE
    CACHE 1
);
CREATE TABLE event_store.audit_cursors (
    lane text NOT NULL COLLATE pg_catalog."C",
    head bigint NOT NULL
);
CREATE TABLE event_store.audits (
    head bigint NOT NULL,
    version bigint NOT NULL,
    incarnation bigint,
    is_live boolean NOT NULL,
    seq bigint NOT NULL,
    digest text NOT NULL,
    progress text,
    waits text,
    findings text,
    accepted text
);
CREATE TABLE event_store.lane_changes (
    id bigint NOT NULL,
    place text NOT NULL COLLATE pg_catalog."C",
    "group" text NOT NULL COLLATE pg_catalog."C",
    priority integer NOT NULL,
    freed_at bigint
)
WITH (autovacuum_vacuum_scale_factor='0', autovacuum_vacuum_threshold='2000');
CREATE TABLE event_store.queues (
    namespace text NOT NULL COLLATE pg_catalog."C",
    name text NOT NULL COLLATE pg_catalog."C",
    paused boolean DEFAULT false NOT NULL,
    paused_at bigint,
    paused_by text,
    turn bigint DEFAULT 0 NOT NULL,
    total integer,
    full_until bigint DEFAULT 0 NOT NULL
);
CREATE VIEW event_store.backlog AS
 SELECT h.head,
    h.namespace,
    h.queue,
    h.status_at,
    h.lease_until,
    h.not_before,
    h.unfenced,
    h.unknown_tail,
    GREATEST(COALESCE(( SELECT
                CASE
                    WHEN queues.paused THEN '9223372036854775807'::bigint
                    WHEN (h.grant_hash IS NULL) THEN queues.full_until
                    ELSE NULL::bigint
                END AS "case"
           FROM event_store.queues
          WHERE ((queues.namespace = h.namespace) AND (queues.name = h.queue))), (0)::bigint),
        CASE
            WHEN ((h."group" IS NULL) OR (h.grant_hash IS NOT NULL) OR (( SELECT 1
               FROM event_store.lanes
              WHERE ((lanes.place = ((h.namespace || '/'::text) || h.queue)) AND (lanes."group" = h."group") AND (lanes.due_at IS NULL) AND (lanes.is_new = ((h.lease_ms IS NULL) AND (h.shares_slot IS NULL))))
             LIMIT 1) IS NULL)) THEN (0)::bigint
            ELSE COALESCE(( SELECT (min(lane_changes.freed_at) + 5000)
               FROM event_store.lane_changes
              WHERE ((lane_changes."group" = h."group") AND (lane_changes.place = ((h.namespace || '/'::text) || h.queue)))), '9223372036854775807'::bigint)
        END) AS limited_until
   FROM event_store.heads h
  WHERE ((h.status = ANY (ARRAY['pending'::text, 'running'::text])) AND (h.queue IS NOT NULL));
CREATE TABLE event_store.blobs (
    head bigint NOT NULL,
    ref text NOT NULL COLLATE pg_catalog."C",
    fence bigint NOT NULL,
    digest text NOT NULL,
    bytes bytea NOT NULL
);
CREATE TABLE event_store.budget_waits (
    namespace text NOT NULL COLLATE pg_catalog."C",
    budget_id text NOT NULL COLLATE pg_catalog."C",
    incarnation bigint NOT NULL,
    raises boolean NOT NULL,
    park_seq bigint NOT NULL,
    amount double precision NOT NULL,
    since bigint NOT NULL
);
CREATE TABLE event_store.budgets (
    namespace text NOT NULL COLLATE pg_catalog."C",
    id text NOT NULL COLLATE pg_catalog."C",
    name text COLLATE pg_catalog."C",
    key text,
    unit text NOT NULL,
    execution_id text,
    declared text NOT NULL,
    override text,
    charged text NOT NULL,
    free double precision NOT NULL,
    is_watched boolean NOT NULL,
    root bigint,
    check_at bigint
);
CREATE TABLE event_store.descriptions (
    namespace text NOT NULL COLLATE pg_catalog."C",
    queue text NOT NULL COLLATE pg_catalog."C",
    workflow text NOT NULL COLLATE pg_catalog."C",
    code_version text NOT NULL COLLATE pg_catalog."C",
    description text,
    input_schema text,
    result_schema text
);
ALTER TABLE event_store.edges ALTER COLUMN edge ADD GENERATED ALWAYS AS IDENTITY (
    SEQUENCE NAME event_store.edges_edge_seq
    START WITH 1
    INCREMENT BY 1
    NO MINVALUE
    NO MAXVALUE
    CACHE 1
);
CREATE TABLE event_store.firings (
    schedule bigint NOT NULL,
    number bigint NOT NULL,
    "time" bigint NOT NULL,
    last_time bigint,
    at bigint NOT NULL,
    cause text NOT NULL,
    outcome text NOT NULL,
    execution_id text,
    found text
);
CREATE TABLE event_store.grants (
    head bigint NOT NULL,
    token bigint NOT NULL,
    rule text NOT NULL,
    owner text,
    at bigint NOT NULL
);
ALTER TABLE event_store.heads ALTER COLUMN head ADD GENERATED BY DEFAULT AS IDENTITY (
    SEQUENCE NAME event_store.heads_head_seq
    START WITH 1
    INCREMENT BY 1
    NO MINVALUE
    NO MAXVALUE
    CACHE 1
);
ALTER TABLE event_store.lane_changes ALTER COLUMN id ADD GENERATED ALWAYS AS IDENTITY (
    SEQUENCE NAME event_store.lane_changes_id_seq
    START WITH 1
    INCREMENT BY 1
    NO MINVALUE
    NO MAXVALUE
    CACHE 1
);
CREATE TABLE event_store.large_values (
    namespace text NOT NULL COLLATE pg_catalog."C",
    digest text NOT NULL COLLATE pg_catalog."C",
    bytes bytea NOT NULL,
    unused_since bigint,
    stored_again_at bigint,
    never_used boolean
);
CREATE TABLE event_store.leader_leases (
    name text NOT NULL COLLATE pg_catalog."C",
    owner text,
    term bigint NOT NULL,
    until bigint,
    last_run bigint,
    ttl_ms bigint
);
CREATE TABLE event_store.limits (
    id bigint NOT NULL,
    namespace text NOT NULL COLLATE pg_catalog."C",
    queue text NOT NULL COLLATE pg_catalog."C",
    "group" text NOT NULL COLLATE pg_catalog."C",
    workflow text COLLATE pg_catalog."C",
    running integer,
    open integer,
    weight integer,
    set_by text,
    set_at bigint NOT NULL,
    total integer
);
ALTER TABLE event_store.limits ALTER COLUMN id ADD GENERATED ALWAYS AS IDENTITY (
    SEQUENCE NAME event_store.limits_id_seq
    START WITH 1
    INCREMENT BY 1
    NO MINVALUE
    NO MAXVALUE
    CACHE 1
);
CREATE TABLE event_store.metas (
    head bigint NOT NULL,
    version bigint NOT NULL,
    fence bigint NOT NULL,
    meta text NOT NULL,
    name text COLLATE pg_catalog."C",
    tags text[] NOT NULL,
    state text COLLATE pg_catalog."C"
);
CREATE TABLE event_store.namespaces (
    name text NOT NULL COLLATE pg_catalog."C",
    limits text,
    paused boolean DEFAULT false NOT NULL
);
CREATE TABLE event_store.nodes (
    instance text NOT NULL COLLATE pg_catalog."C",
    role text NOT NULL,
    version text NOT NULL,
    features text[] NOT NULL,
    seen_at bigint NOT NULL
);
CREATE TABLE event_store.outbox (
    id bigint NOT NULL,
    head bigint NOT NULL,
    topic text NOT NULL,
    key text NOT NULL,
    body text NOT NULL,
    traceparent text,
    created_at bigint NOT NULL,
    attempts integer DEFAULT 0 NOT NULL,
    dead_at bigint
)
WITH (autovacuum_vacuum_scale_factor='0', autovacuum_vacuum_threshold='2000');
ALTER TABLE event_store.outbox ALTER COLUMN id ADD GENERATED ALWAYS AS IDENTITY (
    SEQUENCE NAME event_store.outbox_id_seq
    START WITH 1
    INCREMENT BY 1
    NO MINVALUE
    NO MAXVALUE
    CACHE 1
);
CREATE TABLE event_store.past_messages (
    namespace text NOT NULL COLLATE pg_catalog."C",
    chain bigint NOT NULL,
    incarnation bigint NOT NULL,
    digest text,
    message_id text NOT NULL COLLATE pg_catalog."C",
    inbox_seq bigint NOT NULL,
    name text NOT NULL COLLATE pg_catalog."C",
    key text COLLATE pg_catalog."C",
    sender text,
    resumed boolean NOT NULL,
    consumed_at bigint NOT NULL,
    reply_status text,
    reply text,
    reply_types text
);
CREATE TABLE event_store.pins (
    head bigint NOT NULL,
    owner text NOT NULL COLLATE pg_catalog."C",
    reason text NOT NULL,
    expiry bigint
);
CREATE TABLE event_store.placements (
    namespace text NOT NULL COLLATE pg_catalog."C",
    shard text NOT NULL COLLATE pg_catalog."C"
);
CREATE TABLE event_store.polls (
    namespace text NOT NULL COLLATE pg_catalog."C",
    queue text NOT NULL COLLATE pg_catalog."C",
    workflow text NOT NULL COLLATE pg_catalog."C",
    worker text NOT NULL COLLATE pg_catalog."C",
    seen_at bigint NOT NULL,
    replay integer,
    quarantine_seen_at bigint
);
CREATE TABLE event_store.refusals (
    refusal bigint NOT NULL,
    head bigint NOT NULL,
    token bigint NOT NULL,
    surface text NOT NULL COLLATE pg_catalog."C",
    code text NOT NULL,
    current_token bigint NOT NULL,
    count bigint NOT NULL,
    first_at bigint NOT NULL,
    last_at bigint NOT NULL
);
ALTER TABLE event_store.refusals ALTER COLUMN refusal ADD GENERATED BY DEFAULT AS IDENTITY (
    SEQUENCE NAME event_store.refusals_refusal_seq
    START WITH 1
    INCREMENT BY 1
    NO MINVALUE
    NO MAXVALUE
    CACHE 1
);
CREATE TABLE event_store.repairs (
    repair bigint NOT NULL,
    head bigint NOT NULL,
    at bigint NOT NULL,
    actor text,
    findings text NOT NULL,
    old_values text,
    reason text
);
ALTER TABLE event_store.repairs ALTER COLUMN repair ADD GENERATED ALWAYS AS IDENTITY (
    SEQUENCE NAME event_store.repairs_repair_seq
    START WITH 1
    INCREMENT BY 1
    NO MINVALUE
    NO MAXVALUE
    CACHE 1
);
CREATE TABLE event_store.reports (
    number bigint NOT NULL,
    head bigint NOT NULL,
    step text NOT NULL COLLATE pg_catalog."C",
    start bigint NOT NULL,
    "values" text NOT NULL,
    fence bigint NOT NULL,
    reported_at bigint
);
ALTER TABLE event_store.reports ALTER COLUMN number ADD GENERATED ALWAYS AS IDENTITY (
    SEQUENCE NAME event_store.reports_number_seq
    START WITH 1
    INCREMENT BY 1
    NO MINVALUE
    NO MAXVALUE
    CACHE 1
);
CREATE TABLE event_store.reservations (
    namespace text NOT NULL COLLATE pg_catalog."C",
    budget_id text NOT NULL COLLATE pg_catalog."C",
    incarnation bigint NOT NULL,
    token bigint NOT NULL,
    reservation bigint NOT NULL,
    amount text NOT NULL
);
CREATE TABLE event_store.restores (
    epoch bigint NOT NULL,
    reason text NOT NULL,
    actor text NOT NULL,
    at bigint NOT NULL
);
CREATE TABLE event_store.rollouts (
    namespace text NOT NULL COLLATE pg_catalog."C",
    queue text NOT NULL COLLATE pg_catalog."C",
    workflow text NOT NULL COLLATE pg_catalog."C",
    current text NOT NULL COLLATE pg_catalog."C",
    candidate text COLLATE pg_catalog."C",
    percent integer NOT NULL,
    previous text COLLATE pg_catalog."C",
    chosen_at bigint NOT NULL,
    chosen_by text
);
CREATE TABLE event_store.schedules (
    namespace text NOT NULL COLLATE pg_catalog."C",
    name text NOT NULL COLLATE pg_catalog."C",
    incarnation bigint NOT NULL,
    revision bigint NOT NULL,
    cron text,
    zone text,
    every_ms bigint,
    spread_ms bigint NOT NULL,
    overlap text NOT NULL,
    catch_up text NOT NULL,
    start text NOT NULL,
    created_at bigint NOT NULL,
    changed_by text,
    paused boolean NOT NULL,
    note text,
    fault text,
    next_at bigint,
    look_at bigint,
    decided_at bigint NOT NULL,
    trouble_at bigint,
    last_firing bigint NOT NULL,
    last_id text,
    last_is_backfill boolean NOT NULL,
    held_since bigint,
    skips bigint NOT NULL,
    catching_up_until bigint,
    backfill_at bigint,
    backfill_since bigint,
    backfill_until bigint,
    backfill_at_once boolean NOT NULL,
    declared_since bigint,
    declared_until bigint,
    input text NOT NULL,
    types text,
    start_within_ms bigint,
    next_offset_s bigint,
    yielded_id text,
    overlapped_ids text,
    CONSTRAINT schedules_catch_up_check CHECK ((catch_up = ANY (ARRAY['latest'::text, 'all'::text, 'none'::text]))),
    CONSTRAINT schedules_overlap_check CHECK ((overlap = ANY (ARRAY['skip'::text, 'wait'::text, 'cancel'::text, 'allow'::text])))
);
CREATE TABLE event_store.shards (
    name text NOT NULL COLLATE pg_catalog."C",
    url text NOT NULL,
    is_own boolean NOT NULL
);
CREATE VIEW event_store.slots AS
 SELECT heads.head,
    ((heads.namespace || '/'::text) || heads.queue) AS place,
    heads."group",
    (((heads.status = 'running'::text) AND (heads.grant_hash IS NOT NULL)))::integer AS running,
    ((heads.shares_slot IS NULL))::integer AS open
   FROM event_store.heads
  WHERE ((heads."group" IS NOT NULL) AND (heads.lease_ms IS NOT NULL) AND (heads.status = ANY (ARRAY['pending'::text, 'running'::text, 'parked'::text])));
CREATE TABLE event_store.splits (
    shard text NOT NULL COLLATE pg_catalog."C",
    id text NOT NULL,
    source text NOT NULL,
    namespaces text[] NOT NULL,
    stage text NOT NULL,
    epoch bigint,
    mark text,
    heir text
);
CREATE TABLE event_store.store (
    one boolean DEFAULT true NOT NULL,
    epoch bigint NOT NULL,
    features text[] NOT NULL,
    system_identifier bigint,
    timeline bigint,
    server_started_at timestamp with time zone,
    kept_off text[] DEFAULT '{}'::text[] NOT NULL,
    CONSTRAINT store_one_check CHECK (one)
);
CREATE TABLE event_store.tallies (
    width bigint NOT NULL,
    namespace text NOT NULL COLLATE pg_catalog."C",
    workflow text NOT NULL COLLATE pg_catalog."C",
    at bigint NOT NULL,
    measure text NOT NULL COLLATE pg_catalog."C",
    least_ms bigint NOT NULL,
    number bigint NOT NULL,
    total_ms bigint NOT NULL
);
CREATE TABLE event_store.tally_cursor (
    one boolean DEFAULT true NOT NULL,
    counted_until bigint NOT NULL,
    backlogs text NOT NULL,
    round text NOT NULL,
    CONSTRAINT tally_cursor_one_check CHECK (one)
);
CREATE TABLE event_store.troubles (
    head bigint NOT NULL,
    incarnation bigint NOT NULL,
    seq bigint NOT NULL,
    namespace text NOT NULL COLLATE pg_catalog."C",
    cause text COLLATE pg_catalog."C",
    workflow text COLLATE pg_catalog."C",
    status text COLLATE pg_catalog."C",
    at bigint,
    is_child boolean,
    origin text
);
CREATE SEQUENCE event_store.turns
    START WITH 1
    INCREMENT BY 1
    NO MINVALUE
    NO MAXVALUE
    CACHE 1;
CREATE TABLE event_store.value_uses (
    head bigint NOT NULL,
    namespace text NOT NULL COLLATE pg_catalog."C",
    digest text NOT NULL COLLATE pg_catalog."C"
);
CREATE TABLE event_store.versions (
    namespace text NOT NULL COLLATE pg_catalog."C",
    queue text NOT NULL COLLATE pg_catalog."C",
    workflow text NOT NULL COLLATE pg_catalog."C",
    code_version text NOT NULL COLLATE pg_catalog."C",
    first_seen_at bigint NOT NULL
);
CREATE VIEW event_store.waiting AS
 SELECT heads.head,
    heads.incarnation,
    heads.token,
    ((heads.namespace || '/'::text) || heads.queue) AS place,
    COALESCE(heads."group", ''::text) AS "group",
    hashtextextended(((heads.workflow || '@'::text) || heads.code_version), (((((((heads.replay * 1024) + COALESCE(heads.priority, 0)) * 8) + (((heads.quarantined_at IS NOT NULL))::integer * 4)) + ((((heads.lease_ms IS NULL) AND (heads.shares_slot IS NULL)))::integer * 2)) + ((heads.not_before IS NOT NULL))::integer))::bigint) AS track,
    COALESCE(heads.not_before, heads.created_at) AS at,
    heads.not_before,
    ((heads.workflow || '@'::text) || heads.code_version) AS workflow,
    heads.replay,
    (heads.quarantined_at IS NOT NULL) AS quarantined,
    COALESCE(heads.priority, 0) AS priority,
    ((heads.lease_ms IS NULL) AND (heads.shares_slot IS NULL)) AS is_new
   FROM event_store.heads
  WHERE ((heads.status = ANY (ARRAY['pending'::text, 'running'::text])) AND (heads.queue IS NOT NULL) AND (heads.grant_hash IS NULL) AND (NOT heads.unknown_tail) AND ((heads."group" IS NOT NULL) OR (heads.priority IS NOT NULL)));
CREATE TABLE loom.migrations (
    schema text NOT NULL,
    number integer NOT NULL,
    name text NOT NULL,
    checksum text NOT NULL,
    applied_at timestamp with time zone DEFAULT clock_timestamp() NOT NULL
);
CREATE TABLE retention.archive_copies (
    batch text NOT NULL,
    incarnation bigint NOT NULL,
    namespace text NOT NULL,
    execution_id text,
    root bigint,
    subject text,
    created_at bigint NOT NULL,
    frames text NOT NULL,
    digests text NOT NULL,
    objects text NOT NULL,
    is_condemned boolean NOT NULL
);
CREATE TABLE retention.archives (
    incarnation bigint NOT NULL,
    namespace text NOT NULL,
    execution_id text NOT NULL,
    last_seq bigint NOT NULL,
    archived_at bigint NOT NULL,
    manifest text NOT NULL,
    batch text
);
CREATE TABLE retention.erasure_notes (
    erasure text NOT NULL,
    kind text NOT NULL,
    name text NOT NULL,
    gone_at bigint
);
CREATE TABLE retention.erasures (
    id text NOT NULL,
    namespace text NOT NULL,
    subject text,
    requested_at bigint NOT NULL,
    receipt text NOT NULL,
    number bigint,
    look_at bigint,
    pause_ms bigint NOT NULL
);
CREATE TABLE retention.installation (
    name text NOT NULL
);
CREATE TABLE retention.new_batches (
    batch text NOT NULL,
    objects integer NOT NULL,
    begun_at bigint NOT NULL,
    closed boolean NOT NULL
);
CREATE TABLE retention.policies (
    namespace text NOT NULL,
    keep text NOT NULL
);
CREATE TABLE retention.searched_batches (
    batch text NOT NULL,
    searched_at bigint NOT NULL,
    fault text
);
CREATE TABLE retention.sweeps (
    started_at bigint NOT NULL,
    dry_run boolean NOT NULL,
    report text NOT NULL,
    number integer DEFAULT 0 NOT NULL
);
CREATE TABLE timers.timers (
    namespace text NOT NULL,
    execution_id text NOT NULL,
    incarnation bigint NOT NULL,
    park_seq bigint NOT NULL,
    wait_id text NOT NULL,
    kind text NOT NULL,
    wake_at bigint NOT NULL,
    attempt integer DEFAULT 0 NOT NULL,
    claim text,
    claimed_until bigint DEFAULT 0 NOT NULL,
    traceparent text,
    made_at bigint DEFAULT 0 NOT NULL
);
INSERT INTO event_store.approvals OVERRIDING SYSTEM VALUE VALUES
	(1, 21, 'conformance', 'dump-2a98286bcae2', 2507908525740364322, 2507908525740364322, 'conformance', 'refund', 'null', '{}', '[]', NULL, 'open', 1798769045395, NULL, NULL, NULL, NULL, NULL, NULL, NULL);
INSERT INTO event_store.audit_cursors VALUES
	('all', 2);
INSERT INTO event_store.audits VALUES
	(1, 1, 1190702955218186166, true, 1, '34dacb0e921ab01413cef03ca0de96173c95c55978be6ac8b48a51bbe9377d09', '{"port_version":19,"fold":{"last_seq":1},"digest":"34dacb0e921ab01413cef03ca0de96173c95c55978be6ac8b48a51bbe9377d09","size":116,"workflow":"conformance"}', NULL, NULL, NULL),
	(2, 1, 3698184606427440294, true, 1, 'a0d3bbebe5cb6ce6b2e035075f55dde00af35a9483030fa8ebce1b332e559004', '{"port_version":19,"fold":{"last_seq":1},"digest":"a0d3bbebe5cb6ce6b2e035075f55dde00af35a9483030fa8ebce1b332e559004","size":100,"workflow":"conformance"}', NULL, NULL, NULL),
	(22, 1, 8126578839342100293, true, 2, 'bae3c1525127037e86b7d137c1dff3c9ce1a3056573f30622472e3c22e6cddc8', '{"port_version":19,"fold":{"status":"parked","last_seq":2,"park_seq":2,"greatest_fence":"4294967297"},"digest":"bae3c1525127037e86b7d137c1dff3c9ce1a3056573f30622472e3c22e6cddc8","size":215,"has_begun":true,"workflow":"conformance"}', '[{"id":"timer","timer":{"wake_at":1798769045392,"delay_ms":null}}]', NULL, NULL);
INSERT INTO event_store.blobs VALUES
	(5, 'turns/1', 4294967297, '40aff2e9d2d8922e47afd4648e6967497158785fbd1da870e7110266bf944880', '\x000102030405060708090a0b0c0d0e0f101112131415161718191a1b1c1d1e1f202122232425262728292a2b2c2d2e2f303132333435363738393a3b3c3d3e3f404142434445464748494a4b4c4d4e4f505152535455565758595a5b5c5d5e5f606162636465666768696a6b6c6d6e6f707172737475767778797a7b7c7d7e7f808182838485868788898a8b8c8d8e8f909192939495969798999a9b9c9d9e9fa0a1a2a3a4a5a6a7a8a9aaabacadaeafb0b1b2b3b4b5b6b7b8b9babbbcbdbebfc0c1c2c3c4c5c6c7c8c9cacbcccdcecfd0d1d2d3d4d5d6d7d8d9dadbdcdddedfe0e1e2e3e4e5e6e7e8e9eaebecedeeeff0f1f2f3f4f5f6f7f8f9fafbfcfdfeff');
INSERT INTO event_store.budget_waits VALUES
	('conformance', '5641abf52f48bae562ff8c8d5dc9b7dc', 3670440983947476681, false, 2, 5, 1798769045448);
INSERT INTO event_store.budgets VALUES
	('conformance', '5641abf52f48bae562ff8c8d5dc9b7dc', 'budget-c616fd747e10', 'acme', 'usd', NULL, '10', NULL, '7.5', 2.5, false, NULL, NULL);
INSERT INTO event_store.descriptions VALUES
	('dumped', 'q', 'conformance', '0', 'Does nothing.', NULL, NULL);
INSERT INTO event_store.edges OVERRIDING SYSTEM VALUE VALUES
	(2, 5, 6650453837104830465, 'open', 'conformance', 'dump-64361b0c843a~c23egdbrnjhiy2teuy2mp6mtr2d', 3717795985996554100, 'open', NULL, 'cancel', 'chain', false, NULL, 'conformance@0', '74234e98afe7498fb5daf1f36ac2d78acc339464f950703b8c019892f982b90b', false, false, NULL, false, NULL),
	(1, 5, 6650453837104830465, 'done', 'conformance', 'dump-64361b0c843a~cq3vdzdonm2h42cj7jcrq44s6xp', 3745741244844225734, 'completed', '{"paid":3}', 'cancel', 'chain', false, NULL, 'conformance@0', '74234e98afe7498fb5daf1f36ac2d78acc339464f950703b8c019892f982b90b', false, false, NULL, false, NULL),
	(3, 19, 8903778315137183570, 'kept', 'conformance', 'dump-f96cc2b67960~c4jbexxfdnfc5agsrtunut7phht', 8559925134162269986, 'open', NULL, 'cancel', 'chain', false, NULL, 'conformance@0', '74234e98afe7498fb5daf1f36ac2d78acc339464f950703b8c019892f982b90b', false, false, NULL, NULL, NULL);
INSERT INTO event_store.events VALUES
	(1, 1, 'EXECUTION_STARTED', '{"workflow":"conformance","code_version":"0","queue":"queue-f0832481a95f","input":null,"parent":null,"cancel":false}', NULL, 0, true, NULL, NULL, 'key-63079edc957e', '943dc641c577af49df6b91418a8cece0a4553d4941cf05ecf5eb992086bb44be', NULL, 1798769044854, NULL),
	(2, 1, 'EXECUTION_STARTED', '{"workflow":"conformance","code_version":"0","queue":null,"input":null,"parent":null,"cancel":false}', NULL, 0, true, NULL, NULL, 'key-17bc17141394', 'a267be51e8a8101e17a2df59cb820bc2678206bcfce50e2f2939842c34be9353', NULL, 1798769044866, NULL),
	(3, 1, 'EXECUTION_STARTED', '{"workflow":"conformance","code_version":"0","queue":"queue-8406fdfeff98","input":null,"parent":null,"cancel":false}', NULL, 0, true, NULL, NULL, 'key-e39668e09219', '9c03e8a137223b0770875bc4ac72b47c0dc94ccd873b23006205b5f99df4f9c9', NULL, 1798769044885, NULL),
	(4, 1, 'EXECUTION_STARTED', '{"workflow":"conformance","code_version":"0","queue":"queue-8406fdfeff98","input":null,"parent":null,"cancel":false}', NULL, 0, true, NULL, NULL, 'key-eb942a937ba2', 'aeab7fe675a0a15f146208d615d8ea3670e4edd017d7cafd1f249f151a7efc60', NULL, 1798769044927, NULL),
	(5, 1, 'EXECUTION_STARTED', '{"workflow":"conformance","code_version":"0","queue":"queue-f0832481a95f","input":null,"parent":null,"cancel":false}', NULL, 0, true, NULL, NULL, 'key-c41418fb3f9d', 'a206eb84c8214a83a5af09beec255a0998ef89b45f6aea2f3d4bb212708a68a3', NULL, 1798769044938, NULL),
	(5, 2, 'loaded', '{"loom.value":"8dd8c429f56aeaccae1c540f78a366e07f80c0a73bb128291b6bca3ba349abc9","bytes":7}', NULL, 4294967297, false, NULL, NULL, 'key-6d10b5f15ae8', 'a24cb9c29a4a7e4d364a7d681177c9734c4e6002c0081d183ef78c9d845c728b', NULL, 1798769044998, NULL),
	(6, 1, 'EXECUTION_STARTED', '{"workflow":"conformance","code_version":"0","queue":"queue-f0832481a95f","input":null,"parent":{"namespace":"conformance","execution_id":"dump-64361b0c843a","incarnation":"6650453837104830465","key":"done"},"cancel":false,"by_name":true}', NULL, 0, true, NULL, NULL, NULL, NULL, NULL, 1798769045026, NULL),
	(5, 3, 'CHILD_STARTED', '{"key":"done","child":{"namespace":"conformance","execution_id":"dump-64361b0c843a~cq3vdzdonm2h42cj7jcrq44s6xp","incarnation":"3745741244844225734"},"workflow":"conformance","attached":false}', NULL, 4294967297, true, NULL, NULL, 'key-8f2d71e65c8e', '12787cd64e8a2c18b1162fc0200a5b2151cce6178d3630ec7aad5b4dd29853f6', NULL, 1798769045026, NULL),
	(7, 1, 'EXECUTION_STARTED', '{"workflow":"conformance","code_version":"0","queue":"queue-f0832481a95f","input":null,"parent":{"namespace":"conformance","execution_id":"dump-64361b0c843a","incarnation":"6650453837104830465","key":"open"},"cancel":false,"by_name":true}', NULL, 0, true, NULL, NULL, NULL, NULL, NULL, 1798769045049, NULL),
	(5, 4, 'CHILD_STARTED', '{"key":"open","child":{"namespace":"conformance","execution_id":"dump-64361b0c843a~c23egdbrnjhiy2teuy2mp6mtr2d","incarnation":"3717795985996554100"},"workflow":"conformance","attached":false}', NULL, 4294967297, true, NULL, NULL, 'key-89333f4534f4', 'bf730e9715b66ae3210e7e15b437eef398333c961b1f4aaf460967913dd6375f', NULL, 1798769045049, NULL),
	(6, 2, 'EXECUTION_COMPLETED', '{"paid":3}', NULL, 4294967297, true, NULL, NULL, 'key-dfefd6363844', '24d99cd318503f7d13cd7afb8536e6ca940d6b07194b9de32aa862df4c64ada8', NULL, 1798769045071, NULL),
	(5, 5, 'EXECUTION_SUSPENDED', '{"waits":[{"id":"open","child":{"key":"open"}},{"id":"mail","message":{"name":"mail","key":"k"}}],"seen_cancel_seq":null}', NULL, 4294967297, true, NULL, NULL, 'key-37520965417e', '81aa1648b9b502e22b122b073d0f99001fcc5cddc1c6ef1aecaf6270281b957b', NULL, 1798769045117, NULL),
	(8, 1, 'EXECUTION_STARTED', '{"workflow":"conformance","code_version":"0","queue":"queue-f0832481a95f","input":null,"parent":null,"cancel":false}', NULL, 0, true, NULL, NULL, 'key-1a8682028be9', '897d4e6fb6ebf855b0b78cabe69a8651103b19a0044c7a44369d595fb1e226f4', NULL, 1798769045147, NULL),
	(8, 2, 'EXECUTION_SUSPENDED', '{"waits":[{"id":"mail","message":{"name":"mail","key":null}}],"seen_cancel_seq":null}', NULL, 4294967297, true, NULL, NULL, 'key-bd32ac072e1d', '332f4481044e4eb5384d0c745ce0092f25e3d48f4954fca0a78c511d518ca7ab', NULL, 1798769045157, NULL),
	(8, 3, 'MESSAGE_CONSUMED', '{"message_id":"message-ae9c48c8e929","name":"mail","key":null,"payload":{"text":"é\\u0000"},"wait":"mail"}', NULL, 4294967298, true, NULL, NULL, NULL, NULL, NULL, 1798769045159, NULL),
	(8, 4, 'EXECUTION_RESUMED', '{"wait":"mail","keys":null,"by":"send"}', NULL, 4294967298, true, NULL, 2, NULL, NULL, NULL, 1798769045159, NULL),
	(9, 1, 'EXECUTION_STARTED', '{"workflow":"conformance","code_version":"0","queue":"queue-f0832481a95f","input":null,"parent":null,"cancel":false}', NULL, 0, true, NULL, NULL, 'key-be3972442533', '060056524241ecd8f8dc3d11aa108db5701daf94182125999338ff45465c89de', NULL, 1798769045165, NULL),
	(9, 2, 'EXECUTION_SUSPENDED', '{"waits":[{"id":"timer","timer":{"wake_at":1798772645168,"delay_ms":null}}],"seen_cancel_seq":null}', NULL, 4294967297, true, NULL, NULL, 'key-701845bb0d36', 'd51d04e4cdaa6ff3c0e83d5994dd0883c15bf7ee1b8374fcc6654958504e2d60', NULL, 1798769045168, NULL),
	(9, 3, 'EXECUTION_CANCEL_REQUESTED', '{"by":"request","reason":null}', NULL, 4294967297, true, NULL, NULL, NULL, NULL, NULL, 1798769045175, NULL),
	(9, 4, 'EXECUTION_RESUMED', '{"wait":null,"keys":null,"by":"cancel"}', NULL, 4294967298, true, NULL, 2, NULL, NULL, NULL, 1798769045175, NULL),
	(10, 1, 'EXECUTION_STARTED', '{"workflow":"conformance","code_version":"0","queue":"queue-f0832481a95f","input":null,"parent":null,"cancel":false}', NULL, 0, true, NULL, NULL, 'key-1ab000f4a26d', 'd4444ba244a51e38b8dcddba1cd266e2483e37289d3ff8a085ca9b2b1800eb1d', NULL, 1798769045179, NULL),
	(10, 2, 'EXECUTION_COMPLETED', 'null', NULL, 4294967297, true, NULL, NULL, 'key-89b84a785eb5', 'cc3d2f5c1a143a10ee7c792d33a239fdd2efc802b7c2af1bb0a99fa4a4badf6b', NULL, 1798769045185, NULL),
	(11, 1, 'EXECUTION_STARTED', '{"workflow":"conformance","code_version":"0","queue":"queue-f0832481a95f","input":null,"parent":null,"cancel":false}', NULL, 0, true, NULL, NULL, 'key-3389f222e8f2', '2fd7095c293c500bc58b610c5affd20dc3f6a9dbced4152e00d0077613d08200', NULL, 1798769045186, NULL),
	(11, 2, 'EXECUTION_FAILED', 'null', NULL, 4294967297, true, NULL, NULL, 'key-4c5773c5b1b5', 'b5e2aa5cd40bc2765a04f4a61aa5dd67cbcccec2b9f6b47e69e81a200c5230e7', NULL, 1798769045193, NULL),
	(12, 1, 'EXECUTION_STARTED', '{"workflow":"conformance","code_version":"0","queue":"queue-f0832481a95f","input":null,"parent":null,"cancel":false}', NULL, 0, true, NULL, NULL, 'key-4690925c4fe6', 'e260a113d6e7b60071db3203d4184dcb7a03cea1abe4592abc827bc70b0755b0', NULL, 1798769045196, NULL),
	(12, 2, 'EXECUTION_CANCEL_REQUESTED', '{"by":"request","reason":null}', NULL, 4294967297, true, NULL, NULL, NULL, NULL, NULL, 1798769045203, NULL),
	(12, 3, 'EXECUTION_CANCELLED', '{"by":"request","reason":null,"detail":null}', NULL, 4294967297, true, NULL, NULL, 'key-568aa602a4a7', '7d55ef769836526104a52b4b1f2e425ee71868caa34ceac96c305b86b358d472', NULL, 1798769045212, NULL),
	(13, 1, 'EXECUTION_STARTED', '{"workflow":"conformance","code_version":"0","queue":"queue-f0832481a95f","input":null,"parent":null,"cancel":false}', NULL, 0, true, NULL, NULL, 'key-5c9efff4750b', 'cf2de1610f2123fd552983f737ab6606dc0d23f772fcd22e7c31f755e3acacd8', NULL, 1798769045216, NULL),
	(13, 2, 'EXECUTION_COMPLETED', 'null', NULL, 4294967297, true, NULL, NULL, 'key-dfb09f814e44', '90fef3d6f564f443f6f0fc8b51a75763a73e44066b57e11c8462fc3d97299c44', NULL, 1798769045225, NULL),
	(15, 1, 'EXECUTION_STARTED', '{"workflow":"conformance","code_version":"0","queue":"serial","input":null,"parent":null,"cancel":false,"by_name":true}', NULL, 0, true, NULL, NULL, 'first', 'ee372e06c32c0af7a66b5aa436711fc1c8eb383035e553a7a907f32c37ffe062', NULL, 1798769045252, NULL),
	(15, 2, 'EXECUTION_CANCELLED', '{"by":"request","reason":"a later start has replaced it","detail":null}', NULL, 0, true, NULL, NULL, NULL, NULL, NULL, 1798769045261, NULL),
	(16, 1, 'EXECUTION_STARTED', '{"workflow":"conformance","code_version":"0","queue":"serial","input":null,"parent":null,"cancel":false,"by_name":true}', NULL, 0, true, NULL, NULL, 'replacement', 'ee372e06c32c0af7a66b5aa436711fc1c8eb383035e553a7a907f32c37ffe062', NULL, 1798769045261, NULL),
	(17, 1, 'EXECUTION_STARTED', '{"workflow":"conformance","code_version":"0","queue":"queue-f0832481a95f","input":null,"parent":null,"cancel":false}', NULL, 0, true, NULL, NULL, 'key-5b99beae701b', 'fb558e9468ebf5e4aacee80ddadf8b1a7d98bc515c444806f892f28c4f1033c9', NULL, 1798769045276, NULL),
	(18, 1, 'EXECUTION_STARTED', '{"workflow":"conformance","code_version":"0","queue":"queue-f0832481a95f","input":null,"parent":{"namespace":"conformance","execution_id":"dump-f96cc2b67960","incarnation":"59816453938451683","key":"kept"},"cancel":false,"by_name":true}', NULL, 0, true, NULL, NULL, NULL, NULL, NULL, 1798769045287, NULL),
	(17, 2, 'CHILD_STARTED', '{"key":"kept","child":{"namespace":"conformance","execution_id":"dump-f96cc2b67960~c4jbexxfdnfc5agsrtunut7phht","incarnation":"8559925134162269986"},"workflow":"conformance","attached":false}', NULL, 4294967297, true, NULL, NULL, 'key-ac0e46eaab26', 'a2431dcb24e3ff18f5537eb66444ec14baf6b222ea9640a98fa7c4c792fdeda4', NULL, 1798769045287, NULL),
	(17, 3, 'MESSAGE_CONSUMED', '{"message_id":"read","name":"mail","key":null,"payload":null,"wait":null}', NULL, 4294967297, true, NULL, NULL, 'key-6c42296a8093', 'ec52cc8de75c71915fd97eebe84abc0656b640892a21ffee1f60b8828b6a3914', NULL, 1798769045309, NULL),
	(17, 4, 'EXECUTION_CONTINUED', '{"next":{"namespace":"conformance","execution_id":"dump-f96cc2b67960","incarnation":"8903778315137183570"}}', NULL, 4294967297, true, NULL, NULL, 'key-6f7b651fdaef', '42b161847cd8db29dc71f6688ce3978e61b8df31ba077757f4f06ab528f65a7f', NULL, 1798769045327, NULL),
	(19, 1, 'EXECUTION_STARTED', '{"workflow":"conformance","code_version":"0","queue":"queue-f0832481a95f","input":null,"parent":null,"cancel":false}', NULL, 4294967297, true, NULL, NULL, 'start of the chain key-5b99beae701b', NULL, NULL, 1798769045327, NULL),
	(20, 1, 'EXECUTION_STARTED', '{"workflow":"conformance","code_version":"0","queue":"queue-f0832481a95f","input":null,"parent":null,"cancel":false}', NULL, 0, true, NULL, NULL, 'key-d4a49eb09590', 'b9b8269044d27e050c1ecd8411544d3c9960185b8fb6dc212b2fb3ed30b625f5', NULL, 1798769045345, NULL),
	(21, 1, 'EXECUTION_STARTED', '{"workflow":"conformance","code_version":"0","queue":"queue-f0832481a95f","input":null,"parent":null,"cancel":false}', NULL, 0, true, NULL, NULL, 'key-937bdcb0ccec', 'a4bcb16e498a25b5a14a0321a85b9335243f15b3360a706f97d6e4350d01404b', NULL, 1798769045384, NULL),
	(22, 1, 'EXECUTION_STARTED', '{"workflow":"conformance","code_version":"0","queue":"queue-f0832481a95f","input":null,"parent":null,"cancel":false}', NULL, 0, true, NULL, NULL, 'key-db63468f7e51', 'dc30a769d702df472fe36a97ec6c7cd57ac26945d93fae8005f90b6104e0f0cf', NULL, 1798769045387, NULL),
	(22, 2, 'EXECUTION_SUSPENDED', '{"waits":[{"id":"timer","timer":{"wake_at":1798769045392,"delay_ms":null}}],"seen_cancel_seq":null}', NULL, 4294967297, true, NULL, NULL, 'key-fe2719c55033', 'a6a4f4018f040c1d40f838eeb80ea94711d46f9746d088371d473efd0905e571', NULL, 1798769045392, NULL),
	(21, 2, 'EXECUTION_APPROVAL_REQUESTED', '{"key":"refund"}', NULL, 4294967297, true, NULL, NULL, 'key-665089052bd7', 'acf67838e2dd9b740798b8f198a4390793d623e7fdbe08413e60088c262e4f83', NULL, 1798769045395, NULL),
	(23, 1, 'EXECUTION_STARTED', '{"workflow":"conformance","code_version":"0","queue":"queue-f0832481a95f","input":null,"parent":null,"cancel":false}', NULL, 0, true, NULL, NULL, 'key-b5bd61e493a8', '518cd4fbcfbd3b1ec090194e01a73ab2f8c7ad1a33daf7357fa85fe32f3af5c7', NULL, 1798769045421, NULL),
	(23, 2, 'EXECUTION_SUSPENDED', '{"waits":[{"id":"~budget 5641abf52f48bae562ff8c8d5dc9b7dc 5 wait","timer":{"wake_at":null,"delay_ms":null}}],"seen_cancel_seq":null}', NULL, 4294967297, true, NULL, NULL, 'key-f4e846843dca', '0e10cbc4e134d825eb1613d95ec7f3de4a082e378e2ca37c5ad50ea6595f7a33', NULL, 1798769045448, NULL),
	(25, 1, 'EXECUTION_STARTED', '{"workflow":"conformance","code_version":"0","queue":"q","input":null,"parent":null,"cancel":false,"by_name":true,"schedule":{"name":"nightly","time":1798769045000,"offset_s":3600,"zone":"Europe/Berlin","rules":"VFppZjIAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAQAAAAEAAAAAAAAAVFppZjIAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAA8AAAABAAAABL/////b6Jh+P////+bDBdg/////5vV2vD/////nNmukP////+dpLWQ/////565kJD/////n4SXkP/////ICXGQ/////8znSxD/////zakXkP/////OokMQ/////8+SNBD/////0IIlEP/////RchYQ/////9G2lgD/////0li+gP/////SoU8Q/////9NjG5D/////1EsjkP/////VOdEg/////9Vn55D/////1ahzAP/////WKbQQ/////9csGhD/////2AmWEP/////ZAsGQ/////9npeBAAAAAAE01EEAAAAAAUM/qQAAAAABUj65AAAAAAFhPckAAAAAAXA82QAAAAABfzvpAAAAAAGOOvkAAAAAAZ06CQAAAAABrDkZAAAAAAG7y9EAAAAAAcrK4QAAAAAB2cnxAAAAAAHoyQEAAAAAAffIEQAAAAACBschAAAAAAIVxjEAAAAAAiTFQQAAAAACM8RRAAAAAAJCw2EAAAAAAlHCcQAAAAACYMGBAAAAAAJwVDkAAAAAAn9TSQAAAAACjlJZAAAAAAKdUWkAAAAAAqxQeQAAAAACu0+JAAAAAALKTpkAAAAAAtlNqQAAAAAC6Ey5AAAAAAL3S8kAAAAAAwZK2QAAAAADFd2RACAQIBAgECAQIBAgECAQMBAgECAQMBAgECAQIBAgECAQIBAgECAQIBAgECAQIBAgECAQIBAgECAQIBAgEAAAyIAAAAABwgAQQAAA4QAAkAACowAQ1MTVQAQ0VTVABDRVQAQ0VNVAAKQ0VULTFDRVNULE0zLjUuMCxNMTAuNS4wLzMK"}}', NULL, 0, true, NULL, NULL, NULL, NULL, NULL, 1798769045487, NULL);
INSERT INTO event_store.firings VALUES
	(7823013645956034602, 1, 1798769045000, NULL, 1798769045487, 'run', 'started', 'nightly~run-802d2278f2f1', NULL);
INSERT INTO event_store.grants VALUES
	(5, 4294967297, 'claim', 'owner-b1853c7dee2a', 1798769044957),
	(6, 4294967297, 'claim', 'owner-d246fa562821', 1798769045058),
	(8, 4294967297, 'claim', 'owner-86fc3cd057d6', 1798769045152),
	(9, 4294967297, 'claim', 'owner-0a50ebbc7f3d', 1798769045167),
	(10, 4294967297, 'claim', 'owner-92ad61b51111', 1798769045181),
	(11, 4294967297, 'claim', 'owner-294885bd65b6', 1798769045188),
	(12, 4294967297, 'claim', 'owner-1f2e7c3cbed1', 1798769045198),
	(13, 4294967297, 'claim', 'owner-8784478af69e', 1798769045218),
	(17, 4294967297, 'claim', 'owner-8a35fef0c73c', 1798769045280),
	(20, 4294967297, 'claim', 'owner-11527087fad4', 1798769045347),
	(20, 4294967298, 'claim', 'owner-ea97b198e8fa', 1798769045361),
	(21, 4294967297, 'claim', 'owner-4fb9628e825b', 1798769045386),
	(22, 4294967297, 'claim', 'owner-6142e031d8f8', 1798769045389),
	(23, 4294967297, 'claim', 'owner-166ef142846d', 1798769045425);
INSERT INTO event_store.heads VALUES
	(1, 'conformance', 'dump-9b39433805c7', 1190702955218186166, 1190702955218186166, 1, false, 0, NULL, NULL, NULL, 'pending', 1, NULL, NULL, NULL, NULL, false, 'conformance', '0', 'queue-f0832481a95f', NULL, NULL, NULL, NULL, NULL, 1190702955218186166, NULL, NULL, NULL, 0, NULL, 116, 1798769044854, 1798769044854, NULL, NULL, NULL, NULL, 10, NULL, 0, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL),
	(2, 'conformance', 'dump-ba9d2cf52364', 3698184606427440294, 3698184606427440294, 1, true, 0, NULL, NULL, NULL, 'pending', 1, NULL, NULL, NULL, NULL, false, 'conformance', '0', NULL, NULL, 1798772644866, NULL, NULL, NULL, 3698184606427440294, NULL, NULL, NULL, 0, NULL, 100, 1798769044866, 1798769044866, NULL, NULL, NULL, NULL, 10, NULL, 0, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL),
	(3, 'conformance', 'lanes-332a7d560496', 1705776303466775549, 1705776303466775549, 1, false, 0, NULL, NULL, NULL, 'pending', 1, NULL, NULL, NULL, NULL, false, 'conformance', '0', 'queue-8406fdfeff98', NULL, NULL, NULL, NULL, NULL, 1705776303466775549, NULL, NULL, NULL, 0, NULL, 116, 1798769044885, 1798769044885, NULL, NULL, NULL, NULL, 10, NULL, 0, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, 'acme', 1, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL),
	(4, 'conformance', 'lanes-e93fa67775c3', 3404242704808708503, 3404242704808708503, 1, false, 0, NULL, NULL, NULL, 'pending', 1, NULL, NULL, NULL, NULL, false, 'conformance', '0', 'queue-8406fdfeff98', NULL, NULL, NULL, NULL, NULL, 3404242704808708503, NULL, NULL, NULL, 0, NULL, 116, 1798769044927, 1798769044927, NULL, NULL, NULL, NULL, 10, NULL, 0, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, 'globex', NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL),
	(7, 'conformance', 'dump-64361b0c843a~c23egdbrnjhiy2teuy2mp6mtr2d', 3717795985996554100, 3717795985996554100, 1, false, 0, NULL, NULL, NULL, 'pending', 1, NULL, NULL, NULL, NULL, false, 'conformance', '0', 'queue-f0832481a95f', NULL, NULL, 5, 6650453837104830465, 'open', 6650453837104830465, NULL, NULL, NULL, 0, NULL, 238, 1798769045049, 1798769045049, NULL, NULL, NULL, NULL, 10, NULL, 0, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL),
	(6, 'conformance', 'dump-64361b0c843a~cq3vdzdonm2h42cj7jcrq44s6xp', 3745741244844225734, 3745741244844225734, 1, false, 4294967297, NULL, NULL, NULL, 'completed', 2, NULL, NULL, NULL, NULL, false, 'conformance', '0', 'queue-f0832481a95f', NULL, NULL, 5, 6650453837104830465, 'done', 6650453837104830465, NULL, NULL, NULL, 0, NULL, 248, 1798769045026, 1798769045071, 1798769045071, 'completed', 'fa6e5718bd5d9417beaa3c279f83459c1c26d04df67ecbcdd5a0083389af72ab', NULL, 10, NULL, 0, NULL, NULL, 60000, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL),
	(5, 'conformance', 'dump-64361b0c843a', 6650453837104830465, 6650453837104830465, 1, false, 4294967297, '5490abff2389d05c41a1703c43b5b7803199054b7a0ceceee94eefecf3ff3dd9', NULL, 1798769104957, 'parked', 5, NULL, 5, '[{"id": "open", "child": {"key": "open"}}, {"id": "mail", "message": {"key": "k", "name": "mail"}}]', NULL, false, 'conformance', '0', 'queue-f0832481a95f', NULL, NULL, NULL, NULL, NULL, 6650453837104830465, NULL, NULL, NULL, 0, NULL, 710, 1798769044938, 1798769045117, NULL, NULL, NULL, NULL, 10, NULL, 0, NULL, NULL, 60000, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL),
	(8, 'conformance', 'dump-fc189bf5a884', 408582122138136301, 408582122138136301, 1, false, 4294967298, NULL, NULL, NULL, 'running', 4, NULL, NULL, NULL, NULL, false, 'conformance', '0', 'queue-f0832481a95f', NULL, NULL, NULL, NULL, NULL, 408582122138136301, NULL, NULL, NULL, 0, NULL, 347, 1798769045147, 1798769045159, NULL, NULL, NULL, NULL, 10, NULL, 0, NULL, NULL, 60000, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL),
	(9, 'conformance', 'dump-6a70fe1a75d9', 3964310791377481653, 3964310791377481653, 1, false, 4294967298, NULL, NULL, NULL, 'running', 4, NULL, NULL, NULL, NULL, false, 'conformance', '0', 'queue-f0832481a95f', NULL, NULL, NULL, NULL, NULL, 3964310791377481653, 1798769045175, 3, 1798769645175, 0, NULL, 284, 1798769045165, 1798769045175, NULL, NULL, NULL, NULL, 10, NULL, 0, NULL, NULL, 60000, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL),
	(10, 'conformance', 'dump-1c8d37087357', 5172381105204038727, 5172381105204038727, 1, false, 4294967297, NULL, NULL, NULL, 'completed', 2, NULL, NULL, NULL, NULL, false, 'conformance', '0', 'queue-f0832481a95f', NULL, NULL, NULL, NULL, NULL, 5172381105204038727, NULL, NULL, NULL, 0, NULL, 120, 1798769045179, 1798769045185, 1798769045185, 'completed', '74234e98afe7498fb5daf1f36ac2d78acc339464f950703b8c019892f982b90b', NULL, 10, NULL, 0, NULL, NULL, 60000, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL),
	(11, 'conformance', 'dump-becd3ec020da', 2176204294906331541, 2176204294906331541, 1, false, 4294967297, NULL, NULL, NULL, 'failed', 2, NULL, NULL, NULL, NULL, false, 'conformance', '0', 'queue-f0832481a95f', NULL, NULL, NULL, NULL, NULL, 2176204294906331541, NULL, NULL, NULL, 0, NULL, 120, 1798769045186, 1798769045193, 1798769045193, 'failed', '74234e98afe7498fb5daf1f36ac2d78acc339464f950703b8c019892f982b90b', NULL, 10, NULL, 0, NULL, NULL, 60000, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL),
	(12, 'conformance', 'dump-bc316e69acde', 2238707544040687707, 2238707544040687707, 1, false, 4294967297, NULL, NULL, NULL, 'cancelled', 3, NULL, NULL, NULL, NULL, false, 'conformance', '0', 'queue-f0832481a95f', NULL, NULL, NULL, NULL, NULL, 2238707544040687707, 1798769045203, 2, NULL, 0, NULL, 190, 1798769045196, 1798769045212, 1798769045212, 'cancelled', 'a723364d1fcd892c771c8d912aed4007e60b5995ed3239220993916027c3b112', NULL, 10, NULL, 0, NULL, NULL, 60000, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL),
	(13, 'conformance', 'dump-849e061b6a41', 6098824394043564773, 6098824394043564773, 1, false, 4294967297, NULL, NULL, NULL, 'completed', 2, NULL, NULL, NULL, NULL, false, 'conformance', '0', 'queue-f0832481a95f', NULL, NULL, NULL, NULL, NULL, 6098824394043564773, NULL, NULL, NULL, 0, NULL, 120, 1798769045216, 1798769045225, 1798769045225, 'completed', '74234e98afe7498fb5daf1f36ac2d78acc339464f950703b8c019892f982b90b', NULL, 10, NULL, 0, NULL, NULL, 60000, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL),
	(14, 'conformance', 'dump-81e92575b6cb', 7533386339731544993, 7533386339731544993, 1, false, 4294967297, NULL, NULL, NULL, 'deleted', 2, NULL, NULL, NULL, NULL, false, 'conformance', '0', 'queue-f0832481a95f', NULL, NULL, NULL, NULL, NULL, 7533386339731544993, NULL, NULL, NULL, 0, NULL, 0, 1798769045229, 1798769045238, 1798769045236, 'completed', '74234e98afe7498fb5daf1f36ac2d78acc339464f950703b8c019892f982b90b', NULL, 10, NULL, 0, NULL, NULL, 60000, NULL, NULL, NULL, NULL, 'a request of a client', NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL),
	(15, 'conformance', 'serial~708292522104402181', 708292522104402181, 708292522104402181, 1, false, 0, NULL, NULL, NULL, 'cancelled', 2, NULL, NULL, NULL, NULL, false, 'conformance', '0', 'serial', NULL, NULL, NULL, NULL, NULL, 708292522104402181, NULL, NULL, NULL, 0, NULL, 190, 1798769045252, 1798769045261, 1798769045261, 'cancelled', '4cfd92ec61b574b658c6e2b96f6b26bb57a57ff7a9a94a1d853e54d15e06f8d9', NULL, 10, NULL, 0, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, 7693801750717426216, '', NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL),
	(16, 'conformance', 'serial', 7693801750717426216, 7693801750717426216, 1, false, 0, NULL, NULL, NULL, 'pending', 1, NULL, NULL, NULL, NULL, false, 'conformance', '0', 'serial', NULL, NULL, NULL, NULL, NULL, 7693801750717426216, NULL, NULL, NULL, 0, NULL, 119, 1798769045261, 1798769045261, NULL, NULL, NULL, NULL, 10, NULL, 0, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, '', NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL),
	(18, 'conformance', 'dump-f96cc2b67960~c4jbexxfdnfc5agsrtunut7phht', 8559925134162269986, 8559925134162269986, 1, false, 0, NULL, NULL, NULL, 'pending', 1, NULL, NULL, NULL, NULL, false, 'conformance', '0', 'queue-f0832481a95f', NULL, NULL, 17, 59816453938451683, 'kept', 59816453938451683, NULL, NULL, NULL, 0, NULL, 236, 1798769045287, 1798769045287, NULL, NULL, NULL, NULL, 10, NULL, 0, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL),
	(21, 'conformance', 'dump-2a98286bcae2', 2507908525740364322, 2507908525740364322, 1, false, 4294967297, '6bea17e674a9a8553f07aadb5309d9ed6bc03e127e0de4f9b40f8dee428444ad', 'owner-4fb9628e825b', 1798769105386, 'running', 2, NULL, NULL, NULL, NULL, false, 'conformance', '0', 'queue-f0832481a95f', NULL, NULL, NULL, NULL, NULL, 2507908525740364322, NULL, NULL, NULL, 0, NULL, 132, 1798769045384, 1798769045386, NULL, NULL, NULL, NULL, 10, NULL, 0, NULL, NULL, 60000, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL),
	(17, 'conformance', 'dump-f96cc2b67960~59816453938451683', 59816453938451683, 59816453938451683, 1, false, 4294967297, NULL, NULL, NULL, 'continued', 4, NULL, NULL, NULL, NULL, false, 'conformance', '0', 'queue-f0832481a95f', NULL, NULL, NULL, NULL, NULL, 59816453938451683, NULL, NULL, NULL, 0, NULL, 487, 1798769045276, 1798769045327, 1798769045327, 'continued', 'b43449102817cd4c133dcc782d62791f616dfc369051b15d8fbb86cff88876ac', NULL, 10, NULL, 0, NULL, NULL, 60000, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL),
	(19, 'conformance', 'dump-f96cc2b67960', 8903778315137183570, 59816453938451683, 2, false, 4294967297, NULL, NULL, NULL, 'pending', 1, NULL, NULL, NULL, NULL, false, 'conformance', '0', 'queue-f0832481a95f', NULL, NULL, NULL, NULL, NULL, 59816453938451683, NULL, NULL, NULL, 0, NULL, 116, 1798769045327, 1798769045327, NULL, NULL, NULL, NULL, 10, NULL, 0, NULL, NULL, 60000, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL),
	(20, 'conformance', 'dump-af54139f7148', 2687335174678083041, 2687335174678083041, 1, false, 4294967298, 'ae01b872756266178f26292966d7f188993c4b6d7a54b40b69149e546b72eccc', 'owner-ea97b198e8fa', 1798769105361, 'running', 1, NULL, NULL, NULL, NULL, false, 'conformance', '0', 'queue-f0832481a95f', NULL, NULL, NULL, NULL, NULL, 2687335174678083041, NULL, NULL, NULL, 1, NULL, 116, 1798769045345, 1798769045347, NULL, NULL, NULL, NULL, 10, NULL, 0, NULL, NULL, 60000, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL),
	(23, 'conformance', 'dump-982f6433e8c2', 3670440983947476681, 3670440983947476681, 1, false, 4294967297, 'c579d9cb151819f57232b903703f8f596b78fe42e735cb2045dd18f3998759d1', NULL, 1798769105425, 'parked', 2, NULL, 2, '[{"id": "~budget 5641abf52f48bae562ff8c8d5dc9b7dc 5 wait", "timer": {"wake_at": null, "delay_ms": null}}]', NULL, false, 'conformance', '0', 'queue-f0832481a95f', NULL, NULL, NULL, NULL, NULL, 3670440983947476681, NULL, NULL, NULL, 0, NULL, 248, 1798769045421, 1798769045448, NULL, NULL, NULL, NULL, 10, NULL, 0, NULL, NULL, 60000, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, '[{"id":"5641abf52f48bae562ff8c8d5dc9b7dc","unit":"usd","amount":"10","name":"budget-c616fd747e10","key":"acme","chain":null,"then":"wait"}]', NULL, NULL, NULL, NULL, NULL, NULL, NULL),
	(22, 'conformance', 'dump-d4762389c083', 8126578839342100293, 8126578839342100293, 1, false, 4294967297, NULL, NULL, NULL, 'parked', 2, NULL, 2, '[{"id": "timer", "timer": {"wake_at": 1798769045392, "delay_ms": null}}]', 1798769045392, false, 'conformance', '0', 'queue-f0832481a95f', NULL, NULL, NULL, NULL, NULL, 8126578839342100293, NULL, NULL, NULL, 0, NULL, 215, 1798769045387, 1798769045392, NULL, NULL, NULL, NULL, 10, NULL, 0, NULL, NULL, 60000, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL),
	(25, 'dumped', 'nightly~run-802d2278f2f1', 6155806971169507778, 6155806971169507778, 1, false, 0, NULL, NULL, NULL, 'pending', 1, NULL, NULL, NULL, NULL, false, 'conformance', '0', 'q', NULL, NULL, NULL, NULL, NULL, 6155806971169507778, NULL, NULL, NULL, 0, NULL, 1155, 1798769045487, 1798769045487, NULL, NULL, NULL, NULL, 10, NULL, 0, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL);
INSERT INTO event_store.inbox VALUES
	(5, 'message-08f08458fecd', 1, 'mail', 'other', '{"x":1}', NULL, 1798769045142, false, NULL, NULL, '{"x":"Decimal"}', NULL, NULL, NULL, NULL, NULL, NULL),
	(8, 'message-ae9c48c8e929', 1, 'mail', NULL, '{"text":"é\\u0000"}', NULL, 1798769045159, true, 3, 1798769045159, NULL, NULL, NULL, NULL, NULL, NULL, NULL),
	(17, 'read', 1, 'mail', NULL, 'null', NULL, 1798769045296, false, 3, 1798769045309, NULL, NULL, NULL, NULL, NULL, NULL, NULL),
	(19, 'message-eb4123e15f4f', 2, 'mail', NULL, 'null', NULL, 1798769045312, false, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL);
INSERT INTO event_store.lane_changes OVERRIDING SYSTEM VALUE VALUES
	(2, 'conformance/queue-8406fdfeff98', 'globex', 0, NULL);
INSERT INTO event_store.lanes VALUES
	('conformance/queue-8406fdfeff98', 'acme', 3182078306771502440, 'conformance@0', 10, false, 1, true, NULL, 1, 0);
INSERT INTO event_store.large_values VALUES
	('conformance', '8dd8c429f56aeaccae1c540f78a366e07f80c0a73bb128291b6bca3ba349abc9', '\x226c6172676522', NULL, NULL, NULL);
INSERT INTO event_store.leader_leases VALUES
	('dumped', 'somebody', 1, 1798769046592, NULL, 1000);
INSERT INTO event_store.limits OVERRIDING SYSTEM VALUE VALUES
	(1, 'conformance', 'queue-8406fdfeff98', '*', NULL, 0, NULL, NULL, NULL, 1798769044872, NULL);
INSERT INTO event_store.metas VALUES
	(5, 1, 4294967297, '{"step":2}', 'nightly', '{a,b}', 'loading');
INSERT INTO event_store.namespaces VALUES
	('dumped', NULL, false);
INSERT INTO event_store.nodes VALUES
	('timers.old', 'timers', '0.1.0', '{redrives}', 1798769045594);
INSERT INTO event_store.outbox OVERRIDING SYSTEM VALUE VALUES
	(1, 1, 'loom.notify-resume.v1', 'conformance/dump-9b39433805c7', '{"namespace" : "conformance", "execution" : "dump-9b39433805c7", "incarnation" : "1190702955218186166", "queue" : "queue-f0832481a95f", "workflow" : "conformance", "reason" : "started", "sequence" : 1}', NULL, 1798769044854, 0, NULL),
	(2, 3, 'loom.notify-resume.v1', 'conformance/lanes-332a7d560496', '{"namespace" : "conformance", "execution" : "lanes-332a7d560496", "incarnation" : "1705776303466775549", "queue" : "queue-8406fdfeff98", "workflow" : "conformance", "reason" : "started", "sequence" : 1}', NULL, 1798769044885, 0, NULL),
	(3, 4, 'loom.notify-resume.v1', 'conformance/lanes-e93fa67775c3', '{"namespace" : "conformance", "execution" : "lanes-e93fa67775c3", "incarnation" : "3404242704808708503", "queue" : "queue-8406fdfeff98", "workflow" : "conformance", "reason" : "started", "sequence" : 1}', NULL, 1798769044927, 0, NULL),
	(4, 5, 'loom.notify-resume.v1', 'conformance/dump-64361b0c843a', '{"namespace" : "conformance", "execution" : "dump-64361b0c843a", "incarnation" : "6650453837104830465", "queue" : "queue-f0832481a95f", "workflow" : "conformance", "reason" : "started", "sequence" : 1}', NULL, 1798769044938, 0, NULL),
	(5, 6, 'loom.notify-resume.v1', 'conformance/dump-64361b0c843a~cq3vdzdonm2h42cj7jcrq44s6xp', '{"namespace":"conformance","execution":"dump-64361b0c843a~cq3vdzdonm2h42cj7jcrq44s6xp","incarnation":"3745741244844225734","queue":"queue-f0832481a95f","workflow":"conformance","reason":"started","sequence":1}', NULL, 1798769045026, 0, NULL),
	(6, 7, 'loom.notify-resume.v1', 'conformance/dump-64361b0c843a~c23egdbrnjhiy2teuy2mp6mtr2d', '{"namespace":"conformance","execution":"dump-64361b0c843a~c23egdbrnjhiy2teuy2mp6mtr2d","incarnation":"3717795985996554100","queue":"queue-f0832481a95f","workflow":"conformance","reason":"started","sequence":1}', NULL, 1798769045049, 0, NULL),
	(7, 6, 'loom.child-done.v1', 'conformance/dump-64361b0c843a', '{"namespace" : "conformance", "parent" : "dump-64361b0c843a", "parent_incarnation" : "6650453837104830465", "child_key" : "done", "child" : "dump-64361b0c843a~cq3vdzdonm2h42cj7jcrq44s6xp", "child_incarnation" : "3745741244844225734", "status" : "completed", "sequence" : 2}', NULL, 1798769045071, 0, NULL),
	(8, 5, 'loom.execution-parked.v1', 'conformance/dump-64361b0c843a', '{"namespace" : "conformance", "execution" : "dump-64361b0c843a", "incarnation" : "6650453837104830465", "park_seq" : 5, "wait_kinds" : ["child","message"]}', NULL, 1798769045117, 0, NULL),
	(9, 8, 'loom.notify-resume.v1', 'conformance/dump-fc189bf5a884', '{"namespace" : "conformance", "execution" : "dump-fc189bf5a884", "incarnation" : "408582122138136301", "queue" : "queue-f0832481a95f", "workflow" : "conformance", "reason" : "started", "sequence" : 1}', NULL, 1798769045147, 0, NULL),
	(10, 8, 'loom.execution-parked.v1', 'conformance/dump-fc189bf5a884', '{"namespace" : "conformance", "execution" : "dump-fc189bf5a884", "incarnation" : "408582122138136301", "park_seq" : 2, "wait_kinds" : ["message"]}', NULL, 1798769045157, 0, NULL),
	(11, 8, 'loom.notify-resume.v1', 'conformance/dump-fc189bf5a884', '{"namespace" : "conformance", "execution" : "dump-fc189bf5a884", "incarnation" : "408582122138136301", "queue" : "queue-f0832481a95f", "workflow" : "conformance", "reason" : "send", "sequence" : 4}', NULL, 1798769045159, 0, NULL),
	(12, 9, 'loom.notify-resume.v1', 'conformance/dump-6a70fe1a75d9', '{"namespace" : "conformance", "execution" : "dump-6a70fe1a75d9", "incarnation" : "3964310791377481653", "queue" : "queue-f0832481a95f", "workflow" : "conformance", "reason" : "started", "sequence" : 1}', NULL, 1798769045165, 0, NULL),
	(13, 9, 'loom.execution-parked.v1', 'conformance/dump-6a70fe1a75d9', '{"namespace" : "conformance", "execution" : "dump-6a70fe1a75d9", "incarnation" : "3964310791377481653", "park_seq" : 2, "wait_kinds" : ["timer"]}', NULL, 1798769045168, 0, NULL),
	(14, 9, 'loom.execution-parked.v1', 'conformance/dump-6a70fe1a75d9', '{"namespace":"conformance","execution":"dump-6a70fe1a75d9","incarnation":"3964310791377481653","park_seq":2,"wait_kinds":[]}', NULL, 1798769045175, 0, NULL),
	(15, 9, 'loom.notify-resume.v1', 'conformance/dump-6a70fe1a75d9', '{"namespace":"conformance","execution":"dump-6a70fe1a75d9","incarnation":"3964310791377481653","queue":"queue-f0832481a95f","workflow":"conformance","reason":"cancel","sequence":4}', NULL, 1798769045175, 0, NULL),
	(16, 10, 'loom.notify-resume.v1', 'conformance/dump-1c8d37087357', '{"namespace" : "conformance", "execution" : "dump-1c8d37087357", "incarnation" : "5172381105204038727", "queue" : "queue-f0832481a95f", "workflow" : "conformance", "reason" : "started", "sequence" : 1}', NULL, 1798769045179, 0, NULL),
	(17, 11, 'loom.notify-resume.v1', 'conformance/dump-becd3ec020da', '{"namespace" : "conformance", "execution" : "dump-becd3ec020da", "incarnation" : "2176204294906331541", "queue" : "queue-f0832481a95f", "workflow" : "conformance", "reason" : "started", "sequence" : 1}', NULL, 1798769045186, 0, NULL),
	(18, 12, 'loom.notify-resume.v1', 'conformance/dump-bc316e69acde', '{"namespace" : "conformance", "execution" : "dump-bc316e69acde", "incarnation" : "2238707544040687707", "queue" : "queue-f0832481a95f", "workflow" : "conformance", "reason" : "started", "sequence" : 1}', NULL, 1798769045196, 0, NULL),
	(19, 12, 'loom.notify-resume.v1', 'conformance/dump-bc316e69acde', '{"namespace":"conformance","execution":"dump-bc316e69acde","incarnation":"2238707544040687707","queue":null,"workflow":"conformance","reason":"cancel","sequence":2}', NULL, 1798769045203, 0, NULL),
	(20, 13, 'loom.notify-resume.v1', 'conformance/dump-849e061b6a41', '{"namespace" : "conformance", "execution" : "dump-849e061b6a41", "incarnation" : "6098824394043564773", "queue" : "queue-f0832481a95f", "workflow" : "conformance", "reason" : "started", "sequence" : 1}', NULL, 1798769045216, 0, NULL),
	(21, 14, 'loom.notify-resume.v1', 'conformance/dump-81e92575b6cb', '{"namespace" : "conformance", "execution" : "dump-81e92575b6cb", "incarnation" : "7533386339731544993", "queue" : "queue-f0832481a95f", "workflow" : "conformance", "reason" : "started", "sequence" : 1}', NULL, 1798769045229, 0, NULL),
	(22, 15, 'loom.notify-resume.v1', 'conformance/serial', '{"namespace":"conformance","execution":"serial","incarnation":"708292522104402181","queue":"serial","workflow":"conformance","reason":"started","sequence":1}', NULL, 1798769045252, 0, NULL),
	(23, 16, 'loom.notify-resume.v1', 'conformance/serial', '{"namespace":"conformance","execution":"serial","incarnation":"7693801750717426216","queue":"serial","workflow":"conformance","reason":"started","sequence":1}', NULL, 1798769045261, 0, NULL),
	(24, 17, 'loom.notify-resume.v1', 'conformance/dump-f96cc2b67960', '{"namespace" : "conformance", "execution" : "dump-f96cc2b67960", "incarnation" : "59816453938451683", "queue" : "queue-f0832481a95f", "workflow" : "conformance", "reason" : "started", "sequence" : 1}', NULL, 1798769045276, 0, NULL),
	(25, 18, 'loom.notify-resume.v1', 'conformance/dump-f96cc2b67960~c4jbexxfdnfc5agsrtunut7phht', '{"namespace":"conformance","execution":"dump-f96cc2b67960~c4jbexxfdnfc5agsrtunut7phht","incarnation":"8559925134162269986","queue":"queue-f0832481a95f","workflow":"conformance","reason":"started","sequence":1}', NULL, 1798769045287, 0, NULL),
	(26, 17, 'loom.notify-resume.v1', 'conformance/dump-f96cc2b67960', '{"namespace" : "conformance", "execution" : "dump-f96cc2b67960", "incarnation" : "59816453938451683", "queue" : null, "workflow" : "conformance", "reason" : "send", "sequence" : 2}', NULL, 1798769045296, 0, NULL),
	(27, 17, 'loom.notify-resume.v1', 'conformance/dump-f96cc2b67960', '{"namespace" : "conformance", "execution" : "dump-f96cc2b67960", "incarnation" : "59816453938451683", "queue" : null, "workflow" : "conformance", "reason" : "send", "sequence" : 3}', NULL, 1798769045312, 0, NULL),
	(28, 19, 'loom.notify-resume.v1', 'conformance/dump-f96cc2b67960', '{"namespace":"conformance","execution":"dump-f96cc2b67960","incarnation":"8903778315137183570","queue":"queue-f0832481a95f","workflow":"conformance","reason":"continued","sequence":1}', NULL, 1798769045327, 0, NULL),
	(29, 20, 'loom.notify-resume.v1', 'conformance/dump-af54139f7148', '{"namespace" : "conformance", "execution" : "dump-af54139f7148", "incarnation" : "2687335174678083041", "queue" : "queue-f0832481a95f", "workflow" : "conformance", "reason" : "started", "sequence" : 1}', NULL, 1798769045345, 0, NULL),
	(30, 20, 'loom.notify-resume.v1', 'conformance/dump-af54139f7148', '{"namespace" : "conformance", "execution" : "dump-af54139f7148", "incarnation" : "2687335174678083041", "queue" : "queue-f0832481a95f", "workflow" : "conformance", "reason" : "released", "sequence" : 1}', NULL, 1798769045358, 0, NULL),
	(31, 21, 'loom.notify-resume.v1', 'conformance/dump-2a98286bcae2', '{"namespace" : "conformance", "execution" : "dump-2a98286bcae2", "incarnation" : "2507908525740364322", "queue" : "queue-f0832481a95f", "workflow" : "conformance", "reason" : "started", "sequence" : 1}', NULL, 1798769045384, 0, NULL),
	(32, 22, 'loom.notify-resume.v1', 'conformance/dump-d4762389c083', '{"namespace" : "conformance", "execution" : "dump-d4762389c083", "incarnation" : "8126578839342100293", "queue" : "queue-f0832481a95f", "workflow" : "conformance", "reason" : "started", "sequence" : 1}', NULL, 1798769045387, 0, NULL),
	(33, 22, 'loom.execution-parked.v1', 'conformance/dump-d4762389c083', '{"namespace" : "conformance", "execution" : "dump-d4762389c083", "incarnation" : "8126578839342100293", "park_seq" : 2, "wait_kinds" : ["timer"]}', NULL, 1798769045392, 0, NULL),
	(34, 23, 'loom.notify-resume.v1', 'conformance/dump-982f6433e8c2', '{"namespace" : "conformance", "execution" : "dump-982f6433e8c2", "incarnation" : "3670440983947476681", "queue" : "queue-f0832481a95f", "workflow" : "conformance", "reason" : "started", "sequence" : 1}', NULL, 1798769045421, 0, NULL),
	(35, 23, 'loom.execution-parked.v1', 'conformance/dump-982f6433e8c2', '{"namespace":"conformance","execution":"dump-982f6433e8c2","incarnation":"3670440983947476681","park_seq":2,"wait_kinds":["timer"]}', NULL, 1798769045448, 0, NULL),
	(36, 0, 'loom.execution-parked.v1', 'dumped/nightly~schedule', '{"namespace":"dumped","execution":"nightly~schedule","incarnation":"0","park_seq":0,"wait_kinds":["schedule"]}', NULL, 1798769045471, 0, NULL),
	(37, 25, 'loom.notify-resume.v1', 'dumped/nightly~run-802d2278f2f1', '{"namespace":"dumped","execution":"nightly~run-802d2278f2f1","incarnation":"6155806971169507778","queue":"q","workflow":"conformance","reason":"started","sequence":1}', NULL, 1798769045487, 0, NULL),
	(38, 22, 'loom.execution-parked.v1', 'conformance/dump-d4762389c083', '{"namespace":"conformance","execution":"dump-d4762389c083","incarnation":"8126578839342100293","park_seq":2,"wait_kinds":["timer"]}', NULL, 1798769045539, 0, NULL);
INSERT INTO event_store.past_messages VALUES
	('conformance', 59816453938451683, 59816453938451683, '74234e98afe7498fb5daf1f36ac2d78acc339464f950703b8c019892f982b90b', 'read', 1, 'mail', NULL, NULL, false, 1798769045309, NULL, NULL, NULL);
INSERT INTO event_store.pins VALUES
	(13, 'operator', 'to be looked at', NULL);
INSERT INTO event_store.placements VALUES
	('dumped', 'main');
INSERT INTO event_store.polls VALUES
	('conformance', 'queue-8406fdfeff98', 'conformance@0', 'owner-0e4ec9fe7eca', 1798769044921, NULL, NULL),
	('dumped', 'q', 'conformance@0', 'worker', 1798769045380, NULL, NULL);
INSERT INTO event_store.queues VALUES
	('conformance', 'queue-8406fdfeff98', true, 1798769044933, NULL, 0, NULL, 0);
INSERT INTO event_store.rates VALUES
	('conformance', 'rate-bb83b8e92e08', '', 1798769045414000, 1000000000000000, 0, 1798769045414, 2798769060000, '{}', 0);
INSERT INTO event_store.refusals VALUES
	(1, 20, 4294967297, 'events', 'stale', 4294967298, 1, 1798769045371, 1798769045371);
INSERT INTO event_store.repairs OVERRIDING SYSTEM VALUE VALUES
	(1, 22, 1798769045539, NULL, '["head-behind: wake_at is 1 in the head, but 1798769045392 by the log"]', '{"head":{"wake_at":1},"edges":[]}', NULL);
INSERT INTO event_store.reports OVERRIDING SYSTEM VALUE VALUES
	(1, 5, 'answer', 0, '["The","cat"]', 4294967297, 1798769045008);
INSERT INTO event_store.reservations VALUES
	('conformance', '5641abf52f48bae562ff8c8d5dc9b7dc', 3670440983947476681, 4294967297, 0, '7.5');
INSERT INTO event_store.restores VALUES
	(2, 'dumped', 'postgres', 1798769045700);
INSERT INTO event_store.rollouts VALUES
	('dumped', 'q', 'rolled', '2', NULL, 0, NULL, 1798769045460, NULL);
INSERT INTO event_store.schedules VALUES
	('dumped', 'nightly', 7823013645956034602, 3, '0 3 * * *', 'Europe/Berlin', NULL, 0, 'skip', 'latest', '{"workflow":"conformance","queue":"q","recreate":false}', 1798769045471, NULL, true, 'so that it stays as it is', NULL, NULL, NULL, 1798769045503, NULL, 1, 'nightly~run-802d2278f2f1', false, NULL, 0, NULL, NULL, NULL, NULL, false, NULL, NULL, 'null', NULL, NULL, NULL, NULL, NULL);
INSERT INTO event_store.seen_keys VALUES
	('conformance', 'serial', 'call first', 708292522104402181, 'ee372e06c32c0af7a66b5aa436711fc1c8eb383035e553a7a907f32c37ffe062', '{"execution":{"namespace":"conformance","execution_id":"serial","incarnation":"708292522104402181"},"chain":"708292522104402181","token":"0","status":"pending","created":true}', 1798769045252),
	('conformance', 'serial', 'chain 708292522104402181', 708292522104402181, NULL, NULL, 1798769045261),
	('conformance', 'serial', 'call replacement', 7693801750717426216, 'ee372e06c32c0af7a66b5aa436711fc1c8eb383035e553a7a907f32c37ffe062', '{"execution":{"namespace":"conformance","execution_id":"serial","incarnation":"7693801750717426216"},"chain":"7693801750717426216","token":"0","status":"pending","created":true}', 1798769045261);
INSERT INTO event_store.shards VALUES
	('main', 'http://127.0.0.1:7300', true);
INSERT INTO event_store.splits VALUES
	('b', '1', 'main', '{dumped}', 'planned', NULL, NULL, NULL);
INSERT INTO event_store.store VALUES
	(true, 2, '{flow-control,redrives,replay-10,replay-2,replay-3,replay-4,replay-5,replay-6,replay-7,replay-8,replay-9,schedules,shards,workflow-policies}', 7725654211125855885, 1, '2027-01-01 02:04:03.984482+00', '{}');
INSERT INTO event_store.tallies VALUES
	(60000, 'conformance', 'conformance', 1798769040000, 'cancelled', 0, 2, 0),
	(60000, 'conformance', '', 1798769040000, 'cancelled', 0, 2, 0),
	(60000, '', '', 1798769040000, 'cancelled', 0, 2, 0),
	(1800000, 'conformance', 'conformance', 1798768800000, 'cancelled', 0, 2, 0),
	(1800000, 'conformance', '', 1798768800000, 'cancelled', 0, 2, 0),
	(1800000, '', '', 1798768800000, 'cancelled', 0, 2, 0),
	(60000, 'conformance', 'conformance', 1798769040000, 'completed', 40, 1, 45),
	(60000, 'conformance', '', 1798769040000, 'completed', 0, 4, 67),
	(60000, '', '', 1798769040000, 'completed', 0, 4, 67),
	(1800000, 'conformance', 'conformance', 1798768800000, 'completed', 40, 1, 45),
	(1800000, 'conformance', '', 1798768800000, 'completed', 0, 4, 67),
	(1800000, '', '', 1798768800000, 'completed', 0, 4, 67),
	(60000, 'conformance', 'conformance', 1798769040000, 'completed', 6, 1, 6),
	(1800000, 'conformance', 'conformance', 1798768800000, 'completed', 6, 1, 6),
	(60000, 'conformance', 'conformance', 1798769040000, 'completed', 7, 1, 7),
	(1800000, 'conformance', 'conformance', 1798768800000, 'completed', 7, 1, 7),
	(60000, 'conformance', 'conformance', 1798769040000, 'completed', 9, 1, 9),
	(1800000, 'conformance', 'conformance', 1798768800000, 'completed', 9, 1, 9),
	(60000, 'conformance', 'conformance', 1798769040000, 'failed', 0, 1, 0),
	(60000, 'conformance', '', 1798769040000, 'failed', 0, 1, 0),
	(60000, '', '', 1798769040000, 'failed', 0, 1, 0),
	(1800000, 'conformance', 'conformance', 1798768800000, 'failed', 0, 1, 0),
	(1800000, 'conformance', '', 1798768800000, 'failed', 0, 1, 0),
	(1800000, '', '', 1798768800000, 'failed', 0, 1, 0),
	(60000, 'conformance', 'conformance', 1798769040000, 'started', 0, 22, 0),
	(60000, 'conformance', '', 1798769040000, 'started', 0, 22, 0),
	(60000, '', '', 1798769040000, 'started', 0, 23, 0),
	(1800000, 'conformance', 'conformance', 1798768800000, 'started', 0, 22, 0),
	(1800000, 'conformance', '', 1798768800000, 'started', 0, 22, 0),
	(1800000, '', '', 1798768800000, 'started', 0, 23, 0),
	(60000, 'dumped', 'conformance', 1798769040000, 'started', 0, 1, 0),
	(60000, 'dumped', '', 1798769040000, 'started', 0, 1, 0),
	(1800000, 'dumped', 'conformance', 1798768800000, 'started', 0, 1, 0),
	(1800000, 'dumped', '', 1798768800000, 'started', 0, 1, 0),
	(60000, 'conformance', '', 1798769040000, 'waiting', 0, 9, 0),
	(60000, 'dumped', '', 1798769040000, 'waiting', 0, 1, 0),
	(60000, '', '', 1798769040000, 'waiting', 0, 10, 0),
	(1800000, 'conformance', '', 1798768800000, 'waiting', 0, 9, 0),
	(1800000, 'dumped', '', 1798768800000, 'waiting', 0, 1, 0),
	(1800000, '', '', 1798768800000, 'waiting', 0, 10, 0);
INSERT INTO event_store.tally_cursor VALUES
	(true, 1798769045572, '{"conformance": 9, "dumped": 1, "": 10}', '4894f7fcff64d7e3');
INSERT INTO event_store.troubles VALUES
	(11, 2176204294906331541, 0, 'conformance', 'f05de1efbe7cca16', 'conformance', 'failed', 1798769045193, false, '{"error": "failed", "message": "", "place": "", "source": "", "through": []}');
INSERT INTO event_store.value_uses VALUES
	(5, 'conformance', '8dd8c429f56aeaccae1c540f78a366e07f80c0a73bb128291b6bca3ba349abc9');
INSERT INTO event_store.versions VALUES
	('conformance', 'queue-8406fdfeff98', 'conformance', '0', 1798769044924),
	('dumped', 'q', 'conformance', '0', 1798769045380);
INSERT INTO loom.migrations VALUES
	('event_store', 1, '0001_event_store', '7064fd02befef122a8009acc7fc7a1ae58ae5a9ffa5a1e7b1a63f3a5f7350f7c', '2027-01-01 02:04:04.242186+00'),
	('event_store', 2, '0002_records', '237e576b7c0c14b1b61aef5097d2278bcf911ab8936fbdfca64917f17e8f1fbb', '2027-01-01 02:04:04.260149+00'),
	('event_store', 3, '0003_lists', '2aa29979f7077ce36e80ad5f3dce8ae77d0cb3046637f8207afe3311c86c68fa', '2027-01-01 02:04:04.265301+00'),
	('event_store', 4, '0004_reports', '71998c14109dbafa5798d9fe0e21bd6eb0f3888bd621d8da56d59f03f59f9df3', '2027-01-01 02:04:04.270778+00'),
	('event_store', 5, '0005_versions', 'ec498d9cdc6c395fa541cfabed0956a653a5de7d8ddcc5c7e3234cf770293bcf', '2027-01-01 02:04:04.28034+00'),
	('event_store', 6, '0006_append_v1', 'b37be9aa257f5a0933d9208d67e5305a5324262189f6704f609fe23d6a018162', '2027-01-01 02:04:04.284895+00'),
	('event_store', 7, '0007_reads', '2f1b979a3b122c0364d83bdebb9c9a54c4e8b9b6a4d6c74092390c304482535c', '2027-01-01 02:04:04.286683+00'),
	('event_store', 8, '0008_sets', '28cba0ff600ccfc3b94bd4370b77ba47408126e46add1a5b6e48a657b4b7927b', '2027-01-01 02:04:04.288391+00'),
	('event_store', 9, '0009_prefixes', 'b6c5f5238bfe985cf4980d910cfc4ae8b175053763addbb4d5a7f2464f4ca19b', '2027-01-01 02:04:04.293418+00'),
	('event_store', 10, '0010_server', '6be4e12d2a61928d40193c49858ee8bc89e93617b27733e4491cfb014776d49a', '2027-01-01 02:04:04.302695+00'),
	('event_store', 11, '0011_types', 'f0b02f36a1c328b0022fde9609759bf0d15675e353f7d26774b34da5be632637', '2027-01-01 02:04:04.306341+00'),
	('event_store', 12, '0012_heads', '1fa5167e49378cfd9d9ba1b686942a04b8376c30fe9dca3ed06580759cce27b2', '2027-01-01 02:04:04.311938+00'),
	('event_store', 13, '0013_expiring', '5537f1d354c26d862929b7a1c6841bd8eb306036e95341767e0b5264bf6a5dfa', '2027-01-01 02:04:04.319571+00'),
	('event_store', 14, '0014_descriptions', 'a402ccf9889552f0110f61086904b571144fd9df8de1c2a9db465035a25f3894', '2027-01-01 02:04:04.323773+00'),
	('event_store', 15, '0015_audits', 'c3cff30e66ea0c07bdc0edab8b349f9f8b98c0d52899fea860f03cf5d06166cf', '2027-01-01 02:04:04.332191+00'),
	('event_store', 16, '0016_approvals', '1a8b46c7cae8b72d66519c4aa80b702024f391d3e5af553194ab0bb894bf6e46', '2027-01-01 02:04:04.345109+00'),
	('event_store', 17, '0017_awaited', '1c83ad74ed4797de3fbb578b6653636744dfd10b8ae998e116297ad6b061c132', '2027-01-01 02:04:04.349574+00'),
	('event_store', 18, '0018_awaited_indexes', '36424bcc4d43da10c92aded6172590ed6d02c35b16be60d5d888ffd49cf7e6e4', '2027-01-01 02:04:04.354203+00'),
	('event_store', 19, '0019_groups', 'b1d4968616d49095404b49e7aa740b7b43ae7e0955d7497a3863ecfca3ade2b7', '2027-01-01 02:04:04.373543+00'),
	('event_store', 20, '0020_troubles', 'cc6c64015ecb6b48ecbeddac28dffe86ff8c594d3958dc1c2b82c10eb1e37d8c', '2027-01-01 02:04:04.378568+00'),
	('event_store', 21, '0021_earlier_troubles', 'cbe8a0e33629f47d350de5528477726a4bf810fc1916509126c33059bca2a726', '2027-01-01 02:04:04.386775+00'),
	('event_store', 22, '0022_lists', '4c773abcb9ab84a9fe1e6102d73d495f32cabdd41baad3714a6bd3d7826f2638', '2027-01-01 02:04:04.399862+00'),
	('event_store', 23, '0023_rates', '09105196783fc41927116d0214e78d1560d487cb7c49f721bbaf411ae1d8099c', '2027-01-01 02:04:04.405102+00'),
	('event_store', 24, '0024_schedules', '69aad8786f602d88edd311577b368db9a20da25a945e09c8f0f81e6d18bad9e2', '2027-01-01 02:04:04.410264+00'),
	('event_store', 25, '0025_lane_indexes', '34f0784ead2af546f7bf6e2492691f5a588f3400fa1fa460e8ad8dfbe8ed9541', '2027-01-01 02:04:04.419464+00'),
	('event_store', 26, '0026_rate_lines', '7c83835e2c95b22e2c3d2c466f75322f7c9892f5365df70eabda8d5a72466eb1', '2027-01-01 02:04:04.423101+00'),
	('event_store', 27, '0027_schedule_limits', '3f03910eb7f673a7890a6ec53c3d45b025a2e887227d4814303668d384c6feef', '2027-01-01 02:04:04.426594+00'),
	('event_store', 28, '0028_successors', '401685ecf562aab552cdb851fedaeadcf19b051a56354058bce838acfa50283c', '2027-01-01 02:04:04.432476+00'),
	('event_store', 29, '0029_costs_and_heartbeats', '84856435d89226a5b008c6fa057b4c5d385210340b8cc3f8ef10b3d2685b83f0', '2027-01-01 02:04:04.439547+00'),
	('event_store', 30, '0030_objects', '17e218649df93495205bcb4116818b669ef30735a3c5e624bf354e83e423fd3e', '2027-01-01 02:04:04.447437+00'),
	('event_store', 31, '0031_budgets', '7d1e599dcfc962b59bd2e5c2dabdc9792c76288669a129bb41bae2bec03d63e7', '2027-01-01 02:04:04.458888+00'),
	('event_store', 32, '0032_shards', '1d50330c255e71a4852fa8e8853f0d340dc6effc9d4db3ada531764b81924b01', '2027-01-01 02:04:04.466833+00'),
	('event_store', 33, '0033_erasure', '1a607d25405c2657debbe8f00703a8c094aa499128c0d60fd831636d79d3dd64', '2027-01-01 02:04:04.483643+00'),
	('event_store', 34, '0034_debts', '1646fc38fc7da9f3e2322ef06479ad97717698211d38d9389a04897ddb3a279b', '2027-01-01 02:04:04.490319+00'),
	('event_store', 35, '0035_debt_indexes', '65f7bfeae0651d498ad34f777f4538cf3f0244738b838cb758c1124fc0ef0424', '2027-01-01 02:04:04.500366+00'),
	('event_store', 36, '0036_forced_runs', '40c151ec1ec900cce9a22bce175de51d8034257d0fb519d06afc60ccc57faac0', '2027-01-01 02:04:04.509146+00'),
	('event_store', 37, '0037_cancelled_parents', 'b721d4eedbd184920d779ebbad4449f54c04e153c2c0e1553ff325bdde7ee026', '2027-01-01 02:04:04.517579+00'),
	('event_store', 38, '0038_full_leases', '3773051185ce8d48b0ed0b0bf2e5b90ba871b5edb6f57888b0444a6068f60554', '2027-01-01 02:04:04.518972+00'),
	('event_store', 39, '0039_timeouts', 'c578927b001a3ac49184de792448de377bbe3effe269fa9b9bce0dcfcaff2616', '2027-01-01 02:04:04.520771+00'),
	('event_store', 40, '0040_attention', '3a51293e1366c1aa0176f9364ab8818f9caf4e578cb2e3a8a64e996433c5cb79', '2027-01-01 02:04:04.53635+00'),
	('event_store', 41, '0041_outcomes', '5774da0c38c3b0f35f47eea4a8ff945c43b5d52b7e73679d8755b1701bbadf3f', '2027-01-01 02:04:04.538084+00'),
	('event_store', 42, '0042_gates', 'e15cae0313d56d055f2451f2f47fc97349a0d5a98bed42b3d533a91c9a393881', '2027-01-01 02:04:04.542818+00'),
	('event_store', 43, '0043_unawaited', 'c21823f7ad44a12d6377b5d490dfcbf8675ec5179adbc65eaac74bf4b9f7a688', '2027-01-01 02:04:04.54857+00'),
	('event_store', 44, '0044_unawaited_index', '4c1b715f25fc1a3e64c1ec16bfbb99a47b3758081f3dc67d8d01428bf741eea5', '2027-01-01 02:04:04.553441+00'),
	('event_store', 45, '0045_heirs', 'fe82af48ab0a662829e45319d1cd16b5c815710d31c4f88ff0a071604b6c9b05', '2027-01-01 02:04:04.559498+00'),
	('event_store', 46, '0046_debt_kinds', '5ae25b619496573d134336d3e037f017f51824d56f59fb35b537b96814454b13', '2027-01-01 02:04:04.566256+00'),
	('event_store', 47, '0047_debt_kind_indexes', 'e39d55151022f4f1ab82f2cd57cb176ed3ec4b55535ba0f0f1362e4808784e5f', '2027-01-01 02:04:04.577836+00'),
	('event_store', 48, '0048_past_messages', 'ca53e117e2f38008c2388963b41d0f333e49315a0f8e3835e9fd643395c77a9f', '2027-01-01 02:04:04.586966+00'),
	('event_store', 49, '0049_optimistic', '07d55f28a61e28170d06bc1a07347ddcf7062e4eca65fed08c021af33981467f', '2027-01-01 02:04:04.588903+00'),
	('event_store', 50, '0050_tallies', '5083f5fe1c10c49d9a1cca7b2846a21d4aa9c4590540bd7d7a07c95122ef6362', '2027-01-01 02:04:04.595788+00'),
	('event_store', 51, '0051_tally_indexes', 'ae3725af40997a103ce9db507c20db90bfe913da0494d0f3a6ec4011eef09c7b', '2027-01-01 02:04:04.60711+00'),
	('event_store', 52, '0052_rollouts', '5d0191819669b01e3901ca233af0bac1249c203666107911aa8864a05862aab6', '2027-01-01 02:04:04.609973+00'),
	('event_store', 53, '0053_callers', 'f62033222f0358e869ad8734e1c98ef9c2e8a614fdf7774c5453385179ab1dcd', '2027-01-01 02:04:04.617229+00'),
	('event_store', 54, '0054_remove_lanes', '1e11d0fee7e7158fa362d07f337871ee2ba9e6de5c3346bb0b2ace83eae3b574', '2027-01-01 02:04:04.618745+00'),
	('retention', 1, '0001_policies_sweeps_archives', 'a2e3d6aa3592591d8f3fed74c3c615c1963b3b7aa5dd4ec12f85df1057fbbb6f', '2027-01-01 02:04:04.632551+00'),
	('retention', 2, '0002_batches', 'a5d84baca4b74d7a2f83acdc188ce220b19aff49ca59c3b7e124ae9db23135c9', '2027-01-01 02:04:04.640013+00'),
	('retention', 3, '0003_sweep_keys', 'f220c60288f48ca6e12a9ef89199ee6e37eee2a5eb61997032212b07a6d10c70', '2027-01-01 02:04:04.647183+00'),
	('event_store', 55, '0055_totals', 'e14aaa5e69ee94bb7a01102d17eea1115d3fcd5f26bb7644cbb0de94e2dacb95', '2027-01-01 02:04:04.656862+00'),
	('timers', 1, '0001_timers', '1d0aca609213c92ef782d663ad08d3f1ec10bc4ab157edb0db09ef80a55a1988', '2027-01-01 02:04:04.663426+00'),
	('retention', 4, '0004_erasures', '509d95cf8b0e7a6fb802910ee451c93c310f6f34680c60d53b2b1722ba4bedc6', '2027-01-01 02:04:04.678424+00');
INSERT INTO retention.archive_copies VALUES
	('n/batch', 7, 'n', 'e', 7, NULL, 1, '[]', '', '', false);
INSERT INTO retention.archives VALUES
	(7, 'n', 'e', 3, 2, '{"format":1,"namespace":"n","execution_id":"e","incarnation":"7","final_status":"completed","last_seq":3,"events":3,"edges":0,"messages":0,"bytes":10,"sha256":"0000000000000000000000000000000000000000000000000000000000000000","archived_at":2,"file":"7.jsonl.zst","offset":0,"more_frames":[],"log_digest":null,"location":null}', 'n/batch');
INSERT INTO retention.erasure_notes VALUES
	('e', 'root', '8', NULL);
INSERT INTO retention.erasures VALUES
	('e', 'n', 'nobody', 3, '{"id":"e","namespace":"n","subject":"nobody","execution_id":null,"root":null,"reason":null,"force":false,"requested_by":null,"requested_at":3,"is_repeat":false,"state":"running","done_at":null,"executions":0,"archived":0,"large_values":0,"schedules":0,"remaining":{},"remnants":[],"beyond_reach":[],"debt_count":0,"debts":[]}', NULL, 0, 0);
INSERT INTO retention.installation VALUES
	('00655007818226272');
INSERT INTO retention.new_batches VALUES
	('n/batch', 1, 2, false);
INSERT INTO retention.policies VALUES
	('n', '{"completed":5,"failed":"7776000000","cancelled":"2592000000","continued":"2592000000"}');
INSERT INTO retention.searched_batches VALUES
	('n/batch', 3, NULL);
INSERT INTO retention.sweeps VALUES
	(1, false, '{"started_at":1,"dry_run":false,"finished":true,"counts":{},"items":[]}', 0);
INSERT INTO timers.timers VALUES
	('n', 'e', 7, 4, 'timer', 'redrive', 1798769045633, 0, NULL, 0, NULL, 1798769045633),
	('n', 'e', 7, 2, 'timer', 'wake', 1798769045630, 0, 'claim', 1798769046636, NULL, 1798769045630);
SELECT pg_catalog.setval('event_store.approvals_number_seq', 1, true);
SELECT pg_catalog.setval('event_store.edges_edge_seq', 3, true);
SELECT pg_catalog.setval('event_store.heads_head_seq', 25, true);
SELECT pg_catalog.setval('event_store.lane_changes_id_seq', 2, true);
SELECT pg_catalog.setval('event_store.limits_id_seq', 1, true);
SELECT pg_catalog.setval('event_store.outbox_id_seq', 38, true);
SELECT pg_catalog.setval('event_store.refusals_refusal_seq', 1, true);
SELECT pg_catalog.setval('event_store.repairs_repair_seq', 1, true);
SELECT pg_catalog.setval('event_store.reports_number_seq', 1, true);
SELECT pg_catalog.setval('event_store.turns', 1, true);
ALTER TABLE ONLY event_store.approvals
    ADD CONSTRAINT approvals_pkey PRIMARY KEY (number);
ALTER TABLE ONLY event_store.audit_cursors
    ADD CONSTRAINT audit_cursors_pkey PRIMARY KEY (lane);
ALTER TABLE ONLY event_store.audits
    ADD CONSTRAINT audits_pkey PRIMARY KEY (head);
ALTER TABLE ONLY event_store.blobs
    ADD CONSTRAINT blobs_pkey PRIMARY KEY (head, ref);
ALTER TABLE ONLY event_store.budget_waits
    ADD CONSTRAINT budget_waits_pkey PRIMARY KEY (incarnation, budget_id, raises);
ALTER TABLE ONLY event_store.budgets
    ADD CONSTRAINT budgets_pkey PRIMARY KEY (namespace, id);
ALTER TABLE ONLY event_store.descriptions
    ADD CONSTRAINT descriptions_pkey PRIMARY KEY (namespace, queue, workflow, code_version);
ALTER TABLE ONLY event_store.edges
    ADD CONSTRAINT edges_parent_head_parent_incarnation_child_key_key UNIQUE (parent_head, parent_incarnation, child_key);
ALTER TABLE ONLY event_store.edges
    ADD CONSTRAINT edges_pkey PRIMARY KEY (edge);
ALTER TABLE ONLY event_store.events
    ADD CONSTRAINT events_pkey PRIMARY KEY (head, seq);
ALTER TABLE ONLY event_store.firings
    ADD CONSTRAINT firings_pkey PRIMARY KEY (schedule, number);
ALTER TABLE ONLY event_store.grants
    ADD CONSTRAINT grants_pkey PRIMARY KEY (head, token);
ALTER TABLE ONLY event_store.heads
    ADD CONSTRAINT heads_incarnation_key UNIQUE (incarnation);
ALTER TABLE ONLY event_store.heads
    ADD CONSTRAINT heads_namespace_execution_id_key UNIQUE (namespace, execution_id);
ALTER TABLE ONLY event_store.heads
    ADD CONSTRAINT heads_pkey PRIMARY KEY (head);
ALTER TABLE ONLY event_store.inbox
    ADD CONSTRAINT inbox_pkey PRIMARY KEY (head, message_id);
ALTER TABLE ONLY event_store.lane_changes
    ADD CONSTRAINT lane_changes_pkey PRIMARY KEY (id);
ALTER TABLE ONLY event_store.lanes
    ADD CONSTRAINT lanes_pkey PRIMARY KEY (place, "group", track);
ALTER TABLE ONLY event_store.large_values
    ADD CONSTRAINT large_values_pkey PRIMARY KEY (namespace, digest);
ALTER TABLE ONLY event_store.leader_leases
    ADD CONSTRAINT leader_leases_pkey PRIMARY KEY (name);
ALTER TABLE ONLY event_store.limits
    ADD CONSTRAINT limits_pkey PRIMARY KEY (id);
ALTER TABLE ONLY event_store.metas
    ADD CONSTRAINT metas_pkey PRIMARY KEY (head);
ALTER TABLE ONLY event_store.namespaces
    ADD CONSTRAINT namespaces_pkey PRIMARY KEY (name);
ALTER TABLE ONLY event_store.nodes
    ADD CONSTRAINT nodes_pkey PRIMARY KEY (instance);
ALTER TABLE ONLY event_store.outbox
    ADD CONSTRAINT outbox_pkey PRIMARY KEY (id);
ALTER TABLE ONLY event_store.past_messages
    ADD CONSTRAINT past_messages_pkey PRIMARY KEY (chain, message_id);
ALTER TABLE ONLY event_store.pins
    ADD CONSTRAINT pins_pkey PRIMARY KEY (head, owner);
ALTER TABLE ONLY event_store.placements
    ADD CONSTRAINT placements_pkey PRIMARY KEY (namespace);
ALTER TABLE ONLY event_store.polls
    ADD CONSTRAINT polls_pkey PRIMARY KEY (namespace, queue, workflow, worker);
ALTER TABLE ONLY event_store.queues
    ADD CONSTRAINT queues_pkey PRIMARY KEY (namespace, name);
ALTER TABLE ONLY event_store.rates
    ADD CONSTRAINT rates_pkey PRIMARY KEY (namespace, rate, key);
ALTER TABLE ONLY event_store.refusals
    ADD CONSTRAINT refusals_pkey PRIMARY KEY (head, token, surface);
ALTER TABLE ONLY event_store.repairs
    ADD CONSTRAINT repairs_pkey PRIMARY KEY (head, repair);
ALTER TABLE ONLY event_store.reports
    ADD CONSTRAINT reports_pkey PRIMARY KEY (head, number);
ALTER TABLE ONLY event_store.reservations
    ADD CONSTRAINT reservations_pkey PRIMARY KEY (incarnation, token, reservation, budget_id);
ALTER TABLE ONLY event_store.restores
    ADD CONSTRAINT restores_pkey PRIMARY KEY (epoch);
ALTER TABLE ONLY event_store.rollouts
    ADD CONSTRAINT rollouts_pkey PRIMARY KEY (namespace, queue, workflow);
ALTER TABLE ONLY event_store.schedules
    ADD CONSTRAINT schedules_pkey PRIMARY KEY (namespace, name);
ALTER TABLE ONLY event_store.seen_keys
    ADD CONSTRAINT seen_keys_pkey PRIMARY KEY (namespace, execution_id, key);
ALTER TABLE ONLY event_store.shards
    ADD CONSTRAINT shards_pkey PRIMARY KEY (name);
ALTER TABLE ONLY event_store.splits
    ADD CONSTRAINT splits_pkey PRIMARY KEY (shard);
ALTER TABLE ONLY event_store.store
    ADD CONSTRAINT store_pkey PRIMARY KEY (one);
ALTER TABLE ONLY event_store.tallies
    ADD CONSTRAINT tallies_pkey PRIMARY KEY (width, namespace, workflow, at, measure, least_ms);
ALTER TABLE ONLY event_store.tally_cursor
    ADD CONSTRAINT tally_cursor_pkey PRIMARY KEY (one);
ALTER TABLE ONLY event_store.troubles
    ADD CONSTRAINT troubles_pkey PRIMARY KEY (head);
ALTER TABLE ONLY event_store.value_uses
    ADD CONSTRAINT value_uses_pkey PRIMARY KEY (head, digest);
ALTER TABLE ONLY event_store.versions
    ADD CONSTRAINT versions_pkey PRIMARY KEY (namespace, queue, workflow, code_version);
ALTER TABLE ONLY loom.migrations
    ADD CONSTRAINT migrations_pkey PRIMARY KEY (schema, number);
ALTER TABLE ONLY retention.archive_copies
    ADD CONSTRAINT archive_copies_pkey PRIMARY KEY (batch, incarnation);
ALTER TABLE ONLY retention.archives
    ADD CONSTRAINT archives_pkey PRIMARY KEY (incarnation);
ALTER TABLE ONLY retention.erasure_notes
    ADD CONSTRAINT erasure_notes_pkey PRIMARY KEY (erasure, kind, name);
ALTER TABLE ONLY retention.erasures
    ADD CONSTRAINT erasures_pkey PRIMARY KEY (id);
ALTER TABLE ONLY retention.installation
    ADD CONSTRAINT installation_pkey PRIMARY KEY (name);
ALTER TABLE ONLY retention.new_batches
    ADD CONSTRAINT new_batches_pkey PRIMARY KEY (batch);
ALTER TABLE ONLY retention.policies
    ADD CONSTRAINT policies_pkey PRIMARY KEY (namespace);
ALTER TABLE ONLY retention.searched_batches
    ADD CONSTRAINT searched_batches_pkey PRIMARY KEY (batch);
ALTER TABLE ONLY retention.sweeps
    ADD CONSTRAINT sweeps_pkey PRIMARY KEY (started_at, number);
ALTER TABLE ONLY timers.timers
    ADD CONSTRAINT timers_pkey PRIMARY KEY (namespace, execution_id, incarnation, park_seq, wait_id, kind);
CREATE UNIQUE INDEX approvals_by_key ON event_store.approvals USING btree (chain, key);
CREATE INDEX approvals_of_head ON event_store.approvals USING btree (head, status, number);
CREATE INDEX approvals_oldest ON event_store.approvals USING btree (number) WHERE (status = 'open'::text);
CREATE INDEX approvals_open ON event_store.approvals USING btree (namespace, number) WHERE (status = 'open'::text);
CREATE INDEX audits_open ON event_store.audits USING btree (head) WHERE (findings IS NOT NULL);
CREATE INDEX audits_watched ON event_store.audits USING btree (head) WHERE (is_live OR (findings IS NOT NULL));
CREATE INDEX blobs_failing ON event_store.blobs USING btree (head) WHERE (ref = 'loom/failing'::text);
CREATE INDEX blobs_hung ON event_store.blobs USING btree (head) WHERE (ref = 'loom/hung'::text);
CREATE INDEX blobs_unawaited ON event_store.blobs USING btree (head) WHERE (ref = 'loom/unawaited'::text);
CREATE INDEX budget_waits_in_order ON event_store.budget_waits USING btree (namespace, budget_id, amount, since, incarnation);
CREATE INDEX budget_waits_raising ON event_store.budget_waits USING btree (namespace, budget_id, amount, since, incarnation) WHERE raises;
CREATE INDEX budgets_of_trees ON event_store.budgets USING btree (check_at) WHERE (check_at IS NOT NULL);
CREATE INDEX budgets_shared ON event_store.budgets USING btree (namespace, id, name) WHERE (name IS NOT NULL);
CREATE INDEX budgets_watched ON event_store.budgets USING btree (namespace, id) WHERE is_watched;
CREATE INDEX edges_awaited ON event_store.edges USING btree (parent_head, parent_incarnation, status, edge) WHERE (awaited AND (consumed_at_seq IS NULL));
CREATE INDEX edges_by_child ON event_store.edges USING btree (child_incarnation, child_namespace, child_id, edge);
CREATE INDEX edges_counted ON event_store.edges USING btree (parent_incarnation) WHERE (tally IS NOT NULL);
CREATE INDEX edges_ended ON event_store.edges USING btree (parent_head, parent_incarnation) WHERE ((status <> 'open'::text) AND (consumed_at_seq IS NULL) AND (NOT ignored));
CREATE INDEX edges_in_order ON event_store.edges USING btree (parent_head, parent_incarnation, edge);
CREATE INDEX edges_open ON event_store.edges USING btree (parent_head, parent_incarnation) WHERE (status = 'open'::text);
CREATE INDEX edges_orphaned ON event_store.edges USING btree (child_incarnation) WHERE ((status = 'open'::text) AND orphaned);
CREATE INDEX edges_unjudged ON event_store.edges USING btree (edge) WHERE ((status <> 'open'::text) AND (consumed_at_seq IS NULL) AND (NOT ignored) AND (NOT judged));
CREATE UNIQUE INDEX events_answer_once ON event_store.events USING btree (head, answers_park) WHERE (answers_park IS NOT NULL);
CREATE UNIQUE INDEX events_batch_once ON event_store.events USING btree (head, batch_id) WHERE (batch_id IS NOT NULL);
CREATE UNIQUE INDEX events_end_once ON event_store.events USING btree (head) WHERE (kind = ANY (ARRAY['EXECUTION_COMPLETED'::text, 'EXECUTION_FAILED'::text, 'EXECUTION_CANCELLED'::text, 'EXECUTION_CONTINUED'::text]));
CREATE INDEX heads_awaiting_children ON event_store.heads USING btree (head) WHERE ((status = 'parked'::text) AND (waits @? '$[*]?(exists (@."child") || exists (@."group"))'::jsonpath));
CREATE INDEX heads_blocked ON event_store.heads USING btree (status_at, head) WHERE ((status = 'parked'::text) AND (waits @? '$[*]."operator"'::jsonpath));
CREATE INDEX heads_budgeted ON event_store.heads USING btree (root) WHERE (budgets IS NOT NULL);
CREATE INDEX heads_by_blocked ON event_store.heads USING btree (namespace, ((- head))) WHERE ((status = 'parked'::text) AND (waits @? '$[*]."operator"'::jsonpath));
CREATE INDEX heads_by_debt_kinds ON event_store.heads USING btree (debt_list, (((((namespace || ' '::text) || workflow) || ' '::text) || COALESCE(debt_kinds, ''::text))), head) WHERE (debt_list IS NOT NULL);
CREATE INDEX heads_by_group ON event_store.heads USING btree (namespace, "group", status, ((- head)), workflow) WHERE ((head > 0) AND ("group" IS NOT NULL));
CREATE INDEX heads_by_parent ON event_store.heads USING btree (namespace, COALESCE(parent_incarnation, (0)::bigint), status, ((- head))) WHERE (head > 0);
CREATE INDEX heads_by_rerun ON event_store.heads USING btree (namespace, rerun_of, head) WHERE (rerun_of IS NOT NULL);
CREATE INDEX heads_by_status ON event_store.heads USING btree (namespace, status, ((- head)), execution_id) WHERE (head > 0);
CREATE INDEX heads_by_subject ON event_store.heads USING btree (namespace, subject, head) WHERE (subject IS NOT NULL);
CREATE INDEX heads_by_workflow ON event_store.heads USING btree (namespace, workflow, status, ((- head))) WHERE (head > 0);
CREATE INDEX heads_cancelled ON event_store.heads USING btree (namespace, queue, cancel_requested_at) WHERE ((status = ANY (ARRAY['pending'::text, 'running'::text])) AND (grant_hash IS NULL) AND (cancel_seq IS NOT NULL));
CREATE INDEX heads_cancels ON event_store.heads USING btree (cancel_deadline, head) WHERE ((status = ANY (ARRAY['pending'::text, 'running'::text, 'parked'::text])) AND (cancel_deadline IS NOT NULL));
CREATE INDEX heads_created ON event_store.heads USING btree (created_at, head);
CREATE INDEX heads_deadlines ON event_store.heads USING btree (deadline_at, head) WHERE ((status = ANY (ARRAY['pending'::text, 'running'::text, 'parked'::text])) AND (deadline_at IS NOT NULL) AND (cancel_requested_at IS NULL));
CREATE INDEX heads_delayed ON event_store.heads USING btree (namespace, queue, ((not_before - delay_ms))) WHERE ((status = ANY (ARRAY['pending'::text, 'running'::text])) AND (queue IS NOT NULL) AND (grant_hash IS NULL) AND (not_before IS NOT NULL));
CREATE INDEX heads_deleted ON event_store.heads USING btree (status_at) WHERE (status = 'deleted'::text);
CREATE INDEX heads_ended ON event_store.heads USING btree (namespace, ended_at, head) WHERE (ended_at IS NOT NULL);
CREATE INDEX heads_expiring ON event_store.heads USING btree (namespace, workflow, status, ended_at, head, COALESCE(postponed_until, (0)::bigint), postponed_until) WHERE ((status = ANY (ARRAY['completed'::text, 'failed'::text, 'cancelled'::text, 'continued'::text])) AND (ended_at IS NOT NULL));
CREATE INDEX heads_granted ON event_store.heads USING btree (grant_hash) WHERE (grant_hash IS NOT NULL);
CREATE INDEX heads_held ON event_store.heads USING btree (namespace, wake_at, head) WHERE ((status = 'parked'::text) AND (waits @? '$[*]."id"?(@ starts with "~rate ")'::jsonpath));
CREATE INDEX heads_in_debt ON event_store.heads USING btree (debt_list, namespace, head) WHERE (debt_list IS NOT NULL);
CREATE INDEX heads_overdue ON event_store.heads USING btree (wake_at, head) WHERE ((status = 'parked'::text) AND (wake_at IS NOT NULL));
CREATE INDEX heads_owned ON event_store.heads USING btree (namespace, queue, head) WHERE ((status = 'running'::text) AND (queue IS NOT NULL) AND (grant_hash IS NOT NULL));
CREATE INDEX heads_plain ON event_store.heads USING btree (namespace, queue, hashtextextended(((workflow || '@'::text) || code_version), (0)::bigint), (((quarantined_at IS NOT NULL))::integer), (((not_before IS NOT NULL))::integer), COALESCE(not_before, created_at), head) WHERE ((status = ANY (ARRAY['pending'::text, 'running'::text])) AND (queue IS NOT NULL) AND (grant_hash IS NULL) AND ("group" IS NULL) AND (priority IS NULL));
CREATE INDEX heads_runnable ON event_store.heads USING btree (namespace, queue, status_at, head) WHERE ((status = ANY (ARRAY['pending'::text, 'running'::text])) AND (queue IS NOT NULL));
CREATE INDEX heads_slots ON event_store.heads USING btree ((((namespace || '/'::text) || queue)), "group", ((((status = 'running'::text) AND (grant_hash IS NOT NULL)))::integer), (((shares_slot IS NULL))::integer)) WHERE (("group" IS NOT NULL) AND (lease_ms IS NOT NULL) AND (status = ANY (ARRAY['pending'::text, 'running'::text, 'parked'::text])));
CREATE INDEX heads_unwinding ON event_store.heads USING btree (namespace, head) WHERE ((status = 'parked'::text) AND (waits @? '$[*]."id"?(@ like_regex "~cancelled children")'::jsonpath));
CREATE INDEX heads_unwinding_by_workflow ON event_store.heads USING btree ((((namespace || ' '::text) || workflow)), status_at, head) WHERE ((status = 'parked'::text) AND (waits @? '$[*]."id"?(@ like_regex "~cancelled children")'::jsonpath) AND (debts IS NOT NULL));
CREATE INDEX heads_waiting ON event_store.heads USING btree ((((namespace || '/'::text) || queue)), COALESCE("group", ''::text), hashtextextended(((workflow || '@'::text) || code_version), (((((((replay * 1024) + COALESCE(priority, 0)) * 8) + (((quarantined_at IS NOT NULL))::integer * 4)) + ((((lease_ms IS NULL) AND (shares_slot IS NULL)))::integer * 2)) + ((not_before IS NOT NULL))::integer))::bigint), COALESCE(not_before, created_at), head) WHERE ((status = ANY (ARRAY['pending'::text, 'running'::text])) AND (queue IS NOT NULL) AND (grant_hash IS NULL) AND (NOT unknown_tail) AND (("group" IS NOT NULL) OR (priority IS NOT NULL)));
CREATE INDEX heads_with_failed_items ON event_store.heads USING btree (ended_at) WHERE ((substr(item_tally, 2, 1) <> '0'::text) AND (rerun_as IS NULL));
CREATE INDEX heads_without_message ON event_store.heads USING btree (status_at, head) WHERE ((status = 'parked'::text) AND (waits @? '$[*]."message"'::jsonpath));
CREATE INDEX inbox_by_sender ON event_store.inbox USING btree (sender) WHERE (sender IS NOT NULL);
CREATE INDEX inbox_for_next_run ON event_store.inbox USING btree (head) WHERE ((consumed_at_seq IS NULL) AND (next_start IS NOT NULL));
CREATE UNIQUE INDEX inbox_in_order ON event_store.inbox USING btree (head, inbox_seq);
CREATE INDEX inbox_waiting ON event_store.inbox USING btree (head, name, inbox_seq) WHERE (consumed_at_seq IS NULL);
CREATE INDEX lane_changes_by_group ON event_store.lane_changes USING btree ("group", place);
CREATE INDEX lane_changes_in_order ON event_store.lane_changes USING btree (place, ((- priority)), id) WHERE (id > 0);
CREATE INDEX lanes_due ON event_store.lanes USING btree (place, due_at) WHERE (due_at IS NOT NULL);
CREATE INDEX lanes_in_turn ON event_store.lanes USING btree (place, hashtextextended(workflow, (0)::bigint), quarantined, ((- priority)), turn) WHERE ((due_at = 0) AND (turn > 0));
CREATE INDEX large_values_of_objects ON event_store.large_values USING btree (unused_since, digest) WHERE ((unused_since IS NOT NULL) AND (substr(bytes, 1, 11) = '\x6c6f6f6d2e6f626a656374'::bytea));
CREATE INDEX large_values_to_purge ON event_store.large_values USING btree (unused_since) WHERE ((unused_since IS NOT NULL) AND (substr(bytes, 1, 11) <> '\x6c6f6f6d2e6f626a656374'::bytea));
CREATE INDEX limits_by_group ON event_store.limits USING btree (namespace, queue, "group");
CREATE INDEX limits_declared ON event_store.limits USING btree ((((namespace || '/'::text) || queue)), id) WHERE (workflow IS NOT NULL);
CREATE INDEX metas_by_name ON event_store.metas USING btree (name, head) WHERE (name IS NOT NULL);
CREATE INDEX metas_by_state ON event_store.metas USING btree (state, head) WHERE (state IS NOT NULL);
CREATE INDEX metas_by_tag ON event_store.metas USING gin (tags) WHERE (tags <> '{}'::text[]);
CREATE INDEX outbox_by_head ON event_store.outbox USING btree (head);
CREATE INDEX past_messages_by_age ON event_store.past_messages USING btree (chain, consumed_at);
CREATE INDEX past_messages_in_order ON event_store.past_messages USING btree (chain, inbox_seq);
CREATE INDEX rates_expiring ON event_store.rates USING btree (expires_at);
CREATE INDEX reservations_by_budget ON event_store.reservations USING btree (namespace, budget_id);
CREATE INDEX schedules_by_decision ON event_store.schedules USING btree (decided_at);
CREATE INDEX schedules_by_look ON event_store.schedules USING btree (look_at) WHERE (look_at IS NOT NULL);
CREATE INDEX schedules_by_trouble ON event_store.schedules USING btree (trouble_at) WHERE (trouble_at IS NOT NULL);
CREATE INDEX seen_keys_by_age ON event_store.seen_keys USING btree (seen_at);
CREATE INDEX troubles_by_time ON event_store.troubles USING btree (namespace, cause, at, head) WHERE (cause IS NOT NULL);
CREATE INDEX troubles_listed ON event_store.troubles USING btree (cause, ((- head))) WHERE ((cause IS NOT NULL) AND (head > 0));
CREATE INDEX troubles_unsorted ON event_store.troubles USING btree (namespace, head) WHERE (cause IS NULL);
CREATE INDEX value_uses_by_digest ON event_store.value_uses USING btree (namespace, digest);
CREATE INDEX archive_copies_by_root ON retention.archive_copies USING btree (root, batch, incarnation);
CREATE INDEX archive_copies_by_subject ON retention.archive_copies USING btree (subject, batch, incarnation) WHERE (subject IS NOT NULL);
CREATE INDEX archive_copies_with_objects ON retention.archive_copies USING btree (namespace) WHERE (objects <> ''::text);
CREATE INDEX archives_by_batch ON retention.archives USING btree (batch) WHERE (batch IS NOT NULL);
CREATE INDEX archives_by_id ON retention.archives USING btree (namespace, execution_id);
CREATE INDEX erasures_by_number ON retention.erasures USING btree (number);
CREATE INDEX erasures_due ON retention.erasures USING btree (look_at) WHERE (look_at IS NOT NULL);
CREATE INDEX timers_by_time ON timers.timers USING btree (wake_at, kind);
CREATE TRIGGER heads_blocking AFTER UPDATE OF waits ON event_store.heads FOR EACH ROW WHEN (((old.waits @? '$[*]."operator"'::jsonpath) OR (new.waits @? '$[*]."operator"'::jsonpath))) EXECUTE FUNCTION event_store.note_trouble();
CREATE TRIGGER heads_failing AFTER UPDATE OF status ON event_store.heads FOR EACH ROW WHEN (((old.status = ANY ('{failed,cancelled}'::text[])) OR (new.status = ANY ('{failed,cancelled}'::text[])))) EXECUTE FUNCTION event_store.note_trouble();
CREATE TRIGGER note_lanes AFTER INSERT OR UPDATE ON event_store.heads FOR EACH ROW WHEN ((((new."group" IS NOT NULL) OR (new.priority IS NOT NULL) OR new.has_total) AND ((new.status <> 'running'::text) OR (new.grant_hash IS NULL)))) EXECUTE FUNCTION event_store.note_head();
