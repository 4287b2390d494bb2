/** The extension's manifests for any operator. `custody` adds the name, the version, the hosts and Firefox's id. */
import { appPolicy, PDF_POLICY } from "../settings/headers.js";

/**
 * One policy holds for all pages and workers, so the worker for contact files has none of its own. A business can be at any host, and
 * this allows only that one path there.
 */
const CONTACT_FILES = "https://*:*/.well-known/custodian-contact.json";

/**
 * @param origins Stands for the servers that the app may call.
 * @param release Such as `1.4.0`.
 */
export function manifestsFor(origins: string, release: string): Record<"chromium" | "firefox", object> {
  const policy = { extension_pages: appPolicy(`${origins} ${CONTACT_FILES}`) };
  const common = {
    manifest_version: 3,
    description: `Opens your vault without any code from its website. Built from Custodian ${release}.`,
    // The Chrome Web Store demands the smaller one.
    icons: { 128: "icon-128.png", 192: "icon-192.png" },
    action: { default_icon: "icon-192.png" },
    permissions: ["browsingData", "declarativeNetRequest"],
    // A link on any site may lead to the app, or to its help, which has no script.
    web_accessible_resources: [{ resources: ["index.html", "help/*.html"], matches: ["<all_urls>"] }],
  };
  return {
    chromium: {
      ...common,
      // From this version on, an extension can name the domain of its passkeys.
      minimum_chrome_version: "122",
      background: { service_worker: "background.js", type: "module" },
      // Otherwise a private window cannot show the extension's pages.
      incognito: "split",
      cross_origin_opener_policy: { value: "same-origin" },
      sandbox: { pages: ["pdf.html"] },
      content_security_policy: { ...policy, sandbox: PDF_POLICY },
    },
    firefox: {
      ...common,
      background: { scripts: ["background.js"], type: "module" },
      // It has no sandbox, and so shows no PDF. In Firefox 153, a page there can reach the network in spite of its policy.
      content_security_policy: policy,
      browser_specific_settings: {
        gecko: {
          strict_min_version: "153.0",
          data_collection_permissions: { required: ["authenticationInfo", "personallyIdentifyingInfo"] },
        },
      },
    },
  };
}
