-- The replay rules of a log whose replay number was raised later. No row is rewritten.

LOCK TABLE heads IN SHARE UPDATE EXCLUSIVE MODE; -- interrupts an autovacuum, and delays no call

ALTER TABLE heads ADD COLUMN rules integer;
ALTER TABLE heads ADD COLUMN subject text; -- whose data the execution holds
