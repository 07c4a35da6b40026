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
INSERT INTO "approvals" VALUES(1,21,'conformance','dump-eb5f66a087bd',6890943412734506622,6890943412734506622,'conformance','refund','null','{}','[]',NULL,'open',1798515709225,NULL,NULL,NULL,NULL,NULL);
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
INSERT INTO "audits" VALUES(1,1,7135721472398066946,1,1,'789f48fa5101794d4a2a40b384e9cfb448643e7519919f2e95cd0eb30959898b','{"port_version":15,"fold":{"last_seq":1},"digest":"789f48fa5101794d4a2a40b384e9cfb448643e7519919f2e95cd0eb30959898b","size":116,"workflow":"conformance"}',NULL,NULL,NULL);
INSERT INTO "audits" VALUES(2,1,144813684595687770,1,1,'f5dbff2f6fb9a5b18ab8470a596ca53876e99cbddc247edf2cd677d1d8f20519','{"port_version":15,"fold":{"last_seq":1},"digest":"f5dbff2f6fb9a5b18ab8470a596ca53876e99cbddc247edf2cd677d1d8f20519","size":100,"workflow":"conformance"}',NULL,NULL,NULL);
INSERT INTO "audits" VALUES(22,1,4302240478661841034,1,2,'c9d1076ee729d33ea01ef2328b152f69f744105515ca8a5fc406df6a10e5141a','{"port_version":15,"fold":{"status":"parked","last_seq":2,"park_seq":2,"greatest_fence":"4294967297"},"digest":"c9d1076ee729d33ea01ef2328b152f69f744105515ca8a5fc406df6a10e5141a","size":215,"has_begun":true,"workflow":"conformance"}','[{"id":"timer","timer":{"wake_at":1798515709220,"delay_ms":null}}]',NULL,NULL);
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
INSERT INTO "budget_waits" VALUES('conformance','f486f4118a94a99dfef0c0547406f39d',4354977176052809588,0,2,5.0,1798515709257);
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
INSERT INTO "budgets" VALUES('conformance','f486f4118a94a99dfef0c0547406f39d','budget-359f6a46431b','acme','usd',NULL,'10',NULL,'7.5',2.5,0,NULL,NULL);
CREATE TABLE clock (only INTEGER PRIMARY KEY CHECK (only = 1), seen_at INTEGER NOT NULL);
INSERT INTO "clock" VALUES(1,1798515709355);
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
    orphaned           INTEGER NOT NULL DEFAULT 0, types TEXT, awaited INTEGER, -- the parent ended first, and the child must be ended too
    UNIQUE (parent_head, parent_incarnation, child_key)
) STRICT;
INSERT INTO "edges" VALUES(1,5,117543204631327481,'done','conformance','dump-9f6e680cc5b2~croocngmcmvl72dbqnlxpecyopo',1996428391184792959,'completed','{"paid":3}','cancel','chain',0,NULL,'conformance@0','74234e98afe7498fb5daf1f36ac2d78acc339464f950703b8c019892f982b90b',0,0,NULL,0);
INSERT INTO "edges" VALUES(2,5,117543204631327481,'open','conformance','dump-9f6e680cc5b2~c3nlucdfrcta5tqu6aehp6npgv4',5941153101521718671,'open',NULL,'cancel','chain',0,NULL,'conformance@0','74234e98afe7498fb5daf1f36ac2d78acc339464f950703b8c019892f982b90b',0,0,NULL,0);
INSERT INTO "edges" VALUES(3,19,9219592573535859150,'kept','conformance','dump-e56adeaad007~cy27rccrqivddozbrmtiwt45dx3',1383370545412788905,'open',NULL,'cancel','chain',0,NULL,'conformance@0','74234e98afe7498fb5daf1f36ac2d78acc339464f950703b8c019892f982b90b',0,0,NULL,0);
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
INSERT INTO "events" VALUES(1,1,'EXECUTION_STARTED','{"workflow":"conformance","code_version":"0","queue":"queue-50cf4f3ea85e","input":null,"parent":null,"cancel":false}',NULL,0,1,NULL,NULL,'key-c24d4fe222e7','e80508aadc1f0c81dc1c20e55031d58e957cebb4dfa3cbbb959cc34e9c06a094',NULL,1798515708826,NULL);
INSERT INTO "events" VALUES(2,1,'EXECUTION_STARTED','{"workflow":"conformance","code_version":"0","queue":null,"input":null,"parent":null,"cancel":false}',NULL,0,1,NULL,NULL,'key-42250cd1cf0d','d54c1a05d60c12b21af80cff53f8676e8fde6143a847c327e79754e4b3cf4c8a',NULL,1798515708832,NULL);
INSERT INTO "events" VALUES(3,1,'EXECUTION_STARTED','{"workflow":"conformance","code_version":"0","queue":"queue-bbb1a31ed0a3","input":null,"parent":null,"cancel":false}',NULL,0,1,NULL,NULL,'key-019b6c53212f','60b5509f8f7105297bf835aac3d6460c1b0b226de8dfe45c804aa2dda26a4ddc',NULL,1798515708841,NULL);
INSERT INTO "events" VALUES(4,1,'EXECUTION_STARTED','{"workflow":"conformance","code_version":"0","queue":"queue-bbb1a31ed0a3","input":null,"parent":null,"cancel":false}',NULL,0,1,NULL,NULL,'key-b94f2e8d4729','709f1599399d828a1a02c251f4f073a6886e2170b666b5f0ea192f4bfcc7609f',NULL,1798515708860,NULL);
INSERT INTO "events" VALUES(5,1,'EXECUTION_STARTED','{"workflow":"conformance","code_version":"0","queue":"queue-50cf4f3ea85e","input":null,"parent":null,"cancel":false}',NULL,0,1,NULL,NULL,'key-46d6a4ad3be0','8f89edcf7c8f3c4937ec3b2d02c54b4209b206b2cf4a3f715149e7bd473e459e',NULL,1798515708877,NULL);
INSERT INTO "events" VALUES(5,2,'loaded','{"loom.value":"8dd8c429f56aeaccae1c540f78a366e07f80c0a73bb128291b6bca3ba349abc9","bytes":7}',NULL,4294967297,0,NULL,NULL,'key-3843425648d2','cb60c1974b0c7de76dd393308607ee4cd66fc24605ab511409a67d5e0db43af3',NULL,1798515708918,NULL);
INSERT INTO "events" VALUES(5,3,'CHILD_STARTED','{"key":"done","child":{"namespace":"conformance","execution_id":"dump-9f6e680cc5b2~croocngmcmvl72dbqnlxpecyopo","incarnation":"1996428391184792959"},"workflow":"conformance","attached":false}',NULL,4294967297,1,NULL,NULL,'key-51a39c4678c8','beeae7c0b4be9d86ea09b15f4cfc019cc314c1aee5c390c27b013f14dde7b032',NULL,1798515708928,NULL);
INSERT INTO "events" VALUES(5,4,'CHILD_STARTED','{"key":"open","child":{"namespace":"conformance","execution_id":"dump-9f6e680cc5b2~c3nlucdfrcta5tqu6aehp6npgv4","incarnation":"5941153101521718671"},"workflow":"conformance","attached":false}',NULL,4294967297,1,NULL,NULL,'key-0ac4e83a1bac','3564ee1252f360070fb8fb8a1d0eaf4678b72b74b4fcde49570433bf6a958979',NULL,1798515708936,NULL);
INSERT INTO "events" VALUES(5,5,'EXECUTION_SUSPENDED','{"waits":[{"id":"open","child":{"key":"open"}},{"id":"mail","message":{"name":"mail","key":"k"}}],"seen_cancel_seq":null}',NULL,4294967297,1,NULL,NULL,'key-8fbbf33ded4c','59c9eec6f683ca8f3d2aecf2737a33a0f1a0e1522991f362fba5fd816450bf2d',NULL,1798515708954,NULL);
INSERT INTO "events" VALUES(6,1,'EXECUTION_STARTED','{"workflow":"conformance","code_version":"0","queue":"queue-50cf4f3ea85e","input":null,"parent":{"namespace":"conformance","execution_id":"dump-9f6e680cc5b2","incarnation":"117543204631327481","key":"done"},"cancel":false}',NULL,0,1,NULL,NULL,NULL,NULL,NULL,1798515708928,NULL);
INSERT INTO "events" VALUES(6,2,'EXECUTION_COMPLETED','{"paid":3}',NULL,4294967297,1,NULL,NULL,'key-821d1389f6c1','ded2f2d109925983f6105fb3c8f4c09adb8b9443e12dae3aca30f6d47d8552f1',NULL,1798515708950,NULL);
INSERT INTO "events" VALUES(7,1,'EXECUTION_STARTED','{"workflow":"conformance","code_version":"0","queue":"queue-50cf4f3ea85e","input":null,"parent":{"namespace":"conformance","execution_id":"dump-9f6e680cc5b2","incarnation":"117543204631327481","key":"open"},"cancel":false}',NULL,0,1,NULL,NULL,NULL,NULL,NULL,1798515708936,NULL);
INSERT INTO "events" VALUES(8,1,'EXECUTION_STARTED','{"workflow":"conformance","code_version":"0","queue":"queue-50cf4f3ea85e","input":null,"parent":null,"cancel":false}',NULL,0,1,NULL,NULL,'key-2801c1f22fc6','c003f20327a28f20e78a73d6a62e649697b5d2364bb3640e1cfab1d45896d388',NULL,1798515708961,NULL);
INSERT INTO "events" VALUES(8,2,'EXECUTION_SUSPENDED','{"waits":[{"id":"mail","message":{"name":"mail","key":null}}],"seen_cancel_seq":null}',NULL,4294967297,1,NULL,NULL,'key-04665cc68ab9','e3a0c98d86da1d17e1ffe14a358fabd9eb55dd1249875af0ddcf167954f02586',NULL,1798515708970,NULL);
INSERT INTO "events" VALUES(8,3,'MESSAGE_CONSUMED','{"message_id":"message-21e831951407","name":"mail","key":null,"payload":{"text":"é\\u0000"},"wait":"mail"}',NULL,4294967298,1,NULL,NULL,NULL,NULL,NULL,1798515708973,NULL);
INSERT INTO "events" VALUES(8,4,'EXECUTION_RESUMED','{"wait":"mail","keys":null,"by":"send"}',NULL,4294967298,1,NULL,2,NULL,NULL,NULL,1798515708973,NULL);
INSERT INTO "events" VALUES(9,1,'EXECUTION_STARTED','{"workflow":"conformance","code_version":"0","queue":"queue-50cf4f3ea85e","input":null,"parent":null,"cancel":false}',NULL,0,1,NULL,NULL,'key-50b480986372','09d23a89fa8760468d17d4b0189486ef1eb0ccd35c9b910b1f03df45501bc8fd',NULL,1798515708977,NULL);
INSERT INTO "events" VALUES(9,2,'EXECUTION_SUSPENDED','{"waits":[{"id":"timer","timer":{"wake_at":1798519308983,"delay_ms":null}}],"seen_cancel_seq":null}',NULL,4294967297,1,NULL,NULL,'key-dc14588f7b09','0722f1d4d23592819ff73bfe5498e41840e571e32172e68e0005d9ff8020ea28',NULL,1798515708983,NULL);
INSERT INTO "events" VALUES(9,3,'EXECUTION_CANCEL_REQUESTED','{"by":"request","reason":null}',NULL,4294967297,1,NULL,NULL,NULL,NULL,NULL,1798515708987,NULL);
INSERT INTO "events" VALUES(9,4,'EXECUTION_RESUMED','{"wait":null,"keys":null,"by":"cancel"}',NULL,4294967298,1,NULL,2,NULL,NULL,NULL,1798515708987,NULL);
INSERT INTO "events" VALUES(10,1,'EXECUTION_STARTED','{"workflow":"conformance","code_version":"0","queue":"queue-50cf4f3ea85e","input":null,"parent":null,"cancel":false}',NULL,0,1,NULL,NULL,'key-11a81e1c099f','f530aded69a6bc44b7e40fdfe58693b946bcd9fa7279b984fb03d5ba75e97b08',NULL,1798515708991,NULL);
INSERT INTO "events" VALUES(10,2,'EXECUTION_COMPLETED','null',NULL,4294967297,1,NULL,NULL,'key-8ebe3a0e015c','e5c5c48c26bcd88a2fc3b5e3aa974c884744812d3258c4b930bdff137ef08dc7',NULL,1798515709002,NULL);
INSERT INTO "events" VALUES(11,1,'EXECUTION_STARTED','{"workflow":"conformance","code_version":"0","queue":"queue-50cf4f3ea85e","input":null,"parent":null,"cancel":false}',NULL,0,1,NULL,NULL,'key-5e8e0bb39ef1','1fcee11adae3b60ff9bc06f18000ebb0a00aa93a701efa9ff5cf61828cf4059a',NULL,1798515709011,NULL);
INSERT INTO "events" VALUES(11,2,'EXECUTION_FAILED','null',NULL,4294967297,1,NULL,NULL,'key-abde2a9ba197','923628b76231ae6a25f4649f9fd919ee776ad497574566ffaef2c4df02102de0',NULL,1798515709034,NULL);
INSERT INTO "events" VALUES(12,1,'EXECUTION_STARTED','{"workflow":"conformance","code_version":"0","queue":"queue-50cf4f3ea85e","input":null,"parent":null,"cancel":false}',NULL,0,1,NULL,NULL,'key-fcc39539cf9d','3a46cc4a81b8a990624beca4e3fd9234ef29d70e93b14001d281a2642a54cd0b',NULL,1798515709037,NULL);
INSERT INTO "events" VALUES(12,2,'EXECUTION_CANCEL_REQUESTED','{"by":"request","reason":null}',NULL,4294967297,1,NULL,NULL,NULL,NULL,NULL,1798515709050,NULL);
INSERT INTO "events" VALUES(12,3,'EXECUTION_CANCELLED','{"by":"request","reason":null,"detail":null}',NULL,4294967297,1,NULL,NULL,'key-02e122a30b91','3358ef6807e26c944821613a99af4d2d4efa08ee89a8e6494a842377ab472e6c',NULL,1798515709056,NULL);
INSERT INTO "events" VALUES(13,1,'EXECUTION_STARTED','{"workflow":"conformance","code_version":"0","queue":"queue-50cf4f3ea85e","input":null,"parent":null,"cancel":false}',NULL,0,1,NULL,NULL,'key-efb6b3f1ab70','1a8c84f8444380a707e7b6fd5081529154cdb320d9cd28a9d15b8b360769b3d4',NULL,1798515709061,NULL);
INSERT INTO "events" VALUES(13,2,'EXECUTION_COMPLETED','null',NULL,4294967297,1,NULL,NULL,'key-351ff974cc25','5a9e3357a10dfe9f120f6918909b94d18f29e37df86d1468598b327fe311d2df',NULL,1798515709078,NULL);
INSERT INTO "events" VALUES(15,1,'EXECUTION_STARTED','{"workflow":"conformance","code_version":"0","queue":"serial","input":null,"parent":null,"cancel":false}',NULL,0,1,NULL,NULL,'first','ee372e06c32c0af7a66b5aa436711fc1c8eb383035e553a7a907f32c37ffe062',NULL,1798515709116,NULL);
INSERT INTO "events" VALUES(15,2,'EXECUTION_CANCELLED','{"by":"request","reason":"a later start has replaced it","detail":null}',NULL,0,1,NULL,NULL,NULL,NULL,NULL,1798515709127,NULL);
INSERT INTO "events" VALUES(16,1,'EXECUTION_STARTED','{"workflow":"conformance","code_version":"0","queue":"serial","input":null,"parent":null,"cancel":false}',NULL,0,1,NULL,NULL,'replacement','ee372e06c32c0af7a66b5aa436711fc1c8eb383035e553a7a907f32c37ffe062',NULL,1798515709127,NULL);
INSERT INTO "events" VALUES(17,1,'EXECUTION_STARTED','{"workflow":"conformance","code_version":"0","queue":"queue-50cf4f3ea85e","input":null,"parent":null,"cancel":false}',NULL,0,1,NULL,NULL,'key-521ac670c6fd','b1f7005da7607262f4a0c93093242ac44085809256183ab9637d0a3a1564017c',NULL,1798515709137,NULL);
INSERT INTO "events" VALUES(17,2,'CHILD_STARTED','{"key":"kept","child":{"namespace":"conformance","execution_id":"dump-e56adeaad007~cy27rccrqivddozbrmtiwt45dx3","incarnation":"1383370545412788905"},"workflow":"conformance","attached":false}',NULL,4294967297,1,NULL,NULL,'key-447a086cea8e','0ec5f9b4d093a4682c852316539b1b94e4a1d76bbcc56fdac2d21be26255e849',NULL,1798515709152,NULL);
INSERT INTO "events" VALUES(17,3,'EXECUTION_CONTINUED','{"next":{"namespace":"conformance","execution_id":"dump-e56adeaad007","incarnation":"9219592573535859150"}}',NULL,4294967297,1,NULL,NULL,'key-ff1fe2dc9b55','b656e3ab4b25fff59386a09e549ea6713eee14af4b461a15ceb88ac0d90fe2d2',NULL,1798515709161,NULL);
INSERT INTO "events" VALUES(18,1,'EXECUTION_STARTED','{"workflow":"conformance","code_version":"0","queue":"queue-50cf4f3ea85e","input":null,"parent":{"namespace":"conformance","execution_id":"dump-e56adeaad007","incarnation":"5800841850356194257","key":"kept"},"cancel":false}',NULL,0,1,NULL,NULL,NULL,NULL,NULL,1798515709152,NULL);
INSERT INTO "events" VALUES(19,1,'EXECUTION_STARTED','{"workflow":"conformance","code_version":"0","queue":"queue-50cf4f3ea85e","input":null,"parent":null,"cancel":false}',NULL,4294967297,1,NULL,NULL,'start of the chain key-521ac670c6fd',NULL,NULL,1798515709161,NULL);
INSERT INTO "events" VALUES(20,1,'EXECUTION_STARTED','{"workflow":"conformance","code_version":"0","queue":"queue-50cf4f3ea85e","input":null,"parent":null,"cancel":false}',NULL,0,1,NULL,NULL,'key-8f4346b14778','1ec02359e478bf9f4b7234015c0bfd04ce4273df98d9ae4e3f7d93773003f4af',NULL,1798515709169,NULL);
INSERT INTO "events" VALUES(21,1,'EXECUTION_STARTED','{"workflow":"conformance","code_version":"0","queue":"queue-50cf4f3ea85e","input":null,"parent":null,"cancel":false}',NULL,0,1,NULL,NULL,'key-095ff33f94fc','7cc2b8f6b93456899ad6d6c7a5d6a1c4d3dff8c287b20ba12fcf0c5e87f289b7',NULL,1798515709204,NULL);
INSERT INTO "events" VALUES(21,2,'EXECUTION_APPROVAL_REQUESTED','{"key":"refund"}',NULL,4294967297,1,NULL,NULL,'key-6d216b655209','1630474acda1d66704a439fb94eebcd8147ad2493283c0ad4764b00a151de476',NULL,1798515709225,NULL);
INSERT INTO "events" VALUES(22,1,'EXECUTION_STARTED','{"workflow":"conformance","code_version":"0","queue":"queue-50cf4f3ea85e","input":null,"parent":null,"cancel":false}',NULL,0,1,NULL,NULL,'key-47fa058cb229','b60814c9b595f14dd6d8d751d59bdec7e90e913b0d2b2038294c50e9af583298',NULL,1798515709213,NULL);
INSERT INTO "events" VALUES(22,2,'EXECUTION_SUSPENDED','{"waits":[{"id":"timer","timer":{"wake_at":1798515709220,"delay_ms":null}}],"seen_cancel_seq":null}',NULL,4294967297,1,NULL,NULL,'key-0edb1442af51','d565e09447812379bd407398e9280a2db0de3cc950aa8f38752eaa4dfbd326e0',NULL,1798515709220,NULL);
INSERT INTO "events" VALUES(23,1,'EXECUTION_STARTED','{"workflow":"conformance","code_version":"0","queue":"queue-50cf4f3ea85e","input":null,"parent":null,"cancel":false}',NULL,0,1,NULL,NULL,'key-c5bd63d6dee9','a996caf1620751e33163211024570ba3a06f422fc273484309519876c79a2c74',NULL,1798515709237,NULL);
INSERT INTO "events" VALUES(23,2,'EXECUTION_SUSPENDED','{"waits":[{"id":"~budget f486f4118a94a99dfef0c0547406f39d 5 wait","timer":{"wake_at":null,"delay_ms":null}}],"seen_cancel_seq":null}',NULL,4294967297,1,NULL,NULL,'key-f4bfff6e0a53','6af8d76fa8570a0a6cc8f60bf10f8743f1824028c348250ce025f4d855c68746',NULL,1798515709257,NULL);
INSERT INTO "events" VALUES(24,1,'EXECUTION_STARTED','{"workflow":"conformance","code_version":"0","queue":"q","input":null,"parent":null,"cancel":false,"schedule":{"name":"nightly","time":1798515709000,"offset_s":3600,"zone":"Europe/Berlin","rules":"VFppZjIAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAQAAAAEAAAAAAAAAVFppZjIAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAA8AAAABAAAABL/////b6Jh+P////+bDBdg/////5vV2vD/////nNmukP////+dpLWQ/////565kJD/////n4SXkP/////ICXGQ/////8znSxD/////zakXkP/////OokMQ/////8+SNBD/////0IIlEP/////RchYQ/////9G2lgD/////0li+gP/////SoU8Q/////9NjG5D/////1EsjkP/////VOdEg/////9Vn55D/////1ahzAP/////WKbQQ/////9csGhD/////2AmWEP/////ZAsGQ/////9npeBAAAAAAE01EEAAAAAAUM/qQAAAAABUj65AAAAAAFhPckAAAAAAXA82QAAAAABfzvpAAAAAAGOOvkAAAAAAZ06CQAAAAABrDkZAAAAAAG7y9EAAAAAAcrK4QAAAAAB2cnxAAAAAAHoyQEAAAAAAffIEQAAAAACBschAAAAAAIVxjEAAAAAAiTFQQAAAAACM8RRAAAAAAJCw2EAAAAAAlHCcQAAAAACYMGBAAAAAAJwVDkAAAAAAn9TSQAAAAACjlJZAAAAAAKdUWkAAAAAAqxQeQAAAAACu0+JAAAAAALKTpkAAAAAAtlNqQAAAAAC6Ey5AAAAAAL3S8kAAAAAAwZK2QAAAAADFd2RACAQIBAgECAQIBAgECAQMBAgECAQMBAgECAQIBAgECAQIBAgECAQIBAgECAQIBAgECAQIBAgECAQIBAgEAAAyIAAAAABwgAQQAAA4QAAkAACowAQ1MTVQAQ0VTVABDRVQAQ0VNVAAKQ0VULTFDRVNULE0zLjUuMCxNMTAuNS4wLzMK"}}',NULL,0,1,NULL,NULL,NULL,NULL,NULL,1798515709277,NULL);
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
INSERT INTO "firings" VALUES(4785325895804300248,1,1798515709000,NULL,1798515709277,'run','started','nightly~run-28138ff461ee',NULL);
CREATE TABLE grants (
    head  INTEGER NOT NULL,
    token INTEGER NOT NULL,
    rule  TEXT    NOT NULL,
    owner TEXT,
    at    INTEGER NOT NULL,
    PRIMARY KEY (head, token)
) STRICT, WITHOUT ROWID;
INSERT INTO "grants" VALUES(5,4294967297,'claim','owner-c9ece62ddabf',1798515708893);
INSERT INTO "grants" VALUES(6,4294967297,'claim','owner-f6e58d0dd44c',1798515708946);
INSERT INTO "grants" VALUES(8,4294967297,'claim','owner-4f95ae15cef0',1798515708966);
INSERT INTO "grants" VALUES(9,4294967297,'claim','owner-74258be45d07',1798515708981);
INSERT INTO "grants" VALUES(10,4294967297,'claim','owner-5d2d4e07155f',1798515708995);
INSERT INTO "grants" VALUES(11,4294967297,'claim','owner-d7b666551e5f',1798515709022);
INSERT INTO "grants" VALUES(12,4294967297,'claim','owner-a15c81e59320',1798515709042);
INSERT INTO "grants" VALUES(13,4294967297,'claim','owner-7e0b13d79f41',1798515709069);
INSERT INTO "grants" VALUES(17,4294967297,'claim','owner-c32baa3ba916',1798515709145);
INSERT INTO "grants" VALUES(20,4294967297,'claim','owner-79ffa32e03a0',1798515709173);
INSERT INTO "grants" VALUES(20,4294967298,'claim','owner-6783fa9ab660',1798515709181);
INSERT INTO "grants" VALUES(21,4294967297,'claim','owner-5a29cc268584',1798515709209);
INSERT INTO "grants" VALUES(22,4294967297,'claim','owner-03d68d741b95',1798515709217);
INSERT INTO "grants" VALUES(23,4294967297,'claim','owner-94fd1ac4dc5a',1798515709241);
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
    delay_ms            INTEGER, rules INTEGER, subject TEXT, postponed_until INTEGER, deletion TEXT, rerun_of TEXT, rerun_as INTEGER, "group" TEXT, priority INTEGER, shares_slot INTEGER, successor INTEGER, inbox_mark TEXT, budgets TEXT, debts TEXT, debt_list TEXT,
    UNIQUE (namespace, execution_id)
) STRICT;
INSERT INTO "heads" VALUES(1,'conformance','dump-c091d859cb42',7135721472398066946,7135721472398066946,1,0,0,NULL,NULL,NULL,'pending',1,NULL,NULL,NULL,NULL,0,'conformance','0','queue-50cf4f3ea85e',NULL,NULL,NULL,NULL,NULL,7135721472398066946,NULL,NULL,NULL,0,NULL,116,1798515708826,1798515708826,NULL,NULL,NULL,NULL,8,NULL,0,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL);
INSERT INTO "heads" VALUES(2,'conformance','dump-fc8dbb7f1c8c',144813684595687770,144813684595687770,1,1,0,NULL,NULL,NULL,'pending',1,NULL,NULL,NULL,NULL,0,'conformance','0',NULL,NULL,1798519308832,NULL,NULL,NULL,144813684595687770,NULL,NULL,NULL,0,NULL,100,1798515708832,1798515708832,NULL,NULL,NULL,NULL,8,NULL,0,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL);
INSERT INTO "heads" VALUES(3,'conformance','lanes-715801cfd996',6227033902286305715,6227033902286305715,1,0,0,NULL,NULL,NULL,'pending',1,NULL,NULL,NULL,NULL,0,'conformance','0','queue-bbb1a31ed0a3',NULL,NULL,NULL,NULL,NULL,6227033902286305715,NULL,NULL,NULL,0,NULL,116,1798515708841,1798515708841,NULL,NULL,NULL,NULL,8,NULL,0,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,'acme',1,NULL,NULL,NULL,NULL,NULL,NULL);
INSERT INTO "heads" VALUES(4,'conformance','lanes-684f50c6a186',4082716468778815865,4082716468778815865,1,0,0,NULL,NULL,NULL,'pending',1,NULL,NULL,NULL,NULL,0,'conformance','0','queue-bbb1a31ed0a3',NULL,NULL,NULL,NULL,NULL,4082716468778815865,NULL,NULL,NULL,0,NULL,116,1798515708860,1798515708860,NULL,NULL,NULL,NULL,8,NULL,0,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,'globex',NULL,NULL,NULL,NULL,NULL,NULL,NULL);
INSERT INTO "heads" VALUES(5,'conformance','dump-9f6e680cc5b2',117543204631327481,117543204631327481,1,0,4294967297,'5c88d9ed8343fd17d915e3dd486c91ecc72751872c12f469a55f514a69f4d914',NULL,1798515768893,'parked',5,NULL,5,'[{"id":"open","child":{"key":"open"}},{"id":"mail","message":{"name":"mail","key":"k"}}]',NULL,0,'conformance','0','queue-50cf4f3ea85e',NULL,NULL,NULL,NULL,NULL,117543204631327481,NULL,NULL,NULL,0,NULL,710,1798515708877,1798515708954,NULL,NULL,NULL,NULL,8,NULL,0,NULL,NULL,60000,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL);
INSERT INTO "heads" VALUES(6,'conformance','dump-9f6e680cc5b2~croocngmcmvl72dbqnlxpecyopo',1996428391184792959,1996428391184792959,1,0,4294967297,NULL,NULL,NULL,'completed',2,NULL,NULL,NULL,NULL,0,'conformance','0','queue-50cf4f3ea85e',NULL,NULL,5,117543204631327481,'done',117543204631327481,NULL,NULL,NULL,0,NULL,232,1798515708928,1798515708950,1798515708950,'completed','fa6e5718bd5d9417beaa3c279f83459c1c26d04df67ecbcdd5a0083389af72ab',NULL,8,NULL,0,NULL,NULL,60000,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL);
INSERT INTO "heads" VALUES(7,'conformance','dump-9f6e680cc5b2~c3nlucdfrcta5tqu6aehp6npgv4',5941153101521718671,5941153101521718671,1,0,0,NULL,NULL,NULL,'pending',1,NULL,NULL,NULL,NULL,0,'conformance','0','queue-50cf4f3ea85e',NULL,NULL,5,117543204631327481,'open',117543204631327481,NULL,NULL,NULL,0,NULL,222,1798515708936,1798515708936,NULL,NULL,NULL,NULL,8,NULL,0,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL);
INSERT INTO "heads" VALUES(8,'conformance','dump-fb0e2e7ccda9',5574479132113238986,5574479132113238986,1,0,4294967298,NULL,NULL,NULL,'running',4,NULL,NULL,NULL,NULL,0,'conformance','0','queue-50cf4f3ea85e',NULL,NULL,NULL,NULL,NULL,5574479132113238986,NULL,NULL,NULL,0,NULL,347,1798515708961,1798515708973,NULL,NULL,NULL,NULL,8,NULL,0,NULL,NULL,60000,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL);
INSERT INTO "heads" VALUES(9,'conformance','dump-2ab57a91c38d',7335705251759701648,7335705251759701648,1,0,4294967298,NULL,NULL,NULL,'running',4,NULL,NULL,NULL,NULL,0,'conformance','0','queue-50cf4f3ea85e',NULL,NULL,NULL,NULL,NULL,7335705251759701648,1798515708987,3,1798516308987,0,NULL,284,1798515708977,1798515708987,NULL,NULL,NULL,NULL,8,NULL,0,NULL,NULL,60000,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL);
INSERT INTO "heads" VALUES(10,'conformance','dump-16ef0d559862',8974133658225322384,8974133658225322384,1,0,4294967297,NULL,NULL,NULL,'completed',2,NULL,NULL,NULL,NULL,0,'conformance','0','queue-50cf4f3ea85e',NULL,NULL,NULL,NULL,NULL,8974133658225322384,NULL,NULL,NULL,0,NULL,120,1798515708991,1798515709002,1798515709002,'completed','74234e98afe7498fb5daf1f36ac2d78acc339464f950703b8c019892f982b90b',NULL,8,NULL,0,NULL,NULL,60000,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL);
INSERT INTO "heads" VALUES(11,'conformance','dump-ec76d3102138',8667925092753018672,8667925092753018672,1,0,4294967297,NULL,NULL,NULL,'failed',2,NULL,NULL,NULL,NULL,0,'conformance','0','queue-50cf4f3ea85e',NULL,NULL,NULL,NULL,NULL,8667925092753018672,NULL,NULL,NULL,0,NULL,120,1798515709011,1798515709034,1798515709034,'failed','74234e98afe7498fb5daf1f36ac2d78acc339464f950703b8c019892f982b90b',NULL,8,NULL,0,NULL,NULL,60000,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL);
INSERT INTO "heads" VALUES(12,'conformance','dump-310376561dd2',276974950688324839,276974950688324839,1,0,4294967297,NULL,NULL,NULL,'cancelled',3,NULL,NULL,NULL,NULL,0,'conformance','0','queue-50cf4f3ea85e',NULL,NULL,NULL,NULL,NULL,276974950688324839,1798515709050,2,NULL,0,NULL,190,1798515709037,1798515709056,1798515709056,'cancelled','a723364d1fcd892c771c8d912aed4007e60b5995ed3239220993916027c3b112',NULL,8,NULL,0,NULL,NULL,60000,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL);
INSERT INTO "heads" VALUES(13,'conformance','dump-15fcd5850702',8360963064179799695,8360963064179799695,1,0,4294967297,NULL,NULL,NULL,'completed',2,NULL,NULL,NULL,NULL,0,'conformance','0','queue-50cf4f3ea85e',NULL,NULL,NULL,NULL,NULL,8360963064179799695,NULL,NULL,NULL,0,NULL,120,1798515709061,1798515709078,1798515709078,'completed','74234e98afe7498fb5daf1f36ac2d78acc339464f950703b8c019892f982b90b',NULL,8,NULL,0,NULL,NULL,60000,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL);
INSERT INTO "heads" VALUES(14,'conformance','dump-5aea6fe34d43',4689796604259029652,4689796604259029652,1,0,4294967297,NULL,NULL,NULL,'deleted',2,NULL,NULL,NULL,NULL,0,'conformance','0','queue-50cf4f3ea85e',NULL,NULL,NULL,NULL,NULL,4689796604259029652,NULL,NULL,NULL,0,NULL,0,1798515709089,1798515709112,1798515709106,'completed','74234e98afe7498fb5daf1f36ac2d78acc339464f950703b8c019892f982b90b',NULL,8,NULL,0,NULL,NULL,60000,NULL,NULL,NULL,NULL,'a request of a client',NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL);
INSERT INTO "heads" VALUES(15,'conformance','serial~3686968689222650071',3686968689222650071,3686968689222650071,1,0,0,NULL,NULL,NULL,'cancelled',2,NULL,NULL,NULL,NULL,0,'conformance','0','serial',NULL,NULL,NULL,NULL,NULL,3686968689222650071,NULL,NULL,NULL,0,NULL,175,1798515709116,1798515709127,1798515709127,'cancelled','4cfd92ec61b574b658c6e2b96f6b26bb57a57ff7a9a94a1d853e54d15e06f8d9',NULL,8,NULL,0,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,670932982560778416,'',NULL,NULL,NULL);
INSERT INTO "heads" VALUES(16,'conformance','serial',670932982560778416,670932982560778416,1,0,0,NULL,NULL,NULL,'pending',1,NULL,NULL,NULL,NULL,0,'conformance','0','serial',NULL,NULL,NULL,NULL,NULL,670932982560778416,NULL,NULL,NULL,0,NULL,104,1798515709127,1798515709127,NULL,NULL,NULL,NULL,8,NULL,0,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,'',NULL,NULL,NULL);
INSERT INTO "heads" VALUES(17,'conformance','dump-e56adeaad007~5800841850356194257',5800841850356194257,5800841850356194257,1,0,4294967297,NULL,NULL,NULL,'continued',3,NULL,NULL,NULL,NULL,0,'conformance','0','queue-50cf4f3ea85e',NULL,NULL,NULL,NULL,NULL,5800841850356194257,NULL,NULL,NULL,0,NULL,414,1798515709137,1798515709161,1798515709161,'continued','2d20bed95b8d037f783262fab5edc45a765c68504ba8eb2f1b4c5137e8a92840',NULL,8,NULL,0,NULL,NULL,60000,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL);
INSERT INTO "heads" VALUES(18,'conformance','dump-e56adeaad007~cy27rccrqivddozbrmtiwt45dx3',1383370545412788905,1383370545412788905,1,0,0,NULL,NULL,NULL,'pending',1,NULL,NULL,NULL,NULL,0,'conformance','0','queue-50cf4f3ea85e',NULL,NULL,17,5800841850356194257,'kept',5800841850356194257,NULL,NULL,NULL,0,NULL,223,1798515709152,1798515709152,NULL,NULL,NULL,NULL,8,NULL,0,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL);
INSERT INTO "heads" VALUES(19,'conformance','dump-e56adeaad007',9219592573535859150,5800841850356194257,2,0,4294967297,NULL,NULL,NULL,'pending',1,NULL,NULL,NULL,NULL,0,'conformance','0','queue-50cf4f3ea85e',NULL,NULL,NULL,NULL,NULL,5800841850356194257,NULL,NULL,NULL,0,NULL,116,1798515709161,1798515709161,NULL,NULL,NULL,NULL,8,NULL,0,NULL,NULL,60000,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL);
INSERT INTO "heads" VALUES(20,'conformance','dump-981198d43328',2073452715421550476,2073452715421550476,1,0,4294967298,'b6b66ac77b7f93b86cb1ab99c412af876226260bf4bccffa0e4347ddf3b71a0a','owner-6783fa9ab660',1798515769181,'running',1,NULL,NULL,NULL,NULL,0,'conformance','0','queue-50cf4f3ea85e',NULL,NULL,NULL,NULL,NULL,2073452715421550476,NULL,NULL,NULL,1,NULL,116,1798515709169,1798515709173,NULL,NULL,NULL,NULL,8,NULL,0,NULL,NULL,60000,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL);
INSERT INTO "heads" VALUES(21,'conformance','dump-eb5f66a087bd',6890943412734506622,6890943412734506622,1,0,4294967297,'ca5ad6e49662ae4bc7ab99e585c80889a42a82c117cefc2206249e403e4513eb','owner-5a29cc268584',1798515769209,'running',2,NULL,NULL,NULL,NULL,0,'conformance','0','queue-50cf4f3ea85e',NULL,NULL,NULL,NULL,NULL,6890943412734506622,NULL,NULL,NULL,0,NULL,132,1798515709204,1798515709209,NULL,NULL,NULL,NULL,8,NULL,0,NULL,NULL,60000,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL);
INSERT INTO "heads" VALUES(22,'conformance','dump-9fa8c5373376',4302240478661841034,4302240478661841034,1,0,4294967297,NULL,NULL,NULL,'parked',2,NULL,2,'[{"id":"timer","timer":{"wake_at":1798515709220,"delay_ms":null}}]',1798515709220,0,'conformance','0','queue-50cf4f3ea85e',NULL,NULL,NULL,NULL,NULL,4302240478661841034,NULL,NULL,NULL,0,NULL,215,1798515709213,1798515709220,NULL,NULL,NULL,NULL,8,NULL,0,NULL,NULL,60000,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL);
INSERT INTO "heads" VALUES(23,'conformance','dump-cdbcfd42fe2a',4354977176052809588,4354977176052809588,1,0,4294967297,'7eb5e1485c7dd22fe319cc20aa0803fd0c4918d35084fc8af9244b6a36b2c190',NULL,1798515769241,'parked',2,NULL,2,'[{"id":"~budget f486f4118a94a99dfef0c0547406f39d 5 wait","timer":{"wake_at":null,"delay_ms":null}}]',NULL,0,'conformance','0','queue-50cf4f3ea85e',NULL,NULL,NULL,NULL,NULL,4354977176052809588,NULL,NULL,NULL,0,NULL,248,1798515709237,1798515709257,NULL,NULL,NULL,NULL,8,NULL,0,NULL,NULL,60000,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,'[{"id":"f486f4118a94a99dfef0c0547406f39d","unit":"usd","amount":"10","name":"budget-359f6a46431b","key":"acme","chain":null,"then":"wait"}]',NULL,NULL);
INSERT INTO "heads" VALUES(24,'dumped','nightly~run-28138ff461ee',8778147276512619180,8778147276512619180,1,0,0,NULL,NULL,NULL,'pending',1,NULL,NULL,NULL,NULL,0,'conformance','0','q',NULL,NULL,NULL,NULL,NULL,8778147276512619180,NULL,NULL,NULL,0,NULL,1140,1798515709277,1798515709277,NULL,NULL,NULL,NULL,8,NULL,0,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL);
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
INSERT INTO "inbox" VALUES(5,'message-b1fc03bf9e8c',1,'mail','other','{"x":1}',NULL,1798515708958,0,NULL,NULL,'{"x":"Decimal"}',NULL,NULL,NULL,NULL);
INSERT INTO "inbox" VALUES(8,'message-21e831951407',1,'mail',NULL,'{"text":"é\\u0000"}',NULL,1798515708973,1,3,1798515708973,NULL,NULL,NULL,NULL,NULL);
INSERT INTO "inbox" VALUES(19,'message-b948f8c79778',1,'mail',NULL,'null',NULL,1798515709157,0,NULL,NULL,NULL,NULL,NULL,NULL,NULL);
CREATE TABLE lane_changes (
    id       INTEGER PRIMARY KEY,
    place    TEXT NOT NULL,
    "group"  TEXT NOT NULL,
    priority INTEGER NOT NULL, -- the highest of the executions that it may concern
    freed_at INTEGER -- when a slot became free, or a limit changed
);
INSERT INTO "lane_changes" VALUES(1,'conformance/queue-bbb1a31ed0a3','globex',0,NULL);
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
INSERT INTO "lanes" VALUES('conformance/queue-bbb1a31ed0a3','acme','8 1 2 conformance@0','conformance@0',8,0,1,1,NULL,1,0);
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
INSERT INTO "leader_leases" VALUES('dumped','somebody',1,1798515710355,NULL,1000);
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
INSERT INTO "limits" VALUES(1,'conformance','queue-bbb1a31ed0a3','*',NULL,0,NULL,NULL,NULL,1798515708836);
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
INSERT INTO "nodes" VALUES('timers.old','timers','0.1.0','["redrives"]',1798515709355);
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
INSERT INTO "outbox" VALUES(1,1,'loom.notify-resume.v1','conformance/dump-c091d859cb42','{"namespace":"conformance","execution":"dump-c091d859cb42","incarnation":"7135721472398066946","queue":"queue-50cf4f3ea85e","workflow":"conformance","reason":"started","sequence":1}',NULL,1798515708826,0,NULL);
INSERT INTO "outbox" VALUES(2,3,'loom.notify-resume.v1','conformance/lanes-715801cfd996','{"namespace":"conformance","execution":"lanes-715801cfd996","incarnation":"6227033902286305715","queue":"queue-bbb1a31ed0a3","workflow":"conformance","reason":"started","sequence":1}',NULL,1798515708841,0,NULL);
INSERT INTO "outbox" VALUES(3,4,'loom.notify-resume.v1','conformance/lanes-684f50c6a186','{"namespace":"conformance","execution":"lanes-684f50c6a186","incarnation":"4082716468778815865","queue":"queue-bbb1a31ed0a3","workflow":"conformance","reason":"started","sequence":1}',NULL,1798515708860,0,NULL);
INSERT INTO "outbox" VALUES(4,5,'loom.notify-resume.v1','conformance/dump-9f6e680cc5b2','{"namespace":"conformance","execution":"dump-9f6e680cc5b2","incarnation":"117543204631327481","queue":"queue-50cf4f3ea85e","workflow":"conformance","reason":"started","sequence":1}',NULL,1798515708877,0,NULL);
INSERT INTO "outbox" VALUES(5,6,'loom.notify-resume.v1','conformance/dump-9f6e680cc5b2~croocngmcmvl72dbqnlxpecyopo','{"namespace":"conformance","execution":"dump-9f6e680cc5b2~croocngmcmvl72dbqnlxpecyopo","incarnation":"1996428391184792959","queue":"queue-50cf4f3ea85e","workflow":"conformance","reason":"started","sequence":1}',NULL,1798515708928,0,NULL);
INSERT INTO "outbox" VALUES(6,7,'loom.notify-resume.v1','conformance/dump-9f6e680cc5b2~c3nlucdfrcta5tqu6aehp6npgv4','{"namespace":"conformance","execution":"dump-9f6e680cc5b2~c3nlucdfrcta5tqu6aehp6npgv4","incarnation":"5941153101521718671","queue":"queue-50cf4f3ea85e","workflow":"conformance","reason":"started","sequence":1}',NULL,1798515708936,0,NULL);
INSERT INTO "outbox" VALUES(7,6,'loom.child-done.v1','conformance/dump-9f6e680cc5b2','{"namespace":"conformance","parent":"dump-9f6e680cc5b2","parent_incarnation":"117543204631327481","child_key":"done","child":"dump-9f6e680cc5b2~croocngmcmvl72dbqnlxpecyopo","child_incarnation":"1996428391184792959","status":"completed","sequence":2}',NULL,1798515708950,0,NULL);
INSERT INTO "outbox" VALUES(8,5,'loom.execution-parked.v1','conformance/dump-9f6e680cc5b2','{"namespace":"conformance","execution":"dump-9f6e680cc5b2","incarnation":"117543204631327481","park_seq":5,"wait_kinds":["child","message"]}',NULL,1798515708954,0,NULL);
INSERT INTO "outbox" VALUES(9,8,'loom.notify-resume.v1','conformance/dump-fb0e2e7ccda9','{"namespace":"conformance","execution":"dump-fb0e2e7ccda9","incarnation":"5574479132113238986","queue":"queue-50cf4f3ea85e","workflow":"conformance","reason":"started","sequence":1}',NULL,1798515708961,0,NULL);
INSERT INTO "outbox" VALUES(10,8,'loom.execution-parked.v1','conformance/dump-fb0e2e7ccda9','{"namespace":"conformance","execution":"dump-fb0e2e7ccda9","incarnation":"5574479132113238986","park_seq":2,"wait_kinds":["message"]}',NULL,1798515708970,0,NULL);
INSERT INTO "outbox" VALUES(11,8,'loom.notify-resume.v1','conformance/dump-fb0e2e7ccda9','{"namespace":"conformance","execution":"dump-fb0e2e7ccda9","incarnation":"5574479132113238986","queue":"queue-50cf4f3ea85e","workflow":"conformance","reason":"send","sequence":4}',NULL,1798515708973,0,NULL);
INSERT INTO "outbox" VALUES(12,9,'loom.notify-resume.v1','conformance/dump-2ab57a91c38d','{"namespace":"conformance","execution":"dump-2ab57a91c38d","incarnation":"7335705251759701648","queue":"queue-50cf4f3ea85e","workflow":"conformance","reason":"started","sequence":1}',NULL,1798515708977,0,NULL);
INSERT INTO "outbox" VALUES(13,9,'loom.execution-parked.v1','conformance/dump-2ab57a91c38d','{"namespace":"conformance","execution":"dump-2ab57a91c38d","incarnation":"7335705251759701648","park_seq":2,"wait_kinds":["timer"]}',NULL,1798515708983,0,NULL);
INSERT INTO "outbox" VALUES(14,9,'loom.execution-parked.v1','conformance/dump-2ab57a91c38d','{"namespace":"conformance","execution":"dump-2ab57a91c38d","incarnation":"7335705251759701648","park_seq":2,"wait_kinds":[]}',NULL,1798515708987,0,NULL);
INSERT INTO "outbox" VALUES(15,9,'loom.notify-resume.v1','conformance/dump-2ab57a91c38d','{"namespace":"conformance","execution":"dump-2ab57a91c38d","incarnation":"7335705251759701648","queue":"queue-50cf4f3ea85e","workflow":"conformance","reason":"cancel","sequence":4}',NULL,1798515708987,0,NULL);
INSERT INTO "outbox" VALUES(16,10,'loom.notify-resume.v1','conformance/dump-16ef0d559862','{"namespace":"conformance","execution":"dump-16ef0d559862","incarnation":"8974133658225322384","queue":"queue-50cf4f3ea85e","workflow":"conformance","reason":"started","sequence":1}',NULL,1798515708991,0,NULL);
INSERT INTO "outbox" VALUES(17,11,'loom.notify-resume.v1','conformance/dump-ec76d3102138','{"namespace":"conformance","execution":"dump-ec76d3102138","incarnation":"8667925092753018672","queue":"queue-50cf4f3ea85e","workflow":"conformance","reason":"started","sequence":1}',NULL,1798515709011,0,NULL);
INSERT INTO "outbox" VALUES(18,12,'loom.notify-resume.v1','conformance/dump-310376561dd2','{"namespace":"conformance","execution":"dump-310376561dd2","incarnation":"276974950688324839","queue":"queue-50cf4f3ea85e","workflow":"conformance","reason":"started","sequence":1}',NULL,1798515709037,0,NULL);
INSERT INTO "outbox" VALUES(19,12,'loom.notify-resume.v1','conformance/dump-310376561dd2','{"namespace":"conformance","execution":"dump-310376561dd2","incarnation":"276974950688324839","queue":null,"workflow":"conformance","reason":"cancel","sequence":2}',NULL,1798515709050,0,NULL);
INSERT INTO "outbox" VALUES(20,13,'loom.notify-resume.v1','conformance/dump-15fcd5850702','{"namespace":"conformance","execution":"dump-15fcd5850702","incarnation":"8360963064179799695","queue":"queue-50cf4f3ea85e","workflow":"conformance","reason":"started","sequence":1}',NULL,1798515709061,0,NULL);
INSERT INTO "outbox" VALUES(21,14,'loom.notify-resume.v1','conformance/dump-5aea6fe34d43','{"namespace":"conformance","execution":"dump-5aea6fe34d43","incarnation":"4689796604259029652","queue":"queue-50cf4f3ea85e","workflow":"conformance","reason":"started","sequence":1}',NULL,1798515709089,0,NULL);
INSERT INTO "outbox" VALUES(22,15,'loom.notify-resume.v1','conformance/serial','{"namespace":"conformance","execution":"serial","incarnation":"3686968689222650071","queue":"serial","workflow":"conformance","reason":"started","sequence":1}',NULL,1798515709116,0,NULL);
INSERT INTO "outbox" VALUES(23,16,'loom.notify-resume.v1','conformance/serial','{"namespace":"conformance","execution":"serial","incarnation":"670932982560778416","queue":"serial","workflow":"conformance","reason":"started","sequence":1}',NULL,1798515709127,0,NULL);
INSERT INTO "outbox" VALUES(24,17,'loom.notify-resume.v1','conformance/dump-e56adeaad007','{"namespace":"conformance","execution":"dump-e56adeaad007","incarnation":"5800841850356194257","queue":"queue-50cf4f3ea85e","workflow":"conformance","reason":"started","sequence":1}',NULL,1798515709137,0,NULL);
INSERT INTO "outbox" VALUES(25,18,'loom.notify-resume.v1','conformance/dump-e56adeaad007~cy27rccrqivddozbrmtiwt45dx3','{"namespace":"conformance","execution":"dump-e56adeaad007~cy27rccrqivddozbrmtiwt45dx3","incarnation":"1383370545412788905","queue":"queue-50cf4f3ea85e","workflow":"conformance","reason":"started","sequence":1}',NULL,1798515709152,0,NULL);
INSERT INTO "outbox" VALUES(26,17,'loom.notify-resume.v1','conformance/dump-e56adeaad007','{"namespace":"conformance","execution":"dump-e56adeaad007","incarnation":"5800841850356194257","queue":null,"workflow":"conformance","reason":"send","sequence":2}',NULL,1798515709157,0,NULL);
INSERT INTO "outbox" VALUES(27,19,'loom.notify-resume.v1','conformance/dump-e56adeaad007','{"namespace":"conformance","execution":"dump-e56adeaad007","incarnation":"9219592573535859150","queue":"queue-50cf4f3ea85e","workflow":"conformance","reason":"continued","sequence":1}',NULL,1798515709161,0,NULL);
INSERT INTO "outbox" VALUES(28,20,'loom.notify-resume.v1','conformance/dump-981198d43328','{"namespace":"conformance","execution":"dump-981198d43328","incarnation":"2073452715421550476","queue":"queue-50cf4f3ea85e","workflow":"conformance","reason":"started","sequence":1}',NULL,1798515709169,0,NULL);
INSERT INTO "outbox" VALUES(29,20,'loom.notify-resume.v1','conformance/dump-981198d43328','{"namespace":"conformance","execution":"dump-981198d43328","incarnation":"2073452715421550476","queue":"queue-50cf4f3ea85e","workflow":"conformance","reason":"released","sequence":1}',NULL,1798515709177,0,NULL);
INSERT INTO "outbox" VALUES(30,21,'loom.notify-resume.v1','conformance/dump-eb5f66a087bd','{"namespace":"conformance","execution":"dump-eb5f66a087bd","incarnation":"6890943412734506622","queue":"queue-50cf4f3ea85e","workflow":"conformance","reason":"started","sequence":1}',NULL,1798515709204,0,NULL);
INSERT INTO "outbox" VALUES(31,22,'loom.notify-resume.v1','conformance/dump-9fa8c5373376','{"namespace":"conformance","execution":"dump-9fa8c5373376","incarnation":"4302240478661841034","queue":"queue-50cf4f3ea85e","workflow":"conformance","reason":"started","sequence":1}',NULL,1798515709213,0,NULL);
INSERT INTO "outbox" VALUES(32,22,'loom.execution-parked.v1','conformance/dump-9fa8c5373376','{"namespace":"conformance","execution":"dump-9fa8c5373376","incarnation":"4302240478661841034","park_seq":2,"wait_kinds":["timer"]}',NULL,1798515709220,0,NULL);
INSERT INTO "outbox" VALUES(33,23,'loom.notify-resume.v1','conformance/dump-cdbcfd42fe2a','{"namespace":"conformance","execution":"dump-cdbcfd42fe2a","incarnation":"4354977176052809588","queue":"queue-50cf4f3ea85e","workflow":"conformance","reason":"started","sequence":1}',NULL,1798515709237,0,NULL);
INSERT INTO "outbox" VALUES(34,23,'loom.execution-parked.v1','conformance/dump-cdbcfd42fe2a','{"namespace":"conformance","execution":"dump-cdbcfd42fe2a","incarnation":"4354977176052809588","park_seq":2,"wait_kinds":["timer"]}',NULL,1798515709257,0,NULL);
INSERT INTO "outbox" VALUES(35,0,'loom.execution-parked.v1','dumped/nightly~schedule','{"namespace":"dumped","execution":"nightly~schedule","incarnation":"0","park_seq":0,"wait_kinds":["schedule"]}',NULL,1798515709269,0,NULL);
INSERT INTO "outbox" VALUES(36,24,'loom.notify-resume.v1','dumped/nightly~run-28138ff461ee','{"namespace":"dumped","execution":"nightly~run-28138ff461ee","incarnation":"8778147276512619180","queue":"q","workflow":"conformance","reason":"started","sequence":1}',NULL,1798515709277,0,NULL);
INSERT INTO "outbox" VALUES(37,22,'loom.execution-parked.v1','conformance/dump-9fa8c5373376','{"namespace":"conformance","execution":"dump-9fa8c5373376","incarnation":"4302240478661841034","park_seq":2,"wait_kinds":["timer"]}',NULL,1798515709317,0,NULL);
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
INSERT INTO "polls" VALUES('conformance','queue-bbb1a31ed0a3','conformance@0','owner-d789d25cf643',1798515708857,NULL,NULL);
INSERT INTO "polls" VALUES('dumped','q','conformance@0','worker',1798515709201,NULL,NULL);
CREATE TABLE queues (
    namespace TEXT    NOT NULL,
    name      TEXT    NOT NULL,
    paused    INTEGER NOT NULL DEFAULT 0, paused_at INTEGER, paused_by TEXT, turn INTEGER NOT NULL DEFAULT 0, last_turn INTEGER NOT NULL DEFAULT 0,
    PRIMARY KEY (namespace, name)
) STRICT, WITHOUT ROWID;
INSERT INTO "queues" VALUES('conformance','queue-bbb1a31ed0a3',1,1798515708873,NULL,0,1);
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
INSERT INTO "rates" VALUES('conformance','rate-dcd04d55e3d9','',1798515709233000,1000000000000000,0,1798515709233,2798515740000,'{}',0);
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
INSERT INTO "refusals" VALUES(20,4294967297,'events','stale',4294967298,1,1798515709197,1798515709197);
CREATE TABLE repairs (
    repair     INTEGER PRIMARY KEY,
    head       INTEGER NOT NULL,
    at         INTEGER NOT NULL,
    actor      TEXT,
    findings   TEXT    NOT NULL, -- JSON
    old_values TEXT, -- JSON; null for an acceptance
    reason     TEXT  -- of an acceptance
) STRICT;
INSERT INTO "repairs" VALUES(1,22,1798515709317,NULL,'["head-behind: wake_at is 1 in the head, but 1798515709220 by the log"]','{"head":{"wake_at":1},"edges":[]}',NULL);
CREATE TABLE reports (
    number INTEGER PRIMARY KEY AUTOINCREMENT,
    head   INTEGER NOT NULL,
    step   TEXT    NOT NULL,
    start  INTEGER NOT NULL, -- the place of the first value among those of the step
    "values" TEXT  NOT NULL, -- a JSON array
    fence  INTEGER NOT NULL -- the token of the writer
, reported_at INTEGER) STRICT;
INSERT INTO "reports" VALUES(1,5,'answer',0,'["The","cat"]',4294967297,1798515708924);
CREATE TABLE reservations (
    namespace   TEXT NOT NULL,
    budget_id   TEXT NOT NULL,
    incarnation INTEGER NOT NULL,
    token       INTEGER NOT NULL,
    reservation INTEGER NOT NULL,
    amount      TEXT NOT NULL,
    PRIMARY KEY (incarnation, token, reservation, budget_id)
) STRICT;
INSERT INTO "reservations" VALUES('conformance','f486f4118a94a99dfef0c0547406f39d',4354977176052809588,4294967297,0,'7.5');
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
INSERT INTO "schedules" VALUES('dumped','nightly',4785325895804300248,3,'0 3 * * *','Europe/Berlin',NULL,0,'skip','latest','{"workflow":"conformance","queue":"q","recreate":false}',1798515709269,NULL,1,'so that it stays as it is',NULL,NULL,NULL,1798515709289,NULL,1,'nightly~run-28138ff461ee',0,NULL,0,NULL,NULL,NULL,NULL,0,NULL,NULL,'null',NULL,NULL,NULL,NULL,NULL);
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
INSERT INTO "seen_keys" VALUES('conformance','serial','call first',3686968689222650071,'ee372e06c32c0af7a66b5aa436711fc1c8eb383035e553a7a907f32c37ffe062','{"execution":{"namespace":"conformance","execution_id":"serial","incarnation":"3686968689222650071"},"chain":"3686968689222650071","token":"0","status":"pending","created":true}',1798515709116);
INSERT INTO "seen_keys" VALUES('conformance','serial','chain 3686968689222650071',3686968689222650071,NULL,NULL,1798515709127);
INSERT INTO "seen_keys" VALUES('conformance','serial','call replacement',670932982560778416,'ee372e06c32c0af7a66b5aa436711fc1c8eb383035e553a7a907f32c37ffe062','{"execution":{"namespace":"conformance","execution_id":"serial","incarnation":"670932982560778416"},"chain":"670932982560778416","token":"0","status":"pending","created":true}',1798515709127);
CREATE TABLE store (
    only     INTEGER PRIMARY KEY CHECK (only = 1),
    epoch    INTEGER NOT NULL,
    features TEXT    NOT NULL -- a JSON array of names
) STRICT;
INSERT INTO "store" VALUES(1,1,'["flow-control","redrives","replay-2","replay-3","replay-4","replay-5","replay-6","replay-7","replay-8","schedules","shards","workflow-policies"]');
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
INSERT INTO "tallies" VALUES(60000,'','',1798515660000,'cancelled',0,2,0);
INSERT INTO "tallies" VALUES(60000,'','',1798515660000,'completed',0,4,67);
INSERT INTO "tallies" VALUES(60000,'','',1798515660000,'failed',0,1,0);
INSERT INTO "tallies" VALUES(60000,'','',1798515660000,'started',0,23,0);
INSERT INTO "tallies" VALUES(60000,'','',1798515660000,'waiting',0,10,0);
INSERT INTO "tallies" VALUES(60000,'conformance','',1798515660000,'cancelled',0,2,0);
INSERT INTO "tallies" VALUES(60000,'conformance','',1798515660000,'completed',0,4,67);
INSERT INTO "tallies" VALUES(60000,'conformance','',1798515660000,'failed',0,1,0);
INSERT INTO "tallies" VALUES(60000,'conformance','',1798515660000,'started',0,22,0);
INSERT INTO "tallies" VALUES(60000,'conformance','',1798515660000,'waiting',0,9,0);
INSERT INTO "tallies" VALUES(60000,'conformance','conformance',1798515660000,'cancelled',0,2,0);
INSERT INTO "tallies" VALUES(60000,'conformance','conformance',1798515660000,'completed',10,3,45);
INSERT INTO "tallies" VALUES(60000,'conformance','conformance',1798515660000,'completed',20,1,22);
INSERT INTO "tallies" VALUES(60000,'conformance','conformance',1798515660000,'failed',0,1,0);
INSERT INTO "tallies" VALUES(60000,'conformance','conformance',1798515660000,'started',0,22,0);
INSERT INTO "tallies" VALUES(60000,'dumped','',1798515660000,'started',0,1,0);
INSERT INTO "tallies" VALUES(60000,'dumped','',1798515660000,'waiting',0,1,0);
INSERT INTO "tallies" VALUES(60000,'dumped','conformance',1798515660000,'started',0,1,0);
INSERT INTO "tallies" VALUES(1800000,'','',1798515000000,'cancelled',0,2,0);
INSERT INTO "tallies" VALUES(1800000,'','',1798515000000,'completed',0,4,67);
INSERT INTO "tallies" VALUES(1800000,'','',1798515000000,'failed',0,1,0);
INSERT INTO "tallies" VALUES(1800000,'','',1798515000000,'started',0,23,0);
INSERT INTO "tallies" VALUES(1800000,'','',1798515000000,'waiting',0,10,0);
INSERT INTO "tallies" VALUES(1800000,'conformance','',1798515000000,'cancelled',0,2,0);
INSERT INTO "tallies" VALUES(1800000,'conformance','',1798515000000,'completed',0,4,67);
INSERT INTO "tallies" VALUES(1800000,'conformance','',1798515000000,'failed',0,1,0);
INSERT INTO "tallies" VALUES(1800000,'conformance','',1798515000000,'started',0,22,0);
INSERT INTO "tallies" VALUES(1800000,'conformance','',1798515000000,'waiting',0,9,0);
INSERT INTO "tallies" VALUES(1800000,'conformance','conformance',1798515000000,'cancelled',0,2,0);
INSERT INTO "tallies" VALUES(1800000,'conformance','conformance',1798515000000,'completed',10,3,45);
INSERT INTO "tallies" VALUES(1800000,'conformance','conformance',1798515000000,'completed',20,1,22);
INSERT INTO "tallies" VALUES(1800000,'conformance','conformance',1798515000000,'failed',0,1,0);
INSERT INTO "tallies" VALUES(1800000,'conformance','conformance',1798515000000,'started',0,22,0);
INSERT INTO "tallies" VALUES(1800000,'dumped','',1798515000000,'started',0,1,0);
INSERT INTO "tallies" VALUES(1800000,'dumped','',1798515000000,'waiting',0,1,0);
INSERT INTO "tallies" VALUES(1800000,'dumped','conformance',1798515000000,'started',0,1,0);
CREATE TABLE tally_cursor (
    one           INTEGER PRIMARY KEY CHECK (one = 1),
    counted_until INTEGER NOT NULL,
    backlogs      TEXT   NOT NULL, -- JSON: by namespace, at that time
    round         TEXT   NOT NULL -- the id of the round that wrote this row
) STRICT;
INSERT INTO "tally_cursor" VALUES(1,1798515709346,'{"conformance": 9, "dumped": 1, "": 10}','ec319fe9a3e8ac34');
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
INSERT INTO "troubles" VALUES(11,8667925092753018672,0,'conformance','f05de1efbe7cca16','conformance','failed',1798515709034,0,'{"error": "failed", "message": "", "place": "", "source": "", "through": []}');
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
INSERT INTO "versions" VALUES('conformance','queue-bbb1a31ed0a3','conformance','0',1798515708857);
INSERT INTO "versions" VALUES('dumped','q','conformance','0',1798515709201);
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
CREATE TRIGGER heads_troubled AFTER UPDATE OF status ON heads
WHEN (OLD.status = 'failed' OR NEW.status = 'failed' OR instr(OLD.waits, '"operator":') OR instr(NEW.waits, '"operator":'))
 AND (OLD.incarnation, OLD.status, OLD.status_at, OLD.park_seq, OLD.waits, OLD.rerun_as, OLD.workflow) IS NOT
     (NEW.incarnation, NEW.status, NEW.status_at, NEW.park_seq, NEW.waits, NEW.rerun_as, NEW.workflow)
BEGIN
    DELETE FROM troubles WHERE head = NEW.head;
    INSERT INTO troubles (head, incarnation, seq, namespace)
    SELECT NEW.head, NEW.incarnation, coalesce(NEW.park_seq, 0), NEW.namespace
     WHERE NEW.status = 'failed' AND NEW.rerun_as IS NULL OR NEW.status = 'parked' AND instr(NEW.waits, '"operator":');
END;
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
DELETE FROM "sqlite_sequence";
INSERT INTO "sqlite_sequence" VALUES('outbox',37);
INSERT INTO "sqlite_sequence" VALUES('reports',1);
INSERT INTO "sqlite_sequence" VALUES('approvals',1);
COMMIT;
PRAGMA user_version = 27;
