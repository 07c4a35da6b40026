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
INSERT INTO "approvals" VALUES(1,21,'conformance','dump-1523d7fa474a',471425491466550177,471425491466550177,'conformance','refund','null','{}','[]',NULL,'open',1798443120681,NULL,NULL,NULL,NULL,NULL);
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
INSERT INTO "audits" VALUES(1,1,1547057099253184349,1,1,'4552779e1c8e49770a1867d5a7169c2d1907a2b0363789899823d2643cad00b4','{"port_version":14,"fold":{"last_seq":1},"digest":"4552779e1c8e49770a1867d5a7169c2d1907a2b0363789899823d2643cad00b4","size":116,"workflow":"conformance"}',NULL,NULL,NULL);
INSERT INTO "audits" VALUES(2,1,6199719552372402642,1,1,'11137422ef836212af0cf109e28fa33eb4f87d7064e13ae4e2e0fa220158f840','{"port_version":14,"fold":{"last_seq":1},"digest":"11137422ef836212af0cf109e28fa33eb4f87d7064e13ae4e2e0fa220158f840","size":100,"workflow":"conformance"}',NULL,NULL,NULL);
INSERT INTO "audits" VALUES(22,1,927585566077085769,1,2,'6a4c680cd6e295e798fc1fbb8e77c403264896206197af87d528601c0c673d54','{"port_version":14,"fold":{"status":"parked","last_seq":2,"park_seq":2,"greatest_fence":"4294967297"},"digest":"6a4c680cd6e295e798fc1fbb8e77c403264896206197af87d528601c0c673d54","size":215,"has_begun":true,"workflow":"conformance"}','[{"id":"timer","timer":{"wake_at":1798443120664,"delay_ms":null}}]',NULL,NULL);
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
INSERT INTO "budget_waits" VALUES('conformance','cab4af5913c5b247b209f0ff12455f34',1212307414426616439,0,2,5.0,1798443120770);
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
INSERT INTO "budgets" VALUES('conformance','cab4af5913c5b247b209f0ff12455f34','budget-9f8413e7ebfe','acme','usd',NULL,'10',NULL,'7.5',2.5,0,NULL,NULL);
CREATE TABLE clock (only INTEGER PRIMARY KEY CHECK (only = 1), seen_at INTEGER NOT NULL);
INSERT INTO "clock" VALUES(1,1798443120947);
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
INSERT INTO "edges" VALUES(1,5,5402586975252694643,'done','conformance','dump-cdc880a327ad~cwajgtdd2ado5q7mhog4itjkqc5',1768518679224955876,'completed','{"paid":3}','cancel','chain',0,NULL,'conformance@0','74234e98afe7498fb5daf1f36ac2d78acc339464f950703b8c019892f982b90b',0,0,NULL,0);
INSERT INTO "edges" VALUES(2,5,5402586975252694643,'open','conformance','dump-cdc880a327ad~cjy5yld2v6sqqh2idpl22li3o2v',8416332182111907604,'open',NULL,'cancel','chain',0,NULL,'conformance@0','74234e98afe7498fb5daf1f36ac2d78acc339464f950703b8c019892f982b90b',0,0,NULL,0);
INSERT INTO "edges" VALUES(3,19,4947821208142382114,'kept','conformance','dump-b4dae9136f48~ch4lwyuject3y6trkwv34uj4g2a',982302110684406342,'open',NULL,'cancel','chain',0,NULL,'conformance@0','74234e98afe7498fb5daf1f36ac2d78acc339464f950703b8c019892f982b90b',0,0,NULL,0);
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
INSERT INTO "events" VALUES(1,1,'EXECUTION_STARTED','{"workflow":"conformance","code_version":"0","queue":"queue-12e91ba00fe4","input":null,"parent":null,"cancel":false}',NULL,0,1,NULL,NULL,'key-4f7ea9020829','504c4364500921aff465d77328d48eb66925d02160624ddaa1fa88a8f40c8b56',NULL,1798443119504,NULL);
INSERT INTO "events" VALUES(2,1,'EXECUTION_STARTED','{"workflow":"conformance","code_version":"0","queue":null,"input":null,"parent":null,"cancel":false}',NULL,0,1,NULL,NULL,'key-79b6582410f6','92a5ab62a4d0febcdee96192eececa9f012b7e0231bb8f590fad8edef2ff8d0a',NULL,1798443119523,NULL);
INSERT INTO "events" VALUES(3,1,'EXECUTION_STARTED','{"workflow":"conformance","code_version":"0","queue":"queue-fc09ebfb8d0c","input":null,"parent":null,"cancel":false}',NULL,0,1,NULL,NULL,'key-714ce382044d','e29a23f27af17259fa21ee46491af2c2f901922f29de8236da386a1699c46e2e',NULL,1798443119538,NULL);
INSERT INTO "events" VALUES(4,1,'EXECUTION_STARTED','{"workflow":"conformance","code_version":"0","queue":"queue-fc09ebfb8d0c","input":null,"parent":null,"cancel":false}',NULL,0,1,NULL,NULL,'key-726687adf433','41db50c4eed19596059b6c93e23d8a741ad64f3476e0e855fa99728bf7ccb72c',NULL,1798443119618,NULL);
INSERT INTO "events" VALUES(5,1,'EXECUTION_STARTED','{"workflow":"conformance","code_version":"0","queue":"queue-12e91ba00fe4","input":null,"parent":null,"cancel":false}',NULL,0,1,NULL,NULL,'key-b9edc281dad0','a8210a781b16523fa2091313dbbaa0eea1d3fa773dfaa736a7cf5f584baf8590',NULL,1798443119659,NULL);
INSERT INTO "events" VALUES(5,2,'loaded','{"loom.value":"8dd8c429f56aeaccae1c540f78a366e07f80c0a73bb128291b6bca3ba349abc9","bytes":7}',NULL,4294967297,0,NULL,NULL,'key-dfd9ba8396ef','da12ebfe4cca478b9ca79e5ccf0ff63c988cbbb723864885a318327d198f379f',NULL,1798443119728,NULL);
INSERT INTO "events" VALUES(5,3,'CHILD_STARTED','{"key":"done","child":{"namespace":"conformance","execution_id":"dump-cdc880a327ad~cwajgtdd2ado5q7mhog4itjkqc5","incarnation":"1768518679224955876"},"workflow":"conformance","attached":false}',NULL,4294967297,1,NULL,NULL,'key-4aa543e8ebe5','2b26d09eb4b3112bbcf1ed33960a4c6ff7d850ee1049cce0ab29650d7b898632',NULL,1798443119748,NULL);
INSERT INTO "events" VALUES(5,4,'CHILD_STARTED','{"key":"open","child":{"namespace":"conformance","execution_id":"dump-cdc880a327ad~cjy5yld2v6sqqh2idpl22li3o2v","incarnation":"8416332182111907604"},"workflow":"conformance","attached":false}',NULL,4294967297,1,NULL,NULL,'key-7a37984b308c','9ffc616af701f1a0eb3a6fc4b1ae0700f03351bee41bdd1434e035fb5c71d8c3',NULL,1798443119768,NULL);
INSERT INTO "events" VALUES(5,5,'EXECUTION_SUSPENDED','{"waits":[{"id":"open","child":{"key":"open"}},{"id":"mail","message":{"name":"mail","key":"k"}}],"seen_cancel_seq":null}',NULL,4294967297,1,NULL,NULL,'key-b7740d9c7ec9','b3f6eae522b3b54d55b2b23aab17baffdf6f9526e7037eb2dc6133d6dae49203',NULL,1798443119830,NULL);
INSERT INTO "events" VALUES(6,1,'EXECUTION_STARTED','{"workflow":"conformance","code_version":"0","queue":"queue-12e91ba00fe4","input":null,"parent":{"namespace":"conformance","execution_id":"dump-cdc880a327ad","incarnation":"5402586975252694643","key":"done"},"cancel":false}',NULL,0,1,NULL,NULL,NULL,NULL,NULL,1798443119748,NULL);
INSERT INTO "events" VALUES(6,2,'EXECUTION_COMPLETED','{"paid":3}',NULL,4294967297,1,NULL,NULL,'key-3c2a9819320e','b4a9ccfd645fb34feec53f42adce684861c8f1a0c80bd799a40fe0eefb91d2f4',NULL,1798443119807,NULL);
INSERT INTO "events" VALUES(7,1,'EXECUTION_STARTED','{"workflow":"conformance","code_version":"0","queue":"queue-12e91ba00fe4","input":null,"parent":{"namespace":"conformance","execution_id":"dump-cdc880a327ad","incarnation":"5402586975252694643","key":"open"},"cancel":false}',NULL,0,1,NULL,NULL,NULL,NULL,NULL,1798443119768,NULL);
INSERT INTO "events" VALUES(8,1,'EXECUTION_STARTED','{"workflow":"conformance","code_version":"0","queue":"queue-12e91ba00fe4","input":null,"parent":null,"cancel":false}',NULL,0,1,NULL,NULL,'key-261f4ac580f1','2cd87423cd8047ffcd5da8b843a23b965f31dd0630b9c6f9613989e6bb9c5fd7',NULL,1798443119863,NULL);
INSERT INTO "events" VALUES(8,2,'EXECUTION_SUSPENDED','{"waits":[{"id":"mail","message":{"name":"mail","key":null}}],"seen_cancel_seq":null}',NULL,4294967297,1,NULL,NULL,'key-0d74ff5046e5','8455042253d27e12b82132ea3d43420ce31ce2f2497dc0ee4f7835b24e82f4ec',NULL,1798443119907,NULL);
INSERT INTO "events" VALUES(8,3,'MESSAGE_CONSUMED','{"message_id":"message-87b0ad53ea0b","name":"mail","key":null,"payload":{"text":"é\\u0000"},"wait":"mail"}',NULL,4294967298,1,NULL,NULL,NULL,NULL,NULL,1798443119932,NULL);
INSERT INTO "events" VALUES(8,4,'EXECUTION_RESUMED','{"wait":"mail","keys":null,"by":"send"}',NULL,4294967298,1,NULL,2,NULL,NULL,NULL,1798443119932,NULL);
INSERT INTO "events" VALUES(9,1,'EXECUTION_STARTED','{"workflow":"conformance","code_version":"0","queue":"queue-12e91ba00fe4","input":null,"parent":null,"cancel":false}',NULL,0,1,NULL,NULL,'key-2e049b5fe344','679aee97108318705846ff5b09ee38baca3319d5830f32c56d20ee9fbb2866b1',NULL,1798443119959,NULL);
INSERT INTO "events" VALUES(9,2,'EXECUTION_SUSPENDED','{"waits":[{"id":"timer","timer":{"wake_at":1798446719981,"delay_ms":null}}],"seen_cancel_seq":null}',NULL,4294967297,1,NULL,NULL,'key-b936a4427e6b','c21b4d3f2f79f9658bb8962d7092ae4927ce129d9e80e0232f3314da0f02b5db',NULL,1798443119981,NULL);
INSERT INTO "events" VALUES(9,3,'EXECUTION_CANCEL_REQUESTED','{"by":"request","reason":null}',NULL,4294967297,1,NULL,NULL,NULL,NULL,NULL,1798443120002,NULL);
INSERT INTO "events" VALUES(9,4,'EXECUTION_RESUMED','{"wait":null,"keys":null,"by":"cancel"}',NULL,4294967298,1,NULL,2,NULL,NULL,NULL,1798443120002,NULL);
INSERT INTO "events" VALUES(10,1,'EXECUTION_STARTED','{"workflow":"conformance","code_version":"0","queue":"queue-12e91ba00fe4","input":null,"parent":null,"cancel":false}',NULL,0,1,NULL,NULL,'key-7bba221de7f7','7e6ec2ce30d3e778931fa0bf3c42494005e59acd4b5d763323086d8f605afcf5',NULL,1798443120022,NULL);
INSERT INTO "events" VALUES(10,2,'EXECUTION_COMPLETED','null',NULL,4294967297,1,NULL,NULL,'key-3ad8f0073802','40e54a31d94ac179bb1cf51188f4e5aa7c37dc95ee8944f1305f3313faeb8cf1',NULL,1798443120071,NULL);
INSERT INTO "events" VALUES(11,1,'EXECUTION_STARTED','{"workflow":"conformance","code_version":"0","queue":"queue-12e91ba00fe4","input":null,"parent":null,"cancel":false}',NULL,0,1,NULL,NULL,'key-380279a02b73','6747044cd15a78eea8c913083b6cc7cd5badfb80291047c760788ff5589a3e52',NULL,1798443120085,NULL);
INSERT INTO "events" VALUES(11,2,'EXECUTION_FAILED','null',NULL,4294967297,1,NULL,NULL,'key-c2a1a98c643d','651b0a6d9e9c2567a5c11de1a7581455636ffd07743c7ec579d3c6d6630f86a3',NULL,1798443120122,NULL);
INSERT INTO "events" VALUES(12,1,'EXECUTION_STARTED','{"workflow":"conformance","code_version":"0","queue":"queue-12e91ba00fe4","input":null,"parent":null,"cancel":false}',NULL,0,1,NULL,NULL,'key-aaf47f295c35','392bcd7b2def68f42bb10c8d7320e7d16d96cbcf50fd25e749e4a95f14678a00',NULL,1798443120137,NULL);
INSERT INTO "events" VALUES(12,2,'EXECUTION_CANCEL_REQUESTED','{"by":"request","reason":null}',NULL,4294967297,1,NULL,NULL,NULL,NULL,NULL,1798443120182,NULL);
INSERT INTO "events" VALUES(12,3,'EXECUTION_CANCELLED','{"by":"request","reason":null,"detail":null}',NULL,4294967297,1,NULL,NULL,'key-2a8e3601ee4b','92aa1860b45d8655a25f3eb8a576275449d81404802866811a948e2c1df1ca9b',NULL,1798443120193,NULL);
INSERT INTO "events" VALUES(13,1,'EXECUTION_STARTED','{"workflow":"conformance","code_version":"0","queue":"queue-12e91ba00fe4","input":null,"parent":null,"cancel":false}',NULL,0,1,NULL,NULL,'key-5b8654ec321a','49b1d8ca0f90ab688b3c0f8095e76a1948ef64eebb5009bee81ba46037be3f30',NULL,1798443120212,NULL);
INSERT INTO "events" VALUES(13,2,'EXECUTION_COMPLETED','null',NULL,4294967297,1,NULL,NULL,'key-7aaeb55d63c4','54bb68513eba3ac7491fe5fdd5bfd3607de61bb4c70c0e869552027cfb072642',NULL,1798443120250,NULL);
INSERT INTO "events" VALUES(15,1,'EXECUTION_STARTED','{"workflow":"conformance","code_version":"0","queue":"serial","input":null,"parent":null,"cancel":false}',NULL,0,1,NULL,NULL,'first','ee372e06c32c0af7a66b5aa436711fc1c8eb383035e553a7a907f32c37ffe062',NULL,1798443120349,NULL);
INSERT INTO "events" VALUES(15,2,'EXECUTION_CANCELLED','{"by":"request","reason":"a later start has replaced it","detail":null}',NULL,0,1,NULL,NULL,NULL,NULL,NULL,1798443120364,NULL);
INSERT INTO "events" VALUES(16,1,'EXECUTION_STARTED','{"workflow":"conformance","code_version":"0","queue":"serial","input":null,"parent":null,"cancel":false}',NULL,0,1,NULL,NULL,'replacement','ee372e06c32c0af7a66b5aa436711fc1c8eb383035e553a7a907f32c37ffe062',NULL,1798443120364,NULL);
INSERT INTO "events" VALUES(17,1,'EXECUTION_STARTED','{"workflow":"conformance","code_version":"0","queue":"queue-12e91ba00fe4","input":null,"parent":null,"cancel":false}',NULL,0,1,NULL,NULL,'key-f708fddb6906','d9accbfceda8c710222ecaaca18bddfe284f4d2abf712f00fdaaf2edbe698118',NULL,1798443120390,NULL);
INSERT INTO "events" VALUES(17,2,'CHILD_STARTED','{"key":"kept","child":{"namespace":"conformance","execution_id":"dump-b4dae9136f48~ch4lwyuject3y6trkwv34uj4g2a","incarnation":"982302110684406342"},"workflow":"conformance","attached":false}',NULL,4294967297,1,NULL,NULL,'key-333c55dfb51a','76d50f866ee3cff2674373ae3f45b5f1dd84ee414cb27b71ec2d55ac77a7ab4a',NULL,1798443120428,NULL);
INSERT INTO "events" VALUES(17,3,'EXECUTION_CONTINUED','{"next":{"namespace":"conformance","execution_id":"dump-b4dae9136f48","incarnation":"4947821208142382114"}}',NULL,4294967297,1,NULL,NULL,'key-6f68e6ae5cc4','9b56ca1420afdb128affce518de0c54a9a2870e98debc8bd68115d1883926a75',NULL,1798443120470,NULL);
INSERT INTO "events" VALUES(18,1,'EXECUTION_STARTED','{"workflow":"conformance","code_version":"0","queue":"queue-12e91ba00fe4","input":null,"parent":{"namespace":"conformance","execution_id":"dump-b4dae9136f48","incarnation":"6703696698096422588","key":"kept"},"cancel":false}',NULL,0,1,NULL,NULL,NULL,NULL,NULL,1798443120428,NULL);
INSERT INTO "events" VALUES(19,1,'EXECUTION_STARTED','{"workflow":"conformance","code_version":"0","queue":"queue-12e91ba00fe4","input":null,"parent":null,"cancel":false}',NULL,4294967297,1,NULL,NULL,NULL,NULL,NULL,1798443120470,NULL);
INSERT INTO "events" VALUES(20,1,'EXECUTION_STARTED','{"workflow":"conformance","code_version":"0","queue":"queue-12e91ba00fe4","input":null,"parent":null,"cancel":false}',NULL,0,1,NULL,NULL,'key-b1ce213c83dc','c6ac98dc80f28df519874e9d3b378001f25462881496b79c49afce0d25220c96',NULL,1798443120493,NULL);
INSERT INTO "events" VALUES(21,1,'EXECUTION_STARTED','{"workflow":"conformance","code_version":"0","queue":"queue-12e91ba00fe4","input":null,"parent":null,"cancel":false}',NULL,0,1,NULL,NULL,'key-1dcbd7989f13','0f5828e8223de67c86f8a328b9e9e3e4f618bcf88efa1d9d195435141134c8ef',NULL,1798443120600,NULL);
INSERT INTO "events" VALUES(21,2,'EXECUTION_APPROVAL_REQUESTED','{"key":"refund"}',NULL,4294967297,1,NULL,NULL,'key-e38bd0bf0b81','989d0170fb7c5f8fd1396e0b2e672c29dbfb2001dbd3a14f0aa8d030840a4939',NULL,1798443120681,NULL);
INSERT INTO "events" VALUES(22,1,'EXECUTION_STARTED','{"workflow":"conformance","code_version":"0","queue":"queue-12e91ba00fe4","input":null,"parent":null,"cancel":false}',NULL,0,1,NULL,NULL,'key-1ce9647ace6a','88c5cf713331184cec94e081ed512b4c38bfe42bf03b89a38ba8853fb5372ddb',NULL,1798443120636,NULL);
INSERT INTO "events" VALUES(22,2,'EXECUTION_SUSPENDED','{"waits":[{"id":"timer","timer":{"wake_at":1798443120664,"delay_ms":null}}],"seen_cancel_seq":null}',NULL,4294967297,1,NULL,NULL,'key-3deb7bfa1581','ea5692a088254e728da876fcea36a5ed6ef1102de433a023bba9e0fb89ce606d',NULL,1798443120664,NULL);
INSERT INTO "events" VALUES(23,1,'EXECUTION_STARTED','{"workflow":"conformance","code_version":"0","queue":"queue-12e91ba00fe4","input":null,"parent":null,"cancel":false}',NULL,0,1,NULL,NULL,'key-b371088a114b','e0f768e145ee431835db171a6e2ee66a9209c13d1daf7ea5315e29d2b70ae4b5',NULL,1798443120710,NULL);
INSERT INTO "events" VALUES(23,2,'EXECUTION_SUSPENDED','{"waits":[{"id":"~budget cab4af5913c5b247b209f0ff12455f34 5 wait","timer":{"wake_at":null,"delay_ms":null}}],"seen_cancel_seq":null}',NULL,4294967297,1,NULL,NULL,'key-aea03ea3d135','38af36c6b695fcd4d37035a814b427808ca2e931617d40f73e9e9820a622cf75',NULL,1798443120770,NULL);
INSERT INTO "events" VALUES(24,1,'EXECUTION_STARTED','{"workflow":"conformance","code_version":"0","queue":"q","input":null,"parent":null,"cancel":false,"schedule":{"name":"nightly","time":1798443120000,"offset_s":3600,"zone":"Europe/Berlin","rules":"VFppZjIAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAQAAAAEAAAAAAAAAVFppZjIAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAA8AAAABAAAABL/////b6Jh+P////+bDBdg/////5vV2vD/////nNmukP////+dpLWQ/////565kJD/////n4SXkP/////ICXGQ/////8znSxD/////zakXkP/////OokMQ/////8+SNBD/////0IIlEP/////RchYQ/////9G2lgD/////0li+gP/////SoU8Q/////9NjG5D/////1EsjkP/////VOdEg/////9Vn55D/////1ahzAP/////WKbQQ/////9csGhD/////2AmWEP/////ZAsGQ/////9npeBAAAAAAE01EEAAAAAAUM/qQAAAAABUj65AAAAAAFhPckAAAAAAXA82QAAAAABfzvpAAAAAAGOOvkAAAAAAZ06CQAAAAABrDkZAAAAAAG7y9EAAAAAAcrK4QAAAAAB2cnxAAAAAAHoyQEAAAAAAffIEQAAAAACBschAAAAAAIVxjEAAAAAAiTFQQAAAAACM8RRAAAAAAJCw2EAAAAAAlHCcQAAAAACYMGBAAAAAAJwVDkAAAAAAn9TSQAAAAACjlJZAAAAAAKdUWkAAAAAAqxQeQAAAAACu0+JAAAAAALKTpkAAAAAAtlNqQAAAAAC6Ey5AAAAAAL3S8kAAAAAAwZK2QAAAAADFd2RACAQIBAgECAQIBAgECAQMBAgECAQMBAgECAQIBAgECAQIBAgECAQIBAgECAQIBAgECAQIBAgECAQIBAgEAAAyIAAAAABwgAQQAAA4QAAkAACowAQ1MTVQAQ0VTVABDRVQAQ0VNVAAKQ0VULTFDRVNULE0zLjUuMCxNMTAuNS4wLzMK"}}',NULL,0,1,NULL,NULL,NULL,NULL,NULL,1798443120828,NULL);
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
INSERT INTO "firings" VALUES(4686055355126699202,1,1798443120000,NULL,1798443120828,'run','started','nightly~run-cd13c89af230',NULL);
CREATE TABLE grants (
    head  INTEGER NOT NULL,
    token INTEGER NOT NULL,
    rule  TEXT    NOT NULL,
    owner TEXT,
    at    INTEGER NOT NULL,
    PRIMARY KEY (head, token)
) STRICT, WITHOUT ROWID;
INSERT INTO "grants" VALUES(5,4294967297,'claim','owner-5ad9dd29394b',1798443119686);
INSERT INTO "grants" VALUES(6,4294967297,'claim','owner-091f817c18c7',1798443119793);
INSERT INTO "grants" VALUES(8,4294967297,'claim','owner-6860bdaedfea',1798443119890);
INSERT INTO "grants" VALUES(9,4294967297,'claim','owner-04da38f3c2dc',1798443119974);
INSERT INTO "grants" VALUES(10,4294967297,'claim','owner-421c189a0ddc',1798443120048);
INSERT INTO "grants" VALUES(11,4294967297,'claim','owner-35f6aca3f7a2',1798443120103);
INSERT INTO "grants" VALUES(12,4294967297,'claim','owner-98004e840bd7',1798443120162);
INSERT INTO "grants" VALUES(13,4294967297,'claim','owner-dd8fe79815c0',1798443120233);
INSERT INTO "grants" VALUES(17,4294967297,'claim','owner-10a5997d4d56',1798443120415);
INSERT INTO "grants" VALUES(20,4294967297,'claim','owner-bcaaa73ac37a',1798443120522);
INSERT INTO "grants" VALUES(20,4294967298,'claim','owner-2d63e132be75',1798443120556);
INSERT INTO "grants" VALUES(21,4294967297,'claim','owner-ea8a445633ae',1798443120626);
INSERT INTO "grants" VALUES(22,4294967297,'claim','owner-ed7d0ad95897',1798443120650);
INSERT INTO "grants" VALUES(23,4294967297,'claim','owner-d531e118c725',1798443120723);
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
    delay_ms            INTEGER, rules INTEGER, subject TEXT, postponed_until INTEGER, deletion TEXT, rerun_of TEXT, rerun_as INTEGER, "group" TEXT, priority INTEGER, shares_slot INTEGER, successor INTEGER, inbox_mark TEXT, budgets TEXT,
    UNIQUE (namespace, execution_id)
) STRICT;
INSERT INTO "heads" VALUES(1,'conformance','dump-d70a5af5bc46',1547057099253184349,1547057099253184349,1,0,0,NULL,NULL,NULL,'pending',1,NULL,NULL,NULL,NULL,0,'conformance','0','queue-12e91ba00fe4',NULL,NULL,NULL,NULL,NULL,1547057099253184349,NULL,NULL,NULL,0,NULL,116,1798443119504,1798443119504,NULL,NULL,NULL,NULL,7,NULL,0,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL);
INSERT INTO "heads" VALUES(2,'conformance','dump-19b7cc4570f5',6199719552372402642,6199719552372402642,1,1,0,NULL,NULL,NULL,'pending',1,NULL,NULL,NULL,NULL,0,'conformance','0',NULL,NULL,1798446719523,NULL,NULL,NULL,6199719552372402642,NULL,NULL,NULL,0,NULL,100,1798443119523,1798443119523,NULL,NULL,NULL,NULL,7,NULL,0,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL);
INSERT INTO "heads" VALUES(3,'conformance','lanes-a10a0e27317a',3546721971826621304,3546721971826621304,1,0,0,NULL,NULL,NULL,'pending',1,NULL,NULL,NULL,NULL,0,'conformance','0','queue-fc09ebfb8d0c',NULL,NULL,NULL,NULL,NULL,3546721971826621304,NULL,NULL,NULL,0,NULL,116,1798443119538,1798443119538,NULL,NULL,NULL,NULL,7,NULL,0,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,'acme',1,NULL,NULL,NULL,NULL);
INSERT INTO "heads" VALUES(4,'conformance','lanes-0c9d1706eb2d',1018570262107803100,1018570262107803100,1,0,0,NULL,NULL,NULL,'pending',1,NULL,NULL,NULL,NULL,0,'conformance','0','queue-fc09ebfb8d0c',NULL,NULL,NULL,NULL,NULL,1018570262107803100,NULL,NULL,NULL,0,NULL,116,1798443119618,1798443119618,NULL,NULL,NULL,NULL,7,NULL,0,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,'globex',NULL,NULL,NULL,NULL,NULL);
INSERT INTO "heads" VALUES(5,'conformance','dump-cdc880a327ad',5402586975252694643,5402586975252694643,1,0,4294967297,'c7b58a72352bf42fcce5e29c99556acd5b703eaefc9db1365190eb71b57b07b5',NULL,1798443179686,'parked',5,NULL,5,'[{"id":"open","child":{"key":"open"}},{"id":"mail","message":{"name":"mail","key":"k"}}]',NULL,0,'conformance','0','queue-12e91ba00fe4',NULL,NULL,NULL,NULL,NULL,5402586975252694643,NULL,NULL,NULL,0,NULL,710,1798443119659,1798443119830,NULL,NULL,NULL,NULL,7,NULL,0,NULL,NULL,60000,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL);
INSERT INTO "heads" VALUES(6,'conformance','dump-cdc880a327ad~cwajgtdd2ado5q7mhog4itjkqc5',1768518679224955876,1768518679224955876,1,0,4294967297,NULL,NULL,NULL,'completed',2,NULL,NULL,NULL,NULL,0,'conformance','0','queue-12e91ba00fe4',NULL,NULL,5,5402586975252694643,'done',5402586975252694643,NULL,NULL,NULL,0,NULL,233,1798443119748,1798443119807,1798443119807,'completed','fa6e5718bd5d9417beaa3c279f83459c1c26d04df67ecbcdd5a0083389af72ab',NULL,7,NULL,0,NULL,NULL,60000,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL);
INSERT INTO "heads" VALUES(7,'conformance','dump-cdc880a327ad~cjy5yld2v6sqqh2idpl22li3o2v',8416332182111907604,8416332182111907604,1,0,0,NULL,NULL,NULL,'pending',1,NULL,NULL,NULL,NULL,0,'conformance','0','queue-12e91ba00fe4',NULL,NULL,5,5402586975252694643,'open',5402586975252694643,NULL,NULL,NULL,0,NULL,223,1798443119768,1798443119768,NULL,NULL,NULL,NULL,7,NULL,0,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL);
INSERT INTO "heads" VALUES(8,'conformance','dump-28dfb4d3c856',1424880432990033682,1424880432990033682,1,0,4294967298,NULL,NULL,NULL,'running',4,NULL,NULL,NULL,NULL,0,'conformance','0','queue-12e91ba00fe4',NULL,NULL,NULL,NULL,NULL,1424880432990033682,NULL,NULL,NULL,0,NULL,347,1798443119863,1798443119932,NULL,NULL,NULL,NULL,7,NULL,0,NULL,NULL,60000,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL);
INSERT INTO "heads" VALUES(9,'conformance','dump-eee4367fe0e0',7617985021923723120,7617985021923723120,1,0,4294967298,NULL,NULL,NULL,'running',4,NULL,NULL,NULL,NULL,0,'conformance','0','queue-12e91ba00fe4',NULL,NULL,NULL,NULL,NULL,7617985021923723120,1798443120002,3,1798443720002,0,NULL,284,1798443119959,1798443120002,NULL,NULL,NULL,NULL,7,NULL,0,NULL,NULL,60000,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL);
INSERT INTO "heads" VALUES(10,'conformance','dump-54920305eb3c',6184034413958191135,6184034413958191135,1,0,4294967297,NULL,NULL,NULL,'completed',2,NULL,NULL,NULL,NULL,0,'conformance','0','queue-12e91ba00fe4',NULL,NULL,NULL,NULL,NULL,6184034413958191135,NULL,NULL,NULL,0,NULL,120,1798443120022,1798443120071,1798443120071,'completed','74234e98afe7498fb5daf1f36ac2d78acc339464f950703b8c019892f982b90b',NULL,7,NULL,0,NULL,NULL,60000,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL);
INSERT INTO "heads" VALUES(11,'conformance','dump-ca27624a221f',2394705522632405265,2394705522632405265,1,0,4294967297,NULL,NULL,NULL,'failed',2,NULL,NULL,NULL,NULL,0,'conformance','0','queue-12e91ba00fe4',NULL,NULL,NULL,NULL,NULL,2394705522632405265,NULL,NULL,NULL,0,NULL,120,1798443120085,1798443120122,1798443120122,'failed','74234e98afe7498fb5daf1f36ac2d78acc339464f950703b8c019892f982b90b',NULL,7,NULL,0,NULL,NULL,60000,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL);
INSERT INTO "heads" VALUES(12,'conformance','dump-f4b58b951ffc',5359107650748699583,5359107650748699583,1,0,4294967297,NULL,NULL,NULL,'cancelled',3,NULL,NULL,NULL,NULL,0,'conformance','0','queue-12e91ba00fe4',NULL,NULL,NULL,NULL,NULL,5359107650748699583,1798443120182,2,NULL,0,NULL,190,1798443120137,1798443120193,1798443120193,'cancelled','a723364d1fcd892c771c8d912aed4007e60b5995ed3239220993916027c3b112',NULL,7,NULL,0,NULL,NULL,60000,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL);
INSERT INTO "heads" VALUES(13,'conformance','dump-9f5cc264e152',5023171047370142502,5023171047370142502,1,0,4294967297,NULL,NULL,NULL,'completed',2,NULL,NULL,NULL,NULL,0,'conformance','0','queue-12e91ba00fe4',NULL,NULL,NULL,NULL,NULL,5023171047370142502,NULL,NULL,NULL,0,NULL,120,1798443120212,1798443120250,1798443120250,'completed','74234e98afe7498fb5daf1f36ac2d78acc339464f950703b8c019892f982b90b',NULL,7,NULL,0,NULL,NULL,60000,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL);
INSERT INTO "heads" VALUES(14,'conformance','dump-129ee1c5f1ea',1879274819159088643,1879274819159088643,1,0,4294967297,NULL,NULL,NULL,'deleted',2,NULL,NULL,NULL,NULL,0,'conformance','0','queue-12e91ba00fe4',NULL,NULL,NULL,NULL,NULL,1879274819159088643,NULL,NULL,NULL,0,NULL,0,1798443120281,1798443120333,1798443120318,'completed','74234e98afe7498fb5daf1f36ac2d78acc339464f950703b8c019892f982b90b',NULL,7,NULL,0,NULL,NULL,60000,NULL,NULL,NULL,NULL,'a request of a client',NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL);
INSERT INTO "heads" VALUES(15,'conformance','serial~7594681888565931262',7594681888565931262,7594681888565931262,1,0,0,NULL,NULL,NULL,'cancelled',2,NULL,NULL,NULL,NULL,0,'conformance','0','serial',NULL,NULL,NULL,NULL,NULL,7594681888565931262,NULL,NULL,NULL,0,NULL,175,1798443120349,1798443120364,1798443120364,'cancelled','4cfd92ec61b574b658c6e2b96f6b26bb57a57ff7a9a94a1d853e54d15e06f8d9',NULL,7,NULL,0,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,5363656479950751474,'',NULL);
INSERT INTO "heads" VALUES(16,'conformance','serial',5363656479950751474,5363656479950751474,1,0,0,NULL,NULL,NULL,'pending',1,NULL,NULL,NULL,NULL,0,'conformance','0','serial',NULL,NULL,NULL,NULL,NULL,5363656479950751474,NULL,NULL,NULL,0,NULL,104,1798443120364,1798443120364,NULL,NULL,NULL,NULL,7,NULL,0,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,'',NULL);
INSERT INTO "heads" VALUES(17,'conformance','dump-b4dae9136f48~6703696698096422588',6703696698096422588,6703696698096422588,1,0,4294967297,NULL,NULL,NULL,'continued',3,NULL,NULL,NULL,NULL,0,'conformance','0','queue-12e91ba00fe4',NULL,NULL,NULL,NULL,NULL,6703696698096422588,NULL,NULL,NULL,0,NULL,413,1798443120390,1798443120470,1798443120470,'continued','ef941d9ea5eb65aeecaca645f5dfaf96331c37ca9bb145d9d82ffedeb3234b7d',NULL,7,NULL,0,NULL,NULL,60000,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL);
INSERT INTO "heads" VALUES(18,'conformance','dump-b4dae9136f48~ch4lwyuject3y6trkwv34uj4g2a',982302110684406342,982302110684406342,1,0,0,NULL,NULL,NULL,'pending',1,NULL,NULL,NULL,NULL,0,'conformance','0','queue-12e91ba00fe4',NULL,NULL,17,6703696698096422588,'kept',6703696698096422588,NULL,NULL,NULL,0,NULL,223,1798443120428,1798443120428,NULL,NULL,NULL,NULL,7,NULL,0,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL);
INSERT INTO "heads" VALUES(19,'conformance','dump-b4dae9136f48',4947821208142382114,6703696698096422588,2,0,4294967297,NULL,NULL,NULL,'pending',1,NULL,NULL,NULL,NULL,0,'conformance','0','queue-12e91ba00fe4',NULL,NULL,NULL,NULL,NULL,6703696698096422588,NULL,NULL,NULL,0,NULL,116,1798443120470,1798443120470,NULL,NULL,NULL,NULL,7,NULL,0,NULL,NULL,60000,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL);
INSERT INTO "heads" VALUES(20,'conformance','dump-6059857f12db',5893094195700834182,5893094195700834182,1,0,4294967298,'c8ab0f296c804688faf2fa3fa66148a3194d2616ae775d269ae3e3945de7b979','owner-2d63e132be75',1798443180556,'running',1,NULL,NULL,NULL,NULL,0,'conformance','0','queue-12e91ba00fe4',NULL,NULL,NULL,NULL,NULL,5893094195700834182,NULL,NULL,NULL,1,NULL,116,1798443120493,1798443120522,NULL,NULL,NULL,NULL,7,NULL,0,NULL,NULL,60000,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL);
INSERT INTO "heads" VALUES(21,'conformance','dump-1523d7fa474a',471425491466550177,471425491466550177,1,0,4294967297,'f146e650cec75714ff5169691304d0af939fb6f049f610c6a26355ae753d025f','owner-ea8a445633ae',1798443180626,'running',2,NULL,NULL,NULL,NULL,0,'conformance','0','queue-12e91ba00fe4',NULL,NULL,NULL,NULL,NULL,471425491466550177,NULL,NULL,NULL,0,NULL,132,1798443120600,1798443120626,NULL,NULL,NULL,NULL,7,NULL,0,NULL,NULL,60000,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL);
INSERT INTO "heads" VALUES(22,'conformance','dump-af192796922b',927585566077085769,927585566077085769,1,0,4294967297,NULL,NULL,NULL,'parked',2,NULL,2,'[{"id":"timer","timer":{"wake_at":1798443120664,"delay_ms":null}}]',1798443120664,0,'conformance','0','queue-12e91ba00fe4',NULL,NULL,NULL,NULL,NULL,927585566077085769,NULL,NULL,NULL,0,NULL,215,1798443120636,1798443120664,NULL,NULL,NULL,NULL,7,NULL,0,NULL,NULL,60000,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL);
INSERT INTO "heads" VALUES(23,'conformance','dump-781fad6f4eec',1212307414426616439,1212307414426616439,1,0,4294967297,'1186dd57bc95aaa0b48fab39e3056314558c1bfebc7b79eed113e099bf93bff1',NULL,1798443180723,'parked',2,NULL,2,'[{"id":"~budget cab4af5913c5b247b209f0ff12455f34 5 wait","timer":{"wake_at":null,"delay_ms":null}}]',NULL,0,'conformance','0','queue-12e91ba00fe4',NULL,NULL,NULL,NULL,NULL,1212307414426616439,NULL,NULL,NULL,0,NULL,248,1798443120710,1798443120770,NULL,NULL,NULL,NULL,7,NULL,0,NULL,NULL,60000,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,'[{"id":"cab4af5913c5b247b209f0ff12455f34","unit":"usd","amount":"10","name":"budget-9f8413e7ebfe","key":"acme","chain":null,"then":"wait"}]');
INSERT INTO "heads" VALUES(24,'dumped','nightly~run-cd13c89af230',4239617257352864180,4239617257352864180,1,0,0,NULL,NULL,NULL,'pending',1,NULL,NULL,NULL,NULL,0,'conformance','0','q',NULL,NULL,NULL,NULL,NULL,4239617257352864180,NULL,NULL,NULL,0,NULL,1140,1798443120828,1798443120828,NULL,NULL,NULL,NULL,7,NULL,0,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL);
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
INSERT INTO "inbox" VALUES(5,'message-a0c4b5a648bd',1,'mail','other','{"x":1}',NULL,1798443119847,0,NULL,NULL,'{"x":"Decimal"}',NULL,NULL,NULL,NULL);
INSERT INTO "inbox" VALUES(8,'message-87b0ad53ea0b',1,'mail',NULL,'{"text":"é\\u0000"}',NULL,1798443119932,1,3,1798443119932,NULL,NULL,NULL,NULL,NULL);
INSERT INTO "inbox" VALUES(19,'message-17f955744e02',1,'mail',NULL,'null',NULL,1798443120458,0,NULL,NULL,NULL,NULL,NULL,NULL,NULL);
CREATE TABLE lane_changes (
    id       INTEGER PRIMARY KEY,
    place    TEXT NOT NULL,
    "group"  TEXT NOT NULL,
    priority INTEGER NOT NULL, -- the highest of the executions that it may concern
    freed_at INTEGER -- when a slot became free, or a limit changed
);
INSERT INTO "lane_changes" VALUES(1,'conformance/queue-fc09ebfb8d0c','globex',0,NULL);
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
INSERT INTO "lanes" VALUES('conformance/queue-fc09ebfb8d0c','acme','7 1 2 conformance@0','conformance@0',7,0,1,1,NULL,1,0);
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
INSERT INTO "leader_leases" VALUES('dumped','somebody',1,1798443121946,NULL,1000);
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
INSERT INTO "limits" VALUES(1,'conformance','queue-fc09ebfb8d0c','*',NULL,0,NULL,NULL,NULL,1798443119529);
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
INSERT INTO "nodes" VALUES('timers.old','timers','0.1.0','["redrives"]',1798443120947);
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
INSERT INTO "outbox" VALUES(1,1,'loom.notify-resume.v1','conformance/dump-d70a5af5bc46','{"namespace":"conformance","execution":"dump-d70a5af5bc46","incarnation":"1547057099253184349","queue":"queue-12e91ba00fe4","workflow":"conformance","reason":"started","sequence":1}',NULL,1798443119504,0,NULL);
INSERT INTO "outbox" VALUES(2,3,'loom.notify-resume.v1','conformance/lanes-a10a0e27317a','{"namespace":"conformance","execution":"lanes-a10a0e27317a","incarnation":"3546721971826621304","queue":"queue-fc09ebfb8d0c","workflow":"conformance","reason":"started","sequence":1}',NULL,1798443119538,0,NULL);
INSERT INTO "outbox" VALUES(3,4,'loom.notify-resume.v1','conformance/lanes-0c9d1706eb2d','{"namespace":"conformance","execution":"lanes-0c9d1706eb2d","incarnation":"1018570262107803100","queue":"queue-fc09ebfb8d0c","workflow":"conformance","reason":"started","sequence":1}',NULL,1798443119618,0,NULL);
INSERT INTO "outbox" VALUES(4,5,'loom.notify-resume.v1','conformance/dump-cdc880a327ad','{"namespace":"conformance","execution":"dump-cdc880a327ad","incarnation":"5402586975252694643","queue":"queue-12e91ba00fe4","workflow":"conformance","reason":"started","sequence":1}',NULL,1798443119659,0,NULL);
INSERT INTO "outbox" VALUES(5,6,'loom.notify-resume.v1','conformance/dump-cdc880a327ad~cwajgtdd2ado5q7mhog4itjkqc5','{"namespace":"conformance","execution":"dump-cdc880a327ad~cwajgtdd2ado5q7mhog4itjkqc5","incarnation":"1768518679224955876","queue":"queue-12e91ba00fe4","workflow":"conformance","reason":"started","sequence":1}',NULL,1798443119748,0,NULL);
INSERT INTO "outbox" VALUES(6,7,'loom.notify-resume.v1','conformance/dump-cdc880a327ad~cjy5yld2v6sqqh2idpl22li3o2v','{"namespace":"conformance","execution":"dump-cdc880a327ad~cjy5yld2v6sqqh2idpl22li3o2v","incarnation":"8416332182111907604","queue":"queue-12e91ba00fe4","workflow":"conformance","reason":"started","sequence":1}',NULL,1798443119768,0,NULL);
INSERT INTO "outbox" VALUES(7,6,'loom.child-done.v1','conformance/dump-cdc880a327ad','{"namespace":"conformance","parent":"dump-cdc880a327ad","parent_incarnation":"5402586975252694643","child_key":"done","child":"dump-cdc880a327ad~cwajgtdd2ado5q7mhog4itjkqc5","child_incarnation":"1768518679224955876","status":"completed","sequence":2}',NULL,1798443119807,0,NULL);
INSERT INTO "outbox" VALUES(8,5,'loom.execution-parked.v1','conformance/dump-cdc880a327ad','{"namespace":"conformance","execution":"dump-cdc880a327ad","incarnation":"5402586975252694643","park_seq":5,"wait_kinds":["child","message"]}',NULL,1798443119830,0,NULL);
INSERT INTO "outbox" VALUES(9,8,'loom.notify-resume.v1','conformance/dump-28dfb4d3c856','{"namespace":"conformance","execution":"dump-28dfb4d3c856","incarnation":"1424880432990033682","queue":"queue-12e91ba00fe4","workflow":"conformance","reason":"started","sequence":1}',NULL,1798443119863,0,NULL);
INSERT INTO "outbox" VALUES(10,8,'loom.execution-parked.v1','conformance/dump-28dfb4d3c856','{"namespace":"conformance","execution":"dump-28dfb4d3c856","incarnation":"1424880432990033682","park_seq":2,"wait_kinds":["message"]}',NULL,1798443119907,0,NULL);
INSERT INTO "outbox" VALUES(11,8,'loom.notify-resume.v1','conformance/dump-28dfb4d3c856','{"namespace":"conformance","execution":"dump-28dfb4d3c856","incarnation":"1424880432990033682","queue":"queue-12e91ba00fe4","workflow":"conformance","reason":"send","sequence":4}',NULL,1798443119932,0,NULL);
INSERT INTO "outbox" VALUES(12,9,'loom.notify-resume.v1','conformance/dump-eee4367fe0e0','{"namespace":"conformance","execution":"dump-eee4367fe0e0","incarnation":"7617985021923723120","queue":"queue-12e91ba00fe4","workflow":"conformance","reason":"started","sequence":1}',NULL,1798443119959,0,NULL);
INSERT INTO "outbox" VALUES(13,9,'loom.execution-parked.v1','conformance/dump-eee4367fe0e0','{"namespace":"conformance","execution":"dump-eee4367fe0e0","incarnation":"7617985021923723120","park_seq":2,"wait_kinds":["timer"]}',NULL,1798443119981,0,NULL);
INSERT INTO "outbox" VALUES(14,9,'loom.execution-parked.v1','conformance/dump-eee4367fe0e0','{"namespace":"conformance","execution":"dump-eee4367fe0e0","incarnation":"7617985021923723120","park_seq":2,"wait_kinds":[]}',NULL,1798443120002,0,NULL);
INSERT INTO "outbox" VALUES(15,9,'loom.notify-resume.v1','conformance/dump-eee4367fe0e0','{"namespace":"conformance","execution":"dump-eee4367fe0e0","incarnation":"7617985021923723120","queue":"queue-12e91ba00fe4","workflow":"conformance","reason":"cancel","sequence":4}',NULL,1798443120002,0,NULL);
INSERT INTO "outbox" VALUES(16,10,'loom.notify-resume.v1','conformance/dump-54920305eb3c','{"namespace":"conformance","execution":"dump-54920305eb3c","incarnation":"6184034413958191135","queue":"queue-12e91ba00fe4","workflow":"conformance","reason":"started","sequence":1}',NULL,1798443120022,0,NULL);
INSERT INTO "outbox" VALUES(17,11,'loom.notify-resume.v1','conformance/dump-ca27624a221f','{"namespace":"conformance","execution":"dump-ca27624a221f","incarnation":"2394705522632405265","queue":"queue-12e91ba00fe4","workflow":"conformance","reason":"started","sequence":1}',NULL,1798443120085,0,NULL);
INSERT INTO "outbox" VALUES(18,12,'loom.notify-resume.v1','conformance/dump-f4b58b951ffc','{"namespace":"conformance","execution":"dump-f4b58b951ffc","incarnation":"5359107650748699583","queue":"queue-12e91ba00fe4","workflow":"conformance","reason":"started","sequence":1}',NULL,1798443120137,0,NULL);
INSERT INTO "outbox" VALUES(19,12,'loom.notify-resume.v1','conformance/dump-f4b58b951ffc','{"namespace":"conformance","execution":"dump-f4b58b951ffc","incarnation":"5359107650748699583","queue":null,"workflow":"conformance","reason":"cancel","sequence":2}',NULL,1798443120182,0,NULL);
INSERT INTO "outbox" VALUES(20,13,'loom.notify-resume.v1','conformance/dump-9f5cc264e152','{"namespace":"conformance","execution":"dump-9f5cc264e152","incarnation":"5023171047370142502","queue":"queue-12e91ba00fe4","workflow":"conformance","reason":"started","sequence":1}',NULL,1798443120212,0,NULL);
INSERT INTO "outbox" VALUES(21,14,'loom.notify-resume.v1','conformance/dump-129ee1c5f1ea','{"namespace":"conformance","execution":"dump-129ee1c5f1ea","incarnation":"1879274819159088643","queue":"queue-12e91ba00fe4","workflow":"conformance","reason":"started","sequence":1}',NULL,1798443120281,0,NULL);
INSERT INTO "outbox" VALUES(22,15,'loom.notify-resume.v1','conformance/serial','{"namespace":"conformance","execution":"serial","incarnation":"7594681888565931262","queue":"serial","workflow":"conformance","reason":"started","sequence":1}',NULL,1798443120349,0,NULL);
INSERT INTO "outbox" VALUES(23,16,'loom.notify-resume.v1','conformance/serial','{"namespace":"conformance","execution":"serial","incarnation":"5363656479950751474","queue":"serial","workflow":"conformance","reason":"started","sequence":1}',NULL,1798443120364,0,NULL);
INSERT INTO "outbox" VALUES(24,17,'loom.notify-resume.v1','conformance/dump-b4dae9136f48','{"namespace":"conformance","execution":"dump-b4dae9136f48","incarnation":"6703696698096422588","queue":"queue-12e91ba00fe4","workflow":"conformance","reason":"started","sequence":1}',NULL,1798443120390,0,NULL);
INSERT INTO "outbox" VALUES(25,18,'loom.notify-resume.v1','conformance/dump-b4dae9136f48~ch4lwyuject3y6trkwv34uj4g2a','{"namespace":"conformance","execution":"dump-b4dae9136f48~ch4lwyuject3y6trkwv34uj4g2a","incarnation":"982302110684406342","queue":"queue-12e91ba00fe4","workflow":"conformance","reason":"started","sequence":1}',NULL,1798443120428,0,NULL);
INSERT INTO "outbox" VALUES(26,17,'loom.notify-resume.v1','conformance/dump-b4dae9136f48','{"namespace":"conformance","execution":"dump-b4dae9136f48","incarnation":"6703696698096422588","queue":null,"workflow":"conformance","reason":"send","sequence":2}',NULL,1798443120458,0,NULL);
INSERT INTO "outbox" VALUES(27,19,'loom.notify-resume.v1','conformance/dump-b4dae9136f48','{"namespace":"conformance","execution":"dump-b4dae9136f48","incarnation":"4947821208142382114","queue":"queue-12e91ba00fe4","workflow":"conformance","reason":"continued","sequence":1}',NULL,1798443120470,0,NULL);
INSERT INTO "outbox" VALUES(28,20,'loom.notify-resume.v1','conformance/dump-6059857f12db','{"namespace":"conformance","execution":"dump-6059857f12db","incarnation":"5893094195700834182","queue":"queue-12e91ba00fe4","workflow":"conformance","reason":"started","sequence":1}',NULL,1798443120493,0,NULL);
INSERT INTO "outbox" VALUES(29,20,'loom.notify-resume.v1','conformance/dump-6059857f12db','{"namespace":"conformance","execution":"dump-6059857f12db","incarnation":"5893094195700834182","queue":"queue-12e91ba00fe4","workflow":"conformance","reason":"released","sequence":1}',NULL,1798443120538,0,NULL);
INSERT INTO "outbox" VALUES(30,21,'loom.notify-resume.v1','conformance/dump-1523d7fa474a','{"namespace":"conformance","execution":"dump-1523d7fa474a","incarnation":"471425491466550177","queue":"queue-12e91ba00fe4","workflow":"conformance","reason":"started","sequence":1}',NULL,1798443120600,0,NULL);
INSERT INTO "outbox" VALUES(31,22,'loom.notify-resume.v1','conformance/dump-af192796922b','{"namespace":"conformance","execution":"dump-af192796922b","incarnation":"927585566077085769","queue":"queue-12e91ba00fe4","workflow":"conformance","reason":"started","sequence":1}',NULL,1798443120636,0,NULL);
INSERT INTO "outbox" VALUES(32,22,'loom.execution-parked.v1','conformance/dump-af192796922b','{"namespace":"conformance","execution":"dump-af192796922b","incarnation":"927585566077085769","park_seq":2,"wait_kinds":["timer"]}',NULL,1798443120664,0,NULL);
INSERT INTO "outbox" VALUES(33,23,'loom.notify-resume.v1','conformance/dump-781fad6f4eec','{"namespace":"conformance","execution":"dump-781fad6f4eec","incarnation":"1212307414426616439","queue":"queue-12e91ba00fe4","workflow":"conformance","reason":"started","sequence":1}',NULL,1798443120710,0,NULL);
INSERT INTO "outbox" VALUES(34,23,'loom.execution-parked.v1','conformance/dump-781fad6f4eec','{"namespace":"conformance","execution":"dump-781fad6f4eec","incarnation":"1212307414426616439","park_seq":2,"wait_kinds":["timer"]}',NULL,1798443120770,0,NULL);
INSERT INTO "outbox" VALUES(35,0,'loom.execution-parked.v1','dumped/nightly~schedule','{"namespace":"dumped","execution":"nightly~schedule","incarnation":"0","park_seq":0,"wait_kinds":["schedule"]}',NULL,1798443120810,0,NULL);
INSERT INTO "outbox" VALUES(36,24,'loom.notify-resume.v1','dumped/nightly~run-cd13c89af230','{"namespace":"dumped","execution":"nightly~run-cd13c89af230","incarnation":"4239617257352864180","queue":"q","workflow":"conformance","reason":"started","sequence":1}',NULL,1798443120828,0,NULL);
INSERT INTO "outbox" VALUES(37,22,'loom.execution-parked.v1','conformance/dump-af192796922b','{"namespace":"conformance","execution":"dump-af192796922b","incarnation":"927585566077085769","park_seq":2,"wait_kinds":["timer"]}',NULL,1798443120887,0,NULL);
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
INSERT INTO "polls" VALUES('conformance','queue-fc09ebfb8d0c','conformance@0','owner-7e1a04250e77',1798443119606,NULL,NULL);
INSERT INTO "polls" VALUES('dumped','q','conformance@0','worker',1798443120578,NULL,NULL);
CREATE TABLE queues (
    namespace TEXT    NOT NULL,
    name      TEXT    NOT NULL,
    paused    INTEGER NOT NULL DEFAULT 0, paused_at INTEGER, paused_by TEXT, turn INTEGER NOT NULL DEFAULT 0, last_turn INTEGER NOT NULL DEFAULT 0,
    PRIMARY KEY (namespace, name)
) STRICT, WITHOUT ROWID;
INSERT INTO "queues" VALUES('conformance','queue-fc09ebfb8d0c',1,1798443119650,NULL,0,1);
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
INSERT INTO "rates" VALUES('conformance','rate-1aaee2da0d52','',1798443120698000,1000000000000000,0,1798443120698,2798443140000,'{}',0);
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
INSERT INTO "refusals" VALUES(20,4294967297,'events','stale',4294967298,1,1798443120574,1798443120574);
CREATE TABLE repairs (
    repair     INTEGER PRIMARY KEY,
    head       INTEGER NOT NULL,
    at         INTEGER NOT NULL,
    actor      TEXT,
    findings   TEXT    NOT NULL, -- JSON
    old_values TEXT, -- JSON; null for an acceptance
    reason     TEXT  -- of an acceptance
) STRICT;
INSERT INTO "repairs" VALUES(1,22,1798443120887,NULL,'["head-behind: wake_at is 1 in the head, but 1798443120664 by the log"]','{"head":{"wake_at":1},"edges":[]}',NULL);
CREATE TABLE reports (
    number INTEGER PRIMARY KEY AUTOINCREMENT,
    head   INTEGER NOT NULL,
    step   TEXT    NOT NULL,
    start  INTEGER NOT NULL, -- the place of the first value among those of the step
    "values" TEXT  NOT NULL, -- a JSON array
    fence  INTEGER NOT NULL -- the token of the writer
, reported_at INTEGER) STRICT;
INSERT INTO "reports" VALUES(1,5,'answer',0,'["The","cat"]',4294967297,1798443119743);
CREATE TABLE reservations (
    namespace   TEXT NOT NULL,
    budget_id   TEXT NOT NULL,
    incarnation INTEGER NOT NULL,
    token       INTEGER NOT NULL,
    reservation INTEGER NOT NULL,
    amount      TEXT NOT NULL,
    PRIMARY KEY (incarnation, token, reservation, budget_id)
) STRICT;
INSERT INTO "reservations" VALUES('conformance','cab4af5913c5b247b209f0ff12455f34',1212307414426616439,4294967297,0,'7.5');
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
INSERT INTO "schedules" VALUES('dumped','nightly',4686055355126699202,3,'0 3 * * *','Europe/Berlin',NULL,0,'skip','latest','{"workflow":"conformance","queue":"q","recreate":false}',1798443120810,NULL,1,'so that it stays as it is',NULL,NULL,NULL,1798443120846,NULL,1,'nightly~run-cd13c89af230',0,NULL,0,NULL,NULL,NULL,NULL,0,NULL,NULL,'null',NULL,NULL,NULL,NULL);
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
INSERT INTO "seen_keys" VALUES('conformance','serial','call first',7594681888565931262,'ee372e06c32c0af7a66b5aa436711fc1c8eb383035e553a7a907f32c37ffe062','{"execution":{"namespace":"conformance","execution_id":"serial","incarnation":"7594681888565931262"},"chain":"7594681888565931262","token":"0","status":"pending","created":true}',1798443120349);
INSERT INTO "seen_keys" VALUES('conformance','serial','chain 7594681888565931262',7594681888565931262,NULL,NULL,1798443120364);
INSERT INTO "seen_keys" VALUES('conformance','serial','call replacement',5363656479950751474,'ee372e06c32c0af7a66b5aa436711fc1c8eb383035e553a7a907f32c37ffe062','{"execution":{"namespace":"conformance","execution_id":"serial","incarnation":"5363656479950751474"},"chain":"5363656479950751474","token":"0","status":"pending","created":true}',1798443120364);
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
INSERT INTO "tallies" VALUES(60000,'','',1798443060000,'completed',0,1,59);
INSERT INTO "tallies" VALUES(60000,'','',1798443060000,'started',0,9,0);
INSERT INTO "tallies" VALUES(60000,'','',1798443120000,'cancelled',0,2,0);
INSERT INTO "tallies" VALUES(60000,'','',1798443120000,'completed',0,3,124);
INSERT INTO "tallies" VALUES(60000,'','',1798443120000,'failed',0,1,0);
INSERT INTO "tallies" VALUES(60000,'','',1798443120000,'started',0,14,0);
INSERT INTO "tallies" VALUES(60000,'','',1798443120000,'waiting',0,10,0);
INSERT INTO "tallies" VALUES(60000,'conformance','',1798443060000,'completed',0,1,59);
INSERT INTO "tallies" VALUES(60000,'conformance','',1798443060000,'started',0,9,0);
INSERT INTO "tallies" VALUES(60000,'conformance','',1798443120000,'cancelled',0,2,0);
INSERT INTO "tallies" VALUES(60000,'conformance','',1798443120000,'completed',0,3,124);
INSERT INTO "tallies" VALUES(60000,'conformance','',1798443120000,'failed',0,1,0);
INSERT INTO "tallies" VALUES(60000,'conformance','',1798443120000,'started',0,13,0);
INSERT INTO "tallies" VALUES(60000,'conformance','',1798443120000,'waiting',0,9,0);
INSERT INTO "tallies" VALUES(60000,'conformance','conformance',1798443060000,'completed',50,1,59);
INSERT INTO "tallies" VALUES(60000,'conformance','conformance',1798443060000,'started',0,9,0);
INSERT INTO "tallies" VALUES(60000,'conformance','conformance',1798443120000,'cancelled',0,2,0);
INSERT INTO "tallies" VALUES(60000,'conformance','conformance',1798443120000,'completed',30,2,75);
INSERT INTO "tallies" VALUES(60000,'conformance','conformance',1798443120000,'completed',40,1,49);
INSERT INTO "tallies" VALUES(60000,'conformance','conformance',1798443120000,'failed',0,1,0);
INSERT INTO "tallies" VALUES(60000,'conformance','conformance',1798443120000,'started',0,13,0);
INSERT INTO "tallies" VALUES(60000,'dumped','',1798443120000,'started',0,1,0);
INSERT INTO "tallies" VALUES(60000,'dumped','',1798443120000,'waiting',0,1,0);
INSERT INTO "tallies" VALUES(60000,'dumped','conformance',1798443120000,'started',0,1,0);
INSERT INTO "tallies" VALUES(1800000,'','',1798443000000,'cancelled',0,2,0);
INSERT INTO "tallies" VALUES(1800000,'','',1798443000000,'completed',0,4,183);
INSERT INTO "tallies" VALUES(1800000,'','',1798443000000,'failed',0,1,0);
INSERT INTO "tallies" VALUES(1800000,'','',1798443000000,'started',0,23,0);
INSERT INTO "tallies" VALUES(1800000,'','',1798443000000,'waiting',0,10,0);
INSERT INTO "tallies" VALUES(1800000,'conformance','',1798443000000,'cancelled',0,2,0);
INSERT INTO "tallies" VALUES(1800000,'conformance','',1798443000000,'completed',0,4,183);
INSERT INTO "tallies" VALUES(1800000,'conformance','',1798443000000,'failed',0,1,0);
INSERT INTO "tallies" VALUES(1800000,'conformance','',1798443000000,'started',0,22,0);
INSERT INTO "tallies" VALUES(1800000,'conformance','',1798443000000,'waiting',0,9,0);
INSERT INTO "tallies" VALUES(1800000,'conformance','conformance',1798443000000,'cancelled',0,2,0);
INSERT INTO "tallies" VALUES(1800000,'conformance','conformance',1798443000000,'completed',30,2,75);
INSERT INTO "tallies" VALUES(1800000,'conformance','conformance',1798443000000,'completed',40,1,49);
INSERT INTO "tallies" VALUES(1800000,'conformance','conformance',1798443000000,'completed',50,1,59);
INSERT INTO "tallies" VALUES(1800000,'conformance','conformance',1798443000000,'failed',0,1,0);
INSERT INTO "tallies" VALUES(1800000,'conformance','conformance',1798443000000,'started',0,22,0);
INSERT INTO "tallies" VALUES(1800000,'dumped','',1798443000000,'started',0,1,0);
INSERT INTO "tallies" VALUES(1800000,'dumped','',1798443000000,'waiting',0,1,0);
INSERT INTO "tallies" VALUES(1800000,'dumped','conformance',1798443000000,'started',0,1,0);
CREATE TABLE tally_cursor (
    one           INTEGER PRIMARY KEY CHECK (one = 1),
    counted_until INTEGER NOT NULL,
    backlogs      TEXT   NOT NULL, -- JSON: by namespace, at that time
    round         TEXT   NOT NULL -- the id of the round that wrote this row
) STRICT;
INSERT INTO "tally_cursor" VALUES(1,1798443120933,'{"conformance": 9, "dumped": 1, "": 10}','afa7b33b66931799');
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
INSERT INTO "troubles" VALUES(11,2394705522632405265,0,'conformance','f05de1efbe7cca16','conformance','failed',1798443120122,0,'{"error": "failed", "message": "", "place": "", "source": "", "through": []}');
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
INSERT INTO "versions" VALUES('conformance','queue-fc09ebfb8d0c','conformance','0',1798443119606);
INSERT INTO "versions" VALUES('dumped','q','conformance','0',1798443120578);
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
DELETE FROM "sqlite_sequence";
INSERT INTO "sqlite_sequence" VALUES('outbox',37);
INSERT INTO "sqlite_sequence" VALUES('reports',1);
INSERT INTO "sqlite_sequence" VALUES('approvals',1);
COMMIT;
PRAGMA user_version = 24;
