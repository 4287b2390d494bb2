import { CloudOff } from "lucide-react";
import { type ReactNode, Suspense, useEffect, useState } from "react";
import type { Problem } from "../../bridge/problem.js";
import { lock } from "../../page/engine.js";
import { useTexts } from "../../page/language.js";
import { useSite } from "../../page/site.js";
import { Button } from "../../ui/button.js";
import { Gate } from "../../ui/gate.js";
import { ProblemNotice } from "../../ui/problem-notice.js";
import { CustodyProgress, Progress } from "../../ui/progress.js";
import { StolenWhileLocked } from "../rescue/lazy.js";
import { KeyFileInstead } from "./lazy.js";

export function LookingForKey(): ReactNode {
  return (
    <Gate title={useTexts().looking.looking}>
      <CustodyProgress />
    </Gate>
  );
}

/** Stands in for a screen whose code is on its way. */
export function LoadingScreen(): ReactNode {
  const t = useTexts().looking;
  return (
    <Gate title={t.looking}>
      <Progress label={t.loading} />
    </Gate>
  );
}

/** The servers did not say whether the person has a key. So the app must not offer to make one. */
export function KeyUnknown({ problem }: { problem: Problem }): ReactNode {
  const t = useTexts().looking;
  const cantGetIn = useTexts().cantGetIn;
  const [isStolen, setIsStolen] = useState(false);
  const { levels, service } = useSite().settings;
  useEffect(() => {
    addEventListener("online", lock);
    return () => removeEventListener("online", lock);
  }, []);
  const quiet = (label: string): ReactNode => (
    <Button look="quiet" onPress={() => setIsStolen(!isStolen)}>
      {label}
    </Button>
  );
  return isStolen ? (
    <StolenWhileLocked back={quiet(cantGetIn.back)} />
  ) : (
    <Gate icon={CloudOff} tone="warning" title={t.unknown}>
      <ProblemNotice problem={problem} />
      <Button look="primary" onPress={lock}>
        {t.retry}
      </Button>
      <Suspense>
        {(levels.includes("own") || service) && ["custody.tooFew", "serviceFails"].includes(problem.kind) && <KeyFileInstead />}
      </Suspense>
      {problem.kind === "custody.tooFew" && quiet(cantGetIn.ways.stolen[0])}
    </Gate>
  );
}
