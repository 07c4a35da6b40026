BEGIN TRANSACTION;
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
INSERT INTO "clock" VALUES(1,1798330211921);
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
COMMIT;
PRAGMA user_version = 3;
