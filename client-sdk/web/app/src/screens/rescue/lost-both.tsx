import { SearchX } from "lucide-react";
import type { ReactNode } from "react";
import { engine } from "../../page/engine.js";
import { useFormats } from "../../page/formats.js";
import { useTexts } from "../../page/language.js";
import { useAction, useOnce } from "../../page/work.js";
import { FreshStart } from "../../parts/secret/fresh-start.js";
import { ExistingSheets } from "../../parts/sheets/names.js";
import { Button } from "../../ui/button.js";
import { Gate } from "../../ui/gate.js";
import { Notice } from "../../ui/notice.js";
import { Loaded, ProblemNotice } from "../../ui/problem-notice.js";

/** @param isLoss The custodians have closed, so the secret would not help. */
export function LostBoth({ isLoss, back }: { isLoss: boolean; back: ReactNode }): ReactNode {
  const t = useTexts().lostBoth;
  const { dateAndTime } = useFormats();
  // The buttons wait for the list of sheets, because one of those may make all this needless.
  const vault = useOnce(async () => (await Promise.all([engine().rescue.vault(), engine().sheetWatch.look()]))[0]);
  const { run, isRunning, problem } = useAction();
  const button = (label: string, work: () => Promise<void>): ReactNode => (
    <Button look="primary" isPending={isRunning} onPress={() => run(work)}>
      {label}
    </Button>
  );
  return (
    <Gate icon={SearchX} title={t.title} lead={isLoss ? t.afterLoss : t.lead}>
      <ExistingSheets />
      <ProblemNotice problem={problem} />
      <Loaded query={vault}>
        {({ isInUse, resetTime }) =>
          !isInUse ? (
            <FreshStart>{(number) => button(t.begin, () => engine().rescue.choose(number))}</FreshStart>
          ) : resetTime ? (
            <Notice isLive title={t.due(dateAndTime(resetTime))}>
              {t.until}
            </Notice>
          ) : (
            <>
              <p>{t.why}</p>
              {button(t.reset, () => engine().rescue.reset().then(vault.retry))}
            </>
          )
        }
      </Loaded>
      {back}
    </Gate>
  );
}
