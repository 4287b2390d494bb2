// Stage: web-theft
import { compactDecrypt, importJWK } from "jose";
import { expect, test } from "vitest";
import { PUBLIC_SECRET } from "../../src/custody/secrets/advice.js";
import { destroyFormerKey, madeFor, makeRoot, opensVault } from "../../src/entries/new-key.js";
import { keyOfRoot } from "../../src/vault/formats/keyring.js";
import { VaultClient } from "../../src/entries/vault.js";
import { Line, VAULT } from "../harness/line.js";
import { Owner, shareWithBen } from "../harness/owner.js";
import { Person, SECRET } from "../harness/person.js";
import { realm } from "../harness/user.js";
import { NODES, Walker } from "../harness/walker.js";

const recordAt = async (holder: Promise<{ describe(): Promise<{ record: unknown }> }>) => (await (await holder).describe()).record;

test.each([
  ["move", "service", "custodians", ["new secret"]],
  ["move", "custodians", "own", ["present secret", "new file"]],
  ["theft", "service", "service", []],
  ["theft", "own", "own", ["new file"]],
] as const)("Walk_ForA %s from %s to %s_LeavesOnlyTheNewKey", async (goal, holder, newHolder, questions) => {
  const owner = await Owner.at(holder);
  const walker = new Walker(owner);

  const root = await walker.walk({ goal, newHolder });

  expect([walker.asked, madeFor(root), (await owner.open(root)).hasReplacedKeys]).toEqual([questions, newHolder, true]);
  await owner.expectReplacedBy(root);
  const kept = [await (await owner.person.service()).describe(), await (await owner.person.custody()).describe()];
  expect(kept.map(({ record, leftovers }) => Number(record !== undefined) + leftovers.length)).toEqual([
    Number(newHolder === "service"),
    Number(newHolder === "custodians"),
  ]);
});

test("Move_WhileACustodianIsDown_AsksNothingAndEndsNoGrant", async () => {
  const owner = await Owner.at("service");
  const walker = new Walker(owner);
  walker.line.cut(NODES.slice(-1));

  await expect(walker.walk({ goal: "move", newHolder: "custodians" })).rejects.toMatchObject({ obstacle: "nodesMissing" });

  expect([walker.asked, walker.line.sent("EndLogins")]).toEqual([[], []]);
  expect(await (await owner.open()).shares.list()).toMatchObject([{ withdrawn: undefined }]);
});

test("Theft_WhereTheThiefHasClosedTheServicesRecord_LeavesItWithTheSpareKey", async () => {
  const owner = await Owner.at("service");
  await (await owner.person.custody({}, realm.service)).changeSecret(PUBLIC_SECRET, SECRET);
  const walker = new Walker(owner);

  await expect(walker.walk({ root: owner.root })).rejects.toMatchObject({ obstacle: "serviceLocked" });
  await owner.expectReplacedBy(await walker.walk({ root: owner.root, newHolder: "own" }));
});

test("Theft_WhereTheThiefHasGivenTheServiceAnotherKey_GoesOnWithTheSpareKey", async () => {
  const owner = await Owner.at("service");
  const service = await owner.person.service();
  await service.delete();
  await service.enroll(makeRoot("service"));

  const root = await new Walker(owner).walk({ root: owner.root });

  expect(await service.recover()).toMatchObject({ privateKey: root, leftovers: [] });
  await owner.expectReplacedBy(root);
});

test("Undo_WithTheServicesKey_IsRefusedWhileCustodiansKeepAKeyUnderAnyNumber", async () => {
  const [owner, next] = [await Owner.at("service"), makeRoot("custodians")];
  await (await owner.open()).changeRoot(next);
  const third = (await owner.person.custody()).forRestart(3);
  await third.enroll(next, SECRET);

  await expect(new Walker(owner).walk({ goal: "undo" })).rejects.toMatchObject({ obstacle: "custodiansKeepKey" });

  await third.delete(await third.recover(SECRET));
  await new Walker(owner).walk({ goal: "undo" });
  await (await owner.open()).put("more", { name: "More" });
});

/** A reset takes 30 days. So the vault shows the keyring of another person's real account, as one that was set aside. */
async function showOlderAccount(line: Line, root: Uint8Array): Promise<void> {
  const keyrings: Uint8Array[] = [];
  const listening = new Line().lieInStream([VAULT], "Open", (messages) =>
    keyrings.push(...messages.flatMap(({ part }) => part.value.objects ?? [])),
  );
  await VaultClient.open(root, { ...(await new Person().vaultOptions()), fetch: listening.fetch });
  const older = { $typeName: "custodian.vault.v1.OlderAccount", counter: 1n, change: "", keyrings };
  line.lieInStream([VAULT], "Open", (messages) => messages.push({ ...messages[0], part: { case: "older", value: older } }));
}

