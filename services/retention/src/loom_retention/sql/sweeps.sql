-- name: read_sweeps
-- newest first
SELECT report FROM own.sweeps ORDER BY started_at DESC, number DESC LIMIT :limit;

-- name: write_sweep
INSERT INTO own.sweeps (started_at, dry_run, report, number)
VALUES (:started_at, :dry_run, :report, (SELECT count(*) FROM own.sweeps WHERE started_at = :started_at));

-- name: trim_sweeps
-- keeps the newest :kept reports
DELETE FROM own.sweeps
 WHERE started_at < (
    SELECT min(started_at) FROM (SELECT started_at FROM own.sweeps ORDER BY started_at DESC LIMIT :kept) AS newest
 );
