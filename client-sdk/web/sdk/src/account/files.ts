/** Makes an account's clients and stores from the operator's published files. */
import { FieldError } from "../base/json.js";
import type { AttemptStore } from "../custody/attempt-store.js";
import { CustodianClient } from "../custody/client.js";
import type { CallOptions, CustodianClientOptions } from "../custody/options.js";
import { ServiceCustody } from "../custody/service-custody.js";
import { CustodianSet } from "../custody/set.js";
import { CustodianLogKeys } from "../log/log-keys.js";
import type { OpenIdTokens } from "../login/open-id-tokens.js";
import type { UserServers } from "../servers/user-servers.js";
import type { TrustOptions } from "../transport/address.js";
import { checkToken, type SubjectClaim, type User } from "../transport/token.js";
import { IndexedDbVaultStore } from "../vault/indexed-db-store.js";
import { type VaultOptions, VaultPlace, type VaultStore } from "../vault/options.js";
import type { AppStorage } from "./app-storage.js";
import { IndexedDbNoteStore, type NoteStore } from "./notes.js";

/**
 * The operator's configuration files, each as text or parsed JSON. Ship them with the app: whoever can change them can take the keys of all
 * users.
 */
export interface PublishedFiles {
  /** `custodians.json` */
  readonly custodians?: string | object;
  /** `service.json` */
  readonly service?: string | object;
  /** `vault.json` */
  readonly vault?: string | object;
  /** `log-keys.json` */
  readonly logKeys?: string | object;
  /** `vault-keys.json` */
  readonly vaultKeys?: string | object;
}

type Token = (server: string) => string | Promise<string>;

/** A login at an OpenID provider, or a function that gives the access token for a node or for the vault, by its name. */
export type AccountLogin = Pick<OpenIdTokens, "forNodes" | "forVault"> | Token;

export type FilesOptions = TrustOptions &
  CallOptions &
  Omit<CustodianClientOptions, "token" | "logKeys" | "attemptStore"> &
  Pick<VaultOptions, "publishHybridKey" | "requireHybridKey" | "allowDowngrade" | "listProgress"> & {
    /**
     * Keeps the device's notes, its attempts and the vault's list of items. Default: IndexedDB, or memory on a platform without IndexedDB.
     */
    readonly storage?: AppStorage;
  };

/**
 * Builds the server clients and the device's stores for the logged-in user, from the operator's configuration files.
 * @internal
 */
export async function partsOf(files: PublishedFiles, login: AccountLogin, options: FilesOptions): Promise<[UserServers, NoteStore?]> {
  const read = <T>(name: keyof PublishedFiles, parse: (file: string | object) => T): T | undefined => within(name, files[name], parse);
  const [set, service] = (["custodians", "service"] as const).map((name) => read(name, (file) => CustodianSet.parse(file, options)));
  const place = read("vault", (file) => VaultPlace.parse(file, options));
  const [logKeys, vaultKeys] = (["logKeys", "vaultKeys"] as const).map((name) => read(name, (file) => CustodianLogKeys.parse(file)));

  const forNodes = { ...options, ...(typeof login === "function" ? { token: login } : login.forNodes()) };
  const nodes = [set, service].flatMap((one) => one?.nodes.map(({ id }) => id) ?? []);
  const atNodes = await forOneUser(forNodes.token, nodes, (node) => forNodes.audience?.(node) ?? node, forNodes.subjectClaim ?? "sub");
  const forVault =
    place &&
    (typeof login === "function" ? { token: login, audience: place.audience, subjectClaim: place.subjectClaim } : login.forVault(place));
  const atVault = forVault && (await forOneUser(forVault.token, [place.id], () => forVault.audience, forVault.subjectClaim));

  const user = JSON.stringify(atNodes.user ?? atVault?.user);
  const stores = await storesIn(options.storage);
  const notes = stores?.notes(`${set?.id ?? place?.id ?? ""} ${user}`);
  const ofNodes = { ...forNodes, token: atNodes.token, logKeys, attemptStore: notes?.attempts };
  const { attemptTimeoutMs, maxRetries, retryDelayMs, fetch, progress, signal } = options;
  const vault = atVault && {
    ...{ attemptTimeoutMs, maxRetries, retryDelayMs, fetch, vault: place, logKeys: vaultKeys },
    ...{ token: atVault.token, audience: forVault.audience, subjectClaim: forVault.subjectClaim },
    publishHybridKey: options.publishHybridKey,
    requireHybridKey: options.requireHybridKey,
    allowDowngrade: options.allowDowngrade,
    listProgress: options.listProgress,
    store: stores?.vault(`${place.id} ${user}`),
  };
  const custodians = set && new CustodianClient(set, ofNodes);
  return [{ custodians, service: service && new ServiceCustody(service, ofNodes), vault, progress, signal }, notes];
}

/**
 * Finds out who is logged in, and wraps `token` so that it refuses tokens of any other user. Another tab may log in somebody else later,
 * and this user's secret and key must never go to that person's account.
 */
async function forOneUser(
  token: Token,
  servers: readonly string[],
  audience: (server: string) => string,
  claim: SubjectClaim,
): Promise<{ token: Token; user: User | undefined }> {
  const checked = async (server: string, user?: User): Promise<User & { text: string }> =>
    checkToken(await token(server), audience(server), claim, user);
  const tries = servers.map((server) => checked(server));
  // One valid token is enough to identify the user. If there is none, throw the failure for the first server.
  const first = await Promise.any(tries).catch(() => tries[0]);
  const user = first && { issuer: first.issuer, subject: first.subject };
  return { user, token: async (server) => (await checked(server, user)).text };
}

interface Stores {
  notes(owner: string): NoteStore & { readonly attempts: AttemptStore };
  vault(owner: string): VaultStore;
}

async function storesIn(storage: AppStorage | undefined): Promise<Stores | undefined> {
  if (storage) {
    // Loaded on demand, because an app that uses IndexedDB never needs this code.
    const { notesIn, vaultStoreIn } = await import("./app-storage.js");
    return { notes: (owner) => notesIn(storage, owner), vault: (owner) => vaultStoreIn(storage, owner) };
  }
  if (typeof indexedDB === "undefined") {
    return undefined;
  }
  return { notes: (owner) => new IndexedDbNoteStore(owner), vault: (owner) => new IndexedDbVaultStore(owner) };
}

function within<T>(name: string, file: string | object | undefined, parse: (file: string | object) => T): T | undefined {
  try {
    return file === undefined ? undefined : parse(file);
  } catch (thrown) {
    throw thrown instanceof FieldError ? new FieldError([name, thrown.field].filter(Boolean).join("."), thrown.expected) : thrown;
  }
}
