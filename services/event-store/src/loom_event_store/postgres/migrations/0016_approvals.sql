-- Approvals, and the reply to a message beside it. No row is rewritten. The locks are taken as in migration 11.

LOCK TABLE heads, inbox IN SHARE UPDATE EXCLUSIVE MODE;

DO $$
BEGIN
    PERFORM set_config('lock_timeout', '200ms', true);
    FOR attempt IN REVERSE 25 .. 1 LOOP
        BEGIN
            LOCK TABLE heads IN EXCLUSIVE MODE; -- lets the writes under way end, and holds back new ones
            LOCK TABLE inbox IN ACCESS EXCLUSIVE MODE;
            EXIT;
        EXCEPTION WHEN lock_not_available THEN
            IF attempt = 1 THEN
                RAISE;
            END IF;
        END;
    END LOOP;
END
$$;

ALTER TABLE inbox ADD COLUMN reply_status text, ADD COLUMN reply text, ADD COLUMN reply_types text;

CREATE TABLE approvals (
    number       bigint GENERATED ALWAYS AS IDENTITY PRIMARY KEY,
    head         bigint NOT NULL, -- the run that asked
    namespace    text COLLATE "C" NOT NULL,
    execution_id text COLLATE "C" NOT NULL,
    incarnation  bigint NOT NULL,
    chain        bigint NOT NULL,
    workflow     text NOT NULL,
    key          text COLLATE "C" NOT NULL,
    show         text NOT NULL,
    schema       text NOT NULL,
    "by"         text NOT NULL, -- a JSON array of names
    problem      text,
    status       text NOT NULL,
    requested_at bigint NOT NULL,
    expires_at   bigint,
    closed_at    bigint,
    decision     text,
    decided_by   text,
    batch_id     text -- of the decision
);

CREATE UNIQUE INDEX approvals_by_key ON approvals (chain, key);
CREATE INDEX approvals_of_head ON approvals (head, status, number);
CREATE INDEX approvals_open ON approvals (namespace, number) WHERE status = 'open';
CREATE INDEX approvals_oldest ON approvals (number) WHERE status = 'open';
