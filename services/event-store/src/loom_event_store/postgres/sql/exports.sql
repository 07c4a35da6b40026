-- name: bytes_beside_logs
-- the size of the meta and the edges of each head that has no transcript and no unread message
SELECT given.head,
       coalesce((SELECT octet_length(meta) FROM own.metas WHERE head = given.head), 0) + (
           SELECT coalesce(sum(:line_bytes + coalesce(octet_length(outcome), 0) + coalesce(octet_length(types), 0)), 0)
             FROM own.edges WHERE parent_head = given.head
       ) AS bytes
  FROM unnest(:heads::bigint[]) AS given (head)
 WHERE (SELECT 1 FROM own.blobs WHERE head = given.head LIMIT 1) IS NULL
   AND (SELECT 1 FROM own.inbox WHERE head = given.head AND consumed_at_seq IS NULL LIMIT 1) IS NULL;

-- name: whole_logs
SELECT events.* FROM unnest(:heads::bigint[]) AS given (head),
       LATERAL (SELECT * FROM own.events WHERE head = given.head ORDER BY seq) AS events
 ORDER BY events.head, events.seq;

-- name: whole_edges
SELECT edges.* FROM unnest(:heads::bigint[]) AS given (head), LATERAL (
    SELECT edges.*, heads.namespace AS parent_namespace, heads.execution_id AS parent_id
      FROM own.heads AS heads
      JOIN own.edges AS edges ON edges.parent_head = heads.head AND edges.parent_incarnation = heads.incarnation
     WHERE heads.head = given.head ORDER BY edges.edge
) AS edges
 ORDER BY edges.parent_head, edges.edge;
