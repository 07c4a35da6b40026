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
    CONSTRAINT heads_check CHECK ((park_seq <= last_seq)),
    CONSTRAINT heads_status_check CHECK ((status = ANY (ARRAY['pending'::text, 'running'::text, 'parked'::text, 'completed'::text, 'failed'::text, 'cancelled'::text, 'continued'::text, 'deleted'::text])))
)
WITH (fillfactor='50', autovacuum_vacuum_scale_factor='0.02', autovacuum_analyze_scale_factor='0.02');
CREATE FUNCTION event_store.acquire_if_parked_v1(p_namespace text, p_execution_id text, p_incarnation bigint, p_park_seq bigint, p_token bigint, p_grant_hash text, p_owner text, p_ttl_ms bigint) RETURNS SETOF event_store.heads
    LANGUAGE plpgsql SECURITY DEFINER
    SET search_path TO 'event_store', 'pg_temp'
    SET plan_cache_mode TO 'force_generic_plan'
    AS $$
DECLARE
    h heads;
BEGIN
    PERFORM check_isolation();
    UPDATE heads SET
        token = next_token(token), grant_hash = p_grant_hash, owner = p_owner, lease_until = instant() + p_ttl_ms,
        lease_ms = p_ttl_ms,
        unfenced = false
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
CREATE FUNCTION event_store.append_v1(p_namespace text, p_execution_id text, p_incarnation bigint, p_token bigint, p_grant_hash text, p_kinds text[], p_payloads text[], p_positions bigint[], p_kernels boolean[], p_batch_id text, p_digest text, p_expected_seq bigint, p_first_position bigint, p_last_position bigint, p_late boolean, p_completes boolean, p_work integer, p_room bigint, p_bytes bigint, p_final_status text, p_result text, p_result_digest text, p_traceparent text DEFAULT NULL::text) RETURNS TABLE(first_seq bigint, last_seq bigint, messages boolean, outcomes boolean, cancel_seq bigint)
    LANGUAGE plpgsql SECURITY DEFINER
    SET search_path TO 'event_store', 'pg_temp'
    SET plan_cache_mode TO 'force_generic_plan'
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
        claims_without_progress = CASE WHEN p_completes THEN 0 ELSE claims_without_progress END,
        failures = CASE WHEN p_completes THEN 0 ELSE failures END,
        failure = CASE WHEN p_completes THEN NULL ELSE failure END,
        quarantined_at = CASE WHEN p_completes THEN NULL ELSE quarantined_at END,
        not_before = CASE WHEN p_final_status IS NULL THEN not_before END,
        status = CASE WHEN p_final_status IS NOT NULL THEN p_final_status WHEN status = 'pending' THEN 'running' ELSE status END,
        status_at = CASE WHEN p_final_status IS NOT NULL OR status = 'pending' THEN instant() ELSE status_at END,
        owner = CASE WHEN p_final_status IS NULL THEN owner END,
        grant_hash = CASE WHEN p_final_status IS NULL THEN grant_hash END,
        lease_until = CASE WHEN p_final_status IS NULL THEN lease_until END,
        cancel_deadline = CASE WHEN p_final_status IS NULL THEN cancel_deadline END,
        unknown_tail = unknown_tail AND p_final_status IS NULL,
        final_status = p_final_status,
        ended_at = CASE WHEN p_final_status IS NOT NULL THEN instant() END,
        result_digest = p_result_digest
     WHERE namespace = p_namespace AND execution_id = p_execution_id
       AND (p_incarnation IS NULL OR incarnation = p_incarnation)
       AND CASE WHEN p_token IS NULL THEN unfenced ELSE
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
    IF p_final_status IS NOT NULL THEN
        PERFORM end_edges(h, p_final_status, p_result, h.ended_at, p_traceparent);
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
        WHEN 'head' THEN -- older versions don't send these columns: keep their values, except in a tombstone
            new_row := coalesce(
                (SELECT jsonb_build_object(
                            'replay', replay, 'note', note, 'failures', failures, 'failure', failure,
                            'quarantined_at', quarantined_at, 'lease_ms', lease_ms, 'delay_ms', delay_ms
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
                final_status, result_digest, traceparent, replay, note, failures, failure, quarantined_at,
                lease_ms, delay_ms
            ) = (
                excluded.namespace, excluded.execution_id, excluded.incarnation, excluded.chain, excluded.link,
                excluded.unfenced, excluded.token, excluded.grant_hash, excluded.owner, excluded.lease_until,
                excluded.status, excluded.last_seq, excluded.last_position, excluded.park_seq, excluded.waits,
                excluded.wake_at, excluded.unknown_tail, excluded.workflow, excluded.code_version, excluded.queue,
                excluded.not_before, excluded.deadline_at, excluded.parent_head, excluded.parent_incarnation,
                excluded.parent_key, excluded.root, excluded.cancel_requested_at, excluded.cancel_seq,
                excluded.cancel_deadline, excluded.claims_without_progress, excluded.archived_seq, excluded.log_bytes,
                excluded.created_at, excluded.status_at, excluded.ended_at, excluded.final_status, excluded.result_digest,
                excluded.traceparent, excluded.replay, excluded.note, excluded.failures, excluded.failure,
                excluded.quarantined_at, excluded.lease_ms, excluded.delay_ms
            );
            IF new_row->>'status' IN ('completed', 'failed', 'cancelled', 'continued') THEN
                PERFORM orphan_edges((new_row->>'head')::bigint, (new_row->>'incarnation')::bigint);
            END IF;
        WHEN 'events' THEN
            INSERT INTO events SELECT * FROM jsonb_populate_recordset(NULL::events, item->'rows');
        WHEN 'edge' THEN
            INSERT INTO edges (
                parent_head, parent_incarnation, child_key, child_namespace, child_id, child_incarnation, status,
                outcome, on_parent_close, scope, ignored, consumed_at_seq, workflow, input_digest, judged
            ) SELECT
                heads.head, given.parent_incarnation, given.child_key, given.child_namespace, given.child_id,
                given.child_incarnation, given.status, given.outcome, given.on_parent_close, given.scope, given.ignored,
                given.consumed_at_seq, given.workflow, given.input_digest,
                coalesce(given.judged, false) -- older versions don't send it
              FROM jsonb_populate_record(NULL::edges, new_row) AS given
              JOIN heads ON heads.incarnation = given.parent_incarnation
            ON CONFLICT (parent_head, parent_incarnation, child_key) DO UPDATE SET (
                child_namespace, child_id, child_incarnation, status, outcome, on_parent_close, scope, ignored, consumed_at_seq,
                judged
            ) = (
                excluded.child_namespace, excluded.child_id, excluded.child_incarnation, excluded.status,
                excluded.outcome, excluded.on_parent_close, excluded.scope, excluded.ignored, excluded.consumed_at_seq,
                excluded.judged
            );
        WHEN 'move_edge' THEN -- in place: the row keeps its id, by which the end of the child finds and locks it
            UPDATE edges SET orphaned = false, (parent_head, parent_incarnation) = (
                SELECT head, incarnation FROM heads WHERE incarnation = (new_row->>'to')::bigint
            )
             WHERE child_key = new_row->>'child_key' AND parent_incarnation = (new_row->>'parent_incarnation')::bigint
               AND parent_head = (
                SELECT head FROM heads WHERE incarnation = (new_row->>'parent_incarnation')::bigint
             );
        WHEN 'move_messages' THEN -- unread messages and those consumed since; the others stay with their log
            UPDATE inbox SET head = (new_row->>'to')::bigint
             WHERE head = (new_row->>'head')::bigint
               AND (consumed_at_seq IS NULL OR consumed_at >= (new_row->>'consumed_since')::bigint);
            INSERT INTO value_uses (head, namespace, digest) -- of the messages that have moved
            SELECT (new_row->>'to')::bigint, namespace, digest FROM value_uses AS used
             WHERE head = (new_row->>'head')::bigint AND EXISTS (
                SELECT 1 FROM inbox WHERE head = (new_row->>'to')::bigint AND strpos(payload, used.digest) > 0
             )
            ON CONFLICT DO NOTHING;
        WHEN 'message' THEN
            INSERT INTO inbox SELECT * FROM jsonb_populate_record(NULL::inbox, new_row)
            ON CONFLICT (head, message_id) DO UPDATE SET (resumed, consumed_at_seq, consumed_at)
                = (excluded.resumed, excluded.consumed_at_seq, excluded.consumed_at);
        WHEN 'meta' THEN
            INSERT INTO metas SELECT * FROM jsonb_populate_record(NULL::metas, new_row)
            ON CONFLICT (head) DO UPDATE SET (version, fence, meta, name, tags, state) = (
                excluded.version, excluded.fence, excluded.meta, excluded.name, excluded.tags, excluded.state
            );
        WHEN 'report' THEN
            DELETE FROM reports
             WHERE head = (new_row->>'head')::bigint AND step = new_row->>'step' AND start >= (new_row->>'start')::bigint;
            INSERT INTO reports (head, step, start, values, fence)
            SELECT head, step, start, values, fence FROM jsonb_populate_record(NULL::reports, new_row);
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
            UPDATE large_values SET unused_since = NULL
             WHERE unused_since IS NOT NULL AND namespace = new_row->>'namespace' AND digest IN (
                SELECT jsonb_array_elements_text(new_row->'digests')
             );
        WHEN 'forget_values' THEN -- a limited number at a time
            DELETE FROM large_values WHERE (namespace, digest) IN (
                SELECT namespace, digest FROM large_values WHERE unused_since < (new_row->>'before')::bigint
                 ORDER BY unused_since LIMIT 100 FOR UPDATE SKIP LOCKED
            );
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
            DELETE FROM reports WHERE head = (new_row->>'head')::bigint;
            PERFORM remove_value_uses((new_row->>'head')::bigint, at);
            DELETE FROM inbox WHERE head = (new_row->>'head')::bigint;
            DELETE FROM grants WHERE head = (new_row->>'head')::bigint;
            DELETE FROM refusals WHERE head = (new_row->>'head')::bigint;
            DELETE FROM pins WHERE head = (new_row->>'head')::bigint;
            DELETE FROM edges WHERE parent_head = (new_row->>'head')::bigint
               AND parent_incarnation = (new_row->>'parent_incarnation')::bigint;
        WHEN 'leader_lease' THEN
            INSERT INTO leader_leases SELECT * FROM jsonb_populate_record(NULL::leader_leases, new_row)
            ON CONFLICT (name) DO UPDATE SET (owner, term, until, last_run, ttl_ms)
                = (excluded.owner, excluded.term, excluded.until, excluded.last_run, excluded.ttl_ms);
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
                     ORDER BY status_at LIMIT 100 FOR UPDATE SKIP LOCKED
                ) RETURNING head
            )
            DELETE FROM refusals WHERE head IN (SELECT head FROM forgotten);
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
CREATE FUNCTION event_store.claim_v1(p_namespace text, p_execution_id text, p_incarnation bigint, p_token bigint, p_grant_hash text, p_owner text, p_ttl_ms bigint) RETURNS SETOF event_store.heads
    LANGUAGE plpgsql SECURITY DEFINER
    SET search_path TO 'event_store', 'pg_temp'
    SET plan_cache_mode TO 'force_generic_plan'
    AS $$
