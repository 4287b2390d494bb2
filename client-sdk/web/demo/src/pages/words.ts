import type { IncomingMessage } from "node:http";

const ENGLISH = {
  language: "en",
  demo: "Custodian demo",
  trial: "Trial",
  forgets: "This trial runs on your own machine. When it ends, it deletes all that you stored.",
  choose: "Choose a trial account",
  madeUp: "These people are made up, and need no password. A real service shows its own sign-in here.",
  ended: "This sign-in has ended",
  signInAgain: "It was finished already, or it took too long. Please sign in again from the app.",
  openApp: "Open the app",
  openBank: "Open the bank",
  whatToTry: "What to try",
  store: "Store a passport",
  storeHow: "Sign in with a trial account, and let Acme Vault keep your key. Then add your passport: any picture will do.",
  move: "Trust Acme less",
  moveHow:
    "Under “Protection” and “Who keeps my key”, hand your key to the custodians, and choose a secret. Later you can also add a passkey, if your device has one, or move on to a key file of your own.",
  answer: "Answer the bank",
  answerHow:
    "Open an account there. Choose “Open my app”, because a phone cannot reach this trial. Afterwards, the app shows what the bank has read.",
  staff: "The staff's pages",
  password: "have the password",
  lose: "Lose your device, and two custodians",
  loseHow: "Stop any two. Then open the app in a private window or another browser. Your account and your secret bring everything back.",
  runs: "running",
  stopped: "stopped",
  stop: "Stop",
  start: "Start",
  running: (count: number, all: number): string => `Running: ${count} of ${all}.`,
  enough: "That is enough to get a key back. A new secret needs four, and a recovery sheet all five.",
  tooFew: "A key comes back only when three run. Nothing is lost.",
  warn: "Get a warning",
  warnHow:
    "Give the app any email address, at the start or under “Protection”. Then play the thief: lock the app, and type a wrong secret four times. The custodians write to you.",
  sheet: "Let your family in",
  sheetHow:
    "Start all five custodians. Under “Protection”, make a recovery sheet for somebody you trust. Choose the shortest waiting time, and note the code.",
  sheetUse:
    "Then play your brother. Open the app in a private window, press “I have a recovery sheet”, and start the wait. The custodians write to you. When the time is over, he reads and exports your passport, also if you have stopped two custodians.",
  sheetMore:
    "With another sheet, stop the wait from your own window. Or forget your secret: with your sign-in, a sheet for your own drawer opens at once.",
  inbox: "Inbox",
  openInbox: "Open the inbox",
  inboxWhy: "Every email of this trial arrives here, whatever its address. None leaves your machine.",
  merged: (seconds: number): string =>
    `Warnings come at once. Each server collects all other events for ${seconds} seconds, and then sends one email. ` +
    "Outside this trial, it waits 15 minutes.",
  lookAgain: "Look for new email",
  noMail: "No email has come yet. Give the app any address, such as anna@example.com.",
  mailsTo: (count: number, to: string): string => `${count === 1 ? "One email" : `${count} emails`} to ${to}`,
};

export type Words = typeof ENGLISH;

