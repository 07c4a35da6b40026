-- `loom needs` finds the runs that have returned, and wait for a step.
-- `loom migrate` builds the index beforehand, without delaying calls.

CREATE INDEX IF NOT EXISTS blobs_unawaited ON blobs (head) WHERE ref = 'loom/unawaited';
