-- Changes the schema of release ce5583b into that of migration 1. Columns are added in the order that they have there.

-- Their parameters have changed, which CREATE OR REPLACE can't do. `loom migrate` creates today's after the migrations.
DROP FUNCTION IF EXISTS
    acquire_if_parked_v1, append_v1, apply_change_v1, check_isolation, claim_v1, claims_v1, end_edges, epoch,
    hint_parked, hint_runnable, instant, is_met, next_token, park_v1, record_grant, release_v1, renew_v1, resume_v1,
    send_v1, start_v1, what_waits;

ALTER TABLE heads RENAME single_writer TO unfenced;
ALTER TABLE heads RENAME fruitless_claims TO claims_without_progress;
ALTER TABLE heads RENAME ending TO final_status;
ALTER TABLE heads
    ADD replay integer NOT NULL DEFAULT 1, -- the rules by which these logs were written
    ADD note text,
    ADD failures integer NOT NULL DEFAULT 0,
    ADD failure text,
    ADD quarantined_at bigint,
    ADD lease_ms bigint,
    ADD delay_ms bigint;

CREATE INDEX heads_free ON heads (
    namespace, queue, hashtextextended(workflow || '@' || code_version, 0), ((quarantined_at IS NOT NULL)::integer),
    ((not_before IS NOT NULL)::integer), coalesce(not_before, created_at), head
) WHERE status IN ('pending', 'running') AND queue IS NOT NULL AND grant_hash IS NULL;
CREATE INDEX heads_owned ON heads (namespace, queue, head)
    WHERE status = 'running' AND queue IS NOT NULL AND grant_hash IS NOT NULL;
CREATE INDEX heads_delayed ON heads (namespace, queue, (not_before - delay_ms))
    WHERE status IN ('pending', 'running') AND queue IS NOT NULL AND grant_hash IS NULL AND not_before IS NOT NULL;
CREATE INDEX heads_blocked ON heads (status_at, head) WHERE status = 'parked' AND waits @? '$[*].operator';
CREATE INDEX heads_without_message ON heads (status_at, head) WHERE status = 'parked' AND waits @? '$[*].message';
CREATE INDEX heads_deleted ON heads (status_at) WHERE status = 'deleted';

ALTER TABLE edges RENAME close TO on_parent_close;
ALTER TABLE edges RENAME released TO ignored;
ALTER TABLE edges
    ADD workflow text,
    ADD input_digest text COLLATE "C",
    ADD judged boolean NOT NULL DEFAULT false,
    ADD orphaned boolean NOT NULL DEFAULT false;

-- The workflow that the child was started as, so that its key isn't used for another one.
UPDATE edges SET workflow = first.workflow || '@' || first.code_version
  FROM heads AS newest JOIN heads AS first ON first.incarnation = newest.chain
 WHERE newest.incarnation = edges.child_incarnation;

-- Without this mark, no sweep would end the children of a parent that has ended already.
UPDATE edges SET orphaned = true
  FROM heads AS parent
 WHERE edges.status = 'open' AND edges.on_parent_close <> 'abandon' AND parent.head = edges.parent_head
   AND parent.status IN ('completed', 'failed', 'cancelled', 'continued', 'deleted');

DROP INDEX edges_closing;
CREATE INDEX edges_unjudged ON edges (edge)
    WHERE status <> 'open' AND consumed_at_seq IS NULL AND NOT ignored AND NOT judged;
CREATE INDEX edges_orphaned ON edges (child_incarnation) WHERE status = 'open' AND orphaned;

-- The services' role could update this column. grants.sql only adds rights.
DO $$
DECLARE
    grantee regrole;
BEGIN
    FOR grantee IN
        SELECT (aclexplode(attacl)).grantee FROM pg_attribute WHERE attrelid = 'edges'::regclass AND attname = 'scope'
    LOOP
        EXECUTE format('REVOKE UPDATE (scope) ON edges FROM %s', grantee);
    END LOOP;
END
$$;

ALTER TABLE duties RENAME TO leader_leases;
ALTER INDEX duties_pkey RENAME TO leader_leases_pkey;
ALTER TABLE leader_leases ADD ttl_ms bigint;

ALTER TABLE polls ADD replay integer, ADD quarantine_seen_at bigint;
