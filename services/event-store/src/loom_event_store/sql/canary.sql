-- The race of two writers for one row, which `postgres/canary.py` runs.

-- name: plant_canary (postgres)
-- returns the term that both rivals expect
INSERT INTO own.leader_leases AS there (name, term) VALUES ('fence-canary', 0)
ON CONFLICT (name) DO UPDATE SET term = there.term RETURNING term;

-- name: take_canary (postgres)
-- a condition on the row being written, like every guard: waits for the rival, then checks the row as the rival left it
UPDATE own.leader_leases SET term = term + 1 WHERE name = 'fence-canary' AND term = :term RETURNING term;

-- name: canary_rivals (postgres)
-- the number of transactions that wait for this one
SELECT count(*) FROM pg_locks
 WHERE locktype = 'transactionid' AND NOT granted AND transactionid = pg_current_xact_id()::xid;
