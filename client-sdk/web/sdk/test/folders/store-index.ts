import { bytesOf } from "../../src/base/bytes.js";
import { updates } from "../../src/folders/format.js";
import { Vault } from "../../src/generated/custodian/vault/v1/vault_pb.js";
import type { VaultClient } from "../../src/vault/client.js";
import { hashOf } from "../../src/vault/formats/forms.js";
import { sealPadded } from "../../src/vault/formats/jose.js";
import { withOwn } from "../../src/vault/formats/keyring.js";

/** Stores any text as the account's first index. */
export async function storeIndex({ session }: VaultClient, json: string): Promise<void> {
  const keyring = await session.openKeyring();
  const index = bytesOf(await withOwn(keyring, (own) => sealPadded("index", bytesOf(json), own)));
  const update = await updates.sign({ v: 1, ...session.account, index: hashOf(index) }, keyring.signing);
  await session.calls.unary(Vault.method.putIndex, { update, index });
}
