import type * as english from "../en/sheet-holder.js";

export const sheetCode: typeof english.sheetCode = {
  title: "Mit dem Blatt hineinkommen",
  lead: "Geben Sie den Code vom Wiederherstellungsblatt ein. Sie brauchen kein Konto. Das prüft nur das Blatt und startet nichts.",
  linked: "Der Code Ihres Wiederherstellungsblatts ist eingetragen. Sie brauchen kein Konto. Das prüft nur das Blatt und startet nichts.",
  code: "Code",
  hint: "28 Buchstaben und Ziffern. Großschreibung, Leerzeichen und Bindestriche spielen keine Rolle.",
  check: "Blatt prüfen",
  mistakes: {
    character: "Der Code hat nur Buchstaben und Ziffern, und nie ein U. Vergleichen Sie ihn mit dem Blatt.",
    length: "Der Code hat sieben Gruppen mit je vier Zeichen. Prüfen Sie, ob eines fehlt oder doppelt ist.",
    checksum: "Im Code ist ein Tippfehler. Vergleichen Sie ihn Gruppe für Gruppe mit dem Blatt.",
  },
  unknown: "Hier ist kein Blatt mit diesem Code bekannt",
  unknownAdvice: (host) =>
    `Prüfen Sie, ob auf dem Blatt die Adresse ${host} steht. Wenn ja, wurde es nie fertiggestellt oder vor langer Zeit gelöscht, ` +
    "oder es hat alle seine Verwahrer verloren. Suchen Sie ein neueres.",
  locked: "Diese Seite ist gesperrt",
  lockedAdvice: "Sie hat den Code vergessen. Geben Sie ihn noch einmal ein, um weiterzumachen.",
  isItYours: "Haben Sie das Blatt selbst erstellt?",
  own: "Melden Sie sich zuerst an, und geben Sie den Code danach ein. Ein Blatt für Ihre Schublade öffnet sich dann sofort.",
  signIn: "Zuerst anmelden",
  back: "Zurück",
  leave: "Schließen",
};

export const sheetIdle: typeof english.sheetIdle = {
  title: "Dieses Blatt ist gültig",
  what: (name, hasVault) =>
    hasVault
      ? `Es öffnet die Dokumente, die sein Besitzer bei ${name} aufbewahrt.`
      : `Es holt einen Schlüssel zurück, den sein Besitzer bei ${name} aufbewahrt.`,
  made: {
    drawer: (date) => `Es wurde am ${date} für die eigene Schublade erstellt.`,
    trusted: (date) => `Es wurde am ${date} für eine Vertrauensperson erstellt.`,
  },
  wait: (time) => `Zuerst kommt eine Wartezeit: ${time}. Sie schützt den Besitzer, falls ein Blatt gestohlen wird.`,
  told: "Der Besitzer wird benachrichtigt, wenn Sie sie starten, und kann sie stoppen.",
  read: "Stoppt sie niemand, können Sie danach alles lesen und herunterladen.",
  key: "Stoppt sie niemand, können Sie danach den Schlüssel herunterladen.",
  worn: "Dieses Blatt könnte ungültig werden. Wenn Sie es brauchen, starten Sie jetzt. Sonst bitten Sie den Besitzer um ein neues.",
  start: "Wartezeit starten und Besitzer benachrichtigen",
  nothingYet: "Noch ist nichts gestartet. Wollten Sie das Blatt nur testen, schließen Sie diese Seite.",
  own: "Melden Sie sich an, und geben Sie den Code noch einmal ein. Dann müssen Sie nicht warten. Haben Sie Ihre Anmeldung verloren, warten Sie wie alle anderen.",
};

export const sheetWaiting: typeof english.sheetWaiting = {
  title: "Die Wartezeit läuft",
  lead: "Bis sie vorbei ist, kann der Besitzer sie stoppen.",
  opens: "Das Blatt öffnet sich am",
  close: "Sie können diese Seite schließen. Wir erinnern Sie nicht. Öffnen Sie den geladenen Termin, oder notieren Sie das Datum.",
  comeBack: "Bewahren Sie das Blatt gut auf. Kommen Sie damit binnen 30 Tagen nach diesem Datum wieder, auf einem beliebigen Gerät.",
  calendar: "Termin herunterladen",
  event: (name) => `Wiederherstellungsblatt für ${name} öffnen`,
  eventAdvice: (address) => `Ab diesem Datum haben Sie 30 Tage Zeit. Geben Sie den Code vom gedruckten Blatt hier ein: ${address}`,
  eventFile: "Erinnerung.ics",
  silent: (names) => `Keine Antwort von ${names}`,
  silentAdvice: "Ihr Datum bleibt gleich. Prüfen Sie das Blatt zur Sicherheit morgen noch einmal.",
  unclaimed: (names) => `Bei ${names} läuft die Wartezeit noch nicht`,
  unclaimedAdvice: "Starten Sie sie auch dort, falls später einer der anderen ausfällt. Ihr Datum bleibt gleich.",
  claimAgain: "Auch dort starten",
};

export const sheetReady: typeof english.sheetReady = {
  title: "Die Wartezeit ist vorbei",
  read: "Sie können jetzt alles lesen und herunterladen, was der Besitzer gespeichert hat.",
  key: "Sie können jetzt den Schlüssel des Besitzers herunterladen.",
  until: (date) => `Sie können das Blatt bis zum ${date} öffnen. Danach müssten Sie erneut warten.`,
  told: "Der Besitzer erfährt es, wenn Sie es öffnen.",
  own: "Das ist Ihr eigenes Blatt",
  ownLead: "Es ist gültig, und Sie können es jetzt öffnen.",
  worn: "Dieses Blatt könnte ungültig werden. Drucken Sie unter „Schutz“ ein neues.",
  ownTold: "Wollten Sie das Blatt nur testen, schließen Sie diese Seite.",
  open: "Blatt öffnen",
  signIn:
    "Melden Sie sich an, und geben Sie den Code noch einmal ein. Dann bekommen Sie Ihren ganzen Tresor zurück und können ihn auch ändern.",
};

