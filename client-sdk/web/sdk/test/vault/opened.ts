import { randomBytes } from "../../src/base/bytes.js";
import { VaultClient, type VaultOptions, type VaultStore } from "../../src/entries/vault.js";
import { Line } from "../harness/line.js";
import { User } from "../harness/user.js";

export function memoryStore(): VaultStore {
  let saved: string | undefined;
  return { load: () => saved, save: (text) => void (saved = text) };
}

/** A new user with a vault. Her first device is behind a line, and has a store. */
export async function opened(first: Partial<VaultOptions> = {}) {
  const [user, line, store, root] = [new User(), new Line(), memoryStore(), randomBytes(32)];
  const reopen = (withRoot = root, options: Partial<VaultOptions> = {}) =>
    VaultClient.open(withRoot, user.vaultOptions({ fetch: line.fetch, store, ...options }));
  const otherDevice = (withRoot = root) => VaultClient.open(withRoot, user.vaultOptions());
  return { user, line, root, reopen, otherDevice, vault: await reopen(root, first) };
}

export function namesIn(vault: VaultClient): string[] {
  return vault.list().map(({ card }) => card.name);
}

export async function textOf(vault: VaultClient, id: string): Promise<string> {
  return (await vault.get(id)).data.text();
}
