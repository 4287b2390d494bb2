// Stage: web-extension
/** Somebody takes over the app's host, and a person goes on as usual. */
import { expect, test, vi } from "vitest";
import { SECRET } from "../../../sdk/test/harness/person.js";
import { HELP, useAcme } from "./acme.js";
import { ALLOW, type BrowserName, BROWSERS, Computer, PATIENT } from "./computer.js";
import { APP, EVIL, FORMER } from "./host.js";

const NOTE = "The safe is behind the picture.";

// Each story is long.
vi.setConfig({ testTimeout: 900_000 });

const acme = useAcme();

test.each(BROWSERS)("BreakIn_AtTheAppsHost_GetsNothingFromAPersonWithTheExtension: %s", async (name) => {
  const { computer, code } = await beforeAndAfterBreakIn(name);
  const { browser } = computer;

  await computer.installExtension();
  acme.host.reset(true);
  const own = String(await browser.evaluate("location.href"));
  await goOnAsUsual(computer, code);

  await browser.sees("Extension");
  // The intruder's own page is all that this browser has fetched from them, and no call went to the false custodian.
  expect(acme.host.seen.filter((line) => ![`${EVIL}/`, `${EVIL}/favicon.ico`].includes(line))).toEqual([]);
  expect(await askForPasskey(computer)).toEqual({ "app.acme.example": "NotAllowedError", "app.acme.example.invalid": "SecurityError" });
  expect(await shownInFrame(computer, own)).toBe(false);
  expect(await shownInFrame(computer, `${APP}/`)).toBe(false);
  for (const link of ["http://app.acme.example/#/a", "https://somebody@app.acme.example/#/a", `${APP}/setup/x#/a`, `${FORMER}/#/a`]) {
    await follow(computer, link);
    await computer.until("location.href").toBe(`${own}#/a`);
  }
  // With a handle on the tab, the intruder could later send it to a copy of the app.
  await browser.visit(EVIL);
  await browser.evaluate(`void (window.opened = open("${APP}/"))`);
  await computer.until("window.opened.closed").toBe(true);
  expect(acme.host.seen.filter((line) => !line.startsWith(EVIL))).toEqual([]);
});

test.each(BROWSERS)("BreakIn_AtALastDotOrAnotherPort_GetsNoRequestUnlessTheSettingsNameThatOrigin: %s", async (name) => {
  const computer = await Computer.start(acme, name);
  const { browser } = computer;
  const others = [`${APP}./`, `${APP}:8443/`, `${APP}.:9443/`, `${FORMER}.:8443/`];
  async function reached(): Promise<unknown> {
    await browser.visit(EVIL);
    const ask = `(address) => fetch(address, { mode: "no-cors" }).then(() => address, () => [])`;
    return browser.evaluate(`Promise.all(${JSON.stringify([...others, HELP])}.map(${ask})).then((all) => all.flat())`);
  }
  acme.host.reset(true);
  expect(await reached()).toEqual([...others, HELP]);
  await browser.visit(APP);
  await browser.sees("Sign in");

  await computer.installExtension();

  expect(await reached()).toEqual([HELP]);
  // Firefox's driver waits for ever after a blocked visit.
  for (const address of name === "chromium" ? [...others, "https://somebody@app.acme.example.:8443/"] : []) {
    await browser.visit(address);
    await browser.sees("ERR_BLOCKED_BY_CLIENT");
  }
});

test("BreakIn_AtAServersPortOrAHelpAddressWithALastDot_ShowsNoPage", async () => {
  const computer = await Computer.start(acme, "chromium");
  const { browser } = computer;
  const [server, help] = [`${APP}:7443/`, `${APP}./help`];
  acme.host.reset(false);
  await browser.visit(APP);
  await browser.sees("Sign in");
  await computer.installExtension((settings) => Object.assign(settings, { help, vault: { ...settings.vault, address: server } }));
  acme.host.reset(true);

  for (const address of [server, `${APP}./`]) {
    await browser.visit(address);
    expect(acme.host.seen).toEqual([]);
    await browser.sees("ERR_BLOCKED_BY_CLIENT");
  }

  await browser.visit(EVIL);
  expect(await browser.evaluate(`fetch("${server}", { mode: "no-cors" }).then(() => true, () => false)`)).toBe(true);
});

