-- Retention: finding the executions that have expired, exporting them and deleting their rows.
-- The first three statements repeat the condition of the index heads_expiring, so that they can use it.

-- name: ended_workflows
-- one index lookup for each workflow, and one for each of its final statuses
WITH RECURSIVE names (name, number) AS (
    SELECT min(workflow), 1 FROM own.heads
     WHERE namespace = :namespace AND workflow > :after
       AND status IN ('completed', 'failed', 'cancelled', 'continued') AND ended_at IS NOT NULL
    UNION ALL
    SELECT (SELECT min(workflow) FROM own.heads
             WHERE namespace = :namespace AND workflow > names.name
               AND status IN ('completed', 'failed', 'cancelled', 'continued') AND ended_at IS NOT NULL), number + 1
      FROM names WHERE names.name IS NOT NULL AND number < :limit
), endings (ending) AS (VALUES ('completed'), ('failed'), ('cancelled'), ('continued'))
SELECT name, ending, (
           SELECT min(ended_at) FROM own.heads
            WHERE namespace = :namespace AND workflow = name AND status = ending
              AND status IN ('completed', 'failed', 'cancelled', 'continued') AND ended_at IS NOT NULL
       ) AS oldest_at
  FROM names, endings WHERE name IS NOT NULL ORDER BY number;

-- name: ended
-- skips postponed executions in the index, without reading their rows
SELECT * FROM own.heads
 WHERE namespace = :namespace AND workflow = :workflow AND status = :status
   AND status IN ('completed', 'failed', 'cancelled', 'continued') AND ended_at IS NOT NULL
   AND (ended_at, head) > (:ended_since, :after) AND ended_at < :ended_before
   AND coalesce(postponed_until, 0) <= :due_at
 ORDER BY ended_at, head LIMIT :limit;

-- name: count_ended
SELECT count(*) AS count, min(ended_at) FILTER (WHERE postponed_until IS NOT NULL) AS postponed_since FROM (
    SELECT ended_at, postponed_until FROM own.heads
     WHERE namespace = :namespace AND workflow = :workflow AND status = :status
       AND status IN ('completed', 'failed', 'cancelled', 'continued') AND ended_at IS NOT NULL AND ended_at < :ended_before
     ORDER BY ended_at LIMIT :limit
) AS found;

-- name: has_more_to_purge (postgres)
SELECT (SELECT 1 FROM own.heads WHERE status = 'deleted' AND status_at < :deleted_before AND own.owns(namespace)
         ORDER BY status_at LIMIT 1 OFFSET :tombstones) IS NOT NULL
    OR (SELECT 1 FROM own.large_values WHERE unused_since < :unused_before AND substr(bytes, 1, 11) <> 'loom.object'
           AND own.owns(namespace) ORDER BY unused_since LIMIT 1 OFFSET :values) IS NOT NULL;

-- name: has_more_to_purge (sqlite)
SELECT (SELECT 1 FROM heads WHERE status = 'deleted' AND status_at < :deleted_before
         ORDER BY status_at LIMIT 1 OFFSET :tombstones) IS NOT NULL
    OR (SELECT 1 FROM large_values
         WHERE unused_since < :unused_before AND CAST(substr(bytes, 1, 11) AS text) <> 'loom.object'
         ORDER BY unused_since LIMIT 1 OFFSET :values) IS NOT NULL;

-- name: bytes_beside_logs (postgres)
-- the size of the meta and the edges of each head that has no transcript and no unread message
SELECT given.head,
       coalesce((SELECT octet_length(meta) FROM own.metas WHERE head = given.head), 0) + (
           SELECT coalesce(sum(:line_bytes + coalesce(octet_length(outcome), 0) + coalesce(octet_length(types), 0)), 0)
             FROM own.edges WHERE parent_head = given.head
       ) AS bytes
  FROM unnest(:heads::bigint[]) AS given (head)
 WHERE (SELECT 1 FROM own.blobs WHERE head = given.head LIMIT 1) IS NULL
   AND (SELECT 1 FROM own.inbox WHERE head = given.head AND consumed_at_seq IS NULL LIMIT 1) IS NULL;

-- name: bytes_beside_logs (sqlite)
-- the size of the meta and the edges of each head that has no transcript and no unread message
SELECT given.value AS head,
       coalesce((SELECT length(meta) FROM metas WHERE head = given.value), 0) + (
           SELECT coalesce(sum(:line_bytes + coalesce(length(outcome), 0) + coalesce(length(types), 0)), 0)
             FROM edges WHERE parent_head = given.value
       ) AS bytes
  FROM json_each(:heads) AS given
 WHERE NOT EXISTS (SELECT 1 FROM blobs WHERE head = given.value)
   AND NOT EXISTS (SELECT 1 FROM inbox WHERE head = given.value AND consumed_at_seq IS NULL);

-- name: whole_logs (postgres)
SELECT events.* FROM unnest(:heads::bigint[]) AS given (head),
       LATERAL (SELECT * FROM own.events WHERE head = given.head ORDER BY seq) AS events
 ORDER BY events.head, events.seq;

-- name: whole_logs (sqlite)
SELECT * FROM events WHERE head IN (SELECT value FROM json_each(:heads)) ORDER BY head, seq;

-- name: whole_edges (postgres)
SELECT edges.* FROM unnest(:heads::bigint[]) AS given (head), LATERAL (
    SELECT edges.*, heads.namespace AS parent_namespace, heads.execution_id AS parent_id
      FROM own.heads AS heads
      JOIN own.edges AS edges ON edges.parent_head = heads.head AND edges.parent_incarnation = heads.incarnation
     WHERE heads.head = given.head ORDER BY edges.edge
) AS edges
 ORDER BY edges.parent_head, edges.edge;

-- name: whole_edges (sqlite)
SELECT edges.*, heads.namespace AS parent_namespace, heads.execution_id AS parent_id
  FROM heads CROSS JOIN edges ON edges.parent_head = heads.head AND edges.parent_incarnation = heads.incarnation
 WHERE heads.head IN (SELECT value FROM json_each(:heads))
 ORDER BY edges.parent_head, edges.edge;

-- name: remove_events (sqlite)
DELETE FROM events WHERE head = :head;

-- name: remove_metas (sqlite)
DELETE FROM metas WHERE head = :head;

-- name: remove_blobs (sqlite)
DELETE FROM blobs WHERE head = :head;

-- name: remove_reports (sqlite)
DELETE FROM reports WHERE head = :head;

-- name: remove_inbox (sqlite)
DELETE FROM inbox WHERE head = :head;

-- name: remove_grants (sqlite)
DELETE FROM grants WHERE head = :head;

-- name: remove_refusals (sqlite)
DELETE FROM refusals WHERE head = :head;

-- name: remove_pins (sqlite)
DELETE FROM pins WHERE head = :head;

-- name: remove_edges (sqlite)
DELETE FROM edges WHERE parent_head = :head AND parent_incarnation = :parent_incarnation;

-- name: forget_tombstones (sqlite)
-- a limited number at a time
DELETE FROM heads WHERE head IN (
    SELECT head FROM heads WHERE status = 'deleted' AND status_at < :before ORDER BY status_at LIMIT :limit
);
