import { type ReactNode, use, useEffect, useLayoutEffect, useRef } from "react";
import { SiteContext } from "../page/site.js";
import { Store } from "../page/store.js";

/** A live region says this. The focus alone would not do: a field may take it, and Orca often ignores its move from a removed element. */
export const spokenTitle = new Store("");

/**
 * The heading of a screen. It takes the focus unless a field has it, so that a screen reader begins here.
 * @param tab The title of the browser's tab. The browser stores it in its history, so it must name nothing of the person's.
 * @param why Why this screen has come. A screen reader says it after the heading.
 */
export function Title({ tab, why, children }: { tab: string; why?: string; children?: ReactNode }): ReactNode {
  const name = use(SiteContext)?.settings.name;
  const heading = useRef<HTMLHeadingElement>(null);
  useEffect(() => {
    document.title = name ? `${tab} · ${name}` : tab;
    if (!isInField()) {
      scrollTo(0, 0);
      heading.current?.focus({ preventScroll: true });
    }
  }, [tab, name]);
  // Just after a page load, Orca ignores live regions. But it says the name of the landmark around the field, if that name arrives with
  // the focus. The field takes the focus after this effect, in the same task.
  useLayoutEffect(() => queueMicrotask(() => heading.current?.closest("main")?.setAttribute("aria-label", isInField() ? tab : "")), [tab]);
  useEffect(() => spokenTitle.set(`${heading.current?.textContent.replace(/[^.?!…]$/, "$&.")} ${why ?? ""}`));
  return (
    <h1 ref={heading} tabIndex={-1}>
      {children ?? tab}
    </h1>
  );
}

function isInField(): boolean {
  return document.activeElement?.matches("input, textarea, select") ?? false;
}
