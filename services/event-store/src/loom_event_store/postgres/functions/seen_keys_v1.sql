-- The keys of recent calls for ids that runs use one after another. Writers hold the lock of the head that has the id.

CREATE OR REPLACE FUNCTION event_store.write_seen_key(given event_store.seen_keys) RETURNS void
LANGUAGE plpgsql VOLATILE AS $$
BEGIN
    INSERT INTO event_store.seen_keys SELECT given.*
    ON CONFLICT (namespace, execution_id, key) DO UPDATE SET (incarnation, digest, response, seen_at)
        = (excluded.incarnation, excluded.digest, excluded.response, excluded.seen_at);
END
$$;

-- Write the keys of the messages that stay with a run, except old ones and the decisions of approvals.
CREATE OR REPLACE FUNCTION event_store.remember_messages(given jsonb) RETURNS void
LANGUAGE plpgsql VOLATILE SET enable_seqscan = off SET jit = off AS $$
BEGIN
    INSERT INTO event_store.seen_keys (namespace, execution_id, key, incarnation, response, seen_at)
    SELECT DISTINCT ON (message_id)
           given->>'namespace', given->>'execution_id', 'message ' || message_id, (given->>'incarnation')::bigint,
           '{"inbox_seq":' || inbox_seq || ',"resumed":' || resumed || '}', (given->>'at')::bigint
      FROM (
        SELECT message_id, name, inbox_seq, resumed FROM event_store.inbox
         WHERE head = (given->>'head')::bigint
           AND (consumed_at >= (given->>'consumed_since')::bigint OR consumed_at_seq IS NULL AND next_start IS NULL)
        UNION ALL
        SELECT message_id, name, inbox_seq, resumed FROM event_store.past_messages
         WHERE chain = (SELECT chain FROM event_store.heads WHERE head = (given->>'head')::bigint)
           AND consumed_at >= (given->>'consumed_since')::bigint
      ) AS staying
     WHERE name <> ''
    ON CONFLICT (namespace, execution_id, key) DO UPDATE SET (incarnation, response, seen_at)
        = (excluded.incarnation, excluded.response, excluded.seen_at);
END
$$;

-- Delete up to p_limit old keys, without waiting.
CREATE OR REPLACE FUNCTION event_store.forget_seen_keys(p_before bigint, p_limit integer) RETURNS void
LANGUAGE plpgsql VOLATILE SET enable_seqscan = off SET jit = off AS $$
BEGIN
    DELETE FROM event_store.seen_keys WHERE ctid = ANY (ARRAY(
        SELECT ctid FROM event_store.seen_keys WHERE seen_at < p_before AND event_store.owns(namespace)
         ORDER BY seen_at LIMIT p_limit FOR UPDATE SKIP LOCKED
    ));
END
$$;
