-- The rows of budgets. A writer holds the advisory lock of the budget.

-- item: a WriteBudget.
CREATE OR REPLACE FUNCTION event_store.write_budget(item jsonb) RETURNS void
LANGUAGE plpgsql VOLATILE SET search_path = event_store, pg_temp SET enable_seqscan = off SET jit = off AS $$
DECLARE
    given event_store.reservations;
BEGIN
    INSERT INTO budgets SELECT * FROM jsonb_populate_record(NULL::budgets, item->'row')
    ON CONFLICT (namespace, id) DO UPDATE SET (declared, override, charged, free, is_watched)
        = (excluded.declared, excluded.override, excluded.charged, excluded.free, excluded.is_watched);
    FOR given IN SELECT * FROM jsonb_populate_recordset(NULL::reservations, item->'settled') LOOP
        DELETE FROM reservations WHERE (incarnation, token, reservation, budget_id)
            = (given.incarnation, given.token, given.reservation, given.budget_id);
    END LOOP;
    FOR given IN SELECT * FROM jsonb_populate_recordset(NULL::reservations, item->'reserved') LOOP
        INSERT INTO reservations SELECT given.*;
        DELETE FROM budget_waits WHERE incarnation = given.incarnation AND budget_id = given.budget_id;
    END LOOP;
    INSERT INTO budget_waits SELECT * FROM jsonb_populate_recordset(NULL::budget_waits, item->'waits')
    ON CONFLICT (incarnation, budget_id, raises) DO UPDATE SET (park_seq, amount, since)
        = (excluded.park_seq, excluded.amount, excluded.since);
END
$$;

-- Apply a ForgetBudgets, without waiting for any lock.
CREATE OR REPLACE FUNCTION event_store.forget_budgets(p_before bigint, p_check_at bigint, p_limit integer) RETURNS void
LANGUAGE plpgsql VOLATILE SET search_path = event_store, pg_temp AS $$
BEGIN
    DELETE FROM reservations WHERE ctid = ANY (ARRAY(
        SELECT ctid FROM reservations AS r
         WHERE token IS DISTINCT FROM (SELECT token FROM heads WHERE incarnation = r.incarnation AND status = 'running')
           AND owns(namespace) LIMIT p_limit FOR UPDATE SKIP LOCKED
    ));
    DELETE FROM budget_waits WHERE ctid = ANY (ARRAY( -- by ctid, which misses a row that a new park has just replaced
        SELECT ctid FROM budget_waits AS w
         WHERE park_seq IS DISTINCT FROM (SELECT park_seq FROM heads WHERE incarnation = w.incarnation)
           AND owns(namespace) LIMIT p_limit FOR UPDATE SKIP LOCKED
    ));
    WITH due AS MATERIALIZED (
        SELECT ctid AS place, (SELECT true FROM heads AS h WHERE h.root = b.root AND h.budgets IS NOT NULL LIMIT 1) AS stays
          FROM budgets AS b WHERE check_at < p_before AND owns(namespace)
         ORDER BY check_at LIMIT p_limit FOR UPDATE SKIP LOCKED
    ), kept AS (
        UPDATE budgets SET check_at = p_check_at WHERE ctid = ANY (ARRAY(SELECT place FROM due WHERE stays))
    )
    DELETE FROM budgets WHERE ctid = ANY (ARRAY(SELECT place FROM due WHERE stays IS NULL));
END
$$;
