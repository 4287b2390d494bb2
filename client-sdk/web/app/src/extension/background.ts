/** The extension's background script. It keeps the app's host out of this browser, and sees no key. */
import type { Packaged, Settings } from "../settings/settings.js";
import { hostOrigins, namedOrigins, portsWithPages, rulesFor, spellingsOf } from "./rules.js";

const PAGE = new URL(chrome.runtime.getURL("index.html"));

// The browser runs this script at its own start only if it listens for that.
chrome.runtime.onStartup.addListener(() => undefined);

// With a listener, an update waits. Firefox would close the app's tabs, and one of them may have the only copy of a new key.
chrome.runtime.onUpdateAvailable.addListener(() => undefined);

chrome.action.onClicked.addListener(() => void chrome.tabs.create({ url: PAGE.href }));

chrome.permissions.onAdded.addListener(update);
chrome.permissions.onRemoved.addListener(update);

// No event says that the person has turned the extension on again. So this runs whenever the script starts.
update();

/** The runs take turns, so that the last one sets the rules. */
function update(): void {
  void navigator.locks.request("rules", shutOutHost);
}

/** In this order, a tab of the host cannot register another service worker, and none answers the reload. */
async function shutOutHost(): Promise<void> {
  const { packaged, ...settings } = (await (await fetch("settings.json")).json()) as Partial<Settings> & { packaged: Packaged };
  const named = namedOrigins(settings);
  const origins = hostOrigins(packaged);
  const mayRedirect = await Promise.all(
    origins.map((origin) => chrome.permissions.contains({ origins: [`*://${new URL(origin).hostname}/*`] })),
  );
  const permitted = origins.filter((_, at) => mayRedirect[at]);
  await replaceRules(rulesFor(packaged, PAGE, permitted, named));
  const spellings = origins.flatMap(spellingsOf);
  await removeServiceWorkers(spellings.map(({ origin }) => origin));
  const isShutOut = ({ origin, hostname }: URL): boolean =>
    spellings.some((one) => one.hostname === hostname) && !portsWithPages(packaged, named).includes(origin);
  for (const { id, url } of await chrome.tabs.query({})) {
    if (id !== undefined && url && isShutOut(new URL(url))) {
      void chrome.tabs.reload(id);
    }
  }
}

/** The browser keeps the rules over a restart, and applies them without this script. */
async function replaceRules(addRules: chrome.declarativeNetRequest.Rule[]): Promise<void> {
  const former = await chrome.declarativeNetRequest.getDynamicRules();
  await chrome.declarativeNetRequest.updateDynamicRules({ removeRuleIds: [...former, ...addRules].map(({ id }) => id), addRules });
}

/** A service worker from an earlier visit answers before any rule applies. */
async function removeServiceWorkers(origins: string[]): Promise<void> {
  const which = PAGE.protocol === "moz-extension:" ? { hostnames: origins.map((origin) => new URL(origin).hostname) } : { origins };
  await chrome.browsingData.remove(which as chrome.browsingData.RemovalOptions, { serviceWorkers: true });
}
