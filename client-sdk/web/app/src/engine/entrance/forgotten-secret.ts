/** A new secret in place of a forgotten one, by the owner key that the vault keeps. It needs the vault's code, so it loads late. */
import type { RecoverResult } from "@custodian/client/custody";
import { canChangeForgottenSecret, changeForgottenSecret, type ForgottenSecretOptions } from "@custodian/client/new-key";
import type { Account } from "../account/account.js";

export async function canChangeSecret(account: Account, root: Uint8Array): Promise<boolean> {
  return account.vaultOptions !== undefined && canChangeForgottenSecret(await optionsOf(account, root));
}

/** Gives the recovery with the new secret, if that has worked yet. */
export async function changeSecret(account: Account, root: Uint8Array, secret: string): Promise<RecoverResult | undefined> {
  return account.inTurn(async () => changeForgottenSecret({ ...(await optionsOf(account, root)), ...account.reporting }, secret));
}

async function optionsOf(account: Account, root: Uint8Array): Promise<ForgottenSecretOptions> {
  return { custodians: await account.patientCustody(), vault: account.vaultOptionsOrThrow(), root };
}
