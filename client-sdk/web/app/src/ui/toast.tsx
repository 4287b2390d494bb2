import { Check, type LucideIcon } from "lucide-react";
import { type ReactNode, useEffect, useState, useSyncExternalStore } from "react";
import { Store } from "../page/store.js";
import "./toast.css";

const SHOWN_MS = 5000;
const SHOWN_WITH_ACTION_MS = 12_000;

/** A toast goes away by itself, so the screens must offer another way to the same end. */
export interface ToastAction {
  readonly label: string;
  /** The toast is gone by then. The function must report its own failure. */
  readonly onPress: () => void;
}

interface Message {
  readonly id: number;
  readonly text: string;
  readonly Icon: LucideIcon;
  readonly action?: ToastAction;
}

const shown = new Store<Message | undefined>(undefined);
let count = 0;

/** Says for a moment that something has worked. A failure also needs a notice that stays, and another icon. */
export function toast(text: string, Icon = Check, action?: ToastAction): void {
  shown.set({ id: ++count, text, Icon, action });
}

export function Toast(): ReactNode {
  const message = useSyncExternalStore(shown.subscribe, shown.get);
  // A message may name an item, and its action needs the open vault.
  useEffect(() => () => shown.set(undefined), []);
  return (
    // The HTML attribute keeps an open dialog from hiding the toast from screen readers.
    <div className="toast" role="status" data-react-aria-top-layer>
      {message && <Shown key={message.id} {...message} />}
    </div>
  );
}

function Shown({ text, Icon, action }: Message): ReactNode {
  const [isHeld, setIsHeld] = useState(false);
  useEffect(() => {
    const timer = isHeld ? undefined : setTimeout(() => shown.set(undefined), action ? SHOWN_WITH_ACTION_MS : SHOWN_MS);
    return () => clearTimeout(timer);
  }, [isHeld, action]);
  return (
    <p ref={makeRoom}>
      <Icon />
      <bdi>{text}</bdi>
      {action && (
        <button
          className="button"
          onFocus={() => setIsHeld(true)}
          onBlur={() => setIsHeld(false)}
          onPointerEnter={() => setIsHeld(true)}
          onPointerLeave={() => setIsHeld(false)}
          onClick={() => {
            shown.set(undefined);
            action.onPress();
          }}
        >
          {action.label}
        </button>
      )}
    </p>
  );
}

/** Tells the style sheets the toast's height, so that the page, its panels and its dialogs end above it. */
function makeRoom(element: HTMLElement | null): (() => void) | undefined {
  if (!element) {
    return undefined;
  }
  const { style } = document.documentElement;
  const observer = new ResizeObserver(() => style.setProperty("--toast-height", `${element.offsetHeight}px`));
  observer.observe(element);
  return () => {
    observer.disconnect();
    style.removeProperty("--toast-height");
  };
}
