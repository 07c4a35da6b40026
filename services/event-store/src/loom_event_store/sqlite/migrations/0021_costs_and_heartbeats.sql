-- The cost of a rate's last permit, the time of a report, and the executions with a note about hung steps.

ALTER TABLE rates ADD COLUMN extra_us INTEGER;
ALTER TABLE reports ADD COLUMN reported_at INTEGER;

CREATE INDEX blobs_hung ON blobs (head) WHERE ref = 'loom/hung';
