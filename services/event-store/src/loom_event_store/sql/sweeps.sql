-- Work that is due, and whose hint may have been lost.

-- name: may_be_due (postgres)
-- 0 if a sweep of this kind is sure to find nothing. Each part reads one entry of the index that the sweep would read
SELECT CASE CAST(:kind AS text)
    WHEN 'overdue' THEN num_nonnulls(
        (SELECT id FROM own.outbox WHERE dead_at IS NULL ORDER BY id LIMIT 1),
        (SELECT wake_at FROM own.heads WHERE status = 'parked' AND wake_at <= clock.now ORDER BY wake_at LIMIT 1)
    )
    WHEN 'satisfied' THEN num_nonnulls(
        (SELECT id FROM own.outbox WHERE dead_at IS NULL ORDER BY id LIMIT 1),
        (SELECT pause FROM own.held_parks LIMIT 1),
        (SELECT id FROM own.budgets WHERE is_watched ORDER BY namespace, id LIMIT 1),
        (SELECT edge FROM own.edges WHERE status <> 'open' AND consumed_at_seq IS NULL AND NOT ignored AND NOT judged
          ORDER BY edge LIMIT 1)
    )
    WHEN 'cancels' THEN num_nonnulls((
        SELECT cancel_deadline FROM own.heads
         WHERE status IN ('pending', 'running', 'parked') AND cancel_deadline <= clock.now ORDER BY cancel_deadline LIMIT 1
    ))
    WHEN 'deadlines' THEN num_nonnulls((
        SELECT deadline_at FROM own.heads
         WHERE status IN ('pending', 'running', 'parked') AND deadline_at <= clock.now AND cancel_requested_at IS NULL
         ORDER BY deadline_at LIMIT 1
    ))
    WHEN 'closes' THEN num_nonnulls((
        SELECT child_incarnation FROM own.edges WHERE status = 'open' AND orphaned ORDER BY child_incarnation LIMIT 1
    ))
    END
  FROM (SELECT own.instant() AS now) AS clock;

-- name: due_overdue (postgres)
SELECT * FROM own.heads
 WHERE status = 'parked' AND park_seq IS NOT NULL AND wake_at IS NOT NULL AND wake_at <= :before AND head > :after
   AND own.owns(namespace)
 ORDER BY head LIMIT :limit;

-- name: due_overdue (sqlite)
SELECT * FROM heads INDEXED BY heads_overdue
 WHERE status = 'parked' AND park_seq IS NOT NULL AND wake_at IS NOT NULL AND wake_at <= :before AND head > :after
 ORDER BY head LIMIT :limit;

-- name: unjudged (postgres)
-- children that have ended, except those of which a sweep already knows that their parent waits for more
SELECT edge, parent_incarnation, child_key FROM own.edges
 WHERE status <> 'open' AND consumed_at_seq IS NULL AND NOT ignored AND NOT judged AND edge > :after
   AND own.owns(child_namespace)
 ORDER BY edge LIMIT :limit;

-- name: unjudged (sqlite)
-- children that have ended, except those of which a sweep already knows that their parent waits for more
SELECT edge, parent_incarnation, child_key FROM edges INDEXED BY edges_unjudged
 WHERE status <> 'open' AND consumed_at_seq IS NULL AND ignored = 0 AND judged = 0 AND edge > :after
 ORDER BY edge LIMIT :limit;

-- name: lock_unmet (postgres)
-- parents that are still in the park that the sweep saw; locks them in order of `head` and skips those already locked
SELECT heads.incarnation
  FROM own.heads AS heads
  JOIN unnest(:parents::bigint[], :parks::bigint[]) AS seen (parent, park_seq) ON seen.parent = heads.incarnation
 WHERE heads.park_seq IS NOT DISTINCT FROM seen.park_seq AND NOT heads.unknown_tail
 ORDER BY heads.head
   FOR UPDATE OF heads SKIP LOCKED;

-- name: judge (postgres)
-- marks these edges, whose parents are locked
UPDATE own.edges SET judged = true
 WHERE edge IN (
    SELECT edge FROM own.edges
     WHERE edge = ANY (ARRAY(SELECT edge FROM own.edges_v1(:parents, :keys)))
     ORDER BY edge
       FOR UPDATE SKIP LOCKED
 );

-- name: judge (sqlite)
-- marks these edges, if their parent is still in the park that the sweep saw
UPDATE edges SET judged = 1
 WHERE parent_incarnation = :parent AND child_key IN (SELECT value FROM json_each(:keys))
   AND parent_head = (
       SELECT head FROM heads WHERE incarnation = :parent AND park_seq IS :park_seq AND unknown_tail = 0
   );

-- name: due_cancels (postgres)
SELECT * FROM own.heads
 WHERE status IN ('pending', 'running', 'parked') AND cancel_deadline IS NOT NULL AND cancel_deadline <= :before
   AND (status = 'parked' OR unfenced OR lease_until > :before)
   AND head > :after AND own.owns(namespace)
 ORDER BY head LIMIT :limit;

-- name: due_cancels (sqlite)
SELECT * FROM heads INDEXED BY heads_cancels
 WHERE status IN ('pending', 'running', 'parked') AND cancel_deadline IS NOT NULL AND cancel_deadline <= :before
   AND (status = 'parked' OR unfenced OR lease_until > :before)
   AND head > :after
 ORDER BY head LIMIT :limit;

-- name: due_deadlines (postgres)
-- without those that a pause holds or that wait for their turn after it, which each sweep would read again
SELECT * FROM own.heads
 WHERE status IN ('pending', 'running', 'parked') AND deadline_at IS NOT NULL AND cancel_requested_at IS NULL
   AND deadline_at <= :before AND head > :after AND own.owns(namespace)
   AND (SELECT 1 FROM own.holds AS holds JOIN own.pauses AS pauses ON pauses.namespace = holds.namespace AND number = pause
         WHERE holds.chain = heads.chain AND holds.since <= deadline_at
           AND (until IS NULL OR coalesce(rate_since, until) + (place - woken) * 1000 / rate > :before) LIMIT 1
       ) IS NULL
 ORDER BY head LIMIT :limit;

-- name: due_deadlines (sqlite)
-- without those that a pause holds or that wait for their turn after it, which each sweep would read again
SELECT * FROM heads INDEXED BY heads_deadlines
 WHERE status IN ('pending', 'running', 'parked') AND deadline_at IS NOT NULL AND cancel_requested_at IS NULL
   AND deadline_at <= :before AND head > :after
   AND (SELECT 1 FROM holds AS holds JOIN pauses AS pauses ON pauses.namespace = holds.namespace AND number = pause
         WHERE holds.chain = heads.chain AND holds.since <= deadline_at
           AND (until IS NULL OR coalesce(rate_since, until) + (place - woken) * 1000 / rate > :before) LIMIT 1
       ) IS NULL
 ORDER BY head LIMIT :limit;

-- name: due_closes (postgres)
-- children that are still running although their parent has ended
SELECT * FROM own.heads
 WHERE head > :after AND status IN ('pending', 'running', 'parked')
   AND incarnation IN (SELECT child_incarnation FROM own.edges WHERE status = 'open' AND orphaned)
   AND own.owns(namespace)
 ORDER BY head LIMIT :limit;

-- name: due_closes (sqlite)
-- children that are still running although their parent has ended
SELECT * FROM heads
 WHERE head > :after AND status IN ('pending', 'running', 'parked')
   AND incarnation IN (
       SELECT child_incarnation FROM edges INDEXED BY edges_orphaned WHERE status = 'open' AND orphaned = 1
   )
 ORDER BY head LIMIT :limit;
