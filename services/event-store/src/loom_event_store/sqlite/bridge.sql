-- Changes the schema of release ce5583b into that of migration 1. Columns are added in the order that they have there.

ALTER TABLE heads RENAME single_writer TO unfenced;
ALTER TABLE heads RENAME fruitless_claims TO claims_without_progress;
ALTER TABLE heads RENAME ending TO final_status;
-- The rules by which these logs were written.
ALTER TABLE heads ADD replay INTEGER NOT NULL DEFAULT 1;
ALTER TABLE heads ADD note TEXT;
ALTER TABLE heads ADD failures INTEGER NOT NULL DEFAULT 0;
ALTER TABLE heads ADD failure TEXT;
ALTER TABLE heads ADD quarantined_at INTEGER;
ALTER TABLE heads ADD lease_ms INTEGER;
ALTER TABLE heads ADD delay_ms INTEGER;

CREATE INDEX heads_free ON heads (
    namespace, queue, workflow, code_version, (quarantined_at IS NOT NULL), (not_before IS NOT NULL),
    (ifnull(not_before, created_at)), head
) WHERE status IN ('pending', 'running') AND queue IS NOT NULL AND grant_hash IS NULL;
CREATE INDEX heads_owned ON heads (namespace, queue, head)
    WHERE status = 'running' AND queue IS NOT NULL AND grant_hash IS NOT NULL;
CREATE INDEX heads_blocked ON heads (status_at, head) WHERE status = 'parked' AND instr(waits, '"operator":');
CREATE INDEX heads_without_message ON heads (status_at, head) WHERE status = 'parked' AND instr(waits, '"message":');
CREATE INDEX heads_deleted ON heads (status_at) WHERE status = 'deleted';

ALTER TABLE edges RENAME close TO on_parent_close;
ALTER TABLE edges RENAME released TO ignored;
ALTER TABLE edges ADD workflow TEXT;
ALTER TABLE edges ADD input_digest TEXT;
ALTER TABLE edges ADD judged INTEGER NOT NULL DEFAULT 0;
ALTER TABLE edges ADD orphaned INTEGER NOT NULL DEFAULT 0;

-- The workflow that the child was started as, so that its key isn't used for another one.
UPDATE edges SET workflow = (
    SELECT first.workflow || '@' || first.code_version
      FROM heads AS newest JOIN heads AS first ON first.incarnation = newest.chain
     WHERE newest.incarnation = edges.child_incarnation
);

-- Without this mark, no sweep would end the children of a parent that has ended already.
UPDATE edges SET orphaned = 1
 WHERE status = 'open' AND on_parent_close <> 'abandon' AND parent_head IN (
    SELECT head FROM heads WHERE status IN ('completed', 'failed', 'cancelled', 'continued', 'deleted')
 );

DROP INDEX edges_closing;
CREATE INDEX edges_unjudged ON edges (edge)
    WHERE status <> 'open' AND consumed_at_seq IS NULL AND ignored = 0 AND judged = 0;
CREATE INDEX edges_orphaned ON edges (child_incarnation) WHERE status = 'open' AND orphaned = 1;

ALTER TABLE duties RENAME TO leader_leases;
ALTER TABLE leader_leases ADD ttl_ms INTEGER;

ALTER TABLE polls ADD replay INTEGER;
ALTER TABLE polls ADD quarantine_seen_at INTEGER;

ALTER TABLE store DROP schema_version;
