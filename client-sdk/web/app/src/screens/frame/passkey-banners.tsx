import { touchPasskey } from "@custodian/client/passkey";
import { type ReactNode, useSyncExternalStore } from "react";
import type { Passkey } from "../../engine/passkeys/rules.js";
import { engine } from "../../page/engine.js";
import { useTexts } from "../../page/language.js";
import { useAction, useOnce } from "../../page/work.js";
import { handOver, otherOutput } from "../../parts/passkeys/touch.js";
import { Button } from "../../ui/button.js";
import { Notice } from "../../ui/notice.js";
import { ProblemNotice } from "../../ui/problem-notice.js";
import { toast } from "../../ui/toast.js";

export function PasskeyBanners(): ReactNode {
  const credential = useSyncExternalStore(otherOutput.subscribe, otherOutput.get);
  return credential && <SecondSlot credential={credential} />;
}

/** The offer takes the passkey from the verified list. So the vault cannot get the key sealed for a passkey that it has named itself. */
function SecondSlot({ credential }: { credential: string }): ReactNode {
  const t = useTexts().passkeyBanners;
  const [mayAdd, present] = useOnce(() => Promise.all([engine().passkeys.mayChange(), engine().passkeys.list()])).data ?? [];
  const passkey = present?.find((one) => one.credential === credential);
  const { run, isRunning, problem } = useAction();

  async function add(known: Passkey): Promise<void> {
    await engine().passkeys.add(handOver(await touchPasskey([known])), known.name);
    otherOutput.set(undefined);
    toast(t.ready);
  }
  if (!passkey || !mayAdd) {
    return null;
  }
  const actions = (
    <>
      <Button isPending={isRunning} onPress={() => run(() => add(passkey))}>
        {t.setUp}
      </Button>
      <Button onPress={() => otherOutput.set(undefined)}>{t.no}</Button>
    </>
  );
  return (
    <>
      <Notice title={t.second(<bdi>{passkey.name}</bdi>)} actions={actions}>
        {t.secondWhy}
      </Notice>
      <ProblemNotice problem={problem} />
    </>
  );
}
