/** What the browser does with requests while the extension is on. Pure. */
import type { Packaged, Settings } from "../settings/settings.js";

type Rule = chrome.declarativeNetRequest.Rule;

const BLOCK: Rule["action"] = { type: "block" };
const ALLOW: Rule["action"] = { type: "allow" };

/** The origins of the app's host, the present one first. Printed sheets may still have the former ones. */
export function hostOrigins({ address, former_addresses: former }: Packaged): string[] {
  return [...new Set([address, ...former].map((one) => new URL(one).origin))];
}

/** Of the rules that match a request, the browser takes the one with the highest priority. */
const PRIORITY = { ofHostName: 1, ofNamedOrigin: 2, ofApp: 3, ofHelp: 4, ofHelpPage: 5 };

const HELP_TOPICS = ["index", "get-back-in", "items", "protection", "rare-cases", "sharing", "sheets", "somebody-has-died"];

/** Each has a rule with a fixed target, so no link can choose another file of the extension. */
const HELP_PAGES = HELP_TOPICS.map((topic) => `help/${topic}.html`);

/** An origin without and with a dot at the end of its name. The browser takes one certificate for both. An IP address has one spelling. */
export function spellingsOf(origin: string): URL[] {
  const name = new URL(origin).hostname.replace(/\.$/, "");
  return [name, `${name}.`].map((hostname) => Object.assign(new URL(origin), { hostname }));
}

/** The origins in the settings. They may be at another port of the app's host. */
export interface NamedOrigins {
  /** The app calls these. */
  readonly called: readonly string[];
  /** The app sends the person to these. */
  readonly visited: readonly string[];
}

export function namedOrigins({ help, extension, login, login_origins = [], custodians, service, vault }: Partial<Settings>): NamedOrigins {
  const nodes = [custodians, service].flatMap((set) => (set?.nodes ?? []) as { address: string }[]);
  const servers = [...nodes, vault].map((server) => server?.address);
  const provider = [login?.issuer, ...login_origins];
  return { called: originsOf([...provider, ...servers]), visited: originsOf([...provider, help, ...Object.values(extension ?? {})]) };
}

function originsOf(addresses: readonly unknown[]): string[] {
  return [...new Set(addresses.filter((address) => typeof address === "string").map((address) => new URL(address).origin))];
}

/** The other ports of the app's host that may show pages. Another spelling of its name never may, because it passes for the app. */
export function portsWithPages(packaged: Packaged, { visited }: NamedOrigins): string[] {
  const origins = hostOrigins(packaged);
  const names = origins.map((origin) => new URL(origin).hostname);
  return visited.filter((origin) => names.includes(new URL(origin).hostname) && !origins.includes(origin));
}

/**
 * @param page The app's address inside the extension.
 * @param permitted The origins of the host that the extension may redirect.
 */
export function rulesFor(packaged: Packaged, page: URL, permitted: readonly string[], named: NamedOrigins): Rule[] {
  // Without the permission, the browser would skip the redirect, and load the host's page. Blocking needs none.
  const ofHost = hostOrigins(packaged).flatMap((origin) =>
    rulesOfHost(new URL(origin), permitted.includes(origin) ? redirectTo(page) : BLOCK),
  );
  const ofApp = [...ofHost, originRule(packaged, page)].map((rule) => ({ ...rule, priority: PRIORITY.ofApp }));
  const ofHelp = permitted.flatMap((origin) => rulesOfHelp(origin, page));
  return [...ofApp, ...ofHelp, ...rulesOfHostNames(packaged, named)].map((rule, at) => ({ ...rule, id: at + 1 }));
}

/** A link to the host's help opens the extension's own copy. */
function rulesOfHelp(origin: string, page: URL): Omit<Rule, "id">[] {
  const rule = (from: string, to: string, priority: number): Omit<Rule, "id"> => ({
    condition: { urlFilter: `|${origin}/${from}`, resourceTypes: ["main_frame"] },
    action: redirectTo(new URL(to, page)),
    priority,
  });
  return [rule("help^", "help/index.html", PRIORITY.ofHelp), ...HELP_PAGES.map((path) => rule(path, path, PRIORITY.ofHelpPage))];
}

/** The host could ask for the secret at any port, and at its name with a last dot. A person would take that page for the app. */
function rulesOfHostNames(packaged: Packaged, named: NamedOrigins): Omit<Rule, "id">[] {
  const names = [
    ...new Set(
      hostOrigins(packaged)
        .flatMap(spellingsOf)
        .map(({ hostname }) => hostname),
    ),
  ];
  const blocked = names.flatMap((name) => [...filtersFor(`${name}/`), ...filtersFor(`${name}:`)]);
  const called = named.called.filter((origin) => names.includes(new URL(origin).hostname));
  const forAllRequests = (urlFilter: string, action: Rule["action"], priority: number): Omit<Rule, "id">[] => [
    { condition: { urlFilter, requestDomains: names, resourceTypes: ["main_frame"] }, action, priority },
    { condition: { urlFilter, requestDomains: names }, action, priority },
  ];
  return [
    ...blocked.flatMap((filter) => forAllRequests(filter, BLOCK, PRIORITY.ofHostName)),
    ...portsWithPages(packaged, named).flatMap((origin) => forAllRequests(`|${origin}/`, ALLOW, PRIORITY.ofNamedOrigin)),
    // A server only answers calls, so no page, frame or script may come from there.
    ...called.map((origin): Omit<Rule, "id"> => ({
      condition: { urlFilter: `|${origin}/`, requestDomains: names, resourceTypes: ["xmlhttprequest"] },
      action: ALLOW,
      priority: PRIORITY.ofNamedOrigin,
    })),
  ];
}

/** This browser never hears the host's Strict-Transport-Security. An address with a user's name has the same origin as one without. */
function filtersFor(start: string): string[] {
  return [`|https://${start}`, `|http://${start}`, `@${start}`];
}

/** Query and fragment stay. They have the provider's answer, a business's request, or a sheet's code. */
function redirectTo({ protocol, host, pathname }: URL): Rule["action"] {
  const scheme = protocol.slice(0, -1) as chrome.declarativeNetRequest.URLTransform["scheme"];
  return { type: "redirect", redirect: { transform: { scheme, username: "", password: "", host, port: "", path: pathname } } };
}

function rulesOfHost({ host, hostname }: URL, onVisit: Rule["action"]): Omit<Rule, "id">[] {
  return filtersFor(`${host}/`).flatMap((urlFilter): Omit<Rule, "id">[] => {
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
