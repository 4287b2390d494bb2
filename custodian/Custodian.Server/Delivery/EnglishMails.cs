using System.Globalization;
using Custodian.Server.Notices;

namespace Custodian.Server.Delivery;

/// <summary>The mails in English.</summary>
internal sealed class EnglishMails : MailLanguage
{
    private const string SignOut =
        "Unlock the app. Under “Protection”, press “Sign out my other devices”. The app helps you to secure your sign-in.";
    private const string ReplaceKey =
        "Unlock the app. Under “Protection”, press “My device was stolen”, also if you have all your devices. "
        + "You get a new key, and former passkeys and sheets no longer open your vault.";
    private const string LockedOut =
        "If you cannot unlock the app, press “I can't get in”, and then “My device was stolen”. That signs the other person out.";
    private const string Export =
        "If the app is still open on one of your devices, keep it open. Under “Protection”, press “Download everything”.";
    private const string AskSupport =
        "Tell the app's support today, and show them this mail. They may have a backup. Keep your secret and your key file.";
    private const string CheckAddresses =
        "Look at the addresses under “Protection” and “Email alerts”. "
        + "If one is not yours, remove it, and press “Sign out my other devices”. "
        + "If you do not use this app, somebody has mistyped an address, and you can ignore this mail.";
    private const string IfAsked = "There is nothing to do. The same holds if you have asked somebody to use the sheet.";

    internal override string IfYou => "If that was you:";

    internal override string IfNot => "If that was not you:";

    internal override string ToDo => "What to do:";

    internal override string NothingToDo => "There is nothing to do.";

    internal override (string Days, string Hours, string Minutes, string Soon, string Past) Left =>
        ("days", "hours", "minutes", "in a moment", "that time has passed");

    internal override string Footer(string app, string server) =>
        $"App: {app}\nReported by: {server}\n"
        + "Several servers protect your data, and each writes to you on its own. So you may get similar mails from the others.\n"
        + "Our mails have no link, and never ask for your secret or your key. Open the app as you always do.";

    internal override string Label(long sheet) => sheet > 0 ? $"Sheet {sheet}" : "When";

    internal override string Time(DateTimeOffset time) =>
        time.UtcDateTime.ToString("d MMMM yyyy, HH:mm 'UTC'", CultureInfo.InvariantCulture);

    internal override string Repeated(long count, string? first, string last) =>
        first is null ? $"{last} ({count} times)" : $"{count} times, from {first} to {last}";

