import type { ReactNode } from "react";
import type { TheftStep } from "../../../engine/protection/theft-rule.js";
import { texts } from "../../../page/language.js";
import { StepList, type StepListProps } from "../step-list.js";
import { Task } from "../task.js";

const useTexts = texts({
  en: {
    running: "Replacing your key",
    stay: "Keep this page open.",
    broken: "Your key is not fully replaced yet",
    goOn: (isNew: boolean) =>
      `Nothing of yours is lost, but the stolen key may still work. Go on with your ${isNew ? "new" : "former"} secret, here or on another device.`,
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

export function Steps(props: Omit<StepListProps<TheftStep>, "names">): ReactNode {
  const t = useTexts();
  const { steps, step, problem } = props;
  const isDeposited = step !== undefined && steps.indexOf(step) > steps.indexOf("deposit");
  return (
    <Task title={problem ? t.broken : t.running} lead={problem ? t.goOn(isDeposited) : t.stay}>
      <StepList names={t.steps} {...props} />
    </Task>
  );
}
