/** What the person decides before a sheet is printed. */
import { type ReactNode, useId, useState } from "react";
import { DAY_MS, firstWait, waitsFrom } from "../../../bridge/sheets.js";
import type { Draft } from "../../../engine/sheets/making.js";
import { engine, useTopic } from "../../../page/engine.js";
import { useFormats } from "../../../page/formats.js";
import { useLanguage, useTexts } from "../../../page/language.js";
import { useAction, useOnce } from "../../../page/work.js";
import { AddDialog } from "../../../parts/email/address-list.js";
import { Task } from "../../../parts/tasks/task.js";
import { Button } from "../../../ui/button.js";
import { Field, Form } from "../../../ui/fields.js";
import { Notice } from "../../../ui/notice.js";
import { Loaded } from "../../../ui/problem-notice.js";
import { SilentCustodians } from "./list.js";
import { useWaitName } from "./wait.js";

export type Choice = Pick<Draft, "kind" | "waitMs" | "label">;

const KINDS = ["drawer", "trusted"] as const;

/** @param children They stand above the button. */
export function Choices({ onChosen, children }: { onChosen: (choice: Choice) => void; children: ReactNode }): ReactNode {
  const { newSheet: t, sheetNames } = useTexts();
  const id = useId();
  const waitName = useWaitName();
  const look = useOnce(() => engine().sheetWatch.look());
  const overview = useTopic("sheets");
  const [kind, setKind] = useState<Choice["kind"]>("drawer");
  const [picked, setPicked] = useState<number>();
  const [label, setLabel] = useState("");
  const [refused, setRefused] = useState<string>();
  const { run } = useAction();
  const shortestMs = overview?.shortestWaitMs ?? 0;
  const waitMs = picked ?? firstWait(kind, shortestMs) ?? shortestMs;
  async function submit(): Promise<void> {
    if (await engine().sheetMaking.isLabel(label)) {
      onChosen({ kind, waitMs, label });
    } else {
      setRefused(label);
    }
  }
  return (
    <Loaded query={{ ...look, data: overview }}>
      {(read) => (
        <Form onSubmit={() => run(submit)}>
          <SilentCustodians overview={read} />
          <fieldset className="sheet-kinds">
            <legend>{t.who}</legend>
            {KINDS.map((one) => (
              <label key={one} className="choice">
                <input type="radio" name={id} checked={one === kind} onChange={() => setKind(one)} />
                <span>
                  {sheetNames.kinds[one]} <span className="muted small">{t.kinds[one]}</span>
                </span>
              </label>
            ))}
          </fieldset>
          <Field
            label={t.label}
            hint={t.labelHint}
            mistake={label === refused ? t.badLabel : undefined}
            value={label}
            onChange={setLabel}
          />
          <div className="field">
            <label htmlFor={id}>{t.wait}</label>
            <select
              id={id}
              className="input"
              aria-describedby={`${id}-hint`}
              value={waitMs}
              onChange={({ target }) => setPicked(Number(target.value))}
            >
              {waitsFrom(shortestMs).map((ms) => (
                <option key={ms} value={ms}>
                  {ms < DAY_MS ? t.forTrials(waitName(ms)) : waitName(ms)}
                </option>
              ))}
            </select>
            <span id={`${id}-hint`} className="hint">
              {t.waitHint}
            </span>
          </div>
          {children}
          <Button type="submit" look="primary" isDisabled={!read.canMake}>
            {t.next}
          </Button>
        </Form>
      )}
    </Loaded>
  );
}

/** The warning that some custodians will not tell the person of a claim. */
export function NoAlertWarning({ draft, onAddress, onAnyway }: { draft: Draft; onAddress: () => void; onAnyway: () => void }): ReactNode {
  const t = useTexts().newSheet;
  const { list } = useFormats();
  const language = useLanguage();
  const [isAdding, setIsAdding] = useState(false);
  return (
    <Task title={t.untold} lead={t.untoldWhy}>
      <Notice isLive={false} tone="warning">
        {t.notTelling(list(draft.notTelling))} {t.onlyHere}
      </Notice>
      {draft.lacksAddress && (
        <Button look="primary" onPress={() => setIsAdding(true)}>
          {t.addAddress}
        </Button>
      )}
      <Button onPress={onAnyway}>{t.anyway}</Button>
      {isAdding && (
        <AddDialog
          addresses={{
            change: (change) =>
              engine()
                .emailAlerts.changeForSheet({ ...change, language })
                .then(onAddress),
          }}
          onClose={() => setIsAdding(false)}
        />
      )}
    </Task>
  );
}
