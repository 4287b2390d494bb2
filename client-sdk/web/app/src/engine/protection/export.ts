import type { MissingNote, MissingPart } from "@custodian/client/export";
import { type Problem, problemOf } from "../../bridge/problem.js";
import type { OpenVault } from "../account/session.js";

/** Something that could not be read. The zip has all else. */
export interface MissingEntry {
  readonly what: MissingPart["what"];
  readonly problem: Problem;
}

type Report = (share: number) => void;

/** Everything in the vault as one zip, not encrypted. With `plain`, it is the plain download, and else the export. */
export class Export {
  #running: AbortController | undefined;

  constructor(private readonly session: OpenVault) {}

  /** The memory does not grow with the vault. After a failure, the file has no part of the zip. */
  async toFile(file: FileSystemFileHandle, report: Report, plain?: MissingNote): Promise<MissingEntry[]> {
    return this.#write(() => file.createWritable(), report, plain);
  }

  /** For a browser that lets no page write a file. */
  async toBlob(report: Report, plain?: MissingNote): Promise<{ zip: Blob; missing: MissingEntry[] }> {
    const parts: Blob[] = [];
    const into = new WritableStream<Uint8Array>({ write: (part) => void parts.push(new Blob([part as Uint8Array<ArrayBuffer>])) });
    const missing = await this.#write(() => Promise.resolve(into), report, plain);
    return { zip: new Blob(parts), missing };
  }

  cancel(): void {
    this.#running?.abort();
  }

  /** It goes on after a lock. */
  async #write(open: () => Promise<WritableStream<Uint8Array>>, progress: Report, plain?: MissingNote): Promise<MissingEntry[]> {
    const { vault, account } = this.session;
    const { signal } = (this.#running = new AbortController());
    return account.busy(async () => {
      const { writeZip } = await import("./zip-writing.js");
      const missing = await writeZip(vault, await open(), { progress, signal }, plain);
      return missing.map(({ what, error }) => ({ what, problem: problemOf(error) }));
    });
  }
}
