import { expect, onTestFinished, test, vi } from "vitest";
import {
  CustodianClient,
  CustodianSet,
  hintsAfterWrong,
  lookAlikesIn,
  StorageAttemptStore,
  throwIfWeak,
} from "../../src/entries/custody.js";
import { normalise } from "../../src/custody/secrets/typed-secret.js";

function setFile(change: (set: any) => unknown = () => undefined): any {
  const nodes = [1, 2, 3].map((n) => ({ node_id: `node-${n}`, region: `r${n}`, operator: `o${n}`, address: `https://n${n}.example:8443` }));
  const set = { set_id: "acme", threshold: 2, nodes };
  change(set);
  return set;
}

test("ParseSet_ByteOrderMarkAndOtherLineEnds_IsTheSame", () => {
  const text = `\uFEFF${JSON.stringify(setFile(), null, 2).replaceAll("\n", "\r\n")}`;

  expect(CustodianSet.parse(text)).toEqual(CustodianSet.parse(setFile()));
});

test.each<[string, (set: any) => unknown]>([
  ["set_id", (set) => (set.set_id = "Acme")],
  ["threshold", (set) => (set.threshold = 1)],
  ["threshold", (set) => (set.threshold = "2")],
  ["min_threshold", (set) => (set.min_threshold = 3)],
  ["treshold", (set) => (set.treshold = 2)],
  ["nodes", (set) => (set.nodes = [])],
  ["nodes", (set) => (set.nodes[1].operator = "o1")],
  ["nodes[2]", (set) => (set.nodes[2] = null)],
  ["nodes[2].node_id", (set) => (set.nodes[2].node_id = "node-1")],
  ["nodes[2].region", (set) => (set.nodes[2].region = "r1")],
  ["nodes[2].address", (set) => (set.nodes[2].address = "https://N1.example:8443/")],
  ["nodes[0].address", (set) => (set.nodes[0].address = "http://localhost:8080")],
  ["nodes[0].address", (set) => (set.nodes[0].address = "https://user@n1.example")],
  ["nodes[0].address", (set) => (set.nodes[0].address = "https://n1.example/path")],
  ["nodes[0].ca_file", (set) => (set.nodes[0].ca_file = "ca.pem")],
  ["nodes[0].spki_sha256", (set) => (set.nodes[0].spki_sha256 = ["pin"])],
])("ParseSet_WrongField_IsNamed: %s", (field, change) => {
  expect(() => CustodianSet.parse(setFile(change))).toThrow(expect.objectContaining({ field }));
});

test("ParseSet_PlainHttpForATrial_IsTakenOnLoopbackAlone", () => {
  const parse = (address: string) =>
    CustodianSet.parse(
      setFile((set) => (set.nodes[0].address = address)),
      { allowPlainLoopback: true },
    );

  expect(parse("http://localhost:8080").nodes[0]!.address).toBe("http://localhost:8080");
  expect(() => parse("http://localhost.example:8080")).toThrow("address");
  expect(() => parse("http://127.0.0.1.example")).toThrow("address");
});

test.each([
  ["", "empty"],
  ["\uFEFF", "empty"],
  ["half \ud800 a pair", "unpairedSurrogate"],
  ["no character \uffff", "unassignedCodePoint"],
  ["zero\u200bwidth space", "hiddenCharacter"],
  ["blank at the end ", "blankAtEnd"],
  ["e\u0301e\u0301x-1", "tooShort"],
  ["ABCDEFG", "sequence"],
  ["987654", "sequence"],
  ["qweqwe", "sequence"],
  ["Password", "common"],
])("ThrowIfWeak_WeakSecret_NamesTheProblem: %j, %s", (secret, problem) => {
  expect(() => throwIfWeak(secret)).toThrow(expect.objectContaining({ problem }));
});

test("Normalise_OtherFormsOfTheSameText_AreEqual", () => {
  expect(normalise("\uFEFFcafe\u0301 \uFF11")).toBe("caf\u00e9 1");
});

test("Normalise_OnIosWhichDoesNotComposeAfterItMaps_GivesTheSameAsElsewhere", () => {
  const { normalize } = String.prototype;
  const asFoundation = vi.spyOn(String.prototype, "normalize").mockImplementation(function (this: string, form) {
    return form === "NFKC" ? Array.from(normalize.call(this), (one) => normalize.call(one, form)).join("") : normalize.call(this, form);
  });
  onTestFinished(() => asFoundation.mockRestore());

  expect(normalise("\uFF76\uFF9E \u3131\u314F")).toBe("\u30AC \uAC00");
});

test("HintsAfterWrong_LikelyCauses_AreNamed", () => {
  expect([hintsAfterWrong("fOUR WORDS "), hintsAfterWrong("Four Words")]).toEqual([["blankAtEnd", "capsLock"], []]);
});

test.each([
  ["otter’s canoe", ["apostrophe"]],
  ['otter\'s "red" canoe', ["apostrophe", "quotationMark"]],
  ["velvet–lamp", ["dash"]],
  ["vеlvet lamp", ["otherLayout"]],
  ["grüne Lampe", []],
])("LookAlikesIn_%s_AreNamed", (secret, expected) => {
  expect(lookAlikesIn(secret)).toEqual(expected);
});

test("Enroll_BadArguments_AreRefusedBeforeAnyCall", async () => {
  const client = new CustodianClient(CustodianSet.parse(setFile()), {
    token: () => expect.unreachable(),
    fetch: () => expect.unreachable(),
  });
  const secret = "four words make sense";

  await expect(client.enroll(new Uint8Array(), secret)).rejects.toThrow(TypeError);
  await expect(client.enroll(new Uint8Array(32), secret)).rejects.toThrow("only zeros");
  await expect(client.enroll(new Uint8Array(65_000), secret)).rejects.toMatchObject({ name: "KeyTooLargeError" });
  await expect(client.enroll(new Uint8Array(1), secret, { label: "\ud800" })).rejects.toThrow("label");
  await expect(client.changeSecret(secret, "123456")).rejects.toMatchObject({ problem: "sequence" });
  expect(() => client.forRestart(10)).toThrow(RangeError);
});

test.each([{ maxAttempts: 0 }, { stretching: { memoryKib: 1024, iterations: 1, parallelism: 1 } }, { audience: () => "all" }])(
  "NewClient_WrongOption_IsNamed: %j",
  (options) => {
    expect(() => new CustodianClient(CustodianSet.parse(setFile()), { token: () => "", ...options })).toThrow(Object.keys(options)[0]);
  },
);

test("StorageAttemptStore_AfterAReload_KnowsTheAttempts", () => {
  const items = new Map<string, string>();
  const storage = {
    getItem: (name: string) => items.get(name) ?? null,
    setItem: (name: string, value: string) => void items.set(name, value),
  };
  new StorageAttemptStore(storage).add(["aa", "bb"]);
  new StorageAttemptStore(storage).add(["cc"]);

  expect(new StorageAttemptStore(storage).all()).toEqual(["aa", "bb", "cc"]);
});
