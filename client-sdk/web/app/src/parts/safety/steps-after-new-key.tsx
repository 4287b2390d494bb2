import { ChevronRight } from "lucide-react";
import type { ReactNode } from "react";
import type { SafetyStep } from "../../bridge/safety.js";
import type { WalkStatus } from "../../bridge/walk.js";
import { useTexts } from "../../page/language.js";
import { Section } from "../../ui/screen.js";
import { Tick } from "./card.js";
import { STEP_ROUTES, useSteps } from "./use-steps.js";

/** What a new key has left to do. The safety card goes on with the same steps. */
export function StepsAfterNewKey({ hadSheets, hadPasskeys }: WalkStatus): ReactNode {
  const t = useTexts().safety;
  const steps = useSteps();
  const isNew = (name: SafetyStep): boolean => (name === "sheet" && !hadSheets) || (name === "passkey" && !hadPasskeys);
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
                  {!isDone && <div className="muted small">{t.steps[name][isNew(name) ? "why" : "afterNewKey"]}</div>}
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
