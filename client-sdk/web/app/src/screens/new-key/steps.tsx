import { Circle, CircleAlert, CircleCheck, LoaderCircle } from "lucide-react";
import type { ReactNode } from "react";
import type { Problem } from "../../bridge/problem.js";
import type { WalkStatus } from "../../bridge/walk.js";
import { useTexts } from "../../page/language.js";
import { LockOutNotice } from "../../parts/logins/lock-out.js";
import { Task } from "../../parts/tasks/task.js";
import { Button } from "../../ui/button.js";
import { ProblemNotice } from "../../ui/problem-notice.js";
import { Progress, Waiting } from "../../ui/progress.js";
import "./steps.css";

interface StepsProps {
  readonly status: WalkStatus;
  readonly problem: Problem | undefined;
  /** Whether the person has a former secret and a new one. */
  readonly hasTwoSecrets: boolean;
  readonly onAgain: () => void;
  readonly children: ReactNode;
}

/** Shows how far a walk is, or where it stopped. */
export function Steps({ status: { lockOut, steps = [], at }, problem, hasTwoSecrets, onAgain, children }: StepsProps): ReactNode {
  const t = useTexts().walkSteps;
  const onward = problem && (
    <>
      <ProblemNotice problem={problem} />
      {children ?? (
        <Button look="primary" onPress={onAgain}>
          {at === undefined ? t.retry : t.again}
        </Button>
      )}
    </>
  );
  if (at === undefined) {
    return (
      <Task title={problem ? t.notBegun : t.looking} lead={problem && lockOut && t.comeBack}>
        <LockOutNotice lockOut={lockOut} />
        {onward ?? <Waiting />}
      </Task>
    );
  }
  const advice = hasTwoSecrets ? t.goOn(at > steps.indexOf("deposit")) : t.nothingLost;
  const present = problem ? <CircleAlert className="failed" /> : <LoaderCircle className="spinner" />;
  return (
    <Task title={problem ? t.broken : t.running} lead={problem ? advice : t.stay}>
      <ol className="walk-steps">
        {steps.map((name, place) => (
          <li key={place} aria-current={place === at ? "step" : undefined}>
            {place === at ? present : place < at ? <CircleCheck className="taken" /> : <Circle />}
            {t.steps[name]}
          </li>
        ))}
      </ol>
      {onward ?? <Progress label={t.count(at + 1, steps.length)} share={at / steps.length} />}
    </Task>
  );
}
