import { type ReactNode, useEffect, useEffectEvent } from "react";
import type { Arrival } from "../../engine/sharing/arrivals.js";
import { engine } from "../../page/engine.js";
import { useLanguage, useTexts } from "../../page/language.js";
import { useRoute } from "../../page/route.js";
import { useQuery } from "../../page/work.js";
import { shortLine } from "../../parts/sharing/foreign-text.js";
import { nameOf } from "../../parts/sharing/kinds.js";
import { Button, LinkButton } from "../../ui/button.js";
import { Notice } from "../../ui/notice.js";

const MOST_NAMED = 3;

/** Announces what others have sent, until the person has seen it under Shared, or dismisses it. Shared says why a list cannot be read. */
export function Arrivals(): ReactNode {
  const t = useTexts().arrivals;
  const language = useLanguage();
  const [place, side] = useRoute();
  const { data: all = [], retry } = useQuery(() => engine().arrivals.unseen());
  function markSeen(arrivals: readonly Arrival[]): void {
    void engine()
      .arrivals.markSeen(arrivals.map(({ id }) => id))
      .then(retry, () => undefined);
  }

  const onScreen = all.filter(({ kind }) => place === "shared" && (kind === "ask" || (kind === "share" && side === "with-me")));
  const markScreen = useEffectEvent(() => onScreen.length > 0 && markSeen(onScreen));
  const idsOnScreen = onScreen.map(({ id }) => id).join();
  useEffect(() => void markScreen(), [idsOnScreen]);

  const introductions = all.filter(({ kind }) => kind === "introduction");
  const sent = all.filter((one) => one.kind !== "introduction").filter((one) => !onScreen.includes(one));
  const lines = sent.slice(0, MOST_NAMED).map((one) => {
    const [who, what] = [<bdi key="who">{one.who}</bdi>, shortLine(one.kind === "ask" ? nameOf(one.asksFor, language) : (one.name ?? ""))];
    const named = <bdi key="what">{what}</bdi>;
    return <p key={one.id}>{one.kind === "ask" ? t.asks(who, named) : what ? t.shares(who, named) : t.sharesSomething(who)}</p>;
  });
  const actions = (href: string, label: string, arrivals: readonly Arrival[]): ReactNode => (
    <>
      <LinkButton href={href}>{label}</LinkButton>
      <Button look="quiet" onPress={() => markSeen(arrivals)}>
        {t.dismiss}
      </Button>
    </>
  );
  return (
    <>
      {sent.length > 0 && (
        <Notice isLive title={t.title} actions={actions("#/shared/with-me", t.show, sent)}>
          {lines}
          {sent.length > MOST_NAMED && <p>{t.more(sent.length - MOST_NAMED)}</p>}
        </Notice>
      )}
      {introductions.length > 0 && (
        <Notice isLive title={t.introduced} actions={actions("#/contacts/add", t.enterNumber, introductions)}>
          {t.introducedAdvice}
        </Notice>
      )}
    </>
  );
}
