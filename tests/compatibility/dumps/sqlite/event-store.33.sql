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
INSERT INTO "approvals" VALUES(1,21,'conformance','dump-6bd6a31595e6',3033296351693999633,3033296351693999633,'conformance','refund','null','{}','[]',NULL,'open',1798678646323,NULL,NULL,NULL,NULL,NULL);
CREATE TABLE audit_cursors (
    lane TEXT PRIMARY KEY,
    head INTEGER NOT NULL -- the last one that the continuous audit has visited
) STRICT, WITHOUT ROWID;
INSERT INTO "audit_cursors" VALUES('all',2);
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
INSERT INTO "audits" VALUES(1,1,6563727059328997820,1,1,'3f40e2a191b47756d73d5f54b792fc5e409ebcb51e5e057fee2f535ea0813b7f','{"port_version":16,"fold":{"last_seq":1},"digest":"3f40e2a191b47756d73d5f54b792fc5e409ebcb51e5e057fee2f535ea0813b7f","size":116,"workflow":"conformance"}',NULL,NULL,NULL);
INSERT INTO "audits" VALUES(2,1,5213566371914819962,1,1,'d959a7b69f0752cfba01751871a07a7b03c9427df26c9fb2c5c3e9970dfefef2','{"port_version":16,"fold":{"last_seq":1},"digest":"d959a7b69f0752cfba01751871a07a7b03c9427df26c9fb2c5c3e9970dfefef2","size":100,"workflow":"conformance"}',NULL,NULL,NULL);
INSERT INTO "audits" VALUES(22,1,7219363758137700554,1,2,'40ad5a0da6a904cbb0bbb9a2eb5fa96486f2c268147c715a813dcdcce3234a97','{"port_version":16,"fold":{"status":"parked","last_seq":2,"park_seq":2,"greatest_fence":"4294967297"},"digest":"40ad5a0da6a904cbb0bbb9a2eb5fa96486f2c268147c715a813dcdcce3234a97","size":215,"has_begun":true,"workflow":"conformance"}','[{"id":"timer","timer":{"wake_at":1798678646320,"delay_ms":null}}]',NULL,NULL);
CREATE TABLE blobs (
    head   INTEGER NOT NULL,
    ref    TEXT    NOT NULL,
    fence  INTEGER NOT NULL, -- the token of the last writer
    digest TEXT    NOT NULL,
    bytes  BLOB    NOT NULL,
    PRIMARY KEY (head, ref)
) STRICT;
INSERT INTO "blobs" VALUES(5,'turns/1',4294967297,'40aff2e9d2d8922e47afd4648e6967497158785fbd1da870e7110266bf944880',X'000102030405060708090A0B0C0D0E0F101112131415161718191A1B1C1D1E1F202122232425262728292A2B2C2D2E2F303132333435363738393A3B3C3D3E3F404142434445464748494A4B4C4D4E4F505152535455565758595A5B5C5D5E5F606162636465666768696A6B6C6D6E6F707172737475767778797A7B7C7D7E7F808182838485868788898A8B8C8D8E8F909192939495969798999A9B9C9D9E9FA0A1A2A3A4A5A6A7A8A9AAABACADAEAFB0B1B2B3B4B5B6B7B8B9BABBBCBDBEBFC0C1C2C3C4C5C6C7C8C9CACBCCCDCECFD0D1D2D3D4D5D6D7D8D9DADBDCDDDEDFE0E1E2E3E4E5E6E7E8E9EAEBECEDEEEFF0F1F2F3F4F5F6F7F8F9FAFBFCFDFEFF');
CREATE TABLE budget_waits (
    namespace   TEXT NOT NULL,
    budget_id   TEXT NOT NULL,
    incarnation INTEGER NOT NULL,
    raises      INTEGER NOT NULL,
    park_seq    INTEGER NOT NULL,
    amount      REAL NOT NULL,
    since       INTEGER NOT NULL,
    PRIMARY KEY (incarnation, budget_id, raises)
) STRICT;
INSERT INTO "budget_waits" VALUES('conformance','15b364346a007c1536b0f7fa721c80e3',4421185109925896593,0,2,5.0,1798678646356);
CREATE TABLE budgets (
    namespace    TEXT NOT NULL,
    id           TEXT NOT NULL,
    name         TEXT,
    key          TEXT,
    unit         TEXT NOT NULL,
    execution_id TEXT,
    declared     TEXT NOT NULL,
    override     TEXT,
    charged      TEXT NOT NULL,
    free         REAL NOT NULL, -- only to find waits: the kernel computes with the exact texts
    is_watched   INTEGER NOT NULL,
    root         INTEGER,
    check_at     INTEGER,
    PRIMARY KEY (namespace, id)
) STRICT;
INSERT INTO "budgets" VALUES('conformance','15b364346a007c1536b0f7fa721c80e3','budget-b515f59c0615','acme','usd',NULL,'10',NULL,'7.5',2.5,0,NULL,NULL);
CREATE TABLE clock (only INTEGER PRIMARY KEY CHECK (only = 1), seen_at INTEGER NOT NULL);
INSERT INTO "clock" VALUES(1,1798678646431);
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
INSERT INTO "descriptions" VALUES('dumped','q','conformance','0','Does nothing.',NULL,NULL);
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
    orphaned           INTEGER NOT NULL DEFAULT 0, types TEXT, awaited INTEGER, tally TEXT, -- the parent ended first, and the child must be ended too
    UNIQUE (parent_head, parent_incarnation, child_key)
) STRICT;
INSERT INTO "edges" VALUES(1,5,9159321361027304906,'done','conformance','dump-cbcd2473cfcc~cheeaql2sizvysh3bhn3bgec7w7',4803170682897563043,'completed','{"paid":3}','cancel','chain',0,NULL,'conformance@0','74234e98afe7498fb5daf1f36ac2d78acc339464f950703b8c019892f982b90b',0,0,NULL,0,NULL);
INSERT INTO "edges" VALUES(2,5,9159321361027304906,'open','conformance','dump-cbcd2473cfcc~ctyvdz4fm6b3z26tpbgxuxuo372',8979335989482119355,'open',NULL,'cancel','chain',0,NULL,'conformance@0','74234e98afe7498fb5daf1f36ac2d78acc339464f950703b8c019892f982b90b',0,0,NULL,0,NULL);
INSERT INTO "edges" VALUES(3,19,5747253731306604134,'kept','conformance','dump-b17cb65c30d1~cvlqgnwq3bn6q7u4u2xlz7ox5jr',3453851510002762772,'open',NULL,'cancel','chain',0,NULL,'conformance@0','74234e98afe7498fb5daf1f36ac2d78acc339464f950703b8c019892f982b90b',0,0,NULL,0,NULL);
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
INSERT INTO "events" VALUES(1,1,'EXECUTION_STARTED','{"workflow":"conformance","code_version":"0","queue":"queue-2b3dc0d0c644","input":null,"parent":null,"cancel":false}',NULL,0,1,NULL,NULL,'key-ef7bf95c6ace','b3396d0c3fc39d8acd6428867edaf08bc73192b8d8a58feabdf775934c1fc894',NULL,1798678646054,NULL);
INSERT INTO "events" VALUES(2,1,'EXECUTION_STARTED','{"workflow":"conformance","code_version":"0","queue":null,"input":null,"parent":null,"cancel":false}',NULL,0,1,NULL,NULL,'key-3a07d8497166','e5d9c4c9899dfec1c54ae7d187bb1b46dafa2e4aabddb287cd89adf0a4e4a4b1',NULL,1798678646103,NULL);
INSERT INTO "events" VALUES(3,1,'EXECUTION_STARTED','{"workflow":"conformance","code_version":"0","queue":"queue-1dd4f3851557","input":null,"parent":null,"cancel":false}',NULL,0,1,NULL,NULL,'key-7f1398b32158','d89978872bec11ec193a504db97cde6b3758138035b552bf8f217990b5e5533f',NULL,1798678646115,NULL);
INSERT INTO "events" VALUES(4,1,'EXECUTION_STARTED','{"workflow":"conformance","code_version":"0","queue":"queue-1dd4f3851557","input":null,"parent":null,"cancel":false}',NULL,0,1,NULL,NULL,'key-ed17090ac7fd','6810afa3a017acf15963f0afe182ec664d5d6f87e11540470475dbeef4fd4216',NULL,1798678646125,NULL);
INSERT INTO "events" VALUES(5,1,'EXECUTION_STARTED','{"workflow":"conformance","code_version":"0","queue":"queue-2b3dc0d0c644","input":null,"parent":null,"cancel":false}',NULL,0,1,NULL,NULL,'key-83777ce0cd06','4f4c37371c6fc86a9509400344298fba5f8d4d9268e741f1a7ff08ba8c1a7f49',NULL,1798678646130,NULL);
INSERT INTO "events" VALUES(5,2,'loaded','{"loom.value":"8dd8c429f56aeaccae1c540f78a366e07f80c0a73bb128291b6bca3ba349abc9","bytes":7}',NULL,4294967297,0,NULL,NULL,'key-75a3a1710067','abc7c74ddd82fcf07cf19da2fd4dd36975472cfe2519119c544849239e7a74d9',NULL,1798678646141,NULL);
INSERT INTO "events" VALUES(5,3,'CHILD_STARTED','{"key":"done","child":{"namespace":"conformance","execution_id":"dump-cbcd2473cfcc~cheeaql2sizvysh3bhn3bgec7w7","incarnation":"4803170682897563043"},"workflow":"conformance","attached":false}',NULL,4294967297,1,NULL,NULL,'key-845f50f4c2b0','862e86167303deb5d96ed2cb3e829531ba50b67f1a5a09a2a1bff3e5e4230108',NULL,1798678646144,NULL);
INSERT INTO "events" VALUES(5,4,'CHILD_STARTED','{"key":"open","child":{"namespace":"conformance","execution_id":"dump-cbcd2473cfcc~ctyvdz4fm6b3z26tpbgxuxuo372","incarnation":"8979335989482119355"},"workflow":"conformance","attached":false}',NULL,4294967297,1,NULL,NULL,'key-b93e7bb6d1a9','5786b5f985470b4fc99ac845c522eb16fe0163e888a4e208b6bec6207c717720',NULL,1798678646151,NULL);
INSERT INTO "events" VALUES(5,5,'EXECUTION_SUSPENDED','{"waits":[{"id":"open","child":{"key":"open"}},{"id":"mail","message":{"name":"mail","key":"k"}}],"seen_cancel_seq":null}',NULL,4294967297,1,NULL,NULL,'key-bf0b346cea5e','ec165b6fe7d09ce20cdb6a340563a3f01f454f3b64048253782e4efe6235a814',NULL,1798678646156,NULL);
INSERT INTO "events" VALUES(6,1,'EXECUTION_STARTED','{"workflow":"conformance","code_version":"0","queue":"queue-2b3dc0d0c644","input":null,"parent":{"namespace":"conformance","execution_id":"dump-cbcd2473cfcc","incarnation":"9159321361027304906","key":"done"},"cancel":false}',NULL,0,1,NULL,NULL,NULL,NULL,NULL,1798678646144,NULL);
INSERT INTO "events" VALUES(6,2,'EXECUTION_COMPLETED','{"paid":3}',NULL,4294967297,1,NULL,NULL,'key-5766b20a81ec','96ef0043b2b0f6e59ebaf6a78948a8edee8df2a7a887ba53cc68ef1ca45afb49',NULL,1798678646154,NULL);
INSERT INTO "events" VALUES(7,1,'EXECUTION_STARTED','{"workflow":"conformance","code_version":"0","queue":"queue-2b3dc0d0c644","input":null,"parent":{"namespace":"conformance","execution_id":"dump-cbcd2473cfcc","incarnation":"9159321361027304906","key":"open"},"cancel":false}',NULL,0,1,NULL,NULL,NULL,NULL,NULL,1798678646151,NULL);
INSERT INTO "events" VALUES(8,1,'EXECUTION_STARTED','{"workflow":"conformance","code_version":"0","queue":"queue-2b3dc0d0c644","input":null,"parent":null,"cancel":false}',NULL,0,1,NULL,NULL,'key-dad1ac134195','b143f99086c60274b367f34c314747895fc5ab2bfcf3cfd0af9fe365ffe3004f',NULL,1798678646160,NULL);
INSERT INTO "events" VALUES(8,2,'EXECUTION_SUSPENDED','{"waits":[{"id":"mail","message":{"name":"mail","key":null}}],"seen_cancel_seq":null}',NULL,4294967297,1,NULL,NULL,'key-34d488c99c6e','115edefd6f7a1b9ed069767a7d446cbccd2c507cda0a90dcc57eb9057c2dfe53',NULL,1798678646164,NULL);
INSERT INTO "events" VALUES(8,3,'MESSAGE_CONSUMED','{"message_id":"message-cf79acae4a35","name":"mail","key":null,"payload":{"text":"é\\u0000"},"wait":"mail"}',NULL,4294967298,1,NULL,NULL,NULL,NULL,NULL,1798678646167,NULL);
INSERT INTO "events" VALUES(8,4,'EXECUTION_RESUMED','{"wait":"mail","keys":null,"by":"send"}',NULL,4294967298,1,NULL,2,NULL,NULL,NULL,1798678646167,NULL);
INSERT INTO "events" VALUES(9,1,'EXECUTION_STARTED','{"workflow":"conformance","code_version":"0","queue":"queue-2b3dc0d0c644","input":null,"parent":null,"cancel":false}',NULL,0,1,NULL,NULL,'key-177e5f7403d1','7d29a3e35ef3a15603ff992bc063af0e931f37a8795980d38a5fa3fba5934953',NULL,1798678646170,NULL);
INSERT INTO "events" VALUES(9,2,'EXECUTION_SUSPENDED','{"waits":[{"id":"timer","timer":{"wake_at":1798682246173,"delay_ms":null}}],"seen_cancel_seq":null}',NULL,4294967297,1,NULL,NULL,'key-4d16a16ca83d','977d5edb38d76099203eade60ffdba9d33e7c289607a68cc36f6e3caf7473914',NULL,1798678646173,NULL);
INSERT INTO "events" VALUES(9,3,'EXECUTION_CANCEL_REQUESTED','{"by":"request","reason":null}',NULL,4294967297,1,NULL,NULL,NULL,NULL,NULL,1798678646174,NULL);
INSERT INTO "events" VALUES(9,4,'EXECUTION_RESUMED','{"wait":null,"keys":null,"by":"cancel"}',NULL,4294967298,1,NULL,2,NULL,NULL,NULL,1798678646174,NULL);
INSERT INTO "events" VALUES(10,1,'EXECUTION_STARTED','{"workflow":"conformance","code_version":"0","queue":"queue-2b3dc0d0c644","input":null,"parent":null,"cancel":false}',NULL,0,1,NULL,NULL,'key-c3f9163034c5','48f27f8804cf0119ee97e94339096dce946924de1adfaa9c1061dcb2f6227b1c',NULL,1798678646179,NULL);
INSERT INTO "events" VALUES(10,2,'EXECUTION_COMPLETED','null',NULL,4294967297,1,NULL,NULL,'key-9b2fbbb10c94','8e5cb52e9bbbd0377ff7363c8d8f75bd68cc211942d286b608d1d09ebcdd4489',NULL,1798678646181,NULL);
INSERT INTO "events" VALUES(11,1,'EXECUTION_STARTED','{"workflow":"conformance","code_version":"0","queue":"queue-2b3dc0d0c644","input":null,"parent":null,"cancel":false}',NULL,0,1,NULL,NULL,'key-64373a8fb04d','e526c4b707d772e1d5e8f612f9cf6f4f4e1686d0e5538767b190e6b0dfe59117',NULL,1798678646183,NULL);
INSERT INTO "events" VALUES(11,2,'EXECUTION_FAILED','null',NULL,4294967297,1,NULL,NULL,'key-29107dcba834','f410a02fab8b660e03e9dc76bcd2ce24f56db8de7381fa064ef9d81c46f96fac',NULL,1798678646188,NULL);
INSERT INTO "events" VALUES(12,1,'EXECUTION_STARTED','{"workflow":"conformance","code_version":"0","queue":"queue-2b3dc0d0c644","input":null,"parent":null,"cancel":false}',NULL,0,1,NULL,NULL,'key-18fbbf162ff8','2b7f952a84e4ed4a32a41e31194848b56d38618d8d9c934f575f3dbfdd7484d4',NULL,1798678646189,NULL);
INSERT INTO "events" VALUES(12,2,'EXECUTION_CANCEL_REQUESTED','{"by":"request","reason":null}',NULL,4294967297,1,NULL,NULL,NULL,NULL,NULL,1798678646195,NULL);
INSERT INTO "events" VALUES(12,3,'EXECUTION_CANCELLED','{"by":"request","reason":null,"detail":null}',NULL,4294967297,1,NULL,NULL,'key-4951514f0d40','2be657abe83ee39b09383a2b4fd59e26b42df013d24e7e9ec06c2fb5a36dcac6',NULL,1798678646196,NULL);
INSERT INTO "events" VALUES(13,1,'EXECUTION_STARTED','{"workflow":"conformance","code_version":"0","queue":"queue-2b3dc0d0c644","input":null,"parent":null,"cancel":false}',NULL,0,1,NULL,NULL,'key-5f73940f1c35','35f94f08d5ddb4b5ba2484a409360eb3bd25e038944fef91d7a46de4615edce7',NULL,1798678646198,NULL);
INSERT INTO "events" VALUES(13,2,'EXECUTION_COMPLETED','null',NULL,4294967297,1,NULL,NULL,'key-1aa18e31bd50','a15aaa9091ab2731eca82d2488a51aefedd03e23d35c0bef406478e2238b2fa4',NULL,1798678646204,NULL);
INSERT INTO "events" VALUES(15,1,'EXECUTION_STARTED','{"workflow":"conformance","code_version":"0","queue":"serial","input":null,"parent":null,"cancel":false}',NULL,0,1,NULL,NULL,'first','ee372e06c32c0af7a66b5aa436711fc1c8eb383035e553a7a907f32c37ffe062',NULL,1798678646219,NULL);
INSERT INTO "events" VALUES(15,2,'EXECUTION_CANCELLED','{"by":"request","reason":"a later start has replaced it","detail":null}',NULL,0,1,NULL,NULL,NULL,NULL,NULL,1798678646220,NULL);
INSERT INTO "events" VALUES(16,1,'EXECUTION_STARTED','{"workflow":"conformance","code_version":"0","queue":"serial","input":null,"parent":null,"cancel":false}',NULL,0,1,NULL,NULL,'replacement','ee372e06c32c0af7a66b5aa436711fc1c8eb383035e553a7a907f32c37ffe062',NULL,1798678646220,NULL);
INSERT INTO "events" VALUES(17,1,'EXECUTION_STARTED','{"workflow":"conformance","code_version":"0","queue":"queue-2b3dc0d0c644","input":null,"parent":null,"cancel":false}',NULL,0,1,NULL,NULL,'key-851ab07bb381','4e77fca638ee574974259c492a7d1fb1ad39168009d232c6b938dd5ce2e1d048',NULL,1798678646235,NULL);
INSERT INTO "events" VALUES(17,2,'CHILD_STARTED','{"key":"kept","child":{"namespace":"conformance","execution_id":"dump-b17cb65c30d1~cvlqgnwq3bn6q7u4u2xlz7ox5jr","incarnation":"3453851510002762772"},"workflow":"conformance","attached":false}',NULL,4294967297,1,NULL,NULL,'key-329b55895263','a59d02d3f90492d93c4b35a2d6c91e051037e6396dd539ccc0aaf2883d5025c6',NULL,1798678646258,NULL);
INSERT INTO "events" VALUES(17,3,'MESSAGE_CONSUMED','{"message_id":"read","name":"mail","key":null,"payload":null,"wait":null}',NULL,4294967297,1,NULL,NULL,'key-b455547f42fe','79c2c2368f51d188253183ca783e54d0bf2ac1dc01208f3de817473b43ee0db7',NULL,1798678646275,NULL);
INSERT INTO "events" VALUES(17,4,'EXECUTION_CONTINUED','{"next":{"namespace":"conformance","execution_id":"dump-b17cb65c30d1","incarnation":"5747253731306604134"}}',NULL,4294967297,1,NULL,NULL,'key-7f1dc323b24e','f79d48b38a37299cc220a11be666700ec9daab5b3c4639cadc9a1176e7e0b823',NULL,1798678646277,NULL);
INSERT INTO "events" VALUES(18,1,'EXECUTION_STARTED','{"workflow":"conformance","code_version":"0","queue":"queue-2b3dc0d0c644","input":null,"parent":{"namespace":"conformance","execution_id":"dump-b17cb65c30d1","incarnation":"6423149853130632070","key":"kept"},"cancel":false}',NULL,0,1,NULL,NULL,NULL,NULL,NULL,1798678646258,NULL);
INSERT INTO "events" VALUES(19,1,'EXECUTION_STARTED','{"workflow":"conformance","code_version":"0","queue":"queue-2b3dc0d0c644","input":null,"parent":null,"cancel":false}',NULL,4294967297,1,NULL,NULL,'start of the chain key-851ab07bb381',NULL,NULL,1798678646277,NULL);
INSERT INTO "events" VALUES(20,1,'EXECUTION_STARTED','{"workflow":"conformance","code_version":"0","queue":"queue-2b3dc0d0c644","input":null,"parent":null,"cancel":false}',NULL,0,1,NULL,NULL,'key-0d63bd2fc89b','9d76509c71acf1d11c2df125fd9159c97380cad4531b45afa78817a72aa696c2',NULL,1798678646283,NULL);
INSERT INTO "events" VALUES(21,1,'EXECUTION_STARTED','{"workflow":"conformance","code_version":"0","queue":"queue-2b3dc0d0c644","input":null,"parent":null,"cancel":false}',NULL,0,1,NULL,NULL,'key-e0ebb7cf5a14','572c3691366f94782c8b2d29fcd8717e2964dc94d66bd097dba18ff687cb776f',NULL,1798678646311,NULL);
INSERT INTO "events" VALUES(21,2,'EXECUTION_APPROVAL_REQUESTED','{"key":"refund"}',NULL,4294967297,1,NULL,NULL,'key-8273bf1530ec','5bda7d784aa78663dfffcb1322fd736235532a539a536aa8a792179bc1ee3e6b',NULL,1798678646323,NULL);
INSERT INTO "events" VALUES(22,1,'EXECUTION_STARTED','{"workflow":"conformance","code_version":"0","queue":"queue-2b3dc0d0c644","input":null,"parent":null,"cancel":false}',NULL,0,1,NULL,NULL,'key-1b963bfbe526','4b112502f3314babbdd1f5afbc18537e848f1f421139a3a13f405dc6f4b0e9f2',NULL,1798678646314,NULL);
INSERT INTO "events" VALUES(22,2,'EXECUTION_SUSPENDED','{"waits":[{"id":"timer","timer":{"wake_at":1798678646320,"delay_ms":null}}],"seen_cancel_seq":null}',NULL,4294967297,1,NULL,NULL,'key-ec7c79966c2b','df0f3f449ad44b586f10cab0b529137b1ea2919a9303f48f2d87fac28318957d',NULL,1798678646320,NULL);
INSERT INTO "events" VALUES(23,1,'EXECUTION_STARTED','{"workflow":"conformance","code_version":"0","queue":"queue-2b3dc0d0c644","input":null,"parent":null,"cancel":false}',NULL,0,1,NULL,NULL,'key-30bccd3d3fbe','9599dc1115288d429a3de98e84d73e89c0feb6c1752a89abe612e601fb80b43d',NULL,1798678646330,NULL);
INSERT INTO "events" VALUES(23,2,'EXECUTION_SUSPENDED','{"waits":[{"id":"~budget 15b364346a007c1536b0f7fa721c80e3 5 wait","timer":{"wake_at":null,"delay_ms":null}}],"seen_cancel_seq":null}',NULL,4294967297,1,NULL,NULL,'key-3e2674f2389a','ff551219fe32a166d5e898d0adfc812f618fa2c39336c04af8097bbc5d5f1303',NULL,1798678646356,NULL);
INSERT INTO "events" VALUES(24,1,'EXECUTION_STARTED','{"workflow":"conformance","code_version":"0","queue":"q","input":null,"parent":null,"cancel":false,"schedule":{"name":"nightly","time":1798678646000,"offset_s":3600,"zone":"Europe/Berlin","rules":"VFppZjIAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAQAAAAEAAAAAAAAAVFppZjIAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAA8AAAABAAAABL/////b6Jh+P////+bDBdg/////5vV2vD/////nNmukP////+dpLWQ/////565kJD/////n4SXkP/////ICXGQ/////8znSxD/////zakXkP/////OokMQ/////8+SNBD/////0IIlEP/////RchYQ/////9G2lgD/////0li+gP/////SoU8Q/////9NjG5D/////1EsjkP/////VOdEg/////9Vn55D/////1ahzAP/////WKbQQ/////9csGhD/////2AmWEP/////ZAsGQ/////9npeBAAAAAAE01EEAAAAAAUM/qQAAAAABUj65AAAAAAFhPckAAAAAAXA82QAAAAABfzvpAAAAAAGOOvkAAAAAAZ06CQAAAAABrDkZAAAAAAG7y9EAAAAAAcrK4QAAAAAB2cnxAAAAAAHoyQEAAAAAAffIEQAAAAACBschAAAAAAIVxjEAAAAAAiTFQQAAAAACM8RRAAAAAAJCw2EAAAAAAlHCcQAAAAACYMGBAAAAAAJwVDkAAAAAAn9TSQAAAAACjlJZAAAAAAKdUWkAAAAAAqxQeQAAAAACu0+JAAAAAALKTpkAAAAAAtlNqQAAAAAC6Ey5AAAAAAL3S8kAAAAAAwZK2QAAAAADFd2RACAQIBAgECAQIBAgECAQMBAgECAQMBAgECAQIBAgECAQIBAgECAQIBAgECAQIBAgECAQIBAgECAQIBAgEAAAyIAAAAABwgAQQAAA4QAAkAACowAQ1MTVQAQ0VTVABDRVQAQ0VNVAAKQ0VULTFDRVNULE0zLjUuMCxNMTAuNS4wLzMK"}}',NULL,0,1,NULL,NULL,NULL,NULL,NULL,1798678646377,NULL);
CREATE TABLE firings (
    schedule     INTEGER NOT NULL, -- its incarnation
    number       INTEGER NOT NULL,
    time         INTEGER NOT NULL,
    last_time    INTEGER,
    at           INTEGER NOT NULL,
    cause        TEXT NOT NULL,
    outcome      TEXT NOT NULL,
    execution_id TEXT,
    found        TEXT,
    PRIMARY KEY (schedule, number)
) STRICT, WITHOUT ROWID;
INSERT INTO "firings" VALUES(8643075431914969645,1,1798678646000,NULL,1798678646377,'run','started','nightly~run-3a1234a4da22',NULL);
CREATE TABLE grants (
    head  INTEGER NOT NULL,
    token INTEGER NOT NULL,
    rule  TEXT    NOT NULL,
    owner TEXT,
    at    INTEGER NOT NULL,
    PRIMARY KEY (head, token)
) STRICT, WITHOUT ROWID;
INSERT INTO "grants" VALUES(5,4294967297,'claim','owner-023a4d19c8ab',1798678646132);
INSERT INTO "grants" VALUES(6,4294967297,'claim','owner-91ba359a0169',1798678646153);
INSERT INTO "grants" VALUES(8,4294967297,'claim','owner-75f800a190af',1798678646163);
INSERT INTO "grants" VALUES(9,4294967297,'claim','owner-2dd7162640e2',1798678646172);
INSERT INTO "grants" VALUES(10,4294967297,'claim','owner-a63fc3f66961',1798678646180);
INSERT INTO "grants" VALUES(11,4294967297,'claim','owner-914db062d09f',1798678646187);
INSERT INTO "grants" VALUES(12,4294967297,'claim','owner-6be1494fd486',1798678646191);
INSERT INTO "grants" VALUES(13,4294967297,'claim','owner-a8d01a71865d',1798678646203);
INSERT INTO "grants" VALUES(17,4294967297,'claim','owner-64a988053329',1798678646251);
INSERT INTO "grants" VALUES(20,4294967297,'claim','owner-b9405922f80c',1798678646286);
INSERT INTO "grants" VALUES(20,4294967298,'claim','owner-411ddc1b27b6',1798678646290);
INSERT INTO "grants" VALUES(21,4294967297,'claim','owner-b9c05bb9c002',1798678646313);
INSERT INTO "grants" VALUES(22,4294967297,'claim','owner-e4b6f9bb028d',1798678646318);
INSERT INTO "grants" VALUES(23,4294967297,'claim','owner-50f269ac3e2e',1798678646331);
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
    delay_ms            INTEGER, rules INTEGER, subject TEXT, postponed_until INTEGER, deletion TEXT, rerun_of TEXT, rerun_as INTEGER, "group" TEXT, priority INTEGER, shares_slot INTEGER, successor INTEGER, inbox_mark TEXT, budgets TEXT, debts TEXT, debt_list TEXT, skips_unawaited INTEGER, heir INTEGER, debt_kinds TEXT, item_tally TEXT,
    UNIQUE (namespace, execution_id)
) STRICT;
INSERT INTO "heads" VALUES(1,'conformance','dump-60bb15755895',6563727059328997820,6563727059328997820,1,0,0,NULL,NULL,NULL,'pending',1,NULL,NULL,NULL,NULL,0,'conformance','0','queue-2b3dc0d0c644',NULL,NULL,NULL,NULL,NULL,6563727059328997820,NULL,NULL,NULL,0,NULL,116,1798678646054,1798678646054,NULL,NULL,NULL,NULL,9,NULL,0,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL);
INSERT INTO "heads" VALUES(2,'conformance','dump-01f8d2effa8f',5213566371914819962,5213566371914819962,1,1,0,NULL,NULL,NULL,'pending',1,NULL,NULL,NULL,NULL,0,'conformance','0',NULL,NULL,1798682246103,NULL,NULL,NULL,5213566371914819962,NULL,NULL,NULL,0,NULL,100,1798678646103,1798678646103,NULL,NULL,NULL,NULL,9,NULL,0,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL);
INSERT INTO "heads" VALUES(3,'conformance','lanes-d9956cf29eba',2168300662405995716,2168300662405995716,1,0,0,NULL,NULL,NULL,'pending',1,NULL,NULL,NULL,NULL,0,'conformance','0','queue-1dd4f3851557',NULL,NULL,NULL,NULL,NULL,2168300662405995716,NULL,NULL,NULL,0,NULL,116,1798678646115,1798678646115,NULL,NULL,NULL,NULL,9,NULL,0,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,'acme',1,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL);
INSERT INTO "heads" VALUES(4,'conformance','lanes-99d5c19da54b',3798950235523836088,3798950235523836088,1,0,0,NULL,NULL,NULL,'pending',1,NULL,NULL,NULL,NULL,0,'conformance','0','queue-1dd4f3851557',NULL,NULL,NULL,NULL,NULL,3798950235523836088,NULL,NULL,NULL,0,NULL,116,1798678646125,1798678646125,NULL,NULL,NULL,NULL,9,NULL,0,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,'globex',NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL);
INSERT INTO "heads" VALUES(5,'conformance','dump-cbcd2473cfcc',9159321361027304906,9159321361027304906,1,0,4294967297,'19b1ffdcada956650b79837728601368da52e7bb09b8d89cc27159a866b3e34c',NULL,1798678706132,'parked',5,NULL,5,'[{"id":"open","child":{"key":"open"}},{"id":"mail","message":{"name":"mail","key":"k"}}]',NULL,0,'conformance','0','queue-2b3dc0d0c644',NULL,NULL,NULL,NULL,NULL,9159321361027304906,NULL,NULL,NULL,0,NULL,710,1798678646130,1798678646156,NULL,NULL,NULL,NULL,9,NULL,0,NULL,NULL,60000,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL);
INSERT INTO "heads" VALUES(6,'conformance','dump-cbcd2473cfcc~cheeaql2sizvysh3bhn3bgec7w7',4803170682897563043,4803170682897563043,1,0,4294967297,NULL,NULL,NULL,'completed',2,NULL,NULL,NULL,NULL,0,'conformance','0','queue-2b3dc0d0c644',NULL,NULL,5,9159321361027304906,'done',9159321361027304906,NULL,NULL,NULL,0,NULL,233,1798678646144,1798678646154,1798678646154,'completed','fa6e5718bd5d9417beaa3c279f83459c1c26d04df67ecbcdd5a0083389af72ab',NULL,9,NULL,0,NULL,NULL,60000,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL);
INSERT INTO "heads" VALUES(7,'conformance','dump-cbcd2473cfcc~ctyvdz4fm6b3z26tpbgxuxuo372',8979335989482119355,8979335989482119355,1,0,0,NULL,NULL,NULL,'pending',1,NULL,NULL,NULL,NULL,0,'conformance','0','queue-2b3dc0d0c644',NULL,NULL,5,9159321361027304906,'open',9159321361027304906,NULL,NULL,NULL,0,NULL,223,1798678646151,1798678646151,NULL,NULL,NULL,NULL,9,NULL,0,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL);
INSERT INTO "heads" VALUES(8,'conformance','dump-fe25a683940d',7242117605292716537,7242117605292716537,1,0,4294967298,NULL,NULL,NULL,'running',4,NULL,NULL,NULL,NULL,0,'conformance','0','queue-2b3dc0d0c644',NULL,NULL,NULL,NULL,NULL,7242117605292716537,NULL,NULL,NULL,0,NULL,347,1798678646160,1798678646167,NULL,NULL,NULL,NULL,9,NULL,0,NULL,NULL,60000,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL);
INSERT INTO "heads" VALUES(9,'conformance','dump-bdb93f65ac16',241834513283367570,241834513283367570,1,0,4294967298,NULL,NULL,NULL,'running',4,NULL,NULL,NULL,NULL,0,'conformance','0','queue-2b3dc0d0c644',NULL,NULL,NULL,NULL,NULL,241834513283367570,1798678646174,3,1798679246174,0,NULL,284,1798678646170,1798678646174,NULL,NULL,NULL,NULL,9,NULL,0,NULL,NULL,60000,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL);
INSERT INTO "heads" VALUES(10,'conformance','dump-e80b89e067f5',8103478345867867073,8103478345867867073,1,0,4294967297,NULL,NULL,NULL,'completed',2,NULL,NULL,NULL,NULL,0,'conformance','0','queue-2b3dc0d0c644',NULL,NULL,NULL,NULL,NULL,8103478345867867073,NULL,NULL,NULL,0,NULL,120,1798678646179,1798678646181,1798678646181,'completed','74234e98afe7498fb5daf1f36ac2d78acc339464f950703b8c019892f982b90b',NULL,9,NULL,0,NULL,NULL,60000,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL);
INSERT INTO "heads" VALUES(11,'conformance','dump-d817e6bc707a',2879342592671484238,2879342592671484238,1,0,4294967297,NULL,NULL,NULL,'failed',2,NULL,NULL,NULL,NULL,0,'conformance','0','queue-2b3dc0d0c644',NULL,NULL,NULL,NULL,NULL,2879342592671484238,NULL,NULL,NULL,0,NULL,120,1798678646183,1798678646188,1798678646188,'failed','74234e98afe7498fb5daf1f36ac2d78acc339464f950703b8c019892f982b90b',NULL,9,NULL,0,NULL,NULL,60000,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL);
INSERT INTO "heads" VALUES(12,'conformance','dump-5c6008456251',7773423590728176305,7773423590728176305,1,0,4294967297,NULL,NULL,NULL,'cancelled',3,NULL,NULL,NULL,NULL,0,'conformance','0','queue-2b3dc0d0c644',NULL,NULL,NULL,NULL,NULL,7773423590728176305,1798678646195,2,NULL,0,NULL,190,1798678646189,1798678646196,1798678646196,'cancelled','a723364d1fcd892c771c8d912aed4007e60b5995ed3239220993916027c3b112',NULL,9,NULL,0,NULL,NULL,60000,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL);
INSERT INTO "heads" VALUES(13,'conformance','dump-6f91528600fb',5942653359460101518,5942653359460101518,1,0,4294967297,NULL,NULL,NULL,'completed',2,NULL,NULL,NULL,NULL,0,'conformance','0','queue-2b3dc0d0c644',NULL,NULL,NULL,NULL,NULL,5942653359460101518,NULL,NULL,NULL,0,NULL,120,1798678646198,1798678646204,1798678646204,'completed','74234e98afe7498fb5daf1f36ac2d78acc339464f950703b8c019892f982b90b',NULL,9,NULL,0,NULL,NULL,60000,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL);
INSERT INTO "heads" VALUES(14,'conformance','dump-78ba3f2a976b',7993253910580504671,7993253910580504671,1,0,4294967297,NULL,NULL,NULL,'deleted',2,NULL,NULL,NULL,NULL,0,'conformance','0','queue-2b3dc0d0c644',NULL,NULL,NULL,NULL,NULL,7993253910580504671,NULL,NULL,NULL,0,NULL,0,1798678646206,1798678646217,1798678646216,'completed','74234e98afe7498fb5daf1f36ac2d78acc339464f950703b8c019892f982b90b',NULL,9,NULL,0,NULL,NULL,60000,NULL,NULL,NULL,NULL,'a request of a client',NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL);
INSERT INTO "heads" VALUES(15,'conformance','serial~6874390717688441924',6874390717688441924,6874390717688441924,1,0,0,NULL,NULL,NULL,'cancelled',2,NULL,NULL,NULL,NULL,0,'conformance','0','serial',NULL,NULL,NULL,NULL,NULL,6874390717688441924,NULL,NULL,NULL,0,NULL,175,1798678646219,1798678646220,1798678646220,'cancelled','4cfd92ec61b574b658c6e2b96f6b26bb57a57ff7a9a94a1d853e54d15e06f8d9',NULL,9,NULL,0,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,6948943470644208729,'',NULL,NULL,NULL,NULL,NULL,NULL,NULL);
INSERT INTO "heads" VALUES(16,'conformance','serial',6948943470644208729,6948943470644208729,1,0,0,NULL,NULL,NULL,'pending',1,NULL,NULL,NULL,NULL,0,'conformance','0','serial',NULL,NULL,NULL,NULL,NULL,6948943470644208729,NULL,NULL,NULL,0,NULL,104,1798678646220,1798678646220,NULL,NULL,NULL,NULL,9,NULL,0,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,'',NULL,NULL,NULL,NULL,NULL,NULL,NULL);
INSERT INTO "heads" VALUES(17,'conformance','dump-b17cb65c30d1~6423149853130632070',6423149853130632070,6423149853130632070,1,0,4294967297,NULL,NULL,NULL,'continued',4,NULL,NULL,NULL,NULL,0,'conformance','0','queue-2b3dc0d0c644',NULL,NULL,NULL,NULL,NULL,6423149853130632070,NULL,NULL,NULL,0,NULL,487,1798678646235,1798678646277,1798678646277,'continued','641508a7fd6e7ae6dbdd5f24e53e31b77abb97eb7a82cbe94704f81c42c33823',NULL,9,NULL,0,NULL,NULL,60000,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL);
INSERT INTO "heads" VALUES(18,'conformance','dump-b17cb65c30d1~cvlqgnwq3bn6q7u4u2xlz7ox5jr',3453851510002762772,3453851510002762772,1,0,0,NULL,NULL,NULL,'pending',1,NULL,NULL,NULL,NULL,0,'conformance','0','queue-2b3dc0d0c644',NULL,NULL,17,6423149853130632070,'kept',6423149853130632070,NULL,NULL,NULL,0,NULL,223,1798678646258,1798678646258,NULL,NULL,NULL,NULL,9,NULL,0,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL);
INSERT INTO "heads" VALUES(19,'conformance','dump-b17cb65c30d1',5747253731306604134,6423149853130632070,2,0,4294967297,NULL,NULL,NULL,'pending',1,NULL,NULL,NULL,NULL,0,'conformance','0','queue-2b3dc0d0c644',NULL,NULL,NULL,NULL,NULL,6423149853130632070,NULL,NULL,NULL,0,NULL,116,1798678646277,1798678646277,NULL,NULL,NULL,NULL,9,NULL,0,NULL,NULL,60000,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL);
INSERT INTO "heads" VALUES(20,'conformance','dump-697c06cacf9f',2379277284854814693,2379277284854814693,1,0,4294967298,'4a9584cd400589deb076b531a944ac1577245508049f98146b71d113ce38f44f','owner-411ddc1b27b6',1798678706290,'running',1,NULL,NULL,NULL,NULL,0,'conformance','0','queue-2b3dc0d0c644',NULL,NULL,NULL,NULL,NULL,2379277284854814693,NULL,NULL,NULL,1,NULL,116,1798678646283,1798678646286,NULL,NULL,NULL,NULL,9,NULL,0,NULL,NULL,60000,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL);
INSERT INTO "heads" VALUES(21,'conformance','dump-6bd6a31595e6',3033296351693999633,3033296351693999633,1,0,4294967297,'818f86a2052db5bdc2e2bb74aa9df45661c0bf95b6d28eefd55eb68671082a20','owner-b9c05bb9c002',1798678706313,'running',2,NULL,NULL,NULL,NULL,0,'conformance','0','queue-2b3dc0d0c644',NULL,NULL,NULL,NULL,NULL,3033296351693999633,NULL,NULL,NULL,0,NULL,132,1798678646311,1798678646313,NULL,NULL,NULL,NULL,9,NULL,0,NULL,NULL,60000,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL);
INSERT INTO "heads" VALUES(22,'conformance','dump-ca0af1b0e3ed',7219363758137700554,7219363758137700554,1,0,4294967297,NULL,NULL,NULL,'parked',2,NULL,2,'[{"id":"timer","timer":{"wake_at":1798678646320,"delay_ms":null}}]',1798678646320,0,'conformance','0','queue-2b3dc0d0c644',NULL,NULL,NULL,NULL,NULL,7219363758137700554,NULL,NULL,NULL,0,NULL,215,1798678646314,1798678646320,NULL,NULL,NULL,NULL,9,NULL,0,NULL,NULL,60000,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL);
INSERT INTO "heads" VALUES(23,'conformance','dump-56703b3ae515',4421185109925896593,4421185109925896593,1,0,4294967297,'6f2b6861c72a072051415c1e36a2606b5f195f56ca5d37eb3c825a1471aedc9c',NULL,1798678706331,'parked',2,NULL,2,'[{"id":"~budget 15b364346a007c1536b0f7fa721c80e3 5 wait","timer":{"wake_at":null,"delay_ms":null}}]',NULL,0,'conformance','0','queue-2b3dc0d0c644',NULL,NULL,NULL,NULL,NULL,4421185109925896593,NULL,NULL,NULL,0,NULL,248,1798678646330,1798678646356,NULL,NULL,NULL,NULL,9,NULL,0,NULL,NULL,60000,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,'[{"id":"15b364346a007c1536b0f7fa721c80e3","unit":"usd","amount":"10","name":"budget-b515f59c0615","key":"acme","chain":null,"then":"wait"}]',NULL,NULL,NULL,NULL,NULL,NULL);
INSERT INTO "heads" VALUES(24,'dumped','nightly~run-3a1234a4da22',5698231648848393837,5698231648848393837,1,0,0,NULL,NULL,NULL,'pending',1,NULL,NULL,NULL,NULL,0,'conformance','0','q',NULL,NULL,NULL,NULL,NULL,5698231648848393837,NULL,NULL,NULL,0,NULL,1140,1798678646377,1798678646377,NULL,NULL,NULL,NULL,9,NULL,0,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL);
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
    consumed_at     INTEGER, types TEXT, reply_status TEXT, reply TEXT, reply_types TEXT, next_start TEXT,
    PRIMARY KEY (head, message_id)
) STRICT, WITHOUT ROWID;
INSERT INTO "inbox" VALUES(5,'message-7b35f0238366',1,'mail','other','{"x":1}',NULL,1798678646159,0,NULL,NULL,'{"x":"Decimal"}',NULL,NULL,NULL,NULL);
INSERT INTO "inbox" VALUES(8,'message-cf79acae4a35',1,'mail',NULL,'{"text":"é\\u0000"}',NULL,1798678646167,1,3,1798678646167,NULL,NULL,NULL,NULL,NULL);
INSERT INTO "inbox" VALUES(17,'read',1,'mail',NULL,'null',NULL,1798678646271,0,3,1798678646275,NULL,NULL,NULL,NULL,NULL);
INSERT INTO "inbox" VALUES(19,'message-e5094c9040d8',2,'mail',NULL,'null',NULL,1798678646276,0,NULL,NULL,NULL,NULL,NULL,NULL,NULL);
CREATE TABLE lane_changes (
    id       INTEGER PRIMARY KEY,
    place    TEXT NOT NULL,
    "group"  TEXT NOT NULL,
    priority INTEGER NOT NULL, -- the highest of the executions that it may concern
    freed_at INTEGER -- when a slot became free, or a limit changed
);
INSERT INTO "lane_changes" VALUES(1,'conformance/queue-1dd4f3851557','globex',0,NULL);
CREATE TABLE lanes (
    place       TEXT NOT NULL, -- namespace/queue
    "group"     TEXT NOT NULL, -- empty for executions that only have a priority
    track       TEXT NOT NULL,
    workflow    TEXT NOT NULL, -- name@version
    replay      INTEGER NOT NULL,
    quarantined INTEGER NOT NULL,
    priority    INTEGER NOT NULL,
    is_new      INTEGER NOT NULL,
    due_at      INTEGER, -- 0 if the first can be claimed, the end of its delay, or null while a limit holds them
    turn        INTEGER NOT NULL,
    served      INTEGER NOT NULL, -- executions in this turn
    PRIMARY KEY (place, "group", track)
);
INSERT INTO "lanes" VALUES('conformance/queue-1dd4f3851557','acme','9 1 2 conformance@0','conformance@0',9,0,1,1,NULL,1,0);
CREATE TABLE large_values (
    namespace    TEXT NOT NULL,
    digest       TEXT NOT NULL,
    bytes        BLOB NOT NULL,
    unused_since INTEGER, stored_again_at INTEGER, never_used INTEGER, -- null while an execution uses it
    PRIMARY KEY (namespace, digest)
) STRICT;
INSERT INTO "large_values" VALUES('conformance','8dd8c429f56aeaccae1c540f78a366e07f80c0a73bb128291b6bca3ba349abc9',X'226C6172676522',NULL,NULL,NULL);
CREATE TABLE leader_leases (
    name     TEXT PRIMARY KEY,
    owner    TEXT,
    term     INTEGER NOT NULL,
    until    INTEGER,
    last_run INTEGER,
    ttl_ms   INTEGER
) STRICT, WITHOUT ROWID;
INSERT INTO "leader_leases" VALUES('dumped','somebody',1,1798678647426,NULL,1000);
CREATE TABLE limits (
    id        INTEGER PRIMARY KEY,
    namespace TEXT NOT NULL,
    queue     TEXT NOT NULL,
    "group"   TEXT NOT NULL, -- `*` for each group
    workflow  TEXT,
    running   INTEGER,
    open      INTEGER,
    weight    INTEGER,
    set_by    TEXT,
    set_at    INTEGER NOT NULL
);
INSERT INTO "limits" VALUES(1,'conformance','queue-1dd4f3851557','*',NULL,0,NULL,NULL,NULL,1798678646107);
CREATE TABLE metas (
    head    INTEGER PRIMARY KEY,
    version INTEGER NOT NULL,
    fence   INTEGER NOT NULL, -- the token of the last writer
    meta    TEXT    NOT NULL,
    name    TEXT,
    tags    TEXT    NOT NULL, -- a JSON array
    state   TEXT
) STRICT;
INSERT INTO "metas" VALUES(5,1,4294967297,'{"step":2}','nightly','["a", "b"]','loading');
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
INSERT INTO "nodes" VALUES('timers.old','timers','0.1.0','["redrives"]',1798678646431);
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
INSERT INTO "outbox" VALUES(1,1,'loom.notify-resume.v1','conformance/dump-60bb15755895','{"namespace":"conformance","execution":"dump-60bb15755895","incarnation":"6563727059328997820","queue":"queue-2b3dc0d0c644","workflow":"conformance","reason":"started","sequence":1}',NULL,1798678646054,0,NULL);
INSERT INTO "outbox" VALUES(2,3,'loom.notify-resume.v1','conformance/lanes-d9956cf29eba','{"namespace":"conformance","execution":"lanes-d9956cf29eba","incarnation":"2168300662405995716","queue":"queue-1dd4f3851557","workflow":"conformance","reason":"started","sequence":1}',NULL,1798678646115,0,NULL);
INSERT INTO "outbox" VALUES(3,4,'loom.notify-resume.v1','conformance/lanes-99d5c19da54b','{"namespace":"conformance","execution":"lanes-99d5c19da54b","incarnation":"3798950235523836088","queue":"queue-1dd4f3851557","workflow":"conformance","reason":"started","sequence":1}',NULL,1798678646125,0,NULL);
INSERT INTO "outbox" VALUES(4,5,'loom.notify-resume.v1','conformance/dump-cbcd2473cfcc','{"namespace":"conformance","execution":"dump-cbcd2473cfcc","incarnation":"9159321361027304906","queue":"queue-2b3dc0d0c644","workflow":"conformance","reason":"started","sequence":1}',NULL,1798678646130,0,NULL);
INSERT INTO "outbox" VALUES(5,6,'loom.notify-resume.v1','conformance/dump-cbcd2473cfcc~cheeaql2sizvysh3bhn3bgec7w7','{"namespace":"conformance","execution":"dump-cbcd2473cfcc~cheeaql2sizvysh3bhn3bgec7w7","incarnation":"4803170682897563043","queue":"queue-2b3dc0d0c644","workflow":"conformance","reason":"started","sequence":1}',NULL,1798678646144,0,NULL);
INSERT INTO "outbox" VALUES(6,7,'loom.notify-resume.v1','conformance/dump-cbcd2473cfcc~ctyvdz4fm6b3z26tpbgxuxuo372','{"namespace":"conformance","execution":"dump-cbcd2473cfcc~ctyvdz4fm6b3z26tpbgxuxuo372","incarnation":"8979335989482119355","queue":"queue-2b3dc0d0c644","workflow":"conformance","reason":"started","sequence":1}',NULL,1798678646151,0,NULL);
INSERT INTO "outbox" VALUES(7,6,'loom.child-done.v1','conformance/dump-cbcd2473cfcc','{"namespace":"conformance","parent":"dump-cbcd2473cfcc","parent_incarnation":"9159321361027304906","child_key":"done","child":"dump-cbcd2473cfcc~cheeaql2sizvysh3bhn3bgec7w7","child_incarnation":"4803170682897563043","status":"completed","sequence":2}',NULL,1798678646154,0,NULL);
INSERT INTO "outbox" VALUES(8,5,'loom.execution-parked.v1','conformance/dump-cbcd2473cfcc','{"namespace":"conformance","execution":"dump-cbcd2473cfcc","incarnation":"9159321361027304906","park_seq":5,"wait_kinds":["child","message"]}',NULL,1798678646156,0,NULL);
INSERT INTO "outbox" VALUES(9,8,'loom.notify-resume.v1','conformance/dump-fe25a683940d','{"namespace":"conformance","execution":"dump-fe25a683940d","incarnation":"7242117605292716537","queue":"queue-2b3dc0d0c644","workflow":"conformance","reason":"started","sequence":1}',NULL,1798678646160,0,NULL);
INSERT INTO "outbox" VALUES(10,8,'loom.execution-parked.v1','conformance/dump-fe25a683940d','{"namespace":"conformance","execution":"dump-fe25a683940d","incarnation":"7242117605292716537","park_seq":2,"wait_kinds":["message"]}',NULL,1798678646164,0,NULL);
INSERT INTO "outbox" VALUES(11,8,'loom.notify-resume.v1','conformance/dump-fe25a683940d','{"namespace":"conformance","execution":"dump-fe25a683940d","incarnation":"7242117605292716537","queue":"queue-2b3dc0d0c644","workflow":"conformance","reason":"send","sequence":4}',NULL,1798678646167,0,NULL);
INSERT INTO "outbox" VALUES(12,9,'loom.notify-resume.v1','conformance/dump-bdb93f65ac16','{"namespace":"conformance","execution":"dump-bdb93f65ac16","incarnation":"241834513283367570","queue":"queue-2b3dc0d0c644","workflow":"conformance","reason":"started","sequence":1}',NULL,1798678646170,0,NULL);
INSERT INTO "outbox" VALUES(13,9,'loom.execution-parked.v1','conformance/dump-bdb93f65ac16','{"namespace":"conformance","execution":"dump-bdb93f65ac16","incarnation":"241834513283367570","park_seq":2,"wait_kinds":["timer"]}',NULL,1798678646173,0,NULL);
INSERT INTO "outbox" VALUES(14,9,'loom.execution-parked.v1','conformance/dump-bdb93f65ac16','{"namespace":"conformance","execution":"dump-bdb93f65ac16","incarnation":"241834513283367570","park_seq":2,"wait_kinds":[]}',NULL,1798678646174,0,NULL);
INSERT INTO "outbox" VALUES(15,9,'loom.notify-resume.v1','conformance/dump-bdb93f65ac16','{"namespace":"conformance","execution":"dump-bdb93f65ac16","incarnation":"241834513283367570","queue":"queue-2b3dc0d0c644","workflow":"conformance","reason":"cancel","sequence":4}',NULL,1798678646174,0,NULL);
INSERT INTO "outbox" VALUES(16,10,'loom.notify-resume.v1','conformance/dump-e80b89e067f5','{"namespace":"conformance","execution":"dump-e80b89e067f5","incarnation":"8103478345867867073","queue":"queue-2b3dc0d0c644","workflow":"conformance","reason":"started","sequence":1}',NULL,1798678646179,0,NULL);
INSERT INTO "outbox" VALUES(17,11,'loom.notify-resume.v1','conformance/dump-d817e6bc707a','{"namespace":"conformance","execution":"dump-d817e6bc707a","incarnation":"2879342592671484238","queue":"queue-2b3dc0d0c644","workflow":"conformance","reason":"started","sequence":1}',NULL,1798678646183,0,NULL);
INSERT INTO "outbox" VALUES(18,12,'loom.notify-resume.v1','conformance/dump-5c6008456251','{"namespace":"conformance","execution":"dump-5c6008456251","incarnation":"7773423590728176305","queue":"queue-2b3dc0d0c644","workflow":"conformance","reason":"started","sequence":1}',NULL,1798678646189,0,NULL);
INSERT INTO "outbox" VALUES(19,12,'loom.notify-resume.v1','conformance/dump-5c6008456251','{"namespace":"conformance","execution":"dump-5c6008456251","incarnation":"7773423590728176305","queue":null,"workflow":"conformance","reason":"cancel","sequence":2}',NULL,1798678646195,0,NULL);
INSERT INTO "outbox" VALUES(20,13,'loom.notify-resume.v1','conformance/dump-6f91528600fb','{"namespace":"conformance","execution":"dump-6f91528600fb","incarnation":"5942653359460101518","queue":"queue-2b3dc0d0c644","workflow":"conformance","reason":"started","sequence":1}',NULL,1798678646198,0,NULL);
INSERT INTO "outbox" VALUES(21,14,'loom.notify-resume.v1','conformance/dump-78ba3f2a976b','{"namespace":"conformance","execution":"dump-78ba3f2a976b","incarnation":"7993253910580504671","queue":"queue-2b3dc0d0c644","workflow":"conformance","reason":"started","sequence":1}',NULL,1798678646206,0,NULL);
INSERT INTO "outbox" VALUES(22,15,'loom.notify-resume.v1','conformance/serial','{"namespace":"conformance","execution":"serial","incarnation":"6874390717688441924","queue":"serial","workflow":"conformance","reason":"started","sequence":1}',NULL,1798678646219,0,NULL);
INSERT INTO "outbox" VALUES(23,16,'loom.notify-resume.v1','conformance/serial','{"namespace":"conformance","execution":"serial","incarnation":"6948943470644208729","queue":"serial","workflow":"conformance","reason":"started","sequence":1}',NULL,1798678646220,0,NULL);
INSERT INTO "outbox" VALUES(24,17,'loom.notify-resume.v1','conformance/dump-b17cb65c30d1','{"namespace":"conformance","execution":"dump-b17cb65c30d1","incarnation":"6423149853130632070","queue":"queue-2b3dc0d0c644","workflow":"conformance","reason":"started","sequence":1}',NULL,1798678646235,0,NULL);
INSERT INTO "outbox" VALUES(25,18,'loom.notify-resume.v1','conformance/dump-b17cb65c30d1~cvlqgnwq3bn6q7u4u2xlz7ox5jr','{"namespace":"conformance","execution":"dump-b17cb65c30d1~cvlqgnwq3bn6q7u4u2xlz7ox5jr","incarnation":"3453851510002762772","queue":"queue-2b3dc0d0c644","workflow":"conformance","reason":"started","sequence":1}',NULL,1798678646258,0,NULL);
INSERT INTO "outbox" VALUES(26,17,'loom.notify-resume.v1','conformance/dump-b17cb65c30d1','{"namespace":"conformance","execution":"dump-b17cb65c30d1","incarnation":"6423149853130632070","queue":null,"workflow":"conformance","reason":"send","sequence":2}',NULL,1798678646271,0,NULL);
INSERT INTO "outbox" VALUES(27,17,'loom.notify-resume.v1','conformance/dump-b17cb65c30d1','{"namespace":"conformance","execution":"dump-b17cb65c30d1","incarnation":"6423149853130632070","queue":null,"workflow":"conformance","reason":"send","sequence":3}',NULL,1798678646276,0,NULL);
INSERT INTO "outbox" VALUES(28,19,'loom.notify-resume.v1','conformance/dump-b17cb65c30d1','{"namespace":"conformance","execution":"dump-b17cb65c30d1","incarnation":"5747253731306604134","queue":"queue-2b3dc0d0c644","workflow":"conformance","reason":"continued","sequence":1}',NULL,1798678646277,0,NULL);
INSERT INTO "outbox" VALUES(29,20,'loom.notify-resume.v1','conformance/dump-697c06cacf9f','{"namespace":"conformance","execution":"dump-697c06cacf9f","incarnation":"2379277284854814693","queue":"queue-2b3dc0d0c644","workflow":"conformance","reason":"started","sequence":1}',NULL,1798678646283,0,NULL);
INSERT INTO "outbox" VALUES(30,20,'loom.notify-resume.v1','conformance/dump-697c06cacf9f','{"namespace":"conformance","execution":"dump-697c06cacf9f","incarnation":"2379277284854814693","queue":"queue-2b3dc0d0c644","workflow":"conformance","reason":"released","sequence":1}',NULL,1798678646288,0,NULL);
INSERT INTO "outbox" VALUES(31,21,'loom.notify-resume.v1','conformance/dump-6bd6a31595e6','{"namespace":"conformance","execution":"dump-6bd6a31595e6","incarnation":"3033296351693999633","queue":"queue-2b3dc0d0c644","workflow":"conformance","reason":"started","sequence":1}',NULL,1798678646311,0,NULL);
INSERT INTO "outbox" VALUES(32,22,'loom.notify-resume.v1','conformance/dump-ca0af1b0e3ed','{"namespace":"conformance","execution":"dump-ca0af1b0e3ed","incarnation":"7219363758137700554","queue":"queue-2b3dc0d0c644","workflow":"conformance","reason":"started","sequence":1}',NULL,1798678646314,0,NULL);
INSERT INTO "outbox" VALUES(33,22,'loom.execution-parked.v1','conformance/dump-ca0af1b0e3ed','{"namespace":"conformance","execution":"dump-ca0af1b0e3ed","incarnation":"7219363758137700554","park_seq":2,"wait_kinds":["timer"]}',NULL,1798678646320,0,NULL);
INSERT INTO "outbox" VALUES(34,23,'loom.notify-resume.v1','conformance/dump-56703b3ae515','{"namespace":"conformance","execution":"dump-56703b3ae515","incarnation":"4421185109925896593","queue":"queue-2b3dc0d0c644","workflow":"conformance","reason":"started","sequence":1}',NULL,1798678646330,0,NULL);
INSERT INTO "outbox" VALUES(35,23,'loom.execution-parked.v1','conformance/dump-56703b3ae515','{"namespace":"conformance","execution":"dump-56703b3ae515","incarnation":"4421185109925896593","park_seq":2,"wait_kinds":["timer"]}',NULL,1798678646356,0,NULL);
INSERT INTO "outbox" VALUES(36,0,'loom.execution-parked.v1','dumped/nightly~schedule','{"namespace":"dumped","execution":"nightly~schedule","incarnation":"0","park_seq":0,"wait_kinds":["schedule"]}',NULL,1798678646375,0,NULL);
INSERT INTO "outbox" VALUES(37,24,'loom.notify-resume.v1','dumped/nightly~run-3a1234a4da22','{"namespace":"dumped","execution":"nightly~run-3a1234a4da22","incarnation":"5698231648848393837","queue":"q","workflow":"conformance","reason":"started","sequence":1}',NULL,1798678646377,0,NULL);
INSERT INTO "outbox" VALUES(38,22,'loom.execution-parked.v1','conformance/dump-ca0af1b0e3ed','{"namespace":"conformance","execution":"dump-ca0af1b0e3ed","incarnation":"7219363758137700554","park_seq":2,"wait_kinds":["timer"]}',NULL,1798678646397,0,NULL);
CREATE TABLE past_messages (
    namespace    TEXT NOT NULL,
    chain        INTEGER NOT NULL,
    incarnation  INTEGER NOT NULL,
    digest       TEXT,
    message_id   TEXT NOT NULL,
    inbox_seq    INTEGER NOT NULL,
    name         TEXT NOT NULL,
    key          TEXT,
    sender       TEXT,
    resumed      INTEGER NOT NULL,
    consumed_at  INTEGER NOT NULL,
    reply_status TEXT,
    reply        TEXT,
    reply_types  TEXT,
    PRIMARY KEY (chain, message_id)
) STRICT;
INSERT INTO "past_messages" VALUES('conformance',6423149853130632070,6423149853130632070,'74234e98afe7498fb5daf1f36ac2d78acc339464f950703b8c019892f982b90b','read',1,'mail',NULL,NULL,0,1798678646275,NULL,NULL,NULL);
CREATE TABLE pins (
    head   INTEGER NOT NULL,
    owner  TEXT    NOT NULL,
    reason TEXT    NOT NULL,
    expiry INTEGER,
    PRIMARY KEY (head, owner) -- the rowid is the order in which they were created
) STRICT;
INSERT INTO "pins" VALUES(13,'operator','to be looked at',NULL);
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
INSERT INTO "polls" VALUES('conformance','queue-1dd4f3851557','conformance@0','owner-020069575eca',1798678646124,NULL,NULL);
INSERT INTO "polls" VALUES('dumped','q','conformance@0','worker',1798678646311,NULL,NULL);
CREATE TABLE queues (
    namespace TEXT    NOT NULL,
    name      TEXT    NOT NULL,
    paused    INTEGER NOT NULL DEFAULT 0, paused_at INTEGER, paused_by TEXT, turn INTEGER NOT NULL DEFAULT 0, last_turn INTEGER NOT NULL DEFAULT 0,
    PRIMARY KEY (namespace, name)
) STRICT, WITHOUT ROWID;
INSERT INTO "queues" VALUES('conformance','queue-1dd4f3851557',1,1798678646126,NULL,0,1);
CREATE TABLE rates (
    namespace   TEXT NOT NULL,
    rate        TEXT NOT NULL,
    key         TEXT NOT NULL,
    last_us     INTEGER NOT NULL,
    interval_us INTEGER NOT NULL,
    booked_us   INTEGER NOT NULL,
    written_at  INTEGER NOT NULL,
    expires_at  INTEGER NOT NULL, ends_us TEXT, extra_us INTEGER,
    PRIMARY KEY (namespace, rate, key)
) STRICT;
INSERT INTO "rates" VALUES('conformance','rate-0cea39e859c9','',1798678646326000,1000000000000000,0,1798678646326,2798678700000,'{}',0);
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
INSERT INTO "refusals" VALUES(20,4294967297,'events','stale',4294967298,1,1798678646306,1798678646306);
CREATE TABLE repairs (
    repair     INTEGER PRIMARY KEY,
    head       INTEGER NOT NULL,
    at         INTEGER NOT NULL,
    actor      TEXT,
    findings   TEXT    NOT NULL, -- JSON
    old_values TEXT, -- JSON; null for an acceptance
    reason     TEXT  -- of an acceptance
) STRICT;
INSERT INTO "repairs" VALUES(1,22,1798678646397,NULL,'["head-behind: wake_at is 1 in the head, but 1798678646320 by the log"]','{"head":{"wake_at":1},"edges":[]}',NULL);
CREATE TABLE reports (
    number INTEGER PRIMARY KEY AUTOINCREMENT,
    head   INTEGER NOT NULL,
    step   TEXT    NOT NULL,
    start  INTEGER NOT NULL, -- the place of the first value among those of the step
    "values" TEXT  NOT NULL, -- a JSON array
    fence  INTEGER NOT NULL -- the token of the writer
, reported_at INTEGER) STRICT;
INSERT INTO "reports" VALUES(1,5,'answer',0,'["The","cat"]',4294967297,1798678646143);
CREATE TABLE reservations (
    namespace   TEXT NOT NULL,
    budget_id   TEXT NOT NULL,
    incarnation INTEGER NOT NULL,
    token       INTEGER NOT NULL,
    reservation INTEGER NOT NULL,
    amount      TEXT NOT NULL,
    PRIMARY KEY (incarnation, token, reservation, budget_id)
) STRICT;
INSERT INTO "reservations" VALUES('conformance','15b364346a007c1536b0f7fa721c80e3',4421185109925896593,4294967297,0,'7.5');
CREATE TABLE schedules (
    namespace         TEXT NOT NULL,
    name              TEXT NOT NULL,
    incarnation       INTEGER NOT NULL, -- random; its firings and its uses of large values refer to it
    revision          INTEGER NOT NULL,
    cron              TEXT,
    zone              TEXT,
    every_ms          INTEGER,
    spread_ms         INTEGER NOT NULL,
    overlap           TEXT NOT NULL CHECK (overlap IN ('skip', 'wait', 'cancel', 'allow')),
    catch_up          TEXT NOT NULL CHECK (catch_up IN ('latest', 'all', 'none')),
    start             TEXT NOT NULL, -- the workflow and its options, as JSON
    created_at        INTEGER NOT NULL,
    changed_by        TEXT,
    paused            INTEGER NOT NULL,
    note              TEXT,
    fault             TEXT,
    next_at           INTEGER,
    look_at           INTEGER,
    decided_at        INTEGER NOT NULL,
    trouble_at        INTEGER, -- from then on it needs action
    last_firing       INTEGER NOT NULL,
    last_id           TEXT,
    last_is_backfill  INTEGER NOT NULL,
    held_since        INTEGER,
    skips             INTEGER NOT NULL,
    catching_up_until INTEGER,
    backfill_at       INTEGER,
    backfill_since    INTEGER,
    backfill_until    INTEGER,
    backfill_at_once  INTEGER NOT NULL,
    declared_since    INTEGER,
    declared_until    INTEGER,
    input             TEXT NOT NULL,
    types             TEXT, start_within_ms INTEGER, next_offset_s INTEGER, yielded_id TEXT, overlapped_ids TEXT,
    PRIMARY KEY (namespace, name)
) STRICT;
INSERT INTO "schedules" VALUES('dumped','nightly',8643075431914969645,3,'0 3 * * *','Europe/Berlin',NULL,0,'skip','latest','{"workflow":"conformance","queue":"q","recreate":false}',1798678646375,NULL,1,'so that it stays as it is',NULL,NULL,NULL,1798678646379,NULL,1,'nightly~run-3a1234a4da22',0,NULL,0,NULL,NULL,NULL,NULL,0,NULL,NULL,'null',NULL,NULL,NULL,NULL,NULL);
CREATE TABLE seen_keys (
    namespace    TEXT NOT NULL,
    execution_id TEXT NOT NULL,
    key          TEXT NOT NULL,
    incarnation  INTEGER NOT NULL,
    digest       TEXT,
    response     TEXT,
    seen_at      INTEGER NOT NULL,
    PRIMARY KEY (namespace, execution_id, key)
) STRICT;
INSERT INTO "seen_keys" VALUES('conformance','serial','call first',6874390717688441924,'ee372e06c32c0af7a66b5aa436711fc1c8eb383035e553a7a907f32c37ffe062','{"execution":{"namespace":"conformance","execution_id":"serial","incarnation":"6874390717688441924"},"chain":"6874390717688441924","token":"0","status":"pending","created":true}',1798678646219);
INSERT INTO "seen_keys" VALUES('conformance','serial','chain 6874390717688441924',6874390717688441924,NULL,NULL,1798678646220);
INSERT INTO "seen_keys" VALUES('conformance','serial','call replacement',6948943470644208729,'ee372e06c32c0af7a66b5aa436711fc1c8eb383035e553a7a907f32c37ffe062','{"execution":{"namespace":"conformance","execution_id":"serial","incarnation":"6948943470644208729"},"chain":"6948943470644208729","token":"0","status":"pending","created":true}',1798678646220);
CREATE TABLE store (
    only     INTEGER PRIMARY KEY CHECK (only = 1),
    epoch    INTEGER NOT NULL,
    features TEXT    NOT NULL -- a JSON array of names
, kept_off TEXT NOT NULL DEFAULT '[]') STRICT;
INSERT INTO "store" VALUES(1,1,'["flow-control","redrives","replay-2","replay-3","replay-4","replay-5","replay-6","replay-7","replay-8","replay-9","schedules","shards","unawaited-steps","workflow-policies"]','[]');
CREATE TABLE tallies (
    width     INTEGER NOT NULL, -- of the interval that begins `at`
    namespace TEXT NOT NULL,
    workflow  TEXT NOT NULL,
    at        INTEGER NOT NULL,
    measure   TEXT NOT NULL,
    least_ms  INTEGER NOT NULL,
    number    INTEGER NOT NULL,
    total_ms  INTEGER NOT NULL,
    PRIMARY KEY (width, namespace, workflow, at, measure, least_ms)
) STRICT, WITHOUT ROWID;
INSERT INTO "tallies" VALUES(60000,'','',1798678620000,'cancelled',0,2,0);
INSERT INTO "tallies" VALUES(60000,'','',1798678620000,'completed',0,4,28);
INSERT INTO "tallies" VALUES(60000,'','',1798678620000,'failed',0,1,0);
INSERT INTO "tallies" VALUES(60000,'','',1798678620000,'started',0,23,0);
INSERT INTO "tallies" VALUES(60000,'','',1798678620000,'waiting',0,10,0);
INSERT INTO "tallies" VALUES(60000,'conformance','',1798678620000,'cancelled',0,2,0);
INSERT INTO "tallies" VALUES(60000,'conformance','',1798678620000,'completed',0,4,28);
INSERT INTO "tallies" VALUES(60000,'conformance','',1798678620000,'failed',0,1,0);
INSERT INTO "tallies" VALUES(60000,'conformance','',1798678620000,'started',0,22,0);
INSERT INTO "tallies" VALUES(60000,'conformance','',1798678620000,'waiting',0,9,0);
INSERT INTO "tallies" VALUES(60000,'conformance','conformance',1798678620000,'cancelled',0,2,0);
INSERT INTO "tallies" VALUES(60000,'conformance','conformance',1798678620000,'completed',2,1,2);
INSERT INTO "tallies" VALUES(60000,'conformance','conformance',1798678620000,'completed',6,1,6);
INSERT INTO "tallies" VALUES(60000,'conformance','conformance',1798678620000,'completed',10,2,20);
INSERT INTO "tallies" VALUES(60000,'conformance','conformance',1798678620000,'failed',0,1,0);
INSERT INTO "tallies" VALUES(60000,'conformance','conformance',1798678620000,'started',0,22,0);
INSERT INTO "tallies" VALUES(60000,'dumped','',1798678620000,'started',0,1,0);
INSERT INTO "tallies" VALUES(60000,'dumped','',1798678620000,'waiting',0,1,0);
INSERT INTO "tallies" VALUES(60000,'dumped','conformance',1798678620000,'started',0,1,0);
INSERT INTO "tallies" VALUES(1800000,'','',1798677000000,'cancelled',0,2,0);
INSERT INTO "tallies" VALUES(1800000,'','',1798677000000,'completed',0,4,28);
INSERT INTO "tallies" VALUES(1800000,'','',1798677000000,'failed',0,1,0);
INSERT INTO "tallies" VALUES(1800000,'','',1798677000000,'started',0,23,0);
INSERT INTO "tallies" VALUES(1800000,'','',1798677000000,'waiting',0,10,0);
INSERT INTO "tallies" VALUES(1800000,'conformance','',1798677000000,'cancelled',0,2,0);
INSERT INTO "tallies" VALUES(1800000,'conformance','',1798677000000,'completed',0,4,28);
INSERT INTO "tallies" VALUES(1800000,'conformance','',1798677000000,'failed',0,1,0);
INSERT INTO "tallies" VALUES(1800000,'conformance','',1798677000000,'started',0,22,0);
INSERT INTO "tallies" VALUES(1800000,'conformance','',1798677000000,'waiting',0,9,0);
INSERT INTO "tallies" VALUES(1800000,'conformance','conformance',1798677000000,'cancelled',0,2,0);
INSERT INTO "tallies" VALUES(1800000,'conformance','conformance',1798677000000,'completed',2,1,2);
INSERT INTO "tallies" VALUES(1800000,'conformance','conformance',1798677000000,'completed',6,1,6);
INSERT INTO "tallies" VALUES(1800000,'conformance','conformance',1798677000000,'completed',10,2,20);
INSERT INTO "tallies" VALUES(1800000,'conformance','conformance',1798677000000,'failed',0,1,0);
INSERT INTO "tallies" VALUES(1800000,'conformance','conformance',1798677000000,'started',0,22,0);
INSERT INTO "tallies" VALUES(1800000,'dumped','',1798677000000,'started',0,1,0);
INSERT INTO "tallies" VALUES(1800000,'dumped','',1798677000000,'waiting',0,1,0);
INSERT INTO "tallies" VALUES(1800000,'dumped','conformance',1798677000000,'started',0,1,0);
CREATE TABLE tally_cursor (
    one           INTEGER PRIMARY KEY CHECK (one = 1),
    counted_until INTEGER NOT NULL,
    backlogs      TEXT   NOT NULL, -- JSON: by namespace, at that time
    round         TEXT   NOT NULL -- the id of the round that wrote this row
) STRICT;
INSERT INTO "tally_cursor" VALUES(1,1798678646411,'{"conformance": 9, "dumped": 1, "": 10}','926d0585ea92e0de');
CREATE TABLE troubles (
    head        INTEGER PRIMARY KEY,
    incarnation INTEGER NOT NULL,
    seq         INTEGER NOT NULL, -- of the park that blocks it, or 0
    namespace   TEXT NOT NULL,
    cause       TEXT, -- this and the other columns are null until a query has sorted the row
    workflow    TEXT,
    status      TEXT, -- failed or blocked
    at          INTEGER,
    is_child    INTEGER,
    origin      TEXT -- JSON
) STRICT;
INSERT INTO "troubles" VALUES(11,2879342592671484238,0,'conformance','f05de1efbe7cca16','conformance','failed',1798678646188,0,'{"error": "failed", "message": "", "place": "", "source": "", "through": []}');
CREATE TABLE value_uses (
    head      INTEGER NOT NULL,
    namespace TEXT NOT NULL,
    digest    TEXT NOT NULL,
    PRIMARY KEY (head, digest)
) STRICT, WITHOUT ROWID;
INSERT INTO "value_uses" VALUES(5,'conformance','8dd8c429f56aeaccae1c540f78a366e07f80c0a73bb128291b6bca3ba349abc9');
CREATE TABLE versions (
    namespace     TEXT NOT NULL,
    queue         TEXT NOT NULL,
    workflow      TEXT NOT NULL,
    code_version  TEXT NOT NULL,
    first_seen_at INTEGER NOT NULL,
    PRIMARY KEY (namespace, queue, workflow, code_version)
) STRICT;
INSERT INTO "versions" VALUES('conformance','queue-1dd4f3851557','conformance','0',1798678646124);
INSERT INTO "versions" VALUES('dumped','q','conformance','0',1798678646311);
CREATE INDEX heads_listed ON heads (namespace, head);
CREATE INDEX heads_by_status ON heads (namespace, status);
CREATE INDEX heads_runnable ON heads (namespace, queue, status_at, head)
    WHERE status IN ('pending', 'running') AND queue IS NOT NULL;
