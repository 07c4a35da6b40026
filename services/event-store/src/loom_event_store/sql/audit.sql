-- The audit: the heads that it examines next, the rows that it compares, its findings and its repairs.

-- name: number_named
SELECT head AS id FROM own.heads WHERE namespace = :namespace AND execution_id = :execution_id;

-- name: numbers_in_namespace (postgres)
-- `kept` reads by status, because the primary key begins with all tombstones. `leaps` finds tombstones that still have
-- events: it leaps from a tombstone to the next log, and from there to the next tombstone, up to the end of the page.
-- The subquery for the status keeps Postgres from the index heads_deleted, which has another order
WITH RECURSIVE kept AS (
    SELECT found.head
      FROM unnest(ARRAY['pending', 'running', 'parked', 'completed', 'failed', 'cancelled', 'continued']) AS wanted (status)
     CROSS JOIN LATERAL (
        SELECT head FROM own.heads
         WHERE namespace = :namespace AND status = wanted.status AND head > 0 AND -head < -:after::bigint
         ORDER BY -head DESC LIMIT :limit
     ) AS found
     ORDER BY head LIMIT :limit
), leaps (tombstone, log) AS (
    SELECT :after::bigint, :after::bigint
    UNION ALL
    SELECT found.head, (SELECT min(head) FROM own.events WHERE head >= found.head AND seq > 0)
      FROM leaps CROSS JOIN LATERAL (
        SELECT head FROM own.heads
         WHERE namespace = :namespace AND status = (SELECT 'deleted') AND head > 0
           AND -head < -greatest(leaps.tombstone, leaps.log - 1)
         ORDER BY -head DESC LIMIT 1
      ) AS found
     WHERE leaps.log < (SELECT CASE WHEN count(*) = :limit THEN max(head) ELSE 9223372036854775807 END FROM kept)
)
SELECT head AS id FROM kept
UNION ALL
(SELECT tombstone FROM leaps WHERE tombstone = log AND tombstone > :after LIMIT :limit)
 ORDER BY id LIMIT :limit;

-- name: numbers_in_namespace (sqlite)
SELECT head AS id FROM heads AS heads
 WHERE namespace = :namespace AND head > :after
   AND (status <> 'deleted' OR (SELECT max(seq) FROM events AS events WHERE events.head = heads.head) > 0)
 ORDER BY head LIMIT :limit;

-- name: numbers_in_new (postgres)
-- The next heads mostly fill the page, or are the last ones. If they are tombstones, millions may follow. Only then
-- this reads by status, which takes one index lookup for each namespace and status
WITH RECURSIVE names (name) AS (
    SELECT min(namespace) FROM own.heads
    UNION ALL
    SELECT (SELECT min(namespace) FROM own.heads WHERE namespace > names.name) FROM names WHERE names.name IS NOT NULL
), near AS (
    SELECT head, status <> 'deleted' AND own.owns(namespace) AS is_wanted FROM own.heads WHERE head > :after::bigint
     ORDER BY head LIMIT 10 * :limit::bigint
)
SELECT head AS id FROM near WHERE is_wanted
UNION
SELECT found.head FROM names
 CROSS JOIN unnest(ARRAY['pending', 'running', 'parked', 'completed', 'failed', 'cancelled', 'continued']) AS wanted (status)
 CROSS JOIN LATERAL (
    SELECT head FROM own.heads WHERE namespace = names.name AND status = wanted.status AND head > 0 AND -head < -:after
     ORDER BY -head DESC LIMIT :limit
 ) AS found
 WHERE own.owns(names.name) AND (SELECT count(*) = 10 * :limit AND count(*) FILTER (WHERE is_wanted) < :limit FROM near)
 ORDER BY id LIMIT :limit;

-- name: numbers_in_new (sqlite)
SELECT head AS id FROM heads WHERE head > :after AND status <> 'deleted' AND own.owns(namespace)
 ORDER BY head LIMIT :limit;

