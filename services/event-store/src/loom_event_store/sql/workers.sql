-- name: workers
SELECT queue, worker AS owner, count(*) AS workflows, max(seen_at) AS polled_at FROM own.polls
 WHERE namespace = :namespace AND queue = coalesce(:queue, queue) AND workflow = coalesce(:workflow, workflow)
   AND seen_at > :since
 GROUP BY queue, worker ORDER BY queue, worker LIMIT :limit;
