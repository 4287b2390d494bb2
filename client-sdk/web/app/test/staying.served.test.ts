import { expect, test } from "vitest";
import { makeRoot } from "../../sdk/src/new-key/index.js";
import { TabKeys } from "../../sdk/src/vault/index.js";
import { Person } from "../../sdk/test/harness/person.js";
import { realm } from "../../sdk/test/harness/user.js";
import { drawPasskey } from "../../sdk/test/passkey/touches.js";
import { useApp } from "./harness/app.js";
import { eventually } from "./harness/things.js";

const app = useApp();

test("StayUnlocked_OnceChosen_OutlastsAReloadButNoLockAndNotItsTime", async () => {
  const person = new Person();
  const root = makeRoot("custodians");
  const vault = await person.settleIn(root);
  await vault.put("C01X00T47", { name: "Passport number" });
  const nodes = realm.set.nodes.map((node, at) => ({ ...node, operator: `Trust company ${at + 1}`, region: `Region ${at + 1}` }));
  app.settings.custodians = { ...realm.set, nodes };
  const keys = new TabKeys(await person.vaultOptions());
  const tab = await (await app.newDevice()).enter(person);
  const { page } = tab;
  const kept = async () => String(await (await page.waitForFunction(() => sessionStorage.getItem("stay"))).jsonValue());
  const extend = (record: string, keepMs = 900_000) => keys.extend(record.replace("custodians ", ""), keepMs);
  const endsAtTheVault = (record: string) => eventually(() => extend(record)).toBe(false);
  async function isLockedAfterReload(): Promise<void> {
    await page.reload();
    await tab.seesHeading("Unlock your vault");
  }

  await isLockedAfterReload();
  await tab.unlock();
  await tab.sees("Stay unlocked when this tab reloads?");
  await tab.inspect("stay-offer");
  await tab.press("Stay unlocked");
  const first = await kept();
  await page.reload();
  await tab.sees("Passport number");

  // The key has not come from the custodians, so removing a passkey takes the secret.
  const slot = await vault.slots.add(root, drawPasskey()(), "Phone");
  await tab.visit("#/protection");
  await page.reload();
  await tab.press("Remove Phone");
  await page.getByLabel("Your secret", { exact: true }).waitFor();
  await tab.press("Cancel");
  await vault.slots.remove(slot.id);

  await tab.press("Lock");
  await endsAtTheVault(first);
  // A copy of the record may stay on the disk.
  await page.evaluate((record) => {
    sessionStorage.setItem("stay", record);
    sessionStorage.setItem("last-lock", localStorage.getItem("last-lock")!);
  }, first);
  await isLockedAfterReload();
  await page.waitForFunction(() => sessionStorage.getItem("stay") === null);

  // The choice outlasts the lock. While the tab sleeps, its time at the vault runs out.
  await tab.unlock();
  const second = await kept();
  await page.goto(new URL("settings.json", page.url()).href);
  expect(await extend(second, 1)).toBe(true);
  await tab.visit("#/protection");
  await tab.seesHeading("Unlock your vault");

  await page.waitForFunction(() => sessionStorage.getItem("stay") === null);
  await tab.unlock();
  const third = await kept();
  const choice = page.getByLabel("Stay unlocked in this tab");
  expect(await choice.isChecked()).toBe(true);
  await tab.inspect("stay-choice");
  await choice.uncheck();
  await endsAtTheVault(third);
  await isLockedAfterReload();
});
