-- Retention reads only the executions that have expired, whatever time their workflow is kept.
-- `loom migrate` builds the index beforehand, without delaying calls.

CREATE INDEX IF NOT EXISTS heads_expiring ON heads (
    namespace, workflow, status, ended_at, head, coalesce(postponed_until, 0)
) WHERE status IN ('completed', 'failed', 'cancelled', 'continued') AND ended_at IS NOT NULL;
