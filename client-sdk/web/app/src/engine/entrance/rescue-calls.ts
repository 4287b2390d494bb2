/** The calls of a rescue that need the vault's code. They load late. */
import type { RecoverResult } from "@custodian/client/custody";
import {
  canChangeForgottenSecret,
  changeForgottenSecret,
  type ForgottenSecretOptions,
  type LockOut,
  lockOut,
} from "@custodian/client/new-key";
import type { Account } from "../account/account.js";

export async function canChangeSecret(account: Account, root: Uint8Array): Promise<boolean> {
  return account.vaultOptions !== undefined && canChangeForgottenSecret(await optionsOf(account, root));
}

/** Gives the recovery with the new secret, if that has worked yet. */
export async function changeSecret(account: Account, root: Uint8Array, secret: string): Promise<RecoverResult | undefined> {
  return account.inTurn(async () => changeForgottenSecret({ ...(await optionsOf(account, root)), ...account.reporting }, secret));
}

export async function signOutOthers({ firstCustody: custodians, service, vaultOptions: vault }: Account): Promise<LockOut> {
  return lockOut({ custodians, service, vault });
}

async function optionsOf(account: Account, root: Uint8Array): Promise<ForgottenSecretOptions> {
  return { custodians: await account.patientCustody(), vault: account.vaultOptionsOrThrow(), root };
}
