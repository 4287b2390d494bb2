/** The questions of a walk, but for the one that saves a key. Each stands before something that cannot be taken back. */
import type { LockOut } from "@custodian/client/new-key";
import type { OwnSheet } from "@custodian/client/sheets";
import { type ReactNode, useState } from "react";
import type { WalkRequest } from "../../bridge/walk.js";
import { engine } from "../../page/engine.js";
import { useFormats } from "../../page/formats.js";
import { useTexts } from "../../page/language.js";
import { useAction, useOnce } from "../../page/work.js";
import { NewKeyFile } from "../../parts/key-file/new-key-file.js";
import { LockOutNotice } from "../../parts/logins/lock-out.js";
import { AskSecret } from "../../parts/secret/ask-secret.js";
import { isSameSecret, NewSecret } from "../../parts/secret/new-secret.js";
import { SheetNames } from "../../parts/sheets/names.js";
import { Confirm } from "../../parts/tasks/confirm.js";
import { Task } from "../../parts/tasks/task.js";
import { Button, LinkButton } from "../../ui/button.js";
import { Checkbox } from "../../ui/fields.js";
import { OldLoginNotice } from "../../ui/problem-notice.js";

interface PresentSecretProps {
  readonly goal: WalkRequest["goal"];
  readonly lockOut: LockOut | undefined;
  readonly onSecret: (secret: string) => Promise<void>;
}

export function PresentSecret({ goal, lockOut, onSecret }: PresentSecretProps): ReactNode {
  const t = useTexts().walkQuestions;
  const hasOtherKey = useOnce(() => engine().key.custodyStatus()).data?.hasOtherKey;
  return (
    <Task title={t.present} lead={goal === "leave" ? t.toLeave : hasOtherKey ? t.either : t.toReplace}>
      <LockOutNotice lockOut={lockOut} />
      <AskSecret label={goal === "leave" ? t.leave : t.next} onSecret={onSecret} />
      {goal !== "leave" && (
        <LinkButton look="quiet" href="#/protection/forgot">
          {t.forgot}
        </LinkButton>
      )}
    </Task>
  );
}

export function ShowFile({ lockOut, onShown }: { lockOut: LockOut | undefined; onShown: () => void }): ReactNode {
  const t = useTexts().walkQuestions;
  return (
    <Task title={t.replace}>
      <LockOutNotice lockOut={lockOut} />
      <Confirm label={t.next} onConfirmed={onShown} />
    </Task>
  );
}

export function WhoseSecret({ stored, onAnswer }: { stored: Date | undefined; onAnswer: (isMine: boolean) => void }): ReactNode {
  const t = useTexts().walkQuestions;
  const { dateAndTime } = useFormats();
  return (
    <Task title={t.whose} lead={t.begun(stored && dateAndTime(stored))}>
      <p>{t.doubt}</p>
      <Button onPress={() => onAnswer(true)}>{t.yes}</Button>
      <Button onPress={() => onAnswer(false)}>{t.no}</Button>
    </Task>
  );
}

export function DeleteSheets(props: { sheets: readonly OwnSheet[]; lockOut: LockOut | undefined; onAgreed: () => void }): ReactNode {
  const t = useTexts().sheetsThatGo;
  return (
    <Task title={t.title} lead={t.forNewKey}>
      <LockOutNotice lockOut={props.lockOut} />
      <SheetNames sheets={props.sheets} />
      <Button look="primary" onPress={props.onAgreed}>
        {t.agree}
      </Button>
      <LinkButton look="quiet" href="#/protection">
        {t.cancel}
      </LinkButton>
    </Task>
  );
}

export function GiveUpOthers({ onAgreed, onOtherSecret }: { onAgreed: () => void; onOtherSecret: () => void }): ReactNode {
  const t = useTexts().walkQuestions;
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

/** @param present Empty if the person has no secret yet. */
export function NewSecretOfWalk({ present, onChosen }: { present: string; onChosen: (secret: string) => Promise<false> }): ReactNode {
  const t = useTexts().walkQuestions;
  return (
    <Task title={present ? t.choose : t.chooseFirst} lead={present ? t.why : t.whyFirst}>
      <NewSecret
        label={present ? t.replace : t.move}
        action={useAction()}
        mistakeOf={(typed) => (present && isSameSecret(typed, present) ? t.same : undefined)}
        onChosen={onChosen}
      />
    </Task>
  );
}

export function NewFile({ onBack }: { onBack: (file: File) => void }): ReactNode {
  const t = useTexts().walkQuestions;
  const [file, setFile] = useState<File>();

  async function check(shown: File): Promise<void> {
    await engine().walk.checkNewFile(shown);
    setFile(shown);
  }
  return (
    <Task title={t.file} lead={t.keepBoth}>
      {file ? (
        <>
          <p>{t.ready(file.name)}</p>
          <OldLoginNotice />
          <Button look="primary" onPress={() => onBack(file)}>
            {t.replace}
          </Button>
        </>
      ) : (
        <NewKeyFile make={() => engine().walk.newFile()} onBack={check} />
      )}
    </Task>
  );
}
