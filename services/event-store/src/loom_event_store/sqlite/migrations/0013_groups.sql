-- The group and the priority of an execution.
ALTER TABLE heads ADD COLUMN "group" TEXT;
ALTER TABLE heads ADD COLUMN priority INTEGER;
