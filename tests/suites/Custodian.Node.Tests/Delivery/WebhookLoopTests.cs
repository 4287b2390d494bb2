using System.Globalization;
using Custodian.Server.Delivery;
using Custodian.Server.Notices;

namespace Custodian.Node.Tests.Delivery;

[Trait("Database", "Both")]
public sealed class WebhookLoopTests() : DeliveryTests(isMail: false)
{
    /// <summary>The example of Standard Webhooks.</summary>
    internal const string Secret = "whsec_MfKQ9r8GKYqrTwjUPD8ILPZIo2LaLaSw";

    private long _rows;

    private long Waiting => _folder.Number("SELECT count(*) FROM notice_webhooks");

    [Fact]
    public void Signature_OfTheStandardsExample_IsTheStandards() =>
        Assert.Equal(
            "v1,g0hM9SsE+OTPJTGt/tmIKtSyZlE3uFJELVlNIOLJ1OE=",
            WebhookSignature.Of(
                [WebhookSignature.KeyOf(Secret)!],
                "msg_p5jXN8AQM9LWM0D4loKWxJek",
                "1614265330",
                """{"test": 2432232314}"""u8.ToArray()
            )
        );

    [Theory]
    [InlineData(307, "notices:sets:0:webhook:url")]
    [InlineData(401, "notices:sets:0:webhook:secrets_file")]
    [InlineData(503, "notices:sets:0:webhook:url")]
    public async Task Webhook_NotTaken_IsSentAgainUnderItsIdAndNeverElsewhere(int status, string setting)
    {
        await using WebhookLoop loop = Loop();
        await AddAsync("acme");
        int requests = 0;
        _peer.Status = _ => Task.FromResult(++requests <= 2 ? status : 204);

        foreach (int seconds in (int[])[5, 10])
        {
            await DrainAsync(loop);
            Assert.Equal(NowMs + (1000 * seconds), _folder.Number("SELECT due_ms FROM notice_webhooks"));
            _clock.Advance(TimeSpan.FromSeconds(seconds));
        }

        Assert.Equal(15, await MetricAsync(loop, "age way=webhook of=acme"));
        await DrainAsync(loop);

        Assert.Equal((3, 0), (requests, Waiting));
        Assert.Matches("(?s)^POST /hook.token=abc .*webhook-id: msg_1\n.*\n\n{}$", Assert.Single(_peer.Taken));
        string warning = Assert.Single(_log.TakeWarnings());
        Assert.Contains(setting, warning, StringComparison.Ordinal);
        Assert.DoesNotContain("token", warning, StringComparison.Ordinal);
    }

    /// <param name="retryAfter">Seconds, or a date that is this many seconds ahead.</param>
    [Theory]
    [InlineData(503, "120", 120, 120)]
    [InlineData(429, "date 300", 300, 300)]
    [InlineData(429, "999999999", 3600, 3600)]
    [InlineData(429, "date -300", 10, 10)]
    [InlineData(429, "soon", 10, 10)]
    [InlineData(502, null, 10, 10)]
    [InlineData(504, null, 10, 10)]
    [InlineData(410, null, 1, 3600)]
    public async Task Receiver_ThatAsksForAPause_GetsIt_AndTheNoticeLater(int status, string? retryAfter, int ofLoop, int ofNotice)
    {
        await using WebhookLoop loop = Loop();
        _clock.Advance(TimeSpan.FromTicks(TimeSpan.TicksPerSecond - (_clock.GetUtcNow().Ticks % TimeSpan.TicksPerSecond)));
        await AddAsync("acme", copies: 2);
        _peer.Status = request => Task.FromResult(request.Contains("msg_1", StringComparison.Ordinal) ? status : 204);
        _peer.Header = retryAfter?.Split(' ') switch
        {
            ["date", var ahead] => $"Retry-After: {_clock.GetUtcNow().AddSeconds(int.Parse(ahead, CultureInfo.InvariantCulture)):R}",
            [var text] => $"Retry-After: {text}",
            _ => _peer.Header,
        };

        Assert.Equal(ofLoop, (await DrainAsync(loop)).TotalSeconds);
        Assert.Equal(NowMs + (1000 * ofNotice), _folder.Number("SELECT due_ms FROM notice_webhooks"));

        _peer.Status = _ => Task.FromResult(204);
        _clock.Advance(TimeSpan.FromSeconds(ofNotice));
        Assert.Equal((DeliveryPace.Idle, 2), (await DrainAsync(loop), _peer.Taken.Count));
        Assert.Single(_log.TakeWarnings());
    }

