-- The role of the services, named by the setting loom.application. It may not change schemas.

-- name: quote_role
SELECT quote_ident(current_setting('loom.application'));

-- name: create_role
DO $$
BEGIN
    IF NOT EXISTS (SELECT FROM pg_roles WHERE rolname = current_setting('loom.application')) THEN
        EXECUTE format('CREATE ROLE %I LOGIN', current_setting('loom.application'));
    END IF;
EXCEPTION WHEN duplicate_object OR unique_violation THEN
    NULL; -- created meanwhile by a migration of another database on this server
END
$$;

-- name: admit_role
DO $$
DECLARE
    application text := current_setting('loom.application');
BEGIN
    EXECUTE format('GRANT CONNECT ON DATABASE %I TO %I', current_database(), application);
    EXECUTE format('GRANT USAGE ON SCHEMA loom TO %I', application);
    EXECUTE format('GRANT SELECT ON loom.migrations TO %I', application);
END
$$;

-- name: plan_settings
-- Two scripts, each null if it has nothing to do. `for_role` gives the role the settings that it lacks in this database.
-- `for_database` makes them the database's defaults. That doesn't help if the role has other values: `is_overridden`.
WITH stored AS (
    SELECT setrole <> 0 AS of_role, setdatabase <> 0 AS is_local, unnest(setconfig) AS setting
      FROM pg_db_role_setting
     WHERE setdatabase IN (0, (SELECT oid FROM pg_database WHERE datname = current_database()))
       AND setrole IN (0, (SELECT oid FROM pg_roles WHERE rolname = current_setting('loom.application')))
), lacking AS (
    SELECT name, value, name || '=' || value AS wanted
      FROM unnest(CAST(:names AS text[]), CAST(:values AS text[])) AS given (name, value)
     WHERE name || '=' || value NOT IN (SELECT setting FROM stored WHERE of_role AND is_local)
)
SELECT string_agg(format(
           'ALTER ROLE %I IN DATABASE %I SET %s = %L', current_setting('loom.application'), current_database(), name, value
       ), '; ') AS for_role,
       string_agg(format('ALTER DATABASE %I SET %s = %L', current_database(), name, value), '; ')
           FILTER (WHERE wanted NOT IN (SELECT setting FROM stored WHERE is_local AND NOT of_role)) AS for_database,
       bool_or(EXISTS (
           SELECT FROM stored WHERE of_role AND split_part(setting, '=', 1) = name AND setting <> wanted
       )) AS is_overridden
  FROM lacking;

-- name: is_shared
-- Whether the database has tables that belong neither to Loom, nor to Postgres or an extension.
SELECT EXISTS (
    SELECT FROM pg_class JOIN pg_namespace ON pg_namespace.oid = relnamespace
     WHERE relkind IN ('r', 'p') AND nspname !~ '^pg_' AND nspname NOT IN ('information_schema', 'loom')
       AND nspname <> ALL (CAST(:schemas AS text[]))
       AND NOT EXISTS (SELECT FROM pg_depend WHERE classid = 'pg_class'::regclass AND objid = pg_class.oid AND deptype = 'e')
);

-- name: assume_role
-- The role is to own new schemas. It couldn't use schemas that the login has made for itself, so these keep the login.
SELECT set_config('role', :role::text, false)
 WHERE NOT EXISTS (SELECT FROM pg_namespace WHERE nspname = 'loom' AND NOT pg_has_role(:role::text::name, nspowner, 'USAGE'));
