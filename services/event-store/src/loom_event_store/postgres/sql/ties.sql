-- name: edges_around
-- the edges from and to these executions, without the outcomes
SELECT heads.namespace AS parent_namespace, heads.execution_id AS parent_id, edges.parent_incarnation, child_key,
       child_namespace, child_id, child_incarnation, edges.status, NULL AS outcome, NULL AS types, on_parent_close,
       scope, ignored, consumed_at_seq, edges.workflow, input_digest, judged, awaited
  FROM own.edges AS edges JOIN own.heads AS heads ON heads.head = edges.parent_head
 WHERE edges.parent_head = ANY (:heads::bigint[]) OR edges.child_incarnation = ANY (:incarnations::bigint[])
 ORDER BY edges.edge;

-- name: pins_of
SELECT * FROM own.pins WHERE head = ANY (:heads::bigint[]) ORDER BY head, owner;
