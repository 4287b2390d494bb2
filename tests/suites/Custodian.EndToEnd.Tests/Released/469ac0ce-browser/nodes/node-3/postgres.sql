SET statement_timeout = 0;
SET lock_timeout = 0;
SET idle_in_transaction_session_timeout = 0;
SET client_encoding = 'UTF8';
SET standard_conforming_strings = on;
SELECT pg_catalog.set_config('search_path', '', false);
SET check_function_bodies = false;
SET xmloption = content;
SET client_min_messages = warning;
SET row_security = off;

CREATE SCHEMA released_node_3;

SET default_tablespace = '';

SET default_table_access_method = heap;

CREATE TABLE released_node_3.accounts (
    id bigint NOT NULL,
    "row" bytea NOT NULL,
    highest_generation bigint NOT NULL,
    forgotten_generation bigint NOT NULL,
    tombstones bytea NOT NULL,
    newest_audit bytea NOT NULL,
    mac bytea NOT NULL
)
WITH (fillfactor='85');

CREATE TABLE released_node_3.audit (
    id bigint NOT NULL,
    account bigint NOT NULL,
    entry bytea NOT NULL,
    mac bytea NOT NULL,
    chain bytea NOT NULL
);
ALTER TABLE ONLY released_node_3.audit ALTER COLUMN account SET (n_distinct=-1);

CREATE TABLE released_node_3.audit_key_peers (
    node_id text NOT NULL,
    version bigint NOT NULL
);

CREATE TABLE released_node_3.bodies (
    id bigint NOT NULL,
    body bytea NOT NULL
);

CREATE TABLE released_node_3.free_slots (
    slot bigint NOT NULL,
    size bigint NOT NULL
);

CREATE TABLE released_node_3.key_list (
    id bigint NOT NULL,
    list bytea NOT NULL,
    mac bytea NOT NULL,
    CONSTRAINT key_list_id_check CHECK ((id = 1))
);

CREATE TABLE released_node_3.key_uses (
    purpose bigint NOT NULL,
    version bigint NOT NULL,
    first_ms bigint NOT NULL
);

CREATE TABLE released_node_3.leases (
    name text NOT NULL,
    holder text NOT NULL,
    renewed_ms bigint NOT NULL,
    until_ms bigint NOT NULL
);

CREATE TABLE released_node_3.log_blocks (
    id bigint NOT NULL,
    hash bytea NOT NULL,
    mac bytea NOT NULL
);

CREATE TABLE released_node_3.log_checkpoint (
    id bigint NOT NULL,
    note text NOT NULL,
    CONSTRAINT log_checkpoint_id_check CHECK ((id = 1))
);

CREATE TABLE released_node_3.log_forks (
    origin text NOT NULL,
    node_id text NOT NULL,
    found_ms bigint NOT NULL,
    one text NOT NULL,
    other text NOT NULL
);

CREATE TABLE released_node_3.log_head (
    id bigint NOT NULL,
    program bigint NOT NULL,
    schema bigint NOT NULL,
    writes bigint NOT NULL,
    CONSTRAINT log_head_id_check CHECK ((id = 1))
);

CREATE TABLE released_node_3.node (
    id bigint NOT NULL,
    node_id text NOT NULL,
    secrets bytea NOT NULL,
    created_ms bigint NOT NULL,
    is_copy bigint DEFAULT 0 NOT NULL,
    CONSTRAINT node_id_check CHECK ((id = 1))
);

CREATE TABLE released_node_3.records (
    id bigint NOT NULL,
    account bigint NOT NULL,
    record_id bytea NOT NULL,
    state bigint NOT NULL,
    charges bytea NOT NULL,
    last_sequence bigint NOT NULL,
    confirmed_attempt bytea NOT NULL,
    confirmed_sequence bigint NOT NULL,
    stored_ms bigint NOT NULL,
    slot bigint NOT NULL,
    body_tag bytea NOT NULL,
    mac bytea NOT NULL
)
WITH (fillfactor='85');

CREATE TABLE released_node_3.refused_accounts (
    id bigint NOT NULL,
    "row" bytea NOT NULL,
    first_ms bigint NOT NULL,
    what text NOT NULL
);

CREATE TABLE released_node_3.replicas (
    id text NOT NULL,
    host text NOT NULL,
    seen_ms bigint NOT NULL,
    until_ms bigint NOT NULL,
    known_schema bigint NOT NULL,
    is_ready bigint NOT NULL,
    report bytea NOT NULL
);

