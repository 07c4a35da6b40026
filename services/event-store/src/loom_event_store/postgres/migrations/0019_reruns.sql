-- The links between a run and its rerun. No row is rewritten.

LOCK TABLE heads IN SHARE UPDATE EXCLUSIVE MODE; -- interrupts an autovacuum, and delays no call

ALTER TABLE heads ADD COLUMN rerun_of text; -- the id of the run whose log this one begins with
ALTER TABLE heads ADD COLUMN rerun_as bigint; -- the incarnation of the run that has replaced this one