-- name: numbers_logged_or_watched
-- also if the head is deleted or missing. `logs` takes one index lookup for each head that has events
WITH RECURSIVE logs (head, found) AS (
    SELECT min(head), 1 FROM own.events WHERE head > :after
    UNION ALL
    SELECT (SELECT min(head) FROM own.events AS events WHERE events.head > logs.head),
           found + CAST(own.owns_head(logs.head) AS integer)
      FROM logs WHERE logs.head IS NOT NULL AND (found < CAST(:limit AS bigint) OR NOT own.owns_head(logs.head))
)
SELECT head AS id FROM logs WHERE head IS NOT NULL AND own.owns_head(head)
UNION
SELECT head FROM (
    SELECT head FROM own.audits WHERE head > :after AND (is_live OR findings IS NOT NULL) AND own.owns_head(head)
     ORDER BY head LIMIT :limit
) AS watched
 ORDER BY id LIMIT :limit;

-- name: numbers_with_findings
SELECT head AS id FROM own.audits AS audits
 WHERE head > :after AND findings IS NOT NULL AND (
    CAST(:namespace AS text) IS NULL
    OR :namespace = (SELECT namespace FROM own.heads AS heads WHERE heads.head = audits.head)
 )
 ORDER BY head LIMIT :limit;

-- name: lane_cursor
SELECT head AS id FROM own.audit_cursors WHERE lane = :lane;

-- name: repairs
SELECT * FROM own.repairs WHERE head = :head ORDER BY repair DESC LIMIT :limit;

-- name: numbers_of (postgres)
SELECT head AS id FROM own.heads
 WHERE incarnation = ANY (ARRAY(SELECT jsonb_array_elements_text(:incarnations::jsonb)::bigint))
   AND namespace || '' = :namespace -- so that only the index of incarnations fits
 ORDER BY head;

-- name: numbers_of (sqlite)
SELECT head AS id FROM heads
 WHERE incarnation IN (SELECT value FROM json_each(:incarnations)) AND +namespace = :namespace ORDER BY head;

-- name: numbers_in_live (postgres)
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
 ) AS found WHERE own.owns(names.name)
UNION
(SELECT head FROM own.audits WHERE head > :after AND (is_live OR findings IS NOT NULL) AND own.owns_head(head)
  ORDER BY head LIMIT :limit)
 ORDER BY id LIMIT :limit;

-- name: numbers_in_live (sqlite)
WITH RECURSIVE names (name) AS (
    SELECT min(namespace) FROM heads
    UNION ALL
    SELECT (SELECT min(namespace) FROM heads WHERE namespace > names.name) FROM names WHERE names.name IS NOT NULL
)
SELECT head AS id FROM (
    SELECT head FROM heads INDEXED BY heads_by_status
     WHERE namespace IN names AND status IN ('pending', 'running', 'parked') AND head > :after ORDER BY head LIMIT :limit
)
UNION
SELECT head FROM (
    SELECT head FROM audits WHERE head > :after AND (is_live OR findings IS NOT NULL) ORDER BY head LIMIT :limit
)
 ORDER BY id LIMIT :limit;

-- name: subjects (postgres)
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

-- name: subjects (sqlite)
-- a withdrawn message is consumed at 0, which is in no log
SELECT wanted.value AS number, heads.*, audits.version AS audit_version, audits.incarnation AS audit_incarnation,
       is_live, audits.seq AS seal_seq, audits.digest AS seal_digest, progress, audits.waits AS audit_waits, findings,
       accepted,
       (SELECT 1 FROM pins WHERE head = wanted.value AND owner = :owner) AS is_pinned,
       (SELECT max(seq) FROM events WHERE head = wanted.value) AS log_end,
       (SELECT max(token) FROM grants WHERE head = wanted.value) AS greatest_grant,
       (SELECT count(*) FROM approvals WHERE head = wanted.value AND status IN ('open', 'ended')) AS approvals,
       (SELECT count(*) FROM value_uses AS used WHERE head = wanted.value AND (
           SELECT 1 FROM large_values WHERE namespace = used.namespace AND digest = used.digest
       ) IS NULL) AS lost_values,
       count(edge) AS children, count(consumed_at_seq) AS outcomes, total(consumed_at_seq) AS outcomes_total,
       max(edges.status = 'open' AND input_digest IS NULL) AS is_attached,
       max(awaited AND consumed_at_seq IS NULL) AS has_awaited,
       min(CASE WHEN edges.status = 'open' AND NOT EXISTS (
           SELECT 1 FROM heads AS child WHERE child.incarnation = child_incarnation AND child.status <> 'deleted'
       ) THEN child_key END) AS lost_child,
       (SELECT count(nullif(consumed_at_seq, 0)) FROM inbox WHERE head = wanted.value) AS messages,
       (SELECT total(consumed_at_seq) FROM inbox WHERE head = wanted.value) AS messages_total,
       EXISTS (SELECT 1 FROM inbox WHERE head = wanted.value AND consumed_at_seq IS NULL) AS has_unread
  FROM json_each(:numbers) AS wanted
  LEFT JOIN heads ON heads.head = wanted.value
  LEFT JOIN audits ON audits.head = wanted.value
  LEFT JOIN edges ON edges.parent_head = wanted.value AND edges.parent_incarnation = heads.incarnation
 GROUP BY wanted.value ORDER BY wanted.value;

