-- Optimistic decisions. `optimistic_v1.sql` describes the parameters and the locks.

-- name: read_rows (postgres)
SELECT own.read_rows_v1(:namespace, :reads::jsonb) AS results, own.instant() AS now;

-- name: lock_rows (postgres)
SELECT own.lock_rows_v1(:namespace, :reads::jsonb);

-- name: write_if_same (postgres)
SELECT own.write_if_same_v1(
    :namespace, :reads::jsonb, :digest, :at, :until, :writes::jsonb, :transcripts::jsonb, :bytes::bytea[]
);
