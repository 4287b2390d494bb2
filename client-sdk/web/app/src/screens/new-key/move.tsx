/** "Change who keeps my key", and the ways on after a move that was broken off, or that a restored backup has undone. */
import { type ReactNode, useEffect, useState } from "react";
import type { WalkStatus, WalkRequest } from "../../bridge/walk.js";
import { engine, useTopic } from "../../page/engine.js";
import { useTexts } from "../../page/language.js";
import { go } from "../../page/route.js";
import { useSite } from "../../page/site.js";
import { useOnce } from "../../page/work.js";
import { KeyFileChoice } from "../../parts/key-file/key-file-choice.js";
import { LeftWithCustodians } from "../../parts/levels/left-with-custodians.js";
import { LevelChoice } from "../../parts/levels/level-choice.js";
import { StepsAfterNewKey } from "../../parts/safety/steps-after-new-key.js";
import { SheetsLeftNotice } from "../../parts/sheets/sheets-left-notice.js";
import { leaveTask, Task } from "../../parts/tasks/task.js";
import { type Level, levelsAbove } from "../../settings/levels.js";
import { Button, LinkButton } from "../../ui/button.js";
import { Loaded } from "../../ui/problem-notice.js";
import { toast } from "../../ui/toast.js";
import { NewLevel } from "./new-level.js";
import { Walk } from "./walk.js";

export function Move(): ReactNode {
  const t = useTexts().move;
  const targets = levelsAbove(useTopic("level"), useSite().settings.levels);
  const [phase, setPhase] = useState<"choosing" | Level | WalkRequest>();
  // It rises when the person hands over the file of the new key.
  const [round, setRound] = useState(0);
  const found = useOnce(() => engine().unfinishedWalks.unfinished(), String(round));

  if (typeof phase === "object") {
    return <Walk wish={phase} done={(status) => (phase.goal === "undo" ? <Leaving message={t.undone} /> : <Afterwards {...status} />)} />;
  }
  if (phase && phase !== "choosing") {
    return <NewLevel level={phase} onAgreed={(wish) => setPhase({ ...wish, goal: "move" })} />;
  }
  // Without another level, only a theft can have begun the walk.
  const beginAgain = (): void => (targets.length > 0 ? setPhase("choosing") : go("/protection/stolen"));
  return (
    <Loaded query={found}>
      {({ hasLastSteps, isFromBeforeNewKey, hasTwoRoots }) =>
        isFromBeforeNewKey ? (
          <BeforeNewKey onAgreed={() => setPhase({ goal: "finish" })} />
        ) : hasLastSteps ? (
          <Task title={t.last} lead={t.rest}>
            <Button look="primary" onPress={() => setPhase({ goal: "finish" })}>
              {t.finish}
            </Button>
          </Task>
        ) : hasTwoRoots && !phase ? (
          <Interrupted onBeginAgain={beginAgain} onNewKey={() => setRound(round + 1)} onUndo={() => setPhase({ goal: "undo" })} />
        ) : (
          <Task title={t.title} lead={t.lead}>
            {targets.length > 0 ? <LevelChoice levels={targets} onChosen={setPhase} /> : <p>{t.highest}</p>}
          </Task>
        )
      }
    </Loaded>
  );
}

/** The last step of a move from the custodians to a key file, if that was broken off. */
export function LeaveCustodians(): ReactNode {
  const { destroyed } = useTexts().levelSection;
  return <Walk wish={{ goal: "leave" }} done={() => <Leaving message={destroyed} />} />;
}

/** Only a former key opens the vault. Whoever has that key could have written it, so the person decides whether to go on with it. */
function BeforeNewKey({ onAgreed }: { onAgreed: () => void }): ReactNode {
  const t = useTexts().move;
  return (
    <Task title={t.again} lead={t.checkFirst}>
      <p>{[t.stays, t.ends, t.contacts, t.passkeysAgain].join(" ")}</p>
      <Button look="primary" onPress={onAgreed}>
        {t.takeOver}
      </Button>
      <LinkButton href="#/things">{t.toItems}</LinkButton>
    </Task>
  );
}

/** Two roots open the vault, and this tab has the former one. */
function Interrupted({ onBeginAgain, onNewKey, onUndo }: Record<"onBeginAgain" | "onNewKey" | "onUndo", () => void>): ReactNode {
  const t = useTexts().move;
  const level = useTopic("level");
  const hasFiles = useSite().settings.levels.includes("own") || level === "own";
  return (
    <Task title={t.interrupted} lead={t.readOnly}>
      <Button look="primary" onPress={onBeginAgain}>
        {t.beginAgain}
      </Button>
      {hasFiles && <KeyFileChoice label={t.hasFile} onFile={(file) => engine().waysIn.openWithFile(file).then(onNewKey)} />}
      {level !== "own" && <Button onPress={onUndo}>{t.undo}</Button>}
    </Task>
  );
}

function Afterwards({ sheetsLeft, ...status }: WalkStatus): ReactNode {
  const t = useTexts().move;
  return (
    <Task title={t.done} lead={t.former}>
      <LeftWithCustodians />
      <SheetsLeftNotice left={sheetsLeft} />
      <StepsAfterNewKey {...status} />
      <LinkButton look="primary" href="#/things">
        {t.toItems}
      </LinkButton>
    </Task>
  );
}

function Leaving({ message }: { message: string }): ReactNode {
  useEffect(() => {
    toast(message);
    leaveTask();
  }, [message]);
  return null;
}
