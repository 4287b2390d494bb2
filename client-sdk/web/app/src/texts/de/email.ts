import type * as english from "../en/email.js";

export const email: typeof english.email = {
  title: "Warnungen per E-Mail",
  ask: "Wo sollen wir Sie warnen?",
  askWhy: "Wir schreiben, wenn jemand Ihren Tresor oder Schlüssel angreift.",
  why: (level) =>
    level === "custodians"
      ? "Erhalten Sie eine E-Mail, wenn jemand Ihr Geheimnis zu erraten versucht, Ihren Schlüssel ersetzt oder Ihre Daten löscht."
      : "Erhalten Sie eine E-Mail, wenn jemand Ihren Schlüssel ersetzt oder Ihren Tresor zurücksetzt oder löscht.",
  address: "E-Mail-Adresse",
  advice: "Nehmen Sie eine andere Adresse als die, mit der Sie sich anmelden.",
  mistake: "Geben Sie eine Adresse wie name@example.com ein. Vor dem @ darf sie keine Umlaute oder Akzente haben.",
  save: "Adresse speichern",
  skip: "Jetzt nicht",
  next: "Weiter",
  back: "Zurück",
  fromBefore: "Zu Ihrer Anmeldung gibt es schon Adressen. Entfernen Sie alle, die Sie nicht kennen.",
  none: "Sie haben keine Adresse für Warnungen.",
  full: "Sie können zwei Adressen haben. Für eine andere entfernen Sie zuerst eine.",
  add: "Adresse hinzufügen",
  addAgain: "Wieder hinzufügen",
  added: "Die Adresse ist gespeichert. Jeder Server schreibt ihr innerhalb von 15 Minuten. Mit einer Test-E-Mail prüfen Sie sie sofort.",
  remove: "Entfernen",
  removeTitle: (address: string) => `${address} entfernen?`,
  removeEffect:
    "Wir teilen es dieser Adresse mit, und sie erhält noch 30 Tage lang Warnungen. So kann niemand Ihre Warnungen heimlich abstellen. Eine Warnung enthält keine Ihrer Daten.",
  removed: "Die Adresse ist entfernt.",
  removedUntil: (date: string) => `Entfernt. Sie erhält Warnungen noch bis zum ${date}.`,
  partial: (count: number, all: number) => `Nur ${count} von ${all} Servern ${count === 1 ? "hat" : "haben"} diese Adresse.`,
  missingAt: (servers: string) => `Sie fehlt bei: ${servers}.`,
  whose: "Kennen Sie die Adresse nicht, hat jemand Ihre Anmeldung. Ändern Sie deren Passwort, und entfernen Sie die Adresse.",
  mine: "Sie gehört mir: überall eintragen",
  notEverywhere: "Nicht jeder Server hat die Änderung übernommen",
  notRead: "Nicht jeder Server hat seine Adressen gezeigt",
  retry: "Erneut versuchen",
  vault: "Tresor-Server",
  telling: (count: number, all: number) => `Server, die Warnungen senden: ${count} von ${all}`,
  test: {
    why: "Ein Server erfährt nicht, ob seine E-Mails Sie erreichen. Testen Sie das ein- oder zweimal im Jahr.",
    send: "Test-E-Mail an mich senden",
    coming: (count: number) =>
      count === 0
        ? "Kein Server sendet jetzt eine Test-E-Mail"
        : `${count === 1 ? "Ein Server sendet" : `${count} Server senden`} Ihnen eine Test-E-Mail`,
    look: (servers: string) =>
      `Erwarten Sie E-Mails von: ${servers}. Fehlt nach einer Stunde eine, sehen Sie im Spam-Ordner nach. ` +
      "Ist sie auch dort nicht, tragen Sie eine andere Adresse ein, und sagen Sie es dem Support.",
    delayed: (servers: string) =>
      `${servers}: In den letzten 24 Stunden ging schon eine Test-E-Mail hinaus. Versuchen Sie es morgen wieder.`,
  },
  states: {
    mail: "Sendet E-Mails",
    noAddress: "Hat keine Adresse",
    app: "Meldet es dem Dienst",
    none: "Warnt nicht",
    unreachable: "Antwortet nicht",
    refused: "Lehnt ab",
    faulty: "Antwortet falsch",
  },
  failures: {
    unreachable: "Keine Antwort. Versuchen Sie es später noch einmal.",
    refused: "Die Anfrage wurde abgelehnt. Bleibt das so, sagen Sie es dem Support.",
    faulty: "Die Antwort war falsch. Sagen Sie es dem Support.",
    twoAddresses: "Dort stehen zwei andere Adressen. Entfernen Sie zuerst eine.",
    fourAddresses:
      "Dort erhalten vier Adressen Warnungen, die entfernten mitgezählt. Warten Sie, bis eine endet, oder fügen Sie eine davon wieder hinzu.",
    delayed: "Diese Adresse wurde heute zu oft eingetragen. Versuchen Sie es morgen wieder.",
  },
};
