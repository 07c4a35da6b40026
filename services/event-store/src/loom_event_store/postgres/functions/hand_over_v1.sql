-- Claim for polls that wait, in the transaction of a write that may have made the executions `ids` runnable (ADR 16).
-- Each of these goes to the poll of its last owner, who may still have the workflow in memory, or else to the first poll
-- that can run it. `claims_v1` decides what that poll gets, as it does for any other, so older executions come first.
-- Returns a JSON array of the claimed heads, each with the number of its poll from 1. Null if there are none.
-- Locking: that of `claims_v1`. It waits for no head, because this transaction has locked one that it can claim.

DO $$ BEGIN
    CREATE TYPE event_store.poll_v1 AS (
        queue text, workflows text[], max integer, grant_hash text, owner text, ttl_ms bigint, replay integer
    );
    CREATE TYPE event_store.offer_v1 AS (namespace text, ids text[], polls event_store.poll_v1[]);
EXCEPTION WHEN duplicate_object THEN NULL;
END $$;

CREATE OR REPLACE FUNCTION event_store.hand_over_v1(p_offer event_store.offer_v1) RETURNS json
LANGUAGE plpgsql VOLATILE STRICT SECURITY DEFINER
SET search_path = event_store, pg_temp SET plan_cache_mode = force_generic_plan SET enable_seqscan = off AS $$
DECLARE
    wanted text;
    chosen record;
    served bigint[] := '{}';
    claimed heads;
    handed json[];
BEGIN
    FOREACH wanted IN ARRAY p_offer.ids LOOP
        SELECT poll.* INTO chosen
          FROM (SELECT * FROM heads WHERE namespace = p_offer.namespace AND execution_id = wanted LIMIT 1) AS h,
               unnest(p_offer.polls) WITH ORDINALITY AS poll
         WHERE h.status IN ('pending', 'running') AND h.grant_hash IS NULL AND h.not_before IS NULL
           AND h.quarantined_at IS NULL AND NOT h.unfenced AND NOT h.unknown_tail
           AND h.queue = poll.queue AND h.workflow || '@' || h.code_version = ANY (poll.workflows)
           AND (poll.replay IS NULL OR h.replay <= poll.replay) AND poll.ordinality <> ALL (served)
         ORDER BY poll.owner IS DISTINCT FROM (SELECT owner FROM grants WHERE head = h.head ORDER BY token DESC LIMIT 1),
                  poll.ordinality
         LIMIT 1;
        CONTINUE WHEN NOT FOUND;
        served := served || chosen.ordinality;
        FOR claimed IN SELECT * FROM claims_v1(
            p_offer.namespace, chosen.queue, chosen.workflows, chosen.max, chosen.grant_hash, chosen.owner,
            chosen.ttl_ms, chosen.replay
        ) LOOP
            handed := handed || json_build_object('poll', chosen.ordinality, 'head', claimed);
            DELETE FROM outbox -- the hint of this write, which would wake other polls for nothing
             WHERE head = claimed.head AND topic = 'loom.notify-resume.v1' AND xmin = pg_current_xact_id()::xid;
        END LOOP;
        EXIT WHEN cardinality(served) = cardinality(p_offer.polls);
    END LOOP;
    RETURN to_json(handed);
END
$$;

-- If polls wait for this transaction, give up soon on a lock. The write is then made again without them. Returns true.
CREATE OR REPLACE FUNCTION event_store.hurry_for(p_offer event_store.offer_v1) RETURNS boolean
LANGUAGE plpgsql VOLATILE AS $$
BEGIN
    IF p_offer.namespace IS NOT NULL THEN
        PERFORM set_config('lock_timeout', '100ms', true);
    END IF;
    RETURN true;
END
$$;
