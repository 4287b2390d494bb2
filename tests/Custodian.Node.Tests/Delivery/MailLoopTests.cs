using Custodian.Server.Delivery;
using Custodian.Server.Notices;
using Custodian.Server.Replicas;
using MimeKit;

namespace Custodian.Node.Tests.Delivery;

[Trait("Database", "Both")]
public sealed class MailLoopTests() : DeliveryTests(isMail: true)
{
    private const string Anna = "anna@example.com";
    private const string Ben = "ben@example.com";

    private long _rows;

    [Fact]
    public async Task Mail_OfAnEvent_HasTheSpecifiedHeadersAndTheOperatorsNames()
    {
        await using MailLoop loop = Loop();
        await AddAsync(Anna, language: "de");
        _folder.Tamper("UPDATE notice_mails SET first_ms = 1772407800000");

        await DrainAsync(loop);

        using MimeMessage mail = await MimeMessage.LoadAsync(new MemoryStream(Encoding.ASCII.GetBytes(Assert.Single(_peer.Taken))));
        byte[] thread = SHA256.HashData("custodian/notice/1 thread\0\0\0\fkey.attempts\0\0\0\u0010anna@example.com\0\0\0\n2026-03-01"u8);
        Assert.Equal(Convert.ToHexStringLower(thread, 0, 16) + "@custodian.invalid", mail.InReplyTo);
        Assert.Equal(mail.InReplyTo, Assert.Single(mail.References));
        Assert.Equal("auto-generated", mail.Headers["Auto-Submitted"]);
        Assert.Equal(Anna, Assert.Single(mail.To.Mailboxes).Address);
        Assert.Equal("Müller & Söhne", Assert.Single(mail.From).Name);
        Assert.Contains("Müller & Söhne", mail.TextBody, StringComparison.Ordinal);
        Assert.Contains("Safe", mail.TextBody, StringComparison.Ordinal);
        Assert.Contains(" Sie ", mail.TextBody, StringComparison.Ordinal);
    }

    [Fact]
    public async Task Mail_ToAnyAddressOfTheForm_GoesToThatAddress()
    {
        await using MailLoop loop = Loop();
        string[] odd = ["=?utf-8?q?a=0d=0ab?=@example.com", "a/b{c}|'@xn--strae-oqa.de", "a@xn--0.xn--a"];
        string[] addresses = [.. odd, .. Mutants.OfText("a.b+c#d@mail-1.example.com", 60, "recipients").Where(AddressForm.IsValid)];
        List<string> asked = [];
        _peer.Status = line =>
        {
            asked.Add(line);
            return Task.FromResult(250);
        };
        foreach (string address in addresses)
        {
            await AddAsync(address);
        }

        await DrainAsync(loop);

        Assert.Equal(addresses.Select(a => $"RCPT TO:<{a}>").Order(StringComparer.Ordinal), asked.Order(StringComparer.Ordinal));
    }

    [Fact]
    public async Task Event_DuringAMail_IsSentADayLater_AndThenTheRowGoes()
    {
        await using MailLoop loop = Loop();
        await AddAsync(Anna);
        _peer.Status = async _ =>
        {
            await WriteAsync(sql => sql.Run("UPDATE notice_mails SET events = events + 1"));
            _peer.Status = _ => Task.FromResult(250);
            return 250;
        };

        await DrainAsync(loop);
        _clock.Advance(DeliveryPace.Day - TimeSpan.FromMilliseconds(1));
        await DrainAsync(loop);
        Assert.Equal((1, 1), (_peer.Taken.Count, Events()));

        _clock.Advance(TimeSpan.FromMilliseconds(1));
        await DrainAsync(loop);
        Assert.Equal((2, 0, 1), (_peer.Taken.Count, Events(), Rows("mails")));

        _clock.Advance(DeliveryPace.Day);
        await DrainAsync(loop);
        Assert.Equal((2, 0), (_peer.Taken.Count, Rows("mails")));
    }

