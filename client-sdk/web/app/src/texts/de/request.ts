import type * as english from "../en/request.js";

export const request: typeof english.request = {
  title: "Eine Anfrage",
  checking: "Der Absender wird geprüft …",
  refused: "Die Anfrage lässt sich nicht öffnen",
  nothingShared: "Durch das Öffnen wurde nichts aus Ihrer Ablage geteilt.",
  toItems: "Zur Ablage",
};

export const requestWarnings: typeof english.requestWarnings = {
  answeredBefore: [
    "Sie haben diese Anfrage schon beantwortet",
    "Eine zweite Antwort teilt Ihre Angaben noch einmal und hat einen eigenen Code.",
    "Ich möchte ein zweites Mal antworten",
  ],
  otherKey: [
    "Dieses Unternehmen hat einen anderen Schlüssel als zuletzt",
    "Es hat seine Schlüssel ersetzt, oder jemand hat seine Website übernommen. Fragen Sie auf einem Weg nach, den Sie schon kannten.",
    "Das Unternehmen hat mir den Wechsel bestätigt",
  ],
  unconfirmedContact: [
    "Sie haben dieses Unternehmen seit Ihrem neuen Schlüssel nicht bestätigt",
    "Wer Ihren früheren Schlüssel hatte, könnte es zu Ihren Kontakten hinzugefügt haben. Lesen Sie oben noch einmal seine Adresse.",
    "Dieses Unternehmen meine ich",
  ],
  tick: "Bestätigen Sie dies, oder lehnen Sie die Anfrage ab.",
};

export const consent: typeof english.consent = {
  title: "Eine Anfrage",
  asks: "bittet um Ihre Angaben",
  checked:
    "Die Website unter dieser Adresse bestätigt, dass die Anfrage von ihr stammt. Lesen Sie die Adresse genau: Nur sie sagt, wer fragt.",
  what: "Was Sie teilen",
  staysInVault:
    "Was Sie hier ergänzen, bleibt für das nächste Mal auch in Ihrem Tresor. " +
    "Der Empfänger sieht es unter dem Namen der Frage, etwa „Reisepass“ oder „Reisepass (2)“.",
  stopReplaced: "Meine frühere Antwort auf diese Fragen nicht mehr teilen",
  readFor: (domain: string, time: string) => `${domain} kann dies ${time} lang lesen.`,
  stop: "Unter „Geteilt“ können Sie das jederzeit beenden. Was bis dahin gelesen wurde, bleibt dort.",
  onlyIfExpected: "Stimmen Sie nur zu, wenn Sie dies selbst begonnen oder den Link erwartet haben.",
  nothingChosen: "Wählen Sie mindestens eine Angabe, oder lehnen Sie ab.",
  agree: "Zustimmen und teilen",
  decline: "Ablehnen",
  declined: "Abgelehnt",
  storing: "Neues wird in Ihrem Tresor abgelegt …",
  sharing: "Wird geteilt …",
};

export const question: typeof english.question = {
  optional: "Freiwillig",
  change: "Ändern",
  file: "Datei wählen",
  items: "Aus der Ablage",
  missing: "Hier fehlt noch eine Antwort.",
};

export const itemPicker: typeof english.itemPicker = {
  search: "Ablage durchsuchen",
  none: "Nichts hat diesen Namen.",
  more: "Es gibt noch mehr. Suchen Sie nach einem Namen.",
  cancel: "Abbrechen",
};

export const receiptCheck: typeof english.receiptCheck = {
  how: "Prüfen Sie die Datei mit diesem Befehl. Holen Sie vault-keys.json vom Betreiber des Tresors, nie vom Absender der Datei.",
};

export const chosenItem: typeof english.chosenItem = { fromItems: "Aus der Ablage" };

export const requestTerms: typeof english.requestTerms = {
  writes: "schreibt",
  purpose: "Wofür",
  controller: "Verantwortlich",
  kept: "Aufbewahrt bis",
  notSaid: "Keine Angabe",
  place: "Speicherort",
  withdraw: "Widerruf",
};

export const answered: typeof english.answered = {
  shared: "Ihre Antwort ist geteilt",
  before: "Sie haben diese Anfrage beantwortet",
  received: (domain: string, time: string) => `${domain} hat am ${time} erhalten:`,
  stopped: "Sie haben die Freigabe inzwischen beendet.",
  back: (domain: string) => `Weiter bei ${domain}`,
  code: "Ihr Code",
  typeIt: (domain: string) => `Geben Sie diesen Code auf der Seite von ${domain} ein, auf der Sie begonnen haben.`,
  orTypeIt: "Wenn Sie in einem anderen Browser begonnen haben, geben Sie diesen Code dort ein.",
  copy: "Code kopieren",
  copied: "Kopiert",
  notCopied: "Markieren Sie den Code, und kopieren Sie ihn von Hand",
  secret: "Geben Sie den Code niemand anderem",
  why: "Wer Ihnen den Link geschickt hat, könnte damit Ihre Angaben als die eigenen ausgeben.",
  toShared: "Meine Freigaben ansehen",
  again: "Noch einmal antworten",
};
