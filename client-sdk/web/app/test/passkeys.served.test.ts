// Stage: web-entrance
import { expect, test } from "vitest";
import { Person, SECRET } from "../../sdk/test/harness/person.js";
import { realm } from "../../sdk/test/harness/user.js";
import { useApp } from "./harness/app.js";
import { Authenticator, unlockWithPasskey } from "./harness/authenticator.js";
import { countSlots, NAMED_CUSTODIANS, withPasskey } from "./harness/passkey-owner.js";
import { eventually } from "./harness/items.js";

const app = useApp(NAMED_CUSTODIANS);

test("Passkey_AfterTheStorageWasClearedAndWithoutCustodians_OpensWithOneTouchAndTheSecretOutlivesIt", async () => {
  const { tab, person, authenticator } = await withPasskey(await app.newDevice());
  await tab.inspect("passkeys");
  await tab.clearSite();
  for (const { address } of realm.set.nodes) {
    await tab.page.context().route(`${address}/**`, (route) => route.abort());
  }

  await tab.signIn(person);
  await tab.control("Use my secret instead").waitFor();
  await tab.inspect("unlock-with-passkey");
  await unlockWithPasskey(tab);
  await tab.sees("Place of birth");

  await tab.page.context().unrouteAll();
  await authenticator.deletePasskeys();
  await tab.press("Lock");
  await tab.press("Unlock with a passkey");
  await tab.sees("No passkey was used");
  await tab.press("Use my secret instead");
  await tab.unlock();
  await tab.sees("Place of birth");
});

test("AddPasskey_AfterUnlockingWithAPasskey_IsOfferedOnlyAfterTheSecretHasBroughtTheKeyBack", async () => {
  const { tab } = await withPasskey(await app.newDevice());
  await tab.press("Lock");
  await unlockWithPasskey(tab);

  await tab.press(/^Add a passkey/);
  await tab.sees("First type your secret");
  expect(await tab.control("Create the passkey").count()).toBe(0);
  await tab.trySecret(SECRET, "Continue");

  await tab.fill("Name of the passkey", "The same phone");
  await tab.press("Create the passkey");
  await tab.sees("You already have a passkey there");
});

test("AddPasskey_TheAuthenticatorHasNoPrf_SaysSoAndStoresNothing", async () => {
  const [person, tab] = [new Person(), await app.newDevice()];
  await person.settleIn();
  const authenticator = await Authenticator.of(tab, { hasPrf: false });
  await tab.enter(person, "#/protection/passkey");
  await tab.trySecret(SECRET, "Continue");

  await tab.fill("Name of the passkey", "Old phone");
  await tab.press("Create the passkey");

  await tab.sees("This kind of passkey cannot open a vault");
  await tab.inspect("add-passkey");
  expect(await countSlots(person)).toBe(0);
  await eventually(() => authenticator.passkeys()).toEqual([]);
});
