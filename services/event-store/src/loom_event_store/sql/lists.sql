-- Statements for lists of executions.

-- name: listed_by_rerun_of
SELECT * FROM own.heads WHERE namespace = :namespace AND rerun_of = :rerun_of AND head < :before
 ORDER BY head DESC LIMIT :limit;

-- name: started_between
-- `+ 0` keeps the database from walking the primary key until it meets a row of this time
SELECT min(head + 0), max(head + 0) FROM own.heads WHERE created_at >= :since AND created_at < :before;
