-- The callers of messages, and the groups and exclusions of approvals.

ALTER TABLE inbox ADD COLUMN caller text;
ALTER TABLE inbox ADD COLUMN caller_name text;
ALTER TABLE approvals ADD COLUMN "groups" text;
ALTER TABLE approvals ADD COLUMN not_by text;
