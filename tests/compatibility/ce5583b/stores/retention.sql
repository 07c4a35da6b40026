BEGIN TRANSACTION;
CREATE TABLE archives (
    incarnation  bigint PRIMARY KEY,
    namespace    text   NOT NULL,
    execution_id text   NOT NULL,
    last_seq     bigint NOT NULL,
    archived_at  bigint NOT NULL,
    manifest     text   NOT NULL
);
INSERT INTO "archives" VALUES(3232440374344926797,'default','archived',6,1704067212723,'{"format":1,"namespace":"default","execution_id":"archived","incarnation":"3232440374344926797","ending":"completed","last_seq":6,"events":6,"edges":0,"messages":0,"bytes":793,"sha256":"efca53792d044e14e0776cc84b2fe8926892933e4ca44bd582f8d1c252685464","archived_at":1704067212723,"file":"97/3232440374344926797.jsonl.zst"}');
CREATE TABLE clock (only INTEGER PRIMARY KEY CHECK (only = 1), seen_at INTEGER NOT NULL);
INSERT INTO "clock" VALUES(1,1704067212891);
CREATE TABLE policies (
    namespace text PRIMARY KEY,
    keep      text NOT NULL               -- JSON: for each ending milliseconds, or null for ever
);
INSERT INTO "policies" VALUES('default','{"completed":null,"failed":null,"cancelled":null,"continued":null}');
CREATE TABLE sweeps (
    started_at bigint NOT NULL,           -- milliseconds since the Unix epoch, on the event store's clock
    dry_run    boolean NOT NULL,
    report     text NOT NULL
);
INSERT INTO "sweeps" VALUES(1704067210943,0,'{"started_at":1704067210943,"dry_run":false,"finished":true,"counts":{},"items":[]}');
INSERT INTO "sweeps" VALUES(1704067212723,0,'{"started_at":1704067212723,"dry_run":false,"finished":true,"counts":{"deleted":1},"items":[{"execution":{"namespace":"default","execution_id":"archived","incarnation":"3232440374344926797"},"ending":"completed","fate":"deleted","why":"archived"}]}');
CREATE INDEX sweeps_by_time ON sweeps (started_at);
CREATE INDEX archives_by_id ON archives (namespace, execution_id);
COMMIT;
PRAGMA user_version = 1;
