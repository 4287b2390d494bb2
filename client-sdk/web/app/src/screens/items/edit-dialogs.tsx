import type { FiledItem } from "@custodian/client/folders";
import { type ReactNode, useRef, useState } from "react";
import { ProblemError, problemOf } from "../../bridge/problem.js";
import { engine } from "../../page/engine.js";
import { useLanguage, useTexts } from "../../page/language.js";
import { go } from "../../page/route.js";
import { useOnce } from "../../page/work.js";
import { dayOf, displayOf } from "../../parts/items/content.js";
import { readText } from "../../parts/items/text.js";
import { inLanguage } from "../../texts/languages.js";
import { Button } from "../../ui/button.js";
import { Dialog, FormDialog } from "../../ui/dialog.js";
import { Field } from "../../ui/fields.js";
import { Notice } from "../../ui/notice.js";
import { Loaded } from "../../ui/problem-notice.js";
import { toast } from "../../ui/toast.js";
import type { FilingDialogProps } from "./folder-dialogs.js";
import { useItemLabels } from "./labels.js";
import { isFact } from "./search.js";
import { USUAL_FACTS, usualFact } from "./usual-facts.js";

const LONGEST_NAME = 255;

interface Closable {
  readonly onClose: () => void;
}

/** @param items The dialog offers only the usual facts that are not among them. */
export function AddFactDialog({ items, into, onClose }: Closable & { items: readonly FiledItem[]; into: string }): ReactNode {
  const t = useTexts().editDialogs;
  const { doneWith } = useItemLabels();
  const addFact = useAddFact(into);
  const language = useLanguage();
  const [name, setName] = useState("");
  const [text, setText] = useState("");
  const [offered] = useState(() => {
    const held = new Set(items.filter(isFact).map(({ name }) => usualFact(name)));
    return USUAL_FACTS.filter((fact) => !held.has(fact));
  });
  const value = useRef<HTMLDivElement>(null);
  function choose(chosen: string): void {
    setName(chosen);
    // The field may be another one after the next drawing.
    requestAnimationFrame(() => value.current?.querySelector<HTMLElement>("input, textarea")?.focus());
  }
  async function save(): Promise<void> {
    toast(doneWith(t.saved, await addFact(name, text.trim())));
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

/** All tries of a form store one item, in the folder where the form was opened. If that is gone, the next try makes it again. */
function useAddFact(into: string): (name: string, text: string) => Promise<readonly string[]> {
  const [{ form, folder }] = useState(() => ({ form: crypto.randomUUID(), folder: into }));
  const [mayMakeFolder, setMayMakeFolder] = useState(false);
  return (name, text) =>
    engine()
      .items.addFact(name, text, folder, form, mayMakeFolder)
      .catch((thrown: unknown) => {
        setMayMakeFolder(mayMakeFolder || problemOf(thrown).kind === "folderGone");
        throw thrown;
      });
}

/** A text that the app cannot decode gets no form, because saving would replace its letters. It can still be renamed. */
export function EditFactDialog({ item, onRename, onClose }: Closable & { item: FiledItem; onRename: () => void }): ReactNode {
  const t = useTexts().editDialogs;
  const query = useOnce(async () => ({ text: await textOf(item) }));
  return query.data?.text === undefined ? (
    <Dialog title={t.edit} onClose={onClose}>
      <Loaded query={query}>
        {() => (
          <>
            <p>{t.notUtf8}</p>
            <Button onPress={onRename}>{t.rename}</Button>
          </>
        )}
      </Loaded>
      <Button onPress={onClose}>{t.cancel}</Button>
    </Dialog>
  ) : (
    <FactForm item={item} former={query.data.text} onClose={onClose} />
  );
}

export function isEditable(item: FiledItem): boolean {
  return isFact(item) && displayOf(item.card.type, item.size) !== "tooLarge";
}

async function textOf({ id, version }: FiledItem): Promise<string | undefined> {
  return readText(await engine().items.read(id, version));
}

/** If another device was faster, the form shows what that device has done. The next Save then stores the person's changes on top. */
function FactForm({ item, former, onClose }: Closable & { item: FiledItem; former: string }): ReactNode {
  const t = useTexts().editDialogs;
  const { doneWith } = useItemLabels();
  const addFact = useAddFact(item.folder);
  const [seen, setSeen] = useState<{ item: FiledItem; text: string; news?: "changed" | "trashed" | "gone" }>({ item, text: former });
  const [typed, setTyped] = useState<{ name?: string; text?: string }>({});
  const { name = seen.item.name, text = seen.text } = typed;

  async function lookAgain(thrown: unknown): Promise<never> {
    if (problemOf(thrown).kind !== "vault.outdated") {
      throw thrown;
    }
    const found = await engine().items.find(item.id);
    if (found) {
      const newestText = isEditable(found.newest) ? await textOf(found.newest) : undefined;
      if (newestText === undefined) {
        throw thrown;
      }
      setSeen({ item: found.newest, text: newestText, news: found.isInTrash ? "trashed" : "changed" });
    } else {
      setSeen({ ...seen, news: "gone" });
    }
    // The dialog stays open, and shows no other failure.
    throw ProblemError.of("cancelled");
  }

  async function save(): Promise<void> {
    if (seen.news === "gone") {
      toast(doneWith(t.saved, await addFact(name, text.trim())));
      go("/things", { replace: true });
    } else if (name !== seen.item.name || text !== seen.text || seen.news === "trashed") {
      toast(doneWith(t.saved, await engine().items.editFact(seen.item, name, text.trim()).catch(lookAgain)));
    }
  }

  return (
    <FormDialog title={t.edit} action={t.save} isDisabled={!name.trim() || !text.trim()} onSubmit={save} onClose={onClose}>
      <Field label={t.what} maxLength={LONGEST_NAME} value={name} onChange={(name) => setTyped({ ...typed, name })} />
      <ValueField name={name} text={text} onChange={(text) => setTyped({ ...typed, text })} autoFocus />
      {seen.news === "changed" ? (
        <Notice tone="warning" title={t.changedElsewhere}>
          <p>{t.saveOnTop}</p>
          <p className="other-version">
            <bdi>{seen.item.name}</bdi>: <bdi>{seen.text}</bdi>
          </p>
        </Notice>
      ) : seen.news ? (
        <Notice tone="warning" title={t.deletedElsewhere}>
          {t.saveAgain}
        </Notice>
      ) : (
        <p className="muted small">{t.keepsOld}</p>
      )}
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

/** If the index cannot be changed, a new name needs a new version. */
export function RenameDialog({ item, listing, attempt, onClose }: FilingDialogProps & { item: FiledItem }): ReactNode {
  const t = useTexts().editDialogs;
  const { doneWith } = useItemLabels();
  const [firstName] = useState(item.name);
  const [name, setName] = useState(item.name);
  const hint = item.name === firstName ? !listing.canFile && t.keepsOld : t.nowCalled(item.name);
  async function save(): Promise<void> {
    if (name !== item.name) {
      toast(doneWith(t.saved, await engine().items.rename(item, name)));
    }
  }
  return (
    <FormDialog title={t.rename} action={t.save} isDisabled={!name.trim()} onSubmit={() => attempt(save)} onClose={onClose}>
      <Field label={t.name} hint={hint} maxLength={LONGEST_NAME} value={name} onChange={setName} autoFocus />
    </FormDialog>
  );
}
