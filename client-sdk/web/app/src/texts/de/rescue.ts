import type * as english from "../en/rescue.js";

export const cantGetIn: typeof english.cantGetIn = {
  reasons: {
    asked: ["So kommen Sie hinein", "Nichts hier kostet einen Versuch, und nichts löscht Ihre Daten."],
    exhausted: [
      "Ihr Geheimnis gilt nicht mehr",
      "Es gab zu viele falsche Versuche. Waren es nicht Ihre, ändern Sie das Passwort Ihrer Anmeldung.",
    ],
    remains: [
      "Reste eines früheren Schlüssels sind im Weg",
      "Die Reste öffnen nichts mehr. Falls Sie eine Schlüsseldatei haben, behalten Sie sie. Sie können daneben neu beginnen.",
    ],
    fileLost: ["So kommen Sie hinein", "Suchen Sie eine Datei, deren Name mit „vault-key“ beginnt. Nichts hier löscht Ihre Daten."],
    lost: [
      "Zu viele Ihrer Verwahrer haben geschlossen",
      "Mit Passkey, Schlüsseldatei oder Wiederherstellungsblatt können Sie noch hineinkommen. Ihr Geheimnis bringt den Schlüssel nicht mehr zurück.",
    ],
    maybeLost: [
      "Kein Verwahrer hat Ihren Schlüssel",
      "Mit Passkey, Schlüsseldatei oder Wiederherstellungsblatt können Sie noch hineinkommen. Falls Sie ein Geheimnis hatten, haben Ihre Verwahrer vielleicht geschlossen. Dann bringt es den Schlüssel nicht zurück.",
    ],
    keyless: [
      "Die Verwahrer haben keinen Schlüssel für Ihren Tresor",
      "Sie haben einen Tresor, und nichts darin ist verloren. Aber er braucht seinen Schlüssel.",
    ],
  },
  ways: {
    forgot: ["Ich habe mein Geheimnis vergessen", "Sehen, womit Sie noch hineinkommen"],
    moving: ["Ich wollte gerade zu den Verwahrern wechseln", "Den Tresor wie bisher öffnen und neu beginnen"],
    passkey: ["Ich habe einen Passkey", "Damit entsperren und ein neues Geheimnis wählen"],
    sheet: ["Ich habe ein Wiederherstellungsblatt", "Mit dem Code auf der gedruckten Seite hineinkommen"],
    keyFile: ["Ich habe meinen Schlüssel als Datei", "Damit hineinkommen und alles behalten"],
    otherKeys: ["Ich hatte schon einen Neubeginn", "Den Schlüssel dieses Neubeginns verwenden"],
    stolen: ["Mein Gerät wurde gestohlen", "Den Dieb abmelden, auch wenn Sie nicht hineinkommen"],
    lostBoth: ["Ich habe weder Geheimnis noch Datei", "Ohne die alten Daten neu anfangen"],
  },
  nothing: ["Ich habe nichts davon", "Ohne die alten Daten neu anfangen"],
  noReset: "Niemand kann Ihnen Ihr Geheimnis sagen. Auf einem dieser Wege wählen Sie ein neues.",
  look: "Sehen Sie im Passwortmanager nach und suchen Sie eine Notiz. Es können vier oder fünf Wörter mit Leerzeichen sein.",
  type: "Drücken Sie auf das Auge, um Ihre Eingabe zu sehen. Großbuchstaben und Leerzeichen zählen.",
  notPassword: "Es ist nicht das Passwort Ihrer Anmeldung. Haben Sie das Geheimnis geändert, nehmen Sie das neueste.",
  help: "Support fragen",
  back: "Zurück",
};

export const withKeyFile: typeof english.withKeyFile = {
  title: "Schlüsseldatei verwenden",
  lead: "Die Datei bleibt auf diesem Gerät.",
  others: "Nicht Ihr eigener Tresor?",
  open: "Ohne neues Geheimnis öffnen",
  secret: "Wählen Sie ein neues Geheimnis",
};

export const forgottenSecret: typeof english.forgottenSecret = {
  formerEnds: "Das frühere Geheimnis gilt danach nicht mehr.",
  formerStays: "Das frühere Geheimnis wird nicht ungültig. Könnte es jemand kennen, wählen Sie danach „Mein Gerät wurde gestohlen“.",
  save: "Neues Geheimnis speichern",
};

export const chooseStart: typeof english.chooseStart = {
  title: "Hatten Sie einen Neubeginn?",
  lead: "Bei einem Neubeginn bekamen Sie ein neues Geheimnis und eine Nummer. Wählen Sie nur die Nummer, die Sie selbst notiert haben.",
  none: "Ich hatte keinen",
  firstKey: "Weiter mit Ihrem ersten Schlüssel",
  unknown: "Und wenn einer nicht von mir ist?",
  risk: "Dann wählen Sie ihn nicht, und ändern Sie das Passwort Ihrer Anmeldung. Jemand könnte damit Ihr Geheimnis erraten wollen.",
};

