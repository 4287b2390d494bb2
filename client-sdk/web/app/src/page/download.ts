import { Store } from "./store.js";

/** Android's apps show pages in such a view. It saves no download, and it answers the dialog for a file as if the person had cancelled. */
const IS_WEB_VIEW = /; wv\)/.test(navigator.userAgent);

/** Whether a download has just gone to a web view. */
export const mayNotBeSaved = new Store(false);

interface Picker {
  /** Only Chromium has it. */
  readonly showSaveFilePicker?: (options: { suggestedName: string }) => Promise<FileSystemFileHandle>;
}

/** The browser needs the address until the download has begun, and does not say when that is. */
const KEPT_MS = 60_000;

/** Offers data as a download. It gets no media type, so that no browser displays it in the app's origin. */
export function download(data: BlobPart, name: string): void {
  const href = URL.createObjectURL(new Blob([data], { type: "application/octet-stream" }));
  Object.assign(document.createElement("a"), { href, download: name }).click();
  setTimeout(() => URL.revokeObjectURL(href), KEPT_MS);
  mayNotBeSaved.set(IS_WEB_VIEW);
}

export function downloadFile(file: File): void {
  download(file, file.name);
}

/** Asks for the file into which a large download goes. Undefined if the browser has no such dialog, or a policy forbids it. */
export async function chooseTarget(suggestedName: string): Promise<FileSystemFileHandle | "cancelled" | undefined> {
  try {
    return IS_WEB_VIEW ? undefined : await (window as Picker).showSaveFilePicker?.({ suggestedName });
  } catch (thrown) {
    return thrown instanceof DOMException && thrown.name === "AbortError" ? "cancelled" : undefined;
  }
}
