-- Indexes for the filters of lists. `loom migrate` builds them beforehand, without delaying calls.

CREATE INDEX IF NOT EXISTS heads_by_parent ON heads (namespace, coalesce(parent_incarnation, 0), status, (-head))
    WHERE head > 0;
CREATE INDEX IF NOT EXISTS heads_by_group ON heads (namespace, "group", status, (-head), workflow)
    WHERE head > 0 AND "group" IS NOT NULL;
CREATE INDEX IF NOT EXISTS heads_by_rerun ON heads (namespace, rerun_of, head) WHERE rerun_of IS NOT NULL;
CREATE INDEX IF NOT EXISTS heads_by_blocked ON heads (namespace, (-head))
    WHERE status = 'parked' AND waits @? '$[*].operator';
CREATE INDEX IF NOT EXISTS heads_created ON heads (created_at, head);
