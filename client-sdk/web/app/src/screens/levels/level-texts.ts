import { Building2, FileKey, Landmark, type LucideIcon } from "lucide-react";
import { texts } from "../../page/language.js";
import { useSite } from "../../page/site.js";
import type { Level } from "../../settings/levels.js";

export interface LevelTexts {
  readonly title: string;
  /** What the person needs, and who else can open the vault. */
  readonly choice: string;
  /** It stands on every screen. */
  readonly present: string;
}

export const LEVEL_ICONS: Record<Level, LucideIcon> = { service: Building2, custodians: Landmark, own: FileKey };

const useTexts = texts<(name: string) => Record<Level, LevelTexts>>({
  en: (name) => ({
    service: {
      title: `${name} keeps my key`,
      choice: `You need only your sign-in. ${name} can open your vault. So can a thief of your sign-in, who can also destroy it.`,
      present: `${name} keeps your key. ${name}, and anybody who signs in as you, can open your vault.`,
    },
    custodians: {
      title: "Custodians keep my key",
      choice:
        "You need your sign-in and a secret. Only custodians who conspire and guess your secret can open your vault. A thief of your sign-in can block the secret; a passkey or a spare key then gets you in.",
      present: "Custodians keep your key, under your secret.",
    },
    own: {
      title: "Only I keep my key",
      choice: "You need your sign-in and a key file. Nobody else can open your vault. If you lose the file, nobody can help you.",
      present: "Only you keep your key. If you lose its file, nobody can replace it.",
    },
  }),
  de: (name) => ({
    service: {
      title: `${name} hütet meinen Schlüssel`,
      choice: `Sie brauchen nur Ihre Anmeldung. ${name} kann Ihren Tresor öffnen. Ein Dieb Ihrer Anmeldung kann das auch, und er kann ihn zerstören.`,
      present: `${name} hütet Ihren Schlüssel. ${name} und jeder, der sich als Sie anmeldet, kann Ihren Tresor öffnen.`,
    },
    custodians: {
      title: "Verwahrer hüten meinen Schlüssel",
      choice:
        "Sie brauchen Ihre Anmeldung und ein Geheimnis. Nur Verwahrer, die sich verschwören und es erraten, können Ihren Tresor öffnen. Ein Dieb Ihrer Anmeldung kann das Geheimnis sperren; dann hilft ein Passkey oder ein Ersatzschlüssel.",
      present: "Verwahrer hüten Ihren Schlüssel, geschützt durch Ihr Geheimnis.",
    },
    own: {
      title: "Nur ich habe meinen Schlüssel",
      choice:
        "Sie brauchen Ihre Anmeldung und eine Schlüsseldatei. Niemand sonst kann Ihren Tresor öffnen. Verlieren Sie die Datei, kann Ihnen niemand helfen.",
      present: "Nur Sie haben Ihren Schlüssel. Verlieren Sie die Datei, kann niemand sie ersetzen.",
    },
  }),
});

export function useLevelTexts(): Record<Level, LevelTexts> {
  return useTexts()(useSite().settings.name);
}
