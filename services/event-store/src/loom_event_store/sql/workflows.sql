-- The workflows that workers have published, with their versions and descriptions.

-- name: workflows
-- of each workflow and queue the versions of `rollout`, then others for which workers have polled since
WITH named AS (
    SELECT namespace, queue, workflow, code_version FROM own.versions
     WHERE namespace = :namespace AND workflow = coalesce(:workflow, workflow)
    UNION SELECT namespace, queue, workflow, "current" FROM own.rollouts WHERE namespace = :namespace
    UNION SELECT namespace, queue, workflow, candidate FROM own.rollouts WHERE namespace = :namespace AND percent > 0
), polled AS (
    SELECT known.*, first_seen_at, CASE code_version WHEN "current" THEN 2 WHEN candidate THEN 1 ELSE 0 END AS choice,
           CASE code_version WHEN "current" THEN 100 - percent WHEN candidate THEN percent ELSE 0 * percent END AS percent, (
            SELECT nullif(max(seen_at), 0) FROM own.polls
             WHERE namespace = known.namespace AND queue = known.queue
               AND workflow = known.workflow || '@' || known.code_version AND seen_at <= :ahead_at
           ) AS polled_at
      FROM named AS known LEFT JOIN own.versions USING (namespace, queue, workflow, code_version)
      LEFT JOIN own.rollouts USING (namespace, queue, workflow)
     WHERE queue = coalesce(:queue, queue) AND workflow = coalesce(:workflow, workflow)
       AND code_version = coalesce(:code_version, code_version)
), ranked AS (
    SELECT *, row_number() OVER (
            PARTITION BY workflow, queue
            ORDER BY choice DESC, coalesce(polled_at, 0) > :since DESC,
                     first_seen_at DESC, length(code_version) DESC, code_version DESC
           ) AS place
      FROM polled
), page AS (
    SELECT * FROM ranked WHERE place = 1 OR choice > 0 OR coalesce(polled_at, 0) > :since
     ORDER BY workflow, queue, place LIMIT :limit OFFSET :skipped
)
SELECT workflow, code_version, queue, polled_at, percent, description, input_schema, result_schema
  FROM page LEFT JOIN own.descriptions USING (namespace, queue, workflow, code_version)
 ORDER BY workflow, queue, place;

-- name: write_versions (postgres)
-- all with the same time: of versions that appear together, the one with the greatest number is the newest
WITH clock AS MATERIALIZED (SELECT own.instant() AS now)
INSERT INTO own.versions (namespace, queue, workflow, code_version, first_seen_at)
SELECT :namespace, :queue, seen.workflow, seen.code_version, clock.now
  FROM unnest(:workflows::text[], :code_versions::text[]) AS seen (workflow, code_version), clock
ON CONFLICT DO NOTHING;

-- name: write_version (sqlite)
INSERT INTO versions (namespace, queue, workflow, code_version, first_seen_at)
VALUES (:namespace, :queue, :workflow, :code_version, :seen_at)
ON CONFLICT DO NOTHING;

-- name: write_description (sqlite)
-- only if it has changed, because every worker repeats it
INSERT INTO descriptions (namespace, queue, workflow, code_version, description, input_schema, result_schema)
VALUES (:namespace, :queue, :workflow, :code_version, :description, :input_schema, :result_schema)
ON CONFLICT (namespace, queue, workflow, code_version) DO UPDATE SET
    description = excluded.description, input_schema = excluded.input_schema, result_schema = excluded.result_schema
 WHERE (description, input_schema, result_schema)
       IS NOT (excluded.description, excluded.input_schema, excluded.result_schema);
