// Stage: web-rest
import { setTrailerStatus } from "@connectrpc/connect/protocol-grpc-web";
import { expect, onTestFinished, test, vi } from "vitest";
import { randomBytes } from "../../src/base/bytes.js";
import { type NewItem, type PutOutcome, VaultClient, VaultPlace } from "../../src/entries/vault.js";
import { Line, VAULT } from "../harness/line.js";
import { refusal } from "../harness/scripted-notices.js";
import { startVault } from "../harness/servers.js";
import { realm, User } from "../harness/user.js";
import { namesIn, opened, textOf } from "./opened.js";

function notes(count: number): NewItem[] {
  return Array.from({ length: count }, (_, at) => ({ data: `text ${at}`, card: { name: `Note ${at}` } }));
}

/** The name of each stored item, and the cause or the name of each error. */
function summaryOf(outcomes: PutOutcome[]): string[] {
  return outcomes.map(({ item, error }: any) => item?.card.name ?? (error.cause === "accountFull" ? error.cause : error.name));
}

/** A batch closes after some seconds, and a busy machine may need those. */
function stopClock() {
  const clock = vi.spyOn(performance, "now").mockReturnValue(performance.now());
  onTestFinished(() => clock.mockRestore());
  return clock;
}

/** It passes the others again, as an app does. */
async function putAll(vault: VaultClient, items: NewItem[]): Promise<PutOutcome[]> {
  const outcomes: PutOutcome[] = [];
  while (outcomes.length < items.length) {
    outcomes.push(...(await vault.putBatch(items.slice(outcomes.length))));
  }
  return outcomes;
}

test("PutBatch_MoreThanAHundredSmallItems_StoresTheFirstHundredByOneChange", async () => {
  const { vault, line, otherDevice } = await opened();
  line.calls.length = 0;
  stopClock();

  const outcomes = await vault.putBatch(notes(101));

  const other = await otherDevice();
  expect(summaryOf(outcomes)).toEqual(notes(100).map(({ card }) => card.name));
  expect(line.sent("Change")).toHaveLength(1);
  expect(new Set(other.list())).toEqual(new Set(outcomes.map(({ item }) => item)));
  expect(await textOf(other, outcomes[57]!.id)).toBe("text 57");
  expect(await vault.putBatch([])).toEqual([]);
});

test("PutBatch_ABadCardAndAnItemCancelledAfterItsUpload_StoresTheOthers", async () => {
  const { vault } = await opened();
  const [items, cancelling] = [notes(4), new AbortController()];
  items[1] = { data: "x", card: { name: "" } };
  items[2] = { ...items[2]!, signal: cancelling.signal, progress: ({ bytes, total }) => bytes === total && cancelling.abort() };

  expect(summaryOf(await vault.putBatch(items))).toEqual(["Note 0", "FieldError", "AbortError", "Note 3"]);
  expect(namesIn(vault)).toEqual(["Note 0", "Note 3"]);
});

test("PutBatch_ALargeItem_GoesAloneAndKeepsNoSmallOneWaiting", async () => {
  const { vault } = await opened();
  const items = [...notes(2), { data: new Uint8Array(1024 * 1024), card: { name: "Film" } }, ...notes(2)];

  expect(summaryOf(await vault.putBatch(items))).toEqual(["Note 0", "Note 1"]);
  expect(summaryOf(await vault.putBatch(items.slice(2)))).toEqual(["Film"]);
});

test("PutBatch_ASlowConnection_StoresWhatItHasBegun", async () => {
  const { vault, line } = await opened();
  const [clock, later] = [stopClock(), performance.now() + 60_000];
  line.on([VAULT], "Upload", (_, send) => (clock.mockReturnValue(later), send()));
  const scans = notes(3).map((item) => ({ ...item, data: new Uint8Array(200_000) }));

  expect(summaryOf(await vault.putBatch(scans))).toEqual(["Note 0"]);
});

test("PutBatch_TheVaultIsNotReached_BeginsNoFurtherItem", async () => {
  const { vault, line } = await opened();
  stopClock();
  line.cut([VAULT]);

  const outcomes = await vault.putBatch(notes(20));

  expect(outcomes).toMatchObject(Array(4).fill({ error: { failure: "unavailable", mayHaveChanged: false } }));
});

test("PutBatch_TheVaultAdmitsOnlyEveryFourthCall_SpendsThatCallOnTheData", async () => {
  const { vault, line } = await opened();
  const headers = setTrailerStatus(new Headers({ "content-type": "application/grpc-web" }), refusal("OVERLOADED"));
  let calls = 0;
  line.on([VAULT], "Upload", async (_, send) => (++calls % 4 ? new Response(null, { headers }) : send()));

  expect(summaryOf(await vault.putBatch(notes(1)))).toEqual(["Note 0"]);

  expect(line.sent("Upload")).toHaveLength(1);
});

test("PutBatch_TheAnswerToTheChangeIsLost_TellsTheIdsToLookFor", async () => {
  const { vault, line } = await opened();
  line.cut([VAULT], "Open");

  const outcomes = await vault.putBatch(notes(3));

  expect(outcomes).toMatchObject(Array(3).fill({ error: { mayHaveChanged: true } }));
  expect(vault.list()).toEqual([]);
  line.repair();
  await vault.refresh();
  expect(vault.list().map(({ id }) => id)).toEqual(outcomes.map(({ id }) => id));
});

test("PutBatch_TheVaultBecomesFull_StoresEachItemThatFits", async () => {
  const issuers = [{ issuer: realm.issuer, jwks_file: "../jwks.json" }];
  const server = await startVault(realm.folder, "small-vault", { vault_id: VAULT, issuers, quota: { attributes: 20, account_mib: 1 } });
  onTestFinished(server.stop);
  const place = VaultPlace.parse({ ...realm.vault, address: server.address }, { trust: "browser" });
  const line = new Line();
  const vault = await VaultClient.open(randomBytes(32), new User().vaultOptions({ vault: place, fetch: line.fetch }));
  const scan = { data: new Uint8Array(1_040_000), card: { name: "Scan" } };
  stopClock();

  const outcomes = await putAll(vault, [...notes(18), scan, ...notes(4)]);

  expect(summaryOf(outcomes).slice(17)).toEqual(["Note 17", "accountFull", "Note 0", "Note 1", "accountFull", "accountFull"]);
  expect(vault.list()).toHaveLength(20);

  // After the batch, only the first item tries alone.
  line.calls.length = 0;
  expect(summaryOf(await vault.putBatch(notes(5)))).toEqual(Array(5).fill("accountFull"));
  expect(line.sent("Change")).toHaveLength(2);
});
