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

CREATE SCHEMA released_node_1;

SET default_tablespace = '';

SET default_table_access_method = heap;

CREATE TABLE released_node_1.accounts (
    id bigint NOT NULL,
    "row" bytea NOT NULL,
    highest_generation bigint NOT NULL,
    forgotten_generation bigint NOT NULL,
    tombstones bytea NOT NULL,
    newest_audit bytea NOT NULL,
    mac bytea NOT NULL
)
WITH (fillfactor='85');

CREATE TABLE released_node_1.audit (
    id bigint NOT NULL,
    account bigint NOT NULL,
    entry bytea NOT NULL,
    mac bytea NOT NULL,
    chain bytea NOT NULL
);
ALTER TABLE ONLY released_node_1.audit ALTER COLUMN account SET (n_distinct=-1);

CREATE TABLE released_node_1.audit_key_peers (
    node_id text NOT NULL,
    version bigint NOT NULL
);

CREATE TABLE released_node_1.bodies (
    id bigint NOT NULL,
    body bytea NOT NULL
);

CREATE TABLE released_node_1.free_slots (
    slot bigint NOT NULL,
    size bigint NOT NULL
);

CREATE TABLE released_node_1.key_list (
    id bigint NOT NULL,
    list bytea NOT NULL,
    mac bytea NOT NULL,
    CONSTRAINT key_list_id_check CHECK ((id = 1))
);

CREATE TABLE released_node_1.key_uses (
    purpose bigint NOT NULL,
    version bigint NOT NULL,
    first_ms bigint NOT NULL
);

CREATE TABLE released_node_1.leases (
    name text NOT NULL,
    holder text NOT NULL,
    renewed_ms bigint NOT NULL,
    until_ms bigint NOT NULL
);

CREATE TABLE released_node_1.log_blocks (
    id bigint NOT NULL,
    hash bytea NOT NULL,
    mac bytea NOT NULL
);

CREATE TABLE released_node_1.log_checkpoint (
    id bigint NOT NULL,
    note text NOT NULL,
    CONSTRAINT log_checkpoint_id_check CHECK ((id = 1))
);

CREATE TABLE released_node_1.log_forks (
    origin text NOT NULL,
    node_id text NOT NULL,
    found_ms bigint NOT NULL,
    one text NOT NULL,
    other text NOT NULL
);

CREATE TABLE released_node_1.log_head (
    id bigint NOT NULL,
    program bigint NOT NULL,
    schema bigint NOT NULL,
    writes bigint NOT NULL,
    CONSTRAINT log_head_id_check CHECK ((id = 1))
);

CREATE TABLE released_node_1.node (
    id bigint NOT NULL,
    node_id text NOT NULL,
    secrets bytea NOT NULL,
    created_ms bigint NOT NULL,
    is_copy bigint DEFAULT 0 NOT NULL,
    CONSTRAINT node_id_check CHECK ((id = 1))
);

