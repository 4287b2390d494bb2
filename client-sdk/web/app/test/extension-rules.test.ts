import { readdirSync, readFileSync } from "node:fs";
import { expect, test } from "vitest";
import { manifestsFor } from "../src/extension/manifests.js";
import { namedOrigins, rulesFor } from "../src/extension/rules.js";

const PACKAGED = {
  address: "https://app.example:8443",
  former_addresses: ["https://old.example", "https://app.example:8443/vault"],
  passkey_domain: "",
};

const SETTINGS = {
  help: "https://app.example:8443/help",
  login: { issuer: "https://app.example:7443" },
  custodians: { nodes: [{ address: "https://app.example:9443" }] },
  vault: { address: "https://old.example.:9443" },
};

/** The action of the rule that the browser applies. A rule without types covers all requests except visits. */
function actionFor(address: string, type: string, settings: object = SETTINGS): string | undefined {
  const rules = rulesFor(PACKAGED, new URL("moz-extension://id/index.html"), ["https://app.example:8443"], namedOrigins(settings));
  const matching = rules.filter(
    ({ condition: { resourceTypes, urlFilter } }) =>
      (resourceTypes?.some((one) => one === type) ?? type !== "main_frame") && urlFilter && `|${address}`.includes(urlFilter),
  );
  return matching.sort((one, other) => other.priority! - one.priority!)[0]?.action.type;
}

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
  ["https://app.example:9443/", "block"],
  ["https://app.example:7443/", "allow"],
  ["https://login.app.example/?login_hint=anna@app.example", undefined],
])("Rules_OfAHostWithAndOneWithoutPermission_DecideAboutAVisit: %s", (address, action) => {
  expect(actionFor(address, "main_frame")).toBe(action);
});

const TYPES = ["xmlhttprequest", "main_frame", "sub_frame", "script"];

test.each(["https://app.example:9443/", "https://old.example.:9443/"])("Rules_ForAServerAtTheHostsName_AllowOnlyCalls: %s", (address) => {
  expect(TYPES.map((type) => actionFor(address, type))).toEqual(["allow", "block", "block", "block"]);
});

test.each(["https://app.example.:8443/help", "https://old.example./", "https://app.example.:7443/"])(
  "Rules_SettingsNameTheHostWithALastDot_LoadNoPageThere: %s",
  (address) => {
    const all = [{ help: address }, { extension: { firefox: address } }, { login: { issuer: address } }, { login_origins: [address] }];

    const actions = all.flatMap((settings) => TYPES.slice(1).map((type) => actionFor(address, type, settings)));

    expect(new Set(actions)).toEqual(new Set(["block"]));
  },
);

test("Rules_ForEachPageOfTheHelp_LeadToTheExtensionsCopy", () => {
  const rules = rulesFor(PACKAGED, new URL("moz-extension://id/index.html"), ["https://old.example"], namedOrigins({}));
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
