-- name: read_archives
-- newest first; of any incarnation if :incarnation is null
SELECT manifest FROM own.archives
 WHERE namespace = :namespace AND execution_id = :execution_id AND incarnation = coalesce(:incarnation, incarnation)
 ORDER BY archived_at DESC LIMIT :limit;

-- name: write_archive
-- only while the batch is open; a former leader can't replace an entry by that of a shorter log
INSERT INTO own.archives (incarnation, namespace, execution_id, last_seq, archived_at, manifest, batch)
SELECT :incarnation, :namespace, :execution_id, :last_seq, :archived_at, :manifest, batch
  FROM own.new_batches WHERE batch = :batch AND NOT closed
ON CONFLICT (incarnation) DO UPDATE
SET last_seq = excluded.last_seq, archived_at = excluded.archived_at, manifest = excluded.manifest, batch = excluded.batch
WHERE excluded.last_seq >= archives.last_seq OR excluded.archived_at > archives.archived_at;

-- name: begin_batch
INSERT INTO own.new_batches (batch, objects, begun_at, closed) VALUES (:batch, 1, :now, false);

-- name: extend_batch
-- locks the batch against `close_batches`; returns no row if that came first
UPDATE own.new_batches SET objects = :objects WHERE batch = :batch AND NOT closed RETURNING batch;

-- name: close_batches
UPDATE own.new_batches SET closed = true WHERE begun_at < :before AND NOT closed;

-- name: forget_used_batches
DELETE FROM own.new_batches AS new_batches
 WHERE closed AND (SELECT 1 FROM own.archives WHERE batch = new_batches.batch LIMIT 1) IS NOT NULL;

-- name: read_orphans
SELECT batch, objects FROM own.new_batches AS new_batches
 WHERE closed AND (SELECT 1 FROM own.archives WHERE batch = new_batches.batch LIMIT 1) IS NULL
 ORDER BY begun_at LIMIT :limit;

-- name: forget_batch
DELETE FROM own.new_batches WHERE batch = :batch;

-- name: read_samples
-- the newest and the oldest of some entries; incarnations are random, and no index has the time
WITH sample AS (SELECT manifest, archived_at FROM own.archives ORDER BY incarnation LIMIT :limit)
SELECT * FROM (SELECT * FROM sample ORDER BY archived_at DESC LIMIT 1) AS newest
UNION
SELECT * FROM (SELECT * FROM sample ORDER BY archived_at LIMIT 1) AS oldest
 ORDER BY archived_at DESC;
