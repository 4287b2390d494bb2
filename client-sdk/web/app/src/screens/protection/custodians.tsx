import { Landmark } from "lucide-react";
import type { ReactNode } from "react";
import type { CustodyAdvice, CustodianHealth, CustodyStatus } from "../../engine/account/custody-status.js";
import { engine, useTopic } from "../../page/engine.js";
import { useTexts } from "../../page/language.js";
import { useSite } from "../../page/site.js";
import { type Query, useReading } from "../../page/work.js";
import { Button, LinkButton } from "../../ui/button.js";
import { Badge, Notice, type Tone } from "../../ui/notice.js";
import { Loaded, QueryProblem } from "../../ui/problem-notice.js";
import { Region } from "../../ui/region.js";
import { Row, Rows } from "../../ui/screen.js";

const TONES: Partial<Record<CustodianHealth, Tone>> = { keeps: "good", leaving: "info", faulty: "danger" };

function useCustodyStatus(): Query<CustodyStatus> {
  return useReading(() => engine().key.custodyStatus(), "", useTopic("keyChanges"));
}

/** One sentence, and the next step if the custodians need one. */
export function CustodySummary(): ReactNode {
  const t = useTexts().custodyStatus;
  const query = useCustodyStatus();
  const { data: found, problem, retry } = query;
  return (
    <>
      {problem ? <QueryProblem query={query} /> : <p className="custody-summary muted">{found && t.split(found.parts)}</p>}
      {found?.advice && <NextStep advice={found.advice} onCheck={retry} />}
    </>
  );
}

export function Custodians(): ReactNode {
  const t = useTexts().custodyStatus;
  const { settings } = useSite();
  const custodyStatus = useCustodyStatus();
  return (
    <Loaded query={custodyStatus}>
      {(found) => (
        <div className="custody-status stack">
          <p className="muted">
            {t.split(found.parts)} {t.how(found.threshold)} {!settings.packaged && t.website}
          </p>
          {found.advice && <NextStep advice={found.advice} onCheck={custodyStatus.retry} />}
          <Rows>
            {found.custodians.map(({ id, operator, region, health }) => (
              <Row key={id} icon={Landmark} title={<bdi>{operator}</bdi>} detail={<Region name={region} />}>
                <Badge tone={TONES[health] ?? "warning"}>{t.health[health]}</Badge>
              </Row>
            ))}
          </Rows>
        </div>
      )}
    </Loaded>
  );
}

function NextStep({ advice, onCheck }: { advice: CustodyAdvice; onCheck: () => void }): ReactNode {
  const t = useTexts().custodyStatus;
  switch (advice) {
    case "otherKey":
      return (
        <Notice tone="warning" title={t.other}>
          {t.finish}
        </Notice>
      );
    case "renew":
      return (
        <Notice tone="warning" title={t.lacking} actions={<LinkButton href="#/protection/renew">{t.renew}</LinkButton>}>
          {t.renewIt}
        </Notice>
      );
    case "enough":
    case "tooFew":
      return (
        <Notice isLive tone={advice === "enough" ? "info" : "warning"} actions={<Button onPress={onCheck}>{t.again}</Button>}>
          {t[advice]}
        </Notice>
      );
  }
}
