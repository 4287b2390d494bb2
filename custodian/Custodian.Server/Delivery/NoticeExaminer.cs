using System.Security.Cryptography;
using Custodian.Server.Notices;

namespace Custodian.Server.Delivery;

/// <summary>One way of sending notices, and what <c>doctor</c> found.</summary>
/// <param name="IsSure">False if only a trial shows whether it works.</param>
internal sealed record NoticeFinding(string Needed, bool IsGood, string Found, bool IsSure = true)
{
    /// <summary>The fitness as <c>doctor</c> prints it.</summary>
    internal string Word =>
        !IsGood ? "UNFIT"
        : IsSure ? "ok"
        : "unsure";
}

/// <summary>The trial notices that the operator asks for.</summary>
/// <param name="MailTo">An address of <see cref="AddressForm"/>; null for no mail.</param>
internal sealed record NoticeTrial(string? MailTo, bool Webhooks)
{
    internal bool IsWanted => MailTo is not null || Webhooks;
}

/// <summary>Checks the settings of notices for <c>doctor</c>, with the server's own senders. It needs no database.</summary>
internal static class NoticeExaminer
{
    /// <returns>One finding for each way that is on.</returns>
    internal static Task<NoticeFinding[]> ExamineAsync(NoticeSettings settings, NoticeTrial trial, CancellationToken cancellation)
    {
        IEnumerable<Task<NoticeFinding>> webhooks = settings.Webhooks.Select(hook => ExamineAsync(hook, trial.Webhooks, cancellation));
        return Task.WhenAll(
            settings.Mail is { } mail ? webhooks.Prepend(ExamineAsync(mail, settings.ServerName, trial.MailTo, cancellation)) : webhooks
        );
    }

    private static async Task<NoticeFinding> ExamineAsync(MailSettings mail, string server, string? to, CancellationToken cancellation)
    {
        using var sender = new MailSender(mail, server, TimeProvider.System);
        DeliveryFailure? failure = to is null
            ? await sender.ConnectAsync(cancellation)
            : await sender.SendAsync(new OutgoingMail(to, MailText.Trial(server), Thread: null), cancellation);
        await sender.CloseAsync();
        string found = to is null
            ? $"{mail.Name} has a good certificate{(mail.User is null ? "" : " and takes the login")}; --trial-mail ADDRESS sends a mail"
            : $"{mail.Name} has taken the trial mail; look for it in the inbox, and among the spam. It can still drop or refuse "
                + "other mails, so also try an address outside your domain, and check SPF, DKIM and reverse DNS";
        return new NoticeFinding("a mail server", failure is null, failure?.Why ?? found);
    }

    private static async Task<NoticeFinding> ExamineAsync(WebhookSettings webhook, bool sends, CancellationToken cancellation)
    {
        string needed = $"a webhook for {webhook.Place}";
        try
        {
            List<byte[]> keys = webhook.ReadKeys();
            using var sender = new WebhookSender(webhook, TimeProvider.System);
            if (!sends)
            {
                return new NoticeFinding(needed, IsGood: true, "its files can be used; --trial-webhook tries the receiver", IsSure: false);
            }

            string id = "msg_" + RandomNumberGenerator.GetHexString(32, lowercase: true);
            DeliveryFailure? failure = await sender.SendAsync(keys, id, TrialOf(webhook), cancellation);
            return new NoticeFinding(needed, failure is null, failure?.Why ?? "the receiver has taken the trial notice");
        }
        catch (OperatorException unusable)
        {
            return new NoticeFinding(needed, IsGood: false, unusable.Message);
        }
    }

    private static byte[] TrialOf(WebhookSettings webhook) =>
        WebhookBody.Of(
            "trial",
            TimeProvider.System.GetUtcNow().ToUnixTimeMilliseconds(),
            webhook.Node is { } node ? new() { ["node"] = node, ["set"] = webhook.Place } : new() { ["vault"] = webhook.Place }
        );
}
