-- name: lock_schedules
-- Advisory locks, because the rows may not exist yet. They are taken in the order of their keys, and before any head.
SELECT pg_advisory_xact_lock(hashtext('loom.schedules'), key)
  FROM (SELECT DISTINCT hashtext(name) AS key FROM unnest(:names::text[]) AS name ORDER BY key) AS keys;

-- name: heads_with_ids
SELECT found.* FROM jsonb_array_elements_text(:ids::jsonb) AS wanted (id), LATERAL (
    SELECT * FROM own.heads WHERE namespace = :namespace AND execution_id = wanted.id LIMIT 1
) AS found;
