-- The replay rules of a log whose replay number was raised later.
ALTER TABLE heads ADD COLUMN rules INTEGER;
-- Whose data the execution holds.
ALTER TABLE heads ADD COLUMN subject TEXT;
-- The time until which sweeps skip a pinned execution, and what deleted an execution.
ALTER TABLE heads ADD COLUMN postponed_until INTEGER;
ALTER TABLE heads ADD COLUMN deletion TEXT;
