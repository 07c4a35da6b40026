-- Workers, as far as their polls show them. A poll after :ahead_at is from before the clock was set back, and its worker
-- may be long dead.

-- name: workers
-- a worker that holds a lease may be too full to poll, so its last poll counts; reads up to 100000 executions
WITH busy AS (
    SELECT queue, owner, count(*) AS running FROM (
        SELECT queue, owner FROM own.heads
         WHERE namespace = :namespace AND queue = coalesce(:queue, queue) AND queue IS NOT NULL AND status = 'running'
           AND grant_hash IS NOT NULL AND lease_until > :now
         LIMIT 100000
    ) AS owned GROUP BY queue, owner
), polled AS (
    SELECT queue, worker AS owner, workflow, replay, seen_at, max(seen_at) OVER (PARTITION BY queue, worker) AS last_at
      FROM own.polls WHERE namespace = :namespace AND queue = coalesce(:queue, queue) AND seen_at > 0
)
SELECT queue, owner, count(*) AS workflows, max(seen_at) AS polled_at, coalesce(max(running), 0) AS running,
       max(replay) AS replay
  FROM polled LEFT JOIN busy USING (queue, owner)
 WHERE workflow = coalesce(:workflow, workflow)
   AND seen_at > CASE WHEN running > 0 THEN last_at ELSE :now END - :span_ms
   AND (running > 0 OR seen_at <= :ahead_at)
 GROUP BY queue, owner ORDER BY queue, owner LIMIT :limit;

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

-- name: notices_of_owners
-- reads up to 10000 executions, as `busy` does
SELECT owner, notice FROM (
    SELECT head, owner,
           (SELECT bytes FROM own.blobs WHERE head = heads.head AND ref = :ref AND fence = heads.token) AS notice
      FROM own.heads
     WHERE namespace = :namespace AND queue = :queue AND status = 'running' AND grant_hash IS NOT NULL
       AND lease_until > :now
     LIMIT 10000
) AS owned WHERE notice IS NOT NULL ORDER BY head LIMIT :limit;

-- name: known_workflows
SELECT DISTINCT workflow FROM own.polls
 WHERE namespace = :namespace AND queue = :queue AND seen_at > :since AND seen_at <= :ahead_at
 ORDER BY workflow LIMIT 100;

-- name: pollers
-- workers that can run this workflow and its replay rules; for a quarantined execution, those that ask for such ones
SELECT count(*) FROM own.polls
 WHERE namespace = :namespace AND queue = :queue AND workflow = :workflow 
   AND CASE WHEN :quarantined THEN quarantine_seen_at ELSE seen_at END > :since
   AND CASE WHEN :quarantined THEN quarantine_seen_at ELSE seen_at END <= :ahead_at
   AND (replay IS NULL OR replay >= :replay);

-- name: write_polls (postgres)
-- polls for quarantined executions and for other ones have separate times
INSERT INTO own.polls AS there (namespace, queue, workflow, worker, seen_at, replay, quarantine_seen_at)
SELECT :namespace, :queue, workflow, :worker, CASE WHEN :quarantined THEN 0 ELSE own.instant() END, :replay,
       CASE WHEN :quarantined THEN own.instant() END
  FROM unnest(:workflows::text[]) AS workflow
 ORDER BY workflow -- as another replica locks them
ON CONFLICT (namespace, queue, workflow, worker) DO UPDATE SET
    seen_at = coalesce(nullif(excluded.seen_at, 0), there.seen_at), replay = excluded.replay,
    quarantine_seen_at = coalesce(excluded.quarantine_seen_at, there.quarantine_seen_at);

-- name: write_poll (sqlite)
-- polls for quarantined executions and for other ones have separate times
INSERT INTO polls AS there (namespace, queue, workflow, worker, seen_at, replay, quarantine_seen_at)
VALUES (
    :namespace, :queue, :workflow, :worker, CASE WHEN :quarantined THEN 0 ELSE :seen_at END, :replay,
    CASE WHEN :quarantined THEN :seen_at END
)
ON CONFLICT (namespace, queue, workflow, worker) DO UPDATE SET
    seen_at = coalesce(nullif(excluded.seen_at, 0), there.seen_at), replay = excluded.replay,
    quarantine_seen_at = coalesce(excluded.quarantine_seen_at, there.quarantine_seen_at);

-- name: forget_polls (postgres)
-- keeps the last polls of an owner, which may have been full for hours. The search for its lease ends at the first one.
DELETE FROM own.polls WHERE greatest(seen_at, quarantine_seen_at) < own.instant() - :kept_ms AND (
    SELECT 1 FROM own.heads
     WHERE namespace = polls.namespace AND queue = polls.queue AND owner = polls.worker AND status = 'running'
       AND grant_hash IS NOT NULL AND lease_until > own.instant() AND NOT EXISTS (
            SELECT 1 FROM own.polls AS later
             WHERE later.namespace = polls.namespace AND later.queue = polls.queue AND later.worker = polls.worker
               AND later.seen_at > polls.seen_at + :span_ms)
     LIMIT 1
) IS NULL;

-- name: forget_polls (sqlite)
-- keeps the last polls of an owner, which may have been full for hours. The search for its lease ends at the first one.
DELETE FROM polls WHERE max(seen_at, ifnull(quarantine_seen_at, 0)) < :now - :kept_ms AND NOT EXISTS (
    SELECT 1 FROM heads INDEXED BY heads_owned
     WHERE namespace = polls.namespace AND queue = polls.queue AND queue IS NOT NULL AND owner = polls.worker
       AND status = 'running' AND grant_hash IS NOT NULL AND lease_until > :now AND NOT EXISTS (
            SELECT 1 FROM polls AS later
             WHERE later.namespace = polls.namespace AND later.queue = polls.queue AND later.worker = polls.worker
               AND later.seen_at > polls.seen_at + :span_ms)
);
