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
INSERT INTO "approvals" VALUES(1,21,'conformance','dump-6da3b11882ee',2614937614553320801,2614937614553320801,'conformance','refund','null','{}','[]',NULL,'open',1798379412075,NULL,NULL,NULL,NULL,NULL);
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
INSERT INTO "audits" VALUES(1,1,2253086547228045989,1,1,'c7d080e880aeb3a32e049a56627904c829b41b5bc9c9e5d314f87c86b067faea','{"port_version":12,"fold":{"last_seq":1},"digest":"c7d080e880aeb3a32e049a56627904c829b41b5bc9c9e5d314f87c86b067faea","size":116,"workflow":"conformance"}',NULL,NULL,NULL);
INSERT INTO "audits" VALUES(2,1,6320745105769001301,1,1,'e07c64eb555a1e39968a530804349643abfd0bcae92cdb35ff93d6dda3a46cb1','{"port_version":12,"fold":{"last_seq":1},"digest":"e07c64eb555a1e39968a530804349643abfd0bcae92cdb35ff93d6dda3a46cb1","size":100,"workflow":"conformance"}',NULL,NULL,NULL);
INSERT INTO "audits" VALUES(22,1,1307642339733783749,1,2,'6e2bf55acfe69b6ed05f7921cbd4557d624ddaab9c0a64e2429125c527d40963','{"port_version":12,"fold":{"status":"parked","last_seq":2,"park_seq":2,"greatest_fence":"4294967297"},"digest":"6e2bf55acfe69b6ed05f7921cbd4557d624ddaab9c0a64e2429125c527d40963","size":215,"has_begun":true,"workflow":"conformance"}','[{"id":"timer","timer":{"wake_at":1798379412063,"delay_ms":null}}]',NULL,NULL);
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
INSERT INTO "clock" VALUES(1,1798379412170);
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
INSERT INTO "edges" VALUES(1,5,6285543598041108494,'done','conformance','dump-27d34f9e5caf~clr7htudfv5huygqkmb2a5hen2i',3460026279462181583,'completed','{"paid":3}','cancel','chain',0,NULL,'conformance@0','74234e98afe7498fb5daf1f36ac2d78acc339464f950703b8c019892f982b90b',0,0,NULL,0);
INSERT INTO "edges" VALUES(2,5,6285543598041108494,'open','conformance','dump-27d34f9e5caf~cgljusex5ywclbzss3rvbxkiu35',6742589402769399616,'open',NULL,'cancel','chain',0,NULL,'conformance@0','74234e98afe7498fb5daf1f36ac2d78acc339464f950703b8c019892f982b90b',0,0,NULL,0);
INSERT INTO "edges" VALUES(3,19,1335058016383486804,'kept','conformance','dump-776e974f9106~chzkzeulh3zvph5p4m6zkugwt3l',4643844469493572967,'open',NULL,'cancel','chain',0,NULL,'conformance@0','74234e98afe7498fb5daf1f36ac2d78acc339464f950703b8c019892f982b90b',0,0,NULL,0);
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
INSERT INTO "events" VALUES(1,1,'EXECUTION_STARTED','{"workflow":"conformance","code_version":"0","queue":"queue-a0044f22d3fc","input":null,"parent":null,"cancel":false}',NULL,0,1,NULL,NULL,'key-c9da7e3dbe6b','7910c486da15701c178cf8b67af793f31960f784a3c872c72ff359651193a507',NULL,1798379411643,NULL);
INSERT INTO "events" VALUES(2,1,'EXECUTION_STARTED','{"workflow":"conformance","code_version":"0","queue":null,"input":null,"parent":null,"cancel":false}',NULL,0,1,NULL,NULL,'key-991aac76bac4','bd48ebe0b9bbbf5a1262edbbc74f63a7a6779ecbc2eed3d5109d7783e500f38f',NULL,1798379411651,NULL);
INSERT INTO "events" VALUES(3,1,'EXECUTION_STARTED','{"workflow":"conformance","code_version":"0","queue":"queue-248053a44969","input":null,"parent":null,"cancel":false}',NULL,0,1,NULL,NULL,'key-e56cbf02b65f','d2052901cf02c071cc588428a914dd2ce6c3a53d87860f2a23dcf0eb64ade0cb',NULL,1798379411659,NULL);
INSERT INTO "events" VALUES(4,1,'EXECUTION_STARTED','{"workflow":"conformance","code_version":"0","queue":"queue-248053a44969","input":null,"parent":null,"cancel":false}',NULL,0,1,NULL,NULL,'key-70d5752c60cb','3f7c91031b6c9c168ad140e1fb394dafd9bad0b9eb212e3668175b881fd9f190',NULL,1798379411676,NULL);
INSERT INTO "events" VALUES(5,1,'EXECUTION_STARTED','{"workflow":"conformance","code_version":"0","queue":"queue-a0044f22d3fc","input":null,"parent":null,"cancel":false}',NULL,0,1,NULL,NULL,'key-25cb5115d0ff','9efdf97da2874ab876e06dee7456e1de606e682c7009981d7a1453d4ee3f7c2f',NULL,1798379411684,NULL);
INSERT INTO "events" VALUES(5,2,'loaded','{"loom.value":"8dd8c429f56aeaccae1c540f78a366e07f80c0a73bb128291b6bca3ba349abc9","bytes":7}',NULL,4294967297,0,NULL,NULL,'key-066ed697383a','7e328a7a2a268f158aa70e7b25fa3b5f08ba703036160ec244adc75e605564d6',NULL,1798379411708,NULL);
INSERT INTO "events" VALUES(5,3,'CHILD_STARTED','{"key":"done","child":{"namespace":"conformance","execution_id":"dump-27d34f9e5caf~clr7htudfv5huygqkmb2a5hen2i","incarnation":"3460026279462181583"},"workflow":"conformance","attached":false}',NULL,4294967297,1,NULL,NULL,'key-c959dd4b310d','bc6472cf593c7ce4c74d299a059c5c92337f58d760f540c7aed2c2b8a5976634',NULL,1798379411717,NULL);
INSERT INTO "events" VALUES(5,4,'CHILD_STARTED','{"key":"open","child":{"namespace":"conformance","execution_id":"dump-27d34f9e5caf~cgljusex5ywclbzss3rvbxkiu35","incarnation":"6742589402769399616"},"workflow":"conformance","attached":false}',NULL,4294967297,1,NULL,NULL,'key-f5099dd98a17','4895621b182653731265cd0f2ebf9af09b631f9fb19b159b4b2a5edde58a6159',NULL,1798379411727,NULL);
INSERT INTO "events" VALUES(5,5,'EXECUTION_SUSPENDED','{"waits":[{"id":"open","child":{"key":"open"}},{"id":"mail","message":{"name":"mail","key":"k"}}],"seen_cancel_seq":null}',NULL,4294967297,1,NULL,NULL,'key-08e46471b96f','82af4ed101ce7a518ca0c394e56185bf1b1a18a2eb64025085e7607faba1c2d9',NULL,1798379411747,NULL);
INSERT INTO "events" VALUES(6,1,'EXECUTION_STARTED','{"workflow":"conformance","code_version":"0","queue":"queue-a0044f22d3fc","input":null,"parent":{"namespace":"conformance","execution_id":"dump-27d34f9e5caf","incarnation":"6285543598041108494","key":"done"},"cancel":false}',NULL,0,1,NULL,NULL,NULL,NULL,NULL,1798379411717,NULL);
INSERT INTO "events" VALUES(6,2,'EXECUTION_COMPLETED','{"paid":3}',NULL,4294967297,1,NULL,NULL,'key-500c323a425b','ed78e74094ca37482253b2195402d01e79b7cfbb1c41d54ecab51ea902cbced0',NULL,1798379411739,NULL);
INSERT INTO "events" VALUES(7,1,'EXECUTION_STARTED','{"workflow":"conformance","code_version":"0","queue":"queue-a0044f22d3fc","input":null,"parent":{"namespace":"conformance","execution_id":"dump-27d34f9e5caf","incarnation":"6285543598041108494","key":"open"},"cancel":false}',NULL,0,1,NULL,NULL,NULL,NULL,NULL,1798379411727,NULL);
INSERT INTO "events" VALUES(8,1,'EXECUTION_STARTED','{"workflow":"conformance","code_version":"0","queue":"queue-a0044f22d3fc","input":null,"parent":null,"cancel":false}',NULL,0,1,NULL,NULL,'key-d87a6ff3c3a8','233a3f8faac03b5e7363273ab54db540933b2ccb6f55695b65202a8350c4de7b',NULL,1798379411755,NULL);
INSERT INTO "events" VALUES(8,2,'EXECUTION_SUSPENDED','{"waits":[{"id":"mail","message":{"name":"mail","key":null}}],"seen_cancel_seq":null}',NULL,4294967297,1,NULL,NULL,'key-d4332cd5862b','4786072af81c455d9ad4d38a22768589237769673c8003e821e3da2af110d7d3',NULL,1798379411767,NULL);
INSERT INTO "events" VALUES(8,3,'MESSAGE_CONSUMED','{"message_id":"message-575b65d36af8","name":"mail","key":null,"payload":{"text":"é\\u0000"},"wait":"mail"}',NULL,4294967298,1,NULL,NULL,NULL,NULL,NULL,1798379411772,NULL);
INSERT INTO "events" VALUES(8,4,'EXECUTION_RESUMED','{"wait":"mail","keys":null,"by":"send"}',NULL,4294967298,1,NULL,2,NULL,NULL,NULL,1798379411772,NULL);
INSERT INTO "events" VALUES(9,1,'EXECUTION_STARTED','{"workflow":"conformance","code_version":"0","queue":"queue-a0044f22d3fc","input":null,"parent":null,"cancel":false}',NULL,0,1,NULL,NULL,'key-2e04a01de64b','dd9214dc6cee4a5cb53508e3df9dc9b46e4ce799fd86434cb8b08306f8dbcb20',NULL,1798379411777,NULL);
INSERT INTO "events" VALUES(9,2,'EXECUTION_SUSPENDED','{"waits":[{"id":"timer","timer":{"wake_at":1798383011791,"delay_ms":null}}],"seen_cancel_seq":null}',NULL,4294967297,1,NULL,NULL,'key-0e1fda34aa88','c4eb6767b07e72b4e1c6b44ac91cdb4ce13f454424cc0d4f08bbd18fe06469ae',NULL,1798379411791,NULL);
INSERT INTO "events" VALUES(9,3,'EXECUTION_CANCEL_REQUESTED','{"by":"request","reason":null}',NULL,4294967297,1,NULL,NULL,NULL,NULL,NULL,1798379411799,NULL);
INSERT INTO "events" VALUES(9,4,'EXECUTION_RESUMED','{"wait":null,"keys":null,"by":"cancel"}',NULL,4294967298,1,NULL,2,NULL,NULL,NULL,1798379411799,NULL);
INSERT INTO "events" VALUES(10,1,'EXECUTION_STARTED','{"workflow":"conformance","code_version":"0","queue":"queue-a0044f22d3fc","input":null,"parent":null,"cancel":false}',NULL,0,1,NULL,NULL,'key-b01b649a2f23','b81cd50186904949f51fdbaa9d930ff100183f15de1ab28d664bb54d467b8f8a',NULL,1798379411803,NULL);
INSERT INTO "events" VALUES(10,2,'EXECUTION_COMPLETED','null',NULL,4294967297,1,NULL,NULL,'key-5607e97b74c8','e764789389a555b9b19ab2eac0e9a98c91442850719228f28bc0a09bdbbad597',NULL,1798379411812,NULL);
INSERT INTO "events" VALUES(11,1,'EXECUTION_STARTED','{"workflow":"conformance","code_version":"0","queue":"queue-a0044f22d3fc","input":null,"parent":null,"cancel":false}',NULL,0,1,NULL,NULL,'key-2d13a8a11ee7','6f99b529648ee10022412ca1c64a6be7da49ae80abff67459f1a29325944142d',NULL,1798379411816,NULL);
INSERT INTO "events" VALUES(11,2,'EXECUTION_FAILED','null',NULL,4294967297,1,NULL,NULL,'key-7d338b758ab9','e4c5f0cb1d1012aed4ff3bd4f6f0b78cb1acf7b85effbb4d5baab03c402cccce',NULL,1798379411829,NULL);
INSERT INTO "events" VALUES(12,1,'EXECUTION_STARTED','{"workflow":"conformance","code_version":"0","queue":"queue-a0044f22d3fc","input":null,"parent":null,"cancel":false}',NULL,0,1,NULL,NULL,'key-34781adb0972','c4a9f04acd29684e4620c1f3d36844c25fd1fb7e602e17da1dec7414351f8635',NULL,1798379411835,NULL);
INSERT INTO "events" VALUES(12,2,'EXECUTION_CANCEL_REQUESTED','{"by":"request","reason":null}',NULL,4294967297,1,NULL,NULL,NULL,NULL,NULL,1798379411849,NULL);
INSERT INTO "events" VALUES(12,3,'EXECUTION_CANCELLED','{"by":"request","reason":null,"detail":null}',NULL,4294967297,1,NULL,NULL,'key-c62502ab1396','3402f20a9303bfbcc511ef8c6efa3786f4b4a38d9df4d418304005c848d164fa',NULL,1798379411853,NULL);
INSERT INTO "events" VALUES(13,1,'EXECUTION_STARTED','{"workflow":"conformance","code_version":"0","queue":"queue-a0044f22d3fc","input":null,"parent":null,"cancel":false}',NULL,0,1,NULL,NULL,'key-3c5e639bd493','e24dbcf1a6b9f3c167e781ef3c48e5979e2d3c0b33d9897d27f26d01b95aee18',NULL,1798379411861,NULL);
INSERT INTO "events" VALUES(13,2,'EXECUTION_COMPLETED','null',NULL,4294967297,1,NULL,NULL,'key-9d09e8b5d4fb','90c6cffbe9df7f4930a1979c338d6f25756f4317cae42755b141f4b206ea5267',NULL,1798379411875,NULL);
INSERT INTO "events" VALUES(15,1,'EXECUTION_STARTED','{"workflow":"conformance","code_version":"0","queue":"serial","input":null,"parent":null,"cancel":false}',NULL,0,1,NULL,NULL,'first','ee372e06c32c0af7a66b5aa436711fc1c8eb383035e553a7a907f32c37ffe062',NULL,1798379411922,NULL);
INSERT INTO "events" VALUES(15,2,'EXECUTION_CANCELLED','{"by":"request","reason":"a later start has replaced it","detail":null}',NULL,0,1,NULL,NULL,NULL,NULL,NULL,1798379411931,NULL);
INSERT INTO "events" VALUES(16,1,'EXECUTION_STARTED','{"workflow":"conformance","code_version":"0","queue":"serial","input":null,"parent":null,"cancel":false}',NULL,0,1,NULL,NULL,'replacement','ee372e06c32c0af7a66b5aa436711fc1c8eb383035e553a7a907f32c37ffe062',NULL,1798379411931,NULL);
INSERT INTO "events" VALUES(17,1,'EXECUTION_STARTED','{"workflow":"conformance","code_version":"0","queue":"queue-a0044f22d3fc","input":null,"parent":null,"cancel":false}',NULL,0,1,NULL,NULL,'key-07054b8fef99','3c8dff684ad8668c323d4775b33f90bc8e4fa1cf325b280cbe19ca1c0455b70a',NULL,1798379411941,NULL);
INSERT INTO "events" VALUES(17,2,'CHILD_STARTED','{"key":"kept","child":{"namespace":"conformance","execution_id":"dump-776e974f9106~chzkzeulh3zvph5p4m6zkugwt3l","incarnation":"4643844469493572967"},"workflow":"conformance","attached":false}',NULL,4294967297,1,NULL,NULL,'key-6d44efc2a446','c1b1078bc2b42cbb6889064e4c675bcfcd71d54f4ee8f3441a0ba3859ca7025c',NULL,1798379411951,NULL);
INSERT INTO "events" VALUES(17,3,'EXECUTION_CONTINUED','{"next":{"namespace":"conformance","execution_id":"dump-776e974f9106","incarnation":"1335058016383486804"}}',NULL,4294967297,1,NULL,NULL,'key-5b942036ea29','fcaac2533b37163039fb7001e068d03be115f4f37933af30a098c81fc013e6c7',NULL,1798379411975,NULL);
INSERT INTO "events" VALUES(18,1,'EXECUTION_STARTED','{"workflow":"conformance","code_version":"0","queue":"queue-a0044f22d3fc","input":null,"parent":{"namespace":"conformance","execution_id":"dump-776e974f9106","incarnation":"4662743275063060506","key":"kept"},"cancel":false}',NULL,0,1,NULL,NULL,NULL,NULL,NULL,1798379411951,NULL);
INSERT INTO "events" VALUES(19,1,'EXECUTION_STARTED','{"workflow":"conformance","code_version":"0","queue":"queue-a0044f22d3fc","input":null,"parent":null,"cancel":false}',NULL,4294967297,1,NULL,NULL,NULL,NULL,NULL,1798379411975,NULL);
INSERT INTO "events" VALUES(20,1,'EXECUTION_STARTED','{"workflow":"conformance","code_version":"0","queue":"queue-a0044f22d3fc","input":null,"parent":null,"cancel":false}',NULL,0,1,NULL,NULL,'key-e32ffdb3f887','e5738c587e9623c4f5e392183b3aa3ea6cc220b436f7239ee1486e5c8230fcbe',NULL,1798379411982,NULL);
INSERT INTO "events" VALUES(21,1,'EXECUTION_STARTED','{"workflow":"conformance","code_version":"0","queue":"queue-a0044f22d3fc","input":null,"parent":null,"cancel":false}',NULL,0,1,NULL,NULL,'key-40a891eabd3f','ac9f67bf0bac50892108d3fe9f4f39488dca3448b781ad3bf404d9bd26a7430f',NULL,1798379412017,NULL);
INSERT INTO "events" VALUES(21,2,'EXECUTION_APPROVAL_REQUESTED','{"key":"refund"}',NULL,4294967297,1,NULL,NULL,'key-131501d0812b','c18058940e91225d1f6cc5f9965a3bad827f8bfcc3a28827a16a2b3d1f36739e',NULL,1798379412075,NULL);
INSERT INTO "events" VALUES(22,1,'EXECUTION_STARTED','{"workflow":"conformance","code_version":"0","queue":"queue-a0044f22d3fc","input":null,"parent":null,"cancel":false}',NULL,0,1,NULL,NULL,'key-cc3815eb4501','d227aa1fc4b9c8e880ef36ec6c2e755a526f223772005bb67645e3ff59b134b2',NULL,1798379412046,NULL);
INSERT INTO "events" VALUES(22,2,'EXECUTION_SUSPENDED','{"waits":[{"id":"timer","timer":{"wake_at":1798379412063,"delay_ms":null}}],"seen_cancel_seq":null}',NULL,4294967297,1,NULL,NULL,'key-e6ced4850f2e','0f8141fad753fc309d37522456185067093238a8daea489039ce061252bba574',NULL,1798379412063,NULL);
INSERT INTO "events" VALUES(23,1,'EXECUTION_STARTED','{"workflow":"conformance","code_version":"0","queue":"q","input":null,"parent":null,"cancel":false,"schedule":{"name":"nightly","time":1798379412000,"offset_s":3600,"zone":"Europe/Berlin","rules":"VFppZjIAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAQAAAAEAAAAAAAAAVFppZjIAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAA8AAAABAAAABL/////b6Jh+P////+bDBdg/////5vV2vD/////nNmukP////+dpLWQ/////565kJD/////n4SXkP/////ICXGQ/////8znSxD/////zakXkP/////OokMQ/////8+SNBD/////0IIlEP/////RchYQ/////9G2lgD/////0li+gP/////SoU8Q/////9NjG5D/////1EsjkP/////VOdEg/////9Vn55D/////1ahzAP/////WKbQQ/////9csGhD/////2AmWEP/////ZAsGQ/////9npeBAAAAAAE01EEAAAAAAUM/qQAAAAABUj65AAAAAAFhPckAAAAAAXA82QAAAAABfzvpAAAAAAGOOvkAAAAAAZ06CQAAAAABrDkZAAAAAAG7y9EAAAAAAcrK4QAAAAAB2cnxAAAAAAHoyQEAAAAAAffIEQAAAAACBschAAAAAAIVxjEAAAAAAiTFQQAAAAACM8RRAAAAAAJCw2EAAAAAAlHCcQAAAAACYMGBAAAAAAJwVDkAAAAAAn9TSQAAAAACjlJZAAAAAAKdUWkAAAAAAqxQeQAAAAACu0+JAAAAAALKTpkAAAAAAtlNqQAAAAAC6Ey5AAAAAAL3S8kAAAAAAwZK2QAAAAADFd2RACAQIBAgECAQIBAgECAQMBAgECAQMBAgECAQIBAgECAQIBAgECAQIBAgECAQIBAgECAQIBAgECAQIBAgEAAAyIAAAAABwgAQQAAA4QAAkAACowAQ1MTVQAQ0VTVABDRVQAQ0VNVAAKQ0VULTFDRVNULE0zLjUuMCxNMTAuNS4wLzMK"}}',NULL,0,1,NULL,NULL,NULL,NULL,NULL,1798379412115,NULL);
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
INSERT INTO "firings" VALUES(5013886306138959020,1,1798379412000,NULL,1798379412115,'run','started','nightly~run-e13d4b0ce3c4',NULL);
CREATE TABLE grants (
    head  INTEGER NOT NULL,
    token INTEGER NOT NULL,
    rule  TEXT    NOT NULL,
    owner TEXT,
    at    INTEGER NOT NULL,
    PRIMARY KEY (head, token)
) STRICT, WITHOUT ROWID;
INSERT INTO "grants" VALUES(5,4294967297,'claim','owner-6dcc4cd52520',1798379411692);
INSERT INTO "grants" VALUES(6,4294967297,'claim','owner-f300413cb611',1798379411735);
INSERT INTO "grants" VALUES(8,4294967297,'claim','owner-c2e8fe1edc4d',1798379411758);
INSERT INTO "grants" VALUES(9,4294967297,'claim','owner-ab41cc46a06e',1798379411784);
INSERT INTO "grants" VALUES(10,4294967297,'claim','owner-46d51446dc39',1798379411808);
INSERT INTO "grants" VALUES(11,4294967297,'claim','owner-673a0e051c87',1798379411824);
INSERT INTO "grants" VALUES(12,4294967297,'claim','owner-46dc1ea0a9d9',1798379411840);
INSERT INTO "grants" VALUES(13,4294967297,'claim','owner-add19e70383b',1798379411871);
INSERT INTO "grants" VALUES(17,4294967297,'claim','owner-08b6b03eb0c2',1798379411947);
INSERT INTO "grants" VALUES(20,4294967297,'claim','owner-44e11d39b38f',1798379411992);
INSERT INTO "grants" VALUES(20,4294967298,'claim','owner-0af8db1192d3',1798379412007);
INSERT INTO "grants" VALUES(21,4294967297,'claim','owner-572af51116a5',1798379412035);
INSERT INTO "grants" VALUES(22,4294967297,'claim','owner-04b2f04efba7',1798379412055);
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
INSERT INTO "heads" VALUES(1,'conformance','dump-66d41d7b7b0e',2253086547228045989,2253086547228045989,1,0,0,NULL,NULL,NULL,'pending',1,NULL,NULL,NULL,NULL,0,'conformance','0','queue-a0044f22d3fc',NULL,NULL,NULL,NULL,NULL,2253086547228045989,NULL,NULL,NULL,0,NULL,116,1798379411643,1798379411643,NULL,NULL,NULL,NULL,7,NULL,0,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL);
INSERT INTO "heads" VALUES(2,'conformance','dump-50426e903a94',6320745105769001301,6320745105769001301,1,1,0,NULL,NULL,NULL,'pending',1,NULL,NULL,NULL,NULL,0,'conformance','0',NULL,NULL,1798383011651,NULL,NULL,NULL,6320745105769001301,NULL,NULL,NULL,0,NULL,100,1798379411651,1798379411651,NULL,NULL,NULL,NULL,7,NULL,0,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL);
INSERT INTO "heads" VALUES(3,'conformance','lanes-2f1383db3331',539183359990936269,539183359990936269,1,0,0,NULL,NULL,NULL,'pending',1,NULL,NULL,NULL,NULL,0,'conformance','0','queue-248053a44969',NULL,NULL,NULL,NULL,NULL,539183359990936269,NULL,NULL,NULL,0,NULL,116,1798379411659,1798379411659,NULL,NULL,NULL,NULL,7,NULL,0,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,'acme',1,NULL,NULL,NULL);
INSERT INTO "heads" VALUES(4,'conformance','lanes-aef86287670d',1719528357969105357,1719528357969105357,1,0,0,NULL,NULL,NULL,'pending',1,NULL,NULL,NULL,NULL,0,'conformance','0','queue-248053a44969',NULL,NULL,NULL,NULL,NULL,1719528357969105357,NULL,NULL,NULL,0,NULL,116,1798379411676,1798379411676,NULL,NULL,NULL,NULL,7,NULL,0,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,'globex',NULL,NULL,NULL,NULL);
INSERT INTO "heads" VALUES(5,'conformance','dump-27d34f9e5caf',6285543598041108494,6285543598041108494,1,0,4294967297,'ef683fbeee5e7313597383cdeb1628c72ae812dafe5667b8f5263905f0f9fcf8',NULL,1798379471692,'parked',5,NULL,5,'[{"id":"open","child":{"key":"open"}},{"id":"mail","message":{"name":"mail","key":"k"}}]',NULL,0,'conformance','0','queue-a0044f22d3fc',NULL,NULL,NULL,NULL,NULL,6285543598041108494,NULL,NULL,NULL,0,NULL,710,1798379411684,1798379411747,NULL,NULL,NULL,NULL,7,NULL,0,NULL,NULL,60000,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL);
INSERT INTO "heads" VALUES(6,'conformance','dump-27d34f9e5caf~clr7htudfv5huygqkmb2a5hen2i',3460026279462181583,3460026279462181583,1,0,4294967297,NULL,NULL,NULL,'completed',2,NULL,NULL,NULL,NULL,0,'conformance','0','queue-a0044f22d3fc',NULL,NULL,5,6285543598041108494,'done',6285543598041108494,NULL,NULL,NULL,0,NULL,233,1798379411717,1798379411739,1798379411739,'completed','fa6e5718bd5d9417beaa3c279f83459c1c26d04df67ecbcdd5a0083389af72ab',NULL,7,NULL,0,NULL,NULL,60000,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL);
INSERT INTO "heads" VALUES(7,'conformance','dump-27d34f9e5caf~cgljusex5ywclbzss3rvbxkiu35',6742589402769399616,6742589402769399616,1,0,0,NULL,NULL,NULL,'pending',1,NULL,NULL,NULL,NULL,0,'conformance','0','queue-a0044f22d3fc',NULL,NULL,5,6285543598041108494,'open',6285543598041108494,NULL,NULL,NULL,0,NULL,223,1798379411727,1798379411727,NULL,NULL,NULL,NULL,7,NULL,0,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL);
INSERT INTO "heads" VALUES(8,'conformance','dump-603d872c08dc',1387210989662886013,1387210989662886013,1,0,4294967298,NULL,NULL,NULL,'running',4,NULL,NULL,NULL,NULL,0,'conformance','0','queue-a0044f22d3fc',NULL,NULL,NULL,NULL,NULL,1387210989662886013,NULL,NULL,NULL,0,NULL,347,1798379411755,1798379411772,NULL,NULL,NULL,NULL,7,NULL,0,NULL,NULL,60000,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL);
INSERT INTO "heads" VALUES(9,'conformance','dump-00736b25f182',94666874269803411,94666874269803411,1,0,4294967298,NULL,NULL,NULL,'running',4,NULL,NULL,NULL,NULL,0,'conformance','0','queue-a0044f22d3fc',NULL,NULL,NULL,NULL,NULL,94666874269803411,1798379411799,3,1798380011799,0,NULL,284,1798379411777,1798379411799,NULL,NULL,NULL,NULL,7,NULL,0,NULL,NULL,60000,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL);
INSERT INTO "heads" VALUES(10,'conformance','dump-e781bfbddea2',2665368565511748025,2665368565511748025,1,0,4294967297,NULL,NULL,NULL,'completed',2,NULL,NULL,NULL,NULL,0,'conformance','0','queue-a0044f22d3fc',NULL,NULL,NULL,NULL,NULL,2665368565511748025,NULL,NULL,NULL,0,NULL,120,1798379411803,1798379411812,1798379411812,'completed','74234e98afe7498fb5daf1f36ac2d78acc339464f950703b8c019892f982b90b',NULL,7,NULL,0,NULL,NULL,60000,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL);
INSERT INTO "heads" VALUES(11,'conformance','dump-28a5452a92d4',2537264218626529524,2537264218626529524,1,0,4294967297,NULL,NULL,NULL,'failed',2,NULL,NULL,NULL,NULL,0,'conformance','0','queue-a0044f22d3fc',NULL,NULL,NULL,NULL,NULL,2537264218626529524,NULL,NULL,NULL,0,NULL,120,1798379411816,1798379411829,1798379411829,'failed','74234e98afe7498fb5daf1f36ac2d78acc339464f950703b8c019892f982b90b',NULL,7,NULL,0,NULL,NULL,60000,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL);
INSERT INTO "heads" VALUES(12,'conformance','dump-a45b40735374',3933350619878755785,3933350619878755785,1,0,4294967297,NULL,NULL,NULL,'cancelled',3,NULL,NULL,NULL,NULL,0,'conformance','0','queue-a0044f22d3fc',NULL,NULL,NULL,NULL,NULL,3933350619878755785,1798379411849,2,NULL,0,NULL,190,1798379411835,1798379411853,1798379411853,'cancelled','a723364d1fcd892c771c8d912aed4007e60b5995ed3239220993916027c3b112',NULL,7,NULL,0,NULL,NULL,60000,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL);
INSERT INTO "heads" VALUES(13,'conformance','dump-087e1215cb48',6177010475924501133,6177010475924501133,1,0,4294967297,NULL,NULL,NULL,'completed',2,NULL,NULL,NULL,NULL,0,'conformance','0','queue-a0044f22d3fc',NULL,NULL,NULL,NULL,NULL,6177010475924501133,NULL,NULL,NULL,0,NULL,120,1798379411861,1798379411875,1798379411875,'completed','74234e98afe7498fb5daf1f36ac2d78acc339464f950703b8c019892f982b90b',NULL,7,NULL,0,NULL,NULL,60000,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL);
INSERT INTO "heads" VALUES(14,'conformance','dump-6d2fc6b4895f',3279608613317197898,3279608613317197898,1,0,4294967297,NULL,NULL,NULL,'deleted',2,NULL,NULL,NULL,NULL,0,'conformance','0','queue-a0044f22d3fc',NULL,NULL,NULL,NULL,NULL,3279608613317197898,NULL,NULL,NULL,0,NULL,0,1798379411894,1798379411913,1798379411909,'completed','74234e98afe7498fb5daf1f36ac2d78acc339464f950703b8c019892f982b90b',NULL,7,NULL,0,NULL,NULL,60000,NULL,NULL,NULL,NULL,'a request of a client',NULL,NULL,NULL,NULL,NULL,NULL,NULL);
INSERT INTO "heads" VALUES(15,'conformance','serial~3275081703725992635',3275081703725992635,3275081703725992635,1,0,0,NULL,NULL,NULL,'cancelled',2,NULL,NULL,NULL,NULL,0,'conformance','0','serial',NULL,NULL,NULL,NULL,NULL,3275081703725992635,NULL,NULL,NULL,0,NULL,175,1798379411922,1798379411931,1798379411931,'cancelled','4cfd92ec61b574b658c6e2b96f6b26bb57a57ff7a9a94a1d853e54d15e06f8d9',NULL,7,NULL,0,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,3359146764382758344,'');
INSERT INTO "heads" VALUES(16,'conformance','serial',3359146764382758344,3359146764382758344,1,0,0,NULL,NULL,NULL,'pending',1,NULL,NULL,NULL,NULL,0,'conformance','0','serial',NULL,NULL,NULL,NULL,NULL,3359146764382758344,NULL,NULL,NULL,0,NULL,104,1798379411931,1798379411931,NULL,NULL,NULL,NULL,7,NULL,0,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,'');
INSERT INTO "heads" VALUES(17,'conformance','dump-776e974f9106~4662743275063060506',4662743275063060506,4662743275063060506,1,0,4294967297,NULL,NULL,NULL,'continued',3,NULL,NULL,NULL,NULL,0,'conformance','0','queue-a0044f22d3fc',NULL,NULL,NULL,NULL,NULL,4662743275063060506,NULL,NULL,NULL,0,NULL,414,1798379411941,1798379411975,1798379411975,'continued','45082b1abb38fa164d305b04644edafd4410fd5ab4074f6cd3b7b593dc8a8783',NULL,7,NULL,0,NULL,NULL,60000,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL);
INSERT INTO "heads" VALUES(18,'conformance','dump-776e974f9106~chzkzeulh3zvph5p4m6zkugwt3l',4643844469493572967,4643844469493572967,1,0,0,NULL,NULL,NULL,'pending',1,NULL,NULL,NULL,NULL,0,'conformance','0','queue-a0044f22d3fc',NULL,NULL,17,4662743275063060506,'kept',4662743275063060506,NULL,NULL,NULL,0,NULL,223,1798379411951,1798379411951,NULL,NULL,NULL,NULL,7,NULL,0,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL);
INSERT INTO "heads" VALUES(19,'conformance','dump-776e974f9106',1335058016383486804,4662743275063060506,2,0,4294967297,NULL,NULL,NULL,'pending',1,NULL,NULL,NULL,NULL,0,'conformance','0','queue-a0044f22d3fc',NULL,NULL,NULL,NULL,NULL,4662743275063060506,NULL,NULL,NULL,0,NULL,116,1798379411975,1798379411975,NULL,NULL,NULL,NULL,7,NULL,0,NULL,NULL,60000,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL);
INSERT INTO "heads" VALUES(20,'conformance','dump-52838b37fd8e',8686257432050606647,8686257432050606647,1,0,4294967298,'39c23e73bae1027a0fbd00c4da55ae010563df94c2450fb4ed6bc33cc4bf06bb','owner-0af8db1192d3',1798379472007,'running',1,NULL,NULL,NULL,NULL,0,'conformance','0','queue-a0044f22d3fc',NULL,NULL,NULL,NULL,NULL,8686257432050606647,NULL,NULL,NULL,1,NULL,116,1798379411982,1798379411992,NULL,NULL,NULL,NULL,7,NULL,0,NULL,NULL,60000,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL);
INSERT INTO "heads" VALUES(21,'conformance','dump-6da3b11882ee',2614937614553320801,2614937614553320801,1,0,4294967297,'02c731aca20b9bf040195d31bf81a74a8b46597567bf16a97dd477ebfeab1813','owner-572af51116a5',1798379472035,'running',2,NULL,NULL,NULL,NULL,0,'conformance','0','queue-a0044f22d3fc',NULL,NULL,NULL,NULL,NULL,2614937614553320801,NULL,NULL,NULL,0,NULL,132,1798379412017,1798379412035,NULL,NULL,NULL,NULL,7,NULL,0,NULL,NULL,60000,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL);
INSERT INTO "heads" VALUES(22,'conformance','dump-46d2d989dcda',1307642339733783749,1307642339733783749,1,0,4294967297,NULL,NULL,NULL,'parked',2,NULL,2,'[{"id":"timer","timer":{"wake_at":1798379412063,"delay_ms":null}}]',1798379412063,0,'conformance','0','queue-a0044f22d3fc',NULL,NULL,NULL,NULL,NULL,1307642339733783749,NULL,NULL,NULL,0,NULL,215,1798379412046,1798379412063,NULL,NULL,NULL,NULL,7,NULL,0,NULL,NULL,60000,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL);
INSERT INTO "heads" VALUES(23,'dumped','nightly~run-e13d4b0ce3c4',2333078620970154760,2333078620970154760,1,0,0,NULL,NULL,NULL,'pending',1,NULL,NULL,NULL,NULL,0,'conformance','0','q',NULL,NULL,NULL,NULL,NULL,2333078620970154760,NULL,NULL,NULL,0,NULL,1140,1798379412115,1798379412115,NULL,NULL,NULL,NULL,7,NULL,0,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL);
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
INSERT INTO "inbox" VALUES(5,'message-9890f92f3bf7',1,'mail','other','{"x":1}',NULL,1798379411751,0,NULL,NULL,'{"x":"Decimal"}',NULL,NULL,NULL,NULL);
INSERT INTO "inbox" VALUES(8,'message-575b65d36af8',1,'mail',NULL,'{"text":"é\\u0000"}',NULL,1798379411772,1,3,1798379411772,NULL,NULL,NULL,NULL,NULL);
INSERT INTO "inbox" VALUES(19,'message-1a67621478c6',1,'mail',NULL,'null',NULL,1798379411967,0,NULL,NULL,NULL,NULL,NULL,NULL,NULL);
CREATE TABLE lane_changes (
    id       INTEGER PRIMARY KEY,
    place    TEXT NOT NULL,
    "group"  TEXT NOT NULL,
    priority INTEGER NOT NULL, -- the highest of the executions that it may concern
    freed_at INTEGER -- when a slot became free, or a limit changed
);
INSERT INTO "lane_changes" VALUES(1,'conformance/queue-248053a44969','globex',0,NULL);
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
INSERT INTO "lanes" VALUES('conformance/queue-248053a44969','acme','7 1 2 conformance@0','conformance@0',7,0,1,1,NULL,1,0);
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
INSERT INTO "leader_leases" VALUES('dumped','somebody',1,1798379413169,NULL,1000);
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
INSERT INTO "limits" VALUES(1,'conformance','queue-248053a44969','*',NULL,0,NULL,NULL,NULL,1798379411655);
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
INSERT INTO "nodes" VALUES('timers.old','timers','0.1.0','["redrives"]',1798379412170);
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
INSERT INTO "outbox" VALUES(1,1,'loom.notify-resume.v1','conformance/dump-66d41d7b7b0e','{"namespace":"conformance","execution":"dump-66d41d7b7b0e","incarnation":"2253086547228045989","queue":"queue-a0044f22d3fc","workflow":"conformance","reason":"started","sequence":1}',NULL,1798379411643,0,NULL);
INSERT INTO "outbox" VALUES(2,3,'loom.notify-resume.v1','conformance/lanes-2f1383db3331','{"namespace":"conformance","execution":"lanes-2f1383db3331","incarnation":"539183359990936269","queue":"queue-248053a44969","workflow":"conformance","reason":"started","sequence":1}',NULL,1798379411659,0,NULL);
INSERT INTO "outbox" VALUES(3,4,'loom.notify-resume.v1','conformance/lanes-aef86287670d','{"namespace":"conformance","execution":"lanes-aef86287670d","incarnation":"1719528357969105357","queue":"queue-248053a44969","workflow":"conformance","reason":"started","sequence":1}',NULL,1798379411676,0,NULL);
INSERT INTO "outbox" VALUES(4,5,'loom.notify-resume.v1','conformance/dump-27d34f9e5caf','{"namespace":"conformance","execution":"dump-27d34f9e5caf","incarnation":"6285543598041108494","queue":"queue-a0044f22d3fc","workflow":"conformance","reason":"started","sequence":1}',NULL,1798379411684,0,NULL);
INSERT INTO "outbox" VALUES(5,6,'loom.notify-resume.v1','conformance/dump-27d34f9e5caf~clr7htudfv5huygqkmb2a5hen2i','{"namespace":"conformance","execution":"dump-27d34f9e5caf~clr7htudfv5huygqkmb2a5hen2i","incarnation":"3460026279462181583","queue":"queue-a0044f22d3fc","workflow":"conformance","reason":"started","sequence":1}',NULL,1798379411717,0,NULL);
INSERT INTO "outbox" VALUES(6,7,'loom.notify-resume.v1','conformance/dump-27d34f9e5caf~cgljusex5ywclbzss3rvbxkiu35','{"namespace":"conformance","execution":"dump-27d34f9e5caf~cgljusex5ywclbzss3rvbxkiu35","incarnation":"6742589402769399616","queue":"queue-a0044f22d3fc","workflow":"conformance","reason":"started","sequence":1}',NULL,1798379411727,0,NULL);
INSERT INTO "outbox" VALUES(7,6,'loom.child-done.v1','conformance/dump-27d34f9e5caf','{"namespace":"conformance","parent":"dump-27d34f9e5caf","parent_incarnation":"6285543598041108494","child_key":"done","child":"dump-27d34f9e5caf~clr7htudfv5huygqkmb2a5hen2i","child_incarnation":"3460026279462181583","status":"completed","sequence":2}',NULL,1798379411739,0,NULL);
INSERT INTO "outbox" VALUES(8,5,'loom.execution-parked.v1','conformance/dump-27d34f9e5caf','{"namespace":"conformance","execution":"dump-27d34f9e5caf","incarnation":"6285543598041108494","park_seq":5,"wait_kinds":["child","message"]}',NULL,1798379411747,0,NULL);
INSERT INTO "outbox" VALUES(9,8,'loom.notify-resume.v1','conformance/dump-603d872c08dc','{"namespace":"conformance","execution":"dump-603d872c08dc","incarnation":"1387210989662886013","queue":"queue-a0044f22d3fc","workflow":"conformance","reason":"started","sequence":1}',NULL,1798379411755,0,NULL);
INSERT INTO "outbox" VALUES(10,8,'loom.execution-parked.v1','conformance/dump-603d872c08dc','{"namespace":"conformance","execution":"dump-603d872c08dc","incarnation":"1387210989662886013","park_seq":2,"wait_kinds":["message"]}',NULL,1798379411767,0,NULL);
INSERT INTO "outbox" VALUES(11,8,'loom.notify-resume.v1','conformance/dump-603d872c08dc','{"namespace":"conformance","execution":"dump-603d872c08dc","incarnation":"1387210989662886013","queue":"queue-a0044f22d3fc","workflow":"conformance","reason":"send","sequence":4}',NULL,1798379411772,0,NULL);
INSERT INTO "outbox" VALUES(12,9,'loom.notify-resume.v1','conformance/dump-00736b25f182','{"namespace":"conformance","execution":"dump-00736b25f182","incarnation":"94666874269803411","queue":"queue-a0044f22d3fc","workflow":"conformance","reason":"started","sequence":1}',NULL,1798379411777,0,NULL);
INSERT INTO "outbox" VALUES(13,9,'loom.execution-parked.v1','conformance/dump-00736b25f182','{"namespace":"conformance","execution":"dump-00736b25f182","incarnation":"94666874269803411","park_seq":2,"wait_kinds":["timer"]}',NULL,1798379411791,0,NULL);
INSERT INTO "outbox" VALUES(14,9,'loom.execution-parked.v1','conformance/dump-00736b25f182','{"namespace":"conformance","execution":"dump-00736b25f182","incarnation":"94666874269803411","park_seq":2,"wait_kinds":[]}',NULL,1798379411799,0,NULL);
INSERT INTO "outbox" VALUES(15,9,'loom.notify-resume.v1','conformance/dump-00736b25f182','{"namespace":"conformance","execution":"dump-00736b25f182","incarnation":"94666874269803411","queue":"queue-a0044f22d3fc","workflow":"conformance","reason":"cancel","sequence":4}',NULL,1798379411799,0,NULL);
INSERT INTO "outbox" VALUES(16,10,'loom.notify-resume.v1','conformance/dump-e781bfbddea2','{"namespace":"conformance","execution":"dump-e781bfbddea2","incarnation":"2665368565511748025","queue":"queue-a0044f22d3fc","workflow":"conformance","reason":"started","sequence":1}',NULL,1798379411803,0,NULL);
INSERT INTO "outbox" VALUES(17,11,'loom.notify-resume.v1','conformance/dump-28a5452a92d4','{"namespace":"conformance","execution":"dump-28a5452a92d4","incarnation":"2537264218626529524","queue":"queue-a0044f22d3fc","workflow":"conformance","reason":"started","sequence":1}',NULL,1798379411816,0,NULL);
INSERT INTO "outbox" VALUES(18,12,'loom.notify-resume.v1','conformance/dump-a45b40735374','{"namespace":"conformance","execution":"dump-a45b40735374","incarnation":"3933350619878755785","queue":"queue-a0044f22d3fc","workflow":"conformance","reason":"started","sequence":1}',NULL,1798379411835,0,NULL);
INSERT INTO "outbox" VALUES(19,12,'loom.notify-resume.v1','conformance/dump-a45b40735374','{"namespace":"conformance","execution":"dump-a45b40735374","incarnation":"3933350619878755785","queue":null,"workflow":"conformance","reason":"cancel","sequence":2}',NULL,1798379411849,0,NULL);
INSERT INTO "outbox" VALUES(20,13,'loom.notify-resume.v1','conformance/dump-087e1215cb48','{"namespace":"conformance","execution":"dump-087e1215cb48","incarnation":"6177010475924501133","queue":"queue-a0044f22d3fc","workflow":"conformance","reason":"started","sequence":1}',NULL,1798379411861,0,NULL);
INSERT INTO "outbox" VALUES(21,14,'loom.notify-resume.v1','conformance/dump-6d2fc6b4895f','{"namespace":"conformance","execution":"dump-6d2fc6b4895f","incarnation":"3279608613317197898","queue":"queue-a0044f22d3fc","workflow":"conformance","reason":"started","sequence":1}',NULL,1798379411894,0,NULL);
INSERT INTO "outbox" VALUES(22,15,'loom.notify-resume.v1','conformance/serial','{"namespace":"conformance","execution":"serial","incarnation":"3275081703725992635","queue":"serial","workflow":"conformance","reason":"started","sequence":1}',NULL,1798379411922,0,NULL);
INSERT INTO "outbox" VALUES(23,16,'loom.notify-resume.v1','conformance/serial','{"namespace":"conformance","execution":"serial","incarnation":"3359146764382758344","queue":"serial","workflow":"conformance","reason":"started","sequence":1}',NULL,1798379411931,0,NULL);
INSERT INTO "outbox" VALUES(24,17,'loom.notify-resume.v1','conformance/dump-776e974f9106','{"namespace":"conformance","execution":"dump-776e974f9106","incarnation":"4662743275063060506","queue":"queue-a0044f22d3fc","workflow":"conformance","reason":"started","sequence":1}',NULL,1798379411941,0,NULL);
INSERT INTO "outbox" VALUES(25,18,'loom.notify-resume.v1','conformance/dump-776e974f9106~chzkzeulh3zvph5p4m6zkugwt3l','{"namespace":"conformance","execution":"dump-776e974f9106~chzkzeulh3zvph5p4m6zkugwt3l","incarnation":"4643844469493572967","queue":"queue-a0044f22d3fc","workflow":"conformance","reason":"started","sequence":1}',NULL,1798379411951,0,NULL);
INSERT INTO "outbox" VALUES(26,17,'loom.notify-resume.v1','conformance/dump-776e974f9106','{"namespace":"conformance","execution":"dump-776e974f9106","incarnation":"4662743275063060506","queue":null,"workflow":"conformance","reason":"send","sequence":2}',NULL,1798379411967,0,NULL);
INSERT INTO "outbox" VALUES(27,19,'loom.notify-resume.v1','conformance/dump-776e974f9106','{"namespace":"conformance","execution":"dump-776e974f9106","incarnation":"1335058016383486804","queue":"queue-a0044f22d3fc","workflow":"conformance","reason":"continued","sequence":1}',NULL,1798379411975,0,NULL);
INSERT INTO "outbox" VALUES(28,20,'loom.notify-resume.v1','conformance/dump-52838b37fd8e','{"namespace":"conformance","execution":"dump-52838b37fd8e","incarnation":"8686257432050606647","queue":"queue-a0044f22d3fc","workflow":"conformance","reason":"started","sequence":1}',NULL,1798379411982,0,NULL);
INSERT INTO "outbox" VALUES(29,20,'loom.notify-resume.v1','conformance/dump-52838b37fd8e','{"namespace":"conformance","execution":"dump-52838b37fd8e","incarnation":"8686257432050606647","queue":"queue-a0044f22d3fc","workflow":"conformance","reason":"released","sequence":1}',NULL,1798379412001,0,NULL);
INSERT INTO "outbox" VALUES(30,21,'loom.notify-resume.v1','conformance/dump-6da3b11882ee','{"namespace":"conformance","execution":"dump-6da3b11882ee","incarnation":"2614937614553320801","queue":"queue-a0044f22d3fc","workflow":"conformance","reason":"started","sequence":1}',NULL,1798379412017,0,NULL);
INSERT INTO "outbox" VALUES(31,22,'loom.notify-resume.v1','conformance/dump-46d2d989dcda','{"namespace":"conformance","execution":"dump-46d2d989dcda","incarnation":"1307642339733783749","queue":"queue-a0044f22d3fc","workflow":"conformance","reason":"started","sequence":1}',NULL,1798379412046,0,NULL);
INSERT INTO "outbox" VALUES(32,22,'loom.execution-parked.v1','conformance/dump-46d2d989dcda','{"namespace":"conformance","execution":"dump-46d2d989dcda","incarnation":"1307642339733783749","park_seq":2,"wait_kinds":["timer"]}',NULL,1798379412063,0,NULL);
INSERT INTO "outbox" VALUES(33,0,'loom.execution-parked.v1','dumped/nightly~schedule','{"namespace":"dumped","execution":"nightly~schedule","incarnation":"0","park_seq":0,"wait_kinds":["schedule"]}',NULL,1798379412103,0,NULL);
INSERT INTO "outbox" VALUES(34,23,'loom.notify-resume.v1','dumped/nightly~run-e13d4b0ce3c4','{"namespace":"dumped","execution":"nightly~run-e13d4b0ce3c4","incarnation":"2333078620970154760","queue":"q","workflow":"conformance","reason":"started","sequence":1}',NULL,1798379412115,0,NULL);
INSERT INTO "outbox" VALUES(35,22,'loom.execution-parked.v1','conformance/dump-46d2d989dcda','{"namespace":"conformance","execution":"dump-46d2d989dcda","incarnation":"1307642339733783749","park_seq":2,"wait_kinds":["timer"]}',NULL,1798379412147,0,NULL);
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
INSERT INTO "polls" VALUES('conformance','queue-248053a44969','conformance@0','owner-0044a45227bb',1798379411675,NULL,NULL);
INSERT INTO "polls" VALUES('dumped','q','conformance@0','worker',1798379412017,NULL,NULL);
CREATE TABLE queues (
    namespace TEXT    NOT NULL,
    name      TEXT    NOT NULL,
    paused    INTEGER NOT NULL DEFAULT 0, paused_at INTEGER, paused_by TEXT, turn INTEGER NOT NULL DEFAULT 0, last_turn INTEGER NOT NULL DEFAULT 0,
    PRIMARY KEY (namespace, name)
) STRICT, WITHOUT ROWID;
INSERT INTO "queues" VALUES('conformance','queue-248053a44969',1,1798379411679,NULL,0,1);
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
INSERT INTO "rates" VALUES('conformance','rate-6e42d26d7920','',1798379412084000,1000000000000000,0,1798379412084,2798379420000,'{}',0);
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
INSERT INTO "refusals" VALUES(20,4294967297,'events','stale',4294967298,1,1798379412009,1798379412009);
CREATE TABLE repairs (
    repair     INTEGER PRIMARY KEY,
    head       INTEGER NOT NULL,
    at         INTEGER NOT NULL,
    actor      TEXT,
    findings   TEXT    NOT NULL, -- JSON
    old_values TEXT, -- JSON; null for an acceptance
    reason     TEXT  -- of an acceptance
) STRICT;
INSERT INTO "repairs" VALUES(1,22,1798379412147,NULL,'["head-behind: wake_at is 1 in the head, but 1798379412063 by the log"]','{"head":{"wake_at":1},"edges":[]}',NULL);
CREATE TABLE reports (
    number INTEGER PRIMARY KEY AUTOINCREMENT,
    head   INTEGER NOT NULL,
    step   TEXT    NOT NULL,
    start  INTEGER NOT NULL, -- the place of the first value among those of the step
    "values" TEXT  NOT NULL, -- a JSON array
    fence  INTEGER NOT NULL -- the token of the writer
, reported_at INTEGER) STRICT;
INSERT INTO "reports" VALUES(1,5,'answer',0,'["The","cat"]',4294967297,1798379411715);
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
INSERT INTO "schedules" VALUES('dumped','nightly',5013886306138959020,3,'0 3 * * *','Europe/Berlin',NULL,0,'skip','latest','{"workflow":"conformance","queue":"q","recreate":false}',1798379412103,NULL,1,'so that it stays as it is',NULL,NULL,NULL,1798379412123,NULL,1,'nightly~run-e13d4b0ce3c4',0,NULL,0,NULL,NULL,NULL,NULL,0,NULL,NULL,'null',NULL,NULL,NULL,NULL);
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
INSERT INTO "seen_keys" VALUES('conformance','serial','call first',3275081703725992635,'ee372e06c32c0af7a66b5aa436711fc1c8eb383035e553a7a907f32c37ffe062','{"execution":{"namespace":"conformance","execution_id":"serial","incarnation":"3275081703725992635"},"chain":"3275081703725992635","token":"0","status":"pending","created":true}',1798379411922);
INSERT INTO "seen_keys" VALUES('conformance','serial','chain 3275081703725992635',3275081703725992635,NULL,NULL,1798379411931);
INSERT INTO "seen_keys" VALUES('conformance','serial','call replacement',3359146764382758344,'ee372e06c32c0af7a66b5aa436711fc1c8eb383035e553a7a907f32c37ffe062','{"execution":{"namespace":"conformance","execution_id":"serial","incarnation":"3359146764382758344"},"chain":"3359146764382758344","token":"0","status":"pending","created":true}',1798379411931);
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
INSERT INTO "tallies" VALUES(60000,'','',1798379400000,'cancelled',0,2,0);
INSERT INTO "tallies" VALUES(60000,'','',1798379400000,'completed',0,4,60);
INSERT INTO "tallies" VALUES(60000,'','',1798379400000,'failed',0,1,0);
INSERT INTO "tallies" VALUES(60000,'','',1798379400000,'started',0,22,0);
INSERT INTO "tallies" VALUES(60000,'','',1798379400000,'waiting',0,10,0);
INSERT INTO "tallies" VALUES(60000,'conformance','',1798379400000,'cancelled',0,2,0);
INSERT INTO "tallies" VALUES(60000,'conformance','',1798379400000,'completed',0,4,60);
INSERT INTO "tallies" VALUES(60000,'conformance','',1798379400000,'failed',0,1,0);
INSERT INTO "tallies" VALUES(60000,'conformance','',1798379400000,'started',0,21,0);
INSERT INTO "tallies" VALUES(60000,'conformance','',1798379400000,'waiting',0,9,0);
INSERT INTO "tallies" VALUES(60000,'conformance','conformance',1798379400000,'cancelled',0,2,0);
INSERT INTO "tallies" VALUES(60000,'conformance','conformance',1798379400000,'completed',9,1,9);
INSERT INTO "tallies" VALUES(60000,'conformance','conformance',1798379400000,'completed',10,2,29);
INSERT INTO "tallies" VALUES(60000,'conformance','conformance',1798379400000,'completed',20,1,22);
INSERT INTO "tallies" VALUES(60000,'conformance','conformance',1798379400000,'failed',0,1,0);
INSERT INTO "tallies" VALUES(60000,'conformance','conformance',1798379400000,'started',0,21,0);
INSERT INTO "tallies" VALUES(60000,'dumped','',1798379400000,'started',0,1,0);
INSERT INTO "tallies" VALUES(60000,'dumped','',1798379400000,'waiting',0,1,0);
INSERT INTO "tallies" VALUES(60000,'dumped','conformance',1798379400000,'started',0,1,0);
INSERT INTO "tallies" VALUES(1800000,'','',1798378200000,'cancelled',0,2,0);
INSERT INTO "tallies" VALUES(1800000,'','',1798378200000,'completed',0,4,60);
INSERT INTO "tallies" VALUES(1800000,'','',1798378200000,'failed',0,1,0);
INSERT INTO "tallies" VALUES(1800000,'','',1798378200000,'started',0,22,0);
INSERT INTO "tallies" VALUES(1800000,'','',1798378200000,'waiting',0,10,0);
INSERT INTO "tallies" VALUES(1800000,'conformance','',1798378200000,'cancelled',0,2,0);
INSERT INTO "tallies" VALUES(1800000,'conformance','',1798378200000,'completed',0,4,60);
INSERT INTO "tallies" VALUES(1800000,'conformance','',1798378200000,'failed',0,1,0);
INSERT INTO "tallies" VALUES(1800000,'conformance','',1798378200000,'started',0,21,0);
INSERT INTO "tallies" VALUES(1800000,'conformance','',1798378200000,'waiting',0,9,0);
INSERT INTO "tallies" VALUES(1800000,'conformance','conformance',1798378200000,'cancelled',0,2,0);
INSERT INTO "tallies" VALUES(1800000,'conformance','conformance',1798378200000,'completed',9,1,9);
INSERT INTO "tallies" VALUES(1800000,'conformance','conformance',1798378200000,'completed',10,2,29);
INSERT INTO "tallies" VALUES(1800000,'conformance','conformance',1798378200000,'completed',20,1,22);
INSERT INTO "tallies" VALUES(1800000,'conformance','conformance',1798378200000,'failed',0,1,0);
INSERT INTO "tallies" VALUES(1800000,'conformance','conformance',1798378200000,'started',0,21,0);
INSERT INTO "tallies" VALUES(1800000,'dumped','',1798378200000,'started',0,1,0);
INSERT INTO "tallies" VALUES(1800000,'dumped','',1798378200000,'waiting',0,1,0);
INSERT INTO "tallies" VALUES(1800000,'dumped','conformance',1798378200000,'started',0,1,0);
CREATE TABLE tally_cursor (
    one           INTEGER PRIMARY KEY CHECK (one = 1),
    counted_until INTEGER NOT NULL,
    backlogs      TEXT   NOT NULL, -- JSON: by namespace, at that time
    round         TEXT   NOT NULL -- the id of the round that wrote this row
) STRICT;
INSERT INTO "tally_cursor" VALUES(1,1798379412164,'{"conformance": 9, "dumped": 1, "": 10}','6e51cd5987393a29');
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
INSERT INTO "troubles" VALUES(11,2537264218626529524,0,'conformance','f05de1efbe7cca16','conformance','failed',1798379411829,0,'{"error": "failed", "message": "", "place": "", "source": "", "through": []}');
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
INSERT INTO "versions" VALUES('conformance','queue-248053a44969','conformance','0',1798379411675);
INSERT INTO "versions" VALUES('dumped','q','conformance','0',1798379412017);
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
INSERT INTO "sqlite_sequence" VALUES('outbox',35);
INSERT INTO "sqlite_sequence" VALUES('reports',1);
INSERT INTO "sqlite_sequence" VALUES('approvals',1);
COMMIT;
PRAGMA user_version = 22;
