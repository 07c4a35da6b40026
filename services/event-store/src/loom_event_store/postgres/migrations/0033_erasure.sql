-- An erasure finds a subject's executions and their messages, and spares a value that another writer has just stored.
-- `loom migrate` builds the indexes beforehand, without delaying calls.

CREATE INDEX IF NOT EXISTS heads_by_subject ON heads (namespace, subject, head) WHERE subject IS NOT NULL;
CREATE INDEX IF NOT EXISTS inbox_by_sender ON inbox (sender) WHERE sender IS NOT NULL;
ALTER TABLE large_values ADD COLUMN stored_again_at bigint, ADD COLUMN never_used boolean;

-- An index can only be built beforehand if an earlier migration has added its column.
CREATE INDEX IF NOT EXISTS heads_budgeted ON heads (root) WHERE budgets IS NOT NULL;