    [Fact]
    public async Task Receiver_ThatIsDead_CostsNoWrite_AndGetsAllLater()
    {
        await using WebhookLoop loop = Loop();
        await AddAsync("acme", copies: 40);
        _peer.IsDead = true;

        Assert.Equal((1, 2), ((await DrainAsync(loop)).TotalSeconds, (await DrainAsync(loop)).TotalSeconds));
        Assert.Equal(0, _folder.Number("SELECT max(tries) FROM notice_webhooks"));
        Assert.Equal(40, await MetricAsync(loop, "waiting way=webhook of=acme"));
        Assert.Single(_log.TakeWarnings());

        _peer.IsDead = false;
        await DrainAsync(loop);
        Assert.Equal((40, 0), (_peer.Taken.Count, Waiting));
    }

    [Fact]
    public async Task Receiver_ThatHangs_HoldsUpNoOtherSet()
    {
        await using WebhookLoop hanging = Loop(0);
        await using WebhookLoop other = Loop(1);
        await AddAsync("acme");
        await AddAsync("beta");
        TaskCompletionSource<int> reached = new(),
            answer = new();
        _peer.Status = request =>
            request.Contains("msg_1", StringComparison.Ordinal) && reached.TrySetResult(0) ? answer.Task : Task.FromResult(200);

        Task<TimeSpan> stuck = DrainAsync(hanging);
        await reached.Task.WaitAsync(Patience.Limit, TimeProvider.System);
        await DrainAsync(other);

        Assert.Contains("msg_2", Assert.Single(_peer.Taken), StringComparison.Ordinal);
        answer.SetResult(200);
        await stuck;
        Assert.Equal(0, Waiting);
    }

    [Fact]
    public async Task Secrets_ChangedWhileItRuns_CountFromTheNextPageOn()
    {
        await using WebhookLoop loop = Loop();
        await AddAsync("acme");
        _settings.WriteSecret("secrets", "whsec_");
        await DrainAsync(loop);
        Assert.Contains("has no secret in line 1", Assert.Single(_log.TakeWarnings()), StringComparison.Ordinal);

        _settings.WriteSecret("secrets", $"{Secret}\nwhsec_{Convert.ToBase64String(new byte[32])}\n");
        await DrainAsync(loop);

        Assert.Matches(@"webhook-signature: v1,\S{44} v1,\S{44}\n", Assert.Single(_peer.Taken));
    }

    [Fact]
    public async Task Row_MovedFromAnotherSet_IsDroppedAndReported()
    {
        await using WebhookLoop loop = Loop();
        await AddAsync("beta");
        _folder.Tamper("UPDATE notice_webhooks SET place = 'acme'");

        await DrainAsync(loop);

        Assert.Equal((0, 0), (_peer.Connections, Waiting));
        Assert.Contains("row 1 of notice_webhooks", Assert.Single(_log.TakeWarnings()), StringComparison.Ordinal);
    }

    private WebhookLoop Loop(int set = 0)
    {
        _settings.WriteSecret("secrets", Secret);
        string[] webhook = [$"url=https://127.0.0.1:{_peer.Port}/hook?token=abc", "secrets_file=secrets", "ca_file=ca.pem", "wait_s=180"];
        string[] settings =
        [
            "sets:1=beta",
            "notices:sets:0:set=acme",
            "notices:sets:1:set=beta",
            .. webhook.SelectMany(entry => new[] { $"notices:sets:0:webhook:{entry}", $"notices:sets:1:webhook:{entry}" }),
        ];
        return new WebhookLoop(_settings.Load(settings).Notices.Webhooks[set], Context());
    }

    private Task AddAsync(string set, int copies = 1) =>
        WriteAsync(sql =>
        {
            for (int i = 0; i < copies; i++)
            {
                string name = $"msg_{++_rows}";
                byte[] body = _store.SealWebhook(set, name, "{}"u8.ToArray());
                sql.Run("INSERT INTO notice_webhooks VALUES (?1, ?2, ?3, ?4, ?5, ?5, 0)", _rows, set, name, body, NowMs);
            }
        });
}
