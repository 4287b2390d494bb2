import { crc32, deflateRawSync } from "node:zlib";
import { expect, test } from "vitest";
import { readContents } from "../../sdk/src/export/contents.js";
import { exportOf } from "../../sdk/test/export/files.js";
import { Draws } from "../../sdk/test/harness/draws.js";
import { filesOfZip } from "../src/engine/protection/zip-reading.js";

interface Packed {
  readonly name?: string | Buffer;
  readonly data?: Buffer;
  readonly method?: number;
  readonly flags?: number;
  readonly mode?: number;
  /** These let the zip lie. */
  readonly size?: number;
  readonly sum?: number;
  readonly offset?: number;
}

const TEXT = Buffer.from("a text");

/** Numbers in little-endian order, each with its length in bytes. */
function fields(...numbers: [value: number, length: number][]): Buffer {
  return Buffer.concat(numbers.map(([value, length]) => Buffer.from(BigUint64Array.of(BigInt(value)).buffer, 0, length)));
}

/** @param times How often the directory lists the files. */
function zipOf(files: readonly Packed[], times = 1): Buffer<ArrayBuffer> {
  const [bodies, records]: [Buffer[], Buffer[]] = [[], []];
  let end = 0;
  for (const { name = "a", data = TEXT, method = 8, flags = 0, mode = 0, size = data.length, sum = crc32(data), offset = end } of files) {
    const [path, packed] = [Buffer.from(name), method === 8 ? deflateRawSync(data) : data];
    const header = fields([20, 2], [flags, 2], [method, 2], [0, 4], [sum, 4], [packed.length, 4], [size, 4], [path.length, 2], [0, 2]);
    bodies.push(fields([0x04034b50, 4]), header, path, packed);
    records.push(fields([0x02014b50, 4], [0x314, 2]), header, fields([0, 8], [mode, 2], [offset, 4]), path);
    end += 30 + path.length + packed.length;
  }
  const listed = Buffer.concat(records);
  const [directory, count] = [Buffer.alloc(listed.length * times, listed), files.length * times];
  return Buffer.concat([...bodies, directory, fields([0x06054b50, 8], [count, 2], [count, 2], [directory.length, 4], [end, 4], [0, 2])]);
}

async function unpacked(zip: Buffer<ArrayBuffer>): Promise<Record<string, string>> {
  const texts: Record<string, string> = {};
  for (const file of await filesOfZip(new Blob([zip]))) {
    await file.check!();
    texts[file.path] = await (await file.read()).text();
  }
  return texts;
}

test("Zip_FromAnySystem_GivesItsFilesWithoutItsDirectories", async () => {
  const none = Buffer.alloc(0);
  const zip = zipOf([{ name: "top/", data: none }, { name: "top\\", data: none }, { name: "ä", method: 0 }, { name: Buffer.of(0x94) }]);
  expect(await unpacked(zip)).toEqual({ ä: "a text", ö: "a text" });
});

test.each([
  [850, "Bjørn", "426a9b726e"],
  [852, "Paweł", "5061776588"],
  [866, "Паспорт", "8fa0e1afaee0e2"],
  // The second byte is a backslash.
  [932, "表", "955c"],
])("Zip_WithNamesInCodePage%i_GivesEveryItem", async (_, name, bytes) => {
  const id = "5RNaaJtqbtP1chjaONl-_g";
  const files = exportOf(
    [1, 2].map((version) => ({ text: `v${version}`, id, version, path: `attributes/${name}/${name} ${id} v${version}.txt` })),
  );
  const inCodePage = (path: string) => Buffer.from(path.replaceAll(name, Buffer.from(bytes, "hex").toString("latin1")), "latin1");
  const zip = zipOf(Object.entries(files).map(([path, text]) => ({ name: inCodePage(`${name}/${path}`), data: Buffer.from(text) })));

  const { items, skipped } = await readContents(await filesOfZip(new Blob([zip])), () => true);

  const texts = await Promise.all(items.flatMap(({ versions }) => versions).map(async ({ file }) => (await file.read()).text()));
  expect([texts, skipped]).toEqual([["v1", "v2"], []]);
});

test.each<[string, string, () => Buffer<ArrayBuffer>]>([
  ["no zip", "notAnExport", () => Buffer.from("%PDF-1.7, and much more than a zip's last record")],
  ["cut off", "damaged", () => zipOf([{}]).subarray(0, -30)],
  ["cut off in its first file", "damaged", () => zipOf([{}]).subarray(0, 10)],
  ["a path that leads up", "unsafePath", () => zipOf([{ name: "a/../../b" }])],
  ["a path from the root", "unsafePath", () => zipOf([{ name: "/etc/passwd" }])],
  ["a symbolic link", "unsafePath", () => zipOf([{ mode: 0o120777 }])],
  ["a bomb", "bomb", () => zipOf([{ size: 4_000_000_000 }])],
  ["a bomb that says it is small", "damaged", () => zipOf([{ data: Buffer.alloc(20_000_000), size: 10 }])],
  ["less than it says", "damaged", () => zipOf([{ size: 1000 }])],
  ["stored, and less than it says", "damaged", () => zipOf([{ method: 0, size: 1000 }])],
  ["another checksum", "damaged", () => zipOf([{ method: 0, sum: 1 }])],
  ["files that overlap", "damaged", () => zipOf([{}, { name: "b", offset: 0 }])],
  ["a password", "damaged", () => zipOf([{ flags: 1 }])],
  ["another compression", "damaged", () => zipOf([{ method: 14 }])],
  ["a million files", "tooMany", () => zipOf([{}], 1_000_000)],
  ["more files than its count says", "tooMany", () => zipOf([{}], 2 * 65_536 + 1)],
])("Zip_ThatIsHostile_IsRefused: %s", async (_, refusal, make) => {
  await expect(unpacked(make())).rejects.toMatchObject({ refusal });
});

test("Zip_Mutated_GivesItsTrueContentsOrIsRefused", async () => {
  const [draws, zip, outcomes] = [new Draws("zips"), zipOf([{}, { name: "b", method: 0 }]), new Set<string>()];
  for (let round = 0; round < 100; round++) {
    const texts = await unpacked(Buffer.from(draws.mutate(zip))).then(Object.values, (thrown: Error) => [thrown.name]);
    texts.forEach((text) => outcomes.add(text));
  }
  expect(outcomes).toEqual(new Set(["a text", "ImportError"]));
});
