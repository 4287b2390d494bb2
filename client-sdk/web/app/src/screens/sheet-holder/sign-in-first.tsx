import type { ReactNode } from "react";
import { useTexts } from "../../page/language.js";
import { useNeedsNewLogin, useSite } from "../../page/site.js";
import { useAction } from "../../page/work.js";
import { Button } from "../../ui/button.js";
import { Notice } from "../../ui/notice.js";
import { ProblemNotice } from "../../ui/problem-notice.js";

/** For an owner who is not signed in. The code does not outlive the visit to the provider, so the person gives it again afterwards. */
export function SignInFirst({ why }: { why: string }): ReactNode {
  const t = useTexts().sheetCode;
  const { login, user } = useSite();
  const { run, isRunning, problem } = useAction();
  const needsNewLogin = useNeedsNewLogin();
  const button = (
    <Button isPending={isRunning} onPress={() => run(() => login.begin())}>
      {t.signIn}
    </Button>
  );
  return (
    (!user || needsNewLogin) && (
      <>
        <Notice title={t.isItYours} actions={button}>
          {why}
        </Notice>
        <ProblemNotice problem={problem} />
      </>
    )
  );
}
