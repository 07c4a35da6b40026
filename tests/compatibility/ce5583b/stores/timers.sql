BEGIN TRANSACTION;
CREATE TABLE clock (only INTEGER PRIMARY KEY CHECK (only = 1), seen_at INTEGER NOT NULL);
INSERT INTO "clock" VALUES(1,1704067220548);
CREATE TABLE timers (
    namespace     text    NOT NULL,
    execution_id  text    NOT NULL,
    incarnation   bigint  NOT NULL,
    park_seq      bigint  NOT NULL,
    wait_id       text    NOT NULL,
    kind          text    NOT NULL,
    wake_at       bigint  NOT NULL,             -- milliseconds since the Unix epoch
    attempt       integer NOT NULL DEFAULT 0,   -- tries that were contended; never falls
    claim         text,
    claimed_until bigint  NOT NULL DEFAULT 0, traceparent text, made_at bigint NOT NULL DEFAULT 0,   -- <= now: free
    PRIMARY KEY (namespace, execution_id, incarnation, park_seq, wait_id, kind)
);
INSERT INTO "timers" VALUES('default','retrying',2758002540850751209,6,'0/flaky/0','wake',1704070813725,0,NULL,0,NULL,1704067214078);
INSERT INTO "timers" VALUES('default','timing-out',2822088692148212317,4,'0/go~timeout/0','wake',1704070814596,0,NULL,0,NULL,1704067214690);
INSERT INTO "timers" VALUES('default','sleeping',75846213193750155,8,'0/sleep/0','wake',1704070814877,0,NULL,0,NULL,1704067214925);
INSERT INTO "timers" VALUES('default','sleeping-long',4403817436126940970,8,'0/sleep/0','wake',4542307215173,0,NULL,0,NULL,1704067215448);
INSERT INTO "timers" VALUES('default','gathering~cqjvwsjf3r2yjpb4srpcb2dyn6g',9139320597251127001,8,'0/sleep/0','wake',1704070819358,0,NULL,0,NULL,1704067219395);
INSERT INTO "timers" VALUES('default','continued~cpfx2rjfzwpx7yl72twchzwiged',261084611564557358,8,'0/sleep/0','wake',1704070819528,0,NULL,0,NULL,1704067219559);
INSERT INTO "timers" VALUES('default','cleaning-up',368496368244710476,7,'0/sleep/0','wake',1704070820523,0,NULL,0,NULL,1704067220548);
CREATE INDEX timers_by_time ON timers (wake_at, kind);
COMMIT;
PRAGMA user_version = 2;
