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
SET default_tablespace = '';
SET default_table_access_method = heap;
CREATE TABLE event_store.heads (
    head bigint NOT NULL,
    namespace text NOT NULL COLLATE pg_catalog."C",
    execution_id text NOT NULL COLLATE pg_catalog."C",
    incarnation bigint NOT NULL,
    chain bigint NOT NULL,
    link integer NOT NULL,
    single_writer boolean NOT NULL,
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
    fruitless_claims integer NOT NULL,
    archived_seq bigint,
    log_bytes bigint NOT NULL,
    created_at bigint NOT NULL,
    status_at bigint NOT NULL,
    ended_at bigint,
    ending text COLLATE pg_catalog."C",
    result_digest text COLLATE pg_catalog."C",
    traceparent text,
    CONSTRAINT heads_check CHECK ((park_seq <= last_seq)),
    CONSTRAINT heads_status_check CHECK ((status = ANY (ARRAY['pending'::text, 'running'::text, 'parked'::text, 'completed'::text, 'failed'::text, 'cancelled'::text, 'continued'::text, 'deleted'::text])))
)
WITH (fillfactor='50', autovacuum_vacuum_scale_factor='0.02', autovacuum_analyze_scale_factor='0.02');
CREATE FUNCTION event_store.acquire_if_parked_v1(p_namespace text, p_execution_id text, p_incarnation bigint, p_park_seq bigint, p_token bigint, p_grant_hash text, p_owner text, p_ttl_ms bigint) RETURNS SETOF event_store.heads
    LANGUAGE plpgsql SECURITY DEFINER
    SET search_path TO 'event_store', 'pg_temp'
    AS $$
DECLARE
    h heads;
BEGIN
    PERFORM check_isolation();
    UPDATE heads SET
        token = next_token(token), grant_hash = p_grant_hash, owner = p_owner, lease_until = instant() + p_ttl_ms,
        single_writer = false
     WHERE namespace = p_namespace AND execution_id = p_execution_id
       AND (p_incarnation IS NULL OR incarnation = p_incarnation)
       AND status = 'parked' AND park_seq = p_park_seq AND token = p_token AND NOT unknown_tail
    RETURNING * INTO h;
    IF FOUND THEN
        PERFORM record_grant(h, 'acquire-if-parked', h.lease_until - p_ttl_ms);
        RETURN NEXT h;
    END IF;
END
$$;
CREATE FUNCTION event_store.append_v1(p_namespace text, p_execution_id text, p_incarnation bigint, p_token bigint, p_grant_hash text, p_kinds text[], p_payloads text[], p_positions bigint[], p_kernels boolean[], p_batch_id text, p_digest text, p_expected_seq bigint, p_first_position bigint, p_last_position bigint, p_late boolean, p_completes boolean, p_work integer, p_room bigint, p_bytes bigint, p_ending text, p_result text, p_result_digest text, p_traceparent text DEFAULT NULL::text) RETURNS TABLE(first_seq bigint, last_seq bigint, messages boolean, outcomes boolean, cancel_seq bigint)
    LANGUAGE plpgsql SECURITY DEFINER
    SET search_path TO 'event_store', 'pg_temp'
    AS $$
#variable_conflict use_column
DECLARE
    h heads;
    n integer := cardinality(p_kinds);
BEGIN
    PERFORM check_isolation();
    UPDATE heads SET
        last_seq = last_seq + n,
        last_position = coalesce(p_last_position, last_position),
        log_bytes = log_bytes + p_bytes,
        fruitless_claims = CASE WHEN p_completes THEN 0 ELSE fruitless_claims END,
        not_before = CASE WHEN p_completes OR p_ending IS NOT NULL THEN NULL ELSE not_before END,
        status = CASE WHEN p_ending IS NOT NULL THEN p_ending WHEN status = 'pending' THEN 'running' ELSE status END,
        status_at = CASE WHEN p_ending IS NOT NULL OR status = 'pending' THEN instant() ELSE status_at END,
        owner = CASE WHEN p_ending IS NULL THEN owner END,
        grant_hash = CASE WHEN p_ending IS NULL THEN grant_hash END,
        lease_until = CASE WHEN p_ending IS NULL THEN lease_until END,
        cancel_deadline = CASE WHEN p_ending IS NULL THEN cancel_deadline END,
        unknown_tail = unknown_tail AND p_ending IS NULL,
        ending = p_ending,
        ended_at = CASE WHEN p_ending IS NOT NULL THEN instant() END,
        result_digest = p_result_digest
     WHERE namespace = p_namespace AND execution_id = p_execution_id
       AND (p_incarnation IS NULL OR incarnation = p_incarnation)
       AND CASE WHEN p_token IS NULL THEN single_writer ELSE
               token = p_token AND grant_hash = p_grant_hash AND token >= epoch() << 32 AND lease_until > instant()
           END
       AND (status = 'running' OR p_token IS NULL AND status = 'pending'
            OR status = 'parked' AND p_late AND (p_token IS NULL OR owner IS NULL))
       AND (p_expected_seq IS NULL OR last_seq = p_expected_seq)
       AND (p_first_position IS NULL OR last_position IS NULL AND p_first_position >= 0
            OR p_first_position > last_position AND p_first_position::numeric - last_position <= 2147483648)
       AND last_seq + p_work <= p_room
    RETURNING * INTO h;
    IF NOT FOUND THEN
        RETURN;
    END IF;
    INSERT INTO events (
        head, seq, kind, payload, position, fence, kernel, batch_id, batch_digest, traceparent, recorded_at
    ) SELECT
        h.head, h.last_seq - n + e.number, e.kind, e.payload, e.position, h.token, e.kernel,
        CASE WHEN e.number = 1 THEN p_batch_id END, CASE WHEN e.number = 1 THEN p_digest END,
        p_traceparent, coalesce(h.ended_at, instant())
      FROM unnest(p_kinds, p_payloads, p_positions, p_kernels)
      WITH ORDINALITY AS e (kind, payload, position, kernel, number);
    IF p_ending IS NOT NULL THEN
        PERFORM end_edges(h, p_ending, p_result, h.ended_at, p_traceparent);
    END IF;
    RETURN QUERY SELECT h.last_seq - n + 1, h.last_seq, w.messages, w.outcomes, h.cancel_seq FROM what_waits(h) AS w;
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
        WHEN 'head' THEN
            INSERT INTO heads SELECT * FROM jsonb_populate_record(NULL::heads, new_row)
            ON CONFLICT (head) DO UPDATE SET (
                namespace, execution_id, incarnation, chain, link, single_writer, token, grant_hash, owner, lease_until,
                status, last_seq, last_position, park_seq, waits, wake_at, unknown_tail, workflow, code_version, queue,
                not_before, deadline_at, parent_head, parent_incarnation, parent_key, root, cancel_requested_at,
                cancel_seq, cancel_deadline, fruitless_claims, archived_seq, log_bytes, created_at, status_at, ended_at,
                ending, result_digest, traceparent
            ) = (
                excluded.namespace, excluded.execution_id, excluded.incarnation, excluded.chain, excluded.link,
                excluded.single_writer, excluded.token, excluded.grant_hash, excluded.owner, excluded.lease_until,
                excluded.status, excluded.last_seq, excluded.last_position, excluded.park_seq, excluded.waits,
                excluded.wake_at, excluded.unknown_tail, excluded.workflow, excluded.code_version, excluded.queue,
                excluded.not_before, excluded.deadline_at, excluded.parent_head, excluded.parent_incarnation,
                excluded.parent_key, excluded.root, excluded.cancel_requested_at, excluded.cancel_seq,
                excluded.cancel_deadline, excluded.fruitless_claims, excluded.archived_seq, excluded.log_bytes,
                excluded.created_at, excluded.status_at, excluded.ended_at, excluded.ending, excluded.result_digest,
                excluded.traceparent
            );
        WHEN 'events' THEN
            INSERT INTO events SELECT * FROM jsonb_populate_recordset(NULL::events, item->'rows');
        WHEN 'edge' THEN
            INSERT INTO edges (
                parent_head, parent_incarnation, child_key, child_namespace, child_id, child_incarnation, status,
                outcome, close, scope, released, consumed_at_seq
            ) SELECT
                heads.head, given.parent_incarnation, given.child_key, given.child_namespace, given.child_id,
                given.child_incarnation, given.status, given.outcome, given.close, given.scope, given.released,
                given.consumed_at_seq
              FROM jsonb_populate_record(NULL::edges, new_row) AS given
              JOIN heads ON heads.incarnation = given.parent_incarnation
            ON CONFLICT (parent_head, parent_incarnation, child_key) DO UPDATE SET (
                child_namespace, child_id, child_incarnation, status, outcome, close, scope, released, consumed_at_seq
            ) = (
                excluded.child_namespace, excluded.child_id, excluded.child_incarnation, excluded.status,
                excluded.outcome, excluded.close, excluded.scope, excluded.released, excluded.consumed_at_seq
            );
        WHEN 'move_edge' THEN -- in place: the row keeps its surrogate, by which its child's end finds and locks it
            UPDATE edges SET (parent_head, parent_incarnation) = (
                SELECT head, incarnation FROM heads WHERE incarnation = (new_row->>'to')::bigint
            )
             WHERE child_key = new_row->>'child_key' AND parent_incarnation = (new_row->>'parent_incarnation')::bigint
               AND parent_head = (
                SELECT head FROM heads WHERE incarnation = (new_row->>'parent_incarnation')::bigint
             );
        WHEN 'move_messages' THEN -- what waits, and what was consumed since; the rest stays with the log that has it
            UPDATE inbox SET head = (new_row->>'to')::bigint
             WHERE head = (new_row->>'head')::bigint
               AND (consumed_at_seq IS NULL OR consumed_at >= (new_row->>'consumed_since')::bigint);
        WHEN 'message' THEN
            INSERT INTO inbox SELECT * FROM jsonb_populate_record(NULL::inbox, new_row)
            ON CONFLICT (head, message_id) DO UPDATE SET (resumed, consumed_at_seq, consumed_at)
                = (excluded.resumed, excluded.consumed_at_seq, excluded.consumed_at);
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
        WHEN 'remove_rows' THEN
            DELETE FROM events WHERE head = (new_row->>'head')::bigint;
            DELETE FROM metas WHERE head = (new_row->>'head')::bigint;
            DELETE FROM blobs WHERE head = (new_row->>'head')::bigint;
            DELETE FROM inbox WHERE head = (new_row->>'head')::bigint;
            DELETE FROM grants WHERE head = (new_row->>'head')::bigint;
            DELETE FROM refusals WHERE head = (new_row->>'head')::bigint;
            DELETE FROM pins WHERE head = (new_row->>'head')::bigint;
            DELETE FROM edges WHERE parent_head = (new_row->>'head')::bigint
               AND parent_incarnation = (new_row->>'parent_incarnation')::bigint;
        WHEN 'duty' THEN
            INSERT INTO duties SELECT * FROM jsonb_populate_record(NULL::duties, new_row)
            ON CONFLICT (name) DO UPDATE SET (owner, term, until, last_run)
                = (excluded.owner, excluded.term, excluded.until, excluded.last_run);
        WHEN 'node' THEN
            INSERT INTO nodes SELECT * FROM jsonb_populate_record(NULL::nodes, new_row)
            ON CONFLICT (instance) DO UPDATE SET (role, version, features, seen_at)
                = (excluded.role, excluded.version, excluded.features, excluded.seen_at);
        WHEN 'forget_nodes' THEN -- one that others have at hand is left for the next time
            DELETE FROM nodes WHERE instance IN (
                SELECT instance FROM nodes WHERE seen_at < (new_row->>'since')::bigint FOR UPDATE SKIP LOCKED
            );
        WHEN 'features' THEN
            UPDATE store SET features = ARRAY(SELECT jsonb_array_elements_text(new_row->'features'));
        END CASE;
    END LOOP;
END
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
CREATE FUNCTION event_store.claim_v1(p_namespace text, p_execution_id text, p_incarnation bigint, p_token bigint, p_grant_hash text, p_owner text, p_ttl_ms bigint, p_fruitless integer, p_base_ms bigint, p_cap_ms bigint) RETURNS SETOF event_store.heads
    LANGUAGE plpgsql SECURITY DEFINER
    SET search_path TO 'event_store', 'pg_temp'
    AS $$
DECLARE
    h heads;
BEGIN
    PERFORM check_isolation();
    UPDATE heads SET
        token = next_token(token), grant_hash = p_grant_hash, owner = p_owner, lease_until = instant() + p_ttl_ms,
        single_writer = false, status = 'running',
        status_at = CASE WHEN status = 'running' THEN status_at ELSE instant() END,
        fruitless_claims = fruitless_claims + 1,
        not_before = CASE WHEN fruitless_claims >= 1
                          THEN instant() + least(p_cap_ms, p_base_ms << (fruitless_claims - 1)) END
     WHERE namespace = p_namespace AND execution_id = p_execution_id
       AND (p_incarnation IS NULL OR incarnation = p_incarnation)
       AND token = p_token AND status IN ('pending', 'running') AND NOT unknown_tail
       AND (grant_hash IS NULL OR lease_until IS NULL OR lease_until <= instant() OR token < epoch() << 32)
       AND (not_before IS NULL OR not_before <= instant())
       AND fruitless_claims < p_fruitless
    RETURNING * INTO h;
    IF FOUND THEN
        PERFORM record_grant(h, 'claim', h.lease_until - p_ttl_ms);
        RETURN NEXT h;
    END IF;
END
$$;
CREATE FUNCTION event_store.claims_v1(p_namespace text, p_queue text, p_workflows text[], p_max integer, p_grant_hash text, p_owner text, p_ttl_ms bigint, p_fruitless integer, p_base_ms bigint, p_cap_ms bigint) RETURNS SETOF event_store.heads
    LANGUAGE plpgsql SECURITY DEFINER
    SET search_path TO 'event_store', 'pg_temp'
    AS $$
DECLARE
    h heads;
    now bigint;
    least_token bigint;
BEGIN
    PERFORM check_isolation();
    now := instant();
    least_token := epoch() << 32;
    FOR h IN
        SELECT * FROM heads
         WHERE namespace = p_namespace AND queue = p_queue AND status IN ('pending', 'running')
           AND NOT single_writer AND NOT unknown_tail
           AND (grant_hash IS NULL OR lease_until IS NULL OR lease_until <= now OR token < least_token)
           AND (not_before IS NULL OR not_before <= now)
           AND workflow || '@' || code_version = ANY (p_workflows)
         ORDER BY status_at, head LIMIT p_max
           FOR UPDATE SKIP LOCKED
    LOOP
        IF h.fruitless_claims < p_fruitless THEN
            UPDATE heads SET
                token = next_token(token), grant_hash = p_grant_hash, owner = p_owner, lease_until = now + p_ttl_ms,
                status = 'running', status_at = CASE WHEN status = 'running' THEN status_at ELSE now END,
                fruitless_claims = fruitless_claims + 1,
                not_before = CASE WHEN fruitless_claims >= 1
                                  THEN now + least(p_cap_ms, p_base_ms << (fruitless_claims - 1)) END
             WHERE head = h.head
            RETURNING * INTO h;
            PERFORM record_grant(h, 'claim', now);
        END IF;
        RETURN NEXT h;
    END LOOP;
END
$$;
CREATE FUNCTION event_store.end_edges(h event_store.heads, p_ending text, p_result text, at bigint, p_traceparent text) RETURNS void
    LANGUAGE plpgsql
    SET search_path TO 'event_store', 'pg_temp'
    AS $$
BEGIN
    PERFORM edge FROM edges
     WHERE child_incarnation = h.incarnation AND child_namespace = h.namespace AND child_id = h.execution_id
     ORDER BY edge
       FOR UPDATE;
    IF NOT FOUND THEN
        RETURN;
    END IF;
    WITH ended AS (
        UPDATE edges SET status = p_ending, outcome = p_result
         WHERE child_incarnation = h.incarnation AND child_namespace = h.namespace AND child_id = h.execution_id
        RETURNING edge, parent_head, parent_incarnation, child_key
    )
    INSERT INTO outbox (head, topic, key, body, traceparent, created_at)
    SELECT h.head, 'loom.child-done.v1', parent.namespace || '/' || parent.execution_id,
           json_build_object(
               'namespace', parent.namespace, 'parent', parent.execution_id,
               'parent_incarnation', ended.parent_incarnation::text, 'child_key', ended.child_key,
               'child', h.execution_id, 'child_incarnation', h.incarnation::text,
               'status', p_ending, 'sequence', h.last_seq
           )::text, coalesce(h.traceparent, p_traceparent), at
      FROM ended JOIN heads AS parent ON parent.head = ended.parent_head
     ORDER BY ended.edge;
END
$$;
CREATE FUNCTION event_store.epoch() RETURNS bigint
    LANGUAGE sql
    AS $$
    SELECT greatest(epoch, ('x' || left(pg_walfile_name(pg_current_wal_lsn()), 8))::bit(32)::bigint)
      FROM event_store.store
$$;
CREATE FUNCTION event_store.hint_parked(h event_store.heads, wait_kinds text[], at bigint, p_traceparent text) RETURNS void
    LANGUAGE sql
    AS $$
    INSERT INTO event_store.outbox (head, topic, key, body, traceparent, created_at)
    SELECT h.head, 'loom.execution-parked.v1', h.namespace || '/' || h.execution_id,
           json_build_object(
               'namespace', h.namespace, 'execution', h.execution_id, 'incarnation', h.incarnation::text,
               'park_seq', h.park_seq, 'wait_kinds', wait_kinds
           )::text, p_traceparent, at
$$;
CREATE FUNCTION event_store.hint_runnable(h event_store.heads, reason text, at bigint, p_traceparent text) RETURNS void
    LANGUAGE sql
    AS $$
    INSERT INTO event_store.outbox (head, topic, key, body, traceparent, created_at)
    SELECT h.head, 'loom.notify-resume.v1', h.namespace || '/' || h.execution_id,
           json_build_object(
               'namespace', h.namespace, 'execution', h.execution_id, 'incarnation', h.incarnation::text,
               'queue', h.queue, 'workflow', h.workflow, 'reason', reason, 'sequence', h.last_seq
           )::text, p_traceparent, at
     WHERE h.queue IS NOT NULL AND NOT h.single_writer
$$;
CREATE FUNCTION event_store.instant() RETURNS bigint
    LANGUAGE sql PARALLEL SAFE
    AS $$
    SELECT floor(extract(epoch FROM clock_timestamp()) * 1000)::bigint -- never now(): that is when the transaction began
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
CREATE FUNCTION event_store.next_token(token bigint) RETURNS bigint
    LANGUAGE sql
    AS $$
    SELECT (greatest(event_store.epoch(), token >> 32) << 32) | ((token & 4294967295) + 1)
$$;
CREATE FUNCTION event_store.park_v1(p_namespace text, p_execution_id text, p_incarnation bigint, p_token bigint, p_grant_hash text, p_waits text[], p_delays bigint[], p_kinds text[], p_keys text[], p_names text[], p_message_keys text[], p_heard bigint, p_batch_id text, p_digest text, p_room bigint, p_traceparent text DEFAULT NULL::text) RETURNS TABLE(park_seq bigint, token bigint)
    LANGUAGE plpgsql SECURITY DEFINER
    SET search_path TO 'event_store', 'pg_temp'
    AS $$
#variable_conflict use_column
DECLARE
    h heads;
    now bigint;
    worded text;
    payload text;
BEGIN
    PERFORM check_isolation();
    SELECT * INTO h FROM heads
     WHERE namespace = p_namespace AND execution_id = p_execution_id
       AND (p_incarnation IS NULL OR incarnation = p_incarnation)
       AND CASE WHEN p_token IS NULL THEN single_writer ELSE
               token = p_token AND grant_hash = p_grant_hash AND token >= epoch() << 32 AND lease_until > instant()
           END
       AND (status = 'running' OR p_token IS NULL AND status = 'pending')
       AND (cancel_seq IS NULL OR cancel_seq = p_heard)
       AND last_seq < p_room
       FOR UPDATE;
    IF NOT FOUND THEN
        RETURN;
    END IF;
    IF EXISTS (
        SELECT 1 FROM unnest(p_keys) AS wanted (key)
          LEFT JOIN edges ON parent_head = h.head AND parent_incarnation = h.incarnation AND child_key = wanted.key
         WHERE edge IS NULL OR released
    ) OR EXISTS (
        SELECT 1 FROM unnest(p_names, p_message_keys) AS wanted (name, key)
          JOIN inbox ON inbox.head = h.head AND inbox.name = wanted.name AND inbox.consumed_at_seq IS NULL
         WHERE wanted.key IS NULL OR inbox.key = wanted.key
    ) THEN
        RETURN;
    END IF;
    now := instant();
    SELECT '[' || string_agg(
               CASE WHEN w.delay IS NULL THEN w.worded ELSE replace(
                   w.worded, '"wake_at":null,"delay_ms":' || w.delay, '"wake_at":' || now + w.delay || ',"delay_ms":null'
               ) END, ',' ORDER BY w.number
           ) || ']'
      INTO worded FROM unnest(p_waits, p_delays) WITH ORDINALITY AS w (worded, delay, number);
    payload := '{"waits":' || worded || ',"heard":' || coalesce(p_heard::text, 'null') || '}';
    UPDATE heads SET
        last_seq = last_seq + 1, status = 'parked', park_seq = last_seq + 1, waits = worded::jsonb,
        wake_at = (SELECT min((w->'timer'->>'wake_at')::bigint) FROM jsonb_array_elements(worded::jsonb) AS w),
        unknown_tail = false, owner = NULL, fruitless_claims = 0, not_before = NULL,
        log_bytes = log_bytes + octet_length(payload), status_at = now
     WHERE head = h.head
    RETURNING * INTO h;
    INSERT INTO events (head, seq, kind, payload, fence, kernel, batch_id, batch_digest, traceparent, recorded_at)
    VALUES (
        h.head, h.park_seq, 'EXECUTION_SUSPENDED', payload, h.token, true, p_batch_id, p_digest, p_traceparent, now
    );
    PERFORM hint_parked(h, p_kinds, now, p_traceparent);
    RETURN QUERY SELECT h.park_seq, h.token;
END
$$;
CREATE FUNCTION event_store.record_grant(h event_store.heads, rule text, at bigint) RETURNS void
    LANGUAGE sql
    AS $$
    INSERT INTO event_store.grants (head, token, rule, owner, at) VALUES (h.head, h.token, rule, h.owner, at);
    DELETE FROM event_store.grants
     WHERE head = h.head AND token <= (
        SELECT token FROM event_store.grants WHERE head = h.head ORDER BY token DESC LIMIT 1 OFFSET 1000
     );
