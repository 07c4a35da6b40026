-- Retention reads only the executions that have expired, whatever time their workflow is kept. With the last
-- two columns, a list skips postponed executions, and a count counts them, without reading their rows.
-- `loom migrate` builds the index beforehand, without delaying calls.

CREATE INDEX IF NOT EXISTS heads_expiring ON heads (
    namespace, workflow, status, ended_at, head, coalesce(postponed_until, 0), postponed_until
) WHERE status IN ('completed', 'failed', 'cancelled', 'continued') AND ended_at IS NOT NULL;
