import * as v from "valibot";
import { wholeNumber } from "../../base/json.js";
import { Card } from "../formats/item.js";
import { binary, Hash, Id } from "../formats/forms.js";
import { SealedKind } from "../formats/jose.js";
import type { UploadState } from "../results.js";
import { type DeviceState, type HeldVersion, newestVersion } from "./device-state.js";

const PendingPut = v.strictObject({
  attribute: Id,
  /** The item's newest version when the user stored this; 0 for a new item. */
  follows: wholeNumber(),
  dek: binary(32),
  card: Card,
  content: Hash,
});

/** A content that is encrypted, and not in the account yet. */
export type PendingPut = v.InferOutput<typeof PendingPut>;

/** The note beside a ciphertext on the device. It is under `own`, which stays when the root changes. */
export const notes = new SealedKind("browser-put-1", PendingPut);

/** The version that has this content already. */
export function versionWith(
  { attribute, content }: Pick<PendingPut, "attribute" | "content">,
  state: DeviceState,
): HeldVersion | undefined {
  return state.versions.find((held) => held.attribute === attribute && held.content === content);
}

/** Whether the user has moved past an upload. It compares the numbers of versions, because the clocks of two devices can disagree. */
export function stateOf({ attribute, follows }: PendingPut, state: DeviceState): UploadState {
  const newest = newestVersion(state, attribute);
  if (newest === 0) {
    return follows === 0 ? "newAttribute" : "removed";
  }
  return newest === follows ? "nextVersion" : "superseded";
}