DECLARE
    h heads;
BEGIN
    PERFORM check_isolation();
    UPDATE heads SET
        token = next_token(token), grant_hash = p_grant_hash, owner = p_owner, lease_until = instant() + p_ttl_ms,
        lease_ms = p_ttl_ms,
        unfenced = false, status = 'running',
        status_at = CASE WHEN status = 'running' THEN status_at ELSE instant() END,
        claims_without_progress = claims_without_progress + 1, not_before = NULL
     WHERE namespace = p_namespace AND execution_id = p_execution_id
       AND (p_incarnation IS NULL OR incarnation = p_incarnation)
       AND token = p_token AND status IN ('pending', 'running') AND NOT unknown_tail AND grant_hash IS NULL
       AND (not_before IS NULL OR not_before <= instant())
    RETURNING * INTO h;
    IF FOUND THEN
        PERFORM record_grant(h, 'claim', h.lease_until - p_ttl_ms);
        RETURN NEXT h;
    END IF;
END
$$;
CREATE FUNCTION event_store.claims_v1(p_namespace text, p_queue text, p_workflows text[], p_max integer, p_grant_hash text, p_owner text, p_ttl_ms bigint, p_replay integer DEFAULT NULL::integer, p_quarantined boolean DEFAULT false) RETURNS SETOF event_store.heads
    LANGUAGE plpgsql SECURITY DEFINER
    SET search_path TO 'event_store', 'pg_temp'
    SET plan_cache_mode TO 'force_generic_plan'
    AS $$
DECLARE
    h heads;
    seen record;
    now bigint;
    seen_at bigint := 0; -- the last candidate read is (seen_at, seen_head)
    seen_head bigint := 0;
    looked integer;
    claimed integer := 0;
BEGIN
    PERFORM check_isolation();
    PERFORM pg_advisory_xact_lock(hashtextextended(p_grant_hash, 0));
    now := instant();
    RETURN QUERY SELECT * FROM heads
     WHERE grant_hash = p_grant_hash AND namespace = p_namespace AND queue = p_queue AND status = 'running'
       AND lease_until > now AND token >= epoch() << 32
     ORDER BY head;
    IF FOUND THEN
        RETURN;
    END IF;
    LOOP
        looked := 0;
        FOR seen IN
            SELECT candidate.* FROM unnest(p_workflows) AS named (workflow)
             CROSS JOIN (VALUES (0, 9223372036854775807), (1, now)) AS kind (delayed, latest)
             CROSS JOIN LATERAL (
                SELECT coalesce(not_before, created_at) AS at, head, incarnation, token FROM heads
                 WHERE namespace = p_namespace AND queue = p_queue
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
             ORDER BY at, head LIMIT p_max
        LOOP
            looked := looked + 1;
            seen_at := seen.at;
            seen_head := seen.head;
            UPDATE heads SET
                token = next_token(token), grant_hash = p_grant_hash, owner = p_owner, lease_until = now + p_ttl_ms,
                lease_ms = p_ttl_ms,
                status = 'running', status_at = CASE WHEN status = 'running' THEN status_at ELSE now END,
                claims_without_progress = claims_without_progress + 1, not_before = NULL
             WHERE head = (
                SELECT head FROM heads
                 WHERE head = seen.head AND incarnation = seen.incarnation AND token = seen.token
                   AND status IN ('pending', 'running') AND grant_hash IS NULL
                   FOR UPDATE SKIP LOCKED
             )
            RETURNING * INTO h;
            IF FOUND THEN
                PERFORM record_grant(h, 'claim', now);
                RETURN NEXT h;
                claimed := claimed + 1;
            END IF;
            EXIT WHEN claimed = p_max;
        END LOOP;
        EXIT WHEN claimed = p_max OR looked < p_max;
    END LOOP;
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
    CONSTRAINT edges_status_check CHECK ((status = ANY (ARRAY['open'::text, 'completed'::text, 'failed'::text, 'cancelled'::text, 'removed'::text])))
);
CREATE FUNCTION event_store.edges_v1(p_parents bigint[], p_keys text[]) RETURNS SETOF event_store.edges
    LANGUAGE sql STABLE
    SET search_path TO 'event_store', 'pg_temp'
    AS $$
    SELECT edge.*
      FROM unnest(p_parents, p_keys) AS wanted (parent, key)
      JOIN heads ON heads.incarnation = wanted.parent
     CROSS JOIN LATERAL (
        SELECT * FROM edges
         WHERE parent_head = heads.head AND parent_incarnation = heads.incarnation
           AND child_key >= wanted.key COLLATE "C"
         ORDER BY child_key LIMIT 1
     ) AS edge
     WHERE edge.child_key = wanted.key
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
CREATE FUNCTION event_store.epoch() RETURNS bigint
    LANGUAGE plpgsql
    AS $$
BEGIN
    RETURN (
        SELECT greatest(epoch, ('x' || left(pg_walfile_name(pg_current_wal_lsn()), 8))::bit(32)::bigint)
          FROM event_store.store
    );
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
    VALUES (
        h.head, 'loom.execution-parked.v1', h.namespace || '/' || h.execution_id,
        json_build_object(
            'namespace', h.namespace, 'execution', h.execution_id, 'incarnation', h.incarnation::text,
            'park_seq', h.park_seq, 'wait_kinds', wait_kinds
        )::text, p_traceparent, at
    );
END
$$;
CREATE FUNCTION event_store.hint_resume(h event_store.heads, queue text, reason text, at bigint, p_traceparent text) RETURNS void
    LANGUAGE plpgsql
    AS $$
BEGIN
    INSERT INTO event_store.outbox (head, topic, key, body, traceparent, created_at)
    VALUES (
        h.head, 'loom.notify-resume.v1', h.namespace || '/' || h.execution_id,
        json_build_object(
            'namespace', h.namespace, 'execution', h.execution_id, 'incarnation', h.incarnation::text,
            'queue', queue, 'workflow', h.workflow, 'reason', reason, 'sequence', h.last_seq
        )::text, p_traceparent, at
    );
END
$$;
CREATE FUNCTION event_store.hint_runnable(h event_store.heads, reason text, at bigint, p_traceparent text) RETURNS void
    LANGUAGE plpgsql
    AS $$
BEGIN
    IF h.queue IS NOT NULL AND NOT h.unfenced THEN
        PERFORM event_store.hint_resume(h, h.queue, reason, at, p_traceparent);
    END IF;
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
CREATE FUNCTION event_store.instant() RETURNS bigint
    LANGUAGE sql PARALLEL SAFE
    AS $$
    SELECT floor(extract(epoch FROM clock_timestamp()) * 1000)::bigint -- never now(), the start of the transaction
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
CREATE FUNCTION event_store.members_of(wait jsonb) RETURNS text[]
    LANGUAGE sql IMMUTABLE
    AS $$
    SELECT CASE WHEN wait ? 'child' THEN ARRAY[wait->'child'->>'key']
                WHEN wait ? 'group' THEN ARRAY(SELECT jsonb_array_elements_text(wait->'group'->'members')) END
$$;
CREATE FUNCTION event_store.next_token(token bigint) RETURNS bigint
    LANGUAGE sql
    AS $$
    SELECT (greatest(event_store.epoch(), token >> 32) << 32) | ((token & 4294967295) + 1)
$$;
CREATE FUNCTION event_store.orphan_edges(p_head bigint, p_incarnation bigint) RETURNS void
    LANGUAGE sql
    SET search_path TO 'event_store', 'pg_temp'
    AS $$
    UPDATE edges SET orphaned = true WHERE edge IN (
        SELECT edge FROM edges
         WHERE parent_head = p_head AND parent_incarnation = p_incarnation AND status = 'open' AND on_parent_close <> 'abandon'
           AND NOT orphaned
         ORDER BY edge
           FOR UPDATE
    )
$$;
CREATE FUNCTION event_store.park_v1(p_namespace text, p_execution_id text, p_incarnation bigint, p_token bigint, p_grant_hash text, p_waits text[], p_delays bigint[], p_kinds text[], p_keys text[], p_names text[], p_message_keys text[], p_seen_cancel_seq bigint, p_batch_id text, p_digest text, p_room bigint, p_traceparent text DEFAULT NULL::text) RETURNS TABLE(park_seq bigint, token bigint)
    LANGUAGE plpgsql SECURITY DEFINER
    SET search_path TO 'event_store', 'pg_temp'
    SET plan_cache_mode TO 'force_generic_plan'
    AS $$
