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
INSERT INTO "approvals" VALUES(1,19,'conformance','dump-4fafee1863cf',8001719258378046456,8001719258378046456,'conformance','refund','null','{}','[]',NULL,'open',1798343656763,NULL,NULL,NULL,NULL,NULL);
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
INSERT INTO "audits" VALUES(1,1,2968498556422579030,1,1,'0449acc6a872e8ff756c54288f5500a9da8205cf8c583d7f9deaa87e7a30e76f','{"port_version":12,"fold":{"last_seq":1},"digest":"0449acc6a872e8ff756c54288f5500a9da8205cf8c583d7f9deaa87e7a30e76f","size":116,"workflow":"conformance"}',NULL,NULL,NULL);
INSERT INTO "audits" VALUES(2,1,7504799952058928128,1,1,'248c1d27aa9e036919006b0f48299378f66a94c5fbcc89a93cb651f4228e997a','{"port_version":12,"fold":{"last_seq":1},"digest":"248c1d27aa9e036919006b0f48299378f66a94c5fbcc89a93cb651f4228e997a","size":100,"workflow":"conformance"}',NULL,NULL,NULL);
INSERT INTO "audits" VALUES(20,1,1064673835973360015,1,2,'0c12ced7663ab41bff4208256d43ccd9e17392ad52e4a746744439300b7747f9','{"port_version":12,"fold":{"status":"parked","last_seq":2,"park_seq":2,"greatest_fence":"4294967297"},"digest":"0c12ced7663ab41bff4208256d43ccd9e17392ad52e4a746744439300b7747f9","size":215,"has_begun":true,"workflow":"conformance"}','[{"id":"timer","timer":{"wake_at":1798343656755,"delay_ms":null}}]',NULL,NULL);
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
INSERT INTO "clock" VALUES(1,1798343656803);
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
INSERT INTO "edges" VALUES(1,5,3574597974861777920,'done','conformance','dump-04b19a5e5317~cua3sewwzp77w5lswnmhbx3at6l',7754047855917012204,'completed','{"paid":3}','cancel','chain',0,NULL,'conformance@0','74234e98afe7498fb5daf1f36ac2d78acc339464f950703b8c019892f982b90b',0,0,NULL,0);
INSERT INTO "edges" VALUES(2,5,3574597974861777920,'open','conformance','dump-04b19a5e5317~cur7dqvujkw4e5y5vtnrldknz3x',6996627731672740433,'open',NULL,'cancel','chain',0,NULL,'conformance@0','74234e98afe7498fb5daf1f36ac2d78acc339464f950703b8c019892f982b90b',0,0,NULL,0);
INSERT INTO "edges" VALUES(3,17,811807210267900156,'kept','conformance','dump-d63606fcfae8~cefyt3noiuksuo5agjaygoystqr',1267405369484442294,'open',NULL,'cancel','chain',0,NULL,'conformance@0','74234e98afe7498fb5daf1f36ac2d78acc339464f950703b8c019892f982b90b',0,0,NULL,0);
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
INSERT INTO "events" VALUES(1,1,'EXECUTION_STARTED','{"workflow":"conformance","code_version":"0","queue":"queue-28c429114fbf","input":null,"parent":null,"cancel":false}',NULL,0,1,NULL,NULL,'key-61a5908bfa2b','26abf0594ec3ebb58826f898de0e11581bbdba8e9837c2f8d2c5295f8036f33c',NULL,1798343656520,NULL);
INSERT INTO "events" VALUES(2,1,'EXECUTION_STARTED','{"workflow":"conformance","code_version":"0","queue":null,"input":null,"parent":null,"cancel":false}',NULL,0,1,NULL,NULL,'key-b750cad19235','33821b83ce4035371c50e9ff901149fa64fff6525303a1ccc8a1c1b020e1d70c',NULL,1798343656527,NULL);
INSERT INTO "events" VALUES(3,1,'EXECUTION_STARTED','{"workflow":"conformance","code_version":"0","queue":"queue-96a991b464f6","input":null,"parent":null,"cancel":false}',NULL,0,1,NULL,NULL,'key-dcdfd99b999b','4ce2a8f0b4e16fc0489ff6094233fb3b34d30b6f6ca3f6c939030fb5058c9a9a',NULL,1798343656534,NULL);
INSERT INTO "events" VALUES(4,1,'EXECUTION_STARTED','{"workflow":"conformance","code_version":"0","queue":"queue-96a991b464f6","input":null,"parent":null,"cancel":false}',NULL,0,1,NULL,NULL,'key-ebb6800d0bfa','b67bca7a7ed50e349dfa9f19bdcedb188b2bbda7bc27096bc2dab29eac787c39',NULL,1798343656549,NULL);
INSERT INTO "events" VALUES(5,1,'EXECUTION_STARTED','{"workflow":"conformance","code_version":"0","queue":"queue-28c429114fbf","input":null,"parent":null,"cancel":false}',NULL,0,1,NULL,NULL,'key-375ab0e95f41','b5cc19ef431134335e0057f3e5263dd2547811f327284d42b51e49e47d7ccdc4',NULL,1798343656561,NULL);
INSERT INTO "events" VALUES(5,2,'loaded','{"loom.value":"8dd8c429f56aeaccae1c540f78a366e07f80c0a73bb128291b6bca3ba349abc9","bytes":7}',NULL,4294967297,0,NULL,NULL,'key-87d9644f0ca6','060476b08cf6647c8516b54ecca0178e87a7e25647653b16d4fa51d4da07b8e5',NULL,1798343656575,NULL);
INSERT INTO "events" VALUES(5,3,'CHILD_STARTED','{"key":"done","child":{"namespace":"conformance","execution_id":"dump-04b19a5e5317~cua3sewwzp77w5lswnmhbx3at6l","incarnation":"7754047855917012204"},"workflow":"conformance","attached":false}',NULL,4294967297,1,NULL,NULL,'key-6c9680237120','590ac607a8988fbb04397969bd790b8dfe92403a84f3f8939268608c45a5d06d',NULL,1798343656582,NULL);
INSERT INTO "events" VALUES(5,4,'CHILD_STARTED','{"key":"open","child":{"namespace":"conformance","execution_id":"dump-04b19a5e5317~cur7dqvujkw4e5y5vtnrldknz3x","incarnation":"6996627731672740433"},"workflow":"conformance","attached":false}',NULL,4294967297,1,NULL,NULL,'key-ab7da25e9bcc','ef999de4b8cb8106a5c27ca506800fe276db931a0e25bbfc44569a6a48259130',NULL,1798343656590,NULL);
INSERT INTO "events" VALUES(5,5,'EXECUTION_SUSPENDED','{"waits":[{"id":"open","child":{"key":"open"}},{"id":"mail","message":{"name":"mail","key":"k"}}],"seen_cancel_seq":null}',NULL,4294967297,1,NULL,NULL,'key-4f8f1926443a','756a8edb2b7711f1caa5088d6824880643fd7a7f8434b358f85c12521dcde496',NULL,1798343656602,NULL);
INSERT INTO "events" VALUES(6,1,'EXECUTION_STARTED','{"workflow":"conformance","code_version":"0","queue":"queue-28c429114fbf","input":null,"parent":{"namespace":"conformance","execution_id":"dump-04b19a5e5317","incarnation":"3574597974861777920","key":"done"},"cancel":false}',NULL,0,1,NULL,NULL,NULL,NULL,NULL,1798343656582,NULL);
INSERT INTO "events" VALUES(6,2,'EXECUTION_COMPLETED','{"paid":3}',NULL,4294967297,1,NULL,NULL,'key-ab4c619aea8d','86d6264b1ac87dd58b263386ce09237f61e0fddc4440228468870c636d983ef2',NULL,1798343656598,NULL);
INSERT INTO "events" VALUES(7,1,'EXECUTION_STARTED','{"workflow":"conformance","code_version":"0","queue":"queue-28c429114fbf","input":null,"parent":{"namespace":"conformance","execution_id":"dump-04b19a5e5317","incarnation":"3574597974861777920","key":"open"},"cancel":false}',NULL,0,1,NULL,NULL,NULL,NULL,NULL,1798343656590,NULL);
INSERT INTO "events" VALUES(8,1,'EXECUTION_STARTED','{"workflow":"conformance","code_version":"0","queue":"queue-28c429114fbf","input":null,"parent":null,"cancel":false}',NULL,0,1,NULL,NULL,'key-73373d90ce5a','2bbe5d71d9441e379c99ddf8240689202eef9aef7244d823be6f6c242d569b17',NULL,1798343656609,NULL);
INSERT INTO "events" VALUES(8,2,'EXECUTION_SUSPENDED','{"waits":[{"id":"mail","message":{"name":"mail","key":null}}],"seen_cancel_seq":null}',NULL,4294967297,1,NULL,NULL,'key-e2098ffcd377','a5d22a14f76179197c0040a028eac44faea0d829faef41bf35e22a9f8d6c31d6',NULL,1798343656619,NULL);
INSERT INTO "events" VALUES(8,3,'MESSAGE_CONSUMED','{"message_id":"message-d91e7fe4a8b2","name":"mail","key":null,"payload":{"text":"é\\u0000"},"wait":"mail"}',NULL,4294967298,1,NULL,NULL,NULL,NULL,NULL,1798343656623,NULL);
INSERT INTO "events" VALUES(8,4,'EXECUTION_RESUMED','{"wait":"mail","keys":null,"by":"send"}',NULL,4294967298,1,NULL,2,NULL,NULL,NULL,1798343656623,NULL);
INSERT INTO "events" VALUES(9,1,'EXECUTION_STARTED','{"workflow":"conformance","code_version":"0","queue":"queue-28c429114fbf","input":null,"parent":null,"cancel":false}',NULL,0,1,NULL,NULL,'key-7f23e165d4f7','f656b49f71c36b8c226e278d82730331a68bf34b12cf33acad8872092d97fd85',NULL,1798343656628,NULL);
INSERT INTO "events" VALUES(9,2,'EXECUTION_SUSPENDED','{"waits":[{"id":"timer","timer":{"wake_at":1798347256636,"delay_ms":null}}],"seen_cancel_seq":null}',NULL,4294967297,1,NULL,NULL,'key-ff9ceb875e33','601689fb577895fce27ab7d39ba4013bc787e9585264436df5a9ab9bdfc6b49b',NULL,1798343656636,NULL);
INSERT INTO "events" VALUES(9,3,'EXECUTION_CANCEL_REQUESTED','{"by":"request","reason":null}',NULL,4294967297,1,NULL,NULL,NULL,NULL,NULL,1798343656641,NULL);
INSERT INTO "events" VALUES(9,4,'EXECUTION_RESUMED','{"wait":null,"keys":null,"by":"cancel"}',NULL,4294967298,1,NULL,2,NULL,NULL,NULL,1798343656641,NULL);
INSERT INTO "events" VALUES(10,1,'EXECUTION_STARTED','{"workflow":"conformance","code_version":"0","queue":"queue-28c429114fbf","input":null,"parent":null,"cancel":false}',NULL,0,1,NULL,NULL,'key-9b4380ca49d3','9fae74341d7c7aa0418706af71b23e46b4af13c9353c11f10babc5103a5422f1',NULL,1798343656645,NULL);
INSERT INTO "events" VALUES(10,2,'EXECUTION_COMPLETED','null',NULL,4294967297,1,NULL,NULL,'key-151cba33d900','f83f4e55914be1e276da74ed926ac71fba72920aaff4b203e073a0d0a78a0e18',NULL,1798343656657,NULL);
INSERT INTO "events" VALUES(11,1,'EXECUTION_STARTED','{"workflow":"conformance","code_version":"0","queue":"queue-28c429114fbf","input":null,"parent":null,"cancel":false}',NULL,0,1,NULL,NULL,'key-1e411ee2229a','172faf8e358efb599e9dad09bdf5ab4c20784035c3e033a76d474acda89c9011',NULL,1798343656662,NULL);
INSERT INTO "events" VALUES(11,2,'EXECUTION_FAILED','null',NULL,4294967297,1,NULL,NULL,'key-96c1b1459082','0e6cd71f6867604ada60d5d61f3b1e093fb1922cdae7684e2185d6e9256de7b3',NULL,1798343656671,NULL);
INSERT INTO "events" VALUES(12,1,'EXECUTION_STARTED','{"workflow":"conformance","code_version":"0","queue":"queue-28c429114fbf","input":null,"parent":null,"cancel":false}',NULL,0,1,NULL,NULL,'key-7619d5d194ff','68c000c59d43854194fbfe358f88100f3122bb6cd8636afb34135d79d155ba4c',NULL,1798343656674,NULL);
INSERT INTO "events" VALUES(12,2,'EXECUTION_CANCEL_REQUESTED','{"by":"request","reason":null}',NULL,4294967297,1,NULL,NULL,NULL,NULL,NULL,1798343656681,NULL);
INSERT INTO "events" VALUES(12,3,'EXECUTION_CANCELLED','{"by":"request","reason":null,"detail":null}',NULL,4294967297,1,NULL,NULL,'key-99b5c3fd8797','5776ae3593d594bfef1142c3492908b5ccbb9756c794029c90ab6cfedc66f8af',NULL,1798343656683,NULL);
INSERT INTO "events" VALUES(13,1,'EXECUTION_STARTED','{"workflow":"conformance","code_version":"0","queue":"queue-28c429114fbf","input":null,"parent":null,"cancel":false}',NULL,0,1,NULL,NULL,'key-50446adf5531','14450be4aab18f3879761b7282d5d4b1693a32c42a0c8c9e40656cbf42de162e',NULL,1798343656686,NULL);
INSERT INTO "events" VALUES(13,2,'EXECUTION_COMPLETED','null',NULL,4294967297,1,NULL,NULL,'key-941c558e289a','4effe7ff9d57b271eb7501071f4f70db6c90ed12f4d6ab5d625f960a9bd7991a',NULL,1798343656694,NULL);
INSERT INTO "events" VALUES(15,1,'EXECUTION_STARTED','{"workflow":"conformance","code_version":"0","queue":"queue-28c429114fbf","input":null,"parent":null,"cancel":false}',NULL,0,1,NULL,NULL,'key-5838f4f42955','7758e0ccb3a6d4e1c5b9dbf83294d6f09baa6c236bd50c8f7365d5d8fcb2744d',NULL,1798343656718,NULL);
INSERT INTO "events" VALUES(15,2,'CHILD_STARTED','{"key":"kept","child":{"namespace":"conformance","execution_id":"dump-d63606fcfae8~cefyt3noiuksuo5agjaygoystqr","incarnation":"1267405369484442294"},"workflow":"conformance","attached":false}',NULL,4294967297,1,NULL,NULL,'key-003b0f5d997f','de1209ab4fd6c1afae02d897948d739b25a3d727831aae380edc601333fb1e3f',NULL,1798343656724,NULL);
INSERT INTO "events" VALUES(15,3,'EXECUTION_CONTINUED','{"next":{"namespace":"conformance","execution_id":"dump-d63606fcfae8","incarnation":"811807210267900156"}}',NULL,4294967297,1,NULL,NULL,'key-cf6e82a5c8de','b6dc666e4be81bbcfa92d5bd542e1c6557a9774a368404e18ca2ec855a990e89',NULL,1798343656729,NULL);
INSERT INTO "events" VALUES(16,1,'EXECUTION_STARTED','{"workflow":"conformance","code_version":"0","queue":"queue-28c429114fbf","input":null,"parent":{"namespace":"conformance","execution_id":"dump-d63606fcfae8","incarnation":"2797586026081820434","key":"kept"},"cancel":false}',NULL,0,1,NULL,NULL,NULL,NULL,NULL,1798343656724,NULL);
INSERT INTO "events" VALUES(17,1,'EXECUTION_STARTED','{"workflow":"conformance","code_version":"0","queue":"queue-28c429114fbf","input":null,"parent":null,"cancel":false}',NULL,4294967297,1,NULL,NULL,NULL,NULL,NULL,1798343656729,NULL);
INSERT INTO "events" VALUES(18,1,'EXECUTION_STARTED','{"workflow":"conformance","code_version":"0","queue":"queue-28c429114fbf","input":null,"parent":null,"cancel":false}',NULL,0,1,NULL,NULL,'key-30e21a28ba16','83620153f7dfffd1db2396eb66ae352264815765cf81708172e60f87e17165b6',NULL,1798343656732,NULL);
INSERT INTO "events" VALUES(19,1,'EXECUTION_STARTED','{"workflow":"conformance","code_version":"0","queue":"queue-28c429114fbf","input":null,"parent":null,"cancel":false}',NULL,0,1,NULL,NULL,'key-2eb2814d114b','c3f461f0a8081ac8758e077ae25f391b7c788d0a9499496e4d3092942c639613',NULL,1798343656745,NULL);
INSERT INTO "events" VALUES(19,2,'EXECUTION_APPROVAL_REQUESTED','{"key":"refund"}',NULL,4294967297,1,NULL,NULL,'key-0076eecad6e0','eedb489c2aa0aced56991a930043e6a89171b9f69d79d6350936c161feb9ceb3',NULL,1798343656763,NULL);
INSERT INTO "events" VALUES(20,1,'EXECUTION_STARTED','{"workflow":"conformance","code_version":"0","queue":"queue-28c429114fbf","input":null,"parent":null,"cancel":false}',NULL,0,1,NULL,NULL,'key-0deb99a7aef6','5da75cfb72f16524a5ba8622b05a8de5bf170bd7353babb70d639633bb83ee14',NULL,1798343656750,NULL);
INSERT INTO "events" VALUES(20,2,'EXECUTION_SUSPENDED','{"waits":[{"id":"timer","timer":{"wake_at":1798343656755,"delay_ms":null}}],"seen_cancel_seq":null}',NULL,4294967297,1,NULL,NULL,'key-1e40680e53ec','32cd7df60c22f9afd610b84750aac26342d97bfdd10a050264e1c00ae42a65ae',NULL,1798343656755,NULL);
INSERT INTO "events" VALUES(21,1,'EXECUTION_STARTED','{"workflow":"conformance","code_version":"0","queue":"q","input":null,"parent":null,"cancel":false,"schedule":{"name":"nightly","time":1798343656000,"offset_s":3600,"zone":"Europe/Berlin","rules":"VFppZjIAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAQAAAAEAAAAAAAAAVFppZjIAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAA8AAAABAAAABL/////b6Jh+P////+bDBdg/////5vV2vD/////nNmukP////+dpLWQ/////565kJD/////n4SXkP/////ICXGQ/////8znSxD/////zakXkP/////OokMQ/////8+SNBD/////0IIlEP/////RchYQ/////9G2lgD/////0li+gP/////SoU8Q/////9NjG5D/////1EsjkP/////VOdEg/////9Vn55D/////1ahzAP/////WKbQQ/////9csGhD/////2AmWEP/////ZAsGQ/////9npeBAAAAAAE01EEAAAAAAUM/qQAAAAABUj65AAAAAAFhPckAAAAAAXA82QAAAAABfzvpAAAAAAGOOvkAAAAAAZ06CQAAAAABrDkZAAAAAAG7y9EAAAAAAcrK4QAAAAAB2cnxAAAAAAHoyQEAAAAAAffIEQAAAAACBschAAAAAAIVxjEAAAAAAiTFQQAAAAACM8RRAAAAAAJCw2EAAAAAAlHCcQAAAAACYMGBAAAAAAJwVDkAAAAAAn9TSQAAAAACjlJZAAAAAAKdUWkAAAAAAqxQeQAAAAACu0+JAAAAAALKTpkAAAAAAtlNqQAAAAAC6Ey5AAAAAAL3S8kAAAAAAwZK2QAAAAADFd2RACAQIBAgECAQIBAgECAQMBAgECAQMBAgECAQIBAgECAQIBAgECAQIBAgECAQIBAgECAQIBAgECAQIBAgEAAAyIAAAAABwgAQQAAA4QAAkAACowAQ1MTVQAQ0VTVABDRVQAQ0VNVAAKQ0VULTFDRVNULE0zLjUuMCxNMTAuNS4wLzMK"}}',NULL,0,1,NULL,NULL,NULL,NULL,NULL,1798343656773,NULL);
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
INSERT INTO "firings" VALUES(6993573796712954844,1,1798343656000,NULL,1798343656773,'run','started','nightly~run-1b822da3067b',NULL);
CREATE TABLE grants (
    head  INTEGER NOT NULL,
    token INTEGER NOT NULL,
    rule  TEXT    NOT NULL,
    owner TEXT,
    at    INTEGER NOT NULL,
    PRIMARY KEY (head, token)
) STRICT, WITHOUT ROWID;
INSERT INTO "grants" VALUES(5,4294967297,'claim','owner-1a69193dabfc',1798343656566);
INSERT INTO "grants" VALUES(6,4294967297,'claim','owner-f3ca3bdf9b84',1798343656595);
INSERT INTO "grants" VALUES(8,4294967297,'claim','owner-0fba03230d42',1798343656614);
INSERT INTO "grants" VALUES(9,4294967297,'claim','owner-ca6566ff6fce',1798343656633);
INSERT INTO "grants" VALUES(10,4294967297,'claim','owner-3715627f05d6',1798343656650);
INSERT INTO "grants" VALUES(11,4294967297,'claim','owner-338c2e7391a1',1798343656666);
INSERT INTO "grants" VALUES(12,4294967297,'claim','owner-dcca2cfdb1c4',1798343656678);
INSERT INTO "grants" VALUES(13,4294967297,'claim','owner-4b993ec5d1e6',1798343656690);
INSERT INTO "grants" VALUES(15,4294967297,'claim','owner-0b092fb8f916',1798343656721);
INSERT INTO "grants" VALUES(18,4294967297,'claim','owner-915fc101015b',1798343656735);
INSERT INTO "grants" VALUES(18,4294967298,'claim','owner-210212dfdcad',1798343656740);
INSERT INTO "grants" VALUES(19,4294967297,'claim','owner-0a0d8c2a4e41',1798343656748);
INSERT INTO "grants" VALUES(20,4294967297,'claim','owner-e3fa77209310',1798343656753);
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
    delay_ms            INTEGER, rules INTEGER, subject TEXT, postponed_until INTEGER, deletion TEXT, rerun_of TEXT, rerun_as INTEGER, "group" TEXT, priority INTEGER, shares_slot INTEGER,
    UNIQUE (namespace, execution_id)
) STRICT;
INSERT INTO "heads" VALUES(1,'conformance','dump-cc3445777820',2968498556422579030,2968498556422579030,1,0,0,NULL,NULL,NULL,'pending',1,NULL,NULL,NULL,NULL,0,'conformance','0','queue-28c429114fbf',NULL,NULL,NULL,NULL,NULL,2968498556422579030,NULL,NULL,NULL,0,NULL,116,1798343656520,1798343656520,NULL,NULL,NULL,NULL,7,NULL,0,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL);
INSERT INTO "heads" VALUES(2,'conformance','dump-f93073898178',7504799952058928128,7504799952058928128,1,1,0,NULL,NULL,NULL,'pending',1,NULL,NULL,NULL,NULL,0,'conformance','0',NULL,NULL,1798347256527,NULL,NULL,NULL,7504799952058928128,NULL,NULL,NULL,0,NULL,100,1798343656527,1798343656527,NULL,NULL,NULL,NULL,7,NULL,0,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL);
INSERT INTO "heads" VALUES(3,'conformance','lanes-7e5a966a93d1',6855726580474930468,6855726580474930468,1,0,0,NULL,NULL,NULL,'pending',1,NULL,NULL,NULL,NULL,0,'conformance','0','queue-96a991b464f6',NULL,NULL,NULL,NULL,NULL,6855726580474930468,NULL,NULL,NULL,0,NULL,116,1798343656534,1798343656534,NULL,NULL,NULL,NULL,7,NULL,0,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,'acme',1,NULL);
INSERT INTO "heads" VALUES(4,'conformance','lanes-dae60d38b766',5312926747309457865,5312926747309457865,1,0,0,NULL,NULL,NULL,'pending',1,NULL,NULL,NULL,NULL,0,'conformance','0','queue-96a991b464f6',NULL,NULL,NULL,NULL,NULL,5312926747309457865,NULL,NULL,NULL,0,NULL,116,1798343656549,1798343656549,NULL,NULL,NULL,NULL,7,NULL,0,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,'globex',NULL,NULL);
INSERT INTO "heads" VALUES(5,'conformance','dump-04b19a5e5317',3574597974861777920,3574597974861777920,1,0,4294967297,'0df358a6e12a5243be0938e2818fb1da8dfd763d72efe478295b1365ae33ff93',NULL,1798343716566,'parked',5,NULL,5,'[{"id":"open","child":{"key":"open"}},{"id":"mail","message":{"name":"mail","key":"k"}}]',NULL,0,'conformance','0','queue-28c429114fbf',NULL,NULL,NULL,NULL,NULL,3574597974861777920,NULL,NULL,NULL,0,NULL,710,1798343656561,1798343656602,NULL,NULL,NULL,NULL,7,NULL,0,NULL,NULL,60000,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL);
INSERT INTO "heads" VALUES(6,'conformance','dump-04b19a5e5317~cua3sewwzp77w5lswnmhbx3at6l',7754047855917012204,7754047855917012204,1,0,4294967297,NULL,NULL,NULL,'completed',2,NULL,NULL,NULL,NULL,0,'conformance','0','queue-28c429114fbf',NULL,NULL,5,3574597974861777920,'done',3574597974861777920,NULL,NULL,NULL,0,NULL,233,1798343656582,1798343656598,1798343656598,'completed','fa6e5718bd5d9417beaa3c279f83459c1c26d04df67ecbcdd5a0083389af72ab',NULL,7,NULL,0,NULL,NULL,60000,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL);
INSERT INTO "heads" VALUES(7,'conformance','dump-04b19a5e5317~cur7dqvujkw4e5y5vtnrldknz3x',6996627731672740433,6996627731672740433,1,0,0,NULL,NULL,NULL,'pending',1,NULL,NULL,NULL,NULL,0,'conformance','0','queue-28c429114fbf',NULL,NULL,5,3574597974861777920,'open',3574597974861777920,NULL,NULL,NULL,0,NULL,223,1798343656590,1798343656590,NULL,NULL,NULL,NULL,7,NULL,0,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL);
INSERT INTO "heads" VALUES(8,'conformance','dump-b836d0a587d3',8202219591042621920,8202219591042621920,1,0,4294967298,NULL,NULL,NULL,'running',4,NULL,NULL,NULL,NULL,0,'conformance','0','queue-28c429114fbf',NULL,NULL,NULL,NULL,NULL,8202219591042621920,NULL,NULL,NULL,0,NULL,347,1798343656609,1798343656623,NULL,NULL,NULL,NULL,7,NULL,0,NULL,NULL,60000,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL);
INSERT INTO "heads" VALUES(9,'conformance','dump-d8b3031a7b7e',1167409746508449818,1167409746508449818,1,0,4294967298,NULL,NULL,NULL,'running',4,NULL,NULL,NULL,NULL,0,'conformance','0','queue-28c429114fbf',NULL,NULL,NULL,NULL,NULL,1167409746508449818,1798343656641,3,1798344256641,0,NULL,284,1798343656628,1798343656641,NULL,NULL,NULL,NULL,7,NULL,0,NULL,NULL,60000,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL);
INSERT INTO "heads" VALUES(10,'conformance','dump-fd1d0b614b46',6277069337146491789,6277069337146491789,1,0,4294967297,NULL,NULL,NULL,'completed',2,NULL,NULL,NULL,NULL,0,'conformance','0','queue-28c429114fbf',NULL,NULL,NULL,NULL,NULL,6277069337146491789,NULL,NULL,NULL,0,NULL,120,1798343656645,1798343656657,1798343656657,'completed','74234e98afe7498fb5daf1f36ac2d78acc339464f950703b8c019892f982b90b',NULL,7,NULL,0,NULL,NULL,60000,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL);
INSERT INTO "heads" VALUES(11,'conformance','dump-0f5e842594e7',8311615366666290463,8311615366666290463,1,0,4294967297,NULL,NULL,NULL,'failed',2,NULL,NULL,NULL,NULL,0,'conformance','0','queue-28c429114fbf',NULL,NULL,NULL,NULL,NULL,8311615366666290463,NULL,NULL,NULL,0,NULL,120,1798343656662,1798343656671,1798343656671,'failed','74234e98afe7498fb5daf1f36ac2d78acc339464f950703b8c019892f982b90b',NULL,7,NULL,0,NULL,NULL,60000,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL);
INSERT INTO "heads" VALUES(12,'conformance','dump-3575333f0359',7332383757674183954,7332383757674183954,1,0,4294967297,NULL,NULL,NULL,'cancelled',3,NULL,NULL,NULL,NULL,0,'conformance','0','queue-28c429114fbf',NULL,NULL,NULL,NULL,NULL,7332383757674183954,1798343656681,2,NULL,0,NULL,190,1798343656674,1798343656683,1798343656683,'cancelled','a723364d1fcd892c771c8d912aed4007e60b5995ed3239220993916027c3b112',NULL,7,NULL,0,NULL,NULL,60000,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL);
INSERT INTO "heads" VALUES(13,'conformance','dump-80fc65463bce',6594815467455148581,6594815467455148581,1,0,4294967297,NULL,NULL,NULL,'completed',2,NULL,NULL,NULL,NULL,0,'conformance','0','queue-28c429114fbf',NULL,NULL,NULL,NULL,NULL,6594815467455148581,NULL,NULL,NULL,0,NULL,120,1798343656686,1798343656694,1798343656694,'completed','74234e98afe7498fb5daf1f36ac2d78acc339464f950703b8c019892f982b90b',NULL,7,NULL,0,NULL,NULL,60000,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL);
INSERT INTO "heads" VALUES(14,'conformance','dump-5f1c7a2587b9',2238750314856295015,2238750314856295015,1,0,4294967297,NULL,NULL,NULL,'deleted',2,NULL,NULL,NULL,NULL,0,'conformance','0','queue-28c429114fbf',NULL,NULL,NULL,NULL,NULL,2238750314856295015,NULL,NULL,NULL,0,NULL,0,1798343656703,1798343656715,1798343656711,'completed','74234e98afe7498fb5daf1f36ac2d78acc339464f950703b8c019892f982b90b',NULL,7,NULL,0,NULL,NULL,60000,NULL,NULL,NULL,NULL,'a request of a client',NULL,NULL,NULL,NULL,NULL);
INSERT INTO "heads" VALUES(15,'conformance','dump-d63606fcfae8~2797586026081820434',2797586026081820434,2797586026081820434,1,0,4294967297,NULL,NULL,NULL,'continued',3,NULL,NULL,NULL,NULL,0,'conformance','0','queue-28c429114fbf',NULL,NULL,NULL,NULL,NULL,2797586026081820434,NULL,NULL,NULL,0,NULL,413,1798343656718,1798343656729,1798343656729,'continued','0f3aca81e38c486bae0e6b2f0f8aee441a6298a6d3eba23f79e1687b36c289f3',NULL,7,NULL,0,NULL,NULL,60000,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL);
INSERT INTO "heads" VALUES(16,'conformance','dump-d63606fcfae8~cefyt3noiuksuo5agjaygoystqr',1267405369484442294,1267405369484442294,1,0,0,NULL,NULL,NULL,'pending',1,NULL,NULL,NULL,NULL,0,'conformance','0','queue-28c429114fbf',NULL,NULL,15,2797586026081820434,'kept',2797586026081820434,NULL,NULL,NULL,0,NULL,223,1798343656724,1798343656724,NULL,NULL,NULL,NULL,7,NULL,0,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL);
INSERT INTO "heads" VALUES(17,'conformance','dump-d63606fcfae8',811807210267900156,2797586026081820434,2,0,4294967297,NULL,NULL,NULL,'pending',1,NULL,NULL,NULL,NULL,0,'conformance','0','queue-28c429114fbf',NULL,NULL,NULL,NULL,NULL,2797586026081820434,NULL,NULL,NULL,0,NULL,116,1798343656729,1798343656729,NULL,NULL,NULL,NULL,7,NULL,0,NULL,NULL,60000,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL);
INSERT INTO "heads" VALUES(18,'conformance','dump-7194c72ec0d7',4424929194612839767,4424929194612839767,1,0,4294967298,'40164cc940743296a19ee665a5fb26392ce630e3f252178ead9439e85a37e791','owner-210212dfdcad',1798343716740,'running',1,NULL,NULL,NULL,NULL,0,'conformance','0','queue-28c429114fbf',NULL,NULL,NULL,NULL,NULL,4424929194612839767,NULL,NULL,NULL,1,NULL,116,1798343656732,1798343656735,NULL,NULL,NULL,NULL,7,NULL,0,NULL,NULL,60000,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL);
INSERT INTO "heads" VALUES(19,'conformance','dump-4fafee1863cf',8001719258378046456,8001719258378046456,1,0,4294967297,'d60912d15f70db696102904f31c43301c46bc4a5f08b1227e9ffce17db846b76','owner-0a0d8c2a4e41',1798343716748,'running',2,NULL,NULL,NULL,NULL,0,'conformance','0','queue-28c429114fbf',NULL,NULL,NULL,NULL,NULL,8001719258378046456,NULL,NULL,NULL,0,NULL,132,1798343656745,1798343656748,NULL,NULL,NULL,NULL,7,NULL,0,NULL,NULL,60000,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL);
INSERT INTO "heads" VALUES(20,'conformance','dump-53f77c1b54e9',1064673835973360015,1064673835973360015,1,0,4294967297,NULL,NULL,NULL,'parked',2,NULL,2,'[{"id":"timer","timer":{"wake_at":1798343656755,"delay_ms":null}}]',1798343656755,0,'conformance','0','queue-28c429114fbf',NULL,NULL,NULL,NULL,NULL,1064673835973360015,NULL,NULL,NULL,0,NULL,215,1798343656750,1798343656755,NULL,NULL,NULL,NULL,7,NULL,0,NULL,NULL,60000,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL);
INSERT INTO "heads" VALUES(21,'dumped','nightly~run-1b822da3067b',4359368690987262924,4359368690987262924,1,0,0,NULL,NULL,NULL,'pending',1,NULL,NULL,NULL,NULL,0,'conformance','0','q',NULL,NULL,NULL,NULL,NULL,4359368690987262924,NULL,NULL,NULL,0,NULL,1140,1798343656773,1798343656773,NULL,NULL,NULL,NULL,7,NULL,0,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL);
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
INSERT INTO "inbox" VALUES(5,'message-ad84260f26d7',1,'mail','other','{"x":1}',NULL,1798343656606,0,NULL,NULL,'{"x":"Decimal"}',NULL,NULL,NULL);
INSERT INTO "inbox" VALUES(8,'message-d91e7fe4a8b2',1,'mail',NULL,'{"text":"é\\u0000"}',NULL,1798343656623,1,3,1798343656623,NULL,NULL,NULL,NULL);
INSERT INTO "inbox" VALUES(17,'message-aee25f0733e8',1,'mail',NULL,'null',NULL,1798343656727,0,NULL,NULL,NULL,NULL,NULL,NULL);
CREATE TABLE lane_changes (
    id       INTEGER PRIMARY KEY,
    place    TEXT NOT NULL,
    "group"  TEXT NOT NULL,
    priority INTEGER NOT NULL, -- the highest of the executions that it may concern
    freed_at INTEGER -- when a slot became free, or a limit changed
);
INSERT INTO "lane_changes" VALUES(1,'conformance/queue-96a991b464f6','globex',0,NULL);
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
INSERT INTO "lanes" VALUES('conformance/queue-96a991b464f6','acme','7 1 2 conformance@0','conformance@0',7,0,1,1,NULL,1,0);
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
INSERT INTO "leader_leases" VALUES('dumped','somebody',1,1798343657802,NULL,1000);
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
INSERT INTO "limits" VALUES(1,'conformance','queue-96a991b464f6','*',NULL,0,NULL,NULL,NULL,1798343656530);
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
INSERT INTO "nodes" VALUES('timers.old','timers','0.1.0','["redrives"]',1798343656803);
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
INSERT INTO "outbox" VALUES(1,1,'loom.notify-resume.v1','conformance/dump-cc3445777820','{"namespace":"conformance","execution":"dump-cc3445777820","incarnation":"2968498556422579030","queue":"queue-28c429114fbf","workflow":"conformance","reason":"started","sequence":1}',NULL,1798343656520,0,NULL);
INSERT INTO "outbox" VALUES(2,3,'loom.notify-resume.v1','conformance/lanes-7e5a966a93d1','{"namespace":"conformance","execution":"lanes-7e5a966a93d1","incarnation":"6855726580474930468","queue":"queue-96a991b464f6","workflow":"conformance","reason":"started","sequence":1}',NULL,1798343656534,0,NULL);
INSERT INTO "outbox" VALUES(3,4,'loom.notify-resume.v1','conformance/lanes-dae60d38b766','{"namespace":"conformance","execution":"lanes-dae60d38b766","incarnation":"5312926747309457865","queue":"queue-96a991b464f6","workflow":"conformance","reason":"started","sequence":1}',NULL,1798343656549,0,NULL);
INSERT INTO "outbox" VALUES(4,5,'loom.notify-resume.v1','conformance/dump-04b19a5e5317','{"namespace":"conformance","execution":"dump-04b19a5e5317","incarnation":"3574597974861777920","queue":"queue-28c429114fbf","workflow":"conformance","reason":"started","sequence":1}',NULL,1798343656561,0,NULL);
INSERT INTO "outbox" VALUES(5,6,'loom.notify-resume.v1','conformance/dump-04b19a5e5317~cua3sewwzp77w5lswnmhbx3at6l','{"namespace":"conformance","execution":"dump-04b19a5e5317~cua3sewwzp77w5lswnmhbx3at6l","incarnation":"7754047855917012204","queue":"queue-28c429114fbf","workflow":"conformance","reason":"started","sequence":1}',NULL,1798343656582,0,NULL);
INSERT INTO "outbox" VALUES(6,7,'loom.notify-resume.v1','conformance/dump-04b19a5e5317~cur7dqvujkw4e5y5vtnrldknz3x','{"namespace":"conformance","execution":"dump-04b19a5e5317~cur7dqvujkw4e5y5vtnrldknz3x","incarnation":"6996627731672740433","queue":"queue-28c429114fbf","workflow":"conformance","reason":"started","sequence":1}',NULL,1798343656590,0,NULL);
INSERT INTO "outbox" VALUES(7,6,'loom.child-done.v1','conformance/dump-04b19a5e5317','{"namespace":"conformance","parent":"dump-04b19a5e5317","parent_incarnation":"3574597974861777920","child_key":"done","child":"dump-04b19a5e5317~cua3sewwzp77w5lswnmhbx3at6l","child_incarnation":"7754047855917012204","status":"completed","sequence":2}',NULL,1798343656598,0,NULL);
INSERT INTO "outbox" VALUES(8,5,'loom.execution-parked.v1','conformance/dump-04b19a5e5317','{"namespace":"conformance","execution":"dump-04b19a5e5317","incarnation":"3574597974861777920","park_seq":5,"wait_kinds":["child","message"]}',NULL,1798343656602,0,NULL);
INSERT INTO "outbox" VALUES(9,8,'loom.notify-resume.v1','conformance/dump-b836d0a587d3','{"namespace":"conformance","execution":"dump-b836d0a587d3","incarnation":"8202219591042621920","queue":"queue-28c429114fbf","workflow":"conformance","reason":"started","sequence":1}',NULL,1798343656609,0,NULL);
INSERT INTO "outbox" VALUES(10,8,'loom.execution-parked.v1','conformance/dump-b836d0a587d3','{"namespace":"conformance","execution":"dump-b836d0a587d3","incarnation":"8202219591042621920","park_seq":2,"wait_kinds":["message"]}',NULL,1798343656619,0,NULL);
INSERT INTO "outbox" VALUES(11,8,'loom.notify-resume.v1','conformance/dump-b836d0a587d3','{"namespace":"conformance","execution":"dump-b836d0a587d3","incarnation":"8202219591042621920","queue":"queue-28c429114fbf","workflow":"conformance","reason":"send","sequence":4}',NULL,1798343656623,0,NULL);
INSERT INTO "outbox" VALUES(12,9,'loom.notify-resume.v1','conformance/dump-d8b3031a7b7e','{"namespace":"conformance","execution":"dump-d8b3031a7b7e","incarnation":"1167409746508449818","queue":"queue-28c429114fbf","workflow":"conformance","reason":"started","sequence":1}',NULL,1798343656628,0,NULL);
INSERT INTO "outbox" VALUES(13,9,'loom.execution-parked.v1','conformance/dump-d8b3031a7b7e','{"namespace":"conformance","execution":"dump-d8b3031a7b7e","incarnation":"1167409746508449818","park_seq":2,"wait_kinds":["timer"]}',NULL,1798343656636,0,NULL);
INSERT INTO "outbox" VALUES(14,9,'loom.execution-parked.v1','conformance/dump-d8b3031a7b7e','{"namespace":"conformance","execution":"dump-d8b3031a7b7e","incarnation":"1167409746508449818","park_seq":2,"wait_kinds":[]}',NULL,1798343656641,0,NULL);
INSERT INTO "outbox" VALUES(15,9,'loom.notify-resume.v1','conformance/dump-d8b3031a7b7e','{"namespace":"conformance","execution":"dump-d8b3031a7b7e","incarnation":"1167409746508449818","queue":"queue-28c429114fbf","workflow":"conformance","reason":"cancel","sequence":4}',NULL,1798343656641,0,NULL);
INSERT INTO "outbox" VALUES(16,10,'loom.notify-resume.v1','conformance/dump-fd1d0b614b46','{"namespace":"conformance","execution":"dump-fd1d0b614b46","incarnation":"6277069337146491789","queue":"queue-28c429114fbf","workflow":"conformance","reason":"started","sequence":1}',NULL,1798343656645,0,NULL);
INSERT INTO "outbox" VALUES(17,11,'loom.notify-resume.v1','conformance/dump-0f5e842594e7','{"namespace":"conformance","execution":"dump-0f5e842594e7","incarnation":"8311615366666290463","queue":"queue-28c429114fbf","workflow":"conformance","reason":"started","sequence":1}',NULL,1798343656662,0,NULL);
INSERT INTO "outbox" VALUES(18,12,'loom.notify-resume.v1','conformance/dump-3575333f0359','{"namespace":"conformance","execution":"dump-3575333f0359","incarnation":"7332383757674183954","queue":"queue-28c429114fbf","workflow":"conformance","reason":"started","sequence":1}',NULL,1798343656674,0,NULL);
INSERT INTO "outbox" VALUES(19,12,'loom.notify-resume.v1','conformance/dump-3575333f0359','{"namespace":"conformance","execution":"dump-3575333f0359","incarnation":"7332383757674183954","queue":null,"workflow":"conformance","reason":"cancel","sequence":2}',NULL,1798343656681,0,NULL);
INSERT INTO "outbox" VALUES(20,13,'loom.notify-resume.v1','conformance/dump-80fc65463bce','{"namespace":"conformance","execution":"dump-80fc65463bce","incarnation":"6594815467455148581","queue":"queue-28c429114fbf","workflow":"conformance","reason":"started","sequence":1}',NULL,1798343656686,0,NULL);
INSERT INTO "outbox" VALUES(21,14,'loom.notify-resume.v1','conformance/dump-5f1c7a2587b9','{"namespace":"conformance","execution":"dump-5f1c7a2587b9","incarnation":"2238750314856295015","queue":"queue-28c429114fbf","workflow":"conformance","reason":"started","sequence":1}',NULL,1798343656703,0,NULL);
INSERT INTO "outbox" VALUES(22,15,'loom.notify-resume.v1','conformance/dump-d63606fcfae8','{"namespace":"conformance","execution":"dump-d63606fcfae8","incarnation":"2797586026081820434","queue":"queue-28c429114fbf","workflow":"conformance","reason":"started","sequence":1}',NULL,1798343656718,0,NULL);
INSERT INTO "outbox" VALUES(23,16,'loom.notify-resume.v1','conformance/dump-d63606fcfae8~cefyt3noiuksuo5agjaygoystqr','{"namespace":"conformance","execution":"dump-d63606fcfae8~cefyt3noiuksuo5agjaygoystqr","incarnation":"1267405369484442294","queue":"queue-28c429114fbf","workflow":"conformance","reason":"started","sequence":1}',NULL,1798343656724,0,NULL);
INSERT INTO "outbox" VALUES(24,15,'loom.notify-resume.v1','conformance/dump-d63606fcfae8','{"namespace":"conformance","execution":"dump-d63606fcfae8","incarnation":"2797586026081820434","queue":null,"workflow":"conformance","reason":"send","sequence":2}',NULL,1798343656727,0,NULL);
INSERT INTO "outbox" VALUES(25,17,'loom.notify-resume.v1','conformance/dump-d63606fcfae8','{"namespace":"conformance","execution":"dump-d63606fcfae8","incarnation":"811807210267900156","queue":"queue-28c429114fbf","workflow":"conformance","reason":"continued","sequence":1}',NULL,1798343656729,0,NULL);
INSERT INTO "outbox" VALUES(26,18,'loom.notify-resume.v1','conformance/dump-7194c72ec0d7','{"namespace":"conformance","execution":"dump-7194c72ec0d7","incarnation":"4424929194612839767","queue":"queue-28c429114fbf","workflow":"conformance","reason":"started","sequence":1}',NULL,1798343656732,0,NULL);
INSERT INTO "outbox" VALUES(27,18,'loom.notify-resume.v1','conformance/dump-7194c72ec0d7','{"namespace":"conformance","execution":"dump-7194c72ec0d7","incarnation":"4424929194612839767","queue":"queue-28c429114fbf","workflow":"conformance","reason":"released","sequence":1}',NULL,1798343656737,0,NULL);
INSERT INTO "outbox" VALUES(28,19,'loom.notify-resume.v1','conformance/dump-4fafee1863cf','{"namespace":"conformance","execution":"dump-4fafee1863cf","incarnation":"8001719258378046456","queue":"queue-28c429114fbf","workflow":"conformance","reason":"started","sequence":1}',NULL,1798343656745,0,NULL);
INSERT INTO "outbox" VALUES(29,20,'loom.notify-resume.v1','conformance/dump-53f77c1b54e9','{"namespace":"conformance","execution":"dump-53f77c1b54e9","incarnation":"1064673835973360015","queue":"queue-28c429114fbf","workflow":"conformance","reason":"started","sequence":1}',NULL,1798343656750,0,NULL);
INSERT INTO "outbox" VALUES(30,20,'loom.execution-parked.v1','conformance/dump-53f77c1b54e9','{"namespace":"conformance","execution":"dump-53f77c1b54e9","incarnation":"1064673835973360015","park_seq":2,"wait_kinds":["timer"]}',NULL,1798343656755,0,NULL);
INSERT INTO "outbox" VALUES(31,0,'loom.execution-parked.v1','dumped/nightly~schedule','{"namespace":"dumped","execution":"nightly~schedule","incarnation":"0","park_seq":0,"wait_kinds":["schedule"]}',NULL,1798343656769,0,NULL);
INSERT INTO "outbox" VALUES(32,21,'loom.notify-resume.v1','dumped/nightly~run-1b822da3067b','{"namespace":"dumped","execution":"nightly~run-1b822da3067b","incarnation":"4359368690987262924","queue":"q","workflow":"conformance","reason":"started","sequence":1}',NULL,1798343656773,0,NULL);
INSERT INTO "outbox" VALUES(33,20,'loom.execution-parked.v1','conformance/dump-53f77c1b54e9','{"namespace":"conformance","execution":"dump-53f77c1b54e9","incarnation":"1064673835973360015","park_seq":2,"wait_kinds":["timer"]}',NULL,1798343656787,0,NULL);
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
INSERT INTO "polls" VALUES('conformance','queue-96a991b464f6','conformance@0','owner-737b8019e30a',1798343656548,NULL,NULL);
INSERT INTO "polls" VALUES('dumped','q','conformance@0','worker',1798343656744,NULL,NULL);
CREATE TABLE queues (
    namespace TEXT    NOT NULL,
    name      TEXT    NOT NULL,
    paused    INTEGER NOT NULL DEFAULT 0, paused_at INTEGER, paused_by TEXT, turn INTEGER NOT NULL DEFAULT 0, last_turn INTEGER NOT NULL DEFAULT 0,
    PRIMARY KEY (namespace, name)
) STRICT, WITHOUT ROWID;
INSERT INTO "queues" VALUES('conformance','queue-96a991b464f6',1,1798343656556,NULL,0,1);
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
INSERT INTO "rates" VALUES('conformance','rate-c971f7813c82','',1798343656766000,1000000000000000,0,1798343656766,2798343720000,'{}');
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
INSERT INTO "refusals" VALUES(18,4294967297,'events','stale',4294967298,1,1798343656742,1798343656742);
CREATE TABLE repairs (
    repair     INTEGER PRIMARY KEY,
    head       INTEGER NOT NULL,
    at         INTEGER NOT NULL,
    actor      TEXT,
    findings   TEXT    NOT NULL, -- JSON
    old_values TEXT, -- JSON; null for an acceptance
    reason     TEXT  -- of an acceptance
) STRICT;
INSERT INTO "repairs" VALUES(1,20,1798343656787,NULL,'["head-behind: wake_at is 1 in the head, but 1798343656755 by the log"]','{"head":{"wake_at":1},"edges":[]}',NULL);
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
INSERT INTO "schedules" VALUES('dumped','nightly',6993573796712954844,3,'0 3 * * *','Europe/Berlin',NULL,0,'skip','latest','{"workflow":"conformance","queue":"q","recreate":false}',1798343656769,NULL,1,'so that it stays as it is',NULL,NULL,NULL,1798343656776,NULL,1,'nightly~run-1b822da3067b',0,NULL,0,NULL,NULL,NULL,NULL,0,NULL,NULL,'null',NULL,NULL,NULL,NULL);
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
INSERT INTO "tallies" VALUES(60000,'','',1798343640000,'cancelled',0,1,0);
INSERT INTO "tallies" VALUES(60000,'','',1798343640000,'completed',0,4,44);
INSERT INTO "tallies" VALUES(60000,'','',1798343640000,'failed',0,1,0);
INSERT INTO "tallies" VALUES(60000,'','',1798343640000,'started',0,20,0);
INSERT INTO "tallies" VALUES(60000,'','',1798343640000,'waiting',0,9,0);
INSERT INTO "tallies" VALUES(60000,'conformance','',1798343640000,'cancelled',0,1,0);
INSERT INTO "tallies" VALUES(60000,'conformance','',1798343640000,'completed',0,4,44);
INSERT INTO "tallies" VALUES(60000,'conformance','',1798343640000,'failed',0,1,0);
INSERT INTO "tallies" VALUES(60000,'conformance','',1798343640000,'started',0,19,0);
INSERT INTO "tallies" VALUES(60000,'conformance','',1798343640000,'waiting',0,8,0);
INSERT INTO "tallies" VALUES(60000,'conformance','conformance',1798343640000,'cancelled',0,1,0);
INSERT INTO "tallies" VALUES(60000,'conformance','conformance',1798343640000,'completed',8,2,16);
INSERT INTO "tallies" VALUES(60000,'conformance','conformance',1798343640000,'completed',10,2,28);
INSERT INTO "tallies" VALUES(60000,'conformance','conformance',1798343640000,'failed',0,1,0);
INSERT INTO "tallies" VALUES(60000,'conformance','conformance',1798343640000,'started',0,19,0);
INSERT INTO "tallies" VALUES(60000,'dumped','',1798343640000,'started',0,1,0);
INSERT INTO "tallies" VALUES(60000,'dumped','',1798343640000,'waiting',0,1,0);
INSERT INTO "tallies" VALUES(60000,'dumped','conformance',1798343640000,'started',0,1,0);
INSERT INTO "tallies" VALUES(1800000,'','',1798342200000,'cancelled',0,1,0);
INSERT INTO "tallies" VALUES(1800000,'','',1798342200000,'completed',0,4,44);
INSERT INTO "tallies" VALUES(1800000,'','',1798342200000,'failed',0,1,0);
INSERT INTO "tallies" VALUES(1800000,'','',1798342200000,'started',0,20,0);
INSERT INTO "tallies" VALUES(1800000,'','',1798342200000,'waiting',0,9,0);
INSERT INTO "tallies" VALUES(1800000,'conformance','',1798342200000,'cancelled',0,1,0);
INSERT INTO "tallies" VALUES(1800000,'conformance','',1798342200000,'completed',0,4,44);
INSERT INTO "tallies" VALUES(1800000,'conformance','',1798342200000,'failed',0,1,0);
INSERT INTO "tallies" VALUES(1800000,'conformance','',1798342200000,'started',0,19,0);
INSERT INTO "tallies" VALUES(1800000,'conformance','',1798342200000,'waiting',0,8,0);
INSERT INTO "tallies" VALUES(1800000,'conformance','conformance',1798342200000,'cancelled',0,1,0);
INSERT INTO "tallies" VALUES(1800000,'conformance','conformance',1798342200000,'completed',8,2,16);
INSERT INTO "tallies" VALUES(1800000,'conformance','conformance',1798342200000,'completed',10,2,28);
INSERT INTO "tallies" VALUES(1800000,'conformance','conformance',1798342200000,'failed',0,1,0);
INSERT INTO "tallies" VALUES(1800000,'conformance','conformance',1798342200000,'started',0,19,0);
INSERT INTO "tallies" VALUES(1800000,'dumped','',1798342200000,'started',0,1,0);
INSERT INTO "tallies" VALUES(1800000,'dumped','',1798342200000,'waiting',0,1,0);
INSERT INTO "tallies" VALUES(1800000,'dumped','conformance',1798342200000,'started',0,1,0);
CREATE TABLE tally_cursor (
    one           INTEGER PRIMARY KEY CHECK (one = 1),
    counted_until INTEGER NOT NULL,
    backlogs      TEXT   NOT NULL, -- JSON: by namespace, at that time
    round         TEXT   NOT NULL -- the id of the round that wrote this row
) STRICT;
INSERT INTO "tally_cursor" VALUES(1,1798343656799,'{"conformance": 8, "dumped": 1, "": 9}','d9025507e2cb3fb4');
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
INSERT INTO "troubles" VALUES(11,8311615366666290463,0,'conformance','f05de1efbe7cca16','conformance','failed',1798343656671,0,'{"error": "failed", "message": "", "place": "", "source": "", "through": []}');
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
INSERT INTO "versions" VALUES('conformance','queue-96a991b464f6','conformance','0',1798343656548);
INSERT INTO "versions" VALUES('dumped','q','conformance','0',1798343656744);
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
DELETE FROM "sqlite_sequence";
INSERT INTO "sqlite_sequence" VALUES('outbox',33);
INSERT INTO "sqlite_sequence" VALUES('reports',1);
INSERT INTO "sqlite_sequence" VALUES('approvals',1);
COMMIT;
PRAGMA user_version = 19;
