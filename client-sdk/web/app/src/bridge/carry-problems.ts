/** Makes errors cross between worker and page as a {@link Problem}. Both sides call this before their first message. */
import { transferHandlers } from "comlink";
import { type Problem, ProblemError, problemOf } from "./problem.js";

export function carryProblems(): void {
  const usual = transferHandlers.get("throw");
  transferHandlers.set("throw", {
    canHandle: (value): value is { value: unknown } => usual?.canHandle(value) ?? false,
    serialize: ({ value }: { value: unknown }) => [problemOf(value), []],
    deserialize(problem: Problem) {
      throw new ProblemError(problem);
    },
  });
}
