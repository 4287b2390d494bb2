import { type ExportOptions, type MissingNote, type MissingPart, VaultExport } from "@custodian/client/export";
import type { VaultClient } from "@custodian/client/vault";
import { makeZip } from "client-zip";

/**
 * The zip asks for a file only when it has the one before.
 * @param plain With these words, it is the plain download.
 */
export async function writeZip(
  vault: VaultClient,
  into: WritableStream<Uint8Array>,
  options: ExportOptions,
  plain?: MissingNote,
): Promise<readonly MissingPart[]> {
  const all = new VaultExport(vault, options);
  async function* files(): AsyncGenerator<
    { name: string } | { name: string; lastModified?: Date; input: ReadableStream<Uint8Array> | string }
  > {
    for await (const { path: name, changed: lastModified, content: input } of plain ? all.plainEntries(plain) : all.entries()) {
      yield input === undefined ? { name } : { name, lastModified, input };
    }
  }
  await makeZip(files()).pipeTo(into, { signal: options.signal });
  return all.missing;
}
