-- `loom migrate` builds the index beforehand, without delaying calls. So its column has a migration of its own.

CREATE INDEX IF NOT EXISTS edges_awaited ON edges (parent_head, parent_incarnation, status, edge)
    WHERE awaited AND consumed_at_seq IS NULL;