    internal override MailWording Wording(NoticeKind kind, string deadline) =>
        kind switch
        {
            NoticeKind.KeyAttempts => new(
                "Somebody is trying secrets for your key",
                "Somebody who is signed in as you has typed several wrong secrets in a row. Too many wrong ones lock your key.",
                SignOut
            )
            {
                IfYou = "Take your time, and look for your written secret. The right one brings all attempts back.",
            },
            NoticeKind.KeyLocked => new(
                "The last attempt at your secret was used",
                "Somebody who is signed in as you has used the last attempt. If that secret was wrong, your key is now locked.",
                Export,
                LockedOut
            )
            {
                IfYou =
                    "If the app opened, all is well. "
                    + "Otherwise use a passkey, or press “I can't get in”, and use a recovery sheet or your key file.",
            },
            NoticeKind.KeyReplaced => new(
                "Your secret or your key was changed",
                "Your key was stored again. That happens with a new secret, and with a new key. "
                    + "The app also does it by itself when you unlock it, for example after a custodian has left.",
                ReplaceKey,
                LockedOut
            ),
            NoticeKind.KeyDeleted => new(
                "A custodian has deleted its part of your key",
                "A custodian keeps a part of your key, so that you can get it back on a new device. This one has deleted its part.",
                Export,
                AskSupport
            )
            {
                IfYou =
                    "There is nothing to do if you have deleted your data, or have changed who keeps your key. "
                    + "The same holds if you have unlocked the app at that time, and this custodian is leaving.",
            },
            NoticeKind.KeyFreshStart => new(
                "Somebody has made a fresh start with your sign-in",
                "A fresh start was made: a key is stored under a new secret. Your former key and its secret are unchanged.",
                SignOut,
                "Keep your usual secret. Pick no fresh start that you did not make yourself."
            )
            {
                IfYou = "Keep the number of the fresh start with your new secret. You need both on a new device.",
            },
            NoticeKind.KeyRenewalDue => new(
                "Please unlock your app once, to keep your key safe",
                "A custodian that keeps a part of your key is leaving, or has left. "
                    + "If too many leave, your secret no longer brings your key back.",
                "Open the app, sign in, and type your secret. The app then stores your key with the present custodians. "
                    + "If you have done that in the last days, or no longer use this key, there is nothing to do."
            ),
            NoticeKind.SheetRenewalDue => new(
                "Please print a new recovery sheet",
                "A custodian that one of your recovery sheets relies on is leaving, or has left. "
                    + "If too many leave, the sheet stops working.",
                "Unlock the app. Under “Protection” and “Recovery sheets”, print a new sheet in place of this one.",
                "Put the new page where the old one is, or give it to the same person. Then delete the old sheet in the app."
            ),
            NoticeKind.VaultReset => new(
                "Somebody has asked to reset your vault",
                "Somebody who is signed in as you has asked for a new, empty vault. "
                    + $"Unless you cancel that, your vault closes on {deadline}.",
                "Unlock the app now, and press “Cancel the reset”. Then press “Sign out my other devices” under “Protection”."
            )
            {
                IfYou =
                    "You can begin the new vault once your present one has closed. That one is deleted a year later. "
                    + "We remind you each week until the reset.",
            },
            NoticeKind.VaultPasskeyAdded => new(
                "A passkey was added to your vault",
                "A passkey was added. Together with your sign-in, it opens your vault without your secret.",
                ReplaceKey
            ),
            NoticeKind.VaultKeysChanged => new(
                "Your vault has a new key",
                "The key that opens your vault was changed.",
                ReplaceKey,
                LockedOut
            )
            {
                IfYou = "Download a new spare key if you keep one, and add your passkeys again.",
            },
            NoticeKind.VaultDeleted => new(
                "Your vault was deleted",
                "A vault of yours was deleted, with all items in it. That happens on request, and a year after a reset.",
                AskSupport
            ),
            NoticeKind.AddressesChanged => new(
                "Your addresses for email alerts have changed",
                "An address for email alerts was added or removed. This address gets the alerts.",
                CheckAddresses
            ),
            NoticeKind.AddressesRemoved => new(
                "This address will no longer get alerts",
                "Somebody who is signed in as you has removed this address. It gets alerts for 30 more days.",
                SignOut,
                "Under “Protection” and “Email alerts”, add this address again, and remove each one that is not yours."
            ),
            NoticeKind.AddressesTested => new(
                "A test of your email alerts",
                "This is a test mail, which was requested in the app. It shows that this server can reach you.",
                CheckAddresses
            )
            {
                IfYou = "Never report our mails as spam, or our warnings may stop.",
            },
            NoticeKind.SheetMade => new(
                "You have a new recovery sheet",
                "A recovery sheet was made. Whoever has that page can get your key after a waiting time.",
                ReplaceKey
            )
            {
                IfYou = "Keep each page in a safe place. We write to you at once if somebody starts its waiting time.",
            },
            NoticeKind.SheetDeleted => new(
                "A recovery sheet was deleted",
                "This custodian has deleted its part of a recovery sheet. That also happens when you get a new key.",
                ReplaceKey
            )
            {
                IfYou = "A deleted sheet no longer works. Make a new one if you want one.",
            },
            NoticeKind.SheetClaimed => Warning("Somebody is using your recovery sheet", deadline),
            NoticeKind.SheetHalfway => Warning("Reminder: somebody is using your recovery sheet", deadline),
            NoticeKind.SheetLastWarning => Warning("Last warning: your recovery sheet opens soon", deadline),
            NoticeKind.SheetEvaluated => new(
                "Your recovery sheet was opened",
                "Somebody has used one of your recovery sheets to get your key. They can now read everything in your vault.",
                ReplaceKey
            )
            {
                IfYou = IfAsked,
            },
            NoticeKind.SheetStopped => new(
                "A recovery sheet was stopped",
                "A recovery sheet was stopped. It opens nothing until you resume it.",
                SignOut,
                "Under “Protection” and “Recovery sheets”, press “Resume”."
            )
            {
                IfYou = "If a stranger may have seen the page, delete the sheet in the app, and make a new one.",
            },
            NoticeKind.SheetResumed => new(
                "A stopped recovery sheet works again",
                "A stopped recovery sheet was resumed. Whoever has that page can start its waiting time.",
                SignOut,
                "Under “Protection” and “Recovery sheets”, delete that sheet."
            ),
            NoticeKind.VaultPassAdded => new(
                "A recovery sheet can now open your vault",
                "Your vault now accepts a recovery sheet. That happens when you make a sheet, or resume one.",
                ReplaceKey
            ),
            NoticeKind.VaultPassUsed => new(
                "Your vault was opened with a recovery sheet",
                "Somebody has opened your vault with one of your recovery sheets. They can read everything in it. "
                    + "The app shows under “Activity” what they have read.",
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
            "Somebody has the code of one of your recovery sheets, and has started its waiting time. "
                + $"Unless you stop that, they get your key and everything in your vault on {deadline}.",
            "Open the app now, sign in, and press “Stop it”. You do not need your secret for that."
        )
        {
            IfYou = "Come back with the sheet after that time. If you have asked somebody to use it for you, there is nothing to do.",
        };
}
