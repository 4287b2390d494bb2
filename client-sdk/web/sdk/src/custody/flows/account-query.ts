import { throwIfAborted } from "../../base/aborting.js";
import { Arrivals } from "../../base/arrivals.js";
import { within } from "../../base/time.js";
import { Custody } from "../../generated/custodian/v1/custody_pb.js";
import { AccountView } from "../account/account-view.js";
import { isDecided } from "../account/choice.js";
import { describe } from "../account/description.js";
import { type NodeView, readDescription, troubleIn } from "../account/node-view.js";
import type { RecoverResult } from "../recover-result.js";
import type { AccountDescription } from "../results.js";
import type { NodeId } from "../set.js";
import type { Operation } from "./operation.js";

/** Asks all nodes what they hold. The view grows as their answers come. */
export class AccountQuery {
  readonly #answers: Arrivals<NodeView | undefined>;

  constructor(private readonly operation: Operation) {
    const nodes = operation.set.nodes.map(({ id }) => id);
    this.#answers = new Arrivals(operation.begin("describing", nodes, (node) => describeAt(operation, node, operation.signal)));
  }

  get view(): AccountView {
    return new AccountView(
      this.operation.set,
      this.#answers.results.filter((answer) => answer !== undefined),
    );
  }

  /** Waits until the missing answers can change nothing that a recovery depends on. It then waits up to `graceMs` more for slow nodes. */
  async decided(graceMs = 0): Promise<AccountView> {
    await this.#answers.until(() => isDecided(this.view));
    if (graceMs > 0) {
      await within(graceMs, this.#answers.all());
    }
    return this.view;
  }

  /** Waits until every node has answered or failed. */
  async whole(): Promise<AccountView> {
    await this.#answers.all();
    return this.view;
  }
}

/** Asks one node what it holds. Undefined if it gives no usable answer. */
export async function describeAt(operation: Operation, node: NodeId, signal?: AbortSignal): Promise<NodeView | undefined> {
  const answer = await operation.call(node, Custody.method.describe, {}, signal);
  const read = answer && readDescription(answer, node, operation.set, operation.accountId);
  if (read && "condition" in read) {
    operation.note(node, read);
    return undefined;
  }
  const trouble = read && troubleIn(read, operation.set);
  if (trouble) {
    operation.note(node, trouble);
  }
  return read;
}

/** Describes the user's records for the app. With `recovered`, it also uses what that recovery has revealed. */
export async function descriptionOf(view: AccountView, operation: Operation, recovered?: RecoverResult): Promise<AccountDescription> {
  throwIfAborted(operation.signal);
  return describe(view, await ownAttempts(operation), operation.outcomes, Date.now(), recovered?.facts);
}

/** The digests of this device's attempts. If the store fails, the set is empty, and the attempts are reported as another device's. */
export async function ownAttempts(operation: Operation): Promise<Set<string>> {
  try {
    return new Set(await operation.settings.attemptStore.all());
  } catch {
    return new Set();
  }
}
