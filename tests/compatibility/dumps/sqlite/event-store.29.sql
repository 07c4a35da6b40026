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
INSERT INTO "approvals" VALUES(1,21,'conformance','dump-ed160d37eaff',7776259146636088275,7776259146636088275,'conformance','refund','null','{}','[]',NULL,'open',1798646741015,NULL,NULL,NULL,NULL,NULL);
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
INSERT INTO "audits" VALUES(1,1,6605923897440741360,1,1,'56af261ec0d1e935b82e70e15e1bb7813f234ccc0d3331b174cab79b9c25024c','{"port_version":16,"fold":{"last_seq":1},"digest":"56af261ec0d1e935b82e70e15e1bb7813f234ccc0d3331b174cab79b9c25024c","size":116,"workflow":"conformance"}',NULL,NULL,NULL);
INSERT INTO "audits" VALUES(2,1,9167987602010326264,1,1,'3b2479d9e5ebb102e106a07cb63f8fb88a1de0f72dca5fc6d6744ee246f8d04a','{"port_version":16,"fold":{"last_seq":1},"digest":"3b2479d9e5ebb102e106a07cb63f8fb88a1de0f72dca5fc6d6744ee246f8d04a","size":100,"workflow":"conformance"}',NULL,NULL,NULL);
INSERT INTO "audits" VALUES(22,1,4347171158445476527,1,2,'ae2280095492f7e809b2934153f200e549b8f5e269703b88cdb11c2c99d8e1e2','{"port_version":16,"fold":{"status":"parked","last_seq":2,"park_seq":2,"greatest_fence":"4294967297"},"digest":"ae2280095492f7e809b2934153f200e549b8f5e269703b88cdb11c2c99d8e1e2","size":215,"has_begun":true,"workflow":"conformance"}','[{"id":"timer","timer":{"wake_at":1798646741005,"delay_ms":null}}]',NULL,NULL);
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
INSERT INTO "budget_waits" VALUES('conformance','436149f893043c9047917a2b7a94cd8d',5595949238358369977,0,2,5.0,1798646741063);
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
INSERT INTO "budgets" VALUES('conformance','436149f893043c9047917a2b7a94cd8d','budget-2d8a73a16792','acme','usd',NULL,'10',NULL,'7.5',2.5,0,NULL,NULL);
CREATE TABLE clock (only INTEGER PRIMARY KEY CHECK (only = 1), seen_at INTEGER NOT NULL);
INSERT INTO "clock" VALUES(1,1798646741173);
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
INSERT INTO "edges" VALUES(1,5,1848193348933122888,'done','conformance','dump-c050b6f5daf9~co53i6heq5bkzsyquqvmg7awmuv',3342854804978364925,'completed','{"paid":3}','cancel','chain',0,NULL,'conformance@0','74234e98afe7498fb5daf1f36ac2d78acc339464f950703b8c019892f982b90b',0,0,NULL,0);
INSERT INTO "edges" VALUES(2,5,1848193348933122888,'open','conformance','dump-c050b6f5daf9~cz5pnc7wcmkoo6qmopkuqu4tufi',3964343641019259668,'open',NULL,'cancel','chain',0,NULL,'conformance@0','74234e98afe7498fb5daf1f36ac2d78acc339464f950703b8c019892f982b90b',0,0,NULL,0);
INSERT INTO "edges" VALUES(3,19,647800108656710662,'kept','conformance','dump-565fb0fd400a~cuma7l6f37d7yfb33o3e3gvkyiv',5416429458859466727,'open',NULL,'cancel','chain',0,NULL,'conformance@0','74234e98afe7498fb5daf1f36ac2d78acc339464f950703b8c019892f982b90b',0,0,NULL,0);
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
INSERT INTO "events" VALUES(1,1,'EXECUTION_STARTED','{"workflow":"conformance","code_version":"0","queue":"queue-65df9b667b10","input":null,"parent":null,"cancel":false}',NULL,0,1,NULL,NULL,'key-aa0fdf341d2d','ddb07ba8b83cc7ade76d91b79f4d7f500ecac43d8b307c619ba3c82e5fa64a2f',NULL,1798646740297,NULL);
INSERT INTO "events" VALUES(2,1,'EXECUTION_STARTED','{"workflow":"conformance","code_version":"0","queue":null,"input":null,"parent":null,"cancel":false}',NULL,0,1,NULL,NULL,'key-ec3a8b069c11','a79d01d9c92406b3c86f6385128541ab003c8603bbe4129aa42f4b4e96e47146',NULL,1798646740311,NULL);
INSERT INTO "events" VALUES(3,1,'EXECUTION_STARTED','{"workflow":"conformance","code_version":"0","queue":"queue-302896a51d67","input":null,"parent":null,"cancel":false}',NULL,0,1,NULL,NULL,'key-ab2a2c6f4f1c','74bcc37d6d58a5f3cb6d885e51c82242edb62788887332c20e9b24bf376e406d',NULL,1798646740335,NULL);
INSERT INTO "events" VALUES(4,1,'EXECUTION_STARTED','{"workflow":"conformance","code_version":"0","queue":"queue-302896a51d67","input":null,"parent":null,"cancel":false}',NULL,0,1,NULL,NULL,'key-71ccde851117','d18536c44d6bfb0c8868ef4d58918342741629420f6bfcc751377d26ca23cf1c',NULL,1798646740386,NULL);
INSERT INTO "events" VALUES(5,1,'EXECUTION_STARTED','{"workflow":"conformance","code_version":"0","queue":"queue-65df9b667b10","input":null,"parent":null,"cancel":false}',NULL,0,1,NULL,NULL,'key-d687a092cbb8','58384e3525b1b60ad4634b36b6b92b00e8e99b86d830b851b08eca9740933dd0',NULL,1798646740417,NULL);
INSERT INTO "events" VALUES(5,2,'loaded','{"loom.value":"8dd8c429f56aeaccae1c540f78a366e07f80c0a73bb128291b6bca3ba349abc9","bytes":7}',NULL,4294967297,0,NULL,NULL,'key-97df55f8d56f','df7cee75b28e21fce2fe14fdac6d092250842604efcf9efcd5d6854ae4354766',NULL,1798646740482,NULL);
INSERT INTO "events" VALUES(5,3,'CHILD_STARTED','{"key":"done","child":{"namespace":"conformance","execution_id":"dump-c050b6f5daf9~co53i6heq5bkzsyquqvmg7awmuv","incarnation":"3342854804978364925"},"workflow":"conformance","attached":false}',NULL,4294967297,1,NULL,NULL,'key-6396320d4903','4d4f67a6fd4803fade89af67d7e30417ae807ce1d5a956308c4947a7f9b8b929',NULL,1798646740497,NULL);
INSERT INTO "events" VALUES(5,4,'CHILD_STARTED','{"key":"open","child":{"namespace":"conformance","execution_id":"dump-c050b6f5daf9~cz5pnc7wcmkoo6qmopkuqu4tufi","incarnation":"3964343641019259668"},"workflow":"conformance","attached":false}',NULL,4294967297,1,NULL,NULL,'key-418c964d4806','61ae2bf28831c3a60627c9cf74814bcc24bec53bc2b8c634722d01bb7d80eafc',NULL,1798646740518,NULL);
INSERT INTO "events" VALUES(5,5,'EXECUTION_SUSPENDED','{"waits":[{"id":"open","child":{"key":"open"}},{"id":"mail","message":{"name":"mail","key":"k"}}],"seen_cancel_seq":null}',NULL,4294967297,1,NULL,NULL,'key-ccd339ba1679','9e5061ffe34cde750da91196fe41a7900b42e5dc0ba4b0755d5c0e8b9fe149a8',NULL,1798646740554,NULL);
INSERT INTO "events" VALUES(6,1,'EXECUTION_STARTED','{"workflow":"conformance","code_version":"0","queue":"queue-65df9b667b10","input":null,"parent":{"namespace":"conformance","execution_id":"dump-c050b6f5daf9","incarnation":"1848193348933122888","key":"done"},"cancel":false}',NULL,0,1,NULL,NULL,NULL,NULL,NULL,1798646740497,NULL);
INSERT INTO "events" VALUES(6,2,'EXECUTION_COMPLETED','{"paid":3}',NULL,4294967297,1,NULL,NULL,'key-c408d5d573f8','7475229a44d7f4f6e2b4d8a1cc59e71c609f1781242e95cdcc685795e1ef9350',NULL,1798646740541,NULL);
INSERT INTO "events" VALUES(7,1,'EXECUTION_STARTED','{"workflow":"conformance","code_version":"0","queue":"queue-65df9b667b10","input":null,"parent":{"namespace":"conformance","execution_id":"dump-c050b6f5daf9","incarnation":"1848193348933122888","key":"open"},"cancel":false}',NULL,0,1,NULL,NULL,NULL,NULL,NULL,1798646740518,NULL);
INSERT INTO "events" VALUES(8,1,'EXECUTION_STARTED','{"workflow":"conformance","code_version":"0","queue":"queue-65df9b667b10","input":null,"parent":null,"cancel":false}',NULL,0,1,NULL,NULL,'key-150349babe82','e4ca3f4af51d0632425e14df4c21f1e24b9749f4a8495d3f762ea5f690425edb',NULL,1798646740575,NULL);
INSERT INTO "events" VALUES(8,2,'EXECUTION_SUSPENDED','{"waits":[{"id":"mail","message":{"name":"mail","key":null}}],"seen_cancel_seq":null}',NULL,4294967297,1,NULL,NULL,'key-cf235ffd1c99','48ce6a17f66b6554a56f74ac28e3d9d117d068f61c883c7d343d4a0f6a5f2e5a',NULL,1798646740589,NULL);
INSERT INTO "events" VALUES(8,3,'MESSAGE_CONSUMED','{"message_id":"message-33102df7563b","name":"mail","key":null,"payload":{"text":"é\\u0000"},"wait":"mail"}',NULL,4294967298,1,NULL,NULL,NULL,NULL,NULL,1798646740598,NULL);
INSERT INTO "events" VALUES(8,4,'EXECUTION_RESUMED','{"wait":"mail","keys":null,"by":"send"}',NULL,4294967298,1,NULL,2,NULL,NULL,NULL,1798646740598,NULL);
INSERT INTO "events" VALUES(9,1,'EXECUTION_STARTED','{"workflow":"conformance","code_version":"0","queue":"queue-65df9b667b10","input":null,"parent":null,"cancel":false}',NULL,0,1,NULL,NULL,'key-dfbf2a74ad80','1aeb532e7f465abe0d4eacf9e1096a6b5cb28cc049bc81fbc3c7f5a56603103d',NULL,1798646740610,NULL);
INSERT INTO "events" VALUES(9,2,'EXECUTION_SUSPENDED','{"waits":[{"id":"timer","timer":{"wake_at":1798650340628,"delay_ms":null}}],"seen_cancel_seq":null}',NULL,4294967297,1,NULL,NULL,'key-51f185eabb2a','e795242596b08b8337d475fe4da428d6a8d06273d41dc3ef7f276702008697fd',NULL,1798646740628,NULL);
INSERT INTO "events" VALUES(9,3,'EXECUTION_CANCEL_REQUESTED','{"by":"request","reason":null}',NULL,4294967297,1,NULL,NULL,NULL,NULL,NULL,1798646740644,NULL);
INSERT INTO "events" VALUES(9,4,'EXECUTION_RESUMED','{"wait":null,"keys":null,"by":"cancel"}',NULL,4294967298,1,NULL,2,NULL,NULL,NULL,1798646740644,NULL);
INSERT INTO "events" VALUES(10,1,'EXECUTION_STARTED','{"workflow":"conformance","code_version":"0","queue":"queue-65df9b667b10","input":null,"parent":null,"cancel":false}',NULL,0,1,NULL,NULL,'key-c891da41e7bf','5ec551b6d6f843a2ebbaadfa13a9fdfadec93ce9235902b0205d740a396051b3',NULL,1798646740653,NULL);
INSERT INTO "events" VALUES(10,2,'EXECUTION_COMPLETED','null',NULL,4294967297,1,NULL,NULL,'key-77bd49264438','7553cd914df8b4885543ea6764f842ac479ba35f8fb50716dbcd14477c6c2bc5',NULL,1798646740674,NULL);
INSERT INTO "events" VALUES(11,1,'EXECUTION_STARTED','{"workflow":"conformance","code_version":"0","queue":"queue-65df9b667b10","input":null,"parent":null,"cancel":false}',NULL,0,1,NULL,NULL,'key-ddd13fb71c74','5c39e0ae31964a1f52fbde9468440e4197b41656d784e72422cdc11416752653',NULL,1798646740685,NULL);
INSERT INTO "events" VALUES(11,2,'EXECUTION_FAILED','null',NULL,4294967297,1,NULL,NULL,'key-67a1d96e2391','a49bb24312849ad77a6f7f13accf420ac090fce9caed43765a867a1f0d16e8bd',NULL,1798646740712,NULL);
INSERT INTO "events" VALUES(12,1,'EXECUTION_STARTED','{"workflow":"conformance","code_version":"0","queue":"queue-65df9b667b10","input":null,"parent":null,"cancel":false}',NULL,0,1,NULL,NULL,'key-48bf8f7590b2','b6f8a4ea2592705948fd0442477cd3357ac98e78a769751a8066a6f974815d9b',NULL,1798646740718,NULL);
INSERT INTO "events" VALUES(12,2,'EXECUTION_CANCEL_REQUESTED','{"by":"request","reason":null}',NULL,4294967297,1,NULL,NULL,NULL,NULL,NULL,1798646740736,NULL);
INSERT INTO "events" VALUES(12,3,'EXECUTION_CANCELLED','{"by":"request","reason":null,"detail":null}',NULL,4294967297,1,NULL,NULL,'key-05d7ebf41626','bea834bcd26161d267f3e1f21173c3c06a315dcfed0f2e5ca694e70515babe41',NULL,1798646740748,NULL);
INSERT INTO "events" VALUES(13,1,'EXECUTION_STARTED','{"workflow":"conformance","code_version":"0","queue":"queue-65df9b667b10","input":null,"parent":null,"cancel":false}',NULL,0,1,NULL,NULL,'key-4fa2d5afe551','a3c89a133b2cf1850569712dfb81d17f56601f896f0239a80ba4d7195ebdc5cb',NULL,1798646740757,NULL);
INSERT INTO "events" VALUES(13,2,'EXECUTION_COMPLETED','null',NULL,4294967297,1,NULL,NULL,'key-2d0e0053659f','831550407f5b806bfb72d3cfb13181ec159bf936a095c80d6ad43d27262c23bc',NULL,1798646740788,NULL);
INSERT INTO "events" VALUES(15,1,'EXECUTION_STARTED','{"workflow":"conformance","code_version":"0","queue":"serial","input":null,"parent":null,"cancel":false}',NULL,0,1,NULL,NULL,'first','ee372e06c32c0af7a66b5aa436711fc1c8eb383035e553a7a907f32c37ffe062',NULL,1798646740841,NULL);
INSERT INTO "events" VALUES(15,2,'EXECUTION_CANCELLED','{"by":"request","reason":"a later start has replaced it","detail":null}',NULL,0,1,NULL,NULL,NULL,NULL,NULL,1798646740847,NULL);
INSERT INTO "events" VALUES(16,1,'EXECUTION_STARTED','{"workflow":"conformance","code_version":"0","queue":"serial","input":null,"parent":null,"cancel":false}',NULL,0,1,NULL,NULL,'replacement','ee372e06c32c0af7a66b5aa436711fc1c8eb383035e553a7a907f32c37ffe062',NULL,1798646740847,NULL);
INSERT INTO "events" VALUES(17,1,'EXECUTION_STARTED','{"workflow":"conformance","code_version":"0","queue":"queue-65df9b667b10","input":null,"parent":null,"cancel":false}',NULL,0,1,NULL,NULL,'key-6b2f7528ecef','fb1dddd13bab384ee2d3d2a6e189a81ae42a08fae127c2a3f211178d8d820a8d',NULL,1798646740863,NULL);
INSERT INTO "events" VALUES(17,2,'CHILD_STARTED','{"key":"kept","child":{"namespace":"conformance","execution_id":"dump-565fb0fd400a~cuma7l6f37d7yfb33o3e3gvkyiv","incarnation":"5416429458859466727"},"workflow":"conformance","attached":false}',NULL,4294967297,1,NULL,NULL,'key-2d0c9ceb4a3c','475a0f7ed6c0c17b156bd1274a84c88ed31d4ca386b78444663f2f831d1fdc51',NULL,1798646740878,NULL);
INSERT INTO "events" VALUES(17,3,'EXECUTION_CONTINUED','{"next":{"namespace":"conformance","execution_id":"dump-565fb0fd400a","incarnation":"647800108656710662"}}',NULL,4294967297,1,NULL,NULL,'key-f38ad403f38e','d85bd13789d7fc4441d15a12787bb0c97f00e4bfee091176106b2e5c59cb9d32',NULL,1798646740901,NULL);
INSERT INTO "events" VALUES(18,1,'EXECUTION_STARTED','{"workflow":"conformance","code_version":"0","queue":"queue-65df9b667b10","input":null,"parent":{"namespace":"conformance","execution_id":"dump-565fb0fd400a","incarnation":"5029216636864684250","key":"kept"},"cancel":false}',NULL,0,1,NULL,NULL,NULL,NULL,NULL,1798646740878,NULL);
INSERT INTO "events" VALUES(19,1,'EXECUTION_STARTED','{"workflow":"conformance","code_version":"0","queue":"queue-65df9b667b10","input":null,"parent":null,"cancel":false}',NULL,4294967297,1,NULL,NULL,'start of the chain key-6b2f7528ecef',NULL,NULL,1798646740901,NULL);
INSERT INTO "events" VALUES(20,1,'EXECUTION_STARTED','{"workflow":"conformance","code_version":"0","queue":"queue-65df9b667b10","input":null,"parent":null,"cancel":false}',NULL,0,1,NULL,NULL,'key-c1624ffcfda8','34eb4f271e80f9a8696e724f38b4686e1e28036f482459d07fbda7169e5f41ce',NULL,1798646740910,NULL);
INSERT INTO "events" VALUES(21,1,'EXECUTION_STARTED','{"workflow":"conformance","code_version":"0","queue":"queue-65df9b667b10","input":null,"parent":null,"cancel":false}',NULL,0,1,NULL,NULL,'key-407598da83ea','570798beaa9d3c183438f46007d2fb2afc3dd00e15bc19fc4bea96e91b88feb4',NULL,1798646740970,NULL);
INSERT INTO "events" VALUES(21,2,'EXECUTION_APPROVAL_REQUESTED','{"key":"refund"}',NULL,4294967297,1,NULL,NULL,'key-ad9a7ef4fb00','5d910899094cb703231000149d4df1c930940ac71d5ef94fbcf1fff183aed491',NULL,1798646741015,NULL);
INSERT INTO "events" VALUES(22,1,'EXECUTION_STARTED','{"workflow":"conformance","code_version":"0","queue":"queue-65df9b667b10","input":null,"parent":null,"cancel":false}',NULL,0,1,NULL,NULL,'key-ff29cd71de02','cfe79c3162d4b5b7341a8306261d14222e5e48bab726b83dd1370fb62006d04a',NULL,1798646740988,NULL);
INSERT INTO "events" VALUES(22,2,'EXECUTION_SUSPENDED','{"waits":[{"id":"timer","timer":{"wake_at":1798646741005,"delay_ms":null}}],"seen_cancel_seq":null}',NULL,4294967297,1,NULL,NULL,'key-a6962f877b71','1d8e3aac9634196eac362404dafc8c8f04eb738d439d5dc331042120967c9c51',NULL,1798646741005,NULL);
INSERT INTO "events" VALUES(23,1,'EXECUTION_STARTED','{"workflow":"conformance","code_version":"0","queue":"queue-65df9b667b10","input":null,"parent":null,"cancel":false}',NULL,0,1,NULL,NULL,'key-6db299f9bea5','0f2da4e5c438f654eee94128fc3072d7ae7b4413e12e65511367619d2da2f0b9',NULL,1798646741035,NULL);
INSERT INTO "events" VALUES(23,2,'EXECUTION_SUSPENDED','{"waits":[{"id":"~budget 436149f893043c9047917a2b7a94cd8d 5 wait","timer":{"wake_at":null,"delay_ms":null}}],"seen_cancel_seq":null}',NULL,4294967297,1,NULL,NULL,'key-c80bb5495d67','c2a90ef2f89bdd252f48d0df9d2a3d7d5e1a0b7ecbbc0d9a137b2fddb7c5d53d',NULL,1798646741063,NULL);
INSERT INTO "events" VALUES(24,1,'EXECUTION_STARTED','{"workflow":"conformance","code_version":"0","queue":"q","input":null,"parent":null,"cancel":false,"schedule":{"name":"nightly","time":1798646741000,"offset_s":3600,"zone":"Europe/Berlin","rules":"VFppZjIAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAQAAAAEAAAAAAAAAVFppZjIAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAA8AAAABAAAABL/////b6Jh+P////+bDBdg/////5vV2vD/////nNmukP////+dpLWQ/////565kJD/////n4SXkP/////ICXGQ/////8znSxD/////zakXkP/////OokMQ/////8+SNBD/////0IIlEP/////RchYQ/////9G2lgD/////0li+gP/////SoU8Q/////9NjG5D/////1EsjkP/////VOdEg/////9Vn55D/////1ahzAP/////WKbQQ/////9csGhD/////2AmWEP/////ZAsGQ/////9npeBAAAAAAE01EEAAAAAAUM/qQAAAAABUj65AAAAAAFhPckAAAAAAXA82QAAAAABfzvpAAAAAAGOOvkAAAAAAZ06CQAAAAABrDkZAAAAAAG7y9EAAAAAAcrK4QAAAAAB2cnxAAAAAAHoyQEAAAAAAffIEQAAAAACBschAAAAAAIVxjEAAAAAAiTFQQAAAAACM8RRAAAAAAJCw2EAAAAAAlHCcQAAAAACYMGBAAAAAAJwVDkAAAAAAn9TSQAAAAACjlJZAAAAAAKdUWkAAAAAAqxQeQAAAAACu0+JAAAAAALKTpkAAAAAAtlNqQAAAAAC6Ey5AAAAAAL3S8kAAAAAAwZK2QAAAAADFd2RACAQIBAgECAQIBAgECAQMBAgECAQMBAgECAQIBAgECAQIBAgECAQIBAgECAQIBAgECAQIBAgECAQIBAgEAAAyIAAAAABwgAQQAAA4QAAkAACowAQ1MTVQAQ0VTVABDRVQAQ0VNVAAKQ0VULTFDRVNULE0zLjUuMCxNMTAuNS4wLzMK"}}',NULL,0,1,NULL,NULL,NULL,NULL,NULL,1798646741089,NULL);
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
INSERT INTO "firings" VALUES(5657076742036020804,1,1798646741000,NULL,1798646741089,'run','started','nightly~run-0141b0d74b61',NULL);
CREATE TABLE grants (
    head  INTEGER NOT NULL,
    token INTEGER NOT NULL,
    rule  TEXT    NOT NULL,
    owner TEXT,
    at    INTEGER NOT NULL,
    PRIMARY KEY (head, token)
) STRICT, WITHOUT ROWID;
INSERT INTO "grants" VALUES(5,4294967297,'claim','owner-46acbefbe85e',1798646740444);
INSERT INTO "grants" VALUES(6,4294967297,'claim','owner-6af0280b1e62',1798646740533);
INSERT INTO "grants" VALUES(8,4294967297,'claim','owner-a423cb6cb82d',1798646740582);
INSERT INTO "grants" VALUES(9,4294967297,'claim','owner-55894acd3307',1798646740618);
INSERT INTO "grants" VALUES(10,4294967297,'claim','owner-776c11df495b',1798646740661);
INSERT INTO "grants" VALUES(11,4294967297,'claim','owner-b4db81044dc4',1798646740702);
INSERT INTO "grants" VALUES(12,4294967297,'claim','owner-76a72cbe1aa1',1798646740726);
INSERT INTO "grants" VALUES(13,4294967297,'claim','owner-29c15be284db',1798646740773);
INSERT INTO "grants" VALUES(17,4294967297,'claim','owner-862380401c63',1798646740870);
INSERT INTO "grants" VALUES(20,4294967297,'claim','owner-2291dba5bb23',1798646740918);
INSERT INTO "grants" VALUES(20,4294967298,'claim','owner-ad3c3729a9a0',1798646740936);
INSERT INTO "grants" VALUES(21,4294967297,'claim','owner-e066fe7f23b3',1798646740982);
INSERT INTO "grants" VALUES(22,4294967297,'claim','owner-5781766620a2',1798646740998);
INSERT INTO "grants" VALUES(23,4294967297,'claim','owner-47e2573d79d7',1798646741044);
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
    delay_ms            INTEGER, rules INTEGER, subject TEXT, postponed_until INTEGER, deletion TEXT, rerun_of TEXT, rerun_as INTEGER, "group" TEXT, priority INTEGER, shares_slot INTEGER, successor INTEGER, inbox_mark TEXT, budgets TEXT, debts TEXT, debt_list TEXT, skips_unawaited INTEGER,
    UNIQUE (namespace, execution_id)
) STRICT;
INSERT INTO "heads" VALUES(1,'conformance','dump-c7c6aa1e61d3',6605923897440741360,6605923897440741360,1,0,0,NULL,NULL,NULL,'pending',1,NULL,NULL,NULL,NULL,0,'conformance','0','queue-65df9b667b10',NULL,NULL,NULL,NULL,NULL,6605923897440741360,NULL,NULL,NULL,0,NULL,116,1798646740297,1798646740297,NULL,NULL,NULL,NULL,9,NULL,0,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL);
INSERT INTO "heads" VALUES(2,'conformance','dump-78b126e756fc',9167987602010326264,9167987602010326264,1,1,0,NULL,NULL,NULL,'pending',1,NULL,NULL,NULL,NULL,0,'conformance','0',NULL,NULL,1798650340311,NULL,NULL,NULL,9167987602010326264,NULL,NULL,NULL,0,NULL,100,1798646740311,1798646740311,NULL,NULL,NULL,NULL,9,NULL,0,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL);
INSERT INTO "heads" VALUES(3,'conformance','lanes-ad83619a5743',2810047680183481057,2810047680183481057,1,0,0,NULL,NULL,NULL,'pending',1,NULL,NULL,NULL,NULL,0,'conformance','0','queue-302896a51d67',NULL,NULL,NULL,NULL,NULL,2810047680183481057,NULL,NULL,NULL,0,NULL,116,1798646740335,1798646740335,NULL,NULL,NULL,NULL,9,NULL,0,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,'acme',1,NULL,NULL,NULL,NULL,NULL,NULL,NULL);
INSERT INTO "heads" VALUES(4,'conformance','lanes-40c01aa5358a',1321035699304822219,1321035699304822219,1,0,0,NULL,NULL,NULL,'pending',1,NULL,NULL,NULL,NULL,0,'conformance','0','queue-302896a51d67',NULL,NULL,NULL,NULL,NULL,1321035699304822219,NULL,NULL,NULL,0,NULL,116,1798646740386,1798646740386,NULL,NULL,NULL,NULL,9,NULL,0,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,'globex',NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL);
INSERT INTO "heads" VALUES(5,'conformance','dump-c050b6f5daf9',1848193348933122888,1848193348933122888,1,0,4294967297,'e05d29e89b3835c0a81f3e9cd9eb11ba3dff6ec9396e339a813ca474d98096fa',NULL,1798646800444,'parked',5,NULL,5,'[{"id":"open","child":{"key":"open"}},{"id":"mail","message":{"name":"mail","key":"k"}}]',NULL,0,'conformance','0','queue-65df9b667b10',NULL,NULL,NULL,NULL,NULL,1848193348933122888,NULL,NULL,NULL,0,NULL,710,1798646740417,1798646740554,NULL,NULL,NULL,NULL,9,NULL,0,NULL,NULL,60000,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL);
INSERT INTO "heads" VALUES(6,'conformance','dump-c050b6f5daf9~co53i6heq5bkzsyquqvmg7awmuv',3342854804978364925,3342854804978364925,1,0,4294967297,NULL,NULL,NULL,'completed',2,NULL,NULL,NULL,NULL,0,'conformance','0','queue-65df9b667b10',NULL,NULL,5,1848193348933122888,'done',1848193348933122888,NULL,NULL,NULL,0,NULL,233,1798646740497,1798646740541,1798646740541,'completed','fa6e5718bd5d9417beaa3c279f83459c1c26d04df67ecbcdd5a0083389af72ab',NULL,9,NULL,0,NULL,NULL,60000,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL);
INSERT INTO "heads" VALUES(7,'conformance','dump-c050b6f5daf9~cz5pnc7wcmkoo6qmopkuqu4tufi',3964343641019259668,3964343641019259668,1,0,0,NULL,NULL,NULL,'pending',1,NULL,NULL,NULL,NULL,0,'conformance','0','queue-65df9b667b10',NULL,NULL,5,1848193348933122888,'open',1848193348933122888,NULL,NULL,NULL,0,NULL,223,1798646740518,1798646740518,NULL,NULL,NULL,NULL,9,NULL,0,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL);
INSERT INTO "heads" VALUES(8,'conformance','dump-f255ba565d26',3849354672342766521,3849354672342766521,1,0,4294967298,NULL,NULL,NULL,'running',4,NULL,NULL,NULL,NULL,0,'conformance','0','queue-65df9b667b10',NULL,NULL,NULL,NULL,NULL,3849354672342766521,NULL,NULL,NULL,0,NULL,347,1798646740575,1798646740598,NULL,NULL,NULL,NULL,9,NULL,0,NULL,NULL,60000,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL);
INSERT INTO "heads" VALUES(9,'conformance','dump-94f1d9db42e1',3014083659915614374,3014083659915614374,1,0,4294967298,NULL,NULL,NULL,'running',4,NULL,NULL,NULL,NULL,0,'conformance','0','queue-65df9b667b10',NULL,NULL,NULL,NULL,NULL,3014083659915614374,1798646740644,3,1798647340644,0,NULL,284,1798646740610,1798646740644,NULL,NULL,NULL,NULL,9,NULL,0,NULL,NULL,60000,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL);
INSERT INTO "heads" VALUES(10,'conformance','dump-8ae7454aec23',4343954430404756502,4343954430404756502,1,0,4294967297,NULL,NULL,NULL,'completed',2,NULL,NULL,NULL,NULL,0,'conformance','0','queue-65df9b667b10',NULL,NULL,NULL,NULL,NULL,4343954430404756502,NULL,NULL,NULL,0,NULL,120,1798646740653,1798646740674,1798646740674,'completed','74234e98afe7498fb5daf1f36ac2d78acc339464f950703b8c019892f982b90b',NULL,9,NULL,0,NULL,NULL,60000,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL);
INSERT INTO "heads" VALUES(11,'conformance','dump-c1befe0f513d',509857785567800099,509857785567800099,1,0,4294967297,NULL,NULL,NULL,'failed',2,NULL,NULL,NULL,NULL,0,'conformance','0','queue-65df9b667b10',NULL,NULL,NULL,NULL,NULL,509857785567800099,NULL,NULL,NULL,0,NULL,120,1798646740685,1798646740712,1798646740712,'failed','74234e98afe7498fb5daf1f36ac2d78acc339464f950703b8c019892f982b90b',NULL,9,NULL,0,NULL,NULL,60000,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL);
INSERT INTO "heads" VALUES(12,'conformance','dump-0a3091b31a4c',1908048745607145397,1908048745607145397,1,0,4294967297,NULL,NULL,NULL,'cancelled',3,NULL,NULL,NULL,NULL,0,'conformance','0','queue-65df9b667b10',NULL,NULL,NULL,NULL,NULL,1908048745607145397,1798646740736,2,NULL,0,NULL,190,1798646740718,1798646740748,1798646740748,'cancelled','a723364d1fcd892c771c8d912aed4007e60b5995ed3239220993916027c3b112',NULL,9,NULL,0,NULL,NULL,60000,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL);
INSERT INTO "heads" VALUES(13,'conformance','dump-5c4b5fdd6c50',2652356759614045769,2652356759614045769,1,0,4294967297,NULL,NULL,NULL,'completed',2,NULL,NULL,NULL,NULL,0,'conformance','0','queue-65df9b667b10',NULL,NULL,NULL,NULL,NULL,2652356759614045769,NULL,NULL,NULL,0,NULL,120,1798646740757,1798646740788,1798646740788,'completed','74234e98afe7498fb5daf1f36ac2d78acc339464f950703b8c019892f982b90b',NULL,9,NULL,0,NULL,NULL,60000,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL);
INSERT INTO "heads" VALUES(14,'conformance','dump-87aafa8b311e',1915488922130390521,1915488922130390521,1,0,4294967297,NULL,NULL,NULL,'deleted',2,NULL,NULL,NULL,NULL,0,'conformance','0','queue-65df9b667b10',NULL,NULL,NULL,NULL,NULL,1915488922130390521,NULL,NULL,NULL,0,NULL,0,1798646740804,1798646740833,1798646740826,'completed','74234e98afe7498fb5daf1f36ac2d78acc339464f950703b8c019892f982b90b',NULL,9,NULL,0,NULL,NULL,60000,NULL,NULL,NULL,NULL,'a request of a client',NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL);
INSERT INTO "heads" VALUES(15,'conformance','serial~104107935694114828',104107935694114828,104107935694114828,1,0,0,NULL,NULL,NULL,'cancelled',2,NULL,NULL,NULL,NULL,0,'conformance','0','serial',NULL,NULL,NULL,NULL,NULL,104107935694114828,NULL,NULL,NULL,0,NULL,175,1798646740841,1798646740847,1798646740847,'cancelled','4cfd92ec61b574b658c6e2b96f6b26bb57a57ff7a9a94a1d853e54d15e06f8d9',NULL,9,NULL,0,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,594592143681475435,'',NULL,NULL,NULL,NULL);
INSERT INTO "heads" VALUES(16,'conformance','serial',594592143681475435,594592143681475435,1,0,0,NULL,NULL,NULL,'pending',1,NULL,NULL,NULL,NULL,0,'conformance','0','serial',NULL,NULL,NULL,NULL,NULL,594592143681475435,NULL,NULL,NULL,0,NULL,104,1798646740847,1798646740847,NULL,NULL,NULL,NULL,9,NULL,0,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,'',NULL,NULL,NULL,NULL);
INSERT INTO "heads" VALUES(17,'conformance','dump-565fb0fd400a~5029216636864684250',5029216636864684250,5029216636864684250,1,0,4294967297,NULL,NULL,NULL,'continued',3,NULL,NULL,NULL,NULL,0,'conformance','0','queue-65df9b667b10',NULL,NULL,NULL,NULL,NULL,5029216636864684250,NULL,NULL,NULL,0,NULL,413,1798646740863,1798646740901,1798646740901,'continued','b85996b9a8b99c00fb6305109a94d7a31372065baa8805d61e735b31015230c6',NULL,9,NULL,0,NULL,NULL,60000,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL);
INSERT INTO "heads" VALUES(18,'conformance','dump-565fb0fd400a~cuma7l6f37d7yfb33o3e3gvkyiv',5416429458859466727,5416429458859466727,1,0,0,NULL,NULL,NULL,'pending',1,NULL,NULL,NULL,NULL,0,'conformance','0','queue-65df9b667b10',NULL,NULL,17,5029216636864684250,'kept',5029216636864684250,NULL,NULL,NULL,0,NULL,223,1798646740878,1798646740878,NULL,NULL,NULL,NULL,9,NULL,0,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL);
INSERT INTO "heads" VALUES(19,'conformance','dump-565fb0fd400a',647800108656710662,5029216636864684250,2,0,4294967297,NULL,NULL,NULL,'pending',1,NULL,NULL,NULL,NULL,0,'conformance','0','queue-65df9b667b10',NULL,NULL,NULL,NULL,NULL,5029216636864684250,NULL,NULL,NULL,0,NULL,116,1798646740901,1798646740901,NULL,NULL,NULL,NULL,9,NULL,0,NULL,NULL,60000,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL);
INSERT INTO "heads" VALUES(20,'conformance','dump-274423338bc4',6348366589495285374,6348366589495285374,1,0,4294967298,'84e5ef0f9207cfc1cdf69c9823c2c61a1c6ec86fd343b9549a682ce6c6f04694','owner-ad3c3729a9a0',1798646800936,'running',1,NULL,NULL,NULL,NULL,0,'conformance','0','queue-65df9b667b10',NULL,NULL,NULL,NULL,NULL,6348366589495285374,NULL,NULL,NULL,1,NULL,116,1798646740910,1798646740918,NULL,NULL,NULL,NULL,9,NULL,0,NULL,NULL,60000,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL);
INSERT INTO "heads" VALUES(21,'conformance','dump-ed160d37eaff',7776259146636088275,7776259146636088275,1,0,4294967297,'c4f005b3816503ca835878b4c092136f56dc1bd4aa1c6e3a6f429230b3c500cb','owner-e066fe7f23b3',1798646800982,'running',2,NULL,NULL,NULL,NULL,0,'conformance','0','queue-65df9b667b10',NULL,NULL,NULL,NULL,NULL,7776259146636088275,NULL,NULL,NULL,0,NULL,132,1798646740970,1798646740982,NULL,NULL,NULL,NULL,9,NULL,0,NULL,NULL,60000,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL);
INSERT INTO "heads" VALUES(22,'conformance','dump-e8c42fabb657',4347171158445476527,4347171158445476527,1,0,4294967297,NULL,NULL,NULL,'parked',2,NULL,2,'[{"id":"timer","timer":{"wake_at":1798646741005,"delay_ms":null}}]',1798646741005,0,'conformance','0','queue-65df9b667b10',NULL,NULL,NULL,NULL,NULL,4347171158445476527,NULL,NULL,NULL,0,NULL,215,1798646740988,1798646741005,NULL,NULL,NULL,NULL,9,NULL,0,NULL,NULL,60000,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL);
INSERT INTO "heads" VALUES(23,'conformance','dump-a3815876d7a9',5595949238358369977,5595949238358369977,1,0,4294967297,'ee4052044af5d564be2beae8178b7f3f71465b79d8b0ab06d98526516588288d',NULL,1798646801044,'parked',2,NULL,2,'[{"id":"~budget 436149f893043c9047917a2b7a94cd8d 5 wait","timer":{"wake_at":null,"delay_ms":null}}]',NULL,0,'conformance','0','queue-65df9b667b10',NULL,NULL,NULL,NULL,NULL,5595949238358369977,NULL,NULL,NULL,0,NULL,248,1798646741035,1798646741063,NULL,NULL,NULL,NULL,9,NULL,0,NULL,NULL,60000,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,'[{"id":"436149f893043c9047917a2b7a94cd8d","unit":"usd","amount":"10","name":"budget-2d8a73a16792","key":"acme","chain":null,"then":"wait"}]',NULL,NULL,NULL);
INSERT INTO "heads" VALUES(24,'dumped','nightly~run-0141b0d74b61',223277586047486857,223277586047486857,1,0,0,NULL,NULL,NULL,'pending',1,NULL,NULL,NULL,NULL,0,'conformance','0','q',NULL,NULL,NULL,NULL,NULL,223277586047486857,NULL,NULL,NULL,0,NULL,1140,1798646741089,1798646741089,NULL,NULL,NULL,NULL,9,NULL,0,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL);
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
INSERT INTO "inbox" VALUES(5,'message-1ea1ebc57c53',1,'mail','other','{"x":1}',NULL,1798646740569,0,NULL,NULL,'{"x":"Decimal"}',NULL,NULL,NULL,NULL);
INSERT INTO "inbox" VALUES(8,'message-33102df7563b',1,'mail',NULL,'{"text":"é\\u0000"}',NULL,1798646740598,1,3,1798646740598,NULL,NULL,NULL,NULL,NULL);
INSERT INTO "inbox" VALUES(19,'message-bc888b27223d',1,'mail',NULL,'null',NULL,1798646740889,0,NULL,NULL,NULL,NULL,NULL,NULL,NULL);
CREATE TABLE lane_changes (
    id       INTEGER PRIMARY KEY,
    place    TEXT NOT NULL,
    "group"  TEXT NOT NULL,
    priority INTEGER NOT NULL, -- the highest of the executions that it may concern
    freed_at INTEGER -- when a slot became free, or a limit changed
);
INSERT INTO "lane_changes" VALUES(1,'conformance/queue-302896a51d67','globex',0,NULL);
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
INSERT INTO "lanes" VALUES('conformance/queue-302896a51d67','acme','9 1 2 conformance@0','conformance@0',9,0,1,1,NULL,1,0);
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
INSERT INTO "leader_leases" VALUES('dumped','somebody',1,1798646742172,NULL,1000);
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
INSERT INTO "limits" VALUES(1,'conformance','queue-302896a51d67','*',NULL,0,NULL,NULL,NULL,1798646740322);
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
INSERT INTO "nodes" VALUES('timers.old','timers','0.1.0','["redrives"]',1798646741173);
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
INSERT INTO "outbox" VALUES(1,1,'loom.notify-resume.v1','conformance/dump-c7c6aa1e61d3','{"namespace":"conformance","execution":"dump-c7c6aa1e61d3","incarnation":"6605923897440741360","queue":"queue-65df9b667b10","workflow":"conformance","reason":"started","sequence":1}',NULL,1798646740297,0,NULL);
INSERT INTO "outbox" VALUES(2,3,'loom.notify-resume.v1','conformance/lanes-ad83619a5743','{"namespace":"conformance","execution":"lanes-ad83619a5743","incarnation":"2810047680183481057","queue":"queue-302896a51d67","workflow":"conformance","reason":"started","sequence":1}',NULL,1798646740335,0,NULL);
INSERT INTO "outbox" VALUES(3,4,'loom.notify-resume.v1','conformance/lanes-40c01aa5358a','{"namespace":"conformance","execution":"lanes-40c01aa5358a","incarnation":"1321035699304822219","queue":"queue-302896a51d67","workflow":"conformance","reason":"started","sequence":1}',NULL,1798646740386,0,NULL);
INSERT INTO "outbox" VALUES(4,5,'loom.notify-resume.v1','conformance/dump-c050b6f5daf9','{"namespace":"conformance","execution":"dump-c050b6f5daf9","incarnation":"1848193348933122888","queue":"queue-65df9b667b10","workflow":"conformance","reason":"started","sequence":1}',NULL,1798646740417,0,NULL);
INSERT INTO "outbox" VALUES(5,6,'loom.notify-resume.v1','conformance/dump-c050b6f5daf9~co53i6heq5bkzsyquqvmg7awmuv','{"namespace":"conformance","execution":"dump-c050b6f5daf9~co53i6heq5bkzsyquqvmg7awmuv","incarnation":"3342854804978364925","queue":"queue-65df9b667b10","workflow":"conformance","reason":"started","sequence":1}',NULL,1798646740497,0,NULL);
INSERT INTO "outbox" VALUES(6,7,'loom.notify-resume.v1','conformance/dump-c050b6f5daf9~cz5pnc7wcmkoo6qmopkuqu4tufi','{"namespace":"conformance","execution":"dump-c050b6f5daf9~cz5pnc7wcmkoo6qmopkuqu4tufi","incarnation":"3964343641019259668","queue":"queue-65df9b667b10","workflow":"conformance","reason":"started","sequence":1}',NULL,1798646740518,0,NULL);
INSERT INTO "outbox" VALUES(7,6,'loom.child-done.v1','conformance/dump-c050b6f5daf9','{"namespace":"conformance","parent":"dump-c050b6f5daf9","parent_incarnation":"1848193348933122888","child_key":"done","child":"dump-c050b6f5daf9~co53i6heq5bkzsyquqvmg7awmuv","child_incarnation":"3342854804978364925","status":"completed","sequence":2}',NULL,1798646740541,0,NULL);
INSERT INTO "outbox" VALUES(8,5,'loom.execution-parked.v1','conformance/dump-c050b6f5daf9','{"namespace":"conformance","execution":"dump-c050b6f5daf9","incarnation":"1848193348933122888","park_seq":5,"wait_kinds":["child","message"]}',NULL,1798646740554,0,NULL);
INSERT INTO "outbox" VALUES(9,8,'loom.notify-resume.v1','conformance/dump-f255ba565d26','{"namespace":"conformance","execution":"dump-f255ba565d26","incarnation":"3849354672342766521","queue":"queue-65df9b667b10","workflow":"conformance","reason":"started","sequence":1}',NULL,1798646740575,0,NULL);
INSERT INTO "outbox" VALUES(10,8,'loom.execution-parked.v1','conformance/dump-f255ba565d26','{"namespace":"conformance","execution":"dump-f255ba565d26","incarnation":"3849354672342766521","park_seq":2,"wait_kinds":["message"]}',NULL,1798646740589,0,NULL);
INSERT INTO "outbox" VALUES(11,8,'loom.notify-resume.v1','conformance/dump-f255ba565d26','{"namespace":"conformance","execution":"dump-f255ba565d26","incarnation":"3849354672342766521","queue":"queue-65df9b667b10","workflow":"conformance","reason":"send","sequence":4}',NULL,1798646740598,0,NULL);
INSERT INTO "outbox" VALUES(12,9,'loom.notify-resume.v1','conformance/dump-94f1d9db42e1','{"namespace":"conformance","execution":"dump-94f1d9db42e1","incarnation":"3014083659915614374","queue":"queue-65df9b667b10","workflow":"conformance","reason":"started","sequence":1}',NULL,1798646740610,0,NULL);
INSERT INTO "outbox" VALUES(13,9,'loom.execution-parked.v1','conformance/dump-94f1d9db42e1','{"namespace":"conformance","execution":"dump-94f1d9db42e1","incarnation":"3014083659915614374","park_seq":2,"wait_kinds":["timer"]}',NULL,1798646740628,0,NULL);
INSERT INTO "outbox" VALUES(14,9,'loom.execution-parked.v1','conformance/dump-94f1d9db42e1','{"namespace":"conformance","execution":"dump-94f1d9db42e1","incarnation":"3014083659915614374","park_seq":2,"wait_kinds":[]}',NULL,1798646740644,0,NULL);
INSERT INTO "outbox" VALUES(15,9,'loom.notify-resume.v1','conformance/dump-94f1d9db42e1','{"namespace":"conformance","execution":"dump-94f1d9db42e1","incarnation":"3014083659915614374","queue":"queue-65df9b667b10","workflow":"conformance","reason":"cancel","sequence":4}',NULL,1798646740644,0,NULL);
INSERT INTO "outbox" VALUES(16,10,'loom.notify-resume.v1','conformance/dump-8ae7454aec23','{"namespace":"conformance","execution":"dump-8ae7454aec23","incarnation":"4343954430404756502","queue":"queue-65df9b667b10","workflow":"conformance","reason":"started","sequence":1}',NULL,1798646740653,0,NULL);
INSERT INTO "outbox" VALUES(17,11,'loom.notify-resume.v1','conformance/dump-c1befe0f513d','{"namespace":"conformance","execution":"dump-c1befe0f513d","incarnation":"509857785567800099","queue":"queue-65df9b667b10","workflow":"conformance","reason":"started","sequence":1}',NULL,1798646740685,0,NULL);
INSERT INTO "outbox" VALUES(18,12,'loom.notify-resume.v1','conformance/dump-0a3091b31a4c','{"namespace":"conformance","execution":"dump-0a3091b31a4c","incarnation":"1908048745607145397","queue":"queue-65df9b667b10","workflow":"conformance","reason":"started","sequence":1}',NULL,1798646740718,0,NULL);
INSERT INTO "outbox" VALUES(19,12,'loom.notify-resume.v1','conformance/dump-0a3091b31a4c','{"namespace":"conformance","execution":"dump-0a3091b31a4c","incarnation":"1908048745607145397","queue":null,"workflow":"conformance","reason":"cancel","sequence":2}',NULL,1798646740736,0,NULL);
INSERT INTO "outbox" VALUES(20,13,'loom.notify-resume.v1','conformance/dump-5c4b5fdd6c50','{"namespace":"conformance","execution":"dump-5c4b5fdd6c50","incarnation":"2652356759614045769","queue":"queue-65df9b667b10","workflow":"conformance","reason":"started","sequence":1}',NULL,1798646740757,0,NULL);
INSERT INTO "outbox" VALUES(21,14,'loom.notify-resume.v1','conformance/dump-87aafa8b311e','{"namespace":"conformance","execution":"dump-87aafa8b311e","incarnation":"1915488922130390521","queue":"queue-65df9b667b10","workflow":"conformance","reason":"started","sequence":1}',NULL,1798646740804,0,NULL);
INSERT INTO "outbox" VALUES(22,15,'loom.notify-resume.v1','conformance/serial','{"namespace":"conformance","execution":"serial","incarnation":"104107935694114828","queue":"serial","workflow":"conformance","reason":"started","sequence":1}',NULL,1798646740841,0,NULL);
INSERT INTO "outbox" VALUES(23,16,'loom.notify-resume.v1','conformance/serial','{"namespace":"conformance","execution":"serial","incarnation":"594592143681475435","queue":"serial","workflow":"conformance","reason":"started","sequence":1}',NULL,1798646740847,0,NULL);
INSERT INTO "outbox" VALUES(24,17,'loom.notify-resume.v1','conformance/dump-565fb0fd400a','{"namespace":"conformance","execution":"dump-565fb0fd400a","incarnation":"5029216636864684250","queue":"queue-65df9b667b10","workflow":"conformance","reason":"started","sequence":1}',NULL,1798646740863,0,NULL);
INSERT INTO "outbox" VALUES(25,18,'loom.notify-resume.v1','conformance/dump-565fb0fd400a~cuma7l6f37d7yfb33o3e3gvkyiv','{"namespace":"conformance","execution":"dump-565fb0fd400a~cuma7l6f37d7yfb33o3e3gvkyiv","incarnation":"5416429458859466727","queue":"queue-65df9b667b10","workflow":"conformance","reason":"started","sequence":1}',NULL,1798646740878,0,NULL);
INSERT INTO "outbox" VALUES(26,17,'loom.notify-resume.v1','conformance/dump-565fb0fd400a','{"namespace":"conformance","execution":"dump-565fb0fd400a","incarnation":"5029216636864684250","queue":null,"workflow":"conformance","reason":"send","sequence":2}',NULL,1798646740889,0,NULL);
INSERT INTO "outbox" VALUES(27,19,'loom.notify-resume.v1','conformance/dump-565fb0fd400a','{"namespace":"conformance","execution":"dump-565fb0fd400a","incarnation":"647800108656710662","queue":"queue-65df9b667b10","workflow":"conformance","reason":"continued","sequence":1}',NULL,1798646740901,0,NULL);
INSERT INTO "outbox" VALUES(28,20,'loom.notify-resume.v1','conformance/dump-274423338bc4','{"namespace":"conformance","execution":"dump-274423338bc4","incarnation":"6348366589495285374","queue":"queue-65df9b667b10","workflow":"conformance","reason":"started","sequence":1}',NULL,1798646740910,0,NULL);
INSERT INTO "outbox" VALUES(29,20,'loom.notify-resume.v1','conformance/dump-274423338bc4','{"namespace":"conformance","execution":"dump-274423338bc4","incarnation":"6348366589495285374","queue":"queue-65df9b667b10","workflow":"conformance","reason":"released","sequence":1}',NULL,1798646740923,0,NULL);
INSERT INTO "outbox" VALUES(30,21,'loom.notify-resume.v1','conformance/dump-ed160d37eaff','{"namespace":"conformance","execution":"dump-ed160d37eaff","incarnation":"7776259146636088275","queue":"queue-65df9b667b10","workflow":"conformance","reason":"started","sequence":1}',NULL,1798646740970,0,NULL);
INSERT INTO "outbox" VALUES(31,22,'loom.notify-resume.v1','conformance/dump-e8c42fabb657','{"namespace":"conformance","execution":"dump-e8c42fabb657","incarnation":"4347171158445476527","queue":"queue-65df9b667b10","workflow":"conformance","reason":"started","sequence":1}',NULL,1798646740988,0,NULL);
INSERT INTO "outbox" VALUES(32,22,'loom.execution-parked.v1','conformance/dump-e8c42fabb657','{"namespace":"conformance","execution":"dump-e8c42fabb657","incarnation":"4347171158445476527","park_seq":2,"wait_kinds":["timer"]}',NULL,1798646741005,0,NULL);
INSERT INTO "outbox" VALUES(33,23,'loom.notify-resume.v1','conformance/dump-a3815876d7a9','{"namespace":"conformance","execution":"dump-a3815876d7a9","incarnation":"5595949238358369977","queue":"queue-65df9b667b10","workflow":"conformance","reason":"started","sequence":1}',NULL,1798646741035,0,NULL);
INSERT INTO "outbox" VALUES(34,23,'loom.execution-parked.v1','conformance/dump-a3815876d7a9','{"namespace":"conformance","execution":"dump-a3815876d7a9","incarnation":"5595949238358369977","park_seq":2,"wait_kinds":["timer"]}',NULL,1798646741063,0,NULL);
INSERT INTO "outbox" VALUES(35,0,'loom.execution-parked.v1','dumped/nightly~schedule','{"namespace":"dumped","execution":"nightly~schedule","incarnation":"0","park_seq":0,"wait_kinds":["schedule"]}',NULL,1798646741085,0,NULL);
INSERT INTO "outbox" VALUES(36,24,'loom.notify-resume.v1','dumped/nightly~run-0141b0d74b61','{"namespace":"dumped","execution":"nightly~run-0141b0d74b61","incarnation":"223277586047486857","queue":"q","workflow":"conformance","reason":"started","sequence":1}',NULL,1798646741089,0,NULL);
INSERT INTO "outbox" VALUES(37,22,'loom.execution-parked.v1','conformance/dump-e8c42fabb657','{"namespace":"conformance","execution":"dump-e8c42fabb657","incarnation":"4347171158445476527","park_seq":2,"wait_kinds":["timer"]}',NULL,1798646741135,0,NULL);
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
INSERT INTO "polls" VALUES('conformance','queue-302896a51d67','conformance@0','owner-589ed638c926',1798646740381,NULL,NULL);
INSERT INTO "polls" VALUES('dumped','q','conformance@0','worker',1798646740966,NULL,NULL);
CREATE TABLE queues (
    namespace TEXT    NOT NULL,
    name      TEXT    NOT NULL,
    paused    INTEGER NOT NULL DEFAULT 0, paused_at INTEGER, paused_by TEXT, turn INTEGER NOT NULL DEFAULT 0, last_turn INTEGER NOT NULL DEFAULT 0,
    PRIMARY KEY (namespace, name)
) STRICT, WITHOUT ROWID;
INSERT INTO "queues" VALUES('conformance','queue-302896a51d67',1,1798646740404,NULL,0,1);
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
INSERT INTO "rates" VALUES('conformance','rate-4d1a47a0dc29','',1798646741024000,1000000000000000,0,1798646741024,2798646780000,'{}',0);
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
INSERT INTO "refusals" VALUES(20,4294967297,'events','stale',4294967298,1,1798646740955,1798646740955);
CREATE TABLE repairs (
    repair     INTEGER PRIMARY KEY,
    head       INTEGER NOT NULL,
    at         INTEGER NOT NULL,
    actor      TEXT,
    findings   TEXT    NOT NULL, -- JSON
    old_values TEXT, -- JSON; null for an acceptance
    reason     TEXT  -- of an acceptance
) STRICT;
INSERT INTO "repairs" VALUES(1,22,1798646741135,NULL,'["head-behind: wake_at is 1 in the head, but 1798646741005 by the log"]','{"head":{"wake_at":1},"edges":[]}',NULL);
CREATE TABLE reports (
    number INTEGER PRIMARY KEY AUTOINCREMENT,
    head   INTEGER NOT NULL,
    step   TEXT    NOT NULL,
    start  INTEGER NOT NULL, -- the place of the first value among those of the step
    "values" TEXT  NOT NULL, -- a JSON array
    fence  INTEGER NOT NULL -- the token of the writer
, reported_at INTEGER) STRICT;
INSERT INTO "reports" VALUES(1,5,'answer',0,'["The","cat"]',4294967297,1798646740491);
CREATE TABLE reservations (
    namespace   TEXT NOT NULL,
    budget_id   TEXT NOT NULL,
    incarnation INTEGER NOT NULL,
    token       INTEGER NOT NULL,
    reservation INTEGER NOT NULL,
    amount      TEXT NOT NULL,
    PRIMARY KEY (incarnation, token, reservation, budget_id)
) STRICT;
INSERT INTO "reservations" VALUES('conformance','436149f893043c9047917a2b7a94cd8d',5595949238358369977,4294967297,0,'7.5');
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
INSERT INTO "schedules" VALUES('dumped','nightly',5657076742036020804,3,'0 3 * * *','Europe/Berlin',NULL,0,'skip','latest','{"workflow":"conformance","queue":"q","recreate":false}',1798646741085,NULL,1,'so that it stays as it is',NULL,NULL,NULL,1798646741101,NULL,1,'nightly~run-0141b0d74b61',0,NULL,0,NULL,NULL,NULL,NULL,0,NULL,NULL,'null',NULL,NULL,NULL,NULL,NULL);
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
INSERT INTO "seen_keys" VALUES('conformance','serial','call first',104107935694114828,'ee372e06c32c0af7a66b5aa436711fc1c8eb383035e553a7a907f32c37ffe062','{"execution":{"namespace":"conformance","execution_id":"serial","incarnation":"104107935694114828"},"chain":"104107935694114828","token":"0","status":"pending","created":true}',1798646740841);
INSERT INTO "seen_keys" VALUES('conformance','serial','chain 104107935694114828',104107935694114828,NULL,NULL,1798646740847);
INSERT INTO "seen_keys" VALUES('conformance','serial','call replacement',594592143681475435,'ee372e06c32c0af7a66b5aa436711fc1c8eb383035e553a7a907f32c37ffe062','{"execution":{"namespace":"conformance","execution_id":"serial","incarnation":"594592143681475435"},"chain":"594592143681475435","token":"0","status":"pending","created":true}',1798646740847);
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
INSERT INTO "tallies" VALUES(60000,'','',1798646700000,'cancelled',0,2,0);
INSERT INTO "tallies" VALUES(60000,'','',1798646700000,'completed',0,4,118);
INSERT INTO "tallies" VALUES(60000,'','',1798646700000,'failed',0,1,0);
INSERT INTO "tallies" VALUES(60000,'','',1798646700000,'started',0,23,0);
INSERT INTO "tallies" VALUES(60000,'','',1798646700000,'waiting',0,10,0);
INSERT INTO "tallies" VALUES(60000,'conformance','',1798646700000,'cancelled',0,2,0);
INSERT INTO "tallies" VALUES(60000,'conformance','',1798646700000,'completed',0,4,118);
INSERT INTO "tallies" VALUES(60000,'conformance','',1798646700000,'failed',0,1,0);
INSERT INTO "tallies" VALUES(60000,'conformance','',1798646700000,'started',0,22,0);
INSERT INTO "tallies" VALUES(60000,'conformance','',1798646700000,'waiting',0,9,0);
INSERT INTO "tallies" VALUES(60000,'conformance','conformance',1798646700000,'cancelled',0,2,0);
INSERT INTO "tallies" VALUES(60000,'conformance','conformance',1798646700000,'completed',20,2,43);
INSERT INTO "tallies" VALUES(60000,'conformance','conformance',1798646700000,'completed',30,1,31);
INSERT INTO "tallies" VALUES(60000,'conformance','conformance',1798646700000,'completed',40,1,44);
INSERT INTO "tallies" VALUES(60000,'conformance','conformance',1798646700000,'failed',0,1,0);
INSERT INTO "tallies" VALUES(60000,'conformance','conformance',1798646700000,'started',0,22,0);
INSERT INTO "tallies" VALUES(60000,'dumped','',1798646700000,'started',0,1,0);
INSERT INTO "tallies" VALUES(60000,'dumped','',1798646700000,'waiting',0,1,0);
INSERT INTO "tallies" VALUES(60000,'dumped','conformance',1798646700000,'started',0,1,0);
INSERT INTO "tallies" VALUES(1800000,'','',1798646400000,'cancelled',0,2,0);
INSERT INTO "tallies" VALUES(1800000,'','',1798646400000,'completed',0,4,118);
INSERT INTO "tallies" VALUES(1800000,'','',1798646400000,'failed',0,1,0);
INSERT INTO "tallies" VALUES(1800000,'','',1798646400000,'started',0,23,0);
INSERT INTO "tallies" VALUES(1800000,'','',1798646400000,'waiting',0,10,0);
INSERT INTO "tallies" VALUES(1800000,'conformance','',1798646400000,'cancelled',0,2,0);
INSERT INTO "tallies" VALUES(1800000,'conformance','',1798646400000,'completed',0,4,118);
INSERT INTO "tallies" VALUES(1800000,'conformance','',1798646400000,'failed',0,1,0);
INSERT INTO "tallies" VALUES(1800000,'conformance','',1798646400000,'started',0,22,0);
INSERT INTO "tallies" VALUES(1800000,'conformance','',1798646400000,'waiting',0,9,0);
INSERT INTO "tallies" VALUES(1800000,'conformance','conformance',1798646400000,'cancelled',0,2,0);
INSERT INTO "tallies" VALUES(1800000,'conformance','conformance',1798646400000,'completed',20,2,43);
INSERT INTO "tallies" VALUES(1800000,'conformance','conformance',1798646400000,'completed',30,1,31);
INSERT INTO "tallies" VALUES(1800000,'conformance','conformance',1798646400000,'completed',40,1,44);
INSERT INTO "tallies" VALUES(1800000,'conformance','conformance',1798646400000,'failed',0,1,0);
INSERT INTO "tallies" VALUES(1800000,'conformance','conformance',1798646400000,'started',0,22,0);
INSERT INTO "tallies" VALUES(1800000,'dumped','',1798646400000,'started',0,1,0);
INSERT INTO "tallies" VALUES(1800000,'dumped','',1798646400000,'waiting',0,1,0);
INSERT INTO "tallies" VALUES(1800000,'dumped','conformance',1798646400000,'started',0,1,0);
CREATE TABLE tally_cursor (
    one           INTEGER PRIMARY KEY CHECK (one = 1),
    counted_until INTEGER NOT NULL,
    backlogs      TEXT   NOT NULL, -- JSON: by namespace, at that time
    round         TEXT   NOT NULL -- the id of the round that wrote this row
) STRICT;
INSERT INTO "tally_cursor" VALUES(1,1798646741158,'{"conformance": 9, "dumped": 1, "": 10}','d20a0b3cf36f7bf5');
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
INSERT INTO "troubles" VALUES(11,509857785567800099,0,'conformance','f05de1efbe7cca16','conformance','failed',1798646740712,0,'{"error": "failed", "message": "", "place": "", "source": "", "through": []}');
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
INSERT INTO "versions" VALUES('conformance','queue-302896a51d67','conformance','0',1798646740381);
INSERT INTO "versions" VALUES('dumped','q','conformance','0',1798646740966);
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
CREATE TRIGGER heads_troubled AFTER UPDATE OF status ON heads
WHEN (OLD.status IN ('failed', 'cancelled') OR NEW.status IN ('failed', 'cancelled')
      OR instr(OLD.waits, '"operator":') OR instr(NEW.waits, '"operator":'))
 AND (OLD.incarnation, OLD.status, OLD.status_at, OLD.park_seq, OLD.waits, OLD.rerun_as, OLD.workflow) IS NOT
     (NEW.incarnation, NEW.status, NEW.status_at, NEW.park_seq, NEW.waits, NEW.rerun_as, NEW.workflow)
BEGIN
    DELETE FROM troubles WHERE head = NEW.head;
    INSERT INTO troubles (head, incarnation, seq, namespace)
    SELECT NEW.head, NEW.incarnation, coalesce(NEW.park_seq, 0), NEW.namespace
     WHERE NEW.status = 'parked' AND instr(NEW.waits, '"operator":') OR NEW.rerun_as IS NULL AND (
        NEW.status = 'failed'
        OR NEW.status = 'cancelled' AND NEW.deadline_at <= coalesce(NEW.cancel_requested_at, NEW.ended_at)
    );
END;
CREATE INDEX blobs_failing ON blobs (head) WHERE ref = 'loom/failing';
CREATE INDEX inbox_for_next_run ON inbox (head) WHERE consumed_at_seq IS NULL AND next_start IS NOT NULL;
CREATE INDEX blobs_unawaited ON blobs (head) WHERE ref = 'loom/unawaited';
DELETE FROM "sqlite_sequence";
INSERT INTO "sqlite_sequence" VALUES('outbox',37);
INSERT INTO "sqlite_sequence" VALUES('reports',1);
INSERT INTO "sqlite_sequence" VALUES('approvals',1);
COMMIT;
PRAGMA user_version = 29;
