import type { ReactNode } from "react";
import type * as english from "../en/sharing.js";

export const shareDialog: typeof english.shareDialog = {
  title: (name: ReactNode) => <>„{name}“ teilen</>,
  noContact: "Sie können mit Ihren Kontakten teilen und haben noch keine. Fügen Sie die Person erst hinzu.",
  noneConfirmed: "Ihre Schlüssel wurden ersetzt, und Sie haben seitdem keinen Kontakt bestätigt. Bestätigen Sie die Person erst.",
  toContacts: "Zu den Kontakten",
  reader: "Mit wem",
  choose: "Kontakt wählen",
  unconfirmed: "Nicht bestätigt, siehe Kontakte",
  purpose: "Wofür",
  business: "Unternehmen bekommen nur Antworten auf ihre Anfragen",
  gone: "Der Tresor existiert nicht mehr",
  purposeHint: "Etwa „um unseren Flug zu buchen“. Ihr Kontakt sieht das.",
  share: "Teilen",
  shared: "Freigegeben. Beenden können Sie das unter „Geteilt“.",
};

export const agreement: typeof english.agreement = {
  howLong: "Wie lange",
  periods: { 1: "Bis morgen", 7: "Eine Woche", 30: "30 Tage", 365: "Ein Jahr", day: "Bis zu einem Tag meiner Wahl" },
  lastDay: "Letzter Tag",
  past: "Wählen Sie heute oder einen späteren Tag.",
  sentence: (who: string, what: string, day: string) =>
    `${who} kann „${what}“ bis einschließlich ${day} lesen, aber keine spätere Version davon. Sie können das jederzeit beenden. Kopien, die bis dahin entstehen, bleiben beim Empfänger.`,
  withdraw: "in der App, unter „Geteilt“",
};

export const readingDialog: typeof english.readingDialog = { close: "Schließen" };

export const shared: typeof english.shared = { title: "Geteilt", byMe: "Von mir", withMe: "Mit mir" };

export const shareCards: typeof english.shareCards = {
  more: "Mehr zeigen",
  purpose: "Wofür",
  controller: "Verantwortlich",
  kept: "Aufbewahrt bis",
  notSaid: "Nicht angegeben",
  place: "Aufbewahrt in",
};

export const asks: typeof english.asks = {
  title: "Wartet auf Ihre Antwort",
  asked: (day: string) => `Gefragt am ${day}`,
  asksFor: "Bittet um",
  unconfirmed: "Sie haben diesen Kontakt nicht bestätigt, seit Ihre Schlüssel ersetzt wurden. Vielleicht fragt ein Dieb.",
  toContacts: "Zu den Kontakten",
  answer: "Antworten",
  answerTitle: (name: ReactNode) => <>Antwort an {name}</>,
  writes: "Ihr Kontakt schreibt",
  item: "Antworten mit",
  choose: "Aus der Ablage wählen",
  missing: "Ist es noch nicht in Ihrem Tresor, legen Sie es erst in die Ablage. Diese Bitte wartet so lange.",
  share: "Teilen",
  shared: "Freigegeben",
  decline: "Ablehnen",
  declineTitle: "Diese Bitte ablehnen?",
  declineEffect: "Es wird nichts geteilt, und Ihr Kontakt erfährt es nicht. Er kann erneut fragen.",
};

export const sharedByMe: typeof english.sharedByMe = {
  none: "Sie teilen gerade nichts",
  begin: "Öffnen Sie etwas in Ihrer Ablage und wählen Sie „Teilen“. Auch Ihre Antworten an Unternehmen erscheinen hier.",
  toItems: "Zur Ablage",
  current: "Laufende Freigaben",
  ended: "Beendet",
  running: (time: string) => `Kann lesen bis ${time}`,
  unchecked: (time: string) => `Geteilt bis ${time}`,
  paused: (time: string) => `Angehalten, daher gerade nicht lesbar. Die Freigabe endet am ${time}`,
  waiting: (time: string) => `Die Person sieht es erst, wenn sie Sie hinzugefügt hat. Die Freigabe endet am ${time}`,
  unasked: () => "Kommt nicht an, weil ein Unternehmen nur Ihre Antworten auf seine Anfragen sieht",
  gone: () => "Kann es nicht lesen, weil der Tresor dieser Person nicht mehr existiert",
  newKeys: (time: string) => `Die Person hat neue Schlüssel. Fragen Sie, ob sie es noch lesen kann. Die Freigabe endet am ${time}`,
  toNumber: "Die Zahl dafür zeigen",
  ifUnseen: "Findet die Person es nicht, fügen Sie ihren Link unter „Kontakte“ erneut hinzu, und nennen Sie ihr die neue Zahl.",
  stopped: (time: string) => `Beendet am ${time}`,
  over: (time: string) => `Abgelaufen am ${time}`,
  formerContact: "Ein entfernter Kontakt",
  deleted: "Etwas Gelöschtes",
  oldVersion: (version: number) => `Ältere Version ${version}`,
  lastRead: (time: string) => `Zuletzt gelesen am ${time}`,
  looking: "Lesezeit wird nachgesehen …",
  unknown: "Unbekannt, ob es gelesen wurde",
  notRead: "Nicht gelesen",
  notLately: "In letzter Zeit nicht gelesen",
  unsigned: "Die Lesezeiten sind Angaben des Tresors. Diese App kann sie nicht prüfen.",
  receipt: "Nachweis",
  receiptFor: (name: string) => `Nachweis für ${name}`,
  stop: "Freigabe beenden",
  stopTitle: (name: ReactNode) => <>Freigabe für {name} beenden?</>,
  stopEffect: "Von jetzt an ist nicht mehr lesbar:",
  stopEffectOfVersion: "Eine andere Version bleibt lesbar, bis Sie auch deren Freigabe beenden. Nicht mehr lesbar ist diese Version von:",
  stopsDuplicates: "Sie haben das mehrmals mit diesem Empfänger geteilt. Auch diese Freigaben enden.",
  copiesStay: "Kopien, die der Empfänger schon gemacht hat, bleiben bei ihm. Bitten Sie ihn, wenn er sie löschen soll.",
  hasStopped: "Freigabe beendet",
  hasStoppedVersion: "Beendet. Eine andere Version bleibt lesbar.",
};

