import { readdirSync, readFileSync } from "node:fs";
import { expect, test } from "vitest";
import { manifestsFor } from "../src/extension/manifests.js";
import { namedOrigins, rulesFor } from "../src/extension/rules.js";

const PACKAGED = {
  address: "https://app.example:8443",
  former_addresses: ["https://old.example", "https://app.example:8443/vault"],
  passkey_domain: "",
};

const SETTINGS = { help: "https://app.example:8443/help", custodians: { nodes: [{ address: "https://app.example:9443" }] } };

// A browser tries https before http by itself, so no story shows the rules for http.
test.each([
  ["https://app.example:8443/help", "redirect"],
  ["http://app.example:8443/", "redirect"],
  ["https://anna@app.example:8443/", "redirect"],
  ["https://old.example/", "block"],
  ["http://old.example/", "block"],
  ["https://anna@old.example/", "block"],
  ["https://app.example/", "block"],
  ["https://app.example.:8443/", "block"],
  ["http://anna@old.example.:81/", "block"],
  ["https://app.example.:9443/", "block"],
  ["https://app.example:9443/", "allow"],
  ["https://login.app.example/?login_hint=anna@app.example", undefined],
])("Rules_OfAHostWithAndOneWithoutPermission_DecideAboutAVisit: %s", (address, action) => {
  const rules = rulesFor(PACKAGED, new URL("moz-extension://id/index.html"), ["https://app.example:8443"], namedOrigins(SETTINGS));

  const matching = rules.filter(
    ({ condition }) => condition.resourceTypes?.includes("main_frame") && `|${address}`.includes(condition.urlFilter!),
  );

  expect(matching.sort((one, other) => other.priority! - one.priority!)[0]?.action.type).toBe(action);
});

test("Rules_ForEachPageOfTheHelp_LeadToTheExtensionsCopy", () => {
  const rules = rulesFor(PACKAGED, new URL("moz-extension://id/index.html"), ["https://old.example"], []);
  const pages = readdirSync(new URL("../../../../docs/help", import.meta.url));
  const paths = pages.map((name) => `/help/${name.replace("README", "index").replace(/md$/, "html")}`);

  const found = paths.map((path) => rules.find(({ condition }) => condition.urlFilter === `|https://old.example${path}`));

  expect(found.map((rule) => rule?.action.redirect?.transform?.path)).toEqual(paths);
});

test("Manifest_ForTheChromeWebStore_HasAnIconOf128Pixels", () => {
  const { icons } = manifestsFor("", "1.0.0").chromium as any;

  const png = readFileSync(new URL(`../public/${icons[128]}`, import.meta.url));

  expect([png.readUInt32BE(16), png.readUInt32BE(20)]).toEqual([128, 128]);
});
