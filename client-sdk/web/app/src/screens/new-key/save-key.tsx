import type { KeyToSave } from "@custodian/client/new-key";
import { Download } from "lucide-react";
import { type ReactNode, useState } from "react";
import { downloadFile } from "../../page/download.js";
import { engine } from "../../page/engine.js";
import { useTexts } from "../../page/language.js";
import { useAction } from "../../page/work.js";
import { Task } from "../../parts/tasks/task.js";
import { Button } from "../../ui/button.js";
import { Checkbox, Form, NameOfSecret, SecretField } from "../../ui/fields.js";
import { ProblemNotice } from "../../ui/problem-notice.js";
import { CustodyProgress } from "../../ui/progress.js";

interface SaveKeyProps extends Omit<KeyToSave, "read"> {
  readonly isStolen: boolean;
  readonly onAnswer: (isSaved: boolean) => void;
}

/** A page cannot see whether a download arrived. So the person downloads the key, and then says that they have it. */
export function SaveKey({ which, isRequired, needsSecret, isStolen, onAnswer }: SaveKeyProps): ReactNode {
  const t = useTexts().saveKey;
  const { run, problem } = useAction();
  const [state, setState] = useState<"asking" | "offered">();
  const [isSaved, setIsSaved] = useState(false);

  async function save(formerSecret?: string): Promise<void> {
    downloadFile(await engine().walk.fileToSave(formerSecret));
    setState("offered");
  }
  return (
    <Task title={t[which].title} lead={t[which].why}>
      {isRequired && <p>{isStolen ? `${t.required} ${t.revoke}` : t.required}</p>}
      {needsSecret && <p>{t.again}</p>}
      <ProblemNotice problem={problem} />
      {state === "asking" ? (
        <FormerSecret onSecret={save} />
      ) : (
        <Button
          look={state || needsSecret ? "plain" : "primary"}
          icon={Download}
          onPress={() => (needsSecret && !state ? setState("asking") : run(save))}
        >
          {t[which].download}
        </Button>
      )}
      {(state === "offered" || needsSecret) && (
        <>
          <Checkbox isChecked={isSaved} onChange={setIsSaved}>
            {t.saved}
          </Checkbox>
          <Button look={isSaved ? "primary" : "plain"} isDisabled={!isSaved} onPress={() => onAnswer(true)}>
            {t.next}
          </Button>
        </>
      )}
      {!isRequired && (
        <Button look="quiet" onPress={() => onAnswer(false)}>
          {t.skip}
        </Button>
      )}
    </Task>
  );
}

/** The custodians describe only the attempts of the new secret, and this costs none of those. */
function FormerSecret({ onSecret }: { onSecret: (secret: string) => Promise<void> }): ReactNode {
  const t = useTexts().saveKey;
  const { run, isRunning, problem, clear } = useAction();
  const [secret, setSecret] = useState("");
  // The same wrong secret again would only cost another attempt.
  const isWrong = problem?.kind === "custody.wrongSecret";

  function change(typed: string): void {
    clear();
    setSecret(typed);
  }
  return (
    <Form onSubmit={() => (isWrong ? undefined : run(() => onSecret(secret)))}>
      <NameOfSecret isFormer />
      <SecretField autoFocus label={t.formerSecret} hint={t.limited} value={secret} onChange={change} isReadOnly={isRunning} />
      <ProblemNotice problem={problem} />
      {problem?.attemptsLeft !== undefined && <p>{t.attemptsLeft(problem.attemptsLeft)}</p>}
      {isRunning && <CustodyProgress />}
      <Button type="submit" icon={Download} isPending={isRunning}>
        {t.former.download}
      </Button>
    </Form>
  );
}
