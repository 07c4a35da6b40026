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
INSERT INTO "approvals" VALUES(1,21,'conformance','dump-6aba0d8c55a8',5479862911378875504,5479862911378875504,'conformance','refund','null','{}','[]',NULL,'open',1798513454777,NULL,NULL,NULL,NULL,NULL);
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
INSERT INTO "audits" VALUES(1,1,3205673929743598615,1,1,'a1fdaa3f1ba706c4ec45bdd0ad6b55c524f0fa0e51a93f3be353177679f07988','{"port_version":14,"fold":{"last_seq":1},"digest":"a1fdaa3f1ba706c4ec45bdd0ad6b55c524f0fa0e51a93f3be353177679f07988","size":116,"workflow":"conformance"}',NULL,NULL,NULL);
INSERT INTO "audits" VALUES(2,1,4951893595532608484,1,1,'4b1158db1c02b5d497cf40730e45984089e60568ecdf332f7904bc0aacd6a44c','{"port_version":14,"fold":{"last_seq":1},"digest":"4b1158db1c02b5d497cf40730e45984089e60568ecdf332f7904bc0aacd6a44c","size":100,"workflow":"conformance"}',NULL,NULL,NULL);
INSERT INTO "audits" VALUES(22,1,6175155720414166484,1,2,'53909709f6b59b27a49088e314f5427fb152070388dec44b88f684dc9121d150','{"port_version":14,"fold":{"status":"parked","last_seq":2,"park_seq":2,"greatest_fence":"4294967297"},"digest":"53909709f6b59b27a49088e314f5427fb152070388dec44b88f684dc9121d150","size":215,"has_begun":true,"workflow":"conformance"}','[{"id":"timer","timer":{"wake_at":1798513454775,"delay_ms":null}}]',NULL,NULL);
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
INSERT INTO "budget_waits" VALUES('conformance','1f05570c15aad389c453a98486241bbb',7280536926877233656,0,2,5.0,1798513454786);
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
INSERT INTO "budgets" VALUES('conformance','1f05570c15aad389c453a98486241bbb','budget-f6fbd9a77c75','acme','usd',NULL,'10',NULL,'7.5',2.5,0,NULL,NULL);
CREATE TABLE clock (only INTEGER PRIMARY KEY CHECK (only = 1), seen_at INTEGER NOT NULL);
INSERT INTO "clock" VALUES(1,1798513454898);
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
INSERT INTO "edges" VALUES(1,5,4956305647873709516,'done','conformance','dump-eea9531e984a~czrxv564i4vuijikxx3nzh5z22p',1465748981186841585,'completed','{"paid":3}','cancel','chain',0,NULL,'conformance@0','74234e98afe7498fb5daf1f36ac2d78acc339464f950703b8c019892f982b90b',0,0,NULL,0);
INSERT INTO "edges" VALUES(2,5,4956305647873709516,'open','conformance','dump-eea9531e984a~cjleegqu74waxxszmog3y3ofb6e',3914175017031214881,'open',NULL,'cancel','chain',0,NULL,'conformance@0','74234e98afe7498fb5daf1f36ac2d78acc339464f950703b8c019892f982b90b',0,0,NULL,0);
INSERT INTO "edges" VALUES(3,19,3894760981427773597,'kept','conformance','dump-0f2718c6d4d3~c4hy3pua7gqihna4uwixk7ucpik',1274893288077173332,'open',NULL,'cancel','chain',0,NULL,'conformance@0','74234e98afe7498fb5daf1f36ac2d78acc339464f950703b8c019892f982b90b',0,0,NULL,0);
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
INSERT INTO "events" VALUES(1,1,'EXECUTION_STARTED','{"workflow":"conformance","code_version":"0","queue":"queue-fea9f205c1df","input":null,"parent":null,"cancel":false}',NULL,0,1,NULL,NULL,'key-64c7ab6252dd','6751cfbe9362015eb60bec03728c2c60af932be8c43df416463bd6efa1fa6fc3',NULL,1798513454640,NULL);
INSERT INTO "events" VALUES(2,1,'EXECUTION_STARTED','{"workflow":"conformance","code_version":"0","queue":null,"input":null,"parent":null,"cancel":false}',NULL,0,1,NULL,NULL,'key-6dff95676f50','c3e1136e4c933c4fe4abc68c87093515875e852e874bc8e41b96fdddc4f7fadd',NULL,1798513454644,NULL);
INSERT INTO "events" VALUES(3,1,'EXECUTION_STARTED','{"workflow":"conformance","code_version":"0","queue":"queue-5c77f393e3fb","input":null,"parent":null,"cancel":false}',NULL,0,1,NULL,NULL,'key-602947f990c0','105f4b631f5f345d65ebe3845945323aaa72cbee03cbf6fa80c41f5922e1abe8',NULL,1798513454647,NULL);
INSERT INTO "events" VALUES(4,1,'EXECUTION_STARTED','{"workflow":"conformance","code_version":"0","queue":"queue-5c77f393e3fb","input":null,"parent":null,"cancel":false}',NULL,0,1,NULL,NULL,'key-89ee21304e18','e519d36a40a035fb2b0a5ab2dc464cb933cc0a46f01737a3c019dd17fb87232d',NULL,1798513454655,NULL);
INSERT INTO "events" VALUES(5,1,'EXECUTION_STARTED','{"workflow":"conformance","code_version":"0","queue":"queue-fea9f205c1df","input":null,"parent":null,"cancel":false}',NULL,0,1,NULL,NULL,'key-f0749e404092','7e6f39b89c0317d713b9e893edd29316be1046db1de2c09ec62d64b953ffdeac',NULL,1798513454659,NULL);
INSERT INTO "events" VALUES(5,2,'loaded','{"loom.value":"8dd8c429f56aeaccae1c540f78a366e07f80c0a73bb128291b6bca3ba349abc9","bytes":7}',NULL,4294967297,0,NULL,NULL,'key-5cc969c97417','091c4d0e0ad8909e8b42209fa26e5609f0fc6d1657739cb539dae1bb27dd1f94',NULL,1798513454669,NULL);
INSERT INTO "events" VALUES(5,3,'CHILD_STARTED','{"key":"done","child":{"namespace":"conformance","execution_id":"dump-eea9531e984a~czrxv564i4vuijikxx3nzh5z22p","incarnation":"1465748981186841585"},"workflow":"conformance","attached":false}',NULL,4294967297,1,NULL,NULL,'key-44f987704880','adbc431aefc7c2e3466624545539b9bc7a6752fc65b1c38bb3a92b4326578b4c',NULL,1798513454672,NULL);
INSERT INTO "events" VALUES(5,4,'CHILD_STARTED','{"key":"open","child":{"namespace":"conformance","execution_id":"dump-eea9531e984a~cjleegqu74waxxszmog3y3ofb6e","incarnation":"3914175017031214881"},"workflow":"conformance","attached":false}',NULL,4294967297,1,NULL,NULL,'key-6e00a0d2b3c5','a76a0b8297872cfc91bd0adaa4d5bba6c9ad6da66b6795c58f19d0ee7f472549',NULL,1798513454675,NULL);
INSERT INTO "events" VALUES(5,5,'EXECUTION_SUSPENDED','{"waits":[{"id":"open","child":{"key":"open"}},{"id":"mail","message":{"name":"mail","key":"k"}}],"seen_cancel_seq":null}',NULL,4294967297,1,NULL,NULL,'key-a4e07ec15356','3e94b1261942f310d480ad6346dc8e8c81f578c238f22dda36d739ef3d2dd245',NULL,1798513454683,NULL);
INSERT INTO "events" VALUES(6,1,'EXECUTION_STARTED','{"workflow":"conformance","code_version":"0","queue":"queue-fea9f205c1df","input":null,"parent":{"namespace":"conformance","execution_id":"dump-eea9531e984a","incarnation":"4956305647873709516","key":"done"},"cancel":false}',NULL,0,1,NULL,NULL,NULL,NULL,NULL,1798513454672,NULL);
INSERT INTO "events" VALUES(6,2,'EXECUTION_COMPLETED','{"paid":3}',NULL,4294967297,1,NULL,NULL,'key-13f8d9b5122f','99527e5056bddd00b3e62f9c178ab9def5955210a3431703fd46aae66bd853ac',NULL,1798513454680,NULL);
INSERT INTO "events" VALUES(7,1,'EXECUTION_STARTED','{"workflow":"conformance","code_version":"0","queue":"queue-fea9f205c1df","input":null,"parent":{"namespace":"conformance","execution_id":"dump-eea9531e984a","incarnation":"4956305647873709516","key":"open"},"cancel":false}',NULL,0,1,NULL,NULL,NULL,NULL,NULL,1798513454675,NULL);
INSERT INTO "events" VALUES(8,1,'EXECUTION_STARTED','{"workflow":"conformance","code_version":"0","queue":"queue-fea9f205c1df","input":null,"parent":null,"cancel":false}',NULL,0,1,NULL,NULL,'key-59d200a4812b','80b8acf1560836538e51b4281d004ddda595480ee900176db043de0da1eb518c',NULL,1798513454686,NULL);
INSERT INTO "events" VALUES(8,2,'EXECUTION_SUSPENDED','{"waits":[{"id":"mail","message":{"name":"mail","key":null}}],"seen_cancel_seq":null}',NULL,4294967297,1,NULL,NULL,'key-b2c642b38f55','b89557ae871dac40d2612732c1d184e3c21d138329388145c2876805f47db170',NULL,1798513454690,NULL);
INSERT INTO "events" VALUES(8,3,'MESSAGE_CONSUMED','{"message_id":"message-6c425070a820","name":"mail","key":null,"payload":{"text":"é\\u0000"},"wait":"mail"}',NULL,4294967298,1,NULL,NULL,NULL,NULL,NULL,1798513454692,NULL);
INSERT INTO "events" VALUES(8,4,'EXECUTION_RESUMED','{"wait":"mail","keys":null,"by":"send"}',NULL,4294967298,1,NULL,2,NULL,NULL,NULL,1798513454692,NULL);
INSERT INTO "events" VALUES(9,1,'EXECUTION_STARTED','{"workflow":"conformance","code_version":"0","queue":"queue-fea9f205c1df","input":null,"parent":null,"cancel":false}',NULL,0,1,NULL,NULL,'key-7a09dbbfdbf8','9276cf456bec3bc7919d4e5e2669fe604b628555bfae8868b75e2aee4ea27d96',NULL,1798513454694,NULL);
INSERT INTO "events" VALUES(9,2,'EXECUTION_SUSPENDED','{"waits":[{"id":"timer","timer":{"wake_at":1798517054698,"delay_ms":null}}],"seen_cancel_seq":null}',NULL,4294967297,1,NULL,NULL,'key-84541a5055de','30b268650b3546cb74e602981922c20cd84a11470b2ac12d858b6c80e9fa3d38',NULL,1798513454698,NULL);
INSERT INTO "events" VALUES(9,3,'EXECUTION_CANCEL_REQUESTED','{"by":"request","reason":null}',NULL,4294967297,1,NULL,NULL,NULL,NULL,NULL,1798513454701,NULL);
INSERT INTO "events" VALUES(9,4,'EXECUTION_RESUMED','{"wait":null,"keys":null,"by":"cancel"}',NULL,4294967298,1,NULL,2,NULL,NULL,NULL,1798513454701,NULL);
INSERT INTO "events" VALUES(10,1,'EXECUTION_STARTED','{"workflow":"conformance","code_version":"0","queue":"queue-fea9f205c1df","input":null,"parent":null,"cancel":false}',NULL,0,1,NULL,NULL,'key-a479368ae5c1','4af476412a74a84fabf2129f7a9227743ab03eabaa05d066dc2dfd91b1c9310c',NULL,1798513454703,NULL);
INSERT INTO "events" VALUES(10,2,'EXECUTION_COMPLETED','null',NULL,4294967297,1,NULL,NULL,'key-91b8f38753e1','ed3feb63070afdfd2b69ffa85a422138d97c43744f40b9d1c6628134231f3833',NULL,1798513454707,NULL);
INSERT INTO "events" VALUES(11,1,'EXECUTION_STARTED','{"workflow":"conformance","code_version":"0","queue":"queue-fea9f205c1df","input":null,"parent":null,"cancel":false}',NULL,0,1,NULL,NULL,'key-39b67daaf324','7c89ee463f5746cd533be2e08409c1e3c3f5f763ac7b84bc478756247e3e8557',NULL,1798513454709,NULL);
INSERT INTO "events" VALUES(11,2,'EXECUTION_FAILED','null',NULL,4294967297,1,NULL,NULL,'key-af9f45a5804f','f23c01eec2d4ae8733bf1089dccc8c830131bffff447649cdbc228c52e1bbecf',NULL,1798513454713,NULL);
INSERT INTO "events" VALUES(12,1,'EXECUTION_STARTED','{"workflow":"conformance","code_version":"0","queue":"queue-fea9f205c1df","input":null,"parent":null,"cancel":false}',NULL,0,1,NULL,NULL,'key-74a8a3795416','bd54b4a7091aa5263acd9fb4c04818a14b520caecad65d59025e04f801fe8d89',NULL,1798513454715,NULL);
INSERT INTO "events" VALUES(12,2,'EXECUTION_CANCEL_REQUESTED','{"by":"request","reason":null}',NULL,4294967297,1,NULL,NULL,NULL,NULL,NULL,1798513454719,NULL);
INSERT INTO "events" VALUES(12,3,'EXECUTION_CANCELLED','{"by":"request","reason":null,"detail":null}',NULL,4294967297,1,NULL,NULL,'key-427181cc90d4','012b163676e2a9db12e01e9fe44bf4fd8c969750990af0af476b244075c01eaf',NULL,1798513454721,NULL);
INSERT INTO "events" VALUES(13,1,'EXECUTION_STARTED','{"workflow":"conformance","code_version":"0","queue":"queue-fea9f205c1df","input":null,"parent":null,"cancel":false}',NULL,0,1,NULL,NULL,'key-2c585a0eea71','be7d6f94545e7f28e336aefbecac3f4bce7176b91864a835de9f6fef1270cb6b',NULL,1798513454724,NULL);
INSERT INTO "events" VALUES(13,2,'EXECUTION_COMPLETED','null',NULL,4294967297,1,NULL,NULL,'key-c264bc5d39ff','aa5f4b74365b2af5c8540cf1f5a7ce75b6ab762cf2ed79684f909479afd19d32',NULL,1798513454728,NULL);
INSERT INTO "events" VALUES(15,1,'EXECUTION_STARTED','{"workflow":"conformance","code_version":"0","queue":"serial","input":null,"parent":null,"cancel":false}',NULL,0,1,NULL,NULL,'first','ee372e06c32c0af7a66b5aa436711fc1c8eb383035e553a7a907f32c37ffe062',NULL,1798513454738,NULL);
INSERT INTO "events" VALUES(15,2,'EXECUTION_CANCELLED','{"by":"request","reason":"a later start has replaced it","detail":null}',NULL,0,1,NULL,NULL,NULL,NULL,NULL,1798513454740,NULL);
INSERT INTO "events" VALUES(16,1,'EXECUTION_STARTED','{"workflow":"conformance","code_version":"0","queue":"serial","input":null,"parent":null,"cancel":false}',NULL,0,1,NULL,NULL,'replacement','ee372e06c32c0af7a66b5aa436711fc1c8eb383035e553a7a907f32c37ffe062',NULL,1798513454740,NULL);
INSERT INTO "events" VALUES(17,1,'EXECUTION_STARTED','{"workflow":"conformance","code_version":"0","queue":"queue-fea9f205c1df","input":null,"parent":null,"cancel":false}',NULL,0,1,NULL,NULL,'key-4cff22192225','9bf226c038575bd19af4c97c921f1ba18db4ee130a21ecadc4458ec69760346b',NULL,1798513454742,NULL);
INSERT INTO "events" VALUES(17,2,'CHILD_STARTED','{"key":"kept","child":{"namespace":"conformance","execution_id":"dump-0f2718c6d4d3~c4hy3pua7gqihna4uwixk7ucpik","incarnation":"1274893288077173332"},"workflow":"conformance","attached":false}',NULL,4294967297,1,NULL,NULL,'key-7287a2a42b1d','da70ea3fccd321e86d5d510efd7cbeae97b1bb9f3e5868bfdc348a7ee7ea3d42',NULL,1798513454746,NULL);
INSERT INTO "events" VALUES(17,3,'EXECUTION_CONTINUED','{"next":{"namespace":"conformance","execution_id":"dump-0f2718c6d4d3","incarnation":"3894760981427773597"}}',NULL,4294967297,1,NULL,NULL,'key-fc9ffb84ba8c','ad4976bd7d39328dd177b7715378d294136366430fddef4aff9f6b28e2d66ee2',NULL,1798513454750,NULL);
INSERT INTO "events" VALUES(18,1,'EXECUTION_STARTED','{"workflow":"conformance","code_version":"0","queue":"queue-fea9f205c1df","input":null,"parent":{"namespace":"conformance","execution_id":"dump-0f2718c6d4d3","incarnation":"6867809841204083986","key":"kept"},"cancel":false}',NULL,0,1,NULL,NULL,NULL,NULL,NULL,1798513454746,NULL);
INSERT INTO "events" VALUES(19,1,'EXECUTION_STARTED','{"workflow":"conformance","code_version":"0","queue":"queue-fea9f205c1df","input":null,"parent":null,"cancel":false}',NULL,4294967297,1,NULL,NULL,NULL,NULL,NULL,1798513454750,NULL);
INSERT INTO "events" VALUES(20,1,'EXECUTION_STARTED','{"workflow":"conformance","code_version":"0","queue":"queue-fea9f205c1df","input":null,"parent":null,"cancel":false}',NULL,0,1,NULL,NULL,'key-264e3503495c','20785a05145ab233f94fa259f1a67a19dab058e5512545e129425cd0473868e9',NULL,1798513454753,NULL);
INSERT INTO "events" VALUES(21,1,'EXECUTION_STARTED','{"workflow":"conformance","code_version":"0","queue":"queue-fea9f205c1df","input":null,"parent":null,"cancel":false}',NULL,0,1,NULL,NULL,'key-fdc87d2d9e43','9d2f94f369e7894ebdf7fc702284b79e21ee4a489df919cb02844bc3eb20f7e1',NULL,1798513454768,NULL);
INSERT INTO "events" VALUES(21,2,'EXECUTION_APPROVAL_REQUESTED','{"key":"refund"}',NULL,4294967297,1,NULL,NULL,'key-77de6cd7ff5a','272aa7651fe134abda0fd99b28d8baba98f3b38da53fb44818e004ea77713c07',NULL,1798513454777,NULL);
INSERT INTO "events" VALUES(22,1,'EXECUTION_STARTED','{"workflow":"conformance","code_version":"0","queue":"queue-fea9f205c1df","input":null,"parent":null,"cancel":false}',NULL,0,1,NULL,NULL,'key-ecd95765bf8e','25159c52d6bf5a17dff332dcdd280c21875ec29963bd3e26e3d82de3ff4935d8',NULL,1798513454772,NULL);
INSERT INTO "events" VALUES(22,2,'EXECUTION_SUSPENDED','{"waits":[{"id":"timer","timer":{"wake_at":1798513454775,"delay_ms":null}}],"seen_cancel_seq":null}',NULL,4294967297,1,NULL,NULL,'key-8e588bb62dec','290e9b27a8b718915fd55250228374b98e3cbca09a5fc37ea64d95257ae448c4',NULL,1798513454775,NULL);
INSERT INTO "events" VALUES(23,1,'EXECUTION_STARTED','{"workflow":"conformance","code_version":"0","queue":"queue-fea9f205c1df","input":null,"parent":null,"cancel":false}',NULL,0,1,NULL,NULL,'key-f56994c05117','d93cbbdafe11669025c768cd9819d0c7caaa04e5cd9d464fcb71aa3d35d91139',NULL,1798513454779,NULL);
INSERT INTO "events" VALUES(23,2,'EXECUTION_SUSPENDED','{"waits":[{"id":"~budget 1f05570c15aad389c453a98486241bbb 5 wait","timer":{"wake_at":null,"delay_ms":null}}],"seen_cancel_seq":null}',NULL,4294967297,1,NULL,NULL,'key-42ca1b5a4a47','737f4984aca31df931f372747575cde01398d1dec4b956ec0a3560d2e1502d90',NULL,1798513454786,NULL);
INSERT INTO "events" VALUES(24,1,'EXECUTION_STARTED','{"workflow":"conformance","code_version":"0","queue":"q","input":null,"parent":null,"cancel":false,"schedule":{"name":"nightly","time":1798513454000,"offset_s":3600,"zone":"Europe/Berlin","rules":"VFppZjIAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAQAAAAEAAAAAAAAAVFppZjIAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAA8AAAABAAAABL/////b6Jh+P////+bDBdg/////5vV2vD/////nNmukP////+dpLWQ/////565kJD/////n4SXkP/////ICXGQ/////8znSxD/////zakXkP/////OokMQ/////8+SNBD/////0IIlEP/////RchYQ/////9G2lgD/////0li+gP/////SoU8Q/////9NjG5D/////1EsjkP/////VOdEg/////9Vn55D/////1ahzAP/////WKbQQ/////9csGhD/////2AmWEP/////ZAsGQ/////9npeBAAAAAAE01EEAAAAAAUM/qQAAAAABUj65AAAAAAFhPckAAAAAAXA82QAAAAABfzvpAAAAAAGOOvkAAAAAAZ06CQAAAAABrDkZAAAAAAG7y9EAAAAAAcrK4QAAAAAB2cnxAAAAAAHoyQEAAAAAAffIEQAAAAACBschAAAAAAIVxjEAAAAAAiTFQQAAAAACM8RRAAAAAAJCw2EAAAAAAlHCcQAAAAACYMGBAAAAAAJwVDkAAAAAAn9TSQAAAAACjlJZAAAAAAKdUWkAAAAAAqxQeQAAAAACu0+JAAAAAALKTpkAAAAAAtlNqQAAAAAC6Ey5AAAAAAL3S8kAAAAAAwZK2QAAAAADFd2RACAQIBAgECAQIBAgECAQMBAgECAQMBAgECAQIBAgECAQIBAgECAQIBAgECAQIBAgECAQIBAgECAQIBAgEAAAyIAAAAABwgAQQAAA4QAAkAACowAQ1MTVQAQ0VTVABDRVQAQ0VNVAAKQ0VULTFDRVNULE0zLjUuMCxNMTAuNS4wLzMK"}}',NULL,0,1,NULL,NULL,NULL,NULL,NULL,1798513454870,NULL);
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
INSERT INTO "firings" VALUES(6445232832978894673,1,1798513454000,NULL,1798513454870,'run','started','nightly~run-cb2d6a64093d',NULL);
CREATE TABLE grants (
    head  INTEGER NOT NULL,
    token INTEGER NOT NULL,
    rule  TEXT    NOT NULL,
    owner TEXT,
    at    INTEGER NOT NULL,
    PRIMARY KEY (head, token)
) STRICT, WITHOUT ROWID;
INSERT INTO "grants" VALUES(5,4294967297,'claim','owner-19e29f5079da',1798513454662);
INSERT INTO "grants" VALUES(6,4294967297,'claim','owner-4365716cc613',1798513454679);
INSERT INTO "grants" VALUES(8,4294967297,'claim','owner-f4770ccdd840',1798513454688);
INSERT INTO "grants" VALUES(9,4294967297,'claim','owner-ed8c39751d81',1798513454696);
INSERT INTO "grants" VALUES(10,4294967297,'claim','owner-f58fa81f674a',1798513454705);
INSERT INTO "grants" VALUES(11,4294967297,'claim','owner-4123904bb976',1798513454711);
INSERT INTO "grants" VALUES(12,4294967297,'claim','owner-8680981de71d',1798513454717);
INSERT INTO "grants" VALUES(13,4294967297,'claim','owner-605928de66fa',1798513454726);
INSERT INTO "grants" VALUES(17,4294967297,'claim','owner-3c0384b6f792',1798513454744);
INSERT INTO "grants" VALUES(20,4294967297,'claim','owner-880d08f9f12a',1798513454755);
INSERT INTO "grants" VALUES(20,4294967298,'claim','owner-c0e703a6df81',1798513454759);
INSERT INTO "grants" VALUES(21,4294967297,'claim','owner-9425f13505de',1798513454770);
INSERT INTO "grants" VALUES(22,4294967297,'claim','owner-bdf0fd801154',1798513454774);
INSERT INTO "grants" VALUES(23,4294967297,'claim','owner-cb1c871ff137',1798513454781);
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
INSERT INTO "heads" VALUES(1,'conformance','dump-60351deac88a',3205673929743598615,3205673929743598615,1,0,0,NULL,NULL,NULL,'pending',1,NULL,NULL,NULL,NULL,0,'conformance','0','queue-fea9f205c1df',NULL,NULL,NULL,NULL,NULL,3205673929743598615,NULL,NULL,NULL,0,NULL,116,1798513454640,1798513454640,NULL,NULL,NULL,NULL,8,NULL,0,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL);
INSERT INTO "heads" VALUES(2,'conformance','dump-a4e9982b2a8c',4951893595532608484,4951893595532608484,1,1,0,NULL,NULL,NULL,'pending',1,NULL,NULL,NULL,NULL,0,'conformance','0',NULL,NULL,1798517054644,NULL,NULL,NULL,4951893595532608484,NULL,NULL,NULL,0,NULL,100,1798513454644,1798513454644,NULL,NULL,NULL,NULL,8,NULL,0,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL);
INSERT INTO "heads" VALUES(3,'conformance','lanes-42dedc163295',1400196182975972664,1400196182975972664,1,0,0,NULL,NULL,NULL,'pending',1,NULL,NULL,NULL,NULL,0,'conformance','0','queue-5c77f393e3fb',NULL,NULL,NULL,NULL,NULL,1400196182975972664,NULL,NULL,NULL,0,NULL,116,1798513454647,1798513454647,NULL,NULL,NULL,NULL,8,NULL,0,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,'acme',1,NULL,NULL,NULL,NULL,NULL,NULL);
INSERT INTO "heads" VALUES(4,'conformance','lanes-68fc135bea51',1473341870162137594,1473341870162137594,1,0,0,NULL,NULL,NULL,'pending',1,NULL,NULL,NULL,NULL,0,'conformance','0','queue-5c77f393e3fb',NULL,NULL,NULL,NULL,NULL,1473341870162137594,NULL,NULL,NULL,0,NULL,116,1798513454655,1798513454655,NULL,NULL,NULL,NULL,8,NULL,0,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,'globex',NULL,NULL,NULL,NULL,NULL,NULL,NULL);
INSERT INTO "heads" VALUES(5,'conformance','dump-eea9531e984a',4956305647873709516,4956305647873709516,1,0,4294967297,'13ffa197604be00519f394a229da164b14b7b1a934ce55b72caccd34cee0fab1',NULL,1798513514662,'parked',5,NULL,5,'[{"id":"open","child":{"key":"open"}},{"id":"mail","message":{"name":"mail","key":"k"}}]',NULL,0,'conformance','0','queue-fea9f205c1df',NULL,NULL,NULL,NULL,NULL,4956305647873709516,NULL,NULL,NULL,0,NULL,710,1798513454659,1798513454683,NULL,NULL,NULL,NULL,8,NULL,0,NULL,NULL,60000,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL);
INSERT INTO "heads" VALUES(6,'conformance','dump-eea9531e984a~czrxv564i4vuijikxx3nzh5z22p',1465748981186841585,1465748981186841585,1,0,4294967297,NULL,NULL,NULL,'completed',2,NULL,NULL,NULL,NULL,0,'conformance','0','queue-fea9f205c1df',NULL,NULL,5,4956305647873709516,'done',4956305647873709516,NULL,NULL,NULL,0,NULL,233,1798513454672,1798513454680,1798513454680,'completed','fa6e5718bd5d9417beaa3c279f83459c1c26d04df67ecbcdd5a0083389af72ab',NULL,8,NULL,0,NULL,NULL,60000,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL);
INSERT INTO "heads" VALUES(7,'conformance','dump-eea9531e984a~cjleegqu74waxxszmog3y3ofb6e',3914175017031214881,3914175017031214881,1,0,0,NULL,NULL,NULL,'pending',1,NULL,NULL,NULL,NULL,0,'conformance','0','queue-fea9f205c1df',NULL,NULL,5,4956305647873709516,'open',4956305647873709516,NULL,NULL,NULL,0,NULL,223,1798513454675,1798513454675,NULL,NULL,NULL,NULL,8,NULL,0,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL);
INSERT INTO "heads" VALUES(8,'conformance','dump-1a39487763da',2700739616958442164,2700739616958442164,1,0,4294967298,NULL,NULL,NULL,'running',4,NULL,NULL,NULL,NULL,0,'conformance','0','queue-fea9f205c1df',NULL,NULL,NULL,NULL,NULL,2700739616958442164,NULL,NULL,NULL,0,NULL,347,1798513454686,1798513454692,NULL,NULL,NULL,NULL,8,NULL,0,NULL,NULL,60000,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL);
INSERT INTO "heads" VALUES(9,'conformance','dump-3c868bb432be',7131085452307622826,7131085452307622826,1,0,4294967298,NULL,NULL,NULL,'running',4,NULL,NULL,NULL,NULL,0,'conformance','0','queue-fea9f205c1df',NULL,NULL,NULL,NULL,NULL,7131085452307622826,1798513454701,3,1798514054701,0,NULL,284,1798513454694,1798513454701,NULL,NULL,NULL,NULL,8,NULL,0,NULL,NULL,60000,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL);
INSERT INTO "heads" VALUES(10,'conformance','dump-c7b6d3f1eb33',2312557333122679997,2312557333122679997,1,0,4294967297,NULL,NULL,NULL,'completed',2,NULL,NULL,NULL,NULL,0,'conformance','0','queue-fea9f205c1df',NULL,NULL,NULL,NULL,NULL,2312557333122679997,NULL,NULL,NULL,0,NULL,120,1798513454703,1798513454707,1798513454707,'completed','74234e98afe7498fb5daf1f36ac2d78acc339464f950703b8c019892f982b90b',NULL,8,NULL,0,NULL,NULL,60000,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL);
INSERT INTO "heads" VALUES(11,'conformance','dump-ca4ceec9e760',1332550888759708961,1332550888759708961,1,0,4294967297,NULL,NULL,NULL,'failed',2,NULL,NULL,NULL,NULL,0,'conformance','0','queue-fea9f205c1df',NULL,NULL,NULL,NULL,NULL,1332550888759708961,NULL,NULL,NULL,0,NULL,120,1798513454709,1798513454713,1798513454713,'failed','74234e98afe7498fb5daf1f36ac2d78acc339464f950703b8c019892f982b90b',NULL,8,NULL,0,NULL,NULL,60000,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL);
INSERT INTO "heads" VALUES(12,'conformance','dump-0e0dc42301c0',2351146788219771759,2351146788219771759,1,0,4294967297,NULL,NULL,NULL,'cancelled',3,NULL,NULL,NULL,NULL,0,'conformance','0','queue-fea9f205c1df',NULL,NULL,NULL,NULL,NULL,2351146788219771759,1798513454719,2,NULL,0,NULL,190,1798513454715,1798513454721,1798513454721,'cancelled','a723364d1fcd892c771c8d912aed4007e60b5995ed3239220993916027c3b112',NULL,8,NULL,0,NULL,NULL,60000,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL);
INSERT INTO "heads" VALUES(13,'conformance','dump-2a75e6b74b85',5754451005710292340,5754451005710292340,1,0,4294967297,NULL,NULL,NULL,'completed',2,NULL,NULL,NULL,NULL,0,'conformance','0','queue-fea9f205c1df',NULL,NULL,NULL,NULL,NULL,5754451005710292340,NULL,NULL,NULL,0,NULL,120,1798513454724,1798513454728,1798513454728,'completed','74234e98afe7498fb5daf1f36ac2d78acc339464f950703b8c019892f982b90b',NULL,8,NULL,0,NULL,NULL,60000,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL);
INSERT INTO "heads" VALUES(14,'conformance','dump-e0d69d248954',1967240848778858539,1967240848778858539,1,0,4294967297,NULL,NULL,NULL,'deleted',2,NULL,NULL,NULL,NULL,0,'conformance','0','queue-fea9f205c1df',NULL,NULL,NULL,NULL,NULL,1967240848778858539,NULL,NULL,NULL,0,NULL,0,1798513454730,1798513454736,1798513454734,'completed','74234e98afe7498fb5daf1f36ac2d78acc339464f950703b8c019892f982b90b',NULL,8,NULL,0,NULL,NULL,60000,NULL,NULL,NULL,NULL,'a request of a client',NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL);
INSERT INTO "heads" VALUES(15,'conformance','serial~2424552243887502677',2424552243887502677,2424552243887502677,1,0,0,NULL,NULL,NULL,'cancelled',2,NULL,NULL,NULL,NULL,0,'conformance','0','serial',NULL,NULL,NULL,NULL,NULL,2424552243887502677,NULL,NULL,NULL,0,NULL,175,1798513454738,1798513454740,1798513454740,'cancelled','4cfd92ec61b574b658c6e2b96f6b26bb57a57ff7a9a94a1d853e54d15e06f8d9',NULL,8,NULL,0,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,1320030719556795059,'',NULL,NULL,NULL);
INSERT INTO "heads" VALUES(16,'conformance','serial',1320030719556795059,1320030719556795059,1,0,0,NULL,NULL,NULL,'pending',1,NULL,NULL,NULL,NULL,0,'conformance','0','serial',NULL,NULL,NULL,NULL,NULL,1320030719556795059,NULL,NULL,NULL,0,NULL,104,1798513454740,1798513454740,NULL,NULL,NULL,NULL,8,NULL,0,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,'',NULL,NULL,NULL);
INSERT INTO "heads" VALUES(17,'conformance','dump-0f2718c6d4d3~6867809841204083986',6867809841204083986,6867809841204083986,1,0,4294967297,NULL,NULL,NULL,'continued',3,NULL,NULL,NULL,NULL,0,'conformance','0','queue-fea9f205c1df',NULL,NULL,NULL,NULL,NULL,6867809841204083986,NULL,NULL,NULL,0,NULL,414,1798513454742,1798513454750,1798513454750,'continued','789b8273a00c4dc89666a98ed92c44d34ee44f4403a5f54e9e70b4783b466267',NULL,8,NULL,0,NULL,NULL,60000,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL);
INSERT INTO "heads" VALUES(18,'conformance','dump-0f2718c6d4d3~c4hy3pua7gqihna4uwixk7ucpik',1274893288077173332,1274893288077173332,1,0,0,NULL,NULL,NULL,'pending',1,NULL,NULL,NULL,NULL,0,'conformance','0','queue-fea9f205c1df',NULL,NULL,17,6867809841204083986,'kept',6867809841204083986,NULL,NULL,NULL,0,NULL,223,1798513454746,1798513454746,NULL,NULL,NULL,NULL,8,NULL,0,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL);
INSERT INTO "heads" VALUES(19,'conformance','dump-0f2718c6d4d3',3894760981427773597,6867809841204083986,2,0,4294967297,NULL,NULL,NULL,'pending',1,NULL,NULL,NULL,NULL,0,'conformance','0','queue-fea9f205c1df',NULL,NULL,NULL,NULL,NULL,6867809841204083986,NULL,NULL,NULL,0,NULL,116,1798513454750,1798513454750,NULL,NULL,NULL,NULL,8,NULL,0,NULL,NULL,60000,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL);
INSERT INTO "heads" VALUES(20,'conformance','dump-d0ef581bb775',1590902723871490755,1590902723871490755,1,0,4294967298,'ddcd0d72f4f51899bd50101ad69a313b2cb7a84f93ae508d0e011822f77eef7f','owner-c0e703a6df81',1798513514759,'running',1,NULL,NULL,NULL,NULL,0,'conformance','0','queue-fea9f205c1df',NULL,NULL,NULL,NULL,NULL,1590902723871490755,NULL,NULL,NULL,1,NULL,116,1798513454753,1798513454755,NULL,NULL,NULL,NULL,8,NULL,0,NULL,NULL,60000,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL);
INSERT INTO "heads" VALUES(21,'conformance','dump-6aba0d8c55a8',5479862911378875504,5479862911378875504,1,0,4294967297,'8f24e598bff225781d8026b4a5ad0974ede6ff0184e285ae89aeeac881d498d0','owner-9425f13505de',1798513514770,'running',2,NULL,NULL,NULL,NULL,0,'conformance','0','queue-fea9f205c1df',NULL,NULL,NULL,NULL,NULL,5479862911378875504,NULL,NULL,NULL,0,NULL,132,1798513454768,1798513454770,NULL,NULL,NULL,NULL,8,NULL,0,NULL,NULL,60000,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL);
INSERT INTO "heads" VALUES(22,'conformance','dump-0d38408d296b',6175155720414166484,6175155720414166484,1,0,4294967297,NULL,NULL,NULL,'parked',2,NULL,2,'[{"id":"timer","timer":{"wake_at":1798513454775,"delay_ms":null}}]',1798513454775,0,'conformance','0','queue-fea9f205c1df',NULL,NULL,NULL,NULL,NULL,6175155720414166484,NULL,NULL,NULL,0,NULL,215,1798513454772,1798513454775,NULL,NULL,NULL,NULL,8,NULL,0,NULL,NULL,60000,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL);
INSERT INTO "heads" VALUES(23,'conformance','dump-9afe72e42a37',7280536926877233656,7280536926877233656,1,0,4294967297,'00edd49626ea576164dca78ad0c2577ebfde478b35f983a510c2ce0cf43a0cb6',NULL,1798513514781,'parked',2,NULL,2,'[{"id":"~budget 1f05570c15aad389c453a98486241bbb 5 wait","timer":{"wake_at":null,"delay_ms":null}}]',NULL,0,'conformance','0','queue-fea9f205c1df',NULL,NULL,NULL,NULL,NULL,7280536926877233656,NULL,NULL,NULL,0,NULL,248,1798513454779,1798513454786,NULL,NULL,NULL,NULL,8,NULL,0,NULL,NULL,60000,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,'[{"id":"1f05570c15aad389c453a98486241bbb","unit":"usd","amount":"10","name":"budget-f6fbd9a77c75","key":"acme","chain":null,"then":"wait"}]',NULL,NULL);
INSERT INTO "heads" VALUES(24,'dumped','nightly~run-cb2d6a64093d',4968006003615857026,4968006003615857026,1,0,0,NULL,NULL,NULL,'pending',1,NULL,NULL,NULL,NULL,0,'conformance','0','q',NULL,NULL,NULL,NULL,NULL,4968006003615857026,NULL,NULL,NULL,0,NULL,1140,1798513454870,1798513454870,NULL,NULL,NULL,NULL,8,NULL,0,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL);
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
INSERT INTO "inbox" VALUES(5,'message-c7fe588a1ce7',1,'mail','other','{"x":1}',NULL,1798513454685,0,NULL,NULL,'{"x":"Decimal"}',NULL,NULL,NULL,NULL);
INSERT INTO "inbox" VALUES(8,'message-6c425070a820',1,'mail',NULL,'{"text":"é\\u0000"}',NULL,1798513454692,1,3,1798513454692,NULL,NULL,NULL,NULL,NULL);
INSERT INTO "inbox" VALUES(19,'message-aa380a90fd21',1,'mail',NULL,'null',NULL,1798513454749,0,NULL,NULL,NULL,NULL,NULL,NULL,NULL);
CREATE TABLE lane_changes (
    id       INTEGER PRIMARY KEY,
    place    TEXT NOT NULL,
    "group"  TEXT NOT NULL,
    priority INTEGER NOT NULL, -- the highest of the executions that it may concern
    freed_at INTEGER -- when a slot became free, or a limit changed
);
INSERT INTO "lane_changes" VALUES(1,'conformance/queue-5c77f393e3fb','globex',0,NULL);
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
INSERT INTO "lanes" VALUES('conformance/queue-5c77f393e3fb','acme','8 1 2 conformance@0','conformance@0',8,0,1,1,NULL,1,0);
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
INSERT INTO "leader_leases" VALUES('dumped','somebody',1,1798513455897,NULL,1000);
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
INSERT INTO "limits" VALUES(1,'conformance','queue-5c77f393e3fb','*',NULL,0,NULL,NULL,NULL,1798513454645);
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
INSERT INTO "nodes" VALUES('timers.old','timers','0.1.0','["redrives"]',1798513454898);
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
INSERT INTO "outbox" VALUES(1,1,'loom.notify-resume.v1','conformance/dump-60351deac88a','{"namespace":"conformance","execution":"dump-60351deac88a","incarnation":"3205673929743598615","queue":"queue-fea9f205c1df","workflow":"conformance","reason":"started","sequence":1}',NULL,1798513454640,0,NULL);
INSERT INTO "outbox" VALUES(2,3,'loom.notify-resume.v1','conformance/lanes-42dedc163295','{"namespace":"conformance","execution":"lanes-42dedc163295","incarnation":"1400196182975972664","queue":"queue-5c77f393e3fb","workflow":"conformance","reason":"started","sequence":1}',NULL,1798513454647,0,NULL);
INSERT INTO "outbox" VALUES(3,4,'loom.notify-resume.v1','conformance/lanes-68fc135bea51','{"namespace":"conformance","execution":"lanes-68fc135bea51","incarnation":"1473341870162137594","queue":"queue-5c77f393e3fb","workflow":"conformance","reason":"started","sequence":1}',NULL,1798513454655,0,NULL);
INSERT INTO "outbox" VALUES(4,5,'loom.notify-resume.v1','conformance/dump-eea9531e984a','{"namespace":"conformance","execution":"dump-eea9531e984a","incarnation":"4956305647873709516","queue":"queue-fea9f205c1df","workflow":"conformance","reason":"started","sequence":1}',NULL,1798513454659,0,NULL);
INSERT INTO "outbox" VALUES(5,6,'loom.notify-resume.v1','conformance/dump-eea9531e984a~czrxv564i4vuijikxx3nzh5z22p','{"namespace":"conformance","execution":"dump-eea9531e984a~czrxv564i4vuijikxx3nzh5z22p","incarnation":"1465748981186841585","queue":"queue-fea9f205c1df","workflow":"conformance","reason":"started","sequence":1}',NULL,1798513454672,0,NULL);
INSERT INTO "outbox" VALUES(6,7,'loom.notify-resume.v1','conformance/dump-eea9531e984a~cjleegqu74waxxszmog3y3ofb6e','{"namespace":"conformance","execution":"dump-eea9531e984a~cjleegqu74waxxszmog3y3ofb6e","incarnation":"3914175017031214881","queue":"queue-fea9f205c1df","workflow":"conformance","reason":"started","sequence":1}',NULL,1798513454675,0,NULL);
INSERT INTO "outbox" VALUES(7,6,'loom.child-done.v1','conformance/dump-eea9531e984a','{"namespace":"conformance","parent":"dump-eea9531e984a","parent_incarnation":"4956305647873709516","child_key":"done","child":"dump-eea9531e984a~czrxv564i4vuijikxx3nzh5z22p","child_incarnation":"1465748981186841585","status":"completed","sequence":2}',NULL,1798513454680,0,NULL);
INSERT INTO "outbox" VALUES(8,5,'loom.execution-parked.v1','conformance/dump-eea9531e984a','{"namespace":"conformance","execution":"dump-eea9531e984a","incarnation":"4956305647873709516","park_seq":5,"wait_kinds":["child","message"]}',NULL,1798513454683,0,NULL);
INSERT INTO "outbox" VALUES(9,8,'loom.notify-resume.v1','conformance/dump-1a39487763da','{"namespace":"conformance","execution":"dump-1a39487763da","incarnation":"2700739616958442164","queue":"queue-fea9f205c1df","workflow":"conformance","reason":"started","sequence":1}',NULL,1798513454686,0,NULL);
INSERT INTO "outbox" VALUES(10,8,'loom.execution-parked.v1','conformance/dump-1a39487763da','{"namespace":"conformance","execution":"dump-1a39487763da","incarnation":"2700739616958442164","park_seq":2,"wait_kinds":["message"]}',NULL,1798513454690,0,NULL);
INSERT INTO "outbox" VALUES(11,8,'loom.notify-resume.v1','conformance/dump-1a39487763da','{"namespace":"conformance","execution":"dump-1a39487763da","incarnation":"2700739616958442164","queue":"queue-fea9f205c1df","workflow":"conformance","reason":"send","sequence":4}',NULL,1798513454692,0,NULL);
INSERT INTO "outbox" VALUES(12,9,'loom.notify-resume.v1','conformance/dump-3c868bb432be','{"namespace":"conformance","execution":"dump-3c868bb432be","incarnation":"7131085452307622826","queue":"queue-fea9f205c1df","workflow":"conformance","reason":"started","sequence":1}',NULL,1798513454694,0,NULL);
INSERT INTO "outbox" VALUES(13,9,'loom.execution-parked.v1','conformance/dump-3c868bb432be','{"namespace":"conformance","execution":"dump-3c868bb432be","incarnation":"7131085452307622826","park_seq":2,"wait_kinds":["timer"]}',NULL,1798513454698,0,NULL);
INSERT INTO "outbox" VALUES(14,9,'loom.execution-parked.v1','conformance/dump-3c868bb432be','{"namespace":"conformance","execution":"dump-3c868bb432be","incarnation":"7131085452307622826","park_seq":2,"wait_kinds":[]}',NULL,1798513454701,0,NULL);
INSERT INTO "outbox" VALUES(15,9,'loom.notify-resume.v1','conformance/dump-3c868bb432be','{"namespace":"conformance","execution":"dump-3c868bb432be","incarnation":"7131085452307622826","queue":"queue-fea9f205c1df","workflow":"conformance","reason":"cancel","sequence":4}',NULL,1798513454701,0,NULL);
INSERT INTO "outbox" VALUES(16,10,'loom.notify-resume.v1','conformance/dump-c7b6d3f1eb33','{"namespace":"conformance","execution":"dump-c7b6d3f1eb33","incarnation":"2312557333122679997","queue":"queue-fea9f205c1df","workflow":"conformance","reason":"started","sequence":1}',NULL,1798513454703,0,NULL);
INSERT INTO "outbox" VALUES(17,11,'loom.notify-resume.v1','conformance/dump-ca4ceec9e760','{"namespace":"conformance","execution":"dump-ca4ceec9e760","incarnation":"1332550888759708961","queue":"queue-fea9f205c1df","workflow":"conformance","reason":"started","sequence":1}',NULL,1798513454709,0,NULL);
INSERT INTO "outbox" VALUES(18,12,'loom.notify-resume.v1','conformance/dump-0e0dc42301c0','{"namespace":"conformance","execution":"dump-0e0dc42301c0","incarnation":"2351146788219771759","queue":"queue-fea9f205c1df","workflow":"conformance","reason":"started","sequence":1}',NULL,1798513454715,0,NULL);
INSERT INTO "outbox" VALUES(19,12,'loom.notify-resume.v1','conformance/dump-0e0dc42301c0','{"namespace":"conformance","execution":"dump-0e0dc42301c0","incarnation":"2351146788219771759","queue":null,"workflow":"conformance","reason":"cancel","sequence":2}',NULL,1798513454719,0,NULL);
INSERT INTO "outbox" VALUES(20,13,'loom.notify-resume.v1','conformance/dump-2a75e6b74b85','{"namespace":"conformance","execution":"dump-2a75e6b74b85","incarnation":"5754451005710292340","queue":"queue-fea9f205c1df","workflow":"conformance","reason":"started","sequence":1}',NULL,1798513454724,0,NULL);
INSERT INTO "outbox" VALUES(21,14,'loom.notify-resume.v1','conformance/dump-e0d69d248954','{"namespace":"conformance","execution":"dump-e0d69d248954","incarnation":"1967240848778858539","queue":"queue-fea9f205c1df","workflow":"conformance","reason":"started","sequence":1}',NULL,1798513454730,0,NULL);
INSERT INTO "outbox" VALUES(22,15,'loom.notify-resume.v1','conformance/serial','{"namespace":"conformance","execution":"serial","incarnation":"2424552243887502677","queue":"serial","workflow":"conformance","reason":"started","sequence":1}',NULL,1798513454738,0,NULL);
INSERT INTO "outbox" VALUES(23,16,'loom.notify-resume.v1','conformance/serial','{"namespace":"conformance","execution":"serial","incarnation":"1320030719556795059","queue":"serial","workflow":"conformance","reason":"started","sequence":1}',NULL,1798513454740,0,NULL);
INSERT INTO "outbox" VALUES(24,17,'loom.notify-resume.v1','conformance/dump-0f2718c6d4d3','{"namespace":"conformance","execution":"dump-0f2718c6d4d3","incarnation":"6867809841204083986","queue":"queue-fea9f205c1df","workflow":"conformance","reason":"started","sequence":1}',NULL,1798513454742,0,NULL);
INSERT INTO "outbox" VALUES(25,18,'loom.notify-resume.v1','conformance/dump-0f2718c6d4d3~c4hy3pua7gqihna4uwixk7ucpik','{"namespace":"conformance","execution":"dump-0f2718c6d4d3~c4hy3pua7gqihna4uwixk7ucpik","incarnation":"1274893288077173332","queue":"queue-fea9f205c1df","workflow":"conformance","reason":"started","sequence":1}',NULL,1798513454746,0,NULL);
INSERT INTO "outbox" VALUES(26,17,'loom.notify-resume.v1','conformance/dump-0f2718c6d4d3','{"namespace":"conformance","execution":"dump-0f2718c6d4d3","incarnation":"6867809841204083986","queue":null,"workflow":"conformance","reason":"send","sequence":2}',NULL,1798513454749,0,NULL);
INSERT INTO "outbox" VALUES(27,19,'loom.notify-resume.v1','conformance/dump-0f2718c6d4d3','{"namespace":"conformance","execution":"dump-0f2718c6d4d3","incarnation":"3894760981427773597","queue":"queue-fea9f205c1df","workflow":"conformance","reason":"continued","sequence":1}',NULL,1798513454750,0,NULL);
INSERT INTO "outbox" VALUES(28,20,'loom.notify-resume.v1','conformance/dump-d0ef581bb775','{"namespace":"conformance","execution":"dump-d0ef581bb775","incarnation":"1590902723871490755","queue":"queue-fea9f205c1df","workflow":"conformance","reason":"started","sequence":1}',NULL,1798513454753,0,NULL);
INSERT INTO "outbox" VALUES(29,20,'loom.notify-resume.v1','conformance/dump-d0ef581bb775','{"namespace":"conformance","execution":"dump-d0ef581bb775","incarnation":"1590902723871490755","queue":"queue-fea9f205c1df","workflow":"conformance","reason":"released","sequence":1}',NULL,1798513454757,0,NULL);
INSERT INTO "outbox" VALUES(30,21,'loom.notify-resume.v1','conformance/dump-6aba0d8c55a8','{"namespace":"conformance","execution":"dump-6aba0d8c55a8","incarnation":"5479862911378875504","queue":"queue-fea9f205c1df","workflow":"conformance","reason":"started","sequence":1}',NULL,1798513454768,0,NULL);
INSERT INTO "outbox" VALUES(31,22,'loom.notify-resume.v1','conformance/dump-0d38408d296b','{"namespace":"conformance","execution":"dump-0d38408d296b","incarnation":"6175155720414166484","queue":"queue-fea9f205c1df","workflow":"conformance","reason":"started","sequence":1}',NULL,1798513454772,0,NULL);
INSERT INTO "outbox" VALUES(32,22,'loom.execution-parked.v1','conformance/dump-0d38408d296b','{"namespace":"conformance","execution":"dump-0d38408d296b","incarnation":"6175155720414166484","park_seq":2,"wait_kinds":["timer"]}',NULL,1798513454775,0,NULL);
INSERT INTO "outbox" VALUES(33,23,'loom.notify-resume.v1','conformance/dump-9afe72e42a37','{"namespace":"conformance","execution":"dump-9afe72e42a37","incarnation":"7280536926877233656","queue":"queue-fea9f205c1df","workflow":"conformance","reason":"started","sequence":1}',NULL,1798513454779,0,NULL);
INSERT INTO "outbox" VALUES(34,23,'loom.execution-parked.v1','conformance/dump-9afe72e42a37','{"namespace":"conformance","execution":"dump-9afe72e42a37","incarnation":"7280536926877233656","park_seq":2,"wait_kinds":["timer"]}',NULL,1798513454786,0,NULL);
INSERT INTO "outbox" VALUES(35,0,'loom.execution-parked.v1','dumped/nightly~schedule','{"namespace":"dumped","execution":"nightly~schedule","incarnation":"0","park_seq":0,"wait_kinds":["schedule"]}',NULL,1798513454866,0,NULL);
INSERT INTO "outbox" VALUES(36,24,'loom.notify-resume.v1','dumped/nightly~run-cb2d6a64093d','{"namespace":"dumped","execution":"nightly~run-cb2d6a64093d","incarnation":"4968006003615857026","queue":"q","workflow":"conformance","reason":"started","sequence":1}',NULL,1798513454870,0,NULL);
INSERT INTO "outbox" VALUES(37,22,'loom.execution-parked.v1','conformance/dump-0d38408d296b','{"namespace":"conformance","execution":"dump-0d38408d296b","incarnation":"6175155720414166484","park_seq":2,"wait_kinds":["timer"]}',NULL,1798513454884,0,NULL);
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
INSERT INTO "polls" VALUES('conformance','queue-5c77f393e3fb','conformance@0','owner-c4f5a7e55872',1798513454654,NULL,NULL);
INSERT INTO "polls" VALUES('dumped','q','conformance@0','worker',1798513454767,NULL,NULL);
CREATE TABLE queues (
    namespace TEXT    NOT NULL,
    name      TEXT    NOT NULL,
    paused    INTEGER NOT NULL DEFAULT 0, paused_at INTEGER, paused_by TEXT, turn INTEGER NOT NULL DEFAULT 0, last_turn INTEGER NOT NULL DEFAULT 0,
    PRIMARY KEY (namespace, name)
) STRICT, WITHOUT ROWID;
INSERT INTO "queues" VALUES('conformance','queue-5c77f393e3fb',1,1798513454658,NULL,0,1);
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
INSERT INTO "rates" VALUES('conformance','rate-3c20a0b64bbb','',1798513454778000,1000000000000000,0,1798513454778,2798513460000,'{}',0);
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
INSERT INTO "refusals" VALUES(20,4294967297,'events','stale',4294967298,1,1798513454760,1798513454760);
CREATE TABLE repairs (
    repair     INTEGER PRIMARY KEY,
    head       INTEGER NOT NULL,
    at         INTEGER NOT NULL,
    actor      TEXT,
    findings   TEXT    NOT NULL, -- JSON
    old_values TEXT, -- JSON; null for an acceptance
    reason     TEXT  -- of an acceptance
) STRICT;
INSERT INTO "repairs" VALUES(1,22,1798513454884,NULL,'["head-behind: wake_at is 1 in the head, but 1798513454775 by the log"]','{"head":{"wake_at":1},"edges":[]}',NULL);
CREATE TABLE reports (
    number INTEGER PRIMARY KEY AUTOINCREMENT,
    head   INTEGER NOT NULL,
    step   TEXT    NOT NULL,
    start  INTEGER NOT NULL, -- the place of the first value among those of the step
    "values" TEXT  NOT NULL, -- a JSON array
    fence  INTEGER NOT NULL -- the token of the writer
, reported_at INTEGER) STRICT;
INSERT INTO "reports" VALUES(1,5,'answer',0,'["The","cat"]',4294967297,1798513454671);
CREATE TABLE reservations (
    namespace   TEXT NOT NULL,
    budget_id   TEXT NOT NULL,
    incarnation INTEGER NOT NULL,
    token       INTEGER NOT NULL,
    reservation INTEGER NOT NULL,
    amount      TEXT NOT NULL,
    PRIMARY KEY (incarnation, token, reservation, budget_id)
) STRICT;
INSERT INTO "reservations" VALUES('conformance','1f05570c15aad389c453a98486241bbb',7280536926877233656,4294967297,0,'7.5');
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
    types             TEXT, start_within_ms INTEGER, next_offset_s INTEGER, yielded_id TEXT,
    PRIMARY KEY (namespace, name)
) STRICT;
INSERT INTO "schedules" VALUES('dumped','nightly',6445232832978894673,3,'0 3 * * *','Europe/Berlin',NULL,0,'skip','latest','{"workflow":"conformance","queue":"q","recreate":false}',1798513454866,NULL,1,'so that it stays as it is',NULL,NULL,NULL,1798513454873,NULL,1,'nightly~run-cb2d6a64093d',0,NULL,0,NULL,NULL,NULL,NULL,0,NULL,NULL,'null',NULL,NULL,NULL,NULL);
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
INSERT INTO "seen_keys" VALUES('conformance','serial','call first',2424552243887502677,'ee372e06c32c0af7a66b5aa436711fc1c8eb383035e553a7a907f32c37ffe062','{"execution":{"namespace":"conformance","execution_id":"serial","incarnation":"2424552243887502677"},"chain":"2424552243887502677","token":"0","status":"pending","created":true}',1798513454738);
INSERT INTO "seen_keys" VALUES('conformance','serial','chain 2424552243887502677',2424552243887502677,NULL,NULL,1798513454740);
INSERT INTO "seen_keys" VALUES('conformance','serial','call replacement',1320030719556795059,'ee372e06c32c0af7a66b5aa436711fc1c8eb383035e553a7a907f32c37ffe062','{"execution":{"namespace":"conformance","execution_id":"serial","incarnation":"1320030719556795059"},"chain":"1320030719556795059","token":"0","status":"pending","created":true}',1798513454740);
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
INSERT INTO "tallies" VALUES(60000,'','',1798513440000,'cancelled',0,2,0);
INSERT INTO "tallies" VALUES(60000,'','',1798513440000,'completed',0,4,20);
INSERT INTO "tallies" VALUES(60000,'','',1798513440000,'failed',0,1,0);
INSERT INTO "tallies" VALUES(60000,'','',1798513440000,'started',0,23,0);
INSERT INTO "tallies" VALUES(60000,'','',1798513440000,'waiting',0,10,0);
INSERT INTO "tallies" VALUES(60000,'conformance','',1798513440000,'cancelled',0,2,0);
INSERT INTO "tallies" VALUES(60000,'conformance','',1798513440000,'completed',0,4,20);
INSERT INTO "tallies" VALUES(60000,'conformance','',1798513440000,'failed',0,1,0);
INSERT INTO "tallies" VALUES(60000,'conformance','',1798513440000,'started',0,22,0);
INSERT INTO "tallies" VALUES(60000,'conformance','',1798513440000,'waiting',0,9,0);
INSERT INTO "tallies" VALUES(60000,'conformance','conformance',1798513440000,'cancelled',0,2,0);
INSERT INTO "tallies" VALUES(60000,'conformance','conformance',1798513440000,'completed',4,3,12);
INSERT INTO "tallies" VALUES(60000,'conformance','conformance',1798513440000,'completed',8,1,8);
INSERT INTO "tallies" VALUES(60000,'conformance','conformance',1798513440000,'failed',0,1,0);
INSERT INTO "tallies" VALUES(60000,'conformance','conformance',1798513440000,'started',0,22,0);
INSERT INTO "tallies" VALUES(60000,'dumped','',1798513440000,'started',0,1,0);
INSERT INTO "tallies" VALUES(60000,'dumped','',1798513440000,'waiting',0,1,0);
INSERT INTO "tallies" VALUES(60000,'dumped','conformance',1798513440000,'started',0,1,0);
INSERT INTO "tallies" VALUES(1800000,'','',1798513200000,'cancelled',0,2,0);
INSERT INTO "tallies" VALUES(1800000,'','',1798513200000,'completed',0,4,20);
INSERT INTO "tallies" VALUES(1800000,'','',1798513200000,'failed',0,1,0);
INSERT INTO "tallies" VALUES(1800000,'','',1798513200000,'started',0,23,0);
INSERT INTO "tallies" VALUES(1800000,'','',1798513200000,'waiting',0,10,0);
INSERT INTO "tallies" VALUES(1800000,'conformance','',1798513200000,'cancelled',0,2,0);
INSERT INTO "tallies" VALUES(1800000,'conformance','',1798513200000,'completed',0,4,20);
INSERT INTO "tallies" VALUES(1800000,'conformance','',1798513200000,'failed',0,1,0);
INSERT INTO "tallies" VALUES(1800000,'conformance','',1798513200000,'started',0,22,0);
INSERT INTO "tallies" VALUES(1800000,'conformance','',1798513200000,'waiting',0,9,0);
INSERT INTO "tallies" VALUES(1800000,'conformance','conformance',1798513200000,'cancelled',0,2,0);
INSERT INTO "tallies" VALUES(1800000,'conformance','conformance',1798513200000,'completed',4,3,12);
INSERT INTO "tallies" VALUES(1800000,'conformance','conformance',1798513200000,'completed',8,1,8);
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
INSERT INTO "tally_cursor" VALUES(1,1798513454894,'{"conformance": 9, "dumped": 1, "": 10}','d62a44a45e448879');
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
INSERT INTO "troubles" VALUES(11,1332550888759708961,0,'conformance','f05de1efbe7cca16','conformance','failed',1798513454713,0,'{"error": "failed", "message": "", "place": "", "source": "", "through": []}');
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
INSERT INTO "versions" VALUES('conformance','queue-5c77f393e3fb','conformance','0',1798513454654);
INSERT INTO "versions" VALUES('dumped','q','conformance','0',1798513454767);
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
DELETE FROM "sqlite_sequence";
INSERT INTO "sqlite_sequence" VALUES('outbox',37);
INSERT INTO "sqlite_sequence" VALUES('reports',1);
INSERT INTO "sqlite_sequence" VALUES('approvals',1);
COMMIT;
PRAGMA user_version = 25;
