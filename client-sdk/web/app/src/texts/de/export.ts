import type * as english from "../en/export.js";

export const exportAll: typeof english.exportAll = {
  plainHas:
    "Sie bekommen von allem die neueste Version, in ihrem Ordner und unter ihrem Namen. Frühere Versionen und der Papierkorb sind " +
    "nicht dabei.",
  plain: "Dokumente speichern",
  plainFile: "Dokumente",
  note: { name: "FEHLT", lead: "Das ließ sich nicht aus dem Tresor lesen und fehlt hier:", folders: "Die Ordner" },
  moving: "Der Export, für den Umzug in einen anderen Tresor",
  has:
    "Er enthält auch frühere Versionen, den Papierkorb, Ihre Nachweise und Ihren Verlauf. Nur ein Export lässt sich importieren. " +
    "Keine der beiden Dateien enthält Ihren Schlüssel oder das, was andere mit Ihnen teilen.",
  warning: "Die Datei ist nicht verschlüsselt",
  keep: "Wer sie bekommt, kann alles darin lesen. Bewahren Sie sie sicher auf.",
  export: "Export speichern",
  running: "Wird entschlüsselt und gepackt …",
  cancel: "Abbrechen",
  done: "Ihre Zip-Datei ist fertig",
  incomplete: (count: number) => (count === 1 ? "In Ihrer Zip-Datei fehlt eine Datei" : `In Ihrer Zip-Datei fehlen ${count} Dateien`),
  rest: (list: string) => `Alles andere ist in der Zip-Datei. Darin nennt ${list}, was fehlt.`,
  version: "Version",
  file: "Tresor",
  parts: { folders: "Ihre Ordner", received: "Die Liste dessen, was andere mit Ihnen teilen", history: "Ihr Verlauf" },
};
