/** One person's whole way, from the service's key to a lost passkey. */
import { readFile, writeFile } from "node:fs/promises";
import { join } from "node:path";
import { expect, test } from "vitest";
import { Person, SECRET } from "../../sdk/test/harness/person.js";
import { custody, realm, User } from "../../sdk/test/harness/user.js";
import { useApp } from "./harness/app.js";
import { addPasskey, Authenticator, unlockWithPasskey } from "./harness/authenticator.js";
import { ALL_LEVELS, chooseLevel, SERVICE_LINE } from "./harness/levels.js";
import { choose, downloaded, eventually, file, open, PASSPORT } from "./harness/items.js";

const app = useApp(ALL_LEVELS);

test("Person_FromTheServiceToCustodiansAndALostPasskey_HasThePassportInAppAndCommand", async () => {
  const [person, tab] = [new Person(), await app.newDevice()];
  const authenticator = await Authenticator.of(tab);
  await tab.visit();
  await tab.signIn(person);
  await tab.press(/^Acme Vault keeps my key/);
  await tab.press("Create my vault");
  await tab.sees(SERVICE_LINE);
  await choose(tab, "Add files", file("passport.png", PASSPORT, "image/png"));
  await tab.sees("The file is stored");

  const home = await new User(person.name, realm.provider).home();
  const command = (words: string[]) => custody(home, ["vault", ...words, "--vault", join(realm.folder, "vault.json")]);
  expect(await command(["list", "--service", join(realm.folder, "service.json")])).toContain("passport.png");

  await tab.openTopic("Who keeps my key");
  await tab.press(/^Change who keeps my key/);
  await chooseLevel(tab, "Custodians keep my key");
  await tab.chooseSecret(SECRET, "Move my key");
  await tab.seesHeading("You have a new key");
  await tab.press("Go to my items");
  await addPasskey(tab);

  await tab.clearSite();
  await tab.signIn(person);
  await unlockWithPasskey(tab);
  await tab.sees("passport.png");

  await authenticator.deletePasskeys();
  await tab.clearSite();
  await tab.signIn(person);
  await tab.press("Unlock with a passkey");
  await tab.sees("No passkey was used");
  await tab.press("Use my secret instead");
  await tab.unlock();
  await open(tab, "passport.png");
  expect((await downloaded(tab, "Download")).content).toEqual(PASSPORT);

  const withRoot = (...words: string[]) => command([...words, "--root", "root"]);
  await writeFile(join(home, "root"), (await (await person.custody()).recover(SECRET)).privateKey);
  await withRoot("get", "passport.png", "--out", "back.png");
  expect(await readFile(join(home, "back.png"))).toEqual(PASSPORT);
  // A history that has the last event also has the move and the passkey.
  await withRoot("put", "back.png", "--name", "Second copy");
  await eventually(() => withRoot("history", "--keys", join(realm.folder, "vault-keys.json"), "--json")).toContain("Second copy");
});
