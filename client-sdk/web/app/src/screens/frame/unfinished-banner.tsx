import type { ReactNode } from "react";
import { engine, useTopic } from "../../page/engine.js";
import { useTexts } from "../../page/language.js";
import { useRoute } from "../../page/route.js";
import { useSite } from "../../page/site.js";
import { useOnce, useQuery } from "../../page/work.js";
import { LinkButton } from "../../ui/button.js";
import { Notice } from "../../ui/notice.js";

/** Leads to a move, or to the walk after a theft, while that is unfinished. Two roots alone do not tell which of them it was. */
export function UnfinishedBanner(): ReactNode {
  const t = useTexts().unfinishedBanner;
  const level = useTopic("level");
  const { levels } = useSite().settings;
  const isAtWalk = ["protection/stolen", "protection/lost-file", "protection/move"].includes(useRoute().join("/"));
  // If this fails, the next opening tries again.
  useOnce(() => engine().looseEnds.tidy());
  const { data: walks = [] } = useQuery(async () => (isAtWalk ? [] : findWalks()), String(isAtWalk));

  async function findWalks(): Promise<string[]> {
    const { hasLastSteps, hasTwoRoots, isTheft } = await engine().looseEnds.unfinished();
    if (!hasLastSteps && (isTheft || (hasTwoRoots && level === "custodians"))) {
      return ["stolen", ...(hasTwoRoots && !isTheft && levels.includes("own") ? ["move"] : [])];
    }
    return hasLastSteps || hasTwoRoots ? ["move"] : [];
  }
  const links = walks.map((walk, at) => (
    <LinkButton key={walk} href={`#/protection/${walk}`}>
      {at === 0 ? t.finish : t.wasMoving}
    </LinkButton>
  ));
  return (
    links.length > 0 && (
      <Notice tone="warning" title={t.title} actions={links}>
        {t.why}
      </Notice>
    )
  );
}
