using System.Globalization;
using Custodian.Server.Notices;

namespace Custodian.Server.Delivery;

/// <summary>The mails in German.</summary>
internal sealed class GermanMails : MailLanguage
{
    private const string SecureLogin = "Ändern Sie das Passwort, mit dem Sie sich bei der App anmelden, und melden Sie sich überall ab.";
    private const string ReplaceKey =
        "Entsperren Sie die App. Öffnen Sie „Schutz“ und wählen Sie „Mein Gerät wurde gestohlen“. So bekommen Sie einen neuen Schlüssel.";
    private const string SpareWay =
        "Gilt Ihr Geheimnis nicht, nehmen Sie einen Passkey. Oder wählen Sie „Ich komme nicht hinein“ und nehmen Sie Ihre Schlüsseldatei, falls Sie eine haben.";
    private const string AskSupport =
        "Wenden Sie sich noch heute an den Support der App und zeigen Sie diese E-Mail. Vielleicht gibt es eine Sicherung.";
    private const string CheckAddresses =
        "Entsperren Sie die App. Entfernen Sie unter „Schutz“ bei „Warnungen per E-Mail“ fremde Adressen und tragen Sie Ihre eigene ein.";
    private const string KeepOpen =
        "Ist die App auf einem Ihrer Geräte noch offen, lassen Sie sie offen. Exportieren Sie unter „Schutz“ Ihre Ablage.";
    private const string StopSheet =
        "Öffnen Sie vorher die App, melden Sie sich an und wählen Sie „Stoppen“. Ihr Geheimnis brauchen Sie dafür nicht.";
    private const string DeleteSheet =
        "Entsperren Sie die App. Löschen Sie unter „Schutz“ bei „Wiederherstellungsblätter“ dieses Blatt und erstellen Sie ein neues.";
    private const string ComeBack =
        "Kommen Sie danach mit dem Blatt wieder. Das gilt auch, wenn Sie jemanden gebeten haben, es für Sie zu nutzen.";
    private const string EndSheets = $"{ReplaceKey} Danach gilt keines der bisherigen Blätter mehr.";
    private const string MayBeMistyped =
        "Wenn Sie diese App nicht nutzen, hat sich jemand vertippt, und Sie können diese E-Mail ignorieren. Sonst lesen Sie weiter.";
    private const string Nothing = "Sie müssen nichts tun.";

    internal override string IfYou => "Wenn Sie das waren:";

    internal override string IfNot => "Wenn Sie das nicht waren:";

    internal override string ToDo => "Das ist zu tun:";

    internal override string Footer =>
        "Mehrere Server schützen Ihre Daten, und jeder schreibt Ihnen selbst. Diese E-Mail kann daher mehrmals ankommen.\n"
        + "Unsere E-Mails enthalten keinen Link und fragen nie nach Ihrem Geheimnis oder Schlüssel. Öffnen Sie die App wie gewohnt.";

    internal override string Details(MailFacts facts) =>
        $"App: {facts.App}\n{(facts.Sheet > 0 ? $"Wiederherstellungsblatt: Nummer {facts.Sheet}\n" : "")}Gemeldet von: {facts.Server}\nWann: "
        + (facts.Events > 1 ? $"{facts.Events}-mal, von {Time(facts.First)} bis {Time(facts.Last)}" : Time(facts.Last));

