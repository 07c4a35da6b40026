-- The memory of the audit, for each execution that it has seen. No row is needed: without one, the log is read anew.
CREATE TABLE audits (
    head        INTEGER PRIMARY KEY,
    version     INTEGER NOT NULL,
    incarnation INTEGER, -- null for events without a head
    is_live     INTEGER NOT NULL, -- its log hadn't ended
    seq         INTEGER NOT NULL,
    digest      TEXT    NOT NULL, -- the hash chain over the events up to `seq`, when they were first read
    progress    TEXT, -- JSON: the fold of the events that were read
    waits       TEXT, -- JSON: those of the fold
    findings    TEXT, -- JSON: the open ones; null if there are none
    accepted    TEXT  -- JSON: the evidence of suspect findings that an operator has accepted
) STRICT;
CREATE INDEX audits_watched ON audits (head) WHERE is_live OR findings IS NOT NULL;
CREATE INDEX audits_open ON audits (head) WHERE findings IS NOT NULL;

CREATE TABLE audit_cursors (
    lane TEXT PRIMARY KEY,
    head INTEGER NOT NULL -- the last one that the continuous audit has visited
) STRICT, WITHOUT ROWID;

CREATE TABLE repairs (
    repair     INTEGER PRIMARY KEY,
    head       INTEGER NOT NULL,
    at         INTEGER NOT NULL,
    actor      TEXT,
    findings   TEXT    NOT NULL, -- JSON
    old_values TEXT, -- JSON; null for an acceptance
    reason     TEXT  -- of an acceptance
) STRICT;
CREATE INDEX repairs_by_head ON repairs (head);