export const record: typeof english.record = {
  number: (number: number) => `Nr. ${number}`,
  quoted: (words: string) => `laut Einwilligung „${words}“`,
};

export const sharedWithMe: typeof english.sharedWithMe = {
  none: "Mit Ihnen wird gerade nichts geteilt",
  begin: "Wenn Sie etwas erwarten, prüfen Sie, ob Sie und die andere Person einander unter „Kontakte“ hinzugefügt haben.",
  toContacts: "Zu den Kontakten",
  unreadable: (name: ReactNode) => <>{name} teilt etwas, das Sie nicht öffnen können</>,
  shareAgain:
    "Es ist beschädigt oder für einen fremden Schlüssel bestimmt. Falls die quantensichere Verschlüsselung aus ist, schalten Sie sie ein. Bitten Sie dann darum, die Freigabe zu beenden und neu zu erteilen. Wenn Sie einen Diebstahl vermuten, wählen Sie zuerst unter „Schutz“ „Mein Gerät wurde gestohlen“.",
  current: "Laufende Freigaben",
  ended: "Beendet",
  running: (time: string) => `Für Sie lesbar bis ${time}`,
  refused: () => "Gerade nicht lesbar. Vielleicht ist das Teilen angehalten, fragen Sie daher die Person.",
  ownerGone: () => "Der Tresor der Person wurde gelöscht. Der Nachweis bleibt danach 90 Tage.",
  stopped: () => "Wird nicht mehr geteilt",
  over: (time: string) => `Abgelaufen am ${time}`,
  unconfirmed: "Kontakt nicht bestätigt",
  isSeen: "Die Person kann sehen, wann Sie es öffnen.",
  open: "Öffnen",
  opening: "Wird geöffnet …",
  receipt: "Nachweis",
  from: "Von",
  file: "Datei",
  size: "Größe",
  agreed: "Wozu die Person eingewilligt hat",
  download: "Herunterladen",
  downloading: "Wird heruntergeladen … Schließen Sie dieses Fenster, um abzubrechen.",
};

export const receiptDialog: typeof english.receiptDialog = {
  title: "Nachweis",
  what: "Diese Datei beweist, wer wann wozu eingewilligt hat. Das Geteilte selbst ist nicht darin.",
  withEnd: "Sie zeigt auch, wann die Freigabe beendet wurde.",
  withoutEnd: "Wird die Freigabe später beendet, laden Sie einen neuen Nachweis herunter, der das zeigt.",
  code: "Dieser Nachweis enthält Ihren Code für das Unternehmen",
  codeRisk:
    "Mit dem Code könnten Fremde Ihre Antwort als ihre eigene ausgeben. Geben Sie den Nachweis nie jemandem, der Ihnen den Link geschickt hat.",
  unchecked: "Diese App kann die Signatur des Tresors auf dem Nachweis nicht prüfen.",
  download: "Herunterladen",
  file: "nachweis",
};

export const hybridKey: typeof english.hybridKey = {
  offer: "Schützen Sie länger, was andere mit Ihnen teilen",
  why: "Quantensichere Verschlüsselung hält auch den Computern stand, die es in einigen Jahren geben kann.",
  olderPrograms: "Programme, die Sie nicht aktualisiert haben, zeigen quantensicher Geteiltes nicht an.",
  turnOn: "Einschalten",
  turnOff: "Ausschalten",
  decline: "Nein, danke",
  on: "Quantensichere Verschlüsselung ist für neu Geteiltes eingeschaltet.",
  off: "Quantensichere Verschlüsselung ist ausgeschaltet.",
  downgrade: "Diesmal mit der üblichen Verschlüsselung teilen",
  hybrid: "Quantensichere Verschlüsselung",
  received: "Quantensicher verschlüsselt an Sie gesendet",
  mixed: "Nicht quantensicher, weil dieselbe Version auch mit der üblichen Verschlüsselung geteilt wurde",
  classical: "Übliche Verschlüsselung, nicht quantensicher",
};
