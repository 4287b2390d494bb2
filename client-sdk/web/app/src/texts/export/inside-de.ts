import type * as English from "./inside-en.js";

export const exportAll: typeof English.exportAll = {
  has: "Sie enthält Ihre Ablage mit Ordnern, früheren Versionen und Papierkorb, Ihre Nachweise und Ihren Verlauf. Nicht enthalten sind Ihr Schlüssel und die Dateien, die andere mit Ihnen teilen.",
  warning: "Die Datei ist nicht verschlüsselt",
  keep: "Wer sie bekommt, kann alles darin lesen. Bewahren Sie sie sicher auf.",
  export: "Zip-Datei speichern",
  running: "Wird entschlüsselt und gepackt …",
  cancel: "Abbrechen",
  done: "Ihr Export ist fertig",
  incomplete: (count: number) => (count === 1 ? "In Ihrem Export fehlt eine Datei" : `In Ihrem Export fehlen ${count} Dateien`),
  rest: "Alles andere ist in der Zip-Datei. Darin nennt list.json, was fehlt.",
  version: "Version",
  file: "Tresor",
  parts: { folders: "Ihre Ordner", received: "Die Liste dessen, was andere mit Ihnen teilen", history: "Ihr Verlauf" },
};
