-- The map of namespaces to shards. Only the database's owner can change it.

-- name: read_placements (postgres)
SELECT name, url, is_own, ARRAY(SELECT namespace FROM own.placements WHERE shard = name ORDER BY 1) AS namespaces
  FROM own.shards ORDER BY name;

-- name: lock_placements (postgres)
-- waits for every transaction that has passed the fence, but for no reader
SELECT pg_advisory_xact_lock(own.placements_lock());

-- name: clear_placements (postgres)
WITH cleared AS (DELETE FROM own.shards) DELETE FROM own.placements;

-- name: write_shards (postgres)
INSERT INTO own.shards (name, url, is_own)
SELECT name, url, name = :own FROM unnest(:names::text[], :urls::text[]) AS given (name, url);

-- name: write_placements (postgres)
INSERT INTO own.placements (namespace, shard) SELECT * FROM unnest(:namespaces::text[], :shards::text[]);

-- name: plan_fence (postgres)
SELECT own.plan_fence();

-- name: placed_tables (postgres)
-- heads come last, because lists expect the head of every other row
SELECT *, pg_relation_size(name::regclass) / current_setting('block_size')::bigint AS pages
  FROM own.list_placed_tables() ORDER BY name = 'own.heads', name DESC;

-- name: pass_fence (postgres)
SET LOCAL loom.passes_fence = on;

-- name: foreign_namespaces (postgres)
-- those that have executions here; one index lookup for each namespace
WITH RECURSIVE names (name) AS (
    SELECT min(namespace) FROM own.heads
    UNION ALL
    SELECT (SELECT min(namespace) FROM own.heads WHERE namespace > names.name) FROM names WHERE names.name IS NOT NULL
)
SELECT name FROM names WHERE NOT own.is_placed_here(name) ORDER BY name;
