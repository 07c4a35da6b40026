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
INSERT INTO "approvals" VALUES(1,21,'conformance','dump-8144cf9b8b5a',3788751800979981294,3788751800979981294,'conformance','refund','null','{}','[]',NULL,'open',1798442217209,NULL,NULL,NULL,NULL,NULL);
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
INSERT INTO "audits" VALUES(1,1,5846050909906400829,1,1,'1a193df82275c2fbe7258d81214a6fcca2c25af2607c8892607cf51098e8028d','{"port_version":13,"fold":{"last_seq":1},"digest":"1a193df82275c2fbe7258d81214a6fcca2c25af2607c8892607cf51098e8028d","size":116,"workflow":"conformance"}',NULL,NULL,NULL);
INSERT INTO "audits" VALUES(2,1,3348854235954186899,1,1,'8947c71884a9a6b57da4f3a59abc28c62cdbe4bf7ef176112dc58f072ad1aad9','{"port_version":13,"fold":{"last_seq":1},"digest":"8947c71884a9a6b57da4f3a59abc28c62cdbe4bf7ef176112dc58f072ad1aad9","size":100,"workflow":"conformance"}',NULL,NULL,NULL);
INSERT INTO "audits" VALUES(22,1,2612323154787151964,1,2,'0815eb275a238ee322cba1929150828824801c45e8ef43ccecb59b94cd3506d3','{"port_version":13,"fold":{"status":"parked","last_seq":2,"park_seq":2,"greatest_fence":"4294967297"},"digest":"0815eb275a238ee322cba1929150828824801c45e8ef43ccecb59b94cd3506d3","size":215,"has_begun":true,"workflow":"conformance"}','[{"id":"timer","timer":{"wake_at":1798442217207,"delay_ms":null}}]',NULL,NULL);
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
INSERT INTO "budget_waits" VALUES('conformance','8dec13473f2410939e9718525310b19e',8302717259355045622,0,2,5.0,1798442217223);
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
INSERT INTO "budgets" VALUES('conformance','8dec13473f2410939e9718525310b19e','budget-5737ba7838e4','acme','usd',NULL,'10',NULL,'7.5',2.5,0,NULL,NULL);
CREATE TABLE clock (only INTEGER PRIMARY KEY CHECK (only = 1), seen_at INTEGER NOT NULL);
INSERT INTO "clock" VALUES(1,1798442217256);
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
INSERT INTO "edges" VALUES(1,5,7922745784454687629,'done','conformance','dump-3a0475055565~cn4n52ml5b376je435w7a2tqqz3',4183230663845951663,'completed','{"paid":3}','cancel','chain',0,NULL,'conformance@0','74234e98afe7498fb5daf1f36ac2d78acc339464f950703b8c019892f982b90b',0,0,NULL,0);
INSERT INTO "edges" VALUES(2,5,7922745784454687629,'open','conformance','dump-3a0475055565~cmpmyxx5w7aky2cmcczh53b5jsz',6790592021632211617,'open',NULL,'cancel','chain',0,NULL,'conformance@0','74234e98afe7498fb5daf1f36ac2d78acc339464f950703b8c019892f982b90b',0,0,NULL,0);
INSERT INTO "edges" VALUES(3,19,1352763108682860636,'kept','conformance','dump-4d3ae0401264~cuwvw4so4ranpgnle3hapzrspon',1422691180091475080,'open',NULL,'cancel','chain',0,NULL,'conformance@0','74234e98afe7498fb5daf1f36ac2d78acc339464f950703b8c019892f982b90b',0,0,NULL,0);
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
INSERT INTO "events" VALUES(1,1,'EXECUTION_STARTED','{"workflow":"conformance","code_version":"0","queue":"queue-e8c9bf26914c","input":null,"parent":null,"cancel":false}',NULL,0,1,NULL,NULL,'key-fd18c4141f4b','fc9286a3b399c762cad8368dfe12bf8dbfa83af1b5de4f57c12a0ae7787769b7',NULL,1798442217034,NULL);
INSERT INTO "events" VALUES(2,1,'EXECUTION_STARTED','{"workflow":"conformance","code_version":"0","queue":null,"input":null,"parent":null,"cancel":false}',NULL,0,1,NULL,NULL,'key-d5275d9864c7','80f715ec83a6a0c116120df63b923c1effb6130773b478ff3b0b5f946948940f',NULL,1798442217038,NULL);
INSERT INTO "events" VALUES(3,1,'EXECUTION_STARTED','{"workflow":"conformance","code_version":"0","queue":"queue-942ef22132f7","input":null,"parent":null,"cancel":false}',NULL,0,1,NULL,NULL,'key-a44427d5b052','2fcab0fd0c8ae41e45ae79bba594ec95e7565bae9604356c6d64b2e2a2e9a5ff',NULL,1798442217044,NULL);
INSERT INTO "events" VALUES(4,1,'EXECUTION_STARTED','{"workflow":"conformance","code_version":"0","queue":"queue-942ef22132f7","input":null,"parent":null,"cancel":false}',NULL,0,1,NULL,NULL,'key-fb3eb7d94ff5','1a2ee017bc7d2c02b8b76dbf9b6237c974179dbb5e98c97b69307a9910678985',NULL,1798442217057,NULL);
INSERT INTO "events" VALUES(5,1,'EXECUTION_STARTED','{"workflow":"conformance","code_version":"0","queue":"queue-e8c9bf26914c","input":null,"parent":null,"cancel":false}',NULL,0,1,NULL,NULL,'key-a1f78248ff84','bddee631f5e115adeb3a060b9f26b17d9fffc80721773abf9e3dad2f6dec403c',NULL,1798442217060,NULL);
INSERT INTO "events" VALUES(5,2,'loaded','{"loom.value":"8dd8c429f56aeaccae1c540f78a366e07f80c0a73bb128291b6bca3ba349abc9","bytes":7}',NULL,4294967297,0,NULL,NULL,'key-e89c872296da','21e1b043d178305986f4f90383815c3979f4aeadf1ab2e25149f0d8fe156df20',NULL,1798442217070,NULL);
INSERT INTO "events" VALUES(5,3,'CHILD_STARTED','{"key":"done","child":{"namespace":"conformance","execution_id":"dump-3a0475055565~cn4n52ml5b376je435w7a2tqqz3","incarnation":"4183230663845951663"},"workflow":"conformance","attached":false}',NULL,4294967297,1,NULL,NULL,'key-f24800ee7667','cc72578688e8c03bea9b72d227c2491d46b139391e5d644fb526183bd286376d',NULL,1798442217074,NULL);
INSERT INTO "events" VALUES(5,4,'CHILD_STARTED','{"key":"open","child":{"namespace":"conformance","execution_id":"dump-3a0475055565~cmpmyxx5w7aky2cmcczh53b5jsz","incarnation":"6790592021632211617"},"workflow":"conformance","attached":false}',NULL,4294967297,1,NULL,NULL,'key-416f0bf882d4','55498cd62076f079ec5cc9142c6b6e5c6827edfb86b2872439b707f3e366326a',NULL,1798442217078,NULL);
INSERT INTO "events" VALUES(5,5,'EXECUTION_SUSPENDED','{"waits":[{"id":"open","child":{"key":"open"}},{"id":"mail","message":{"name":"mail","key":"k"}}],"seen_cancel_seq":null}',NULL,4294967297,1,NULL,NULL,'key-9ed07d43e8ce','4b74158acfade7025b3c5c7eef86c894a0b5029b1d110e5952dc33f3c0b438e9',NULL,1798442217090,NULL);
INSERT INTO "events" VALUES(6,1,'EXECUTION_STARTED','{"workflow":"conformance","code_version":"0","queue":"queue-e8c9bf26914c","input":null,"parent":{"namespace":"conformance","execution_id":"dump-3a0475055565","incarnation":"7922745784454687629","key":"done"},"cancel":false}',NULL,0,1,NULL,NULL,NULL,NULL,NULL,1798442217074,NULL);
INSERT INTO "events" VALUES(6,2,'EXECUTION_COMPLETED','{"paid":3}',NULL,4294967297,1,NULL,NULL,'key-e8593028b8fb','368f781a05e6b556ee095801046e1e6adc34611698854bfaa57ee31a373e00e4',NULL,1798442217087,NULL);
INSERT INTO "events" VALUES(7,1,'EXECUTION_STARTED','{"workflow":"conformance","code_version":"0","queue":"queue-e8c9bf26914c","input":null,"parent":{"namespace":"conformance","execution_id":"dump-3a0475055565","incarnation":"7922745784454687629","key":"open"},"cancel":false}',NULL,0,1,NULL,NULL,NULL,NULL,NULL,1798442217078,NULL);
INSERT INTO "events" VALUES(8,1,'EXECUTION_STARTED','{"workflow":"conformance","code_version":"0","queue":"queue-e8c9bf26914c","input":null,"parent":null,"cancel":false}',NULL,0,1,NULL,NULL,'key-710e877b8d80','79b2af2b0d36cc87c572ba3a3e673ce3eda769fa3b9beb9fbf5a7b7f56299c6a',NULL,1798442217097,NULL);
INSERT INTO "events" VALUES(8,2,'EXECUTION_SUSPENDED','{"waits":[{"id":"mail","message":{"name":"mail","key":null}}],"seen_cancel_seq":null}',NULL,4294967297,1,NULL,NULL,'key-c3fe01a141bc','0459e0771d7d41b6ecf7f4597f6d140c4a39f67e361f7c3f94c5e4aee93e839b',NULL,1798442217102,NULL);
INSERT INTO "events" VALUES(8,3,'MESSAGE_CONSUMED','{"message_id":"message-98760f3a6aee","name":"mail","key":null,"payload":{"text":"é\\u0000"},"wait":"mail"}',NULL,4294967298,1,NULL,NULL,NULL,NULL,NULL,1798442217105,NULL);
INSERT INTO "events" VALUES(8,4,'EXECUTION_RESUMED','{"wait":"mail","keys":null,"by":"send"}',NULL,4294967298,1,NULL,2,NULL,NULL,NULL,1798442217105,NULL);
INSERT INTO "events" VALUES(9,1,'EXECUTION_STARTED','{"workflow":"conformance","code_version":"0","queue":"queue-e8c9bf26914c","input":null,"parent":null,"cancel":false}',NULL,0,1,NULL,NULL,'key-9e99c651de48','7cd8ec98901eb24ce41c2e2ce297b0533a3f4bba4696a3bdb95bc0bb5707f1f5',NULL,1798442217107,NULL);
INSERT INTO "events" VALUES(9,2,'EXECUTION_SUSPENDED','{"waits":[{"id":"timer","timer":{"wake_at":1798445817112,"delay_ms":null}}],"seen_cancel_seq":null}',NULL,4294967297,1,NULL,NULL,'key-7b4bdf91e6d5','003e4f94fbff443c3b080cc7f95d3a86582e2ba2a022d92d1128ed6599942f3a',NULL,1798442217112,NULL);
INSERT INTO "events" VALUES(9,3,'EXECUTION_CANCEL_REQUESTED','{"by":"request","reason":null}',NULL,4294967297,1,NULL,NULL,NULL,NULL,NULL,1798442217115,NULL);
INSERT INTO "events" VALUES(9,4,'EXECUTION_RESUMED','{"wait":null,"keys":null,"by":"cancel"}',NULL,4294967298,1,NULL,2,NULL,NULL,NULL,1798442217115,NULL);
INSERT INTO "events" VALUES(10,1,'EXECUTION_STARTED','{"workflow":"conformance","code_version":"0","queue":"queue-e8c9bf26914c","input":null,"parent":null,"cancel":false}',NULL,0,1,NULL,NULL,'key-e27cf3612beb','bab187f0cb0e4ee1f41356f4c25664c8b09d61aaf1f2d278d3e0eaeac437e6e3',NULL,1798442217118,NULL);
INSERT INTO "events" VALUES(10,2,'EXECUTION_COMPLETED','null',NULL,4294967297,1,NULL,NULL,'key-eb9e2d89bc9f','7aa79be9a88208d20e381357d5cd5e91c2b192124d6ba94205134c9f3f6acaa7',NULL,1798442217123,NULL);
INSERT INTO "events" VALUES(11,1,'EXECUTION_STARTED','{"workflow":"conformance","code_version":"0","queue":"queue-e8c9bf26914c","input":null,"parent":null,"cancel":false}',NULL,0,1,NULL,NULL,'key-2f9773402e45','29c35165b5970666def65910676d582acd73448e583d010642d9c256d7d6245b',NULL,1798442217126,NULL);
INSERT INTO "events" VALUES(11,2,'EXECUTION_FAILED','null',NULL,4294967297,1,NULL,NULL,'key-eed6059d69d1','b40eaaa1a1de21a56b746c901ce8795503ec681adb8bd63ea6c2c34bb103911c',NULL,1798442217132,NULL);
INSERT INTO "events" VALUES(12,1,'EXECUTION_STARTED','{"workflow":"conformance","code_version":"0","queue":"queue-e8c9bf26914c","input":null,"parent":null,"cancel":false}',NULL,0,1,NULL,NULL,'key-44a8c4755a24','08961d4b5e628ed0953126e2408182093ca12cbed0ac4ae1d050e415a047e1e1',NULL,1798442217135,NULL);
INSERT INTO "events" VALUES(12,2,'EXECUTION_CANCEL_REQUESTED','{"by":"request","reason":null}',NULL,4294967297,1,NULL,NULL,NULL,NULL,NULL,1798442217143,NULL);
INSERT INTO "events" VALUES(12,3,'EXECUTION_CANCELLED','{"by":"request","reason":null,"detail":null}',NULL,4294967297,1,NULL,NULL,'key-0efaf9f09c9d','11887ba03cbab1d9abe09782d8dd1e04e5586d6e4e9a2d1a9d269ec274b40bd2',NULL,1798442217145,NULL);
INSERT INTO "events" VALUES(13,1,'EXECUTION_STARTED','{"workflow":"conformance","code_version":"0","queue":"queue-e8c9bf26914c","input":null,"parent":null,"cancel":false}',NULL,0,1,NULL,NULL,'key-c867d4ac4635','5a995ac84dd09586bf1b7035d53ab1628b7d8f71636ddb599a35498323a23243',NULL,1798442217148,NULL);
INSERT INTO "events" VALUES(13,2,'EXECUTION_COMPLETED','null',NULL,4294967297,1,NULL,NULL,'key-a4a1196150be','4f70ce6131ba2ed76f61b50aab25f3452e2f969ed5f76b916e5a6fce27cdca6d',NULL,1798442217155,NULL);
INSERT INTO "events" VALUES(15,1,'EXECUTION_STARTED','{"workflow":"conformance","code_version":"0","queue":"serial","input":null,"parent":null,"cancel":false}',NULL,0,1,NULL,NULL,'first','ee372e06c32c0af7a66b5aa436711fc1c8eb383035e553a7a907f32c37ffe062',NULL,1798442217167,NULL);
INSERT INTO "events" VALUES(15,2,'EXECUTION_CANCELLED','{"by":"request","reason":"a later start has replaced it","detail":null}',NULL,0,1,NULL,NULL,NULL,NULL,NULL,1798442217169,NULL);
INSERT INTO "events" VALUES(16,1,'EXECUTION_STARTED','{"workflow":"conformance","code_version":"0","queue":"serial","input":null,"parent":null,"cancel":false}',NULL,0,1,NULL,NULL,'replacement','ee372e06c32c0af7a66b5aa436711fc1c8eb383035e553a7a907f32c37ffe062',NULL,1798442217169,NULL);
INSERT INTO "events" VALUES(17,1,'EXECUTION_STARTED','{"workflow":"conformance","code_version":"0","queue":"queue-e8c9bf26914c","input":null,"parent":null,"cancel":false}',NULL,0,1,NULL,NULL,'key-45771031610c','67c5ceba6f5a6d3f2a7144023ae90c50b6fa1475d4cefbdb56d70874d35c54c8',NULL,1798442217173,NULL);
INSERT INTO "events" VALUES(17,2,'CHILD_STARTED','{"key":"kept","child":{"namespace":"conformance","execution_id":"dump-4d3ae0401264~cuwvw4so4ranpgnle3hapzrspon","incarnation":"1422691180091475080"},"workflow":"conformance","attached":false}',NULL,4294967297,1,NULL,NULL,'key-7bbc8dd0264c','8b303f25eb474998c133a013a0772d9bbc1bd936058db0029b3d50de985151ed',NULL,1798442217177,NULL);
INSERT INTO "events" VALUES(17,3,'EXECUTION_CONTINUED','{"next":{"namespace":"conformance","execution_id":"dump-4d3ae0401264","incarnation":"1352763108682860636"}}',NULL,4294967297,1,NULL,NULL,'key-c699d1d711a0','1c822983f89d29db9a21c312ec93c90fd0905ade7cd1441ddb6ca2d6336edab7',NULL,1798442217182,NULL);
INSERT INTO "events" VALUES(18,1,'EXECUTION_STARTED','{"workflow":"conformance","code_version":"0","queue":"queue-e8c9bf26914c","input":null,"parent":{"namespace":"conformance","execution_id":"dump-4d3ae0401264","incarnation":"3040435375685190536","key":"kept"},"cancel":false}',NULL,0,1,NULL,NULL,NULL,NULL,NULL,1798442217177,NULL);
INSERT INTO "events" VALUES(19,1,'EXECUTION_STARTED','{"workflow":"conformance","code_version":"0","queue":"queue-e8c9bf26914c","input":null,"parent":null,"cancel":false}',NULL,4294967297,1,NULL,NULL,NULL,NULL,NULL,1798442217182,NULL);
INSERT INTO "events" VALUES(20,1,'EXECUTION_STARTED','{"workflow":"conformance","code_version":"0","queue":"queue-e8c9bf26914c","input":null,"parent":null,"cancel":false}',NULL,0,1,NULL,NULL,'key-88efffa6969b','0dbdbd329d38e159fac862d8bf1155ca2764371d2ab121be57fce9cedc8b74e8',NULL,1798442217184,NULL);
INSERT INTO "events" VALUES(21,1,'EXECUTION_STARTED','{"workflow":"conformance","code_version":"0","queue":"queue-e8c9bf26914c","input":null,"parent":null,"cancel":false}',NULL,0,1,NULL,NULL,'key-2808f738f31c','dc70e27bc2c4f6fd1c9aaf3e8182a36220ed5cc86f39b70b032ba36703239888',NULL,1798442217194,NULL);
INSERT INTO "events" VALUES(21,2,'EXECUTION_APPROVAL_REQUESTED','{"key":"refund"}',NULL,4294967297,1,NULL,NULL,'key-ac3f6dbdbbb0','00fcdaca1cfa1384037165b53777e4b87e774fefc7ce1026406609b15f0fe7aa',NULL,1798442217209,NULL);
INSERT INTO "events" VALUES(22,1,'EXECUTION_STARTED','{"workflow":"conformance","code_version":"0","queue":"queue-e8c9bf26914c","input":null,"parent":null,"cancel":false}',NULL,0,1,NULL,NULL,'key-488d999283c1','dcc8f1453a2e298e84cc743b5325b161d83eb5152dc0d9330082b482b5bf42e4',NULL,1798442217203,NULL);
INSERT INTO "events" VALUES(22,2,'EXECUTION_SUSPENDED','{"waits":[{"id":"timer","timer":{"wake_at":1798442217207,"delay_ms":null}}],"seen_cancel_seq":null}',NULL,4294967297,1,NULL,NULL,'key-cb7fb2019d1a','3374559a46ddeb67dabd8123dc13b63b5938e2206401e8d003133ed8ae37207a',NULL,1798442217207,NULL);
INSERT INTO "events" VALUES(23,1,'EXECUTION_STARTED','{"workflow":"conformance","code_version":"0","queue":"queue-e8c9bf26914c","input":null,"parent":null,"cancel":false}',NULL,0,1,NULL,NULL,'key-c9d7552cee26','44272339698bf39f203bf2e58ad5d9c0dfefa08bbb60c743ede6bc0cbc0b7483',NULL,1798442217211,NULL);
INSERT INTO "events" VALUES(23,2,'EXECUTION_SUSPENDED','{"waits":[{"id":"~budget 8dec13473f2410939e9718525310b19e 5 wait","timer":{"wake_at":null,"delay_ms":null}}],"seen_cancel_seq":null}',NULL,4294967297,1,NULL,NULL,'key-f76b3e7b385b','95681649bba0d3c0ad578b80a218966d37aa85e18fc73e945725a35481ae0014',NULL,1798442217223,NULL);
INSERT INTO "events" VALUES(24,1,'EXECUTION_STARTED','{"workflow":"conformance","code_version":"0","queue":"q","input":null,"parent":null,"cancel":false,"schedule":{"name":"nightly","time":1798442217000,"offset_s":3600,"zone":"Europe/Berlin","rules":"VFppZjIAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAQAAAAEAAAAAAAAAVFppZjIAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAA8AAAABAAAABL/////b6Jh+P////+bDBdg/////5vV2vD/////nNmukP////+dpLWQ/////565kJD/////n4SXkP/////ICXGQ/////8znSxD/////zakXkP/////OokMQ/////8+SNBD/////0IIlEP/////RchYQ/////9G2lgD/////0li+gP/////SoU8Q/////9NjG5D/////1EsjkP/////VOdEg/////9Vn55D/////1ahzAP/////WKbQQ/////9csGhD/////2AmWEP/////ZAsGQ/////9npeBAAAAAAE01EEAAAAAAUM/qQAAAAABUj65AAAAAAFhPckAAAAAAXA82QAAAAABfzvpAAAAAAGOOvkAAAAAAZ06CQAAAAABrDkZAAAAAAG7y9EAAAAAAcrK4QAAAAAB2cnxAAAAAAHoyQEAAAAAAffIEQAAAAACBschAAAAAAIVxjEAAAAAAiTFQQAAAAACM8RRAAAAAAJCw2EAAAAAAlHCcQAAAAACYMGBAAAAAAJwVDkAAAAAAn9TSQAAAAACjlJZAAAAAAKdUWkAAAAAAqxQeQAAAAACu0+JAAAAAALKTpkAAAAAAtlNqQAAAAAC6Ey5AAAAAAL3S8kAAAAAAwZK2QAAAAADFd2RACAQIBAgECAQIBAgECAQMBAgECAQMBAgECAQIBAgECAQIBAgECAQIBAgECAQIBAgECAQIBAgECAQIBAgEAAAyIAAAAABwgAQQAAA4QAAkAACowAQ1MTVQAQ0VTVABDRVQAQ0VNVAAKQ0VULTFDRVNULE0zLjUuMCxNMTAuNS4wLzMK"}}',NULL,0,1,NULL,NULL,NULL,NULL,NULL,1798442217231,NULL);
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
INSERT INTO "firings" VALUES(4530058058308455825,1,1798442217000,NULL,1798442217231,'run','started','nightly~run-d9a0eff985fd',NULL);
CREATE TABLE grants (
    head  INTEGER NOT NULL,
    token INTEGER NOT NULL,
    rule  TEXT    NOT NULL,
    owner TEXT,
    at    INTEGER NOT NULL,
    PRIMARY KEY (head, token)
) STRICT, WITHOUT ROWID;
INSERT INTO "grants" VALUES(5,4294967297,'claim','owner-dda5c6f4b317',1798442217063);
INSERT INTO "grants" VALUES(6,4294967297,'claim','owner-26dfd024d27b',1798442217084);
INSERT INTO "grants" VALUES(8,4294967297,'claim','owner-2c029c694d2a',1798442217100);
INSERT INTO "grants" VALUES(9,4294967297,'claim','owner-de67b1b821b0',1798442217110);
INSERT INTO "grants" VALUES(10,4294967297,'claim','owner-5adf9a4f266a',1798442217121);
INSERT INTO "grants" VALUES(11,4294967297,'claim','owner-ebc21a5f1cd8',1798442217129);
INSERT INTO "grants" VALUES(12,4294967297,'claim','owner-c31586891b6e',1798442217137);
INSERT INTO "grants" VALUES(13,4294967297,'claim','owner-6d6f7daf485c',1798442217152);
INSERT INTO "grants" VALUES(17,4294967297,'claim','owner-c3c172f58d43',1798442217175);
INSERT INTO "grants" VALUES(20,4294967297,'claim','owner-ee8001b614a8',1798442217186);
INSERT INTO "grants" VALUES(20,4294967298,'claim','owner-3ed39c9478ca',1798442217190);
INSERT INTO "grants" VALUES(21,4294967297,'claim','owner-9f4a7d5aafdd',1798442217201);
INSERT INTO "grants" VALUES(22,4294967297,'claim','owner-151223e15456',1798442217205);
INSERT INTO "grants" VALUES(23,4294967297,'claim','owner-c79ca75a7fd0',1798442217213);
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
    delay_ms            INTEGER, rules INTEGER, subject TEXT, postponed_until INTEGER, deletion TEXT, rerun_of TEXT, rerun_as INTEGER, "group" TEXT, priority INTEGER, shares_slot INTEGER, successor INTEGER, inbox_mark TEXT, budgets TEXT,
    UNIQUE (namespace, execution_id)
) STRICT;
INSERT INTO "heads" VALUES(1,'conformance','dump-1aed9091b01f',5846050909906400829,5846050909906400829,1,0,0,NULL,NULL,NULL,'pending',1,NULL,NULL,NULL,NULL,0,'conformance','0','queue-e8c9bf26914c',NULL,NULL,NULL,NULL,NULL,5846050909906400829,NULL,NULL,NULL,0,NULL,116,1798442217034,1798442217034,NULL,NULL,NULL,NULL,7,NULL,0,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL);
INSERT INTO "heads" VALUES(2,'conformance','dump-934b71e38d37',3348854235954186899,3348854235954186899,1,1,0,NULL,NULL,NULL,'pending',1,NULL,NULL,NULL,NULL,0,'conformance','0',NULL,NULL,1798445817038,NULL,NULL,NULL,3348854235954186899,NULL,NULL,NULL,0,NULL,100,1798442217038,1798442217038,NULL,NULL,NULL,NULL,7,NULL,0,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL);
INSERT INTO "heads" VALUES(3,'conformance','lanes-79aea03c59dc',7573900344966283485,7573900344966283485,1,0,0,NULL,NULL,NULL,'pending',1,NULL,NULL,NULL,NULL,0,'conformance','0','queue-942ef22132f7',NULL,NULL,NULL,NULL,NULL,7573900344966283485,NULL,NULL,NULL,0,NULL,116,1798442217044,1798442217044,NULL,NULL,NULL,NULL,7,NULL,0,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,'acme',1,NULL,NULL,NULL,NULL);
INSERT INTO "heads" VALUES(4,'conformance','lanes-098b8949ce9b',9086619076444478738,9086619076444478738,1,0,0,NULL,NULL,NULL,'pending',1,NULL,NULL,NULL,NULL,0,'conformance','0','queue-942ef22132f7',NULL,NULL,NULL,NULL,NULL,9086619076444478738,NULL,NULL,NULL,0,NULL,116,1798442217057,1798442217057,NULL,NULL,NULL,NULL,7,NULL,0,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,'globex',NULL,NULL,NULL,NULL,NULL);
INSERT INTO "heads" VALUES(5,'conformance','dump-3a0475055565',7922745784454687629,7922745784454687629,1,0,4294967297,'915cf50195ff028674ac0c48ed940d9a488254aecf53ad6648ace7c05f9aabf4',NULL,1798442277063,'parked',5,NULL,5,'[{"id":"open","child":{"key":"open"}},{"id":"mail","message":{"name":"mail","key":"k"}}]',NULL,0,'conformance','0','queue-e8c9bf26914c',NULL,NULL,NULL,NULL,NULL,7922745784454687629,NULL,NULL,NULL,0,NULL,710,1798442217060,1798442217090,NULL,NULL,NULL,NULL,7,NULL,0,NULL,NULL,60000,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL);
INSERT INTO "heads" VALUES(6,'conformance','dump-3a0475055565~cn4n52ml5b376je435w7a2tqqz3',4183230663845951663,4183230663845951663,1,0,4294967297,NULL,NULL,NULL,'completed',2,NULL,NULL,NULL,NULL,0,'conformance','0','queue-e8c9bf26914c',NULL,NULL,5,7922745784454687629,'done',7922745784454687629,NULL,NULL,NULL,0,NULL,233,1798442217074,1798442217087,1798442217087,'completed','fa6e5718bd5d9417beaa3c279f83459c1c26d04df67ecbcdd5a0083389af72ab',NULL,7,NULL,0,NULL,NULL,60000,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL);
INSERT INTO "heads" VALUES(7,'conformance','dump-3a0475055565~cmpmyxx5w7aky2cmcczh53b5jsz',6790592021632211617,6790592021632211617,1,0,0,NULL,NULL,NULL,'pending',1,NULL,NULL,NULL,NULL,0,'conformance','0','queue-e8c9bf26914c',NULL,NULL,5,7922745784454687629,'open',7922745784454687629,NULL,NULL,NULL,0,NULL,223,1798442217078,1798442217078,NULL,NULL,NULL,NULL,7,NULL,0,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL);
INSERT INTO "heads" VALUES(8,'conformance','dump-f4181cb906f8',4436731048959331602,4436731048959331602,1,0,4294967298,NULL,NULL,NULL,'running',4,NULL,NULL,NULL,NULL,0,'conformance','0','queue-e8c9bf26914c',NULL,NULL,NULL,NULL,NULL,4436731048959331602,NULL,NULL,NULL,0,NULL,347,1798442217097,1798442217105,NULL,NULL,NULL,NULL,7,NULL,0,NULL,NULL,60000,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL);
INSERT INTO "heads" VALUES(9,'conformance','dump-b2f7cd824c3e',4537197990699318335,4537197990699318335,1,0,4294967298,NULL,NULL,NULL,'running',4,NULL,NULL,NULL,NULL,0,'conformance','0','queue-e8c9bf26914c',NULL,NULL,NULL,NULL,NULL,4537197990699318335,1798442217115,3,1798442817115,0,NULL,284,1798442217107,1798442217115,NULL,NULL,NULL,NULL,7,NULL,0,NULL,NULL,60000,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL);
INSERT INTO "heads" VALUES(10,'conformance','dump-8fae47c91556',1577353119232321794,1577353119232321794,1,0,4294967297,NULL,NULL,NULL,'completed',2,NULL,NULL,NULL,NULL,0,'conformance','0','queue-e8c9bf26914c',NULL,NULL,NULL,NULL,NULL,1577353119232321794,NULL,NULL,NULL,0,NULL,120,1798442217118,1798442217123,1798442217123,'completed','74234e98afe7498fb5daf1f36ac2d78acc339464f950703b8c019892f982b90b',NULL,7,NULL,0,NULL,NULL,60000,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL);
INSERT INTO "heads" VALUES(11,'conformance','dump-f9c8ea796f87',975217283183314317,975217283183314317,1,0,4294967297,NULL,NULL,NULL,'failed',2,NULL,NULL,NULL,NULL,0,'conformance','0','queue-e8c9bf26914c',NULL,NULL,NULL,NULL,NULL,975217283183314317,NULL,NULL,NULL,0,NULL,120,1798442217126,1798442217132,1798442217132,'failed','74234e98afe7498fb5daf1f36ac2d78acc339464f950703b8c019892f982b90b',NULL,7,NULL,0,NULL,NULL,60000,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL);
INSERT INTO "heads" VALUES(12,'conformance','dump-e5f5327ab558',2130059372511720129,2130059372511720129,1,0,4294967297,NULL,NULL,NULL,'cancelled',3,NULL,NULL,NULL,NULL,0,'conformance','0','queue-e8c9bf26914c',NULL,NULL,NULL,NULL,NULL,2130059372511720129,1798442217143,2,NULL,0,NULL,190,1798442217135,1798442217145,1798442217145,'cancelled','a723364d1fcd892c771c8d912aed4007e60b5995ed3239220993916027c3b112',NULL,7,NULL,0,NULL,NULL,60000,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL);
INSERT INTO "heads" VALUES(13,'conformance','dump-77db4bcca23e',4922024018749350299,4922024018749350299,1,0,4294967297,NULL,NULL,NULL,'completed',2,NULL,NULL,NULL,NULL,0,'conformance','0','queue-e8c9bf26914c',NULL,NULL,NULL,NULL,NULL,4922024018749350299,NULL,NULL,NULL,0,NULL,120,1798442217148,1798442217155,1798442217155,'completed','74234e98afe7498fb5daf1f36ac2d78acc339464f950703b8c019892f982b90b',NULL,7,NULL,0,NULL,NULL,60000,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL);
INSERT INTO "heads" VALUES(14,'conformance','dump-60747fe06020',5606610020465297844,5606610020465297844,1,0,4294967297,NULL,NULL,NULL,'deleted',2,NULL,NULL,NULL,NULL,0,'conformance','0','queue-e8c9bf26914c',NULL,NULL,NULL,NULL,NULL,5606610020465297844,NULL,NULL,NULL,0,NULL,0,1798442217158,1798442217164,1798442217162,'completed','74234e98afe7498fb5daf1f36ac2d78acc339464f950703b8c019892f982b90b',NULL,7,NULL,0,NULL,NULL,60000,NULL,NULL,NULL,NULL,'a request of a client',NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL);
INSERT INTO "heads" VALUES(15,'conformance','serial~351913585002262036',351913585002262036,351913585002262036,1,0,0,NULL,NULL,NULL,'cancelled',2,NULL,NULL,NULL,NULL,0,'conformance','0','serial',NULL,NULL,NULL,NULL,NULL,351913585002262036,NULL,NULL,NULL,0,NULL,175,1798442217167,1798442217169,1798442217169,'cancelled','4cfd92ec61b574b658c6e2b96f6b26bb57a57ff7a9a94a1d853e54d15e06f8d9',NULL,7,NULL,0,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,7946106819483301093,'',NULL);
INSERT INTO "heads" VALUES(16,'conformance','serial',7946106819483301093,7946106819483301093,1,0,0,NULL,NULL,NULL,'pending',1,NULL,NULL,NULL,NULL,0,'conformance','0','serial',NULL,NULL,NULL,NULL,NULL,7946106819483301093,NULL,NULL,NULL,0,NULL,104,1798442217169,1798442217169,NULL,NULL,NULL,NULL,7,NULL,0,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,'',NULL);
INSERT INTO "heads" VALUES(17,'conformance','dump-4d3ae0401264~3040435375685190536',3040435375685190536,3040435375685190536,1,0,4294967297,NULL,NULL,NULL,'continued',3,NULL,NULL,NULL,NULL,0,'conformance','0','queue-e8c9bf26914c',NULL,NULL,NULL,NULL,NULL,3040435375685190536,NULL,NULL,NULL,0,NULL,414,1798442217173,1798442217182,1798442217182,'continued','9610577e563b6a7eef57fda0cfd7cfb2b92afc8dbc70b8b09b377de9b36d0b23',NULL,7,NULL,0,NULL,NULL,60000,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL);
INSERT INTO "heads" VALUES(18,'conformance','dump-4d3ae0401264~cuwvw4so4ranpgnle3hapzrspon',1422691180091475080,1422691180091475080,1,0,0,NULL,NULL,NULL,'pending',1,NULL,NULL,NULL,NULL,0,'conformance','0','queue-e8c9bf26914c',NULL,NULL,17,3040435375685190536,'kept',3040435375685190536,NULL,NULL,NULL,0,NULL,223,1798442217177,1798442217177,NULL,NULL,NULL,NULL,7,NULL,0,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL);
INSERT INTO "heads" VALUES(19,'conformance','dump-4d3ae0401264',1352763108682860636,3040435375685190536,2,0,4294967297,NULL,NULL,NULL,'pending',1,NULL,NULL,NULL,NULL,0,'conformance','0','queue-e8c9bf26914c',NULL,NULL,NULL,NULL,NULL,3040435375685190536,NULL,NULL,NULL,0,NULL,116,1798442217182,1798442217182,NULL,NULL,NULL,NULL,7,NULL,0,NULL,NULL,60000,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL);
INSERT INTO "heads" VALUES(20,'conformance','dump-ee1f907bee94',426078556615687582,426078556615687582,1,0,4294967298,'b5d39a87eb183dd463203e2f3ffe1eb470ede6f69512d4d7cd81721e4eeac318','owner-3ed39c9478ca',1798442277190,'running',1,NULL,NULL,NULL,NULL,0,'conformance','0','queue-e8c9bf26914c',NULL,NULL,NULL,NULL,NULL,426078556615687582,NULL,NULL,NULL,1,NULL,116,1798442217184,1798442217186,NULL,NULL,NULL,NULL,7,NULL,0,NULL,NULL,60000,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL);
INSERT INTO "heads" VALUES(21,'conformance','dump-8144cf9b8b5a',3788751800979981294,3788751800979981294,1,0,4294967297,'be6928486a3230bf08595b22cd8df02823b4fd0fdc2ada1c1733ebc579ee0e36','owner-9f4a7d5aafdd',1798442277201,'running',2,NULL,NULL,NULL,NULL,0,'conformance','0','queue-e8c9bf26914c',NULL,NULL,NULL,NULL,NULL,3788751800979981294,NULL,NULL,NULL,0,NULL,132,1798442217194,1798442217201,NULL,NULL,NULL,NULL,7,NULL,0,NULL,NULL,60000,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL);
INSERT INTO "heads" VALUES(22,'conformance','dump-2c864c8e37f1',2612323154787151964,2612323154787151964,1,0,4294967297,NULL,NULL,NULL,'parked',2,NULL,2,'[{"id":"timer","timer":{"wake_at":1798442217207,"delay_ms":null}}]',1798442217207,0,'conformance','0','queue-e8c9bf26914c',NULL,NULL,NULL,NULL,NULL,2612323154787151964,NULL,NULL,NULL,0,NULL,215,1798442217203,1798442217207,NULL,NULL,NULL,NULL,7,NULL,0,NULL,NULL,60000,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL);
INSERT INTO "heads" VALUES(23,'conformance','dump-595d34916754',8302717259355045622,8302717259355045622,1,0,4294967297,'31acea2fa4c6eee7e6a1761270bc41d17ff12e1f88eab1fb100c3b30ce40e9c4',NULL,1798442277213,'parked',2,NULL,2,'[{"id":"~budget 8dec13473f2410939e9718525310b19e 5 wait","timer":{"wake_at":null,"delay_ms":null}}]',NULL,0,'conformance','0','queue-e8c9bf26914c',NULL,NULL,NULL,NULL,NULL,8302717259355045622,NULL,NULL,NULL,0,NULL,248,1798442217211,1798442217223,NULL,NULL,NULL,NULL,7,NULL,0,NULL,NULL,60000,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,'[{"id":"8dec13473f2410939e9718525310b19e","unit":"usd","amount":"10","name":"budget-5737ba7838e4","key":"acme","chain":null,"then":"wait"}]');
INSERT INTO "heads" VALUES(24,'dumped','nightly~run-d9a0eff985fd',1841772138653928469,1841772138653928469,1,0,0,NULL,NULL,NULL,'pending',1,NULL,NULL,NULL,NULL,0,'conformance','0','q',NULL,NULL,NULL,NULL,NULL,1841772138653928469,NULL,NULL,NULL,0,NULL,1140,1798442217231,1798442217231,NULL,NULL,NULL,NULL,7,NULL,0,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL);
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
INSERT INTO "inbox" VALUES(5,'message-e9039bf13818',1,'mail','other','{"x":1}',NULL,1798442217094,0,NULL,NULL,'{"x":"Decimal"}',NULL,NULL,NULL,NULL);
INSERT INTO "inbox" VALUES(8,'message-98760f3a6aee',1,'mail',NULL,'{"text":"é\\u0000"}',NULL,1798442217105,1,3,1798442217105,NULL,NULL,NULL,NULL,NULL);
INSERT INTO "inbox" VALUES(19,'message-e52fa1d73ba5',1,'mail',NULL,'null',NULL,1798442217180,0,NULL,NULL,NULL,NULL,NULL,NULL,NULL);
CREATE TABLE lane_changes (
    id       INTEGER PRIMARY KEY,
    place    TEXT NOT NULL,
    "group"  TEXT NOT NULL,
    priority INTEGER NOT NULL, -- the highest of the executions that it may concern
    freed_at INTEGER -- when a slot became free, or a limit changed
);
INSERT INTO "lane_changes" VALUES(1,'conformance/queue-942ef22132f7','globex',0,NULL);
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
INSERT INTO "lanes" VALUES('conformance/queue-942ef22132f7','acme','7 1 2 conformance@0','conformance@0',7,0,1,1,NULL,1,0);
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
INSERT INTO "leader_leases" VALUES('dumped','somebody',1,1798442218255,NULL,1000);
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
INSERT INTO "limits" VALUES(1,'conformance','queue-942ef22132f7','*',NULL,0,NULL,NULL,NULL,1798442217042);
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
INSERT INTO "nodes" VALUES('timers.old','timers','0.1.0','["redrives"]',1798442217256);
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
INSERT INTO "outbox" VALUES(1,1,'loom.notify-resume.v1','conformance/dump-1aed9091b01f','{"namespace":"conformance","execution":"dump-1aed9091b01f","incarnation":"5846050909906400829","queue":"queue-e8c9bf26914c","workflow":"conformance","reason":"started","sequence":1}',NULL,1798442217034,0,NULL);
INSERT INTO "outbox" VALUES(2,3,'loom.notify-resume.v1','conformance/lanes-79aea03c59dc','{"namespace":"conformance","execution":"lanes-79aea03c59dc","incarnation":"7573900344966283485","queue":"queue-942ef22132f7","workflow":"conformance","reason":"started","sequence":1}',NULL,1798442217044,0,NULL);
INSERT INTO "outbox" VALUES(3,4,'loom.notify-resume.v1','conformance/lanes-098b8949ce9b','{"namespace":"conformance","execution":"lanes-098b8949ce9b","incarnation":"9086619076444478738","queue":"queue-942ef22132f7","workflow":"conformance","reason":"started","sequence":1}',NULL,1798442217057,0,NULL);
INSERT INTO "outbox" VALUES(4,5,'loom.notify-resume.v1','conformance/dump-3a0475055565','{"namespace":"conformance","execution":"dump-3a0475055565","incarnation":"7922745784454687629","queue":"queue-e8c9bf26914c","workflow":"conformance","reason":"started","sequence":1}',NULL,1798442217060,0,NULL);
INSERT INTO "outbox" VALUES(5,6,'loom.notify-resume.v1','conformance/dump-3a0475055565~cn4n52ml5b376je435w7a2tqqz3','{"namespace":"conformance","execution":"dump-3a0475055565~cn4n52ml5b376je435w7a2tqqz3","incarnation":"4183230663845951663","queue":"queue-e8c9bf26914c","workflow":"conformance","reason":"started","sequence":1}',NULL,1798442217074,0,NULL);
INSERT INTO "outbox" VALUES(6,7,'loom.notify-resume.v1','conformance/dump-3a0475055565~cmpmyxx5w7aky2cmcczh53b5jsz','{"namespace":"conformance","execution":"dump-3a0475055565~cmpmyxx5w7aky2cmcczh53b5jsz","incarnation":"6790592021632211617","queue":"queue-e8c9bf26914c","workflow":"conformance","reason":"started","sequence":1}',NULL,1798442217078,0,NULL);
INSERT INTO "outbox" VALUES(7,6,'loom.child-done.v1','conformance/dump-3a0475055565','{"namespace":"conformance","parent":"dump-3a0475055565","parent_incarnation":"7922745784454687629","child_key":"done","child":"dump-3a0475055565~cn4n52ml5b376je435w7a2tqqz3","child_incarnation":"4183230663845951663","status":"completed","sequence":2}',NULL,1798442217087,0,NULL);
INSERT INTO "outbox" VALUES(8,5,'loom.execution-parked.v1','conformance/dump-3a0475055565','{"namespace":"conformance","execution":"dump-3a0475055565","incarnation":"7922745784454687629","park_seq":5,"wait_kinds":["child","message"]}',NULL,1798442217090,0,NULL);
INSERT INTO "outbox" VALUES(9,8,'loom.notify-resume.v1','conformance/dump-f4181cb906f8','{"namespace":"conformance","execution":"dump-f4181cb906f8","incarnation":"4436731048959331602","queue":"queue-e8c9bf26914c","workflow":"conformance","reason":"started","sequence":1}',NULL,1798442217097,0,NULL);
INSERT INTO "outbox" VALUES(10,8,'loom.execution-parked.v1','conformance/dump-f4181cb906f8','{"namespace":"conformance","execution":"dump-f4181cb906f8","incarnation":"4436731048959331602","park_seq":2,"wait_kinds":["message"]}',NULL,1798442217102,0,NULL);
INSERT INTO "outbox" VALUES(11,8,'loom.notify-resume.v1','conformance/dump-f4181cb906f8','{"namespace":"conformance","execution":"dump-f4181cb906f8","incarnation":"4436731048959331602","queue":"queue-e8c9bf26914c","workflow":"conformance","reason":"send","sequence":4}',NULL,1798442217105,0,NULL);
INSERT INTO "outbox" VALUES(12,9,'loom.notify-resume.v1','conformance/dump-b2f7cd824c3e','{"namespace":"conformance","execution":"dump-b2f7cd824c3e","incarnation":"4537197990699318335","queue":"queue-e8c9bf26914c","workflow":"conformance","reason":"started","sequence":1}',NULL,1798442217107,0,NULL);
INSERT INTO "outbox" VALUES(13,9,'loom.execution-parked.v1','conformance/dump-b2f7cd824c3e','{"namespace":"conformance","execution":"dump-b2f7cd824c3e","incarnation":"4537197990699318335","park_seq":2,"wait_kinds":["timer"]}',NULL,1798442217112,0,NULL);
INSERT INTO "outbox" VALUES(14,9,'loom.execution-parked.v1','conformance/dump-b2f7cd824c3e','{"namespace":"conformance","execution":"dump-b2f7cd824c3e","incarnation":"4537197990699318335","park_seq":2,"wait_kinds":[]}',NULL,1798442217115,0,NULL);
INSERT INTO "outbox" VALUES(15,9,'loom.notify-resume.v1','conformance/dump-b2f7cd824c3e','{"namespace":"conformance","execution":"dump-b2f7cd824c3e","incarnation":"4537197990699318335","queue":"queue-e8c9bf26914c","workflow":"conformance","reason":"cancel","sequence":4}',NULL,1798442217115,0,NULL);
INSERT INTO "outbox" VALUES(16,10,'loom.notify-resume.v1','conformance/dump-8fae47c91556','{"namespace":"conformance","execution":"dump-8fae47c91556","incarnation":"1577353119232321794","queue":"queue-e8c9bf26914c","workflow":"conformance","reason":"started","sequence":1}',NULL,1798442217118,0,NULL);
INSERT INTO "outbox" VALUES(17,11,'loom.notify-resume.v1','conformance/dump-f9c8ea796f87','{"namespace":"conformance","execution":"dump-f9c8ea796f87","incarnation":"975217283183314317","queue":"queue-e8c9bf26914c","workflow":"conformance","reason":"started","sequence":1}',NULL,1798442217126,0,NULL);
INSERT INTO "outbox" VALUES(18,12,'loom.notify-resume.v1','conformance/dump-e5f5327ab558','{"namespace":"conformance","execution":"dump-e5f5327ab558","incarnation":"2130059372511720129","queue":"queue-e8c9bf26914c","workflow":"conformance","reason":"started","sequence":1}',NULL,1798442217135,0,NULL);
INSERT INTO "outbox" VALUES(19,12,'loom.notify-resume.v1','conformance/dump-e5f5327ab558','{"namespace":"conformance","execution":"dump-e5f5327ab558","incarnation":"2130059372511720129","queue":null,"workflow":"conformance","reason":"cancel","sequence":2}',NULL,1798442217143,0,NULL);
INSERT INTO "outbox" VALUES(20,13,'loom.notify-resume.v1','conformance/dump-77db4bcca23e','{"namespace":"conformance","execution":"dump-77db4bcca23e","incarnation":"4922024018749350299","queue":"queue-e8c9bf26914c","workflow":"conformance","reason":"started","sequence":1}',NULL,1798442217148,0,NULL);
INSERT INTO "outbox" VALUES(21,14,'loom.notify-resume.v1','conformance/dump-60747fe06020','{"namespace":"conformance","execution":"dump-60747fe06020","incarnation":"5606610020465297844","queue":"queue-e8c9bf26914c","workflow":"conformance","reason":"started","sequence":1}',NULL,1798442217158,0,NULL);
INSERT INTO "outbox" VALUES(22,15,'loom.notify-resume.v1','conformance/serial','{"namespace":"conformance","execution":"serial","incarnation":"351913585002262036","queue":"serial","workflow":"conformance","reason":"started","sequence":1}',NULL,1798442217167,0,NULL);
INSERT INTO "outbox" VALUES(23,16,'loom.notify-resume.v1','conformance/serial','{"namespace":"conformance","execution":"serial","incarnation":"7946106819483301093","queue":"serial","workflow":"conformance","reason":"started","sequence":1}',NULL,1798442217169,0,NULL);
INSERT INTO "outbox" VALUES(24,17,'loom.notify-resume.v1','conformance/dump-4d3ae0401264','{"namespace":"conformance","execution":"dump-4d3ae0401264","incarnation":"3040435375685190536","queue":"queue-e8c9bf26914c","workflow":"conformance","reason":"started","sequence":1}',NULL,1798442217173,0,NULL);
INSERT INTO "outbox" VALUES(25,18,'loom.notify-resume.v1','conformance/dump-4d3ae0401264~cuwvw4so4ranpgnle3hapzrspon','{"namespace":"conformance","execution":"dump-4d3ae0401264~cuwvw4so4ranpgnle3hapzrspon","incarnation":"1422691180091475080","queue":"queue-e8c9bf26914c","workflow":"conformance","reason":"started","sequence":1}',NULL,1798442217177,0,NULL);
INSERT INTO "outbox" VALUES(26,17,'loom.notify-resume.v1','conformance/dump-4d3ae0401264','{"namespace":"conformance","execution":"dump-4d3ae0401264","incarnation":"3040435375685190536","queue":null,"workflow":"conformance","reason":"send","sequence":2}',NULL,1798442217180,0,NULL);
INSERT INTO "outbox" VALUES(27,19,'loom.notify-resume.v1','conformance/dump-4d3ae0401264','{"namespace":"conformance","execution":"dump-4d3ae0401264","incarnation":"1352763108682860636","queue":"queue-e8c9bf26914c","workflow":"conformance","reason":"continued","sequence":1}',NULL,1798442217182,0,NULL);
INSERT INTO "outbox" VALUES(28,20,'loom.notify-resume.v1','conformance/dump-ee1f907bee94','{"namespace":"conformance","execution":"dump-ee1f907bee94","incarnation":"426078556615687582","queue":"queue-e8c9bf26914c","workflow":"conformance","reason":"started","sequence":1}',NULL,1798442217184,0,NULL);
INSERT INTO "outbox" VALUES(29,20,'loom.notify-resume.v1','conformance/dump-ee1f907bee94','{"namespace":"conformance","execution":"dump-ee1f907bee94","incarnation":"426078556615687582","queue":"queue-e8c9bf26914c","workflow":"conformance","reason":"released","sequence":1}',NULL,1798442217188,0,NULL);
INSERT INTO "outbox" VALUES(30,21,'loom.notify-resume.v1','conformance/dump-8144cf9b8b5a','{"namespace":"conformance","execution":"dump-8144cf9b8b5a","incarnation":"3788751800979981294","queue":"queue-e8c9bf26914c","workflow":"conformance","reason":"started","sequence":1}',NULL,1798442217194,0,NULL);
INSERT INTO "outbox" VALUES(31,22,'loom.notify-resume.v1','conformance/dump-2c864c8e37f1','{"namespace":"conformance","execution":"dump-2c864c8e37f1","incarnation":"2612323154787151964","queue":"queue-e8c9bf26914c","workflow":"conformance","reason":"started","sequence":1}',NULL,1798442217203,0,NULL);
INSERT INTO "outbox" VALUES(32,22,'loom.execution-parked.v1','conformance/dump-2c864c8e37f1','{"namespace":"conformance","execution":"dump-2c864c8e37f1","incarnation":"2612323154787151964","park_seq":2,"wait_kinds":["timer"]}',NULL,1798442217207,0,NULL);
INSERT INTO "outbox" VALUES(33,23,'loom.notify-resume.v1','conformance/dump-595d34916754','{"namespace":"conformance","execution":"dump-595d34916754","incarnation":"8302717259355045622","queue":"queue-e8c9bf26914c","workflow":"conformance","reason":"started","sequence":1}',NULL,1798442217211,0,NULL);
INSERT INTO "outbox" VALUES(34,23,'loom.execution-parked.v1','conformance/dump-595d34916754','{"namespace":"conformance","execution":"dump-595d34916754","incarnation":"8302717259355045622","park_seq":2,"wait_kinds":["timer"]}',NULL,1798442217223,0,NULL);
INSERT INTO "outbox" VALUES(35,0,'loom.execution-parked.v1','dumped/nightly~schedule','{"namespace":"dumped","execution":"nightly~schedule","incarnation":"0","park_seq":0,"wait_kinds":["schedule"]}',NULL,1798442217228,0,NULL);
INSERT INTO "outbox" VALUES(36,24,'loom.notify-resume.v1','dumped/nightly~run-d9a0eff985fd','{"namespace":"dumped","execution":"nightly~run-d9a0eff985fd","incarnation":"1841772138653928469","queue":"q","workflow":"conformance","reason":"started","sequence":1}',NULL,1798442217231,0,NULL);
INSERT INTO "outbox" VALUES(37,22,'loom.execution-parked.v1','conformance/dump-2c864c8e37f1','{"namespace":"conformance","execution":"dump-2c864c8e37f1","incarnation":"2612323154787151964","park_seq":2,"wait_kinds":["timer"]}',NULL,1798442217243,0,NULL);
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
INSERT INTO "polls" VALUES('conformance','queue-942ef22132f7','conformance@0','owner-0fb43ab92f67',1798442217056,NULL,NULL);
INSERT INTO "polls" VALUES('dumped','q','conformance@0','worker',1798442217193,NULL,NULL);
CREATE TABLE queues (
    namespace TEXT    NOT NULL,
    name      TEXT    NOT NULL,
    paused    INTEGER NOT NULL DEFAULT 0, paused_at INTEGER, paused_by TEXT, turn INTEGER NOT NULL DEFAULT 0, last_turn INTEGER NOT NULL DEFAULT 0,
    PRIMARY KEY (namespace, name)
) STRICT, WITHOUT ROWID;
INSERT INTO "queues" VALUES('conformance','queue-942ef22132f7',1,1798442217059,NULL,0,1);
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
INSERT INTO "rates" VALUES('conformance','rate-2255684026a7','',1798442217210000,1000000000000000,0,1798442217210,2798442240000,'{}',0);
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
INSERT INTO "refusals" VALUES(20,4294967297,'events','stale',4294967298,1,1798442217192,1798442217192);
CREATE TABLE repairs (
    repair     INTEGER PRIMARY KEY,
    head       INTEGER NOT NULL,
    at         INTEGER NOT NULL,
    actor      TEXT,
    findings   TEXT    NOT NULL, -- JSON
    old_values TEXT, -- JSON; null for an acceptance
    reason     TEXT  -- of an acceptance
) STRICT;
INSERT INTO "repairs" VALUES(1,22,1798442217243,NULL,'["head-behind: wake_at is 1 in the head, but 1798442217207 by the log"]','{"head":{"wake_at":1},"edges":[]}',NULL);
CREATE TABLE reports (
    number INTEGER PRIMARY KEY AUTOINCREMENT,
    head   INTEGER NOT NULL,
    step   TEXT    NOT NULL,
    start  INTEGER NOT NULL, -- the place of the first value among those of the step
    "values" TEXT  NOT NULL, -- a JSON array
    fence  INTEGER NOT NULL -- the token of the writer
, reported_at INTEGER) STRICT;
INSERT INTO "reports" VALUES(1,5,'answer',0,'["The","cat"]',4294967297,1798442217072);
CREATE TABLE reservations (
    namespace   TEXT NOT NULL,
    budget_id   TEXT NOT NULL,
    incarnation INTEGER NOT NULL,
    token       INTEGER NOT NULL,
    reservation INTEGER NOT NULL,
    amount      TEXT NOT NULL,
    PRIMARY KEY (incarnation, token, reservation, budget_id)
) STRICT;
INSERT INTO "reservations" VALUES('conformance','8dec13473f2410939e9718525310b19e',8302717259355045622,4294967297,0,'7.5');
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
INSERT INTO "schedules" VALUES('dumped','nightly',4530058058308455825,3,'0 3 * * *','Europe/Berlin',NULL,0,'skip','latest','{"workflow":"conformance","queue":"q","recreate":false}',1798442217228,NULL,1,'so that it stays as it is',NULL,NULL,NULL,1798442217233,NULL,1,'nightly~run-d9a0eff985fd',0,NULL,0,NULL,NULL,NULL,NULL,0,NULL,NULL,'null',NULL,NULL,NULL,NULL);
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
INSERT INTO "seen_keys" VALUES('conformance','serial','call first',351913585002262036,'ee372e06c32c0af7a66b5aa436711fc1c8eb383035e553a7a907f32c37ffe062','{"execution":{"namespace":"conformance","execution_id":"serial","incarnation":"351913585002262036"},"chain":"351913585002262036","token":"0","status":"pending","created":true}',1798442217167);
INSERT INTO "seen_keys" VALUES('conformance','serial','chain 351913585002262036',351913585002262036,NULL,NULL,1798442217169);
INSERT INTO "seen_keys" VALUES('conformance','serial','call replacement',7946106819483301093,'ee372e06c32c0af7a66b5aa436711fc1c8eb383035e553a7a907f32c37ffe062','{"execution":{"namespace":"conformance","execution_id":"serial","incarnation":"7946106819483301093"},"chain":"7946106819483301093","token":"0","status":"pending","created":true}',1798442217169);
CREATE TABLE store (
    only     INTEGER PRIMARY KEY CHECK (only = 1),
    epoch    INTEGER NOT NULL,
    features TEXT    NOT NULL -- a JSON array of names
) STRICT;
INSERT INTO "store" VALUES(1,1,'["flow-control","redrives","replay-2","replay-3","replay-4","replay-5","replay-6","replay-7","schedules","workflow-policies"]');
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
INSERT INTO "tallies" VALUES(60000,'','',1798442160000,'cancelled',0,2,0);
INSERT INTO "tallies" VALUES(60000,'','',1798442160000,'completed',0,4,29);
INSERT INTO "tallies" VALUES(60000,'','',1798442160000,'failed',0,1,0);
INSERT INTO "tallies" VALUES(60000,'','',1798442160000,'started',0,23,0);
INSERT INTO "tallies" VALUES(60000,'','',1798442160000,'waiting',0,10,0);
INSERT INTO "tallies" VALUES(60000,'conformance','',1798442160000,'cancelled',0,2,0);
INSERT INTO "tallies" VALUES(60000,'conformance','',1798442160000,'completed',0,4,29);
INSERT INTO "tallies" VALUES(60000,'conformance','',1798442160000,'failed',0,1,0);
INSERT INTO "tallies" VALUES(60000,'conformance','',1798442160000,'started',0,22,0);
INSERT INTO "tallies" VALUES(60000,'conformance','',1798442160000,'waiting',0,9,0);
INSERT INTO "tallies" VALUES(60000,'conformance','conformance',1798442160000,'cancelled',0,2,0);
INSERT INTO "tallies" VALUES(60000,'conformance','conformance',1798442160000,'completed',4,1,4);
INSERT INTO "tallies" VALUES(60000,'conformance','conformance',1798442160000,'completed',5,1,5);
INSERT INTO "tallies" VALUES(60000,'conformance','conformance',1798442160000,'completed',7,1,7);
INSERT INTO "tallies" VALUES(60000,'conformance','conformance',1798442160000,'completed',10,1,13);
INSERT INTO "tallies" VALUES(60000,'conformance','conformance',1798442160000,'failed',0,1,0);
INSERT INTO "tallies" VALUES(60000,'conformance','conformance',1798442160000,'started',0,22,0);
INSERT INTO "tallies" VALUES(60000,'dumped','',1798442160000,'started',0,1,0);
INSERT INTO "tallies" VALUES(60000,'dumped','',1798442160000,'waiting',0,1,0);
INSERT INTO "tallies" VALUES(60000,'dumped','conformance',1798442160000,'started',0,1,0);
INSERT INTO "tallies" VALUES(1800000,'','',1798441200000,'cancelled',0,2,0);
INSERT INTO "tallies" VALUES(1800000,'','',1798441200000,'completed',0,4,29);
INSERT INTO "tallies" VALUES(1800000,'','',1798441200000,'failed',0,1,0);
INSERT INTO "tallies" VALUES(1800000,'','',1798441200000,'started',0,23,0);
INSERT INTO "tallies" VALUES(1800000,'','',1798441200000,'waiting',0,10,0);
INSERT INTO "tallies" VALUES(1800000,'conformance','',1798441200000,'cancelled',0,2,0);
INSERT INTO "tallies" VALUES(1800000,'conformance','',1798441200000,'completed',0,4,29);
INSERT INTO "tallies" VALUES(1800000,'conformance','',1798441200000,'failed',0,1,0);
INSERT INTO "tallies" VALUES(1800000,'conformance','',1798441200000,'started',0,22,0);
INSERT INTO "tallies" VALUES(1800000,'conformance','',1798441200000,'waiting',0,9,0);
INSERT INTO "tallies" VALUES(1800000,'conformance','conformance',1798441200000,'cancelled',0,2,0);
INSERT INTO "tallies" VALUES(1800000,'conformance','conformance',1798441200000,'completed',4,1,4);
INSERT INTO "tallies" VALUES(1800000,'conformance','conformance',1798441200000,'completed',5,1,5);
INSERT INTO "tallies" VALUES(1800000,'conformance','conformance',1798441200000,'completed',7,1,7);
INSERT INTO "tallies" VALUES(1800000,'conformance','conformance',1798441200000,'completed',10,1,13);
INSERT INTO "tallies" VALUES(1800000,'conformance','conformance',1798441200000,'failed',0,1,0);
INSERT INTO "tallies" VALUES(1800000,'conformance','conformance',1798441200000,'started',0,22,0);
INSERT INTO "tallies" VALUES(1800000,'dumped','',1798441200000,'started',0,1,0);
INSERT INTO "tallies" VALUES(1800000,'dumped','',1798441200000,'waiting',0,1,0);
INSERT INTO "tallies" VALUES(1800000,'dumped','conformance',1798441200000,'started',0,1,0);
CREATE TABLE tally_cursor (
    one           INTEGER PRIMARY KEY CHECK (one = 1),
    counted_until INTEGER NOT NULL,
    backlogs      TEXT   NOT NULL, -- JSON: by namespace, at that time
    round         TEXT   NOT NULL -- the id of the round that wrote this row
) STRICT;
INSERT INTO "tally_cursor" VALUES(1,1798442217252,'{"conformance": 9, "dumped": 1, "": 10}','314fc1ade5549f60');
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
INSERT INTO "troubles" VALUES(11,975217283183314317,0,'conformance','f05de1efbe7cca16','conformance','failed',1798442217132,0,'{"error": "failed", "message": "", "place": "", "source": "", "through": []}');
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
INSERT INTO "versions" VALUES('conformance','queue-942ef22132f7','conformance','0',1798442217056);
INSERT INTO "versions" VALUES('dumped','q','conformance','0',1798442217193);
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
DELETE FROM "sqlite_sequence";
INSERT INTO "sqlite_sequence" VALUES('outbox',37);
INSERT INTO "sqlite_sequence" VALUES('reports',1);
INSERT INTO "sqlite_sequence" VALUES('approvals',1);
COMMIT;
PRAGMA user_version = 23;
