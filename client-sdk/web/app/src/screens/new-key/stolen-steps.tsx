import type { ReactNode } from "react";
import type { TheftStep } from "../../engine/new-key/theft-rule.js";
import { useTexts } from "../../page/language.js";
import { Task } from "../../parts/tasks/task.js";
import { StepList, type StepListProps } from "./step-list.js";

export function Steps(props: Omit<StepListProps<TheftStep>, "names">): ReactNode {
  const t = useTexts().stolenSteps;
  const { steps, step, problem } = props;
  const isDeposited = step !== undefined && steps.indexOf(step) > steps.indexOf("deposit");
  return (
    <Task title={problem ? t.broken : t.running} lead={problem ? t.goOn(isDeposited) : t.stay}>
      <StepList names={t.steps} {...props} />
    </Task>
  );
}
