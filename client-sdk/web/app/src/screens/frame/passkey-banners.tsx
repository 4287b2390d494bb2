import { type ReactNode, useSyncExternalStore } from "react";
import type { Passkey } from "../../engine/passkeys/rules.js";
import { engine } from "../../page/engine.js";
import { useTexts } from "../../page/language.js";
import { useSite } from "../../page/site.js";
import { useAction, useOnce } from "../../page/work.js";
import { askPasskey, hasUsedHostsPasskey, otherOutput } from "../../parts/passkeys/touch.js";
import { Button, LinkButton } from "../../ui/button.js";
import { Notice } from "../../ui/notice.js";
import { ProblemNotice } from "../../ui/problem-notice.js";
import { toast } from "../../ui/toast.js";

export function PasskeyBanners(): ReactNode {
  const credential = useSyncExternalStore(otherOutput.subscribe, otherOutput.get);
  const isOfHost = useSyncExternalStore(hasUsedHostsPasskey.subscribe, hasUsedHostsPasskey.get);
  return credential ? <SecondSlot credential={credential} /> : isOfHost && <PasskeyForExtension />;
}

/** The app's host can ask for a passkey that was made there, in any browser without the extension. */
function PasskeyForExtension(): ReactNode {
  const { extension: t, passkeyBanners } = useTexts();
  const close = (): void => hasUsedHostsPasskey.set(false);
  const actions = (
    <>
      <LinkButton href="#/protection/passkey" onClick={close}>
        {t.addPasskey}
      </LinkButton>
      <Button onPress={close}>{passkeyBanners.no}</Button>
    </>
  );
  return (
    <Notice isLive title={t.newPasskey} actions={actions}>
      {t.newPasskeyWhy}
    </Notice>
  );
}

/** The offer takes the passkey from the verified list. So the vault cannot get the key sealed for a passkey that it has named itself. */
function SecondSlot({ credential }: { credential: string }): ReactNode {
  const t = useTexts().passkeyBanners;
  const { settings } = useSite();
  const [mayAdd, present] = useOnce(() => Promise.all([engine().passkeys.mayChange(), engine().passkeys.list()])).data ?? [];
  const passkey = present?.find((one) => one.credential === credential);
  const { run, isRunning, problem } = useAction();

  async function add(known: Passkey): Promise<void> {
    await engine().passkeys.add(await askPasskey([known], settings), known.name);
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
