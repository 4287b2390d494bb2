import { Puzzle } from "lucide-react";
import type { ReactNode } from "react";
import { useTexts } from "../../page/language.js";
import { useSite } from "../../page/site.js";
import { extensionSources } from "../../settings/settings.js";
import { LinkButton } from "../../ui/button.js";
import { Section } from "../../ui/screen.js";

/** A part of "Protection". At the app's host it offers the extension, if the settings say where to get it. */
export function ExtensionSection(): ReactNode {
  const t = useTexts().extension;
  const { settings } = useSite();
  const sources = extensionSources(settings);
  if (settings.packaged) {
    return (
      <Section title={t.title}>
        <p className="muted">
          {t.inside} {t.button}
        </p>
        <p className="muted">
          {t.earlier} <a href="#/protection/stolen/website">{t.newKey}</a>
        </p>
      </Section>
    );
  }
  return (
    sources.length > 0 && (
      <Section title={t.title}>
        <p className="muted">
          {t.why} {t.notOnPhones}
        </p>
        <div className="actions">
          {sources.map(([browsers, address]) => (
            <LinkButton key={browsers} icon={Puzzle} href={address} target="_blank" rel="noreferrer">
              {t.get(browsers)}
            </LinkButton>
          ))}
        </div>
      </Section>
    )
  );
}
