// Stage: web-rest
/** The vault is real, and the line changes its answers. */
import { beforeAll, expect, test } from "vitest";
import { bytesOf, concat, labelled, u32, u8, unshared } from "../../src/base/bytes.js";
import { VaultClient, type VaultItem } from "../../src/entries/vault.js";
import { Draws } from "../harness/draws.js";
import { Line, VAULT } from "../harness/line.js";
import { namesIn, opened, textOf } from "./opened.js";
import { record } from "./people.js";

const UNTRUSTWORTHY = { failure: "untrustworthy" };

let anna: Awaited<ReturnType<typeof opened>>;
let items: VaultItem[];

beforeAll(async () => {
  anna = await opened();
  items = [await anna.vault.put("one", { name: "One" }), await anna.vault.put("two", { name: "Two" })];
});

const newDevice = (line: Line) => VaultClient.open(anna.root, anna.user.vaultOptions({ fetch: line.fetch, createAccount: false }));
const changesIn = (messages: any[]) => messages.filter(({ part }) => part.case === "change").map(({ part }) => part.value);

test.each<[string, (messages: any[]) => unknown]>([
  ["leaves out the first Changes", (messages) => messages.splice(1, 2)],
  ["leaves out a Change in between", (messages) => messages.splice(2, 1)],
  ["leaves out the last Change", (messages) => messages.pop()],
  ["exchanges two Changes", (messages) => messages.push(...messages.splice(2, 1))],
  ["withholds objects", (messages) => (changesIn(messages)[1].objects = [])],
  ["claims another counter", ([state]) => (state.part.value.counter += 1n)],
])("Open_VaultLies_IsRefused: it %s", async (_, lie) => {
  await expect(newDevice(new Line().lieInStream([VAULT], "Open", lie))).rejects.toMatchObject(UNTRUSTWORTHY);
});

test("Open_AnyChangeOrObjectIsAltered_IsRefusedOrShowsTheTruth", async () => {
  const draws = new Draws("open");
  let refusals = 0;
  for (let round = 0; round < 25; round++) {
    const line = new Line().lieInStream([VAULT], "Open", (messages) => {
      const change = draws.pick(changesIn(messages));
      const at = draws.below(change.objects.length + 1);
      if (at < change.objects.length) {
        change.objects[at] = draws.mutate(change.objects[at]);
      } else {
        change.change = new TextDecoder().decode(draws.mutate(bytesOf(change.change)));
      }
    });

    const shown = await newDevice(line).then(
      (vault) => vault.list(),
      ({ failure }) => (refusals++, failure),
    );

    expect([items, "untrustworthy"]).toContainEqual(shown);
  }
  expect(refusals).toBeGreaterThan(0);
});

test("Open_VaultShowsAnotherUsersAccountUnderTheSameRoot_IsRefused", async () => {
  const ben = await opened();
  await ben.vault.deleteAccount();
  await ben.otherDevice(anna.root);
  const his = await record(ben.line, "Open", () => ben.reopen(anna.root));

  await expect(
    newDevice(new Line().lieInStream([VAULT], "Open", (messages) => messages.splice(0, Infinity, ...his))),
  ).rejects.toMatchObject(UNTRUSTWORTHY);
});

test("Open_VaultGoesBack_IsRefusedUntilTheUserBelievesIt", async () => {
  const { vault, line, reopen } = await opened();
  const before = await record(line, "Open", () => reopen(undefined, { store: undefined }));
  await vault.put("new", { name: "New" });
  line.lieInStream([VAULT], "Open", (messages) => messages.splice(0, Infinity, ...before));

  await expect(vault.refresh()).rejects.toMatchObject(UNTRUSTWORTHY);
  await expect(reopen()).rejects.toMatchObject({ ...UNTRUSTWORTHY, lacksChanges: true });
  expect(namesIn(vault)).toEqual(["New"]);
  const believing = await reopen(undefined, { discardStore: true });
  expect([namesIn(believing), believing.lost]).toEqual([[], { items: vault.list(), contacts: [] }]);
});

test("Put_VaultSaysYesAndStoresNothing_IsNoticed", async () => {
  const { vault, line } = await opened();
  const success = concat(u8(0), u32(0), u8(0x80), labelled("", "grpc-status: 0\r\n"));
  line.on([VAULT], "Change", async () => new Response(unshared(success), { headers: { "content-type": "application/grpc-web" } }));

  await expect(vault.put("lost", { name: "Lost" })).rejects.toMatchObject(UNTRUSTWORTHY);
});

test.each<[string, (messages: any[], other: any[]) => unknown]>([
  ["another item", (messages, other) => messages.splice(0, Infinity, ...other)],
  ["another item's key", ([start], [other]) => (start.part.value.key = other.part.value.key)],
  ["another item's content", (messages, other) => (messages[1] = other[1])],
  ["a changed byte", ([, data]) => (data.part.value[50] ^= 1)],
  ["too little", ([, data]) => (data.part.value = data.part.value.slice(1))],
  ["too much", (messages) => (messages[1].part.value = new Uint8Array(100_000))],
  ["no manifest", (messages) => messages.shift()],
])("Get_VaultLies_IsRefused: it sends %s", async (_, lie) => {
  const line = new Line();
  const vault = await newDevice(line);
  const other = await record(line, "Read", () => vault.get(items[1]!.id));
  line.lieInStream([VAULT], "Read", (messages) => lie(messages, other));

  await expect(textOf(vault, items[0]!.id)).rejects.toMatchObject(UNTRUSTWORTHY);
});

test("Put_VaultKeepsNoBytes_GivesUp", async () => {
  const vault = await newDevice(new Line().lie([VAULT], "Upload", (answer) => (answer.received = 0n)));

  await expect(vault.put("text", { name: "Three" })).rejects.toMatchObject({ failure: "unavailable" });
});
