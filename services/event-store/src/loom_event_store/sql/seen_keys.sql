-- The keys of recent calls for ids that runs use one after another. Writers hold the lock of the head that has the id.

-- name: seen_key
SELECT * FROM own.seen_keys WHERE namespace = :namespace AND execution_id = :execution_id AND key = :key;

-- name: write_seen_key (sqlite)
INSERT OR REPLACE INTO seen_keys (namespace, execution_id, key, incarnation, digest, response, seen_at)
VALUES (:namespace, :execution_id, :key, :incarnation, :digest, :response, :seen_at);

-- name: remember_messages (sqlite)
-- those that stay with this run, except old ones and the decisions of approvals
INSERT OR REPLACE INTO seen_keys (namespace, execution_id, key, incarnation, response, seen_at)
SELECT :namespace, :execution_id, 'message ' || message_id, :incarnation,
       '{"inbox_seq":' || inbox_seq || ',"resumed":' || CASE WHEN resumed THEN 'true' ELSE 'false' END || '}', :at
  FROM (
    SELECT message_id, name, inbox_seq, resumed FROM inbox
     WHERE head = :head AND (consumed_at >= :consumed_since OR consumed_at_seq IS NULL AND next_start IS NULL)
    UNION ALL
    SELECT message_id, name, inbox_seq, resumed FROM past_messages
     WHERE chain = (SELECT chain FROM heads WHERE head = :head) AND consumed_at >= :consumed_since
  )
 WHERE name <> '';

-- name: forget_seen_keys (sqlite)
DELETE FROM seen_keys
 WHERE rowid IN (SELECT rowid FROM seen_keys WHERE seen_at < :before ORDER BY seen_at LIMIT :limit);