-- name: wanted_events (postgres)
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

-- name: wanted_events (sqlite)
-- :wanted has a head, a sequence and a limit in each item. The loops of the join give the order; a sort would read all
SELECT events.* FROM json_each(:wanted) AS wanted
 CROSS JOIN events ON events.head = json_extract(wanted.value, '$[0]') AND seq > json_extract(wanted.value, '$[1]')
   AND seq < json_extract(wanted.value, '$[2]') + (
       SELECT min(seq) FROM events WHERE head = json_extract(wanted.value, '$[0]') AND seq > json_extract(wanted.value, '$[1]')
   );

-- name: parent_edges (postgres)
SELECT child_incarnation, child_key, edges.status, consumed_at_seq, namespace, execution_id, incarnation,
       NULL AS outcome, encode(sha256(convert_to(outcome, 'UTF8')), 'hex') AS outcome_digest
  FROM own.edges AS edges
 CROSS JOIN LATERAL (SELECT * FROM own.heads WHERE head = edges.parent_head LIMIT 1) AS heads
 WHERE child_incarnation = ANY (ARRAY(SELECT jsonb_array_elements_text(:children::jsonb)::bigint))
 ORDER BY edge;

-- name: parent_edges (sqlite)
SELECT child_incarnation, child_key, edges.status, consumed_at_seq, namespace, execution_id, incarnation, outcome,
       NULL AS outcome_digest
  FROM edges INDEXED BY edges_by_child CROSS JOIN heads ON heads.head = edges.parent_head
 WHERE child_incarnation IN (SELECT value FROM json_each(:children))
 ORDER BY child_incarnation, child_namespace, child_id, edge;

-- name: unread_names (postgres)
SELECT DISTINCT head, name, key FROM own.inbox
 WHERE head = ANY (ARRAY(SELECT jsonb_array_elements_text(:heads::jsonb)::bigint)) AND consumed_at_seq IS NULL;

-- name: unread_names (sqlite)
SELECT DISTINCT head, name, key FROM inbox WHERE head IN (SELECT value FROM json_each(:heads)) AND consumed_at_seq IS NULL;

-- name: write_audits (postgres)
SELECT id FROM own.write_audits_v1(:rows::jsonb, :lane, :cursor) AS id;

-- name: write_audit (sqlite)
-- unless :is_forced, only if the stored version is the one before, and no deletion has made a finding void
INSERT INTO audits (head, version, incarnation, is_live, seq, digest, progress, waits, findings, accepted)
SELECT :head, :version, :incarnation, :is_live, :seq, :digest, :progress, :waits, :findings, :accepted
 WHERE :is_forced OR :version - 1 = coalesce((SELECT version FROM audits WHERE head = :head), 0) AND (
    :findings IS NULL OR EXISTS (SELECT 1 FROM events WHERE head = :head)
    OR (SELECT status <> 'deleted' FROM heads WHERE head = :head)
 )
ON CONFLICT (head) DO UPDATE SET
    (version, incarnation, is_live, seq, digest, progress, waits, findings, accepted) =
    (version + 1, :incarnation, :is_live, :seq, :digest, :progress, :waits, :findings, :accepted);

-- name: write_lane_cursor (sqlite)
INSERT INTO audit_cursors (lane, head) VALUES (:lane, :head) ON CONFLICT (lane) DO UPDATE SET head = excluded.head;

-- name: write_repair (sqlite)
INSERT INTO repairs (head, at, actor, findings, old_values, reason)
VALUES (:head, :at, :actor, :findings, :old_values, :reason);

-- name: remove_audits (sqlite)
DELETE FROM audits WHERE head = :head;

-- name: remove_repairs (sqlite)
DELETE FROM repairs WHERE head = :head;
