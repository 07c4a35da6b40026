-- name: queue_state
SELECT * FROM own.queues WHERE namespace = :namespace AND name = :queue;

-- name: paused_queues
SELECT * FROM own.queues WHERE namespace >= '' AND paused ORDER BY namespace, name LIMIT :limit;

-- name: first_queued
SELECT * FROM own.heads WHERE namespace = :namespace AND queue = :queue AND status IN ('pending', 'running')
 ORDER BY status_at, head LIMIT 1;

-- name: running_holders
SELECT * FROM own.heads WHERE head IN (
    SELECT head FROM own.slots WHERE place = :place AND "group" = :group AND running = 1 LIMIT :limit
);

-- name: open_holders
SELECT * FROM own.heads WHERE head IN (
    SELECT head FROM own.slots WHERE place = :place AND "group" = :group AND running IN (0, 1) AND open = 1 LIMIT :limit
);

-- name: limits_of
SELECT * FROM own.limits WHERE namespace = :namespace AND queue = :queue AND "group" = :group;

-- name: declared_limits
SELECT * FROM own.limits WHERE namespace || '/' || queue = :place AND workflow IS NOT NULL ORDER BY id;

-- name: list_limits
SELECT * FROM own.limits
 WHERE namespace = :namespace AND queue = coalesce(:queue, queue) AND coalesce(running, open, weight) IS NOT NULL
 ORDER BY queue, "group", coalesce(workflow, '') LIMIT :limit OFFSET :skipped;

-- name: limited_until
SELECT limited_until FROM own.backlog WHERE head = :head;

-- name: oldest_unclaimed
-- oldest first, whether they wait for a worker or for a limit
SELECT heads.head, execution_id, incarnation, workflow, code_version, replay, "group", quarantined_at, status_at,
       not_before, lease_until, oldest.limited_until FROM (
    SELECT head, limited_until FROM own.backlog
     WHERE namespace = :namespace AND queue = :queue
       AND (lease_until IS NULL OR lease_until <= :now) AND (not_before IS NULL OR not_before <= :now)
     ORDER BY status_at, head LIMIT :limit
) AS oldest JOIN own.heads AS heads ON heads.head = oldest.head
 ORDER BY heads.status_at, heads.head;
