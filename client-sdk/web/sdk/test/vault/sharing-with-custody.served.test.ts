// Stage: web-rest
/** The real `custody`, with an RSA reading key, is on the other side. */
import { readFile, writeFile } from "node:fs/promises";
import { join } from "node:path";
import { expect, test } from "vitest";
import { agreedNameOf } from "../../../app/src/engine/sharing/agreed-name.js";
import { hashOf } from "../../src/vault/formats/forms.js";
import { VAULT } from "../harness/line.js";
import { custody, realm, User } from "../harness/user.js";
import { openWithHpke } from "./hpke.js";
import { opened } from "./opened.js";
import { keyringOf, meet, partsOf, record, sharedText, tomorrow, WORDS } from "./people.js";

async function commandUser() {
  const home = await new User().home();
  await writeFile(join(home, "root.key"), hashOf(crypto.randomUUID()) + hashOf(crypto.randomUUID()));
  const command = (...words: string[]) =>
    custody(home, ["vault", ...words, "--vault", join(realm.folder, "vault.json"), "--root", "root.key"]);
  return { home, command };
}

test("Share_BetweenTheBrowserAndTheCommand_EachReadsTheOthersGrantAndAsk", async () => {
  const [{ vault }, { home, command }] = [await opened(), await commandUser()];
  await writeFile(join(home, "note.txt"), "from the command");
  await command("put", "note.txt", "--name", "Note");
  await command("contact", "add", "Anna", await vault.contacts.invitation());
  const toBen = await vault.contacts.add("Ben", await command("contact"));
  // The command must skip it, and count only the ask below.
  await vault.contacts.introduce(toBen);

  await vault.shares.share(await vault.put("from the browser", { name: "Note" }), toBen, WORDS, tomorrow());
  await vault.asks.ask(toBen, "note", WORDS);

  expect(await command("get", "--from", "Anna")).toContain("from the browser");
  const share = ["share", "Note", "--ask", "1", "--until", "30d", "--json"];
  await command(...share, "--agree", await command(...share).catch(({ stdout }) => /"agree": ?"(.+?)"/.exec(stdout)![1]!));
  await command("ask", "Anna", "passport", "--for", "a trip", "--by", "Ben");
  expect(await sharedText(vault)).toBe("from the command");
  expect(await vault.shares.sharedWithMe()).toMatchObject([{ consent: { purpose: WORDS.purpose } }]);
  expect(agreedNameOf((await vault.shares.sharedWithMe())[0]!.consent.text)).toBe("Note");
  expect(await vault.asks.list()).toMatchObject([{ from: toBen, kind: "passport", consent: { purpose: "a trip" } }]);
});

test("OwnNumber_AmongTheAsksOfAnAccount_IsSkippedByTheCommand", async () => {
  const [anna, ben] = await Promise.all([opened(), opened()]);
  const home = await anna.user.home();
  await writeFile(join(home, "root.key"), anna.root);
  const [, toAnna] = await Promise.all([anna.vault.contacts.introduce(await meet(anna, "Ben", ben)), meet(ben, "Anna", anna)]);
  await ben.vault.asks.ask(toAnna, "passport", WORDS);

  const asks = await custody(home, ["vault", "asks", "--vault", join(realm.folder, "vault.json"), "--root", "root.key"]);

  expect(asks).toContain(WORDS.purpose);
});

test("HybridShare_BetweenTheBrowserAndTheCommand_IsReadByTheOtherAndByAnotherLibrary", async () => {
  const [anna, { command }] = [await opened(), await commandUser()];
  const { vault } = anna;
  await vault.hybridKey.publish();
  await command("put", "--name", "Note", "--text", "from the command");
  await command("hybrid-key", "--publish");
  await command("contact", "add", "Anna", await vault.contacts.invitation());
  const toBen = await vault.contacts.add("Ben", await command("contact"));

  const given = await vault.shares.share(await vault.put("from the browser", { name: "Note" }), toBen, WORDS, tomorrow());
  const share = ["share", "Note", "--with", "Anna", "--for", "a trip", "--until", "30d", "--json"];
  await command(...share, "--agree", await command(...share).catch(({ stdout }) => JSON.parse(stdout).agree));

  expect(given.isHybrid).toBe(true);
  expect(await command("get", "--from", "Anna")).toContain("from the browser");
  const read = await record(anna.line, "Read", async () => expect(await sharedText(vault)).toBe("from the command"));
  const wrappedKey = Buffer.from(partsOf(read, "start")[0].key).toString();
  expect(await openWithHpke(wrappedKey, (await keyringOf(anna)).own, VAULT)).toMatch(/^{"dek":"[\w-]{43}"}$/);
});

test("AnswerRequest_MadeByTheCommand_GivesItAReceiptWithTheQuestion", async () => {
  const [{ reopen }, { home, command }] = [await opened(), await commandUser()];
  const link = await command(..."request name --for delivery --by Shop --domain shop.example --publish contact.json".split(" "));
  const fetchContactFile = async () => ({ status: 200, body: await readFile(join(home, "contact.json")) });
  const vault = await reopen(undefined, { fetchContactFile, holder: "platform" });

  const answer = await vault.requests.answer(await vault.requests.open(link), [await vault.put("Anna", { name: "Name" })]);

  // The C# code checks consent, answer and grant when it makes a receipt.
  await command("receipt", `--grant=${answer.shares[0]!.id}`, "--out", "receipt.json");
  const receipt = JSON.parse(await readFile(join(home, "receipt.json"), "utf8"));
  expect(JSON.parse(Buffer.from(receipt.answer, "base64url").toString())).toMatchObject({ code: answer.code, holder: "platform" });
});
