-- The mark of the children that count for a group which names no members. No row is rewritten.

LOCK TABLE edges IN SHARE UPDATE EXCLUSIVE MODE; -- interrupts an autovacuum, and delays no call

ALTER TABLE edges ADD COLUMN awaited boolean;
