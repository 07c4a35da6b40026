-- name: numbers_of
SELECT head AS id FROM own.heads
 WHERE incarnation = ANY (ARRAY(SELECT jsonb_array_elements_text(:incarnations::jsonb)::bigint))
   AND namespace || '' = :namespace -- so that only the index of incarnations fits
 ORDER BY head;

-- name: numbers_in_live
-- one index lookup for each namespace and live status
WITH RECURSIVE names (name) AS (
    SELECT min(namespace) FROM own.heads
    UNION ALL
    SELECT (SELECT min(namespace) FROM own.heads WHERE namespace > names.name) FROM names WHERE names.name IS NOT NULL
)
SELECT found.head AS id FROM names CROSS JOIN unnest(ARRAY['pending', 'running', 'parked']) AS wanted (status)
 CROSS JOIN LATERAL (
    SELECT head FROM own.heads WHERE namespace = names.name AND status = wanted.status AND head > 0 AND -head < -:after::bigint
     ORDER BY -head DESC LIMIT :limit
 ) AS found
UNION
(SELECT head FROM own.audits WHERE head > :after AND (is_live OR findings IS NOT NULL) ORDER BY head LIMIT :limit)
 ORDER BY id LIMIT :limit;

-- name: subjects
-- a withdrawn message is consumed at 0, which is in no log
-- LIMIT 1 makes Postgres look up each row by its key
SELECT wanted.number, heads.*, audits.version AS audit_version, audits.incarnation AS audit_incarnation, is_live,
       audits.seq AS seal_seq, audits.digest AS seal_digest, progress, audits.waits AS audit_waits, findings, accepted,
       (SELECT true FROM own.pins WHERE head = wanted.number AND owner = :owner) AS is_pinned,
       (SELECT max(seq) FROM own.events WHERE head = wanted.number) AS log_end,
       (SELECT max(token) FROM own.grants WHERE head = wanted.number) AS greatest_grant,
       (SELECT count(*) FROM own.approvals WHERE head = wanted.number AND status IN ('open', 'ended')) AS approvals,
       (SELECT count(*) FROM own.value_uses AS used WHERE head = wanted.number AND (
           SELECT 1 FROM own.large_values WHERE namespace = used.namespace AND digest = used.digest
       ) IS NULL) AS lost_values,
       below.*, received.*
  FROM (SELECT jsonb_array_elements_text(:numbers::jsonb)::bigint AS number) AS wanted
  LEFT JOIN LATERAL (SELECT * FROM own.heads WHERE head = wanted.number LIMIT 1) AS heads ON true
  LEFT JOIN LATERAL (SELECT * FROM own.audits WHERE head = wanted.number LIMIT 1) AS audits ON true
 CROSS JOIN LATERAL (
    SELECT count(*) AS children, count(consumed_at_seq) AS outcomes, sum(consumed_at_seq) AS outcomes_total,
           bool_or(status = 'open' AND input_digest IS NULL) AS is_attached,
           bool_or(awaited AND consumed_at_seq IS NULL) AS has_awaited,
           min(child_key) FILTER (WHERE status = 'open' AND coalesce((
               SELECT child.status = 'deleted' FROM own.heads AS child WHERE child.incarnation = edges.child_incarnation
           ), true)) AS lost_child
      FROM own.edges AS edges WHERE parent_head = wanted.number AND parent_incarnation = heads.incarnation
 ) AS below
 CROSS JOIN LATERAL (
    SELECT count(nullif(consumed_at_seq, 0)) AS messages, sum(consumed_at_seq) AS messages_total,
           count(*) > count(consumed_at_seq) AS has_unread
      FROM own.inbox WHERE head = wanted.number
 ) AS received
 ORDER BY wanted.number;

-- name: wanted_events
-- :wanted has a head, a sequence and a limit in each item. Returns the first event, and as many as fit into a page
SELECT * FROM (
    SELECT events.*, sum(own.size_of(payload, types)) OVER (ORDER BY head, seq) AS bytes
      FROM jsonb_array_elements(:wanted::jsonb) AS wanted (item)
     CROSS JOIN LATERAL (
        SELECT * FROM own.events WHERE head = (item->>0)::bigint AND seq > (item->>1)::bigint
         ORDER BY seq LIMIT (item->>2)::bigint
     ) AS events
) AS page
 WHERE bytes <= :page_bytes OR bytes = own.size_of(payload, types) ORDER BY head, seq;

-- name: parent_edges
SELECT child_incarnation, child_key, edges.status, consumed_at_seq, namespace, execution_id, incarnation,
       NULL AS outcome, encode(sha256(convert_to(outcome, 'UTF8')), 'hex') AS outcome_digest
  FROM own.edges AS edges
 CROSS JOIN LATERAL (SELECT * FROM own.heads WHERE head = edges.parent_head LIMIT 1) AS heads
 WHERE child_incarnation = ANY (ARRAY(SELECT jsonb_array_elements_text(:children::jsonb)::bigint))
 ORDER BY edge;

-- name: unread_names
SELECT DISTINCT head, name, key FROM own.inbox
 WHERE head = ANY (ARRAY(SELECT jsonb_array_elements_text(:heads::jsonb)::bigint)) AND consumed_at_seq IS NULL;

-- name: write_audits
SELECT id FROM own.write_audits_v1(:rows::jsonb, :lane, :cursor) AS id;
