import { ArrowDownUp, FolderInput, FolderOpen, ListChecks, Pencil, Search, SearchX, Trash2 } from "lucide-react";
import { type ReactNode, use, useDeferredValue, useMemo, useState } from "react";
import type { Listing } from "../../engine/items/filing.js";
import { useFormats } from "../../page/formats.js";
import { useLocale, useTexts } from "../../page/language.js";
import { Button } from "../../ui/button.js";
import { Empty, Section } from "../../ui/screen.js";
import { type Entry, type FolderEntry, isFolder, type Order, ORDERS, searchIn, sorted } from "./entries.js";
import { EntryList, SelectionBar, useSelection } from "./entry-list.js";
import type { Filing } from "./filing.js";
import { IsReadOnly, useItemLabels } from "./labels.js";

/** What stays while the person opens items and folders. */
export interface ListState {
  readonly search: string;
  readonly onSearch: (search: string) => void;
  readonly order: Order;
  readonly onOrder: (order: Order) => void;
  /** The id of the item or folder from which the person has come. */
  readonly lastOpened: string | undefined;
}

interface FoundProps extends ListState {
  readonly listing: Listing;
  readonly folders: readonly FolderEntry[];
  readonly path: string;
  readonly filing: Filing;
}

/** What lies in one folder, or what a search finds in all of them. */
export function FolderContents({ listing, folders, path, filing, search, onSearch, order, onOrder, lastOpened }: FoundProps): ReactNode {
  const t = useTexts().itemsOverview;
  const ofFolders = useTexts().folders;
  const ofTrash = useTexts().trash;
  const [words, formats, locale] = [useItemLabels(), useFormats(), useLocale()];
  const typed = useDeferredValue(search).trim();
  const all = useMemo(() => sorted<Entry>(folders, "name", locale).concat(listing.items), [folders, listing, locale]);
  const find = useMemo(() => searchIn(all), [all]);
  const found = useMemo(() => {
    // The items arrive sorted by name. Sorting thousands again would freeze the page.
    const byName = typed ? find(typed) : all.filter(({ folder }) => folder === path);
    return order === "name" ? byName : sorted(byName, order, locale);
  }, [all, find, typed, path, order, locale]);
  const findInTrash = useMemo(() => searchIn(listing.trash), [listing]);
  const trashed = useMemo(() => (typed ? sorted(findInTrash(typed), order, locale) : []), [findInTrash, typed, order, locale]);
  const selection = useSelection(found);
  const [firstFocus, setFirstFocus] = useState(lastOpened);
  const isReadOnly = use(IsReadOnly);
  const maySelect = !isReadOnly && listing.canFile && found.length > 0;
  function detailOf(entry: Entry): string {
    const own = isFolder(entry) ? `${ofFolders.folder} · ${ofFolders.holds(entry.count)}` : words.shortDetailOf(entry);
    // The marks keep the direction of a folder's name to itself.
    return typed && entry.folder ? `\u2068${entry.folder}\u2069 · ${own}` : own;
  }
  return (
    <div className="stack items">
      <div className="tools">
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
        <OrderChoice order={order} onOrder={onOrder} />
        {maySelect && !selection.isOn && (
          <Button look="quiet" icon={ListChecks} onPress={selection.begin}>
            <span>{ofFolders.select}</span>
          </Button>
        )}
      </div>
      {selection.isOn && (
        <SelectionBar selection={selection}>
          <Changes chosen={selection.chosen} filing={filing} onDone={selection.end} />
        </SelectionBar>
      )}
      <div className="summary muted small">
        <span role={typed ? "status" : undefined}>{(typed ? t.found : t.count)(formats.number(found.length + trashed.length))}</span>
        {listing.trash.length > 0 && <a href={`${words.route}/trash`}>{ofTrash.link(formats.number(listing.trash.length))}</a>}
      </div>
      {found.length > 0 ? (
        <EntryList label={words.title} entries={found} {...{ selection, firstFocus, detailOf }} onFolder={() => onSearch("")} />
      ) : typed ? (
        trashed.length === 0 && (
          <Empty icon={SearchX} title={t.nothing} actions={<Button onPress={() => onSearch("")}>{t.showAll}</Button>}>
            {t.nothingAdvice}
          </Empty>
        )
      ) : (
        <Empty icon={FolderOpen} title={ofFolders.empty}>
          {!isReadOnly && ofFolders.emptyAdvice}
        </Empty>
      )}
      {trashed.length > 0 && !selection.isOn && (
        <Section title={ofTrash.found}>
          <EntryList label={ofTrash.found} entries={trashed} {...{ selection, firstFocus }} detailOf={words.trashDetailOf} />
        </Section>
      )}
    </div>
  );
}

function OrderChoice({ order, onOrder }: Pick<ListState, "order" | "onOrder">): ReactNode {
  const t = useTexts().folders;
  return (
    <label className="order">
      <ArrowDownUp />
      <select aria-label={t.order} value={order} onChange={(event) => onOrder(event.target.value as Order)}>
        {ORDERS.map((one) => (
          <option key={one} value={one}>
            {t.orders[one]}
          </option>
        ))}
      </select>
    </label>
  );
}

function Changes({ chosen, filing, onDone }: { chosen: readonly Entry[]; filing: Filing; onDone: () => void }): ReactNode {
  const t = useTexts().item;
  const [first] = chosen;
  return (
    <>
      <Button icon={FolderInput} isDisabled={!first} onPress={() => filing.move(chosen, onDone)}>
        {useTexts().folders.move}
      </Button>
      <Button icon={Pencil} isDisabled={chosen.length !== 1} onPress={() => first && filing.rename(first)}>
        {t.rename}
      </Button>
      <Button icon={Trash2} isDisabled={!first} isPending={filing.isRunning} onPress={() => filing.trash(chosen, onDone)}>
        {t.delete}
      </Button>
    </>
  );
}
