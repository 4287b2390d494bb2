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

CREATE SCHEMA released_node_2;

SET default_tablespace = '';

SET default_table_access_method = heap;

CREATE TABLE released_node_2.accounts (
    id bigint NOT NULL,
    "row" bytea NOT NULL,
    highest_generation bigint NOT NULL,
    forgotten_generation bigint NOT NULL,
    tombstones bytea NOT NULL,
    newest_audit bytea NOT NULL,
    mac bytea NOT NULL
)
WITH (fillfactor='85');

CREATE TABLE released_node_2.audit (
    id bigint NOT NULL,
    account bigint NOT NULL,
    entry bytea NOT NULL,
    mac bytea NOT NULL,
    chain bytea NOT NULL
);
ALTER TABLE ONLY released_node_2.audit ALTER COLUMN account SET (n_distinct=-1);

CREATE TABLE released_node_2.audit_key_peers (
    node_id text NOT NULL,
    version bigint NOT NULL
);

CREATE TABLE released_node_2.bodies (
    id bigint NOT NULL,
    body bytea NOT NULL
);

CREATE TABLE released_node_2.free_slots (
    slot bigint NOT NULL,
    size bigint NOT NULL
);

CREATE TABLE released_node_2.key_list (
    id bigint NOT NULL,
    list bytea NOT NULL,
    mac bytea NOT NULL,
    CONSTRAINT key_list_id_check CHECK ((id = 1))
);

CREATE TABLE released_node_2.key_uses (
    purpose bigint NOT NULL,
    version bigint NOT NULL,
    first_ms bigint NOT NULL
);

CREATE TABLE released_node_2.leases (
    name text NOT NULL,
    holder text NOT NULL,
    renewed_ms bigint NOT NULL,
    until_ms bigint NOT NULL
);

CREATE TABLE released_node_2.log_blocks (
    id bigint NOT NULL,
    hash bytea NOT NULL,
    mac bytea NOT NULL
);

CREATE TABLE released_node_2.log_checkpoint (
    id bigint NOT NULL,
    note text NOT NULL,
    CONSTRAINT log_checkpoint_id_check CHECK ((id = 1))
);

CREATE TABLE released_node_2.log_forks (
    origin text NOT NULL,
    node_id text NOT NULL,
    found_ms bigint NOT NULL,
    one text NOT NULL,
    other text NOT NULL
);

CREATE TABLE released_node_2.log_head (
    id bigint NOT NULL,
    program bigint NOT NULL,
    schema bigint NOT NULL,
    writes bigint NOT NULL,
    CONSTRAINT log_head_id_check CHECK ((id = 1))
);

CREATE TABLE released_node_2.node (
    id bigint NOT NULL,
    node_id text NOT NULL,
    secrets bytea NOT NULL,
    created_ms bigint NOT NULL,
    is_copy bigint DEFAULT 0 NOT NULL,
    CONSTRAINT node_id_check CHECK ((id = 1))
);

