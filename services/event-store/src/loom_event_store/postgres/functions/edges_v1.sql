-- The edge with this key, by one lookup in the unique index, which is ordered by key. With a plain equality, Postgres
-- may read all edges of a parent for each of its keys, which takes quadratic time for large groups. Postgres inlines
-- it.

CREATE OR REPLACE FUNCTION event_store.edge_named(p_head bigint, p_incarnation bigint, p_key text)
RETURNS SETOF event_store.edges
LANGUAGE sql STABLE AS $$
    SELECT * FROM (
        SELECT * FROM event_store.edges
         WHERE parent_head = p_head AND parent_incarnation = p_incarnation AND child_key >= p_key COLLATE "C"
         ORDER BY child_key LIMIT 1
    ) AS edge
     WHERE child_key = p_key
$$;

-- The edges with these keys. Without ROWS, Postgres expects 1,000 edges, and may read all heads to join them.
CREATE OR REPLACE FUNCTION event_store.edges_v1(p_parents bigint[], p_keys text[]) RETURNS SETOF event_store.edges
LANGUAGE sql STABLE ROWS 10 SET search_path = event_store, pg_temp AS $$
    SELECT edge.*
      FROM unnest(p_parents, p_keys) AS wanted (parent, key)
      JOIN heads ON heads.incarnation = wanted.parent
     CROSS JOIN LATERAL edge_named(heads.head, heads.incarnation, wanted.key) AS edge
$$;

-- The oldest unconsumed edges with this status that are marked as awaited. Postgres inlines it. With a plain equality,
-- it may read all edges of the parent in their order instead.
CREATE OR REPLACE FUNCTION event_store.marked_edges(p_head bigint, p_incarnation bigint, p_status text, p_limit integer)
RETURNS SETOF event_store.edges
LANGUAGE sql STABLE AS $$
    SELECT * FROM event_store.edges
     WHERE parent_head = p_head AND parent_incarnation = p_incarnation AND awaited AND consumed_at_seq IS NULL
       AND status >= p_status COLLATE "C" AND status <= p_status COLLATE "C"
     ORDER BY status, edge LIMIT p_limit
$$;
