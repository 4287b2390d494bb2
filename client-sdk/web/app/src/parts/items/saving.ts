import type { VaultItem } from "@custodian/client/vault";
import { downloadName } from "../../bridge/file-names.js";
import { chooseTarget, download } from "../../page/download.js";
import { engine } from "../../page/engine.js";
import { MIB } from "./content.js";

/** Up to this size, a content may pass through memory. */
export const MOST_IN_MEMORY = 32 * MIB;

/** Downloads a version. A large one goes straight into a file that the person chooses, if the browser can do that. */
export async function save(item: VaultItem): Promise<void> {
  const name = downloadName(item.card);
  const target = item.size > MOST_IN_MEMORY ? await chooseTarget(name) : undefined;
  const content = target === "cancelled" ? undefined : await engine().transfers.download(item, target);
  if (content && !target) {
    download(content, name);
  }
}
