import { expect, test } from "vitest";
import { fromBase64Url, toBase64Url } from "../../sdk/src/base/base64.js";
import { domainOf, isUsable, withDomainPrefix } from "../src/bridge/passkey-domains.js";
import type { Settings } from "../src/settings/settings.js";

const AT_HOST = {} as Settings;
const IN_EXTENSION = { packaged: { address: "https://app.acme.example:8443", passkey_domain: "old.acme.example.invalid" } } as Settings;

const drawn = { credential: "id", salt: toBase64Url(Uint8Array.from({ length: 32 }, (_, at) => at)) };

test("Passkey_MadeInTheExtension_KeepsASaltOf32BytesAndIsAskedOnlyThere", () => {
  const made = withDomainPrefix(drawn, IN_EXTENSION);

  expect([...fromBase64Url(made.salt)].slice(9)).toEqual([...fromBase64Url(drawn.salt)].slice(9));
  expect([isUsable(made, IN_EXTENSION), isUsable(made, AT_HOST)]).toEqual([true, false]);
  expect(domainOf(made, IN_EXTENSION)).toBe("old.acme.example.invalid");
});

test("Passkey_MadeAtTheHost_IsAskedUnderTheHostsNameInBoth", () => {
  const made = withDomainPrefix(drawn, AT_HOST);

  expect([isUsable(made, IN_EXTENSION), isUsable(made, AT_HOST)]).toEqual([true, true]);
  expect([domainOf(made, IN_EXTENSION), domainOf(made, AT_HOST)]).toEqual(["app.acme.example", undefined]);
});
