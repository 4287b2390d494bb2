import { touchPasskey } from "@custodian/client/passkey";
import { Fingerprint } from "lucide-react";
import { type ReactNode, useSyncExternalStore } from "react";
import type { PasskeyOffer } from "../../engine/passkeys/unlocking.js";
import { problemOf } from "../../engine/problem.js";
import { engine, useTopic } from "../../page/engine.js";
import { texts } from "../../page/language.js";
import { useAction } from "../../page/work.js";
import { Button } from "../../ui/button.js";
import { Gate } from "../../ui/gate.js";
import { Notice } from "../../ui/notice.js";
import { ProblemNotice } from "../../ui/problem-notice.js";
import { RequestWaits } from "../entrance/request-waits.js";
import { loadInside } from "../later.js";
import { handOver, otherOutput } from "./touch.js";

export { canUsePasskeys } from "@custodian/client/passkey";

const useTexts = texts({
  en: {
    title: "Unlock your vault",
    unlock: "Unlock with a passkey",
    secret: "Use my secret instead",
    keyFile: "Use my key file instead",
    without: "Go on without a passkey",
    back: "Use a passkey instead",
    other: "That passkey answers differently here",
    otherAdvice: "This can happen when you use it from another device. Unlock without it once. Then you can make it work here too.",
  },
  de: {
    title: "Tresor entsperren",
    unlock: "Mit Passkey entsperren",
    secret: "Lieber mein Geheimnis verwenden",
    keyFile: "Lieber meine Schlüsseldatei verwenden",
    without: "Ohne Passkey fortfahren",
    back: "Lieber einen Passkey verwenden",
    other: "Dieser Passkey antwortet hier anders",
    otherAdvice:
      "Das kommt vor, wenn Sie ihn von einem anderen Gerät aus nutzen. Entsperren Sie einmal ohne ihn. Danach können Sie ihn auch hier einrichten.",
  },
});

/** The other way is always there, because a deleted passkey looks like Cancel. */
export function UnlockWithPasskey({ offer, onOtherWay }: { offer: PasskeyOffer; onOtherWay: () => void }): ReactNode {
  const t = useTexts();
  const { run, isRunning, problem } = useAction();
  const { name: stage } = useTopic("stage");
  const isBusy = useTopic("busy") > 0;
  const isUnknown = stage === "looking" || stage === "unknown";
  const isKeyFile = stage === "keyless" || (isUnknown && offer.hasKeyFile);

  async function unlock(): Promise<void> {
    const touching = touchPasskey(offer.inputs);
    // The screens behind the passkey load while the browser asks.
    void Promise.all([loadInside(), engine().life.warmUp()]).catch(() => undefined);
    const touch = await touching;
    try {
      await engine().withPasskey.unlock(handOver(touch));
    } catch (thrown) {
      if (problemOf(thrown).kind !== "passkey.otherOutput") {
        throw thrown;
      }
      otherOutput.set(touch.credential);
      onOtherWay();
    }
  }
  return (
    <Gate icon={Fingerprint} title={t.title}>
      <RequestWaits />
      <ProblemNotice problem={problem} />
      <Button autoFocus look="primary" isPending={isRunning} onPress={() => run(unlock)}>
        {t.unlock}
      </Button>
      <Button look="quiet" isDisabled={isBusy} onPress={onOtherWay}>
        {isKeyFile ? t.keyFile : isUnknown || stage === "locked" ? t.secret : t.without}
      </Button>
    </Gate>
  );
}

export function UsePasskey({ onPress }: { onPress: () => void }): ReactNode {
  return (
    <Button look="quiet" icon={Fingerprint} isDisabled={useTopic("busy") > 0} onPress={onPress}>
      {useTexts().back}
    </Button>
  );
}

export function OtherOutputNotice(): ReactNode {
  const t = useTexts();
  return (
    useSyncExternalStore(otherOutput.subscribe, otherOutput.get) && (
      <Notice tone="warning" title={t.other}>
        {t.otherAdvice}
      </Notice>
    )
  );
}
