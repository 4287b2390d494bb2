using System.Globalization;
using Custodian.Server.Notices;

namespace Custodian.Server.Delivery;

/// <summary>The mails in German.</summary>
internal sealed class GermanMails : MailLanguage
{
    private const string SignOut =
        "Entsperren Sie die App. Wählen Sie unter „Schutz“ „Meine anderen Geräte abmelden“. "
        + "Die App hilft Ihnen, Ihre Anmeldung zu sichern.";
    private const string ReplaceKey =
        "Entsperren Sie die App. Wählen Sie unter „Schutz“ „Mein Gerät wurde gestohlen“, auch wenn Sie alle Geräte noch haben. "
        + "Sie bekommen einen neuen Schlüssel, und bisherige Passkeys und Blätter öffnen Ihren Tresor nicht mehr.";
    private const string LockedOut =
        "Lässt sich die App nicht entsperren, wählen Sie „Ich komme nicht hinein“ und dann „Mein Gerät wurde gestohlen“. "
        + "So wird die andere Person abgemeldet.";
    private const string Export =
        "Ist die App auf einem Ihrer Geräte noch offen, lassen Sie sie offen. Wählen Sie unter „Schutz“ „Alles herunterladen“.";
    private const string AskSupport =
        "Wenden Sie sich noch heute an den Support der App und zeigen Sie diese E-Mail. Vielleicht gibt es eine Sicherung. "
        + "Behalten Sie Ihr Geheimnis und Ihre Schlüsseldatei.";
    private const string CheckAddresses =
        "Prüfen Sie die Adressen unter „Schutz“ bei „Warnungen per E-Mail“. "
        + "Ist eine fremd, entfernen Sie sie und wählen Sie „Meine anderen Geräte abmelden“. "
        + "Nutzen Sie diese App nicht, hat sich jemand vertippt, und Sie können diese E-Mail ignorieren.";
    private const string IfAsked = "Sie müssen nichts tun. Das gilt auch, wenn Sie jemanden gebeten haben, das Blatt zu nutzen.";

    internal override string IfYou => "Wenn Sie das waren:";

    internal override string IfNot => "Wenn Sie das nicht waren:";

    internal override string ToDo => "Das ist zu tun:";

    internal override string NothingToDo => "Sie müssen nichts tun.";

    internal override (string Days, string Hours, string Minutes, string Soon, string Past) Left =>
        ("Tagen", "Stunden", "Minuten", "in Kürze", "diese Zeit ist schon vorbei");

    internal override string Footer(string app, string server) =>
        $"App: {app}\nGemeldet von: {server}\n"
        + "Mehrere Server schützen Ihre Daten, und jeder schreibt Ihnen selbst. Von den anderen können daher ähnliche E-Mails kommen.\n"
        + "Unsere E-Mails enthalten keinen Link und fragen nie nach Ihrem Geheimnis oder Schlüssel. Öffnen Sie die App wie gewohnt.";

    internal override string Label(long sheet) => sheet > 0 ? $"Blatt {sheet}" : "Wann";

    internal override string Time(DateTimeOffset time) =>
        time.UtcDateTime.ToString("dd.MM.yyyy, HH:mm 'UTC'", CultureInfo.InvariantCulture);

    internal override string Repeated(long count, string? first, string last) =>
        first is null ? $"{last} ({count}-mal)" : $"{count}-mal, von {first} bis {last}";

