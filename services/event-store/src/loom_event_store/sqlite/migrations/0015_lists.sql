-- Indexes for the filters of lists.

CREATE INDEX heads_by_workflow ON heads (namespace, workflow, status);
CREATE INDEX heads_by_parent ON heads (namespace, coalesce(parent_incarnation, 0), status);
CREATE INDEX heads_by_group ON heads (namespace, "group", status) WHERE "group" IS NOT NULL;
CREATE INDEX heads_by_rerun ON heads (namespace, rerun_of) WHERE rerun_of IS NOT NULL;
CREATE INDEX IF NOT EXISTS heads_created ON heads (created_at);