CREATE INDEX heads_granted ON heads (grant_hash) WHERE grant_hash IS NOT NULL;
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
CREATE INDEX limits_by_group ON limits (namespace, queue, "group");
CREATE INDEX limits_declared ON limits ((namespace || '/' || queue), id) WHERE workflow IS NOT NULL;
CREATE INDEX lanes_in_turn ON lanes (place, workflow, quarantined, (-priority), turn) WHERE due_at = 0 AND turn > 0;
CREATE INDEX lanes_due ON lanes (place, due_at) WHERE due_at IS NOT NULL;
CREATE INDEX lane_changes_in_order ON lane_changes (place, (-priority), id) WHERE id > 0;
CREATE INDEX lane_changes_by_group ON lane_changes ("group", place);
CREATE VIEW waiting AS
SELECT head, incarnation, token, namespace || '/' || queue AS place, coalesce("group", '') AS "group",
    replay || ' ' || coalesce(priority, 0) || ' '
        || ((quarantined_at IS NOT NULL) * 4 + (lease_ms IS NULL AND shares_slot IS NULL) * 2 + (not_before IS NOT NULL))
        || ' ' || workflow || '@' || code_version AS track,
    coalesce(not_before, created_at) AS at, not_before, workflow || '@' || code_version AS workflow, replay,
    quarantined_at IS NOT NULL AS quarantined, coalesce(priority, 0) AS priority,
    lease_ms IS NULL AND shares_slot IS NULL AS is_new
  FROM heads
 WHERE status IN ('pending', 'running') AND queue IS NOT NULL AND grant_hash IS NULL AND NOT unknown_tail
       AND ("group" IS NOT NULL OR priority IS NOT NULL);