CREATE TABLE released_node_1.records (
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

CREATE TABLE released_node_1.refused_accounts (
    id bigint NOT NULL,
    "row" bytea NOT NULL,
    first_ms bigint NOT NULL,
    what text NOT NULL
);

CREATE TABLE released_node_1.replicas (
    id text NOT NULL,
    host text NOT NULL,
    seen_ms bigint NOT NULL,
    until_ms bigint NOT NULL,
    known_schema bigint NOT NULL,
    is_ready bigint NOT NULL,
    report bytea NOT NULL
);

CREATE TABLE released_node_1.restoration (
    id bigint NOT NULL,
    copied_ms bigint NOT NULL,
    behind_ms bigint NOT NULL,
    accepted_ms bigint NOT NULL,
    CONSTRAINT restoration_id_check CHECK ((id = 1))
);

CREATE TABLE released_node_1.safe_checkpoint (
    id bigint NOT NULL,
    note text NOT NULL,
    CONSTRAINT safe_checkpoint_id_check CHECK ((id = 1))
);

CREATE TABLE released_node_1.sealed_parts (
    slot bigint NOT NULL,
    part bytea NOT NULL
);

CREATE TABLE released_node_1.shown_checkpoints (
    name text NOT NULL,
    note text NOT NULL
);

CREATE TABLE released_node_1.subject_claims (
    issuer text NOT NULL,
    claim text NOT NULL
);

CREATE TABLE released_node_1.witnessed_logs (
    node_id text NOT NULL,
    note text NOT NULL
);

COPY released_node_1.accounts (id, "row", highest_generation, forgotten_generation, tombstones, newest_audit, mac) FROM stdin;
1	\\xfdd0ff104ab36f6a5cac6ee05e26686050b70b628ab92e605bff985cb8f9df6f	1	0	\\x	\\xff40b857765d61877217dbe65fcb4888	\\x8dffeb2a26fad4434ffd94f2d328d3ad362a5ed2fdf13af933b338b1e8c9a707
\.

COPY released_node_1.audit (id, account, entry, mac, chain) FROM stdin;
1	0	\\x02000000066e6f64652d31000001a2f5089ddd0d0000002000000000000000000000000000000000000000000000000000000000000000000000001000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000200000000000000000000000000000000000000000000000000000000000000000bc6e2d7c9e1c980c9a0227c53b208d2e	\\x7404159f4d7a7b8aa61c4db41930503a	\\x14de4cd2cc45065eb99c82e6609756c1
2	-157345541520134294	\\x02000000066e6f64652d31000001a2f508df0f0100000020fdd0ff104ab36f6a5cac6ee05e26686050b70b628ab92e605bff985cb8f9df6f00000010200eba8270f1294036dd2773ee3ddd1c000000000000000100000000000000000000000000000020aecbd670db04e48820ad51cdf19fbc3c46a40b9e04173eb97ebe8fcadff0028e00000000000000000000000000000020a5a8ec7e5e9c100a27c274feda9ab224f570aab3b7d7d8897f1c6e47443bdd6c7608a5335147172b497f50ceed00b60d	\\x0dbdf3f6adf367329239a68c08a92867	\\x4faaa6dd8c2263b050d18ecd5c5db834
3	-157345541520134294	\\x02000000066e6f64652d31000001a2f508dfb00200000020fdd0ff104ab36f6a5cac6ee05e26686050b70b628ab92e605bff985cb8f9df6f00000010200eba8270f1294036dd2773ee3ddd1c000000000000000100000000000000000000000000000020aecbd670db04e48820ad51cdf19fbc3c46a40b9e04173eb97ebe8fcadff0028e000000000000000200000020df886141e9c2866bb198dc1a9207152e7b6fda981f5ae71e36d41f532a8c47a200000020044e19d3549a4d266e85b1a65f3bf891cbafc8c1ae0ad04fc7189c0ef7ff2490b6c502e51dcb0b1fa3288e9d59307bab	\\x4248682ae6912e25435efe70f887b681	\\xeed3905419a96ca6bd43561739a63a13
4	-157345541520134294	\\x02000000066e6f64652d31000001a2f508e1a80300000020fdd0ff104ab36f6a5cac6ee05e26686050b70b628ab92e605bff985cb8f9df6f00000010200eba8270f1294036dd2773ee3ddd1c0000000000000001000000109dc2e1ec94f190f3def3f63cd1406f740000000100000020d91a611ba2bbd90f1f42a69e925febf36149e9b96a381cfe4b0c4fb1c39aa29b00000020aecbd670db04e48820ad51cdf19fbc3c46a40b9e04173eb97ebe8fcadff0028e0000000000000003000000202e8a054a6c7f855b14c8b3dbf1e17f596faf193684f48bee5cdd65f55ff22ff90000002081f85ca645f6d38ec277a8d54a48a8c77246772d2386a487def2daa6f4cc3fb6ff24340f4edf1c4bfd0110327951b48d	\\x2b135dd8ef1b56af935aa62194d7fb84	\\xf169f878afa4f80e213de663cad1c86b
5	-157345541520134294	\\x02000000066e6f64652d31000001a2f508e2570600000020fdd0ff104ab36f6a5cac6ee05e26686050b70b628ab92e605bff985cb8f9df6f00000010200eba8270f1294036dd2773ee3ddd1c0000000000000001000000109dc2e1ec94f190f3def3f63cd1406f74000000000000000000000020aecbd670db04e48820ad51cdf19fbc3c46a40b9e04173eb97ebe8fcadff0028e00000000000000040000002068d9c99e708e9f4a3592e752355a01b0a79cb678df834ff3ce068f2743ddde0300000020bdd8d9122d598a6b26330cd2972be82da76363ff8b240058ab738eaf2d405d9051984f566564f682ba26a64e0c61f38e	\\x22cf8310749026ebefce90477fc91054	\\x6af031f2dc07362d4b93ea3da61d2ef8
6	-157345541520134294	\\x02000000066e6f64652d31000001a2f508eca70300000020fdd0ff104ab36f6a5cac6ee05e26686050b70b628ab92e605bff985cb8f9df6f00000010200eba8270f1294036dd2773ee3ddd1c00000000000000010000001060f36a5176ccb3b37e8f46398e177f2100000001000000208df27b9b807106315e72a21e32dd68266184843177aa3b2502367b1d49005df400000020aecbd670db04e48820ad51cdf19fbc3c46a40b9e04173eb97ebe8fcadff0028e000000000000000500000020b34c1b1cde58339f9e08ecb6c78b407d04bb88e264d40c86ca7556670c0828a60000002086415e32cfacd309a8b575d5319a76f5c7a60fe55b408f576c99620857c0acb483e20de77128f8b649490bc1dbc205e9	\\x0df473c230e416bd529da29309129831	\\x2461f7fa5195a8d79e09d7e0d7211b1f
7	-157345541520134294	\\x02000000066e6f64652d31000001a2f508ed1c0600000020fdd0ff104ab36f6a5cac6ee05e26686050b70b628ab92e605bff985cb8f9df6f00000010200eba8270f1294036dd2773ee3ddd1c00000000000000010000001060f36a5176ccb3b37e8f46398e177f21000000000000000000000020aecbd670db04e48820ad51cdf19fbc3c46a40b9e04173eb97ebe8fcadff0028e0000000000000006000000209b2f53ea9bda2d63a370bc5da54382fb4a2209a5403e7b6e5b65921f6718df5f000000208dffeb2a26fad4434ffd94f2d328d3ad362a5ed2fdf13af933b338b1e8c9a707ff40b857765d61877217dbe65fcb4888	\\xf7df248bd84fd997719ba8a478a80163	\\x92a219e4a38edae62ca70c8a51c23904
\.

COPY released_node_1.audit_key_peers (node_id, version) FROM stdin;
\.

COPY released_node_1.bodies (id, body) FROM stdin;
1	\\xe3f1edc3aa06b1cccd903015e4602bd7cc2aaf523feeb491cc5da34c862a3873ef72f0e2dd3375c30585e881547c4716dbaf539d229f1ad8b5b426c30bc34464e05d8970fb8a100531d7faac21cf869e81422bd8665604aa307f7a957abee7de8f9d0aa32b4ddc27344a148464bb8b5635aecc5e79a2af485faa7ffb0300d072ff510bc1e6e9255581537e9c4e675046f5f6c77e507f5208964465f308944c116367a226a7bd3e42a2b3a8a54f26847558136ca4fc1e623a573da5dd71bdbf1d7d9d34a8b4e26a6e51fda0630fca6e6a70ace073ae16523df239a268367c19ab3b83bf0fe9985c45b6274be63e0ab8d8bac3a3cd001a805e421098cd50ca37739979d3f1eacbcd840504d4ec18c2b3b609afe7ae57991df567b1ddcd97b6f4073a47a39252597f5e7540748a54772afc99ea1795cfbdd4aca03a42375a1c72e904383fef75dd04cf74df1bf3425b6cee1266013ac96a316cc03c4c8c12b57ee13efac47570db6be039d829532a5a12fdb2d31d2afe156b91f513648618974c0eb1274780104ead6b9ad25f2f4335cf1d0faa30b2344c5b8fa252315cb31de1079f04c6876080cf96d7f4ae5e8b77b61189ec5977a832fb41e408cdcf36e4a15a84d1de669837461018bf422b509bebdcb1dd42a76021bf3f96144a8ed7cfd1a6d7e23bbd1853a5605a20117baf86067227cd3e65add642c57283ebe2a4c9e884cdee47a98e20117c76d4533abe2f2b2d0ea788c447d7092760caa7cbeef91922e7f44f4da4014488d7ca7d8d941807ea29a553728fb09397e31de8f997b1d82d8e0f4860cab22958f0c5d91b7603a68f8e6165d88f9fab38ddc186a0be4c6126a3774b4c8211749f83acfa753b8c78a6dbac8cc24d2ed4969230d8836e2ec760ee4d87019b0b9f7c3e09e20577bc784b74729e77c8ed5eaf7a5e92355489981033
\.

COPY released_node_1.free_slots (slot, size) FROM stdin;
\.

COPY released_node_1.key_list (id, list, mac) FROM stdin;
1	\\x000000030100000001000000002039303565336430373461656336316535383134643338393030326165313761310200000001000000002034313230623035373566386131613935633034653835663163666231663639640300000001000000008230343130383164303962393861663637363434366138343032663662326333376135653137663461656330613663323938666165656164333338633232376535376536313161313930303365653633316538646237616265643461386630633665333662663437613633646339616136646630333233326530393662666466666366	\\xc5d3eeffb0ad1c34afa3965eebd25c74c48764168e996f86cc278b5a11c15cb0
\.

COPY released_node_1.key_uses (purpose, version, first_ms) FROM stdin;
1	1	1799407316829
2	1	1799407316829
3	1	1799407316829
\.

COPY released_node_1.leases (name, holder, renewed_ms, until_ms) FROM stdin;
leader	5af63b5fbc4fa1c0	1799407333760	1799407334478
\.

COPY released_node_1.log_blocks (id, hash, mac) FROM stdin;
\.

COPY released_node_1.log_checkpoint (id, note) FROM stdin;
1	node-1/log/1799407312349\n7\ndhjXkwUW5sYrQmsYjjU3N5CgwCK/wc/rwnp7ri5dUOQ=\n\n— node-1/log Q4i+mTBFAiAuTnRoh/nKR5IbOCJJevLYqBmL7k7qF5A/zF2IF9wx2gIhAMbNBLif1o12VB7E5ePAaBqSGS555lRfyRt0XhqMQexG\n— node-1/log vBJiIpOv3jqZMev80/JHJkF+CQ27H5G33KYCyxx6W5AuNkGDF/3okgUQe/XSPLfdD7CH5tU+7PBvlC3did8VmiMYtAQ=\n
\.

COPY released_node_1.log_forks (origin, node_id, found_ms, one, other) FROM stdin;
\.

COPY released_node_1.log_head (id, program, schema, writes) FROM stdin;
1	1129665364	5	37
\.

COPY released_node_1.node (id, node_id, secrets, created_ms, is_copy) FROM stdin;
1	node-1	\\x01030100000000013defb4edee561fbf0b745cb674801706b3143780348cef39cbcab347b7c51ca1d87f4a21a5332b3127a0a6a47d37a4ba76d16d017fcbd97230be30b55ea0b2778712fda61104b4c7eb93ad2551c0ab153a2415b7f64efad40ce4f58b55a1d429d36444528ef582b17041da63a126ba9d0a641bdf9ef26de3f6e908ec	1799407312140	0
\.

COPY released_node_1.records (id, account, record_id, state, charges, last_sequence, confirmed_attempt, confirmed_sequence, stored_ms, slot, body_tag, mac) FROM stdin;
1	1	\\x200eba8270f1294036dd2773ee3ddd1c	2	\\x	2	\\x60f36a5176ccb3b37e8f46398e177f21	2	1799407328996	1	\\x96d1c7d21608a2b8b45e1cf8d43c065d6f9701aef808b7e90a1cb62a	\\x359dc2ca75d31f6916ab619bcf0561fc09c02f0fe8835af81ce9998f6015df72
\.

COPY released_node_1.refused_accounts (id, "row", first_ms, what) FROM stdin;
\.

COPY released_node_1.replicas (id, host, seen_ms, until_ms, known_schema, is_ready, report) FROM stdin;
\.

COPY released_node_1.restoration (id, copied_ms, behind_ms, accepted_ms) FROM stdin;
\.

COPY released_node_1.safe_checkpoint (id, note) FROM stdin;
\.

COPY released_node_1.sealed_parts (slot, part) FROM stdin;
1	\\x000000dd010201010000000100000001bdca53b66895d66f8ba2cacedb0edcea77531cefa82d8eca824cf3b6c85856be254577059fb1622b6be7234e95db33659def27bffe31c96fb995b65ff1732bb5bd6572bf69941a18417f3e99081998a13ad8a8aa8fc85ea11a7221355c656a0bf3671e041ae51fb8f0c5d9561d05c543e5f901c11cd13ea38401c7ac6fb9b165b0ec7bffc6c51c366a6bd4a21d4f455f910dcb9d337a813f3f5d45ad44e891fd50e071bef3d3b2fc35f93ea01c4b02287cfb1dab0d3ea7ef54db868c4efb37d6653c865e7dd1a8e21f2f259d9149d98e8000000000000000000000000000000000000000000000000000000000000000
\.

COPY released_node_1.shown_checkpoints (name, note) FROM stdin;
\.

COPY released_node_1.subject_claims (issuer, claim) FROM stdin;
https://login.vault.example	sub
\.

COPY released_node_1.witnessed_logs (node_id, note) FROM stdin;
\.

ALTER TABLE ONLY released_node_1.accounts
    ADD CONSTRAINT accounts_pkey PRIMARY KEY (id);

ALTER TABLE ONLY released_node_1.accounts
    ADD CONSTRAINT accounts_row_key UNIQUE ("row");

ALTER TABLE ONLY released_node_1.audit_key_peers
    ADD CONSTRAINT audit_key_peers_pkey PRIMARY KEY (node_id);

ALTER TABLE ONLY released_node_1.audit
    ADD CONSTRAINT audit_pkey PRIMARY KEY (id);

ALTER TABLE ONLY released_node_1.bodies
    ADD CONSTRAINT bodies_pkey PRIMARY KEY (id);

ALTER TABLE ONLY released_node_1.free_slots
    ADD CONSTRAINT free_slots_pkey PRIMARY KEY (slot);

ALTER TABLE ONLY released_node_1.key_list
    ADD CONSTRAINT key_list_pkey PRIMARY KEY (id);

ALTER TABLE ONLY released_node_1.key_uses
    ADD CONSTRAINT key_uses_pkey PRIMARY KEY (purpose, version);

ALTER TABLE ONLY released_node_1.leases
    ADD CONSTRAINT leases_pkey PRIMARY KEY (name);

ALTER TABLE ONLY released_node_1.log_blocks
    ADD CONSTRAINT log_blocks_pkey PRIMARY KEY (id);

ALTER TABLE ONLY released_node_1.log_checkpoint
    ADD CONSTRAINT log_checkpoint_pkey PRIMARY KEY (id);

ALTER TABLE ONLY released_node_1.log_forks
    ADD CONSTRAINT log_forks_pkey PRIMARY KEY (origin);

ALTER TABLE ONLY released_node_1.log_head
    ADD CONSTRAINT log_head_pkey PRIMARY KEY (id);

ALTER TABLE ONLY released_node_1.node
    ADD CONSTRAINT node_pkey PRIMARY KEY (id);

ALTER TABLE ONLY released_node_1.records
    ADD CONSTRAINT records_pkey PRIMARY KEY (id);

ALTER TABLE ONLY released_node_1.refused_accounts
    ADD CONSTRAINT refused_accounts_pkey PRIMARY KEY (id);

ALTER TABLE ONLY released_node_1.refused_accounts
    ADD CONSTRAINT refused_accounts_row_key UNIQUE ("row");

ALTER TABLE ONLY released_node_1.replicas
    ADD CONSTRAINT replicas_pkey PRIMARY KEY (id);

ALTER TABLE ONLY released_node_1.restoration
    ADD CONSTRAINT restoration_pkey PRIMARY KEY (id);

ALTER TABLE ONLY released_node_1.safe_checkpoint
    ADD CONSTRAINT safe_checkpoint_pkey PRIMARY KEY (id);

ALTER TABLE ONLY released_node_1.sealed_parts
    ADD CONSTRAINT sealed_parts_pkey PRIMARY KEY (slot);

ALTER TABLE ONLY released_node_1.shown_checkpoints
    ADD CONSTRAINT shown_checkpoints_pkey PRIMARY KEY (name);

ALTER TABLE ONLY released_node_1.subject_claims
    ADD CONSTRAINT subject_claims_pkey PRIMARY KEY (issuer);

ALTER TABLE ONLY released_node_1.witnessed_logs
    ADD CONSTRAINT witnessed_logs_pkey PRIMARY KEY (node_id);

CREATE INDEX audit_of_account ON released_node_1.audit USING btree (account, id);

CREATE INDEX free_slots_of_size ON released_node_1.free_slots USING btree (size);

CREATE INDEX records_of_account ON released_node_1.records USING btree (account);

CREATE INDEX records_of_slot ON released_node_1.records USING btree (slot);

