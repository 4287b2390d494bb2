import { type ReactNode, useLayoutEffect, useRef, useSyncExternalStore } from "react";
import { stayFromWarning } from "../page/guards.js";
import { useTexts } from "../page/language.js";
import "./announcements.css";
import { Button } from "./button.js";
import { spokenTitle } from "./title.js";

/** Says each screen's title, and warns of the idle lock. The HTML attribute keeps an open dialog from disabling either. */
export function Announcements(): ReactNode {
  const t = useTexts().lockWarning;
  const title = useSyncExternalStore(spokenTitle.subscribe, spokenTitle.get);
  const stay = useSyncExternalStore(stayFromWarning.subscribe, stayFromWarning.get);
  return (
    <div data-react-aria-top-layer>
      <div className="unseen" aria-live="polite" aria-atomic>
        {stay ? `${t.title} ${t.stay}?` : title}
      </div>
      {stay && <LockWarning onStay={stay} />}
    </div>
  );
}

/** It borrows the focus, so that one key answers it. */
function LockWarning({ onStay }: { onStay: () => void }): ReactNode {
  const t = useTexts().lockWarning;
  const box = useRef<HTMLDivElement>(null);
  useLayoutEffect(() => {
    const [former, button] = [document.activeElement as HTMLElement | null, box.current?.querySelector("button")];
    button?.focus();
    return () => (document.activeElement === button ? former?.focus({ preventScroll: true }) : undefined);
  }, []);
  return (
    <div ref={box} className="lock-warning card actions" role="alertdialog" aria-label={t.title}>
      <strong>{t.title}</strong>
      <Button onPress={onStay}>{t.stay}</Button>
    </div>
  );
}
