import type * as english from "../en/import.js";

const items = (count: number): string => (count === 1 ? "Ein Eintrag" : `${count} Einträge`);

const FOREIGN = "Nichts wurde importiert. Nehmen Sie den Export so, wie er gespeichert wurde.";

export const importAll: typeof english.importAll = {
  title: "Export importieren",
  why: "Holen Sie Ablage und Ordner aus einem anderen Tresor hierher.",
  safe: "Wählen Sie die Zip-Datei eines Exports oder seinen entpackten Ordner. Sie sehen erst den Inhalt. Nichts wird ersetzt.",
  choose: "Zip-Datei wählen",
  chooseFolder: "Entpackten Ordner wählen",
  chooseOther: "Andere Datei wählen",
  checking: "Der Export wird geprüft …",
  found: (count) => `${items(count)} zum Importieren`,
  added: (count) => `${items(count)} importiert`,
  nothingNew: "Dieser Export enthält keine neuen Einträge",
  versions: (count) => (count === 1 ? "Eine frühere Version" : `${count} frühere Versionen`),
  folders: (count) => (count === 1 ? "Ein neuer Ordner" : `${count} neue Ordner`),
  trashed: (count) => `${items(count)} im Papierkorb`,
  present: (count) => `${items(count)} schon vorhanden`,
  filed: (count) => `${count} davon einsortiert wie im Export`,
  size: (size) => `Zusammen ${size}`,
  losesFolders: "Dieser Tresor kann keine Ordner speichern. Alles kommt in eine Liste, auch was im Papierkorb lag.",
  skipped: (count) => (count === 1 ? "Eine Datei wird ausgelassen" : `${count} Dateien werden ausgelassen`),
  which: "Welche, und warum",
  reasons: {
    absent: "fehlt im Export",
    changed: "nach dem Export geändert",
    unlisted: "gehört nicht zum Export",
    missing: "war beim Export nicht lesbar",
    tooLarge: "zu groß für Ihren Tresor",
  },
  more: (count) => `und ${count} weitere`,
  import: "Importieren",
  running: "Wird verschlüsselt und gespeichert …",
  cancel: "Abbrechen",
  stopped: "Der Import wurde unterbrochen",
  goOn: "Manches kann schon in Ihrem Tresor sein. Mit „Importieren“ geht es weiter. Nichts wird doppelt gespeichert.",
  done: "Der Import ist fertig",
  show: "Meine Ablage zeigen",
  details: "Details",
  lacking: (size) => `Es fehlen ${size}.`,
  refusals: {
    notAnExport: [
      "Das ist kein vollständiger Export",
      "Wählen Sie eine Zip-Datei, die „Export speichern“ gespeichert hat, oder ihren Ordner. Wurde das Speichern oder Entpacken unterbrochen, wiederholen Sie es.",
    ],
    tooMany: ["Dieser Export enthält zu viele Dateien", FOREIGN],
    unsafePath: ["Dieser Export enthält unsichere Dateinamen", FOREIGN],
    duplicate: ["Dieser Export enthält eine Datei doppelt", FOREIGN],
    bomb: ["Diese Zip-Datei wäre entpackt viel zu groß", FOREIGN],
    damaged: [
      "Diese Zip-Datei ist unvollständig, beschädigt oder hat ein Passwort",
      "Nichts wurde importiert. Kopieren Sie die Datei erneut, oder exportieren Sie noch einmal.",
    ],
    badList: ["Die Liste in diesem Export ist nicht lesbar", FOREIGN],
    noRoom: [
      "In Ihrem Tresor ist kein Platz für diesen Export",
      "Leeren Sie den Papierkorb oder löschen Sie frühere Versionen, und versuchen Sie es erneut.",
    ],
  },
};
