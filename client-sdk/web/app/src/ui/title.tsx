import { type ReactNode, use, useEffect, useRef } from "react";
import { SiteContext } from "../page/site.js";

/**
 * The heading of a screen. It takes the focus unless a field has it, so that a screen reader begins here.
 * @param tab The title of the browser's tab. The browser stores it in its history, so it must name nothing of the person's.
 */
export function Title({ tab, children }: { tab: string; children?: ReactNode }): ReactNode {
  const name = use(SiteContext)?.settings.name;
  const heading = useRef<HTMLHeadingElement>(null);
  useEffect(() => {
    document.title = name ? `${tab} · ${name}` : tab;
    if (!document.activeElement?.matches("input, textarea, select")) {
      scrollTo(0, 0);
      heading.current?.focus({ preventScroll: true });
    }
  }, [tab, name]);
  return (
    <h1 ref={heading} tabIndex={-1}>
      {children ?? tab}
    </h1>
  );
}
