-- `loom migrate` builds these indexes beforehand, without delaying calls. So their column has a migration of its own.

CREATE INDEX IF NOT EXISTS edges_awaited ON edges (parent_head, parent_incarnation, status, edge)
    WHERE awaited AND consumed_at_seq IS NULL;
CREATE INDEX IF NOT EXISTS heads_awaiting_many ON heads (head) WHERE status = 'parked' AND waits @? '$[*].awaited';
