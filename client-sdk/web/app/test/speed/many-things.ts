import { mapInBatches } from "../../../sdk/src/base/batches.js";
import { open } from "../../../sdk/src/vault/flows/opening.js";
import { Spool } from "../../../sdk/src/vault/flows/spool.js";
import { upload } from "../../../sdk/src/vault/flows/upload.js";
import { AttributeKey } from "../../../sdk/src/vault/formats/attribute.js";
import { ciphertextSize, encrypt } from "../../../sdk/src/vault/formats/content.js";
import { drawId } from "../../../sdk/src/vault/formats/forms.js";
import type { VaultOptions } from "../../../sdk/src/vault/index.js";

const IN_ONE_CHANGE = 100;

/** Stores real items named `Letter 1` and so on. A Change for each would take a quarter of an hour for 10,000. */
export async function storeMany(root: Uint8Array, options: VaultOptions, count: number): Promise<void> {
  const session = await open(root, options);

  async function send(number: number) {
    const [attribute, key, data] = [drawId(), new AttributeKey(), new Blob([`Text ${number}`])];
    const spool = await Spool.begin(session.account, ciphertextSize(data.size));
    for await (const segment of encrypt(data, key, { vault: session.account.vault, attribute })) {
      await spool.append(segment);
    }
    const { ciphertext, hash } = await spool.finish();
    await upload(session.calls, ciphertext, hash, {});
    const card = { name: `Letter ${number}`, type: "text/plain", file: "letter.txt", size: data.size, changed: Date.now() };
    return { attribute, key, hash, card: await key.sealCard(card) };
  }

  for (let done = 0; done < count; done += IN_ONE_CHANGE) {
    const sent: Awaited<ReturnType<typeof send>>[] = [];
    for (let number = done + 1; number <= Math.min(count, done + IN_ONE_CHANGE); number += 2) {
      sent.push(...(await Promise.all([send(number), send(number + 1)])));
    }
    await session.change(async (draft) => {
      await mapInBatches(sent, ({ attribute, key, card, hash }) => draft.put(attribute, 1, key, card, hash));
    });
  }
}
