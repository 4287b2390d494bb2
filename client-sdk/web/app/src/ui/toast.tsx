import { Check } from "lucide-react";
import { type ReactNode, useSyncExternalStore } from "react";
import { Store } from "../page/store.js";

const SHOWN_MS = 5000;

const shown = new Store<string | undefined>(undefined);
let timer: ReturnType<typeof setTimeout> | undefined;

/** Says for a moment that something has worked. A failure needs a notice that stays. */
export function toast(text: string): void {
  clearTimeout(timer);
  shown.set(text);
  timer = setTimeout(() => shown.set(undefined), SHOWN_MS);
}

export function Toast(): ReactNode {
  const text = useSyncExternalStore(shown.subscribe, shown.get);
  return (
    <div className="toast" role="status">
      {text && (
        <p>
          <Check />
          <bdi>{text}</bdi>
        </p>
      )}
    </div>
  );
}
