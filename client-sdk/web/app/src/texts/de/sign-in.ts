import type * as english from "../en/sign-in.js";

export const signIn: typeof english.signIn = {
  vault: "Ihre Dokumente sind sicher, auch wenn Ihr Handy weg ist",
  key: "Ihr Schlüssel ist sicher, auch wenn Ihr Handy weg ist",
  private: "Alles wird auf Ihrem Gerät verschlüsselt. Die Server können es nicht lesen.",
  back: "Auf einem neuen Gerät bringen Anmeldung und Geheimnis alles zurück.",
  choose: "Alles wird auf Ihrem Gerät verschlüsselt. Sie wählen, wer den Schlüssel hütet.",
  kept: (name: string) => `Alles wird auf Ihrem Gerät verschlüsselt. ${name} hütet den Schlüssel und kann Ihren Tresor öffnen.`,
  backAnyhow: "Auf einem neuen Gerät bekommen Sie alles zurück.",
  consent: "Sie bestimmen, wer was sieht und wie lange.",
  signIn: "Anmelden",
  firstTime: "Neu hier? Mit demselben Knopf geht es los.",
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
  unknown: "Wir können Ihren Schlüssel gerade nicht suchen",
  retry: "Erneut versuchen",
};

export const firstTime: typeof english.firstTime = {
  who: "Wer soll Ihren Schlüssel hüten?",
  why: "Ein Schlüssel öffnet Ihren Tresor. Später können Sie zu einer Wahl weiter unten wechseln und Ihre ganze Ablage behalten.",
  title: "Wählen Sie Ihr Geheimnis",
  lead: "Mehrere Verwahrer hüten je einen Teil Ihres Tresorschlüssels. Ihr Geheimnis setzt die Teile zusammen, auf jedem Gerät. Die Verwahrer sehen es nie.",
  spare: "Meinen Schlüssel auch als Ersatz herunterladen",
  create: "Tresor anlegen",
  other: "Anders wählen",
};

export const levelChoice: typeof english.levelChoice = {
  recommended: "Empfohlen",
  details: "Details",
  trust: "Bei jeder Wahl vertrauen Sie auch dieser Website, solange Sie sie nutzen.",
  trustExtension: "Bei jeder Wahl vertrauen Sie auch dem Herausgeber dieser Erweiterung.",
};

export const levels: typeof english.levels = (name) => ({
  service: {
    title: `${name} hütet meinen Schlüssel`,
    benefit: "Am einfachsten: Sie brauchen nur Ihre Anmeldung.",
    risks: `${name} kann Ihren Tresor öffnen. Ein Dieb Ihrer Anmeldung kann das auch, und er kann ihn zerstören.`,
    present: `${name} hütet Ihren Schlüssel und kann Ihren Tresor öffnen`,
  },
  custodians: {
    title: "Verwahrer hüten meinen Schlüssel",
    benefit: "Privat und sicher vor Geräteverlust: Sie brauchen Ihre Anmeldung und ein Geheimnis.",
    risks:
      "Nur Verwahrer, die sich verschwören und Ihr Geheimnis erraten, können Ihren Tresor öffnen. Ein Dieb Ihrer Anmeldung kann das Geheimnis sperren; dann hilft ein Passkey oder ein Ersatzschlüssel.",
    present: "Verwahrer hüten Ihren Schlüssel",
  },
  own: {
    title: "Nur ich habe meinen Schlüssel",
    benefit: "Niemand sonst hat Ihren Schlüssel: Sie brauchen Ihre Anmeldung und eine Schlüsseldatei.",
    risks: "Niemand sonst kann Ihren Tresor öffnen. Verlieren Sie die Datei, kann Ihnen niemand helfen.",
    present: "Nur Sie haben Ihren Schlüssel",
  },
});

export const newSecret: typeof english.newSecret = {
  label: "Neues Geheimnis",
  advice: "Fünf zufällige Wörter sind stark und leicht zu tippen. Nehmen Sie nicht das Passwort Ihrer Anmeldung.",
  suggest: "Fünf Wörter vorschlagen",
  another: "Andere Wörter vorschlagen",
  suggested: "Ihr vorgeschlagenes Geheimnis",
  next: "Weiter",
  warning: "Niemand kann Ihr Geheimnis zurücksetzen",
  keep: "Schreiben Sie es auf oder legen Sie es in einen Passwortmanager. Bewahren Sie es getrennt von Ihrem Handy auf.",
  repeat: "Geheimnis noch einmal eingeben",
  differs: "Das ist nicht dasselbe. Versuchen Sie es erneut, oder gehen Sie zurück und sehen Sie nach.",
  back: "Zurück",
};

export const newKeyFile: typeof english.newKeyFile = {
  warning: "Niemand kann diese Datei ersetzen",
  keep: "Bewahren Sie zwei Kopien sicher auf, etwa auf einem USB-Stick und im Passwortmanager. Senden Sie sie niemandem, auch nicht dem Support.",
  download: "Schlüssel herunterladen",
  show: "Wählen Sie jetzt die gespeicherte Datei. So zeigt sich, dass sie funktioniert.",
};
