-- name: read_settings
-- The settings of a new session of this role, behind any pooler.
SELECT name, current_setting(name) AS value FROM unnest(CAST(:names AS text[])) AS name;

-- name: commit_durably
-- For this transaction only, so that it works behind a pooler. A stricter setting stays.
SELECT set_config('synchronous_commit', 'on', true) WHERE current_setting('synchronous_commit') = 'off';

-- name: is_standby
-- Whether a plain read reaches a standby. Pgpool-II would send a catalogue or pg_is_in_recovery() to the primary.
SELECT current_setting('in_hot_standby') = 'on';

-- name: probe
SELECT 1;

-- name: oldest_snapshot
-- The holder of the oldest snapshot that keeps Postgres from removing this database's dead rows, if there is one. Every
-- role may read its age in transactions, but only its own role and pg_read_all_stats may read since when it is open.
-- A transaction that has written counts in any database. Later snapshots get its age, so it comes first among equals.
SELECT age, holder, open_s FROM (
    SELECT greatest(age(backend_xid), CASE WHEN coalesce(datname = current_database(), true) THEN age(backend_xmin) END),
           age(backend_xid),
           format('%s (process %s of the role %s)', coalesce(nullif(application_name, ''), 'a session'), pid, usename),
           CAST(extract(epoch FROM clock_timestamp() - xact_start) AS float)
      FROM pg_stat_activity
     WHERE pid <> pg_backend_pid() AND usename IS NOT NULL AND pid NOT IN (SELECT pid FROM pg_stat_progress_vacuum)
    UNION ALL
    SELECT age(xmin), NULL, format('the replication slot %s', slot_name), NULL FROM pg_replication_slots
    UNION ALL
    SELECT age(transaction), age(transaction), format('the prepared transaction %s', gid),
           CAST(extract(epoch FROM clock_timestamp() - prepared) AS float)
      FROM pg_prepared_xacts
) AS holders (age, own_age, holder, open_s)
 WHERE age IS NOT NULL ORDER BY age DESC, own_age DESC NULLS LAST, open_s DESC NULLS LAST LIMIT 1;
