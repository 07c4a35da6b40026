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
