BEGIN TRANSACTION;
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
INSERT INTO "clock" VALUES(1,1798062148698);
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
    orphaned           INTEGER NOT NULL DEFAULT 0, -- the parent ended first, and the child must be ended too
    UNIQUE (parent_head, parent_incarnation, child_key)
) STRICT;
INSERT INTO "edges" VALUES(1,3,4655099843884622253,'done','conformance','dump-e035cf656bb0~cc2zhsikqoy5qn3w3w2vecguhtf',1276569006689752360,'completed','{"paid":3}','cancel','chain',0,NULL,'conformance@0','74234e98afe7498fb5daf1f36ac2d78acc339464f950703b8c019892f982b90b',0,0);
INSERT INTO "edges" VALUES(2,3,4655099843884622253,'open','conformance','dump-e035cf656bb0~crhcfhs4ghloqrjbnem7zmevac3',4437461016124574795,'open',NULL,'cancel','chain',0,NULL,'conformance@0','74234e98afe7498fb5daf1f36ac2d78acc339464f950703b8c019892f982b90b',0,0);
INSERT INTO "edges" VALUES(3,15,8950171729634312438,'kept','conformance','dump-e973eea4e12c~cpsgijxc7z6zbe33zjaosdjjqas',282237865162576045,'open',NULL,'cancel','chain',0,NULL,'conformance@0','74234e98afe7498fb5daf1f36ac2d78acc339464f950703b8c019892f982b90b',0,0);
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
    recorded_at  INTEGER NOT NULL,
    PRIMARY KEY (head, seq)
) STRICT, WITHOUT ROWID;
INSERT INTO "events" VALUES(1,1,'EXECUTION_STARTED','{"workflow":"conformance","code_version":"0","queue":"queue-cdf8f11daa25","input":null,"parent":null,"cancel":false}',NULL,0,1,NULL,NULL,'key-87336c61d8ea','3b46a44177a69096866ba4400a1ac4cfe78ec150921729a601936e0e5bf1960a',NULL,1798062148518);
INSERT INTO "events" VALUES(2,1,'EXECUTION_STARTED','{"workflow":"conformance","code_version":"0","queue":null,"input":null,"parent":null,"cancel":false}',NULL,0,1,NULL,NULL,'key-1f6ec10edab0','52ef682577dc6beb308150d6b62deacbf0d491e0f3d8be7fe23ed14495d7640b',NULL,1798062148523);
INSERT INTO "events" VALUES(3,1,'EXECUTION_STARTED','{"workflow":"conformance","code_version":"0","queue":"queue-cdf8f11daa25","input":null,"parent":null,"cancel":false}',NULL,0,1,NULL,NULL,'key-9c77ef9daa70','dc88c28625eac5f4fd41a1fa5d21cb6cda35caa57a448fff5c76a3ac74380cd4',NULL,1798062148525);
INSERT INTO "events" VALUES(3,2,'loaded','{"loom.value":"8dd8c429f56aeaccae1c540f78a366e07f80c0a73bb128291b6bca3ba349abc9","bytes":7}',NULL,4294967297,0,NULL,NULL,'key-2a29487027e5','1876ab3606a4cbe70ae675afdc7e7efae04f35286f477a4c90bc77b622aa19b9',NULL,1798062148540);
INSERT INTO "events" VALUES(3,3,'CHILD_STARTED','{"key":"done","child":{"namespace":"conformance","execution_id":"dump-e035cf656bb0~cc2zhsikqoy5qn3w3w2vecguhtf","incarnation":"1276569006689752360"},"workflow":"conformance","attached":false}',NULL,4294967297,1,NULL,NULL,'key-3283835c0a5d','6b8616975806ecc1a6f9b6e2fdfd95cc4e693658bbc083fd9532d436e96b94da',NULL,1798062148545);
INSERT INTO "events" VALUES(3,4,'CHILD_STARTED','{"key":"open","child":{"namespace":"conformance","execution_id":"dump-e035cf656bb0~crhcfhs4ghloqrjbnem7zmevac3","incarnation":"4437461016124574795"},"workflow":"conformance","attached":false}',NULL,4294967297,1,NULL,NULL,'key-82b2080fbeae','0323c20983a1afdfe9622634149ccff042d7cfb9748fa729809d73d1a32c74c7',NULL,1798062148551);
INSERT INTO "events" VALUES(3,5,'EXECUTION_SUSPENDED','{"waits":[{"id":"open","child":{"key":"open"}},{"id":"mail","message":{"name":"mail","key":"k"}}],"seen_cancel_seq":null}',NULL,4294967297,1,NULL,NULL,'key-23acecaa841b','b9b6fd015e3463d36b472ac5ebc80c6ec29e582017db859e5bdb10a99152c41c',NULL,1798062148564);
INSERT INTO "events" VALUES(4,1,'EXECUTION_STARTED','{"workflow":"conformance","code_version":"0","queue":"queue-cdf8f11daa25","input":null,"parent":{"namespace":"conformance","execution_id":"dump-e035cf656bb0","incarnation":"4655099843884622253","key":"done"},"cancel":false}',NULL,0,1,NULL,NULL,NULL,NULL,NULL,1798062148545);
INSERT INTO "events" VALUES(4,2,'EXECUTION_COMPLETED','{"paid":3}',NULL,4294967297,1,NULL,NULL,'key-bf92192f54ae','39abba7c07e7289e7e88ebffde3ffbdc00655f1c9458972329254561d4c7184d',NULL,1798062148560);
INSERT INTO "events" VALUES(5,1,'EXECUTION_STARTED','{"workflow":"conformance","code_version":"0","queue":"queue-cdf8f11daa25","input":null,"parent":{"namespace":"conformance","execution_id":"dump-e035cf656bb0","incarnation":"4655099843884622253","key":"open"},"cancel":false}',NULL,0,1,NULL,NULL,NULL,NULL,NULL,1798062148551);
INSERT INTO "events" VALUES(6,1,'EXECUTION_STARTED','{"workflow":"conformance","code_version":"0","queue":"queue-cdf8f11daa25","input":null,"parent":null,"cancel":false}',NULL,0,1,NULL,NULL,'key-4963ba8771e9','2cf7af03a0b2adccd3e8a2a43ab2223bbced38e9205dd4aa4de5aff2c60ca832',NULL,1798062148569);
INSERT INTO "events" VALUES(6,2,'EXECUTION_SUSPENDED','{"waits":[{"id":"mail","message":{"name":"mail","key":null}}],"seen_cancel_seq":null}',NULL,4294967297,1,NULL,NULL,'key-0ea277f8acba','ff211f98badbec4eae10836d815b1a17e1de57810387f1ed03e67c6ad27ad7a5',NULL,1798062148576);
INSERT INTO "events" VALUES(6,3,'MESSAGE_CONSUMED','{"message_id":"message-9964e80a9aa7","name":"mail","key":null,"payload":{"text":"é\\u0000"},"wait":"mail"}',NULL,4294967298,1,NULL,NULL,NULL,NULL,NULL,1798062148579);
INSERT INTO "events" VALUES(6,4,'EXECUTION_RESUMED','{"wait":"mail","keys":null,"by":"send"}',NULL,4294967298,1,NULL,2,NULL,NULL,NULL,1798062148579);
INSERT INTO "events" VALUES(7,1,'EXECUTION_STARTED','{"workflow":"conformance","code_version":"0","queue":"queue-cdf8f11daa25","input":null,"parent":null,"cancel":false}',NULL,0,1,NULL,NULL,'key-4687b768ee97','2866bf78c2de31190a7b70bd792c7051912aeaee371db56ce45a8a385dba056d',NULL,1798062148582);
INSERT INTO "events" VALUES(7,2,'EXECUTION_SUSPENDED','{"waits":[{"id":"timer","timer":{"wake_at":1798065748586,"delay_ms":null}}],"seen_cancel_seq":null}',NULL,4294967297,1,NULL,NULL,'key-be25b8c9bbfd','daac19dcce5794e28812c7dea505101c026f1949618ca75e5b453ae00d252968',NULL,1798062148586);
INSERT INTO "events" VALUES(7,3,'EXECUTION_CANCEL_REQUESTED','{"by":"request","reason":null}',NULL,4294967297,1,NULL,NULL,NULL,NULL,NULL,1798062148588);
INSERT INTO "events" VALUES(7,4,'EXECUTION_RESUMED','{"wait":null,"keys":null,"by":"cancel"}',NULL,4294967298,1,NULL,2,NULL,NULL,NULL,1798062148588);
INSERT INTO "events" VALUES(8,1,'EXECUTION_STARTED','{"workflow":"conformance","code_version":"0","queue":"queue-cdf8f11daa25","input":null,"parent":null,"cancel":false}',NULL,0,1,NULL,NULL,'key-c5a410cbc54b','fa80be9a2a32254a7abadf0d93a7f4afafad80195b3dea8d251dacea9088600e',NULL,1798062148593);
INSERT INTO "events" VALUES(8,2,'EXECUTION_COMPLETED','null',NULL,4294967297,1,NULL,NULL,'key-2e8daa801938','a8adc3a9de737a27ae556867ce0f37f1f0656af50fffe469c3ae6d93eb45a2b5',NULL,1798062148601);
INSERT INTO "events" VALUES(9,1,'EXECUTION_STARTED','{"workflow":"conformance","code_version":"0","queue":"queue-cdf8f11daa25","input":null,"parent":null,"cancel":false}',NULL,0,1,NULL,NULL,'key-64aa5370aee0','cb593b9e35c16e248b2347a7aa7a71b56e8ae5d775aae89819d9010a47549778',NULL,1798062148604);
INSERT INTO "events" VALUES(9,2,'EXECUTION_FAILED','null',NULL,4294967297,1,NULL,NULL,'key-ed95528f4c70','1c823161f4680d8ca97043ca9a043b00801381e9bd2f9eccb9baa609bbfd1ced',NULL,1798062148609);
INSERT INTO "events" VALUES(10,1,'EXECUTION_STARTED','{"workflow":"conformance","code_version":"0","queue":"queue-cdf8f11daa25","input":null,"parent":null,"cancel":false}',NULL,0,1,NULL,NULL,'key-17fd1e9b5770','a0b9b4ac524226bfdc8401842bdb4dac04ce07bca3e5a185ed47de91cb34e1be',NULL,1798062148610);
INSERT INTO "events" VALUES(10,2,'EXECUTION_CANCEL_REQUESTED','{"by":"request","reason":null}',NULL,4294967297,1,NULL,NULL,NULL,NULL,NULL,1798062148615);
INSERT INTO "events" VALUES(10,3,'EXECUTION_CANCELLED','{"by":"request","reason":null,"detail":null}',NULL,4294967297,1,NULL,NULL,'key-ea87dfcd91cd','d9a9b309e3ba8c1394efc807c19384553124016879d62512f4ebaec91a7009bc',NULL,1798062148619);
INSERT INTO "events" VALUES(11,1,'EXECUTION_STARTED','{"workflow":"conformance","code_version":"0","queue":"queue-cdf8f11daa25","input":null,"parent":null,"cancel":false}',NULL,0,1,NULL,NULL,'key-f8e4157034ba','e673eb3e341dd8b0fa97d7769570273516ebed88a2eaa83c0822db69e073440a',NULL,1798062148622);
INSERT INTO "events" VALUES(11,2,'EXECUTION_COMPLETED','null',NULL,4294967297,1,NULL,NULL,'key-cf42f539137f','d0091945c2c177542620636abc5d236fe3a6d1930c4abf83c1f88f459c39d501',NULL,1798062148629);
INSERT INTO "events" VALUES(13,1,'EXECUTION_STARTED','{"workflow":"conformance","code_version":"0","queue":"queue-cdf8f11daa25","input":null,"parent":null,"cancel":false}',NULL,0,1,NULL,NULL,'key-9eb912f02fc4','6d6605f5d5b152e409f8c8d8cd6721349b4b00a9bdb452cc6098ce61da091315',NULL,1798062148650);
INSERT INTO "events" VALUES(13,2,'CHILD_STARTED','{"key":"kept","child":{"namespace":"conformance","execution_id":"dump-e973eea4e12c~cpsgijxc7z6zbe33zjaosdjjqas","incarnation":"282237865162576045"},"workflow":"conformance","attached":false}',NULL,4294967297,1,NULL,NULL,'key-3d9678f2e72c','25ed0d9e19f1bae33ddb1e04077455ed2d33e340c80f7bab508504954939054b',NULL,1798062148657);
INSERT INTO "events" VALUES(13,3,'EXECUTION_CONTINUED','{"next":{"namespace":"conformance","execution_id":"dump-e973eea4e12c","incarnation":"8950171729634312438"}}',NULL,4294967297,1,NULL,NULL,'key-8e5abaebd1e9','ee3168e6b5e8cff887a7b4b8ee5e1ca5d872236c683cd1a940df67efa0af0542',NULL,1798062148666);
INSERT INTO "events" VALUES(14,1,'EXECUTION_STARTED','{"workflow":"conformance","code_version":"0","queue":"queue-cdf8f11daa25","input":null,"parent":{"namespace":"conformance","execution_id":"dump-e973eea4e12c","incarnation":"5180092960878756022","key":"kept"},"cancel":false}',NULL,0,1,NULL,NULL,NULL,NULL,NULL,1798062148657);
INSERT INTO "events" VALUES(15,1,'EXECUTION_STARTED','{"workflow":"conformance","code_version":"0","queue":"queue-cdf8f11daa25","input":null,"parent":null,"cancel":false}',NULL,4294967297,1,NULL,NULL,NULL,NULL,NULL,1798062148666);
INSERT INTO "events" VALUES(16,1,'EXECUTION_STARTED','{"workflow":"conformance","code_version":"0","queue":"queue-cdf8f11daa25","input":null,"parent":null,"cancel":false}',NULL,0,1,NULL,NULL,'key-3ddb830c6b2e','8b14263a1d92d8aafbd68f4facdc2576409691c1a86e8ea67b48323003b815f6',NULL,1798062148671);
CREATE TABLE grants (
    head  INTEGER NOT NULL,
    token INTEGER NOT NULL,
    rule  TEXT    NOT NULL,
    owner TEXT,
    at    INTEGER NOT NULL,
    PRIMARY KEY (head, token)
) STRICT, WITHOUT ROWID;
INSERT INTO "grants" VALUES(3,4294967297,'claim','owner-c52598355f28',1798062148530);
INSERT INTO "grants" VALUES(4,4294967297,'claim','owner-0488909a8124',1798062148558);
INSERT INTO "grants" VALUES(6,4294967297,'claim','owner-0cf0acabe6b1',1798062148572);
INSERT INTO "grants" VALUES(7,4294967297,'claim','owner-b69339c732ef',1798062148584);
INSERT INTO "grants" VALUES(8,4294967297,'claim','owner-de1aaf435bad',1798062148599);
INSERT INTO "grants" VALUES(9,4294967297,'claim','owner-bc71a5fa1b17',1798062148606);
INSERT INTO "grants" VALUES(10,4294967297,'claim','owner-98ff27b574c1',1798062148612);
INSERT INTO "grants" VALUES(11,4294967297,'claim','owner-807c7072d63e',1798062148625);
INSERT INTO "grants" VALUES(13,4294967297,'claim','owner-acd9b057f6ce',1798062148654);
INSERT INTO "grants" VALUES(16,4294967297,'claim','owner-d301c0f2b58b',1798062148677);
INSERT INTO "grants" VALUES(16,4294967298,'claim','owner-828a2a81518a',1798062148684);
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
    delay_ms            INTEGER,
    UNIQUE (namespace, execution_id)
) STRICT;
INSERT INTO "heads" VALUES(1,'conformance','dump-00eb28761c31',6128947397394364194,6128947397394364194,1,0,0,NULL,NULL,NULL,'pending',1,NULL,NULL,NULL,NULL,0,'conformance','0','queue-cdf8f11daa25',NULL,NULL,NULL,NULL,NULL,6128947397394364194,NULL,NULL,NULL,0,NULL,116,1798062148518,1798062148518,NULL,NULL,NULL,NULL,3,NULL,0,NULL,NULL,NULL,NULL);
INSERT INTO "heads" VALUES(2,'conformance','dump-8ed0e8bb262c',6634960495379224273,6634960495379224273,1,1,0,NULL,NULL,NULL,'pending',1,NULL,NULL,NULL,NULL,0,'conformance','0',NULL,NULL,1798065748523,NULL,NULL,NULL,6634960495379224273,NULL,NULL,NULL,0,NULL,100,1798062148523,1798062148523,NULL,NULL,NULL,NULL,3,NULL,0,NULL,NULL,NULL,NULL);
INSERT INTO "heads" VALUES(3,'conformance','dump-e035cf656bb0',4655099843884622253,4655099843884622253,1,0,4294967297,'d57f88aaa3ec248b160b91203fce9e0fc6c1ef227abd9dc6997a57f35cff6abd',NULL,1798062208530,'parked',5,NULL,5,'[{"id":"open","child":{"key":"open"}},{"id":"mail","message":{"name":"mail","key":"k"}}]',NULL,0,'conformance','0','queue-cdf8f11daa25',NULL,NULL,NULL,NULL,NULL,4655099843884622253,NULL,NULL,NULL,0,NULL,710,1798062148525,1798062148564,NULL,NULL,NULL,NULL,3,NULL,0,NULL,NULL,60000,NULL);
INSERT INTO "heads" VALUES(4,'conformance','dump-e035cf656bb0~cc2zhsikqoy5qn3w3w2vecguhtf',1276569006689752360,1276569006689752360,1,0,4294967297,NULL,NULL,NULL,'completed',2,NULL,NULL,NULL,NULL,0,'conformance','0','queue-cdf8f11daa25',NULL,NULL,3,4655099843884622253,'done',4655099843884622253,NULL,NULL,NULL,0,NULL,233,1798062148545,1798062148560,1798062148560,'completed','fa6e5718bd5d9417beaa3c279f83459c1c26d04df67ecbcdd5a0083389af72ab',NULL,3,NULL,0,NULL,NULL,60000,NULL);
INSERT INTO "heads" VALUES(5,'conformance','dump-e035cf656bb0~crhcfhs4ghloqrjbnem7zmevac3',4437461016124574795,4437461016124574795,1,0,0,NULL,NULL,NULL,'pending',1,NULL,NULL,NULL,NULL,0,'conformance','0','queue-cdf8f11daa25',NULL,NULL,3,4655099843884622253,'open',4655099843884622253,NULL,NULL,NULL,0,NULL,223,1798062148551,1798062148551,NULL,NULL,NULL,NULL,3,NULL,0,NULL,NULL,NULL,NULL);
INSERT INTO "heads" VALUES(6,'conformance','dump-db2ca513e184',1383434121862593750,1383434121862593750,1,0,4294967298,NULL,NULL,NULL,'running',4,NULL,NULL,NULL,NULL,0,'conformance','0','queue-cdf8f11daa25',NULL,NULL,NULL,NULL,NULL,1383434121862593750,NULL,NULL,NULL,0,NULL,347,1798062148569,1798062148579,NULL,NULL,NULL,NULL,3,NULL,0,NULL,NULL,60000,NULL);
INSERT INTO "heads" VALUES(7,'conformance','dump-a93192fccc0b',3733481855881014471,3733481855881014471,1,0,4294967298,NULL,NULL,NULL,'running',4,NULL,NULL,NULL,NULL,0,'conformance','0','queue-cdf8f11daa25',NULL,NULL,NULL,NULL,NULL,3733481855881014471,1798062148588,3,1798062748588,0,NULL,284,1798062148582,1798062148588,NULL,NULL,NULL,NULL,3,NULL,0,NULL,NULL,60000,NULL);
INSERT INTO "heads" VALUES(8,'conformance','dump-6c02388c6bc0',4874630084156599064,4874630084156599064,1,0,4294967297,NULL,NULL,NULL,'completed',2,NULL,NULL,NULL,NULL,0,'conformance','0','queue-cdf8f11daa25',NULL,NULL,NULL,NULL,NULL,4874630084156599064,NULL,NULL,NULL,0,NULL,120,1798062148593,1798062148601,1798062148601,'completed','74234e98afe7498fb5daf1f36ac2d78acc339464f950703b8c019892f982b90b',NULL,3,NULL,0,NULL,NULL,60000,NULL);
INSERT INTO "heads" VALUES(9,'conformance','dump-1fba36edf911',8643342199195720948,8643342199195720948,1,0,4294967297,NULL,NULL,NULL,'failed',2,NULL,NULL,NULL,NULL,0,'conformance','0','queue-cdf8f11daa25',NULL,NULL,NULL,NULL,NULL,8643342199195720948,NULL,NULL,NULL,0,NULL,120,1798062148604,1798062148609,1798062148609,'failed','74234e98afe7498fb5daf1f36ac2d78acc339464f950703b8c019892f982b90b',NULL,3,NULL,0,NULL,NULL,60000,NULL);
INSERT INTO "heads" VALUES(10,'conformance','dump-febdbe591c58',1520594053297192503,1520594053297192503,1,0,4294967297,NULL,NULL,NULL,'cancelled',3,NULL,NULL,NULL,NULL,0,'conformance','0','queue-cdf8f11daa25',NULL,NULL,NULL,NULL,NULL,1520594053297192503,1798062148615,2,NULL,0,NULL,190,1798062148610,1798062148619,1798062148619,'cancelled','a723364d1fcd892c771c8d912aed4007e60b5995ed3239220993916027c3b112',NULL,3,NULL,0,NULL,NULL,60000,NULL);
INSERT INTO "heads" VALUES(11,'conformance','dump-affd015f1f7b',7075143628415628055,7075143628415628055,1,0,4294967297,NULL,NULL,NULL,'completed',2,NULL,NULL,NULL,NULL,0,'conformance','0','queue-cdf8f11daa25',NULL,NULL,NULL,NULL,NULL,7075143628415628055,NULL,NULL,NULL,0,NULL,120,1798062148622,1798062148629,1798062148629,'completed','74234e98afe7498fb5daf1f36ac2d78acc339464f950703b8c019892f982b90b',NULL,3,NULL,0,NULL,NULL,60000,NULL);
INSERT INTO "heads" VALUES(12,'conformance','dump-089f5e3533de',2487008956878880822,2487008956878880822,1,0,4294967297,NULL,NULL,NULL,'deleted',2,NULL,NULL,NULL,NULL,0,'conformance','0','queue-cdf8f11daa25',NULL,NULL,NULL,NULL,NULL,2487008956878880822,NULL,NULL,NULL,0,NULL,0,1798062148634,1798062148646,1798062148643,'completed','74234e98afe7498fb5daf1f36ac2d78acc339464f950703b8c019892f982b90b',NULL,3,NULL,0,NULL,NULL,60000,NULL);
INSERT INTO "heads" VALUES(13,'conformance','dump-e973eea4e12c~5180092960878756022',5180092960878756022,5180092960878756022,1,0,4294967297,NULL,NULL,NULL,'continued',3,NULL,NULL,NULL,NULL,0,'conformance','0','queue-cdf8f11daa25',NULL,NULL,NULL,NULL,NULL,5180092960878756022,NULL,NULL,NULL,0,NULL,413,1798062148650,1798062148666,1798062148666,'continued','25be94fbc398acc790e07f3aa5e8a49bc3b2e14ece306eb6b644e123f93203fd',NULL,3,NULL,0,NULL,NULL,60000,NULL);
INSERT INTO "heads" VALUES(14,'conformance','dump-e973eea4e12c~cpsgijxc7z6zbe33zjaosdjjqas',282237865162576045,282237865162576045,1,0,0,NULL,NULL,NULL,'pending',1,NULL,NULL,NULL,NULL,0,'conformance','0','queue-cdf8f11daa25',NULL,NULL,13,5180092960878756022,'kept',5180092960878756022,NULL,NULL,NULL,0,NULL,223,1798062148657,1798062148657,NULL,NULL,NULL,NULL,3,NULL,0,NULL,NULL,NULL,NULL);
INSERT INTO "heads" VALUES(15,'conformance','dump-e973eea4e12c',8950171729634312438,5180092960878756022,2,0,4294967297,NULL,NULL,NULL,'pending',1,NULL,NULL,NULL,NULL,0,'conformance','0','queue-cdf8f11daa25',NULL,NULL,NULL,NULL,NULL,5180092960878756022,NULL,NULL,NULL,0,NULL,116,1798062148666,1798062148666,NULL,NULL,NULL,NULL,3,NULL,0,NULL,NULL,60000,NULL);
INSERT INTO "heads" VALUES(16,'conformance','dump-883ae643cb01',6494877829761843542,6494877829761843542,1,0,4294967298,'5d0ae69d6f125aa356c1b31f5ee3505fc27f5adc0fee3663d790a53997b06f70','owner-828a2a81518a',1798062208684,'running',1,NULL,NULL,NULL,NULL,0,'conformance','0','queue-cdf8f11daa25',NULL,NULL,NULL,NULL,NULL,6494877829761843542,NULL,NULL,NULL,1,NULL,116,1798062148671,1798062148677,NULL,NULL,NULL,NULL,3,NULL,0,NULL,NULL,60000,NULL);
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
    consumed_at     INTEGER,
    PRIMARY KEY (head, message_id)
) STRICT, WITHOUT ROWID;
INSERT INTO "inbox" VALUES(3,'message-3298e9e1ad18',1,'mail','other','{"x":1}',NULL,1798062148567,0,NULL,NULL);
INSERT INTO "inbox" VALUES(6,'message-9964e80a9aa7',1,'mail',NULL,'{"text":"é\\u0000"}',NULL,1798062148579,1,3,1798062148579);
INSERT INTO "inbox" VALUES(15,'message-7cdc5c4bcb4a',1,'mail',NULL,'null',NULL,1798062148663,0,NULL,NULL);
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
INSERT INTO "leader_leases" VALUES('dumped','somebody',1,1798062149695,NULL,1000);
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
INSERT INTO "nodes" VALUES('timers.old','timers','0.1.0','["redrives"]',1798062148698);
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
INSERT INTO "outbox" VALUES(1,1,'loom.notify-resume.v1','conformance/dump-00eb28761c31','{"namespace":"conformance","execution":"dump-00eb28761c31","incarnation":"6128947397394364194","queue":"queue-cdf8f11daa25","workflow":"conformance","reason":"started","sequence":1}',NULL,1798062148518,0,NULL);
INSERT INTO "outbox" VALUES(2,3,'loom.notify-resume.v1','conformance/dump-e035cf656bb0','{"namespace":"conformance","execution":"dump-e035cf656bb0","incarnation":"4655099843884622253","queue":"queue-cdf8f11daa25","workflow":"conformance","reason":"started","sequence":1}',NULL,1798062148525,0,NULL);
INSERT INTO "outbox" VALUES(3,4,'loom.notify-resume.v1','conformance/dump-e035cf656bb0~cc2zhsikqoy5qn3w3w2vecguhtf','{"namespace":"conformance","execution":"dump-e035cf656bb0~cc2zhsikqoy5qn3w3w2vecguhtf","incarnation":"1276569006689752360","queue":"queue-cdf8f11daa25","workflow":"conformance","reason":"started","sequence":1}',NULL,1798062148545,0,NULL);
INSERT INTO "outbox" VALUES(4,5,'loom.notify-resume.v1','conformance/dump-e035cf656bb0~crhcfhs4ghloqrjbnem7zmevac3','{"namespace":"conformance","execution":"dump-e035cf656bb0~crhcfhs4ghloqrjbnem7zmevac3","incarnation":"4437461016124574795","queue":"queue-cdf8f11daa25","workflow":"conformance","reason":"started","sequence":1}',NULL,1798062148551,0,NULL);
INSERT INTO "outbox" VALUES(5,4,'loom.child-done.v1','conformance/dump-e035cf656bb0','{"namespace":"conformance","parent":"dump-e035cf656bb0","parent_incarnation":"4655099843884622253","child_key":"done","child":"dump-e035cf656bb0~cc2zhsikqoy5qn3w3w2vecguhtf","child_incarnation":"1276569006689752360","status":"completed","sequence":2}',NULL,1798062148560,0,NULL);
INSERT INTO "outbox" VALUES(6,3,'loom.execution-parked.v1','conformance/dump-e035cf656bb0','{"namespace":"conformance","execution":"dump-e035cf656bb0","incarnation":"4655099843884622253","park_seq":5,"wait_kinds":["child","message"]}',NULL,1798062148564,0,NULL);
INSERT INTO "outbox" VALUES(7,6,'loom.notify-resume.v1','conformance/dump-db2ca513e184','{"namespace":"conformance","execution":"dump-db2ca513e184","incarnation":"1383434121862593750","queue":"queue-cdf8f11daa25","workflow":"conformance","reason":"started","sequence":1}',NULL,1798062148569,0,NULL);
INSERT INTO "outbox" VALUES(8,6,'loom.execution-parked.v1','conformance/dump-db2ca513e184','{"namespace":"conformance","execution":"dump-db2ca513e184","incarnation":"1383434121862593750","park_seq":2,"wait_kinds":["message"]}',NULL,1798062148576,0,NULL);
INSERT INTO "outbox" VALUES(9,6,'loom.notify-resume.v1','conformance/dump-db2ca513e184','{"namespace":"conformance","execution":"dump-db2ca513e184","incarnation":"1383434121862593750","queue":"queue-cdf8f11daa25","workflow":"conformance","reason":"send","sequence":4}',NULL,1798062148579,0,NULL);
INSERT INTO "outbox" VALUES(10,7,'loom.notify-resume.v1','conformance/dump-a93192fccc0b','{"namespace":"conformance","execution":"dump-a93192fccc0b","incarnation":"3733481855881014471","queue":"queue-cdf8f11daa25","workflow":"conformance","reason":"started","sequence":1}',NULL,1798062148582,0,NULL);
INSERT INTO "outbox" VALUES(11,7,'loom.execution-parked.v1','conformance/dump-a93192fccc0b','{"namespace":"conformance","execution":"dump-a93192fccc0b","incarnation":"3733481855881014471","park_seq":2,"wait_kinds":["timer"]}',NULL,1798062148586,0,NULL);
INSERT INTO "outbox" VALUES(12,7,'loom.execution-parked.v1','conformance/dump-a93192fccc0b','{"namespace":"conformance","execution":"dump-a93192fccc0b","incarnation":"3733481855881014471","park_seq":2,"wait_kinds":[]}',NULL,1798062148588,0,NULL);
INSERT INTO "outbox" VALUES(13,7,'loom.notify-resume.v1','conformance/dump-a93192fccc0b','{"namespace":"conformance","execution":"dump-a93192fccc0b","incarnation":"3733481855881014471","queue":"queue-cdf8f11daa25","workflow":"conformance","reason":"cancel","sequence":4}',NULL,1798062148588,0,NULL);
INSERT INTO "outbox" VALUES(14,8,'loom.notify-resume.v1','conformance/dump-6c02388c6bc0','{"namespace":"conformance","execution":"dump-6c02388c6bc0","incarnation":"4874630084156599064","queue":"queue-cdf8f11daa25","workflow":"conformance","reason":"started","sequence":1}',NULL,1798062148593,0,NULL);
INSERT INTO "outbox" VALUES(15,9,'loom.notify-resume.v1','conformance/dump-1fba36edf911','{"namespace":"conformance","execution":"dump-1fba36edf911","incarnation":"8643342199195720948","queue":"queue-cdf8f11daa25","workflow":"conformance","reason":"started","sequence":1}',NULL,1798062148604,0,NULL);
INSERT INTO "outbox" VALUES(16,10,'loom.notify-resume.v1','conformance/dump-febdbe591c58','{"namespace":"conformance","execution":"dump-febdbe591c58","incarnation":"1520594053297192503","queue":"queue-cdf8f11daa25","workflow":"conformance","reason":"started","sequence":1}',NULL,1798062148610,0,NULL);
INSERT INTO "outbox" VALUES(17,10,'loom.notify-resume.v1','conformance/dump-febdbe591c58','{"namespace":"conformance","execution":"dump-febdbe591c58","incarnation":"1520594053297192503","queue":null,"workflow":"conformance","reason":"cancel","sequence":2}',NULL,1798062148615,0,NULL);
INSERT INTO "outbox" VALUES(18,11,'loom.notify-resume.v1','conformance/dump-affd015f1f7b','{"namespace":"conformance","execution":"dump-affd015f1f7b","incarnation":"7075143628415628055","queue":"queue-cdf8f11daa25","workflow":"conformance","reason":"started","sequence":1}',NULL,1798062148622,0,NULL);
INSERT INTO "outbox" VALUES(19,12,'loom.notify-resume.v1','conformance/dump-089f5e3533de','{"namespace":"conformance","execution":"dump-089f5e3533de","incarnation":"2487008956878880822","queue":"queue-cdf8f11daa25","workflow":"conformance","reason":"started","sequence":1}',NULL,1798062148634,0,NULL);
INSERT INTO "outbox" VALUES(20,13,'loom.notify-resume.v1','conformance/dump-e973eea4e12c','{"namespace":"conformance","execution":"dump-e973eea4e12c","incarnation":"5180092960878756022","queue":"queue-cdf8f11daa25","workflow":"conformance","reason":"started","sequence":1}',NULL,1798062148650,0,NULL);
INSERT INTO "outbox" VALUES(21,14,'loom.notify-resume.v1','conformance/dump-e973eea4e12c~cpsgijxc7z6zbe33zjaosdjjqas','{"namespace":"conformance","execution":"dump-e973eea4e12c~cpsgijxc7z6zbe33zjaosdjjqas","incarnation":"282237865162576045","queue":"queue-cdf8f11daa25","workflow":"conformance","reason":"started","sequence":1}',NULL,1798062148657,0,NULL);
INSERT INTO "outbox" VALUES(22,13,'loom.notify-resume.v1','conformance/dump-e973eea4e12c','{"namespace":"conformance","execution":"dump-e973eea4e12c","incarnation":"5180092960878756022","queue":null,"workflow":"conformance","reason":"send","sequence":2}',NULL,1798062148663,0,NULL);
INSERT INTO "outbox" VALUES(23,15,'loom.notify-resume.v1','conformance/dump-e973eea4e12c','{"namespace":"conformance","execution":"dump-e973eea4e12c","incarnation":"8950171729634312438","queue":"queue-cdf8f11daa25","workflow":"conformance","reason":"continued","sequence":1}',NULL,1798062148666,0,NULL);
INSERT INTO "outbox" VALUES(24,16,'loom.notify-resume.v1','conformance/dump-883ae643cb01','{"namespace":"conformance","execution":"dump-883ae643cb01","incarnation":"6494877829761843542","queue":"queue-cdf8f11daa25","workflow":"conformance","reason":"started","sequence":1}',NULL,1798062148671,0,NULL);
INSERT INTO "outbox" VALUES(25,16,'loom.notify-resume.v1','conformance/dump-883ae643cb01','{"namespace":"conformance","execution":"dump-883ae643cb01","incarnation":"6494877829761843542","queue":"queue-cdf8f11daa25","workflow":"conformance","reason":"released","sequence":1}',NULL,1798062148680,0,NULL);
CREATE TABLE pins (
    head   INTEGER NOT NULL,
    owner  TEXT    NOT NULL,
    reason TEXT    NOT NULL,
    expiry INTEGER,
    PRIMARY KEY (head, owner) -- the rowid is the order in which they were created
) STRICT;
INSERT INTO "pins" VALUES(11,'operator','to be looked at',NULL);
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
INSERT INTO "polls" VALUES('dumped','q','conformance@0','worker',1798062148691,NULL,NULL);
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
INSERT INTO "refusals" VALUES(16,4294967297,'events','stale',4294967298,1,1798062148688,1798062148688);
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
INSERT INTO "store" VALUES(1,1,'["redrives","replay-2","replay-3"]');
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
INSERT INTO "versions" VALUES('dumped','q','conformance','0',1798062148691);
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
DELETE FROM "sqlite_sequence";
INSERT INTO "sqlite_sequence" VALUES('outbox',25);
INSERT INTO "sqlite_sequence" VALUES('reports',1);
COMMIT;
PRAGMA user_version = 4;
