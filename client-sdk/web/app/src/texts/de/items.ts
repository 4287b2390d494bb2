import type * as english from "../en/items.js";

export const items: typeof english.items = { title: "Ablage", unnamed: "Ohne Namen", saved: "Gespeichert am" };

export const itemsOverview: typeof english.itemsOverview = {
  addFiles: "Dateien hinzufügen",
  addFact: "Angabe hinzufügen",
  empty: "Ihr Tresor ist bereit",
  emptyAdvice:
    "Fügen Sie eine Datei hinzu, etwa ein Foto Ihres Passes, oder eine Angabe wie Ihre Anschrift. Dieses Gerät verschlüsselt alles vor dem Senden.",
  search: "Suchen",
  count: (count: string) => (count === "1" ? "1 Eintrag" : `${count} Einträge`),
  found: (count: string) => `${count} gefunden`,
  nothing: "Nichts gefunden",
  nothingAdvice: "Die Suche sieht die Namen an, nicht den Inhalt. Versuchen Sie es mit weniger Buchstaben.",
  showAll: "Alles zeigen",
  room: (used: string, limit: string) => `${used} von ${limit} belegt`,
  old: (size: string) => `Alte Versionen belegen ${size}`,
};

export const addingFiles: typeof english.addingFiles = {
  takePhoto: "Foto aufnehmen",
  photo: "Foto",
  drop: "Loslassen, um im Tresor zu speichern",
  ok: "OK",
  refused: "Es wurde nichts hinzugefügt",
  none: "Dieser Ordner enthält keine Dateien.",
  tooMany: (most: number) => `Fügen Sie höchstens ${most} Dateien auf einmal hinzu oder packen Sie sie in ein Archiv.`,
  unreadable: "Der Browser kann nicht den ganzen Ordner lesen. Fügen Sie die Dateien einzeln hinzu.",
  onlyInCloud: (count: number) => (count === 1 ? "Eine Datei wurde nicht hinzugefügt" : `${count} Dateien wurden nicht hinzugefügt`),
  download: "Laden Sie sie zuerst im Finder aus iCloud herunter. Fügen Sie sie dann hinzu.",
  which: "Welche Dateien",
};

export const transfers: typeof english.transfers = {
  title: "Übertragungen",
  count: (stored: number, total: number) => `${stored} von ${total} gespeichert`,
  stored: (count: number) => (count === 1 ? "Die Datei ist gespeichert" : `${count} Dateien sind gespeichert`),
  skipped: (count) => (count === 1 ? "1 Datei übersprungen, die Sie schon haben" : `${count} Dateien übersprungen, die Sie schon haben`),
  changed: (count) => (count === 1 ? "1 Datei ist anders als die im Tresor" : `${count} Dateien sind anders als die im Tresor`),
  asVersion: "Als neue Version speichern",
  keepBoth: "Beide behalten",
  skip: "Überspringen",
  keepsEarlier: "Bei einer neuen Version bleibt die frühere erhalten. Behalten Sie beide, bekommt der Name der neuen Datei eine Nummer.",
  more: (count: number) => `und ${count} weitere`,
  stopped: "Angehalten",
  hide: "Übertragungen verbergen",
  show: "Übertragungen zeigen",
  cancel: (name: string) => `${name} abbrechen`,
  cancelAll: "Alle abbrechen",
  queued: "Wartet",
  comparing: "Wird mit dem Tresor verglichen",
  encrypting: "Wird verschlüsselt",
  uploading: "Wird hochgeladen",
  downloading: "Wird heruntergeladen",
  decrypting: "Wird entschlüsselt",
  superseded: "Inzwischen wurde eine andere Version gespeichert. Soll diese die neueste werden?",
  removed: "Das Hochladen brach ab, und Sie haben den Eintrag seither gelöscht. Soll er wieder gespeichert werden?",
  storeAnyway: "Speichern",
  discard: "Verwerfen",
};

export const editDialogs: typeof english.editDialogs = {
  add: "Angabe hinzufügen",
  edit: "Bearbeiten",
  rename: "Umbenennen",
  usual: "Übliche Angaben",
  what: "Worum geht es?",
  whatHint: "Wählen Sie oben etwas aus oder tippen Sie etwas anderes, etwa „Steuernummer“.",
  name: "Name",
  value: "Inhalt",
  date: "Datum",
  save: "Speichern",
  saved: "Gespeichert",
  cancel: "Abbrechen",
  guessed: "Die App hat die Kodierung dieses Textes geraten. Prüfen Sie die Buchstaben, bevor Sie speichern.",
  keepsOld: "Dabei entsteht eine neue Version. Die frühere bleibt, bis Sie sie löschen.",
};

export const item: typeof english.item = {
  gone: "Das ist nicht in Ihrem Tresor",
  goneAdvice: "Vielleicht wurde es auf einem anderen Gerät gelöscht.",
  share: "Teilen",
  download: "Herunterladen",
  edit: "Bearbeiten",
  rename: "Umbenennen",
  newVersion: "Neue Version",
  delete: "Löschen",
  shared: "Sie teilen diesen Eintrag.",
  sharedOld: "Sie teilen eine frühere Version. Eine neue Version wird nicht von selbst geteilt.",
  seeShares: "Freigaben ansehen",
  deleteIt: "Endgültig löschen?",
  withVersions: (count: number) => (count > 1 ? `Alle ${count} Versionen werden gelöscht. ` : "") + "Niemand kann es zurückholen.",
  endsShares: "Auch die Freigaben dafür enden.",
  deleted: "Gelöscht",
};

export const versions: typeof english.versions = {
  title: "Frühere Versionen",
  version: (number: number) => `Version ${number}`,
  shared: "Geteilt",
  show: (number: number) => `Version ${number} zeigen`,
  download: (number: number) => `Version ${number} herunterladen`,
  deleteOne: (number: number) => `Version ${number} löschen`,
  deleteAll: "Alle früheren Versionen löschen",
  forGood: "Die neueste Version bleibt. Eine gelöschte kann niemand zurückholen.",
  endsShares: "Mit einer Version enden auch ihre Freigaben.",
  delete: "Löschen",
  deleted: "Gelöscht",
  close: "Schließen",
};
