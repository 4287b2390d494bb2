import type { VaultItem } from "@custodian/client/vault";
import { FolderOpen, Upload } from "lucide-react";
import { type ReactNode, useEffect, useId, useRef, useState } from "react";
import { FileTrigger } from "react-aria-components";
import { useLanguage, useTexts } from "../../page/language.js";
import { type Entry, entryOf, nameOf } from "../../parts/sharing/kinds.js";
import { Button } from "../../ui/button.js";
import { Checkbox } from "../../ui/fields.js";
import { Badge } from "../../ui/notice.js";
import { ChosenAnswer } from "./chosen-answer.js";
import { type Choice, type Draft, isMissing, NO_CHOICE } from "./draft.js";
import { ItemPicker } from "./item-picker.js";

interface QuestionProps {
  readonly draft: Draft;
  readonly items: readonly VaultItem[];
  /** Whether the person has tried to agree. */
  readonly isChecked: boolean;
  readonly onChange: (changes: Partial<Draft>) => void;
}

/** One question with its answer, or with the ways to give one. */
export function Question({ draft, items, isChecked, onChange }: QuestionProps): ReactNode {
  const t = useTexts().question;
  const id = useId();
  const { kind, isOptional, isIncluded, choice } = draft;
  const name = nameOf(kind, useLanguage());
  const entry = entryOf(kind);
  const lacksAnswer = isChecked && isMissing(draft);
  const [isPicking, setIsPicking] = useState(false);

  // Each choice removes the button that made it, so the focus needs a new place.
  const answer = useRef<HTMLDivElement>(null);
  const [choices, setChoices] = useState(0);
  useEffect(() => {
    if (choices > 0) {
      answer.current?.querySelector<HTMLElement>(".input, button")?.focus();
    }
  }, [choices]);
  function choose(chosen: Choice): void {
    onChange({ choice: chosen });
    setChoices(choices + 1);
    setIsPicking(false);
  }

  const label = <bdi id={id}>{name}</bdi>;
  return (
    <li>
      <div className="stack tight question" role="group" aria-labelledby={id}>
        {isOptional ? (
          <Checkbox isChecked={isIncluded} onChange={(is) => onChange({ isIncluded: is })}>
            {label} <Badge>{t.optional}</Badge>
          </Checkbox>
        ) : (
          <div>{label}</div>
        )}
        {isIncluded && (
          <div className="answer" ref={answer} data-missing={lacksAnswer || undefined}>
            {choice.from === "typing" ? (
              <>
                <Typing
                  entry={entry}
                  labelId={id}
                  isInvalid={lacksAnswer}
                  text={choice.text}
                  onChange={(text) => onChange({ choice: { from: "typing", text } })}
                />
                {(entry === "file" || entry === "any") && (
                  <FileTrigger onSelect={(files) => files?.[0] && choose({ from: "file", file: files[0] })}>
                    <Button icon={Upload}>{t.file}</Button>
                  </FileTrigger>
                )}
                {items.length > 0 && (
                  <Button icon={FolderOpen} onPress={() => setIsPicking(true)}>
                    {t.items}
                  </Button>
                )}
              </>
            ) : (
              <>
                <ChosenAnswer choice={choice} />
                <Button look="quiet" onPress={() => choose(NO_CHOICE)}>
                  {t.change}
                </Button>
              </>
            )}
          </div>
        )}
        {lacksAnswer && (
          <p className="missing" role="alert">
            {t.missing}
          </p>
        )}
      </div>
      {isPicking && (
        <ItemPicker title={name} items={items} onPick={(item) => choose({ from: "vault", item })} onClose={() => setIsPicking(false)} />
      )}
    </li>
  );
}

interface TypingProps {
  readonly entry: Entry;
  readonly labelId: string;
  readonly isInvalid: boolean;
  readonly text: string;
  readonly onChange: (text: string) => void;
}

function Typing({ entry, labelId, isInvalid, text, onChange }: TypingProps): ReactNode {
  // A browser's spell checker may send the text to its maker.
  const field = {
    className: "input",
    "aria-labelledby": labelId,
    "aria-invalid": isInvalid,
    "data-invalid": isInvalid || undefined,
    spellCheck: false,
    autoComplete: "off",
    value: text,
    onChange: (event: { target: { value: string } }) => onChange(event.target.value),
  };
  switch (entry) {
    case "file":
      return null;
    case "lines":
      return <textarea rows={3} {...field} />;
    case "date":
      return <input type="date" max="9999-12-31" {...field} />;
    case "email":
    case "tel":
      return <input inputMode={entry} {...field} />;
    default:
      return <input {...field} />;
  }
}
