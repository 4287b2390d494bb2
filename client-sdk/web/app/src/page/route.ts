/** The place in the app is in the address's fragment, which no server sees. It never has a name of the person's items. */
import { useSyncExternalStore } from "react";

function subscribe(listener: () => void): () => void {
  addEventListener("hashchange", listener);
  return () => removeEventListener("hashchange", listener);
}

export function useFragment(): string {
  return useSyncExternalStore(subscribe, () => location.hash);
}

/** `["things", "abc"]` for `#/things/abc`. Empty for any other fragment, such as a business's link. */
export function useRoute(): string[] {
  const fragment = useFragment();
  return fragment.startsWith("#/") ? fragment.slice(2).split("/") : [];
}

/**
 * Changing `location` would fire `popstate`, which a dialog with a draft takes for the browser's Back.
 * @param path Such as `/things`.
 */
export function go(path: string, { replace = false } = {}): void {
  history[replace ? "replaceState" : "pushState"](null, "", `#${path}`);
  dispatchEvent(new Event("hashchange"));
}

/** Whether a business's link has brought the person here. */
export function isRequest(fragment: string): boolean {
  return /^#request(=|%3D)/i.test(fragment);
}