CREATE TABLE released_node_3.restoration (
    id bigint NOT NULL,
    copied_ms bigint NOT NULL,
    behind_ms bigint NOT NULL,
    accepted_ms bigint NOT NULL,
    CONSTRAINT restoration_id_check CHECK ((id = 1))
);

CREATE TABLE released_node_3.safe_checkpoint (
    id bigint NOT NULL,
    note text NOT NULL,
    CONSTRAINT safe_checkpoint_id_check CHECK ((id = 1))
);

CREATE TABLE released_node_3.sealed_parts (
    slot bigint NOT NULL,
    part bytea NOT NULL
);

CREATE TABLE released_node_3.shown_checkpoints (
    name text NOT NULL,
    note text NOT NULL
);

CREATE TABLE released_node_3.subject_claims (
    issuer text NOT NULL,
    claim text NOT NULL
);

CREATE TABLE released_node_3.witnessed_logs (
    node_id text NOT NULL,
    note text NOT NULL
);

COPY released_node_3.accounts (id, "row", highest_generation, forgotten_generation, tombstones, newest_audit, mac) FROM stdin;
1	\\x36bae900af6bade92ff6d33af0f8918b199a67788b09191620335247b759e7f6	1	0	\\x	\\xc5a156abe1bb4636f89d8435cd54eef4	\\x3b6f56cc96d5a3ea0b28d10e62b5a59947e4ee5d98a57283bc3a0d5108b11b32
\.

COPY released_node_3.audit (id, account, entry, mac, chain) FROM stdin;
1	0	\\x02000000066e6f64652d33000001a2f5089d7b0d0000002000000000000000000000000000000000000000000000000000000000000000000000001000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000200000000000000000000000000000000000000000000000000000000000000000ba1dabf5af30b90707b6977987c57607	\\xb55bff98df302bb780215095d939d5b2	\\xe22be3ae21a3c111f0e7175eb9171566
2	3943720612868632041	\\x02000000066e6f64652d33000001a2f508df4c010000002036bae900af6bade92ff6d33af0f8918b199a67788b09191620335247b759e7f600000010200eba8270f1294036dd2773ee3ddd1c000000000000000100000000000000000000000000000020aecbd670db04e48820ad51cdf19fbc3c46a40b9e04173eb97ebe8fcadff0028e0000000000000000000000000000002051ed92b400ab63d7419e638b055571a19f2c893c67af36088735efc17520120f4cde4a06ed083e79e675a9a567f21be8	\\x1993130ff51a9139b8ceb43a5cee3c60	\\xa3f53fe14131f7a10fa4c8a2ee9d2122
3	3943720612868632041	\\x02000000066e6f64652d33000001a2f508dfb3020000002036bae900af6bade92ff6d33af0f8918b199a67788b09191620335247b759e7f600000010200eba8270f1294036dd2773ee3ddd1c000000000000000100000000000000000000000000000020aecbd670db04e48820ad51cdf19fbc3c46a40b9e04173eb97ebe8fcadff0028e00000000000000020000002012ebc51ae1217938a27fa6c7dfb5af3f0fa4820ea869f39ef2a602a1011596090000002098d551fb3ff8c2d9a2c021845548a65d3949d53a69a58d71d5f44f5eaa01c80e7eb9f90b4767d1aec6c9ee158e87630a	\\x8fe20dc67db3005b55e641efc0bb7e37	\\x3b5759cb6bd307945c7e5976115a76a5
4	3943720612868632041	\\x02000000066e6f64652d33000001a2f508e1a6030000002036bae900af6bade92ff6d33af0f8918b199a67788b09191620335247b759e7f600000010200eba8270f1294036dd2773ee3ddd1c000000000000000100000010a1dc0c3f86501b893d12f0d936a935fc0000000100000020aee410d9b505990717d0d9caeb47cb9cc6bde190ef763167d46f76407fb05c9e00000020aecbd670db04e48820ad51cdf19fbc3c46a40b9e04173eb97ebe8fcadff0028e000000000000000300000020fb71ad4f0c614d2b611246b3c48fbf36a016929b7b512c6bb66a52cbd6997f3f00000020a3f76296391de0c5166de07324419efe23c93477a69021a9909996a9e60d84ed8ab914e7839040271cefcaf9a378c6e0	\\xc3f580725d8c62e736cf864fd1941069	\\x91a3f44d030535a522bca3c1b3aed8b6
5	3943720612868632041	\\x02000000066e6f64652d33000001a2f508e254060000002036bae900af6bade92ff6d33af0f8918b199a67788b09191620335247b759e7f600000010200eba8270f1294036dd2773ee3ddd1c000000000000000100000010a1dc0c3f86501b893d12f0d936a935fc000000000000000000000020aecbd670db04e48820ad51cdf19fbc3c46a40b9e04173eb97ebe8fcadff0028e000000000000000400000020563df7a9070a4a1523960c7c91bbab3640088b6f20b97651ef505e7f31b0b1c3000000200d9bdc4de6ca8dd0d5c24474141bdb1dc5f600b1321baf42b7c6eb394e8e0c507eb536c463e6d47c9922d228c47a8a1d	\\x5a0bc1eddd32c2bf99a426e77cc9bc3f	\\xf5852b68376d6a5d7cd4a40c974cc602
6	3943720612868632041	\\x02000000066e6f64652d33000001a2f508ecab030000002036bae900af6bade92ff6d33af0f8918b199a67788b09191620335247b759e7f600000010200eba8270f1294036dd2773ee3ddd1c00000000000000010000001086f69cb407e6825ec61786015f6f1d9f000000010000002050f1f6052d26bd63e1daf8c42be8c46dd75751b60330ee1516865be6cecdf21500000020aecbd670db04e48820ad51cdf19fbc3c46a40b9e04173eb97ebe8fcadff0028e0000000000000005000000205f98fb1f3dcd3f9e14505674755cd7e29e77892fadd34a650ef8277f085f7df200000020b86511cd0f3a3b0fbd28012634e358f429b60c803b39749b14cf89c2cf6b5857ebd0fed412eb2c10ef28770aedc6779c	\\x6e3fadd567c13ffdf183c09dbd6a6068	\\x25228dfadcb8f8bb1f2ba5b305c089b7
7	3943720612868632041	\\x02000000066e6f64652d33000001a2f508ed29060000002036bae900af6bade92ff6d33af0f8918b199a67788b09191620335247b759e7f600000010200eba8270f1294036dd2773ee3ddd1c00000000000000010000001086f69cb407e6825ec61786015f6f1d9f000000000000000000000020aecbd670db04e48820ad51cdf19fbc3c46a40b9e04173eb97ebe8fcadff0028e0000000000000006000000200a1ebda5a0371ef9a977b148de0043c266cc08eb5677b337f519cc471a075df6000000203b6f56cc96d5a3ea0b28d10e62b5a59947e4ee5d98a57283bc3a0d5108b11b32c5a156abe1bb4636f89d8435cd54eef4	\\x831af31457f86e9ea69cd239dbbb2e0d	\\xb4cbfddfb6d4620050037eae8c0cb6a3
\.

