import { type ReactNode, useRef } from "react";

type Picking = Partial<Pick<HTMLInputElement, "multiple" | "webkitdirectory" | "accept" | "capture">>;

/** Opens the browser's dialog for files. */
export type PickFiles = (picking: Picking, onChoose: (files: File[]) => void) => void;

/** Draw the returned element outside any menu, because a menu closes before the person has chosen. */
export function useFilePicker(): [ReactNode, PickFiles] {
  const place = useRef<HTMLSpanElement>(null);
  const pick: PickFiles = ({ capture, ...picking }, onChoose) => {
    const input = Object.assign(document.createElement("input"), { type: "file" }, picking);
    if (capture) {
      input.setAttribute("capture", capture);
    }
    // The app may have locked while the dialog was open.
    input.onchange = () => input.isConnected && onChoose([...(input.files ?? [])]);
    place.current?.replaceChildren(input);
    input.click();
  };
  return [<span ref={place} hidden />, pick];
}
