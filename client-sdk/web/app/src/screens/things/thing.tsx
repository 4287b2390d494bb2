import { Download, FileQuestionMark, FolderInput, Pencil, Share2, Trash2, Undo2, Upload } from "lucide-react";
import { type ReactNode, use, useState } from "react";
import type { Listing } from "../../engine/things/filing.js";
import type { Thing } from "../../engine/things/things.js";
import { engine } from "../../page/engine.js";
import { useTexts } from "../../page/language.js";
import { go } from "../../page/route.js";
import { useQuery } from "../../page/work.js";
import { displayOf } from "../../parts/things/content.js";
import { Preview } from "../../parts/things/preview.js";
import { MOST_IN_MEMORY, save } from "../../parts/things/saving.js";
import { Button } from "../../ui/button.js";
import { FormDialog } from "../../ui/dialog.js";
import { Notice } from "../../ui/notice.js";
import { Loaded } from "../../ui/problem-notice.js";
import { Empty, Screen } from "../../ui/screen.js";
import { toast } from "../../ui/toast.js";
import { DropArea, FileButton } from "./adding-files.js";
import { EditFactDialog } from "./edit-dialogs.js";
import { type Filing, useFiling } from "./filing.js";
import { isFact } from "./search.js";
import { ShareDialog } from "./share-dialog.js";
import { Versions } from "./versions.js";
import { IsReadOnly, useWords } from "./words.js";

type Asking = "share" | "edit" | "delete";

interface DetailsProps {
  readonly thing: Thing;
  readonly canFile: boolean;
  readonly filing: Filing;
  readonly onAsk: (about: Asking) => void;
  /** The thing is no longer where the person found it. */
  readonly onGone: () => void;
}

export function ThingPage({ id, listing }: { id: string; listing: Listing | undefined }): ReactNode {
  const t = useTexts().thing;
  const ofTrash = useTexts().trash;
  const { title, route, routeOf, nameOf, detailOf } = useWords();
  const query = useQuery(() => engine().things.find(id));
  const filing = useFiling(listing);
  // A dialog is about the thing as the person saw it, and stays if another tab changes or deletes that.
  const [asked, setAsked] = useState<{ about: Asking; thing: Thing }>();
  const item = query.data?.newest;
  const folder = listing?.folders.find(({ path }) => path === item?.folder);
  const back = query.data?.isInTrash
    ? { href: `${route}/trash`, label: ofTrash.title }
    : { href: routeOf(folder), label: folder?.path.split("/").at(-1) ?? title };
  return (
    <Screen title={title} heading={item && <bdi>{nameOf(item)}</bdi>} lead={item && detailOf(item)} back={back}>
      {!use(IsReadOnly) && <DropArea into={folder?.path ?? ""} />}
      {filing.shown}
      <Loaded query={query}>
        {(thing) =>
          thing ? (
            <Details
              thing={thing}
              canFile={listing?.canFile ?? true}
              filing={filing}
              onAsk={(about) => setAsked({ about, thing })}
              onGone={() => location.replace(back.href)}
            />
          ) : (
            <Empty icon={FileQuestionMark} title={t.gone}>
              {t.goneAdvice}
            </Empty>
          )
        }
      </Loaded>
      {asked && <Question {...asked} onClose={() => setAsked(undefined)} />}
    </Screen>
  );
}

function Details(props: DetailsProps): ReactNode {
  const t = useTexts().thing;
  const ofTrash = useTexts().trash;
  const { thing, filing, onAsk, onGone } = props;
  const { newest: item, isInTrash, sharedVersions } = thing;
  const { id, version, name, card, size } = item;
  const isReadOnly = use(IsReadOnly);
  const download = (
    <Button look={isReadOnly ? "primary" : "plain"} icon={Download} onPress={() => void save({ ...item, card: { ...card, name } })}>
      {t.download}
    </Button>
  );
  return (
    <>
      {isInTrash && <Notice>{ofTrash.isHere}</Notice>}
      <div className="actions thing-actions">
        {isReadOnly ? (
          download
        ) : isInTrash ? (
          <>
            <Button look="primary" icon={Undo2} isPending={filing.isRunning} onPress={() => filing.restore([item])}>
              {ofTrash.restore}
            </Button>
            {download}
            <Button icon={Trash2} onPress={() => filing.deleteForGood([item], onGone)}>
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
      {sharedVersions.length > 0 && (
        <Notice>
          {sharedVersions.every((shared) => shared === version) ? t.shared : t.sharedOld} <a href="#/shared">{t.seeShares}</a>
        </Notice>
      )}
      <Preview key={version} name={name} type={card.type} file={card.file} size={size} read={() => engine().things.read(id, version)} />
      <Versions {...thing} />
    </>
  );
}

function Changes({ thing: { newest: item }, canFile, filing, onAsk, onGone }: DetailsProps): ReactNode {
  const t = useTexts().thing;
  const ofFolders = useTexts().folders;
  return (
    <>
      {isFact(item) && displayOf(item.card.type, item.size) !== "tooLarge" ? (
        <Button icon={Pencil} onPress={() => onAsk("edit")}>
          {t.edit}
        </Button>
      ) : (
        <>
          <FileButton icon={Upload} onChoose={([file]) => void engine().transfers.addVersion(item, file)}>
            {t.newVersion}
          </FileButton>
          {(canFile || item.size <= MOST_IN_MEMORY) && (
            <Button icon={Pencil} onPress={() => filing.rename(item)}>
              {t.rename}
            </Button>
          )}
        </>
      )}
      {canFile && (
        <Button icon={FolderInput} onPress={() => filing.move([item])}>
          {ofFolders.move}
        </Button>
      )}
      <Button icon={Trash2} isPending={filing.isRunning} onPress={() => (canFile ? filing.trash([item], onGone) : onAsk("delete"))}>
        {t.delete}
      </Button>
    </>
  );
}

function Question({ about, thing, onClose }: { about: Asking; thing: Thing; onClose: () => void }): ReactNode {
  const t = useTexts().thing;
  const { newest: item, older, sharedVersions } = thing;
  const name = useWords().nameOf(item);
  async function remove(): Promise<void> {
    await engine().things.remove(item);
    go("/things", { replace: true });
    toast(t.deleted);
  }
  switch (about) {
    case "share":
      return <ShareDialog item={{ id: item.id, name }} onClose={onClose} />;
    case "edit":
      return <EditFactDialog item={item} onClose={onClose} />;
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
