import { type ReactNode, useState } from "react";
import { ProblemError, problemOf } from "../../bridge/problem.js";
import { useTexts } from "../../page/language.js";
import { Checkbox } from "../../ui/fields.js";
import { Notice } from "../../ui/notice.js";

interface Downgrade {
  /** It appears once the engine has refused. */
  readonly question: ReactNode;
  /** A refusal ends the work as if it was cancelled, so the form stays open, and shows only the question. */
  readonly send: <T>(work: (isAllowed: boolean) => Promise<T>) => Promise<T>;
}

/**
 * Asks before a reader who has had a hybrid share gets a classical one.
 * @param reader Distinguishes the readers of one form, because an answer is valid for only one of them.
 */
export function useDowngrade(reader = ""): Downgrade {
  const t = useTexts().hybridKey;
  const [title, meaning] = useTexts().problems["vault.noHybridKey"];
  const [asked, setAsked] = useState<{ reader: string; isAllowed: boolean }>();
  const isAllowed = asked?.reader === reader && asked.isAllowed;
  function ask(thrown: unknown): never {
    if (problemOf(thrown).kind !== "vault.noHybridKey") {
      throw thrown;
    }
    setAsked({ reader, isAllowed: false });
    throw ProblemError.of("cancelled");
  }
  const question = asked?.reader === reader && (
    <Notice tone="warning" title={title}>
      <div className="stack tight">
        <p>{meaning}</p>
        <Checkbox isChecked={isAllowed} onChange={(is) => setAsked({ reader, isAllowed: is })}>
          {t.downgrade}
        </Checkbox>
      </div>
    </Notice>
  );
  return { question, send: (work) => work(isAllowed).catch(ask) };
}
