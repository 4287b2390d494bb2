import type { PasskeyTouch } from "@custodian/client/passkey";
import { transfer } from "comlink";
import { Store } from "../../page/store.js";

/** The passkey that gave an output which opens none of its slots. */
export const otherOutput = new Store<string | undefined>(undefined);

/** Marks a touch for the next call of the worker. Its output then moves there, and the page keeps no copy. */
export function handOver(touch: PasskeyTouch): PasskeyTouch {
  return transfer(touch, [touch.output.buffer]);
}
