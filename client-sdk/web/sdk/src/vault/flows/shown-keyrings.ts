/** The encrypted keyrings of a login's accounts. They tell which accounts a key opens, without reading an item. */
import { toBase64Url } from "../../base/base64.js";
import { zero } from "../../base/bytes.js";
import { type AccountState, Vault } from "../../generated/custodian/vault/v1/vault_pb.js";
import { Calls } from "../account/calls.js";
import { askForChanges } from "../account/open-call.js";
import { contradiction, fromVault } from "../errors.js";
import { carriedKeys } from "../formats/carried-keys.js";
import { keyOfRoot, keyrings } from "../formats/keyring.js";
import { SHORTEST_ROOT } from "../formats/root.js";
import type { VaultOptions } from "../options.js";

/** The result of trying a key: the vault has no such account (`none`), the key does not open it (`closed`), or it does (`opened`). */
type Fit = "none" | "closed" | "opened";

/**
 * Finds out which of the user's accounts a root opens, itself or through its embedded former keys.
 * @returns `older` is for the accounts that a reset has set aside. If the root opens the newest account, that account is `present` even
 * after a reset.
 */
export async function accountsOpenedBy(
  root: Uint8Array,
  options: VaultOptions,
  { withCarried = true } = {},
): Promise<{ present: Fit; older: Fit }> {
  const { present, older, isSetAside } = await askKeyrings(new Calls(options));
  const keys = root.length >= SHORTEST_ROOT ? [keyOfRoot(root, options.vault.id), ...(withCarried ? carriedKeys(root) : [])] : [];
  const fitOf = async (sealed: string[]): Promise<Fit> => {
    if (await findOpening(keys, sealed)) {
      return "opened";
    }
    return sealed.length > 0 ? "closed" : "none";
  };
  try {
    const fits = { present: await fitOf(present), older: await fitOf(older) };
    if (fits.present === "closed" && isSetAside) {
      return { present: "none", older: fits.older === "opened" ? "opened" : "closed" };
    }
    return fits;
  } finally {
    zero(...keys);
  }
}

/** Finds the former key embedded in a root that opens the present account, or else an account from before a reset. The caller zeroes it. */
export async function findCarriedKey(root: Uint8Array, calls: Calls): Promise<Uint8Array | undefined> {
  const keys = carriedKeys(root);
  try {
    const shown = keys.length > 0 ? await askKeyrings(calls) : undefined;
    return shown && (await findOpening(keys, [...shown.present, ...shown.older]))?.slice();
  } finally {
    zero(...keys);
  }
}

/** Asks for a further part of the grants, but without grants. The vault answers that with the state alone. */
export async function askState(calls: Calls): Promise<AccountState> {
  return calls.stream(
    Vault.method.open,
    () => ({ grantsAfter: 1, withoutGrants: true }),
    async (messages) => {
      for await (const { part } of messages) {
        if (part.case === "state") {
          return part.value;
        }
      }
      throw contradiction("its answer has no state");
    },
    { limit: Infinity },
  );
}

async function askKeyrings(calls: Calls): Promise<{ present: string[]; older: string[]; isSetAside: boolean }> {
  const answer = await askForChanges(calls, Math.max(0, Number((await askState(calls)).counter) - 1));
  return {
    present: await fromVault(() => Promise.resolve(answer.state.keyrings.map((hash) => answer.find(toBase64Url(hash))))),
    older: answer.older.flatMap((account) => account.keyrings.map((bytes) => new TextDecoder().decode(bytes))),
    isSetAside: answer.state.resetMs > 0n && Number(answer.state.resetMs) <= calls.now,
  };
}

async function findOpening(keys: readonly Uint8Array[], sealed: readonly string[]): Promise<Uint8Array | undefined> {
  for (const keyring of sealed) {
    for (const key of keys) {
      if (await keyrings.isUnder(keyring, key)) {
        return key;
      }
    }
  }
  return undefined;
}
