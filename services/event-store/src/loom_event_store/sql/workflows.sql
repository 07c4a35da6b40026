-- The workflows that workers have published, with their versions and descriptions.

-- name: workflows
-- of each workflow and queue the version that `newest_version` chooses, then others for which workers have polled since
WITH polled AS (
    SELECT known.*, (
            SELECT nullif(max(seen_at), 0) FROM own.polls
             WHERE namespace = known.namespace AND queue = known.queue
               AND workflow = known.workflow || '@' || known.code_version
           ) AS polled_at
      FROM own.versions AS known
     WHERE namespace = :namespace AND queue = coalesce(:queue, queue) AND workflow = coalesce(:workflow, workflow)
       AND code_version = coalesce(:code_version, code_version)
), ranked AS (
    SELECT *, row_number() OVER (
            PARTITION BY workflow, queue
            ORDER BY coalesce(polled_at, 0) > :since DESC, first_seen_at DESC, length(code_version) DESC, code_version DESC
           ) AS place
      FROM polled
), page AS (
    SELECT * FROM ranked WHERE place = 1 OR polled_at > :since ORDER BY workflow, queue, place LIMIT :limit OFFSET :skipped
)
SELECT workflow, code_version, queue, polled_at, description, input_schema, result_schema
  FROM page LEFT JOIN own.descriptions USING (namespace, queue, workflow, code_version)
 ORDER BY workflow, queue, place;

-- name: newest_version
-- the version that appeared last; versions for which a worker has polled lately go first
SELECT code_version FROM own.versions AS known
 WHERE namespace = :namespace AND queue = :queue AND workflow = :workflow
 ORDER BY EXISTS (
        SELECT 1 FROM own.polls
         WHERE namespace = known.namespace AND queue = known.queue
           AND workflow = known.workflow || '@' || known.code_version AND seen_at > :since
       ) DESC, first_seen_at DESC, length(code_version) DESC, code_version DESC
 LIMIT 1;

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
