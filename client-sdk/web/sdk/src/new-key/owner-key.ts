/**
 * Keeps the owner key of the custodians' record in the vault. The owner key can replace the record, so a user who has forgotten the secret
 * can choose a new secret (new-key.md, section 7).
 */
import { toBase64Url } from "../base/base64.js";
import type { Header } from "../cryptography/header.js";
import type { SigningKey } from "../cryptography/signatures.js";
import type { CustodianClient } from "../custody/client.js";
import type { CallOptions } from "../custody/options.js";
import type { RecoverResult } from "../custody/recover-result.js";
import { madeFor } from "../keys/roots.js";
import { Calls } from "../vault/account/calls.js";
import type { Session } from "../vault/account/session.js";
import type { VaultClient } from "../vault/client.js";
import { open } from "../vault/flows/opening.js";
import { openOwnerSlot, type OwnerSlot, sealOwnerKey } from "../vault/formats/owner-slot.js";
import type { VaultOptions } from "../vault/options.js";
import { fetchSlots } from "../vault/slots/finding.js";
import { putOwnerSlot } from "../vault/slots/owner-slot.js";
import { findOwner, type FoundOwner, ownerOf } from "./record-owner.js";

export interface ForgottenSecretOptions extends CallOptions {
  readonly custodians: CustodianClient;
  readonly vault: VaultOptions;
  /**
   * The key that the custodians keep, from a passkey or a key file. Ask the user for the passkey or file again first: otherwise anybody at
   * an unlocked tab could change the secret.
   */
  readonly root: Uint8Array;
}

/**
 * Keeps the owner key of a recovered record in the vault, so that {@link changeForgottenSecret} works later. Call it after each recovery.
 * Whoever has the vault's root key and the login can then replace or delete that record.
 * @returns Whether the vault has the owner key now. It is stored only if an SDK or `custody` generated the root for custodians, and no
 * change of the key or the secret is unfinished.
 */
export async function keepOwnerKey(vault: VaultClient, recovered: RecoverResult): Promise<boolean> {
  return storeOwnerKey(vault.session, recovered);
}

/**
 * Whether {@link changeForgottenSecret} works now. If not, the user can enrol again under a new secret, with `forRestart`.
 * @throws {TooFewNodesError} This check needs as many nodes as the change itself.
 */
export async function canChangeForgottenSecret(options: ForgottenSecretOptions): Promise<boolean> {
  const { owner } = await findOwnerInVault(options);
  owner?.key.dispose();
  return owner !== undefined;
}

/**
 * Stores the user's key under a new secret, without asking for the former secret, which stops working. This also replaces a record that has
 * no attempts left.
 * @returns The recovery with the new secret, for the caller to dispose. Undefined if that failed: the secret is changed, and the next
 * recovery finishes the change.
 * @throws {RecordChangedError} The vault has no owner key for the present record, or the custodians keep a second record.
 */
export async function changeForgottenSecret(options: ForgottenSecretOptions, newSecret: string): Promise<RecoverResult | undefined> {
  const { custodians, root, progress, signal } = options;
  const { owner, refusal } = await findOwnerInVault(options);
  if (!owner) {
    throw refusal;
  }
  const { record } = await custodians.replaceAsOwner(owner, root, newSecret, { progress, signal }).finally(() => owner.key.dispose());
  return recoverForOwnerKey(options, newSecret, record.id);
}

/**
 * Recovers a new record, and puts its owner key, which can change a forgotten secret, into the vault. Undefined if the recovery fails.
 * @internal
 */
export async function recoverForOwnerKey(
  { custodians, vault, progress }: Omit<ForgottenSecretOptions, "root">,
  secret: string,
  record: string,
): Promise<RecoverResult | undefined> {
  const recovered = await custodians.recover(secret, { progress, record }).catch(() => undefined);
  const session = recovered && (await open(recovered.privateKey, { ...vault, createAccount: false }).catch(() => undefined));
  if (session) {
    await storeOwnerKey(session, recovered).catch(() => undefined);
    session.dispose();
  }
  return recovered;
}

/**
 * Does the work of {@link keepOwnerKey}. It writes nothing if the vault already has this record's owner key.
 * @param isAlone The caller has destroyed all other records since the recovery.
 * @param isNewRecord The vault cannot have this owner key yet, so it is not asked.
 * @internal
 */
export async function storeOwnerKey(
  session: Session,
  recovered: RecoverResult,
  { isAlone = false, isNewRecord = false } = {},
): Promise<boolean> {
  return recovered.use(async ({ header, owner, payload: { secret: root } }) => {
    const { leftovers } = await recovered.settlement;
    const isOnlyRecord = isAlone || !leftovers.some(({ isHeld }) => isHeld);
    if (madeFor(root) !== "custodians" || session.isReadOnly || !isOnlyRecord) {
      return false;
    }
    const kept = isNewRecord ? undefined : await ownerIn((await fetchSlots(session.calls)).ownerKey, header, root);
    if (kept) {
      kept.dispose();
      return true;
    }
    const place = { ...session.account, set: header.setId, record: toBase64Url(header.recordId) };
    return putOwnerSlot(session, root, { ...place, key: await sealOwnerKey(owner.privateKey, root, place) });
  });
}

async function findOwnerInVault({ custodians, vault, root, progress, signal }: ForgottenSecretOptions): Promise<FoundOwner> {
  const { ownerKey } = await fetchSlots(new Calls(vault), signal);
  return findOwner(custodians, { progress, signal }, (header) => ownerIn(ownerKey, header, root));
}

/**
 * Decrypts the owner key that the vault stores, if it is for this record. The stored entry's signature needs no check: only the vault's
 * root key decrypts it, and the result is compared with the public key in the record's header.
 */
async function ownerIn(slot: OwnerSlot | undefined, header: Header, root: Uint8Array): Promise<SigningKey | undefined> {
  const isOfRecord = slot?.set === header.setId && slot.record === toBase64Url(header.recordId);
  return isOfRecord ? ownerOf(header, await openOwnerSlot(slot, root)) : undefined;
}
