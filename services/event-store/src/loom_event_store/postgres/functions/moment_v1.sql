-- The store's time, the next token, and the replay rules of new executions.

CREATE OR REPLACE FUNCTION event_store.instant() RETURNS bigint
LANGUAGE sql VOLATILE PARALLEL SAFE AS $$
    SELECT floor(extract(epoch FROM clock_timestamp()) * 1000)::bigint -- never now(), the start of the transaction
$$;

CREATE OR REPLACE FUNCTION event_store.next_token(token bigint, epoch bigint) RETURNS bigint
LANGUAGE sql IMMUTABLE AS $$
    SELECT (greatest(epoch, token >> 32) << 32) | ((token & 4294967295) + 1)
$$;

-- Return the gates that are on. The column `features` never has `unawaited-steps`, because services of 0.4.0 would
-- become unready. That gate is on unless it is kept off.
CREATE OR REPLACE FUNCTION event_store.gates_on(features text[], kept_off text[]) RETURNS text[]
LANGUAGE sql IMMUTABLE AS $$
    SELECT CASE WHEN 'unawaited-steps' = ANY (kept_off) THEN features ELSE features || '{unawaited-steps}' END
$$;

-- Return the set of replay rules for a new log.
CREATE OR REPLACE FUNCTION event_store.replay_rules() RETURNS integer
LANGUAGE plpgsql VOLATILE AS $$
BEGIN
    RETURN (
        SELECT CASE WHEN features @> '{replay-4,replay-5,replay-6,replay-7,replay-8,replay-9,replay-10,replay-11,replay-12}'
                    THEN 12
                    WHEN features @> '{replay-4,replay-5,replay-6,replay-7,replay-8,replay-9,replay-10,replay-11}' THEN 11
                    WHEN features @> '{replay-4,replay-5,replay-6,replay-7,replay-8,replay-9,replay-10}' THEN 10
                    WHEN features @> '{replay-4,replay-5,replay-6,replay-7,replay-8,replay-9}' THEN 9
                    WHEN features @> '{replay-4,replay-5,replay-6,replay-7,replay-8}' THEN 8
                    WHEN features @> '{replay-4,replay-5,replay-6,replay-7}' THEN 7
                    WHEN 'replay-4' = ANY (features) THEN 4 WHEN 'replay-3' = ANY (features) THEN 3
                    WHEN 'replay-2' = ANY (features) THEN 2 ELSE 1 END
          FROM event_store.store
    );
END
$$;

-- Fail unless the isolation level is READ COMMITTED: in any other, a read after a wait shows old rows (H25).
CREATE OR REPLACE FUNCTION event_store.check_isolation() RETURNS void
LANGUAGE plpgsql AS $$
BEGIN
    IF current_setting('transaction_isolation') <> 'read committed' THEN
        RAISE EXCEPTION 'the transaction is %', current_setting('transaction_isolation') USING ERRCODE = 'LM001';
    END IF;
END
$$;
