import type { AccountDescription, RecoverResult, ServiceCustody } from "@custodian/client/custody";
import { ProblemError, problemOf } from "../../bridge/problem.js";
import type { Account } from "./account.js";

/** The person has no custodians and no secret here, so a failure must not speak of them. */
export async function atService<T>(work: Promise<T>): Promise<T> {
  return work.catch((thrown: unknown) => {
    const problem = problemOf(thrown);
    throw new ProblemError(problem.kind.startsWith("custody.") ? { ...problem, kind: "serviceFails" } : problem);
  });
}

/** Throws unless the service says what it keeps. */
export async function describeAt(service: ServiceCustody): Promise<AccountDescription> {
  const found = await service.describe();
  return found.absence && found.absence.name !== "RecordNotFoundError" ? atService(Promise.reject(found.absence)) : found;
}

/**
 * Waits for the slow nodes after an opening, renews the record if a node lacks it, and disposes the recovery. Nobody else is asked to look
 * after the service's nodes. It never fails: the next opening tries again.
 */
export async function lookAfter(account: Account, service: ServiceCustody, recovered: RecoverResult): Promise<void> {
  try {
    if ((await account.busy(() => recovered.settlement)).missingAt.length > 0) {
      await account.inTurn(() => service.renew(recovered)).catch(() => undefined);
    }
  } finally {
    recovered.dispose();
  }
}

/** Succeeds if the service certainly keeps no key afterwards. */
export async function deleteAt(service: ServiceCustody): Promise<void> {
  const { record, isExhausted } = await describeAt(service);
  // A thief of the login can lock the record. Then nobody can open or delete it.
  if (record && !isExhausted && !(await atService(service.delete())).isComplete) {
    throw ProblemError.of("serviceFails");
  }
}
