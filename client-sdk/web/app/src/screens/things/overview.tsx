import type { VaultItem, VaultQuota } from "@custodian/client/vault";
import { ChevronRight, FolderLock, Plus, Search, SearchX, Upload } from "lucide-react";
import { type ReactNode, use, useDeferredValue, useMemo, useState } from "react";
import { engine } from "../../page/engine.js";
import { useFormats } from "../../page/formats.js";
import { useTexts } from "../../page/language.js";
import { useQuery } from "../../page/work.js";
import { Button } from "../../ui/button.js";
import { Loaded } from "../../ui/problem-notice.js";
import { Empty, Screen } from "../../ui/screen.js";
import { addFiles, DropArea, FileButton } from "./adding-files.js";
import { AddFactDialog } from "./edit-dialogs.js";
import { LongList } from "./long-list.js";
import { searchIn } from "./search.js";
import { iconOf, IsReadOnly, useWords } from "./words.js";

interface OverviewProps {
  readonly search: string;
  readonly onSearch: (search: string) => void;
  readonly lastOpened: string | undefined;
}

export function Overview(props: OverviewProps): ReactNode {
  const t = useTexts().thingsOverview;
  const ofSheet = useTexts().sheetVault;
  const query = useQuery(async () => ({ items: await engine().things.list(), room: await engine().things.room() }));
  const [isAdding, setIsAdding] = useState(false);
  const isReadOnly = use(IsReadOnly);
  const { empty, emptyAdvice } = { ...t, ...(isReadOnly && ofSheet) };
  const actions = !isReadOnly && (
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
      {!isReadOnly && <DropArea />}
      <Loaded query={query}>
        {({ items, room }) =>
          items.length > 0 ? (
            <Found {...props} items={items} room={isReadOnly ? undefined : room} />
          ) : (
            <Empty icon={FolderLock} title={empty} actions={actions}>
              {emptyAdvice}
            </Empty>
          )
        }
      </Loaded>
      {isAdding && <AddFactDialog items={query.data?.items ?? []} onClose={() => setIsAdding(false)} />}
    </Screen>
  );
}

function Found({ items, room, search, onSearch, lastOpened }: OverviewProps & { items: VaultItem[]; room?: VaultQuota }): ReactNode {
  const t = useTexts().thingsOverview;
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
              <a className="row" href={`${words.route}/${item.id}`}>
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
  const t = useTexts().thingsOverview;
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
