-- Complete jobs, and claim the next executions, in one transaction. `loom.stores.exchanges` takes the same steps for
-- the other stores. It claims up to p_room executions in the order of `claims_v2`, less one for each end that is left
-- out. The claim of a new job of p_jobs also records its STEP_STARTED, whose payload is in p_starts. Such a job
-- gets the lease in p_ttls, unless that is null.
-- Returns four kinds of rows:
--   - `item` from 1: this end is stored, perhaps by an earlier try.
--   - `item` 0: the call has polled.
--   - With `claimed`: the head of an ordinary claim, and its pending work, as JSON.
--   - With `payload`: a begun job, with the payload and the types of its first event.
-- Locking: skips locked heads. Only a call that stores no end waits for the queue's lock, in `claims_v2`. If the same
-- call is sent twice at once, the second waits for the first.

DO $$ BEGIN
    CREATE TYPE event_store.job_end_v1 AS (
        namespace text, execution_id text, incarnation bigint, token bigint, grant_hash text,
        step_end text, result text, types text, result_digest text, traceparent text
    );
EXCEPTION WHEN duplicate_object THEN NULL;
END $$;

-- Return the numbers of the ends that are stored, from 1. The same rule as `end_job` in the kernel.
CREATE OR REPLACE FUNCTION event_store.end_jobs(p_ends event_store.job_end_v1[], generation bigint) RETURNS integer[]
LANGUAGE plpgsql VOLATILE AS $$
#variable_conflict use_column
DECLARE
    free_heads bigint[] := lock_free(p_ends);
    now bigint := instant();
    stored integer[];
BEGIN
    WITH changed AS (
        UPDATE heads AS h SET
            last_seq = 4, log_bytes = log_bytes + size_of(step_end, types) + size_of(result, types),
            claims_without_progress = 0, failures = 0, failure = NULL, quarantined_at = NULL,
            status = 'completed', final_status = 'completed', status_at = now, ended_at = now,
            owner = NULL, grant_hash = NULL, lease_until = NULL, result_digest = given.result_digest
          FROM unnest(free_heads, p_ends) WITH ORDINALITY AS given (head)
         WHERE h.head = given.head
           AND holds_grant(h, given.incarnation, given.token, given.grant_hash, generation, now)
           -- Nothing has happened since the step's start, and the end changes no other row.
           AND (status = 'running' AND last_seq = 2 AND link = 1 AND inbox_mark IS NULL AND debts IS NULL) IS TRUE
           AND (SELECT kind FROM events WHERE head = h.head AND seq = 2) = 'STEP_STARTED'
           AND (SELECT 1 FROM inbox WHERE head = h.head AND consumed_at_seq IS NULL LIMIT 1) IS NULL
           AND (SELECT 1 FROM edges WHERE child_incarnation = h.incarnation LIMIT 1) IS NULL
        RETURNING h.head, h.token, ordinality, step_end, result, types, given.traceparent
    ), logged AS (
        INSERT INTO events (head, seq, kind, payload, types, fence, kernel, traceparent, recorded_at)
        SELECT head, seq, kind, payload, types, token, true, traceparent, now FROM changed, LATERAL (
            VALUES (3, 'STEP_COMPLETED', step_end), (4, 'EXECUTION_COMPLETED', result)
        ) AS event (seq, kind, payload)
    )
    SELECT array_agg(ordinality) INTO stored FROM changed;
    IF cardinality(stored) = cardinality(p_ends) THEN
        RETURN stored;
    END IF;
    -- An earlier try may have stored the others. Only the owner of a token can complete an execution under it.
    RETURN ARRAY(
        SELECT ordinality FROM unnest(p_ends) WITH ORDINALITY AS given WHERE (
            SELECT final_status = 'completed' AND token = given.token AND namespace = given.namespace
                   AND execution_id IN (given.execution_id, given.execution_id || '~' || given.incarnation)
              FROM heads WHERE incarnation = given.incarnation
        )
    );
END
$$;

-- Lock the oldest p_max plain executions that a poll can claim, and return their heads in that order.
CREATE OR REPLACE FUNCTION event_store.lock_plain(
    p_namespace text, p_queue text, p_workflows text[], p_replay integer, p_max integer, now bigint
) RETURNS bigint[]
LANGUAGE plpgsql VOLATILE AS $$
DECLARE
    locked bigint[] := '{}';
    wanted integer;
    page record;
    last bigint[] := '{0,0}'; -- the last candidate read, as its time and its head
