import type * as english from "../en/sheets.js";

/** On a phone, the word is wider than a heading or a row. It breaks at its soft hyphens. */
const SHEET = "Wiederher\u00adstellungs\u00adblatt";

export const sheets: typeof english.sheets = {
  title: "Wiederher\u00adstellungs\u00adblätter",
  lead: "Ein Blatt öffnet Ihren Tresor nach einer Wartezeit, ohne Ihr Geheimnis und ohne Ihre Anmeldung. Bis dahin können Sie es stoppen.",
  make: `${SHEET} erstellen`,
  none: `Sie haben kein ${SHEET}`,
  noneWhy:
    "Drucken Sie eines für Ihre Schublade, falls Sie nicht mehr hineinkommen. Drucken Sie ein weiteres für Ihre Familie, falls Ihnen etwas zustößt.",
  tooOld: "Ihre Verwahrer bieten noch keine Wiederherstellungsblätter an.",
  silent: (names) => `Keine Antwort kam von ${names}`,
  incomplete: "Diese Liste kann daher unvollständig sein.",
  needsAll: "Für ein neues Blatt werden alle Verwahrer gebraucht.",
  retry: "Erneut versuchen",
  states: { idle: "Bereit", waiting: "Wartezeit läuft", open: "Offen", stopped: "Gestoppt", deleted: "Gelöscht" },
  partly: "Teilweise gestoppt",
  inEffect: "Fast gestoppt",
  broken: "Unbrauchbar",
  former: (which) => `Früheres Blatt ${which}`,
  noPass: "Öffnet keine Einträge",
  noPassWhy:
    "Drücken Sie „Reparieren“. Bis dahin gibt dieses Blatt Ihren Schlüssel heraus, aber Ihr Tresor lässt damit niemanden hinein. Nur Sie können das beheben.",
  repair: "Reparieren",
  passesUnknown: "Bis das gelingt, öffnen Ihre Blätter den Tresor vielleicht nicht.",
  wait: (time) => `Wartezeit: ${time}`,
  opens: (time) => `Jemand hat seine Wartezeit gestartet. Es öffnet sich am ${time}.`,
  closes: (time) => `Wer es hat, kann es bis zum ${time} öffnen.`,
  opened: (time) => `Am ${time} ohne Ihre Anmeldung geöffnet.`,
  openedByLogin: (time) => `Am ${time} mit Ihrer Anmeldung geöffnet.`,
  otherKey:
    "Dieses Blatt gehört zu einem anderen Schlüssel. Es kann der einzige Weg zu einem früheren Tresor sein. Nur jener Schlüssel kann es löschen.",
  notStoppedAt: (names) => `Drücken Sie „Überall stoppen“, oder geben Sie es wieder frei. Bei ${names} ist es nicht gestoppt.`,
  lackingAt: (names) => `Es fehlt bei: ${names}.`,
  noMargin: "Schließt noch ein Verwahrer, gilt es nicht mehr. Sorgen Sie für einen weiteren Weg in Ihren Tresor.",
  unknownNodes: (names) => `Diese App kennt einige seiner Verwahrer nicht: ${names}. Fragen Sie den Support, ob es noch gilt.`,
  replace: "Es könnte ungültig werden. Drucken Sie einen Nachfolger.",
  tooFew: "Zu wenige Verwahrer haben es. Erstellen Sie ein neues Blatt.",
  printSuccessor: "Nachfolger drucken",
  handOverFirst: (number) => `Blatt ${number} ist neuer. Behalten Sie dieses, bis die neue Seite an seiner Stelle liegt.`,
  handedOver: "Das neue ist übergeben",
  stop: "Stoppen",
  stopAll: "Überall stoppen",
  resume: "Wieder freigeben",
  resumeTitle: (which) => `Blatt ${which} wieder freigeben?`,
  resumeEffect: "Wer seinen Code hat, kann die Wartezeit wieder starten. Könnte ein Fremder ihn haben, löschen Sie das Blatt besser.",
  delete: "Löschen",
  deleteTitle: (which) => `Blatt ${which} löschen?`,
  deleteEffect: "Sein Code gilt dann nie wieder. Sagen Sie es der Person, die die Seite hat.",
  deleted: (which) => `Blatt ${which} ist gelöscht`,
  notEverywhere: "Nicht jeder Verwahrer hat die Änderung übernommen",
  missing: (names) => `Es fehlt noch: ${names}. Versuchen Sie es später noch einmal.`,
  onceADay: (time) => `Ein Blatt lässt sich nur einmal am Tag freigeben. Bis zum nächsten Versuch dauert es noch ${time}.`,
};

