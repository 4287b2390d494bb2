import { ChangeDraft } from "../../../sdk/src/vault/account/change-draft.js";
import { send } from "../../../sdk/src/vault/account/change-delivery.js";
import type { HeldVersion } from "../../../sdk/src/vault/account/device-state.js";
import { putAll, sendContent, type SentVersion } from "../../../sdk/src/vault/flows/batches.js";
import { open } from "../../../sdk/src/vault/flows/opening.js";
import { ItemKey } from "../../../sdk/src/vault/formats/item.js";
import { drawId, hashOf } from "../../../sdk/src/vault/formats/forms.js";
import { keyOfRoot } from "../../../sdk/src/vault/formats/keyring.js";
import type { VaultOptions } from "../../../sdk/src/entries/vault.js";

/**
 * Stores real items named `Letter 1` and so on, each by a Change of its own, as a person does over the years.
 *
 * A client hashes its whole list for each Change, which would take a quarter of an hour for 10,000. Here only the last keyring has that
 * hash right. A new device gets no other keyring, so it cannot tell the difference.
 */
export async function storeMany(root: Uint8Array, options: VaultOptions, count: number): Promise<void> {
  const session = await open(root, options);
  const keyringKey = keyOfRoot(root, options.vault.id);

  async function upload(number: number): Promise<SentVersion> {
    const [place, data] = [{ attribute: drawId(), key: new ItemKey() }, new Blob([`Text ${number}`])];
    const card = { name: `Letter ${number}`, type: "text/plain", file: "letter.txt", size: data.size, changed: Date.now() };
    return { ...place, version: 1, card, content: await sendContent(session, data, place, {}) };
  }

  const versions: HeldVersion[] = [];
  let [state, uploading, changing] = [session.state, upload(1), Promise.resolve(true)];
  // The vault applies one Change while this signs the next one, and uploads the content after that.
  for (let number = 1; number <= count; number++) {
    const sent = await uploading;
    uploading = number < count ? upload(number + 1) : uploading;
    const draft = await ChangeDraft.begin({ ...state, versions: number < count ? [] : versions }, keyringKey, session.account, Date.now());
    await putAll(draft, [sent]);
    const change = await draft.sign(keyringKey);
    versions.push({ ...draft.puts[0]!, about: sent.card });
    state = { ...state, counter: state.counter + 1, lastChange: hashOf(change.jws) };
    await changing;
    changing = send(session.calls, change);
  }
  if (!(await changing)) {
    throw new Error("the vault has refused a Change");
  }
}
