import type { ReactNode } from "react";
import type { Level } from "../../settings/levels.js";
import { Options } from "../../ui/options.js";
import { LEVEL_ICONS, useLevelTexts } from "./level-texts.js";

export function LevelChoice({ levels, onChosen }: { levels: readonly Level[]; onChosen: (level: Level) => void }): ReactNode {
  const words = useLevelTexts();
  return (
    <Options
      options={levels.map((level) => ({
        icon: LEVEL_ICONS[level],
        title: words[level].title,
        detail: words[level].choice,
        onPress: () => onChosen(level),
      }))}
    />
  );
}