export const sheetBanners: typeof english.sheetBanners = {
  deleteAdvice: "Niemand kann es jetzt verwenden. Wenn Sie nicht wissen, wer seinen Code hatte, löschen Sie es.",
  delete: "Blatt löschen",
  keep: "Behalten",
  openedAdvice: "Diese Person hat Ihren Schlüssel. Wollten Sie das nicht, ersetzen Sie ihn.",
  replaceKey: "Schlüssel ersetzen",
  known: "Ich weiß, wer es war",
  noPass: (which) => `${SHEET} ${which} würde Ihre Ablage nicht öffnen`,
  unwatched: "Melden Sie sich neu an, um zu sehen, ob jemand eines Ihrer Blätter verwendet",
  care: (which) => `Bitte prüfen Sie Ihr ${SHEET} ${which}`,
  see: "Blätter ansehen",
  later: "Später",
  void: "Die begonnene Seite ist ungültig",
  voidAdvice: "Das Blatt wurde nicht fertiggestellt. Sein Code öffnet daher nichts. Wenn Sie es gedruckt haben, werfen Sie es weg.",
  unsure: "Die begonnene Seite gilt vielleicht nicht",
  unsureAdvice: (number) =>
    `Blatt ${number} wurde nicht fertiggestellt. Steht es in Ihrer Liste, löschen Sie es dort. Erstellen Sie dann ein neues.`,
  understood: "Verstanden",
};

export const addressBanner: typeof english.addressBanner = {
  title: "Einige Verwahrer können Sie nicht warnen",
  lacking: (names) => `Diese Verwahrer haben keine E-Mail-Adresse von Ihnen: ${names}.`,
  question: (addresses) => `Sollen sie an ${addresses} schreiben? Stimmen Sie nur Adressen zu, die Sie kennen.`,
  confirm: "Ja, dort warnen",
  see: "Meine Adressen ansehen",
  decline: "Nicht mehr fragen",
};

export const sheetsThatGo: typeof english.sheetsThatGo = {
  title: "Ihre Wiederher\u00adstellungs\u00adblätter werden gelöscht",
  forNewKey: "Sie enthalten Ihren jetzigen Schlüssel. Erstellen Sie danach neue, und sagen Sie es allen, die eines haben.",
  forGood: "Auch diese Wiederher\u00adstellungs\u00adblätter werden gelöscht:",
  agree: "Löschen und fortfahren",
  cancel: "Abbrechen",
  left: (numbers) => `Nicht jeder Verwahrer hat diese Blätter gelöscht: ${numbers}`,
  unknown: "Falls Sie Wiederher\u00adstellungs\u00adblätter haben, sind sie nicht gelöscht",
  leftAdvice: (names) => `Es fehlt noch: ${names}. Vernichten Sie die gedruckten Seiten.`,
};