COPY released_node_3.audit_key_peers (node_id, version) FROM stdin;
\.

COPY released_node_3.bodies (id, body) FROM stdin;
1	\\x985911ea1c5c5576f00168bf730b83f33ae3f8e9e7c28ae7bc10397365b0ded8ea80d82b474e01a32ffd5b227a099f8374b083de0933afff0d11f6187308db2cebaeace38abcb22f20f7601f56d8be5d3d14efe2bb7cdc071c89bd48289f08674591b9787d06a1a3265a11b866ac8f65a22d5412a438cd503ac5c63325b7260ccecf8ffafb91b3d008f169524bbc2c4f236936704f91fdbeceed26da947b22176ba8ec12c39cdbdeb7bc70283076dbf0fd52c0138cb95fd411b539a51bf199cfa33bbe1ae9947a1ee9314f19d85dbc8d57d7aa7f2d4173cc30ca1a24eee74d7c1dd9f3ea51b34137cffb89f26a11431e8001a2a2eb544499f7e3be4717351a5db1e6d2ea72321aed36e042b7198bc99bd4e39226df7706e42fd776857690c4ce28d95694417d67f96f457a35f96f507572f4957cec1431ad1d1dbff3fb6416b8c9cdd17e952238be4c86827292a8a84a156d512dec28dd691d4ac80f42841191bf5c41db62fac9c933362efca82621d875f502ee7ab881f4f9bef7aa7f2ecf7e37731817445ad49f6c0062dbf452c9e56b9e15b85d51c4138a1be1910a52ee80256c831b95f0e0737707f67e85813071fa57929ed4d7675a16bfb421e4d3a6351c18bdea65c97dd910ee8fcaa7d10ed5b25d069375aa677531adb6d5b0e9361a5c0778cbff18a84876d01d2e78e75686441bd9c221aa8751789946e4f586c8c5b3a37d17c1a82afa55b7b12b899b478e6bb2052db3b330cd620420a53ff72cc5ae279b19439f4a6c5a395b11bfe36439098e46dcd3eb88199c873ceeccb7cc2088812f001e0150c41ccf7f0eb8bdb2936a35c02daf5ed83c952a1bff5efb193f61c3e8cf59727801d0e6f5a945061229bae6ee455968472fdb94898d33d8a01d24c8dc145dd9668f8d3dd4150c57aea93827de778960ab0a0b0895e141559ef64c
\.