    [Fact]
    public async Task Writes_ThatComeTwiceOrLate_LoseNoEvent()
    {
        await AddAsync(Anna);
        DueMail read = Assert.Single(_folder.Options.Read(sql => MailQueue.Read(sql, (0, NowMs))));
        _folder.Tamper("UPDATE notice_mails SET events = 2");

        await WriteAsync(sql => MailQueue.Drop(sql, read));
        await WriteAsync(sql => MailQueue.NoteSent(sql, read, NowMs + 1));
        await WriteAsync(sql => MailQueue.NoteSent(sql, read, NowMs + 2));

        Assert.Equal(1, Events());
    }

    [Fact]
    public async Task Mails_MoreThanAPage_GoPageByPageOverOneConnection()
    {
        await using MailLoop loop = Loop();
        await AddAsync(Anna, copies: MailQueue.PageSize + 5);

        await loop.StepAsync(CancellationToken.None);
        Assert.Equal(MailQueue.PageSize, _peer.Taken.Count);
        await DrainAsync(loop);

        Assert.Equal((MailQueue.PageSize + 5, 1), (_peer.Taken.Count, _peer.Connections));
        Assert.Equal(MailQueue.PageSize + 5, await MetricAsync(loop, "sent way=mail"));
    }

    [Fact]
    public async Task MailServer_ThatIsDead_CostsNoWriteAndOneWarning_AndGetsAllLater()
    {
        await using MailLoop loop = Loop();
        await AddAsync(Anna, copies: 3);
        _peer.IsDead = true;
        List<double> pauses = [];
        for (int i = 0; i < 9; i++)
        {
            pauses.Add((await DrainAsync(loop)).TotalSeconds);
        }

        Assert.Equal([1, 2, 4, 8, 16, 32, 64, 120, 120], pauses);
        Assert.Equal(3, _folder.Number($"SELECT count(*) FROM notice_mails WHERE tries = 0 AND due_ms = {NowMs}"));
        Assert.Contains("notices:mail:port", Assert.Single(_log.TakeWarnings()), StringComparison.Ordinal);
        _clock.Advance(TimeSpan.FromMinutes(20));
        Assert.Equal(3, await MetricAsync(loop, "waiting way=mail"));
        Assert.Equal(1200, await MetricAsync(loop, "age way=mail"));
        Assert.Equal(9, await MetricAsync(loop, "failures way=mail cause=unreachable"));

        _peer.IsDead = false;
        Assert.Equal(DeliveryPace.Idle, await DrainAsync(loop));
        Assert.Equal((3, 0), (_peer.Taken.Count, await MetricAsync(loop, "waiting way=mail")));
    }

    /// <param name="status">0 ends the connection.</param>
    [Theory]
    [Trait("Effort", "All")]
    [InlineData(550)]
    [InlineData(450)]
    [InlineData(421)]
    [InlineData(0)]
    public async Task Address_ThatFails_HoldsUpNoOtherAndIsInNoLog(int status)
    {
        await using MailLoop loop = Loop();
        await AddAsync(Anna);
        await AddAsync(Ben);
        _peer.Status = line => Task.FromResult(line.Contains(Anna, StringComparison.Ordinal) ? status : 250);

        foreach (int minutes in (int[])[1, 2, 4])
        {
            await DrainAsync(loop);
            await DrainAsync(loop);
            Assert.Equal(NowMs + (minutes * 60_000), _folder.Number("SELECT due_ms FROM notice_mails WHERE events > 0"));
            _clock.Advance(TimeSpan.FromMinutes(minutes));
        }

        Assert.Contains(Ben, Assert.Single(_peer.Taken), StringComparison.Ordinal);
        Assert.DoesNotContain(_log.Lines, line => line.Contains("anna", StringComparison.Ordinal));
        Assert.Single(_log.TakeWarnings());
    }

    [Fact]
    public async Task Address_ThatHasEnded_GoesAfterItsLastMailOrRefusal()
    {
        await using MailLoop loop = Loop();
        await AddAsync(Anna, endsMs: NowMs);
        await AddAsync(Ben, endsMs: NowMs);
        await AddAsync("carl@example.com", endsMs: NowMs + 1);
        await AddAsync("dora@example.com");
        _peer.Status = line => Task.FromResult(line.Contains(Ben, StringComparison.Ordinal) ? 550 : 250);

        Assert.False(await loop.TryRemoveEndedAsync(CancellationToken.None));
        await DrainAsync(loop);
        Assert.True(await loop.TryRemoveEndedAsync(CancellationToken.None));

        Assert.Equal((3, 2, 2), (_peer.Taken.Count, Rows("addresses"), Rows("mails")));
        Assert.Equal(3, _folder.Number("SELECT min(id) FROM notice_addresses"));
        Assert.Single(_log.TakeWarnings());
    }

