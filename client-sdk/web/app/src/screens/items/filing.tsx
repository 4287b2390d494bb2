import type { FiledItem, FolderEdit } from "@custodian/client/folders";
import { CircleAlert, Trash2 } from "lucide-react";
import { type ReactNode, useState } from "react";
import type { Listing } from "../../engine/items/filing.js";
import { engine } from "../../page/engine.js";
import { useTexts } from "../../page/language.js";
import { useAction } from "../../page/work.js";
import { FormDialog } from "../../ui/dialog.js";
import { ProblemNotice } from "../../ui/problem-notice.js";
import { toast } from "../../ui/toast.js";
import { RenameDialog } from "./edit-dialogs.js";
import { type Entry, isFolder, isItem, isWithin } from "./entries.js";
import { FolderNameDialog, MoveDialog } from "./folder-dialogs.js";
import { useItemLabels } from "./labels.js";

type Change<T> = (chosen: readonly T[], onDone?: () => void) => void;

/** What a screen can do with items and folders. Each step asks the person first if it must. */
export interface Filing {
  /** The open dialog, and the failure of a step that has none. */
  readonly shown: ReactNode;
  readonly isRunning: boolean;
  readonly makeFolder: (into: string) => void;
  readonly rename: (entry: Entry) => void;
  readonly move: Change<Entry>;
  readonly trash: Change<Entry>;
  readonly restore: Change<FiledItem>;
  readonly deleteForGood: Change<FiledItem>;
}

/** A dialog is about the entries as the person saw them, and stays if another device changes those. */
type Question = { readonly onDone?: () => void } & (
  | { readonly about: "makeFolder"; readonly into: string }
  | { readonly about: "rename"; readonly entry: Entry }
  | { readonly about: "move"; readonly chosen: readonly Entry[] }
  | { readonly about: "shared"; readonly shared: number; readonly all: number; readonly trash: () => Promise<void> }
  | { readonly about: "forGood"; readonly chosen: readonly FiledItem[] }
);

export function useFiling(listing: Listing | undefined): Filing {
  const t = useTexts().trash;
  const { doneWith } = useItemLabels();
  const [question, ask] = useState<Question>();
  const { run, isRunning, problem } = useAction();

  async function restore(ids: readonly string[], folders: readonly string[] = []): Promise<void> {
    const made = folders.map((path): FolderEdit => ({ kind: "makeFolder", path }));
    toast(doneWith(t.restored(ids.length), await engine().items.edit([...made, { kind: "restore", items: ids }])));
  }

  async function trash(chosen: readonly Entry[], onDone?: () => void): Promise<void> {
    const paths = chosen.filter(isFolder).map(({ path }) => path);
    const isGoing = (path: string): boolean => paths.some((going) => isWithin(path, going));
    const items = [...chosen.filter(isItem), ...(listing?.items.filter(({ folder }) => isGoing(folder)) ?? [])];
    const ids = [...new Set(items.map(({ id }) => id))];
    const folders = listing?.folders.map(({ path }) => path).filter(isGoing);
    async function goOn(): Promise<void> {
      await engine().items.edit([{ kind: "trash", items: ids }, ...paths.map((path): FolderEdit => ({ kind: "trashFolder", path }))]);
      const undo = (): void => void restore(ids, folders).catch(() => toast(t.notUndone, CircleAlert));
      toast(t.trashed(ids.length), Trash2, { label: t.undo, onPress: undo });
      onDone?.();
    }
    const shared = await engine().items.countShared(ids);
    if (shared > 0) {
      ask({ about: "shared", shared, all: ids.length, trash: goOn });
    } else {
      await goOn();
    }
  }

  return {
    shown: (
      <>
        {problem && (
          <div ref={bringIntoView}>
            <ProblemNotice problem={problem} />
          </div>
        )}
        {question && listing && <Asking question={question} listing={listing} onClose={() => ask(undefined)} />}
      </>
    ),
    isRunning,
    makeFolder: (into) => ask({ about: "makeFolder", into }),
    rename: (entry) => ask({ about: "rename", entry }),
    move: (chosen, onDone) => ask({ about: "move", chosen, onDone }),
    trash: (chosen, onDone) => run(() => trash(chosen, onDone)),
    restore: (chosen, onDone) => run(() => restore(chosen.map(({ id }) => id)).then(onDone)),
    deleteForGood: (chosen, onDone) => ask({ about: "forGood", chosen, onDone }),
  };
}

/** The person may be far down in a list. */
function bringIntoView(element: HTMLElement | null): void {
  element?.scrollIntoView({ block: "nearest" });
}

function Asking({ question, listing, onClose }: { question: Question; listing: Listing; onClose: () => void }): ReactNode {
  const t = useTexts().trash;
  const ofItem = useTexts().item;
  switch (question.about) {
    case "makeFolder":
      return <FolderNameDialog into={question.into} listing={listing} onClose={onClose} />;
    case "rename":
      return isFolder(question.entry) ? (
        <FolderNameDialog into={question.entry.folder} former={question.entry} listing={listing} onClose={onClose} />
      ) : (
        <RenameDialog item={question.entry} canFile={listing.canFile} onClose={onClose} />
      );
    case "move":
      return <MoveDialog chosen={question.chosen} listing={listing} onDone={question.onDone} onClose={onClose} />;
    case "shared":
      return (
        <FormDialog title={t.shared} action={ofItem.delete} isDangerous onSubmit={question.trash} onClose={onClose}>
          <p>{t.endsShares(question.shared, question.all)}</p>
        </FormDialog>
      );
    case "forGood": {
      const remove = async (): Promise<void> => {
        await engine().items.emptyTrash(question.chosen);
        toast(t.deleted);
        question.onDone?.();
      };
      return (
        <FormDialog title={t.forGoodTitle(question.chosen.length)} action={t.forGood} isDangerous onSubmit={remove} onClose={onClose}>
          <p>{t.forGoodEffect}</p>
        </FormDialog>
      );
    }
  }
}
