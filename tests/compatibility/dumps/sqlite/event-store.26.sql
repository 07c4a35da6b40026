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
INSERT INTO "approvals" VALUES(1,21,'conformance','dump-799c876473b3',7348667065944160853,7348667065944160853,'conformance','refund','null','{}','[]',NULL,'open',1798514049889,NULL,NULL,NULL,NULL,NULL);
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
INSERT INTO "audits" VALUES(1,1,2263728589288528508,1,1,'8c277066df9e9bf17ed79d1112353a817775b976f77a994f13f2e21bb766ea42','{"port_version":14,"fold":{"last_seq":1},"digest":"8c277066df9e9bf17ed79d1112353a817775b976f77a994f13f2e21bb766ea42","size":116,"workflow":"conformance"}',NULL,NULL,NULL);
INSERT INTO "audits" VALUES(2,1,222448897438427762,1,1,'ec87386cb41ba2d7ee60c98e583638b520be358e0a0d3fd666aea4f3c5a8528e','{"port_version":14,"fold":{"last_seq":1},"digest":"ec87386cb41ba2d7ee60c98e583638b520be358e0a0d3fd666aea4f3c5a8528e","size":100,"workflow":"conformance"}',NULL,NULL,NULL);
INSERT INTO "audits" VALUES(22,1,986808261705804913,1,2,'489a1117e8b1f88b7c76c03f9067e73a10e2f64325a9d125dc25ad1b764b2715','{"port_version":14,"fold":{"status":"parked","last_seq":2,"park_seq":2,"greatest_fence":"4294967297"},"digest":"489a1117e8b1f88b7c76c03f9067e73a10e2f64325a9d125dc25ad1b764b2715","size":215,"has_begun":true,"workflow":"conformance"}','[{"id":"timer","timer":{"wake_at":1798514049867,"delay_ms":null}}]',NULL,NULL);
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
INSERT INTO "budget_waits" VALUES('conformance','cb280451c9e7f0691c08770805a784c7',4447625107083736822,0,2,5.0,1798514050006);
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
INSERT INTO "budgets" VALUES('conformance','cb280451c9e7f0691c08770805a784c7','budget-669ace5bdba9','acme','usd',NULL,'10',NULL,'7.5',2.5,0,NULL,NULL);
CREATE TABLE clock (only INTEGER PRIMARY KEY CHECK (only = 1), seen_at INTEGER NOT NULL);
INSERT INTO "clock" VALUES(1,1798514050104);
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
INSERT INTO "edges" VALUES(1,5,765994711941531840,'done','conformance','dump-c51677b849ae~chidb7yxjx47purfwutsdnk7l44',1540317854867799267,'completed','{"paid":3}','cancel','chain',0,NULL,'conformance@0','74234e98afe7498fb5daf1f36ac2d78acc339464f950703b8c019892f982b90b',0,0,NULL,0);
INSERT INTO "edges" VALUES(2,5,765994711941531840,'open','conformance','dump-c51677b849ae~czfrngmkbsmhsnlxh5ugiy32xac',5469256751548446035,'open',NULL,'cancel','chain',0,NULL,'conformance@0','74234e98afe7498fb5daf1f36ac2d78acc339464f950703b8c019892f982b90b',0,0,NULL,0);
INSERT INTO "edges" VALUES(3,19,6042881290242883773,'kept','conformance','dump-a284f3f0c8f6~cpdsec2ygoixpfvelof5thzx2oi',4581499836573568103,'open',NULL,'cancel','chain',0,NULL,'conformance@0','74234e98afe7498fb5daf1f36ac2d78acc339464f950703b8c019892f982b90b',0,0,NULL,0);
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
INSERT INTO "events" VALUES(1,1,'EXECUTION_STARTED','{"workflow":"conformance","code_version":"0","queue":"queue-646e25535bd3","input":null,"parent":null,"cancel":false}',NULL,0,1,NULL,NULL,'key-9e54634f4347','657f9ef3a95965e605220805aa27f17c54f0eab8cc3ef28731ea893b0036ea84',NULL,1798514049241,NULL);
INSERT INTO "events" VALUES(2,1,'EXECUTION_STARTED','{"workflow":"conformance","code_version":"0","queue":null,"input":null,"parent":null,"cancel":false}',NULL,0,1,NULL,NULL,'key-719d43893e85','87f5e273fb572f3332e0d6f6d16e1c956343d84cf9a0ea51233e515bce30f094',NULL,1798514049247,NULL);
INSERT INTO "events" VALUES(3,1,'EXECUTION_STARTED','{"workflow":"conformance","code_version":"0","queue":"queue-e4960b57465f","input":null,"parent":null,"cancel":false}',NULL,0,1,NULL,NULL,'key-35059e0b9fcd','7401545aa631030d295ad7780a5184d65fb0197ec51aaf6f879b84b22f494dc0',NULL,1798514049252,NULL);
INSERT INTO "events" VALUES(4,1,'EXECUTION_STARTED','{"workflow":"conformance","code_version":"0","queue":"queue-e4960b57465f","input":null,"parent":null,"cancel":false}',NULL,0,1,NULL,NULL,'key-59c463b0805e','e303f5b131784e2463a936e36fd0fc9bd447f11807e29a6bbe362602afdc00cf',NULL,1798514049276,NULL);
INSERT INTO "events" VALUES(5,1,'EXECUTION_STARTED','{"workflow":"conformance","code_version":"0","queue":"queue-646e25535bd3","input":null,"parent":null,"cancel":false}',NULL,0,1,NULL,NULL,'key-b2acfe2e2f36','93067bafd7c71bb478e26da789d1686e45eef1546950ec5621323f274c6be57c',NULL,1798514049288,NULL);
INSERT INTO "events" VALUES(5,2,'loaded','{"loom.value":"8dd8c429f56aeaccae1c540f78a366e07f80c0a73bb128291b6bca3ba349abc9","bytes":7}',NULL,4294967297,0,NULL,NULL,'key-bdd48a268f4b','2fb27c42e395f469571122a04258c6d3674145432b63661db2ec3ed3fb2a5457',NULL,1798514049436,NULL);
INSERT INTO "events" VALUES(5,3,'CHILD_STARTED','{"key":"done","child":{"namespace":"conformance","execution_id":"dump-c51677b849ae~chidb7yxjx47purfwutsdnk7l44","incarnation":"1540317854867799267"},"workflow":"conformance","attached":false}',NULL,4294967297,1,NULL,NULL,'key-06d68efa69c9','268aab979eec396d900897cf7f4725fc91968dde3c5cc6a5f17ca8baaed44b0d',NULL,1798514049445,NULL);
INSERT INTO "events" VALUES(5,4,'CHILD_STARTED','{"key":"open","child":{"namespace":"conformance","execution_id":"dump-c51677b849ae~czfrngmkbsmhsnlxh5ugiy32xac","incarnation":"5469256751548446035"},"workflow":"conformance","attached":false}',NULL,4294967297,1,NULL,NULL,'key-8ba1e1bd601a','69b257157081661d27ec033ca0b352dd82bb81a6decb8a27e0e1e0d1566346ba',NULL,1798514049457,NULL);
INSERT INTO "events" VALUES(5,5,'EXECUTION_SUSPENDED','{"waits":[{"id":"open","child":{"key":"open"}},{"id":"mail","message":{"name":"mail","key":"k"}}],"seen_cancel_seq":null}',NULL,4294967297,1,NULL,NULL,'key-50d8ea0baa49','23dec838630da663b7f1fcf89fa76b7360c863f5c02d846582bb8969efaa8f9a',NULL,1798514049486,NULL);
INSERT INTO "events" VALUES(6,1,'EXECUTION_STARTED','{"workflow":"conformance","code_version":"0","queue":"queue-646e25535bd3","input":null,"parent":{"namespace":"conformance","execution_id":"dump-c51677b849ae","incarnation":"765994711941531840","key":"done"},"cancel":false}',NULL,0,1,NULL,NULL,NULL,NULL,NULL,1798514049445,NULL);
INSERT INTO "events" VALUES(6,2,'EXECUTION_COMPLETED','{"paid":3}',NULL,4294967297,1,NULL,NULL,'key-deb470629903','a173cf6f51ce676feeb8b0f547da90aa6659f87d8c44ceac692d2780e01e868e',NULL,1798514049477,NULL);
INSERT INTO "events" VALUES(7,1,'EXECUTION_STARTED','{"workflow":"conformance","code_version":"0","queue":"queue-646e25535bd3","input":null,"parent":{"namespace":"conformance","execution_id":"dump-c51677b849ae","incarnation":"765994711941531840","key":"open"},"cancel":false}',NULL,0,1,NULL,NULL,NULL,NULL,NULL,1798514049457,NULL);
INSERT INTO "events" VALUES(8,1,'EXECUTION_STARTED','{"workflow":"conformance","code_version":"0","queue":"queue-646e25535bd3","input":null,"parent":null,"cancel":false}',NULL,0,1,NULL,NULL,'key-0566f035325f','c38ae101d6826a8442fb4435406501a4b8b3d9f2d87b0aca3325a35f5b9d293c',NULL,1798514049496,NULL);
INSERT INTO "events" VALUES(8,2,'EXECUTION_SUSPENDED','{"waits":[{"id":"mail","message":{"name":"mail","key":null}}],"seen_cancel_seq":null}',NULL,4294967297,1,NULL,NULL,'key-4ca6ae91d90b','5ece5f741c08e361c942d11b2042d862ec1f0dc19eec2d98016a041ebc15997f',NULL,1798514049504,NULL);
INSERT INTO "events" VALUES(8,3,'MESSAGE_CONSUMED','{"message_id":"message-758c6876c504","name":"mail","key":null,"payload":{"text":"é\\u0000"},"wait":"mail"}',NULL,4294967298,1,NULL,NULL,NULL,NULL,NULL,1798514049507,NULL);
INSERT INTO "events" VALUES(8,4,'EXECUTION_RESUMED','{"wait":"mail","keys":null,"by":"send"}',NULL,4294967298,1,NULL,2,NULL,NULL,NULL,1798514049507,NULL);
INSERT INTO "events" VALUES(9,1,'EXECUTION_STARTED','{"workflow":"conformance","code_version":"0","queue":"queue-646e25535bd3","input":null,"parent":null,"cancel":false}',NULL,0,1,NULL,NULL,'key-dd55635178c3','f2b3999089a5cb45be7c468846fceba82b5afa235e18c3171d8718866308a9c3',NULL,1798514049510,NULL);
INSERT INTO "events" VALUES(9,2,'EXECUTION_SUSPENDED','{"waits":[{"id":"timer","timer":{"wake_at":1798517649534,"delay_ms":null}}],"seen_cancel_seq":null}',NULL,4294967297,1,NULL,NULL,'key-3b79efce70b4','af550ba6c5fe58c3a1c0efa5099a147bff577990fd1f1bd0615f98f649a8eb6a',NULL,1798514049534,NULL);
INSERT INTO "events" VALUES(9,3,'EXECUTION_CANCEL_REQUESTED','{"by":"request","reason":null}',NULL,4294967297,1,NULL,NULL,NULL,NULL,NULL,1798514049541,NULL);
INSERT INTO "events" VALUES(9,4,'EXECUTION_RESUMED','{"wait":null,"keys":null,"by":"cancel"}',NULL,4294967298,1,NULL,2,NULL,NULL,NULL,1798514049541,NULL);
INSERT INTO "events" VALUES(10,1,'EXECUTION_STARTED','{"workflow":"conformance","code_version":"0","queue":"queue-646e25535bd3","input":null,"parent":null,"cancel":false}',NULL,0,1,NULL,NULL,'key-38f824235d2d','94524316149a46696219ecf0e0456489f1ad9b010efb5d2fe4fa1a612008881a',NULL,1798514049546,NULL);
INSERT INTO "events" VALUES(10,2,'EXECUTION_COMPLETED','null',NULL,4294967297,1,NULL,NULL,'key-037a2cf64a0e','b34f71339f44ffd00aad3809c827750262ab01388d02995ca64900e0e891eb2d',NULL,1798514049557,NULL);
INSERT INTO "events" VALUES(11,1,'EXECUTION_STARTED','{"workflow":"conformance","code_version":"0","queue":"queue-646e25535bd3","input":null,"parent":null,"cancel":false}',NULL,0,1,NULL,NULL,'key-4f2b40cce66c','aecefc62dbdaf899fe556ac66afcd9626e42edba7eb88229f04da67496106859',NULL,1798514049564,NULL);
INSERT INTO "events" VALUES(11,2,'EXECUTION_FAILED','null',NULL,4294967297,1,NULL,NULL,'key-17ffe6b109f6','884a30b66b88b4fdc922d7ab794a89aa38219266b0ac435f9725e4acca846dc4',NULL,1798514049579,NULL);
INSERT INTO "events" VALUES(12,1,'EXECUTION_STARTED','{"workflow":"conformance","code_version":"0","queue":"queue-646e25535bd3","input":null,"parent":null,"cancel":false}',NULL,0,1,NULL,NULL,'key-34bfc7ac100a','69819072c1476ac614aa6b6189bf47eea79e1c03e498a7e733e84979f8d25c85',NULL,1798514049582,NULL);
INSERT INTO "events" VALUES(12,2,'EXECUTION_CANCEL_REQUESTED','{"by":"request","reason":null}',NULL,4294967297,1,NULL,NULL,NULL,NULL,NULL,1798514049594,NULL);
INSERT INTO "events" VALUES(12,3,'EXECUTION_CANCELLED','{"by":"request","reason":null,"detail":null}',NULL,4294967297,1,NULL,NULL,'key-5c828fc97a3c','15f5a6bb64bd7b979518286cfc14a8f5efeca1573c5b78f0953b2b3919b9713b',NULL,1798514049609,NULL);
INSERT INTO "events" VALUES(13,1,'EXECUTION_STARTED','{"workflow":"conformance","code_version":"0","queue":"queue-646e25535bd3","input":null,"parent":null,"cancel":false}',NULL,0,1,NULL,NULL,'key-08db602124f6','b9001c1975b51acb21b4226d305d9fcf9c0932060c2112b89de58866023f91eb',NULL,1798514049621,NULL);
INSERT INTO "events" VALUES(13,2,'EXECUTION_COMPLETED','null',NULL,4294967297,1,NULL,NULL,'key-f1532a636da3','c917b03d55a26460bcb15d135abbd22de083243ecdbb503f6ef99d54e8be6e2f',NULL,1798514049629,NULL);
INSERT INTO "events" VALUES(15,1,'EXECUTION_STARTED','{"workflow":"conformance","code_version":"0","queue":"serial","input":null,"parent":null,"cancel":false}',NULL,0,1,NULL,NULL,'first','ee372e06c32c0af7a66b5aa436711fc1c8eb383035e553a7a907f32c37ffe062',NULL,1798514049655,NULL);
INSERT INTO "events" VALUES(15,2,'EXECUTION_CANCELLED','{"by":"request","reason":"a later start has replaced it","detail":null}',NULL,0,1,NULL,NULL,NULL,NULL,NULL,1798514049671,NULL);
INSERT INTO "events" VALUES(16,1,'EXECUTION_STARTED','{"workflow":"conformance","code_version":"0","queue":"serial","input":null,"parent":null,"cancel":false}',NULL,0,1,NULL,NULL,'replacement','ee372e06c32c0af7a66b5aa436711fc1c8eb383035e553a7a907f32c37ffe062',NULL,1798514049671,NULL);
INSERT INTO "events" VALUES(17,1,'EXECUTION_STARTED','{"workflow":"conformance","code_version":"0","queue":"queue-646e25535bd3","input":null,"parent":null,"cancel":false}',NULL,0,1,NULL,NULL,'key-4149f61b7d5a','c6fb7682b33e70ed99f39fd5c18fdef62edbcddd967093e80b1d5b8c00a3191f',NULL,1798514049680,NULL);
INSERT INTO "events" VALUES(17,2,'CHILD_STARTED','{"key":"kept","child":{"namespace":"conformance","execution_id":"dump-a284f3f0c8f6~cpdsec2ygoixpfvelof5thzx2oi","incarnation":"4581499836573568103"},"workflow":"conformance","attached":false}',NULL,4294967297,1,NULL,NULL,'key-5ebd9f8a3cb8','ba1d6129a27cf760e6b44bed5082aa1329caa7d5df57e03aa802c394e21216e1',NULL,1798514049685,NULL);
INSERT INTO "events" VALUES(17,3,'EXECUTION_CONTINUED','{"next":{"namespace":"conformance","execution_id":"dump-a284f3f0c8f6","incarnation":"6042881290242883773"}}',NULL,4294967297,1,NULL,NULL,'key-ff4a7660199a','369d2130ee2fc056a02eb4cb1e492a887cc9f25a48217123d745ba7a3e03325b',NULL,1798514049701,NULL);
INSERT INTO "events" VALUES(18,1,'EXECUTION_STARTED','{"workflow":"conformance","code_version":"0","queue":"queue-646e25535bd3","input":null,"parent":{"namespace":"conformance","execution_id":"dump-a284f3f0c8f6","incarnation":"2837317724948963360","key":"kept"},"cancel":false}',NULL,0,1,NULL,NULL,NULL,NULL,NULL,1798514049685,NULL);
INSERT INTO "events" VALUES(19,1,'EXECUTION_STARTED','{"workflow":"conformance","code_version":"0","queue":"queue-646e25535bd3","input":null,"parent":null,"cancel":false}',NULL,4294967297,1,NULL,NULL,'start of the chain key-4149f61b7d5a',NULL,NULL,1798514049701,NULL);
INSERT INTO "events" VALUES(20,1,'EXECUTION_STARTED','{"workflow":"conformance","code_version":"0","queue":"queue-646e25535bd3","input":null,"parent":null,"cancel":false}',NULL,0,1,NULL,NULL,'key-32fcd61ff0b4','08051de4970917f510769f0745bddc492f7adde8efc158b140f7319ad6c02748',NULL,1798514049705,NULL);
INSERT INTO "events" VALUES(21,1,'EXECUTION_STARTED','{"workflow":"conformance","code_version":"0","queue":"queue-646e25535bd3","input":null,"parent":null,"cancel":false}',NULL,0,1,NULL,NULL,'key-28a2f7d8de67','ae8dd805d4fc9fb8584496921ba34a38e8538fbba7b0886f58659d53bddca562',NULL,1798514049780,NULL);
INSERT INTO "events" VALUES(21,2,'EXECUTION_APPROVAL_REQUESTED','{"key":"refund"}',NULL,4294967297,1,NULL,NULL,'key-13e9dc035985','e45cc3ee242f5b794a18e260dacdc64fa0c5121e9a4c07b9dbf7df139fd8663d',NULL,1798514049889,NULL);
INSERT INTO "events" VALUES(22,1,'EXECUTION_STARTED','{"workflow":"conformance","code_version":"0","queue":"queue-646e25535bd3","input":null,"parent":null,"cancel":false}',NULL,0,1,NULL,NULL,'key-3b384d245af7','5ebfbaea2185d09f31ec3a496f79ae0b81320a6c7dbb539ad45bb1d23a08b8b1',NULL,1798514049824,NULL);
INSERT INTO "events" VALUES(22,2,'EXECUTION_SUSPENDED','{"waits":[{"id":"timer","timer":{"wake_at":1798514049867,"delay_ms":null}}],"seen_cancel_seq":null}',NULL,4294967297,1,NULL,NULL,'key-ec6c9c284f2e','1182cb7582b45141ea7ffae2512ac9664eab0f481bc7ec476ad24d81f2b0c351',NULL,1798514049867,NULL);
INSERT INTO "events" VALUES(23,1,'EXECUTION_STARTED','{"workflow":"conformance","code_version":"0","queue":"queue-646e25535bd3","input":null,"parent":null,"cancel":false}',NULL,0,1,NULL,NULL,'key-d565ce3fd058','e7169f139b93d987b22ea9348db77f76fa03c130b58344f1e8b90565b99f811f',NULL,1798514049932,NULL);
INSERT INTO "events" VALUES(23,2,'EXECUTION_SUSPENDED','{"waits":[{"id":"~budget cb280451c9e7f0691c08770805a784c7 5 wait","timer":{"wake_at":null,"delay_ms":null}}],"seen_cancel_seq":null}',NULL,4294967297,1,NULL,NULL,'key-edede4cfc62d','f59af57cf58b455d56c6bfa540db278dc41ecfdc8128d25f4b83fadee51c2de8',NULL,1798514050006,NULL);
INSERT INTO "events" VALUES(24,1,'EXECUTION_STARTED','{"workflow":"conformance","code_version":"0","queue":"q","input":null,"parent":null,"cancel":false,"schedule":{"name":"nightly","time":1798514050000,"offset_s":3600,"zone":"Europe/Berlin","rules":"VFppZjIAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAQAAAAEAAAAAAAAAVFppZjIAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAA8AAAABAAAABL/////b6Jh+P////+bDBdg/////5vV2vD/////nNmukP////+dpLWQ/////565kJD/////n4SXkP/////ICXGQ/////8znSxD/////zakXkP/////OokMQ/////8+SNBD/////0IIlEP/////RchYQ/////9G2lgD/////0li+gP/////SoU8Q/////9NjG5D/////1EsjkP/////VOdEg/////9Vn55D/////1ahzAP/////WKbQQ/////9csGhD/////2AmWEP/////ZAsGQ/////9npeBAAAAAAE01EEAAAAAAUM/qQAAAAABUj65AAAAAAFhPckAAAAAAXA82QAAAAABfzvpAAAAAAGOOvkAAAAAAZ06CQAAAAABrDkZAAAAAAG7y9EAAAAAAcrK4QAAAAAB2cnxAAAAAAHoyQEAAAAAAffIEQAAAAACBschAAAAAAIVxjEAAAAAAiTFQQAAAAACM8RRAAAAAAJCw2EAAAAAAlHCcQAAAAACYMGBAAAAAAJwVDkAAAAAAn9TSQAAAAACjlJZAAAAAAKdUWkAAAAAAqxQeQAAAAACu0+JAAAAAALKTpkAAAAAAtlNqQAAAAAC6Ey5AAAAAAL3S8kAAAAAAwZK2QAAAAADFd2RACAQIBAgECAQIBAgECAQMBAgECAQMBAgECAQIBAgECAQIBAgECAQIBAgECAQIBAgECAQIBAgECAQIBAgEAAAyIAAAAABwgAQQAAA4QAAkAACowAQ1MTVQAQ0VTVABDRVQAQ0VNVAAKQ0VULTFDRVNULE0zLjUuMCxNMTAuNS4wLzMK"}}',NULL,0,1,NULL,NULL,NULL,NULL,NULL,1798514050035,NULL);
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
INSERT INTO "firings" VALUES(5547382996235358893,1,1798514050000,NULL,1798514050035,'run','started','nightly~run-13c372280847',NULL);
CREATE TABLE grants (
    head  INTEGER NOT NULL,
    token INTEGER NOT NULL,
    rule  TEXT    NOT NULL,
    owner TEXT,
    at    INTEGER NOT NULL,
    PRIMARY KEY (head, token)
) STRICT, WITHOUT ROWID;
INSERT INTO "grants" VALUES(5,4294967297,'claim','owner-4c6bde4c8692',1798514049291);
INSERT INTO "grants" VALUES(6,4294967297,'claim','owner-66e27b037cf3',1798514049470);
INSERT INTO "grants" VALUES(8,4294967297,'claim','owner-22a9b3440813',1798514049501);
INSERT INTO "grants" VALUES(9,4294967297,'claim','owner-2d1400c0b762',1798514049529);
INSERT INTO "grants" VALUES(10,4294967297,'claim','owner-541c92a06349',1798514049553);
INSERT INTO "grants" VALUES(11,4294967297,'claim','owner-f49e310c2c6a',1798514049570);
INSERT INTO "grants" VALUES(12,4294967297,'claim','owner-82b6882a9c07',1798514049586);
INSERT INTO "grants" VALUES(13,4294967297,'claim','owner-1ea8438365f5',1798514049626);
INSERT INTO "grants" VALUES(17,4294967297,'claim','owner-e313152c7985',1798514049683);
INSERT INTO "grants" VALUES(20,4294967297,'claim','owner-a1dd1f06e7ac',1798514049707);
INSERT INTO "grants" VALUES(20,4294967298,'claim','owner-5f0a70ed3355',1798514049734);
INSERT INTO "grants" VALUES(21,4294967297,'claim','owner-7a8f5a2521cb',1798514049807);
INSERT INTO "grants" VALUES(22,4294967297,'claim','owner-48e9e0357de8',1798514049857);
INSERT INTO "grants" VALUES(23,4294967297,'claim','owner-2f37440234e6',1798514049961);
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
INSERT INTO "heads" VALUES(1,'conformance','dump-41cf726ad0ea',2263728589288528508,2263728589288528508,1,0,0,NULL,NULL,NULL,'pending',1,NULL,NULL,NULL,NULL,0,'conformance','0','queue-646e25535bd3',NULL,NULL,NULL,NULL,NULL,2263728589288528508,NULL,NULL,NULL,0,NULL,116,1798514049241,1798514049241,NULL,NULL,NULL,NULL,8,NULL,0,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL);
INSERT INTO "heads" VALUES(2,'conformance','dump-01f54191307b',222448897438427762,222448897438427762,1,1,0,NULL,NULL,NULL,'pending',1,NULL,NULL,NULL,NULL,0,'conformance','0',NULL,NULL,1798517649247,NULL,NULL,NULL,222448897438427762,NULL,NULL,NULL,0,NULL,100,1798514049247,1798514049247,NULL,NULL,NULL,NULL,8,NULL,0,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL);
INSERT INTO "heads" VALUES(3,'conformance','lanes-73bedbd6ff41',2423759563696324336,2423759563696324336,1,0,0,NULL,NULL,NULL,'pending',1,NULL,NULL,NULL,NULL,0,'conformance','0','queue-e4960b57465f',NULL,NULL,NULL,NULL,NULL,2423759563696324336,NULL,NULL,NULL,0,NULL,116,1798514049252,1798514049252,NULL,NULL,NULL,NULL,8,NULL,0,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,'acme',1,NULL,NULL,NULL,NULL,NULL,NULL);
INSERT INTO "heads" VALUES(4,'conformance','lanes-4600483f7c18',6945943345652664187,6945943345652664187,1,0,0,NULL,NULL,NULL,'pending',1,NULL,NULL,NULL,NULL,0,'conformance','0','queue-e4960b57465f',NULL,NULL,NULL,NULL,NULL,6945943345652664187,NULL,NULL,NULL,0,NULL,116,1798514049276,1798514049276,NULL,NULL,NULL,NULL,8,NULL,0,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,'globex',NULL,NULL,NULL,NULL,NULL,NULL,NULL);
INSERT INTO "heads" VALUES(5,'conformance','dump-c51677b849ae',765994711941531840,765994711941531840,1,0,4294967297,'4c64184a5952db7158c79a15aabacd55005e2c73c651e12785fc9afaa6d039a8',NULL,1798514109291,'parked',5,NULL,5,'[{"id":"open","child":{"key":"open"}},{"id":"mail","message":{"name":"mail","key":"k"}}]',NULL,0,'conformance','0','queue-646e25535bd3',NULL,NULL,NULL,NULL,NULL,765994711941531840,NULL,NULL,NULL,0,NULL,710,1798514049288,1798514049486,NULL,NULL,NULL,NULL,8,NULL,0,NULL,NULL,60000,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL);
INSERT INTO "heads" VALUES(6,'conformance','dump-c51677b849ae~chidb7yxjx47purfwutsdnk7l44',1540317854867799267,1540317854867799267,1,0,4294967297,NULL,NULL,NULL,'completed',2,NULL,NULL,NULL,NULL,0,'conformance','0','queue-646e25535bd3',NULL,NULL,5,765994711941531840,'done',765994711941531840,NULL,NULL,NULL,0,NULL,232,1798514049445,1798514049477,1798514049477,'completed','fa6e5718bd5d9417beaa3c279f83459c1c26d04df67ecbcdd5a0083389af72ab',NULL,8,NULL,0,NULL,NULL,60000,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL);
INSERT INTO "heads" VALUES(7,'conformance','dump-c51677b849ae~czfrngmkbsmhsnlxh5ugiy32xac',5469256751548446035,5469256751548446035,1,0,0,NULL,NULL,NULL,'pending',1,NULL,NULL,NULL,NULL,0,'conformance','0','queue-646e25535bd3',NULL,NULL,5,765994711941531840,'open',765994711941531840,NULL,NULL,NULL,0,NULL,222,1798514049457,1798514049457,NULL,NULL,NULL,NULL,8,NULL,0,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL);
INSERT INTO "heads" VALUES(8,'conformance','dump-43e81f2ebc72',3511071621586250139,3511071621586250139,1,0,4294967298,NULL,NULL,NULL,'running',4,NULL,NULL,NULL,NULL,0,'conformance','0','queue-646e25535bd3',NULL,NULL,NULL,NULL,NULL,3511071621586250139,NULL,NULL,NULL,0,NULL,347,1798514049496,1798514049507,NULL,NULL,NULL,NULL,8,NULL,0,NULL,NULL,60000,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL);
INSERT INTO "heads" VALUES(9,'conformance','dump-94ff14c35ceb',2427543173252172289,2427543173252172289,1,0,4294967298,NULL,NULL,NULL,'running',4,NULL,NULL,NULL,NULL,0,'conformance','0','queue-646e25535bd3',NULL,NULL,NULL,NULL,NULL,2427543173252172289,1798514049541,3,1798514649541,0,NULL,284,1798514049510,1798514049541,NULL,NULL,NULL,NULL,8,NULL,0,NULL,NULL,60000,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL);
INSERT INTO "heads" VALUES(10,'conformance','dump-32578837d6e3',7224374034320962940,7224374034320962940,1,0,4294967297,NULL,NULL,NULL,'completed',2,NULL,NULL,NULL,NULL,0,'conformance','0','queue-646e25535bd3',NULL,NULL,NULL,NULL,NULL,7224374034320962940,NULL,NULL,NULL,0,NULL,120,1798514049546,1798514049557,1798514049557,'completed','74234e98afe7498fb5daf1f36ac2d78acc339464f950703b8c019892f982b90b',NULL,8,NULL,0,NULL,NULL,60000,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL);
INSERT INTO "heads" VALUES(11,'conformance','dump-24f5015dd79e',9159052677010254047,9159052677010254047,1,0,4294967297,NULL,NULL,NULL,'failed',2,NULL,NULL,NULL,NULL,0,'conformance','0','queue-646e25535bd3',NULL,NULL,NULL,NULL,NULL,9159052677010254047,NULL,NULL,NULL,0,NULL,120,1798514049564,1798514049579,1798514049579,'failed','74234e98afe7498fb5daf1f36ac2d78acc339464f950703b8c019892f982b90b',NULL,8,NULL,0,NULL,NULL,60000,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL);
INSERT INTO "heads" VALUES(12,'conformance','dump-39d9ef4903ef',7604442220919945888,7604442220919945888,1,0,4294967297,NULL,NULL,NULL,'cancelled',3,NULL,NULL,NULL,NULL,0,'conformance','0','queue-646e25535bd3',NULL,NULL,NULL,NULL,NULL,7604442220919945888,1798514049594,2,NULL,0,NULL,190,1798514049582,1798514049609,1798514049609,'cancelled','a723364d1fcd892c771c8d912aed4007e60b5995ed3239220993916027c3b112',NULL,8,NULL,0,NULL,NULL,60000,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL);
INSERT INTO "heads" VALUES(13,'conformance','dump-ac80dcd5627a',5558677197687282184,5558677197687282184,1,0,4294967297,NULL,NULL,NULL,'completed',2,NULL,NULL,NULL,NULL,0,'conformance','0','queue-646e25535bd3',NULL,NULL,NULL,NULL,NULL,5558677197687282184,NULL,NULL,NULL,0,NULL,120,1798514049621,1798514049629,1798514049629,'completed','74234e98afe7498fb5daf1f36ac2d78acc339464f950703b8c019892f982b90b',NULL,8,NULL,0,NULL,NULL,60000,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL);
INSERT INTO "heads" VALUES(14,'conformance','dump-0803ae569c75',896943068952806898,896943068952806898,1,0,4294967297,NULL,NULL,NULL,'deleted',2,NULL,NULL,NULL,NULL,0,'conformance','0','queue-646e25535bd3',NULL,NULL,NULL,NULL,NULL,896943068952806898,NULL,NULL,NULL,0,NULL,0,1798514049634,1798514049645,1798514049640,'completed','74234e98afe7498fb5daf1f36ac2d78acc339464f950703b8c019892f982b90b',NULL,8,NULL,0,NULL,NULL,60000,NULL,NULL,NULL,NULL,'a request of a client',NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL);
INSERT INTO "heads" VALUES(15,'conformance','serial~1568626678197685967',1568626678197685967,1568626678197685967,1,0,0,NULL,NULL,NULL,'cancelled',2,NULL,NULL,NULL,NULL,0,'conformance','0','serial',NULL,NULL,NULL,NULL,NULL,1568626678197685967,NULL,NULL,NULL,0,NULL,175,1798514049655,1798514049671,1798514049671,'cancelled','4cfd92ec61b574b658c6e2b96f6b26bb57a57ff7a9a94a1d853e54d15e06f8d9',NULL,8,NULL,0,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,2748478778346346962,'',NULL,NULL,NULL);
INSERT INTO "heads" VALUES(16,'conformance','serial',2748478778346346962,2748478778346346962,1,0,0,NULL,NULL,NULL,'pending',1,NULL,NULL,NULL,NULL,0,'conformance','0','serial',NULL,NULL,NULL,NULL,NULL,2748478778346346962,NULL,NULL,NULL,0,NULL,104,1798514049671,1798514049671,NULL,NULL,NULL,NULL,8,NULL,0,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,'',NULL,NULL,NULL);
INSERT INTO "heads" VALUES(17,'conformance','dump-a284f3f0c8f6~2837317724948963360',2837317724948963360,2837317724948963360,1,0,4294967297,NULL,NULL,NULL,'continued',3,NULL,NULL,NULL,NULL,0,'conformance','0','queue-646e25535bd3',NULL,NULL,NULL,NULL,NULL,2837317724948963360,NULL,NULL,NULL,0,NULL,414,1798514049680,1798514049701,1798514049701,'continued','71d898486766ed2c882f3c6bbd8b7913b6f9023ac56f056c57a03f3c09201b55',NULL,8,NULL,0,NULL,NULL,60000,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL);
INSERT INTO "heads" VALUES(18,'conformance','dump-a284f3f0c8f6~cpdsec2ygoixpfvelof5thzx2oi',4581499836573568103,4581499836573568103,1,0,0,NULL,NULL,NULL,'pending',1,NULL,NULL,NULL,NULL,0,'conformance','0','queue-646e25535bd3',NULL,NULL,17,2837317724948963360,'kept',2837317724948963360,NULL,NULL,NULL,0,NULL,223,1798514049685,1798514049685,NULL,NULL,NULL,NULL,8,NULL,0,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL);
INSERT INTO "heads" VALUES(19,'conformance','dump-a284f3f0c8f6',6042881290242883773,2837317724948963360,2,0,4294967297,NULL,NULL,NULL,'pending',1,NULL,NULL,NULL,NULL,0,'conformance','0','queue-646e25535bd3',NULL,NULL,NULL,NULL,NULL,2837317724948963360,NULL,NULL,NULL,0,NULL,116,1798514049701,1798514049701,NULL,NULL,NULL,NULL,8,NULL,0,NULL,NULL,60000,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL);
INSERT INTO "heads" VALUES(20,'conformance','dump-5843cbe149e0',7853951409748506718,7853951409748506718,1,0,4294967298,'fca3968fc2075da04f2da4e1f2945ba56ecdd4711682ae4c5e7f3ba2b31ea191','owner-5f0a70ed3355',1798514109734,'running',1,NULL,NULL,NULL,NULL,0,'conformance','0','queue-646e25535bd3',NULL,NULL,NULL,NULL,NULL,7853951409748506718,NULL,NULL,NULL,1,NULL,116,1798514049705,1798514049707,NULL,NULL,NULL,NULL,8,NULL,0,NULL,NULL,60000,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL);
INSERT INTO "heads" VALUES(21,'conformance','dump-799c876473b3',7348667065944160853,7348667065944160853,1,0,4294967297,'26760ed8332bb05248a37d4100b80459fb49525771fa14c38bb8a0786a63d376','owner-7a8f5a2521cb',1798514109807,'running',2,NULL,NULL,NULL,NULL,0,'conformance','0','queue-646e25535bd3',NULL,NULL,NULL,NULL,NULL,7348667065944160853,NULL,NULL,NULL,0,NULL,132,1798514049780,1798514049807,NULL,NULL,NULL,NULL,8,NULL,0,NULL,NULL,60000,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL);
INSERT INTO "heads" VALUES(22,'conformance','dump-b4f97608151b',986808261705804913,986808261705804913,1,0,4294967297,NULL,NULL,NULL,'parked',2,NULL,2,'[{"id":"timer","timer":{"wake_at":1798514049867,"delay_ms":null}}]',1798514049867,0,'conformance','0','queue-646e25535bd3',NULL,NULL,NULL,NULL,NULL,986808261705804913,NULL,NULL,NULL,0,NULL,215,1798514049824,1798514049867,NULL,NULL,NULL,NULL,8,NULL,0,NULL,NULL,60000,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL);
INSERT INTO "heads" VALUES(23,'conformance','dump-4c7e464d58e4',4447625107083736822,4447625107083736822,1,0,4294967297,'d64bdfa302d956133cdd87d434be1c5c40d8c78c6d36b7ca2175556baf19faf6',NULL,1798514109961,'parked',2,NULL,2,'[{"id":"~budget cb280451c9e7f0691c08770805a784c7 5 wait","timer":{"wake_at":null,"delay_ms":null}}]',NULL,0,'conformance','0','queue-646e25535bd3',NULL,NULL,NULL,NULL,NULL,4447625107083736822,NULL,NULL,NULL,0,NULL,248,1798514049932,1798514050006,NULL,NULL,NULL,NULL,8,NULL,0,NULL,NULL,60000,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,'[{"id":"cb280451c9e7f0691c08770805a784c7","unit":"usd","amount":"10","name":"budget-669ace5bdba9","key":"acme","chain":null,"then":"wait"}]',NULL,NULL);
INSERT INTO "heads" VALUES(24,'dumped','nightly~run-13c372280847',5762573795044756470,5762573795044756470,1,0,0,NULL,NULL,NULL,'pending',1,NULL,NULL,NULL,NULL,0,'conformance','0','q',NULL,NULL,NULL,NULL,NULL,5762573795044756470,NULL,NULL,NULL,0,NULL,1140,1798514050035,1798514050035,NULL,NULL,NULL,NULL,8,NULL,0,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL);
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
INSERT INTO "inbox" VALUES(5,'message-7a6ab215ec27',1,'mail','other','{"x":1}',NULL,1798514049493,0,NULL,NULL,'{"x":"Decimal"}',NULL,NULL,NULL,NULL);
INSERT INTO "inbox" VALUES(8,'message-758c6876c504',1,'mail',NULL,'{"text":"é\\u0000"}',NULL,1798514049507,1,3,1798514049507,NULL,NULL,NULL,NULL,NULL);
INSERT INTO "inbox" VALUES(19,'message-3840a3856292',1,'mail',NULL,'null',NULL,1798514049697,0,NULL,NULL,NULL,NULL,NULL,NULL,NULL);
CREATE TABLE lane_changes (
    id       INTEGER PRIMARY KEY,
    place    TEXT NOT NULL,
    "group"  TEXT NOT NULL,
    priority INTEGER NOT NULL, -- the highest of the executions that it may concern
    freed_at INTEGER -- when a slot became free, or a limit changed
);
INSERT INTO "lane_changes" VALUES(1,'conformance/queue-e4960b57465f','globex',0,NULL);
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
INSERT INTO "lanes" VALUES('conformance/queue-e4960b57465f','acme','8 1 2 conformance@0','conformance@0',8,0,1,1,NULL,1,0);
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
INSERT INTO "leader_leases" VALUES('dumped','somebody',1,1798514051101,NULL,1000);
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
INSERT INTO "limits" VALUES(1,'conformance','queue-e4960b57465f','*',NULL,0,NULL,NULL,NULL,1798514049250);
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
INSERT INTO "nodes" VALUES('timers.old','timers','0.1.0','["redrives"]',1798514050104);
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
INSERT INTO "outbox" VALUES(1,1,'loom.notify-resume.v1','conformance/dump-41cf726ad0ea','{"namespace":"conformance","execution":"dump-41cf726ad0ea","incarnation":"2263728589288528508","queue":"queue-646e25535bd3","workflow":"conformance","reason":"started","sequence":1}',NULL,1798514049241,0,NULL);
INSERT INTO "outbox" VALUES(2,3,'loom.notify-resume.v1','conformance/lanes-73bedbd6ff41','{"namespace":"conformance","execution":"lanes-73bedbd6ff41","incarnation":"2423759563696324336","queue":"queue-e4960b57465f","workflow":"conformance","reason":"started","sequence":1}',NULL,1798514049252,0,NULL);
INSERT INTO "outbox" VALUES(3,4,'loom.notify-resume.v1','conformance/lanes-4600483f7c18','{"namespace":"conformance","execution":"lanes-4600483f7c18","incarnation":"6945943345652664187","queue":"queue-e4960b57465f","workflow":"conformance","reason":"started","sequence":1}',NULL,1798514049276,0,NULL);
INSERT INTO "outbox" VALUES(4,5,'loom.notify-resume.v1','conformance/dump-c51677b849ae','{"namespace":"conformance","execution":"dump-c51677b849ae","incarnation":"765994711941531840","queue":"queue-646e25535bd3","workflow":"conformance","reason":"started","sequence":1}',NULL,1798514049288,0,NULL);
INSERT INTO "outbox" VALUES(5,6,'loom.notify-resume.v1','conformance/dump-c51677b849ae~chidb7yxjx47purfwutsdnk7l44','{"namespace":"conformance","execution":"dump-c51677b849ae~chidb7yxjx47purfwutsdnk7l44","incarnation":"1540317854867799267","queue":"queue-646e25535bd3","workflow":"conformance","reason":"started","sequence":1}',NULL,1798514049445,0,NULL);
INSERT INTO "outbox" VALUES(6,7,'loom.notify-resume.v1','conformance/dump-c51677b849ae~czfrngmkbsmhsnlxh5ugiy32xac','{"namespace":"conformance","execution":"dump-c51677b849ae~czfrngmkbsmhsnlxh5ugiy32xac","incarnation":"5469256751548446035","queue":"queue-646e25535bd3","workflow":"conformance","reason":"started","sequence":1}',NULL,1798514049457,0,NULL);
INSERT INTO "outbox" VALUES(7,6,'loom.child-done.v1','conformance/dump-c51677b849ae','{"namespace":"conformance","parent":"dump-c51677b849ae","parent_incarnation":"765994711941531840","child_key":"done","child":"dump-c51677b849ae~chidb7yxjx47purfwutsdnk7l44","child_incarnation":"1540317854867799267","status":"completed","sequence":2}',NULL,1798514049477,0,NULL);
INSERT INTO "outbox" VALUES(8,5,'loom.execution-parked.v1','conformance/dump-c51677b849ae','{"namespace":"conformance","execution":"dump-c51677b849ae","incarnation":"765994711941531840","park_seq":5,"wait_kinds":["child","message"]}',NULL,1798514049486,0,NULL);
INSERT INTO "outbox" VALUES(9,8,'loom.notify-resume.v1','conformance/dump-43e81f2ebc72','{"namespace":"conformance","execution":"dump-43e81f2ebc72","incarnation":"3511071621586250139","queue":"queue-646e25535bd3","workflow":"conformance","reason":"started","sequence":1}',NULL,1798514049496,0,NULL);
INSERT INTO "outbox" VALUES(10,8,'loom.execution-parked.v1','conformance/dump-43e81f2ebc72','{"namespace":"conformance","execution":"dump-43e81f2ebc72","incarnation":"3511071621586250139","park_seq":2,"wait_kinds":["message"]}',NULL,1798514049504,0,NULL);
INSERT INTO "outbox" VALUES(11,8,'loom.notify-resume.v1','conformance/dump-43e81f2ebc72','{"namespace":"conformance","execution":"dump-43e81f2ebc72","incarnation":"3511071621586250139","queue":"queue-646e25535bd3","workflow":"conformance","reason":"send","sequence":4}',NULL,1798514049507,0,NULL);
INSERT INTO "outbox" VALUES(12,9,'loom.notify-resume.v1','conformance/dump-94ff14c35ceb','{"namespace":"conformance","execution":"dump-94ff14c35ceb","incarnation":"2427543173252172289","queue":"queue-646e25535bd3","workflow":"conformance","reason":"started","sequence":1}',NULL,1798514049510,0,NULL);
INSERT INTO "outbox" VALUES(13,9,'loom.execution-parked.v1','conformance/dump-94ff14c35ceb','{"namespace":"conformance","execution":"dump-94ff14c35ceb","incarnation":"2427543173252172289","park_seq":2,"wait_kinds":["timer"]}',NULL,1798514049534,0,NULL);
INSERT INTO "outbox" VALUES(14,9,'loom.execution-parked.v1','conformance/dump-94ff14c35ceb','{"namespace":"conformance","execution":"dump-94ff14c35ceb","incarnation":"2427543173252172289","park_seq":2,"wait_kinds":[]}',NULL,1798514049541,0,NULL);
INSERT INTO "outbox" VALUES(15,9,'loom.notify-resume.v1','conformance/dump-94ff14c35ceb','{"namespace":"conformance","execution":"dump-94ff14c35ceb","incarnation":"2427543173252172289","queue":"queue-646e25535bd3","workflow":"conformance","reason":"cancel","sequence":4}',NULL,1798514049541,0,NULL);
INSERT INTO "outbox" VALUES(16,10,'loom.notify-resume.v1','conformance/dump-32578837d6e3','{"namespace":"conformance","execution":"dump-32578837d6e3","incarnation":"7224374034320962940","queue":"queue-646e25535bd3","workflow":"conformance","reason":"started","sequence":1}',NULL,1798514049546,0,NULL);
INSERT INTO "outbox" VALUES(17,11,'loom.notify-resume.v1','conformance/dump-24f5015dd79e','{"namespace":"conformance","execution":"dump-24f5015dd79e","incarnation":"9159052677010254047","queue":"queue-646e25535bd3","workflow":"conformance","reason":"started","sequence":1}',NULL,1798514049564,0,NULL);
INSERT INTO "outbox" VALUES(18,12,'loom.notify-resume.v1','conformance/dump-39d9ef4903ef','{"namespace":"conformance","execution":"dump-39d9ef4903ef","incarnation":"7604442220919945888","queue":"queue-646e25535bd3","workflow":"conformance","reason":"started","sequence":1}',NULL,1798514049582,0,NULL);
INSERT INTO "outbox" VALUES(19,12,'loom.notify-resume.v1','conformance/dump-39d9ef4903ef','{"namespace":"conformance","execution":"dump-39d9ef4903ef","incarnation":"7604442220919945888","queue":null,"workflow":"conformance","reason":"cancel","sequence":2}',NULL,1798514049594,0,NULL);
INSERT INTO "outbox" VALUES(20,13,'loom.notify-resume.v1','conformance/dump-ac80dcd5627a','{"namespace":"conformance","execution":"dump-ac80dcd5627a","incarnation":"5558677197687282184","queue":"queue-646e25535bd3","workflow":"conformance","reason":"started","sequence":1}',NULL,1798514049621,0,NULL);
INSERT INTO "outbox" VALUES(21,14,'loom.notify-resume.v1','conformance/dump-0803ae569c75','{"namespace":"conformance","execution":"dump-0803ae569c75","incarnation":"896943068952806898","queue":"queue-646e25535bd3","workflow":"conformance","reason":"started","sequence":1}',NULL,1798514049634,0,NULL);
INSERT INTO "outbox" VALUES(22,15,'loom.notify-resume.v1','conformance/serial','{"namespace":"conformance","execution":"serial","incarnation":"1568626678197685967","queue":"serial","workflow":"conformance","reason":"started","sequence":1}',NULL,1798514049655,0,NULL);
INSERT INTO "outbox" VALUES(23,16,'loom.notify-resume.v1','conformance/serial','{"namespace":"conformance","execution":"serial","incarnation":"2748478778346346962","queue":"serial","workflow":"conformance","reason":"started","sequence":1}',NULL,1798514049671,0,NULL);
INSERT INTO "outbox" VALUES(24,17,'loom.notify-resume.v1','conformance/dump-a284f3f0c8f6','{"namespace":"conformance","execution":"dump-a284f3f0c8f6","incarnation":"2837317724948963360","queue":"queue-646e25535bd3","workflow":"conformance","reason":"started","sequence":1}',NULL,1798514049680,0,NULL);
INSERT INTO "outbox" VALUES(25,18,'loom.notify-resume.v1','conformance/dump-a284f3f0c8f6~cpdsec2ygoixpfvelof5thzx2oi','{"namespace":"conformance","execution":"dump-a284f3f0c8f6~cpdsec2ygoixpfvelof5thzx2oi","incarnation":"4581499836573568103","queue":"queue-646e25535bd3","workflow":"conformance","reason":"started","sequence":1}',NULL,1798514049685,0,NULL);
INSERT INTO "outbox" VALUES(26,17,'loom.notify-resume.v1','conformance/dump-a284f3f0c8f6','{"namespace":"conformance","execution":"dump-a284f3f0c8f6","incarnation":"2837317724948963360","queue":null,"workflow":"conformance","reason":"send","sequence":2}',NULL,1798514049697,0,NULL);
INSERT INTO "outbox" VALUES(27,19,'loom.notify-resume.v1','conformance/dump-a284f3f0c8f6','{"namespace":"conformance","execution":"dump-a284f3f0c8f6","incarnation":"6042881290242883773","queue":"queue-646e25535bd3","workflow":"conformance","reason":"continued","sequence":1}',NULL,1798514049701,0,NULL);
INSERT INTO "outbox" VALUES(28,20,'loom.notify-resume.v1','conformance/dump-5843cbe149e0','{"namespace":"conformance","execution":"dump-5843cbe149e0","incarnation":"7853951409748506718","queue":"queue-646e25535bd3","workflow":"conformance","reason":"started","sequence":1}',NULL,1798514049705,0,NULL);
INSERT INTO "outbox" VALUES(29,20,'loom.notify-resume.v1','conformance/dump-5843cbe149e0','{"namespace":"conformance","execution":"dump-5843cbe149e0","incarnation":"7853951409748506718","queue":"queue-646e25535bd3","workflow":"conformance","reason":"released","sequence":1}',NULL,1798514049713,0,NULL);
INSERT INTO "outbox" VALUES(30,21,'loom.notify-resume.v1','conformance/dump-799c876473b3','{"namespace":"conformance","execution":"dump-799c876473b3","incarnation":"7348667065944160853","queue":"queue-646e25535bd3","workflow":"conformance","reason":"started","sequence":1}',NULL,1798514049780,0,NULL);
INSERT INTO "outbox" VALUES(31,22,'loom.notify-resume.v1','conformance/dump-b4f97608151b','{"namespace":"conformance","execution":"dump-b4f97608151b","incarnation":"986808261705804913","queue":"queue-646e25535bd3","workflow":"conformance","reason":"started","sequence":1}',NULL,1798514049824,0,NULL);
INSERT INTO "outbox" VALUES(32,22,'loom.execution-parked.v1','conformance/dump-b4f97608151b','{"namespace":"conformance","execution":"dump-b4f97608151b","incarnation":"986808261705804913","park_seq":2,"wait_kinds":["timer"]}',NULL,1798514049867,0,NULL);
INSERT INTO "outbox" VALUES(33,23,'loom.notify-resume.v1','conformance/dump-4c7e464d58e4','{"namespace":"conformance","execution":"dump-4c7e464d58e4","incarnation":"4447625107083736822","queue":"queue-646e25535bd3","workflow":"conformance","reason":"started","sequence":1}',NULL,1798514049932,0,NULL);
INSERT INTO "outbox" VALUES(34,23,'loom.execution-parked.v1','conformance/dump-4c7e464d58e4','{"namespace":"conformance","execution":"dump-4c7e464d58e4","incarnation":"4447625107083736822","park_seq":2,"wait_kinds":["timer"]}',NULL,1798514050006,0,NULL);
INSERT INTO "outbox" VALUES(35,0,'loom.execution-parked.v1','dumped/nightly~schedule','{"namespace":"dumped","execution":"nightly~schedule","incarnation":"0","park_seq":0,"wait_kinds":["schedule"]}',NULL,1798514050025,0,NULL);
INSERT INTO "outbox" VALUES(36,24,'loom.notify-resume.v1','dumped/nightly~run-13c372280847','{"namespace":"dumped","execution":"nightly~run-13c372280847","incarnation":"5762573795044756470","queue":"q","workflow":"conformance","reason":"started","sequence":1}',NULL,1798514050035,0,NULL);
INSERT INTO "outbox" VALUES(37,22,'loom.execution-parked.v1','conformance/dump-b4f97608151b','{"namespace":"conformance","execution":"dump-b4f97608151b","incarnation":"986808261705804913","park_seq":2,"wait_kinds":["timer"]}',NULL,1798514050073,0,NULL);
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
INSERT INTO "polls" VALUES('conformance','queue-e4960b57465f','conformance@0','owner-143744efe87d',1798514049274,NULL,NULL);
INSERT INTO "polls" VALUES('dumped','q','conformance@0','worker',1798514049764,NULL,NULL);
CREATE TABLE queues (
    namespace TEXT    NOT NULL,
    name      TEXT    NOT NULL,
    paused    INTEGER NOT NULL DEFAULT 0, paused_at INTEGER, paused_by TEXT, turn INTEGER NOT NULL DEFAULT 0, last_turn INTEGER NOT NULL DEFAULT 0,
    PRIMARY KEY (namespace, name)
) STRICT, WITHOUT ROWID;
INSERT INTO "queues" VALUES('conformance','queue-e4960b57465f',1,1798514049286,NULL,0,1);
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
INSERT INTO "rates" VALUES('conformance','rate-7517b277f30c','',1798514049916000,1000000000000000,0,1798514049916,2798514060000,'{}',0);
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
INSERT INTO "refusals" VALUES(20,4294967297,'events','stale',4294967298,1,1798514049738,1798514049738);
CREATE TABLE repairs (
    repair     INTEGER PRIMARY KEY,
    head       INTEGER NOT NULL,
    at         INTEGER NOT NULL,
    actor      TEXT,
    findings   TEXT    NOT NULL, -- JSON
    old_values TEXT, -- JSON; null for an acceptance
    reason     TEXT  -- of an acceptance
) STRICT;
INSERT INTO "repairs" VALUES(1,22,1798514050073,NULL,'["head-behind: wake_at is 1 in the head, but 1798514049867 by the log"]','{"head":{"wake_at":1},"edges":[]}',NULL);
CREATE TABLE reports (
    number INTEGER PRIMARY KEY AUTOINCREMENT,
    head   INTEGER NOT NULL,
    step   TEXT    NOT NULL,
    start  INTEGER NOT NULL, -- the place of the first value among those of the step
    "values" TEXT  NOT NULL, -- a JSON array
    fence  INTEGER NOT NULL -- the token of the writer
, reported_at INTEGER) STRICT;
INSERT INTO "reports" VALUES(1,5,'answer',0,'["The","cat"]',4294967297,1798514049441);
CREATE TABLE reservations (
    namespace   TEXT NOT NULL,
    budget_id   TEXT NOT NULL,
    incarnation INTEGER NOT NULL,
    token       INTEGER NOT NULL,
    reservation INTEGER NOT NULL,
    amount      TEXT NOT NULL,
    PRIMARY KEY (incarnation, token, reservation, budget_id)
) STRICT;
INSERT INTO "reservations" VALUES('conformance','cb280451c9e7f0691c08770805a784c7',4447625107083736822,4294967297,0,'7.5');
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
INSERT INTO "schedules" VALUES('dumped','nightly',5547382996235358893,3,'0 3 * * *','Europe/Berlin',NULL,0,'skip','latest','{"workflow":"conformance","queue":"q","recreate":false}',1798514050025,NULL,1,'so that it stays as it is',NULL,NULL,NULL,1798514050038,NULL,1,'nightly~run-13c372280847',0,NULL,0,NULL,NULL,NULL,NULL,0,NULL,NULL,'null',NULL,NULL,NULL,NULL,NULL);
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
INSERT INTO "seen_keys" VALUES('conformance','serial','call first',1568626678197685967,'ee372e06c32c0af7a66b5aa436711fc1c8eb383035e553a7a907f32c37ffe062','{"execution":{"namespace":"conformance","execution_id":"serial","incarnation":"1568626678197685967"},"chain":"1568626678197685967","token":"0","status":"pending","created":true}',1798514049655);
INSERT INTO "seen_keys" VALUES('conformance','serial','chain 1568626678197685967',1568626678197685967,NULL,NULL,1798514049671);
INSERT INTO "seen_keys" VALUES('conformance','serial','call replacement',2748478778346346962,'ee372e06c32c0af7a66b5aa436711fc1c8eb383035e553a7a907f32c37ffe062','{"execution":{"namespace":"conformance","execution_id":"serial","incarnation":"2748478778346346962"},"chain":"2748478778346346962","token":"0","status":"pending","created":true}',1798514049671);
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
INSERT INTO "tallies" VALUES(60000,'','',1798514040000,'cancelled',0,2,0);
INSERT INTO "tallies" VALUES(60000,'','',1798514040000,'completed',0,4,57);
INSERT INTO "tallies" VALUES(60000,'','',1798514040000,'failed',0,1,0);
INSERT INTO "tallies" VALUES(60000,'','',1798514040000,'started',0,23,0);
INSERT INTO "tallies" VALUES(60000,'','',1798514040000,'waiting',0,10,0);
INSERT INTO "tallies" VALUES(60000,'conformance','',1798514040000,'cancelled',0,2,0);
INSERT INTO "tallies" VALUES(60000,'conformance','',1798514040000,'completed',0,4,57);
INSERT INTO "tallies" VALUES(60000,'conformance','',1798514040000,'failed',0,1,0);
INSERT INTO "tallies" VALUES(60000,'conformance','',1798514040000,'started',0,22,0);
INSERT INTO "tallies" VALUES(60000,'conformance','',1798514040000,'waiting',0,9,0);
INSERT INTO "tallies" VALUES(60000,'conformance','conformance',1798514040000,'cancelled',0,2,0);
INSERT INTO "tallies" VALUES(60000,'conformance','conformance',1798514040000,'completed',6,1,6);
INSERT INTO "tallies" VALUES(60000,'conformance','conformance',1798514040000,'completed',8,1,8);
INSERT INTO "tallies" VALUES(60000,'conformance','conformance',1798514040000,'completed',10,1,11);
INSERT INTO "tallies" VALUES(60000,'conformance','conformance',1798514040000,'completed',30,1,32);
INSERT INTO "tallies" VALUES(60000,'conformance','conformance',1798514040000,'failed',0,1,0);
INSERT INTO "tallies" VALUES(60000,'conformance','conformance',1798514040000,'started',0,22,0);
INSERT INTO "tallies" VALUES(60000,'dumped','',1798514040000,'started',0,1,0);
INSERT INTO "tallies" VALUES(60000,'dumped','',1798514040000,'waiting',0,1,0);
INSERT INTO "tallies" VALUES(60000,'dumped','conformance',1798514040000,'started',0,1,0);
INSERT INTO "tallies" VALUES(1800000,'','',1798513200000,'cancelled',0,2,0);
INSERT INTO "tallies" VALUES(1800000,'','',1798513200000,'completed',0,4,57);
INSERT INTO "tallies" VALUES(1800000,'','',1798513200000,'failed',0,1,0);
INSERT INTO "tallies" VALUES(1800000,'','',1798513200000,'started',0,23,0);
INSERT INTO "tallies" VALUES(1800000,'','',1798513200000,'waiting',0,10,0);
INSERT INTO "tallies" VALUES(1800000,'conformance','',1798513200000,'cancelled',0,2,0);
INSERT INTO "tallies" VALUES(1800000,'conformance','',1798513200000,'completed',0,4,57);
INSERT INTO "tallies" VALUES(1800000,'conformance','',1798513200000,'failed',0,1,0);
INSERT INTO "tallies" VALUES(1800000,'conformance','',1798513200000,'started',0,22,0);
INSERT INTO "tallies" VALUES(1800000,'conformance','',1798513200000,'waiting',0,9,0);
INSERT INTO "tallies" VALUES(1800000,'conformance','conformance',1798513200000,'cancelled',0,2,0);
INSERT INTO "tallies" VALUES(1800000,'conformance','conformance',1798513200000,'completed',6,1,6);
INSERT INTO "tallies" VALUES(1800000,'conformance','conformance',1798513200000,'completed',8,1,8);
INSERT INTO "tallies" VALUES(1800000,'conformance','conformance',1798513200000,'completed',10,1,11);
INSERT INTO "tallies" VALUES(1800000,'conformance','conformance',1798513200000,'completed',30,1,32);
INSERT INTO "tallies" VALUES(1800000,'conformance','conformance',1798513200000,'failed',0,1,0);
INSERT INTO "tallies" VALUES(1800000,'conformance','conformance',1798513200000,'started',0,22,0);
INSERT INTO "tallies" VALUES(1800000,'dumped','',1798513200000,'started',0,1,0);
INSERT INTO "tallies" VALUES(1800000,'dumped','',1798513200000,'waiting',0,1,0);
INSERT INTO "tallies" VALUES(1800000,'dumped','conformance',1798513200000,'started',0,1,0);
CREATE TABLE tally_cursor (
    one           INTEGER PRIMARY KEY CHECK (one = 1),
    counted_until INTEGER NOT NULL,
    backlogs      TEXT   NOT NULL, -- JSON: by namespace, at that time
    round         TEXT   NOT NULL -- the id of the round that wrote this row
) STRICT;
INSERT INTO "tally_cursor" VALUES(1,1798514050099,'{"conformance": 9, "dumped": 1, "": 10}','bc7befaa2edb1474');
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
INSERT INTO "troubles" VALUES(11,9159052677010254047,0,'conformance','f05de1efbe7cca16','conformance','failed',1798514049579,0,'{"error": "failed", "message": "", "place": "", "source": "", "through": []}');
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
INSERT INTO "versions" VALUES('conformance','queue-e4960b57465f','conformance','0',1798514049274);
INSERT INTO "versions" VALUES('dumped','q','conformance','0',1798514049764);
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
DELETE FROM "sqlite_sequence";
INSERT INTO "sqlite_sequence" VALUES('outbox',37);
INSERT INTO "sqlite_sequence" VALUES('reports',1);
INSERT INTO "sqlite_sequence" VALUES('approvals',1);
COMMIT;
PRAGMA user_version = 26;