export const otherKeys: typeof english.otherKeys = {
  title: "Welchen Schlüssel möchten Sie verwenden?",
  lead: "Wählen Sie nur eine Nummer, die Sie selbst notiert haben. Andere kann jemand mit Ihrer Anmeldung angelegt haben, um Ihr Geheimnis zu erraten.",
  none: "Die Verwahrer haben keinen anderen Schlüssel für Sie. Prüfen Sie, ob Sie mit dem richtigen Konto angemeldet sind.",
  name: (number: number) => (number === 0 ? "Ihr erster Schlüssel" : `Neubeginn ${number}`),
  since: (date: string) => `Gespeichert am ${date}`,
};

export const lostBoth: typeof english.lostBoth = {
  title: "Neu anfangen",
  lead: "Ohne Geheimnis oder Schlüsseldatei kann niemand öffnen, was Sie gespeichert haben. Auch wir nicht.",
  afterLoss: "Ohne Passkey, Schlüsseldatei oder Wiederherstellungsblatt kann niemand öffnen, was Sie gespeichert haben. Auch wir nicht.",
  why: "In 30 Tagen können Sie einen neuen, leeren Tresor bekommen. Die Frist schützt Sie vor jemandem, der Ihre Anmeldung gestohlen hat.",
  reset: "Neuen Tresor beantragen",
  due: (date: string) => `Sie können am ${date} neu anfangen`,
  until: "Kommen Sie dann wieder hierher. Finden Sie bis dahin einen Weg hinein, entsperren Sie und brechen Sie dies ab.",
  begin: "Neu anfangen",
};

export const freshStart: typeof english.freshStart = {
  label: "Nummer dieses Neubeginns",
  hint: "Notieren Sie sie mit dem neuen Geheimnis. Die App wird danach fragen, auch auf diesem Gerät.",
  noneFree: "Alle neun Neubeginne sind verbraucht. Bitte fragen Sie den Support.",
};

export const lockOut: typeof english.lockOut = {
  others: "Meine anderen Geräte abmelden",
  othersWhy: "Sie müssen sich neu anmelden. Ihr Schlüssel bleibt, wie er ist.",
  first: "Sichern Sie zuerst Ihre Anmeldung",
  provider: (host: string) => `Ändern Sie bei ${host} Ihr Passwort und melden Sie sich überall ab. Melden Sie sich dann hier neu an.`,
  signIn: "Neu anmelden",
  signedIn: "Ich habe mich gerade angemeldet",
  lockedOut: "Ihre anderen Geräte sind abgemeldet",
  notLockedOut: "Ihre anderen Geräte sind vielleicht noch angemeldet",
  ended: "Diese Geräte können Ihren Tresor nicht mehr öffnen.",
  sharingEnded: "Alle Freigaben sind beendet.",
  sharingGoesOn: "Die Freigaben sind noch nicht beendet.",
  failed: (count: number) => (count === 1 ? "Ein Server hat nicht geantwortet." : `${count} Server haben nicht geantwortet.`),
  thenReplace:
    "Sobald Sie in Ihrem Tresor sind, wählen Sie unter „Schutz“ „Mein Gerät wurde gestohlen“. Das beendet alle Freigaben und ersetzt Ihren Schlüssel.",
  done: "Fertig",
};

export const vaultNotOpen: typeof english.vaultNotOpen = {
  title: "Ihr Tresor öffnet sich nicht",
  lead: "Dieses Gerät hat Ihren Schlüssel, aber etwas steht im Weg.",
  retry: "Erneut versuchen",
  reset: "Ihr Tresor wurde zurückgesetzt",
  resetAdvice:
    "Ein anderer steht an seiner Stelle. Ihrer kann mit allem Inhalt zurückkommen; der andere wird dann beiseitegelegt und nach einem Jahr gelöscht. Waren das nicht Sie, ändern Sie das Passwort Ihrer Anmeldung.",
  undo: "Meinen Tresor zurückholen",
  download: "Schlüssel herunterladen",
  otherWays: "Andere Wege hinein",
  lock: "Sperren",
  questions: {
    "vault.lacksChanges": {
      button: "Ältere Daten annehmen",
      title: "Die älteren Daten des Tresors annehmen?",
      text: "Tun Sie das nur, wenn der Support sagt, dass eine Sicherung eingespielt wurde. Ihre letzten Änderungen sind dann weg, und die App nennt, was fehlt.",
    },
    "vault.accountGone": {
      button: "Leeren Tresor anlegen",
      title: "Einen leeren Tresor anlegen?",
      text: "Tun Sie das nur, wenn Sie Ihren Tresor selbst gelöscht haben. Fragen Sie sonst zuerst den Support.",
    },
  },
};

export const noVault: typeof english.noVault = { begin: "Leeren Tresor anlegen", help: "Hilfe holen", retry: "Erneut nachsehen" };
