import { mkdir, mkdtemp, writeFile } from "node:fs/promises";
import { join } from "node:path";
import { setTimeout } from "node:timers/promises";
import { CustodianClient, type CustodianClientOptions, CustodianSet, ServiceCustody } from "../../src/entries/custody.js";
import { CustodianLogin, OpenIdTokens } from "../../src/entries/login.js";
import { makeRoot } from "../../src/entries/new-key.js";
import { VaultClient, type VaultOptions, VaultPlace } from "../../src/entries/vault.js";
import { logInAt } from "./person-at-provider.js";
import { APP } from "./servers.js";
import { CHEAP, PATIENT, realm } from "./user.js";

export const SECRET = "lantern orchard velvet canoe";

/** Somebody whom no other test knows. Outside the browser they use the SDK, to prepare a story quickly and to check what it has left. */
export class Person {
  #tokens: Promise<OpenIdTokens> | undefined;

  constructor(
    firstName = "alex",
    readonly name = `${firstName}.${crypto.randomUUID().slice(0, 8)}`,
  ) {}

  /** Somebody who has this person's present login. The person's next login is newer than that. */
  async loseLogin(): Promise<Person> {
    const thief = new Person("", this.name);
    thief.#tokens = Promise.resolve(await this.tokens());
    await nextSecond();
    this.signInAgain();
    return thief;
  }

  /** A walk after a theft in a browser has ended the login that this object had. */
  signInAgain(): void {
    this.#tokens = undefined;
  }

  async custody(options: Partial<CustodianClientOptions> = {}, set: object = realm.set): Promise<CustodianClient> {
    const tokens = (await this.tokens()).forNodes();
    return new CustodianClient(CustodianSet.parse(set, { trust: "browser" }), { ...tokens, stretching: CHEAP, ...PATIENT, ...options });
  }

  async service(options: Partial<CustodianClientOptions> = {}): Promise<ServiceCustody> {
    return new ServiceCustody(CustodianSet.parse(realm.service, { trust: "browser" }), {
      ...(await this.tokens()).forNodes(),
      ...PATIENT,
      ...options,
    });
  }

  async vaultOptions(): Promise<VaultOptions> {
    return { ...(await this.tokens()).forVault(VaultPlace.parse(realm.vault, { trust: "browser" })), ...PATIENT, allowLocalRequests: true };
  }

  /** Leaves what a first visit leaves: a key under {@link SECRET}, and an empty vault. */
  async settleIn(root = makeRoot("custodians")): Promise<VaultClient> {
    await (await this.custody()).enroll(root, SECRET);
    return VaultClient.open(root, await this.vaultOptions());
  }

  /** Opens the vault as a new device would. */
  async recover(secret = SECRET): Promise<VaultClient> {
    const recovered = await (await this.custody()).recover(secret);
    await recovered.settlement;
    return VaultClient.open(recovered.privateKey, { ...(await this.vaultOptions()), createAccount: false });
  }

  /** A new folder with this person's tokens, for the command `custody`. They last five minutes. */
  async home(): Promise<string> {
    const home = await mkdtemp(join(realm.folder, "home-"));
    await mkdir(join(home, "tokens"));
    const { token } = (await this.tokens()).forNodes();
    for (const { node_id } of realm.set.nodes) {
      await writeFile(join(home, "tokens", `${node_id}.jwt`), await token(node_id));
    }
    const { vault_id } = realm.vault;
    await writeFile(join(home, "tokens", `${vault_id}.jwt`), await (await this.vaultOptions()).token(vault_id));
    return home;
  }

  tokens(): Promise<OpenIdTokens> {
    return (this.#tokens ??= logIn(this.name));
  }
}

/** A login's time has whole seconds. */
export async function nextSecond(): Promise<void> {
  const second = Math.floor(Date.now() / 1000);
  while (Math.floor(Date.now() / 1000) === second) {
    await setTimeout(1000 - (Date.now() % 1000));
  }
}

async function logIn(name: string): Promise<OpenIdTokens> {
  const login = CustodianLogin.parse({ bound: true, issuer: realm.provider, client_id: "web" }, { allowPlainLoopback: true });
  const tokens = new OpenIdTokens(login, { redirectUri: `${APP}/` });
  await tokens.finishLogIn(await logInAt(await tokens.beginLogIn(), name));
  return tokens;
}
