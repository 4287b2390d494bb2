/** Runs in public/pdf.html, after pdf.js. That page can fetch nothing, so this file may import only types. */
import type * as Library from "pdfjs-dist";
import type { FromFrame, ToFrame } from "./messages.js";

declare const pdfjsLib: typeof Library;
declare const port: MessagePort;

/** Safari draws nothing on a canvas of more than 16 million pixels, and a phone keeps several pages. */
const MOST_PIXELS = 8_000_000;
const LONGEST_SIDE = 8192;
const LONGEST_TEXT = 20_000;

/** Chromium starts no module as a worker in a page without an origin. */
const STARTER = `onmessage = ({ data }) => {
  onmessage = null;
  import(URL.createObjectURL(new Blob([data], { type: "text/javascript" }))).catch((thrown) => reportError(thrown));
};`;

const resources = new Map<string, { coming: Promise<ArrayBuffer | undefined>; take: (content: ArrayBuffer | undefined) => void }>();
let opened: Library.PDFDocumentProxy;

// pdf.js draws in steps, one for each animation frame. A browser gives none to a page that nobody sees, and slows its timers.
window.requestAnimationFrame = (step) => {
  const { port1, port2 } = new MessageChannel();
  port1.onmessage = () => {
    port1.close();
    step(performance.now());
  };
  port2.postMessage(0);
  return 0;
};

port.onmessage = ({ data }: MessageEvent<ToFrame>) => {
  if (data.kind === "resource") {
    resources.get(data.name)?.take(data.content);
    return;
  }
  (data.kind === "open" ? open(data.file, data.parser) : data.kind === "read" ? read(data.page) : draw(data.page, data.width))
    .then((answer) => port.postMessage(answer, answer.kind === "drawn" ? [answer.picture] : []))
    .catch((thrown: unknown) => say({ kind: "failed", needsPassword: (thrown as Error | undefined)?.name === "PasswordException" }));
};

window.onunhandledrejection = null;
say({ kind: "ready" });

function say(message: FromFrame): void {
  port.postMessage(message);
}

/** pdf.js runs a file's scripts, and makes its links and forms work, only in layers that this file never makes. */
async function open(data: ArrayBuffer, parser: string): Promise<FromFrame> {
  const worker = await startWorker(parser).catch(() => undefined);
  if (!worker) {
    return { kind: "noViewer" };
  }
  pdfjsLib.GlobalWorkerOptions.workerPort = worker;
  opened = await pdfjsLib.getDocument({
    data,
    enableXfa: false,
    useSystemFonts: false,
    useWorkerFetch: false,
    BinaryDataFactory: ResourcesOfApp,
    // A warning may quote the file.
    verbosity: pdfjsLib.VerbosityLevel.ERRORS,
  }).promise;
  const { width, height } = (await opened.getPage(1)).getViewport({ scale: 1 });
  return { kind: "opened", pages: opened.numPages, shape: height / width };
}

async function startWorker(parser: string): Promise<Worker> {
  const worker = new Worker(URL.createObjectURL(new Blob([STARTER], { type: "text/javascript" })));
  worker.postMessage(parser);
  await new Promise((ready, fail) => {
    worker.addEventListener("message", ready, { once: true });
    worker.addEventListener("error", fail, { once: true });
  });
  return worker;
}

async function draw(number: number, wantedWidth: number): Promise<FromFrame> {
  const page = await opened.getPage(number);
  const { width, height } = page.getViewport({ scale: 1 });
  const scale = Math.min(wantedWidth / width, Math.sqrt(MOST_PIXELS / width / height), LONGEST_SIDE / Math.max(width, height));
  const canvas = Object.assign(document.createElement("canvas"), { width: Math.ceil(width * scale), height: Math.ceil(height * scale) });
  try {
    await page.render({ canvas, viewport: page.getViewport({ scale }) }).promise;
    return { kind: "drawn", picture: await createImageBitmap(canvas), shape: height / width };
  } finally {
    canvas.width = 0;
    page.cleanup();
  }
}

/** For screen readers. `getTextContent` iterates over a stream, which Safari cannot do. */
async function read(number: number): Promise<FromFrame> {
  const page = await opened.getPage(number);
  const reader = (page.streamTextContent() as ReadableStream<{ items: { str?: string; hasEOL?: boolean }[] }>).getReader();
  let text = "";
  for (let next = await reader.read(); !next.done; next = await reader.read()) {
    text += next.value.items.map(({ str = "", hasEOL }) => (hasEOL ? `${str}\n` : str)).join("");
  }
  return { kind: "text", text: text.slice(0, LONGEST_TEXT) };
}

class ResourcesOfApp {
  async fetch({ filename: name }: { filename: string }): Promise<Uint8Array> {
    if (!resources.has(name)) {
      let take!: (content: ArrayBuffer | undefined) => void;
      resources.set(name, { coming: new Promise((resolve) => (take = resolve)), take });
      say({ kind: "needs", name });
    }
    const content = await resources.get(name)?.coming;
    if (!content) {
      throw new Error(`the app has no ${name}`);
    }
    return new Uint8Array(content);
  }
}
