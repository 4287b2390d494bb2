// Stage: web-entrance
import { expect, test } from "vitest";
import { makeRoot } from "../../sdk/src/entries/new-key.js";
import { TabKeys } from "../../sdk/src/entries/vault.js";
import { Person } from "../../sdk/test/harness/person.js";
import { APP } from "../../sdk/test/harness/servers.js";
import { realm } from "../../sdk/test/harness/user.js";
import { drawPasskey } from "../../sdk/test/passkey/touches.js";
import { useApp } from "./harness/app.js";
import type { Tab } from "./harness/tab.js";
import { eventually } from "./harness/items.js";

const app = useApp();

const storageOf = ({ page }: Tab) => page.evaluate(() => ({ ...sessionStorage }) as Record<string, string>);

/** Leaves the app for another page of its site, and gives the tab this `sessionStorage`. */
async function leaveWith({ page }: Tab, storage: Record<string, string>): Promise<void> {
  await page.goto(`${APP}/settings.json`);
  await page.evaluate((storage) => Object.entries(storage).forEach(([name, value]) => sessionStorage.setItem(name, value)), storage);
}

/** A phone drops a hidden page from memory, and sends it no event. */
const dropFromMemory = async (tab: Tab) => leaveWith(tab, await storageOf(tab));

async function stayUnlocked(): Promise<{ tab: Tab; hasHalf: () => Promise<boolean> }> {
  const person = new Person();
  await person.settleIn();
  const tab = await (await app.newDevice()).enter(person, "#/protection/browser");
  await tab.page.getByLabel("Stay unlocked in this tab").check();
  const record = String(await (await tab.page.waitForFunction(() => sessionStorage.getItem("stay"))).jsonValue());
  const keys = new TabKeys(await person.vaultOptions());
  return { tab, hasHalf: () => keys.extend(record.replace("custodians ", ""), 900_000) };
}

/** Waits until the app has decided. */
async function isOpen({ page }: Tab): Promise<boolean> {
  const inside = page.getByRole("navigation");
  await inside.or(page.getByRole("heading", { name: "Unlock your vault" })).waitFor();
  return inside.isVisible();
}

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
  await tab.visit("#/protection/passkeys");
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
  await dropFromMemory(tab);
  expect(await extend(second, 1)).toBe(true);
  await tab.visit("#/protection/browser");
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

test("StayUnlocked_InADuplicateOfTheTab_IsLockedAndLeavesTheOriginalUnlocked", async () => {
  const { tab } = await stayUnlocked();
  const duplicate = await app.beside(tab);
  await leaveWith(duplicate, await storageOf(tab));

  await duplicate.visit();

  expect(await isOpen(duplicate)).toBe(false);
  await dropFromMemory(tab);
  await tab.visit();
  expect(await isOpen(tab)).toBe(true);
});

test("StayUnlocked_InAClosedTabThatIsReopened_IsLockedAndEndsAtTheVault", async () => {
  const { tab, hasHalf } = await stayUnlocked();
  // A page gets the same events when it is closed, but then a test cannot read its storage.
  await leaveWith(tab, {});
  const [storage, reopened] = [await storageOf(tab), await app.beside(tab)];
  await tab.page.close();
  await leaveWith(reopened, storage);

  await reopened.visit();

  expect([await isOpen(reopened), await hasHalf()]).toEqual([false, false]);
});

test("StayUnlocked_ReloadedWithoutInput_LocksFifteenMinutesAfterTheLastInput", async () => {
  const { tab } = await stayUnlocked();
  // Playwright's clock would hide from the page that it was reloaded.
  const advanceNextPages = (minutes: number) =>
    tab.page.addInitScript((ms) => {
      const { now } = Date;
      Date.now = () => now() + ms;
    }, minutes * 60_000);
  await advanceNextPages(8);

  await tab.page.reload();
  await tab.seesHeading("This browser");
  await tab.page.getByLabel("Stay unlocked in this tab").focus();
  await dropFromMemory(tab);
  await advanceNextPages(8);
  await tab.visit();

  expect(await isOpen(tab)).toBe(false);
});
