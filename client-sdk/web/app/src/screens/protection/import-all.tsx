import type { ImportSummary, SkippedFile } from "@custodian/client/export";
import { proxy } from "comlink";
import { FileArchive, FolderOpen, TriangleAlert, Upload } from "lucide-react";
import { type ReactNode, useEffect, useRef, useState } from "react";
import { FileTrigger } from "react-aria-components";
import type { RefusedImport } from "../../engine/protection/import.js";
import { engine } from "../../page/engine.js";
import { useFormats } from "../../page/formats.js";
import { useTexts } from "../../page/language.js";
import { useAction } from "../../page/work.js";
import { Button, LinkButton } from "../../ui/button.js";
import { Notice } from "../../ui/notice.js";
import { ProblemNotice } from "../../ui/problem-notice.js";
import { Progress } from "../../ui/progress.js";
import { toast } from "../../ui/toast.js";

const MOST_NAMED = 200;

type Step =
  | { readonly name: "choosing"; readonly refused?: RefusedImport }
  | { readonly name: "found" | "done"; readonly file: string; readonly summary: ImportSummary; readonly hasBegun?: boolean };

/** The person chooses a zip or its unpacked folder, sees what it holds, and imports it. */
export function ImportAll(): ReactNode {
  const t = useTexts().importAll;
  const { run, isRunning, problem } = useAction();
  const [step, setStep] = useState<Step>({ name: "choosing" });
  const [work, setWork] = useState({ label: t.checking, share: 0 });
  const isShown = useRef(false);
  useEffect(() => {
    isShown.current = true;
    return () => void (isShown.current = false);
  }, []);
  const reporter = (label: string): ((share: number) => void) => {
    setWork({ label, share: 0 });
    return proxy((share: number) => setWork({ label, share }));
  };

  async function read(source: Blob | ReadonlyMap<string, Blob>, file: string): Promise<void> {
    setStep({ name: "choosing" });
    const summary = await engine().import.read(source, reporter(t.checking));
    setStep("refusal" in summary ? { name: "choosing", refused: summary } : { name: "found", file, summary });
  }

  /** Safari on a Mac unpacks a download, and removes the zip. */
  function readFolder(chosen: FileList | null): void {
    const files = new Map(Array.from(chosen ?? [], (file) => [file.webkitRelativePath, file]));
    run(() => read(files, chosen?.[0]?.webkitRelativePath.split("/")[0] ?? ""));
  }

  /** The person may be on another screen by the end. Then a toast tells them. */
  async function store(found: Step & { name: "found" | "done" }): Promise<void> {
    setStep({ ...found, hasBegun: true });
    let isDone = false;
    try {
      const summary = await engine().import.store(reporter(t.running));
      isDone = !("refusal" in summary);
      setStep("refusal" in summary ? { name: "choosing", refused: summary } : { name: "done", file: found.file, summary });
    } finally {
      if (!isShown.current) {
        toast(isDone ? t.done : t.stopped, isDone ? undefined : TriangleAlert);
      }
    }
  }

  const canStore = step.name === "found" && step.summary.added + step.summary.filed + step.summary.folders > 0;
  return (
    <>
      {step.name === "choosing" ? <p>{t.safe}</p> : <Summary key={step.name} {...step} />}
      {step.name === "choosing" && step.refused && <Refusal {...step.refused} />}
      <ProblemNotice problem={problem} />
      {step.name === "found" && step.hasBegun && !isRunning && <p>{t.goOn}</p>}
      {isRunning && <Progress {...work} />}
      {canStore && (
        <Button look="primary" icon={Upload} isPending={isRunning} onPress={() => run(() => store(step))}>
          {t.import}
        </Button>
      )}
      {step.name === "done" && (
        <LinkButton look="primary" href="#/">
          {t.show}
        </LinkButton>
      )}
      {(step.name === "choosing" || (step.name === "found" && !isRunning)) && (
        <FileTrigger
          acceptedFileTypes={[".zip", "application/zip"]}
          onSelect={(files) => [...(files ?? [])].forEach((zip) => run(() => read(zip, zip.name)))}
        >
          <Button look={step.name === "choosing" ? "primary" : "plain"} icon={FileArchive} isPending={isRunning}>
            {step.name === "choosing" ? t.choose : t.chooseOther}
          </Button>
        </FileTrigger>
      )}
      {step.name !== "done" && !isRunning && (
        <FileTrigger acceptDirectory onSelect={readFolder}>
          <Button icon={FolderOpen}>{t.chooseFolder}</Button>
        </FileTrigger>
      )}
      {isRunning && (
        <Button look="quiet" onPress={() => void engine().import.cancel()}>
          {t.cancel}
        </Button>
      )}
    </>
  );
}

/** It takes the focus, because the button that the person has pressed is gone or has changed. */
function Summary({ name, file, summary }: { name: "found" | "done"; file: string; summary: ImportSummary }): ReactNode {
  const t = useTexts().importAll;
  const formats = useFormats();
  const { added, trashed, present, filed, versions, bytes, folders, numbered, losesFolders, skipped } = summary;
  const ofFolders = useTexts().folders;
  const top = useRef<HTMLDivElement>(null);
  useEffect(() => top.current?.focus(), []);
  const lines = [
    versions > added && t.versions(versions - added),
    folders > 0 && t.folders(folders),
    trashed > 0 && t.trashed(trashed),
    present > 0 && t.present(present),
    filed > 0 && t.filed(filed),
    numbered.length > 0 && ofFolders.numbered(numbered),
    added > 0 && t.size(formats.size(bytes)),
  ];
  return (
    <div className="stack imported" ref={top} tabIndex={-1}>
      <Notice
        isLive
        tone={name === "done" ? "good" : "info"}
        title={added === 0 ? t.nothingNew : t[name === "done" ? "added" : "found"](added)}
      >
        <p>
          <bdi>{file}</bdi>
        </p>
        <ul>{lines.map((line) => line && <li key={line}>{line}</li>)}</ul>
      </Notice>
      {losesFolders && <Notice tone="warning">{t.losesFolders}</Notice>}
      {skipped.length > 0 && <Skipped skipped={skipped} />}
    </div>
  );
}

function Skipped({ skipped }: { skipped: readonly SkippedFile[] }): ReactNode {
  const t = useTexts().importAll;
  return (
    <Notice tone="warning" title={t.skipped(skipped.length)}>
      <details open={skipped.length <= 3}>
        <summary>{t.which}</summary>
        <ul>
          {skipped.slice(0, MOST_NAMED).map(({ name, reason }, at) => (
            <li key={at}>
              <bdi>{name.slice(0, 300)}</bdi>: {t.reasons[reason]}
            </li>
          ))}
          {skipped.length > MOST_NAMED && <li>{t.more(skipped.length - MOST_NAMED)}</li>}
        </ul>
      </details>
    </Notice>
  );
}

function Refusal({ refusal, message, lackingBytes }: RefusedImport): ReactNode {
  const t = useTexts().importAll;
  const formats = useFormats();
  const [title, nextStep] = t.refusals[refusal];
  return (
    <Notice tone="danger" title={title}>
      <p>
        {lackingBytes !== undefined && `${t.lacking(formats.size(lackingBytes))} `}
        {nextStep}
      </p>
      <details>
        <summary>{t.details}</summary>
        <p className="code small" lang="en">
          {message}
        </p>
      </details>
    </Notice>
  );
}
