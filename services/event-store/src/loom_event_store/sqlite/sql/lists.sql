-- Candidates for lists, newest first. The kernel checks the other filters, so that no call reads many rows.
-- Each statement reads the newest rows of each status from an index, and returns the newest of these.

-- name: listed_by_status
SELECT heads.* FROM json_each(:statuses) AS wanted CROSS JOIN heads
 WHERE head IN (
    SELECT head FROM heads INDEXED BY heads_by_status
     WHERE namespace = :namespace AND status = wanted.value AND head < :before
       AND (rerun_as IS NULL OR :with_replaced)
     ORDER BY head DESC LIMIT :limit)
 ORDER BY head DESC LIMIT :limit;

-- name: listed_by_workflow
SELECT heads.* FROM json_each(:statuses) AS wanted CROSS JOIN heads
 WHERE head IN (
    SELECT head FROM heads INDEXED BY heads_by_workflow
     WHERE namespace = :namespace AND workflow = :workflow AND status = wanted.value AND head < :before
       AND (rerun_as IS NULL OR :with_replaced)
     ORDER BY head DESC LIMIT :limit)
 ORDER BY head DESC LIMIT :limit;

-- name: listed_by_parent
-- :parent is 0 for roots
SELECT heads.* FROM json_each(:statuses) AS wanted CROSS JOIN heads
 WHERE head IN (
    SELECT head FROM heads INDEXED BY heads_by_parent
     WHERE namespace = :namespace AND coalesce(parent_incarnation, 0) = :parent
       AND status = wanted.value AND head < :before
     ORDER BY head DESC LIMIT :limit)
 ORDER BY head DESC LIMIT :limit;

-- name: listed_by_group
SELECT heads.* FROM json_each(:statuses) AS wanted CROSS JOIN heads
 WHERE head IN (
    SELECT head FROM heads INDEXED BY heads_by_group
     WHERE namespace = :namespace AND "group" = :group AND status = wanted.value AND head < :before
     ORDER BY head DESC LIMIT :limit)
 ORDER BY head DESC LIMIT :limit;

-- name: listed_by_blocked
-- reads all that are blocked, because they are few beside those that are parked
SELECT * FROM heads INDEXED BY heads_blocked
 WHERE status = 'parked' AND instr(waits, '"operator":') AND status_at >= 0 AND namespace = :namespace AND head < :before
 ORDER BY head DESC LIMIT :limit;

-- name: newest_children
SELECT heads.* FROM json_each(:parents) AS given CROSS JOIN json_each(:statuses) AS wanted CROSS JOIN heads
 WHERE head IN (
    SELECT head FROM heads INDEXED BY heads_by_parent
     WHERE namespace = :namespace AND coalesce(parent_incarnation, 0) = given.value AND status = wanted.value
       AND rerun_as IS NULL
     ORDER BY head DESC LIMIT :limit);