const GERMAN: Words = {
  language: "de",
  demo: "Custodian-Demo",
  trial: "Testbetrieb",
  forgets: "Dieser Test läuft auf Ihrem eigenen Rechner. Am Ende löscht er alles, was Sie gespeichert haben.",
  choose: "Wählen Sie ein Testkonto",
  madeUp: "Diese Personen sind erfunden und brauchen kein Passwort. Ein echter Dienst zeigt hier seine eigene Anmeldung.",
  ended: "Diese Anmeldung ist beendet",
  signInAgain: "Sie war schon abgeschlossen oder hat zu lange gedauert. Bitte melden Sie sich in der App noch einmal an.",
  openApp: "App öffnen",
  openBank: "Bank öffnen",
  whatToTry: "Zum Ausprobieren",
  store: "Einen Reisepass speichern",
  storeHow:
    "Melden Sie sich mit einem Testkonto an und lassen Sie Acme Vault Ihren Schlüssel hüten. Fügen Sie dann Ihren Pass hinzu: Ein beliebiges Bild genügt.",
  move: "Acme weniger vertrauen",
  moveHow:
    "Übergeben Sie Ihren Schlüssel unter „Schutz“ und „Wer meinen Schlüssel hütet“ den Verwahrern, und wählen Sie ein Geheimnis. Später können Sie auch einen Passkey hinzufügen, wenn Ihr Gerät das kann, oder zu einer eigenen Schlüsseldatei wechseln.",
  answer: "Der Bank antworten",
  answerHow:
    "Eröffnen Sie dort ein Konto. Wählen Sie „Open my app“, denn ein Telefon erreicht diesen Test nicht. Danach zeigt die App, was die Bank gelesen hat.",
  staff: "Die Seiten des Personals",
  password: "haben das Passwort",
  lose: "Das Gerät und zwei Verwahrer verlieren",
  loseHow:
    "Stoppen Sie zwei beliebige. Öffnen Sie dann die App in einem privaten Fenster oder einem anderen Browser. Ihr Konto und Ihr Geheimnis bringen alles zurück.",
  runs: "läuft",
  stopped: "gestoppt",
  stop: "Stoppen",
  start: "Starten",
  running: (count, all) => `In Betrieb: ${count} von ${all}.`,
  enough: "Das genügt, um einen Schlüssel zurückzuholen. Ein neues Geheimnis braucht vier, ein Wiederherstellungsblatt alle fünf.",
  tooFew: "Ein Schlüssel kommt erst zurück, wenn drei laufen. Nichts ist verloren.",
  warn: "Eine Warnung bekommen",
  warnHow:
    "Geben Sie der App eine beliebige E-Mail-Adresse, am Anfang oder unter „Schutz“. Spielen Sie dann den Dieb: Sperren Sie die App, und geben Sie viermal ein falsches Geheimnis ein. Die Verwahrer schreiben Ihnen.",
  sheet: "Die Familie hineinlassen",
  sheetHow:
    "Starten Sie alle fünf Verwahrer. Erstellen Sie unter „Schutz“ ein Wiederherstellungsblatt für eine Vertrauensperson. Wählen Sie die kürzeste Wartezeit, und notieren Sie den Code.",
  sheetUse:
    "Spielen Sie dann Ihren Bruder. Öffnen Sie die App in einem privaten Fenster, drücken Sie „Ich habe ein Wiederherstellungsblatt“, und starten Sie die Wartezeit. Die Verwahrer schreiben Ihnen. Danach liest und exportiert er Ihren Pass, auch wenn Sie zwei Verwahrer gestoppt haben.",
  sheetMore:
    "Stoppen Sie bei einem weiteren Blatt die Wartezeit in Ihrem eigenen Fenster. Oder vergessen Sie Ihr Geheimnis: Mit Ihrer Anmeldung öffnet sich ein Blatt für Ihre Schublade sofort.",
  inbox: "Posteingang",
  openInbox: "Posteingang öffnen",
  inboxWhy: "Jede E-Mail dieses Tests kommt hier an, gleich an welche Adresse. Keine verlässt Ihren Rechner.",
  merged: (seconds) =>
    `Warnungen kommen sofort. Alles andere sammelt jeder Server ${seconds} Sekunden lang, und schickt dann eine E-Mail. ` +
    "Außerhalb dieses Tests wartet er 15 Minuten.",
  lookAgain: "Neue E-Mails abrufen",
  noMail: "Noch ist keine E-Mail gekommen. Geben Sie der App eine beliebige Adresse, etwa anna@example.com.",
  mailsTo: (count, to) => `${count === 1 ? "Eine E-Mail" : `${count} E-Mails`} an ${to}`,
};

/** Browsers list their languages with the best one first. */
export function wordsFor({ headers }: Pick<IncomingMessage, "headers">): Words {
  const language = /(?:^|,)\s*(en|de)\b/i.exec(headers["accept-language"] ?? "")?.[1];
  return language?.toLowerCase() === "de" ? GERMAN : ENGLISH;
}
