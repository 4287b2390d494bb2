import type { ReactNode } from "react";
import { useTexts } from "../../page/language.js";
import { useSite } from "../../page/site.js";
import type { Level } from "../../settings/levels.js";
import { Options } from "../../ui/options.js";
import { LEVEL_ICONS, useLevelTexts } from "./level-texts.js";
import "./levels.css";

export function LevelChoice({ levels, onChosen }: { levels: readonly Level[]; onChosen: (level: Level) => void }): ReactNode {
  const t = useTexts().levelChoice;
  const words = useLevelTexts();
  return (
    <>
      <Options
        options={levels.map((level) => ({
          icon: LEVEL_ICONS[level],
          title: words[level].title,
          badge: level === "custodians" && levels.length > 1 ? t.recommended : undefined,
          detail: words[level].benefit,
          onPress: () => onChosen(level),
        }))}
      />
      <LevelRisks levels={levels} />
    </>
  );
}

/** Says on request who else can open the vault, and how it can be lost. */
export function LevelRisks({ levels }: { levels: readonly Level[] }): ReactNode {
  const t = useTexts().levelChoice;
  const words = useLevelTexts();
  const { packaged } = useSite().settings;
  return (
    <details className="level-risks small">
      <summary>{t.details}</summary>
      {levels.map((level) => (
        <p key={level}>
          <strong>{words[level].title}.</strong> {words[level].risks}
        </p>
      ))}
      <p>{packaged ? t.trustExtension : t.trust}</p>
    </details>
  );
}
