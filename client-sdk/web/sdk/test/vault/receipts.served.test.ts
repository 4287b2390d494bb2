// Stage: web-rest
import { readFile, writeFile } from "node:fs/promises";
import { join } from "node:path";
import { beforeAll, expect, test } from "vitest";
import { drawId } from "../../src/vault/formats/forms.js";
import { type VaultClient, VaultReceipt, type VaultShare } from "../../src/entries/vault.js";
import { Line, VAULT } from "../harness/line.js";
import { VAULT_KEYS, VAULT_KEYS_FILE } from "../harness/logs.js";
import { PROGRAMS } from "../harness/repository.js";
import { run } from "../harness/servers.js";
import { custody, realm } from "../harness/user.js";
import { contactFileBy, friends, linkBy, record, WORDS } from "./people.js";

const line = new Line();

let people: Awaited<ReturnType<typeof friends>>;
let device: VaultClient;
let inForce: VaultShare;
let withdrawn: VaultShare;

beforeAll(async () => {
  people = await friends();
  const fetchContactFile = async () => ({ status: 200, body: await contactFileBy(people.ben) });
  device = await people.anna.reopen(undefined, { fetch: line.fetch, logKeys: VAULT_KEYS, fetchContactFile });
  inForce = await people.share(device);
  const { shares } = await device.requests.answer(await device.requests.open(await linkBy(people.ben)), [
    people.address,
    null,
    people.address,
  ]);
  withdrawn = shares[1]!;
  await device.shares.withdrawOnly(withdrawn.id);
});

const verified = async (making: Promise<VaultReceipt>) => VaultReceipt.verify((await making).json, VAULT_KEYS);

test("GetReceipt_ByOwnerAndByReader_BothProveTheSame", async () => {
  const { anna, ben, address } = people;
  for (const share of [inForce, withdrawn]) {
    const [hers, his] = [await device.getReceipt(share.id), await ben.vault.getReceipt(share.id)];

    expect(hers).toMatchObject({
      signed: {
        grant: share.id,
        owner: { subject: anna.user.subject },
        reader: { subject: ben.user.subject },
        attribute: address.id,
        consent: WORDS,
      },
      confirmation: { granted: expect.any(Date) },
      hasWithdrawal: share === withdrawn,
    });
    expect(hers.signed.question?.kind).toBe(share === withdrawn ? "address" : undefined);
    expect(his.confirmation).toBeUndefined();
    expect(await VaultReceipt.verify(his.json, VAULT_KEYS)).toEqual({ ...hers, json: his.json });
  }
});

test("GetReceipt_OfTheBrowserAndOfTheCommand_EachVerifiesTheOthers", async () => {
  const [home, receipt] = [await people.anna.user.home(), await device.getReceipt(withdrawn.id)];
  await writeFile(join(home, "root.key"), people.anna.root);
  await writeFile(join(home, "browser.json"), receipt.json);
  const vault = ["--vault", join(realm.folder, "vault.json"), "--root", "root.key"];

  const { stdout } = await run(PROGRAMS.custody, [
    "vault",
    "receipt",
    "verify",
    join(home, "browser.json"),
    "--keys",
    VAULT_KEYS_FILE,
    "--json",
  ]);
  const report = JSON.parse(stdout);
  await custody(home, ["vault", "receipt", "--grant", report.signed.grant, "--out", "command.json", ...vault]);

  expect(report).toMatchObject({ signature_checked: true, has_withdrawal: true, signed: { key: receipt.signed.ownerKey } });
  expect(await VaultReceipt.verify(await readFile(join(home, "command.json"), "utf8"), VAULT_KEYS)).toEqual({
    ...receipt,
    json: expect.any(String),
  });
});

test("GetReceipt_OwnerIsNoContactOrHasNewKeys_FindsTheKeyThatSigned", async () => {
  const { anna, ben, toAnna, share } = await friends();
  const { id, signedGrant } = await share();
  await ben.vault.contacts.remove(toAnna);
  const { ownerKey } = (await verified(ben.vault.getReceiptOfSigned(signedGrant))).signed;

  await anna.vault.replaceKeys();

  for (const { vault } of [anna, ben]) {
    expect(await verified(vault.getReceipt(id))).toMatchObject({ signed: { ownerKey, consent: WORDS, withdrawn: expect.any(Date) } });
  }
});

test("GetReceipt_UnknownGrantOrNoId_SaysWhich", async () => {
  await expect(device.getReceipt(drawId())).rejects.toMatchObject({ failure: "notFound" });
  await expect(device.getReceipt("no id")).rejects.toMatchObject({ field: "grant" });
});

test.each<[string, RegExp, (answer: any, other: any) => unknown]>([
  ["sends another grant", /asked for/, (answer, other) => Object.assign(answer, other)],
  ["sends another grant's consent", /consent/, (answer, other) => (answer.ownConsent = other.ownConsent)],
  ["sends no entry", /with its entry/, (answer) => (answer.granted = undefined)],
  ["sends the withdrawal's entry twice", /receipt.granted/, (answer) => (answer.granted = answer.withdrawn)],
  ["gives a false proof", /receipt.withdrawn/, (answer) => (answer.withdrawn.proof[0][0] ^= 1)],
  ["hides the withdrawal", /has withdrawn/, (answer) => ([answer.grant.withdrawal, answer.withdrawn] = ["", undefined])],
  ["changes its checkpoint", /receipt.checkpoint/, (answer) => (answer.checkpoint = answer.checkpoint.replace(/log\/\d+/, "log/1"))],
])("GetReceipt_VaultLies_IsRefused: it %s", async (_, fault, lie) => {
  const [other] = await record(line, "GetGrant", () => device.getReceipt(inForce.id));
  line.lie([VAULT], "GetGrant", (answer) => lie(answer, other));

  const making = device.getReceipt(withdrawn.id).finally(() => line.repair());

  await expect(making).rejects.toMatchObject({ failure: "untrustworthy", message: expect.stringMatching(fault) });
});
