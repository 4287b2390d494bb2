import { type ReactNode, useState } from "react";
import { engine, useTopic } from "../../page/engine.js";
import { texts } from "../../page/language.js";
import { signOut, useSite } from "../../page/site.js";
import { useAction, useOnce } from "../../page/work.js";
import { Button, LinkButton } from "../../ui/button.js";
import { Dialog } from "../../ui/dialog.js";
import { Checkbox } from "../../ui/fields.js";
import { Notice } from "../../ui/notice.js";
import { ProblemNotice } from "../../ui/problem-notice.js";
import { CustodyProgress } from "../../ui/progress.js";
import { Confirm } from "./confirm.js";

const useTexts = texts({
  en: {
    warning: "This cannot be undone",
    what: "All your things are deleted, all sharing ends, and whoever keeps your key for you destroys it. If you use that key for anything else, download it first.",
    export: "Export first",
    spare: "Download the key",
    next: "Continue",
    stays:
      "Others keep what they have already read, and their receipts. Backups keep your encrypted data until their operators delete them.",
    understood: "I understand that nobody can bring my things back.",
    delete: "Delete everything",
    unfinished: "The deletion is not finished",
    stay: "Your things may be gone already. Keep this page open, and try again until your key is destroyed too.",
    done: "Your vault is deleted",
    gone: "Your things and your key are gone, also from this browser.",
    otherKeys: "The custodians still keep a key of yours from before or after a fresh start. Only its own secret can delete it.",
    signOut: "Close and sign out",
  },
  de: {
    warning: "Das lässt sich nicht rückgängig machen",
    what: "Ihre ganze Ablage wird gelöscht, alle Freigaben enden, und wer Ihren Schlüssel für Sie hütet, vernichtet ihn. Nutzen Sie ihn noch für anderes, laden Sie ihn vorher herunter.",
    export: "Erst exportieren",
    spare: "Schlüssel herunterladen",
    next: "Weiter",
    stays:
      "Andere behalten, was sie schon gelesen haben, und ihre Nachweise. Sicherungen enthalten Ihre verschlüsselten Daten, bis die Betreiber sie löschen.",
    understood: "Mir ist klar, dass niemand meine Ablage zurückholen kann.",
    delete: "Alles löschen",
    unfinished: "Das Löschen ist nicht abgeschlossen",
    stay: "Ihre Ablage ist vielleicht schon weg. Lassen Sie diese Seite offen und versuchen Sie es erneut, bis auch Ihr Schlüssel vernichtet ist.",
    done: "Ihr Tresor ist gelöscht",
    gone: "Ihre Ablage und Ihr Schlüssel sind weg, auch aus diesem Browser.",
    otherKeys: "Die Verwahrer haben noch einen Schlüssel von vor oder nach einem Neubeginn. Nur dessen eigenes Geheimnis kann ihn löschen.",
    signOut: "Schließen und abmelden",
  },
});

export function DeleteAll(): ReactNode {
  const t = useTexts();
  const [isConfirmed, setIsConfirmed] = useState(false);
  const hasSpare = useTopic("level") !== "own";
  const waysOut = (
    <>
      <LinkButton href="#/protection/export">{t.export}</LinkButton>
      {hasSpare && <LinkButton href="#/protection/spare">{t.spare}</LinkButton>}
    </>
  );
  return (
    <>
      <Notice tone="danger" title={t.warning} actions={!isConfirmed && waysOut}>
        {t.what}
      </Notice>
      {isConfirmed ? <LastStep /> : <Confirm label={t.next} onConfirmed={() => setIsConfirmed(true)} />}
    </>
  );
}

function LastStep(): ReactNode {
  const t = useTexts();
  const { login } = useSite();
  const { run, isRunning, problem } = useAction();
  const [isUnderstood, setIsUnderstood] = useState(false);
  const [isDone, setIsDone] = useState(false);

  function leave(): void {
    history.replaceState(null, "", location.pathname);
    void signOut(login);
  }
  async function deleteAll(): Promise<void> {
    await engine().deletion.run();
    setIsDone(true);
  }
  return (
    <>
      <p>{t.stays}</p>
      <Checkbox isChecked={isUnderstood} onChange={setIsUnderstood}>
        {t.understood}
      </Checkbox>
      {problem && (
        <Notice tone="warning" title={t.unfinished}>
          {t.stay}
        </Notice>
      )}
      <ProblemNotice problem={problem} />
      {isRunning && <CustodyProgress />}
      <Button look="danger" isDisabled={!isUnderstood} isPending={isRunning} onPress={() => run(deleteAll)}>
        {t.delete}
      </Button>
      {isDone && (
        <Dialog title={t.done} onClose={leave}>
          <p>{t.gone}</p>
          <OtherKeys />
          <Button look="primary" onPress={leave}>
            {t.signOut}
          </Button>
        </Dialog>
      )}
    </>
  );
}

/** A fresh start with a key file leaves the same key under another number. */
function OtherKeys(): ReactNode {
  const t = useTexts();
  const { kept = [] } = useOnce(() => engine().rescue.keys()).data ?? {};
  return kept.length > 0 && <Notice tone="warning">{t.otherKeys}</Notice>;
}
