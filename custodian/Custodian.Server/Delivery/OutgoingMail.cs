using System.Globalization;
using System.Security.Cryptography;
using Custodian.Server.Notices;
using MimeKit;
using MimeKit.Text;

namespace Custodian.Server.Delivery;

/// <summary>One mail to one address (notices.md, "A mail").</summary>
/// <param name="To">An address of <see cref="AddressForm"/>.</param>
/// <param name="Thread">The id of its thread; null for a trial.</param>
internal sealed record OutgoingMail(string To, MailText Text, string? Thread)
{
    internal static OutgoingMail Of(string to, MailFacts facts) =>
        new(to, MailText.Of(facts), ThreadOf(facts.Gravest.Kind, to, facts.Gravest.First));

    /// <summary>Every server finds the same id for the same event.</summary>
    internal static string ThreadOf(NoticeKind kind, string address, DateTimeOffset first)
    {
        string day = first.UtcDateTime.ToString("yyyy-MM-dd", CultureInfo.InvariantCulture);
        byte[] hash = new LengthPrefixed("custodian/notice/1 thread").Lp(kind.TypeName).Lp(address).Lp(day).Sha256();
        return Convert.ToHexStringLower(hash, 0, 16) + "@custodian.invalid";
    }

    internal MimeMessage ToMessage(string server, string from, DateTimeOffset now)
    {
        var message = new MimeMessage
        {
            From = { new MailboxAddress(server, from) },
            To = { new MailboxAddress("", To) },
            Subject = Text.Subject,
            Date = now,

            // The library's own id would show this machine's name.
            MessageId = RandomNumberGenerator.GetHexString(32, lowercase: true) + from[from.IndexOf('@')..],
            Body = new TextPart(TextFormat.Plain) { Text = Text.Body },
        };
        if (Thread is not null)
        {
            message.InReplyTo = Thread;
            message.References.Add(Thread);
        }

        // RFC 3834: nobody answers this automatically.
        message.Headers.Add("Auto-Submitted", "auto-generated");
        message.Prepare(EncodingConstraint.SevenBit);
        return message;
    }
}
