import type { OpenedRequest, RequestWarning } from "@custodian/client/vault";
import type { ReactNode } from "react";
import { texts } from "../../page/language.js";
import { Checkbox } from "../../ui/fields.js";
import { Notice } from "../../ui/notice.js";

/** For each warning: what it is, what it means, and what the person confirms. */
const useTexts = texts<Record<RequestWarning, readonly [string, string, string]> & { tick: string }>({
  en: {
    answeredBefore: [
      "You have answered this request before",
      "A second answer shares your things once more, and has a code of its own.",
      "I want to answer a second time",
    ],
    otherKey: [
      "This business has another key than last time",
      "It has replaced its keys, or somebody has taken over its website. Ask it by a way that you knew before.",
      "The business has confirmed the change to me",
    ],
    unconfirmedContact: [
      "You have not confirmed this business since you got a new key",
      "Whoever had your former key could have added it to your contacts. Read its address at the top once more.",
      "This is the business that I mean",
    ],
    tick: "Confirm this, or decline the request.",
  },
  de: {
    answeredBefore: [
      "Sie haben diese Anfrage schon beantwortet",
      "Eine zweite Antwort teilt Ihre Angaben noch einmal und hat einen eigenen Code.",
      "Ich möchte ein zweites Mal antworten",
    ],
    otherKey: [
      "Dieses Unternehmen hat einen anderen Schlüssel als zuletzt",
      "Es hat seine Schlüssel ersetzt, oder jemand hat seine Website übernommen. Fragen Sie auf einem Weg nach, den Sie schon kannten.",
      "Das Unternehmen hat mir den Wechsel bestätigt",
    ],
    unconfirmedContact: [
      "Sie haben dieses Unternehmen seit Ihrem neuen Schlüssel nicht bestätigt",
      "Wer Ihren früheren Schlüssel hatte, könnte es zu Ihren Kontakten hinzugefügt haben. Lesen Sie oben noch einmal seine Adresse.",
      "Dieses Unternehmen meine ich",
    ],
    tick: "Bestätigen Sie dies, oder lehnen Sie die Anfrage ab.",
  },
});

interface WarningsProps {
  readonly request: OpenedRequest;
  readonly confirmed: readonly RequestWarning[];
  /** Whether the person has tried to agree. */
  readonly isChecked: boolean;
  readonly onChange: (confirmed: readonly RequestWarning[]) => void;
}

export function Warnings({ request, confirmed, isChecked, onChange }: WarningsProps): ReactNode {
  const t = useTexts();
  return request.warnings.map((warning) => {
    const [title, meaning, confirmation] = t[warning];
    const isConfirmed = confirmed.includes(warning);
    const isMissing = isChecked && !isConfirmed;
    return (
      <Notice key={warning} tone="warning" title={title}>
        <div className="stack tight" data-missing={isMissing || undefined}>
          <p>{meaning}</p>
          <Checkbox
            isChecked={isConfirmed}
            onChange={(is) => onChange(is ? [...confirmed, warning] : confirmed.filter((one) => one !== warning))}
          >
            {confirmation}
          </Checkbox>
          {isMissing && <p className="missing">{t.tick}</p>}
        </div>
      </Notice>
    );
  });
}
