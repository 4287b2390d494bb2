import type * as english from "../en/folders.js";

const items = (count: number): string => (count === 1 ? "1 Eintrag" : `${count.toLocaleString("de")} Einträge`);

export const folders: typeof english.folders = {
  way: "Übergeordnete Ordner",
  newFolder: "Neuer Ordner",
  addFolder: "Ordner hochladen",
  make: "Erstellen",
  made: "Ordner erstellt",
  name: "Name des Ordners",
  badName: "Der Name darf keinen Schrägstrich und keinen Zeilenumbruch enthalten und nicht aus einem oder zwei Punkten bestehen.",
  tooDeep: "Ordner können höchstens 20 Ebenen tief liegen, und ihre Namen dürfen zusammen 1000 Zeichen haben.",
  taken: "Es gibt schon einen Ordner mit diesem Namen.",
  merges: "Es gibt schon einen Ordner mit diesem Namen. Die beiden werden zusammengeführt.",
  renameThis: "Diesen Ordner umbenennen",
  moveThis: "Diesen Ordner verschieben",
  deleteThis: "Diesen Ordner löschen",
  folder: "Ordner",
  holds: (count) => (count === 0 ? "Leer" : items(count)),
  empty: "Dieser Ordner ist leer",
  emptyAdvice: "Fügen Sie hier Dateien hinzu oder verschieben Sie Einträge hierher.",
  order: "Sortieren nach",
  orders: { name: "Name", newest: "Neueste", oldest: "Älteste", largest: "Größte" },
  select: "Auswählen",
  selectAll: "Alle auswählen",
  selected: (count) => `${count} ausgewählt`,
  done: "Fertig",
  move: "Verschieben",
  moveTo: "Verschieben nach",
  moveHere: "Hierher verschieben",
  up: "Einen Ordner nach oben",
  moved: "Verschoben",
  numbered: (names) =>
    names.length === 1
      ? `Ein Name war vergeben. Der Eintrag heißt jetzt „${names.join()}“`
      : `${names.length} Namen waren vergeben und haben jetzt eine Nummer`,
  damaged: "Ihre Ordner lassen sich nicht lesen",
  damagedAdvice:
    "Alle Einträge sind da, auch die aus dem Papierkorb, unter den Namen, mit denen sie gespeichert wurden. Sie können sie neu in Ordner sortieren.",
  newer: "Ihre Ordner brauchen eine neuere Version dieser App",
  newerAdvice: "Alle Einträge sind da, auch die aus dem Papierkorb, unter den Namen, mit denen sie gespeichert wurden.",
  readersName: "Der Empfänger sieht den früheren Namen:",
  readersFile: "Der Empfänger sieht auch den Dateinamen:",
  bringBack: (version) => `Version ${version} zurückholen`,
  broughtBack: (version) => `Version ${version} ist wieder die neueste`,
};

export const trash: typeof english.trash = {
  title: "Papierkorb",
  link: (count) => `Papierkorb (${count})`,
  lead: "Einträge bleiben hier und belegen Platz, bis Sie sie endgültig löschen.",
  empty: "Der Papierkorb ist leer",
  emptyAdvice: "Was Sie löschen, kommt zuerst hierher.",
  trashed: (count) => (count === 0 ? "Ordner gelöscht" : `${items(count)} im Papierkorb`),
  trashedOn: "Gelöscht am",
  undo: "Rückgängig",
  notUndone: "Sehen Sie im Papierkorb nach. Liegt es noch dort, stellen Sie es wieder her.",
  restore: "Wiederherstellen",
  restored: (count) => `${count === 0 ? "Ordner" : items(count)} wiederhergestellt`,
  found: "Im Papierkorb",
  isHere: "Dieser Eintrag liegt im Papierkorb.",
  shared: "Löschen und Freigaben beenden?",
  endsShares: (shared, all) =>
    `${all === 1 ? "Sie teilen diesen Eintrag" : `Sie teilen ${shared} dieser ${items(all)}`}. Die Freigaben enden jetzt. Das Wiederherstellen bringt sie nicht zurück.`,
  emptyIt: "Papierkorb leeren",
  forGood: "Endgültig löschen",
  forGoodTitle: (count) => `${items(count)} endgültig löschen?`,
  forGoodEffect:
    "Auch frühere Versionen werden gelöscht. Niemand kann sie zurückholen. Für Geteiltes zeigen „Geteilt“ und „Verlauf“ dann nur noch den Namen aus Ihrer Einwilligung.",
  deleted: "Endgültig gelöscht",
  partlyDeleted: (deleted, staying) =>
    `${items(deleted)} endgültig gelöscht. ${items(staying)} nicht, da auf einem anderen Gerät wiederhergestellt oder geändert`,
};
