// Stage: web-entrance
/** How many round trips a person waits for, one after the other. Preflights count, and handshakes do not. */
import { expect, test } from "vitest";
import { LockStep, type Round } from "../../sdk/test/harness/lock-step.js";
import { Person, SECRET } from "../../sdk/test/harness/person.js";
import { choose, file, open } from "./harness/items.js";
import { relayedApp } from "./harness/relayed-app.js";

const SIGN_UP: Round[] = [
  { Describe: 8, Open: 1 },
  { Prepare: 5, "argon2id.worker.js": 1 },
  { Deposit: 5 },
  { Activate: 5 },
  { Describe: 5 },
  { Evaluate: 5 },
  { Confirm: 5, Open: 1 },
  { Change: 1 },
  { Open: 1 },
  { PutSlot: 1 },
  { PutSlot: 1 },
  { GetNotices: 6, GetIndex: 1 },
  { GetNotices: 6 },
  { SetAddresses: 6 },
];
const OPENING: Round[] = [{ "index.html": 1 }, { "settings.json": 1, "engine.worker.js": 1 }, { "preflight Describe": 5 }, { Describe: 5 }];
const UNLOCKING: Round[] = [{ Describe: 5 }, { Evaluate: 5 }, { Open: 1, GetIndex: 1 }];

const each = (count: number, names: string[]): Round => Object.fromEntries(names.map((name) => [name, count]));
const warmUps = (count: number, calls: string): Round =>
  each(
    count,
    calls.split(" ").map((call) => `warm-up ${call}`),
  );
const WHILE_TYPING = { ...warmUps(5, "Evaluate Confirm"), ...warmUps(1, "Open GetIndex Read Upload Change"), "argon2id.worker.js": 1 };

test("RoundTrips_ToSignUpOpenUnlockReadAndStore_Are14And4And3And1And3", async () => {
  const [person, network] = [new Person(), new LockStep()];
  const restart = await relayedApp({ pass: network.pass });
  let tab = await restart();
  await tab.visit();
  await tab.signIn(person);
  await tab.press(/^Custodians keep my key/);
  await tab.fill("New secret", SECRET);
  await tab.fill("Type the secret once more", SECRET);
  await network.untilSeen({
    ...WHILE_TYPING,
    ...{ ...warmUps(5, "Prepare Deposit Activate"), ...warmUps(6, "GetNotices SetAddresses"), ...warmUps(1, "PutSlot") },
    ...each(1, [
      "features.js",
      "unlocked-account.js",
      "hybrid-jwe.js",
      "first-address.js",
      "vault-screens.js",
      "vault-not-open.js",
      "en-inside.js",
    ]),
  });
  async function signUp(): Promise<void> {
    await tab.press("Create my vault");
    await tab.fill("Email address", "anna@example.com");
    await tab.press("Save the address");
    await tab.sees("Your vault is ready");
  }
  // The scripts above may still be loading their imports, because a test types faster than a person.
  await network.takes(SIGN_UP, signUp, (name) => /(?<!worker)\.(js|css)$/.test(name));
  await (await person.recover()).put("C01X00T47", { name: "Passport number" });

  tab = await restart();
  network.seen.length = 0;
  await network.takes(OPENING, () => tab.visit().then(() => tab.seesHeading("Unlock your vault")));
  await tab.fill("Your secret", SECRET);
  await network.untilSeen({ ...WHILE_TYPING, Describe: 10, GetIndex: 1 });
  expect((await (await person.custody()).describe()).attemptsLeft).toBe(10);
  await network.takes(UNLOCKING, () => tab.press("Unlock").then(() => tab.sees("Passport number")));

  await network.takes([{ Read: 1 }], () => open(tab, "Passport number").then(() => tab.sees("C01X00T47")));
  await tab.page.goBack();
  const store = () => choose(tab, "Add files", file("letter.txt", "Dear")).then(() => tab.control(/^letter\.txt/).waitFor());
  // The banners may still be refreshing the vault, and a Change waits for that.
  await network.takes([{ Upload: 1 }, { Change: 1 }, { Open: 1 }], store, (name, round) => name === "Open" && round < 2);
});
