-- TCP's probes of this session.

-- name: read_pid
SELECT pg_backend_pid();

-- name: start_probes
-- Returns the value that each setting has afterwards. One such setting of the role, the database or the URL keeps all
-- as they are, because tcp_user_timeout would override the others. Those in :chosen are set in any case.
SELECT name, CASE
           WHEN name <> ALL (CAST(:chosen AS text[])) AND EXISTS (
               SELECT FROM pg_settings AS given
                WHERE given.name LIKE 'tcp%' AND source IN ('global', 'database', 'user', 'database user', 'client')
           ) THEN current_setting(name)
           ELSE set_config(name, value::text, false)
       END AS value
  FROM unnest(CAST(:names AS text[]), CAST(:values AS integer[])) AS wanted (name, value);

-- name: watch_client
-- Lets the server end a statement whose connection is closed. Any value that the operator has set stays, also 0.
SELECT set_config(name, CAST(CAST(:every_ms AS integer) AS text), false) FROM pg_settings
 WHERE name = 'client_connection_check_interval' AND source = 'default';
