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
-- executions that wait for a worker, up to :limit in all
SELECT namespace, count(*) AS number FROM (
    SELECT namespace FROM own.heads
     WHERE namespace >= '' AND status IN ('pending', 'running') AND queue IS NOT NULL AND grant_hash IS NULL
       AND unfenced = false AND coalesce(not_before, 0) <= :now
     ORDER BY namespace, queue LIMIT :limit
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
