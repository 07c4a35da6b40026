-- Executions that need attention, and those that are in progress and need none.

-- name: failing_notices (postgres)
-- only the notes of the :searched oldest executions are read, in all namespaces. The workflows take turns.
-- The second LIMIT keeps the database from looking up each `kind` twice
SELECT heads.*, (SELECT bytes FROM own.blobs WHERE head = heads.head AND ref = 'loom/failing') AS step_note
  FROM own.heads WHERE head IN (
    SELECT head FROM (
        SELECT head, (SELECT namespace || ' ' || workflow FROM own.heads
                       WHERE head = noted.head AND ended_at IS NULL AND namespace BETWEEN :first AND :last) AS kind
          FROM (
            SELECT head FROM own.blobs WHERE ref = 'loom/failing' AND head > 0 ORDER BY head LIMIT :searched
          ) AS noted LIMIT :searched
    ) AS found
     WHERE kind IS NOT NULL ORDER BY row_number() OVER (PARTITION BY kind ORDER BY head), head LIMIT :limit
) ORDER BY head;

-- name: failing_notices (sqlite)
-- without INDEXED BY, SQLite reads the keys of all blobs
SELECT heads.*, (SELECT bytes FROM blobs WHERE head = heads.head AND ref = 'loom/failing') AS step_note
  FROM heads WHERE head IN (
    SELECT head FROM (
        SELECT head, (SELECT namespace || ' ' || workflow FROM heads
                       WHERE head = noted.head AND ended_at IS NULL AND namespace BETWEEN :first AND :last) AS kind
          FROM (
            SELECT head FROM blobs INDEXED BY blobs_failing WHERE ref = 'loom/failing' AND head > 0
             ORDER BY head LIMIT :searched
          ) AS noted LIMIT :searched
    ) AS found
     WHERE kind IS NOT NULL ORDER BY row_number() OVER (PARTITION BY kind ORDER BY head), head LIMIT :limit
) ORDER BY head;

-- name: unawaited_notices (postgres)
-- as `failing_notices`; a partial index only serves a statement that spells out its name
SELECT heads.*, (SELECT bytes FROM own.blobs WHERE head = heads.head AND ref = 'loom/unawaited') AS step_note
  FROM own.heads WHERE head IN (
    SELECT head FROM (
        SELECT head, (SELECT namespace || ' ' || workflow FROM own.heads
                       WHERE head = noted.head AND ended_at IS NULL AND namespace BETWEEN :first AND :last) AS kind
          FROM (
            SELECT head FROM own.blobs WHERE ref = 'loom/unawaited' AND head > 0 ORDER BY head LIMIT :searched
          ) AS noted LIMIT :searched
    ) AS found
     WHERE kind IS NOT NULL ORDER BY row_number() OVER (PARTITION BY kind ORDER BY head), head LIMIT :limit
) ORDER BY head;

-- name: unawaited_notices (sqlite)
SELECT heads.*, (SELECT bytes FROM blobs WHERE head = heads.head AND ref = 'loom/unawaited') AS step_note
  FROM heads WHERE head IN (
    SELECT head FROM (
        SELECT head, (SELECT namespace || ' ' || workflow FROM heads
                       WHERE head = noted.head AND ended_at IS NULL AND namespace BETWEEN :first AND :last) AS kind
          FROM (
            SELECT head FROM blobs INDEXED BY blobs_unawaited WHERE ref = 'loom/unawaited' AND head > 0
             ORDER BY head LIMIT :searched
          ) AS noted LIMIT :searched
    ) AS found
     WHERE kind IS NOT NULL ORDER BY row_number() OVER (PARTITION BY kind ORDER BY head), head LIMIT :limit
) ORDER BY head;

-- name: filling_notices (postgres)
-- as `failing_notices`
SELECT heads.*, (SELECT bytes FROM own.blobs WHERE head = heads.head AND ref = 'loom/filling') AS step_note
  FROM own.heads WHERE head IN (
    SELECT head FROM (
        SELECT head, (SELECT namespace || ' ' || workflow FROM own.heads
                       WHERE head = noted.head AND ended_at IS NULL AND namespace BETWEEN :first AND :last) AS kind
          FROM (
            SELECT head FROM own.blobs WHERE ref = 'loom/filling' AND head > 0 ORDER BY head LIMIT :searched
          ) AS noted LIMIT :searched
    ) AS found
     WHERE kind IS NOT NULL ORDER BY row_number() OVER (PARTITION BY kind ORDER BY head), head LIMIT :limit
) ORDER BY head;

