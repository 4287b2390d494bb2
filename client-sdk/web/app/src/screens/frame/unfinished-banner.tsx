import type { ReactNode } from "react";
import type { UnfinishedWalk } from "../../bridge/walk.js";
import { engine, useTopic } from "../../page/engine.js";
import { useTexts } from "../../page/language.js";
import { useRoute } from "../../page/route.js";
import { useSite } from "../../page/site.js";
import { useQuery } from "../../page/work.js";
import type { Level } from "../../settings/levels.js";
import { LinkButton } from "../../ui/button.js";
import { Notice } from "../../ui/notice.js";
import { ProblemNotice } from "../../ui/problem-notice.js";

/** Leads to a move, or to the walk after a theft, while that is unfinished. Two roots alone do not tell which of them it was. */
export function UnfinishedBanner(): ReactNode {
  const t = useTexts().unfinishedBanner;
  const level = useTopic("level");
  const { levels } = useSite().settings;
  const isAtWalk = ["protection/stolen", "protection/lost-file", "protection/move"].includes(useRoute().slice(0, 2).join("/"));
  const { data: found } = useQuery(async () => (isAtWalk ? undefined : engine().unfinishedWalks.unfinished()), String(isAtWalk));
  if (found?.isAbandoned) {
    return <ProblemNotice problem={{ kind: "abandonedKeyFile", detail: "" }} />;
  }
  if (found?.isFromBeforeNewKey) {
    return (
      <Notice tone="warning" title={t.before} actions={<LinkButton href="#/protection/move">{t.goOn}</LinkButton>}>
        {t.beforeWhy}
      </Notice>
    );
  }
  const walks = found ? walksFor(found, level, levels) : [];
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

function walksFor({ hasLastSteps, hasTwoRoots, isTheft }: UnfinishedWalk, level: Level | undefined, levels: readonly Level[]): string[] {
  if (!hasLastSteps && (isTheft || (hasTwoRoots && level === "custodians"))) {
    return ["stolen", ...(hasTwoRoots && !isTheft && levels.includes("own") ? ["move"] : [])];
  }
  return hasLastSteps || hasTwoRoots ? ["move"] : [];
}
