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
INSERT INTO "approvals" VALUES(1,19,'conformance','dump-0f093a404733',6422618970850476624,6422618970850476624,'conformance','refund','null','{}','[]',NULL,'open',1798373663643,NULL,NULL,NULL,NULL,NULL);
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
INSERT INTO "audits" VALUES(1,1,1658573897979452208,1,1,'a3508ca98773d8a830d56e1ed13ffd5b7710104606edbaa504b2e5aab804a27f','{"port_version":12,"fold":{"last_seq":1},"digest":"a3508ca98773d8a830d56e1ed13ffd5b7710104606edbaa504b2e5aab804a27f","size":116,"workflow":"conformance"}',NULL,NULL,NULL);
INSERT INTO "audits" VALUES(2,1,7716211319990681719,1,1,'7d7e4f82529dcf6b73468491a5f628c575452adfe834c2b3314636267b39df07','{"port_version":12,"fold":{"last_seq":1},"digest":"7d7e4f82529dcf6b73468491a5f628c575452adfe834c2b3314636267b39df07","size":100,"workflow":"conformance"}',NULL,NULL,NULL);
INSERT INTO "audits" VALUES(20,1,5288623052508267317,1,2,'eb165fc0e4b121a34b51061018ddf498113c309f2284307ad804bf8b634fc908','{"port_version":12,"fold":{"status":"parked","last_seq":2,"park_seq":2,"greatest_fence":"4294967297"},"digest":"eb165fc0e4b121a34b51061018ddf498113c309f2284307ad804bf8b634fc908","size":215,"has_begun":true,"workflow":"conformance"}','[{"id":"timer","timer":{"wake_at":1798373663625,"delay_ms":null}}]',NULL,NULL);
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
INSERT INTO "clock" VALUES(1,1798373663723);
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
INSERT INTO "edges" VALUES(1,5,3297190191493590664,'done','conformance','dump-0cbef5c3229f~cy7uzbeuyebqjr2wx2vay34omrv',2929322569159518834,'completed','{"paid":3}','cancel','chain',0,NULL,'conformance@0','74234e98afe7498fb5daf1f36ac2d78acc339464f950703b8c019892f982b90b',0,0,NULL,0);
INSERT INTO "edges" VALUES(2,5,3297190191493590664,'open','conformance','dump-0cbef5c3229f~c6wk32dieh3hro7tysbekb5n6f5',2950854969063646493,'open',NULL,'cancel','chain',0,NULL,'conformance@0','74234e98afe7498fb5daf1f36ac2d78acc339464f950703b8c019892f982b90b',0,0,NULL,0);
INSERT INTO "edges" VALUES(3,17,2869759976116498475,'kept','conformance','dump-a3080eee496c~cfvbucbs3nhizalsnjehvcsbub5',2981612547031561648,'open',NULL,'cancel','chain',0,NULL,'conformance@0','74234e98afe7498fb5daf1f36ac2d78acc339464f950703b8c019892f982b90b',0,0,NULL,0);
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
INSERT INTO "events" VALUES(1,1,'EXECUTION_STARTED','{"workflow":"conformance","code_version":"0","queue":"queue-5d929e764109","input":null,"parent":null,"cancel":false}',NULL,0,1,NULL,NULL,'key-948fdf4915ba','0f281d3e2381767d80246bd3717a1a5d912d504fc1ec16dd0cc891caf00f1e63',NULL,1798373663033,NULL);
INSERT INTO "events" VALUES(2,1,'EXECUTION_STARTED','{"workflow":"conformance","code_version":"0","queue":null,"input":null,"parent":null,"cancel":false}',NULL,0,1,NULL,NULL,'key-a307e047a8bf','92d28d8c7647646b56fa95a93826461ba854eda1aa4af0d08a20ce302dfd8dc9',NULL,1798373663055,NULL);
INSERT INTO "events" VALUES(3,1,'EXECUTION_STARTED','{"workflow":"conformance","code_version":"0","queue":"queue-8bc6e6b0d19f","input":null,"parent":null,"cancel":false}',NULL,0,1,NULL,NULL,'key-bf2fbc5c1167','1d6e3c69f23ba5a00a5aa4c29cad5f53d69b6502169ff884649d3b65fe484dc0',NULL,1798373663075,NULL);
INSERT INTO "events" VALUES(4,1,'EXECUTION_STARTED','{"workflow":"conformance","code_version":"0","queue":"queue-8bc6e6b0d19f","input":null,"parent":null,"cancel":false}',NULL,0,1,NULL,NULL,'key-643e27d0fc16','4da6f41a49400bf394b89f9214b02779241a0d8ff1d80155120dd19c99c04c15',NULL,1798373663113,NULL);
INSERT INTO "events" VALUES(5,1,'EXECUTION_STARTED','{"workflow":"conformance","code_version":"0","queue":"queue-5d929e764109","input":null,"parent":null,"cancel":false}',NULL,0,1,NULL,NULL,'key-dc984c164ce0','516010a6e663c538f13c5dfa3c82f27d7fc6e59e47def04518e8c2aaab5209b8',NULL,1798373663132,NULL);
INSERT INTO "events" VALUES(5,2,'loaded','{"loom.value":"8dd8c429f56aeaccae1c540f78a366e07f80c0a73bb128291b6bca3ba349abc9","bytes":7}',NULL,4294967297,0,NULL,NULL,'key-6dfc1f3dd9ec','5938d79f3f0c576b8763fa298412c5b354e1a4994275728720831774360ef9c2',NULL,1798373663167,NULL);
INSERT INTO "events" VALUES(5,3,'CHILD_STARTED','{"key":"done","child":{"namespace":"conformance","execution_id":"dump-0cbef5c3229f~cy7uzbeuyebqjr2wx2vay34omrv","incarnation":"2929322569159518834"},"workflow":"conformance","attached":false}',NULL,4294967297,1,NULL,NULL,'key-94f72ac95aa9','9241bd3ccf249b66a1bba4b48eb4485d15756ec67ec61d74b8cc2d5045b7bddc',NULL,1798373663175,NULL);
INSERT INTO "events" VALUES(5,4,'CHILD_STARTED','{"key":"open","child":{"namespace":"conformance","execution_id":"dump-0cbef5c3229f~c6wk32dieh3hro7tysbekb5n6f5","incarnation":"2950854969063646493"},"workflow":"conformance","attached":false}',NULL,4294967297,1,NULL,NULL,'key-437651902a15','ee2ad932177dbf8cec9b5fc737e004d7b65df6b7c2e2e08e487c27d4eeb02ac1',NULL,1798373663181,NULL);
INSERT INTO "events" VALUES(5,5,'EXECUTION_SUSPENDED','{"waits":[{"id":"open","child":{"key":"open"}},{"id":"mail","message":{"name":"mail","key":"k"}}],"seen_cancel_seq":null}',NULL,4294967297,1,NULL,NULL,'key-bad8eb749334','7de4157872813050d4ba32bfc397238ed0019e85e7f0225eaefd4e86f9f70362',NULL,1798373663215,NULL);
INSERT INTO "events" VALUES(6,1,'EXECUTION_STARTED','{"workflow":"conformance","code_version":"0","queue":"queue-5d929e764109","input":null,"parent":{"namespace":"conformance","execution_id":"dump-0cbef5c3229f","incarnation":"3297190191493590664","key":"done"},"cancel":false}',NULL,0,1,NULL,NULL,NULL,NULL,NULL,1798373663175,NULL);
INSERT INTO "events" VALUES(6,2,'EXECUTION_COMPLETED','{"paid":3}',NULL,4294967297,1,NULL,NULL,'key-bd04dfd254f6','9650d3e30bac371aed7e8fbc8802827563d2ca651035075bc36dc05a2da477bb',NULL,1798373663201,NULL);
INSERT INTO "events" VALUES(7,1,'EXECUTION_STARTED','{"workflow":"conformance","code_version":"0","queue":"queue-5d929e764109","input":null,"parent":{"namespace":"conformance","execution_id":"dump-0cbef5c3229f","incarnation":"3297190191493590664","key":"open"},"cancel":false}',NULL,0,1,NULL,NULL,NULL,NULL,NULL,1798373663181,NULL);
INSERT INTO "events" VALUES(8,1,'EXECUTION_STARTED','{"workflow":"conformance","code_version":"0","queue":"queue-5d929e764109","input":null,"parent":null,"cancel":false}',NULL,0,1,NULL,NULL,'key-b7e06db8f1fa','79bf1842b5ff49e32534c9dcb1a06854ab65ac5e9640e11f63017b51a0c8578e',NULL,1798373663227,NULL);
INSERT INTO "events" VALUES(8,2,'EXECUTION_SUSPENDED','{"waits":[{"id":"mail","message":{"name":"mail","key":null}}],"seen_cancel_seq":null}',NULL,4294967297,1,NULL,NULL,'key-52bd3101df74','69b99546d6bb522ce677b8e2e72da44d5d37bfb6288181e711ef5448fb3d5c3c',NULL,1798373663239,NULL);
INSERT INTO "events" VALUES(8,3,'MESSAGE_CONSUMED','{"message_id":"message-4b74bda81245","name":"mail","key":null,"payload":{"text":"é\\u0000"},"wait":"mail"}',NULL,4294967298,1,NULL,NULL,NULL,NULL,NULL,1798373663243,NULL);
INSERT INTO "events" VALUES(8,4,'EXECUTION_RESUMED','{"wait":"mail","keys":null,"by":"send"}',NULL,4294967298,1,NULL,2,NULL,NULL,NULL,1798373663243,NULL);
INSERT INTO "events" VALUES(9,1,'EXECUTION_STARTED','{"workflow":"conformance","code_version":"0","queue":"queue-5d929e764109","input":null,"parent":null,"cancel":false}',NULL,0,1,NULL,NULL,'key-9ff7f4f6729d','09951a3e84a2870f22899458cb898a104a3026d8b401e64da1e3198e95bca0d5',NULL,1798373663247,NULL);
INSERT INTO "events" VALUES(9,2,'EXECUTION_SUSPENDED','{"waits":[{"id":"timer","timer":{"wake_at":1798377263259,"delay_ms":null}}],"seen_cancel_seq":null}',NULL,4294967297,1,NULL,NULL,'key-f813d03dabaa','c51e14b1e1c50060207771cf4f1f5e3d9314f860f6a2247b82cf72f721ca9505',NULL,1798373663259,NULL);
INSERT INTO "events" VALUES(9,3,'EXECUTION_CANCEL_REQUESTED','{"by":"request","reason":null}',NULL,4294967297,1,NULL,NULL,NULL,NULL,NULL,1798373663263,NULL);
INSERT INTO "events" VALUES(9,4,'EXECUTION_RESUMED','{"wait":null,"keys":null,"by":"cancel"}',NULL,4294967298,1,NULL,2,NULL,NULL,NULL,1798373663263,NULL);
INSERT INTO "events" VALUES(10,1,'EXECUTION_STARTED','{"workflow":"conformance","code_version":"0","queue":"queue-5d929e764109","input":null,"parent":null,"cancel":false}',NULL,0,1,NULL,NULL,'key-e513321ec7ff','798eaab7b5772e9b424cf0585415cd717e1408b078dfb9dfa9bcf085908435d6',NULL,1798373663271,NULL);
INSERT INTO "events" VALUES(10,2,'EXECUTION_COMPLETED','null',NULL,4294967297,1,NULL,NULL,'key-86590b74754c','9de7bb01ca6244793442d01232f9016b471e5ce0e98e32bb63f242b196deb85b',NULL,1798373663285,NULL);
INSERT INTO "events" VALUES(11,1,'EXECUTION_STARTED','{"workflow":"conformance","code_version":"0","queue":"queue-5d929e764109","input":null,"parent":null,"cancel":false}',NULL,0,1,NULL,NULL,'key-f11ed26fc6c1','9ade68cd325d32869d04e89f1c18397a3e6fd3a224a7dc7f0fdae07e516351c4',NULL,1798373663296,NULL);
INSERT INTO "events" VALUES(11,2,'EXECUTION_FAILED','null',NULL,4294967297,1,NULL,NULL,'key-85cb925b88e2','7faf50d191e6129cc969844d30e4ecb66814efca1e18c140831e7a306201d065',NULL,1798373663312,NULL);
INSERT INTO "events" VALUES(12,1,'EXECUTION_STARTED','{"workflow":"conformance","code_version":"0","queue":"queue-5d929e764109","input":null,"parent":null,"cancel":false}',NULL,0,1,NULL,NULL,'key-2d9c9ffd0a59','7b1e400c860ef02f38c8e537877d3065f45c09a662616b1b650b3114ddaa61e3',NULL,1798373663319,NULL);
INSERT INTO "events" VALUES(12,2,'EXECUTION_CANCEL_REQUESTED','{"by":"request","reason":null}',NULL,4294967297,1,NULL,NULL,NULL,NULL,NULL,1798373663332,NULL);
INSERT INTO "events" VALUES(12,3,'EXECUTION_CANCELLED','{"by":"request","reason":null,"detail":null}',NULL,4294967297,1,NULL,NULL,'key-c5d40953dbbe','222e670b764f42cfac219ce2109217e63e64fdfb014290359f94681da8f3156a',NULL,1798373663338,NULL);
INSERT INTO "events" VALUES(13,1,'EXECUTION_STARTED','{"workflow":"conformance","code_version":"0","queue":"queue-5d929e764109","input":null,"parent":null,"cancel":false}',NULL,0,1,NULL,NULL,'key-da0c42af6549','915f0c91c45b2345ec37cbbdb8b5a764485a7027703991cb73fd4497c6bcb4ac',NULL,1798373663348,NULL);
INSERT INTO "events" VALUES(13,2,'EXECUTION_COMPLETED','null',NULL,4294967297,1,NULL,NULL,'key-eda9da3cd48d','c23d802e0422fd9d20dd4801313d0aab12ec385711ca1108858b62c0d9d6cd5d',NULL,1798373663361,NULL);
INSERT INTO "events" VALUES(15,1,'EXECUTION_STARTED','{"workflow":"conformance","code_version":"0","queue":"queue-5d929e764109","input":null,"parent":null,"cancel":false}',NULL,0,1,NULL,NULL,'key-ec6713be6032','364a520a2cf5d4611a9b6a71e5bc7f117b371352edf64cbf2c880c48e91459c6',NULL,1798373663466,NULL);
INSERT INTO "events" VALUES(15,2,'CHILD_STARTED','{"key":"kept","child":{"namespace":"conformance","execution_id":"dump-a3080eee496c~cfvbucbs3nhizalsnjehvcsbub5","incarnation":"2981612547031561648"},"workflow":"conformance","attached":false}',NULL,4294967297,1,NULL,NULL,'key-a5875ee1dca8','a0f0c28afdcdb2056bc558072144c7dbbf1bdb3bd5f38551e8d626a3f54102ce',NULL,1798373663489,NULL);
INSERT INTO "events" VALUES(15,3,'EXECUTION_CONTINUED','{"next":{"namespace":"conformance","execution_id":"dump-a3080eee496c","incarnation":"2869759976116498475"}}',NULL,4294967297,1,NULL,NULL,'key-29ee03370158','757ebb0647517e0adc344208525708073237deae7bf20daf220091a2742f186b',NULL,1798373663510,NULL);
INSERT INTO "events" VALUES(16,1,'EXECUTION_STARTED','{"workflow":"conformance","code_version":"0","queue":"queue-5d929e764109","input":null,"parent":{"namespace":"conformance","execution_id":"dump-a3080eee496c","incarnation":"90708124894222883","key":"kept"},"cancel":false}',NULL,0,1,NULL,NULL,NULL,NULL,NULL,1798373663489,NULL);
INSERT INTO "events" VALUES(17,1,'EXECUTION_STARTED','{"workflow":"conformance","code_version":"0","queue":"queue-5d929e764109","input":null,"parent":null,"cancel":false}',NULL,4294967297,1,NULL,NULL,NULL,NULL,NULL,1798373663510,NULL);
INSERT INTO "events" VALUES(18,1,'EXECUTION_STARTED','{"workflow":"conformance","code_version":"0","queue":"queue-5d929e764109","input":null,"parent":null,"cancel":false}',NULL,0,1,NULL,NULL,'key-5900a0e143cd','1c7fad267cd152f2e6a5384e7c9211ff811ab73054476e58bf5253851d9227a5',NULL,1798373663523,NULL);
INSERT INTO "events" VALUES(19,1,'EXECUTION_STARTED','{"workflow":"conformance","code_version":"0","queue":"queue-5d929e764109","input":null,"parent":null,"cancel":false}',NULL,0,1,NULL,NULL,'key-2f695315bced','fedcfc6dfc1d343099e7773cec770137bbcf47dda20be46b41a9fec505dd22ff',NULL,1798373663574,NULL);
INSERT INTO "events" VALUES(19,2,'EXECUTION_APPROVAL_REQUESTED','{"key":"refund"}',NULL,4294967297,1,NULL,NULL,'key-36d74d62c6a3','8c94789702932a33058a1d53533a52258aaf823ab7bdc5c385414e45b2a89a8c',NULL,1798373663643,NULL);
INSERT INTO "events" VALUES(20,1,'EXECUTION_STARTED','{"workflow":"conformance","code_version":"0","queue":"queue-5d929e764109","input":null,"parent":null,"cancel":false}',NULL,0,1,NULL,NULL,'key-28cb466e0907','87db7afa68e938ab46bce59b753cf9fcae36498faec2f95417d7f24a5a8623b2',NULL,1798373663595,NULL);
INSERT INTO "events" VALUES(20,2,'EXECUTION_SUSPENDED','{"waits":[{"id":"timer","timer":{"wake_at":1798373663625,"delay_ms":null}}],"seen_cancel_seq":null}',NULL,4294967297,1,NULL,NULL,'key-d3260a15d234','550c38eb16c5fca6eddd8062d1998529d35a8ecdbbdbcccf6cb8ccca777d40ba',NULL,1798373663625,NULL);
INSERT INTO "events" VALUES(21,1,'EXECUTION_STARTED','{"workflow":"conformance","code_version":"0","queue":"q","input":null,"parent":null,"cancel":false,"schedule":{"name":"nightly","time":1798373663000,"offset_s":3600,"zone":"Europe/Berlin","rules":"VFppZjIAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAQAAAAEAAAAAAAAAVFppZjIAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAA8AAAABAAAABL/////b6Jh+P////+bDBdg/////5vV2vD/////nNmukP////+dpLWQ/////565kJD/////n4SXkP/////ICXGQ/////8znSxD/////zakXkP/////OokMQ/////8+SNBD/////0IIlEP/////RchYQ/////9G2lgD/////0li+gP/////SoU8Q/////9NjG5D/////1EsjkP/////VOdEg/////9Vn55D/////1ahzAP/////WKbQQ/////9csGhD/////2AmWEP/////ZAsGQ/////9npeBAAAAAAE01EEAAAAAAUM/qQAAAAABUj65AAAAAAFhPckAAAAAAXA82QAAAAABfzvpAAAAAAGOOvkAAAAAAZ06CQAAAAABrDkZAAAAAAG7y9EAAAAAAcrK4QAAAAAB2cnxAAAAAAHoyQEAAAAAAffIEQAAAAACBschAAAAAAIVxjEAAAAAAiTFQQAAAAACM8RRAAAAAAJCw2EAAAAAAlHCcQAAAAACYMGBAAAAAAJwVDkAAAAAAn9TSQAAAAACjlJZAAAAAAKdUWkAAAAAAqxQeQAAAAACu0+JAAAAAALKTpkAAAAAAtlNqQAAAAAC6Ey5AAAAAAL3S8kAAAAAAwZK2QAAAAADFd2RACAQIBAgECAQIBAgECAQMBAgECAQMBAgECAQIBAgECAQIBAgECAQIBAgECAQIBAgECAQIBAgECAQIBAgEAAAyIAAAAABwgAQQAAA4QAAkAACowAQ1MTVQAQ0VTVABDRVQAQ0VNVAAKQ0VULTFDRVNULE0zLjUuMCxNMTAuNS4wLzMK"}}',NULL,0,1,NULL,NULL,NULL,NULL,NULL,1798373663667,NULL);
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
INSERT INTO "firings" VALUES(1645952815519338596,1,1798373663000,NULL,1798373663667,'run','started','nightly~run-f2913c3ba4bc',NULL);
CREATE TABLE grants (
    head  INTEGER NOT NULL,
    token INTEGER NOT NULL,
    rule  TEXT    NOT NULL,
    owner TEXT,
    at    INTEGER NOT NULL,
    PRIMARY KEY (head, token)
) STRICT, WITHOUT ROWID;
INSERT INTO "grants" VALUES(5,4294967297,'claim','owner-621b3b8668b2',1798373663139);
INSERT INTO "grants" VALUES(6,4294967297,'claim','owner-bfa9bc7a1fb6',1798373663196);
INSERT INTO "grants" VALUES(8,4294967297,'claim','owner-c8b6d343c94c',1798373663235);
INSERT INTO "grants" VALUES(9,4294967297,'claim','owner-d961852d6fdd',1798373663252);
INSERT INTO "grants" VALUES(10,4294967297,'claim','owner-b3e10228536a',1798373663278);
INSERT INTO "grants" VALUES(11,4294967297,'claim','owner-f6ef4778fcf4',1798373663307);
INSERT INTO "grants" VALUES(12,4294967297,'claim','owner-87af8d9a84a2',1798373663326);
INSERT INTO "grants" VALUES(13,4294967297,'claim','owner-8072b2459fda',1798373663356);
INSERT INTO "grants" VALUES(15,4294967297,'claim','owner-22970f56c9c0',1798373663480);
INSERT INTO "grants" VALUES(18,4294967297,'claim','owner-005c8692c1d9',1798373663532);
INSERT INTO "grants" VALUES(18,4294967298,'claim','owner-7140c7f1c883',1798373663554);
INSERT INTO "grants" VALUES(19,4294967297,'claim','owner-e9a253b410a8',1798373663584);
INSERT INTO "grants" VALUES(20,4294967297,'claim','owner-2b8ab64af430',1798373663608);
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
INSERT INTO "heads" VALUES(1,'conformance','dump-ccab6b89b1c7',1658573897979452208,1658573897979452208,1,0,0,NULL,NULL,NULL,'pending',1,NULL,NULL,NULL,NULL,0,'conformance','0','queue-5d929e764109',NULL,NULL,NULL,NULL,NULL,1658573897979452208,NULL,NULL,NULL,0,NULL,116,1798373663033,1798373663033,NULL,NULL,NULL,NULL,7,NULL,0,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL);
INSERT INTO "heads" VALUES(2,'conformance','dump-4495116fd5ec',7716211319990681719,7716211319990681719,1,1,0,NULL,NULL,NULL,'pending',1,NULL,NULL,NULL,NULL,0,'conformance','0',NULL,NULL,1798377263055,NULL,NULL,NULL,7716211319990681719,NULL,NULL,NULL,0,NULL,100,1798373663055,1798373663055,NULL,NULL,NULL,NULL,7,NULL,0,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL);
INSERT INTO "heads" VALUES(3,'conformance','lanes-a9727922c442',3998823025521385678,3998823025521385678,1,0,0,NULL,NULL,NULL,'pending',1,NULL,NULL,NULL,NULL,0,'conformance','0','queue-8bc6e6b0d19f',NULL,NULL,NULL,NULL,NULL,3998823025521385678,NULL,NULL,NULL,0,NULL,116,1798373663075,1798373663075,NULL,NULL,NULL,NULL,7,NULL,0,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,'acme',1,NULL,NULL,NULL);
INSERT INTO "heads" VALUES(4,'conformance','lanes-59ef97454acf',742142174638712469,742142174638712469,1,0,0,NULL,NULL,NULL,'pending',1,NULL,NULL,NULL,NULL,0,'conformance','0','queue-8bc6e6b0d19f',NULL,NULL,NULL,NULL,NULL,742142174638712469,NULL,NULL,NULL,0,NULL,116,1798373663113,1798373663113,NULL,NULL,NULL,NULL,7,NULL,0,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,'globex',NULL,NULL,NULL,NULL);
INSERT INTO "heads" VALUES(5,'conformance','dump-0cbef5c3229f',3297190191493590664,3297190191493590664,1,0,4294967297,'82b146673f4eb882e5900d156ae8c81ef8f9537ddc2307c821405e4c949827e9',NULL,1798373723139,'parked',5,NULL,5,'[{"id":"open","child":{"key":"open"}},{"id":"mail","message":{"name":"mail","key":"k"}}]',NULL,0,'conformance','0','queue-5d929e764109',NULL,NULL,NULL,NULL,NULL,3297190191493590664,NULL,NULL,NULL,0,NULL,710,1798373663132,1798373663215,NULL,NULL,NULL,NULL,7,NULL,0,NULL,NULL,60000,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL);
INSERT INTO "heads" VALUES(6,'conformance','dump-0cbef5c3229f~cy7uzbeuyebqjr2wx2vay34omrv',2929322569159518834,2929322569159518834,1,0,4294967297,NULL,NULL,NULL,'completed',2,NULL,NULL,NULL,NULL,0,'conformance','0','queue-5d929e764109',NULL,NULL,5,3297190191493590664,'done',3297190191493590664,NULL,NULL,NULL,0,NULL,233,1798373663175,1798373663201,1798373663201,'completed','fa6e5718bd5d9417beaa3c279f83459c1c26d04df67ecbcdd5a0083389af72ab',NULL,7,NULL,0,NULL,NULL,60000,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL);
INSERT INTO "heads" VALUES(7,'conformance','dump-0cbef5c3229f~c6wk32dieh3hro7tysbekb5n6f5',2950854969063646493,2950854969063646493,1,0,0,NULL,NULL,NULL,'pending',1,NULL,NULL,NULL,NULL,0,'conformance','0','queue-5d929e764109',NULL,NULL,5,3297190191493590664,'open',3297190191493590664,NULL,NULL,NULL,0,NULL,223,1798373663181,1798373663181,NULL,NULL,NULL,NULL,7,NULL,0,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL);
INSERT INTO "heads" VALUES(8,'conformance','dump-d42bf2a4afc1',5065879729960033210,5065879729960033210,1,0,4294967298,NULL,NULL,NULL,'running',4,NULL,NULL,NULL,NULL,0,'conformance','0','queue-5d929e764109',NULL,NULL,NULL,NULL,NULL,5065879729960033210,NULL,NULL,NULL,0,NULL,347,1798373663227,1798373663243,NULL,NULL,NULL,NULL,7,NULL,0,NULL,NULL,60000,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL);
INSERT INTO "heads" VALUES(9,'conformance','dump-c0ae460b36b0',4551690855561869352,4551690855561869352,1,0,4294967298,NULL,NULL,NULL,'running',4,NULL,NULL,NULL,NULL,0,'conformance','0','queue-5d929e764109',NULL,NULL,NULL,NULL,NULL,4551690855561869352,1798373663263,3,1798374263263,0,NULL,284,1798373663247,1798373663263,NULL,NULL,NULL,NULL,7,NULL,0,NULL,NULL,60000,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL);
INSERT INTO "heads" VALUES(10,'conformance','dump-83679b3c14c1',1105139106039394203,1105139106039394203,1,0,4294967297,NULL,NULL,NULL,'completed',2,NULL,NULL,NULL,NULL,0,'conformance','0','queue-5d929e764109',NULL,NULL,NULL,NULL,NULL,1105139106039394203,NULL,NULL,NULL,0,NULL,120,1798373663271,1798373663285,1798373663285,'completed','74234e98afe7498fb5daf1f36ac2d78acc339464f950703b8c019892f982b90b',NULL,7,NULL,0,NULL,NULL,60000,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL);
INSERT INTO "heads" VALUES(11,'conformance','dump-db36258e064f',8661722197550039227,8661722197550039227,1,0,4294967297,NULL,NULL,NULL,'failed',2,NULL,NULL,NULL,NULL,0,'conformance','0','queue-5d929e764109',NULL,NULL,NULL,NULL,NULL,8661722197550039227,NULL,NULL,NULL,0,NULL,120,1798373663296,1798373663312,1798373663312,'failed','74234e98afe7498fb5daf1f36ac2d78acc339464f950703b8c019892f982b90b',NULL,7,NULL,0,NULL,NULL,60000,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL);
INSERT INTO "heads" VALUES(12,'conformance','dump-c9528616272b',2370403328248582014,2370403328248582014,1,0,4294967297,NULL,NULL,NULL,'cancelled',3,NULL,NULL,NULL,NULL,0,'conformance','0','queue-5d929e764109',NULL,NULL,NULL,NULL,NULL,2370403328248582014,1798373663332,2,NULL,0,NULL,190,1798373663319,1798373663338,1798373663338,'cancelled','a723364d1fcd892c771c8d912aed4007e60b5995ed3239220993916027c3b112',NULL,7,NULL,0,NULL,NULL,60000,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL);
INSERT INTO "heads" VALUES(13,'conformance','dump-02b7abe490fc',1681752476089048721,1681752476089048721,1,0,4294967297,NULL,NULL,NULL,'completed',2,NULL,NULL,NULL,NULL,0,'conformance','0','queue-5d929e764109',NULL,NULL,NULL,NULL,NULL,1681752476089048721,NULL,NULL,NULL,0,NULL,120,1798373663348,1798373663361,1798373663361,'completed','74234e98afe7498fb5daf1f36ac2d78acc339464f950703b8c019892f982b90b',NULL,7,NULL,0,NULL,NULL,60000,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL);
INSERT INTO "heads" VALUES(14,'conformance','dump-f7012adae655',1022182374775239185,1022182374775239185,1,0,4294967297,NULL,NULL,NULL,'deleted',2,NULL,NULL,NULL,NULL,0,'conformance','0','queue-5d929e764109',NULL,NULL,NULL,NULL,NULL,1022182374775239185,NULL,NULL,NULL,0,NULL,0,1798373663374,1798373663447,1798373663419,'completed','74234e98afe7498fb5daf1f36ac2d78acc339464f950703b8c019892f982b90b',NULL,7,NULL,0,NULL,NULL,60000,NULL,NULL,NULL,NULL,'a request of a client',NULL,NULL,NULL,NULL,NULL,NULL,NULL);
INSERT INTO "heads" VALUES(15,'conformance','dump-a3080eee496c~90708124894222883',90708124894222883,90708124894222883,1,0,4294967297,NULL,NULL,NULL,'continued',3,NULL,NULL,NULL,NULL,0,'conformance','0','queue-5d929e764109',NULL,NULL,NULL,NULL,NULL,90708124894222883,NULL,NULL,NULL,0,NULL,414,1798373663466,1798373663510,1798373663510,'continued','80666ad545a434d1843856107111cca50932326fee03630294f9bc267e4698fa',NULL,7,NULL,0,NULL,NULL,60000,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL);
INSERT INTO "heads" VALUES(16,'conformance','dump-a3080eee496c~cfvbucbs3nhizalsnjehvcsbub5',2981612547031561648,2981612547031561648,1,0,0,NULL,NULL,NULL,'pending',1,NULL,NULL,NULL,NULL,0,'conformance','0','queue-5d929e764109',NULL,NULL,15,90708124894222883,'kept',90708124894222883,NULL,NULL,NULL,0,NULL,221,1798373663489,1798373663489,NULL,NULL,NULL,NULL,7,NULL,0,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL);
INSERT INTO "heads" VALUES(17,'conformance','dump-a3080eee496c',2869759976116498475,90708124894222883,2,0,4294967297,NULL,NULL,NULL,'pending',1,NULL,NULL,NULL,NULL,0,'conformance','0','queue-5d929e764109',NULL,NULL,NULL,NULL,NULL,90708124894222883,NULL,NULL,NULL,0,NULL,116,1798373663510,1798373663510,NULL,NULL,NULL,NULL,7,NULL,0,NULL,NULL,60000,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL);
INSERT INTO "heads" VALUES(18,'conformance','dump-9917a79ad146',1977008521408602907,1977008521408602907,1,0,4294967298,'abc55c81923a28098c9ff7905355a48fc647b3c9dc8ca9c40586f4be6b03befb','owner-7140c7f1c883',1798373723554,'running',1,NULL,NULL,NULL,NULL,0,'conformance','0','queue-5d929e764109',NULL,NULL,NULL,NULL,NULL,1977008521408602907,NULL,NULL,NULL,1,NULL,116,1798373663523,1798373663532,NULL,NULL,NULL,NULL,7,NULL,0,NULL,NULL,60000,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL);
INSERT INTO "heads" VALUES(19,'conformance','dump-0f093a404733',6422618970850476624,6422618970850476624,1,0,4294967297,'d406650b4eff0f8b4364a722d598aa34bce7a769f2a2b4642d5200119b81b14b','owner-e9a253b410a8',1798373723584,'running',2,NULL,NULL,NULL,NULL,0,'conformance','0','queue-5d929e764109',NULL,NULL,NULL,NULL,NULL,6422618970850476624,NULL,NULL,NULL,0,NULL,132,1798373663574,1798373663584,NULL,NULL,NULL,NULL,7,NULL,0,NULL,NULL,60000,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL);
INSERT INTO "heads" VALUES(20,'conformance','dump-0f33ae653ab8',5288623052508267317,5288623052508267317,1,0,4294967297,NULL,NULL,NULL,'parked',2,NULL,2,'[{"id":"timer","timer":{"wake_at":1798373663625,"delay_ms":null}}]',1798373663625,0,'conformance','0','queue-5d929e764109',NULL,NULL,NULL,NULL,NULL,5288623052508267317,NULL,NULL,NULL,0,NULL,215,1798373663595,1798373663625,NULL,NULL,NULL,NULL,7,NULL,0,NULL,NULL,60000,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL);
INSERT INTO "heads" VALUES(21,'dumped','nightly~run-f2913c3ba4bc',1333496906293174539,1333496906293174539,1,0,0,NULL,NULL,NULL,'pending',1,NULL,NULL,NULL,NULL,0,'conformance','0','q',NULL,NULL,NULL,NULL,NULL,1333496906293174539,NULL,NULL,NULL,0,NULL,1140,1798373663667,1798373663667,NULL,NULL,NULL,NULL,7,NULL,0,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL);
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
INSERT INTO "inbox" VALUES(5,'message-4938c3ce99b1',1,'mail','other','{"x":1}',NULL,1798373663219,0,NULL,NULL,'{"x":"Decimal"}',NULL,NULL,NULL,NULL);
INSERT INTO "inbox" VALUES(8,'message-4b74bda81245',1,'mail',NULL,'{"text":"é\\u0000"}',NULL,1798373663243,1,3,1798373663243,NULL,NULL,NULL,NULL,NULL);
INSERT INTO "inbox" VALUES(17,'message-fe2667bd6197',1,'mail',NULL,'null',NULL,1798373663504,0,NULL,NULL,NULL,NULL,NULL,NULL,NULL);
CREATE TABLE lane_changes (
    id       INTEGER PRIMARY KEY,
    place    TEXT NOT NULL,
    "group"  TEXT NOT NULL,
    priority INTEGER NOT NULL, -- the highest of the executions that it may concern
    freed_at INTEGER -- when a slot became free, or a limit changed
);
INSERT INTO "lane_changes" VALUES(1,'conformance/queue-8bc6e6b0d19f','globex',0,NULL);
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
INSERT INTO "lanes" VALUES('conformance/queue-8bc6e6b0d19f','acme','7 1 2 conformance@0','conformance@0',7,0,1,1,NULL,1,0);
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
INSERT INTO "leader_leases" VALUES('dumped','somebody',1,1798373664723,NULL,1000);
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
INSERT INTO "limits" VALUES(1,'conformance','queue-8bc6e6b0d19f','*',NULL,0,NULL,NULL,NULL,1798373663067);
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
INSERT INTO "nodes" VALUES('timers.old','timers','0.1.0','["redrives"]',1798373663723);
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
INSERT INTO "outbox" VALUES(1,1,'loom.notify-resume.v1','conformance/dump-ccab6b89b1c7','{"namespace":"conformance","execution":"dump-ccab6b89b1c7","incarnation":"1658573897979452208","queue":"queue-5d929e764109","workflow":"conformance","reason":"started","sequence":1}',NULL,1798373663033,0,NULL);
INSERT INTO "outbox" VALUES(2,3,'loom.notify-resume.v1','conformance/lanes-a9727922c442','{"namespace":"conformance","execution":"lanes-a9727922c442","incarnation":"3998823025521385678","queue":"queue-8bc6e6b0d19f","workflow":"conformance","reason":"started","sequence":1}',NULL,1798373663075,0,NULL);
INSERT INTO "outbox" VALUES(3,4,'loom.notify-resume.v1','conformance/lanes-59ef97454acf','{"namespace":"conformance","execution":"lanes-59ef97454acf","incarnation":"742142174638712469","queue":"queue-8bc6e6b0d19f","workflow":"conformance","reason":"started","sequence":1}',NULL,1798373663113,0,NULL);
INSERT INTO "outbox" VALUES(4,5,'loom.notify-resume.v1','conformance/dump-0cbef5c3229f','{"namespace":"conformance","execution":"dump-0cbef5c3229f","incarnation":"3297190191493590664","queue":"queue-5d929e764109","workflow":"conformance","reason":"started","sequence":1}',NULL,1798373663132,0,NULL);
INSERT INTO "outbox" VALUES(5,6,'loom.notify-resume.v1','conformance/dump-0cbef5c3229f~cy7uzbeuyebqjr2wx2vay34omrv','{"namespace":"conformance","execution":"dump-0cbef5c3229f~cy7uzbeuyebqjr2wx2vay34omrv","incarnation":"2929322569159518834","queue":"queue-5d929e764109","workflow":"conformance","reason":"started","sequence":1}',NULL,1798373663175,0,NULL);
INSERT INTO "outbox" VALUES(6,7,'loom.notify-resume.v1','conformance/dump-0cbef5c3229f~c6wk32dieh3hro7tysbekb5n6f5','{"namespace":"conformance","execution":"dump-0cbef5c3229f~c6wk32dieh3hro7tysbekb5n6f5","incarnation":"2950854969063646493","queue":"queue-5d929e764109","workflow":"conformance","reason":"started","sequence":1}',NULL,1798373663181,0,NULL);
INSERT INTO "outbox" VALUES(7,6,'loom.child-done.v1','conformance/dump-0cbef5c3229f','{"namespace":"conformance","parent":"dump-0cbef5c3229f","parent_incarnation":"3297190191493590664","child_key":"done","child":"dump-0cbef5c3229f~cy7uzbeuyebqjr2wx2vay34omrv","child_incarnation":"2929322569159518834","status":"completed","sequence":2}',NULL,1798373663201,0,NULL);
INSERT INTO "outbox" VALUES(8,5,'loom.execution-parked.v1','conformance/dump-0cbef5c3229f','{"namespace":"conformance","execution":"dump-0cbef5c3229f","incarnation":"3297190191493590664","park_seq":5,"wait_kinds":["child","message"]}',NULL,1798373663215,0,NULL);
INSERT INTO "outbox" VALUES(9,8,'loom.notify-resume.v1','conformance/dump-d42bf2a4afc1','{"namespace":"conformance","execution":"dump-d42bf2a4afc1","incarnation":"5065879729960033210","queue":"queue-5d929e764109","workflow":"conformance","reason":"started","sequence":1}',NULL,1798373663227,0,NULL);
INSERT INTO "outbox" VALUES(10,8,'loom.execution-parked.v1','conformance/dump-d42bf2a4afc1','{"namespace":"conformance","execution":"dump-d42bf2a4afc1","incarnation":"5065879729960033210","park_seq":2,"wait_kinds":["message"]}',NULL,1798373663239,0,NULL);
INSERT INTO "outbox" VALUES(11,8,'loom.notify-resume.v1','conformance/dump-d42bf2a4afc1','{"namespace":"conformance","execution":"dump-d42bf2a4afc1","incarnation":"5065879729960033210","queue":"queue-5d929e764109","workflow":"conformance","reason":"send","sequence":4}',NULL,1798373663243,0,NULL);
INSERT INTO "outbox" VALUES(12,9,'loom.notify-resume.v1','conformance/dump-c0ae460b36b0','{"namespace":"conformance","execution":"dump-c0ae460b36b0","incarnation":"4551690855561869352","queue":"queue-5d929e764109","workflow":"conformance","reason":"started","sequence":1}',NULL,1798373663247,0,NULL);
INSERT INTO "outbox" VALUES(13,9,'loom.execution-parked.v1','conformance/dump-c0ae460b36b0','{"namespace":"conformance","execution":"dump-c0ae460b36b0","incarnation":"4551690855561869352","park_seq":2,"wait_kinds":["timer"]}',NULL,1798373663259,0,NULL);
INSERT INTO "outbox" VALUES(14,9,'loom.execution-parked.v1','conformance/dump-c0ae460b36b0','{"namespace":"conformance","execution":"dump-c0ae460b36b0","incarnation":"4551690855561869352","park_seq":2,"wait_kinds":[]}',NULL,1798373663263,0,NULL);
INSERT INTO "outbox" VALUES(15,9,'loom.notify-resume.v1','conformance/dump-c0ae460b36b0','{"namespace":"conformance","execution":"dump-c0ae460b36b0","incarnation":"4551690855561869352","queue":"queue-5d929e764109","workflow":"conformance","reason":"cancel","sequence":4}',NULL,1798373663263,0,NULL);
INSERT INTO "outbox" VALUES(16,10,'loom.notify-resume.v1','conformance/dump-83679b3c14c1','{"namespace":"conformance","execution":"dump-83679b3c14c1","incarnation":"1105139106039394203","queue":"queue-5d929e764109","workflow":"conformance","reason":"started","sequence":1}',NULL,1798373663271,0,NULL);
INSERT INTO "outbox" VALUES(17,11,'loom.notify-resume.v1','conformance/dump-db36258e064f','{"namespace":"conformance","execution":"dump-db36258e064f","incarnation":"8661722197550039227","queue":"queue-5d929e764109","workflow":"conformance","reason":"started","sequence":1}',NULL,1798373663296,0,NULL);
INSERT INTO "outbox" VALUES(18,12,'loom.notify-resume.v1','conformance/dump-c9528616272b','{"namespace":"conformance","execution":"dump-c9528616272b","incarnation":"2370403328248582014","queue":"queue-5d929e764109","workflow":"conformance","reason":"started","sequence":1}',NULL,1798373663319,0,NULL);
INSERT INTO "outbox" VALUES(19,12,'loom.notify-resume.v1','conformance/dump-c9528616272b','{"namespace":"conformance","execution":"dump-c9528616272b","incarnation":"2370403328248582014","queue":null,"workflow":"conformance","reason":"cancel","sequence":2}',NULL,1798373663332,0,NULL);
INSERT INTO "outbox" VALUES(20,13,'loom.notify-resume.v1','conformance/dump-02b7abe490fc','{"namespace":"conformance","execution":"dump-02b7abe490fc","incarnation":"1681752476089048721","queue":"queue-5d929e764109","workflow":"conformance","reason":"started","sequence":1}',NULL,1798373663348,0,NULL);
INSERT INTO "outbox" VALUES(21,14,'loom.notify-resume.v1','conformance/dump-f7012adae655','{"namespace":"conformance","execution":"dump-f7012adae655","incarnation":"1022182374775239185","queue":"queue-5d929e764109","workflow":"conformance","reason":"started","sequence":1}',NULL,1798373663374,0,NULL);
INSERT INTO "outbox" VALUES(22,15,'loom.notify-resume.v1','conformance/dump-a3080eee496c','{"namespace":"conformance","execution":"dump-a3080eee496c","incarnation":"90708124894222883","queue":"queue-5d929e764109","workflow":"conformance","reason":"started","sequence":1}',NULL,1798373663466,0,NULL);
INSERT INTO "outbox" VALUES(23,16,'loom.notify-resume.v1','conformance/dump-a3080eee496c~cfvbucbs3nhizalsnjehvcsbub5','{"namespace":"conformance","execution":"dump-a3080eee496c~cfvbucbs3nhizalsnjehvcsbub5","incarnation":"2981612547031561648","queue":"queue-5d929e764109","workflow":"conformance","reason":"started","sequence":1}',NULL,1798373663489,0,NULL);
INSERT INTO "outbox" VALUES(24,15,'loom.notify-resume.v1','conformance/dump-a3080eee496c','{"namespace":"conformance","execution":"dump-a3080eee496c","incarnation":"90708124894222883","queue":null,"workflow":"conformance","reason":"send","sequence":2}',NULL,1798373663504,0,NULL);
INSERT INTO "outbox" VALUES(25,17,'loom.notify-resume.v1','conformance/dump-a3080eee496c','{"namespace":"conformance","execution":"dump-a3080eee496c","incarnation":"2869759976116498475","queue":"queue-5d929e764109","workflow":"conformance","reason":"continued","sequence":1}',NULL,1798373663510,0,NULL);
INSERT INTO "outbox" VALUES(26,18,'loom.notify-resume.v1','conformance/dump-9917a79ad146','{"namespace":"conformance","execution":"dump-9917a79ad146","incarnation":"1977008521408602907","queue":"queue-5d929e764109","workflow":"conformance","reason":"started","sequence":1}',NULL,1798373663523,0,NULL);
INSERT INTO "outbox" VALUES(27,18,'loom.notify-resume.v1','conformance/dump-9917a79ad146','{"namespace":"conformance","execution":"dump-9917a79ad146","incarnation":"1977008521408602907","queue":"queue-5d929e764109","workflow":"conformance","reason":"released","sequence":1}',NULL,1798373663542,0,NULL);
INSERT INTO "outbox" VALUES(28,19,'loom.notify-resume.v1','conformance/dump-0f093a404733','{"namespace":"conformance","execution":"dump-0f093a404733","incarnation":"6422618970850476624","queue":"queue-5d929e764109","workflow":"conformance","reason":"started","sequence":1}',NULL,1798373663574,0,NULL);
INSERT INTO "outbox" VALUES(29,20,'loom.notify-resume.v1','conformance/dump-0f33ae653ab8','{"namespace":"conformance","execution":"dump-0f33ae653ab8","incarnation":"5288623052508267317","queue":"queue-5d929e764109","workflow":"conformance","reason":"started","sequence":1}',NULL,1798373663595,0,NULL);
INSERT INTO "outbox" VALUES(30,20,'loom.execution-parked.v1','conformance/dump-0f33ae653ab8','{"namespace":"conformance","execution":"dump-0f33ae653ab8","incarnation":"5288623052508267317","park_seq":2,"wait_kinds":["timer"]}',NULL,1798373663625,0,NULL);
INSERT INTO "outbox" VALUES(31,0,'loom.execution-parked.v1','dumped/nightly~schedule','{"namespace":"dumped","execution":"nightly~schedule","incarnation":"0","park_seq":0,"wait_kinds":["schedule"]}',NULL,1798373663659,0,NULL);
INSERT INTO "outbox" VALUES(32,21,'loom.notify-resume.v1','dumped/nightly~run-f2913c3ba4bc','{"namespace":"dumped","execution":"nightly~run-f2913c3ba4bc","incarnation":"1333496906293174539","queue":"q","workflow":"conformance","reason":"started","sequence":1}',NULL,1798373663667,0,NULL);
INSERT INTO "outbox" VALUES(33,20,'loom.execution-parked.v1','conformance/dump-0f33ae653ab8','{"namespace":"conformance","execution":"dump-0f33ae653ab8","incarnation":"5288623052508267317","park_seq":2,"wait_kinds":["timer"]}',NULL,1798373663691,0,NULL);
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
INSERT INTO "polls" VALUES('conformance','queue-8bc6e6b0d19f','conformance@0','owner-4d1970b83763',1798373663111,NULL,NULL);
INSERT INTO "polls" VALUES('dumped','q','conformance@0','worker',1798373663574,NULL,NULL);
CREATE TABLE queues (
    namespace TEXT    NOT NULL,
    name      TEXT    NOT NULL,
    paused    INTEGER NOT NULL DEFAULT 0, paused_at INTEGER, paused_by TEXT, turn INTEGER NOT NULL DEFAULT 0, last_turn INTEGER NOT NULL DEFAULT 0,
    PRIMARY KEY (namespace, name)
) STRICT, WITHOUT ROWID;
INSERT INTO "queues" VALUES('conformance','queue-8bc6e6b0d19f',1,1798373663123,NULL,0,1);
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
INSERT INTO "rates" VALUES('conformance','rate-87439af0f418','',1798373663647000,1000000000000000,0,1798373663647,2798373720000,'{}',0);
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
INSERT INTO "refusals" VALUES(18,4294967297,'events','stale',4294967298,1,1798373663567,1798373663567);
CREATE TABLE repairs (
    repair     INTEGER PRIMARY KEY,
    head       INTEGER NOT NULL,
    at         INTEGER NOT NULL,
    actor      TEXT,
    findings   TEXT    NOT NULL, -- JSON
    old_values TEXT, -- JSON; null for an acceptance
    reason     TEXT  -- of an acceptance
) STRICT;
INSERT INTO "repairs" VALUES(1,20,1798373663691,NULL,'["head-behind: wake_at is 1 in the head, but 1798373663625 by the log"]','{"head":{"wake_at":1},"edges":[]}',NULL);
CREATE TABLE reports (
    number INTEGER PRIMARY KEY AUTOINCREMENT,
    head   INTEGER NOT NULL,
    step   TEXT    NOT NULL,
    start  INTEGER NOT NULL, -- the place of the first value among those of the step
    "values" TEXT  NOT NULL, -- a JSON array
    fence  INTEGER NOT NULL -- the token of the writer
, reported_at INTEGER) STRICT;
INSERT INTO "reports" VALUES(1,5,'answer',0,'["The","cat"]',4294967297,1798373663171);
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
INSERT INTO "schedules" VALUES('dumped','nightly',1645952815519338596,3,'0 3 * * *','Europe/Berlin',NULL,0,'skip','latest','{"workflow":"conformance","queue":"q","recreate":false}',1798373663659,NULL,1,'so that it stays as it is',NULL,NULL,NULL,1798373663671,NULL,1,'nightly~run-f2913c3ba4bc',0,NULL,0,NULL,NULL,NULL,NULL,0,NULL,NULL,'null',NULL,NULL,NULL,NULL);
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
INSERT INTO "tallies" VALUES(60000,'','',1798373640000,'cancelled',0,1,0);
INSERT INTO "tallies" VALUES(60000,'','',1798373640000,'completed',0,4,98);
INSERT INTO "tallies" VALUES(60000,'','',1798373640000,'failed',0,1,0);
INSERT INTO "tallies" VALUES(60000,'','',1798373640000,'started',0,20,0);
INSERT INTO "tallies" VALUES(60000,'','',1798373640000,'waiting',0,9,0);
INSERT INTO "tallies" VALUES(60000,'conformance','',1798373640000,'cancelled',0,1,0);
INSERT INTO "tallies" VALUES(60000,'conformance','',1798373640000,'completed',0,4,98);
INSERT INTO "tallies" VALUES(60000,'conformance','',1798373640000,'failed',0,1,0);
INSERT INTO "tallies" VALUES(60000,'conformance','',1798373640000,'started',0,19,0);
INSERT INTO "tallies" VALUES(60000,'conformance','',1798373640000,'waiting',0,8,0);
INSERT INTO "tallies" VALUES(60000,'conformance','conformance',1798373640000,'cancelled',0,1,0);
INSERT INTO "tallies" VALUES(60000,'conformance','conformance',1798373640000,'completed',10,2,27);
INSERT INTO "tallies" VALUES(60000,'conformance','conformance',1798373640000,'completed',20,1,26);
INSERT INTO "tallies" VALUES(60000,'conformance','conformance',1798373640000,'completed',40,1,45);
INSERT INTO "tallies" VALUES(60000,'conformance','conformance',1798373640000,'failed',0,1,0);
INSERT INTO "tallies" VALUES(60000,'conformance','conformance',1798373640000,'started',0,19,0);
INSERT INTO "tallies" VALUES(60000,'dumped','',1798373640000,'started',0,1,0);
INSERT INTO "tallies" VALUES(60000,'dumped','',1798373640000,'waiting',0,1,0);
INSERT INTO "tallies" VALUES(60000,'dumped','conformance',1798373640000,'started',0,1,0);
INSERT INTO "tallies" VALUES(1800000,'','',1798372800000,'cancelled',0,1,0);
INSERT INTO "tallies" VALUES(1800000,'','',1798372800000,'completed',0,4,98);
INSERT INTO "tallies" VALUES(1800000,'','',1798372800000,'failed',0,1,0);
INSERT INTO "tallies" VALUES(1800000,'','',1798372800000,'started',0,20,0);
INSERT INTO "tallies" VALUES(1800000,'','',1798372800000,'waiting',0,9,0);
INSERT INTO "tallies" VALUES(1800000,'conformance','',1798372800000,'cancelled',0,1,0);
INSERT INTO "tallies" VALUES(1800000,'conformance','',1798372800000,'completed',0,4,98);
INSERT INTO "tallies" VALUES(1800000,'conformance','',1798372800000,'failed',0,1,0);
INSERT INTO "tallies" VALUES(1800000,'conformance','',1798372800000,'started',0,19,0);
INSERT INTO "tallies" VALUES(1800000,'conformance','',1798372800000,'waiting',0,8,0);
INSERT INTO "tallies" VALUES(1800000,'conformance','conformance',1798372800000,'cancelled',0,1,0);
INSERT INTO "tallies" VALUES(1800000,'conformance','conformance',1798372800000,'completed',10,2,27);
INSERT INTO "tallies" VALUES(1800000,'conformance','conformance',1798372800000,'completed',20,1,26);
INSERT INTO "tallies" VALUES(1800000,'conformance','conformance',1798372800000,'completed',40,1,45);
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
INSERT INTO "tally_cursor" VALUES(1,1798373663717,'{"conformance": 8, "dumped": 1, "": 9}','fb77289a2d7f59ea');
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
INSERT INTO "troubles" VALUES(11,8661722197550039227,0,'conformance','f05de1efbe7cca16','conformance','failed',1798373663312,0,'{"error": "failed", "message": "", "place": "", "source": "", "through": []}');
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
INSERT INTO "versions" VALUES('conformance','queue-8bc6e6b0d19f','conformance','0',1798373663111);
INSERT INTO "versions" VALUES('dumped','q','conformance','0',1798373663574);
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
CREATE INDEX blobs_hung ON blobs (head) WHERE ref = 'loom/hung';
DELETE FROM "sqlite_sequence";
INSERT INTO "sqlite_sequence" VALUES('outbox',33);
INSERT INTO "sqlite_sequence" VALUES('reports',1);
INSERT INTO "sqlite_sequence" VALUES('approvals',1);
COMMIT;
PRAGMA user_version = 21;
