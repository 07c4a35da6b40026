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
INSERT INTO "clock" VALUES(1,1798277113303);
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
INSERT INTO "edges" VALUES(1,3,7018319098019048758,'done','conformance','dump-02d8a3fb2533~cjjp6tw5xqmo4foed5m3vquibcj',3631694370880254304,'completed','{"paid":3}','cancel','chain',0,NULL,'conformance@0','74234e98afe7498fb5daf1f36ac2d78acc339464f950703b8c019892f982b90b',0,0,NULL,0);
INSERT INTO "edges" VALUES(2,3,7018319098019048758,'open','conformance','dump-02d8a3fb2533~czltmnx6mmcut23sjbehvgw4bm5',6064800810828968357,'open',NULL,'cancel','chain',0,NULL,'conformance@0','74234e98afe7498fb5daf1f36ac2d78acc339464f950703b8c019892f982b90b',0,0,NULL,0);
INSERT INTO "edges" VALUES(3,15,6503886576518264266,'kept','conformance','dump-f2fae3bf44d8~cv22czx626m4g36a43jzb5xfm4v',5746486115276303446,'open',NULL,'cancel','chain',0,NULL,'conformance@0','74234e98afe7498fb5daf1f36ac2d78acc339464f950703b8c019892f982b90b',0,0,NULL,0);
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
INSERT INTO "events" VALUES(1,1,'EXECUTION_STARTED','{"workflow":"conformance","code_version":"0","queue":"queue-6c44677a7ce2","input":null,"parent":null,"cancel":false}',NULL,0,1,NULL,NULL,'key-7440ac2bcf04','c091e26f8f837e449c2a0817a835b031a9a114703c1f6577439d439cb3cc2dbe',NULL,1798277112888,NULL);
INSERT INTO "events" VALUES(2,1,'EXECUTION_STARTED','{"workflow":"conformance","code_version":"0","queue":null,"input":null,"parent":null,"cancel":false}',NULL,0,1,NULL,NULL,'key-a131a0e51461','30a9d4a289fb0d6ce0f5f9d3ca89daadc105c875ff86783884b2ee4da792a30c',NULL,1798277112905,NULL);
INSERT INTO "events" VALUES(3,1,'EXECUTION_STARTED','{"workflow":"conformance","code_version":"0","queue":"queue-6c44677a7ce2","input":null,"parent":null,"cancel":false}',NULL,0,1,NULL,NULL,'key-6bf0a79a4aee','bc0999a3a6eefadb05c929f0444027c27881ec97f53ec41e4ec30859b4f87217',NULL,1798277112935,NULL);
INSERT INTO "events" VALUES(3,2,'loaded','{"loom.value":"8dd8c429f56aeaccae1c540f78a366e07f80c0a73bb128291b6bca3ba349abc9","bytes":7}',NULL,4294967297,0,NULL,NULL,'key-be646a7025f0','8c490a7eaabccbe19d6f5365f036faa84881dc3e50abf99b8d894312cea0c404',NULL,1798277112976,NULL);
INSERT INTO "events" VALUES(3,3,'CHILD_STARTED','{"key":"done","child":{"namespace":"conformance","execution_id":"dump-02d8a3fb2533~cjjp6tw5xqmo4foed5m3vquibcj","incarnation":"3631694370880254304"},"workflow":"conformance","attached":false}',NULL,4294967297,1,NULL,NULL,'key-f294c2efc7fd','94a68f39d449e1c4d3ab8c5fb78ba718e4a029ab5656588a6d9c9755e9afcf66',NULL,1798277112989,NULL);
INSERT INTO "events" VALUES(3,4,'CHILD_STARTED','{"key":"open","child":{"namespace":"conformance","execution_id":"dump-02d8a3fb2533~czltmnx6mmcut23sjbehvgw4bm5","incarnation":"6064800810828968357"},"workflow":"conformance","attached":false}',NULL,4294967297,1,NULL,NULL,'key-eb850e6d9f38','606fe199926fb7a41161b6106d36d5c61b39b4502710d7cb88863e61d6855e93',NULL,1798277113000,NULL);
INSERT INTO "events" VALUES(3,5,'EXECUTION_SUSPENDED','{"waits":[{"id":"open","child":{"key":"open"}},{"id":"mail","message":{"name":"mail","key":"k"}}],"seen_cancel_seq":null}',NULL,4294967297,1,NULL,NULL,'key-b4c8fb9495fb','da115a7959082b5b8c5f4bf1d40ba576ea0df80ed30f856d88fa36f2d222fadc',NULL,1798277113032,NULL);
INSERT INTO "events" VALUES(4,1,'EXECUTION_STARTED','{"workflow":"conformance","code_version":"0","queue":"queue-6c44677a7ce2","input":null,"parent":{"namespace":"conformance","execution_id":"dump-02d8a3fb2533","incarnation":"7018319098019048758","key":"done"},"cancel":false}',NULL,0,1,NULL,NULL,NULL,NULL,NULL,1798277112989,NULL);
INSERT INTO "events" VALUES(4,2,'EXECUTION_COMPLETED','{"paid":3}',NULL,4294967297,1,NULL,NULL,'key-e065358434d7','872a3195513b4833af9f6fb9ab0c672834770ed3d0553a40be362fae0d5633c2',NULL,1798277113025,NULL);
INSERT INTO "events" VALUES(5,1,'EXECUTION_STARTED','{"workflow":"conformance","code_version":"0","queue":"queue-6c44677a7ce2","input":null,"parent":{"namespace":"conformance","execution_id":"dump-02d8a3fb2533","incarnation":"7018319098019048758","key":"open"},"cancel":false}',NULL,0,1,NULL,NULL,NULL,NULL,NULL,1798277113000,NULL);
INSERT INTO "events" VALUES(6,1,'EXECUTION_STARTED','{"workflow":"conformance","code_version":"0","queue":"queue-6c44677a7ce2","input":null,"parent":null,"cancel":false}',NULL,0,1,NULL,NULL,'key-23b0a200c700','816e5da91562740958dc0584e9b56e946f772a865d0baf60b33072605a4674dd',NULL,1798277113047,NULL);
INSERT INTO "events" VALUES(6,2,'EXECUTION_SUSPENDED','{"waits":[{"id":"mail","message":{"name":"mail","key":null}}],"seen_cancel_seq":null}',NULL,4294967297,1,NULL,NULL,'key-4b0aa95b8d48','a35df7354a9567f285ce3097f36dbff73bbe1815fc1056b56d66336e0a958a8b',NULL,1798277113065,NULL);
INSERT INTO "events" VALUES(6,3,'MESSAGE_CONSUMED','{"message_id":"message-01e2744e0782","name":"mail","key":null,"payload":{"text":"é\\u0000"},"wait":"mail"}',NULL,4294967298,1,NULL,NULL,NULL,NULL,NULL,1798277113075,NULL);
INSERT INTO "events" VALUES(6,4,'EXECUTION_RESUMED','{"wait":"mail","keys":null,"by":"send"}',NULL,4294967298,1,NULL,2,NULL,NULL,NULL,1798277113075,NULL);
INSERT INTO "events" VALUES(7,1,'EXECUTION_STARTED','{"workflow":"conformance","code_version":"0","queue":"queue-6c44677a7ce2","input":null,"parent":null,"cancel":false}',NULL,0,1,NULL,NULL,'key-418f5d2bf4df','6cb7c8ab41833eb60a4ad40ceb052604f48a1f00ac4b9976e19b37862541c9d8',NULL,1798277113089,NULL);
INSERT INTO "events" VALUES(7,2,'EXECUTION_SUSPENDED','{"waits":[{"id":"timer","timer":{"wake_at":1798280713097,"delay_ms":null}}],"seen_cancel_seq":null}',NULL,4294967297,1,NULL,NULL,'key-a110539a7a02','3272ba5641e34250110cb39b66daf8095a64ccfe95d2dc2d75122ceb5a08d23c',NULL,1798277113097,NULL);
INSERT INTO "events" VALUES(7,3,'EXECUTION_CANCEL_REQUESTED','{"by":"request","reason":null}',NULL,4294967297,1,NULL,NULL,NULL,NULL,NULL,1798277113108,NULL);
INSERT INTO "events" VALUES(7,4,'EXECUTION_RESUMED','{"wait":null,"keys":null,"by":"cancel"}',NULL,4294967298,1,NULL,2,NULL,NULL,NULL,1798277113108,NULL);
INSERT INTO "events" VALUES(8,1,'EXECUTION_STARTED','{"workflow":"conformance","code_version":"0","queue":"queue-6c44677a7ce2","input":null,"parent":null,"cancel":false}',NULL,0,1,NULL,NULL,'key-a4bd17597751','8567c20e20c9f1c898f43a596d58d00acb449d33a22015306624ddba4884f3a1',NULL,1798277113121,NULL);
INSERT INTO "events" VALUES(8,2,'EXECUTION_COMPLETED','null',NULL,4294967297,1,NULL,NULL,'key-a03bc747b4f7','060fadd18b3ad12ac93e6c5365039a84cdfab5a9898a9729b7c48fc924e12479',NULL,1798277113133,NULL);
INSERT INTO "events" VALUES(9,1,'EXECUTION_STARTED','{"workflow":"conformance","code_version":"0","queue":"queue-6c44677a7ce2","input":null,"parent":null,"cancel":false}',NULL,0,1,NULL,NULL,'key-a5cec367c15c','817d1b8b4e3b87825386755ab15674a8b88e3a6d030a9251f3f132ef720347e6',NULL,1798277113135,NULL);
INSERT INTO "events" VALUES(9,2,'EXECUTION_FAILED','null',NULL,4294967297,1,NULL,NULL,'key-bd61c82eeabb','1c742aadb9787cab7ec30759173d1bf90e0d3b7bebcf511b8eb9c59bade2a86c',NULL,1798277113156,NULL);
INSERT INTO "events" VALUES(10,1,'EXECUTION_STARTED','{"workflow":"conformance","code_version":"0","queue":"queue-6c44677a7ce2","input":null,"parent":null,"cancel":false}',NULL,0,1,NULL,NULL,'key-45230b0332f1','384ada91ac9a8eaaca46f9bf827c4bbe0fede4ef89215f715439444cb1cdc9b6',NULL,1798277113158,NULL);
INSERT INTO "events" VALUES(10,2,'EXECUTION_CANCEL_REQUESTED','{"by":"request","reason":null}',NULL,4294967297,1,NULL,NULL,NULL,NULL,NULL,1798277113171,NULL);
INSERT INTO "events" VALUES(10,3,'EXECUTION_CANCELLED','{"by":"request","reason":null,"detail":null}',NULL,4294967297,1,NULL,NULL,'key-34b63d1703cd','ac2343b821e0956123b1a2efe98f78c708fa8512db35e41e094d2f6e1141593a',NULL,1798277113181,NULL);
INSERT INTO "events" VALUES(11,1,'EXECUTION_STARTED','{"workflow":"conformance","code_version":"0","queue":"queue-6c44677a7ce2","input":null,"parent":null,"cancel":false}',NULL,0,1,NULL,NULL,'key-577095580ba1','3312a01296c068f3d644d95372333a56d7fabd5d5fc0e38185733795b108ecb5',NULL,1798277113192,NULL);
INSERT INTO "events" VALUES(11,2,'EXECUTION_COMPLETED','null',NULL,4294967297,1,NULL,NULL,'key-2185c2497865','fbbface8c85666d68494ff376e67f4a522ef8e25d4ba53108b3fa1313a03647a',NULL,1798277113205,NULL);
INSERT INTO "events" VALUES(13,1,'EXECUTION_STARTED','{"workflow":"conformance","code_version":"0","queue":"queue-6c44677a7ce2","input":null,"parent":null,"cancel":false}',NULL,0,1,NULL,NULL,'key-28412b6af1b9','f8641621019f08894aef6fc3385617f61ed2b0610760dc90426cf93b77d63cb3',NULL,1798277113241,NULL);
INSERT INTO "events" VALUES(13,2,'CHILD_STARTED','{"key":"kept","child":{"namespace":"conformance","execution_id":"dump-f2fae3bf44d8~cv22czx626m4g36a43jzb5xfm4v","incarnation":"5746486115276303446"},"workflow":"conformance","attached":false}',NULL,4294967297,1,NULL,NULL,'key-d9e4650a4dee','b1ab9e66f490b367ec102e8652c691d8f720c0af39889e810a239a553f58bd72',NULL,1798277113247,NULL);
INSERT INTO "events" VALUES(13,3,'EXECUTION_CONTINUED','{"next":{"namespace":"conformance","execution_id":"dump-f2fae3bf44d8","incarnation":"6503886576518264266"}}',NULL,4294967297,1,NULL,NULL,'key-5cfbe490aacd','d18c1f210ef1501e29bc14620a1815ad22266da2f7795257198246b2fdc724cb',NULL,1798277113261,NULL);
INSERT INTO "events" VALUES(14,1,'EXECUTION_STARTED','{"workflow":"conformance","code_version":"0","queue":"queue-6c44677a7ce2","input":null,"parent":{"namespace":"conformance","execution_id":"dump-f2fae3bf44d8","incarnation":"1738463107821643909","key":"kept"},"cancel":false}',NULL,0,1,NULL,NULL,NULL,NULL,NULL,1798277113247,NULL);
INSERT INTO "events" VALUES(15,1,'EXECUTION_STARTED','{"workflow":"conformance","code_version":"0","queue":"queue-6c44677a7ce2","input":null,"parent":null,"cancel":false}',NULL,4294967297,1,NULL,NULL,NULL,NULL,NULL,1798277113261,NULL);
INSERT INTO "events" VALUES(16,1,'EXECUTION_STARTED','{"workflow":"conformance","code_version":"0","queue":"queue-6c44677a7ce2","input":null,"parent":null,"cancel":false}',NULL,0,1,NULL,NULL,'key-2a1f9fbe3ce3','3b54c56b6155b807a5e4c12c0071fd5950d45198184bd4d546ef9151e229183a',NULL,1798277113268,NULL);
CREATE TABLE grants (
    head  INTEGER NOT NULL,
    token INTEGER NOT NULL,
    rule  TEXT    NOT NULL,
    owner TEXT,
    at    INTEGER NOT NULL,
    PRIMARY KEY (head, token)
) STRICT, WITHOUT ROWID;
INSERT INTO "grants" VALUES(3,4294967297,'claim','owner-bab9313e043e',1798277112943);
INSERT INTO "grants" VALUES(4,4294967297,'claim','owner-e08c5fcfa3c6',1798277113013);
INSERT INTO "grants" VALUES(6,4294967297,'claim','owner-7e6377ff7b0e',1798277113060);
INSERT INTO "grants" VALUES(7,4294967297,'claim','owner-0812c95c3303',1798277113095);
INSERT INTO "grants" VALUES(8,4294967297,'claim','owner-8c8501e010f5',1798277113128);
INSERT INTO "grants" VALUES(9,4294967297,'claim','owner-0d518f9c5546',1798277113147);
INSERT INTO "grants" VALUES(10,4294967297,'claim','owner-b05cfff5c5ba',1798277113169);
INSERT INTO "grants" VALUES(11,4294967297,'claim','owner-8cbe3d4ffac5',1798277113195);
INSERT INTO "grants" VALUES(13,4294967297,'claim','owner-736139f8c27c',1798277113243);
INSERT INTO "grants" VALUES(16,4294967297,'claim','owner-e361ed1e8b49',1798277113271);
INSERT INTO "grants" VALUES(16,4294967298,'claim','owner-3d2fa77bc38c',1798277113284);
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
INSERT INTO "heads" VALUES(1,'conformance','dump-e3544867fe26',7558581250806033410,7558581250806033410,1,0,0,NULL,NULL,NULL,'pending',1,NULL,NULL,NULL,NULL,0,'conformance','0','queue-6c44677a7ce2',NULL,NULL,NULL,NULL,NULL,7558581250806033410,NULL,NULL,NULL,0,NULL,116,1798277112888,1798277112888,NULL,NULL,NULL,NULL,4,NULL,0,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL);
INSERT INTO "heads" VALUES(2,'conformance','dump-f3be69512b7e',4495126572983944603,4495126572983944603,1,1,0,NULL,NULL,NULL,'pending',1,NULL,NULL,NULL,NULL,0,'conformance','0',NULL,NULL,1798280712905,NULL,NULL,NULL,4495126572983944603,NULL,NULL,NULL,0,NULL,100,1798277112905,1798277112905,NULL,NULL,NULL,NULL,4,NULL,0,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL);
INSERT INTO "heads" VALUES(3,'conformance','dump-02d8a3fb2533',7018319098019048758,7018319098019048758,1,0,4294967297,'3d6997f3c1b23c17453bc090784a3540602d5c1240443bbbe3376bb0aa0877b9',NULL,1798277172943,'parked',5,NULL,5,'[{"id":"open","child":{"key":"open"}},{"id":"mail","message":{"name":"mail","key":"k"}}]',NULL,0,'conformance','0','queue-6c44677a7ce2',NULL,NULL,NULL,NULL,NULL,7018319098019048758,NULL,NULL,NULL,0,NULL,710,1798277112935,1798277113032,NULL,NULL,NULL,NULL,4,NULL,0,NULL,NULL,60000,NULL,NULL,NULL,NULL,NULL,NULL,NULL);
INSERT INTO "heads" VALUES(4,'conformance','dump-02d8a3fb2533~cjjp6tw5xqmo4foed5m3vquibcj',3631694370880254304,3631694370880254304,1,0,4294967297,NULL,NULL,NULL,'completed',2,NULL,NULL,NULL,NULL,0,'conformance','0','queue-6c44677a7ce2',NULL,NULL,3,7018319098019048758,'done',7018319098019048758,NULL,NULL,NULL,0,NULL,233,1798277112989,1798277113025,1798277113025,'completed','fa6e5718bd5d9417beaa3c279f83459c1c26d04df67ecbcdd5a0083389af72ab',NULL,4,NULL,0,NULL,NULL,60000,NULL,NULL,NULL,NULL,NULL,NULL,NULL);
INSERT INTO "heads" VALUES(5,'conformance','dump-02d8a3fb2533~czltmnx6mmcut23sjbehvgw4bm5',6064800810828968357,6064800810828968357,1,0,0,NULL,NULL,NULL,'pending',1,NULL,NULL,NULL,NULL,0,'conformance','0','queue-6c44677a7ce2',NULL,NULL,3,7018319098019048758,'open',7018319098019048758,NULL,NULL,NULL,0,NULL,223,1798277113000,1798277113000,NULL,NULL,NULL,NULL,4,NULL,0,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL);
INSERT INTO "heads" VALUES(6,'conformance','dump-636dbd25bbfd',6577799628084562001,6577799628084562001,1,0,4294967298,NULL,NULL,NULL,'running',4,NULL,NULL,NULL,NULL,0,'conformance','0','queue-6c44677a7ce2',NULL,NULL,NULL,NULL,NULL,6577799628084562001,NULL,NULL,NULL,0,NULL,347,1798277113047,1798277113075,NULL,NULL,NULL,NULL,4,NULL,0,NULL,NULL,60000,NULL,NULL,NULL,NULL,NULL,NULL,NULL);
INSERT INTO "heads" VALUES(7,'conformance','dump-82fdfd955caf',17814529022535799,17814529022535799,1,0,4294967298,NULL,NULL,NULL,'running',4,NULL,NULL,NULL,NULL,0,'conformance','0','queue-6c44677a7ce2',NULL,NULL,NULL,NULL,NULL,17814529022535799,1798277113108,3,1798277713108,0,NULL,284,1798277113089,1798277113108,NULL,NULL,NULL,NULL,4,NULL,0,NULL,NULL,60000,NULL,NULL,NULL,NULL,NULL,NULL,NULL);
INSERT INTO "heads" VALUES(8,'conformance','dump-3f6951cefd2a',4213940388959286547,4213940388959286547,1,0,4294967297,NULL,NULL,NULL,'completed',2,NULL,NULL,NULL,NULL,0,'conformance','0','queue-6c44677a7ce2',NULL,NULL,NULL,NULL,NULL,4213940388959286547,NULL,NULL,NULL,0,NULL,120,1798277113121,1798277113133,1798277113133,'completed','74234e98afe7498fb5daf1f36ac2d78acc339464f950703b8c019892f982b90b',NULL,4,NULL,0,NULL,NULL,60000,NULL,NULL,NULL,NULL,NULL,NULL,NULL);
INSERT INTO "heads" VALUES(9,'conformance','dump-aae47aebbcab',591238117445125390,591238117445125390,1,0,4294967297,NULL,NULL,NULL,'failed',2,NULL,NULL,NULL,NULL,0,'conformance','0','queue-6c44677a7ce2',NULL,NULL,NULL,NULL,NULL,591238117445125390,NULL,NULL,NULL,0,NULL,120,1798277113135,1798277113156,1798277113156,'failed','74234e98afe7498fb5daf1f36ac2d78acc339464f950703b8c019892f982b90b',NULL,4,NULL,0,NULL,NULL,60000,NULL,NULL,NULL,NULL,NULL,NULL,NULL);
INSERT INTO "heads" VALUES(10,'conformance','dump-b401ba932f73',5184194948016312695,5184194948016312695,1,0,4294967297,NULL,NULL,NULL,'cancelled',3,NULL,NULL,NULL,NULL,0,'conformance','0','queue-6c44677a7ce2',NULL,NULL,NULL,NULL,NULL,5184194948016312695,1798277113171,2,NULL,0,NULL,190,1798277113158,1798277113181,1798277113181,'cancelled','a723364d1fcd892c771c8d912aed4007e60b5995ed3239220993916027c3b112',NULL,4,NULL,0,NULL,NULL,60000,NULL,NULL,NULL,NULL,NULL,NULL,NULL);
INSERT INTO "heads" VALUES(11,'conformance','dump-4d6c071b3877',8480106697778728508,8480106697778728508,1,0,4294967297,NULL,NULL,NULL,'completed',2,NULL,NULL,NULL,NULL,0,'conformance','0','queue-6c44677a7ce2',NULL,NULL,NULL,NULL,NULL,8480106697778728508,NULL,NULL,NULL,0,NULL,120,1798277113192,1798277113205,1798277113205,'completed','74234e98afe7498fb5daf1f36ac2d78acc339464f950703b8c019892f982b90b',NULL,4,NULL,0,NULL,NULL,60000,NULL,NULL,NULL,NULL,NULL,NULL,NULL);
INSERT INTO "heads" VALUES(12,'conformance','dump-64d6fdad7b6e',4174738276713661933,4174738276713661933,1,0,4294967297,NULL,NULL,NULL,'deleted',2,NULL,NULL,NULL,NULL,0,'conformance','0','queue-6c44677a7ce2',NULL,NULL,NULL,NULL,NULL,4174738276713661933,NULL,NULL,NULL,0,NULL,0,1798277113217,1798277113230,1798277113228,'completed','74234e98afe7498fb5daf1f36ac2d78acc339464f950703b8c019892f982b90b',NULL,4,NULL,0,NULL,NULL,60000,NULL,NULL,NULL,NULL,'a request of a client',NULL,NULL);
INSERT INTO "heads" VALUES(13,'conformance','dump-f2fae3bf44d8~1738463107821643909',1738463107821643909,1738463107821643909,1,0,4294967297,NULL,NULL,NULL,'continued',3,NULL,NULL,NULL,NULL,0,'conformance','0','queue-6c44677a7ce2',NULL,NULL,NULL,NULL,NULL,1738463107821643909,NULL,NULL,NULL,0,NULL,414,1798277113241,1798277113261,1798277113261,'continued','bfa0be1eb9685cec7b877fb305d84f718c556b86e7892efa3e94620d246012e4',NULL,4,NULL,0,NULL,NULL,60000,NULL,NULL,NULL,NULL,NULL,NULL,NULL);
INSERT INTO "heads" VALUES(14,'conformance','dump-f2fae3bf44d8~cv22czx626m4g36a43jzb5xfm4v',5746486115276303446,5746486115276303446,1,0,0,NULL,NULL,NULL,'pending',1,NULL,NULL,NULL,NULL,0,'conformance','0','queue-6c44677a7ce2',NULL,NULL,13,1738463107821643909,'kept',1738463107821643909,NULL,NULL,NULL,0,NULL,223,1798277113247,1798277113247,NULL,NULL,NULL,NULL,4,NULL,0,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL);
INSERT INTO "heads" VALUES(15,'conformance','dump-f2fae3bf44d8',6503886576518264266,1738463107821643909,2,0,4294967297,NULL,NULL,NULL,'pending',1,NULL,NULL,NULL,NULL,0,'conformance','0','queue-6c44677a7ce2',NULL,NULL,NULL,NULL,NULL,1738463107821643909,NULL,NULL,NULL,0,NULL,116,1798277113261,1798277113261,NULL,NULL,NULL,NULL,4,NULL,0,NULL,NULL,60000,NULL,NULL,NULL,NULL,NULL,NULL,NULL);
INSERT INTO "heads" VALUES(16,'conformance','dump-c929d28ed8de',648682350372526584,648682350372526584,1,0,4294967298,'ae10b58750f030534a031c519c0378ff57b220beebe6502739092758c547fd2d','owner-3d2fa77bc38c',1798277173284,'running',1,NULL,NULL,NULL,NULL,0,'conformance','0','queue-6c44677a7ce2',NULL,NULL,NULL,NULL,NULL,648682350372526584,NULL,NULL,NULL,1,NULL,116,1798277113268,1798277113271,NULL,NULL,NULL,NULL,4,NULL,0,NULL,NULL,60000,NULL,NULL,NULL,NULL,NULL,NULL,NULL);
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
INSERT INTO "inbox" VALUES(3,'message-3f9995c1a0c3',1,'mail','other','{"x":1}',NULL,1798277113041,0,NULL,NULL,'{"x":"Decimal"}',NULL,NULL,NULL);
INSERT INTO "inbox" VALUES(6,'message-01e2744e0782',1,'mail',NULL,'{"text":"é\\u0000"}',NULL,1798277113075,1,3,1798277113075,NULL,NULL,NULL,NULL);
INSERT INTO "inbox" VALUES(15,'message-8416355901ef',1,'mail',NULL,'null',NULL,1798277113252,0,NULL,NULL,NULL,NULL,NULL,NULL);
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
INSERT INTO "leader_leases" VALUES('dumped','somebody',1,1798277114298,NULL,1000);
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
INSERT INTO "nodes" VALUES('timers.old','timers','0.1.0','["redrives"]',1798277113303);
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
INSERT INTO "outbox" VALUES(1,1,'loom.notify-resume.v1','conformance/dump-e3544867fe26','{"namespace":"conformance","execution":"dump-e3544867fe26","incarnation":"7558581250806033410","queue":"queue-6c44677a7ce2","workflow":"conformance","reason":"started","sequence":1}',NULL,1798277112888,0,NULL);
INSERT INTO "outbox" VALUES(2,3,'loom.notify-resume.v1','conformance/dump-02d8a3fb2533','{"namespace":"conformance","execution":"dump-02d8a3fb2533","incarnation":"7018319098019048758","queue":"queue-6c44677a7ce2","workflow":"conformance","reason":"started","sequence":1}',NULL,1798277112935,0,NULL);
INSERT INTO "outbox" VALUES(3,4,'loom.notify-resume.v1','conformance/dump-02d8a3fb2533~cjjp6tw5xqmo4foed5m3vquibcj','{"namespace":"conformance","execution":"dump-02d8a3fb2533~cjjp6tw5xqmo4foed5m3vquibcj","incarnation":"3631694370880254304","queue":"queue-6c44677a7ce2","workflow":"conformance","reason":"started","sequence":1}',NULL,1798277112989,0,NULL);
INSERT INTO "outbox" VALUES(4,5,'loom.notify-resume.v1','conformance/dump-02d8a3fb2533~czltmnx6mmcut23sjbehvgw4bm5','{"namespace":"conformance","execution":"dump-02d8a3fb2533~czltmnx6mmcut23sjbehvgw4bm5","incarnation":"6064800810828968357","queue":"queue-6c44677a7ce2","workflow":"conformance","reason":"started","sequence":1}',NULL,1798277113000,0,NULL);
INSERT INTO "outbox" VALUES(5,4,'loom.child-done.v1','conformance/dump-02d8a3fb2533','{"namespace":"conformance","parent":"dump-02d8a3fb2533","parent_incarnation":"7018319098019048758","child_key":"done","child":"dump-02d8a3fb2533~cjjp6tw5xqmo4foed5m3vquibcj","child_incarnation":"3631694370880254304","status":"completed","sequence":2}',NULL,1798277113025,0,NULL);
INSERT INTO "outbox" VALUES(6,3,'loom.execution-parked.v1','conformance/dump-02d8a3fb2533','{"namespace":"conformance","execution":"dump-02d8a3fb2533","incarnation":"7018319098019048758","park_seq":5,"wait_kinds":["child","message"]}',NULL,1798277113032,0,NULL);
INSERT INTO "outbox" VALUES(7,6,'loom.notify-resume.v1','conformance/dump-636dbd25bbfd','{"namespace":"conformance","execution":"dump-636dbd25bbfd","incarnation":"6577799628084562001","queue":"queue-6c44677a7ce2","workflow":"conformance","reason":"started","sequence":1}',NULL,1798277113047,0,NULL);
INSERT INTO "outbox" VALUES(8,6,'loom.execution-parked.v1','conformance/dump-636dbd25bbfd','{"namespace":"conformance","execution":"dump-636dbd25bbfd","incarnation":"6577799628084562001","park_seq":2,"wait_kinds":["message"]}',NULL,1798277113065,0,NULL);
INSERT INTO "outbox" VALUES(9,6,'loom.notify-resume.v1','conformance/dump-636dbd25bbfd','{"namespace":"conformance","execution":"dump-636dbd25bbfd","incarnation":"6577799628084562001","queue":"queue-6c44677a7ce2","workflow":"conformance","reason":"send","sequence":4}',NULL,1798277113075,0,NULL);
INSERT INTO "outbox" VALUES(10,7,'loom.notify-resume.v1','conformance/dump-82fdfd955caf','{"namespace":"conformance","execution":"dump-82fdfd955caf","incarnation":"17814529022535799","queue":"queue-6c44677a7ce2","workflow":"conformance","reason":"started","sequence":1}',NULL,1798277113089,0,NULL);
INSERT INTO "outbox" VALUES(11,7,'loom.execution-parked.v1','conformance/dump-82fdfd955caf','{"namespace":"conformance","execution":"dump-82fdfd955caf","incarnation":"17814529022535799","park_seq":2,"wait_kinds":["timer"]}',NULL,1798277113097,0,NULL);
INSERT INTO "outbox" VALUES(12,7,'loom.execution-parked.v1','conformance/dump-82fdfd955caf','{"namespace":"conformance","execution":"dump-82fdfd955caf","incarnation":"17814529022535799","park_seq":2,"wait_kinds":[]}',NULL,1798277113108,0,NULL);
INSERT INTO "outbox" VALUES(13,7,'loom.notify-resume.v1','conformance/dump-82fdfd955caf','{"namespace":"conformance","execution":"dump-82fdfd955caf","incarnation":"17814529022535799","queue":"queue-6c44677a7ce2","workflow":"conformance","reason":"cancel","sequence":4}',NULL,1798277113108,0,NULL);
INSERT INTO "outbox" VALUES(14,8,'loom.notify-resume.v1','conformance/dump-3f6951cefd2a','{"namespace":"conformance","execution":"dump-3f6951cefd2a","incarnation":"4213940388959286547","queue":"queue-6c44677a7ce2","workflow":"conformance","reason":"started","sequence":1}',NULL,1798277113121,0,NULL);
INSERT INTO "outbox" VALUES(15,9,'loom.notify-resume.v1','conformance/dump-aae47aebbcab','{"namespace":"conformance","execution":"dump-aae47aebbcab","incarnation":"591238117445125390","queue":"queue-6c44677a7ce2","workflow":"conformance","reason":"started","sequence":1}',NULL,1798277113135,0,NULL);
INSERT INTO "outbox" VALUES(16,10,'loom.notify-resume.v1','conformance/dump-b401ba932f73','{"namespace":"conformance","execution":"dump-b401ba932f73","incarnation":"5184194948016312695","queue":"queue-6c44677a7ce2","workflow":"conformance","reason":"started","sequence":1}',NULL,1798277113158,0,NULL);
INSERT INTO "outbox" VALUES(17,10,'loom.notify-resume.v1','conformance/dump-b401ba932f73','{"namespace":"conformance","execution":"dump-b401ba932f73","incarnation":"5184194948016312695","queue":null,"workflow":"conformance","reason":"cancel","sequence":2}',NULL,1798277113171,0,NULL);
INSERT INTO "outbox" VALUES(18,11,'loom.notify-resume.v1','conformance/dump-4d6c071b3877','{"namespace":"conformance","execution":"dump-4d6c071b3877","incarnation":"8480106697778728508","queue":"queue-6c44677a7ce2","workflow":"conformance","reason":"started","sequence":1}',NULL,1798277113192,0,NULL);
INSERT INTO "outbox" VALUES(19,12,'loom.notify-resume.v1','conformance/dump-64d6fdad7b6e','{"namespace":"conformance","execution":"dump-64d6fdad7b6e","incarnation":"4174738276713661933","queue":"queue-6c44677a7ce2","workflow":"conformance","reason":"started","sequence":1}',NULL,1798277113217,0,NULL);
INSERT INTO "outbox" VALUES(20,13,'loom.notify-resume.v1','conformance/dump-f2fae3bf44d8','{"namespace":"conformance","execution":"dump-f2fae3bf44d8","incarnation":"1738463107821643909","queue":"queue-6c44677a7ce2","workflow":"conformance","reason":"started","sequence":1}',NULL,1798277113241,0,NULL);
INSERT INTO "outbox" VALUES(21,14,'loom.notify-resume.v1','conformance/dump-f2fae3bf44d8~cv22czx626m4g36a43jzb5xfm4v','{"namespace":"conformance","execution":"dump-f2fae3bf44d8~cv22czx626m4g36a43jzb5xfm4v","incarnation":"5746486115276303446","queue":"queue-6c44677a7ce2","workflow":"conformance","reason":"started","sequence":1}',NULL,1798277113247,0,NULL);
INSERT INTO "outbox" VALUES(22,13,'loom.notify-resume.v1','conformance/dump-f2fae3bf44d8','{"namespace":"conformance","execution":"dump-f2fae3bf44d8","incarnation":"1738463107821643909","queue":null,"workflow":"conformance","reason":"send","sequence":2}',NULL,1798277113252,0,NULL);
INSERT INTO "outbox" VALUES(23,15,'loom.notify-resume.v1','conformance/dump-f2fae3bf44d8','{"namespace":"conformance","execution":"dump-f2fae3bf44d8","incarnation":"6503886576518264266","queue":"queue-6c44677a7ce2","workflow":"conformance","reason":"continued","sequence":1}',NULL,1798277113261,0,NULL);
INSERT INTO "outbox" VALUES(24,16,'loom.notify-resume.v1','conformance/dump-c929d28ed8de','{"namespace":"conformance","execution":"dump-c929d28ed8de","incarnation":"648682350372526584","queue":"queue-6c44677a7ce2","workflow":"conformance","reason":"started","sequence":1}',NULL,1798277113268,0,NULL);
INSERT INTO "outbox" VALUES(25,16,'loom.notify-resume.v1','conformance/dump-c929d28ed8de','{"namespace":"conformance","execution":"dump-c929d28ed8de","incarnation":"648682350372526584","queue":"queue-6c44677a7ce2","workflow":"conformance","reason":"released","sequence":1}',NULL,1798277113273,0,NULL);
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
INSERT INTO "polls" VALUES('dumped','q','conformance@0','worker',1798277113297,NULL,NULL);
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
INSERT INTO "refusals" VALUES(16,4294967297,'events','stale',4294967298,1,1798277113294,1798277113294);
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
INSERT INTO "versions" VALUES('dumped','q','conformance','0',1798277113297);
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
