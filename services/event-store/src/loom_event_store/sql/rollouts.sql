-- The versions that starts by name get, and the executions and schedules that need a version.

-- name: rollout
-- Always one row. Without a choice, the version that appeared last is current; those with a recent poll go first.
SELECT coalesce("current", (
        SELECT code_version FROM own.versions AS known
         WHERE namespace = :namespace AND queue = :queue AND workflow = :workflow
         ORDER BY EXISTS (
                SELECT 1 FROM own.polls
                 WHERE namespace = known.namespace AND queue = known.queue
                   AND workflow = known.workflow || '@' || known.code_version AND seen_at > :since
                   AND seen_at <= :ahead_at
               ) DESC, first_seen_at DESC, length(code_version) DESC, code_version DESC
         LIMIT 1
       ), '0') AS "current", candidate, coalesce(percent, 0) AS percent, previous, chosen_at, chosen_by
  FROM (SELECT 1) AS one LEFT JOIN own.rollouts ON namespace = :namespace AND queue = :queue AND workflow = :workflow;

-- name: version_counts (postgres)
-- The subqueries hide values from the planner. For a status that was rare at the last ANALYZE, it would read those of all
-- workflows, and for a large limit the whole table
SELECT queue, code_version, count(*), count(*) FILTER (WHERE is_blocked) FROM (
    SELECT queue, code_version, waits @? '$[*].operator' AS is_blocked FROM own.heads
     WHERE namespace = :namespace AND workflow = :workflow AND status = (SELECT :status::text) AND head > 0 AND rerun_as IS NULL
     ORDER BY -head LIMIT (SELECT :limit::bigint)
) AS newest GROUP BY queue, code_version;

-- name: version_counts (sqlite)
SELECT queue, code_version, count(*), count(*) FILTER (WHERE is_blocked) FROM (
    SELECT queue, code_version, instr(waits, '"operator":') AS is_blocked FROM heads INDEXED BY heads_by_workflow
     WHERE namespace = :namespace AND workflow = :workflow AND status = :status AND rerun_as IS NULL
     ORDER BY head DESC LIMIT :limit
) GROUP BY queue, code_version;

-- name: sent_versions (postgres)
-- `version_counts` explains the subqueries
WITH newest AS (
    SELECT head, queue, code_version, created_at, link, rerun_of FROM own.heads
     WHERE namespace = :namespace AND workflow = :workflow AND status = (SELECT :status::text) AND head > 0
     ORDER BY -head LIMIT (SELECT :limit::bigint)
), recent AS (
    SELECT head, created_at, row_number() OVER (PARTITION BY code_version ORDER BY head DESC) AS place FROM newest
     WHERE queue = :queue AND created_at > :since AND link = 1 AND rerun_of IS NULL
), starts AS (
    -- An input may have escapes that Postgres refuses, such as that of a null character.
    SELECT created_at, members.* FROM recent, LATERAL (
            SELECT payload FROM own.events WHERE head = recent.head AND seq = 1 AND payload LIKE '{%}' LIMIT 1
           ) AS started,
           json_to_record(replace(payload, '\u', '\n')::json) AS members (code_version text, sent_version text, by_name text)
     WHERE place <= :each
)
SELECT coalesce(sent_version, code_version), sent_version IS NOT NULL, count(*), max(created_at) FROM starts
 WHERE by_name IS NULL AND code_version IS NOT NULL GROUP BY 1, 2;

-- name: sent_versions (sqlite)
WITH newest AS (
    SELECT head, queue, code_version, created_at, link, rerun_of FROM heads INDEXED BY heads_by_workflow
     WHERE namespace = :namespace AND workflow = :workflow AND status = :status ORDER BY head DESC LIMIT :limit
), recent AS (
    SELECT head, created_at, row_number() OVER (PARTITION BY code_version ORDER BY head DESC) AS place FROM newest
     WHERE queue = :queue AND created_at > :since AND link = 1 AND rerun_of IS NULL
), starts AS (
    SELECT created_at, json_extract(payload, '$.code_version') AS code_version,
           json_extract(payload, '$.sent_version') AS sent_version, json_extract(payload, '$.by_name') AS by_name
      FROM recent CROSS JOIN events ON events.head = recent.head AND seq = 1
     WHERE place <= :each AND json_valid(payload)
)
SELECT coalesce(sent_version, code_version), sent_version IS NOT NULL, count(*), max(created_at) FROM starts
 WHERE by_name IS NULL AND code_version IS NOT NULL GROUP BY 1, 2;

-- name: indebted_versions
-- `|| ''` keeps the database from reading all executions of the workflow
SELECT DISTINCT code_version FROM own.heads
 WHERE debt_list IN ('owed', 'doubts', 'cut', 'kept') AND debt_list IS NOT NULL AND namespace = :namespace
   AND workflow || '' = :workflow AND queue = :queue;

-- name: scheduled_versions (postgres)
SELECT DISTINCT start::jsonb->>'code_version' FROM own.schedules
 WHERE namespace = :namespace AND start LIKE '%"code_version":%'
   AND start::jsonb->>'workflow' = :workflow AND start::jsonb->>'queue' = :queue;

-- name: scheduled_versions (sqlite)
SELECT DISTINCT json_extract(start, '$.code_version') FROM schedules
 WHERE namespace = :namespace AND start LIKE '%"code_version":%'
   AND json_extract(start, '$.workflow') = :workflow AND json_extract(start, '$.queue') = :queue;

-- name: write_rollout (sqlite)
INSERT OR REPLACE INTO rollouts (namespace, queue, workflow, "current", candidate, percent, previous, chosen_at, chosen_by)
VALUES (:namespace, :queue, :workflow, :current, :candidate, :percent, :previous, :chosen_at, :chosen_by);

-- name: remove_rollout (sqlite)
DELETE FROM rollouts WHERE namespace = :namespace AND queue = :queue AND workflow = :workflow;