-- name: filling_notices (sqlite)
SELECT heads.*, (SELECT bytes FROM blobs WHERE head = heads.head AND ref = 'loom/filling') AS step_note
  FROM heads WHERE head IN (
    SELECT head FROM (
        SELECT head, (SELECT namespace || ' ' || workflow FROM heads
                       WHERE head = noted.head AND ended_at IS NULL AND namespace BETWEEN :first AND :last) AS kind
          FROM (
            SELECT head FROM blobs INDEXED BY blobs_filling WHERE ref = 'loom/filling' AND head > 0
             ORDER BY head LIMIT :searched
          ) AS noted LIMIT :searched
    ) AS found
     WHERE kind IS NOT NULL ORDER BY row_number() OVER (PARTITION BY kind ORDER BY head), head LIMIT :limit
) ORDER BY head;

-- name: without_progress (postgres)
-- only the :searched oldest quarantined executions are read, in all namespaces. The workflows take turns
SELECT * FROM own.heads WHERE head IN (
    SELECT head FROM (
        SELECT head, namespace, workflow, claims_without_progress FROM own.heads
         WHERE quarantined_at IS NOT NULL AND ended_at IS NULL AND head > 0 ORDER BY head LIMIT :searched
    ) AS found
     WHERE claims_without_progress >= :claims AND namespace BETWEEN :first AND :last
     ORDER BY row_number() OVER (PARTITION BY namespace, workflow ORDER BY head), head LIMIT :limit
) ORDER BY head;

-- name: without_progress (sqlite)
SELECT * FROM heads WHERE head IN (
    SELECT head FROM (
        SELECT head, namespace, workflow, claims_without_progress FROM heads INDEXED BY heads_quarantined
         WHERE quarantined_at IS NOT NULL AND ended_at IS NULL AND head > 0 ORDER BY head LIMIT :searched
    ) AS found
     WHERE claims_without_progress >= :claims AND namespace BETWEEN :first AND :last
     ORDER BY row_number() OVER (PARTITION BY namespace, workflow ORDER BY head), head LIMIT :limit
) ORDER BY head;

-- name: ended_before_messages
-- one index lookup for each of the :searched oldest runs with such messages. Live runs pass theirs on, so the ended
-- ones gather at the front. The workflows take turns
WITH RECURSIVE found (head, place) AS (
    SELECT min(head), 1 FROM own.inbox WHERE consumed_at_seq IS NULL AND next_start IS NOT NULL AND head > 0
    UNION ALL
    SELECT (SELECT min(head) FROM own.inbox
             WHERE consumed_at_seq IS NULL AND next_start IS NOT NULL AND head > found.head), place + 1
      FROM found WHERE head IS NOT NULL AND place < :searched
)
SELECT * FROM own.heads WHERE head IN (
    SELECT head FROM (
        SELECT head, (SELECT namespace || ' ' || workflow FROM own.heads
                       WHERE head = found.head AND ended_at IS NOT NULL AND rerun_as IS NULL AND successor IS NULL
                         AND namespace BETWEEN :first AND :last) AS kind
          FROM found LIMIT :searched
    ) AS noted
     WHERE kind IS NOT NULL ORDER BY row_number() OVER (PARTITION BY kind ORDER BY head), head LIMIT :limit
) ORDER BY head;

-- name: overdue_heads
-- only the :searched that are longest overdue are read, in all namespaces. The namespaces take turns
SELECT * FROM own.heads WHERE head IN (
    SELECT head FROM (
        SELECT head, namespace FROM own.heads WHERE status = 'parked' AND wake_at IS NOT NULL AND wake_at <= :overdue_at
         ORDER BY wake_at, head LIMIT :searched
    ) AS found
     WHERE namespace BETWEEN :first AND :last
     ORDER BY row_number() OVER (PARTITION BY namespace ORDER BY head), head LIMIT :limit
) ORDER BY head;

-- name: heads_ahead
-- only the :searched that wake last are read, in all namespaces
SELECT * FROM own.heads WHERE head IN (
    SELECT head FROM (
        SELECT head, namespace, status_at FROM own.heads
         WHERE status = 'parked' AND wake_at IS NOT NULL AND wake_at > :ahead_at
         ORDER BY wake_at DESC, head DESC LIMIT :searched
    ) AS found
     WHERE namespace BETWEEN :first AND :last AND status_at > :ahead_at ORDER BY head LIMIT :limit
) ORDER BY head;

