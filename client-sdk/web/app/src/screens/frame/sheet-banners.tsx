/** What the person must know of their recovery sheets on every screen of the open vault. */
import { type ReactNode, useState, useSyncExternalStore } from "react";
import { liveSheets, needsCare, type Sheet } from "../../bridge/sheets.js";
import { engine, useTopic } from "../../page/engine.js";
import { useFormats } from "../../page/formats.js";
import { useTexts } from "../../page/language.js";
import { useRoute } from "../../page/route.js";
import { useAction, useOnce } from "../../page/work.js";
import { SheetDialog } from "../../parts/sheets/changes.js";
import { SheetClaims } from "../../parts/sheets/claims.js";
import { forgetPage, unfinishedPage } from "../../parts/sheets/unfinished.js";
import { Button, LinkButton } from "../../ui/button.js";
import { Notice } from "../../ui/notice.js";
import { AddressBanner } from "./address-banner.js";

export function SheetBanners(): ReactNode {
  const [place, task] = useRoute();
  const isAt = (...tasks: string[]): boolean => place === "protection" && tasks.includes(task ?? "");
  const [toDelete, setToDelete] = useState<Sheet>();
  const { data: ownOpenings, retry } = useOnce(() => engine().sheets.ownOpenings());
  useOnce(() => engine().sheets.tidy());
  const opened = (useTopic("sheets")?.sheets ?? []).filter(
    ({ holdsKey, evaluatedByToken: time }) => holdsKey && time && ownOpenings?.includes(time.getTime()) === false,
  );
  // Deleting a sheet does not take back the key that it has given.
  const stopped = (sheet: Sheet): ReactNode =>
    !opened.includes(sheet) && !isAt("sheets") && <Stopped sheet={sheet} onDelete={() => setToDelete(sheet)} />;
  return (
    <>
      <SheetClaims stopped={stopped} />
      {!isAt("stolen") && opened.map((sheet) => <Opened key={sheet.id} sheet={sheet} onKnown={retry} />)}
      <UnfinishedPage />
      <NeedsCare isShown={!isAt("sheets", "new-sheet", "stolen", "move", "delete")} />
      <AddressBanner />
      {toDelete && <SheetDialog change="delete" sheet={toDelete} onClose={() => setToDelete(undefined)} />}
    </>
  );
}

function Stopped({ sheet, onDelete }: { sheet: Sheet; onDelete: () => void }): ReactNode {
  const { sheetBanners: t, sheetClaims } = useTexts();
  const actions = (
    <>
      {sheet.holdsKey && <Button onPress={onDelete}>{t.delete}</Button>}
      <Button onPress={() => void engine().sheetWatch.endStop(sheet.id)}>{sheet.holdsKey ? t.keep : t.understood}</Button>
    </>
  );
  return (
    <Notice tone="good" title={sheetClaims.stopped(sheet.number)} actions={actions}>
      {sheet.holdsKey ? t.deleteAdvice : sheetClaims.safe}
    </Notice>
  );
}

function Opened({ sheet: { number, evaluatedByToken }, onKnown }: { sheet: Sheet; onKnown: () => void }): ReactNode {
  const t = useTexts().sheetBanners;
  const { dateAndTime } = useFormats();
  const { run } = useAction();
  const time = Number(evaluatedByToken);
  const actions = (
    <>
      <LinkButton href="#/protection/stolen">{t.replaceKey}</LinkButton>
      <Button onPress={() => run(() => engine().sheets.noteOwnOpening(time).then(onKnown))}>{t.known}</Button>
    </>
  );
  return (
    <Notice tone="danger" title={t.opened(number)} actions={actions}>
      {t.openedAdvice(dateAndTime(time))}
    </Notice>
  );
}

function UnfinishedPage(): ReactNode {
  const t = useTexts().sheetBanners;
  const page = useSyncExternalStore(unfinishedPage.subscribe, unfinishedPage.get);
  return (
    page &&
    page.state !== "making" && (
      <Notice tone="warning" title={t[page.state]} actions={<Button onPress={forgetPage}>{t.understood}</Button>}>
        {page.state === "void" ? t.voidAdvice : t.unsureAdvice(page.number)}
      </Notice>
    )
  );
}

function NeedsCare({ isShown }: { isShown: boolean }): ReactNode {
  const t = useTexts().sheetBanners;
  const [isPutOff, setIsPutOff] = useState(false);
  const sheet = liveSheets(useTopic("sheets")).find((one) => one.holdsKey && !one.stop && needsCare(one));
  const actions = (
    <>
      <LinkButton href="#/protection/sheets">{t.see}</LinkButton>
      <Button onPress={() => setIsPutOff(true)}>{t.later}</Button>
    </>
  );
  return isShown && !isPutOff && sheet && <Notice tone="warning" title={t.care(sheet.number)} actions={actions} />;
}
