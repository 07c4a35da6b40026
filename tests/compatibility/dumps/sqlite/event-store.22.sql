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
INSERT INTO "approvals" VALUES(1,19,'conformance','dump-3546b4164990',5598074467277765935,5598074467277765935,'conformance','refund','null','{}','[]',NULL,'open',1798374106889,NULL,NULL,NULL,NULL,NULL);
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
INSERT INTO "audits" VALUES(1,1,6739988592477970554,1,1,'8571dc091735e6e1a972403f43d78c7d30c0cb5134e235f531ecff1ca9c11283','{"port_version":12,"fold":{"last_seq":1},"digest":"8571dc091735e6e1a972403f43d78c7d30c0cb5134e235f531ecff1ca9c11283","size":116,"workflow":"conformance"}',NULL,NULL,NULL);
INSERT INTO "audits" VALUES(2,1,4170965433582870162,1,1,'4e1673592821f278bb52cfc01e3514a2c5142dc646e97193f2f83abdde9c6a36','{"port_version":12,"fold":{"last_seq":1},"digest":"4e1673592821f278bb52cfc01e3514a2c5142dc646e97193f2f83abdde9c6a36","size":100,"workflow":"conformance"}',NULL,NULL,NULL);
INSERT INTO "audits" VALUES(20,1,4035711397592755844,1,2,'5dc24f21d9deeda5f7ce554146188ea126a1c2388eb408105879951c57c371ab','{"port_version":12,"fold":{"status":"parked","last_seq":2,"park_seq":2,"greatest_fence":"4294967297"},"digest":"5dc24f21d9deeda5f7ce554146188ea126a1c2388eb408105879951c57c371ab","size":215,"has_begun":true,"workflow":"conformance"}','[{"id":"timer","timer":{"wake_at":1798374106878,"delay_ms":null}}]',NULL,NULL);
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
INSERT INTO "clock" VALUES(1,1798374107007);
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
INSERT INTO "edges" VALUES(1,5,2289289056173475894,'done','conformance','dump-b60755ca38f0~cesrd3lgbztc6krnvgtki3aoa6n',3953574814054289273,'completed','{"paid":3}','cancel','chain',0,NULL,'conformance@0','74234e98afe7498fb5daf1f36ac2d78acc339464f950703b8c019892f982b90b',0,0,NULL,0);
INSERT INTO "edges" VALUES(2,5,2289289056173475894,'open','conformance','dump-b60755ca38f0~chtvpbh4xhe7k3axib4wgivtov5',7868093769105776445,'open',NULL,'cancel','chain',0,NULL,'conformance@0','74234e98afe7498fb5daf1f36ac2d78acc339464f950703b8c019892f982b90b',0,0,NULL,0);
INSERT INTO "edges" VALUES(3,17,507506720709526387,'kept','conformance','dump-56489826c1ec~clbj27srkpgmjnv6qflcxlene3j',3927784191289294047,'open',NULL,'cancel','chain',0,NULL,'conformance@0','74234e98afe7498fb5daf1f36ac2d78acc339464f950703b8c019892f982b90b',0,0,NULL,0);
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
INSERT INTO "events" VALUES(1,1,'EXECUTION_STARTED','{"workflow":"conformance","code_version":"0","queue":"queue-d911757c6d6c","input":null,"parent":null,"cancel":false}',NULL,0,1,NULL,NULL,'key-eee7cd696991','f8083a7285c38a8f43913cd6a16e6a5cc948fdfc2b74c4d446d3d5aa444c191e',NULL,1798374105943,NULL);
INSERT INTO "events" VALUES(2,1,'EXECUTION_STARTED','{"workflow":"conformance","code_version":"0","queue":null,"input":null,"parent":null,"cancel":false}',NULL,0,1,NULL,NULL,'key-4ef26861a431','bcb3ecdd9d80ed94507a57d651abec17a14e1690587cdda01b5b081fb02b3a57',NULL,1798374105967,NULL);
INSERT INTO "events" VALUES(3,1,'EXECUTION_STARTED','{"workflow":"conformance","code_version":"0","queue":"queue-108844eb261e","input":null,"parent":null,"cancel":false}',NULL,0,1,NULL,NULL,'key-ef39b14b7f10','9f144a4d9d74db1acc16e2351b2936215e0cf7508a175e6474c09ca859013074',NULL,1798374105996,NULL);
INSERT INTO "events" VALUES(4,1,'EXECUTION_STARTED','{"workflow":"conformance","code_version":"0","queue":"queue-108844eb261e","input":null,"parent":null,"cancel":false}',NULL,0,1,NULL,NULL,'key-e00845866eaf','5fa4b3277481b9b2a29e8ba4649af0ad53989dc2a13086978796961cc2c12fdb',NULL,1798374106052,NULL);
INSERT INTO "events" VALUES(5,1,'EXECUTION_STARTED','{"workflow":"conformance","code_version":"0","queue":"queue-d911757c6d6c","input":null,"parent":null,"cancel":false}',NULL,0,1,NULL,NULL,'key-d56cdd65426c','71d2bc383e439f16e01dbb312479e2dd70621694080f7a1a6149da4719b951be',NULL,1798374106067,NULL);
INSERT INTO "events" VALUES(5,2,'loaded','{"loom.value":"8dd8c429f56aeaccae1c540f78a366e07f80c0a73bb128291b6bca3ba349abc9","bytes":7}',NULL,4294967297,0,NULL,NULL,'key-e9e8f0e208a8','68055ec090fbfca3de12d6d8c36a80a0cc8304bc27524d1c1dba7700fc7dcef2',NULL,1798374106133,NULL);
INSERT INTO "events" VALUES(5,3,'CHILD_STARTED','{"key":"done","child":{"namespace":"conformance","execution_id":"dump-b60755ca38f0~cesrd3lgbztc6krnvgtki3aoa6n","incarnation":"3953574814054289273"},"workflow":"conformance","attached":false}',NULL,4294967297,1,NULL,NULL,'key-9e16d4de348c','48e09ad75d4372d0ce42c526ace9f670081148020e10823cde098834b58a4be5',NULL,1798374106147,NULL);
INSERT INTO "events" VALUES(5,4,'CHILD_STARTED','{"key":"open","child":{"namespace":"conformance","execution_id":"dump-b60755ca38f0~chtvpbh4xhe7k3axib4wgivtov5","incarnation":"7868093769105776445"},"workflow":"conformance","attached":false}',NULL,4294967297,1,NULL,NULL,'key-d6485eb08da7','5df73914770e8837c70a8ee76b33637164bed93d3dca6ce1444473eb1c9cec16',NULL,1798374106163,NULL);
INSERT INTO "events" VALUES(5,5,'EXECUTION_SUSPENDED','{"waits":[{"id":"open","child":{"key":"open"}},{"id":"mail","message":{"name":"mail","key":"k"}}],"seen_cancel_seq":null}',NULL,4294967297,1,NULL,NULL,'key-829b9cf14fb4','0d2c6718adaf46b607da567808a79bd36c0cd824cf80986c1b9d3c0b95ba6892',NULL,1798374106206,NULL);
INSERT INTO "events" VALUES(6,1,'EXECUTION_STARTED','{"workflow":"conformance","code_version":"0","queue":"queue-d911757c6d6c","input":null,"parent":{"namespace":"conformance","execution_id":"dump-b60755ca38f0","incarnation":"2289289056173475894","key":"done"},"cancel":false}',NULL,0,1,NULL,NULL,NULL,NULL,NULL,1798374106147,NULL);
INSERT INTO "events" VALUES(6,2,'EXECUTION_COMPLETED','{"paid":3}',NULL,4294967297,1,NULL,NULL,'key-fde6175a2ced','1a806f617e71d8e4e3602a9d60b9daf629f7204930fc255c115f1b763c24be70',NULL,1798374106192,NULL);
INSERT INTO "events" VALUES(7,1,'EXECUTION_STARTED','{"workflow":"conformance","code_version":"0","queue":"queue-d911757c6d6c","input":null,"parent":{"namespace":"conformance","execution_id":"dump-b60755ca38f0","incarnation":"2289289056173475894","key":"open"},"cancel":false}',NULL,0,1,NULL,NULL,NULL,NULL,NULL,1798374106163,NULL);
INSERT INTO "events" VALUES(8,1,'EXECUTION_STARTED','{"workflow":"conformance","code_version":"0","queue":"queue-d911757c6d6c","input":null,"parent":null,"cancel":false}',NULL,0,1,NULL,NULL,'key-7c22e5ea5859','bfecedad22fdc646a1afe900698da7870ad8b4be01a5665900a31895340c474e',NULL,1798374106229,NULL);
INSERT INTO "events" VALUES(8,2,'EXECUTION_SUSPENDED','{"waits":[{"id":"mail","message":{"name":"mail","key":null}}],"seen_cancel_seq":null}',NULL,4294967297,1,NULL,NULL,'key-6b6d16ec8b9d','e5041cb33819498230a22ddbf10ca94556b3eed3b3cd81e7e2b78744a97b3db6',NULL,1798374106252,NULL);
INSERT INTO "events" VALUES(8,3,'MESSAGE_CONSUMED','{"message_id":"message-6df5cc6f8ddb","name":"mail","key":null,"payload":{"text":"é\\u0000"},"wait":"mail"}',NULL,4294967298,1,NULL,NULL,NULL,NULL,NULL,1798374106259,NULL);
INSERT INTO "events" VALUES(8,4,'EXECUTION_RESUMED','{"wait":"mail","keys":null,"by":"send"}',NULL,4294967298,1,NULL,2,NULL,NULL,NULL,1798374106259,NULL);
INSERT INTO "events" VALUES(9,1,'EXECUTION_STARTED','{"workflow":"conformance","code_version":"0","queue":"queue-d911757c6d6c","input":null,"parent":null,"cancel":false}',NULL,0,1,NULL,NULL,'key-a2208fad3159','6dba826b9bf07fab06b1719059d7178604344f9b301f15df1b1fe031c025757e',NULL,1798374106272,NULL);
INSERT INTO "events" VALUES(9,2,'EXECUTION_SUSPENDED','{"waits":[{"id":"timer","timer":{"wake_at":1798377706297,"delay_ms":null}}],"seen_cancel_seq":null}',NULL,4294967297,1,NULL,NULL,'key-0b56a2886aa9','c6176438c33670b06edfc1a17b0cb488ecbeb4c975ce71f5e0014569a7a332d6',NULL,1798374106297,NULL);
INSERT INTO "events" VALUES(9,3,'EXECUTION_CANCEL_REQUESTED','{"by":"request","reason":null}',NULL,4294967297,1,NULL,NULL,NULL,NULL,NULL,1798374106318,NULL);
INSERT INTO "events" VALUES(9,4,'EXECUTION_RESUMED','{"wait":null,"keys":null,"by":"cancel"}',NULL,4294967298,1,NULL,2,NULL,NULL,NULL,1798374106318,NULL);
INSERT INTO "events" VALUES(10,1,'EXECUTION_STARTED','{"workflow":"conformance","code_version":"0","queue":"queue-d911757c6d6c","input":null,"parent":null,"cancel":false}',NULL,0,1,NULL,NULL,'key-50fc31449b70','b6f95ce0a689eae1d0b027c924c5dffa27036a4890e6a1b2d223d190d1552d5a',NULL,1798374106326,NULL);
INSERT INTO "events" VALUES(10,2,'EXECUTION_COMPLETED','null',NULL,4294967297,1,NULL,NULL,'key-0ebbb1cde4f0','736f5b749143a351f58fb0fabd2e9d3920847fe9dc063019c21ad1e6993e68e4',NULL,1798374106357,NULL);
INSERT INTO "events" VALUES(11,1,'EXECUTION_STARTED','{"workflow":"conformance","code_version":"0","queue":"queue-d911757c6d6c","input":null,"parent":null,"cancel":false}',NULL,0,1,NULL,NULL,'key-483e1203e6b2','d76d14cfe911b7a776137a0246e0b3e85c0c950ca8f5906500bce7b324b30b3d',NULL,1798374106364,NULL);
INSERT INTO "events" VALUES(11,2,'EXECUTION_FAILED','null',NULL,4294967297,1,NULL,NULL,'key-e1ba60a51835','1646139219aa66fc07d996b7cd91e2601c91ce4ae7cd9b5a7408988d69399297',NULL,1798374106388,NULL);
INSERT INTO "events" VALUES(12,1,'EXECUTION_STARTED','{"workflow":"conformance","code_version":"0","queue":"queue-d911757c6d6c","input":null,"parent":null,"cancel":false}',NULL,0,1,NULL,NULL,'key-92a41f8d0029','23796654c8a7ad659f634c2269cc68786c8fbc094c47efc8eb535dd866803478',NULL,1798374106407,NULL);
INSERT INTO "events" VALUES(12,2,'EXECUTION_CANCEL_REQUESTED','{"by":"request","reason":null}',NULL,4294967297,1,NULL,NULL,NULL,NULL,NULL,1798374106429,NULL);
INSERT INTO "events" VALUES(12,3,'EXECUTION_CANCELLED','{"by":"request","reason":null,"detail":null}',NULL,4294967297,1,NULL,NULL,'key-410cef687f1d','1eaa93cd16ee5cc858eeb5de62fe0640074c87bf19160a7226d5974e948203d7',NULL,1798374106441,NULL);
INSERT INTO "events" VALUES(13,1,'EXECUTION_STARTED','{"workflow":"conformance","code_version":"0","queue":"queue-d911757c6d6c","input":null,"parent":null,"cancel":false}',NULL,0,1,NULL,NULL,'key-a8584bb1b893','afefd612fd19584c643ca8bc6bbff923861e863f63ba13c326b28ffa18805e03',NULL,1798374106448,NULL);
INSERT INTO "events" VALUES(13,2,'EXECUTION_COMPLETED','null',NULL,4294967297,1,NULL,NULL,'key-7d63f83fb2d9','8ddc3afd10a488bebe2a3dab59140989c9f2c51bc01695ca4b840004c0531ab8',NULL,1798374106481,NULL);
INSERT INTO "events" VALUES(15,1,'EXECUTION_STARTED','{"workflow":"conformance","code_version":"0","queue":"queue-d911757c6d6c","input":null,"parent":null,"cancel":false}',NULL,0,1,NULL,NULL,'key-6f48f96f3e20','de57bde4f0d9689ee5785e732295cd835406da9ad006d7d18f9e24113b8cdbcd',NULL,1798374106640,NULL);
INSERT INTO "events" VALUES(15,2,'CHILD_STARTED','{"key":"kept","child":{"namespace":"conformance","execution_id":"dump-56489826c1ec~clbj27srkpgmjnv6qflcxlene3j","incarnation":"3927784191289294047"},"workflow":"conformance","attached":false}',NULL,4294967297,1,NULL,NULL,'key-17f74f464230','19251c59d8ea334ff7644f5aa891c61ca1f0b9892946681de0c3e6ec0ea104f4',NULL,1798374106670,NULL);
INSERT INTO "events" VALUES(15,3,'EXECUTION_CONTINUED','{"next":{"namespace":"conformance","execution_id":"dump-56489826c1ec","incarnation":"507506720709526387"}}',NULL,4294967297,1,NULL,NULL,'key-4588ba8c6977','af964d2bca8b06c5b12d7d8b42d995ed9975e9a9b6085a2ff7c09bce83a406a1',NULL,1798374106705,NULL);
INSERT INTO "events" VALUES(16,1,'EXECUTION_STARTED','{"workflow":"conformance","code_version":"0","queue":"queue-d911757c6d6c","input":null,"parent":{"namespace":"conformance","execution_id":"dump-56489826c1ec","incarnation":"7400403702085803729","key":"kept"},"cancel":false}',NULL,0,1,NULL,NULL,NULL,NULL,NULL,1798374106670,NULL);
INSERT INTO "events" VALUES(17,1,'EXECUTION_STARTED','{"workflow":"conformance","code_version":"0","queue":"queue-d911757c6d6c","input":null,"parent":null,"cancel":false}',NULL,4294967297,1,NULL,NULL,NULL,NULL,NULL,1798374106705,NULL);
INSERT INTO "events" VALUES(18,1,'EXECUTION_STARTED','{"workflow":"conformance","code_version":"0","queue":"queue-d911757c6d6c","input":null,"parent":null,"cancel":false}',NULL,0,1,NULL,NULL,'key-174550f69e98','2c56faeb2e59195da721d50728e097a467114912cefac99bf1bee5f867b08588',NULL,1798374106724,NULL);
INSERT INTO "events" VALUES(19,1,'EXECUTION_STARTED','{"workflow":"conformance","code_version":"0","queue":"queue-d911757c6d6c","input":null,"parent":null,"cancel":false}',NULL,0,1,NULL,NULL,'key-95667c653b36','4e3089031a353bab95a9587ce6c2f4d4391ee9d68dcce48a087e8ec5a40c7ae4',NULL,1798374106797,NULL);
INSERT INTO "events" VALUES(19,2,'EXECUTION_APPROVAL_REQUESTED','{"key":"refund"}',NULL,4294967297,1,NULL,NULL,'key-3813ff0c1f3d','a0f63b8045213ec0f3d664467d49f359b29ccd1eb4f67349a41338165695b859',NULL,1798374106889,NULL);
INSERT INTO "events" VALUES(20,1,'EXECUTION_STARTED','{"workflow":"conformance","code_version":"0","queue":"queue-d911757c6d6c","input":null,"parent":null,"cancel":false}',NULL,0,1,NULL,NULL,'key-f32748f07501','0d9708753f21a8e420955720475a6c393157d35f25db032e26071a44d223fdf6',NULL,1798374106828,NULL);
INSERT INTO "events" VALUES(20,2,'EXECUTION_SUSPENDED','{"waits":[{"id":"timer","timer":{"wake_at":1798374106878,"delay_ms":null}}],"seen_cancel_seq":null}',NULL,4294967297,1,NULL,NULL,'key-9200e7d9745d','7719c8688823a6a4c16b1984552b31843cc796f7a11a61fa96d37f5835e2a482',NULL,1798374106878,NULL);
INSERT INTO "events" VALUES(21,1,'EXECUTION_STARTED','{"workflow":"conformance","code_version":"0","queue":"q","input":null,"parent":null,"cancel":false,"schedule":{"name":"nightly","time":1798374106000,"offset_s":3600,"zone":"Europe/Berlin","rules":"VFppZjIAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAQAAAAEAAAAAAAAAVFppZjIAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAA8AAAABAAAABL/////b6Jh+P////+bDBdg/////5vV2vD/////nNmukP////+dpLWQ/////565kJD/////n4SXkP/////ICXGQ/////8znSxD/////zakXkP/////OokMQ/////8+SNBD/////0IIlEP/////RchYQ/////9G2lgD/////0li+gP/////SoU8Q/////9NjG5D/////1EsjkP/////VOdEg/////9Vn55D/////1ahzAP/////WKbQQ/////9csGhD/////2AmWEP/////ZAsGQ/////9npeBAAAAAAE01EEAAAAAAUM/qQAAAAABUj65AAAAAAFhPckAAAAAAXA82QAAAAABfzvpAAAAAAGOOvkAAAAAAZ06CQAAAAABrDkZAAAAAAG7y9EAAAAAAcrK4QAAAAAB2cnxAAAAAAHoyQEAAAAAAffIEQAAAAACBschAAAAAAIVxjEAAAAAAiTFQQAAAAACM8RRAAAAAAJCw2EAAAAAAlHCcQAAAAACYMGBAAAAAAJwVDkAAAAAAn9TSQAAAAACjlJZAAAAAAKdUWkAAAAAAqxQeQAAAAACu0+JAAAAAALKTpkAAAAAAtlNqQAAAAAC6Ey5AAAAAAL3S8kAAAAAAwZK2QAAAAADFd2RACAQIBAgECAQIBAgECAQMBAgECAQMBAgECAQIBAgECAQIBAgECAQIBAgECAQIBAgECAQIBAgECAQIBAgEAAAyIAAAAABwgAQQAAA4QAAkAACowAQ1MTVQAQ0VTVABDRVQAQ0VNVAAKQ0VULTFDRVNULE0zLjUuMCxNMTAuNS4wLzMK"}}',NULL,0,1,NULL,NULL,NULL,NULL,NULL,1798374106914,NULL);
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
INSERT INTO "firings" VALUES(7283226594734887053,1,1798374106000,NULL,1798374106914,'run','started','nightly~run-fae0b550510d',NULL);
CREATE TABLE grants (
    head  INTEGER NOT NULL,
    token INTEGER NOT NULL,
    rule  TEXT    NOT NULL,
    owner TEXT,
    at    INTEGER NOT NULL,
    PRIMARY KEY (head, token)
) STRICT, WITHOUT ROWID;
INSERT INTO "grants" VALUES(5,4294967297,'claim','owner-5a5c2b045ab8',1798374106083);
INSERT INTO "grants" VALUES(6,4294967297,'claim','owner-dc4a6a1e3878',1798374106182);
INSERT INTO "grants" VALUES(8,4294967297,'claim','owner-70a9e6ed1619',1798374106241);
INSERT INTO "grants" VALUES(9,4294967297,'claim','owner-6ad363c4ded3',1798374106282);
INSERT INTO "grants" VALUES(10,4294967297,'claim','owner-9e1ce8b052e0',1798374106341);
INSERT INTO "grants" VALUES(11,4294967297,'claim','owner-dbbc023252e0',1798374106379);
INSERT INTO "grants" VALUES(12,4294967297,'claim','owner-f703dd74e9f1',1798374106423);
INSERT INTO "grants" VALUES(13,4294967297,'claim','owner-118e0aa1120b',1798374106461);
INSERT INTO "grants" VALUES(15,4294967297,'claim','owner-8cbe035b91c1',1798374106656);
INSERT INTO "grants" VALUES(18,4294967297,'claim','owner-a0fcbcebc938',1798374106746);
INSERT INTO "grants" VALUES(18,4294967298,'claim','owner-8caf3f2a738b',1798374106768);
INSERT INTO "grants" VALUES(19,4294967297,'claim','owner-ed298955b298',1798374106816);
INSERT INTO "grants" VALUES(20,4294967297,'claim','owner-c5347904e1d9',1798374106843);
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
INSERT INTO "heads" VALUES(1,'conformance','dump-57805fc8039d',6739988592477970554,6739988592477970554,1,0,0,NULL,NULL,NULL,'pending',1,NULL,NULL,NULL,NULL,0,'conformance','0','queue-d911757c6d6c',NULL,NULL,NULL,NULL,NULL,6739988592477970554,NULL,NULL,NULL,0,NULL,116,1798374105943,1798374105943,NULL,NULL,NULL,NULL,7,NULL,0,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL);
INSERT INTO "heads" VALUES(2,'conformance','dump-938ccf62ebb9',4170965433582870162,4170965433582870162,1,1,0,NULL,NULL,NULL,'pending',1,NULL,NULL,NULL,NULL,0,'conformance','0',NULL,NULL,1798377705967,NULL,NULL,NULL,4170965433582870162,NULL,NULL,NULL,0,NULL,100,1798374105967,1798374105967,NULL,NULL,NULL,NULL,7,NULL,0,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL);
INSERT INTO "heads" VALUES(3,'conformance','lanes-be87dba4f37c',5162600849005037837,5162600849005037837,1,0,0,NULL,NULL,NULL,'pending',1,NULL,NULL,NULL,NULL,0,'conformance','0','queue-108844eb261e',NULL,NULL,NULL,NULL,NULL,5162600849005037837,NULL,NULL,NULL,0,NULL,116,1798374105996,1798374105996,NULL,NULL,NULL,NULL,7,NULL,0,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,'acme',1,NULL,NULL,NULL);
INSERT INTO "heads" VALUES(4,'conformance','lanes-3ea76a4cf832',1055007754788970096,1055007754788970096,1,0,0,NULL,NULL,NULL,'pending',1,NULL,NULL,NULL,NULL,0,'conformance','0','queue-108844eb261e',NULL,NULL,NULL,NULL,NULL,1055007754788970096,NULL,NULL,NULL,0,NULL,116,1798374106052,1798374106052,NULL,NULL,NULL,NULL,7,NULL,0,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,'globex',NULL,NULL,NULL,NULL);
INSERT INTO "heads" VALUES(5,'conformance','dump-b60755ca38f0',2289289056173475894,2289289056173475894,1,0,4294967297,'97feae12800ff25b93fca03bad3f1d45f6c1f8e34f047beeb52c8bba37fb5735',NULL,1798374166083,'parked',5,NULL,5,'[{"id":"open","child":{"key":"open"}},{"id":"mail","message":{"name":"mail","key":"k"}}]',NULL,0,'conformance','0','queue-d911757c6d6c',NULL,NULL,NULL,NULL,NULL,2289289056173475894,NULL,NULL,NULL,0,NULL,710,1798374106067,1798374106206,NULL,NULL,NULL,NULL,7,NULL,0,NULL,NULL,60000,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL);
INSERT INTO "heads" VALUES(6,'conformance','dump-b60755ca38f0~cesrd3lgbztc6krnvgtki3aoa6n',3953574814054289273,3953574814054289273,1,0,4294967297,NULL,NULL,NULL,'completed',2,NULL,NULL,NULL,NULL,0,'conformance','0','queue-d911757c6d6c',NULL,NULL,5,2289289056173475894,'done',2289289056173475894,NULL,NULL,NULL,0,NULL,233,1798374106147,1798374106192,1798374106192,'completed','fa6e5718bd5d9417beaa3c279f83459c1c26d04df67ecbcdd5a0083389af72ab',NULL,7,NULL,0,NULL,NULL,60000,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL);
INSERT INTO "heads" VALUES(7,'conformance','dump-b60755ca38f0~chtvpbh4xhe7k3axib4wgivtov5',7868093769105776445,7868093769105776445,1,0,0,NULL,NULL,NULL,'pending',1,NULL,NULL,NULL,NULL,0,'conformance','0','queue-d911757c6d6c',NULL,NULL,5,2289289056173475894,'open',2289289056173475894,NULL,NULL,NULL,0,NULL,223,1798374106163,1798374106163,NULL,NULL,NULL,NULL,7,NULL,0,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL);
INSERT INTO "heads" VALUES(8,'conformance','dump-53c786508594',730559343458876261,730559343458876261,1,0,4294967298,NULL,NULL,NULL,'running',4,NULL,NULL,NULL,NULL,0,'conformance','0','queue-d911757c6d6c',NULL,NULL,NULL,NULL,NULL,730559343458876261,NULL,NULL,NULL,0,NULL,347,1798374106229,1798374106259,NULL,NULL,NULL,NULL,7,NULL,0,NULL,NULL,60000,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL);
INSERT INTO "heads" VALUES(9,'conformance','dump-5d7c69132f56',6433658569375980901,6433658569375980901,1,0,4294967298,NULL,NULL,NULL,'running',4,NULL,NULL,NULL,NULL,0,'conformance','0','queue-d911757c6d6c',NULL,NULL,NULL,NULL,NULL,6433658569375980901,1798374106318,3,1798374706318,0,NULL,284,1798374106272,1798374106318,NULL,NULL,NULL,NULL,7,NULL,0,NULL,NULL,60000,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL);
INSERT INTO "heads" VALUES(10,'conformance','dump-5cfb75453ecb',5897111279925985880,5897111279925985880,1,0,4294967297,NULL,NULL,NULL,'completed',2,NULL,NULL,NULL,NULL,0,'conformance','0','queue-d911757c6d6c',NULL,NULL,NULL,NULL,NULL,5897111279925985880,NULL,NULL,NULL,0,NULL,120,1798374106326,1798374106357,1798374106357,'completed','74234e98afe7498fb5daf1f36ac2d78acc339464f950703b8c019892f982b90b',NULL,7,NULL,0,NULL,NULL,60000,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL);
INSERT INTO "heads" VALUES(11,'conformance','dump-f1b32d07bfad',8957095041113210124,8957095041113210124,1,0,4294967297,NULL,NULL,NULL,'failed',2,NULL,NULL,NULL,NULL,0,'conformance','0','queue-d911757c6d6c',NULL,NULL,NULL,NULL,NULL,8957095041113210124,NULL,NULL,NULL,0,NULL,120,1798374106364,1798374106388,1798374106388,'failed','74234e98afe7498fb5daf1f36ac2d78acc339464f950703b8c019892f982b90b',NULL,7,NULL,0,NULL,NULL,60000,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL);
INSERT INTO "heads" VALUES(12,'conformance','dump-c0c4b678bce1',5340209625811565702,5340209625811565702,1,0,4294967297,NULL,NULL,NULL,'cancelled',3,NULL,NULL,NULL,NULL,0,'conformance','0','queue-d911757c6d6c',NULL,NULL,NULL,NULL,NULL,5340209625811565702,1798374106429,2,NULL,0,NULL,190,1798374106407,1798374106441,1798374106441,'cancelled','a723364d1fcd892c771c8d912aed4007e60b5995ed3239220993916027c3b112',NULL,7,NULL,0,NULL,NULL,60000,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL);
INSERT INTO "heads" VALUES(13,'conformance','dump-7c6a603f616d',730747295543081947,730747295543081947,1,0,4294967297,NULL,NULL,NULL,'completed',2,NULL,NULL,NULL,NULL,0,'conformance','0','queue-d911757c6d6c',NULL,NULL,NULL,NULL,NULL,730747295543081947,NULL,NULL,NULL,0,NULL,120,1798374106448,1798374106481,1798374106481,'completed','74234e98afe7498fb5daf1f36ac2d78acc339464f950703b8c019892f982b90b',NULL,7,NULL,0,NULL,NULL,60000,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL);
INSERT INTO "heads" VALUES(14,'conformance','dump-531daece11fd',7683031516375962212,7683031516375962212,1,0,4294967297,NULL,NULL,NULL,'deleted',2,NULL,NULL,NULL,NULL,0,'conformance','0','queue-d911757c6d6c',NULL,NULL,NULL,NULL,NULL,7683031516375962212,NULL,NULL,NULL,0,NULL,0,1798374106538,1798374106617,1798374106602,'completed','74234e98afe7498fb5daf1f36ac2d78acc339464f950703b8c019892f982b90b',NULL,7,NULL,0,NULL,NULL,60000,NULL,NULL,NULL,NULL,'a request of a client',NULL,NULL,NULL,NULL,NULL,NULL,NULL);
INSERT INTO "heads" VALUES(15,'conformance','dump-56489826c1ec~7400403702085803729',7400403702085803729,7400403702085803729,1,0,4294967297,NULL,NULL,NULL,'continued',3,NULL,NULL,NULL,NULL,0,'conformance','0','queue-d911757c6d6c',NULL,NULL,NULL,NULL,NULL,7400403702085803729,NULL,NULL,NULL,0,NULL,413,1798374106640,1798374106705,1798374106705,'continued','882e7b13bd15d5d182158a13f44e5e285b3298ca95e00d178e24eb2f31a6c1a4',NULL,7,NULL,0,NULL,NULL,60000,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL);
INSERT INTO "heads" VALUES(16,'conformance','dump-56489826c1ec~clbj27srkpgmjnv6qflcxlene3j',3927784191289294047,3927784191289294047,1,0,0,NULL,NULL,NULL,'pending',1,NULL,NULL,NULL,NULL,0,'conformance','0','queue-d911757c6d6c',NULL,NULL,15,7400403702085803729,'kept',7400403702085803729,NULL,NULL,NULL,0,NULL,223,1798374106670,1798374106670,NULL,NULL,NULL,NULL,7,NULL,0,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL);
INSERT INTO "heads" VALUES(17,'conformance','dump-56489826c1ec',507506720709526387,7400403702085803729,2,0,4294967297,NULL,NULL,NULL,'pending',1,NULL,NULL,NULL,NULL,0,'conformance','0','queue-d911757c6d6c',NULL,NULL,NULL,NULL,NULL,7400403702085803729,NULL,NULL,NULL,0,NULL,116,1798374106705,1798374106705,NULL,NULL,NULL,NULL,7,NULL,0,NULL,NULL,60000,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL);
INSERT INTO "heads" VALUES(18,'conformance','dump-ad7a6b04a045',3221965801129883709,3221965801129883709,1,0,4294967298,'5367a002b18a851f76f855dd1e2bcc769e049217dda2a4e9563c9155c4212dda','owner-8caf3f2a738b',1798374166768,'running',1,NULL,NULL,NULL,NULL,0,'conformance','0','queue-d911757c6d6c',NULL,NULL,NULL,NULL,NULL,3221965801129883709,NULL,NULL,NULL,1,NULL,116,1798374106724,1798374106746,NULL,NULL,NULL,NULL,7,NULL,0,NULL,NULL,60000,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL);
INSERT INTO "heads" VALUES(19,'conformance','dump-3546b4164990',5598074467277765935,5598074467277765935,1,0,4294967297,'5739e92bd23c5a6f23fb05aab098b7a6782a9cd04996551ff9c7aaa376fa9743','owner-ed298955b298',1798374166816,'running',2,NULL,NULL,NULL,NULL,0,'conformance','0','queue-d911757c6d6c',NULL,NULL,NULL,NULL,NULL,5598074467277765935,NULL,NULL,NULL,0,NULL,132,1798374106797,1798374106816,NULL,NULL,NULL,NULL,7,NULL,0,NULL,NULL,60000,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL);
INSERT INTO "heads" VALUES(20,'conformance','dump-f0b4e472b889',4035711397592755844,4035711397592755844,1,0,4294967297,NULL,NULL,NULL,'parked',2,NULL,2,'[{"id":"timer","timer":{"wake_at":1798374106878,"delay_ms":null}}]',1798374106878,0,'conformance','0','queue-d911757c6d6c',NULL,NULL,NULL,NULL,NULL,4035711397592755844,NULL,NULL,NULL,0,NULL,215,1798374106828,1798374106878,NULL,NULL,NULL,NULL,7,NULL,0,NULL,NULL,60000,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL);
INSERT INTO "heads" VALUES(21,'dumped','nightly~run-fae0b550510d',3690423951464546224,3690423951464546224,1,0,0,NULL,NULL,NULL,'pending',1,NULL,NULL,NULL,NULL,0,'conformance','0','q',NULL,NULL,NULL,NULL,NULL,3690423951464546224,NULL,NULL,NULL,0,NULL,1140,1798374106914,1798374106914,NULL,NULL,NULL,NULL,7,NULL,0,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL);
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
INSERT INTO "inbox" VALUES(5,'message-f9b5448b5e21',1,'mail','other','{"x":1}',NULL,1798374106216,0,NULL,NULL,'{"x":"Decimal"}',NULL,NULL,NULL,NULL);
INSERT INTO "inbox" VALUES(8,'message-6df5cc6f8ddb',1,'mail',NULL,'{"text":"é\\u0000"}',NULL,1798374106259,1,3,1798374106259,NULL,NULL,NULL,NULL,NULL);
INSERT INTO "inbox" VALUES(17,'message-1c5e1f1709bb',1,'mail',NULL,'null',NULL,1798374106683,0,NULL,NULL,NULL,NULL,NULL,NULL,NULL);
CREATE TABLE lane_changes (
    id       INTEGER PRIMARY KEY,
    place    TEXT NOT NULL,
    "group"  TEXT NOT NULL,
    priority INTEGER NOT NULL, -- the highest of the executions that it may concern
    freed_at INTEGER -- when a slot became free, or a limit changed
);
INSERT INTO "lane_changes" VALUES(1,'conformance/queue-108844eb261e','globex',0,NULL);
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
INSERT INTO "lanes" VALUES('conformance/queue-108844eb261e','acme','7 1 2 conformance@0','conformance@0',7,0,1,1,NULL,1,0);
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
INSERT INTO "leader_leases" VALUES('dumped','somebody',1,1798374108006,NULL,1000);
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
INSERT INTO "limits" VALUES(1,'conformance','queue-108844eb261e','*',NULL,0,NULL,NULL,NULL,1798374105982);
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
INSERT INTO "nodes" VALUES('timers.old','timers','0.1.0','["redrives"]',1798374107007);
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
INSERT INTO "outbox" VALUES(1,1,'loom.notify-resume.v1','conformance/dump-57805fc8039d','{"namespace":"conformance","execution":"dump-57805fc8039d","incarnation":"6739988592477970554","queue":"queue-d911757c6d6c","workflow":"conformance","reason":"started","sequence":1}',NULL,1798374105943,0,NULL);
INSERT INTO "outbox" VALUES(2,3,'loom.notify-resume.v1','conformance/lanes-be87dba4f37c','{"namespace":"conformance","execution":"lanes-be87dba4f37c","incarnation":"5162600849005037837","queue":"queue-108844eb261e","workflow":"conformance","reason":"started","sequence":1}',NULL,1798374105996,0,NULL);
INSERT INTO "outbox" VALUES(3,4,'loom.notify-resume.v1','conformance/lanes-3ea76a4cf832','{"namespace":"conformance","execution":"lanes-3ea76a4cf832","incarnation":"1055007754788970096","queue":"queue-108844eb261e","workflow":"conformance","reason":"started","sequence":1}',NULL,1798374106052,0,NULL);
INSERT INTO "outbox" VALUES(4,5,'loom.notify-resume.v1','conformance/dump-b60755ca38f0','{"namespace":"conformance","execution":"dump-b60755ca38f0","incarnation":"2289289056173475894","queue":"queue-d911757c6d6c","workflow":"conformance","reason":"started","sequence":1}',NULL,1798374106067,0,NULL);
INSERT INTO "outbox" VALUES(5,6,'loom.notify-resume.v1','conformance/dump-b60755ca38f0~cesrd3lgbztc6krnvgtki3aoa6n','{"namespace":"conformance","execution":"dump-b60755ca38f0~cesrd3lgbztc6krnvgtki3aoa6n","incarnation":"3953574814054289273","queue":"queue-d911757c6d6c","workflow":"conformance","reason":"started","sequence":1}',NULL,1798374106147,0,NULL);
INSERT INTO "outbox" VALUES(6,7,'loom.notify-resume.v1','conformance/dump-b60755ca38f0~chtvpbh4xhe7k3axib4wgivtov5','{"namespace":"conformance","execution":"dump-b60755ca38f0~chtvpbh4xhe7k3axib4wgivtov5","incarnation":"7868093769105776445","queue":"queue-d911757c6d6c","workflow":"conformance","reason":"started","sequence":1}',NULL,1798374106163,0,NULL);
INSERT INTO "outbox" VALUES(7,6,'loom.child-done.v1','conformance/dump-b60755ca38f0','{"namespace":"conformance","parent":"dump-b60755ca38f0","parent_incarnation":"2289289056173475894","child_key":"done","child":"dump-b60755ca38f0~cesrd3lgbztc6krnvgtki3aoa6n","child_incarnation":"3953574814054289273","status":"completed","sequence":2}',NULL,1798374106192,0,NULL);
INSERT INTO "outbox" VALUES(8,5,'loom.execution-parked.v1','conformance/dump-b60755ca38f0','{"namespace":"conformance","execution":"dump-b60755ca38f0","incarnation":"2289289056173475894","park_seq":5,"wait_kinds":["child","message"]}',NULL,1798374106206,0,NULL);
INSERT INTO "outbox" VALUES(9,8,'loom.notify-resume.v1','conformance/dump-53c786508594','{"namespace":"conformance","execution":"dump-53c786508594","incarnation":"730559343458876261","queue":"queue-d911757c6d6c","workflow":"conformance","reason":"started","sequence":1}',NULL,1798374106229,0,NULL);
INSERT INTO "outbox" VALUES(10,8,'loom.execution-parked.v1','conformance/dump-53c786508594','{"namespace":"conformance","execution":"dump-53c786508594","incarnation":"730559343458876261","park_seq":2,"wait_kinds":["message"]}',NULL,1798374106252,0,NULL);
INSERT INTO "outbox" VALUES(11,8,'loom.notify-resume.v1','conformance/dump-53c786508594','{"namespace":"conformance","execution":"dump-53c786508594","incarnation":"730559343458876261","queue":"queue-d911757c6d6c","workflow":"conformance","reason":"send","sequence":4}',NULL,1798374106259,0,NULL);
INSERT INTO "outbox" VALUES(12,9,'loom.notify-resume.v1','conformance/dump-5d7c69132f56','{"namespace":"conformance","execution":"dump-5d7c69132f56","incarnation":"6433658569375980901","queue":"queue-d911757c6d6c","workflow":"conformance","reason":"started","sequence":1}',NULL,1798374106272,0,NULL);
INSERT INTO "outbox" VALUES(13,9,'loom.execution-parked.v1','conformance/dump-5d7c69132f56','{"namespace":"conformance","execution":"dump-5d7c69132f56","incarnation":"6433658569375980901","park_seq":2,"wait_kinds":["timer"]}',NULL,1798374106297,0,NULL);
INSERT INTO "outbox" VALUES(14,9,'loom.execution-parked.v1','conformance/dump-5d7c69132f56','{"namespace":"conformance","execution":"dump-5d7c69132f56","incarnation":"6433658569375980901","park_seq":2,"wait_kinds":[]}',NULL,1798374106318,0,NULL);
INSERT INTO "outbox" VALUES(15,9,'loom.notify-resume.v1','conformance/dump-5d7c69132f56','{"namespace":"conformance","execution":"dump-5d7c69132f56","incarnation":"6433658569375980901","queue":"queue-d911757c6d6c","workflow":"conformance","reason":"cancel","sequence":4}',NULL,1798374106318,0,NULL);
INSERT INTO "outbox" VALUES(16,10,'loom.notify-resume.v1','conformance/dump-5cfb75453ecb','{"namespace":"conformance","execution":"dump-5cfb75453ecb","incarnation":"5897111279925985880","queue":"queue-d911757c6d6c","workflow":"conformance","reason":"started","sequence":1}',NULL,1798374106326,0,NULL);
INSERT INTO "outbox" VALUES(17,11,'loom.notify-resume.v1','conformance/dump-f1b32d07bfad','{"namespace":"conformance","execution":"dump-f1b32d07bfad","incarnation":"8957095041113210124","queue":"queue-d911757c6d6c","workflow":"conformance","reason":"started","sequence":1}',NULL,1798374106364,0,NULL);
INSERT INTO "outbox" VALUES(18,12,'loom.notify-resume.v1','conformance/dump-c0c4b678bce1','{"namespace":"conformance","execution":"dump-c0c4b678bce1","incarnation":"5340209625811565702","queue":"queue-d911757c6d6c","workflow":"conformance","reason":"started","sequence":1}',NULL,1798374106407,0,NULL);
INSERT INTO "outbox" VALUES(19,12,'loom.notify-resume.v1','conformance/dump-c0c4b678bce1','{"namespace":"conformance","execution":"dump-c0c4b678bce1","incarnation":"5340209625811565702","queue":null,"workflow":"conformance","reason":"cancel","sequence":2}',NULL,1798374106429,0,NULL);
INSERT INTO "outbox" VALUES(20,13,'loom.notify-resume.v1','conformance/dump-7c6a603f616d','{"namespace":"conformance","execution":"dump-7c6a603f616d","incarnation":"730747295543081947","queue":"queue-d911757c6d6c","workflow":"conformance","reason":"started","sequence":1}',NULL,1798374106448,0,NULL);
INSERT INTO "outbox" VALUES(21,14,'loom.notify-resume.v1','conformance/dump-531daece11fd','{"namespace":"conformance","execution":"dump-531daece11fd","incarnation":"7683031516375962212","queue":"queue-d911757c6d6c","workflow":"conformance","reason":"started","sequence":1}',NULL,1798374106538,0,NULL);
INSERT INTO "outbox" VALUES(22,15,'loom.notify-resume.v1','conformance/dump-56489826c1ec','{"namespace":"conformance","execution":"dump-56489826c1ec","incarnation":"7400403702085803729","queue":"queue-d911757c6d6c","workflow":"conformance","reason":"started","sequence":1}',NULL,1798374106640,0,NULL);
INSERT INTO "outbox" VALUES(23,16,'loom.notify-resume.v1','conformance/dump-56489826c1ec~clbj27srkpgmjnv6qflcxlene3j','{"namespace":"conformance","execution":"dump-56489826c1ec~clbj27srkpgmjnv6qflcxlene3j","incarnation":"3927784191289294047","queue":"queue-d911757c6d6c","workflow":"conformance","reason":"started","sequence":1}',NULL,1798374106670,0,NULL);
INSERT INTO "outbox" VALUES(24,15,'loom.notify-resume.v1','conformance/dump-56489826c1ec','{"namespace":"conformance","execution":"dump-56489826c1ec","incarnation":"7400403702085803729","queue":null,"workflow":"conformance","reason":"send","sequence":2}',NULL,1798374106683,0,NULL);
INSERT INTO "outbox" VALUES(25,17,'loom.notify-resume.v1','conformance/dump-56489826c1ec','{"namespace":"conformance","execution":"dump-56489826c1ec","incarnation":"507506720709526387","queue":"queue-d911757c6d6c","workflow":"conformance","reason":"continued","sequence":1}',NULL,1798374106705,0,NULL);
INSERT INTO "outbox" VALUES(26,18,'loom.notify-resume.v1','conformance/dump-ad7a6b04a045','{"namespace":"conformance","execution":"dump-ad7a6b04a045","incarnation":"3221965801129883709","queue":"queue-d911757c6d6c","workflow":"conformance","reason":"started","sequence":1}',NULL,1798374106724,0,NULL);
INSERT INTO "outbox" VALUES(27,18,'loom.notify-resume.v1','conformance/dump-ad7a6b04a045','{"namespace":"conformance","execution":"dump-ad7a6b04a045","incarnation":"3221965801129883709","queue":"queue-d911757c6d6c","workflow":"conformance","reason":"released","sequence":1}',NULL,1798374106756,0,NULL);
INSERT INTO "outbox" VALUES(28,19,'loom.notify-resume.v1','conformance/dump-3546b4164990','{"namespace":"conformance","execution":"dump-3546b4164990","incarnation":"5598074467277765935","queue":"queue-d911757c6d6c","workflow":"conformance","reason":"started","sequence":1}',NULL,1798374106797,0,NULL);
INSERT INTO "outbox" VALUES(29,20,'loom.notify-resume.v1','conformance/dump-f0b4e472b889','{"namespace":"conformance","execution":"dump-f0b4e472b889","incarnation":"4035711397592755844","queue":"queue-d911757c6d6c","workflow":"conformance","reason":"started","sequence":1}',NULL,1798374106828,0,NULL);
INSERT INTO "outbox" VALUES(30,20,'loom.execution-parked.v1','conformance/dump-f0b4e472b889','{"namespace":"conformance","execution":"dump-f0b4e472b889","incarnation":"4035711397592755844","park_seq":2,"wait_kinds":["timer"]}',NULL,1798374106878,0,NULL);
INSERT INTO "outbox" VALUES(31,0,'loom.execution-parked.v1','dumped/nightly~schedule','{"namespace":"dumped","execution":"nightly~schedule","incarnation":"0","park_seq":0,"wait_kinds":["schedule"]}',NULL,1798374106908,0,NULL);
INSERT INTO "outbox" VALUES(32,21,'loom.notify-resume.v1','dumped/nightly~run-fae0b550510d','{"namespace":"dumped","execution":"nightly~run-fae0b550510d","incarnation":"3690423951464546224","queue":"q","workflow":"conformance","reason":"started","sequence":1}',NULL,1798374106914,0,NULL);
INSERT INTO "outbox" VALUES(33,20,'loom.execution-parked.v1','conformance/dump-f0b4e472b889','{"namespace":"conformance","execution":"dump-f0b4e472b889","incarnation":"4035711397592755844","park_seq":2,"wait_kinds":["timer"]}',NULL,1798374106952,0,NULL);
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
INSERT INTO "polls" VALUES('conformance','queue-108844eb261e','conformance@0','owner-a6c2f12c8b9f',1798374106044,NULL,NULL);
INSERT INTO "polls" VALUES('dumped','q','conformance@0','worker',1798374106795,NULL,NULL);
CREATE TABLE queues (
    namespace TEXT    NOT NULL,
    name      TEXT    NOT NULL,
    paused    INTEGER NOT NULL DEFAULT 0, paused_at INTEGER, paused_by TEXT, turn INTEGER NOT NULL DEFAULT 0, last_turn INTEGER NOT NULL DEFAULT 0,
    PRIMARY KEY (namespace, name)
) STRICT, WITHOUT ROWID;
INSERT INTO "queues" VALUES('conformance','queue-108844eb261e',1,1798374106060,NULL,0,1);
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
INSERT INTO "rates" VALUES('conformance','rate-fe0f0eea5236','',1798374106896000,1000000000000000,0,1798374106896,2798374140000,'{}',0);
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
INSERT INTO "refusals" VALUES(18,4294967297,'events','stale',4294967298,1,1798374106779,1798374106779);
CREATE TABLE repairs (
    repair     INTEGER PRIMARY KEY,
    head       INTEGER NOT NULL,
    at         INTEGER NOT NULL,
    actor      TEXT,
    findings   TEXT    NOT NULL, -- JSON
    old_values TEXT, -- JSON; null for an acceptance
    reason     TEXT  -- of an acceptance
) STRICT;
INSERT INTO "repairs" VALUES(1,20,1798374106952,NULL,'["head-behind: wake_at is 1 in the head, but 1798374106878 by the log"]','{"head":{"wake_at":1},"edges":[]}',NULL);
CREATE TABLE reports (
    number INTEGER PRIMARY KEY AUTOINCREMENT,
    head   INTEGER NOT NULL,
    step   TEXT    NOT NULL,
    start  INTEGER NOT NULL, -- the place of the first value among those of the step
    "values" TEXT  NOT NULL, -- a JSON array
    fence  INTEGER NOT NULL -- the token of the writer
, reported_at INTEGER) STRICT;
INSERT INTO "reports" VALUES(1,5,'answer',0,'["The","cat"]',4294967297,1798374106140);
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
INSERT INTO "schedules" VALUES('dumped','nightly',7283226594734887053,3,'0 3 * * *','Europe/Berlin',NULL,0,'skip','latest','{"workflow":"conformance","queue":"q","recreate":false}',1798374106908,NULL,1,'so that it stays as it is',NULL,NULL,NULL,1798374106933,NULL,1,'nightly~run-fae0b550510d',0,NULL,0,NULL,NULL,NULL,NULL,0,NULL,NULL,'null',NULL,NULL,NULL,NULL);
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
INSERT INTO "tallies" VALUES(60000,'','',1798374060000,'cancelled',0,1,0);
INSERT INTO "tallies" VALUES(60000,'','',1798374060000,'completed',0,4,173);
INSERT INTO "tallies" VALUES(60000,'','',1798374060000,'failed',0,1,0);
INSERT INTO "tallies" VALUES(60000,'','',1798374060000,'started',0,20,0);
INSERT INTO "tallies" VALUES(60000,'','',1798374060000,'waiting',0,9,0);
INSERT INTO "tallies" VALUES(60000,'conformance','',1798374060000,'cancelled',0,1,0);
INSERT INTO "tallies" VALUES(60000,'conformance','',1798374060000,'completed',0,4,173);
INSERT INTO "tallies" VALUES(60000,'conformance','',1798374060000,'failed',0,1,0);
INSERT INTO "tallies" VALUES(60000,'conformance','',1798374060000,'started',0,19,0);
INSERT INTO "tallies" VALUES(60000,'conformance','',1798374060000,'waiting',0,8,0);
INSERT INTO "tallies" VALUES(60000,'conformance','conformance',1798374060000,'cancelled',0,1,0);
INSERT INTO "tallies" VALUES(60000,'conformance','conformance',1798374060000,'completed',30,2,64);
INSERT INTO "tallies" VALUES(60000,'conformance','conformance',1798374060000,'completed',40,1,45);
INSERT INTO "tallies" VALUES(60000,'conformance','conformance',1798374060000,'completed',60,1,64);
INSERT INTO "tallies" VALUES(60000,'conformance','conformance',1798374060000,'failed',0,1,0);
INSERT INTO "tallies" VALUES(60000,'conformance','conformance',1798374060000,'started',0,19,0);
INSERT INTO "tallies" VALUES(60000,'dumped','',1798374060000,'started',0,1,0);
INSERT INTO "tallies" VALUES(60000,'dumped','',1798374060000,'waiting',0,1,0);
INSERT INTO "tallies" VALUES(60000,'dumped','conformance',1798374060000,'started',0,1,0);
INSERT INTO "tallies" VALUES(1800000,'','',1798372800000,'cancelled',0,1,0);
INSERT INTO "tallies" VALUES(1800000,'','',1798372800000,'completed',0,4,173);
INSERT INTO "tallies" VALUES(1800000,'','',1798372800000,'failed',0,1,0);
INSERT INTO "tallies" VALUES(1800000,'','',1798372800000,'started',0,20,0);
INSERT INTO "tallies" VALUES(1800000,'','',1798372800000,'waiting',0,9,0);
INSERT INTO "tallies" VALUES(1800000,'conformance','',1798372800000,'cancelled',0,1,0);
INSERT INTO "tallies" VALUES(1800000,'conformance','',1798372800000,'completed',0,4,173);
INSERT INTO "tallies" VALUES(1800000,'conformance','',1798372800000,'failed',0,1,0);
INSERT INTO "tallies" VALUES(1800000,'conformance','',1798372800000,'started',0,19,0);
INSERT INTO "tallies" VALUES(1800000,'conformance','',1798372800000,'waiting',0,8,0);
INSERT INTO "tallies" VALUES(1800000,'conformance','conformance',1798372800000,'cancelled',0,1,0);
INSERT INTO "tallies" VALUES(1800000,'conformance','conformance',1798372800000,'completed',30,2,64);
INSERT INTO "tallies" VALUES(1800000,'conformance','conformance',1798372800000,'completed',40,1,45);
INSERT INTO "tallies" VALUES(1800000,'conformance','conformance',1798372800000,'completed',60,1,64);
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
INSERT INTO "tally_cursor" VALUES(1,1798374106993,'{"conformance": 8, "dumped": 1, "": 9}','6cd9189cd78e8c2f');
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
INSERT INTO "troubles" VALUES(11,8957095041113210124,0,'conformance','f05de1efbe7cca16','conformance','failed',1798374106388,0,'{"error": "failed", "message": "", "place": "", "source": "", "through": []}');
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
INSERT INTO "versions" VALUES('conformance','queue-108844eb261e','conformance','0',1798374106044);
INSERT INTO "versions" VALUES('dumped','q','conformance','0',1798374106795);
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
