-- The epoch. After a change of the server's history it exceeds that of every token in the database, and no write is
-- accepted before that (H23). The row in `store` has an epoch, and the server on which it was set.

-- Return the epoch. If it is unknown, fail as a read-only server does, until somebody calls `adopt_server`.
CREATE OR REPLACE FUNCTION event_store.epoch() RETURNS bigint
LANGUAGE plpgsql VOLATILE AS $$
DECLARE
    epoch bigint := event_store.known_epoch();
BEGIN
    IF epoch IS NULL THEN
        RAISE EXCEPTION 'the epoch was set on another server' USING ERRCODE = 'read_only_sql_transaction',
            HINT = 'Start an event store, or run `loom restore finish`.';
    END IF;
    RETURN epoch;
END
$$;

-- Return the epoch, or null if the server's history doesn't continue that of the row.
-- A promotion needs no write, because it raises the timeline. A standby that missed an update of the row has also
-- missed every later grant. If a server hides its timeline, the epoch is unknown after each start.
CREATE OR REPLACE FUNCTION event_store.known_epoch() RETURNS bigint
LANGUAGE plpgsql VOLATILE AS $$
DECLARE
    stored record;
    promotions bigint;
BEGIN
    SELECT epoch, system_identifier, timeline, server_started_at INTO stored FROM event_store.store;
    IF stored.server_started_at = pg_postmaster_start_time() THEN
        RETURN stored.epoch; -- a primary keeps its history while it runs
    END IF;
    promotions := event_store.timeline() - stored.timeline;
    RETURN CASE WHEN stored.system_identifier = event_store.system_identifier() AND promotions >= 0
                THEN stored.epoch + promotions END;
END
$$;

-- Raise the epoch if it is unknown, and return the new one. Null if it is known.
-- Locking: locks the row and then looks again, so that several event stores raise the epoch once.
CREATE OR REPLACE FUNCTION event_store.adopt_server() RETURNS bigint
LANGUAGE plpgsql VOLATILE SECURITY DEFINER SET search_path = event_store, pg_temp AS $$
BEGIN
    PERFORM check_isolation();
    PERFORM FROM store FOR UPDATE;
    RETURN CASE WHEN known_epoch() IS NULL THEN raise_epoch('the server has changed') END;
END
$$;

-- Make every grant invalid, record why, and return the new epoch. Only the database's owner may call this.
-- It reads all heads: after promotions, tokens have later epochs than the row.
CREATE OR REPLACE FUNCTION event_store.raise_epoch(p_reason text) RETURNS bigint
LANGUAGE plpgsql VOLATILE SET search_path = event_store, pg_temp AS $$
DECLARE
    raised bigint;
BEGIN
    SELECT epoch INTO raised FROM store FOR UPDATE;
    raised := greatest(raised, known_epoch(), (SELECT max(token >> 32) FROM heads)) + 1;
    UPDATE store SET
        epoch = raised, system_identifier = system_identifier(), timeline = timeline(),
        server_started_at = pg_postmaster_start_time();
    INSERT INTO restores (epoch, reason, actor, at) VALUES (raised, p_reason, session_user, instant());
    RETURN raised;
END
$$;

-- Return the number of the WAL's timeline. Null on a standby, and on a server that refuses the WAL functions.
CREATE OR REPLACE FUNCTION event_store.timeline() RETURNS bigint
LANGUAGE plpgsql VOLATILE SECURITY DEFINER SET search_path = event_store, pg_temp AS $$
BEGIN
    RETURN ('x' || left(pg_walfile_name(pg_current_wal_lsn()), 8))::bit(32)::bigint;
EXCEPTION WHEN feature_not_supported OR object_not_in_prerequisite_state OR syntax_error_or_access_rule_violation THEN
    RETURN NULL;
END
$$;

-- Return the number that a primary shares with its standbys and base backups. Null if the server refuses to show it.
-- It is read from a file, but can't change during a session. As it is IMMUTABLE, Postgres reads it once for each plan.
CREATE OR REPLACE FUNCTION event_store.system_identifier() RETURNS bigint
LANGUAGE plpgsql IMMUTABLE SECURITY DEFINER SET search_path = event_store, pg_temp AS $$
BEGIN
    RETURN (pg_control_system()).system_identifier;
EXCEPTION WHEN feature_not_supported OR object_not_in_prerequisite_state OR syntax_error_or_access_rule_violation THEN
    RETURN NULL;
END
$$;
