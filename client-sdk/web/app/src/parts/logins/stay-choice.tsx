import { type ReactNode, useState } from "react";
import { useTopic } from "../../page/engine.js";
import { useTexts } from "../../page/language.js";
import { useSite } from "../../page/site.js";
import { navigationType } from "../../page/tab-record.js";
import { useAction } from "../../page/work.js";
import { Button } from "../../ui/button.js";
import { Checkbox } from "../../ui/fields.js";
import { Notice } from "../../ui/notice.js";
import { ProblemNotice } from "../../ui/problem-notice.js";
import { Section } from "../../ui/screen.js";
import { toast } from "../../ui/toast.js";
import { choose, hasChosen } from "./stay-unlocked.js";

/** In `localStorage`: somebody has turned it down in this browser, so only "Protection" offers it. */
const DECLINED = "stay-declined";

/** A part of "Protection". */
export function StaySection(): ReactNode {
  const t = useTexts().stay;
  const subject = useSite().user?.subject;
  const [isOn, setIsOn] = useState(() => hasChosen(subject));
  const { run, problem } = useAction();

  function change(isWanted: boolean): void {
    run(async () => {
      setIsOn(isWanted);
      localStorage.setItem(DECLINED, isWanted ? "" : "yes");
      await choose(isWanted ? subject : undefined).finally(() => setIsOn(hasChosen(subject)));
    });
  }
  return (
    useCanStay() && (
      <Section title={t.title}>
        <Checkbox isChecked={isOn} onChange={change}>
          {t.choice}
        </Checkbox>
        <p className="muted">{t.why}</p>
        <ProblemNotice problem={problem} />
      </Section>
    )
  );
}

/** Makes the offer to somebody who has just had to unlock because of a reload. Otherwise it shows its children. */
export function StayOffer({ children }: { children: ReactNode }): ReactNode {
  const t = useTexts().stay;
  const subject = useSite().user?.subject;
  const [isDue, setIsDue] = useState(() => isReloaded() && !hasChosen(subject) && !localStorage.getItem(DECLINED));
  const { run, isRunning, problem } = useAction();

  async function accept(): Promise<void> {
    await choose(subject);
    setIsDue(false);
    toast(t.isOn);
  }
  function decline(): void {
    localStorage.setItem(DECLINED, "yes");
    setIsDue(false);
  }
  const actions = (
    <>
      <Button isPending={isRunning} onPress={() => run(accept)}>
        {t.accept}
      </Button>
      <Button look="quiet" onPress={decline}>
        {t.decline}
      </Button>
    </>
  );
  return useCanStay() && isDue ? (
    <>
      <Notice title={t.offer} actions={actions}>
        {t.offerWhy}
      </Notice>
      <ProblemNotice problem={problem} />
    </>
  ) : (
    children
  );
}

/** At the service's level the sign-in opens the vault anyway. */
export function useCanStay(): boolean {
  return useTopic("level") !== "service";
}

/** A phone drops a hidden page, and loads it again as if the person had gone back to it. */
function isReloaded(): boolean {
  return navigationType() === "reload" || navigationType() === "back_forward";
}
