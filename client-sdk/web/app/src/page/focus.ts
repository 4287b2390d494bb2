/** Keeps the focus somewhere, and in view. So no screen needs its own code for a control that disappears or is disabled. */

/** Each of these remembers where the focus last was in it. React Aria's menus are dialogs, too. */
const LAYERS = "main, [role=dialog]";
/** The focus may land on these. Buttons are left out, because the next one may delete something. */
const LANDINGS = ":is(a[href], label, h1, h2, h3, p, strong, .words):not(:is(a, button, label) *)";

export function keepFocus(): void {
  // When an element is removed, the browser moves its range to the gap that it leaves.
  const places = new WeakMap<Element, Range>();
  let last: HTMLElement | undefined;
  let shown: { top: number; scrolled: number } | undefined;
  let [usesKeyboard, frame] = [false, 0];

  function check(): void {
    const layer = [...document.querySelectorAll(LAYERS)].at(-1);
    // A window in the background gets no `focusin`, so another element may have the focus by now.
    const isOurs = document.activeElement === last || document.activeElement === document.body;
    if (layer && isOurs && (last?.matches(":disabled") || last?.getClientRects().length === 0)) {
      landingsNear(layer, places.get(layer)).some((landing) => land(landing, usesKeyboard));
    } else if (last !== document.activeElement) {
      // The person has left the element, for example to select a text.
      last = undefined;
    } else if (usesKeyboard) {
      // A banner or a toast may push the element out of view. But if its place changed with the scroll offset, the person scrolled.
      if (!shown || shown.top === last.getBoundingClientRect().top || shown.scrolled === scrolledAround(last)) {
        last.scrollIntoView({ block: "nearest" });
        shown = { top: last.getBoundingClientRect().top, scrolled: scrolledAround(last) };
      }
    }
  }
  /** After a dialog, React Aria restores the focus in the next frame, but only if nothing has it. So this waits for two frames. */
  function checkSoon(): void {
    cancelAnimationFrame(frame);
    frame = requestAnimationFrame(() => (frame = requestAnimationFrame(check)));
  }
  function notePlace({ target }: FocusEvent): void {
    [last, shown] = [target as HTMLElement, undefined];
    const place = new Range();
    place.selectNode(last);
    places.set(last.closest(LAYERS) ?? last, place);
  }
  function noteKey(event: KeyboardEvent): void {
    usesKeyboard ||= event.key === "Tab"; // A phone's keyboard has no Tab.
    // A held Enter must not also press whatever gets the focus next.
    if (event.repeat && event.key === "Enter" && !last?.matches("textarea")) {
      event.preventDefault();
    }
    // A held Escape must not count as the second press, which drops a draft.
    if (event.repeat && event.key === "Escape") {
      event.stopPropagation();
    }
  }
  addEventListener("focusin", notePlace, true);
  addEventListener("keydown", noteKey, true);
  addEventListener("pointerdown", () => (usesKeyboard = false), true);
  ["focusin", "focusout"].forEach((name) => addEventListener(name, checkSoon, true));
  new MutationObserver(checkSoon).observe(document.body, { subtree: true, childList: true, attributeFilter: ["disabled", "hidden"] });
}

/** First those from the place onwards, and then those before it, backwards. */
function landingsNear(layer: Element, place: Range | undefined): HTMLElement[] {
  const all = [...layer.querySelectorAll<HTMLElement>(LANDINGS)].filter(({ offsetWidth }) => offsetWidth > 1);
  const before = all.filter((landing) => place?.comparePoint(landing, 0) === -1);
  return [...all.slice(before.length), ...before.reverse()];
}

/** Returns whether that has worked. After a tap, the focus stays on a field's label, because the field would open the phone's keyboard. */
function land(landing: HTMLElement, usesKeyboard: boolean): boolean {
  const target = (usesKeyboard && landing instanceof HTMLLabelElement && landing.control) || landing;
  target.tabIndex = target.matches("a, input, select, textarea") ? 0 : -1;
  target.focus({ preventScroll: true });
  return target === document.activeElement;
}

function scrolledAround({ parentElement: parent }: Element): number {
  return parent ? parent.scrollTop + scrolledAround(parent) : 0;
}
