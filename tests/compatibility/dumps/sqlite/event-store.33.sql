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
INSERT INTO "approvals" VALUES(1,21,'conformance','dump-2dca11a01859',5686901034302463370,5686901034302463370,'conformance','refund','null','{}','[]',NULL,'open',1798674936984,NULL,NULL,NULL,NULL,NULL);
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
INSERT INTO "audits" VALUES(1,1,3781030416161030486,1,1,'13ca3425d4625a8d302bfc25d1bbdbecf75ee0c4fb8a0cdf65adebeeffa8ff2e','{"port_version":16,"fold":{"last_seq":1},"digest":"13ca3425d4625a8d302bfc25d1bbdbecf75ee0c4fb8a0cdf65adebeeffa8ff2e","size":116,"workflow":"conformance"}',NULL,NULL,NULL);
INSERT INTO "audits" VALUES(2,1,819404106153507123,1,1,'5f0f78d5320bb63695d46384d0ada6084adb073057934b0f49ff4ec34b05910c','{"port_version":16,"fold":{"last_seq":1},"digest":"5f0f78d5320bb63695d46384d0ada6084adb073057934b0f49ff4ec34b05910c","size":100,"workflow":"conformance"}',NULL,NULL,NULL);
INSERT INTO "audits" VALUES(22,1,1339832475728270594,1,2,'30fb687598b1503ca9f005e3b32cf079f78795b3a4b6a8a83d72d2ccc12829f3','{"port_version":16,"fold":{"status":"parked","last_seq":2,"park_seq":2,"greatest_fence":"4294967297"},"digest":"30fb687598b1503ca9f005e3b32cf079f78795b3a4b6a8a83d72d2ccc12829f3","size":215,"has_begun":true,"workflow":"conformance"}','[{"id":"timer","timer":{"wake_at":1798674936983,"delay_ms":null}}]',NULL,NULL);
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
INSERT INTO "budget_waits" VALUES('conformance','5c0ad202878c0354ee15a490c4148841',8793250350273070480,0,2,5.0,1798674937010);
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
INSERT INTO "budgets" VALUES('conformance','5c0ad202878c0354ee15a490c4148841','budget-92cd8d7460fb','acme','usd',NULL,'10',NULL,'7.5',2.5,0,NULL,NULL);
CREATE TABLE clock (only INTEGER PRIMARY KEY CHECK (only = 1), seen_at INTEGER NOT NULL);
INSERT INTO "clock" VALUES(1,1798674937066);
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
INSERT INTO "edges" VALUES(1,5,4306548750033457051,'done','conformance','dump-71cfc0108b50~cbpe5rrpa7fh5rwyjgjs5fwd63w',9113119798986412368,'completed','{"paid":3}','cancel','chain',0,NULL,'conformance@0','74234e98afe7498fb5daf1f36ac2d78acc339464f950703b8c019892f982b90b',0,0,NULL,0,NULL);
INSERT INTO "edges" VALUES(2,5,4306548750033457051,'open','conformance','dump-71cfc0108b50~cb5urmsacwfnhshyizeejnibbpf',2949961249375991444,'open',NULL,'cancel','chain',0,NULL,'conformance@0','74234e98afe7498fb5daf1f36ac2d78acc339464f950703b8c019892f982b90b',0,0,NULL,0,NULL);
INSERT INTO "edges" VALUES(3,19,7202418126047216262,'kept','conformance','dump-274658c4b287~c3ex4iwd7sclqz232pn62rh5imk',8935560049382401829,'open',NULL,'cancel','chain',0,NULL,'conformance@0','74234e98afe7498fb5daf1f36ac2d78acc339464f950703b8c019892f982b90b',0,0,NULL,0,NULL);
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
INSERT INTO "events" VALUES(1,1,'EXECUTION_STARTED','{"workflow":"conformance","code_version":"0","queue":"queue-042686015fd4","input":null,"parent":null,"cancel":false}',NULL,0,1,NULL,NULL,'key-1ad9d6f13e82','62e5fe96abd0aa3096b89315c2efc5b0715dfe094671b600b948fb8fefac62b1',NULL,1798674936747,NULL);
INSERT INTO "events" VALUES(2,1,'EXECUTION_STARTED','{"workflow":"conformance","code_version":"0","queue":null,"input":null,"parent":null,"cancel":false}',NULL,0,1,NULL,NULL,'key-dc0cc0589cc0','9a46d1cccfe46dc12c29b93f4c1d4d6bf2368b9705e9109259ec0cf915efb3d7',NULL,1798674936753,NULL);
INSERT INTO "events" VALUES(3,1,'EXECUTION_STARTED','{"workflow":"conformance","code_version":"0","queue":"queue-621d915ee182","input":null,"parent":null,"cancel":false}',NULL,0,1,NULL,NULL,'key-566691d55a3e','15137cc9191f32e4bf484343f86cb4fe3cca31b49067930134c267c911ad7c85',NULL,1798674936763,NULL);
INSERT INTO "events" VALUES(4,1,'EXECUTION_STARTED','{"workflow":"conformance","code_version":"0","queue":"queue-621d915ee182","input":null,"parent":null,"cancel":false}',NULL,0,1,NULL,NULL,'key-e83e27a04135','2ccf324d1d491eb5ba79e8ce9e88e9872b0b64a337bcddfc6e85442b6ca6e833',NULL,1798674936775,NULL);
INSERT INTO "events" VALUES(5,1,'EXECUTION_STARTED','{"workflow":"conformance","code_version":"0","queue":"queue-042686015fd4","input":null,"parent":null,"cancel":false}',NULL,0,1,NULL,NULL,'key-4463c0a99ada','fdf3251152356bb224af70fd312b4ddfb6d487c47e1d21b2599e37a4a5ee6378',NULL,1798674936780,NULL);
INSERT INTO "events" VALUES(5,2,'loaded','{"loom.value":"8dd8c429f56aeaccae1c540f78a366e07f80c0a73bb128291b6bca3ba349abc9","bytes":7}',NULL,4294967297,0,NULL,NULL,'key-8cf0da648719','bdec62dd3a0262acf2caff8e9ad5b7d6b49fc062a96fec67dff6ab1fdded8479',NULL,1798674936796,NULL);
INSERT INTO "events" VALUES(5,3,'CHILD_STARTED','{"key":"done","child":{"namespace":"conformance","execution_id":"dump-71cfc0108b50~cbpe5rrpa7fh5rwyjgjs5fwd63w","incarnation":"9113119798986412368"},"workflow":"conformance","attached":false}',NULL,4294967297,1,NULL,NULL,'key-4f38d4766ef5','3cbb59a7829d78232d3552ad3c8840dd087c47f2d2c3ba8caa5d98ffb9b4fbdb',NULL,1798674936801,NULL);
INSERT INTO "events" VALUES(5,4,'CHILD_STARTED','{"key":"open","child":{"namespace":"conformance","execution_id":"dump-71cfc0108b50~cb5urmsacwfnhshyizeejnibbpf","incarnation":"2949961249375991444"},"workflow":"conformance","attached":false}',NULL,4294967297,1,NULL,NULL,'key-5cf636a68de3','025ce50a61cb2b97efd3f0d4c2edce7fccbfc7ece3bd2a3006aac2736fa7a455',NULL,1798674936807,NULL);
INSERT INTO "events" VALUES(5,5,'EXECUTION_SUSPENDED','{"waits":[{"id":"open","child":{"key":"open"}},{"id":"mail","message":{"name":"mail","key":"k"}}],"seen_cancel_seq":null}',NULL,4294967297,1,NULL,NULL,'key-fa7c319c56b0','abc15ac2529ebb16eb09dd8e65afffb20fa95c45635e40b6c0159d39f509f040',NULL,1798674936822,NULL);
INSERT INTO "events" VALUES(6,1,'EXECUTION_STARTED','{"workflow":"conformance","code_version":"0","queue":"queue-042686015fd4","input":null,"parent":{"namespace":"conformance","execution_id":"dump-71cfc0108b50","incarnation":"4306548750033457051","key":"done"},"cancel":false}',NULL,0,1,NULL,NULL,NULL,NULL,NULL,1798674936801,NULL);
INSERT INTO "events" VALUES(6,2,'EXECUTION_COMPLETED','{"paid":3}',NULL,4294967297,1,NULL,NULL,'key-b0ebe337b7a6','bac83039efd7de0f8564377439dde6705cbb8602617fa3ad2495c47f043063bc',NULL,1798674936819,NULL);
INSERT INTO "events" VALUES(7,1,'EXECUTION_STARTED','{"workflow":"conformance","code_version":"0","queue":"queue-042686015fd4","input":null,"parent":{"namespace":"conformance","execution_id":"dump-71cfc0108b50","incarnation":"4306548750033457051","key":"open"},"cancel":false}',NULL,0,1,NULL,NULL,NULL,NULL,NULL,1798674936807,NULL);
INSERT INTO "events" VALUES(8,1,'EXECUTION_STARTED','{"workflow":"conformance","code_version":"0","queue":"queue-042686015fd4","input":null,"parent":null,"cancel":false}',NULL,0,1,NULL,NULL,'key-459e64108fbd','a7fb78421e23a2d4632d54d1a98111b3051af7f1b1f0394bf22d7cc4e0234064',NULL,1798674936831,NULL);
INSERT INTO "events" VALUES(8,2,'EXECUTION_SUSPENDED','{"waits":[{"id":"mail","message":{"name":"mail","key":null}}],"seen_cancel_seq":null}',NULL,4294967297,1,NULL,NULL,'key-5767297e24fe','d110712e1d893a0c2d4ec70b768d8a4983782205852ce9bb4be165be141d199a',NULL,1798674936839,NULL);
INSERT INTO "events" VALUES(8,3,'MESSAGE_CONSUMED','{"message_id":"message-9196a8ceb016","name":"mail","key":null,"payload":{"text":"é\\u0000"},"wait":"mail"}',NULL,4294967298,1,NULL,NULL,NULL,NULL,NULL,1798674936843,NULL);
INSERT INTO "events" VALUES(8,4,'EXECUTION_RESUMED','{"wait":"mail","keys":null,"by":"send"}',NULL,4294967298,1,NULL,2,NULL,NULL,NULL,1798674936843,NULL);
INSERT INTO "events" VALUES(9,1,'EXECUTION_STARTED','{"workflow":"conformance","code_version":"0","queue":"queue-042686015fd4","input":null,"parent":null,"cancel":false}',NULL,0,1,NULL,NULL,'key-d7c3338e0998','63d8a6efc20665ce36674230a5cfb817e2b7fd2c9cbe7edfeb87be730211daa4',NULL,1798674936845,NULL);
INSERT INTO "events" VALUES(9,2,'EXECUTION_SUSPENDED','{"waits":[{"id":"timer","timer":{"wake_at":1798678536854,"delay_ms":null}}],"seen_cancel_seq":null}',NULL,4294967297,1,NULL,NULL,'key-b6e12701a300','702e8916010d98995c1bce0fd3e7ab4508027470b6f602a97038ac892dd00128',NULL,1798674936854,NULL);
INSERT INTO "events" VALUES(9,3,'EXECUTION_CANCEL_REQUESTED','{"by":"request","reason":null}',NULL,4294967297,1,NULL,NULL,NULL,NULL,NULL,1798674936859,NULL);
INSERT INTO "events" VALUES(9,4,'EXECUTION_RESUMED','{"wait":null,"keys":null,"by":"cancel"}',NULL,4294967298,1,NULL,2,NULL,NULL,NULL,1798674936859,NULL);
INSERT INTO "events" VALUES(10,1,'EXECUTION_STARTED','{"workflow":"conformance","code_version":"0","queue":"queue-042686015fd4","input":null,"parent":null,"cancel":false}',NULL,0,1,NULL,NULL,'key-8ecb58f5fb3a','6a5169fb4ca72f3744c71dcf480a17c5381144a1551b70f7833864f56a614d5f',NULL,1798674936863,NULL);
INSERT INTO "events" VALUES(10,2,'EXECUTION_COMPLETED','null',NULL,4294967297,1,NULL,NULL,'key-167f6d1205d5','0d6ffad2ef97154956cca537a2a1ca92921ba08e271fde76f8cf4fd3eda16f26',NULL,1798674936871,NULL);
INSERT INTO "events" VALUES(11,1,'EXECUTION_STARTED','{"workflow":"conformance","code_version":"0","queue":"queue-042686015fd4","input":null,"parent":null,"cancel":false}',NULL,0,1,NULL,NULL,'key-e611b067e557','fb47ab9e90a32e12f3c5ba56060b79e9c624378aeec86a978b843a3b6bf297f3',NULL,1798674936873,NULL);
INSERT INTO "events" VALUES(11,2,'EXECUTION_FAILED','null',NULL,4294967297,1,NULL,NULL,'key-c55757077fd6','48ceab7e6c259d953992f12d4df70c57a37fa924c468a3d0ca8f6cca622fbf29',NULL,1798674936883,NULL);
INSERT INTO "events" VALUES(12,1,'EXECUTION_STARTED','{"workflow":"conformance","code_version":"0","queue":"queue-042686015fd4","input":null,"parent":null,"cancel":false}',NULL,0,1,NULL,NULL,'key-ba2493da4ecf','9405ddd442b0adb443db5cee426cd38bfb1065ab780bd7689aabdde9275c7398',NULL,1798674936886,NULL);
INSERT INTO "events" VALUES(12,2,'EXECUTION_CANCEL_REQUESTED','{"by":"request","reason":null}',NULL,4294967297,1,NULL,NULL,NULL,NULL,NULL,1798674936895,NULL);
INSERT INTO "events" VALUES(12,3,'EXECUTION_CANCELLED','{"by":"request","reason":null,"detail":null}',NULL,4294967297,1,NULL,NULL,'key-ea39a0a49e63','94838be411cbb7f809fb4f0cf15e8d82f6663eab91f965201e9490f6db0fbed6',NULL,1798674936899,NULL);
INSERT INTO "events" VALUES(13,1,'EXECUTION_STARTED','{"workflow":"conformance","code_version":"0","queue":"queue-042686015fd4","input":null,"parent":null,"cancel":false}',NULL,0,1,NULL,NULL,'key-bec634c833ea','2b4b97fe1789f6d70734f46a4475a0e1148c881d1696ef2337836a76fc2b36ef',NULL,1798674936902,NULL);
INSERT INTO "events" VALUES(13,2,'EXECUTION_COMPLETED','null',NULL,4294967297,1,NULL,NULL,'key-270243cb24dc','8a5efe8e5c5cf28fd2774b0a0a1202f668cf71ceb28ac34f184ce943ea15bc8b',NULL,1798674936911,NULL);
INSERT INTO "events" VALUES(15,1,'EXECUTION_STARTED','{"workflow":"conformance","code_version":"0","queue":"serial","input":null,"parent":null,"cancel":false}',NULL,0,1,NULL,NULL,'first','ee372e06c32c0af7a66b5aa436711fc1c8eb383035e553a7a907f32c37ffe062',NULL,1798674936932,NULL);
INSERT INTO "events" VALUES(15,2,'EXECUTION_CANCELLED','{"by":"request","reason":"a later start has replaced it","detail":null}',NULL,0,1,NULL,NULL,NULL,NULL,NULL,1798674936934,NULL);
INSERT INTO "events" VALUES(16,1,'EXECUTION_STARTED','{"workflow":"conformance","code_version":"0","queue":"serial","input":null,"parent":null,"cancel":false}',NULL,0,1,NULL,NULL,'replacement','ee372e06c32c0af7a66b5aa436711fc1c8eb383035e553a7a907f32c37ffe062',NULL,1798674936934,NULL);
INSERT INTO "events" VALUES(17,1,'EXECUTION_STARTED','{"workflow":"conformance","code_version":"0","queue":"queue-042686015fd4","input":null,"parent":null,"cancel":false}',NULL,0,1,NULL,NULL,'key-de256e94b40d','b6fffeb3746c8a598d417154a51e83fe3632358fc261a4156dad9f798ffb0b24',NULL,1798674936938,NULL);
INSERT INTO "events" VALUES(17,2,'CHILD_STARTED','{"key":"kept","child":{"namespace":"conformance","execution_id":"dump-274658c4b287~c3ex4iwd7sclqz232pn62rh5imk","incarnation":"8935560049382401829"},"workflow":"conformance","attached":false}',NULL,4294967297,1,NULL,NULL,'key-fd3765811239','188bec80a3ddeb298c53122a0e775d1f4454fea295424957174bf28f30369ec0',NULL,1798674936941,NULL);
INSERT INTO "events" VALUES(17,3,'EXECUTION_CONTINUED','{"next":{"namespace":"conformance","execution_id":"dump-274658c4b287","incarnation":"7202418126047216262"}}',NULL,4294967297,1,NULL,NULL,'key-e7414b3475d0','9aaac90d819494e2b071bae2d7a47c75522bb4d1898ebd8b749ff03110ad36f8',NULL,1798674936946,NULL);
INSERT INTO "events" VALUES(18,1,'EXECUTION_STARTED','{"workflow":"conformance","code_version":"0","queue":"queue-042686015fd4","input":null,"parent":{"namespace":"conformance","execution_id":"dump-274658c4b287","incarnation":"7091584900106647633","key":"kept"},"cancel":false}',NULL,0,1,NULL,NULL,NULL,NULL,NULL,1798674936941,NULL);
INSERT INTO "events" VALUES(19,1,'EXECUTION_STARTED','{"workflow":"conformance","code_version":"0","queue":"queue-042686015fd4","input":null,"parent":null,"cancel":false}',NULL,4294967297,1,NULL,NULL,'start of the chain key-de256e94b40d',NULL,NULL,1798674936946,NULL);
INSERT INTO "events" VALUES(20,1,'EXECUTION_STARTED','{"workflow":"conformance","code_version":"0","queue":"queue-042686015fd4","input":null,"parent":null,"cancel":false}',NULL,0,1,NULL,NULL,'key-79d7c31aa413','b43a4548a2c1eba695823085caa786b0d40a55cfc05ecc38dce46c99c49dedb5',NULL,1798674936949,NULL);
INSERT INTO "events" VALUES(21,1,'EXECUTION_STARTED','{"workflow":"conformance","code_version":"0","queue":"queue-042686015fd4","input":null,"parent":null,"cancel":false}',NULL,0,1,NULL,NULL,'key-12938cbb5308','b9476a796fa87addd9cf6d2ba013527032dde85921242d5446122372963b5fe2',NULL,1798674936967,NULL);
INSERT INTO "events" VALUES(21,2,'EXECUTION_APPROVAL_REQUESTED','{"key":"refund"}',NULL,4294967297,1,NULL,NULL,'key-690878b83b9b','d1f5abb2f31ba57f08edbffc3a4f4fa49cb95e399b17fc4c1835f529f8d9b278',NULL,1798674936984,NULL);
INSERT INTO "events" VALUES(22,1,'EXECUTION_STARTED','{"workflow":"conformance","code_version":"0","queue":"queue-042686015fd4","input":null,"parent":null,"cancel":false}',NULL,0,1,NULL,NULL,'key-9bd63b197758','a1534205e70cf314a3269546aa487987922548c0104dc7d8b1eb17cef58473a2',NULL,1798674936974,NULL);
INSERT INTO "events" VALUES(22,2,'EXECUTION_SUSPENDED','{"waits":[{"id":"timer","timer":{"wake_at":1798674936983,"delay_ms":null}}],"seen_cancel_seq":null}',NULL,4294967297,1,NULL,NULL,'key-b74a3ab401b7','23517b45dcff15f42502b1b7a1ab10e5e89dba3323069d3c9d967fb6377731f7',NULL,1798674936983,NULL);
INSERT INTO "events" VALUES(23,1,'EXECUTION_STARTED','{"workflow":"conformance","code_version":"0","queue":"queue-042686015fd4","input":null,"parent":null,"cancel":false}',NULL,0,1,NULL,NULL,'key-79b4b02e0f25','a4b42f4011ca4b90ae1d9bc2cd62610bf93e699613fb901261ddd4cfe897bde6',NULL,1798674936995,NULL);
INSERT INTO "events" VALUES(23,2,'EXECUTION_SUSPENDED','{"waits":[{"id":"~budget 5c0ad202878c0354ee15a490c4148841 5 wait","timer":{"wake_at":null,"delay_ms":null}}],"seen_cancel_seq":null}',NULL,4294967297,1,NULL,NULL,'key-c323942b6fee','1a6fba1efc54b6f489c16b8cab45fd2c5d73bf4f9b7ad29b2f233add10fda6f4',NULL,1798674937010,NULL);
INSERT INTO "events" VALUES(24,1,'EXECUTION_STARTED','{"workflow":"conformance","code_version":"0","queue":"q","input":null,"parent":null,"cancel":false,"schedule":{"name":"nightly","time":1798674937000,"offset_s":3600,"zone":"Europe/Berlin","rules":"VFppZjIAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAQAAAAEAAAAAAAAAVFppZjIAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAA8AAAABAAAABL/////b6Jh+P////+bDBdg/////5vV2vD/////nNmukP////+dpLWQ/////565kJD/////n4SXkP/////ICXGQ/////8znSxD/////zakXkP/////OokMQ/////8+SNBD/////0IIlEP/////RchYQ/////9G2lgD/////0li+gP/////SoU8Q/////9NjG5D/////1EsjkP/////VOdEg/////9Vn55D/////1ahzAP/////WKbQQ/////9csGhD/////2AmWEP/////ZAsGQ/////9npeBAAAAAAE01EEAAAAAAUM/qQAAAAABUj65AAAAAAFhPckAAAAAAXA82QAAAAABfzvpAAAAAAGOOvkAAAAAAZ06CQAAAAABrDkZAAAAAAG7y9EAAAAAAcrK4QAAAAAB2cnxAAAAAAHoyQEAAAAAAffIEQAAAAACBschAAAAAAIVxjEAAAAAAiTFQQAAAAACM8RRAAAAAAJCw2EAAAAAAlHCcQAAAAACYMGBAAAAAAJwVDkAAAAAAn9TSQAAAAACjlJZAAAAAAKdUWkAAAAAAqxQeQAAAAACu0+JAAAAAALKTpkAAAAAAtlNqQAAAAAC6Ey5AAAAAAL3S8kAAAAAAwZK2QAAAAADFd2RACAQIBAgECAQIBAgECAQMBAgECAQMBAgECAQIBAgECAQIBAgECAQIBAgECAQIBAgECAQIBAgECAQIBAgEAAAyIAAAAABwgAQQAAA4QAAkAACowAQ1MTVQAQ0VTVABDRVQAQ0VNVAAKQ0VULTFDRVNULE0zLjUuMCxNMTAuNS4wLzMK"}}',NULL,0,1,NULL,NULL,NULL,NULL,NULL,1798674937025,NULL);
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
INSERT INTO "firings" VALUES(4508408664294603344,1,1798674937000,NULL,1798674937025,'run','started','nightly~run-542eb32b1fe4',NULL);
CREATE TABLE grants (
    head  INTEGER NOT NULL,
    token INTEGER NOT NULL,
    rule  TEXT    NOT NULL,
    owner TEXT,
    at    INTEGER NOT NULL,
    PRIMARY KEY (head, token)
) STRICT, WITHOUT ROWID;
INSERT INTO "grants" VALUES(5,4294967297,'claim','owner-8fafedc1c182',1798674936785);
INSERT INTO "grants" VALUES(6,4294967297,'claim','owner-4ca441eabd8d',1798674936816);
INSERT INTO "grants" VALUES(8,4294967297,'claim','owner-6bcf9b48845e',1798674936835);
INSERT INTO "grants" VALUES(9,4294967297,'claim','owner-1d509840cda5',1798674936851);
INSERT INTO "grants" VALUES(10,4294967297,'claim','owner-cab33085f39b',1798674936867);
INSERT INTO "grants" VALUES(11,4294967297,'claim','owner-9e7d5344e183',1798674936879);
INSERT INTO "grants" VALUES(12,4294967297,'claim','owner-bd84611613a7',1798674936891);
INSERT INTO "grants" VALUES(13,4294967297,'claim','owner-adcdac04be0f',1798674936907);
INSERT INTO "grants" VALUES(17,4294967297,'claim','owner-2190aa2adac2',1798674936940);
INSERT INTO "grants" VALUES(20,4294967297,'claim','owner-3ac6241a2222',1798674936951);
INSERT INTO "grants" VALUES(20,4294967298,'claim','owner-50e855f0a67e',1798674936957);
INSERT INTO "grants" VALUES(21,4294967297,'claim','owner-a8a4f5039563',1798674936971);
INSERT INTO "grants" VALUES(22,4294967297,'claim','owner-c2353cefff77',1798674936979);
INSERT INTO "grants" VALUES(23,4294967297,'claim','owner-32e7ea115665',1798674936999);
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
INSERT INTO "heads" VALUES(1,'conformance','dump-58d483b281b1',3781030416161030486,3781030416161030486,1,0,0,NULL,NULL,NULL,'pending',1,NULL,NULL,NULL,NULL,0,'conformance','0','queue-042686015fd4',NULL,NULL,NULL,NULL,NULL,3781030416161030486,NULL,NULL,NULL,0,NULL,116,1798674936747,1798674936747,NULL,NULL,NULL,NULL,9,NULL,0,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL);
INSERT INTO "heads" VALUES(2,'conformance','dump-d57480db5bdc',819404106153507123,819404106153507123,1,1,0,NULL,NULL,NULL,'pending',1,NULL,NULL,NULL,NULL,0,'conformance','0',NULL,NULL,1798678536753,NULL,NULL,NULL,819404106153507123,NULL,NULL,NULL,0,NULL,100,1798674936753,1798674936753,NULL,NULL,NULL,NULL,9,NULL,0,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL);
INSERT INTO "heads" VALUES(3,'conformance','lanes-ac4423b82c21',4335252372924798784,4335252372924798784,1,0,0,NULL,NULL,NULL,'pending',1,NULL,NULL,NULL,NULL,0,'conformance','0','queue-621d915ee182',NULL,NULL,NULL,NULL,NULL,4335252372924798784,NULL,NULL,NULL,0,NULL,116,1798674936763,1798674936763,NULL,NULL,NULL,NULL,9,NULL,0,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,'acme',1,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL);
INSERT INTO "heads" VALUES(4,'conformance','lanes-0f102eb1453b',2564923157574944839,2564923157574944839,1,0,0,NULL,NULL,NULL,'pending',1,NULL,NULL,NULL,NULL,0,'conformance','0','queue-621d915ee182',NULL,NULL,NULL,NULL,NULL,2564923157574944839,NULL,NULL,NULL,0,NULL,116,1798674936775,1798674936775,NULL,NULL,NULL,NULL,9,NULL,0,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,'globex',NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL);
INSERT INTO "heads" VALUES(5,'conformance','dump-71cfc0108b50',4306548750033457051,4306548750033457051,1,0,4294967297,'fe0dd7da5d743936bddd4090603da3b4b158810e207f0d12ce8b220eaaf5a0a1',NULL,1798674996785,'parked',5,NULL,5,'[{"id":"open","child":{"key":"open"}},{"id":"mail","message":{"name":"mail","key":"k"}}]',NULL,0,'conformance','0','queue-042686015fd4',NULL,NULL,NULL,NULL,NULL,4306548750033457051,NULL,NULL,NULL,0,NULL,710,1798674936780,1798674936822,NULL,NULL,NULL,NULL,9,NULL,0,NULL,NULL,60000,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL);
INSERT INTO "heads" VALUES(6,'conformance','dump-71cfc0108b50~cbpe5rrpa7fh5rwyjgjs5fwd63w',9113119798986412368,9113119798986412368,1,0,4294967297,NULL,NULL,NULL,'completed',2,NULL,NULL,NULL,NULL,0,'conformance','0','queue-042686015fd4',NULL,NULL,5,4306548750033457051,'done',4306548750033457051,NULL,NULL,NULL,0,NULL,233,1798674936801,1798674936819,1798674936819,'completed','fa6e5718bd5d9417beaa3c279f83459c1c26d04df67ecbcdd5a0083389af72ab',NULL,9,NULL,0,NULL,NULL,60000,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL);
INSERT INTO "heads" VALUES(7,'conformance','dump-71cfc0108b50~cb5urmsacwfnhshyizeejnibbpf',2949961249375991444,2949961249375991444,1,0,0,NULL,NULL,NULL,'pending',1,NULL,NULL,NULL,NULL,0,'conformance','0','queue-042686015fd4',NULL,NULL,5,4306548750033457051,'open',4306548750033457051,NULL,NULL,NULL,0,NULL,223,1798674936807,1798674936807,NULL,NULL,NULL,NULL,9,NULL,0,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL);
INSERT INTO "heads" VALUES(8,'conformance','dump-9393b3f6f4f6',3252412085215377803,3252412085215377803,1,0,4294967298,NULL,NULL,NULL,'running',4,NULL,NULL,NULL,NULL,0,'conformance','0','queue-042686015fd4',NULL,NULL,NULL,NULL,NULL,3252412085215377803,NULL,NULL,NULL,0,NULL,347,1798674936831,1798674936843,NULL,NULL,NULL,NULL,9,NULL,0,NULL,NULL,60000,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL);
INSERT INTO "heads" VALUES(9,'conformance','dump-3aca02489e77',376910225376744007,376910225376744007,1,0,4294967298,NULL,NULL,NULL,'running',4,NULL,NULL,NULL,NULL,0,'conformance','0','queue-042686015fd4',NULL,NULL,NULL,NULL,NULL,376910225376744007,1798674936859,3,1798675536859,0,NULL,284,1798674936845,1798674936859,NULL,NULL,NULL,NULL,9,NULL,0,NULL,NULL,60000,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL);
INSERT INTO "heads" VALUES(10,'conformance','dump-a494fc792ca7',1025375557606699638,1025375557606699638,1,0,4294967297,NULL,NULL,NULL,'completed',2,NULL,NULL,NULL,NULL,0,'conformance','0','queue-042686015fd4',NULL,NULL,NULL,NULL,NULL,1025375557606699638,NULL,NULL,NULL,0,NULL,120,1798674936863,1798674936871,1798674936871,'completed','74234e98afe7498fb5daf1f36ac2d78acc339464f950703b8c019892f982b90b',NULL,9,NULL,0,NULL,NULL,60000,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL);
INSERT INTO "heads" VALUES(11,'conformance','dump-e249414a844f',5359995412821030075,5359995412821030075,1,0,4294967297,NULL,NULL,NULL,'failed',2,NULL,NULL,NULL,NULL,0,'conformance','0','queue-042686015fd4',NULL,NULL,NULL,NULL,NULL,5359995412821030075,NULL,NULL,NULL,0,NULL,120,1798674936873,1798674936883,1798674936883,'failed','74234e98afe7498fb5daf1f36ac2d78acc339464f950703b8c019892f982b90b',NULL,9,NULL,0,NULL,NULL,60000,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL);
INSERT INTO "heads" VALUES(12,'conformance','dump-a4cbec67a1c3',1053535786372948807,1053535786372948807,1,0,4294967297,NULL,NULL,NULL,'cancelled',3,NULL,NULL,NULL,NULL,0,'conformance','0','queue-042686015fd4',NULL,NULL,NULL,NULL,NULL,1053535786372948807,1798674936895,2,NULL,0,NULL,190,1798674936886,1798674936899,1798674936899,'cancelled','a723364d1fcd892c771c8d912aed4007e60b5995ed3239220993916027c3b112',NULL,9,NULL,0,NULL,NULL,60000,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL);
INSERT INTO "heads" VALUES(13,'conformance','dump-071fae6d50de',1522617123428347444,1522617123428347444,1,0,4294967297,NULL,NULL,NULL,'completed',2,NULL,NULL,NULL,NULL,0,'conformance','0','queue-042686015fd4',NULL,NULL,NULL,NULL,NULL,1522617123428347444,NULL,NULL,NULL,0,NULL,120,1798674936902,1798674936911,1798674936911,'completed','74234e98afe7498fb5daf1f36ac2d78acc339464f950703b8c019892f982b90b',NULL,9,NULL,0,NULL,NULL,60000,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL);
INSERT INTO "heads" VALUES(14,'conformance','dump-278da69a5416',8346751921569740557,8346751921569740557,1,0,4294967297,NULL,NULL,NULL,'deleted',2,NULL,NULL,NULL,NULL,0,'conformance','0','queue-042686015fd4',NULL,NULL,NULL,NULL,NULL,8346751921569740557,NULL,NULL,NULL,0,NULL,0,1798674936919,1798674936931,1798674936927,'completed','74234e98afe7498fb5daf1f36ac2d78acc339464f950703b8c019892f982b90b',NULL,9,NULL,0,NULL,NULL,60000,NULL,NULL,NULL,NULL,'a request of a client',NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL);
INSERT INTO "heads" VALUES(15,'conformance','serial~8173323037514456965',8173323037514456965,8173323037514456965,1,0,0,NULL,NULL,NULL,'cancelled',2,NULL,NULL,NULL,NULL,0,'conformance','0','serial',NULL,NULL,NULL,NULL,NULL,8173323037514456965,NULL,NULL,NULL,0,NULL,175,1798674936932,1798674936934,1798674936934,'cancelled','4cfd92ec61b574b658c6e2b96f6b26bb57a57ff7a9a94a1d853e54d15e06f8d9',NULL,9,NULL,0,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,5611816580001656103,'',NULL,NULL,NULL,NULL,NULL,NULL,NULL);
INSERT INTO "heads" VALUES(16,'conformance','serial',5611816580001656103,5611816580001656103,1,0,0,NULL,NULL,NULL,'pending',1,NULL,NULL,NULL,NULL,0,'conformance','0','serial',NULL,NULL,NULL,NULL,NULL,5611816580001656103,NULL,NULL,NULL,0,NULL,104,1798674936934,1798674936934,NULL,NULL,NULL,NULL,9,NULL,0,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,'',NULL,NULL,NULL,NULL,NULL,NULL,NULL);
INSERT INTO "heads" VALUES(17,'conformance','dump-274658c4b287~7091584900106647633',7091584900106647633,7091584900106647633,1,0,4294967297,NULL,NULL,NULL,'continued',3,NULL,NULL,NULL,NULL,0,'conformance','0','queue-042686015fd4',NULL,NULL,NULL,NULL,NULL,7091584900106647633,NULL,NULL,NULL,0,NULL,414,1798674936938,1798674936946,1798674936946,'continued','5142521037c87d328d6bef137f14f60b434245925bd843b0c901fb75039bbc65',NULL,9,NULL,0,NULL,NULL,60000,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL);
INSERT INTO "heads" VALUES(18,'conformance','dump-274658c4b287~c3ex4iwd7sclqz232pn62rh5imk',8935560049382401829,8935560049382401829,1,0,0,NULL,NULL,NULL,'pending',1,NULL,NULL,NULL,NULL,0,'conformance','0','queue-042686015fd4',NULL,NULL,17,7091584900106647633,'kept',7091584900106647633,NULL,NULL,NULL,0,NULL,223,1798674936941,1798674936941,NULL,NULL,NULL,NULL,9,NULL,0,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL);
INSERT INTO "heads" VALUES(19,'conformance','dump-274658c4b287',7202418126047216262,7091584900106647633,2,0,4294967297,NULL,NULL,NULL,'pending',1,NULL,NULL,NULL,NULL,0,'conformance','0','queue-042686015fd4',NULL,NULL,NULL,NULL,NULL,7091584900106647633,NULL,NULL,NULL,0,NULL,116,1798674936946,1798674936946,NULL,NULL,NULL,NULL,9,NULL,0,NULL,NULL,60000,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL);
INSERT INTO "heads" VALUES(20,'conformance','dump-07b38b618330',3743855345932956842,3743855345932956842,1,0,4294967298,'06f8145aaa9cff84c729a4a5cdf523df421daad79687e76b92da58db3c4a978e','owner-50e855f0a67e',1798674996957,'running',1,NULL,NULL,NULL,NULL,0,'conformance','0','queue-042686015fd4',NULL,NULL,NULL,NULL,NULL,3743855345932956842,NULL,NULL,NULL,1,NULL,116,1798674936949,1798674936951,NULL,NULL,NULL,NULL,9,NULL,0,NULL,NULL,60000,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL);
INSERT INTO "heads" VALUES(21,'conformance','dump-2dca11a01859',5686901034302463370,5686901034302463370,1,0,4294967297,'0335ff97d463ac01b81c983596f7c3b030eb93d85656af85294e9bc41a139108','owner-a8a4f5039563',1798674996971,'running',2,NULL,NULL,NULL,NULL,0,'conformance','0','queue-042686015fd4',NULL,NULL,NULL,NULL,NULL,5686901034302463370,NULL,NULL,NULL,0,NULL,132,1798674936967,1798674936971,NULL,NULL,NULL,NULL,9,NULL,0,NULL,NULL,60000,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL);
INSERT INTO "heads" VALUES(22,'conformance','dump-b2858b586fe8',1339832475728270594,1339832475728270594,1,0,4294967297,NULL,NULL,NULL,'parked',2,NULL,2,'[{"id":"timer","timer":{"wake_at":1798674936983,"delay_ms":null}}]',1798674936983,0,'conformance','0','queue-042686015fd4',NULL,NULL,NULL,NULL,NULL,1339832475728270594,NULL,NULL,NULL,0,NULL,215,1798674936974,1798674936983,NULL,NULL,NULL,NULL,9,NULL,0,NULL,NULL,60000,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL);
INSERT INTO "heads" VALUES(23,'conformance','dump-9ceb4e1dd307',8793250350273070480,8793250350273070480,1,0,4294967297,'c2f36b726d24e67f8cc0386d0dc713067b463ea82cc287a7ffe719987c87f800',NULL,1798674996999,'parked',2,NULL,2,'[{"id":"~budget 5c0ad202878c0354ee15a490c4148841 5 wait","timer":{"wake_at":null,"delay_ms":null}}]',NULL,0,'conformance','0','queue-042686015fd4',NULL,NULL,NULL,NULL,NULL,8793250350273070480,NULL,NULL,NULL,0,NULL,248,1798674936995,1798674937010,NULL,NULL,NULL,NULL,9,NULL,0,NULL,NULL,60000,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,'[{"id":"5c0ad202878c0354ee15a490c4148841","unit":"usd","amount":"10","name":"budget-92cd8d7460fb","key":"acme","chain":null,"then":"wait"}]',NULL,NULL,NULL,NULL,NULL,NULL);
INSERT INTO "heads" VALUES(24,'dumped','nightly~run-542eb32b1fe4',6866200469457664668,6866200469457664668,1,0,0,NULL,NULL,NULL,'pending',1,NULL,NULL,NULL,NULL,0,'conformance','0','q',NULL,NULL,NULL,NULL,NULL,6866200469457664668,NULL,NULL,NULL,0,NULL,1140,1798674937025,1798674937025,NULL,NULL,NULL,NULL,9,NULL,0,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL);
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
INSERT INTO "inbox" VALUES(5,'message-cd36a4d6c2d6',1,'mail','other','{"x":1}',NULL,1798674936827,0,NULL,NULL,'{"x":"Decimal"}',NULL,NULL,NULL,NULL);
INSERT INTO "inbox" VALUES(8,'message-9196a8ceb016',1,'mail',NULL,'{"text":"é\\u0000"}',NULL,1798674936843,1,3,1798674936843,NULL,NULL,NULL,NULL,NULL);
INSERT INTO "inbox" VALUES(19,'message-d6db3d11a0bb',1,'mail',NULL,'null',NULL,1798674936944,0,NULL,NULL,NULL,NULL,NULL,NULL,NULL);
CREATE TABLE lane_changes (
    id       INTEGER PRIMARY KEY,
    place    TEXT NOT NULL,
    "group"  TEXT NOT NULL,
    priority INTEGER NOT NULL, -- the highest of the executions that it may concern
    freed_at INTEGER -- when a slot became free, or a limit changed
);
INSERT INTO "lane_changes" VALUES(1,'conformance/queue-621d915ee182','globex',0,NULL);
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
INSERT INTO "lanes" VALUES('conformance/queue-621d915ee182','acme','9 1 2 conformance@0','conformance@0',9,0,1,1,NULL,1,0);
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
INSERT INTO "leader_leases" VALUES('dumped','somebody',1,1798674938064,NULL,1000);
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
INSERT INTO "limits" VALUES(1,'conformance','queue-621d915ee182','*',NULL,0,NULL,NULL,NULL,1798674936756);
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
INSERT INTO "nodes" VALUES('timers.old','timers','0.1.0','["redrives"]',1798674937066);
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
INSERT INTO "outbox" VALUES(1,1,'loom.notify-resume.v1','conformance/dump-58d483b281b1','{"namespace":"conformance","execution":"dump-58d483b281b1","incarnation":"3781030416161030486","queue":"queue-042686015fd4","workflow":"conformance","reason":"started","sequence":1}',NULL,1798674936747,0,NULL);
INSERT INTO "outbox" VALUES(2,3,'loom.notify-resume.v1','conformance/lanes-ac4423b82c21','{"namespace":"conformance","execution":"lanes-ac4423b82c21","incarnation":"4335252372924798784","queue":"queue-621d915ee182","workflow":"conformance","reason":"started","sequence":1}',NULL,1798674936763,0,NULL);
INSERT INTO "outbox" VALUES(3,4,'loom.notify-resume.v1','conformance/lanes-0f102eb1453b','{"namespace":"conformance","execution":"lanes-0f102eb1453b","incarnation":"2564923157574944839","queue":"queue-621d915ee182","workflow":"conformance","reason":"started","sequence":1}',NULL,1798674936775,0,NULL);
INSERT INTO "outbox" VALUES(4,5,'loom.notify-resume.v1','conformance/dump-71cfc0108b50','{"namespace":"conformance","execution":"dump-71cfc0108b50","incarnation":"4306548750033457051","queue":"queue-042686015fd4","workflow":"conformance","reason":"started","sequence":1}',NULL,1798674936780,0,NULL);
INSERT INTO "outbox" VALUES(5,6,'loom.notify-resume.v1','conformance/dump-71cfc0108b50~cbpe5rrpa7fh5rwyjgjs5fwd63w','{"namespace":"conformance","execution":"dump-71cfc0108b50~cbpe5rrpa7fh5rwyjgjs5fwd63w","incarnation":"9113119798986412368","queue":"queue-042686015fd4","workflow":"conformance","reason":"started","sequence":1}',NULL,1798674936801,0,NULL);
INSERT INTO "outbox" VALUES(6,7,'loom.notify-resume.v1','conformance/dump-71cfc0108b50~cb5urmsacwfnhshyizeejnibbpf','{"namespace":"conformance","execution":"dump-71cfc0108b50~cb5urmsacwfnhshyizeejnibbpf","incarnation":"2949961249375991444","queue":"queue-042686015fd4","workflow":"conformance","reason":"started","sequence":1}',NULL,1798674936807,0,NULL);
INSERT INTO "outbox" VALUES(7,6,'loom.child-done.v1','conformance/dump-71cfc0108b50','{"namespace":"conformance","parent":"dump-71cfc0108b50","parent_incarnation":"4306548750033457051","child_key":"done","child":"dump-71cfc0108b50~cbpe5rrpa7fh5rwyjgjs5fwd63w","child_incarnation":"9113119798986412368","status":"completed","sequence":2}',NULL,1798674936819,0,NULL);
INSERT INTO "outbox" VALUES(8,5,'loom.execution-parked.v1','conformance/dump-71cfc0108b50','{"namespace":"conformance","execution":"dump-71cfc0108b50","incarnation":"4306548750033457051","park_seq":5,"wait_kinds":["child","message"]}',NULL,1798674936822,0,NULL);
INSERT INTO "outbox" VALUES(9,8,'loom.notify-resume.v1','conformance/dump-9393b3f6f4f6','{"namespace":"conformance","execution":"dump-9393b3f6f4f6","incarnation":"3252412085215377803","queue":"queue-042686015fd4","workflow":"conformance","reason":"started","sequence":1}',NULL,1798674936831,0,NULL);
INSERT INTO "outbox" VALUES(10,8,'loom.execution-parked.v1','conformance/dump-9393b3f6f4f6','{"namespace":"conformance","execution":"dump-9393b3f6f4f6","incarnation":"3252412085215377803","park_seq":2,"wait_kinds":["message"]}',NULL,1798674936839,0,NULL);
INSERT INTO "outbox" VALUES(11,8,'loom.notify-resume.v1','conformance/dump-9393b3f6f4f6','{"namespace":"conformance","execution":"dump-9393b3f6f4f6","incarnation":"3252412085215377803","queue":"queue-042686015fd4","workflow":"conformance","reason":"send","sequence":4}',NULL,1798674936843,0,NULL);
INSERT INTO "outbox" VALUES(12,9,'loom.notify-resume.v1','conformance/dump-3aca02489e77','{"namespace":"conformance","execution":"dump-3aca02489e77","incarnation":"376910225376744007","queue":"queue-042686015fd4","workflow":"conformance","reason":"started","sequence":1}',NULL,1798674936845,0,NULL);
INSERT INTO "outbox" VALUES(13,9,'loom.execution-parked.v1','conformance/dump-3aca02489e77','{"namespace":"conformance","execution":"dump-3aca02489e77","incarnation":"376910225376744007","park_seq":2,"wait_kinds":["timer"]}',NULL,1798674936854,0,NULL);
INSERT INTO "outbox" VALUES(14,9,'loom.execution-parked.v1','conformance/dump-3aca02489e77','{"namespace":"conformance","execution":"dump-3aca02489e77","incarnation":"376910225376744007","park_seq":2,"wait_kinds":[]}',NULL,1798674936859,0,NULL);
INSERT INTO "outbox" VALUES(15,9,'loom.notify-resume.v1','conformance/dump-3aca02489e77','{"namespace":"conformance","execution":"dump-3aca02489e77","incarnation":"376910225376744007","queue":"queue-042686015fd4","workflow":"conformance","reason":"cancel","sequence":4}',NULL,1798674936859,0,NULL);
INSERT INTO "outbox" VALUES(16,10,'loom.notify-resume.v1','conformance/dump-a494fc792ca7','{"namespace":"conformance","execution":"dump-a494fc792ca7","incarnation":"1025375557606699638","queue":"queue-042686015fd4","workflow":"conformance","reason":"started","sequence":1}',NULL,1798674936863,0,NULL);
INSERT INTO "outbox" VALUES(17,11,'loom.notify-resume.v1','conformance/dump-e249414a844f','{"namespace":"conformance","execution":"dump-e249414a844f","incarnation":"5359995412821030075","queue":"queue-042686015fd4","workflow":"conformance","reason":"started","sequence":1}',NULL,1798674936873,0,NULL);
INSERT INTO "outbox" VALUES(18,12,'loom.notify-resume.v1','conformance/dump-a4cbec67a1c3','{"namespace":"conformance","execution":"dump-a4cbec67a1c3","incarnation":"1053535786372948807","queue":"queue-042686015fd4","workflow":"conformance","reason":"started","sequence":1}',NULL,1798674936886,0,NULL);
INSERT INTO "outbox" VALUES(19,12,'loom.notify-resume.v1','conformance/dump-a4cbec67a1c3','{"namespace":"conformance","execution":"dump-a4cbec67a1c3","incarnation":"1053535786372948807","queue":null,"workflow":"conformance","reason":"cancel","sequence":2}',NULL,1798674936895,0,NULL);
INSERT INTO "outbox" VALUES(20,13,'loom.notify-resume.v1','conformance/dump-071fae6d50de','{"namespace":"conformance","execution":"dump-071fae6d50de","incarnation":"1522617123428347444","queue":"queue-042686015fd4","workflow":"conformance","reason":"started","sequence":1}',NULL,1798674936902,0,NULL);
INSERT INTO "outbox" VALUES(21,14,'loom.notify-resume.v1','conformance/dump-278da69a5416','{"namespace":"conformance","execution":"dump-278da69a5416","incarnation":"8346751921569740557","queue":"queue-042686015fd4","workflow":"conformance","reason":"started","sequence":1}',NULL,1798674936919,0,NULL);
INSERT INTO "outbox" VALUES(22,15,'loom.notify-resume.v1','conformance/serial','{"namespace":"conformance","execution":"serial","incarnation":"8173323037514456965","queue":"serial","workflow":"conformance","reason":"started","sequence":1}',NULL,1798674936932,0,NULL);
INSERT INTO "outbox" VALUES(23,16,'loom.notify-resume.v1','conformance/serial','{"namespace":"conformance","execution":"serial","incarnation":"5611816580001656103","queue":"serial","workflow":"conformance","reason":"started","sequence":1}',NULL,1798674936934,0,NULL);
INSERT INTO "outbox" VALUES(24,17,'loom.notify-resume.v1','conformance/dump-274658c4b287','{"namespace":"conformance","execution":"dump-274658c4b287","incarnation":"7091584900106647633","queue":"queue-042686015fd4","workflow":"conformance","reason":"started","sequence":1}',NULL,1798674936938,0,NULL);
INSERT INTO "outbox" VALUES(25,18,'loom.notify-resume.v1','conformance/dump-274658c4b287~c3ex4iwd7sclqz232pn62rh5imk','{"namespace":"conformance","execution":"dump-274658c4b287~c3ex4iwd7sclqz232pn62rh5imk","incarnation":"8935560049382401829","queue":"queue-042686015fd4","workflow":"conformance","reason":"started","sequence":1}',NULL,1798674936941,0,NULL);
INSERT INTO "outbox" VALUES(26,17,'loom.notify-resume.v1','conformance/dump-274658c4b287','{"namespace":"conformance","execution":"dump-274658c4b287","incarnation":"7091584900106647633","queue":null,"workflow":"conformance","reason":"send","sequence":2}',NULL,1798674936944,0,NULL);
INSERT INTO "outbox" VALUES(27,19,'loom.notify-resume.v1','conformance/dump-274658c4b287','{"namespace":"conformance","execution":"dump-274658c4b287","incarnation":"7202418126047216262","queue":"queue-042686015fd4","workflow":"conformance","reason":"continued","sequence":1}',NULL,1798674936946,0,NULL);
INSERT INTO "outbox" VALUES(28,20,'loom.notify-resume.v1','conformance/dump-07b38b618330','{"namespace":"conformance","execution":"dump-07b38b618330","incarnation":"3743855345932956842","queue":"queue-042686015fd4","workflow":"conformance","reason":"started","sequence":1}',NULL,1798674936949,0,NULL);
INSERT INTO "outbox" VALUES(29,20,'loom.notify-resume.v1','conformance/dump-07b38b618330','{"namespace":"conformance","execution":"dump-07b38b618330","incarnation":"3743855345932956842","queue":"queue-042686015fd4","workflow":"conformance","reason":"released","sequence":1}',NULL,1798674936954,0,NULL);
INSERT INTO "outbox" VALUES(30,21,'loom.notify-resume.v1','conformance/dump-2dca11a01859','{"namespace":"conformance","execution":"dump-2dca11a01859","incarnation":"5686901034302463370","queue":"queue-042686015fd4","workflow":"conformance","reason":"started","sequence":1}',NULL,1798674936967,0,NULL);
INSERT INTO "outbox" VALUES(31,22,'loom.notify-resume.v1','conformance/dump-b2858b586fe8','{"namespace":"conformance","execution":"dump-b2858b586fe8","incarnation":"1339832475728270594","queue":"queue-042686015fd4","workflow":"conformance","reason":"started","sequence":1}',NULL,1798674936974,0,NULL);
INSERT INTO "outbox" VALUES(32,22,'loom.execution-parked.v1','conformance/dump-b2858b586fe8','{"namespace":"conformance","execution":"dump-b2858b586fe8","incarnation":"1339832475728270594","park_seq":2,"wait_kinds":["timer"]}',NULL,1798674936983,0,NULL);
INSERT INTO "outbox" VALUES(33,23,'loom.notify-resume.v1','conformance/dump-9ceb4e1dd307','{"namespace":"conformance","execution":"dump-9ceb4e1dd307","incarnation":"8793250350273070480","queue":"queue-042686015fd4","workflow":"conformance","reason":"started","sequence":1}',NULL,1798674936995,0,NULL);
INSERT INTO "outbox" VALUES(34,23,'loom.execution-parked.v1','conformance/dump-9ceb4e1dd307','{"namespace":"conformance","execution":"dump-9ceb4e1dd307","incarnation":"8793250350273070480","park_seq":2,"wait_kinds":["timer"]}',NULL,1798674937010,0,NULL);
INSERT INTO "outbox" VALUES(35,0,'loom.execution-parked.v1','dumped/nightly~schedule','{"namespace":"dumped","execution":"nightly~schedule","incarnation":"0","park_seq":0,"wait_kinds":["schedule"]}',NULL,1798674937017,0,NULL);
INSERT INTO "outbox" VALUES(36,24,'loom.notify-resume.v1','dumped/nightly~run-542eb32b1fe4','{"namespace":"dumped","execution":"nightly~run-542eb32b1fe4","incarnation":"6866200469457664668","queue":"q","workflow":"conformance","reason":"started","sequence":1}',NULL,1798674937025,0,NULL);
INSERT INTO "outbox" VALUES(37,22,'loom.execution-parked.v1','conformance/dump-b2858b586fe8','{"namespace":"conformance","execution":"dump-b2858b586fe8","incarnation":"1339832475728270594","park_seq":2,"wait_kinds":["timer"]}',NULL,1798674937047,0,NULL);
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
INSERT INTO "polls" VALUES('conformance','queue-621d915ee182','conformance@0','owner-036f1697e1d4',1798674936773,NULL,NULL);
INSERT INTO "polls" VALUES('dumped','q','conformance@0','worker',1798674936967,NULL,NULL);
CREATE TABLE queues (
    namespace TEXT    NOT NULL,
    name      TEXT    NOT NULL,
    paused    INTEGER NOT NULL DEFAULT 0, paused_at INTEGER, paused_by TEXT, turn INTEGER NOT NULL DEFAULT 0, last_turn INTEGER NOT NULL DEFAULT 0,
    PRIMARY KEY (namespace, name)
) STRICT, WITHOUT ROWID;
INSERT INTO "queues" VALUES('conformance','queue-621d915ee182',1,1798674936779,NULL,0,1);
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
INSERT INTO "rates" VALUES('conformance','rate-381805b589fe','',1798674936990000,1000000000000000,0,1798674936990,2798674980000,'{}',0);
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
INSERT INTO "refusals" VALUES(20,4294967297,'events','stale',4294967298,1,1798674936960,1798674936960);
CREATE TABLE repairs (
    repair     INTEGER PRIMARY KEY,
    head       INTEGER NOT NULL,
    at         INTEGER NOT NULL,
    actor      TEXT,
    findings   TEXT    NOT NULL, -- JSON
    old_values TEXT, -- JSON; null for an acceptance
    reason     TEXT  -- of an acceptance
) STRICT;
INSERT INTO "repairs" VALUES(1,22,1798674937047,NULL,'["head-behind: wake_at is 1 in the head, but 1798674936983 by the log"]','{"head":{"wake_at":1},"edges":[]}',NULL);
CREATE TABLE reports (
    number INTEGER PRIMARY KEY AUTOINCREMENT,
    head   INTEGER NOT NULL,
    step   TEXT    NOT NULL,
    start  INTEGER NOT NULL, -- the place of the first value among those of the step
    "values" TEXT  NOT NULL, -- a JSON array
    fence  INTEGER NOT NULL -- the token of the writer
, reported_at INTEGER) STRICT;
INSERT INTO "reports" VALUES(1,5,'answer',0,'["The","cat"]',4294967297,1798674936799);
CREATE TABLE reservations (
    namespace   TEXT NOT NULL,
    budget_id   TEXT NOT NULL,
    incarnation INTEGER NOT NULL,
    token       INTEGER NOT NULL,
    reservation INTEGER NOT NULL,
    amount      TEXT NOT NULL,
    PRIMARY KEY (incarnation, token, reservation, budget_id)
) STRICT;
INSERT INTO "reservations" VALUES('conformance','5c0ad202878c0354ee15a490c4148841',8793250350273070480,4294967297,0,'7.5');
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
INSERT INTO "schedules" VALUES('dumped','nightly',4508408664294603344,3,'0 3 * * *','Europe/Berlin',NULL,0,'skip','latest','{"workflow":"conformance","queue":"q","recreate":false}',1798674937017,NULL,1,'so that it stays as it is',NULL,NULL,NULL,1798674937031,NULL,1,'nightly~run-542eb32b1fe4',0,NULL,0,NULL,NULL,NULL,NULL,0,NULL,NULL,'null',NULL,NULL,NULL,NULL,NULL);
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
INSERT INTO "seen_keys" VALUES('conformance','serial','call first',8173323037514456965,'ee372e06c32c0af7a66b5aa436711fc1c8eb383035e553a7a907f32c37ffe062','{"execution":{"namespace":"conformance","execution_id":"serial","incarnation":"8173323037514456965"},"chain":"8173323037514456965","token":"0","status":"pending","created":true}',1798674936932);
INSERT INTO "seen_keys" VALUES('conformance','serial','chain 8173323037514456965',8173323037514456965,NULL,NULL,1798674936934);
INSERT INTO "seen_keys" VALUES('conformance','serial','call replacement',5611816580001656103,'ee372e06c32c0af7a66b5aa436711fc1c8eb383035e553a7a907f32c37ffe062','{"execution":{"namespace":"conformance","execution_id":"serial","incarnation":"5611816580001656103"},"chain":"5611816580001656103","token":"0","status":"pending","created":true}',1798674936934);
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
INSERT INTO "tallies" VALUES(60000,'','',1798674900000,'cancelled',0,2,0);
INSERT INTO "tallies" VALUES(60000,'','',1798674900000,'completed',0,4,43);
INSERT INTO "tallies" VALUES(60000,'','',1798674900000,'failed',0,1,0);
INSERT INTO "tallies" VALUES(60000,'','',1798674900000,'started',0,23,0);
INSERT INTO "tallies" VALUES(60000,'','',1798674900000,'waiting',0,10,0);
INSERT INTO "tallies" VALUES(60000,'conformance','',1798674900000,'cancelled',0,2,0);
INSERT INTO "tallies" VALUES(60000,'conformance','',1798674900000,'completed',0,4,43);
INSERT INTO "tallies" VALUES(60000,'conformance','',1798674900000,'failed',0,1,0);
INSERT INTO "tallies" VALUES(60000,'conformance','',1798674900000,'started',0,22,0);
INSERT INTO "tallies" VALUES(60000,'conformance','',1798674900000,'waiting',0,9,0);
INSERT INTO "tallies" VALUES(60000,'conformance','conformance',1798674900000,'cancelled',0,2,0);
INSERT INTO "tallies" VALUES(60000,'conformance','conformance',1798674900000,'completed',8,2,16);
INSERT INTO "tallies" VALUES(60000,'conformance','conformance',1798674900000,'completed',9,1,9);
INSERT INTO "tallies" VALUES(60000,'conformance','conformance',1798674900000,'completed',10,1,18);
INSERT INTO "tallies" VALUES(60000,'conformance','conformance',1798674900000,'failed',0,1,0);
INSERT INTO "tallies" VALUES(60000,'conformance','conformance',1798674900000,'started',0,22,0);
INSERT INTO "tallies" VALUES(60000,'dumped','',1798674900000,'started',0,1,0);
INSERT INTO "tallies" VALUES(60000,'dumped','',1798674900000,'waiting',0,1,0);
INSERT INTO "tallies" VALUES(60000,'dumped','conformance',1798674900000,'started',0,1,0);
INSERT INTO "tallies" VALUES(1800000,'','',1798673400000,'cancelled',0,2,0);
INSERT INTO "tallies" VALUES(1800000,'','',1798673400000,'completed',0,4,43);
INSERT INTO "tallies" VALUES(1800000,'','',1798673400000,'failed',0,1,0);
INSERT INTO "tallies" VALUES(1800000,'','',1798673400000,'started',0,23,0);
INSERT INTO "tallies" VALUES(1800000,'','',1798673400000,'waiting',0,10,0);
INSERT INTO "tallies" VALUES(1800000,'conformance','',1798673400000,'cancelled',0,2,0);
INSERT INTO "tallies" VALUES(1800000,'conformance','',1798673400000,'completed',0,4,43);
INSERT INTO "tallies" VALUES(1800000,'conformance','',1798673400000,'failed',0,1,0);
INSERT INTO "tallies" VALUES(1800000,'conformance','',1798673400000,'started',0,22,0);
INSERT INTO "tallies" VALUES(1800000,'conformance','',1798673400000,'waiting',0,9,0);
INSERT INTO "tallies" VALUES(1800000,'conformance','conformance',1798673400000,'cancelled',0,2,0);
INSERT INTO "tallies" VALUES(1800000,'conformance','conformance',1798673400000,'completed',8,2,16);
INSERT INTO "tallies" VALUES(1800000,'conformance','conformance',1798673400000,'completed',9,1,9);
INSERT INTO "tallies" VALUES(1800000,'conformance','conformance',1798673400000,'completed',10,1,18);
INSERT INTO "tallies" VALUES(1800000,'conformance','conformance',1798673400000,'failed',0,1,0);
INSERT INTO "tallies" VALUES(1800000,'conformance','conformance',1798673400000,'started',0,22,0);
INSERT INTO "tallies" VALUES(1800000,'dumped','',1798673400000,'started',0,1,0);
INSERT INTO "tallies" VALUES(1800000,'dumped','',1798673400000,'waiting',0,1,0);
INSERT INTO "tallies" VALUES(1800000,'dumped','conformance',1798673400000,'started',0,1,0);
CREATE TABLE tally_cursor (
    one           INTEGER PRIMARY KEY CHECK (one = 1),
    counted_until INTEGER NOT NULL,
    backlogs      TEXT   NOT NULL, -- JSON: by namespace, at that time
    round         TEXT   NOT NULL -- the id of the round that wrote this row
) STRICT;
INSERT INTO "tally_cursor" VALUES(1,1798674937060,'{"conformance": 9, "dumped": 1, "": 10}','bf459e04dbf5510d');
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
INSERT INTO "troubles" VALUES(11,5359995412821030075,0,'conformance','f05de1efbe7cca16','conformance','failed',1798674936883,0,'{"error": "failed", "message": "", "place": "", "source": "", "through": []}');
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
INSERT INTO "versions" VALUES('conformance','queue-621d915ee182','conformance','0',1798674936773);
INSERT INTO "versions" VALUES('dumped','q','conformance','0',1798674936967);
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
INSERT INTO "sqlite_sequence" VALUES('outbox',37);
INSERT INTO "sqlite_sequence" VALUES('reports',1);
INSERT INTO "sqlite_sequence" VALUES('approvals',1);
COMMIT;
PRAGMA user_version = 33;
