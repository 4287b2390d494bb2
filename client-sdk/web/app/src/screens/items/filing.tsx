import type { FiledItem } from "@custodian/client/folders";
import { CircleAlert, Trash2 } from "lucide-react";
import { type ReactNode, useState } from "react";
import { problemOf } from "../../bridge/problem.js";
import type { Listing } from "../../engine/items/filing.js";
import { engine } from "../../page/engine.js";
import { useTexts } from "../../page/language.js";
import { useAction } from "../../page/work.js";
import { FormDialog } from "../../ui/dialog.js";
import { ProblemNotice } from "../../ui/problem-notice.js";
import { toast } from "../../ui/toast.js";
import { RenameDialog } from "./edit-dialogs.js";
import { type Entry, isFolder } from "./entries.js";
import { type FilingDialogProps, FolderNameDialog, MoveDialog } from "./folder-dialogs.js";
import { useItemLabels } from "./labels.js";
import { toRestore, toTrash } from "./wishes.js";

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

/** A dialog is about the list as the person saw it, so that neither another device nor its own edit changes it under their hands. */
type Question = { readonly listing: Listing | undefined; readonly onDone?: () => void } & (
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
    const { changes, numbered } = await engine().items.edit(toRestore(ids, folders));
    toast(doneWith(t.restored(changes.length), numbered));
  }

  async function trash(chosen: readonly Entry[], onDone?: () => void): Promise<void> {
    const wish = toTrash(listing ?? (await engine().items.list()), chosen);
    const ids = wish.items.map(({ id }) => id);
    async function goOn(): Promise<void> {
      const { changes, removedFolders } = await engine().items.edit(wish);
      const trashed = changes.map(({ id }) => id);
      const undo = (): void => void restore(trashed, removedFolders).catch(() => toast(t.notUndone, CircleAlert));
      toast(t.trashed(trashed.length), Trash2, { label: t.undo, onPress: undo });
      onDone?.();
    }
    const shared = await engine().items.countShared(ids);
    if (shared > 0) {
      ask({ listing, about: "shared", shared, all: ids.length, trash: goOn });
    } else {
      await goOn();
    }
  }

  /** If another device was faster, the dialog says so and keeps what the person has typed. The next try is about the present list. */
  async function attempt(work: () => Promise<void>): Promise<void> {
    await work().catch(async (thrown: unknown) => {
      if (problemOf(thrown).kind === "vault.outdated") {
        const present = await engine().items.list();
        ask((asked) => asked && about(asked, present));
      }
      throw thrown;
    });
  }

  return {
    shown: (
      <>
        {problem && (
          <div ref={bringIntoView}>
            <ProblemNotice problem={problem} />
          </div>
        )}
        {question?.listing && <Asking question={question} listing={question.listing} attempt={attempt} onClose={() => ask(undefined)} />}
      </>
    ),
    isRunning,
    makeFolder: (into) => ask({ listing, about: "makeFolder", into }),
    rename: (entry) => ask({ listing, about: "rename", entry }),
    move: (chosen, onDone) => ask({ listing, about: "move", chosen, onDone }),
    trash: (chosen, onDone) => run(() => trash(chosen, onDone)),
    restore: (chosen, onDone) => run(() => restore(chosen.map(({ id }) => id)).then(onDone)),
    deleteForGood: (chosen, onDone) => ask({ listing, about: "forGood", chosen, onDone }),
  };
}

function about(question: Question, listing: Listing): Question {
  const items = new Map(listing.items.map((item) => [item.id, item]));
  const present = (entry: Entry): Entry => items.get(entry.id) ?? entry;
  if (question.about === "rename") {
    return { ...question, listing, entry: present(question.entry) };
  }
  return question.about === "move" ? { ...question, listing, chosen: question.chosen.map(present) } : { ...question, listing };
}

/** The person may be far down in a list. */
function bringIntoView(element: HTMLElement | null): void {
  element?.scrollIntoView({ block: "nearest" });
}

function Asking({ question, ...dialog }: FilingDialogProps & { question: Question }): ReactNode {
  const { onClose } = dialog;
  const t = useTexts().trash;
  const ofItem = useTexts().item;
  switch (question.about) {
    case "makeFolder":
      return <FolderNameDialog into={question.into} {...dialog} />;
    case "rename":
      return isFolder(question.entry) ? (
        <FolderNameDialog into={question.entry.folder} former={question.entry} {...dialog} />
      ) : (
        <RenameDialog item={question.entry} {...dialog} />
      );
    case "move":
      return <MoveDialog chosen={question.chosen} onDone={question.onDone} {...dialog} />;
    case "shared":
      return (
        <FormDialog title={t.shared} action={ofItem.delete} isDangerous onSubmit={question.trash} onClose={onClose}>
          <p>{t.endsShares(question.shared, question.all)}</p>
        </FormDialog>
      );
    case "forGood": {
      const remove = async (): Promise<void> => {
        const staying = await engine().items.emptyTrash(question.chosen);
        toast(staying === 0 ? t.deleted : t.partlyDeleted(question.chosen.length - staying, staying));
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
