-- name: delete_outbox
-- doesn't wait for the disk: if a crash brings the rows back, their hints are published again (I42)
WITH deleted AS (DELETE FROM own.outbox WHERE id = ANY (:ids::bigint[]))
SELECT set_config('synchronous_commit', 'off', true);

-- name: refuse_outbox
-- returns the ids of the rows that have used all their attempts
WITH refused AS (
    UPDATE own.outbox
       SET attempts = attempts + 1, dead_at = CASE WHEN attempts + 1 >= :attempts_max THEN own.instant() END
     WHERE id = ANY (:ids::bigint[]) AND dead_at IS NULL
    RETURNING id, dead_at
)
SELECT id FROM refused WHERE dead_at IS NOT NULL ORDER BY id;
