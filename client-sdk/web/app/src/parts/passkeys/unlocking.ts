import { isOfExtension } from "../../bridge/passkey-domains.js";
import { problemOf } from "../../bridge/problem.js";
import type { PasskeyOffer } from "../../bridge/topics.js";
import { engine } from "../../page/engine.js";
import type { Settings } from "../../settings/settings.js";
import { askPasskey, hasUsedHostsPasskey, otherOutput } from "./touch.js";

/** False if the passkey's output opens none of its slots. A banner then tells the person. */
export async function unlockWithPasskey({ inputs }: PasskeyOffer, settings: Settings): Promise<boolean> {
  const touch = await askPasskey(inputs, settings);
  try {
    await engine().withPasskey.unlock(touch);
    hasUsedHostsPasskey.set(settings.packaged !== undefined && !isOfExtension(touch));
    return true;
  } catch (thrown) {
    if (problemOf(thrown).kind !== "passkey.otherOutput") {
      throw thrown;
    }
    otherOutput.set(touch.credential);
    return false;
  }
}
