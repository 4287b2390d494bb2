using Custodian.Server.Delivery;
using Custodian.Server.Notices;
using MimeKit;

namespace Custodian.Node.Tests.Delivery;

/// <summary>Tests from the event to the mail. Account 1 has Anna's address.</summary>
public abstract class MailTests() : DeliveryTests(isMail: true)
{
    private protected const string Anna = "anna@example.com";

    private protected static readonly TimeSpan Merge = TimeSpan.FromMinutes(15);
    private protected static readonly TimeSpan Moment = TimeSpan.FromMilliseconds(1);

    private static NoticeAccount AccountOf(byte account, int sheet = 0) => new([account], "acme", Names: null, sheet);

    private protected async Task<MailLoop> BeginAsync(params string[] more)
    {
        NoticeSettings settings = _settings
            .Load([
                "notices:mail:host=127.0.0.1",
                $"notices:mail:port={_peer.Port}",
                "notices:mail:security=tls",
                "notices:mail:from=notices@acme.example",
                "notices:mail:ca_file=ca.pem",
                .. more,
            ])
            .Notices;
        _store.NoticeWays = settings.Ways;
        await AddAddressAsync(account: 1);
        return new MailLoop(settings, Context());
    }

    private protected Task AddAddressAsync(byte account, string address = Anna) =>
        WriteAsync(sql => AddressTable.Add(sql, _store, AccountOf(account), new(Id: 0, address, "en", IsRemoved: false, EndsMs: 0), NowMs));

    private protected Task TellAsync(NoticeKind kind, int sheet = 0, byte account = 1) =>
        WriteAsync(sql => NoticeWriter.For(sql, _store, () => AccountOf(account, sheet), NowMs)!.Tell(kind));

    private protected async Task<(double Waiting, double Age)> BacklogAsync(MailLoop loop) =>
        (await MetricAsync(loop, "waiting way=mail"), await MetricAsync(loop, "age way=mail"));

    /// <summary>Lets time pass, and takes the mails that go then.</summary>
    private protected async Task<List<Sent>> MailsAfterAsync(MailLoop loop, TimeSpan time)
    {
        _clock.Advance(time);
        await DrainAsync(loop);
        List<Sent> mails = [];
        while (_peer.Taken.TryDequeue(out string? text))
        {
            using var bytes = new MemoryStream(Encoding.ASCII.GetBytes(text));
            using MimeMessage mail = await MimeMessage.LoadAsync(bytes);
            mails.Add(new(mail.To.Mailboxes.Single().Address, mail.Subject!, mail.InReplyTo!, mail.TextBody!));
        }

        return mails;
    }

    private protected sealed record Sent(string To, string Subject, string Thread, string Body);
}
