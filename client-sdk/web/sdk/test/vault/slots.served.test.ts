import { expect, test } from "vitest";
import { bytesOf, randomBytes } from "../../src/base/bytes.js";
import { Vault } from "../../src/generated/custodian/vault/v1/vault_pb.js";
import { openRoot, type PasskeyTouch } from "../../src/entries/passkey.js";
import { Calls } from "../../src/vault/account/calls.js";
import { drawPoint } from "../../src/vault/formats/keys.js";
import { findSlots, VaultClient, type VaultOptions } from "../../src/entries/vault.js";
import { signedSlots } from "../../src/vault/slots/slots.js";
import { VAULT } from "../harness/line.js";
import { drawPasskey } from "../passkey/touches.js";
import { opened } from "./opened.js";

/** What a new device gets with the login and a touch. */
async function rootFor(options: VaultOptions, touch: PasskeyTouch): Promise<Uint8Array | undefined> {
  const { slots, older, owner } = await findSlots(options);
  return openRoot([...older, ...slots], touch, owner);
}

async function slotNames(vault: VaultClient): Promise<string[]> {
  return (await vault.slots.list()).map(({ name }) => name);
}

test("AddSlot_ThenRenamedThereAndBack_OpensWithTheLoginAndATouch", async () => {
  const { user, vault, root } = await opened();
  const touch = drawPasskey();

  const added = await vault.slots.add(root, touch(), "Phone");
  await vault.slots.rename((await vault.slots.rename(added.id, "Tablet")).id, "Phone");

  expect(await slotNames(vault)).toEqual(["Phone"]);
  expect(await rootFor(user.vaultOptions(), touch())).toEqual(root);
  await expect(vault.slots.rename(added.id, "Gone")).rejects.toMatchObject({ failure: "notFound" });
});

test("AddSlot_AnotherDeviceChangesTheAccountFirst_IsRefusedAndNamesTheNewLastChange", async () => {
  const { vault, root, line, otherDevice } = await opened({ publishHybridKey: false });
  line.on([VAULT], "PutSlot", async (_, send) => {
    line.repair();
    await (await otherDevice()).put("faster", { name: "Note" });
    return send();
  });

  await vault.slots.add(root, drawPasskey()(), "Phone");

  expect([line.sent("PutSlot").length, await slotNames(vault)]).toEqual([2, ["Phone"]]);
});

test("RemoveSlot_TheLoginSendsTheSlotAgain_ItStaysRemoved", async () => {
  const { user, vault, root } = await opened();
  const [touch, calls] = [drawPasskey(), new Calls(user.vaultOptions())];
  const { id } = await vault.slots.add(root, touch(), "Phone");
  const [slot] = (await calls.unary(Vault.method.getSlots, {})).slots;

  await vault.slots.remove(id);
  await vault.slots.remove(id);

  await expect(calls.unary(Vault.method.putSlot, { slot })).rejects.toThrow("CHANGED");
  expect(await rootFor(user.vaultOptions(), touch())).toBeUndefined();
});

test("ChangeRoot_WithAThiefsSlot_WrapsNothingAgainAndLeavesItsCopyWorthless", async () => {
  const { user, vault, root, otherDevice } = await opened();
  const [thiefs, newRoot] = [drawPasskey(), randomBytes(32)];
  await vault.slots.add(root, thiefs(), "Thief");
  const copy = await findSlots(user.vaultOptions());

  await vault.changeRoot(newRoot);
  await expect(vault.slots.add(newRoot, drawPasskey()(), "Too early")).rejects.toMatchObject({ failure: "rootIsChanging" });
  await vault.settleRoot(newRoot);

  expect(await findSlots(user.vaultOptions())).toMatchObject({ slots: [], older: [] });
  await expect(otherDevice(await openRoot(copy.slots, thiefs(), copy.owner))).rejects.toMatchObject({ failure: "wrongRoot" });
});

test("AddSlot_WithAnotherRootABadNameOrTheServicesRoot_SendsNothing", async () => {
  const { vault, root, line } = await opened({ publishHybridKey: false });
  const touch = drawPasskey();
  const ofService = bytesOf(`The key of a vault, which a service keeps. Show it to nobody, and do not edit it.\n${"7".repeat(64)}\n`);
  const large = randomBytes(20_000);

  await expect(vault.slots.add(randomBytes(32), touch(), "Phone")).rejects.toMatchObject({ failure: "wrongRoot" });
  await expect(vault.slots.add(root, touch(), "x".repeat(101))).rejects.toMatchObject({ field: "slot.name" });
  for (const [next, refusal] of [
    [large, "slot should be at most 32768 bytes"],
    [ofService, "no service keeps"],
  ] as const) {
    await vault.changeRoot(next);
    await vault.settleRoot(next);
    await expect(vault.slots.add(next, touch(), "Phone")).rejects.toThrow(refusal);
  }

  expect(line.sent("PutSlot")).toEqual([]);
});

test("AddSlot_TheAnswerIsLost_SaysThatItMayBeStored", async () => {
  const { vault, root, line } = await opened();
  line.on([VAULT], "PutSlot", (_, send) => send().then(() => Promise.reject(new TypeError("the line is cut"))));

  await expect(vault.slots.add(root, drawPasskey()(), "Phone")).rejects.toMatchObject({ failure: "unavailable", mayHaveChanged: true });

  expect(await slotNames(vault)).toEqual(["Phone"]);
});

test("ListSlots_TheVaultAddsForgedAndBrokenOnes_ShowsOnlyThoseOfTheAccountsKey", async () => {
  const { user, vault, root, line } = await opened();
  const touch = drawPasskey();
  await vault.slots.add(root, touch(), "Phone");
  line.lieInStream([VAULT], "GetSlots", async ([answer]) => {
    const real = signedSlots.readUnverified(answer.slots[0]);
    const forged = await signedSlots.sign({ ...real, name: "Forged" }, drawPoint());
    answer.slots.push("no slot", "e30.e30.e30", forged, await signedSlots.sign({ ...real, sub: "another" }, drawPoint()));
  });

  const found = await findSlots(user.vaultOptions({ fetch: line.fetch }));

  expect(await slotNames(vault)).toEqual(["Phone"]);
  expect(found.slots.map((slot) => Object.keys(slot).sort().join())).toEqual(Array(2).fill("credential,root,salt"));
  expect(await openRoot(found.slots, touch(), found.owner)).toEqual(root);
});

test("History_OfASlot_HasItAsTheEventThatReleasedClientsKnow", async () => {
  const { vault, root } = await opened();
  await vault.slots.add(root, drawPasskey()(), "Phone");

  // A log shows an event only after its next checkpoint.
  let events;
  do {
    ({ events } = await vault.history());
  } while (events.length < 2);

  expect(events).toMatchObject([{ event: "keyringChanged", slot: { name: "Phone" } }, { event: "keysChanged" }]);
});
