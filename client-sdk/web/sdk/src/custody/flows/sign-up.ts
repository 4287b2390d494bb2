import { using } from "../../base/disposing.js";
import type { RecoverOptions } from "../options.js";
import type { RecoverResult } from "../recover-result.js";
import type { AccountDescription } from "../results.js";
import { TypedSecret } from "../secrets/typed-secret.js";
import { AccountQuery, descriptionOf } from "./account-query.js";
import { Enrolment } from "./enrolment.js";
import { payloadFor, secretFor } from "./new-record.js";
import { Operation } from "./operation.js";
import { Recovery, stretchEarly } from "./recovery.js";
import { requireUsualState } from "./usual-state.js";

/** The caller's part in a sign-up. */
export interface SignUpSteps {
  /** Gets the user's records before anything is stored, and throws to refuse. */
  check(account: Promise<AccountDescription>): Promise<void>;
  /** Called after the enrolment, and before the trial recovery. */
  onEnrolled(): Promise<void>;
}

/**
 * Enrols a key, and recovers it as a new device would. That trial has its own run of Argon2id, which overlaps with the enrolment's calls.
 * It uses the result only if the nodes show the same header.
 */
export async function signUp(
  operation: Operation,
  key: Uint8Array,
  secret: string,
  options: RecoverOptions,
  steps: SignUpSteps,
): Promise<RecoverResult> {
  const { set, settings } = operation;
  const query = new AccountQuery(operation);
  await steps.check(query.decided(settings.slowNodeGraceMs).then((view) => descriptionOf(view, operation)));
  return using(secretFor(secret, settings), async (forTrial) => {
    const payload = payloadFor(key, {});
    const view = requireUsualState(operation, await query.whole());
    const enrolling = operation.in(set.id, { onStretched: (header) => stretchEarly(forTrial, header, settings, options) });
    operation.outcomes.forEach((outcome, node) => enrolling.note(node, outcome));
    await using(new TypedSecret(secret), (typed) => Enrolment.run(enrolling, view, payload, typed));
    await steps.onEnrolled();
    return new Recovery(new Operation(set, settings, options), forTrial, options).run();
  });
}
