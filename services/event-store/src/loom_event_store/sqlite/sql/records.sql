-- name: metas
SELECT head, version, fence, name, tags, state, CASE WHEN :whole THEN meta END AS meta FROM metas
 WHERE head IN (SELECT value FROM json_each(:heads));

-- name: write_meta
INSERT INTO metas (head, version, fence, meta, name, tags, state)
VALUES (:head, :version, :fence, :meta, :name, :tags, :state)
ON CONFLICT (head) DO UPDATE SET
    version = :version, fence = :fence, meta = :meta, name = :name, tags = :tags, state = :state;

-- name: replace_reports
DELETE FROM reports WHERE head = :head AND step = :step AND start >= :start;

-- name: write_report
INSERT INTO reports (head, step, start, "values", fence) VALUES (:head, :step, :start, :values, :fence);

-- name: stored_values
SELECT digest FROM large_values
 WHERE namespace = :namespace AND digest IN (SELECT value FROM json_each(:digests)) ORDER BY digest;

-- name: write_value
-- if it exists, it is kept for another day
INSERT INTO large_values (namespace, digest, bytes, unused_since) VALUES (:namespace, :digest, :data, :at)
ON CONFLICT (namespace, digest) DO UPDATE SET unused_since = :at WHERE unused_since IS NOT NULL;

-- name: use_value
INSERT INTO value_uses (head, namespace, digest) VALUES (:head, :namespace, :digest) ON CONFLICT DO NOTHING;

-- name: mark_value_used
UPDATE large_values SET unused_since = NULL WHERE namespace = :namespace AND digest = :digest;

-- name: move_value_uses
-- those of the messages that have moved
INSERT INTO value_uses (head, namespace, digest)
SELECT :to, namespace, digest FROM value_uses
 WHERE head = :head AND EXISTS (
    SELECT 1 FROM inbox
     WHERE inbox.head = :to AND instr(
        payload || coalesce(types, '') || coalesce(reply, '') || coalesce(reply_types, ''),
        '{"loom.value":"' || value_uses.digest
     ) > 0
 )
ON CONFLICT DO NOTHING;

-- name: mark_values_unused
-- those that only this execution uses
UPDATE large_values SET unused_since = :at
 WHERE (namespace, digest) IN (SELECT namespace, digest FROM value_uses WHERE head = :head)
   AND NOT EXISTS (
        SELECT 1 FROM value_uses AS others
         WHERE others.namespace = large_values.namespace AND others.digest = large_values.digest AND others.head <> :head
   );

-- name: remove_value_uses
DELETE FROM value_uses WHERE head = :head;

-- name: forget_values
-- a limited number at a time
DELETE FROM large_values WHERE (namespace, digest) IN (
    SELECT namespace, digest FROM large_values WHERE unused_since < :before ORDER BY unused_since LIMIT :limit
);

-- name: write_transcript
INSERT INTO blobs (head, ref, fence, digest, bytes) VALUES (:head, :ref, :fence, :digest, :data)
ON CONFLICT (head, ref) DO UPDATE SET fence = :fence, digest = :digest, bytes = :data;

-- name: remove_transcript
DELETE FROM blobs WHERE head = :head AND ref = :ref;
