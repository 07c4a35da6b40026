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
INSERT INTO "approvals" VALUES(1,21,'conformance','dump-02d6e69e450f',2241979560171836860,2241979560171836860,'conformance','refund','null','{}','[]',NULL,'open',1798685803153,NULL,NULL,NULL,NULL,NULL);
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
INSERT INTO "audits" VALUES(1,1,2321947576832096151,1,1,'429951169d833c5b54db62777467cc2b8f90468e493cc3dc448ec24ea187d89c','{"port_version":17,"fold":{"last_seq":1},"digest":"429951169d833c5b54db62777467cc2b8f90468e493cc3dc448ec24ea187d89c","size":116,"workflow":"conformance"}',NULL,NULL,NULL);
INSERT INTO "audits" VALUES(2,1,753292898024328583,1,1,'e4000863e0ff8bc4026628eb5d6a86b3bcca818624acecd810be058aab3e53f1','{"port_version":17,"fold":{"last_seq":1},"digest":"e4000863e0ff8bc4026628eb5d6a86b3bcca818624acecd810be058aab3e53f1","size":100,"workflow":"conformance"}',NULL,NULL,NULL);
INSERT INTO "audits" VALUES(22,1,3715593564327830271,1,2,'6c17742548541b244f408e615f2a2ccbc11510ac48296cd5612c1a0d8dbead6e','{"port_version":17,"fold":{"status":"parked","last_seq":2,"park_seq":2,"greatest_fence":"4294967297"},"digest":"6c17742548541b244f408e615f2a2ccbc11510ac48296cd5612c1a0d8dbead6e","size":215,"has_begun":true,"workflow":"conformance"}','[{"id":"timer","timer":{"wake_at":1798685803143,"delay_ms":null}}]',NULL,NULL);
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
INSERT INTO "budget_waits" VALUES('conformance','a02ea0ecca40a7f2cb77a10d798b9012',3535775995181152672,0,2,5.0,1798685803179);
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
INSERT INTO "budgets" VALUES('conformance','a02ea0ecca40a7f2cb77a10d798b9012','budget-a76b252108af','acme','usd',NULL,'10',NULL,'7.5',2.5,0,NULL,NULL);
CREATE TABLE clock (only INTEGER PRIMARY KEY CHECK (only = 1), seen_at INTEGER NOT NULL);
INSERT INTO "clock" VALUES(1,1798685803258);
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
INSERT INTO "edges" VALUES(1,5,653388084739321720,'done','conformance','dump-75b367cc50be~cr4cjikdlpuac7gqlbw2ny46dsd',3483492803914788738,'completed','{"paid":3}','cancel','chain',0,NULL,'conformance@0','74234e98afe7498fb5daf1f36ac2d78acc339464f950703b8c019892f982b90b',0,0,NULL,0,NULL);
INSERT INTO "edges" VALUES(2,5,653388084739321720,'open','conformance','dump-75b367cc50be~cydi2ae76y3gdsx6cjazyeja27x',692778671887789701,'open',NULL,'cancel','chain',0,NULL,'conformance@0','74234e98afe7498fb5daf1f36ac2d78acc339464f950703b8c019892f982b90b',0,0,NULL,0,NULL);
INSERT INTO "edges" VALUES(3,19,4605873167794657806,'kept','conformance','dump-dcc2bd751e7e~cd3sobb2j26w337lzi4kmye5wxm',930844269119969250,'open',NULL,'cancel','chain',0,NULL,'conformance@0','74234e98afe7498fb5daf1f36ac2d78acc339464f950703b8c019892f982b90b',0,0,NULL,0,NULL);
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
INSERT INTO "events" VALUES(1,1,'EXECUTION_STARTED','{"workflow":"conformance","code_version":"0","queue":"queue-40600b23ce5a","input":null,"parent":null,"cancel":false}',NULL,0,1,NULL,NULL,'key-ca33af0b2a33','d435c9d681e6aa744336b92de4780fe7d52cf319b8593d70a954f6a1535f8871',NULL,1798685802693,NULL);
INSERT INTO "events" VALUES(2,1,'EXECUTION_STARTED','{"workflow":"conformance","code_version":"0","queue":null,"input":null,"parent":null,"cancel":false}',NULL,0,1,NULL,NULL,'key-bfc8aaf4ea14','1ee101d8fcb4c5412a6841b448b596e44045f87283a25b25d448a469fa3410a7',NULL,1798685802708,NULL);
INSERT INTO "events" VALUES(3,1,'EXECUTION_STARTED','{"workflow":"conformance","code_version":"0","queue":"queue-a18b6b83e20a","input":null,"parent":null,"cancel":false}',NULL,0,1,NULL,NULL,'key-e70e592e02f6','1acf0b4ce7f44cf4f0456b5a75770cface2124068b4cb4233206fb8662e41e60',NULL,1798685802733,NULL);
INSERT INTO "events" VALUES(4,1,'EXECUTION_STARTED','{"workflow":"conformance","code_version":"0","queue":"queue-a18b6b83e20a","input":null,"parent":null,"cancel":false}',NULL,0,1,NULL,NULL,'key-97377b6c9895','d0db63834043ac5e495c7268706f4a4de67d8ce37e52d89a683a5d2dba340d5e',NULL,1798685802762,NULL);
INSERT INTO "events" VALUES(5,1,'EXECUTION_STARTED','{"workflow":"conformance","code_version":"0","queue":"queue-40600b23ce5a","input":null,"parent":null,"cancel":false}',NULL,0,1,NULL,NULL,'key-9f4c7293e0a6','f337c6330232e5fcd767ad24636a8da6b73a392069fed60f0cc0415f525b8b95',NULL,1798685802781,NULL);
INSERT INTO "events" VALUES(5,2,'loaded','{"loom.value":"8dd8c429f56aeaccae1c540f78a366e07f80c0a73bb128291b6bca3ba349abc9","bytes":7}',NULL,4294967297,0,NULL,NULL,'key-5f00754179a4','431bbcc3e81e6c54b4c2930b1d7fe7baba0e9f2d06975ceaff93e4be84b8496d',NULL,1798685802815,NULL);
INSERT INTO "events" VALUES(5,3,'CHILD_STARTED','{"key":"done","child":{"namespace":"conformance","execution_id":"dump-75b367cc50be~cr4cjikdlpuac7gqlbw2ny46dsd","incarnation":"3483492803914788738"},"workflow":"conformance","attached":false}',NULL,4294967297,1,NULL,NULL,'key-d7fc02cf103d','bb8ee479c1f7e2943e79d3067126f6fbbf4549dffd6e757afe24fd8deafcea02',NULL,1798685802831,NULL);
INSERT INTO "events" VALUES(5,4,'CHILD_STARTED','{"key":"open","child":{"namespace":"conformance","execution_id":"dump-75b367cc50be~cydi2ae76y3gdsx6cjazyeja27x","incarnation":"692778671887789701"},"workflow":"conformance","attached":false}',NULL,4294967297,1,NULL,NULL,'key-2699802a1244','0985ef68cffefe5f7f22e4a3a3541d6062f42e26fba44e06607858e98b2eb7cc',NULL,1798685802842,NULL);
INSERT INTO "events" VALUES(5,5,'EXECUTION_SUSPENDED','{"waits":[{"id":"open","child":{"key":"open"}},{"id":"mail","message":{"name":"mail","key":"k"}}],"seen_cancel_seq":null}',NULL,4294967297,1,NULL,NULL,'key-73a7d576f7df','2fffcc8a786fcff44c5e26b470a309044819e5e9e33f04a152201390a031d4ae',NULL,1798685802864,NULL);
INSERT INTO "events" VALUES(6,1,'EXECUTION_STARTED','{"workflow":"conformance","code_version":"0","queue":"queue-40600b23ce5a","input":null,"parent":{"namespace":"conformance","execution_id":"dump-75b367cc50be","incarnation":"653388084739321720","key":"done"},"cancel":false,"by_name":true}',NULL,0,1,NULL,NULL,NULL,NULL,NULL,1798685802831,NULL);
INSERT INTO "events" VALUES(6,2,'EXECUTION_COMPLETED','{"paid":3}',NULL,4294967297,1,NULL,NULL,'key-6ea034be25cb','b60cdbd93755ae25583b57bb84af7e518c3dc9471fb1c41d8c41355b1c23b2d9',NULL,1798685802859,NULL);
INSERT INTO "events" VALUES(7,1,'EXECUTION_STARTED','{"workflow":"conformance","code_version":"0","queue":"queue-40600b23ce5a","input":null,"parent":{"namespace":"conformance","execution_id":"dump-75b367cc50be","incarnation":"653388084739321720","key":"open"},"cancel":false,"by_name":true}',NULL,0,1,NULL,NULL,NULL,NULL,NULL,1798685802842,NULL);
INSERT INTO "events" VALUES(8,1,'EXECUTION_STARTED','{"workflow":"conformance","code_version":"0","queue":"queue-40600b23ce5a","input":null,"parent":null,"cancel":false}',NULL,0,1,NULL,NULL,'key-69eeea47e7d7','ab97cbd42c414ecbda624650265aa9adc09034dc53e8ec48f03dbee5b7624da5',NULL,1798685802873,NULL);
INSERT INTO "events" VALUES(8,2,'EXECUTION_SUSPENDED','{"waits":[{"id":"mail","message":{"name":"mail","key":null}}],"seen_cancel_seq":null}',NULL,4294967297,1,NULL,NULL,'key-9ef14bf5118d','b3c8475c40d8f1be85fc07985ec3e845d629902e29e61e3c9c033204ffc0c736',NULL,1798685802883,NULL);
INSERT INTO "events" VALUES(8,3,'MESSAGE_CONSUMED','{"message_id":"message-22b09bcde6ed","name":"mail","key":null,"payload":{"text":"é\\u0000"},"wait":"mail"}',NULL,4294967298,1,NULL,NULL,NULL,NULL,NULL,1798685802886,NULL);
INSERT INTO "events" VALUES(8,4,'EXECUTION_RESUMED','{"wait":"mail","keys":null,"by":"send"}',NULL,4294967298,1,NULL,2,NULL,NULL,NULL,1798685802886,NULL);
INSERT INTO "events" VALUES(9,1,'EXECUTION_STARTED','{"workflow":"conformance","code_version":"0","queue":"queue-40600b23ce5a","input":null,"parent":null,"cancel":false}',NULL,0,1,NULL,NULL,'key-d0ac896c14e3','cbf1deb698b3cee841f81c4dd9af1afd703f40350cffeaac6c28b5559fbf7578',NULL,1798685802889,NULL);
INSERT INTO "events" VALUES(9,2,'EXECUTION_SUSPENDED','{"waits":[{"id":"timer","timer":{"wake_at":1798689402898,"delay_ms":null}}],"seen_cancel_seq":null}',NULL,4294967297,1,NULL,NULL,'key-da7300460002','0cab5ebebd9bba85b42d750f5b32f6714e28778bce7db6ddb5df72f9c5b2baab',NULL,1798685802898,NULL);
INSERT INTO "events" VALUES(9,3,'EXECUTION_CANCEL_REQUESTED','{"by":"request","reason":null}',NULL,4294967297,1,NULL,NULL,NULL,NULL,NULL,1798685802908,NULL);
INSERT INTO "events" VALUES(9,4,'EXECUTION_RESUMED','{"wait":null,"keys":null,"by":"cancel"}',NULL,4294967298,1,NULL,2,NULL,NULL,NULL,1798685802908,NULL);
INSERT INTO "events" VALUES(10,1,'EXECUTION_STARTED','{"workflow":"conformance","code_version":"0","queue":"queue-40600b23ce5a","input":null,"parent":null,"cancel":false}',NULL,0,1,NULL,NULL,'key-b94e7c49c6c8','35abcff386c675bf3cfff12c0a035ae9bae87150232ab255c6e0c08a482f4a0d',NULL,1798685802915,NULL);
INSERT INTO "events" VALUES(10,2,'EXECUTION_COMPLETED','null',NULL,4294967297,1,NULL,NULL,'key-e235688d3b9d','1c1f428a4a8e8e1569b0b1fe240724e0a7ca7d919573f8f1f5d271ca2924a510',NULL,1798685802927,NULL);
INSERT INTO "events" VALUES(11,1,'EXECUTION_STARTED','{"workflow":"conformance","code_version":"0","queue":"queue-40600b23ce5a","input":null,"parent":null,"cancel":false}',NULL,0,1,NULL,NULL,'key-148a80b94229','9482df85f73925b48ebe8f1bba1a10b06c79e82873eadec097341e9caa518296',NULL,1798685802935,NULL);
INSERT INTO "events" VALUES(11,2,'EXECUTION_FAILED','null',NULL,4294967297,1,NULL,NULL,'key-480dfc11c70d','24dfe139813c2324ced4eb726137664bdc0fb2d0c2dfa5b92cd2b037fa9c53e6',NULL,1798685802950,NULL);
INSERT INTO "events" VALUES(12,1,'EXECUTION_STARTED','{"workflow":"conformance","code_version":"0","queue":"queue-40600b23ce5a","input":null,"parent":null,"cancel":false}',NULL,0,1,NULL,NULL,'key-5a3607cdda47','7dc4a2e2e3831cb5379731d529c7746aa46d6fa56d01025dd2039da18466fbef',NULL,1798685802955,NULL);
INSERT INTO "events" VALUES(12,2,'EXECUTION_CANCEL_REQUESTED','{"by":"request","reason":null}',NULL,4294967297,1,NULL,NULL,NULL,NULL,NULL,1798685802966,NULL);
INSERT INTO "events" VALUES(12,3,'EXECUTION_CANCELLED','{"by":"request","reason":null,"detail":null}',NULL,4294967297,1,NULL,NULL,'key-a6e52ad6d806','2eea4f79349b2c09b2672805ed94df7e4412de4d187224b5afc2dec98253dd20',NULL,1798685802971,NULL);
INSERT INTO "events" VALUES(13,1,'EXECUTION_STARTED','{"workflow":"conformance","code_version":"0","queue":"queue-40600b23ce5a","input":null,"parent":null,"cancel":false}',NULL,0,1,NULL,NULL,'key-e87a7b52376c','9ebc1b41bedaac2d9d9ec0065bfbb12efe369f108a39b7fc282e8f6c897fc430',NULL,1798685802976,NULL);
INSERT INTO "events" VALUES(13,2,'EXECUTION_COMPLETED','null',NULL,4294967297,1,NULL,NULL,'key-b3afb1133065','d29f1e3b8b1241bc7ea1e0ea689dfc3094c4ba1933d23a8bc83a7933d73cd838',NULL,1798685802992,NULL);
INSERT INTO "events" VALUES(15,1,'EXECUTION_STARTED','{"workflow":"conformance","code_version":"0","queue":"serial","input":null,"parent":null,"cancel":false,"by_name":true}',NULL,0,1,NULL,NULL,'first','ee372e06c32c0af7a66b5aa436711fc1c8eb383035e553a7a907f32c37ffe062',NULL,1798685803031,NULL);
INSERT INTO "events" VALUES(15,2,'EXECUTION_CANCELLED','{"by":"request","reason":"a later start has replaced it","detail":null}',NULL,0,1,NULL,NULL,NULL,NULL,NULL,1798685803036,NULL);
INSERT INTO "events" VALUES(16,1,'EXECUTION_STARTED','{"workflow":"conformance","code_version":"0","queue":"serial","input":null,"parent":null,"cancel":false,"by_name":true}',NULL,0,1,NULL,NULL,'replacement','ee372e06c32c0af7a66b5aa436711fc1c8eb383035e553a7a907f32c37ffe062',NULL,1798685803036,NULL);
INSERT INTO "events" VALUES(17,1,'EXECUTION_STARTED','{"workflow":"conformance","code_version":"0","queue":"queue-40600b23ce5a","input":null,"parent":null,"cancel":false}',NULL,0,1,NULL,NULL,'key-9ff0cdb14431','1ef134432b4d8c47495f4e67c79564fce1cd9f145e6bf3ff22271a3aef750659',NULL,1798685803043,NULL);
INSERT INTO "events" VALUES(17,2,'CHILD_STARTED','{"key":"kept","child":{"namespace":"conformance","execution_id":"dump-dcc2bd751e7e~cd3sobb2j26w337lzi4kmye5wxm","incarnation":"930844269119969250"},"workflow":"conformance","attached":false}',NULL,4294967297,1,NULL,NULL,'key-635ff824f0a1','d2484a4de1f75ddc2409b2e68022423a11dd2b7e02d12129932b5ffc8fb1f0d3',NULL,1798685803061,NULL);
INSERT INTO "events" VALUES(17,3,'MESSAGE_CONSUMED','{"message_id":"read","name":"mail","key":null,"payload":null,"wait":null}',NULL,4294967297,1,NULL,NULL,'key-b97329e1cc4e','3f34d2f317e3889779718a3a5c3b07390f6f63b9d35dda930132415015802131',NULL,1798685803075,NULL);
INSERT INTO "events" VALUES(17,4,'EXECUTION_CONTINUED','{"next":{"namespace":"conformance","execution_id":"dump-dcc2bd751e7e","incarnation":"4605873167794657806"}}',NULL,4294967297,1,NULL,NULL,'key-3f3bdf7914c7','fe61ea90b3c81a31e0eb415ce81ad5338a389822e5af4238372807f0b8a4b52b',NULL,1798685803082,NULL);
INSERT INTO "events" VALUES(18,1,'EXECUTION_STARTED','{"workflow":"conformance","code_version":"0","queue":"queue-40600b23ce5a","input":null,"parent":{"namespace":"conformance","execution_id":"dump-dcc2bd751e7e","incarnation":"863330706938145421","key":"kept"},"cancel":false,"by_name":true}',NULL,0,1,NULL,NULL,NULL,NULL,NULL,1798685803061,NULL);
INSERT INTO "events" VALUES(19,1,'EXECUTION_STARTED','{"workflow":"conformance","code_version":"0","queue":"queue-40600b23ce5a","input":null,"parent":null,"cancel":false}',NULL,4294967297,1,NULL,NULL,'start of the chain key-9ff0cdb14431',NULL,NULL,1798685803082,NULL);
INSERT INTO "events" VALUES(20,1,'EXECUTION_STARTED','{"workflow":"conformance","code_version":"0","queue":"queue-40600b23ce5a","input":null,"parent":null,"cancel":false}',NULL,0,1,NULL,NULL,'key-61be797b272a','52b044ec051edfcca1091eb2501e4f7634eca528f4fde2c41886759d917a25e1',NULL,1798685803088,NULL);
INSERT INTO "events" VALUES(21,1,'EXECUTION_STARTED','{"workflow":"conformance","code_version":"0","queue":"queue-40600b23ce5a","input":null,"parent":null,"cancel":false}',NULL,0,1,NULL,NULL,'key-1440186fba57','a92da3e4ca2cff382fcc1f7537a5c522598db9a79dd50d878f8cd26e5e4d3866',NULL,1798685803123,NULL);
INSERT INTO "events" VALUES(21,2,'EXECUTION_APPROVAL_REQUESTED','{"key":"refund"}',NULL,4294967297,1,NULL,NULL,'key-0ea616fe748a','11bde8c83d08944b759b565cde61158816a3c7a6c19e7e1d5a2a4f297ba63b47',NULL,1798685803153,NULL);
INSERT INTO "events" VALUES(22,1,'EXECUTION_STARTED','{"workflow":"conformance","code_version":"0","queue":"queue-40600b23ce5a","input":null,"parent":null,"cancel":false}',NULL,0,1,NULL,NULL,'key-2ecf8cad3ea5','27d7e5737bead6f8c586c0871c5b67f0c108ffe402c2bcfd19d14a4e0fbdd641',NULL,1798685803135,NULL);
INSERT INTO "events" VALUES(22,2,'EXECUTION_SUSPENDED','{"waits":[{"id":"timer","timer":{"wake_at":1798685803143,"delay_ms":null}}],"seen_cancel_seq":null}',NULL,4294967297,1,NULL,NULL,'key-6df65ffb8df5','a05385966cb87061bd32df04458fe898bc38f29fb37d7e9ac5c423cd1237e574',NULL,1798685803143,NULL);
INSERT INTO "events" VALUES(23,1,'EXECUTION_STARTED','{"workflow":"conformance","code_version":"0","queue":"queue-40600b23ce5a","input":null,"parent":null,"cancel":false}',NULL,0,1,NULL,NULL,'key-97af5d3730c7','4f60f609e94e3ba9c5840355bf872be7d6dc19de2ef21e3d2195884fa8fa9a82',NULL,1798685803163,NULL);
INSERT INTO "events" VALUES(23,2,'EXECUTION_SUSPENDED','{"waits":[{"id":"~budget a02ea0ecca40a7f2cb77a10d798b9012 5 wait","timer":{"wake_at":null,"delay_ms":null}}],"seen_cancel_seq":null}',NULL,4294967297,1,NULL,NULL,'key-08d925c24f9e','9a81c326ea84e0b7e369dec46171f6b05ca5b1b3fc3080449df0675b3795e868',NULL,1798685803179,NULL);
INSERT INTO "events" VALUES(24,1,'EXECUTION_STARTED','{"workflow":"conformance","code_version":"0","queue":"q","input":null,"parent":null,"cancel":false,"by_name":true,"schedule":{"name":"nightly","time":1798685803000,"offset_s":3600,"zone":"Europe/Berlin","rules":"VFppZjIAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAQAAAAEAAAAAAAAAVFppZjIAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAA8AAAABAAAABL/////b6Jh+P////+bDBdg/////5vV2vD/////nNmukP////+dpLWQ/////565kJD/////n4SXkP/////ICXGQ/////8znSxD/////zakXkP/////OokMQ/////8+SNBD/////0IIlEP/////RchYQ/////9G2lgD/////0li+gP/////SoU8Q/////9NjG5D/////1EsjkP/////VOdEg/////9Vn55D/////1ahzAP/////WKbQQ/////9csGhD/////2AmWEP/////ZAsGQ/////9npeBAAAAAAE01EEAAAAAAUM/qQAAAAABUj65AAAAAAFhPckAAAAAAXA82QAAAAABfzvpAAAAAAGOOvkAAAAAAZ06CQAAAAABrDkZAAAAAAG7y9EAAAAAAcrK4QAAAAAB2cnxAAAAAAHoyQEAAAAAAffIEQAAAAACBschAAAAAAIVxjEAAAAAAiTFQQAAAAACM8RRAAAAAAJCw2EAAAAAAlHCcQAAAAACYMGBAAAAAAJwVDkAAAAAAn9TSQAAAAACjlJZAAAAAAKdUWkAAAAAAqxQeQAAAAACu0+JAAAAAALKTpkAAAAAAtlNqQAAAAAC6Ey5AAAAAAL3S8kAAAAAAwZK2QAAAAADFd2RACAQIBAgECAQIBAgECAQMBAgECAQMBAgECAQIBAgECAQIBAgECAQIBAgECAQIBAgECAQIBAgECAQIBAgEAAAyIAAAAABwgAQQAAA4QAAkAACowAQ1MTVQAQ0VTVABDRVQAQ0VNVAAKQ0VULTFDRVNULE0zLjUuMCxNMTAuNS4wLzMK"}}',NULL,0,1,NULL,NULL,NULL,NULL,NULL,1798685803200,NULL);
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
INSERT INTO "firings" VALUES(5056253758454517523,1,1798685803000,NULL,1798685803200,'run','started','nightly~run-d640178cc8f0',NULL);
CREATE TABLE grants (
    head  INTEGER NOT NULL,
    token INTEGER NOT NULL,
    rule  TEXT    NOT NULL,
    owner TEXT,
    at    INTEGER NOT NULL,
    PRIMARY KEY (head, token)
) STRICT, WITHOUT ROWID;
INSERT INTO "grants" VALUES(5,4294967297,'claim','owner-8a8f1edfa66c',1798685802792);
INSERT INTO "grants" VALUES(6,4294967297,'claim','owner-1739389748f2',1798685802853);
INSERT INTO "grants" VALUES(8,4294967297,'claim','owner-90d33c4fc86e',1798685802880);
INSERT INTO "grants" VALUES(9,4294967297,'claim','owner-eeca03f872e3',1798685802892);
INSERT INTO "grants" VALUES(10,4294967297,'claim','owner-4436a4d0fd6f',1798685802923);
INSERT INTO "grants" VALUES(11,4294967297,'claim','owner-56d11e56a9df',1798685802944);
INSERT INTO "grants" VALUES(12,4294967297,'claim','owner-44de7d3e3059',1798685802961);
INSERT INTO "grants" VALUES(13,4294967297,'claim','owner-dd451b7424f0',1798685802987);
INSERT INTO "grants" VALUES(17,4294967297,'claim','owner-2ad46f220462',1798685803055);
INSERT INTO "grants" VALUES(20,4294967297,'claim','owner-483b712d5ee8',1798685803095);
INSERT INTO "grants" VALUES(20,4294967298,'claim','owner-edc47b5ba9f4',1798685803113);
INSERT INTO "grants" VALUES(21,4294967297,'claim','owner-e963531b51e7',1798685803131);
INSERT INTO "grants" VALUES(22,4294967297,'claim','owner-d4daf806bd07',1798685803139);
INSERT INTO "grants" VALUES(23,4294967297,'claim','owner-b6ffbb2f4a42',1798685803168);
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
INSERT INTO "heads" VALUES(1,'conformance','dump-16bc59580535',2321947576832096151,2321947576832096151,1,0,0,NULL,NULL,NULL,'pending',1,NULL,NULL,NULL,NULL,0,'conformance','0','queue-40600b23ce5a',NULL,NULL,NULL,NULL,NULL,2321947576832096151,NULL,NULL,NULL,0,NULL,116,1798685802693,1798685802693,NULL,NULL,NULL,NULL,9,NULL,0,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL);
INSERT INTO "heads" VALUES(2,'conformance','dump-af93e92bc54c',753292898024328583,753292898024328583,1,1,0,NULL,NULL,NULL,'pending',1,NULL,NULL,NULL,NULL,0,'conformance','0',NULL,NULL,1798689402708,NULL,NULL,NULL,753292898024328583,NULL,NULL,NULL,0,NULL,100,1798685802708,1798685802708,NULL,NULL,NULL,NULL,9,NULL,0,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL);
INSERT INTO "heads" VALUES(3,'conformance','lanes-c593dd00a6a5',8898725236087927415,8898725236087927415,1,0,0,NULL,NULL,NULL,'pending',1,NULL,NULL,NULL,NULL,0,'conformance','0','queue-a18b6b83e20a',NULL,NULL,NULL,NULL,NULL,8898725236087927415,NULL,NULL,NULL,0,NULL,116,1798685802733,1798685802733,NULL,NULL,NULL,NULL,9,NULL,0,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,'acme',1,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL);
INSERT INTO "heads" VALUES(4,'conformance','lanes-43a80f94c98f',8582808847452448397,8582808847452448397,1,0,0,NULL,NULL,NULL,'pending',1,NULL,NULL,NULL,NULL,0,'conformance','0','queue-a18b6b83e20a',NULL,NULL,NULL,NULL,NULL,8582808847452448397,NULL,NULL,NULL,0,NULL,116,1798685802762,1798685802762,NULL,NULL,NULL,NULL,9,NULL,0,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,'globex',NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL);
INSERT INTO "heads" VALUES(5,'conformance','dump-75b367cc50be',653388084739321720,653388084739321720,1,0,4294967297,'437d3365235c4bdd253561feadacfd880cb924d6f338b632f9cf93e7ecfbff22',NULL,1798685862792,'parked',5,NULL,5,'[{"id":"open","child":{"key":"open"}},{"id":"mail","message":{"name":"mail","key":"k"}}]',NULL,0,'conformance','0','queue-40600b23ce5a',NULL,NULL,NULL,NULL,NULL,653388084739321720,NULL,NULL,NULL,0,NULL,709,1798685802781,1798685802864,NULL,NULL,NULL,NULL,9,NULL,0,NULL,NULL,60000,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL);
INSERT INTO "heads" VALUES(6,'conformance','dump-75b367cc50be~cr4cjikdlpuac7gqlbw2ny46dsd',3483492803914788738,3483492803914788738,1,0,4294967297,NULL,NULL,NULL,'completed',2,NULL,NULL,NULL,NULL,0,'conformance','0','queue-40600b23ce5a',NULL,NULL,5,653388084739321720,'done',653388084739321720,NULL,NULL,NULL,0,NULL,247,1798685802831,1798685802859,1798685802859,'completed','fa6e5718bd5d9417beaa3c279f83459c1c26d04df67ecbcdd5a0083389af72ab',NULL,9,NULL,0,NULL,NULL,60000,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL);
INSERT INTO "heads" VALUES(7,'conformance','dump-75b367cc50be~cydi2ae76y3gdsx6cjazyeja27x',692778671887789701,692778671887789701,1,0,0,NULL,NULL,NULL,'pending',1,NULL,NULL,NULL,NULL,0,'conformance','0','queue-40600b23ce5a',NULL,NULL,5,653388084739321720,'open',653388084739321720,NULL,NULL,NULL,0,NULL,237,1798685802842,1798685802842,NULL,NULL,NULL,NULL,9,NULL,0,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL);
INSERT INTO "heads" VALUES(8,'conformance','dump-8ee9d473bc51',7094818163464977716,7094818163464977716,1,0,4294967298,NULL,NULL,NULL,'running',4,NULL,NULL,NULL,NULL,0,'conformance','0','queue-40600b23ce5a',NULL,NULL,NULL,NULL,NULL,7094818163464977716,NULL,NULL,NULL,0,NULL,347,1798685802873,1798685802886,NULL,NULL,NULL,NULL,9,NULL,0,NULL,NULL,60000,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL);
INSERT INTO "heads" VALUES(9,'conformance','dump-9b2a7a1367f5',2017859939053380342,2017859939053380342,1,0,4294967298,NULL,NULL,NULL,'running',4,NULL,NULL,NULL,NULL,0,'conformance','0','queue-40600b23ce5a',NULL,NULL,NULL,NULL,NULL,2017859939053380342,1798685802908,3,1798686402908,0,NULL,284,1798685802889,1798685802908,NULL,NULL,NULL,NULL,9,NULL,0,NULL,NULL,60000,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL);
INSERT INTO "heads" VALUES(10,'conformance','dump-b8595ece5113',4768557890997765565,4768557890997765565,1,0,4294967297,NULL,NULL,NULL,'completed',2,NULL,NULL,NULL,NULL,0,'conformance','0','queue-40600b23ce5a',NULL,NULL,NULL,NULL,NULL,4768557890997765565,NULL,NULL,NULL,0,NULL,120,1798685802915,1798685802927,1798685802927,'completed','74234e98afe7498fb5daf1f36ac2d78acc339464f950703b8c019892f982b90b',NULL,9,NULL,0,NULL,NULL,60000,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL);
INSERT INTO "heads" VALUES(11,'conformance','dump-15c07027c1db',6549472888770270910,6549472888770270910,1,0,4294967297,NULL,NULL,NULL,'failed',2,NULL,NULL,NULL,NULL,0,'conformance','0','queue-40600b23ce5a',NULL,NULL,NULL,NULL,NULL,6549472888770270910,NULL,NULL,NULL,0,NULL,120,1798685802935,1798685802950,1798685802950,'failed','74234e98afe7498fb5daf1f36ac2d78acc339464f950703b8c019892f982b90b',NULL,9,NULL,0,NULL,NULL,60000,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL);
INSERT INTO "heads" VALUES(12,'conformance','dump-1be2df4e2e88',3570844767048439977,3570844767048439977,1,0,4294967297,NULL,NULL,NULL,'cancelled',3,NULL,NULL,NULL,NULL,0,'conformance','0','queue-40600b23ce5a',NULL,NULL,NULL,NULL,NULL,3570844767048439977,1798685802966,2,NULL,0,NULL,190,1798685802955,1798685802971,1798685802971,'cancelled','a723364d1fcd892c771c8d912aed4007e60b5995ed3239220993916027c3b112',NULL,9,NULL,0,NULL,NULL,60000,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL);
INSERT INTO "heads" VALUES(13,'conformance','dump-5a077c86776f',3066095816886113136,3066095816886113136,1,0,4294967297,NULL,NULL,NULL,'completed',2,NULL,NULL,NULL,NULL,0,'conformance','0','queue-40600b23ce5a',NULL,NULL,NULL,NULL,NULL,3066095816886113136,NULL,NULL,NULL,0,NULL,120,1798685802976,1798685802992,1798685802992,'completed','74234e98afe7498fb5daf1f36ac2d78acc339464f950703b8c019892f982b90b',NULL,9,NULL,0,NULL,NULL,60000,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL);
INSERT INTO "heads" VALUES(14,'conformance','dump-1d2768d1eb5d',8527758081416151371,8527758081416151371,1,0,4294967297,NULL,NULL,NULL,'deleted',2,NULL,NULL,NULL,NULL,0,'conformance','0','queue-40600b23ce5a',NULL,NULL,NULL,NULL,NULL,8527758081416151371,NULL,NULL,NULL,0,NULL,0,1798685803003,1798685803023,1798685803017,'completed','74234e98afe7498fb5daf1f36ac2d78acc339464f950703b8c019892f982b90b',NULL,9,NULL,0,NULL,NULL,60000,NULL,NULL,NULL,NULL,'a request of a client',NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL);
INSERT INTO "heads" VALUES(15,'conformance','serial~6978861894308287506',6978861894308287506,6978861894308287506,1,0,0,NULL,NULL,NULL,'cancelled',2,NULL,NULL,NULL,NULL,0,'conformance','0','serial',NULL,NULL,NULL,NULL,NULL,6978861894308287506,NULL,NULL,NULL,0,NULL,190,1798685803031,1798685803036,1798685803036,'cancelled','4cfd92ec61b574b658c6e2b96f6b26bb57a57ff7a9a94a1d853e54d15e06f8d9',NULL,9,NULL,0,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,2140614853283852322,'',NULL,NULL,NULL,NULL,NULL,NULL,NULL);
INSERT INTO "heads" VALUES(16,'conformance','serial',2140614853283852322,2140614853283852322,1,0,0,NULL,NULL,NULL,'pending',1,NULL,NULL,NULL,NULL,0,'conformance','0','serial',NULL,NULL,NULL,NULL,NULL,2140614853283852322,NULL,NULL,NULL,0,NULL,119,1798685803036,1798685803036,NULL,NULL,NULL,NULL,9,NULL,0,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,'',NULL,NULL,NULL,NULL,NULL,NULL,NULL);
INSERT INTO "heads" VALUES(17,'conformance','dump-dcc2bd751e7e~863330706938145421',863330706938145421,863330706938145421,1,0,4294967297,NULL,NULL,NULL,'continued',4,NULL,NULL,NULL,NULL,0,'conformance','0','queue-40600b23ce5a',NULL,NULL,NULL,NULL,NULL,863330706938145421,NULL,NULL,NULL,0,NULL,486,1798685803043,1798685803082,1798685803082,'continued','dd0da912c16e4bb2a00d9d078922116c8e04b3ec750f33c8972ec4b483e9eb36',NULL,9,NULL,0,NULL,NULL,60000,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL);
INSERT INTO "heads" VALUES(18,'conformance','dump-dcc2bd751e7e~cd3sobb2j26w337lzi4kmye5wxm',930844269119969250,930844269119969250,1,0,0,NULL,NULL,NULL,'pending',1,NULL,NULL,NULL,NULL,0,'conformance','0','queue-40600b23ce5a',NULL,NULL,17,863330706938145421,'kept',863330706938145421,NULL,NULL,NULL,0,NULL,237,1798685803061,1798685803061,NULL,NULL,NULL,NULL,9,NULL,0,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL);
INSERT INTO "heads" VALUES(19,'conformance','dump-dcc2bd751e7e',4605873167794657806,863330706938145421,2,0,4294967297,NULL,NULL,NULL,'pending',1,NULL,NULL,NULL,NULL,0,'conformance','0','queue-40600b23ce5a',NULL,NULL,NULL,NULL,NULL,863330706938145421,NULL,NULL,NULL,0,NULL,116,1798685803082,1798685803082,NULL,NULL,NULL,NULL,9,NULL,0,NULL,NULL,60000,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL);
INSERT INTO "heads" VALUES(20,'conformance','dump-43ac8addec22',8947053722357124368,8947053722357124368,1,0,4294967298,'b98f20fdf4a3fa56cf6e762d62823f0ea59faa122d0fe69ce6a76b2bb34aa8e1','owner-edc47b5ba9f4',1798685863113,'running',1,NULL,NULL,NULL,NULL,0,'conformance','0','queue-40600b23ce5a',NULL,NULL,NULL,NULL,NULL,8947053722357124368,NULL,NULL,NULL,1,NULL,116,1798685803088,1798685803095,NULL,NULL,NULL,NULL,9,NULL,0,NULL,NULL,60000,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL);
INSERT INTO "heads" VALUES(21,'conformance','dump-02d6e69e450f',2241979560171836860,2241979560171836860,1,0,4294967297,'034d08cc0ff132f0700a85c3d6dc1b5e742ebbd5d35bea4de69223a603ed990b','owner-e963531b51e7',1798685863131,'running',2,NULL,NULL,NULL,NULL,0,'conformance','0','queue-40600b23ce5a',NULL,NULL,NULL,NULL,NULL,2241979560171836860,NULL,NULL,NULL,0,NULL,132,1798685803123,1798685803131,NULL,NULL,NULL,NULL,9,NULL,0,NULL,NULL,60000,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL);
INSERT INTO "heads" VALUES(22,'conformance','dump-40f4f8fe1139',3715593564327830271,3715593564327830271,1,0,4294967297,NULL,NULL,NULL,'parked',2,NULL,2,'[{"id":"timer","timer":{"wake_at":1798685803143,"delay_ms":null}}]',1798685803143,0,'conformance','0','queue-40600b23ce5a',NULL,NULL,NULL,NULL,NULL,3715593564327830271,NULL,NULL,NULL,0,NULL,215,1798685803135,1798685803143,NULL,NULL,NULL,NULL,9,NULL,0,NULL,NULL,60000,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL);
INSERT INTO "heads" VALUES(23,'conformance','dump-993274a5666a',3535775995181152672,3535775995181152672,1,0,4294967297,'2e37d8988ced7c81c0267509aac73b49e37a613c50c62ad33349b0789d034d0b',NULL,1798685863168,'parked',2,NULL,2,'[{"id":"~budget a02ea0ecca40a7f2cb77a10d798b9012 5 wait","timer":{"wake_at":null,"delay_ms":null}}]',NULL,0,'conformance','0','queue-40600b23ce5a',NULL,NULL,NULL,NULL,NULL,3535775995181152672,NULL,NULL,NULL,0,NULL,248,1798685803163,1798685803179,NULL,NULL,NULL,NULL,9,NULL,0,NULL,NULL,60000,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,'[{"id":"a02ea0ecca40a7f2cb77a10d798b9012","unit":"usd","amount":"10","name":"budget-a76b252108af","key":"acme","chain":null,"then":"wait"}]',NULL,NULL,NULL,NULL,NULL,NULL);
INSERT INTO "heads" VALUES(24,'dumped','nightly~run-d640178cc8f0',2354712213765018518,2354712213765018518,1,0,0,NULL,NULL,NULL,'pending',1,NULL,NULL,NULL,NULL,0,'conformance','0','q',NULL,NULL,NULL,NULL,NULL,2354712213765018518,NULL,NULL,NULL,0,NULL,1155,1798685803200,1798685803200,NULL,NULL,NULL,NULL,9,NULL,0,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL);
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
INSERT INTO "inbox" VALUES(5,'message-0646f839d1fb',1,'mail','other','{"x":1}',NULL,1798685802870,0,NULL,NULL,'{"x":"Decimal"}',NULL,NULL,NULL,NULL);
INSERT INTO "inbox" VALUES(8,'message-22b09bcde6ed',1,'mail',NULL,'{"text":"é\\u0000"}',NULL,1798685802886,1,3,1798685802886,NULL,NULL,NULL,NULL,NULL);
INSERT INTO "inbox" VALUES(17,'read',1,'mail',NULL,'null',NULL,1798685803068,0,3,1798685803075,NULL,NULL,NULL,NULL,NULL);
INSERT INTO "inbox" VALUES(19,'message-a3272a21b9e7',2,'mail',NULL,'null',NULL,1798685803079,0,NULL,NULL,NULL,NULL,NULL,NULL,NULL);
CREATE TABLE lane_changes (
    id       INTEGER PRIMARY KEY,
    place    TEXT NOT NULL,
    "group"  TEXT NOT NULL,
    priority INTEGER NOT NULL, -- the highest of the executions that it may concern
    freed_at INTEGER -- when a slot became free, or a limit changed
);
INSERT INTO "lane_changes" VALUES(1,'conformance/queue-a18b6b83e20a','globex',0,NULL);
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
INSERT INTO "lanes" VALUES('conformance/queue-a18b6b83e20a','acme','9 1 2 conformance@0','conformance@0',9,0,1,1,NULL,1,0);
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
INSERT INTO "leader_leases" VALUES('dumped','somebody',1,1798685804256,NULL,1000);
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
INSERT INTO "limits" VALUES(1,'conformance','queue-a18b6b83e20a','*',NULL,0,NULL,NULL,NULL,1798685802714);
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
INSERT INTO "nodes" VALUES('timers.old','timers','0.1.0','["redrives"]',1798685803258);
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
INSERT INTO "outbox" VALUES(1,1,'loom.notify-resume.v1','conformance/dump-16bc59580535','{"namespace":"conformance","execution":"dump-16bc59580535","incarnation":"2321947576832096151","queue":"queue-40600b23ce5a","workflow":"conformance","reason":"started","sequence":1}',NULL,1798685802693,0,NULL);
INSERT INTO "outbox" VALUES(2,3,'loom.notify-resume.v1','conformance/lanes-c593dd00a6a5','{"namespace":"conformance","execution":"lanes-c593dd00a6a5","incarnation":"8898725236087927415","queue":"queue-a18b6b83e20a","workflow":"conformance","reason":"started","sequence":1}',NULL,1798685802733,0,NULL);
INSERT INTO "outbox" VALUES(3,4,'loom.notify-resume.v1','conformance/lanes-43a80f94c98f','{"namespace":"conformance","execution":"lanes-43a80f94c98f","incarnation":"8582808847452448397","queue":"queue-a18b6b83e20a","workflow":"conformance","reason":"started","sequence":1}',NULL,1798685802762,0,NULL);
INSERT INTO "outbox" VALUES(4,5,'loom.notify-resume.v1','conformance/dump-75b367cc50be','{"namespace":"conformance","execution":"dump-75b367cc50be","incarnation":"653388084739321720","queue":"queue-40600b23ce5a","workflow":"conformance","reason":"started","sequence":1}',NULL,1798685802781,0,NULL);
INSERT INTO "outbox" VALUES(5,6,'loom.notify-resume.v1','conformance/dump-75b367cc50be~cr4cjikdlpuac7gqlbw2ny46dsd','{"namespace":"conformance","execution":"dump-75b367cc50be~cr4cjikdlpuac7gqlbw2ny46dsd","incarnation":"3483492803914788738","queue":"queue-40600b23ce5a","workflow":"conformance","reason":"started","sequence":1}',NULL,1798685802831,0,NULL);
INSERT INTO "outbox" VALUES(6,7,'loom.notify-resume.v1','conformance/dump-75b367cc50be~cydi2ae76y3gdsx6cjazyeja27x','{"namespace":"conformance","execution":"dump-75b367cc50be~cydi2ae76y3gdsx6cjazyeja27x","incarnation":"692778671887789701","queue":"queue-40600b23ce5a","workflow":"conformance","reason":"started","sequence":1}',NULL,1798685802842,0,NULL);
INSERT INTO "outbox" VALUES(7,6,'loom.child-done.v1','conformance/dump-75b367cc50be','{"namespace":"conformance","parent":"dump-75b367cc50be","parent_incarnation":"653388084739321720","child_key":"done","child":"dump-75b367cc50be~cr4cjikdlpuac7gqlbw2ny46dsd","child_incarnation":"3483492803914788738","status":"completed","sequence":2}',NULL,1798685802859,0,NULL);
INSERT INTO "outbox" VALUES(8,5,'loom.execution-parked.v1','conformance/dump-75b367cc50be','{"namespace":"conformance","execution":"dump-75b367cc50be","incarnation":"653388084739321720","park_seq":5,"wait_kinds":["child","message"]}',NULL,1798685802864,0,NULL);
INSERT INTO "outbox" VALUES(9,8,'loom.notify-resume.v1','conformance/dump-8ee9d473bc51','{"namespace":"conformance","execution":"dump-8ee9d473bc51","incarnation":"7094818163464977716","queue":"queue-40600b23ce5a","workflow":"conformance","reason":"started","sequence":1}',NULL,1798685802873,0,NULL);
INSERT INTO "outbox" VALUES(10,8,'loom.execution-parked.v1','conformance/dump-8ee9d473bc51','{"namespace":"conformance","execution":"dump-8ee9d473bc51","incarnation":"7094818163464977716","park_seq":2,"wait_kinds":["message"]}',NULL,1798685802883,0,NULL);
INSERT INTO "outbox" VALUES(11,8,'loom.notify-resume.v1','conformance/dump-8ee9d473bc51','{"namespace":"conformance","execution":"dump-8ee9d473bc51","incarnation":"7094818163464977716","queue":"queue-40600b23ce5a","workflow":"conformance","reason":"send","sequence":4}',NULL,1798685802886,0,NULL);
INSERT INTO "outbox" VALUES(12,9,'loom.notify-resume.v1','conformance/dump-9b2a7a1367f5','{"namespace":"conformance","execution":"dump-9b2a7a1367f5","incarnation":"2017859939053380342","queue":"queue-40600b23ce5a","workflow":"conformance","reason":"started","sequence":1}',NULL,1798685802889,0,NULL);
INSERT INTO "outbox" VALUES(13,9,'loom.execution-parked.v1','conformance/dump-9b2a7a1367f5','{"namespace":"conformance","execution":"dump-9b2a7a1367f5","incarnation":"2017859939053380342","park_seq":2,"wait_kinds":["timer"]}',NULL,1798685802898,0,NULL);
INSERT INTO "outbox" VALUES(14,9,'loom.execution-parked.v1','conformance/dump-9b2a7a1367f5','{"namespace":"conformance","execution":"dump-9b2a7a1367f5","incarnation":"2017859939053380342","park_seq":2,"wait_kinds":[]}',NULL,1798685802908,0,NULL);
INSERT INTO "outbox" VALUES(15,9,'loom.notify-resume.v1','conformance/dump-9b2a7a1367f5','{"namespace":"conformance","execution":"dump-9b2a7a1367f5","incarnation":"2017859939053380342","queue":"queue-40600b23ce5a","workflow":"conformance","reason":"cancel","sequence":4}',NULL,1798685802908,0,NULL);
INSERT INTO "outbox" VALUES(16,10,'loom.notify-resume.v1','conformance/dump-b8595ece5113','{"namespace":"conformance","execution":"dump-b8595ece5113","incarnation":"4768557890997765565","queue":"queue-40600b23ce5a","workflow":"conformance","reason":"started","sequence":1}',NULL,1798685802915,0,NULL);
INSERT INTO "outbox" VALUES(17,11,'loom.notify-resume.v1','conformance/dump-15c07027c1db','{"namespace":"conformance","execution":"dump-15c07027c1db","incarnation":"6549472888770270910","queue":"queue-40600b23ce5a","workflow":"conformance","reason":"started","sequence":1}',NULL,1798685802935,0,NULL);
INSERT INTO "outbox" VALUES(18,12,'loom.notify-resume.v1','conformance/dump-1be2df4e2e88','{"namespace":"conformance","execution":"dump-1be2df4e2e88","incarnation":"3570844767048439977","queue":"queue-40600b23ce5a","workflow":"conformance","reason":"started","sequence":1}',NULL,1798685802955,0,NULL);
INSERT INTO "outbox" VALUES(19,12,'loom.notify-resume.v1','conformance/dump-1be2df4e2e88','{"namespace":"conformance","execution":"dump-1be2df4e2e88","incarnation":"3570844767048439977","queue":null,"workflow":"conformance","reason":"cancel","sequence":2}',NULL,1798685802966,0,NULL);
INSERT INTO "outbox" VALUES(20,13,'loom.notify-resume.v1','conformance/dump-5a077c86776f','{"namespace":"conformance","execution":"dump-5a077c86776f","incarnation":"3066095816886113136","queue":"queue-40600b23ce5a","workflow":"conformance","reason":"started","sequence":1}',NULL,1798685802976,0,NULL);
INSERT INTO "outbox" VALUES(21,14,'loom.notify-resume.v1','conformance/dump-1d2768d1eb5d','{"namespace":"conformance","execution":"dump-1d2768d1eb5d","incarnation":"8527758081416151371","queue":"queue-40600b23ce5a","workflow":"conformance","reason":"started","sequence":1}',NULL,1798685803003,0,NULL);
INSERT INTO "outbox" VALUES(22,15,'loom.notify-resume.v1','conformance/serial','{"namespace":"conformance","execution":"serial","incarnation":"6978861894308287506","queue":"serial","workflow":"conformance","reason":"started","sequence":1}',NULL,1798685803031,0,NULL);
INSERT INTO "outbox" VALUES(23,16,'loom.notify-resume.v1','conformance/serial','{"namespace":"conformance","execution":"serial","incarnation":"2140614853283852322","queue":"serial","workflow":"conformance","reason":"started","sequence":1}',NULL,1798685803036,0,NULL);
INSERT INTO "outbox" VALUES(24,17,'loom.notify-resume.v1','conformance/dump-dcc2bd751e7e','{"namespace":"conformance","execution":"dump-dcc2bd751e7e","incarnation":"863330706938145421","queue":"queue-40600b23ce5a","workflow":"conformance","reason":"started","sequence":1}',NULL,1798685803043,0,NULL);
INSERT INTO "outbox" VALUES(25,18,'loom.notify-resume.v1','conformance/dump-dcc2bd751e7e~cd3sobb2j26w337lzi4kmye5wxm','{"namespace":"conformance","execution":"dump-dcc2bd751e7e~cd3sobb2j26w337lzi4kmye5wxm","incarnation":"930844269119969250","queue":"queue-40600b23ce5a","workflow":"conformance","reason":"started","sequence":1}',NULL,1798685803061,0,NULL);
INSERT INTO "outbox" VALUES(26,17,'loom.notify-resume.v1','conformance/dump-dcc2bd751e7e','{"namespace":"conformance","execution":"dump-dcc2bd751e7e","incarnation":"863330706938145421","queue":null,"workflow":"conformance","reason":"send","sequence":2}',NULL,1798685803068,0,NULL);
INSERT INTO "outbox" VALUES(27,17,'loom.notify-resume.v1','conformance/dump-dcc2bd751e7e','{"namespace":"conformance","execution":"dump-dcc2bd751e7e","incarnation":"863330706938145421","queue":null,"workflow":"conformance","reason":"send","sequence":3}',NULL,1798685803079,0,NULL);
INSERT INTO "outbox" VALUES(28,19,'loom.notify-resume.v1','conformance/dump-dcc2bd751e7e','{"namespace":"conformance","execution":"dump-dcc2bd751e7e","incarnation":"4605873167794657806","queue":"queue-40600b23ce5a","workflow":"conformance","reason":"continued","sequence":1}',NULL,1798685803082,0,NULL);
INSERT INTO "outbox" VALUES(29,20,'loom.notify-resume.v1','conformance/dump-43ac8addec22','{"namespace":"conformance","execution":"dump-43ac8addec22","incarnation":"8947053722357124368","queue":"queue-40600b23ce5a","workflow":"conformance","reason":"started","sequence":1}',NULL,1798685803088,0,NULL);
INSERT INTO "outbox" VALUES(30,20,'loom.notify-resume.v1','conformance/dump-43ac8addec22','{"namespace":"conformance","execution":"dump-43ac8addec22","incarnation":"8947053722357124368","queue":"queue-40600b23ce5a","workflow":"conformance","reason":"released","sequence":1}',NULL,1798685803107,0,NULL);
INSERT INTO "outbox" VALUES(31,21,'loom.notify-resume.v1','conformance/dump-02d6e69e450f','{"namespace":"conformance","execution":"dump-02d6e69e450f","incarnation":"2241979560171836860","queue":"queue-40600b23ce5a","workflow":"conformance","reason":"started","sequence":1}',NULL,1798685803123,0,NULL);
INSERT INTO "outbox" VALUES(32,22,'loom.notify-resume.v1','conformance/dump-40f4f8fe1139','{"namespace":"conformance","execution":"dump-40f4f8fe1139","incarnation":"3715593564327830271","queue":"queue-40600b23ce5a","workflow":"conformance","reason":"started","sequence":1}',NULL,1798685803135,0,NULL);
INSERT INTO "outbox" VALUES(33,22,'loom.execution-parked.v1','conformance/dump-40f4f8fe1139','{"namespace":"conformance","execution":"dump-40f4f8fe1139","incarnation":"3715593564327830271","park_seq":2,"wait_kinds":["timer"]}',NULL,1798685803143,0,NULL);
INSERT INTO "outbox" VALUES(34,23,'loom.notify-resume.v1','conformance/dump-993274a5666a','{"namespace":"conformance","execution":"dump-993274a5666a","incarnation":"3535775995181152672","queue":"queue-40600b23ce5a","workflow":"conformance","reason":"started","sequence":1}',NULL,1798685803163,0,NULL);
INSERT INTO "outbox" VALUES(35,23,'loom.execution-parked.v1','conformance/dump-993274a5666a','{"namespace":"conformance","execution":"dump-993274a5666a","incarnation":"3535775995181152672","park_seq":2,"wait_kinds":["timer"]}',NULL,1798685803179,0,NULL);
INSERT INTO "outbox" VALUES(36,0,'loom.execution-parked.v1','dumped/nightly~schedule','{"namespace":"dumped","execution":"nightly~schedule","incarnation":"0","park_seq":0,"wait_kinds":["schedule"]}',NULL,1798685803195,0,NULL);
INSERT INTO "outbox" VALUES(37,24,'loom.notify-resume.v1','dumped/nightly~run-d640178cc8f0','{"namespace":"dumped","execution":"nightly~run-d640178cc8f0","incarnation":"2354712213765018518","queue":"q","workflow":"conformance","reason":"started","sequence":1}',NULL,1798685803200,0,NULL);
INSERT INTO "outbox" VALUES(38,22,'loom.execution-parked.v1','conformance/dump-40f4f8fe1139','{"namespace":"conformance","execution":"dump-40f4f8fe1139","incarnation":"3715593564327830271","park_seq":2,"wait_kinds":["timer"]}',NULL,1798685803239,0,NULL);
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
INSERT INTO "past_messages" VALUES('conformance',863330706938145421,863330706938145421,'74234e98afe7498fb5daf1f36ac2d78acc339464f950703b8c019892f982b90b','read',1,'mail',NULL,NULL,0,1798685803075,NULL,NULL,NULL);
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
INSERT INTO "polls" VALUES('conformance','queue-a18b6b83e20a','conformance@0','owner-f190fab3064f',1798685802761,NULL,NULL);
INSERT INTO "polls" VALUES('dumped','q','conformance@0','worker',1798685803122,NULL,NULL);
CREATE TABLE queues (
    namespace TEXT    NOT NULL,
    name      TEXT    NOT NULL,
    paused    INTEGER NOT NULL DEFAULT 0, paused_at INTEGER, paused_by TEXT, turn INTEGER NOT NULL DEFAULT 0, last_turn INTEGER NOT NULL DEFAULT 0,
    PRIMARY KEY (namespace, name)
) STRICT, WITHOUT ROWID;
INSERT INTO "queues" VALUES('conformance','queue-a18b6b83e20a',1,1798685802773,NULL,0,1);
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
INSERT INTO "rates" VALUES('conformance','rate-000758932314','',1798685803159000,1000000000000000,0,1798685803159,2798685840000,'{}',0);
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
INSERT INTO "refusals" VALUES(20,4294967297,'events','stale',4294967298,1,1798685803119,1798685803119);
CREATE TABLE repairs (
    repair     INTEGER PRIMARY KEY,
    head       INTEGER NOT NULL,
    at         INTEGER NOT NULL,
    actor      TEXT,
    findings   TEXT    NOT NULL, -- JSON
    old_values TEXT, -- JSON; null for an acceptance
    reason     TEXT  -- of an acceptance
) STRICT;
INSERT INTO "repairs" VALUES(1,22,1798685803239,NULL,'["head-behind: wake_at is 1 in the head, but 1798685803143 by the log"]','{"head":{"wake_at":1},"edges":[]}',NULL);
CREATE TABLE reports (
    number INTEGER PRIMARY KEY AUTOINCREMENT,
    head   INTEGER NOT NULL,
    step   TEXT    NOT NULL,
    start  INTEGER NOT NULL, -- the place of the first value among those of the step
    "values" TEXT  NOT NULL, -- a JSON array
    fence  INTEGER NOT NULL -- the token of the writer
, reported_at INTEGER) STRICT;
INSERT INTO "reports" VALUES(1,5,'answer',0,'["The","cat"]',4294967297,1798685802825);
CREATE TABLE reservations (
    namespace   TEXT NOT NULL,
    budget_id   TEXT NOT NULL,
    incarnation INTEGER NOT NULL,
    token       INTEGER NOT NULL,
    reservation INTEGER NOT NULL,
    amount      TEXT NOT NULL,
    PRIMARY KEY (incarnation, token, reservation, budget_id)
) STRICT;
INSERT INTO "reservations" VALUES('conformance','a02ea0ecca40a7f2cb77a10d798b9012',3535775995181152672,4294967297,0,'7.5');
CREATE TABLE rollouts (
    namespace TEXT NOT NULL,
    queue     TEXT NOT NULL,
    workflow  TEXT NOT NULL,
    "current" TEXT NOT NULL,
    candidate TEXT,
    percent   INTEGER NOT NULL,
    previous  TEXT,
    chosen_at INTEGER NOT NULL,
    chosen_by TEXT,
    PRIMARY KEY (namespace, queue, workflow)
) STRICT;
INSERT INTO "rollouts" VALUES('dumped','q','rolled','2',NULL,0,NULL,1798685803191,NULL);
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
INSERT INTO "schedules" VALUES('dumped','nightly',5056253758454517523,3,'0 3 * * *','Europe/Berlin',NULL,0,'skip','latest','{"workflow":"conformance","queue":"q","recreate":false}',1798685803195,NULL,1,'so that it stays as it is',NULL,NULL,NULL,1798685803211,NULL,1,'nightly~run-d640178cc8f0',0,NULL,0,NULL,NULL,NULL,NULL,0,NULL,NULL,'null',NULL,NULL,NULL,NULL,NULL);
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
INSERT INTO "seen_keys" VALUES('conformance','serial','call first',6978861894308287506,'ee372e06c32c0af7a66b5aa436711fc1c8eb383035e553a7a907f32c37ffe062','{"execution":{"namespace":"conformance","execution_id":"serial","incarnation":"6978861894308287506"},"chain":"6978861894308287506","token":"0","status":"pending","created":true}',1798685803031);
INSERT INTO "seen_keys" VALUES('conformance','serial','chain 6978861894308287506',6978861894308287506,NULL,NULL,1798685803036);
INSERT INTO "seen_keys" VALUES('conformance','serial','call replacement',2140614853283852322,'ee372e06c32c0af7a66b5aa436711fc1c8eb383035e553a7a907f32c37ffe062','{"execution":{"namespace":"conformance","execution_id":"serial","incarnation":"2140614853283852322"},"chain":"2140614853283852322","token":"0","status":"pending","created":true}',1798685803036);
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
INSERT INTO "tallies" VALUES(60000,'','',1798685760000,'cancelled',0,2,0);
INSERT INTO "tallies" VALUES(60000,'','',1798685760000,'completed',0,4,70);
INSERT INTO "tallies" VALUES(60000,'','',1798685760000,'failed',0,1,0);
INSERT INTO "tallies" VALUES(60000,'','',1798685760000,'started',0,23,0);
INSERT INTO "tallies" VALUES(60000,'','',1798685760000,'waiting',0,10,0);
INSERT INTO "tallies" VALUES(60000,'conformance','',1798685760000,'cancelled',0,2,0);
INSERT INTO "tallies" VALUES(60000,'conformance','',1798685760000,'completed',0,4,70);
INSERT INTO "tallies" VALUES(60000,'conformance','',1798685760000,'failed',0,1,0);
INSERT INTO "tallies" VALUES(60000,'conformance','',1798685760000,'started',0,22,0);
INSERT INTO "tallies" VALUES(60000,'conformance','',1798685760000,'waiting',0,9,0);
INSERT INTO "tallies" VALUES(60000,'conformance','conformance',1798685760000,'cancelled',0,2,0);
INSERT INTO "tallies" VALUES(60000,'conformance','conformance',1798685760000,'completed',10,3,42);
INSERT INTO "tallies" VALUES(60000,'conformance','conformance',1798685760000,'completed',20,1,28);
INSERT INTO "tallies" VALUES(60000,'conformance','conformance',1798685760000,'failed',0,1,0);
INSERT INTO "tallies" VALUES(60000,'conformance','conformance',1798685760000,'started',0,22,0);
INSERT INTO "tallies" VALUES(60000,'dumped','',1798685760000,'started',0,1,0);
INSERT INTO "tallies" VALUES(60000,'dumped','',1798685760000,'waiting',0,1,0);
INSERT INTO "tallies" VALUES(60000,'dumped','conformance',1798685760000,'started',0,1,0);
INSERT INTO "tallies" VALUES(1800000,'','',1798684200000,'cancelled',0,2,0);
INSERT INTO "tallies" VALUES(1800000,'','',1798684200000,'completed',0,4,70);
INSERT INTO "tallies" VALUES(1800000,'','',1798684200000,'failed',0,1,0);
INSERT INTO "tallies" VALUES(1800000,'','',1798684200000,'started',0,23,0);
INSERT INTO "tallies" VALUES(1800000,'','',1798684200000,'waiting',0,10,0);
INSERT INTO "tallies" VALUES(1800000,'conformance','',1798684200000,'cancelled',0,2,0);
INSERT INTO "tallies" VALUES(1800000,'conformance','',1798684200000,'completed',0,4,70);
INSERT INTO "tallies" VALUES(1800000,'conformance','',1798684200000,'failed',0,1,0);
INSERT INTO "tallies" VALUES(1800000,'conformance','',1798684200000,'started',0,22,0);
INSERT INTO "tallies" VALUES(1800000,'conformance','',1798684200000,'waiting',0,9,0);
INSERT INTO "tallies" VALUES(1800000,'conformance','conformance',1798684200000,'cancelled',0,2,0);
INSERT INTO "tallies" VALUES(1800000,'conformance','conformance',1798684200000,'completed',10,3,42);
INSERT INTO "tallies" VALUES(1800000,'conformance','conformance',1798684200000,'completed',20,1,28);
INSERT INTO "tallies" VALUES(1800000,'conformance','conformance',1798684200000,'failed',0,1,0);
INSERT INTO "tallies" VALUES(1800000,'conformance','conformance',1798684200000,'started',0,22,0);
INSERT INTO "tallies" VALUES(1800000,'dumped','',1798684200000,'started',0,1,0);
INSERT INTO "tallies" VALUES(1800000,'dumped','',1798684200000,'waiting',0,1,0);
INSERT INTO "tallies" VALUES(1800000,'dumped','conformance',1798684200000,'started',0,1,0);
CREATE TABLE tally_cursor (
    one           INTEGER PRIMARY KEY CHECK (one = 1),
    counted_until INTEGER NOT NULL,
    backlogs      TEXT   NOT NULL, -- JSON: by namespace, at that time
    round         TEXT   NOT NULL -- the id of the round that wrote this row
) STRICT;
INSERT INTO "tally_cursor" VALUES(1,1798685803252,'{"conformance": 9, "dumped": 1, "": 10}','6d183cff97fb016f');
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
INSERT INTO "troubles" VALUES(11,6549472888770270910,0,'conformance','f05de1efbe7cca16','conformance','failed',1798685802950,0,'{"error": "failed", "message": "", "place": "", "source": "", "through": []}');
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
INSERT INTO "versions" VALUES('conformance','queue-a18b6b83e20a','conformance','0',1798685802761);
INSERT INTO "versions" VALUES('dumped','q','conformance','0',1798685803122);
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
INSERT INTO "sqlite_sequence" VALUES('outbox',38);
INSERT INTO "sqlite_sequence" VALUES('reports',1);
INSERT INTO "sqlite_sequence" VALUES('approvals',1);
COMMIT;
PRAGMA user_version = 34;
