// Stage: web-entrance
import { expect, test } from "vitest";
import { Person } from "../../sdk/test/harness/person.js";
import { useApp } from "./harness/app.js";
import { firstScreens } from "./harness/first-screens.js";
import { DEMO_CUSTODIANS } from "./harness/levels.js";

const app = useApp(DEMO_CUSTODIANS);

test("FirstUse_WithTheSuggestedWords_OpensAVaultThatTheyBringBack", async () => {
  const person = new Person();
  const tab = await app.newDevice();
  await tab.visit();
  await tab.sees("New here?");
  await tab.inspect("sign-in");
  await tab.signIn(person);

  await tab.sees(/Custodians keep your key. Alder Trust, .* each keep one part/);
  await tab.fill("New secret", "qwertyui");
  await tab.fill("Type the secret once more", "q");
  await tab.sees("That is easy to guess");
  await tab.press("Suggest five words");
  const secret = await tab.page.getByLabel("Your suggested secret").filter({ hasText: /\w/ }).innerText();
  expect(secret).toMatch(/^[a-z]+( [a-z]+){4}$/);
  await tab.inspect("choose-secret");
  await tab.fill("Type the secret once more", `${secret}s`);
  expect(await tab.page.getByLabel("Your suggested secret").evaluate((words) => getComputedStyle(words).filter)).toContain("blur");
  await tab.press("Create my vault");
  await tab.sees("That is not the same");
  await tab.inspect("repeat-secret");
  await tab.fill("Type the secret once more", secret);
  await tab.press("Create my vault");

  await tab.seesHeading("My items");
  await tab.inspect("first-vault");
  const vault = await person.recover(secret);
  expect([vault.list(), await vault.hybridKey.isPublished()]).toEqual([[], true]);
  await tab.page.reload();
  await tab.sees("You have 10 attempts");
  await tab.inspect("unlock");
  await tab.trySecret(secret.replace(/^./, (first) => first.toUpperCase()));
  await tab.sees("Capitals and spaces count");
});

test("FirstScreen_AlsoThatForUnlocking_LoadsAtMost280kB", async () => {
  const { signIn, unlock } = await firstScreens(app);
  expect(signIn).toBeGreaterThan(0);
  expect(unlock).toBeGreaterThan(signIn);
  expect(unlock).toBeLessThanOrEqual(280_000);
});