$$;
CREATE FUNCTION event_store.release_v1(p_namespace text, p_execution_id text, p_incarnation bigint, p_token bigint, p_grant_hash text, p_delay_ms bigint, p_traceparent text DEFAULT NULL::text) RETURNS TABLE(token bigint)
    LANGUAGE plpgsql SECURITY DEFINER
    SET search_path TO 'event_store', 'pg_temp'
    AS $$
#variable_conflict use_column
DECLARE
    h heads;
BEGIN
    PERFORM check_isolation();
    UPDATE heads SET
        owner = NULL, grant_hash = NULL, lease_until = NULL,
        fruitless_claims = CASE WHEN status = 'running' THEN greatest(0, fruitless_claims - 1) ELSE fruitless_claims END,
        not_before = CASE WHEN status = 'running' THEN instant() + p_delay_ms ELSE not_before END
     WHERE namespace = p_namespace AND execution_id = p_execution_id
       AND incarnation = p_incarnation AND token = p_token AND grant_hash = p_grant_hash
       AND token >= epoch() << 32 AND lease_until > instant()
    RETURNING * INTO h;
    IF NOT FOUND THEN
        RETURN;
    END IF;
    IF h.status = 'running' THEN
        PERFORM hint_runnable(h, 'released', instant(), p_traceparent);
    END IF;
    RETURN QUERY SELECT h.token;
END
$$;
CREATE FUNCTION event_store.renew_v1(p_namespace text, p_execution_id text, p_incarnation bigint, p_token bigint, p_grant_hash text, p_ttl_ms bigint) RETURNS TABLE(lease_until bigint, messages boolean, outcomes boolean, cancel_seq bigint)
    LANGUAGE plpgsql SECURITY DEFINER
    SET search_path TO 'event_store', 'pg_temp'
    AS $$
#variable_conflict use_column
DECLARE
    h heads;
BEGIN
    PERFORM check_isolation();
    UPDATE heads SET lease_until = instant() + p_ttl_ms
     WHERE namespace = p_namespace AND execution_id = p_execution_id
       AND incarnation = p_incarnation AND token = p_token AND grant_hash = p_grant_hash
       AND token >= epoch() << 32 AND lease_until > instant()
       AND (status = 'running' OR status = 'parked' AND owner IS NOT NULL)
    RETURNING * INTO h;
    IF NOT FOUND THEN
        RETURN;
    END IF;
    RETURN QUERY SELECT h.lease_until, w.messages, w.outcomes, h.cancel_seq FROM what_waits(h) AS w;
END
$$;
CREATE FUNCTION event_store.resume_v1(p_namespace text, p_execution_id text, p_incarnation bigint, p_park_seq bigint, p_wait text, p_keys text[], p_token bigint, p_grant_hash text, p_batch_id text, p_digest text, p_traceparent text DEFAULT NULL::text) RETURNS TABLE(resumed_seq bigint, token bigint)
    LANGUAGE plpgsql SECURITY DEFINER
    SET search_path TO 'event_store', 'pg_temp'
    AS $$
#variable_conflict use_column
DECLARE
    h heads;
    now bigint;
    wait jsonb;
    members text[];
    n integer := cardinality(p_keys);
    whose text := CASE WHEN p_token IS NULL THEN 'operator' ELSE 'resume' END;
    answer text;
    fence bigint;
BEGIN
    PERFORM check_isolation();
    SELECT * INTO h FROM heads
     WHERE namespace = p_namespace AND execution_id = p_execution_id
       AND (p_incarnation IS NULL OR incarnation = p_incarnation)
       AND status = 'parked' AND park_seq = p_park_seq AND NOT unknown_tail
       AND (p_token IS NULL OR token = p_token AND grant_hash = p_grant_hash AND token >= epoch() << 32
            AND lease_until > instant() AND owner IS NOT NULL)
       FOR UPDATE;
    IF NOT FOUND THEN
        RETURN;
    END IF;
    now := instant();
    IF p_wait IS NOT NULL THEN
        wait := (SELECT w FROM jsonb_array_elements(h.waits) AS w WHERE w->>'id' = p_wait);
        IF wait IS NULL OR wait ? 'message' OR (wait->'timer'->>'wake_at')::bigint > now THEN
            RETURN;
        END IF;
        IF NOT wait ? 'operator' THEN
            whose := 'resume';
        END IF;
        IF wait ? 'child' THEN
            members := ARRAY[wait->'child'->>'key'];
        ELSIF wait ? 'group' THEN
            members := ARRAY(SELECT jsonb_array_elements_text(wait->'group'->'members'));
        END IF;
    END IF;
    IF members IS NULL AND n > 0 THEN
        RETURN;
    END IF;
    IF members IS NOT NULL THEN
        PERFORM edge FROM edges
         WHERE parent_head = h.head AND parent_incarnation = h.incarnation AND child_key = ANY (members)
         ORDER BY edge
           FOR UPDATE;
        IF NOT is_met(h, wait, members, p_keys) THEN
            RETURN;
        END IF;
    END IF;
    answer := '{"wait":' || coalesce(to_json(p_wait)::text, 'null') || ',"keys":'
        || CASE WHEN n > 0 THEN (
               SELECT '[' || string_agg(to_json(key)::text, ',' ORDER BY number) || ']'
                 FROM unnest(p_keys) WITH ORDINALITY AS k (key, number)
           ) ELSE 'null' END || ',"by":"' || whose || '"}';
    fence := CASE WHEN p_token IS NOT NULL OR h.single_writer THEN h.token ELSE next_token(h.token) END;
    INSERT INTO events (head, seq, kind, payload, fence, kernel, batch_id, batch_digest, traceparent, recorded_at)
    SELECT h.head, h.last_seq + k.number, 'CHILD_OUTCOME',
           '{"key":' || to_json(k.key)::text || ',"child":{"namespace":' || to_json(e.child_namespace)::text
               || ',"execution_id":' || to_json(e.child_id)::text || ',"incarnation":"' || e.child_incarnation
               || '"},"status":"' || e.status || '","outcome":' || coalesce(e.outcome, 'null')
               || ',"wait":' || to_json(p_wait)::text || '}',
           fence, true, CASE WHEN k.number = 1 THEN p_batch_id END, CASE WHEN k.number = 1 THEN p_digest END,
           p_traceparent, now
      FROM unnest(p_keys) WITH ORDINALITY AS k (key, number)
      JOIN edges AS e ON e.parent_head = h.head AND e.parent_incarnation = h.incarnation AND e.child_key = k.key;
    INSERT INTO events (
        head, seq, kind, payload, fence, kernel, answers_park, batch_id, batch_digest, traceparent, recorded_at
    ) VALUES (
        h.head, h.last_seq + n + 1, 'EXECUTION_RESUMED', answer, fence, true, p_park_seq,
        CASE WHEN n = 0 THEN p_batch_id END, CASE WHEN n = 0 THEN p_digest END, p_traceparent, now
    );
    UPDATE edges SET consumed_at_seq = h.last_seq + array_position(p_keys, child_key)
     WHERE parent_head = h.head AND parent_incarnation = h.incarnation AND child_key = ANY (p_keys);
    IF wait ? 'group' AND NOT (wait->'group'->>'keep')::boolean THEN
        UPDATE edges SET released = true
         WHERE parent_head = h.head AND parent_incarnation = h.incarnation AND child_key = ANY (members)
           AND consumed_at_seq IS NULL AND NOT released;
    END IF;
    UPDATE heads SET
        token = fence, grant_hash = NULL, owner = NULL, lease_until = NULL, status = 'running', park_seq = NULL,
        waits = NULL, wake_at = NULL, fruitless_claims = 0, not_before = NULL, last_seq = last_seq + n + 1,
        status_at = now, traceparent = p_traceparent,
        log_bytes = log_bytes + (
            SELECT sum(octet_length(payload)) FROM events WHERE head = h.head AND seq > h.last_seq
        )
     WHERE head = h.head
    RETURNING * INTO h;
    PERFORM hint_runnable(h, whose, now, p_traceparent);
    RETURN QUERY SELECT h.last_seq, h.token;
END
$$;
CREATE FUNCTION event_store.send_v1(p_namespace text, p_execution_id text, p_chain bigint, p_message_id text, p_name text, p_key text, p_payload text, p_sender_namespace text, p_sender_id text, p_sender_incarnation bigint, p_sender_token bigint, p_sender_hash text, p_waiting_max bigint, p_traceparent text DEFAULT NULL::text) RETURNS TABLE(inbox_seq bigint, resumed boolean)
    LANGUAGE plpgsql SECURITY DEFINER
    SET search_path TO 'event_store', 'pg_temp'
    AS $$
#variable_conflict use_column
DECLARE
    h heads;
    locked bigint[];
    now bigint;
    next_seq bigint;
    wait text;
    answered bigint;
    consumed text;
    answer text;
BEGIN
    PERFORM check_isolation();
    locked := ARRAY(
        SELECT head FROM heads
         WHERE (namespace, execution_id) IN ((p_namespace, p_execution_id), (p_sender_namespace, p_sender_id))
         ORDER BY head
           FOR UPDATE
    );
    now := instant();
    SELECT * INTO h FROM heads
     WHERE head = ANY (locked) AND namespace = p_namespace AND execution_id = p_execution_id
       AND (p_chain IS NULL OR chain = p_chain)
       AND status IN ('pending', 'running', 'parked');
    IF NOT FOUND OR p_sender_id IS NOT NULL AND NOT EXISTS (
        SELECT 1 FROM heads
         WHERE head = ANY (locked) AND namespace = p_sender_namespace AND execution_id = p_sender_id
           AND incarnation = p_sender_incarnation AND token = p_sender_token AND grant_hash = p_sender_hash
           AND token >= epoch() << 32 AND lease_until > now AND status = 'running'
    ) THEN
        RETURN;
    END IF;
    SELECT coalesce(max(i.inbox_seq), 0) + 1 INTO next_seq FROM inbox AS i WHERE i.head = h.head;
    IF h.status = 'parked' AND NOT h.unknown_tail THEN
        SELECT w.form->>'id' INTO wait
          FROM jsonb_array_elements(h.waits) WITH ORDINALITY AS w (form, number)
         WHERE w.form->'message'->>'name' = p_name
           AND (w.form->'message'->>'key' IS NULL OR w.form->'message'->>'key' = p_key)
         ORDER BY w.number LIMIT 1;
    END IF;
    IF wait IS NULL AND p_waiting_max <= (
        SELECT count(*) FROM inbox AS i WHERE i.head = h.head AND i.consumed_at_seq IS NULL
    ) THEN
        RETURN;
    END IF;
    INSERT INTO inbox (
        head, message_id, inbox_seq, name, key, payload, sender, sent_at, resumed, consumed_at_seq,
        consumed_at
    ) VALUES (
        h.head, p_message_id, next_seq, p_name, p_key, p_payload, p_sender_id || '@' || p_sender_incarnation, now,
        wait IS NOT NULL, CASE WHEN wait IS NOT NULL THEN h.last_seq + 1 END,
        CASE WHEN wait IS NOT NULL THEN now END
    );
    IF wait IS NOT NULL THEN
        answered := h.park_seq;
        consumed := '{"message_id":' || to_json(p_message_id)::text || ',"name":' || to_json(p_name)::text || ',"key":'
            || coalesce(to_json(p_key)::text, 'null') || ',"payload":' || p_payload || ',"wait":' || to_json(wait)::text
            || '}';
        answer := '{"wait":' || to_json(wait)::text || ',"keys":null,"by":"send"}';
        UPDATE heads SET
            token = CASE WHEN single_writer THEN token ELSE next_token(token) END,
            grant_hash = NULL, owner = NULL, lease_until = NULL, status = 'running', park_seq = NULL, waits = NULL,
            wake_at = NULL, fruitless_claims = 0, not_before = NULL, last_seq = last_seq + 2,
            log_bytes = log_bytes + octet_length(consumed) + octet_length(answer), status_at = now,
            traceparent = p_traceparent
         WHERE head = h.head
        RETURNING * INTO h;
        INSERT INTO events (head, seq, kind, payload, fence, kernel, answers_park, traceparent, recorded_at) VALUES
            (h.head, h.last_seq - 1, 'MESSAGE_CONSUMED', consumed, h.token, true, NULL, p_traceparent, now),
            (h.head, h.last_seq, 'EXECUTION_RESUMED', answer, h.token, true, answered, p_traceparent, now);
        PERFORM hint_runnable(h, 'send', now, p_traceparent);
    END IF;
    RETURN QUERY SELECT next_seq, wait IS NOT NULL;
END
$$;
CREATE FUNCTION event_store.start_v1(p_namespace text, p_execution_id text, p_incarnation bigint, p_workflow text, p_code_version text, p_queue text, p_payload text, p_delay_ms bigint, p_timeout_ms bigint, p_batch_id text, p_digest text, p_traceparent text DEFAULT NULL::text) RETURNS SETOF event_store.heads
    LANGUAGE plpgsql SECURITY DEFINER
    SET search_path TO 'event_store', 'pg_temp'
    AS $$
DECLARE
    h heads;
    now bigint;
BEGIN
    PERFORM check_isolation();
    now := instant();
    INSERT INTO heads (
        namespace, execution_id, incarnation, chain, link, single_writer, token, status, last_seq, unknown_tail,
        workflow, code_version, queue, not_before, deadline_at, root, fruitless_claims, log_bytes, created_at,
        status_at, traceparent
    ) VALUES (
        p_namespace, p_execution_id, p_incarnation, p_incarnation, 1, p_queue IS NULL, 0, 'pending', 1, false,
        p_workflow, p_code_version, p_queue, now + p_delay_ms, now + p_timeout_ms, p_incarnation, 0,
        octet_length(p_payload), now, now, p_traceparent
    )
    ON CONFLICT (namespace, execution_id) DO NOTHING
    RETURNING * INTO h;
    IF NOT FOUND THEN
        RETURN;
    END IF;
    INSERT INTO events (head, seq, kind, payload, fence, kernel, batch_id, batch_digest, traceparent, recorded_at)
    VALUES (h.head, 1, 'EXECUTION_STARTED', p_payload, 0, true, p_batch_id, p_digest, p_traceparent, now);
    PERFORM hint_runnable(h, 'started', now, p_traceparent);
    RETURN NEXT h;
END
$$;
CREATE FUNCTION event_store.what_waits(h event_store.heads, OUT messages boolean, OUT outcomes boolean) RETURNS record
    LANGUAGE sql
    AS $$
    SELECT EXISTS (SELECT 1 FROM event_store.inbox WHERE head = h.head AND consumed_at_seq IS NULL),
           EXISTS (
               SELECT 1 FROM event_store.edges
                WHERE parent_head = h.head AND parent_incarnation = h.incarnation
                  AND status <> 'open' AND consumed_at_seq IS NULL AND NOT released
           )
$$;
CREATE FUNCTION timers.loom_now() RETURNS bigint
    LANGUAGE sql STABLE PARALLEL SAFE
    AS $$
    SELECT floor(extract(epoch FROM statement_timestamp()) * 1000)::bigint
