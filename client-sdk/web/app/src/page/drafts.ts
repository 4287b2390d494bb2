/** Text that the person has typed, and not saved. It goes by the fields on the screen, so a new form needs no code for it. */

const typedIn = new WeakSet<EventTarget>();

addEventListener("input", ({ target }) => target && typedIn.add(target), { capture: true });

/** A search, a secret and the code of a sheet are no drafts. */
const FIELDS =
  "textarea:not([name=sheet-code]), input:not([type=search], [type=checkbox], [type=radio], [type=file], [hidden], [autocomplete$=password])";

export function hasDraft(): boolean {
  return Array.from(document.querySelectorAll<HTMLInputElement>(FIELDS)).some((field) => typedIn.has(field) && field.value.trim() !== "");
}
