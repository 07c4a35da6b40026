-- The numbers of the console's charts. They are rows of `tallies`, which `storage/stats.py` adds up.

-- name: tallies
SELECT workflow, at, measure, least_ms, number, total_ms FROM own.tallies
 WHERE width = :width AND namespace = :namespace AND workflow = :workflow AND at >= :since;

-- name: tally_totals
SELECT workflow, min(at) AS at, measure, least_ms, CAST(sum(number) AS bigint) AS number,
       CAST(sum(total_ms) AS bigint) AS total_ms
  FROM own.tallies WHERE width = :width AND namespace = :namespace AND workflow > '' AND at >= :since
 GROUP BY workflow, measure, least_ms;

-- name: tally_cursor
SELECT * FROM own.tally_cursor;

-- name: end_of_round
-- no row if there have been fewer starts
SELECT created_at FROM own.heads WHERE created_at >= :since ORDER BY created_at LIMIT 1 OFFSET :starts;

-- name: backlogs
-- executions that wait for a worker, up to :limit in all. If Postgres saw how large the limit is, it would read the whole
-- table for a large backlog
SELECT namespace, count(*) AS number FROM (
    SELECT namespace FROM own.heads
     WHERE namespace >= '' AND status IN ('pending', 'running') AND queue IS NOT NULL AND grant_hash IS NULL
       AND unfenced = false AND coalesce(not_before, 0) <= :now
     ORDER BY namespace, queue LIMIT (SELECT CAST(:limit AS bigint))
) AS found GROUP BY namespace;

-- name: move_tally_cursor
-- locks the cursor, or does nothing if another round has moved it; the next two statements then do nothing either
UPDATE own.tally_cursor SET counted_until = :until, backlogs = :backlogs, round = :round WHERE counted_until = :cursor;

-- name: add_tally
INSERT INTO own.tallies (width, namespace, workflow, at, measure, least_ms, number, total_ms)
SELECT :width, :namespace, :workflow, :at, :measure, :least_ms, :number, :total_ms
  FROM own.tally_cursor WHERE round = :round
ON CONFLICT (width, namespace, workflow, at, measure, least_ms) DO UPDATE SET
    number = CASE WHEN tallies.measure <> 'waiting' THEN tallies.number + excluded.number
                  WHEN tallies.number > excluded.number THEN tallies.number ELSE excluded.number END,
    total_ms = tallies.total_ms + excluded.total_ms;

-- name: forget_tallies
DELETE FROM own.tallies WHERE at + width * :bars < :until AND (SELECT round FROM own.tally_cursor) = :round;

-- name: count_heads_between (postgres)
-- The starts and ends from :since to before :until, also of tombstones. Continuing as new is neither.
-- Completed executions are split by the first digit and the number of digits of their duration.
WITH RECURSIVE names (name) AS (
    SELECT min(namespace) FROM own.heads
    UNION ALL
    SELECT (SELECT min(namespace) FROM own.heads WHERE namespace > names.name) FROM names WHERE names.name IS NOT NULL
)
SELECT namespace, workflow, at / 60000 * 60000 AS minute, measure, substr(CAST(ms AS text), 1, 1) AS digit,
       length(CAST(ms AS text)) AS digits, outcome, child, count(*) AS number, sum(ms) AS total_ms
  FROM (
    SELECT namespace, workflow, created_at AS at, 'started' AS measure, 0 AS ms, '' AS outcome, '' AS child
      FROM own.heads
     WHERE created_at >= :since AND created_at < :until AND (link = 1 OR rerun_of IS NOT NULL)
    UNION ALL
    SELECT namespace, workflow, ended_at, final_status,
           CASE WHEN final_status = 'completed' THEN greatest(ended_at - created_at, 0) ELSE 0 END,
           CASE WHEN final_status = 'cancelled' AND deadline_at <= coalesce(cancel_requested_at, ended_at)
                THEN 'timed-out' ELSE final_status END,
           CASE WHEN parent_incarnation IS NULL THEN 'no' ELSE 'yes' END
      FROM own.heads
     WHERE ended_at >= :since AND ended_at < :until AND final_status <> 'continued'
       AND namespace = ANY (ARRAY(SELECT name FROM names)) -- for the index
  ) AS found
 GROUP BY 1, 2, 3, 4, 5, 6, 7, 8;

-- name: count_heads_between (sqlite)
-- The starts and ends from :since to before :until, also of tombstones. Continuing as new is neither.
-- Completed executions are split by the first digit and the number of digits of their duration.
SELECT namespace, workflow, at / 60000 * 60000 AS minute, measure, substr(CAST(ms AS text), 1, 1) AS digit,
       length(CAST(ms AS text)) AS digits, outcome, child, count(*) AS number, sum(ms) AS total_ms
  FROM (
    SELECT namespace, workflow, created_at AS at, 'started' AS measure, 0 AS ms, '' AS outcome, '' AS child
      FROM own.heads
     WHERE created_at >= :since AND created_at < :until AND (link = 1 OR rerun_of IS NOT NULL)
    UNION ALL
    SELECT namespace, workflow, ended_at, final_status,
           CASE WHEN final_status = 'completed' THEN max(ended_at - created_at, 0) ELSE 0 END,
           CASE WHEN final_status = 'cancelled' AND deadline_at <= coalesce(cancel_requested_at, ended_at)
                THEN 'timed-out' ELSE final_status END,
           CASE WHEN parent_incarnation IS NULL THEN 'no' ELSE 'yes' END
      FROM own.heads
     WHERE ended_at >= :since AND ended_at < :until AND final_status <> 'continued'
  ) AS found
 GROUP BY 1, 2, 3, 4, 5, 6, 7, 8;