CREATE VIEW slots AS
SELECT head, namespace || '/' || queue AS place, "group",
       CAST(status = 'running' AND grant_hash IS NOT NULL AS integer) AS running,
       CAST(shares_slot IS NULL AS integer) AS open
  FROM heads
 WHERE "group" IS NOT NULL AND lease_ms IS NOT NULL AND status IN ('pending', 'running', 'parked');
CREATE VIEW backlog AS
SELECT head, h.namespace, queue, status_at, lease_until, not_before, unfenced, unknown_tail, CASE
        WHEN (SELECT paused FROM queues WHERE namespace = h.namespace AND name = h.queue) THEN 9223372036854775807
        WHEN "group" IS NULL OR grant_hash IS NOT NULL OR (
            SELECT 1 FROM lanes
             WHERE place = h.namespace || '/' || h.queue AND "group" = h."group" AND due_at IS NULL
               AND is_new = (h.lease_ms IS NULL AND h.shares_slot IS NULL) LIMIT 1
        ) IS NULL THEN 0
        ELSE coalesce((
            SELECT min(freed_at) + 5000 FROM lane_changes
             WHERE "group" = h."group" AND place = h.namespace || '/' || h.queue
        ), 9223372036854775807)
    END AS limited_until
  FROM heads AS h
 WHERE status IN ('pending', 'running') AND queue IS NOT NULL;
