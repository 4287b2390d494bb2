using System.Globalization;
using Custodian.Server.Notices;

namespace Custodian.Server.Delivery;

/// <summary>The mails in English.</summary>
internal sealed class EnglishMails : MailLanguage
{
    private const string SecureLogin = "Change the password with which you sign in to the app, and sign out everywhere.";
    private const string ReplaceKey = "Unlock the app. Under “Protection”, press “My device was stolen”. That gives you a new key.";
    private const string SpareWay =
        "If your secret does not work, use a passkey. Or press “I can't get in”, and use your key file if you have one.";
    private const string AskSupport = "Tell the app's support today, and show them this mail. They may have a backup.";
    private const string CheckAddresses =
        "Unlock the app. Under “Protection” and “Email alerts”, remove addresses that are not yours, and add your own.";
    private const string KeepOpen = "If the app is still open on one of your devices, keep it open. Under “Protection”, export your items.";
    private const string StopSheet = "Open the app before that time, sign in, and press “Stop it”. You do not need your secret for that.";
    private const string DeleteSheet = "Unlock the app. Under “Protection” and “Recovery sheets”, delete this sheet, and make a new one.";
    private const string ComeBack = "Come back with the sheet after that time. Do the same if you have asked somebody to use it for you.";
    private const string EndSheets = $"{ReplaceKey} All sheets then stop working.";
    private const string MayBeMistyped =
        "If you do not use this app, somebody has mistyped an address, and you can ignore this mail. Otherwise go on.";
    private const string Nothing = "There is nothing to do.";

    internal override string IfYou => "If that was you:";

    internal override string IfNot => "If that was not you:";

    internal override string ToDo => "What to do:";

    internal override string Footer =>
        "Several servers protect your data, and each writes to you on its own. So this mail may arrive several times.\n"
        + "Our mails have no link, and never ask for your secret or your key. Open the app as you always do.";

    internal override string Details(MailFacts facts) =>
        $"App: {facts.App}\n{(facts.Sheet > 0 ? $"Recovery sheet: number {facts.Sheet}\n" : "")}Reported by: {facts.Server}\nWhen: "
        + (facts.Events > 1 ? $"{facts.Events} times, from {Time(facts.First)} to {Time(facts.Last)}" : Time(facts.Last));

