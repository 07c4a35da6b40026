-- The memory of the audit, for each execution that it has seen. No row is needed: without one, the log is read anew.
CREATE TABLE event_store.audits (
    head        bigint PRIMARY KEY,
    version     bigint  NOT NULL,
    incarnation bigint, -- null for events without a head
    is_live     boolean NOT NULL, -- its log hadn't ended
    seq         bigint  NOT NULL,
    digest      text    NOT NULL, -- the hash chain over the events up to `seq`, when they were first read
    progress    text, -- JSON: the fold of the events that were read
    waits       text, -- JSON: those of the fold
    findings    text, -- JSON: the open ones; null if there are none
    accepted    text  -- JSON: the evidence of suspect findings that an operator has accepted
);
CREATE INDEX audits_watched ON event_store.audits (head) WHERE is_live OR findings IS NOT NULL;
CREATE INDEX audits_open ON event_store.audits (head) WHERE findings IS NOT NULL;

CREATE TABLE event_store.audit_cursors (
    lane text COLLATE "C" PRIMARY KEY,
    head bigint NOT NULL -- the last one that the continuous audit has visited
);

CREATE TABLE event_store.repairs (
    repair     bigint GENERATED ALWAYS AS IDENTITY,
    head       bigint NOT NULL,
    at         bigint NOT NULL,
    actor      text,
    findings   text   NOT NULL, -- JSON
    old_values text, -- JSON; null for an acceptance
    reason     text, -- of an acceptance
    PRIMARY KEY (head, repair)
);

-- Executions from before the upgrade are left to the lanes `live` and `all`.
INSERT INTO event_store.audit_cursors SELECT 'new', head FROM event_store.heads ORDER BY head DESC LIMIT 1;
