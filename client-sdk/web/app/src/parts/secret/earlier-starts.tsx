import type { ReactNode } from "react";
import { engine } from "../../page/engine.js";
import { useFormats } from "../../page/formats.js";
import { useTexts } from "../../page/language.js";
import { useOnce } from "../../page/work.js";
import { Button } from "../../ui/button.js";
import { Notice } from "../../ui/notice.js";

/**
 * Names the fresh starts that this browser does not know of. It tries no secret there: a thief of the login may have made one.
 * @param isLocked Otherwise the person is inside, and it shows nothing once their secret has worked.
 */
export function EarlierStarts({ isLocked = false }: { isLocked?: boolean }): ReactNode {
  const t = useTexts().earlierStarts;
  const { date } = useFormats();
  const keys = useOnce(async () => (!isLocked && (await engine().key.hasTypedSecret()) ? undefined : engine().rescue.keys()));
  const { kept = [], present = 0 } = keys.data ?? {};
  // People pick their numbers, so a later fresh start can have a lower one.
  const presentTime = Number(kept.find(({ number }) => number === present)?.created);
  const choices = kept
    .filter(({ number, created }) => number > present || (number > 0 && Number(created) > presentTime))
    .map(({ number, created }) => (
      <Button key={number} onPress={() => void engine().rescue.choose(number)}>
        {t.name(number, created && date(created))}
      </Button>
    ));
  return (
    choices.length > 0 && (
      <Notice isLive title={t.earlier} actions={choices}>
        {t.advice}
      </Notice>
    )
  );
}
