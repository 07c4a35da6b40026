BEGIN TRANSACTION;
CREATE TABLE blobs (
    head  INTEGER NOT NULL,
    ref   TEXT    NOT NULL,
    bytes BLOB    NOT NULL,
    PRIMARY KEY (head, ref)
) STRICT;
CREATE TABLE clock (only INTEGER PRIMARY KEY CHECK (only = 1), seen_at INTEGER NOT NULL);
INSERT INTO "clock" VALUES(1,1704067231051);
CREATE TABLE duties (
    name     TEXT PRIMARY KEY,
    owner    TEXT,
    term     INTEGER NOT NULL,
    until    INTEGER,
    last_run INTEGER
) STRICT, WITHOUT ROWID;
INSERT INTO "duties" VALUES('relay','loom-dev',2,1704067251169,1704067221169);
INSERT INTO "duties" VALUES('retention.sweep','loom-dev',6,1704067272827,1704067212723);
INSERT INTO "duties" VALUES('supervisor.cancels','loom-dev',4,1704067240555,1704067225555);
INSERT INTO "duties" VALUES('supervisor.closes','loom-dev',4,1704067240558,1704067225558);
INSERT INTO "duties" VALUES('supervisor.deadlines','loom-dev',4,1704067240779,1704067225779);
INSERT INTO "duties" VALUES('supervisor.satisfied','loom-dev',4,1704067240895,1704067225895);
INSERT INTO "duties" VALUES('timers.overdue','loom-dev',4,1704067241118,1704067226118);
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
    close              TEXT    NOT NULL,
    scope              TEXT    NOT NULL,
    released           INTEGER NOT NULL,
    consumed_at_seq    INTEGER,
    UNIQUE (parent_head, parent_incarnation, child_key)
) STRICT;
INSERT INTO "edges" VALUES(1,15,4354958845159657603,'0/receives/0','default','parent~cmqz522mfh5vkq64j56tnn33jeu',280419519915589517,'open',NULL,'terminate','chain',0,NULL);
INSERT INTO "edges" VALUES(2,16,7426418929470205437,'0/receives/0','default','parent-not-resumed~csigsrxl6cf5agq2w5byet4cxtv',6115775637931277452,'completed','["ce5583b","to the child","ce5583b"]','terminate','chain',0,NULL);
INSERT INTO "edges" VALUES(3,17,2832230839736563401,'0/plain/0','default','gathering~c7ueid4yfopxwhget2cjcrhemv3',6500034834054350539,'completed','["ce5583b",null]','cancel','chain',0,NULL);
INSERT INTO "edges" VALUES(4,19,1715998338319328469,'attach/waiting','default','waiting',816377849053933732,'open',NULL,'cancel','chain',0,NULL);
INSERT INTO "edges" VALUES(5,18,4570385499986804861,'0/plain/0','default','raced~cwkkce3ydsjselxy32usgg6xtfr',2384325162732445962,'completed','["ce5583b",null]','cancel','chain',0,7);
INSERT INTO "edges" VALUES(6,17,2832230839736563401,'slow','default','gathering~cqjvwsjf3r2yjpb4srpcb2dyn6g',9139320597251127001,'open',NULL,'cancel','chain',0,NULL);
INSERT INTO "edges" VALUES(7,21,1920618707941322693,'cancel','default','left-children~cukl7vczzeva3uj34ldqvqzads4',1307175749503016470,'open',NULL,'cancel','chain',0,NULL);
INSERT INTO "edges" VALUES(8,18,4570385499986804861,'0/receives/0','default','raced~cflzejpkauvgppzxylaccsbcwvy',6609251983393660309,'open',NULL,'abandon','chain',1,NULL);
INSERT INTO "edges" VALUES(9,35,3428021867757862025,'carried','default','continued~cpfx2rjfzwpx7yl72twchzwiged',261084611564557358,'open',NULL,'cancel','chain',0,NULL);
INSERT INTO "edges" VALUES(10,21,1920618707941322693,'terminate','default','left-children~cuylw7j7dqftej37cjp4q72m455',9012859671024157944,'open',NULL,'terminate','chain',0,NULL);
INSERT INTO "edges" VALUES(11,21,1920618707941322693,'abandon','default','left-children~ckodp65wingagwjjtetdvcymdvc',9204297932145101209,'open',NULL,'abandon','chain',0,NULL);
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
INSERT INTO "events" VALUES(2,1,'EXECUTION_STARTED','{"workflow":"plain","code_version":"0","queue":"default","input":[{"about":1,"close":2,"heard":3,"nonce":4,"release":5,"ending":6}],"parent":null,"cancel":false}',NULL,0,1,NULL,NULL,'once','d8b7be7de180855a7ab7001579dc4cc8fc3334c5bec891e15a79cf2cf2b30612',NULL,1704067212984);
INSERT INTO "events" VALUES(2,2,'STEP_STARTED','{"command":"0/mark/0","type":"step","digest":"5eed25f9aa1c68139fe47d7ea93769c1"}',NULL,4294967297,1,NULL,NULL,'f31c62496a624d493e98ca2896d2a4ce','07d92650bcdbf116dbfa6de59a7ae4ef360739123f02f96380f49b7aa2bd57b6',NULL,1704067213207);
INSERT INTO "events" VALUES(2,3,'STEP_COMPLETED','{"command":"0/mark/0","type":"step","result":"ce5583b","at":1704067213228}',NULL,4294967297,1,NULL,NULL,'78d9a0f416bf144c6df75351005522b9','621b01a602f1ce47da29afb6a25c499ec9705453dd735a7861a406b26f637d40',NULL,1704067213308);
INSERT INTO "events" VALUES(2,4,'STEP_STARTED','{"command":"0/echo/0","type":"step","digest":"aa6804cca11b1daf97bbfae7dd2110a3"}',NULL,4294967297,1,NULL,NULL,'68a51aa2f0a7b9dfcec9188b657295cf','62877271dca245d9156c540fc654452f81cecc1aef2fdc194d01209196af1bed',NULL,1704067213508);
INSERT INTO "events" VALUES(2,5,'STEP_COMPLETED','{"command":"0/echo/0","type":"step","result":{"about":1,"close":2,"heard":3,"nonce":4,"release":5,"ending":6},"at":1704067213489}',NULL,4294967297,1,NULL,NULL,'431e478c04a2038cbd4cdce40aafe146','6dd0e9f2cac7ef803d6915a08f734c3f5bb4a450f9bb318c922a9c8cc2b7ced8',NULL,1704067213648);
INSERT INTO "events" VALUES(2,6,'EXECUTION_COMPLETED','["ce5583b",{"about":1,"close":2,"heard":3,"nonce":4,"release":5,"ending":6}]',NULL,4294967297,1,NULL,NULL,'7094b6ea0757e373e892d7f442818acf','c91f5e320742b4146db99fa4543bdf298e32f24a3ad02577fd04fc028ea0f2c5',NULL,1704067213847);
INSERT INTO "events" VALUES(3,1,'EXECUTION_STARTED','{"workflow":"fails","code_version":"0","queue":"default","input":[],"parent":null,"cancel":false}',NULL,0,1,NULL,NULL,'787f8a39801bfb454e2a70f501424e8c','c566654320a065a964f3b55774abdd77a608b61d67a0c60fd4c4c76c61151f4b',NULL,1704067213027);
INSERT INTO "events" VALUES(3,2,'EXECUTION_FAILED','{"type":"Fatal","message":"no","details":null,"traceback":"Traceback (most recent call last):\n  File \"/tmp/ce5583b/shared/sdk/src/loom/worker/replay.py\", line 132, in _main\n    return await self._workflow.function(self.context, *args, **kwargs)\n           ^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^\n  File \"/tmp/ce5583b/programs/under_way.py\", line 48, in fails\n    raise loom.Fatal(\"no\")\nloom.errors.Fatal: no\n"}',NULL,4294967297,1,NULL,NULL,'9b4b1150cf80431f624ab0aa602c48c7','47329a49f1840f010df90400091738934b9aed5a7fe23da05d254fa5e5a746b9',NULL,1704067213349);
INSERT INTO "events" VALUES(4,1,'EXECUTION_STARTED','{"workflow":"retries","code_version":"0","queue":"default","input":[],"parent":null,"cancel":false}',NULL,0,1,NULL,NULL,'ba1326212100b1727f61f0825ab860a3','87f08d60e9b2fde42c28feab3fece62b29a91907c723c81d314ae47d3097f100',NULL,1704067213124);
INSERT INTO "events" VALUES(4,2,'STEP_STARTED','{"command":"0/mark/0","type":"step","digest":"5eed25f9aa1c68139fe47d7ea93769c1"}',NULL,4294967297,1,NULL,NULL,'192f5eb9c5e728c607a2b72049685ad5','04bfba47f87af97f559ac766aa21136e87f36f2936f864772d6c62822fc9c699',NULL,1704067213396);
INSERT INTO "events" VALUES(4,3,'STEP_COMPLETED','{"command":"0/mark/0","type":"step","result":"ce5583b","at":1704067213467}',NULL,4294967297,1,NULL,NULL,'7fccb9be9075c99ba3df1ed770ddee85','dddf5c745b3adec924f51d9b14a2956f8d8601a8e71737ad5e32ca6cacd65a23',NULL,1704067213549);
INSERT INTO "events" VALUES(4,4,'STEP_STARTED','{"command":"0/flaky/0","type":"step","digest":"5eed25f9aa1c68139fe47d7ea93769c1"}',NULL,4294967297,1,NULL,NULL,'921769aa502d61998e3b923c39b45c2e','c9bceb4d7655f331fd1a41b214fc2147ab9c805267fe6104c17ab5d2059f1a23',NULL,1704067213685);
INSERT INTO "events" VALUES(4,5,'STEP_RETRIED','{"command":"0/flaky/0","type":"step","attempt":1,"failure":{"type":"OSError","message":"not yet","details":null,"traceback":"Traceback (most recent call last):\n  File \"/tmp/ce5583b/shared/sdk/src/loom/worker/attempts.py\", line 75, in _attempt\n    return await run_attempt(request.step, request.args, request.kwargs, attempt, threads)\n           ^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^\n  File \"/tmp/ce5583b/shared/sdk/src/loom/worker/steps.py\", line 52, in run_attempt\n    return await _call(step, args, kwargs, threads)\n           ^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^\n  File \"/tmp/ce5583b/shared/sdk/src/loom/worker/steps.py\", line 72, in _call\n    return await _run(step, args, kwargs, threads)\n           ^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^\n  File \"/tmp/ce5583b/shared/sdk/src/loom/worker/steps.py\", line 79, in _run\n    return await step.function(*args, **kwargs)\n           ^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^\n  File \"/tmp/ce5583b/programs/under_way.py\", line 37, in flaky\n    raise OSError(\"not yet\")\nOSError: not yet\n"},"at":1704067213725,"retry_at":1704070813725}',NULL,4294967297,1,NULL,NULL,'b5ba2698829df49e5d72b5aed96db740','cf3b8ea24796bcea278fe37f5b7f30c33b9b5ed924e37a1f1f6c289721b9cdc1',NULL,1704067213835);
INSERT INTO "events" VALUES(4,6,'EXECUTION_SUSPENDED','{"waits":[{"id":"0/flaky/0","timer":{"wake_at":1704070813725,"delay_ms":null}}],"heard":null}',NULL,4294967297,1,NULL,NULL,'613612e5797fa9b3a30bb37b9173b49f','b75ccc2203101d2326225f1e7775c02c3811883c0af2a08784414513d5e9385c',NULL,1704067214016);
INSERT INTO "events" VALUES(5,1,'EXECUTION_STARTED','{"workflow":"sleeps","code_version":"0","queue":"default","input":[3600],"parent":null,"cancel":false}',NULL,0,1,NULL,NULL,'2e4f14de961b462db4f78e089945219e','b5603e5c752a42e9db3b90fca767ea7f777d58083352ff77f29fda8ad9192879',NULL,1704067213294);
INSERT INTO "events" VALUES(5,2,'STEP_STARTED','{"command":"0/mark/0","type":"step","digest":"5eed25f9aa1c68139fe47d7ea93769c1"}',NULL,4294967297,1,NULL,NULL,'31719079793984c49b537b25e5b79746','3c05d253018188229302ea76b8db2f33da31dc013fdc013f848bdf07ec12e270',NULL,1704067213612);
INSERT INTO "events" VALUES(5,3,'STEP_COMPLETED','{"command":"0/mark/0","type":"step","result":"ce5583b","at":1704067213634}',NULL,4294967297,1,NULL,NULL,'b247caa18bfcbdc0ef039d9157f2fffc','a1eb553bf241ca1662c724e48b9fa1abdae3f9d719abd757283108ed2c80cfd8',NULL,1704067213704);
INSERT INTO "events" VALUES(5,4,'STEP_STARTED','{"command":"0/echo/0","type":"step","digest":"f4381630d660e46013c1fda29da29ffd"}',NULL,4294967297,1,NULL,NULL,'af3ad13f78025b5bf971541369057731','8bde2cefc3bf107e766d41de131e3594e0912779b968942d6a1d6120bbf5c128',NULL,1704067213895);
INSERT INTO "events" VALUES(5,5,'STEP_COMPLETED','{"command":"0/echo/0","type":"step","result":"f6c5e6c8-443d-433c-9b12-e89c230f33f6","at":1704067214070}',NULL,4294967297,1,NULL,NULL,'9d65e19aaa6f1aadc630d022ee3ec607','f50077ad5e42c7b3044e0ad47bd8fe8b0a6063ee80f0175d11733dbfd6b490b0',NULL,1704067214184);
INSERT INTO "events" VALUES(5,6,'sleeping','{"heard":1}',NULL,4294967297,0,NULL,NULL,'51de88f951fe2cbc1c1969b00690ca9a','f116b2718279b8229cc01c703b187cff5942efcc0a8af0538e122e5b6848307c',NULL,1704067214539);
INSERT INTO "events" VALUES(5,7,'STEP_COMPLETED','{"command":"0/emit sleeping/0","type":"emit","digest":"aefff51ab8cedd49d23dcd861ea1be25","at":1704067214302}',NULL,4294967297,1,NULL,NULL,NULL,NULL,NULL,1704067214539);
INSERT INTO "events" VALUES(5,8,'EXECUTION_SUSPENDED','{"waits":[{"id":"0/sleep/0","timer":{"wake_at":1704070814877,"delay_ms":null}}],"heard":null}',NULL,4294967297,1,NULL,NULL,'0e0f08a85b36feb4bd953815659a518d','7c86f801850993e046a5d51ee0ca6db09c5ae8bab7c7f013dabba1d8410d5f5e',NULL,1704067214877);
INSERT INTO "events" VALUES(6,1,'EXECUTION_STARTED','{"workflow":"sleeps","code_version":"0","queue":"default","input":[2838240000],"parent":null,"cancel":false}',NULL,0,1,NULL,NULL,'53f63c263bf4f53ed77d06411f08f231','962e0e8d6057936eddc53a943a2d89f9e9466f413338e4d7f44716980325633e',NULL,1704067213383);
INSERT INTO "events" VALUES(6,2,'STEP_STARTED','{"command":"0/mark/0","type":"step","digest":"5eed25f9aa1c68139fe47d7ea93769c1"}',NULL,4294967297,1,NULL,NULL,'86f747878ca1f8fa124fbefb08a468bd','25af27b4af6c30de2c853fea8369cd403e0d085f769789292a9198a4cffffbea',NULL,1704067213802);
INSERT INTO "events" VALUES(6,3,'STEP_COMPLETED','{"command":"0/mark/0","type":"step","result":"ce5583b","at":1704067213811}',NULL,4294967297,1,NULL,NULL,'7ecb5fc0227f55bc62c073ba8b958b2b','8facc1203d016c81b6fe0ea5d9651e62b625a35b8611b0b28ff4429060e2d141',NULL,1704067213963);
INSERT INTO "events" VALUES(6,4,'STEP_STARTED','{"command":"0/echo/0","type":"step","digest":"35362ae8f052474eb0f814c1e7fb5c3b"}',NULL,4294967297,1,NULL,NULL,'4fbfa856b7d12211071a5bc1c7f174e6','fe678cdf1bebc342ed3565e5d51246f6715c78de5d908caa031ae40db25e3f56',NULL,1704067214280);
INSERT INTO "events" VALUES(6,5,'STEP_COMPLETED','{"command":"0/echo/0","type":"step","result":"72f8208e-c8a9-4dce-bc85-403aeaf08c98","at":1704067214360}',NULL,4294967297,1,NULL,NULL,'8a94728780007bcd9506a0c74f8f37b2','71e575983c956b78f2f614856b48389159a7e2a17455547f6e29b7f50a21922c',NULL,1704067214451);
INSERT INTO "events" VALUES(6,6,'sleeping','{"heard":1}',NULL,4294967297,0,NULL,NULL,'a054875c0226a36f0f3cbbc036a1ac76','c0178156ab579e1c080f7d4e765f0ea6e3eb447143f673545e428c5b384781d3',NULL,1704067214756);
INSERT INTO "events" VALUES(6,7,'STEP_COMPLETED','{"command":"0/emit sleeping/0","type":"emit","digest":"aefff51ab8cedd49d23dcd861ea1be25","at":1704067214552}',NULL,4294967297,1,NULL,NULL,NULL,NULL,NULL,1704067214756);
INSERT INTO "events" VALUES(6,8,'EXECUTION_SUSPENDED','{"waits":[{"id":"0/sleep/0","timer":{"wake_at":4542307215173,"delay_ms":null}}],"heard":null}',NULL,4294967297,1,NULL,NULL,'9ecb58eb1607d184ec5f7b805d5a6d28','06caa6ea46a109193c9087bcb9c69cc7ebbbac8ec707d7ddd2216d1e9d0256e7',NULL,1704067215173);
INSERT INTO "events" VALUES(7,1,'EXECUTION_STARTED','{"workflow":"receives","code_version":"0","queue":"default","input":[3600],"parent":null,"cancel":false}',NULL,0,1,NULL,NULL,'acc8fdcccd096230d383290ca0a4a24e','ad5dfa044e3575c5480fd391ef46cfaba4849acf058344c8aa27087ee6c58465',NULL,1704067213504);
INSERT INTO "events" VALUES(7,2,'STEP_STARTED','{"command":"0/mark/0","type":"step","digest":"5eed25f9aa1c68139fe47d7ea93769c1"}',NULL,4294967297,1,NULL,NULL,'0e5e8d53db813b54dbd55c818a156508','b1680afb419e56830ffb528d2af87c59b427e8634eee32ddbf2355193fe88b6b',NULL,1704067214035);
INSERT INTO "events" VALUES(7,3,'STEP_COMPLETED','{"command":"0/mark/0","type":"step","result":"ce5583b","at":1704067214185}',NULL,4294967297,1,NULL,NULL,'383446827b0d2579e1152d4f368bf6aa','deb3417c2e2c568535b6acc642c36ceb25b6a4850155cf977deca00ceec6e345',NULL,1704067214353);
INSERT INTO "events" VALUES(7,4,'EXECUTION_SUSPENDED','{"waits":[{"id":"0/go/0","message":{"name":"go","key":null}},{"id":"0/go~timeout/0","timer":{"wake_at":1704070814596,"delay_ms":null}}],"heard":null}',NULL,4294967297,1,NULL,NULL,'334cb1533cf16f7d94c6ff3dae21eb1c','eccc85fa56d70dffc731c8a7472a6cbe706ce24f7f1c907b6b49efca1bcc6ff6',NULL,1704067214596);
INSERT INTO "events" VALUES(8,1,'EXECUTION_STARTED','{"workflow":"receives","code_version":"0","queue":"default","input":[],"parent":null,"cancel":false}',NULL,0,1,NULL,NULL,'744531c339bb61cb840b8cbed74d6f38','67eeb4cb690e9fa3b8808180dc9fa4cd81b7338ccf8d65ae80a95c70ccdeca96',NULL,1704067213622);
INSERT INTO "events" VALUES(8,2,'STEP_STARTED','{"command":"0/mark/0","type":"step","digest":"5eed25f9aa1c68139fe47d7ea93769c1"}',NULL,4294967297,1,NULL,NULL,'2d1945d1da3ec6940177b674ef0632ce','d5a2a7d6814f032f8fe85733382b4e5b9f80539653d2c75910327f89e4dd86b6',NULL,1704067213985);
INSERT INTO "events" VALUES(8,3,'STEP_COMPLETED','{"command":"0/mark/0","type":"step","result":"ce5583b","at":1704067214139}',NULL,4294967297,1,NULL,NULL,'6dae2366f741bb9845592c41ad763e78','22ec169d891331ac751a17d6556ad524edc9f70b7be0ba90be4d4664057637d0',NULL,1704067214427);
INSERT INTO "events" VALUES(8,4,'EXECUTION_SUSPENDED','{"waits":[{"id":"0/go/0","message":{"name":"go","key":null}}],"heard":null}',NULL,4294967297,1,NULL,NULL,'ebb1a1d30b96a57ac2da9a33664f47f9','01fd6eb4fed5046d5cbb8a851d6ac328660cd8aaa6e115a97a438bb2d3949059',NULL,1704067214782);
INSERT INTO "events" VALUES(9,1,'EXECUTION_STARTED','{"workflow":"receives","code_version":"0","queue":"default","input":[],"parent":null,"cancel":false}',NULL,0,1,NULL,NULL,'d71baddbe5c8281e8fcaef2bc5d2c0d2','a87e2e3e51b140c2a13ced1f0bcb04d0e266f44ef15cadbdc877a30de45dc24b',NULL,1704067213687);
INSERT INTO "events" VALUES(9,2,'STEP_STARTED','{"command":"0/mark/0","type":"step","digest":"5eed25f9aa1c68139fe47d7ea93769c1"}',NULL,4294967297,1,NULL,NULL,'620d4723a5bd03768b430b9bbfe69f0e','832f0e2000bd8c064471e73877f904876b168fe8fbe1e8416cdf79a0c6176c09',NULL,1704067214511);
INSERT INTO "events" VALUES(9,3,'STEP_COMPLETED','{"command":"0/mark/0","type":"step","result":"ce5583b","at":1704067214591}',NULL,4294967297,1,NULL,NULL,'429a9866f9a09723f45c9af7ef548b26','58cf6378650a33ce8535f4ce18cc990cbc357ba9ab9658b9b0ff77aed5084995',NULL,1704067214904);
INSERT INTO "events" VALUES(9,4,'EXECUTION_SUSPENDED','{"waits":[{"id":"0/go/0","message":{"name":"go","key":null}}],"heard":null}',NULL,4294967297,1,NULL,NULL,'bab5fd9bf3a544183929ea9fb583e5f9','7e1d3af3dc512d54c13e73188e24d7c16dedeb51660fd151ba92d359bbecb0a1',NULL,1704067215329);
INSERT INTO "events" VALUES(10,1,'EXECUTION_STARTED','{"workflow":"receives","code_version":"0","queue":"default","input":[],"parent":null,"cancel":false}',NULL,0,1,NULL,NULL,'ac111b596336bc308c82dd71fca21944','e378eeec37fc2f808be2e6e15730adab45516e423426360735e0a06be468e4c8',NULL,1704067213938);
INSERT INTO "events" VALUES(10,2,'STEP_STARTED','{"command":"0/mark/0","type":"step","digest":"5eed25f9aa1c68139fe47d7ea93769c1"}',NULL,4294967297,1,NULL,NULL,'dd307edc2ea4bdbaf689d3ace2ae663a','07553d6c8717c7c8625294e980a55a91960da44bc8bc38f1629389893f81a70e',NULL,1704067214994);
INSERT INTO "events" VALUES(10,3,'STEP_COMPLETED','{"command":"0/mark/0","type":"step","result":"ce5583b","at":1704067215062}',NULL,4294967297,1,NULL,NULL,'b82574bce2f0f69d72272c150c9ea57a','a79bdefcecb5cd64be591ed77bec2af799f95c14429f6b826f3c68c711e14e99',NULL,1704067215434);
INSERT INTO "events" VALUES(10,4,'EXECUTION_SUSPENDED','{"waits":[{"id":"0/go/0","message":{"name":"go","key":null}}],"heard":null}',NULL,4294967297,1,NULL,NULL,'d9ff952c35228e8b67a410dbab1b4775','75e32e5bd043b620aad2a1e6dcc924ea1041ee212942dcc77ac533427cc23430',NULL,1704067215692);
INSERT INTO "events" VALUES(10,5,'MESSAGE_CONSUMED','{"message_id":"2f2fb72ab68b6888e4a59b3f9cd47a6d","name":"go","key":null,"payload":{"about":1,"close":2,"heard":3,"nonce":4,"release":5,"ending":6},"wait":"0/go/0"}',NULL,4294967298,1,NULL,NULL,NULL,NULL,NULL,1704067230982);
INSERT INTO "events" VALUES(10,6,'EXECUTION_RESUMED','{"wait":"0/go/0","keys":null,"by":"send"}',NULL,4294967298,1,NULL,4,NULL,NULL,NULL,1704067230982);
INSERT INTO "events" VALUES(11,1,'EXECUTION_STARTED','{"workflow":"receives","code_version":"0","queue":"default","input":[],"parent":null,"cancel":false}',NULL,0,1,NULL,NULL,'27925688c7ba3d35b86294b4d7713b77','d59c4e368f9e7910bf0e3ef6156b7f5e4ba33b6c75f7e2cda1daf64d61668211',NULL,1704067214115);
INSERT INTO "events" VALUES(11,2,'STEP_STARTED','{"command":"0/mark/0","type":"step","digest":"5eed25f9aa1c68139fe47d7ea93769c1"}',NULL,4294967297,1,NULL,NULL,'a78ba32649b66b739cefa9e0e01a3477','b876cf3c22b641e1b9f4be07e060cf213b14be1c5f13d753862b30707f89c1df',NULL,1704067214683);
INSERT INTO "events" VALUES(11,3,'STEP_COMPLETED','{"command":"0/mark/0","type":"step","result":"ce5583b","at":1704067214726}',NULL,4294967297,1,NULL,NULL,'27655f590f12717d2993b83f50abb26e','fb0afa8f8bf918149d94c19a33ac77beb0659402b26e066aef93627f1ce2f3a5',NULL,1704067214953);
INSERT INTO "events" VALUES(11,4,'EXECUTION_SUSPENDED','{"waits":[{"id":"0/go/0","message":{"name":"go","key":null}}],"heard":null}',NULL,4294967297,1,NULL,NULL,'2486a2896eeea6f1f1cdff3543dc0db5','955b751396b33e5117707623625cac8bb9408a7cdb53246de39d0a187eeab60e',NULL,1704067215375);
INSERT INTO "events" VALUES(12,1,'EXECUTION_STARTED','{"workflow":"receives","code_version":"0","queue":"default","input":[],"parent":null,"cancel":false}',NULL,0,1,NULL,NULL,'c95d36420df09b38508d11f3b9501f52','4aef5bf1be30f8ae9a3bbdb2bcdfff6646d4407e9ccbd4abaa544e72cf562eb6',NULL,1704067214392);
INSERT INTO "events" VALUES(12,2,'STEP_STARTED','{"command":"0/mark/0","type":"step","digest":"5eed25f9aa1c68139fe47d7ea93769c1"}',NULL,4294967297,1,NULL,NULL,'2a07a5aff1ac4ebb01746a413b704f48','e8099d2cc655f2f21919f77cda4b808fab79c3ff8c2f09c925a19ebd73365bc1',NULL,1704067215407);
INSERT INTO "events" VALUES(12,3,'STEP_COMPLETED','{"command":"0/mark/0","type":"step","result":"ce5583b","at":1704067215404}',NULL,4294967297,1,NULL,NULL,'fe417653dbba24363711e2838b873d13','1c72d500c7036ffed2f37255f5f39dd9d7b5c0620f533859d8e2947bb7aed42f',NULL,1704067215621);
INSERT INTO "events" VALUES(12,4,'EXECUTION_SUSPENDED','{"waits":[{"id":"0/go/0","message":{"name":"go","key":null}}],"heard":null}',NULL,4294967297,1,NULL,NULL,'def32763d8066febe4d335824585e2f2','bc5620bc1ac309b5599468f82b7378f925b79bf7708b0e9502dcbe44550c18e7',NULL,1704067215831);
INSERT INTO "events" VALUES(12,5,'EXECUTION_CANCEL_REQUESTED','{"by":"request","reason":null}',NULL,4294967297,1,NULL,NULL,'6a667fabcdb274e50c7df7c2978a7a76','9686be34bf5bd3636e6ce0154f04b231747375ea91a51491275b5e95ee6382ee',NULL,1704067220102);
INSERT INTO "events" VALUES(12,6,'EXECUTION_RESUMED','{"wait":null,"keys":null,"by":"cancel"}',NULL,4294967298,1,NULL,4,NULL,NULL,NULL,1704067220102);
INSERT INTO "events" VALUES(12,7,'EXECUTION_CANCELLED','{"by":"request","reason":null,"detail":null}',NULL,4294967299,1,NULL,NULL,'05ddce3b78b61fec398e48eaebad8196','f093ae60026505fad47f34421ff1818d4da173a00fcc7d09b88d000210c373c9',NULL,1704067220467);
INSERT INTO "events" VALUES(13,1,'EXECUTION_STARTED','{"workflow":"receives","code_version":"0","queue":"default","input":[],"parent":null,"cancel":false}',NULL,0,1,NULL,NULL,'b26e3e01ed9205047c678c22cfbf8395','459487e4b910bc71044e780bc78e9d3da1bd63c5cc51cd69834d49303184cd2b',NULL,1704067214566);
INSERT INTO "events" VALUES(13,2,'STEP_STARTED','{"command":"0/mark/0","type":"step","digest":"5eed25f9aa1c68139fe47d7ea93769c1"}',NULL,4294967297,1,NULL,NULL,'4af182f2ab3689302e21e01d579f4ae3','81d224ed8317f7b742d754f73ce80867a3e83fa10c8b4d60e591a16f590b4d46',NULL,1704067215572);
INSERT INTO "events" VALUES(13,3,'STEP_COMPLETED','{"command":"0/mark/0","type":"step","result":"ce5583b","at":1704067215708}',NULL,4294967297,1,NULL,NULL,'3ef287a3467a4917f754f6d7611aa2e7','eab0df84e7b504ae813f7f6f8e045b2a382359d141be0219b8531ecc4d8514e7',NULL,1704067216009);
INSERT INTO "events" VALUES(13,4,'EXECUTION_SUSPENDED','{"waits":[{"id":"0/go/0","message":{"name":"go","key":null}}],"heard":null}',NULL,4294967297,1,NULL,NULL,'6e5e8ddd0d359a9cf9ef7a99ffe31f2c','265ca46b04ce06182905d92e82df6e2995e8255852d57d0c124cbb734dc528f8',NULL,1704067216186);
INSERT INTO "events" VALUES(13,5,'EXECUTION_CANCELLED','{"by":"terminate","reason":null,"detail":null}',NULL,4294967298,1,NULL,NULL,'59629ec84d1bbb4c52595dc01c968928','57fdbb9d6020fee6ca7e298799a73b424fcc7c38750f84b7edd788a50d3f8748',NULL,1704067220170);
INSERT INTO "events" VALUES(14,1,'EXECUTION_STARTED','{"workflow":"reads_late","code_version":"0","queue":"default","input":[],"parent":null,"cancel":false}',NULL,0,1,NULL,NULL,'c8309b204024f33453ac468ce7d5218e','afe40cbe6899fed48ae1c6d3e2a25f0500f5c4785ca65b811df4cada4cba0800',NULL,1704067214770);
INSERT INTO "events" VALUES(14,2,'EXECUTION_SUSPENDED','{"waits":[{"id":"0/go/0","message":{"name":"go","key":null}}],"heard":null}',NULL,4294967297,1,NULL,NULL,'f0e93a4decfc17ca0252fbfc734cd8b7','f084ee63e59c04fd4ad799b9412585da665ed3a236e9c7da9f5a2f1abd34960c',NULL,1704067215459);
INSERT INTO "events" VALUES(15,1,'EXECUTION_STARTED','{"workflow":"awaits_child","code_version":"0","queue":"default","input":[],"parent":null,"cancel":false}',NULL,0,1,NULL,NULL,'c80add3177ca75943a1b5e2754a66b25','a5dcf7d38d2b9ed67b01b1545c121093e561521eeb17b3b7600b77aad9971d75',NULL,1704067214924);
INSERT INTO "events" VALUES(15,2,'STEP_STARTED','{"command":"0/receives/0","type":"child","digest":"e16013d7123ef1d4f6704b531019e1ef"}',NULL,4294967297,1,NULL,NULL,'eab08377971c4cebef1ff137c0c231b7','6c46a5fc279e9e4ae492324fb83c7dc24a1ab4039ffe9e1e8676425b89c56ac6',NULL,1704067215659);
INSERT INTO "events" VALUES(15,3,'CHILD_STARTED','{"key":"0/receives/0","child":{"namespace":"default","execution_id":"parent~cmqz522mfh5vkq64j56tnn33jeu","incarnation":"280419519915589517"},"workflow":"receives","attached":false}',NULL,4294967297,1,NULL,NULL,'4354958845159657603/2','7e42d4dfa011975f36a8875ce4d38e49ddeaa9975523ebfb7da8ab0991f1975f',NULL,1704067215917);
INSERT INTO "events" VALUES(15,4,'EXECUTION_SUSPENDED','{"waits":[{"id":"0/await receives/0","child":{"key":"0/receives/0"}}],"heard":null}',NULL,4294967297,1,NULL,NULL,'10020fb08da24793b369865ee07fb338','52485f1aaf2c67c7355b0e4c401e6a10ff7379b611e7cfa533f6be134a1bf501',NULL,1704067216136);
INSERT INTO "events" VALUES(16,1,'EXECUTION_STARTED','{"workflow":"awaits_child","code_version":"0","queue":"default","input":[],"parent":null,"cancel":false}',NULL,0,1,NULL,NULL,'aea2272c84bbae81a1e38a7b60d4ed6d','9b73d15aecac63eaceb4da934ce49bf90e877622a6be51ce19e1636d12ec599e',NULL,1704067215015);
INSERT INTO "events" VALUES(16,2,'STEP_STARTED','{"command":"0/receives/0","type":"child","digest":"e16013d7123ef1d4f6704b531019e1ef"}',NULL,4294967297,1,NULL,NULL,'540b0ce2838edae07fadffc5980a0507','534def953bbb4ba3fe209ffaf3671e1e9aa49dcc5ae122b31e888e429df91450',NULL,1704067215705);
INSERT INTO "events" VALUES(16,3,'CHILD_STARTED','{"key":"0/receives/0","child":{"namespace":"default","execution_id":"parent-not-resumed~csigsrxl6cf5agq2w5byet4cxtv","incarnation":"6115775637931277452"},"workflow":"receives","attached":false}',NULL,4294967297,1,NULL,NULL,'7426418929470205437/2','7f2a2ef5ac6cccce1545633022b4e9e657ad7878ab12f1d145b588599943c377',NULL,1704067216094);
INSERT INTO "events" VALUES(16,4,'EXECUTION_SUSPENDED','{"waits":[{"id":"0/await receives/0","child":{"key":"0/receives/0"}}],"heard":null}',NULL,4294967297,1,NULL,NULL,'edd15c717e82e662d628182efa0010ea','a4b7ee60c1977537a4b48753c132b3836f5b6226483ed38d5866c7103a195aa8',NULL,1704067216499);
INSERT INTO "events" VALUES(17,1,'EXECUTION_STARTED','{"workflow":"gathers","code_version":"0","queue":"default","input":[],"parent":null,"cancel":false}',NULL,0,1,NULL,NULL,'cd173cb8c89210da0d349f1051f74132','1eb81ce227fe4fa7c4e7bc2288dcd92b0a4abfd7ff8ad1d543d38360d799a843',NULL,1704067215189);
INSERT INTO "events" VALUES(17,2,'STEP_STARTED','{"command":"0/plain/0","type":"child","digest":"dd3fe312e589aaf46c03d6a37620f6b5"}',NULL,4294967297,1,NULL,NULL,'7c43466b4dfc5836e709b98103fb8650','0cf30ca761facedd2da704bd865fa7f2d2b5f2350cb2f488bf5ed47cb55c4e66',NULL,1704067216054);
INSERT INTO "events" VALUES(17,3,'CHILD_STARTED','{"key":"0/plain/0","child":{"namespace":"default","execution_id":"gathering~c7ueid4yfopxwhget2cjcrhemv3","incarnation":"6500034834054350539"},"workflow":"plain","attached":false}',NULL,4294967297,1,NULL,NULL,'2832230839736563401/2','faec62992af9ecf963c64e1f894f7f72f0e596263e0ee3f1e807f1fb3440df14',NULL,1704067216354);
INSERT INTO "events" VALUES(17,4,'STEP_STARTED','{"command":"0/sleeps/0","type":"child","digest":"4b85edd47805c6280c8b4a07d1709ac1"}',NULL,4294967297,1,NULL,NULL,'27693c53434bd463eda90c0d54edd0ed','3fce60e45fe45fa893aa0053efe353b7d4bdc300860145aeb12aafb03bc716f7',NULL,1704067216843);
INSERT INTO "events" VALUES(17,5,'CHILD_STARTED','{"key":"slow","child":{"namespace":"default","execution_id":"gathering~cqjvwsjf3r2yjpb4srpcb2dyn6g","incarnation":"9139320597251127001"},"workflow":"sleeps","attached":false}',NULL,4294967297,1,NULL,NULL,'2832230839736563401/4','332ebde2fa952d29abc6adc664d53673e8fed0b69bf4b71d44a5526082798a4d',NULL,1704067217243);
INSERT INTO "events" VALUES(17,6,'EXECUTION_SUSPENDED','{"waits":[{"id":"0/gather/0","group":{"members":["0/plain/0","slow"],"policy":"all","on_error":"raise","keep":false}}],"heard":null}',NULL,4294967297,1,NULL,NULL,'0b0682074612eb5395ce90d782c0c317','e8630b75148fe7105abb5f1ae796dd5e668a6f465ce33d66b64c2e95e1e5c395',NULL,1704067217465);
INSERT INTO "events" VALUES(18,1,'EXECUTION_STARTED','{"workflow":"races","code_version":"0","queue":"default","input":[],"parent":null,"cancel":false}',NULL,0,1,NULL,NULL,'53c122243370e4f58c66ac7cc4696fb8','ef12b51102a2a027b96fe4579636d254525ad0c41b7dc418573ce50dc03cb46e',NULL,1704067215471);
INSERT INTO "events" VALUES(18,2,'STEP_STARTED','{"command":"0/plain/0","type":"child","digest":"dd3fe312e589aaf46c03d6a37620f6b5"}',NULL,4294967297,1,NULL,NULL,'685096f228ca7a4273aea82d71326055','b2f9112e4a09218a418b6dee101e903ecde4bf9c4ba1a453ddf740bb6bb0b7dc',NULL,1704067216163);
INSERT INTO "events" VALUES(18,3,'CHILD_STARTED','{"key":"0/plain/0","child":{"namespace":"default","execution_id":"raced~cwkkce3ydsjselxy32usgg6xtfr","incarnation":"2384325162732445962"},"workflow":"plain","attached":false}',NULL,4294967297,1,NULL,NULL,'4570385499986804861/2','931b7f7e674c0ef9b08203af9d1325a1069b2ea9368d3afe9cb4a0716fb56753',NULL,1704067216792);
INSERT INTO "events" VALUES(18,4,'STEP_STARTED','{"command":"0/receives/0","type":"child","digest":"e16013d7123ef1d4f6704b531019e1ef"}',NULL,4294967297,1,NULL,NULL,'9ade6cf88820967ceb075fc016db4291','150a57003e1d7f9b25b4fb205bd978589c4174ded61786e57c8772cd7b42e39e',NULL,1704067217351);
INSERT INTO "events" VALUES(18,5,'CHILD_STARTED','{"key":"0/receives/0","child":{"namespace":"default","execution_id":"raced~cflzejpkauvgppzxylaccsbcwvy","incarnation":"6609251983393660309"},"workflow":"receives","attached":false}',NULL,4294967297,1,NULL,NULL,'4570385499986804861/4','7c64fc9d343e07ef52a78467c0177d77108257aba010950c056d874410a45451',NULL,1704067217690);
INSERT INTO "events" VALUES(18,6,'EXECUTION_SUSPENDED','{"waits":[{"id":"0/gather/0","group":{"members":["0/plain/0","0/receives/0"],"policy":"any","on_error":"raise","keep":false}}],"heard":null}',NULL,4294967297,1,NULL,NULL,'44c80123e7a337945c91233d1568c7b2','9f285a708d57a4927503596bc95e11b50c67b0f3534c36dcaa2072aec863714c',NULL,1704067217814);
INSERT INTO "events" VALUES(18,7,'CHILD_OUTCOME','{"key":"0/plain/0","child":{"namespace":"default","execution_id":"raced~cwkkce3ydsjselxy32usgg6xtfr","incarnation":"2384325162732445962"},"status":"completed","outcome":["ce5583b",null],"wait":"0/gather/0"}',NULL,4294967298,1,NULL,NULL,NULL,NULL,NULL,1704067219309);
INSERT INTO "events" VALUES(18,8,'EXECUTION_RESUMED','{"wait":"0/gather/0","keys":["0/plain/0"],"by":"resume"}',NULL,4294967298,1,NULL,6,NULL,NULL,NULL,1704067219309);
INSERT INTO "events" VALUES(18,9,'STEP_STARTED','{"command":"0/mark/0","type":"step","digest":"5eed25f9aa1c68139fe47d7ea93769c1"}',NULL,4294967299,1,NULL,NULL,'e5999b9e1bf2157e8f9afd55b0a59836','dd6f9ab1c8f7faf5b6436f8e221c12c2a74664341d0fdef0d8da674ecaca6c6c',NULL,1704067219552);
INSERT INTO "events" VALUES(18,10,'STEP_COMPLETED','{"command":"0/mark/0","type":"step","result":"ce5583b","at":1704067219543}',NULL,4294967299,1,NULL,NULL,'896c58baf7269352665af4a0ca24ce51','439b9e74618f3f2bec6212a8fdbdd952ef3de7e59bf6316d8a3e150383863fb9',NULL,1704067219572);
INSERT INTO "events" VALUES(18,11,'EXECUTION_SUSPENDED','{"waits":[{"id":"0/go/0","message":{"name":"go","key":null}}],"heard":null}',NULL,4294967299,1,NULL,NULL,'4d022c17de982789c422d2070203bba4','bf8fd0f415b1545b5991abed04e50a5ebbcf116a56da3d37b107a8fad80bf243',NULL,1704067219672);
INSERT INTO "events" VALUES(19,1,'EXECUTION_STARTED','{"workflow":"attaches","code_version":"0","queue":"default","input":["waiting"],"parent":null,"cancel":false}',NULL,0,1,NULL,NULL,'9f9a26754fb376ae159af3826cc26d92','b4318581e2743ce1d045058784ce0a34b2d5374c39f5778bfbfd12eadf524a6c',NULL,1704067215685);
INSERT INTO "events" VALUES(19,2,'STEP_STARTED','{"command":"0/attach/0","type":"attach","digest":"edf9fe4997342143677e83fa06ebf695"}',NULL,4294967297,1,NULL,NULL,'fb0eea6ef95dbfad63d43381f28c6925','47ca6bbedd0a4a9bf1e3fce53fb472dbba238f68c9fcec530075e046b9ddbeb4',NULL,1704067216223);
INSERT INTO "events" VALUES(19,3,'CHILD_STARTED','{"key":"attach/waiting","child":{"namespace":"default","execution_id":"waiting","incarnation":"816377849053933732"},"workflow":"receives","attached":true}',NULL,4294967297,1,NULL,NULL,'1715998338319328469/2','2f3727f103c94b96b7f0e826152cb1abba8cdaf8d7a0faca4fefbf5f59174f39',NULL,1704067216742);
INSERT INTO "events" VALUES(19,4,'EXECUTION_SUSPENDED','{"waits":[{"id":"0/await waiting/0","child":{"key":"attach/waiting"}}],"heard":null}',NULL,4294967297,1,NULL,NULL,'1f3214e1fc08b742720c9006d6caee17','4e5f97ea6f5b56aa38fc3fe8f1ef2961625ab63e4a4fbbbdaa0becde599d199d',NULL,1704067217062);
INSERT INTO "events" VALUES(20,1,'EXECUTION_STARTED','{"workflow":"receives","code_version":"0","queue":"default","input":[],"parent":{"namespace":"default","execution_id":"parent","incarnation":"4354958845159657603","key":"0/receives/0"},"cancel":false}',NULL,0,1,NULL,NULL,NULL,NULL,NULL,1704067215917);
INSERT INTO "events" VALUES(20,2,'STEP_STARTED','{"command":"0/mark/0","type":"step","digest":"5eed25f9aa1c68139fe47d7ea93769c1"}',NULL,4294967297,1,NULL,NULL,'00b4426af4d70b4befec3338e0920d3f','2164890f1e3ebcd10ae22bbb521365926bdc04c1253ad807cd06293925088933',NULL,1704067216745);
INSERT INTO "events" VALUES(20,3,'STEP_COMPLETED','{"command":"0/mark/0","type":"step","result":"ce5583b","at":1704067216885}',NULL,4294967297,1,NULL,NULL,'e86780ae821c9438a90a8067c04eda65','9d0405777ef52ba2c16be49a6fb7e07c045f99cca5b2798660710270fc66db37',NULL,1704067217617);
INSERT INTO "events" VALUES(20,4,'EXECUTION_SUSPENDED','{"waits":[{"id":"0/go/0","message":{"name":"go","key":null}}],"heard":null}',NULL,4294967297,1,NULL,NULL,'dc6d2065bcd5a0c1a6573770b8241701','cf12b6023188d46b95e186a2316f8bd409f38ef524098450251b5f52da020f36',NULL,1704067217718);
INSERT INTO "events" VALUES(21,1,'EXECUTION_STARTED','{"workflow":"leaves_children","code_version":"0","queue":"default","input":[],"parent":null,"cancel":false}',NULL,0,1,NULL,NULL,'633ff08c7aa8a9b60efa0fe824cdbe8d','01792658ff16113fbc27d90f1be25278784d4ef63ef3c49be8329f041e96003c',NULL,1704067215959);
INSERT INTO "events" VALUES(21,2,'STEP_STARTED','{"command":"0/receives/0","type":"child","digest":"03b1cf9f1ab953a92cdbc37ee824ce82"}',NULL,4294967297,1,NULL,NULL,'61062eb3ddb6957289362be28c91d8ee','d721c9feadb99bd7e5635ad2221051c99de44003bbb7e30e04d4a6f7f9bb4b9c',NULL,1704067217300);
INSERT INTO "events" VALUES(21,3,'CHILD_STARTED','{"key":"cancel","child":{"namespace":"default","execution_id":"left-children~cukl7vczzeva3uj34ldqvqzads4","incarnation":"1307175749503016470"},"workflow":"receives","attached":false}',NULL,4294967297,1,NULL,NULL,'1920618707941322693/2','87fdca4e3382a55ba8509e8597960634695b1367042ca901e4025fcf908ac75c',NULL,1704067217686);
INSERT INTO "events" VALUES(21,4,'STEP_STARTED','{"command":"0/receives/1","type":"child","digest":"2981edf30cfdc9a7805db686d996d789"}',NULL,4294967297,1,NULL,NULL,'55d60602b2fe25f60cb2117f232b7448','2b8aa6b1a962d378cf8068f56240c41bdfbdd673fe8f0cb2f7c1581d26bee174',NULL,1704067217780);
INSERT INTO "events" VALUES(21,5,'CHILD_STARTED','{"key":"terminate","child":{"namespace":"default","execution_id":"left-children~cuylw7j7dqftej37cjp4q72m455","incarnation":"9012859671024157944"},"workflow":"receives","attached":false}',NULL,4294967297,1,NULL,NULL,'1920618707941322693/4','415d4b2e0e22c30844816a59c0b6b9991e5811dfbab7578a2089a2f73fc5a738',NULL,1704067217978);
INSERT INTO "events" VALUES(21,6,'STEP_STARTED','{"command":"0/receives/2","type":"child","digest":"1076b6daad7c55805d3aa2f6c18291fa"}',NULL,4294967297,1,NULL,NULL,'912390d5bc26a486035b7e97366cf30c','7c8aec2f359c79e1ab069f89c7774b6a558be23f297c8593d7654e3bef90c9a8',NULL,1704067218249);
INSERT INTO "events" VALUES(21,7,'CHILD_STARTED','{"key":"abandon","child":{"namespace":"default","execution_id":"left-children~ckodp65wingagwjjtetdvcymdvc","incarnation":"9204297932145101209"},"workflow":"receives","attached":false}',NULL,4294967297,1,NULL,NULL,'1920618707941322693/6','33ab277e09411c4b317ec98a95c7eb7856107c20340547a34dd5a8fd5b1edbdb',NULL,1704067218527);
INSERT INTO "events" VALUES(21,8,'EXECUTION_SUSPENDED','{"waits":[{"id":"0/go/0","message":{"name":"go","key":null}}],"heard":null}',NULL,4294967297,1,NULL,NULL,'5e4f1f56ba0e804ef78a7c788e273a89','936a80293083a384eec304496646461f2f09c817bd779aa9abbc5a0e5c082059',NULL,1704067218639);
INSERT INTO "events" VALUES(21,9,'MESSAGE_CONSUMED','{"message_id":"ef3b67e49daef7a2fd61ee68deec28e7","name":"go","key":null,"payload":null,"wait":"0/go/0"}',NULL,4294967298,1,NULL,NULL,NULL,NULL,NULL,1704067228484);
INSERT INTO "events" VALUES(21,10,'EXECUTION_RESUMED','{"wait":"0/go/0","keys":null,"by":"send"}',NULL,4294967298,1,NULL,8,NULL,NULL,NULL,1704067228484);
INSERT INTO "events" VALUES(21,11,'EXECUTION_COMPLETED','null',NULL,4294967299,1,NULL,NULL,'9ac5b6db0d3824c856b7ff53b0410154','f382fffc86c86e5fa9a3f6dfc41843d677fbade0fa94959912b22e5a188cc06e',NULL,1704067228524);
INSERT INTO "events" VALUES(22,1,'EXECUTION_STARTED','{"workflow":"receives","code_version":"0","queue":"default","input":[],"parent":{"namespace":"default","execution_id":"parent-not-resumed","incarnation":"7426418929470205437","key":"0/receives/0"},"cancel":false}',NULL,0,1,NULL,NULL,NULL,NULL,NULL,1704067216094);
INSERT INTO "events" VALUES(22,2,'STEP_STARTED','{"command":"0/mark/0","type":"step","digest":"5eed25f9aa1c68139fe47d7ea93769c1"}',NULL,4294967297,1,NULL,NULL,'9a01c9e082630ed092a454281ad0eb75','e8f1a570f1e7e12caa1990e515135ddac3f89dfd20ed98d1b0adeb126f98ad5c',NULL,1704067216861);
INSERT INTO "events" VALUES(22,3,'STEP_COMPLETED','{"command":"0/mark/0","type":"step","result":"ce5583b","at":1704067217162}',NULL,4294967297,1,NULL,NULL,'d222df3a678690d4060624bba5237b93','dffc167c7f6a087e7042a3b77e5e59ef2fe4f40aad8e218659f049af5f1edb32',NULL,1704067217338);
INSERT INTO "events" VALUES(22,4,'EXECUTION_SUSPENDED','{"waits":[{"id":"0/go/0","message":{"name":"go","key":null}}],"heard":null}',NULL,4294967297,1,NULL,NULL,'52816abc1665c65b1f11fe7aa1ce6ea4','5819513ef3da5cbd3c3bc4d6b42fc6dd62bdc08fe1f27680d671102db2e826a5',NULL,1704067217615);
INSERT INTO "events" VALUES(22,5,'MESSAGE_CONSUMED','{"message_id":"5926abd3d403d636aae2495093d2fb81","name":"go","key":null,"payload":"to the child","wait":"0/go/0"}',NULL,4294967298,1,NULL,NULL,NULL,NULL,NULL,1704067228457);
INSERT INTO "events" VALUES(22,6,'EXECUTION_RESUMED','{"wait":"0/go/0","keys":null,"by":"send"}',NULL,4294967298,1,NULL,4,NULL,NULL,NULL,1704067228457);
INSERT INTO "events" VALUES(22,7,'STEP_STARTED','{"command":"0/mark/1","type":"step","digest":"5eed25f9aa1c68139fe47d7ea93769c1"}',NULL,4294967299,1,NULL,NULL,'9891475336077a877954d0e8da212dea','90739765c7111a5f2f255856e5a82c8461cc6fc352eeb66ee6f6dd105f165162',NULL,1704067228511);
INSERT INTO "events" VALUES(22,8,'STEP_COMPLETED','{"command":"0/mark/1","type":"step","result":"ce5583b","at":1704067228546}',NULL,4294967299,1,NULL,NULL,'e75a72dc5999e43094de97f8d793f478','1459ab5363db249a11a04a427d76bbaaba9ce8a53cf69ec5914cf1e3828e90c9',NULL,1704067228551);
INSERT INTO "events" VALUES(22,9,'EXECUTION_COMPLETED','["ce5583b","to the child","ce5583b"]',NULL,4294967299,1,NULL,NULL,'14ec2d521de653f787112220f0cc07e6','a39547823f1e88ee6c335fde6e3959ac936be508e6599f624d77a1a43d9fe13c',NULL,1704067228568);
INSERT INTO "events" VALUES(23,1,'EXECUTION_STARTED','{"workflow":"continues","code_version":"0","queue":"default","input":[[]],"parent":null,"cancel":false}',NULL,0,1,NULL,NULL,'c9f8bfb321f933e8f546d2b7811cdf30','48d7657054f8e2f2557da54c43368626bc7004e416d544e30facdbb53fed840e',NULL,1704067216159);
INSERT INTO "events" VALUES(23,2,'STEP_STARTED','{"command":"0/sleeps/0","type":"child","digest":"3bbbb6e1faafe42f3b7b23fc0180c7c3"}',NULL,4294967297,1,NULL,NULL,'2aae711b2b19eaf562612e3becf13335','fa7053babe03f6b70e72d83dc16410856573a03fb2a68e30cb40b284b5a77d09',NULL,1704067216963);
INSERT INTO "events" VALUES(23,3,'CHILD_STARTED','{"key":"carried","child":{"namespace":"default","execution_id":"continued~cpfx2rjfzwpx7yl72twchzwiged","incarnation":"261084611564557358"},"workflow":"sleeps","attached":false}',NULL,4294967297,1,NULL,NULL,'3692924953071698631/2','005619fa4fee9d4ce052eaf6f36bc7143fe760cbeb2546b0f6404f4e0a1a0b7f',NULL,1704067217691);
INSERT INTO "events" VALUES(23,4,'EXECUTION_SUSPENDED','{"waits":[{"id":"0/go/0","message":{"name":"go","key":null}}],"heard":null}',NULL,4294967297,1,NULL,NULL,'859538f7bcd7723aea895648cd984ff8','4b74abc762afbb34985a93e4519c56d96797c73c899ba7ca9b06ed6b9b15d367',NULL,1704067217819);
INSERT INTO "events" VALUES(23,5,'MESSAGE_CONSUMED','{"message_id":"56513f6b9eb32c8687599a3bc1a11edd","name":"go","key":null,"payload":null,"wait":"0/go/0"}',NULL,4294967298,1,NULL,NULL,NULL,NULL,NULL,1704067219881);
INSERT INTO "events" VALUES(23,6,'EXECUTION_RESUMED','{"wait":"0/go/0","keys":null,"by":"send"}',NULL,4294967298,1,NULL,4,NULL,NULL,NULL,1704067219881);
INSERT INTO "events" VALUES(23,7,'STEP_STARTED','{"command":"0/mark/0","type":"step","digest":"5eed25f9aa1c68139fe47d7ea93769c1"}',NULL,4294967299,1,NULL,NULL,'941ad2d95dc8671ad7c33a4f75c27efa','48e73617f9b977fed9e47e0b5ccdfbcea891553ef02f507b66aac8c9d98bbb4b',NULL,1704067220062);
INSERT INTO "events" VALUES(23,8,'STEP_COMPLETED','{"command":"0/mark/0","type":"step","result":"ce5583b","at":1704067220069}',NULL,4294967299,1,NULL,NULL,'0b00496f8c5052c95e31b8076031e06e','386b19920d129d57c4567008ff54a8a9a26761a777fd002f4ab84fd0dab3348a',NULL,1704067220183);
INSERT INTO "events" VALUES(23,9,'EXECUTION_CONTINUED','{"next":{"namespace":"default","execution_id":"continued","incarnation":"3428021867757862025"}}',NULL,4294967299,1,NULL,NULL,'8ed20d5b5e895b2ee1c9e61fcefbdaef','7b0bac0f3352825bb3cacd22d35296a1bfa41c753d1e17f1f56e2cc86ca0c32e',NULL,1704067220392);
INSERT INTO "events" VALUES(24,1,'EXECUTION_STARTED','{"workflow":"plain","code_version":"0","queue":"default","input":[],"parent":{"namespace":"default","execution_id":"gathering","incarnation":"2832230839736563401","key":"0/plain/0"},"cancel":false}',NULL,0,1,NULL,NULL,NULL,NULL,NULL,1704067216354);
INSERT INTO "events" VALUES(24,2,'STEP_STARTED','{"command":"0/mark/0","type":"step","digest":"5eed25f9aa1c68139fe47d7ea93769c1"}',NULL,4294967297,1,NULL,NULL,'6c2701cf915f18292ec11f222aa51e6e','d45be5bf6f283a7dcf03e38216c6e4b7e02d41c7084bcb8034a3d72559920d44',NULL,1704067217375);
INSERT INTO "events" VALUES(24,3,'STEP_COMPLETED','{"command":"0/mark/0","type":"step","result":"ce5583b","at":1704067217514}',NULL,4294967297,1,NULL,NULL,'133992b841111a05f15b7c25cf906ea3','09125691961108313f5e5de2a586bcce01e25be89c10ef605a66015703c5e816',NULL,1704067217627);
INSERT INTO "events" VALUES(24,4,'STEP_STARTED','{"command":"0/echo/0","type":"step","digest":"315d69093be134d91c31d2e2d51455ec"}',NULL,4294967297,1,NULL,NULL,'99723a6a58e6d11bf2b70dc8c29b3f5f','6b39651f57fe39689fda57dcc33a523f4350b6e3e2268b266eb22cbd7998e5cf',NULL,1704067217719);
INSERT INTO "events" VALUES(24,5,'STEP_COMPLETED','{"command":"0/echo/0","type":"step","result":null,"at":1704067217755}',NULL,4294967297,1,NULL,NULL,'491ead3dff9d3e7545386741537e2964','bdc627bf3737490a2647f8b9d53f87f043e57b500683c52cebe96e0a48fc8959',NULL,1704067217835);
INSERT INTO "events" VALUES(24,6,'EXECUTION_COMPLETED','["ce5583b",null]',NULL,4294967297,1,NULL,NULL,'f4823857188616c8d3c84efd17257d57','beb84361d4e2a4602744d0c2c7d6708d2d2b4475633301833834b13fd1daeb73',NULL,1704067217966);
INSERT INTO "events" VALUES(25,1,'EXECUTION_STARTED','{"workflow":"cleans_up","code_version":"0","queue":"default","input":[],"parent":null,"cancel":false}',NULL,0,1,NULL,NULL,'dd4acb159a3b1fe152b8a5dec7a4b96a','40c5bc5864dba7d8b3648f5b6fffbc90315a1808a859d8d8883d3770e02d44c7',NULL,1704067216417);
INSERT INTO "events" VALUES(25,2,'EXECUTION_SUSPENDED','{"waits":[{"id":"0/never/0","message":{"name":"never","key":null}}],"heard":null}',NULL,4294967297,1,NULL,NULL,'cb27a185c3263640c45cc4e78e53f492','c1bf10d4d0722fb2f9b18b6c63beb8ad373f924edc0bc064f3de3778dd039d72',NULL,1704067217551);
INSERT INTO "events" VALUES(25,3,'EXECUTION_CANCEL_REQUESTED','{"by":"request","reason":null}',NULL,4294967297,1,NULL,NULL,'4d207a86da8d6cb74e3cdd44ca87ff80','c11823fa039f67fee6db5019652afeff63f3d50e36e7b0193470c53068f69032',NULL,1704067219984);
INSERT INTO "events" VALUES(25,4,'EXECUTION_RESUMED','{"wait":null,"keys":null,"by":"cancel"}',NULL,4294967298,1,NULL,2,NULL,NULL,NULL,1704067219984);
INSERT INTO "events" VALUES(25,5,'STEP_STARTED','{"command":"0/mark/0","type":"step","digest":"5eed25f9aa1c68139fe47d7ea93769c1"}',NULL,4294967299,1,NULL,NULL,'4de5345f93c012c8ecbabab970b48d4c','af8a86461b6e38d9fde684e67a62551806c21c1d947a3f73f495607bb3be3302',NULL,1704067220195);
INSERT INTO "events" VALUES(25,6,'STEP_COMPLETED','{"command":"0/mark/0","type":"step","result":"ce5583b","at":1704067220253}',NULL,4294967299,1,NULL,NULL,'c6f64ebd4ec2656267d2bc2509346793','9ea5cae2a9dccaaedd1a3986fe53534bcf6637548d4d54e90ca9ce77c5ba6ac0',NULL,1704067220437);
INSERT INTO "events" VALUES(25,7,'EXECUTION_SUSPENDED','{"waits":[{"id":"0/sleep/0","timer":{"wake_at":1704070820523,"delay_ms":null}}],"heard":3}',NULL,4294967299,1,NULL,NULL,'4921a2a808cf3c2163df0df514094265','e5fee2941c4c1eeda03a317ebb8720e305e1dc63bdd89c0ff09a8975f5946aaf',NULL,1704067220523);
INSERT INTO "events" VALUES(26,1,'EXECUTION_STARTED','{"workflow":"cleans_up","code_version":"0","queue":"default","input":[],"parent":null,"cancel":false}',NULL,0,1,NULL,NULL,'79a9876522760bc8b2734641c61ab980','f4487c0a1f408f722e3cce1c872834b360afe2ea360a3dc70597484b9b3e7a91',NULL,1704067216587);
INSERT INTO "events" VALUES(26,2,'EXECUTION_SUSPENDED','{"waits":[{"id":"0/never/0","message":{"name":"never","key":null}}],"heard":null}',NULL,4294967297,1,NULL,NULL,'301a82b726251f8959169701e64d87c5','ba0463e23f7caba8a8d3a8af67d8bc5a10f2475b474f32f06a1189d0fbeba5a3',NULL,1704067217611);
INSERT INTO "events" VALUES(26,3,'EXECUTION_CANCEL_REQUESTED','{"by":"request","reason":null}',NULL,4294967297,1,NULL,NULL,'377d89c1d8ef7df025fc37162b1ef22d','9806eb68c5131084edbcf508c06d14e36f7ab9323657b88e4f0fa788c64b5a62',NULL,1704067230987);
INSERT INTO "events" VALUES(26,4,'EXECUTION_RESUMED','{"wait":null,"keys":null,"by":"cancel"}',NULL,4294967298,1,NULL,2,NULL,NULL,NULL,1704067230987);
INSERT INTO "events" VALUES(27,1,'EXECUTION_STARTED','{"workflow":"blocks","code_version":"0","queue":"default","input":[],"parent":null,"cancel":false}',NULL,0,1,NULL,NULL,'58965883d81fdb8ffdb3e771c9844e15','d1ea9d92d4e942b9f4300b4de7802681a8546312ae133107abc55766dbabad7a',NULL,1704067216777);
INSERT INTO "events" VALUES(27,2,'STEP_STARTED','{"command":"0/mark/0","type":"step","digest":"5eed25f9aa1c68139fe47d7ea93769c1"}',NULL,4294967297,1,NULL,NULL,'bff799a15a9de8242bdd0649d2b77b1e','fe33d231b5a7a37de61fc47c80df1a8012849217cc679184bbe54fdd6c29fe82',NULL,1704067218257);
INSERT INTO "events" VALUES(27,3,'STEP_COMPLETED','{"command":"0/mark/0","type":"step","result":"ce5583b","at":1704067218333}',NULL,4294967297,1,NULL,NULL,'91afb9a0bb515e52e00299670c38ee2f','49d1780055871ce53144c645c182ead31b0f7efba199aebc40aa3ecb7fd9fcf4',NULL,1704067218507);
INSERT INTO "events" VALUES(27,4,'EXECUTION_SUSPENDED','{"waits":[{"id":"blocked","operator":{"reason":"NotReplaySafe: a time-out or asyncio.sleep is not replay-safe in a workflow body: use ctx.sleep, ctx.timeout, ctx.wait or ctx.as_completed","expected":null,"actual":null,"at":null}}],"heard":null}',NULL,4294967297,1,NULL,NULL,'034612d0f1cf907b7cf5b18ba1f6c8af','cb73c394201aff4dbc8c8d9912c68f7b959ae91f9327ed2db44d8a63801ae675',NULL,1704067218619);
INSERT INTO "events" VALUES(28,1,'EXECUTION_STARTED','{"workflow":"plain","code_version":"0","queue":"default","input":[],"parent":{"namespace":"default","execution_id":"raced","incarnation":"4570385499986804861","key":"0/plain/0"},"cancel":false}',NULL,0,1,NULL,NULL,NULL,NULL,NULL,1704067216792);
INSERT INTO "events" VALUES(28,2,'STEP_STARTED','{"command":"0/mark/0","type":"step","digest":"5eed25f9aa1c68139fe47d7ea93769c1"}',NULL,4294967297,1,NULL,NULL,'b5b42f12e54025bd2d5117c2e898e70c','ddd226380399bb942453eda42fbb6a2e9e8966758f233d24f073308d68872f2a',NULL,1704067218451);
INSERT INTO "events" VALUES(28,3,'STEP_COMPLETED','{"command":"0/mark/0","type":"step","result":"ce5583b","at":1704067218412}',NULL,4294967297,1,NULL,NULL,'228e3da330d7b367fde90a611b99a531','04ccf7311a14d6750362d9bf73c5e8d227a692b3b5814181da44b2f02f4ad56d',NULL,1704067218617);
INSERT INTO "events" VALUES(28,4,'STEP_STARTED','{"command":"0/echo/0","type":"step","digest":"315d69093be134d91c31d2e2d51455ec"}',NULL,4294967297,1,NULL,NULL,'e684f746c65d270fb4579a89e1911a97','d32fbe85fa4191ff4cd25ec7765e8c90b9728005b8f3f93f487e04d237950103',NULL,1704067218955);
INSERT INTO "events" VALUES(28,5,'STEP_COMPLETED','{"command":"0/echo/0","type":"step","result":null,"at":1704067218920}',NULL,4294967297,1,NULL,NULL,'7dc0a0cceb440a8d3a0448f14dc5d2a0','c5a3e64a4d70164e269806bf33ea034dec0d59611a29b939fc0597289336c4b8',NULL,1704067219189);
INSERT INTO "events" VALUES(28,6,'EXECUTION_COMPLETED','["ce5583b",null]',NULL,4294967297,1,NULL,NULL,'33e4262d68fdfa2c6074f64601cb29f0','c54473fbadd5356ea4bd80f8d425bd105518a9328a9e5228f8ea416a31254438',NULL,1704067219279);
INSERT INTO "events" VALUES(29,1,'EXECUTION_STARTED','{"workflow":"sleeps","code_version":"0","queue":"default","input":[3600],"parent":{"namespace":"default","execution_id":"gathering","incarnation":"2832230839736563401","key":"slow"},"cancel":false}',NULL,0,1,NULL,NULL,NULL,NULL,NULL,1704067217243);
INSERT INTO "events" VALUES(29,2,'STEP_STARTED','{"command":"0/mark/0","type":"step","digest":"5eed25f9aa1c68139fe47d7ea93769c1"}',NULL,4294967297,1,NULL,NULL,'ad5b5a4fa31f7b3eb896f72470236794','c18a6f7845d8d12c53e0ca803ea385eee7064dea107072be3cb3cceadbadfa8a',NULL,1704067218561);
INSERT INTO "events" VALUES(29,3,'STEP_COMPLETED','{"command":"0/mark/0","type":"step","result":"ce5583b","at":1704067218638}',NULL,4294967297,1,NULL,NULL,'e899c8f1081c863b5ab51481269d5b6c','67c15b4f29ce96f0688117e29a69f1441647c853d4245fec9229b3a3db7ebf44',NULL,1704067218919);
INSERT INTO "events" VALUES(29,4,'STEP_STARTED','{"command":"0/echo/0","type":"step","digest":"99d7064c75e9461c78d63fce90784f8c"}',NULL,4294967297,1,NULL,NULL,'284633d40fa0847609f6286fda5fa26e','1e1d99d86bd18fafdf90236adcf3145bb79f385e6ef424c46174c06db9f353e3',NULL,1704067219067);
INSERT INTO "events" VALUES(29,5,'STEP_COMPLETED','{"command":"0/echo/0","type":"step","result":"649fb882-55c7-4e0f-ac2b-214ea19a08ba","at":1704067218999}',NULL,4294967297,1,NULL,NULL,'ec1c3df797ec168e1c73b4b5fba54964','4304e415d313a87cc969d4ece880289c6dfe4c886d570cd34c4c1c0a0e42ebf6',NULL,1704067219192);
INSERT INTO "events" VALUES(29,6,'sleeping','{"heard":1}',NULL,4294967297,0,NULL,NULL,'2707f970a379d53e21d7e2acc5167fe4','5f454e16ef7f91753042159ac687ad6c3dd5a063341bea276e051b442427c624',NULL,1704067219299);
INSERT INTO "events" VALUES(29,7,'STEP_COMPLETED','{"command":"0/emit sleeping/0","type":"emit","digest":"aefff51ab8cedd49d23dcd861ea1be25","at":1704067219130}',NULL,4294967297,1,NULL,NULL,NULL,NULL,NULL,1704067219299);
INSERT INTO "events" VALUES(29,8,'EXECUTION_SUSPENDED','{"waits":[{"id":"0/sleep/0","timer":{"wake_at":1704070819358,"delay_ms":null}}],"heard":null}',NULL,4294967297,1,NULL,NULL,'e89791b36905a9c18e34a193b7a5c50f','f6c661bb8ac1bc3705a67d42c74a220c7cd5d18c721cef0519fad33cec9d6cd2',NULL,1704067219358);
INSERT INTO "events" VALUES(30,1,'EXECUTION_STARTED','{"workflow":"receives","code_version":"0","queue":"default","input":[],"parent":{"namespace":"default","execution_id":"left-children","incarnation":"1920618707941322693","key":"cancel"},"cancel":false}',NULL,0,1,NULL,NULL,NULL,NULL,NULL,1704067217686);
INSERT INTO "events" VALUES(30,2,'STEP_STARTED','{"command":"0/mark/0","type":"step","digest":"5eed25f9aa1c68139fe47d7ea93769c1"}',NULL,4294967297,1,NULL,NULL,'c72eb0e2ab91fb7b8fff40def7bc5c2c','85186b52727f3f1720cc170415846ed0ded80cb06a8c83064e7d55e653f7d60c',NULL,1704067218593);
INSERT INTO "events" VALUES(30,3,'STEP_COMPLETED','{"command":"0/mark/0","type":"step","result":"ce5583b","at":1704067218606}',NULL,4294967297,1,NULL,NULL,'861b92abab422f4d58d3a2cb65d9216f','3f19e4c714c009bb3bbb8ad00f65773240aa0f774183d3ee58e6619f45479ad4',NULL,1704067218801);
INSERT INTO "events" VALUES(30,4,'EXECUTION_SUSPENDED','{"waits":[{"id":"0/go/0","message":{"name":"go","key":null}}],"heard":null}',NULL,4294967297,1,NULL,NULL,'8e0199cae606ea967cc96218fe278f54','4518938ca3ba642cf5a0529e0770283a62cf57dc45871e342724a8cd0a1a7225',NULL,1704067219009);
INSERT INTO "events" VALUES(31,1,'EXECUTION_STARTED','{"workflow":"receives","code_version":"0","queue":"default","input":[],"parent":{"namespace":"default","execution_id":"raced","incarnation":"4570385499986804861","key":"0/receives/0"},"cancel":false}',NULL,0,1,NULL,NULL,NULL,NULL,NULL,1704067217690);
INSERT INTO "events" VALUES(31,2,'STEP_STARTED','{"command":"0/mark/0","type":"step","digest":"5eed25f9aa1c68139fe47d7ea93769c1"}',NULL,4294967297,1,NULL,NULL,'5ce504caed50b41ee21f63c7550ba88b','80162a043ce633fa6c64029b5ac79e700ead3526eabfe1ea81a15a3350117578',NULL,1704067218569);
INSERT INTO "events" VALUES(31,3,'STEP_COMPLETED','{"command":"0/mark/0","type":"step","result":"ce5583b","at":1704067218594}',NULL,4294967297,1,NULL,NULL,'eef724065c2391d88a6a9b0ef31fd3a4','3a6a669793ece7d3ab7f6cdd9f7a5314b0d3b411bd82c8555ec52923833ad1a1',NULL,1704067218829);
INSERT INTO "events" VALUES(31,4,'EXECUTION_SUSPENDED','{"waits":[{"id":"0/go/0","message":{"name":"go","key":null}}],"heard":null}',NULL,4294967297,1,NULL,NULL,'cd5dc1924c0308b6257fb06661931171','455d75edcc22f6b386024ee06b3bfdc9de2d2e52c6f271775f3bd3f3f4cea1b6',NULL,1704067219037);
INSERT INTO "events" VALUES(32,1,'EXECUTION_STARTED','{"workflow":"sleeps","code_version":"0","queue":"default","input":[3600],"parent":{"namespace":"default","execution_id":"continued","incarnation":"3692924953071698631","key":"carried"},"cancel":false}',NULL,0,1,NULL,NULL,NULL,NULL,NULL,1704067217691);
INSERT INTO "events" VALUES(32,2,'STEP_STARTED','{"command":"0/mark/0","type":"step","digest":"5eed25f9aa1c68139fe47d7ea93769c1"}',NULL,4294967297,1,NULL,NULL,'debbb9e220bfb8bccf3e7e1e38a878a0','0b1cccf3d70f35b20c4e0f4321a4b9e54c864b39074dd3bbf1109b88ed3d6253',NULL,1704067218543);
INSERT INTO "events" VALUES(32,3,'STEP_COMPLETED','{"command":"0/mark/0","type":"step","result":"ce5583b","at":1704067218465}',NULL,4294967297,1,NULL,NULL,'bd27abad5b2922ad094b9a7dead57ee2','d953fd894d652ff4b95f66c0a8bdbda627c22a055767fdc3c7d698ce034fa100',NULL,1704067218688);
INSERT INTO "events" VALUES(32,4,'STEP_STARTED','{"command":"0/echo/0","type":"step","digest":"e40dadf20e7a8110a013e7b37b5e08b4"}',NULL,4294967297,1,NULL,NULL,'5d2f5bf4d3c92403bd663f84516139a2','fb6e8ba0888ebe8e0ec0f11d3cec50702a741b8427c78c248e982808a761d51a',NULL,1704067219154);
INSERT INTO "events" VALUES(32,5,'STEP_COMPLETED','{"command":"0/echo/0","type":"step","result":"10f1649b-8fb0-4a70-a19d-08fd6be81c3b","at":1704067219106}',NULL,4294967297,1,NULL,NULL,'23bbef9ae45661d2d6c3d401244c4ee1','3e8c1e6ba7931610c5d97f1a13a327ee35cef62e8745c89458b004ff7a274be2',NULL,1704067219287);
INSERT INTO "events" VALUES(32,6,'sleeping','{"heard":1}',NULL,4294967297,0,NULL,NULL,'b5a917260e1012911759fd878eca1170','75d7fc561e304c6f46d2b39fe558b38ec8d4eaae22f6b6671121e9cb8af1ec3a',NULL,1704067219336);
INSERT INTO "events" VALUES(32,7,'STEP_COMPLETED','{"command":"0/emit sleeping/0","type":"emit","digest":"aefff51ab8cedd49d23dcd861ea1be25","at":1704067219167}',NULL,4294967297,1,NULL,NULL,NULL,NULL,NULL,1704067219336);
INSERT INTO "events" VALUES(32,8,'EXECUTION_SUSPENDED','{"waits":[{"id":"0/sleep/0","timer":{"wake_at":1704070819528,"delay_ms":null}}],"heard":null}',NULL,4294967297,1,NULL,NULL,'e7f6404590acd62da12e49559035726b','dbab294ad19eefdd31629f9b4f92e0c5ff52da832461dfbb2410cd9e8d907a64',NULL,1704067219528);
INSERT INTO "events" VALUES(33,1,'EXECUTION_STARTED','{"workflow":"receives","code_version":"0","queue":"default","input":[],"parent":{"namespace":"default","execution_id":"left-children","incarnation":"1920618707941322693","key":"terminate"},"cancel":false}',NULL,0,1,NULL,NULL,NULL,NULL,NULL,1704067217978);
INSERT INTO "events" VALUES(33,2,'STEP_STARTED','{"command":"0/mark/0","type":"step","digest":"5eed25f9aa1c68139fe47d7ea93769c1"}',NULL,4294967297,1,NULL,NULL,'2804fdb09433a42e2053bb86e5093b69','05b86d3bb6e58314f1b3ed39a4eb55ad9346b5fc4808021e6899ea669e827960',NULL,1704067218914);
INSERT INTO "events" VALUES(33,3,'STEP_COMPLETED','{"command":"0/mark/0","type":"step","result":"ce5583b","at":1704067218952}',NULL,4294967297,1,NULL,NULL,'cd6958a4bd4358add04201e891be9ecc','d4118fd98a9392d85939908fb7c09776c0d921319fa7cde31117e2a24ac98e2f',NULL,1704067219116);
INSERT INTO "events" VALUES(33,4,'EXECUTION_SUSPENDED','{"waits":[{"id":"0/go/0","message":{"name":"go","key":null}}],"heard":null}',NULL,4294967297,1,NULL,NULL,'94d85cf40deef6bdddbb68a625e45456','aabf8bbd29300cf277184dc70fd448da0637153bd328a80a3da440dac63fe8ef',NULL,1704067219199);
INSERT INTO "events" VALUES(34,1,'EXECUTION_STARTED','{"workflow":"receives","code_version":"0","queue":"default","input":[],"parent":{"namespace":"default","execution_id":"left-children","incarnation":"1920618707941322693","key":"abandon"},"cancel":false}',NULL,0,1,NULL,NULL,NULL,NULL,NULL,1704067218527);
INSERT INTO "events" VALUES(34,2,'STEP_STARTED','{"command":"0/mark/0","type":"step","digest":"5eed25f9aa1c68139fe47d7ea93769c1"}',NULL,4294967297,1,NULL,NULL,'dd84fc91aa50dabceeda39a4cd67d053','be315de0b9ae3f4bc3bf413cbdcac6994bbd79495ad993a7d55aec6136a0949f',NULL,1704067219191);
INSERT INTO "events" VALUES(34,3,'STEP_COMPLETED','{"command":"0/mark/0","type":"step","result":"ce5583b","at":1704067219196}',NULL,4294967297,1,NULL,NULL,'c0c614be5ea1faa1d464564b501305e7','2807f447a2ac7c0206b3face4600a79b642388f95c9f0547a371e512d1939b60',NULL,1704067219289);
INSERT INTO "events" VALUES(34,4,'EXECUTION_SUSPENDED','{"waits":[{"id":"0/go/0","message":{"name":"go","key":null}}],"heard":null}',NULL,4294967297,1,NULL,NULL,'3a81a9acaf3c28f86fe7f2d8835b4a95','8116faeebf799e6ac75ba96b956fe91edcd334bdb09046f779c06f7e82f46813',NULL,1704067219386);
INSERT INTO "events" VALUES(35,1,'EXECUTION_STARTED','{"workflow":"continues","code_version":"0","queue":"default","input":[["ce5583b"]],"parent":null,"cancel":false}',NULL,4294967299,1,NULL,NULL,NULL,NULL,NULL,1704067220392);
INSERT INTO "events" VALUES(35,2,'STEP_STARTED','{"command":"0/sleeps/0","type":"child","digest":"3bbbb6e1faafe42f3b7b23fc0180c7c3"}',NULL,4294967300,1,NULL,NULL,'0f9a9c12aedfea1baf4a15d84dd0b71b','fa7053babe03f6b70e72d83dc16410856573a03fb2a68e30cb40b284b5a77d09',NULL,1704067220565);
INSERT INTO "events" VALUES(35,3,'STEP_COMPLETED','{"command":"0/sleeps/0","type":"child","result":{"namespace":"default","execution_id":"continued~cpfx2rjfzwpx7yl72twchzwiged","incarnation":"261084611564557358"},"at":1704067220695}',NULL,4294967300,1,NULL,NULL,'d36cbcbb10b6e4dac993e741003a2bfe','ade5f89de38b697e937e4fa64d3107e1b93ff255fc788db87905ca72d6a93690',NULL,1704067220767);
INSERT INTO "events" VALUES(35,4,'EXECUTION_SUSPENDED','{"waits":[{"id":"0/go/0","message":{"name":"go","key":null}}],"heard":null}',NULL,4294967300,1,NULL,NULL,'ee7370f054847d56e392b5161ebd1c6d','4b74abc762afbb34985a93e4519c56d96797c73c899ba7ca9b06ed6b9b15d367',NULL,1704067220821);
INSERT INTO "events" VALUES(36,1,'EXECUTION_STARTED','{"workflow":"in_step","code_version":"0","queue":"default","input":[],"parent":null,"cancel":false}',NULL,0,1,NULL,NULL,'63d66a82e3b988d09ac0ea44de53270b','b0d71995cbc236820b6860a2d0ab2014a4ccb12f4c4c6113cb4d802c13b6603e',NULL,1704067228719);
INSERT INTO "events" VALUES(36,2,'STEP_STARTED','{"command":"0/first/0","type":"step","digest":"5eed25f9aa1c68139fe47d7ea93769c1"}',NULL,4294967297,1,NULL,NULL,'f8f38ad9277ee1619f74b419026714e7','136862014a9c1354cbded38ddf96f613f234051829c016aedfc66c6a378459a9',NULL,1704067228859);
INSERT INTO "events" VALUES(36,3,'STEP_COMPLETED','{"command":"0/first/0","type":"step","result":"ce5583b","at":1704067228862}',NULL,4294967297,1,NULL,NULL,'81fc7ee219ba0e19c35738bad8ceaf55','809ffd3951e435dbd639602b04cf4c6d5ca8f3a9f10ee4870734555d8b41b849',NULL,1704067228867);
INSERT INTO "events" VALUES(36,4,'STEP_STARTED','{"command":"0/hang/0","type":"step","digest":"5eed25f9aa1c68139fe47d7ea93769c1"}',NULL,4294967297,1,NULL,NULL,'07f5dfd026037c8761cf0a60d63223a2','804cc609a5f7badeab308fd97053be29f543c72ca1e7cecf9eae88ffe8ae0df3',NULL,1704067228872);
INSERT INTO "events" VALUES(37,1,'EXECUTION_STARTED','{"workflow":"plain","code_version":"0","queue":"default","input":[{"about":1,"close":2,"heard":3,"nonce":4,"release":5,"ending":6}],"parent":null,"cancel":false}',NULL,0,1,NULL,NULL,'9ba6bb18550bbd52a815f434d0f68baf','8f8d3f6fbe24ce1a74d476db8b2315946856ae9d9e4c2aea9c6a28942f4fe074',NULL,1704067230953);
INSERT INTO "events" VALUES(38,1,'EXECUTION_STARTED','{"workflow":"plain","code_version":"0","queue":"default","input":[],"parent":null,"cancel":false}',NULL,0,1,NULL,NULL,'d90ac2c855aee1a43ffe1c786eec6f3a','cac78c88881c98ccbd782f26538cb7467825f40abffe0151769e5154671f93b3',NULL,1704067230957);
INSERT INTO "events" VALUES(39,1,'EXECUTION_STARTED','{"workflow":"by-hand","code_version":"0","queue":null,"input":[],"parent":null,"cancel":false}',NULL,0,1,NULL,NULL,'e680cfe97232977c33514ae63bbc2f1f','4869f4a2de571ce86e31ef5734caf21f523178ce9c9230336c9a00da1fc471ac',NULL,1704067230993);
INSERT INTO "events" VALUES(39,2,'noted','null',NULL,0,0,NULL,NULL,'b','3c8f1ec976aec5dd9c1f9fb18c1b85b6ae71464f88e5e92952a7595ed5bd6e86',NULL,1704067230998);
INSERT INTO "events" VALUES(40,1,'EXECUTION_STARTED','{"workflow":"plain","code_version":"0","queue":"default","input":[],"parent":null,"cancel":false}',NULL,0,1,NULL,NULL,'1f783d12906ba6c449ecd215ddd9e724','8ae13ee398918253f5767e6960dfb20cee05a842df2420b9a34af371886e566e',NULL,1704067231020);
INSERT INTO "events" VALUES(40,2,'ANNOTATED','{"evicted":"by-hand","reason":null}',NULL,4294967298,1,NULL,NULL,NULL,NULL,NULL,1704067231034);
CREATE TABLE grants (
    head  INTEGER NOT NULL,
    token INTEGER NOT NULL,
    rule  TEXT    NOT NULL,
    owner TEXT,
    at    INTEGER NOT NULL,
    PRIMARY KEY (head, token)
) STRICT, WITHOUT ROWID;
INSERT INTO "grants" VALUES(2,4294967297,'claim','worker-4f45ab1400fbccf3',1704067213002);
INSERT INTO "grants" VALUES(3,4294967297,'claim','worker-4f45ab1400fbccf3',1704067213159);
INSERT INTO "grants" VALUES(4,4294967297,'claim','worker-4f45ab1400fbccf3',1704067213159);
INSERT INTO "grants" VALUES(5,4294967297,'claim','worker-4f45ab1400fbccf3',1704067213358);
INSERT INTO "grants" VALUES(6,4294967297,'claim','worker-4f45ab1400fbccf3',1704067213475);
INSERT INTO "grants" VALUES(7,4294967297,'claim','worker-4f45ab1400fbccf3',1704067213629);
INSERT INTO "grants" VALUES(8,4294967297,'claim','worker-4f45ab1400fbccf3',1704067213629);
INSERT INTO "grants" VALUES(9,4294967297,'claim','worker-4f45ab1400fbccf3',1704067213912);
INSERT INTO "grants" VALUES(10,4294967297,'claim','worker-4f45ab1400fbccf3',1704067214154);
INSERT INTO "grants" VALUES(11,4294967297,'claim','worker-4f45ab1400fbccf3',1704067214154);
INSERT INTO "grants" VALUES(11,4294967298,'acquire-if-parked','by-hand',1704067231016);
INSERT INTO "grants" VALUES(12,4294967297,'claim','worker-4f45ab1400fbccf3',1704067214471);
INSERT INTO "grants" VALUES(12,4294967299,'claim','worker-4f45ab1400fbccf3',1704067220139);
INSERT INTO "grants" VALUES(13,4294967297,'claim','worker-4f45ab1400fbccf3',1704067214696);
INSERT INTO "grants" VALUES(14,4294967297,'claim','worker-4f45ab1400fbccf3',1704067214858);
INSERT INTO "grants" VALUES(15,4294967297,'claim','worker-4f45ab1400fbccf3',1704067214970);
INSERT INTO "grants" VALUES(16,4294967297,'claim','worker-4f45ab1400fbccf3',1704067215082);
INSERT INTO "grants" VALUES(17,4294967297,'claim','worker-4f45ab1400fbccf3',1704067215537);
INSERT INTO "grants" VALUES(18,4294967297,'claim','worker-4f45ab1400fbccf3',1704067215724);
INSERT INTO "grants" VALUES(18,4294967299,'claim','worker-4f45ab1400fbccf3',1704067219391);
INSERT INTO "grants" VALUES(19,4294967297,'claim','worker-4f45ab1400fbccf3',1704067215724);
INSERT INTO "grants" VALUES(20,4294967297,'claim','worker-4f45ab1400fbccf3',1704067216143);
INSERT INTO "grants" VALUES(21,4294967297,'claim','worker-4f45ab1400fbccf3',1704067216143);
INSERT INTO "grants" VALUES(21,4294967299,'claim','worker-f4da7ab2bd18233c',1704067228491);
INSERT INTO "grants" VALUES(22,4294967297,'claim','worker-4f45ab1400fbccf3',1704067216143);
INSERT INTO "grants" VALUES(22,4294967299,'claim','worker-f4da7ab2bd18233c',1704067228491);
INSERT INTO "grants" VALUES(23,4294967297,'claim','worker-4f45ab1400fbccf3',1704067216451);
INSERT INTO "grants" VALUES(23,4294967299,'claim','worker-4f45ab1400fbccf3',1704067219911);
INSERT INTO "grants" VALUES(24,4294967297,'claim','worker-4f45ab1400fbccf3',1704067216607);
INSERT INTO "grants" VALUES(25,4294967297,'claim','worker-4f45ab1400fbccf3',1704067216607);
INSERT INTO "grants" VALUES(25,4294967299,'claim','worker-4f45ab1400fbccf3',1704067220025);
INSERT INTO "grants" VALUES(26,4294967297,'claim','worker-4f45ab1400fbccf3',1704067216863);
INSERT INTO "grants" VALUES(27,4294967297,'claim','worker-4f45ab1400fbccf3',1704067217762);
INSERT INTO "grants" VALUES(28,4294967297,'claim','worker-4f45ab1400fbccf3',1704067217960);
INSERT INTO "grants" VALUES(29,4294967297,'claim','worker-4f45ab1400fbccf3',1704067217960);
INSERT INTO "grants" VALUES(30,4294967297,'claim','worker-4f45ab1400fbccf3',1704067217960);
INSERT INTO "grants" VALUES(31,4294967297,'claim','worker-4f45ab1400fbccf3',1704067217960);
INSERT INTO "grants" VALUES(32,4294967297,'claim','worker-4f45ab1400fbccf3',1704067217960);
INSERT INTO "grants" VALUES(33,4294967297,'claim','worker-4f45ab1400fbccf3',1704067218266);
INSERT INTO "grants" VALUES(34,4294967297,'claim','worker-4f45ab1400fbccf3',1704067218591);
INSERT INTO "grants" VALUES(35,4294967300,'claim','worker-4f45ab1400fbccf3',1704067220407);
INSERT INTO "grants" VALUES(36,4294967297,'claim','worker-f4da7ab2bd18233c',1704067228831);
INSERT INTO "grants" VALUES(40,4294967297,'claim','by-hand',1704067231025);
INSERT INTO "grants" VALUES(40,4294967298,'evict',NULL,1704067231034);
CREATE TABLE heads (
    head                INTEGER PRIMARY KEY,
    namespace           TEXT    NOT NULL,
    execution_id        TEXT    NOT NULL,
    incarnation         INTEGER NOT NULL UNIQUE,
    chain               INTEGER NOT NULL,
    link                INTEGER NOT NULL,
    single_writer       INTEGER NOT NULL,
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
    fruitless_claims    INTEGER NOT NULL,
    archived_seq        INTEGER,
    log_bytes           INTEGER NOT NULL,
    created_at          INTEGER NOT NULL,
    status_at           INTEGER NOT NULL,
    ended_at            INTEGER,
    ending              TEXT,
    result_digest       TEXT, traceparent TEXT,
    UNIQUE (namespace, execution_id)
) STRICT;
INSERT INTO "heads" VALUES(1,'default','archived',3232440374344926797,3232440374344926797,1,0,4294967297,NULL,NULL,NULL,'deleted',6,NULL,NULL,NULL,NULL,0,'plain','0','default',NULL,NULL,NULL,NULL,NULL,3232440374344926797,NULL,NULL,NULL,0,NULL,0,1704067211723,1704067212801,1704067212551,'completed','2c52cc141b370233a27f29f5ab4e5da7bb4d7f64f22db94433a0b6bb79d30b91',NULL);
INSERT INTO "heads" VALUES(2,'default','completed',7448691549221637939,7448691549221637939,1,0,4294967297,NULL,NULL,NULL,'completed',6,NULL,NULL,NULL,NULL,0,'plain','0','default',NULL,NULL,NULL,NULL,NULL,7448691549221637939,NULL,NULL,NULL,0,NULL,600,1704067212984,1704067213847,1704067213847,'completed','34b34b1e0812199f0904cf3ccc055c835c6510c70449a472ed4bdecbf93b6be0',NULL);
INSERT INTO "heads" VALUES(3,'default','failed',8649450513175029348,8649450513175029348,1,0,4294967297,NULL,NULL,NULL,'failed',2,NULL,NULL,NULL,NULL,0,'fails','0','default',NULL,NULL,NULL,NULL,NULL,8649450513175029348,NULL,NULL,NULL,1,NULL,541,1704067213027,1704067213349,1704067213349,'failed','6a97c12b8f789107567d3e2aecd34be52473886e97112ea0c737d4f35fa0b374',NULL);
INSERT INTO "heads" VALUES(4,'default','retrying',2758002540850751209,2758002540850751209,1,0,4294967297,'0e036aa39f4d8e72a5b3113867993411d79b9056aa8f5edb032a03cc526ad9a0',NULL,1704067273325,'parked',6,NULL,6,'[{"id":"0/flaky/0","timer":{"wake_at":1704070813725,"delay_ms":null}}]',1704070813725,0,'retries','0','default',NULL,NULL,NULL,NULL,NULL,2758002540850751209,NULL,NULL,NULL,0,NULL,1574,1704067213124,1704067214016,NULL,NULL,NULL,NULL);
INSERT INTO "heads" VALUES(5,'default','sleeping',75846213193750155,75846213193750155,1,0,4294967297,'78dbcdf15eb3c5d58664574adfbce80e60e2b808df73c561bce7fb75029f13ab',NULL,1704067273423,'parked',8,NULL,8,'[{"id":"0/sleep/0","timer":{"wake_at":1704070814877,"delay_ms":null}}]',1704070814877,0,'sleeps','0','default',NULL,NULL,NULL,NULL,NULL,75846213193750155,NULL,NULL,NULL,0,NULL,651,1704067213294,1704067214877,NULL,NULL,NULL,NULL);
INSERT INTO "heads" VALUES(6,'default','sleeping-long',4403817436126940970,4403817436126940970,1,0,4294967297,'cdd6502d6ff3c566ce0335df5a828d9baf76ebc2da547250a9b1d3843a55fea6',NULL,1704067273542,'parked',8,NULL,8,'[{"id":"0/sleep/0","timer":{"wake_at":4542307215173,"delay_ms":null}}]',4542307215173,0,'sleeps','0','default',NULL,NULL,NULL,NULL,NULL,4403817436126940970,NULL,NULL,NULL,0,NULL,657,1704067213383,1704067215173,NULL,NULL,NULL,NULL);
INSERT INTO "heads" VALUES(7,'default','timing-out',2822088692148212317,2822088692148212317,1,0,4294967297,'307d41034d87c4dad39efa2276bde558d1b3e0a6236a135ca9dc34c98cfdcdb1',NULL,1704067273787,'parked',4,NULL,4,'[{"id":"0/go/0","message":{"name":"go","key":null}},{"id":"0/go~timeout/0","timer":{"wake_at":1704070814596,"delay_ms":null}}]',1704070814596,0,'receives','0','default',NULL,NULL,NULL,NULL,NULL,2822088692148212317,NULL,NULL,NULL,0,NULL,407,1704067213504,1704067214596,NULL,NULL,NULL,NULL);
INSERT INTO "heads" VALUES(8,'default','past-deadline',7724942163389312104,7724942163389312104,1,0,4294967297,'307d41034d87c4dad39efa2276bde558d1b3e0a6236a135ca9dc34c98cfdcdb1',NULL,1704067273811,'parked',4,NULL,4,'[{"id":"0/go/0","message":{"name":"go","key":null}}]',NULL,0,'receives','0','default',NULL,1704070813622,NULL,NULL,NULL,7724942163389312104,NULL,NULL,NULL,0,NULL,329,1704067213622,1704067214782,NULL,NULL,NULL,NULL);
INSERT INTO "heads" VALUES(9,'default','waiting',816377849053933732,816377849053933732,1,0,4294967297,'56b181677191a44fd472799502430d65f485eb34c719a87677f5c36d6bd6cf54',NULL,1704067274077,'parked',4,NULL,4,'[{"id":"0/go/0","message":{"name":"go","key":null}}]',NULL,0,'receives','0','default',NULL,NULL,NULL,NULL,NULL,816377849053933732,NULL,NULL,NULL,0,NULL,329,1704067213687,1704067215329,NULL,NULL,NULL,NULL);
INSERT INTO "heads" VALUES(10,'default','resumed',5098550090971470574,5098550090971470574,1,0,4294967298,NULL,NULL,NULL,'running',6,NULL,NULL,NULL,NULL,0,'receives','0','default',NULL,NULL,NULL,NULL,NULL,5098550090971470574,NULL,NULL,NULL,0,NULL,533,1704067213938,1704067230982,NULL,NULL,NULL,NULL);
INSERT INTO "heads" VALUES(11,'default','acquired',377788639604458011,377788639604458011,1,0,4294967298,'50ab87aba5b1e8036264fe2538e004b62401f2160a2be4f6d0c3f2539fd1acd1','by-hand',1704067291016,'parked',4,NULL,4,'[{"id":"0/go/0","message":{"name":"go","key":null}}]',NULL,0,'receives','0','default',NULL,NULL,NULL,NULL,NULL,377788639604458011,NULL,NULL,NULL,0,NULL,329,1704067214115,1704067215375,NULL,NULL,NULL,NULL);
INSERT INTO "heads" VALUES(12,'default','cancelled',947655675993053473,947655675993053473,1,0,4294967299,NULL,NULL,NULL,'cancelled',7,NULL,NULL,NULL,NULL,0,'receives','0','default',NULL,NULL,NULL,NULL,NULL,947655675993053473,1704067220102,5,NULL,1,NULL,442,1704067214392,1704067220467,1704067220467,'cancelled','a723364d1fcd892c771c8d912aed4007e60b5995ed3239220993916027c3b112',NULL);
INSERT INTO "heads" VALUES(13,'default','terminated',5715986602033248722,5715986602033248722,1,0,4294967298,NULL,NULL,NULL,'cancelled',5,NULL,NULL,NULL,NULL,0,'receives','0','default',NULL,NULL,NULL,NULL,NULL,5715986602033248722,NULL,NULL,NULL,0,NULL,375,1704067214566,1704067220170,1704067220170,'cancelled','b97ec7070dfa3948b7adb8c0ec245dd95f5963d37c16d1316ba33dba3ce8ce79',NULL);
INSERT INTO "heads" VALUES(14,'default','unread',372237433869825573,372237433869825573,1,0,4294967297,'42a97145cf9dd40d5b31e781672dda93f81ad4656939d33d0f74e159d94bef7c',NULL,1704067274946,'parked',2,NULL,2,'[{"id":"0/go/0","message":{"name":"go","key":null}}]',NULL,0,'reads_late','0','default',NULL,NULL,NULL,NULL,NULL,372237433869825573,NULL,NULL,NULL,0,NULL,177,1704067214770,1704067215459,NULL,NULL,NULL,NULL);
INSERT INTO "heads" VALUES(15,'default','parent',4354958845159657603,4354958845159657603,1,0,4294967297,'8eb4f14e86bfa8781e42b9465812a2743411e371e8fc1213dad829f2f98da6cd',NULL,1704067275043,'parked',4,NULL,4,'[{"id":"0/await receives/0","child":{"key":"0/receives/0"}}]',NULL,0,'awaits_child','0','default',NULL,NULL,NULL,NULL,NULL,4354958845159657603,NULL,NULL,NULL,0,NULL,452,1704067214924,1704067216136,NULL,NULL,NULL,NULL);
INSERT INTO "heads" VALUES(16,'default','parent-not-resumed',7426418929470205437,7426418929470205437,1,0,4294967297,'78e2566ff3ac22490e64042c8fef18a44bbd0e2bfdbbc6567be5dbff4b757833',NULL,1704067275331,'parked',4,NULL,4,'[{"id":"0/await receives/0","child":{"key":"0/receives/0"}}]',NULL,0,'awaits_child','0','default',NULL,NULL,NULL,NULL,NULL,7426418929470205437,NULL,NULL,NULL,0,NULL,465,1704067215015,1704067216499,NULL,NULL,NULL,NULL);
INSERT INTO "heads" VALUES(17,'default','gathering',2832230839736563401,2832230839736563401,1,0,4294967297,'8cec37743cf403c95b1686724783cd2851f0b7b288b262652d72acd66b68a567',NULL,1704067275718,'parked',6,NULL,6,'[{"id":"0/gather/0","group":{"members":["0/plain/0","slow"],"policy":"all","on_error":"raise","keep":false}}]',NULL,0,'gathers','0','default',NULL,NULL,NULL,NULL,NULL,2832230839736563401,NULL,NULL,NULL,0,NULL,748,1704067215189,1704067217465,NULL,NULL,NULL,NULL);
INSERT INTO "heads" VALUES(18,'default','raced',4570385499986804861,4570385499986804861,1,0,4294967299,'a30ee9fc93349bd14d686ee1851558f79b9586ba6df18729568c6bb2e11d4342',NULL,1704067279424,'parked',11,NULL,11,'[{"id":"0/go/0","message":{"name":"go","key":null}}]',NULL,0,'races','0','default',NULL,NULL,NULL,NULL,NULL,4570385499986804861,NULL,NULL,NULL,0,NULL,1249,1704067215471,1704067219672,NULL,NULL,NULL,NULL);
INSERT INTO "heads" VALUES(19,'default','attached',1715998338319328469,1715998338319328469,1,0,4294967297,'648e9df772812b49048b21069f19e7e9d74d41ced062e906692e424495b1dd97',NULL,1704067276040,'parked',4,NULL,4,'[{"id":"0/await waiting/0","child":{"key":"attach/waiting"}}]',NULL,0,'attaches','0','default',NULL,NULL,NULL,NULL,NULL,1715998338319328469,NULL,NULL,NULL,0,NULL,431,1704067215685,1704067217062,NULL,NULL,NULL,NULL);
INSERT INTO "heads" VALUES(20,'default','parent~cmqz522mfh5vkq64j56tnn33jeu',280419519915589517,280419519915589517,1,0,4294967297,'822be5caa61d5b1d757fcdf9ae9f9d0eb18e0644b70d833d49526de4b04bcdaf',NULL,1704067276296,'parked',4,NULL,4,'[{"id":"0/go/0","message":{"name":"go","key":null}}]',NULL,0,'receives','0','default',NULL,NULL,15,4354958845159657603,'0/receives/0',4354958845159657603,NULL,NULL,NULL,0,NULL,429,1704067215917,1704067217718,NULL,NULL,NULL,NULL);
INSERT INTO "heads" VALUES(21,'default','left-children',1920618707941322693,1920618707941322693,1,0,4294967299,NULL,NULL,NULL,'completed',11,NULL,NULL,NULL,NULL,0,'leaves_children','0','default',NULL,NULL,NULL,NULL,NULL,1920618707941322693,NULL,NULL,NULL,1,NULL,1135,1704067215959,1704067228524,1704067228524,'completed','74234e98afe7498fb5daf1f36ac2d78acc339464f950703b8c019892f982b90b',NULL);
INSERT INTO "heads" VALUES(22,'default','parent-not-resumed~csigsrxl6cf5agq2w5byet4cxtv',6115775637931277452,6115775637931277452,1,0,4294967299,NULL,NULL,NULL,'completed',9,NULL,NULL,NULL,NULL,0,'receives','0','default',NULL,NULL,16,7426418929470205437,'0/receives/0',7426418929470205437,NULL,NULL,NULL,0,NULL,785,1704067216094,1704067228568,1704067228568,'completed','964344ae9c5e0215a23af9208fe273e73c458b35693bd875a9311d4b87048525',NULL);
INSERT INTO "heads" VALUES(23,'default','continued~3692924953071698631',3692924953071698631,3692924953071698631,1,0,4294967299,NULL,NULL,NULL,'continued',9,NULL,NULL,NULL,NULL,0,'continues','0','default',NULL,NULL,NULL,NULL,NULL,3692924953071698631,NULL,NULL,NULL,0,NULL,830,1704067216159,1704067220392,1704067220392,'continued','58049db12e93aa2f6ad209c2226cdf0ad20a9ff9fc69fea7683238db0fa48b73',NULL);
INSERT INTO "heads" VALUES(24,'default','gathering~c7ueid4yfopxwhget2cjcrhemv3',6500034834054350539,6500034834054350539,1,0,4294967297,NULL,NULL,NULL,'completed',6,NULL,NULL,NULL,NULL,0,'plain','0','default',NULL,NULL,17,2832230839736563401,'0/plain/0',2832230839736563401,NULL,NULL,NULL,0,NULL,516,1704067216354,1704067217966,1704067217966,'completed','2c52cc141b370233a27f29f5ab4e5da7bb4d7f64f22db94433a0b6bb79d30b91',NULL);
INSERT INTO "heads" VALUES(25,'default','cleaning-up',368496368244710476,368496368244710476,1,0,4294967299,'530a0f24b8f8b6b5efae8e056f70e85d1a2b7395fdcf3d63d88c3ecfbb4f053d',NULL,1704067280118,'parked',7,NULL,7,'[{"id":"0/sleep/0","timer":{"wake_at":1704070820523,"delay_ms":null}}]',1704070820523,0,'cleans_up','0','default',NULL,NULL,NULL,NULL,NULL,368496368244710476,1704067219984,3,4542307219984,0,NULL,495,1704067216417,1704067220523,NULL,NULL,NULL,NULL);
INSERT INTO "heads" VALUES(26,'default','cancel-requested',1300586618829495041,1300586618829495041,1,0,4294967298,NULL,NULL,NULL,'running',4,NULL,NULL,NULL,NULL,0,'cleans_up','0','default',NULL,NULL,NULL,NULL,NULL,1300586618829495041,1704067230987,3,4542307230987,0,NULL,251,1704067216587,1704067230987,NULL,NULL,NULL,NULL);
INSERT INTO "heads" VALUES(27,'default','blocked',4426338303361794207,4426338303361794207,1,0,4294967297,'bba16600a043387599aeaf1b5a0d31ee9b61fbd47c840b9f938256606a37991f',NULL,1704067277914,'parked',4,NULL,4,'[{"id":"blocked","operator":{"reason":"NotReplaySafe: a time-out or asyncio.sleep is not replay-safe in a workflow body: use ctx.sleep, ctx.timeout, ctx.wait or ctx.as_completed","expected":null,"actual":null,"at":null}}]',NULL,0,'blocks','0','default',NULL,NULL,NULL,NULL,NULL,4426338303361794207,NULL,NULL,NULL,0,NULL,496,1704067216777,1704067218619,NULL,NULL,NULL,NULL);
INSERT INTO "heads" VALUES(28,'default','raced~cwkkce3ydsjselxy32usgg6xtfr',2384325162732445962,2384325162732445962,1,0,4294967297,NULL,NULL,NULL,'completed',6,NULL,NULL,NULL,NULL,0,'plain','0','default',NULL,NULL,18,4570385499986804861,'0/plain/0',4570385499986804861,NULL,NULL,NULL,0,NULL,512,1704067216792,1704067219279,1704067219279,'completed','2c52cc141b370233a27f29f5ab4e5da7bb4d7f64f22db94433a0b6bb79d30b91',NULL);
INSERT INTO "heads" VALUES(29,'default','gathering~cqjvwsjf3r2yjpb4srpcb2dyn6g',9139320597251127001,9139320597251127001,1,0,4294967297,'3d0efb8f265f8ee58c0c1e0f37dcbc92d0e7f9588aec49a3b3a9372383b17b82',NULL,1704067278184,'parked',8,NULL,8,'[{"id":"0/sleep/0","timer":{"wake_at":1704070819358,"delay_ms":null}}]',1704070819358,0,'sleeps','0','default',NULL,NULL,17,2832230839736563401,'slow',2832230839736563401,NULL,NULL,NULL,0,NULL,746,1704067217243,1704067219358,NULL,NULL,NULL,NULL);
INSERT INTO "heads" VALUES(30,'default','left-children~cukl7vczzeva3uj34ldqvqzads4',1307175749503016470,1307175749503016470,1,0,4294967297,'3d0efb8f265f8ee58c0c1e0f37dcbc92d0e7f9588aec49a3b3a9372383b17b82',NULL,1704067278238,'parked',4,NULL,4,'[{"id":"0/go/0","message":{"name":"go","key":null}}]',NULL,0,'receives','0','default',NULL,NULL,21,1920618707941322693,'cancel',1920618707941322693,NULL,NULL,NULL,0,NULL,430,1704067217686,1704067219009,NULL,NULL,NULL,NULL);
INSERT INTO "heads" VALUES(31,'default','raced~cflzejpkauvgppzxylaccsbcwvy',6609251983393660309,6609251983393660309,1,0,4294967297,'3d0efb8f265f8ee58c0c1e0f37dcbc92d0e7f9588aec49a3b3a9372383b17b82',NULL,1704067278222,'parked',4,NULL,4,'[{"id":"0/go/0","message":{"name":"go","key":null}}]',NULL,0,'receives','0','default',NULL,NULL,18,4570385499986804861,'0/receives/0',4570385499986804861,NULL,NULL,NULL,0,NULL,428,1704067217690,1704067219037,NULL,NULL,NULL,NULL);
INSERT INTO "heads" VALUES(32,'default','continued~cpfx2rjfzwpx7yl72twchzwiged',261084611564557358,261084611564557358,1,0,4294967297,'3d0efb8f265f8ee58c0c1e0f37dcbc92d0e7f9588aec49a3b3a9372383b17b82',NULL,1704067278207,'parked',8,NULL,8,'[{"id":"0/sleep/0","timer":{"wake_at":1704070819528,"delay_ms":null}}]',1704070819528,0,'sleeps','0','default',NULL,NULL,23,3692924953071698631,'carried',3692924953071698631,NULL,NULL,NULL,0,NULL,749,1704067217691,1704067219528,NULL,NULL,NULL,NULL);
INSERT INTO "heads" VALUES(33,'default','left-children~cuylw7j7dqftej37cjp4q72m455',9012859671024157944,9012859671024157944,1,0,4294967297,'45dc1b37bd653f071f039efdc00f5aa499792ae49f6c07a2f0c4ee3f8eb63e3f',NULL,1704067278411,'parked',4,NULL,4,'[{"id":"0/go/0","message":{"name":"go","key":null}}]',NULL,0,'receives','0','default',NULL,NULL,21,1920618707941322693,'terminate',1920618707941322693,NULL,NULL,NULL,0,NULL,433,1704067217978,1704067219199,NULL,NULL,NULL,NULL);
INSERT INTO "heads" VALUES(34,'default','left-children~ckodp65wingagwjjtetdvcymdvc',9204297932145101209,9204297932145101209,1,0,4294967297,'956d34d451f39a74f260ec6b047984f884be529333aa1288912b67ddb67379f9',NULL,1704067278670,'parked',4,NULL,4,'[{"id":"0/go/0","message":{"name":"go","key":null}}]',NULL,0,'receives','0','default',NULL,NULL,21,1920618707941322693,'abandon',1920618707941322693,NULL,NULL,NULL,0,NULL,431,1704067218527,1704067219386,NULL,NULL,NULL,NULL);
INSERT INTO "heads" VALUES(35,'default','continued',3428021867757862025,3692924953071698631,2,0,4294967300,'4d40ba390619e620360bb6cf792d0fa07266eb5abd65262dd704105b6e564590',NULL,1704067280503,'parked',4,NULL,4,'[{"id":"0/go/0","message":{"name":"go","key":null}}]',NULL,0,'continues','0','default',NULL,NULL,NULL,NULL,NULL,3692924953071698631,NULL,NULL,NULL,0,NULL,451,1704067220392,1704067220821,NULL,NULL,NULL,NULL);
INSERT INTO "heads" VALUES(36,'default','in-step',5606376432810809136,5606376432810809136,1,0,4294967297,'5a6a17254e11e85dafbb5c617d0c6ab578a3f8967980845f172934fe2fd168d0','worker-f4da7ab2bd18233c',1704067288844,'running',4,NULL,NULL,NULL,NULL,0,'in_step','0','default',NULL,NULL,NULL,NULL,NULL,5606376432810809136,NULL,NULL,NULL,0,NULL,335,1704067228719,1704067228831,NULL,NULL,NULL,NULL);
INSERT INTO "heads" VALUES(37,'default','pending',6559374668391705442,6559374668391705442,1,0,0,NULL,NULL,NULL,'pending',1,NULL,NULL,NULL,NULL,0,'plain','0','default',NULL,NULL,NULL,NULL,NULL,6559374668391705442,NULL,NULL,NULL,0,NULL,161,1704067230953,1704067230953,NULL,NULL,NULL,NULL);
INSERT INTO "heads" VALUES(38,'default','delayed',5096401390821910232,5096401390821910232,1,0,0,NULL,NULL,NULL,'pending',1,NULL,NULL,NULL,NULL,0,'plain','0','default',1704070830957,NULL,NULL,NULL,NULL,5096401390821910232,NULL,NULL,NULL,0,NULL,97,1704067230957,1704067230957,NULL,NULL,NULL,NULL);
INSERT INTO "heads" VALUES(39,'default','unfenced',9159481862030211633,9159481862030211633,1,1,0,NULL,NULL,NULL,'running',2,NULL,NULL,NULL,NULL,0,'by-hand','0',NULL,NULL,NULL,NULL,NULL,NULL,9159481862030211633,NULL,NULL,NULL,0,NULL,98,1704067230993,1704067230998,NULL,NULL,NULL,NULL);
INSERT INTO "heads" VALUES(40,'default','evicted',5229767553562875861,5229767553562875861,1,0,4294967298,NULL,NULL,NULL,'running',2,NULL,NULL,NULL,NULL,0,'plain','0','default',NULL,NULL,NULL,NULL,NULL,5229767553562875861,NULL,NULL,NULL,1,NULL,132,1704067231020,1704067231025,NULL,NULL,NULL,NULL);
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
    consumed_at_seq INTEGER, consumed_at INTEGER,
    PRIMARY KEY (head, message_id)
) STRICT, WITHOUT ROWID;
INSERT INTO "inbox" VALUES(10,'2f2fb72ab68b6888e4a59b3f9cd47a6d',1,'go',NULL,'{"about":1,"close":2,"heard":3,"nonce":4,"release":5,"ending":6}',NULL,1704067230982,1,5,1704067230982);
INSERT INTO "inbox" VALUES(14,'d5bd13de726ff401e3a5b8ffa6d5cf46',1,'early','k','{"about":1,"close":2,"heard":3,"nonce":4,"release":5,"ending":6}',NULL,1704067219849,0,NULL,NULL);
INSERT INTO "inbox" VALUES(21,'ef3b67e49daef7a2fd61ee68deec28e7',1,'go',NULL,'null',NULL,1704067228484,1,9,1704067228484);
INSERT INTO "inbox" VALUES(22,'5926abd3d403d636aae2495093d2fb81',1,'go',NULL,'"to the child"',NULL,1704067228457,1,5,1704067228457);
INSERT INTO "inbox" VALUES(35,'56513f6b9eb32c8687599a3bc1a11edd',1,'go',NULL,'null',NULL,1704067219881,1,5,1704067219881);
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
CREATE TABLE nodes (
    instance TEXT PRIMARY KEY,
    role     TEXT    NOT NULL,
    version  TEXT    NOT NULL,
    features TEXT    NOT NULL, -- a JSON array of those it knows
    seen_at  INTEGER NOT NULL
) STRICT, WITHOUT ROWID;
INSERT INTO "nodes" VALUES('event-store.loom-dev','event-store','0.1.0','["redrives"]',1704067226178);
INSERT INTO "nodes" VALUES('retention.loom-dev','retention','0.1.0','["redrives"]',1704067226176);
INSERT INTO "nodes" VALUES('supervisor.loom-dev','supervisor','0.1.0','["redrives"]',1704067226170);
INSERT INTO "nodes" VALUES('timers.loom-dev','timers','0.1.0','["redrives"]',1704067226175);
CREATE TABLE outbox (
    id          INTEGER PRIMARY KEY AUTOINCREMENT, -- never given again, so that a late acknowledgement removes nothing new
    head        INTEGER NOT NULL,
    topic       TEXT    NOT NULL,
    key         TEXT    NOT NULL,
    body        TEXT    NOT NULL,
    traceparent TEXT,
    created_at  INTEGER NOT NULL,
    attempts    INTEGER NOT NULL DEFAULT 0
, dead_at INTEGER) STRICT;
INSERT INTO "outbox" VALUES(74,22,'loom.notify-resume.v1','default/parent-not-resumed~csigsrxl6cf5agq2w5byet4cxtv','{"namespace":"default","execution":"parent-not-resumed~csigsrxl6cf5agq2w5byet4cxtv","incarnation":"6115775637931277452","queue":"default","workflow":"receives","reason":"send","sequence":6}',NULL,1704067228457,0,NULL);
INSERT INTO "outbox" VALUES(75,21,'loom.notify-resume.v1','default/left-children','{"namespace":"default","execution":"left-children","incarnation":"1920618707941322693","queue":"default","workflow":"leaves_children","reason":"send","sequence":10}',NULL,1704067228484,0,NULL);
INSERT INTO "outbox" VALUES(76,22,'loom.child-done.v1','default/parent-not-resumed','{"namespace":"default","parent":"parent-not-resumed","parent_incarnation":"7426418929470205437","child_key":"0/receives/0","child":"parent-not-resumed~csigsrxl6cf5agq2w5byet4cxtv","child_incarnation":"6115775637931277452","status":"completed","sequence":9}',NULL,1704067228568,0,NULL);
INSERT INTO "outbox" VALUES(77,36,'loom.notify-resume.v1','default/in-step','{"namespace":"default","execution":"in-step","incarnation":"5606376432810809136","queue":"default","workflow":"in_step","reason":"started","sequence":1}',NULL,1704067228719,0,NULL);
INSERT INTO "outbox" VALUES(78,37,'loom.notify-resume.v1','default/pending','{"namespace":"default","execution":"pending","incarnation":"6559374668391705442","queue":"default","workflow":"plain","reason":"started","sequence":1}',NULL,1704067230953,0,NULL);
INSERT INTO "outbox" VALUES(79,38,'loom.notify-resume.v1','default/delayed','{"namespace":"default","execution":"delayed","incarnation":"5096401390821910232","queue":"default","workflow":"plain","reason":"started","sequence":1}',NULL,1704067230957,0,NULL);
INSERT INTO "outbox" VALUES(80,10,'loom.notify-resume.v1','default/resumed','{"namespace":"default","execution":"resumed","incarnation":"5098550090971470574","queue":"default","workflow":"receives","reason":"send","sequence":6}',NULL,1704067230982,0,NULL);
INSERT INTO "outbox" VALUES(81,26,'loom.notify-resume.v1','default/cancel-requested','{"namespace":"default","execution":"cancel-requested","incarnation":"1300586618829495041","queue":"default","workflow":"cleans_up","reason":"cancel","sequence":4}',NULL,1704067230987,0,NULL);
INSERT INTO "outbox" VALUES(82,40,'loom.notify-resume.v1','default/evicted','{"namespace":"default","execution":"evicted","incarnation":"5229767553562875861","queue":"default","workflow":"plain","reason":"started","sequence":1}',NULL,1704067231020,0,NULL);
INSERT INTO "outbox" VALUES(83,40,'loom.notify-resume.v1','default/evicted','{"namespace":"default","execution":"evicted","incarnation":"5229767553562875861","queue":"default","workflow":"plain","reason":"evicted","sequence":2}',NULL,1704067231034,0,NULL);
CREATE TABLE pins (
    head   INTEGER NOT NULL,
    owner  TEXT    NOT NULL,
    reason TEXT    NOT NULL,
    expiry INTEGER,
    PRIMARY KEY (head, owner) -- the rowid is the order of their making
) STRICT;
INSERT INTO "pins" VALUES(2,'audit','needed',NULL);
CREATE TABLE polls (
    namespace TEXT    NOT NULL,
    queue     TEXT    NOT NULL,
    workflow  TEXT    NOT NULL,
    worker    TEXT    NOT NULL,
    seen_at   INTEGER NOT NULL,
    PRIMARY KEY (namespace, queue, workflow, worker)
) STRICT, WITHOUT ROWID;
INSERT INTO "polls" VALUES('default','default','attaches@0','worker-4f45ab1400fbccf3',1704067228297);
INSERT INTO "polls" VALUES('default','default','attaches@0','worker-f4da7ab2bd18233c',1704067229488);
INSERT INTO "polls" VALUES('default','default','awaits_child@0','worker-4f45ab1400fbccf3',1704067228297);
INSERT INTO "polls" VALUES('default','default','awaits_child@0','worker-f4da7ab2bd18233c',1704067229488);
INSERT INTO "polls" VALUES('default','default','blocks@0','worker-4f45ab1400fbccf3',1704067228297);
INSERT INTO "polls" VALUES('default','default','blocks@0','worker-f4da7ab2bd18233c',1704067229488);
INSERT INTO "polls" VALUES('default','default','cleans_up@0','worker-4f45ab1400fbccf3',1704067228297);
INSERT INTO "polls" VALUES('default','default','cleans_up@0','worker-f4da7ab2bd18233c',1704067229488);
INSERT INTO "polls" VALUES('default','default','continues@0','worker-4f45ab1400fbccf3',1704067228297);
INSERT INTO "polls" VALUES('default','default','continues@0','worker-f4da7ab2bd18233c',1704067229488);
INSERT INTO "polls" VALUES('default','default','fails@0','worker-4f45ab1400fbccf3',1704067228297);
INSERT INTO "polls" VALUES('default','default','fails@0','worker-f4da7ab2bd18233c',1704067229488);
INSERT INTO "polls" VALUES('default','default','gathers@0','worker-4f45ab1400fbccf3',1704067228297);
INSERT INTO "polls" VALUES('default','default','gathers@0','worker-f4da7ab2bd18233c',1704067229488);
INSERT INTO "polls" VALUES('default','default','in_step@0','worker-4f45ab1400fbccf3',1704067228297);
INSERT INTO "polls" VALUES('default','default','in_step@0','worker-f4da7ab2bd18233c',1704067229488);
INSERT INTO "polls" VALUES('default','default','leaves_children@0','worker-4f45ab1400fbccf3',1704067228297);
INSERT INTO "polls" VALUES('default','default','leaves_children@0','worker-f4da7ab2bd18233c',1704067229488);
INSERT INTO "polls" VALUES('default','default','plain@0','worker-4f45ab1400fbccf3',1704067228297);
INSERT INTO "polls" VALUES('default','default','plain@0','worker-f4da7ab2bd18233c',1704067229488);
INSERT INTO "polls" VALUES('default','default','races@0','worker-4f45ab1400fbccf3',1704067228297);
INSERT INTO "polls" VALUES('default','default','races@0','worker-f4da7ab2bd18233c',1704067229488);
INSERT INTO "polls" VALUES('default','default','reads_late@0','worker-4f45ab1400fbccf3',1704067228297);
INSERT INTO "polls" VALUES('default','default','reads_late@0','worker-f4da7ab2bd18233c',1704067229488);
INSERT INTO "polls" VALUES('default','default','receives@0','worker-4f45ab1400fbccf3',1704067228297);
INSERT INTO "polls" VALUES('default','default','receives@0','worker-f4da7ab2bd18233c',1704067229488);
INSERT INTO "polls" VALUES('default','default','retries@0','worker-4f45ab1400fbccf3',1704067228297);
INSERT INTO "polls" VALUES('default','default','retries@0','worker-f4da7ab2bd18233c',1704067229488);
INSERT INTO "polls" VALUES('default','default','sleeps@0','worker-4f45ab1400fbccf3',1704067228297);
INSERT INTO "polls" VALUES('default','default','sleeps@0','worker-f4da7ab2bd18233c',1704067229488);
CREATE TABLE queues (
    namespace TEXT    NOT NULL,
    name      TEXT    NOT NULL,
    paused    INTEGER NOT NULL DEFAULT 0,
    PRIMARY KEY (namespace, name)
) STRICT, WITHOUT ROWID;
CREATE TABLE refusals (
    head          INTEGER NOT NULL,
    token         INTEGER NOT NULL,
    surface       TEXT    NOT NULL,
    code          TEXT    NOT NULL,
    current_token INTEGER NOT NULL,
    count         INTEGER NOT NULL,
    first_at      INTEGER NOT NULL,
    last_at       INTEGER NOT NULL,
    PRIMARY KEY (head, token, surface) -- the rowid, given anew by each refusal, is their order
) STRICT;
INSERT INTO "refusals" VALUES(40,4294967297,'events','stale',4294967298,1,1704067231042,1704067231042);
CREATE TABLE store (
    only           INTEGER PRIMARY KEY CHECK (only = 1),
    epoch          INTEGER NOT NULL,
    features       TEXT    NOT NULL, -- a JSON array of names
    schema_version INTEGER NOT NULL
) STRICT;
INSERT INTO "store" VALUES(1,1,'["redrives"]',1);
CREATE INDEX heads_listed ON heads (namespace, head);
CREATE INDEX heads_by_status ON heads (namespace, status);
CREATE INDEX heads_runnable ON heads (namespace, queue, status_at, head)
    WHERE status IN ('pending', 'running') AND queue IS NOT NULL;
