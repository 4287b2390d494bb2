import { Circle, CircleAlert, CircleCheck, LoaderCircle } from "lucide-react";
import type { ReactNode } from "react";
import type { Problem } from "../../../engine/problem.js";
import type { TheftStep } from "../../../engine/protection/theft-rule.js";
import { texts } from "../../../page/language.js";
import { Button } from "../../../ui/button.js";
import { ProblemNotice } from "../../../ui/problem-notice.js";
import { Progress } from "../../../ui/progress.js";
import { Task } from "../task.js";

const useTexts = texts({
  en: {
    running: "Replacing your key",
    stay: "Keep this page open.",
    broken: "Your key is not fully replaced yet",
    goOn: (isNew: boolean) =>
      `Nothing of yours is lost, but the stolen key may still work. Go on with your ${isNew ? "new" : "former"} secret, here or on another device.`,
    again: "Go on",
    count: (number: number, all: number) => `Step ${number} of ${all}`,
    steps: {
      settleOnPresent: "Clear away the interrupted try",
      withdraw: "End all sharing",
      addRoot: "Give your vault a new key",
      deposit: "Hand the new key to the custodians",
      recover: "Check that it comes back",
      settle: "Close your vault to the stolen key",
      replaceKeys: "Replace the keys inside your vault",
      retire: "Destroy the stolen key at the custodians",
    },
  },
  de: {
    running: "Ihr Schlüssel wird ersetzt",
    stay: "Lassen Sie diese Seite offen.",
    broken: "Ihr Schlüssel ist noch nicht ganz ersetzt",
    goOn: (isNew: boolean) =>
      `Nichts ist verloren, aber der gestohlene Schlüssel gilt vielleicht noch. Machen Sie mit Ihrem ${isNew ? "neuen" : "früheren"} Geheimnis weiter, hier oder auf einem anderen Gerät.`,
    again: "Weitermachen",
    count: (number: number, all: number) => `Schritt ${number} von ${all}`,
    steps: {
      settleOnPresent: "Den unterbrochenen Versuch aufräumen",
      withdraw: "Alle Freigaben beenden",
      addRoot: "Dem Tresor einen neuen Schlüssel geben",
      deposit: "Den neuen Schlüssel den Verwahrern übergeben",
      recover: "Prüfen, ob er zurückkommt",
      settle: "Den Tresor für den gestohlenen Schlüssel schließen",
      replaceKeys: "Die Schlüssel im Tresor ersetzen",
      retire: "Den gestohlenen Schlüssel bei den Verwahrern vernichten",
    },
  },
});

interface StepsProps {
  readonly steps: readonly TheftStep[];
  /** The one that has begun last. */
  readonly step: TheftStep | undefined;
  readonly problem: Problem | undefined;
  readonly onAgain: () => void;
}

export function Steps({ steps, step, problem, onAgain }: StepsProps): ReactNode {
  const t = useTexts();
  const now = step ? steps.indexOf(step) : 0;
  const present = problem ? <CircleAlert className="failed" /> : <LoaderCircle className="spinner" />;
  return (
    <Task title={problem ? t.broken : t.running} lead={problem ? t.goOn(now > steps.indexOf("deposit")) : t.stay}>
      <ol className="walk-steps">
        {steps.map((name, at) => (
          <li key={name} aria-current={at === now ? "step" : undefined}>
            {at === now ? present : at < now ? <CircleCheck className="taken" /> : <Circle />}
            {t.steps[name]}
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
    </Task>
  );
}
