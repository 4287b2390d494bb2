import type * as english from "../en/protection.js";

export const protection: typeof english.protection = {
  title: "Schutz",
  ready: "Eingerichtet",
  needsCare: "Bitte prüfen",
  toDo: "Noch nicht eingerichtet",
  browser: "Dieser Browser",
  emergency: "Im Notfall",
  data: "Ihre Daten",
  secret: "Geheimnis ändern",
  secretWhy: "Ihr Schlüssel und Ihre Ablage bleiben, wie sie sind.",
  spare: "Ersatzschlüssel sichern",
  spareWhy: "Eine Datei, die Ihnen hilft, wenn der übliche Weg versagt.",
  downloaded: "Ihr Schlüssel liegt in Ihren Downloads",
  stolen: "Mein Gerät wurde gestohlen",
  export: "Alles herunterladen",
  exportWhy: "Ihre Ablage in einer Zip-Datei, oder ein Export für einen anderen Tresor.",
  delete: "Tresor löschen",
  renew: "Schlüssel erneuern",
  renewWhy: "Die heutigen Verwahrer erhalten frische Teile. Ihr Geheimnis und Ihre Ablage bleiben, wie sie sind.",
  renewed: "Ihr Schlüssel ist erneuert",
};

export const levelSection: typeof english.levelSection = {
  title: "Wer meinen Schlüssel hütet",
  moveWhy: "Weniger Menschen vertrauen und die ganze Ablage behalten.",
  left: "Die Verwahrer haben noch einen Schlüssel von Ihnen",
  leftWhy:
    "Ist es Ihr früherer Schlüssel, öffnet er nichts, was Sie jetzt speichern. Bis Sie ihn mit seinem Geheimnis vernichten, fragt die App zuerst danach.",
  destroy: "Früheren Schlüssel vernichten",
  destroyed: "Ihr früherer Schlüssel ist vernichtet",
};

export const custodyStatus: typeof english.custodyStatus = {
  split: (all: number) => `Ihr Schlüssel ist auf ${all} Verwahrer verteilt.`,
  how: (needed: number) =>
    `Beliebige ${needed} geben ihn zurück, zusammen mit Ihrer Anmeldung und Ihrem Geheimnis. ` +
    `Würden sich ${needed} verschwören, könnten sie Ihr Geheimnis unbegrenzt raten. Es muss also schwer zu erraten sein.`,
  website: "Sie vertrauen auch dem Betreiber dieser Website, denn Sie geben es hier ein.",
  health: {
    keeps: "Hütet einen Teil",
    lacks: "Hat keinen Teil",
    exhausted: "Keine Versuche mehr",
    silent: "Antwortet nicht",
    outOfOrder: "Gestört",
    faulty: "Antwortet falsch",
    leaving: "Hört auf",
    leavingSilent: "Hört auf, keine Antwort",
    gone: "Hat geschlossen",
    unknown: "Der App unbekannt",
  },
  lacking: "Ihr Schlüssel sollte erneuert werden",
  renewIt: "Erneuern Sie ihn, damit Sie ihn auch zurückbekommen, wenn weitere Verwahrer ausfallen.",
  renew: "Schlüssel erneuern",
  enough:
    "Zum Entsperren antworten genug Verwahrer. Ein neues Geheimnis braucht die meisten. Ein neues Wiederherstellungsblatt und das Löschen brauchen alle, die nicht aufhören.",
  tooFew: "Zum Entsperren antworten gerade zu wenige Verwahrer. Bleibt das so, exportieren Sie Ihre Ablage, bevor Sie sperren.",
  again: "Erneut prüfen",
  other: "Eine frühere Änderung wurde nicht abgeschlossen",
  finish:
    "Entsperren Sie mit dem Geheimnis, das Sie zuletzt gewählt haben. Bleibt dieser Hinweis oder haben Sie es vergessen, wählen Sie „Mein Gerät wurde gestohlen“.",
};

export const task: typeof english.task = { back: "Schutz" };

export const confirmKeyFile: typeof english.confirmKeyFile = { show: "Zeigen Sie zuerst, dass Sie Ihre jetzige Schlüsseldatei haben." };

export const calendarReminder: typeof english.calendarReminder = {
  title: "Im Kalender erinnern",
  why: "Ein Geheimnis, das man nie eingibt, vergisst man leicht.",
  how: "Öffnen Sie diese Datei mit Ihrem Kalender. Er erinnert Sie dann alle drei Monate daran, Ihren Tresor zu entsperren. Die Datei enthält nichts Geheimes.",
  download: "Termin herunterladen",
  file: "Quartalserinnerung.ics",
  event: (name) => `${name} mit dem Geheimnis entsperren`,
  eventAdvice: (address) =>
    `Wer sein Geheimnis eingibt, behält es besser. Schreiben Sie es nie in diesen Kalender. Öffnen Sie die App wie gewohnt, unter ${address}`,
};

export const downloadKey: typeof english.downloadKey = {
  warning: "Wer diese Datei hat, braucht kein Geheimnis",
  keep: "Legen Sie sie auf einem USB-Stick an einen sicheren Ort. Löschen Sie sie dann von diesem Gerät. Senden Sie sie niemandem, auch nicht dem Support.",
  download: "Schlüssel herunterladen",
};

export const deleteAll: typeof english.deleteAll = {
  warning: "Das lässt sich nicht rückgängig machen",
  what: "Ihre ganze Ablage wird gelöscht, alle Freigaben enden, und wer Ihren Schlüssel für Sie hütet, vernichtet ihn. Nutzen Sie ihn noch für anderes, laden Sie ihn vorher herunter.",
  export: "Erst exportieren",
  spare: "Schlüssel herunterladen",
  next: "Weiter",
  stays:
    "Andere behalten, was sie schon gelesen haben, und ihre Nachweise. Sicherungen enthalten Ihre verschlüsselten Daten, bis die Betreiber sie löschen.",
  understood: "Mir ist klar, dass niemand meine Ablage zurückholen kann.",
  delete: "Alles löschen",
  notBegun: "Dieser Versuch hat nichts gelöscht",
  unfinished: "Das Löschen ist nicht abgeschlossen",
  stay: "Ihre Ablage ist vielleicht schon weg. Lassen Sie diese Seite offen und versuchen Sie es erneut, bis auch Ihr Schlüssel vernichtet ist.",
  done: "Ihr Tresor ist gelöscht",
  gone: "Ihre Ablage und Ihr Schlüssel sind weg, auch aus diesem Browser.",
  otherKeys: "Die Verwahrer haben noch einen Schlüssel von vor oder nach einem Neubeginn. Nur dessen eigenes Geheimnis kann ihn löschen.",
  signOut: "Schließen und abmelden",
};
