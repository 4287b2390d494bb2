// Stage: web-release
/** The clients of version 1.4 know no hybrid key. Anna has published none, and she shares with Ben, who has. */
import { execFile } from "node:child_process";
import { writeFile } from "node:fs/promises";
import { join } from "node:path";
import { promisify } from "node:util";
import { beforeAll, expect, test } from "vitest";
import type { VaultClient } from "../../src/entries/vault.js";
import { ROOT } from "../harness/repository.js";
import { custody, realm } from "../harness/user.js";
import { namesIn } from "./opened.js";
import { friends, type Person, sharedText, tomorrow, WORDS } from "./people.js";

let release: string;

beforeAll(async () => {
  release = (await promisify(execFile)(join(ROOT, "tests/release.sh"), ["2869117e"])).stdout.trim();
}, 0);

async function withSharesBothWays() {
  const two = await friends();
  const { vault } = two.ben;
  await vault.hybridKey.publish();
  await vault.shares.share(await vault.put("from Ben", { name: "Note" }), two.toAnna, WORDS, tomorrow());
  return { ...two, hybrid: await two.share() };
}

async function expectWithdrawnAndSharedAgain({ vault }: Person): Promise<void> {
  await vault.refresh();
  expect(await vault.shares.sharedWithMe()).toMatchObject([
    { isHybrid: false, isWithdrawn: false },
    { isHybrid: true, isWithdrawn: true },
  ]);
  expect([await sharedText(vault), await vault.hybridKey.isPublished()]).toEqual(["1 Mill Lane", true]);
}

test("ReleasedSdk_InAnAccountWithHybridShares_ListsWithdrawsSharesAndReads", async () => {
  const { anna, ben, hybrid, share } = await withSharesBothWays();
  const sdk = await import(join(release, "node_modules/@custodian/client/dist/vault/index.js"));
  const open = ({ root, user }: Person): Promise<VaultClient> => sdk.VaultClient.open(root, user.vaultOptions());
  const [annas, bens] = [await open(anna), await open(ben)];

  expect([namesIn(bens), await bens.shares.sharedWithMe()]).toEqual([["Note"], []]);
  expect(await annas.shares.list()).toMatchObject([{ id: hybrid.id, consent: { purpose: WORDS.purpose } }]);
  await annas.shares.withdraw(hybrid.id);
  await share(annas);

  await bens.refresh();
  expect([await sharedText(annas), await sharedText(bens)]).toEqual(["from Ben", "1 Mill Lane"]);
  await expectWithdrawnAndSharedAgain(ben);
});

test("ReleasedCommand_InAnAccountWithHybridShares_ListsWithdrawsSharesAndReads", async () => {
  const { anna, ben, hybrid } = await withSharesBothWays();
  const commandOf = async ({ root, user }: Person) => {
    const home = await user.home();
    await writeFile(join(home, "root.key"), root);
    const place = ["--vault", join(realm.folder, "vault.json"), "--root", "root.key"];
    return (...words: string[]) => custody(home, ["vault", ...words, ...place], "", join(release, "custody/custody"));
  };
  const [annas, bens] = [await commandOf(anna), await commandOf(ben)];

  expect(await bens("list")).toContain("Note");
  expect(await annas("list", "--json")).toContain(hybrid.id);
  await annas("withdraw", "Address");
  const share = ["share", "Address", "--with", "Ben", "--for", "a parcel", "--until", "30d", "--json"];
  await annas(...share, "--agree", await annas(...share).catch(({ stdout }) => JSON.parse(stdout).agree));

  expect(await annas("get", "--from", "Ben")).toContain("from Ben");
  expect(await bens("get", "--from", "Anna")).toContain("1 Mill Lane");
  await expectWithdrawnAndSharedAgain(ben);
});
