import { Download, KeyRound, Mail, ShieldCheck } from "lucide-react";
import { type ReactNode, useState } from "react";
import { downloadFile } from "../../page/download.js";
import { engine, lockAllTabs } from "../../page/engine.js";
import { useTexts } from "../../page/language.js";
import { useAction } from "../../page/work.js";
import { AddressList } from "../../parts/email/address-list.js";
import { useAddresses } from "../../parts/email/use-addresses.js";
import { ChangeSecret } from "../../parts/secret/change-secret.js";
import { Button } from "../../ui/button.js";
import { Gate } from "../../ui/gate.js";
import { ProblemNotice } from "../../ui/problem-notice.js";

/** What an app without a vault shows behind the secret. */
export function KeyIsBack(): ReactNode {
  const t = useTexts().keyIsBack;
  const email = useTexts().email;
  const addresses = useAddresses();
  const { run, problem } = useAction();
  const [task, setTask] = useState<"secret" | "email">();
  if (task === "email" && addresses.data) {
    return (
      <Gate isWide icon={Mail} title={email.title} lead={email.why("custodians")}>
        <AddressList addresses={addresses} view={addresses.data} />
        <Button look="quiet" onPress={() => setTask(undefined)}>
          {email.back}
        </Button>
      </Gate>
    );
  }
  if (task === "secret") {
    return (
      <Gate icon={KeyRound} title={t.change}>
        <ChangeSecret onDone={() => setTask(undefined)} />
      </Gate>
    );
  }
  return (
    <Gate icon={ShieldCheck} tone="good" title={t.title} lead={t.lead}>
      <ProblemNotice problem={problem} />
      <Button look="primary" icon={Download} onPress={() => run(() => engine().rescue.keyFile().then(downloadFile))}>
        {t.download}
      </Button>
      <Button onPress={() => setTask("secret")}>{t.change}</Button>
      {addresses.data?.isOffered && <Button onPress={() => setTask("email")}>{email.title}</Button>}
      <Button look="quiet" onPress={lockAllTabs}>
        {t.lock}
      </Button>
    </Gate>
  );
}