-- name: unsearched (postgres)
-- for each need, a head that the statements above may not reach, or null
SELECT (SELECT head FROM own.blobs WHERE ref = 'loom/failing' AND head > 0
         ORDER BY head LIMIT 1 OFFSET :searched) AS "retrying",
       (SELECT head FROM own.blobs WHERE ref = 'loom/unawaited' AND head > 0
         ORDER BY head LIMIT 1 OFFSET :searched) AS "returned",
       (SELECT head FROM own.blobs WHERE ref = 'loom/filling' AND head > 0
         ORDER BY head LIMIT 1 OFFSET :searched) AS "log-filling",
       (SELECT head FROM own.heads WHERE quarantined_at IS NOT NULL AND ended_at IS NULL AND head > 0
         ORDER BY head LIMIT 1 OFFSET :searched) AS "no-progress",
       (SELECT head FROM own.inbox WHERE consumed_at_seq IS NULL AND next_start IS NOT NULL AND head > 0
         ORDER BY head LIMIT 1 OFFSET :searched) AS "messages-waiting",
       (SELECT head FROM own.heads WHERE status = 'parked' AND wake_at IS NOT NULL AND wake_at <= :overdue_at
         ORDER BY wake_at, head LIMIT 1 OFFSET :searched) AS "timer-overdue";

-- name: unsearched (sqlite)
SELECT (SELECT head FROM blobs INDEXED BY blobs_failing WHERE ref = 'loom/failing' AND head > 0
         ORDER BY head LIMIT 1 OFFSET :searched) AS "retrying",
       (SELECT head FROM blobs INDEXED BY blobs_unawaited WHERE ref = 'loom/unawaited' AND head > 0
         ORDER BY head LIMIT 1 OFFSET :searched) AS "returned",
       (SELECT head FROM blobs INDEXED BY blobs_filling WHERE ref = 'loom/filling' AND head > 0
         ORDER BY head LIMIT 1 OFFSET :searched) AS "log-filling",
       (SELECT head FROM heads INDEXED BY heads_quarantined
         WHERE quarantined_at IS NOT NULL AND ended_at IS NULL AND head > 0
         ORDER BY head LIMIT 1 OFFSET :searched) AS "no-progress",
       (SELECT head FROM inbox WHERE consumed_at_seq IS NULL AND next_start IS NOT NULL AND head > 0
         ORDER BY head LIMIT 1 OFFSET :searched) AS "messages-waiting",
       (SELECT head FROM heads WHERE status = 'parked' AND wake_at IS NOT NULL AND wake_at <= :overdue_at
         ORDER BY wake_at, head LIMIT 1 OFFSET :searched) AS "timer-overdue";

-- name: in_progress (postgres)
-- the message of a decision has no name. `limited_until` in flow_control.sql explains the long key
SELECT found.* FROM jsonb_array_elements_text(:namespaces::jsonb) AS names (name)
 CROSS JOIN jsonb_array_elements_text(:statuses::jsonb) AS wanted (status) CROSS JOIN LATERAL (
    SELECT head, namespace, queue, workflow, CASE
               WHEN status <> 'parked' THEN CASE
                   WHEN queue IS NOT NULL AND lease_ms IS NULL AND not_before > :now THEN 'scheduled'
                   WHEN (SELECT limited_until FROM own.backlog
                          WHERE (backlog.namespace, backlog.queue, backlog.status_at, backlog.head)
                              = (heads.namespace, heads.queue, heads.status_at, heads.head)) > :now THEN 'limited'
                   WHEN queue IS NOT NULL THEN 'queued'
               END
               WHEN waits @? '$[*] ? (exists(@.operator) || @.message.name == "")' OR wake_at <= :overdue_at THEN NULL
               WHEN waits @? '$[*].id ? (@ starts with "~pause ")' THEN NULL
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
               WHEN queue IS NOT NULL AND lease_ms IS NULL AND not_before > :now THEN 'scheduled'
               WHEN (SELECT limited_until FROM backlog WHERE backlog.head = heads.head) > :now THEN 'limited'
               WHEN queue IS NOT NULL THEN 'queued'
           END
           WHEN instr(waits, '"operator":') OR instr(waits, '"message":{"name":""') OR wake_at <= :overdue_at THEN NULL
           WHEN instr(waits, '"id":"~pause ') THEN NULL
           WHEN instr(waits, '"child":') OR instr(waits, '"group":') THEN 'parent'
           WHEN instr(waits, '"message":') THEN 'listening'
           ELSE 'sleeping'
       END AS kind
  FROM heads INDEXED BY heads_by_status
 WHERE namespace IN (SELECT value FROM json_each(:namespaces)) AND status IN (SELECT value FROM json_each(:statuses))
 LIMIT :limit;
