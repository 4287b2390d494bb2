/** What only the person can do, before the walk and after it. */
import { FileLock, Fingerprint, Handshake, History, KeyRound, LogOut, MonitorSmartphone, Undo2, UserCheck } from "lucide-react";
import type { ReactNode } from "react";
import { useTopic } from "../../page/engine.js";
import { useFormats } from "../../page/formats.js";
import { useTexts } from "../../page/language.js";
import { useSite } from "../../page/site.js";
import { Task } from "../../parts/tasks/task.js";
import { loginOf } from "../../settings/settings.js";
import { Button, LinkButton } from "../../ui/button.js";
import { Points } from "../../ui/gate.js";
import { Notice } from "../../ui/notice.js";

export function Beforehand({ onNext }: { onNext: () => void }): ReactNode {
  const t = useTexts().stolenAdvice;
  const { duration } = useFormats();
  const hasSecret = useTopic("level") === "custodians";
  const { issuer, lives } = loginOf(useSite().settings);
  return (
    <Task title={t.title} lead={t.lead}>
      <Notice tone="warning" title={t.first}>
        {t.provider(new URL(issuer).host, duration(1000 * Math.max(lives.custody, lives.vault)))}
      </Notice>
      <Points
        points={[
          [KeyRound, hasSecret ? t.replaces : t.replacesKey],
          [Handshake, t.ends],
          [Undo2, t.resumes],
        ]}
      />
      <Button look="primary" onPress={onNext}>
        {t.next}
      </Button>
    </Task>
  );
}

export function Afterwards(): ReactNode {
  const t = useTexts().stolenAdvice;
  const { issuer } = loginOf(useSite().settings);
  return (
    <Task title={t.done} lead={t.left}>
      <Points
        points={[
          [LogOut, t.signOut(new URL(issuer).host)],
          [History, t.changes],
          [UserCheck, t.contacts],
          [Handshake, t.share],
          [MonitorSmartphone, t.devices],
          [Fingerprint, t.passkeys],
          [FileLock, t.files],
        ]}
      />
      <LinkButton look="primary" href="#/contacts">
        {t.toContacts}
      </LinkButton>
    </Task>
  );
}
