/** The questions that only some walks need. Each one stands before something that cannot be taken back. */
import { Download } from "lucide-react";
import { type ReactNode, useState } from "react";
import { download } from "../../../page/download.js";
import { engine } from "../../../page/engine.js";
import { useFormats } from "../../../page/formats.js";
import { texts } from "../../../page/language.js";
import { useAction } from "../../../page/work.js";
import { Button } from "../../../ui/button.js";
import { Checkbox, Form, SecretField } from "../../../ui/fields.js";
import { ProblemNotice } from "../../../ui/problem-notice.js";
import { CustodyProgress } from "../../../ui/progress.js";
import { Task } from "../task.js";

const useTexts = texts({
  en: {
    whose: "Did you choose this secret after the theft?",
    begun: (time: string | undefined) => `It seems to be from a replacement of your key that was interrupted${time ? ` (${time})` : ""}.`,
    doubt: "Say yes only if you chose it then, and no device was stolen since. In doubt, begin again: that does no harm.",
    yes: "Yes, go on from there",
    no: "No, begin again",
    unseen: "The custodians keep another key of yours",
    origin: "It is probably from an earlier try that was interrupted. If you chose a new secret then and still know it, go on with that.",
    destroys: "Otherwise that other key must be destroyed. Your vault does not need it.",
    otherSecret: "Type the other secret",
    agree: "I use that other key for nothing else.",
    destroy: "Go on, and destroy it",
    keep: "Save your former key",
    why: "This app did not make it, so other files or programs may need it. Its holders will destroy it.",
    revoke: "Wherever else you use it, revoke it: the thief has it too.",
    download: "Download the former key",
    saved: "I have the file in a safe place.",
    again: "It was offered as a file when this began. If you no longer have that, type your secret from before the theft.",
    former: "Your secret from before the theft",
    attemptsLeft: (left: number) => `Attempts left for the former secret: ${left}`,
    limited: "You have only a few attempts. They do not count against your new secret.",
    next: "Continue",
  },
  de: {
    whose: "Haben Sie dieses Geheimnis nach dem Diebstahl gewählt?",
    begun: (time: string | undefined) =>
      `Es scheint von einem unterbrochenen Austausch Ihres Schlüssels zu stammen${time ? ` (${time})` : ""}.`,
    doubt:
      "Sagen Sie nur Ja, wenn Sie es damals gewählt haben und seither kein Gerät gestohlen wurde. Im Zweifel beginnen Sie neu: Das schadet nicht.",
    yes: "Ja, dort weitermachen",
    no: "Nein, neu beginnen",
    unseen: "Die Verwahrer hüten noch einen Schlüssel von Ihnen",
    origin:
      "Er stammt wohl von einem unterbrochenen Versuch. Haben Sie damals ein neues Geheimnis gewählt und kennen es noch, machen Sie damit weiter.",
    destroys: "Sonst muss dieser andere Schlüssel vernichtet werden. Ihr Tresor braucht ihn nicht.",
    otherSecret: "Das andere Geheimnis eingeben",
    agree: "Ich nutze diesen anderen Schlüssel für nichts sonst.",
    destroy: "Weiter und ihn vernichten",
    keep: "Sichern Sie Ihren früheren Schlüssel",
    why: "Diese App hat ihn nicht erzeugt, andere Dateien oder Programme könnten ihn also brauchen. Wer ihn hütet, wird ihn vernichten.",
    revoke: "Widerrufen Sie ihn überall, wo Sie ihn sonst nutzen: Der Dieb hat ihn auch.",
    download: "Früheren Schlüssel herunterladen",
    saved: "Ich habe die Datei an einem sicheren Ort.",
    again: "Er wurde zu Beginn als Datei angeboten. Haben Sie sie nicht mehr, geben Sie Ihr Geheimnis von vor dem Diebstahl ein.",
    former: "Ihr Geheimnis von vor dem Diebstahl",
    attemptsLeft: (left: number) => `Verbleibende Versuche für das frühere Geheimnis: ${left}`,
    limited: "Sie haben nur wenige Versuche. Für Ihr neues Geheimnis zählen sie nicht.",
    next: "Weiter",
  },
});

export function WhoseSecret({ stored, onAnswer }: { stored: Date | undefined; onAnswer: (isMine: boolean) => void }): ReactNode {
  const t = useTexts();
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
  const t = useTexts();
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
  const t = useTexts();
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
  const t = useTexts();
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
  const t = useTexts();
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
  const t = useTexts();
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
