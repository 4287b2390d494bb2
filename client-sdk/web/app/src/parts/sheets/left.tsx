import type { ReactNode } from "react";
import type { SheetsLeft } from "../../bridge/sheets.js";
import type { WalkNews } from "../../bridge/walk.js";
import { useFormats } from "../../page/formats.js";
import { useTexts } from "../../page/language.js";
import { LinkButton } from "../../ui/button.js";
import { Notice } from "../../ui/notice.js";

/** After a walk to a new key. */
export function FormerSheets({ hadSheets, sheetsLeft }: WalkNews): ReactNode {
  const { sheetsThatGo: t, sheets } = useTexts();
  return (
    <>
      <SheetsLeftNotice left={sheetsLeft} />
      {hadSheets && <Notice actions={<LinkButton href="#/protection/new-sheet">{sheets.make}</LinkButton>}>{t.gone}</Notice>}
    </>
  );
}

/** Names what a walk to a new key, or the deletion of everything, could not delete. */
export function SheetsLeftNotice({ left }: { left: SheetsLeft | undefined }): ReactNode {
  const t = useTexts().sheetsThatGo;
  const { list } = useFormats();
  return (
    left && (
      <Notice tone="warning" title={left.numbers.length > 0 ? t.left(list(left.numbers.map(String))) : t.unknown}>
        {t.leftAdvice(list(left.missing))}
      </Notice>
    )
  );
}
