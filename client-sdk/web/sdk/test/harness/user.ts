import { mkdir, mkdtemp, writeFile } from "node:fs/promises";
import { join } from "node:path";
import { SignJWT } from "jose";
import { inject } from "vitest";
import { CustodianClient, type CustodianClientOptions, CustodianSet } from "../../src/entries/custody.js";
import { type VaultOptions, VaultPlace } from "../../src/entries/vault.js";
import { PROGRAMS } from "./repository.js";
import { run } from "./servers.js";

export const realm = inject("realm");

export const CHEAP = { memoryKib: 19456, iterations: 1, parallelism: 1 };

/** Time-outs that no busy machine reaches. A line that a test cuts fails at once. */
export const PATIENT = { attemptTimeoutMs: 120_000, patienceMs: 120_000, slowNodeGraceMs: 120_000, retryDelayMs: 0, outageTimeoutMs: 0 };

/** A user whom no other test knows. */
export class User {
  readonly #tokens = new Map<string, Promise<string>>();

  constructor(
    readonly subject: string = crypto.randomUUID(),
    private readonly issuer = realm.issuer,
  ) {}

  /** An access token for a node, or for the vault. */
  token(server: string, scope = server === realm.vault.vault_id ? "vault" : "custody"): Promise<string> {
    const token =
      this.#tokens.get(server) ??
      new SignJWT({ scope })
        .setProtectedHeader({ alg: "ES256", kid: "test" })
        .setIssuer(this.issuer)
        .setSubject(this.subject)
        .setAudience(server)
        .setIssuedAt()
        .setExpirationTime("50min")
        .sign(realm.issuerKey);
    this.#tokens.set(server, token);
    return token;
  }

  /** A client on a new device. */
  device(options: Partial<CustodianClientOptions> = {}, set: object = realm.set): CustodianClient {
    const token = (node: string) => this.token(node);
    return new CustodianClient(CustodianSet.parse(set, { trust: "browser" }), { token, stretching: CHEAP, ...PATIENT, ...options });
  }

  /** The options of a vault's client on a new device. */
  vaultOptions(options: Partial<VaultOptions> = {}): VaultOptions {
    return { vault: VaultPlace.parse(realm.vault, { trust: "browser" }), token: (vault) => this.token(vault), ...PATIENT, ...options };
  }

  /** A new folder with this user's tokens in `tokens/`, for {@link custody}. */
  async home(): Promise<string> {
    const home = await mkdtemp(join(realm.folder, "home-"));
    await mkdir(join(home, "tokens"));
    for (const server of [...realm.set.nodes.map((node) => node.node_id), realm.vault.vault_id]) {
      await writeFile(join(home, "tokens", `${server}.jwt`), await this.token(server));
    }
    return home;
  }
}

/** Runs the command `custody` in a folder of {@link User.home}. Throws unless it succeeds. */
export async function custody(home: string, command: string[], input = ""): Promise<string> {
  const env = { ...process.env, HOME: home, XDG_STATE_HOME: home, XDG_CONFIG_HOME: home, CUSTODY_TIMEOUT: "120" };
  const running = run(PROGRAMS.custody, [...command, "--tokens", "tokens"], { cwd: home, env });
  running.child.stdin!.end(input);
  return (await running).stdout;
}
