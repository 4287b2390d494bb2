/** Ending the logins of the person's other devices: what must come first, and what it has achieved. */
import type { LockOut } from "@custodian/client/new-key";
import { type ReactNode, useEffect, useEffectEvent, useState } from "react";
import { engine } from "../../page/engine.js";
import { useTexts } from "../../page/language.js";
import { FOR_LOCK_OUT } from "../../page/login.js";
import { useSite } from "../../page/site.js";
import { useAction } from "../../page/work.js";
import { loginOf } from "../../settings/settings.js";
import { Button, LinkButton } from "../../ui/button.js";
import { Notice } from "../../ui/notice.js";
import { ProblemNotice } from "../../ui/problem-notice.js";
import { Waiting } from "../../ui/progress.js";

const SIGNING_IN = "signing-in-to-end-logins";

/**
 * The servers end only logins that are older than this browser's. So the person signs in again, in another tab. A phone may reload this
 * tab meanwhile. Only for that case is there a button that goes on without a message from the other tab.
 */
export function SignInFirst({ onSignedIn, children }: { onSignedIn: () => void; children?: ReactNode }): ReactNode {
  const t = useTexts().lockOut;
  const { settings, login } = useSite();
  const [wasReloaded] = useState(() => Date.now() - Number(sessionStorage.getItem(SIGNING_IN)) < 15 * 60_000);
  function goOn(): void {
    sessionStorage.removeItem(SIGNING_IN);
    onSignedIn();
  }
  const onLogin = useEffectEvent(goOn);
  useEffect(() => login.onChange(() => onLogin()), [login]);
  return (
    <>
      <Notice isLive={false} tone="warning" title={t.first}>
        {t.provider(new URL(loginOf(settings).issuer).host)}
      </Notice>
      {children}
      <LinkButton look="primary" href={FOR_LOCK_OUT} target="_blank" onClick={() => sessionStorage.setItem(SIGNING_IN, String(Date.now()))}>
        {t.signIn}
      </LinkButton>
      {wasReloaded && (
        <Button look="quiet" onPress={goOn}>
          {t.signedIn}
        </Button>
      )}
    </>
  );
}

/** Says what is safe by now. */
export function LockOutNotice({ lockOut, isTheft = true }: { lockOut: LockOut | undefined; isTheft?: boolean }): ReactNode {
  const t = useTexts().lockOut;
  if (!lockOut) {
    return null;
  }
  const { vault, nodes, isSharingEnded } = lockOut;
  const failed = [vault, ...nodes.values()].filter((result) => result === "failed").length;
  const lines = [
    vault === "ended" && t.ended,
    isTheft && (isSharingEnded ? t.sharingEnded : t.sharingGoesOn),
    failed > 0 && t.failed(failed),
  ];
  return (
    <Notice tone={vault === "ended" ? "good" : "warning"} title={vault === "ended" ? t.lockedOut : t.notLockedOut}>
      {lines.filter(Boolean).join(" ")}
    </Notice>
  );
}

/** The content of a card. It needs no key. */
export function SignOutOthers({ afterwards }: { afterwards: ReactNode }): ReactNode {
  const { run, isRunning, problem } = useAction();
  const [lockOut, setLockOut] = useState<LockOut>();
  return (
    <>
      <ProblemNotice problem={problem} />
      <LockOutNotice lockOut={lockOut} isTheft={false} />
      {lockOut ? (
        afterwards
      ) : isRunning ? (
        <Waiting />
      ) : (
        <SignInFirst onSignedIn={() => run(async () => setLockOut(await engine().rescue.signOutOthers()))} />
      )}
    </>
  );
}
