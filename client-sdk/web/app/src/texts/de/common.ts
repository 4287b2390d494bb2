import type * as english from "../en/common.js";

export const languageChoice: typeof english.languageChoice = { language: "Sprache" };

export const helpLink: typeof english.helpLink = { help: "Hilfe (EN)" };

export const brand: typeof english.brand = { extension: "Erweiterung" };

export const gate: typeof english.gate = {
  signedInAs: "Angemeldet als",
  signOut: "Abmelden",
  locked: { idle: "Diese Seite wurde nach 15 Minuten ohne Nutzung gesperrt.", tab: "Ein anderer Tab hat diese Seite gesperrt." },
  finishing: ["Ein Vorgang von vor dem Sperren läuft noch", "Lassen Sie diese Seite offen und bleiben Sie angemeldet, bis er fertig ist."],
};

export const dialog: typeof english.dialog = {
  cancel: "Abbrechen",
  unsaved: "Ihre Eingabe ist noch nicht gespeichert. Um sie zu verwerfen, drücken Sie „Abbrechen“.",
};

export const lockWarning: typeof english.lockWarning = { title: "Diese Seite wird in einer Minute gesperrt.", stay: "Offen lassen" };

export const secretField: typeof english.secretField = { show: "Geheimnis zeigen", hide: "Geheimnis verbergen" };

export const progress: typeof english.progress = {
  loading: "Einen Moment …",
  describing: "Die Verwahrer werden gefragt …",
  stretching: "Dieses Gerät rechnet mit Ihrem Geheimnis …",
  preparing: "Die Verwahrer bereiten sich vor …",
  depositing: "Die Teile Ihres Schlüssels werden übergeben …",
  activating: "Der Schlüssel wird in Kraft gesetzt …",
  evaluating: "Die Teile Ihres Schlüssels werden geholt …",
  resending: "Lassen Sie diese Seite offen. Zu wenige Verwahrer haben geantwortet, deshalb fragen wir eine Minute lang weiter …",
  confirming: "Die Verwahrer bestätigen …",
  retiring: "Der frühere Schlüssel wird vernichtet …",
  deleting: "Der Schlüssel wird vernichtet …",
  checking: "Wir prüfen, ob Ihr Schlüssel zurückkommt …",
  downloading: "Die Liste Ihrer Einträge wird geladen …",
  decrypting: "Die Liste wird entschlüsselt und geprüft …",
  opening: "Ihr Tresor wird geöffnet und geprüft …",
};

export const notSaved: typeof english.notSaved = {
  title: "Die Datei wurde wohl nicht gespeichert",
  advice:
    "Diese Seite läuft in einer anderen App, die keine Dateien speichern kann. Öffnen Sie diese Adresse in Ihrem Browser und laden Sie die Datei dort herunter:",
  understood: "Verstanden",
};

export const unfitBrowser: typeof english.unfitBrowser = {
  title: "In diesem Browser läuft die App nicht",
  lead: "Aktualisieren Sie ihn, oder verwenden Sie einen anderen. Was Sie gespeichert haben, ist sicher.",
  lockdown:
    "Ist der Blockierungsmodus an, schalten Sie ihn nur für diese Website aus. In Safari geht das in den Website-Einstellungen neben der Adresse.",
  missing: "Dem Browser fehlt:",
};

export const broken: typeof english.broken = {
  title: "Die App wurde angehalten",
  lead: "Was Sie gespeichert haben, ist sicher. Prüfen Sie Ihre Verbindung und erlauben Sie dieser Website, Daten zu speichern. Hilft Neuladen nicht, senden Sie dies an den Support:",
  reload: "Neu laden",
  retry: "Erneut versuchen",
};

export const closing: typeof english.closing = {
  title: (name, date) => `${name} wird am ${date} eingestellt`,
  vault: "Danach können Sie hier keinen Tresor mehr öffnen. Laden Sie vorher alles herunter.",
  key: "Danach erhalten Sie hier keinen Schlüssel mehr zurück. Laden Sie Ihren vorher herunter.",
  download: "Alles herunterladen",
};
