-- name: hold
-- Held until the connection closes. The number is arbitrary.
SELECT pg_try_advisory_lock(5572456370018354);

-- name: take_lock
-- Doesn't wait, because a waiting session and CREATE INDEX CONCURRENTLY would block each other. The number is arbitrary.
SELECT pg_try_advisory_lock(5572456370018353);

-- name: record
-- The applied migrations of all schemas. Run this under the lock of `loom migrate`.
CREATE SCHEMA IF NOT EXISTS loom;

CREATE TABLE IF NOT EXISTS loom.migrations (
    schema     text    NOT NULL,
    number     integer NOT NULL,
    name       text    NOT NULL,
    checksum   text    NOT NULL,
    applied_at timestamptz NOT NULL DEFAULT clock_timestamp(),
    PRIMARY KEY (schema, number)
);

-- name: read_record
SELECT schema, number, name, checksum FROM loom.migrations ORDER BY schema, number;

-- name: delete_record
DELETE FROM loom.migrations WHERE schema = :schema;

-- name: write_record
INSERT INTO loom.migrations (schema, number, name, checksum) VALUES (:schema, :number, :name, :checksum);

-- name: roles
-- The role of the services, named by the setting loom.application. It may not change schemas. These settings apply in
-- this database behind any pooler (H25).
DO $$
DECLARE
    application text := current_setting('loom.application');
    here text := current_database();
BEGIN
    IF NOT EXISTS (SELECT FROM pg_roles WHERE rolname = application) THEN
        BEGIN
            EXECUTE format('CREATE ROLE %I LOGIN', application);
        EXCEPTION WHEN duplicate_object OR unique_violation THEN
            NULL; -- created meanwhile by a migration of another database on this server
        END;
    END IF;
    EXECUTE format('GRANT CONNECT ON DATABASE %I TO %I', here, application);
    EXECUTE format('GRANT USAGE ON SCHEMA loom TO %I', application);
    EXECUTE format('GRANT SELECT ON loom.migrations TO %I', application);
    EXECUTE format('ALTER ROLE %I IN DATABASE %I SET default_transaction_isolation = %L', application, here, 'read committed');
    EXECUTE format('ALTER ROLE %I IN DATABASE %I SET plan_cache_mode = %L', application, here, 'force_custom_plan');
    EXECUTE format('ALTER ROLE %I IN DATABASE %I SET jit = %L', application, here, 'off');
    EXECUTE format('ALTER ROLE %I IN DATABASE %I SET lock_timeout = %L', application, here, '2s');
    EXECUTE format('ALTER ROLE %I IN DATABASE %I SET idle_in_transaction_session_timeout = %L', application, here, '5s');
END
$$;