COPY released_node_3.free_slots (slot, size) FROM stdin;
\.

COPY released_node_3.key_list (id, list, mac) FROM stdin;
1	\\x000000030100000001000000002035613335363939313337306434373030626236616133316130663465336362310200000001000000002036343539656634656136626366316138663363613037653335383865356137380300000001000000008230343736626665336237323234633939383931663635326135333165393236313033393337393435333235313661373966363664336663383430343136646364653564366632636334356332396563613762346531323733303635386530326561636663613966323237313161303430363236323033663535383938343533363061	\\x61f2e2ca9c44a9f607f37eb0fecd9e1bd37d8462d731b1eac97cb5cc20e5d2d9
\.

COPY released_node_3.key_uses (purpose, version, first_ms) FROM stdin;
1	1	1799407317514
2	1	1799407317514
3	1	1799407317514
\.

COPY released_node_3.leases (name, holder, renewed_ms, until_ms) FROM stdin;
leader	5bcfcb3242e9dd69	1799407333531	1799407334415
\.

COPY released_node_3.log_blocks (id, hash, mac) FROM stdin;
\.

COPY released_node_3.log_checkpoint (id, note) FROM stdin;
1	node-3/log/1799407312251\n7\nqQnvC30AxR8geNg2DyxaY7dyBr+00VTcjhan9I+MWjs=\n\n— node-3/log CD9kbzBGAiEAiXiUe1CiF9GXlclO/5ecMU06w54q4hcIuTXfSnzoutACIQCn6jLoQ5M53mVDblJKEzZs5WWwrdK1ncXZjBOFSG6L2g==\n— node-3/log roc641XY52wzW5OEFrRJUuG1AqY6v5ija+sQEJmPysXQMPfNTyqa4NWi4re2KlAU4+7+fOq/wHNVc3ChNa9OHlK2SQc=\n
\.

COPY released_node_3.log_forks (origin, node_id, found_ms, one, other) FROM stdin;
\.

COPY released_node_3.log_head (id, program, schema, writes) FROM stdin;
1	1129665364	5	34
\.

COPY released_node_3.node (id, node_id, secrets, created_ms, is_copy) FROM stdin;
1	node-3	\\x0103010000000001411b8328a32720bba790ab3630242f29584e1975662c8afea12b4f3b4e69c628d0b7dc63a7d1e6c1452b5ead440d1a21f45a4047ab273ddbaf18521bb1873539cf1dff193f24712c6840a1f8b775c0ffb06151b3cb71ebe85bd5f08d09764922dab35b078cd21902c8006027c6a96924b55e3f00730d94527f0afc7f	1799407312057	0
\.

COPY released_node_3.records (id, account, record_id, state, charges, last_sequence, confirmed_attempt, confirmed_sequence, stored_ms, slot, body_tag, mac) FROM stdin;
1	1	\\x200eba8270f1294036dd2773ee3ddd1c	2	\\x	2	\\x86f69cb407e6825ec61786015f6f1d9f	2	1799407329031	1	\\x11f208851f41d10242ffae90d085bdfd7c2177fe73d7f988862af078	\\x71df78d69c625be6f5736c51246ac813d74afb664f7d7cfde4238a57561ae326
\.

COPY released_node_3.refused_accounts (id, "row", first_ms, what) FROM stdin;
\.

COPY released_node_3.replicas (id, host, seen_ms, until_ms, known_schema, is_ready, report) FROM stdin;
\.

COPY released_node_3.restoration (id, copied_ms, behind_ms, accepted_ms) FROM stdin;
\.

COPY released_node_3.safe_checkpoint (id, note) FROM stdin;
\.

