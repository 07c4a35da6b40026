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
INSERT INTO "clock" VALUES(1,1798048261819);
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
INSERT INTO "edges" VALUES(1,3,75648664327462644,'done','conformance','dump-014849de4d19~cxl45kbsfcny3s7xypmwvfkhflc',8402507605809900510,'completed','{"paid":3}','cancel','chain',0,NULL,'conformance@0','74234e98afe7498fb5daf1f36ac2d78acc339464f950703b8c019892f982b90b',0,0);
INSERT INTO "edges" VALUES(2,3,75648664327462644,'open','conformance','dump-014849de4d19~cml46ec4hdnbohna5bixixhbcmq',1132878686220240246,'open',NULL,'cancel','chain',0,NULL,'conformance@0','74234e98afe7498fb5daf1f36ac2d78acc339464f950703b8c019892f982b90b',0,0);
INSERT INTO "edges" VALUES(3,15,3948817274732814485,'kept','conformance','dump-1837811a9e34~csejmvkz6myog77r2xwzgsqpzob',946383711054623916,'open',NULL,'cancel','chain',0,NULL,'conformance@0','74234e98afe7498fb5daf1f36ac2d78acc339464f950703b8c019892f982b90b',0,0);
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
INSERT INTO "events" VALUES(1,1,'EXECUTION_STARTED','{"workflow":"conformance","code_version":"0","queue":"queue-4491b7c0eb06","input":null,"parent":null,"cancel":false}',NULL,0,1,NULL,NULL,'key-56286fb095d8','cf56dbae73b82b8f97a529a8c2672e04fbf99136b262e7e9e1a0204955cf12ce',NULL,1798048261579);
INSERT INTO "events" VALUES(2,1,'EXECUTION_STARTED','{"workflow":"conformance","code_version":"0","queue":null,"input":null,"parent":null,"cancel":false}',NULL,0,1,NULL,NULL,'key-b82158060809','f4a55ad337aa2e67ef5ce9450904018e1072de107936219b751e75e3f94bf09e',NULL,1798048261596);
INSERT INTO "events" VALUES(3,1,'EXECUTION_STARTED','{"workflow":"conformance","code_version":"0","queue":"queue-4491b7c0eb06","input":null,"parent":null,"cancel":false}',NULL,0,1,NULL,NULL,'key-d52bf0181cf8','1c61fe94da502e0d44a1737747fd03cbc5b76df578c2bbcc80865713d5cf24da',NULL,1798048261603);
INSERT INTO "events" VALUES(3,2,'loaded','{"loom.value":"8dd8c429f56aeaccae1c540f78a366e07f80c0a73bb128291b6bca3ba349abc9","bytes":7}',NULL,4294967297,0,NULL,NULL,'key-8d470245b6ee','da489f1c01c929c5afd51246da0827fdbdfb30e33873bb8d9f87175d1bff8ab5',NULL,1798048261652);
INSERT INTO "events" VALUES(3,3,'CHILD_STARTED','{"key":"done","child":{"namespace":"conformance","execution_id":"dump-014849de4d19~cxl45kbsfcny3s7xypmwvfkhflc","incarnation":"8402507605809900510"},"workflow":"conformance","attached":false}',NULL,4294967297,1,NULL,NULL,'key-56f79ba9a662','cba7cd83c235bc15a1addf6e9376977785b1a0224433e68ba8e4c75f28c69a53',NULL,1798048261663);
INSERT INTO "events" VALUES(3,4,'CHILD_STARTED','{"key":"open","child":{"namespace":"conformance","execution_id":"dump-014849de4d19~cml46ec4hdnbohna5bixixhbcmq","incarnation":"1132878686220240246"},"workflow":"conformance","attached":false}',NULL,4294967297,1,NULL,NULL,'key-3f2d199f5d2c','4ad86b8a61e8f281319672da7a8a128919478849f675d0372ac4c89b161407cb',NULL,1798048261669);
INSERT INTO "events" VALUES(3,5,'EXECUTION_SUSPENDED','{"waits":[{"id":"open","child":{"key":"open"}},{"id":"mail","message":{"name":"mail","key":"k"}}],"seen_cancel_seq":null}',NULL,4294967297,1,NULL,NULL,'key-7eb2ca564d3f','3771f2a31febe6cc98d7e2222265a1e3a2c4c331578c2134221b66c002630db9',NULL,1798048261691);
INSERT INTO "events" VALUES(4,1,'EXECUTION_STARTED','{"workflow":"conformance","code_version":"0","queue":"queue-4491b7c0eb06","input":null,"parent":{"namespace":"conformance","execution_id":"dump-014849de4d19","incarnation":"75648664327462644","key":"done"},"cancel":false}',NULL,0,1,NULL,NULL,NULL,NULL,NULL,1798048261663);
INSERT INTO "events" VALUES(4,2,'EXECUTION_COMPLETED','{"paid":3}',NULL,4294967297,1,NULL,NULL,'key-cbcd5ff8221c','9f0b8a20a9465d6eda2d8f5bae3b16c8260f672de8ade98d8671ff455b5f5867',NULL,1798048261683);
INSERT INTO "events" VALUES(5,1,'EXECUTION_STARTED','{"workflow":"conformance","code_version":"0","queue":"queue-4491b7c0eb06","input":null,"parent":{"namespace":"conformance","execution_id":"dump-014849de4d19","incarnation":"75648664327462644","key":"open"},"cancel":false}',NULL,0,1,NULL,NULL,NULL,NULL,NULL,1798048261669);
INSERT INTO "events" VALUES(6,1,'EXECUTION_STARTED','{"workflow":"conformance","code_version":"0","queue":"queue-4491b7c0eb06","input":null,"parent":null,"cancel":false}',NULL,0,1,NULL,NULL,'key-ff8c43360061','f7b36dc35c1d404d948eaeca2b9d326b73fff48b334d3ba77334e7d7d7d2d78a',NULL,1798048261697);
INSERT INTO "events" VALUES(6,2,'EXECUTION_SUSPENDED','{"waits":[{"id":"mail","message":{"name":"mail","key":null}}],"seen_cancel_seq":null}',NULL,4294967297,1,NULL,NULL,'key-314b9e9dba1b','786b461cf6c5dfcf2f082360aca22caa3224ac67ba829cb9b452d47d283fd794',NULL,1798048261703);
INSERT INTO "events" VALUES(6,3,'MESSAGE_CONSUMED','{"message_id":"message-8736337a6c39","name":"mail","key":null,"payload":{"text":"é\\u0000"},"wait":"mail"}',NULL,4294967298,1,NULL,NULL,NULL,NULL,NULL,1798048261706);
INSERT INTO "events" VALUES(6,4,'EXECUTION_RESUMED','{"wait":"mail","keys":null,"by":"send"}',NULL,4294967298,1,NULL,2,NULL,NULL,NULL,1798048261706);
INSERT INTO "events" VALUES(7,1,'EXECUTION_STARTED','{"workflow":"conformance","code_version":"0","queue":"queue-4491b7c0eb06","input":null,"parent":null,"cancel":false}',NULL,0,1,NULL,NULL,'key-25f39d0d182d','36a39e8fbfae40cf28194af2a2997f8be69f586176685bf3e4f5b2cfacb732e6',NULL,1798048261710);
INSERT INTO "events" VALUES(7,2,'EXECUTION_SUSPENDED','{"waits":[{"id":"timer","timer":{"wake_at":1798051861717,"delay_ms":null}}],"seen_cancel_seq":null}',NULL,4294967297,1,NULL,NULL,'key-2fbeef3fd668','357aa345e1526d5f3285dbb6e0b0262dc9af9653e87c9b3f0fb43b340c59a909',NULL,1798048261717);
INSERT INTO "events" VALUES(7,3,'EXECUTION_CANCEL_REQUESTED','{"by":"request","reason":null}',NULL,4294967297,1,NULL,NULL,NULL,NULL,NULL,1798048261721);
INSERT INTO "events" VALUES(7,4,'EXECUTION_RESUMED','{"wait":null,"keys":null,"by":"cancel"}',NULL,4294967298,1,NULL,2,NULL,NULL,NULL,1798048261721);
INSERT INTO "events" VALUES(8,1,'EXECUTION_STARTED','{"workflow":"conformance","code_version":"0","queue":"queue-4491b7c0eb06","input":null,"parent":null,"cancel":false}',NULL,0,1,NULL,NULL,'key-672bb93cf3b5','a7cc787118fdf38786af7cccabcdcff31add1560866a171f2b67b7c6bbb74c4d',NULL,1798048261724);
INSERT INTO "events" VALUES(8,2,'EXECUTION_COMPLETED','null',NULL,4294967297,1,NULL,NULL,'key-9d5ba95d7245','2c4c8ed54ddfbb9c4bb909a458ae748a6e62f9df6edb6a03ad7c62fcca746a8f',NULL,1798048261731);
INSERT INTO "events" VALUES(9,1,'EXECUTION_STARTED','{"workflow":"conformance","code_version":"0","queue":"queue-4491b7c0eb06","input":null,"parent":null,"cancel":false}',NULL,0,1,NULL,NULL,'key-70ea3b114b87','a18ddb6c815d7febe20dfe20123621288b60c80fe8a2cdaad59f683b9f687e3f',NULL,1798048261734);
INSERT INTO "events" VALUES(9,2,'EXECUTION_FAILED','null',NULL,4294967297,1,NULL,NULL,'key-a6d4c20f8b59','30cb4e09d8540857a6f43cc75394a4ccd40f3f9701e12d225b7a369ae48061ff',NULL,1798048261744);
INSERT INTO "events" VALUES(10,1,'EXECUTION_STARTED','{"workflow":"conformance","code_version":"0","queue":"queue-4491b7c0eb06","input":null,"parent":null,"cancel":false}',NULL,0,1,NULL,NULL,'key-252e3f0b302b','6cd7ffd48e52f9709644bb4bb289221d7b13940c302389ec9a35a4f018b1eba6',NULL,1798048261746);
INSERT INTO "events" VALUES(10,2,'EXECUTION_CANCEL_REQUESTED','{"by":"request","reason":null}',NULL,4294967297,1,NULL,NULL,NULL,NULL,NULL,1798048261752);
INSERT INTO "events" VALUES(10,3,'EXECUTION_CANCELLED','{"by":"request","reason":null,"detail":null}',NULL,4294967297,1,NULL,NULL,'key-af137a982a4e','4affc7019e08279488289d61e27f47513d77bc1acb7667e94961b5ca193ed928',NULL,1798048261754);
INSERT INTO "events" VALUES(11,1,'EXECUTION_STARTED','{"workflow":"conformance","code_version":"0","queue":"queue-4491b7c0eb06","input":null,"parent":null,"cancel":false}',NULL,0,1,NULL,NULL,'key-fbfa2e233485','9ffad783506045df40a128d4656830b6773218b8ab51374cb00e6ce04872a3a4',NULL,1798048261757);
INSERT INTO "events" VALUES(11,2,'EXECUTION_COMPLETED','null',NULL,4294967297,1,NULL,NULL,'key-20089a9c39d0','862efed13024930e130d1ba5e5c3d83a454463c0ba8bb73365eef1dfe4dda658',NULL,1798048261765);
INSERT INTO "events" VALUES(13,1,'EXECUTION_STARTED','{"workflow":"conformance","code_version":"0","queue":"queue-4491b7c0eb06","input":null,"parent":null,"cancel":false}',NULL,0,1,NULL,NULL,'key-736daf598e8c','953633ff06bd292a3b64c7aab6a518134b91195672c50b54cf8ec26ba284ce89',NULL,1798048261780);
INSERT INTO "events" VALUES(13,2,'CHILD_STARTED','{"key":"kept","child":{"namespace":"conformance","execution_id":"dump-1837811a9e34~csejmvkz6myog77r2xwzgsqpzob","incarnation":"946383711054623916"},"workflow":"conformance","attached":false}',NULL,4294967297,1,NULL,NULL,'key-e4bbc80c0325','5e7d6d54fa05b8dd706eab4a75f63cca4968c79b2a0137c5a5932c6ec40ddb45',NULL,1798048261786);
INSERT INTO "events" VALUES(13,3,'EXECUTION_CONTINUED','{"next":{"namespace":"conformance","execution_id":"dump-1837811a9e34","incarnation":"3948817274732814485"}}',NULL,4294967297,1,NULL,NULL,'key-1c834aea3b33','1f3339e172a3d2a4c102c8cee5c2f88b79ce3415434a064fc0ded8b410809851',NULL,1798048261792);
INSERT INTO "events" VALUES(14,1,'EXECUTION_STARTED','{"workflow":"conformance","code_version":"0","queue":"queue-4491b7c0eb06","input":null,"parent":{"namespace":"conformance","execution_id":"dump-1837811a9e34","incarnation":"4203282938405871723","key":"kept"},"cancel":false}',NULL,0,1,NULL,NULL,NULL,NULL,NULL,1798048261786);
INSERT INTO "events" VALUES(15,1,'EXECUTION_STARTED','{"workflow":"conformance","code_version":"0","queue":"queue-4491b7c0eb06","input":null,"parent":null,"cancel":false}',NULL,4294967297,1,NULL,NULL,NULL,NULL,NULL,1798048261792);
INSERT INTO "events" VALUES(16,1,'EXECUTION_STARTED','{"workflow":"conformance","code_version":"0","queue":"queue-4491b7c0eb06","input":null,"parent":null,"cancel":false}',NULL,0,1,NULL,NULL,'key-ec519e9f8ed5','3d9ce6911a38419b2004cfcc652e52c5c7d1152e96687cb129c3fff4ddb96354',NULL,1798048261797);
CREATE TABLE grants (
    head  INTEGER NOT NULL,
    token INTEGER NOT NULL,
    rule  TEXT    NOT NULL,
    owner TEXT,
    at    INTEGER NOT NULL,
    PRIMARY KEY (head, token)
) STRICT, WITHOUT ROWID;
INSERT INTO "grants" VALUES(3,4294967297,'claim','owner-e646d0170c4b',1798048261617);
INSERT INTO "grants" VALUES(4,4294967297,'claim','owner-d76d97cb23b4',1798048261675);
INSERT INTO "grants" VALUES(6,4294967297,'claim','owner-85347fc5f31c',1798048261701);
INSERT INTO "grants" VALUES(7,4294967297,'claim','owner-3bb85583230c',1798048261714);
INSERT INTO "grants" VALUES(8,4294967297,'claim','owner-9f93de3a6829',1798048261728);
INSERT INTO "grants" VALUES(9,4294967297,'claim','owner-6feac8b60fe7',1798048261741);
INSERT INTO "grants" VALUES(10,4294967297,'claim','owner-6aa83181f285',1798048261749);
INSERT INTO "grants" VALUES(11,4294967297,'claim','owner-9fda384cd800',1798048261761);
INSERT INTO "grants" VALUES(13,4294967297,'claim','owner-e193cde15410',1798048261783);
INSERT INTO "grants" VALUES(16,4294967297,'claim','owner-a161a36384aa',1798048261801);
INSERT INTO "grants" VALUES(16,4294967298,'claim','owner-0098109e6ab0',1798048261807);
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
INSERT INTO "heads" VALUES(1,'conformance','dump-315a50534783',514687988851058696,514687988851058696,1,0,0,NULL,NULL,NULL,'pending',1,NULL,NULL,NULL,NULL,0,'conformance','0','queue-4491b7c0eb06',NULL,NULL,NULL,NULL,NULL,514687988851058696,NULL,NULL,NULL,0,NULL,116,1798048261579,1798048261579,NULL,NULL,NULL,NULL,3,NULL,0,NULL,NULL,NULL,NULL);
INSERT INTO "heads" VALUES(2,'conformance','dump-75d6e3a63cc4',9101269890659884130,9101269890659884130,1,1,0,NULL,NULL,NULL,'pending',1,NULL,NULL,NULL,NULL,0,'conformance','0',NULL,NULL,1798051861596,NULL,NULL,NULL,9101269890659884130,NULL,NULL,NULL,0,NULL,100,1798048261596,1798048261596,NULL,NULL,NULL,NULL,3,NULL,0,NULL,NULL,NULL,NULL);
INSERT INTO "heads" VALUES(3,'conformance','dump-014849de4d19',75648664327462644,75648664327462644,1,0,4294967297,'abf64abb053a5c3dbdd53cc8a09ac7dddee8fa384ccda4a0c69d6a9d9513d052',NULL,1798048321617,'parked',5,NULL,5,'[{"id":"open","child":{"key":"open"}},{"id":"mail","message":{"name":"mail","key":"k"}}]',NULL,0,'conformance','0','queue-4491b7c0eb06',NULL,NULL,NULL,NULL,NULL,75648664327462644,NULL,NULL,NULL,0,NULL,710,1798048261603,1798048261691,NULL,NULL,NULL,NULL,3,NULL,0,NULL,NULL,60000,NULL);
INSERT INTO "heads" VALUES(4,'conformance','dump-014849de4d19~cxl45kbsfcny3s7xypmwvfkhflc',8402507605809900510,8402507605809900510,1,0,4294967297,NULL,NULL,NULL,'completed',2,NULL,NULL,NULL,NULL,0,'conformance','0','queue-4491b7c0eb06',NULL,NULL,3,75648664327462644,'done',75648664327462644,NULL,NULL,NULL,0,NULL,231,1798048261663,1798048261683,1798048261683,'completed','fa6e5718bd5d9417beaa3c279f83459c1c26d04df67ecbcdd5a0083389af72ab',NULL,3,NULL,0,NULL,NULL,60000,NULL);
INSERT INTO "heads" VALUES(5,'conformance','dump-014849de4d19~cml46ec4hdnbohna5bixixhbcmq',1132878686220240246,1132878686220240246,1,0,0,NULL,NULL,NULL,'pending',1,NULL,NULL,NULL,NULL,0,'conformance','0','queue-4491b7c0eb06',NULL,NULL,3,75648664327462644,'open',75648664327462644,NULL,NULL,NULL,0,NULL,221,1798048261669,1798048261669,NULL,NULL,NULL,NULL,3,NULL,0,NULL,NULL,NULL,NULL);
INSERT INTO "heads" VALUES(6,'conformance','dump-db4a1194c80d',8719046797182273363,8719046797182273363,1,0,4294967298,NULL,NULL,NULL,'running',4,NULL,NULL,NULL,NULL,0,'conformance','0','queue-4491b7c0eb06',NULL,NULL,NULL,NULL,NULL,8719046797182273363,NULL,NULL,NULL,0,NULL,347,1798048261697,1798048261706,NULL,NULL,NULL,NULL,3,NULL,0,NULL,NULL,60000,NULL);
INSERT INTO "heads" VALUES(7,'conformance','dump-69e65230f81d',8370606952106044820,8370606952106044820,1,0,4294967298,NULL,NULL,NULL,'running',4,NULL,NULL,NULL,NULL,0,'conformance','0','queue-4491b7c0eb06',NULL,NULL,NULL,NULL,NULL,8370606952106044820,1798048261721,3,1798048861721,0,NULL,284,1798048261710,1798048261721,NULL,NULL,NULL,NULL,3,NULL,0,NULL,NULL,60000,NULL);
INSERT INTO "heads" VALUES(8,'conformance','dump-203c7c81b42a',4995044551611329906,4995044551611329906,1,0,4294967297,NULL,NULL,NULL,'completed',2,NULL,NULL,NULL,NULL,0,'conformance','0','queue-4491b7c0eb06',NULL,NULL,NULL,NULL,NULL,4995044551611329906,NULL,NULL,NULL,0,NULL,120,1798048261724,1798048261731,1798048261731,'completed','74234e98afe7498fb5daf1f36ac2d78acc339464f950703b8c019892f982b90b',NULL,3,NULL,0,NULL,NULL,60000,NULL);
INSERT INTO "heads" VALUES(9,'conformance','dump-4409fc7685df',9073542874071587309,9073542874071587309,1,0,4294967297,NULL,NULL,NULL,'failed',2,NULL,NULL,NULL,NULL,0,'conformance','0','queue-4491b7c0eb06',NULL,NULL,NULL,NULL,NULL,9073542874071587309,NULL,NULL,NULL,0,NULL,120,1798048261734,1798048261744,1798048261744,'failed','74234e98afe7498fb5daf1f36ac2d78acc339464f950703b8c019892f982b90b',NULL,3,NULL,0,NULL,NULL,60000,NULL);
INSERT INTO "heads" VALUES(10,'conformance','dump-e65cdc9733db',6845060545415066430,6845060545415066430,1,0,4294967297,NULL,NULL,NULL,'cancelled',3,NULL,NULL,NULL,NULL,0,'conformance','0','queue-4491b7c0eb06',NULL,NULL,NULL,NULL,NULL,6845060545415066430,1798048261752,2,NULL,0,NULL,190,1798048261746,1798048261754,1798048261754,'cancelled','a723364d1fcd892c771c8d912aed4007e60b5995ed3239220993916027c3b112',NULL,3,NULL,0,NULL,NULL,60000,NULL);
INSERT INTO "heads" VALUES(11,'conformance','dump-7bd029ca5e11',7311982536932663765,7311982536932663765,1,0,4294967297,NULL,NULL,NULL,'completed',2,NULL,NULL,NULL,NULL,0,'conformance','0','queue-4491b7c0eb06',NULL,NULL,NULL,NULL,NULL,7311982536932663765,NULL,NULL,NULL,0,NULL,120,1798048261757,1798048261765,1798048261765,'completed','74234e98afe7498fb5daf1f36ac2d78acc339464f950703b8c019892f982b90b',NULL,3,NULL,0,NULL,NULL,60000,NULL);
INSERT INTO "heads" VALUES(12,'conformance','dump-57547870c354',5993221964269224779,5993221964269224779,1,0,4294967297,NULL,NULL,NULL,'deleted',2,NULL,NULL,NULL,NULL,0,'conformance','0','queue-4491b7c0eb06',NULL,NULL,NULL,NULL,NULL,5993221964269224779,NULL,NULL,NULL,0,NULL,0,1798048261769,1798048261777,1798048261775,'completed','74234e98afe7498fb5daf1f36ac2d78acc339464f950703b8c019892f982b90b',NULL,3,NULL,0,NULL,NULL,60000,NULL);
INSERT INTO "heads" VALUES(13,'conformance','dump-1837811a9e34~4203282938405871723',4203282938405871723,4203282938405871723,1,0,4294967297,NULL,NULL,NULL,'continued',3,NULL,NULL,NULL,NULL,0,'conformance','0','queue-4491b7c0eb06',NULL,NULL,NULL,NULL,NULL,4203282938405871723,NULL,NULL,NULL,0,NULL,413,1798048261780,1798048261792,1798048261792,'continued','a5d34c0490eec024085310c3731413faf7dccd5518a5660d9f4f20ae2c5e3546',NULL,3,NULL,0,NULL,NULL,60000,NULL);
INSERT INTO "heads" VALUES(14,'conformance','dump-1837811a9e34~csejmvkz6myog77r2xwzgsqpzob',946383711054623916,946383711054623916,1,0,0,NULL,NULL,NULL,'pending',1,NULL,NULL,NULL,NULL,0,'conformance','0','queue-4491b7c0eb06',NULL,NULL,13,4203282938405871723,'kept',4203282938405871723,NULL,NULL,NULL,0,NULL,223,1798048261786,1798048261786,NULL,NULL,NULL,NULL,3,NULL,0,NULL,NULL,NULL,NULL);
INSERT INTO "heads" VALUES(15,'conformance','dump-1837811a9e34',3948817274732814485,4203282938405871723,2,0,4294967297,NULL,NULL,NULL,'pending',1,NULL,NULL,NULL,NULL,0,'conformance','0','queue-4491b7c0eb06',NULL,NULL,NULL,NULL,NULL,4203282938405871723,NULL,NULL,NULL,0,NULL,116,1798048261792,1798048261792,NULL,NULL,NULL,NULL,3,NULL,0,NULL,NULL,60000,NULL);
INSERT INTO "heads" VALUES(16,'conformance','dump-c73d1bb87551',3554499143904267879,3554499143904267879,1,0,4294967298,'d4915a98567cc19de8eb8da19ee9bb33a26378b26bef16e45faa8d95b9527474','owner-0098109e6ab0',1798048321807,'running',1,NULL,NULL,NULL,NULL,0,'conformance','0','queue-4491b7c0eb06',NULL,NULL,NULL,NULL,NULL,3554499143904267879,NULL,NULL,NULL,1,NULL,116,1798048261797,1798048261801,NULL,NULL,NULL,NULL,3,NULL,0,NULL,NULL,60000,NULL);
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
INSERT INTO "inbox" VALUES(3,'message-0f1804ab5f96',1,'mail','other','{"x":1}',NULL,1798048261695,0,NULL,NULL);
INSERT INTO "inbox" VALUES(6,'message-8736337a6c39',1,'mail',NULL,'{"text":"é\\u0000"}',NULL,1798048261706,1,3,1798048261706);
INSERT INTO "inbox" VALUES(15,'message-aab83d9e8a68',1,'mail',NULL,'null',NULL,1798048261790,0,NULL,NULL);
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
INSERT INTO "leader_leases" VALUES('dumped','somebody',1,1798048262817,NULL,1000);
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
INSERT INTO "nodes" VALUES('timers.old','timers','0.1.0','["redrives"]',1798048261819);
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
INSERT INTO "outbox" VALUES(1,1,'loom.notify-resume.v1','conformance/dump-315a50534783','{"namespace":"conformance","execution":"dump-315a50534783","incarnation":"514687988851058696","queue":"queue-4491b7c0eb06","workflow":"conformance","reason":"started","sequence":1}',NULL,1798048261579,0,NULL);
INSERT INTO "outbox" VALUES(2,3,'loom.notify-resume.v1','conformance/dump-014849de4d19','{"namespace":"conformance","execution":"dump-014849de4d19","incarnation":"75648664327462644","queue":"queue-4491b7c0eb06","workflow":"conformance","reason":"started","sequence":1}',NULL,1798048261603,0,NULL);
INSERT INTO "outbox" VALUES(3,4,'loom.notify-resume.v1','conformance/dump-014849de4d19~cxl45kbsfcny3s7xypmwvfkhflc','{"namespace":"conformance","execution":"dump-014849de4d19~cxl45kbsfcny3s7xypmwvfkhflc","incarnation":"8402507605809900510","queue":"queue-4491b7c0eb06","workflow":"conformance","reason":"started","sequence":1}',NULL,1798048261663,0,NULL);
INSERT INTO "outbox" VALUES(4,5,'loom.notify-resume.v1','conformance/dump-014849de4d19~cml46ec4hdnbohna5bixixhbcmq','{"namespace":"conformance","execution":"dump-014849de4d19~cml46ec4hdnbohna5bixixhbcmq","incarnation":"1132878686220240246","queue":"queue-4491b7c0eb06","workflow":"conformance","reason":"started","sequence":1}',NULL,1798048261669,0,NULL);
INSERT INTO "outbox" VALUES(5,4,'loom.child-done.v1','conformance/dump-014849de4d19','{"namespace":"conformance","parent":"dump-014849de4d19","parent_incarnation":"75648664327462644","child_key":"done","child":"dump-014849de4d19~cxl45kbsfcny3s7xypmwvfkhflc","child_incarnation":"8402507605809900510","status":"completed","sequence":2}',NULL,1798048261683,0,NULL);
INSERT INTO "outbox" VALUES(6,3,'loom.execution-parked.v1','conformance/dump-014849de4d19','{"namespace":"conformance","execution":"dump-014849de4d19","incarnation":"75648664327462644","park_seq":5,"wait_kinds":["child","message"]}',NULL,1798048261691,0,NULL);
INSERT INTO "outbox" VALUES(7,6,'loom.notify-resume.v1','conformance/dump-db4a1194c80d','{"namespace":"conformance","execution":"dump-db4a1194c80d","incarnation":"8719046797182273363","queue":"queue-4491b7c0eb06","workflow":"conformance","reason":"started","sequence":1}',NULL,1798048261697,0,NULL);
INSERT INTO "outbox" VALUES(8,6,'loom.execution-parked.v1','conformance/dump-db4a1194c80d','{"namespace":"conformance","execution":"dump-db4a1194c80d","incarnation":"8719046797182273363","park_seq":2,"wait_kinds":["message"]}',NULL,1798048261703,0,NULL);
INSERT INTO "outbox" VALUES(9,6,'loom.notify-resume.v1','conformance/dump-db4a1194c80d','{"namespace":"conformance","execution":"dump-db4a1194c80d","incarnation":"8719046797182273363","queue":"queue-4491b7c0eb06","workflow":"conformance","reason":"send","sequence":4}',NULL,1798048261706,0,NULL);
INSERT INTO "outbox" VALUES(10,7,'loom.notify-resume.v1','conformance/dump-69e65230f81d','{"namespace":"conformance","execution":"dump-69e65230f81d","incarnation":"8370606952106044820","queue":"queue-4491b7c0eb06","workflow":"conformance","reason":"started","sequence":1}',NULL,1798048261710,0,NULL);
INSERT INTO "outbox" VALUES(11,7,'loom.execution-parked.v1','conformance/dump-69e65230f81d','{"namespace":"conformance","execution":"dump-69e65230f81d","incarnation":"8370606952106044820","park_seq":2,"wait_kinds":["timer"]}',NULL,1798048261717,0,NULL);
INSERT INTO "outbox" VALUES(12,7,'loom.execution-parked.v1','conformance/dump-69e65230f81d','{"namespace":"conformance","execution":"dump-69e65230f81d","incarnation":"8370606952106044820","park_seq":2,"wait_kinds":[]}',NULL,1798048261721,0,NULL);
INSERT INTO "outbox" VALUES(13,7,'loom.notify-resume.v1','conformance/dump-69e65230f81d','{"namespace":"conformance","execution":"dump-69e65230f81d","incarnation":"8370606952106044820","queue":"queue-4491b7c0eb06","workflow":"conformance","reason":"cancel","sequence":4}',NULL,1798048261721,0,NULL);
INSERT INTO "outbox" VALUES(14,8,'loom.notify-resume.v1','conformance/dump-203c7c81b42a','{"namespace":"conformance","execution":"dump-203c7c81b42a","incarnation":"4995044551611329906","queue":"queue-4491b7c0eb06","workflow":"conformance","reason":"started","sequence":1}',NULL,1798048261724,0,NULL);
INSERT INTO "outbox" VALUES(15,9,'loom.notify-resume.v1','conformance/dump-4409fc7685df','{"namespace":"conformance","execution":"dump-4409fc7685df","incarnation":"9073542874071587309","queue":"queue-4491b7c0eb06","workflow":"conformance","reason":"started","sequence":1}',NULL,1798048261734,0,NULL);
INSERT INTO "outbox" VALUES(16,10,'loom.notify-resume.v1','conformance/dump-e65cdc9733db','{"namespace":"conformance","execution":"dump-e65cdc9733db","incarnation":"6845060545415066430","queue":"queue-4491b7c0eb06","workflow":"conformance","reason":"started","sequence":1}',NULL,1798048261746,0,NULL);
INSERT INTO "outbox" VALUES(17,10,'loom.notify-resume.v1','conformance/dump-e65cdc9733db','{"namespace":"conformance","execution":"dump-e65cdc9733db","incarnation":"6845060545415066430","queue":null,"workflow":"conformance","reason":"cancel","sequence":2}',NULL,1798048261752,0,NULL);
INSERT INTO "outbox" VALUES(18,11,'loom.notify-resume.v1','conformance/dump-7bd029ca5e11','{"namespace":"conformance","execution":"dump-7bd029ca5e11","incarnation":"7311982536932663765","queue":"queue-4491b7c0eb06","workflow":"conformance","reason":"started","sequence":1}',NULL,1798048261757,0,NULL);
INSERT INTO "outbox" VALUES(19,12,'loom.notify-resume.v1','conformance/dump-57547870c354','{"namespace":"conformance","execution":"dump-57547870c354","incarnation":"5993221964269224779","queue":"queue-4491b7c0eb06","workflow":"conformance","reason":"started","sequence":1}',NULL,1798048261769,0,NULL);
INSERT INTO "outbox" VALUES(20,13,'loom.notify-resume.v1','conformance/dump-1837811a9e34','{"namespace":"conformance","execution":"dump-1837811a9e34","incarnation":"4203282938405871723","queue":"queue-4491b7c0eb06","workflow":"conformance","reason":"started","sequence":1}',NULL,1798048261780,0,NULL);
INSERT INTO "outbox" VALUES(21,14,'loom.notify-resume.v1','conformance/dump-1837811a9e34~csejmvkz6myog77r2xwzgsqpzob','{"namespace":"conformance","execution":"dump-1837811a9e34~csejmvkz6myog77r2xwzgsqpzob","incarnation":"946383711054623916","queue":"queue-4491b7c0eb06","workflow":"conformance","reason":"started","sequence":1}',NULL,1798048261786,0,NULL);
INSERT INTO "outbox" VALUES(22,13,'loom.notify-resume.v1','conformance/dump-1837811a9e34','{"namespace":"conformance","execution":"dump-1837811a9e34","incarnation":"4203282938405871723","queue":null,"workflow":"conformance","reason":"send","sequence":2}',NULL,1798048261790,0,NULL);
INSERT INTO "outbox" VALUES(23,15,'loom.notify-resume.v1','conformance/dump-1837811a9e34','{"namespace":"conformance","execution":"dump-1837811a9e34","incarnation":"3948817274732814485","queue":"queue-4491b7c0eb06","workflow":"conformance","reason":"continued","sequence":1}',NULL,1798048261792,0,NULL);
INSERT INTO "outbox" VALUES(24,16,'loom.notify-resume.v1','conformance/dump-c73d1bb87551','{"namespace":"conformance","execution":"dump-c73d1bb87551","incarnation":"3554499143904267879","queue":"queue-4491b7c0eb06","workflow":"conformance","reason":"started","sequence":1}',NULL,1798048261797,0,NULL);
INSERT INTO "outbox" VALUES(25,16,'loom.notify-resume.v1','conformance/dump-c73d1bb87551','{"namespace":"conformance","execution":"dump-c73d1bb87551","incarnation":"3554499143904267879","queue":"queue-4491b7c0eb06","workflow":"conformance","reason":"released","sequence":1}',NULL,1798048261803,0,NULL);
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
INSERT INTO "polls" VALUES('dumped','q','conformance@0','worker',1798048261814,NULL,NULL);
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
INSERT INTO "refusals" VALUES(16,4294967297,'events','stale',4294967298,1,1798048261810,1798048261810);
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
PRAGMA user_version = 3;
