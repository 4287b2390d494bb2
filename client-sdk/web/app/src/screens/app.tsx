import { type ReactNode, Suspense, useEffect, useState, useSyncExternalStore } from "react";
import { I18nProvider } from "react-aria-components";
import type { Problem } from "../bridge/problem.js";
import { mayNotBeSaved } from "../page/download.js";
import { engine, useTopic } from "../page/engine.js";
import { useAutomaticLock, useLeaveWarning } from "../page/guards.js";
import { useLocale, useTexts } from "../page/language.js";
import { isForOtherTab } from "../page/login.js";
import { useBackgroundPolling } from "../page/polling.js";
import { isForSheet } from "../page/sheet-route.js";
import { useSite } from "../page/site.js";
import { dropped } from "../page/unsaved.js";
import { Announcements } from "../ui/announcements.js";
import { ClosingNotice } from "../ui/closing-notice.js";
import { GateBanners } from "../ui/gate.js";
import { Notice } from "../ui/notice.js";
import { KeyEndangered } from "./entrance/key-endangered.js";
import { ChooseStart, FirstAddress, FirstTime, loadFirstAddress, OpenWithKeyFile, OpenWithService } from "./entrance/lazy.js";
import { KeyUnknown, LoadingScreen, LookingForKey } from "./entrance/looking-for-key.js";
import { OrPasskey } from "./entrance/or-passkey.js";
import { SignIn, SignInForOtherTab } from "./entrance/sign-in.js";
import { Unlock } from "./entrance/unlock.js";
import { VaultScreens, KeepKey, KeyIsBack, NotSaved, SheetClaims, VaultNotOpen, warmUp, WithSheet } from "./lazy.js";

interface AppProps {
  /** Whether the provider has just sent the person back. */
  readonly isAnswered: boolean;
  /** Why that login failed. */
  readonly refusal: Problem | undefined;
}

export function App({ isAnswered, refusal }: AppProps): ReactNode {
  const { user } = useSite();
  const hasSheet = useSyncExternalStore(isForSheet.subscribe, isForSheet.get);
  return (
    <I18nProvider locale={useLocale()}>
      <GateBanners value={<ClosingNotice />}>
        {isForOtherTab() ? (
          <SignInForOtherTab isAnswered={isAnswered} refusal={refusal} />
        ) : hasSheet ? (
          <Suspense fallback={<LoadingScreen />}>
            <WithSheet />
          </Suspense>
        ) : user ? (
          <SignedIn refusal={refusal} />
        ) : (
          <SignIn refusal={refusal} />
        )}
      </GateBanners>
      <Announcements />
      <Suspense>{useSyncExternalStore(mayNotBeSaved.subscribe, mayNotBeSaved.get) && <NotSaved />}</Suspense>
    </I18nProvider>
  );
}

function SignedIn({ refusal }: Pick<AppProps, "refusal">): ReactNode {
  const stage = useTopic("stage");
  const { login, settings } = useSite();
  const { vault } = settings;
  const hasKey = stage.name === "open" || stage.name === "vaultNotOpen";
  const hasSheets = Boolean(useTopic("sheets")?.sheets.length);
  const [t, isSetUpElsewhere] = [useTexts().firstTime, useTopic("isSetUpElsewhere")];
  // Uploads can fail behind the lock. Without a warning, the person would take them for done, and close the tab.
  const hasDropped = useSyncExternalStore(dropped.subscribe, dropped.get).files > 0;
  const { filesDropped } = useTexts().unlock;
  const [isFirstUse, setIsFirstUse] = useState(false);
  if (stage.name === "new" && !isFirstUse) {
    setIsFirstUse(true);
  }
  useAutomaticLock(hasKey);
  useLeaveWarning();
  useBackgroundPolling(async () => engine().sheetWatch.look());
  // The custodians show claims only to a fresh login. If this fails, unlocking looks again.
  useEffect(
    () =>
      login.onChange(
        () =>
          void engine()
            .sheetWatch.look()
            .catch(() => undefined),
      ),
    [login],
  );
  // The screens behind the secret load while the person types. A lock starts a new worker, which must warm up again.
  useEffect(() => {
    if (!hasKey) {
      addEventListener("input", warmUp, { once: true });
    }
    return () => removeEventListener("input", warmUp);
  }, [hasKey]);
  useEffect(() => {
    if (isFirstUse) {
      loadFirstAddress().catch(() => undefined);
    }
  }, [isFirstUse]);
  const screen = <Suspense fallback={<LoadingScreen />}>{screenOf()}</Suspense>;
  return (
    <GateBanners
      value={
        <>
          <Suspense>{hasSheets && <SheetClaims />}</Suspense>
          {hasDropped && !hasKey && <Notice tone="warning">{filesDropped}</Notice>}
          {isFirstUse && isSetUpElsewhere && !hasKey && (
            <Notice tone="warning" title={t.elsewhere}>
              {t.elsewhereAdvice}
            </Notice>
          )}
          <ClosingNotice />
        </>
      }
    >
      {hasKey || stage.name === "endangered" ? screen : <OrPasskey onAsking={warmUp}>{screen}</OrPasskey>}
    </GateBanners>
  );

  function screenOf(): ReactNode {
    switch (stage.name) {
      case "looking":
        return <LookingForKey />;
      case "unknown":
        return stage.problem.kind === "login.ended" ? <SignIn refusal={refusal} /> : <KeyUnknown problem={stage.problem} />;
      case "choosingStart":
        return <ChooseStart starts={stage.starts} />;
      case "new":
        return vault ? <FirstTime stage={stage} /> : <KeepKey />;
      case "service":
        return <OpenWithService />;
      case "locked":
        return <Unlock stage={stage} />;
      case "keyless":
        return <OpenWithKeyFile loss={stage.loss} />;
      case "endangered":
        return <KeyEndangered />;
      case "vaultNotOpen":
        return <VaultNotOpen problem={stage.problem} />;
      case "open":
        return isFirstUse ? <FirstAddress onDone={() => setIsFirstUse(false)} /> : vault ? <VaultScreens /> : <KeyIsBack />;
    }
  }
}
