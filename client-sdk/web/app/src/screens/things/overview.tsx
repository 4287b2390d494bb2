import type { VaultItem, VaultQuota } from "@custodian/client/vault";
import { ChevronRight, FolderLock, Plus, Search, SearchX, Upload } from "lucide-react";
import { type ReactNode, useDeferredValue, useMemo, useState } from "react";
import { engine } from "../../page/engine.js";
import { useFormats } from "../../page/formats.js";
import { texts } from "../../page/language.js";
import { useQuery } from "../../page/work.js";
import { Button } from "../../ui/button.js";
import { Loaded } from "../../ui/problem-notice.js";
import { Empty, Screen } from "../../ui/screen.js";
import { addFiles, DropArea, FileButton } from "./adding-files.js";
import { AddFactDialog } from "./edit-dialogs.js";
import { LongList } from "./long-list.js";
import { searchIn } from "./search.js";
import { iconOf, useWords } from "./words.js";

const useTexts = texts({
  en: {
    addFiles: "Add files",
    addFact: "Add a fact",
    empty: "Your vault is ready",
    emptyAdvice:
      "Drop a file here, such as a photo of your passport, or add a fact, such as your address. This device encrypts it before it is sent.",
    search: "Search",
    count: (count: string) => (count === "1" ? "1 thing" : `${count} things`),
    found: (count: string) => `${count} found`,
    nothing: "Nothing found",
    nothingAdvice: "The search looks at names, and not into files. Try fewer letters.",
    showAll: "Show everything",
    room: (used: string, limit: string) => `${used} of ${limit} used`,
    old: (size: string) => `Old versions take ${size}`,
  },
  de: {
    addFiles: "Dateien hinzufügen",
    addFact: "Angabe hinzufügen",
    empty: "Ihr Tresor ist bereit",
    emptyAdvice:
      "Ziehen Sie eine Datei hierher, etwa ein Foto Ihres Passes, oder fügen Sie eine Angabe wie Ihre Anschrift hinzu. Dieses Gerät verschlüsselt alles vor dem Senden.",
    search: "Suchen",
    count: (count: string) => (count === "1" ? "1 Eintrag" : `${count} Einträge`),
    found: (count: string) => `${count} gefunden`,
    nothing: "Nichts gefunden",
    nothingAdvice: "Die Suche sieht die Namen an, nicht den Inhalt. Versuchen Sie es mit weniger Buchstaben.",
    showAll: "Alles zeigen",
    room: (used: string, limit: string) => `${used} von ${limit} belegt`,
    old: (size: string) => `Alte Versionen belegen ${size}`,
  },
});

interface OverviewProps {
  readonly search: string;
  readonly onSearch: (search: string) => void;
  readonly lastOpened: string | undefined;
}

export function Overview(props: OverviewProps): ReactNode {
  const t = useTexts();
  const query = useQuery(async () => ({ items: await engine().things.list(), room: await engine().things.room() }));
  const [isAdding, setIsAdding] = useState(false);
  const actions = (
    <>
      <FileButton look="primary" icon={Upload} allowsMultiple onChoose={addFiles}>
        {t.addFiles}
      </FileButton>
      <Button icon={Plus} onPress={() => setIsAdding(true)}>
        {t.addFact}
      </Button>
    </>
  );
  return (
    <Screen title={useWords().title} actions={Boolean(query.data?.items.length) && actions}>
      <DropArea />
      <Loaded query={query}>
        {({ items, room }) =>
          items.length > 0 ? (
            <Found {...props} items={items} room={room} />
          ) : (
            <Empty icon={FolderLock} title={t.empty} actions={actions}>
              {t.emptyAdvice}
            </Empty>
          )
        }
      </Loaded>
      {isAdding && <AddFactDialog items={query.data?.items ?? []} onClose={() => setIsAdding(false)} />}
    </Screen>
  );
}

function Found({ items, room, search, onSearch, lastOpened }: OverviewProps & { items: VaultItem[]; room?: VaultQuota }): ReactNode {
  const t = useTexts();
  const words = useWords();
  const formats = useFormats();
  const typed = useDeferredValue(search);
  const find = useMemo(() => searchIn(items), [items]);
  const found = useMemo(() => find(typed), [find, typed]);
  const [firstFocus, setFirstFocus] = useState(lastOpened);
  return (
    <div className="stack things">
      <div className="search">
        <Search />
        <input
          className="input"
          type="search"
          aria-label={t.search}
          placeholder={t.search}
          autoComplete="off"
          spellCheck={false}
          value={search}
          onFocus={() => setFirstFocus(undefined)}
          onChange={(event) => onSearch(event.target.value)}
        />
      </div>
      <div className="summary muted small">
        <span role="status">{(typed.trim() ? t.found : t.count)(formats.number(found.length))}</span>
        {room && <Room {...room} />}
      </div>
      {found.length > 0 ? (
        <LongList label={words.title} items={found} firstFocus={firstFocus}>
          {(item) => {
            const Icon = iconOf(item);
            return (
              <a className="row" href={`#/things/${item.id}`}>
                <span className="tile">
                  <Icon />
                </span>
                <div className="words">
                  <div>
                    <bdi>{words.nameOf(item)}</bdi>
                  </div>
                  <div className="muted small">{words.detailOf(item)}</div>
                </div>
                <ChevronRight />
              </a>
            );
          }}
        </LongList>
      ) : (
        <Empty icon={SearchX} title={t.nothing} actions={<Button onPress={() => onSearch("")}>{t.showAll}</Button>}>
          {t.nothingAdvice}
        </Empty>
      )}
    </div>
  );
}

function Room({ used, limit, oldVersions }: VaultQuota): ReactNode {
  const t = useTexts();
  const { size } = useFormats();
  const isTight = used > 0.8 * limit;
  return (
    <span className={`room ${isTight ? "warning" : "info"}`}>
      {t.room(size(used), size(limit))}
      {isTight && oldVersions > 0 && `. ${t.old(size(oldVersions))}`}
      <span className="gauge">
        <span style={{ width: `${Math.min(100, (100 * used) / limit)}%` }} />
      </span>
    </span>
  );
}
