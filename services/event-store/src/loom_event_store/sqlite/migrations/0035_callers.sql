-- The callers of messages, and the groups and exclusions of approvals.

ALTER TABLE inbox ADD COLUMN caller TEXT;
ALTER TABLE inbox ADD COLUMN caller_name TEXT;
ALTER TABLE approvals ADD COLUMN "groups" TEXT;
ALTER TABLE approvals ADD COLUMN not_by TEXT;
