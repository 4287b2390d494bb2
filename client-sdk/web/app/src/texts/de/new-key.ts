import type * as english from "../en/new-key.js";

export const stolen: typeof english.stolen = {
  title: "Mein Gerät wurde gestohlen",
  lead: "Ein Dieb, der Ihr Gerät entsperren kann, hat vielleicht Ihren Schlüssel. Deshalb bekommen Sie einen neuen.",
  fileMayBeFound: "Jemand könnte die Datei finden. Deshalb bekommen Sie einen neuen Schlüssel.",
  replaces: "Sie wählen ein neues Geheimnis. Ihre Ablage bleibt.",
  replacesKey: "Ihre Ablage bleibt.",
  ends: "Alle Freigaben enden. Danach können Sie wieder teilen.",
  resumes: "Nach einer Unterbrechung können Sie auf jedem Gerät weitermachen.",
  done: "Der gestohlene Schlüssel gilt nicht mehr",
  left: "Was der Dieb gelesen hat, lässt sich nicht zurückholen.",
  next: {
    addresses: [
      "Jemand könnte Ihre Adressen für Warnungen geändert haben. Entfernen Sie alle, die Sie nicht kennen.",
      "Meine Adressen prüfen",
    ],
    items: ["Über Ihrer Ablage zeigt die App Schritt für Schritt, was noch zu tun ist.", "Zu meiner Ablage"],
  },
  more: "Was sich sonst geändert hat",
  repeat: "Bis dahin kann der Dieb auch Ihren neuen Schlüssel holen. Wiederholen Sie all dies also nach dieser Zeit.",
  toldLater:
    "Ein Verwahrer war nicht erreichbar. Die App meldet den Dieb dort später ab. Entsperren Sie dazu in ein bis zwei Tagen wieder in diesem Browser.",
  changes: "Sehen Sie unter „Verlauf“ nach, ob jemand Einträge geändert oder hinzugefügt hat.",
  contacts: "Bestätigen Sie jeden Kontakt neu, denn jemand könnte sie verändert haben. Bis dahin können Sie nichts mit ihnen teilen.",
  devices: {
    service: "Melden Sie sich auf Ihren anderen Geräten neu an. Ein alter Ersatzschlüssel gilt nicht mehr: Sichern Sie einen neuen.",
    custodians:
      "Entsperren Sie Ihre anderen Geräte mit dem neuen Geheimnis. Ein alter Ersatzschlüssel gilt nicht mehr: Sichern Sie einen neuen.",
    own: "Nutzen Sie auf Ihren anderen Geräten die neue Schlüsseldatei.",
  },
  files: "Ihre Dateien wurden nicht neu verschlüsselt. Ist eine sehr wichtig: herunterladen, hier löschen und neu hinzufügen.",
};

