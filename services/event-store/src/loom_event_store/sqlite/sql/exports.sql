-- name: bytes_beside_logs
-- the size of the meta and the edges of each head that has no transcript and no unread message
SELECT given.value AS head,
       coalesce((SELECT length(meta) FROM metas WHERE head = given.value), 0) + (
           SELECT coalesce(sum(:line_bytes + coalesce(length(outcome), 0) + coalesce(length(types), 0)), 0)
             FROM edges WHERE parent_head = given.value
       ) AS bytes
  FROM json_each(:heads) AS given
 WHERE NOT EXISTS (SELECT 1 FROM blobs WHERE head = given.value)
   AND NOT EXISTS (SELECT 1 FROM inbox WHERE head = given.value AND consumed_at_seq IS NULL);

-- name: whole_logs
SELECT * FROM events WHERE head IN (SELECT value FROM json_each(:heads)) ORDER BY head, seq;

-- name: whole_edges
SELECT edges.*, heads.namespace AS parent_namespace, heads.execution_id AS parent_id
  FROM heads CROSS JOIN edges ON edges.parent_head = heads.head AND edges.parent_incarnation = heads.incarnation
 WHERE heads.head IN (SELECT value FROM json_each(:heads))
 ORDER BY edges.parent_head, edges.edge;
