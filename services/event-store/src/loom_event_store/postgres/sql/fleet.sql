-- name: clock
-- the store's clock, its epoch, and the feature gates that are on
SELECT own.instant() AS now, own.epoch() AS epoch, features FROM own.store;

-- name: instant
SELECT own.instant();

-- name: store
SELECT own.epoch() AS epoch, features,
       (SELECT max(number) FROM loom.migrations WHERE schema = 'event_store') AS schema_version,
       'postgres' AS database
  FROM own.store;

-- name: lock_store
-- waits for a transaction that turns a feature gate on or off
SELECT one FROM own.store FOR UPDATE;

-- name: raise_epoch
SELECT own.raise_epoch(:reason);

-- name: adopt_server
SELECT coalesce(own.adopt_server(), 0);

-- name: is_history_hidden
SELECT own.timeline() IS NULL OR own.system_identifier() IS NULL;

-- name: lock_leader_lease
-- creates the row if there is none, so that it can be locked; waits for a transaction that changes this leader lease
INSERT INTO own.leader_leases AS there (name, term) VALUES (:name, 0)
ON CONFLICT (name) DO UPDATE SET term = there.term;

-- name: write_polls
-- polls for quarantined executions and for other ones have separate times
INSERT INTO own.polls AS there (namespace, queue, workflow, worker, seen_at, replay, quarantine_seen_at)
SELECT :namespace, :queue, workflow, :worker, CASE WHEN :quarantined THEN 0 ELSE own.instant() END, :replay,
       CASE WHEN :quarantined THEN own.instant() END
  FROM unnest(:workflows::text[]) AS workflow
 ORDER BY workflow -- as another replica locks them
ON CONFLICT (namespace, queue, workflow, worker) DO UPDATE SET
    seen_at = greatest(there.seen_at, excluded.seen_at), replay = excluded.replay,
    quarantine_seen_at = coalesce(excluded.quarantine_seen_at, there.quarantine_seen_at);

-- name: write_versions
-- all with the same time: of versions that appear together, the one with the greatest number is the newest
WITH clock AS MATERIALIZED (SELECT own.instant() AS now)
INSERT INTO own.versions (namespace, queue, workflow, code_version, first_seen_at)
SELECT :namespace, :queue, seen.workflow, seen.code_version, clock.now
  FROM unnest(:workflows::text[], :code_versions::text[]) AS seen (workflow, code_version), clock
ON CONFLICT DO NOTHING;

-- name: forget_polls
DELETE FROM own.polls WHERE greatest(seen_at, quarantine_seen_at) < own.instant() - :kept_ms;
