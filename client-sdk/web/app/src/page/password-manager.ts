/** Tells the browser's password manager about a secret that works. It cannot see that itself, because only the worker calls the servers. */
import { useSite } from "./site.js";

interface WithPasswords {
  /** Only Chromium has it. */
  readonly PasswordCredential?: new (entry: { id: string; password: string }) => Credential;
}

/** A password manager keeps the secret under this name, apart from the login's password. So the name is the same in every language. */
export function useNameOfSecret(): string {
  return `Secret of ${useSite().user?.name ?? ""}`;
}

/**
 * Chromium asks before it saves a first secret, but it replaces a saved one without asking. So call this only for a secret that is known to
 * work, and that makes the saved one needless.
 */
export function saveSecret(name: string, secret: string): void {
  const { PasswordCredential } = window as WithPasswords;
  if (PasswordCredential) {
    navigator.credentials.store(new PasswordCredential({ id: name, password: secret })).catch(() => undefined);
  }
}
