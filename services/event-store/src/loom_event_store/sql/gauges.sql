-- Numbers over whole tables, for metrics.

-- name: levels
-- one row: the size and age of the outbox, the executions with findings, debts or no progress, and when the longest
-- wait for a worker began. `lacks_progress` in `kernel/model/progress.py` has the same rule
SELECT (SELECT count(*) FROM own.outbox WHERE dead_at IS NULL) AS outbox_pending,
       (SELECT min(created_at) FROM own.outbox WHERE dead_at IS NULL) AS outbox_since,
       (SELECT count(*) FROM own.audits WHERE findings IS NOT NULL) AS findings,
       (SELECT count(*) FROM own.heads WHERE debt_list = 'owed') AS owed,
       (SELECT count(*) FROM own.heads WHERE debt_list = 'cut') AS cut,
       (SELECT count(*) FROM own.heads WHERE debt_list = 'doubts') AS doubts,
       (SELECT count(*) FROM own.heads WHERE debt_list = 'kept') AS kept,
       (SELECT count(*) FROM own.heads
         WHERE quarantined_at IS NOT NULL AND ended_at IS NULL AND claims_without_progress >= 4) AS without_progress,
       (SELECT min(CASE WHEN not_before > coalesce(lease_until, status_at) THEN not_before
                        ELSE coalesce(lease_until, status_at) END)
          FROM own.backlog
         WHERE limited_until <= :now AND unfenced = false AND unknown_tail = false
           AND (lease_until IS NULL OR lease_until <= :now) AND (not_before IS NULL OR not_before <= :now)
       ) AS runnable_since;

-- name: live_counts (postgres)
-- by the status that is displayed, or `limited`. The order and the hidden limit keep Postgres on the index heads_by_status,
-- also for a large backlog. `limited_until` in flow_control.sql explains the long key
WITH RECURSIVE names (name) AS (
    SELECT min(namespace) FROM own.heads
    UNION ALL
    SELECT (SELECT min(namespace) FROM own.heads WHERE namespace > names.name) FROM names WHERE names.name IS NOT NULL
)
SELECT CASE WHEN status <> 'parked' AND owner IS NULL AND coalesce(not_before, 0) <= :now
                 AND ("group" IS NOT NULL
                      OR (namespace, queue) IN (SELECT namespace, name FROM own.queues WHERE paused OR full_until > :now))
                 AND (SELECT limited_until FROM own.backlog
                       WHERE (backlog.namespace, backlog.queue, backlog.status_at, backlog.head)
                           = (heads.namespace, heads.queue, heads.status_at, heads.head)) > :now THEN 'limited'
            WHEN status = 'running' AND owner IS NULL AND unfenced = false THEN 'runnable'
            WHEN status = 'parked' AND CAST(waits AS text) LIKE '%"operator":%' THEN 'blocked'
            ELSE status END AS shown,
       count(*) AS count
  FROM (
    SELECT found.* FROM names CROSS JOIN unnest(ARRAY['pending', 'running', 'parked']) AS wanted (status)
     CROSS JOIN LATERAL (
        SELECT * FROM own.heads WHERE namespace = names.name AND status = wanted.status AND head > 0
         ORDER BY -head LIMIT (SELECT 9223372036854775807)
     ) AS found
  ) AS heads
 GROUP BY shown;

-- name: live_counts (sqlite)
-- by the status that is displayed, or `limited`; reads every head, because no index covers all executions that have not ended
SELECT CASE WHEN status <> 'parked' AND owner IS NULL AND coalesce(not_before, 0) <= :now
                 AND ("group" IS NOT NULL
                      OR (namespace, queue) IN (SELECT namespace, name FROM queues WHERE paused OR full_until > :now))
                 AND (SELECT limited_until FROM backlog WHERE head = heads.head) > :now THEN 'limited'
            WHEN status = 'running' AND owner IS NULL AND unfenced = false THEN 'runnable'
            WHEN status = 'parked' AND CAST(waits AS text) LIKE '%"operator":%' THEN 'blocked'
            ELSE status END AS shown,
       count(*) AS count
  FROM heads WHERE status IN ('pending', 'running', 'parked') GROUP BY shown;

-- name: never_read
-- of the executions that have ended since :since, unless a rerun has got a copy; reads every unread message
SELECT count(*) FROM own.inbox JOIN own.heads USING (head)
 WHERE consumed_at_seq IS NULL AND ended_at >= :since AND rerun_as IS NULL;
