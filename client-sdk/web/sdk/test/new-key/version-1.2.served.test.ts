// Stage: web-release
/** The `custody` of version 1.2 was interrupted while it replaced keys after a theft. The README beside the data describes it. */
import { test } from "vitest";
import { CustodianClient, type CustodianClientOptions, CustodianSet } from "../../src/entries/custody.js";
import { type VaultOptions, VaultPlace } from "../../src/entries/vault.js";
import { Owner } from "../harness/owner.js";
import { Person } from "../harness/person.js";
import { servedRelease } from "../harness/released.js";
import { CHEAP, PATIENT } from "../harness/user.js";
import { finish, isDeposited } from "../harness/walker.js";

const POINTS = ["Change 1", "Change 2", "Deposit", "Activate", "Evaluate 2", "Change 3", "Change 4", "Retire"];

const { set, vault, text, tokensOf } = servedRelease("469ac0ce-interrupted");

class RecordedPerson extends Person {
  override async custody(options: Partial<CustodianClientOptions> = {}): Promise<CustodianClient> {
    const usual = { token: tokensOf(this.name), stretching: CHEAP, ...PATIENT };
    return new CustodianClient(CustodianSet.parse(set, { trust: "browser" }), { ...usual, ...options });
  }

  override async vaultOptions(): Promise<VaultOptions> {
    return { vault: VaultPlace.parse(vault, { trust: "browser" }), token: tokensOf(this.name), ...PATIENT };
  }
}

test.each(POINTS)("Walk_OfVersion12InterruptedAt %s_IsFinished", async (point) => {
  const user = point.toLowerCase().replace(" ", "-");
  const { root, invitation } = JSON.parse(text("owners.json"))[user];
  const owner = new Owner(new RecordedPerson("", user), "custodians", new TextEncoder().encode(root), invitation);

  await finish(owner, isDeposited(point) ? "new" : "former");
});
