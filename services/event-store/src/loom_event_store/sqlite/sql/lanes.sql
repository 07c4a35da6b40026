-- name: needs_lanes
SELECT EXISTS (SELECT 1 FROM lane_changes INDEXED BY lane_changes_in_order WHERE place = :place AND id > 0)
    OR EXISTS (SELECT 1 FROM lanes WHERE place = :place AND due_at <= :now);

-- name: has_stale_lanes
SELECT EXISTS (SELECT 1 FROM lane_changes INDEXED BY lane_changes_in_order WHERE place = :place AND id > 0)
    OR EXISTS (SELECT 1 FROM lanes WHERE place = :place AND due_at BETWEEN 1 AND :now);

-- name: count_running
SELECT count(*) FROM (SELECT 1 FROM slots WHERE place = :place AND "group" = :group AND running = 1 LIMIT :limit);

-- name: count_open
SELECT count(*) FROM (
    SELECT 1 FROM slots WHERE place = :place AND "group" = :group AND running IN (0, 1) AND open = 1 LIMIT :limit
);

-- name: settled_lanes
-- the lanes of waiting heads whose groups have no change
SELECT w.head, l.turn IS NULL AS is_missing, l.due_at
  FROM waiting AS w
  LEFT JOIN lanes AS l ON l.place = w.place AND l."group" = w."group" AND l.track = w.track
 WHERE w.head IN (SELECT value FROM json_each(:heads))
   AND (SELECT 1 FROM lane_changes WHERE "group" = w."group" AND place = w.place LIMIT 1) IS NULL;

-- name: add_change
INSERT INTO lane_changes (place, "group", priority, freed_at)
SELECT :place, :group, :priority, :freed_at
 WHERE NOT EXISTS (SELECT 1 FROM lane_changes WHERE "group" = :group AND place = :place AND priority >= :priority);

-- name: next_change
SELECT "group", priority FROM lane_changes INDEXED BY lane_changes_in_order
 WHERE place = :place AND id > 0 ORDER BY -priority, id LIMIT 1;

-- name: remove_changes
DELETE FROM lane_changes WHERE "group" = :group AND place = :place;

-- name: next_front
-- the first execution of the first track after :after
SELECT * FROM heads WHERE head = (
    SELECT head FROM waiting WHERE place = :place AND "group" = :group AND track > :after ORDER BY track, at, head LIMIT 1
);

-- name: lanes
SELECT * FROM lanes WHERE place = :place AND "group" = :group;

-- name: remove_lanes
DELETE FROM lanes WHERE place = :place AND "group" = :group;

-- name: add_lane
INSERT INTO lanes (place, "group", track, workflow, replay, quarantined, priority, is_new, due_at, turn, served)
VALUES (:place, :group, :track, :workflow, :replay, :quarantined, :priority, :is_new, :due_at, :turn, :served);

-- name: wake_lanes
UPDATE lanes SET due_at = 0 WHERE rowid IN (
    SELECT rowid FROM lanes WHERE place = :place AND due_at BETWEEN 1 AND :now ORDER BY due_at LIMIT 10000
);

-- name: next_lane
SELECT * FROM lanes INDEXED BY lanes_in_turn
 WHERE place = :place AND workflow = :workflow AND quarantined = :quarantined AND due_at = 0 AND turn > 0
   AND (:replay IS NULL OR replay <= :replay)
 ORDER BY -priority, turn LIMIT 1;

-- name: write_turns
INSERT INTO queues (namespace, name, turn, last_turn) VALUES (:namespace, :queue, :turn, :last_turn)
ON CONFLICT (namespace, name) DO UPDATE SET turn = excluded.turn, last_turn = excluded.last_turn;

-- name: write_queue
INSERT INTO queues (namespace, name, paused, paused_at, paused_by)
VALUES (:namespace, :queue, :paused_at IS NOT NULL, :paused_at, :paused_by)
ON CONFLICT (namespace, name) DO UPDATE SET
    paused = excluded.paused, paused_at = excluded.paused_at, paused_by = excluded.paused_by;

-- name: remove_own_limits
DELETE FROM limits WHERE namespace = :namespace AND queue = :queue AND "group" = :group AND workflow IS NULL;

-- name: remove_declared_limits
DELETE FROM limits WHERE namespace || '/' || queue = :place AND workflow IS NOT NULL;

-- name: add_limit
INSERT INTO limits (namespace, queue, "group", workflow, running, open, weight, set_by, set_at)
VALUES (:namespace, :queue, :group, :workflow, :running, :open, :weight, :set_by, :set_at);

-- name: change_held
-- a change for each group from :first to :last that has a held lane
INSERT INTO lane_changes (place, "group", priority, freed_at)
SELECT place, "group", max(priority), :at FROM lanes
 WHERE place = :place AND "group" BETWEEN :first AND :last AND due_at IS NULL GROUP BY "group" ORDER BY min(turn);

-- name: unheld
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
