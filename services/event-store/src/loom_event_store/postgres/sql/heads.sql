-- name: lock_heads
-- locks in order of `head`: waits for transactions that write these heads, then returns the rows as they left them
SELECT * FROM own.heads
 WHERE (namespace, execution_id) IN (SELECT * FROM unnest(:namespaces::text[], :ids::text[]))
 ORDER BY head
   FOR UPDATE;

-- name: count_heads
-- doesn't wait for locks
SELECT count(*) FROM own.heads
 WHERE (namespace, execution_id) IN (SELECT * FROM unnest(:namespaces::text[], :ids::text[]));

-- name: heads_of
SELECT * FROM own.heads WHERE incarnation = ANY (:incarnations::bigint[]);

-- name: head_named
SELECT * FROM own.heads_named_v1(ARRAY[:namespace], ARRAY[:execution_id]);

-- name: heads_with_edges
SELECT h.*, own.awaited_edges_v1(h) AS edges FROM own.heads_named_v1(:namespaces, :ids) AS h;

-- name: heads_with_ends
SELECT h.*, own.terminal_event_v1(h) AS terminal_event FROM own.heads_named_v1(:namespaces, :ids) AS h;

-- name: heads_with_last_events
SELECT h.*, own.last_event_v1(h) AS last_event FROM own.heads_named_v1(:namespaces, :ids) AS h;

-- name: heads_with_inboxes
SELECT h.*, own.short_inbox_v1(h) AS inbox FROM own.heads_named_v1(:namespaces, :ids) AS h;

-- name: next_heads
-- the row ids of new heads
SELECT nextval(pg_get_serial_sequence('own.heads', 'head')) AS id FROM generate_series(1, :count::integer);

-- name: apply_change
SELECT own.apply_change_v1(:rows::jsonb, :now);

-- name: claim_runnable
SELECT claimed.*, pending.*
  FROM own.claims_v1(:namespace, :queue, :workflows, :max, :grant_hash, :owner, :ttl_ms, :replay, :quarantined) AS claimed,
       own.pending_v1(claimed.head, claimed.incarnation) AS pending;

-- name: claimed_logs
SELECT * FROM own.logs_v1(:heads, :tokens);

-- name: claimed_tails
SELECT * FROM own.tails_v1(:heads, :tokens, :events, :bytes);

-- name: lock_poll
-- waits for the same poll if it was sent twice
SELECT pg_advisory_xact_lock(hashtextextended(:grant_hash, 0));

-- name: lock_lost
-- Executions whose owner's lease has expired or is from an older epoch; also those whose lease or delay ends later than
-- its length from now, because then the clock was set back. Skips locked rows. The clock is read in subqueries, so that
-- Postgres can use the indexes.
SELECT * FROM own.heads WHERE head IN (
    SELECT head FROM own.heads
     WHERE namespace = :namespace AND queue = :queue AND status = 'running' AND queue IS NOT NULL
       AND grant_hash IS NOT NULL
       AND (lease_until <= (SELECT own.instant()) OR token < (SELECT own.epoch() << 32)
            OR lease_until - lease_ms > (SELECT own.instant()))
    UNION ALL
    SELECT head FROM own.heads
     WHERE namespace = :namespace AND queue = :queue AND status IN ('pending', 'running') AND queue IS NOT NULL
       AND grant_hash IS NULL AND not_before IS NOT NULL AND not_before - delay_ms > (SELECT own.instant())
)
 ORDER BY head LIMIT :limit
   FOR UPDATE SKIP LOCKED;

-- name: executions
-- newest first; every filter is null or a value. Reads the newest of each status, then the newest of these.
-- All characters of ids are below 127. Postgres estimates the rows of a range much better than those of `starts_with`.
SELECT found.* FROM unnest(coalesce(:statuses::text[], ARRAY[
    'pending', 'running', 'parked', 'completed', 'failed', 'cancelled', 'continued', 'deleted'
])) AS wanted (status)
 CROSS JOIN LATERAL (
    SELECT * FROM own.heads
     WHERE namespace = :namespace AND status = wanted.status AND head > 0 AND -head > -:before::bigint
       AND (:after::bigint IS NULL OR -head < -:after)
       AND (:workflow::text IS NULL OR workflow = :workflow)
       AND (rerun_as IS NULL OR :statuses::text[] IS NULL OR :id_prefix::text IS NOT NULL)
       AND (:id_prefix::text IS NULL OR execution_id >= :id_prefix AND execution_id < :id_prefix || chr(127))
       AND (:ended_before::bigint IS NULL
            OR ended_at < :ended_before AND status IN ('completed', 'failed', 'cancelled', 'continued'))
     ORDER BY -head LIMIT :limit
 ) AS found
 ORDER BY head DESC LIMIT :limit;

-- name: newest_if_common
-- the row id of the newest execution of all, if more than :few ids have this prefix
SELECT head AS id FROM own.heads WHERE head < :before::bigint AND (
    SELECT true FROM own.heads
     WHERE namespace = :namespace AND execution_id >= :id_prefix AND execution_id < :id_prefix || chr(127)
     ORDER BY execution_id OFFSET :few LIMIT 1
)
 ORDER BY head DESC LIMIT 1;

-- name: executions_by_meta
-- like `executions`, for those with a meta; begins with the metas that match, because they may be few.
-- :recent limits the search to so many row ids. Without it, the array makes Postgres use the index of tags: it expects
-- every tag to be common enough to fill a page soon, and would read all metas for one that nobody has.
SELECT heads.* FROM own.metas JOIN own.heads USING (head)
 WHERE heads.head > 0 AND head < :before::bigint AND namespace = :namespace
   AND (:recent::bigint IS NULL OR metas.head > (SELECT max(head) FROM own.heads WHERE head < :before) - :recent)
   AND (:name::text IS NULL OR name = :name)
   AND (:tags::text[] = '{}' OR :recent IS NOT NULL AND tags @> :tags OR :recent IS NULL AND head = ANY (ARRAY(
        SELECT head FROM own.metas
         WHERE tags <> '{}' AND tags @> :tags AND head < :before
           AND (:name IS NULL OR name = :name) AND (:states::text[] IS NULL OR state = ANY (:states))
   )))
   AND (:states::text[] IS NULL OR state = ANY (:states))
   AND (:statuses::text[] IS NULL OR status = ANY (:statuses))
   AND (:workflow::text IS NULL OR workflow = :workflow)
   AND (rerun_as IS NULL OR :statuses::text[] IS NULL OR :id_prefix::text IS NOT NULL)
   AND (:id_prefix::text IS NULL OR starts_with(execution_id, :id_prefix))
   AND (:ended_before::bigint IS NULL
        OR ended_at < :ended_before AND status IN ('completed', 'failed', 'cancelled', 'continued'))
 ORDER BY head DESC LIMIT :limit;
