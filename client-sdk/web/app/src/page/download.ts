/** The browser needs the address until the download has begun, and does not say when that is. */
const KEPT_MS = 60_000;

/** Offers data as a download. It gets no media type, so that no browser displays it in the app's origin. */
export function download(data: BlobPart, name: string): void {
  const href = URL.createObjectURL(new Blob([data], { type: "application/octet-stream" }));
  Object.assign(document.createElement("a"), { href, download: name }).click();
  setTimeout(() => URL.revokeObjectURL(href), KEPT_MS);
}
