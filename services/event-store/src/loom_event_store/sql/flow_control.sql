-- Flow control: queues, limits, slots and lanes. Postgres claims in `postgres/functions/flow_control_v1.sql`.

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

-- name: count_owned
SELECT count(*) FROM own.heads
 WHERE namespace = :namespace AND queue = :queue AND status = 'running' AND grant_hash IS NOT NULL;

-- name: list_owned
SELECT * FROM own.heads
 WHERE namespace = :namespace AND queue = :queue AND status = 'running' AND grant_hash IS NOT NULL
 ORDER BY namespace, queue, head LIMIT :limit;

-- name: limits_of
SELECT * FROM own.limits WHERE namespace = :namespace AND queue = :queue AND "group" = :group;

-- name: declared_limits
SELECT * FROM own.limits WHERE namespace || '/' || queue = :place AND workflow IS NOT NULL ORDER BY id;

-- name: list_limits
SELECT * FROM own.limits
 WHERE namespace = :namespace AND queue = coalesce(:queue, queue) AND coalesce(running, open, weight, total) IS NOT NULL
 ORDER BY queue, "group", coalesce(workflow, '') LIMIT :limit OFFSET :skipped;

-- name: limited_until
-- If the queues were empty at the last ANALYZE, Postgres prefers heads_runnable to the primary key. Without that index's
-- whole key, it would read the whole backlog
SELECT coalesce((
           SELECT limited_until FROM own.backlog AS backlog
            WHERE (backlog.namespace, backlog.queue, backlog.status_at, backlog.head)
                = (heads.namespace, heads.queue, heads.status_at, heads.head)
       ), 0)
  FROM own.heads AS heads WHERE head = :head;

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

-- name: queues
-- one index lookup for each queue, to the head that has been in it longest; in the namespaces from :first to :last
WITH RECURSIVE firsts (head) AS (
    SELECT (SELECT head FROM own.heads
             WHERE status IN ('pending', 'running') AND queue IS NOT NULL AND namespace BETWEEN :first AND :last
             ORDER BY namespace, queue, status_at, head LIMIT 1)
    UNION ALL
    SELECT (SELECT next.head FROM own.heads AS next
             WHERE next.status IN ('pending', 'running') AND next.queue IS NOT NULL AND next.namespace <= :last
               AND (next.namespace, next.queue) > (heads.namespace, heads.queue)
             ORDER BY next.namespace, next.queue, next.status_at, next.head LIMIT 1)
      FROM firsts JOIN own.heads AS heads ON heads.head = firsts.head
)
SELECT heads.namespace, heads.queue FROM firsts JOIN own.heads AS heads ON heads.head = firsts.head LIMIT :limit;

-- name: lock_queue (postgres)
SELECT own.lock_queue(:place);

-- name: rooms (postgres)
SELECT named AS "group", room.* FROM unnest(:groups::text[]) AS named, own.room_of(:namespace, :queue, named) AS room;

-- name: settled_lanes (postgres)
-- the lanes of waiting heads whose groups have no change
SELECT w.head, l.turn IS NULL AS is_missing, l.due_at
  FROM own.waiting AS w
  LEFT JOIN own.lanes AS l ON l.place = w.place AND l."group" = w."group" AND l.track = w.track
 WHERE w.head = ANY (:heads::bigint[])
   AND (SELECT 1 FROM own.lane_changes WHERE "group" = w."group" AND place = w.place LIMIT 1) IS NULL;

-- name: settled_lanes (sqlite)
-- the lanes of waiting heads whose groups have no change
SELECT w.head, l.turn IS NULL AS is_missing, l.due_at
  FROM waiting AS w
  LEFT JOIN lanes AS l ON l.place = w.place AND l."group" = w."group" AND l.track = w.track
 WHERE w.head IN (SELECT value FROM json_each(:heads))
   AND (SELECT 1 FROM lane_changes WHERE "group" = w."group" AND place = w.place LIMIT 1) IS NULL;

-- name: unheld (postgres)
-- executions that may be behind any number of limited ones: plain ones, and those of lanes that are ready or due
SELECT * FROM own.heads WHERE head = ANY (ARRAY(
    SELECT head FROM (
        SELECT head FROM own.heads
         WHERE namespace = :namespace AND queue = :queue AND status IN ('pending', 'running') AND grant_hash IS NULL
           AND "group" IS NULL AND priority IS NULL AND (not_before IS NULL OR not_before <= :now) LIMIT :limit
    ) AS plain
    UNION ALL
    SELECT head FROM (
        SELECT head FROM own.lanes AS l CROSS JOIN LATERAL (
            SELECT head FROM own.waiting
             WHERE place = l.place AND "group" = l."group" AND track = l.track AND coalesce(not_before, 0) <= :now
             ORDER BY at, head LIMIT :limit
        ) AS first WHERE l.place = :place AND l.due_at <= :now LIMIT :limit
    ) AS laned
));

-- name: unheld (sqlite)
-- executions that may be behind any number of limited ones: plain ones, and those of lanes that are ready or due
SELECT * FROM heads WHERE head IN (
    SELECT head FROM (
        SELECT head FROM heads
         WHERE namespace = :namespace AND queue = :queue AND status IN ('pending', 'running') AND grant_hash IS NULL
           AND "group" IS NULL AND priority IS NULL AND (not_before IS NULL OR not_before <= :now) LIMIT :limit
    ) AS plain
    UNION ALL
    SELECT head FROM (
        SELECT head FROM lanes AS l CROSS JOIN waiting AS w -- without the plus signs, SQLite can't use heads_waiting
         WHERE l.place = :place AND l.due_at <= :now AND w.place = :place AND w."group" = +l."group"
           AND w.track = +l.track AND (not_before IS NULL OR not_before <= :now) LIMIT :limit
    ) AS laned
);

