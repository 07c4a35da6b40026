-- name: write_rate
INSERT INTO rates (namespace, rate, key, last_us, interval_us, booked_us, written_at, expires_at)
VALUES (:namespace, :rate, :key, :last_us, :interval_us, :booked_us, :written_at, :expires_at)
ON CONFLICT (namespace, rate, key) DO UPDATE SET
    last_us = excluded.last_us, interval_us = excluded.interval_us, booked_us = excluded.booked_us,
    written_at = excluded.written_at, expires_at = excluded.expires_at;

-- name: forget_rates
DELETE FROM rates WHERE rowid IN (SELECT rowid FROM rates WHERE expires_at < :before ORDER BY expires_at LIMIT :limit);

-- name: held_heads
SELECT * FROM heads INDEXED BY heads_held WHERE status = 'parked' AND instr(waits, '"id":"~rate ')
   AND namespace BETWEEN :first AND :last
 ORDER BY namespace DESC, wake_at DESC, head DESC LIMIT :limit;
