/** Which earlier shares a new answer to a business replaces. Pure. */
import type { OpenedRequest, VaultShare } from "@custodian/client/vault";

/**
 * The running shares that answer the same questions of the same application. A business that refuses an answer asks again under the same
 * reference, but cannot end the shares that it has refused. It may also use one reference for several purposes.
 */
export function replacedBy({ domain, reference, terms, questions }: OpenedRequest, shares: readonly VaultShare[], now: Date): VaultShare[] {
  return shares.filter(({ question, consent, withdrawn, until }) => {
    const isSameApplication = question?.domain === domain && question.reference === reference && consent?.purpose === terms.purpose;
    const isRunning = !withdrawn && until > now;
    return isSameApplication && isRunning && questions.some(({ kind }) => kind === question.kind);
  });
}
