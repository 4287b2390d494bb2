/** Makes errors cross between worker and page as a {@link Problem}. Both sides call this before their first message. */
import { transferHandlers } from "comlink";
import { type Problem, ProblemError, problemOf } from "./problem.js";

/** @param onProblem It hears of each problem that arrives. */
export function carryProblems(onProblem?: (problem: Problem) => void): void {
  const usual = transferHandlers.get("throw");
  transferHandlers.set("throw", {
    canHandle: (value): value is { value: unknown } => usual?.canHandle(value) ?? false,
    serialize: ({ value }: { value: unknown }) => [problemOf(value), []],
    deserialize(problem: Problem) {
      onProblem?.(problem);
      throw new ProblemError(problem);
    },
  });
}
