-- Candidates for lists, newest first. The kernel checks the other filters, so that no call reads many rows.
-- Each statement reads the newest rows of each status from an index, and returns the newest of these.

-- name: listed_by_parent
-- :parent is 0 for roots
SELECT found.* FROM unnest(:statuses::text[]) AS wanted (status)
 CROSS JOIN LATERAL (
    SELECT * FROM own.heads
     WHERE namespace = :namespace AND coalesce(parent_incarnation, 0) = :parent AND status = wanted.status
       AND head > 0 AND -head > -:before::bigint
     ORDER BY -head LIMIT :limit
 ) AS found
 ORDER BY head DESC LIMIT :limit;

-- name: listed_by_group
-- the index has the workflow, so that the rows of others aren't read
SELECT found.* FROM unnest(:statuses::text[]) AS wanted (status)
 CROSS JOIN LATERAL (
    SELECT * FROM own.heads
     WHERE namespace = :namespace AND "group" = :group AND status = wanted.status
       AND (:workflow::text IS NULL OR workflow = :workflow)
       AND head > 0 AND -head > -:before::bigint
     ORDER BY -head LIMIT :limit
 ) AS found
 ORDER BY head DESC LIMIT :limit;

-- name: listed_by_blocked
SELECT * FROM own.heads
 WHERE status = 'parked' AND waits @? '$[*].operator' AND namespace = :namespace AND -head > -:before::bigint
 ORDER BY -head LIMIT :limit;

-- name: newest_children
SELECT found.* FROM unnest(:parents::bigint[]) AS given (parent) CROSS JOIN unnest(:statuses::text[]) AS wanted (status)
 CROSS JOIN LATERAL (
    SELECT * FROM own.heads
     WHERE namespace = :namespace AND coalesce(parent_incarnation, 0) = given.parent AND status = wanted.status
       AND head > 0 AND rerun_as IS NULL
     ORDER BY -head LIMIT :limit
 ) AS found;