export const sheetStopped: typeof english.sheetStopped = {
  title: "Dieses Blatt wurde gestoppt",
  lead: "Jemand mit der Anmeldung des Besitzers hat es gestoppt. Bitten Sie den Besitzer, es in der App unter „Schutz“ wieder freizugeben. Starten Sie dann die Wartezeit neu.",
  own: "Es wurde mit Ihrer Anmeldung gestoppt. Geben Sie es wieder frei, um es zu verwenden. Haben Sie es nicht gestoppt, ändern Sie das Passwort Ihrer Anmeldung.",
  resume: "Blatt wieder freigeben",
  signIn: "Melden Sie sich an, und geben Sie den Code noch einmal ein. Dann können Sie es hier freigeben.",
  keep: "Behalten Sie das Blatt. Nach der Freigabe gilt derselbe Code wieder.",
  again: "Noch einmal prüfen",
};

export const sheetFails: typeof english.sheetFails = {
  reasons: {
    deleted: [
      "Dieses Blatt gilt nicht mehr",
      "Es wurde gelöscht. Das geschieht auch, wenn der Besitzer einen neuen Schlüssel bekommt. Suchen Sie ein neueres Blatt, oder bitten Sie den Besitzer um eines.",
    ],
    wornOut: [
      "Dieses Blatt gilt nicht mehr",
      "Zu viele seiner Verwahrer haben geschlossen. Suchen Sie ein neueres. Sonst behalten Sie dieses, und fragen Sie den Support.",
    ],
    damaged: [
      "Dieses Blatt lässt sich nicht öffnen",
      "Ihr Code stimmt, aber die dazu gespeicherten Daten sind beschädigt. Nehmen Sie ein anderes Blatt, oder fragen Sie den Support.",
    ],
  },
  other: "Anderes Blatt verwenden",
  help: "Support fragen",
};

export const sheetKey: typeof english.sheetKey = {
  noPass: "Laden Sie zuerst den Schlüssel herunter",
  noPassLead:
    "Der Tresor lässt dieses Blatt nicht ein. Aber das Blatt hat Ihnen den Schlüssel des Besitzers gegeben. Mit dessen Anmeldung " +
    "öffnet er den Tresor.",
  keep: "Bewahren Sie die Schlüsseldatei sicher auf. Zeigen Sie sie niemandem, und verwenden Sie sie nie für einen eigenen Tresor.",
  ask: "Ist der Besitzer gestorben, bitten Sie den Anbieter unten um dessen Anmeldung. Er verlangt vielleicht eine Sterbeurkunde.",
  signIn:
    "Melden Sie sich hier als der Besitzer an, und wählen Sie die Schlüsseldatei. Fragt die App nach einem Geheimnis, drücken Sie " +
    "„Ich komme nicht hinein“ und dann „Ich habe meinen Schlüssel als Datei“. Sie brauchen kein neues Geheimnis und müssen nichts " +
    "zurücksetzen.",
  provider: "Anbieter der Anmeldung",
  account: "Das Konto des Besitzers dort",
  why: "Warum passiert das?",
  because:
    "Der Tresor kennt dieses Blatt nicht, etwa weil er aus einer Sicherung wiederhergestellt wurde. Kann der Besitzer die App noch " +
    "entsperren, behebt das den Fehler. Der Tresor kann auch gelöscht worden sein.",
  fails: "Sie haben den Schlüssel, aber der Tresor öffnet sich nicht",
  failsLead:
    "Laden Sie zuerst den Schlüssel herunter. Mit der Anmeldung des Besitzers öffnet er den Tresor auch dann, wenn dieses Blatt " +
    "wieder geschlossen ist.",
  retry: "Noch einmal versuchen",
};

export const sheetOpened: typeof english.sheetOpened = {
  secret: "Wählen Sie ein neues Geheimnis",
  secretLead: "Das Blatt hat Ihren Schlüssel zurückgeholt. Sie behalten alles, was Sie gespeichert haben.",
  onlyRead: "Meine Ablage nur lesen",
  back: "Ihr Schlüssel ist zurück",
  newFile: "Speichern Sie ihn als neue Schlüsseldatei. Sie brauchen sie beim nächsten Mal. Bewahren Sie zwei Kopien sicher auf.",
  enter: "Meinen Tresor öffnen",
  key: "Der Schlüssel ist da",
  keyLead: "Laden Sie ihn herunter, und bewahren Sie die Datei sicher auf. Zeigen Sie sie niemandem.",
  download: "Schlüssel herunterladen",
};

export const sheetVault: typeof english.sheetVault = {
  items: "Ablage",
  readOnly: "Nur lesen",
  why: "Ein Wiederherstellungsblatt hat diesen Tresor geöffnet. Auf diesem Gerät bleibt nur, was Sie herunterladen.",
  empty: "Dieser Tresor ist leer",
  emptyAdvice: "Sein Besitzer hat nichts darin gespeichert.",
  export: "Alles herunterladen",
  exportLead: "Sie bekommen eine Zip-Datei, die jeder Computer öffnen kann.",
  has: "Er enthält auch die früheren Versionen und den Papierkorb. Seine Dateinamen sind für ein Programm gemacht.",
  key: "Der Schlüssel des Besitzers",
  keyWhy:
    "Mit der Anmeldung des Besitzers öffnet er diesen Tresor auch dann, wenn das Blatt wieder geschlossen ist. Verwenden Sie ihn nie " +
    "für einen eigenen Tresor.",
};
