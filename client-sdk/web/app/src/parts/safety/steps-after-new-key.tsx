import { ChevronRight, Circle, CircleCheck } from "lucide-react";
import type { ReactNode } from "react";
import type { SafetyStep } from "../../bridge/safety.js";
import type { WalkStatus } from "../../bridge/walk.js";
import { useTexts } from "../../page/language.js";
import { Section } from "../../ui/screen.js";
import "./safety.css";
import { STEP_ROUTES, useSteps } from "./use-steps.js";

/** What a new key has left to do. The safety card goes on with the same steps. */
export function StepsAfterNewKey({ hadSheets, hadPasskeys }: WalkStatus): ReactNode {
  const t = useTexts().safety;
  const steps = useSteps();
  const reasonFor = (name: SafetyStep): string =>
    (name === "sheet" && !hadSheets) || (name === "passkey" && !hadPasskeys) ? t.steps[name].why : t.steps[name].afterNewKey;
  return (
    steps.length > 0 && (
      <Section title={t.chores}>
        <ul className="rows chores">
          {steps.map(({ name, isDone }) => (
            <li key={name}>
              <a className="row" href={STEP_ROUTES[name]}>
                <Tick isDone={isDone} />
                <div className="words">
                  <div>{t.steps[name].action}</div>
                  {!isDone && <div className="muted small">{reasonFor(name)}</div>}
                </div>
                <ChevronRight />
              </a>
            </li>
          ))}
        </ul>
      </Section>
    )
  );
}

function Tick({ isDone }: { isDone: boolean }): ReactNode {
  const t = useTexts().safety;
  const Icon = isDone ? CircleCheck : Circle;
  return <Icon className={`tick ${isDone ? "done" : ""}`} role="img" aria-hidden={false} aria-label={isDone ? t.done : t.open} />;
}
