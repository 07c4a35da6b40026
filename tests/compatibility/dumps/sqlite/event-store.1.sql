BEGIN TRANSACTION;
CREATE TABLE blobs (
    head  INTEGER NOT NULL,
    ref   TEXT    NOT NULL,
    bytes BLOB    NOT NULL,
    PRIMARY KEY (head, ref)
) STRICT;
CREATE TABLE clock (only INTEGER PRIMARY KEY CHECK (only = 1), seen_at INTEGER NOT NULL);
INSERT INTO "clock" VALUES(1,1798040871456);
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
INSERT INTO "edges" VALUES(1,3,7137811237955960102,'done','conformance','dump-017948e640cb~cyxvxdngnftvhxhvnfwxpyrzuqi',1631358223287684279,'completed','{"paid":3}','cancel','chain',0,NULL,'conformance@0','74234e98afe7498fb5daf1f36ac2d78acc339464f950703b8c019892f982b90b',0,0);
INSERT INTO "edges" VALUES(2,3,7137811237955960102,'open','conformance','dump-017948e640cb~c7ph4c75aocem2veogu7v33py3t',8692133494062233804,'open',NULL,'cancel','chain',0,NULL,'conformance@0','74234e98afe7498fb5daf1f36ac2d78acc339464f950703b8c019892f982b90b',0,0);
INSERT INTO "edges" VALUES(3,15,6686254720861295538,'kept','conformance','dump-06579fe0045a~cirmeyxdi3cgzfrsjlxegpxhcql',794115223005125293,'open',NULL,'cancel','chain',0,NULL,'conformance@0','74234e98afe7498fb5daf1f36ac2d78acc339464f950703b8c019892f982b90b',0,0);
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
INSERT INTO "events" VALUES(1,1,'EXECUTION_STARTED','{"workflow":"conformance","code_version":"0","queue":"queue-7c56f23ee14e","input":null,"parent":null,"cancel":false}',NULL,0,1,NULL,NULL,'key-e0c17e52ba29','4cb0d8c369c1b6317307ab6f29e1708eba435400ab8a1d6e20cc69c12280abdb',NULL,1798040871342);
INSERT INTO "events" VALUES(2,1,'EXECUTION_STARTED','{"workflow":"conformance","code_version":"0","queue":null,"input":null,"parent":null,"cancel":false}',NULL,0,1,NULL,NULL,'key-a4df5da6bd81','c7945a228725f9c45f9529f8c5665cb1a7dfe82cc28c478ebe66694d2ff4cb58',NULL,1798040871346);
INSERT INTO "events" VALUES(3,1,'EXECUTION_STARTED','{"workflow":"conformance","code_version":"0","queue":"queue-7c56f23ee14e","input":null,"parent":null,"cancel":false}',NULL,0,1,NULL,NULL,'key-7e5764af22bb','a986a0e404671e1f645df2f82a00dcf22d3196f6c2b980bc20a83dedbf89f427',NULL,1798040871348);
INSERT INTO "events" VALUES(3,2,'CHILD_STARTED','{"key":"done","child":{"namespace":"conformance","execution_id":"dump-017948e640cb~cyxvxdngnftvhxhvnfwxpyrzuqi","incarnation":"1631358223287684279"},"workflow":"conformance","attached":false}',NULL,4294967297,1,NULL,NULL,'key-1da241112e13','3eb20b4e74fe239c7d74ccd7ee35f29a2d5d94ef797b8b678439992f9e39786c',NULL,1798040871354);
INSERT INTO "events" VALUES(3,3,'CHILD_STARTED','{"key":"open","child":{"namespace":"conformance","execution_id":"dump-017948e640cb~c7ph4c75aocem2veogu7v33py3t","incarnation":"8692133494062233804"},"workflow":"conformance","attached":false}',NULL,4294967297,1,NULL,NULL,'key-02448eaada27','927bcd8bda5f04d3676fa79f02eeaaac47907adb6bcaf0ba1a4f2ba82673ab2e',NULL,1798040871358);
INSERT INTO "events" VALUES(3,4,'EXECUTION_SUSPENDED','{"waits":[{"id":"open","child":{"key":"open"}},{"id":"mail","message":{"name":"mail","key":"k"}}],"seen_cancel_seq":null}',NULL,4294967297,1,NULL,NULL,'key-4eb2a8cbf84e','39c506658abe8351b765d43c372996c50e03b19457c5f207f1583ed338341b91',NULL,1798040871368);
INSERT INTO "events" VALUES(4,1,'EXECUTION_STARTED','{"workflow":"conformance","code_version":"0","queue":"queue-7c56f23ee14e","input":null,"parent":{"namespace":"conformance","execution_id":"dump-017948e640cb","incarnation":"7137811237955960102","key":"done"},"cancel":false}',NULL,0,1,NULL,NULL,NULL,NULL,NULL,1798040871354);
INSERT INTO "events" VALUES(4,2,'EXECUTION_COMPLETED','{"paid":3}',NULL,4294967297,1,NULL,NULL,'key-b638b601f522','5d4ffe6e990174c273034e32e8eab1ffa1b1ab784b746d2980fa6e3b1924629d',NULL,1798040871365);
INSERT INTO "events" VALUES(5,1,'EXECUTION_STARTED','{"workflow":"conformance","code_version":"0","queue":"queue-7c56f23ee14e","input":null,"parent":{"namespace":"conformance","execution_id":"dump-017948e640cb","incarnation":"7137811237955960102","key":"open"},"cancel":false}',NULL,0,1,NULL,NULL,NULL,NULL,NULL,1798040871358);
INSERT INTO "events" VALUES(6,1,'EXECUTION_STARTED','{"workflow":"conformance","code_version":"0","queue":"queue-7c56f23ee14e","input":null,"parent":null,"cancel":false}',NULL,0,1,NULL,NULL,'key-adee78730a09','96e0466150cc1e575e1be169bac6b18fd12c05db8faeaee2a448d5df9c3d22a1',NULL,1798040871372);
INSERT INTO "events" VALUES(6,2,'EXECUTION_SUSPENDED','{"waits":[{"id":"mail","message":{"name":"mail","key":null}}],"seen_cancel_seq":null}',NULL,4294967297,1,NULL,NULL,'key-f1a6325b60f6','31f401c3e35e2de43f9c5c496241242eb891ec26e1017baeefe65cf9baeaa1bc',NULL,1798040871377);
INSERT INTO "events" VALUES(6,3,'MESSAGE_CONSUMED','{"message_id":"message-c79347b8cf58","name":"mail","key":null,"payload":{"text":"é\\u0000"},"wait":"mail"}',NULL,4294967298,1,NULL,NULL,NULL,NULL,NULL,1798040871379);
INSERT INTO "events" VALUES(6,4,'EXECUTION_RESUMED','{"wait":"mail","keys":null,"by":"send"}',NULL,4294967298,1,NULL,2,NULL,NULL,NULL,1798040871379);
INSERT INTO "events" VALUES(7,1,'EXECUTION_STARTED','{"workflow":"conformance","code_version":"0","queue":"queue-7c56f23ee14e","input":null,"parent":null,"cancel":false}',NULL,0,1,NULL,NULL,'key-a5f8a8c306b4','18b334025af4244b2d2a7fa03ce1c99bfb5d3024040bfe6be067248c114f240d',NULL,1798040871381);
INSERT INTO "events" VALUES(7,2,'EXECUTION_SUSPENDED','{"waits":[{"id":"timer","timer":{"wake_at":1798044471385,"delay_ms":null}}],"seen_cancel_seq":null}',NULL,4294967297,1,NULL,NULL,'key-606dab284246','e1833a8c64d618a06438614cdbacfaecac7f1d803059b6038a0f63435a1ab55b',NULL,1798040871385);
INSERT INTO "events" VALUES(7,3,'EXECUTION_CANCEL_REQUESTED','{"by":"request","reason":null}',NULL,4294967297,1,NULL,NULL,NULL,NULL,NULL,1798040871388);
INSERT INTO "events" VALUES(7,4,'EXECUTION_RESUMED','{"wait":null,"keys":null,"by":"cancel"}',NULL,4294967298,1,NULL,2,NULL,NULL,NULL,1798040871388);
INSERT INTO "events" VALUES(8,1,'EXECUTION_STARTED','{"workflow":"conformance","code_version":"0","queue":"queue-7c56f23ee14e","input":null,"parent":null,"cancel":false}',NULL,0,1,NULL,NULL,'key-be4b8f79c6dc','0e95f8cce054d30b63c65e60a84f36c600a4e65d248c5a0964bb712861e8d5a7',NULL,1798040871390);
INSERT INTO "events" VALUES(8,2,'EXECUTION_COMPLETED','null',NULL,4294967297,1,NULL,NULL,'key-52cd49ba2dd3','2da95c42d2097b1e6b6a86f93c2b1117b6473a967cf96ff5ccde8a9a23fccb61',NULL,1798040871395);
INSERT INTO "events" VALUES(9,1,'EXECUTION_STARTED','{"workflow":"conformance","code_version":"0","queue":"queue-7c56f23ee14e","input":null,"parent":null,"cancel":false}',NULL,0,1,NULL,NULL,'key-0a5e62f335ae','2081aa7b68d3f633969ac75a413a9aaa206ea065a05515f52beb7bee188a94be',NULL,1798040871397);
INSERT INTO "events" VALUES(9,2,'EXECUTION_FAILED','null',NULL,4294967297,1,NULL,NULL,'key-f71d3b660901','9625fa5c9f2aa3ddade5ed3abd5b78523896194fcacb22913d7645737f30d8a9',NULL,1798040871402);
INSERT INTO "events" VALUES(10,1,'EXECUTION_STARTED','{"workflow":"conformance","code_version":"0","queue":"queue-7c56f23ee14e","input":null,"parent":null,"cancel":false}',NULL,0,1,NULL,NULL,'key-aae450f968c6','56baee1c252815aa87a8e6dc685ee873e88b59e15836651b3f54c621968bacfa',NULL,1798040871404);
INSERT INTO "events" VALUES(10,2,'EXECUTION_CANCEL_REQUESTED','{"by":"request","reason":null}',NULL,4294967297,1,NULL,NULL,NULL,NULL,NULL,1798040871408);
INSERT INTO "events" VALUES(10,3,'EXECUTION_CANCELLED','{"by":"request","reason":null,"detail":null}',NULL,4294967297,1,NULL,NULL,'key-b15227d6710f','2d1a4601022f4cd00c5eb195b5d4b83ebcff29178cba7a23c1139b5f61e50192',NULL,1798040871410);
INSERT INTO "events" VALUES(11,1,'EXECUTION_STARTED','{"workflow":"conformance","code_version":"0","queue":"queue-7c56f23ee14e","input":null,"parent":null,"cancel":false}',NULL,0,1,NULL,NULL,'key-a5f404364732','2e9572a6ff321253d480d4eb4c444c8edd538bdbf30366ab544f906b7411d2b4',NULL,1798040871413);
INSERT INTO "events" VALUES(11,2,'EXECUTION_COMPLETED','null',NULL,4294967297,1,NULL,NULL,'key-f083f1fad0f4','c4ef652811ff46db6480aa084e9bc771cb3801db3d6ade8909a26e334a9ebcad',NULL,1798040871418);
INSERT INTO "events" VALUES(13,1,'EXECUTION_STARTED','{"workflow":"conformance","code_version":"0","queue":"queue-7c56f23ee14e","input":null,"parent":null,"cancel":false}',NULL,0,1,NULL,NULL,'key-24d7b9a69c89','53d7565eeaf2f85a2637c9d5755f058fc8fe27dc6c3d1272ddfdbb0b91707032',NULL,1798040871430);
INSERT INTO "events" VALUES(13,2,'CHILD_STARTED','{"key":"kept","child":{"namespace":"conformance","execution_id":"dump-06579fe0045a~cirmeyxdi3cgzfrsjlxegpxhcql","incarnation":"794115223005125293"},"workflow":"conformance","attached":false}',NULL,4294967297,1,NULL,NULL,'key-1e5edcd1ee0b','0d7298cbc4838d3f62945ed4eb8ce498b05f2be7b2d1710b15864468bc82a3bb',NULL,1798040871434);
INSERT INTO "events" VALUES(13,3,'EXECUTION_CONTINUED','{"next":{"namespace":"conformance","execution_id":"dump-06579fe0045a","incarnation":"6686254720861295538"}}',NULL,4294967297,1,NULL,NULL,'key-5f8b3c0cd7bb','b216a8e4fde7a1dbd6da90491b687ae32e3871d85369e821f4632922705f81eb',NULL,1798040871439);
INSERT INTO "events" VALUES(14,1,'EXECUTION_STARTED','{"workflow":"conformance","code_version":"0","queue":"queue-7c56f23ee14e","input":null,"parent":{"namespace":"conformance","execution_id":"dump-06579fe0045a","incarnation":"5035576154439955860","key":"kept"},"cancel":false}',NULL,0,1,NULL,NULL,NULL,NULL,NULL,1798040871434);
INSERT INTO "events" VALUES(15,1,'EXECUTION_STARTED','{"workflow":"conformance","code_version":"0","queue":"queue-7c56f23ee14e","input":null,"parent":null,"cancel":false}',NULL,4294967297,1,NULL,NULL,NULL,NULL,NULL,1798040871439);
INSERT INTO "events" VALUES(16,1,'EXECUTION_STARTED','{"workflow":"conformance","code_version":"0","queue":"queue-7c56f23ee14e","input":null,"parent":null,"cancel":false}',NULL,0,1,NULL,NULL,'key-00f10c1e02a6','49fa1741ab4a7699eae8f6ef6ce6bfb2026619384b97cb6159aae77c9210d555',NULL,1798040871442);
CREATE TABLE grants (
    head  INTEGER NOT NULL,
    token INTEGER NOT NULL,
    rule  TEXT    NOT NULL,
    owner TEXT,
    at    INTEGER NOT NULL,
    PRIMARY KEY (head, token)
) STRICT, WITHOUT ROWID;
INSERT INTO "grants" VALUES(3,4294967297,'claim','owner-6e3b6645f936',1798040871351);
INSERT INTO "grants" VALUES(4,4294967297,'claim','owner-9133754b067d',1798040871363);
INSERT INTO "grants" VALUES(6,4294967297,'claim','owner-418bef535c86',1798040871375);
INSERT INTO "grants" VALUES(7,4294967297,'claim','owner-bed1ec6c7b7e',1798040871384);
INSERT INTO "grants" VALUES(8,4294967297,'claim','owner-187b84aaf442',1798040871392);
INSERT INTO "grants" VALUES(9,4294967297,'claim','owner-0356f606bfc0',1798040871399);
INSERT INTO "grants" VALUES(10,4294967297,'claim','owner-a29f9798adb3',1798040871406);
INSERT INTO "grants" VALUES(11,4294967297,'claim','owner-7846f37b0c8c',1798040871415);
INSERT INTO "grants" VALUES(13,4294967297,'claim','owner-2f664f4e21fa',1798040871432);
INSERT INTO "grants" VALUES(16,4294967297,'claim','owner-679f24e9d867',1798040871445);
INSERT INTO "grants" VALUES(16,4294967298,'claim','owner-a12931ea791b',1798040871449);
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
INSERT INTO "heads" VALUES(1,'conformance','dump-f7986f123ec0',7315745599562495185,7315745599562495185,1,0,0,NULL,NULL,NULL,'pending',1,NULL,NULL,NULL,NULL,0,'conformance','0','queue-7c56f23ee14e',NULL,NULL,NULL,NULL,NULL,7315745599562495185,NULL,NULL,NULL,0,NULL,116,1798040871342,1798040871342,NULL,NULL,NULL,NULL,3,NULL,0,NULL,NULL,NULL,NULL);
INSERT INTO "heads" VALUES(2,'conformance','dump-e0cea2eebc7b',4405423566504000478,4405423566504000478,1,1,0,NULL,NULL,NULL,'pending',1,NULL,NULL,NULL,NULL,0,'conformance','0',NULL,NULL,1798044471346,NULL,NULL,NULL,4405423566504000478,NULL,NULL,NULL,0,NULL,100,1798040871346,1798040871346,NULL,NULL,NULL,NULL,3,NULL,0,NULL,NULL,NULL,NULL);
INSERT INTO "heads" VALUES(3,'conformance','dump-017948e640cb',7137811237955960102,7137811237955960102,1,0,4294967297,'62fb35e37d9558d8ce0ca9d59436b59d72e2ea163f0b479b8e4898ac481a3d5c',NULL,1798040931351,'parked',4,NULL,4,'[{"id":"open","child":{"key":"open"}},{"id":"mail","message":{"name":"mail","key":"k"}}]',NULL,0,'conformance','0','queue-7c56f23ee14e',NULL,NULL,NULL,NULL,NULL,7137811237955960102,NULL,NULL,NULL,0,NULL,619,1798040871348,1798040871368,NULL,NULL,NULL,NULL,3,NULL,0,NULL,NULL,60000,NULL);
INSERT INTO "heads" VALUES(4,'conformance','dump-017948e640cb~cyxvxdngnftvhxhvnfwxpyrzuqi',1631358223287684279,1631358223287684279,1,0,4294967297,NULL,NULL,NULL,'completed',2,NULL,NULL,NULL,NULL,0,'conformance','0','queue-7c56f23ee14e',NULL,NULL,3,7137811237955960102,'done',7137811237955960102,NULL,NULL,NULL,0,NULL,233,1798040871354,1798040871365,1798040871365,'completed','fa6e5718bd5d9417beaa3c279f83459c1c26d04df67ecbcdd5a0083389af72ab',NULL,3,NULL,0,NULL,NULL,60000,NULL);
INSERT INTO "heads" VALUES(5,'conformance','dump-017948e640cb~c7ph4c75aocem2veogu7v33py3t',8692133494062233804,8692133494062233804,1,0,0,NULL,NULL,NULL,'pending',1,NULL,NULL,NULL,NULL,0,'conformance','0','queue-7c56f23ee14e',NULL,NULL,3,7137811237955960102,'open',7137811237955960102,NULL,NULL,NULL,0,NULL,223,1798040871358,1798040871358,NULL,NULL,NULL,NULL,3,NULL,0,NULL,NULL,NULL,NULL);
INSERT INTO "heads" VALUES(6,'conformance','dump-d711a935307e',8020002631875123017,8020002631875123017,1,0,4294967298,NULL,NULL,NULL,'running',4,NULL,NULL,NULL,NULL,0,'conformance','0','queue-7c56f23ee14e',NULL,NULL,NULL,NULL,NULL,8020002631875123017,NULL,NULL,NULL,0,NULL,347,1798040871372,1798040871379,NULL,NULL,NULL,NULL,3,NULL,0,NULL,NULL,60000,NULL);
INSERT INTO "heads" VALUES(7,'conformance','dump-0440dedfa380',5756531042102183737,5756531042102183737,1,0,4294967298,NULL,NULL,NULL,'running',4,NULL,NULL,NULL,NULL,0,'conformance','0','queue-7c56f23ee14e',NULL,NULL,NULL,NULL,NULL,5756531042102183737,1798040871388,3,1798041471388,0,NULL,284,1798040871381,1798040871388,NULL,NULL,NULL,NULL,3,NULL,0,NULL,NULL,60000,NULL);
INSERT INTO "heads" VALUES(8,'conformance','dump-762d3a5a0dbc',4724054272525742645,4724054272525742645,1,0,4294967297,NULL,NULL,NULL,'completed',2,NULL,NULL,NULL,NULL,0,'conformance','0','queue-7c56f23ee14e',NULL,NULL,NULL,NULL,NULL,4724054272525742645,NULL,NULL,NULL,0,NULL,120,1798040871390,1798040871395,1798040871395,'completed','74234e98afe7498fb5daf1f36ac2d78acc339464f950703b8c019892f982b90b',NULL,3,NULL,0,NULL,NULL,60000,NULL);
INSERT INTO "heads" VALUES(9,'conformance','dump-f74a3408a5d7',6064183460520370129,6064183460520370129,1,0,4294967297,NULL,NULL,NULL,'failed',2,NULL,NULL,NULL,NULL,0,'conformance','0','queue-7c56f23ee14e',NULL,NULL,NULL,NULL,NULL,6064183460520370129,NULL,NULL,NULL,0,NULL,120,1798040871397,1798040871402,1798040871402,'failed','74234e98afe7498fb5daf1f36ac2d78acc339464f950703b8c019892f982b90b',NULL,3,NULL,0,NULL,NULL,60000,NULL);
INSERT INTO "heads" VALUES(10,'conformance','dump-65737b2ae45a',4975202819493789959,4975202819493789959,1,0,4294967297,NULL,NULL,NULL,'cancelled',3,NULL,NULL,NULL,NULL,0,'conformance','0','queue-7c56f23ee14e',NULL,NULL,NULL,NULL,NULL,4975202819493789959,1798040871408,2,NULL,0,NULL,190,1798040871404,1798040871410,1798040871410,'cancelled','a723364d1fcd892c771c8d912aed4007e60b5995ed3239220993916027c3b112',NULL,3,NULL,0,NULL,NULL,60000,NULL);
INSERT INTO "heads" VALUES(11,'conformance','dump-5f1897bf4329',943444598650458694,943444598650458694,1,0,4294967297,NULL,NULL,NULL,'completed',2,NULL,NULL,NULL,NULL,0,'conformance','0','queue-7c56f23ee14e',NULL,NULL,NULL,NULL,NULL,943444598650458694,NULL,NULL,NULL,0,NULL,120,1798040871413,1798040871418,1798040871418,'completed','74234e98afe7498fb5daf1f36ac2d78acc339464f950703b8c019892f982b90b',NULL,3,NULL,0,NULL,NULL,60000,NULL);
INSERT INTO "heads" VALUES(12,'conformance','dump-98db652ae3b6',4250088711944823103,4250088711944823103,1,0,4294967297,NULL,NULL,NULL,'deleted',2,NULL,NULL,NULL,NULL,0,'conformance','0','queue-7c56f23ee14e',NULL,NULL,NULL,NULL,NULL,4250088711944823103,NULL,NULL,NULL,0,NULL,0,1798040871421,1798040871428,1798040871426,'completed','74234e98afe7498fb5daf1f36ac2d78acc339464f950703b8c019892f982b90b',NULL,3,NULL,0,NULL,NULL,60000,NULL);
INSERT INTO "heads" VALUES(13,'conformance','dump-06579fe0045a~5035576154439955860',5035576154439955860,5035576154439955860,1,0,4294967297,NULL,NULL,NULL,'continued',3,NULL,NULL,NULL,NULL,0,'conformance','0','queue-7c56f23ee14e',NULL,NULL,NULL,NULL,NULL,5035576154439955860,NULL,NULL,NULL,0,NULL,413,1798040871430,1798040871439,1798040871439,'continued','41182ee239d86f5859822db9434b070b2086323e989cc568b16f21e5ca65ff3a',NULL,3,NULL,0,NULL,NULL,60000,NULL);
INSERT INTO "heads" VALUES(14,'conformance','dump-06579fe0045a~cirmeyxdi3cgzfrsjlxegpxhcql',794115223005125293,794115223005125293,1,0,0,NULL,NULL,NULL,'pending',1,NULL,NULL,NULL,NULL,0,'conformance','0','queue-7c56f23ee14e',NULL,NULL,13,5035576154439955860,'kept',5035576154439955860,NULL,NULL,NULL,0,NULL,223,1798040871434,1798040871434,NULL,NULL,NULL,NULL,3,NULL,0,NULL,NULL,NULL,NULL);
INSERT INTO "heads" VALUES(15,'conformance','dump-06579fe0045a',6686254720861295538,5035576154439955860,2,0,4294967297,NULL,NULL,NULL,'pending',1,NULL,NULL,NULL,NULL,0,'conformance','0','queue-7c56f23ee14e',NULL,NULL,NULL,NULL,NULL,5035576154439955860,NULL,NULL,NULL,0,NULL,116,1798040871439,1798040871439,NULL,NULL,NULL,NULL,3,NULL,0,NULL,NULL,60000,NULL);
INSERT INTO "heads" VALUES(16,'conformance','dump-01a337316e2d',1048443689215938650,1048443689215938650,1,0,4294967298,'d01299681157169d60d376a0306236fc75c1eb7ea2a8a34632a4d28e421a1d98','owner-a12931ea791b',1798040931449,'running',1,NULL,NULL,NULL,NULL,0,'conformance','0','queue-7c56f23ee14e',NULL,NULL,NULL,NULL,NULL,1048443689215938650,NULL,NULL,NULL,1,NULL,116,1798040871442,1798040871445,NULL,NULL,NULL,NULL,3,NULL,0,NULL,NULL,60000,NULL);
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
INSERT INTO "inbox" VALUES(3,'message-a08e56ead1c7',1,'mail','other','{"x":1}',NULL,1798040871371,0,NULL,NULL);
INSERT INTO "inbox" VALUES(6,'message-c79347b8cf58',1,'mail',NULL,'{"text":"é\\u0000"}',NULL,1798040871379,1,3,1798040871379);
INSERT INTO "inbox" VALUES(15,'message-c771f41ce66b',1,'mail',NULL,'null',NULL,1798040871437,0,NULL,NULL);
CREATE TABLE leader_leases (
    name     TEXT PRIMARY KEY,
    owner    TEXT,
    term     INTEGER NOT NULL,
    until    INTEGER,
    last_run INTEGER,
    ttl_ms   INTEGER
) STRICT, WITHOUT ROWID;
INSERT INTO "leader_leases" VALUES('dumped','somebody',1,1798040872455,NULL,1000);
CREATE TABLE metas (
    head    INTEGER PRIMARY KEY,
    bytes   BLOB    NOT NULL,
    version INTEGER NOT NULL,
    name    TEXT,
    tags    TEXT
) STRICT;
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
INSERT INTO "nodes" VALUES('timers.old','timers','0.1.0','["redrives"]',1798040871456);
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
INSERT INTO "outbox" VALUES(1,1,'loom.notify-resume.v1','conformance/dump-f7986f123ec0','{"namespace":"conformance","execution":"dump-f7986f123ec0","incarnation":"7315745599562495185","queue":"queue-7c56f23ee14e","workflow":"conformance","reason":"started","sequence":1}',NULL,1798040871342,0,NULL);
INSERT INTO "outbox" VALUES(2,3,'loom.notify-resume.v1','conformance/dump-017948e640cb','{"namespace":"conformance","execution":"dump-017948e640cb","incarnation":"7137811237955960102","queue":"queue-7c56f23ee14e","workflow":"conformance","reason":"started","sequence":1}',NULL,1798040871348,0,NULL);
INSERT INTO "outbox" VALUES(3,4,'loom.notify-resume.v1','conformance/dump-017948e640cb~cyxvxdngnftvhxhvnfwxpyrzuqi','{"namespace":"conformance","execution":"dump-017948e640cb~cyxvxdngnftvhxhvnfwxpyrzuqi","incarnation":"1631358223287684279","queue":"queue-7c56f23ee14e","workflow":"conformance","reason":"started","sequence":1}',NULL,1798040871354,0,NULL);
INSERT INTO "outbox" VALUES(4,5,'loom.notify-resume.v1','conformance/dump-017948e640cb~c7ph4c75aocem2veogu7v33py3t','{"namespace":"conformance","execution":"dump-017948e640cb~c7ph4c75aocem2veogu7v33py3t","incarnation":"8692133494062233804","queue":"queue-7c56f23ee14e","workflow":"conformance","reason":"started","sequence":1}',NULL,1798040871358,0,NULL);
INSERT INTO "outbox" VALUES(5,4,'loom.child-done.v1','conformance/dump-017948e640cb','{"namespace":"conformance","parent":"dump-017948e640cb","parent_incarnation":"7137811237955960102","child_key":"done","child":"dump-017948e640cb~cyxvxdngnftvhxhvnfwxpyrzuqi","child_incarnation":"1631358223287684279","status":"completed","sequence":2}',NULL,1798040871365,0,NULL);
INSERT INTO "outbox" VALUES(6,3,'loom.execution-parked.v1','conformance/dump-017948e640cb','{"namespace":"conformance","execution":"dump-017948e640cb","incarnation":"7137811237955960102","park_seq":4,"wait_kinds":["child","message"]}',NULL,1798040871368,0,NULL);
INSERT INTO "outbox" VALUES(7,6,'loom.notify-resume.v1','conformance/dump-d711a935307e','{"namespace":"conformance","execution":"dump-d711a935307e","incarnation":"8020002631875123017","queue":"queue-7c56f23ee14e","workflow":"conformance","reason":"started","sequence":1}',NULL,1798040871372,0,NULL);
INSERT INTO "outbox" VALUES(8,6,'loom.execution-parked.v1','conformance/dump-d711a935307e','{"namespace":"conformance","execution":"dump-d711a935307e","incarnation":"8020002631875123017","park_seq":2,"wait_kinds":["message"]}',NULL,1798040871377,0,NULL);
INSERT INTO "outbox" VALUES(9,6,'loom.notify-resume.v1','conformance/dump-d711a935307e','{"namespace":"conformance","execution":"dump-d711a935307e","incarnation":"8020002631875123017","queue":"queue-7c56f23ee14e","workflow":"conformance","reason":"send","sequence":4}',NULL,1798040871379,0,NULL);
INSERT INTO "outbox" VALUES(10,7,'loom.notify-resume.v1','conformance/dump-0440dedfa380','{"namespace":"conformance","execution":"dump-0440dedfa380","incarnation":"5756531042102183737","queue":"queue-7c56f23ee14e","workflow":"conformance","reason":"started","sequence":1}',NULL,1798040871381,0,NULL);
INSERT INTO "outbox" VALUES(11,7,'loom.execution-parked.v1','conformance/dump-0440dedfa380','{"namespace":"conformance","execution":"dump-0440dedfa380","incarnation":"5756531042102183737","park_seq":2,"wait_kinds":["timer"]}',NULL,1798040871385,0,NULL);
INSERT INTO "outbox" VALUES(12,7,'loom.execution-parked.v1','conformance/dump-0440dedfa380','{"namespace":"conformance","execution":"dump-0440dedfa380","incarnation":"5756531042102183737","park_seq":2,"wait_kinds":[]}',NULL,1798040871388,0,NULL);
INSERT INTO "outbox" VALUES(13,7,'loom.notify-resume.v1','conformance/dump-0440dedfa380','{"namespace":"conformance","execution":"dump-0440dedfa380","incarnation":"5756531042102183737","queue":"queue-7c56f23ee14e","workflow":"conformance","reason":"cancel","sequence":4}',NULL,1798040871388,0,NULL);
INSERT INTO "outbox" VALUES(14,8,'loom.notify-resume.v1','conformance/dump-762d3a5a0dbc','{"namespace":"conformance","execution":"dump-762d3a5a0dbc","incarnation":"4724054272525742645","queue":"queue-7c56f23ee14e","workflow":"conformance","reason":"started","sequence":1}',NULL,1798040871390,0,NULL);
INSERT INTO "outbox" VALUES(15,9,'loom.notify-resume.v1','conformance/dump-f74a3408a5d7','{"namespace":"conformance","execution":"dump-f74a3408a5d7","incarnation":"6064183460520370129","queue":"queue-7c56f23ee14e","workflow":"conformance","reason":"started","sequence":1}',NULL,1798040871397,0,NULL);
INSERT INTO "outbox" VALUES(16,10,'loom.notify-resume.v1','conformance/dump-65737b2ae45a','{"namespace":"conformance","execution":"dump-65737b2ae45a","incarnation":"4975202819493789959","queue":"queue-7c56f23ee14e","workflow":"conformance","reason":"started","sequence":1}',NULL,1798040871404,0,NULL);
INSERT INTO "outbox" VALUES(17,10,'loom.notify-resume.v1','conformance/dump-65737b2ae45a','{"namespace":"conformance","execution":"dump-65737b2ae45a","incarnation":"4975202819493789959","queue":null,"workflow":"conformance","reason":"cancel","sequence":2}',NULL,1798040871408,0,NULL);
INSERT INTO "outbox" VALUES(18,11,'loom.notify-resume.v1','conformance/dump-5f1897bf4329','{"namespace":"conformance","execution":"dump-5f1897bf4329","incarnation":"943444598650458694","queue":"queue-7c56f23ee14e","workflow":"conformance","reason":"started","sequence":1}',NULL,1798040871413,0,NULL);
INSERT INTO "outbox" VALUES(19,12,'loom.notify-resume.v1','conformance/dump-98db652ae3b6','{"namespace":"conformance","execution":"dump-98db652ae3b6","incarnation":"4250088711944823103","queue":"queue-7c56f23ee14e","workflow":"conformance","reason":"started","sequence":1}',NULL,1798040871421,0,NULL);
INSERT INTO "outbox" VALUES(20,13,'loom.notify-resume.v1','conformance/dump-06579fe0045a','{"namespace":"conformance","execution":"dump-06579fe0045a","incarnation":"5035576154439955860","queue":"queue-7c56f23ee14e","workflow":"conformance","reason":"started","sequence":1}',NULL,1798040871430,0,NULL);
INSERT INTO "outbox" VALUES(21,14,'loom.notify-resume.v1','conformance/dump-06579fe0045a~cirmeyxdi3cgzfrsjlxegpxhcql','{"namespace":"conformance","execution":"dump-06579fe0045a~cirmeyxdi3cgzfrsjlxegpxhcql","incarnation":"794115223005125293","queue":"queue-7c56f23ee14e","workflow":"conformance","reason":"started","sequence":1}',NULL,1798040871434,0,NULL);
INSERT INTO "outbox" VALUES(22,13,'loom.notify-resume.v1','conformance/dump-06579fe0045a','{"namespace":"conformance","execution":"dump-06579fe0045a","incarnation":"5035576154439955860","queue":null,"workflow":"conformance","reason":"send","sequence":2}',NULL,1798040871437,0,NULL);
INSERT INTO "outbox" VALUES(23,15,'loom.notify-resume.v1','conformance/dump-06579fe0045a','{"namespace":"conformance","execution":"dump-06579fe0045a","incarnation":"6686254720861295538","queue":"queue-7c56f23ee14e","workflow":"conformance","reason":"continued","sequence":1}',NULL,1798040871439,0,NULL);
INSERT INTO "outbox" VALUES(24,16,'loom.notify-resume.v1','conformance/dump-01a337316e2d','{"namespace":"conformance","execution":"dump-01a337316e2d","incarnation":"1048443689215938650","queue":"queue-7c56f23ee14e","workflow":"conformance","reason":"started","sequence":1}',NULL,1798040871442,0,NULL);
INSERT INTO "outbox" VALUES(25,16,'loom.notify-resume.v1','conformance/dump-01a337316e2d','{"namespace":"conformance","execution":"dump-01a337316e2d","incarnation":"1048443689215938650","queue":"queue-7c56f23ee14e","workflow":"conformance","reason":"released","sequence":1}',NULL,1798040871446,0,NULL);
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
INSERT INTO "polls" VALUES('dumped','q','conformance@0','worker',1798040871453,NULL,NULL);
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
INSERT INTO "refusals" VALUES(16,4294967297,'events','stale',4294967298,1,1798040871450,1798040871450);
CREATE TABLE store (
    only     INTEGER PRIMARY KEY CHECK (only = 1),
    epoch    INTEGER NOT NULL,
    features TEXT    NOT NULL -- a JSON array of names
) STRICT;
INSERT INTO "store" VALUES(1,1,'["redrives","replay-2","replay-3"]');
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
DELETE FROM "sqlite_sequence";
INSERT INTO "sqlite_sequence" VALUES('outbox',25);
COMMIT;
PRAGMA user_version = 1;
