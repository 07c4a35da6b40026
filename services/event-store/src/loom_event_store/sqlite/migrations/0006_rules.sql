-- The replay rules of a log whose replay number was raised later.
ALTER TABLE heads ADD COLUMN rules INTEGER;
-- Whose data the execution holds.
ALTER TABLE heads ADD COLUMN subject TEXT;
