/** The parts of a screen inside the frame. */
import { ChevronLeft, ChevronRight, type LucideIcon } from "lucide-react";
import type { ReactNode } from "react";
import { LinkButton } from "./button.js";
import type { Tone } from "./notice.js";
import { Title } from "./title.js";

interface ScreenProps {
  /** It is also the title of the tab, so it must name nothing of the person's. */
  readonly title: string;
  /** Takes the place of the title on the screen. */
  readonly heading?: ReactNode;
  readonly lead?: ReactNode;
  readonly actions?: ReactNode;
  /** The screen above this one. */
  readonly back?: { readonly href: string; readonly label: string };
  readonly children: ReactNode;
}

export function Screen({ title, heading, lead, actions, back, children }: ScreenProps): ReactNode {
  return (
    <div className="screen">
      {back && (
        <LinkButton className="back" look="quiet" icon={ChevronLeft} href={back.href}>
          {back.label}
        </LinkButton>
      )}
      <header>
        <div>
          <Title tab={title}>{heading}</Title>
          {lead && <p className="muted">{lead}</p>}
        </div>
        {actions && <div className="actions">{actions}</div>}
      </header>
      {children}
    </div>
  );
}

export function Section({ title, children }: { title: ReactNode; children: ReactNode }): ReactNode {
  return (
    <section className="stack tight">
      <h2>{title}</h2>
      {children}
    </section>
  );
}

export function Rows({ children }: { children: ReactNode }): ReactNode {
  return <ul className="card rows">{children}</ul>;
}

interface RowProps {
  readonly icon?: LucideIcon;
  readonly tone?: Tone;
  readonly title: ReactNode;
  readonly detail?: ReactNode;
  /** Makes the whole row a link. Its children must then be no buttons. */
  readonly href?: string;
  /** Badges and buttons at the end. */
  readonly children?: ReactNode;
}

export function Row({ icon: Icon, tone, title, detail, href, children }: RowProps): ReactNode {
  const content = (
    <>
      {Icon && (
        <span className={`tile ${tone ?? ""}`}>
          <Icon />
        </span>
      )}
      <div className="words">
        <div>{title}</div>
        {detail && <div className="muted small">{detail}</div>}
      </div>
      {children}
    </>
  );
  return href ? (
    <li>
      <a className="row" href={href}>
        {content}
        <ChevronRight />
      </a>
    </li>
  ) : (
    <li className="row">{content}</li>
  );
}

/** Stands in for an empty list, and says what to do. */
export function Empty({
  icon: Icon,
  title,
  children,
  actions,
}: {
  icon: LucideIcon;
  title: string;
  children: ReactNode;
  actions?: ReactNode;
}): ReactNode {
  return (
    <div className="card empty">
      <span className="tile large">
        <Icon />
      </span>
      <h2>{title}</h2>
      <p>{children}</p>
      {actions && <div className="actions">{actions}</div>}
    </div>
  );
}
