-- name: lock_edges
-- locks in order of `edge`; the next statement reads them. Their parents are locked already, so no edge can move
SELECT edge FROM own.edges
 WHERE edge = ANY (ARRAY(SELECT edge FROM own.edges_v1(:parents, :keys)))
 ORDER BY edge
   FOR UPDATE;

-- name: edges_of_keys
SELECT edges.*, heads.namespace AS parent_namespace, heads.execution_id AS parent_id
  FROM own.edges_v1(:parents, :keys) AS edges JOIN own.heads AS heads ON heads.head = edges.parent_head;

-- name: awaited_edges
-- without the outcomes
SELECT heads.namespace AS parent_namespace, heads.execution_id AS parent_id, edges.parent_incarnation, child_key,
       child_namespace, child_id, child_incarnation, edges.status, NULL AS outcome, NULL AS types, on_parent_close,
       scope, ignored, consumed_at_seq, edges.workflow, input_digest, judged, awaited
  FROM own.edges_v1(:parents, :keys) AS edges JOIN own.heads AS heads ON heads.head = edges.parent_head;

-- name: marked_edges
-- without the outcomes; :statuses is a JSON array
SELECT heads.namespace AS parent_namespace, heads.execution_id AS parent_id, edges.parent_incarnation, child_key,
       child_namespace, child_id, child_incarnation, edges.status, NULL AS outcome, NULL AS types, on_parent_close,
       scope, ignored, consumed_at_seq, edges.workflow, input_digest, judged, awaited
  FROM own.heads AS heads, json_array_elements_text(:statuses::text::json) AS wanted (status),
       own.marked_edges(heads.head, heads.incarnation, wanted.status, :limit) AS edges
 WHERE heads.incarnation = :parent
 ORDER BY edges.status, edges.edge LIMIT :limit;

-- name: edges_of_children
SELECT edges.*, heads.namespace AS parent_namespace, heads.execution_id AS parent_id
  FROM own.edges AS edges
  JOIN own.heads AS heads ON heads.head = edges.parent_head
 WHERE edges.child_incarnation = ANY (:incarnations::bigint[])
 ORDER BY edges.edge;

-- name: edges_of_parent
SELECT edges.*, heads.namespace AS parent_namespace, heads.execution_id AS parent_id
  FROM own.heads AS heads
  JOIN own.edges AS edges ON edges.parent_head = heads.head AND edges.parent_incarnation = heads.incarnation
 WHERE heads.incarnation = :parent
 ORDER BY edges.edge;

-- name: children
-- as many as fit into a page, in the order in which they were created; begins at the first if :after is null or unknown
SELECT * FROM (
    SELECT edges.*, heads.namespace AS parent_namespace, heads.execution_id AS parent_id,
           sum(own.size_of(edges.outcome, edges.types)) OVER (ORDER BY edges.edge) AS bytes
      FROM own.heads AS heads
      JOIN own.edges AS edges ON edges.parent_head = heads.head AND edges.parent_incarnation = heads.incarnation
     WHERE heads.incarnation = :parent
       AND edges.edge > coalesce((
           SELECT last.edge FROM own.edges AS last
            WHERE last.parent_head = heads.head AND last.parent_incarnation = heads.incarnation
              AND last.child_key = :after
       ), 0)
     ORDER BY edges.edge LIMIT :limit
) AS page
 WHERE coalesce(bytes, 0) <= :page_bytes OR bytes = own.size_of(outcome, types) ORDER BY edge;

-- name: unheard
-- the work that waits for the owners of these heads: the newest message, children that have ended
SELECT heads.head,
       (
           SELECT max(inbox_seq) FROM own.inbox AS inbox WHERE inbox.head = heads.head AND consumed_at_seq IS NULL
       ) AS inbox_seq,
       ARRAY(
           SELECT child_key FROM own.edges
            WHERE parent_head = heads.head AND parent_incarnation = heads.incarnation
              AND status <> 'open' AND consumed_at_seq IS NULL AND NOT ignored
            ORDER BY child_key LIMIT 1000
       ) AS child_keys
  FROM own.heads AS heads WHERE heads.head = ANY (:heads::bigint[]);