test("DestroyFormerKey_ThatOpensAVaultWhichAResetSetAside_NeedsItsFileFirst", async () => {
  const [owner, former] = [await Owner.at("own"), makeRoot("custodians")];
  await (await owner.person.custody()).enroll(former, SECRET);
  const walker = new Walker(owner);
  await showOlderAccount(walker.line, former);
  const declining = await walker.options({ saveKey: () => false });
  expect([await opensVault(former, declining.vault!), await opensVault(former, await owner.person.vaultOptions())]).toEqual([true, false]);

  await expect(destroyFormerKey({ ...declining, holder: "custodians" })).rejects.toMatchObject({ obstacle: "declined" });
  expect(await recordAt(owner.person.custody())).toBeDefined();

  expect(await destroyFormerKey({ ...(await walker.options()), holder: "custodians" })).toBe(true);
  expect([walker.files.former, await recordAt(owner.person.custody())]).toEqual([former, undefined]);
});

test("DestroyFormerKey_BesideARecordOfTheServiceThatDoesNotOpenJustNow_DestroysNothingUnasked", async () => {
  const owner = await Owner.at("service");
  const service = await owner.person.service();
  await service.add(await service.recover(), makeRoot("service"));
  const walker = new Walker(owner);
  // The first Evaluate at each node is that of the newer record.
  const asked = new Set<string>();
  walker.line.on(NODES, "Evaluate", ({ node }, send) =>
    asked.has(node) ? Promise.reject(new TypeError("cut")) : (asked.add(node), send()),
  );

  await expect(destroyFormerKey(await walker.options({ giveUpOthers: undefined }))).rejects.toMatchObject({ obstacle: "declined" });

  expect((await service.describe()).leftovers).toHaveLength(1);
});

test("DestroyFormerKey_ThatIsThePresentOneOrHasNoVaultToCompareWith_DestroysNothing", async () => {
  const owner = await Owner.at("custodians");
  const options = await new Walker(owner).options();

  expect(await destroyFormerKey(options)).toBe(false);
  await (await owner.open()).deleteAccount();
  await expect(destroyFormerKey(options)).rejects.toMatchObject({ obstacle: "vaultMissing" });

  expect(await recordAt(owner.person.custody())).toBeDefined();
});

/** Tries every key at every JWE, and goes on with the keys that it finds inside. Returns the `dek`s that it got. */
async function loot(root: Uint8Array, traffic: string): Promise<Set<string>> {
  const sealed = new Set(traffic.match(/eyJ[\w-]+\.[\w-]*\.[\w-]{16}\.[\w-]+\.[\w-]{22}/g));
  const [keys, deks] = [[keyOfRoot(root, VAULT)] as any[], new Set<string>()];
  for (const key of keys) {
    for (const jwe of sealed) {
      const plain = (await compactDecrypt(jwe, key).catch(() => undefined))?.plaintext;
      const text = Buffer.from(plain ?? []).toString("latin1");
      if (plain && sealed.delete(jwe)) {
        [...text.matchAll(/"(own|dek)":"([\w-]+)"/g)].forEach(([, , secret]) => keys.push(Buffer.from(secret!, "base64url")));
        [...text.matchAll(/"dek":"([\w-]+)"/g)].forEach(([, dek]) => deks.add(dek!));
        for (const [jwk] of text.matchAll(/\{[^{}]*"d":[^{}]*\}/g)) {
          keys.push(await importJWK(JSON.parse(jwk), "ECDH-ES+A256KW"));
        }
      }
    }
  }
  return deks;
}

test("Move_WithAllThatTheOperatorEverHad_OpensNothingThatIsStoredAfterwards", async () => {
  let traffic = "";
  const overheard: typeof fetch = async (url, request) => {
    traffic += `\n${Buffer.from(await new Response(request!.body).arrayBuffer()).toString("latin1")}`;
    return fetch(url, request);
  };
  const [person, former] = [new Person(), makeRoot("service")];
  await (await person.service()).enroll(former);
  const vault = { ...(await person.vaultOptions()), fetch: overheard };
  await (await VaultClient.open(former, vault)).put("before", { name: "Before" });
  const before = await loot(former, traffic);

  const next = await new Walker({ person, holder: "service", root: former }).walk({ goal: "move", newHolder: "own", vault });
  const moved = await VaultClient.open(next, vault);
  await shareWithBen(moved, await moved.put("after", { name: "After" }));

  expect(before.size).toBe(1);
  expect(await loot(former, traffic)).toEqual(before);
  expect((await loot(next, traffic)).size).toBe(2);
});
