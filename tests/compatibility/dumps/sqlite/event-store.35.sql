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
, "groups" TEXT, not_by TEXT) STRICT;
INSERT INTO "approvals" VALUES(1,21,'conformance','dump-300529e4ab9e',285472854693806738,285472854693806738,'conformance','refund','null','{}','[]',NULL,'open',1798686377704,NULL,NULL,NULL,NULL,NULL,NULL,NULL);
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
INSERT INTO "audits" VALUES(1,1,5310103622398714832,1,1,'aba738874cae4c565c1a73aff49fd012f42ccffbd1af36db2ef2f70816d6f372','{"port_version":18,"fold":{"last_seq":1},"digest":"aba738874cae4c565c1a73aff49fd012f42ccffbd1af36db2ef2f70816d6f372","size":116,"workflow":"conformance"}',NULL,NULL,NULL);
INSERT INTO "audits" VALUES(2,1,7107192170656030717,1,1,'49c1ea3ded5193ef48cde8baaebb6bd161c0657fa1d17aa05e9ddfb9e63412e6','{"port_version":18,"fold":{"last_seq":1},"digest":"49c1ea3ded5193ef48cde8baaebb6bd161c0657fa1d17aa05e9ddfb9e63412e6","size":100,"workflow":"conformance"}',NULL,NULL,NULL);
INSERT INTO "audits" VALUES(22,1,7973175472976403865,1,2,'4227056e1692de78d66e16ca4d406c8fa63d37c6d689bb8198c06eb5f831d8b7','{"port_version":18,"fold":{"status":"parked","last_seq":2,"park_seq":2,"greatest_fence":"4294967297"},"digest":"4227056e1692de78d66e16ca4d406c8fa63d37c6d689bb8198c06eb5f831d8b7","size":215,"has_begun":true,"workflow":"conformance"}','[{"id":"timer","timer":{"wake_at":1798686377703,"delay_ms":null}}]',NULL,NULL);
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
INSERT INTO "budget_waits" VALUES('conformance','ed48c8c10160cdf5d108fa8bb96dde24',4317953780773941739,0,2,5.0,1798686377716);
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
INSERT INTO "budgets" VALUES('conformance','ed48c8c10160cdf5d108fa8bb96dde24','budget-b13fe3d8042a','acme','usd',NULL,'10',NULL,'7.5',2.5,0,NULL,NULL);
CREATE TABLE clock (only INTEGER PRIMARY KEY CHECK (only = 1), seen_at INTEGER NOT NULL);
INSERT INTO "clock" VALUES(1,1798686377739);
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
INSERT INTO "edges" VALUES(1,5,2992368926186605784,'done','conformance','dump-c63a34f270c3~cptocnlcw3ahnu4rvn2vwhrxojq',189521505856481187,'completed','{"paid":3}','cancel','chain',0,NULL,'conformance@0','74234e98afe7498fb5daf1f36ac2d78acc339464f950703b8c019892f982b90b',0,0,NULL,0,NULL);
INSERT INTO "edges" VALUES(2,5,2992368926186605784,'open','conformance','dump-c63a34f270c3~c5gvpsuykgiwazyphhbmsghe4ej',9215621956303642118,'open',NULL,'cancel','chain',0,NULL,'conformance@0','74234e98afe7498fb5daf1f36ac2d78acc339464f950703b8c019892f982b90b',0,0,NULL,0,NULL);
INSERT INTO "edges" VALUES(3,19,8261181872804825524,'kept','conformance','dump-ea2e08ea2728~csk7vkgildlz37qlyw7kcamx42k',6968942748139368829,'open',NULL,'cancel','chain',0,NULL,'conformance@0','74234e98afe7498fb5daf1f36ac2d78acc339464f950703b8c019892f982b90b',0,0,NULL,0,NULL);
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
INSERT INTO "events" VALUES(1,1,'EXECUTION_STARTED','{"workflow":"conformance","code_version":"0","queue":"queue-dd7e40caf43a","input":null,"parent":null,"cancel":false}',NULL,0,1,NULL,NULL,'key-b9d12eff075c','e7f16f9e82dd316c879db0f9a03c5650314ff36837dd6034ff9c3b572de96f90',NULL,1798686377583,NULL);
INSERT INTO "events" VALUES(2,1,'EXECUTION_STARTED','{"workflow":"conformance","code_version":"0","queue":null,"input":null,"parent":null,"cancel":false}',NULL,0,1,NULL,NULL,'key-48ce8052a7ad','f6e5854fd3b7b98abe5eded414718980dd4f3a0e2a8d77d896e1c093024ec38a',NULL,1798686377587,NULL);
INSERT INTO "events" VALUES(3,1,'EXECUTION_STARTED','{"workflow":"conformance","code_version":"0","queue":"queue-a27fea82e809","input":null,"parent":null,"cancel":false}',NULL,0,1,NULL,NULL,'key-0e1d045803f6','4b834070bf0e4f44227ef33424b7ebd125857411b4af84311672677acf6894da',NULL,1798686377590,NULL);
INSERT INTO "events" VALUES(4,1,'EXECUTION_STARTED','{"workflow":"conformance","code_version":"0","queue":"queue-a27fea82e809","input":null,"parent":null,"cancel":false}',NULL,0,1,NULL,NULL,'key-752786b0b344','829e9d1c14d7f11f2dde742200c933c26ade0cf231bbdbac9beb1e48e0ae96dc',NULL,1798686377597,NULL);
INSERT INTO "events" VALUES(5,1,'EXECUTION_STARTED','{"workflow":"conformance","code_version":"0","queue":"queue-dd7e40caf43a","input":null,"parent":null,"cancel":false}',NULL,0,1,NULL,NULL,'key-09db884c0336','de4c68a9866f3d20af5de99a71cfa5421f7fe94d8c622304f33e5ed6b1f1f45c',NULL,1798686377601,NULL);
INSERT INTO "events" VALUES(5,2,'loaded','{"loom.value":"8dd8c429f56aeaccae1c540f78a366e07f80c0a73bb128291b6bca3ba349abc9","bytes":7}',NULL,4294967297,0,NULL,NULL,'key-bc0383923cb5','eeff66178d0db98f24a26b0a7b36f66185b424c613f0a2ed4ac1162c9f4bc3d1',NULL,1798686377609,NULL);
INSERT INTO "events" VALUES(5,3,'CHILD_STARTED','{"key":"done","child":{"namespace":"conformance","execution_id":"dump-c63a34f270c3~cptocnlcw3ahnu4rvn2vwhrxojq","incarnation":"189521505856481187"},"workflow":"conformance","attached":false}',NULL,4294967297,1,NULL,NULL,'key-792e414cbc18','38d8ed3125c8ac5d5ca93bae424632506c16567311adddd78cd8b1de32f4ddfa',NULL,1798686377615,NULL);
INSERT INTO "events" VALUES(5,4,'CHILD_STARTED','{"key":"open","child":{"namespace":"conformance","execution_id":"dump-c63a34f270c3~c5gvpsuykgiwazyphhbmsghe4ej","incarnation":"9215621956303642118"},"workflow":"conformance","attached":false}',NULL,4294967297,1,NULL,NULL,'key-e7d8c3790e85','399b82da099f7046b0e95ad9c58d2db74ebe1040f75cba1d25949032f2f2e377',NULL,1798686377618,NULL);
INSERT INTO "events" VALUES(5,5,'EXECUTION_SUSPENDED','{"waits":[{"id":"open","child":{"key":"open"}},{"id":"mail","message":{"name":"mail","key":"k"}}],"seen_cancel_seq":null}',NULL,4294967297,1,NULL,NULL,'key-e70b4612ba32','62d2c3a1eb639288a6d0fc90a068f0b4dec5e60dda91557b32b3d6abf27894ba',NULL,1798686377625,NULL);
INSERT INTO "events" VALUES(6,1,'EXECUTION_STARTED','{"workflow":"conformance","code_version":"0","queue":"queue-dd7e40caf43a","input":null,"parent":{"namespace":"conformance","execution_id":"dump-c63a34f270c3","incarnation":"2992368926186605784","key":"done"},"cancel":false,"by_name":true}',NULL,0,1,NULL,NULL,NULL,NULL,NULL,1798686377615,NULL);
INSERT INTO "events" VALUES(6,2,'EXECUTION_COMPLETED','{"paid":3}',NULL,4294967297,1,NULL,NULL,'key-48bfbc6d6de6','d68e7d8d0d73394a54e1891b514bdf02c8d5159e6c352809cc00c9316e1f240e',NULL,1798686377623,NULL);
INSERT INTO "events" VALUES(7,1,'EXECUTION_STARTED','{"workflow":"conformance","code_version":"0","queue":"queue-dd7e40caf43a","input":null,"parent":{"namespace":"conformance","execution_id":"dump-c63a34f270c3","incarnation":"2992368926186605784","key":"open"},"cancel":false,"by_name":true}',NULL,0,1,NULL,NULL,NULL,NULL,NULL,1798686377618,NULL);
INSERT INTO "events" VALUES(8,1,'EXECUTION_STARTED','{"workflow":"conformance","code_version":"0","queue":"queue-dd7e40caf43a","input":null,"parent":null,"cancel":false}',NULL,0,1,NULL,NULL,'key-cc7454c5326c','fd94706dd0f82f353d08ea3a94be205b534bff3b333594e55858106d0411c198',NULL,1798686377629,NULL);
INSERT INTO "events" VALUES(8,2,'EXECUTION_SUSPENDED','{"waits":[{"id":"mail","message":{"name":"mail","key":null}}],"seen_cancel_seq":null}',NULL,4294967297,1,NULL,NULL,'key-a307be3cd50f','597105d4a2c89707b52fc86ca43253800c65c3e86cecca9e51cee33194f394de',NULL,1798686377636,NULL);
INSERT INTO "events" VALUES(8,3,'MESSAGE_CONSUMED','{"message_id":"message-42ccce421f53","name":"mail","key":null,"payload":{"text":"é\\u0000"},"wait":"mail"}',NULL,4294967298,1,NULL,NULL,NULL,NULL,NULL,1798686377637,NULL);
INSERT INTO "events" VALUES(8,4,'EXECUTION_RESUMED','{"wait":"mail","keys":null,"by":"send"}',NULL,4294967298,1,NULL,2,NULL,NULL,NULL,1798686377637,NULL);
INSERT INTO "events" VALUES(9,1,'EXECUTION_STARTED','{"workflow":"conformance","code_version":"0","queue":"queue-dd7e40caf43a","input":null,"parent":null,"cancel":false}',NULL,0,1,NULL,NULL,'key-743d0db5f913','938eb185277ec7dfce7238046a38edf0cad31f127b21725f677ad2ce81081813',NULL,1798686377638,NULL);
INSERT INTO "events" VALUES(9,2,'EXECUTION_SUSPENDED','{"waits":[{"id":"timer","timer":{"wake_at":1798689977643,"delay_ms":null}}],"seen_cancel_seq":null}',NULL,4294967297,1,NULL,NULL,'key-5cf4e8d240b7','4a815fbad1c7bbd4d7cf5f931ce5453c16ff7cd1a9d27a42b529677a3b9fd2b4',NULL,1798686377643,NULL);
INSERT INTO "events" VALUES(9,3,'EXECUTION_CANCEL_REQUESTED','{"by":"request","reason":null}',NULL,4294967297,1,NULL,NULL,NULL,NULL,NULL,1798686377644,NULL);
INSERT INTO "events" VALUES(9,4,'EXECUTION_RESUMED','{"wait":null,"keys":null,"by":"cancel"}',NULL,4294967298,1,NULL,2,NULL,NULL,NULL,1798686377644,NULL);
INSERT INTO "events" VALUES(10,1,'EXECUTION_STARTED','{"workflow":"conformance","code_version":"0","queue":"queue-dd7e40caf43a","input":null,"parent":null,"cancel":false}',NULL,0,1,NULL,NULL,'key-d375e1717acf','5f4584a247670785a0262ac2caafb19434764cddd3dbf692008294c33819db60',NULL,1798686377646,NULL);
INSERT INTO "events" VALUES(10,2,'EXECUTION_COMPLETED','null',NULL,4294967297,1,NULL,NULL,'key-d66be10529c3','7ecd598f753e75d668260249cf7ac48ac3f6aed6c946f7d687bf9a15b7f77b9e',NULL,1798686377651,NULL);
INSERT INTO "events" VALUES(11,1,'EXECUTION_STARTED','{"workflow":"conformance","code_version":"0","queue":"queue-dd7e40caf43a","input":null,"parent":null,"cancel":false}',NULL,0,1,NULL,NULL,'key-9f06d1c55bab','eaeff741e1f0de0fd876b6a70579717a642c51b94c1019f0771694136aac0ee6',NULL,1798686377654,NULL);
INSERT INTO "events" VALUES(11,2,'EXECUTION_FAILED','null',NULL,4294967297,1,NULL,NULL,'key-d6bb83b4b834','3a5c4d045396bd293a6aed93d0d83bc5d49f8c322c8f5bb5012d8e9b98aea3c5',NULL,1798686377656,NULL);
INSERT INTO "events" VALUES(12,1,'EXECUTION_STARTED','{"workflow":"conformance","code_version":"0","queue":"queue-dd7e40caf43a","input":null,"parent":null,"cancel":false}',NULL,0,1,NULL,NULL,'key-ab29cfeb36ff','4172a4e2e69fd43cbe812a7d0939840e3a4f531af3ee38090fac4ebc91b76667',NULL,1798686377658,NULL);
INSERT INTO "events" VALUES(12,2,'EXECUTION_CANCEL_REQUESTED','{"by":"request","reason":null}',NULL,4294967297,1,NULL,NULL,NULL,NULL,NULL,1798686377661,NULL);
INSERT INTO "events" VALUES(12,3,'EXECUTION_CANCELLED','{"by":"request","reason":null,"detail":null}',NULL,4294967297,1,NULL,NULL,'key-49c780913f4d','1929b8c9703e6bdd2143a742d3f9dd84b6165be88e5c99257f42980b6f387159',NULL,1798686377663,NULL);
INSERT INTO "events" VALUES(13,1,'EXECUTION_STARTED','{"workflow":"conformance","code_version":"0","queue":"queue-dd7e40caf43a","input":null,"parent":null,"cancel":false}',NULL,0,1,NULL,NULL,'key-9120219c9e0e','5b057b61850c3d92ea0d313716965a0d1125e793c9fa8717cdb482075d3ead96',NULL,1798686377664,NULL);
INSERT INTO "events" VALUES(13,2,'EXECUTION_COMPLETED','null',NULL,4294967297,1,NULL,NULL,'key-8601947c7f54','0cd989aa9a78ad9105d297d8ea177e5189eb83cbeaacd3f5536ace7db90a148e',NULL,1798686377665,NULL);
INSERT INTO "events" VALUES(15,1,'EXECUTION_STARTED','{"workflow":"conformance","code_version":"0","queue":"serial","input":null,"parent":null,"cancel":false,"by_name":true}',NULL,0,1,NULL,NULL,'first','ee372e06c32c0af7a66b5aa436711fc1c8eb383035e553a7a907f32c37ffe062',NULL,1798686377675,NULL);
INSERT INTO "events" VALUES(15,2,'EXECUTION_CANCELLED','{"by":"request","reason":"a later start has replaced it","detail":null}',NULL,0,1,NULL,NULL,NULL,NULL,NULL,1798686377676,NULL);
INSERT INTO "events" VALUES(16,1,'EXECUTION_STARTED','{"workflow":"conformance","code_version":"0","queue":"serial","input":null,"parent":null,"cancel":false,"by_name":true}',NULL,0,1,NULL,NULL,'replacement','ee372e06c32c0af7a66b5aa436711fc1c8eb383035e553a7a907f32c37ffe062',NULL,1798686377676,NULL);
INSERT INTO "events" VALUES(17,1,'EXECUTION_STARTED','{"workflow":"conformance","code_version":"0","queue":"queue-dd7e40caf43a","input":null,"parent":null,"cancel":false}',NULL,0,1,NULL,NULL,'key-b0225327627f','4361c46bf9c3e9f7f1745a0ce941b282cd7498fe62f7254c9c14bcfc5271a123',NULL,1798686377679,NULL);
INSERT INTO "events" VALUES(17,2,'CHILD_STARTED','{"key":"kept","child":{"namespace":"conformance","execution_id":"dump-ea2e08ea2728~csk7vkgildlz37qlyw7kcamx42k","incarnation":"6968942748139368829"},"workflow":"conformance","attached":false}',NULL,4294967297,1,NULL,NULL,'key-190b8e73f0c8','db4287c3ae55880b10d1c65ce5dd4f62f61278e52b195dad50d81a1623da2305',NULL,1798686377682,NULL);
INSERT INTO "events" VALUES(17,3,'MESSAGE_CONSUMED','{"message_id":"read","name":"mail","key":null,"payload":null,"wait":null}',NULL,4294967297,1,NULL,NULL,'key-ab8211a2b060','09ac301b594230f6ed2b7a8c7874ba72bb8949ca36dd554e3032b5b62a75d35c',NULL,1798686377685,NULL);
INSERT INTO "events" VALUES(17,4,'EXECUTION_CONTINUED','{"next":{"namespace":"conformance","execution_id":"dump-ea2e08ea2728","incarnation":"8261181872804825524"}}',NULL,4294967297,1,NULL,NULL,'key-8d820a3e4a45','b91422999cf293bd74230731d46c2797531ca60feeae703027086174581f5460',NULL,1798686377691,NULL);
INSERT INTO "events" VALUES(18,1,'EXECUTION_STARTED','{"workflow":"conformance","code_version":"0","queue":"queue-dd7e40caf43a","input":null,"parent":{"namespace":"conformance","execution_id":"dump-ea2e08ea2728","incarnation":"8145770666638958455","key":"kept"},"cancel":false,"by_name":true}',NULL,0,1,NULL,NULL,NULL,NULL,NULL,1798686377682,NULL);
INSERT INTO "events" VALUES(19,1,'EXECUTION_STARTED','{"workflow":"conformance","code_version":"0","queue":"queue-dd7e40caf43a","input":null,"parent":null,"cancel":false}',NULL,4294967297,1,NULL,NULL,'start of the chain key-b0225327627f',NULL,NULL,1798686377691,NULL);
INSERT INTO "events" VALUES(20,1,'EXECUTION_STARTED','{"workflow":"conformance","code_version":"0","queue":"queue-dd7e40caf43a","input":null,"parent":null,"cancel":false}',NULL,0,1,NULL,NULL,'key-351017e16b2e','a17247ca6d83ebe9ef716df9ca7f68bf766174b9b274f7d75c8a5367b846f8c3',NULL,1798686377694,NULL);
INSERT INTO "events" VALUES(21,1,'EXECUTION_STARTED','{"workflow":"conformance","code_version":"0","queue":"queue-dd7e40caf43a","input":null,"parent":null,"cancel":false}',NULL,0,1,NULL,NULL,'key-2469b0986b25','5b10f7f1f5984933883862dfe87cc0837fe2f24f496c85feadf127664d98b871',NULL,1798686377699,NULL);
INSERT INTO "events" VALUES(21,2,'EXECUTION_APPROVAL_REQUESTED','{"key":"refund"}',NULL,4294967297,1,NULL,NULL,'key-6c803aa65c14','b9ef42db6c3d60e4bed725d2a541568ea72ca84453aeb289a8118f77f07e0989',NULL,1798686377704,NULL);
INSERT INTO "events" VALUES(22,1,'EXECUTION_STARTED','{"workflow":"conformance","code_version":"0","queue":"queue-dd7e40caf43a","input":null,"parent":null,"cancel":false}',NULL,0,1,NULL,NULL,'key-f587acedab34','e7b9e9935e9674cc7ad5a6b1e5f33f2a7a48d97b3f9408b1c435119802f7e06f',NULL,1798686377701,NULL);
INSERT INTO "events" VALUES(22,2,'EXECUTION_SUSPENDED','{"waits":[{"id":"timer","timer":{"wake_at":1798686377703,"delay_ms":null}}],"seen_cancel_seq":null}',NULL,4294967297,1,NULL,NULL,'key-91fe5815f24c','b9c7f158f2a7c7fda7366df240a340ce5b02c652be55cf06e1f196c89547f268',NULL,1798686377703,NULL);
INSERT INTO "events" VALUES(23,1,'EXECUTION_STARTED','{"workflow":"conformance","code_version":"0","queue":"queue-dd7e40caf43a","input":null,"parent":null,"cancel":false}',NULL,0,1,NULL,NULL,'key-82fc8745682b','96f5e900f784405f0a5559dd200df7ed0908ff443c94c6d18657d6c4efe05692',NULL,1798686377708,NULL);
INSERT INTO "events" VALUES(23,2,'EXECUTION_SUSPENDED','{"waits":[{"id":"~budget ed48c8c10160cdf5d108fa8bb96dde24 5 wait","timer":{"wake_at":null,"delay_ms":null}}],"seen_cancel_seq":null}',NULL,4294967297,1,NULL,NULL,'key-4af65ffbf445','14cf68c792c388e8ebad72027296fe24f8d41488135846086157f66eb1985e7b',NULL,1798686377716,NULL);
INSERT INTO "events" VALUES(24,1,'EXECUTION_STARTED','{"workflow":"conformance","code_version":"0","queue":"q","input":null,"parent":null,"cancel":false,"by_name":true,"schedule":{"name":"nightly","time":1798686377000,"offset_s":3600,"zone":"Europe/Berlin","rules":"VFppZjIAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAQAAAAEAAAAAAAAAVFppZjIAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAA8AAAABAAAABL/////b6Jh+P////+bDBdg/////5vV2vD/////nNmukP////+dpLWQ/////565kJD/////n4SXkP/////ICXGQ/////8znSxD/////zakXkP/////OokMQ/////8+SNBD/////0IIlEP/////RchYQ/////9G2lgD/////0li+gP/////SoU8Q/////9NjG5D/////1EsjkP/////VOdEg/////9Vn55D/////1ahzAP/////WKbQQ/////9csGhD/////2AmWEP/////ZAsGQ/////9npeBAAAAAAE01EEAAAAAAUM/qQAAAAABUj65AAAAAAFhPckAAAAAAXA82QAAAAABfzvpAAAAAAGOOvkAAAAAAZ06CQAAAAABrDkZAAAAAAG7y9EAAAAAAcrK4QAAAAAB2cnxAAAAAAHoyQEAAAAAAffIEQAAAAACBschAAAAAAIVxjEAAAAAAiTFQQAAAAACM8RRAAAAAAJCw2EAAAAAAlHCcQAAAAACYMGBAAAAAAJwVDkAAAAAAn9TSQAAAAACjlJZAAAAAAKdUWkAAAAAAqxQeQAAAAACu0+JAAAAAALKTpkAAAAAAtlNqQAAAAAC6Ey5AAAAAAL3S8kAAAAAAwZK2QAAAAADFd2RACAQIBAgECAQIBAgECAQMBAgECAQMBAgECAQIBAgECAQIBAgECAQIBAgECAQIBAgECAQIBAgECAQIBAgEAAAyIAAAAABwgAQQAAA4QAAkAACowAQ1MTVQAQ0VTVABDRVQAQ0VNVAAKQ0VULTFDRVNULE0zLjUuMCxNMTAuNS4wLzMK"}}',NULL,0,1,NULL,NULL,NULL,NULL,NULL,1798686377720,NULL);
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
INSERT INTO "firings" VALUES(8724638814624598264,1,1798686377000,NULL,1798686377720,'run','started','nightly~run-96b4ea15340b',NULL);
CREATE TABLE grants (
    head  INTEGER NOT NULL,
    token INTEGER NOT NULL,
    rule  TEXT    NOT NULL,
    owner TEXT,
    at    INTEGER NOT NULL,
    PRIMARY KEY (head, token)
) STRICT, WITHOUT ROWID;
INSERT INTO "grants" VALUES(5,4294967297,'claim','owner-43248deefdd0',1798686377603);
INSERT INTO "grants" VALUES(6,4294967297,'claim','owner-4cb1fd2129ac',1798686377623);
INSERT INTO "grants" VALUES(8,4294967297,'claim','owner-a129e6c6c08e',1798686377635);
INSERT INTO "grants" VALUES(9,4294967297,'claim','owner-8b4b6ebd7747',1798686377642);
INSERT INTO "grants" VALUES(10,4294967297,'claim','owner-3ea18f580992',1798686377650);
INSERT INTO "grants" VALUES(11,4294967297,'claim','owner-769fbeb5cf2e',1798686377655);
INSERT INTO "grants" VALUES(12,4294967297,'claim','owner-73bdcba7f09c',1798686377659);
INSERT INTO "grants" VALUES(13,4294967297,'claim','owner-4e78ec2e8b0d',1798686377665);
INSERT INTO "grants" VALUES(17,4294967297,'claim','owner-5049b0570d1c',1798686377681);
INSERT INTO "grants" VALUES(20,4294967297,'claim','owner-31a6feba9391',1798686377695);
INSERT INTO "grants" VALUES(20,4294967298,'claim','owner-61ecdd323b27',1798686377697);
INSERT INTO "grants" VALUES(21,4294967297,'claim','owner-fe46a924d266',1798686377700);
INSERT INTO "grants" VALUES(22,4294967297,'claim','owner-1050a2390e93',1798686377702);
INSERT INTO "grants" VALUES(23,4294967297,'claim','owner-f2a81c7215ca',1798686377709);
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
INSERT INTO "heads" VALUES(1,'conformance','dump-f8ddad744830',5310103622398714832,5310103622398714832,1,0,0,NULL,NULL,NULL,'pending',1,NULL,NULL,NULL,NULL,0,'conformance','0','queue-dd7e40caf43a',NULL,NULL,NULL,NULL,NULL,5310103622398714832,NULL,NULL,NULL,0,NULL,116,1798686377583,1798686377583,NULL,NULL,NULL,NULL,9,NULL,0,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL);
INSERT INTO "heads" VALUES(2,'conformance','dump-3e33d59d0899',7107192170656030717,7107192170656030717,1,1,0,NULL,NULL,NULL,'pending',1,NULL,NULL,NULL,NULL,0,'conformance','0',NULL,NULL,1798689977587,NULL,NULL,NULL,7107192170656030717,NULL,NULL,NULL,0,NULL,100,1798686377587,1798686377587,NULL,NULL,NULL,NULL,9,NULL,0,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL);
INSERT INTO "heads" VALUES(3,'conformance','lanes-3c84ed0635cd',2826477296381765781,2826477296381765781,1,0,0,NULL,NULL,NULL,'pending',1,NULL,NULL,NULL,NULL,0,'conformance','0','queue-a27fea82e809',NULL,NULL,NULL,NULL,NULL,2826477296381765781,NULL,NULL,NULL,0,NULL,116,1798686377590,1798686377590,NULL,NULL,NULL,NULL,9,NULL,0,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,'acme',1,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL);
INSERT INTO "heads" VALUES(4,'conformance','lanes-3d9276a76535',421361269162073262,421361269162073262,1,0,0,NULL,NULL,NULL,'pending',1,NULL,NULL,NULL,NULL,0,'conformance','0','queue-a27fea82e809',NULL,NULL,NULL,NULL,NULL,421361269162073262,NULL,NULL,NULL,0,NULL,116,1798686377597,1798686377597,NULL,NULL,NULL,NULL,9,NULL,0,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,'globex',NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL);
INSERT INTO "heads" VALUES(5,'conformance','dump-c63a34f270c3',2992368926186605784,2992368926186605784,1,0,4294967297,'6aa38f9df31061a12ca29b8ed1c87cf6019193de978825d8642df24cb1a62265',NULL,1798686437603,'parked',5,NULL,5,'[{"id":"open","child":{"key":"open"}},{"id":"mail","message":{"name":"mail","key":"k"}}]',NULL,0,'conformance','0','queue-dd7e40caf43a',NULL,NULL,NULL,NULL,NULL,2992368926186605784,NULL,NULL,NULL,0,NULL,709,1798686377601,1798686377625,NULL,NULL,NULL,NULL,9,NULL,0,NULL,NULL,60000,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL);
INSERT INTO "heads" VALUES(6,'conformance','dump-c63a34f270c3~cptocnlcw3ahnu4rvn2vwhrxojq',189521505856481187,189521505856481187,1,0,4294967297,NULL,NULL,NULL,'completed',2,NULL,NULL,NULL,NULL,0,'conformance','0','queue-dd7e40caf43a',NULL,NULL,5,2992368926186605784,'done',2992368926186605784,NULL,NULL,NULL,0,NULL,248,1798686377615,1798686377623,1798686377623,'completed','fa6e5718bd5d9417beaa3c279f83459c1c26d04df67ecbcdd5a0083389af72ab',NULL,9,NULL,0,NULL,NULL,60000,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL);
INSERT INTO "heads" VALUES(7,'conformance','dump-c63a34f270c3~c5gvpsuykgiwazyphhbmsghe4ej',9215621956303642118,9215621956303642118,1,0,0,NULL,NULL,NULL,'pending',1,NULL,NULL,NULL,NULL,0,'conformance','0','queue-dd7e40caf43a',NULL,NULL,5,2992368926186605784,'open',2992368926186605784,NULL,NULL,NULL,0,NULL,238,1798686377618,1798686377618,NULL,NULL,NULL,NULL,9,NULL,0,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL);
INSERT INTO "heads" VALUES(8,'conformance','dump-95e3d94a30f8',6369780441707535789,6369780441707535789,1,0,4294967298,NULL,NULL,NULL,'running',4,NULL,NULL,NULL,NULL,0,'conformance','0','queue-dd7e40caf43a',NULL,NULL,NULL,NULL,NULL,6369780441707535789,NULL,NULL,NULL,0,NULL,347,1798686377629,1798686377637,NULL,NULL,NULL,NULL,9,NULL,0,NULL,NULL,60000,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL);
INSERT INTO "heads" VALUES(9,'conformance','dump-b926db5acced',7731923570930842703,7731923570930842703,1,0,4294967298,NULL,NULL,NULL,'running',4,NULL,NULL,NULL,NULL,0,'conformance','0','queue-dd7e40caf43a',NULL,NULL,NULL,NULL,NULL,7731923570930842703,1798686377644,3,1798686977644,0,NULL,284,1798686377638,1798686377644,NULL,NULL,NULL,NULL,9,NULL,0,NULL,NULL,60000,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL);
INSERT INTO "heads" VALUES(10,'conformance','dump-2d9f0a2bd8e4',8522808277941585730,8522808277941585730,1,0,4294967297,NULL,NULL,NULL,'completed',2,NULL,NULL,NULL,NULL,0,'conformance','0','queue-dd7e40caf43a',NULL,NULL,NULL,NULL,NULL,8522808277941585730,NULL,NULL,NULL,0,NULL,120,1798686377646,1798686377651,1798686377651,'completed','74234e98afe7498fb5daf1f36ac2d78acc339464f950703b8c019892f982b90b',NULL,9,NULL,0,NULL,NULL,60000,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL);
INSERT INTO "heads" VALUES(11,'conformance','dump-fc0b7b4172e1',6134865996901406571,6134865996901406571,1,0,4294967297,NULL,NULL,NULL,'failed',2,NULL,NULL,NULL,NULL,0,'conformance','0','queue-dd7e40caf43a',NULL,NULL,NULL,NULL,NULL,6134865996901406571,NULL,NULL,NULL,0,NULL,120,1798686377654,1798686377656,1798686377656,'failed','74234e98afe7498fb5daf1f36ac2d78acc339464f950703b8c019892f982b90b',NULL,9,NULL,0,NULL,NULL,60000,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL);
INSERT INTO "heads" VALUES(12,'conformance','dump-aaed2dbe68b4',6034763604212202801,6034763604212202801,1,0,4294967297,NULL,NULL,NULL,'cancelled',3,NULL,NULL,NULL,NULL,0,'conformance','0','queue-dd7e40caf43a',NULL,NULL,NULL,NULL,NULL,6034763604212202801,1798686377661,2,NULL,0,NULL,190,1798686377658,1798686377663,1798686377663,'cancelled','a723364d1fcd892c771c8d912aed4007e60b5995ed3239220993916027c3b112',NULL,9,NULL,0,NULL,NULL,60000,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL);
INSERT INTO "heads" VALUES(13,'conformance','dump-de27ad5cb26a',8554888905114741607,8554888905114741607,1,0,4294967297,NULL,NULL,NULL,'completed',2,NULL,NULL,NULL,NULL,0,'conformance','0','queue-dd7e40caf43a',NULL,NULL,NULL,NULL,NULL,8554888905114741607,NULL,NULL,NULL,0,NULL,120,1798686377664,1798686377665,1798686377665,'completed','74234e98afe7498fb5daf1f36ac2d78acc339464f950703b8c019892f982b90b',NULL,9,NULL,0,NULL,NULL,60000,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL);
INSERT INTO "heads" VALUES(14,'conformance','dump-37041ab863d2',3513630473177451862,3513630473177451862,1,0,4294967297,NULL,NULL,NULL,'deleted',2,NULL,NULL,NULL,NULL,0,'conformance','0','queue-dd7e40caf43a',NULL,NULL,NULL,NULL,NULL,3513630473177451862,NULL,NULL,NULL,0,NULL,0,1798686377667,1798686377673,1798686377671,'completed','74234e98afe7498fb5daf1f36ac2d78acc339464f950703b8c019892f982b90b',NULL,9,NULL,0,NULL,NULL,60000,NULL,NULL,NULL,NULL,'a request of a client',NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL);
INSERT INTO "heads" VALUES(15,'conformance','serial~4006098305962024201',4006098305962024201,4006098305962024201,1,0,0,NULL,NULL,NULL,'cancelled',2,NULL,NULL,NULL,NULL,0,'conformance','0','serial',NULL,NULL,NULL,NULL,NULL,4006098305962024201,NULL,NULL,NULL,0,NULL,190,1798686377675,1798686377676,1798686377676,'cancelled','4cfd92ec61b574b658c6e2b96f6b26bb57a57ff7a9a94a1d853e54d15e06f8d9',NULL,9,NULL,0,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,7035950452644258927,'',NULL,NULL,NULL,NULL,NULL,NULL,NULL);
INSERT INTO "heads" VALUES(16,'conformance','serial',7035950452644258927,7035950452644258927,1,0,0,NULL,NULL,NULL,'pending',1,NULL,NULL,NULL,NULL,0,'conformance','0','serial',NULL,NULL,NULL,NULL,NULL,7035950452644258927,NULL,NULL,NULL,0,NULL,119,1798686377676,1798686377676,NULL,NULL,NULL,NULL,9,NULL,0,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,'',NULL,NULL,NULL,NULL,NULL,NULL,NULL);
INSERT INTO "heads" VALUES(17,'conformance','dump-ea2e08ea2728~8145770666638958455',8145770666638958455,8145770666638958455,1,0,4294967297,NULL,NULL,NULL,'continued',4,NULL,NULL,NULL,NULL,0,'conformance','0','queue-dd7e40caf43a',NULL,NULL,NULL,NULL,NULL,8145770666638958455,NULL,NULL,NULL,0,NULL,487,1798686377679,1798686377691,1798686377691,'continued','5123e023c92d7b48c8391385dd70d2013c63f34474f90140cf272334b76657fb',NULL,9,NULL,0,NULL,NULL,60000,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL);
INSERT INTO "heads" VALUES(18,'conformance','dump-ea2e08ea2728~csk7vkgildlz37qlyw7kcamx42k',6968942748139368829,6968942748139368829,1,0,0,NULL,NULL,NULL,'pending',1,NULL,NULL,NULL,NULL,0,'conformance','0','queue-dd7e40caf43a',NULL,NULL,17,8145770666638958455,'kept',8145770666638958455,NULL,NULL,NULL,0,NULL,238,1798686377682,1798686377682,NULL,NULL,NULL,NULL,9,NULL,0,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL);
INSERT INTO "heads" VALUES(19,'conformance','dump-ea2e08ea2728',8261181872804825524,8145770666638958455,2,0,4294967297,NULL,NULL,NULL,'pending',1,NULL,NULL,NULL,NULL,0,'conformance','0','queue-dd7e40caf43a',NULL,NULL,NULL,NULL,NULL,8145770666638958455,NULL,NULL,NULL,0,NULL,116,1798686377691,1798686377691,NULL,NULL,NULL,NULL,9,NULL,0,NULL,NULL,60000,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL);
INSERT INTO "heads" VALUES(20,'conformance','dump-8f818dfa0751',6621429241386731620,6621429241386731620,1,0,4294967298,'869d51d8318eb9dba6af169c47f465c82f353a19d3bee02b5f9a76974fa8dd84','owner-61ecdd323b27',1798686437697,'running',1,NULL,NULL,NULL,NULL,0,'conformance','0','queue-dd7e40caf43a',NULL,NULL,NULL,NULL,NULL,6621429241386731620,NULL,NULL,NULL,1,NULL,116,1798686377694,1798686377695,NULL,NULL,NULL,NULL,9,NULL,0,NULL,NULL,60000,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL);
INSERT INTO "heads" VALUES(21,'conformance','dump-300529e4ab9e',285472854693806738,285472854693806738,1,0,4294967297,'39dceaf09d74391706ec3200c4f7e8ab08f4b75c1dd9ed44708b3f0aef7466be','owner-fe46a924d266',1798686437700,'running',2,NULL,NULL,NULL,NULL,0,'conformance','0','queue-dd7e40caf43a',NULL,NULL,NULL,NULL,NULL,285472854693806738,NULL,NULL,NULL,0,NULL,132,1798686377699,1798686377700,NULL,NULL,NULL,NULL,9,NULL,0,NULL,NULL,60000,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL);
INSERT INTO "heads" VALUES(22,'conformance','dump-0351beb2130c',7973175472976403865,7973175472976403865,1,0,4294967297,NULL,NULL,NULL,'parked',2,NULL,2,'[{"id":"timer","timer":{"wake_at":1798686377703,"delay_ms":null}}]',1798686377703,0,'conformance','0','queue-dd7e40caf43a',NULL,NULL,NULL,NULL,NULL,7973175472976403865,NULL,NULL,NULL,0,NULL,215,1798686377701,1798686377703,NULL,NULL,NULL,NULL,9,NULL,0,NULL,NULL,60000,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL);
INSERT INTO "heads" VALUES(23,'conformance','dump-3990f54b2245',4317953780773941739,4317953780773941739,1,0,4294967297,'0fd91d9c443d39681c5dcc3856640597ccc7dc99d9cb08f89b40ffb5635c2487',NULL,1798686437709,'parked',2,NULL,2,'[{"id":"~budget ed48c8c10160cdf5d108fa8bb96dde24 5 wait","timer":{"wake_at":null,"delay_ms":null}}]',NULL,0,'conformance','0','queue-dd7e40caf43a',NULL,NULL,NULL,NULL,NULL,4317953780773941739,NULL,NULL,NULL,0,NULL,248,1798686377708,1798686377716,NULL,NULL,NULL,NULL,9,NULL,0,NULL,NULL,60000,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,'[{"id":"ed48c8c10160cdf5d108fa8bb96dde24","unit":"usd","amount":"10","name":"budget-b13fe3d8042a","key":"acme","chain":null,"then":"wait"}]',NULL,NULL,NULL,NULL,NULL,NULL);
INSERT INTO "heads" VALUES(24,'dumped','nightly~run-96b4ea15340b',597381307579912905,597381307579912905,1,0,0,NULL,NULL,NULL,'pending',1,NULL,NULL,NULL,NULL,0,'conformance','0','q',NULL,NULL,NULL,NULL,NULL,597381307579912905,NULL,NULL,NULL,0,NULL,1155,1798686377720,1798686377720,NULL,NULL,NULL,NULL,9,NULL,0,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL);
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
    consumed_at     INTEGER, types TEXT, reply_status TEXT, reply TEXT, reply_types TEXT, next_start TEXT, caller TEXT, caller_name TEXT,
    PRIMARY KEY (head, message_id)
) STRICT, WITHOUT ROWID;
INSERT INTO "inbox" VALUES(5,'message-049838040a21',1,'mail','other','{"x":1}',NULL,1798686377628,0,NULL,NULL,'{"x":"Decimal"}',NULL,NULL,NULL,NULL,NULL,NULL);
INSERT INTO "inbox" VALUES(8,'message-42ccce421f53',1,'mail',NULL,'{"text":"é\\u0000"}',NULL,1798686377637,1,3,1798686377637,NULL,NULL,NULL,NULL,NULL,NULL,NULL);
INSERT INTO "inbox" VALUES(17,'read',1,'mail',NULL,'null',NULL,1798686377684,0,3,1798686377685,NULL,NULL,NULL,NULL,NULL,NULL,NULL);
INSERT INTO "inbox" VALUES(19,'message-f5741dd92fe7',2,'mail',NULL,'null',NULL,1798686377690,0,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL);
CREATE TABLE lane_changes (
    id       INTEGER PRIMARY KEY,
    place    TEXT NOT NULL,
    "group"  TEXT NOT NULL,
    priority INTEGER NOT NULL, -- the highest of the executions that it may concern
    freed_at INTEGER -- when a slot became free, or a limit changed
);
INSERT INTO "lane_changes" VALUES(1,'conformance/queue-a27fea82e809','globex',0,NULL);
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
INSERT INTO "lanes" VALUES('conformance/queue-a27fea82e809','acme','9 1 2 conformance@0','conformance@0',9,0,1,1,NULL,1,0);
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
INSERT INTO "leader_leases" VALUES('dumped','somebody',1,1798686378737,NULL,1000);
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
INSERT INTO "limits" VALUES(1,'conformance','queue-a27fea82e809','*',NULL,0,NULL,NULL,NULL,1798686377589);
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
INSERT INTO "nodes" VALUES('timers.old','timers','0.1.0','["redrives"]',1798686377739);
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
INSERT INTO "outbox" VALUES(1,1,'loom.notify-resume.v1','conformance/dump-f8ddad744830','{"namespace":"conformance","execution":"dump-f8ddad744830","incarnation":"5310103622398714832","queue":"queue-dd7e40caf43a","workflow":"conformance","reason":"started","sequence":1}',NULL,1798686377583,0,NULL);
INSERT INTO "outbox" VALUES(2,3,'loom.notify-resume.v1','conformance/lanes-3c84ed0635cd','{"namespace":"conformance","execution":"lanes-3c84ed0635cd","incarnation":"2826477296381765781","queue":"queue-a27fea82e809","workflow":"conformance","reason":"started","sequence":1}',NULL,1798686377590,0,NULL);
INSERT INTO "outbox" VALUES(3,4,'loom.notify-resume.v1','conformance/lanes-3d9276a76535','{"namespace":"conformance","execution":"lanes-3d9276a76535","incarnation":"421361269162073262","queue":"queue-a27fea82e809","workflow":"conformance","reason":"started","sequence":1}',NULL,1798686377597,0,NULL);
INSERT INTO "outbox" VALUES(4,5,'loom.notify-resume.v1','conformance/dump-c63a34f270c3','{"namespace":"conformance","execution":"dump-c63a34f270c3","incarnation":"2992368926186605784","queue":"queue-dd7e40caf43a","workflow":"conformance","reason":"started","sequence":1}',NULL,1798686377601,0,NULL);
INSERT INTO "outbox" VALUES(5,6,'loom.notify-resume.v1','conformance/dump-c63a34f270c3~cptocnlcw3ahnu4rvn2vwhrxojq','{"namespace":"conformance","execution":"dump-c63a34f270c3~cptocnlcw3ahnu4rvn2vwhrxojq","incarnation":"189521505856481187","queue":"queue-dd7e40caf43a","workflow":"conformance","reason":"started","sequence":1}',NULL,1798686377615,0,NULL);
INSERT INTO "outbox" VALUES(6,7,'loom.notify-resume.v1','conformance/dump-c63a34f270c3~c5gvpsuykgiwazyphhbmsghe4ej','{"namespace":"conformance","execution":"dump-c63a34f270c3~c5gvpsuykgiwazyphhbmsghe4ej","incarnation":"9215621956303642118","queue":"queue-dd7e40caf43a","workflow":"conformance","reason":"started","sequence":1}',NULL,1798686377618,0,NULL);
INSERT INTO "outbox" VALUES(7,6,'loom.child-done.v1','conformance/dump-c63a34f270c3','{"namespace":"conformance","parent":"dump-c63a34f270c3","parent_incarnation":"2992368926186605784","child_key":"done","child":"dump-c63a34f270c3~cptocnlcw3ahnu4rvn2vwhrxojq","child_incarnation":"189521505856481187","status":"completed","sequence":2}',NULL,1798686377623,0,NULL);
INSERT INTO "outbox" VALUES(8,5,'loom.execution-parked.v1','conformance/dump-c63a34f270c3','{"namespace":"conformance","execution":"dump-c63a34f270c3","incarnation":"2992368926186605784","park_seq":5,"wait_kinds":["child","message"]}',NULL,1798686377625,0,NULL);
INSERT INTO "outbox" VALUES(9,8,'loom.notify-resume.v1','conformance/dump-95e3d94a30f8','{"namespace":"conformance","execution":"dump-95e3d94a30f8","incarnation":"6369780441707535789","queue":"queue-dd7e40caf43a","workflow":"conformance","reason":"started","sequence":1}',NULL,1798686377629,0,NULL);
INSERT INTO "outbox" VALUES(10,8,'loom.execution-parked.v1','conformance/dump-95e3d94a30f8','{"namespace":"conformance","execution":"dump-95e3d94a30f8","incarnation":"6369780441707535789","park_seq":2,"wait_kinds":["message"]}',NULL,1798686377636,0,NULL);
INSERT INTO "outbox" VALUES(11,8,'loom.notify-resume.v1','conformance/dump-95e3d94a30f8','{"namespace":"conformance","execution":"dump-95e3d94a30f8","incarnation":"6369780441707535789","queue":"queue-dd7e40caf43a","workflow":"conformance","reason":"send","sequence":4}',NULL,1798686377637,0,NULL);
INSERT INTO "outbox" VALUES(12,9,'loom.notify-resume.v1','conformance/dump-b926db5acced','{"namespace":"conformance","execution":"dump-b926db5acced","incarnation":"7731923570930842703","queue":"queue-dd7e40caf43a","workflow":"conformance","reason":"started","sequence":1}',NULL,1798686377638,0,NULL);
INSERT INTO "outbox" VALUES(13,9,'loom.execution-parked.v1','conformance/dump-b926db5acced','{"namespace":"conformance","execution":"dump-b926db5acced","incarnation":"7731923570930842703","park_seq":2,"wait_kinds":["timer"]}',NULL,1798686377643,0,NULL);
INSERT INTO "outbox" VALUES(14,9,'loom.execution-parked.v1','conformance/dump-b926db5acced','{"namespace":"conformance","execution":"dump-b926db5acced","incarnation":"7731923570930842703","park_seq":2,"wait_kinds":[]}',NULL,1798686377644,0,NULL);
INSERT INTO "outbox" VALUES(15,9,'loom.notify-resume.v1','conformance/dump-b926db5acced','{"namespace":"conformance","execution":"dump-b926db5acced","incarnation":"7731923570930842703","queue":"queue-dd7e40caf43a","workflow":"conformance","reason":"cancel","sequence":4}',NULL,1798686377644,0,NULL);
INSERT INTO "outbox" VALUES(16,10,'loom.notify-resume.v1','conformance/dump-2d9f0a2bd8e4','{"namespace":"conformance","execution":"dump-2d9f0a2bd8e4","incarnation":"8522808277941585730","queue":"queue-dd7e40caf43a","workflow":"conformance","reason":"started","sequence":1}',NULL,1798686377646,0,NULL);
INSERT INTO "outbox" VALUES(17,11,'loom.notify-resume.v1','conformance/dump-fc0b7b4172e1','{"namespace":"conformance","execution":"dump-fc0b7b4172e1","incarnation":"6134865996901406571","queue":"queue-dd7e40caf43a","workflow":"conformance","reason":"started","sequence":1}',NULL,1798686377654,0,NULL);
INSERT INTO "outbox" VALUES(18,12,'loom.notify-resume.v1','conformance/dump-aaed2dbe68b4','{"namespace":"conformance","execution":"dump-aaed2dbe68b4","incarnation":"6034763604212202801","queue":"queue-dd7e40caf43a","workflow":"conformance","reason":"started","sequence":1}',NULL,1798686377658,0,NULL);
INSERT INTO "outbox" VALUES(19,12,'loom.notify-resume.v1','conformance/dump-aaed2dbe68b4','{"namespace":"conformance","execution":"dump-aaed2dbe68b4","incarnation":"6034763604212202801","queue":null,"workflow":"conformance","reason":"cancel","sequence":2}',NULL,1798686377661,0,NULL);
INSERT INTO "outbox" VALUES(20,13,'loom.notify-resume.v1','conformance/dump-de27ad5cb26a','{"namespace":"conformance","execution":"dump-de27ad5cb26a","incarnation":"8554888905114741607","queue":"queue-dd7e40caf43a","workflow":"conformance","reason":"started","sequence":1}',NULL,1798686377664,0,NULL);
INSERT INTO "outbox" VALUES(21,14,'loom.notify-resume.v1','conformance/dump-37041ab863d2','{"namespace":"conformance","execution":"dump-37041ab863d2","incarnation":"3513630473177451862","queue":"queue-dd7e40caf43a","workflow":"conformance","reason":"started","sequence":1}',NULL,1798686377667,0,NULL);
INSERT INTO "outbox" VALUES(22,15,'loom.notify-resume.v1','conformance/serial','{"namespace":"conformance","execution":"serial","incarnation":"4006098305962024201","queue":"serial","workflow":"conformance","reason":"started","sequence":1}',NULL,1798686377675,0,NULL);
INSERT INTO "outbox" VALUES(23,16,'loom.notify-resume.v1','conformance/serial','{"namespace":"conformance","execution":"serial","incarnation":"7035950452644258927","queue":"serial","workflow":"conformance","reason":"started","sequence":1}',NULL,1798686377676,0,NULL);
INSERT INTO "outbox" VALUES(24,17,'loom.notify-resume.v1','conformance/dump-ea2e08ea2728','{"namespace":"conformance","execution":"dump-ea2e08ea2728","incarnation":"8145770666638958455","queue":"queue-dd7e40caf43a","workflow":"conformance","reason":"started","sequence":1}',NULL,1798686377679,0,NULL);
INSERT INTO "outbox" VALUES(25,18,'loom.notify-resume.v1','conformance/dump-ea2e08ea2728~csk7vkgildlz37qlyw7kcamx42k','{"namespace":"conformance","execution":"dump-ea2e08ea2728~csk7vkgildlz37qlyw7kcamx42k","incarnation":"6968942748139368829","queue":"queue-dd7e40caf43a","workflow":"conformance","reason":"started","sequence":1}',NULL,1798686377682,0,NULL);
INSERT INTO "outbox" VALUES(26,17,'loom.notify-resume.v1','conformance/dump-ea2e08ea2728','{"namespace":"conformance","execution":"dump-ea2e08ea2728","incarnation":"8145770666638958455","queue":null,"workflow":"conformance","reason":"send","sequence":2}',NULL,1798686377684,0,NULL);
INSERT INTO "outbox" VALUES(27,17,'loom.notify-resume.v1','conformance/dump-ea2e08ea2728','{"namespace":"conformance","execution":"dump-ea2e08ea2728","incarnation":"8145770666638958455","queue":null,"workflow":"conformance","reason":"send","sequence":3}',NULL,1798686377690,0,NULL);
INSERT INTO "outbox" VALUES(28,19,'loom.notify-resume.v1','conformance/dump-ea2e08ea2728','{"namespace":"conformance","execution":"dump-ea2e08ea2728","incarnation":"8261181872804825524","queue":"queue-dd7e40caf43a","workflow":"conformance","reason":"continued","sequence":1}',NULL,1798686377691,0,NULL);
INSERT INTO "outbox" VALUES(29,20,'loom.notify-resume.v1','conformance/dump-8f818dfa0751','{"namespace":"conformance","execution":"dump-8f818dfa0751","incarnation":"6621429241386731620","queue":"queue-dd7e40caf43a","workflow":"conformance","reason":"started","sequence":1}',NULL,1798686377694,0,NULL);
INSERT INTO "outbox" VALUES(30,20,'loom.notify-resume.v1','conformance/dump-8f818dfa0751','{"namespace":"conformance","execution":"dump-8f818dfa0751","incarnation":"6621429241386731620","queue":"queue-dd7e40caf43a","workflow":"conformance","reason":"released","sequence":1}',NULL,1798686377696,0,NULL);
INSERT INTO "outbox" VALUES(31,21,'loom.notify-resume.v1','conformance/dump-300529e4ab9e','{"namespace":"conformance","execution":"dump-300529e4ab9e","incarnation":"285472854693806738","queue":"queue-dd7e40caf43a","workflow":"conformance","reason":"started","sequence":1}',NULL,1798686377699,0,NULL);
INSERT INTO "outbox" VALUES(32,22,'loom.notify-resume.v1','conformance/dump-0351beb2130c','{"namespace":"conformance","execution":"dump-0351beb2130c","incarnation":"7973175472976403865","queue":"queue-dd7e40caf43a","workflow":"conformance","reason":"started","sequence":1}',NULL,1798686377701,0,NULL);
INSERT INTO "outbox" VALUES(33,22,'loom.execution-parked.v1','conformance/dump-0351beb2130c','{"namespace":"conformance","execution":"dump-0351beb2130c","incarnation":"7973175472976403865","park_seq":2,"wait_kinds":["timer"]}',NULL,1798686377703,0,NULL);
INSERT INTO "outbox" VALUES(34,23,'loom.notify-resume.v1','conformance/dump-3990f54b2245','{"namespace":"conformance","execution":"dump-3990f54b2245","incarnation":"4317953780773941739","queue":"queue-dd7e40caf43a","workflow":"conformance","reason":"started","sequence":1}',NULL,1798686377708,0,NULL);
INSERT INTO "outbox" VALUES(35,23,'loom.execution-parked.v1','conformance/dump-3990f54b2245','{"namespace":"conformance","execution":"dump-3990f54b2245","incarnation":"4317953780773941739","park_seq":2,"wait_kinds":["timer"]}',NULL,1798686377716,0,NULL);
INSERT INTO "outbox" VALUES(36,0,'loom.execution-parked.v1','dumped/nightly~schedule','{"namespace":"dumped","execution":"nightly~schedule","incarnation":"0","park_seq":0,"wait_kinds":["schedule"]}',NULL,1798686377718,0,NULL);
INSERT INTO "outbox" VALUES(37,24,'loom.notify-resume.v1','dumped/nightly~run-96b4ea15340b','{"namespace":"dumped","execution":"nightly~run-96b4ea15340b","incarnation":"597381307579912905","queue":"q","workflow":"conformance","reason":"started","sequence":1}',NULL,1798686377720,0,NULL);
INSERT INTO "outbox" VALUES(38,22,'loom.execution-parked.v1','conformance/dump-0351beb2130c','{"namespace":"conformance","execution":"dump-0351beb2130c","incarnation":"7973175472976403865","park_seq":2,"wait_kinds":["timer"]}',NULL,1798686377727,0,NULL);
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
INSERT INTO "past_messages" VALUES('conformance',8145770666638958455,8145770666638958455,'74234e98afe7498fb5daf1f36ac2d78acc339464f950703b8c019892f982b90b','read',1,'mail',NULL,NULL,0,1798686377685,NULL,NULL,NULL);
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
INSERT INTO "polls" VALUES('conformance','queue-a27fea82e809','conformance@0','owner-d5812b9bc795',1798686377595,NULL,NULL);
INSERT INTO "polls" VALUES('dumped','q','conformance@0','worker',1798686377699,NULL,NULL);
CREATE TABLE queues (
    namespace TEXT    NOT NULL,
    name      TEXT    NOT NULL,
    paused    INTEGER NOT NULL DEFAULT 0, paused_at INTEGER, paused_by TEXT, turn INTEGER NOT NULL DEFAULT 0, last_turn INTEGER NOT NULL DEFAULT 0,
    PRIMARY KEY (namespace, name)
) STRICT, WITHOUT ROWID;
INSERT INTO "queues" VALUES('conformance','queue-a27fea82e809',1,1798686377599,NULL,0,1);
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
INSERT INTO "rates" VALUES('conformance','rate-1f24c8a502f3','',1798686377707000,1000000000000000,0,1798686377707,2798686440000,'{}',0);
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
INSERT INTO "refusals" VALUES(20,4294967297,'events','stale',4294967298,1,1798686377697,1798686377697);
CREATE TABLE repairs (
    repair     INTEGER PRIMARY KEY,
    head       INTEGER NOT NULL,
    at         INTEGER NOT NULL,
    actor      TEXT,
    findings   TEXT    NOT NULL, -- JSON
    old_values TEXT, -- JSON; null for an acceptance
    reason     TEXT  -- of an acceptance
) STRICT;
INSERT INTO "repairs" VALUES(1,22,1798686377727,NULL,'["head-behind: wake_at is 1 in the head, but 1798686377703 by the log"]','{"head":{"wake_at":1},"edges":[]}',NULL);
CREATE TABLE reports (
    number INTEGER PRIMARY KEY AUTOINCREMENT,
    head   INTEGER NOT NULL,
    step   TEXT    NOT NULL,
    start  INTEGER NOT NULL, -- the place of the first value among those of the step
    "values" TEXT  NOT NULL, -- a JSON array
    fence  INTEGER NOT NULL -- the token of the writer
, reported_at INTEGER) STRICT;
INSERT INTO "reports" VALUES(1,5,'answer',0,'["The","cat"]',4294967297,1798686377615);
CREATE TABLE reservations (
    namespace   TEXT NOT NULL,
    budget_id   TEXT NOT NULL,
    incarnation INTEGER NOT NULL,
    token       INTEGER NOT NULL,
    reservation INTEGER NOT NULL,
    amount      TEXT NOT NULL,
    PRIMARY KEY (incarnation, token, reservation, budget_id)
) STRICT;
INSERT INTO "reservations" VALUES('conformance','ed48c8c10160cdf5d108fa8bb96dde24',4317953780773941739,4294967297,0,'7.5');
CREATE TABLE rollouts (
    namespace TEXT NOT NULL,
    queue     TEXT NOT NULL,
    workflow  TEXT NOT NULL,
    "current" TEXT NOT NULL,
    candidate TEXT,
    percent   INTEGER NOT NULL,
    previous  TEXT,
    chosen_at INTEGER NOT NULL,
    chosen_by TEXT,
    PRIMARY KEY (namespace, queue, workflow)
) STRICT;
INSERT INTO "rollouts" VALUES('dumped','q','rolled','2',NULL,0,NULL,1798686377717,NULL);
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
INSERT INTO "schedules" VALUES('dumped','nightly',8724638814624598264,3,'0 3 * * *','Europe/Berlin',NULL,0,'skip','latest','{"workflow":"conformance","queue":"q","recreate":false}',1798686377718,NULL,1,'so that it stays as it is',NULL,NULL,NULL,1798686377721,NULL,1,'nightly~run-96b4ea15340b',0,NULL,0,NULL,NULL,NULL,NULL,0,NULL,NULL,'null',NULL,NULL,NULL,NULL,NULL);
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
INSERT INTO "seen_keys" VALUES('conformance','serial','call first',4006098305962024201,'ee372e06c32c0af7a66b5aa436711fc1c8eb383035e553a7a907f32c37ffe062','{"execution":{"namespace":"conformance","execution_id":"serial","incarnation":"4006098305962024201"},"chain":"4006098305962024201","token":"0","status":"pending","created":true}',1798686377675);
INSERT INTO "seen_keys" VALUES('conformance','serial','chain 4006098305962024201',4006098305962024201,NULL,NULL,1798686377676);
INSERT INTO "seen_keys" VALUES('conformance','serial','call replacement',7035950452644258927,'ee372e06c32c0af7a66b5aa436711fc1c8eb383035e553a7a907f32c37ffe062','{"execution":{"namespace":"conformance","execution_id":"serial","incarnation":"7035950452644258927"},"chain":"7035950452644258927","token":"0","status":"pending","created":true}',1798686377676);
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
INSERT INTO "tallies" VALUES(60000,'','',1798686360000,'cancelled',0,2,0);
INSERT INTO "tallies" VALUES(60000,'','',1798686360000,'completed',0,4,18);
INSERT INTO "tallies" VALUES(60000,'','',1798686360000,'failed',0,1,0);
INSERT INTO "tallies" VALUES(60000,'','',1798686360000,'started',0,23,0);
INSERT INTO "tallies" VALUES(60000,'','',1798686360000,'waiting',0,10,0);
INSERT INTO "tallies" VALUES(60000,'conformance','',1798686360000,'cancelled',0,2,0);
INSERT INTO "tallies" VALUES(60000,'conformance','',1798686360000,'completed',0,4,18);
INSERT INTO "tallies" VALUES(60000,'conformance','',1798686360000,'failed',0,1,0);
INSERT INTO "tallies" VALUES(60000,'conformance','',1798686360000,'started',0,22,0);
INSERT INTO "tallies" VALUES(60000,'conformance','',1798686360000,'waiting',0,9,0);
INSERT INTO "tallies" VALUES(60000,'conformance','conformance',1798686360000,'cancelled',0,2,0);
INSERT INTO "tallies" VALUES(60000,'conformance','conformance',1798686360000,'completed',1,1,1);
INSERT INTO "tallies" VALUES(60000,'conformance','conformance',1798686360000,'completed',4,1,4);
INSERT INTO "tallies" VALUES(60000,'conformance','conformance',1798686360000,'completed',5,1,5);
INSERT INTO "tallies" VALUES(60000,'conformance','conformance',1798686360000,'completed',8,1,8);
INSERT INTO "tallies" VALUES(60000,'conformance','conformance',1798686360000,'failed',0,1,0);
INSERT INTO "tallies" VALUES(60000,'conformance','conformance',1798686360000,'started',0,22,0);
INSERT INTO "tallies" VALUES(60000,'dumped','',1798686360000,'started',0,1,0);
INSERT INTO "tallies" VALUES(60000,'dumped','',1798686360000,'waiting',0,1,0);
INSERT INTO "tallies" VALUES(60000,'dumped','conformance',1798686360000,'started',0,1,0);
INSERT INTO "tallies" VALUES(1800000,'','',1798686000000,'cancelled',0,2,0);
INSERT INTO "tallies" VALUES(1800000,'','',1798686000000,'completed',0,4,18);
INSERT INTO "tallies" VALUES(1800000,'','',1798686000000,'failed',0,1,0);
INSERT INTO "tallies" VALUES(1800000,'','',1798686000000,'started',0,23,0);
INSERT INTO "tallies" VALUES(1800000,'','',1798686000000,'waiting',0,10,0);
INSERT INTO "tallies" VALUES(1800000,'conformance','',1798686000000,'cancelled',0,2,0);
INSERT INTO "tallies" VALUES(1800000,'conformance','',1798686000000,'completed',0,4,18);
INSERT INTO "tallies" VALUES(1800000,'conformance','',1798686000000,'failed',0,1,0);
INSERT INTO "tallies" VALUES(1800000,'conformance','',1798686000000,'started',0,22,0);
INSERT INTO "tallies" VALUES(1800000,'conformance','',1798686000000,'waiting',0,9,0);
INSERT INTO "tallies" VALUES(1800000,'conformance','conformance',1798686000000,'cancelled',0,2,0);
INSERT INTO "tallies" VALUES(1800000,'conformance','conformance',1798686000000,'completed',1,1,1);
INSERT INTO "tallies" VALUES(1800000,'conformance','conformance',1798686000000,'completed',4,1,4);
INSERT INTO "tallies" VALUES(1800000,'conformance','conformance',1798686000000,'completed',5,1,5);
INSERT INTO "tallies" VALUES(1800000,'conformance','conformance',1798686000000,'completed',8,1,8);
INSERT INTO "tallies" VALUES(1800000,'conformance','conformance',1798686000000,'failed',0,1,0);
INSERT INTO "tallies" VALUES(1800000,'conformance','conformance',1798686000000,'started',0,22,0);
INSERT INTO "tallies" VALUES(1800000,'dumped','',1798686000000,'started',0,1,0);
INSERT INTO "tallies" VALUES(1800000,'dumped','',1798686000000,'waiting',0,1,0);
INSERT INTO "tallies" VALUES(1800000,'dumped','conformance',1798686000000,'started',0,1,0);
CREATE TABLE tally_cursor (
    one           INTEGER PRIMARY KEY CHECK (one = 1),
    counted_until INTEGER NOT NULL,
    backlogs      TEXT   NOT NULL, -- JSON: by namespace, at that time
    round         TEXT   NOT NULL -- the id of the round that wrote this row
) STRICT;
INSERT INTO "tally_cursor" VALUES(1,1798686377735,'{"conformance": 9, "dumped": 1, "": 10}','91ea6a4dfdd6bed4');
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
INSERT INTO "troubles" VALUES(11,6134865996901406571,0,'conformance','f05de1efbe7cca16','conformance','failed',1798686377656,0,'{"error": "failed", "message": "", "place": "", "source": "", "through": []}');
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
INSERT INTO "versions" VALUES('conformance','queue-a27fea82e809','conformance','0',1798686377595);
INSERT INTO "versions" VALUES('dumped','q','conformance','0',1798686377699);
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
PRAGMA user_version = 35;