    internal override MailWording Wording(NoticeKind kind, DateTimeOffset until) =>
        kind switch
        {
            NoticeKind.KeyAttempts => new(
                "Somebody is trying secrets for your key",
                "Somebody who is signed in as you has typed several wrong secrets in a row. Too many wrong ones lock your key.",
                "Take your time, and look for your written secret. The right one brings all attempts back.",
                SecureLogin,
                "Unlock the app with your secret. That brings all attempts back.",
                "Look under “Activity”. If somebody else has unlocked your key, press “My device was stolen” under “Protection”."
            ),
            NoticeKind.KeyLocked => new(
                "The last attempt at your secret was used",
                "Somebody who is signed in as you has used the last attempt. If that secret was wrong, your key is now locked.",
                $"If the app opened, all is well. {SpareWay}",
                SecureLogin,
                KeepOpen,
                SpareWay
            ),
            NoticeKind.KeyReplaced => new(
                "Your secret or your key was changed",
                "Somebody has stored your key again. That happens with a new secret, with a new key, and when the protection is renewed. "
                    + "The app can renew it by itself when you unlock it, for example after a custodian has left.",
                $"{Nothing} That also holds if you have only unlocked the app at that time.",
                SecureLogin,
                $"{ReplaceKey} {SpareWay}",
                "If you cannot get in, tell the app's support today."
            ),
            NoticeKind.KeyDeleted => new(
                "A custodian has deleted its part of your key",
                "A custodian keeps a part of your key, so that you can get it back on a new device. This one has deleted its part.",
                "If you have deleted your data, or have changed who keeps your key, there is nothing to do. "
                    + "That also holds if you have unlocked the app at that time, and this custodian is leaving.",
                KeepOpen,
                SecureLogin,
                AskSupport
            ),
            NoticeKind.KeyStartedOver => new(
                "Somebody has made a fresh start with your sign-in",
                "Somebody who is signed in as you has stored a key under a new secret. Your former key and its secret are unchanged.",
                "Keep the number of the fresh start with your new secret. You need both on a new device.",
                SecureLogin,
                "Unlock the app with your usual secret. Pick no fresh start that you did not make yourself."
            ),
            NoticeKind.KeyRenewalDue => new(
                "Please unlock your app once, to keep your key safe",
                "A custodian that keeps a part of your key is leaving, or has left. If too many leave, your secret no longer brings your key back.",
                IfYou: null,
                "Open the app, sign in, and type your secret. The app then stores your key with the present custodians.",
                "If you have done that in the last days, or no longer use this key, there is nothing to do."
            ),
            NoticeKind.SheetRenewalDue => new(
                "Please print a new recovery sheet",
                "A custodian that one of your recovery sheets relies on is leaving, or has left. If too many leave, the sheet stops working.",
                IfYou: null,
                "Unlock the app. Under “Protection” and “Recovery sheets”, print a new sheet in place of this one.",
                "Put the new page where the old one is, or give it to the same person. Then delete the old sheet in the app."
            ),
            NoticeKind.VaultReset => new(
                "Somebody has asked to reset your vault",
                $"Somebody who is signed in as you has asked for a new, empty vault. Unless you cancel that, your vault closes on {Time(until)}.",
                "You can begin the new vault once your present one has closed. That one is deleted a year later. We remind you each week until the reset.",
                $"Unlock the app before {Time(until)}, and press “Cancel the reset”.",
                SecureLogin
            ),
            NoticeKind.VaultPasskeyAdded => new(
                "A passkey was added to your vault",
                "Somebody has added a passkey. Together with your sign-in, it opens your vault without your secret.",
                Nothing,
                SecureLogin,
                $"{ReplaceKey} All passkeys then stop working."
            ),
            NoticeKind.VaultKeysChanged => new(
                "Your vault has a new key",
                "Somebody has changed the key that opens your vault.",
                "Download a new spare key if you keep one, and add your passkeys again.",
                SecureLogin,
                ReplaceKey,
                "If you cannot get in, tell the app's support today. Keep your secret and your key file."
            ),
            NoticeKind.VaultDeleted => new(
                "Your vault was deleted",
                "A vault of yours was deleted, with all items in it. That happens on request, and a year after a reset.",
                Nothing,
                $"{AskSupport} Keep your secret and your key file.",
                SecureLogin
            ),
            NoticeKind.AddressesChanged => new(
                "Your addresses for email alerts have changed",
                "Somebody has added or removed an address for email alerts. This address gets a mail when something important happens to the key or the vault.",
                "This mail shows that the address works. There is nothing to do.",
                MayBeMistyped,
                SecureLogin,
                CheckAddresses
            ),
            NoticeKind.AddressesRemoved => new(
                "This address will no longer get alerts",
                "Somebody who is signed in as you has removed this address. It gets alerts for 30 more days.",
                Nothing,
                SecureLogin,
                CheckAddresses
            ),
            NoticeKind.AddressesTested => new(
                "A test of your email alerts",
                "Somebody who is signed in as you has asked for a test mail.",
                "This server can reach you. Never report its mails as spam, or its warnings may stop.",
                MayBeMistyped,
                SecureLogin,
                CheckAddresses
            ),
            NoticeKind.SheetMade => new(
                "You have a new recovery sheet",
                "Somebody who is signed in as you has made a recovery sheet. Whoever has that page can get your key after a waiting time.",
                "Keep the page in a safe place. We write to you if somebody starts its waiting time.",
                SecureLogin,
                "Unlock the app, and look under “Protection” and “Recovery sheets”. If that sheet holds your key, press “My device was stolen”."
            ),
            NoticeKind.SheetDeleted => new(
                "A recovery sheet was deleted",
                "A custodian has deleted its part of one of your recovery sheets. That also happens when you get a new key.",
                "The page no longer works. Make a new sheet if you want one.",
                SecureLogin,
                ReplaceKey
            ),
            NoticeKind.SheetClaimed => Warning("Somebody is using your recovery sheet", until),
            NoticeKind.SheetHalfway => Warning("Reminder: somebody is using your recovery sheet", until),
            NoticeKind.SheetLastWarning => Warning("Last warning: your recovery sheet opens soon", until),
            NoticeKind.SheetEvaluated => new(
                "Your recovery sheet was opened",
                "Somebody has used one of your recovery sheets to get your key. They can now read everything in your vault.",
                Nothing,
                SecureLogin,
                EndSheets
            ),
            NoticeKind.SheetStopped => new(
                "A recovery sheet was stopped",
                "Somebody who is signed in as you has stopped one of your recovery sheets. It opens nothing until you resume it.",
                "If a stranger may have seen the page, delete the sheet in the app, and make a new one.",
                SecureLogin,
                "Unlock the app. Under “Protection” and “Recovery sheets”, press “Resume”."
            ),
            NoticeKind.SheetResumed => new(
                "A stopped recovery sheet works again",
                "Somebody who is signed in as you has resumed one of your recovery sheets. Whoever has that page can start its waiting time.",
                Nothing,
                SecureLogin,
                DeleteSheet
            ),
            NoticeKind.VaultPassAdded => new(
                "A recovery sheet can now open your vault",
                "Somebody has allowed a recovery sheet to open your vault. That happens when you make a sheet, or resume one.",
                Nothing,
                SecureLogin,
                EndSheets
            ),
            NoticeKind.VaultPassUsed => new(
                "Your vault was opened with a recovery sheet",
                "Somebody has opened your vault with one of your recovery sheets. They can read everything in it.",
                Nothing,
                SecureLogin,
                EndSheets,
                "Look under “Activity” to see what they have read."
            ),
            _ => throw new ArgumentOutOfRangeException(nameof(kind)),
        };

    private static MailWording Warning(string subject, DateTimeOffset until) =>
        new(
            subject,
            $"Somebody has the code of one of your recovery sheets, and has started its waiting time. Unless you stop that, they get your key and everything in your vault on {Time(until)}.",
            ComeBack,
            StopSheet,
            DeleteSheet
        );

    private static string Time(DateTimeOffset time) => time.UtcDateTime.ToString("d MMMM yyyy, HH:mm 'UTC'", CultureInfo.InvariantCulture);
}
