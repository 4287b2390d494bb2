// Stage: web-rest
/** The app and `custody` write the same export, and each imports that of the other. */
import { createWriteStream, openAsBlob } from "node:fs";
import { readdir, readFile, writeFile } from "node:fs/promises";
import { join } from "node:path";
import { Writable } from "node:stream";
import { expect, test } from "vitest";
import { VaultFolders } from "../../sdk/src/entries/folders.js";
import { furnish, viewOf } from "../../sdk/test/export/files.js";
import { run } from "../../sdk/test/harness/servers.js";
import { custody, realm, type User } from "../../sdk/test/harness/user.js";
import { opened } from "../../sdk/test/vault/opened.js";
import { friends, tomorrow, WORDS } from "../../sdk/test/vault/people.js";
import { readExport } from "../src/engine/protection/zip-reading.js";
import { writeZip } from "../src/engine/protection/zip-writing.js";

/** Runs `custody vault` on a new device of this person, and gives that device's folder. */
async function command({ user, root }: { user: User; root: Uint8Array }, ...words: string[]): Promise<string> {
  const home = await user.home();
  await writeFile(join(home, "root.key"), root);
  await custody(home, ["vault", ...words, "--vault", join(realm.folder, "vault.json"), "--root", "root.key"]);
  return home;
}

/** All paths, the list, and the contents of the files. The history and the receipts grow with each reading, so only their names count. */
async function contentsOf(folder: string) {
  const paths = (await readdir(folder, { recursive: true })).sort();
  const texts = paths.filter((path) => /^(attributes|trash|consents|received)\/.* [\w-]{22}( v\d|\.txt)/.test(path));
  const list = JSON.parse(await readFile(join(folder, "list.json"), "utf8"));
  list.items.sort((one: { path: string }, other: { path: string }) => one.path.localeCompare(other.path));
  return { paths, list, texts: await Promise.all(texts.map((path) => readFile(join(folder, path), "utf8"))) };
}

test("Export_OfTheAppAndOfTheCommand_IsTheSameAndImportsInTheOther", async () => {
  const [{ anna, ben, toAnna, address, share }, carl, dora] = await Promise.all([friends(), opened(), opened()]);
  await Promise.all([share(), ben.vault.shares.share(await ben.vault.put("1980", { name: "Born" }), toAnna, WORDS, tomorrow())]);
  // The furnishings have an "Address" too, and an import would give one of the two a number.
  await (await VaultFolders.open(anna.vault)).edit([{ kind: "rename", item: address.id, name: "Shared address" }]);
  await furnish(anna.vault);

  const home = await command(anna, "export", "command");
  await writeZip(anna.vault, Writable.toWeb(createWriteStream(join(home, "app.zip"))), {});
  await run("python3", ["-m", "zipfile", "-e", "app.zip", "app"], { cwd: home });
  await run("python3", ["-m", "zipfile", "-c", "command.zip", "command"], { cwd: home });
  await command(carl, "import", join(home, "app.zip"));
  await (await readExport(dora.vault, await openAsBlob(join(home, "command.zip")))).store();

  const written = await contentsOf(join(home, "app"));
  expect(written).toEqual(await contentsOf(join(home, "command")));
  expect(written.texts).toHaveLength(7);
  const original = await viewOf(anna.vault);
  expect([await viewOf(carl.vault), await viewOf(dora.vault)]).toEqual([original, original]);
});
