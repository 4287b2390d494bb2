import { LoaderCircle } from "lucide-react";
import type { ReactNode } from "react";
import { useTopic } from "../page/engine.js";
import { useTexts } from "../page/language.js";

/** @param share From 0 to 1. Without it, the bar shows only that something is going on. */
export function Progress({ label, share }: { label: string; share?: number }): ReactNode {
  const percent = share === undefined ? undefined : Math.round(100 * Math.min(1, share));
  return (
    <div className="progress">
      <div className="track" role="progressbar" aria-label={label} aria-valuenow={percent}>
        {percent === undefined ? <div className="fill endless" /> : <div className="fill" style={{ translate: `${percent - 100}%` }} />}
      </div>
      <span aria-hidden>{label}</span>
    </div>
  );
}

/** Shows how far the work with the custodians is. */
export function CustodyProgress(): ReactNode {
  const t = useTexts().progress;
  const step = useTopic("step");
  return <Progress label={t[step?.name ?? "describing"]} share={step && step.total > 1 ? step.done / step.total : undefined} />;
}

/** For the ways in that need no secret. It appears only while a long list of items is read. */
export function ListProgress(): ReactNode {
  const name = useTopic("step")?.name;
  return (name === "downloading" || name === "decrypting") && <CustodyProgress />;
}

/** Stands in for something that is being read. */
export function Waiting({ label }: { label?: string }): ReactNode {
  const t = useTexts().progress;
  return (
    <p className="waiting" role="status">
      <LoaderCircle className="spinner" />
      {label ?? t.loading}
    </p>
  );
}
