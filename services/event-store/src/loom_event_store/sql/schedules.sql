-- name: schedule
SELECT * FROM own.schedules WHERE namespace = :namespace AND name = :name;

-- name: schedules
SELECT namespace, name, incarnation, revision, cron, zone, every_ms, spread_ms, overlap, catch_up, start, created_at,
       changed_by, paused, note, fault, next_at, look_at, decided_at, last_firing, last_id, last_is_backfill,
       held_since, skips, catching_up_until, backfill_at, backfill_since, backfill_until, backfill_at_once,
       declared_since, declared_until
  FROM own.schedules WHERE namespace = :namespace AND name >= :least AND name < :above
 ORDER BY name LIMIT :limit;

-- name: next_schedules
SELECT namespace, name, incarnation, revision, cron, zone, every_ms, spread_ms, overlap, catch_up, start, created_at,
       changed_by, paused, note, fault, next_at, look_at, decided_at, last_firing, last_id, last_is_backfill,
       held_since, skips, catching_up_until, backfill_at, backfill_since, backfill_until, backfill_at_once,
       declared_since, declared_until
  FROM own.schedules WHERE look_at <= :until ORDER BY look_at LIMIT :limit;

-- name: troubled_schedules
SELECT namespace, name, incarnation, revision, cron, zone, every_ms, spread_ms, overlap, catch_up, start, created_at,
       changed_by, paused, note, fault, next_at, look_at, decided_at, last_firing, last_id, last_is_backfill,
       held_since, skips, catching_up_until, backfill_at, backfill_since, backfill_until, backfill_at_once,
       declared_since, declared_until
  FROM own.schedules WHERE trouble_at < :now AND namespace = coalesce(:namespace, namespace)
 ORDER BY trouble_at LIMIT :limit;

-- name: schedules_ahead
SELECT namespace, name, incarnation, revision, cron, zone, every_ms, spread_ms, overlap, catch_up, start, created_at,
       changed_by, paused, note, fault, next_at, look_at, decided_at, last_firing, last_id, last_is_backfill,
       held_since, skips, catching_up_until, backfill_at, backfill_since, backfill_until, backfill_at_once,
       declared_since, declared_until
  FROM own.schedules WHERE decided_at > :ahead_at AND namespace = coalesce(:namespace, namespace)
 ORDER BY decided_at LIMIT :limit;

-- name: firings
SELECT * FROM own.firings WHERE schedule = :schedule AND number < :before ORDER BY number DESC LIMIT :limit;
