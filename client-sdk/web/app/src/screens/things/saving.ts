import type { VaultItem } from "@custodian/client/vault";
import { download } from "../../page/download.js";
import { engine } from "../../page/engine.js";
import { MIB } from "./content.js";
import { isFact } from "./search.js";

/** Up to this size, a content may pass through memory. */
export const MOST_IN_MEMORY = 32 * MIB;

interface Picker {
  /** Only Chromium has it. */
  readonly showSaveFilePicker?: (options: { suggestedName: string }) => Promise<FileSystemFileHandle>;
}

/** Downloads a version. A large one goes straight into a file that the person chooses, if the browser can do that. */
export async function save(item: VaultItem): Promise<void> {
  const name = item.card.file ?? (isFact(item) ? `${item.card.name}.txt` : item.card.name);
  const target = item.size > MOST_IN_MEMORY ? await choose(name) : undefined;
  const content = target === "cancelled" ? undefined : await engine().transfers.download(item, target);
  if (content && !target) {
    download(content, name);
  }
}

/** Undefined if the browser has no such dialog, or a policy forbids it. */
async function choose(suggestedName: string): Promise<FileSystemFileHandle | "cancelled" | undefined> {
  try {
    return await (window as Picker).showSaveFilePicker?.({ suggestedName });
  } catch (thrown) {
    return thrown instanceof DOMException && thrown.name === "AbortError" ? "cancelled" : undefined;
  }
}
