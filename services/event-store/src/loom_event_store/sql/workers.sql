-- Workers, as far as their polls show them.

-- name: workers
SELECT queue, worker AS owner, count(*) AS workflows, max(seen_at) AS polled_at FROM own.polls
 WHERE namespace = :namespace AND queue = coalesce(:queue, queue) AND workflow = coalesce(:workflow, workflow)
   AND seen_at > :since
 GROUP BY queue, worker ORDER BY queue, worker LIMIT :limit;

-- name: busy
-- workers that know this workflow and its replay rules, and own an execution of the queue; reads up to 10000 executions
SELECT count(*) FROM own.polls
 WHERE namespace = :namespace AND queue = :queue AND workflow = :workflow AND (replay IS NULL OR replay >= :replay)
   AND worker IN (
        SELECT owner FROM (
            SELECT owner FROM own.heads
             WHERE namespace = :namespace AND queue = :queue AND status = 'running' AND grant_hash IS NOT NULL
               AND lease_until > :now
             LIMIT 10000
        ) AS owned
   );

-- name: known_workflows
SELECT DISTINCT workflow FROM own.polls
 WHERE namespace = :namespace AND queue = :queue AND seen_at > :since
 ORDER BY workflow LIMIT 100;

-- name: pollers
-- workers that can run this workflow and its replay rules; for a quarantined execution, those that ask for such ones
SELECT count(*) FROM own.polls
 WHERE namespace = :namespace AND queue = :queue AND workflow = :workflow 
   AND CASE WHEN :quarantined THEN quarantine_seen_at ELSE seen_at END > :since
   AND (replay IS NULL OR replay >= :replay);

-- name: write_polls (postgres)
-- polls for quarantined executions and for other ones have separate times
INSERT INTO own.polls AS there (namespace, queue, workflow, worker, seen_at, replay, quarantine_seen_at)
SELECT :namespace, :queue, workflow, :worker, CASE WHEN :quarantined THEN 0 ELSE own.instant() END, :replay,
       CASE WHEN :quarantined THEN own.instant() END
  FROM unnest(:workflows::text[]) AS workflow
 ORDER BY workflow -- as another replica locks them
ON CONFLICT (namespace, queue, workflow, worker) DO UPDATE SET
    seen_at = greatest(there.seen_at, excluded.seen_at), replay = excluded.replay,
    quarantine_seen_at = coalesce(excluded.quarantine_seen_at, there.quarantine_seen_at);

-- name: write_poll (sqlite)
-- polls for quarantined executions and for other ones have separate times
INSERT INTO polls AS there (namespace, queue, workflow, worker, seen_at, replay, quarantine_seen_at)
VALUES (
    :namespace, :queue, :workflow, :worker, CASE WHEN :quarantined THEN 0 ELSE :seen_at END, :replay,
    CASE WHEN :quarantined THEN :seen_at END
)
ON CONFLICT (namespace, queue, workflow, worker) DO UPDATE SET
    seen_at = max(there.seen_at, excluded.seen_at), replay = excluded.replay,
    quarantine_seen_at = coalesce(excluded.quarantine_seen_at, there.quarantine_seen_at);

-- name: forget_polls (postgres)
DELETE FROM own.polls WHERE greatest(seen_at, quarantine_seen_at) < own.instant() - :kept_ms;

-- name: forget_polls (sqlite)
DELETE FROM polls WHERE max(seen_at, ifnull(quarantine_seen_at, 0)) < :before;
