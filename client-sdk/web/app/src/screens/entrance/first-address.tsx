import { Mail } from "lucide-react";
import { type ReactNode, useEffect } from "react";
import { useTexts } from "../../page/language.js";
import { useAction } from "../../page/work.js";
import { useAddressField } from "../../parts/email/address-field.js";
import { AddressList } from "../../parts/email/address-list.js";
import { type Addresses, useAddresses } from "../../parts/email/use-addresses.js";
import { Button } from "../../ui/button.js";
import { Form } from "../../ui/fields.js";
import { Gate } from "../../ui/gate.js";
import { ProblemNotice, QueryProblem } from "../../ui/problem-notice.js";
import { Waiting } from "../../ui/progress.js";

/** The last step of the first use, if some server sends mail. The key is kept by now, and every state has a button that leads on. */
export function FirstAddress({ onDone }: { onDone: () => void }): ReactNode {
  const t = useTexts().email;
  const { looking } = useTexts().looking;
  const addresses = useAddresses();
  const { data: view, problem, lastChange } = addresses;
  const isSaved = lastChange?.add !== undefined && view?.present.length === 1 && !view.servers.some(({ failure }) => failure);
  const cannotAsk = !lastChange && ((problem !== undefined && problem.kind !== "offline") || view?.sendsMail === false);
  const isNeedless = isSaved || cannotAsk;
  useEffect(() => (isNeedless ? onDone() : undefined), [isNeedless, onDone]);

  if (!view || isNeedless) {
    return (
      <Gate title={looking}>
        {problem?.kind === "offline" ? <QueryProblem query={addresses} /> : <Waiting />}
        <Button look="quiet" onPress={onDone}>
          {t.next}
        </Button>
      </Gate>
    );
  }
  if (!lastChange && view.present.length === 0) {
    return <Ask addresses={addresses} onSkip={onDone} />;
  }
  // The person sees which servers have failed, and addresses from before, which may be a thief's.
  return (
    <Gate isWide icon={Mail} title={t.title} lead={lastChange ? undefined : t.fromBefore}>
      <AddressList addresses={addresses} view={view} />
      <Button look="primary" onPress={onDone}>
        {t.next}
      </Button>
    </Gate>
  );
}

function Ask({ addresses, onSkip }: { addresses: Addresses; onSkip: () => void }): ReactNode {
  const t = useTexts().email;
  const { field, add } = useAddressField(addresses);
  const { run, isRunning, problem } = useAction();
  return (
    <Gate icon={Mail} title={t.ask} lead={t.askWhy}>
      <Form onSubmit={() => run(add)}>
        {field}
        <ProblemNotice problem={problem} />
        <Button type="submit" look="primary" isPending={isRunning}>
          {t.save}
        </Button>
      </Form>
      <Button look="quiet" onPress={onSkip}>
        {t.skip}
      </Button>
    </Gate>
  );
}