#variable_conflict use_column
DECLARE
    h heads;
    now bigint;
    worded text;
    payload text;
    strange boolean;
    consumed boolean;
BEGIN
    PERFORM check_isolation();
    SELECT * INTO h FROM heads
     WHERE namespace = p_namespace AND execution_id = p_execution_id
       AND (p_incarnation IS NULL OR incarnation = p_incarnation)
       AND CASE WHEN p_token IS NULL THEN unfenced ELSE
               token = p_token AND grant_hash = p_grant_hash AND token >= epoch() << 32 AND lease_until > instant()
           END
       AND (status = 'running' OR p_token IS NULL AND status = 'pending')
       AND (cancel_seq IS NULL OR cancel_seq = p_seen_cancel_seq)
       AND last_seq < p_room
       FOR UPDATE;
    IF NOT FOUND THEN
        RETURN;
    END IF;
    SELECT bool_or(edge IS NULL OR ignored), bool_or(consumed_at_seq IS NOT NULL) INTO strange, consumed
      FROM unnest(p_keys) AS wanted (key)
      LEFT JOIN edges ON parent_head = h.head AND parent_incarnation = h.incarnation AND child_key = wanted.key;
    IF strange OR consumed AND EXISTS (
        SELECT 1 FROM unnest(p_waits) AS w (worded) WHERE is_met(h, w.worded::jsonb, members_of(w.worded::jsonb), '{}')
    ) OR EXISTS (
        SELECT 1 FROM unnest(p_names, p_message_keys) AS wanted (name, key)
          JOIN inbox ON inbox.head = h.head AND inbox.name = wanted.name AND inbox.consumed_at_seq IS NULL
         WHERE wanted.key IS NULL OR inbox.key = wanted.key
    ) THEN
        RETURN;
    END IF;
    UPDATE edges SET judged = false WHERE edge IN (
        SELECT edge FROM edges
         WHERE parent_head = h.head AND parent_incarnation = h.incarnation AND child_key = ANY (p_keys) AND judged
         ORDER BY edge
           FOR UPDATE
    );
    now := instant();
    SELECT '[' || string_agg(
               CASE WHEN w.delay IS NULL THEN w.worded ELSE replace(
                   w.worded, '"wake_at":null,"delay_ms":' || w.delay, '"wake_at":' || now + w.delay || ',"delay_ms":null'
               ) END, ',' ORDER BY w.number
           ) || ']'
      INTO worded FROM unnest(p_waits, p_delays) WITH ORDINALITY AS w (worded, delay, number);
    payload := '{"waits":' || worded || ',"seen_cancel_seq":' || coalesce(p_seen_cancel_seq::text, 'null') || '}';
    UPDATE heads SET
        last_seq = last_seq + 1, status = 'parked', park_seq = last_seq + 1, waits = worded::jsonb,
        wake_at = (SELECT min((w->'timer'->>'wake_at')::bigint) FROM jsonb_array_elements(worded::jsonb) AS w),
        unknown_tail = false, owner = NULL,
        claims_without_progress = 0, failures = 0, failure = NULL, quarantined_at = NULL,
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
    LANGUAGE plpgsql
    AS $$
BEGIN
    INSERT INTO event_store.grants (head, token, rule, owner, at) VALUES (h.head, h.token, rule, h.owner, at);
    DELETE FROM event_store.grants
     WHERE head = h.head AND token <= (
        SELECT token FROM event_store.grants WHERE head = h.head ORDER BY token DESC LIMIT 1 OFFSET 1000
     );
END
$$;
CREATE FUNCTION event_store.release_v1(p_namespace text, p_execution_id text, p_incarnation bigint, p_token bigint, p_grant_hash text, p_delay_ms bigint, p_traceparent text DEFAULT NULL::text) RETURNS TABLE(token bigint)
    LANGUAGE plpgsql SECURITY DEFINER
    SET search_path TO 'event_store', 'pg_temp'
    SET plan_cache_mode TO 'force_generic_plan'
    AS $$
#variable_conflict use_column
DECLARE
    h heads;
BEGIN
    PERFORM check_isolation();
    UPDATE heads SET
        owner = NULL, grant_hash = NULL, lease_until = NULL,
        claims_without_progress = CASE WHEN status = 'running' THEN greatest(0, claims_without_progress - 1) ELSE claims_without_progress END,
        not_before = CASE WHEN status = 'running' THEN instant() + p_delay_ms ELSE not_before END,
        delay_ms = CASE WHEN status = 'running' THEN p_delay_ms ELSE delay_ms END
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
CREATE FUNCTION event_store.renew_batch_v1(p_namespace text, p_ids text[], p_incarnations bigint[], p_tokens bigint[], p_grant_hashes text[], p_ttl_ms bigint) RETURNS TABLE(execution_id text, lease_until bigint, messages boolean, outcomes boolean, cancel_seq bigint)
    LANGUAGE plpgsql SECURITY DEFINER
    SET search_path TO 'event_store', 'pg_temp'
    SET plan_cache_mode TO 'force_generic_plan'
    SET enable_seqscan TO 'off'
    AS $$
#variable_conflict use_column
DECLARE
    locked bigint[];
BEGIN
    PERFORM check_isolation();
    locked := ARRAY(
        SELECT h.head FROM heads AS h
         WHERE h.incarnation = ANY (p_incarnations) AND h.namespace IS NOT DISTINCT FROM p_namespace
           AND h.execution_id = p_ids[array_position(p_incarnations, h.incarnation)]
           AND h.token = p_tokens[array_position(p_incarnations, h.incarnation)]
           AND h.grant_hash = p_grant_hashes[array_position(p_incarnations, h.incarnation)]
           AND h.token >= epoch() << 32 AND h.lease_until > instant()
           AND (h.status = 'running' OR h.status = 'parked' AND h.owner IS NOT NULL)
         ORDER BY h.head
           FOR UPDATE SKIP LOCKED
    );
    UPDATE heads SET lease_until = instant() + p_ttl_ms, lease_ms = p_ttl_ms WHERE head = ANY (locked);
    RETURN QUERY
        SELECT h.execution_id, h.lease_until, w.messages, w.outcomes, h.cancel_seq
          FROM heads AS h CROSS JOIN LATERAL what_waits(h) AS w
         WHERE h.head = ANY (locked);
END
$$;
CREATE FUNCTION event_store.renew_v1(p_namespace text, p_execution_id text, p_incarnation bigint, p_token bigint, p_grant_hash text, p_ttl_ms bigint) RETURNS TABLE(lease_until bigint, messages boolean, outcomes boolean, cancel_seq bigint)
    LANGUAGE plpgsql SECURITY DEFINER
    SET search_path TO 'event_store', 'pg_temp'
    SET plan_cache_mode TO 'force_generic_plan'
    AS $$
#variable_conflict use_column
DECLARE
    h heads;
BEGIN
    PERFORM check_isolation();
    UPDATE heads SET lease_until = instant() + p_ttl_ms, lease_ms = p_ttl_ms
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
    SET plan_cache_mode TO 'force_generic_plan'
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
        members := members_of(wait);
    END IF;
    IF members IS NULL AND n > 0 THEN
        RETURN;
    END IF;
    IF members IS NOT NULL THEN
        PERFORM edge FROM edges
         WHERE parent_head = h.head AND parent_incarnation = h.incarnation AND child_key = ANY (members)
         ORDER BY edge
           FOR UPDATE;
        IF NOT is_met(h, wait, members, p_keys) OR EXISTS ( -- the kernel copies references to large values
            SELECT 1 FROM edges
             WHERE parent_head = h.head AND parent_incarnation = h.incarnation AND child_key = ANY (p_keys)
               AND strpos(outcome, '{"loom.value":"') > 0
        ) THEN
            RETURN;
        END IF;
    END IF;
    answer := '{"wait":' || coalesce(to_json(p_wait)::text, 'null') || ',"keys":'
        || CASE WHEN n > 0 THEN (
               SELECT '[' || string_agg(to_json(key)::text, ',' ORDER BY number) || ']'
                 FROM unnest(p_keys) WITH ORDINALITY AS k (key, number)
           ) ELSE 'null' END || ',"by":"' || whose || '"}';
    fence := CASE WHEN p_token IS NOT NULL OR h.unfenced THEN h.token ELSE next_token(h.token) END;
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
        UPDATE edges SET ignored = true
         WHERE parent_head = h.head AND parent_incarnation = h.incarnation AND child_key = ANY (members)
           AND consumed_at_seq IS NULL AND NOT ignored;
    END IF;
    PERFORM hint_unparked(h, p_wait, now, p_traceparent);
    UPDATE heads SET
        token = fence, grant_hash = NULL, owner = NULL, lease_until = NULL, status = 'running', park_seq = NULL,
        waits = NULL, wake_at = NULL, claims_without_progress = 0, failures = 0, failure = NULL, quarantined_at = NULL,
        not_before = NULL, last_seq = last_seq + n + 1, status_at = now, traceparent = p_traceparent,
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
    SET plan_cache_mode TO 'force_generic_plan'
    SET enable_seqscan TO 'off'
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
        PERFORM hint_unparked(h, wait, now, p_traceparent);
        UPDATE heads SET
            token = CASE WHEN unfenced THEN token ELSE next_token(token) END,
            grant_hash = NULL, owner = NULL, lease_until = NULL, status = 'running', park_seq = NULL, waits = NULL,
            wake_at = NULL, claims_without_progress = 0, failures = 0, failure = NULL, quarantined_at = NULL,
            not_before = NULL, last_seq = last_seq + 2,
            log_bytes = log_bytes + octet_length(consumed) + octet_length(answer), status_at = now,
            traceparent = p_traceparent
         WHERE head = h.head
        RETURNING * INTO h;
        INSERT INTO events (head, seq, kind, payload, fence, kernel, answers_park, traceparent, recorded_at) VALUES
            (h.head, h.last_seq - 1, 'MESSAGE_CONSUMED', consumed, h.token, true, NULL, p_traceparent, now),
            (h.head, h.last_seq, 'EXECUTION_RESUMED', answer, h.token, true, answered, p_traceparent, now);
        PERFORM hint_runnable(h, 'send', now, p_traceparent);
    ELSE
        PERFORM hint_owner(h, 'send', now, p_traceparent);
    END IF;
    RETURN QUERY SELECT next_seq, wait IS NOT NULL;
