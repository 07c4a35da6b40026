-- name: oldest_message
-- any key if :key is null
SELECT * FROM inbox INDEXED BY inbox_waiting_by_name
 WHERE head = :head AND name = :name AND consumed_at_seq IS NULL AND (:key IS NULL OR key = :key)
 ORDER BY inbox_seq LIMIT 1;

-- name: waiting_messages
SELECT count(*) FROM inbox INDEXED BY inbox_waiting WHERE head = :head AND consumed_at_seq IS NULL;

-- name: inbox
-- any name if :name is null, any key if :key is null
SELECT * FROM inbox INDEXED BY inbox_waiting
 WHERE head = :head AND inbox_seq > :after AND consumed_at_seq IS NULL
   AND (:name IS NULL OR name = :name) AND (:key IS NULL OR key = :key)
 ORDER BY inbox_seq LIMIT :limit;

-- name: write_message
INSERT INTO inbox (
    head, message_id, inbox_seq, name, key, payload, types, sender, sent_at, resumed, consumed_at_seq, consumed_at,
    reply_status, reply, reply_types
) VALUES (
    :head, :message_id, :inbox_seq, :name, :key, :payload, :types, :sender, :sent_at, :resumed, :consumed_at_seq,
    :consumed_at, :reply_status, :reply, :reply_types
)
ON CONFLICT (head, message_id) DO UPDATE SET
    inbox_seq = excluded.inbox_seq, name = excluded.name, key = excluded.key, payload = excluded.payload,
    types = excluded.types, sender = excluded.sender, sent_at = excluded.sent_at, resumed = excluded.resumed,
    consumed_at_seq = excluded.consumed_at_seq, consumed_at = excluded.consumed_at,
    reply_status = excluded.reply_status, reply = excluded.reply, reply_types = excluded.reply_types;

-- name: move_messages
-- unread messages and those consumed since :consumed_since; the others stay with the log that consumed them
UPDATE inbox SET head = :to WHERE head = :head AND (consumed_at IS NULL OR consumed_at >= :consumed_since);
