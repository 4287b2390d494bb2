import { proxy } from "comlink";
import { Download } from "lucide-react";
import { type ReactNode, useState } from "react";
import { download } from "../../page/download.js";
import { engine } from "../../page/engine.js";
import { texts } from "../../page/language.js";
import { useAction } from "../../page/work.js";
import { Button } from "../../ui/button.js";
import { Notice } from "../../ui/notice.js";
import { ProblemNotice } from "../../ui/problem-notice.js";
import { Progress } from "../../ui/progress.js";
import { toast } from "../../ui/toast.js";

const useTexts = texts({
  en: {
    has: "It has your things with their earlier versions, and a list of your contacts and of what you shared. It has neither your key, nor your receipts, nor what others share with you.",
    warning: "The file is not encrypted",
    keep: "Anybody who gets it can read everything in it. Keep it in a safe place.",
    export: "Save the zip file",
    running: "Decrypting and packing…",
    cancel: "Cancel",
    done: "Your export is ready",
    file: "vault",
    folders: { things: "My things", earlier: "Earlier versions" },
  },
  de: {
    has: "Sie enthält Ihre Ablage mit früheren Versionen und eine Liste Ihrer Kontakte und Freigaben. Nicht enthalten sind Ihr Schlüssel, Ihre Nachweise und was andere mit Ihnen teilen.",
    warning: "Die Datei ist nicht verschlüsselt",
    keep: "Wer sie bekommt, kann alles darin lesen. Bewahren Sie sie sicher auf.",
    export: "Zip-Datei speichern",
    running: "Wird entschlüsselt und gepackt …",
    cancel: "Abbrechen",
    done: "Ihr Export ist fertig",
    file: "Tresor",
    folders: { things: "Ablage", earlier: "Frühere Versionen" },
  },
});

interface FilePicking {
  readonly showSaveFilePicker?: (options: { suggestedName: string }) => Promise<FileSystemFileHandle>;
}

export function ExportAll(): ReactNode {
  const t = useTexts();
  const { run, isRunning, problem } = useAction();
  const [share, setShare] = useState(0);

  async function save(): Promise<void> {
    setShare(0);
    const name = `${t.file}-${new Date().toISOString().slice(0, 10)}.zip`;
    const report = proxy((done: number) => setShare(done));
    const file = await (window as FilePicking).showSaveFilePicker?.({ suggestedName: name });
    if (file) {
      await engine().export.toFile(file, t.folders, report);
    } else {
      download(await engine().export.toBlob(t.folders, report), name);
    }
    toast(t.done);
  }
  return (
    <>
      <p>{t.has}</p>
      <Notice tone="warning" title={t.warning}>
        {t.keep}
      </Notice>
      <ProblemNotice problem={problem} />
      {isRunning && <Progress label={t.running} share={share} />}
      <Button look="primary" icon={Download} isPending={isRunning} onPress={() => run(save)}>
        {t.export}
      </Button>
      {isRunning && (
        <Button look="quiet" onPress={() => void engine().export.cancel()}>
          {t.cancel}
        </Button>
      )}
    </>
  );
}
