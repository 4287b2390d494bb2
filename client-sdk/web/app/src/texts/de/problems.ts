import type * as english from "../en/problems.js";

export const problemNotice: typeof english.problemNotice = {
  retry: "Erneut versuchen",
  signIn: "Erneut anmelden",
  reload: "Neu laden",
  untilOnline: "Verbinden Sie sich mit dem Internet. Die Seite lädt dann von selbst weiter.",
  waitsForNetwork: "Das wird geladen, sobald Sie wieder online sind.",
  serversFault:
    "Ihre Verbindung funktioniert, aber ein Server ist ausgefallen oder lässt diese App nicht zu. Nichts ist verloren. Wenn es so bleibt, sagen Sie es dem Support.",
  details: "Angaben für den Support",
  help: "Hilfe holen",
  mayHaveChanged: "Vielleicht hat es trotzdem geklappt. Sie können es ohne Risiko noch einmal versuchen, wenn Sie nichts ändern.",
  clockAhead: (duration: string) => `Sie geht etwa ${duration} vor.`,
  clockBehind: (duration: string) => `Sie geht etwa ${duration} nach.`,
};

export const problems: typeof english.problems = {
  cancelled: ["Der Vorgang wurde abgebrochen", "Sie können neu beginnen."],
  unexpected: [
    "Etwas ist schiefgegangen",
    "Versuchen Sie es erneut. Hilft das nicht, laden Sie die Seite neu oder fragen Sie den Support.",
  ],
  notLoaded: ["Ein Teil der App wurde nicht geladen", "Prüfen Sie Ihre Verbindung und versuchen Sie es erneut. Nichts ist verloren."],
  portal: [
    "Dieses Netz blockiert die App",
    "In einem öffentlichen WLAN öffnen Sie eine beliebige Website in einem neuen Tab und melden sich dort an. Versuchen Sie es dann erneut.",
  ],
  offline: ["Sie sind offline", "Verbinden Sie sich mit dem Internet und versuchen Sie es erneut."],
  serviceFails: [
    "Der Dienst, der Ihren Schlüssel hütet, hat das nicht getan",
    "Nichts ist verloren. Versuchen Sie es in einigen Minuten, oder fragen Sie den Support.",
  ],
  serviceLocked: [
    "Der Dienst kann keinen neuen Schlüssel annehmen",
    "Jemand hat Ihren Schlüssel dort gesperrt. Wählen Sie, wer den neuen hütet.",
  ],
  cannotUndo: [
    "Mit diesem Schlüssel lässt sich das nicht zurücknehmen",
    "Nichts ist verloren. Gehen Sie zurück, und wählen Sie „Neu beginnen“.",
  ],
  abandonedKeyFile: [
    "Diese Schlüsseldatei stammt vielleicht von einem abgebrochenen Wechsel",
    "Behalten Sie die Datei. Haben Sie den Wechsel abgebrochen, sperren Sie die App und öffnen Sie Ihren Tresor ohne Schlüsseldatei. " +
      "Haben Sie ihn abgeschlossen, stammt Ihr Tresor vielleicht aus einer Sicherung. Wenden Sie sich dann an den Support.",
  ],
  folderGone: [
    "Dieser Ordner wurde umbenannt oder gelöscht",
    "Brechen Sie ab, und wählen Sie einen anderen Ordner. Wenn Sie es erneut versuchen, wird der Ordner neu angelegt.",
  ],
  fileUnreadable: ["Die Datei lässt sich nicht lesen", "Vielleicht wurde sie verschoben oder geändert. Fügen Sie sie erneut hinzu."],
  newVersion: ["Es gibt eine neue Version dieser App", "Laden Sie die Seite neu. Was Sie gespeichert haben, ist sicher."],
  clockWrong: ["Die Uhr dieses Geräts geht falsch", "Stellen Sie Datum, Uhrzeit und Zeitzone ein und versuchen Sie es erneut."],
  "login.ended": [
    "Ihre Anmeldung ist abgelaufen",
    "Melden Sie sich in einem neuen Tab an und machen Sie dann hier weiter. Nichts geht verloren.",
  ],
  "login.unavailable": ["Der Anmeldedienst antwortet nicht", "Prüfen Sie Ihre Verbindung und versuchen Sie es gleich noch einmal."],
  "login.denied": ["Sie wurden nicht angemeldet", "Die Anmeldung wurde abgebrochen oder abgelehnt. Sie können es erneut versuchen."],
  "login.unexpected": ["Diese Anmeldung begann nicht in diesem Browser", "Melden Sie sich hier erneut an."],
  "login.misconfigured": [
    "Ihre Anmeldung wird nicht angenommen",
    "Der Dienst ist nicht richtig eingerichtet. Bitte sagen Sie es dem Support.",
  ],
  "login.unsupported": [
    "Dieser Browser kann Ihre Anmeldung nicht speichern",
    "Erlauben Sie dieser Website, Daten zu speichern. Machen Sie im Blockierungsmodus eine Ausnahme für sie.",
  ],
  "passkey.notGiven": ["Es wurde kein Passkey verwendet", "Sie haben abgebrochen, oder dieses Gerät hat den Passkey nicht."],
  "passkey.unsupported": ["Passkeys funktionieren hier nicht", "Verwenden Sie einen anderen Browser oder ein anderes Gerät."],
  "passkey.noPrf": [
    "Diese Art Passkey kann keinen Tresor öffnen",
    "Nichts wurde gespeichert. Versuchen Sie ein anderes Gerät, einen anderen Passwortmanager oder Sicherheitsschlüssel.",
  ],
  "passkey.duplicate": ["Dort haben Sie schon einen Passkey", "Verwenden Sie diesen, oder wählen Sie ein anderes Gerät."],
  "passkey.otherOutput": ["Dieser Passkey antwortet hier anders", "Verwenden Sie ihn auf dem Gerät, auf dem Sie ihn erstellt haben."],
  "passkey.removed": ["Dieser Passkey öffnet Ihren Tresor nicht mehr", "Er wurde entfernt, oder Ihr Schlüssel wurde ersetzt."],
  "passkey.tooMany": ["Sie haben zu viele Passkeys", "Entfernen Sie einen, und versuchen Sie es erneut."],
  "secret.empty": ["Das Geheimnis ist leer", "Geben Sie Ihr Geheimnis ein."],
  "secret.unpairedSurrogate": ["Das Geheimnis enthält ein beschädigtes Zeichen", "Geben Sie es neu ein."],
  "secret.unassignedCodePoint": [
    "Dieses Gerät kennt eines der Zeichen nicht",
    "Nehmen Sie ein anderes Zeichen oder einen neueren Browser.",
  ],
  "secret.hiddenCharacter": ["Das Geheimnis enthält ein unsichtbares Zeichen", "Tippen Sie es ein, statt es einzufügen."],
  "secret.blankAtEnd": ["Das Geheimnis beginnt oder endet mit einem Leerzeichen", "Entfernen Sie es, denn man vergisst es leicht."],
  "secret.tooShort": ["Das ist zu kurz", "Nehmen Sie mindestens 6 Zeichen. Am besten sind fünf Wörter."],
  "secret.sequence": ["Das ist leicht zu erraten", "Vermeiden Sie Folgen und Tastaturreihen."],
  "secret.common": ["Das ist eines der häufigsten Passwörter", "Wählen Sie etwas, das nur Sie verwenden würden."],
  "custody.wrongSecret": [
    "Das ist nicht Ihr Geheimnis",
    "Großschreibung und Leerzeichen zählen. Haben Sie Ihr Geheimnis geändert, nehmen Sie das neue.",
  ],
  "custody.locked": ["Im Moment ist kein Versuch möglich", "Es gab zu viele falsche Eingaben. Dieser Versuch wurde nicht gezählt."],
  "custody.tooFew": [
    "Zu wenige Verwahrer antworten",
    "Nichts ist verloren. Prüfen Sie Ihre Verbindung und versuchen Sie es in einigen Minuten.",
  ],
  "custody.tooFewForChange": ["Zu wenige Verwahrer antworten", "Dafür werden mehr gebraucht als zum Entsperren. Versuchen Sie es später."],
  "custody.costAttempt": [
    "Zu wenige Verwahrer haben bis zum Ende geantwortet",
    "Das hat einen Versuch gekostet, auch wenn Ihr Geheimnis stimmte. Weitere Versuche könnten es jetzt sperren. Kommen Sie in einigen Stunden wieder, oder fragen Sie den Support.",
  ],
  "custody.lost": [
    "Zu viele Ihrer Verwahrer haben geschlossen",
    "Ihr Geheimnis bringt den Schlüssel nicht mehr zurück. Mit Passkey, Schlüsseldatei oder Wiederherstellungsblatt können Sie ein neues wählen.",
  ],
  "custody.outdatedSet": [
    "Die Liste der Verwahrer in dieser App ist veraltet",
    "Laden Sie die Seite neu. Bleibt das so, sagen Sie es dem Support. Bis dahin können Sie entsperren, aber weder Geheimnis noch Schlüssel ändern.",
  ],
  "custody.noKey": ["Die Verwahrer haben keinen Schlüssel für Sie", "Prüfen Sie, ob Sie mit dem richtigen Konto angemeldet sind."],
  "custody.hasKey": ["Sie haben schon einen Schlüssel", "Entsperren Sie mit dem Geheimnis, das Sie dafür gewählt haben."],
  "custody.earlierSecret": [
    "Geben Sie das Geheimnis Ihres früheren Versuchs ein",
    "Die Verwahrer haben es doch gespeichert. Jedes andere kostet einen Versuch.",
  ],
  "custody.notStored": ["Zu wenige Verwahrer haben den Schlüssel angenommen", "Nichts ist verloren. Versuchen Sie es in einigen Minuten."],
  "custody.severalKeys": [
    "Eine frühere Änderung wurde nicht beendet",
    "Sperren Sie, und entsperren Sie mit dem zuletzt gewählten Geheimnis.",
  ],
  "custody.changed": [
    "Ihr Schlüssel wurde auf einem anderen Gerät geändert",
    "Sperren Sie, und entsperren Sie mit Ihrem jetzigen Geheimnis.",
  ],
  "custody.unreadable": [
    "Ihr Geheimnis stimmt, aber diese App ist zu alt",
    "Laden Sie die Seite neu. Hilft das nicht, fragen Sie den Support.",
  ],
  "custody.tooLarge": [
    "Diese Datei ist zu groß für einen Schlüssel",
    "Wählen Sie die Schlüsseldatei selbst. Sie hat höchstens wenige Kilobyte.",
  ],
  "custody.memory": ["Dieses Gerät hat zu wenig freien Speicher", "Schließen Sie andere Tabs. Dieser Versuch wurde nicht gezählt."],
  "key.tooShort": ["Dieser Schlüssel kann keinen Tresor öffnen", "Er ist zu kurz. Der Schlüssel eines Tresors hat mindestens 32 Byte."],
  "key.noSpare": [
    "Von diesem Schlüssel gibt es keinen Ersatz",
    "Ein anderes Programm hat ihn erzeugt. Unter „Mein Gerät wurde gestohlen“ bekommen Sie einen neuen.",
  ],
  "key.notNew": [
    "Das ist nicht die neue Schlüsseldatei",
    "Wählen Sie die Datei, die Sie gerade heruntergeladen haben, oder laden Sie sie erneut herunter.",
  ],
  "key.stillNeeded": [
    "Dieser Schlüssel wird nicht vernichtet",
    "Er öffnet noch einen Ihrer Tresore. Sperren und entsperren Sie, und sehen Sie sich zuerst diesen Tresor an.",
  ],
  "key.empty": ["Diese Datei ist leer", "Wählen Sie die Datei mit Ihrem Schlüssel."],
  "key.other": [
    "Diese Datei öffnet Ihren Tresor nicht",
    "Haben Sie seitdem einen neuen Schlüssel bekommen, suchen Sie eine neuere Datei. Sonst kann ein Editor oder Mailprogramm sie verändert haben.",
  ],
  "vault.unavailable": ["Ihr Tresor antwortet nicht", "Prüfen Sie Ihre Verbindung und versuchen Sie es gleich noch einmal."],
  "vault.refused": ["Der Tresor hat das abgelehnt", "Versuchen Sie es später erneut. Hilft das nicht, fragen Sie den Support."],
  "vault.untrustworthy": [
    "Dem Tresor ist gerade nicht zu trauen",
    "Er zeigt etwas, das Sie so nicht gespeichert haben. Bitte sagen Sie es dem Support.",
  ],
  "vault.lacksChanges": [
    "Ihr Tresor zeigt ältere Daten als zuvor",
    "Vielleicht wurde eine Sicherung eingespielt. Ihre letzten Änderungen fehlen. Bitte fragen Sie den Support.",
  ],
  "vault.missing": [
    "Zu Ihrem Schlüssel gibt es keinen Tresor",
    "Haben Sie hier noch nie etwas gespeichert, legen Sie jetzt einen an. Fragen Sie sonst zuerst den Support: Vielleicht wurde eine alte Sicherung eingespielt.",
  ],
  "vault.wrongRoot": [
    "Dieser Schlüssel öffnet Ihren Tresor nicht",
    "Vielleicht wurde er auf einem anderen Gerät ersetzt. Sperren Sie, und entsperren Sie mit dem neuesten Geheimnis oder der neuesten Schlüsseldatei. Wurde eine Sicherung eingespielt, hilft vielleicht eine frühere Schlüsseldatei.",
  ],
  "vault.rootIsChanging": ["Ihr Schlüssel wird gerade ersetzt", "Lesen können Sie. Um etwas zu ändern, beenden Sie das unter „Schutz“."],
  "vault.accountGone": [
    "Ihr Tresor wurde gelöscht",
    "Wenn Sie das nicht waren, sagen Sie es sofort dem Support. Vielleicht wurde eine alte Sicherung eingespielt.",
  ],
  "vault.suspended": ["Der Betreiber hat Ihren Zugang gesperrt", "Nichts ist verloren. Bitte fragen Sie den Support."],
  "vault.notFound": ["Das ist nicht mehr da", "Vielleicht wurde es auf einem anderen Gerät gelöscht."],
  "vault.grantEnded": ["Das wird nicht mehr geteilt", "Die Freigabe wurde beendet, ist angehalten oder ist abgelaufen."],
  "vault.tooLarge": ["Das ist zu groß", "Wählen Sie etwas Kleineres."],
  "vault.contended": ["Ein anderes Gerät ändert gerade Ihren Tresor", "Warten Sie kurz und versuchen Sie es erneut."],
  "vault.replaced": [
    "Ihr Tresor wurde zurückgesetzt",
    "Ein anderer steht an seiner Stelle. Sperren und entsperren Sie, um Ihren zurückzuholen.",
  ],
  "vault.outdated": [
    "Ein anderes Gerät oder ein anderer Tab hat das geändert",
    "Sehen Sie es sich erst noch einmal an, denn es kann verschoben, umbenannt oder gelöscht sein. Es wurde nichts getan.",
  ],
  "vault.unconfirmed": ["Das müssen Sie erst bestätigen", "Geht es um einen Kontakt, fügen Sie dessen Link unter „Kontakte“ erneut hinzu."],
  "vault.requestRefused": ["Diese Anfrage lässt sich nicht beantworten", "Bitten Sie den Absender um einen neuen Link."],
  "vault.accountFull": ["Ihr Tresor ist voll", "Löschen Sie Einträge oder alte Versionen, die Sie nicht mehr brauchen."],
  "vault.uploadLimit": [
    "Sie haben zuletzt sehr viel hochgeladen",
    "Versuchen Sie es morgen wieder oder mit einer kleineren Datei. Einträge zu löschen hilft nicht.",
  ],
  "vault.contentTooLarge": ["Diese Datei ist zu groß", "Verkleinern Sie sie, oder teilen Sie sie auf."],
  "vault.contactKeysDiffer": [
    "Der Link dieses Kontakts ist veraltet",
    "Bitten Sie um einen neuen Link und fügen Sie ihn unter „Kontakte“ hinzu.",
  ],
  "vault.contactGone": [
    "Den Tresor dieses Kontakts gibt es nicht mehr",
    "Die Person hat ihn wohl gelöscht. Hat sie einen neuen, bitten Sie um den Link.",
  ],
  "vault.noHybridKey": [
    "Für diesen Empfänger gibt es keine quantensichere Verschlüsselung mehr",
    "Noch ist nichts geteilt. Er hat sie ausgeschaltet, oder der Tresor verbirgt seinen Schlüssel. Fragen Sie im Zweifel erst nach.",
  ],
  "vault.sharingPaused": [
    "Ihre Freigaben sind angehalten",
    "Prüfen Sie sie unter „Geteilt“ und setzen Sie die gewünschten fort. Versuchen Sie es dann erneut.",
  ],
  "vault.deviceFull": ["Auf diesem Gerät ist kein Platz für die Datei", "Schaffen Sie Platz und versuchen Sie es erneut."],
  "vault.linkDamaged": ["Dieser Link ist beschädigt", "Kopieren Sie ihn noch einmal ganz, oder bitten Sie um einen neuen."],
  "vault.requestExpired": ["Diese Anfrage ist abgelaufen", "Gehen Sie zurück zur Website des Absenders und beginnen Sie neu."],
  "vault.otherVault": [
    "Dieser Link ist für einen anderen Dienst",
    "Er passt nicht zu Ihrem Tresor. Sagen Sie dem Absender, welchen Dienst Sie nutzen.",
  ],
  "vault.localRequest": ["Diese Anfrage kommt von keiner echten Website", "Beantworten Sie sie nicht."],
  "vault.domainMismatch": ["Diese Anfrage könnte gefälscht sein", "Die genannte Website bestätigt sie nicht. Beantworten Sie sie nicht."],
  "vault.passRejected": ["Dieses Blatt öffnet den Tresor nicht mehr", "Es wurde gestoppt oder gelöscht. Fragen Sie den Besitzer."],
  "vault.domainUnreachable": [
    "Die Website des Absenders antwortet nicht",
    "Ohne sie lässt sich die Anfrage nicht prüfen. Versuchen Sie es später.",
  ],
};
