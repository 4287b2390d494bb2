import { isFolderName, isFolderPath } from "@custodian/client/folders";
import { ArrowLeft, ChevronRight, Folder, FolderPlus } from "lucide-react";
import { type ReactNode, useRef, useState } from "react";
import { Button as AriaButton } from "react-aria-components";
import type { Listing } from "../../engine/items/filing.js";
import { engine } from "../../page/engine.js";
import { useLocale, useTexts } from "../../page/language.js";
import { Button, IconButton } from "../../ui/button.js";
import { FormDialog } from "../../ui/dialog.js";
import { Field } from "../../ui/fields.js";
import { Notice } from "../../ui/notice.js";
import { toast } from "../../ui/toast.js";
import { type Entry, type FolderEntry, folderEntries, isFolder, isWithin, join, outermost, parentOf, sorted } from "./entries.js";
import { useItemLabels } from "./labels.js";
import { isTakenIn, toMakeFolder, toMove, toRenameFolder } from "./wishes.js";

const LONGEST_NAME = 255;

export interface FilingDialogProps {
  /** It changes only after another device has been faster than {@link attempt}. */
  readonly listing: Listing;
  readonly attempt: (work: () => Promise<void>) => Promise<void>;
  readonly onClose: () => void;
}

/** @param former The folder to rename. Without it, the dialog makes one. */
export function FolderNameDialog({
  into,
  former,
  listing,
  attempt,
  onClose,
}: FilingDialogProps & { into: string; former?: FolderEntry }): ReactNode {
  const t = useTexts().folders;
  const ofEdits = useTexts().editDialogs;
  const { doneWith } = useItemLabels();
  const [typed, setTyped] = useState(former?.name ?? "");
  const name = typed.trim();
  const to = join(into, name);
  const isTaken = isTakenIn(listing, to, former?.path);
  const fits = former ? canMove(listing, former.path, to) : isFolderPath(to);
  const mistake = !name ? undefined : !isFolderName(name) ? t.badName : !fits ? t.tooDeep : isTaken && !former ? t.taken : undefined;
  async function save(): Promise<void> {
    const { numbered } = await engine().items.edit(former ? toRenameFolder(listing, former, name) : toMakeFolder(into, name));
    toast(doneWith(former ? ofEdits.saved : t.made, numbered));
  }
  return (
    <FormDialog
      title={former ? ofEdits.rename : t.newFolder}
      action={former ? ofEdits.save : t.make}
      isDisabled={!name || mistake !== undefined}
      onSubmit={() => attempt(save)}
      onClose={onClose}
    >
      <Field
        label={t.name}
        hint={former && isTaken && t.merges}
        mistake={mistake}
        maxLength={LONGEST_NAME}
        value={typed}
        onChange={setTyped}
        autoFocus
      />
    </FormDialog>
  );
}

/** The person walks to a folder, and may name a new one in it. */
export function MoveDialog({
  chosen,
  listing,
  attempt,
  onDone,
  onClose,
}: FilingDialogProps & { chosen: readonly Entry[]; onDone?: () => void }): ReactNode {
  const t = useTexts().folders;
  const { doneWith } = useItemLabels();
  const moving = outermost(chosen);
  const folders = moving.filter(isFolder);
  const [walkedTo, setAt] = useState(moving.every(({ folder }) => folder === moving[0]?.folder) ? (moving[0]?.folder ?? "") : "");
  const at = listing.folders.some(({ path }) => path === walkedTo) ? walkedTo : "";
  const [typed, setTyped] = useState<string>();
  const name = typed?.trim();
  const to = name ? join(at, name) : at;
  const fits = (to === "" || isFolderPath(to)) && folders.every((folder) => canMove(listing, folder.path, join(to, folder.name)));
  const mistake = !name ? undefined : !isFolderName(name) ? t.badName : isTakenIn(listing, to) ? t.taken : undefined;
  const merges = folders.some((folder) => isTakenIn(listing, join(to, folder.name), folder.path));
  async function move(): Promise<void> {
    const { numbered } = await engine().items.edit(toMove(listing, chosen, at, name));
    toast(doneWith(t.moved, numbered));
    onDone?.();
  }
  const isDisabled = !fits || mistake !== undefined || moving.every(({ folder }) => folder === to);
  return (
    <FormDialog title={t.moveTo} action={t.moveHere} isDisabled={isDisabled} onSubmit={() => attempt(move)} onClose={onClose}>
      <FolderPicker listing={listing} at={at} without={folders} onGo={setAt} />
      {typed === undefined ? (
        <Button icon={FolderPlus} onPress={() => setTyped("")}>
          {t.newFolder}
        </Button>
      ) : (
        <Field label={t.newFolder} mistake={mistake} maxLength={LONGEST_NAME} value={typed} onChange={setTyped} autoFocus />
      )}
      {!mistake && (!fits || merges) && <Notice tone="warning">{fits ? t.merges : t.tooDeep}</Notice>}
    </FormDialog>
  );
}

function FolderPicker(props: { listing: Listing; at: string; without: readonly FolderEntry[]; onGo: (path: string) => void }): ReactNode {
  const t = useTexts().folders;
  const { listing, at, without, onGo } = props;
  const heading = useRef<HTMLHeadingElement>(null);
  const below = folderEntries(listing.folders, []).filter(({ folder, path }) => folder === at && !without.some((one) => one.path === path));
  function go(path: string): void {
    onGo(path);
    // The pressed button goes away.
    heading.current?.focus();
  }
  return (
    <div className="card folder-picker">
      <header>
        <IconButton icon={ArrowLeft} label={t.up} isDisabled={at === ""} onPress={() => go(parentOf(at))} />
        <h3 ref={heading} tabIndex={-1} aria-live="polite">
          <bdi>{[useItemLabels().title, ...at.split("/")].filter(Boolean).join(" › ")}</bdi>
        </h3>
      </header>
      <div className="rows">
        {sorted(below, "name", useLocale()).map(({ id, path, name }) => (
          <AriaButton key={id} className="row" onPress={() => go(path)}>
            <Folder />
            <bdi>{name}</bdi>
            <ChevronRight />
          </AriaButton>
        ))}
      </div>
    </div>
  );
}

/** Whether the paths below the folder stay short enough. */
function canMove({ folders }: Listing, from: string, to: string): boolean {
  return folders.every(({ path }) => !isWithin(path, from) || isFolderPath(to + path.slice(from.length)));
}
