BEGIN TRANSACTION;
CREATE TABLE approvals (
    number       INTEGER PRIMARY KEY AUTOINCREMENT,
    head         INTEGER NOT NULL, -- the run that asked
    namespace    TEXT NOT NULL,
    execution_id TEXT NOT NULL,
    incarnation  INTEGER NOT NULL,
    chain        INTEGER NOT NULL,
    workflow     TEXT NOT NULL,
    key          TEXT NOT NULL,
    show         TEXT NOT NULL,
    schema       TEXT NOT NULL,
    "by"         TEXT NOT NULL, -- a JSON array of names
    problem      TEXT,
    status       TEXT NOT NULL,
    requested_at INTEGER NOT NULL,
    expires_at   INTEGER,
    closed_at    INTEGER,
    decision     TEXT,
    decided_by   TEXT,
    batch_id     TEXT -- of the decision
) STRICT;
CREATE TABLE audit_cursors (
    lane TEXT PRIMARY KEY,
    head INTEGER NOT NULL -- the last one that the continuous audit has visited
) STRICT, WITHOUT ROWID;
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
CREATE TABLE blobs (
    head   INTEGER NOT NULL,
    ref    TEXT    NOT NULL,
    fence  INTEGER NOT NULL, -- the token of the last writer
    digest TEXT    NOT NULL,
    bytes  BLOB    NOT NULL,
    PRIMARY KEY (head, ref)
) STRICT;
INSERT INTO "blobs" VALUES(3,'turns/1',4294967297,'40aff2e9d2d8922e47afd4648e6967497158785fbd1da870e7110266bf944880',X'000102030405060708090A0B0C0D0E0F101112131415161718191A1B1C1D1E1F202122232425262728292A2B2C2D2E2F303132333435363738393A3B3C3D3E3F404142434445464748494A4B4C4D4E4F505152535455565758595A5B5C5D5E5F606162636465666768696A6B6C6D6E6F707172737475767778797A7B7C7D7E7F808182838485868788898A8B8C8D8E8F909192939495969798999A9B9C9D9E9FA0A1A2A3A4A5A6A7A8A9AAABACADAEAFB0B1B2B3B4B5B6B7B8B9BABBBCBDBEBFC0C1C2C3C4C5C6C7C8C9CACBCCCDCECFD0D1D2D3D4D5D6D7D8D9DADBDCDDDEDFE0E1E2E3E4E5E6E7E8E9EAEBECEDEEEFF0F1F2F3F4F5F6F7F8F9FAFBFCFDFEFF');
CREATE TABLE clock (only INTEGER PRIMARY KEY CHECK (only = 1), seen_at INTEGER NOT NULL);
INSERT INTO "clock" VALUES(1,1798276180727);
CREATE TABLE descriptions (
    namespace     TEXT NOT NULL,
    queue         TEXT NOT NULL,
    workflow      TEXT NOT NULL,
    code_version  TEXT NOT NULL,
    description   TEXT,
    input_schema  TEXT,
    result_schema TEXT,
    PRIMARY KEY (namespace, queue, workflow, code_version)
) STRICT;
CREATE TABLE edges (
    edge               INTEGER PRIMARY KEY,
    parent_head        INTEGER NOT NULL,
    parent_incarnation INTEGER NOT NULL,
    child_key          TEXT    NOT NULL,
    child_namespace    TEXT    NOT NULL,
    child_id           TEXT    NOT NULL,
    child_incarnation  INTEGER NOT NULL,
    status             TEXT    NOT NULL,
    outcome            TEXT,
    on_parent_close    TEXT    NOT NULL,
    scope              TEXT    NOT NULL,
    ignored            INTEGER NOT NULL,
    consumed_at_seq    INTEGER,
    workflow           TEXT,
    input_digest       TEXT,
    judged             INTEGER NOT NULL DEFAULT 0, -- a sweep saw that the child ended and its parent waits for more
    orphaned           INTEGER NOT NULL DEFAULT 0, types TEXT, awaited INTEGER, -- the parent ended first, and the child must be ended too
    UNIQUE (parent_head, parent_incarnation, child_key)
) STRICT;
INSERT INTO "edges" VALUES(1,3,2510830895641744315,'done','conformance','dump-e07c149283e8~cn5yu4mdp76bavcpubunkkty2r4',6697738943510759975,'completed','{"paid":3}','cancel','chain',0,NULL,'conformance@0','74234e98afe7498fb5daf1f36ac2d78acc339464f950703b8c019892f982b90b',0,0,NULL,0);
INSERT INTO "edges" VALUES(2,3,2510830895641744315,'open','conformance','dump-e07c149283e8~c6adhac7ajgatjekpxkxt6kvuif',7950979048075664242,'open',NULL,'cancel','chain',0,NULL,'conformance@0','74234e98afe7498fb5daf1f36ac2d78acc339464f950703b8c019892f982b90b',0,0,NULL,0);
INSERT INTO "edges" VALUES(3,15,2043169237558606879,'kept','conformance','dump-5e6c38e3b2f9~cys6vwdbfk3mozsyuehqxyya6yj',5115247832409831096,'open',NULL,'cancel','chain',0,NULL,'conformance@0','74234e98afe7498fb5daf1f36ac2d78acc339464f950703b8c019892f982b90b',0,0,NULL,0);
CREATE TABLE events (
    head         INTEGER NOT NULL,
    seq          INTEGER NOT NULL,
    kind         TEXT    NOT NULL,
    payload      TEXT    NOT NULL,
    position     INTEGER,
    fence        INTEGER NOT NULL,
    kernel       INTEGER NOT NULL,
    actor        TEXT,
    answers_park INTEGER,
    batch_id     TEXT,
    batch_digest TEXT,
    traceparent  TEXT,
    recorded_at  INTEGER NOT NULL, types TEXT,
    PRIMARY KEY (head, seq)
) STRICT, WITHOUT ROWID;
INSERT INTO "events" VALUES(1,1,'EXECUTION_STARTED','{"workflow":"conformance","code_version":"0","queue":"queue-416428afa02c","input":null,"parent":null,"cancel":false}',NULL,0,1,NULL,NULL,'key-c8615ba74884','afff89fcae82baaa397107e8e49040b0cb2b36ff5f0cc81079d43459ae270a43',NULL,1798276180619,NULL);
INSERT INTO "events" VALUES(2,1,'EXECUTION_STARTED','{"workflow":"conformance","code_version":"0","queue":null,"input":null,"parent":null,"cancel":false}',NULL,0,1,NULL,NULL,'key-d202bf2df276','8f672cb4f8ad592d234efad5b90e0fd8af5a58dad964d2b3d97bcb1a1a102068',NULL,1798276180622,NULL);
INSERT INTO "events" VALUES(3,1,'EXECUTION_STARTED','{"workflow":"conformance","code_version":"0","queue":"queue-416428afa02c","input":null,"parent":null,"cancel":false}',NULL,0,1,NULL,NULL,'key-c4e8df6530e4','568702dc964954eca0e02806d8ff3cd0b2057f43843b9f81656f3569c1538f2e',NULL,1798276180624,NULL);
INSERT INTO "events" VALUES(3,2,'loaded','{"loom.value":"8dd8c429f56aeaccae1c540f78a366e07f80c0a73bb128291b6bca3ba349abc9","bytes":7}',NULL,4294967297,0,NULL,NULL,'key-6b2884df8951','37a507f281021932faae9ea759370fa96f76d919684bb30b2c431beb3b3712de',NULL,1798276180633,NULL);
INSERT INTO "events" VALUES(3,3,'CHILD_STARTED','{"key":"done","child":{"namespace":"conformance","execution_id":"dump-e07c149283e8~cn5yu4mdp76bavcpubunkkty2r4","incarnation":"6697738943510759975"},"workflow":"conformance","attached":false}',NULL,4294967297,1,NULL,NULL,'key-2e0591f3ad7f','1885b4a06dbf6afe7442b16aec993535c86d69d8700d5e7b988c4cfc70a4fc13',NULL,1798276180636,NULL);
INSERT INTO "events" VALUES(3,4,'CHILD_STARTED','{"key":"open","child":{"namespace":"conformance","execution_id":"dump-e07c149283e8~c6adhac7ajgatjekpxkxt6kvuif","incarnation":"7950979048075664242"},"workflow":"conformance","attached":false}',NULL,4294967297,1,NULL,NULL,'key-10668888512e','9fbba0108c342f2121bba5204986cf064270e1359b4e9bdbcd69e4d1b01703d0',NULL,1798276180639,NULL);
INSERT INTO "events" VALUES(3,5,'EXECUTION_SUSPENDED','{"waits":[{"id":"open","child":{"key":"open"}},{"id":"mail","message":{"name":"mail","key":"k"}}],"seen_cancel_seq":null}',NULL,4294967297,1,NULL,NULL,'key-7482b412b8ce','d3f03bf90295ad42daa386fc7835c79fb3116ebebb91d3bad95622d52506ef94',NULL,1798276180649,NULL);
INSERT INTO "events" VALUES(4,1,'EXECUTION_STARTED','{"workflow":"conformance","code_version":"0","queue":"queue-416428afa02c","input":null,"parent":{"namespace":"conformance","execution_id":"dump-e07c149283e8","incarnation":"2510830895641744315","key":"done"},"cancel":false}',NULL,0,1,NULL,NULL,NULL,NULL,NULL,1798276180636,NULL);
INSERT INTO "events" VALUES(4,2,'EXECUTION_COMPLETED','{"paid":3}',NULL,4294967297,1,NULL,NULL,'key-b2247fe93436','d6f0712f61d9c3374078a8dfcc08571437a9d2e16414d9f3c414dfb7804f4de2',NULL,1798276180646,NULL);
INSERT INTO "events" VALUES(5,1,'EXECUTION_STARTED','{"workflow":"conformance","code_version":"0","queue":"queue-416428afa02c","input":null,"parent":{"namespace":"conformance","execution_id":"dump-e07c149283e8","incarnation":"2510830895641744315","key":"open"},"cancel":false}',NULL,0,1,NULL,NULL,NULL,NULL,NULL,1798276180639,NULL);
INSERT INTO "events" VALUES(6,1,'EXECUTION_STARTED','{"workflow":"conformance","code_version":"0","queue":"queue-416428afa02c","input":null,"parent":null,"cancel":false}',NULL,0,1,NULL,NULL,'key-8f50e4a45ffc','3a3a7975eaad0cd26e05e7ccc14fa13fb776cdb0e985c77ed39db7e0c3273be5',NULL,1798276180653,NULL);
INSERT INTO "events" VALUES(6,2,'EXECUTION_SUSPENDED','{"waits":[{"id":"mail","message":{"name":"mail","key":null}}],"seen_cancel_seq":null}',NULL,4294967297,1,NULL,NULL,'key-bb4c48187ab1','3e12daed2172570bac10dca1f95928c85efe3ce505a7d519c810b810cbf5ba7a',NULL,1798276180658,NULL);
INSERT INTO "events" VALUES(6,3,'MESSAGE_CONSUMED','{"message_id":"message-76d4062a5e2b","name":"mail","key":null,"payload":{"text":"é\\u0000"},"wait":"mail"}',NULL,4294967298,1,NULL,NULL,NULL,NULL,NULL,1798276180660,NULL);
INSERT INTO "events" VALUES(6,4,'EXECUTION_RESUMED','{"wait":"mail","keys":null,"by":"send"}',NULL,4294967298,1,NULL,2,NULL,NULL,NULL,1798276180660,NULL);
INSERT INTO "events" VALUES(7,1,'EXECUTION_STARTED','{"workflow":"conformance","code_version":"0","queue":"queue-416428afa02c","input":null,"parent":null,"cancel":false}',NULL,0,1,NULL,NULL,'key-47ab59ee1ad1','8650ddb8ed00955128d6827e1ffd2b896565c42767f021fce57344a9d12f63cd',NULL,1798276180662,NULL);
INSERT INTO "events" VALUES(7,2,'EXECUTION_SUSPENDED','{"waits":[{"id":"timer","timer":{"wake_at":1798279780666,"delay_ms":null}}],"seen_cancel_seq":null}',NULL,4294967297,1,NULL,NULL,'key-702807b032db','7022211f39c48b501deee5ebaad3bf56b27683b1383a529b9fa5db14fc3fe287',NULL,1798276180666,NULL);
INSERT INTO "events" VALUES(7,3,'EXECUTION_CANCEL_REQUESTED','{"by":"request","reason":null}',NULL,4294967297,1,NULL,NULL,NULL,NULL,NULL,1798276180668,NULL);
INSERT INTO "events" VALUES(7,4,'EXECUTION_RESUMED','{"wait":null,"keys":null,"by":"cancel"}',NULL,4294967298,1,NULL,2,NULL,NULL,NULL,1798276180668,NULL);
INSERT INTO "events" VALUES(8,1,'EXECUTION_STARTED','{"workflow":"conformance","code_version":"0","queue":"queue-416428afa02c","input":null,"parent":null,"cancel":false}',NULL,0,1,NULL,NULL,'key-27839fb36b52','4486aa93e0816010a2d8d3e448c9fcfc3e6bbb2d1070504b324491425483a7fb',NULL,1798276180670,NULL);
INSERT INTO "events" VALUES(8,2,'EXECUTION_COMPLETED','null',NULL,4294967297,1,NULL,NULL,'key-89f0ab8b1e82','9e275608bcff0f61ef8c70873d8e4d03462e7188ed81e3364cc5663b923284a5',NULL,1798276180674,NULL);
INSERT INTO "events" VALUES(9,1,'EXECUTION_STARTED','{"workflow":"conformance","code_version":"0","queue":"queue-416428afa02c","input":null,"parent":null,"cancel":false}',NULL,0,1,NULL,NULL,'key-1d624945e477','57ceb46b47f32b7a85e526becd01b4fef638f05e585515b3df2faa848b32510d',NULL,1798276180676,NULL);
INSERT INTO "events" VALUES(9,2,'EXECUTION_FAILED','null',NULL,4294967297,1,NULL,NULL,'key-acd86d222582','a85b28b16f6051594ec8ac4d7c594d56084a1aa846088565ce91e25a4fda7521',NULL,1798276180680,NULL);
INSERT INTO "events" VALUES(10,1,'EXECUTION_STARTED','{"workflow":"conformance","code_version":"0","queue":"queue-416428afa02c","input":null,"parent":null,"cancel":false}',NULL,0,1,NULL,NULL,'key-862033cbaddf','120498346a107d7a7ff7a3cd26e80a447b3f5b0e7d2ecb5f28f5264d0e254e0a',NULL,1798276180682,NULL);
INSERT INTO "events" VALUES(10,2,'EXECUTION_CANCEL_REQUESTED','{"by":"request","reason":null}',NULL,4294967297,1,NULL,NULL,NULL,NULL,NULL,1798276180686,NULL);
INSERT INTO "events" VALUES(10,3,'EXECUTION_CANCELLED','{"by":"request","reason":null,"detail":null}',NULL,4294967297,1,NULL,NULL,'key-bb6da2840326','6e30ca623b99dfa4a106d0863e2fd41235f48cbcc55b3dc5c3341793c7e8f7b6',NULL,1798276180688,NULL);
INSERT INTO "events" VALUES(11,1,'EXECUTION_STARTED','{"workflow":"conformance","code_version":"0","queue":"queue-416428afa02c","input":null,"parent":null,"cancel":false}',NULL,0,1,NULL,NULL,'key-61e5f764dde2','3a668f98b0dc04fd38afb979c520bac05a2ee130fcf7f75a4dce4ec737106478',NULL,1798276180690,NULL);
INSERT INTO "events" VALUES(11,2,'EXECUTION_COMPLETED','null',NULL,4294967297,1,NULL,NULL,'key-a5d4a23ff491','302859b44642d6f808bcfe6633faad816b88fa49456046c72563ea21ae4bc9eb',NULL,1798276180694,NULL);
INSERT INTO "events" VALUES(13,1,'EXECUTION_STARTED','{"workflow":"conformance","code_version":"0","queue":"queue-416428afa02c","input":null,"parent":null,"cancel":false}',NULL,0,1,NULL,NULL,'key-7ece63704e20','b9fc74cacb2e8151afe09df2d911a7701893b1dad3b04cda0c42ced9ff12b1ee',NULL,1798276180706,NULL);
INSERT INTO "events" VALUES(13,2,'CHILD_STARTED','{"key":"kept","child":{"namespace":"conformance","execution_id":"dump-5e6c38e3b2f9~cys6vwdbfk3mozsyuehqxyya6yj","incarnation":"5115247832409831096"},"workflow":"conformance","attached":false}',NULL,4294967297,1,NULL,NULL,'key-ec25ba92f0cc','1e9f4432dede51198ed13c90907c5df3915452eb2f2245a4216b095871b1915f',NULL,1798276180709,NULL);
INSERT INTO "events" VALUES(13,3,'EXECUTION_CONTINUED','{"next":{"namespace":"conformance","execution_id":"dump-5e6c38e3b2f9","incarnation":"2043169237558606879"}}',NULL,4294967297,1,NULL,NULL,'key-ace3359f0636','1850d72309a90dbb501344cdd9477c9163c5396e37434cb98418863362ea68a1',NULL,1798276180713,NULL);
INSERT INTO "events" VALUES(14,1,'EXECUTION_STARTED','{"workflow":"conformance","code_version":"0","queue":"queue-416428afa02c","input":null,"parent":{"namespace":"conformance","execution_id":"dump-5e6c38e3b2f9","incarnation":"5993501157344971679","key":"kept"},"cancel":false}',NULL,0,1,NULL,NULL,NULL,NULL,NULL,1798276180709,NULL);
INSERT INTO "events" VALUES(15,1,'EXECUTION_STARTED','{"workflow":"conformance","code_version":"0","queue":"queue-416428afa02c","input":null,"parent":null,"cancel":false}',NULL,4294967297,1,NULL,NULL,NULL,NULL,NULL,1798276180713,NULL);
INSERT INTO "events" VALUES(16,1,'EXECUTION_STARTED','{"workflow":"conformance","code_version":"0","queue":"queue-416428afa02c","input":null,"parent":null,"cancel":false}',NULL,0,1,NULL,NULL,'key-997ee5e11a28','4d0f276c2e5fe5fe47a64b7a21586cdc648fbae86968475375cc0a3d6894b9b3',NULL,1798276180716,NULL);
CREATE TABLE grants (
    head  INTEGER NOT NULL,
    token INTEGER NOT NULL,
    rule  TEXT    NOT NULL,
    owner TEXT,
    at    INTEGER NOT NULL,
    PRIMARY KEY (head, token)
) STRICT, WITHOUT ROWID;
INSERT INTO "grants" VALUES(3,4294967297,'claim','owner-5d75d0a88227',1798276180629);
INSERT INTO "grants" VALUES(4,4294967297,'claim','owner-071f79ea77b5',1798276180644);
INSERT INTO "grants" VALUES(6,4294967297,'claim','owner-e8efc2aba641',1798276180656);
INSERT INTO "grants" VALUES(7,4294967297,'claim','owner-735ddd54fc8f',1798276180664);
INSERT INTO "grants" VALUES(8,4294967297,'claim','owner-69dfb1683902',1798276180672);
INSERT INTO "grants" VALUES(9,4294967297,'claim','owner-70e453411b0d',1798276180678);
INSERT INTO "grants" VALUES(10,4294967297,'claim','owner-4474036c9eb7',1798276180684);
INSERT INTO "grants" VALUES(11,4294967297,'claim','owner-623984d88265',1798276180692);
INSERT INTO "grants" VALUES(13,4294967297,'claim','owner-46f391df1a23',1798276180707);
INSERT INTO "grants" VALUES(16,4294967297,'claim','owner-96df63a85ea4',1798276180718);
INSERT INTO "grants" VALUES(16,4294967298,'claim','owner-0fcb06699b6b',1798276180722);
CREATE TABLE heads (
    head                INTEGER PRIMARY KEY,
    namespace           TEXT    NOT NULL,
    execution_id        TEXT    NOT NULL,
    incarnation         INTEGER NOT NULL UNIQUE,
    chain               INTEGER NOT NULL,
    link                INTEGER NOT NULL,
    unfenced            INTEGER NOT NULL,
    token               INTEGER NOT NULL,
    grant_hash          TEXT,
    owner               TEXT,
    lease_until         INTEGER,
    status              TEXT    NOT NULL,
    last_seq            INTEGER NOT NULL,
    last_position       INTEGER,
    park_seq            INTEGER,
    waits               TEXT,
    wake_at             INTEGER,
    unknown_tail        INTEGER NOT NULL,
    workflow            TEXT    NOT NULL,
    code_version        TEXT    NOT NULL,
    queue               TEXT,
    not_before          INTEGER,
    deadline_at         INTEGER,
    parent_head         INTEGER,
    parent_incarnation  INTEGER,
    parent_key          TEXT,
    root                INTEGER NOT NULL,
    cancel_requested_at INTEGER,
    cancel_seq          INTEGER,
    cancel_deadline     INTEGER,
    claims_without_progress INTEGER NOT NULL,
    archived_seq        INTEGER,
    log_bytes           INTEGER NOT NULL,
    created_at          INTEGER NOT NULL,
    status_at           INTEGER NOT NULL,
    ended_at            INTEGER,
    final_status        TEXT,
    result_digest       TEXT,
    traceparent         TEXT,
    replay              INTEGER NOT NULL DEFAULT 1,
    note                TEXT,
    failures            INTEGER NOT NULL DEFAULT 0,
    failure             TEXT,
    quarantined_at      INTEGER,
    lease_ms            INTEGER,
    delay_ms            INTEGER, rules INTEGER, subject TEXT, postponed_until INTEGER, deletion TEXT, rerun_of TEXT, rerun_as INTEGER,
    UNIQUE (namespace, execution_id)
) STRICT;
INSERT INTO "heads" VALUES(1,'conformance','dump-3e861609b5ac',3800385303880619222,3800385303880619222,1,0,0,NULL,NULL,NULL,'pending',1,NULL,NULL,NULL,NULL,0,'conformance','0','queue-416428afa02c',NULL,NULL,NULL,NULL,NULL,3800385303880619222,NULL,NULL,NULL,0,NULL,116,1798276180619,1798276180619,NULL,NULL,NULL,NULL,4,NULL,0,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL);
INSERT INTO "heads" VALUES(2,'conformance','dump-98407632848e',738483168954878018,738483168954878018,1,1,0,NULL,NULL,NULL,'pending',1,NULL,NULL,NULL,NULL,0,'conformance','0',NULL,NULL,1798279780622,NULL,NULL,NULL,738483168954878018,NULL,NULL,NULL,0,NULL,100,1798276180622,1798276180622,NULL,NULL,NULL,NULL,4,NULL,0,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL);
INSERT INTO "heads" VALUES(3,'conformance','dump-e07c149283e8',2510830895641744315,2510830895641744315,1,0,4294967297,'adc2c86bad883dd78d81a311aa1f8f8601a733f8f9a4d072d5b2a0a93662337e',NULL,1798276240629,'parked',5,NULL,5,'[{"id":"open","child":{"key":"open"}},{"id":"mail","message":{"name":"mail","key":"k"}}]',NULL,0,'conformance','0','queue-416428afa02c',NULL,NULL,NULL,NULL,NULL,2510830895641744315,NULL,NULL,NULL,0,NULL,710,1798276180624,1798276180649,NULL,NULL,NULL,NULL,4,NULL,0,NULL,NULL,60000,NULL,NULL,NULL,NULL,NULL,NULL,NULL);
INSERT INTO "heads" VALUES(4,'conformance','dump-e07c149283e8~cn5yu4mdp76bavcpubunkkty2r4',6697738943510759975,6697738943510759975,1,0,4294967297,NULL,NULL,NULL,'completed',2,NULL,NULL,NULL,NULL,0,'conformance','0','queue-416428afa02c',NULL,NULL,3,2510830895641744315,'done',2510830895641744315,NULL,NULL,NULL,0,NULL,233,1798276180636,1798276180646,1798276180646,'completed','fa6e5718bd5d9417beaa3c279f83459c1c26d04df67ecbcdd5a0083389af72ab',NULL,4,NULL,0,NULL,NULL,60000,NULL,NULL,NULL,NULL,NULL,NULL,NULL);
INSERT INTO "heads" VALUES(5,'conformance','dump-e07c149283e8~c6adhac7ajgatjekpxkxt6kvuif',7950979048075664242,7950979048075664242,1,0,0,NULL,NULL,NULL,'pending',1,NULL,NULL,NULL,NULL,0,'conformance','0','queue-416428afa02c',NULL,NULL,3,2510830895641744315,'open',2510830895641744315,NULL,NULL,NULL,0,NULL,223,1798276180639,1798276180639,NULL,NULL,NULL,NULL,4,NULL,0,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL);
INSERT INTO "heads" VALUES(6,'conformance','dump-0df77925490b',1704866689696173004,1704866689696173004,1,0,4294967298,NULL,NULL,NULL,'running',4,NULL,NULL,NULL,NULL,0,'conformance','0','queue-416428afa02c',NULL,NULL,NULL,NULL,NULL,1704866689696173004,NULL,NULL,NULL,0,NULL,347,1798276180653,1798276180660,NULL,NULL,NULL,NULL,4,NULL,0,NULL,NULL,60000,NULL,NULL,NULL,NULL,NULL,NULL,NULL);
INSERT INTO "heads" VALUES(7,'conformance','dump-57d22498f4a2',2539904522188169920,2539904522188169920,1,0,4294967298,NULL,NULL,NULL,'running',4,NULL,NULL,NULL,NULL,0,'conformance','0','queue-416428afa02c',NULL,NULL,NULL,NULL,NULL,2539904522188169920,1798276180668,3,1798276780668,0,NULL,284,1798276180662,1798276180668,NULL,NULL,NULL,NULL,4,NULL,0,NULL,NULL,60000,NULL,NULL,NULL,NULL,NULL,NULL,NULL);
INSERT INTO "heads" VALUES(8,'conformance','dump-727aab18cba3',209499335514044096,209499335514044096,1,0,4294967297,NULL,NULL,NULL,'completed',2,NULL,NULL,NULL,NULL,0,'conformance','0','queue-416428afa02c',NULL,NULL,NULL,NULL,NULL,209499335514044096,NULL,NULL,NULL,0,NULL,120,1798276180670,1798276180674,1798276180674,'completed','74234e98afe7498fb5daf1f36ac2d78acc339464f950703b8c019892f982b90b',NULL,4,NULL,0,NULL,NULL,60000,NULL,NULL,NULL,NULL,NULL,NULL,NULL);
INSERT INTO "heads" VALUES(9,'conformance','dump-889167af802c',386890082709349444,386890082709349444,1,0,4294967297,NULL,NULL,NULL,'failed',2,NULL,NULL,NULL,NULL,0,'conformance','0','queue-416428afa02c',NULL,NULL,NULL,NULL,NULL,386890082709349444,NULL,NULL,NULL,0,NULL,120,1798276180676,1798276180680,1798276180680,'failed','74234e98afe7498fb5daf1f36ac2d78acc339464f950703b8c019892f982b90b',NULL,4,NULL,0,NULL,NULL,60000,NULL,NULL,NULL,NULL,NULL,NULL,NULL);
INSERT INTO "heads" VALUES(10,'conformance','dump-0752b0bd71c2',1375225462138741676,1375225462138741676,1,0,4294967297,NULL,NULL,NULL,'cancelled',3,NULL,NULL,NULL,NULL,0,'conformance','0','queue-416428afa02c',NULL,NULL,NULL,NULL,NULL,1375225462138741676,1798276180686,2,NULL,0,NULL,190,1798276180682,1798276180688,1798276180688,'cancelled','a723364d1fcd892c771c8d912aed4007e60b5995ed3239220993916027c3b112',NULL,4,NULL,0,NULL,NULL,60000,NULL,NULL,NULL,NULL,NULL,NULL,NULL);
INSERT INTO "heads" VALUES(11,'conformance','dump-52728fef0ddd',4840973659000303043,4840973659000303043,1,0,4294967297,NULL,NULL,NULL,'completed',2,NULL,NULL,NULL,NULL,0,'conformance','0','queue-416428afa02c',NULL,NULL,NULL,NULL,NULL,4840973659000303043,NULL,NULL,NULL,0,NULL,120,1798276180690,1798276180694,1798276180694,'completed','74234e98afe7498fb5daf1f36ac2d78acc339464f950703b8c019892f982b90b',NULL,4,NULL,0,NULL,NULL,60000,NULL,NULL,NULL,NULL,NULL,NULL,NULL);
INSERT INTO "heads" VALUES(12,'conformance','dump-65ff1e4841e3',887172884041050058,887172884041050058,1,0,4294967297,NULL,NULL,NULL,'deleted',2,NULL,NULL,NULL,NULL,0,'conformance','0','queue-416428afa02c',NULL,NULL,NULL,NULL,NULL,887172884041050058,NULL,NULL,NULL,0,NULL,0,1798276180697,1798276180703,1798276180702,'completed','74234e98afe7498fb5daf1f36ac2d78acc339464f950703b8c019892f982b90b',NULL,4,NULL,0,NULL,NULL,60000,NULL,NULL,NULL,NULL,'a request of a client',NULL,NULL);
INSERT INTO "heads" VALUES(13,'conformance','dump-5e6c38e3b2f9~5993501157344971679',5993501157344971679,5993501157344971679,1,0,4294967297,NULL,NULL,NULL,'continued',3,NULL,NULL,NULL,NULL,0,'conformance','0','queue-416428afa02c',NULL,NULL,NULL,NULL,NULL,5993501157344971679,NULL,NULL,NULL,0,NULL,414,1798276180706,1798276180713,1798276180713,'continued','69c0c4f6f4afa622b2854204f1800157265b7c3a7fdd30e22221ee897a3d00d3',NULL,4,NULL,0,NULL,NULL,60000,NULL,NULL,NULL,NULL,NULL,NULL,NULL);
INSERT INTO "heads" VALUES(14,'conformance','dump-5e6c38e3b2f9~cys6vwdbfk3mozsyuehqxyya6yj',5115247832409831096,5115247832409831096,1,0,0,NULL,NULL,NULL,'pending',1,NULL,NULL,NULL,NULL,0,'conformance','0','queue-416428afa02c',NULL,NULL,13,5993501157344971679,'kept',5993501157344971679,NULL,NULL,NULL,0,NULL,223,1798276180709,1798276180709,NULL,NULL,NULL,NULL,4,NULL,0,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL);
INSERT INTO "heads" VALUES(15,'conformance','dump-5e6c38e3b2f9',2043169237558606879,5993501157344971679,2,0,4294967297,NULL,NULL,NULL,'pending',1,NULL,NULL,NULL,NULL,0,'conformance','0','queue-416428afa02c',NULL,NULL,NULL,NULL,NULL,5993501157344971679,NULL,NULL,NULL,0,NULL,116,1798276180713,1798276180713,NULL,NULL,NULL,NULL,4,NULL,0,NULL,NULL,60000,NULL,NULL,NULL,NULL,NULL,NULL,NULL);
INSERT INTO "heads" VALUES(16,'conformance','dump-9e3c92768eda',2569215893577112030,2569215893577112030,1,0,4294967298,'4ea87e5640091266e50b9289ca64e9f6a1017b68d354413a1bb3541b6d6dd46d','owner-0fcb06699b6b',1798276240722,'running',1,NULL,NULL,NULL,NULL,0,'conformance','0','queue-416428afa02c',NULL,NULL,NULL,NULL,NULL,2569215893577112030,NULL,NULL,NULL,1,NULL,116,1798276180716,1798276180718,NULL,NULL,NULL,NULL,4,NULL,0,NULL,NULL,60000,NULL,NULL,NULL,NULL,NULL,NULL,NULL);
CREATE TABLE inbox (
    head            INTEGER NOT NULL,
    message_id      TEXT    NOT NULL,
    inbox_seq       INTEGER NOT NULL,
    name            TEXT    NOT NULL,
    key             TEXT,
    payload         TEXT    NOT NULL,
    sender          TEXT,
    sent_at         INTEGER NOT NULL,
    resumed         INTEGER NOT NULL,
    consumed_at_seq INTEGER, -- in the log of the run that consumed it, perhaps an earlier one of the chain
    consumed_at     INTEGER, types TEXT, reply_status TEXT, reply TEXT, reply_types TEXT,
    PRIMARY KEY (head, message_id)
) STRICT, WITHOUT ROWID;
INSERT INTO "inbox" VALUES(3,'message-3fd5da6a7403',1,'mail','other','{"x":1}',NULL,1798276180652,0,NULL,NULL,'{"x":"Decimal"}',NULL,NULL,NULL);
INSERT INTO "inbox" VALUES(6,'message-76d4062a5e2b',1,'mail',NULL,'{"text":"é\\u0000"}',NULL,1798276180660,1,3,1798276180660,NULL,NULL,NULL,NULL);
INSERT INTO "inbox" VALUES(15,'message-7cadd6200500',1,'mail',NULL,'null',NULL,1798276180712,0,NULL,NULL,NULL,NULL,NULL,NULL);
CREATE TABLE large_values (
    namespace    TEXT NOT NULL,
    digest       TEXT NOT NULL,
    bytes        BLOB NOT NULL,
    unused_since INTEGER, -- null while an execution uses it
    PRIMARY KEY (namespace, digest)
) STRICT;
INSERT INTO "large_values" VALUES('conformance','8dd8c429f56aeaccae1c540f78a366e07f80c0a73bb128291b6bca3ba349abc9',X'226C6172676522',NULL);
CREATE TABLE leader_leases (
    name     TEXT PRIMARY KEY,
    owner    TEXT,
    term     INTEGER NOT NULL,
    until    INTEGER,
    last_run INTEGER,
    ttl_ms   INTEGER
) STRICT, WITHOUT ROWID;
INSERT INTO "leader_leases" VALUES('dumped','somebody',1,1798276181727,NULL,1000);
CREATE TABLE metas (
    head    INTEGER PRIMARY KEY,
    version INTEGER NOT NULL,
    fence   INTEGER NOT NULL, -- the token of the last writer
    meta    TEXT    NOT NULL,
    name    TEXT,
    tags    TEXT    NOT NULL, -- a JSON array
    state   TEXT
) STRICT;
INSERT INTO "metas" VALUES(3,1,4294967297,'{"step":2}','nightly','["a", "b"]','loading');
CREATE TABLE namespaces (
    name   TEXT PRIMARY KEY,
    limits TEXT,
    paused INTEGER NOT NULL DEFAULT 0
) STRICT, WITHOUT ROWID;
INSERT INTO "namespaces" VALUES('dumped',NULL,0);
CREATE TABLE nodes (
    instance TEXT PRIMARY KEY,
    role     TEXT    NOT NULL,
    version  TEXT    NOT NULL,
    features TEXT    NOT NULL, -- a JSON array of the feature gates that it knows
    seen_at  INTEGER NOT NULL
) STRICT, WITHOUT ROWID;
INSERT INTO "nodes" VALUES('timers.old','timers','0.1.0','["redrives"]',1798276180727);
CREATE TABLE outbox (
    id          INTEGER PRIMARY KEY AUTOINCREMENT, -- never reused, so a late acknowledgement deletes no newer row
    head        INTEGER NOT NULL,
    topic       TEXT    NOT NULL,
    key         TEXT    NOT NULL,
    body        TEXT    NOT NULL,
    traceparent TEXT,
    created_at  INTEGER NOT NULL,
    attempts    INTEGER NOT NULL DEFAULT 0,
    dead_at     INTEGER
) STRICT;
INSERT INTO "outbox" VALUES(1,1,'loom.notify-resume.v1','conformance/dump-3e861609b5ac','{"namespace":"conformance","execution":"dump-3e861609b5ac","incarnation":"3800385303880619222","queue":"queue-416428afa02c","workflow":"conformance","reason":"started","sequence":1}',NULL,1798276180619,0,NULL);
INSERT INTO "outbox" VALUES(2,3,'loom.notify-resume.v1','conformance/dump-e07c149283e8','{"namespace":"conformance","execution":"dump-e07c149283e8","incarnation":"2510830895641744315","queue":"queue-416428afa02c","workflow":"conformance","reason":"started","sequence":1}',NULL,1798276180624,0,NULL);
INSERT INTO "outbox" VALUES(3,4,'loom.notify-resume.v1','conformance/dump-e07c149283e8~cn5yu4mdp76bavcpubunkkty2r4','{"namespace":"conformance","execution":"dump-e07c149283e8~cn5yu4mdp76bavcpubunkkty2r4","incarnation":"6697738943510759975","queue":"queue-416428afa02c","workflow":"conformance","reason":"started","sequence":1}',NULL,1798276180636,0,NULL);
INSERT INTO "outbox" VALUES(4,5,'loom.notify-resume.v1','conformance/dump-e07c149283e8~c6adhac7ajgatjekpxkxt6kvuif','{"namespace":"conformance","execution":"dump-e07c149283e8~c6adhac7ajgatjekpxkxt6kvuif","incarnation":"7950979048075664242","queue":"queue-416428afa02c","workflow":"conformance","reason":"started","sequence":1}',NULL,1798276180639,0,NULL);
INSERT INTO "outbox" VALUES(5,4,'loom.child-done.v1','conformance/dump-e07c149283e8','{"namespace":"conformance","parent":"dump-e07c149283e8","parent_incarnation":"2510830895641744315","child_key":"done","child":"dump-e07c149283e8~cn5yu4mdp76bavcpubunkkty2r4","child_incarnation":"6697738943510759975","status":"completed","sequence":2}',NULL,1798276180646,0,NULL);
INSERT INTO "outbox" VALUES(6,3,'loom.execution-parked.v1','conformance/dump-e07c149283e8','{"namespace":"conformance","execution":"dump-e07c149283e8","incarnation":"2510830895641744315","park_seq":5,"wait_kinds":["child","message"]}',NULL,1798276180649,0,NULL);
INSERT INTO "outbox" VALUES(7,6,'loom.notify-resume.v1','conformance/dump-0df77925490b','{"namespace":"conformance","execution":"dump-0df77925490b","incarnation":"1704866689696173004","queue":"queue-416428afa02c","workflow":"conformance","reason":"started","sequence":1}',NULL,1798276180653,0,NULL);
INSERT INTO "outbox" VALUES(8,6,'loom.execution-parked.v1','conformance/dump-0df77925490b','{"namespace":"conformance","execution":"dump-0df77925490b","incarnation":"1704866689696173004","park_seq":2,"wait_kinds":["message"]}',NULL,1798276180658,0,NULL);
INSERT INTO "outbox" VALUES(9,6,'loom.notify-resume.v1','conformance/dump-0df77925490b','{"namespace":"conformance","execution":"dump-0df77925490b","incarnation":"1704866689696173004","queue":"queue-416428afa02c","workflow":"conformance","reason":"send","sequence":4}',NULL,1798276180660,0,NULL);
INSERT INTO "outbox" VALUES(10,7,'loom.notify-resume.v1','conformance/dump-57d22498f4a2','{"namespace":"conformance","execution":"dump-57d22498f4a2","incarnation":"2539904522188169920","queue":"queue-416428afa02c","workflow":"conformance","reason":"started","sequence":1}',NULL,1798276180662,0,NULL);
INSERT INTO "outbox" VALUES(11,7,'loom.execution-parked.v1','conformance/dump-57d22498f4a2','{"namespace":"conformance","execution":"dump-57d22498f4a2","incarnation":"2539904522188169920","park_seq":2,"wait_kinds":["timer"]}',NULL,1798276180666,0,NULL);
INSERT INTO "outbox" VALUES(12,7,'loom.execution-parked.v1','conformance/dump-57d22498f4a2','{"namespace":"conformance","execution":"dump-57d22498f4a2","incarnation":"2539904522188169920","park_seq":2,"wait_kinds":[]}',NULL,1798276180668,0,NULL);
INSERT INTO "outbox" VALUES(13,7,'loom.notify-resume.v1','conformance/dump-57d22498f4a2','{"namespace":"conformance","execution":"dump-57d22498f4a2","incarnation":"2539904522188169920","queue":"queue-416428afa02c","workflow":"conformance","reason":"cancel","sequence":4}',NULL,1798276180668,0,NULL);
INSERT INTO "outbox" VALUES(14,8,'loom.notify-resume.v1','conformance/dump-727aab18cba3','{"namespace":"conformance","execution":"dump-727aab18cba3","incarnation":"209499335514044096","queue":"queue-416428afa02c","workflow":"conformance","reason":"started","sequence":1}',NULL,1798276180670,0,NULL);
INSERT INTO "outbox" VALUES(15,9,'loom.notify-resume.v1','conformance/dump-889167af802c','{"namespace":"conformance","execution":"dump-889167af802c","incarnation":"386890082709349444","queue":"queue-416428afa02c","workflow":"conformance","reason":"started","sequence":1}',NULL,1798276180676,0,NULL);
INSERT INTO "outbox" VALUES(16,10,'loom.notify-resume.v1','conformance/dump-0752b0bd71c2','{"namespace":"conformance","execution":"dump-0752b0bd71c2","incarnation":"1375225462138741676","queue":"queue-416428afa02c","workflow":"conformance","reason":"started","sequence":1}',NULL,1798276180682,0,NULL);
INSERT INTO "outbox" VALUES(17,10,'loom.notify-resume.v1','conformance/dump-0752b0bd71c2','{"namespace":"conformance","execution":"dump-0752b0bd71c2","incarnation":"1375225462138741676","queue":null,"workflow":"conformance","reason":"cancel","sequence":2}',NULL,1798276180686,0,NULL);
INSERT INTO "outbox" VALUES(18,11,'loom.notify-resume.v1','conformance/dump-52728fef0ddd','{"namespace":"conformance","execution":"dump-52728fef0ddd","incarnation":"4840973659000303043","queue":"queue-416428afa02c","workflow":"conformance","reason":"started","sequence":1}',NULL,1798276180690,0,NULL);
INSERT INTO "outbox" VALUES(19,12,'loom.notify-resume.v1','conformance/dump-65ff1e4841e3','{"namespace":"conformance","execution":"dump-65ff1e4841e3","incarnation":"887172884041050058","queue":"queue-416428afa02c","workflow":"conformance","reason":"started","sequence":1}',NULL,1798276180697,0,NULL);
INSERT INTO "outbox" VALUES(20,13,'loom.notify-resume.v1','conformance/dump-5e6c38e3b2f9','{"namespace":"conformance","execution":"dump-5e6c38e3b2f9","incarnation":"5993501157344971679","queue":"queue-416428afa02c","workflow":"conformance","reason":"started","sequence":1}',NULL,1798276180706,0,NULL);
INSERT INTO "outbox" VALUES(21,14,'loom.notify-resume.v1','conformance/dump-5e6c38e3b2f9~cys6vwdbfk3mozsyuehqxyya6yj','{"namespace":"conformance","execution":"dump-5e6c38e3b2f9~cys6vwdbfk3mozsyuehqxyya6yj","incarnation":"5115247832409831096","queue":"queue-416428afa02c","workflow":"conformance","reason":"started","sequence":1}',NULL,1798276180709,0,NULL);
INSERT INTO "outbox" VALUES(22,13,'loom.notify-resume.v1','conformance/dump-5e6c38e3b2f9','{"namespace":"conformance","execution":"dump-5e6c38e3b2f9","incarnation":"5993501157344971679","queue":null,"workflow":"conformance","reason":"send","sequence":2}',NULL,1798276180712,0,NULL);
INSERT INTO "outbox" VALUES(23,15,'loom.notify-resume.v1','conformance/dump-5e6c38e3b2f9','{"namespace":"conformance","execution":"dump-5e6c38e3b2f9","incarnation":"2043169237558606879","queue":"queue-416428afa02c","workflow":"conformance","reason":"continued","sequence":1}',NULL,1798276180713,0,NULL);
INSERT INTO "outbox" VALUES(24,16,'loom.notify-resume.v1','conformance/dump-9e3c92768eda','{"namespace":"conformance","execution":"dump-9e3c92768eda","incarnation":"2569215893577112030","queue":"queue-416428afa02c","workflow":"conformance","reason":"started","sequence":1}',NULL,1798276180716,0,NULL);
INSERT INTO "outbox" VALUES(25,16,'loom.notify-resume.v1','conformance/dump-9e3c92768eda','{"namespace":"conformance","execution":"dump-9e3c92768eda","incarnation":"2569215893577112030","queue":"queue-416428afa02c","workflow":"conformance","reason":"released","sequence":1}',NULL,1798276180719,0,NULL);
CREATE TABLE pins (
    head   INTEGER NOT NULL,
    owner  TEXT    NOT NULL,
    reason TEXT    NOT NULL,
    expiry INTEGER,
    PRIMARY KEY (head, owner) -- the rowid is the order in which they were created
) STRICT;
INSERT INTO "pins" VALUES(11,'operator','to be looked at',NULL);
CREATE TABLE polls (
    namespace TEXT    NOT NULL,
    queue     TEXT    NOT NULL,
    workflow  TEXT    NOT NULL,
    worker    TEXT    NOT NULL,
    seen_at   INTEGER NOT NULL,
    replay    INTEGER, -- the latest replay rules that the worker knows; null if it doesn't replay Loom's logs
    quarantine_seen_at INTEGER, -- when the worker last asked for quarantined executions
    PRIMARY KEY (namespace, queue, workflow, worker)
) STRICT, WITHOUT ROWID;
INSERT INTO "polls" VALUES('dumped','q','conformance@0','worker',1798276180726,NULL,NULL);
CREATE TABLE queues (
    namespace TEXT    NOT NULL,
    name      TEXT    NOT NULL,
    paused    INTEGER NOT NULL DEFAULT 0,
    PRIMARY KEY (namespace, name)
) STRICT, WITHOUT ROWID;
INSERT INTO "queues" VALUES('dumped','q',0);
CREATE TABLE refusals (
    head          INTEGER NOT NULL,
    token         INTEGER NOT NULL,
    surface       TEXT    NOT NULL,
    code          TEXT    NOT NULL,
    current_token INTEGER NOT NULL,
    count         INTEGER NOT NULL,
    first_at      INTEGER NOT NULL,
    last_at       INTEGER NOT NULL,
    PRIMARY KEY (head, token, surface) -- each refusal gets a new rowid, which orders them
) STRICT;
INSERT INTO "refusals" VALUES(16,4294967297,'events','stale',4294967298,1,1798276180723,1798276180723);
CREATE TABLE repairs (
    repair     INTEGER PRIMARY KEY,
    head       INTEGER NOT NULL,
    at         INTEGER NOT NULL,
    actor      TEXT,
    findings   TEXT    NOT NULL, -- JSON
    old_values TEXT, -- JSON; null for an acceptance
    reason     TEXT  -- of an acceptance
) STRICT;
CREATE TABLE reports (
    number INTEGER PRIMARY KEY AUTOINCREMENT,
    head   INTEGER NOT NULL,
    step   TEXT    NOT NULL,
    start  INTEGER NOT NULL, -- the place of the first value among those of the step
    "values" TEXT  NOT NULL, -- a JSON array
    fence  INTEGER NOT NULL -- the token of the writer
) STRICT;
INSERT INTO "reports" VALUES(1,3,'answer',0,'["The","cat"]',4294967297);
CREATE TABLE store (
    only     INTEGER PRIMARY KEY CHECK (only = 1),
    epoch    INTEGER NOT NULL,
    features TEXT    NOT NULL -- a JSON array of names
) STRICT;
INSERT INTO "store" VALUES(1,1,'["redrives","replay-2","replay-3","replay-4","replay-5","workflow-policies"]');
CREATE TABLE value_uses (
    head      INTEGER NOT NULL,
    namespace TEXT NOT NULL,
    digest    TEXT NOT NULL,
    PRIMARY KEY (head, digest)
) STRICT, WITHOUT ROWID;
INSERT INTO "value_uses" VALUES(3,'conformance','8dd8c429f56aeaccae1c540f78a366e07f80c0a73bb128291b6bca3ba349abc9');
CREATE TABLE versions (
    namespace     TEXT NOT NULL,
    queue         TEXT NOT NULL,
    workflow      TEXT NOT NULL,
    code_version  TEXT NOT NULL,
    first_seen_at INTEGER NOT NULL,
    PRIMARY KEY (namespace, queue, workflow, code_version)
) STRICT;
INSERT INTO "versions" VALUES('dumped','q','conformance','0',1798276180726);
CREATE INDEX heads_listed ON heads (namespace, head);
CREATE INDEX heads_by_status ON heads (namespace, status);
CREATE INDEX heads_runnable ON heads (namespace, queue, status_at, head)
    WHERE status IN ('pending', 'running') AND queue IS NOT NULL;
