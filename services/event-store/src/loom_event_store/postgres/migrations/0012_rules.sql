-- The replay rules of a log whose replay number was raised later. No row is rewritten.

LOCK TABLE heads IN SHARE UPDATE EXCLUSIVE MODE; -- interrupts an autovacuum, and delays no call

ALTER TABLE heads ADD COLUMN rules integer;
ALTER TABLE heads ADD COLUMN subject text; -- whose data the execution holds
ALTER TABLE heads ADD COLUMN postponed_until bigint; -- sweeps skip a pinned execution until then
ALTER TABLE heads ADD COLUMN deletion text; -- what deleted the execution