    internal override MailWording Wording(NoticeKind kind, DateTimeOffset until) =>
        kind switch
        {
            NoticeKind.KeyAttempts => new(
                "Jemand probiert Geheimnisse für Ihren Schlüssel aus",
                "Jemand hat mit Ihrer Anmeldung mehrmals hintereinander ein falsches Geheimnis eingegeben. Zu viele falsche Eingaben sperren Ihren Schlüssel.",
                "Lassen Sie sich Zeit und suchen Sie Ihre Notiz mit dem Geheimnis. Mit dem richtigen bekommen Sie alle Versuche zurück.",
                SecureLogin,
                "Entsperren Sie die App mit Ihrem Geheimnis. So bekommen Sie alle Versuche zurück.",
                "Sehen Sie unter „Verlauf“ nach. Hat jemand anderes entsperrt, öffnen Sie „Schutz“ und wählen Sie „Mein Gerät wurde gestohlen“."
            ),
            NoticeKind.KeyLocked => new(
                "Der letzte Versuch für Ihr Geheimnis ist verbraucht",
                "Jemand hat mit Ihrer Anmeldung den letzten Versuch verbraucht. War das Geheimnis falsch, ist Ihr Schlüssel jetzt gesperrt.",
                $"Hat sich die App geöffnet, ist alles in Ordnung. {SpareWay}",
                SecureLogin,
                KeepOpen,
                SpareWay
            ),
            NoticeKind.KeyReplaced => new(
                "Ihr Geheimnis oder Ihr Schlüssel wurde geändert",
                "Jemand hat Ihren Schlüssel neu hinterlegt. Das geschieht bei einem neuen Geheimnis, bei einem neuen Schlüssel und beim Erneuern des Schutzes. "
                    + "Die App kann ihn beim Entsperren von selbst erneuern, etwa nachdem ein Verwahrer aufgehört hat.",
                $"{Nothing} Das gilt auch, wenn Sie die App zu dieser Zeit nur entsperrt haben.",
                SecureLogin,
                $"{ReplaceKey} {SpareWay}",
                "Wenn Sie nicht hineinkommen, wenden Sie sich noch heute an den Support der App."
            ),
            NoticeKind.KeyDeleted => new(
                "Ein Verwahrer hat seinen Teil Ihres Schlüssels gelöscht",
                "Ein Verwahrer hütet einen Teil Ihres Schlüssels, damit Sie ihn auf einem neuen Gerät zurückbekommen. Dieser hat seinen Teil gelöscht.",
                "Wenn Sie Ihre Daten gelöscht haben oder Ihren Schlüssel jetzt anders verwahren lassen, müssen Sie nichts tun. "
                    + "Das gilt auch, wenn Sie die App zu dieser Zeit entsperrt haben und dieser Verwahrer aufhört.",
                KeepOpen,
                SecureLogin,
                AskSupport
            ),
            NoticeKind.KeyStartedOver => new(
                "Jemand hat mit Ihrer Anmeldung neu begonnen",
                "Jemand hat mit Ihrer Anmeldung einen Schlüssel unter einem neuen Geheimnis hinterlegt. Ihr bisheriger Schlüssel und sein Geheimnis sind unverändert.",
                "Bewahren Sie die Nummer des Neubeginns mit dem neuen Geheimnis auf. Auf einem neuen Gerät brauchen Sie beides.",
                SecureLogin,
                "Entsperren Sie die App mit Ihrem gewohnten Geheimnis. Wählen Sie keinen Neubeginn, der nicht von Ihnen stammt."
            ),
            NoticeKind.KeyRenewalDue => new(
                "Bitte entsperren Sie einmal Ihre App, damit Ihr Schlüssel sicher bleibt",
                "Ein Verwahrer, der einen Teil Ihres Schlüssels hütet, hört auf oder hat aufgehört. Hören zu viele auf, bringt Ihr Geheimnis den Schlüssel nicht mehr zurück.",
                IfYou: null,
                "Öffnen Sie die App, melden Sie sich an und geben Sie Ihr Geheimnis ein. Die App hinterlegt Ihren Schlüssel dann bei den jetzigen Verwahrern.",
                "Haben Sie das in den letzten Tagen getan oder nutzen Sie diesen Schlüssel nicht mehr, müssen Sie nichts tun."
            ),
            NoticeKind.SheetRenewalDue => new(
                "Bitte drucken Sie ein neues Wiederherstellungsblatt",
                "Ein Verwahrer, den eines Ihrer Wiederherstellungsblätter braucht, hört auf oder hat aufgehört. Hören zu viele auf, gilt das Blatt nicht mehr.",
                IfYou: null,
                "Entsperren Sie die App. Drucken Sie unter „Schutz“ bei „Wiederherstellungsblätter“ ein neues Blatt als Ersatz für dieses.",
                "Legen Sie das neue Blatt an den Platz des alten oder geben Sie es derselben Person. Löschen Sie dann das alte Blatt in der App."
            ),
            NoticeKind.VaultReset => new(
                "Jemand will Ihren Tresor zurücksetzen",
                $"Jemand hat mit Ihrer Anmeldung einen neuen, leeren Tresor verlangt. Wenn Sie das nicht abbrechen, wird Ihr Tresor am {Time(until)} geschlossen.",
                "Sobald Ihr bisheriger Tresor geschlossen ist, können Sie den neuen anlegen. Der bisherige wird ein Jahr später gelöscht. Bis zum Zurücksetzen erinnern wir Sie jede Woche.",
                $"Entsperren Sie die App vor dem {Time(until)}, und wählen Sie „Zurücksetzen abbrechen“.",
                SecureLogin
            ),
            NoticeKind.VaultPasskeyAdded => new(
                "Ihr Tresor hat einen neuen Passkey",
                "Jemand hat einen Passkey hinzugefügt. Zusammen mit Ihrer Anmeldung öffnet er Ihren Tresor ohne Ihr Geheimnis.",
                Nothing,
                SecureLogin,
                $"{ReplaceKey} Danach gilt keiner der bisherigen Passkeys mehr."
            ),
            NoticeKind.VaultKeysChanged => new(
                "Ihr Tresor hat einen neuen Schlüssel",
                "Jemand hat den Schlüssel geändert, der Ihren Tresor öffnet.",
                "Laden Sie einen neuen Ersatzschlüssel herunter, falls Sie einen aufbewahren, und fügen Sie Ihre Passkeys wieder hinzu.",
                SecureLogin,
                ReplaceKey,
                "Wenn Sie nicht hineinkommen, wenden Sie sich noch heute an den Support der App. Behalten Sie Ihr Geheimnis und Ihre Schlüsseldatei."
            ),
            NoticeKind.VaultDeleted => new(
                "Ihr Tresor wurde gelöscht",
                "Ein Tresor von Ihnen wurde mit seinem ganzen Inhalt gelöscht. Das geschieht auf Wunsch oder ein Jahr nach dem Zurücksetzen.",
                Nothing,
                $"{AskSupport} Behalten Sie Ihr Geheimnis und Ihre Schlüsseldatei.",
                SecureLogin
            ),
            NoticeKind.AddressesChanged => new(
                "Ihre Adressen für Warnungen wurden geändert",
                "Jemand hat eine Adresse für Warnungen eingetragen oder entfernt. Diese Adresse bekommt eine E-Mail, wenn mit dem Schlüssel oder dem Tresor etwas Wichtiges geschieht.",
                "Diese E-Mail zeigt, dass die Adresse stimmt. Sie müssen nichts tun.",
                MayBeMistyped,
                SecureLogin,
                CheckAddresses
            ),
            NoticeKind.AddressesRemoved => new(
                "Diese Adresse bekommt bald keine Warnungen mehr",
                "Jemand hat mit Ihrer Anmeldung diese Adresse entfernt. Sie bekommt noch 30 Tage lang Warnungen.",
                Nothing,
                SecureLogin,
                CheckAddresses
            ),
            NoticeKind.AddressesTested => new(
                "Ein Test Ihrer Warnungen per E-Mail",
                "Jemand hat mit Ihrer Anmeldung eine Test-E-Mail angefordert.",
                "Dieser Server erreicht Sie. Melden Sie seine E-Mails nie als Spam, sonst können seine Warnungen ausbleiben.",
                MayBeMistyped,
                SecureLogin,
                CheckAddresses
            ),
            NoticeKind.SheetMade => new(
                "Sie haben ein neues Wiederherstellungsblatt",
                "Jemand hat mit Ihrer Anmeldung ein Wiederherstellungsblatt erstellt. Wer dieses Blatt hat, kann nach einer Wartezeit Ihren Schlüssel bekommen.",
                "Bewahren Sie das Blatt sicher auf. Wir schreiben Ihnen, wenn jemand seine Wartezeit startet.",
                SecureLogin,
                "Entsperren Sie die App und sehen Sie unter „Schutz“ bei „Wiederherstellungsblätter“ nach. Enthält das Blatt Ihren Schlüssel, wählen Sie „Mein Gerät wurde gestohlen“."
            ),
            NoticeKind.SheetDeleted => new(
                "Ein Wiederherstellungsblatt wurde gelöscht",
                "Ein Verwahrer hat seinen Teil eines Ihrer Wiederherstellungsblätter gelöscht. Das geschieht auch, wenn Sie einen neuen Schlüssel bekommen.",
                "Das Blatt gilt nicht mehr. Erstellen Sie ein neues, wenn Sie eines möchten.",
                SecureLogin,
                ReplaceKey
            ),
            NoticeKind.SheetClaimed => Warning("Jemand nutzt Ihr Wiederherstellungsblatt", until),
            NoticeKind.SheetHalfway => Warning("Erinnerung: Jemand nutzt Ihr Wiederherstellungsblatt", until),
            NoticeKind.SheetLastWarning => Warning("Letzte Warnung: Ihr Wiederherstellungsblatt öffnet bald Ihren Tresor", until),
            NoticeKind.SheetEvaluated => new(
                "Ihr Wiederherstellungsblatt wurde eingelöst",
                "Jemand hat mit einem Ihrer Wiederherstellungsblätter Ihren Schlüssel bekommen und kann jetzt alles in Ihrem Tresor lesen.",
                Nothing,
                SecureLogin,
                EndSheets
            ),
            NoticeKind.SheetStopped => new(
                "Ein Wiederherstellungsblatt wurde gestoppt",
                "Jemand hat mit Ihrer Anmeldung eines Ihrer Wiederherstellungsblätter gestoppt. Es öffnet nichts, bis Sie es wieder freigeben.",
                "Könnte ein Fremder das Blatt gesehen haben, löschen Sie es in der App und erstellen Sie ein neues.",
                SecureLogin,
                "Entsperren Sie die App. Wählen Sie unter „Schutz“ bei „Wiederherstellungsblätter“ „Wieder freigeben“."
            ),
            NoticeKind.SheetResumed => new(
                "Ein gestopptes Wiederherstellungsblatt gilt wieder",
                "Jemand hat mit Ihrer Anmeldung eines Ihrer Wiederherstellungsblätter wieder freigegeben. Wer dieses Blatt hat, kann seine Wartezeit starten.",
                Nothing,
                SecureLogin,
                DeleteSheet
            ),
            NoticeKind.VaultPassAdded => new(
                "Ein Wiederherstellungsblatt kann jetzt Ihren Tresor öffnen",
                "Jemand hat einem Wiederherstellungsblatt erlaubt, Ihren Tresor zu öffnen. Das geschieht, wenn Sie ein Blatt erstellen oder wieder freigeben.",
                Nothing,
                SecureLogin,
                EndSheets
            ),
            NoticeKind.VaultPassUsed => new(
                "Ihr Tresor wurde mit einem Wiederherstellungsblatt geöffnet",
                "Jemand hat mit einem Ihrer Wiederherstellungsblätter Ihren Tresor geöffnet und kann alles darin lesen.",
                Nothing,
                SecureLogin,
                EndSheets,
                "Unter „Verlauf“ sehen Sie, was gelesen wurde."
            ),
            _ => throw new ArgumentOutOfRangeException(nameof(kind)),
        };

    private static MailWording Warning(string subject, DateTimeOffset until) =>
        new(
            subject,
            $"Jemand hat den Code eines Ihrer Wiederherstellungsblätter und hat die Wartezeit gestartet. Stoppen Sie das nicht, bekommt diese Person am {Time(until)} Ihren Schlüssel und alles in Ihrem Tresor.",
            ComeBack,
            StopSheet,
            DeleteSheet
        );

    private static string Time(DateTimeOffset time) => time.UtcDateTime.ToString("dd.MM.yyyy, HH:mm 'UTC'", CultureInfo.InvariantCulture);
}
