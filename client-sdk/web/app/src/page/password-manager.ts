/** Tells the browser's password manager about a secret that works. It cannot see that itself, because only the worker calls the servers. */
import { useSite } from "./site.js";

/** Only Chromium has it. */
declare const PasswordCredential: (new (entry: { id: string; password: string }) => Credential) | undefined;

/** A password manager keeps the secret under this name, apart from the login's password. So the name is the same in every language. */
export function useNameOfSecret(): string {
  return `Secret of ${useSite().user?.name ?? ""}`;
}

/** Chromium replaces a saved secret without asking. So call this only for a secret that works, and that makes the saved one needless. */
export function saveSecret(name: string, secret: string): void {
  if (typeof PasswordCredential !== "undefined") {
    navigator.credentials.store(new PasswordCredential({ id: name, password: secret })).catch(() => undefined);
  }
}
