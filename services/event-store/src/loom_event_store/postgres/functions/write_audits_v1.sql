-- Store what audits have read and found. The rows are JSON with the columns of `audits`, and the `owner` and `reason` of
-- the pin that an open finding needs. Only the head of a finding is locked, and only against its deletion.

-- Write those rows that follow their stored version, and return their heads. Skips rows that others have locked.
-- Skips the findings of executions that were deleted since. Also move the cursor of `p_lane`, unless that is null.
CREATE OR REPLACE FUNCTION event_store.write_audits_v1(p_rows jsonb, p_lane text, p_cursor bigint) RETURNS SETOF bigint
LANGUAGE plpgsql VOLATILE SECURITY DEFINER SET search_path = event_store, pg_temp AS $$
DECLARE
    written bigint[];
BEGIN
    PERFORM check_isolation();
    PERFORM FROM heads WHERE head = ANY (ARRAY(
        SELECT head FROM jsonb_to_recordset(p_rows) AS given (head bigint, reason text) WHERE reason IS NOT NULL
    )) ORDER BY head FOR KEY SHARE;
    WITH given AS (
        SELECT * FROM jsonb_populate_recordset(NULL::audits, p_rows) AS given
         WHERE findings IS NULL OR (SELECT max(seq) FROM events WHERE head = given.head) IS NOT NULL
            OR (SELECT status <> 'deleted' FROM heads WHERE head = given.head)
    ),
    added AS (
        INSERT INTO audits SELECT * FROM given WHERE version = 1 ORDER BY head ON CONFLICT DO NOTHING RETURNING head
    ),
    locked AS (
        SELECT given.* FROM given CROSS JOIN LATERAL (
            SELECT FROM audits WHERE head = given.head AND version = given.version - 1 FOR UPDATE SKIP LOCKED
        ) AS stored WHERE given.version > 1
    ),
    changed AS (
        INSERT INTO audits SELECT * FROM locked
        ON CONFLICT (head) DO UPDATE SET (version, incarnation, is_live, seq, digest, progress, waits, findings, accepted) = (
            excluded.version, excluded.incarnation, excluded.is_live, excluded.seq, excluded.digest, excluded.progress,
            excluded.waits, excluded.findings, excluded.accepted
        ) RETURNING head
    )
    SELECT ARRAY(SELECT head FROM added UNION ALL SELECT head FROM changed) INTO written;
    PERFORM write_audit_pins(p_rows, written);
    INSERT INTO audit_cursors SELECT p_lane, p_cursor WHERE p_lane IS NOT NULL
    ON CONFLICT (lane) DO UPDATE SET head = excluded.head;
    RETURN QUERY SELECT unnest(written);
END
$$;

-- Write one row under the next version, whichever is stored. For repairs and acceptances, which must not be lost.
CREATE OR REPLACE FUNCTION event_store.force_audit(p_row jsonb) RETURNS void
LANGUAGE plpgsql VOLATILE SET search_path = event_store, pg_temp AS $$
BEGIN
    INSERT INTO audits SELECT * FROM jsonb_populate_record(NULL::audits, p_row)
    ON CONFLICT (head) DO UPDATE SET (version, incarnation, is_live, seq, digest, progress, waits, findings, accepted) = (
        audits.version + 1, excluded.incarnation, excluded.is_live, excluded.seq, excluded.digest, excluded.progress,
        excluded.waits, excluded.findings, excluded.accepted
    );
    PERFORM write_audit_pins(jsonb_build_array(p_row), ARRAY[(p_row->>'head')::bigint]);
END
$$;

-- Set or remove the pins of these heads. The caller has locked their rows of `audits`.
CREATE OR REPLACE FUNCTION event_store.write_audit_pins(p_rows jsonb, p_heads bigint[]) RETURNS void
LANGUAGE plpgsql VOLATILE SET search_path = event_store, pg_temp AS $$
BEGIN
    DELETE FROM pins WHERE head = ANY (p_heads) AND owner = p_rows->0->>'owner';
    INSERT INTO pins (head, owner, reason)
    SELECT head, owner, reason FROM jsonb_to_recordset(p_rows) AS given (head bigint, owner text, reason text)
     WHERE reason IS NOT NULL AND head = ANY (p_heads)
    ON CONFLICT (head, owner) DO UPDATE SET (reason, expiry) = (excluded.reason, NULL);
END
$$;
