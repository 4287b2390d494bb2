/** The first step after a theft (new-key.md, section 2). */
import type { CustodianClient } from "../custody/client.js";
import type { CallOptions } from "../custody/options.js";
import type { NodeId } from "../custody/set.js";
import { Custody } from "../generated/custodian/v1/custody_pb.js";
import { Vault } from "../generated/custodian/vault/v1/vault_pb.js";
import type { NodeOutcome } from "../transport/outcome.js";
import { Calls } from "../vault/account/calls.js";
import { VaultError } from "../vault/errors.js";
import { endSharing } from "../vault/flows/new-keys.js";
import { openIfFitting } from "../vault/flows/opening.js";
import type { VaultOptions } from "../vault/options.js";
import type { LockOut, LoginsEnded, UserServers } from "./options.js";

/**
 * Has every server refuse the user's logins that are older than this device's. With a root, it also ends all sharing. It needs no secret
 * and no quorum, and it removes no way into the vault.
 *
 * First the user must change their password, end their sessions at the provider, and sign in again. Otherwise the thief just signs in too.
 * @throws {VaultError} The logins have ended as far as they could, and the sharing has not.
 */
export async function lockOut({
  custodians,
  service,
  vault,
  root,
  signal,
}: UserServers & { readonly root?: Uint8Array }): Promise<LockOut> {
  // A node that hangs must not delay the vault, and a vault that fails must not cut the nodes short.
  const atNodes = Promise.all([custodians, service?.client].map(async (client) => (client ? endAtNodes(client, { signal }) : [])));
  const atVault = vault ? await lockOutOfVault(vault, root, signal).finally(() => atNodes) : { vault, isSharingEnded: true };
  return { ...atVault, nodes: new Map((await atNodes).flat()) };
}

async function endAtNodes(client: CustodianClient, options: CallOptions): Promise<[NodeId, LoginsEnded][]> {
  const operation = client.begin(options);
  await Promise.all(client.custodians.nodes.map(({ id }) => operation.call(id, Custody.method.endLogins, {}, options.signal)));
  return [...operation.outcomes].map(([node, outcome]) => [node, resultOf(outcome)]);
}

async function lockOutOfVault(options: VaultOptions, root?: Uint8Array, signal?: AbortSignal): Promise<Omit<LockOut, "nodes">> {
  const { vault, paused } = await new Calls(options).unary(Vault.method.endLogins, {}, { signal }).then(
    ({ paused }) => ({ vault: "ended" as const, paused }),
    (thrown: unknown) => {
      if (!(thrown instanceof VaultError)) {
        throw thrown;
      }
      return { vault: resultOf(thrown.outcome), paused: false };
    },
  );
  const session = root && (await openIfFitting(root, options));
  try {
    return { vault, isSharingEnded: session ? await endSharing(session) : paused };
  } finally {
    session?.dispose();
  }
}

function resultOf(outcome: NodeOutcome | undefined): LoginsEnded {
  return outcome?.condition === "answered" ? "ended" : outcome?.isUnknownCall ? "unsupported" : "failed";
}
