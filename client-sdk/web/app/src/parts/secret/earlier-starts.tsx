import type { ReactNode } from "react";
import { engine } from "../../page/engine.js";
import { useTexts } from "../../page/language.js";
import { useOnce } from "../../page/work.js";
import { Button } from "../../ui/button.js";
import { Notice } from "../../ui/notice.js";

/** A passkey or a spare key opens the vault also in a browser that does not know the number of a fresh start. */
export function EarlierStarts(): ReactNode {
  const t = useTexts().earlierStarts;
  const keys = useOnce(async () => ((await engine().key.hasTypedSecret()) ? undefined : engine().rescue.keys()));
  const { kept = [], present = 0 } = keys.data ?? {};
  const choices = kept
    .filter(({ number }) => number > present)
    .map(({ number }) => (
      <Button key={number} onPress={() => void engine().rescue.choose(number)}>
        {t.name(number)}
      </Button>
    ));
  return (
    choices.length > 0 && (
      <Notice title={t.earlier} actions={choices}>
        {t.advice}
      </Notice>
    )
  );
}
