import type { ReactNode } from "react";
import { useTopic } from "../../page/engine.js";
import { LEVEL_ICONS, useLevelTexts } from "../../parts/levels/level-texts.js";
import { useIsLevelKnown } from "../../parts/levels/use-is-level-known.js";
import "./level-line.css";

/** Says on every screen who holds the key. Without `href` it is plain text. */
export function LevelLine({ href }: { href?: string | undefined }): ReactNode {
  const level = useTopic("level");
  const Icon = LEVEL_ICONS[level];
  const Line = href ? "a" : "p";
  const { present } = useLevelTexts()[level];
  if (!useIsLevelKnown()) {
    return null;
  }
  return (
    <Line className="level-line muted" href={href}>
      <Icon />
      {present}
    </Line>
  );
}
