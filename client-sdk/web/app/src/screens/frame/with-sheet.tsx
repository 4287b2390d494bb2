import { Download, FolderLock } from "lucide-react";
import type { ReactNode } from "react";
import { lock } from "../../page/engine.js";
import { useTexts } from "../../page/language.js";
import { useRoute } from "../../page/route.js";
import { SHEET_ROUTE } from "../../page/sheet-route.js";
import "../../parts/tasks/task.css";
import { Brand, LanguageChoice } from "../../ui/brand.js";
import { ClosingNotice } from "../../ui/closing-notice.js";
import { HelpLink } from "../../ui/help-link.js";
import { Notice } from "../../ui/notice.js";
import { Screen, Section } from "../../ui/screen.js";
import { Toast } from "../../ui/toast.js";
import { ExportAll } from "../protection/export-all.js";
import { SaveKey, SheetHolder } from "../sheet-holder/sheet-holder.js";
import { Items } from "../items/items.js";
import { Transfers } from "../items/transfers.js";
import { IsReadOnly } from "../items/labels.js";
import { WithListing } from "../items/listing.js";
import { LockButton } from "./frame.js";

/** Everything behind "I have a recovery sheet". */
export function WithSheet(): ReactNode {
  return (
    <SheetHolder>
      <ReadOnlyVault />
    </SheetHolder>
  );
}

/** It does not name the person who is signed in, because the vault may be somebody else's. */
function ReadOnlyVault(): ReactNode {
  const t = useTexts().sheetVault;
  const isExport = useRoute()[1] === "export";
  return (
    <IsReadOnly value>
      <div className="frame">
        <header>
          <Brand />
          <nav>
            <a href={SHEET_ROUTE} aria-current={isExport ? undefined : "page"}>
              <FolderLock />
              {t.items}
            </a>
            <a href={`${SHEET_ROUTE}/export`} aria-current={isExport ? "page" : undefined}>
              <Download />
              {t.export}
            </a>
          </nav>
          <LockButton onLock={lock} />
        </header>
        <main className="stack">
          <Notice title={t.readOnly}>{t.why}</Notice>
          {!isExport && <ClosingNotice download={`${SHEET_ROUTE}/export`} />}
          {isExport ? (
            <Screen title={t.export} lead={t.exportLead}>
              <div className="card stack task">
                <ExportAll has={t.has} />
                <Section title={t.key}>
                  <p>{t.keyWhy}</p>
                  <SaveKey />
                </Section>
              </div>
            </Screen>
          ) : (
            <WithListing>
              <Items />
            </WithListing>
          )}
          <Transfers />
        </main>
        <footer>
          <LanguageChoice />
          <HelpLink />
        </footer>
      </div>
      <Toast />
    </IsReadOnly>
  );
}
