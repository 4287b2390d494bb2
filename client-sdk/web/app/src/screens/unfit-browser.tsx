import { MonitorX } from "lucide-react";
import type { ReactNode } from "react";
import { useTexts } from "../page/language.js";
import { Gate } from "../ui/gate.js";

export function UnfitBrowser({ missing }: { missing: readonly string[] }): ReactNode {
  const t = useTexts().unfitBrowser;
  return (
    <Gate icon={MonitorX} tone="warning" title={t.title} lead={t.lead}>
      {missing.includes("IndexedDB") && <p>{t.lockdown}</p>}
      <p className="muted small">
        {t.missing} <span lang="en">{missing.join(", ")}</span>
      </p>
    </Gate>
  );
}
