-- Further columns of heads. No row is rewritten.

LOCK TABLE heads IN SHARE UPDATE EXCLUSIVE MODE; -- interrupts an autovacuum, and delays no call

ALTER TABLE heads
    ADD COLUMN rules integer, -- the replay rules of a log whose replay number was raised later
    ADD COLUMN subject text, -- whose data the execution holds
    ADD COLUMN postponed_until bigint, -- sweeps skip a pinned execution until then
    ADD COLUMN deletion text, -- what deleted the execution
    ADD COLUMN rerun_of text, -- the id of the run whose log this one begins with
    ADD COLUMN rerun_as bigint; -- the incarnation of the run that has replaced this one
