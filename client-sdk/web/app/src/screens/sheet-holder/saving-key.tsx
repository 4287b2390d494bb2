/** Once a sheet has opened, its holder can save the key, whatever the vault does. */
import { Download, FileKey, LogIn, UserRoundCheck } from "lucide-react";
import type { ComponentProps, ReactNode } from "react";
import type { OwnersLogin } from "../../bridge/held-sheet.js";
import type { Problem } from "../../bridge/problem.js";
import { downloadFile } from "../../page/download.js";
import { engine } from "../../page/engine.js";
import { useTexts } from "../../page/language.js";
import { Gate, Points } from "../../ui/gate.js";
import { ProblemNotice } from "../../ui/problem-notice.js";
import { AskSupport, LeaveButton, ActionButton } from "./buttons.js";

export function SaveKey({
  look = "plain",
  onSaved,
}: Pick<ComponentProps<typeof ActionButton>, "look"> & { onSaved?: () => void }): ReactNode {
  async function save(): Promise<void> {
    downloadFile(await engine().heldSheet.keyFile());
    onSaved?.();
  }
  return <ActionButton look={look} icon={Download} label={useTexts().sheetOpened.download} work={save} />;
}

/** Only the owner's login can add a pass. With that login, the key opens the vault without one. */
export function NoPass({ login: { issuer, subject } }: { login: OwnersLogin }): ReactNode {
  const t = useTexts().sheetKey;
  return (
    <Gate icon={FileKey} tone="warning" title={t.noPass} lead={t.noPassLead}>
      <SaveKey look="primary" />
      <Points
        points={[
          [FileKey, t.keep],
          [UserRoundCheck, t.ask],
          [LogIn, t.signIn],
        ]}
      />
      <p className="owners-login small">
        {t.provider} <bdi className="code">{issuer}</bdi> {t.account} <bdi className="code">{subject}</bdi>
      </p>
      <details>
        <summary className="muted small">{t.why}</summary>
        <p>{t.because}</p>
      </details>
      <ActionButton look="plain" label={t.retry} work={() => engine().heldSheet.open()} />
      <AskSupport />
      <LeaveButton />
    </Gate>
  );
}

export function VaultFails({ problem }: { problem: Problem }): ReactNode {
  const t = useTexts().sheetKey;
  return (
    <Gate icon={FileKey} tone="warning" title={t.fails} lead={t.failsLead}>
      <SaveKey look="primary" />
      <p>{t.keep}</p>
      <ProblemNotice problem={problem} />
      <ActionButton look="plain" label={t.retry} work={() => engine().heldSheet.open()} />
      <LeaveButton />
    </Gate>
  );
}
