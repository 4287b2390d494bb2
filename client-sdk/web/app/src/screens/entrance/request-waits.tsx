import type { ReactNode } from "react";
import { useTexts } from "../../page/language.js";
import { isRequest, useFragment } from "../../page/route.js";
import { Notice } from "../../ui/notice.js";

/** It names no sender, because nothing has checked the link yet. */
export function RequestWaits(): ReactNode {
  const t = useTexts().requestWaits;
  return isRequest(useFragment()) && <Notice>{t.waits}</Notice>;
}
