BEGIN TRANSACTION;
CREATE TABLE archive_copies (
    batch        text   NOT NULL,
    incarnation  bigint NOT NULL,
    namespace    text   NOT NULL,
    execution_id text,
    root         bigint,
    subject      text,
    created_at   bigint NOT NULL,
    frames       text   NOT NULL,         -- JSON: file, offset and length of each
    digests      text   NOT NULL,         -- of its large values, with spaces between them
    objects      text   NOT NULL,         -- those of `digests` that are pointers
    is_condemned boolean NOT NULL,        -- each rewrite of its objects must blank its frames
    PRIMARY KEY (batch, incarnation)
);
INSERT INTO "archive_copies" VALUES('n/batch',7,'n','e',7,NULL,1,'[]','','',0);
CREATE TABLE archives (
    incarnation  bigint PRIMARY KEY,
    namespace    text   NOT NULL,
    execution_id text   NOT NULL,
    last_seq     bigint NOT NULL,
    archived_at  bigint NOT NULL,
    manifest     text   NOT NULL
, batch text);
INSERT INTO "archives" VALUES(7,'n','e',3,2,'{"format":1,"namespace":"n","execution_id":"e","incarnation":"7","final_status":"completed","last_seq":3,"events":3,"edges":0,"messages":0,"bytes":10,"sha256":"0000000000000000000000000000000000000000000000000000000000000000","archived_at":2,"file":"7.jsonl.zst","offset":0,"more_frames":[],"log_digest":null,"location":null}','n/batch');
CREATE TABLE clock (only INTEGER PRIMARY KEY CHECK (only = 1), seen_at INTEGER NOT NULL);
INSERT INTO "clock" VALUES(1,1798530818548);
CREATE TABLE erasure_notes (
    erasure text NOT NULL,
    kind    text NOT NULL,
    name    text NOT NULL,
    gone_at bigint,
    PRIMARY KEY (erasure, kind, name)
);
INSERT INTO "erasure_notes" VALUES('e','root','8',NULL);
CREATE TABLE erasures (
    id           text PRIMARY KEY,
    namespace    text   NOT NULL,
    subject      text,
    requested_at bigint NOT NULL,
    receipt      text   NOT NULL,         -- JSON
    number       bigint,                  -- of its object in the archive's journal
    look_at      bigint,                  -- when its next round is due; null when it is done
    pause_ms     bigint NOT NULL          -- before that round
);
INSERT INTO "erasures" VALUES('e','n','nobody',3,'{"id":"e","namespace":"n","subject":"nobody","execution_id":null,"root":null,"reason":null,"force":false,"requested_by":null,"requested_at":3,"is_repeat":false,"state":"running","done_at":null,"executions":0,"archived":0,"large_values":0,"schedules":0,"remaining":{},"remnants":[],"beyond_reach":[],"debt_count":0,"debts":[]}',NULL,0,0);
CREATE TABLE installation (name text PRIMARY KEY);
INSERT INTO "installation" VALUES('12310891306531949');
CREATE TABLE new_batches (
    batch    text    PRIMARY KEY,
    objects  integer NOT NULL,
    begun_at bigint  NOT NULL,
    closed   boolean NOT NULL             -- too old for new entries in `archives`; its objects may be deleted
);
INSERT INTO "new_batches" VALUES('n/batch',1,2,0);
CREATE TABLE policies (
    namespace text PRIMARY KEY,
    keep      text NOT NULL               -- JSON: for each ending milliseconds, or null for ever
);
INSERT INTO "policies" VALUES('n','{"completed":5,"failed":"7776000000","cancelled":"2592000000","continued":"2592000000"}');
CREATE TABLE searched_batches (
    batch       text PRIMARY KEY,
    searched_at bigint NOT NULL,
    fault       text                      -- why some of it couldn't be read
);
INSERT INTO "searched_batches" VALUES('n/batch',3,NULL);
CREATE TABLE sweeps (
    started_at bigint  NOT NULL,           -- milliseconds since the Unix epoch, on the event store's clock
    dry_run    boolean NOT NULL,
    report     text    NOT NULL,
    number     integer NOT NULL DEFAULT 0, -- counts the sweeps that started in the same millisecond
    PRIMARY KEY (started_at, number)
);
INSERT INTO "sweeps" VALUES(1,0,'{"started_at":1,"dry_run":false,"finished":true,"counts":{},"items":[]}',0);
CREATE INDEX archives_by_id ON archives (namespace, execution_id);
CREATE INDEX archives_by_batch ON archives (batch) WHERE batch IS NOT NULL;
CREATE INDEX erasures_due ON erasures (look_at) WHERE look_at IS NOT NULL;
CREATE INDEX erasures_by_number ON erasures (number);
CREATE INDEX archive_copies_by_subject ON archive_copies (subject, batch, incarnation) WHERE subject IS NOT NULL;
CREATE INDEX archive_copies_by_root ON archive_copies (root, batch, incarnation);
CREATE INDEX archive_copies_with_objects ON archive_copies (namespace) WHERE objects <> '';
COMMIT;
PRAGMA user_version = 4;