    internal override MailWording Wording(NoticeKind kind, string deadline) =>
        kind switch
        {
            NoticeKind.KeyAttempts => new(
                "Jemand probiert Geheimnisse für Ihren Schlüssel aus",
                "Jemand hat mit Ihrer Anmeldung mehrmals hintereinander ein falsches Geheimnis eingegeben. "
                    + "Zu viele falsche Eingaben sperren Ihren Schlüssel.",
                SignOut
            )
            {
                IfYou =
                    "Lassen Sie sich Zeit und suchen Sie Ihre Notiz mit dem Geheimnis. "
                    + "Mit dem richtigen bekommen Sie alle Versuche zurück.",
            },
            NoticeKind.KeyLocked => new(
                "Der letzte Versuch für Ihr Geheimnis ist verbraucht",
                "Jemand hat mit Ihrer Anmeldung den letzten Versuch verbraucht. "
                    + "War das Geheimnis falsch, ist Ihr Schlüssel jetzt gesperrt.",
                Export,
                LockedOut
            )
            {
                IfYou =
                    "Hat sich die App geöffnet, ist alles in Ordnung. Sonst nehmen Sie einen Passkey. "
                    + "Oder wählen Sie „Ich komme nicht hinein“ und nehmen Sie ein Blatt oder Ihre Schlüsseldatei.",
            },
            NoticeKind.KeyReplaced => new(
                "Ihr Geheimnis oder Ihr Schlüssel wurde geändert",
                "Ihr Schlüssel wurde neu hinterlegt. Das geschieht bei einem neuen Geheimnis und bei einem neuen Schlüssel. "
                    + "Die App tut es beim Entsperren auch von selbst, etwa nachdem ein Verwahrer aufgehört hat.",
                ReplaceKey,
                LockedOut
            ),
            NoticeKind.KeyDeleted => new(
                "Ein Verwahrer hat seinen Teil Ihres Schlüssels gelöscht",
                "Ein Verwahrer hütet einen Teil Ihres Schlüssels, damit Sie ihn auf einem neuen Gerät zurückbekommen. "
                    + "Dieser hat seinen Teil gelöscht.",
                Export,
                AskSupport
            )
            {
                IfYou =
                    "Wenn Sie Ihre Daten gelöscht haben oder Ihren Schlüssel jetzt anders verwahren lassen, müssen Sie nichts tun. "
                    + "Das gilt auch, wenn Sie die App zu dieser Zeit entsperrt haben und dieser Verwahrer aufhört.",
            },
            NoticeKind.KeyFreshStart => new(
                "Jemand hat mit Ihrer Anmeldung neu begonnen",
                "Es gab einen Neubeginn: Ein Schlüssel ist unter einem neuen Geheimnis hinterlegt. "
                    + "Ihr bisheriger Schlüssel und sein Geheimnis sind unverändert.",
                SignOut,
                "Bleiben Sie bei Ihrem gewohnten Geheimnis. Wählen Sie keinen Neubeginn, der nicht von Ihnen stammt."
            )
            {
                IfYou = "Bewahren Sie die Nummer des Neubeginns mit dem neuen Geheimnis auf. Auf einem neuen Gerät brauchen Sie beides.",
            },
            NoticeKind.KeyRenewalDue => new(
                "Bitte entsperren Sie einmal Ihre App, damit Ihr Schlüssel sicher bleibt",
                "Ein Verwahrer, der einen Teil Ihres Schlüssels hütet, hört auf oder hat aufgehört. "
                    + "Hören zu viele auf, bringt Ihr Geheimnis den Schlüssel nicht mehr zurück.",
                "Öffnen Sie die App, melden Sie sich an und geben Sie Ihr Geheimnis ein. "
                    + "Die App hinterlegt Ihren Schlüssel dann bei den jetzigen Verwahrern. "
                    + "Haben Sie das in den letzten Tagen getan oder nutzen Sie diesen Schlüssel nicht mehr, müssen Sie nichts tun."
            ),
            NoticeKind.SheetRenewalDue => new(
                "Bitte drucken Sie ein neues Wiederherstellungsblatt",
                "Ein Verwahrer, den eines Ihrer Wiederherstellungsblätter braucht, hört auf oder hat aufgehört. "
                    + "Hören zu viele auf, gilt das Blatt nicht mehr.",
                "Entsperren Sie die App. "
                    + "Drucken Sie unter „Schutz“ bei „Wiederherstellungsblätter“ ein neues Blatt als Ersatz für dieses.",
                "Legen Sie das neue Blatt an den Platz des alten oder geben Sie es derselben Person. "
                    + "Löschen Sie dann das alte Blatt in der App."
            ),
            NoticeKind.VaultReset => new(
                "Jemand will Ihren Tresor zurücksetzen",
                "Jemand hat mit Ihrer Anmeldung einen neuen, leeren Tresor verlangt. "
                    + $"Wenn Sie das nicht abbrechen, wird Ihr Tresor am {deadline} geschlossen.",
                "Entsperren Sie jetzt die App und wählen Sie „Zurücksetzen abbrechen“. "
                    + "Wählen Sie dann unter „Schutz“ „Meine anderen Geräte abmelden“."
            )
            {
                IfYou =
                    "Sobald Ihr bisheriger Tresor geschlossen ist, können Sie den neuen anlegen. "
                    + "Der bisherige wird ein Jahr später gelöscht. Bis zum Zurücksetzen erinnern wir Sie jede Woche.",
            },
            NoticeKind.VaultPasskeyAdded => new(
                "Ihr Tresor hat einen neuen Passkey",
                "Ein Passkey wurde hinzugefügt. Zusammen mit Ihrer Anmeldung öffnet er Ihren Tresor ohne Ihr Geheimnis.",
                ReplaceKey
            ),
            NoticeKind.VaultKeysChanged => new(
                "Ihr Tresor hat einen neuen Schlüssel",
                "Der Schlüssel, der Ihren Tresor öffnet, wurde geändert.",
                ReplaceKey,
                LockedOut
            )
            {
                IfYou = "Laden Sie einen neuen Ersatzschlüssel herunter, falls Sie einen nutzen, und fügen Sie Ihre Passkeys wieder hinzu.",
            },
            NoticeKind.VaultDeleted => new(
                "Ihr Tresor wurde gelöscht",
                "Ein Tresor von Ihnen wurde mit seinem ganzen Inhalt gelöscht. "
                    + "Das geschieht auf Wunsch oder ein Jahr nach dem Zurücksetzen.",
                AskSupport
            ),
            NoticeKind.AddressesChanged => new(
                "Ihre Adressen für Warnungen wurden geändert",
                "Eine Adresse für Warnungen wurde eingetragen oder entfernt. Diese Adresse bekommt die Warnungen.",
                CheckAddresses
            ),
            NoticeKind.AddressesRemoved => new(
                "Diese Adresse bekommt bald keine Warnungen mehr",
                "Jemand hat mit Ihrer Anmeldung diese Adresse entfernt. Sie bekommt noch 30 Tage lang Warnungen.",
                SignOut,
                "Tragen Sie unter „Schutz“ bei „Warnungen per E-Mail“ diese Adresse wieder ein und entfernen Sie fremde."
            ),
            NoticeKind.AddressesTested => new(
                "Ein Test Ihrer Warnungen per E-Mail",
                "Diese Test-E-Mail wurde in der App angefordert. Sie zeigt, dass dieser Server Sie erreicht.",
                CheckAddresses
            )
            {
                IfYou = "Melden Sie unsere E-Mails nie als Spam, sonst können unsere Warnungen ausbleiben.",
            },
            NoticeKind.SheetMade => new(
                "Sie haben ein neues Wiederherstellungsblatt",
                "Ein Wiederherstellungsblatt wurde erstellt. Wer dieses Blatt hat, kann nach einer Wartezeit Ihren Schlüssel bekommen.",
                ReplaceKey
            )
            {
                IfYou = "Bewahren Sie jedes Blatt sicher auf. Wir schreiben Ihnen sofort, wenn jemand seine Wartezeit startet.",
            },
            NoticeKind.SheetDeleted => new(
                "Ein Wiederherstellungsblatt wurde gelöscht",
                "Dieser Verwahrer hat seinen Teil eines Wiederherstellungsblatts gelöscht. "
                    + "Das geschieht auch, wenn Sie einen neuen Schlüssel bekommen.",
                ReplaceKey
            )
            {
                IfYou = "Ein gelöschtes Blatt gilt nicht mehr. Erstellen Sie ein neues, wenn Sie eines möchten.",
            },
            NoticeKind.SheetClaimed => Warning("Jemand nutzt Ihr Wiederherstellungsblatt", deadline),
            NoticeKind.SheetHalfway => Warning("Erinnerung: Jemand nutzt Ihr Wiederherstellungsblatt", deadline),
            NoticeKind.SheetLastWarning => Warning("Letzte Warnung: Ihr Wiederherstellungsblatt öffnet bald Ihren Tresor", deadline),
            NoticeKind.SheetEvaluated => new(
                "Ihr Wiederherstellungsblatt wurde eingelöst",
                "Jemand hat mit einem Ihrer Wiederherstellungsblätter Ihren Schlüssel bekommen und kann jetzt alles in Ihrem Tresor lesen.",
                ReplaceKey
            )
            {
                IfYou = IfAsked,
            },
            NoticeKind.SheetStopped => new(
                "Ein Wiederherstellungsblatt wurde gestoppt",
                "Ein Wiederherstellungsblatt wurde gestoppt. Es öffnet nichts, bis Sie es wieder freigeben.",
                SignOut,
                "Wählen Sie unter „Schutz“ bei „Wiederherstellungsblätter“ „Wieder freigeben“."
            )
            {
                IfYou = "Könnte ein Fremder das Blatt gesehen haben, löschen Sie es in der App und erstellen Sie ein neues.",
            },
            NoticeKind.SheetResumed => new(
                "Ein gestopptes Wiederherstellungsblatt gilt wieder",
                "Ein gestopptes Wiederherstellungsblatt wurde wieder freigegeben. Wer dieses Blatt hat, kann seine Wartezeit starten.",
                SignOut,
                "Löschen Sie dieses Blatt unter „Schutz“ bei „Wiederherstellungsblätter“."
            ),
            NoticeKind.VaultPassAdded => new(
                "Ein Wiederherstellungsblatt kann jetzt Ihren Tresor öffnen",
                "Ihr Tresor nimmt jetzt ein Wiederherstellungsblatt an. "
                    + "Das geschieht, wenn Sie ein Blatt erstellen oder wieder freigeben.",
                ReplaceKey
            ),
            NoticeKind.VaultPassUsed => new(
                "Ihr Tresor wurde mit einem Wiederherstellungsblatt geöffnet",
                "Jemand hat mit einem Ihrer Wiederherstellungsblätter Ihren Tresor geöffnet und kann alles darin lesen. "
                    + "Die App zeigt unter „Verlauf“, was gelesen wurde.",
                ReplaceKey
            )
            {
                IfYou = IfAsked,
            },
            _ => throw new ArgumentOutOfRangeException(nameof(kind)),
        };

    private static MailWording Warning(string subject, string deadline) =>
        new(
            subject,
            "Jemand hat den Code eines Ihrer Wiederherstellungsblätter und hat die Wartezeit gestartet. "
                + $"Stoppen Sie das nicht, bekommt diese Person am {deadline} Ihren Schlüssel und alles in Ihrem Tresor.",
            "Öffnen Sie jetzt die App, melden Sie sich an und wählen Sie „Stoppen“. Ihr Geheimnis brauchen Sie dafür nicht."
        )
        {
            IfYou = "Kommen Sie danach mit dem Blatt wieder. Haben Sie jemanden gebeten, es für Sie zu nutzen, müssen Sie nichts tun.",
        };
}
