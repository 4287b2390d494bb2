import { create } from "@bufbuild/protobuf";
import { Code, ConnectError } from "@connectrpc/connect";
import { UnsecuredJWT } from "jose";
import { expect, test } from "vitest";
import { type AddressChange, changeAddresses, CustodianClient, CustodianSet, type NoticeOverview } from "../../src/entries/custody.js";
import { NoticeStateSchema } from "../../src/generated/custodian/v1/notices_pb.js";
import { readNotices, sendTestMail, VaultPlace } from "../../src/entries/vault.js";
import { END, refusal, ScriptedNotices, type ScriptedServer } from "../harness/scripted-notices.js";

const [ANNA, WORK, THIEF] = ["anna@example.com", "work@example.com", "thief@example.com"];

const failing = (error: Error) => () => {
  throw error;
};
const problemsIn = ({ failed }: NoticeOverview) => failed.map(({ name, problem }) => `${name} ${problem}`);

/** Three custodians, a retired one, and a vault. */
function setUp() {
  const scripted = new ScriptedNotices();
  const addressOf = (name: string) => `https://${name}.example`;
  const nodes = ["a", "b", "c", "old"].map((id) => ({
    node_id: id,
    region: id,
    operator: id,
    address: addressOf(id),
    retired: id === "old",
  }));
  const token = (aud: string) => new UnsecuredJWT({ iss: "https://login.example", sub: "anna", aud }).encode();
  const options = { token, fetch: scripted.fetch, maxRetries: 0, attemptTimeoutMs: 120_000 };
  const user = {
    custodians: new CustodianClient(CustodianSet.parse({ set_id: "example", threshold: 2, nodes }), options),
    vault: { ...options, vault: VaultPlace.parse({ vault_id: "vault", address: addressOf("vault") }) },
  };
  const all = ["a", "b", "c", "vault"].map((name) => scripted.at(addressOf(name)));
  const [a, b, c, vault] = all as [ScriptedServer, ScriptedServer, ScriptedServer, ScriptedServer];
  return { user, all, a, b, c, vault };
}

test("ReadNotices_ServersOfEveryKind_SaysOfEachWhetherItWillTell", async () => {
  const { user, a, b, c, vault } = setUp();
  a.store([WORK], "de");
  a.store([ANNA]);
  Object.assign(b.state, { mail: false, webhook: true });
  c.onGet = failing(new ConnectError("no such call", Code.Unimplemented));
  vault.isDown = true;

  const overview = await readNotices(user);

  expect(overview.servers).toMatchObject([
    { name: "a", role: "custodian", sendsMail: true, hasWebhook: false, problem: undefined },
    { name: "b", sendsMail: false, hasWebhook: true, problem: undefined },
    { name: "c", sendsMail: false, problem: "faulty" },
    { name: "vault", role: "vault", sendsMail: false, problem: "unreachable" },
  ]);
  expect(overview.servers[0]!.addresses).toEqual([
    { address: WORK, language: "de", isRemoved: true, ends: END },
    { address: ANNA, language: "en", isRemoved: false, ends: undefined },
  ]);
  expect(problemsIn(overview)).toEqual(["c faulty", "vault unreachable"]);
  expect(overview.servers[2]!.outcome.explanation).toContain("does not know this call; its operator must upgrade it");
});

test("SendTestMail_ServersOfEveryKind_AsksThoseWithAnAddressAndSaysWhichWillWrite", async () => {
  const { user, all, a, c } = setUp();
  all.forEach((server) => server.store([ANNA]));
  a.store([]);
  c.onTest = failing(refusal("DELAYED"));

  const overview = await sendTestMail(user);

  expect(overview.servers.map(({ problem }) => problem)).toEqual([undefined, undefined, "delayed", undefined]);
  expect(overview.servers.map(({ addresses }) => addresses[0]?.address)).toEqual(Array(4).fill(ANNA));
  expect(problemsIn(overview)).toEqual(["c delayed"]);
  expect(all.map(({ testMails }) => testMails)).toEqual([0, 1, 0, 1]);
});

test("ChangeAddresses_OneServerHasAThiefsAddress_CopiesItToNoOther", async () => {
  const { user, all, a, c } = setUp();
  a.store([THIEF]);
  c.state.mail = false;

  await changeAddresses(user, { add: [" Anna <ANNA@example.com>"], language: "de" });
  expect(c.asked).toEqual([]);
  expect(a.state.addresses.map(({ language }) => language)).toEqual(["en", "de"]);
  await changeAddresses(user, { remove: [ANNA] });

  expect(all.map(({ asked }) => asked)).toEqual([[[THIEF, ANNA], [THIEF]], [[ANNA], []], [], [[ANNA], []]]);
});

