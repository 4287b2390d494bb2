import { type ReactNode, useState } from "react";
import { engine } from "../../page/engine.js";
import { texts } from "../../page/language.js";
import { useAction } from "../../page/work.js";
import { Button } from "../../ui/button.js";
import { Notice } from "../../ui/notice.js";
import { NewSecret } from "../entrance/new-secret.js";
import { AskSecret } from "./ask-secret.js";

const useTexts = texts({
  en: {
    first: "First type the secret that you have now.",
    next: "Continue",
    change: "Change my secret",
    same: "That is your present secret. Choose another one.",
    keepBoth: "Keep both secrets for now",
    either: "If the change stopped halfway, either of them may be the one that unlocks. Try the new one first.",
    unchecked: "Your new secret is stored, but not every custodian has confirmed it. Unlocking with the new one finishes the change.",
    changed: "Your secret is changed",
    everywhere: "Use the new one from now on, on all your devices. The former one no longer works.",
    done: "Done",
  },
  de: {
    first: "Geben Sie zuerst Ihr jetziges Geheimnis ein.",
    next: "Weiter",
    change: "Geheimnis ändern",
    same: "Das ist Ihr jetziges Geheimnis. Wählen Sie ein anderes.",
    keepBoth: "Behalten Sie vorerst beide Geheimnisse",
    either: "Wurde die Änderung mittendrin unterbrochen, kann jedes der beiden das richtige sein. Versuchen Sie zuerst das neue.",
    unchecked:
      "Ihr neues Geheimnis ist gespeichert, aber nicht alle Verwahrer haben es bestätigt. Wenn Sie mit dem neuen entsperren, wird die Änderung abgeschlossen.",
    changed: "Ihr Geheimnis ist geändert",
    everywhere: "Verwenden Sie ab jetzt das neue, auf all Ihren Geräten. Das frühere gilt nicht mehr.",
    done: "Fertig",
  },
});

/** The content of a card. It needs no vault. */
export function ChangeSecret({ onDone }: { onDone: () => void }): ReactNode {
  const t = useTexts();
  const action = useAction();
  const [present, setPresent] = useState<string>();
  const [isFinished, setIsFinished] = useState<boolean>();

  async function confirm(secret: string): Promise<void> {
    await engine().key.confirm(secret);
    setPresent(secret);
  }
  async function change(secret: string): Promise<void> {
    setIsFinished(await engine().key.changeSecret(secret));
    setPresent(undefined);
  }
  if (isFinished !== undefined) {
    return (
      <>
        <Notice tone={isFinished ? "good" : "warning"} title={isFinished ? t.changed : t.keepBoth}>
          {isFinished ? t.everywhere : t.unchecked}
        </Notice>
        <Button autoFocus look="primary" onPress={onDone}>
          {t.done}
        </Button>
      </>
    );
  }
  return present === undefined ? (
    <>
      <p>{t.first}</p>
      <AskSecret label={t.next} onSecret={confirm} />
    </>
  ) : (
    <>
      <NewSecret
        label={t.change}
        action={action}
        mistakeOf={(secret) => (isSameSecret(secret, present) ? t.same : undefined)}
        onChosen={(secret) => action.run(() => change(secret))}
      />
      {action.problem && <Notice title={t.keepBoth}>{t.either}</Notice>}
    </>
  );
}

export function isSameSecret(one: string, other: string): boolean {
  return one.normalize("NFKC") === other.normalize("NFKC");
}
