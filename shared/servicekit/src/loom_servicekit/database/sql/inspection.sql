-- name: read_settings
-- The settings of a new session of this role, behind any pooler.
SELECT name, current_setting(name) AS value FROM unnest(CAST(:names AS text[])) AS name;

-- name: probe
SELECT 1;