    [Theory]
    [InlineData("UPDATE notice_addresses SET account = x'02' WHERE id = 1")]
    [InlineData("DELETE FROM notice_addresses WHERE id = 1")]
    [InlineData("UPDATE notice_mails SET kind = 3 WHERE id = 1")]
    [InlineData("UPDATE notice_mails SET kind = 4294967297 WHERE id = 1")]
    [InlineData("UPDATE notice_mails SET events = -1 WHERE id = 1")]
    public async Task Row_ThatIsDamaged_IsDroppedAndReported(string edit)
    {
        await using MailLoop loop = Loop();
        await AddAsync(Anna);
        await AddAsync(Ben);
        _folder.Tamper(edit);

        await DrainAsync(loop);

        Assert.Contains(Ben, Assert.Single(_peer.Taken), StringComparison.Ordinal);
        Assert.Equal(1, Rows("mails"));
        Assert.Contains("row 1 of notice_mails", Assert.Single(_log.TakeWarnings()), StringComparison.Ordinal);
    }

    [Fact]
    public async Task Mail_StoredWhileTheClockWasFarAhead_IsSent()
    {
        await using MailLoop loop = Loop();
        await AddAsync(Anna);
        _folder.Tamper($"UPDATE notice_mails SET due_ms = {long.MaxValue}, last_ms = {long.MaxValue}");

        await DrainAsync(loop);

        Assert.Single(_peer.Taken);
    }

    [Fact]
    public async Task Replica_ThatDoesNotLead_SendsAndCountsNothing()
    {
        await using MailLoop loop = Loop(new Leadership());
        await AddAsync(Anna);

        await DrainAsync(loop);

        Assert.Equal((0, 0), (_peer.Connections, await MetricAsync(loop, "waiting way=mail")));
    }

    [Fact]
    [Trait("Database", "Sqlite")]
    public async Task Database_ThatTakesNoWrite_LetsNoMailGoTwice()
    {
        await using MailLoop loop = Loop();
        await AddAsync(Anna);
        _folder.Tamper("CREATE TABLE foreign_table (id INTEGER)");

        await DrainAsync(loop);
        await DrainAsync(loop);
        Assert.Equal((1, 1), (_peer.Taken.Count, Events()));

        _folder.Tamper("DROP TABLE foreign_table");
        await DrainAsync(loop);
        Assert.Equal((1, 0), (_peer.Taken.Count, Events()));
    }

    private MailLoop Loop(Leadership? leadership = null) =>
        new(
            _settings
                .Load(
                    "notices:server_name=Müller & Söhne",
                    "notices:app_name=Safe",
                    "notices:mail:host=127.0.0.1",
                    $"notices:mail:port={_peer.Port}",
                    "notices:mail:security=tls",
                    "notices:mail:from=notices@acme.example",
                    "notices:mail:ca_file=ca.pem"
                )
                .Notices,
            Context(leadership)
        );

    private long Rows(string table) => _folder.Number($"SELECT count(*) FROM notice_{table}");

    private long Events() => _folder.Number("SELECT max(events) FROM notice_mails");

    /// <summary>Adds an address with a mail that is due.</summary>
    private Task AddAsync(string address, string language = "en", long endsMs = 0, int copies = 1) =>
        WriteAsync(sql =>
        {
            byte[] account = [1];
            for (int i = 0; i < copies; i++)
            {
                object[] row = [++_rows, account, _store.SealAddress(account, address), language, endsMs];
                sql.Run("INSERT INTO notice_addresses VALUES (?1, ?2, 'acme', ?3, ?2, ?4, 0, 0, ?5)", row);
                sql.Run("INSERT INTO notice_mails VALUES (?1, ?1, 1, 0, 1, ?2, ?2, 0, ?2, 0)", _rows, NowMs);
            }
        });
}
