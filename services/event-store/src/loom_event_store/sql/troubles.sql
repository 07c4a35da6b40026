-- name: unsorted
-- the heads of unsorted troubles in the namespaces from :first to :last. A head may have moved on while the migration added its row.
SELECT * FROM own.heads WHERE head IN (
    SELECT head FROM own.troubles WHERE cause IS NULL AND namespace BETWEEN :first AND :last
       AND (SELECT status IN ('failed', 'parked') AND rerun_as IS NULL AND incarnation = troubles.incarnation
                   AND coalesce(park_seq, 0) = troubles.seq
              FROM own.heads WHERE head = troubles.head)
     ORDER BY namespace DESC, head DESC LIMIT :limit
);

-- name: trouble_groups
-- one index lookup for each cause, to its newest row; counts up to :counted_max rows of the groups that it returns.
-- With `=` instead of BETWEEN, or without MATERIALIZED, Postgres might read the whole table for the join.
WITH RECURSIVE firsts (head) AS (
    SELECT (SELECT head FROM own.troubles WHERE cause IS NOT NULL AND namespace BETWEEN :first AND :last
             ORDER BY namespace DESC, cause DESC, at DESC, head DESC LIMIT 1)
    UNION ALL
    SELECT (SELECT next.head FROM own.troubles AS next
             WHERE next.cause IS NOT NULL AND next.namespace >= :first
               AND (next.namespace, next.cause) < (found.namespace, found.cause)
             ORDER BY next.namespace DESC, next.cause DESC, next.at DESC, next.head DESC LIMIT 1)
      FROM firsts JOIN own.troubles AS found ON found.head = firsts.head
), newest AS MATERIALIZED (
    SELECT found.* FROM firsts JOIN own.troubles AS found ON found.head BETWEEN firsts.head AND firsts.head
), shown AS (
    SELECT * FROM newest WHERE workflow = coalesce(:workflow, workflow)
     ORDER BY is_child, status, at DESC, head DESC LIMIT :limit
)
SELECT shown.*,
       (SELECT count(*) FROM (
            SELECT 1 FROM own.troubles WHERE namespace = shown.namespace AND cause = shown.cause
             ORDER BY at LIMIT :counted_max) AS found) AS size,
       (SELECT min(at) FROM own.troubles WHERE namespace = shown.namespace AND cause = shown.cause) AS first_at
  FROM shown ORDER BY is_child, status, at DESC, head DESC;

-- name: troubled
-- newest first. `head > 0` and `-head` tie this statement, and no other, to the index `troubles_listed` (H56)
SELECT * FROM own.heads WHERE head IN (
    SELECT head FROM own.troubles WHERE namespace = :namespace AND cause = :cause AND head > 0
       AND -head > -CAST(:before AS bigint)
     ORDER BY -head LIMIT :limit
) ORDER BY head DESC;