COPY released_node_3.sealed_parts (slot, part) FROM stdin;
1	\\x000000dd0102010100000001000000019277f1f7935d42e35868bcadbf2aa71b15c52497fc5b0cea0c60878519da351d697cd1013d1feeb6160e3914a3c7e719b14c8b2ead0fa52033bfa5098d4828acb2b3a646aa20092aef2c045baf63aa2ed6c45fa665c69505722c1868b2af245a8d61840608f81abd4c573f98e4c19014578b4855eb73757a1cead8a2bc7e378fb8c9a4e6dd5e357d8924d0f679a90e0b43d358a020ff5a6cd348abe55184d838fbe992ecd69076381a14d686cc7124dbadad8885d0eac04a63640e308120f75dbe935b4d3139aeb6b592d154203f56f42c00000000000000000000000000000000000000000000000000000000000000
\.

COPY released_node_3.shown_checkpoints (name, note) FROM stdin;
\.

COPY released_node_3.subject_claims (issuer, claim) FROM stdin;
https://login.vault.example	sub
\.

COPY released_node_3.witnessed_logs (node_id, note) FROM stdin;
\.

ALTER TABLE ONLY released_node_3.accounts
    ADD CONSTRAINT accounts_pkey PRIMARY KEY (id);

ALTER TABLE ONLY released_node_3.accounts
    ADD CONSTRAINT accounts_row_key UNIQUE ("row");

ALTER TABLE ONLY released_node_3.audit_key_peers
    ADD CONSTRAINT audit_key_peers_pkey PRIMARY KEY (node_id);

ALTER TABLE ONLY released_node_3.audit
    ADD CONSTRAINT audit_pkey PRIMARY KEY (id);

ALTER TABLE ONLY released_node_3.bodies
    ADD CONSTRAINT bodies_pkey PRIMARY KEY (id);

ALTER TABLE ONLY released_node_3.free_slots
    ADD CONSTRAINT free_slots_pkey PRIMARY KEY (slot);

ALTER TABLE ONLY released_node_3.key_list
    ADD CONSTRAINT key_list_pkey PRIMARY KEY (id);

ALTER TABLE ONLY released_node_3.key_uses
    ADD CONSTRAINT key_uses_pkey PRIMARY KEY (purpose, version);

ALTER TABLE ONLY released_node_3.leases
    ADD CONSTRAINT leases_pkey PRIMARY KEY (name);

ALTER TABLE ONLY released_node_3.log_blocks
    ADD CONSTRAINT log_blocks_pkey PRIMARY KEY (id);

ALTER TABLE ONLY released_node_3.log_checkpoint
    ADD CONSTRAINT log_checkpoint_pkey PRIMARY KEY (id);

ALTER TABLE ONLY released_node_3.log_forks
    ADD CONSTRAINT log_forks_pkey PRIMARY KEY (origin);

ALTER TABLE ONLY released_node_3.log_head
    ADD CONSTRAINT log_head_pkey PRIMARY KEY (id);

ALTER TABLE ONLY released_node_3.node
    ADD CONSTRAINT node_pkey PRIMARY KEY (id);

ALTER TABLE ONLY released_node_3.records
    ADD CONSTRAINT records_pkey PRIMARY KEY (id);

ALTER TABLE ONLY released_node_3.refused_accounts
    ADD CONSTRAINT refused_accounts_pkey PRIMARY KEY (id);

ALTER TABLE ONLY released_node_3.refused_accounts
    ADD CONSTRAINT refused_accounts_row_key UNIQUE ("row");

ALTER TABLE ONLY released_node_3.replicas
    ADD CONSTRAINT replicas_pkey PRIMARY KEY (id);

ALTER TABLE ONLY released_node_3.restoration
    ADD CONSTRAINT restoration_pkey PRIMARY KEY (id);

ALTER TABLE ONLY released_node_3.safe_checkpoint
    ADD CONSTRAINT safe_checkpoint_pkey PRIMARY KEY (id);

ALTER TABLE ONLY released_node_3.sealed_parts
    ADD CONSTRAINT sealed_parts_pkey PRIMARY KEY (slot);

ALTER TABLE ONLY released_node_3.shown_checkpoints
    ADD CONSTRAINT shown_checkpoints_pkey PRIMARY KEY (name);

ALTER TABLE ONLY released_node_3.subject_claims
    ADD CONSTRAINT subject_claims_pkey PRIMARY KEY (issuer);

ALTER TABLE ONLY released_node_3.witnessed_logs
    ADD CONSTRAINT witnessed_logs_pkey PRIMARY KEY (node_id);

CREATE INDEX audit_of_account ON released_node_3.audit USING btree (account, id);

CREATE INDEX free_slots_of_size ON released_node_3.free_slots USING btree (size);

CREATE INDEX records_of_account ON released_node_3.records USING btree (account);

CREATE INDEX records_of_slot ON released_node_3.records USING btree (slot);