-- name: needs_lanes (sqlite)
SELECT EXISTS (SELECT 1 FROM lane_changes INDEXED BY lane_changes_in_order WHERE place = :place AND id > 0)
    OR EXISTS (SELECT 1 FROM lanes WHERE place = :place AND due_at <= :now);

-- name: has_stale_lanes (sqlite)
SELECT EXISTS (SELECT 1 FROM lane_changes INDEXED BY lane_changes_in_order WHERE place = :place AND id > 0)
    OR EXISTS (SELECT 1 FROM lanes WHERE place = :place AND due_at BETWEEN 1 AND :now);

-- name: count_running (sqlite)
SELECT count(*) FROM (SELECT 1 FROM slots WHERE place = :place AND "group" = :group AND running = 1 LIMIT :limit);

-- name: count_open (sqlite)
SELECT count(*) FROM (
    SELECT 1 FROM slots WHERE place = :place AND "group" = :group AND running IN (0, 1) AND open = 1 LIMIT :limit
);

-- name: add_change (sqlite)
INSERT INTO lane_changes (place, "group", priority, freed_at)
SELECT :place, :group, :priority, :freed_at
 WHERE NOT EXISTS (SELECT 1 FROM lane_changes WHERE "group" = :group AND place = :place AND priority >= :priority);

-- name: next_change (sqlite)
SELECT "group", priority FROM lane_changes INDEXED BY lane_changes_in_order
 WHERE place = :place AND id > 0 ORDER BY -priority, id LIMIT 1;

-- name: remove_changes (sqlite)
DELETE FROM lane_changes WHERE "group" = :group AND place = :place;

-- name: next_front (sqlite)
-- the first execution of the first track after :after
SELECT * FROM heads WHERE head = (
    SELECT head FROM waiting WHERE place = :place AND "group" = :group AND track > :after ORDER BY track, at, head LIMIT 1
);

-- name: lanes (sqlite)
SELECT * FROM lanes WHERE place = :place AND "group" = :group;

-- name: remove_lanes (sqlite)
DELETE FROM lanes WHERE place = :place AND "group" = :group;

-- name: add_lane (sqlite)
INSERT INTO lanes (place, "group", track, workflow, replay, quarantined, priority, is_new, due_at, turn, served)
VALUES (:place, :group, :track, :workflow, :replay, :quarantined, :priority, :is_new, :due_at, :turn, :served);

-- name: wake_lanes (sqlite)
UPDATE lanes SET due_at = 0 WHERE rowid IN (
    SELECT rowid FROM lanes WHERE place = :place AND due_at BETWEEN 1 AND :now ORDER BY due_at LIMIT 10000
);

-- name: next_lane (sqlite)
-- above :priority, or at it and not of these :groups
SELECT * FROM lanes INDEXED BY lanes_in_turn
 WHERE place = :place AND workflow = :workflow AND quarantined = :quarantined AND due_at = 0 AND turn > 0
   AND (:replay IS NULL OR replay <= :replay) AND -priority <= -:priority
   AND (priority > :priority OR "group" NOT IN (SELECT value FROM json_each(:groups)))
 ORDER BY -priority, turn LIMIT 1;

-- name: write_turns (sqlite)
INSERT INTO queues (namespace, name, turn, last_turn) VALUES (:namespace, :queue, :turn, :last_turn)
ON CONFLICT (namespace, name) DO UPDATE SET turn = excluded.turn, last_turn = excluded.last_turn;

-- name: write_queue (sqlite)
INSERT INTO queues (namespace, name, paused, paused_at, paused_by, total)
VALUES (:namespace, :queue, :paused_at IS NOT NULL, :paused_at, :paused_by, :total)
ON CONFLICT (namespace, name) DO UPDATE SET
    paused = excluded.paused, paused_at = excluded.paused_at, paused_by = excluded.paused_by,
    total = excluded.total, full_until = 0;

-- name: mark_full (sqlite)
UPDATE queues SET full_until = :until WHERE namespace = :namespace AND name = :queue;

-- name: remove_own_limits (sqlite)
DELETE FROM limits WHERE namespace = :namespace AND queue = :queue AND "group" = :group AND workflow IS NULL;

-- name: remove_declared_limits (sqlite)
DELETE FROM limits WHERE namespace || '/' || queue = :place AND workflow IS NOT NULL;

-- name: add_limit (sqlite)
INSERT INTO limits (namespace, queue, "group", workflow, running, open, weight, total, set_by, set_at)
VALUES (:namespace, :queue, :group, :workflow, :running, :open, :weight, :total, :set_by, :set_at);

-- name: change_held (sqlite)
-- a change for each group from :first to :last that has a held lane
INSERT INTO lane_changes (place, "group", priority, freed_at)
SELECT place, "group", max(priority), :at FROM lanes
 WHERE place = :place AND "group" BETWEEN :first AND :last AND due_at IS NULL GROUP BY "group" ORDER BY min(turn);
