import { X } from "lucide-react";
import type { ReactNode } from "react";
import { engine, useTopic } from "../../page/engine.js";
import { useTexts } from "../../page/language.js";
import { useAction, useQuery } from "../../page/work.js";
import { IconButton, LinkButton } from "../../ui/button.js";
import "./safety.css";
import { STEP_ROUTES, useSteps } from "./use-steps.js";

/** Stands above the person's items while a step is open. It stays mounted while it is not shown, so that it asks the servers once. */
export function SafetyReminder({ isShown }: { isShown: boolean }): ReactNode {
  const { data: isDue, retry } = useQuery(() => engine().safety.isCardDue());
  const { run } = useAction();
  return isDue && <SafetyCard isShown={isShown} onHide={() => run(() => engine().safety.hideCard().then(retry))} />;
}

/** Offers the most urgent step. A spare key needs no printer, but does not replace a sheet, because it works only with the login. */
function SafetyCard({ isShown, onHide }: { isShown: boolean; onHide: () => void }): ReactNode {
  const { safety: t, protection } = useTexts();
  const level = useTopic("level");
  const next = useSteps().find(({ isDone }) => !isDone)?.name;
  const { data: hasSpareKey } = useQuery(() => engine().safety.hasSpareKey());
  if (!isShown || !next) {
    return null;
  }
  return (
    <section className="safety" aria-label={t.label}>
      <strong>{next === "sheet" && hasSpareKey ? t.onlySpareKey : t.steps[next].title}</strong>
      <div className="actions">
        <LinkButton href={STEP_ROUTES[next]}>{t.steps[next].action}</LinkButton>
        {next === "sheet" && level !== "own" && !hasSpareKey && <LinkButton href="#/protection/spare">{protection.spare}</LinkButton>}
      </div>
      <IconButton icon={X} label={t.hide} onPress={onHide} />
    </section>
  );
}