BEGIN
    LOOP -- until the queue ends, because other workers may have locked any number of the first candidates
        wanted := p_max - cardinality(locked);
        SELECT count(*) AS looked, max(ARRAY[seen.at, seen.head]) AS last,
               array_agg(free.head ORDER BY seen.at, seen.head) FILTER (WHERE free.head IS NOT NULL) AS locked
          INTO page FROM (
            SELECT DISTINCT ON (at, head) *
              FROM list_plain(p_namespace, p_queue, p_workflows, p_replay, false, now, last[1], last[2], wanted)
             ORDER BY at, head LIMIT wanted
          ) AS seen LEFT JOIN LATERAL (
            SELECT head FROM heads
             WHERE head = seen.head AND (incarnation = seen.incarnation AND token = seen.token
               AND status IN ('pending', 'running') AND grant_hash IS NULL) IS TRUE AND head <> ALL (locked)
               AND can_run(heads, p_workflows, p_replay)
               FOR UPDATE SKIP LOCKED
          ) AS free ON true;
        locked := locked || page.locked;
        last := page.last;
        EXIT WHEN cardinality(locked) = p_max OR page.looked < wanted;
    END LOOP;
    RETURN locked;
END
$$;

CREATE OR REPLACE FUNCTION event_store.exchange_v2(
    p_namespace text, p_queue text, p_workflows text[], p_jobs text[], p_starts text[], p_ttls bigint[],
    p_room integer, p_grant_hash text, p_owner text, p_ttl_ms bigint, p_replay integer, p_bytes integer,
    p_ends event_store.job_end_v1[]
) RETURNS TABLE (
    item integer, claimed text, execution_id text, incarnation bigint, token bigint, workflow_key text, payload text,
    types text, created_at bigint, claimed_at bigint, deadline_at bigint, "group" text, priority integer,
    has_total boolean, subject text, traceparent text
)
LANGUAGE plpgsql VOLATILE SECURITY DEFINER
SET search_path = event_store, pg_temp SET plan_cache_mode = force_generic_plan
SET enable_seqscan = off SET enable_hashjoin = off SET enable_mergejoin = off SET jit = off AS $$
#variable_conflict use_column
DECLARE
    generation bigint := epoch();
    now bigint;
    stored integer[] := '{}';
    most integer;
    is_retry boolean;
    is_claimed boolean; -- the heads in `taken` have their new tokens
    taken bigint[];
    others bigint[]; -- those in `taken` that aren't begun
    done record;
