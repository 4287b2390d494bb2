import type * as english from "../en/sign-in.js";

export const signIn: typeof english.signIn = {
  vault: "Ihre Dokumente sind sicher, auch wenn Ihr Handy weg ist",
  key: "Ihr Schlüssel ist sicher, auch wenn Ihr Handy weg ist",
  private: "Alles wird auf Ihrem Gerät verschlüsselt. Die Server können es nicht lesen.",
  encrypted: "Ihr Gerät verschlüsselt alles.",
  kept: (name: string) => `Alles wird auf Ihrem Gerät verschlüsselt. ${name} hütet den Schlüssel und kann Ihren Tresor öffnen.`,
  consent: "Sie bestimmen, wer was sieht.",
  signIn: "Anmelden",
  firstTime: "Neu hier? Nehmen Sie denselben Knopf.",
  sheet: "Ich habe ein Wiederherstellungsblatt",
  signedOut: (host: string) => `Hier sind Sie abgemeldet. Melden Sie sich an einem fremden Computer auch bei ${host} ab.`,
  again: "Erneut anmelden",
  ended: "Zu Ihrer Sicherheit gilt eine Anmeldung nur kurze Zeit.",
  byOther: "Ein anderes Gerät hat dieses abgemeldet. Waren das nicht Sie, ändern Sie zuerst das Passwort Ihrer Anmeldung.",
  renewed: "Sie sind wieder angemeldet",
  close: "Schließen Sie diesen Tab und machen Sie dort weiter, wo Sie waren.",
};

export const requestWaits: typeof english.requestWaits = {
  waits: "Eine Anfrage wartet. Bevor etwas geteilt wird, sehen Sie, wer fragt und wonach.",
};

export const looking: typeof english.looking = {
  looking: "Einen Moment",
  loading: "Die App wird geladen …",
  unknown: "Wir können Ihren Schlüssel gerade nicht suchen",
  retry: "Erneut versuchen",
};

export const firstTime: typeof english.firstTime = {
  who: "Wer soll Ihren Schlüssel hüten?",
  why: "Er öffnet Ihren Tresor.",
  title: "Wählen Sie Ihr Geheimnis",
  lead: "Es entsperrt Ihren Tresor auf jedem Gerät.",
  create: "Tresor anlegen",
  elsewhere: "Ihr Tresor war schon angelegt",
  elsewhereAdvice:
    "Öffnen Sie ihn mit dem, was Sie zuerst gewählt haben, etwa in einem anderen Tab. Ihre letzte Wahl wurde nicht gespeichert.",
  other: "Zurück",
};

export const levelChoice: typeof english.levelChoice = {
  recommended: "Empfohlen",
  details: "Risiken",
  trust: "Bei jeder Wahl vertrauen Sie auch dieser Website, solange Sie sie nutzen.",
  trustExtension: "Bei jeder Wahl vertrauen Sie auch dem Herausgeber dieser Erweiterung.",
};

export const levels: typeof english.levels = (name, custodians) => ({
  service: {
    title: `${name} hütet meinen Schlüssel`,
    benefit: `Am einfachsten, aber ${name} kann Ihren Tresor öffnen.`,
    risks: `${name} kann Ihren Tresor öffnen. Ein Dieb Ihrer Anmeldung kann das auch, und er kann ihn zerstören.`,
    present: `${name} hütet Ihren Schlüssel und kann Ihren Tresor öffnen`,
  },
  custodians: {
    title: "Verwahrer hüten meinen Schlüssel",
    benefit: `${custodians} hüten je einen Teil, mit Ihrem Geheimnis verschlossen. Keiner kann Ihren Tresor allein öffnen.`,
    risks:
      "Nur Verwahrer, die sich verschwören und Ihr Geheimnis erraten, können Ihren Tresor öffnen. Ein Dieb Ihrer Anmeldung kann das Geheimnis sperren; dann hilft ein Passkey oder ein Ersatzschlüssel.",
    present: "Verwahrer hüten Ihren Schlüssel",
  },
  own: {
    title: "Nur ich habe meinen Schlüssel",
    benefit: "In einer Datei, die Sie nie verlieren dürfen.",
    risks: "Niemand sonst kann Ihren Tresor öffnen. Verlieren Sie die Datei, kann Ihnen niemand helfen. Diese Wahl ist endgültig.",
    present: "Nur Sie haben Ihren Schlüssel",
  },
});

export const newSecret: typeof english.newSecret = {
  label: "Neues Geheimnis",
  advice: "Nehmen Sie nicht Ihr Anmeldepasswort.",
  suggest: "Fünf Wörter vorschlagen",
  another: "Andere Wörter vorschlagen",
  suggested: "Ihr vorgeschlagenes Geheimnis",
  warning: "Niemand kann Ihr Geheimnis zurücksetzen",
  keep: "Schreiben Sie es auf. Verwahren Sie es getrennt vom Handy.",
  repeat: "Geheimnis noch einmal eingeben",
  differs: "Das ist nicht dasselbe. Großschreibung und Leerzeichen zählen.",
};

export const newKeyFile: typeof english.newKeyFile = {
  warning: "Niemand kann diese Datei ersetzen",
  keep: "Bewahren Sie zwei Kopien sicher auf, etwa auf einem USB-Stick und im Passwortmanager. Senden Sie sie niemandem, auch nicht dem Support.",
  download: "Schlüssel herunterladen",
  show: "Wählen Sie jetzt die gespeicherte Datei. So zeigt sich, dass sie funktioniert.",
};
