import { FileKey } from "lucide-react";
import type { ReactNode } from "react";
import { FileTrigger } from "react-aria-components";
import { useTexts } from "../../page/language.js";
import { useAction } from "../../page/work.js";
import { Button } from "../../ui/button.js";
import { ProblemNotice } from "../../ui/problem-notice.js";
import { ListProgress } from "../../ui/progress.js";

interface KeyFileChoiceProps {
  /** Its problem is shown. Only the worker may read the file. */
  readonly onFile: (file: File) => Promise<unknown>;
  /** For a screen on which this is not the main button. */
  readonly label?: string;
}

export function KeyFileChoice({ onFile, label }: KeyFileChoiceProps): ReactNode {
  const t = useTexts().keyFileChoice;
  const { run, isRunning, problem } = useAction();
  function take(file: File | undefined): void {
    if (file) {
      run(() => onFile(file));
    }
  }
  return (
    <>
      <ProblemNotice problem={problem} />
      {isRunning && <ListProgress />}
      <FileTrigger onSelect={(files) => take(files?.[0])}>
        <Button look={label ? "plain" : "primary"} icon={FileKey} isPending={isRunning}>
          {label ?? t.choose}
        </Button>
      </FileTrigger>
    </>
  );
}