CREATE TABLE released_node_2.records (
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

CREATE TABLE released_node_2.refused_accounts (
    id bigint NOT NULL,
    "row" bytea NOT NULL,
    first_ms bigint NOT NULL,
    what text NOT NULL
);

CREATE TABLE released_node_2.replicas (
    id text NOT NULL,
    host text NOT NULL,
    seen_ms bigint NOT NULL,
    until_ms bigint NOT NULL,
    known_schema bigint NOT NULL,
    is_ready bigint NOT NULL,
    report bytea NOT NULL
);

CREATE TABLE released_node_2.restoration (
    id bigint NOT NULL,
    copied_ms bigint NOT NULL,
    behind_ms bigint NOT NULL,
    accepted_ms bigint NOT NULL,
    CONSTRAINT restoration_id_check CHECK ((id = 1))
);

CREATE TABLE released_node_2.safe_checkpoint (
    id bigint NOT NULL,
    note text NOT NULL,
    CONSTRAINT safe_checkpoint_id_check CHECK ((id = 1))
);

CREATE TABLE released_node_2.sealed_parts (
    slot bigint NOT NULL,
    part bytea NOT NULL
);

CREATE TABLE released_node_2.shown_checkpoints (
    name text NOT NULL,
    note text NOT NULL
);

CREATE TABLE released_node_2.subject_claims (
    issuer text NOT NULL,
    claim text NOT NULL
);

CREATE TABLE released_node_2.witnessed_logs (
    node_id text NOT NULL,
    note text NOT NULL
);

COPY released_node_2.accounts (id, "row", highest_generation, forgotten_generation, tombstones, newest_audit, mac) FROM stdin;
1	\\xe45baedd5b56bfe9dcec6a1eab73805caba88427a99a0335991e09520496c4e3	1	0	\\x	\\x59cfad06f1743eeaa2a3b259c1f2780c	\\xaba6f5b1e868c5ea1762aba9d5e201d954c4d0e4340251f936931785a9e1ce37
\.

COPY released_node_2.audit (id, account, entry, mac, chain) FROM stdin;
1	0	\\x02000000066e6f64652d32000001a2f5089d140d00000020000000000000000000000000000000000000000000000000000000000000000000000010000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000002000000000000000000000000000000000000000000000000000000000000000004cf071e90657a373d628e48e590d8fe5	\\xd588b23bdce2002abcc40b801297f55d	\\x59eaf7da93fc04f3e460ad92584271d0
2	-1991806144437895191	\\x02000000066e6f64652d32000001a2f508df2b0100000020e45baedd5b56bfe9dcec6a1eab73805caba88427a99a0335991e09520496c4e300000010200eba8270f1294036dd2773ee3ddd1c000000000000000100000000000000000000000000000020aecbd670db04e48820ad51cdf19fbc3c46a40b9e04173eb97ebe8fcadff0028e00000000000000000000000000000020791349de4aa0e85741ea981e5cc7e64c3095848f0ad40ce86be7da5085b8b1411f7e92911ae021308f00990587bfa573	\\xd04f267892743834d5245b9c3224f42d	\\x57af6d56b5f96f1ad559073e42255bc0
3	-1991806144437895191	\\x02000000066e6f64652d32000001a2f508dfb90200000020e45baedd5b56bfe9dcec6a1eab73805caba88427a99a0335991e09520496c4e300000010200eba8270f1294036dd2773ee3ddd1c000000000000000100000000000000000000000000000020aecbd670db04e48820ad51cdf19fbc3c46a40b9e04173eb97ebe8fcadff0028e00000000000000020000002096a28a308022303085871644fa3c3ad4fc74b102c2e50279cba255997f800d38000000206acdc08c7fe88370193c24c806920152e14c2494702a040961044517c2603fe5441ddf313224b4924853b44fb16436ed	\\x9789adb5bc388d7270cbded20bb2e913	\\xce50f4687daec4c426e42a319c2c2af1
4	-1991806144437895191	\\x02000000066e6f64652d32000001a2f508e1980300000020e45baedd5b56bfe9dcec6a1eab73805caba88427a99a0335991e09520496c4e300000010200eba8270f1294036dd2773ee3ddd1c0000000000000001000000107478aedca68cc7b7419bee86e4adb6a500000001000000206b3655864ca78cd494845179fc113d170af083a223dc98f227c7527d2e846f3500000020aecbd670db04e48820ad51cdf19fbc3c46a40b9e04173eb97ebe8fcadff0028e000000000000000300000020694d274baade5f484deac69a30cc72006e5dc172dd3fc5950760d30a5b88684e00000020ec69969427ec79cda531e0b37ccd1fc0d131e2a099050039900a67c536cfe15940d9b75597f2930f9062fdebac2ce636	\\xe059c36c9f019274e85570287b23e889	\\xb17c439f25447b4bd50f0f51f6007189
5	-1991806144437895191	\\x02000000066e6f64652d32000001a2f508e24b0600000020e45baedd5b56bfe9dcec6a1eab73805caba88427a99a0335991e09520496c4e300000010200eba8270f1294036dd2773ee3ddd1c0000000000000001000000107478aedca68cc7b7419bee86e4adb6a5000000000000000000000020aecbd670db04e48820ad51cdf19fbc3c46a40b9e04173eb97ebe8fcadff0028e0000000000000004000000202c82cb42e3534e4dd2492365e2c86abcfc9bbfccf19177404ac55dc4a9fcbbc300000020b72f4c3f1391decac6c338daf507fef6ef3f2db845c23417f824097fe5acdff8a5af54e3382a8b1dbefe0fbc187543a9	\\xf1f6a25081e83ebdd7a5ef201105243c	\\x0036f04e0bcf85c816a62315db70fe92
6	-1991806144437895191	\\x02000000066e6f64652d32000001a2f508eca00300000020e45baedd5b56bfe9dcec6a1eab73805caba88427a99a0335991e09520496c4e300000010200eba8270f1294036dd2773ee3ddd1c00000000000000010000001012f559e0ddb5cfeea585bbd6cd6096c50000000100000020b02bf062d6c5f14c835d7ca82828a0ad55a1b8c0c25c88dbcd86d14c90428e4400000020aecbd670db04e48820ad51cdf19fbc3c46a40b9e04173eb97ebe8fcadff0028e00000000000000050000002051d3b254900993d0a68bfaca2e84e605479885a670d317733cf608193cf45e93000000206ed98456946f1610e393d30e52e8e601c729365796ed62faad3349b3c9e9fb7fc604597d81ae3f374cd404eac38743d7	\\x079333e9aa6aa0619417e1f6bafdc133	\\xd14608489543c66940160d9e722fb1fa
7	-1991806144437895191	\\x02000000066e6f64652d32000001a2f508ed360600000020e45baedd5b56bfe9dcec6a1eab73805caba88427a99a0335991e09520496c4e300000010200eba8270f1294036dd2773ee3ddd1c00000000000000010000001012f559e0ddb5cfeea585bbd6cd6096c5000000000000000000000020aecbd670db04e48820ad51cdf19fbc3c46a40b9e04173eb97ebe8fcadff0028e00000000000000060000002061be802fc3db908eb60c94d2597941719ec0df760e833aef4c768310cd0807a300000020aba6f5b1e868c5ea1762aba9d5e201d954c4d0e4340251f936931785a9e1ce3759cfad06f1743eeaa2a3b259c1f2780c	\\x2168309c140b6c6474d4834575c4b3b5	\\x060e7f9307f3503e608ccf4d66895414
\.

COPY released_node_2.audit_key_peers (node_id, version) FROM stdin;
\.

COPY released_node_2.bodies (id, body) FROM stdin;
1	\\xabbaf9915beaab82de7df0c4f0748d70a177e444864e82cd49bf81d9d8e7de66cf8200433c35965326c688761da937373f241ad90a134d1d2005ad2472a317bf3e7c17a8049f440571fd49b454921aaef07b78c324a8a5d28a199873d950f1b6f98de78a69e69c84ba4aefeaa9ce5f484ecdc5fd0291c911f3de22f50fcce687412b5578a16c4b502c81851bda13cb35d49ac1c01426a771d86728075df6dfa6658bf41da421a394eb910b651b3cbe3be5df3e4e5dee801cd000be2017ec6e1535333a1099f8e1d6221a55131200568f127f157f8344c356d59e20ee20008eef3e241376f7970205d1a3283f30a16bf6e607dca9041c88fbeed374a6edab8e5d54a1187f94d1ad0284ba3768e2f85ed3f1e660e6f2793aa0594d73706e9145d644f2f6b5e21aaf5a56e981cfc6d05656ad2bcd0ec4b325929ec93a79dcbc92826a07c80a207c54f19d39b1c63234b5efd84829510bf364128cf8c12792dead1288d350eda0eb9a9ee12cadbdfde783aa775e8a07fe3c2372db767b8af9d69c46218c17957b495d612011adc5569ef94f8c5592e6b533553486c530614a29886324c2d003ec01ae148abf313d998de6b0ee49872cdf59aebf337887b294e18d45746b258382830c661fa2704c64ccb4db4b4bb273afd087637e50605297417836a450bf261d5cb2d55ad8380c515aee54e61ae8ea4fac85be185723a5ea3ba9e5784f1c9ffeebcbd98fbce8c7c1811d174874a9bbd2ab918a9aa5bf64b4f8cf7b95fbbdaa56af6bb9a9786ffba2c120b14827a2e89672d919da53d08408bfc2e8c986f994f0e76dfb34a05bc0d6092c34d0d8665f1d0ecb299421373900de32dd05ac6db52c48ef42d7c8c1e807fae134afa450050b2c60f589f7684e313cf1bc54a6b59bbdbc8ab44c22b92e42fa6cda950585f05633a226b3cd51c72242d62ecd
\.

COPY released_node_2.free_slots (slot, size) FROM stdin;
\.

COPY released_node_2.key_list (id, list, mac) FROM stdin;
1	\\x000000030100000001000000002066326365363735363762333730646632306330333136626265333038383737320200000001000000002064633762323036646133303566623932316562623262323765666566363438380300000001000000008230346233303564396333333966653839363562353562633966313262383139336532353030383534396238633134393434613665346235653364353264646661363834343962623064333038386166636636313263636233396562373661333732333030643531346437353765666532333762633636633637303863643935373630	\\x12f0138653b7bacc83e5df814f98d942b45da12d4be13e5dc66887e07bed21c8
\.

COPY released_node_2.key_uses (purpose, version, first_ms) FROM stdin;
1	1	1799407317098
2	1	1799407317098
3	1	1799407317098
\.

COPY released_node_2.leases (name, holder, renewed_ms, until_ms) FROM stdin;
leader	0669105a95783fc9	1799407333857	1799407334431
\.

COPY released_node_2.log_blocks (id, hash, mac) FROM stdin;
\.

COPY released_node_2.log_checkpoint (id, note) FROM stdin;
1	node-2/log/1799407312148\n7\n78C1Js4sDUavUjD3UyCAYhi8T/NkKO2qS+haTdT5Dpo=\n\n— node-2/log vSh3BTBFAiAMaqNocqDiirV5umyZP8cyOWE73khyKwG0fdRinYABlwIhAMOD4db51v42wv4mTuXA0VZaPCAYxcdVY9FHb/nyo8b4\n— node-2/log fhiAx7rwo1eWru3UJpXfdBe1HnKU/xZeurwlllP0TUZKVuA5HPAwZe0WxMGq3xYoLHrXSxV43+/NnG/J/rpgRLi9Fg4=\n
\.

COPY released_node_2.log_forks (origin, node_id, found_ms, one, other) FROM stdin;
\.

COPY released_node_2.log_head (id, program, schema, writes) FROM stdin;
1	1129665364	5	35
\.

COPY released_node_2.node (id, node_id, secrets, created_ms, is_copy) FROM stdin;
1	node-2	\\x01030100000000019a1e2aa8dfca0a76ae006496b781c82fcbb44b0a97cae1c4077efc44dd2a882b23a2f32241abc605c0cdd2b5c18e6ab16b1d89ede0ae2c9e35873392b8d67fea9169ea7dfb5b76175ad59c1876b026e87408c2648a011c8c32a24cb8ae51447de966e0c3f6e3c845c4095e9b6852427ca9efc1dd6f4cf4bb3bf82a88	1799407311961	0
\.

COPY released_node_2.records (id, account, record_id, state, charges, last_sequence, confirmed_attempt, confirmed_sequence, stored_ms, slot, body_tag, mac) FROM stdin;
1	1	\\x200eba8270f1294036dd2773ee3ddd1c	2	\\x	2	\\x12f559e0ddb5cfeea585bbd6cd6096c5	2	1799407328978	1	\\xb5ca1044bd0043fb6b2f93423ade89d93ab9c980acf6a42bc438f289	\\x86c49d12dfefddf2115e71517e7129a823817cf2e39a434213e67ba69b8806e0
\.

COPY released_node_2.refused_accounts (id, "row", first_ms, what) FROM stdin;
\.

COPY released_node_2.replicas (id, host, seen_ms, until_ms, known_schema, is_ready, report) FROM stdin;
\.

COPY released_node_2.restoration (id, copied_ms, behind_ms, accepted_ms) FROM stdin;
\.

COPY released_node_2.safe_checkpoint (id, note) FROM stdin;
\.

COPY released_node_2.sealed_parts (slot, part) FROM stdin;
1	\\x000000dd0102010100000001000000016680fca3ac88af0e02cd9ce4670e83078362693940636acc35fba3e12d143f7bc6b47efe95f0b54b21a9b6699787e774a49007c1bfc3aebca3f1ec9c76de81117bbe4411384e2ee9c96d875d9608e2533733283e1a243b39b74cd34f47cc1c987418303b7e16dae2ba1ed12037a18dcc92f7f871ed5f67d852cb576fc1b69fea54cf60d38b64f7d6f5bd7bee40888aa4e0b77f335782c41091369bc5b3f61e6fe4082f31b9e098b1b8b990af93ed4018853a17888b726b64a68d11de6229ffcc0e17463e3f797b7e2a5bcf71ee99f30d4b00000000000000000000000000000000000000000000000000000000000000
\.

COPY released_node_2.shown_checkpoints (name, note) FROM stdin;
\.

COPY released_node_2.subject_claims (issuer, claim) FROM stdin;
https://login.vault.example	sub
\.

COPY released_node_2.witnessed_logs (node_id, note) FROM stdin;
\.

ALTER TABLE ONLY released_node_2.accounts
    ADD CONSTRAINT accounts_pkey PRIMARY KEY (id);

ALTER TABLE ONLY released_node_2.accounts
    ADD CONSTRAINT accounts_row_key UNIQUE ("row");

ALTER TABLE ONLY released_node_2.audit_key_peers
    ADD CONSTRAINT audit_key_peers_pkey PRIMARY KEY (node_id);

ALTER TABLE ONLY released_node_2.audit
    ADD CONSTRAINT audit_pkey PRIMARY KEY (id);

ALTER TABLE ONLY released_node_2.bodies
    ADD CONSTRAINT bodies_pkey PRIMARY KEY (id);

ALTER TABLE ONLY released_node_2.free_slots
    ADD CONSTRAINT free_slots_pkey PRIMARY KEY (slot);

ALTER TABLE ONLY released_node_2.key_list
    ADD CONSTRAINT key_list_pkey PRIMARY KEY (id);

ALTER TABLE ONLY released_node_2.key_uses
    ADD CONSTRAINT key_uses_pkey PRIMARY KEY (purpose, version);

ALTER TABLE ONLY released_node_2.leases
    ADD CONSTRAINT leases_pkey PRIMARY KEY (name);

ALTER TABLE ONLY released_node_2.log_blocks
    ADD CONSTRAINT log_blocks_pkey PRIMARY KEY (id);

ALTER TABLE ONLY released_node_2.log_checkpoint
    ADD CONSTRAINT log_checkpoint_pkey PRIMARY KEY (id);

ALTER TABLE ONLY released_node_2.log_forks
    ADD CONSTRAINT log_forks_pkey PRIMARY KEY (origin);

ALTER TABLE ONLY released_node_2.log_head
    ADD CONSTRAINT log_head_pkey PRIMARY KEY (id);

ALTER TABLE ONLY released_node_2.node
    ADD CONSTRAINT node_pkey PRIMARY KEY (id);

ALTER TABLE ONLY released_node_2.records
    ADD CONSTRAINT records_pkey PRIMARY KEY (id);

ALTER TABLE ONLY released_node_2.refused_accounts
    ADD CONSTRAINT refused_accounts_pkey PRIMARY KEY (id);

ALTER TABLE ONLY released_node_2.refused_accounts
    ADD CONSTRAINT refused_accounts_row_key UNIQUE ("row");

ALTER TABLE ONLY released_node_2.replicas
    ADD CONSTRAINT replicas_pkey PRIMARY KEY (id);

ALTER TABLE ONLY released_node_2.restoration
    ADD CONSTRAINT restoration_pkey PRIMARY KEY (id);

ALTER TABLE ONLY released_node_2.safe_checkpoint
    ADD CONSTRAINT safe_checkpoint_pkey PRIMARY KEY (id);

ALTER TABLE ONLY released_node_2.sealed_parts
    ADD CONSTRAINT sealed_parts_pkey PRIMARY KEY (slot);

ALTER TABLE ONLY released_node_2.shown_checkpoints
    ADD CONSTRAINT shown_checkpoints_pkey PRIMARY KEY (name);

ALTER TABLE ONLY released_node_2.subject_claims
    ADD CONSTRAINT subject_claims_pkey PRIMARY KEY (issuer);

ALTER TABLE ONLY released_node_2.witnessed_logs
    ADD CONSTRAINT witnessed_logs_pkey PRIMARY KEY (node_id);

CREATE INDEX audit_of_account ON released_node_2.audit USING btree (account, id);

CREATE INDEX free_slots_of_size ON released_node_2.free_slots USING btree (size);

CREATE INDEX records_of_account ON released_node_2.records USING btree (account);

CREATE INDEX records_of_slot ON released_node_2.records USING btree (slot);

