-- The starts that applications have committed to `loom.outbox`.

-- name: oldest_committed_starts (postgres)
-- There is no cursor, because rows don't commit in the order of their ids. A page ends after :bytes.
SELECT id, namespace, execution_id, kind, call, large_values, traceparent FROM (
    SELECT *, sum(bytes) OVER (ORDER BY id) - bytes AS bytes_before FROM (
        SELECT *, octet_length(call) + octet_length(large_values) AS bytes FROM loom.outbox
         WHERE error IS NULL AND own.owns(namespace) ORDER BY id LIMIT :limit
    ) AS oldest
) AS counted WHERE bytes_before < :bytes ORDER BY id;

-- name: next_committed_start (postgres)
SELECT id, namespace, execution_id, kind, call, large_values, traceparent FROM loom.outbox
 WHERE namespace = :namespace AND execution_id = :execution_id AND error IS NULL AND own.owns(namespace)
 ORDER BY id LIMIT 1;

-- name: delete_committed_starts (postgres)
-- Locks the rows in the order of their ids, because several processes may have delivered them.
DELETE FROM loom.outbox WHERE id IN (SELECT id FROM loom.outbox WHERE id = ANY (:ids::bigint[]) ORDER BY id FOR UPDATE);

-- name: reject_committed_start (postgres)
UPDATE loom.outbox SET error = :error WHERE id = :id;