CREATE INDEX heads_plain ON heads (
    namespace, queue, workflow, code_version, (quarantined_at IS NOT NULL), (not_before IS NOT NULL),
    (ifnull(not_before, created_at)), head
) WHERE status IN ('pending', 'running') AND queue IS NOT NULL AND grant_hash IS NULL
    AND "group" IS NULL AND priority IS NULL;
CREATE INDEX heads_waiting ON heads (
    (namespace || '/' || queue), coalesce("group", ''),
    (replay || ' ' || coalesce(priority, 0) || ' '
        || ((quarantined_at IS NOT NULL) * 4 + (lease_ms IS NULL AND shares_slot IS NULL) * 2 + (not_before IS NOT NULL))
        || ' ' || workflow || '@' || code_version),
    coalesce(not_before, created_at), head
) WHERE status IN ('pending', 'running') AND queue IS NOT NULL AND grant_hash IS NULL AND NOT unknown_tail
       AND ("group" IS NOT NULL OR priority IS NOT NULL);
CREATE INDEX heads_slots ON heads (
    (namespace || '/' || queue), "group", CAST(status = 'running' AND grant_hash IS NOT NULL AS integer),
    CAST(shares_slot IS NULL AS integer)
) WHERE "group" IS NOT NULL AND lease_ms IS NOT NULL AND status IN ('pending', 'running', 'parked');
CREATE INDEX troubles_unsorted ON troubles (namespace, head) WHERE cause IS NULL;
CREATE INDEX troubles_by_time ON troubles (namespace, cause, at, head) WHERE cause IS NOT NULL;
CREATE INDEX troubles_listed ON troubles (cause, (-head)) WHERE cause IS NOT NULL AND head > 0;
CREATE INDEX heads_by_end ON heads (ended_at) WHERE ended_at IS NOT NULL;
CREATE INDEX heads_by_workflow ON heads (namespace, workflow, status);
CREATE INDEX heads_by_parent ON heads (namespace, coalesce(parent_incarnation, 0), status);
CREATE INDEX heads_by_group ON heads (namespace, "group", status) WHERE "group" IS NOT NULL;
CREATE INDEX heads_by_rerun ON heads (namespace, rerun_of) WHERE rerun_of IS NOT NULL;
CREATE INDEX heads_created ON heads (created_at);
CREATE INDEX rates_expiring ON rates (expires_at);
CREATE INDEX heads_held ON heads (namespace, wake_at, head) WHERE status = 'parked' AND instr(waits, '"id":"~rate ');
CREATE INDEX schedules_by_look ON schedules (look_at) WHERE look_at IS NOT NULL;
CREATE INDEX schedules_by_trouble ON schedules (trouble_at) WHERE trouble_at IS NOT NULL;
CREATE INDEX schedules_by_decision ON schedules (decided_at);
CREATE INDEX seen_keys_by_age ON seen_keys (seen_at);
CREATE INDEX blobs_hung ON blobs (head) WHERE ref = 'loom/hung';
CREATE INDEX large_values_to_purge ON large_values (unused_since)
    WHERE unused_since IS NOT NULL AND CAST(substr(bytes, 1, 11) AS text) <> 'loom.object';
