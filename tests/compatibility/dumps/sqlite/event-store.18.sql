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
INSERT INTO "approvals" VALUES(1,19,'conformance','dump-82508d4be439',4827783729818597604,4827783729818597604,'conformance','refund','null','{}','[]',NULL,'open',1798330477019,NULL,NULL,NULL,NULL,NULL);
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
INSERT INTO "audits" VALUES(1,1,9187812325430752596,1,1,'13d3864cd49d296fd39078cbfabd4ee8b627489a64e68c30db6d55f28c73d1e6','{"port_version":12,"fold":{"last_seq":1},"digest":"13d3864cd49d296fd39078cbfabd4ee8b627489a64e68c30db6d55f28c73d1e6","size":116,"workflow":"conformance"}',NULL,NULL,NULL);
INSERT INTO "audits" VALUES(2,1,5578114188668760790,1,1,'0ab5cc06df7c9d9e518ea77696d5e0d2b4a1d5f34a861e809d1bb7c3388ab055','{"port_version":12,"fold":{"last_seq":1},"digest":"0ab5cc06df7c9d9e518ea77696d5e0d2b4a1d5f34a861e809d1bb7c3388ab055","size":100,"workflow":"conformance"}',NULL,NULL,NULL);
INSERT INTO "audits" VALUES(20,1,8191974784373090953,1,2,'3a08417befe45569e9f68430a04cb04931075b5a053574718b1e44bcee740744','{"port_version":12,"fold":{"status":"parked","last_seq":2,"park_seq":2,"greatest_fence":"4294967297"},"digest":"3a08417befe45569e9f68430a04cb04931075b5a053574718b1e44bcee740744","size":215,"has_begun":true,"workflow":"conformance"}','[{"id":"timer","timer":{"wake_at":1798330477008,"delay_ms":null}}]',NULL,NULL);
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
INSERT INTO "clock" VALUES(1,1798330477084);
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
INSERT INTO "edges" VALUES(1,5,3816081848118021043,'done','conformance','dump-357407e0a385~cql4xewwlxgr5nzerlfp7sv4djp',1091514969897653052,'completed','{"paid":3}','cancel','chain',0,NULL,'conformance@0','74234e98afe7498fb5daf1f36ac2d78acc339464f950703b8c019892f982b90b',0,0,NULL,0);
INSERT INTO "edges" VALUES(2,5,3816081848118021043,'open','conformance','dump-357407e0a385~c4hekymn44snwtr4xpyivq2gvru',2962210861501413922,'open',NULL,'cancel','chain',0,NULL,'conformance@0','74234e98afe7498fb5daf1f36ac2d78acc339464f950703b8c019892f982b90b',0,0,NULL,0);
INSERT INTO "edges" VALUES(3,17,8127221439233689237,'kept','conformance','dump-ac8644a2697b~cubxi3hx2rrmo6gbec77p2xez7o',7115674002859244303,'open',NULL,'cancel','chain',0,NULL,'conformance@0','74234e98afe7498fb5daf1f36ac2d78acc339464f950703b8c019892f982b90b',0,0,NULL,0);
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
INSERT INTO "events" VALUES(1,1,'EXECUTION_STARTED','{"workflow":"conformance","code_version":"0","queue":"queue-acfbe5560829","input":null,"parent":null,"cancel":false}',NULL,0,1,NULL,NULL,'key-9a2bd6b4ffa1','0db7851f47608fab0e6cc2bdcaa6170206d5e234a3ea831a1ef7a4db1ed88fc4',NULL,1798330476708,NULL);
INSERT INTO "events" VALUES(2,1,'EXECUTION_STARTED','{"workflow":"conformance","code_version":"0","queue":null,"input":null,"parent":null,"cancel":false}',NULL,0,1,NULL,NULL,'key-7055da23ada7','211bf6d5d63d1a9813920e7d7a2c7a188cfc420182e49f355af7d634441d3d86',NULL,1798330476716,NULL);
INSERT INTO "events" VALUES(3,1,'EXECUTION_STARTED','{"workflow":"conformance","code_version":"0","queue":"queue-fb78004cdc7b","input":null,"parent":null,"cancel":false}',NULL,0,1,NULL,NULL,'key-4c4410ab6229','d5ab1fd5256bf71fbc239823553506002d8d1bfa6e5aec6e13ded3f850d63e95',NULL,1798330476723,NULL);
INSERT INTO "events" VALUES(4,1,'EXECUTION_STARTED','{"workflow":"conformance","code_version":"0","queue":"queue-fb78004cdc7b","input":null,"parent":null,"cancel":false}',NULL,0,1,NULL,NULL,'key-59759cfc16a1','12b2d88788eb3b280b97a9fed92ffa9c5bef9ce78cebe84cf1e855b3537cc72e',NULL,1798330476738,NULL);
INSERT INTO "events" VALUES(5,1,'EXECUTION_STARTED','{"workflow":"conformance","code_version":"0","queue":"queue-acfbe5560829","input":null,"parent":null,"cancel":false}',NULL,0,1,NULL,NULL,'key-47cc27e69b7a','a0be7add20c9ff316e32b1afecd05e623dba882a5a8e1d475096380a121a1ed5',NULL,1798330476747,NULL);
INSERT INTO "events" VALUES(5,2,'loaded','{"loom.value":"8dd8c429f56aeaccae1c540f78a366e07f80c0a73bb128291b6bca3ba349abc9","bytes":7}',NULL,4294967297,0,NULL,NULL,'key-9e29a26e2c79','66631f08a2b1df968ccfbbd0bbd7990bc489c7e8a322cf3ab3a1d0e16cd94c4a',NULL,1798330476760,NULL);
INSERT INTO "events" VALUES(5,3,'CHILD_STARTED','{"key":"done","child":{"namespace":"conformance","execution_id":"dump-357407e0a385~cql4xewwlxgr5nzerlfp7sv4djp","incarnation":"1091514969897653052"},"workflow":"conformance","attached":false}',NULL,4294967297,1,NULL,NULL,'key-32177496cb96','e9568d14c019a569ce31ea2cc845cf97fce1c3d1736c961957b0a773da2349d2',NULL,1798330476767,NULL);
INSERT INTO "events" VALUES(5,4,'CHILD_STARTED','{"key":"open","child":{"namespace":"conformance","execution_id":"dump-357407e0a385~c4hekymn44snwtr4xpyivq2gvru","incarnation":"2962210861501413922"},"workflow":"conformance","attached":false}',NULL,4294967297,1,NULL,NULL,'key-85f7b5961f6a','ff9727fdf7394663714861c19acf8d2f785412a564cc5a78b9f99e2c6c957e41',NULL,1798330476772,NULL);
INSERT INTO "events" VALUES(5,5,'EXECUTION_SUSPENDED','{"waits":[{"id":"open","child":{"key":"open"}},{"id":"mail","message":{"name":"mail","key":"k"}}],"seen_cancel_seq":null}',NULL,4294967297,1,NULL,NULL,'key-a068affa5dc3','702cece16f926c2bd56bd7f1be13a1280769146a462f27bd859e8519d0a400a4',NULL,1798330476789,NULL);
INSERT INTO "events" VALUES(6,1,'EXECUTION_STARTED','{"workflow":"conformance","code_version":"0","queue":"queue-acfbe5560829","input":null,"parent":{"namespace":"conformance","execution_id":"dump-357407e0a385","incarnation":"3816081848118021043","key":"done"},"cancel":false}',NULL,0,1,NULL,NULL,NULL,NULL,NULL,1798330476767,NULL);
INSERT INTO "events" VALUES(6,2,'EXECUTION_COMPLETED','{"paid":3}',NULL,4294967297,1,NULL,NULL,'key-902f9d96fae9','7c7a57194771ce772244acbee80e7d3a460a6fb4204ee3314b22f3305df3751b',NULL,1798330476781,NULL);
INSERT INTO "events" VALUES(7,1,'EXECUTION_STARTED','{"workflow":"conformance","code_version":"0","queue":"queue-acfbe5560829","input":null,"parent":{"namespace":"conformance","execution_id":"dump-357407e0a385","incarnation":"3816081848118021043","key":"open"},"cancel":false}',NULL,0,1,NULL,NULL,NULL,NULL,NULL,1798330476772,NULL);
INSERT INTO "events" VALUES(8,1,'EXECUTION_STARTED','{"workflow":"conformance","code_version":"0","queue":"queue-acfbe5560829","input":null,"parent":null,"cancel":false}',NULL,0,1,NULL,NULL,'key-cf0830266818','5d601b6c74f03d93ad3306c684f0c2b1fb7c79c7c513317e85134cdf15f5e6a3',NULL,1798330476799,NULL);
INSERT INTO "events" VALUES(8,2,'EXECUTION_SUSPENDED','{"waits":[{"id":"mail","message":{"name":"mail","key":null}}],"seen_cancel_seq":null}',NULL,4294967297,1,NULL,NULL,'key-9992d8ea3698','cdfe1ddbf0bad39adb725ee7b8e88df7ce7f56067a8aac996ee8730a54039fd2',NULL,1798330476807,NULL);
INSERT INTO "events" VALUES(8,3,'MESSAGE_CONSUMED','{"message_id":"message-633723879a13","name":"mail","key":null,"payload":{"text":"é\\u0000"},"wait":"mail"}',NULL,4294967298,1,NULL,NULL,NULL,NULL,NULL,1798330476812,NULL);
INSERT INTO "events" VALUES(8,4,'EXECUTION_RESUMED','{"wait":"mail","keys":null,"by":"send"}',NULL,4294967298,1,NULL,2,NULL,NULL,NULL,1798330476812,NULL);
INSERT INTO "events" VALUES(9,1,'EXECUTION_STARTED','{"workflow":"conformance","code_version":"0","queue":"queue-acfbe5560829","input":null,"parent":null,"cancel":false}',NULL,0,1,NULL,NULL,'key-dc75bfe91035','d6333a12b141a2e965ded6c162a677dd1cbb54585fff11cf11edc3d547651ac3',NULL,1798330476816,NULL);
INSERT INTO "events" VALUES(9,2,'EXECUTION_SUSPENDED','{"waits":[{"id":"timer","timer":{"wake_at":1798334076829,"delay_ms":null}}],"seen_cancel_seq":null}',NULL,4294967297,1,NULL,NULL,'key-5a57ddb80890','3316ba5a4108a591867c84890870096ab43b3a9597299f069e19433ef1c3dfb5',NULL,1798330476829,NULL);
INSERT INTO "events" VALUES(9,3,'EXECUTION_CANCEL_REQUESTED','{"by":"request","reason":null}',NULL,4294967297,1,NULL,NULL,NULL,NULL,NULL,1798330476835,NULL);
INSERT INTO "events" VALUES(9,4,'EXECUTION_RESUMED','{"wait":null,"keys":null,"by":"cancel"}',NULL,4294967298,1,NULL,2,NULL,NULL,NULL,1798330476835,NULL);
INSERT INTO "events" VALUES(10,1,'EXECUTION_STARTED','{"workflow":"conformance","code_version":"0","queue":"queue-acfbe5560829","input":null,"parent":null,"cancel":false}',NULL,0,1,NULL,NULL,'key-6ccd5ae36fe6','790e5189256967b0596bff069e8b8592f6efb3d2534ecfad3e97801bf0d56404',NULL,1798330476841,NULL);
INSERT INTO "events" VALUES(10,2,'EXECUTION_COMPLETED','null',NULL,4294967297,1,NULL,NULL,'key-7f39722608da','f96b8360d3f784fa79e59c98eba39e86a10a8cea40305ec98337de23ab75fe0d',NULL,1798330476852,NULL);
INSERT INTO "events" VALUES(11,1,'EXECUTION_STARTED','{"workflow":"conformance","code_version":"0","queue":"queue-acfbe5560829","input":null,"parent":null,"cancel":false}',NULL,0,1,NULL,NULL,'key-8ca209a2e690','0ab4a206c63c4b4bfb6a87a4e933193c6698bf548b21cc4ce42f3f5a748f9f0e',NULL,1798330476857,NULL);
INSERT INTO "events" VALUES(11,2,'EXECUTION_FAILED','null',NULL,4294967297,1,NULL,NULL,'key-cb6e62b77a36','af0ea72c05def93c6d5e0675587e7d41b3652a87abbe199bcba5cf82f951f662',NULL,1798330476869,NULL);
INSERT INTO "events" VALUES(12,1,'EXECUTION_STARTED','{"workflow":"conformance","code_version":"0","queue":"queue-acfbe5560829","input":null,"parent":null,"cancel":false}',NULL,0,1,NULL,NULL,'key-5829812579ff','af27af7a0cbee2c0d5f2e3f3b5dc790f1672a7221d17d420ae072b7a1bdaf7be',NULL,1798330476874,NULL);
INSERT INTO "events" VALUES(12,2,'EXECUTION_CANCEL_REQUESTED','{"by":"request","reason":null}',NULL,4294967297,1,NULL,NULL,NULL,NULL,NULL,1798330476890,NULL);
INSERT INTO "events" VALUES(12,3,'EXECUTION_CANCELLED','{"by":"request","reason":null,"detail":null}',NULL,4294967297,1,NULL,NULL,'key-893797117b8e','cafbbb799d9280efc898e9e74e721de6fe51803c097cb8016407262b8a7c3c81',NULL,1798330476893,NULL);
INSERT INTO "events" VALUES(13,1,'EXECUTION_STARTED','{"workflow":"conformance","code_version":"0","queue":"queue-acfbe5560829","input":null,"parent":null,"cancel":false}',NULL,0,1,NULL,NULL,'key-80f74dea6e8f','e3525461a9efdf1634ed849df1047e9725902a0474dd51b32c51c689d24c5a56',NULL,1798330476896,NULL);
INSERT INTO "events" VALUES(13,2,'EXECUTION_COMPLETED','null',NULL,4294967297,1,NULL,NULL,'key-379c610917d8','c1ac7bd62d467c59347254c7263ea332f431e7d01704529b504ad285a1559743',NULL,1798330476908,NULL);
INSERT INTO "events" VALUES(15,1,'EXECUTION_STARTED','{"workflow":"conformance","code_version":"0","queue":"queue-acfbe5560829","input":null,"parent":null,"cancel":false}',NULL,0,1,NULL,NULL,'key-c73f2dd01b58','a25719a96fe3e2696614bfa6de288d6d4f85c219034701202074d5b384ecfe67',NULL,1798330476931,NULL);
INSERT INTO "events" VALUES(15,2,'CHILD_STARTED','{"key":"kept","child":{"namespace":"conformance","execution_id":"dump-ac8644a2697b~cubxi3hx2rrmo6gbec77p2xez7o","incarnation":"7115674002859244303"},"workflow":"conformance","attached":false}',NULL,4294967297,1,NULL,NULL,'key-ceea30a7159e','db1e450b7d0ee8ee2611ec5848f2d6626b0a735b42215740d64965742ca4a168',NULL,1798330476943,NULL);
INSERT INTO "events" VALUES(15,3,'EXECUTION_CONTINUED','{"next":{"namespace":"conformance","execution_id":"dump-ac8644a2697b","incarnation":"8127221439233689237"}}',NULL,4294967297,1,NULL,NULL,'key-1894134f4389','b5db85a417ad3457815def69071507ce549de343af55a47e4341a6ddd945ad4a',NULL,1798330476949,NULL);
INSERT INTO "events" VALUES(16,1,'EXECUTION_STARTED','{"workflow":"conformance","code_version":"0","queue":"queue-acfbe5560829","input":null,"parent":{"namespace":"conformance","execution_id":"dump-ac8644a2697b","incarnation":"3204718075048605369","key":"kept"},"cancel":false}',NULL,0,1,NULL,NULL,NULL,NULL,NULL,1798330476943,NULL);
INSERT INTO "events" VALUES(17,1,'EXECUTION_STARTED','{"workflow":"conformance","code_version":"0","queue":"queue-acfbe5560829","input":null,"parent":null,"cancel":false}',NULL,4294967297,1,NULL,NULL,NULL,NULL,NULL,1798330476949,NULL);
INSERT INTO "events" VALUES(18,1,'EXECUTION_STARTED','{"workflow":"conformance","code_version":"0","queue":"queue-acfbe5560829","input":null,"parent":null,"cancel":false}',NULL,0,1,NULL,NULL,'key-0ae1c854ac8f','944efd752794613a7ab9be3b0120f1ed5380d162d6a15c4d5aa2b03f0dd4f224',NULL,1798330476955,NULL);
INSERT INTO "events" VALUES(19,1,'EXECUTION_STARTED','{"workflow":"conformance","code_version":"0","queue":"queue-acfbe5560829","input":null,"parent":null,"cancel":false}',NULL,0,1,NULL,NULL,'key-dbef20624004','18fdb4c92b7ae108d2e5fd7c24c61c10194afdd1de0cb8129b51446c9b2ef1df',NULL,1798330476982,NULL);
INSERT INTO "events" VALUES(19,2,'EXECUTION_APPROVAL_REQUESTED','{"key":"refund"}',NULL,4294967297,1,NULL,NULL,'key-09c2f0982a0c','b5097b5a7887237c77e7077968a631fb70508f799d853fc326df377381702a0b',NULL,1798330477019,NULL);
INSERT INTO "events" VALUES(20,1,'EXECUTION_STARTED','{"workflow":"conformance","code_version":"0","queue":"queue-acfbe5560829","input":null,"parent":null,"cancel":false}',NULL,0,1,NULL,NULL,'key-729c04379ab0','c24079d587164d3a8994f5197c8dc8cfe3a86e58a83eea3d8d73067854efdd28',NULL,1798330476994,NULL);
INSERT INTO "events" VALUES(20,2,'EXECUTION_SUSPENDED','{"waits":[{"id":"timer","timer":{"wake_at":1798330477008,"delay_ms":null}}],"seen_cancel_seq":null}',NULL,4294967297,1,NULL,NULL,'key-3da028183cf0','82b27b014688806134feb1db2dc5589e7b252ecd8bab85812ab72c36b4c1e070',NULL,1798330477008,NULL);
INSERT INTO "events" VALUES(21,1,'EXECUTION_STARTED','{"workflow":"conformance","code_version":"0","queue":"q","input":null,"parent":null,"cancel":false,"schedule":{"name":"nightly","time":1798330477000,"offset_s":3600}}',NULL,0,1,NULL,NULL,NULL,NULL,NULL,1798330477035,NULL);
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
INSERT INTO "firings" VALUES(7932530007342973440,1,1798330477000,NULL,1798330477035,'run','started','nightly~run-1b7d57e29f63',NULL);
CREATE TABLE grants (
    head  INTEGER NOT NULL,
    token INTEGER NOT NULL,
    rule  TEXT    NOT NULL,
    owner TEXT,
    at    INTEGER NOT NULL,
    PRIMARY KEY (head, token)
) STRICT, WITHOUT ROWID;
INSERT INTO "grants" VALUES(5,4294967297,'claim','owner-890cd4536680',1798330476752);
INSERT INTO "grants" VALUES(6,4294967297,'claim','owner-b93d905a4978',1798330476778);
INSERT INTO "grants" VALUES(8,4294967297,'claim','owner-c732de49c27d',1798330476803);
INSERT INTO "grants" VALUES(9,4294967297,'claim','owner-900bbb35091b',1798330476820);
INSERT INTO "grants" VALUES(10,4294967297,'claim','owner-e474232caa41',1798330476848);
INSERT INTO "grants" VALUES(11,4294967297,'claim','owner-3575180e26c3',1798330476860);
INSERT INTO "grants" VALUES(12,4294967297,'claim','owner-f98cc13d6100',1798330476879);
INSERT INTO "grants" VALUES(13,4294967297,'claim','owner-054f17d4f9ee',1798330476903);
INSERT INTO "grants" VALUES(15,4294967297,'claim','owner-10168493baea',1798330476940);
INSERT INTO "grants" VALUES(18,4294967297,'claim','owner-53d4b4e9d1e8',1798330476958);
INSERT INTO "grants" VALUES(18,4294967298,'claim','owner-9a9a55676cca',1798330476969);
INSERT INTO "grants" VALUES(19,4294967297,'claim','owner-e35895b28b62',1798330476992);
INSERT INTO "grants" VALUES(20,4294967297,'claim','owner-395f5cf13a8a',1798330477004);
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
INSERT INTO "heads" VALUES(1,'conformance','dump-7e29c3b39d44',9187812325430752596,9187812325430752596,1,0,0,NULL,NULL,NULL,'pending',1,NULL,NULL,NULL,NULL,0,'conformance','0','queue-acfbe5560829',NULL,NULL,NULL,NULL,NULL,9187812325430752596,NULL,NULL,NULL,0,NULL,116,1798330476708,1798330476708,NULL,NULL,NULL,NULL,7,NULL,0,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL);
INSERT INTO "heads" VALUES(2,'conformance','dump-9718cb32bf7d',5578114188668760790,5578114188668760790,1,1,0,NULL,NULL,NULL,'pending',1,NULL,NULL,NULL,NULL,0,'conformance','0',NULL,NULL,1798334076716,NULL,NULL,NULL,5578114188668760790,NULL,NULL,NULL,0,NULL,100,1798330476716,1798330476716,NULL,NULL,NULL,NULL,7,NULL,0,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL);
INSERT INTO "heads" VALUES(3,'conformance','lanes-3bdf8481b67b',6510627629675097598,6510627629675097598,1,0,0,NULL,NULL,NULL,'pending',1,NULL,NULL,NULL,NULL,0,'conformance','0','queue-fb78004cdc7b',NULL,NULL,NULL,NULL,NULL,6510627629675097598,NULL,NULL,NULL,0,NULL,116,1798330476723,1798330476723,NULL,NULL,NULL,NULL,7,NULL,0,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,'acme',1,NULL);
INSERT INTO "heads" VALUES(4,'conformance','lanes-ae0d2fa7de29',653732540266778512,653732540266778512,1,0,0,NULL,NULL,NULL,'pending',1,NULL,NULL,NULL,NULL,0,'conformance','0','queue-fb78004cdc7b',NULL,NULL,NULL,NULL,NULL,653732540266778512,NULL,NULL,NULL,0,NULL,116,1798330476738,1798330476738,NULL,NULL,NULL,NULL,7,NULL,0,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,'globex',NULL,NULL);
INSERT INTO "heads" VALUES(5,'conformance','dump-357407e0a385',3816081848118021043,3816081848118021043,1,0,4294967297,'73905f79cd06e473af1694fca913bc13e73ef62e5b975a9fab0f34301e95bc83',NULL,1798330536752,'parked',5,NULL,5,'[{"id":"open","child":{"key":"open"}},{"id":"mail","message":{"name":"mail","key":"k"}}]',NULL,0,'conformance','0','queue-acfbe5560829',NULL,NULL,NULL,NULL,NULL,3816081848118021043,NULL,NULL,NULL,0,NULL,710,1798330476747,1798330476789,NULL,NULL,NULL,NULL,7,NULL,0,NULL,NULL,60000,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL);
INSERT INTO "heads" VALUES(6,'conformance','dump-357407e0a385~cql4xewwlxgr5nzerlfp7sv4djp',1091514969897653052,1091514969897653052,1,0,4294967297,NULL,NULL,NULL,'completed',2,NULL,NULL,NULL,NULL,0,'conformance','0','queue-acfbe5560829',NULL,NULL,5,3816081848118021043,'done',3816081848118021043,NULL,NULL,NULL,0,NULL,233,1798330476767,1798330476781,1798330476781,'completed','fa6e5718bd5d9417beaa3c279f83459c1c26d04df67ecbcdd5a0083389af72ab',NULL,7,NULL,0,NULL,NULL,60000,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL);
INSERT INTO "heads" VALUES(7,'conformance','dump-357407e0a385~c4hekymn44snwtr4xpyivq2gvru',2962210861501413922,2962210861501413922,1,0,0,NULL,NULL,NULL,'pending',1,NULL,NULL,NULL,NULL,0,'conformance','0','queue-acfbe5560829',NULL,NULL,5,3816081848118021043,'open',3816081848118021043,NULL,NULL,NULL,0,NULL,223,1798330476772,1798330476772,NULL,NULL,NULL,NULL,7,NULL,0,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL);
INSERT INTO "heads" VALUES(8,'conformance','dump-ca1ffe25061c',3966129890823647012,3966129890823647012,1,0,4294967298,NULL,NULL,NULL,'running',4,NULL,NULL,NULL,NULL,0,'conformance','0','queue-acfbe5560829',NULL,NULL,NULL,NULL,NULL,3966129890823647012,NULL,NULL,NULL,0,NULL,347,1798330476799,1798330476812,NULL,NULL,NULL,NULL,7,NULL,0,NULL,NULL,60000,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL);
INSERT INTO "heads" VALUES(9,'conformance','dump-d651463fa3af',9073567047880355642,9073567047880355642,1,0,4294967298,NULL,NULL,NULL,'running',4,NULL,NULL,NULL,NULL,0,'conformance','0','queue-acfbe5560829',NULL,NULL,NULL,NULL,NULL,9073567047880355642,1798330476835,3,1798331076835,0,NULL,284,1798330476816,1798330476835,NULL,NULL,NULL,NULL,7,NULL,0,NULL,NULL,60000,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL);
INSERT INTO "heads" VALUES(10,'conformance','dump-3dcad8720476',1562869297194824111,1562869297194824111,1,0,4294967297,NULL,NULL,NULL,'completed',2,NULL,NULL,NULL,NULL,0,'conformance','0','queue-acfbe5560829',NULL,NULL,NULL,NULL,NULL,1562869297194824111,NULL,NULL,NULL,0,NULL,120,1798330476841,1798330476852,1798330476852,'completed','74234e98afe7498fb5daf1f36ac2d78acc339464f950703b8c019892f982b90b',NULL,7,NULL,0,NULL,NULL,60000,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL);
INSERT INTO "heads" VALUES(11,'conformance','dump-12161246cb6c',1229872895291383382,1229872895291383382,1,0,4294967297,NULL,NULL,NULL,'failed',2,NULL,NULL,NULL,NULL,0,'conformance','0','queue-acfbe5560829',NULL,NULL,NULL,NULL,NULL,1229872895291383382,NULL,NULL,NULL,0,NULL,120,1798330476857,1798330476869,1798330476869,'failed','74234e98afe7498fb5daf1f36ac2d78acc339464f950703b8c019892f982b90b',NULL,7,NULL,0,NULL,NULL,60000,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL);
INSERT INTO "heads" VALUES(12,'conformance','dump-bbd012391c7c',4681117348937171990,4681117348937171990,1,0,4294967297,NULL,NULL,NULL,'cancelled',3,NULL,NULL,NULL,NULL,0,'conformance','0','queue-acfbe5560829',NULL,NULL,NULL,NULL,NULL,4681117348937171990,1798330476890,2,NULL,0,NULL,190,1798330476874,1798330476893,1798330476893,'cancelled','a723364d1fcd892c771c8d912aed4007e60b5995ed3239220993916027c3b112',NULL,7,NULL,0,NULL,NULL,60000,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL);
INSERT INTO "heads" VALUES(13,'conformance','dump-4bf59dc8abd1',4507821040359113936,4507821040359113936,1,0,4294967297,NULL,NULL,NULL,'completed',2,NULL,NULL,NULL,NULL,0,'conformance','0','queue-acfbe5560829',NULL,NULL,NULL,NULL,NULL,4507821040359113936,NULL,NULL,NULL,0,NULL,120,1798330476896,1798330476908,1798330476908,'completed','74234e98afe7498fb5daf1f36ac2d78acc339464f950703b8c019892f982b90b',NULL,7,NULL,0,NULL,NULL,60000,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL);
INSERT INTO "heads" VALUES(14,'conformance','dump-d4c672ac601f',7195174538373109128,7195174538373109128,1,0,4294967297,NULL,NULL,NULL,'deleted',2,NULL,NULL,NULL,NULL,0,'conformance','0','queue-acfbe5560829',NULL,NULL,NULL,NULL,NULL,7195174538373109128,NULL,NULL,NULL,0,NULL,0,1798330476915,1798330476928,1798330476925,'completed','74234e98afe7498fb5daf1f36ac2d78acc339464f950703b8c019892f982b90b',NULL,7,NULL,0,NULL,NULL,60000,NULL,NULL,NULL,NULL,'a request of a client',NULL,NULL,NULL,NULL,NULL);
INSERT INTO "heads" VALUES(15,'conformance','dump-ac8644a2697b~3204718075048605369',3204718075048605369,3204718075048605369,1,0,4294967297,NULL,NULL,NULL,'continued',3,NULL,NULL,NULL,NULL,0,'conformance','0','queue-acfbe5560829',NULL,NULL,NULL,NULL,NULL,3204718075048605369,NULL,NULL,NULL,0,NULL,414,1798330476931,1798330476949,1798330476949,'continued','a6f965039288aa5be39ed53f8736bb6bd0a952d2147a80d55e2c1be2c9041de9',NULL,7,NULL,0,NULL,NULL,60000,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL);
INSERT INTO "heads" VALUES(16,'conformance','dump-ac8644a2697b~cubxi3hx2rrmo6gbec77p2xez7o',7115674002859244303,7115674002859244303,1,0,0,NULL,NULL,NULL,'pending',1,NULL,NULL,NULL,NULL,0,'conformance','0','queue-acfbe5560829',NULL,NULL,15,3204718075048605369,'kept',3204718075048605369,NULL,NULL,NULL,0,NULL,223,1798330476943,1798330476943,NULL,NULL,NULL,NULL,7,NULL,0,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL);
INSERT INTO "heads" VALUES(17,'conformance','dump-ac8644a2697b',8127221439233689237,3204718075048605369,2,0,4294967297,NULL,NULL,NULL,'pending',1,NULL,NULL,NULL,NULL,0,'conformance','0','queue-acfbe5560829',NULL,NULL,NULL,NULL,NULL,3204718075048605369,NULL,NULL,NULL,0,NULL,116,1798330476949,1798330476949,NULL,NULL,NULL,NULL,7,NULL,0,NULL,NULL,60000,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL);
INSERT INTO "heads" VALUES(18,'conformance','dump-306e42972034',2027937639823160778,2027937639823160778,1,0,4294967298,'05f4d50f7b108beb7dfb2e5d177e49c6c65ab734fdba0fdacd89bb80ea82b447','owner-9a9a55676cca',1798330536969,'running',1,NULL,NULL,NULL,NULL,0,'conformance','0','queue-acfbe5560829',NULL,NULL,NULL,NULL,NULL,2027937639823160778,NULL,NULL,NULL,1,NULL,116,1798330476955,1798330476958,NULL,NULL,NULL,NULL,7,NULL,0,NULL,NULL,60000,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL);
INSERT INTO "heads" VALUES(19,'conformance','dump-82508d4be439',4827783729818597604,4827783729818597604,1,0,4294967297,'34a6527c33b4a357bea1c39fe0eef5e212c0ab241a2a6df429da6c2c14ad8fde','owner-e35895b28b62',1798330536992,'running',2,NULL,NULL,NULL,NULL,0,'conformance','0','queue-acfbe5560829',NULL,NULL,NULL,NULL,NULL,4827783729818597604,NULL,NULL,NULL,0,NULL,132,1798330476982,1798330476992,NULL,NULL,NULL,NULL,7,NULL,0,NULL,NULL,60000,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL);
INSERT INTO "heads" VALUES(20,'conformance','dump-a90f26283b7f',8191974784373090953,8191974784373090953,1,0,4294967297,NULL,NULL,NULL,'parked',2,NULL,2,'[{"id":"timer","timer":{"wake_at":1798330477008,"delay_ms":null}}]',1798330477008,0,'conformance','0','queue-acfbe5560829',NULL,NULL,NULL,NULL,NULL,8191974784373090953,NULL,NULL,NULL,0,NULL,215,1798330476994,1798330477008,NULL,NULL,NULL,NULL,7,NULL,0,NULL,NULL,60000,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL);
INSERT INTO "heads" VALUES(21,'dumped','nightly~run-1b7d57e29f63',2587859876153634425,2587859876153634425,1,0,0,NULL,NULL,NULL,'pending',1,NULL,NULL,NULL,NULL,0,'conformance','0','q',NULL,NULL,NULL,NULL,NULL,2587859876153634425,NULL,NULL,NULL,0,NULL,166,1798330477035,1798330477035,NULL,NULL,NULL,NULL,7,NULL,0,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL);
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
INSERT INTO "inbox" VALUES(5,'message-d8d9836afb06',1,'mail','other','{"x":1}',NULL,1798330476793,0,NULL,NULL,'{"x":"Decimal"}',NULL,NULL,NULL);
INSERT INTO "inbox" VALUES(8,'message-633723879a13',1,'mail',NULL,'{"text":"é\\u0000"}',NULL,1798330476812,1,3,1798330476812,NULL,NULL,NULL,NULL);
INSERT INTO "inbox" VALUES(17,'message-7dfe0fb86526',1,'mail',NULL,'null',NULL,1798330476947,0,NULL,NULL,NULL,NULL,NULL,NULL);
CREATE TABLE lane_changes (
    id       INTEGER PRIMARY KEY,
    place    TEXT NOT NULL,
    "group"  TEXT NOT NULL,
    priority INTEGER NOT NULL, -- the highest of the executions that it may concern
    freed_at INTEGER -- when a slot became free, or a limit changed
);
INSERT INTO "lane_changes" VALUES(1,'conformance/queue-fb78004cdc7b','globex',0,NULL);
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
INSERT INTO "lanes" VALUES('conformance/queue-fb78004cdc7b','acme','7 1 2 conformance@0','conformance@0',7,0,1,1,NULL,1,0);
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
INSERT INTO "leader_leases" VALUES('dumped','somebody',1,1798330478083,NULL,1000);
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
INSERT INTO "limits" VALUES(1,'conformance','queue-fb78004cdc7b','*',NULL,0,NULL,NULL,NULL,1798330476719);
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
INSERT INTO "nodes" VALUES('timers.old','timers','0.1.0','["redrives"]',1798330477084);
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
INSERT INTO "outbox" VALUES(1,1,'loom.notify-resume.v1','conformance/dump-7e29c3b39d44','{"namespace":"conformance","execution":"dump-7e29c3b39d44","incarnation":"9187812325430752596","queue":"queue-acfbe5560829","workflow":"conformance","reason":"started","sequence":1}',NULL,1798330476708,0,NULL);
INSERT INTO "outbox" VALUES(2,3,'loom.notify-resume.v1','conformance/lanes-3bdf8481b67b','{"namespace":"conformance","execution":"lanes-3bdf8481b67b","incarnation":"6510627629675097598","queue":"queue-fb78004cdc7b","workflow":"conformance","reason":"started","sequence":1}',NULL,1798330476723,0,NULL);
INSERT INTO "outbox" VALUES(3,4,'loom.notify-resume.v1','conformance/lanes-ae0d2fa7de29','{"namespace":"conformance","execution":"lanes-ae0d2fa7de29","incarnation":"653732540266778512","queue":"queue-fb78004cdc7b","workflow":"conformance","reason":"started","sequence":1}',NULL,1798330476738,0,NULL);
INSERT INTO "outbox" VALUES(4,5,'loom.notify-resume.v1','conformance/dump-357407e0a385','{"namespace":"conformance","execution":"dump-357407e0a385","incarnation":"3816081848118021043","queue":"queue-acfbe5560829","workflow":"conformance","reason":"started","sequence":1}',NULL,1798330476747,0,NULL);
INSERT INTO "outbox" VALUES(5,6,'loom.notify-resume.v1','conformance/dump-357407e0a385~cql4xewwlxgr5nzerlfp7sv4djp','{"namespace":"conformance","execution":"dump-357407e0a385~cql4xewwlxgr5nzerlfp7sv4djp","incarnation":"1091514969897653052","queue":"queue-acfbe5560829","workflow":"conformance","reason":"started","sequence":1}',NULL,1798330476767,0,NULL);
INSERT INTO "outbox" VALUES(6,7,'loom.notify-resume.v1','conformance/dump-357407e0a385~c4hekymn44snwtr4xpyivq2gvru','{"namespace":"conformance","execution":"dump-357407e0a385~c4hekymn44snwtr4xpyivq2gvru","incarnation":"2962210861501413922","queue":"queue-acfbe5560829","workflow":"conformance","reason":"started","sequence":1}',NULL,1798330476772,0,NULL);
INSERT INTO "outbox" VALUES(7,6,'loom.child-done.v1','conformance/dump-357407e0a385','{"namespace":"conformance","parent":"dump-357407e0a385","parent_incarnation":"3816081848118021043","child_key":"done","child":"dump-357407e0a385~cql4xewwlxgr5nzerlfp7sv4djp","child_incarnation":"1091514969897653052","status":"completed","sequence":2}',NULL,1798330476781,0,NULL);
INSERT INTO "outbox" VALUES(8,5,'loom.execution-parked.v1','conformance/dump-357407e0a385','{"namespace":"conformance","execution":"dump-357407e0a385","incarnation":"3816081848118021043","park_seq":5,"wait_kinds":["child","message"]}',NULL,1798330476789,0,NULL);
INSERT INTO "outbox" VALUES(9,8,'loom.notify-resume.v1','conformance/dump-ca1ffe25061c','{"namespace":"conformance","execution":"dump-ca1ffe25061c","incarnation":"3966129890823647012","queue":"queue-acfbe5560829","workflow":"conformance","reason":"started","sequence":1}',NULL,1798330476799,0,NULL);
INSERT INTO "outbox" VALUES(10,8,'loom.execution-parked.v1','conformance/dump-ca1ffe25061c','{"namespace":"conformance","execution":"dump-ca1ffe25061c","incarnation":"3966129890823647012","park_seq":2,"wait_kinds":["message"]}',NULL,1798330476807,0,NULL);
INSERT INTO "outbox" VALUES(11,8,'loom.notify-resume.v1','conformance/dump-ca1ffe25061c','{"namespace":"conformance","execution":"dump-ca1ffe25061c","incarnation":"3966129890823647012","queue":"queue-acfbe5560829","workflow":"conformance","reason":"send","sequence":4}',NULL,1798330476812,0,NULL);
INSERT INTO "outbox" VALUES(12,9,'loom.notify-resume.v1','conformance/dump-d651463fa3af','{"namespace":"conformance","execution":"dump-d651463fa3af","incarnation":"9073567047880355642","queue":"queue-acfbe5560829","workflow":"conformance","reason":"started","sequence":1}',NULL,1798330476816,0,NULL);
INSERT INTO "outbox" VALUES(13,9,'loom.execution-parked.v1','conformance/dump-d651463fa3af','{"namespace":"conformance","execution":"dump-d651463fa3af","incarnation":"9073567047880355642","park_seq":2,"wait_kinds":["timer"]}',NULL,1798330476829,0,NULL);
INSERT INTO "outbox" VALUES(14,9,'loom.execution-parked.v1','conformance/dump-d651463fa3af','{"namespace":"conformance","execution":"dump-d651463fa3af","incarnation":"9073567047880355642","park_seq":2,"wait_kinds":[]}',NULL,1798330476835,0,NULL);
INSERT INTO "outbox" VALUES(15,9,'loom.notify-resume.v1','conformance/dump-d651463fa3af','{"namespace":"conformance","execution":"dump-d651463fa3af","incarnation":"9073567047880355642","queue":"queue-acfbe5560829","workflow":"conformance","reason":"cancel","sequence":4}',NULL,1798330476835,0,NULL);
INSERT INTO "outbox" VALUES(16,10,'loom.notify-resume.v1','conformance/dump-3dcad8720476','{"namespace":"conformance","execution":"dump-3dcad8720476","incarnation":"1562869297194824111","queue":"queue-acfbe5560829","workflow":"conformance","reason":"started","sequence":1}',NULL,1798330476841,0,NULL);
INSERT INTO "outbox" VALUES(17,11,'loom.notify-resume.v1','conformance/dump-12161246cb6c','{"namespace":"conformance","execution":"dump-12161246cb6c","incarnation":"1229872895291383382","queue":"queue-acfbe5560829","workflow":"conformance","reason":"started","sequence":1}',NULL,1798330476857,0,NULL);
INSERT INTO "outbox" VALUES(18,12,'loom.notify-resume.v1','conformance/dump-bbd012391c7c','{"namespace":"conformance","execution":"dump-bbd012391c7c","incarnation":"4681117348937171990","queue":"queue-acfbe5560829","workflow":"conformance","reason":"started","sequence":1}',NULL,1798330476874,0,NULL);
INSERT INTO "outbox" VALUES(19,12,'loom.notify-resume.v1','conformance/dump-bbd012391c7c','{"namespace":"conformance","execution":"dump-bbd012391c7c","incarnation":"4681117348937171990","queue":null,"workflow":"conformance","reason":"cancel","sequence":2}',NULL,1798330476890,0,NULL);
INSERT INTO "outbox" VALUES(20,13,'loom.notify-resume.v1','conformance/dump-4bf59dc8abd1','{"namespace":"conformance","execution":"dump-4bf59dc8abd1","incarnation":"4507821040359113936","queue":"queue-acfbe5560829","workflow":"conformance","reason":"started","sequence":1}',NULL,1798330476896,0,NULL);
INSERT INTO "outbox" VALUES(21,14,'loom.notify-resume.v1','conformance/dump-d4c672ac601f','{"namespace":"conformance","execution":"dump-d4c672ac601f","incarnation":"7195174538373109128","queue":"queue-acfbe5560829","workflow":"conformance","reason":"started","sequence":1}',NULL,1798330476915,0,NULL);
INSERT INTO "outbox" VALUES(22,15,'loom.notify-resume.v1','conformance/dump-ac8644a2697b','{"namespace":"conformance","execution":"dump-ac8644a2697b","incarnation":"3204718075048605369","queue":"queue-acfbe5560829","workflow":"conformance","reason":"started","sequence":1}',NULL,1798330476931,0,NULL);
INSERT INTO "outbox" VALUES(23,16,'loom.notify-resume.v1','conformance/dump-ac8644a2697b~cubxi3hx2rrmo6gbec77p2xez7o','{"namespace":"conformance","execution":"dump-ac8644a2697b~cubxi3hx2rrmo6gbec77p2xez7o","incarnation":"7115674002859244303","queue":"queue-acfbe5560829","workflow":"conformance","reason":"started","sequence":1}',NULL,1798330476943,0,NULL);
INSERT INTO "outbox" VALUES(24,15,'loom.notify-resume.v1','conformance/dump-ac8644a2697b','{"namespace":"conformance","execution":"dump-ac8644a2697b","incarnation":"3204718075048605369","queue":null,"workflow":"conformance","reason":"send","sequence":2}',NULL,1798330476947,0,NULL);
INSERT INTO "outbox" VALUES(25,17,'loom.notify-resume.v1','conformance/dump-ac8644a2697b','{"namespace":"conformance","execution":"dump-ac8644a2697b","incarnation":"8127221439233689237","queue":"queue-acfbe5560829","workflow":"conformance","reason":"continued","sequence":1}',NULL,1798330476949,0,NULL);
INSERT INTO "outbox" VALUES(26,18,'loom.notify-resume.v1','conformance/dump-306e42972034','{"namespace":"conformance","execution":"dump-306e42972034","incarnation":"2027937639823160778","queue":"queue-acfbe5560829","workflow":"conformance","reason":"started","sequence":1}',NULL,1798330476955,0,NULL);
INSERT INTO "outbox" VALUES(27,18,'loom.notify-resume.v1','conformance/dump-306e42972034','{"namespace":"conformance","execution":"dump-306e42972034","incarnation":"2027937639823160778","queue":"queue-acfbe5560829","workflow":"conformance","reason":"released","sequence":1}',NULL,1798330476962,0,NULL);
INSERT INTO "outbox" VALUES(28,19,'loom.notify-resume.v1','conformance/dump-82508d4be439','{"namespace":"conformance","execution":"dump-82508d4be439","incarnation":"4827783729818597604","queue":"queue-acfbe5560829","workflow":"conformance","reason":"started","sequence":1}',NULL,1798330476982,0,NULL);
INSERT INTO "outbox" VALUES(29,20,'loom.notify-resume.v1','conformance/dump-a90f26283b7f','{"namespace":"conformance","execution":"dump-a90f26283b7f","incarnation":"8191974784373090953","queue":"queue-acfbe5560829","workflow":"conformance","reason":"started","sequence":1}',NULL,1798330476994,0,NULL);
INSERT INTO "outbox" VALUES(30,20,'loom.execution-parked.v1','conformance/dump-a90f26283b7f','{"namespace":"conformance","execution":"dump-a90f26283b7f","incarnation":"8191974784373090953","park_seq":2,"wait_kinds":["timer"]}',NULL,1798330477008,0,NULL);
INSERT INTO "outbox" VALUES(31,0,'loom.execution-parked.v1','dumped/nightly~schedule','{"namespace":"dumped","execution":"nightly~schedule","incarnation":"0","park_seq":0,"wait_kinds":["schedule"]}',NULL,1798330477031,0,NULL);
INSERT INTO "outbox" VALUES(32,21,'loom.notify-resume.v1','dumped/nightly~run-1b7d57e29f63','{"namespace":"dumped","execution":"nightly~run-1b7d57e29f63","incarnation":"2587859876153634425","queue":"q","workflow":"conformance","reason":"started","sequence":1}',NULL,1798330477035,0,NULL);
INSERT INTO "outbox" VALUES(33,20,'loom.execution-parked.v1','conformance/dump-a90f26283b7f','{"namespace":"conformance","execution":"dump-a90f26283b7f","incarnation":"8191974784373090953","park_seq":2,"wait_kinds":["timer"]}',NULL,1798330477063,0,NULL);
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
INSERT INTO "polls" VALUES('conformance','queue-fb78004cdc7b','conformance@0','owner-53e4bada0cad',1798330476738,NULL,NULL);
INSERT INTO "polls" VALUES('dumped','q','conformance@0','worker',1798330476981,NULL,NULL);
CREATE TABLE queues (
    namespace TEXT    NOT NULL,
    name      TEXT    NOT NULL,
    paused    INTEGER NOT NULL DEFAULT 0, paused_at INTEGER, paused_by TEXT, turn INTEGER NOT NULL DEFAULT 0, last_turn INTEGER NOT NULL DEFAULT 0,
    PRIMARY KEY (namespace, name)
) STRICT, WITHOUT ROWID;
INSERT INTO "queues" VALUES('conformance','queue-fb78004cdc7b',1,1798330476743,NULL,0,1);
CREATE TABLE rates (
    namespace   TEXT NOT NULL,
    rate        TEXT NOT NULL,
    key         TEXT NOT NULL,
    last_us     INTEGER NOT NULL,
    interval_us INTEGER NOT NULL,
    booked_us   INTEGER NOT NULL,
    written_at  INTEGER NOT NULL,
    expires_at  INTEGER NOT NULL, ends_us TEXT,
    PRIMARY KEY (namespace, rate, key)
) STRICT;
INSERT INTO "rates" VALUES('conformance','rate-a2df3a4fadc9','',1798330477027000,1000000000000000,0,1798330477027,2798330520000,'{}');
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
INSERT INTO "refusals" VALUES(18,4294967297,'events','stale',4294967298,1,1798330476977,1798330476977);
CREATE TABLE repairs (
    repair     INTEGER PRIMARY KEY,
    head       INTEGER NOT NULL,
    at         INTEGER NOT NULL,
    actor      TEXT,
    findings   TEXT    NOT NULL, -- JSON
    old_values TEXT, -- JSON; null for an acceptance
    reason     TEXT  -- of an acceptance
) STRICT;
INSERT INTO "repairs" VALUES(1,20,1798330477063,NULL,'["head-behind: wake_at is 1 in the head, but 1798330477008 by the log"]','{"head":{"wake_at":1},"edges":[]}',NULL);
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
INSERT INTO "schedules" VALUES('dumped','nightly',7932530007342973440,3,'0 3 * * *','Europe/Berlin',NULL,0,'skip','latest','{"workflow":"conformance","queue":"q","recreate":false}',1798330477031,NULL,1,'so that it stays as it is',NULL,NULL,NULL,1798330477043,NULL,1,'nightly~run-1b7d57e29f63',0,NULL,0,NULL,NULL,NULL,NULL,0,NULL,NULL,'null',NULL);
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
INSERT INTO "tallies" VALUES(60000,'','',1798330440000,'cancelled',0,1,0);
INSERT INTO "tallies" VALUES(60000,'','',1798330440000,'completed',0,4,47);
INSERT INTO "tallies" VALUES(60000,'','',1798330440000,'failed',0,1,0);
INSERT INTO "tallies" VALUES(60000,'','',1798330440000,'started',0,20,0);
INSERT INTO "tallies" VALUES(60000,'','',1798330440000,'waiting',0,9,0);
INSERT INTO "tallies" VALUES(60000,'conformance','',1798330440000,'cancelled',0,1,0);
INSERT INTO "tallies" VALUES(60000,'conformance','',1798330440000,'completed',0,4,47);
INSERT INTO "tallies" VALUES(60000,'conformance','',1798330440000,'failed',0,1,0);
INSERT INTO "tallies" VALUES(60000,'conformance','',1798330440000,'started',0,19,0);
INSERT INTO "tallies" VALUES(60000,'conformance','',1798330440000,'waiting',0,8,0);
INSERT INTO "tallies" VALUES(60000,'conformance','conformance',1798330440000,'cancelled',0,1,0);
INSERT INTO "tallies" VALUES(60000,'conformance','conformance',1798330440000,'completed',10,4,47);
INSERT INTO "tallies" VALUES(60000,'conformance','conformance',1798330440000,'failed',0,1,0);
INSERT INTO "tallies" VALUES(60000,'conformance','conformance',1798330440000,'started',0,19,0);
INSERT INTO "tallies" VALUES(60000,'dumped','',1798330440000,'started',0,1,0);
INSERT INTO "tallies" VALUES(60000,'dumped','',1798330440000,'waiting',0,1,0);
INSERT INTO "tallies" VALUES(60000,'dumped','conformance',1798330440000,'started',0,1,0);
INSERT INTO "tallies" VALUES(1800000,'','',1798329600000,'cancelled',0,1,0);
INSERT INTO "tallies" VALUES(1800000,'','',1798329600000,'completed',0,4,47);
INSERT INTO "tallies" VALUES(1800000,'','',1798329600000,'failed',0,1,0);
INSERT INTO "tallies" VALUES(1800000,'','',1798329600000,'started',0,20,0);
INSERT INTO "tallies" VALUES(1800000,'','',1798329600000,'waiting',0,9,0);
INSERT INTO "tallies" VALUES(1800000,'conformance','',1798329600000,'cancelled',0,1,0);
INSERT INTO "tallies" VALUES(1800000,'conformance','',1798329600000,'completed',0,4,47);
INSERT INTO "tallies" VALUES(1800000,'conformance','',1798329600000,'failed',0,1,0);
INSERT INTO "tallies" VALUES(1800000,'conformance','',1798329600000,'started',0,19,0);
INSERT INTO "tallies" VALUES(1800000,'conformance','',1798329600000,'waiting',0,8,0);
INSERT INTO "tallies" VALUES(1800000,'conformance','conformance',1798329600000,'cancelled',0,1,0);
INSERT INTO "tallies" VALUES(1800000,'conformance','conformance',1798329600000,'completed',10,4,47);
INSERT INTO "tallies" VALUES(1800000,'conformance','conformance',1798329600000,'failed',0,1,0);
INSERT INTO "tallies" VALUES(1800000,'conformance','conformance',1798329600000,'started',0,19,0);
INSERT INTO "tallies" VALUES(1800000,'dumped','',1798329600000,'started',0,1,0);
INSERT INTO "tallies" VALUES(1800000,'dumped','',1798329600000,'waiting',0,1,0);
INSERT INTO "tallies" VALUES(1800000,'dumped','conformance',1798329600000,'started',0,1,0);
CREATE TABLE tally_cursor (
    one           INTEGER PRIMARY KEY CHECK (one = 1),
    counted_until INTEGER NOT NULL,
    backlogs      TEXT   NOT NULL, -- JSON: by namespace, at that time
    round         TEXT   NOT NULL -- the id of the round that wrote this row
) STRICT;
INSERT INTO "tally_cursor" VALUES(1,1798330477077,'{"conformance": 8, "dumped": 1, "": 9}','be8605f3b5aeda7a');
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
INSERT INTO "troubles" VALUES(11,1229872895291383382,0,'conformance','f05de1efbe7cca16','conformance','failed',1798330476869,0,'{"error": "failed", "message": "", "place": "", "source": "", "through": []}');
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
INSERT INTO "versions" VALUES('conformance','queue-fb78004cdc7b','conformance','0',1798330476738);
INSERT INTO "versions" VALUES('dumped','q','conformance','0',1798330476981);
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
PRAGMA user_version = 18;
