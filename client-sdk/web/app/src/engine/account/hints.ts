import { hintsAfterWrong, lookAlikesIn } from "@custodian/client/custody";
import { ProblemError, problemOf } from "../../bridge/problem.js";

/** Adds to a wrong secret what may be wrong with it. */
export async function withHints<T>(secret: string, recovery: Promise<T>): Promise<T> {
  return recovery.catch((thrown: unknown) => {
    const problem = problemOf(thrown);
    const hints = problem.kind === "custody.wrongSecret" ? [...hintsAfterWrong(secret), ...lookAlikesIn(secret)] : undefined;
    throw new ProblemError({ ...problem, hints });
  });
}
