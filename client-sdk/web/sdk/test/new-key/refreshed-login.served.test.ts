// Stage: web-theft
/** A lock-out at real servers, where the provider gives the client refresh tokens. */
import { expect, test } from "vitest";
import { CustodianClient, CustodianSet } from "../../src/entries/custody.js";
import { CustodianLogin, OpenIdTokens } from "../../src/entries/login.js";
import type { LoginStore } from "../../src/login/login-store.js";
import { lockOut } from "../../src/entries/new-key.js";
import { VaultPlace } from "../../src/entries/vault.js";
import { nextSecond, Person } from "../harness/person.js";
import { logInAt } from "../harness/person-at-provider.js";
import { PATIENT, realm } from "../harness/user.js";

/** The provider's client that has the refresh grant. */
const CLIENT = "custody";

class Device {
  #saved: Awaited<ReturnType<LoginStore["load"]>>;
  #refreshToken = "";
  readonly #tokens = new OpenIdTokens(
    CustodianLogin.parse({ bound: true, issuer: realm.provider, client_id: CLIENT }, { allowPlainLoopback: true }),
    {
      redirectUri: "http://127.0.0.1/",
      store: { load: async () => this.#saved, update: async (change) => void (this.#saved = change(this.#saved)) },
      fetch: async (address, request) => {
        const response = await fetch(address, request);
        this.#refreshToken = ((await response.clone().json()) as { refresh_token?: string }).refresh_token ?? this.#refreshToken;
        return response;
      },
    },
  );

  constructor(private readonly name: string) {}

  async logIn(reauthenticate: boolean, parameters: Record<string, string> = {}): Promise<void> {
    await nextSecond();
    const address = await this.#tokens.beginLogIn({ reauthenticate });
    for (const [name, value] of Object.entries(parameters)) {
      address.searchParams.set(name, value);
    }
    await this.#tokens.finishLogIn(await logInAt(address, this.name));
  }

  /** The new ID token has the same nonce, so the login's key goes on signing with it. */
  async refresh(): Promise<void> {
    await nextSecond();
    const body = new URLSearchParams({ grant_type: "refresh_token", client_id: CLIENT, refresh_token: this.#refreshToken });
    const response = await fetch(`${realm.provider}/token`, { method: "POST", body });
    const { id_token, refresh_token } = (await response.json()) as { id_token: string; refresh_token: string };
    this.#refreshToken = refresh_token;
    this.#saved = { begun: [], present: { ...this.#saved!.present!, idToken: id_token, state: refresh_token } };
  }

  /** Returns the distinct answers of the vault and the nodes. */
  async lockOut(): Promise<unknown[]> {
    const { vault, nodes } = await lockOut({
      custodians: new CustodianClient(CustodianSet.parse(realm.set, { trust: "browser" }), { ...this.#tokens.forNodes(), ...PATIENT }),
      vault: { ...this.#tokens.forVault(VaultPlace.parse(realm.vault, { trust: "browser" })), ...PATIENT },
    });
    return [...new Set([vault, ...nodes.values()])];
  }
}

test("LockOut_AfterTheProviderHasCheckedTheOwner_EndsALoginThatIsRefreshedLater", async () => {
  const { name } = new Person();
  const [owner, other] = [new Device(name), new Device(name)];
  // This provider gives auth_time only on request, such as max_age.
  await other.logIn(false, { scope: "openid offline_access", prompt: "consent", max_age: "86400" });

  // Without an auth_time of the owner, the servers compare only iat.
  await owner.logIn(false);
  expect(await owner.lockOut()).toEqual(["ended"]);
  await other.refresh();
  expect(await other.lockOut()).toEqual(["ended"]);
  expect(await owner.lockOut()).toEqual(["failed"]);

  await owner.logIn(true);
  expect(await owner.lockOut()).toEqual(["ended"]);
  await other.refresh();
  expect(await other.lockOut()).toEqual(["failed"]);
  expect(await owner.lockOut()).toEqual(["ended"]);
});
