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
        MailRow read = Assert.Single(_folder.Options.Read(sql => MailQueue.Read(sql, (0, NowMs))));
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
    [Trait("Stage", "node")]
    [InlineData(550, 30)]
    [InlineData(450, 1)]
    [InlineData(454, 1)]
    [InlineData(421, 1)]
    [InlineData(0, 1)]
    public async Task Address_ThatFails_HoldsUpNoOtherAndIsInNoLog(int status, int firstPause)
    {
        await using MailLoop loop = Loop();
        await AddAsync(Anna);
        await AddAsync(Ben);
        _peer.Status = line => Task.FromResult(line.Contains(Anna, StringComparison.Ordinal) ? status : 250);

        foreach (int minutes in (int[])[firstPause, 2 * firstPause, 4 * firstPause])
        {
            await DrainAsync(loop);
            await DrainAsync(loop);
            Assert.Equal(NowMs + (minutes * 60_000), _folder.Number("SELECT due_ms FROM notice_mails WHERE events > 0"));
            _clock.Advance(TimeSpan.FromMinutes(minutes));
        }

        Assert.Contains(Ben, Assert.Single(_peer.Taken), StringComparison.Ordinal);
        Assert.DoesNotContain(_log.Lines, line => line.Contains("anna", StringComparison.Ordinal));

        // The log has a failure once in ten minutes.
        Assert.Equal(firstPause < 10 ? 1 : 3, _log.TakeWarnings().Count);
    }

    /// <summary>Postfix with <c>reject_non_fqdn_helo_hostname</c> refuses the recipient, and not the greeting itself.</summary>
    [Fact]
    public async Task Relay_ThatWantsAFullNameInTheGreeting_GetsTheMail()
    {
        await using MailLoop loop = Loop();
        await AddAsync(Anna);
        string greeting = "";
        _peer.Answer = line =>
        {
            greeting = Is("EHLO", line) ? line : greeting;
            return Is("RCPT", line) && !greeting.Contains('.', StringComparison.Ordinal) ? "504 5.5.2 Helo command rejected" : null;
        };

        await DrainAsync(loop);

        Assert.Single(_peer.Taken);
    }

    [Theory]
    [InlineData("AUTH", "550 5.7.30 Basic authentication is not supported", "550 5.7.30; it takes no passwords, so name a relay")]
    [InlineData("AUTH", "535 5.7.8 wrong", "535 5.7.8; check notices:mail:user and notices:mail:password_file")]
    [InlineData("AUTH", "454 4.7.0 later", "454 4.7.0; it is busy")]
    [InlineData("MAIL", "550 5.7.30 no passwords", "550 5.7.30; it takes no passwords")]
    [InlineData("MAIL", "530 5.7.57 who are you", "530 5.7.57; set notices:mail:user")]
    [InlineData("RCPT", "504 5.5.2 <vm>: need a full name", "504 5.5.2; check notices:mail:greeting_name")]
    [InlineData("RCPT", "450 4.7.1 <a.b>: Helo command rejected: Host not found", "450 4.7.1; check notices:mail:greeting_name")]
    [InlineData("RCPT", "550-5.1.1 anna@example.com\r\n550 5.1.1 is unknown", "550 5.1.1; it says that the address does not exist")]
    [InlineData("RCPT", "550 5.1.1.anna@example.com", "550; its own log")]
    [InlineData(".", "554 Message rejected: anna@example.com is not verified", "554; its own log")]
    public async Task Refusal_OfAnyStep_IsLoggedWithItsStatusAndItsCause(string command, string answer, string says)
    {
        _settings.WriteSecret("password", "a password");
        await using MailLoop loop = Loop(leadership: null, "notices:mail:user=acme", "notices:mail:password_file=password");
        await AddAsync(Anna);
        _peer.Answer = line =>
            Is(command, line) ? answer
            : Is("EHLO", line) ? "250-ready\r\n250 AUTH PLAIN"
            : Is("AUTH", line) ? "235 welcome"
            : null;

        await DrainAsync(loop);

        string warning = Assert.Single(_log.TakeWarnings());
        Assert.Contains($"with status {says}", warning, StringComparison.Ordinal);
        Assert.DoesNotContain("anna", warning, StringComparison.Ordinal);
    }

    /// <summary>The first two answers are those of Amazon SES for its sandbox and for a used-up quota.</summary>
    [Theory]
    [InlineData(".", "554 Message rejected: Email address is not verified.", true)]
    [InlineData(".", "454 Throttling failure: Daily message quota exceeded", true)]
    [InlineData(".", "421 closing", true)]
    [InlineData("RCPT", "554 5.7.1 Relay access denied", true)]
    [InlineData("RCPT", "450 4.1.2 Domain not found", true)]
    [InlineData("RCPT", "550 5.1.1 no such user", false)]
    public async Task Mail_ThatIsRefusedAgainAndAgain_AgesUnlessItsAddressDoesNotExist_AndIsKept(string command, string answer, bool ages)
    {
        await using MailLoop loop = Loop();
        await AddAsync(Anna);
        _peer.Answer = line => Is(command, line) ? answer : null;

        await DrainAsync(loop);
        _clock.Advance(TimeSpan.FromMinutes(31));
        await DrainAsync(loop);

        Assert.Equal(ages ? (1, 31 * 60) : (0, 0), (await MetricAsync(loop, "waiting way=mail"), await MetricAsync(loop, "age way=mail")));
        Assert.NotEmpty(_log.TakeWarnings());
        _peer.Answer = _ => null;
        _clock.Advance(TimeSpan.FromHours(4));
        await DrainAsync(loop);
        Assert.Equal((1, 0), (_peer.Taken.Count, await MetricAsync(loop, "age way=mail")));
    }

    [Fact]
    public async Task Relay_ThatThrottles_GetsNoFurtherMailBeforeAPause_AndAllLater()
    {
        await using MailLoop loop = Loop();
        await AddAsync(Anna, copies: 5);
        int offered = 0;
        _peer.Answer = line => line == "." && ++offered == 2 ? "454 Throttling failure: Maximum sending rate exceeded" : null;

        Assert.Equal((10, 2), ((await DrainAsync(loop)).TotalSeconds, offered));

        _clock.Advance(TimeSpan.FromMinutes(1));
        Assert.Equal((DeliveryPace.Idle, 5), (await DrainAsync(loop), _peer.Taken.Count));
        Assert.Single(_log.TakeWarnings());
    }

    [Fact]
    public async Task Address_ThatHasEnded_KeepsAMailThatIsRefusedForNow_ForFiveDays()
    {
        await using MailLoop loop = Loop();
        await AddAsync(Anna, endsMs: NowMs);
        _peer.Status = _ => Task.FromResult(450);

        await DrainAsync(loop);
        Assert.Equal(1, Rows("mails"));

        _clock.Advance(TimeSpan.FromDays(5));
        await DrainAsync(loop);
        Assert.Equal(0, Rows("mails"));
        Assert.NotEmpty(_log.TakeWarnings());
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
    [InlineData("UPDATE notice_mails SET kind = 3 WHERE address = 1")]
    [InlineData("UPDATE notice_mails SET kind = 4294967297 WHERE address = 1")]
    [InlineData("UPDATE notice_mails SET events = -1 WHERE address = 1")]
    public async Task Row_ThatIsDamaged_IsDroppedAndReported(string edit)
    {
        await using MailLoop loop = Loop();
        await AddAsync(Anna);
        await AddAsync(Ben);
        long damaged = _folder.Number("SELECT id FROM notice_mails WHERE address = 1");
        _folder.Tamper(edit);

        await DrainAsync(loop);

        Assert.Contains(Ben, Assert.Single(_peer.Taken), StringComparison.Ordinal);
        Assert.Equal(1, Rows("mails"));
        Assert.Contains($"row {damaged} of notice_mails", Assert.Single(_log.TakeWarnings()), StringComparison.Ordinal);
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

    [Fact]
    public async Task Mail_OfAClaimBehindPagesOfReminders_GoesFirst()
    {
        await using MailLoop loop = Loop();
        await AddAsync(Ben, copies: 2 * MailQueue.PageSize);
        _folder.Tamper($"UPDATE notice_mails SET kind = {(int)NoticeKind.KeyRenewalDue}, due_ms = due_ms - 1000");
        await AddAsync(Anna);
        _folder.Tamper($"UPDATE notice_mails SET kind = {(int)NoticeKind.SheetClaimed}, topic = 1 WHERE id = {_rows}");

        await DrainAsync(loop);

        Assert.Contains(Anna, _peer.Taken.First(), StringComparison.Ordinal);
        Assert.Equal(_rows, _peer.Taken.Count);
    }

    private static bool Is(string command, string line) => line.StartsWith(command, StringComparison.Ordinal);

    private MailLoop Loop(Leadership? leadership = null, params string[] more) =>
        new(
            _settings
                .Load([
                    "notices:server_name=Müller & Söhne",
                    "notices:app_name=Safe",
                    "notices:mail:host=127.0.0.1",
                    $"notices:mail:port={_peer.Port}",
                    "notices:mail:security=tls",
                    "notices:mail:from=notices@acme.example",
                    "notices:mail:ca_file=ca.pem",
                    .. more,
                ])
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
