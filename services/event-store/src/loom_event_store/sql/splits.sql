-- The steps of `loom shard split`. Only the database's owner can take them.

-- name: read_server (postgres)
SELECT pg_is_in_recovery() AS is_standby, own.known_epoch() AS epoch, features,
       has_function_privilege('pg_promote(boolean, integer)', 'EXECUTE') AS may_promote,
       EXISTS (SELECT FROM pg_stat_replication WHERE state IS NULL) AS hides_standbys,
       EXISTS (SELECT FROM pg_stat_activity WHERE datname = current_database() AND pid <> pg_backend_pid()) AS is_used,
       EXISTS (SELECT FROM own.leader_leases WHERE name = 'retention.sweep' AND last_run IS NOT NULL)
           AND NOT EXISTS (SELECT FROM retention.sweeps) AS lacks_retention
  FROM own.store;

-- name: commit_durably (postgres)
SELECT set_config('synchronous_commit', 'on', false) WHERE current_setting('synchronous_commit') IN ('off', 'local');

-- name: count_moving (postgres)
SELECT count(*) AS executions, count(*) FILTER (WHERE ended_at IS NULL) AS open
  FROM own.heads WHERE namespace = :namespace AND status <> 'deleted';

-- name: application_tables (postgres)
-- those that belong neither to Loom, nor to Postgres or an extension
SELECT format('%I.%I', nspname, relname) FROM pg_class JOIN pg_namespace ON pg_namespace.oid = relnamespace
 WHERE relkind IN ('r', 'p') AND NOT relispartition AND nspname !~ '^pg_'
   AND nspname NOT IN ('information_schema', 'loom', 'event_store', 'timers', 'retention')
   AND NOT EXISTS (SELECT FROM pg_depend WHERE classid = 'pg_class'::regclass AND objid = pg_class.oid AND deptype = 'e')
 ORDER BY 1;

-- name: unwritable_tables (postgres)
-- the last steps change and delete rows of all services
SELECT format('%I.%I', nspname, relname) FROM pg_class JOIN pg_namespace ON pg_namespace.oid = relnamespace
 WHERE relkind = 'r' AND nspname IN ('event_store', 'timers', 'retention')
   AND NOT (has_table_privilege(pg_class.oid, 'UPDATE') AND has_table_privilege(pg_class.oid, 'DELETE'))
 ORDER BY 1;

-- name: read_splits (postgres)
SELECT * FROM own.splits;

-- name: plan_split (postgres)
INSERT INTO own.splits (shard, id, source, namespaces, stage)
VALUES (:shard, gen_random_uuid(), :source, :namespaces, 'planned');

-- name: give_away (postgres)
UPDATE own.splits SET stage = 'given', epoch = own.epoch() WHERE shard = :shard;

-- name: promote (postgres)
SELECT pg_promote(wait => false) WHERE pg_is_in_recovery();

-- name: mark_copy (postgres)
UPDATE own.splits SET mark = coalesce(mark, gen_random_uuid()::text) WHERE shard = :shard RETURNING mark;

-- name: name_heir (postgres)
UPDATE own.splits SET stage = 'handed', heir = :heir WHERE shard = :shard;

-- name: set_split_stage (postgres)
UPDATE own.splits SET stage = :stage WHERE shard = :shard;

-- name: forget_split (postgres)
DELETE FROM own.splits WHERE shard = :shard;

-- name: wal_position (postgres)
SELECT pg_current_wal_flush_lsn();

-- name: count_standbys_behind (postgres)
-- without the role pg_monitor, this only sees those with a slot
SELECT count(*) FROM pg_stat_replication LEFT JOIN pg_replication_slots ON active_pid = pid
 WHERE slot_type IS DISTINCT FROM 'logical' AND coalesce(write_lsn, restart_lsn) < :position;

-- name: forget_source_services (postgres)
-- a copy has the leases and claims of processes that never see it
WITH leases AS (UPDATE own.leader_leases SET owner = NULL, until = NULL, term = term + 1),
     claims AS (UPDATE timers.timers SET claim = NULL, claimed_until = 0 WHERE claim IS NOT NULL)
DELETE FROM own.nodes;

-- name: forget_foreign_batches (postgres)
-- retention would delete their objects from the shared archive as orphans, because only their owner has the entries
DELETE FROM retention.new_batches WHERE NOT own.owns(batch);

-- name: begin_own_journal (postgres)
-- of erasures: two shards would overwrite each other's numbered objects in the shared archive
WITH renamed AS (UPDATE retention.installation SET name = gen_random_uuid()::text)
UPDATE retention.erasures SET number = NULL;
