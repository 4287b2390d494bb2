import { Languages, Puzzle } from "lucide-react";
import { type ReactNode, use } from "react";
import { chooseLanguage, useLanguage, useBuiltInTexts } from "../page/language.js";
import { SiteContext } from "../page/site.js";
import { type Language, LANGUAGES } from "../texts/languages.js";

/** The mark is a ring in three parts around a key that none of them touches. */
export function Brand(): ReactNode {
  const t = useBuiltInTexts().brand;
  const settings = use(SiteContext)?.settings;
  return (
    <div className="brand">
      <svg viewBox="0 0 32 32" aria-hidden>
        <rect width="32" height="32" rx="8" />
        <g fill="none" stroke="currentColor" strokeWidth="2.6" strokeLinecap="round">
          <circle cx="16" cy="16" r="9" strokeDasharray="13.6 5.25" transform="rotate(-73 16 16)" />
          <circle cx="16" cy="16" r="3" fill="currentColor" stroke="none" />
        </g>
      </svg>
      <div>
        {settings?.name}
        {settings?.packaged && (
          <div className="in-extension">
            <Puzzle />
            {t.extension}
          </div>
        )}
      </div>
    </div>
  );
}

export function LanguageChoice(): ReactNode {
  const t = useBuiltInTexts().languageChoice;
  return (
    <span className="language">
      <Languages />
      <select aria-label={t.language} value={useLanguage()} onChange={(event) => chooseLanguage(event.target.value as Language)}>
        {Object.entries(LANGUAGES).map(([tag, name]) => (
          <option key={tag} value={tag} lang={tag}>
            {name}
          </option>
        ))}
      </select>
    </span>
  );
}