END
$$;
CREATE FUNCTION event_store.start_v1(p_namespace text, p_execution_id text, p_incarnation bigint, p_workflow text, p_code_version text, p_queue text, p_payload text, p_delay_ms bigint, p_timeout_ms bigint, p_batch_id text, p_digest text, p_traceparent text DEFAULT NULL::text) RETURNS SETOF event_store.heads
    LANGUAGE plpgsql SECURITY DEFINER
    SET search_path TO 'event_store', 'pg_temp'
    SET plan_cache_mode TO 'force_generic_plan'
    AS $$
DECLARE
    h heads;
    now bigint;
BEGIN
    PERFORM check_isolation();
    now := instant();
    INSERT INTO heads (
        namespace, execution_id, incarnation, chain, link, unfenced, token, status, last_seq, unknown_tail,
        workflow, code_version, queue, not_before, deadline_at, root, claims_without_progress, log_bytes, created_at,
        status_at, traceparent, replay, delay_ms
    ) VALUES (
        p_namespace, p_execution_id, p_incarnation, p_incarnation, 1, p_queue IS NULL, 0, 'pending', 1, false,
        p_workflow, p_code_version, p_queue, now + p_delay_ms, now + p_timeout_ms, p_incarnation, 0,
        octet_length(p_payload), now, now, p_traceparent,
        (SELECT CASE WHEN 'replay-3' = ANY (features) THEN 3 WHEN 'replay-2' = ANY (features) THEN 2 ELSE 1 END
           FROM store), p_delay_ms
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
    INSERT INTO large_values (namespace, digest, bytes, unused_since) VALUES (p_namespace, p_digest, p_data, p_at)
    ON CONFLICT (namespace, digest) DO UPDATE SET unused_since = excluded.unused_since
     WHERE large_values.unused_since IS NOT NULL;
END
$$;
CREATE FUNCTION timers.loom_now() RETURNS bigint
    LANGUAGE sql STABLE PARALLEL SAFE
    AS $$
    SELECT floor(extract(epoch FROM statement_timestamp()) * 1000)::bigint
$$;
CREATE TABLE event_store.blobs (
    head bigint NOT NULL,
    ref text NOT NULL COLLATE pg_catalog."C",
    fence bigint NOT NULL,
    digest text NOT NULL,
    bytes bytea NOT NULL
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
CREATE TABLE event_store.large_values (
    namespace text NOT NULL COLLATE pg_catalog."C",
    digest text NOT NULL COLLATE pg_catalog."C",
    bytes bytea NOT NULL,
    unused_since bigint
);
CREATE TABLE event_store.leader_leases (
    name text NOT NULL COLLATE pg_catalog."C",
    owner text,
    term bigint NOT NULL,
    until bigint,
    last_run bigint,
    ttl_ms bigint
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
    seen_at bigint NOT NULL,
    replay integer,
    quarantine_seen_at bigint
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
CREATE TABLE event_store.reports (
    number bigint NOT NULL,
    head bigint NOT NULL,
    step text NOT NULL COLLATE pg_catalog."C",
    start bigint NOT NULL,
    "values" text NOT NULL,
    fence bigint NOT NULL
);
ALTER TABLE event_store.reports ALTER COLUMN number ADD GENERATED ALWAYS AS IDENTITY (
    SEQUENCE NAME event_store.reports_number_seq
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
CREATE TABLE event_store.value_uses (
    head bigint NOT NULL,
    namespace text NOT NULL COLLATE pg_catalog."C",
    digest text NOT NULL COLLATE pg_catalog."C"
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
INSERT INTO event_store.blobs VALUES
	(3, 'turns/1', 4294967297, '40aff2e9d2d8922e47afd4648e6967497158785fbd1da870e7110266bf944880', '\x000102030405060708090a0b0c0d0e0f101112131415161718191a1b1c1d1e1f202122232425262728292a2b2c2d2e2f303132333435363738393a3b3c3d3e3f404142434445464748494a4b4c4d4e4f505152535455565758595a5b5c5d5e5f606162636465666768696a6b6c6d6e6f707172737475767778797a7b7c7d7e7f808182838485868788898a8b8c8d8e8f909192939495969798999a9b9c9d9e9fa0a1a2a3a4a5a6a7a8a9aaabacadaeafb0b1b2b3b4b5b6b7b8b9babbbcbdbebfc0c1c2c3c4c5c6c7c8c9cacbcccdcecfd0d1d2d3d4d5d6d7d8d9dadbdcdddedfe0e1e2e3e4e5e6e7e8e9eaebecedeeeff0f1f2f3f4f5f6f7f8f9fafbfcfdfeff');
INSERT INTO event_store.edges OVERRIDING SYSTEM VALUE VALUES
	(2, 3, 1694146919122926937, 'open', 'conformance', 'dump-11651eba0146~czgomikae2l6uwiomb635hzuyss', 228687396878765138, 'open', NULL, 'cancel', 'chain', false, NULL, 'conformance@0', '74234e98afe7498fb5daf1f36ac2d78acc339464f950703b8c019892f982b90b', false, false),
	(1, 3, 1694146919122926937, 'done', 'conformance', 'dump-11651eba0146~c2aivgjcy3mkkzhahqwzisyeefu', 1474036456943460995, 'completed', '{"paid":3}', 'cancel', 'chain', false, NULL, 'conformance@0', '74234e98afe7498fb5daf1f36ac2d78acc339464f950703b8c019892f982b90b', false, false),
	(3, 15, 6174524730931379038, 'kept', 'conformance', 'dump-67967c206f3a~cpzpmiwywm65igmumkcblt6xnqy', 1916869869112501884, 'open', NULL, 'cancel', 'chain', false, NULL, 'conformance@0', '74234e98afe7498fb5daf1f36ac2d78acc339464f950703b8c019892f982b90b', false, false);
INSERT INTO event_store.events VALUES
	(1, 1, 'EXECUTION_STARTED', '{"workflow":"conformance","code_version":"0","queue":"queue-e9a27c9afeb1","input":null,"parent":null,"cancel":false}', NULL, 0, true, NULL, NULL, 'key-dee5a5ece85e', 'c90b6e9cde245e7ec0654554add8f1afbcc305b3832b09d2a17a3b34d6be6700', NULL, 1798048260649),
	(2, 1, 'EXECUTION_STARTED', '{"workflow":"conformance","code_version":"0","queue":null,"input":null,"parent":null,"cancel":false}', NULL, 0, true, NULL, NULL, 'key-fada35cda5b1', '73948edafd8713dfe610959292fd0356044ca2f48de0e8377efec9904507c3ed', NULL, 1798048260660),
	(3, 1, 'EXECUTION_STARTED', '{"workflow":"conformance","code_version":"0","queue":"queue-e9a27c9afeb1","input":null,"parent":null,"cancel":false}', NULL, 0, true, NULL, NULL, 'key-b84a1b6f2ed3', '3c049bd7e20329ead0628e6c470ece5110031406d2a4f03a2759beee9a9335c1', NULL, 1798048260665),
	(3, 2, 'loaded', '{"loom.value":"8dd8c429f56aeaccae1c540f78a366e07f80c0a73bb128291b6bca3ba349abc9","bytes":7}', NULL, 4294967297, false, NULL, NULL, 'key-6a86e4f15613', '97248e530d2ff106bd1d89c107771bee11e0434b742ee8d843548526396b2f4a', NULL, 1798048260717),
	(4, 1, 'EXECUTION_STARTED', '{"workflow":"conformance","code_version":"0","queue":"queue-e9a27c9afeb1","input":null,"parent":{"namespace":"conformance","execution_id":"dump-11651eba0146","incarnation":"1694146919122926937","key":"done"},"cancel":false}', NULL, 0, true, NULL, NULL, NULL, NULL, NULL, 1798048260778),
	(3, 3, 'CHILD_STARTED', '{"key":"done","child":{"namespace":"conformance","execution_id":"dump-11651eba0146~c2aivgjcy3mkkzhahqwzisyeefu","incarnation":"1474036456943460995"},"workflow":"conformance","attached":false}', NULL, 4294967297, true, NULL, NULL, 'key-5db34dd077ba', 'b6f1aa8e98fe384e71dc0631912459a7cc0c809ecc4b863076d44d73820dbb85', NULL, 1798048260778),
	(5, 1, 'EXECUTION_STARTED', '{"workflow":"conformance","code_version":"0","queue":"queue-e9a27c9afeb1","input":null,"parent":{"namespace":"conformance","execution_id":"dump-11651eba0146","incarnation":"1694146919122926937","key":"open"},"cancel":false}', NULL, 0, true, NULL, NULL, NULL, NULL, NULL, 1798048260801),
	(3, 4, 'CHILD_STARTED', '{"key":"open","child":{"namespace":"conformance","execution_id":"dump-11651eba0146~czgomikae2l6uwiomb635hzuyss","incarnation":"228687396878765138"},"workflow":"conformance","attached":false}', NULL, 4294967297, true, NULL, NULL, 'key-a679441c6a95', '880bebe971d727cc11374e396b2a1350d638ae49aeb09b35389a9bf302bdeae1', NULL, 1798048260801),
	(4, 2, 'EXECUTION_COMPLETED', '{"paid":3}', NULL, 4294967297, true, NULL, NULL, 'key-067172ff6f45', 'a1e6ef58393c6c248bea5a18855b0aba524a3dc3517f7caa24b727357e0a7213', NULL, 1798048260835),
	(3, 5, 'EXECUTION_SUSPENDED', '{"waits":[{"id":"open","child":{"key":"open"}},{"id":"mail","message":{"name":"mail","key":"k"}}],"seen_cancel_seq":null}', NULL, 4294967297, true, NULL, NULL, 'key-845b8d9207c5', 'c1dcaab81a226d5f6bf8187fd9677cbff8450b860416f446c5e97936d9d5849c', NULL, 1798048260848),
	(6, 1, 'EXECUTION_STARTED', '{"workflow":"conformance","code_version":"0","queue":"queue-e9a27c9afeb1","input":null,"parent":null,"cancel":false}', NULL, 0, true, NULL, NULL, 'key-b242dfbe4f30', '924860e780c9a28e303ea58594575cc11468c0ea2f7b4e3f5a17e07d7ad19413', NULL, 1798048260859),
	(6, 2, 'EXECUTION_SUSPENDED', '{"waits":[{"id":"mail","message":{"name":"mail","key":null}}],"seen_cancel_seq":null}', NULL, 4294967297, true, NULL, NULL, 'key-0cdc1221c61e', 'efea56a3a415622e61d5abf831fbb021ad49080872afb8fb552a22dced7787d6', NULL, 1798048260867),
	(6, 3, 'MESSAGE_CONSUMED', '{"message_id":"message-4c5a86e2baa2","name":"mail","key":null,"payload":{"text":"é\\u0000"},"wait":"mail"}', NULL, 4294967298, true, NULL, NULL, NULL, NULL, NULL, 1798048260868),
	(6, 4, 'EXECUTION_RESUMED', '{"wait":"mail","keys":null,"by":"send"}', NULL, 4294967298, true, NULL, 2, NULL, NULL, NULL, 1798048260868),
	(7, 1, 'EXECUTION_STARTED', '{"workflow":"conformance","code_version":"0","queue":"queue-e9a27c9afeb1","input":null,"parent":null,"cancel":false}', NULL, 0, true, NULL, NULL, 'key-5cc84617b9f1', '72946ef07e50ee8d7185226b75149ce8caf6d77e15882206bfd5c5e018f6955f', NULL, 1798048260875),
	(7, 2, 'EXECUTION_SUSPENDED', '{"waits":[{"id":"timer","timer":{"wake_at":1798051860883,"delay_ms":null}}],"seen_cancel_seq":null}', NULL, 4294967297, true, NULL, NULL, 'key-859aaeeb31dc', 'c1b6228da295ec8d64106426981dc224fb93b16493c86cf14074d0ca23f3c32c', NULL, 1798048260883),
	(7, 3, 'EXECUTION_CANCEL_REQUESTED', '{"by":"request","reason":null}', NULL, 4294967297, true, NULL, NULL, NULL, NULL, NULL, 1798048260886),
	(7, 4, 'EXECUTION_RESUMED', '{"wait":null,"keys":null,"by":"cancel"}', NULL, 4294967298, true, NULL, 2, NULL, NULL, NULL, 1798048260886),
	(8, 1, 'EXECUTION_STARTED', '{"workflow":"conformance","code_version":"0","queue":"queue-e9a27c9afeb1","input":null,"parent":null,"cancel":false}', NULL, 0, true, NULL, NULL, 'key-0c39564a59e0', 'b7bde18d9ab7abeb07ef09b2ec5e64e0fe4179209f65c638767b10ba7eea5ad2', NULL, 1798048260892),
	(8, 2, 'EXECUTION_COMPLETED', 'null', NULL, 4294967297, true, NULL, NULL, 'key-c6772f1181f5', '1742823d27a68dba06dc17fd3016b2ffdb0c7b6864d09a82d267338b1322ecb1', NULL, 1798048260899),
	(9, 1, 'EXECUTION_STARTED', '{"workflow":"conformance","code_version":"0","queue":"queue-e9a27c9afeb1","input":null,"parent":null,"cancel":false}', NULL, 0, true, NULL, NULL, 'key-43601d458ee8', '250fac89a1c54f5b8bf00b847e5143eb6f749eb731b53dc79cf7b98b0a5ea09d', NULL, 1798048260901),
	(9, 2, 'EXECUTION_FAILED', 'null', NULL, 4294967297, true, NULL, NULL, 'key-6b0d44363195', 'fe38c944df7b39aad4de6f903fb0506d8a19ee13f819e5edd338d3beb7efb718', NULL, 1798048260905),
	(10, 1, 'EXECUTION_STARTED', '{"workflow":"conformance","code_version":"0","queue":"queue-e9a27c9afeb1","input":null,"parent":null,"cancel":false}', NULL, 0, true, NULL, NULL, 'key-db49d9bf32ca', 'f5833ba0eaadd7c7c6a5f55be8d278faae61f7d3d2f3275ccf8d48bb223caa54', NULL, 1798048260907),
	(10, 2, 'EXECUTION_CANCEL_REQUESTED', '{"by":"request","reason":null}', NULL, 4294967297, true, NULL, NULL, NULL, NULL, NULL, 1798048260912),
	(10, 3, 'EXECUTION_CANCELLED', '{"by":"request","reason":null,"detail":null}', NULL, 4294967297, true, NULL, NULL, 'key-068884be5fff', '6307bdf68316371785f3aeffb14c31648350749f0d609bfe74faf78736568a1a', NULL, 1798048260916),
	(11, 1, 'EXECUTION_STARTED', '{"workflow":"conformance","code_version":"0","queue":"queue-e9a27c9afeb1","input":null,"parent":null,"cancel":false}', NULL, 0, true, NULL, NULL, 'key-693eedb76a68', 'e9190e6f0cf3a5f261473bf610ae045d7e178649f4df4112b4203be309381641', NULL, 1798048260925),
	(11, 2, 'EXECUTION_COMPLETED', 'null', NULL, 4294967297, true, NULL, NULL, 'key-260504b0445d', 'cff75a36b7ee8c914b40e82494da1f873fc3086dff5c780fb4be1c4560d41138', NULL, 1798048260930),
	(13, 1, 'EXECUTION_STARTED', '{"workflow":"conformance","code_version":"0","queue":"queue-e9a27c9afeb1","input":null,"parent":null,"cancel":false}', NULL, 0, true, NULL, NULL, 'key-dffde5bb9e53', '38f879e7272d8a04d7fe26905b01da34fe99a49eed1af2b4b938b567bd8c4743', NULL, 1798048260950),
	(14, 1, 'EXECUTION_STARTED', '{"workflow":"conformance","code_version":"0","queue":"queue-e9a27c9afeb1","input":null,"parent":{"namespace":"conformance","execution_id":"dump-67967c206f3a","incarnation":"7642507043264094930","key":"kept"},"cancel":false}', NULL, 0, true, NULL, NULL, NULL, NULL, NULL, 1798048260965),
	(13, 2, 'CHILD_STARTED', '{"key":"kept","child":{"namespace":"conformance","execution_id":"dump-67967c206f3a~cpzpmiwywm65igmumkcblt6xnqy","incarnation":"1916869869112501884"},"workflow":"conformance","attached":false}', NULL, 4294967297, true, NULL, NULL, 'key-0c9d81bc2f8c', '0c60d17c92cf53a922f097cc2a5b4d3feb9e5b21651873f8cdef1f10c10c8506', NULL, 1798048260965),
	(13, 3, 'EXECUTION_CONTINUED', '{"next":{"namespace":"conformance","execution_id":"dump-67967c206f3a","incarnation":"6174524730931379038"}}', NULL, 4294967297, true, NULL, NULL, 'key-d94b34283bfd', 'ba0fcb8b0a1a036c3ed3320dc9262c0464e12b6aa6acd854b3bad2f364e8e8a8', NULL, 1798048260983),
	(15, 1, 'EXECUTION_STARTED', '{"workflow":"conformance","code_version":"0","queue":"queue-e9a27c9afeb1","input":null,"parent":null,"cancel":false}', NULL, 4294967297, true, NULL, NULL, NULL, NULL, NULL, 1798048260983),
	(16, 1, 'EXECUTION_STARTED', '{"workflow":"conformance","code_version":"0","queue":"queue-e9a27c9afeb1","input":null,"parent":null,"cancel":false}', NULL, 0, true, NULL, NULL, 'key-a483f534cd8d', '2d0a363d6d26f13891d5fce8498e5caeae8b28bba7e2cbb65e68df94844998f6', NULL, 1798048260994);
INSERT INTO event_store.grants VALUES
	(3, 4294967297, 'claim', 'owner-b1e0bd551610', 1798048260677),
	(4, 4294967297, 'claim', 'owner-bcb7cc14dfd8', 1798048260818),
	(6, 4294967297, 'claim', 'owner-24d6875586be', 1798048260864),
	(7, 4294967297, 'claim', 'owner-10219c24fc35', 1798048260878),
	(8, 4294967297, 'claim', 'owner-33492b90c533', 1798048260896),
	(9, 4294967297, 'claim', 'owner-e502145cec89', 1798048260903),
	(10, 4294967297, 'claim', 'owner-286339659bd5', 1798048260909),
	(11, 4294967297, 'claim', 'owner-64eeedf6827a', 1798048260928),
	(13, 4294967297, 'claim', 'owner-169a65d56fea', 1798048260954),
	(16, 4294967297, 'claim', 'owner-0b6063f41509', 1798048260997),
	(16, 4294967298, 'claim', 'owner-2ff15bfaa49c', 1798048261002);
INSERT INTO event_store.heads VALUES
	(1, 'conformance', 'dump-e274f145cfcc', 1269220889567983745, 1269220889567983745, 1, false, 0, NULL, NULL, NULL, 'pending', 1, NULL, NULL, NULL, NULL, false, 'conformance', '0', 'queue-e9a27c9afeb1', NULL, NULL, NULL, NULL, NULL, 1269220889567983745, NULL, NULL, NULL, 0, NULL, 116, 1798048260649, 1798048260649, NULL, NULL, NULL, NULL, 3, NULL, 0, NULL, NULL, NULL, NULL),
	(2, 'conformance', 'dump-58983027b369', 3508973290730260550, 3508973290730260550, 1, true, 0, NULL, NULL, NULL, 'pending', 1, NULL, NULL, NULL, NULL, false, 'conformance', '0', NULL, NULL, 1798051860660, NULL, NULL, NULL, 3508973290730260550, NULL, NULL, NULL, 0, NULL, 100, 1798048260660, 1798048260660, NULL, NULL, NULL, NULL, 3, NULL, 0, NULL, NULL, NULL, NULL),
	(6, 'conformance', 'dump-059113b35c48', 1118515555386033863, 1118515555386033863, 1, false, 4294967298, NULL, NULL, NULL, 'running', 4, NULL, NULL, NULL, NULL, false, 'conformance', '0', 'queue-e9a27c9afeb1', NULL, NULL, NULL, NULL, NULL, 1118515555386033863, NULL, NULL, NULL, 0, NULL, 347, 1798048260859, 1798048260868, NULL, NULL, NULL, NULL, 3, NULL, 0, NULL, NULL, 60000, NULL),
	(5, 'conformance', 'dump-11651eba0146~czgomikae2l6uwiomb635hzuyss', 228687396878765138, 228687396878765138, 1, false, 0, NULL, NULL, NULL, 'pending', 1, NULL, NULL, NULL, NULL, false, 'conformance', '0', 'queue-e9a27c9afeb1', NULL, NULL, 3, 1694146919122926937, 'open', 1694146919122926937, NULL, NULL, NULL, 0, NULL, 223, 1798048260801, 1798048260801, NULL, NULL, NULL, NULL, 3, NULL, 0, NULL, NULL, NULL, NULL),
	(4, 'conformance', 'dump-11651eba0146~c2aivgjcy3mkkzhahqwzisyeefu', 1474036456943460995, 1474036456943460995, 1, false, 4294967297, NULL, NULL, NULL, 'completed', 2, NULL, NULL, NULL, NULL, false, 'conformance', '0', 'queue-e9a27c9afeb1', NULL, NULL, 3, 1694146919122926937, 'done', 1694146919122926937, NULL, NULL, NULL, 0, NULL, 233, 1798048260778, 1798048260835, 1798048260835, 'completed', 'fa6e5718bd5d9417beaa3c279f83459c1c26d04df67ecbcdd5a0083389af72ab', NULL, 3, NULL, 0, NULL, NULL, 60000, NULL),
	(3, 'conformance', 'dump-11651eba0146', 1694146919122926937, 1694146919122926937, 1, false, 4294967297, '9e90d226bbe001dd0b55089749e5352c5bec2b1030ee140064fd696c66cd5ba2', NULL, 1798048320677, 'parked', 5, NULL, 5, '[{"id": "open", "child": {"key": "open"}}, {"id": "mail", "message": {"key": "k", "name": "mail"}}]', NULL, false, 'conformance', '0', 'queue-e9a27c9afeb1', NULL, NULL, NULL, NULL, NULL, 1694146919122926937, NULL, NULL, NULL, 0, NULL, 709, 1798048260665, 1798048260848, NULL, NULL, NULL, NULL, 3, NULL, 0, NULL, NULL, 60000, NULL),
	(7, 'conformance', 'dump-fdd1c07b8034', 4383053682403004838, 4383053682403004838, 1, false, 4294967298, NULL, NULL, NULL, 'running', 4, NULL, NULL, NULL, NULL, false, 'conformance', '0', 'queue-e9a27c9afeb1', NULL, NULL, NULL, NULL, NULL, 4383053682403004838, 1798048260886, 3, 1798048860886, 0, NULL, 284, 1798048260875, 1798048260886, NULL, NULL, NULL, NULL, 3, NULL, 0, NULL, NULL, 60000, NULL),
	(8, 'conformance', 'dump-89c56df3fe77', 226640685959537304, 226640685959537304, 1, false, 4294967297, NULL, NULL, NULL, 'completed', 2, NULL, NULL, NULL, NULL, false, 'conformance', '0', 'queue-e9a27c9afeb1', NULL, NULL, NULL, NULL, NULL, 226640685959537304, NULL, NULL, NULL, 0, NULL, 120, 1798048260892, 1798048260899, 1798048260899, 'completed', '74234e98afe7498fb5daf1f36ac2d78acc339464f950703b8c019892f982b90b', NULL, 3, NULL, 0, NULL, NULL, 60000, NULL),
	(9, 'conformance', 'dump-1501c9cd33e1', 2204183762629263492, 2204183762629263492, 1, false, 4294967297, NULL, NULL, NULL, 'failed', 2, NULL, NULL, NULL, NULL, false, 'conformance', '0', 'queue-e9a27c9afeb1', NULL, NULL, NULL, NULL, NULL, 2204183762629263492, NULL, NULL, NULL, 0, NULL, 120, 1798048260901, 1798048260905, 1798048260905, 'failed', '74234e98afe7498fb5daf1f36ac2d78acc339464f950703b8c019892f982b90b', NULL, 3, NULL, 0, NULL, NULL, 60000, NULL),
	(10, 'conformance', 'dump-d80225910aa2', 1677495151141244324, 1677495151141244324, 1, false, 4294967297, NULL, NULL, NULL, 'cancelled', 3, NULL, NULL, NULL, NULL, false, 'conformance', '0', 'queue-e9a27c9afeb1', NULL, NULL, NULL, NULL, NULL, 1677495151141244324, 1798048260912, 2, NULL, 0, NULL, 190, 1798048260907, 1798048260916, 1798048260916, 'cancelled', 'a723364d1fcd892c771c8d912aed4007e60b5995ed3239220993916027c3b112', NULL, 3, NULL, 0, NULL, NULL, 60000, NULL),
	(11, 'conformance', 'dump-cf001062f7a8', 8121789966614476270, 8121789966614476270, 1, false, 4294967297, NULL, NULL, NULL, 'completed', 2, NULL, NULL, NULL, NULL, false, 'conformance', '0', 'queue-e9a27c9afeb1', NULL, NULL, NULL, NULL, NULL, 8121789966614476270, NULL, NULL, NULL, 0, NULL, 120, 1798048260925, 1798048260930, 1798048260930, 'completed', '74234e98afe7498fb5daf1f36ac2d78acc339464f950703b8c019892f982b90b', NULL, 3, NULL, 0, NULL, NULL, 60000, NULL),
	(12, 'conformance', 'dump-96bb7d2a3a5c', 8022578853232219015, 8022578853232219015, 1, false, 4294967297, NULL, NULL, NULL, 'deleted', 2, NULL, NULL, NULL, NULL, false, 'conformance', '0', 'queue-e9a27c9afeb1', NULL, NULL, NULL, NULL, NULL, 8022578853232219015, NULL, NULL, NULL, 0, NULL, 0, 1798048260935, 1798048260942, 1798048260940, 'completed', '74234e98afe7498fb5daf1f36ac2d78acc339464f950703b8c019892f982b90b', NULL, 3, NULL, 0, NULL, NULL, 60000, NULL),
	(14, 'conformance', 'dump-67967c206f3a~cpzpmiwywm65igmumkcblt6xnqy', 1916869869112501884, 1916869869112501884, 1, false, 0, NULL, NULL, NULL, 'pending', 1, NULL, NULL, NULL, NULL, false, 'conformance', '0', 'queue-e9a27c9afeb1', NULL, NULL, 13, 7642507043264094930, 'kept', 7642507043264094930, NULL, NULL, NULL, 0, NULL, 223, 1798048260965, 1798048260965, NULL, NULL, NULL, NULL, 3, NULL, 0, NULL, NULL, NULL, NULL),
	(13, 'conformance', 'dump-67967c206f3a~7642507043264094930', 7642507043264094930, 7642507043264094930, 1, false, 4294967297, NULL, NULL, NULL, 'continued', 3, NULL, NULL, NULL, NULL, false, 'conformance', '0', 'queue-e9a27c9afeb1', NULL, NULL, NULL, NULL, NULL, 7642507043264094930, NULL, NULL, NULL, 0, NULL, 414, 1798048260950, 1798048260983, 1798048260983, 'continued', 'eaa8514df5471a723ac04af772083c8251eaeceed0c0c98f6a6e559f08fb646a', NULL, 3, NULL, 0, NULL, NULL, 60000, NULL),
	(15, 'conformance', 'dump-67967c206f3a', 6174524730931379038, 7642507043264094930, 2, false, 4294967297, NULL, NULL, NULL, 'pending', 1, NULL, NULL, NULL, NULL, false, 'conformance', '0', 'queue-e9a27c9afeb1', NULL, NULL, NULL, NULL, NULL, 7642507043264094930, NULL, NULL, NULL, 0, NULL, 116, 1798048260983, 1798048260983, NULL, NULL, NULL, NULL, 3, NULL, 0, NULL, NULL, 60000, NULL),
	(16, 'conformance', 'dump-e1c89d76b57b', 5578237962816379683, 5578237962816379683, 1, false, 4294967298, '390a4d74bba9154a846ea1d932f32732debe8fda2381d9afb31409ae07330e04', 'owner-2ff15bfaa49c', 1798048321002, 'running', 1, NULL, NULL, NULL, NULL, false, 'conformance', '0', 'queue-e9a27c9afeb1', NULL, NULL, NULL, NULL, NULL, 5578237962816379683, NULL, NULL, NULL, 1, NULL, 116, 1798048260994, 1798048260997, NULL, NULL, NULL, NULL, 3, NULL, 0, NULL, NULL, 60000, NULL);
INSERT INTO event_store.inbox VALUES
	(3, 'message-7b610485912b', 1, 'mail', 'other', '{"x":1}', NULL, 1798048260854, false, NULL, NULL),
	(6, 'message-4c5a86e2baa2', 1, 'mail', NULL, '{"text":"é\\u0000"}', NULL, 1798048260868, true, 3, 1798048260868),
	(15, 'message-f9f78adbc040', 1, 'mail', NULL, 'null', NULL, 1798048260973, false, NULL, NULL);
INSERT INTO event_store.large_values VALUES
	('conformance', '8dd8c429f56aeaccae1c540f78a366e07f80c0a73bb128291b6bca3ba349abc9', '\x226c6172676522', NULL);
INSERT INTO event_store.leader_leases VALUES
	('dumped', 'somebody', 1, 1798048262025, NULL, 1000);
INSERT INTO event_store.metas VALUES
	(3, 1, 4294967297, '{"step":2}', 'nightly', '{a,b}', 'loading');
INSERT INTO event_store.namespaces VALUES
	('dumped', NULL, false);
INSERT INTO event_store.nodes VALUES
	('timers.old', 'timers', '0.1.0', '{redrives}', 1798048261029);
INSERT INTO event_store.outbox OVERRIDING SYSTEM VALUE VALUES
	(1, 1, 'loom.notify-resume.v1', 'conformance/dump-e274f145cfcc', '{"namespace" : "conformance", "execution" : "dump-e274f145cfcc", "incarnation" : "1269220889567983745", "queue" : "queue-e9a27c9afeb1", "workflow" : "conformance", "reason" : "started", "sequence" : 1}', NULL, 1798048260649, 0, NULL),
	(2, 3, 'loom.notify-resume.v1', 'conformance/dump-11651eba0146', '{"namespace" : "conformance", "execution" : "dump-11651eba0146", "incarnation" : "1694146919122926937", "queue" : "queue-e9a27c9afeb1", "workflow" : "conformance", "reason" : "started", "sequence" : 1}', NULL, 1798048260665, 0, NULL),
	(3, 4, 'loom.notify-resume.v1', 'conformance/dump-11651eba0146~c2aivgjcy3mkkzhahqwzisyeefu', '{"namespace":"conformance","execution":"dump-11651eba0146~c2aivgjcy3mkkzhahqwzisyeefu","incarnation":"1474036456943460995","queue":"queue-e9a27c9afeb1","workflow":"conformance","reason":"started","sequence":1}', NULL, 1798048260778, 0, NULL),
	(4, 5, 'loom.notify-resume.v1', 'conformance/dump-11651eba0146~czgomikae2l6uwiomb635hzuyss', '{"namespace":"conformance","execution":"dump-11651eba0146~czgomikae2l6uwiomb635hzuyss","incarnation":"228687396878765138","queue":"queue-e9a27c9afeb1","workflow":"conformance","reason":"started","sequence":1}', NULL, 1798048260801, 0, NULL),
	(5, 4, 'loom.child-done.v1', 'conformance/dump-11651eba0146', '{"namespace" : "conformance", "parent" : "dump-11651eba0146", "parent_incarnation" : "1694146919122926937", "child_key" : "done", "child" : "dump-11651eba0146~c2aivgjcy3mkkzhahqwzisyeefu", "child_incarnation" : "1474036456943460995", "status" : "completed", "sequence" : 2}', NULL, 1798048260835, 0, NULL),
	(6, 3, 'loom.execution-parked.v1', 'conformance/dump-11651eba0146', '{"namespace" : "conformance", "execution" : "dump-11651eba0146", "incarnation" : "1694146919122926937", "park_seq" : 5, "wait_kinds" : ["child","message"]}', NULL, 1798048260848, 0, NULL),
	(7, 6, 'loom.notify-resume.v1', 'conformance/dump-059113b35c48', '{"namespace" : "conformance", "execution" : "dump-059113b35c48", "incarnation" : "1118515555386033863", "queue" : "queue-e9a27c9afeb1", "workflow" : "conformance", "reason" : "started", "sequence" : 1}', NULL, 1798048260859, 0, NULL),
	(8, 6, 'loom.execution-parked.v1', 'conformance/dump-059113b35c48', '{"namespace" : "conformance", "execution" : "dump-059113b35c48", "incarnation" : "1118515555386033863", "park_seq" : 2, "wait_kinds" : ["message"]}', NULL, 1798048260867, 0, NULL),
	(9, 6, 'loom.notify-resume.v1', 'conformance/dump-059113b35c48', '{"namespace" : "conformance", "execution" : "dump-059113b35c48", "incarnation" : "1118515555386033863", "queue" : "queue-e9a27c9afeb1", "workflow" : "conformance", "reason" : "send", "sequence" : 4}', NULL, 1798048260868, 0, NULL),
	(10, 7, 'loom.notify-resume.v1', 'conformance/dump-fdd1c07b8034', '{"namespace" : "conformance", "execution" : "dump-fdd1c07b8034", "incarnation" : "4383053682403004838", "queue" : "queue-e9a27c9afeb1", "workflow" : "conformance", "reason" : "started", "sequence" : 1}', NULL, 1798048260875, 0, NULL),
	(11, 7, 'loom.execution-parked.v1', 'conformance/dump-fdd1c07b8034', '{"namespace" : "conformance", "execution" : "dump-fdd1c07b8034", "incarnation" : "4383053682403004838", "park_seq" : 2, "wait_kinds" : ["timer"]}', NULL, 1798048260883, 0, NULL),
	(12, 7, 'loom.execution-parked.v1', 'conformance/dump-fdd1c07b8034', '{"namespace":"conformance","execution":"dump-fdd1c07b8034","incarnation":"4383053682403004838","park_seq":2,"wait_kinds":[]}', NULL, 1798048260886, 0, NULL),
	(13, 7, 'loom.notify-resume.v1', 'conformance/dump-fdd1c07b8034', '{"namespace":"conformance","execution":"dump-fdd1c07b8034","incarnation":"4383053682403004838","queue":"queue-e9a27c9afeb1","workflow":"conformance","reason":"cancel","sequence":4}', NULL, 1798048260886, 0, NULL),
	(14, 8, 'loom.notify-resume.v1', 'conformance/dump-89c56df3fe77', '{"namespace" : "conformance", "execution" : "dump-89c56df3fe77", "incarnation" : "226640685959537304", "queue" : "queue-e9a27c9afeb1", "workflow" : "conformance", "reason" : "started", "sequence" : 1}', NULL, 1798048260892, 0, NULL),
	(15, 9, 'loom.notify-resume.v1', 'conformance/dump-1501c9cd33e1', '{"namespace" : "conformance", "execution" : "dump-1501c9cd33e1", "incarnation" : "2204183762629263492", "queue" : "queue-e9a27c9afeb1", "workflow" : "conformance", "reason" : "started", "sequence" : 1}', NULL, 1798048260901, 0, NULL),
	(16, 10, 'loom.notify-resume.v1', 'conformance/dump-d80225910aa2', '{"namespace" : "conformance", "execution" : "dump-d80225910aa2", "incarnation" : "1677495151141244324", "queue" : "queue-e9a27c9afeb1", "workflow" : "conformance", "reason" : "started", "sequence" : 1}', NULL, 1798048260907, 0, NULL),
	(17, 10, 'loom.notify-resume.v1', 'conformance/dump-d80225910aa2', '{"namespace":"conformance","execution":"dump-d80225910aa2","incarnation":"1677495151141244324","queue":null,"workflow":"conformance","reason":"cancel","sequence":2}', NULL, 1798048260912, 0, NULL),
	(18, 11, 'loom.notify-resume.v1', 'conformance/dump-cf001062f7a8', '{"namespace" : "conformance", "execution" : "dump-cf001062f7a8", "incarnation" : "8121789966614476270", "queue" : "queue-e9a27c9afeb1", "workflow" : "conformance", "reason" : "started", "sequence" : 1}', NULL, 1798048260925, 0, NULL),
	(19, 12, 'loom.notify-resume.v1', 'conformance/dump-96bb7d2a3a5c', '{"namespace" : "conformance", "execution" : "dump-96bb7d2a3a5c", "incarnation" : "8022578853232219015", "queue" : "queue-e9a27c9afeb1", "workflow" : "conformance", "reason" : "started", "sequence" : 1}', NULL, 1798048260935, 0, NULL),
	(20, 13, 'loom.notify-resume.v1', 'conformance/dump-67967c206f3a', '{"namespace" : "conformance", "execution" : "dump-67967c206f3a", "incarnation" : "7642507043264094930", "queue" : "queue-e9a27c9afeb1", "workflow" : "conformance", "reason" : "started", "sequence" : 1}', NULL, 1798048260950, 0, NULL),
	(21, 14, 'loom.notify-resume.v1', 'conformance/dump-67967c206f3a~cpzpmiwywm65igmumkcblt6xnqy', '{"namespace":"conformance","execution":"dump-67967c206f3a~cpzpmiwywm65igmumkcblt6xnqy","incarnation":"1916869869112501884","queue":"queue-e9a27c9afeb1","workflow":"conformance","reason":"started","sequence":1}', NULL, 1798048260965, 0, NULL),
	(22, 13, 'loom.notify-resume.v1', 'conformance/dump-67967c206f3a', '{"namespace" : "conformance", "execution" : "dump-67967c206f3a", "incarnation" : "7642507043264094930", "queue" : null, "workflow" : "conformance", "reason" : "send", "sequence" : 2}', NULL, 1798048260973, 0, NULL),
	(23, 15, 'loom.notify-resume.v1', 'conformance/dump-67967c206f3a', '{"namespace":"conformance","execution":"dump-67967c206f3a","incarnation":"6174524730931379038","queue":"queue-e9a27c9afeb1","workflow":"conformance","reason":"continued","sequence":1}', NULL, 1798048260983, 0, NULL),
	(24, 16, 'loom.notify-resume.v1', 'conformance/dump-e1c89d76b57b', '{"namespace" : "conformance", "execution" : "dump-e1c89d76b57b", "incarnation" : "5578237962816379683", "queue" : "queue-e9a27c9afeb1", "workflow" : "conformance", "reason" : "started", "sequence" : 1}', NULL, 1798048260994, 0, NULL),
	(25, 16, 'loom.notify-resume.v1', 'conformance/dump-e1c89d76b57b', '{"namespace" : "conformance", "execution" : "dump-e1c89d76b57b", "incarnation" : "5578237962816379683", "queue" : "queue-e9a27c9afeb1", "workflow" : "conformance", "reason" : "released", "sequence" : 1}', NULL, 1798048261000, 0, NULL);
INSERT INTO event_store.pins VALUES
	(11, 'operator', 'to be looked at', NULL);
INSERT INTO event_store.polls VALUES
	('dumped', 'q', 'conformance@0', 'worker', 1798048261013, NULL, NULL);
INSERT INTO event_store.queues VALUES
	('dumped', 'q', false);
INSERT INTO event_store.refusals VALUES
	(1, 16, 4294967297, 'events', 'stale', 4294967298, 1, 1798048261007, 1798048261007);
INSERT INTO event_store.reports OVERRIDING SYSTEM VALUE VALUES
	(1, 3, 'answer', 0, '["The","cat"]', 4294967297);
INSERT INTO event_store.restores VALUES
	(2, 'dumped', 'postgres', 1798048261130);
INSERT INTO event_store.store VALUES
	(true, 2, '{redrives,replay-2,replay-3}');
INSERT INTO event_store.value_uses VALUES
	(3, 'conformance', '8dd8c429f56aeaccae1c540f78a366e07f80c0a73bb128291b6bca3ba349abc9');
INSERT INTO loom.migrations VALUES
	('event_store', 1, '0001_event_store', '7064fd02befef122a8009acc7fc7a1ae58ae5a9ffa5a1e7b1a63f3a5f7350f7c', '2026-12-23 17:51:00.515892+00'),
	('event_store', 2, '0002_records', '237e576b7c0c14b1b61aef5097d2278bcf911ab8936fbdfca64917f17e8f1fbb', '2026-12-23 17:51:00.537181+00'),
	('event_store', 3, '0003_lists', '2aa29979f7077ce36e80ad5f3dce8ae77d0cb3046637f8207afe3311c86c68fa', '2026-12-23 17:51:00.54409+00'),
	('event_store', 4, '0004_reports', '71998c14109dbafa5798d9fe0e21bd6eb0f3888bd621d8da56d59f03f59f9df3', '2026-12-23 17:51:00.549285+00'),
	('timers', 1, '0001_timers', '1d0aca609213c92ef782d663ad08d3f1ec10bc4ab157edb0db09ef80a55a1988', '2026-12-23 17:51:00.555016+00'),
	('retention', 1, '0001_policies_sweeps_archives', 'a2e3d6aa3592591d8f3fed74c3c615c1963b3b7aa5dd4ec12f85df1057fbbb6f', '2026-12-23 17:51:00.566868+00');
INSERT INTO retention.archives VALUES
	(7, 'n', 'e', 3, 2, '{"format":1,"namespace":"n","execution_id":"e","incarnation":"7","final_status":"completed","last_seq":3,"events":3,"edges":0,"messages":0,"bytes":10,"sha256":"0000000000000000000000000000000000000000000000000000000000000000","archived_at":2,"file":"7.jsonl.zst"}');
INSERT INTO retention.policies VALUES
	('n', '{"completed":5,"failed":7776000000,"cancelled":2592000000,"continued":2592000000}');
INSERT INTO retention.sweeps VALUES
	(1, false, '{"started_at":1,"dry_run":false,"finished":true,"counts":{},"items":[]}');
INSERT INTO timers.timers VALUES
	('n', 'e', 7, 4, 'timer', 'redrive', 1798048261063, 0, NULL, 0, NULL, 1798048261063),
	('n', 'e', 7, 2, 'timer', 'wake', 1798048261061, 0, 'claim', 1798048262067, NULL, 1798048261061);
SELECT pg_catalog.setval('event_store.edges_edge_seq', 3, true);
SELECT pg_catalog.setval('event_store.heads_head_seq', 16, true);
SELECT pg_catalog.setval('event_store.outbox_id_seq', 25, true);
SELECT pg_catalog.setval('event_store.refusals_refusal_seq', 1, true);
SELECT pg_catalog.setval('event_store.reports_number_seq', 1, true);
ALTER TABLE ONLY event_store.blobs
    ADD CONSTRAINT blobs_pkey PRIMARY KEY (head, ref);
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
ALTER TABLE ONLY event_store.large_values
    ADD CONSTRAINT large_values_pkey PRIMARY KEY (namespace, digest);
ALTER TABLE ONLY event_store.leader_leases
    ADD CONSTRAINT leader_leases_pkey PRIMARY KEY (name);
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
ALTER TABLE ONLY event_store.reports
    ADD CONSTRAINT reports_pkey PRIMARY KEY (head, number);
ALTER TABLE ONLY event_store.restores
    ADD CONSTRAINT restores_pkey PRIMARY KEY (epoch);
ALTER TABLE ONLY event_store.store
    ADD CONSTRAINT store_pkey PRIMARY KEY (one);
ALTER TABLE ONLY event_store.value_uses
    ADD CONSTRAINT value_uses_pkey PRIMARY KEY (head, digest);
ALTER TABLE ONLY loom.migrations
    ADD CONSTRAINT migrations_pkey PRIMARY KEY (schema, number);
ALTER TABLE ONLY retention.archives
    ADD CONSTRAINT archives_pkey PRIMARY KEY (incarnation);
ALTER TABLE ONLY retention.policies
    ADD CONSTRAINT policies_pkey PRIMARY KEY (namespace);
ALTER TABLE ONLY timers.timers
    ADD CONSTRAINT timers_pkey PRIMARY KEY (namespace, execution_id, incarnation, park_seq, wait_id, kind);
CREATE INDEX edges_by_child ON event_store.edges USING btree (child_incarnation, child_namespace, child_id, edge);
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
CREATE INDEX heads_by_status ON event_store.heads USING btree (namespace, status, ((- head))) WHERE (head > 0);
CREATE INDEX heads_by_workflow ON event_store.heads USING btree (namespace, workflow, status, ((- head))) WHERE (head > 0);
CREATE INDEX heads_cancels ON event_store.heads USING btree (cancel_deadline, head) WHERE ((status = ANY (ARRAY['pending'::text, 'running'::text, 'parked'::text])) AND (cancel_deadline IS NOT NULL));
CREATE INDEX heads_deadlines ON event_store.heads USING btree (deadline_at, head) WHERE ((status = ANY (ARRAY['pending'::text, 'running'::text, 'parked'::text])) AND (deadline_at IS NOT NULL) AND (cancel_requested_at IS NULL));
CREATE INDEX heads_delayed ON event_store.heads USING btree (namespace, queue, ((not_before - delay_ms))) WHERE ((status = ANY (ARRAY['pending'::text, 'running'::text])) AND (queue IS NOT NULL) AND (grant_hash IS NULL) AND (not_before IS NOT NULL));
CREATE INDEX heads_deleted ON event_store.heads USING btree (status_at) WHERE (status = 'deleted'::text);
CREATE INDEX heads_ended ON event_store.heads USING btree (namespace, ended_at, head) WHERE (ended_at IS NOT NULL);
CREATE INDEX heads_free ON event_store.heads USING btree (namespace, queue, hashtextextended(((workflow || '@'::text) || code_version), (0)::bigint), (((quarantined_at IS NOT NULL))::integer), (((not_before IS NOT NULL))::integer), COALESCE(not_before, created_at), head) WHERE ((status = ANY (ARRAY['pending'::text, 'running'::text])) AND (queue IS NOT NULL) AND (grant_hash IS NULL));
CREATE INDEX heads_granted ON event_store.heads USING btree (grant_hash) WHERE (grant_hash IS NOT NULL);
CREATE INDEX heads_overdue ON event_store.heads USING btree (wake_at, head) WHERE ((status = 'parked'::text) AND (wake_at IS NOT NULL));
CREATE INDEX heads_owned ON event_store.heads USING btree (namespace, queue, head) WHERE ((status = 'running'::text) AND (queue IS NOT NULL) AND (grant_hash IS NOT NULL));
CREATE INDEX heads_runnable ON event_store.heads USING btree (namespace, queue, status_at, head) WHERE ((status = ANY (ARRAY['pending'::text, 'running'::text])) AND (queue IS NOT NULL));
CREATE INDEX heads_without_message ON event_store.heads USING btree (status_at, head) WHERE ((status = 'parked'::text) AND (waits @? '$[*]."message"'::jsonpath));
CREATE UNIQUE INDEX inbox_in_order ON event_store.inbox USING btree (head, inbox_seq);
CREATE INDEX inbox_waiting ON event_store.inbox USING btree (head, name, inbox_seq) WHERE (consumed_at_seq IS NULL);
CREATE INDEX large_values_unused ON event_store.large_values USING btree (unused_since) WHERE (unused_since IS NOT NULL);
CREATE INDEX metas_by_name ON event_store.metas USING btree (name, head) WHERE (name IS NOT NULL);
CREATE INDEX metas_by_state ON event_store.metas USING btree (state, head) WHERE (state IS NOT NULL);
CREATE INDEX metas_by_tag ON event_store.metas USING gin (tags) WHERE (tags <> '{}'::text[]);
CREATE INDEX outbox_by_head ON event_store.outbox USING btree (head);
CREATE INDEX value_uses_by_digest ON event_store.value_uses USING btree (namespace, digest);
CREATE INDEX archives_by_id ON retention.archives USING btree (namespace, execution_id);
CREATE INDEX sweeps_by_time ON retention.sweeps USING btree (started_at);
CREATE INDEX timers_by_time ON timers.timers USING btree (wake_at, kind);