// Firefox blocks the visit too, but its driver then waits for ever.
test("BreakIn_AfterThePersonWithdrawsThePermissions_StillGetsNoVisit", async () => {
  const computer = await Computer.start(acme, "chromium");
  acme.host.reset(false);
  await computer.browser.visit(APP);
  await computer.browser.sees("Sign in");
  await computer.installExtension();
  await computer.withdrawPermissions();
  acme.host.reset(true);

  await computer.browser.command("refresh");
  await computer.browser.sees(ALLOW);
  await computer.browser.visit(`${APP}/`);

  await computer.browser.sees("ERR_BLOCKED_BY_CLIENT");
  expect(acme.host.seen).toEqual([]);
});

test.each(BROWSERS)("BreakIn_AtTheAppsHost_GetsSecretSheetAndPasskeyFromAPersonWithoutIt: %s", async (name) => {
  const { computer, code } = await beforeAndAfterBreakIn(name);

  await goOnAsUsual(computer, code);

  const loot = expect.arrayContaining(
    [`typed ${SECRET}`, `#sheet=${code}`, "/custodian.v1.Custody/"].map((text) => expect.stringContaining(text)),
  );
  await expect.poll(() => acme.host.seen, PATIENT).toEqual(loot);
  expect(await askForPasskey(computer)).toMatchObject({ "app.acme.example": "32 bytes" });
  expect(await shownInFrame(computer, `${APP}/`)).toBe(true);
});

/** The person has a note and a sheet. After the break-in they only look at the app once, which leaves the service worker. */
async function beforeAndAfterBreakIn(name: BrowserName): Promise<{ computer: Computer; code: string }> {
  const computer = await Computer.start(acme, name);
  const { browser } = computer;
  acme.host.reset(false);
  await browser.visit(APP);
  await computer.signIn();
  await browser.press("Recommended");
  await computer.chooseSecret("Create my vault");
  await browser.sees("Your vault is ready");
  await computer.store("note.txt", NOTE);
  const { code } = await computer.makeSheet();
  await browser.press("Sign out");
  await browser.sees("signed out");

  acme.host.reset(true);
  await browser.visit(EVIL);
  await browser.visit(APP);
  await computer.until("navigator.serviceWorker.controller !== null").toBe(true);
  return { computer, code: code.replaceAll("-", "") };
}

/** The person follows a link to the host, signs in, unlocks and reads. Then they add a passkey, and scan their sheet. */
async function goOnAsUsual(computer: Computer, code: string): Promise<void> {
  const { browser } = computer;
  await follow(computer, `${APP}/`);
  await computer.signIn();
  await computer.giveSecret("Unlock");
  await browser.press("note.txt");
  await browser.sees(NOTE);
  await computer.addPasskey("My laptop");
  await follow(computer, `${APP}/#sheet=${code}`);
  await browser.press("Check the sheet");
  await browser.sees("This is your own sheet");
}

/** Clicks a link on the intruder's page. */
async function follow({ browser }: Computer, href: string): Promise<void> {
  await browser.visit(EVIL);
  await browser.evaluate(`document.body.append(Object.assign(document.createElement("a"), { href: "${href}", text: "Go" }))`);
  await browser.press("Go");
}

/** The intruder's page asks for any passkey under both domains, and the person agrees. */
async function askForPasskey({ browser }: Computer): Promise<unknown> {
  await browser.visit(EVIL);
  return browser.evaluate(`(async () => {
    const answers = {};
    for (const rpId of ["app.acme.example", "app.acme.example.invalid"]) {
      const first = new Uint8Array(32);
      const publicKey = { rpId, challenge: first, userVerification: "required", extensions: { prf: { eval: { first } } } };
      answers[rpId] = await navigator.credentials.get({ publicKey }).then(
        (got) => got.getClientExtensionResults().prf.results.first.byteLength + " bytes",
        (thrown) => thrown.name,
      );
    }
    return answers;
  })()`);
}

/** Whether the app shows a screen in a frame of the intruder's page. */
async function shownInFrame(computer: Computer, src: string): Promise<boolean> {
  const { browser } = computer;
  await browser.visit(`${EVIL}/?frame=${encodeURIComponent(src)}`);
  await browser.command("frame", { id: 0 });
  // Where the browser loads the app's page at all, wait until the app has decided.
  await computer.until(`!document.getElementById("app") || document.querySelector("#app h1") !== null`).toBe(true);
  const shown = await browser.evaluate(`document.getElementById("app")?.innerText ?? ""`);
  await browser.command("frame", { id: null });
  return String(shown).includes("Acme Vault");
}