export const move: typeof english.move = {
  title: "Ändern, wer meinen Schlüssel hütet",
  lead: "Sie bekommen einen neuen Schlüssel, und der frühere gilt nicht mehr.",
  stays: "Ihre ganze Ablage bleibt.",
  ends: "Alle Freigaben enden. Danach können Sie wieder teilen.",
  contacts: "Sie müssen mit jedem Ihrer Kontakte neue Links austauschen.",
  stopWorking: "Ihre Passkeys, Wiederherstellungsblätter und früheren Schlüsseldateien gelten danach nicht mehr. Sie können neue anlegen.",
  files: "Ihre Dateien werden nicht neu verschlüsselt. Ist eine sehr wichtig: danach herunterladen, hier löschen und neu hinzufügen.",
  copied: (name: string) => `${name} könnte kopiert haben, was Sie bisher gespeichert haben. Ein neuer Schlüssel holt das nicht zurück.`,
  resumes: "Nach einer Unterbrechung können Sie auf jedem Gerät weitermachen.",
  next: "Weiter",
  highest: "Sie haben schon die stärkste Wahl, die hier angeboten wird.",
  last: "Nur die letzten Schritte fehlen",
  rest: "Ihr neuer Schlüssel funktioniert. Bis der frühere weg ist, können Sie Ihre Ablage nur lesen.",
  finish: "Abschließen",
  again: "Ihren Tresor wieder mit dem neuen Schlüssel schützen",
  checkFirst:
    "Sehen Sie zuerst Ihre Ablage durch. Wer Ihren früheren Schlüssel hat, könnte sie verändert haben. Stimmt etwas nicht, sagen Sie es dem Dienst.",
  passkeysAgain: "Fügen Sie danach Ihre Passkeys neu hinzu.",
  takeOver: "Neuen Schlüssel für diesen Tresor verwenden",
  interrupted: "Ein Wechsel Ihres Schlüssels wurde unterbrochen",
  readOnly:
    "Nichts ist verloren. Bis Sie sich entscheiden, können Sie Ihre Ablage nur lesen. Passkeys müssen Sie danach in jedem Fall neu hinzufügen.",
  hasFile: "Mit der neuen Schlüsseldatei weitermachen",
  beginAgain: "Neu beginnen",
  undo: "Schlüssel lassen, wie er war",
  undone: "Ihr Schlüssel bleibt, wie er war. Haben Sie eine neue Schlüsseldatei gesichert, löschen Sie sie.",
  done: "Sie haben einen neuen Schlüssel",
  former: "Schlüsseldateien von früher gelten nicht mehr.",
  toItems: "Zur Ablage",
};

export const walkQuestions: typeof english.walkQuestions = {
  present: "Geben Sie Ihr Geheimnis ein",
  either:
    "Geben Sie das Geheimnis ein, das die App beim Abbruch genannt hat. Wissen Sie nicht, welches, versuchen Sie erst das neue, dann das frühere.",
  toReplace: "Die Verwahrer brauchen es, um Ihren Schlüssel zu ersetzen.",
  toLeave: "Die Verwahrer brauchen es, um Ihren früheren Schlüssel zu vernichten.",
  leave: "Früheren Schlüssel vernichten",
  forgot: "Ich habe mein Geheimnis vergessen",
  next: "Weiter",
  whose: "Haben Sie dieses Geheimnis nach dem Diebstahl gewählt?",
  begun: (time: string | undefined) =>
    `Es scheint von einem unterbrochenen Austausch Ihres Schlüssels zu stammen${time ? ` (${time})` : ""}.`,
  doubt:
    "Sagen Sie nur Ja, wenn Sie es damals gewählt haben und seither kein Gerät gestohlen wurde. Im Zweifel beginnen Sie neu: Das schadet nicht.",
  yes: "Ja, dort weitermachen",
  no: "Nein, neu beginnen",
  unseen: "Die Verwahrer hüten noch einen Schlüssel von Ihnen",
  origin:
    "Er stammt wohl von einem unterbrochenen Versuch. Haben Sie damals ein neues Geheimnis gewählt und kennen es noch, machen Sie damit weiter.",
  destroys: "Sonst muss dieser andere Schlüssel vernichtet werden. Ihr Tresor braucht ihn nicht.",
  otherSecret: "Das andere Geheimnis eingeben",
  agree: "Ich nutze diesen anderen Schlüssel für nichts sonst.",
  destroy: "Weiter und ihn vernichten",
  choose: "Wählen Sie ein neues Geheimnis",
  why: "Jemand anderes könnte das jetzige kennen. Behalten Sie beide, bis alles abgeschlossen ist.",
  same: "Jemand anderes könnte dieses Geheimnis kennen. Wählen Sie ein anderes.",
  replace: "Schlüssel ersetzen",
  chooseFirst: "Wählen Sie Ihr Geheimnis",
  whyFirst: "Mit Ihrer Anmeldung und diesem Geheimnis geben die Verwahrer Ihren Schlüssel auf jedem Gerät zurück.",
  move: "Schlüssel übergeben",
  file: "Sichern Sie Ihren neuen Schlüssel",
  keepBoth:
    "Haben Sie schon eine Schlüsseldatei, behalten Sie auch diese, bis alles abgeschlossen ist. Die neue Datei öffnet Ihren Tresor sofort: Löschen Sie sie, wenn Sie hier aufhören.",
  ready: (file: string) => `Ihr neuer Schlüssel liegt in ${file}, und diese Datei funktioniert.`,
};

