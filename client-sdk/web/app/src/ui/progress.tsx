import { LoaderCircle } from "lucide-react";
import type { ReactNode } from "react";
import type { Step } from "../engine/topics.js";
import { useTopic } from "../page/engine.js";
import { texts } from "../page/language.js";

const useTexts = texts<Record<Step["name"] | "loading", string>>({
  en: {
    loading: "One moment…",
    describing: "Asking the custodians…",
    stretching: "Working on your secret, on this device…",
    preparing: "Preparing the custodians…",
    depositing: "Handing over the parts of your key…",
    activating: "Putting the key into effect…",
    evaluating: "Collecting the parts of your key…",
    confirming: "Confirming with the custodians…",
    retiring: "Destroying the former key…",
    deleting: "Destroying the key…",
    opening: "Opening and checking your vault…",
  },
  de: {
    loading: "Einen Moment …",
    describing: "Die Verwahrer werden gefragt …",
    stretching: "Dieses Gerät rechnet mit Ihrem Geheimnis …",
    preparing: "Die Verwahrer bereiten sich vor …",
    depositing: "Die Teile Ihres Schlüssels werden übergeben …",
    activating: "Der Schlüssel wird in Kraft gesetzt …",
    evaluating: "Die Teile Ihres Schlüssels werden geholt …",
    confirming: "Die Verwahrer bestätigen …",
    retiring: "Der frühere Schlüssel wird vernichtet …",
    deleting: "Der Schlüssel wird vernichtet …",
    opening: "Ihr Tresor wird geöffnet und geprüft …",
  },
});

/** @param share From 0 to 1. Without it, the bar shows only that something is going on. */
export function Progress({ label, share }: { label: string; share?: number }): ReactNode {
  const percent = share === undefined ? undefined : Math.round(100 * Math.min(1, share));
  return (
    <div className="progress">
      <div className="track" role="progressbar" aria-label={label} aria-valuenow={percent}>
        {percent === undefined ? <div className="fill endless" /> : <div className="fill" style={{ width: `${percent}%` }} />}
      </div>
      <span aria-hidden>{label}</span>
    </div>
  );
}

/** Shows how far the work with the custodians is. */
export function CustodyProgress(): ReactNode {
  const t = useTexts();
  const step = useTopic("step");
  return <Progress label={t[step?.name ?? "describing"]} share={step && step.total > 1 ? step.done / step.total : undefined} />;
}

/** Stands in for something that is being read. */
export function Waiting({ label }: { label?: string }): ReactNode {
  const t = useTexts();
  return (
    <p className="waiting" role="status">
      <LoaderCircle className="spinner" />
      {label ?? t.loading}
    </p>
  );
}
