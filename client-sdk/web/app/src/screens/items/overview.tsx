import type { VaultQuota } from "@custodian/client/vault";
import { CalendarClock, Camera, ChevronRight, FolderInput, FolderLock, Pencil, Trash2, Upload } from "lucide-react";
import { type ReactNode, use, useEffect, useEffectEvent, useMemo, useState } from "react";
import type { Listing } from "../../engine/items/filing.js";
import { useTopic } from "../../page/engine.js";
import { useFormats } from "../../page/formats.js";
import { useTexts } from "../../page/language.js";
import { go } from "../../page/route.js";
import type { Query } from "../../page/work.js";
import { Button, IconButton, LinkButton } from "../../ui/button.js";
import { Notice } from "../../ui/notice.js";
import { Loaded } from "../../ui/problem-notice.js";
import { Empty, Screen } from "../../ui/screen.js";
import { AddMenu } from "./add-menu.js";
import { addFiles, DropArea } from "./adding-files.js";
import { useCamera } from "./camera.js";
import { AddFactDialog } from "./edit-dialogs.js";
import { type FolderEntry, folderEntries, isWithin } from "./entries.js";
import { useFilePicker } from "./file-picker.js";
import { type Filing, useFiling } from "./filing.js";
import { FolderContents, type ListState } from "./folder-contents.js";
import { IsReadOnly, useItemLabels } from "./labels.js";

interface OverviewProps extends ListState {
  readonly query: Query<Listing & { room: VaultQuota | undefined }>;
  /** The screen shows the top if no folder has this id. */
  readonly folderId: string | undefined;
}

export function Overview({ query, folderId, ...looking }: OverviewProps): ReactNode {
  const t = useTexts().itemsOverview;
  const { sheetVault: ofSheet, addingFiles } = useTexts();
  const listing = query.data;
  const folders = useMemo(() => (listing ? folderEntries(listing.folders, listing.items) : []), [listing]);
  const folder = folders.find(({ id }) => id === folderId);
  useKnownAddress(listing !== undefined, folderId === folder?.id);
  const into = folder?.path ?? "";
  const filing = useFiling(listing);
  const [isAdding, setIsAdding] = useState(false);
  const isReadOnly = use(IsReadOnly);
  const { empty, emptyAdvice } = { ...t, ...(isReadOnly && ofSheet) };
  const hasAny = listing !== undefined && listing.items.length + folders.length + listing.trash.length > 0;
  const [picker, pick] = useFilePicker();
  const onFiles = (): void => pick({ multiple: true }, (files) => addFiles(files, into));
  const takePhoto = useCamera(pick, into);
  const onFolder = listing?.canFile ? filing.makeFolder : undefined;
  const actions = !isReadOnly && listing && (
    <AddMenu look={hasAny ? "primary" : "plain"} {...{ into, pick, onFiles, onFolder }} onFact={() => setIsAdding(true)} />
  );
  const firstStep = !isReadOnly && (
    <>
      {takePhoto && (
        <Button look="primary" icon={Camera} onPress={takePhoto}>
          {addingFiles.takePhoto}
        </Button>
      )}
      <Button look={takePhoto ? "plain" : "primary"} icon={Upload} onPress={onFiles}>
        {t.addFiles}
      </Button>
      <CalendarOffer />
    </>
  );
  return (
    <div className="stack tight overview">
      {folder && <Way folder={folder} folders={folders} filing={isReadOnly ? undefined : filing} />}
      <Screen title={useItemLabels().title} heading={folder && <bdi>{folder.name}</bdi>} actions={actions}>
        {!isReadOnly && <DropArea into={into} />}
        {listing && <IndexNotice {...listing} />}
        {filing.shown}
        {picker}
        <Loaded query={query}>
          {(loaded) =>
            hasAny ? (
              <>
                <FolderContents {...looking} listing={loaded} folders={folders} path={into} filing={filing} />
                {!isReadOnly && loaded.room && <StorageUse {...loaded.room} />}
              </>
            ) : (
              <Empty icon={FolderLock} title={empty} actions={firstStep}>
                {emptyAdvice}
              </Empty>
            )
          }
        </Loaded>
        {isAdding && <AddFactDialog items={listing?.items ?? []} into={into} onClose={() => setIsAdding(false)} />}
      </Screen>
    </div>
  );
}

/**
 * The ids of folders end with a reload or a lock, so the address of the list replaces one with an unknown id. This happens only on
 * arrival, because a new address would close a dialog that is open when its folder disappears.
 */
function useKnownAddress(isLoaded: boolean, isKnown: boolean): void {
  const { route } = useItemLabels();
  const check = useEffectEvent(() => isLoaded && !isKnown && go(route.slice(1), { replace: true }));
  useEffect(() => void check(), [isLoaded]);
}

/** The empty vault is the first screen after sign-up, so an offer there adds no step. */
function CalendarOffer(): ReactNode {
  const t = useTexts().calendarReminder;
  return (
    useTopic("level") === "custodians" && (
      <LinkButton look="quiet" icon={CalendarClock} href="#/protection/calendar">
        {t.title}
      </LinkButton>
    )
  );
}

/** The links to the folders above, and what the person can do with this one. */
function Way({ folder, folders, filing }: { folder: FolderEntry; folders: readonly FolderEntry[]; filing?: Filing }): ReactNode {
  const t = useTexts().folders;
  const { title, routeOf } = useItemLabels();
  const above = folders.filter(({ path }) => isWithin(folder.folder, path)).sort((one, other) => one.path.length - other.path.length);
  return (
    <div className="way">
      <nav aria-label={t.way}>
        {[undefined, ...above].map((step) => (
          <a key={step?.id ?? ""} href={routeOf(step)}>
            <bdi>{step?.name ?? title}</bdi>
            <ChevronRight />
          </a>
        ))}
      </nav>
      {filing && (
        <>
          <IconButton icon={Pencil} label={t.renameThis} onPress={() => filing.rename(folder)} />
          <IconButton icon={FolderInput} label={t.moveThis} onPress={() => filing.move([folder])} />
          <IconButton
            icon={Trash2}
            label={t.deleteThis}
            onPress={() => filing.trash([folder], () => location.replace(routeOf(above.at(-1))))}
          />
        </>
      )}
    </div>
  );
}

function IndexNotice({ state }: Listing): ReactNode {
  const t = useTexts().folders;
  return (
    (state === "damaged" || state === "newer") && (
      <Notice tone="warning" title={t[state]}>
        {t[`${state}Advice`]}
      </Notice>
    )
  );
}

function StorageUse({ used, limit, oldVersions }: VaultQuota): ReactNode {
  const t = useTexts().itemsOverview;
  const { size } = useFormats();
  const isTight = used > 0.8 * limit;
  return (
    <p className={`room muted small ${isTight ? "warning" : "info"}`}>
      {t.room(size(used), size(limit))}
      {isTight && oldVersions > 0 && `. ${t.old(size(oldVersions))}`}
      <span className="gauge">
        <span style={{ width: `${Math.min(100, (100 * used) / limit)}%` }} />
      </span>
    </p>
  );
}
