/** The parts that the lists and dialogs about shares have in common. */
import type { VaultConsent } from "@custodian/client/vault";
import type { LucideIcon } from "lucide-react";
import { type ReactNode, useId, useState } from "react";
import { useFormats } from "../../page/formats.js";
import { useTexts } from "../../page/language.js";
import { Button } from "../../ui/button.js";
import type { Tone } from "../../ui/notice.js";
import { Section } from "../../ui/screen.js";
import { fewLines, oneLine } from "./foreign-text.js";
import "./sharing.css";

const PAGE = 20;

interface CardProps {
  readonly icon: LucideIcon;
  readonly tone?: Tone;
  /** Who reads, shares or asks. */
  readonly who: string;
  readonly detail: ReactNode;
  readonly actions?: ReactNode;
  readonly children: ReactNode;
}

export function ShareCard({ icon: Icon, tone, who, detail, actions, children }: CardProps): ReactNode {
  return (
    <li className="card share">
      <span className={`tile ${tone ?? ""}`}>
        <Icon />
      </span>
      <div className="who">
        <h3>
          <bdi>{oneLine(who)}</bdi>
        </h3>
        <p className="muted small">{detail}</p>
      </div>
      <div className="body stack tight">{children}</div>
      {actions && <div className="actions">{actions}</div>}
    </li>
  );
}

/** A section of cards, which grows on request. It draws nothing without cards. */
export function Cards<T>({ title, all, children }: { title: string; all: readonly T[]; children: (one: T) => ReactNode }): ReactNode {
  const t = useTexts().shareCards;
  const [shown, setShown] = useState(PAGE);
  return (
    all.length > 0 && (
      <Section title={title}>
        <ul className="shares stack">{all.slice(0, shown).map(children)}</ul>
        {all.length > shown && <Button onPress={() => setShown(shown + PAGE)}>{t.more}</Button>}
      </Section>
    )
  );
}

export type Term = readonly [label: string, value: string];

/** Each value has a block of its own, so that a text of others cannot pose as a label or turn its neighbours round. */
export function Terms({ terms }: { terms: readonly Term[] }): ReactNode {
  return (
    <dl className="share-terms">
      {terms.map(([label, value]) => (
        <div key={label}>
          <dt>{label}</dt>
          <dd>
            <bdi>{oneLine(value)}</bdi>
          </dd>
        </div>
      ))}
    </dl>
  );
}

export function Purpose({ purpose }: { purpose: string | undefined }): ReactNode {
  const t = useTexts().shareCards;
  return purpose !== undefined && <Terms terms={[[t.purpose, purpose]]} />;
}

export function useTermsOf({ purpose, controller, keptUntil, place }: VaultConsent): Term[] {
  const t = useTexts().shareCards;
  const { date } = useFormats();
  const terms: Term[] = [
    [t.purpose, purpose],
    [t.controller, controller],
    [t.kept, keptUntil ? date(keptUntil) : t.notSaid],
  ];
  return place ? [...terms, [t.place, place]] : terms;
}

/** Words of others, of any length. They scroll, so that they cannot push the facts off the screen. */
export function Quote({ label, text }: { label: string; text: string }): ReactNode {
  return (
    <div className="field">
      <span className="label">{label}</span>
      <blockquote className="share-quote" role="group" aria-label={label} tabIndex={0} dir="auto">
        {fewLines(text)}
      </blockquote>
    </div>
  );
}

export function Select(props: { label: string; value: string; onChange: (value: string) => void; children: ReactNode }): ReactNode {
  const id = useId();
  return (
    <div className="field">
      <label htmlFor={id}>{props.label}</label>
      <select id={id} className="input" value={props.value} onChange={({ target }) => props.onChange(target.value)}>
        {props.children}
      </select>
    </div>
  );
}

export function Encryption({ kind }: { kind: "hybrid" | "received" | "mixed" | "classical" }): ReactNode {
  return <p className="muted small">{useTexts().hybridKey[kind]}</p>;
}
