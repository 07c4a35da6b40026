-- name: sort_trouble
-- leaves the row alone if it has changed since it was read
UPDATE troubles SET workflow = :workflow, status = :status, at = :at, is_child = :is_child, cause = :cause,
       origin = :origin
 WHERE head = :head AND incarnation = :incarnation AND seq = :seq AND cause IS NULL;

-- name: last_failures
-- newest first
SELECT events.* FROM json_each(:heads) AS given CROSS JOIN events ON events.head = given.value AND events.seq IN (
    SELECT seq FROM events
     WHERE head = given.value AND seq > (SELECT max(seq) FROM events WHERE head = given.value) - :searched
       AND (kind IN ('EXECUTION_FAILED', 'STEP_FAILED') OR kind = 'CHILD_OUTCOME' AND instr(payload, '"failed"'))
     ORDER BY seq DESC LIMIT :limit
)
 ORDER BY events.head, events.seq DESC;

-- name: abandoned
SELECT child_incarnation FROM edges
 WHERE child_incarnation IN (SELECT value FROM json_each(:incarnations)) AND on_parent_close = 'abandon';

-- name: troubled_among
SELECT * FROM heads WHERE head IN (SELECT head FROM troubles WHERE head IN (SELECT value FROM json_each(:heads)));

-- name: oldest_troubled
-- :groups has a namespace and a cause for each
SELECT cause, heads.namespace, execution_id, heads.incarnation FROM json_each(:groups) AS given
 CROSS JOIN troubles ON troubles.head IN (
    SELECT head FROM troubles
     WHERE namespace = json_extract(given.value, '$[0]') AND cause = json_extract(given.value, '$[1]')
     ORDER BY at, head LIMIT :limit
) CROSS JOIN heads ON heads.head = troubles.head
 ORDER BY at, troubles.head;

-- name: in_progress
-- the message of a decision has no name
SELECT head, namespace, queue, workflow, CASE
           WHEN status <> 'parked' THEN CASE
               WHEN (SELECT limited_until FROM backlog WHERE backlog.head = heads.head) > :now THEN 'limited'
               WHEN queue IS NOT NULL THEN 'queued'
           END
           WHEN instr(waits, '"operator":') OR instr(waits, '"message":{"name":""') OR wake_at <= :overdue_at THEN NULL
           WHEN instr(waits, '"child":') OR instr(waits, '"group":') THEN 'parent'
           WHEN instr(waits, '"message":') THEN 'listening'
           ELSE 'sleeping'
       END AS kind
  FROM heads INDEXED BY heads_by_status
 WHERE namespace IN (SELECT value FROM json_each(:namespaces)) AND status IN (SELECT value FROM json_each(:statuses))
 LIMIT :limit;
