-- `loom migrate` builds the indexes beforehand, without delaying calls. So their columns have a migration of their own.

LOCK TABLE heads IN SHARE UPDATE EXCLUSIVE MODE; -- interrupts an autovacuum, and delays no call
DROP INDEX heads_free; -- first, because it takes the strongest lock

-- claim_runnable: executions without an owner, a group and a priority
CREATE INDEX IF NOT EXISTS heads_plain ON heads (
    namespace, queue, hashtextextended(workflow || '@' || code_version, 0), ((quarantined_at IS NOT NULL)::integer),
    ((not_before IS NOT NULL)::integer), coalesce(not_before, created_at), head
) WHERE status IN ('pending', 'running') AND queue IS NOT NULL AND grant_hash IS NULL
    AND "group" IS NULL AND priority IS NULL;
-- claim_runnable: the view `waiting`
CREATE INDEX IF NOT EXISTS heads_waiting ON heads (
    (namespace || '/' || queue), coalesce("group", ''),
    hashtextextended(
        workflow || '@' || code_version,
        (replay * 1024 + coalesce(priority, 0)) * 8 + (quarantined_at IS NOT NULL)::integer * 4
            + (lease_ms IS NULL AND shares_slot IS NULL)::integer * 2 + (not_before IS NOT NULL)::integer
    ),
    coalesce(not_before, created_at), head
) WHERE status IN ('pending', 'running') AND queue IS NOT NULL AND grant_hash IS NULL AND NOT unknown_tail
       AND ("group" IS NOT NULL OR priority IS NOT NULL);
-- claim_runnable: the view `slots`
CREATE INDEX IF NOT EXISTS heads_slots ON heads (
    (namespace || '/' || queue), "group", CAST(status = 'running' AND grant_hash IS NOT NULL AS integer),
    CAST(shares_slot IS NULL AS integer)
) WHERE "group" IS NOT NULL AND lease_ms IS NOT NULL AND status IN ('pending', 'running', 'parked');
