/** What the browser does with requests while the extension is on. Pure. */
import type { Packaged } from "../settings/settings.js";

type Rule = chrome.declarativeNetRequest.Rule;

const BLOCK: Rule["action"] = { type: "block" };

/** The origins of the app's host, the present one first. Printed sheets may still have the former ones. */
export function hostOrigins({ address, former_addresses: former }: Packaged): string[] {
  return [...new Set([address, ...former].map((one) => new URL(one).origin))];
}

/**
 * @param page The app's address inside the extension.
 * @param permitted The origins of the host that the extension may redirect.
 */
export function rulesFor(packaged: Packaged, page: URL, permitted: readonly string[]): Rule[] {
  // Without the permission, the browser would skip the redirect, and load the host's page. Blocking needs none.
  const ofHost = hostOrigins(packaged).flatMap((origin) =>
    rulesOfHost(new URL(origin), permitted.includes(origin) ? redirectTo(page) : BLOCK),
  );
  return [...ofHost, originRule(packaged, page)].map((rule, at) => ({ ...rule, id: at + 1 }));
}

/** Query and fragment stay. They have the provider's answer, a business's request, or a sheet's code. */
function redirectTo({ protocol, host, pathname }: URL): Rule["action"] {
  const scheme = protocol.slice(0, -1) as chrome.declarativeNetRequest.URLTransform["scheme"];
  return { type: "redirect", redirect: { transform: { scheme, username: "", password: "", host, port: "", path: pathname } } };
}

function rulesOfHost({ host, hostname }: URL, onVisit: Rule["action"]): Omit<Rule, "id">[] {
  // This browser never hears the host's Strict-Transport-Security. An address with a user's name has the same origin as one without.
  return [`|https://${host}/`, `|http://${host}/`, `@${host}/`].flatMap((urlFilter): Omit<Rule, "id">[] => {
    const condition = { urlFilter, requestDomains: [hostname] };
    return [
      { condition: { ...condition, resourceTypes: ["main_frame"] }, action: onVisit },
      // All other requests: frames, and the script of a service worker that a tab from before the installation registers.
      { condition, action: BLOCK },
    ];
  });
}

/** Servers and provider know only the app's origin. Firefox draws another one for each installation. */
function originRule({ address }: Packaged, page: URL): Omit<Rule, "id"> {
  return {
    condition: { initiatorDomains: [page.hostname], resourceTypes: ["xmlhttprequest"] },
    action: { type: "modifyHeaders", requestHeaders: [{ header: "Origin", operation: "set", value: new URL(address).origin }] },
  };
}
