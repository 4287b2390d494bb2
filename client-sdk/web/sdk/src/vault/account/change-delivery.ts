import { fromBase64Url } from "../../base/base64.js";
import { bytesOf } from "../../base/bytes.js";
import { type AccountState, Vault } from "../../generated/custodian/vault/v1/vault_pb.js";
import { isFailure, VaultError } from "../errors.js";
import { upload } from "../flows/upload.js";
import { hashOf } from "../formats/forms.js";
import type { Calls } from "./calls.js";
import type { SignedChange } from "./change-draft.js";

/** A request has at most 8 MiB. The rest is for the framing of its fields. */
const MOST_INLINE = 7 * 1024 * 1024;

/** Refuses a Change that would revive paused grants, or that must wait until the pause has ended. */
export function pauseRefusal(state: AccountState, change: SignedChange): VaultError | undefined {
  if (!state.paused || !change.keepsPause || (state.canKeepPause && !change.waitsForPause)) {
    return undefined;
  }
  const outcome = change.waitsForPause
    ? "nothing was shared or changed"
    : "nothing was changed, because this vault is too old to keep a pause";
  const message = `${outcome}: your shares are paused since a backup was restored, and you must confirm them first`;
  return new VaultError("refused", message, { cause: "sharingPaused" });
}

/** Sends a Change. The objects that do not fit into its request go before it, as uploads. False if another device was faster. */
export async function send(
  calls: Calls,
  { jws, objects, confirmations, keepsPause, answers = new Map<string, string>() }: SignedChange,
): Promise<boolean> {
  const request = {
    change: jws,
    objects: new Array<Uint8Array>(),
    confirmations,
    keepPause: keepsPause,
    answers: [...answers].map(([grant, answer]) => ({ grant: fromBase64Url(grant), answer })),
  };
  let size = [jws, confirmations ?? "", ...answers.values()].reduce((sum, { length }) => sum + length, 0);
  try {
    // Each upload is a call of its own, so the longest objects are the ones to leave out.
    for (const object of objects.toSorted((one, other) => one.length - other.length)) {
      if (size + object.length <= MOST_INLINE) {
        request.objects.push(bytesOf(object));
        size += object.length;
      } else {
        await upload(calls, new Blob([object]), hashOf(object), {});
      }
    }
    await calls.unary(Vault.method.change, request);
    return true;
  } catch (thrown) {
    if (isFailure(thrown, "contended")) {
      return false;
    }
    throw thrown;
  }
}
