/** Names the person's recovery sheets before a step that bears on them. */
import type { ReactNode } from "react";
import { liveSheets, type Sheet } from "../../bridge/sheets.js";
import { useTopic } from "../../page/engine.js";
import { useFormats } from "../../page/formats.js";
import { useTexts } from "../../page/language.js";
import { SHEET_ROUTE } from "../../page/sheet-route.js";
import { LinkButton } from "../../ui/button.js";
import { Notice } from "../../ui/notice.js";
import "./names.css";
import { useSheetTitle } from "./use-sheet-title.js";

export function SheetNames({
  sheets,
}: {
  sheets: readonly Pick<Sheet, "id" | "number" | "label" | "repeat" | "kind" | "created">[];
}): ReactNode {
  const t = useTexts().sheetNames;
  const { date } = useFormats();
  const which = useSheetTitle();
  return (
    <ul className="sheet-names">
      {sheets.map(({ id, kind, created, ...sheet }) => (
        <li key={id}>
          <strong>{t.name(which(sheet))}</strong>: {[kind && t.kinds[kind], created && t.made(date(created))].filter(Boolean).join(" · ")}
        </li>
      ))}
    </ul>
  );
}

/** Put this before the app makes a new key or asks for a reset. A sheet may be the only way to the former vault. */
export function ExistingSheets(): ReactNode {
  const t = useTexts().sheetNames;
  const sheets = liveSheets(useTopic("sheets"));
  return (
    sheets.length > 0 && (
      <Notice tone="warning" title={t.existing} actions={<LinkButton href={SHEET_ROUTE}>{t.use}</LinkButton>}>
        <p>{t.wayBack}</p>
        <SheetNames sheets={sheets} />
      </Notice>
    )
  );
}
