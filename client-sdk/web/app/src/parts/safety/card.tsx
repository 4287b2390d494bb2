import { Circle, CircleCheck } from "lucide-react";
import type { ReactNode } from "react";
import { engine } from "../../page/engine.js";
import { useTexts } from "../../page/language.js";
import { useAction, useQuery } from "../../page/work.js";
import { Button, LinkButton } from "../../ui/button.js";
import "./safety.css";
import { STEP_ROUTES, useSteps } from "./use-steps.js";

/** Stands above the person's items while a step is open. It stays mounted while it is not shown, so that it asks the servers once. */
export function SafetyReminder({ isShown }: { isShown: boolean }): ReactNode {
  const { data: isDue, retry } = useQuery(() => engine().safety.isCardDue());
  const { run } = useAction();
  return isDue && <SafetyCard isShown={isShown} onHide={() => run(() => engine().safety.hideCard().then(retry))} />;
}

/**
 * Shows how safe the person is, and offers the next step. A card that cannot be hidden stands in "Protection". It also says that all is
 * done, and it leaves the reasons to the rows below it.
 */
export function SafetyCard({ isShown = true, onHide }: { isShown?: boolean; onHide?: () => void }): ReactNode {
  const t = useTexts().safety;
  const steps = useSteps();
  const next = steps.find(({ isDone }) => !isDone)?.name;
  if (!isShown || steps.length === 0 || (!next && onHide)) {
    return null;
  }
  return (
    <section className="card safety" aria-label={t.label}>
      <div className="words">
        <strong>{!next ? t.allDone : onHide ? t.steps[next].title : t.label}</strong>
        {next && onHide && <p className="muted small">{t.steps[next].why}</p>}
        <ul className="small">
          {steps.map(({ name, isDone }) => (
            <li key={name}>
              <Tick isDone={isDone} />
              {t.steps[name].name}
            </li>
          ))}
        </ul>
      </div>
      {next && (
        <div className="actions">
          <LinkButton href={STEP_ROUTES[next]}>{t.steps[next].action}</LinkButton>
          {onHide && (
            <Button look="quiet" onPress={onHide}>
              {t.hide}
            </Button>
          )}
        </div>
      )}
    </section>
  );
}

export function Tick({ isDone }: { isDone: boolean }): ReactNode {
  const t = useTexts().safety;
  const Icon = isDone ? CircleCheck : Circle;
  return <Icon className={`tick ${isDone ? "done" : ""}`} role="img" aria-hidden={false} aria-label={isDone ? t.done : t.open} />;
}
