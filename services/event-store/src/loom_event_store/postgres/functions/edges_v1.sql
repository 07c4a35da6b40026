-- The edges with these keys, by one lookup each in the unique index, which is ordered by key. With a plain equality,
-- Postgres may read all edges of a parent for each of its keys, which takes quadratic time for large groups.
-- Without ROWS it expects 1,000 edges, and may read all heads to join them.

CREATE OR REPLACE FUNCTION event_store.edges_v1(p_parents bigint[], p_keys text[]) RETURNS SETOF event_store.edges
LANGUAGE sql STABLE ROWS 10 SET search_path = event_store, pg_temp AS $$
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
