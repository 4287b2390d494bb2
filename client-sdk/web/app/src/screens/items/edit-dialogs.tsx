import type { FiledItem } from "@custodian/client/folders";
import { type ReactNode, useRef, useState } from "react";
import { engine } from "../../page/engine.js";
import { useLanguage, useTexts } from "../../page/language.js";
import { useOnce } from "../../page/work.js";
import { dayOf } from "../../parts/items/content.js";
import { type DecodedText, readText } from "../../parts/items/encodings.js";
import { inLanguage } from "../../texts/languages.js";
import { Button } from "../../ui/button.js";
import { Dialog, FormDialog } from "../../ui/dialog.js";
import { Field } from "../../ui/fields.js";
import { Notice } from "../../ui/notice.js";
import { Loaded } from "../../ui/problem-notice.js";
import { toast } from "../../ui/toast.js";
import { isFact } from "./search.js";
import { USUAL_FACTS, usualFact } from "./usual-facts.js";

const LONGEST_NAME = 255;

interface Closable {
  readonly onClose: () => void;
}

/** @param items The dialog offers only the usual facts that are not among them. */
export function AddFactDialog({ items, into, onClose }: Closable & { items: readonly FiledItem[]; into: string }): ReactNode {
  const t = useTexts().editDialogs;
  const language = useLanguage();
  const [name, setName] = useState("");
  const [text, setText] = useState("");
  const [offered] = useState(() => {
    const held = new Set(items.filter(isFact).map(({ name }) => usualFact(name)));
    return USUAL_FACTS.filter((fact) => !held.has(fact));
  });
  const [form] = useState(() => crypto.randomUUID());
  const value = useRef<HTMLDivElement>(null);
  function choose(chosen: string): void {
    setName(chosen);
    // The field may be another one after the next drawing.
    requestAnimationFrame(() => value.current?.querySelector<HTMLElement>("input, textarea")?.focus());
  }
  async function save(): Promise<void> {
    await engine().items.addFact(name, text.trim(), into, form);
    toast(t.saved);
  }
  return (
    <FormDialog title={t.add} action={t.save} isDisabled={!name.trim() || !text.trim()} onSubmit={save} onClose={onClose}>
      {offered.length > 0 && (
        <div className="actions usual-facts" role="group" aria-label={t.usual}>
          {offered.map((fact) => (
            <Button
              key={fact.name.en}
              icon={fact.icon}
              aria-pressed={usualFact(name) === fact}
              onPress={() => choose(inLanguage(fact.name, language))}
            >
              {inLanguage(fact.name, language)}
            </Button>
          ))}
        </div>
      )}
      <Field label={t.what} hint={!name && offered.length > 0 && t.whatHint} maxLength={LONGEST_NAME} value={name} onChange={setName} />
      <div ref={value}>
        <ValueField name={name} text={text} onChange={setText} />
      </div>
    </FormDialog>
  );
}

export function EditFactDialog(props: Closable & { item: FiledItem }): ReactNode {
  const t = useTexts().editDialogs;
  const { id, version } = props.item;
  const query = useOnce(async () => readText(new Uint8Array(await (await engine().items.read(id, version)).arrayBuffer())));
  return query.data === undefined ? (
    <Dialog title={t.edit} onClose={props.onClose}>
      <Loaded query={query}>{() => null}</Loaded>
      <Button onPress={props.onClose}>{t.cancel}</Button>
    </Dialog>
  ) : (
    <FactForm {...props} former={query.data} />
  );
}

function FactForm({ item, former, onClose }: Closable & { item: FiledItem; former: DecodedText }): ReactNode {
  const t = useTexts().editDialogs;
  const [name, setName] = useState(item.name);
  const [text, setText] = useState(former.text);
  async function save(): Promise<void> {
    if (name !== item.name || text !== former.text) {
      await engine().items.editFact(item, name, text.trim());
      toast(t.saved);
    }
  }
  return (
    <FormDialog title={t.edit} action={t.save} isDisabled={!name.trim() || !text.trim()} onSubmit={save} onClose={onClose}>
      <Field label={t.what} maxLength={LONGEST_NAME} value={name} onChange={setName} />
      <ValueField name={name} text={text} onChange={setText} autoFocus />
      {former.isGuessed && <Notice>{t.guessed}</Notice>}
      <p className="muted small">{t.keepsOld}</p>
    </FormDialog>
  );
}

function ValueField(props: { name: string; text: string; autoFocus?: boolean; onChange: (text: string) => void }): ReactNode {
  const t = useTexts().editDialogs;
  const { name, text, ...field } = props;
  const usual = usualFact(name)?.input ?? "lines";
  // A field must be able to show the text that is there.
  const fits = usual === "date" ? text === "" || /^\d{5,}-\d\d-\d\d$/.test(text) || dayOf(text) : !text.includes("\n");
  const input = fits ? usual : "lines";
  return (
    <Field label={input === "date" ? t.date : t.value} value={text} {...field} {...(input === "lines" ? { rows: 3 } : { type: input })} />
  );
}

/** @param canFile Without an index, a new name needs a new version. */
export function RenameDialog({ item, canFile, onClose }: Closable & { item: FiledItem; canFile: boolean }): ReactNode {
  const t = useTexts().editDialogs;
  const [name, setName] = useState(item.name);
  async function save(): Promise<void> {
    if (name !== item.name) {
      await engine().items.rename(item, name);
      toast(t.saved);
    }
  }
  return (
    <FormDialog title={t.rename} action={t.save} isDisabled={!name.trim()} onSubmit={save} onClose={onClose}>
      <Field label={t.name} hint={!canFile && t.keepsOld} maxLength={LONGEST_NAME} value={name} onChange={setName} autoFocus />
    </FormDialog>
  );
}
