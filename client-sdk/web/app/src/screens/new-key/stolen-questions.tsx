/** The questions that only some walks need. Each one stands before something that cannot be taken back. */
import { Download } from "lucide-react";
import { type ReactNode, useState } from "react";
import { download } from "../../page/download.js";
import { engine } from "../../page/engine.js";
import { useFormats } from "../../page/formats.js";
import { useTexts } from "../../page/language.js";
import { useAction } from "../../page/work.js";
import { Task } from "../../parts/tasks/task.js";
import { Button } from "../../ui/button.js";
import { Checkbox, Form, SecretField } from "../../ui/fields.js";
import { ProblemNotice } from "../../ui/problem-notice.js";
import { CustodyProgress } from "../../ui/progress.js";

export function WhoseSecret({ stored, onAnswer }: { stored: Date | undefined; onAnswer: (isMine: boolean) => void }): ReactNode {
  const t = useTexts().stolenQuestions;
  const { dateAndTime } = useFormats();
  return (
    <Task title={t.whose} lead={t.begun(stored && dateAndTime(stored))}>
      <p>{t.doubt}</p>
      <Button onPress={() => onAnswer(true)}>{t.yes}</Button>
      <Button onPress={() => onAnswer(false)}>{t.no}</Button>
    </Task>
  );
}

export function GiveUpUnseen({ onAgreed, onOtherSecret }: { onAgreed: () => void; onOtherSecret: () => void }): ReactNode {
  const t = useTexts().stolenQuestions;
  const [isAgreed, setIsAgreed] = useState(false);
  return (
    <Task title={t.unseen} lead={t.origin}>
      <Button onPress={onOtherSecret}>{t.otherSecret}</Button>
      <p>{t.destroys}</p>
      <Checkbox isChecked={isAgreed} onChange={setIsAgreed}>
        {t.agree}
      </Checkbox>
      <Button look="danger" isDisabled={!isAgreed} onPress={onAgreed}>
        {t.destroy}
      </Button>
    </Task>
  );
}

/** A page cannot see whether a download arrived. So the person must download the key, and then say that they have it. */
export function KeepPresentKey({ isStolen = true, onKept }: { isStolen?: boolean; onKept: () => void }): ReactNode {
  const t = useTexts().stolenQuestions;
  const { run, problem } = useAction();
  const [isOffered, setIsOffered] = useState(false);

  async function save(): Promise<void> {
    const file = await engine().theft.presentKey();
    download(file, file.name);
    setIsOffered(true);
  }
  return (
    <Task title={t.keep} lead={isStolen ? `${t.why} ${t.revoke}` : t.why}>
      <ProblemNotice problem={problem} />
      <Button look={isOffered ? "plain" : "primary"} icon={Download} onPress={() => run(save)}>
        {t.download}
      </Button>
      {isOffered && <HasFile onKept={onKept} />}
    </Task>
  );
}

/** The walk that is being finished has offered the file before its first step, perhaps on another device. */
export function KeepFormerKey({ onKept }: { onKept: () => void }): ReactNode {
  const t = useTexts().stolenQuestions;
  const [isAsking, setIsAsking] = useState(false);

  async function save(secret: string): Promise<void> {
    const file = await engine().theft.formerKey(secret);
    download(file, file.name);
    setIsAsking(false);
  }
  return (
    <Task title={t.keep} lead={`${t.why} ${t.revoke}`}>
      <p>{t.again}</p>
      {isAsking ? (
        <FormerSecret onSecret={save} />
      ) : (
        <Button icon={Download} onPress={() => setIsAsking(true)}>
          {t.download}
        </Button>
      )}
      <HasFile onKept={onKept} />
    </Task>
  );
}

/** The custodians describe only the attempts of the new secret, and this costs none of those. */
function FormerSecret({ onSecret }: { onSecret: (secret: string) => Promise<void> }): ReactNode {
  const t = useTexts().stolenQuestions;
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
      <SecretField autoFocus label={t.former} hint={t.limited} value={secret} onChange={change} isReadOnly={isRunning} />
      <ProblemNotice problem={problem} />
      {problem?.attemptsLeft !== undefined && <p>{t.attemptsLeft(problem.attemptsLeft)}</p>}
      {isRunning && <CustodyProgress />}
      <Button type="submit" icon={Download} isPending={isRunning}>
        {t.download}
      </Button>
    </Form>
  );
}

function HasFile({ onKept }: { onKept: () => void }): ReactNode {
  const t = useTexts().stolenQuestions;
  const [isSaved, setIsSaved] = useState(false);
  return (
    <>
      <Checkbox isChecked={isSaved} onChange={setIsSaved}>
        {t.saved}
      </Checkbox>
      <Button look={isSaved ? "primary" : "plain"} isDisabled={!isSaved} onPress={onKept}>
        {t.next}
      </Button>
    </>
  );
}
