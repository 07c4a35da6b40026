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

-- name: has_more_to_purge
SELECT (SELECT 1 FROM own.heads WHERE status = 'deleted' AND status_at < :deleted_before
         ORDER BY status_at LIMIT 1 OFFSET :tombstones) IS NOT NULL
    OR (SELECT 1 FROM own.large_values WHERE unused_since < :unused_before
         ORDER BY unused_since LIMIT 1 OFFSET :values) IS NOT NULL;
