import { type ReactNode, useEffect, useState } from "react";
import { useTexts } from "../../../page/language.js";
import { Waiting } from "../../../ui/progress.js";
import { NoPreview } from "../no-preview.js";
import { type OpenPdf, Pages } from "./pages.js";
import "./pdf.css";
import type { Sandbox } from "./sandbox.js";

type Failure = "protectedPdf" | "brokenPdf" | "noViewer";

/** Give it another `key` for another file. */
export function Pdf({ name, file }: { name: string; file: Blob }): ReactNode {
  const t = useTexts().preview;
  const [state, setState] = useState<OpenPdf | Failure>();
  useEffect(() => {
    let sandbox: Sandbox | undefined;
    let isWanted = true;
    function show(next: OpenPdf | Failure): void {
      if (isWanted) {
        setState(next);
      }
      if (typeof next === "string") {
        end();
      }
    }
    function end(): void {
      isWanted = false;
      sandbox?.close();
    }
    async function open(): Promise<void> {
      const { Sandbox } = await import("./sandbox.js");
      if (isWanted) {
        sandbox = new Sandbox(() => show("noViewer"));
        const answer = await sandbox.open(file);
        if (answer.kind === "failed") {
          show(answer.needsPassword ? "protectedPdf" : "brokenPdf");
        } else {
          show(answer.kind === "opened" ? { sandbox, ...answer } : "noViewer");
        }
      }
    }
    open().catch(() => show("noViewer"));
    return end;
  }, [file]);
  return !state ? <Waiting /> : typeof state === "string" ? <NoPreview>{t[state]}</NoPreview> : <Pages name={name} pdf={state} />;
}
