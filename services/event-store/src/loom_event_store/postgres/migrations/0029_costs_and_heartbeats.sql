-- The cost of a rate's last permit, the time of a report, and the executions with a note about hung steps.

ALTER TABLE rates ADD COLUMN extra_us bigint;
ALTER TABLE reports ADD COLUMN reported_at bigint;

CREATE INDEX IF NOT EXISTS blobs_hung ON blobs (head) WHERE ref = 'loom/hung';
