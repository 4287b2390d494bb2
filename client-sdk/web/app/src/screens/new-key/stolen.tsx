/** "My device was stolen": what only the person can do, before the walk and after it. */
import { FileLock, Handshake, History, KeyRound, MonitorSmartphone, Undo2, UserCheck } from "lucide-react";
import { type ReactNode, useState } from "react";
import type { Problem } from "../../bridge/problem.js";
import type { WalkStatus, WalkRequest } from "../../bridge/walk.js";
import { engine, useTopic } from "../../page/engine.js";
import { useTexts } from "../../page/language.js";
import { useRoute } from "../../page/route.js";
import { useSite } from "../../page/site.js";
import { useAddresses } from "../../parts/email/use-addresses.js";
import { LeftWithCustodians } from "../../parts/levels/left-with-custodians.js";
import { LevelChoice } from "../../parts/levels/level-choice.js";
import { LockOutNotice, SignInFirst } from "../../parts/logins/lock-out.js";
import { StepsAfterNewKey } from "../../parts/safety/steps-after-new-key.js";
import { SheetsLeftNotice } from "../../parts/sheets/sheets-left-notice.js";
import { Task } from "../../parts/tasks/task.js";
import { type Level, levelsAbove } from "../../settings/levels.js";
import { LinkButton } from "../../ui/button.js";
import { Points } from "../../ui/gate.js";
import { Waiting } from "../../ui/progress.js";
import { NewLevel } from "./new-level.js";
import { Walk } from "./walk.js";

/** @param isFileLost Somebody may find a lost key file, so it counts as stolen. */
export function Stolen({ isFileLost = false }: { isFileLost?: boolean }): ReactNode {
  const [t, { passkeys }] = [useWording(), useTexts()];
  const level = useTopic("level");
  const { levels } = useSite().settings;
  const [phase, setPhase] = useState<WalkRequest | Level>();

  function begin(): void {
    void engine().unfinishedWalks.noteTheft();
    setPhase({ goal: "theft" });
  }
  /** A key file needs no server, so it is a way out also where the settings do not offer it. */
  function otherLevels({ kind }: Problem): ReactNode {
    const isStuck = level === "service" && (kind === "serviceLocked" || kind === "custody.hasKey");
    return isStuck ? <LevelChoice levels={levelsAbove(level, [...levels, "own"])} onChosen={setPhase} /> : undefined;
  }
  if (typeof phase === "string") {
    return <NewLevel level={phase} onAgreed={(wish) => setPhase({ ...wish, goal: "theft" })} />;
  }
  return phase ? (
    <Walk wish={phase} wayOut={otherLevels} done={(status) => <Afterwards {...status} />} />
  ) : (
    <Task title={isFileLost ? passkeys.lostFile : t.title} lead={isFileLost ? t.fileMayBeFound : t.lead}>
      <SignInFirst onSignedIn={begin}>
        <Points
          points={[
            [KeyRound, level === "custodians" ? t.replaces : t.replacesKey],
            [Handshake, t.ends],
            [Undo2, t.resumes],
          ]}
        />
      </SignInFirst>
    </Task>
  );
}

/** A person who distrusts the website takes the same steps, but has lost no device. */
function useWording(): ReturnType<typeof useTexts>["stolen"] {
  const { stolen, extension } = useTexts();
  return useRoute()[2] === "website" ? { ...stolen, ...extension.replacement } : stolen;
}

function Afterwards({ lockOut, sheetsLeft, ...status }: WalkStatus): ReactNode {
  const t = useWording();
  const level = useTopic("level");
  const addresses = useAddresses();
  const isLockedOut = [lockOut?.vault, ...(lockOut?.nodes.values() ?? [])].every((result) => result === "ended");
  return (
    <Task title={t.done} lead={t.left}>
      {!isLockedOut && <LockOutNotice lockOut={lockOut} isTheft={false} />}
      {!isLockedOut && level === "service" && <p>{t.repeat}</p>}
      {level === "custodians" && [...(lockOut?.nodes.values() ?? [])].includes("failed") && <p>{t.toldLater}</p>}
      <LeftWithCustodians />
      <SheetsLeftNotice left={sheetsLeft} />
      {addresses.data || addresses.problem ? <NextStep sendsMail={addresses.data?.sendsMail ?? true} /> : <Waiting />}
      <details>
        <summary>{t.more}</summary>
        <div className="stack">
          <Points
            points={[
              [History, t.changes],
              [UserCheck, t.contacts],
              [MonitorSmartphone, t.devices[level]],
              [FileLock, t.files],
            ]}
          />
          <StepsAfterNewKey {...status} />
        </div>
      </details>
    </Task>
  );
}

/** Only this screen asks for a look at the addresses. The safety card brings up all other steps, one at a time. */
function NextStep({ sendsMail }: { sendsMail: boolean }): ReactNode {
  const [advice, action] = useTexts().stolen.next[sendsMail ? "addresses" : "items"];
  return (
    <>
      <p>{advice}</p>
      <LinkButton look="primary" href={sendsMail ? "#/protection/email" : "#/things"}>
        {action}
      </LinkButton>
    </>
  );
}
