/** How many round trips the account needs, one after the other. A run of Argon2id is held like a call, to show what it overlaps with. */
import { expect, test } from "vitest";
import { stretchHere } from "../../src/cryptography/argon2id.js";
import { CustodianAccount } from "../../src/entries/account.js";
import type { Argon2id } from "../../src/entries/custody.js";
import { VaultFolders } from "../../src/entries/folders.js";
import type { ListProgress } from "../../src/entries/vault.js";
import { LockStep } from "../harness/lock-step.js";
import { SECRET } from "../harness/person.js";
import { CHEAP, User } from "../harness/user.js";
import { memoryStore } from "../vault/opened.js";

function deviceOf(user: User, afterStretching?: (stretched: Uint8Array) => void) {
  const [network, reports] = [new LockStep(), new Array<ListProgress>()];
  const held: typeof fetch = (url, request) => network.pass(String(url).split("/").at(-1)!).then(() => fetch(url, request));
  const argon2id: Argon2id = async (secret, salt, cost) => {
    const stretched = (await stretchHere({ ...cost, secret: secret.slice(), salt }))!;
    // The SDK also tests this function, at a lower cost.
    if (cost.memoryKib === CHEAP.memoryKib) {
      await network.pass("Argon2id");
      afterStretching?.(stretched);
    }
    return stretched;
  };
  const listProgress = (report: ListProgress) => reports.push(report);
  const vault = user.vaultOptions({ fetch: held, store: memoryStore(), publishHybridKey: "ifNew", listProgress });
  return { network, reports, account: new CustodianAccount({ custodians: user.device({ fetch: held, argon2id }), vault }) };
}

test("Account_CreateUnlockStoreAndRead_Take11And3And3And1RoundTrips", async () => {
  const { network, account } = deviceOf(new User());
  const enrolment = [{ Describe: 5, Open: 1 }, { Argon2id: 1 }, { Prepare: 5, Argon2id: 1 }, { Deposit: 5 }, { Activate: 5 }];
  const trial = [{ Describe: 5 }, { Evaluate: 5 }, { Confirm: 5, Open: 1 }];
  const newVault = [{ Change: 1 }, { Open: 1 }, { PutSlot: 1 }, { PutSlot: 1 }];
  const created = await network.takes([...enrolment, ...trial, ...newVault], () => account.create(SECRET));
  await created.idle();
  expect([await created.canChangeForgottenSecret(), await created.vault.hybridKey.isPublished()]).toEqual([true, true]);

  const { id } = await network.takes([{ Upload: 1 }, { Change: 1 }, { Open: 1 }], () => created.vault.put("C01", { name: "Passport" }));
  await network.takes([{ Read: 1 }], () => created.vault.get(id));
  await (await VaultFolders.open(created.vault)).edit([{ kind: "move", items: [id], to: "Travel" }]);

  await network.takes([{ Describe: 5, GetIndex: 1 }], () => Promise.all([account.prepare(), account.readAhead({ withFolders: true })]));
  const folders = await network.takes([{ Describe: 5, Argon2id: 1 }, { Evaluate: 5 }, { Open: 1, GetIndex: 1 }], async () =>
    VaultFolders.open((await account.unlock(SECRET)).vault),
  );
  expect(folders.list()).toMatchObject([{ name: "Passport", folder: "Travel" }]);
});

test("Create_Argon2idMiscalculatesOnce_FailsItsTrialAndBeginsNoVault", async () => {
  let runs = 0;
  const { network, account } = deviceOf(new User(), (stretched) => void (runs++ === 0 && stretched.reverse()));

  await expect(account.create(SECRET)).rejects.toMatchObject({ name: "WrongSecretError" });

  expect(network.seen).not.toContain("Change");
});

test("Unlock_AnotherDeviceFilesWhileTheUserTypes_ShowsThatFolderAndReportsProgress", async () => {
  const user = new User();
  const { vault } = await deviceOf(user).account.create(SECRET);
  const { id } = await vault.put("C01", { name: "Passport" });
  const filing = await VaultFolders.open(vault);
  await filing.edit([{ kind: "move", items: [id], to: "Travel" }]);
  const { network, reports, account } = deviceOf(user);
  await network.takes([{ Open: 1, GetIndex: 1 }], () => account.readAhead({ withFolders: true }));
  await filing.edit([{ kind: "move", items: [id], to: "Papers" }]);

  const folders = await VaultFolders.open((await account.unlock(SECRET)).vault);

  expect(folders.list()).toMatchObject([{ folder: "Papers" }]);
  expect(reports.map(({ stage, done, total }) => `${stage} ${done}/${total}`)).toEqual([
    "downloading 1/2",
    "downloading 2/2",
    "decrypting 1/1",
  ]);
});

test("ReadAhead_UnlockingIsAlreadyDownloadingTheList_DoesNotDownloadItAgain", async () => {
  const user = new User();
  await deviceOf(user).account.create(SECRET);
  const { network, account } = deviceOf(user);
  let release!: () => void;
  const released = new Promise<void>((resolve) => (release = resolve));
  // Open is held until the test makes the call "Release".
  const unlocking = network.takes(
    [{ Open: 1, Release: 1 }],
    () => Promise.all([account.unlock(SECRET), released.then(() => network.pass("Release"))]),
    (name) => name !== "Open" && name !== "Release",
  );
  await network.untilSeen({ Open: 1 });

  await account.readAhead();
  release();
  const [unlocked] = await unlocking;
  await unlocked.idle();

  // The first Open is the unlock's. The second belongs to the check of the recovery sheets, which runs in the background.
  expect(network.seen.filter((name) => name === "Open")).toHaveLength(2);
});