test("ChangeAddresses_SomeServersFail_NamesThemAndARepeatReachesOnlyThose", async () => {
  const { user, all, b, vault } = setUp();
  b.isDown = true;
  vault.onSet = failing(refusal("OVERLOADED"));

  expect(problemsIn(await changeAddresses(user, { add: [ANNA] }))).toEqual(["b unreachable", "vault unreachable"]);
  [b.isDown, vault.onSet] = [false, undefined];
  expect(problemsIn(await changeAddresses(user, { add: [ANNA] }))).toEqual([]);

  expect(all.map(({ present, asked }) => [...present, asked.length])).toEqual([1, 1, 1, 2].map((calls) => [ANNA, calls]));
});

test("ChangeAddresses_Refused_SaysWhyAndKeepsWhatTheServerShowed", async () => {
  const { user, a, b, c, vault } = setUp();
  a.store([THIEF, WORK]);
  b.store([WORK]);
  b.onSet = failing(refusal("QUOTA_EXCEEDED"));
  c.onSet = failing(refusal("TOKEN_REJECTED", { field: "login" }));
  vault.onSet = failing(refusal("DELAYED"));

  const overview = await changeAddresses(user, { add: [ANNA] });

  expect(problemsIn(overview)).toEqual(["a twoAddresses", "b fourAddresses", "c refused", "vault delayed"]);
  expect(a.asked).toEqual([]);
  expect(overview.servers[1]).toMatchObject({ sendsMail: true, addresses: [{ address: WORK }] });
  expect(overview.servers[2]!.outcome.refusal?.isLoginEnded).toBe(true);
});

const shown = (address: string, more = {}) => ({ address, language: "en", ...more });

test.each<[string, object]>([
  ["a line break", { addresses: [shown(`${ANNA}\nBcc: ${THIEF}`)] }],
  ["upper case", { addresses: [shown("Anna@example.com")] }],
  ["no language", { addresses: [shown(ANNA, { language: "" })] }],
  ["an end that is no date", { addresses: [shown(ANNA, { endsUnixMs: 2n ** 62n })] }],
  ["one twice", { addresses: [shown(ANNA), shown(ANNA, { removed: true })] }],
  ["three present ones", { addresses: [ANNA, WORK, THIEF].map((address) => shown(address)) }],
  ["five", { addresses: [..."abcde"].map((name) => shown(`${name}@example.com`, { removed: true })) }],
  ["one without mail", { mail: false, addresses: [shown(ANNA)] }],
])("ReadNotices_AnswerOutOfForm_IsFaultyAndShowsNothingOfIt: %s", async (_, state) => {
  const { user, a } = setUp();
  a.onGet = () => create(NoticeStateSchema, { mail: true, ...state });

  expect((await readNotices(user)).failed).toMatchObject([{ name: "a", problem: "faulty", sendsMail: false, addresses: [] }]);
});

test("ChangeAddresses_AnswerWithOtherAddresses_IsFaultyUnlessMailIsOffNow", async () => {
  const { user, a, b, vault } = setUp();
  a.onSet = () => a.store([THIEF]);
  b.onSet = () => create(NoticeStateSchema);
  vault.onSet = () => vault.store([ANNA, THIEF]);

  expect(problemsIn(await changeAddresses(user, { add: [ANNA] }))).toEqual(["a faulty", "vault faulty"]);
});

test.each<[string, AddressChange]>([
  ["add[1]", { add: [ANNA, "anna at example.com"] }],
  ["remove[0]", { remove: ["anna"] }],
  ["add", { add: [ANNA, WORK, THIEF] }],
  ["remove", { add: [ANNA], remove: ["ANNA@example.com"] }],
  ["language", { add: [ANNA], language: "de-CH" }],
])("ChangeAddresses_BadInput_NamesTheFieldAndCallsNobody: %s", async (field, change) => {
  const { user, all } = setUp();

  await expect(changeAddresses(user, change)).rejects.toMatchObject({ field, message: expect.not.stringContaining("anna") });
  expect(all.flatMap(({ asked }) => asked)).toEqual([]);
});

test("ReadNotices_NoTokenForTheVault_IsARefusalOfThatServerAlone", async () => {
  const { user } = setUp();

  const overview = await readNotices({ ...user, vault: { ...user.vault, token: failing(new Error("signed out")) } });

  expect(overview.failed).toMatchObject([{ name: "vault", problem: "refused", outcome: { condition: "noToken" } }]);
});

test("ReadNotices_Aborted_ThrowsTheReason", async () => {
  const signal = AbortSignal.abort(new Error("left"));
  const { custodians, vault } = setUp().user;

  await expect(readNotices({ custodians, signal })).rejects.toThrow("left");
  await expect(readNotices({ vault, signal })).rejects.toThrow("left");
});
