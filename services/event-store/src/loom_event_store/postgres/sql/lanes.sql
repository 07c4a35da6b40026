-- name: lock_queue
SELECT own.lock_queue(:place);

-- name: rooms
SELECT named AS "group", room.* FROM unnest(:groups::text[]) AS named, own.room_of(:namespace, :queue, named) AS room;

-- name: settled_lanes
-- the lanes of waiting heads whose groups have no change
SELECT w.head, l.turn IS NULL AS is_missing, l.due_at
  FROM own.waiting AS w
  LEFT JOIN own.lanes AS l ON l.place = w.place AND l."group" = w."group" AND l.track = w.track
 WHERE w.head = ANY (:heads::bigint[])
   AND (SELECT 1 FROM own.lane_changes WHERE "group" = w."group" AND place = w.place LIMIT 1) IS NULL;

-- name: unheld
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