CREATE INDEX heads_granted ON heads (grant_hash) WHERE grant_hash IS NOT NULL;
CREATE INDEX heads_free ON heads (
    namespace, queue, workflow, code_version, (quarantined_at IS NOT NULL), (not_before IS NOT NULL),
    (ifnull(not_before, created_at)), head
) WHERE status IN ('pending', 'running') AND queue IS NOT NULL AND grant_hash IS NULL;
CREATE INDEX heads_owned ON heads (namespace, queue, head)
    WHERE status = 'running' AND queue IS NOT NULL AND grant_hash IS NOT NULL;
CREATE INDEX heads_overdue ON heads (wake_at, head) WHERE status = 'parked' AND wake_at IS NOT NULL;
CREATE INDEX heads_awaiting_children ON heads (head)
    WHERE status = 'parked' AND (instr(waits, '"child":') OR instr(waits, '"group":'));
CREATE INDEX heads_cancels ON heads (cancel_deadline, head)
    WHERE status IN ('pending', 'running', 'parked') AND cancel_deadline IS NOT NULL;
CREATE INDEX heads_deadlines ON heads (deadline_at, head)
    WHERE status IN ('pending', 'running', 'parked') AND deadline_at IS NOT NULL AND cancel_requested_at IS NULL;
CREATE INDEX heads_blocked ON heads (status_at, head) WHERE status = 'parked' AND instr(waits, '"operator":');
CREATE INDEX heads_without_message ON heads (status_at, head) WHERE status = 'parked' AND instr(waits, '"message":');
CREATE INDEX heads_deleted ON heads (status_at) WHERE status = 'deleted';
CREATE UNIQUE INDEX events_answer_once ON events (head, answers_park) WHERE answers_park IS NOT NULL;
CREATE UNIQUE INDEX events_end_once ON events (head) WHERE kind IN
    ('EXECUTION_COMPLETED', 'EXECUTION_FAILED', 'EXECUTION_CANCELLED', 'EXECUTION_CONTINUED');
