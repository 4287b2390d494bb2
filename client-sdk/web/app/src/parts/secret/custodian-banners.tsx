import type { Attention, AttentionKind } from "@custodian/client/account";
import type { ReactNode } from "react";
import { engine, useTopic } from "../../page/engine.js";
import { useTexts } from "../../page/language.js";
import { useReading } from "../../page/work.js";
import { LinkButton } from "../../ui/button.js";
import { Notice } from "../../ui/notice.js";
import { Region } from "../../ui/region.js";

/** Names the custodians that lack the key or keep it under a former secret, and says what helps. */
export function CustodianBanners(): ReactNode {
  const { custodianBanners: t, protection } = useTexts();
  const blocked = useWarning("foreignRecord");
  const missed = useWarning("smallMargin");
  const former = useWarning("formerSecret");
  const renew = <LinkButton href="#/protection/renew">{protection.renew}</LinkButton>;
  const canRenew = missed?.next === "renew";
  return (
    <>
      {blocked && (
        <Notice tone="warning" title={t.blocked}>
          {t.blockedWhy(namesIn(blocked))}
        </Notice>
      )}
      {former && (
        <Notice tone="warning" title={t.formerSecret} actions={former.next !== "askAgain" && renew}>
          {t.formerSecretWhy(namesIn(former))} {former.next === "askAgain" && t.unlockLater}
        </Notice>
      )}
      {missed && (
        <Notice title={t.missed} actions={canRenew && renew}>
          {!canRenew && t.unlockLater} {t.missedWhy(namesIn(missed), missed.count ?? 0)}
        </Notice>
      )}
    </>
  );
}

/** Names the custodians that a renewal would give a part of the key for the first time. */
export function NewCustodians(): ReactNode {
  const t = useTexts().custodianBanners;
  const due = useWarning("renewalDue");
  return due && <span>{t.newcomers(namesIn(due))}</span>;
}

function useWarning(wanted: AttentionKind): Attention | undefined {
  return useReading(() => engine().key.warnings(), "", useTopic("keyChanges")).data?.find(({ kind }) => kind === wanted);
}

function namesIn({ custodians = [] }: Attention): ReactNode {
  return custodians.map(({ id, operator, region }, at) => (
    <span key={id}>
      {at > 0 && ", "}
      <bdi>{operator}</bdi> (<Region name={region} />)
    </span>
  ));
}
