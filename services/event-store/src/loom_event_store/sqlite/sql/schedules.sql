-- name: heads_with_ids
SELECT * FROM heads WHERE namespace = :namespace AND execution_id IN (SELECT value FROM json_each(:ids));

-- name: write_schedule
INSERT OR REPLACE INTO schedules (
    namespace, name, incarnation, revision, cron, zone, every_ms, spread_ms, overlap, catch_up, start, created_at,
    changed_by, paused, note, fault, next_at, look_at, decided_at, trouble_at, last_firing, last_id, last_is_backfill,
    held_since, skips, catching_up_until, backfill_at, backfill_since, backfill_until, backfill_at_once, declared_since,
    declared_until, input, types
) VALUES (
    :namespace, :name, :incarnation, :revision, :cron, :zone, :every_ms, :spread_ms, :overlap, :catch_up, :start,
    :created_at, :changed_by, :paused, :note, :fault, :next_at, :look_at, :decided_at, :trouble_at, :last_firing,
    :last_id, :last_is_backfill, :held_since, :skips, :catching_up_until, :backfill_at, :backfill_since,
    :backfill_until, :backfill_at_once, :declared_since, :declared_until, :input, :types
);

-- name: write_firing
INSERT INTO firings (schedule, number, time, last_time, at, cause, outcome, execution_id, found)
VALUES (:schedule, :number, :time, :last_time, :at, :cause, :outcome, :execution_id, :found);

-- name: forget_firings
DELETE FROM firings WHERE schedule = :incarnation AND number <= :forgotten;

-- name: remove_schedule
DELETE FROM schedules WHERE namespace = :namespace AND name = :name;
