import { fromBase64Url } from "../../base/base64.js";
import { bytesOf } from "../../base/bytes.js";
import { Vault } from "../../generated/custodian/vault/v1/vault_pb.js";
import { isFailure } from "../errors.js";
import { upload } from "../flows/upload.js";
import { hashOf } from "../formats/forms.js";
import type { Calls } from "./calls.js";
import type { SignedChange } from "./change-draft.js";

/** A request has at most 8 MiB. The rest is for the framing of its fields. */
const MOST_INLINE = 7 * 1024 * 1024;

/** Sends a Change. The objects that do not fit into its request go before it, as uploads. False if another device was faster. */
export async function send(
  calls: Calls,
  { jws, objects, confirmations, answers = new Map<string, string>() }: SignedChange,
): Promise<boolean> {
  const request = {
    change: jws,
    objects: new Array<Uint8Array>(),
    confirmations,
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
