import { FileKey } from "lucide-react";
import type { ReactNode } from "react";
import { FileTrigger } from "react-aria-components";
import { engine } from "../../page/engine.js";
import { texts } from "../../page/language.js";
import { useAction } from "../../page/work.js";
import { Button } from "../../ui/button.js";
import { ProblemNotice } from "../../ui/problem-notice.js";

const useTexts = texts({ en: { choose: "Choose the key file" }, de: { choose: "Schlüsseldatei wählen" } });

/** Only the worker reads the file. */
export function KeyFileChoice({ onChosen }: { onChosen: (file: File) => void }): ReactNode {
  const t = useTexts();
  const { run, isRunning, problem } = useAction();
  async function check(file: File | undefined): Promise<void> {
    if (file) {
      await engine().rescue.checkKey(file);
      onChosen(file);
    }
  }
  return (
    <>
      <ProblemNotice problem={problem} />
      <FileTrigger onSelect={(files) => run(() => check(files?.[0]))}>
        <Button look="primary" icon={FileKey} isPending={isRunning}>
          {t.choose}
        </Button>
      </FileTrigger>
    </>
  );
}
