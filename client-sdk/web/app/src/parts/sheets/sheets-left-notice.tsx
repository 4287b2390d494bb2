import type { ReactNode } from "react";
import type { SheetsLeft } from "../../bridge/sheets.js";
import { useFormats } from "../../page/formats.js";
import { useTexts } from "../../page/language.js";
import { Notice } from "../../ui/notice.js";

/** Names what a walk to a new key, or the deletion of everything, could not delete. */
export function SheetsLeftNotice({ left }: { left: SheetsLeft | undefined }): ReactNode {
  const t = useTexts().sheetsThatGo;
  const { list } = useFormats();
  return (
    left && (
      <Notice tone="warning" title={left.numbers.length > 0 ? t.left(list(left.numbers.map(String))) : t.unknown}>
        {t.leftAdvice(list(left.missing))} {left.numbers.length > 0 && t.later}
      </Notice>
    )
  );
}
