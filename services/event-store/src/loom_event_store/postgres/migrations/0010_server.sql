-- The store records the server on which its epoch was set, so that every later change of the server's history raises
-- the epoch. functions/epoch.sql has the rule.
--
-- The heads are read first, because calls wait while `store` is locked.

DO $$
DECLARE
    granted bigint := (SELECT max(token >> 32) FROM heads);
    identifier bigint;
    current_timeline bigint;
BEGIN
    BEGIN
        current_timeline := ('x' || left(pg_walfile_name(pg_current_wal_lsn()), 8))::bit(32)::bigint;
        identifier := (pg_control_system()).system_identifier;
    EXCEPTION WHEN feature_not_supported OR object_not_in_prerequisite_state OR syntax_error_or_access_rule_violation THEN
        NULL; -- the server hides them
    END;
    ALTER TABLE store
        ADD COLUMN system_identifier bigint, ADD COLUMN timeline bigint, ADD COLUMN server_started_at timestamptz;
    UPDATE store SET
        epoch = greatest(epoch, current_timeline, granted), system_identifier = identifier, timeline = current_timeline,
        server_started_at = pg_postmaster_start_time();
END
$$;
