-- The mark of the children that count for a wait which names none.
ALTER TABLE edges ADD COLUMN awaited INTEGER;
CREATE INDEX edges_awaited ON edges (parent_head, parent_incarnation, status, edge)
    WHERE awaited = 1 AND consumed_at_seq IS NULL;
CREATE INDEX heads_awaiting_many ON heads (head) WHERE status = 'parked' AND instr(waits, '"awaited":');
