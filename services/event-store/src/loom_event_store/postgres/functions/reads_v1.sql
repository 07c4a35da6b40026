-- Frequent reads. They are functions so that Postgres plans them once: planning costs more than reading.
-- All are STABLE, so those in one statement see one snapshot. Each row is found by a lookup in a unique index, whatever
-- the tables held when the plan was made (H56).

-- Return the heads with these names.
CREATE OR REPLACE FUNCTION event_store.heads_named_v1(p_namespaces text[], p_ids text[])
RETURNS SETOF event_store.heads
LANGUAGE plpgsql STABLE
SET search_path = event_store, pg_temp SET plan_cache_mode = force_generic_plan SET enable_seqscan = off
SET jit = off AS $$
BEGIN
    FOR item IN 1 .. cardinality(p_ids) LOOP
        RETURN QUERY SELECT * FROM heads WHERE namespace = p_namespaces[item] AND execution_id = p_ids[item];
    END LOOP;
END
$$;

-- Return the edges that a head's waits name, without their outcomes, as a JSON array. Null if there are none.
-- Waits of an unknown form name none.
CREATE OR REPLACE FUNCTION event_store.awaited_edges_v1(h event_store.heads) RETURNS json
LANGUAGE plpgsql STABLE
SET search_path = event_store, pg_temp SET plan_cache_mode = force_generic_plan SET enable_seqscan = off
SET jit = off AS $$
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
$$;

-- Return the terminal event of a head as a JSON object. Null if it has none.
CREATE OR REPLACE FUNCTION event_store.terminal_event_v1(h event_store.heads) RETURNS json
LANGUAGE plpgsql STABLE
SET search_path = event_store, pg_temp SET plan_cache_mode = force_generic_plan SET enable_seqscan = off
SET jit = off AS $$
BEGIN
    RETURN (
        SELECT to_json(events) FROM events
         WHERE h.ended_at IS NOT NULL AND head = h.head
           AND kind IN ('EXECUTION_COMPLETED', 'EXECUTION_FAILED', 'EXECUTION_CANCELLED', 'EXECUTION_CONTINUED')
         ORDER BY seq DESC LIMIT 1
    );
END
$$;

-- Return the meta of a head as a JSON object. Null if it has none.
CREATE OR REPLACE FUNCTION event_store.meta_of_v1(h event_store.heads) RETURNS json
LANGUAGE plpgsql STABLE
SET search_path = event_store, pg_temp SET plan_cache_mode = force_generic_plan SET enable_seqscan = off
SET jit = off AS $$
BEGIN
    RETURN (SELECT to_json(metas) FROM metas WHERE head = h.head);
END
$$;

-- Return the last event of a head as a JSON object. Null if it is large, and would delay the reads beside it.
CREATE OR REPLACE FUNCTION event_store.last_event_v1(h event_store.heads) RETURNS json
LANGUAGE plpgsql STABLE
SET search_path = event_store, pg_temp SET plan_cache_mode = force_generic_plan SET enable_seqscan = off
SET jit = off AS $$
BEGIN
    RETURN (
        SELECT to_json(events) FROM events WHERE head = h.head AND seq = h.last_seq AND size_of(payload, types) <= 16384
    );
END
$$;

-- Return all waiting messages of a head as a JSON array, oldest first. Null if they are many or large.
CREATE OR REPLACE FUNCTION event_store.short_inbox_v1(h event_store.heads) RETURNS json
LANGUAGE plpgsql STABLE
SET search_path = event_store, pg_temp SET plan_cache_mode = force_generic_plan SET enable_seqscan = off
SET jit = off AS $$
BEGIN
    RETURN (
        SELECT coalesce(json_agg(waiting ORDER BY inbox_seq) FILTER (WHERE size_of(payload, types) <= 16384), '[]')
          FROM (SELECT * FROM inbox WHERE head = h.head AND consumed_at_seq IS NULL ORDER BY name LIMIT 8) AS waiting
        HAVING count(*) < 8 AND coalesce(sum(size_of(payload, types)), 0) <= 16384
    );
END
$$;

-- Return the whole logs of heads that still have these tokens. With another token, the row may belong to a new execution.
CREATE OR REPLACE FUNCTION event_store.logs_v1(p_heads bigint[], p_tokens bigint[]) RETURNS SETOF event_store.events
LANGUAGE plpgsql STABLE
SET search_path = event_store, pg_temp SET plan_cache_mode = force_generic_plan SET enable_seqscan = off
SET jit = off AS $$
BEGIN
    FOR item IN 1 .. cardinality(p_heads) LOOP
        RETURN QUERY SELECT * FROM events
         WHERE head = (SELECT head FROM heads WHERE head = p_heads[item] AND token = p_tokens[item]) ORDER BY seq;
    END LOOP;
END
$$;

-- The same for the tails of logs: their events from the last answered park on. Leaves out a tail that is too large.
CREATE OR REPLACE FUNCTION event_store.tails_v1(p_heads bigint[], p_tokens bigint[], p_events integer, p_bytes bigint)
RETURNS SETOF event_store.events
LANGUAGE plpgsql STABLE
SET search_path = event_store, pg_temp SET plan_cache_mode = force_generic_plan SET enable_seqscan = off
SET jit = off AS $$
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
