import { touchPasskey } from "@custodian/client/passkey";
import { type ReactNode, useSyncExternalStore } from "react";
import type { Passkey } from "../../engine/passkeys/rules.js";
import { engine } from "../../page/engine.js";
import { useTexts } from "../../page/language.js";
import { useRoute } from "../../page/route.js";
import { useAction, useOnce } from "../../page/work.js";
import { handOver, otherOutput } from "../../parts/passkeys/touch.js";
import { Button, LinkButton } from "../../ui/button.js";
import { Notice } from "../../ui/notice.js";
import { ProblemNotice } from "../../ui/problem-notice.js";
import { toast } from "../../ui/toast.js";

export function PasskeyBanners(): ReactNode {
  const credential = useSyncExternalStore(otherOutput.subscribe, otherOutput.get);
  const [place, task] = useRoute();
  return (
    <>
      {/* A task may ask for the secret, so the banner looks again after each one. */}
      {(place !== "protection" || !task) && <SecretStanding />}
      {credential && <SecondSlot credential={credential} />}
    </>
  );
}

/** It says nothing while the custodians are away, because the person could do nothing. */
function SecretStanding(): ReactNode {
  const t = useTexts().passkeyBanners;
  const { data: standing, retry } = useOnce(() => engine().practice.standing(Date.now()));
  const { run } = useAction();
  if (standing === "lost") {
    return (
      <Notice tone="danger" title={t.lost} actions={<LinkButton href="#/protection/forgot">{t.choose}</LinkButton>}>
        {t.lostWhy}
      </Notice>
    );
  }
  const actions = (
    <>
      <LinkButton href="#/protection/practise">{t.practise}</LinkButton>
      <Button onPress={() => run(() => engine().practice.putOff(Date.now()).then(retry))}>{t.later}</Button>
    </>
  );
  return (
    standing === "due" && (
      <Notice title={t.due} actions={actions}>
        {t.dueWhy}
      </Notice>
    )
  );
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
