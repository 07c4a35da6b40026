-- Answer parks of different executions: by a timer that is due, by ended children, or by an operator. Returns a row for
-- each park that was answered, with the number of its call from 1. The kernel decides about the others.
-- Locking: leaves out the calls whose head is locked. `copy_outcomes` then locks the edges of each parent.

DO $$ BEGIN
    CREATE TYPE event_store.resume_call_v2 AS (
        namespace text, execution_id text, incarnation bigint, park_seq bigint,
        wait text, -- null to resume the execution without an answer
        keys text[], -- of the children that satisfy the wait
        token bigint, grant_hash text, -- of a worker that acquired the park and so already has the new token, else null
        batch_id text, digest text, traceparent text
    );
EXCEPTION WHEN duplicate_object THEN NULL;
END $$;

CREATE OR REPLACE FUNCTION event_store.resume_v2(p_calls event_store.resume_call_v2[])
RETURNS TABLE (item integer, resumed_seq bigint, token bigint)
LANGUAGE plpgsql VOLATILE SECURITY DEFINER
SET search_path = event_store, pg_temp SET plan_cache_mode = force_generic_plan
SET enable_seqscan = off SET enable_hashjoin = off SET enable_mergejoin = off SET jit = off AS $$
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
               CASE WHEN form ? 'operator' OR given.token IS NULL AND wait IS NULL THEN 'operator' ELSE 'resume' END
                   AS whose
          FROM unnest(free_heads, p_calls) WITH ORDINALITY AS given (head)
         CROSS JOIN LATERAL (SELECT * FROM heads WHERE head = given.head LIMIT 1) AS h
          LEFT JOIN jsonb_array_elements(CASE WHEN wait IS NOT NULL THEN waits END) AS w (form) ON form->>'id' = wait
         WHERE (given.incarnation IS NULL OR h.incarnation = given.incarnation)
           -- A park has one answer. A late or repeated resume must not end a later park.
           AND status = 'parked' AND h.park_seq = given.park_seq AND NOT unknown_tail
           -- With a credential, the caller must have acquired this park, and still hold its lease.
           AND (given.token IS NULL OR owner IS NOT NULL
                AND holds_grant(h::heads, given.incarnation, given.token, given.grant_hash, generation, now))
           -- The kernel decides about a message. A timer never fires early, whatever the caller's clock says.
           AND (wait IS NULL OR NOT form ? 'message' AND coalesce((form->'timer'->>'wake_at')::bigint, now) <= now)
           AND (coalesce(wait, '') NOT LIKE '%/timeout/%' -- a pause may have put the timeout off
                OR (SELECT min(pause) FROM holds WHERE chain = h.chain) IS NULL)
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

-- Copy the outcomes of the children in p_keys to the log of their parent, which is locked, and with them those of other
-- ended children that the park awaits. Returns their number and size. If the children don't satisfy the wait, changes
-- nothing and returns nulls.
-- Locking: locks the children's edges in order of `edge`, and reads them in the next statement.
CREATE OR REPLACE FUNCTION event_store.copy_outcomes(
    h event_store.heads, wait jsonb, p_keys text[], p_fence bigint, p_batch_id text, p_digest text, p_traceparent text,
    now bigint, OUT outcomes integer, OUT bytes bigint
)
LANGUAGE plpgsql VOLATILE AS $$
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

-- Return true if the children in p_keys are marked as awaited, have ended, weren't consumed before, and satisfy a
-- group without members. Call it with their edges locked. Other children may end meanwhile: it stays true.
CREATE OR REPLACE FUNCTION event_store.is_awaited_met(h event_store.heads, p_group jsonb, p_keys text[]) RETURNS boolean
LANGUAGE plpgsql VOLATILE SET search_path = event_store, pg_temp AS $$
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

-- Return the keys of the children that a wait is for, null if it is for something else.
CREATE OR REPLACE FUNCTION event_store.members_of(wait jsonb) RETURNS text[]
LANGUAGE sql IMMUTABLE AS $$
    SELECT CASE WHEN wait ? 'child' THEN ARRAY[wait->'child'->>'key']
                WHEN wait ? 'group' THEN ARRAY(SELECT jsonb_array_elements_text(wait->'group'->'members')) END
$$;

-- Return true if the children in p_keys have ended, weren't consumed before, and satisfy the wait. Null if it is for
-- something else than children. Call it with their edges locked.
CREATE OR REPLACE FUNCTION event_store.is_met(h event_store.heads, wait jsonb, members text[], p_keys text[])
RETURNS boolean
LANGUAGE plpgsql VOLATILE SET search_path = event_store, pg_temp AS $$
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