export const saveKey: typeof english.saveKey = {
  former: {
    title: "Sichern Sie Ihren früheren Schlüssel",
    why: "Der neue Schlüssel öffnet vielleicht nicht alles, was dieser öffnet.",
    download: "Früheren Schlüssel herunterladen",
  },
  new: {
    title: "Sichern Sie Ihren neuen Schlüssel",
    why: "Die letzten Schritte wurden unterbrochen. Bis sie erledigt sind, ist diese Datei Ihr sicherster Weg hinein.",
    download: "Neuen Schlüssel herunterladen",
  },
  required:
    "Auch andere Dateien, Programme oder ein früherer Tresor könnten diesen Schlüssel brauchen, und er wird vernichtet. Deshalb müssen Sie ihn sichern.",
  skip: "Ohne die Datei weiter",
  revoke: "Widerrufen Sie ihn überall, wo Sie ihn sonst nutzen: Der Dieb hat ihn auch.",
  saved: "Ich habe die Datei an einem sicheren Ort.",
  again: "Er wurde zu Beginn als Datei angeboten. Haben Sie sie nicht mehr, geben Sie Ihr Geheimnis von vor dem Diebstahl ein.",
  formerSecret: "Ihr Geheimnis von vor dem Diebstahl",
  attemptsLeft: (left: number) => `Verbleibende Versuche für das frühere Geheimnis: ${left}`,
  limited: "Sie haben nur wenige Versuche. Für Ihr neues Geheimnis zählen sie nicht.",
  next: "Weiter",
};

export const walkSteps: typeof english.walkSteps = {
  running: "Ihr Schlüssel wird ersetzt",
  stay: "Lassen Sie diese Seite offen.",
  broken: "Ihr Schlüssel ist noch nicht ganz ersetzt",
  goOn: (isNew: boolean) =>
    `Nichts ist verloren, aber der gestohlene Schlüssel gilt vielleicht noch. Machen Sie mit Ihrem ${isNew ? "neuen" : "früheren"} Geheimnis weiter, hier oder auf einem anderen Gerät.`,
  nothingLost: "Nichts ist verloren. Öffnen Sie Ihren Tresor erneut, hier oder auf einem anderen Gerät. Die App führt Sie dann weiter.",
  count: (number: number, all: number) => `Schritt ${number} von ${all}`,
  again: "Weitermachen",
  looking: "Einen Moment",
  notBegun: "Ihr Schlüssel ist noch nicht ersetzt",
  comeBack: "Nichts ist verloren. Die App erinnert Sie, bis es erledigt ist.",
  retry: "Erneut versuchen",
  steps: {
    prepare: "Einen neuen Schlüssel erzeugen",
    addRoot: "Ihn dem Tresor geben und alle Freigaben beenden",
    deposit: "Ihn hinterlegen",
    recover: "Prüfen, ob er zurückkommt",
    useNewKey: "Mit dem neuen Schlüssel weitermachen",
    settle: "Den Tresor für jeden anderen Schlüssel schließen",
    replaceKeys: "Die Schlüssel im Tresor ersetzen",
    destroyFormer: "Den früheren Schlüssel vernichten",
  },
};

export const unfinishedBanner: typeof english.unfinishedBanner = {
  title: "Ihr Schlüssel ist noch nicht ganz ersetzt",
  why: "Nichts ist verloren. Aber bis zum Abschluss gilt der frühere Schlüssel vielleicht noch, und Sie können womöglich nichts ändern.",
  finish: "Jetzt abschließen",
  before: "Ihr Tresor stammt aus der Zeit vor Ihrem neuen Schlüssel",
  beforeWhy: "Der Dienst hat vielleicht eine Sicherung eingespielt. Sie können Ihre Ablage lesen, aber noch nicht ändern.",
  goOn: "Zum nächsten Schritt",
  wasMoving: "Ich wollte zur Schlüsseldatei wechseln",
};
