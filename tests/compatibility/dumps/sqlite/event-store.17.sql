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
INSERT INTO "approvals" VALUES(1,19,'conformance','dump-867264706b7f',855009361630309123,855009361630309123,'conformance','refund','null','{}','[]',NULL,'open',1798286332079,NULL,NULL,NULL,NULL,NULL);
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
INSERT INTO "audits" VALUES(1,1,6155357972294663904,1,1,'e6242cfc3af90d2eaac7e52ea6291f19b685ffabee592f3038d7c037fa38e135','{"port_version":11,"fold":{"last_seq":1},"digest":"e6242cfc3af90d2eaac7e52ea6291f19b685ffabee592f3038d7c037fa38e135","size":116,"workflow":"conformance"}',NULL,NULL,NULL);
INSERT INTO "audits" VALUES(2,1,3378686349279209247,1,1,'83180ee9756dfc89ea1be79963540eeab8a8e9dd7e6a017fb3c09056e53c206e','{"port_version":11,"fold":{"last_seq":1},"digest":"83180ee9756dfc89ea1be79963540eeab8a8e9dd7e6a017fb3c09056e53c206e","size":100,"workflow":"conformance"}',NULL,NULL,NULL);
INSERT INTO "audits" VALUES(20,1,2252368075862393059,1,2,'bdeaf30c08770e20e56d9c0a71062a15c8bc5641858ef769325065c8db0cd6b6','{"port_version":11,"fold":{"status":"parked","last_seq":2,"park_seq":2,"greatest_fence":"4294967297"},"digest":"bdeaf30c08770e20e56d9c0a71062a15c8bc5641858ef769325065c8db0cd6b6","size":215,"has_begun":true,"workflow":"conformance"}','[{"id":"timer","timer":{"wake_at":1798286332072,"delay_ms":null}}]',NULL,NULL);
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
INSERT INTO "clock" VALUES(1,1798286332117);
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
INSERT INTO "edges" VALUES(1,5,4502745097453866702,'done','conformance','dump-65c6f3b8cbc0~ci26kys3sqn77w75cpapebhzeke',7644200001588479049,'completed','{"paid":3}','cancel','chain',0,NULL,'conformance@0','74234e98afe7498fb5daf1f36ac2d78acc339464f950703b8c019892f982b90b',0,0,NULL,0);
INSERT INTO "edges" VALUES(2,5,4502745097453866702,'open','conformance','dump-65c6f3b8cbc0~ce4fi73owpgcgjc7zaxszkimapy',5228345886165723326,'open',NULL,'cancel','chain',0,NULL,'conformance@0','74234e98afe7498fb5daf1f36ac2d78acc339464f950703b8c019892f982b90b',0,0,NULL,0);
INSERT INTO "edges" VALUES(3,17,8972069509503753093,'kept','conformance','dump-dba5fdbbdb05~ci53vjgghc5dfzhxcvsh2m27ed2',4319835453930827657,'open',NULL,'cancel','chain',0,NULL,'conformance@0','74234e98afe7498fb5daf1f36ac2d78acc339464f950703b8c019892f982b90b',0,0,NULL,0);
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
INSERT INTO "events" VALUES(1,1,'EXECUTION_STARTED','{"workflow":"conformance","code_version":"0","queue":"queue-5035ac54fe5f","input":null,"parent":null,"cancel":false}',NULL,0,1,NULL,NULL,'key-670c3daa7207','83406692940073d5f16926839769b5873e66b43e9fe1e90c604858029ea71455',NULL,1798286331922,NULL);
INSERT INTO "events" VALUES(2,1,'EXECUTION_STARTED','{"workflow":"conformance","code_version":"0","queue":null,"input":null,"parent":null,"cancel":false}',NULL,0,1,NULL,NULL,'key-bd13496b53fe','a388d09f521ba66bd4648d3526e3d8df1cf7161f024d2891c31221ffb93e6b30',NULL,1798286331927,NULL);
INSERT INTO "events" VALUES(3,1,'EXECUTION_STARTED','{"workflow":"conformance","code_version":"0","queue":"queue-67421abcc3d9","input":null,"parent":null,"cancel":false}',NULL,0,1,NULL,NULL,'key-02c49d287252','1bd117c2fcc4ee072223b09c6ed27e3568cdaeb478d9ec95294e99718b3341b8',NULL,1798286331930,NULL);
INSERT INTO "events" VALUES(4,1,'EXECUTION_STARTED','{"workflow":"conformance","code_version":"0","queue":"queue-67421abcc3d9","input":null,"parent":null,"cancel":false}',NULL,0,1,NULL,NULL,'key-207497e12215','8bc8d062f30d72052cdf57c2b91ed501ee68bf3575b82af909bdbd5c8211eff1',NULL,1798286331936,NULL);
INSERT INTO "events" VALUES(5,1,'EXECUTION_STARTED','{"workflow":"conformance","code_version":"0","queue":"queue-5035ac54fe5f","input":null,"parent":null,"cancel":false}',NULL,0,1,NULL,NULL,'key-8280cc4853f7','107bf1072b7f7ec87673e8cd6a6e7c5d2a1b41940da2deafc03d3774bfe24b59',NULL,1798286331940,NULL);
INSERT INTO "events" VALUES(5,2,'loaded','{"loom.value":"8dd8c429f56aeaccae1c540f78a366e07f80c0a73bb128291b6bca3ba349abc9","bytes":7}',NULL,4294967297,0,NULL,NULL,'key-86759b868f8c','53386dbcdfa8e859d23bbc74b199bf74ae113fea5ada37565f0802e3bd57f0f8',NULL,1798286331948,NULL);
INSERT INTO "events" VALUES(5,3,'CHILD_STARTED','{"key":"done","child":{"namespace":"conformance","execution_id":"dump-65c6f3b8cbc0~ci26kys3sqn77w75cpapebhzeke","incarnation":"7644200001588479049"},"workflow":"conformance","attached":false}',NULL,4294967297,1,NULL,NULL,'key-2ce276a32b0c','261d2d5f8c9cab48538f76ab5ede31db534687a2ff51ceea186117b862cafc70',NULL,1798286331954,NULL);
INSERT INTO "events" VALUES(5,4,'CHILD_STARTED','{"key":"open","child":{"namespace":"conformance","execution_id":"dump-65c6f3b8cbc0~ce4fi73owpgcgjc7zaxszkimapy","incarnation":"5228345886165723326"},"workflow":"conformance","attached":false}',NULL,4294967297,1,NULL,NULL,'key-3f7710a3d9b4','f260c3ce49a6842acf4dba17a7befa6847c25f41402d78c3881a4f06ffbf4d71',NULL,1798286331957,NULL);
INSERT INTO "events" VALUES(5,5,'EXECUTION_SUSPENDED','{"waits":[{"id":"open","child":{"key":"open"}},{"id":"mail","message":{"name":"mail","key":"k"}}],"seen_cancel_seq":null}',NULL,4294967297,1,NULL,NULL,'key-2d6dc8e2aee8','0ee7deb16bd65c2f5a6e2c3164aeafb6909c73d6bf889cb6c11941965a3d353a',NULL,1798286331968,NULL);
INSERT INTO "events" VALUES(6,1,'EXECUTION_STARTED','{"workflow":"conformance","code_version":"0","queue":"queue-5035ac54fe5f","input":null,"parent":{"namespace":"conformance","execution_id":"dump-65c6f3b8cbc0","incarnation":"4502745097453866702","key":"done"},"cancel":false}',NULL,0,1,NULL,NULL,NULL,NULL,NULL,1798286331954,NULL);
INSERT INTO "events" VALUES(6,2,'EXECUTION_COMPLETED','{"paid":3}',NULL,4294967297,1,NULL,NULL,'key-ae597a580970','c53facb0968adcde1532269c7c2e01723da58bb85c17afc99e8733b153c04da3',NULL,1798286331962,NULL);
INSERT INTO "events" VALUES(7,1,'EXECUTION_STARTED','{"workflow":"conformance","code_version":"0","queue":"queue-5035ac54fe5f","input":null,"parent":{"namespace":"conformance","execution_id":"dump-65c6f3b8cbc0","incarnation":"4502745097453866702","key":"open"},"cancel":false}',NULL,0,1,NULL,NULL,NULL,NULL,NULL,1798286331957,NULL);
INSERT INTO "events" VALUES(8,1,'EXECUTION_STARTED','{"workflow":"conformance","code_version":"0","queue":"queue-5035ac54fe5f","input":null,"parent":null,"cancel":false}',NULL,0,1,NULL,NULL,'key-b4e1195e09d4','4004e4a84d035e3e9f1951a4d1e7d9a7b8eed94e558989162f5525e0c7b0122d',NULL,1798286331974,NULL);
INSERT INTO "events" VALUES(8,2,'EXECUTION_SUSPENDED','{"waits":[{"id":"mail","message":{"name":"mail","key":null}}],"seen_cancel_seq":null}',NULL,4294967297,1,NULL,NULL,'key-e25f75e8f100','c3bbfb1fd4902f5fc9556bc0a88e4a17e66293a2fe5bb07866af20dbe6d667e7',NULL,1798286331980,NULL);
INSERT INTO "events" VALUES(8,3,'MESSAGE_CONSUMED','{"message_id":"message-720741cf9d3d","name":"mail","key":null,"payload":{"text":"é\\u0000"},"wait":"mail"}',NULL,4294967298,1,NULL,NULL,NULL,NULL,NULL,1798286331983,NULL);
INSERT INTO "events" VALUES(8,4,'EXECUTION_RESUMED','{"wait":"mail","keys":null,"by":"send"}',NULL,4294967298,1,NULL,2,NULL,NULL,NULL,1798286331983,NULL);
INSERT INTO "events" VALUES(9,1,'EXECUTION_STARTED','{"workflow":"conformance","code_version":"0","queue":"queue-5035ac54fe5f","input":null,"parent":null,"cancel":false}',NULL,0,1,NULL,NULL,'key-ac667eb858d3','b34d59ea7587a8a7fee6bd1a7a4c7868b7759ea5c0e4b4a0e1341a02e00b22f6',NULL,1798286331985,NULL);
INSERT INTO "events" VALUES(9,2,'EXECUTION_SUSPENDED','{"waits":[{"id":"timer","timer":{"wake_at":1798289931992,"delay_ms":null}}],"seen_cancel_seq":null}',NULL,4294967297,1,NULL,NULL,'key-365307c04365','5b2290c4adb57121abecd06d2567fa649033423175fe7479c91805c8f762217b',NULL,1798286331992,NULL);
INSERT INTO "events" VALUES(9,3,'EXECUTION_CANCEL_REQUESTED','{"by":"request","reason":null}',NULL,4294967297,1,NULL,NULL,NULL,NULL,NULL,1798286331994,NULL);
INSERT INTO "events" VALUES(9,4,'EXECUTION_RESUMED','{"wait":null,"keys":null,"by":"cancel"}',NULL,4294967298,1,NULL,2,NULL,NULL,NULL,1798286331994,NULL);
INSERT INTO "events" VALUES(10,1,'EXECUTION_STARTED','{"workflow":"conformance","code_version":"0","queue":"queue-5035ac54fe5f","input":null,"parent":null,"cancel":false}',NULL,0,1,NULL,NULL,'key-149456eb0241','3419a6cd73ee7b30209ee714b5cbe2d4758ad8faf1904b5b8b6f81834f826169',NULL,1798286331996,NULL);
INSERT INTO "events" VALUES(10,2,'EXECUTION_COMPLETED','null',NULL,4294967297,1,NULL,NULL,'key-db62585a213f','a83502944d7c8c89c96bb195b45449a0e45aa4bd97468452a90080e3b746f026',NULL,1798286332000,NULL);
INSERT INTO "events" VALUES(11,1,'EXECUTION_STARTED','{"workflow":"conformance","code_version":"0","queue":"queue-5035ac54fe5f","input":null,"parent":null,"cancel":false}',NULL,0,1,NULL,NULL,'key-5c825dd7aadf','38fcd330dceb57c0e021c022be6411c04758c4fba315ed460b5517ed107562c4',NULL,1798286332002,NULL);
INSERT INTO "events" VALUES(11,2,'EXECUTION_FAILED','null',NULL,4294967297,1,NULL,NULL,'key-3bd304fa4df8','aed24168dc06729fc2213ce1598e81c37b5a47696748393a488f75b6acc55cd4',NULL,1798286332007,NULL);
INSERT INTO "events" VALUES(12,1,'EXECUTION_STARTED','{"workflow":"conformance","code_version":"0","queue":"queue-5035ac54fe5f","input":null,"parent":null,"cancel":false}',NULL,0,1,NULL,NULL,'key-6edf2a047080','6e558b1a9dd7206144ce7e7b1f32e813e0702d17876f7b4564d7a48b968ab4d5',NULL,1798286332010,NULL);
INSERT INTO "events" VALUES(12,2,'EXECUTION_CANCEL_REQUESTED','{"by":"request","reason":null}',NULL,4294967297,1,NULL,NULL,NULL,NULL,NULL,1798286332017,NULL);
INSERT INTO "events" VALUES(12,3,'EXECUTION_CANCELLED','{"by":"request","reason":null,"detail":null}',NULL,4294967297,1,NULL,NULL,'key-cbb25f533f1d','e11b288bd5bb7ab9b7cbf388c2383fa1d4b29f0da7a5998a54ba97a68cfa8830',NULL,1798286332018,NULL);
INSERT INTO "events" VALUES(13,1,'EXECUTION_STARTED','{"workflow":"conformance","code_version":"0","queue":"queue-5035ac54fe5f","input":null,"parent":null,"cancel":false}',NULL,0,1,NULL,NULL,'key-a691bcb91e15','65113895d0fb38f39437667e64d6700a10076ce9bdd63b30cfda034874c9d11d',NULL,1798286332020,NULL);
INSERT INTO "events" VALUES(13,2,'EXECUTION_COMPLETED','null',NULL,4294967297,1,NULL,NULL,'key-db18c0c2071d','0d6594d3bf7fb19a277715168af2a33930c132cad6c372f9a541b0a2abe13a20',NULL,1798286332025,NULL);
INSERT INTO "events" VALUES(15,1,'EXECUTION_STARTED','{"workflow":"conformance","code_version":"0","queue":"queue-5035ac54fe5f","input":null,"parent":null,"cancel":false}',NULL,0,1,NULL,NULL,'key-18c784b74e2c','9f9922b61b65536f97c0c03eb728a80f18cce891f756719f21b16c0631f55169',NULL,1798286332036,NULL);
INSERT INTO "events" VALUES(15,2,'CHILD_STARTED','{"key":"kept","child":{"namespace":"conformance","execution_id":"dump-dba5fdbbdb05~ci53vjgghc5dfzhxcvsh2m27ed2","incarnation":"4319835453930827657"},"workflow":"conformance","attached":false}',NULL,4294967297,1,NULL,NULL,'key-d45aa1fb3fc8','6d85e706c91ff6777f8595fc8d59a4c0ee542e04f5de103f155d34e8a9fa9252',NULL,1798286332043,NULL);
INSERT INTO "events" VALUES(15,3,'EXECUTION_CONTINUED','{"next":{"namespace":"conformance","execution_id":"dump-dba5fdbbdb05","incarnation":"8972069509503753093"}}',NULL,4294967297,1,NULL,NULL,'key-de53fc55ad01','50818edea3fecdb8c9fc5d8b0decc777d4903c3fe764dffa8832ccc5e854bd03',NULL,1798286332047,NULL);
INSERT INTO "events" VALUES(16,1,'EXECUTION_STARTED','{"workflow":"conformance","code_version":"0","queue":"queue-5035ac54fe5f","input":null,"parent":{"namespace":"conformance","execution_id":"dump-dba5fdbbdb05","incarnation":"1544976997628001097","key":"kept"},"cancel":false}',NULL,0,1,NULL,NULL,NULL,NULL,NULL,1798286332043,NULL);
INSERT INTO "events" VALUES(17,1,'EXECUTION_STARTED','{"workflow":"conformance","code_version":"0","queue":"queue-5035ac54fe5f","input":null,"parent":null,"cancel":false}',NULL,4294967297,1,NULL,NULL,NULL,NULL,NULL,1798286332047,NULL);
INSERT INTO "events" VALUES(18,1,'EXECUTION_STARTED','{"workflow":"conformance","code_version":"0","queue":"queue-5035ac54fe5f","input":null,"parent":null,"cancel":false}',NULL,0,1,NULL,NULL,'key-6492ebdb1211','6aeb8d56ab6171761dafd085920dc4f475fc11140bb551fc95a9dadee6fe0690',NULL,1798286332051,NULL);
INSERT INTO "events" VALUES(19,1,'EXECUTION_STARTED','{"workflow":"conformance","code_version":"0","queue":"queue-5035ac54fe5f","input":null,"parent":null,"cancel":false}',NULL,0,1,NULL,NULL,'key-d60cd85d9af1','2896003eae239180278f4bf6ad2b6fbe9d9536b35d92a4f00863dd48fdb59f6c',NULL,1798286332066,NULL);
INSERT INTO "events" VALUES(19,2,'EXECUTION_APPROVAL_REQUESTED','{"key":"refund"}',NULL,4294967297,1,NULL,NULL,'key-e4950b3f0caa','b35592558657a70f6c97770f52d705f2d8a0edc3e958a46cb157e105f1c2fc3e',NULL,1798286332079,NULL);
INSERT INTO "events" VALUES(20,1,'EXECUTION_STARTED','{"workflow":"conformance","code_version":"0","queue":"queue-5035ac54fe5f","input":null,"parent":null,"cancel":false}',NULL,0,1,NULL,NULL,'key-c7501cbbabcb','ad4a5674444b5255093a9026f72e23a51a4773822baefcf2b14ac745b20a9a56',NULL,1798286332069,NULL);
INSERT INTO "events" VALUES(20,2,'EXECUTION_SUSPENDED','{"waits":[{"id":"timer","timer":{"wake_at":1798286332072,"delay_ms":null}}],"seen_cancel_seq":null}',NULL,4294967297,1,NULL,NULL,'key-b4ef0580ffd6','a70a877271f08e72b5c40ae699dcd50b6a0c4c3a47a4e00c10b7445dbb6a449b',NULL,1798286332072,NULL);
INSERT INTO "events" VALUES(21,1,'EXECUTION_STARTED','{"workflow":"conformance","code_version":"0","queue":"q","input":null,"parent":null,"cancel":false,"schedule":{"name":"nightly","time":1798286332000,"offset_s":3600}}',NULL,0,1,NULL,NULL,NULL,NULL,NULL,1798286332091,NULL);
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
INSERT INTO "firings" VALUES(2929025444843707615,1,1798286332000,NULL,1798286332091,'run','started','nightly~run-89db302ef25a',NULL);
CREATE TABLE grants (
    head  INTEGER NOT NULL,
    token INTEGER NOT NULL,
    rule  TEXT    NOT NULL,
    owner TEXT,
    at    INTEGER NOT NULL,
    PRIMARY KEY (head, token)
) STRICT, WITHOUT ROWID;
INSERT INTO "grants" VALUES(5,4294967297,'claim','owner-1689f8b2a91f',1798286331944);
INSERT INTO "grants" VALUES(6,4294967297,'claim','owner-ee4886baa37c',1798286331961);
INSERT INTO "grants" VALUES(8,4294967297,'claim','owner-ceea3c19d4d4',1798286331978);
INSERT INTO "grants" VALUES(9,4294967297,'claim','owner-603330dffa89',1798286331989);
INSERT INTO "grants" VALUES(10,4294967297,'claim','owner-7efcb465d144',1798286331998);
INSERT INTO "grants" VALUES(11,4294967297,'claim','owner-e1c700ecdc27',1798286332005);
INSERT INTO "grants" VALUES(12,4294967297,'claim','owner-75b67281fa7d',1798286332015);
INSERT INTO "grants" VALUES(13,4294967297,'claim','owner-81cde493910e',1798286332023);
INSERT INTO "grants" VALUES(15,4294967297,'claim','owner-baef2f4bc3f2',1798286332041);
INSERT INTO "grants" VALUES(18,4294967297,'claim','owner-424f369b92d1',1798286332054);
INSERT INTO "grants" VALUES(18,4294967298,'claim','owner-1f131e2a544b',1798286332059);
INSERT INTO "grants" VALUES(19,4294967297,'claim','owner-0d871809e647',1798286332067);
INSERT INTO "grants" VALUES(20,4294967297,'claim','owner-3e51e8a19e15',1798286332071);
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
    delay_ms            INTEGER, rules INTEGER, subject TEXT, postponed_until INTEGER, deletion TEXT, rerun_of TEXT, rerun_as INTEGER, "group" TEXT, priority INTEGER, shares_slot INTEGER,
    UNIQUE (namespace, execution_id)
) STRICT;
INSERT INTO "heads" VALUES(1,'conformance','dump-84355b9d3c55',6155357972294663904,6155357972294663904,1,0,0,NULL,NULL,NULL,'pending',1,NULL,NULL,NULL,NULL,0,'conformance','0','queue-5035ac54fe5f',NULL,NULL,NULL,NULL,NULL,6155357972294663904,NULL,NULL,NULL,0,NULL,116,1798286331922,1798286331922,NULL,NULL,NULL,NULL,4,NULL,0,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL);
INSERT INTO "heads" VALUES(2,'conformance','dump-5c813c741afa',3378686349279209247,3378686349279209247,1,1,0,NULL,NULL,NULL,'pending',1,NULL,NULL,NULL,NULL,0,'conformance','0',NULL,NULL,1798289931927,NULL,NULL,NULL,3378686349279209247,NULL,NULL,NULL,0,NULL,100,1798286331927,1798286331927,NULL,NULL,NULL,NULL,4,NULL,0,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL);
INSERT INTO "heads" VALUES(3,'conformance','lanes-690244a5f340',226459556985032048,226459556985032048,1,0,0,NULL,NULL,NULL,'pending',1,NULL,NULL,NULL,NULL,0,'conformance','0','queue-67421abcc3d9',NULL,NULL,NULL,NULL,NULL,226459556985032048,NULL,NULL,NULL,0,NULL,116,1798286331930,1798286331930,NULL,NULL,NULL,NULL,4,NULL,0,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,'acme',1,NULL);
INSERT INTO "heads" VALUES(4,'conformance','lanes-2f24d967da97',7960379475653711153,7960379475653711153,1,0,0,NULL,NULL,NULL,'pending',1,NULL,NULL,NULL,NULL,0,'conformance','0','queue-67421abcc3d9',NULL,NULL,NULL,NULL,NULL,7960379475653711153,NULL,NULL,NULL,0,NULL,116,1798286331936,1798286331936,NULL,NULL,NULL,NULL,4,NULL,0,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,'globex',NULL,NULL);
INSERT INTO "heads" VALUES(5,'conformance','dump-65c6f3b8cbc0',4502745097453866702,4502745097453866702,1,0,4294967297,'3437f24a965e1d72c7b7a3d538945dd8e6a5c096315ca8b5c5e4145e260c32b8',NULL,1798286391944,'parked',5,NULL,5,'[{"id":"open","child":{"key":"open"}},{"id":"mail","message":{"name":"mail","key":"k"}}]',NULL,0,'conformance','0','queue-5035ac54fe5f',NULL,NULL,NULL,NULL,NULL,4502745097453866702,NULL,NULL,NULL,0,NULL,710,1798286331940,1798286331968,NULL,NULL,NULL,NULL,4,NULL,0,NULL,NULL,60000,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL);
INSERT INTO "heads" VALUES(6,'conformance','dump-65c6f3b8cbc0~ci26kys3sqn77w75cpapebhzeke',7644200001588479049,7644200001588479049,1,0,4294967297,NULL,NULL,NULL,'completed',2,NULL,NULL,NULL,NULL,0,'conformance','0','queue-5035ac54fe5f',NULL,NULL,5,4502745097453866702,'done',4502745097453866702,NULL,NULL,NULL,0,NULL,233,1798286331954,1798286331962,1798286331962,'completed','fa6e5718bd5d9417beaa3c279f83459c1c26d04df67ecbcdd5a0083389af72ab',NULL,4,NULL,0,NULL,NULL,60000,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL);
INSERT INTO "heads" VALUES(7,'conformance','dump-65c6f3b8cbc0~ce4fi73owpgcgjc7zaxszkimapy',5228345886165723326,5228345886165723326,1,0,0,NULL,NULL,NULL,'pending',1,NULL,NULL,NULL,NULL,0,'conformance','0','queue-5035ac54fe5f',NULL,NULL,5,4502745097453866702,'open',4502745097453866702,NULL,NULL,NULL,0,NULL,223,1798286331957,1798286331957,NULL,NULL,NULL,NULL,4,NULL,0,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL);
INSERT INTO "heads" VALUES(8,'conformance','dump-8aa2c4bd0a97',588709655409996271,588709655409996271,1,0,4294967298,NULL,NULL,NULL,'running',4,NULL,NULL,NULL,NULL,0,'conformance','0','queue-5035ac54fe5f',NULL,NULL,NULL,NULL,NULL,588709655409996271,NULL,NULL,NULL,0,NULL,347,1798286331974,1798286331983,NULL,NULL,NULL,NULL,4,NULL,0,NULL,NULL,60000,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL);
INSERT INTO "heads" VALUES(9,'conformance','dump-71819198a902',714647538677954746,714647538677954746,1,0,4294967298,NULL,NULL,NULL,'running',4,NULL,NULL,NULL,NULL,0,'conformance','0','queue-5035ac54fe5f',NULL,NULL,NULL,NULL,NULL,714647538677954746,1798286331994,3,1798286931994,0,NULL,284,1798286331985,1798286331994,NULL,NULL,NULL,NULL,4,NULL,0,NULL,NULL,60000,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL);
INSERT INTO "heads" VALUES(10,'conformance','dump-30e44e4aeeed',1227003360125418453,1227003360125418453,1,0,4294967297,NULL,NULL,NULL,'completed',2,NULL,NULL,NULL,NULL,0,'conformance','0','queue-5035ac54fe5f',NULL,NULL,NULL,NULL,NULL,1227003360125418453,NULL,NULL,NULL,0,NULL,120,1798286331996,1798286332000,1798286332000,'completed','74234e98afe7498fb5daf1f36ac2d78acc339464f950703b8c019892f982b90b',NULL,4,NULL,0,NULL,NULL,60000,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL);
INSERT INTO "heads" VALUES(11,'conformance','dump-18a515d8023c',6676875775100200960,6676875775100200960,1,0,4294967297,NULL,NULL,NULL,'failed',2,NULL,NULL,NULL,NULL,0,'conformance','0','queue-5035ac54fe5f',NULL,NULL,NULL,NULL,NULL,6676875775100200960,NULL,NULL,NULL,0,NULL,120,1798286332002,1798286332007,1798286332007,'failed','74234e98afe7498fb5daf1f36ac2d78acc339464f950703b8c019892f982b90b',NULL,4,NULL,0,NULL,NULL,60000,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL);
INSERT INTO "heads" VALUES(12,'conformance','dump-b39ada80ce1b',3886827937899277552,3886827937899277552,1,0,4294967297,NULL,NULL,NULL,'cancelled',3,NULL,NULL,NULL,NULL,0,'conformance','0','queue-5035ac54fe5f',NULL,NULL,NULL,NULL,NULL,3886827937899277552,1798286332017,2,NULL,0,NULL,190,1798286332010,1798286332018,1798286332018,'cancelled','a723364d1fcd892c771c8d912aed4007e60b5995ed3239220993916027c3b112',NULL,4,NULL,0,NULL,NULL,60000,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL);
INSERT INTO "heads" VALUES(13,'conformance','dump-5b3871b14851',4220412353989821018,4220412353989821018,1,0,4294967297,NULL,NULL,NULL,'completed',2,NULL,NULL,NULL,NULL,0,'conformance','0','queue-5035ac54fe5f',NULL,NULL,NULL,NULL,NULL,4220412353989821018,NULL,NULL,NULL,0,NULL,120,1798286332020,1798286332025,1798286332025,'completed','74234e98afe7498fb5daf1f36ac2d78acc339464f950703b8c019892f982b90b',NULL,4,NULL,0,NULL,NULL,60000,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL);
INSERT INTO "heads" VALUES(14,'conformance','dump-1100948403e0',8283301481946071774,8283301481946071774,1,0,4294967297,NULL,NULL,NULL,'deleted',2,NULL,NULL,NULL,NULL,0,'conformance','0','queue-5035ac54fe5f',NULL,NULL,NULL,NULL,NULL,8283301481946071774,NULL,NULL,NULL,0,NULL,0,1798286332027,1798286332034,1798286332031,'completed','74234e98afe7498fb5daf1f36ac2d78acc339464f950703b8c019892f982b90b',NULL,4,NULL,0,NULL,NULL,60000,NULL,NULL,NULL,NULL,'a request of a client',NULL,NULL,NULL,NULL,NULL);
INSERT INTO "heads" VALUES(15,'conformance','dump-dba5fdbbdb05~1544976997628001097',1544976997628001097,1544976997628001097,1,0,4294967297,NULL,NULL,NULL,'continued',3,NULL,NULL,NULL,NULL,0,'conformance','0','queue-5035ac54fe5f',NULL,NULL,NULL,NULL,NULL,1544976997628001097,NULL,NULL,NULL,0,NULL,414,1798286332036,1798286332047,1798286332047,'continued','f8a10090598806dd55819ebfc64ce57335275701ac64a305e6768a9600835f61',NULL,4,NULL,0,NULL,NULL,60000,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL);
INSERT INTO "heads" VALUES(16,'conformance','dump-dba5fdbbdb05~ci53vjgghc5dfzhxcvsh2m27ed2',4319835453930827657,4319835453930827657,1,0,0,NULL,NULL,NULL,'pending',1,NULL,NULL,NULL,NULL,0,'conformance','0','queue-5035ac54fe5f',NULL,NULL,15,1544976997628001097,'kept',1544976997628001097,NULL,NULL,NULL,0,NULL,223,1798286332043,1798286332043,NULL,NULL,NULL,NULL,4,NULL,0,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL);
INSERT INTO "heads" VALUES(17,'conformance','dump-dba5fdbbdb05',8972069509503753093,1544976997628001097,2,0,4294967297,NULL,NULL,NULL,'pending',1,NULL,NULL,NULL,NULL,0,'conformance','0','queue-5035ac54fe5f',NULL,NULL,NULL,NULL,NULL,1544976997628001097,NULL,NULL,NULL,0,NULL,116,1798286332047,1798286332047,NULL,NULL,NULL,NULL,4,NULL,0,NULL,NULL,60000,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL);
INSERT INTO "heads" VALUES(18,'conformance','dump-d9f37415fde2',4498528468632883375,4498528468632883375,1,0,4294967298,'b69eb9e912ecb42c9e66c60080d27860d224fa06f382dc07b212c3f96d8a69c6','owner-1f131e2a544b',1798286392059,'running',1,NULL,NULL,NULL,NULL,0,'conformance','0','queue-5035ac54fe5f',NULL,NULL,NULL,NULL,NULL,4498528468632883375,NULL,NULL,NULL,1,NULL,116,1798286332051,1798286332054,NULL,NULL,NULL,NULL,4,NULL,0,NULL,NULL,60000,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL);
INSERT INTO "heads" VALUES(19,'conformance','dump-867264706b7f',855009361630309123,855009361630309123,1,0,4294967297,'9f277016a6952dc6350879ac62635e364ed618a63424e72b08d74fb551b7f102','owner-0d871809e647',1798286392067,'running',2,NULL,NULL,NULL,NULL,0,'conformance','0','queue-5035ac54fe5f',NULL,NULL,NULL,NULL,NULL,855009361630309123,NULL,NULL,NULL,0,NULL,132,1798286332066,1798286332067,NULL,NULL,NULL,NULL,5,NULL,0,NULL,NULL,60000,NULL,4,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL);
INSERT INTO "heads" VALUES(20,'conformance','dump-9913cca3c48f',2252368075862393059,2252368075862393059,1,0,4294967297,NULL,NULL,NULL,'parked',2,NULL,2,'[{"id":"timer","timer":{"wake_at":1798286332072,"delay_ms":null}}]',1798286332072,0,'conformance','0','queue-5035ac54fe5f',NULL,NULL,NULL,NULL,NULL,2252368075862393059,NULL,NULL,NULL,0,NULL,215,1798286332069,1798286332072,NULL,NULL,NULL,NULL,4,NULL,0,NULL,NULL,60000,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL);
INSERT INTO "heads" VALUES(21,'dumped','nightly~run-89db302ef25a',4152290018122294339,4152290018122294339,1,0,0,NULL,NULL,NULL,'pending',1,NULL,NULL,NULL,NULL,0,'conformance','0','q',NULL,NULL,NULL,NULL,NULL,4152290018122294339,NULL,NULL,NULL,0,NULL,166,1798286332091,1798286332091,NULL,NULL,NULL,NULL,4,NULL,0,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL);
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
INSERT INTO "inbox" VALUES(5,'message-6db7f4acccfe',1,'mail','other','{"x":1}',NULL,1798286331971,0,NULL,NULL,'{"x":"Decimal"}',NULL,NULL,NULL);
INSERT INTO "inbox" VALUES(8,'message-720741cf9d3d',1,'mail',NULL,'{"text":"é\\u0000"}',NULL,1798286331983,1,3,1798286331983,NULL,NULL,NULL,NULL);
INSERT INTO "inbox" VALUES(17,'message-099669b83ff7',1,'mail',NULL,'null',NULL,1798286332046,0,NULL,NULL,NULL,NULL,NULL,NULL);
CREATE TABLE lane_changes (
    id       INTEGER PRIMARY KEY,
    place    TEXT NOT NULL,
    "group"  TEXT NOT NULL,
    priority INTEGER NOT NULL, -- the highest of the executions that it may concern
    freed_at INTEGER -- when a slot became free, or a limit changed
);
INSERT INTO "lane_changes" VALUES(1,'conformance/queue-67421abcc3d9','globex',0,NULL);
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
INSERT INTO "lanes" VALUES('conformance/queue-67421abcc3d9','acme','4 1 2 conformance@0','conformance@0',4,0,1,1,NULL,1,0);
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
INSERT INTO "leader_leases" VALUES('dumped','somebody',1,1798286333116,NULL,1000);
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
INSERT INTO "limits" VALUES(1,'conformance','queue-67421abcc3d9','*',NULL,0,NULL,NULL,NULL,1798286331929);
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
INSERT INTO "nodes" VALUES('timers.old','timers','0.1.0','["redrives"]',1798286332117);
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
INSERT INTO "outbox" VALUES(1,1,'loom.notify-resume.v1','conformance/dump-84355b9d3c55','{"namespace":"conformance","execution":"dump-84355b9d3c55","incarnation":"6155357972294663904","queue":"queue-5035ac54fe5f","workflow":"conformance","reason":"started","sequence":1}',NULL,1798286331922,0,NULL);
INSERT INTO "outbox" VALUES(2,3,'loom.notify-resume.v1','conformance/lanes-690244a5f340','{"namespace":"conformance","execution":"lanes-690244a5f340","incarnation":"226459556985032048","queue":"queue-67421abcc3d9","workflow":"conformance","reason":"started","sequence":1}',NULL,1798286331930,0,NULL);
INSERT INTO "outbox" VALUES(3,4,'loom.notify-resume.v1','conformance/lanes-2f24d967da97','{"namespace":"conformance","execution":"lanes-2f24d967da97","incarnation":"7960379475653711153","queue":"queue-67421abcc3d9","workflow":"conformance","reason":"started","sequence":1}',NULL,1798286331936,0,NULL);
INSERT INTO "outbox" VALUES(4,5,'loom.notify-resume.v1','conformance/dump-65c6f3b8cbc0','{"namespace":"conformance","execution":"dump-65c6f3b8cbc0","incarnation":"4502745097453866702","queue":"queue-5035ac54fe5f","workflow":"conformance","reason":"started","sequence":1}',NULL,1798286331940,0,NULL);
INSERT INTO "outbox" VALUES(5,6,'loom.notify-resume.v1','conformance/dump-65c6f3b8cbc0~ci26kys3sqn77w75cpapebhzeke','{"namespace":"conformance","execution":"dump-65c6f3b8cbc0~ci26kys3sqn77w75cpapebhzeke","incarnation":"7644200001588479049","queue":"queue-5035ac54fe5f","workflow":"conformance","reason":"started","sequence":1}',NULL,1798286331954,0,NULL);
INSERT INTO "outbox" VALUES(6,7,'loom.notify-resume.v1','conformance/dump-65c6f3b8cbc0~ce4fi73owpgcgjc7zaxszkimapy','{"namespace":"conformance","execution":"dump-65c6f3b8cbc0~ce4fi73owpgcgjc7zaxszkimapy","incarnation":"5228345886165723326","queue":"queue-5035ac54fe5f","workflow":"conformance","reason":"started","sequence":1}',NULL,1798286331957,0,NULL);
INSERT INTO "outbox" VALUES(7,6,'loom.child-done.v1','conformance/dump-65c6f3b8cbc0','{"namespace":"conformance","parent":"dump-65c6f3b8cbc0","parent_incarnation":"4502745097453866702","child_key":"done","child":"dump-65c6f3b8cbc0~ci26kys3sqn77w75cpapebhzeke","child_incarnation":"7644200001588479049","status":"completed","sequence":2}',NULL,1798286331962,0,NULL);
INSERT INTO "outbox" VALUES(8,5,'loom.execution-parked.v1','conformance/dump-65c6f3b8cbc0','{"namespace":"conformance","execution":"dump-65c6f3b8cbc0","incarnation":"4502745097453866702","park_seq":5,"wait_kinds":["child","message"]}',NULL,1798286331968,0,NULL);
INSERT INTO "outbox" VALUES(9,8,'loom.notify-resume.v1','conformance/dump-8aa2c4bd0a97','{"namespace":"conformance","execution":"dump-8aa2c4bd0a97","incarnation":"588709655409996271","queue":"queue-5035ac54fe5f","workflow":"conformance","reason":"started","sequence":1}',NULL,1798286331974,0,NULL);
INSERT INTO "outbox" VALUES(10,8,'loom.execution-parked.v1','conformance/dump-8aa2c4bd0a97','{"namespace":"conformance","execution":"dump-8aa2c4bd0a97","incarnation":"588709655409996271","park_seq":2,"wait_kinds":["message"]}',NULL,1798286331980,0,NULL);
INSERT INTO "outbox" VALUES(11,8,'loom.notify-resume.v1','conformance/dump-8aa2c4bd0a97','{"namespace":"conformance","execution":"dump-8aa2c4bd0a97","incarnation":"588709655409996271","queue":"queue-5035ac54fe5f","workflow":"conformance","reason":"send","sequence":4}',NULL,1798286331983,0,NULL);
INSERT INTO "outbox" VALUES(12,9,'loom.notify-resume.v1','conformance/dump-71819198a902','{"namespace":"conformance","execution":"dump-71819198a902","incarnation":"714647538677954746","queue":"queue-5035ac54fe5f","workflow":"conformance","reason":"started","sequence":1}',NULL,1798286331985,0,NULL);
INSERT INTO "outbox" VALUES(13,9,'loom.execution-parked.v1','conformance/dump-71819198a902','{"namespace":"conformance","execution":"dump-71819198a902","incarnation":"714647538677954746","park_seq":2,"wait_kinds":["timer"]}',NULL,1798286331992,0,NULL);
INSERT INTO "outbox" VALUES(14,9,'loom.execution-parked.v1','conformance/dump-71819198a902','{"namespace":"conformance","execution":"dump-71819198a902","incarnation":"714647538677954746","park_seq":2,"wait_kinds":[]}',NULL,1798286331994,0,NULL);
INSERT INTO "outbox" VALUES(15,9,'loom.notify-resume.v1','conformance/dump-71819198a902','{"namespace":"conformance","execution":"dump-71819198a902","incarnation":"714647538677954746","queue":"queue-5035ac54fe5f","workflow":"conformance","reason":"cancel","sequence":4}',NULL,1798286331994,0,NULL);
INSERT INTO "outbox" VALUES(16,10,'loom.notify-resume.v1','conformance/dump-30e44e4aeeed','{"namespace":"conformance","execution":"dump-30e44e4aeeed","incarnation":"1227003360125418453","queue":"queue-5035ac54fe5f","workflow":"conformance","reason":"started","sequence":1}',NULL,1798286331996,0,NULL);
INSERT INTO "outbox" VALUES(17,11,'loom.notify-resume.v1','conformance/dump-18a515d8023c','{"namespace":"conformance","execution":"dump-18a515d8023c","incarnation":"6676875775100200960","queue":"queue-5035ac54fe5f","workflow":"conformance","reason":"started","sequence":1}',NULL,1798286332002,0,NULL);
INSERT INTO "outbox" VALUES(18,12,'loom.notify-resume.v1','conformance/dump-b39ada80ce1b','{"namespace":"conformance","execution":"dump-b39ada80ce1b","incarnation":"3886827937899277552","queue":"queue-5035ac54fe5f","workflow":"conformance","reason":"started","sequence":1}',NULL,1798286332010,0,NULL);
INSERT INTO "outbox" VALUES(19,12,'loom.notify-resume.v1','conformance/dump-b39ada80ce1b','{"namespace":"conformance","execution":"dump-b39ada80ce1b","incarnation":"3886827937899277552","queue":null,"workflow":"conformance","reason":"cancel","sequence":2}',NULL,1798286332017,0,NULL);
INSERT INTO "outbox" VALUES(20,13,'loom.notify-resume.v1','conformance/dump-5b3871b14851','{"namespace":"conformance","execution":"dump-5b3871b14851","incarnation":"4220412353989821018","queue":"queue-5035ac54fe5f","workflow":"conformance","reason":"started","sequence":1}',NULL,1798286332020,0,NULL);
INSERT INTO "outbox" VALUES(21,14,'loom.notify-resume.v1','conformance/dump-1100948403e0','{"namespace":"conformance","execution":"dump-1100948403e0","incarnation":"8283301481946071774","queue":"queue-5035ac54fe5f","workflow":"conformance","reason":"started","sequence":1}',NULL,1798286332027,0,NULL);
INSERT INTO "outbox" VALUES(22,15,'loom.notify-resume.v1','conformance/dump-dba5fdbbdb05','{"namespace":"conformance","execution":"dump-dba5fdbbdb05","incarnation":"1544976997628001097","queue":"queue-5035ac54fe5f","workflow":"conformance","reason":"started","sequence":1}',NULL,1798286332036,0,NULL);
INSERT INTO "outbox" VALUES(23,16,'loom.notify-resume.v1','conformance/dump-dba5fdbbdb05~ci53vjgghc5dfzhxcvsh2m27ed2','{"namespace":"conformance","execution":"dump-dba5fdbbdb05~ci53vjgghc5dfzhxcvsh2m27ed2","incarnation":"4319835453930827657","queue":"queue-5035ac54fe5f","workflow":"conformance","reason":"started","sequence":1}',NULL,1798286332043,0,NULL);
INSERT INTO "outbox" VALUES(24,15,'loom.notify-resume.v1','conformance/dump-dba5fdbbdb05','{"namespace":"conformance","execution":"dump-dba5fdbbdb05","incarnation":"1544976997628001097","queue":null,"workflow":"conformance","reason":"send","sequence":2}',NULL,1798286332046,0,NULL);
INSERT INTO "outbox" VALUES(25,17,'loom.notify-resume.v1','conformance/dump-dba5fdbbdb05','{"namespace":"conformance","execution":"dump-dba5fdbbdb05","incarnation":"8972069509503753093","queue":"queue-5035ac54fe5f","workflow":"conformance","reason":"continued","sequence":1}',NULL,1798286332047,0,NULL);
INSERT INTO "outbox" VALUES(26,18,'loom.notify-resume.v1','conformance/dump-d9f37415fde2','{"namespace":"conformance","execution":"dump-d9f37415fde2","incarnation":"4498528468632883375","queue":"queue-5035ac54fe5f","workflow":"conformance","reason":"started","sequence":1}',NULL,1798286332051,0,NULL);
INSERT INTO "outbox" VALUES(27,18,'loom.notify-resume.v1','conformance/dump-d9f37415fde2','{"namespace":"conformance","execution":"dump-d9f37415fde2","incarnation":"4498528468632883375","queue":"queue-5035ac54fe5f","workflow":"conformance","reason":"released","sequence":1}',NULL,1798286332057,0,NULL);
INSERT INTO "outbox" VALUES(28,19,'loom.notify-resume.v1','conformance/dump-867264706b7f','{"namespace":"conformance","execution":"dump-867264706b7f","incarnation":"855009361630309123","queue":"queue-5035ac54fe5f","workflow":"conformance","reason":"started","sequence":1}',NULL,1798286332066,0,NULL);
INSERT INTO "outbox" VALUES(29,20,'loom.notify-resume.v1','conformance/dump-9913cca3c48f','{"namespace":"conformance","execution":"dump-9913cca3c48f","incarnation":"2252368075862393059","queue":"queue-5035ac54fe5f","workflow":"conformance","reason":"started","sequence":1}',NULL,1798286332069,0,NULL);
INSERT INTO "outbox" VALUES(30,20,'loom.execution-parked.v1','conformance/dump-9913cca3c48f','{"namespace":"conformance","execution":"dump-9913cca3c48f","incarnation":"2252368075862393059","park_seq":2,"wait_kinds":["timer"]}',NULL,1798286332072,0,NULL);
INSERT INTO "outbox" VALUES(31,0,'loom.execution-parked.v1','dumped/nightly~schedule','{"namespace":"dumped","execution":"nightly~schedule","incarnation":"0","park_seq":0,"wait_kinds":["schedule"]}',NULL,1798286332089,0,NULL);
INSERT INTO "outbox" VALUES(32,21,'loom.notify-resume.v1','dumped/nightly~run-89db302ef25a','{"namespace":"dumped","execution":"nightly~run-89db302ef25a","incarnation":"4152290018122294339","queue":"q","workflow":"conformance","reason":"started","sequence":1}',NULL,1798286332091,0,NULL);
INSERT INTO "outbox" VALUES(33,20,'loom.execution-parked.v1','conformance/dump-9913cca3c48f','{"namespace":"conformance","execution":"dump-9913cca3c48f","incarnation":"2252368075862393059","park_seq":2,"wait_kinds":["timer"]}',NULL,1798286332105,0,NULL);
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
INSERT INTO "polls" VALUES('conformance','queue-67421abcc3d9','conformance@0','owner-0eaaf4a7e599',1798286331936,NULL,NULL);
INSERT INTO "polls" VALUES('dumped','q','conformance@0','worker',1798286332065,NULL,NULL);
CREATE TABLE queues (
    namespace TEXT    NOT NULL,
    name      TEXT    NOT NULL,
    paused    INTEGER NOT NULL DEFAULT 0, paused_at INTEGER, paused_by TEXT, turn INTEGER NOT NULL DEFAULT 0, last_turn INTEGER NOT NULL DEFAULT 0,
    PRIMARY KEY (namespace, name)
) STRICT, WITHOUT ROWID;
INSERT INTO "queues" VALUES('conformance','queue-67421abcc3d9',1,1798286331939,NULL,0,1);
CREATE TABLE rates (
    namespace   TEXT NOT NULL,
    rate        TEXT NOT NULL,
    key         TEXT NOT NULL,
    last_us     INTEGER NOT NULL,
    interval_us INTEGER NOT NULL,
    booked_us   INTEGER NOT NULL,
    written_at  INTEGER NOT NULL,
    expires_at  INTEGER NOT NULL,
    PRIMARY KEY (namespace, rate, key)
) STRICT;
INSERT INTO "rates" VALUES('conformance','rate-daa4c5bcfb73','',1798286332085000,1000000000000000,0,1798286332085,2798286360000);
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
INSERT INTO "refusals" VALUES(18,4294967297,'events','stale',4294967298,1,1798286332062,1798286332062);
CREATE TABLE repairs (
    repair     INTEGER PRIMARY KEY,
    head       INTEGER NOT NULL,
    at         INTEGER NOT NULL,
    actor      TEXT,
    findings   TEXT    NOT NULL, -- JSON
    old_values TEXT, -- JSON; null for an acceptance
    reason     TEXT  -- of an acceptance
) STRICT;
INSERT INTO "repairs" VALUES(1,20,1798286332105,NULL,'["head-behind: wake_at is 1 in the head, but 1798286332072 by the log"]','{"head":{"wake_at":1},"edges":[]}',NULL);
CREATE TABLE reports (
    number INTEGER PRIMARY KEY AUTOINCREMENT,
    head   INTEGER NOT NULL,
    step   TEXT    NOT NULL,
    start  INTEGER NOT NULL, -- the place of the first value among those of the step
    "values" TEXT  NOT NULL, -- a JSON array
    fence  INTEGER NOT NULL -- the token of the writer
) STRICT;
INSERT INTO "reports" VALUES(1,5,'answer',0,'["The","cat"]',4294967297);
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
    types             TEXT,
    PRIMARY KEY (namespace, name)
) STRICT;
INSERT INTO "schedules" VALUES('dumped','nightly',2929025444843707615,3,'0 3 * * *','Europe/Berlin',NULL,0,'skip','latest','{"workflow":"conformance","queue":"q","recreate":false}',1798286332089,NULL,1,'so that it stays as it is',NULL,NULL,NULL,1798286332095,NULL,1,'nightly~run-89db302ef25a',0,NULL,0,NULL,NULL,NULL,NULL,0,NULL,NULL,'null',NULL);
CREATE TABLE store (
    only     INTEGER PRIMARY KEY CHECK (only = 1),
    epoch    INTEGER NOT NULL,
    features TEXT    NOT NULL -- a JSON array of names
) STRICT;
INSERT INTO "store" VALUES(1,1,'["redrives","replay-2","replay-3","replay-4","replay-5","replay-6","workflow-policies","flow-control","schedules"]');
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
INSERT INTO "tallies" VALUES(60000,'','',1798286280000,'cancelled',0,1,0);
INSERT INTO "tallies" VALUES(60000,'','',1798286280000,'completed',0,4,21);
INSERT INTO "tallies" VALUES(60000,'','',1798286280000,'failed',0,1,0);
INSERT INTO "tallies" VALUES(60000,'','',1798286280000,'started',0,20,0);
INSERT INTO "tallies" VALUES(60000,'','',1798286280000,'waiting',0,9,0);
INSERT INTO "tallies" VALUES(60000,'conformance','',1798286280000,'cancelled',0,1,0);
INSERT INTO "tallies" VALUES(60000,'conformance','',1798286280000,'completed',0,4,21);
INSERT INTO "tallies" VALUES(60000,'conformance','',1798286280000,'failed',0,1,0);
INSERT INTO "tallies" VALUES(60000,'conformance','',1798286280000,'started',0,19,0);
INSERT INTO "tallies" VALUES(60000,'conformance','',1798286280000,'waiting',0,8,0);
INSERT INTO "tallies" VALUES(60000,'conformance','conformance',1798286280000,'cancelled',0,1,0);
INSERT INTO "tallies" VALUES(60000,'conformance','conformance',1798286280000,'completed',4,2,8);
INSERT INTO "tallies" VALUES(60000,'conformance','conformance',1798286280000,'completed',5,1,5);
INSERT INTO "tallies" VALUES(60000,'conformance','conformance',1798286280000,'completed',8,1,8);
INSERT INTO "tallies" VALUES(60000,'conformance','conformance',1798286280000,'failed',0,1,0);
INSERT INTO "tallies" VALUES(60000,'conformance','conformance',1798286280000,'started',0,19,0);
INSERT INTO "tallies" VALUES(60000,'dumped','',1798286280000,'started',0,1,0);
INSERT INTO "tallies" VALUES(60000,'dumped','',1798286280000,'waiting',0,1,0);
INSERT INTO "tallies" VALUES(60000,'dumped','conformance',1798286280000,'started',0,1,0);
INSERT INTO "tallies" VALUES(1800000,'','',1798284600000,'cancelled',0,1,0);
INSERT INTO "tallies" VALUES(1800000,'','',1798284600000,'completed',0,4,21);
INSERT INTO "tallies" VALUES(1800000,'','',1798284600000,'failed',0,1,0);
INSERT INTO "tallies" VALUES(1800000,'','',1798284600000,'started',0,20,0);
INSERT INTO "tallies" VALUES(1800000,'','',1798284600000,'waiting',0,9,0);
INSERT INTO "tallies" VALUES(1800000,'conformance','',1798284600000,'cancelled',0,1,0);
INSERT INTO "tallies" VALUES(1800000,'conformance','',1798284600000,'completed',0,4,21);
INSERT INTO "tallies" VALUES(1800000,'conformance','',1798284600000,'failed',0,1,0);
INSERT INTO "tallies" VALUES(1800000,'conformance','',1798284600000,'started',0,19,0);
INSERT INTO "tallies" VALUES(1800000,'conformance','',1798284600000,'waiting',0,8,0);
INSERT INTO "tallies" VALUES(1800000,'conformance','conformance',1798284600000,'cancelled',0,1,0);
INSERT INTO "tallies" VALUES(1800000,'conformance','conformance',1798284600000,'completed',4,2,8);
INSERT INTO "tallies" VALUES(1800000,'conformance','conformance',1798284600000,'completed',5,1,5);
INSERT INTO "tallies" VALUES(1800000,'conformance','conformance',1798284600000,'completed',8,1,8);
INSERT INTO "tallies" VALUES(1800000,'conformance','conformance',1798284600000,'failed',0,1,0);
INSERT INTO "tallies" VALUES(1800000,'conformance','conformance',1798284600000,'started',0,19,0);
INSERT INTO "tallies" VALUES(1800000,'dumped','',1798284600000,'started',0,1,0);
INSERT INTO "tallies" VALUES(1800000,'dumped','',1798284600000,'waiting',0,1,0);
INSERT INTO "tallies" VALUES(1800000,'dumped','conformance',1798284600000,'started',0,1,0);
CREATE TABLE tally_cursor (
    one           INTEGER PRIMARY KEY CHECK (one = 1),
    counted_until INTEGER NOT NULL,
    backlogs      TEXT   NOT NULL, -- JSON: by namespace, at that time
    round         TEXT   NOT NULL -- the id of the round that wrote this row
) STRICT;
INSERT INTO "tally_cursor" VALUES(1,1798286332113,'{"conformance": 8, "dumped": 1, "": 9}','4e27c772f1961511');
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
INSERT INTO "troubles" VALUES(11,6676875775100200960,0,'conformance','f05de1efbe7cca16','conformance','failed',1798286332007,0,'{"error": "failed", "message": "", "place": "", "source": "", "through": []}');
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
INSERT INTO "versions" VALUES('conformance','queue-67421abcc3d9','conformance','0',1798286331936);
INSERT INTO "versions" VALUES('dumped','q','conformance','0',1798286332065);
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
DELETE FROM "sqlite_sequence";
INSERT INTO "sqlite_sequence" VALUES('outbox',33);
INSERT INTO "sqlite_sequence" VALUES('reports',1);
INSERT INTO "sqlite_sequence" VALUES('approvals',1);
COMMIT;
PRAGMA user_version = 17;
