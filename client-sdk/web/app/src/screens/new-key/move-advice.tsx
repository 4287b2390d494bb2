/** What the person must know before a move, after it, and when it was broken off. */
import { Eye, FileKey, FileLock, FolderLock, Handshake, Undo2, UserCheck } from "lucide-react";
import { type ReactNode, useState } from "react";
import { engine, useTopic } from "../../page/engine.js";
import { useTexts } from "../../page/language.js";
import { useSite } from "../../page/site.js";
import { useAction, useOnce } from "../../page/work.js";
import { KeyFileChoice } from "../../parts/key-file/key-file-choice.js";
import { LeftWithCustodians } from "../../parts/levels/left-with-custodians.js";
import { useLevelTexts } from "../../parts/levels/level-texts.js";
import { AskSecret } from "../../parts/secret/ask-secret.js";
import { leaveTask, Task } from "../../parts/tasks/task.js";
import type { Level } from "../../settings/levels.js";
import { Button, LinkButton } from "../../ui/button.js";
import { Points } from "../../ui/gate.js";
import { ProblemNotice } from "../../ui/problem-notice.js";
import { toast } from "../../ui/toast.js";

export function Beforehand({ target, onNext }: { target: Level; onNext: () => void }): ReactNode {
  const t = useTexts().move;
  const { title, choice } = useLevelTexts()[target];
  const { name } = useSite().settings;
  const copied = useTopic("level") === "service" ? [[Eye, t.copied(name)] as const] : [];
  return (
    <Task title={title} lead={choice}>
      <Points points={[[FolderLock, t.stays], [Handshake, t.ends], [FileKey, t.stopWorking], ...copied, [Undo2, t.resumes]]} />
      <Button look="primary" onPress={onNext}>
        {t.next}
      </Button>
    </Task>
  );
}

export function Afterwards(): ReactNode {
  const t = useTexts().move;
  return (
    <Task title={t.done}>
      <LeftWithCustodians />
      <Points
        points={[
          [UserCheck, t.contacts],
          [Handshake, t.share],
          [FileKey, t.former],
          [FileLock, t.files],
        ]}
      />
      <LinkButton look="primary" href="#/things">
        {t.toThings}
      </LinkButton>
    </Task>
  );
}

/** Two roots open the vault, and this tab has the former one. */
export function Interrupted({ onAnew, onNewKey }: { onAnew: () => void; onNewKey: () => void }): ReactNode {
  const t = useTexts().move;
  const level = useTopic("level");
  const hasFiles = useSite().settings.levels.includes("own") || level === "own";
  const mayStay = useOnce(() => engine().moves.mayStay()).data;
  const { run, isRunning, problem } = useAction();
  const [isAsking, setIsAsking] = useState(false);

  async function stay(): Promise<void> {
    await engine().moves.stay();
    toast(t.undone);
    leaveTask();
  }
  return (
    <Task title={t.interrupted} lead={t.readOnly}>
      {isAsking ? (
        <AskSecret label={t.undo} onSecret={(secret) => engine().key.confirm(secret).then(stay)} />
      ) : (
        <>
          <Button look="primary" onPress={onAnew}>
            {t.anew}
          </Button>
          {hasFiles && <KeyFileChoice label={t.hasFile} onFile={(file) => engine().waysIn.openWithFile(file).then(onNewKey)} />}
          <ProblemNotice problem={problem} />
          {mayStay && (
            <Button isPending={isRunning} onPress={() => (level === "custodians" ? setIsAsking(true) : run(stay))}>
              {t.undo}
            </Button>
          )}
        </>
      )}
    </Task>
  );
}
