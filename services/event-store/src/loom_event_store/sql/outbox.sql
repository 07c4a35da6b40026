-- Hints that wait for the relay.

-- name: hints
SELECT count(*) FROM own.outbox WHERE head = :head;

-- name: read_outbox
SELECT * FROM own.outbox WHERE id > :after AND dead_at IS NULL ORDER BY id LIMIT :limit;

-- name: oldest_hint
-- Ordered by id, which has an index, because sweeps ask every second while hints pile up.
SELECT created_at FROM own.outbox WHERE dead_at IS NULL ORDER BY id LIMIT 1;

-- name: delete_outbox (postgres)
-- doesn't wait for the disk: if a crash brings the rows back, their hints are published again (I42)
WITH deleted AS (DELETE FROM own.outbox WHERE id = ANY (:ids::bigint[]))
SELECT set_config('synchronous_commit', 'off', true);

-- name: delete_outbox (sqlite)
-- :ids is a JSON array
DELETE FROM outbox WHERE id IN (SELECT value FROM json_each(:ids));

-- name: refuse_outbox (postgres)
-- returns the ids of the rows that have used all their attempts
WITH refused AS (
    UPDATE own.outbox
       SET attempts = attempts + 1, dead_at = CASE WHEN attempts + 1 >= :attempts_max THEN own.instant() END
     WHERE id = ANY (:ids::bigint[]) AND dead_at IS NULL
    RETURNING id, dead_at
)
SELECT id FROM refused WHERE dead_at IS NOT NULL ORDER BY id;

-- name: refuse_outbox (sqlite)
-- :ids is a JSON array
UPDATE outbox
   SET attempts = attempts + 1, dead_at = CASE WHEN attempts + 1 >= :attempts_max THEN :now END
 WHERE id IN (SELECT value FROM json_each(:ids)) AND dead_at IS NULL;

-- name: write_hint (sqlite)
INSERT INTO outbox (head, topic, key, body, traceparent, created_at)
VALUES (:head, :topic, :key, :body, :traceparent, :created_at);

-- name: dead_hints (sqlite)
-- :ids is a JSON array
SELECT id FROM outbox WHERE id IN (SELECT value FROM json_each(:ids)) AND dead_at IS NOT NULL ORDER BY id;
