// Stage: web-rest
import { expect, test } from "vitest";
import { useApp } from "./harness/app.js";
import { Person } from "../../sdk/test/harness/person.js";
import type { Tab } from "./harness/tab.js";

const app = useApp();

const GERMAN = /\/assets\/de-[\w-]+\.js$/;

const catalogues = () => [...app.served.keys()].flatMap((path) => /^\/assets\/(en|de)-/.exec(path)?.[1] ?? []);
const choose = (tab: Tab, name: string) => tab.page.locator(".language select").selectOption({ label: name });

test("FirstScreen_InAGermanBrowser_WaitsForOneHalfOfOneCatalogue", async () => {
  const tab = await app.newDevice({ locale: "de-DE" });
  app.served.clear();
  let release = () => {};
  const released = new Promise<void>((resolve) => (release = resolve));
  await tab.page.route(GERMAN, (route) => released.then(() => route.continue()));

  await Promise.all([tab.page.waitForRequest(GERMAN), tab.page.waitForResponse(/settings\.json$/), tab.visit()]);
  expect(await tab.page.locator("#app").innerHTML()).toBe("");
  release();

  await tab.control("Anmelden").waitFor();
  expect(catalogues()).toEqual(["de"]);
});

test("Language_ChosenInTheOpenVault_KeepsItOpen", async () => {
  const person = new Person();
  await person.settleIn();
  const tab = await (await app.newDevice()).enter(person);

  await choose(tab, "Deutsch");
  await tab.seesHeading("Ablage");
  await choose(tab, "English");
  await tab.seesHeading("My items");
});

test("Catalogue_CannotBeLoadedAtTheStart_SaysSoInEnglish", async () => {
  const tab = await app.newDevice({ locale: "de-DE" });
  await tab.page.route(GERMAN, (route) => route.abort());
  await tab.visit();
  await tab.sees("A part of the app has not loaded");

  await tab.page.unrouteAll();
  await tab.control("Anmelden").waitFor();
});

test("Catalogue_GoneWithANewVersion_AsksForAReload", async () => {
  const tab = await app.newDevice();
  await tab.visit();
  await tab.sees("New here?");

  await tab.page.route(/\/assets\//, (route) => route.fulfill({ status: 404 }));
  await choose(tab, "Deutsch");
  await tab.sees("There is a new version of this app");

  await tab.page.unrouteAll();
  await tab.press("Reload");
  await tab.control("Anmelden").waitFor();
});
