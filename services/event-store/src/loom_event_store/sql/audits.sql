-- name: number_named
SELECT head AS id FROM own.heads WHERE namespace = :namespace AND execution_id = :execution_id;

-- name: numbers_in_namespace
SELECT head AS id FROM own.heads AS heads
 WHERE namespace = :namespace AND head > :after
   AND (status <> 'deleted' OR (SELECT max(seq) FROM own.events AS events WHERE events.head = heads.head) > 0)
 ORDER BY head LIMIT :limit;

-- name: numbers_in_new
SELECT head AS id FROM own.heads WHERE head > :after AND status <> 'deleted' ORDER BY head LIMIT :limit;

-- name: numbers_in_all
-- `logs` takes one index lookup for each head that has events
WITH RECURSIVE logs (head, found) AS (
    SELECT min(head), 1 FROM own.events WHERE head > :after
    UNION ALL
    SELECT (SELECT min(head) FROM own.events AS events WHERE events.head > logs.head), found + 1
      FROM logs WHERE logs.head IS NOT NULL AND found < CAST(:limit AS bigint)
)
SELECT head AS id FROM logs WHERE head IS NOT NULL
UNION
SELECT head FROM (
    SELECT head FROM own.heads WHERE head > :after AND status <> 'deleted' ORDER BY head LIMIT :limit
) AS kept
UNION
SELECT head FROM (
    SELECT head FROM own.audits WHERE head > :after AND (is_live OR findings IS NOT NULL) ORDER BY head LIMIT :limit
) AS watched
 ORDER BY id LIMIT :limit;

-- name: numbers_with_findings
SELECT head AS id FROM own.audits AS audits
 WHERE head > :after AND findings IS NOT NULL AND (
    CAST(:namespace AS text) IS NULL
    OR :namespace = (SELECT namespace FROM own.heads AS heads WHERE heads.head = audits.head)
 )
 ORDER BY head LIMIT :limit;

-- name: lane_cursor
SELECT head AS id FROM own.audit_cursors WHERE lane = :lane;

-- name: repairs
SELECT * FROM own.repairs WHERE head = :head ORDER BY repair DESC LIMIT :limit;
