import { Fingerprint } from "lucide-react";
import { type ReactNode, useSyncExternalStore } from "react";
import type { PasskeyOffer } from "../../bridge/topics.js";
import { useTopic } from "../../page/engine.js";
import { useTexts } from "../../page/language.js";
import { useSite } from "../../page/site.js";
import { useAction } from "../../page/work.js";
import { otherOutput } from "../../parts/passkeys/touch.js";
import { unlockWithPasskey } from "../../parts/passkeys/unlocking.js";
import { Button } from "../../ui/button.js";
import { Gate } from "../../ui/gate.js";
import { Notice } from "../../ui/notice.js";
import { ProblemNotice } from "../../ui/problem-notice.js";
import { ListProgress } from "../../ui/progress.js";
import { RequestWaits } from "./request-waits.js";

export { canUsePasskeys } from "@custodian/client/passkey";

interface UnlockWithPasskeyProps {
  readonly offer: PasskeyOffer;
  /** The browser has begun to ask for the passkey. */
  readonly onAsking: () => void;
  readonly onOtherWay: () => void;
}

/** The other way is always there, because a deleted passkey looks like Cancel. */
export function UnlockWithPasskey({ offer, onAsking, onOtherWay }: UnlockWithPasskeyProps): ReactNode {
  const t = useTexts().passkeyUnlock;
  const { settings } = useSite();
  const { run, isRunning, problem } = useAction();
  const standing = useTopic("stage");
  const stage = standing.name;
  const isBusy = useTopic("busy") > 0;
  const isUnknown = stage === "looking" || stage === "unknown";
  const isKeyFile = (stage === "keyless" && !standing.loss) || (isUnknown && offer.hasKeyFile);

  async function unlock(): Promise<void> {
    const unlocking = unlockWithPasskey(offer, settings);
    onAsking();
    if (!(await unlocking)) {
      onOtherWay();
    }
  }
  return (
    <Gate icon={Fingerprint} title={t.title}>
      <RequestWaits />
      <ProblemNotice problem={problem} />
      {isRunning && <ListProgress />}
      <Button autoFocus look="primary" isPending={isRunning} onPress={() => run(unlock)}>
        {t.unlock}
      </Button>
      <Button look="quiet" isDisabled={isBusy} onPress={onOtherWay}>
        {isKeyFile ? t.keyFile : isUnknown || stage === "locked" || stage === "choosingStart" ? t.secret : t.without}
      </Button>
    </Gate>
  );
}

export function UsePasskey({ onPress }: { onPress: () => void }): ReactNode {
  return (
    <Button look="quiet" icon={Fingerprint} isDisabled={useTopic("busy") > 0} onPress={onPress}>
      {useTexts().passkeyUnlock.back}
    </Button>
  );
}

export function OtherOutputNotice(): ReactNode {
  const t = useTexts().passkeyUnlock;
  return (
    useSyncExternalStore(otherOutput.subscribe, otherOutput.get) && (
      <Notice tone="warning" title={t.other}>
        {t.otherAdvice}
      </Notice>
    )
  );
}