CREATE INDEX large_values_of_objects ON large_values (unused_since, digest)
    WHERE unused_since IS NOT NULL AND CAST(substr(bytes, 1, 11) AS text) = 'loom.object';
CREATE INDEX heads_budgeted ON heads (root) WHERE budgets IS NOT NULL;
CREATE INDEX budgets_shared ON budgets (namespace, id, name) WHERE name IS NOT NULL;
CREATE INDEX budgets_watched ON budgets (namespace, id) WHERE is_watched;
CREATE INDEX budgets_of_trees ON budgets (check_at) WHERE check_at IS NOT NULL;
CREATE INDEX reservations_by_budget ON reservations (namespace, budget_id);
CREATE INDEX budget_waits_in_order ON budget_waits (namespace, budget_id, amount, since, incarnation);
CREATE INDEX budget_waits_raising ON budget_waits (namespace, budget_id, amount, since, incarnation)
    WHERE raises;
CREATE INDEX heads_by_subject ON heads (namespace, subject, head) WHERE subject IS NOT NULL;
CREATE INDEX inbox_by_sender ON inbox (sender) WHERE sender IS NOT NULL;
CREATE INDEX heads_in_debt ON heads (debt_list, namespace, head) WHERE debt_list IS NOT NULL;
CREATE INDEX heads_unwinding ON heads (namespace, head)
    WHERE status = 'parked' AND instr(waits, '~cancelled children');
