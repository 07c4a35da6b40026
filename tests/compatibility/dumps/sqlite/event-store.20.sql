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
INSERT INTO "approvals" VALUES(1,19,'conformance','dump-d7ae805d9330',3092795250979019241,3092795250979019241,'conformance','refund','null','{}','[]',NULL,'open',1798373357108,NULL,NULL,NULL,NULL,NULL);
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
INSERT INTO "audits" VALUES(1,1,6204454407713923420,1,1,'db6a32bd9fbe087d2e366ebe5e5d7c9227ea94ea4efbc6c6453d6895c4d93739','{"port_version":12,"fold":{"last_seq":1},"digest":"db6a32bd9fbe087d2e366ebe5e5d7c9227ea94ea4efbc6c6453d6895c4d93739","size":116,"workflow":"conformance"}',NULL,NULL,NULL);
INSERT INTO "audits" VALUES(2,1,1169384898635940370,1,1,'a580c75804e56e10452a2b377f048327d4ce338248b2c14f55b3842d62cde97d','{"port_version":12,"fold":{"last_seq":1},"digest":"a580c75804e56e10452a2b377f048327d4ce338248b2c14f55b3842d62cde97d","size":100,"workflow":"conformance"}',NULL,NULL,NULL);
INSERT INTO "audits" VALUES(20,1,8117622093078207666,1,2,'e02d20c63c2419661bf8faa5416e2d3ad6bb529be88a18e1cdc63154ec6f5a76','{"port_version":12,"fold":{"status":"parked","last_seq":2,"park_seq":2,"greatest_fence":"4294967297"},"digest":"e02d20c63c2419661bf8faa5416e2d3ad6bb529be88a18e1cdc63154ec6f5a76","size":215,"has_begun":true,"workflow":"conformance"}','[{"id":"timer","timer":{"wake_at":1798373357083,"delay_ms":null}}]',NULL,NULL);
CREATE TABLE blobs (
    head   INTEGER NOT NULL,
    ref    TEXT    NOT NULL,
    fence  INTEGER NOT NULL, -- the token of the last writer
    digest TEXT    NOT NULL,
    bytes  BLOB    NOT NULL,
    PRIMARY KEY (head, ref)
) STRICT;
INSERT INTO "blobs" VALUES(5,'turns/1',4294967297,'40aff2e9d2d8922e47afd4648e6967497158785fbd1da870e7110266bf944880',X'000102030405060708090A0B0C0D0E0F101112131415161718191A1B1C1D1E1F202122232425262728292A2B2C2D2E2F303132333435363738393A3B3C3D3E3F404142434445464748494A4B4C4D4E4F505152535455565758595A5B5C5D5E5F606162636465666768696A6B6C6D6E6F707172737475767778797A7B7C7D7E7F808182838485868788898A8B8C8D8E8F909192939495969798999A9B9C9D9E9FA0A1A2A3A4A5A6A7A8A9AAABACADAEAFB0B1B2B3B4B5B6B7B8B9BABBBCBDBEBFC0C1C2C3C4C5C6C7C8C9CACBCCCDCECFD0D1D2D3D4D5D6D7D8D9DADBDCDDDEDFE0E1E2E3E4E5E6E7E8E9EAEBECEDEEEFF0F1F2F3F4F5F6F7F8F9FAFBFCFDFEFF');
CREATE TABLE clock (only INTEGER PRIMARY KEY CHECK (only = 1), seen_at INTEGER NOT NULL);
INSERT INTO "clock" VALUES(1,1798373357446);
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
INSERT INTO "edges" VALUES(1,5,8544083729816890265,'done','conformance','dump-f31f5d02fde8~ckfgzwdb5jatqoxcfzq6lqrdqcs',5375091808397420790,'completed','{"paid":3}','cancel','chain',0,NULL,'conformance@0','74234e98afe7498fb5daf1f36ac2d78acc339464f950703b8c019892f982b90b',0,0,NULL,0);
INSERT INTO "edges" VALUES(2,5,8544083729816890265,'open','conformance','dump-f31f5d02fde8~cerztevqiqfm76evalvueprd7bf',1136905686294387024,'open',NULL,'cancel','chain',0,NULL,'conformance@0','74234e98afe7498fb5daf1f36ac2d78acc339464f950703b8c019892f982b90b',0,0,NULL,0);
INSERT INTO "edges" VALUES(3,17,1290777828958657322,'kept','conformance','dump-ed2621f5da13~c6hktlvlrrhb65bjm6gv7dfedv5',8135418449176782339,'open',NULL,'cancel','chain',0,NULL,'conformance@0','74234e98afe7498fb5daf1f36ac2d78acc339464f950703b8c019892f982b90b',0,0,NULL,0);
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
INSERT INTO "events" VALUES(1,1,'EXECUTION_STARTED','{"workflow":"conformance","code_version":"0","queue":"queue-93acc1e493af","input":null,"parent":null,"cancel":false}',NULL,0,1,NULL,NULL,'key-89208ac7bf86','452c7a0d23c7df9be4750c70d85fe477b6285d4ee3d2b3bd8f278f16d2982c36',NULL,1798373355995,NULL);
INSERT INTO "events" VALUES(2,1,'EXECUTION_STARTED','{"workflow":"conformance","code_version":"0","queue":null,"input":null,"parent":null,"cancel":false}',NULL,0,1,NULL,NULL,'key-361fdf7e621f','9724f5ae18ba47d9ab48b27d84a8dbd1ff58294b25a91e7c9bb4a50590186962',NULL,1798373356020,NULL);
INSERT INTO "events" VALUES(3,1,'EXECUTION_STARTED','{"workflow":"conformance","code_version":"0","queue":"queue-9bca6a679a40","input":null,"parent":null,"cancel":false}',NULL,0,1,NULL,NULL,'key-197b4aec7cde','0b9312543e064ac3671c9849cd144c12257664201d150ce13a5cf593a7cededf',NULL,1798373356044,NULL);
INSERT INTO "events" VALUES(4,1,'EXECUTION_STARTED','{"workflow":"conformance","code_version":"0","queue":"queue-9bca6a679a40","input":null,"parent":null,"cancel":false}',NULL,0,1,NULL,NULL,'key-c450c3af9cd4','43b4e855215e51076146788040d404869422e6bb884444a9ff9213da7c181176',NULL,1798373356093,NULL);
INSERT INTO "events" VALUES(5,1,'EXECUTION_STARTED','{"workflow":"conformance","code_version":"0","queue":"queue-93acc1e493af","input":null,"parent":null,"cancel":false}',NULL,0,1,NULL,NULL,'key-f335e59503ac','2095456f6f893dbbd6a0bce76c591a066b612f76ebec579242f48d1f4d25edea',NULL,1798373356113,NULL);
INSERT INTO "events" VALUES(5,2,'loaded','{"loom.value":"8dd8c429f56aeaccae1c540f78a366e07f80c0a73bb128291b6bca3ba349abc9","bytes":7}',NULL,4294967297,0,NULL,NULL,'key-cb9e7d4aee75','6f8e5f93cb9c087eb02d71653926f30da13a67efa080b578c79c2dfe683ff356',NULL,1798373356167,NULL);
INSERT INTO "events" VALUES(5,3,'CHILD_STARTED','{"key":"done","child":{"namespace":"conformance","execution_id":"dump-f31f5d02fde8~ckfgzwdb5jatqoxcfzq6lqrdqcs","incarnation":"5375091808397420790"},"workflow":"conformance","attached":false}',NULL,4294967297,1,NULL,NULL,'key-bd7d83e226c5','f1950ff4b1941bde47c260d0556176bf63074ed43d06cfab940092266176a98d',NULL,1798373356195,NULL);
INSERT INTO "events" VALUES(5,4,'CHILD_STARTED','{"key":"open","child":{"namespace":"conformance","execution_id":"dump-f31f5d02fde8~cerztevqiqfm76evalvueprd7bf","incarnation":"1136905686294387024"},"workflow":"conformance","attached":false}',NULL,4294967297,1,NULL,NULL,'key-79a43c53f874','9e9c4f153d46717f9e1223111a391a9f5255c565ffbc150c465e22a5eb887316',NULL,1798373356217,NULL);
INSERT INTO "events" VALUES(5,5,'EXECUTION_SUSPENDED','{"waits":[{"id":"open","child":{"key":"open"}},{"id":"mail","message":{"name":"mail","key":"k"}}],"seen_cancel_seq":null}',NULL,4294967297,1,NULL,NULL,'key-11f89c8e7a24','d3f121f4fad38504d24266678186e05a09e604e8dfd25af2fcdcdff75f4a3bbd',NULL,1798373356263,NULL);
INSERT INTO "events" VALUES(6,1,'EXECUTION_STARTED','{"workflow":"conformance","code_version":"0","queue":"queue-93acc1e493af","input":null,"parent":{"namespace":"conformance","execution_id":"dump-f31f5d02fde8","incarnation":"8544083729816890265","key":"done"},"cancel":false}',NULL,0,1,NULL,NULL,NULL,NULL,NULL,1798373356195,NULL);
INSERT INTO "events" VALUES(6,2,'EXECUTION_COMPLETED','{"paid":3}',NULL,4294967297,1,NULL,NULL,'key-a23ec0f46457','f7ffb2ab4cc09a8e8c62754fe501ec0114ce0dd2504deedcd90fbcfcf6b4cfa2',NULL,1798373356255,NULL);
INSERT INTO "events" VALUES(7,1,'EXECUTION_STARTED','{"workflow":"conformance","code_version":"0","queue":"queue-93acc1e493af","input":null,"parent":{"namespace":"conformance","execution_id":"dump-f31f5d02fde8","incarnation":"8544083729816890265","key":"open"},"cancel":false}',NULL,0,1,NULL,NULL,NULL,NULL,NULL,1798373356217,NULL);
INSERT INTO "events" VALUES(8,1,'EXECUTION_STARTED','{"workflow":"conformance","code_version":"0","queue":"queue-93acc1e493af","input":null,"parent":null,"cancel":false}',NULL,0,1,NULL,NULL,'key-233e92a29d4d','4ac20cc67dc5935c3c3f586789fb208fad6a3d06b9b936db7505fbe611cb0d2f',NULL,1798373356292,NULL);
INSERT INTO "events" VALUES(8,2,'EXECUTION_SUSPENDED','{"waits":[{"id":"mail","message":{"name":"mail","key":null}}],"seen_cancel_seq":null}',NULL,4294967297,1,NULL,NULL,'key-b472484a0ba0','916dee6e56bb2e25fe25c84cb4272095ca3ff6edf40da39a4eae495ba8f7a050',NULL,1798373356323,NULL);
INSERT INTO "events" VALUES(8,3,'MESSAGE_CONSUMED','{"message_id":"message-048820b37efd","name":"mail","key":null,"payload":{"text":"é\\u0000"},"wait":"mail"}',NULL,4294967298,1,NULL,NULL,NULL,NULL,NULL,1798373356344,NULL);
INSERT INTO "events" VALUES(8,4,'EXECUTION_RESUMED','{"wait":"mail","keys":null,"by":"send"}',NULL,4294967298,1,NULL,2,NULL,NULL,NULL,1798373356344,NULL);
INSERT INTO "events" VALUES(9,1,'EXECUTION_STARTED','{"workflow":"conformance","code_version":"0","queue":"queue-93acc1e493af","input":null,"parent":null,"cancel":false}',NULL,0,1,NULL,NULL,'key-cc2de9e9aa43','07d72861fee135d51ae72ebbdf89f93fe8efe0235a316fc1471bfaabc657637c',NULL,1798373356352,NULL);
INSERT INTO "events" VALUES(9,2,'EXECUTION_SUSPENDED','{"waits":[{"id":"timer","timer":{"wake_at":1798376956384,"delay_ms":null}}],"seen_cancel_seq":null}',NULL,4294967297,1,NULL,NULL,'key-c48c081d9163','3907390c44406da77967f3783337886074ff32f568f4adc39ac35b5d592c2dac',NULL,1798373356384,NULL);
INSERT INTO "events" VALUES(9,3,'EXECUTION_CANCEL_REQUESTED','{"by":"request","reason":null}',NULL,4294967297,1,NULL,NULL,NULL,NULL,NULL,1798373356400,NULL);
INSERT INTO "events" VALUES(9,4,'EXECUTION_RESUMED','{"wait":null,"keys":null,"by":"cancel"}',NULL,4294967298,1,NULL,2,NULL,NULL,NULL,1798373356400,NULL);
INSERT INTO "events" VALUES(10,1,'EXECUTION_STARTED','{"workflow":"conformance","code_version":"0","queue":"queue-93acc1e493af","input":null,"parent":null,"cancel":false}',NULL,0,1,NULL,NULL,'key-32a2de04e570','8dff0ba4ec254a36d3651a61b5700600c3635a2c61000ab88a6833ddadf9cdd6',NULL,1798373356412,NULL);
INSERT INTO "events" VALUES(10,2,'EXECUTION_COMPLETED','null',NULL,4294967297,1,NULL,NULL,'key-43cf78facf8b','adbb3a4e785156bfb434996284aba591fa6767f45b878c79f76eed176267fa2a',NULL,1798373356451,NULL);
INSERT INTO "events" VALUES(11,1,'EXECUTION_STARTED','{"workflow":"conformance","code_version":"0","queue":"queue-93acc1e493af","input":null,"parent":null,"cancel":false}',NULL,0,1,NULL,NULL,'key-8b4df82a56ac','1e78f6241747290aca57685a236c4ce32b014ab30944675dba699a1cfd28a664',NULL,1798373356470,NULL);
INSERT INTO "events" VALUES(11,2,'EXECUTION_FAILED','null',NULL,4294967297,1,NULL,NULL,'key-78d7c83d2678','8933c0f31b519522e7052efa5a0d81ff6df86c28b4a73f41e4a7ae733e6799ab',NULL,1798373356513,NULL);
INSERT INTO "events" VALUES(12,1,'EXECUTION_STARTED','{"workflow":"conformance","code_version":"0","queue":"queue-93acc1e493af","input":null,"parent":null,"cancel":false}',NULL,0,1,NULL,NULL,'key-43bf11af4a0c','b9613b7391bfae645c2e7cb768302abf34349fa18acdc18b2b04e23f89aa1cbc',NULL,1798373356525,NULL);
INSERT INTO "events" VALUES(12,2,'EXECUTION_CANCEL_REQUESTED','{"by":"request","reason":null}',NULL,4294967297,1,NULL,NULL,NULL,NULL,NULL,1798373356559,NULL);
INSERT INTO "events" VALUES(12,3,'EXECUTION_CANCELLED','{"by":"request","reason":null,"detail":null}',NULL,4294967297,1,NULL,NULL,'key-8693508e9f99','73eee36dd6a3d9760985458756d4e3ce7e3e822bebc50e7f6f86c65d50052e9d',NULL,1798373356572,NULL);
INSERT INTO "events" VALUES(13,1,'EXECUTION_STARTED','{"workflow":"conformance","code_version":"0","queue":"queue-93acc1e493af","input":null,"parent":null,"cancel":false}',NULL,0,1,NULL,NULL,'key-46c4e28b05d9','03192427e466d8e16c52771cec0f10c8002b5c987b703805e6040e5573e5c02b',NULL,1798373356592,NULL);
INSERT INTO "events" VALUES(13,2,'EXECUTION_COMPLETED','null',NULL,4294967297,1,NULL,NULL,'key-17c313831154','1753baa9662b4953f5ca49497343f99eb037ad34775e92100401c3682a024abe',NULL,1798373356618,NULL);
INSERT INTO "events" VALUES(15,1,'EXECUTION_STARTED','{"workflow":"conformance","code_version":"0","queue":"queue-93acc1e493af","input":null,"parent":null,"cancel":false}',NULL,0,1,NULL,NULL,'key-2be33d4238f3','466d2ec8a071be81adc332da617b1717a2221f8efa24b0eacd69998c7c6bbe5b',NULL,1798373356732,NULL);
INSERT INTO "events" VALUES(15,2,'CHILD_STARTED','{"key":"kept","child":{"namespace":"conformance","execution_id":"dump-ed2621f5da13~c6hktlvlrrhb65bjm6gv7dfedv5","incarnation":"8135418449176782339"},"workflow":"conformance","attached":false}',NULL,4294967297,1,NULL,NULL,'key-05426f79260d','db9ebb939f2ace013257e386b65e05e96de67dc794dd6ef0dca2bd774f01378f',NULL,1798373356772,NULL);
INSERT INTO "events" VALUES(15,3,'EXECUTION_CONTINUED','{"next":{"namespace":"conformance","execution_id":"dump-ed2621f5da13","incarnation":"1290777828958657322"}}',NULL,4294967297,1,NULL,NULL,'key-4069f8b71eeb','480eef0ad71f99771467daea76c3ecf07bd1a91cfe779d08f8ef3b1ae9a90f8e',NULL,1798373356824,NULL);
INSERT INTO "events" VALUES(16,1,'EXECUTION_STARTED','{"workflow":"conformance","code_version":"0","queue":"queue-93acc1e493af","input":null,"parent":{"namespace":"conformance","execution_id":"dump-ed2621f5da13","incarnation":"4956438897526256706","key":"kept"},"cancel":false}',NULL,0,1,NULL,NULL,NULL,NULL,NULL,1798373356772,NULL);
INSERT INTO "events" VALUES(17,1,'EXECUTION_STARTED','{"workflow":"conformance","code_version":"0","queue":"queue-93acc1e493af","input":null,"parent":null,"cancel":false}',NULL,4294967297,1,NULL,NULL,NULL,NULL,NULL,1798373356824,NULL);
INSERT INTO "events" VALUES(18,1,'EXECUTION_STARTED','{"workflow":"conformance","code_version":"0","queue":"queue-93acc1e493af","input":null,"parent":null,"cancel":false}',NULL,0,1,NULL,NULL,'key-4b1240f7bd2b','801887ec077c31b672f051daf8aef243b943fef244530ebbb0c9e04a7987dd81',NULL,1798373356845,NULL);
INSERT INTO "events" VALUES(19,1,'EXECUTION_STARTED','{"workflow":"conformance","code_version":"0","queue":"queue-93acc1e493af","input":null,"parent":null,"cancel":false}',NULL,0,1,NULL,NULL,'key-0338998f61fd','ebf81f8fdbd7b7567a023dee69ab82492bc7edc55d31d94e19730cdfb6769e56',NULL,1798373356959,NULL);
INSERT INTO "events" VALUES(19,2,'EXECUTION_APPROVAL_REQUESTED','{"key":"refund"}',NULL,4294967297,1,NULL,NULL,'key-bf772e017bed','22b5234dac685c1740165f1cdc6bd13b0c7b23253ef2d77b375013fa1e7efecd',NULL,1798373357108,NULL);
INSERT INTO "events" VALUES(20,1,'EXECUTION_STARTED','{"workflow":"conformance","code_version":"0","queue":"queue-93acc1e493af","input":null,"parent":null,"cancel":false}',NULL,0,1,NULL,NULL,'key-8efcafb52603','e442933be35e12f75f0fa2e204e15d4ca0c82a2e04c831003777baa06f99405b',NULL,1798373357016,NULL);
INSERT INTO "events" VALUES(20,2,'EXECUTION_SUSPENDED','{"waits":[{"id":"timer","timer":{"wake_at":1798373357083,"delay_ms":null}}],"seen_cancel_seq":null}',NULL,4294967297,1,NULL,NULL,'key-e67c3ea48ce5','21d72ccb480cdad9b6a614c1433da35e0a08cfdf6b9c3819a669b5704a45cecd',NULL,1798373357083,NULL);
INSERT INTO "events" VALUES(21,1,'EXECUTION_STARTED','{"workflow":"conformance","code_version":"0","queue":"q","input":null,"parent":null,"cancel":false,"schedule":{"name":"nightly","time":1798373357000,"offset_s":3600,"zone":"Europe/Berlin","rules":"VFppZjIAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAQAAAAEAAAAAAAAAVFppZjIAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAA8AAAABAAAABL/////b6Jh+P////+bDBdg/////5vV2vD/////nNmukP////+dpLWQ/////565kJD/////n4SXkP/////ICXGQ/////8znSxD/////zakXkP/////OokMQ/////8+SNBD/////0IIlEP/////RchYQ/////9G2lgD/////0li+gP/////SoU8Q/////9NjG5D/////1EsjkP/////VOdEg/////9Vn55D/////1ahzAP/////WKbQQ/////9csGhD/////2AmWEP/////ZAsGQ/////9npeBAAAAAAE01EEAAAAAAUM/qQAAAAABUj65AAAAAAFhPckAAAAAAXA82QAAAAABfzvpAAAAAAGOOvkAAAAAAZ06CQAAAAABrDkZAAAAAAG7y9EAAAAAAcrK4QAAAAAB2cnxAAAAAAHoyQEAAAAAAffIEQAAAAACBschAAAAAAIVxjEAAAAAAiTFQQAAAAACM8RRAAAAAAJCw2EAAAAAAlHCcQAAAAACYMGBAAAAAAJwVDkAAAAAAn9TSQAAAAACjlJZAAAAAAKdUWkAAAAAAqxQeQAAAAACu0+JAAAAAALKTpkAAAAAAtlNqQAAAAAC6Ey5AAAAAAL3S8kAAAAAAwZK2QAAAAADFd2RACAQIBAgECAQIBAgECAQMBAgECAQMBAgECAQIBAgECAQIBAgECAQIBAgECAQIBAgECAQIBAgECAQIBAgEAAAyIAAAAABwgAQQAAA4QAAkAACowAQ1MTVQAQ0VTVABDRVQAQ0VNVAAKQ0VULTFDRVNULE0zLjUuMCxNMTAuNS4wLzMK"}}',NULL,0,1,NULL,NULL,NULL,NULL,NULL,1798373357199,NULL);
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
INSERT INTO "firings" VALUES(8139666841569259695,1,1798373357000,NULL,1798373357199,'run','started','nightly~run-48712a5c16ff',NULL);
CREATE TABLE grants (
    head  INTEGER NOT NULL,
    token INTEGER NOT NULL,
    rule  TEXT    NOT NULL,
    owner TEXT,
    at    INTEGER NOT NULL,
    PRIMARY KEY (head, token)
) STRICT, WITHOUT ROWID;
INSERT INTO "grants" VALUES(5,4294967297,'claim','owner-2d5777f75b36',1798373356131);
INSERT INTO "grants" VALUES(6,4294967297,'claim','owner-0e422713e0d5',1798373356241);
INSERT INTO "grants" VALUES(8,4294967297,'claim','owner-1294b905a1c7',1798373356312);
INSERT INTO "grants" VALUES(9,4294967297,'claim','owner-bb033315922f',1798373356371);
INSERT INTO "grants" VALUES(10,4294967297,'claim','owner-64253ddca111',1798373356432);
INSERT INTO "grants" VALUES(11,4294967297,'claim','owner-686472d4f59a',1798373356495);
INSERT INTO "grants" VALUES(12,4294967297,'claim','owner-5ebbe10352c3',1798373356543);
INSERT INTO "grants" VALUES(13,4294967297,'claim','owner-aef32f61a954',1798373356602);
INSERT INTO "grants" VALUES(15,4294967297,'claim','owner-11bcf75cc41c',1798373356755);
INSERT INTO "grants" VALUES(18,4294967297,'claim','owner-d30fd7442c5e',1798373356872);
INSERT INTO "grants" VALUES(18,4294967298,'claim','owner-03fdd6ce3ce9',1798373356920);
INSERT INTO "grants" VALUES(19,4294967297,'claim','owner-489c9bca3b7f',1798373356989);
INSERT INTO "grants" VALUES(20,4294967297,'claim','owner-9c922914d217',1798373357036);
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
    delay_ms            INTEGER, rules INTEGER, subject TEXT, postponed_until INTEGER, deletion TEXT, rerun_of TEXT, rerun_as INTEGER, "group" TEXT, priority INTEGER, shares_slot INTEGER, successor INTEGER, inbox_mark TEXT,
    UNIQUE (namespace, execution_id)
) STRICT;
INSERT INTO "heads" VALUES(1,'conformance','dump-5a4e8195e84a',6204454407713923420,6204454407713923420,1,0,0,NULL,NULL,NULL,'pending',1,NULL,NULL,NULL,NULL,0,'conformance','0','queue-93acc1e493af',NULL,NULL,NULL,NULL,NULL,6204454407713923420,NULL,NULL,NULL,0,NULL,116,1798373355995,1798373355995,NULL,NULL,NULL,NULL,7,NULL,0,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL);
INSERT INTO "heads" VALUES(2,'conformance','dump-f9189ef07315',1169384898635940370,1169384898635940370,1,1,0,NULL,NULL,NULL,'pending',1,NULL,NULL,NULL,NULL,0,'conformance','0',NULL,NULL,1798376956020,NULL,NULL,NULL,1169384898635940370,NULL,NULL,NULL,0,NULL,100,1798373356020,1798373356020,NULL,NULL,NULL,NULL,7,NULL,0,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL);
INSERT INTO "heads" VALUES(3,'conformance','lanes-a1971a0792b5',4997433606134528866,4997433606134528866,1,0,0,NULL,NULL,NULL,'pending',1,NULL,NULL,NULL,NULL,0,'conformance','0','queue-9bca6a679a40',NULL,NULL,NULL,NULL,NULL,4997433606134528866,NULL,NULL,NULL,0,NULL,116,1798373356044,1798373356044,NULL,NULL,NULL,NULL,7,NULL,0,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,'acme',1,NULL,NULL,NULL);
INSERT INTO "heads" VALUES(4,'conformance','lanes-ef5c98c8cd54',2990513488904960196,2990513488904960196,1,0,0,NULL,NULL,NULL,'pending',1,NULL,NULL,NULL,NULL,0,'conformance','0','queue-9bca6a679a40',NULL,NULL,NULL,NULL,NULL,2990513488904960196,NULL,NULL,NULL,0,NULL,116,1798373356093,1798373356093,NULL,NULL,NULL,NULL,7,NULL,0,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,'globex',NULL,NULL,NULL,NULL);
INSERT INTO "heads" VALUES(5,'conformance','dump-f31f5d02fde8',8544083729816890265,8544083729816890265,1,0,4294967297,'5edf0606642947c37172b450fe1143bf3fee872d11259a2e9f5c558a68f0bdac',NULL,1798373416131,'parked',5,NULL,5,'[{"id":"open","child":{"key":"open"}},{"id":"mail","message":{"name":"mail","key":"k"}}]',NULL,0,'conformance','0','queue-93acc1e493af',NULL,NULL,NULL,NULL,NULL,8544083729816890265,NULL,NULL,NULL,0,NULL,710,1798373356113,1798373356263,NULL,NULL,NULL,NULL,7,NULL,0,NULL,NULL,60000,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL);
INSERT INTO "heads" VALUES(6,'conformance','dump-f31f5d02fde8~ckfgzwdb5jatqoxcfzq6lqrdqcs',5375091808397420790,5375091808397420790,1,0,4294967297,NULL,NULL,NULL,'completed',2,NULL,NULL,NULL,NULL,0,'conformance','0','queue-93acc1e493af',NULL,NULL,5,8544083729816890265,'done',8544083729816890265,NULL,NULL,NULL,0,NULL,233,1798373356195,1798373356255,1798373356255,'completed','fa6e5718bd5d9417beaa3c279f83459c1c26d04df67ecbcdd5a0083389af72ab',NULL,7,NULL,0,NULL,NULL,60000,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL);
INSERT INTO "heads" VALUES(7,'conformance','dump-f31f5d02fde8~cerztevqiqfm76evalvueprd7bf',1136905686294387024,1136905686294387024,1,0,0,NULL,NULL,NULL,'pending',1,NULL,NULL,NULL,NULL,0,'conformance','0','queue-93acc1e493af',NULL,NULL,5,8544083729816890265,'open',8544083729816890265,NULL,NULL,NULL,0,NULL,223,1798373356217,1798373356217,NULL,NULL,NULL,NULL,7,NULL,0,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL);
INSERT INTO "heads" VALUES(8,'conformance','dump-de86f6d3b358',1999503852505165496,1999503852505165496,1,0,4294967298,NULL,NULL,NULL,'running',4,NULL,NULL,NULL,NULL,0,'conformance','0','queue-93acc1e493af',NULL,NULL,NULL,NULL,NULL,1999503852505165496,NULL,NULL,NULL,0,NULL,347,1798373356292,1798373356344,NULL,NULL,NULL,NULL,7,NULL,0,NULL,NULL,60000,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL);
INSERT INTO "heads" VALUES(9,'conformance','dump-ca5a0d1e4a43',3055952831359029086,3055952831359029086,1,0,4294967298,NULL,NULL,NULL,'running',4,NULL,NULL,NULL,NULL,0,'conformance','0','queue-93acc1e493af',NULL,NULL,NULL,NULL,NULL,3055952831359029086,1798373356400,3,1798373956400,0,NULL,284,1798373356352,1798373356400,NULL,NULL,NULL,NULL,7,NULL,0,NULL,NULL,60000,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL);
INSERT INTO "heads" VALUES(10,'conformance','dump-249e349d43ad',6853185962804727745,6853185962804727745,1,0,4294967297,NULL,NULL,NULL,'completed',2,NULL,NULL,NULL,NULL,0,'conformance','0','queue-93acc1e493af',NULL,NULL,NULL,NULL,NULL,6853185962804727745,NULL,NULL,NULL,0,NULL,120,1798373356412,1798373356451,1798373356451,'completed','74234e98afe7498fb5daf1f36ac2d78acc339464f950703b8c019892f982b90b',NULL,7,NULL,0,NULL,NULL,60000,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL);
INSERT INTO "heads" VALUES(11,'conformance','dump-85abb8b0cebe',3205062576466349111,3205062576466349111,1,0,4294967297,NULL,NULL,NULL,'failed',2,NULL,NULL,NULL,NULL,0,'conformance','0','queue-93acc1e493af',NULL,NULL,NULL,NULL,NULL,3205062576466349111,NULL,NULL,NULL,0,NULL,120,1798373356470,1798373356513,1798373356513,'failed','74234e98afe7498fb5daf1f36ac2d78acc339464f950703b8c019892f982b90b',NULL,7,NULL,0,NULL,NULL,60000,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL);
INSERT INTO "heads" VALUES(12,'conformance','dump-7679974020f0',4935248183623155743,4935248183623155743,1,0,4294967297,NULL,NULL,NULL,'cancelled',3,NULL,NULL,NULL,NULL,0,'conformance','0','queue-93acc1e493af',NULL,NULL,NULL,NULL,NULL,4935248183623155743,1798373356559,2,NULL,0,NULL,190,1798373356525,1798373356572,1798373356572,'cancelled','a723364d1fcd892c771c8d912aed4007e60b5995ed3239220993916027c3b112',NULL,7,NULL,0,NULL,NULL,60000,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL);
INSERT INTO "heads" VALUES(13,'conformance','dump-7e79330aee4a',8194337570147357358,8194337570147357358,1,0,4294967297,NULL,NULL,NULL,'completed',2,NULL,NULL,NULL,NULL,0,'conformance','0','queue-93acc1e493af',NULL,NULL,NULL,NULL,NULL,8194337570147357358,NULL,NULL,NULL,0,NULL,120,1798373356592,1798373356618,1798373356618,'completed','74234e98afe7498fb5daf1f36ac2d78acc339464f950703b8c019892f982b90b',NULL,7,NULL,0,NULL,NULL,60000,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL);
INSERT INTO "heads" VALUES(14,'conformance','dump-edf60121a084',5639580246848734193,5639580246848734193,1,0,4294967297,NULL,NULL,NULL,'deleted',2,NULL,NULL,NULL,NULL,0,'conformance','0','queue-93acc1e493af',NULL,NULL,NULL,NULL,NULL,5639580246848734193,NULL,NULL,NULL,0,NULL,0,1798373356648,1798373356692,1798373356680,'completed','74234e98afe7498fb5daf1f36ac2d78acc339464f950703b8c019892f982b90b',NULL,7,NULL,0,NULL,NULL,60000,NULL,NULL,NULL,NULL,'a request of a client',NULL,NULL,NULL,NULL,NULL,NULL,NULL);
INSERT INTO "heads" VALUES(15,'conformance','dump-ed2621f5da13~4956438897526256706',4956438897526256706,4956438897526256706,1,0,4294967297,NULL,NULL,NULL,'continued',3,NULL,NULL,NULL,NULL,0,'conformance','0','queue-93acc1e493af',NULL,NULL,NULL,NULL,NULL,4956438897526256706,NULL,NULL,NULL,0,NULL,414,1798373356732,1798373356824,1798373356824,'continued','965f833ab016eceff537e4f0f5de8a124f2c6347c302854dda7ebc42779a8285',NULL,7,NULL,0,NULL,NULL,60000,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL);
INSERT INTO "heads" VALUES(16,'conformance','dump-ed2621f5da13~c6hktlvlrrhb65bjm6gv7dfedv5',8135418449176782339,8135418449176782339,1,0,0,NULL,NULL,NULL,'pending',1,NULL,NULL,NULL,NULL,0,'conformance','0','queue-93acc1e493af',NULL,NULL,15,4956438897526256706,'kept',4956438897526256706,NULL,NULL,NULL,0,NULL,223,1798373356772,1798373356772,NULL,NULL,NULL,NULL,7,NULL,0,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL);
INSERT INTO "heads" VALUES(17,'conformance','dump-ed2621f5da13',1290777828958657322,4956438897526256706,2,0,4294967297,NULL,NULL,NULL,'pending',1,NULL,NULL,NULL,NULL,0,'conformance','0','queue-93acc1e493af',NULL,NULL,NULL,NULL,NULL,4956438897526256706,NULL,NULL,NULL,0,NULL,116,1798373356824,1798373356824,NULL,NULL,NULL,NULL,7,NULL,0,NULL,NULL,60000,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL);
INSERT INTO "heads" VALUES(18,'conformance','dump-855a5e10cdcf',918445828207667790,918445828207667790,1,0,4294967298,'63b33def3b3bb5b73c8dea13ea1a2b7dccbb6478b90b07c682150272ec07610b','owner-03fdd6ce3ce9',1798373416920,'running',1,NULL,NULL,NULL,NULL,0,'conformance','0','queue-93acc1e493af',NULL,NULL,NULL,NULL,NULL,918445828207667790,NULL,NULL,NULL,1,NULL,116,1798373356845,1798373356872,NULL,NULL,NULL,NULL,7,NULL,0,NULL,NULL,60000,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL);
INSERT INTO "heads" VALUES(19,'conformance','dump-d7ae805d9330',3092795250979019241,3092795250979019241,1,0,4294967297,'e8ca59dbfcc913c90c1e7b2c81c9f46aabffebf2d4cd0dfb388d422bd257f425','owner-489c9bca3b7f',1798373416989,'running',2,NULL,NULL,NULL,NULL,0,'conformance','0','queue-93acc1e493af',NULL,NULL,NULL,NULL,NULL,3092795250979019241,NULL,NULL,NULL,0,NULL,132,1798373356959,1798373356989,NULL,NULL,NULL,NULL,7,NULL,0,NULL,NULL,60000,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL);
INSERT INTO "heads" VALUES(20,'conformance','dump-b6b14b0e8abc',8117622093078207666,8117622093078207666,1,0,4294967297,NULL,NULL,NULL,'parked',2,NULL,2,'[{"id":"timer","timer":{"wake_at":1798373357083,"delay_ms":null}}]',1798373357083,0,'conformance','0','queue-93acc1e493af',NULL,NULL,NULL,NULL,NULL,8117622093078207666,NULL,NULL,NULL,0,NULL,215,1798373357016,1798373357083,NULL,NULL,NULL,NULL,7,NULL,0,NULL,NULL,60000,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL);
INSERT INTO "heads" VALUES(21,'dumped','nightly~run-48712a5c16ff',1054821314310232492,1054821314310232492,1,0,0,NULL,NULL,NULL,'pending',1,NULL,NULL,NULL,NULL,0,'conformance','0','q',NULL,NULL,NULL,NULL,NULL,1054821314310232492,NULL,NULL,NULL,0,NULL,1140,1798373357199,1798373357199,NULL,NULL,NULL,NULL,7,NULL,0,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL);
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
INSERT INTO "inbox" VALUES(5,'message-ebd753a8767f',1,'mail','other','{"x":1}',NULL,1798373356279,0,NULL,NULL,'{"x":"Decimal"}',NULL,NULL,NULL,NULL);
INSERT INTO "inbox" VALUES(8,'message-048820b37efd',1,'mail',NULL,'{"text":"é\\u0000"}',NULL,1798373356344,1,3,1798373356344,NULL,NULL,NULL,NULL,NULL);
INSERT INTO "inbox" VALUES(17,'message-7ca6ec96e4d7',1,'mail',NULL,'null',NULL,1798373356808,0,NULL,NULL,NULL,NULL,NULL,NULL,NULL);
CREATE TABLE lane_changes (
    id       INTEGER PRIMARY KEY,
    place    TEXT NOT NULL,
    "group"  TEXT NOT NULL,
    priority INTEGER NOT NULL, -- the highest of the executions that it may concern
    freed_at INTEGER -- when a slot became free, or a limit changed
);
INSERT INTO "lane_changes" VALUES(1,'conformance/queue-9bca6a679a40','globex',0,NULL);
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
INSERT INTO "lanes" VALUES('conformance/queue-9bca6a679a40','acme','7 1 2 conformance@0','conformance@0',7,0,1,1,NULL,1,0);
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
INSERT INTO "leader_leases" VALUES('dumped','somebody',1,1798373358443,NULL,1000);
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
INSERT INTO "limits" VALUES(1,'conformance','queue-9bca6a679a40','*',NULL,0,NULL,NULL,NULL,1798373356032);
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
INSERT INTO "nodes" VALUES('timers.old','timers','0.1.0','["redrives"]',1798373357446);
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
INSERT INTO "outbox" VALUES(1,1,'loom.notify-resume.v1','conformance/dump-5a4e8195e84a','{"namespace":"conformance","execution":"dump-5a4e8195e84a","incarnation":"6204454407713923420","queue":"queue-93acc1e493af","workflow":"conformance","reason":"started","sequence":1}',NULL,1798373355995,0,NULL);
INSERT INTO "outbox" VALUES(2,3,'loom.notify-resume.v1','conformance/lanes-a1971a0792b5','{"namespace":"conformance","execution":"lanes-a1971a0792b5","incarnation":"4997433606134528866","queue":"queue-9bca6a679a40","workflow":"conformance","reason":"started","sequence":1}',NULL,1798373356044,0,NULL);
INSERT INTO "outbox" VALUES(3,4,'loom.notify-resume.v1','conformance/lanes-ef5c98c8cd54','{"namespace":"conformance","execution":"lanes-ef5c98c8cd54","incarnation":"2990513488904960196","queue":"queue-9bca6a679a40","workflow":"conformance","reason":"started","sequence":1}',NULL,1798373356093,0,NULL);
INSERT INTO "outbox" VALUES(4,5,'loom.notify-resume.v1','conformance/dump-f31f5d02fde8','{"namespace":"conformance","execution":"dump-f31f5d02fde8","incarnation":"8544083729816890265","queue":"queue-93acc1e493af","workflow":"conformance","reason":"started","sequence":1}',NULL,1798373356113,0,NULL);
INSERT INTO "outbox" VALUES(5,6,'loom.notify-resume.v1','conformance/dump-f31f5d02fde8~ckfgzwdb5jatqoxcfzq6lqrdqcs','{"namespace":"conformance","execution":"dump-f31f5d02fde8~ckfgzwdb5jatqoxcfzq6lqrdqcs","incarnation":"5375091808397420790","queue":"queue-93acc1e493af","workflow":"conformance","reason":"started","sequence":1}',NULL,1798373356195,0,NULL);
INSERT INTO "outbox" VALUES(6,7,'loom.notify-resume.v1','conformance/dump-f31f5d02fde8~cerztevqiqfm76evalvueprd7bf','{"namespace":"conformance","execution":"dump-f31f5d02fde8~cerztevqiqfm76evalvueprd7bf","incarnation":"1136905686294387024","queue":"queue-93acc1e493af","workflow":"conformance","reason":"started","sequence":1}',NULL,1798373356217,0,NULL);
INSERT INTO "outbox" VALUES(7,6,'loom.child-done.v1','conformance/dump-f31f5d02fde8','{"namespace":"conformance","parent":"dump-f31f5d02fde8","parent_incarnation":"8544083729816890265","child_key":"done","child":"dump-f31f5d02fde8~ckfgzwdb5jatqoxcfzq6lqrdqcs","child_incarnation":"5375091808397420790","status":"completed","sequence":2}',NULL,1798373356255,0,NULL);
INSERT INTO "outbox" VALUES(8,5,'loom.execution-parked.v1','conformance/dump-f31f5d02fde8','{"namespace":"conformance","execution":"dump-f31f5d02fde8","incarnation":"8544083729816890265","park_seq":5,"wait_kinds":["child","message"]}',NULL,1798373356263,0,NULL);
INSERT INTO "outbox" VALUES(9,8,'loom.notify-resume.v1','conformance/dump-de86f6d3b358','{"namespace":"conformance","execution":"dump-de86f6d3b358","incarnation":"1999503852505165496","queue":"queue-93acc1e493af","workflow":"conformance","reason":"started","sequence":1}',NULL,1798373356292,0,NULL);
INSERT INTO "outbox" VALUES(10,8,'loom.execution-parked.v1','conformance/dump-de86f6d3b358','{"namespace":"conformance","execution":"dump-de86f6d3b358","incarnation":"1999503852505165496","park_seq":2,"wait_kinds":["message"]}',NULL,1798373356323,0,NULL);
INSERT INTO "outbox" VALUES(11,8,'loom.notify-resume.v1','conformance/dump-de86f6d3b358','{"namespace":"conformance","execution":"dump-de86f6d3b358","incarnation":"1999503852505165496","queue":"queue-93acc1e493af","workflow":"conformance","reason":"send","sequence":4}',NULL,1798373356344,0,NULL);
INSERT INTO "outbox" VALUES(12,9,'loom.notify-resume.v1','conformance/dump-ca5a0d1e4a43','{"namespace":"conformance","execution":"dump-ca5a0d1e4a43","incarnation":"3055952831359029086","queue":"queue-93acc1e493af","workflow":"conformance","reason":"started","sequence":1}',NULL,1798373356352,0,NULL);
INSERT INTO "outbox" VALUES(13,9,'loom.execution-parked.v1','conformance/dump-ca5a0d1e4a43','{"namespace":"conformance","execution":"dump-ca5a0d1e4a43","incarnation":"3055952831359029086","park_seq":2,"wait_kinds":["timer"]}',NULL,1798373356384,0,NULL);
INSERT INTO "outbox" VALUES(14,9,'loom.execution-parked.v1','conformance/dump-ca5a0d1e4a43','{"namespace":"conformance","execution":"dump-ca5a0d1e4a43","incarnation":"3055952831359029086","park_seq":2,"wait_kinds":[]}',NULL,1798373356400,0,NULL);
INSERT INTO "outbox" VALUES(15,9,'loom.notify-resume.v1','conformance/dump-ca5a0d1e4a43','{"namespace":"conformance","execution":"dump-ca5a0d1e4a43","incarnation":"3055952831359029086","queue":"queue-93acc1e493af","workflow":"conformance","reason":"cancel","sequence":4}',NULL,1798373356400,0,NULL);
INSERT INTO "outbox" VALUES(16,10,'loom.notify-resume.v1','conformance/dump-249e349d43ad','{"namespace":"conformance","execution":"dump-249e349d43ad","incarnation":"6853185962804727745","queue":"queue-93acc1e493af","workflow":"conformance","reason":"started","sequence":1}',NULL,1798373356412,0,NULL);
INSERT INTO "outbox" VALUES(17,11,'loom.notify-resume.v1','conformance/dump-85abb8b0cebe','{"namespace":"conformance","execution":"dump-85abb8b0cebe","incarnation":"3205062576466349111","queue":"queue-93acc1e493af","workflow":"conformance","reason":"started","sequence":1}',NULL,1798373356470,0,NULL);
INSERT INTO "outbox" VALUES(18,12,'loom.notify-resume.v1','conformance/dump-7679974020f0','{"namespace":"conformance","execution":"dump-7679974020f0","incarnation":"4935248183623155743","queue":"queue-93acc1e493af","workflow":"conformance","reason":"started","sequence":1}',NULL,1798373356525,0,NULL);
INSERT INTO "outbox" VALUES(19,12,'loom.notify-resume.v1','conformance/dump-7679974020f0','{"namespace":"conformance","execution":"dump-7679974020f0","incarnation":"4935248183623155743","queue":null,"workflow":"conformance","reason":"cancel","sequence":2}',NULL,1798373356559,0,NULL);
INSERT INTO "outbox" VALUES(20,13,'loom.notify-resume.v1','conformance/dump-7e79330aee4a','{"namespace":"conformance","execution":"dump-7e79330aee4a","incarnation":"8194337570147357358","queue":"queue-93acc1e493af","workflow":"conformance","reason":"started","sequence":1}',NULL,1798373356592,0,NULL);
INSERT INTO "outbox" VALUES(21,14,'loom.notify-resume.v1','conformance/dump-edf60121a084','{"namespace":"conformance","execution":"dump-edf60121a084","incarnation":"5639580246848734193","queue":"queue-93acc1e493af","workflow":"conformance","reason":"started","sequence":1}',NULL,1798373356648,0,NULL);
INSERT INTO "outbox" VALUES(22,15,'loom.notify-resume.v1','conformance/dump-ed2621f5da13','{"namespace":"conformance","execution":"dump-ed2621f5da13","incarnation":"4956438897526256706","queue":"queue-93acc1e493af","workflow":"conformance","reason":"started","sequence":1}',NULL,1798373356732,0,NULL);
INSERT INTO "outbox" VALUES(23,16,'loom.notify-resume.v1','conformance/dump-ed2621f5da13~c6hktlvlrrhb65bjm6gv7dfedv5','{"namespace":"conformance","execution":"dump-ed2621f5da13~c6hktlvlrrhb65bjm6gv7dfedv5","incarnation":"8135418449176782339","queue":"queue-93acc1e493af","workflow":"conformance","reason":"started","sequence":1}',NULL,1798373356772,0,NULL);
INSERT INTO "outbox" VALUES(24,15,'loom.notify-resume.v1','conformance/dump-ed2621f5da13','{"namespace":"conformance","execution":"dump-ed2621f5da13","incarnation":"4956438897526256706","queue":null,"workflow":"conformance","reason":"send","sequence":2}',NULL,1798373356808,0,NULL);
INSERT INTO "outbox" VALUES(25,17,'loom.notify-resume.v1','conformance/dump-ed2621f5da13','{"namespace":"conformance","execution":"dump-ed2621f5da13","incarnation":"1290777828958657322","queue":"queue-93acc1e493af","workflow":"conformance","reason":"continued","sequence":1}',NULL,1798373356824,0,NULL);
INSERT INTO "outbox" VALUES(26,18,'loom.notify-resume.v1','conformance/dump-855a5e10cdcf','{"namespace":"conformance","execution":"dump-855a5e10cdcf","incarnation":"918445828207667790","queue":"queue-93acc1e493af","workflow":"conformance","reason":"started","sequence":1}',NULL,1798373356845,0,NULL);
INSERT INTO "outbox" VALUES(27,18,'loom.notify-resume.v1','conformance/dump-855a5e10cdcf','{"namespace":"conformance","execution":"dump-855a5e10cdcf","incarnation":"918445828207667790","queue":"queue-93acc1e493af","workflow":"conformance","reason":"released","sequence":1}',NULL,1798373356891,0,NULL);
INSERT INTO "outbox" VALUES(28,19,'loom.notify-resume.v1','conformance/dump-d7ae805d9330','{"namespace":"conformance","execution":"dump-d7ae805d9330","incarnation":"3092795250979019241","queue":"queue-93acc1e493af","workflow":"conformance","reason":"started","sequence":1}',NULL,1798373356959,0,NULL);
INSERT INTO "outbox" VALUES(29,20,'loom.notify-resume.v1','conformance/dump-b6b14b0e8abc','{"namespace":"conformance","execution":"dump-b6b14b0e8abc","incarnation":"8117622093078207666","queue":"queue-93acc1e493af","workflow":"conformance","reason":"started","sequence":1}',NULL,1798373357016,0,NULL);
INSERT INTO "outbox" VALUES(30,20,'loom.execution-parked.v1','conformance/dump-b6b14b0e8abc','{"namespace":"conformance","execution":"dump-b6b14b0e8abc","incarnation":"8117622093078207666","park_seq":2,"wait_kinds":["timer"]}',NULL,1798373357083,0,NULL);
INSERT INTO "outbox" VALUES(31,0,'loom.execution-parked.v1','dumped/nightly~schedule','{"namespace":"dumped","execution":"nightly~schedule","incarnation":"0","park_seq":0,"wait_kinds":["schedule"]}',NULL,1798373357164,0,NULL);
INSERT INTO "outbox" VALUES(32,21,'loom.notify-resume.v1','dumped/nightly~run-48712a5c16ff','{"namespace":"dumped","execution":"nightly~run-48712a5c16ff","incarnation":"1054821314310232492","queue":"q","workflow":"conformance","reason":"started","sequence":1}',NULL,1798373357199,0,NULL);
INSERT INTO "outbox" VALUES(33,20,'loom.execution-parked.v1','conformance/dump-b6b14b0e8abc','{"namespace":"conformance","execution":"dump-b6b14b0e8abc","incarnation":"8117622093078207666","park_seq":2,"wait_kinds":["timer"]}',NULL,1798373357316,0,NULL);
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
INSERT INTO "polls" VALUES('conformance','queue-9bca6a679a40','conformance@0','owner-646164075e99',1798373356087,NULL,NULL);
INSERT INTO "polls" VALUES('dumped','q','conformance@0','worker',1798373356956,NULL,NULL);
CREATE TABLE queues (
    namespace TEXT    NOT NULL,
    name      TEXT    NOT NULL,
    paused    INTEGER NOT NULL DEFAULT 0, paused_at INTEGER, paused_by TEXT, turn INTEGER NOT NULL DEFAULT 0, last_turn INTEGER NOT NULL DEFAULT 0,
    PRIMARY KEY (namespace, name)
) STRICT, WITHOUT ROWID;
INSERT INTO "queues" VALUES('conformance','queue-9bca6a679a40',1,1798373356107,NULL,0,1);
CREATE TABLE rates (
    namespace   TEXT NOT NULL,
    rate        TEXT NOT NULL,
    key         TEXT NOT NULL,
    last_us     INTEGER NOT NULL,
    interval_us INTEGER NOT NULL,
    booked_us   INTEGER NOT NULL,
    written_at  INTEGER NOT NULL,
    expires_at  INTEGER NOT NULL, ends_us TEXT,
    PRIMARY KEY (namespace, rate, key)
) STRICT;
INSERT INTO "rates" VALUES('conformance','rate-261936079231','',1798373357128000,1000000000000000,0,1798373357128,2798373420000,'{}');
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
INSERT INTO "refusals" VALUES(18,4294967297,'events','stale',4294967298,1,1798373356936,1798373356936);
CREATE TABLE repairs (
    repair     INTEGER PRIMARY KEY,
    head       INTEGER NOT NULL,
    at         INTEGER NOT NULL,
    actor      TEXT,
    findings   TEXT    NOT NULL, -- JSON
    old_values TEXT, -- JSON; null for an acceptance
    reason     TEXT  -- of an acceptance
) STRICT;
INSERT INTO "repairs" VALUES(1,20,1798373357316,NULL,'["head-behind: wake_at is 1 in the head, but 1798373357083 by the log"]','{"head":{"wake_at":1},"edges":[]}',NULL);
CREATE TABLE reports (
    number INTEGER PRIMARY KEY AUTOINCREMENT,
    head   INTEGER NOT NULL,
    step   TEXT    NOT NULL,
    start  INTEGER NOT NULL, -- the place of the first value among those of the step
    "values" TEXT  NOT NULL, -- a JSON array
    fence  INTEGER NOT NULL -- the token of the writer
) STRICT;
INSERT INTO "reports" VALUES(1,5,'answer',0,'["The","cat"]',4294967297);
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
INSERT INTO "schedules" VALUES('dumped','nightly',8139666841569259695,3,'0 3 * * *','Europe/Berlin',NULL,0,'skip','latest','{"workflow":"conformance","queue":"q","recreate":false}',1798373357164,NULL,1,'so that it stays as it is',NULL,NULL,NULL,1798373357220,NULL,1,'nightly~run-48712a5c16ff',0,NULL,0,NULL,NULL,NULL,NULL,0,NULL,NULL,'null',NULL,NULL,NULL,NULL);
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
INSERT INTO "tallies" VALUES(60000,'','',1798373340000,'cancelled',0,1,0);
INSERT INTO "tallies" VALUES(60000,'','',1798373340000,'completed',0,4,157);
INSERT INTO "tallies" VALUES(60000,'','',1798373340000,'failed',0,1,0);
INSERT INTO "tallies" VALUES(60000,'','',1798373340000,'started',0,20,0);
INSERT INTO "tallies" VALUES(60000,'','',1798373340000,'waiting',0,9,0);
INSERT INTO "tallies" VALUES(60000,'conformance','',1798373340000,'cancelled',0,1,0);
INSERT INTO "tallies" VALUES(60000,'conformance','',1798373340000,'completed',0,4,157);
INSERT INTO "tallies" VALUES(60000,'conformance','',1798373340000,'failed',0,1,0);
INSERT INTO "tallies" VALUES(60000,'conformance','',1798373340000,'started',0,19,0);
INSERT INTO "tallies" VALUES(60000,'conformance','',1798373340000,'waiting',0,8,0);
INSERT INTO "tallies" VALUES(60000,'conformance','conformance',1798373340000,'cancelled',0,1,0);
INSERT INTO "tallies" VALUES(60000,'conformance','conformance',1798373340000,'completed',20,1,26);
INSERT INTO "tallies" VALUES(60000,'conformance','conformance',1798373340000,'completed',30,2,71);
INSERT INTO "tallies" VALUES(60000,'conformance','conformance',1798373340000,'completed',60,1,60);
INSERT INTO "tallies" VALUES(60000,'conformance','conformance',1798373340000,'failed',0,1,0);
INSERT INTO "tallies" VALUES(60000,'conformance','conformance',1798373340000,'started',0,19,0);
INSERT INTO "tallies" VALUES(60000,'dumped','',1798373340000,'started',0,1,0);
INSERT INTO "tallies" VALUES(60000,'dumped','',1798373340000,'waiting',0,1,0);
INSERT INTO "tallies" VALUES(60000,'dumped','conformance',1798373340000,'started',0,1,0);
INSERT INTO "tallies" VALUES(1800000,'','',1798372800000,'cancelled',0,1,0);
INSERT INTO "tallies" VALUES(1800000,'','',1798372800000,'completed',0,4,157);
INSERT INTO "tallies" VALUES(1800000,'','',1798372800000,'failed',0,1,0);
INSERT INTO "tallies" VALUES(1800000,'','',1798372800000,'started',0,20,0);
INSERT INTO "tallies" VALUES(1800000,'','',1798372800000,'waiting',0,9,0);
INSERT INTO "tallies" VALUES(1800000,'conformance','',1798372800000,'cancelled',0,1,0);
INSERT INTO "tallies" VALUES(1800000,'conformance','',1798372800000,'completed',0,4,157);
INSERT INTO "tallies" VALUES(1800000,'conformance','',1798372800000,'failed',0,1,0);
INSERT INTO "tallies" VALUES(1800000,'conformance','',1798372800000,'started',0,19,0);
INSERT INTO "tallies" VALUES(1800000,'conformance','',1798372800000,'waiting',0,8,0);
INSERT INTO "tallies" VALUES(1800000,'conformance','conformance',1798372800000,'cancelled',0,1,0);
INSERT INTO "tallies" VALUES(1800000,'conformance','conformance',1798372800000,'completed',20,1,26);
INSERT INTO "tallies" VALUES(1800000,'conformance','conformance',1798372800000,'completed',30,2,71);
INSERT INTO "tallies" VALUES(1800000,'conformance','conformance',1798372800000,'completed',60,1,60);
INSERT INTO "tallies" VALUES(1800000,'conformance','conformance',1798372800000,'failed',0,1,0);
INSERT INTO "tallies" VALUES(1800000,'conformance','conformance',1798372800000,'started',0,19,0);
INSERT INTO "tallies" VALUES(1800000,'dumped','',1798372800000,'started',0,1,0);
INSERT INTO "tallies" VALUES(1800000,'dumped','',1798372800000,'waiting',0,1,0);
INSERT INTO "tallies" VALUES(1800000,'dumped','conformance',1798372800000,'started',0,1,0);
CREATE TABLE tally_cursor (
    one           INTEGER PRIMARY KEY CHECK (one = 1),
    counted_until INTEGER NOT NULL,
    backlogs      TEXT   NOT NULL, -- JSON: by namespace, at that time
    round         TEXT   NOT NULL -- the id of the round that wrote this row
) STRICT;
INSERT INTO "tally_cursor" VALUES(1,1798373357404,'{"conformance": 8, "dumped": 1, "": 9}','454836c597c50b34');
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
INSERT INTO "troubles" VALUES(11,3205062576466349111,0,'conformance','f05de1efbe7cca16','conformance','failed',1798373356513,0,'{"error": "failed", "message": "", "place": "", "source": "", "through": []}');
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
INSERT INTO "versions" VALUES('conformance','queue-9bca6a679a40','conformance','0',1798373356087);
INSERT INTO "versions" VALUES('dumped','q','conformance','0',1798373356956);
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
DELETE FROM "sqlite_sequence";
INSERT INTO "sqlite_sequence" VALUES('outbox',33);
INSERT INTO "sqlite_sequence" VALUES('reports',1);
INSERT INTO "sqlite_sequence" VALUES('approvals',1);
COMMIT;
PRAGMA user_version = 20;
