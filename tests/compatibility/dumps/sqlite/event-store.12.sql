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
INSERT INTO "approvals" VALUES(1,17,'conformance','dump-48aaa149a7b9',5139810617468607600,5139810617468607600,'conformance','refund','null','{}','[]',NULL,'open',1798277551766,NULL,NULL,NULL,NULL,NULL);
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
INSERT INTO "audits" VALUES(1,1,8991565378894012967,1,1,'0aa5938622d9ebed130f3173b35030f76e91eedd866ab741584a908a1374e737','{"port_version":11,"fold":{"last_seq":1},"digest":"0aa5938622d9ebed130f3173b35030f76e91eedd866ab741584a908a1374e737","size":116,"workflow":"conformance"}',NULL,NULL,NULL);
INSERT INTO "audits" VALUES(2,1,8015523359417438965,1,1,'d968b633aa71ea85b659c3984659468774eecf4e2b11be19949e19b7ac69b5e0','{"port_version":11,"fold":{"last_seq":1},"digest":"d968b633aa71ea85b659c3984659468774eecf4e2b11be19949e19b7ac69b5e0","size":100,"workflow":"conformance"}',NULL,NULL,NULL);
INSERT INTO "audits" VALUES(18,1,1584781765440715785,1,2,'304564e0b96683be5207342ed8137dcc49863d5587fa979105576496cfadf37d','{"port_version":11,"fold":{"status":"parked","last_seq":2,"park_seq":2,"greatest_fence":"4294967297"},"digest":"304564e0b96683be5207342ed8137dcc49863d5587fa979105576496cfadf37d","size":215,"has_begun":true,"workflow":"conformance"}','[{"id":"timer","timer":{"wake_at":1798277551764,"delay_ms":null}}]',NULL,NULL);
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
INSERT INTO "clock" VALUES(1,1798277551787);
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
INSERT INTO "edges" VALUES(1,3,271176952385526154,'done','conformance','dump-faa3af12fb47~c4zg2szv63rpofrgnrtg2tlnrbl',149592823744850800,'completed','{"paid":3}','cancel','chain',0,NULL,'conformance@0','74234e98afe7498fb5daf1f36ac2d78acc339464f950703b8c019892f982b90b',0,0,NULL,0);
INSERT INTO "edges" VALUES(2,3,271176952385526154,'open','conformance','dump-faa3af12fb47~cuwmf42qd5t6gyfav24dsez4m5g',576084682518194370,'open',NULL,'cancel','chain',0,NULL,'conformance@0','74234e98afe7498fb5daf1f36ac2d78acc339464f950703b8c019892f982b90b',0,0,NULL,0);
INSERT INTO "edges" VALUES(3,15,6728605829089241427,'kept','conformance','dump-5a011b504feb~cncqohyu35nsduqrc3n74g2wkcs',2803555538154331659,'open',NULL,'cancel','chain',0,NULL,'conformance@0','74234e98afe7498fb5daf1f36ac2d78acc339464f950703b8c019892f982b90b',0,0,NULL,0);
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
INSERT INTO "events" VALUES(1,1,'EXECUTION_STARTED','{"workflow":"conformance","code_version":"0","queue":"queue-ad7aa63d3690","input":null,"parent":null,"cancel":false}',NULL,0,1,NULL,NULL,'key-8cc04393d796','de4438b7169e632282a792cdfd4a5e43add9293e0da7bb6f8b768253a4b57503',NULL,1798277551594,NULL);
INSERT INTO "events" VALUES(2,1,'EXECUTION_STARTED','{"workflow":"conformance","code_version":"0","queue":null,"input":null,"parent":null,"cancel":false}',NULL,0,1,NULL,NULL,'key-a0474ccab182','bad29befef4f8d711aa09c8c48d46c25c3e2d56e1519a3b7e285d11aa0e5917b',NULL,1798277551599,NULL);
INSERT INTO "events" VALUES(3,1,'EXECUTION_STARTED','{"workflow":"conformance","code_version":"0","queue":"queue-ad7aa63d3690","input":null,"parent":null,"cancel":false}',NULL,0,1,NULL,NULL,'key-82acc9d1d63f','dbd1e6bf9ad553ba1551aa9d2bc9eec37a8667618a403c23b64ffdd897328f26',NULL,1798277551601,NULL);
INSERT INTO "events" VALUES(3,2,'loaded','{"loom.value":"8dd8c429f56aeaccae1c540f78a366e07f80c0a73bb128291b6bca3ba349abc9","bytes":7}',NULL,4294967297,0,NULL,NULL,'key-b3f434e6cb1a','3f21ddf743d3244984dbff4421d4763ed81c298365972ab155a2554274687849',NULL,1798277551612,NULL);
INSERT INTO "events" VALUES(3,3,'CHILD_STARTED','{"key":"done","child":{"namespace":"conformance","execution_id":"dump-faa3af12fb47~c4zg2szv63rpofrgnrtg2tlnrbl","incarnation":"149592823744850800"},"workflow":"conformance","attached":false}',NULL,4294967297,1,NULL,NULL,'key-bbc3f438f70f','8da50b3f24f00a8cb0c14ee6a3ab36fedf247f0c0b21e08e0d568c0e3dba002b',NULL,1798277551617,NULL);
INSERT INTO "events" VALUES(3,4,'CHILD_STARTED','{"key":"open","child":{"namespace":"conformance","execution_id":"dump-faa3af12fb47~cuwmf42qd5t6gyfav24dsez4m5g","incarnation":"576084682518194370"},"workflow":"conformance","attached":false}',NULL,4294967297,1,NULL,NULL,'key-3e5744722600','581a8d488a02ccdc8c425296006f552fea6d7b388d7a127b77261bea95f26f31',NULL,1798277551619,NULL);
INSERT INTO "events" VALUES(3,5,'EXECUTION_SUSPENDED','{"waits":[{"id":"open","child":{"key":"open"}},{"id":"mail","message":{"name":"mail","key":"k"}}],"seen_cancel_seq":null}',NULL,4294967297,1,NULL,NULL,'key-99c92218139c','0534945c2a481f01ded2f6f14e2c6aaf5f33c7c24e630650605d8f1efe6c687a',NULL,1798277551635,NULL);
INSERT INTO "events" VALUES(4,1,'EXECUTION_STARTED','{"workflow":"conformance","code_version":"0","queue":"queue-ad7aa63d3690","input":null,"parent":{"namespace":"conformance","execution_id":"dump-faa3af12fb47","incarnation":"271176952385526154","key":"done"},"cancel":false}',NULL,0,1,NULL,NULL,NULL,NULL,NULL,1798277551617,NULL);
INSERT INTO "events" VALUES(4,2,'EXECUTION_COMPLETED','{"paid":3}',NULL,4294967297,1,NULL,NULL,'key-460137a50977','d57121bb1326ebf1b7886e77b63fdcd8f978711208e4d718afae9b30616702ea',NULL,1798277551629,NULL);
INSERT INTO "events" VALUES(5,1,'EXECUTION_STARTED','{"workflow":"conformance","code_version":"0","queue":"queue-ad7aa63d3690","input":null,"parent":{"namespace":"conformance","execution_id":"dump-faa3af12fb47","incarnation":"271176952385526154","key":"open"},"cancel":false}',NULL,0,1,NULL,NULL,NULL,NULL,NULL,1798277551619,NULL);
INSERT INTO "events" VALUES(6,1,'EXECUTION_STARTED','{"workflow":"conformance","code_version":"0","queue":"queue-ad7aa63d3690","input":null,"parent":null,"cancel":false}',NULL,0,1,NULL,NULL,'key-e87f5e14a62c','197e5ab1ff3a7998dc2bed47734fc455073f4c4b1a3958bce28b6f818b7f42cc',NULL,1798277551641,NULL);
INSERT INTO "events" VALUES(6,2,'EXECUTION_SUSPENDED','{"waits":[{"id":"mail","message":{"name":"mail","key":null}}],"seen_cancel_seq":null}',NULL,4294967297,1,NULL,NULL,'key-dcfbd234460e','fb3f5a26933009ae19b1aa8f9ca56a1453cbdffeed121157a0a2d42beb943a4a',NULL,1798277551649,NULL);
INSERT INTO "events" VALUES(6,3,'MESSAGE_CONSUMED','{"message_id":"message-52d03ec6722a","name":"mail","key":null,"payload":{"text":"é\\u0000"},"wait":"mail"}',NULL,4294967298,1,NULL,NULL,NULL,NULL,NULL,1798277551655,NULL);
INSERT INTO "events" VALUES(6,4,'EXECUTION_RESUMED','{"wait":"mail","keys":null,"by":"send"}',NULL,4294967298,1,NULL,2,NULL,NULL,NULL,1798277551655,NULL);
INSERT INTO "events" VALUES(7,1,'EXECUTION_STARTED','{"workflow":"conformance","code_version":"0","queue":"queue-ad7aa63d3690","input":null,"parent":null,"cancel":false}',NULL,0,1,NULL,NULL,'key-908c213a36a8','154e810375c741f0df1a185483bf46478443ddd2b158dba3119d87c35e241ae2',NULL,1798277551658,NULL);
INSERT INTO "events" VALUES(7,2,'EXECUTION_SUSPENDED','{"waits":[{"id":"timer","timer":{"wake_at":1798281151662,"delay_ms":null}}],"seen_cancel_seq":null}',NULL,4294967297,1,NULL,NULL,'key-110a07d098e5','204dc866f58021fa8bab0e759ad42d2ccab32acd64ca3375a7b14ea15f2ce159',NULL,1798277551662,NULL);
INSERT INTO "events" VALUES(7,3,'EXECUTION_CANCEL_REQUESTED','{"by":"request","reason":null}',NULL,4294967297,1,NULL,NULL,NULL,NULL,NULL,1798277551665,NULL);
INSERT INTO "events" VALUES(7,4,'EXECUTION_RESUMED','{"wait":null,"keys":null,"by":"cancel"}',NULL,4294967298,1,NULL,2,NULL,NULL,NULL,1798277551665,NULL);
INSERT INTO "events" VALUES(8,1,'EXECUTION_STARTED','{"workflow":"conformance","code_version":"0","queue":"queue-ad7aa63d3690","input":null,"parent":null,"cancel":false}',NULL,0,1,NULL,NULL,'key-7e01d666fb96','458e3c2039086b63439413578fa41fcfcf63fdb04b74d427c783b06ac9bb80c6',NULL,1798277551667,NULL);
INSERT INTO "events" VALUES(8,2,'EXECUTION_COMPLETED','null',NULL,4294967297,1,NULL,NULL,'key-7df98d9cd27b','569032848931ae0f48139d8acf96a164c044111dbaa9b7f604e4e8fa95c8dba3',NULL,1798277551672,NULL);
INSERT INTO "events" VALUES(9,1,'EXECUTION_STARTED','{"workflow":"conformance","code_version":"0","queue":"queue-ad7aa63d3690","input":null,"parent":null,"cancel":false}',NULL,0,1,NULL,NULL,'key-911cf9900ead','538d9e7bc3c58ccbce07c5c7b75ad68a296c07e30376e815b3e34bc4620be167',NULL,1798277551673,NULL);
INSERT INTO "events" VALUES(9,2,'EXECUTION_FAILED','null',NULL,4294967297,1,NULL,NULL,'key-d2604dc9bb12','e6eab1e05f92cf6072df98ca8caf439058ad18cb8e62267f0ac1e344680dbced',NULL,1798277551678,NULL);
INSERT INTO "events" VALUES(10,1,'EXECUTION_STARTED','{"workflow":"conformance","code_version":"0","queue":"queue-ad7aa63d3690","input":null,"parent":null,"cancel":false}',NULL,0,1,NULL,NULL,'key-8fa7374ea5fc','2022369708a47ed1cd7b6c76454c13bc83688355c095664cfc5295e760a748af',NULL,1798277551679,NULL);
INSERT INTO "events" VALUES(10,2,'EXECUTION_CANCEL_REQUESTED','{"by":"request","reason":null}',NULL,4294967297,1,NULL,NULL,NULL,NULL,NULL,1798277551684,NULL);
INSERT INTO "events" VALUES(10,3,'EXECUTION_CANCELLED','{"by":"request","reason":null,"detail":null}',NULL,4294967297,1,NULL,NULL,'key-0b8dbd1eac84','36cd83c71fa9e633c4a7b9e71a9d33d5ee6aadadaac37de942ed868579f9f3b0',NULL,1798277551687,NULL);
INSERT INTO "events" VALUES(11,1,'EXECUTION_STARTED','{"workflow":"conformance","code_version":"0","queue":"queue-ad7aa63d3690","input":null,"parent":null,"cancel":false}',NULL,0,1,NULL,NULL,'key-3523106a875d','c0b925064a2c095a6aa2207b8a371c051fc256b7ff04b4eb560c176619f1c1b3',NULL,1798277551692,NULL);
INSERT INTO "events" VALUES(11,2,'EXECUTION_COMPLETED','null',NULL,4294967297,1,NULL,NULL,'key-65b738899af9','641b982563e6c2be7f70b1f35975d8b6b734bbfe94a75d681e87a5cebe6352d8',NULL,1798277551700,NULL);
INSERT INTO "events" VALUES(13,1,'EXECUTION_STARTED','{"workflow":"conformance","code_version":"0","queue":"queue-ad7aa63d3690","input":null,"parent":null,"cancel":false}',NULL,0,1,NULL,NULL,'key-dd3d1bae15e3','80a03a3757b2b0e2b903219c25e0cbf75c6d8e829d36016482c84a61e12b306e',NULL,1798277551716,NULL);
INSERT INTO "events" VALUES(13,2,'CHILD_STARTED','{"key":"kept","child":{"namespace":"conformance","execution_id":"dump-5a011b504feb~cncqohyu35nsduqrc3n74g2wkcs","incarnation":"2803555538154331659"},"workflow":"conformance","attached":false}',NULL,4294967297,1,NULL,NULL,'key-d8517220d7e2','5bcb63cbd93f5a8988a7dcf3167705f0c226f300424207200a90aa061c0920a5',NULL,1798277551721,NULL);
INSERT INTO "events" VALUES(13,3,'EXECUTION_CONTINUED','{"next":{"namespace":"conformance","execution_id":"dump-5a011b504feb","incarnation":"6728605829089241427"}}',NULL,4294967297,1,NULL,NULL,'key-21f9569546a4','23be647953669ce930adc187f61b6fe759df4d2c70f924990e79f7d351e51d6f',NULL,1798277551730,NULL);
INSERT INTO "events" VALUES(14,1,'EXECUTION_STARTED','{"workflow":"conformance","code_version":"0","queue":"queue-ad7aa63d3690","input":null,"parent":{"namespace":"conformance","execution_id":"dump-5a011b504feb","incarnation":"6419173942309859954","key":"kept"},"cancel":false}',NULL,0,1,NULL,NULL,NULL,NULL,NULL,1798277551721,NULL);
INSERT INTO "events" VALUES(15,1,'EXECUTION_STARTED','{"workflow":"conformance","code_version":"0","queue":"queue-ad7aa63d3690","input":null,"parent":null,"cancel":false}',NULL,4294967297,1,NULL,NULL,NULL,NULL,NULL,1798277551730,NULL);
INSERT INTO "events" VALUES(16,1,'EXECUTION_STARTED','{"workflow":"conformance","code_version":"0","queue":"queue-ad7aa63d3690","input":null,"parent":null,"cancel":false}',NULL,0,1,NULL,NULL,'key-140cb6eb9be5','0aefa5a27b492c0820d1b58912013b3cc0bbf649fc457204b9e776259deaec27',NULL,1798277551735,NULL);
INSERT INTO "events" VALUES(17,1,'EXECUTION_STARTED','{"workflow":"conformance","code_version":"0","queue":"queue-ad7aa63d3690","input":null,"parent":null,"cancel":false}',NULL,0,1,NULL,NULL,'key-d526fadeb860','29e9e5f85a66b6309d8349ff67e7a1be8af7ebaa26c2ae4e4e9f123cf5ea20f9',NULL,1798277551756,NULL);
INSERT INTO "events" VALUES(17,2,'EXECUTION_APPROVAL_REQUESTED','{"key":"refund"}',NULL,4294967297,1,NULL,NULL,'key-4f6163abbdda','18c64a4c33a67f8fad6e3c944323292888c053c946533b362f4c6da34af2772c',NULL,1798277551766,NULL);
INSERT INTO "events" VALUES(18,1,'EXECUTION_STARTED','{"workflow":"conformance","code_version":"0","queue":"queue-ad7aa63d3690","input":null,"parent":null,"cancel":false}',NULL,0,1,NULL,NULL,'key-169b69250f9b','e76d37b626148e6747affdb4da3ff14d25244eb01eda654d1fce13cda1522b40',NULL,1798277551760,NULL);
INSERT INTO "events" VALUES(18,2,'EXECUTION_SUSPENDED','{"waits":[{"id":"timer","timer":{"wake_at":1798277551764,"delay_ms":null}}],"seen_cancel_seq":null}',NULL,4294967297,1,NULL,NULL,'key-6e7466c3b1d9','aa6fb94ad85e1c732b201e56024c27b1486bef7ad2222da2d14866c8d8331be5',NULL,1798277551764,NULL);
CREATE TABLE grants (
    head  INTEGER NOT NULL,
    token INTEGER NOT NULL,
    rule  TEXT    NOT NULL,
    owner TEXT,
    at    INTEGER NOT NULL,
    PRIMARY KEY (head, token)
) STRICT, WITHOUT ROWID;
INSERT INTO "grants" VALUES(3,4294967297,'claim','owner-c93592c3d498',1798277551604);
INSERT INTO "grants" VALUES(4,4294967297,'claim','owner-70a7b8863953',1798277551626);
INSERT INTO "grants" VALUES(6,4294967297,'claim','owner-2763ccc688b3',1798277551647);
INSERT INTO "grants" VALUES(7,4294967297,'claim','owner-876c7efebe18',1798277551660);
INSERT INTO "grants" VALUES(8,4294967297,'claim','owner-0738f9219f51',1798277551669);
INSERT INTO "grants" VALUES(9,4294967297,'claim','owner-698538b62a7f',1798277551676);
INSERT INTO "grants" VALUES(10,4294967297,'claim','owner-dbc50e96c2ba',1798277551682);
INSERT INTO "grants" VALUES(11,4294967297,'claim','owner-aee92dd249a1',1798277551696);
INSERT INTO "grants" VALUES(13,4294967297,'claim','owner-ce01330f4fb0',1798277551719);
INSERT INTO "grants" VALUES(16,4294967297,'claim','owner-7cd4ce7829e5',1798277551737);
INSERT INTO "grants" VALUES(16,4294967298,'claim','owner-9f10154ed630',1798277551745);
INSERT INTO "grants" VALUES(17,4294967297,'claim','owner-07b29a5c7e32',1798277551758);
INSERT INTO "grants" VALUES(18,4294967297,'claim','owner-1b663668e7d4',1798277551762);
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
INSERT INTO "heads" VALUES(1,'conformance','dump-0781a96809b1',8991565378894012967,8991565378894012967,1,0,0,NULL,NULL,NULL,'pending',1,NULL,NULL,NULL,NULL,0,'conformance','0','queue-ad7aa63d3690',NULL,NULL,NULL,NULL,NULL,8991565378894012967,NULL,NULL,NULL,0,NULL,116,1798277551594,1798277551594,NULL,NULL,NULL,NULL,4,NULL,0,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL);
INSERT INTO "heads" VALUES(2,'conformance','dump-a808dd22f455',8015523359417438965,8015523359417438965,1,1,0,NULL,NULL,NULL,'pending',1,NULL,NULL,NULL,NULL,0,'conformance','0',NULL,NULL,1798281151599,NULL,NULL,NULL,8015523359417438965,NULL,NULL,NULL,0,NULL,100,1798277551599,1798277551599,NULL,NULL,NULL,NULL,4,NULL,0,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL);
INSERT INTO "heads" VALUES(3,'conformance','dump-faa3af12fb47',271176952385526154,271176952385526154,1,0,4294967297,'bc5712eaef84d26f9f1f11069006eb78a2dca92de2883a8ee4233479b30d4027',NULL,1798277611604,'parked',5,NULL,5,'[{"id":"open","child":{"key":"open"}},{"id":"mail","message":{"name":"mail","key":"k"}}]',NULL,0,'conformance','0','queue-ad7aa63d3690',NULL,NULL,NULL,NULL,NULL,271176952385526154,NULL,NULL,NULL,0,NULL,708,1798277551601,1798277551635,NULL,NULL,NULL,NULL,4,NULL,0,NULL,NULL,60000,NULL,NULL,NULL,NULL,NULL,NULL,NULL);
INSERT INTO "heads" VALUES(4,'conformance','dump-faa3af12fb47~c4zg2szv63rpofrgnrtg2tlnrbl',149592823744850800,149592823744850800,1,0,4294967297,NULL,NULL,NULL,'completed',2,NULL,NULL,NULL,NULL,0,'conformance','0','queue-ad7aa63d3690',NULL,NULL,3,271176952385526154,'done',271176952385526154,NULL,NULL,NULL,0,NULL,232,1798277551617,1798277551629,1798277551629,'completed','fa6e5718bd5d9417beaa3c279f83459c1c26d04df67ecbcdd5a0083389af72ab',NULL,4,NULL,0,NULL,NULL,60000,NULL,NULL,NULL,NULL,NULL,NULL,NULL);
INSERT INTO "heads" VALUES(5,'conformance','dump-faa3af12fb47~cuwmf42qd5t6gyfav24dsez4m5g',576084682518194370,576084682518194370,1,0,0,NULL,NULL,NULL,'pending',1,NULL,NULL,NULL,NULL,0,'conformance','0','queue-ad7aa63d3690',NULL,NULL,3,271176952385526154,'open',271176952385526154,NULL,NULL,NULL,0,NULL,222,1798277551619,1798277551619,NULL,NULL,NULL,NULL,4,NULL,0,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL);
INSERT INTO "heads" VALUES(6,'conformance','dump-254b9d2c0831',5503573270618004621,5503573270618004621,1,0,4294967298,NULL,NULL,NULL,'running',4,NULL,NULL,NULL,NULL,0,'conformance','0','queue-ad7aa63d3690',NULL,NULL,NULL,NULL,NULL,5503573270618004621,NULL,NULL,NULL,0,NULL,347,1798277551641,1798277551655,NULL,NULL,NULL,NULL,4,NULL,0,NULL,NULL,60000,NULL,NULL,NULL,NULL,NULL,NULL,NULL);
INSERT INTO "heads" VALUES(7,'conformance','dump-4f372b36eb82',976890937743059742,976890937743059742,1,0,4294967298,NULL,NULL,NULL,'running',4,NULL,NULL,NULL,NULL,0,'conformance','0','queue-ad7aa63d3690',NULL,NULL,NULL,NULL,NULL,976890937743059742,1798277551665,3,1798278151665,0,NULL,284,1798277551658,1798277551665,NULL,NULL,NULL,NULL,4,NULL,0,NULL,NULL,60000,NULL,NULL,NULL,NULL,NULL,NULL,NULL);
INSERT INTO "heads" VALUES(8,'conformance','dump-25a59a97d2a6',3675983442993436882,3675983442993436882,1,0,4294967297,NULL,NULL,NULL,'completed',2,NULL,NULL,NULL,NULL,0,'conformance','0','queue-ad7aa63d3690',NULL,NULL,NULL,NULL,NULL,3675983442993436882,NULL,NULL,NULL,0,NULL,120,1798277551667,1798277551672,1798277551672,'completed','74234e98afe7498fb5daf1f36ac2d78acc339464f950703b8c019892f982b90b',NULL,4,NULL,0,NULL,NULL,60000,NULL,NULL,NULL,NULL,NULL,NULL,NULL);
INSERT INTO "heads" VALUES(9,'conformance','dump-5430807873e1',8128526435068714012,8128526435068714012,1,0,4294967297,NULL,NULL,NULL,'failed',2,NULL,NULL,NULL,NULL,0,'conformance','0','queue-ad7aa63d3690',NULL,NULL,NULL,NULL,NULL,8128526435068714012,NULL,NULL,NULL,0,NULL,120,1798277551673,1798277551678,1798277551678,'failed','74234e98afe7498fb5daf1f36ac2d78acc339464f950703b8c019892f982b90b',NULL,4,NULL,0,NULL,NULL,60000,NULL,NULL,NULL,NULL,NULL,NULL,NULL);
INSERT INTO "heads" VALUES(10,'conformance','dump-47380085648a',6743809017998625381,6743809017998625381,1,0,4294967297,NULL,NULL,NULL,'cancelled',3,NULL,NULL,NULL,NULL,0,'conformance','0','queue-ad7aa63d3690',NULL,NULL,NULL,NULL,NULL,6743809017998625381,1798277551684,2,NULL,0,NULL,190,1798277551679,1798277551687,1798277551687,'cancelled','a723364d1fcd892c771c8d912aed4007e60b5995ed3239220993916027c3b112',NULL,4,NULL,0,NULL,NULL,60000,NULL,NULL,NULL,NULL,NULL,NULL,NULL);
INSERT INTO "heads" VALUES(11,'conformance','dump-6972e35be8d6',8485973094031877807,8485973094031877807,1,0,4294967297,NULL,NULL,NULL,'completed',2,NULL,NULL,NULL,NULL,0,'conformance','0','queue-ad7aa63d3690',NULL,NULL,NULL,NULL,NULL,8485973094031877807,NULL,NULL,NULL,0,NULL,120,1798277551692,1798277551700,1798277551700,'completed','74234e98afe7498fb5daf1f36ac2d78acc339464f950703b8c019892f982b90b',NULL,4,NULL,0,NULL,NULL,60000,NULL,NULL,NULL,NULL,NULL,NULL,NULL);
INSERT INTO "heads" VALUES(12,'conformance','dump-7a2361192dab',4422272760213431357,4422272760213431357,1,0,4294967297,NULL,NULL,NULL,'deleted',2,NULL,NULL,NULL,NULL,0,'conformance','0','queue-ad7aa63d3690',NULL,NULL,NULL,NULL,NULL,4422272760213431357,NULL,NULL,NULL,0,NULL,0,1798277551705,1798277551714,1798277551712,'completed','74234e98afe7498fb5daf1f36ac2d78acc339464f950703b8c019892f982b90b',NULL,4,NULL,0,NULL,NULL,60000,NULL,NULL,NULL,NULL,'a request of a client',NULL,NULL);
INSERT INTO "heads" VALUES(13,'conformance','dump-5a011b504feb~6419173942309859954',6419173942309859954,6419173942309859954,1,0,4294967297,NULL,NULL,NULL,'continued',3,NULL,NULL,NULL,NULL,0,'conformance','0','queue-ad7aa63d3690',NULL,NULL,NULL,NULL,NULL,6419173942309859954,NULL,NULL,NULL,0,NULL,414,1798277551716,1798277551730,1798277551730,'continued','9a27e4f674dc60cac01acf78fa4e05158004d462a40e47501243914b53ad0dca',NULL,4,NULL,0,NULL,NULL,60000,NULL,NULL,NULL,NULL,NULL,NULL,NULL);
INSERT INTO "heads" VALUES(14,'conformance','dump-5a011b504feb~cncqohyu35nsduqrc3n74g2wkcs',2803555538154331659,2803555538154331659,1,0,0,NULL,NULL,NULL,'pending',1,NULL,NULL,NULL,NULL,0,'conformance','0','queue-ad7aa63d3690',NULL,NULL,13,6419173942309859954,'kept',6419173942309859954,NULL,NULL,NULL,0,NULL,223,1798277551721,1798277551721,NULL,NULL,NULL,NULL,4,NULL,0,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL);
INSERT INTO "heads" VALUES(15,'conformance','dump-5a011b504feb',6728605829089241427,6419173942309859954,2,0,4294967297,NULL,NULL,NULL,'pending',1,NULL,NULL,NULL,NULL,0,'conformance','0','queue-ad7aa63d3690',NULL,NULL,NULL,NULL,NULL,6419173942309859954,NULL,NULL,NULL,0,NULL,116,1798277551730,1798277551730,NULL,NULL,NULL,NULL,4,NULL,0,NULL,NULL,60000,NULL,NULL,NULL,NULL,NULL,NULL,NULL);
INSERT INTO "heads" VALUES(16,'conformance','dump-4b05ff6da933',1283184879023489127,1283184879023489127,1,0,4294967298,'0452d19066cef0a7e631d0491b2ea846e1b168d062089ec443196be0fa5b9c23','owner-9f10154ed630',1798277611745,'running',1,NULL,NULL,NULL,NULL,0,'conformance','0','queue-ad7aa63d3690',NULL,NULL,NULL,NULL,NULL,1283184879023489127,NULL,NULL,NULL,1,NULL,116,1798277551735,1798277551737,NULL,NULL,NULL,NULL,4,NULL,0,NULL,NULL,60000,NULL,NULL,NULL,NULL,NULL,NULL,NULL);
INSERT INTO "heads" VALUES(17,'conformance','dump-48aaa149a7b9',5139810617468607600,5139810617468607600,1,0,4294967297,'d40245929b48ab37bb09728cf5349279324ac82ca13eae2a663e12fc76787278','owner-07b29a5c7e32',1798277611758,'running',2,NULL,NULL,NULL,NULL,0,'conformance','0','queue-ad7aa63d3690',NULL,NULL,NULL,NULL,NULL,5139810617468607600,NULL,NULL,NULL,0,NULL,132,1798277551756,1798277551758,NULL,NULL,NULL,NULL,5,NULL,0,NULL,NULL,60000,NULL,4,NULL,NULL,NULL,NULL,NULL);
INSERT INTO "heads" VALUES(18,'conformance','dump-2a84e1b73121',1584781765440715785,1584781765440715785,1,0,4294967297,NULL,NULL,NULL,'parked',2,NULL,2,'[{"id":"timer","timer":{"wake_at":1798277551764,"delay_ms":null}}]',1798277551764,0,'conformance','0','queue-ad7aa63d3690',NULL,NULL,NULL,NULL,NULL,1584781765440715785,NULL,NULL,NULL,0,NULL,215,1798277551760,1798277551764,NULL,NULL,NULL,NULL,4,NULL,0,NULL,NULL,60000,NULL,NULL,NULL,NULL,NULL,NULL,NULL);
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
INSERT INTO "inbox" VALUES(3,'message-39cd44957d0b',1,'mail','other','{"x":1}',NULL,1798277551639,0,NULL,NULL,'{"x":"Decimal"}',NULL,NULL,NULL);
INSERT INTO "inbox" VALUES(6,'message-52d03ec6722a',1,'mail',NULL,'{"text":"é\\u0000"}',NULL,1798277551655,1,3,1798277551655,NULL,NULL,NULL,NULL);
INSERT INTO "inbox" VALUES(15,'message-5fde084f854b',1,'mail',NULL,'null',NULL,1798277551726,0,NULL,NULL,NULL,NULL,NULL,NULL);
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
INSERT INTO "leader_leases" VALUES('dumped','somebody',1,1798277552787,NULL,1000);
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
INSERT INTO "nodes" VALUES('timers.old','timers','0.1.0','["redrives"]',1798277551787);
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
INSERT INTO "outbox" VALUES(1,1,'loom.notify-resume.v1','conformance/dump-0781a96809b1','{"namespace":"conformance","execution":"dump-0781a96809b1","incarnation":"8991565378894012967","queue":"queue-ad7aa63d3690","workflow":"conformance","reason":"started","sequence":1}',NULL,1798277551594,0,NULL);
INSERT INTO "outbox" VALUES(2,3,'loom.notify-resume.v1','conformance/dump-faa3af12fb47','{"namespace":"conformance","execution":"dump-faa3af12fb47","incarnation":"271176952385526154","queue":"queue-ad7aa63d3690","workflow":"conformance","reason":"started","sequence":1}',NULL,1798277551601,0,NULL);
INSERT INTO "outbox" VALUES(3,4,'loom.notify-resume.v1','conformance/dump-faa3af12fb47~c4zg2szv63rpofrgnrtg2tlnrbl','{"namespace":"conformance","execution":"dump-faa3af12fb47~c4zg2szv63rpofrgnrtg2tlnrbl","incarnation":"149592823744850800","queue":"queue-ad7aa63d3690","workflow":"conformance","reason":"started","sequence":1}',NULL,1798277551617,0,NULL);
INSERT INTO "outbox" VALUES(4,5,'loom.notify-resume.v1','conformance/dump-faa3af12fb47~cuwmf42qd5t6gyfav24dsez4m5g','{"namespace":"conformance","execution":"dump-faa3af12fb47~cuwmf42qd5t6gyfav24dsez4m5g","incarnation":"576084682518194370","queue":"queue-ad7aa63d3690","workflow":"conformance","reason":"started","sequence":1}',NULL,1798277551619,0,NULL);
INSERT INTO "outbox" VALUES(5,4,'loom.child-done.v1','conformance/dump-faa3af12fb47','{"namespace":"conformance","parent":"dump-faa3af12fb47","parent_incarnation":"271176952385526154","child_key":"done","child":"dump-faa3af12fb47~c4zg2szv63rpofrgnrtg2tlnrbl","child_incarnation":"149592823744850800","status":"completed","sequence":2}',NULL,1798277551629,0,NULL);
INSERT INTO "outbox" VALUES(6,3,'loom.execution-parked.v1','conformance/dump-faa3af12fb47','{"namespace":"conformance","execution":"dump-faa3af12fb47","incarnation":"271176952385526154","park_seq":5,"wait_kinds":["child","message"]}',NULL,1798277551635,0,NULL);
INSERT INTO "outbox" VALUES(7,6,'loom.notify-resume.v1','conformance/dump-254b9d2c0831','{"namespace":"conformance","execution":"dump-254b9d2c0831","incarnation":"5503573270618004621","queue":"queue-ad7aa63d3690","workflow":"conformance","reason":"started","sequence":1}',NULL,1798277551641,0,NULL);
INSERT INTO "outbox" VALUES(8,6,'loom.execution-parked.v1','conformance/dump-254b9d2c0831','{"namespace":"conformance","execution":"dump-254b9d2c0831","incarnation":"5503573270618004621","park_seq":2,"wait_kinds":["message"]}',NULL,1798277551649,0,NULL);
INSERT INTO "outbox" VALUES(9,6,'loom.notify-resume.v1','conformance/dump-254b9d2c0831','{"namespace":"conformance","execution":"dump-254b9d2c0831","incarnation":"5503573270618004621","queue":"queue-ad7aa63d3690","workflow":"conformance","reason":"send","sequence":4}',NULL,1798277551655,0,NULL);
INSERT INTO "outbox" VALUES(10,7,'loom.notify-resume.v1','conformance/dump-4f372b36eb82','{"namespace":"conformance","execution":"dump-4f372b36eb82","incarnation":"976890937743059742","queue":"queue-ad7aa63d3690","workflow":"conformance","reason":"started","sequence":1}',NULL,1798277551658,0,NULL);
INSERT INTO "outbox" VALUES(11,7,'loom.execution-parked.v1','conformance/dump-4f372b36eb82','{"namespace":"conformance","execution":"dump-4f372b36eb82","incarnation":"976890937743059742","park_seq":2,"wait_kinds":["timer"]}',NULL,1798277551662,0,NULL);
INSERT INTO "outbox" VALUES(12,7,'loom.execution-parked.v1','conformance/dump-4f372b36eb82','{"namespace":"conformance","execution":"dump-4f372b36eb82","incarnation":"976890937743059742","park_seq":2,"wait_kinds":[]}',NULL,1798277551665,0,NULL);
INSERT INTO "outbox" VALUES(13,7,'loom.notify-resume.v1','conformance/dump-4f372b36eb82','{"namespace":"conformance","execution":"dump-4f372b36eb82","incarnation":"976890937743059742","queue":"queue-ad7aa63d3690","workflow":"conformance","reason":"cancel","sequence":4}',NULL,1798277551665,0,NULL);
INSERT INTO "outbox" VALUES(14,8,'loom.notify-resume.v1','conformance/dump-25a59a97d2a6','{"namespace":"conformance","execution":"dump-25a59a97d2a6","incarnation":"3675983442993436882","queue":"queue-ad7aa63d3690","workflow":"conformance","reason":"started","sequence":1}',NULL,1798277551667,0,NULL);
INSERT INTO "outbox" VALUES(15,9,'loom.notify-resume.v1','conformance/dump-5430807873e1','{"namespace":"conformance","execution":"dump-5430807873e1","incarnation":"8128526435068714012","queue":"queue-ad7aa63d3690","workflow":"conformance","reason":"started","sequence":1}',NULL,1798277551673,0,NULL);
INSERT INTO "outbox" VALUES(16,10,'loom.notify-resume.v1','conformance/dump-47380085648a','{"namespace":"conformance","execution":"dump-47380085648a","incarnation":"6743809017998625381","queue":"queue-ad7aa63d3690","workflow":"conformance","reason":"started","sequence":1}',NULL,1798277551679,0,NULL);
INSERT INTO "outbox" VALUES(17,10,'loom.notify-resume.v1','conformance/dump-47380085648a','{"namespace":"conformance","execution":"dump-47380085648a","incarnation":"6743809017998625381","queue":null,"workflow":"conformance","reason":"cancel","sequence":2}',NULL,1798277551684,0,NULL);
INSERT INTO "outbox" VALUES(18,11,'loom.notify-resume.v1','conformance/dump-6972e35be8d6','{"namespace":"conformance","execution":"dump-6972e35be8d6","incarnation":"8485973094031877807","queue":"queue-ad7aa63d3690","workflow":"conformance","reason":"started","sequence":1}',NULL,1798277551692,0,NULL);
INSERT INTO "outbox" VALUES(19,12,'loom.notify-resume.v1','conformance/dump-7a2361192dab','{"namespace":"conformance","execution":"dump-7a2361192dab","incarnation":"4422272760213431357","queue":"queue-ad7aa63d3690","workflow":"conformance","reason":"started","sequence":1}',NULL,1798277551705,0,NULL);
INSERT INTO "outbox" VALUES(20,13,'loom.notify-resume.v1','conformance/dump-5a011b504feb','{"namespace":"conformance","execution":"dump-5a011b504feb","incarnation":"6419173942309859954","queue":"queue-ad7aa63d3690","workflow":"conformance","reason":"started","sequence":1}',NULL,1798277551716,0,NULL);
INSERT INTO "outbox" VALUES(21,14,'loom.notify-resume.v1','conformance/dump-5a011b504feb~cncqohyu35nsduqrc3n74g2wkcs','{"namespace":"conformance","execution":"dump-5a011b504feb~cncqohyu35nsduqrc3n74g2wkcs","incarnation":"2803555538154331659","queue":"queue-ad7aa63d3690","workflow":"conformance","reason":"started","sequence":1}',NULL,1798277551721,0,NULL);
INSERT INTO "outbox" VALUES(22,13,'loom.notify-resume.v1','conformance/dump-5a011b504feb','{"namespace":"conformance","execution":"dump-5a011b504feb","incarnation":"6419173942309859954","queue":null,"workflow":"conformance","reason":"send","sequence":2}',NULL,1798277551726,0,NULL);
INSERT INTO "outbox" VALUES(23,15,'loom.notify-resume.v1','conformance/dump-5a011b504feb','{"namespace":"conformance","execution":"dump-5a011b504feb","incarnation":"6728605829089241427","queue":"queue-ad7aa63d3690","workflow":"conformance","reason":"continued","sequence":1}',NULL,1798277551730,0,NULL);
INSERT INTO "outbox" VALUES(24,16,'loom.notify-resume.v1','conformance/dump-4b05ff6da933','{"namespace":"conformance","execution":"dump-4b05ff6da933","incarnation":"1283184879023489127","queue":"queue-ad7aa63d3690","workflow":"conformance","reason":"started","sequence":1}',NULL,1798277551735,0,NULL);
INSERT INTO "outbox" VALUES(25,16,'loom.notify-resume.v1','conformance/dump-4b05ff6da933','{"namespace":"conformance","execution":"dump-4b05ff6da933","incarnation":"1283184879023489127","queue":"queue-ad7aa63d3690","workflow":"conformance","reason":"released","sequence":1}',NULL,1798277551740,0,NULL);
INSERT INTO "outbox" VALUES(26,17,'loom.notify-resume.v1','conformance/dump-48aaa149a7b9','{"namespace":"conformance","execution":"dump-48aaa149a7b9","incarnation":"5139810617468607600","queue":"queue-ad7aa63d3690","workflow":"conformance","reason":"started","sequence":1}',NULL,1798277551756,0,NULL);
INSERT INTO "outbox" VALUES(27,18,'loom.notify-resume.v1','conformance/dump-2a84e1b73121','{"namespace":"conformance","execution":"dump-2a84e1b73121","incarnation":"1584781765440715785","queue":"queue-ad7aa63d3690","workflow":"conformance","reason":"started","sequence":1}',NULL,1798277551760,0,NULL);
INSERT INTO "outbox" VALUES(28,18,'loom.execution-parked.v1','conformance/dump-2a84e1b73121','{"namespace":"conformance","execution":"dump-2a84e1b73121","incarnation":"1584781765440715785","park_seq":2,"wait_kinds":["timer"]}',NULL,1798277551764,0,NULL);
INSERT INTO "outbox" VALUES(29,18,'loom.execution-parked.v1','conformance/dump-2a84e1b73121','{"namespace":"conformance","execution":"dump-2a84e1b73121","incarnation":"1584781765440715785","park_seq":2,"wait_kinds":["timer"]}',NULL,1798277551778,0,NULL);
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
INSERT INTO "polls" VALUES('dumped','q','conformance@0','worker',1798277551755,NULL,NULL);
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
INSERT INTO "refusals" VALUES(16,4294967297,'events','stale',4294967298,1,1798277551751,1798277551751);
CREATE TABLE repairs (
    repair     INTEGER PRIMARY KEY,
    head       INTEGER NOT NULL,
    at         INTEGER NOT NULL,
    actor      TEXT,
    findings   TEXT    NOT NULL, -- JSON
    old_values TEXT, -- JSON; null for an acceptance
    reason     TEXT  -- of an acceptance
) STRICT;
INSERT INTO "repairs" VALUES(1,18,1798277551778,NULL,'["head-behind: wake_at is 1 in the head, but 1798277551764 by the log"]','{"head":{"wake_at":1},"edges":[]}',NULL);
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
INSERT INTO "versions" VALUES('dumped','q','conformance','0',1798277551755);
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
INSERT INTO "sqlite_sequence" VALUES('outbox',29);
INSERT INTO "sqlite_sequence" VALUES('reports',1);
INSERT INTO "sqlite_sequence" VALUES('approvals',1);
COMMIT;
PRAGMA user_version = 12;
