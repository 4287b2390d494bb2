/** The call Open, with which a device reads its account. */
import { equalBytes } from "../../base/bytes.js";
import { type OpenResponse, Vault } from "../../generated/custodian/vault/v1/vault_pb.js";
import type { VaultOptions } from "../options.js";
import { Calls } from "./calls.js";
import { OpenAnswer } from "./open-answer.js";

/** The objects of an account with 10,000 items have about 100 MB. */
const LONGEST_ANSWER = 1024 ** 3;

/** @param since The counter of the last Change that the device knows. */
export async function askForChanges(calls: Calls, since: number): Promise<OpenAnswer> {
  const read = (messages: AsyncIterable<OpenResponse>): Promise<OpenAnswer> =>
    OpenAnswer.read(messages, (kind, { state, changes }) => {
      if (kind === "state") {
        calls.setClock(state.timeMs);
      } else if (kind === "change") {
        calls.options.listProgress?.({ stage: "downloading", done: changes.length, total: Number(state.counter) - since });
      }
    });
  return calls.stream(Vault.method.open, () => ({ since: BigInt(since), withoutGrants: true }), read, { limit: LONGEST_ANSWER });
}

/** @param earlier If the account's last Change is still that of this answer, the vault need not send the Changes again. */
export async function askForAllChanges(calls: Calls, earlier?: OpenAnswer): Promise<OpenAnswer> {
  const latest = earlier?.changes.length ? await askForChanges(calls, Number(earlier.state.counter)) : undefined;
  if (!earlier || !latest || !equalBytes(latest.state.change, earlier.state.change)) {
    return askForChanges(calls, 0);
  }
  const { state, asks, older, confirmations } = latest;
  return Object.assign(earlier, { state, asks, older, confirmations });
}

/** All Changes, before the root is there. Undefined on a device that knows the account already. */
export async function askIfDeviceIsNew(options: VaultOptions): Promise<OpenAnswer | undefined> {
  const answer = (await options.store?.load()) ? undefined : await askForChanges(new Calls(options), 0);
  // This needs no root either. If it fails, the opening gets the same error.
  await answer?.readChanges().catch(() => undefined);
  return answer;
}
