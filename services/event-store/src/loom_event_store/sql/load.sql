-- The load of a queue, for autoscalers. Each count of waiting executions stops at :limit.

-- name: count_queued (postgres)
-- `plain` walks past those that are delayed. The order and the hidden limit keep Postgres on the index heads_plain. It would
-- otherwise look for a large backlog in the table, which begins with the whole history
SELECT count(*) FILTER (WHERE lease_until > :now) AS running, count(*) FILTER (WHERE lease_until <= :now) AS lost,
       (SELECT count(*) FROM (
            SELECT 1 FROM own.heads
             WHERE namespace = :namespace AND queue = :queue AND status IN ('pending', 'running') AND grant_hash IS NULL
               AND "group" IS NULL AND priority IS NULL AND NOT unknown_tail
               AND (not_before IS NULL OR not_before <= :now)
             ORDER BY hashtextextended(workflow || '@' || code_version, 0) LIMIT (SELECT :limit::bigint)
       ) AS due) AS plain
  FROM own.heads
 WHERE namespace = :namespace AND queue = :queue AND status = 'running' AND grant_hash IS NOT NULL;

-- name: count_queued (sqlite)
-- with another index, `plain` would also walk past all executions of groups
SELECT count(*) FILTER (WHERE lease_until > :now) AS running, count(*) FILTER (WHERE lease_until <= :now) AS lost,
       (SELECT count(*) FROM (
            SELECT 1 FROM heads INDEXED BY heads_plain
             WHERE namespace = :namespace AND queue = :queue AND status IN ('pending', 'running') AND grant_hash IS NULL
               AND "group" IS NULL AND priority IS NULL AND NOT unknown_tail
               AND (not_before IS NULL OR not_before <= :now) LIMIT :limit
       ) AS due) AS plain
  FROM heads
 WHERE namespace = :namespace AND queue = :queue AND status = 'running' AND grant_hash IS NOT NULL;

-- name: unheld_groups
SELECT "group" FROM (SELECT DISTINCT "group" FROM own.lanes WHERE place = :place AND due_at <= :now LIMIT :limit) AS due
 UNION
SELECT "group" FROM (SELECT DISTINCT "group" FROM own.lane_changes WHERE place = :place AND id > 0 LIMIT :limit) AS changed
 LIMIT :limit;

-- name: count_waiting (postgres)
-- one index lookup for the first execution of each track. Without a delay it is due even if the clock was set back
WITH RECURSIVE fronts AS (
    SELECT front.* FROM unnest(:groups::text[]) AS named CROSS JOIN LATERAL (
        SELECT "group", track, is_new, not_before FROM own.waiting
         WHERE place = :place AND "group" = named ORDER BY track, at, head LIMIT 1
    ) AS front
    UNION ALL
    SELECT front.* FROM fronts CROSS JOIN LATERAL (
        SELECT "group", track, is_new, not_before FROM own.waiting
         WHERE place = :place AND "group" = fronts."group" AND track > fronts.track ORDER BY track, at, head LIMIT 1
    ) AS front
)
SELECT "group", is_new, (SELECT count(*) FROM (
           SELECT 1 FROM own.waiting
            WHERE place = :place AND "group" = fronts."group" AND track = fronts.track
              AND at <= CASE WHEN fronts.not_before IS NULL THEN 9223372036854775807 ELSE :now::bigint END
            ORDER BY at, head LIMIT :limit) AS due) AS count
  FROM fronts;

-- name: count_waiting (sqlite)
-- without the plus signs, SQLite can't use heads_waiting
WITH RECURSIVE fronts (head) AS (
    SELECT (SELECT head FROM waiting WHERE place = :place AND "group" = +value ORDER BY track, at, head LIMIT 1)
      FROM json_each(:groups)
    UNION ALL
    SELECT (SELECT head FROM waiting
             WHERE place = :place AND "group" = +last."group" AND track > +last.track ORDER BY track, at, head LIMIT 1)
      FROM fronts CROSS JOIN waiting AS last ON last.head = fronts.head
)
SELECT front."group", front.is_new, (SELECT count(*) FROM (
           SELECT 1 FROM waiting
            WHERE place = :place AND "group" = +front."group" AND track = +front.track
              AND at <= CASE WHEN front.not_before IS NULL THEN 9223372036854775807 ELSE :now END
            LIMIT :limit)) AS count
  FROM fronts CROSS JOIN waiting AS front ON front.head = fronts.head;
