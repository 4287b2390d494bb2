/** Draws a PDF in a hidden frame that has no origin and no network. Only pixels and plain text come back from there. */
import library from "pdfjs-dist/legacy/build/pdf.min.mjs?raw";
import parser from "pdfjs-dist/legacy/build/pdf.worker.min.mjs?raw";
import * as v from "valibot";
import { fetchPatiently } from "../../../bridge/loading.js";
import drawing from "./in-frame.ts?worker&url";
import { FromFrame, type ToFrame } from "./messages.js";
import { addMissingFunctions } from "./missing-functions.js";

/** For opening the file, and for each page. */
const PATIENCE_MS = 120_000;

/** A browser does not say that it has refused the frame's page. */
const START_MS = 30_000;

const MISSING_FUNCTIONS = `(${addMissingFunctions.toString()})();`;

/** The frame's page does not catch a script that fails to load. in-frame.ts removes this listener. */
const REPORT_FAILURE = `onunhandledrejection = () => port.postMessage({ kind: "noViewer" });`;

/** The licences are among them, so that the site has them beside the fonts and the decoders. */
const RESOURCES = new Map(
  Object.entries(
    import.meta.glob<string>(
      ["../../../../../node_modules/pdfjs-dist/{cmaps,standard_fonts,wasm}/*", "!**/*.js", "!**/*{quickjs,QUICKJS,qcms,QCMS}*"],
      { query: "?url", import: "default", eager: true, exhaustive: true },
    ),
  ).map(([path, address]) => [path.replace(/.*\//, ""), address]),
);

export type Answer = Exclude<FromFrame, { kind: "needs" }>;

const FAILED: Answer = { kind: "failed", needsPassword: false };

/** One file in one frame. */
export class Sandbox {
  readonly #frame = document.createElement("iframe");
  readonly #channel = new MessageChannel();
  readonly #sent = new Set<string>();
  #last = Promise.resolve(FAILED);
  #lastRead = Promise.resolve(FAILED);
  #take: ((answer: Answer) => void) | undefined;
  #isClosed = false;

  /** @param onUnreachable Hears that a font or a decoder could not be fetched. The pages would lack parts without it. */
  constructor(private readonly onUnreachable: () => void) {}

  /** @throws {Error} The frame does not start, for example because the site's headers forbid it. */
  async open(file: Blob): Promise<Answer> {
    // For a worker's address, the server of `npm run dev` adds an import.
    const [content, code] = await Promise.all([file.arrayBuffer(), fetchPatiently(drawing.replace(/\?.*/, "")).then((got) => got.text())]);
    this.#channel.port1.onmessage = ({ data }) => this.#hear(data);
    const frame = Object.assign(this.#frame, { src: "./pdf.html", className: "unseen", inert: true, ariaHidden: "true" });
    frame.sandbox.add("allow-scripts");
    const scripts = [MISSING_FUNCTIONS + REPORT_FAILURE, library, code];
    // No name fits a page without an origin. The message has only the app's public code, and the port.
    frame.addEventListener("load", () => frame.contentWindow?.postMessage(scripts, "*", [this.#channel.port2]), { once: true });
    if (!this.#isClosed) {
      document.addEventListener("securitypolicyviolation", this.#onViolation);
      document.body.append(frame);
    }
    if ((await this.#answer(START_MS)).kind !== "ready") {
      throw new Error("the frame for PDFs did not start");
    }
    return this.#ask({ kind: "open", file: content, parser: MISSING_FUNCTIONS + parser }, [content]);
  }

  /** Draws one page after the other, and leaves out those that are no longer wanted when their turn comes. */
  draw(page: number, width: number, signal: AbortSignal): Promise<Answer> {
    return this.#inTurn({ kind: "draw", page, width }, signal);
  }

  /** Gets a page's text. Only one such request waits for its turn at a time, so that a long file does not delay the pictures. */
  read(page: number): Promise<Answer> {
    return (this.#lastRead = this.#lastRead.then(() => this.#inTurn({ kind: "read", page })));
  }

  close(): void {
    this.#isClosed = true;
    document.removeEventListener("securitypolicyviolation", this.#onViolation);
    this.#channel.port1.close();
    this.#frame.remove();
    this.#take?.(FAILED);
  }

  readonly #onViolation = ({ effectiveDirective }: SecurityPolicyViolationEvent): void => {
    if (effectiveDirective === "frame-src") {
      this.close();
    }
  };

  #inTurn(message: ToFrame, signal?: AbortSignal): Promise<Answer> {
    return (this.#last = this.#last.then(() => (signal?.aborted ? FAILED : this.#ask(message))));
  }

  async #ask(message: ToFrame, transfer: Transferable[] = []): Promise<Answer> {
    this.#channel.port1.postMessage(message, transfer);
    return this.#answer(PATIENCE_MS);
  }

  async #answer(withinMs: number): Promise<Answer> {
    if (this.#isClosed) {
      return FAILED;
    }
    const timer = setTimeout(() => this.close(), withinMs);
    return new Promise<Answer>((take) => (this.#take = take)).finally(() => clearTimeout(timer));
  }

  #hear(data: unknown): void {
    const { success, output } = v.safeParse(FromFrame, data);
    if (!success) {
      this.close();
    } else if (output.kind === "needs") {
      this.#send(output.name).catch(this.onUnreachable);
    } else {
      this.#take?.(output);
    }
  }

  /** The frame chooses only among the app's own files, and gets each once. */
  async #send(name: string): Promise<void> {
    const address = this.#sent.has(name) ? undefined : RESOURCES.get(name);
    if (address) {
      this.#sent.add(name);
    }
    const content = address ? await (await fetchPatiently(address)).arrayBuffer() : undefined;
    this.#channel.port1.postMessage({ kind: "resource", name, content } satisfies ToFrame);
  }
}
