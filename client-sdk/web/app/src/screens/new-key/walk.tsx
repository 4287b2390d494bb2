/** Shows the questions and the steps of a walk to a new key, in the order in which the SDK names them. A reload begins a new walk. */
import { proxy } from "comlink";
import { type ReactNode, useEffect, useEffectEvent, useState } from "react";
import type { Problem } from "../../bridge/problem.js";
import type { WalkPrompt, WalkStatus, WalkRequest } from "../../bridge/walk.js";
import { engine, lock, useTopic } from "../../page/engine.js";
import { saveSecret, useNameOfSecret } from "../../page/password-manager.js";
import { useAction } from "../../page/work.js";
import { useForgettingPasskeys } from "../../parts/passkeys/forgetting.js";
import { DeleteSheets, GiveUpOthers, NewFile, NewSecretOfWalk, PresentSecret, ShowFile, WhoseSecret } from "./questions.js";
import { SaveKey } from "./save-key.js";
import { Steps } from "./steps.js";

interface WalkProps {
  readonly wish: WalkRequest;
  readonly done: (status: WalkStatus) => ReactNode;
  /** Another way on after a problem, if there is one. */
  readonly wayOut?: (problem: Problem) => ReactNode;
}

export function Walk(props: WalkProps): ReactNode {
  const [round, setRound] = useState(0);
  return <OneTry key={round} {...props} onBeginAgain={() => setRound(round + 1)} />;
}

function OneTry({ wish, done, wayOut, onBeginAgain }: WalkProps & { onBeginAgain: () => void }): ReactNode {
  const action = useAction();
  const [prompt, setPrompt] = useState<WalkPrompt>();
  const [status, setStatus] = useState<WalkStatus>({});
  const [secret, setSecret] = useState("");
  const nameOfSecret = useNameOfSecret();
  const isTheft = wish.goal === "theft";
  const hasSecret = useTopic("level") === "custodians";
  const isAtCustodians = hasSecret && !wish.newHolder;
  const hadPasskeys = useForgettingPasskeys(prompt?.name === "done" && status.steps?.includes("settle") === true);

  const hear = (more: WalkStatus): void => setStatus((before) => ({ ...before, ...more }));
  const begin = useEffectEvent(() => action.run(async () => setPrompt(await engine().walk.begin(wish, proxy(hear)))));
  useEffect(() => {
    const { walk } = engine();
    begin();
    // After a lock, the worker refuses the call.
    return () => void walk.leave().catch(() => undefined);
  }, []);

  if (!prompt || action.isRunning || action.problem) {
    // After a step, this tab's key may no longer open the vault. Only a secret leads on without a new unlocking.
    const mustLock = status.at !== undefined && status.steps?.[status.at] !== "prepare" && !(isTheft && isAtCustodians);
    const { problem } = action;
    return (
      <Steps {...{ status, problem }} hasTwoSecrets={isTheft && isAtCustodians} onAgain={mustLock ? lock : onBeginAgain}>
        {problem && wayOut?.(problem)}
      </Steps>
    );
  }
  const answer = (value: boolean | string | Blob, newest = secret): void =>
    action.run(async () => {
      const next = await engine().walk.answer(prompt.name, value);
      setPrompt(next);
      // Until the last step the person may need the former secret. By then a lock may have taken this screen away.
      if (next.name === "done" && newest !== "" && (isAtCustodians || wish.newHolder === "custodians")) {
        saveSecret(nameOfSecret, newest);
      }
    });
  async function trySecret(typed: string): Promise<void> {
    await engine().walk.trySecret(typed);
    setSecret(typed);
    answer(true, typed);
  }
  function chooseSecret(chosen: string): Promise<false> {
    setSecret(chosen);
    answer(chosen, chosen);
    return Promise.resolve(false);
  }
  function deleteSheets(): void {
    hear({ hadSheets: true });
    answer(true);
  }
  switch (prompt.name) {
    case "secret":
      return <PresentSecret goal={wish.goal} lockOut={status.lockOut} onSecret={trySecret} />;
    case "showFile":
      return <ShowFile lockOut={status.lockOut} onShown={() => answer(true)} />;
    case "ownWalk":
      return <WhoseSecret stored={prompt.stored} onAnswer={answer} />;
    case "deleteSheets":
      return <DeleteSheets sheets={prompt.sheets} lockOut={status.lockOut} onAgreed={deleteSheets} />;
    case "giveUp":
      return <GiveUpOthers onAgreed={() => answer(true)} onOtherSecret={onBeginAgain} />;
    case "saveKey":
      return <SaveKey {...prompt} isStolen={isTheft} onAnswer={answer} />;
    case "newSecret":
      return <NewSecretOfWalk present={secret} onChosen={chooseSecret} />;
    case "newFile":
      return <NewFile onBack={answer} />;
    case "done":
      return done({ ...status, hadPasskeys });
  }
}
