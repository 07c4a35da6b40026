-- Carry out the kernel's `LeaveMessages`. The caller holds the lock of the head.
CREATE OR REPLACE FUNCTION event_store.leave_messages(p_head bigint, p_to bigint, p_since bigint, p_digests jsonb)
RETURNS void
LANGUAGE plpgsql VOLATILE SET search_path = event_store, pg_temp SET enable_seqscan = off SET jit = off AS $$
DECLARE
    h heads;
BEGIN
    SELECT * INTO h FROM heads WHERE head = p_head;
    UPDATE inbox SET head = p_to WHERE head = p_head AND consumed_at >= p_since AND refers_to('', reply, reply_types);
    DELETE FROM past_messages WHERE chain = h.chain AND consumed_at < p_since;
    INSERT INTO past_messages
    SELECT h.namespace, h.chain, h.incarnation, p_digests->>message_id,
           message_id, inbox_seq, name, key, sender, resumed, consumed_at, reply_status, reply, reply_types
      FROM inbox WHERE head = p_head AND consumed_at >= p_since
    ON CONFLICT DO NOTHING;
END
$$;
