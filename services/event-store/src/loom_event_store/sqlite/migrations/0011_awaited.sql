-- The mark of the children that count for a group which names no members.
ALTER TABLE edges ADD COLUMN awaited INTEGER;
CREATE INDEX edges_awaited ON edges (parent_head, parent_incarnation, status, edge)
    WHERE awaited = 1 AND consumed_at_seq IS NULL;
