/** The screens of a sheet that has given its key, or never will. */
import { FileX, KeyRound, ShieldCheck } from "lucide-react";
import { type ReactNode, useState } from "react";
import { engine, lock } from "../../page/engine.js";
import { useTexts } from "../../page/language.js";
import { useAction } from "../../page/work.js";
import { ForgottenSecret } from "../../parts/secret/forgotten-secret.js";
import type { Level } from "../../settings/levels.js";
import { Button } from "../../ui/button.js";
import { Gate } from "../../ui/gate.js";
import { AskSupport, LeaveButton, ActionButton } from "./buttons.js";
import { SaveKey } from "./saving-key.js";

export function ChooseSecret(): ReactNode {
  const t = useTexts().sheetOpened;
  const action = useAction();
  return (
    <Gate icon={KeyRound} title={t.secret} lead={t.secretLead}>
      <ForgottenSecret
        canChange={() => engine().heldSheet.canChangeSecret()}
        action={action}
        onChosen={(secret, number) => engine().heldSheet.chooseSecret(secret, number)}
      />
      {!action.isRunning && <ActionButton look="quiet" label={t.onlyRead} work={() => engine().heldSheet.read()} />}
      {!action.isRunning && <SaveKey look="quiet" />}
    </Gate>
  );
}

/** For an owner who has no secret. One who keeps the key alone has lost its file, and needs a new one for the next visit. */
export function OwnKey({ level }: { level: Level }): ReactNode {
  const t = useTexts().sheetOpened;
  const [needsFile, setNeedsFile] = useState(level === "own");
  return (
    <Gate icon={ShieldCheck} tone="good" title={t.back} lead={level === "own" ? t.newFile : undefined}>
      <SaveKey look={needsFile ? "primary" : "plain"} onSaved={() => setNeedsFile(false)} />
      {!needsFile && <ActionButton label={t.enter} work={() => engine().heldSheet.enter()} />}
      <LeaveButton />
    </Gate>
  );
}

/** What an app without a vault shows. */
export function BareKey(): ReactNode {
  const t = useTexts().sheetOpened;
  return (
    <Gate icon={ShieldCheck} tone="good" title={t.key} lead={t.keyLead}>
      <SaveKey look="primary" />
      <LeaveButton />
    </Gate>
  );
}

export function OpensNothing({ reason }: { reason: "deleted" | "wornOut" | "damaged" }): ReactNode {
  const t = useTexts().sheetFails;
  const [title, lead] = t.reasons[reason];
  return (
    <Gate icon={FileX} tone="warning" title={title} lead={lead}>
      <Button onPress={lock}>{t.other}</Button>
      <AskSupport />
      <LeaveButton />
    </Gate>
  );
}
