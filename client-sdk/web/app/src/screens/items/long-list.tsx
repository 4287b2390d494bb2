import { type KeyboardEvent, type ReactNode, useDeferredValue, useEffect, useLayoutEffect, useRef, useState } from "react";

/** As in items.css. */
const ROW_REM = 4.25;

/** So many rows are drawn beyond each edge of the window. */
const SPARE = 10;

interface LongListProps<Item> {
  readonly label: string;
  readonly items: readonly Item[];
  /** The item that has the focus at first. */
  readonly firstFocus?: string;
  /** Draws a row, which is one link or has one checkbox. */
  readonly children: (item: Item) => ReactNode;
}

/** A list that draws only the rows near the window, and the one that has the focus. Tab, the arrows, Home and End move through all. */
export function LongList<Item extends { id: string }>({ label, items, firstFocus, children }: LongListProps<Item>): ReactNode {
  const list = useRef<HTMLUListElement>(null);
  const [top, setTop] = useState(0);
  // With a right first guess, the browser lays out the rows only once.
  const [count, setCount] = useState(() => Math.ceil(innerHeight / (ROW_REM * 16)));
  const [focused, setFocused] = useState(firstFocus);
  const shouldFocus = useRef(firstFocus !== undefined);

  useLayoutEffect(() => {
    function measure(): void {
      const height = ROW_REM * parseFloat(getComputedStyle(document.documentElement).fontSize);
      setTop(Math.max(0, Math.floor(-(list.current?.getBoundingClientRect().top ?? 0) / height)));
      setCount(Math.ceil(innerHeight / height));
    }
    const ended = new AbortController();
    ["scroll", "resize"].forEach((name) => addEventListener(name, measure, { signal: ended.signal }));
    measure();
    return () => ended.abort();
  }, [items]);

  useEffect(() => {
    if (shouldFocus.current) {
      shouldFocus.current = false;
      list.current?.querySelector<HTMLElement>("[data-focused] :is(a, input)")?.focus();
    }
  }, [focused]);

  const focus = items.findIndex(({ id }) => id === focused);
  function move(event: KeyboardEvent): void {
    const goals: Record<string, number> = { ArrowDown: focus + 1, ArrowUp: focus - 1, Home: 0, End: items.length - 1 };
    const goal = items[goals[event.key] ?? -1];
    if (goal && goal.id !== focused) {
      event.preventDefault();
      shouldFocus.current = true;
      setFocused(goal.id);
    }
  }

  // The rows beyond the window come in a later frame.
  const spare = useDeferredValue(SPARE, 0);
  const near = Array.from({ length: count + 2 * spare }, (_, at) => top - spare + at);
  const drawn = [...new Set([...near, focus - 1, focus, focus + 1])].sort((one, other) => one - other);
  return (
    <ul ref={list} className="card rows long-list" aria-label={label} style={{ height: `${items.length * ROW_REM}rem` }} onKeyDown={move}>
      {drawn.map((at) => {
        const item = items[at];
        return (
          item && (
            <li
              key={item.id}
              style={{ top: `${at * ROW_REM}rem` }}
              aria-posinset={at + 1}
              aria-setsize={items.length}
              data-focused={at === focus || undefined}
              onFocus={() => setFocused(item.id)}
            >
              {children(item)}
            </li>
          )
        );
      })}
    </ul>
  );
}