CREATE INDEX heads_granted ON heads (grant_hash) WHERE grant_hash IS NOT NULL;
CREATE INDEX heads_overdue ON heads (wake_at, head) WHERE status = 'parked' AND wake_at IS NOT NULL;
CREATE INDEX heads_awaiting_children ON heads (head)
    WHERE status = 'parked' AND (instr(waits, '"child":') OR instr(waits, '"group":'));
CREATE INDEX heads_cancels ON heads (cancel_deadline, head)
    WHERE status IN ('pending', 'running', 'parked') AND cancel_deadline IS NOT NULL;
CREATE INDEX heads_deadlines ON heads (deadline_at, head)
    WHERE status IN ('pending', 'running', 'parked') AND deadline_at IS NOT NULL AND cancel_requested_at IS NULL;
CREATE UNIQUE INDEX events_answer_once ON events (head, answers_park) WHERE answers_park IS NOT NULL;
CREATE UNIQUE INDEX events_end_once ON events (head) WHERE kind IN
    ('EXECUTION_COMPLETED', 'EXECUTION_FAILED', 'EXECUTION_CANCELLED', 'EXECUTION_CONTINUED');
CREATE UNIQUE INDEX events_batch_once ON events (head, batch_id) WHERE batch_id IS NOT NULL;
CREATE INDEX edges_by_child ON edges (child_incarnation, child_namespace, child_id, edge);
CREATE INDEX edges_in_order ON edges (parent_head, parent_incarnation, edge);
CREATE INDEX edges_open ON edges (parent_head, parent_incarnation) WHERE status = 'open';
CREATE INDEX edges_ended ON edges (parent_head, parent_incarnation, consumed_at_seq, released)
    WHERE status <> 'open';
CREATE UNIQUE INDEX inbox_in_order ON inbox (head, inbox_seq);
CREATE INDEX inbox_waiting ON inbox (head, inbox_seq) WHERE consumed_at_seq IS NULL;
CREATE INDEX inbox_waiting_by_name ON inbox (head, name, inbox_seq) WHERE consumed_at_seq IS NULL;
CREATE INDEX outbox_by_head ON outbox (head);
CREATE INDEX edges_closing ON edges (parent_head, child_incarnation, status, close)
    WHERE status = 'open' AND close <> 'abandon';
DELETE FROM "sqlite_sequence";
INSERT INTO "sqlite_sequence" VALUES('outbox',83);
COMMIT;
PRAGMA user_version = 5;
