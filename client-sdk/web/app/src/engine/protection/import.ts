import type { ImportError, ImportSummary, VaultImport } from "@custodian/client/export";
import { ProblemError } from "../../bridge/problem.js";
import type { OpenVault } from "../account/session.js";

/** Nothing was stored. */
export type RefusedImport = Pick<ImportError, "refusal" | "message" | "lackingBytes">;

type Report = (share: number) => void;

/** Imports an export: its zip, or the folder into which a browser or the person has unpacked it. */
export class Import {
  #found: VaultImport | undefined;
  /** The summary before the first try. A later try finds less to do, but reports the whole import. */
  #whole: ImportSummary | undefined;
  #running: AbortController | undefined;

  constructor(private readonly session: OpenVault) {}

  /**
   * Checks the export, and says what it holds.
   * @param source A zip, or the files of a folder by their paths.
   */
  async read(source: Blob | ReadonlyMap<string, Blob>, progress: Report): Promise<ImportSummary | RefusedImport> {
    this.#found = this.#whole = undefined;
    return this.#run((signal) =>
      this.session.account.busy(async () => {
        const { readExport } = await import("./zip-reading.js");
        this.#found = await readExport(this.session.vault, source, { progress, signal });
        return this.#found.summary;
      }),
    );
  }

  /** Stores what the last {@link read} has found. After a failure, it can run again. */
  async store(progress: Report): Promise<ImportSummary | RefusedImport> {
    const found = this.#found;
    if (!found) {
      throw new TypeError("no export has been read");
    }
    // The import edits the folders by itself, so the app reads them again. If that fails, the page's next refresh shows why.
    const readFolders = async (): Promise<void> => this.session.afterRefresh?.().catch(() => undefined);
    const whole = this.#whole;
    this.#whole ??= found.summary;
    const result = await this.#run((signal) => this.session.change(() => found.store({ progress, signal }).finally(readFolders)));
    return "refusal" in result ? result : { ...(whole ?? result), numbered: result.numbered };
  }

  cancel(): void {
    this.#running?.abort();
  }

  async #run(work: (signal: AbortSignal) => Promise<ImportSummary>): Promise<ImportSummary | RefusedImport> {
    try {
      return await work((this.#running = new AbortController()).signal);
    } catch (thrown) {
      if (isRefusal(thrown)) {
        const { refusal, message, lackingBytes } = thrown;
        return { refusal, message, lackingBytes };
      }
      const isUnreadable = thrown instanceof DOMException && ["NotReadableError", "NotFoundError"].includes(thrown.name);
      throw isUnreadable ? ProblemError.of("fileUnreadable") : thrown;
    }
  }
}

/** By its name, so that the class loads only with the first import. */
function isRefusal(thrown: unknown): thrown is RefusedImport {
  return thrown instanceof Error && thrown.name === "ImportError";
}
