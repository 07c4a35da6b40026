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
INSERT INTO "approvals" VALUES(1,21,'conformance','dump-af252226ab11',4900786125432084751,4900786125432084751,'conformance','refund','null','{}','[]',NULL,'open',1798514857545,NULL,NULL,NULL,NULL,NULL);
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
INSERT INTO "audits" VALUES(1,1,8124615622324128316,1,1,'116d6087b5f949ae75d5a42d73dcbc823e674fbdf16c70a1fa8a6c7284666d5e','{"port_version":15,"fold":{"last_seq":1},"digest":"116d6087b5f949ae75d5a42d73dcbc823e674fbdf16c70a1fa8a6c7284666d5e","size":116,"workflow":"conformance"}',NULL,NULL,NULL);
INSERT INTO "audits" VALUES(2,1,7769107389403746830,1,1,'c61810aed76e7409223314b86b137ddbfde92f1aa0652b81ff557b2c5baedd24','{"port_version":15,"fold":{"last_seq":1},"digest":"c61810aed76e7409223314b86b137ddbfde92f1aa0652b81ff557b2c5baedd24","size":100,"workflow":"conformance"}',NULL,NULL,NULL);
INSERT INTO "audits" VALUES(22,1,4123087419841013184,1,2,'b220f671450e495ea431d5a998450dda561cecabb799a516b8c1c9c8b59815ee','{"port_version":15,"fold":{"status":"parked","last_seq":2,"park_seq":2,"greatest_fence":"4294967297"},"digest":"b220f671450e495ea431d5a998450dda561cecabb799a516b8c1c9c8b59815ee","size":215,"has_begun":true,"workflow":"conformance"}','[{"id":"timer","timer":{"wake_at":1798514857537,"delay_ms":null}}]',NULL,NULL);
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
INSERT INTO "budget_waits" VALUES('conformance','a59ded030106a4131a996335cf32b886',7379034341975150053,0,2,5.0,1798514857585);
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
INSERT INTO "budgets" VALUES('conformance','a59ded030106a4131a996335cf32b886','budget-8945d299d775','acme','usd',NULL,'10',NULL,'7.5',2.5,0,NULL,NULL);
CREATE TABLE clock (only INTEGER PRIMARY KEY CHECK (only = 1), seen_at INTEGER NOT NULL);
INSERT INTO "clock" VALUES(1,1798514857704);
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
INSERT INTO "edges" VALUES(1,5,5271318087105626658,'done','conformance','dump-2ee0fa768fb8~cnlvkgkqet25t72qfkcney3fq36',6309085571597050670,'completed','{"paid":3}','cancel','chain',0,NULL,'conformance@0','74234e98afe7498fb5daf1f36ac2d78acc339464f950703b8c019892f982b90b',0,0,NULL,0);
INSERT INTO "edges" VALUES(2,5,5271318087105626658,'open','conformance','dump-2ee0fa768fb8~c6wox3fxrij4eej6pqlymc34pjm',5120993876993176847,'open',NULL,'cancel','chain',0,NULL,'conformance@0','74234e98afe7498fb5daf1f36ac2d78acc339464f950703b8c019892f982b90b',0,0,NULL,0);
INSERT INTO "edges" VALUES(3,19,7117269195398189809,'kept','conformance','dump-2430760928d9~cpdes7xivfxqdziuubbbpwymind',4440473983104969468,'open',NULL,'cancel','chain',0,NULL,'conformance@0','74234e98afe7498fb5daf1f36ac2d78acc339464f950703b8c019892f982b90b',0,0,NULL,0);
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
INSERT INTO "events" VALUES(1,1,'EXECUTION_STARTED','{"workflow":"conformance","code_version":"0","queue":"queue-4dd82db6aac8","input":null,"parent":null,"cancel":false}',NULL,0,1,NULL,NULL,'key-c93b3ef296ca','839958cd1602d922bae23726af68a4f2ccabb28c1dd3b85baa9678d538ca118c',NULL,1798514857019,NULL);
INSERT INTO "events" VALUES(2,1,'EXECUTION_STARTED','{"workflow":"conformance","code_version":"0","queue":null,"input":null,"parent":null,"cancel":false}',NULL,0,1,NULL,NULL,'key-df2144e8d983','e647b7d93e16621870b2688c055ba66fa174d499bc69e61bd9b57518b80543ec',NULL,1798514857033,NULL);
INSERT INTO "events" VALUES(3,1,'EXECUTION_STARTED','{"workflow":"conformance","code_version":"0","queue":"queue-e4bee898f802","input":null,"parent":null,"cancel":false}',NULL,0,1,NULL,NULL,'key-bb86b6aa948f','3f942349994cf0c76150be9edcbe8f378a5838921ec4438dc1d8e78c5a237512',NULL,1798514857045,NULL);
INSERT INTO "events" VALUES(4,1,'EXECUTION_STARTED','{"workflow":"conformance","code_version":"0","queue":"queue-e4bee898f802","input":null,"parent":null,"cancel":false}',NULL,0,1,NULL,NULL,'key-38bb0d0f741e','81463794b8a83d68e198aab52e78cbf103d3503cde4c904f84b0981e28801184',NULL,1798514857070,NULL);
INSERT INTO "events" VALUES(5,1,'EXECUTION_STARTED','{"workflow":"conformance","code_version":"0","queue":"queue-4dd82db6aac8","input":null,"parent":null,"cancel":false}',NULL,0,1,NULL,NULL,'key-7bdf77649995','84bc2017ff233425fe15dafe96014b24f9fc8aca9ac86e0a3cf2f2f140a3ca1a',NULL,1798514857085,NULL);
INSERT INTO "events" VALUES(5,2,'loaded','{"loom.value":"8dd8c429f56aeaccae1c540f78a366e07f80c0a73bb128291b6bca3ba349abc9","bytes":7}',NULL,4294967297,0,NULL,NULL,'key-109857b8ec9a','c2d0d44e073caeb2b14e3255b6bc67873f8ff4d765cb3a0718afa0b2cb289b98',NULL,1798514857117,NULL);
INSERT INTO "events" VALUES(5,3,'CHILD_STARTED','{"key":"done","child":{"namespace":"conformance","execution_id":"dump-2ee0fa768fb8~cnlvkgkqet25t72qfkcney3fq36","incarnation":"6309085571597050670"},"workflow":"conformance","attached":false}',NULL,4294967297,1,NULL,NULL,'key-fac0a74e0c09','0d52069ba974ca2d804bc0cf30dd24987b045945fd08b556295d39d01160eeec',NULL,1798514857133,NULL);
INSERT INTO "events" VALUES(5,4,'CHILD_STARTED','{"key":"open","child":{"namespace":"conformance","execution_id":"dump-2ee0fa768fb8~c6wox3fxrij4eej6pqlymc34pjm","incarnation":"5120993876993176847"},"workflow":"conformance","attached":false}',NULL,4294967297,1,NULL,NULL,'key-3244c59993ac','92525ac01547c30f9a7577f28846b0539791bad19f19de99dc73239366ea4d34',NULL,1798514857146,NULL);
INSERT INTO "events" VALUES(5,5,'EXECUTION_SUSPENDED','{"waits":[{"id":"open","child":{"key":"open"}},{"id":"mail","message":{"name":"mail","key":"k"}}],"seen_cancel_seq":null}',NULL,4294967297,1,NULL,NULL,'key-bb8790fc0495','9bb767faf56ade32b33dd91b0961d6b6d99ae6b1a13a874e24b9ad5965fc7a4c',NULL,1798514857177,NULL);
INSERT INTO "events" VALUES(6,1,'EXECUTION_STARTED','{"workflow":"conformance","code_version":"0","queue":"queue-4dd82db6aac8","input":null,"parent":{"namespace":"conformance","execution_id":"dump-2ee0fa768fb8","incarnation":"5271318087105626658","key":"done"},"cancel":false}',NULL,0,1,NULL,NULL,NULL,NULL,NULL,1798514857133,NULL);
INSERT INTO "events" VALUES(6,2,'EXECUTION_COMPLETED','{"paid":3}',NULL,4294967297,1,NULL,NULL,'key-50029653be49','3d9c9e3d89e2026a95e28ed73dbad214ed948e817589fdd9ce5fd388bca9bb61',NULL,1798514857168,NULL);
INSERT INTO "events" VALUES(7,1,'EXECUTION_STARTED','{"workflow":"conformance","code_version":"0","queue":"queue-4dd82db6aac8","input":null,"parent":{"namespace":"conformance","execution_id":"dump-2ee0fa768fb8","incarnation":"5271318087105626658","key":"open"},"cancel":false}',NULL,0,1,NULL,NULL,NULL,NULL,NULL,1798514857146,NULL);
INSERT INTO "events" VALUES(8,1,'EXECUTION_STARTED','{"workflow":"conformance","code_version":"0","queue":"queue-4dd82db6aac8","input":null,"parent":null,"cancel":false}',NULL,0,1,NULL,NULL,'key-bbd21be6b630','3829d61a4bcd783c383529a3b6e7e41c866799531523abc234c10ae3bf373b9f',NULL,1798514857189,NULL);
INSERT INTO "events" VALUES(8,2,'EXECUTION_SUSPENDED','{"waits":[{"id":"mail","message":{"name":"mail","key":null}}],"seen_cancel_seq":null}',NULL,4294967297,1,NULL,NULL,'key-e6fbd65ccab3','5d57a0a46c68dd68672edab3439ba216545253ad9c55df87fc92e2209903238b',NULL,1798514857205,NULL);
INSERT INTO "events" VALUES(8,3,'MESSAGE_CONSUMED','{"message_id":"message-edbfb84fa58b","name":"mail","key":null,"payload":{"text":"é\\u0000"},"wait":"mail"}',NULL,4294967298,1,NULL,NULL,NULL,NULL,NULL,1798514857213,NULL);
INSERT INTO "events" VALUES(8,4,'EXECUTION_RESUMED','{"wait":"mail","keys":null,"by":"send"}',NULL,4294967298,1,NULL,2,NULL,NULL,NULL,1798514857213,NULL);
INSERT INTO "events" VALUES(9,1,'EXECUTION_STARTED','{"workflow":"conformance","code_version":"0","queue":"queue-4dd82db6aac8","input":null,"parent":null,"cancel":false}',NULL,0,1,NULL,NULL,'key-437c921eeba1','70891e5fdf586b75d2128a062fb2049a9ec00851f2301a5f94317146451888bd',NULL,1798514857221,NULL);
INSERT INTO "events" VALUES(9,2,'EXECUTION_SUSPENDED','{"waits":[{"id":"timer","timer":{"wake_at":1798518457237,"delay_ms":null}}],"seen_cancel_seq":null}',NULL,4294967297,1,NULL,NULL,'key-f28980f4a322','4f4deb202e301d5da4b047133fd7be038eafe432f9c78aa7de036e8a4876ce4b',NULL,1798514857237,NULL);
INSERT INTO "events" VALUES(9,3,'EXECUTION_CANCEL_REQUESTED','{"by":"request","reason":null}',NULL,4294967297,1,NULL,NULL,NULL,NULL,NULL,1798514857245,NULL);
INSERT INTO "events" VALUES(9,4,'EXECUTION_RESUMED','{"wait":null,"keys":null,"by":"cancel"}',NULL,4294967298,1,NULL,2,NULL,NULL,NULL,1798514857245,NULL);
INSERT INTO "events" VALUES(10,1,'EXECUTION_STARTED','{"workflow":"conformance","code_version":"0","queue":"queue-4dd82db6aac8","input":null,"parent":null,"cancel":false}',NULL,0,1,NULL,NULL,'key-a1587b078e15','fd5d3a03d2b50c346e444acc731c4294a95e85b933ef6ee70877395dbfa51cb0',NULL,1798514857253,NULL);
INSERT INTO "events" VALUES(10,2,'EXECUTION_COMPLETED','null',NULL,4294967297,1,NULL,NULL,'key-eb49d9cf8a76','574bdd8a6ac5470f178fe0ab047bd4bab1bf34fd53c65b6e8f232bd1948dbbb2',NULL,1798514857266,NULL);
INSERT INTO "events" VALUES(11,1,'EXECUTION_STARTED','{"workflow":"conformance","code_version":"0","queue":"queue-4dd82db6aac8","input":null,"parent":null,"cancel":false}',NULL,0,1,NULL,NULL,'key-5b50d3faf70e','e5028aea1bbdaf13c5122ecf8b5b588572bf0ca9018b571a4a0cd710f15053b7',NULL,1798514857277,NULL);
INSERT INTO "events" VALUES(11,2,'EXECUTION_FAILED','null',NULL,4294967297,1,NULL,NULL,'key-bbd555825b75','839ba22d943ad77fa24ef326ea9adb8bedd8db458bc16e9021189b3114ccb0b9',NULL,1798514857290,NULL);
INSERT INTO "events" VALUES(12,1,'EXECUTION_STARTED','{"workflow":"conformance","code_version":"0","queue":"queue-4dd82db6aac8","input":null,"parent":null,"cancel":false}',NULL,0,1,NULL,NULL,'key-5c65b32a8113','a4fbdd9daeaf374445ab52b02dcc247ae717064cf775c9f571fb059eabe57b89',NULL,1798514857297,NULL);
INSERT INTO "events" VALUES(12,2,'EXECUTION_CANCEL_REQUESTED','{"by":"request","reason":null}',NULL,4294967297,1,NULL,NULL,NULL,NULL,NULL,1798514857314,NULL);
INSERT INTO "events" VALUES(12,3,'EXECUTION_CANCELLED','{"by":"request","reason":null,"detail":null}',NULL,4294967297,1,NULL,NULL,'key-b5762610b479','7aa8df89cb1c583d34a26cf95976045636fc8dbdeb7ea782ea699fef63dd52e6',NULL,1798514857325,NULL);
INSERT INTO "events" VALUES(13,1,'EXECUTION_STARTED','{"workflow":"conformance","code_version":"0","queue":"queue-4dd82db6aac8","input":null,"parent":null,"cancel":false}',NULL,0,1,NULL,NULL,'key-d00a92c596f2','a43078353b44ce39c7a861630b91bb610ba978f27bbd53415e14ac9669e16949',NULL,1798514857337,NULL);
INSERT INTO "events" VALUES(13,2,'EXECUTION_COMPLETED','null',NULL,4294967297,1,NULL,NULL,'key-cd0a038eea8e','60d25c3afdea8f37cbe9e281b961095118feef275ba4534ce50b5d21a8bdbdcb',NULL,1798514857350,NULL);
INSERT INTO "events" VALUES(15,1,'EXECUTION_STARTED','{"workflow":"conformance","code_version":"0","queue":"serial","input":null,"parent":null,"cancel":false}',NULL,0,1,NULL,NULL,'first','ee372e06c32c0af7a66b5aa436711fc1c8eb383035e553a7a907f32c37ffe062',NULL,1798514857393,NULL);
INSERT INTO "events" VALUES(15,2,'EXECUTION_CANCELLED','{"by":"request","reason":"a later start has replaced it","detail":null}',NULL,0,1,NULL,NULL,NULL,NULL,NULL,1798514857401,NULL);
INSERT INTO "events" VALUES(16,1,'EXECUTION_STARTED','{"workflow":"conformance","code_version":"0","queue":"serial","input":null,"parent":null,"cancel":false}',NULL,0,1,NULL,NULL,'replacement','ee372e06c32c0af7a66b5aa436711fc1c8eb383035e553a7a907f32c37ffe062',NULL,1798514857401,NULL);
INSERT INTO "events" VALUES(17,1,'EXECUTION_STARTED','{"workflow":"conformance","code_version":"0","queue":"queue-4dd82db6aac8","input":null,"parent":null,"cancel":false}',NULL,0,1,NULL,NULL,'key-b205d3f97f2f','b67d8a1144a1139482ccb7b7e45b481a4b9e639ce5272e396df5f2809f3a6fcb',NULL,1798514857409,NULL);
INSERT INTO "events" VALUES(17,2,'CHILD_STARTED','{"key":"kept","child":{"namespace":"conformance","execution_id":"dump-2430760928d9~cpdes7xivfxqdziuubbbpwymind","incarnation":"4440473983104969468"},"workflow":"conformance","attached":false}',NULL,4294967297,1,NULL,NULL,'key-fcab9f3a9cf9','6194e0a6ab91f9cb4e0043e737a455ccef24f443ac0ede6ea4ab8dad26d73446',NULL,1798514857424,NULL);
INSERT INTO "events" VALUES(17,3,'EXECUTION_CONTINUED','{"next":{"namespace":"conformance","execution_id":"dump-2430760928d9","incarnation":"7117269195398189809"}}',NULL,4294967297,1,NULL,NULL,'key-684a715792f1','78f9f5697b5168839f6565382e44a2d0ce4547cc31a9f738a202b1dadb8e7f22',NULL,1798514857437,NULL);
INSERT INTO "events" VALUES(18,1,'EXECUTION_STARTED','{"workflow":"conformance","code_version":"0","queue":"queue-4dd82db6aac8","input":null,"parent":{"namespace":"conformance","execution_id":"dump-2430760928d9","incarnation":"6235145804064177316","key":"kept"},"cancel":false}',NULL,0,1,NULL,NULL,NULL,NULL,NULL,1798514857424,NULL);
INSERT INTO "events" VALUES(19,1,'EXECUTION_STARTED','{"workflow":"conformance","code_version":"0","queue":"queue-4dd82db6aac8","input":null,"parent":null,"cancel":false}',NULL,4294967297,1,NULL,NULL,'start of the chain key-b205d3f97f2f',NULL,NULL,1798514857437,NULL);
INSERT INTO "events" VALUES(20,1,'EXECUTION_STARTED','{"workflow":"conformance","code_version":"0","queue":"queue-4dd82db6aac8","input":null,"parent":null,"cancel":false}',NULL,0,1,NULL,NULL,'key-22d6b734358e','badee9364a09e5694d066ba5a1309f8f3b79c9296e790f5608aa5ebdbad9beda',NULL,1798514857445,NULL);
INSERT INTO "events" VALUES(21,1,'EXECUTION_STARTED','{"workflow":"conformance","code_version":"0","queue":"queue-4dd82db6aac8","input":null,"parent":null,"cancel":false}',NULL,0,1,NULL,NULL,'key-c5adeac22572','c9c0b05ddcb06ae239b41e6cc6950570379b0a75e15f67b4005aca4342faee2a',NULL,1798514857498,NULL);
INSERT INTO "events" VALUES(21,2,'EXECUTION_APPROVAL_REQUESTED','{"key":"refund"}',NULL,4294967297,1,NULL,NULL,'key-e2bee4d27ed7','934d56d84d5f5d0d162d32115f6f299a9ffaa5ad6336c9624c48f9da41d54d25',NULL,1798514857545,NULL);
INSERT INTO "events" VALUES(22,1,'EXECUTION_STARTED','{"workflow":"conformance","code_version":"0","queue":"queue-4dd82db6aac8","input":null,"parent":null,"cancel":false}',NULL,0,1,NULL,NULL,'key-c6b835037fdf','075b42e995519893cab67139c87dfeb4fdaa6a32b40ba3c7a57144b0a31c30ea',NULL,1798514857517,NULL);
INSERT INTO "events" VALUES(22,2,'EXECUTION_SUSPENDED','{"waits":[{"id":"timer","timer":{"wake_at":1798514857537,"delay_ms":null}}],"seen_cancel_seq":null}',NULL,4294967297,1,NULL,NULL,'key-57e99cd03fe7','ff5dcb42db6b0701144e299d29d104e61930a116afe00efe9a04b74c05bfaa11',NULL,1798514857537,NULL);
INSERT INTO "events" VALUES(23,1,'EXECUTION_STARTED','{"workflow":"conformance","code_version":"0","queue":"queue-4dd82db6aac8","input":null,"parent":null,"cancel":false}',NULL,0,1,NULL,NULL,'key-242bb5d0c2ba','17304dbca3f0b7616dfbddb88298a60bd5749f2d369d3acf12af9801c27b98a1',NULL,1798514857557,NULL);
INSERT INTO "events" VALUES(23,2,'EXECUTION_SUSPENDED','{"waits":[{"id":"~budget a59ded030106a4131a996335cf32b886 5 wait","timer":{"wake_at":null,"delay_ms":null}}],"seen_cancel_seq":null}',NULL,4294967297,1,NULL,NULL,'key-b87e2bad9c87','a235cd1c59929b376ab3e78c849f483892b64b1be99e00977c76c0b4e4d6f0dc',NULL,1798514857585,NULL);
INSERT INTO "events" VALUES(24,1,'EXECUTION_STARTED','{"workflow":"conformance","code_version":"0","queue":"q","input":null,"parent":null,"cancel":false,"schedule":{"name":"nightly","time":1798514857000,"offset_s":3600,"zone":"Europe/Berlin","rules":"VFppZjIAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAQAAAAEAAAAAAAAAVFppZjIAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAA8AAAABAAAABL/////b6Jh+P////+bDBdg/////5vV2vD/////nNmukP////+dpLWQ/////565kJD/////n4SXkP/////ICXGQ/////8znSxD/////zakXkP/////OokMQ/////8+SNBD/////0IIlEP/////RchYQ/////9G2lgD/////0li+gP/////SoU8Q/////9NjG5D/////1EsjkP/////VOdEg/////9Vn55D/////1ahzAP/////WKbQQ/////9csGhD/////2AmWEP/////ZAsGQ/////9npeBAAAAAAE01EEAAAAAAUM/qQAAAAABUj65AAAAAAFhPckAAAAAAXA82QAAAAABfzvpAAAAAAGOOvkAAAAAAZ06CQAAAAABrDkZAAAAAAG7y9EAAAAAAcrK4QAAAAAB2cnxAAAAAAHoyQEAAAAAAffIEQAAAAACBschAAAAAAIVxjEAAAAAAiTFQQAAAAACM8RRAAAAAAJCw2EAAAAAAlHCcQAAAAACYMGBAAAAAAJwVDkAAAAAAn9TSQAAAAACjlJZAAAAAAKdUWkAAAAAAqxQeQAAAAACu0+JAAAAAALKTpkAAAAAAtlNqQAAAAAC6Ey5AAAAAAL3S8kAAAAAAwZK2QAAAAADFd2RACAQIBAgECAQIBAgECAQMBAgECAQMBAgECAQIBAgECAQIBAgECAQIBAgECAQIBAgECAQIBAgECAQIBAgEAAAyIAAAAABwgAQQAAA4QAAkAACowAQ1MTVQAQ0VTVABDRVQAQ0VNVAAKQ0VULTFDRVNULE0zLjUuMCxNMTAuNS4wLzMK"}}',NULL,0,1,NULL,NULL,NULL,NULL,NULL,1798514857613,NULL);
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
INSERT INTO "firings" VALUES(7622656746737353468,1,1798514857000,NULL,1798514857613,'run','started','nightly~run-352c6d483418',NULL);
CREATE TABLE grants (
    head  INTEGER NOT NULL,
    token INTEGER NOT NULL,
    rule  TEXT    NOT NULL,
    owner TEXT,
    at    INTEGER NOT NULL,
    PRIMARY KEY (head, token)
) STRICT, WITHOUT ROWID;
INSERT INTO "grants" VALUES(5,4294967297,'claim','owner-af2ef06d9d98',1798514857093);
INSERT INTO "grants" VALUES(6,4294967297,'claim','owner-14a2252ef039',1798514857161);
INSERT INTO "grants" VALUES(8,4294967297,'claim','owner-75ca61ded229',1798514857198);
INSERT INTO "grants" VALUES(9,4294967297,'claim','owner-facd88f33a39',1798514857230);
INSERT INTO "grants" VALUES(10,4294967297,'claim','owner-8bd86f5f10d7',1798514857260);
INSERT INTO "grants" VALUES(11,4294967297,'claim','owner-57867a2a7a76',1798514857281);
INSERT INTO "grants" VALUES(12,4294967297,'claim','owner-2c3c97fbfe3b',1798514857302);
INSERT INTO "grants" VALUES(13,4294967297,'claim','owner-ba5633d89bee',1798514857344);
INSERT INTO "grants" VALUES(17,4294967297,'claim','owner-f51957cfe723',1798514857414);
INSERT INTO "grants" VALUES(20,4294967297,'claim','owner-cb8c46693330',1798514857454);
INSERT INTO "grants" VALUES(20,4294967298,'claim','owner-015b08e5ac32',1798514857466);
INSERT INTO "grants" VALUES(21,4294967297,'claim','owner-b1a76d0a83df',1798514857510);
INSERT INTO "grants" VALUES(22,4294967297,'claim','owner-f02a77cd8c33',1798514857526);
INSERT INTO "grants" VALUES(23,4294967297,'claim','owner-632341237044',1798514857566);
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
INSERT INTO "heads" VALUES(1,'conformance','dump-20e1d85b7f1b',8124615622324128316,8124615622324128316,1,0,0,NULL,NULL,NULL,'pending',1,NULL,NULL,NULL,NULL,0,'conformance','0','queue-4dd82db6aac8',NULL,NULL,NULL,NULL,NULL,8124615622324128316,NULL,NULL,NULL,0,NULL,116,1798514857019,1798514857019,NULL,NULL,NULL,NULL,8,NULL,0,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL);
INSERT INTO "heads" VALUES(2,'conformance','dump-1227a6d642dc',7769107389403746830,7769107389403746830,1,1,0,NULL,NULL,NULL,'pending',1,NULL,NULL,NULL,NULL,0,'conformance','0',NULL,NULL,1798518457033,NULL,NULL,NULL,7769107389403746830,NULL,NULL,NULL,0,NULL,100,1798514857033,1798514857033,NULL,NULL,NULL,NULL,8,NULL,0,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL);
INSERT INTO "heads" VALUES(3,'conformance','lanes-7708fed93e42',2261595344550911453,2261595344550911453,1,0,0,NULL,NULL,NULL,'pending',1,NULL,NULL,NULL,NULL,0,'conformance','0','queue-e4bee898f802',NULL,NULL,NULL,NULL,NULL,2261595344550911453,NULL,NULL,NULL,0,NULL,116,1798514857045,1798514857045,NULL,NULL,NULL,NULL,8,NULL,0,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,'acme',1,NULL,NULL,NULL,NULL,NULL,NULL);
INSERT INTO "heads" VALUES(4,'conformance','lanes-a8807bf0968d',8483442106281366606,8483442106281366606,1,0,0,NULL,NULL,NULL,'pending',1,NULL,NULL,NULL,NULL,0,'conformance','0','queue-e4bee898f802',NULL,NULL,NULL,NULL,NULL,8483442106281366606,NULL,NULL,NULL,0,NULL,116,1798514857070,1798514857070,NULL,NULL,NULL,NULL,8,NULL,0,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,'globex',NULL,NULL,NULL,NULL,NULL,NULL,NULL);
INSERT INTO "heads" VALUES(5,'conformance','dump-2ee0fa768fb8',5271318087105626658,5271318087105626658,1,0,4294967297,'a16c631a9ac1eeb9cadfdf8a905b3a327df35ae73c6f3e13929a446ee6524674',NULL,1798514917093,'parked',5,NULL,5,'[{"id":"open","child":{"key":"open"}},{"id":"mail","message":{"name":"mail","key":"k"}}]',NULL,0,'conformance','0','queue-4dd82db6aac8',NULL,NULL,NULL,NULL,NULL,5271318087105626658,NULL,NULL,NULL,0,NULL,710,1798514857085,1798514857177,NULL,NULL,NULL,NULL,8,NULL,0,NULL,NULL,60000,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL);
INSERT INTO "heads" VALUES(6,'conformance','dump-2ee0fa768fb8~cnlvkgkqet25t72qfkcney3fq36',6309085571597050670,6309085571597050670,1,0,4294967297,NULL,NULL,NULL,'completed',2,NULL,NULL,NULL,NULL,0,'conformance','0','queue-4dd82db6aac8',NULL,NULL,5,5271318087105626658,'done',5271318087105626658,NULL,NULL,NULL,0,NULL,233,1798514857133,1798514857168,1798514857168,'completed','fa6e5718bd5d9417beaa3c279f83459c1c26d04df67ecbcdd5a0083389af72ab',NULL,8,NULL,0,NULL,NULL,60000,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL);
INSERT INTO "heads" VALUES(7,'conformance','dump-2ee0fa768fb8~c6wox3fxrij4eej6pqlymc34pjm',5120993876993176847,5120993876993176847,1,0,0,NULL,NULL,NULL,'pending',1,NULL,NULL,NULL,NULL,0,'conformance','0','queue-4dd82db6aac8',NULL,NULL,5,5271318087105626658,'open',5271318087105626658,NULL,NULL,NULL,0,NULL,223,1798514857146,1798514857146,NULL,NULL,NULL,NULL,8,NULL,0,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL);
INSERT INTO "heads" VALUES(8,'conformance','dump-f8b7c85a145f',3145552361303482353,3145552361303482353,1,0,4294967298,NULL,NULL,NULL,'running',4,NULL,NULL,NULL,NULL,0,'conformance','0','queue-4dd82db6aac8',NULL,NULL,NULL,NULL,NULL,3145552361303482353,NULL,NULL,NULL,0,NULL,347,1798514857189,1798514857213,NULL,NULL,NULL,NULL,8,NULL,0,NULL,NULL,60000,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL);
INSERT INTO "heads" VALUES(9,'conformance','dump-8e3d6cadbde5',7118964991093689466,7118964991093689466,1,0,4294967298,NULL,NULL,NULL,'running',4,NULL,NULL,NULL,NULL,0,'conformance','0','queue-4dd82db6aac8',NULL,NULL,NULL,NULL,NULL,7118964991093689466,1798514857245,3,1798515457245,0,NULL,284,1798514857221,1798514857245,NULL,NULL,NULL,NULL,8,NULL,0,NULL,NULL,60000,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL);
INSERT INTO "heads" VALUES(10,'conformance','dump-2799ebb5d000',2596213882158838522,2596213882158838522,1,0,4294967297,NULL,NULL,NULL,'completed',2,NULL,NULL,NULL,NULL,0,'conformance','0','queue-4dd82db6aac8',NULL,NULL,NULL,NULL,NULL,2596213882158838522,NULL,NULL,NULL,0,NULL,120,1798514857253,1798514857266,1798514857266,'completed','74234e98afe7498fb5daf1f36ac2d78acc339464f950703b8c019892f982b90b',NULL,8,NULL,0,NULL,NULL,60000,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL);
INSERT INTO "heads" VALUES(11,'conformance','dump-1c854cc9fa7e',83758691956386356,83758691956386356,1,0,4294967297,NULL,NULL,NULL,'failed',2,NULL,NULL,NULL,NULL,0,'conformance','0','queue-4dd82db6aac8',NULL,NULL,NULL,NULL,NULL,83758691956386356,NULL,NULL,NULL,0,NULL,120,1798514857277,1798514857290,1798514857290,'failed','74234e98afe7498fb5daf1f36ac2d78acc339464f950703b8c019892f982b90b',NULL,8,NULL,0,NULL,NULL,60000,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL);
INSERT INTO "heads" VALUES(12,'conformance','dump-86d240a9b5ce',4065972145115408197,4065972145115408197,1,0,4294967297,NULL,NULL,NULL,'cancelled',3,NULL,NULL,NULL,NULL,0,'conformance','0','queue-4dd82db6aac8',NULL,NULL,NULL,NULL,NULL,4065972145115408197,1798514857314,2,NULL,0,NULL,190,1798514857297,1798514857325,1798514857325,'cancelled','a723364d1fcd892c771c8d912aed4007e60b5995ed3239220993916027c3b112',NULL,8,NULL,0,NULL,NULL,60000,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL);
INSERT INTO "heads" VALUES(13,'conformance','dump-aa82eefb8f74',5584670109195223559,5584670109195223559,1,0,4294967297,NULL,NULL,NULL,'completed',2,NULL,NULL,NULL,NULL,0,'conformance','0','queue-4dd82db6aac8',NULL,NULL,NULL,NULL,NULL,5584670109195223559,NULL,NULL,NULL,0,NULL,120,1798514857337,1798514857350,1798514857350,'completed','74234e98afe7498fb5daf1f36ac2d78acc339464f950703b8c019892f982b90b',NULL,8,NULL,0,NULL,NULL,60000,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL);
INSERT INTO "heads" VALUES(14,'conformance','dump-0a2f8e21afd6',7163489150887502095,7163489150887502095,1,0,4294967297,NULL,NULL,NULL,'deleted',2,NULL,NULL,NULL,NULL,0,'conformance','0','queue-4dd82db6aac8',NULL,NULL,NULL,NULL,NULL,7163489150887502095,NULL,NULL,NULL,0,NULL,0,1798514857365,1798514857385,1798514857378,'completed','74234e98afe7498fb5daf1f36ac2d78acc339464f950703b8c019892f982b90b',NULL,8,NULL,0,NULL,NULL,60000,NULL,NULL,NULL,NULL,'a request of a client',NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL);
INSERT INTO "heads" VALUES(15,'conformance','serial~5665347264870474940',5665347264870474940,5665347264870474940,1,0,0,NULL,NULL,NULL,'cancelled',2,NULL,NULL,NULL,NULL,0,'conformance','0','serial',NULL,NULL,NULL,NULL,NULL,5665347264870474940,NULL,NULL,NULL,0,NULL,175,1798514857393,1798514857401,1798514857401,'cancelled','4cfd92ec61b574b658c6e2b96f6b26bb57a57ff7a9a94a1d853e54d15e06f8d9',NULL,8,NULL,0,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,5067040492498225136,'',NULL,NULL,NULL);
INSERT INTO "heads" VALUES(16,'conformance','serial',5067040492498225136,5067040492498225136,1,0,0,NULL,NULL,NULL,'pending',1,NULL,NULL,NULL,NULL,0,'conformance','0','serial',NULL,NULL,NULL,NULL,NULL,5067040492498225136,NULL,NULL,NULL,0,NULL,104,1798514857401,1798514857401,NULL,NULL,NULL,NULL,8,NULL,0,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,'',NULL,NULL,NULL);
INSERT INTO "heads" VALUES(17,'conformance','dump-2430760928d9~6235145804064177316',6235145804064177316,6235145804064177316,1,0,4294967297,NULL,NULL,NULL,'continued',3,NULL,NULL,NULL,NULL,0,'conformance','0','queue-4dd82db6aac8',NULL,NULL,NULL,NULL,NULL,6235145804064177316,NULL,NULL,NULL,0,NULL,414,1798514857409,1798514857437,1798514857437,'continued','35b8a860cf86e81b967035e42f9d34963f390fac58011f7f4f8536beff7b1130',NULL,8,NULL,0,NULL,NULL,60000,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL);
INSERT INTO "heads" VALUES(18,'conformance','dump-2430760928d9~cpdes7xivfxqdziuubbbpwymind',4440473983104969468,4440473983104969468,1,0,0,NULL,NULL,NULL,'pending',1,NULL,NULL,NULL,NULL,0,'conformance','0','queue-4dd82db6aac8',NULL,NULL,17,6235145804064177316,'kept',6235145804064177316,NULL,NULL,NULL,0,NULL,223,1798514857424,1798514857424,NULL,NULL,NULL,NULL,8,NULL,0,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL);
INSERT INTO "heads" VALUES(19,'conformance','dump-2430760928d9',7117269195398189809,6235145804064177316,2,0,4294967297,NULL,NULL,NULL,'pending',1,NULL,NULL,NULL,NULL,0,'conformance','0','queue-4dd82db6aac8',NULL,NULL,NULL,NULL,NULL,6235145804064177316,NULL,NULL,NULL,0,NULL,116,1798514857437,1798514857437,NULL,NULL,NULL,NULL,8,NULL,0,NULL,NULL,60000,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL);
INSERT INTO "heads" VALUES(20,'conformance','dump-b817d84ab338',5393879505101443635,5393879505101443635,1,0,4294967298,'ca50595b2e0b3daa85bfc774e3ad9410d5ef0ed5ba2ca9974f0d065618984026','owner-015b08e5ac32',1798514917466,'running',1,NULL,NULL,NULL,NULL,0,'conformance','0','queue-4dd82db6aac8',NULL,NULL,NULL,NULL,NULL,5393879505101443635,NULL,NULL,NULL,1,NULL,116,1798514857445,1798514857454,NULL,NULL,NULL,NULL,8,NULL,0,NULL,NULL,60000,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL);
INSERT INTO "heads" VALUES(21,'conformance','dump-af252226ab11',4900786125432084751,4900786125432084751,1,0,4294967297,'92ccd9024df0d9d1be7d9708abeee05a12c0441d9b3275be473d670de350837a','owner-b1a76d0a83df',1798514917510,'running',2,NULL,NULL,NULL,NULL,0,'conformance','0','queue-4dd82db6aac8',NULL,NULL,NULL,NULL,NULL,4900786125432084751,NULL,NULL,NULL,0,NULL,132,1798514857498,1798514857510,NULL,NULL,NULL,NULL,8,NULL,0,NULL,NULL,60000,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL);
INSERT INTO "heads" VALUES(22,'conformance','dump-7dc67a2ca7d0',4123087419841013184,4123087419841013184,1,0,4294967297,NULL,NULL,NULL,'parked',2,NULL,2,'[{"id":"timer","timer":{"wake_at":1798514857537,"delay_ms":null}}]',1798514857537,0,'conformance','0','queue-4dd82db6aac8',NULL,NULL,NULL,NULL,NULL,4123087419841013184,NULL,NULL,NULL,0,NULL,215,1798514857517,1798514857537,NULL,NULL,NULL,NULL,8,NULL,0,NULL,NULL,60000,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL);
INSERT INTO "heads" VALUES(23,'conformance','dump-7ca10a6c8e2e',7379034341975150053,7379034341975150053,1,0,4294967297,'e2f8f1a1e52fc97189c6b50cfd65394c3ee62c920ec138e27b67a68740d3bb94',NULL,1798514917566,'parked',2,NULL,2,'[{"id":"~budget a59ded030106a4131a996335cf32b886 5 wait","timer":{"wake_at":null,"delay_ms":null}}]',NULL,0,'conformance','0','queue-4dd82db6aac8',NULL,NULL,NULL,NULL,NULL,7379034341975150053,NULL,NULL,NULL,0,NULL,248,1798514857557,1798514857585,NULL,NULL,NULL,NULL,8,NULL,0,NULL,NULL,60000,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,'[{"id":"a59ded030106a4131a996335cf32b886","unit":"usd","amount":"10","name":"budget-8945d299d775","key":"acme","chain":null,"then":"wait"}]',NULL,NULL);
INSERT INTO "heads" VALUES(24,'dumped','nightly~run-352c6d483418',2736783523942818649,2736783523942818649,1,0,0,NULL,NULL,NULL,'pending',1,NULL,NULL,NULL,NULL,0,'conformance','0','q',NULL,NULL,NULL,NULL,NULL,2736783523942818649,NULL,NULL,NULL,0,NULL,1140,1798514857613,1798514857613,NULL,NULL,NULL,NULL,8,NULL,0,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL);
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
INSERT INTO "inbox" VALUES(5,'message-7eb277885ec9',1,'mail','other','{"x":1}',NULL,1798514857185,0,NULL,NULL,'{"x":"Decimal"}',NULL,NULL,NULL,NULL);
INSERT INTO "inbox" VALUES(8,'message-edbfb84fa58b',1,'mail',NULL,'{"text":"é\\u0000"}',NULL,1798514857213,1,3,1798514857213,NULL,NULL,NULL,NULL,NULL);
INSERT INTO "inbox" VALUES(19,'message-4a5b12bbc7fc',1,'mail',NULL,'null',NULL,1798514857430,0,NULL,NULL,NULL,NULL,NULL,NULL,NULL);
CREATE TABLE lane_changes (
    id       INTEGER PRIMARY KEY,
    place    TEXT NOT NULL,
    "group"  TEXT NOT NULL,
    priority INTEGER NOT NULL, -- the highest of the executions that it may concern
    freed_at INTEGER -- when a slot became free, or a limit changed
);
INSERT INTO "lane_changes" VALUES(1,'conformance/queue-e4bee898f802','globex',0,NULL);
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
INSERT INTO "lanes" VALUES('conformance/queue-e4bee898f802','acme','8 1 2 conformance@0','conformance@0',8,0,1,1,NULL,1,0);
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
INSERT INTO "leader_leases" VALUES('dumped','somebody',1,1798514858697,NULL,1000);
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
INSERT INTO "limits" VALUES(1,'conformance','queue-e4bee898f802','*',NULL,0,NULL,NULL,NULL,1798514857037);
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
INSERT INTO "nodes" VALUES('timers.old','timers','0.1.0','["redrives"]',1798514857704);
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
INSERT INTO "outbox" VALUES(1,1,'loom.notify-resume.v1','conformance/dump-20e1d85b7f1b','{"namespace":"conformance","execution":"dump-20e1d85b7f1b","incarnation":"8124615622324128316","queue":"queue-4dd82db6aac8","workflow":"conformance","reason":"started","sequence":1}',NULL,1798514857019,0,NULL);
INSERT INTO "outbox" VALUES(2,3,'loom.notify-resume.v1','conformance/lanes-7708fed93e42','{"namespace":"conformance","execution":"lanes-7708fed93e42","incarnation":"2261595344550911453","queue":"queue-e4bee898f802","workflow":"conformance","reason":"started","sequence":1}',NULL,1798514857045,0,NULL);
INSERT INTO "outbox" VALUES(3,4,'loom.notify-resume.v1','conformance/lanes-a8807bf0968d','{"namespace":"conformance","execution":"lanes-a8807bf0968d","incarnation":"8483442106281366606","queue":"queue-e4bee898f802","workflow":"conformance","reason":"started","sequence":1}',NULL,1798514857070,0,NULL);
INSERT INTO "outbox" VALUES(4,5,'loom.notify-resume.v1','conformance/dump-2ee0fa768fb8','{"namespace":"conformance","execution":"dump-2ee0fa768fb8","incarnation":"5271318087105626658","queue":"queue-4dd82db6aac8","workflow":"conformance","reason":"started","sequence":1}',NULL,1798514857085,0,NULL);
INSERT INTO "outbox" VALUES(5,6,'loom.notify-resume.v1','conformance/dump-2ee0fa768fb8~cnlvkgkqet25t72qfkcney3fq36','{"namespace":"conformance","execution":"dump-2ee0fa768fb8~cnlvkgkqet25t72qfkcney3fq36","incarnation":"6309085571597050670","queue":"queue-4dd82db6aac8","workflow":"conformance","reason":"started","sequence":1}',NULL,1798514857133,0,NULL);
INSERT INTO "outbox" VALUES(6,7,'loom.notify-resume.v1','conformance/dump-2ee0fa768fb8~c6wox3fxrij4eej6pqlymc34pjm','{"namespace":"conformance","execution":"dump-2ee0fa768fb8~c6wox3fxrij4eej6pqlymc34pjm","incarnation":"5120993876993176847","queue":"queue-4dd82db6aac8","workflow":"conformance","reason":"started","sequence":1}',NULL,1798514857146,0,NULL);
INSERT INTO "outbox" VALUES(7,6,'loom.child-done.v1','conformance/dump-2ee0fa768fb8','{"namespace":"conformance","parent":"dump-2ee0fa768fb8","parent_incarnation":"5271318087105626658","child_key":"done","child":"dump-2ee0fa768fb8~cnlvkgkqet25t72qfkcney3fq36","child_incarnation":"6309085571597050670","status":"completed","sequence":2}',NULL,1798514857168,0,NULL);
INSERT INTO "outbox" VALUES(8,5,'loom.execution-parked.v1','conformance/dump-2ee0fa768fb8','{"namespace":"conformance","execution":"dump-2ee0fa768fb8","incarnation":"5271318087105626658","park_seq":5,"wait_kinds":["child","message"]}',NULL,1798514857177,0,NULL);
INSERT INTO "outbox" VALUES(9,8,'loom.notify-resume.v1','conformance/dump-f8b7c85a145f','{"namespace":"conformance","execution":"dump-f8b7c85a145f","incarnation":"3145552361303482353","queue":"queue-4dd82db6aac8","workflow":"conformance","reason":"started","sequence":1}',NULL,1798514857189,0,NULL);
INSERT INTO "outbox" VALUES(10,8,'loom.execution-parked.v1','conformance/dump-f8b7c85a145f','{"namespace":"conformance","execution":"dump-f8b7c85a145f","incarnation":"3145552361303482353","park_seq":2,"wait_kinds":["message"]}',NULL,1798514857205,0,NULL);
INSERT INTO "outbox" VALUES(11,8,'loom.notify-resume.v1','conformance/dump-f8b7c85a145f','{"namespace":"conformance","execution":"dump-f8b7c85a145f","incarnation":"3145552361303482353","queue":"queue-4dd82db6aac8","workflow":"conformance","reason":"send","sequence":4}',NULL,1798514857213,0,NULL);
INSERT INTO "outbox" VALUES(12,9,'loom.notify-resume.v1','conformance/dump-8e3d6cadbde5','{"namespace":"conformance","execution":"dump-8e3d6cadbde5","incarnation":"7118964991093689466","queue":"queue-4dd82db6aac8","workflow":"conformance","reason":"started","sequence":1}',NULL,1798514857221,0,NULL);
INSERT INTO "outbox" VALUES(13,9,'loom.execution-parked.v1','conformance/dump-8e3d6cadbde5','{"namespace":"conformance","execution":"dump-8e3d6cadbde5","incarnation":"7118964991093689466","park_seq":2,"wait_kinds":["timer"]}',NULL,1798514857237,0,NULL);
INSERT INTO "outbox" VALUES(14,9,'loom.execution-parked.v1','conformance/dump-8e3d6cadbde5','{"namespace":"conformance","execution":"dump-8e3d6cadbde5","incarnation":"7118964991093689466","park_seq":2,"wait_kinds":[]}',NULL,1798514857245,0,NULL);
INSERT INTO "outbox" VALUES(15,9,'loom.notify-resume.v1','conformance/dump-8e3d6cadbde5','{"namespace":"conformance","execution":"dump-8e3d6cadbde5","incarnation":"7118964991093689466","queue":"queue-4dd82db6aac8","workflow":"conformance","reason":"cancel","sequence":4}',NULL,1798514857245,0,NULL);
INSERT INTO "outbox" VALUES(16,10,'loom.notify-resume.v1','conformance/dump-2799ebb5d000','{"namespace":"conformance","execution":"dump-2799ebb5d000","incarnation":"2596213882158838522","queue":"queue-4dd82db6aac8","workflow":"conformance","reason":"started","sequence":1}',NULL,1798514857253,0,NULL);
INSERT INTO "outbox" VALUES(17,11,'loom.notify-resume.v1','conformance/dump-1c854cc9fa7e','{"namespace":"conformance","execution":"dump-1c854cc9fa7e","incarnation":"83758691956386356","queue":"queue-4dd82db6aac8","workflow":"conformance","reason":"started","sequence":1}',NULL,1798514857277,0,NULL);
INSERT INTO "outbox" VALUES(18,12,'loom.notify-resume.v1','conformance/dump-86d240a9b5ce','{"namespace":"conformance","execution":"dump-86d240a9b5ce","incarnation":"4065972145115408197","queue":"queue-4dd82db6aac8","workflow":"conformance","reason":"started","sequence":1}',NULL,1798514857297,0,NULL);
INSERT INTO "outbox" VALUES(19,12,'loom.notify-resume.v1','conformance/dump-86d240a9b5ce','{"namespace":"conformance","execution":"dump-86d240a9b5ce","incarnation":"4065972145115408197","queue":null,"workflow":"conformance","reason":"cancel","sequence":2}',NULL,1798514857314,0,NULL);
INSERT INTO "outbox" VALUES(20,13,'loom.notify-resume.v1','conformance/dump-aa82eefb8f74','{"namespace":"conformance","execution":"dump-aa82eefb8f74","incarnation":"5584670109195223559","queue":"queue-4dd82db6aac8","workflow":"conformance","reason":"started","sequence":1}',NULL,1798514857337,0,NULL);
INSERT INTO "outbox" VALUES(21,14,'loom.notify-resume.v1','conformance/dump-0a2f8e21afd6','{"namespace":"conformance","execution":"dump-0a2f8e21afd6","incarnation":"7163489150887502095","queue":"queue-4dd82db6aac8","workflow":"conformance","reason":"started","sequence":1}',NULL,1798514857365,0,NULL);
INSERT INTO "outbox" VALUES(22,15,'loom.notify-resume.v1','conformance/serial','{"namespace":"conformance","execution":"serial","incarnation":"5665347264870474940","queue":"serial","workflow":"conformance","reason":"started","sequence":1}',NULL,1798514857393,0,NULL);
INSERT INTO "outbox" VALUES(23,16,'loom.notify-resume.v1','conformance/serial','{"namespace":"conformance","execution":"serial","incarnation":"5067040492498225136","queue":"serial","workflow":"conformance","reason":"started","sequence":1}',NULL,1798514857401,0,NULL);
INSERT INTO "outbox" VALUES(24,17,'loom.notify-resume.v1','conformance/dump-2430760928d9','{"namespace":"conformance","execution":"dump-2430760928d9","incarnation":"6235145804064177316","queue":"queue-4dd82db6aac8","workflow":"conformance","reason":"started","sequence":1}',NULL,1798514857409,0,NULL);
INSERT INTO "outbox" VALUES(25,18,'loom.notify-resume.v1','conformance/dump-2430760928d9~cpdes7xivfxqdziuubbbpwymind','{"namespace":"conformance","execution":"dump-2430760928d9~cpdes7xivfxqdziuubbbpwymind","incarnation":"4440473983104969468","queue":"queue-4dd82db6aac8","workflow":"conformance","reason":"started","sequence":1}',NULL,1798514857424,0,NULL);
INSERT INTO "outbox" VALUES(26,17,'loom.notify-resume.v1','conformance/dump-2430760928d9','{"namespace":"conformance","execution":"dump-2430760928d9","incarnation":"6235145804064177316","queue":null,"workflow":"conformance","reason":"send","sequence":2}',NULL,1798514857430,0,NULL);
INSERT INTO "outbox" VALUES(27,19,'loom.notify-resume.v1','conformance/dump-2430760928d9','{"namespace":"conformance","execution":"dump-2430760928d9","incarnation":"7117269195398189809","queue":"queue-4dd82db6aac8","workflow":"conformance","reason":"continued","sequence":1}',NULL,1798514857437,0,NULL);
INSERT INTO "outbox" VALUES(28,20,'loom.notify-resume.v1','conformance/dump-b817d84ab338','{"namespace":"conformance","execution":"dump-b817d84ab338","incarnation":"5393879505101443635","queue":"queue-4dd82db6aac8","workflow":"conformance","reason":"started","sequence":1}',NULL,1798514857445,0,NULL);
INSERT INTO "outbox" VALUES(29,20,'loom.notify-resume.v1','conformance/dump-b817d84ab338','{"namespace":"conformance","execution":"dump-b817d84ab338","incarnation":"5393879505101443635","queue":"queue-4dd82db6aac8","workflow":"conformance","reason":"released","sequence":1}',NULL,1798514857461,0,NULL);
INSERT INTO "outbox" VALUES(30,21,'loom.notify-resume.v1','conformance/dump-af252226ab11','{"namespace":"conformance","execution":"dump-af252226ab11","incarnation":"4900786125432084751","queue":"queue-4dd82db6aac8","workflow":"conformance","reason":"started","sequence":1}',NULL,1798514857498,0,NULL);
INSERT INTO "outbox" VALUES(31,22,'loom.notify-resume.v1','conformance/dump-7dc67a2ca7d0','{"namespace":"conformance","execution":"dump-7dc67a2ca7d0","incarnation":"4123087419841013184","queue":"queue-4dd82db6aac8","workflow":"conformance","reason":"started","sequence":1}',NULL,1798514857517,0,NULL);
INSERT INTO "outbox" VALUES(32,22,'loom.execution-parked.v1','conformance/dump-7dc67a2ca7d0','{"namespace":"conformance","execution":"dump-7dc67a2ca7d0","incarnation":"4123087419841013184","park_seq":2,"wait_kinds":["timer"]}',NULL,1798514857537,0,NULL);
INSERT INTO "outbox" VALUES(33,23,'loom.notify-resume.v1','conformance/dump-7ca10a6c8e2e','{"namespace":"conformance","execution":"dump-7ca10a6c8e2e","incarnation":"7379034341975150053","queue":"queue-4dd82db6aac8","workflow":"conformance","reason":"started","sequence":1}',NULL,1798514857557,0,NULL);
INSERT INTO "outbox" VALUES(34,23,'loom.execution-parked.v1','conformance/dump-7ca10a6c8e2e','{"namespace":"conformance","execution":"dump-7ca10a6c8e2e","incarnation":"7379034341975150053","park_seq":2,"wait_kinds":["timer"]}',NULL,1798514857585,0,NULL);
INSERT INTO "outbox" VALUES(35,0,'loom.execution-parked.v1','dumped/nightly~schedule','{"namespace":"dumped","execution":"nightly~schedule","incarnation":"0","park_seq":0,"wait_kinds":["schedule"]}',NULL,1798514857601,0,NULL);
INSERT INTO "outbox" VALUES(36,24,'loom.notify-resume.v1','dumped/nightly~run-352c6d483418','{"namespace":"dumped","execution":"nightly~run-352c6d483418","incarnation":"2736783523942818649","queue":"q","workflow":"conformance","reason":"started","sequence":1}',NULL,1798514857613,0,NULL);
INSERT INTO "outbox" VALUES(37,22,'loom.execution-parked.v1','conformance/dump-7dc67a2ca7d0','{"namespace":"conformance","execution":"dump-7dc67a2ca7d0","incarnation":"4123087419841013184","park_seq":2,"wait_kinds":["timer"]}',NULL,1798514857649,0,NULL);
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
INSERT INTO "polls" VALUES('conformance','queue-e4bee898f802','conformance@0','owner-85ead24b8e97',1798514857069,NULL,NULL);
INSERT INTO "polls" VALUES('dumped','q','conformance@0','worker',1798514857497,NULL,NULL);
CREATE TABLE queues (
    namespace TEXT    NOT NULL,
    name      TEXT    NOT NULL,
    paused    INTEGER NOT NULL DEFAULT 0, paused_at INTEGER, paused_by TEXT, turn INTEGER NOT NULL DEFAULT 0, last_turn INTEGER NOT NULL DEFAULT 0,
    PRIMARY KEY (namespace, name)
) STRICT, WITHOUT ROWID;
INSERT INTO "queues" VALUES('conformance','queue-e4bee898f802',1,1798514857081,NULL,0,1);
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
INSERT INTO "rates" VALUES('conformance','rate-e4bd92ca5319','',1798514857553000,1000000000000000,0,1798514857553,2798514900000,'{}',0);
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
INSERT INTO "refusals" VALUES(20,4294967297,'events','stale',4294967298,1,1798514857489,1798514857489);
CREATE TABLE repairs (
    repair     INTEGER PRIMARY KEY,
    head       INTEGER NOT NULL,
    at         INTEGER NOT NULL,
    actor      TEXT,
    findings   TEXT    NOT NULL, -- JSON
    old_values TEXT, -- JSON; null for an acceptance
    reason     TEXT  -- of an acceptance
) STRICT;
INSERT INTO "repairs" VALUES(1,22,1798514857649,NULL,'["head-behind: wake_at is 1 in the head, but 1798514857537 by the log"]','{"head":{"wake_at":1},"edges":[]}',NULL);
CREATE TABLE reports (
    number INTEGER PRIMARY KEY AUTOINCREMENT,
    head   INTEGER NOT NULL,
    step   TEXT    NOT NULL,
    start  INTEGER NOT NULL, -- the place of the first value among those of the step
    "values" TEXT  NOT NULL, -- a JSON array
    fence  INTEGER NOT NULL -- the token of the writer
, reported_at INTEGER) STRICT;
INSERT INTO "reports" VALUES(1,5,'answer',0,'["The","cat"]',4294967297,1798514857129);
CREATE TABLE reservations (
    namespace   TEXT NOT NULL,
    budget_id   TEXT NOT NULL,
    incarnation INTEGER NOT NULL,
    token       INTEGER NOT NULL,
    reservation INTEGER NOT NULL,
    amount      TEXT NOT NULL,
    PRIMARY KEY (incarnation, token, reservation, budget_id)
) STRICT;
INSERT INTO "reservations" VALUES('conformance','a59ded030106a4131a996335cf32b886',7379034341975150053,4294967297,0,'7.5');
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
INSERT INTO "schedules" VALUES('dumped','nightly',7622656746737353468,3,'0 3 * * *','Europe/Berlin',NULL,0,'skip','latest','{"workflow":"conformance","queue":"q","recreate":false}',1798514857601,NULL,1,'so that it stays as it is',NULL,NULL,NULL,1798514857621,NULL,1,'nightly~run-352c6d483418',0,NULL,0,NULL,NULL,NULL,NULL,0,NULL,NULL,'null',NULL,NULL,NULL,NULL,NULL);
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
INSERT INTO "seen_keys" VALUES('conformance','serial','call first',5665347264870474940,'ee372e06c32c0af7a66b5aa436711fc1c8eb383035e553a7a907f32c37ffe062','{"execution":{"namespace":"conformance","execution_id":"serial","incarnation":"5665347264870474940"},"chain":"5665347264870474940","token":"0","status":"pending","created":true}',1798514857393);
INSERT INTO "seen_keys" VALUES('conformance','serial','chain 5665347264870474940',5665347264870474940,NULL,NULL,1798514857401);
INSERT INTO "seen_keys" VALUES('conformance','serial','call replacement',5067040492498225136,'ee372e06c32c0af7a66b5aa436711fc1c8eb383035e553a7a907f32c37ffe062','{"execution":{"namespace":"conformance","execution_id":"serial","incarnation":"5067040492498225136"},"chain":"5067040492498225136","token":"0","status":"pending","created":true}',1798514857401);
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
INSERT INTO "tallies" VALUES(60000,'','',1798514820000,'cancelled',0,2,0);
INSERT INTO "tallies" VALUES(60000,'','',1798514820000,'completed',0,4,74);
INSERT INTO "tallies" VALUES(60000,'','',1798514820000,'failed',0,1,0);
INSERT INTO "tallies" VALUES(60000,'','',1798514820000,'started',0,23,0);
INSERT INTO "tallies" VALUES(60000,'','',1798514820000,'waiting',0,10,0);
INSERT INTO "tallies" VALUES(60000,'conformance','',1798514820000,'cancelled',0,2,0);
INSERT INTO "tallies" VALUES(60000,'conformance','',1798514820000,'completed',0,4,74);
INSERT INTO "tallies" VALUES(60000,'conformance','',1798514820000,'failed',0,1,0);
INSERT INTO "tallies" VALUES(60000,'conformance','',1798514820000,'started',0,22,0);
INSERT INTO "tallies" VALUES(60000,'conformance','',1798514820000,'waiting',0,9,0);
INSERT INTO "tallies" VALUES(60000,'conformance','conformance',1798514820000,'cancelled',0,2,0);
INSERT INTO "tallies" VALUES(60000,'conformance','conformance',1798514820000,'completed',10,3,39);
INSERT INTO "tallies" VALUES(60000,'conformance','conformance',1798514820000,'completed',30,1,35);
INSERT INTO "tallies" VALUES(60000,'conformance','conformance',1798514820000,'failed',0,1,0);
INSERT INTO "tallies" VALUES(60000,'conformance','conformance',1798514820000,'started',0,22,0);
INSERT INTO "tallies" VALUES(60000,'dumped','',1798514820000,'started',0,1,0);
INSERT INTO "tallies" VALUES(60000,'dumped','',1798514820000,'waiting',0,1,0);
INSERT INTO "tallies" VALUES(60000,'dumped','conformance',1798514820000,'started',0,1,0);
INSERT INTO "tallies" VALUES(1800000,'','',1798513200000,'cancelled',0,2,0);
INSERT INTO "tallies" VALUES(1800000,'','',1798513200000,'completed',0,4,74);
INSERT INTO "tallies" VALUES(1800000,'','',1798513200000,'failed',0,1,0);
INSERT INTO "tallies" VALUES(1800000,'','',1798513200000,'started',0,23,0);
INSERT INTO "tallies" VALUES(1800000,'','',1798513200000,'waiting',0,10,0);
INSERT INTO "tallies" VALUES(1800000,'conformance','',1798513200000,'cancelled',0,2,0);
INSERT INTO "tallies" VALUES(1800000,'conformance','',1798513200000,'completed',0,4,74);
INSERT INTO "tallies" VALUES(1800000,'conformance','',1798513200000,'failed',0,1,0);
INSERT INTO "tallies" VALUES(1800000,'conformance','',1798513200000,'started',0,22,0);
INSERT INTO "tallies" VALUES(1800000,'conformance','',1798513200000,'waiting',0,9,0);
INSERT INTO "tallies" VALUES(1800000,'conformance','conformance',1798513200000,'cancelled',0,2,0);
INSERT INTO "tallies" VALUES(1800000,'conformance','conformance',1798513200000,'completed',10,3,39);
INSERT INTO "tallies" VALUES(1800000,'conformance','conformance',1798513200000,'completed',30,1,35);
INSERT INTO "tallies" VALUES(1800000,'conformance','conformance',1798513200000,'failed',0,1,0);
INSERT INTO "tallies" VALUES(1800000,'conformance','conformance',1798513200000,'started',0,22,0);
INSERT INTO "tallies" VALUES(1800000,'dumped','',1798513200000,'started',0,1,0);
INSERT INTO "tallies" VALUES(1800000,'dumped','',1798513200000,'waiting',0,1,0);
INSERT INTO "tallies" VALUES(1800000,'dumped','conformance',1798513200000,'started',0,1,0);
CREATE TABLE tally_cursor (
    one           INTEGER PRIMARY KEY CHECK (one = 1),
    counted_until INTEGER NOT NULL,
    backlogs      TEXT   NOT NULL, -- JSON: by namespace, at that time
    round         TEXT   NOT NULL -- the id of the round that wrote this row
) STRICT;
INSERT INTO "tally_cursor" VALUES(1,1798514857679,'{"conformance": 9, "dumped": 1, "": 10}','64af4b5bcdb98048');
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
INSERT INTO "troubles" VALUES(11,83758691956386356,0,'conformance','f05de1efbe7cca16','conformance','failed',1798514857290,0,'{"error": "failed", "message": "", "place": "", "source": "", "through": []}');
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
INSERT INTO "versions" VALUES('conformance','queue-e4bee898f802','conformance','0',1798514857069);
INSERT INTO "versions" VALUES('dumped','q','conformance','0',1798514857497);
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
