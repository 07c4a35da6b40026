-- Erasure: finding the rows of a subject, and deleting large values at once. The head 0 stands for the archive.

-- name: heads_of_subject
SELECT * FROM own.heads WHERE namespace = :namespace AND subject = :subject AND head > :after ORDER BY head LIMIT :limit;

-- name: heads_of_tree
-- `head + 0` keeps the primary key out of the plan, which would read all heads
SELECT * FROM (
    SELECT * FROM own.heads WHERE namespace = :namespace AND execution_id = :execution_id
    UNION ALL
    SELECT * FROM own.heads
     WHERE namespace = :namespace AND execution_id >= :least AND execution_id < :above AND execution_id <> :execution_id
) AS named
 WHERE root = :root AND head + 0 > :after AND coalesce(deletion, '') <> :erased ORDER BY head + 0 LIMIT :limit;

-- name: subject_schedules
-- :member is the subject as `start` has it; the text isn't parsed, so that a damaged one fails nothing
SELECT * FROM own.schedules
 WHERE namespace = :namespace AND replace(start, :member, '') <> start AND created_at <= :requested_at
 ORDER BY name LIMIT :limit;

-- name: used_values (postgres)
SELECT head, digest FROM own.value_uses WHERE head = ANY (:heads::bigint[]) ORDER BY head, digest;

-- name: used_values (sqlite)
SELECT head, digest FROM value_uses WHERE head IN (SELECT value FROM json_each(:heads)) ORDER BY head, digest;

-- name: receivers (postgres)
SELECT heads.*, sent.sender
  FROM (SELECT DISTINCT sender, head FROM own.inbox WHERE sender = ANY (:senders::text[]) AND sender IS NOT NULL) AS sent,
       LATERAL (SELECT * FROM own.heads WHERE head = sent.head LIMIT 1) AS heads
 WHERE heads.namespace = :namespace;

-- name: receivers (sqlite)
SELECT heads.*, sent.sender
  FROM (SELECT DISTINCT sender, head FROM inbox WHERE sender IN (SELECT value FROM json_each(:senders))) AS sent
 CROSS JOIN heads ON heads.head = sent.head
 WHERE heads.namespace = :namespace;

-- name: reruns_of (postgres)
SELECT * FROM own.heads WHERE namespace = :namespace AND rerun_of = ANY (:ids::text[]) AND rerun_of IS NOT NULL;

-- name: reruns_of (sqlite)
SELECT * FROM heads WHERE namespace = :namespace AND rerun_of IN (SELECT value FROM json_each(:ids));

-- name: value_states (postgres)
SELECT digest, substr(bytes, 1, 11) = 'loom.object' AS is_pointer,
       (SELECT 1 FROM own.value_uses WHERE namespace = :namespace AND digest = stored.digest AND head <> 0 LIMIT 1)
           IS NOT NULL AS is_used,
       (SELECT 1 FROM own.value_uses WHERE head = 0 AND digest = stored.digest) IS NOT NULL AS is_archived,
       coalesce(stored_again_at, CASE WHEN never_used THEN unused_since END) AS offered_at
  FROM own.large_values AS stored WHERE namespace = :namespace AND digest = ANY (:digests::text[]) ORDER BY digest;

-- name: value_states (sqlite)
SELECT digest, CAST(substr(bytes, 1, 11) AS text) = 'loom.object' AS is_pointer,
       EXISTS (SELECT 1 FROM value_uses WHERE namespace = :namespace AND digest = stored.digest AND head <> 0) AS is_used,
       EXISTS (SELECT 1 FROM value_uses WHERE head = 0 AND digest = stored.digest) AS is_archived,
       coalesce(stored_again_at, CASE WHEN never_used THEN unused_since END) AS offered_at
  FROM large_values AS stored
 WHERE namespace = :namespace AND digest IN (SELECT value FROM json_each(:digests)) ORDER BY digest;

-- name: remove_value (sqlite)
DELETE FROM large_values WHERE namespace = :namespace AND digest = :digest;

-- name: remove_archive_use (sqlite)
DELETE FROM value_uses WHERE head = 0 AND digest = :digest AND namespace = :namespace;
