import { expect, test } from "vitest";
import { rulesFor } from "../src/extension/rules.js";

const PACKAGED = {
  address: "https://app.example:8443",
  former_addresses: ["https://old.example", "https://app.example:8443/vault"],
  passkey_domain: "",
};

// A browser tries https before http by itself, so no story shows the rules for http.
test("Rules_OfAHostWithAndOneWithoutPermission_RedirectTheFirstAndBlockTheOther", () => {
  const rules = rulesFor(PACKAGED, new URL("moz-extension://id/index.html"), ["https://app.example:8443"]);

  const visits = rules.filter(({ condition }) => condition.resourceTypes?.includes("main_frame"));
  expect(visits.map(({ condition, action }) => `${action.type} ${condition.urlFilter}`)).toEqual([
    "redirect |https://app.example:8443/",
    "redirect |http://app.example:8443/",
    "redirect @app.example:8443/",
    "block |https://old.example/",
    "block |http://old.example/",
    "block @old.example/",
  ]);
});