$$;
CREATE TABLE event_store.blobs (
    head bigint NOT NULL,
    ref text NOT NULL COLLATE pg_catalog."C",
    bytes bytea NOT NULL
);
CREATE TABLE event_store.duties (
    name text NOT NULL COLLATE pg_catalog."C",
    owner text,
    term bigint NOT NULL,
    until bigint,
    last_run bigint
);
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
    close text NOT NULL,
    scope text NOT NULL,
    released boolean NOT NULL,
    consumed_at_seq bigint,
    CONSTRAINT edges_status_check CHECK ((status = ANY (ARRAY['open'::text, 'completed'::text, 'failed'::text, 'cancelled'::text, 'removed'::text])))
);
ALTER TABLE event_store.edges ALTER COLUMN edge ADD GENERATED ALWAYS AS IDENTITY (
    SEQUENCE NAME event_store.edges_edge_seq
    START WITH 1
    INCREMENT BY 1
    NO MINVALUE
    NO MAXVALUE
    CACHE 1
);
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
    recorded_at bigint NOT NULL
)
WITH (autovacuum_vacuum_insert_scale_factor='0.05');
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
    consumed_at bigint
);
CREATE TABLE event_store.metas (
    head bigint NOT NULL,
    bytes bytea NOT NULL,
    version integer NOT NULL,
    name text,
    tags text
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
CREATE TABLE event_store.pins (
    head bigint NOT NULL,
    owner text NOT NULL COLLATE pg_catalog."C",
    reason text NOT NULL,
    expiry bigint
);
CREATE TABLE event_store.polls (
    namespace text NOT NULL COLLATE pg_catalog."C",
    queue text NOT NULL COLLATE pg_catalog."C",
    workflow text NOT NULL COLLATE pg_catalog."C",
    worker text NOT NULL COLLATE pg_catalog."C",
    seen_at bigint NOT NULL
);
CREATE TABLE event_store.queues (
    namespace text NOT NULL COLLATE pg_catalog."C",
    name text NOT NULL COLLATE pg_catalog."C",
    paused boolean DEFAULT false NOT NULL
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
CREATE TABLE event_store.restores (
    epoch bigint NOT NULL,
    reason text NOT NULL,
    actor text NOT NULL,
    at bigint NOT NULL
);
CREATE TABLE event_store.store (
    one boolean DEFAULT true NOT NULL,
    epoch bigint NOT NULL,
    features text[] NOT NULL,
    CONSTRAINT store_one_check CHECK (one)
);
CREATE TABLE loom.migrations (
    schema text NOT NULL,
    number integer NOT NULL,
    name text NOT NULL,
    checksum text NOT NULL,
    applied_at timestamp with time zone DEFAULT clock_timestamp() NOT NULL
);
CREATE TABLE retention.archives (
    incarnation bigint NOT NULL,
    namespace text NOT NULL,
    execution_id text NOT NULL,
    last_seq bigint NOT NULL,
    archived_at bigint NOT NULL,
    manifest text NOT NULL
);
CREATE TABLE retention.policies (
    namespace text NOT NULL,
    keep text NOT NULL
);
CREATE TABLE retention.sweeps (
    started_at bigint NOT NULL,
    dry_run boolean NOT NULL,
    report text NOT NULL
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
INSERT INTO event_store.duties VALUES
	('retention.sweep', 'loom-dev', 6, 1704067271899, 1704067211541),
	('relay', 'loom-dev', 2, 1704067249446, 1704067219446),
	('timers.overdue', 'loom-dev', 4, 1704067239226, 1704067224226),
	('supervisor.satisfied', 'loom-dev', 4, 1704067239937, 1704067224937),
	('supervisor.closes', 'loom-dev', 4, 1704067239950, 1704067224950),
	('supervisor.cancels', 'loom-dev', 4, 1704067239953, 1704067224953),
	('supervisor.deadlines', 'loom-dev', 4, 1704067240679, 1704067225679);
INSERT INTO event_store.edges OVERRIDING SYSTEM VALUE VALUES
	(1, 15, 5881097397998562933, '0/receives/0', 'default', 'parent~ceeftdijih74rhkwiaeysigmzy4', 7283477784690470831, 'open', NULL, 'terminate', 'chain', false, NULL),
	(5, 19, 6818280240568941379, 'attach/waiting', 'default', 'waiting', 4505143193865292362, 'open', NULL, 'cancel', 'chain', false, NULL),
	(6, 17, 6362385652922404088, 'slow', 'default', 'gathering~cequcoavoggtg7ekzmva7pnmxe6', 382319549492006443, 'open', NULL, 'cancel', 'chain', false, NULL),
	(7, 20, 2165201984853504584, 'cancel', 'default', 'left-children~ci52tzhjrq3rnpkptbf63npxeem', 3232324473472098920, 'open', NULL, 'cancel', 'chain', false, NULL),
	(10, 20, 2165201984853504584, 'terminate', 'default', 'left-children~cf7kujxyyxr6xx6tkupke3alw6e', 8751473394249885065, 'open', NULL, 'terminate', 'chain', false, NULL),
	(2, 17, 6362385652922404088, '0/plain/0', 'default', 'gathering~cao6m53dw26oy6pjlfjbzkudwth', 4710907836547841493, 'completed', '["ce5583b",null]', 'cancel', 'chain', false, NULL),
	(11, 20, 2165201984853504584, 'abandon', 'default', 'left-children~cigplwywu4krvjci7qbnyuzbtxb', 1852226321946626754, 'open', NULL, 'abandon', 'chain', false, NULL),
	(3, 18, 784527569024849564, '0/plain/0', 'default', 'raced~c7wbcwwwdv2p4v3ufrvmvsckstz', 5856426443782577361, 'completed', '["ce5583b",null]', 'cancel', 'chain', false, 7),
	(8, 18, 784527569024849564, '0/receives/0', 'default', 'raced~cvutkckqwiwh2wwus6dqlqnikqg', 6952193682393362868, 'open', NULL, 'abandon', 'chain', true, NULL),
	(9, 35, 2644976807675079623, 'carried', 'default', 'continued~ckn6i5at7thyvcohrhzdnw7xttz', 9098941436479401392, 'open', NULL, 'cancel', 'chain', false, NULL),
	(4, 16, 7823889825277341885, '0/receives/0', 'default', 'parent-not-resumed~conw73txaiz37qzu7sskvftcg7d', 8569246494021932952, 'completed', '["ce5583b","to the child","ce5583b"]', 'terminate', 'chain', false, NULL);
INSERT INTO event_store.events VALUES
	(2, 1, 'EXECUTION_STARTED', '{"workflow":"plain","code_version":"0","queue":"default","input":[{"about":1,"close":2,"heard":3,"nonce":4,"release":5,"ending":6}],"parent":null,"cancel":false}', NULL, 0, true, NULL, NULL, 'once', 'd8b7be7de180855a7ab7001579dc4cc8fc3334c5bec891e15a79cf2cf2b30612', NULL, 1704067212095),
	(3, 1, 'EXECUTION_STARTED', '{"workflow":"fails","code_version":"0","queue":"default","input":[],"parent":null,"cancel":false}', NULL, 0, true, NULL, NULL, 'e3e6ef6f4f9b8fe9ca44f0bdf5179ee8', 'c566654320a065a964f3b55774abdd77a608b61d67a0c60fd4c4c76c61151f4b', NULL, 1704067212125),
	(4, 1, 'EXECUTION_STARTED', '{"workflow":"retries","code_version":"0","queue":"default","input":[],"parent":null,"cancel":false}', NULL, 0, true, NULL, NULL, '4d7539711bcce4f0a5e5075bd223bc4a', '87f08d60e9b2fde42c28feab3fece62b29a91907c723c81d314ae47d3097f100', NULL, 1704067212204),
	(5, 1, 'EXECUTION_STARTED', '{"workflow":"sleeps","code_version":"0","queue":"default","input":[3600],"parent":null,"cancel":false}', NULL, 0, true, NULL, NULL, '5e721e966a33c4130f34fb4ec8da1fab', 'b5603e5c752a42e9db3b90fca767ea7f777d58083352ff77f29fda8ad9192879', NULL, 1704067212298),
	(2, 2, 'STEP_STARTED', '{"command":"0/mark/0","type":"step","digest":"5eed25f9aa1c68139fe47d7ea93769c1"}', NULL, 4294967297, true, NULL, NULL, '8bff9895102098173d5ea0ebdd4f3954', '07d92650bcdbf116dbfa6de59a7ae4ef360739123f02f96380f49b7aa2bd57b6', NULL, 1704067212333),
	(6, 1, 'EXECUTION_STARTED', '{"workflow":"sleeps","code_version":"0","queue":"default","input":[2838240000],"parent":null,"cancel":false}', NULL, 0, true, NULL, NULL, '8925bddf4fac92f512106c4cf8097b2d', '962e0e8d6057936eddc53a943a2d89f9e9466f413338e4d7f44716980325633e', NULL, 1704067212433),
	(2, 3, 'STEP_COMPLETED', '{"command":"0/mark/0","type":"step","result":"ce5583b","at":1704067212315}', NULL, 4294967297, true, NULL, NULL, 'fe1861dd139068558057a6b225f3f3af', '65602b151d959f1e4400e61aa1b8cc74c9fb1b564a46bf005372b79a69a99d70', NULL, 1704067212525),
	(4, 2, 'STEP_STARTED', '{"command":"0/mark/0","type":"step","digest":"5eed25f9aa1c68139fe47d7ea93769c1"}', NULL, 4294967297, true, NULL, NULL, '745ce162c92669f52c80c31f6dc93881', '04bfba47f87af97f559ac766aa21136e87f36f2936f864772d6c62822fc9c699', NULL, 1704067212559),
	(7, 1, 'EXECUTION_STARTED', '{"workflow":"receives","code_version":"0","queue":"default","input":[3600],"parent":null,"cancel":false}', NULL, 0, true, NULL, NULL, 'e2687256c636e51fb85a3d11df5dbea4', 'ad5dfa044e3575c5480fd391ef46cfaba4849acf058344c8aa27087ee6c58465', NULL, 1704067212613),
	(3, 2, 'EXECUTION_FAILED', '{"type":"Fatal","message":"no","details":null,"traceback":"Traceback (most recent call last):\n  File \"/tmp/ce5583b/shared/sdk/src/loom/worker/replay.py\", line 132, in _main\n    return await self._workflow.function(self.context, *args, **kwargs)\n           ^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^\n  File \"/tmp/ce5583b/programs/under_way.py\", line 48, in fails\n    raise loom.Fatal(\"no\")\nloom.errors.Fatal: no\n"}', NULL, 4294967297, true, NULL, NULL, '59c425320aeaec8acad1fd37ff416937', '47329a49f1840f010df90400091738934b9aed5a7fe23da05d254fa5e5a746b9', NULL, 1704067212686),
	(2, 4, 'STEP_STARTED', '{"command":"0/echo/0","type":"step","digest":"aa6804cca11b1daf97bbfae7dd2110a3"}', NULL, 4294967297, true, NULL, NULL, 'a1d7671196ac663a1cacc564e780f05e', '62877271dca245d9156c540fc654452f81cecc1aef2fdc194d01209196af1bed', NULL, 1704067212718),
	(8, 1, 'EXECUTION_STARTED', '{"workflow":"receives","code_version":"0","queue":"default","input":[],"parent":null,"cancel":false}', NULL, 0, true, NULL, NULL, '0432773d252662e6e6de4893ad1ac90d', '67eeb4cb690e9fa3b8808180dc9fa4cd81b7338ccf8d65ae80a95c70ccdeca96', NULL, 1704067212732),
	(5, 2, 'STEP_STARTED', '{"command":"0/mark/0","type":"step","digest":"5eed25f9aa1c68139fe47d7ea93769c1"}', NULL, 4294967297, true, NULL, NULL, '0f9e9b6eac4ffa9bcda41729c562c80a', '3c05d253018188229302ea76b8db2f33da31dc013fdc013f848bdf07ec12e270', NULL, 1704067212753),
	(4, 3, 'STEP_COMPLETED', '{"command":"0/mark/0","type":"step","result":"ce5583b","at":1704067212543}', NULL, 4294967297, true, NULL, NULL, '39027804ed86ac397bf5e0fdddce1e03', '5c1536d7d893d7de9144d28eb0fd11bb5ebfb5170936e6e061bdd777f1178312', NULL, 1704067212754),
	(9, 1, 'EXECUTION_STARTED', '{"workflow":"receives","code_version":"0","queue":"default","input":[],"parent":null,"cancel":false}', NULL, 0, true, NULL, NULL, '6f6b84c30bbcb9fcd8dd1af52b60eb13', 'a87e2e3e51b140c2a13ced1f0bcb04d0e266f44ef15cadbdc877a30de45dc24b', NULL, 1704067212804),
	(5, 3, 'STEP_COMPLETED', '{"command":"0/mark/0","type":"step","result":"ce5583b","at":1704067212676}', NULL, 4294967297, true, NULL, NULL, '083c153214478c47be3c5564977958c3', 'e93871ec939540c6a4a791578c653602446bf7744f330e901ef528a5f78e4324', NULL, 1704067212855),
	(4, 4, 'STEP_STARTED', '{"command":"0/flaky/0","type":"step","digest":"5eed25f9aa1c68139fe47d7ea93769c1"}', NULL, 4294967297, true, NULL, NULL, '4b93a1a0a9cb4b8059aa6dceb99b0b3a', 'c9bceb4d7655f331fd1a41b214fc2147ab9c805267fe6104c17ab5d2059f1a23', NULL, 1704067212855),
	(10, 1, 'EXECUTION_STARTED', '{"workflow":"receives","code_version":"0","queue":"default","input":[],"parent":null,"cancel":false}', NULL, 0, true, NULL, NULL, 'f53223e63c2e511d5c4710e7c45f331c', 'e378eeec37fc2f808be2e6e15730adab45516e423426360735e0a06be468e4c8', NULL, 1704067212892),
	(2, 5, 'STEP_COMPLETED', '{"command":"0/echo/0","type":"step","result":{"about":1,"close":2,"heard":3,"nonce":4,"release":5,"ending":6},"at":1704067212715}', NULL, 4294967297, true, NULL, NULL, 'af0514da1eaa80af35d0d4f89b5ac61d', '5f383eaf7ca2fcf94dac5b80c0d3c91e07cd70d108601566e67b551162a00939', NULL, 1704067212939),
	(11, 1, 'EXECUTION_STARTED', '{"workflow":"receives","code_version":"0","queue":"default","input":[],"parent":null,"cancel":false}', NULL, 0, true, NULL, NULL, '517289df008137d396d5275a8803ec45', 'd59c4e368f9e7910bf0e3ef6156b7f5e4ba33b6c75f7e2cda1daf64d61668211', NULL, 1704067213079),
	(5, 4, 'STEP_STARTED', '{"command":"0/echo/0","type":"step","digest":"6ced43527d95d9deb47441a49abccae7"}', NULL, 4294967297, true, NULL, NULL, '61610d537ef126f6f8eca664eb2446e3', 'f359bc86effeec88d71f374fab17deb75b1b2da2faec6e121851e0186c75bb58', NULL, 1704067213113),
	(4, 5, 'STEP_RETRIED', '{"command":"0/flaky/0","type":"step","attempt":1,"failure":{"type":"OSError","message":"not yet","details":null,"traceback":"Traceback (most recent call last):\n  File \"/tmp/ce5583b/shared/sdk/src/loom/worker/attempts.py\", line 75, in _attempt\n    return await run_attempt(request.step, request.args, request.kwargs, attempt, threads)\n           ^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^\n  File \"/tmp/ce5583b/shared/sdk/src/loom/worker/steps.py\", line 52, in run_attempt\n    return await _call(step, args, kwargs, threads)\n           ^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^\n  File \"/tmp/ce5583b/shared/sdk/src/loom/worker/steps.py\", line 72, in _call\n    return await _run(step, args, kwargs, threads)\n           ^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^\n  File \"/tmp/ce5583b/shared/sdk/src/loom/worker/steps.py\", line 79, in _run\n    return await step.function(*args, **kwargs)\n           ^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^\n  File \"/tmp/ce5583b/programs/under_way.py\", line 37, in flaky\n    raise OSError(\"not yet\")\nOSError: not yet\n"},"at":1704067212897,"retry_at":1704070812897}', NULL, 4294967297, true, NULL, NULL, 'bb21b3cbc856971fd3ff544006cfc050', '6ca1a38667380f0244c84442941169de0cee63764eb1c7289a46d221f07bf5bf', NULL, 1704067213192),
	(2, 6, 'EXECUTION_COMPLETED', '["ce5583b",{"about":1,"close":2,"heard":3,"nonce":4,"release":5,"ending":6}]', NULL, 4294967297, true, NULL, NULL, 'faec3708528121437e1339022d82cb29', 'c91f5e320742b4146db99fa4543bdf298e32f24a3ad02577fd04fc028ea0f2c5', NULL, 1704067213280),
	(23, 4, 'EXECUTION_RESUMED', '{"wait":null,"keys":null,"by":"cancel"}', NULL, 4294967298, true, NULL, 2, NULL, NULL, NULL, 1704067218687),
	(8, 2, 'STEP_STARTED', '{"command":"0/mark/0","type":"step","digest":"5eed25f9aa1c68139fe47d7ea93769c1"}', NULL, 4294967297, true, NULL, NULL, '5264668a03c19455aabb4cd10370d719', 'd5a2a7d6814f032f8fe85733382b4e5b9f80539653d2c75910327f89e4dd86b6', NULL, 1704067213355),
	(6, 2, 'STEP_STARTED', '{"command":"0/mark/0","type":"step","digest":"5eed25f9aa1c68139fe47d7ea93769c1"}', NULL, 4294967297, true, NULL, NULL, 'ae32ba287937ec9910b05852fd899da5', '25af27b4af6c30de2c853fea8369cd403e0d085f769789292a9198a4cffffbea', NULL, 1704067213381),
	(9, 2, 'STEP_STARTED', '{"command":"0/mark/0","type":"step","digest":"5eed25f9aa1c68139fe47d7ea93769c1"}', NULL, 4294967297, true, NULL, NULL, 'e1014bd0f38c651f91b5cb363b2350e6', '832f0e2000bd8c064471e73877f904876b168fe8fbe1e8416cdf79a0c6176c09', NULL, 1704067213462),
	(9, 3, 'STEP_COMPLETED', '{"command":"0/mark/0","type":"step","result":"ce5583b","at":1704067213505}', NULL, 4294967297, true, NULL, NULL, '01e68cdf58acb06eb5bf79ad22210294', 'bb3120d83892bcb2eed17840c36da2ad7c7ec28d426768b34ee94b0dd1c871be', NULL, 1704067213614),
	(5, 8, 'EXECUTION_SUSPENDED', '{"waits":[{"id":"0/sleep/0","timer":{"wake_at":1704070814315,"delay_ms":null}}],"heard":null}', NULL, 4294967297, true, NULL, NULL, 'a6f9055438d4fe10ef27dcfd754ea17e', '7c86f801850993e046a5d51ee0ca6db09c5ae8bab7c7f013dabba1d8410d5f5e', NULL, 1704067214315),
	(11, 3, 'STEP_COMPLETED', '{"command":"0/mark/0","type":"step","result":"ce5583b","at":1704067214158}', NULL, 4294967297, true, NULL, NULL, 'b458e52984ac2e26604ee37d7885fb24', '2b929d1a397bd552cb99639efe9b3abcb92c786d3e1fa25e31a196422925b95a', NULL, 1704067214442),
	(13, 3, 'STEP_COMPLETED', '{"command":"0/mark/0","type":"step","result":"ce5583b","at":1704067214474}', NULL, 4294967297, true, NULL, NULL, '65e08dac3519def2561602a2fc1d80e5', '461f5a64cdd34b5e0c8f756117f5215b783d69f53a9adf15682ca95434cac79f', NULL, 1704067214669),
	(16, 2, 'STEP_STARTED', '{"command":"0/receives/0","type":"child","digest":"e16013d7123ef1d4f6704b531019e1ef"}', NULL, 4294967297, true, NULL, NULL, 'ad64fd28f1e722a80a01a293a48e30ef', '534def953bbb4ba3fe209ffaf3671e1e9aa49dcc5ae122b31e888e429df91450', NULL, 1704067215090),
	(25, 1, 'EXECUTION_STARTED', '{"workflow":"plain","code_version":"0","queue":"default","input":[],"parent":{"namespace":"default","execution_id":"gathering","incarnation":"6362385652922404088","key":"0/plain/0"},"cancel":false}', NULL, 0, true, NULL, NULL, NULL, NULL, NULL, 1704067215458),
	(17, 3, 'CHILD_STARTED', '{"key":"0/plain/0","child":{"namespace":"default","execution_id":"gathering~cao6m53dw26oy6pjlfjbzkudwth","incarnation":"4710907836547841493"},"workflow":"plain","attached":false}', NULL, 4294967297, true, NULL, NULL, '6362385652922404088/2', 'faec62992af9ecf963c64e1f894f7f72f0e596263e0ee3f1e807f1fb3440df14', NULL, 1704067215458),
	(25, 3, 'STEP_COMPLETED', '{"command":"0/mark/0","type":"step","result":"ce5583b","at":1704067216419}', NULL, 4294967297, true, NULL, NULL, '49eb96db70213202185a73758c718908', 'a15a3daa7c27b29a851b41c9c6ebe99a3157875760a0d4af7ba6a1d7c9b20e3a', NULL, 1704067216655),
	(25, 5, 'STEP_COMPLETED', '{"command":"0/echo/0","type":"step","result":null,"at":1704067216831}', NULL, 4294967297, true, NULL, NULL, '19d9316ef85da5c1a2d592df7d688645', 'fde0085ce441023ff0f53b6b1674a5731777ec6d0404526a350b811ad049022b', NULL, 1704067217130),
	(25, 6, 'EXECUTION_COMPLETED', '["ce5583b",null]', NULL, 4294967297, true, NULL, NULL, '252e253e3f9707621dd159229a9a153d', '4c17b2aff145b8cd6d7cf5c34a8f1c1efe516cce21fd415ddcc868f0f358fd0a', NULL, 1704067217502),
	(27, 3, 'STEP_COMPLETED', '{"command":"0/mark/0","type":"step","result":"ce5583b","at":1704067217157}', NULL, 4294967297, true, NULL, NULL, 'e762d410ca1bf4d5987d74f2aab14add', '46bad7055be4b204d78e03c07dd27934728c91fdd48ee49a95b264b1e5f7d0a8', NULL, 1704067217518),
	(12, 1, 'EXECUTION_STARTED', '{"workflow":"receives","code_version":"0","queue":"default","input":[],"parent":null,"cancel":false}', NULL, 0, true, NULL, NULL, 'fba98a192f93f968fd696cf0d486baa1', '4aef5bf1be30f8ae9a3bbdb2bcdfff6646d4407e9ccbd4abaa544e72cf562eb6', NULL, 1704067213395),
	(5, 5, 'STEP_COMPLETED', '{"command":"0/echo/0","type":"step","result":"4cc60a6b-f65c-4092-8811-3dd9c0dcde20","at":1704067213182}', NULL, 4294967297, true, NULL, NULL, 'd71fc451f8d31e34df20fdbac95c9939', 'a99428ea6c2705396014452029827862e4208c7d023ca510f4e1f9dfe096be77', NULL, 1704067213615),
	(5, 6, 'sleeping', '{"heard":1}', NULL, 4294967297, false, NULL, NULL, '5e7ee50710ac74dfa44819ec8dc213fb', 'a7d93ca96ee9cf3d484a3b5be5d3df513460b337b09128dc8b6e4dc42e529d96', NULL, 1704067214025),
	(5, 7, 'STEP_COMPLETED', '{"command":"0/emit sleeping/0","type":"emit","digest":"aefff51ab8cedd49d23dcd861ea1be25","at":1704067213648}', NULL, 4294967297, true, NULL, NULL, NULL, NULL, NULL, 1704067214025),
	(10, 4, 'EXECUTION_SUSPENDED', '{"waits":[{"id":"0/go/0","message":{"name":"go","key":null}}],"heard":null}', NULL, 4294967297, true, NULL, NULL, '936c736e25b361714bba3e4ecc8f202e', '75e32e5bd043b620aad2a1e6dcc924ea1041ee212942dcc77ac533427cc23430', NULL, 1704067214238),
	(18, 1, 'EXECUTION_STARTED', '{"workflow":"races","code_version":"0","queue":"default","input":[],"parent":null,"cancel":false}', NULL, 0, true, NULL, NULL, 'b078c5a6427e70f4785a1e32895f9764', 'ef12b51102a2a027b96fe4579636d254525ad0c41b7dc418573ce50dc03cb46e', NULL, 1704067214515),
	(6, 6, 'sleeping', '{"heard":1}', NULL, 4294967297, false, NULL, NULL, '254754cdc0b74ef7ef1c3bb1791013f5', '487a2676e1763548f57b667156078c095a5f13dc438c0231bee5b2f913d2c9bb', NULL, 1704067214614),
	(6, 7, 'STEP_COMPLETED', '{"command":"0/emit sleeping/0","type":"emit","digest":"aefff51ab8cedd49d23dcd861ea1be25","at":1704067214282}', NULL, 4294967297, true, NULL, NULL, NULL, NULL, NULL, 1704067214614),
	(18, 2, 'STEP_STARTED', '{"command":"0/plain/0","type":"child","digest":"dd3fe312e589aaf46c03d6a37620f6b5"}', NULL, 4294967297, true, NULL, NULL, '2632d86f1fd4a80a1129f1a70779e363', 'b2f9112e4a09218a418b6dee101e903ecde4bf9c4ba1a453ddf740bb6bb0b7dc', NULL, 1704067215178),
	(23, 1, 'EXECUTION_STARTED', '{"workflow":"cleans_up","code_version":"0","queue":"default","input":[],"parent":null,"cancel":false}', NULL, 0, true, NULL, NULL, '738d83dc07f1757fe64daab25990517a', '40c5bc5864dba7d8b3648f5b6fffbc90315a1808a859d8d8883d3770e02d44c7', NULL, 1704067215293),
	(26, 1, 'EXECUTION_STARTED', '{"workflow":"blocks","code_version":"0","queue":"default","input":[],"parent":null,"cancel":false}', NULL, 0, true, NULL, NULL, 'edcca4b438323615df47dde86eaf2a7d', 'd1ea9d92d4e942b9f4300b4de7802681a8546312ae133107abc55766dbabad7a', NULL, 1704067215585),
	(30, 1, 'EXECUTION_STARTED', '{"workflow":"receives","code_version":"0","queue":"default","input":[],"parent":{"namespace":"default","execution_id":"left-children","incarnation":"2165201984853504584","key":"cancel"},"cancel":false}', NULL, 0, true, NULL, NULL, NULL, NULL, NULL, 1704067216251),
	(20, 3, 'CHILD_STARTED', '{"key":"cancel","child":{"namespace":"default","execution_id":"left-children~ci52tzhjrq3rnpkptbf63npxeem","incarnation":"3232324473472098920"},"workflow":"receives","attached":false}', NULL, 4294967297, true, NULL, NULL, '2165201984853504584/2', '87fdca4e3382a55ba8509e8597960634695b1367042ca901e4025fcf908ac75c', NULL, 1704067216251),
	(32, 1, 'EXECUTION_STARTED', '{"workflow":"sleeps","code_version":"0","queue":"default","input":[3600],"parent":{"namespace":"default","execution_id":"continued","incarnation":"6935737517924292275","key":"carried"},"cancel":false}', NULL, 0, true, NULL, NULL, NULL, NULL, NULL, 1704067216540),
	(21, 3, 'CHILD_STARTED', '{"key":"carried","child":{"namespace":"default","execution_id":"continued~ckn6i5at7thyvcohrhzdnw7xttz","incarnation":"9098941436479401392"},"workflow":"sleeps","attached":false}', NULL, 4294967297, true, NULL, NULL, '6935737517924292275/2', '005619fa4fee9d4ce052eaf6f36bc7143fe760cbeb2546b0f6404f4e0a1a0b7f', NULL, 1704067216540),
	(33, 1, 'EXECUTION_STARTED', '{"workflow":"receives","code_version":"0","queue":"default","input":[],"parent":{"namespace":"default","execution_id":"left-children","incarnation":"2165201984853504584","key":"terminate"},"cancel":false}', NULL, 0, true, NULL, NULL, NULL, NULL, NULL, 1704067216982),
	(20, 5, 'CHILD_STARTED', '{"key":"terminate","child":{"namespace":"default","execution_id":"left-children~cf7kujxyyxr6xx6tkupke3alw6e","incarnation":"8751473394249885065"},"workflow":"receives","attached":false}', NULL, 4294967297, true, NULL, NULL, '2165201984853504584/4', '415d4b2e0e22c30844816a59c0b6b9991e5811dfbab7578a2089a2f73fc5a738', NULL, 1704067216982),
	(4, 6, 'EXECUTION_SUSPENDED', '{"waits":[{"id":"0/flaky/0","timer":{"wake_at":1704070812897,"delay_ms":null}}],"heard":null}', NULL, 4294967297, true, NULL, NULL, '30e3aa04e58971430b80a491e83ad9ec', 'c1aa973ef27e38a2123d3dc179e451c04c6709b411e7af8bf455023ed7845055', NULL, 1704067213523),
	(10, 2, 'STEP_STARTED', '{"command":"0/mark/0","type":"step","digest":"5eed25f9aa1c68139fe47d7ea93769c1"}', NULL, 4294967297, true, NULL, NULL, '113f67d47e2191694b47e9a6e4a41dd6', '07553d6c8717c7c8625294e980a55a91960da44bc8bc38f1629389893f81a70e', NULL, 1704067213614),
	(16, 1, 'EXECUTION_STARTED', '{"workflow":"awaits_child","code_version":"0","queue":"default","input":[],"parent":null,"cancel":false}', NULL, 0, true, NULL, NULL, '3f8b47935d2d194d0873836b70877220', '9b73d15aecac63eaceb4da934ce49bf90e877622a6be51ce19e1636d12ec599e', NULL, 1704067214149),
	(19, 2, 'STEP_STARTED', '{"command":"0/attach/0","type":"attach","digest":"edf9fe4997342143677e83fa06ebf695"}', NULL, 4294967297, true, NULL, NULL, '9e264aa64d53d8eaaf39acc2859f7df4', '47ca6bbedd0a4a9bf1e3fce53fb472dbba238f68c9fcec530075e046b9ddbeb4', NULL, 1704067215444),
	(13, 1, 'EXECUTION_STARTED', '{"workflow":"receives","code_version":"0","queue":"default","input":[],"parent":null,"cancel":false}', NULL, 0, true, NULL, NULL, 'dbef8f240071396710cebfab49a4ab2b', '459487e4b910bc71044e780bc78e9d3da1bd63c5cc51cd69834d49303184cd2b', NULL, 1704067213558),
	(14, 1, 'EXECUTION_STARTED', '{"workflow":"reads_late","code_version":"0","queue":"default","input":[],"parent":null,"cancel":false}', NULL, 0, true, NULL, NULL, '622b3cd8b7aaac915f6bb3dec8c622f9', 'afe40cbe6899fed48ae1c6d3e2a25f0500f5c4785ca65b811df4cada4cba0800', NULL, 1704067213823),
	(15, 1, 'EXECUTION_STARTED', '{"workflow":"awaits_child","code_version":"0","queue":"default","input":[],"parent":null,"cancel":false}', NULL, 0, true, NULL, NULL, '129082e256be9f5fbb934573ffd5712e', 'a5dcf7d38d2b9ed67b01b1545c121093e561521eeb17b3b7600b77aad9971d75', NULL, 1704067213930),
	(12, 2, 'STEP_STARTED', '{"command":"0/mark/0","type":"step","digest":"5eed25f9aa1c68139fe47d7ea93769c1"}', NULL, 4294967297, true, NULL, NULL, '9718d4c07ff864f73309600b0915b554', 'e8099d2cc655f2f21919f77cda4b808fab79c3ff8c2f09c925a19ebd73365bc1', NULL, 1704067213994),
	(6, 5, 'STEP_COMPLETED', '{"command":"0/echo/0","type":"step","result":"78f97105-46b0-45b7-bf84-2c5469a07d04","at":1704067213971}', NULL, 4294967297, true, NULL, NULL, '6d5a372d687a9ca4726149a37174c4b5', '87320133a10e0d3e3ed669d45e06fdf0c5864d6c85b931682c11fd72c67cacc0', NULL, 1704067214126),
	(21, 1, 'EXECUTION_STARTED', '{"workflow":"continues","code_version":"0","queue":"default","input":[[]],"parent":null,"cancel":false}', NULL, 0, true, NULL, NULL, '3f15952edf003e04cd61a6ec62bd1d48', '48d7657054f8e2f2557da54c43368626bc7004e416d544e30facdbb53fed840e', NULL, 1704067215076),
	(28, 1, 'EXECUTION_STARTED', '{"workflow":"receives","code_version":"0","queue":"default","input":[],"parent":{"namespace":"default","execution_id":"parent-not-resumed","incarnation":"7823889825277341885","key":"0/receives/0"},"cancel":false}', NULL, 0, true, NULL, NULL, NULL, NULL, NULL, 1704067215539),
	(16, 3, 'CHILD_STARTED', '{"key":"0/receives/0","child":{"namespace":"default","execution_id":"parent-not-resumed~conw73txaiz37qzu7sskvftcg7d","incarnation":"8569246494021932952"},"workflow":"receives","attached":false}', NULL, 4294967297, true, NULL, NULL, '7823889825277341885/2', '7f2a2ef5ac6cccce1545633022b4e9e657ad7878ab12f1d145b588599943c377', NULL, 1704067215539),
	(23, 2, 'EXECUTION_SUSPENDED', '{"waits":[{"id":"0/never/0","message":{"name":"never","key":null}}],"heard":null}', NULL, 4294967297, true, NULL, NULL, '85536dccc6abe5c7fdb421830a118ec3', 'c1bf10d4d0722fb2f9b18b6c63beb8ad373f924edc0bc064f3de3778dd039d72', NULL, 1704067216524),
	(22, 3, 'STEP_COMPLETED', '{"command":"0/mark/0","type":"step","result":"ce5583b","at":1704067216394}', NULL, 4294967297, true, NULL, NULL, '30d725aa8faa5182a1369ecc77d9d42f', 'ac35bff10e4a2c4beb1e726e232aea74ca5157000518c20f9efd89d08caddebe', NULL, 1704067216648),
	(7, 2, 'STEP_STARTED', '{"command":"0/mark/0","type":"step","digest":"5eed25f9aa1c68139fe47d7ea93769c1"}', NULL, 4294967297, true, NULL, NULL, '5582564642568bea0d608e96ea258c74', 'b1680afb419e56830ffb528d2af87c59b427e8634eee32ddbf2355193fe88b6b', NULL, 1704067213560),
	(8, 4, 'EXECUTION_SUSPENDED', '{"waits":[{"id":"0/go/0","message":{"name":"go","key":null}}],"heard":null}', NULL, 4294967297, true, NULL, NULL, 'cc709abfe3e39ab07c8e77673a2ddc20', '01fd6eb4fed5046d5cbb8a851d6ac328660cd8aaa6e115a97a438bb2d3949059', NULL, 1704067213858),
	(6, 4, 'STEP_STARTED', '{"command":"0/echo/0","type":"step","digest":"6b98e687a274cb2f1d72a885230ca25d"}', NULL, 4294967297, true, NULL, NULL, '3cd611634bc06f77ea6e45bea75e0b90', '06b00eac45f6f3830297e433ae090070758cb77afc12a953f824dbee3422f305', NULL, 1704067213929),
	(7, 3, 'STEP_COMPLETED', '{"command":"0/mark/0","type":"step","result":"ce5583b","at":1704067213780}', NULL, 4294967297, true, NULL, NULL, 'fec8d99f8dc69276d878feff77fd1157', '0e2f8387a10a443a41dfd05844d616aad19654033b01c7d9dbaa8682233b977b', NULL, 1704067213967),
	(17, 1, 'EXECUTION_STARTED', '{"workflow":"gathers","code_version":"0","queue":"default","input":[],"parent":null,"cancel":false}', NULL, 0, true, NULL, NULL, '9dce5af99e300241bdce78f6f2161eb0', '1eb81ce227fe4fa7c4e7bc2288dcd92b0a4abfd7ff8ad1d543d38360d799a843', NULL, 1704067214391),
	(14, 2, 'EXECUTION_SUSPENDED', '{"waits":[{"id":"0/go/0","message":{"name":"go","key":null}}],"heard":null}', NULL, 4294967297, true, NULL, NULL, '74c7630d132b6f23e73e0e005a78d8b2', 'f084ee63e59c04fd4ad799b9412585da665ed3a236e9c7da9f5a2f1abd34960c', NULL, 1704067214454),
	(11, 4, 'EXECUTION_SUSPENDED', '{"waits":[{"id":"0/go/0","message":{"name":"go","key":null}}],"heard":null}', NULL, 4294967297, true, NULL, NULL, 'c74c3ba774597d0aafa46d5bcb7effa8', '955b751396b33e5117707623625cac8bb9408a7cdb53246de39d0a187eeab60e', NULL, 1704067214725),
	(16, 4, 'EXECUTION_SUSPENDED', '{"waits":[{"id":"0/await receives/0","child":{"key":"0/receives/0"}}],"heard":null}', NULL, 4294967297, true, NULL, NULL, 'ee73c50d84eaf76174b44ed91db5c637', 'a4b7ee60c1977537a4b48753c132b3836f5b6226483ed38d5866c7103a195aa8', NULL, 1704067216047),
	(21, 2, 'STEP_STARTED', '{"command":"0/sleeps/0","type":"child","digest":"3bbbb6e1faafe42f3b7b23fc0180c7c3"}', NULL, 4294967297, true, NULL, NULL, '46e9fa51fe8a41fee3461f07600105f3', 'fa7053babe03f6b70e72d83dc16410856573a03fb2a68e30cb40b284b5a77d09', NULL, 1704067216199),
	(25, 4, 'STEP_STARTED', '{"command":"0/echo/0","type":"step","digest":"315d69093be134d91c31d2e2d51455ec"}', NULL, 4294967297, true, NULL, NULL, 'f3df69d9cc761ae48b217a59072bb87d', '0a0ff2d4736586091b697bdb12c2b1b28fa8f8d9efe320e1770a92c306b022fd', NULL, 1704067216885),
	(28, 2, 'STEP_STARTED', '{"command":"0/mark/0","type":"step","digest":"5eed25f9aa1c68139fe47d7ea93769c1"}', NULL, 4294967297, true, NULL, NULL, '6001a0329a73615946462e391043e20d', '41e2f73f24f79d8769f6d2b0c4c4583d863cc3b0acaf9f20b310fac43ff35e38', NULL, 1704067217559),
	(27, 5, 'STEP_COMPLETED', '{"command":"0/echo/0","type":"step","result":null,"at":1704067217673}', NULL, 4294967297, true, NULL, NULL, '24a5ac0bc9e05a824aa0e14750568007', '38012dc2e9955b64cb7af315274ea6ff48c625bcff3c99f92fd65dd15e0e2110', NULL, 1704067217833),
	(29, 3, 'STEP_COMPLETED', '{"command":"0/mark/0","type":"step","result":"ce5583b","at":1704067217679}', NULL, 4294967297, true, NULL, NULL, '8e1f154c6d6e6458355bf7b540492981', '9213041ba643449d204f6d5bc99fcfd8d7d220106a6701c0510cbc1fa670d6ac', NULL, 1704067217875),
	(31, 3, 'STEP_COMPLETED', '{"command":"0/mark/0","type":"step","result":"ce5583b","at":1704067217732}', NULL, 4294967297, true, NULL, NULL, '154ee9c088012060851d1827c1c3e46a', '6032ef807c9e507c2b457491f1151bafd37a828907ed7fe6449a31e025ffa860', NULL, 1704067217917),
	(26, 4, 'EXECUTION_SUSPENDED', '{"waits":[{"id":"blocked","operator":{"reason":"NotReplaySafe: a time-out or asyncio.sleep is not replay-safe in a workflow body: use ctx.sleep, ctx.timeout, ctx.wait or ctx.as_completed","expected":null,"actual":null,"at":null}}],"heard":null}', NULL, 4294967297, true, NULL, NULL, '1b0a9d0581236ba12b7aecc20f9f9cf3', 'cb73c394201aff4dbc8c8d9912c68f7b959ae91f9327ed2db44d8a63801ae675', NULL, 1704067218028),
	(34, 4, 'EXECUTION_SUSPENDED', '{"waits":[{"id":"0/go/0","message":{"name":"go","key":null}}],"heard":null}', NULL, 4294967297, true, NULL, NULL, '1c63c0e8a3d1eaf0bc85e8f8fa43bc1c', '488aefe1f578cc5cf9eda04c768abb1409e7c0e09f2913e10507134ba5a76c78', NULL, 1704067218098),
	(18, 9, 'STEP_STARTED', '{"command":"0/mark/0","type":"step","digest":"5eed25f9aa1c68139fe47d7ea93769c1"}', NULL, 4294967299, true, NULL, NULL, '579c2cd4e0afb8c4d98ad5b75494ad84', 'dd6f9ab1c8f7faf5b6436f8e221c12c2a74664341d0fdef0d8da674ecaca6c6c', NULL, 1704067218248),
	(18, 11, 'EXECUTION_SUSPENDED', '{"waits":[{"id":"0/go/0","message":{"name":"go","key":null}}],"heard":null}', NULL, 4294967299, true, NULL, NULL, '1e51a1b87adcc2d8491273aea29c3e32', 'bf8fd0f415b1545b5991abed04e50a5ebbcf116a56da3d37b107a8fad80bf243', NULL, 1704067218379),
	(21, 5, 'MESSAGE_CONSUMED', '{"message_id":"305fe01566e85b53f41f1238596a04d3","name":"go","key":null,"payload":null,"wait":"0/go/0"}', NULL, 4294967298, true, NULL, NULL, NULL, NULL, NULL, 1704067218567),
	(21, 6, 'EXECUTION_RESUMED', '{"wait":"0/go/0","keys":null,"by":"send"}', NULL, 4294967298, true, NULL, 4, NULL, NULL, NULL, 1704067218567),
	(21, 8, 'STEP_COMPLETED', '{"command":"0/mark/0","type":"step","result":"ce5583b","at":1704067218846}', NULL, 4294967299, true, NULL, NULL, '02db090b3637bfe8dd71ebebf863df9c', 'd23eb87fe5909ba6ccab2c293295e442e2e0167b057993c6a7fea044bd6b16b1', NULL, 1704067218951),
	(35, 4, 'EXECUTION_SUSPENDED', '{"waits":[{"id":"0/go/0","message":{"name":"go","key":null}}],"heard":null}', NULL, 4294967300, true, NULL, NULL, 'd049b20324ffd135310d025b80cc3c46', '4b74abc762afbb34985a93e4519c56d96797c73c899ba7ca9b06ed6b9b15d367', NULL, 1704067219739),
	(8, 3, 'STEP_COMPLETED', '{"command":"0/mark/0","type":"step","result":"ce5583b","at":1704067213452}', NULL, 4294967297, true, NULL, NULL, 'dbefc20f222e96b91f9ef81eaf5419ac', '53aba437094b6fc1736af8e6b531d3e2785a60a5546b43f85d284bcfe9936a74', NULL, 1704067213562),
	(10, 3, 'STEP_COMPLETED', '{"command":"0/mark/0","type":"step","result":"ce5583b","at":1704067213726}', NULL, 4294967297, true, NULL, NULL, '4a0053da65692242a45896f05ff03b58', 'e439453f87a4fac09669980958d970b527f081ea0acd2ccc16d17ecb311fa36d', NULL, 1704067213965),
	(19, 1, 'EXECUTION_STARTED', '{"workflow":"attaches","code_version":"0","queue":"default","input":["waiting"],"parent":null,"cancel":false}', NULL, 0, true, NULL, NULL, 'ad838c1b981ed53050478cc8534794b9', 'b4318581e2743ce1d045058784ce0a34b2d5374c39f5778bfbfd12eadf524a6c', NULL, 1704067214713),
	(20, 4, 'STEP_STARTED', '{"command":"0/receives/1","type":"child","digest":"2981edf30cfdc9a7805db686d996d789"}', NULL, 4294967297, true, NULL, NULL, '26b788986b4c27938f888fa48759087a', '2b8aa6b1a962d378cf8068f56240c41bdfbdd673fe8f0cb2f7c1581d26bee174', NULL, 1704067216656),
	(27, 2, 'STEP_STARTED', '{"command":"0/mark/0","type":"step","digest":"5eed25f9aa1c68139fe47d7ea93769c1"}', NULL, 4294967297, true, NULL, NULL, 'f08ebf67361c1f7cf08054db0e48b45f', '4c7e5790b4a8d5e850710d18f1d29e67bd3cddd3a8afe4e876e82fa65a2e0d7f', NULL, 1704067217026),
	(20, 6, 'STEP_STARTED', '{"command":"0/receives/2","type":"child","digest":"1076b6daad7c55805d3aa2f6c18291fa"}', NULL, 4294967297, true, NULL, NULL, 'ea6ac2e6e45603260f8b0ee28156ae9e', '7c8aec2f359c79e1ab069f89c7774b6a558be23f297c8593d7654e3bef90c9a8', NULL, 1704067217506),
	(33, 2, 'STEP_STARTED', '{"command":"0/mark/0","type":"step","digest":"5eed25f9aa1c68139fe47d7ea93769c1"}', NULL, 4294967297, true, NULL, NULL, '13d4b72da9623576e1b065be8e22b8ca', '673ec8561253a56d212a4bedade455b405783607f56b467468ef218bddace3e1', NULL, 1704067217582),
	(20, 8, 'EXECUTION_SUSPENDED', '{"waits":[{"id":"0/go/0","message":{"name":"go","key":null}}],"heard":null}', NULL, 4294967297, true, NULL, NULL, 'f8b8831a4e8d7a7f5d50bdaa50e8cc27', '936a80293083a384eec304496646461f2f09c817bd779aa9abbc5a0e5c082059', NULL, 1704067217798),
	(26, 3, 'STEP_COMPLETED', '{"command":"0/mark/0","type":"step","result":"ce5583b","at":1704067217673}', NULL, 4294967297, true, NULL, NULL, 'c31e6d0bdeec4862235aa6f5b91bf725', '0476f6dfb660d7947d680e5c825abcce0beb85e9859634b186e41e33a1ad4b8a', NULL, 1704067217853);
INSERT INTO event_store.events VALUES
	(27, 6, 'EXECUTION_COMPLETED', '["ce5583b",null]', NULL, 4294967297, true, NULL, NULL, '102dee638e5ca0467163353e637b8683', '094538a20c539e5a3ee71f8cb9b013bce6fecbfb204d12da297b8739111460e5', NULL, 1704067217979),
	(32, 4, 'STEP_STARTED', '{"command":"0/echo/0","type":"step","digest":"bc5acfe733a1a74e68afdfd09a46bc02"}', NULL, 4294967297, true, NULL, NULL, 'd70a56ef7bf78465c3957592df32f94a', '7497af6f82a425ae7a464ecb14e8c449ae53f922f8278b951839fe1edee9f84a', NULL, 1704067217987),
	(30, 3, 'STEP_COMPLETED', '{"command":"0/mark/0","type":"step","result":"ce5583b","at":1704067217701}', NULL, 4294967297, true, NULL, NULL, 'e8f63c66c0436714abd503a9b2515c5d', 'b23f1d4f8e591e6178cf48a566c6389436dd80c71bee1980d83c96b162feb0a3', NULL, 1704067218003),
	(30, 4, 'EXECUTION_SUSPENDED', '{"waits":[{"id":"0/go/0","message":{"name":"go","key":null}}],"heard":null}', NULL, 4294967297, true, NULL, NULL, 'cfdf3a01a28148223f33c7d406eb41a3', '29d633dd7827df6fe3364482dcf9c7549c8a5eb1b84cfa5613f0d4820f26f835', NULL, 1704067218056),
	(29, 5, 'STEP_COMPLETED', '{"command":"0/echo/0","type":"step","result":"e5aa83e1-cbc6-45a7-a5f0-838fada4a067","at":1704067217966}', NULL, 4294967297, true, NULL, NULL, 'b99e6255f6958e219901de588d795d0f', '1225fc94c577ba8986fdd5d73ca988de69cbcba306049f0fc17f7a6e8d8bf742', NULL, 1704067218097),
	(29, 6, 'sleeping', '{"heard":1}', NULL, 4294967297, false, NULL, NULL, 'd32b04739806ff3f2bda71d77c7fd013', 'cfd426c835fe5a0f81b2a0128ad8fcc342ea9c46d4943a8ef510996ac520884c', NULL, 1704067218170),
	(29, 7, 'STEP_COMPLETED', '{"command":"0/emit sleeping/0","type":"emit","digest":"aefff51ab8cedd49d23dcd861ea1be25","at":1704067218044}', NULL, 4294967297, true, NULL, NULL, NULL, NULL, NULL, 1704067218170),
	(23, 7, 'EXECUTION_SUSPENDED', '{"waits":[{"id":"0/sleep/0","timer":{"wake_at":1704070819417,"delay_ms":null}}],"heard":3}', NULL, 4294967299, true, NULL, NULL, 'ae4d87159631225d01b345bb564cd6ed', 'e5fee2941c4c1eeda03a317ebb8720e305e1dc63bdd89c0ff09a8975f5946aaf', NULL, 1704067219417),
	(35, 2, 'STEP_STARTED', '{"command":"0/sleeps/0","type":"child","digest":"3bbbb6e1faafe42f3b7b23fc0180c7c3"}', NULL, 4294967300, true, NULL, NULL, '90ba487b5d7e9c91d8b67bfb2328e281', 'fa7053babe03f6b70e72d83dc16410856573a03fb2a68e30cb40b284b5a77d09', NULL, 1704067219470),
	(6, 3, 'STEP_COMPLETED', '{"command":"0/mark/0","type":"step","result":"ce5583b","at":1704067213462}', NULL, 4294967297, true, NULL, NULL, '51b451f1748b772d0a2bbc503a878e8b', 'd15d4c21656c394d82287330b3dfad59a5b8c2ba3eac861e7950900f072bb2c5', NULL, 1704067213616),
	(17, 2, 'STEP_STARTED', '{"command":"0/plain/0","type":"child","digest":"dd3fe312e589aaf46c03d6a37620f6b5"}', NULL, 4294967297, true, NULL, NULL, '318492a87b61f31f97f936e801fa7465', '0cf30ca761facedd2da704bd865fa7f2d2b5f2350cb2f488bf5ed47cb55c4e66', NULL, 1704067215086),
	(18, 4, 'STEP_STARTED', '{"command":"0/receives/0","type":"child","digest":"e16013d7123ef1d4f6704b531019e1ef"}', NULL, 4294967297, true, NULL, NULL, '2a09eafe3077fee563932e2aa6aeab5d', '150a57003e1d7f9b25b4fb205bd978589c4174ded61786e57c8772cd7b42e39e', NULL, 1704067216047),
	(19, 4, 'EXECUTION_SUSPENDED', '{"waits":[{"id":"0/await waiting/0","child":{"key":"attach/waiting"}}],"heard":null}', NULL, 4294967297, true, NULL, NULL, '2bf2f9db967828fb8c53acfffcca58ae', '4e5f97ea6f5b56aa38fc3fe8f1ef2961625ab63e4a4fbbbdaa0becde599d199d', NULL, 1704067216650),
	(21, 4, 'EXECUTION_SUSPENDED', '{"waits":[{"id":"0/go/0","message":{"name":"go","key":null}}],"heard":null}', NULL, 4294967297, true, NULL, NULL, '109be19d5afc458536667cf5b2f79afe', '4b74abc762afbb34985a93e4519c56d96797c73c899ba7ca9b06ed6b9b15d367', NULL, 1704067216799),
	(22, 4, 'EXECUTION_SUSPENDED', '{"waits":[{"id":"0/go/0","message":{"name":"go","key":null}}],"heard":null}', NULL, 4294967297, true, NULL, NULL, 'cc1a49942196507b6e30ec746e487349', '758bc3ebef15ff0bbae7122dbad45a230e70e9585aa78cfe2a41e54769965c55', NULL, 1704067216846),
	(29, 2, 'STEP_STARTED', '{"command":"0/mark/0","type":"step","digest":"5eed25f9aa1c68139fe47d7ea93769c1"}', NULL, 4294967297, true, NULL, NULL, 'b206ca38c1930b83777dadca79bda99b', '8f7ebde9eea5cc1cabb2848507182040f3b7e0de726f2769eebc7288f9b4f6d7', NULL, 1704067217652),
	(30, 2, 'STEP_STARTED', '{"command":"0/mark/0","type":"step","digest":"5eed25f9aa1c68139fe47d7ea93769c1"}', NULL, 4294967297, true, NULL, NULL, 'dc3e29806cd3f08421e5bf483f7f4dbb', 'f9a8be042e508a603087d1bf3c1f6faee84dbee733353ef8b6677ef5674dfb23', NULL, 1704067217690),
	(32, 2, 'STEP_STARTED', '{"command":"0/mark/0","type":"step","digest":"5eed25f9aa1c68139fe47d7ea93769c1"}', NULL, 4294967297, true, NULL, NULL, '1cf3d88e24e6f8e0c09690539b554dde', '7c48fae2a97a745ee50c1c28098224cf77311c1c485dd1f9387ef75efd76d51f', NULL, 1704067217725),
	(28, 3, 'STEP_COMPLETED', '{"command":"0/mark/0","type":"step","result":"ce5583b","at":1704067217598}', NULL, 4294967297, true, NULL, NULL, '517a0f8ffa70c05d8e6c6526bb92997b', '78dd8b5b594afc91d09d38f6f5093f011c2af5f1325198ae6e1aff7777d55bfd', NULL, 1704067217810),
	(31, 4, 'EXECUTION_SUSPENDED', '{"waits":[{"id":"0/go/0","message":{"name":"go","key":null}}],"heard":null}', NULL, 4294967297, true, NULL, NULL, '89843d4e530f2eb835808372b4339d2d', 'd6576437ba81fb56bea0633b61b8aa02552d3f420649d7ef27dbe44d0899ae1a', NULL, 1704067218008),
	(18, 7, 'CHILD_OUTCOME', '{"key":"0/plain/0","child":{"namespace":"default","execution_id":"raced~c7wbcwwwdv2p4v3ufrvmvsckstz","incarnation":"5856426443782577361"},"status":"completed","outcome":["ce5583b",null],"wait":"0/gather/0"}', NULL, 4294967298, true, NULL, NULL, NULL, NULL, NULL, 1704067218015),
	(18, 8, 'EXECUTION_RESUMED', '{"wait":"0/gather/0","keys":["0/plain/0"],"by":"resume"}', NULL, 4294967298, true, NULL, 6, NULL, NULL, NULL, 1704067218015),
	(32, 5, 'STEP_COMPLETED', '{"command":"0/echo/0","type":"step","result":"f478c4a8-ef82-45eb-9daa-8ca8f2701a7d","at":1704067217909}', NULL, 4294967297, true, NULL, NULL, '12730ffeeb0f3682c3f949b8068baaaa', '851e2020dd65482618ef67f0fcd4ef1b469b1ccaaee8720f88df8109e78a2b44', NULL, 1704067218049),
	(21, 7, 'STEP_STARTED', '{"command":"0/mark/0","type":"step","digest":"5eed25f9aa1c68139fe47d7ea93769c1"}', NULL, 4294967299, true, NULL, NULL, '4e5720e84a6072232f9eff47a16bc923', '48e73617f9b977fed9e47e0b5ccdfbcea891553ef02f507b66aac8c9d98bbb4b', NULL, 1704067218817),
	(12, 5, 'EXECUTION_CANCEL_REQUESTED', '{"by":"request","reason":null}', NULL, 4294967297, true, NULL, NULL, 'c9d028b66271dec85eeb5db53e53e224', '9686be34bf5bd3636e6ce0154f04b231747375ea91a51491275b5e95ee6382ee', NULL, 1704067218855),
	(12, 6, 'EXECUTION_RESUMED', '{"wait":null,"keys":null,"by":"cancel"}', NULL, 4294967298, true, NULL, 4, NULL, NULL, NULL, 1704067218855),
	(11, 2, 'STEP_STARTED', '{"command":"0/mark/0","type":"step","digest":"5eed25f9aa1c68139fe47d7ea93769c1"}', NULL, 4294967297, true, NULL, NULL, '7ef01907cc3aad04efbc395c979da910', 'b876cf3c22b641e1b9f4be07e060cf213b14be1c5f13d753862b30707f89c1df', NULL, 1704067214052),
	(9, 4, 'EXECUTION_SUSPENDED', '{"waits":[{"id":"0/go/0","message":{"name":"go","key":null}}],"heard":null}', NULL, 4294967297, true, NULL, NULL, '45b2210149d3aa8b78d3562bd5407748', '7e1d3af3dc512d54c13e73188e24d7c16dedeb51660fd151ba92d359bbecb0a1', NULL, 1704067214261),
	(7, 4, 'EXECUTION_SUSPENDED', '{"waits":[{"id":"0/go/0","message":{"name":"go","key":null}},{"id":"0/go~timeout/0","timer":{"wake_at":1704070814409,"delay_ms":null}}],"heard":null}', NULL, 4294967297, true, NULL, NULL, '6e1c6e4072fc6939e1c7df02a798e6cd', 'eccc85fa56d70dffc731c8a7472a6cbe706ce24f7f1c907b6b49efca1bcc6ff6', NULL, 1704067214409),
	(15, 2, 'STEP_STARTED', '{"command":"0/receives/0","type":"child","digest":"e16013d7123ef1d4f6704b531019e1ef"}', NULL, 4294967297, true, NULL, NULL, '875ced553e895b1640291fe2be04d288', '6c46a5fc279e9e4ae492324fb83c7dc24a1ab4039ffe9e1e8676425b89c56ac6', NULL, 1704067214776),
	(6, 8, 'EXECUTION_SUSPENDED', '{"waits":[{"id":"0/sleep/0","timer":{"wake_at":4542307214778,"delay_ms":null}}],"heard":null}', NULL, 4294967297, true, NULL, NULL, '28bbeb8f52b71757d107c30bbe0b5ed8', '06caa6ea46a109193c9087bcb9c69cc7ebbbac8ec707d7ddd2216d1e9d0256e7', NULL, 1704067214778),
	(13, 4, 'EXECUTION_SUSPENDED', '{"waits":[{"id":"0/go/0","message":{"name":"go","key":null}}],"heard":null}', NULL, 4294967297, true, NULL, NULL, '98d919095d5f99d8fac7e855c0f778d4', '265ca46b04ce06182905d92e82df6e2995e8255852d57d0c124cbb734dc528f8', NULL, 1704067214829),
	(22, 1, 'EXECUTION_STARTED', '{"workflow":"receives","code_version":"0","queue":"default","input":[],"parent":{"namespace":"default","execution_id":"parent","incarnation":"5881097397998562933","key":"0/receives/0"},"cancel":false}', NULL, 0, true, NULL, NULL, NULL, NULL, NULL, 1704067215234),
	(15, 3, 'CHILD_STARTED', '{"key":"0/receives/0","child":{"namespace":"default","execution_id":"parent~ceeftdijih74rhkwiaeysigmzy4","incarnation":"7283477784690470831"},"workflow":"receives","attached":false}', NULL, 4294967297, true, NULL, NULL, '5881097397998562933/2', '7e42d4dfa011975f36a8875ce4d38e49ddeaa9975523ebfb7da8ab0991f1975f', NULL, 1704067215234),
	(24, 1, 'EXECUTION_STARTED', '{"workflow":"cleans_up","code_version":"0","queue":"default","input":[],"parent":null,"cancel":false}', NULL, 0, true, NULL, NULL, 'af29508aca5b7885a0f6aa255a2a922e', 'f4487c0a1f408f722e3cce1c872834b360afe2ea360a3dc70597484b9b3e7a91', NULL, 1704067215445),
	(27, 1, 'EXECUTION_STARTED', '{"workflow":"plain","code_version":"0","queue":"default","input":[],"parent":{"namespace":"default","execution_id":"raced","incarnation":"784527569024849564","key":"0/plain/0"},"cancel":false}', NULL, 0, true, NULL, NULL, NULL, NULL, NULL, 1704067215538),
	(18, 3, 'CHILD_STARTED', '{"key":"0/plain/0","child":{"namespace":"default","execution_id":"raced~c7wbcwwwdv2p4v3ufrvmvsckstz","incarnation":"5856426443782577361"},"workflow":"plain","attached":false}', NULL, 4294967297, true, NULL, NULL, '784527569024849564/2', '931b7f7e674c0ef9b08203af9d1325a1069b2ea9368d3afe9cb4a0716fb56753', NULL, 1704067215538),
	(17, 4, 'STEP_STARTED', '{"command":"0/sleeps/0","type":"child","digest":"4b85edd47805c6280c8b4a07d1709ac1"}', NULL, 4294967297, true, NULL, NULL, '2f1d6fc3d83617de7443fe56987811a5', '3fce60e45fe45fa893aa0053efe353b7d4bdc300860145aeb12aafb03bc716f7', NULL, 1704067215793),
	(29, 1, 'EXECUTION_STARTED', '{"workflow":"sleeps","code_version":"0","queue":"default","input":[3600],"parent":{"namespace":"default","execution_id":"gathering","incarnation":"6362385652922404088","key":"slow"},"cancel":false}', NULL, 0, true, NULL, NULL, NULL, NULL, NULL, 1704067216267),
	(17, 5, 'CHILD_STARTED', '{"key":"slow","child":{"namespace":"default","execution_id":"gathering~cequcoavoggtg7ekzmva7pnmxe6","incarnation":"382319549492006443"},"workflow":"sleeps","attached":false}', NULL, 4294967297, true, NULL, NULL, '6362385652922404088/4', '332ebde2fa952d29abc6adc664d53673e8fed0b69bf4b71d44a5526082798a4d', NULL, 1704067216267),
	(22, 2, 'STEP_STARTED', '{"command":"0/mark/0","type":"step","digest":"5eed25f9aa1c68139fe47d7ea93769c1"}', NULL, 4294967297, true, NULL, NULL, 'f4e8ca4fa588f21f3f6a16aba967bc98', 'ef7e5461cc56665a4a74db351781d7ad8cedbac58eee9f64af646e78d29ba284', NULL, 1704067216348),
	(31, 1, 'EXECUTION_STARTED', '{"workflow":"receives","code_version":"0","queue":"default","input":[],"parent":{"namespace":"default","execution_id":"raced","incarnation":"784527569024849564","key":"0/receives/0"},"cancel":false}', NULL, 0, true, NULL, NULL, NULL, NULL, NULL, 1704067216419),
	(18, 5, 'CHILD_STARTED', '{"key":"0/receives/0","child":{"namespace":"default","execution_id":"raced~cvutkckqwiwh2wwus6dqlqnikqg","incarnation":"6952193682393362868"},"workflow":"receives","attached":false}', NULL, 4294967297, true, NULL, NULL, '784527569024849564/4', '7c64fc9d343e07ef52a78467c0177d77108257aba010950c056d874410a45451', NULL, 1704067216419),
	(25, 2, 'STEP_STARTED', '{"command":"0/mark/0","type":"step","digest":"5eed25f9aa1c68139fe47d7ea93769c1"}', NULL, 4294967297, true, NULL, NULL, 'e21db30c9c275a7dd8cad37ff24f1258', '36b835889640206362eb5acb89a9871aa7c6ca66474be6596965f58f1ecf07e4', NULL, 1704067216483),
	(24, 2, 'EXECUTION_SUSPENDED', '{"waits":[{"id":"0/never/0","message":{"name":"never","key":null}}],"heard":null}', NULL, 4294967297, true, NULL, NULL, 'ce5b4d33020ecddd4f56f405691ad3d4', 'ba0463e23f7caba8a8d3a8af67d8bc5a10f2475b474f32f06a1189d0fbeba5a3', NULL, 1704067216525),
	(17, 6, 'EXECUTION_SUSPENDED', '{"waits":[{"id":"0/gather/0","group":{"members":["0/plain/0","slow"],"policy":"all","on_error":"raise","keep":false}}],"heard":null}', NULL, 4294967297, true, NULL, NULL, '38de510b977549eaa2067214b4cb432d', 'e8630b75148fe7105abb5f1ae796dd5e668a6f465ce33d66b64c2e95e1e5c395', NULL, 1704067216581),
	(18, 6, 'EXECUTION_SUSPENDED', '{"waits":[{"id":"0/gather/0","group":{"members":["0/plain/0","0/receives/0"],"policy":"any","on_error":"raise","keep":false}}],"heard":null}', NULL, 4294967297, true, NULL, NULL, 'b6c570e9e965b98081bc6b439bae6c18', '9f285a708d57a4927503596bc95e11b50c67b0f3534c36dcaa2072aec863714c', NULL, 1704067216649),
	(34, 3, 'STEP_COMPLETED', '{"command":"0/mark/0","type":"step","result":"ce5583b","at":1704067217879}', NULL, 4294967297, true, NULL, NULL, '535c485f1d122045654e2d823de84861', '83bbb37770735b1fe66d4b5d45c58857aed301d9b8d8b497dd397f562a7203d7', NULL, 1704067218010),
	(32, 6, 'sleeping', '{"heard":1}', NULL, 4294967297, false, NULL, NULL, '3e6978c9adf557e54c91d9b7f3ac05ba', 'e13f9b844f34162631f80c0fbc54a34c902f0854129a386660f140b08d0b34b4', NULL, 1704067218170),
	(32, 7, 'STEP_COMPLETED', '{"command":"0/emit sleeping/0","type":"emit","digest":"aefff51ab8cedd49d23dcd861ea1be25","at":1704067218020}', NULL, 4294967297, true, NULL, NULL, NULL, NULL, NULL, 1704067218171),
	(29, 8, 'EXECUTION_SUSPENDED', '{"waits":[{"id":"0/sleep/0","timer":{"wake_at":1704070818247,"delay_ms":null}}],"heard":null}', NULL, 4294967297, true, NULL, NULL, '001a867cb4599b638731cf98a584c4c3', '3e663c5b6ef548b6375d9bc021e53ce7d95d01bb2fac76f80908278e640577e2', NULL, 1704067218247),
	(32, 8, 'EXECUTION_SUSPENDED', '{"waits":[{"id":"0/sleep/0","timer":{"wake_at":1704070818274,"delay_ms":null}}],"heard":null}', NULL, 4294967297, true, NULL, NULL, '1a934c68d175a4a9062a2ca6437b3392', '5b1c02b77ab2b84125d1a9e1e2d8b6c06d19be618776958e6d48b083b824e3c3', NULL, 1704067218274),
	(18, 10, 'STEP_COMPLETED', '{"command":"0/mark/0","type":"step","result":"ce5583b","at":1704067218258}', NULL, 4294967299, true, NULL, NULL, 'e639ae2e26325023a31a0b3fb3e7f4ad', '0cbbf48d11d050db6b4256dc96a3b6475205b848913405e62e1bf72acb716c4c', NULL, 1704067218314),
	(23, 3, 'EXECUTION_CANCEL_REQUESTED', '{"by":"request","reason":null}', NULL, 4294967297, true, NULL, NULL, '2dc8d3fbe3fa8a1473b016e8d35d4d35', 'c11823fa039f67fee6db5019652afeff63f3d50e36e7b0193470c53068f69032', NULL, 1704067218687),
	(13, 2, 'STEP_STARTED', '{"command":"0/mark/0","type":"step","digest":"5eed25f9aa1c68139fe47d7ea93769c1"}', NULL, 4294967297, true, NULL, NULL, '18387ac804b547196e36da3a6e174859', '81d224ed8317f7b742d754f73ce80867a3e83fa10c8b4d60e591a16f590b4d46', NULL, 1704067214387),
	(12, 3, 'STEP_COMPLETED', '{"command":"0/mark/0","type":"step","result":"ce5583b","at":1704067214084}', NULL, 4294967297, true, NULL, NULL, 'b169a945504aa26b0eb75a93b4c4194a', '9d8034a1d918c684629c45313c74cb55c5bb61f426619b4ea1e44ba8ff421cef', NULL, 1704067214501),
	(12, 4, 'EXECUTION_SUSPENDED', '{"waits":[{"id":"0/go/0","message":{"name":"go","key":null}}],"heard":null}', NULL, 4294967297, true, NULL, NULL, '6dd57e2eb7712259b65678ce42d50cc4', 'bc5620bc1ac309b5599468f82b7378f925b79bf7708b0e9502dcbe44550c18e7', NULL, 1704067214741),
	(20, 1, 'EXECUTION_STARTED', '{"workflow":"leaves_children","code_version":"0","queue":"default","input":[],"parent":null,"cancel":false}', NULL, 0, true, NULL, NULL, '9d2216694ef521331e3d4650c02bd298', '01792658ff16113fbc27d90f1be25278784d4ef63ef3c49be8329f041e96003c', NULL, 1704067214859),
	(15, 4, 'EXECUTION_SUSPENDED', '{"waits":[{"id":"0/await receives/0","child":{"key":"0/receives/0"}}],"heard":null}', NULL, 4294967297, true, NULL, NULL, 'ef1315c7b60b5104c51e71bd61312b83', '52485f1aaf2c67c7355b0e4c401e6a10ff7379b611e7cfa533f6be134a1bf501', NULL, 1704067215445),
	(20, 2, 'STEP_STARTED', '{"command":"0/receives/0","type":"child","digest":"03b1cf9f1ab953a92cdbc37ee824ce82"}', NULL, 4294967297, true, NULL, NULL, 'f243f72216c4b2562c96878f1ffeb0be', 'd721c9feadb99bd7e5635ad2221051c99de44003bbb7e30e04d4a6f7f9bb4b9c', NULL, 1704067215513),
	(19, 3, 'CHILD_STARTED', '{"key":"attach/waiting","child":{"namespace":"default","execution_id":"waiting","incarnation":"4505143193865292362"},"workflow":"receives","attached":true}', NULL, 4294967297, true, NULL, NULL, '6818280240568941379/2', '2f3727f103c94b96b7f0e826152cb1abba8cdaf8d7a0faca4fefbf5f59174f39', NULL, 1704067215996),
	(34, 1, 'EXECUTION_STARTED', '{"workflow":"receives","code_version":"0","queue":"default","input":[],"parent":{"namespace":"default","execution_id":"left-children","incarnation":"2165201984853504584","key":"abandon"},"cancel":false}', NULL, 0, true, NULL, NULL, NULL, NULL, NULL, 1704067217571),
	(20, 7, 'CHILD_STARTED', '{"key":"abandon","child":{"namespace":"default","execution_id":"left-children~cigplwywu4krvjci7qbnyuzbtxb","incarnation":"1852226321946626754"},"workflow":"receives","attached":false}', NULL, 4294967297, true, NULL, NULL, '2165201984853504584/6', '33ab277e09411c4b317ec98a95c7eb7856107c20340547a34dd5a8fd5b1edbdb', NULL, 1704067217571),
	(27, 4, 'STEP_STARTED', '{"command":"0/echo/0","type":"step","digest":"315d69093be134d91c31d2e2d51455ec"}', NULL, 4294967297, true, NULL, NULL, '36fd2f63d980e68cd18e62a69ba46814', '91929135aa234e46485c3418e1969c3fd366f99aa59abae8762b8c7e3a053193', NULL, 1704067217624),
	(26, 2, 'STEP_STARTED', '{"command":"0/mark/0","type":"step","digest":"5eed25f9aa1c68139fe47d7ea93769c1"}', NULL, 4294967297, true, NULL, NULL, '2e72c80d0429bb735669b704df57ef9a', 'fe33d231b5a7a37de61fc47c80df1a8012849217cc679184bbe54fdd6c29fe82', NULL, 1704067217645),
	(31, 2, 'STEP_STARTED', '{"command":"0/mark/0","type":"step","digest":"5eed25f9aa1c68139fe47d7ea93769c1"}', NULL, 4294967297, true, NULL, NULL, 'a89a53791c5868f9140323709393420e', 'de5cdb1589c87f4a6fa0057ba8bcaa10de87b514e83cd8f67c9b82a1f9531d67', NULL, 1704067217755),
	(32, 3, 'STEP_COMPLETED', '{"command":"0/mark/0","type":"step","result":"ce5583b","at":1704067217717}', NULL, 4294967297, true, NULL, NULL, '8c370df507ae3d97006bca4eebdcf9e6', 'a949c5394c85d9d325f2d77827d60262a1319f59a8c26b5e756eca1713918d01', NULL, 1704067217873),
	(34, 2, 'STEP_STARTED', '{"command":"0/mark/0","type":"step","digest":"5eed25f9aa1c68139fe47d7ea93769c1"}', NULL, 4294967297, true, NULL, NULL, '0a2b839c3998bbf7d4c6aaffb92b6a75', '045c119728df29e4b82093ce9645b4abbf50709be135ef5681e73122239d5577', NULL, 1704067217927),
	(33, 3, 'STEP_COMPLETED', '{"command":"0/mark/0","type":"step","result":"ce5583b","at":1704067217675}', NULL, 4294967297, true, NULL, NULL, 'f6cd9e9be25a22fd55826fbbf67ad133', '9b2c36bc0f8ccabfe9f2b695e842127d4e9787224420738c05c9def5c32ee6eb', NULL, 1704067217937),
	(28, 4, 'EXECUTION_SUSPENDED', '{"waits":[{"id":"0/go/0","message":{"name":"go","key":null}}],"heard":null}', NULL, 4294967297, true, NULL, NULL, '3196140ab0e2f989594e4775a5728e67', '0bd8dbb4ad1d68e3c352deadd56e616a15371e253b26648d88422e59a6a614ed', NULL, 1704067217958),
	(33, 4, 'EXECUTION_SUSPENDED', '{"waits":[{"id":"0/go/0","message":{"name":"go","key":null}}],"heard":null}', NULL, 4294967297, true, NULL, NULL, '0c2fa18237911d61d02daf93a27a4717', 'cf8c2aa1b5a3af4dea34bbec38070be974a1c252b61648e0f04a374fe4be3db7', NULL, 1704067218007),
	(29, 4, 'STEP_STARTED', '{"command":"0/echo/0","type":"step","digest":"85b32f28a8da7f5ffedbc1fcc3575d52"}', NULL, 4294967297, true, NULL, NULL, '5d9d7408e9617783afb22eaadd9acc44', '1fb0ab8d6a1a0985dd65e7c96115d1aa64cb766361cdd21892bd9b285feae8a7', NULL, 1704067218037),
	(13, 5, 'EXECUTION_CANCELLED', '{"by":"terminate","reason":null,"detail":null}', NULL, 4294967298, true, NULL, NULL, '6d3ab7df5596f3e469c55107753cff39', '57fdbb9d6020fee6ca7e298799a73b424fcc7c38750f84b7edd788a50d3f8748', NULL, 1704067218957),
	(35, 3, 'STEP_COMPLETED', '{"command":"0/sleeps/0","type":"child","result":{"namespace":"default","execution_id":"continued~ckn6i5at7thyvcohrhzdnw7xttz","incarnation":"9098941436479401392"},"at":1704067219580}', NULL, 4294967300, true, NULL, NULL, 'ed83cd0b95fe4457e988b3e43cd9f1c5', 'ccda927e42a4aa05bc19b1e81a24d67eed9b1c60372fed15702f380926faf220', NULL, 1704067219672),
	(23, 5, 'STEP_STARTED', '{"command":"0/mark/0","type":"step","digest":"5eed25f9aa1c68139fe47d7ea93769c1"}', NULL, 4294967299, true, NULL, NULL, '3a3c4c92c6918202d9444f9be8079846', 'af8a86461b6e38d9fde684e67a62551806c21c1d947a3f73f495607bb3be3302', NULL, 1704067219053),
	(23, 6, 'STEP_COMPLETED', '{"command":"0/mark/0","type":"step","result":"ce5583b","at":1704067219097}', NULL, 4294967299, true, NULL, NULL, '876a527c01a6e5f1a819caccd3324aa4', '1f277a41dc127a857fa6bda7d92a2b69323a8de5edde0d78ee3de163ee1a37da', NULL, 1704067219342),
	(21, 9, 'EXECUTION_CONTINUED', '{"next":{"namespace":"default","execution_id":"continued","incarnation":"2644976807675079623"}}', NULL, 4294967299, true, NULL, NULL, '09cb116105297557aa373a28773aebd4', '7b0bac0f3352825bb3cacd22d35296a1bfa41c753d1e17f1f56e2cc86ca0c32e', NULL, 1704067219069),
	(35, 1, 'EXECUTION_STARTED', '{"workflow":"continues","code_version":"0","queue":"default","input":[["ce5583b"]],"parent":null,"cancel":false}', NULL, 4294967299, true, NULL, NULL, NULL, NULL, NULL, 1704067219069),
	(12, 7, 'EXECUTION_CANCELLED', '{"by":"request","reason":null,"detail":null}', NULL, 4294967299, true, NULL, NULL, 'c6e34905a4b51a24ad441eabc1db953b', 'f093ae60026505fad47f34421ff1818d4da173a00fcc7d09b88d000210c373c9', NULL, 1704067219234),
	(28, 5, 'MESSAGE_CONSUMED', '{"message_id":"556c7dfcd703d8ecf83efbb0f2ed909f","name":"go","key":null,"payload":"to the child","wait":"0/go/0"}', NULL, 4294967298, true, NULL, NULL, NULL, NULL, NULL, 1704067227213),
	(28, 6, 'EXECUTION_RESUMED', '{"wait":"0/go/0","keys":null,"by":"send"}', NULL, 4294967298, true, NULL, 4, NULL, NULL, NULL, 1704067227213),
	(20, 9, 'MESSAGE_CONSUMED', '{"message_id":"397912f9d168e9914fd65cf37a5e066e","name":"go","key":null,"payload":null,"wait":"0/go/0"}', NULL, 4294967298, true, NULL, NULL, NULL, NULL, NULL, 1704067227224),
	(20, 10, 'EXECUTION_RESUMED', '{"wait":"0/go/0","keys":null,"by":"send"}', NULL, 4294967298, true, NULL, 8, NULL, NULL, NULL, 1704067227224),
	(28, 7, 'STEP_STARTED', '{"command":"0/mark/1","type":"step","digest":"5eed25f9aa1c68139fe47d7ea93769c1"}', NULL, 4294967299, true, NULL, NULL, '1d4e908da1e016db1301a70121496665', 'acfd4a6f41b8f395cbcba7aa935cacaf7ccba8ecced3348cd11598d2cbe18da8', NULL, 1704067227296),
	(28, 8, 'STEP_COMPLETED', '{"command":"0/mark/1","type":"step","result":"ce5583b","at":1704067227298}', NULL, 4294967299, true, NULL, NULL, 'eda319e3dc686a54975623425a910413', 'ee4209859419163b21d77567fdbf9cd509e7aebdbb620172fa312d4b7a38ae16', NULL, 1704067227306),
	(28, 9, 'EXECUTION_COMPLETED', '["ce5583b","to the child","ce5583b"]', NULL, 4294967299, true, NULL, NULL, 'da23e262292d6521d1a8aa9c1453b84d', '6c61ea6bfd5964cbed2fcca9a0ac10ed0e9bea9743329988b7602ba753fcd0ed', NULL, 1704067227310),
	(20, 11, 'EXECUTION_COMPLETED', 'null', NULL, 4294967299, true, NULL, NULL, '466bc8c54938f8ff7f3ae34fddbf521e', 'f382fffc86c86e5fa9a3f6dfc41843d677fbade0fa94959912b22e5a188cc06e', NULL, 1704067227328),
	(36, 1, 'EXECUTION_STARTED', '{"workflow":"in_step","code_version":"0","queue":"default","input":[],"parent":null,"cancel":false}', NULL, 0, true, NULL, NULL, '420f36f999e6a8bdd233962b0cbf3daa', 'b0d71995cbc236820b6860a2d0ab2014a4ccb12f4c4c6113cb4d802c13b6603e', NULL, 1704067227475),
	(36, 2, 'STEP_STARTED', '{"command":"0/first/0","type":"step","digest":"5eed25f9aa1c68139fe47d7ea93769c1"}', NULL, 4294967297, true, NULL, NULL, 'e519bb2adf63f750651a97cae3bf4bba', '136862014a9c1354cbded38ddf96f613f234051829c016aedfc66c6a378459a9', NULL, 1704067227545),
	(36, 3, 'STEP_COMPLETED', '{"command":"0/first/0","type":"step","result":"ce5583b","at":1704067227541}', NULL, 4294967297, true, NULL, NULL, 'a98ca17d80e0d89619a5a887f730067a', 'e967b768948359d763c125e469b480826736c0c7daf14e5bb8bc60acece7c767', NULL, 1704067227547),
	(36, 4, 'STEP_STARTED', '{"command":"0/hang/0","type":"step","digest":"5eed25f9aa1c68139fe47d7ea93769c1"}', NULL, 4294967297, true, NULL, NULL, '5f6be01d4ff9f45c2ffac6136718888a', '804cc609a5f7badeab308fd97053be29f543c72ca1e7cecf9eae88ffe8ae0df3', NULL, 1704067227553),
	(37, 1, 'EXECUTION_STARTED', '{"workflow":"plain","code_version":"0","queue":"default","input":[{"about":1,"close":2,"heard":3,"nonce":4,"release":5,"ending":6}],"parent":null,"cancel":false}', NULL, 0, true, NULL, NULL, '325f83361fa0c702005189fbe97b74ec', '8f8d3f6fbe24ce1a74d476db8b2315946856ae9d9e4c2aea9c6a28942f4fe074', NULL, 1704067229697),
	(38, 1, 'EXECUTION_STARTED', '{"workflow":"plain","code_version":"0","queue":"default","input":[],"parent":null,"cancel":false}', NULL, 0, true, NULL, NULL, '5e5986132e66b62e2768775efdda9d83', 'cac78c88881c98ccbd782f26538cb7467825f40abffe0151769e5154671f93b3', NULL, 1704067229706),
	(10, 5, 'MESSAGE_CONSUMED', '{"message_id":"69783776a6f94557c65c85ff74ac7294","name":"go","key":null,"payload":{"about":1,"close":2,"heard":3,"nonce":4,"release":5,"ending":6},"wait":"0/go/0"}', NULL, 4294967298, true, NULL, NULL, NULL, NULL, NULL, 1704067229709),
	(10, 6, 'EXECUTION_RESUMED', '{"wait":"0/go/0","keys":null,"by":"send"}', NULL, 4294967298, true, NULL, 4, NULL, NULL, NULL, 1704067229709),
	(24, 3, 'EXECUTION_CANCEL_REQUESTED', '{"by":"request","reason":null}', NULL, 4294967297, true, NULL, NULL, '54ae0197f894c7860ee99100fc21342c', '9806eb68c5131084edbcf508c06d14e36f7ab9323657b88e4f0fa788c64b5a62', NULL, 1704067229726),
	(24, 4, 'EXECUTION_RESUMED', '{"wait":null,"keys":null,"by":"cancel"}', NULL, 4294967298, true, NULL, 2, NULL, NULL, NULL, 1704067229726),
	(39, 1, 'EXECUTION_STARTED', '{"workflow":"by-hand","code_version":"0","queue":null,"input":[],"parent":null,"cancel":false}', NULL, 0, true, NULL, NULL, 'df2e94f3dab157d66e02841a73b7d3f1', '4869f4a2de571ce86e31ef5734caf21f523178ce9c9230336c9a00da1fc471ac', NULL, 1704067229741),
	(39, 2, 'noted', 'null', NULL, 0, false, NULL, NULL, 'b', '3c8f1ec976aec5dd9c1f9fb18c1b85b6ae71464f88e5e92952a7595ed5bd6e86', NULL, 1704067229769),
	(40, 1, 'EXECUTION_STARTED', '{"workflow":"plain","code_version":"0","queue":"default","input":[],"parent":null,"cancel":false}', NULL, 0, true, NULL, NULL, '33fa9cf6ce6a49f856c3ed747325d32a', '8ae13ee398918253f5767e6960dfb20cee05a842df2420b9a34af371886e566e', NULL, 1704067229790);
INSERT INTO event_store.events VALUES
	(40, 2, 'ANNOTATED', '{"evicted":"by-hand","reason":null}', NULL, 4294967298, true, NULL, NULL, NULL, NULL, NULL, 1704067229806);
INSERT INTO event_store.grants VALUES
	(2, 4294967297, 'claim', 'worker-9d71c9977e86571e', 1704067212134),
	(3, 4294967297, 'claim', 'worker-9d71c9977e86571e', 1704067212134),
	(4, 4294967297, 'claim', 'worker-9d71c9977e86571e', 1704067212237),
	(5, 4294967297, 'claim', 'worker-9d71c9977e86571e', 1704067212401),
	(6, 4294967297, 'claim', 'worker-9d71c9977e86571e', 1704067212813),
	(7, 4294967297, 'claim', 'worker-9d71c9977e86571e', 1704067212813),
	(8, 4294967297, 'claim', 'worker-9d71c9977e86571e', 1704067212813),
	(9, 4294967297, 'claim', 'worker-9d71c9977e86571e', 1704067212813),
	(10, 4294967297, 'claim', 'worker-9d71c9977e86571e', 1704067213009),
	(11, 4294967297, 'claim', 'worker-9d71c9977e86571e', 1704067213227),
	(12, 4294967297, 'claim', 'worker-9d71c9977e86571e', 1704067213525),
	(13, 4294967297, 'claim', 'worker-9d71c9977e86571e', 1704067213785),
	(14, 4294967297, 'claim', 'worker-9d71c9977e86571e', 1704067213926),
	(15, 4294967297, 'claim', 'worker-9d71c9977e86571e', 1704067214135),
	(16, 4294967297, 'claim', 'worker-9d71c9977e86571e', 1704067214487),
	(17, 4294967297, 'claim', 'worker-9d71c9977e86571e', 1704067214487),
	(18, 4294967297, 'claim', 'worker-9d71c9977e86571e', 1704067214725),
	(19, 4294967297, 'claim', 'worker-9d71c9977e86571e', 1704067214725),
	(20, 4294967297, 'claim', 'worker-9d71c9977e86571e', 1704067215128),
	(21, 4294967297, 'claim', 'worker-9d71c9977e86571e', 1704067215458),
	(22, 4294967297, 'claim', 'worker-9d71c9977e86571e', 1704067215458),
	(23, 4294967297, 'claim', 'worker-9d71c9977e86571e', 1704067215458),
	(24, 4294967297, 'claim', 'worker-9d71c9977e86571e', 1704067215458),
	(25, 4294967297, 'claim', 'worker-9d71c9977e86571e', 1704067215939),
	(27, 4294967297, 'claim', 'worker-9d71c9977e86571e', 1704067216769),
	(28, 4294967297, 'claim', 'worker-9d71c9977e86571e', 1704067216939),
	(26, 4294967297, 'claim', 'worker-9d71c9977e86571e', 1704067216939),
	(30, 4294967297, 'claim', 'worker-9d71c9977e86571e', 1704067216939),
	(29, 4294967297, 'claim', 'worker-9d71c9977e86571e', 1704067216939),
	(31, 4294967297, 'claim', 'worker-9d71c9977e86571e', 1704067216939),
	(32, 4294967297, 'claim', 'worker-9d71c9977e86571e', 1704067216939),
	(33, 4294967297, 'claim', 'worker-9d71c9977e86571e', 1704067217145),
	(34, 4294967297, 'claim', 'worker-9d71c9977e86571e', 1704067217601),
	(18, 4294967299, 'claim', 'worker-9d71c9977e86571e', 1704067218077),
	(21, 4294967299, 'claim', 'worker-9d71c9977e86571e', 1704067218573),
	(23, 4294967299, 'claim', 'worker-9d71c9977e86571e', 1704067218751),
	(12, 4294967299, 'claim', 'worker-9d71c9977e86571e', 1704067218895),
	(35, 4294967300, 'claim', 'worker-9d71c9977e86571e', 1704067219105),
	(28, 4294967299, 'claim', 'worker-1f2eff4b02988242', 1704067227226),
	(20, 4294967299, 'claim', 'worker-1f2eff4b02988242', 1704067227226),
	(36, 4294967297, 'claim', 'worker-1f2eff4b02988242', 1704067227527),
	(11, 4294967298, 'acquire-if-parked', 'by-hand', 1704067229789),
	(40, 4294967297, 'claim', 'by-hand', 1704067229795),
	(40, 4294967298, 'evict', NULL, 1704067229806);
INSERT INTO event_store.heads VALUES
	(17, 'default', 'gathering', 6362385652922404088, 6362385652922404088, 1, false, 4294967297, 'e70c27b6714782348225396cb2fdf37a012ece4014146a45706e3f325529a3d3', NULL, 1704067274685, 'parked', 6, NULL, 6, '[{"id": "0/gather/0", "group": {"keep": false, "policy": "all", "members": ["0/plain/0", "slow"], "on_error": "raise"}}]', NULL, false, 'gathers', '0', 'default', NULL, NULL, NULL, NULL, NULL, 6362385652922404088, NULL, NULL, NULL, 0, NULL, 747, 1704067214391, 1704067216581, NULL, NULL, NULL, NULL),
	(1, 'default', 'archived', 1244519289623299049, 1244519289623299049, 1, false, 4294967297, NULL, NULL, NULL, 'deleted', 6, NULL, NULL, NULL, NULL, false, 'plain', '0', 'default', NULL, NULL, NULL, NULL, NULL, 1244519289623299049, NULL, NULL, NULL, 0, NULL, 0, 1704067210334, 1704067211782, 1704067211282, 'completed', '2c52cc141b370233a27f29f5ab4e5da7bb4d7f64f22db94433a0b6bb79d30b91', NULL),
	(9, 'default', 'waiting', 4505143193865292362, 4505143193865292362, 1, false, 4294967297, 'ae5cf3b0878eb53da515f2b907234cecfc4959a4813007f3c5a2b7b8d918e4aa', NULL, 1704067273010, 'parked', 4, NULL, 4, '[{"id": "0/go/0", "message": {"key": null, "name": "go"}}]', NULL, false, 'receives', '0', 'default', NULL, NULL, NULL, NULL, NULL, 4505143193865292362, NULL, NULL, NULL, 0, NULL, 329, 1704067212804, 1704067214261, NULL, NULL, NULL, NULL),
	(7, 'default', 'timing-out', 9047749847951907429, 9047749847951907429, 1, false, 4294967297, 'ae5cf3b0878eb53da515f2b907234cecfc4959a4813007f3c5a2b7b8d918e4aa', NULL, 1704067272943, 'parked', 4, NULL, 4, '[{"id": "0/go/0", "message": {"key": null, "name": "go"}}, {"id": "0/go~timeout/0", "timer": {"wake_at": 1704070814409, "delay_ms": null}}]', 1704070814409, false, 'receives', '0', 'default', NULL, NULL, NULL, NULL, NULL, 9047749847951907429, NULL, NULL, NULL, 0, NULL, 407, 1704067212613, 1704067214409, NULL, NULL, NULL, NULL),
	(3, 'default', 'failed', 455638417883403695, 455638417883403695, 1, false, 4294967297, NULL, NULL, NULL, 'failed', 2, NULL, NULL, NULL, NULL, false, 'fails', '0', 'default', NULL, NULL, NULL, NULL, NULL, 455638417883403695, NULL, NULL, NULL, 1, NULL, 541, 1704067212125, 1704067212686, 1704067212686, 'failed', '6a97c12b8f789107567d3e2aecd34be52473886e97112ea0c737d4f35fa0b374', NULL),
	(4, 'default', 'retrying', 7180285551550369105, 7180285551550369105, 1, false, 4294967297, '59da91b320f9300c49ed23f167f1e13494cd60e049dfa483707eef9be4fc49ba', NULL, 1704067272342, 'parked', 6, NULL, 6, '[{"id": "0/flaky/0", "timer": {"wake_at": 1704070812897, "delay_ms": null}}]', 1704070812897, false, 'retries', '0', 'default', NULL, NULL, NULL, NULL, NULL, 7180285551550369105, NULL, NULL, NULL, 0, NULL, 1574, 1704067212204, 1704067213523, NULL, NULL, NULL, NULL),
	(8, 'default', 'past-deadline', 2350036882814933560, 2350036882814933560, 1, false, 4294967297, 'ae5cf3b0878eb53da515f2b907234cecfc4959a4813007f3c5a2b7b8d918e4aa', NULL, 1704067273001, 'parked', 4, NULL, 4, '[{"id": "0/go/0", "message": {"key": null, "name": "go"}}]', NULL, false, 'receives', '0', 'default', NULL, 1704070812732, NULL, NULL, NULL, 2350036882814933560, NULL, NULL, NULL, 0, NULL, 329, 1704067212732, 1704067213858, NULL, NULL, NULL, NULL),
	(5, 'default', 'sleeping', 6854934668977027506, 6854934668977027506, 1, false, 4294967297, '5e22182b4678bcef3d820a3f75bc15d8dcd2279bfb8eb36290581efb118e565b', NULL, 1704067272649, 'parked', 8, NULL, 8, '[{"id": "0/sleep/0", "timer": {"wake_at": 1704070814315, "delay_ms": null}}]', 1704070814315, false, 'sleeps', '0', 'default', NULL, NULL, NULL, NULL, NULL, 6854934668977027506, NULL, NULL, NULL, 0, NULL, 651, 1704067212298, 1704067214315, NULL, NULL, NULL, NULL),
	(2, 'default', 'completed', 7018404558535259320, 7018404558535259320, 1, false, 4294967297, NULL, NULL, NULL, 'completed', 6, NULL, NULL, NULL, NULL, false, 'plain', '0', 'default', NULL, NULL, NULL, NULL, NULL, 7018404558535259320, NULL, NULL, NULL, 0, NULL, 600, 1704067212095, 1704067213280, 1704067213280, 'completed', '34b34b1e0812199f0904cf3ccc055c835c6510c70449a472ed4bdecbf93b6be0', NULL),
	(10, 'default', 'resumed', 4723670067207240236, 4723670067207240236, 1, false, 4294967298, NULL, NULL, NULL, 'running', 6, NULL, NULL, NULL, NULL, false, 'receives', '0', 'default', NULL, NULL, NULL, NULL, NULL, 4723670067207240236, NULL, NULL, NULL, 0, NULL, 533, 1704067212892, 1704067229709, NULL, NULL, NULL, NULL),
	(12, 'default', 'cancelled', 800419325303667446, 800419325303667446, 1, false, 4294967299, NULL, NULL, NULL, 'cancelled', 7, NULL, NULL, NULL, NULL, false, 'receives', '0', 'default', NULL, NULL, NULL, NULL, NULL, 800419325303667446, 1704067218855, 5, NULL, 1, NULL, 442, 1704067213395, 1704067219234, 1704067219234, 'cancelled', 'a723364d1fcd892c771c8d912aed4007e60b5995ed3239220993916027c3b112', NULL),
	(6, 'default', 'sleeping-long', 8401745012085356534, 8401745012085356534, 1, false, 4294967297, 'ae5cf3b0878eb53da515f2b907234cecfc4959a4813007f3c5a2b7b8d918e4aa', NULL, 1704067272920, 'parked', 8, NULL, 8, '[{"id": "0/sleep/0", "timer": {"wake_at": 4542307214778, "delay_ms": null}}]', 4542307214778, false, 'sleeps', '0', 'default', NULL, NULL, NULL, NULL, NULL, 8401745012085356534, NULL, NULL, NULL, 0, NULL, 657, 1704067212433, 1704067214778, NULL, NULL, NULL, NULL),
	(11, 'default', 'acquired', 5133034523903725912, 5133034523903725912, 1, false, 4294967298, '50ab87aba5b1e8036264fe2538e004b62401f2160a2be4f6d0c3f2539fd1acd1', 'by-hand', 1704067289789, 'parked', 4, NULL, 4, '[{"id": "0/go/0", "message": {"key": null, "name": "go"}}]', NULL, false, 'receives', '0', 'default', NULL, NULL, NULL, NULL, NULL, 5133034523903725912, NULL, NULL, NULL, 0, NULL, 329, 1704067213079, 1704067214725, NULL, NULL, NULL, NULL),
	(16, 'default', 'parent-not-resumed', 7823889825277341885, 7823889825277341885, 1, false, 4294967297, 'e70c27b6714782348225396cb2fdf37a012ece4014146a45706e3f325529a3d3', NULL, 1704067274638, 'parked', 4, NULL, 4, '[{"id": "0/await receives/0", "child": {"key": "0/receives/0"}}]', NULL, false, 'awaits_child', '0', 'default', NULL, NULL, NULL, NULL, NULL, 7823889825277341885, NULL, NULL, NULL, 0, NULL, 465, 1704067214149, 1704067216047, NULL, NULL, NULL, NULL),
	(14, 'default', 'unread', 4415091284730557134, 4415091284730557134, 1, false, 4294967297, '9ce0d8120ef9917286521c7ebc780e68fd5b33f451af516c841537594d97ffdb', NULL, 1704067274060, 'parked', 2, NULL, 2, '[{"id": "0/go/0", "message": {"key": null, "name": "go"}}]', NULL, false, 'reads_late', '0', 'default', NULL, NULL, NULL, NULL, NULL, 4415091284730557134, NULL, NULL, NULL, 0, NULL, 177, 1704067213823, 1704067214454, NULL, NULL, NULL, NULL),
	(13, 'default', 'terminated', 8790784701572399386, 8790784701572399386, 1, false, 4294967298, NULL, NULL, NULL, 'cancelled', 5, NULL, NULL, NULL, NULL, false, 'receives', '0', 'default', NULL, NULL, NULL, NULL, NULL, 8790784701572399386, NULL, NULL, NULL, 0, NULL, 375, 1704067213558, 1704067218957, 1704067218957, 'cancelled', 'b97ec7070dfa3948b7adb8c0ec245dd95f5963d37c16d1316ba33dba3ce8ce79', NULL),
	(15, 'default', 'parent', 5881097397998562933, 5881097397998562933, 1, false, 4294967297, 'e041999c5ee27f7d0b8fabe941820a267a6bc6edfa1a5099197c0688796b9758', NULL, 1704067274402, 'parked', 4, NULL, 4, '[{"id": "0/await receives/0", "child": {"key": "0/receives/0"}}]', NULL, false, 'awaits_child', '0', 'default', NULL, NULL, NULL, NULL, NULL, 5881097397998562933, NULL, NULL, NULL, 0, NULL, 453, 1704067213930, 1704067215445, NULL, NULL, NULL, NULL),
	(21, 'default', 'continued~6935737517924292275', 6935737517924292275, 6935737517924292275, 1, false, 4294967299, NULL, NULL, NULL, 'continued', 9, NULL, NULL, NULL, NULL, false, 'continues', '0', 'default', NULL, NULL, NULL, NULL, NULL, 6935737517924292275, NULL, NULL, NULL, 0, NULL, 831, 1704067215076, 1704067219069, 1704067219069, 'continued', 'b071f41ed0b1e590af6723287a834b08ea037079f583f6852a74684a57139974', NULL),
	(19, 'default', 'attached', 6818280240568941379, 6818280240568941379, 1, false, 4294967297, '26f67b2e365e84cf566d0ad1b77bb3b23305854431b7feb2cefc6a0262e02cf3', NULL, 1704067275059, 'parked', 4, NULL, 4, '[{"id": "0/await waiting/0", "child": {"key": "attach/waiting"}}]', NULL, false, 'attaches', '0', 'default', NULL, NULL, NULL, NULL, NULL, 6818280240568941379, NULL, NULL, NULL, 0, NULL, 432, 1704067214713, 1704067216650, NULL, NULL, NULL, NULL),
	(26, 'default', 'blocked', 8686862999078587080, 8686862999078587080, 1, false, 4294967297, 'b0dd98aeb468f1c400ba3ed2d9cda3a5fd8ea5eff6875b86b6d8e507f5b611e2', NULL, 1704067277115, 'parked', 4, NULL, 4, '[{"id": "blocked", "operator": {"at": null, "actual": null, "reason": "NotReplaySafe: a time-out or asyncio.sleep is not replay-safe in a workflow body: use ctx.sleep, ctx.timeout, ctx.wait or ctx.as_completed", "expected": null}}]', NULL, false, 'blocks', '0', 'default', NULL, NULL, NULL, NULL, NULL, 8686862999078587080, NULL, NULL, NULL, 0, NULL, 496, 1704067215585, 1704067218028, NULL, NULL, NULL, NULL),
	(39, 'default', 'unfenced', 6611665423848243763, 6611665423848243763, 1, true, 0, NULL, NULL, NULL, 'running', 2, NULL, NULL, NULL, NULL, false, 'by-hand', '0', NULL, NULL, NULL, NULL, NULL, NULL, 6611665423848243763, NULL, NULL, NULL, 0, NULL, 98, 1704067229741, 1704067229769, NULL, NULL, NULL, NULL),
	(32, 'default', 'continued~ckn6i5at7thyvcohrhzdnw7xttz', 9098941436479401392, 9098941436479401392, 1, false, 4294967297, 'b0dd98aeb468f1c400ba3ed2d9cda3a5fd8ea5eff6875b86b6d8e507f5b611e2', NULL, 1704067277504, 'parked', 8, NULL, 8, '[{"id": "0/sleep/0", "timer": {"wake_at": 1704070818274, "delay_ms": null}}]', 1704070818274, false, 'sleeps', '0', 'default', NULL, NULL, 21, 6935737517924292275, 'carried', 6935737517924292275, NULL, NULL, NULL, 0, NULL, 749, 1704067216540, 1704067218274, NULL, NULL, NULL, NULL),
	(30, 'default', 'left-children~ci52tzhjrq3rnpkptbf63npxeem', 3232324473472098920, 3232324473472098920, 1, false, 4294967297, 'b0dd98aeb468f1c400ba3ed2d9cda3a5fd8ea5eff6875b86b6d8e507f5b611e2', NULL, 1704067277183, 'parked', 4, NULL, 4, '[{"id": "0/go/0", "message": {"key": null, "name": "go"}}]', NULL, false, 'receives', '0', 'default', NULL, NULL, 20, 2165201984853504584, 'cancel', 2165201984853504584, NULL, NULL, NULL, 0, NULL, 430, 1704067216251, 1704067218056, NULL, NULL, NULL, NULL),
	(18, 'default', 'raced', 784527569024849564, 784527569024849564, 1, false, 4294967299, 'bcaca9dc3bcedc4c9470bd83dc39ad3aea89a5610cc685f104547e5d41594480', NULL, 1704067278143, 'parked', 11, NULL, 11, '[{"id": "0/go/0", "message": {"key": null, "name": "go"}}]', NULL, false, 'races', '0', 'default', NULL, NULL, NULL, NULL, NULL, 784527569024849564, NULL, NULL, NULL, 0, NULL, 1249, 1704067214515, 1704067218379, NULL, NULL, NULL, NULL),
	(23, 'default', 'cleaning-up', 6351586659032518536, 6351586659032518536, 1, false, 4294967299, '0be917e16f9b31b36e5aad7b8f6a30b3bb9f4e740ff76c61ae7d05f1eae62ece', NULL, 1704067278902, 'parked', 7, NULL, 7, '[{"id": "0/sleep/0", "timer": {"wake_at": 1704070819417, "delay_ms": null}}]', 1704070819417, false, 'cleans_up', '0', 'default', NULL, NULL, NULL, NULL, NULL, 6351586659032518536, 1704067218687, 3, 4542307218687, 0, NULL, 495, 1704067215293, 1704067219417, NULL, NULL, NULL, NULL),
	(40, 'default', 'evicted', 7394253791828564376, 7394253791828564376, 1, false, 4294967298, NULL, NULL, NULL, 'running', 2, NULL, NULL, NULL, NULL, false, 'plain', '0', 'default', NULL, NULL, NULL, NULL, NULL, 7394253791828564376, NULL, NULL, NULL, 1, NULL, 132, 1704067229790, 1704067229795, NULL, NULL, NULL, NULL),
	(22, 'default', 'parent~ceeftdijih74rhkwiaeysigmzy4', 7283477784690470831, 7283477784690470831, 1, false, 4294967297, 'f0a9ecfb024af9304defdeacb93c475c42b33e505bd301d4b9afd8a5080a5657', NULL, 1704067275693, 'parked', 4, NULL, 4, '[{"id": "0/go/0", "message": {"key": null, "name": "go"}}]', NULL, false, 'receives', '0', 'default', NULL, NULL, 15, 5881097397998562933, '0/receives/0', 5881097397998562933, NULL, NULL, NULL, 0, NULL, 429, 1704067215234, 1704067216846, NULL, NULL, NULL, NULL),
	(34, 'default', 'left-children~cigplwywu4krvjci7qbnyuzbtxb', 1852226321946626754, 1852226321946626754, 1, false, 4294967297, 'c4f4aee1ea20230e3d9d997890a8e2c4656267a000d874f292c0f352e47656c2', NULL, 1704067277749, 'parked', 4, NULL, 4, '[{"id": "0/go/0", "message": {"key": null, "name": "go"}}]', NULL, false, 'receives', '0', 'default', NULL, NULL, 20, 2165201984853504584, 'abandon', 2165201984853504584, NULL, NULL, NULL, 0, NULL, 431, 1704067217571, 1704067218098, NULL, NULL, NULL, NULL),
	(20, 'default', 'left-children', 2165201984853504584, 2165201984853504584, 1, false, 4294967299, NULL, NULL, NULL, 'completed', 11, NULL, NULL, NULL, NULL, false, 'leaves_children', '0', 'default', NULL, NULL, NULL, NULL, NULL, 2165201984853504584, NULL, NULL, NULL, 1, NULL, 1135, 1704067214859, 1704067227328, 1704067227328, 'completed', '74234e98afe7498fb5daf1f36ac2d78acc339464f950703b8c019892f982b90b', NULL),
	(24, 'default', 'cancel-requested', 3405308044868114069, 3405308044868114069, 1, false, 4294967298, NULL, NULL, NULL, 'running', 4, NULL, NULL, NULL, NULL, false, 'cleans_up', '0', 'default', NULL, NULL, NULL, NULL, NULL, 3405308044868114069, 1704067229726, 3, 4542307229726, 0, NULL, 251, 1704067215445, 1704067229726, NULL, NULL, NULL, NULL),
	(35, 'default', 'continued', 2644976807675079623, 6935737517924292275, 2, false, 4294967300, 'd278b101df1bdded2db0a50fa3f2cdd2a6b267b642004edcebfb8b8fb1ffc863', NULL, 1704067279248, 'parked', 4, NULL, 4, '[{"id": "0/go/0", "message": {"key": null, "name": "go"}}]', NULL, false, 'continues', '0', 'default', NULL, NULL, NULL, NULL, NULL, 6935737517924292275, NULL, NULL, NULL, 0, NULL, 452, 1704067219069, 1704067219739, NULL, NULL, NULL, NULL),
	(29, 'default', 'gathering~cequcoavoggtg7ekzmva7pnmxe6', 382319549492006443, 382319549492006443, 1, false, 4294967297, 'b0dd98aeb468f1c400ba3ed2d9cda3a5fd8ea5eff6875b86b6d8e507f5b611e2', NULL, 1704067277476, 'parked', 8, NULL, 8, '[{"id": "0/sleep/0", "timer": {"wake_at": 1704070818247, "delay_ms": null}}]', 1704070818247, false, 'sleeps', '0', 'default', NULL, NULL, 17, 6362385652922404088, 'slow', 6362385652922404088, NULL, NULL, NULL, 0, NULL, 746, 1704067216267, 1704067218247, NULL, NULL, NULL, NULL),
	(27, 'default', 'raced~c7wbcwwwdv2p4v3ufrvmvsckstz', 5856426443782577361, 5856426443782577361, 1, false, 4294967297, NULL, NULL, NULL, 'completed', 6, NULL, NULL, NULL, NULL, false, 'plain', '0', 'default', NULL, NULL, 18, 784527569024849564, '0/plain/0', 784527569024849564, NULL, NULL, NULL, 0, NULL, 511, 1704067215538, 1704067217979, 1704067217979, 'completed', '2c52cc141b370233a27f29f5ab4e5da7bb4d7f64f22db94433a0b6bb79d30b91', NULL),
	(25, 'default', 'gathering~cao6m53dw26oy6pjlfjbzkudwth', 4710907836547841493, 4710907836547841493, 1, false, 4294967297, NULL, NULL, NULL, 'completed', 6, NULL, NULL, NULL, NULL, false, 'plain', '0', 'default', NULL, NULL, 17, 6362385652922404088, '0/plain/0', 6362385652922404088, NULL, NULL, NULL, 0, NULL, 516, 1704067215458, 1704067217502, 1704067217502, 'completed', '2c52cc141b370233a27f29f5ab4e5da7bb4d7f64f22db94433a0b6bb79d30b91', NULL),
	(31, 'default', 'raced~cvutkckqwiwh2wwus6dqlqnikqg', 6952193682393362868, 6952193682393362868, 1, false, 4294967297, 'b0dd98aeb468f1c400ba3ed2d9cda3a5fd8ea5eff6875b86b6d8e507f5b611e2', NULL, 1704067277475, 'parked', 4, NULL, 4, '[{"id": "0/go/0", "message": {"key": null, "name": "go"}}]', NULL, false, 'receives', '0', 'default', NULL, NULL, 18, 784527569024849564, '0/receives/0', 784527569024849564, NULL, NULL, NULL, 0, NULL, 427, 1704067216419, 1704067218008, NULL, NULL, NULL, NULL),
	(28, 'default', 'parent-not-resumed~conw73txaiz37qzu7sskvftcg7d', 8569246494021932952, 8569246494021932952, 1, false, 4294967299, NULL, NULL, NULL, 'completed', 9, NULL, NULL, NULL, NULL, false, 'receives', '0', 'default', NULL, NULL, 16, 7823889825277341885, '0/receives/0', 7823889825277341885, NULL, NULL, NULL, 0, NULL, 785, 1704067215539, 1704067227310, 1704067227310, 'completed', '964344ae9c5e0215a23af9208fe273e73c458b35693bd875a9311d4b87048525', NULL),
	(33, 'default', 'left-children~cf7kujxyyxr6xx6tkupke3alw6e', 8751473394249885065, 8751473394249885065, 1, false, 4294967297, 'fd38b88a6fa10f52c458427af2fb4617ec47c8339d66e5f12e1ab0f1365cf3b0', NULL, 1704067277502, 'parked', 4, NULL, 4, '[{"id": "0/go/0", "message": {"key": null, "name": "go"}}]', NULL, false, 'receives', '0', 'default', NULL, NULL, 20, 2165201984853504584, 'terminate', 2165201984853504584, NULL, NULL, NULL, 0, NULL, 433, 1704067216982, 1704067218007, NULL, NULL, NULL, NULL),
	(36, 'default', 'in-step', 2645618891467903164, 2645618891467903164, 1, false, 4294967297, 'bfba1b41c359200d4b26b425b6e1b3dee979eae8f99144ebcc9ba80a4639effc', 'worker-1f2eff4b02988242', 1704067287537, 'running', 4, NULL, NULL, NULL, NULL, false, 'in_step', '0', 'default', NULL, NULL, NULL, NULL, NULL, 2645618891467903164, NULL, NULL, NULL, 0, NULL, 335, 1704067227475, 1704067227527, NULL, NULL, NULL, NULL),
	(37, 'default', 'pending', 8879839689945352957, 8879839689945352957, 1, false, 0, NULL, NULL, NULL, 'pending', 1, NULL, NULL, NULL, NULL, false, 'plain', '0', 'default', NULL, NULL, NULL, NULL, NULL, 8879839689945352957, NULL, NULL, NULL, 0, NULL, 161, 1704067229697, 1704067229697, NULL, NULL, NULL, NULL),
	(38, 'default', 'delayed', 1168669927042114090, 1168669927042114090, 1, false, 0, NULL, NULL, NULL, 'pending', 1, NULL, NULL, NULL, NULL, false, 'plain', '0', 'default', 1704070829706, NULL, NULL, NULL, NULL, 1168669927042114090, NULL, NULL, NULL, 0, NULL, 97, 1704067229706, 1704067229706, NULL, NULL, NULL, NULL);
INSERT INTO event_store.inbox VALUES
	(14, '2c399cb85de924cf17af6803a9109f10', 1, 'early', 'k', '{"about":1,"close":2,"heard":3,"nonce":4,"release":5,"ending":6}', NULL, 1704067218498, false, NULL, NULL),
	(35, '305fe01566e85b53f41f1238596a04d3', 1, 'go', NULL, 'null', NULL, 1704067218567, true, 5, 1704067218567),
	(28, '556c7dfcd703d8ecf83efbb0f2ed909f', 1, 'go', NULL, '"to the child"', NULL, 1704067227213, true, 5, 1704067227213),
	(20, '397912f9d168e9914fd65cf37a5e066e', 1, 'go', NULL, 'null', NULL, 1704067227224, true, 9, 1704067227224),
	(10, '69783776a6f94557c65c85ff74ac7294', 1, 'go', NULL, '{"about":1,"close":2,"heard":3,"nonce":4,"release":5,"ending":6}', NULL, 1704067229709, true, 5, 1704067229709);
INSERT INTO event_store.nodes VALUES
	('retention.loom-dev', 'retention', '0.1.0', '{redrives}', 1704067224931),
	('timers.loom-dev', 'timers', '0.1.0', '{redrives}', 1704067225017),
	('supervisor.loom-dev', 'supervisor', '0.1.0', '{redrives}', 1704067225021),
	('event-store.loom-dev', 'event-store', '0.1.0', '{redrives}', 1704067225023);
INSERT INTO event_store.outbox OVERRIDING SYSTEM VALUE VALUES
	(74, 28, 'loom.notify-resume.v1', 'default/parent-not-resumed~conw73txaiz37qzu7sskvftcg7d', '{"namespace" : "default", "execution" : "parent-not-resumed~conw73txaiz37qzu7sskvftcg7d", "incarnation" : "8569246494021932952", "queue" : "default", "workflow" : "receives", "reason" : "send", "sequence" : 6}', NULL, 1704067227213, 0, NULL),
	(75, 20, 'loom.notify-resume.v1', 'default/left-children', '{"namespace" : "default", "execution" : "left-children", "incarnation" : "2165201984853504584", "queue" : "default", "workflow" : "leaves_children", "reason" : "send", "sequence" : 10}', NULL, 1704067227224, 0, NULL),
	(76, 28, 'loom.child-done.v1', 'default/parent-not-resumed', '{"namespace" : "default", "parent" : "parent-not-resumed", "parent_incarnation" : "7823889825277341885", "child_key" : "0/receives/0", "child" : "parent-not-resumed~conw73txaiz37qzu7sskvftcg7d", "child_incarnation" : "8569246494021932952", "status" : "completed", "sequence" : 9}', NULL, 1704067227310, 0, NULL),
	(77, 36, 'loom.notify-resume.v1', 'default/in-step', '{"namespace" : "default", "execution" : "in-step", "incarnation" : "2645618891467903164", "queue" : "default", "workflow" : "in_step", "reason" : "started", "sequence" : 1}', NULL, 1704067227475, 0, NULL),
	(78, 37, 'loom.notify-resume.v1', 'default/pending', '{"namespace" : "default", "execution" : "pending", "incarnation" : "8879839689945352957", "queue" : "default", "workflow" : "plain", "reason" : "started", "sequence" : 1}', NULL, 1704067229697, 0, NULL),
	(79, 38, 'loom.notify-resume.v1', 'default/delayed', '{"namespace" : "default", "execution" : "delayed", "incarnation" : "1168669927042114090", "queue" : "default", "workflow" : "plain", "reason" : "started", "sequence" : 1}', NULL, 1704067229706, 0, NULL),
	(80, 10, 'loom.notify-resume.v1', 'default/resumed', '{"namespace" : "default", "execution" : "resumed", "incarnation" : "4723670067207240236", "queue" : "default", "workflow" : "receives", "reason" : "send", "sequence" : 6}', NULL, 1704067229709, 0, NULL),
	(81, 24, 'loom.notify-resume.v1', 'default/cancel-requested', '{"namespace":"default","execution":"cancel-requested","incarnation":"3405308044868114069","queue":"default","workflow":"cleans_up","reason":"cancel","sequence":4}', NULL, 1704067229726, 0, NULL),
	(82, 40, 'loom.notify-resume.v1', 'default/evicted', '{"namespace" : "default", "execution" : "evicted", "incarnation" : "7394253791828564376", "queue" : "default", "workflow" : "plain", "reason" : "started", "sequence" : 1}', NULL, 1704067229790, 0, NULL),
	(83, 40, 'loom.notify-resume.v1', 'default/evicted', '{"namespace":"default","execution":"evicted","incarnation":"7394253791828564376","queue":"default","workflow":"plain","reason":"evicted","sequence":2}', NULL, 1704067229806, 0, NULL);
INSERT INTO event_store.pins VALUES
	(2, 'audit', 'needed', NULL);
INSERT INTO event_store.polls VALUES
	('default', 'default', 'retries@0', 'worker-9d71c9977e86571e', 1704067226267),
	('default', 'default', 'sleeps@0', 'worker-9d71c9977e86571e', 1704067226271),
	('default', 'default', 'receives@0', 'worker-9d71c9977e86571e', 1704067226271),
	('default', 'default', 'reads_late@0', 'worker-9d71c9977e86571e', 1704067226271),
	('default', 'default', 'awaits_child@0', 'worker-9d71c9977e86571e', 1704067226272),
	('default', 'default', 'gathers@0', 'worker-9d71c9977e86571e', 1704067226272),
	('default', 'default', 'races@0', 'worker-9d71c9977e86571e', 1704067226272),
	('default', 'default', 'attaches@0', 'worker-9d71c9977e86571e', 1704067226272),
	('default', 'default', 'leaves_children@0', 'worker-9d71c9977e86571e', 1704067226272),
	('default', 'default', 'continues@0', 'worker-9d71c9977e86571e', 1704067226272),
	('default', 'default', 'cleans_up@0', 'worker-9d71c9977e86571e', 1704067226273),
	('default', 'default', 'blocks@0', 'worker-9d71c9977e86571e', 1704067226273),
	('default', 'default', 'plain@0', 'worker-1f2eff4b02988242', 1704067228257),
	('default', 'default', 'fails@0', 'worker-1f2eff4b02988242', 1704067228260),
	('default', 'default', 'in_step@0', 'worker-1f2eff4b02988242', 1704067228260),
	('default', 'default', 'retries@0', 'worker-1f2eff4b02988242', 1704067228261),
	('default', 'default', 'sleeps@0', 'worker-1f2eff4b02988242', 1704067228261),
	('default', 'default', 'receives@0', 'worker-1f2eff4b02988242', 1704067228261),
	('default', 'default', 'reads_late@0', 'worker-1f2eff4b02988242', 1704067228262),
	('default', 'default', 'awaits_child@0', 'worker-1f2eff4b02988242', 1704067228262),
	('default', 'default', 'gathers@0', 'worker-1f2eff4b02988242', 1704067228263),
	('default', 'default', 'races@0', 'worker-1f2eff4b02988242', 1704067228263),
	('default', 'default', 'attaches@0', 'worker-1f2eff4b02988242', 1704067228263),
	('default', 'default', 'leaves_children@0', 'worker-1f2eff4b02988242', 1704067228264),
	('default', 'default', 'continues@0', 'worker-1f2eff4b02988242', 1704067228264),
	('default', 'default', 'cleans_up@0', 'worker-1f2eff4b02988242', 1704067228265),
	('default', 'default', 'blocks@0', 'worker-1f2eff4b02988242', 1704067228271),
	('default', 'default', 'plain@0', 'worker-9d71c9977e86571e', 1704067226262),
	('default', 'default', 'fails@0', 'worker-9d71c9977e86571e', 1704067226265),
	('default', 'default', 'in_step@0', 'worker-9d71c9977e86571e', 1704067226265);
INSERT INTO event_store.refusals VALUES
	(1, 40, 4294967297, 'events', 'stale', 4294967298, 1, 1704067229825, 1704067229825);
INSERT INTO event_store.store VALUES
	(true, 1, '{redrives}');
INSERT INTO loom.migrations VALUES
	('event_store', 1, '0001_heads_and_events', '5eab0d7a0b00755ab14f6c5b8513901dda72c59404321bc67cdb7491811e63b8', '2026-12-26 02:19:13.019317+00'),
	('event_store', 2, '0002_edges_and_inbox', 'da1414fc18930dc52c63ca27386ecdde3ab38c2e7e792aced2f5d9e9ea2ab22c', '2026-12-26 02:19:13.051773+00'),
	('event_store', 3, '0003_blobs', 'e6139a6cd15046de138681386560345d88ebf25596fc2d86571fd5b49b38dbd2', '2026-12-26 02:19:13.066083+00'),
	('event_store', 4, '0004_outbox', 'd1452ca3e8ec2dc581989a11faf173a4949d1471c34c4263580f6e579052b5c1', '2026-12-26 02:19:13.12695+00'),
	('event_store', 5, '0005_duties_namespaces_polls', '586586acf748ef00254e5c5fb929a56f5b639951e5f04e20704c3defecd5ccf0', '2026-12-26 02:19:13.153381+00'),
	('event_store', 6, '0006_restores', '2f2d03393824725a5e87d9af3baf1ea36a575078766226eca9b4ee4c43903780', '2026-12-26 02:19:13.176465+00'),
	('event_store', 7, '0007_dead_hints', 'b00a021ee300d8e2ee7f39b0bb20344806518845b743086700c12647f4161171', '2026-12-26 02:19:13.201248+00'),
	('event_store', 8, '0008_trace_context', '0c577d3f450e5816f8576eaf901fcd6374b03afc0e02d08178611f21c3da8aaf', '2026-12-26 02:19:13.213186+00'),
	('event_store', 9, '0009_nodes', '7e137f71c35eb4ec7f6043d8c06e7614d84b2fd3fe33b1ad375d8dcc59495318', '2026-12-26 02:19:13.231851+00'),
	('timers', 1, '0001_timers', '493c3283971594887fce4dcad86c8297bf0a8fe56d6aeb395f33dbccac0afdcf', '2026-12-26 02:19:13.30108+00'),
	('timers', 2, '0002_trace_context', '568f6e41bfe80852a5ca66aad7a63681fb4d1102653f4e0042d7687c5daae59f', '2026-12-26 02:19:13.312331+00'),
	('retention', 1, '0001_policies_sweeps_archives', 'a2e3d6aa3592591d8f3fed74c3c615c1963b3b7aa5dd4ec12f85df1057fbbb6f', '2026-12-26 02:19:13.324242+00');
INSERT INTO retention.archives VALUES
	(1244519289623299049, 'default', 'archived', 6, 1704067211541, '{"format":1,"namespace":"default","execution_id":"archived","incarnation":"1244519289623299049","ending":"completed","last_seq":6,"events":6,"edges":0,"messages":0,"bytes":796,"sha256":"60e9f49d8b69aedd3808b346ce7c70cef6a3d8ae4ec5d1d41812ceff10e20f87","archived_at":1704067211541,"file":"49/1244519289623299049.jsonl.zst"}');
INSERT INTO retention.policies VALUES
	('default', '{"completed":null,"failed":null,"cancelled":null,"continued":null}');
INSERT INTO retention.sweeps VALUES
	(1704067209799, false, '{"started_at":1704067209799,"dry_run":false,"finished":true,"counts":{},"items":[]}'),
	(1704067211541, false, '{"started_at":1704067211541,"dry_run":false,"finished":true,"counts":{"deleted":1},"items":[{"execution":{"namespace":"default","execution_id":"archived","incarnation":"1244519289623299049"},"ending":"completed","fate":"deleted","why":"archived"}]}');
INSERT INTO timers.timers VALUES
	('default', 'retrying', 7180285551550369105, 6, '0/flaky/0', 'wake', 1704070812897, 0, NULL, 0, NULL, 1704067213711),
	('default', 'sleeping', 6854934668977027506, 8, '0/sleep/0', 'wake', 1704070814315, 0, NULL, 0, NULL, 1704067214539),
	('default', 'timing-out', 9047749847951907429, 4, '0/go~timeout/0', 'wake', 1704070814409, 0, NULL, 0, NULL, 1704067214810),
	('default', 'sleeping-long', 8401745012085356534, 8, '0/sleep/0', 'wake', 4542307214778, 0, NULL, 0, NULL, 1704067215101),
	('default', 'gathering~cequcoavoggtg7ekzmva7pnmxe6', 382319549492006443, 8, '0/sleep/0', 'wake', 1704070818247, 0, NULL, 0, NULL, 1704067218287),
	('default', 'continued~ckn6i5at7thyvcohrhzdnw7xttz', 9098941436479401392, 8, '0/sleep/0', 'wake', 1704070818274, 0, NULL, 0, NULL, 1704067218313),
	('default', 'cleaning-up', 6351586659032518536, 7, '0/sleep/0', 'wake', 1704070819417, 0, NULL, 0, NULL, 1704067219451);
SELECT pg_catalog.setval('event_store.edges_edge_seq', 11, true);
SELECT pg_catalog.setval('event_store.heads_head_seq', 40, true);
SELECT pg_catalog.setval('event_store.outbox_id_seq', 83, true);
SELECT pg_catalog.setval('event_store.refusals_refusal_seq', 1, true);
ALTER TABLE ONLY event_store.blobs
    ADD CONSTRAINT blobs_pkey PRIMARY KEY (head, ref);
ALTER TABLE ONLY event_store.duties
    ADD CONSTRAINT duties_pkey PRIMARY KEY (name);
ALTER TABLE ONLY event_store.edges
    ADD CONSTRAINT edges_parent_head_parent_incarnation_child_key_key UNIQUE (parent_head, parent_incarnation, child_key);
ALTER TABLE ONLY event_store.edges
    ADD CONSTRAINT edges_pkey PRIMARY KEY (edge);
ALTER TABLE ONLY event_store.events
    ADD CONSTRAINT events_pkey PRIMARY KEY (head, seq);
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
ALTER TABLE ONLY event_store.metas
    ADD CONSTRAINT metas_pkey PRIMARY KEY (head);
ALTER TABLE ONLY event_store.namespaces
    ADD CONSTRAINT namespaces_pkey PRIMARY KEY (name);
ALTER TABLE ONLY event_store.nodes
    ADD CONSTRAINT nodes_pkey PRIMARY KEY (instance);
ALTER TABLE ONLY event_store.outbox
    ADD CONSTRAINT outbox_pkey PRIMARY KEY (id);
ALTER TABLE ONLY event_store.pins
    ADD CONSTRAINT pins_pkey PRIMARY KEY (head, owner);
ALTER TABLE ONLY event_store.polls
    ADD CONSTRAINT polls_pkey PRIMARY KEY (namespace, queue, workflow, worker);
ALTER TABLE ONLY event_store.queues
    ADD CONSTRAINT queues_pkey PRIMARY KEY (namespace, name);
ALTER TABLE ONLY event_store.refusals
    ADD CONSTRAINT refusals_pkey PRIMARY KEY (head, token, surface);
ALTER TABLE ONLY event_store.restores
    ADD CONSTRAINT restores_pkey PRIMARY KEY (epoch);
ALTER TABLE ONLY event_store.store
    ADD CONSTRAINT store_pkey PRIMARY KEY (one);
ALTER TABLE ONLY loom.migrations
    ADD CONSTRAINT migrations_pkey PRIMARY KEY (schema, number);
ALTER TABLE ONLY retention.archives
    ADD CONSTRAINT archives_pkey PRIMARY KEY (incarnation);
ALTER TABLE ONLY retention.policies
    ADD CONSTRAINT policies_pkey PRIMARY KEY (namespace);
ALTER TABLE ONLY timers.timers
    ADD CONSTRAINT timers_pkey PRIMARY KEY (namespace, execution_id, incarnation, park_seq, wait_id, kind);
CREATE INDEX edges_by_child ON event_store.edges USING btree (child_incarnation, child_namespace, child_id, edge);
CREATE INDEX edges_closing ON event_store.edges USING btree (parent_head, child_incarnation) WHERE ((status = 'open'::text) AND (close <> 'abandon'::text));
CREATE INDEX edges_ended ON event_store.edges USING btree (parent_head, parent_incarnation) WHERE ((status <> 'open'::text) AND (consumed_at_seq IS NULL) AND (NOT released));
CREATE INDEX edges_in_order ON event_store.edges USING btree (parent_head, parent_incarnation, edge);
CREATE INDEX edges_open ON event_store.edges USING btree (parent_head, parent_incarnation) WHERE (status = 'open'::text);
CREATE UNIQUE INDEX events_answer_once ON event_store.events USING btree (head, answers_park) WHERE (answers_park IS NOT NULL);
CREATE UNIQUE INDEX events_batch_once ON event_store.events USING btree (head, batch_id) WHERE (batch_id IS NOT NULL);
CREATE UNIQUE INDEX events_end_once ON event_store.events USING btree (head) WHERE (kind = ANY (ARRAY['EXECUTION_COMPLETED'::text, 'EXECUTION_FAILED'::text, 'EXECUTION_CANCELLED'::text, 'EXECUTION_CONTINUED'::text]));
CREATE INDEX heads_awaiting_children ON event_store.heads USING btree (head) WHERE ((status = 'parked'::text) AND (waits @? '$[*]?(exists (@."child") || exists (@."group"))'::jsonpath));
CREATE INDEX heads_cancels ON event_store.heads USING btree (cancel_deadline, head) WHERE ((status = ANY (ARRAY['pending'::text, 'running'::text, 'parked'::text])) AND (cancel_deadline IS NOT NULL));
CREATE INDEX heads_deadlines ON event_store.heads USING btree (deadline_at, head) WHERE ((status = ANY (ARRAY['pending'::text, 'running'::text, 'parked'::text])) AND (deadline_at IS NOT NULL) AND (cancel_requested_at IS NULL));
CREATE INDEX heads_ended ON event_store.heads USING btree (namespace, ended_at, head) WHERE (ended_at IS NOT NULL);
CREATE INDEX heads_granted ON event_store.heads USING btree (grant_hash) WHERE (grant_hash IS NOT NULL);
CREATE INDEX heads_listed ON event_store.heads USING btree (namespace, head);
CREATE INDEX heads_overdue ON event_store.heads USING btree (wake_at, head) WHERE ((status = 'parked'::text) AND (wake_at IS NOT NULL));
CREATE INDEX heads_runnable ON event_store.heads USING btree (namespace, queue, status_at, head) WHERE ((status = ANY (ARRAY['pending'::text, 'running'::text])) AND (queue IS NOT NULL));
CREATE UNIQUE INDEX inbox_in_order ON event_store.inbox USING btree (head, inbox_seq);
CREATE INDEX inbox_waiting ON event_store.inbox USING btree (head, name, inbox_seq) WHERE (consumed_at_seq IS NULL);
CREATE INDEX outbox_by_head ON event_store.outbox USING btree (head);
CREATE INDEX archives_by_id ON retention.archives USING btree (namespace, execution_id);
CREATE INDEX sweeps_by_time ON retention.sweeps USING btree (started_at);
CREATE INDEX timers_by_time ON timers.timers USING btree (wake_at, kind);
GRANT USAGE ON SCHEMA event_store TO loom_app;
GRANT USAGE ON SCHEMA loom TO loom_app;
GRANT USAGE ON SCHEMA retention TO loom_app;
GRANT USAGE ON SCHEMA timers TO loom_app;
GRANT SELECT ON TABLE event_store.heads TO loom_app;
GRANT UPDATE(created_at) ON TABLE event_store.heads TO loom_app;
REVOKE ALL ON FUNCTION event_store.acquire_if_parked_v1(p_namespace text, p_execution_id text, p_incarnation bigint, p_park_seq bigint, p_token bigint, p_grant_hash text, p_owner text, p_ttl_ms bigint) FROM PUBLIC;
GRANT ALL ON FUNCTION event_store.acquire_if_parked_v1(p_namespace text, p_execution_id text, p_incarnation bigint, p_park_seq bigint, p_token bigint, p_grant_hash text, p_owner text, p_ttl_ms bigint) TO loom_app;
REVOKE ALL ON FUNCTION event_store.append_v1(p_namespace text, p_execution_id text, p_incarnation bigint, p_token bigint, p_grant_hash text, p_kinds text[], p_payloads text[], p_positions bigint[], p_kernels boolean[], p_batch_id text, p_digest text, p_expected_seq bigint, p_first_position bigint, p_last_position bigint, p_late boolean, p_completes boolean, p_work integer, p_room bigint, p_bytes bigint, p_ending text, p_result text, p_result_digest text, p_traceparent text) FROM PUBLIC;
GRANT ALL ON FUNCTION event_store.append_v1(p_namespace text, p_execution_id text, p_incarnation bigint, p_token bigint, p_grant_hash text, p_kinds text[], p_payloads text[], p_positions bigint[], p_kernels boolean[], p_batch_id text, p_digest text, p_expected_seq bigint, p_first_position bigint, p_last_position bigint, p_late boolean, p_completes boolean, p_work integer, p_room bigint, p_bytes bigint, p_ending text, p_result text, p_result_digest text, p_traceparent text) TO loom_app;
REVOKE ALL ON FUNCTION event_store.apply_change_v1(writes jsonb, at bigint) FROM PUBLIC;
GRANT ALL ON FUNCTION event_store.apply_change_v1(writes jsonb, at bigint) TO loom_app;
REVOKE ALL ON FUNCTION event_store.check_isolation() FROM PUBLIC;
GRANT ALL ON FUNCTION event_store.check_isolation() TO loom_app;
REVOKE ALL ON FUNCTION event_store.claim_v1(p_namespace text, p_execution_id text, p_incarnation bigint, p_token bigint, p_grant_hash text, p_owner text, p_ttl_ms bigint, p_fruitless integer, p_base_ms bigint, p_cap_ms bigint) FROM PUBLIC;
GRANT ALL ON FUNCTION event_store.claim_v1(p_namespace text, p_execution_id text, p_incarnation bigint, p_token bigint, p_grant_hash text, p_owner text, p_ttl_ms bigint, p_fruitless integer, p_base_ms bigint, p_cap_ms bigint) TO loom_app;
REVOKE ALL ON FUNCTION event_store.claims_v1(p_namespace text, p_queue text, p_workflows text[], p_max integer, p_grant_hash text, p_owner text, p_ttl_ms bigint, p_fruitless integer, p_base_ms bigint, p_cap_ms bigint) FROM PUBLIC;
GRANT ALL ON FUNCTION event_store.claims_v1(p_namespace text, p_queue text, p_workflows text[], p_max integer, p_grant_hash text, p_owner text, p_ttl_ms bigint, p_fruitless integer, p_base_ms bigint, p_cap_ms bigint) TO loom_app;
REVOKE ALL ON FUNCTION event_store.end_edges(h event_store.heads, p_ending text, p_result text, at bigint, p_traceparent text) FROM PUBLIC;
GRANT ALL ON FUNCTION event_store.end_edges(h event_store.heads, p_ending text, p_result text, at bigint, p_traceparent text) TO loom_app;
REVOKE ALL ON FUNCTION event_store.epoch() FROM PUBLIC;
GRANT ALL ON FUNCTION event_store.epoch() TO loom_app;
REVOKE ALL ON FUNCTION event_store.hint_parked(h event_store.heads, wait_kinds text[], at bigint, p_traceparent text) FROM PUBLIC;
GRANT ALL ON FUNCTION event_store.hint_parked(h event_store.heads, wait_kinds text[], at bigint, p_traceparent text) TO loom_app;
REVOKE ALL ON FUNCTION event_store.hint_runnable(h event_store.heads, reason text, at bigint, p_traceparent text) FROM PUBLIC;
GRANT ALL ON FUNCTION event_store.hint_runnable(h event_store.heads, reason text, at bigint, p_traceparent text) TO loom_app;
REVOKE ALL ON FUNCTION event_store.instant() FROM PUBLIC;
GRANT ALL ON FUNCTION event_store.instant() TO loom_app;
REVOKE ALL ON FUNCTION event_store.is_met(h event_store.heads, wait jsonb, members text[], p_keys text[]) FROM PUBLIC;
GRANT ALL ON FUNCTION event_store.is_met(h event_store.heads, wait jsonb, members text[], p_keys text[]) TO loom_app;
REVOKE ALL ON FUNCTION event_store.next_token(token bigint) FROM PUBLIC;
GRANT ALL ON FUNCTION event_store.next_token(token bigint) TO loom_app;
REVOKE ALL ON FUNCTION event_store.park_v1(p_namespace text, p_execution_id text, p_incarnation bigint, p_token bigint, p_grant_hash text, p_waits text[], p_delays bigint[], p_kinds text[], p_keys text[], p_names text[], p_message_keys text[], p_heard bigint, p_batch_id text, p_digest text, p_room bigint, p_traceparent text) FROM PUBLIC;
GRANT ALL ON FUNCTION event_store.park_v1(p_namespace text, p_execution_id text, p_incarnation bigint, p_token bigint, p_grant_hash text, p_waits text[], p_delays bigint[], p_kinds text[], p_keys text[], p_names text[], p_message_keys text[], p_heard bigint, p_batch_id text, p_digest text, p_room bigint, p_traceparent text) TO loom_app;
REVOKE ALL ON FUNCTION event_store.record_grant(h event_store.heads, rule text, at bigint) FROM PUBLIC;
GRANT ALL ON FUNCTION event_store.record_grant(h event_store.heads, rule text, at bigint) TO loom_app;
REVOKE ALL ON FUNCTION event_store.release_v1(p_namespace text, p_execution_id text, p_incarnation bigint, p_token bigint, p_grant_hash text, p_delay_ms bigint, p_traceparent text) FROM PUBLIC;
GRANT ALL ON FUNCTION event_store.release_v1(p_namespace text, p_execution_id text, p_incarnation bigint, p_token bigint, p_grant_hash text, p_delay_ms bigint, p_traceparent text) TO loom_app;
REVOKE ALL ON FUNCTION event_store.renew_v1(p_namespace text, p_execution_id text, p_incarnation bigint, p_token bigint, p_grant_hash text, p_ttl_ms bigint) FROM PUBLIC;
GRANT ALL ON FUNCTION event_store.renew_v1(p_namespace text, p_execution_id text, p_incarnation bigint, p_token bigint, p_grant_hash text, p_ttl_ms bigint) TO loom_app;
REVOKE ALL ON FUNCTION event_store.resume_v1(p_namespace text, p_execution_id text, p_incarnation bigint, p_park_seq bigint, p_wait text, p_keys text[], p_token bigint, p_grant_hash text, p_batch_id text, p_digest text, p_traceparent text) FROM PUBLIC;
GRANT ALL ON FUNCTION event_store.resume_v1(p_namespace text, p_execution_id text, p_incarnation bigint, p_park_seq bigint, p_wait text, p_keys text[], p_token bigint, p_grant_hash text, p_batch_id text, p_digest text, p_traceparent text) TO loom_app;
REVOKE ALL ON FUNCTION event_store.send_v1(p_namespace text, p_execution_id text, p_chain bigint, p_message_id text, p_name text, p_key text, p_payload text, p_sender_namespace text, p_sender_id text, p_sender_incarnation bigint, p_sender_token bigint, p_sender_hash text, p_waiting_max bigint, p_traceparent text) FROM PUBLIC;
GRANT ALL ON FUNCTION event_store.send_v1(p_namespace text, p_execution_id text, p_chain bigint, p_message_id text, p_name text, p_key text, p_payload text, p_sender_namespace text, p_sender_id text, p_sender_incarnation bigint, p_sender_token bigint, p_sender_hash text, p_waiting_max bigint, p_traceparent text) TO loom_app;
REVOKE ALL ON FUNCTION event_store.start_v1(p_namespace text, p_execution_id text, p_incarnation bigint, p_workflow text, p_code_version text, p_queue text, p_payload text, p_delay_ms bigint, p_timeout_ms bigint, p_batch_id text, p_digest text, p_traceparent text) FROM PUBLIC;
GRANT ALL ON FUNCTION event_store.start_v1(p_namespace text, p_execution_id text, p_incarnation bigint, p_workflow text, p_code_version text, p_queue text, p_payload text, p_delay_ms bigint, p_timeout_ms bigint, p_batch_id text, p_digest text, p_traceparent text) TO loom_app;
REVOKE ALL ON FUNCTION event_store.what_waits(h event_store.heads, OUT messages boolean, OUT outcomes boolean) FROM PUBLIC;
GRANT ALL ON FUNCTION event_store.what_waits(h event_store.heads, OUT messages boolean, OUT outcomes boolean) TO loom_app;
GRANT ALL ON FUNCTION timers.loom_now() TO loom_app;
GRANT SELECT ON TABLE event_store.blobs TO loom_app;
GRANT SELECT,INSERT,UPDATE ON TABLE event_store.duties TO loom_app;
GRANT SELECT ON TABLE event_store.edges TO loom_app;
GRANT UPDATE(scope) ON TABLE event_store.edges TO loom_app;
GRANT USAGE ON SEQUENCE event_store.edges_edge_seq TO loom_app;
GRANT SELECT ON TABLE event_store.events TO loom_app;
GRANT SELECT ON TABLE event_store.grants TO loom_app;
GRANT USAGE ON SEQUENCE event_store.heads_head_seq TO loom_app;
GRANT SELECT ON TABLE event_store.inbox TO loom_app;
GRANT SELECT ON TABLE event_store.metas TO loom_app;
GRANT SELECT ON TABLE event_store.namespaces TO loom_app;
GRANT SELECT ON TABLE event_store.nodes TO loom_app;
GRANT SELECT,DELETE ON TABLE event_store.outbox TO loom_app;
GRANT UPDATE(attempts) ON TABLE event_store.outbox TO loom_app;
GRANT UPDATE(dead_at) ON TABLE event_store.outbox TO loom_app;
GRANT USAGE ON SEQUENCE event_store.outbox_id_seq TO loom_app;
GRANT SELECT ON TABLE event_store.pins TO loom_app;
GRANT SELECT,INSERT,DELETE,UPDATE ON TABLE event_store.polls TO loom_app;
GRANT SELECT ON TABLE event_store.queues TO loom_app;
GRANT SELECT,INSERT,DELETE,UPDATE ON TABLE event_store.refusals TO loom_app;
GRANT USAGE ON SEQUENCE event_store.refusals_refusal_seq TO loom_app;
GRANT SELECT ON TABLE event_store.restores TO loom_app;
GRANT SELECT ON TABLE event_store.store TO loom_app;
GRANT UPDATE(one) ON TABLE event_store.store TO loom_app;
GRANT SELECT ON TABLE loom.migrations TO loom_app;
GRANT SELECT,INSERT,DELETE,UPDATE ON TABLE retention.archives TO loom_app;
GRANT SELECT,INSERT,DELETE,UPDATE ON TABLE retention.policies TO loom_app;
GRANT SELECT,INSERT,DELETE,UPDATE ON TABLE retention.sweeps TO loom_app;
GRANT SELECT,INSERT,DELETE,UPDATE ON TABLE timers.timers TO loom_app;
