const INPUTS = ["pointerdown", "keydown", "wheel", "click"];
/** The methods with which a script moves the caret. React calls some of them to restore a selection. */
const CARET_MOVES = ["addRange", "collapse", "collapseToEnd", "extend", "modify", "selectAllChildren", "setBaseAndExtent", "setPosition"];

/**
 * Calls the listener at each input, with the node at which the person is. A screen reader keeps the arrow keys to itself, and only moves
 * the focus or the caret. So these moves count too, unless a script has caused them.
 */
export function onActivity(listener: (at: unknown) => void, signal: AbortSignal): void {
  const selection = getSelection() as Selection;
  const options = { capture: true, passive: true, signal };
  let caret = { node: selection.focusNode, offset: selection.focusOffset };
  let refocused: Element | null = null;

  /** `selectionchange` comes late, and does not name its cause. So the caret is noted right after each thing that a script does to it. */
  function noteCaret(): void {
    caret = { node: selection.focusNode, offset: selection.focusOffset };
  }
  function checkCaret(): void {
    const hasMoved = selection.focusNode !== caret.node || selection.focusOffset !== caret.offset;
    noteCaret();
    if (hasMoved && caret.node instanceof Text && document.hasFocus()) {
      listener(caret.node);
    }
  }
  function checkFocus(event: Event): void {
    noteCaret();
    if (event.eventPhase !== Event.NONE && event.target !== refocused) {
      listener(event.target);
    }
    refocused = null;
  }
  INPUTS.forEach((name) => addEventListener(name, ({ isTrusted, target }) => isTrusted && listener(target), options));
  // A microtask waits until no script is running. So it finds the event still being dispatched only if no script has moved the focus.
  addEventListener("focusin", (event) => queueMicrotask(() => checkFocus(event)), options);
  // A window that comes to the front focuses its element again, also if nobody is there.
  addEventListener("focus", () => (refocused = document.activeElement), { signal });
  addEventListener("selectionchange", checkCaret, options);
  const changes = new MutationObserver(noteCaret);
  changes.observe(document.body, { subtree: true, childList: true, characterData: true });
  signal.addEventListener("abort", () => changes.disconnect());
  for (const name of CARET_MOVES) {
    Reflect.set(selection, name, (...values: unknown[]) => {
      Reflect.apply(Reflect.get(Selection.prototype, name) as () => void, selection, values);
      noteCaret();
    });
  }
}
