-- The id of the run whose log this one begins with, and the incarnation of the run that has replaced this one.
ALTER TABLE heads ADD COLUMN rerun_of TEXT;
ALTER TABLE heads ADD COLUMN rerun_as INTEGER;