BEGIN
    PERFORM check_isolation();
    PERFORM pg_advisory_xact_lock(hashtextextended(p_grant_hash, 0));
    IF cardinality(p_ends) > 0 THEN
        stored := end_jobs(p_ends, generation);
        FOREACH item IN ARRAY stored LOOP
            RETURN NEXT;
        END LOOP;
    END IF;

    now := instant();
    most := p_room - (cardinality(p_ends) - cardinality(stored));
    others := ARRAY(
        SELECT head FROM heads AS h
         WHERE grant_hash = p_grant_hash
           AND (namespace = p_namespace AND queue = p_queue AND status = 'running') IS TRUE -- not by their indexes (H56)
           AND holds_grant(h, incarnation, token, p_grant_hash, generation, now)
         ORDER BY head
    );
    is_retry := cardinality(others) > 0; -- the worker may already run these, so they must get no further event
    IF NOT is_retry THEN
        IF most < 1 THEN
            RETURN;
        END IF;
        is_claimed := needs_lanes(p_namespace, p_queue, now);
        IF NOT is_claimed THEN
            taken := lock_plain(p_namespace, p_queue, p_workflows, p_replay, most, now);
        ELSIF cardinality(stored) > 0 THEN
            -- A slot that is freed and taken in one transaction would never reach another worker. And the ends must
            -- not wait for the queue's lock.
            RETURN;
        ELSE
            taken := ARRAY(SELECT head FROM claims_v2(
                p_namespace, p_queue, p_workflows, most, p_grant_hash, p_owner, p_ttl_ms, p_replay
            ));
            now := instant(); -- it may have waited
        END IF;
    END IF;
    item := 0;
    RETURN NEXT;
    item := NULL;

    IF cardinality(taken) > 0 THEN
        FOR done IN
            WITH chosen AS MATERIALIZED (
                -- The same rule as `can_begin` and `begin_job` in the kernel.
                SELECT place, h.head, named.key, e.payload, e.types, CASE WHEN
                           h.last_seq = 1 AND link = 1 AND h.token & 4294967295 = is_claimed::integer
                           AND replay = p_replay AND rules IS NULL
                           AND num_nonnulls(parent_key, cancel_seq, budgets, inbox_mark) = 0
                           AND (deadline_at IS NULL OR deadline_at > now)
                           AND (SELECT 1 FROM inbox WHERE head = h.head AND consumed_at_seq IS NULL LIMIT 1) IS NULL
                           AND NOT refers_to('', e.payload, e.types) AND strpos(e.payload, '"schedule":') = 0
                       THEN array_position(p_jobs, named.key) END AS job
                  FROM unnest(taken) WITH ORDINALITY AS each (head, place) JOIN heads AS h USING (head)
                 CROSS JOIN LATERAL (SELECT (workflow || '@' || code_version) COLLATE "default") AS named (key)
                  LEFT JOIN LATERAL (
                    SELECT payload, types FROM events WHERE head = h.head AND seq = 1 AND h.log_bytes <= p_bytes LIMIT 1
                  ) AS e ON true
            ), changed AS (
                -- One update for the claim and the event, because each new version of a head enters many indexes.
                UPDATE heads AS h SET
                    token = CASE WHEN is_claimed THEN token ELSE next_token(token, generation) END,
                    claims_without_progress = claims_without_progress + (NOT is_claimed)::integer,
                    grant_hash = p_grant_hash, owner = p_owner, lease_until = now + ttl_ms, lease_ms = ttl_ms,
                    status = 'running', status_at = CASE WHEN status = 'running' THEN status_at ELSE now END,
                    not_before = NULL, last_seq = last_seq + (step IS NOT NULL)::integer,
                    log_bytes = log_bytes + coalesce(octet_length(step), 0)
                  FROM chosen, LATERAL (SELECT p_starts[job], coalesce(p_ttls[job], p_ttl_ms)) AS start (step, ttl_ms)
                 WHERE h.head = chosen.head
                RETURNING chosen.*, step, h.execution_id, h.incarnation, h.token, h.created_at, h.status_at,
                          h.deadline_at, h."group", h.priority, h.has_total, h.subject, h.traceparent
            ), logged AS (
                INSERT INTO events (head, seq, kind, payload, fence, kernel, traceparent, recorded_at)
                SELECT head, 2, 'STEP_STARTED', step, token, true, traceparent, now FROM changed WHERE step IS NOT NULL
            ), granted AS (
                INSERT INTO grants (head, token, rule, owner, at)
                SELECT head, token, 'claim', p_owner, now FROM changed WHERE step IS NOT NULL AND NOT is_claimed
            )
            SELECT * FROM changed ORDER BY place
        LOOP
            IF done.step IS NULL THEN
                others := others || done.head;
            ELSE
                execution_id := done.execution_id;
                incarnation := done.incarnation;
                token := done.token;
                workflow_key := done.key;
                payload := done.payload;
                types := done.types;
                created_at := done.created_at;
                claimed_at := done.status_at;
                deadline_at := done.deadline_at;
                "group" := done."group";
                priority := done.priority;
                has_total := done.has_total;
                subject := done.subject;
                traceparent := done.traceparent;
                RETURN NEXT;
            END IF;
        END LOOP;
    END IF;

    IF cardinality(others) > 0 THEN
        IF NOT is_retry AND NOT is_claimed THEN -- unlike a new job, these may have too many rows in `grants`
            PERFORM record_grants(ARRAY(SELECT h FROM heads AS h WHERE head = ANY (others)), 'claim', now);
        END IF;
        FOR claimed IN
            SELECT to_jsonb(h) || to_jsonb(pending)
              FROM unnest(others) WITH ORDINALITY AS each (head, place) JOIN heads AS h USING (head)
             CROSS JOIN LATERAL pending_work(h.head, h.incarnation) AS pending ORDER BY place
        LOOP
            RETURN NEXT;
        END LOOP;
    END IF;
END
$$;
