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
INSERT INTO "approvals" VALUES(1,19,'conformance','dump-515d1d9eae65',23767864364512732,23767864364512732,'conformance','refund','null','{}','[]',NULL,'open',1798376212660,NULL,NULL,NULL,NULL,NULL);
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
INSERT INTO "audits" VALUES(1,1,8767760443680311826,1,1,'5fa53991ccf44fcde21323c6178e4d25595fc508206f9eb88dc756566debd88c','{"port_version":12,"fold":{"last_seq":1},"digest":"5fa53991ccf44fcde21323c6178e4d25595fc508206f9eb88dc756566debd88c","size":116,"workflow":"conformance"}',NULL,NULL,NULL);
INSERT INTO "audits" VALUES(2,1,388463188792742924,1,1,'1f919b6cd52cb9784c364118761c182b84dc0c5e1317d9fa485a46dd06c4f784','{"port_version":12,"fold":{"last_seq":1},"digest":"1f919b6cd52cb9784c364118761c182b84dc0c5e1317d9fa485a46dd06c4f784","size":100,"workflow":"conformance"}',NULL,NULL,NULL);
INSERT INTO "audits" VALUES(20,1,3873033284858623915,1,2,'c4e9ea31280ce0edafde1848fafe9f336a84d85eac4044eac503a899162f326c','{"port_version":12,"fold":{"status":"parked","last_seq":2,"park_seq":2,"greatest_fence":"4294967297"},"digest":"c4e9ea31280ce0edafde1848fafe9f336a84d85eac4044eac503a899162f326c","size":215,"has_begun":true,"workflow":"conformance"}','[{"id":"timer","timer":{"wake_at":1798376212648,"delay_ms":null}}]',NULL,NULL);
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
INSERT INTO "clock" VALUES(1,1798376212745);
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
INSERT INTO "edges" VALUES(1,5,3753633498390014712,'done','conformance','dump-32837828ba84~cf5zta7ug6otdhfj6moi6jpf4yb',6880532177936765227,'completed','{"paid":3}','cancel','chain',0,NULL,'conformance@0','74234e98afe7498fb5daf1f36ac2d78acc339464f950703b8c019892f982b90b',0,0,NULL,0);
INSERT INTO "edges" VALUES(2,5,3753633498390014712,'open','conformance','dump-32837828ba84~cq7vdv5agfrssotouvaexin6beq',7838277520967587808,'open',NULL,'cancel','chain',0,NULL,'conformance@0','74234e98afe7498fb5daf1f36ac2d78acc339464f950703b8c019892f982b90b',0,0,NULL,0);
INSERT INTO "edges" VALUES(3,17,7200808424200906023,'kept','conformance','dump-d682b9a17059~ckdh7nue2rmpcnbykt2txx4x6di',1672362012630206036,'open',NULL,'cancel','chain',0,NULL,'conformance@0','74234e98afe7498fb5daf1f36ac2d78acc339464f950703b8c019892f982b90b',0,0,NULL,0);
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
INSERT INTO "events" VALUES(1,1,'EXECUTION_STARTED','{"workflow":"conformance","code_version":"0","queue":"queue-0cbec7a0cf23","input":null,"parent":null,"cancel":false}',NULL,0,1,NULL,NULL,'key-6a90c50d9d23','e1524572b47f445486f761d9356d07b59e8e21f6ab6f8876e9110933062f0249',NULL,1798376212215,NULL);
INSERT INTO "events" VALUES(2,1,'EXECUTION_STARTED','{"workflow":"conformance","code_version":"0","queue":null,"input":null,"parent":null,"cancel":false}',NULL,0,1,NULL,NULL,'key-6c994ef0b01c','9a6fbcf8eeeadb72e98a38b4434116132fe112c2710ecddb5e46b7b97d90da8c',NULL,1798376212227,NULL);
INSERT INTO "events" VALUES(3,1,'EXECUTION_STARTED','{"workflow":"conformance","code_version":"0","queue":"queue-2b3270bc6d87","input":null,"parent":null,"cancel":false}',NULL,0,1,NULL,NULL,'key-43d84701d178','3a9ac97132eb19d99d9f232a18537f9ca85c84e33773135476e0bf0f5a4b0e99',NULL,1798376212243,NULL);
INSERT INTO "events" VALUES(4,1,'EXECUTION_STARTED','{"workflow":"conformance","code_version":"0","queue":"queue-2b3270bc6d87","input":null,"parent":null,"cancel":false}',NULL,0,1,NULL,NULL,'key-53e822011397','fc26cbc2b5a4713ffece59f171c459a69d9ec4546ec072d4435a7df12df8e775',NULL,1798376212267,NULL);
INSERT INTO "events" VALUES(5,1,'EXECUTION_STARTED','{"workflow":"conformance","code_version":"0","queue":"queue-0cbec7a0cf23","input":null,"parent":null,"cancel":false}',NULL,0,1,NULL,NULL,'key-ca8d6d498eea','a4673797cec2bd9ce65fb5ca20dbe41d63db2e71d958aac142555a61eec7948f',NULL,1798376212273,NULL);
INSERT INTO "events" VALUES(5,2,'loaded','{"loom.value":"8dd8c429f56aeaccae1c540f78a366e07f80c0a73bb128291b6bca3ba349abc9","bytes":7}',NULL,4294967297,0,NULL,NULL,'key-e4f2dcfc19c3','e6995e71e1407f9b14ff54d4fbe0870c96d4d5364736c5cc2f034b8098b87d64',NULL,1798376212300,NULL);
INSERT INTO "events" VALUES(5,3,'CHILD_STARTED','{"key":"done","child":{"namespace":"conformance","execution_id":"dump-32837828ba84~cf5zta7ug6otdhfj6moi6jpf4yb","incarnation":"6880532177936765227"},"workflow":"conformance","attached":false}',NULL,4294967297,1,NULL,NULL,'key-b6c950b94649','b503d301011cef96158a488ec6f07a43cc557338c05738ee71cedd611654d014',NULL,1798376212311,NULL);
INSERT INTO "events" VALUES(5,4,'CHILD_STARTED','{"key":"open","child":{"namespace":"conformance","execution_id":"dump-32837828ba84~cq7vdv5agfrssotouvaexin6beq","incarnation":"7838277520967587808"},"workflow":"conformance","attached":false}',NULL,4294967297,1,NULL,NULL,'key-0aeede4e381d','c4438eee136021938af3c6ff9dfaa369de6bab0d2f68bfb527a777d3b42c628e',NULL,1798376212322,NULL);
INSERT INTO "events" VALUES(5,5,'EXECUTION_SUSPENDED','{"waits":[{"id":"open","child":{"key":"open"}},{"id":"mail","message":{"name":"mail","key":"k"}}],"seen_cancel_seq":null}',NULL,4294967297,1,NULL,NULL,'key-922e94300162','d7e9b66e5fc439eec6c777b0efcdd90a05408243f1a0e1995ed8598c70db7201',NULL,1798376212351,NULL);
INSERT INTO "events" VALUES(6,1,'EXECUTION_STARTED','{"workflow":"conformance","code_version":"0","queue":"queue-0cbec7a0cf23","input":null,"parent":{"namespace":"conformance","execution_id":"dump-32837828ba84","incarnation":"3753633498390014712","key":"done"},"cancel":false}',NULL,0,1,NULL,NULL,NULL,NULL,NULL,1798376212311,NULL);
INSERT INTO "events" VALUES(6,2,'EXECUTION_COMPLETED','{"paid":3}',NULL,4294967297,1,NULL,NULL,'key-7e16a54d0966','fbd37e849270789abf20fbc8554414f248322e17e65ff5343d76895cb29488f6',NULL,1798376212344,NULL);
INSERT INTO "events" VALUES(7,1,'EXECUTION_STARTED','{"workflow":"conformance","code_version":"0","queue":"queue-0cbec7a0cf23","input":null,"parent":{"namespace":"conformance","execution_id":"dump-32837828ba84","incarnation":"3753633498390014712","key":"open"},"cancel":false}',NULL,0,1,NULL,NULL,NULL,NULL,NULL,1798376212322,NULL);
INSERT INTO "events" VALUES(8,1,'EXECUTION_STARTED','{"workflow":"conformance","code_version":"0","queue":"queue-0cbec7a0cf23","input":null,"parent":null,"cancel":false}',NULL,0,1,NULL,NULL,'key-8045e898af52','0f361e8e2ed36ad0d6448cdcd32394386d311146a4bd47fe9316d9afdea2ea2a',NULL,1798376212363,NULL);
INSERT INTO "events" VALUES(8,2,'EXECUTION_SUSPENDED','{"waits":[{"id":"mail","message":{"name":"mail","key":null}}],"seen_cancel_seq":null}',NULL,4294967297,1,NULL,NULL,'key-bfd8754f48db','d0587a07097aa10650d8222a10553a98db95e619c0be27ee6b0b579cee9e169c',NULL,1798376212375,NULL);
INSERT INTO "events" VALUES(8,3,'MESSAGE_CONSUMED','{"message_id":"message-3992e4b8abe4","name":"mail","key":null,"payload":{"text":"é\\u0000"},"wait":"mail"}',NULL,4294967298,1,NULL,NULL,NULL,NULL,NULL,1798376212379,NULL);
INSERT INTO "events" VALUES(8,4,'EXECUTION_RESUMED','{"wait":"mail","keys":null,"by":"send"}',NULL,4294967298,1,NULL,2,NULL,NULL,NULL,1798376212379,NULL);
INSERT INTO "events" VALUES(9,1,'EXECUTION_STARTED','{"workflow":"conformance","code_version":"0","queue":"queue-0cbec7a0cf23","input":null,"parent":null,"cancel":false}',NULL,0,1,NULL,NULL,'key-2ac70ddb2af3','5508f0d6f18f1a76edb02fa09cd742cc35daf383ee3cb1cfeca6bfabbac195af',NULL,1798376212383,NULL);
INSERT INTO "events" VALUES(9,2,'EXECUTION_SUSPENDED','{"waits":[{"id":"timer","timer":{"wake_at":1798379812391,"delay_ms":null}}],"seen_cancel_seq":null}',NULL,4294967297,1,NULL,NULL,'key-f94ea4281a8a','8b76b26c26127573ae566801215482c0be73b8627ba5b92f13a4d17f6b49940e',NULL,1798376212391,NULL);
INSERT INTO "events" VALUES(9,3,'EXECUTION_CANCEL_REQUESTED','{"by":"request","reason":null}',NULL,4294967297,1,NULL,NULL,NULL,NULL,NULL,1798376212395,NULL);
INSERT INTO "events" VALUES(9,4,'EXECUTION_RESUMED','{"wait":null,"keys":null,"by":"cancel"}',NULL,4294967298,1,NULL,2,NULL,NULL,NULL,1798376212395,NULL);
INSERT INTO "events" VALUES(10,1,'EXECUTION_STARTED','{"workflow":"conformance","code_version":"0","queue":"queue-0cbec7a0cf23","input":null,"parent":null,"cancel":false}',NULL,0,1,NULL,NULL,'key-37d1212be3da','df220ca55dcf7c5face71df3b769f325e4c324769f3af86b46b16f5af934e2aa',NULL,1798376212399,NULL);
INSERT INTO "events" VALUES(10,2,'EXECUTION_COMPLETED','null',NULL,4294967297,1,NULL,NULL,'key-e03c44bc32c9','3bfdfe2fc4d740b2254cf847b7a1e12d148bdf830dc26324909d9ae2b49033e5',NULL,1798376212416,NULL);
INSERT INTO "events" VALUES(11,1,'EXECUTION_STARTED','{"workflow":"conformance","code_version":"0","queue":"queue-0cbec7a0cf23","input":null,"parent":null,"cancel":false}',NULL,0,1,NULL,NULL,'key-ebf19e52096f','5f9c0b5c82a4796bd9d854af40141ec0a0f6b4289b00600ec3645105352c4420',NULL,1798376212424,NULL);
INSERT INTO "events" VALUES(11,2,'EXECUTION_FAILED','null',NULL,4294967297,1,NULL,NULL,'key-43f7e88dd4c7','95a954a27c1731d376153be8cd4212428f3903060b6b606c212bd0c8858e4bbf',NULL,1798376212439,NULL);
INSERT INTO "events" VALUES(12,1,'EXECUTION_STARTED','{"workflow":"conformance","code_version":"0","queue":"queue-0cbec7a0cf23","input":null,"parent":null,"cancel":false}',NULL,0,1,NULL,NULL,'key-33ce3f1c8df1','928ee486ad944929e09bd76f6b54e4b4954fc9812ed61fefccfc76d1e2f7166e',NULL,1798376212448,NULL);
INSERT INTO "events" VALUES(12,2,'EXECUTION_CANCEL_REQUESTED','{"by":"request","reason":null}',NULL,4294967297,1,NULL,NULL,NULL,NULL,NULL,1798376212460,NULL);
INSERT INTO "events" VALUES(12,3,'EXECUTION_CANCELLED','{"by":"request","reason":null,"detail":null}',NULL,4294967297,1,NULL,NULL,'key-4733ec0cc6a3','03180568716e6eb4882546c7664c672ad9e0cabd4c61868fa1305c074777b0ec',NULL,1798376212468,NULL);
INSERT INTO "events" VALUES(13,1,'EXECUTION_STARTED','{"workflow":"conformance","code_version":"0","queue":"queue-0cbec7a0cf23","input":null,"parent":null,"cancel":false}',NULL,0,1,NULL,NULL,'key-aca3c731e995','674d68f7b8720ac6c295f0c1117d2c3f4d26201a6e45950a19dd185ae42499ac',NULL,1798376212476,NULL);
INSERT INTO "events" VALUES(13,2,'EXECUTION_COMPLETED','null',NULL,4294967297,1,NULL,NULL,'key-bf48e7cb8703','5a8ae243a4f43085f96db3bd3aecc7515f1f9e1f579d2a6ae330575fef1ffa1b',NULL,1798376212493,NULL);
INSERT INTO "events" VALUES(15,1,'EXECUTION_STARTED','{"workflow":"conformance","code_version":"0","queue":"queue-0cbec7a0cf23","input":null,"parent":null,"cancel":false}',NULL,0,1,NULL,NULL,'key-fc35e2ada854','94f32f059f2686c29e801e5237858d386804121443557c68fa0ce31372ce9b4c',NULL,1798376212531,NULL);
INSERT INTO "events" VALUES(15,2,'CHILD_STARTED','{"key":"kept","child":{"namespace":"conformance","execution_id":"dump-d682b9a17059~ckdh7nue2rmpcnbykt2txx4x6di","incarnation":"1672362012630206036"},"workflow":"conformance","attached":false}',NULL,4294967297,1,NULL,NULL,'key-7dbf0419b408','e14574fe2ce2167be2be0f57fd1e36c5c539e45851e78bc44be2b9326f0a1ae4',NULL,1798376212552,NULL);
INSERT INTO "events" VALUES(15,3,'EXECUTION_CONTINUED','{"next":{"namespace":"conformance","execution_id":"dump-d682b9a17059","incarnation":"7200808424200906023"}}',NULL,4294967297,1,NULL,NULL,'key-284d4c72f4ab','4702054c35ae5ae339b4edbf225511764e12fdc0739ebc58e62f795797a2b72e',NULL,1798376212568,NULL);
INSERT INTO "events" VALUES(16,1,'EXECUTION_STARTED','{"workflow":"conformance","code_version":"0","queue":"queue-0cbec7a0cf23","input":null,"parent":{"namespace":"conformance","execution_id":"dump-d682b9a17059","incarnation":"2738514937701703630","key":"kept"},"cancel":false}',NULL,0,1,NULL,NULL,NULL,NULL,NULL,1798376212552,NULL);
INSERT INTO "events" VALUES(17,1,'EXECUTION_STARTED','{"workflow":"conformance","code_version":"0","queue":"queue-0cbec7a0cf23","input":null,"parent":null,"cancel":false}',NULL,4294967297,1,NULL,NULL,NULL,NULL,NULL,1798376212568,NULL);
INSERT INTO "events" VALUES(18,1,'EXECUTION_STARTED','{"workflow":"conformance","code_version":"0","queue":"queue-0cbec7a0cf23","input":null,"parent":null,"cancel":false}',NULL,0,1,NULL,NULL,'key-903a9e4bd65e','461dc7327251cd9a0796463108e27c8714ef4ec624566f641d773560c68d7fbf',NULL,1798376212576,NULL);
INSERT INTO "events" VALUES(19,1,'EXECUTION_STARTED','{"workflow":"conformance","code_version":"0","queue":"queue-0cbec7a0cf23","input":null,"parent":null,"cancel":false}',NULL,0,1,NULL,NULL,'key-8a9e843650f8','76283e18afcb573d59c23aacc268527df29855b51c0c0d42a510dced13f2c6c2',NULL,1798376212609,NULL);
INSERT INTO "events" VALUES(19,2,'EXECUTION_APPROVAL_REQUESTED','{"key":"refund"}',NULL,4294967297,1,NULL,NULL,'key-e0bb49833cec','7621fa1cc5bac8f6474784a2e99722b6554bd1ed3c2149156c282bef7294af6f',NULL,1798376212660,NULL);
INSERT INTO "events" VALUES(20,1,'EXECUTION_STARTED','{"workflow":"conformance","code_version":"0","queue":"queue-0cbec7a0cf23","input":null,"parent":null,"cancel":false}',NULL,0,1,NULL,NULL,'key-4438ff30787d','c941374d5d691b2d1c05307f79fc31145e8285e4a1571122346cf8bd8e59e1b7',NULL,1798376212624,NULL);
INSERT INTO "events" VALUES(20,2,'EXECUTION_SUSPENDED','{"waits":[{"id":"timer","timer":{"wake_at":1798376212648,"delay_ms":null}}],"seen_cancel_seq":null}',NULL,4294967297,1,NULL,NULL,'key-e6b9ff54a234','2ed8c87f7c0863395c9b1c3643f6bfd120fde6681b0516959c5757f8111290c8',NULL,1798376212648,NULL);
INSERT INTO "events" VALUES(21,1,'EXECUTION_STARTED','{"workflow":"conformance","code_version":"0","queue":"q","input":null,"parent":null,"cancel":false,"schedule":{"name":"nightly","time":1798376212000,"offset_s":3600,"zone":"Europe/Berlin","rules":"VFppZjIAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAQAAAAEAAAAAAAAAVFppZjIAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAA8AAAABAAAABL/////b6Jh+P////+bDBdg/////5vV2vD/////nNmukP////+dpLWQ/////565kJD/////n4SXkP/////ICXGQ/////8znSxD/////zakXkP/////OokMQ/////8+SNBD/////0IIlEP/////RchYQ/////9G2lgD/////0li+gP/////SoU8Q/////9NjG5D/////1EsjkP/////VOdEg/////9Vn55D/////1ahzAP/////WKbQQ/////9csGhD/////2AmWEP/////ZAsGQ/////9npeBAAAAAAE01EEAAAAAAUM/qQAAAAABUj65AAAAAAFhPckAAAAAAXA82QAAAAABfzvpAAAAAAGOOvkAAAAAAZ06CQAAAAABrDkZAAAAAAG7y9EAAAAAAcrK4QAAAAAB2cnxAAAAAAHoyQEAAAAAAffIEQAAAAACBschAAAAAAIVxjEAAAAAAiTFQQAAAAACM8RRAAAAAAJCw2EAAAAAAlHCcQAAAAACYMGBAAAAAAJwVDkAAAAAAn9TSQAAAAACjlJZAAAAAAKdUWkAAAAAAqxQeQAAAAACu0+JAAAAAALKTpkAAAAAAtlNqQAAAAAC6Ey5AAAAAAL3S8kAAAAAAwZK2QAAAAADFd2RACAQIBAgECAQIBAgECAQMBAgECAQMBAgECAQIBAgECAQIBAgECAQIBAgECAQIBAgECAQIBAgECAQIBAgEAAAyIAAAAABwgAQQAAA4QAAkAACowAQ1MTVQAQ0VTVABDRVQAQ0VNVAAKQ0VULTFDRVNULE0zLjUuMCxNMTAuNS4wLzMK"}}',NULL,0,1,NULL,NULL,NULL,NULL,NULL,1798376212684,NULL);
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
INSERT INTO "firings" VALUES(832035182127288694,1,1798376212000,NULL,1798376212684,'run','started','nightly~run-4129fab5219e',NULL);
CREATE TABLE grants (
    head  INTEGER NOT NULL,
    token INTEGER NOT NULL,
    rule  TEXT    NOT NULL,
    owner TEXT,
    at    INTEGER NOT NULL,
    PRIMARY KEY (head, token)
) STRICT, WITHOUT ROWID;
INSERT INTO "grants" VALUES(5,4294967297,'claim','owner-472c8a0e6cf1',1798376212282);
INSERT INTO "grants" VALUES(6,4294967297,'claim','owner-07c0208f7d98',1798376212333);
INSERT INTO "grants" VALUES(8,4294967297,'claim','owner-e0c4b758cc5b',1798376212370);
INSERT INTO "grants" VALUES(9,4294967297,'claim','owner-4a9f3b7ec283',1798376212388);
INSERT INTO "grants" VALUES(10,4294967297,'claim','owner-3aaee7f12cc4',1798376212409);
INSERT INTO "grants" VALUES(11,4294967297,'claim','owner-74d842905cda',1798376212428);
INSERT INTO "grants" VALUES(12,4294967297,'claim','owner-f76547787a3a',1798376212452);
INSERT INTO "grants" VALUES(13,4294967297,'claim','owner-3154bb872b35',1798376212485);
INSERT INTO "grants" VALUES(15,4294967297,'claim','owner-b021c31c9339',1798376212545);
INSERT INTO "grants" VALUES(18,4294967297,'claim','owner-ca95bf63496a',1798376212585);
INSERT INTO "grants" VALUES(18,4294967298,'claim','owner-bd21a0bd7437',1798376212597);
INSERT INTO "grants" VALUES(19,4294967297,'claim','owner-4f3dec58b0f6',1798376212617);
INSERT INTO "grants" VALUES(20,4294967297,'claim','owner-557102a609c2',1798376212633);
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
INSERT INTO "heads" VALUES(1,'conformance','dump-a47302b418dd',8767760443680311826,8767760443680311826,1,0,0,NULL,NULL,NULL,'pending',1,NULL,NULL,NULL,NULL,0,'conformance','0','queue-0cbec7a0cf23',NULL,NULL,NULL,NULL,NULL,8767760443680311826,NULL,NULL,NULL,0,NULL,116,1798376212215,1798376212215,NULL,NULL,NULL,NULL,7,NULL,0,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL);
INSERT INTO "heads" VALUES(2,'conformance','dump-3b126b36d097',388463188792742924,388463188792742924,1,1,0,NULL,NULL,NULL,'pending',1,NULL,NULL,NULL,NULL,0,'conformance','0',NULL,NULL,1798379812227,NULL,NULL,NULL,388463188792742924,NULL,NULL,NULL,0,NULL,100,1798376212227,1798376212227,NULL,NULL,NULL,NULL,7,NULL,0,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL);
INSERT INTO "heads" VALUES(3,'conformance','lanes-2bf6bcb596b7',5331501784719619823,5331501784719619823,1,0,0,NULL,NULL,NULL,'pending',1,NULL,NULL,NULL,NULL,0,'conformance','0','queue-2b3270bc6d87',NULL,NULL,NULL,NULL,NULL,5331501784719619823,NULL,NULL,NULL,0,NULL,116,1798376212243,1798376212243,NULL,NULL,NULL,NULL,7,NULL,0,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,'acme',1,NULL,NULL,NULL);
INSERT INTO "heads" VALUES(4,'conformance','lanes-2ccab2fb21ab',4839225343916107653,4839225343916107653,1,0,0,NULL,NULL,NULL,'pending',1,NULL,NULL,NULL,NULL,0,'conformance','0','queue-2b3270bc6d87',NULL,NULL,NULL,NULL,NULL,4839225343916107653,NULL,NULL,NULL,0,NULL,116,1798376212267,1798376212267,NULL,NULL,NULL,NULL,7,NULL,0,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,'globex',NULL,NULL,NULL,NULL);
INSERT INTO "heads" VALUES(5,'conformance','dump-32837828ba84',3753633498390014712,3753633498390014712,1,0,4294967297,'75ad87ff706bfcf960b62112483cd6ce51b5babc57058c0345666d2c1ac22e2b',NULL,1798376272282,'parked',5,NULL,5,'[{"id":"open","child":{"key":"open"}},{"id":"mail","message":{"name":"mail","key":"k"}}]',NULL,0,'conformance','0','queue-0cbec7a0cf23',NULL,NULL,NULL,NULL,NULL,3753633498390014712,NULL,NULL,NULL,0,NULL,710,1798376212273,1798376212351,NULL,NULL,NULL,NULL,7,NULL,0,NULL,NULL,60000,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL);
INSERT INTO "heads" VALUES(6,'conformance','dump-32837828ba84~cf5zta7ug6otdhfj6moi6jpf4yb',6880532177936765227,6880532177936765227,1,0,4294967297,NULL,NULL,NULL,'completed',2,NULL,NULL,NULL,NULL,0,'conformance','0','queue-0cbec7a0cf23',NULL,NULL,5,3753633498390014712,'done',3753633498390014712,NULL,NULL,NULL,0,NULL,233,1798376212311,1798376212344,1798376212344,'completed','fa6e5718bd5d9417beaa3c279f83459c1c26d04df67ecbcdd5a0083389af72ab',NULL,7,NULL,0,NULL,NULL,60000,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL);
INSERT INTO "heads" VALUES(7,'conformance','dump-32837828ba84~cq7vdv5agfrssotouvaexin6beq',7838277520967587808,7838277520967587808,1,0,0,NULL,NULL,NULL,'pending',1,NULL,NULL,NULL,NULL,0,'conformance','0','queue-0cbec7a0cf23',NULL,NULL,5,3753633498390014712,'open',3753633498390014712,NULL,NULL,NULL,0,NULL,223,1798376212322,1798376212322,NULL,NULL,NULL,NULL,7,NULL,0,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL);
INSERT INTO "heads" VALUES(8,'conformance','dump-cde92ffd34b1',6479213908972043943,6479213908972043943,1,0,4294967298,NULL,NULL,NULL,'running',4,NULL,NULL,NULL,NULL,0,'conformance','0','queue-0cbec7a0cf23',NULL,NULL,NULL,NULL,NULL,6479213908972043943,NULL,NULL,NULL,0,NULL,347,1798376212363,1798376212379,NULL,NULL,NULL,NULL,7,NULL,0,NULL,NULL,60000,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL);
INSERT INTO "heads" VALUES(9,'conformance','dump-de4860177dad',4103708031516870472,4103708031516870472,1,0,4294967298,NULL,NULL,NULL,'running',4,NULL,NULL,NULL,NULL,0,'conformance','0','queue-0cbec7a0cf23',NULL,NULL,NULL,NULL,NULL,4103708031516870472,1798376212395,3,1798376812395,0,NULL,284,1798376212383,1798376212395,NULL,NULL,NULL,NULL,7,NULL,0,NULL,NULL,60000,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL);
INSERT INTO "heads" VALUES(10,'conformance','dump-e94ac553f2f3',1710191197810302162,1710191197810302162,1,0,4294967297,NULL,NULL,NULL,'completed',2,NULL,NULL,NULL,NULL,0,'conformance','0','queue-0cbec7a0cf23',NULL,NULL,NULL,NULL,NULL,1710191197810302162,NULL,NULL,NULL,0,NULL,120,1798376212399,1798376212416,1798376212416,'completed','74234e98afe7498fb5daf1f36ac2d78acc339464f950703b8c019892f982b90b',NULL,7,NULL,0,NULL,NULL,60000,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL);
INSERT INTO "heads" VALUES(11,'conformance','dump-8707dcdaa39e',8038336402903181166,8038336402903181166,1,0,4294967297,NULL,NULL,NULL,'failed',2,NULL,NULL,NULL,NULL,0,'conformance','0','queue-0cbec7a0cf23',NULL,NULL,NULL,NULL,NULL,8038336402903181166,NULL,NULL,NULL,0,NULL,120,1798376212424,1798376212439,1798376212439,'failed','74234e98afe7498fb5daf1f36ac2d78acc339464f950703b8c019892f982b90b',NULL,7,NULL,0,NULL,NULL,60000,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL);
INSERT INTO "heads" VALUES(12,'conformance','dump-99df1bbd19ba',3960157882604755267,3960157882604755267,1,0,4294967297,NULL,NULL,NULL,'cancelled',3,NULL,NULL,NULL,NULL,0,'conformance','0','queue-0cbec7a0cf23',NULL,NULL,NULL,NULL,NULL,3960157882604755267,1798376212460,2,NULL,0,NULL,190,1798376212448,1798376212468,1798376212468,'cancelled','a723364d1fcd892c771c8d912aed4007e60b5995ed3239220993916027c3b112',NULL,7,NULL,0,NULL,NULL,60000,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL);
INSERT INTO "heads" VALUES(13,'conformance','dump-0cd8e7674aeb',3724021750008253877,3724021750008253877,1,0,4294967297,NULL,NULL,NULL,'completed',2,NULL,NULL,NULL,NULL,0,'conformance','0','queue-0cbec7a0cf23',NULL,NULL,NULL,NULL,NULL,3724021750008253877,NULL,NULL,NULL,0,NULL,120,1798376212476,1798376212493,1798376212493,'completed','74234e98afe7498fb5daf1f36ac2d78acc339464f950703b8c019892f982b90b',NULL,7,NULL,0,NULL,NULL,60000,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL);
INSERT INTO "heads" VALUES(14,'conformance','dump-ed5ddaec3f2e',2884341402680103887,2884341402680103887,1,0,4294967297,NULL,NULL,NULL,'deleted',2,NULL,NULL,NULL,NULL,0,'conformance','0','queue-0cbec7a0cf23',NULL,NULL,NULL,NULL,NULL,2884341402680103887,NULL,NULL,NULL,0,NULL,0,1798376212502,1798376212525,1798376212520,'completed','74234e98afe7498fb5daf1f36ac2d78acc339464f950703b8c019892f982b90b',NULL,7,NULL,0,NULL,NULL,60000,NULL,NULL,NULL,NULL,'a request of a client',NULL,NULL,NULL,NULL,NULL,NULL,NULL);
INSERT INTO "heads" VALUES(15,'conformance','dump-d682b9a17059~2738514937701703630',2738514937701703630,2738514937701703630,1,0,4294967297,NULL,NULL,NULL,'continued',3,NULL,NULL,NULL,NULL,0,'conformance','0','queue-0cbec7a0cf23',NULL,NULL,NULL,NULL,NULL,2738514937701703630,NULL,NULL,NULL,0,NULL,414,1798376212531,1798376212568,1798376212568,'continued','90986921b5ded0215843d25fb8edc3e7ae15967abb70e218c214038ab2bcfa60',NULL,7,NULL,0,NULL,NULL,60000,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL);
INSERT INTO "heads" VALUES(16,'conformance','dump-d682b9a17059~ckdh7nue2rmpcnbykt2txx4x6di',1672362012630206036,1672362012630206036,1,0,0,NULL,NULL,NULL,'pending',1,NULL,NULL,NULL,NULL,0,'conformance','0','queue-0cbec7a0cf23',NULL,NULL,15,2738514937701703630,'kept',2738514937701703630,NULL,NULL,NULL,0,NULL,223,1798376212552,1798376212552,NULL,NULL,NULL,NULL,7,NULL,0,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL);
INSERT INTO "heads" VALUES(17,'conformance','dump-d682b9a17059',7200808424200906023,2738514937701703630,2,0,4294967297,NULL,NULL,NULL,'pending',1,NULL,NULL,NULL,NULL,0,'conformance','0','queue-0cbec7a0cf23',NULL,NULL,NULL,NULL,NULL,2738514937701703630,NULL,NULL,NULL,0,NULL,116,1798376212568,1798376212568,NULL,NULL,NULL,NULL,7,NULL,0,NULL,NULL,60000,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL);
INSERT INTO "heads" VALUES(18,'conformance','dump-5feb51631933',8915234241547573977,8915234241547573977,1,0,4294967298,'95417ba146c2939ac64b5cbeb69a2ceb47aa8c9a0885323785f185718e5b4e92','owner-bd21a0bd7437',1798376272597,'running',1,NULL,NULL,NULL,NULL,0,'conformance','0','queue-0cbec7a0cf23',NULL,NULL,NULL,NULL,NULL,8915234241547573977,NULL,NULL,NULL,1,NULL,116,1798376212576,1798376212585,NULL,NULL,NULL,NULL,7,NULL,0,NULL,NULL,60000,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL);
INSERT INTO "heads" VALUES(19,'conformance','dump-515d1d9eae65',23767864364512732,23767864364512732,1,0,4294967297,'4f0d15efe824fe8aa0a1e0fbce69fc6a53e171979649cb50a5170959bb6cd52b','owner-4f3dec58b0f6',1798376272617,'running',2,NULL,NULL,NULL,NULL,0,'conformance','0','queue-0cbec7a0cf23',NULL,NULL,NULL,NULL,NULL,23767864364512732,NULL,NULL,NULL,0,NULL,132,1798376212609,1798376212617,NULL,NULL,NULL,NULL,7,NULL,0,NULL,NULL,60000,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL);
INSERT INTO "heads" VALUES(20,'conformance','dump-edc3bebb24ec',3873033284858623915,3873033284858623915,1,0,4294967297,NULL,NULL,NULL,'parked',2,NULL,2,'[{"id":"timer","timer":{"wake_at":1798376212648,"delay_ms":null}}]',1798376212648,0,'conformance','0','queue-0cbec7a0cf23',NULL,NULL,NULL,NULL,NULL,3873033284858623915,NULL,NULL,NULL,0,NULL,215,1798376212624,1798376212648,NULL,NULL,NULL,NULL,7,NULL,0,NULL,NULL,60000,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL);
INSERT INTO "heads" VALUES(21,'dumped','nightly~run-4129fab5219e',3172679821078758076,3172679821078758076,1,0,0,NULL,NULL,NULL,'pending',1,NULL,NULL,NULL,NULL,0,'conformance','0','q',NULL,NULL,NULL,NULL,NULL,3172679821078758076,NULL,NULL,NULL,0,NULL,1140,1798376212684,1798376212684,NULL,NULL,NULL,NULL,7,NULL,0,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL);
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
INSERT INTO "inbox" VALUES(5,'message-f9cb1b809e3e',1,'mail','other','{"x":1}',NULL,1798376212360,0,NULL,NULL,'{"x":"Decimal"}',NULL,NULL,NULL,NULL);
INSERT INTO "inbox" VALUES(8,'message-3992e4b8abe4',1,'mail',NULL,'{"text":"é\\u0000"}',NULL,1798376212379,1,3,1798376212379,NULL,NULL,NULL,NULL,NULL);
INSERT INTO "inbox" VALUES(17,'message-2a3c1d2bff3a',1,'mail',NULL,'null',NULL,1798376212561,0,NULL,NULL,NULL,NULL,NULL,NULL,NULL);
CREATE TABLE lane_changes (
    id       INTEGER PRIMARY KEY,
    place    TEXT NOT NULL,
    "group"  TEXT NOT NULL,
    priority INTEGER NOT NULL, -- the highest of the executions that it may concern
    freed_at INTEGER -- when a slot became free, or a limit changed
);
INSERT INTO "lane_changes" VALUES(1,'conformance/queue-2b3270bc6d87','globex',0,NULL);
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
INSERT INTO "lanes" VALUES('conformance/queue-2b3270bc6d87','acme','7 1 2 conformance@0','conformance@0',7,0,1,1,NULL,1,0);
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
INSERT INTO "leader_leases" VALUES('dumped','somebody',1,1798376213744,NULL,1000);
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
INSERT INTO "limits" VALUES(1,'conformance','queue-2b3270bc6d87','*',NULL,0,NULL,NULL,NULL,1798376212232);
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
INSERT INTO "nodes" VALUES('timers.old','timers','0.1.0','["redrives"]',1798376212745);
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
INSERT INTO "outbox" VALUES(1,1,'loom.notify-resume.v1','conformance/dump-a47302b418dd','{"namespace":"conformance","execution":"dump-a47302b418dd","incarnation":"8767760443680311826","queue":"queue-0cbec7a0cf23","workflow":"conformance","reason":"started","sequence":1}',NULL,1798376212215,0,NULL);
INSERT INTO "outbox" VALUES(2,3,'loom.notify-resume.v1','conformance/lanes-2bf6bcb596b7','{"namespace":"conformance","execution":"lanes-2bf6bcb596b7","incarnation":"5331501784719619823","queue":"queue-2b3270bc6d87","workflow":"conformance","reason":"started","sequence":1}',NULL,1798376212243,0,NULL);
INSERT INTO "outbox" VALUES(3,4,'loom.notify-resume.v1','conformance/lanes-2ccab2fb21ab','{"namespace":"conformance","execution":"lanes-2ccab2fb21ab","incarnation":"4839225343916107653","queue":"queue-2b3270bc6d87","workflow":"conformance","reason":"started","sequence":1}',NULL,1798376212267,0,NULL);
INSERT INTO "outbox" VALUES(4,5,'loom.notify-resume.v1','conformance/dump-32837828ba84','{"namespace":"conformance","execution":"dump-32837828ba84","incarnation":"3753633498390014712","queue":"queue-0cbec7a0cf23","workflow":"conformance","reason":"started","sequence":1}',NULL,1798376212273,0,NULL);
INSERT INTO "outbox" VALUES(5,6,'loom.notify-resume.v1','conformance/dump-32837828ba84~cf5zta7ug6otdhfj6moi6jpf4yb','{"namespace":"conformance","execution":"dump-32837828ba84~cf5zta7ug6otdhfj6moi6jpf4yb","incarnation":"6880532177936765227","queue":"queue-0cbec7a0cf23","workflow":"conformance","reason":"started","sequence":1}',NULL,1798376212311,0,NULL);
INSERT INTO "outbox" VALUES(6,7,'loom.notify-resume.v1','conformance/dump-32837828ba84~cq7vdv5agfrssotouvaexin6beq','{"namespace":"conformance","execution":"dump-32837828ba84~cq7vdv5agfrssotouvaexin6beq","incarnation":"7838277520967587808","queue":"queue-0cbec7a0cf23","workflow":"conformance","reason":"started","sequence":1}',NULL,1798376212322,0,NULL);
INSERT INTO "outbox" VALUES(7,6,'loom.child-done.v1','conformance/dump-32837828ba84','{"namespace":"conformance","parent":"dump-32837828ba84","parent_incarnation":"3753633498390014712","child_key":"done","child":"dump-32837828ba84~cf5zta7ug6otdhfj6moi6jpf4yb","child_incarnation":"6880532177936765227","status":"completed","sequence":2}',NULL,1798376212344,0,NULL);
INSERT INTO "outbox" VALUES(8,5,'loom.execution-parked.v1','conformance/dump-32837828ba84','{"namespace":"conformance","execution":"dump-32837828ba84","incarnation":"3753633498390014712","park_seq":5,"wait_kinds":["child","message"]}',NULL,1798376212351,0,NULL);
INSERT INTO "outbox" VALUES(9,8,'loom.notify-resume.v1','conformance/dump-cde92ffd34b1','{"namespace":"conformance","execution":"dump-cde92ffd34b1","incarnation":"6479213908972043943","queue":"queue-0cbec7a0cf23","workflow":"conformance","reason":"started","sequence":1}',NULL,1798376212363,0,NULL);
INSERT INTO "outbox" VALUES(10,8,'loom.execution-parked.v1','conformance/dump-cde92ffd34b1','{"namespace":"conformance","execution":"dump-cde92ffd34b1","incarnation":"6479213908972043943","park_seq":2,"wait_kinds":["message"]}',NULL,1798376212375,0,NULL);
INSERT INTO "outbox" VALUES(11,8,'loom.notify-resume.v1','conformance/dump-cde92ffd34b1','{"namespace":"conformance","execution":"dump-cde92ffd34b1","incarnation":"6479213908972043943","queue":"queue-0cbec7a0cf23","workflow":"conformance","reason":"send","sequence":4}',NULL,1798376212379,0,NULL);
INSERT INTO "outbox" VALUES(12,9,'loom.notify-resume.v1','conformance/dump-de4860177dad','{"namespace":"conformance","execution":"dump-de4860177dad","incarnation":"4103708031516870472","queue":"queue-0cbec7a0cf23","workflow":"conformance","reason":"started","sequence":1}',NULL,1798376212383,0,NULL);
INSERT INTO "outbox" VALUES(13,9,'loom.execution-parked.v1','conformance/dump-de4860177dad','{"namespace":"conformance","execution":"dump-de4860177dad","incarnation":"4103708031516870472","park_seq":2,"wait_kinds":["timer"]}',NULL,1798376212391,0,NULL);
INSERT INTO "outbox" VALUES(14,9,'loom.execution-parked.v1','conformance/dump-de4860177dad','{"namespace":"conformance","execution":"dump-de4860177dad","incarnation":"4103708031516870472","park_seq":2,"wait_kinds":[]}',NULL,1798376212395,0,NULL);
INSERT INTO "outbox" VALUES(15,9,'loom.notify-resume.v1','conformance/dump-de4860177dad','{"namespace":"conformance","execution":"dump-de4860177dad","incarnation":"4103708031516870472","queue":"queue-0cbec7a0cf23","workflow":"conformance","reason":"cancel","sequence":4}',NULL,1798376212395,0,NULL);
INSERT INTO "outbox" VALUES(16,10,'loom.notify-resume.v1','conformance/dump-e94ac553f2f3','{"namespace":"conformance","execution":"dump-e94ac553f2f3","incarnation":"1710191197810302162","queue":"queue-0cbec7a0cf23","workflow":"conformance","reason":"started","sequence":1}',NULL,1798376212399,0,NULL);
INSERT INTO "outbox" VALUES(17,11,'loom.notify-resume.v1','conformance/dump-8707dcdaa39e','{"namespace":"conformance","execution":"dump-8707dcdaa39e","incarnation":"8038336402903181166","queue":"queue-0cbec7a0cf23","workflow":"conformance","reason":"started","sequence":1}',NULL,1798376212424,0,NULL);
INSERT INTO "outbox" VALUES(18,12,'loom.notify-resume.v1','conformance/dump-99df1bbd19ba','{"namespace":"conformance","execution":"dump-99df1bbd19ba","incarnation":"3960157882604755267","queue":"queue-0cbec7a0cf23","workflow":"conformance","reason":"started","sequence":1}',NULL,1798376212448,0,NULL);
INSERT INTO "outbox" VALUES(19,12,'loom.notify-resume.v1','conformance/dump-99df1bbd19ba','{"namespace":"conformance","execution":"dump-99df1bbd19ba","incarnation":"3960157882604755267","queue":null,"workflow":"conformance","reason":"cancel","sequence":2}',NULL,1798376212460,0,NULL);
INSERT INTO "outbox" VALUES(20,13,'loom.notify-resume.v1','conformance/dump-0cd8e7674aeb','{"namespace":"conformance","execution":"dump-0cd8e7674aeb","incarnation":"3724021750008253877","queue":"queue-0cbec7a0cf23","workflow":"conformance","reason":"started","sequence":1}',NULL,1798376212476,0,NULL);
INSERT INTO "outbox" VALUES(21,14,'loom.notify-resume.v1','conformance/dump-ed5ddaec3f2e','{"namespace":"conformance","execution":"dump-ed5ddaec3f2e","incarnation":"2884341402680103887","queue":"queue-0cbec7a0cf23","workflow":"conformance","reason":"started","sequence":1}',NULL,1798376212502,0,NULL);
INSERT INTO "outbox" VALUES(22,15,'loom.notify-resume.v1','conformance/dump-d682b9a17059','{"namespace":"conformance","execution":"dump-d682b9a17059","incarnation":"2738514937701703630","queue":"queue-0cbec7a0cf23","workflow":"conformance","reason":"started","sequence":1}',NULL,1798376212531,0,NULL);
INSERT INTO "outbox" VALUES(23,16,'loom.notify-resume.v1','conformance/dump-d682b9a17059~ckdh7nue2rmpcnbykt2txx4x6di','{"namespace":"conformance","execution":"dump-d682b9a17059~ckdh7nue2rmpcnbykt2txx4x6di","incarnation":"1672362012630206036","queue":"queue-0cbec7a0cf23","workflow":"conformance","reason":"started","sequence":1}',NULL,1798376212552,0,NULL);
INSERT INTO "outbox" VALUES(24,15,'loom.notify-resume.v1','conformance/dump-d682b9a17059','{"namespace":"conformance","execution":"dump-d682b9a17059","incarnation":"2738514937701703630","queue":null,"workflow":"conformance","reason":"send","sequence":2}',NULL,1798376212561,0,NULL);
INSERT INTO "outbox" VALUES(25,17,'loom.notify-resume.v1','conformance/dump-d682b9a17059','{"namespace":"conformance","execution":"dump-d682b9a17059","incarnation":"7200808424200906023","queue":"queue-0cbec7a0cf23","workflow":"conformance","reason":"continued","sequence":1}',NULL,1798376212568,0,NULL);
INSERT INTO "outbox" VALUES(26,18,'loom.notify-resume.v1','conformance/dump-5feb51631933','{"namespace":"conformance","execution":"dump-5feb51631933","incarnation":"8915234241547573977","queue":"queue-0cbec7a0cf23","workflow":"conformance","reason":"started","sequence":1}',NULL,1798376212576,0,NULL);
INSERT INTO "outbox" VALUES(27,18,'loom.notify-resume.v1','conformance/dump-5feb51631933','{"namespace":"conformance","execution":"dump-5feb51631933","incarnation":"8915234241547573977","queue":"queue-0cbec7a0cf23","workflow":"conformance","reason":"released","sequence":1}',NULL,1798376212588,0,NULL);
INSERT INTO "outbox" VALUES(28,19,'loom.notify-resume.v1','conformance/dump-515d1d9eae65','{"namespace":"conformance","execution":"dump-515d1d9eae65","incarnation":"23767864364512732","queue":"queue-0cbec7a0cf23","workflow":"conformance","reason":"started","sequence":1}',NULL,1798376212609,0,NULL);
INSERT INTO "outbox" VALUES(29,20,'loom.notify-resume.v1','conformance/dump-edc3bebb24ec','{"namespace":"conformance","execution":"dump-edc3bebb24ec","incarnation":"3873033284858623915","queue":"queue-0cbec7a0cf23","workflow":"conformance","reason":"started","sequence":1}',NULL,1798376212624,0,NULL);
INSERT INTO "outbox" VALUES(30,20,'loom.execution-parked.v1','conformance/dump-edc3bebb24ec','{"namespace":"conformance","execution":"dump-edc3bebb24ec","incarnation":"3873033284858623915","park_seq":2,"wait_kinds":["timer"]}',NULL,1798376212648,0,NULL);
INSERT INTO "outbox" VALUES(31,0,'loom.execution-parked.v1','dumped/nightly~schedule','{"namespace":"dumped","execution":"nightly~schedule","incarnation":"0","park_seq":0,"wait_kinds":["schedule"]}',NULL,1798376212676,0,NULL);
INSERT INTO "outbox" VALUES(32,21,'loom.notify-resume.v1','dumped/nightly~run-4129fab5219e','{"namespace":"dumped","execution":"nightly~run-4129fab5219e","incarnation":"3172679821078758076","queue":"q","workflow":"conformance","reason":"started","sequence":1}',NULL,1798376212684,0,NULL);
INSERT INTO "outbox" VALUES(33,20,'loom.execution-parked.v1','conformance/dump-edc3bebb24ec','{"namespace":"conformance","execution":"dump-edc3bebb24ec","incarnation":"3873033284858623915","park_seq":2,"wait_kinds":["timer"]}',NULL,1798376212715,0,NULL);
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
INSERT INTO "polls" VALUES('conformance','queue-2b3270bc6d87','conformance@0','owner-1a1943c72aa7',1798376212262,NULL,NULL);
INSERT INTO "polls" VALUES('dumped','q','conformance@0','worker',1798376212608,NULL,NULL);
CREATE TABLE queues (
    namespace TEXT    NOT NULL,
    name      TEXT    NOT NULL,
    paused    INTEGER NOT NULL DEFAULT 0, paused_at INTEGER, paused_by TEXT, turn INTEGER NOT NULL DEFAULT 0, last_turn INTEGER NOT NULL DEFAULT 0,
    PRIMARY KEY (namespace, name)
) STRICT, WITHOUT ROWID;
INSERT INTO "queues" VALUES('conformance','queue-2b3270bc6d87',1,1798376212272,NULL,0,1);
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
INSERT INTO "rates" VALUES('conformance','rate-9af6bdde9584','',1798376212666000,1000000000000000,0,1798376212666,2798376240000,'{}',0);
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
INSERT INTO "refusals" VALUES(18,4294967297,'events','stale',4294967298,1,1798376212604,1798376212604);
CREATE TABLE repairs (
    repair     INTEGER PRIMARY KEY,
    head       INTEGER NOT NULL,
    at         INTEGER NOT NULL,
    actor      TEXT,
    findings   TEXT    NOT NULL, -- JSON
    old_values TEXT, -- JSON; null for an acceptance
    reason     TEXT  -- of an acceptance
) STRICT;
INSERT INTO "repairs" VALUES(1,20,1798376212715,NULL,'["head-behind: wake_at is 1 in the head, but 1798376212648 by the log"]','{"head":{"wake_at":1},"edges":[]}',NULL);
CREATE TABLE reports (
    number INTEGER PRIMARY KEY AUTOINCREMENT,
    head   INTEGER NOT NULL,
    step   TEXT    NOT NULL,
    start  INTEGER NOT NULL, -- the place of the first value among those of the step
    "values" TEXT  NOT NULL, -- a JSON array
    fence  INTEGER NOT NULL -- the token of the writer
, reported_at INTEGER) STRICT;
INSERT INTO "reports" VALUES(1,5,'answer',0,'["The","cat"]',4294967297,1798376212308);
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
INSERT INTO "schedules" VALUES('dumped','nightly',832035182127288694,3,'0 3 * * *','Europe/Berlin',NULL,0,'skip','latest','{"workflow":"conformance","queue":"q","recreate":false}',1798376212676,NULL,1,'so that it stays as it is',NULL,NULL,NULL,1798376212692,NULL,1,'nightly~run-4129fab5219e',0,NULL,0,NULL,NULL,NULL,NULL,0,NULL,NULL,'null',NULL,NULL,NULL,NULL);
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
INSERT INTO "tallies" VALUES(60000,'','',1798376160000,'cancelled',0,1,0);
INSERT INTO "tallies" VALUES(60000,'','',1798376160000,'completed',0,4,85);
INSERT INTO "tallies" VALUES(60000,'','',1798376160000,'failed',0,1,0);
INSERT INTO "tallies" VALUES(60000,'','',1798376160000,'started',0,20,0);
INSERT INTO "tallies" VALUES(60000,'','',1798376160000,'waiting',0,9,0);
INSERT INTO "tallies" VALUES(60000,'conformance','',1798376160000,'cancelled',0,1,0);
INSERT INTO "tallies" VALUES(60000,'conformance','',1798376160000,'completed',0,4,85);
INSERT INTO "tallies" VALUES(60000,'conformance','',1798376160000,'failed',0,1,0);
INSERT INTO "tallies" VALUES(60000,'conformance','',1798376160000,'started',0,19,0);
INSERT INTO "tallies" VALUES(60000,'conformance','',1798376160000,'waiting',0,8,0);
INSERT INTO "tallies" VALUES(60000,'conformance','conformance',1798376160000,'cancelled',0,1,0);
INSERT INTO "tallies" VALUES(60000,'conformance','conformance',1798376160000,'completed',10,3,52);
INSERT INTO "tallies" VALUES(60000,'conformance','conformance',1798376160000,'completed',30,1,33);
INSERT INTO "tallies" VALUES(60000,'conformance','conformance',1798376160000,'failed',0,1,0);
INSERT INTO "tallies" VALUES(60000,'conformance','conformance',1798376160000,'started',0,19,0);
INSERT INTO "tallies" VALUES(60000,'dumped','',1798376160000,'started',0,1,0);
INSERT INTO "tallies" VALUES(60000,'dumped','',1798376160000,'waiting',0,1,0);
INSERT INTO "tallies" VALUES(60000,'dumped','conformance',1798376160000,'started',0,1,0);
INSERT INTO "tallies" VALUES(1800000,'','',1798374600000,'cancelled',0,1,0);
INSERT INTO "tallies" VALUES(1800000,'','',1798374600000,'completed',0,4,85);
INSERT INTO "tallies" VALUES(1800000,'','',1798374600000,'failed',0,1,0);
INSERT INTO "tallies" VALUES(1800000,'','',1798374600000,'started',0,20,0);
INSERT INTO "tallies" VALUES(1800000,'','',1798374600000,'waiting',0,9,0);
INSERT INTO "tallies" VALUES(1800000,'conformance','',1798374600000,'cancelled',0,1,0);
INSERT INTO "tallies" VALUES(1800000,'conformance','',1798374600000,'completed',0,4,85);
INSERT INTO "tallies" VALUES(1800000,'conformance','',1798374600000,'failed',0,1,0);
INSERT INTO "tallies" VALUES(1800000,'conformance','',1798374600000,'started',0,19,0);
INSERT INTO "tallies" VALUES(1800000,'conformance','',1798374600000,'waiting',0,8,0);
INSERT INTO "tallies" VALUES(1800000,'conformance','conformance',1798374600000,'cancelled',0,1,0);
INSERT INTO "tallies" VALUES(1800000,'conformance','conformance',1798374600000,'completed',10,3,52);
INSERT INTO "tallies" VALUES(1800000,'conformance','conformance',1798374600000,'completed',30,1,33);
INSERT INTO "tallies" VALUES(1800000,'conformance','conformance',1798374600000,'failed',0,1,0);
INSERT INTO "tallies" VALUES(1800000,'conformance','conformance',1798374600000,'started',0,19,0);
INSERT INTO "tallies" VALUES(1800000,'dumped','',1798374600000,'started',0,1,0);
INSERT INTO "tallies" VALUES(1800000,'dumped','',1798374600000,'waiting',0,1,0);
INSERT INTO "tallies" VALUES(1800000,'dumped','conformance',1798374600000,'started',0,1,0);
CREATE TABLE tally_cursor (
    one           INTEGER PRIMARY KEY CHECK (one = 1),
    counted_until INTEGER NOT NULL,
    backlogs      TEXT   NOT NULL, -- JSON: by namespace, at that time
    round         TEXT   NOT NULL -- the id of the round that wrote this row
) STRICT;
INSERT INTO "tally_cursor" VALUES(1,1798376212739,'{"conformance": 8, "dumped": 1, "": 9}','6b6c935202531c96');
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
INSERT INTO "troubles" VALUES(11,8038336402903181166,0,'conformance','f05de1efbe7cca16','conformance','failed',1798376212439,0,'{"error": "failed", "message": "", "place": "", "source": "", "through": []}');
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
INSERT INTO "versions" VALUES('conformance','queue-2b3270bc6d87','conformance','0',1798376212262);
INSERT INTO "versions" VALUES('dumped','q','conformance','0',1798376212608);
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
DELETE FROM "sqlite_sequence";
INSERT INTO "sqlite_sequence" VALUES('outbox',33);
INSERT INTO "sqlite_sequence" VALUES('reports',1);
INSERT INTO "sqlite_sequence" VALUES('approvals',1);
COMMIT;
PRAGMA user_version = 22;
