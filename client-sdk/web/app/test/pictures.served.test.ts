// Stage: web-rest
/** Takes the main path of the app's help. If SCREENSHOTS names a folder, it gets the pictures of docs/images. */
import { existsSync } from "node:fs";
import { join } from "node:path";
import type { Locator, Page } from "playwright-core";
import { expect, test } from "vitest";
import { VaultFolders } from "../../sdk/src/entries/folders.js";
import type { VaultClient } from "../../sdk/src/entries/vault.js";
import { Person } from "../../sdk/test/harness/person.js";
import { ROOT } from "../../sdk/test/harness/repository.js";
import { opened } from "../../sdk/test/vault/opened.js";
import { contactFileBy, DAY_MS, linkBy } from "../../sdk/test/vault/people.js";
import { useApp } from "./harness/app.js";
import { ALL_LEVELS, DEMO_CUSTODIANS } from "./harness/levels.js";
import type { Tab } from "./harness/tab.js";
import { open } from "./harness/items.js";

const app = useApp({ ...ALL_LEVELS, ...DEMO_CUSTODIANS });

test("Manual_ItsMainPath_LeadsToTheScreenOfEachPicture", async () => {
  const person = new Person("", "anna@acme.example");
  const tab = await app.newDevice({ viewport: { width: 1100, height: 760 }, reducedMotion: "reduce" });
  const main = tab.page.getByRole("main");

  await tab.visit();
  await tab.signIn(person);
  await tab.seesHeading("Who should keep your key?");
  await picture("levels", main);
  await tab.press(/^Custodians keep my key/);
  await tab.press("Suggest five words");
  await tab.page.getByLabel("Your suggested secret").filter({ hasText: /\w/ }).waitFor();
  await picture("choose-secret", main);
  const secret = await tab.page.getByLabel("Your suggested secret").innerText();
  await tab.fill("Type the secret once more", secret);
  await tab.press("Create my vault");
  await tab.sees("Your vault is ready");

  await furnish(await person.recover(secret));
  await tab.page.reload();
  await tab.press("I can't get in");
  await tab.seesHeading("Let's get you in");
  await picture("cant-get-in", main);
  await tab.page.reload();
  await tab.sees("You have 10 attempts");
  await picture("unlock", main);
  await tab.unlock(secret);
  await tab.press("Keep asking");
  await tab.press("Print a recovery sheet");
  await tab.sees("Who is it for?");
  await tab.page.getByLabel("Waiting time", { exact: true }).selectOption(String(7 * DAY_MS));
  await picture("sheet", main.locator(".task.card"));

  await tab.press("My items");
  await tab.press("Hide");
  await tab.sees("Folder · 12 items");
  await picture("app", tab.page);

  await open(tab, "Address");
  await tab.press("Share");
  await tab.page.getByLabel("With whom", { exact: true }).selectOption({ label: "Ben" });
  await tab.fill("What for", "to send a parcel");
  await picture("share", tab.page.getByRole("dialog"));
  await tab.press("Cancel");

  await tab.visit(await requestOfBank(tab));
  await tab.seesHeading("bank.example asks for your details");
  await picture("request", main);
});

async function picture(name: string, part: Locator | Page): Promise<void> {
  const folder = process.env.SCREENSHOTS;
  await ("page" in part ? part.page() : part).mouse.move(0, 0);
  await part.screenshot({ animations: "disabled", ...(folder && { path: join(folder, `${name}.png`) }) });
  expect(existsSync(join(ROOT, "docs/images", `${name}.png`)), name).toBe(true);
}

async function furnish(vault: VaultClient): Promise<void> {
  const fact = (name: string, text: string) => vault.put(text, { name, type: "text/plain; charset=utf-8" });
  await fact("Address", "1 Mill Lane, Leeds");
  await fact("Date of birth", "1990-04-17");
  await vault.put(new Uint8Array(842_000), { name: "Passport", file: "passport.png", type: "image/png" });
  const folders = await VaultFolders.open(vault);
  for (const [to, count] of Object.entries({ Flat: 4, Taxes: 12 })) {
    const items = [];
    while (items.length < count) {
      items.push((await fact(`${to} ${items.length + 1}`, "a letter")).id);
    }
    await folders.edit([{ kind: "move", items, to }]);
  }
  const ben = await new Person("ben").settleIn();
  await vault.contacts.add("Ben", await ben.contacts.invitation());
}

/** Gives the fragment of the link. The browser gets the bank's contact file from here. */
async function requestOfBank({ page }: Tab): Promise<string> {
  const bank = await opened();
  const body = Buffer.from(await contactFileBy(bank));
  await page
    .context()
    .route("https://bank.example/**", (route) => route.fulfill({ body, headers: { "Access-Control-Allow-Origin": "*" } }));
  const words = { purpose: "to open an account", controller: "Example Bank, 1 High Street", text: "We check who you are." };
  const terms = { v: 1, ...words, withdraw: "in the app", language: "en" } as const;
  return new URL(await linkBy(bank, { items: [{ kind: "passport" }, { kind: "address" }], terms, read_for: 30 * DAY_MS })).hash;
}
