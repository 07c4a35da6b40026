-- An erasure finds a subject's executions and their messages, and spares a value that another writer has just stored.

CREATE INDEX heads_by_subject ON heads (namespace, subject, head) WHERE subject IS NOT NULL;
CREATE INDEX inbox_by_sender ON inbox (sender) WHERE sender IS NOT NULL;
ALTER TABLE large_values ADD COLUMN stored_again_at INTEGER;
ALTER TABLE large_values ADD COLUMN never_used INTEGER;
