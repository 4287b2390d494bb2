import { ChevronRight, type LucideIcon } from "lucide-react";
import type { ReactNode } from "react";
import "./options.css";

export interface Option {
  readonly icon: LucideIcon;
  readonly title: string;
  readonly badge?: string | undefined;
  readonly detail: string;
  readonly onPress: () => void;
}

/** The ways on, of which the person picks one. With `isLoading`, more of them may still come. */
export function Options({ options, isLoading }: { options: readonly Option[]; isLoading?: boolean }): ReactNode {
  return (
    <ul className="card rows" aria-busy={isLoading}>
      {options.map(({ icon: Icon, title, badge, detail, onPress }) => (
        <li key={title}>
          <button type="button" className="row option" onClick={onPress}>
            <Icon />
            <span className="words">
              <span>
                {title} {badge && <span className="badge good">{badge}</span>}
              </span>
              <span className="muted small">{detail}</span>
            </span>
            <ChevronRight />
          </button>
        </li>
      ))}
    </ul>
  );
}
