-- name: sort_troubles
-- skips rows that have changed since they were read, and those that others have locked, so it waits for nobody
WITH locked AS (
    SELECT given.* FROM jsonb_populate_recordset(NULL::own.troubles, :rows::jsonb) AS given CROSS JOIN LATERAL (
        SELECT FROM own.troubles
         WHERE head = given.head AND incarnation = given.incarnation AND seq = given.seq AND cause IS NULL
           FOR UPDATE SKIP LOCKED
    ) AS stored
)
UPDATE own.troubles SET (workflow, status, at, is_child, cause, origin)
     = (locked.workflow, locked.status, locked.at, locked.is_child, locked.cause, locked.origin)
  FROM locked WHERE troubles.head = locked.head;

-- name: last_failures
-- newest first
SELECT found.* FROM (SELECT jsonb_array_elements_text(:heads::jsonb)::bigint AS head) AS given CROSS JOIN LATERAL (
    SELECT * FROM (SELECT * FROM own.events WHERE head = given.head ORDER BY seq DESC LIMIT :searched) AS searched
     WHERE kind IN ('EXECUTION_FAILED', 'STEP_FAILED') OR kind = 'CHILD_OUTCOME' AND strpos(payload, '"failed"') > 0
     ORDER BY seq DESC LIMIT :limit
) AS found
 ORDER BY found.head, found.seq DESC;

-- name: abandoned
SELECT child_incarnation FROM own.edges
 WHERE child_incarnation = ANY (ARRAY(SELECT jsonb_array_elements_text(:incarnations::jsonb)::bigint))
   AND on_parent_close = 'abandon';

-- name: troubled_among
SELECT * FROM own.heads WHERE head = ANY (ARRAY(
    SELECT head FROM own.troubles WHERE head = ANY (ARRAY(SELECT jsonb_array_elements_text(:heads::jsonb)::bigint))
));

-- name: oldest_troubled
-- :groups has a namespace and a cause for each
SELECT oldest.cause, named.* FROM jsonb_array_elements(:groups::jsonb) AS given CROSS JOIN LATERAL (
    SELECT cause, at, head FROM own.troubles WHERE namespace = given->>0 AND cause = given->>1
     ORDER BY at, head LIMIT :limit
) AS oldest CROSS JOIN LATERAL (
    SELECT namespace, execution_id, incarnation FROM own.heads WHERE head = oldest.head LIMIT 1
) AS named
 ORDER BY oldest.at, oldest.head;

-- name: in_progress
-- the message of a decision has no name
SELECT found.* FROM jsonb_array_elements_text(:namespaces::jsonb) AS names (name)
 CROSS JOIN jsonb_array_elements_text(:statuses::jsonb) AS wanted (status) CROSS JOIN LATERAL (
    SELECT head, namespace, queue, workflow, CASE
               WHEN status <> 'parked' THEN CASE
                   WHEN (SELECT limited_until FROM own.backlog WHERE backlog.head = heads.head) > :now THEN 'limited'
                   WHEN queue IS NOT NULL THEN 'queued'
               END
               WHEN waits @? '$[*] ? (exists(@.operator) || @.message.name == "")' OR wake_at <= :overdue_at THEN NULL
               WHEN waits @? '$[*] ? (exists(@.child) || exists(@.group))' THEN 'parent'
               WHEN waits @? '$[*].message' THEN 'listening'
               ELSE 'sleeping'
           END AS kind
      FROM own.heads WHERE namespace = names.name AND status = wanted.status AND head > 0
     ORDER BY -head DESC LIMIT :limit
) AS found
 LIMIT :limit;
