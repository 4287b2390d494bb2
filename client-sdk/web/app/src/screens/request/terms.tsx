import type { VaultConsent } from "@custodian/client/vault";
import type { ReactNode } from "react";
import { useFormats } from "../../page/formats.js";
import { useTexts } from "../../page/language.js";
import { fewLines, oneLine } from "../../parts/sharing/foreign-text.js";

/** All words that the person agrees to. They stand in a box of their own, so that none passes for the app's. */
export function Terms({ domain, terms }: { domain: string; terms: VaultConsent }): ReactNode {
  const t = useTexts().requestTerms;
  const formats = useFormats();
  const lines = [
    [t.purpose, terms.purpose],
    [t.controller, terms.controller],
    [t.kept, terms.keptUntil ? formats.date(terms.keptUntil) : t.notSaid],
    [t.place, terms.place],
    [t.withdraw, terms.withdraw],
  ] as const;
  return (
    <section className="stack tight">
      <h2>
        <bdi>{domain}</bdi> {t.writes}
      </h2>
      <blockquote className="stack terms">
        <p>
          <bdi>{fewLines(terms.text)}</bdi>
        </p>
        <dl>
          {lines.map(
            ([label, words]) =>
              words && (
                <div key={label}>
                  <dt>{label}</dt>
                  <dd>
                    <bdi>{oneLine(words)}</bdi>
                  </dd>
                </div>
              ),
          )}
        </dl>
      </blockquote>
    </section>
  );
}