CREATE UNIQUE INDEX events_batch_once ON events (head, batch_id) WHERE batch_id IS NOT NULL;
CREATE INDEX edges_by_child ON edges (child_incarnation, child_namespace, child_id, edge);
CREATE INDEX edges_in_order ON edges (parent_head, parent_incarnation, edge);
CREATE INDEX edges_open ON edges (parent_head, parent_incarnation) WHERE status = 'open';
CREATE INDEX edges_ended ON edges (parent_head, parent_incarnation, consumed_at_seq, ignored)
    WHERE status <> 'open';
CREATE INDEX edges_unjudged ON edges (edge)
    WHERE status <> 'open' AND consumed_at_seq IS NULL AND ignored = 0 AND judged = 0;
CREATE INDEX edges_orphaned ON edges (child_incarnation) WHERE status = 'open' AND orphaned = 1;
CREATE UNIQUE INDEX inbox_in_order ON inbox (head, inbox_seq);
CREATE INDEX inbox_waiting ON inbox (head, inbox_seq) WHERE consumed_at_seq IS NULL;
CREATE INDEX inbox_waiting_by_name ON inbox (head, name, inbox_seq) WHERE consumed_at_seq IS NULL;
CREATE INDEX outbox_by_head ON outbox (head);
CREATE INDEX metas_by_name ON metas (name, head) WHERE name IS NOT NULL;
CREATE INDEX metas_by_state ON metas (state, head) WHERE state IS NOT NULL;
CREATE INDEX large_values_unused ON large_values (unused_since) WHERE unused_since IS NOT NULL;
CREATE INDEX value_uses_by_digest ON value_uses (namespace, digest);
CREATE INDEX reports_of_head ON reports (head, number);
CREATE INDEX heads_expiring ON heads (
    namespace, workflow, status, ended_at, head, coalesce(postponed_until, 0), postponed_until
) WHERE status IN ('completed', 'failed', 'cancelled', 'continued') AND ended_at IS NOT NULL;
CREATE INDEX audits_watched ON audits (head) WHERE is_live OR findings IS NOT NULL;
CREATE INDEX audits_open ON audits (head) WHERE findings IS NOT NULL;
CREATE INDEX repairs_by_head ON repairs (head);
CREATE UNIQUE INDEX approvals_by_key ON approvals (chain, key);
CREATE INDEX approvals_of_head ON approvals (head, status, number);
CREATE INDEX approvals_open ON approvals (namespace, number) WHERE status = 'open';
CREATE INDEX approvals_oldest ON approvals (number) WHERE status = 'open';
CREATE INDEX edges_awaited ON edges (parent_head, parent_incarnation, status, edge)
    WHERE awaited = 1 AND consumed_at_seq IS NULL;
DELETE FROM "sqlite_sequence";
INSERT INTO "sqlite_sequence" VALUES('outbox',25);
INSERT INTO "sqlite_sequence" VALUES('reports',1);
COMMIT;
PRAGMA user_version = 12;
