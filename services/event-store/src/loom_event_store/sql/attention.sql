-- Executions that are in progress and need nobody's attention.

-- name: in_progress (postgres)
-- the message of a decision has no name
SELECT found.* FROM jsonb_array_elements_text(:namespaces::jsonb) AS names (name)
 CROSS JOIN jsonb_array_elements_text(:statuses::jsonb) AS wanted (status) CROSS JOIN LATERAL (
    SELECT head, namespace, queue, workflow, CASE
               WHEN status <> 'parked' THEN CASE
                   WHEN (SELECT limited_until FROM own.backlog WHERE backlog.head = heads.head) > :now THEN 'limited'
                   WHEN queue IS NOT NULL THEN 'queued'
               END
               WHEN waits @? '$[*] ? (exists(@.operator) || @.message.name == "")' OR wake_at <= :overdue_at THEN NULL
               WHEN waits @? '$[*] ? (exists(@.child) || exists(@.group))' THEN 'parent'
               WHEN waits @? '$[*].message' THEN 'listening'
               ELSE 'sleeping'
           END AS kind
      FROM own.heads WHERE namespace = names.name AND status = wanted.status AND head > 0
     ORDER BY -head DESC LIMIT :limit
) AS found
 LIMIT :limit;

-- name: in_progress (sqlite)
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
