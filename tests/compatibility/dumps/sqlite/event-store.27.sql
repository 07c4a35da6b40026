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
INSERT INTO "approvals" VALUES(1,21,'conformance','dump-171bc7a88c51',4397072303753073260,4397072303753073260,'conformance','refund','null','{}','[]',NULL,'open',1798520796888,NULL,NULL,NULL,NULL,NULL);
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
INSERT INTO "audits" VALUES(1,1,5617793877131259972,1,1,'d1d3733cce933bd176292cf55660a150826bd2b4f73d655d3512b9f117fd2f1a','{"port_version":15,"fold":{"last_seq":1},"digest":"d1d3733cce933bd176292cf55660a150826bd2b4f73d655d3512b9f117fd2f1a","size":116,"workflow":"conformance"}',NULL,NULL,NULL);
INSERT INTO "audits" VALUES(2,1,1574990492884766154,1,1,'167df98b46e1bda3f80a19a9c7ebf6412f53dbb99aa4fbeb538e8349d8f40a82','{"port_version":15,"fold":{"last_seq":1},"digest":"167df98b46e1bda3f80a19a9c7ebf6412f53dbb99aa4fbeb538e8349d8f40a82","size":100,"workflow":"conformance"}',NULL,NULL,NULL);
INSERT INTO "audits" VALUES(22,1,8334997427783844140,1,2,'29d3675c8ec26f4fedd4a048e223dc8b0a86c9c5f45707aecf39c79fc00d4c9d','{"port_version":15,"fold":{"status":"parked","last_seq":2,"park_seq":2,"greatest_fence":"4294967297"},"digest":"29d3675c8ec26f4fedd4a048e223dc8b0a86c9c5f45707aecf39c79fc00d4c9d","size":215,"has_begun":true,"workflow":"conformance"}','[{"id":"timer","timer":{"wake_at":1798520796885,"delay_ms":null}}]',NULL,NULL);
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
INSERT INTO "budget_waits" VALUES('conformance','050a31a1d584784c7f593167e72013f5',8339293706603398928,0,2,5.0,1798520796961);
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
INSERT INTO "budgets" VALUES('conformance','050a31a1d584784c7f593167e72013f5','budget-ae7461fbc33b','acme','usd',NULL,'10',NULL,'7.5',2.5,0,NULL,NULL);
CREATE TABLE clock (only INTEGER PRIMARY KEY CHECK (only = 1), seen_at INTEGER NOT NULL);
INSERT INTO "clock" VALUES(1,1798520797090);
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
INSERT INTO "edges" VALUES(1,5,9114376173370790898,'done','conformance','dump-e3edcc7d5b62~cpnp7hct2vfeai3y4xeeo7eqxds',9104133909363181678,'completed','{"paid":3}','cancel','chain',0,NULL,'conformance@0','74234e98afe7498fb5daf1f36ac2d78acc339464f950703b8c019892f982b90b',0,0,NULL,0);
INSERT INTO "edges" VALUES(2,5,9114376173370790898,'open','conformance','dump-e3edcc7d5b62~csst7ytzuas5fd4em6av6cqcijz',3957779755859250148,'open',NULL,'cancel','chain',0,NULL,'conformance@0','74234e98afe7498fb5daf1f36ac2d78acc339464f950703b8c019892f982b90b',0,0,NULL,0);
INSERT INTO "edges" VALUES(3,19,7448945594893404547,'kept','conformance','dump-0c3403fcad49~cbv6oijrrzok4fyqttwteor4z3m',8931787400707640287,'open',NULL,'cancel','chain',0,NULL,'conformance@0','74234e98afe7498fb5daf1f36ac2d78acc339464f950703b8c019892f982b90b',0,0,NULL,0);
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
INSERT INTO "events" VALUES(1,1,'EXECUTION_STARTED','{"workflow":"conformance","code_version":"0","queue":"queue-65503fcc6b9d","input":null,"parent":null,"cancel":false}',NULL,0,1,NULL,NULL,'key-45bbacb6627d','94a75bf0013b2e32508cf6f09b086e343dc7e370ce51ec99dd5074e3f9c38760',NULL,1798520796284,NULL);
INSERT INTO "events" VALUES(2,1,'EXECUTION_STARTED','{"workflow":"conformance","code_version":"0","queue":null,"input":null,"parent":null,"cancel":false}',NULL,0,1,NULL,NULL,'key-b9be975cf3e2','a807008100109d66a2ff00480cdab6afe06154e3965b8fed5c63a0a25400436c',NULL,1798520796294,NULL);
INSERT INTO "events" VALUES(3,1,'EXECUTION_STARTED','{"workflow":"conformance","code_version":"0","queue":"queue-ce268e03363b","input":null,"parent":null,"cancel":false}',NULL,0,1,NULL,NULL,'key-8c6c2ed8ee41','d2b3bc0c5eef2321aeb147c6c5bb1db0b464c99d99653dd7bb9186838d146ead',NULL,1798520796308,NULL);
INSERT INTO "events" VALUES(4,1,'EXECUTION_STARTED','{"workflow":"conformance","code_version":"0","queue":"queue-ce268e03363b","input":null,"parent":null,"cancel":false}',NULL,0,1,NULL,NULL,'key-b90887e10bb4','dc6db91aefce2faae789a9c44f87587efda1b77e11b485dcd491e0e64c6c77b2',NULL,1798520796347,NULL);
INSERT INTO "events" VALUES(5,1,'EXECUTION_STARTED','{"workflow":"conformance","code_version":"0","queue":"queue-65503fcc6b9d","input":null,"parent":null,"cancel":false}',NULL,0,1,NULL,NULL,'key-825cee9a72aa','8b61166030f7af51253cfc620db30064c028c0d2da50bbf03152f188e18e4507',NULL,1798520796357,NULL);
INSERT INTO "events" VALUES(5,2,'loaded','{"loom.value":"8dd8c429f56aeaccae1c540f78a366e07f80c0a73bb128291b6bca3ba349abc9","bytes":7}',NULL,4294967297,0,NULL,NULL,'key-34985469e521','a495f1c4ac28df42d4b10bbab5e4574651446c55c23b62442235b094471e74f8',NULL,1798520796397,NULL);
INSERT INTO "events" VALUES(5,3,'CHILD_STARTED','{"key":"done","child":{"namespace":"conformance","execution_id":"dump-e3edcc7d5b62~cpnp7hct2vfeai3y4xeeo7eqxds","incarnation":"9104133909363181678"},"workflow":"conformance","attached":false}',NULL,4294967297,1,NULL,NULL,'key-884b3315ec91','18109a6b65ae7c44f9d315095a476ded74cd4157521b2609f462f66107780ea3',NULL,1798520796412,NULL);
INSERT INTO "events" VALUES(5,4,'CHILD_STARTED','{"key":"open","child":{"namespace":"conformance","execution_id":"dump-e3edcc7d5b62~csst7ytzuas5fd4em6av6cqcijz","incarnation":"3957779755859250148"},"workflow":"conformance","attached":false}',NULL,4294967297,1,NULL,NULL,'key-c583f11abaa8','0cac168cc9c02cf603db5ae852d80dde5ea158d459545d08d402d0f842f6e3f4',NULL,1798520796428,NULL);
INSERT INTO "events" VALUES(5,5,'EXECUTION_SUSPENDED','{"waits":[{"id":"open","child":{"key":"open"}},{"id":"mail","message":{"name":"mail","key":"k"}}],"seen_cancel_seq":null}',NULL,4294967297,1,NULL,NULL,'key-70b60b4cccce','9fa922f4bd43d7bc7053775eca97fe19a5bc486d6b8ef06075bcb57776c6302a',NULL,1798520796475,NULL);
INSERT INTO "events" VALUES(6,1,'EXECUTION_STARTED','{"workflow":"conformance","code_version":"0","queue":"queue-65503fcc6b9d","input":null,"parent":{"namespace":"conformance","execution_id":"dump-e3edcc7d5b62","incarnation":"9114376173370790898","key":"done"},"cancel":false}',NULL,0,1,NULL,NULL,NULL,NULL,NULL,1798520796412,NULL);
INSERT INTO "events" VALUES(6,2,'EXECUTION_COMPLETED','{"paid":3}',NULL,4294967297,1,NULL,NULL,'key-e62a33a57551','4a2508bad1f19bf720198aa541a0df627e85a34f03ab0df241a2ff108fc06382',NULL,1798520796462,NULL);
INSERT INTO "events" VALUES(7,1,'EXECUTION_STARTED','{"workflow":"conformance","code_version":"0","queue":"queue-65503fcc6b9d","input":null,"parent":{"namespace":"conformance","execution_id":"dump-e3edcc7d5b62","incarnation":"9114376173370790898","key":"open"},"cancel":false}',NULL,0,1,NULL,NULL,NULL,NULL,NULL,1798520796428,NULL);
INSERT INTO "events" VALUES(8,1,'EXECUTION_STARTED','{"workflow":"conformance","code_version":"0","queue":"queue-65503fcc6b9d","input":null,"parent":null,"cancel":false}',NULL,0,1,NULL,NULL,'key-7a5b5f6f59f0','ede8c6241f25b5d229ef19d95fcb448de5615b72ceaccafd26ec895a3baa1648',NULL,1798520796489,NULL);
INSERT INTO "events" VALUES(8,2,'EXECUTION_SUSPENDED','{"waits":[{"id":"mail","message":{"name":"mail","key":null}}],"seen_cancel_seq":null}',NULL,4294967297,1,NULL,NULL,'key-41d448a14610','b877a0146b2c37b13470899d1e9fbe07fde807f605517be4fc322770f3a4e7e8',NULL,1798520796515,NULL);
INSERT INTO "events" VALUES(8,3,'MESSAGE_CONSUMED','{"message_id":"message-231af7ca64f4","name":"mail","key":null,"payload":{"text":"é\\u0000"},"wait":"mail"}',NULL,4294967298,1,NULL,NULL,NULL,NULL,NULL,1798520796543,NULL);
INSERT INTO "events" VALUES(8,4,'EXECUTION_RESUMED','{"wait":"mail","keys":null,"by":"send"}',NULL,4294967298,1,NULL,2,NULL,NULL,NULL,1798520796543,NULL);
INSERT INTO "events" VALUES(9,1,'EXECUTION_STARTED','{"workflow":"conformance","code_version":"0","queue":"queue-65503fcc6b9d","input":null,"parent":null,"cancel":false}',NULL,0,1,NULL,NULL,'key-5a4697b42d4e','1be145c82c2bf0f0e3832ddc31aac03878707a164cc7123609687d8c354ba1ea',NULL,1798520796560,NULL);
INSERT INTO "events" VALUES(9,2,'EXECUTION_SUSPENDED','{"waits":[{"id":"timer","timer":{"wake_at":1798524396586,"delay_ms":null}}],"seen_cancel_seq":null}',NULL,4294967297,1,NULL,NULL,'key-42e51eeeed7c','0ed717cad12bede1503c46ead8999cfd75c08d16c68dd9bad5f2ea0fb7530dba',NULL,1798520796586,NULL);
INSERT INTO "events" VALUES(9,3,'EXECUTION_CANCEL_REQUESTED','{"by":"request","reason":null}',NULL,4294967297,1,NULL,NULL,NULL,NULL,NULL,1798520796604,NULL);
INSERT INTO "events" VALUES(9,4,'EXECUTION_RESUMED','{"wait":null,"keys":null,"by":"cancel"}',NULL,4294967298,1,NULL,2,NULL,NULL,NULL,1798520796604,NULL);
INSERT INTO "events" VALUES(10,1,'EXECUTION_STARTED','{"workflow":"conformance","code_version":"0","queue":"queue-65503fcc6b9d","input":null,"parent":null,"cancel":false}',NULL,0,1,NULL,NULL,'key-4c53b99774f6','a46a470868eef8326082741f8b7ad2045235db5765d765b56b3c54844715a409',NULL,1798520796620,NULL);
INSERT INTO "events" VALUES(10,2,'EXECUTION_COMPLETED','null',NULL,4294967297,1,NULL,NULL,'key-ccd69e619440','d6ebff9381a4c344ae0ae0eb2f234a1b07fd1881a4e99c406176f8b9ac600e18',NULL,1798520796642,NULL);
INSERT INTO "events" VALUES(11,1,'EXECUTION_STARTED','{"workflow":"conformance","code_version":"0","queue":"queue-65503fcc6b9d","input":null,"parent":null,"cancel":false}',NULL,0,1,NULL,NULL,'key-9a73ac5dcdc3','d6612fec11ebceb52f5c34dea285d4fa4d6a2b318614a35e8c13ea1009eb7de0',NULL,1798520796645,NULL);
INSERT INTO "events" VALUES(11,2,'EXECUTION_FAILED','null',NULL,4294967297,1,NULL,NULL,'key-ad3a6b3d1365','dbcda57819a28be37ab4f43c2376829d02c69bdd34a56c23844be9f29d1a775b',NULL,1798520796665,NULL);
INSERT INTO "events" VALUES(12,1,'EXECUTION_STARTED','{"workflow":"conformance","code_version":"0","queue":"queue-65503fcc6b9d","input":null,"parent":null,"cancel":false}',NULL,0,1,NULL,NULL,'key-9e5236380e88','43bb8fe0c9d5a5e1b5f25275aecd0116d924822a12d326dadf26505ff7e6c2bf',NULL,1798520796668,NULL);
INSERT INTO "events" VALUES(12,2,'EXECUTION_CANCEL_REQUESTED','{"by":"request","reason":null}',NULL,4294967297,1,NULL,NULL,NULL,NULL,NULL,1798520796686,NULL);
INSERT INTO "events" VALUES(12,3,'EXECUTION_CANCELLED','{"by":"request","reason":null,"detail":null}',NULL,4294967297,1,NULL,NULL,'key-a0859507ab37','66466423d13bef50213b6a970614aee7c465bc9de96549435b8f639e2b24ef66',NULL,1798520796688,NULL);
INSERT INTO "events" VALUES(13,1,'EXECUTION_STARTED','{"workflow":"conformance","code_version":"0","queue":"queue-65503fcc6b9d","input":null,"parent":null,"cancel":false}',NULL,0,1,NULL,NULL,'key-830b663edf6e','22d3bb0e7a967bb0bfd2f07bef2c0513f14906d4939d34c09e69d1f8423d3f21',NULL,1798520796711,NULL);
INSERT INTO "events" VALUES(13,2,'EXECUTION_COMPLETED','null',NULL,4294967297,1,NULL,NULL,'key-14f8f021e4a0','01bafa4fa6a63064dcf5665354546d2c82f501f2aae3fe59e184925ce56c073a',NULL,1798520796722,NULL);
INSERT INTO "events" VALUES(15,1,'EXECUTION_STARTED','{"workflow":"conformance","code_version":"0","queue":"serial","input":null,"parent":null,"cancel":false}',NULL,0,1,NULL,NULL,'first','ee372e06c32c0af7a66b5aa436711fc1c8eb383035e553a7a907f32c37ffe062',NULL,1798520796772,NULL);
INSERT INTO "events" VALUES(15,2,'EXECUTION_CANCELLED','{"by":"request","reason":"a later start has replaced it","detail":null}',NULL,0,1,NULL,NULL,NULL,NULL,NULL,1798520796775,NULL);
INSERT INTO "events" VALUES(16,1,'EXECUTION_STARTED','{"workflow":"conformance","code_version":"0","queue":"serial","input":null,"parent":null,"cancel":false}',NULL,0,1,NULL,NULL,'replacement','ee372e06c32c0af7a66b5aa436711fc1c8eb383035e553a7a907f32c37ffe062',NULL,1798520796775,NULL);
INSERT INTO "events" VALUES(17,1,'EXECUTION_STARTED','{"workflow":"conformance","code_version":"0","queue":"queue-65503fcc6b9d","input":null,"parent":null,"cancel":false}',NULL,0,1,NULL,NULL,'key-8b8956046ae0','d129c2d015a5de8cf4861198a9ce580429311c50806bd451708c7b18b4d8d752',NULL,1798520796784,NULL);
INSERT INTO "events" VALUES(17,2,'CHILD_STARTED','{"key":"kept","child":{"namespace":"conformance","execution_id":"dump-0c3403fcad49~cbv6oijrrzok4fyqttwteor4z3m","incarnation":"8931787400707640287"},"workflow":"conformance","attached":false}',NULL,4294967297,1,NULL,NULL,'key-4e0b150c083d','dd22a62304d45e2ed09dcafae0f3fb433fe694c6e64fac92867d04f0aea9c284',NULL,1798520796792,NULL);
INSERT INTO "events" VALUES(17,3,'EXECUTION_CONTINUED','{"next":{"namespace":"conformance","execution_id":"dump-0c3403fcad49","incarnation":"7448945594893404547"}}',NULL,4294967297,1,NULL,NULL,'key-8c5aef468ca0','83d63570a02ac3df0e70ceadb4c692e0ae1d85b45f4f1b3c402acd4f3e01df42',NULL,1798520796802,NULL);
INSERT INTO "events" VALUES(18,1,'EXECUTION_STARTED','{"workflow":"conformance","code_version":"0","queue":"queue-65503fcc6b9d","input":null,"parent":{"namespace":"conformance","execution_id":"dump-0c3403fcad49","incarnation":"7585447336646509726","key":"kept"},"cancel":false}',NULL,0,1,NULL,NULL,NULL,NULL,NULL,1798520796792,NULL);
INSERT INTO "events" VALUES(19,1,'EXECUTION_STARTED','{"workflow":"conformance","code_version":"0","queue":"queue-65503fcc6b9d","input":null,"parent":null,"cancel":false}',NULL,4294967297,1,NULL,NULL,'start of the chain key-8b8956046ae0',NULL,NULL,1798520796802,NULL);
INSERT INTO "events" VALUES(20,1,'EXECUTION_STARTED','{"workflow":"conformance","code_version":"0","queue":"queue-65503fcc6b9d","input":null,"parent":null,"cancel":false}',NULL,0,1,NULL,NULL,'key-0dd24080d016','c3dda7d684b7f5c46ef7e1594482ed953c5c1e18282face87faa29706367ec3b',NULL,1798520796811,NULL);
INSERT INTO "events" VALUES(21,1,'EXECUTION_STARTED','{"workflow":"conformance","code_version":"0","queue":"queue-65503fcc6b9d","input":null,"parent":null,"cancel":false}',NULL,0,1,NULL,NULL,'key-a397a906b97d','66c298f491b83f74eeda081abebdea05e3f94d41e99a8e94412ccd19d6471850',NULL,1798520796862,NULL);
INSERT INTO "events" VALUES(21,2,'EXECUTION_APPROVAL_REQUESTED','{"key":"refund"}',NULL,4294967297,1,NULL,NULL,'key-fbd806071cea','832fc1b14dd6235107e3e736ececb1677c767015699e1b75e2ce7e910459650b',NULL,1798520796888,NULL);
INSERT INTO "events" VALUES(22,1,'EXECUTION_STARTED','{"workflow":"conformance","code_version":"0","queue":"queue-65503fcc6b9d","input":null,"parent":null,"cancel":false}',NULL,0,1,NULL,NULL,'key-43afbc14f2fa','c7f12a4e9cff4e4e84fc26d07444847a3c676e114192e09fd85427fb3629e485',NULL,1798520796868,NULL);
INSERT INTO "events" VALUES(22,2,'EXECUTION_SUSPENDED','{"waits":[{"id":"timer","timer":{"wake_at":1798520796885,"delay_ms":null}}],"seen_cancel_seq":null}',NULL,4294967297,1,NULL,NULL,'key-fbfcc579223d','7683f233f936830000eb62dea8a289d086bf9ff1f3f725455e1d555ced023d0f',NULL,1798520796885,NULL);
INSERT INTO "events" VALUES(23,1,'EXECUTION_STARTED','{"workflow":"conformance","code_version":"0","queue":"queue-65503fcc6b9d","input":null,"parent":null,"cancel":false}',NULL,0,1,NULL,NULL,'key-19a15de6b4d7','1dece9b4f885ee6100b96d528dd6bedae9617a78960379b2fbd47e3ac7f7458d',NULL,1798520796899,NULL);
INSERT INTO "events" VALUES(23,2,'EXECUTION_SUSPENDED','{"waits":[{"id":"~budget 050a31a1d584784c7f593167e72013f5 5 wait","timer":{"wake_at":null,"delay_ms":null}}],"seen_cancel_seq":null}',NULL,4294967297,1,NULL,NULL,'key-2c57b582d467','48df96471fa163720a265de8482ea0d541e9d7ab989ac78f48a2b5cfa6e3c3fa',NULL,1798520796961,NULL);
INSERT INTO "events" VALUES(24,1,'EXECUTION_STARTED','{"workflow":"conformance","code_version":"0","queue":"q","input":null,"parent":null,"cancel":false,"schedule":{"name":"nightly","time":1798520796000,"offset_s":3600,"zone":"Europe/Berlin","rules":"VFppZjIAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAQAAAAEAAAAAAAAAVFppZjIAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAA8AAAABAAAABL/////b6Jh+P////+bDBdg/////5vV2vD/////nNmukP////+dpLWQ/////565kJD/////n4SXkP/////ICXGQ/////8znSxD/////zakXkP/////OokMQ/////8+SNBD/////0IIlEP/////RchYQ/////9G2lgD/////0li+gP/////SoU8Q/////9NjG5D/////1EsjkP/////VOdEg/////9Vn55D/////1ahzAP/////WKbQQ/////9csGhD/////2AmWEP/////ZAsGQ/////9npeBAAAAAAE01EEAAAAAAUM/qQAAAAABUj65AAAAAAFhPckAAAAAAXA82QAAAAABfzvpAAAAAAGOOvkAAAAAAZ06CQAAAAABrDkZAAAAAAG7y9EAAAAAAcrK4QAAAAAB2cnxAAAAAAHoyQEAAAAAAffIEQAAAAACBschAAAAAAIVxjEAAAAAAiTFQQAAAAACM8RRAAAAAAJCw2EAAAAAAlHCcQAAAAACYMGBAAAAAAJwVDkAAAAAAn9TSQAAAAACjlJZAAAAAAKdUWkAAAAAAqxQeQAAAAACu0+JAAAAAALKTpkAAAAAAtlNqQAAAAAC6Ey5AAAAAAL3S8kAAAAAAwZK2QAAAAADFd2RACAQIBAgECAQIBAgECAQMBAgECAQMBAgECAQIBAgECAQIBAgECAQIBAgECAQIBAgECAQIBAgECAQIBAgEAAAyIAAAAABwgAQQAAA4QAAkAACowAQ1MTVQAQ0VTVABDRVQAQ0VNVAAKQ0VULTFDRVNULE0zLjUuMCxNMTAuNS4wLzMK"}}',NULL,0,1,NULL,NULL,NULL,NULL,NULL,1798520796980,NULL);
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
INSERT INTO "firings" VALUES(4979201025792621862,1,1798520796000,NULL,1798520796980,'run','started','nightly~run-dc92cc108ce9',NULL);
CREATE TABLE grants (
    head  INTEGER NOT NULL,
    token INTEGER NOT NULL,
    rule  TEXT    NOT NULL,
    owner TEXT,
    at    INTEGER NOT NULL,
    PRIMARY KEY (head, token)
) STRICT, WITHOUT ROWID;
INSERT INTO "grants" VALUES(5,4294967297,'claim','owner-3d4e31f72fef',1798520796372);
INSERT INTO "grants" VALUES(6,4294967297,'claim','owner-859b6abfffb1',1798520796458);
INSERT INTO "grants" VALUES(8,4294967297,'claim','owner-b4b71cc81653',1798520796508);
INSERT INTO "grants" VALUES(9,4294967297,'claim','owner-d848e857b40f',1798520796581);
INSERT INTO "grants" VALUES(10,4294967297,'claim','owner-9f421b48bee9',1798520796629);
INSERT INTO "grants" VALUES(11,4294967297,'claim','owner-fc330a3a6b1c',1798520796655);
INSERT INTO "grants" VALUES(12,4294967297,'claim','owner-5f200bf08166',1798520796681);
INSERT INTO "grants" VALUES(13,4294967297,'claim','owner-bc242a872ebc',1798520796715);
INSERT INTO "grants" VALUES(17,4294967297,'claim','owner-9ed60c408008',1798520796790);
INSERT INTO "grants" VALUES(20,4294967297,'claim','owner-b887d234e703',1798520796813);
INSERT INTO "grants" VALUES(20,4294967298,'claim','owner-df97c1972c8a',1798520796828);
INSERT INTO "grants" VALUES(21,4294967297,'claim','owner-bc663becab97',1798520796866);
INSERT INTO "grants" VALUES(22,4294967297,'claim','owner-ec775bf4f515',1798520796881);
INSERT INTO "grants" VALUES(23,4294967297,'claim','owner-258447f06a95',1798520796910);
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
INSERT INTO "heads" VALUES(1,'conformance','dump-218686969a8e',5617793877131259972,5617793877131259972,1,0,0,NULL,NULL,NULL,'pending',1,NULL,NULL,NULL,NULL,0,'conformance','0','queue-65503fcc6b9d',NULL,NULL,NULL,NULL,NULL,5617793877131259972,NULL,NULL,NULL,0,NULL,116,1798520796284,1798520796284,NULL,NULL,NULL,NULL,8,NULL,0,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL);
INSERT INTO "heads" VALUES(2,'conformance','dump-050159c99c09',1574990492884766154,1574990492884766154,1,1,0,NULL,NULL,NULL,'pending',1,NULL,NULL,NULL,NULL,0,'conformance','0',NULL,NULL,1798524396294,NULL,NULL,NULL,1574990492884766154,NULL,NULL,NULL,0,NULL,100,1798520796294,1798520796294,NULL,NULL,NULL,NULL,8,NULL,0,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL);
INSERT INTO "heads" VALUES(3,'conformance','lanes-7fc2b5099987',8004788440827830689,8004788440827830689,1,0,0,NULL,NULL,NULL,'pending',1,NULL,NULL,NULL,NULL,0,'conformance','0','queue-ce268e03363b',NULL,NULL,NULL,NULL,NULL,8004788440827830689,NULL,NULL,NULL,0,NULL,116,1798520796308,1798520796308,NULL,NULL,NULL,NULL,8,NULL,0,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,'acme',1,NULL,NULL,NULL,NULL,NULL,NULL);
INSERT INTO "heads" VALUES(4,'conformance','lanes-4070d977ec60',423772684338742857,423772684338742857,1,0,0,NULL,NULL,NULL,'pending',1,NULL,NULL,NULL,NULL,0,'conformance','0','queue-ce268e03363b',NULL,NULL,NULL,NULL,NULL,423772684338742857,NULL,NULL,NULL,0,NULL,116,1798520796347,1798520796347,NULL,NULL,NULL,NULL,8,NULL,0,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,'globex',NULL,NULL,NULL,NULL,NULL,NULL,NULL);
INSERT INTO "heads" VALUES(5,'conformance','dump-e3edcc7d5b62',9114376173370790898,9114376173370790898,1,0,4294967297,'714cd70b919ecdb41aab15873bf229e15b6c01a7035af28b4bec94176bd3f964',NULL,1798520856372,'parked',5,NULL,5,'[{"id":"open","child":{"key":"open"}},{"id":"mail","message":{"name":"mail","key":"k"}}]',NULL,0,'conformance','0','queue-65503fcc6b9d',NULL,NULL,NULL,NULL,NULL,9114376173370790898,NULL,NULL,NULL,0,NULL,710,1798520796357,1798520796475,NULL,NULL,NULL,NULL,8,NULL,0,NULL,NULL,60000,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL);
INSERT INTO "heads" VALUES(6,'conformance','dump-e3edcc7d5b62~cpnp7hct2vfeai3y4xeeo7eqxds',9104133909363181678,9104133909363181678,1,0,4294967297,NULL,NULL,NULL,'completed',2,NULL,NULL,NULL,NULL,0,'conformance','0','queue-65503fcc6b9d',NULL,NULL,5,9114376173370790898,'done',9114376173370790898,NULL,NULL,NULL,0,NULL,233,1798520796412,1798520796462,1798520796462,'completed','fa6e5718bd5d9417beaa3c279f83459c1c26d04df67ecbcdd5a0083389af72ab',NULL,8,NULL,0,NULL,NULL,60000,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL);
INSERT INTO "heads" VALUES(7,'conformance','dump-e3edcc7d5b62~csst7ytzuas5fd4em6av6cqcijz',3957779755859250148,3957779755859250148,1,0,0,NULL,NULL,NULL,'pending',1,NULL,NULL,NULL,NULL,0,'conformance','0','queue-65503fcc6b9d',NULL,NULL,5,9114376173370790898,'open',9114376173370790898,NULL,NULL,NULL,0,NULL,223,1798520796428,1798520796428,NULL,NULL,NULL,NULL,8,NULL,0,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL);
INSERT INTO "heads" VALUES(8,'conformance','dump-7e28b111475b',9003894331452889678,9003894331452889678,1,0,4294967298,NULL,NULL,NULL,'running',4,NULL,NULL,NULL,NULL,0,'conformance','0','queue-65503fcc6b9d',NULL,NULL,NULL,NULL,NULL,9003894331452889678,NULL,NULL,NULL,0,NULL,347,1798520796489,1798520796543,NULL,NULL,NULL,NULL,8,NULL,0,NULL,NULL,60000,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL);
INSERT INTO "heads" VALUES(9,'conformance','dump-331ecce2b5d6',9135513516395737956,9135513516395737956,1,0,4294967298,NULL,NULL,NULL,'running',4,NULL,NULL,NULL,NULL,0,'conformance','0','queue-65503fcc6b9d',NULL,NULL,NULL,NULL,NULL,9135513516395737956,1798520796604,3,1798521396604,0,NULL,284,1798520796560,1798520796604,NULL,NULL,NULL,NULL,8,NULL,0,NULL,NULL,60000,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL);
INSERT INTO "heads" VALUES(10,'conformance','dump-898ad6ff43ba',3539073170057360799,3539073170057360799,1,0,4294967297,NULL,NULL,NULL,'completed',2,NULL,NULL,NULL,NULL,0,'conformance','0','queue-65503fcc6b9d',NULL,NULL,NULL,NULL,NULL,3539073170057360799,NULL,NULL,NULL,0,NULL,120,1798520796620,1798520796642,1798520796642,'completed','74234e98afe7498fb5daf1f36ac2d78acc339464f950703b8c019892f982b90b',NULL,8,NULL,0,NULL,NULL,60000,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL);
INSERT INTO "heads" VALUES(11,'conformance','dump-d11d3a354950',1394969648628530721,1394969648628530721,1,0,4294967297,NULL,NULL,NULL,'failed',2,NULL,NULL,NULL,NULL,0,'conformance','0','queue-65503fcc6b9d',NULL,NULL,NULL,NULL,NULL,1394969648628530721,NULL,NULL,NULL,0,NULL,120,1798520796645,1798520796665,1798520796665,'failed','74234e98afe7498fb5daf1f36ac2d78acc339464f950703b8c019892f982b90b',NULL,8,NULL,0,NULL,NULL,60000,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL);
INSERT INTO "heads" VALUES(12,'conformance','dump-0aac82d6620c',5989183291822187093,5989183291822187093,1,0,4294967297,NULL,NULL,NULL,'cancelled',3,NULL,NULL,NULL,NULL,0,'conformance','0','queue-65503fcc6b9d',NULL,NULL,NULL,NULL,NULL,5989183291822187093,1798520796686,2,NULL,0,NULL,190,1798520796668,1798520796688,1798520796688,'cancelled','a723364d1fcd892c771c8d912aed4007e60b5995ed3239220993916027c3b112',NULL,8,NULL,0,NULL,NULL,60000,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL);
INSERT INTO "heads" VALUES(13,'conformance','dump-b394a8719cd0',4695302647397657792,4695302647397657792,1,0,4294967297,NULL,NULL,NULL,'completed',2,NULL,NULL,NULL,NULL,0,'conformance','0','queue-65503fcc6b9d',NULL,NULL,NULL,NULL,NULL,4695302647397657792,NULL,NULL,NULL,0,NULL,120,1798520796711,1798520796722,1798520796722,'completed','74234e98afe7498fb5daf1f36ac2d78acc339464f950703b8c019892f982b90b',NULL,8,NULL,0,NULL,NULL,60000,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL);
INSERT INTO "heads" VALUES(14,'conformance','dump-89931dff764e',1139590853752625253,1139590853752625253,1,0,4294967297,NULL,NULL,NULL,'deleted',2,NULL,NULL,NULL,NULL,0,'conformance','0','queue-65503fcc6b9d',NULL,NULL,NULL,NULL,NULL,1139590853752625253,NULL,NULL,NULL,0,NULL,0,1798520796732,1798520796763,1798520796757,'completed','74234e98afe7498fb5daf1f36ac2d78acc339464f950703b8c019892f982b90b',NULL,8,NULL,0,NULL,NULL,60000,NULL,NULL,NULL,NULL,'a request of a client',NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL);
INSERT INTO "heads" VALUES(15,'conformance','serial~959269256465344033',959269256465344033,959269256465344033,1,0,0,NULL,NULL,NULL,'cancelled',2,NULL,NULL,NULL,NULL,0,'conformance','0','serial',NULL,NULL,NULL,NULL,NULL,959269256465344033,NULL,NULL,NULL,0,NULL,175,1798520796772,1798520796775,1798520796775,'cancelled','4cfd92ec61b574b658c6e2b96f6b26bb57a57ff7a9a94a1d853e54d15e06f8d9',NULL,8,NULL,0,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,8203957668154067459,'',NULL,NULL,NULL);
INSERT INTO "heads" VALUES(16,'conformance','serial',8203957668154067459,8203957668154067459,1,0,0,NULL,NULL,NULL,'pending',1,NULL,NULL,NULL,NULL,0,'conformance','0','serial',NULL,NULL,NULL,NULL,NULL,8203957668154067459,NULL,NULL,NULL,0,NULL,104,1798520796775,1798520796775,NULL,NULL,NULL,NULL,8,NULL,0,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,'',NULL,NULL,NULL);
INSERT INTO "heads" VALUES(17,'conformance','dump-0c3403fcad49~7585447336646509726',7585447336646509726,7585447336646509726,1,0,4294967297,NULL,NULL,NULL,'continued',3,NULL,NULL,NULL,NULL,0,'conformance','0','queue-65503fcc6b9d',NULL,NULL,NULL,NULL,NULL,7585447336646509726,NULL,NULL,NULL,0,NULL,414,1798520796784,1798520796802,1798520796802,'continued','725447de658b79737241dfd92474fa4cd4a420a8cf3e0813d63f3382b50a60f5',NULL,8,NULL,0,NULL,NULL,60000,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL);
INSERT INTO "heads" VALUES(18,'conformance','dump-0c3403fcad49~cbv6oijrrzok4fyqttwteor4z3m',8931787400707640287,8931787400707640287,1,0,0,NULL,NULL,NULL,'pending',1,NULL,NULL,NULL,NULL,0,'conformance','0','queue-65503fcc6b9d',NULL,NULL,17,7585447336646509726,'kept',7585447336646509726,NULL,NULL,NULL,0,NULL,223,1798520796792,1798520796792,NULL,NULL,NULL,NULL,8,NULL,0,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL);
INSERT INTO "heads" VALUES(19,'conformance','dump-0c3403fcad49',7448945594893404547,7585447336646509726,2,0,4294967297,NULL,NULL,NULL,'pending',1,NULL,NULL,NULL,NULL,0,'conformance','0','queue-65503fcc6b9d',NULL,NULL,NULL,NULL,NULL,7585447336646509726,NULL,NULL,NULL,0,NULL,116,1798520796802,1798520796802,NULL,NULL,NULL,NULL,8,NULL,0,NULL,NULL,60000,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL);
INSERT INTO "heads" VALUES(20,'conformance','dump-34134d0a4b70',8880874585311702109,8880874585311702109,1,0,4294967298,'184da1f779aba39621f594f25f617b1b409d4a206e2cb0b96095e7acf4d0bd75','owner-df97c1972c8a',1798520856828,'running',1,NULL,NULL,NULL,NULL,0,'conformance','0','queue-65503fcc6b9d',NULL,NULL,NULL,NULL,NULL,8880874585311702109,NULL,NULL,NULL,1,NULL,116,1798520796811,1798520796813,NULL,NULL,NULL,NULL,8,NULL,0,NULL,NULL,60000,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL);
INSERT INTO "heads" VALUES(21,'conformance','dump-171bc7a88c51',4397072303753073260,4397072303753073260,1,0,4294967297,'45318e405c79a6e478b05b3f2d353ebae7580ca5949958bd5ceecfb78092c0c7','owner-bc663becab97',1798520856866,'running',2,NULL,NULL,NULL,NULL,0,'conformance','0','queue-65503fcc6b9d',NULL,NULL,NULL,NULL,NULL,4397072303753073260,NULL,NULL,NULL,0,NULL,132,1798520796862,1798520796866,NULL,NULL,NULL,NULL,8,NULL,0,NULL,NULL,60000,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL);
INSERT INTO "heads" VALUES(22,'conformance','dump-458ad7cdf644',8334997427783844140,8334997427783844140,1,0,4294967297,NULL,NULL,NULL,'parked',2,NULL,2,'[{"id":"timer","timer":{"wake_at":1798520796885,"delay_ms":null}}]',1798520796885,0,'conformance','0','queue-65503fcc6b9d',NULL,NULL,NULL,NULL,NULL,8334997427783844140,NULL,NULL,NULL,0,NULL,215,1798520796868,1798520796885,NULL,NULL,NULL,NULL,8,NULL,0,NULL,NULL,60000,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL);
INSERT INTO "heads" VALUES(23,'conformance','dump-993fff7c8bf6',8339293706603398928,8339293706603398928,1,0,4294967297,'0a614f1ab6634fd0deecb2dd3c7adf05cca9ef0f89e0bfeac03b1a1c60393687',NULL,1798520856910,'parked',2,NULL,2,'[{"id":"~budget 050a31a1d584784c7f593167e72013f5 5 wait","timer":{"wake_at":null,"delay_ms":null}}]',NULL,0,'conformance','0','queue-65503fcc6b9d',NULL,NULL,NULL,NULL,NULL,8339293706603398928,NULL,NULL,NULL,0,NULL,248,1798520796899,1798520796961,NULL,NULL,NULL,NULL,8,NULL,0,NULL,NULL,60000,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,'[{"id":"050a31a1d584784c7f593167e72013f5","unit":"usd","amount":"10","name":"budget-ae7461fbc33b","key":"acme","chain":null,"then":"wait"}]',NULL,NULL);
INSERT INTO "heads" VALUES(24,'dumped','nightly~run-dc92cc108ce9',303635685047077663,303635685047077663,1,0,0,NULL,NULL,NULL,'pending',1,NULL,NULL,NULL,NULL,0,'conformance','0','q',NULL,NULL,NULL,NULL,NULL,303635685047077663,NULL,NULL,NULL,0,NULL,1140,1798520796980,1798520796980,NULL,NULL,NULL,NULL,8,NULL,0,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL);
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
INSERT INTO "inbox" VALUES(5,'message-1e9182f2be26',1,'mail','other','{"x":1}',NULL,1798520796486,0,NULL,NULL,'{"x":"Decimal"}',NULL,NULL,NULL,NULL);
INSERT INTO "inbox" VALUES(8,'message-231af7ca64f4',1,'mail',NULL,'{"text":"é\\u0000"}',NULL,1798520796543,1,3,1798520796543,NULL,NULL,NULL,NULL,NULL);
INSERT INTO "inbox" VALUES(19,'message-d86bea6faa00',1,'mail',NULL,'null',NULL,1798520796801,0,NULL,NULL,NULL,NULL,NULL,NULL,NULL);
CREATE TABLE lane_changes (
    id       INTEGER PRIMARY KEY,
    place    TEXT NOT NULL,
    "group"  TEXT NOT NULL,
    priority INTEGER NOT NULL, -- the highest of the executions that it may concern
    freed_at INTEGER -- when a slot became free, or a limit changed
);
INSERT INTO "lane_changes" VALUES(1,'conformance/queue-ce268e03363b','globex',0,NULL);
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
INSERT INTO "lanes" VALUES('conformance/queue-ce268e03363b','acme','8 1 2 conformance@0','conformance@0',8,0,1,1,NULL,1,0);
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
INSERT INTO "leader_leases" VALUES('dumped','somebody',1,1798520798089,NULL,1000);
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
INSERT INTO "limits" VALUES(1,'conformance','queue-ce268e03363b','*',NULL,0,NULL,NULL,NULL,1798520796306);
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
INSERT INTO "nodes" VALUES('timers.old','timers','0.1.0','["redrives"]',1798520797090);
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
INSERT INTO "outbox" VALUES(1,1,'loom.notify-resume.v1','conformance/dump-218686969a8e','{"namespace":"conformance","execution":"dump-218686969a8e","incarnation":"5617793877131259972","queue":"queue-65503fcc6b9d","workflow":"conformance","reason":"started","sequence":1}',NULL,1798520796284,0,NULL);
INSERT INTO "outbox" VALUES(2,3,'loom.notify-resume.v1','conformance/lanes-7fc2b5099987','{"namespace":"conformance","execution":"lanes-7fc2b5099987","incarnation":"8004788440827830689","queue":"queue-ce268e03363b","workflow":"conformance","reason":"started","sequence":1}',NULL,1798520796308,0,NULL);
INSERT INTO "outbox" VALUES(3,4,'loom.notify-resume.v1','conformance/lanes-4070d977ec60','{"namespace":"conformance","execution":"lanes-4070d977ec60","incarnation":"423772684338742857","queue":"queue-ce268e03363b","workflow":"conformance","reason":"started","sequence":1}',NULL,1798520796347,0,NULL);
INSERT INTO "outbox" VALUES(4,5,'loom.notify-resume.v1','conformance/dump-e3edcc7d5b62','{"namespace":"conformance","execution":"dump-e3edcc7d5b62","incarnation":"9114376173370790898","queue":"queue-65503fcc6b9d","workflow":"conformance","reason":"started","sequence":1}',NULL,1798520796357,0,NULL);
INSERT INTO "outbox" VALUES(5,6,'loom.notify-resume.v1','conformance/dump-e3edcc7d5b62~cpnp7hct2vfeai3y4xeeo7eqxds','{"namespace":"conformance","execution":"dump-e3edcc7d5b62~cpnp7hct2vfeai3y4xeeo7eqxds","incarnation":"9104133909363181678","queue":"queue-65503fcc6b9d","workflow":"conformance","reason":"started","sequence":1}',NULL,1798520796412,0,NULL);
INSERT INTO "outbox" VALUES(6,7,'loom.notify-resume.v1','conformance/dump-e3edcc7d5b62~csst7ytzuas5fd4em6av6cqcijz','{"namespace":"conformance","execution":"dump-e3edcc7d5b62~csst7ytzuas5fd4em6av6cqcijz","incarnation":"3957779755859250148","queue":"queue-65503fcc6b9d","workflow":"conformance","reason":"started","sequence":1}',NULL,1798520796428,0,NULL);
INSERT INTO "outbox" VALUES(7,6,'loom.child-done.v1','conformance/dump-e3edcc7d5b62','{"namespace":"conformance","parent":"dump-e3edcc7d5b62","parent_incarnation":"9114376173370790898","child_key":"done","child":"dump-e3edcc7d5b62~cpnp7hct2vfeai3y4xeeo7eqxds","child_incarnation":"9104133909363181678","status":"completed","sequence":2}',NULL,1798520796462,0,NULL);
INSERT INTO "outbox" VALUES(8,5,'loom.execution-parked.v1','conformance/dump-e3edcc7d5b62','{"namespace":"conformance","execution":"dump-e3edcc7d5b62","incarnation":"9114376173370790898","park_seq":5,"wait_kinds":["child","message"]}',NULL,1798520796475,0,NULL);
INSERT INTO "outbox" VALUES(9,8,'loom.notify-resume.v1','conformance/dump-7e28b111475b','{"namespace":"conformance","execution":"dump-7e28b111475b","incarnation":"9003894331452889678","queue":"queue-65503fcc6b9d","workflow":"conformance","reason":"started","sequence":1}',NULL,1798520796489,0,NULL);
INSERT INTO "outbox" VALUES(10,8,'loom.execution-parked.v1','conformance/dump-7e28b111475b','{"namespace":"conformance","execution":"dump-7e28b111475b","incarnation":"9003894331452889678","park_seq":2,"wait_kinds":["message"]}',NULL,1798520796515,0,NULL);
INSERT INTO "outbox" VALUES(11,8,'loom.notify-resume.v1','conformance/dump-7e28b111475b','{"namespace":"conformance","execution":"dump-7e28b111475b","incarnation":"9003894331452889678","queue":"queue-65503fcc6b9d","workflow":"conformance","reason":"send","sequence":4}',NULL,1798520796543,0,NULL);
INSERT INTO "outbox" VALUES(12,9,'loom.notify-resume.v1','conformance/dump-331ecce2b5d6','{"namespace":"conformance","execution":"dump-331ecce2b5d6","incarnation":"9135513516395737956","queue":"queue-65503fcc6b9d","workflow":"conformance","reason":"started","sequence":1}',NULL,1798520796560,0,NULL);
INSERT INTO "outbox" VALUES(13,9,'loom.execution-parked.v1','conformance/dump-331ecce2b5d6','{"namespace":"conformance","execution":"dump-331ecce2b5d6","incarnation":"9135513516395737956","park_seq":2,"wait_kinds":["timer"]}',NULL,1798520796586,0,NULL);
INSERT INTO "outbox" VALUES(14,9,'loom.execution-parked.v1','conformance/dump-331ecce2b5d6','{"namespace":"conformance","execution":"dump-331ecce2b5d6","incarnation":"9135513516395737956","park_seq":2,"wait_kinds":[]}',NULL,1798520796604,0,NULL);
INSERT INTO "outbox" VALUES(15,9,'loom.notify-resume.v1','conformance/dump-331ecce2b5d6','{"namespace":"conformance","execution":"dump-331ecce2b5d6","incarnation":"9135513516395737956","queue":"queue-65503fcc6b9d","workflow":"conformance","reason":"cancel","sequence":4}',NULL,1798520796604,0,NULL);
INSERT INTO "outbox" VALUES(16,10,'loom.notify-resume.v1','conformance/dump-898ad6ff43ba','{"namespace":"conformance","execution":"dump-898ad6ff43ba","incarnation":"3539073170057360799","queue":"queue-65503fcc6b9d","workflow":"conformance","reason":"started","sequence":1}',NULL,1798520796620,0,NULL);
INSERT INTO "outbox" VALUES(17,11,'loom.notify-resume.v1','conformance/dump-d11d3a354950','{"namespace":"conformance","execution":"dump-d11d3a354950","incarnation":"1394969648628530721","queue":"queue-65503fcc6b9d","workflow":"conformance","reason":"started","sequence":1}',NULL,1798520796645,0,NULL);
INSERT INTO "outbox" VALUES(18,12,'loom.notify-resume.v1','conformance/dump-0aac82d6620c','{"namespace":"conformance","execution":"dump-0aac82d6620c","incarnation":"5989183291822187093","queue":"queue-65503fcc6b9d","workflow":"conformance","reason":"started","sequence":1}',NULL,1798520796668,0,NULL);
INSERT INTO "outbox" VALUES(19,12,'loom.notify-resume.v1','conformance/dump-0aac82d6620c','{"namespace":"conformance","execution":"dump-0aac82d6620c","incarnation":"5989183291822187093","queue":null,"workflow":"conformance","reason":"cancel","sequence":2}',NULL,1798520796686,0,NULL);
INSERT INTO "outbox" VALUES(20,13,'loom.notify-resume.v1','conformance/dump-b394a8719cd0','{"namespace":"conformance","execution":"dump-b394a8719cd0","incarnation":"4695302647397657792","queue":"queue-65503fcc6b9d","workflow":"conformance","reason":"started","sequence":1}',NULL,1798520796711,0,NULL);
INSERT INTO "outbox" VALUES(21,14,'loom.notify-resume.v1','conformance/dump-89931dff764e','{"namespace":"conformance","execution":"dump-89931dff764e","incarnation":"1139590853752625253","queue":"queue-65503fcc6b9d","workflow":"conformance","reason":"started","sequence":1}',NULL,1798520796732,0,NULL);
INSERT INTO "outbox" VALUES(22,15,'loom.notify-resume.v1','conformance/serial','{"namespace":"conformance","execution":"serial","incarnation":"959269256465344033","queue":"serial","workflow":"conformance","reason":"started","sequence":1}',NULL,1798520796772,0,NULL);
INSERT INTO "outbox" VALUES(23,16,'loom.notify-resume.v1','conformance/serial','{"namespace":"conformance","execution":"serial","incarnation":"8203957668154067459","queue":"serial","workflow":"conformance","reason":"started","sequence":1}',NULL,1798520796775,0,NULL);
INSERT INTO "outbox" VALUES(24,17,'loom.notify-resume.v1','conformance/dump-0c3403fcad49','{"namespace":"conformance","execution":"dump-0c3403fcad49","incarnation":"7585447336646509726","queue":"queue-65503fcc6b9d","workflow":"conformance","reason":"started","sequence":1}',NULL,1798520796784,0,NULL);
INSERT INTO "outbox" VALUES(25,18,'loom.notify-resume.v1','conformance/dump-0c3403fcad49~cbv6oijrrzok4fyqttwteor4z3m','{"namespace":"conformance","execution":"dump-0c3403fcad49~cbv6oijrrzok4fyqttwteor4z3m","incarnation":"8931787400707640287","queue":"queue-65503fcc6b9d","workflow":"conformance","reason":"started","sequence":1}',NULL,1798520796792,0,NULL);
INSERT INTO "outbox" VALUES(26,17,'loom.notify-resume.v1','conformance/dump-0c3403fcad49','{"namespace":"conformance","execution":"dump-0c3403fcad49","incarnation":"7585447336646509726","queue":null,"workflow":"conformance","reason":"send","sequence":2}',NULL,1798520796801,0,NULL);
INSERT INTO "outbox" VALUES(27,19,'loom.notify-resume.v1','conformance/dump-0c3403fcad49','{"namespace":"conformance","execution":"dump-0c3403fcad49","incarnation":"7448945594893404547","queue":"queue-65503fcc6b9d","workflow":"conformance","reason":"continued","sequence":1}',NULL,1798520796802,0,NULL);
INSERT INTO "outbox" VALUES(28,20,'loom.notify-resume.v1','conformance/dump-34134d0a4b70','{"namespace":"conformance","execution":"dump-34134d0a4b70","incarnation":"8880874585311702109","queue":"queue-65503fcc6b9d","workflow":"conformance","reason":"started","sequence":1}',NULL,1798520796811,0,NULL);
INSERT INTO "outbox" VALUES(29,20,'loom.notify-resume.v1','conformance/dump-34134d0a4b70','{"namespace":"conformance","execution":"dump-34134d0a4b70","incarnation":"8880874585311702109","queue":"queue-65503fcc6b9d","workflow":"conformance","reason":"released","sequence":1}',NULL,1798520796818,0,NULL);
INSERT INTO "outbox" VALUES(30,21,'loom.notify-resume.v1','conformance/dump-171bc7a88c51','{"namespace":"conformance","execution":"dump-171bc7a88c51","incarnation":"4397072303753073260","queue":"queue-65503fcc6b9d","workflow":"conformance","reason":"started","sequence":1}',NULL,1798520796862,0,NULL);
INSERT INTO "outbox" VALUES(31,22,'loom.notify-resume.v1','conformance/dump-458ad7cdf644','{"namespace":"conformance","execution":"dump-458ad7cdf644","incarnation":"8334997427783844140","queue":"queue-65503fcc6b9d","workflow":"conformance","reason":"started","sequence":1}',NULL,1798520796868,0,NULL);
INSERT INTO "outbox" VALUES(32,22,'loom.execution-parked.v1','conformance/dump-458ad7cdf644','{"namespace":"conformance","execution":"dump-458ad7cdf644","incarnation":"8334997427783844140","park_seq":2,"wait_kinds":["timer"]}',NULL,1798520796885,0,NULL);
INSERT INTO "outbox" VALUES(33,23,'loom.notify-resume.v1','conformance/dump-993fff7c8bf6','{"namespace":"conformance","execution":"dump-993fff7c8bf6","incarnation":"8339293706603398928","queue":"queue-65503fcc6b9d","workflow":"conformance","reason":"started","sequence":1}',NULL,1798520796899,0,NULL);
INSERT INTO "outbox" VALUES(34,23,'loom.execution-parked.v1','conformance/dump-993fff7c8bf6','{"namespace":"conformance","execution":"dump-993fff7c8bf6","incarnation":"8339293706603398928","park_seq":2,"wait_kinds":["timer"]}',NULL,1798520796961,0,NULL);
INSERT INTO "outbox" VALUES(35,0,'loom.execution-parked.v1','dumped/nightly~schedule','{"namespace":"dumped","execution":"nightly~schedule","incarnation":"0","park_seq":0,"wait_kinds":["schedule"]}',NULL,1798520796971,0,NULL);
INSERT INTO "outbox" VALUES(36,24,'loom.notify-resume.v1','dumped/nightly~run-dc92cc108ce9','{"namespace":"dumped","execution":"nightly~run-dc92cc108ce9","incarnation":"303635685047077663","queue":"q","workflow":"conformance","reason":"started","sequence":1}',NULL,1798520796980,0,NULL);
INSERT INTO "outbox" VALUES(37,22,'loom.execution-parked.v1','conformance/dump-458ad7cdf644','{"namespace":"conformance","execution":"dump-458ad7cdf644","incarnation":"8334997427783844140","park_seq":2,"wait_kinds":["timer"]}',NULL,1798520797029,0,NULL);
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
INSERT INTO "polls" VALUES('conformance','queue-ce268e03363b','conformance@0','owner-052c44c80d84',1798520796345,NULL,NULL);
INSERT INTO "polls" VALUES('dumped','q','conformance@0','worker',1798520796861,NULL,NULL);
CREATE TABLE queues (
    namespace TEXT    NOT NULL,
    name      TEXT    NOT NULL,
    paused    INTEGER NOT NULL DEFAULT 0, paused_at INTEGER, paused_by TEXT, turn INTEGER NOT NULL DEFAULT 0, last_turn INTEGER NOT NULL DEFAULT 0,
    PRIMARY KEY (namespace, name)
) STRICT, WITHOUT ROWID;
INSERT INTO "queues" VALUES('conformance','queue-ce268e03363b',1,1798520796352,NULL,0,1);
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
INSERT INTO "rates" VALUES('conformance','rate-bffb8a2acd50','',1798520796897000,1000000000000000,0,1798520796897,2798520840000,'{}',0);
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
INSERT INTO "refusals" VALUES(20,4294967297,'events','stale',4294967298,1,1798520796843,1798520796843);
CREATE TABLE repairs (
    repair     INTEGER PRIMARY KEY,
    head       INTEGER NOT NULL,
    at         INTEGER NOT NULL,
    actor      TEXT,
    findings   TEXT    NOT NULL, -- JSON
    old_values TEXT, -- JSON; null for an acceptance
    reason     TEXT  -- of an acceptance
) STRICT;
INSERT INTO "repairs" VALUES(1,22,1798520797029,NULL,'["head-behind: wake_at is 1 in the head, but 1798520796885 by the log"]','{"head":{"wake_at":1},"edges":[]}',NULL);
CREATE TABLE reports (
    number INTEGER PRIMARY KEY AUTOINCREMENT,
    head   INTEGER NOT NULL,
    step   TEXT    NOT NULL,
    start  INTEGER NOT NULL, -- the place of the first value among those of the step
    "values" TEXT  NOT NULL, -- a JSON array
    fence  INTEGER NOT NULL -- the token of the writer
, reported_at INTEGER) STRICT;
INSERT INTO "reports" VALUES(1,5,'answer',0,'["The","cat"]',4294967297,1798520796410);
CREATE TABLE reservations (
    namespace   TEXT NOT NULL,
    budget_id   TEXT NOT NULL,
    incarnation INTEGER NOT NULL,
    token       INTEGER NOT NULL,
    reservation INTEGER NOT NULL,
    amount      TEXT NOT NULL,
    PRIMARY KEY (incarnation, token, reservation, budget_id)
) STRICT;
INSERT INTO "reservations" VALUES('conformance','050a31a1d584784c7f593167e72013f5',8339293706603398928,4294967297,0,'7.5');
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
INSERT INTO "schedules" VALUES('dumped','nightly',4979201025792621862,3,'0 3 * * *','Europe/Berlin',NULL,0,'skip','latest','{"workflow":"conformance","queue":"q","recreate":false}',1798520796971,NULL,1,'so that it stays as it is',NULL,NULL,NULL,1798520796985,NULL,1,'nightly~run-dc92cc108ce9',0,NULL,0,NULL,NULL,NULL,NULL,0,NULL,NULL,'null',NULL,NULL,NULL,NULL,NULL);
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
INSERT INTO "seen_keys" VALUES('conformance','serial','call first',959269256465344033,'ee372e06c32c0af7a66b5aa436711fc1c8eb383035e553a7a907f32c37ffe062','{"execution":{"namespace":"conformance","execution_id":"serial","incarnation":"959269256465344033"},"chain":"959269256465344033","token":"0","status":"pending","created":true}',1798520796772);
INSERT INTO "seen_keys" VALUES('conformance','serial','chain 959269256465344033',959269256465344033,NULL,NULL,1798520796775);
INSERT INTO "seen_keys" VALUES('conformance','serial','call replacement',8203957668154067459,'ee372e06c32c0af7a66b5aa436711fc1c8eb383035e553a7a907f32c37ffe062','{"execution":{"namespace":"conformance","execution_id":"serial","incarnation":"8203957668154067459"},"chain":"8203957668154067459","token":"0","status":"pending","created":true}',1798520796775);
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
INSERT INTO "tallies" VALUES(60000,'','',1798520760000,'cancelled',0,2,0);
INSERT INTO "tallies" VALUES(60000,'','',1798520760000,'completed',0,4,108);
INSERT INTO "tallies" VALUES(60000,'','',1798520760000,'failed',0,1,0);
INSERT INTO "tallies" VALUES(60000,'','',1798520760000,'started',0,23,0);
INSERT INTO "tallies" VALUES(60000,'','',1798520760000,'waiting',0,10,0);
INSERT INTO "tallies" VALUES(60000,'conformance','',1798520760000,'cancelled',0,2,0);
INSERT INTO "tallies" VALUES(60000,'conformance','',1798520760000,'completed',0,4,108);
INSERT INTO "tallies" VALUES(60000,'conformance','',1798520760000,'failed',0,1,0);
INSERT INTO "tallies" VALUES(60000,'conformance','',1798520760000,'started',0,22,0);
INSERT INTO "tallies" VALUES(60000,'conformance','',1798520760000,'waiting',0,9,0);
INSERT INTO "tallies" VALUES(60000,'conformance','conformance',1798520760000,'cancelled',0,2,0);
INSERT INTO "tallies" VALUES(60000,'conformance','conformance',1798520760000,'completed',10,1,11);
INSERT INTO "tallies" VALUES(60000,'conformance','conformance',1798520760000,'completed',20,2,47);
INSERT INTO "tallies" VALUES(60000,'conformance','conformance',1798520760000,'completed',50,1,50);
INSERT INTO "tallies" VALUES(60000,'conformance','conformance',1798520760000,'failed',0,1,0);
INSERT INTO "tallies" VALUES(60000,'conformance','conformance',1798520760000,'started',0,22,0);
INSERT INTO "tallies" VALUES(60000,'dumped','',1798520760000,'started',0,1,0);
INSERT INTO "tallies" VALUES(60000,'dumped','',1798520760000,'waiting',0,1,0);
INSERT INTO "tallies" VALUES(60000,'dumped','conformance',1798520760000,'started',0,1,0);
INSERT INTO "tallies" VALUES(1800000,'','',1798520400000,'cancelled',0,2,0);
INSERT INTO "tallies" VALUES(1800000,'','',1798520400000,'completed',0,4,108);
INSERT INTO "tallies" VALUES(1800000,'','',1798520400000,'failed',0,1,0);
INSERT INTO "tallies" VALUES(1800000,'','',1798520400000,'started',0,23,0);
INSERT INTO "tallies" VALUES(1800000,'','',1798520400000,'waiting',0,10,0);
INSERT INTO "tallies" VALUES(1800000,'conformance','',1798520400000,'cancelled',0,2,0);
INSERT INTO "tallies" VALUES(1800000,'conformance','',1798520400000,'completed',0,4,108);
INSERT INTO "tallies" VALUES(1800000,'conformance','',1798520400000,'failed',0,1,0);
INSERT INTO "tallies" VALUES(1800000,'conformance','',1798520400000,'started',0,22,0);
INSERT INTO "tallies" VALUES(1800000,'conformance','',1798520400000,'waiting',0,9,0);
INSERT INTO "tallies" VALUES(1800000,'conformance','conformance',1798520400000,'cancelled',0,2,0);
INSERT INTO "tallies" VALUES(1800000,'conformance','conformance',1798520400000,'completed',10,1,11);
INSERT INTO "tallies" VALUES(1800000,'conformance','conformance',1798520400000,'completed',20,2,47);
INSERT INTO "tallies" VALUES(1800000,'conformance','conformance',1798520400000,'completed',50,1,50);
INSERT INTO "tallies" VALUES(1800000,'conformance','conformance',1798520400000,'failed',0,1,0);
INSERT INTO "tallies" VALUES(1800000,'conformance','conformance',1798520400000,'started',0,22,0);
INSERT INTO "tallies" VALUES(1800000,'dumped','',1798520400000,'started',0,1,0);
INSERT INTO "tallies" VALUES(1800000,'dumped','',1798520400000,'waiting',0,1,0);
INSERT INTO "tallies" VALUES(1800000,'dumped','conformance',1798520400000,'started',0,1,0);
CREATE TABLE tally_cursor (
    one           INTEGER PRIMARY KEY CHECK (one = 1),
    counted_until INTEGER NOT NULL,
    backlogs      TEXT   NOT NULL, -- JSON: by namespace, at that time
    round         TEXT   NOT NULL -- the id of the round that wrote this row
) STRICT;
INSERT INTO "tally_cursor" VALUES(1,1798520797081,'{"conformance": 9, "dumped": 1, "": 10}','7680e4660e76b2bd');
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
INSERT INTO "troubles" VALUES(11,1394969648628530721,0,'conformance','f05de1efbe7cca16','conformance','failed',1798520796665,0,'{"error": "failed", "message": "", "place": "", "source": "", "through": []}');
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
INSERT INTO "versions" VALUES('conformance','queue-ce268e03363b','conformance','0',1798520796345);
INSERT INTO "versions" VALUES('dumped','q','conformance','0',1798520796861);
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
CREATE INDEX heads_cancelled ON heads (namespace, queue, cancel_requested_at)
    WHERE status IN ('pending', 'running') AND grant_hash IS NULL AND cancel_seq IS NOT NULL;
DELETE FROM "sqlite_sequence";
INSERT INTO "sqlite_sequence" VALUES('outbox',37);
INSERT INTO "sqlite_sequence" VALUES('reports',1);
INSERT INTO "sqlite_sequence" VALUES('approvals',1);
COMMIT;
PRAGMA user_version = 27;
