import type { ReactNode } from "react";
import { texts } from "../../page/language.js";
import { isRequest, useFragment } from "../../page/route.js";
import { Notice } from "../../ui/notice.js";

const useTexts = texts({
  en: { waits: "A request is waiting. You will see who asks, and for what, before anything is shared." },
  de: { waits: "Eine Anfrage wartet. Bevor etwas geteilt wird, sehen Sie, wer fragt und wonach." },
});

/** It names no sender, because nothing has checked the link yet. */
export function RequestWaits(): ReactNode {
  const t = useTexts();
  return isRequest(useFragment()) && <Notice>{t.waits}</Notice>;
}
