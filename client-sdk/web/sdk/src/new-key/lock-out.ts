/** Ends a thief's logins and all sharing. This is the first step after a theft (new-key.md, section 2). */
import type { CustodianClient } from "../custody/client.js";
import type { CallOptions } from "../custody/options.js";
import type { NodeId } from "../custody/set.js";
import { Custody } from "../generated/custodian/v1/custody_pb.js";
import { Vault } from "../generated/custodian/vault/v1/vault_pb.js";
import type { UserServers } from "../servers/user-servers.js";
import type { NodeOutcome } from "../transport/outcome.js";
import { Calls } from "../vault/account/calls.js";
import { VaultError } from "../vault/errors.js";
import { endSharing } from "../vault/flows/new-keys.js";
import { openIfFitting } from "../vault/flows/opening.js";
import type { VaultOptions } from "../vault/options.js";
import type { LockOut, LoginsEnded } from "./options.js";

/**
 * Bypasses the token cache. A server ends only the logins that are older than the caller's, so a cached token from before the user signed
 * in again could leave the thief's login valid.
 */
const NEW_TOKENS = { tokenCache: undefined };

/**
 * Has every server refuse the user's logins that are older than this device's. Given the vault's root key, it also ends all sharing. It
 * needs no secret and no quorum, and it removes no way into the vault.
 *
 * First the user must change their password, end their sessions at the provider, and sign in again with `reauthenticate`. Otherwise the
 * thief just signs in too. A server that fails does not keep the others from doing their part: the result names it.
 */
export async function lockOut({
  custodians,
  service,
  vault,
  root,
  signal,
}: UserServers & { readonly root?: Uint8Array }): Promise<LockOut> {
  const [atVault, ...atNodes] = await Promise.all([
    vault ? lockOutOfVault(vault, root, signal) : { vault, isSharingEnded: true },
    ...[custodians, service?.client].map(async (client) => (client ? endAtNodes(client, { signal }) : [])),
  ]);
  // A node can serve both the custodians and the service. Failures enter the map last, so they win over a success at the same node.
  const all = atNodes.flat();
  return { ...atVault, nodes: new Map([...all, ...all.filter(([, result]) => result === "failed")]) };
}

/**
 * Asks each node, or those in `only`, to refuse the user's logins that are older than this device's. Returns each node's result.
 * @internal
 */
export async function endAtNodes(
  client: CustodianClient,
  options: CallOptions,
  only?: readonly NodeId[],
): Promise<[NodeId, LoginsEnded][]> {
  const operation = client.with(NEW_TOKENS).begin(options);
  const nodes = client.custodians.nodes.map(({ id }) => id).filter((node) => only?.includes(node) ?? true);
  await Promise.all(nodes.map((node) => operation.call(node, Custody.method.endLogins, {}, options.signal)));
  return nodes.map((node) => [node, resultOf(operation.outcomes.get(node))]);
}

async function lockOutOfVault(options: VaultOptions, root?: Uint8Array, signal?: AbortSignal): Promise<Omit<LockOut, "nodes">> {
  const answer = await new Calls({ ...options, ...NEW_TOKENS }).unary(Vault.method.endLogins, {}, { signal }).catch(asValue);
  const isEnded = root && (await endSharingWith(root, options).catch(asValue));
  const hasFailed = answer instanceof VaultError;
  const vault = hasFailed ? "failed" : "ended";
  const paused = !hasFailed && answer.paused;
  return { vault, isSharingEnded: typeof isEnded === "boolean" ? isEnded : paused };
}

/** Withdraws all that the user has shared, and returns whether sharing has ended. Returns undefined if the key does not open the vault. */
async function endSharingWith(root: Uint8Array, options: VaultOptions): Promise<boolean | undefined> {
  const session = await openIfFitting(root, options);
  return session && endSharing(session).finally(() => session.dispose());
}

function asValue(thrown: unknown): VaultError {
  if (thrown instanceof VaultError) {
    return thrown;
  }
  throw thrown;
}

function resultOf(outcome: NodeOutcome | undefined): LoginsEnded {
  return outcome?.condition === "answered" ? "ended" : "failed";
}
