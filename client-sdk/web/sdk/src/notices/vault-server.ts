/** The vault's calls for notices. They have a file of their own, so that an app without a vault does not download the vault's protocol. */
import type { NoticeState } from "../generated/custodian/v1/notices_pb.js";
import { Vault } from "../generated/custodian/vault/v1/vault_pb.js";
import type { Reply } from "../transport/server.js";
import { Calls } from "../vault/account/calls.js";
import { VaultError } from "../vault/errors.js";
import type { VaultOptions } from "../vault/options.js";
import type { NoticeServer } from "./servers.js";

export function vaultServerOf(options: VaultOptions, signal?: AbortSignal): NoticeServer {
  const calls = new Calls(options);
  return {
    name: options.vault.id,
    role: "vault",
    get: () => replyOf(calls.unary(Vault.method.getNotices, {}, { signal })),
    set: (request) => replyOf(calls.unary(Vault.method.setAddresses, request, { signal })),
    sendTestMail: () => replyOf(calls.unary(Vault.method.sendTestMail, {}, { signal })),
  };
}

async function replyOf(call: Promise<NoticeState>): Promise<Reply<NoticeState>> {
  try {
    return { answer: await call };
  } catch (thrown) {
    if (thrown instanceof VaultError && thrown.outcome) {
      return { failure: thrown.outcome };
    }
    throw thrown;
  }
}
