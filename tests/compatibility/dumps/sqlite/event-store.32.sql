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
INSERT INTO "approvals" VALUES(1,21,'conformance','dump-1d306c96f05b',6865610098828145061,6865610098828145061,'conformance','refund','null','{}','[]',NULL,'open',1798673649159,NULL,NULL,NULL,NULL,NULL);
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
INSERT INTO "audits" VALUES(1,1,3375573692000325335,1,1,'3f28cebae8f1373c1e15a40e81878c24a4ba71a6d9e0e52c5d884869d934d48c','{"port_version":16,"fold":{"last_seq":1},"digest":"3f28cebae8f1373c1e15a40e81878c24a4ba71a6d9e0e52c5d884869d934d48c","size":116,"workflow":"conformance"}',NULL,NULL,NULL);
INSERT INTO "audits" VALUES(2,1,6811734755500436162,1,1,'7bf74c5e54f139e9d29b047214d827f55f8d39c2927c825e75153dc56b0b28b5','{"port_version":16,"fold":{"last_seq":1},"digest":"7bf74c5e54f139e9d29b047214d827f55f8d39c2927c825e75153dc56b0b28b5","size":100,"workflow":"conformance"}',NULL,NULL,NULL);
INSERT INTO "audits" VALUES(22,1,5682202574261443933,1,2,'69d8bc00aa8651273d11b5b128829f0af96bc1da3e257973f60e2acb5416178f','{"port_version":16,"fold":{"status":"parked","last_seq":2,"park_seq":2,"greatest_fence":"4294967297"},"digest":"69d8bc00aa8651273d11b5b128829f0af96bc1da3e257973f60e2acb5416178f","size":215,"has_begun":true,"workflow":"conformance"}','[{"id":"timer","timer":{"wake_at":1798673649157,"delay_ms":null}}]',NULL,NULL);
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
INSERT INTO "budget_waits" VALUES('conformance','6fe6d663448c18703eb26f60da503d25',8935511716914541113,0,2,5.0,1798673649168);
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
INSERT INTO "budgets" VALUES('conformance','6fe6d663448c18703eb26f60da503d25','budget-e376a03af40a','acme','usd',NULL,'10',NULL,'7.5',2.5,0,NULL,NULL);
CREATE TABLE clock (only INTEGER PRIMARY KEY CHECK (only = 1), seen_at INTEGER NOT NULL);
INSERT INTO "clock" VALUES(1,1798673649196);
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
INSERT INTO "edges" VALUES(1,5,3076421750081529394,'done','conformance','dump-5807d2e2cd82~cyw6ss7cuwamovqm73stiifoskw',6282675399633625017,'completed','{"paid":3}','cancel','chain',0,NULL,'conformance@0','74234e98afe7498fb5daf1f36ac2d78acc339464f950703b8c019892f982b90b',0,0,NULL,0);
INSERT INTO "edges" VALUES(2,5,3076421750081529394,'open','conformance','dump-5807d2e2cd82~cnnfyhzwj6yztakcrevqt3zlqxv',2346421049666074661,'open',NULL,'cancel','chain',0,NULL,'conformance@0','74234e98afe7498fb5daf1f36ac2d78acc339464f950703b8c019892f982b90b',0,0,NULL,0);
INSERT INTO "edges" VALUES(3,19,2520108734968861358,'kept','conformance','dump-01e338e451db~czev47i4atobm725mbd7kekjyqo',5763764411054688548,'open',NULL,'cancel','chain',0,NULL,'conformance@0','74234e98afe7498fb5daf1f36ac2d78acc339464f950703b8c019892f982b90b',0,0,NULL,0);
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
INSERT INTO "events" VALUES(1,1,'EXECUTION_STARTED','{"workflow":"conformance","code_version":"0","queue":"queue-39717b0b9a05","input":null,"parent":null,"cancel":false}',NULL,0,1,NULL,NULL,'key-52aa074361ae','b41ce443a79a5b6af2152c8650fbe012f62305bfa0b524d59a111127ad8eda98',NULL,1798673649034,NULL);
INSERT INTO "events" VALUES(2,1,'EXECUTION_STARTED','{"workflow":"conformance","code_version":"0","queue":null,"input":null,"parent":null,"cancel":false}',NULL,0,1,NULL,NULL,'key-de1088b1e191','31df234a6e68e0098174d87f04e443fcd399de7f58ebfcab036bc3e681151619',NULL,1798673649038,NULL);
INSERT INTO "events" VALUES(3,1,'EXECUTION_STARTED','{"workflow":"conformance","code_version":"0","queue":"queue-ddd6d920feb1","input":null,"parent":null,"cancel":false}',NULL,0,1,NULL,NULL,'key-7b6f5dcefa8d','24f465ea8aeab10225488476ab9931503f56f9187b1f166624c5457d9c27bc1e',NULL,1798673649047,NULL);
INSERT INTO "events" VALUES(4,1,'EXECUTION_STARTED','{"workflow":"conformance","code_version":"0","queue":"queue-ddd6d920feb1","input":null,"parent":null,"cancel":false}',NULL,0,1,NULL,NULL,'key-9fd86e86e154','7f5d801ccdf829ec5c0ecd65d90e375f2522bd45cc2f1f5a7fc13cf1accfe9b3',NULL,1798673649059,NULL);
INSERT INTO "events" VALUES(5,1,'EXECUTION_STARTED','{"workflow":"conformance","code_version":"0","queue":"queue-39717b0b9a05","input":null,"parent":null,"cancel":false}',NULL,0,1,NULL,NULL,'key-8d214f8b40b3','d47476b85c08b9d4cb2e5ecaee36f95d935972db70176c5bf4041375f1daa0e6',NULL,1798673649062,NULL);
INSERT INTO "events" VALUES(5,2,'loaded','{"loom.value":"8dd8c429f56aeaccae1c540f78a366e07f80c0a73bb128291b6bca3ba349abc9","bytes":7}',NULL,4294967297,0,NULL,NULL,'key-6a813437107e','6c0baa31ea792ed600b36172290ea17bc7671983fb6f674a810a96c1f102d967',NULL,1798673649072,NULL);
INSERT INTO "events" VALUES(5,3,'CHILD_STARTED','{"key":"done","child":{"namespace":"conformance","execution_id":"dump-5807d2e2cd82~cyw6ss7cuwamovqm73stiifoskw","incarnation":"6282675399633625017"},"workflow":"conformance","attached":false}',NULL,4294967297,1,NULL,NULL,'key-bd3580688c7e','792b2afb68ebce1405129205646cbc9a5d0d55faff170a12ffa2a1d0943f92e6',NULL,1798673649075,NULL);
INSERT INTO "events" VALUES(5,4,'CHILD_STARTED','{"key":"open","child":{"namespace":"conformance","execution_id":"dump-5807d2e2cd82~cnnfyhzwj6yztakcrevqt3zlqxv","incarnation":"2346421049666074661"},"workflow":"conformance","attached":false}',NULL,4294967297,1,NULL,NULL,'key-2aca16408e69','f6cdc7e326415f9bf64c8cff6d3d23ebff2a6d0ff0c2085d6cefafd6de3c0616',NULL,1798673649078,NULL);
INSERT INTO "events" VALUES(5,5,'EXECUTION_SUSPENDED','{"waits":[{"id":"open","child":{"key":"open"}},{"id":"mail","message":{"name":"mail","key":"k"}}],"seen_cancel_seq":null}',NULL,4294967297,1,NULL,NULL,'key-351e2ade24a6','3ca50406d96d0c2925aa5a3f75b0c561770f5c629126d0b78da7325df5466192',NULL,1798673649087,NULL);
INSERT INTO "events" VALUES(6,1,'EXECUTION_STARTED','{"workflow":"conformance","code_version":"0","queue":"queue-39717b0b9a05","input":null,"parent":{"namespace":"conformance","execution_id":"dump-5807d2e2cd82","incarnation":"3076421750081529394","key":"done"},"cancel":false}',NULL,0,1,NULL,NULL,NULL,NULL,NULL,1798673649075,NULL);
INSERT INTO "events" VALUES(6,2,'EXECUTION_COMPLETED','{"paid":3}',NULL,4294967297,1,NULL,NULL,'key-2d9561847c13','684b01e53eccc1ee693f135b47b92e9cc85483298952163da825dd630cf7374f',NULL,1798673649084,NULL);
INSERT INTO "events" VALUES(7,1,'EXECUTION_STARTED','{"workflow":"conformance","code_version":"0","queue":"queue-39717b0b9a05","input":null,"parent":{"namespace":"conformance","execution_id":"dump-5807d2e2cd82","incarnation":"3076421750081529394","key":"open"},"cancel":false}',NULL,0,1,NULL,NULL,NULL,NULL,NULL,1798673649078,NULL);
INSERT INTO "events" VALUES(8,1,'EXECUTION_STARTED','{"workflow":"conformance","code_version":"0","queue":"queue-39717b0b9a05","input":null,"parent":null,"cancel":false}',NULL,0,1,NULL,NULL,'key-6710475bbe92','ecf4ddf412f17edc62fb445d04ccfce7c8de1339a5eef62ee6fd4ed4a7f4244f',NULL,1798673649090,NULL);
INSERT INTO "events" VALUES(8,2,'EXECUTION_SUSPENDED','{"waits":[{"id":"mail","message":{"name":"mail","key":null}}],"seen_cancel_seq":null}',NULL,4294967297,1,NULL,NULL,'key-aecfa7ae35c3','8433047d15bf31a158c9489a650ccdcf2666ec416736b708251ee5f6a74f496e',NULL,1798673649093,NULL);
INSERT INTO "events" VALUES(8,3,'MESSAGE_CONSUMED','{"message_id":"message-491c624ad6c5","name":"mail","key":null,"payload":{"text":"é\\u0000"},"wait":"mail"}',NULL,4294967298,1,NULL,NULL,NULL,NULL,NULL,1798673649094,NULL);
INSERT INTO "events" VALUES(8,4,'EXECUTION_RESUMED','{"wait":"mail","keys":null,"by":"send"}',NULL,4294967298,1,NULL,2,NULL,NULL,NULL,1798673649094,NULL);
INSERT INTO "events" VALUES(9,1,'EXECUTION_STARTED','{"workflow":"conformance","code_version":"0","queue":"queue-39717b0b9a05","input":null,"parent":null,"cancel":false}',NULL,0,1,NULL,NULL,'key-77b3124a6570','46267819b242eda7310f87a440f27e459455ce2d37ce12bcd01e08d323eb0a8e',NULL,1798673649099,NULL);
INSERT INTO "events" VALUES(9,2,'EXECUTION_SUSPENDED','{"waits":[{"id":"timer","timer":{"wake_at":1798677249100,"delay_ms":null}}],"seen_cancel_seq":null}',NULL,4294967297,1,NULL,NULL,'key-49ce7441f753','10cc5c7af7d540dca46b1c21a9e09b84d43bed9c49ab9e5a9507c5b8bcb66862',NULL,1798673649100,NULL);
INSERT INTO "events" VALUES(9,3,'EXECUTION_CANCEL_REQUESTED','{"by":"request","reason":null}',NULL,4294967297,1,NULL,NULL,NULL,NULL,NULL,1798673649101,NULL);
INSERT INTO "events" VALUES(9,4,'EXECUTION_RESUMED','{"wait":null,"keys":null,"by":"cancel"}',NULL,4294967298,1,NULL,2,NULL,NULL,NULL,1798673649101,NULL);
INSERT INTO "events" VALUES(10,1,'EXECUTION_STARTED','{"workflow":"conformance","code_version":"0","queue":"queue-39717b0b9a05","input":null,"parent":null,"cancel":false}',NULL,0,1,NULL,NULL,'key-67460ad00490','71dcab9dff452eaf161bfcf4bd1b733beb6308e2748b916283a807fbea426c61',NULL,1798673649102,NULL);
INSERT INTO "events" VALUES(10,2,'EXECUTION_COMPLETED','null',NULL,4294967297,1,NULL,NULL,'key-d2d131cc51d0','c85bec45ea7e3c05dbd27f640a086ca3fb845d5f6414f93faac099cbe8da445f',NULL,1798673649106,NULL);
INSERT INTO "events" VALUES(11,1,'EXECUTION_STARTED','{"workflow":"conformance","code_version":"0","queue":"queue-39717b0b9a05","input":null,"parent":null,"cancel":false}',NULL,0,1,NULL,NULL,'key-4bac632b6198','539a873d271fd344a991d63a28adceab2748f9c944f7be3bc734fc22b039942e',NULL,1798673649107,NULL);
INSERT INTO "events" VALUES(11,2,'EXECUTION_FAILED','null',NULL,4294967297,1,NULL,NULL,'key-69a85be3ea84','03ac010b91ec526abce5c0e4a82baccd146e4690918f6b8b1a95e93890d67660',NULL,1798673649109,NULL);
INSERT INTO "events" VALUES(12,1,'EXECUTION_STARTED','{"workflow":"conformance","code_version":"0","queue":"queue-39717b0b9a05","input":null,"parent":null,"cancel":false}',NULL,0,1,NULL,NULL,'key-abac3e5233ae','6429efcbbb04f58e97f5ba9a00a4e5f5cd6ac3041f5e567f649aa36a5a6f6a37',NULL,1798673649110,NULL);
INSERT INTO "events" VALUES(12,2,'EXECUTION_CANCEL_REQUESTED','{"by":"request","reason":null}',NULL,4294967297,1,NULL,NULL,NULL,NULL,NULL,1798673649114,NULL);
INSERT INTO "events" VALUES(12,3,'EXECUTION_CANCELLED','{"by":"request","reason":null,"detail":null}',NULL,4294967297,1,NULL,NULL,'key-08ddef69f443','3cad6f9740adafb0f91bf89a0682005428adafafaa8baed6fbaf1dfb906f66c0',NULL,1798673649115,NULL);
INSERT INTO "events" VALUES(13,1,'EXECUTION_STARTED','{"workflow":"conformance","code_version":"0","queue":"queue-39717b0b9a05","input":null,"parent":null,"cancel":false}',NULL,0,1,NULL,NULL,'key-026044cc3c7f','97fac16975586eae78b536a3eb2831f97bde521fb1a0abe25d6aa0c952de9e86',NULL,1798673649117,NULL);
INSERT INTO "events" VALUES(13,2,'EXECUTION_COMPLETED','null',NULL,4294967297,1,NULL,NULL,'key-2033030e8a5f','70a99ad41d9b139be85fe669cfc01d617ea541a852146336b0313e1c1c7d5760',NULL,1798673649120,NULL);
INSERT INTO "events" VALUES(15,1,'EXECUTION_STARTED','{"workflow":"conformance","code_version":"0","queue":"serial","input":null,"parent":null,"cancel":false}',NULL,0,1,NULL,NULL,'first','ee372e06c32c0af7a66b5aa436711fc1c8eb383035e553a7a907f32c37ffe062',NULL,1798673649128,NULL);
INSERT INTO "events" VALUES(15,2,'EXECUTION_CANCELLED','{"by":"request","reason":"a later start has replaced it","detail":null}',NULL,0,1,NULL,NULL,NULL,NULL,NULL,1798673649129,NULL);
INSERT INTO "events" VALUES(16,1,'EXECUTION_STARTED','{"workflow":"conformance","code_version":"0","queue":"serial","input":null,"parent":null,"cancel":false}',NULL,0,1,NULL,NULL,'replacement','ee372e06c32c0af7a66b5aa436711fc1c8eb383035e553a7a907f32c37ffe062',NULL,1798673649129,NULL);
INSERT INTO "events" VALUES(17,1,'EXECUTION_STARTED','{"workflow":"conformance","code_version":"0","queue":"queue-39717b0b9a05","input":null,"parent":null,"cancel":false}',NULL,0,1,NULL,NULL,'key-fcf23281c7e1','bc34dc3752829763187b6a54a9a4058ec271a59ed9912617a3319b74eae5971e',NULL,1798673649131,NULL);
INSERT INTO "events" VALUES(17,2,'CHILD_STARTED','{"key":"kept","child":{"namespace":"conformance","execution_id":"dump-01e338e451db~czev47i4atobm725mbd7kekjyqo","incarnation":"5763764411054688548"},"workflow":"conformance","attached":false}',NULL,4294967297,1,NULL,NULL,'key-0a4238482bac','0943dfc5c68619a1c8fccd7f59b17a570d6cd18b7b70902b953ea4969c2e095b',NULL,1798673649136,NULL);
INSERT INTO "events" VALUES(17,3,'EXECUTION_CONTINUED','{"next":{"namespace":"conformance","execution_id":"dump-01e338e451db","incarnation":"2520108734968861358"}}',NULL,4294967297,1,NULL,NULL,'key-f08c2d02069a','f8503219e1ea7f9d1ef7b0df4d03b20edb249c43d50e033f1fbea41f433aa1b1',NULL,1798673649142,NULL);
INSERT INTO "events" VALUES(18,1,'EXECUTION_STARTED','{"workflow":"conformance","code_version":"0","queue":"queue-39717b0b9a05","input":null,"parent":{"namespace":"conformance","execution_id":"dump-01e338e451db","incarnation":"4604167364741359907","key":"kept"},"cancel":false}',NULL,0,1,NULL,NULL,NULL,NULL,NULL,1798673649136,NULL);
INSERT INTO "events" VALUES(19,1,'EXECUTION_STARTED','{"workflow":"conformance","code_version":"0","queue":"queue-39717b0b9a05","input":null,"parent":null,"cancel":false}',NULL,4294967297,1,NULL,NULL,'start of the chain key-fcf23281c7e1',NULL,NULL,1798673649142,NULL);
INSERT INTO "events" VALUES(20,1,'EXECUTION_STARTED','{"workflow":"conformance","code_version":"0","queue":"queue-39717b0b9a05","input":null,"parent":null,"cancel":false}',NULL,0,1,NULL,NULL,'key-8cf078f1eee3','a8147c419b2e29b26d6ce5868dc6af9a61739c546e0eb5fc62d835ea1bdda432',NULL,1798673649145,NULL);
INSERT INTO "events" VALUES(21,1,'EXECUTION_STARTED','{"workflow":"conformance","code_version":"0","queue":"queue-39717b0b9a05","input":null,"parent":null,"cancel":false}',NULL,0,1,NULL,NULL,'key-ee97cdba259c','fe3b4cb6f26485c3b5e8492c9e34294c7c1b414dca162c14f3f0ffe1feb860e0',NULL,1798673649152,NULL);
INSERT INTO "events" VALUES(21,2,'EXECUTION_APPROVAL_REQUESTED','{"key":"refund"}',NULL,4294967297,1,NULL,NULL,'key-c69d0a181f81','754c53376a011de651030a021f840a422d247ee64c99a8bebdd4c77c535874dd',NULL,1798673649159,NULL);
INSERT INTO "events" VALUES(22,1,'EXECUTION_STARTED','{"workflow":"conformance","code_version":"0","queue":"queue-39717b0b9a05","input":null,"parent":null,"cancel":false}',NULL,0,1,NULL,NULL,'key-2ebd8f1da011','6307ec994ef03c1702a5d0b483b2e37a0907a97e959fa8e913c82a89cd5e69a2',NULL,1798673649154,NULL);
INSERT INTO "events" VALUES(22,2,'EXECUTION_SUSPENDED','{"waits":[{"id":"timer","timer":{"wake_at":1798673649157,"delay_ms":null}}],"seen_cancel_seq":null}',NULL,4294967297,1,NULL,NULL,'key-99b810fb96db','123908d176048618d0c15e7f20498447e826a8367be517f002663113380c8355',NULL,1798673649157,NULL);
INSERT INTO "events" VALUES(23,1,'EXECUTION_STARTED','{"workflow":"conformance","code_version":"0","queue":"queue-39717b0b9a05","input":null,"parent":null,"cancel":false}',NULL,0,1,NULL,NULL,'key-bf5d91b97193','31338565119159a40690f119cc7e0e2f19d011211f8ca87047f1d21fe5baae6e',NULL,1798673649161,NULL);
INSERT INTO "events" VALUES(23,2,'EXECUTION_SUSPENDED','{"waits":[{"id":"~budget 6fe6d663448c18703eb26f60da503d25 5 wait","timer":{"wake_at":null,"delay_ms":null}}],"seen_cancel_seq":null}',NULL,4294967297,1,NULL,NULL,'key-5f77321e99ac','56b63e9e79883e43dfab53fc7b8129b95892021517adf42facd13c32a32fe6a0',NULL,1798673649168,NULL);
INSERT INTO "events" VALUES(24,1,'EXECUTION_STARTED','{"workflow":"conformance","code_version":"0","queue":"q","input":null,"parent":null,"cancel":false,"schedule":{"name":"nightly","time":1798673649000,"offset_s":3600,"zone":"Europe/Berlin","rules":"VFppZjIAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAQAAAAEAAAAAAAAAVFppZjIAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAA8AAAABAAAABL/////b6Jh+P////+bDBdg/////5vV2vD/////nNmukP////+dpLWQ/////565kJD/////n4SXkP/////ICXGQ/////8znSxD/////zakXkP/////OokMQ/////8+SNBD/////0IIlEP/////RchYQ/////9G2lgD/////0li+gP/////SoU8Q/////9NjG5D/////1EsjkP/////VOdEg/////9Vn55D/////1ahzAP/////WKbQQ/////9csGhD/////2AmWEP/////ZAsGQ/////9npeBAAAAAAE01EEAAAAAAUM/qQAAAAABUj65AAAAAAFhPckAAAAAAXA82QAAAAABfzvpAAAAAAGOOvkAAAAAAZ06CQAAAAABrDkZAAAAAAG7y9EAAAAAAcrK4QAAAAAB2cnxAAAAAAHoyQEAAAAAAffIEQAAAAACBschAAAAAAIVxjEAAAAAAiTFQQAAAAACM8RRAAAAAAJCw2EAAAAAAlHCcQAAAAACYMGBAAAAAAJwVDkAAAAAAn9TSQAAAAACjlJZAAAAAAKdUWkAAAAAAqxQeQAAAAACu0+JAAAAAALKTpkAAAAAAtlNqQAAAAAC6Ey5AAAAAAL3S8kAAAAAAwZK2QAAAAADFd2RACAQIBAgECAQIBAgECAQMBAgECAQMBAgECAQIBAgECAQIBAgECAQIBAgECAQIBAgECAQIBAgECAQIBAgEAAAyIAAAAABwgAQQAAA4QAAkAACowAQ1MTVQAQ0VTVABDRVQAQ0VNVAAKQ0VULTFDRVNULE0zLjUuMCxNMTAuNS4wLzMK"}}',NULL,0,1,NULL,NULL,NULL,NULL,NULL,1798673649172,NULL);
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
INSERT INTO "firings" VALUES(8643596656560985198,1,1798673649000,NULL,1798673649172,'run','started','nightly~run-9eec7d853e48',NULL);
CREATE TABLE grants (
    head  INTEGER NOT NULL,
    token INTEGER NOT NULL,
    rule  TEXT    NOT NULL,
    owner TEXT,
    at    INTEGER NOT NULL,
    PRIMARY KEY (head, token)
) STRICT, WITHOUT ROWID;
INSERT INTO "grants" VALUES(5,4294967297,'claim','owner-fd91cc128fb1',1798673649066);
INSERT INTO "grants" VALUES(6,4294967297,'claim','owner-55ed7e560d67',1798673649082);
INSERT INTO "grants" VALUES(8,4294967297,'claim','owner-bdf4e12e6243',1798673649091);
INSERT INTO "grants" VALUES(9,4294967297,'claim','owner-b99b0d1c79e7',1798673649100);
INSERT INTO "grants" VALUES(10,4294967297,'claim','owner-511183d0b154',1798673649104);
INSERT INTO "grants" VALUES(11,4294967297,'claim','owner-cb5713632c3a',1798673649108);
INSERT INTO "grants" VALUES(12,4294967297,'claim','owner-8a949839b5c0',1798673649111);
INSERT INTO "grants" VALUES(13,4294967297,'claim','owner-c1c432c92686',1798673649117);
INSERT INTO "grants" VALUES(17,4294967297,'claim','owner-74c96035f5bf',1798673649134);
INSERT INTO "grants" VALUES(20,4294967297,'claim','owner-65fdd1d64054',1798673649146);
INSERT INTO "grants" VALUES(20,4294967298,'claim','owner-2f75f3bf6b81',1798673649148);
INSERT INTO "grants" VALUES(21,4294967297,'claim','owner-b8fa71b10cff',1798673649153);
INSERT INTO "grants" VALUES(22,4294967297,'claim','owner-4bdcf91910b7',1798673649156);
INSERT INTO "grants" VALUES(23,4294967297,'claim','owner-1b285f3f2a6a',1798673649162);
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
    delay_ms            INTEGER, rules INTEGER, subject TEXT, postponed_until INTEGER, deletion TEXT, rerun_of TEXT, rerun_as INTEGER, "group" TEXT, priority INTEGER, shares_slot INTEGER, successor INTEGER, inbox_mark TEXT, budgets TEXT, debts TEXT, debt_list TEXT, skips_unawaited INTEGER, heir INTEGER, debt_kinds TEXT,
    UNIQUE (namespace, execution_id)
) STRICT;
INSERT INTO "heads" VALUES(1,'conformance','dump-e873ed5a6f52',3375573692000325335,3375573692000325335,1,0,0,NULL,NULL,NULL,'pending',1,NULL,NULL,NULL,NULL,0,'conformance','0','queue-39717b0b9a05',NULL,NULL,NULL,NULL,NULL,3375573692000325335,NULL,NULL,NULL,0,NULL,116,1798673649034,1798673649034,NULL,NULL,NULL,NULL,9,NULL,0,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL);
INSERT INTO "heads" VALUES(2,'conformance','dump-7fe27aa708c9',6811734755500436162,6811734755500436162,1,1,0,NULL,NULL,NULL,'pending',1,NULL,NULL,NULL,NULL,0,'conformance','0',NULL,NULL,1798677249038,NULL,NULL,NULL,6811734755500436162,NULL,NULL,NULL,0,NULL,100,1798673649038,1798673649038,NULL,NULL,NULL,NULL,9,NULL,0,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL);
INSERT INTO "heads" VALUES(3,'conformance','lanes-488abe432416',2324407051989544101,2324407051989544101,1,0,0,NULL,NULL,NULL,'pending',1,NULL,NULL,NULL,NULL,0,'conformance','0','queue-ddd6d920feb1',NULL,NULL,NULL,NULL,NULL,2324407051989544101,NULL,NULL,NULL,0,NULL,116,1798673649047,1798673649047,NULL,NULL,NULL,NULL,9,NULL,0,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,'acme',1,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL);
INSERT INTO "heads" VALUES(4,'conformance','lanes-0d5b92642568',4266564705809607320,4266564705809607320,1,0,0,NULL,NULL,NULL,'pending',1,NULL,NULL,NULL,NULL,0,'conformance','0','queue-ddd6d920feb1',NULL,NULL,NULL,NULL,NULL,4266564705809607320,NULL,NULL,NULL,0,NULL,116,1798673649059,1798673649059,NULL,NULL,NULL,NULL,9,NULL,0,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,'globex',NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL);
INSERT INTO "heads" VALUES(5,'conformance','dump-5807d2e2cd82',3076421750081529394,3076421750081529394,1,0,4294967297,'d6cbff9169584741767d99bc147ad4ddd701165a794d9d5e7eb8fbbc652b50ca',NULL,1798673709066,'parked',5,NULL,5,'[{"id":"open","child":{"key":"open"}},{"id":"mail","message":{"name":"mail","key":"k"}}]',NULL,0,'conformance','0','queue-39717b0b9a05',NULL,NULL,NULL,NULL,NULL,3076421750081529394,NULL,NULL,NULL,0,NULL,710,1798673649062,1798673649087,NULL,NULL,NULL,NULL,9,NULL,0,NULL,NULL,60000,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL);
INSERT INTO "heads" VALUES(6,'conformance','dump-5807d2e2cd82~cyw6ss7cuwamovqm73stiifoskw',6282675399633625017,6282675399633625017,1,0,4294967297,NULL,NULL,NULL,'completed',2,NULL,NULL,NULL,NULL,0,'conformance','0','queue-39717b0b9a05',NULL,NULL,5,3076421750081529394,'done',3076421750081529394,NULL,NULL,NULL,0,NULL,233,1798673649075,1798673649084,1798673649084,'completed','fa6e5718bd5d9417beaa3c279f83459c1c26d04df67ecbcdd5a0083389af72ab',NULL,9,NULL,0,NULL,NULL,60000,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL);
INSERT INTO "heads" VALUES(7,'conformance','dump-5807d2e2cd82~cnnfyhzwj6yztakcrevqt3zlqxv',2346421049666074661,2346421049666074661,1,0,0,NULL,NULL,NULL,'pending',1,NULL,NULL,NULL,NULL,0,'conformance','0','queue-39717b0b9a05',NULL,NULL,5,3076421750081529394,'open',3076421750081529394,NULL,NULL,NULL,0,NULL,223,1798673649078,1798673649078,NULL,NULL,NULL,NULL,9,NULL,0,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL);
INSERT INTO "heads" VALUES(8,'conformance','dump-10adb5a58dde',6746127897678576688,6746127897678576688,1,0,4294967298,NULL,NULL,NULL,'running',4,NULL,NULL,NULL,NULL,0,'conformance','0','queue-39717b0b9a05',NULL,NULL,NULL,NULL,NULL,6746127897678576688,NULL,NULL,NULL,0,NULL,347,1798673649090,1798673649094,NULL,NULL,NULL,NULL,9,NULL,0,NULL,NULL,60000,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL);
INSERT INTO "heads" VALUES(9,'conformance','dump-4dfc1f6c2947',1738008673853944882,1738008673853944882,1,0,4294967298,NULL,NULL,NULL,'running',4,NULL,NULL,NULL,NULL,0,'conformance','0','queue-39717b0b9a05',NULL,NULL,NULL,NULL,NULL,1738008673853944882,1798673649101,3,1798674249101,0,NULL,284,1798673649099,1798673649101,NULL,NULL,NULL,NULL,9,NULL,0,NULL,NULL,60000,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL);
INSERT INTO "heads" VALUES(10,'conformance','dump-55eb3b8226ed',7537747592288561762,7537747592288561762,1,0,4294967297,NULL,NULL,NULL,'completed',2,NULL,NULL,NULL,NULL,0,'conformance','0','queue-39717b0b9a05',NULL,NULL,NULL,NULL,NULL,7537747592288561762,NULL,NULL,NULL,0,NULL,120,1798673649102,1798673649106,1798673649106,'completed','74234e98afe7498fb5daf1f36ac2d78acc339464f950703b8c019892f982b90b',NULL,9,NULL,0,NULL,NULL,60000,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL);
INSERT INTO "heads" VALUES(11,'conformance','dump-75733f9941fd',3263396505940961258,3263396505940961258,1,0,4294967297,NULL,NULL,NULL,'failed',2,NULL,NULL,NULL,NULL,0,'conformance','0','queue-39717b0b9a05',NULL,NULL,NULL,NULL,NULL,3263396505940961258,NULL,NULL,NULL,0,NULL,120,1798673649107,1798673649109,1798673649109,'failed','74234e98afe7498fb5daf1f36ac2d78acc339464f950703b8c019892f982b90b',NULL,9,NULL,0,NULL,NULL,60000,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL);
INSERT INTO "heads" VALUES(12,'conformance','dump-5aa01e8fe817',2780833536263838524,2780833536263838524,1,0,4294967297,NULL,NULL,NULL,'cancelled',3,NULL,NULL,NULL,NULL,0,'conformance','0','queue-39717b0b9a05',NULL,NULL,NULL,NULL,NULL,2780833536263838524,1798673649114,2,NULL,0,NULL,190,1798673649110,1798673649115,1798673649115,'cancelled','a723364d1fcd892c771c8d912aed4007e60b5995ed3239220993916027c3b112',NULL,9,NULL,0,NULL,NULL,60000,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL);
INSERT INTO "heads" VALUES(13,'conformance','dump-f0e0f4085bd3',2937801512142328237,2937801512142328237,1,0,4294967297,NULL,NULL,NULL,'completed',2,NULL,NULL,NULL,NULL,0,'conformance','0','queue-39717b0b9a05',NULL,NULL,NULL,NULL,NULL,2937801512142328237,NULL,NULL,NULL,0,NULL,120,1798673649117,1798673649120,1798673649120,'completed','74234e98afe7498fb5daf1f36ac2d78acc339464f950703b8c019892f982b90b',NULL,9,NULL,0,NULL,NULL,60000,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL);
INSERT INTO "heads" VALUES(14,'conformance','dump-ddd51729b489',1634655998061390511,1634655998061390511,1,0,4294967297,NULL,NULL,NULL,'deleted',2,NULL,NULL,NULL,NULL,0,'conformance','0','queue-39717b0b9a05',NULL,NULL,NULL,NULL,NULL,1634655998061390511,NULL,NULL,NULL,0,NULL,0,1798673649122,1798673649127,1798673649125,'completed','74234e98afe7498fb5daf1f36ac2d78acc339464f950703b8c019892f982b90b',NULL,9,NULL,0,NULL,NULL,60000,NULL,NULL,NULL,NULL,'a request of a client',NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL);
INSERT INTO "heads" VALUES(15,'conformance','serial~4701138238629345910',4701138238629345910,4701138238629345910,1,0,0,NULL,NULL,NULL,'cancelled',2,NULL,NULL,NULL,NULL,0,'conformance','0','serial',NULL,NULL,NULL,NULL,NULL,4701138238629345910,NULL,NULL,NULL,0,NULL,175,1798673649128,1798673649129,1798673649129,'cancelled','4cfd92ec61b574b658c6e2b96f6b26bb57a57ff7a9a94a1d853e54d15e06f8d9',NULL,9,NULL,0,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,4567490719656562803,'',NULL,NULL,NULL,NULL,NULL,NULL);
INSERT INTO "heads" VALUES(16,'conformance','serial',4567490719656562803,4567490719656562803,1,0,0,NULL,NULL,NULL,'pending',1,NULL,NULL,NULL,NULL,0,'conformance','0','serial',NULL,NULL,NULL,NULL,NULL,4567490719656562803,NULL,NULL,NULL,0,NULL,104,1798673649129,1798673649129,NULL,NULL,NULL,NULL,9,NULL,0,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,'',NULL,NULL,NULL,NULL,NULL,NULL);
INSERT INTO "heads" VALUES(17,'conformance','dump-01e338e451db~4604167364741359907',4604167364741359907,4604167364741359907,1,0,4294967297,NULL,NULL,NULL,'continued',3,NULL,NULL,NULL,NULL,0,'conformance','0','queue-39717b0b9a05',NULL,NULL,NULL,NULL,NULL,4604167364741359907,NULL,NULL,NULL,0,NULL,414,1798673649131,1798673649142,1798673649142,'continued','d70a55a75579b94c4aa72282a660de03bf32c1d15631bbc4a32dc7d00dfc6720',NULL,9,NULL,0,NULL,NULL,60000,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL);
INSERT INTO "heads" VALUES(18,'conformance','dump-01e338e451db~czev47i4atobm725mbd7kekjyqo',5763764411054688548,5763764411054688548,1,0,0,NULL,NULL,NULL,'pending',1,NULL,NULL,NULL,NULL,0,'conformance','0','queue-39717b0b9a05',NULL,NULL,17,4604167364741359907,'kept',4604167364741359907,NULL,NULL,NULL,0,NULL,223,1798673649136,1798673649136,NULL,NULL,NULL,NULL,9,NULL,0,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL);
INSERT INTO "heads" VALUES(19,'conformance','dump-01e338e451db',2520108734968861358,4604167364741359907,2,0,4294967297,NULL,NULL,NULL,'pending',1,NULL,NULL,NULL,NULL,0,'conformance','0','queue-39717b0b9a05',NULL,NULL,NULL,NULL,NULL,4604167364741359907,NULL,NULL,NULL,0,NULL,116,1798673649142,1798673649142,NULL,NULL,NULL,NULL,9,NULL,0,NULL,NULL,60000,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL);
INSERT INTO "heads" VALUES(20,'conformance','dump-31a55b1cdd0a',863036168315632021,863036168315632021,1,0,4294967298,'3d38a54ca27a9c43085bbcdc34ecb819484f31b3e65f3cfc44cf0a4829a97c6b','owner-2f75f3bf6b81',1798673709148,'running',1,NULL,NULL,NULL,NULL,0,'conformance','0','queue-39717b0b9a05',NULL,NULL,NULL,NULL,NULL,863036168315632021,NULL,NULL,NULL,1,NULL,116,1798673649145,1798673649146,NULL,NULL,NULL,NULL,9,NULL,0,NULL,NULL,60000,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL);
INSERT INTO "heads" VALUES(21,'conformance','dump-1d306c96f05b',6865610098828145061,6865610098828145061,1,0,4294967297,'0ed4fd6e7dffe9ca5b5cf0a32fa256cb6d3a81528673c1ca3905f35253664a77','owner-b8fa71b10cff',1798673709153,'running',2,NULL,NULL,NULL,NULL,0,'conformance','0','queue-39717b0b9a05',NULL,NULL,NULL,NULL,NULL,6865610098828145061,NULL,NULL,NULL,0,NULL,132,1798673649152,1798673649153,NULL,NULL,NULL,NULL,9,NULL,0,NULL,NULL,60000,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL);
INSERT INTO "heads" VALUES(22,'conformance','dump-1370d48d5a31',5682202574261443933,5682202574261443933,1,0,4294967297,NULL,NULL,NULL,'parked',2,NULL,2,'[{"id":"timer","timer":{"wake_at":1798673649157,"delay_ms":null}}]',1798673649157,0,'conformance','0','queue-39717b0b9a05',NULL,NULL,NULL,NULL,NULL,5682202574261443933,NULL,NULL,NULL,0,NULL,215,1798673649154,1798673649157,NULL,NULL,NULL,NULL,9,NULL,0,NULL,NULL,60000,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL);
INSERT INTO "heads" VALUES(23,'conformance','dump-dd9a3eae74a8',8935511716914541113,8935511716914541113,1,0,4294967297,'f59a3892eb9d039f1ef0c5ea6d55cf31e0a8be3111320887a6712d66cd0f43e6',NULL,1798673709162,'parked',2,NULL,2,'[{"id":"~budget 6fe6d663448c18703eb26f60da503d25 5 wait","timer":{"wake_at":null,"delay_ms":null}}]',NULL,0,'conformance','0','queue-39717b0b9a05',NULL,NULL,NULL,NULL,NULL,8935511716914541113,NULL,NULL,NULL,0,NULL,248,1798673649161,1798673649168,NULL,NULL,NULL,NULL,9,NULL,0,NULL,NULL,60000,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,'[{"id":"6fe6d663448c18703eb26f60da503d25","unit":"usd","amount":"10","name":"budget-e376a03af40a","key":"acme","chain":null,"then":"wait"}]',NULL,NULL,NULL,NULL,NULL);
INSERT INTO "heads" VALUES(24,'dumped','nightly~run-9eec7d853e48',3316728111096417976,3316728111096417976,1,0,0,NULL,NULL,NULL,'pending',1,NULL,NULL,NULL,NULL,0,'conformance','0','q',NULL,NULL,NULL,NULL,NULL,3316728111096417976,NULL,NULL,NULL,0,NULL,1140,1798673649172,1798673649172,NULL,NULL,NULL,NULL,9,NULL,0,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL);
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
INSERT INTO "inbox" VALUES(5,'message-ae74667f567a',1,'mail','other','{"x":1}',NULL,1798673649089,0,NULL,NULL,'{"x":"Decimal"}',NULL,NULL,NULL,NULL);
INSERT INTO "inbox" VALUES(8,'message-491c624ad6c5',1,'mail',NULL,'{"text":"é\\u0000"}',NULL,1798673649094,1,3,1798673649094,NULL,NULL,NULL,NULL,NULL);
INSERT INTO "inbox" VALUES(19,'message-8ee0c0d07316',1,'mail',NULL,'null',NULL,1798673649138,0,NULL,NULL,NULL,NULL,NULL,NULL,NULL);
CREATE TABLE lane_changes (
    id       INTEGER PRIMARY KEY,
    place    TEXT NOT NULL,
    "group"  TEXT NOT NULL,
    priority INTEGER NOT NULL, -- the highest of the executions that it may concern
    freed_at INTEGER -- when a slot became free, or a limit changed
);
INSERT INTO "lane_changes" VALUES(1,'conformance/queue-ddd6d920feb1','globex',0,NULL);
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
INSERT INTO "lanes" VALUES('conformance/queue-ddd6d920feb1','acme','9 1 2 conformance@0','conformance@0',9,0,1,1,NULL,1,0);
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
INSERT INTO "leader_leases" VALUES('dumped','somebody',1,1798673650195,NULL,1000);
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
INSERT INTO "limits" VALUES(1,'conformance','queue-ddd6d920feb1','*',NULL,0,NULL,NULL,NULL,1798673649040);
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
INSERT INTO "nodes" VALUES('timers.old','timers','0.1.0','["redrives"]',1798673649196);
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
INSERT INTO "outbox" VALUES(1,1,'loom.notify-resume.v1','conformance/dump-e873ed5a6f52','{"namespace":"conformance","execution":"dump-e873ed5a6f52","incarnation":"3375573692000325335","queue":"queue-39717b0b9a05","workflow":"conformance","reason":"started","sequence":1}',NULL,1798673649034,0,NULL);
INSERT INTO "outbox" VALUES(2,3,'loom.notify-resume.v1','conformance/lanes-488abe432416','{"namespace":"conformance","execution":"lanes-488abe432416","incarnation":"2324407051989544101","queue":"queue-ddd6d920feb1","workflow":"conformance","reason":"started","sequence":1}',NULL,1798673649047,0,NULL);
INSERT INTO "outbox" VALUES(3,4,'loom.notify-resume.v1','conformance/lanes-0d5b92642568','{"namespace":"conformance","execution":"lanes-0d5b92642568","incarnation":"4266564705809607320","queue":"queue-ddd6d920feb1","workflow":"conformance","reason":"started","sequence":1}',NULL,1798673649059,0,NULL);
INSERT INTO "outbox" VALUES(4,5,'loom.notify-resume.v1','conformance/dump-5807d2e2cd82','{"namespace":"conformance","execution":"dump-5807d2e2cd82","incarnation":"3076421750081529394","queue":"queue-39717b0b9a05","workflow":"conformance","reason":"started","sequence":1}',NULL,1798673649062,0,NULL);
INSERT INTO "outbox" VALUES(5,6,'loom.notify-resume.v1','conformance/dump-5807d2e2cd82~cyw6ss7cuwamovqm73stiifoskw','{"namespace":"conformance","execution":"dump-5807d2e2cd82~cyw6ss7cuwamovqm73stiifoskw","incarnation":"6282675399633625017","queue":"queue-39717b0b9a05","workflow":"conformance","reason":"started","sequence":1}',NULL,1798673649075,0,NULL);
INSERT INTO "outbox" VALUES(6,7,'loom.notify-resume.v1','conformance/dump-5807d2e2cd82~cnnfyhzwj6yztakcrevqt3zlqxv','{"namespace":"conformance","execution":"dump-5807d2e2cd82~cnnfyhzwj6yztakcrevqt3zlqxv","incarnation":"2346421049666074661","queue":"queue-39717b0b9a05","workflow":"conformance","reason":"started","sequence":1}',NULL,1798673649078,0,NULL);
INSERT INTO "outbox" VALUES(7,6,'loom.child-done.v1','conformance/dump-5807d2e2cd82','{"namespace":"conformance","parent":"dump-5807d2e2cd82","parent_incarnation":"3076421750081529394","child_key":"done","child":"dump-5807d2e2cd82~cyw6ss7cuwamovqm73stiifoskw","child_incarnation":"6282675399633625017","status":"completed","sequence":2}',NULL,1798673649084,0,NULL);
INSERT INTO "outbox" VALUES(8,5,'loom.execution-parked.v1','conformance/dump-5807d2e2cd82','{"namespace":"conformance","execution":"dump-5807d2e2cd82","incarnation":"3076421750081529394","park_seq":5,"wait_kinds":["child","message"]}',NULL,1798673649087,0,NULL);
INSERT INTO "outbox" VALUES(9,8,'loom.notify-resume.v1','conformance/dump-10adb5a58dde','{"namespace":"conformance","execution":"dump-10adb5a58dde","incarnation":"6746127897678576688","queue":"queue-39717b0b9a05","workflow":"conformance","reason":"started","sequence":1}',NULL,1798673649090,0,NULL);
INSERT INTO "outbox" VALUES(10,8,'loom.execution-parked.v1','conformance/dump-10adb5a58dde','{"namespace":"conformance","execution":"dump-10adb5a58dde","incarnation":"6746127897678576688","park_seq":2,"wait_kinds":["message"]}',NULL,1798673649093,0,NULL);
INSERT INTO "outbox" VALUES(11,8,'loom.notify-resume.v1','conformance/dump-10adb5a58dde','{"namespace":"conformance","execution":"dump-10adb5a58dde","incarnation":"6746127897678576688","queue":"queue-39717b0b9a05","workflow":"conformance","reason":"send","sequence":4}',NULL,1798673649094,0,NULL);
INSERT INTO "outbox" VALUES(12,9,'loom.notify-resume.v1','conformance/dump-4dfc1f6c2947','{"namespace":"conformance","execution":"dump-4dfc1f6c2947","incarnation":"1738008673853944882","queue":"queue-39717b0b9a05","workflow":"conformance","reason":"started","sequence":1}',NULL,1798673649099,0,NULL);
INSERT INTO "outbox" VALUES(13,9,'loom.execution-parked.v1','conformance/dump-4dfc1f6c2947','{"namespace":"conformance","execution":"dump-4dfc1f6c2947","incarnation":"1738008673853944882","park_seq":2,"wait_kinds":["timer"]}',NULL,1798673649100,0,NULL);
INSERT INTO "outbox" VALUES(14,9,'loom.execution-parked.v1','conformance/dump-4dfc1f6c2947','{"namespace":"conformance","execution":"dump-4dfc1f6c2947","incarnation":"1738008673853944882","park_seq":2,"wait_kinds":[]}',NULL,1798673649101,0,NULL);
INSERT INTO "outbox" VALUES(15,9,'loom.notify-resume.v1','conformance/dump-4dfc1f6c2947','{"namespace":"conformance","execution":"dump-4dfc1f6c2947","incarnation":"1738008673853944882","queue":"queue-39717b0b9a05","workflow":"conformance","reason":"cancel","sequence":4}',NULL,1798673649101,0,NULL);
INSERT INTO "outbox" VALUES(16,10,'loom.notify-resume.v1','conformance/dump-55eb3b8226ed','{"namespace":"conformance","execution":"dump-55eb3b8226ed","incarnation":"7537747592288561762","queue":"queue-39717b0b9a05","workflow":"conformance","reason":"started","sequence":1}',NULL,1798673649102,0,NULL);
INSERT INTO "outbox" VALUES(17,11,'loom.notify-resume.v1','conformance/dump-75733f9941fd','{"namespace":"conformance","execution":"dump-75733f9941fd","incarnation":"3263396505940961258","queue":"queue-39717b0b9a05","workflow":"conformance","reason":"started","sequence":1}',NULL,1798673649107,0,NULL);
INSERT INTO "outbox" VALUES(18,12,'loom.notify-resume.v1','conformance/dump-5aa01e8fe817','{"namespace":"conformance","execution":"dump-5aa01e8fe817","incarnation":"2780833536263838524","queue":"queue-39717b0b9a05","workflow":"conformance","reason":"started","sequence":1}',NULL,1798673649110,0,NULL);
INSERT INTO "outbox" VALUES(19,12,'loom.notify-resume.v1','conformance/dump-5aa01e8fe817','{"namespace":"conformance","execution":"dump-5aa01e8fe817","incarnation":"2780833536263838524","queue":null,"workflow":"conformance","reason":"cancel","sequence":2}',NULL,1798673649114,0,NULL);
INSERT INTO "outbox" VALUES(20,13,'loom.notify-resume.v1','conformance/dump-f0e0f4085bd3','{"namespace":"conformance","execution":"dump-f0e0f4085bd3","incarnation":"2937801512142328237","queue":"queue-39717b0b9a05","workflow":"conformance","reason":"started","sequence":1}',NULL,1798673649117,0,NULL);
INSERT INTO "outbox" VALUES(21,14,'loom.notify-resume.v1','conformance/dump-ddd51729b489','{"namespace":"conformance","execution":"dump-ddd51729b489","incarnation":"1634655998061390511","queue":"queue-39717b0b9a05","workflow":"conformance","reason":"started","sequence":1}',NULL,1798673649122,0,NULL);
INSERT INTO "outbox" VALUES(22,15,'loom.notify-resume.v1','conformance/serial','{"namespace":"conformance","execution":"serial","incarnation":"4701138238629345910","queue":"serial","workflow":"conformance","reason":"started","sequence":1}',NULL,1798673649128,0,NULL);
INSERT INTO "outbox" VALUES(23,16,'loom.notify-resume.v1','conformance/serial','{"namespace":"conformance","execution":"serial","incarnation":"4567490719656562803","queue":"serial","workflow":"conformance","reason":"started","sequence":1}',NULL,1798673649129,0,NULL);
INSERT INTO "outbox" VALUES(24,17,'loom.notify-resume.v1','conformance/dump-01e338e451db','{"namespace":"conformance","execution":"dump-01e338e451db","incarnation":"4604167364741359907","queue":"queue-39717b0b9a05","workflow":"conformance","reason":"started","sequence":1}',NULL,1798673649131,0,NULL);
INSERT INTO "outbox" VALUES(25,18,'loom.notify-resume.v1','conformance/dump-01e338e451db~czev47i4atobm725mbd7kekjyqo','{"namespace":"conformance","execution":"dump-01e338e451db~czev47i4atobm725mbd7kekjyqo","incarnation":"5763764411054688548","queue":"queue-39717b0b9a05","workflow":"conformance","reason":"started","sequence":1}',NULL,1798673649136,0,NULL);
INSERT INTO "outbox" VALUES(26,17,'loom.notify-resume.v1','conformance/dump-01e338e451db','{"namespace":"conformance","execution":"dump-01e338e451db","incarnation":"4604167364741359907","queue":null,"workflow":"conformance","reason":"send","sequence":2}',NULL,1798673649138,0,NULL);
INSERT INTO "outbox" VALUES(27,19,'loom.notify-resume.v1','conformance/dump-01e338e451db','{"namespace":"conformance","execution":"dump-01e338e451db","incarnation":"2520108734968861358","queue":"queue-39717b0b9a05","workflow":"conformance","reason":"continued","sequence":1}',NULL,1798673649142,0,NULL);
INSERT INTO "outbox" VALUES(28,20,'loom.notify-resume.v1','conformance/dump-31a55b1cdd0a','{"namespace":"conformance","execution":"dump-31a55b1cdd0a","incarnation":"863036168315632021","queue":"queue-39717b0b9a05","workflow":"conformance","reason":"started","sequence":1}',NULL,1798673649145,0,NULL);
INSERT INTO "outbox" VALUES(29,20,'loom.notify-resume.v1','conformance/dump-31a55b1cdd0a','{"namespace":"conformance","execution":"dump-31a55b1cdd0a","incarnation":"863036168315632021","queue":"queue-39717b0b9a05","workflow":"conformance","reason":"released","sequence":1}',NULL,1798673649147,0,NULL);
INSERT INTO "outbox" VALUES(30,21,'loom.notify-resume.v1','conformance/dump-1d306c96f05b','{"namespace":"conformance","execution":"dump-1d306c96f05b","incarnation":"6865610098828145061","queue":"queue-39717b0b9a05","workflow":"conformance","reason":"started","sequence":1}',NULL,1798673649152,0,NULL);
INSERT INTO "outbox" VALUES(31,22,'loom.notify-resume.v1','conformance/dump-1370d48d5a31','{"namespace":"conformance","execution":"dump-1370d48d5a31","incarnation":"5682202574261443933","queue":"queue-39717b0b9a05","workflow":"conformance","reason":"started","sequence":1}',NULL,1798673649154,0,NULL);
INSERT INTO "outbox" VALUES(32,22,'loom.execution-parked.v1','conformance/dump-1370d48d5a31','{"namespace":"conformance","execution":"dump-1370d48d5a31","incarnation":"5682202574261443933","park_seq":2,"wait_kinds":["timer"]}',NULL,1798673649157,0,NULL);
INSERT INTO "outbox" VALUES(33,23,'loom.notify-resume.v1','conformance/dump-dd9a3eae74a8','{"namespace":"conformance","execution":"dump-dd9a3eae74a8","incarnation":"8935511716914541113","queue":"queue-39717b0b9a05","workflow":"conformance","reason":"started","sequence":1}',NULL,1798673649161,0,NULL);
INSERT INTO "outbox" VALUES(34,23,'loom.execution-parked.v1','conformance/dump-dd9a3eae74a8','{"namespace":"conformance","execution":"dump-dd9a3eae74a8","incarnation":"8935511716914541113","park_seq":2,"wait_kinds":["timer"]}',NULL,1798673649168,0,NULL);
INSERT INTO "outbox" VALUES(35,0,'loom.execution-parked.v1','dumped/nightly~schedule','{"namespace":"dumped","execution":"nightly~schedule","incarnation":"0","park_seq":0,"wait_kinds":["schedule"]}',NULL,1798673649170,0,NULL);
INSERT INTO "outbox" VALUES(36,24,'loom.notify-resume.v1','dumped/nightly~run-9eec7d853e48','{"namespace":"dumped","execution":"nightly~run-9eec7d853e48","incarnation":"3316728111096417976","queue":"q","workflow":"conformance","reason":"started","sequence":1}',NULL,1798673649172,0,NULL);
INSERT INTO "outbox" VALUES(37,22,'loom.execution-parked.v1','conformance/dump-1370d48d5a31','{"namespace":"conformance","execution":"dump-1370d48d5a31","incarnation":"5682202574261443933","park_seq":2,"wait_kinds":["timer"]}',NULL,1798673649181,0,NULL);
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
INSERT INTO "polls" VALUES('conformance','queue-ddd6d920feb1','conformance@0','owner-ce062b8942ea',1798673649057,NULL,NULL);
INSERT INTO "polls" VALUES('dumped','q','conformance@0','worker',1798673649152,NULL,NULL);
CREATE TABLE queues (
    namespace TEXT    NOT NULL,
    name      TEXT    NOT NULL,
    paused    INTEGER NOT NULL DEFAULT 0, paused_at INTEGER, paused_by TEXT, turn INTEGER NOT NULL DEFAULT 0, last_turn INTEGER NOT NULL DEFAULT 0,
    PRIMARY KEY (namespace, name)
) STRICT, WITHOUT ROWID;
INSERT INTO "queues" VALUES('conformance','queue-ddd6d920feb1',1,1798673649061,NULL,0,1);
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
INSERT INTO "rates" VALUES('conformance','rate-3ef7a7fa0a79','',1798673649160000,1000000000000000,0,1798673649160,2798673660000,'{}',0);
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
INSERT INTO "refusals" VALUES(20,4294967297,'events','stale',4294967298,1,1798673649150,1798673649150);
CREATE TABLE repairs (
    repair     INTEGER PRIMARY KEY,
    head       INTEGER NOT NULL,
    at         INTEGER NOT NULL,
    actor      TEXT,
    findings   TEXT    NOT NULL, -- JSON
    old_values TEXT, -- JSON; null for an acceptance
    reason     TEXT  -- of an acceptance
) STRICT;
INSERT INTO "repairs" VALUES(1,22,1798673649181,NULL,'["head-behind: wake_at is 1 in the head, but 1798673649157 by the log"]','{"head":{"wake_at":1},"edges":[]}',NULL);
CREATE TABLE reports (
    number INTEGER PRIMARY KEY AUTOINCREMENT,
    head   INTEGER NOT NULL,
    step   TEXT    NOT NULL,
    start  INTEGER NOT NULL, -- the place of the first value among those of the step
    "values" TEXT  NOT NULL, -- a JSON array
    fence  INTEGER NOT NULL -- the token of the writer
, reported_at INTEGER) STRICT;
INSERT INTO "reports" VALUES(1,5,'answer',0,'["The","cat"]',4294967297,1798673649074);
CREATE TABLE reservations (
    namespace   TEXT NOT NULL,
    budget_id   TEXT NOT NULL,
    incarnation INTEGER NOT NULL,
    token       INTEGER NOT NULL,
    reservation INTEGER NOT NULL,
    amount      TEXT NOT NULL,
    PRIMARY KEY (incarnation, token, reservation, budget_id)
) STRICT;
INSERT INTO "reservations" VALUES('conformance','6fe6d663448c18703eb26f60da503d25',8935511716914541113,4294967297,0,'7.5');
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
INSERT INTO "schedules" VALUES('dumped','nightly',8643596656560985198,3,'0 3 * * *','Europe/Berlin',NULL,0,'skip','latest','{"workflow":"conformance","queue":"q","recreate":false}',1798673649170,NULL,1,'so that it stays as it is',NULL,NULL,NULL,1798673649175,NULL,1,'nightly~run-9eec7d853e48',0,NULL,0,NULL,NULL,NULL,NULL,0,NULL,NULL,'null',NULL,NULL,NULL,NULL,NULL);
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
INSERT INTO "seen_keys" VALUES('conformance','serial','call first',4701138238629345910,'ee372e06c32c0af7a66b5aa436711fc1c8eb383035e553a7a907f32c37ffe062','{"execution":{"namespace":"conformance","execution_id":"serial","incarnation":"4701138238629345910"},"chain":"4701138238629345910","token":"0","status":"pending","created":true}',1798673649128);
INSERT INTO "seen_keys" VALUES('conformance','serial','chain 4701138238629345910',4701138238629345910,NULL,NULL,1798673649129);
INSERT INTO "seen_keys" VALUES('conformance','serial','call replacement',4567490719656562803,'ee372e06c32c0af7a66b5aa436711fc1c8eb383035e553a7a907f32c37ffe062','{"execution":{"namespace":"conformance","execution_id":"serial","incarnation":"4567490719656562803"},"chain":"4567490719656562803","token":"0","status":"pending","created":true}',1798673649129);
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
INSERT INTO "tallies" VALUES(60000,'','',1798673640000,'cancelled',0,2,0);
INSERT INTO "tallies" VALUES(60000,'','',1798673640000,'completed',0,4,19);
INSERT INTO "tallies" VALUES(60000,'','',1798673640000,'failed',0,1,0);
INSERT INTO "tallies" VALUES(60000,'','',1798673640000,'started',0,23,0);
INSERT INTO "tallies" VALUES(60000,'','',1798673640000,'waiting',0,10,0);
INSERT INTO "tallies" VALUES(60000,'conformance','',1798673640000,'cancelled',0,2,0);
INSERT INTO "tallies" VALUES(60000,'conformance','',1798673640000,'completed',0,4,19);
INSERT INTO "tallies" VALUES(60000,'conformance','',1798673640000,'failed',0,1,0);
INSERT INTO "tallies" VALUES(60000,'conformance','',1798673640000,'started',0,22,0);
INSERT INTO "tallies" VALUES(60000,'conformance','',1798673640000,'waiting',0,9,0);
INSERT INTO "tallies" VALUES(60000,'conformance','conformance',1798673640000,'cancelled',0,2,0);
INSERT INTO "tallies" VALUES(60000,'conformance','conformance',1798673640000,'completed',3,2,6);
INSERT INTO "tallies" VALUES(60000,'conformance','conformance',1798673640000,'completed',4,1,4);
INSERT INTO "tallies" VALUES(60000,'conformance','conformance',1798673640000,'completed',9,1,9);
INSERT INTO "tallies" VALUES(60000,'conformance','conformance',1798673640000,'failed',0,1,0);
INSERT INTO "tallies" VALUES(60000,'conformance','conformance',1798673640000,'started',0,22,0);
INSERT INTO "tallies" VALUES(60000,'dumped','',1798673640000,'started',0,1,0);
INSERT INTO "tallies" VALUES(60000,'dumped','',1798673640000,'waiting',0,1,0);
INSERT INTO "tallies" VALUES(60000,'dumped','conformance',1798673640000,'started',0,1,0);
INSERT INTO "tallies" VALUES(1800000,'','',1798673400000,'cancelled',0,2,0);
INSERT INTO "tallies" VALUES(1800000,'','',1798673400000,'completed',0,4,19);
INSERT INTO "tallies" VALUES(1800000,'','',1798673400000,'failed',0,1,0);
INSERT INTO "tallies" VALUES(1800000,'','',1798673400000,'started',0,23,0);
INSERT INTO "tallies" VALUES(1800000,'','',1798673400000,'waiting',0,10,0);
INSERT INTO "tallies" VALUES(1800000,'conformance','',1798673400000,'cancelled',0,2,0);
INSERT INTO "tallies" VALUES(1800000,'conformance','',1798673400000,'completed',0,4,19);
INSERT INTO "tallies" VALUES(1800000,'conformance','',1798673400000,'failed',0,1,0);
INSERT INTO "tallies" VALUES(1800000,'conformance','',1798673400000,'started',0,22,0);
INSERT INTO "tallies" VALUES(1800000,'conformance','',1798673400000,'waiting',0,9,0);
INSERT INTO "tallies" VALUES(1800000,'conformance','conformance',1798673400000,'cancelled',0,2,0);
INSERT INTO "tallies" VALUES(1800000,'conformance','conformance',1798673400000,'completed',3,2,6);
INSERT INTO "tallies" VALUES(1800000,'conformance','conformance',1798673400000,'completed',4,1,4);
INSERT INTO "tallies" VALUES(1800000,'conformance','conformance',1798673400000,'completed',9,1,9);
INSERT INTO "tallies" VALUES(1800000,'conformance','conformance',1798673400000,'failed',0,1,0);
INSERT INTO "tallies" VALUES(1800000,'conformance','conformance',1798673400000,'started',0,22,0);
INSERT INTO "tallies" VALUES(1800000,'dumped','',1798673400000,'started',0,1,0);
INSERT INTO "tallies" VALUES(1800000,'dumped','',1798673400000,'waiting',0,1,0);
INSERT INTO "tallies" VALUES(1800000,'dumped','conformance',1798673400000,'started',0,1,0);
CREATE TABLE tally_cursor (
    one           INTEGER PRIMARY KEY CHECK (one = 1),
    counted_until INTEGER NOT NULL,
    backlogs      TEXT   NOT NULL, -- JSON: by namespace, at that time
    round         TEXT   NOT NULL -- the id of the round that wrote this row
) STRICT;
INSERT INTO "tally_cursor" VALUES(1,1798673649190,'{"conformance": 9, "dumped": 1, "": 10}','502a98c5cff5375a');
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
INSERT INTO "troubles" VALUES(11,3263396505940961258,0,'conformance','f05de1efbe7cca16','conformance','failed',1798673649109,0,'{"error": "failed", "message": "", "place": "", "source": "", "through": []}');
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
INSERT INTO "versions" VALUES('conformance','queue-ddd6d920feb1','conformance','0',1798673649057);
INSERT INTO "versions" VALUES('dumped','q','conformance','0',1798673649152);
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
DELETE FROM "sqlite_sequence";
INSERT INTO "sqlite_sequence" VALUES('outbox',37);
INSERT INTO "sqlite_sequence" VALUES('reports',1);
INSERT INTO "sqlite_sequence" VALUES('approvals',1);
COMMIT;
PRAGMA user_version = 32;
