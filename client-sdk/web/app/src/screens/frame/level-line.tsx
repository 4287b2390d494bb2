import type { ReactNode } from "react";
import { useTopic } from "../../page/engine.js";
import { LEVEL_ICONS, useLevelTexts } from "../../parts/levels/level-texts.js";
import "./level-line.css";

/** Says on every screen who holds the key. */
export function LevelLine(): ReactNode {
  const level = useTopic("level");
  const Icon = LEVEL_ICONS[level];
  return (
    <p className="level-line muted small">
      <Icon />
      {useLevelTexts()[level].present}
    </p>
  );
}
