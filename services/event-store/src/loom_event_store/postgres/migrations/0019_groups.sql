-- The group and the priority of an execution. No row is rewritten.

LOCK TABLE heads IN SHARE UPDATE EXCLUSIVE MODE; -- interrupts an autovacuum, and delays no call

ALTER TABLE heads ADD COLUMN "group" text COLLATE "C", ADD COLUMN priority integer;
