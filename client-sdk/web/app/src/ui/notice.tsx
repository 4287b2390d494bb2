import { CircleAlert, CircleCheck, Info, TriangleAlert } from "lucide-react";
import type { ReactNode } from "react";

export type Tone = "info" | "good" | "warning" | "danger";

const ICONS = { info: Info, good: CircleCheck, warning: TriangleAlert, danger: CircleAlert };

interface NoticeProps {
  readonly tone?: Tone;
  readonly title?: ReactNode;
  readonly children?: ReactNode;
  readonly actions?: ReactNode;
  /**
   * Whether a screen reader says it as soon as it appears. That is right for news, and for the answer to an action. A fixed part of a
   * screen must not be live, because it would be read in place of the heading. Default: true, except for the tone `info`.
   */
  readonly isLive?: boolean;
}

export function Notice({ tone = "info", title, children, actions, isLive = tone !== "info" }: NoticeProps): ReactNode {
  const Icon = ICONS[tone];
  const role = tone === "warning" || tone === "danger" ? "alert" : "status";
  return (
    <div className={`notice ${tone}`} role={isLive ? role : undefined}>
      <Icon />
      <div>
        {title && <strong>{title}</strong>}
        {children && <div>{children}</div>}
        {actions && <div className="actions">{actions}</div>}
      </div>
    </div>
  );
}

export function Badge({ tone, children }: { tone?: Tone; children: ReactNode }): ReactNode {
  return <span className={`badge ${tone ?? ""}`}>{children}</span>;
}
