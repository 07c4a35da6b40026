-- The messages that earlier links of a chain have consumed. Writers hold the lock of the chain's last head.

-- name: past_message
SELECT * FROM own.past_messages WHERE chain = :chain AND message_id = :message_id;

-- name: move_large_replies (sqlite)
UPDATE inbox SET head = :to
 WHERE head = :head AND consumed_at >= :consumed_since AND instr(reply || coalesce(reply_types, ''), '{"loom.value":"') > 0;

-- name: forget_past_messages (sqlite)
DELETE FROM past_messages WHERE chain = (SELECT chain FROM heads WHERE head = :head) AND consumed_at < :consumed_since;

-- name: leave_messages (sqlite)
INSERT OR IGNORE INTO past_messages
SELECT namespace, chain, incarnation, NULL,
       message_id, inbox_seq, name, key, sender, resumed, consumed_at, reply_status, reply, reply_types
  FROM heads JOIN inbox USING (head) WHERE heads.head = :head AND consumed_at >= :consumed_since;

-- name: write_past_digest (sqlite)
UPDATE past_messages SET digest = :digest
 WHERE chain = (SELECT chain FROM heads WHERE head = :head) AND message_id = :message_id;

-- name: remove_past_messages (sqlite)
-- if this head is the last one of its chain
DELETE FROM past_messages
 WHERE chain = (SELECT chain FROM heads WHERE head = :head AND final_status IS NOT 'continued' AND rerun_as IS NULL);
