-- name: head_of
SELECT * FROM own.heads WHERE incarnation = :incarnation;

-- name: namespaces
-- one index lookup for each namespace
WITH RECURSIVE names (name) AS (
    SELECT min(namespace) FROM own.heads
    UNION ALL
    SELECT (SELECT min(namespace) FROM own.heads WHERE namespace > names.name) FROM names WHERE names.name IS NOT NULL
)
SELECT name FROM names WHERE name IS NOT NULL ORDER BY name;

-- name: counts
-- Up to :limit executions in each status, without replaced runs. With `=` Postgres would ignore the order, and
-- might read the table instead of the index.
WITH known (status) AS (
    VALUES ('pending'), ('running'), ('parked'), ('completed'), ('failed'), ('cancelled'), ('continued'), ('deleted')
)
SELECT status, (SELECT count(*) FROM (
           SELECT 1 FROM own.heads
            WHERE namespace = :namespace AND heads.status BETWEEN known.status AND known.status AND head > 0
              AND rerun_as IS NULL
            ORDER BY heads.status DESC LIMIT :limit) AS found) AS count
  FROM known;

-- name: queues
-- one index lookup for each queue, to the head that has been in it longest; in the namespaces from :first to :last
WITH RECURSIVE firsts (head) AS (
    SELECT (SELECT head FROM own.heads
             WHERE status IN ('pending', 'running') AND queue IS NOT NULL AND namespace BETWEEN :first AND :last
             ORDER BY namespace, queue, status_at, head LIMIT 1)
    UNION ALL
    SELECT (SELECT next.head FROM own.heads AS next
             WHERE next.status IN ('pending', 'running') AND next.queue IS NOT NULL AND next.namespace <= :last
               AND (next.namespace, next.queue) > (heads.namespace, heads.queue)
             ORDER BY next.namespace, next.queue, next.status_at, next.head LIMIT 1)
      FROM firsts JOIN own.heads AS heads ON heads.head = firsts.head
)
SELECT heads.namespace, heads.queue FROM firsts JOIN own.heads AS heads ON heads.head = firsts.head LIMIT :limit;
