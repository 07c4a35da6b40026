-- name: read_batches
-- of all namespaces, with one index lookup for each
WITH RECURSIVE names (batch, number) AS (
    SELECT min(batch), 1 FROM own.archives WHERE batch > :after
    UNION ALL
    SELECT (SELECT min(batch) FROM own.archives WHERE batch > names.batch), number + 1
      FROM names WHERE batch IS NOT NULL AND number < :limit
)
SELECT batch, searched_at, fault FROM names LEFT JOIN own.searched_batches USING (batch)
 WHERE batch IS NOT NULL ORDER BY number;

-- name: read_unused_batches
SELECT batch, searched_at, fault FROM own.new_batches AS new_batches LEFT JOIN own.searched_batches USING (batch)
 WHERE (SELECT 1 FROM own.archives WHERE batch = new_batches.batch LIMIT 1) IS NULL;

-- name: read_batch_entries
SELECT manifest FROM own.archives WHERE batch = :batch;

-- name: read_single_files
-- the entries of format 1 for an id, and for the ids with a prefix
SELECT manifest FROM own.archives
 WHERE namespace = :namespace AND batch IS NULL
   AND (execution_id = :execution_id OR substr(execution_id, 1, length(CAST(:prefix AS text))) = :prefix);

-- name: write_search
INSERT INTO own.searched_batches (batch, searched_at, fault) VALUES (:batch, :searched_at, :fault)
ON CONFLICT (batch) DO UPDATE SET searched_at = excluded.searched_at, fault = excluded.fault;

-- name: write_copy
INSERT INTO own.archive_copies (
    batch, incarnation, namespace, execution_id, root, subject, created_at, frames, digests, objects, is_condemned
) VALUES (:batch, :incarnation, :namespace, :execution_id, :root, :subject, :created_at, :frames, :digests, :objects, false)
ON CONFLICT (batch, incarnation) DO UPDATE SET frames = excluded.frames, digests = excluded.digests, objects = excluded.objects
WHERE length(excluded.frames) > length(archive_copies.frames);

-- name: read_copies_of_subject
SELECT * FROM own.archive_copies
 WHERE subject = :subject AND namespace = :namespace AND (batch, incarnation) > (:batch, :incarnation)
 ORDER BY batch, incarnation LIMIT :limit;

-- name: read_copies_of_root
SELECT * FROM own.archive_copies
 WHERE root = :root AND namespace = :namespace AND (batch, incarnation) > (:batch, :incarnation)
 ORDER BY batch, incarnation LIMIT :limit;

-- name: read_object_users
SELECT is_condemned FROM own.archive_copies
 WHERE namespace = :namespace AND objects <> '' AND objects LIKE '%' || :digest || '%';

-- name: condemn_copy
UPDATE own.archive_copies SET is_condemned = true WHERE batch = :batch AND incarnation = :incarnation;

-- name: read_condemned_frames
SELECT frames FROM own.archive_copies WHERE batch = :batch AND is_condemned;

-- name: clear_copy
UPDATE own.archive_copies SET execution_id = NULL, root = NULL, subject = NULL, digests = ''
 WHERE batch = :batch AND incarnation = :incarnation;

-- name: remove_entry
DELETE FROM own.archives WHERE incarnation = :incarnation AND coalesce(batch, :batch) = :batch;

-- name: forget_copies
DELETE FROM own.archive_copies WHERE batch = :batch AND NOT is_condemned;
