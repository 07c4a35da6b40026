-- name: message
SELECT * FROM own.inbox WHERE head = :head AND message_id = :message_id;

-- name: messages
SELECT * FROM own.inbox WHERE head = :head ORDER BY inbox_seq;

-- name: last_inbox_seq
SELECT coalesce(max(inbox_seq), 0) FROM own.inbox WHERE head = :head;
