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
INSERT INTO "approvals" VALUES(1,17,'conformance','dump-5875df3dfe62',901146726601438665,901146726601438665,'conformance','refund','null','{}','[]',NULL,'open',1798277513945,NULL,NULL,NULL,NULL,NULL);
CREATE TABLE audit_cursors (
    lane TEXT PRIMARY KEY,
    head INTEGER NOT NULL -- the last one that the continuous audit has visited
) STRICT, WITHOUT ROWID;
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
INSERT INTO "audits" VALUES(18,1,3322838784443370526,1,2,'96896e05af80d2d0397ff50014b7d21f7b799e5654a449c0d2aeb2d5f684df5e','{"port_version":11,"fold":{"status":"parked","last_seq":2,"park_seq":2,"greatest_fence":"4294967297"},"digest":"96896e05af80d2d0397ff50014b7d21f7b799e5654a449c0d2aeb2d5f684df5e","size":215,"has_begun":true,"workflow":"conformance"}','[{"id":"timer","timer":{"wake_at":1798277513943,"delay_ms":null}}]','[{"code":"head-behind","evidence":"wake_at is 1 in the head, but 1798277513943 by the log","found_at":1798277513959,"execution":{"namespace":"conformance","execution_id":"dump-eae615990f78","incarnation":"3322838784443370526"},"row":null,"dangling_steps":[],"open_waits":["timer"]}]',NULL);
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
INSERT INTO "clock" VALUES(1,1798277513963);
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
INSERT INTO "edges" VALUES(1,3,5076432322969268061,'done','conformance','dump-ccc0c073a4c0~cf2q27nylj422yaocdqrbyjskol',7138745516056039884,'completed','{"paid":3}','cancel','chain',0,NULL,'conformance@0','74234e98afe7498fb5daf1f36ac2d78acc339464f950703b8c019892f982b90b',0,0,NULL,0);
INSERT INTO "edges" VALUES(2,3,5076432322969268061,'open','conformance','dump-ccc0c073a4c0~cqchsurilbbqaky6aif7pu5odv2',9167258185780994955,'open',NULL,'cancel','chain',0,NULL,'conformance@0','74234e98afe7498fb5daf1f36ac2d78acc339464f950703b8c019892f982b90b',0,0,NULL,0);
INSERT INTO "edges" VALUES(3,15,8584074187028781392,'kept','conformance','dump-76ffe82456b9~cciewyry6r3s4rfyismuy5anbv4',2019704496901678477,'open',NULL,'cancel','chain',0,NULL,'conformance@0','74234e98afe7498fb5daf1f36ac2d78acc339464f950703b8c019892f982b90b',0,0,NULL,0);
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
INSERT INTO "events" VALUES(1,1,'EXECUTION_STARTED','{"workflow":"conformance","code_version":"0","queue":"queue-73d497c85f75","input":null,"parent":null,"cancel":false}',NULL,0,1,NULL,NULL,'key-c52b9efe9bae','27c6d7bcc2197e191eb927476dd9b5703958b1e5ba66bc7e3d224ab193e90dc5',NULL,1798277513782,NULL);
INSERT INTO "events" VALUES(2,1,'EXECUTION_STARTED','{"workflow":"conformance","code_version":"0","queue":null,"input":null,"parent":null,"cancel":false}',NULL,0,1,NULL,NULL,'key-d8e5da046321','5b68d239b8031be0bc9c6e823a86459de313853fc2e4eed0a94a312abd247604',NULL,1798277513785,NULL);
INSERT INTO "events" VALUES(3,1,'EXECUTION_STARTED','{"workflow":"conformance","code_version":"0","queue":"queue-73d497c85f75","input":null,"parent":null,"cancel":false}',NULL,0,1,NULL,NULL,'key-8537e74b6d00','e56c59ed8eedd0c69f430e3d1dff9e9832e060e19f0ef840419499348695bdfa',NULL,1798277513787,NULL);
INSERT INTO "events" VALUES(3,2,'loaded','{"loom.value":"8dd8c429f56aeaccae1c540f78a366e07f80c0a73bb128291b6bca3ba349abc9","bytes":7}',NULL,4294967297,0,NULL,NULL,'key-4f3a156385d9','90fec1972df232b462c4a6e3e896d567429d22d482b424d779a367bc81c63f29',NULL,1798277513798,NULL);
INSERT INTO "events" VALUES(3,3,'CHILD_STARTED','{"key":"done","child":{"namespace":"conformance","execution_id":"dump-ccc0c073a4c0~cf2q27nylj422yaocdqrbyjskol","incarnation":"7138745516056039884"},"workflow":"conformance","attached":false}',NULL,4294967297,1,NULL,NULL,'key-6d35f52f0e27','699ad26572a5980a2ce44d20530671ade0ed293295a08c9d8a65b913ed8d51e7',NULL,1798277513803,NULL);
INSERT INTO "events" VALUES(3,4,'CHILD_STARTED','{"key":"open","child":{"namespace":"conformance","execution_id":"dump-ccc0c073a4c0~cqchsurilbbqaky6aif7pu5odv2","incarnation":"9167258185780994955"},"workflow":"conformance","attached":false}',NULL,4294967297,1,NULL,NULL,'key-9a6a22eb73e2','844284e97e13f0140e0d88c6af70f9730fce2994c41d31ee6f05b4d4b3fb5711',NULL,1798277513808,NULL);
INSERT INTO "events" VALUES(3,5,'EXECUTION_SUSPENDED','{"waits":[{"id":"open","child":{"key":"open"}},{"id":"mail","message":{"name":"mail","key":"k"}}],"seen_cancel_seq":null}',NULL,4294967297,1,NULL,NULL,'key-634b544f06ae','dea7ae6ffbaea706ec0b42240e2aa654a1914567dc9f33fd66fb99b70391ec8e',NULL,1798277513819,NULL);
INSERT INTO "events" VALUES(4,1,'EXECUTION_STARTED','{"workflow":"conformance","code_version":"0","queue":"queue-73d497c85f75","input":null,"parent":{"namespace":"conformance","execution_id":"dump-ccc0c073a4c0","incarnation":"5076432322969268061","key":"done"},"cancel":false}',NULL,0,1,NULL,NULL,NULL,NULL,NULL,1798277513803,NULL);
INSERT INTO "events" VALUES(4,2,'EXECUTION_COMPLETED','{"paid":3}',NULL,4294967297,1,NULL,NULL,'key-cacfb5e7a63e','30f3b4200155ac80d5ff73c7c8eef7fdb640b0c1181d74551888b87f825b03f5',NULL,1798277513815,NULL);
INSERT INTO "events" VALUES(5,1,'EXECUTION_STARTED','{"workflow":"conformance","code_version":"0","queue":"queue-73d497c85f75","input":null,"parent":{"namespace":"conformance","execution_id":"dump-ccc0c073a4c0","incarnation":"5076432322969268061","key":"open"},"cancel":false}',NULL,0,1,NULL,NULL,NULL,NULL,NULL,1798277513808,NULL);
INSERT INTO "events" VALUES(6,1,'EXECUTION_STARTED','{"workflow":"conformance","code_version":"0","queue":"queue-73d497c85f75","input":null,"parent":null,"cancel":false}',NULL,0,1,NULL,NULL,'key-78559999665e','928d3f1dfc9d44e5107f15c5c348535339fa59ff70d7e4c9cfc9a316632bc18f',NULL,1798277513825,NULL);
INSERT INTO "events" VALUES(6,2,'EXECUTION_SUSPENDED','{"waits":[{"id":"mail","message":{"name":"mail","key":null}}],"seen_cancel_seq":null}',NULL,4294967297,1,NULL,NULL,'key-2b4754be94cc','c1871b86308fe7f7682fb0c20c8a2dbb23269667363af7469251b8cb61a39fdb',NULL,1798277513831,NULL);
INSERT INTO "events" VALUES(6,3,'MESSAGE_CONSUMED','{"message_id":"message-6e5e5dd2d0c7","name":"mail","key":null,"payload":{"text":"é\\u0000"},"wait":"mail"}',NULL,4294967298,1,NULL,NULL,NULL,NULL,NULL,1798277513835,NULL);
INSERT INTO "events" VALUES(6,4,'EXECUTION_RESUMED','{"wait":"mail","keys":null,"by":"send"}',NULL,4294967298,1,NULL,2,NULL,NULL,NULL,1798277513835,NULL);
INSERT INTO "events" VALUES(7,1,'EXECUTION_STARTED','{"workflow":"conformance","code_version":"0","queue":"queue-73d497c85f75","input":null,"parent":null,"cancel":false}',NULL,0,1,NULL,NULL,'key-4427f6ce0792','2e05917dabd3442badaa5416d09159fd42d5e198cde9ee443a1907c840d994ce',NULL,1798277513838,NULL);
INSERT INTO "events" VALUES(7,2,'EXECUTION_SUSPENDED','{"waits":[{"id":"timer","timer":{"wake_at":1798281113844,"delay_ms":null}}],"seen_cancel_seq":null}',NULL,4294967297,1,NULL,NULL,'key-8bd4ad335474','956b38073e46d7941c7147f69dbc1ee4277aa88851ac8bfda0f0a94659989f34',NULL,1798277513844,NULL);
INSERT INTO "events" VALUES(7,3,'EXECUTION_CANCEL_REQUESTED','{"by":"request","reason":null}',NULL,4294967297,1,NULL,NULL,NULL,NULL,NULL,1798277513849,NULL);
INSERT INTO "events" VALUES(7,4,'EXECUTION_RESUMED','{"wait":null,"keys":null,"by":"cancel"}',NULL,4294967298,1,NULL,2,NULL,NULL,NULL,1798277513849,NULL);
INSERT INTO "events" VALUES(8,1,'EXECUTION_STARTED','{"workflow":"conformance","code_version":"0","queue":"queue-73d497c85f75","input":null,"parent":null,"cancel":false}',NULL,0,1,NULL,NULL,'key-6bb086e9952a','d042b8d0b5f495e1e701b7f9ecbd3045335e1c949107dbc8a8946b9c49e4d933',NULL,1798277513852,NULL);
INSERT INTO "events" VALUES(8,2,'EXECUTION_COMPLETED','null',NULL,4294967297,1,NULL,NULL,'key-a5df6de3fe13','d5173cc251f5e5a16818ad121967f2706a1ceced9cc8c975ac955bde21533a6b',NULL,1798277513860,NULL);
INSERT INTO "events" VALUES(9,1,'EXECUTION_STARTED','{"workflow":"conformance","code_version":"0","queue":"queue-73d497c85f75","input":null,"parent":null,"cancel":false}',NULL,0,1,NULL,NULL,'key-2cace458ca24','69335f16d2e9fdff3af86232aff87a32a3591ffd1a29f85d369d0bb2526cce2f',NULL,1798277513863,NULL);
INSERT INTO "events" VALUES(9,2,'EXECUTION_FAILED','null',NULL,4294967297,1,NULL,NULL,'key-44c4be6cddfa','16fac0b594b8d2a5c07e62a7bbcb3de941fd94076318900619d10dc7cc5d08e8',NULL,1798277513873,NULL);
INSERT INTO "events" VALUES(10,1,'EXECUTION_STARTED','{"workflow":"conformance","code_version":"0","queue":"queue-73d497c85f75","input":null,"parent":null,"cancel":false}',NULL,0,1,NULL,NULL,'key-54a24dc88e1b','73f1c9f95ffdab9f08ba27fa6221c2980cb4b6dbd5bdf5287cfb2fe523648f66',NULL,1798277513875,NULL);
INSERT INTO "events" VALUES(10,2,'EXECUTION_CANCEL_REQUESTED','{"by":"request","reason":null}',NULL,4294967297,1,NULL,NULL,NULL,NULL,NULL,1798277513879,NULL);
INSERT INTO "events" VALUES(10,3,'EXECUTION_CANCELLED','{"by":"request","reason":null,"detail":null}',NULL,4294967297,1,NULL,NULL,'key-a79ef7b3cbe3','4510b1d81acc7cfaf1c1b0e0de07bb60f4606f4036b562e511e67e6ea47e9719',NULL,1798277513881,NULL);
INSERT INTO "events" VALUES(11,1,'EXECUTION_STARTED','{"workflow":"conformance","code_version":"0","queue":"queue-73d497c85f75","input":null,"parent":null,"cancel":false}',NULL,0,1,NULL,NULL,'key-6f1004f8332d','a2e1f659854494abb74eaeb84926ddb655962681e105a7726b9a32bd8860806a',NULL,1798277513884,NULL);
INSERT INTO "events" VALUES(11,2,'EXECUTION_COMPLETED','null',NULL,4294967297,1,NULL,NULL,'key-48cc3ab070e6','3c009b674dea81926ce0f0de1bc156c163dcd0ee0273c6963d0d315d6670e64f',NULL,1798277513888,NULL);
INSERT INTO "events" VALUES(13,1,'EXECUTION_STARTED','{"workflow":"conformance","code_version":"0","queue":"queue-73d497c85f75","input":null,"parent":null,"cancel":false}',NULL,0,1,NULL,NULL,'key-57a10d7e87c3','14a840004844a68b5d98d42c7cb761197a0646a7864876f22fcaa89c4ef263ea',NULL,1798277513901,NULL);
INSERT INTO "events" VALUES(13,2,'CHILD_STARTED','{"key":"kept","child":{"namespace":"conformance","execution_id":"dump-76ffe82456b9~cciewyry6r3s4rfyismuy5anbv4","incarnation":"2019704496901678477"},"workflow":"conformance","attached":false}',NULL,4294967297,1,NULL,NULL,'key-102edbc52f42','82860f8ae7b25fa8504b2fa5a8e8afc528e57befe1717103d2003b95c2ff6703',NULL,1798277513907,NULL);
INSERT INTO "events" VALUES(13,3,'EXECUTION_CONTINUED','{"next":{"namespace":"conformance","execution_id":"dump-76ffe82456b9","incarnation":"8584074187028781392"}}',NULL,4294967297,1,NULL,NULL,'key-d7da9bb70c9f','e1d84934adbbc08435c6facf8110406e30d82d52f4b2828aa9454c7663221c85',NULL,1798277513912,NULL);
INSERT INTO "events" VALUES(14,1,'EXECUTION_STARTED','{"workflow":"conformance","code_version":"0","queue":"queue-73d497c85f75","input":null,"parent":{"namespace":"conformance","execution_id":"dump-76ffe82456b9","incarnation":"3364151635707788848","key":"kept"},"cancel":false}',NULL,0,1,NULL,NULL,NULL,NULL,NULL,1798277513907,NULL);
INSERT INTO "events" VALUES(15,1,'EXECUTION_STARTED','{"workflow":"conformance","code_version":"0","queue":"queue-73d497c85f75","input":null,"parent":null,"cancel":false}',NULL,4294967297,1,NULL,NULL,NULL,NULL,NULL,1798277513912,NULL);
INSERT INTO "events" VALUES(16,1,'EXECUTION_STARTED','{"workflow":"conformance","code_version":"0","queue":"queue-73d497c85f75","input":null,"parent":null,"cancel":false}',NULL,0,1,NULL,NULL,'key-e9e2d29cae00','5a96b22010ab528b5f593be9a4672a18a5225106e750f46828fc5b45c21a938d',NULL,1798277513917,NULL);
INSERT INTO "events" VALUES(17,1,'EXECUTION_STARTED','{"workflow":"conformance","code_version":"0","queue":"queue-73d497c85f75","input":null,"parent":null,"cancel":false}',NULL,0,1,NULL,NULL,'key-d3e5648aafb3','28f3354dbb1486e1cf4aff8f53f6a28b6a02d01260695f6aeadbec6f7c944335',NULL,1798277513933,NULL);
INSERT INTO "events" VALUES(17,2,'EXECUTION_APPROVAL_REQUESTED','{"key":"refund"}',NULL,4294967297,1,NULL,NULL,'key-65c9ea61680a','6ce9d73d706917015dff5ecac5853f9630231e95f140c9b8cad56b259bff5579',NULL,1798277513945,NULL);
INSERT INTO "events" VALUES(18,1,'EXECUTION_STARTED','{"workflow":"conformance","code_version":"0","queue":"queue-73d497c85f75","input":null,"parent":null,"cancel":false}',NULL,0,1,NULL,NULL,'key-784a600db0c0','c4dcdfdd356e0c8e018f5363bff37c1121e141b44cc80d63f7be36e6bc384914',NULL,1798277513938,NULL);
INSERT INTO "events" VALUES(18,2,'EXECUTION_SUSPENDED','{"waits":[{"id":"timer","timer":{"wake_at":1798277513943,"delay_ms":null}}],"seen_cancel_seq":null}',NULL,4294967297,1,NULL,NULL,'key-44eba41dacf8','cb59674cd24849391c0037f85310313b0f52de8602c74281c569356395a9f330',NULL,1798277513943,NULL);
CREATE TABLE grants (
    head  INTEGER NOT NULL,
    token INTEGER NOT NULL,
    rule  TEXT    NOT NULL,
    owner TEXT,
    at    INTEGER NOT NULL,
    PRIMARY KEY (head, token)
) STRICT, WITHOUT ROWID;
INSERT INTO "grants" VALUES(3,4294967297,'claim','owner-82015090bcce',1798277513790);
INSERT INTO "grants" VALUES(4,4294967297,'claim','owner-c846293cde8e',1798277513813);
INSERT INTO "grants" VALUES(6,4294967297,'claim','owner-109b2300f184',1798277513828);
INSERT INTO "grants" VALUES(7,4294967297,'claim','owner-e91b8e1fdf82',1798277513842);
INSERT INTO "grants" VALUES(8,4294967297,'claim','owner-1a62642e5512',1798277513856);
INSERT INTO "grants" VALUES(9,4294967297,'claim','owner-542032d00614',1798277513869);
INSERT INTO "grants" VALUES(10,4294967297,'claim','owner-f06448ab6c37',1798277513877);
INSERT INTO "grants" VALUES(11,4294967297,'claim','owner-671b59b5f8e7',1798277513886);
INSERT INTO "grants" VALUES(13,4294967297,'claim','owner-0c3ac58b04e7',1798277513904);
INSERT INTO "grants" VALUES(16,4294967297,'claim','owner-031ab0655864',1798277513923);
INSERT INTO "grants" VALUES(16,4294967298,'claim','owner-a2071d6910c0',1798277513928);
INSERT INTO "grants" VALUES(17,4294967297,'claim','owner-ba57ccd3e4fb',1798277513936);
INSERT INTO "grants" VALUES(18,4294967297,'claim','owner-3532c4b55979',1798277513941);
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
INSERT INTO "heads" VALUES(1,'conformance','dump-e667a12169c0',2730689695904648192,2730689695904648192,1,0,0,NULL,NULL,NULL,'pending',1,NULL,NULL,NULL,NULL,0,'conformance','0','queue-73d497c85f75',NULL,NULL,NULL,NULL,NULL,2730689695904648192,NULL,NULL,NULL,0,NULL,116,1798277513782,1798277513782,NULL,NULL,NULL,NULL,4,NULL,0,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL);
INSERT INTO "heads" VALUES(2,'conformance','dump-d612b422c9cf',4143243624970628700,4143243624970628700,1,1,0,NULL,NULL,NULL,'pending',1,NULL,NULL,NULL,NULL,0,'conformance','0',NULL,NULL,1798281113785,NULL,NULL,NULL,4143243624970628700,NULL,NULL,NULL,0,NULL,100,1798277513785,1798277513785,NULL,NULL,NULL,NULL,4,NULL,0,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL);
INSERT INTO "heads" VALUES(3,'conformance','dump-ccc0c073a4c0',5076432322969268061,5076432322969268061,1,0,4294967297,'18bce92c96af987b77b39664b392615840667602d01f05c25b44438e620b5f49',NULL,1798277573790,'parked',5,NULL,5,'[{"id":"open","child":{"key":"open"}},{"id":"mail","message":{"name":"mail","key":"k"}}]',NULL,0,'conformance','0','queue-73d497c85f75',NULL,NULL,NULL,NULL,NULL,5076432322969268061,NULL,NULL,NULL,0,NULL,710,1798277513787,1798277513819,NULL,NULL,NULL,NULL,4,NULL,0,NULL,NULL,60000,NULL,NULL,NULL,NULL,NULL,NULL,NULL);
INSERT INTO "heads" VALUES(4,'conformance','dump-ccc0c073a4c0~cf2q27nylj422yaocdqrbyjskol',7138745516056039884,7138745516056039884,1,0,4294967297,NULL,NULL,NULL,'completed',2,NULL,NULL,NULL,NULL,0,'conformance','0','queue-73d497c85f75',NULL,NULL,3,5076432322969268061,'done',5076432322969268061,NULL,NULL,NULL,0,NULL,233,1798277513803,1798277513815,1798277513815,'completed','fa6e5718bd5d9417beaa3c279f83459c1c26d04df67ecbcdd5a0083389af72ab',NULL,4,NULL,0,NULL,NULL,60000,NULL,NULL,NULL,NULL,NULL,NULL,NULL);
INSERT INTO "heads" VALUES(5,'conformance','dump-ccc0c073a4c0~cqchsurilbbqaky6aif7pu5odv2',9167258185780994955,9167258185780994955,1,0,0,NULL,NULL,NULL,'pending',1,NULL,NULL,NULL,NULL,0,'conformance','0','queue-73d497c85f75',NULL,NULL,3,5076432322969268061,'open',5076432322969268061,NULL,NULL,NULL,0,NULL,223,1798277513808,1798277513808,NULL,NULL,NULL,NULL,4,NULL,0,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL);
INSERT INTO "heads" VALUES(6,'conformance','dump-4524eba5ef14',1730914502790711817,1730914502790711817,1,0,4294967298,NULL,NULL,NULL,'running',4,NULL,NULL,NULL,NULL,0,'conformance','0','queue-73d497c85f75',NULL,NULL,NULL,NULL,NULL,1730914502790711817,NULL,NULL,NULL,0,NULL,347,1798277513825,1798277513835,NULL,NULL,NULL,NULL,4,NULL,0,NULL,NULL,60000,NULL,NULL,NULL,NULL,NULL,NULL,NULL);
INSERT INTO "heads" VALUES(7,'conformance','dump-0b215f12101f',3554610466288042552,3554610466288042552,1,0,4294967298,NULL,NULL,NULL,'running',4,NULL,NULL,NULL,NULL,0,'conformance','0','queue-73d497c85f75',NULL,NULL,NULL,NULL,NULL,3554610466288042552,1798277513849,3,1798278113849,0,NULL,284,1798277513838,1798277513849,NULL,NULL,NULL,NULL,4,NULL,0,NULL,NULL,60000,NULL,NULL,NULL,NULL,NULL,NULL,NULL);
INSERT INTO "heads" VALUES(8,'conformance','dump-ccc2ab944af7',8106626109912158619,8106626109912158619,1,0,4294967297,NULL,NULL,NULL,'completed',2,NULL,NULL,NULL,NULL,0,'conformance','0','queue-73d497c85f75',NULL,NULL,NULL,NULL,NULL,8106626109912158619,NULL,NULL,NULL,0,NULL,120,1798277513852,1798277513860,1798277513860,'completed','74234e98afe7498fb5daf1f36ac2d78acc339464f950703b8c019892f982b90b',NULL,4,NULL,0,NULL,NULL,60000,NULL,NULL,NULL,NULL,NULL,NULL,NULL);
INSERT INTO "heads" VALUES(9,'conformance','dump-da7558a8dd25',8443562361180090034,8443562361180090034,1,0,4294967297,NULL,NULL,NULL,'failed',2,NULL,NULL,NULL,NULL,0,'conformance','0','queue-73d497c85f75',NULL,NULL,NULL,NULL,NULL,8443562361180090034,NULL,NULL,NULL,0,NULL,120,1798277513863,1798277513873,1798277513873,'failed','74234e98afe7498fb5daf1f36ac2d78acc339464f950703b8c019892f982b90b',NULL,4,NULL,0,NULL,NULL,60000,NULL,NULL,NULL,NULL,NULL,NULL,NULL);
INSERT INTO "heads" VALUES(10,'conformance','dump-6bf1e8088d6f',4204971866909524494,4204971866909524494,1,0,4294967297,NULL,NULL,NULL,'cancelled',3,NULL,NULL,NULL,NULL,0,'conformance','0','queue-73d497c85f75',NULL,NULL,NULL,NULL,NULL,4204971866909524494,1798277513879,2,NULL,0,NULL,190,1798277513875,1798277513881,1798277513881,'cancelled','a723364d1fcd892c771c8d912aed4007e60b5995ed3239220993916027c3b112',NULL,4,NULL,0,NULL,NULL,60000,NULL,NULL,NULL,NULL,NULL,NULL,NULL);
INSERT INTO "heads" VALUES(11,'conformance','dump-cc00fa982759',8125374528804935863,8125374528804935863,1,0,4294967297,NULL,NULL,NULL,'completed',2,NULL,NULL,NULL,NULL,0,'conformance','0','queue-73d497c85f75',NULL,NULL,NULL,NULL,NULL,8125374528804935863,NULL,NULL,NULL,0,NULL,120,1798277513884,1798277513888,1798277513888,'completed','74234e98afe7498fb5daf1f36ac2d78acc339464f950703b8c019892f982b90b',NULL,4,NULL,0,NULL,NULL,60000,NULL,NULL,NULL,NULL,NULL,NULL,NULL);
INSERT INTO "heads" VALUES(12,'conformance','dump-6f7a80d1a398',8103681541651430236,8103681541651430236,1,0,4294967297,NULL,NULL,NULL,'deleted',2,NULL,NULL,NULL,NULL,0,'conformance','0','queue-73d497c85f75',NULL,NULL,NULL,NULL,NULL,8103681541651430236,NULL,NULL,NULL,0,NULL,0,1798277513892,1798277513898,1798277513897,'completed','74234e98afe7498fb5daf1f36ac2d78acc339464f950703b8c019892f982b90b',NULL,4,NULL,0,NULL,NULL,60000,NULL,NULL,NULL,NULL,'a request of a client',NULL,NULL);
INSERT INTO "heads" VALUES(13,'conformance','dump-76ffe82456b9~3364151635707788848',3364151635707788848,3364151635707788848,1,0,4294967297,NULL,NULL,NULL,'continued',3,NULL,NULL,NULL,NULL,0,'conformance','0','queue-73d497c85f75',NULL,NULL,NULL,NULL,NULL,3364151635707788848,NULL,NULL,NULL,0,NULL,414,1798277513901,1798277513912,1798277513912,'continued','64e56ea1f3b047245688891578f0fb89b15828764d7f35171885e818b0685f55',NULL,4,NULL,0,NULL,NULL,60000,NULL,NULL,NULL,NULL,NULL,NULL,NULL);
INSERT INTO "heads" VALUES(14,'conformance','dump-76ffe82456b9~cciewyry6r3s4rfyismuy5anbv4',2019704496901678477,2019704496901678477,1,0,0,NULL,NULL,NULL,'pending',1,NULL,NULL,NULL,NULL,0,'conformance','0','queue-73d497c85f75',NULL,NULL,13,3364151635707788848,'kept',3364151635707788848,NULL,NULL,NULL,0,NULL,223,1798277513907,1798277513907,NULL,NULL,NULL,NULL,4,NULL,0,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL);
INSERT INTO "heads" VALUES(15,'conformance','dump-76ffe82456b9',8584074187028781392,3364151635707788848,2,0,4294967297,NULL,NULL,NULL,'pending',1,NULL,NULL,NULL,NULL,0,'conformance','0','queue-73d497c85f75',NULL,NULL,NULL,NULL,NULL,3364151635707788848,NULL,NULL,NULL,0,NULL,116,1798277513912,1798277513912,NULL,NULL,NULL,NULL,4,NULL,0,NULL,NULL,60000,NULL,NULL,NULL,NULL,NULL,NULL,NULL);
INSERT INTO "heads" VALUES(16,'conformance','dump-3f33263961ce',8533009471496072033,8533009471496072033,1,0,4294967298,'96bdb0d4e09c8893f14b04c6f291774ba1aefb444f160babbb03cfc46c8f13d5','owner-a2071d6910c0',1798277573928,'running',1,NULL,NULL,NULL,NULL,0,'conformance','0','queue-73d497c85f75',NULL,NULL,NULL,NULL,NULL,8533009471496072033,NULL,NULL,NULL,1,NULL,116,1798277513917,1798277513923,NULL,NULL,NULL,NULL,4,NULL,0,NULL,NULL,60000,NULL,NULL,NULL,NULL,NULL,NULL,NULL);
INSERT INTO "heads" VALUES(17,'conformance','dump-5875df3dfe62',901146726601438665,901146726601438665,1,0,4294967297,'6cfee471497bcffcc7db4f7efb44f0d4309ae071e770986f06ab748ca3a1c3bb','owner-ba57ccd3e4fb',1798277573936,'running',2,NULL,NULL,NULL,NULL,0,'conformance','0','queue-73d497c85f75',NULL,NULL,NULL,NULL,NULL,901146726601438665,NULL,NULL,NULL,0,NULL,132,1798277513933,1798277513936,NULL,NULL,NULL,NULL,5,NULL,0,NULL,NULL,60000,NULL,4,NULL,NULL,NULL,NULL,NULL);
INSERT INTO "heads" VALUES(18,'conformance','dump-eae615990f78',3322838784443370526,3322838784443370526,1,0,4294967297,'6a38d3c460f350f9910af03fe16e9121e9200d9ebc6dd944bf6ee320c537b5c4',NULL,1798277573941,'parked',2,NULL,2,'[{"id":"timer","timer":{"wake_at":1798277513943,"delay_ms":null}}]',1,0,'conformance','0','queue-73d497c85f75',NULL,NULL,NULL,NULL,NULL,3322838784443370526,NULL,NULL,NULL,0,NULL,215,1798277513938,1798277513943,NULL,NULL,NULL,NULL,4,NULL,0,NULL,NULL,60000,NULL,NULL,NULL,NULL,NULL,NULL,NULL);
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
INSERT INTO "inbox" VALUES(3,'message-c4162ff78b99',1,'mail','other','{"x":1}',NULL,1798277513822,0,NULL,NULL,'{"x":"Decimal"}',NULL,NULL,NULL);
INSERT INTO "inbox" VALUES(6,'message-6e5e5dd2d0c7',1,'mail',NULL,'{"text":"é\\u0000"}',NULL,1798277513835,1,3,1798277513835,NULL,NULL,NULL,NULL);
INSERT INTO "inbox" VALUES(15,'message-6d6d66ea9fc4',1,'mail',NULL,'null',NULL,1798277513910,0,NULL,NULL,NULL,NULL,NULL,NULL);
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
INSERT INTO "leader_leases" VALUES('dumped','somebody',1,1798277514963,NULL,1000);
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
INSERT INTO "nodes" VALUES('timers.old','timers','0.1.0','["redrives"]',1798277513963);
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
INSERT INTO "outbox" VALUES(1,1,'loom.notify-resume.v1','conformance/dump-e667a12169c0','{"namespace":"conformance","execution":"dump-e667a12169c0","incarnation":"2730689695904648192","queue":"queue-73d497c85f75","workflow":"conformance","reason":"started","sequence":1}',NULL,1798277513782,0,NULL);
INSERT INTO "outbox" VALUES(2,3,'loom.notify-resume.v1','conformance/dump-ccc0c073a4c0','{"namespace":"conformance","execution":"dump-ccc0c073a4c0","incarnation":"5076432322969268061","queue":"queue-73d497c85f75","workflow":"conformance","reason":"started","sequence":1}',NULL,1798277513787,0,NULL);
INSERT INTO "outbox" VALUES(3,4,'loom.notify-resume.v1','conformance/dump-ccc0c073a4c0~cf2q27nylj422yaocdqrbyjskol','{"namespace":"conformance","execution":"dump-ccc0c073a4c0~cf2q27nylj422yaocdqrbyjskol","incarnation":"7138745516056039884","queue":"queue-73d497c85f75","workflow":"conformance","reason":"started","sequence":1}',NULL,1798277513803,0,NULL);
INSERT INTO "outbox" VALUES(4,5,'loom.notify-resume.v1','conformance/dump-ccc0c073a4c0~cqchsurilbbqaky6aif7pu5odv2','{"namespace":"conformance","execution":"dump-ccc0c073a4c0~cqchsurilbbqaky6aif7pu5odv2","incarnation":"9167258185780994955","queue":"queue-73d497c85f75","workflow":"conformance","reason":"started","sequence":1}',NULL,1798277513808,0,NULL);
INSERT INTO "outbox" VALUES(5,4,'loom.child-done.v1','conformance/dump-ccc0c073a4c0','{"namespace":"conformance","parent":"dump-ccc0c073a4c0","parent_incarnation":"5076432322969268061","child_key":"done","child":"dump-ccc0c073a4c0~cf2q27nylj422yaocdqrbyjskol","child_incarnation":"7138745516056039884","status":"completed","sequence":2}',NULL,1798277513815,0,NULL);
INSERT INTO "outbox" VALUES(6,3,'loom.execution-parked.v1','conformance/dump-ccc0c073a4c0','{"namespace":"conformance","execution":"dump-ccc0c073a4c0","incarnation":"5076432322969268061","park_seq":5,"wait_kinds":["child","message"]}',NULL,1798277513819,0,NULL);
INSERT INTO "outbox" VALUES(7,6,'loom.notify-resume.v1','conformance/dump-4524eba5ef14','{"namespace":"conformance","execution":"dump-4524eba5ef14","incarnation":"1730914502790711817","queue":"queue-73d497c85f75","workflow":"conformance","reason":"started","sequence":1}',NULL,1798277513825,0,NULL);
INSERT INTO "outbox" VALUES(8,6,'loom.execution-parked.v1','conformance/dump-4524eba5ef14','{"namespace":"conformance","execution":"dump-4524eba5ef14","incarnation":"1730914502790711817","park_seq":2,"wait_kinds":["message"]}',NULL,1798277513831,0,NULL);
INSERT INTO "outbox" VALUES(9,6,'loom.notify-resume.v1','conformance/dump-4524eba5ef14','{"namespace":"conformance","execution":"dump-4524eba5ef14","incarnation":"1730914502790711817","queue":"queue-73d497c85f75","workflow":"conformance","reason":"send","sequence":4}',NULL,1798277513835,0,NULL);
INSERT INTO "outbox" VALUES(10,7,'loom.notify-resume.v1','conformance/dump-0b215f12101f','{"namespace":"conformance","execution":"dump-0b215f12101f","incarnation":"3554610466288042552","queue":"queue-73d497c85f75","workflow":"conformance","reason":"started","sequence":1}',NULL,1798277513838,0,NULL);
INSERT INTO "outbox" VALUES(11,7,'loom.execution-parked.v1','conformance/dump-0b215f12101f','{"namespace":"conformance","execution":"dump-0b215f12101f","incarnation":"3554610466288042552","park_seq":2,"wait_kinds":["timer"]}',NULL,1798277513844,0,NULL);
INSERT INTO "outbox" VALUES(12,7,'loom.execution-parked.v1','conformance/dump-0b215f12101f','{"namespace":"conformance","execution":"dump-0b215f12101f","incarnation":"3554610466288042552","park_seq":2,"wait_kinds":[]}',NULL,1798277513849,0,NULL);
INSERT INTO "outbox" VALUES(13,7,'loom.notify-resume.v1','conformance/dump-0b215f12101f','{"namespace":"conformance","execution":"dump-0b215f12101f","incarnation":"3554610466288042552","queue":"queue-73d497c85f75","workflow":"conformance","reason":"cancel","sequence":4}',NULL,1798277513849,0,NULL);
INSERT INTO "outbox" VALUES(14,8,'loom.notify-resume.v1','conformance/dump-ccc2ab944af7','{"namespace":"conformance","execution":"dump-ccc2ab944af7","incarnation":"8106626109912158619","queue":"queue-73d497c85f75","workflow":"conformance","reason":"started","sequence":1}',NULL,1798277513852,0,NULL);
INSERT INTO "outbox" VALUES(15,9,'loom.notify-resume.v1','conformance/dump-da7558a8dd25','{"namespace":"conformance","execution":"dump-da7558a8dd25","incarnation":"8443562361180090034","queue":"queue-73d497c85f75","workflow":"conformance","reason":"started","sequence":1}',NULL,1798277513863,0,NULL);
INSERT INTO "outbox" VALUES(16,10,'loom.notify-resume.v1','conformance/dump-6bf1e8088d6f','{"namespace":"conformance","execution":"dump-6bf1e8088d6f","incarnation":"4204971866909524494","queue":"queue-73d497c85f75","workflow":"conformance","reason":"started","sequence":1}',NULL,1798277513875,0,NULL);
INSERT INTO "outbox" VALUES(17,10,'loom.notify-resume.v1','conformance/dump-6bf1e8088d6f','{"namespace":"conformance","execution":"dump-6bf1e8088d6f","incarnation":"4204971866909524494","queue":null,"workflow":"conformance","reason":"cancel","sequence":2}',NULL,1798277513879,0,NULL);
INSERT INTO "outbox" VALUES(18,11,'loom.notify-resume.v1','conformance/dump-cc00fa982759','{"namespace":"conformance","execution":"dump-cc00fa982759","incarnation":"8125374528804935863","queue":"queue-73d497c85f75","workflow":"conformance","reason":"started","sequence":1}',NULL,1798277513884,0,NULL);
INSERT INTO "outbox" VALUES(19,12,'loom.notify-resume.v1','conformance/dump-6f7a80d1a398','{"namespace":"conformance","execution":"dump-6f7a80d1a398","incarnation":"8103681541651430236","queue":"queue-73d497c85f75","workflow":"conformance","reason":"started","sequence":1}',NULL,1798277513892,0,NULL);
INSERT INTO "outbox" VALUES(20,13,'loom.notify-resume.v1','conformance/dump-76ffe82456b9','{"namespace":"conformance","execution":"dump-76ffe82456b9","incarnation":"3364151635707788848","queue":"queue-73d497c85f75","workflow":"conformance","reason":"started","sequence":1}',NULL,1798277513901,0,NULL);
INSERT INTO "outbox" VALUES(21,14,'loom.notify-resume.v1','conformance/dump-76ffe82456b9~cciewyry6r3s4rfyismuy5anbv4','{"namespace":"conformance","execution":"dump-76ffe82456b9~cciewyry6r3s4rfyismuy5anbv4","incarnation":"2019704496901678477","queue":"queue-73d497c85f75","workflow":"conformance","reason":"started","sequence":1}',NULL,1798277513907,0,NULL);
INSERT INTO "outbox" VALUES(22,13,'loom.notify-resume.v1','conformance/dump-76ffe82456b9','{"namespace":"conformance","execution":"dump-76ffe82456b9","incarnation":"3364151635707788848","queue":null,"workflow":"conformance","reason":"send","sequence":2}',NULL,1798277513910,0,NULL);
INSERT INTO "outbox" VALUES(23,15,'loom.notify-resume.v1','conformance/dump-76ffe82456b9','{"namespace":"conformance","execution":"dump-76ffe82456b9","incarnation":"8584074187028781392","queue":"queue-73d497c85f75","workflow":"conformance","reason":"continued","sequence":1}',NULL,1798277513912,0,NULL);
INSERT INTO "outbox" VALUES(24,16,'loom.notify-resume.v1','conformance/dump-3f33263961ce','{"namespace":"conformance","execution":"dump-3f33263961ce","incarnation":"8533009471496072033","queue":"queue-73d497c85f75","workflow":"conformance","reason":"started","sequence":1}',NULL,1798277513917,0,NULL);
INSERT INTO "outbox" VALUES(25,16,'loom.notify-resume.v1','conformance/dump-3f33263961ce','{"namespace":"conformance","execution":"dump-3f33263961ce","incarnation":"8533009471496072033","queue":"queue-73d497c85f75","workflow":"conformance","reason":"released","sequence":1}',NULL,1798277513925,0,NULL);
INSERT INTO "outbox" VALUES(26,17,'loom.notify-resume.v1','conformance/dump-5875df3dfe62','{"namespace":"conformance","execution":"dump-5875df3dfe62","incarnation":"901146726601438665","queue":"queue-73d497c85f75","workflow":"conformance","reason":"started","sequence":1}',NULL,1798277513933,0,NULL);
INSERT INTO "outbox" VALUES(27,18,'loom.notify-resume.v1','conformance/dump-eae615990f78','{"namespace":"conformance","execution":"dump-eae615990f78","incarnation":"3322838784443370526","queue":"queue-73d497c85f75","workflow":"conformance","reason":"started","sequence":1}',NULL,1798277513938,0,NULL);
INSERT INTO "outbox" VALUES(28,18,'loom.execution-parked.v1','conformance/dump-eae615990f78','{"namespace":"conformance","execution":"dump-eae615990f78","incarnation":"3322838784443370526","park_seq":2,"wait_kinds":["timer"]}',NULL,1798277513943,0,NULL);
CREATE TABLE pins (
    head   INTEGER NOT NULL,
    owner  TEXT    NOT NULL,
    reason TEXT    NOT NULL,
    expiry INTEGER,
    PRIMARY KEY (head, owner) -- the rowid is the order in which they were created
) STRICT;
INSERT INTO "pins" VALUES(11,'operator','to be looked at',NULL);
INSERT INTO "pins" VALUES(18,'loom-audit','head-behind: wake_at is 1 in the head, but 1798277513943 by the log',NULL);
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
INSERT INTO "polls" VALUES('dumped','q','conformance@0','worker',1798277513932,NULL,NULL);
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
INSERT INTO "refusals" VALUES(16,4294967297,'events','stale',4294967298,1,1798277513930,1798277513930);
CREATE TABLE repairs (
    repair     INTEGER PRIMARY KEY,
    head       INTEGER NOT NULL,
    at         INTEGER NOT NULL,
    actor      TEXT,
    findings   TEXT    NOT NULL, -- JSON
    old_values TEXT, -- JSON; null for an acceptance
    reason     TEXT  -- of an acceptance
) STRICT;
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
INSERT INTO "versions" VALUES('dumped','q','conformance','0',1798277513932);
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
INSERT INTO "sqlite_sequence" VALUES('outbox',28);
INSERT INTO "sqlite_sequence" VALUES('reports',1);
INSERT INTO "sqlite_sequence" VALUES('approvals',1);
COMMIT;
PRAGMA user_version = 12;