export const newSheet: typeof english.newSheet = {
  title: `${SHEET} erstellen`,
  lead: "Sie brauchen einen Drucker oder einen Stift.",
  who: "Für wen ist es?",
  kinds: {
    drawer: "Mit Ihrer Anmeldung öffnet es sofort, ohne sie erst nach der Wartezeit.",
    trusted: "Es öffnet immer erst nach der Wartezeit. Die Person kann dann Ihre ganze Ablage lesen.",
  },
  label: "Beschriftung",
  labelHint: "Freiwillig, etwa „Für Erik“. Sie steht auf der Seite und in Ihrer Liste. Später lässt sie sich nicht ändern.",
  badLabel: "Wählen Sie eine kürzere Beschriftung mit gewöhnlichen Zeichen.",
  wait: "Wartezeit",
  waitHint: "Verwendet jemand das Blatt, haben Sie so lange Zeit, es zu stoppen. Wählen Sie mehr als Ihren längsten Urlaub.",
  forTrials: (time) => `${time} (zum Ausprobieren)`,
  next: "Weiter",
  confirm: "Ein Blatt öffnet Ihren Tresor. Zeigen Sie daher zuerst, dass Sie es sind.",
  untold: "Sie werden vielleicht nicht gewarnt",
  untoldWhy: "Verwendet jemand das Blatt, und Sie bemerken es nicht, kommt diese Person nach der Wartezeit in Ihren Tresor.",
  notTelling: (names) => `Diese Verwahrer werden Sie nicht warnen: ${names}.`,
  onlyHere: "Sie erfahren es dann vielleicht erst, wenn Sie sich hier anmelden.",
  addAddress: "E-Mail-Adresse hinzufügen",
  anyway: "Ohne Warnungen fortfahren",
  print: "Drucken Sie Ihr Blatt",
  printLead: "Die Seite gilt noch nicht. Sie gilt erst nach dem nächsten Schritt.",
  printNow: "Drucken",
  printed: "Ich habe es gedruckt",
  notPrinted: "Nichts passiert? Manche Apps können nicht drucken. Erstellen Sie das Blatt in einem Browser wie Safari oder Chrome.",
  byHand: "Kein Drucker? Schreiben Sie Adresse und Code ab. Bewahren Sie kein Foto und keine Datei davon auf.",
  cancel: "Abbrechen",
  check: "Prüfen Sie das Papier",
  checkLead: "Die Seite gilt erst, wenn dieser Schritt beendet ist.",
  lastGroup: "Letzte Gruppe des Codes",
  lastGroupHint: "Die letzten vier Zeichen, wie sie auf dem Papier stehen.",
  differs: "Das ist nicht die letzte Gruppe dieses Codes. Sehen Sie noch einmal auf das Papier.",
  finish: "Fertigstellen",
  retry: "Erneut versuchen",
  showAgain: "Seite noch einmal zeigen",
  notYet: "Die Seite gilt noch nicht",
  notYetAdvice: "Versuchen Sie es erneut, oder geben Sie auf. Dann ist die Seite ungültig.",
  giveUp: "Aufgeben",
  done: "Ihr Blatt gilt jetzt",
  keep: {
    drawer: "Bewahren Sie es sicher auf, getrennt von Ihrem Telefon und Ihren Passwörtern.",
    trusted: "Geben Sie es Ihrer Vertrauensperson. Sie braucht kein Konto.",
  },
  formerStays: (number) => `Blatt ${number} bleibt, wie es ist. Liegt diese Seite an seiner Stelle, bestätigen Sie das in Ihrer Liste.`,
  stopAdvice: "Verwendet es jemand gegen Ihren Willen, melden Sie sich hier an, und drücken Sie „Stoppen“.",
  newKey: "Es gilt weiter, wenn Sie Ihr Geheimnis ändern. Nach einem neuen Schlüssel brauchen Sie ein neues Blatt.",
  toList: "Fertig",
  at: (names) => `Das betrifft: ${names}.`,
  obstacles: {
    keyNotRandom: "Ein Blatt nimmt nur einen Schlüssel, den diese App oder der Befehl „custody“ erzeugt hat. Ihrer stammt von anderswo.",
    nodesTooOld: "Ihre Verwahrer bieten noch keine Wiederherstellungsblätter an.",
    vaultTooOld: "Der Tresor-Server bietet noch keine Wiederherstellungsblätter an.",
    noFreeNumber: "Sie können neun Blätter haben. Für ein weiteres löschen Sie zuerst eines.",
    waitTooShort: "Die Verwahrer verlangen eine längere Wartezeit.",
    notStored: "Nicht jeder Server hat das Blatt gespeichert.",
    numberTaken: "Ein anderes Gerät hat gerade ein Blatt mit dieser Nummer erstellt. Geben Sie auf, und erstellen Sie ein neues.",
  },
};

export const sheetPage: typeof english.sheetPage = {
  title: SHEET,
  of: (number, date) => `Blatt ${number}, erstellt am ${date} von`,
  kinds: { drawer: "Es ist für die eigene Schublade.", trusted: "Es ist für eine Vertrauensperson." },
  what: (service) =>
    `Diese Seite öffnet einen Tresor bei ${service}: die Dokumente und Angaben, die eine Person dort aufbewahrt. Verwenden Sie die Seite, wenn diese Person nicht mehr hineinkommt oder gestorben ist.`,
  address: "Adresse",
  code: "Code",
  qr: "Adresse und Code als QR-Code",
  how: "So gehen Sie vor",
  steps: (wait) => [
    "Scannen Sie das Quadrat mit der Kamera eines Telefons. Oder öffnen Sie die Adresse im Browser, drücken Sie „Ich habe ein Wiederherstellungsblatt“, und geben Sie den Code ein. Sie brauchen kein Konto.",
    `Starten Sie die Wartezeit. Sie dauert ${wait}. Die Person, der der Tresor gehört, kann das sehen und stoppen.`,
    "Kommen Sie nach der Wartezeit binnen 30 Tagen wieder, und geben Sie denselben Code ein. Dann können Sie alles lesen und herunterladen.",
  ],
  owner:
    "Gehört der Tresor Ihnen, und können Sie sich noch anmelden, tun Sie das zuerst. Das Blatt öffnet dann sofort, und Sie wählen ein neues Geheimnis.",
  noAddress: "Wenn Sie Hilfe brauchen oder die Adresse nicht mehr funktioniert",
  ask: (service) => `Fragen Sie ${service}`,
  neverTell: "Nennen Sie dabei nie den Code.",
  custodians: "Nach der neuen Adresse können Sie auch einen Verwahrer des Schlüssels fragen:",
  helper: "Für technische Helfer:",
  command: (set, threshold, all) =>
    `Das Blatt braucht ${threshold} der ${all} Verwahrer der Gruppe „${set}“. Dieser Befehl arbeitet ohne die App. ` +
    "Geben Sie ihm den Code, und drücken Sie bei anderen Fragen die Eingabetaste.",
  safe: "Hüten Sie diese Seite wie einen Schlüssel. Schicken Sie den Code niemandem.",
};

export const sheetActivity: typeof english.sheetActivity = {
  name: (which) => (which ? `${SHEET} ${which}` : `einem ${SHEET}`),
};
