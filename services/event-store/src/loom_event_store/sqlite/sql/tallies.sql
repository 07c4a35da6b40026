-- name: count_heads_between
-- The starts and ends from :since to before :until, also of tombstones. Continuing as new is neither.
-- Completed executions are split by the first digit and the number of digits of their duration.
SELECT namespace, workflow, at / 60000 * 60000 AS minute, measure, substr(CAST(ms AS text), 1, 1) AS digit,
       length(CAST(ms AS text)) AS digits, count(*) AS number, sum(ms) AS total_ms
  FROM (
    SELECT namespace, workflow, created_at AS at, 'started' AS measure, 0 AS ms FROM own.heads
     WHERE created_at >= :since AND created_at < :until AND (link = 1 OR rerun_of IS NOT NULL)
    UNION ALL
    SELECT namespace, workflow, ended_at, final_status,
           CASE WHEN final_status = 'completed' THEN max(ended_at - created_at, 0) ELSE 0 END
      FROM own.heads
     WHERE ended_at >= :since AND ended_at < :until AND final_status <> 'continued'
  ) AS found
 GROUP BY 1, 2, 3, 4, 5, 6;
