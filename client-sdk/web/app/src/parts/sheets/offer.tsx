import type { ReactNode } from "react";
import { liveSheets } from "../../bridge/sheets.js";
import { engine, useTopic } from "../../page/engine.js";
import { useTexts } from "../../page/language.js";
import { useQuery } from "../../page/work.js";
import { Button, LinkButton } from "../../ui/button.js";
import { Notice } from "../../ui/notice.js";

/** Offers a recovery sheet once, when the first thing has been stored. */
export function SheetOffer(): ReactNode {
  const { sheetBanners: t, sheets } = useTexts();
  const news = useTopic("sheets");
  const { data: isDue, retry } = useQuery(() => engine().sheets.isOfferDue());
  const actions = (
    <>
      <LinkButton href="#/protection/new-sheet">{sheets.make}</LinkButton>
      <Button look="quiet" onPress={() => void engine().sheets.declineOffer().then(retry)}>
        {t.decline}
      </Button>
    </>
  );
  return (
    isDue &&
    news?.isSupported &&
    !liveSheets(news).some(({ holdsKey }) => holdsKey) && (
      <Notice title={t.offer} actions={actions}>
        {t.offerWhy}
      </Notice>
    )
  );
}
