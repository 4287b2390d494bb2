import { forgetPasskey, PasskeyError, type PasskeyInput, type PasskeyTouch, touchPasskey } from "@custodian/client/passkey";
import { transfer } from "comlink";
import { domainOf, isOfExtension, isUsable } from "../../bridge/passkey-domains.js";
import { Store } from "../../page/store.js";
import type { Settings } from "../../settings/settings.js";

/** The passkey that gave an output which opens none of its slots. */
export const otherOutput = new Store<string | undefined>(undefined);

/** Whether a passkey that was made at the app's host has unlocked the extension. */
export const hasUsedHostsPasskey = new Store(false);

/**
 * Asks for any one of the passkeys. Give the result to the next call of the worker. Its output then moves there, and the page keeps no
 * copy.
 */
export async function askPasskey(inputs: readonly PasskeyInput[], settings: Settings): Promise<PasskeyTouch> {
  // One prompt has one domain. If the person has none of the extension's passkeys at hand, a second prompt asks for the others.
  const ofExtension = inputs.filter((input) => isOfExtension(input) && isUsable(input, settings));
  const ofHost = inputs.filter((input) => !isOfExtension(input));
  const [first = [], second] = [ofExtension, ofHost].filter(({ length }) => length > 0);
  const ask = (some: PasskeyInput[]): Promise<PasskeyTouch> => touchPasskey(some, { rpId: some[0] && domainOf(some[0], settings) });
  const touch = await ask(first).catch((thrown: unknown) => {
    if (second && thrown instanceof PasskeyError && ["notGiven", "unsupported"].includes(thrown.failure)) {
      return ask(second);
    }
    throw thrown;
  });
  return transfer(touch, [touch.output.buffer]);
}

/** Tells the browser that a passkey opens nothing any more. */
export function discardPasskey(input: PasskeyInput, settings: Settings): void {
  void forgetPasskey(input.credential, { rpId: domainOf(input, settings) });
}
