import { Download, Ellipsis, FileQuestionMark, FolderInput, Pencil, Share2, Trash2, Undo2, Upload } from "lucide-react";
import { type ReactNode, use, useState } from "react";
import type { Listing } from "../../engine/items/filing.js";
import type { Item } from "../../engine/items/items.js";
import { engine } from "../../page/engine.js";
import { useTexts } from "../../page/language.js";
import { go } from "../../page/route.js";
import { useQuery } from "../../page/work.js";
import { Preview } from "../../parts/items/preview.js";
import { MOST_IN_MEMORY, save } from "../../parts/items/saving.js";
import { Button } from "../../ui/button.js";
import { FormDialog } from "../../ui/dialog.js";
import { Menu, MenuItem } from "../../ui/menu.js";
import { Notice } from "../../ui/notice.js";
import { Loaded } from "../../ui/problem-notice.js";
import { Empty, Screen } from "../../ui/screen.js";
import { toast } from "../../ui/toast.js";
import { DropArea } from "./adding-files.js";
import { EditFactDialog, isEditable } from "./edit-dialogs.js";
import { useFilePicker } from "./file-picker.js";
import { type Filing, useFiling } from "./filing.js";
import { ShareDialog } from "./share-dialog.js";
import { Versions } from "./versions.js";
import { IsReadOnly, useItemLabels } from "./labels.js";

type Asking = "share" | "edit" | "delete";

interface DetailsProps {
  readonly item: Item;
  readonly canFile: boolean;
  readonly filing: Filing;
  readonly onAsk: (about: Asking) => void;
  /** The item is no longer where the person found it. */
  readonly onGone: () => void;
}

export function ItemPage({ id, listing }: { id: string; listing: Listing | undefined }): ReactNode {
  const t = useTexts().item;
  const ofTrash = useTexts().trash;
  const { title, route, routeOf, nameOf, detailOf } = useItemLabels();
  const query = useQuery(() => engine().items.find(id));
  const filing = useFiling(listing);
  // A dialog is about the item as the person saw it, and stays if another tab changes or deletes that.
  const [asked, setAsked] = useState<{ about: Asking; item: Item }>();
  const newest = query.data?.newest;
  const folder = listing?.folders.find(({ path }) => path === newest?.folder);
  const back = query.data?.isInTrash
    ? { href: `${route}/trash`, label: ofTrash.title }
    : { href: routeOf(folder), label: folder?.path.split("/").at(-1) ?? title };
  return (
    <Screen title={title} heading={newest && <bdi>{nameOf(newest)}</bdi>} lead={newest && detailOf(newest)} back={back}>
      {!use(IsReadOnly) && <DropArea into={folder?.path ?? ""} />}
      {filing.shown}
      <Loaded query={query}>
        {(item) =>
          item ? (
            <Details
              item={item}
              canFile={listing?.canFile ?? true}
              filing={filing}
              onAsk={(about) => setAsked({ about, item })}
              onGone={() => location.replace(back.href)}
            />
          ) : (
            <Empty icon={FileQuestionMark} title={t.gone}>
              {t.goneAdvice}
            </Empty>
          )
        }
      </Loaded>
      {asked && <Question {...asked} filing={filing} onClose={() => setAsked(undefined)} />}
    </Screen>
  );
}

function Details(props: DetailsProps): ReactNode {
  const t = useTexts().item;
  const ofTrash = useTexts().trash;
  const { item, filing, onAsk, onGone } = props;
  const { newest, isInTrash, sharedVersions } = item;
  const { id, version, name, card, size } = newest;
  const isReadOnly = use(IsReadOnly);
  const download = (
    <Button look={isReadOnly ? "primary" : "plain"} icon={Download} onPress={() => void save({ ...newest, card: { ...card, name } })}>
      {t.download}
    </Button>
  );
  return (
    <>
      {isInTrash && <Notice>{ofTrash.isHere}</Notice>}
      {sharedVersions.length > 0 && (
        <Notice>
          {sharedVersions.every((shared) => shared === version) ? t.shared : t.sharedOld} {item.isPaused && t.paused}{" "}
          <a href="#/shared">{t.seeShares}</a>
        </Notice>
      )}
      <div>
        <Preview key={version} name={name} type={card.type} file={card.file} size={size} read={() => engine().items.read(id, version)} />
        <div className="actions item-actions">
          {isReadOnly ? (
            download
          ) : isInTrash ? (
            <>
              <Button look="primary" icon={Undo2} isPending={filing.isRunning} onPress={() => filing.restore([newest])}>
                {ofTrash.restore}
              </Button>
              {download}
              <Button icon={Trash2} onPress={() => filing.deleteForGood([newest], onGone)}>
                {ofTrash.forGood}
              </Button>
            </>
          ) : (
            <>
              <Button look="primary" icon={Share2} onPress={() => onAsk("share")}>
                {t.share}
              </Button>
              {download}
              <Changes {...props} />
            </>
          )}
        </div>
      </div>
      <Versions {...item} />
    </>
  );
}

function Changes({ item: { newest }, canFile, filing, onAsk, onGone }: DetailsProps): ReactNode {
  const t = useTexts().item;
  const ofFolders = useTexts().folders;
  const [picker, pick] = useFilePicker();
  const canEdit = isEditable(newest);
  const canRename = !canEdit && (canFile || newest.size <= MOST_IN_MEMORY);
  const addVersion = (): void => pick({}, ([file]) => file && void engine().transfers.addVersion(newest, file));
  const remove = (): void => (canFile ? filing.trash([newest], onGone) : onAsk("delete"));
  return (
    <>
      {picker}
      <Menu button={<Button icon={Ellipsis} aria-label={t.more} isPending={filing.isRunning} />}>
        {canEdit && <MenuItem icon={Pencil} label={t.edit} onAction={() => onAsk("edit")} />}
        {canRename && <MenuItem icon={Pencil} label={t.rename} onAction={() => filing.rename(newest)} />}
        {canFile && <MenuItem icon={FolderInput} label={ofFolders.move} onAction={() => filing.move([newest])} />}
        {!canEdit && <MenuItem icon={Upload} label={t.newVersion} onAction={addVersion} />}
        <MenuItem icon={Trash2} label={t.delete} tone="danger" onAction={remove} />
      </Menu>
    </>
  );
}

function Question({
  about,
  item,
  filing,
  onClose,
}: Pick<DetailsProps, "item" | "filing"> & { about: Asking; onClose: () => void }): ReactNode {
  const t = useTexts().item;
  const { newest, older, sharedVersions } = item;
  const name = useItemLabels().nameOf(newest);
  async function remove(): Promise<void> {
    await engine().items.remove(newest);
    go("/things", { replace: true });
    toast(t.deleted);
  }
  function rename(): void {
    onClose();
    filing.rename(newest);
  }
  switch (about) {
    case "share":
      return <ShareDialog item={{ id: newest.id, name }} onClose={onClose} />;
    case "edit":
      return <EditFactDialog item={newest} onRename={rename} onClose={onClose} />;
    case "delete":
      return (
        <FormDialog title={t.deleteIt} action={t.delete} isDangerous onSubmit={remove} onClose={onClose}>
          <strong>
            <bdi>{name}</bdi>
          </strong>
          <p>
            {t.withVersions(older.length + 1)} {sharedVersions.length > 0 && t.endsShares}
          </p>
        </FormDialog>
      );
  }
}