CREATE INDEX heads_cancelled ON heads (namespace, queue, cancel_requested_at)
    WHERE status IN ('pending', 'running') AND grant_hash IS NULL AND cancel_seq IS NOT NULL;
CREATE INDEX blobs_failing ON blobs (head) WHERE ref = 'loom/failing';
CREATE INDEX inbox_for_next_run ON inbox (head) WHERE consumed_at_seq IS NULL AND next_start IS NOT NULL;
CREATE INDEX blobs_unawaited ON blobs (head) WHERE ref = 'loom/unawaited';
CREATE TRIGGER heads_troubled AFTER UPDATE OF status ON heads
WHEN (OLD.status IN ('failed', 'cancelled') OR NEW.status IN ('failed', 'cancelled')
      OR instr(OLD.waits, '"operator":') OR instr(NEW.waits, '"operator":'))
 AND (OLD.incarnation, OLD.status, OLD.status_at, OLD.park_seq, OLD.waits, OLD.rerun_as, OLD.heir, OLD.workflow) IS NOT
     (NEW.incarnation, NEW.status, NEW.status_at, NEW.park_seq, NEW.waits, NEW.rerun_as, NEW.heir, NEW.workflow)
BEGIN
    DELETE FROM troubles WHERE head = NEW.head;
    INSERT INTO troubles (head, incarnation, seq, namespace)
    SELECT NEW.head, NEW.incarnation, coalesce(NEW.park_seq, 0), NEW.namespace
     WHERE NEW.status = 'parked' AND instr(NEW.waits, '"operator":') OR NEW.rerun_as IS NULL AND NEW.heir IS NULL AND (
        NEW.status = 'failed'
        OR NEW.status = 'cancelled' AND NEW.deadline_at <= coalesce(NEW.cancel_requested_at, NEW.ended_at)
    );
END;
CREATE INDEX heads_by_debt_kinds ON heads
    (debt_list, (namespace || ' ' || workflow || ' ' || coalesce(debt_kinds, '')), head) WHERE debt_list IS NOT NULL;
CREATE INDEX heads_unwinding_by_workflow ON heads ((namespace || ' ' || workflow), status_at, head)
    WHERE status = 'parked' AND instr(waits, '~cancelled children') AND debts IS NOT NULL;
CREATE INDEX past_messages_by_age ON past_messages (chain, consumed_at);
CREATE INDEX past_messages_in_order ON past_messages (chain, inbox_seq);
CREATE INDEX heads_with_failed_items ON heads (ended_at) WHERE substr(item_tally, 2, 1) <> '0' AND rerun_as IS NULL;
CREATE INDEX edges_counted ON edges (parent_incarnation) WHERE tally IS NOT NULL;
DELETE FROM "sqlite_sequence";
INSERT INTO "sqlite_sequence" VALUES('outbox',38);
INSERT INTO "sqlite_sequence" VALUES('reports',1);
INSERT INTO "sqlite_sequence" VALUES('approvals',1);
COMMIT;
PRAGMA user_version = 33;
