import { Circle, CircleAlert, CircleCheck, LoaderCircle } from "lucide-react";
import type { ReactNode } from "react";
import type { Problem } from "../../bridge/problem.js";
import { useTexts } from "../../page/language.js";
import { Button } from "../../ui/button.js";
import { ProblemNotice } from "../../ui/problem-notice.js";
import { Progress } from "../../ui/progress.js";
import "./step-list.css";

export interface StepListProps<Step extends string> {
  readonly steps: readonly Step[];
  readonly names: Record<Step, string>;
  /** The one that has begun last. */
  readonly step: Step | undefined;
  readonly problem: Problem | undefined;
  readonly onAgain: () => void;
}

/** Shows how far a walk is, or where it stopped. */
export function StepList<Step extends string>({ steps, names, step, problem, onAgain }: StepListProps<Step>): ReactNode {
  const t = useTexts().stepList;
  const now = step ? steps.indexOf(step) : 0;
  const present = problem ? <CircleAlert className="failed" /> : <LoaderCircle className="spinner" />;
  return (
    <>
      <ol className="walk-steps">
        {steps.map((name, at) => (
          <li key={name} aria-current={at === now ? "step" : undefined}>
            {at === now ? present : at < now ? <CircleCheck className="taken" /> : <Circle />}
            {names[name]}
          </li>
        ))}
      </ol>
      <ProblemNotice problem={problem} />
      {problem ? (
        <Button look="primary" onPress={onAgain}>
          {t.again}
        </Button>
      ) : (
        <Progress label={t.count(now + 1, steps.length)} share={now / steps.length} />
      )}
    </>
  );
}
