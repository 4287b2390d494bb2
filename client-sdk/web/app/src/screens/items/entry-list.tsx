import { ChevronRight, Folder } from "lucide-react";
import { type ReactNode, useEffect, useRef, useState } from "react";
import { useFormats } from "../../page/formats.js";
import { useTexts } from "../../page/language.js";
import { Button } from "../../ui/button.js";
import { type Entry, isFolder } from "./entries.js";
import { LongList } from "./long-list.js";
import { iconOf, useItemLabels } from "./labels.js";
import { ShortName } from "./short-name.js";

export interface Selection<T extends Entry> {
  /** While it is on, the rows are checkboxes. */
  readonly isOn: boolean;
  /** Only entries that the list shows. So a search hides nothing that a button would change. */
  readonly chosen: readonly T[];
  readonly isAll: boolean;
  readonly has: (id: string) => boolean;
  readonly begin: () => void;
  readonly end: () => void;
  /** @param isRange It also takes all entries back to the last one that was toggled. */
  readonly toggle: (id: string, isRange: boolean) => void;
  readonly toggleAll: () => void;
}

export function useSelection<T extends Entry>(entries: readonly T[]): Selection<T> {
  const [state, setState] = useState<{ ids: ReadonlySet<string>; last?: string }>();
  const has = (id: string): boolean => state?.ids.has(id) ?? false;
  const chosen = state ? entries.filter(({ id }) => has(id)) : [];
  const isAll = chosen.length > 0 && chosen.length === entries.length;
  function toggle(id: string, isRange: boolean): void {
    const [at = 0, last = -1] = [id, state?.last].map((wanted) => entries.findIndex((entry) => entry.id === wanted));
    const from = isRange && last >= 0 ? last : at;
    const ids = new Set(state?.ids);
    entries.slice(Math.min(from, at), Math.max(from, at) + 1).forEach((entry) => ids[has(id) ? "delete" : "add"](entry.id));
    setState({ ids, last: id });
  }
  return {
    ...{ isOn: state !== undefined, chosen, isAll, has, toggle },
    begin: () => setState({ ids: new Set() }),
    end: () => setState(undefined),
    toggleAll: () => setState({ ids: new Set(isAll ? [] : entries.map(({ id }) => id)) }),
  };
}

/** It stays in view while the list scrolls. Its children are the buttons for the chosen entries. */
export function SelectionBar({ selection, children }: { selection: Selection<Entry>; children: ReactNode }): ReactNode {
  const t = useTexts().folders;
  const { number } = useFormats();
  const all = useRef<HTMLInputElement>(null);
  const indeterminate = selection.chosen.length > 0 && !selection.isAll;
  useEffect(() => all.current?.focus({ preventScroll: true }), []);
  useEffect(() => void Object.assign(all.current ?? {}, { indeterminate }), [indeterminate]);
  return (
    <div className="selection card">
      <label className="choice">
        <input ref={all} type="checkbox" aria-label={t.selectAll} checked={selection.isAll} onChange={selection.toggleAll} />
        <span role="status">{selection.chosen.length > 0 ? t.selected(number(selection.chosen.length)) : t.selectAll}</span>
      </label>
      <div className="actions">{children}</div>
      <Button look="quiet" onPress={selection.end}>
        {t.done}
      </Button>
    </div>
  );
}

interface EntryListProps<T extends Entry> {
  readonly label: string;
  readonly entries: readonly T[];
  readonly selection: Selection<Entry>;
  readonly firstFocus: string | undefined;
  readonly detailOf: (entry: T) => string;
  /** The person opens a folder. */
  readonly onFolder?: () => void;
}

export function EntryList<T extends Entry>({ label, entries, selection, firstFocus, detailOf, onFolder }: EntryListProps<T>): ReactNode {
  const { route, routeOf, nameOf } = useItemLabels();
  return (
    <LongList label={label} items={entries} firstFocus={firstFocus}>
      {(item) => {
        const entry: Entry = item;
        const Icon = isFolder(entry) ? Folder : iconOf(entry);
        const content = (
          <>
            <span className={`tile ${isFolder(entry) ? "folder" : ""}`}>
              <Icon />
            </span>
            <span className="words">
              <span>
                <ShortName name={nameOf(entry)} />
              </span>
              <span className="muted small">{detailOf(item)}</span>
            </span>
          </>
        );
        return selection.isOn ? (
          <label className="row">
            <input
              type="checkbox"
              checked={selection.has(entry.id)}
              onChange={({ nativeEvent }) => selection.toggle(entry.id, nativeEvent instanceof MouseEvent && nativeEvent.shiftKey)}
            />
            {content}
          </label>
        ) : (
          <a
            className="row"
            href={isFolder(entry) ? routeOf(entry) : `${route}/${entry.id}`}
            onClick={isFolder(entry) ? onFolder : undefined}
          >
            {content}
            <ChevronRight />
          </a>
        );
      }}
    </LongList>
  );
}
