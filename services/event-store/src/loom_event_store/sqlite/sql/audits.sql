-- name: numbers_of
SELECT head AS id FROM heads
 WHERE incarnation IN (SELECT value FROM json_each(:incarnations)) AND +namespace = :namespace ORDER BY head;

-- name: numbers_in_live
WITH RECURSIVE names (name) AS (
    SELECT min(namespace) FROM heads
    UNION ALL
    SELECT (SELECT min(namespace) FROM heads WHERE namespace > names.name) FROM names WHERE names.name IS NOT NULL
)
SELECT head AS id FROM (
    SELECT head FROM heads INDEXED BY heads_by_status
     WHERE namespace IN names AND status IN ('pending', 'running', 'parked') AND head > :after ORDER BY head LIMIT :limit
)
UNION
SELECT head FROM (
    SELECT head FROM audits WHERE head > :after AND (is_live OR findings IS NOT NULL) ORDER BY head LIMIT :limit
)
 ORDER BY id LIMIT :limit;

-- name: subjects
-- a withdrawn message is consumed at 0, which is in no log
SELECT wanted.value AS number, heads.*, audits.version AS audit_version, audits.incarnation AS audit_incarnation,
       is_live, audits.seq AS seal_seq, audits.digest AS seal_digest, progress, audits.waits AS audit_waits, findings,
       accepted,
       (SELECT 1 FROM pins WHERE head = wanted.value AND owner = :owner) AS is_pinned,
       (SELECT max(seq) FROM events WHERE head = wanted.value) AS log_end,
       (SELECT max(token) FROM grants WHERE head = wanted.value) AS greatest_grant,
       (SELECT count(*) FROM approvals WHERE head = wanted.value AND status IN ('open', 'ended')) AS approvals,
       (SELECT count(*) FROM value_uses AS used WHERE head = wanted.value AND (
           SELECT 1 FROM large_values WHERE namespace = used.namespace AND digest = used.digest
       ) IS NULL) AS lost_values,
       count(edge) AS children, count(consumed_at_seq) AS outcomes, total(consumed_at_seq) AS outcomes_total,
       max(edges.status = 'open' AND input_digest IS NULL) AS is_attached,
       max(awaited AND consumed_at_seq IS NULL) AS has_awaited,
       min(CASE WHEN edges.status = 'open' AND NOT EXISTS (
           SELECT 1 FROM heads AS child WHERE child.incarnation = child_incarnation AND child.status <> 'deleted'
       ) THEN child_key END) AS lost_child,
       (SELECT count(nullif(consumed_at_seq, 0)) FROM inbox WHERE head = wanted.value) AS messages,
       (SELECT total(consumed_at_seq) FROM inbox WHERE head = wanted.value) AS messages_total,
       EXISTS (SELECT 1 FROM inbox WHERE head = wanted.value AND consumed_at_seq IS NULL) AS has_unread
  FROM json_each(:numbers) AS wanted
  LEFT JOIN heads ON heads.head = wanted.value
  LEFT JOIN audits ON audits.head = wanted.value
  LEFT JOIN edges ON edges.parent_head = wanted.value AND edges.parent_incarnation = heads.incarnation
 GROUP BY wanted.value ORDER BY wanted.value;

-- name: wanted_events
-- :wanted has a head, a sequence and a limit in each item. The loops of the join give the order; a sort would read all
SELECT events.* FROM json_each(:wanted) AS wanted
 CROSS JOIN events ON events.head = json_extract(wanted.value, '$[0]') AND seq > json_extract(wanted.value, '$[1]')
   AND seq < json_extract(wanted.value, '$[2]') + (
       SELECT min(seq) FROM events WHERE head = json_extract(wanted.value, '$[0]') AND seq > json_extract(wanted.value, '$[1]')
   );

-- name: parent_edges
SELECT child_incarnation, child_key, edges.status, consumed_at_seq, namespace, execution_id, incarnation, outcome,
       NULL AS outcome_digest
  FROM edges INDEXED BY edges_by_child CROSS JOIN heads ON heads.head = edges.parent_head
 WHERE child_incarnation IN (SELECT value FROM json_each(:children))
 ORDER BY child_incarnation, child_namespace, child_id, edge;

-- name: unread_names
SELECT DISTINCT head, name, key FROM inbox WHERE head IN (SELECT value FROM json_each(:heads)) AND consumed_at_seq IS NULL;

-- name: write_audit
-- unless :is_forced, only if the stored version is the one before, and no deletion has made a finding void
INSERT INTO audits (head, version, incarnation, is_live, seq, digest, progress, waits, findings, accepted)
SELECT :head, :version, :incarnation, :is_live, :seq, :digest, :progress, :waits, :findings, :accepted
 WHERE :is_forced OR :version - 1 = coalesce((SELECT version FROM audits WHERE head = :head), 0) AND (
    :findings IS NULL OR EXISTS (SELECT 1 FROM events WHERE head = :head)
    OR (SELECT status <> 'deleted' FROM heads WHERE head = :head)
 )
ON CONFLICT (head) DO UPDATE SET
    (version, incarnation, is_live, seq, digest, progress, waits, findings, accepted) =
    (version + 1, :incarnation, :is_live, :seq, :digest, :progress, :waits, :findings, :accepted);

-- name: write_lane_cursor
INSERT INTO audit_cursors (lane, head) VALUES (:lane, :head) ON CONFLICT (lane) DO UPDATE SET head = excluded.head;

-- name: write_repair
INSERT INTO repairs (head, at, actor, findings, old_values, reason)
VALUES (:head, :at, :actor, :findings, :old_values, :reason);

-- name: remove_audits
DELETE FROM audits WHERE head = :head;

-- name: remove_repairs
DELETE FROM repairs WHERE head = :head;
