/** What the person must know of their recovery sheets on every screen of the open vault. */
import { type ReactNode, useState, useSyncExternalStore } from "react";
import { bannerOf, needsCare, type Sheet } from "../../bridge/sheets.js";
import { engine, useTopic } from "../../page/engine.js";
import { useTexts } from "../../page/language.js";
import { FOR_OTHER_TAB } from "../../page/login.js";
import { useRoute } from "../../page/route.js";
import { useOnce } from "../../page/work.js";
import { SheetDialog } from "../../parts/sheets/changes.js";
import { Claim, KnownButton, Opened } from "../../parts/sheets/claims.js";
import { forgetPage, unfinishedPage } from "../../parts/sheets/unfinished.js";
import { useSheetTitle } from "../../parts/sheets/use-sheet-title.js";
import { Button, LinkButton } from "../../ui/button.js";
import { Notice } from "../../ui/notice.js";
import { AddressBanner } from "./address-banner.js";

/** Each sheet has at most one banner. */
export function SheetBanners(): ReactNode {
  const [place, task] = useRoute();
  const isAt = (...tasks: string[]): boolean => place === "protection" && tasks.includes(task ?? "");
  const [toDelete, setToDelete] = useState<Sheet>();
  useOnce(() => engine().sheets.tidy());
  const { sheets = [], knownUses: known = [] } = useTopic("sheets") ?? {};
  function banner(sheet: Sheet): ReactNode {
    switch (bannerOf(sheet, known)) {
      case "opened":
        return !isAt("stolen") && <KeyTaken key={sheet.id} sheet={sheet} />;
      case "claim":
        return <Claim key={sheet.id} sheet={sheet} stopped={!isAt("sheets") && <Stopped sheet={sheet} onDelete={setToDelete} />} />;
      case undefined:
        return null;
    }
  }
  const calm = sheets.filter((sheet) => sheet.state !== "deleted" && sheet.holdsKey && !bannerOf(sheet, known));
  return (
    <>
      {sheets.map(banner)}
      <UnfinishedPage />
      <NeedsCare sheets={calm} isShown={!isAt("sheets", "new-sheet", "stolen", "move", "delete")} />
      <AddressBanner />
      {toDelete && <SheetDialog change="delete" sheet={toDelete} onClose={() => setToDelete(undefined)} />}
    </>
  );
}

function Stopped({ sheet, onDelete }: { sheet: Sheet; onDelete: (sheet: Sheet) => void }): ReactNode {
  const { sheetBanners: t, sheetClaims } = useTexts();
  const which = useSheetTitle();
  const actions = (
    <>
      {sheet.holdsKey && <Button onPress={() => onDelete(sheet)}>{t.delete}</Button>}
      <Button onPress={() => void engine().sheetWatch.endStop(sheet.id)}>{sheet.holdsKey ? t.keep : t.understood}</Button>
    </>
  );
  return (
    <Notice tone="good" title={sheetClaims.stopped(which(sheet))} actions={actions}>
      {sheet.holdsKey ? t.deleteAdvice : sheetClaims.safe}
    </Notice>
  );
}

function KeyTaken({ sheet }: { sheet: Sheet }): ReactNode {
  const t = useTexts().sheetBanners;
  return (
    <Opened sheet={sheet} advice={t.openedAdvice}>
      <LinkButton look="danger" href="#/protection/stolen">
        {t.replaceKey}
      </LinkButton>
      <KnownButton sheet={sheet} />
    </Opened>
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

/** The most urgent of the smaller worries about these sheets. */
function NeedsCare({ sheets, isShown }: { sheets: readonly Sheet[]; isShown: boolean }): ReactNode {
  const { sheetBanners: t, problemNotice } = useTexts();
  const which = useSheetTitle();
  const [isPutOff, setIsPutOff] = useState(false);
  const { isUnwatched, vaultProblem } = useTopic("sheets") ?? {};
  const working = sheets.find(({ state }) => state !== "stopped");
  const sheet = sheets.find(({ lacksPass }) => lacksPass) ?? sheets.find(needsCare) ?? (vaultProblem && working);
  const orLater = (label: string, href: string, target?: string): ReactNode => (
    <>
      <LinkButton href={href} target={target}>
        {label}
      </LinkButton>
      <Button onPress={() => setIsPutOff(true)}>{t.later}</Button>
    </>
  );
  if (isPutOff || !isShown) {
    return null;
  }
  if (isUnwatched) {
    return <Notice isLive title={t.unwatched} actions={orLater(problemNotice.signIn, FOR_OTHER_TAB, "_blank")} />;
  }
  const open = sheets.find(({ state }) => state === "open");
  if (open) {
    return (
      <Notice isLive title={t.stillOpen(which(open))} actions={orLater(t.see, "#/protection/sheets")}>
        {t.stillOpenAdvice}
      </Notice>
    );
  }
  const title = sheet && (sheet.lacksPass ? t.noPass : t.care)(which(sheet));
  return title && <Notice tone="warning" title={title} actions={orLater(t.see, "#/protection/sheets")} />;
}
