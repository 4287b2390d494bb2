using System.Globalization;
using Custodian.Client.Operations;

namespace Custodian.Client.Tests;

/// <summary>Tests secrets from files that begin with a text editor's byte-order mark.</summary>
[Trait("Stage", "client")]
public sealed class SecretWithByteOrderMarkTests : IAsyncLifetime
{
    private const string Typed = "four words make sense";
    private const string Mark = "\uFEFF";
    private const string Marked = Mark + Typed;

    private ScriptedSet _set = null!;

    public async ValueTask InitializeAsync() => _set = await ScriptedSet.StartAsync(nodes: 3, threshold: 2);

    public async ValueTask DisposeAsync() => await _set.DisposeAsync();

    [Fact]
    public async Task Enroll_MarkedSecret_IsTheTypedOne()
    {
        await _set.EnrolAsync(ScriptedSet.Key, Marked);

        await _set.NewClient().CheckAsync(Typed);
        await _set.NewClient().CheckAsync(Marked);

        Assert.All(_set.Nodes, node => Assert.Equal(2, node.Script.Count("Evaluate")));
    }

    [Fact]
    public async Task ChangeSecret_MarkedNewSecret_IsTheTypedOne()
    {
        await _set.EnrolAsync(ScriptedSet.Key, "another one");

        (await _set.NewClient().ChangeSecretAsync("another one", Marked)).Dispose();

        await _set.NewClient().CheckAsync(Typed);
    }

    [Fact]
    public async Task Recover_EnrolledWithTheMark_IsTriedWithoutAndThenWithIt()
    {
        await EnrolAsBeforeAsync(Marked, maxAttempts: 10);

        await _set.AssertRecoversAsync(Marked);

        Assert.Equal(10, (await _set.NewClient().DescribeAsync()).AttemptsLeft);
    }

    /// <summary>Of 3 attempts, 1 would be left after two tries. That is less than half.</summary>
    [Fact]
    public async Task Recover_LessThanHalfOfTheAttemptsAreLeft_IsTriedOnce()
    {
        await EnrolAsBeforeAsync(Marked, maxAttempts: 3, created: "2026-12-19");
        await Assert.ThrowsAsync<WrongSecretException>(() => _set.NewClient().CheckAsync("a guess"));

        var wrong = await Assert.ThrowsAsync<WrongSecretException>(() => _set.NewClient().CheckAsync(Marked));

        Assert.Equal((1, false), (wrong.AttemptsLeft, wrong.AllowsSecondReading));
    }

    /// <summary>Versions before 2026-12-19 enrolled such a secret together with the mark.</summary>
    [Theory]
    [InlineData("2026-12-18", Marked)]
    [InlineData("2026-12-19", Typed)]
    public async Task Recover_OneAttemptIsLeft_FileOpensTheRecordOfItsTime(string created, string enrolled)
    {
        await EnrolAsBeforeAsync(enrolled, maxAttempts: 10, created);
        LeaveAttempts(1);

        using RecoverResult recovered = await _set.NewClient().RecoverAsync(Marked);

        Assert.True(recovered.PrivateKey.FixedTimeEquals(ScriptedSet.Key));
    }

    [Theory]
    [InlineData("2026-12-18", Typed)]
    [InlineData("2026-12-19", Marked)]
    public async Task Recover_AttemptsSufficeForOneReading_NeverTriesTheOther(string created, string enrolled)
    {
        await EnrolAsBeforeAsync(enrolled, maxAttempts: 10, created);
        LeaveAttempts(5);
        CustodianClient client = _set.NewClient(o => o.TryByteOrderMark = (_, _) => ValueTask.FromResult(true));

        var wrong = await Assert.ThrowsAsync<WrongSecretException>(() => client.CheckAsync(Marked));

        Assert.Equal(4, wrong.AttemptsLeft);
    }

    [Theory]
    [InlineData(true)]
    [InlineData(false)]
    public async Task Recover_AppDecides_IsTriedAsItSays(bool again)
    {
        await EnrolAsBeforeAsync(Marked, maxAttempts: 10);
        List<int> asked = [];
        CustodianClient client = _set.NewClient(o =>
            o.TryByteOrderMark = (wrong, _) =>
            {
                asked.Add(wrong.AttemptsLeft);
                return ValueTask.FromResult(again);
            }
        );

        Exception? failure = await Record.ExceptionAsync(() => client.CheckAsync(Marked));

        Assert.Equal([9], asked);
        Assert.Equal(again, failure is null);
    }

    [Fact]
    public async Task Recover_SecretWithoutMark_IsTriedOnce()
    {
        await EnrolAsBeforeAsync(Marked, maxAttempts: 10);

        var wrong = await Assert.ThrowsAsync<WrongSecretException>(() => _set.NewClient().CheckAsync(Typed));

        Assert.Equal(9, wrong.AttemptsLeft);
    }

    /// <summary>
    /// In earlier versions, an empty file with a mark was a valid secret. It must still recover old records, but it is refused for new
    /// ones.
    /// </summary>
    [Fact]
    public async Task Secret_NothingButAMark_IsForRecordsThatHaveItAlone()
    {
        await EnrolAsBeforeAsync(Mark, maxAttempts: 10);

        CheckResult check = await _set.NewClient().CheckAsync(Mark);
        var refused = await Assert.ThrowsAsync<UnsupportedSecretException>(() => _set.NewClient().ChangeSecretAsync(Mark, Mark));

        Assert.Equal((10, SecretProblem.Empty), (check.Record.MaxAttempts, refused.Problem));
    }

    private void LeaveAttempts(int left)
    {
        _set.ExpectedWarnings.Add("Attempts at record");
        for (int i = 0; i < _set.Nodes.Count; i++)
        {
            StoredRecord record = Assert.Single(_set.At(i).Records);
            _set.UseAttempts(i, record, record.Header.MaxAttempts - left);
        }
    }

    /// <summary>Enrols as earlier versions did, with the mark as part of the secret.</summary>
    private async Task EnrolAsBeforeAsync(string secret, int maxAttempts, string created = "2026-12-18")
    {
        CustodianClientOptions options = new()
        {
            Token = (node, _) => ValueTask.FromResult(TestTokens.For(node.Value, _set.Subject)),
            Stretching = new StretchingCost(19456, 1, 1),
            MaxAttempts = maxAttempts,
        };
        await using ClientCore core = new(_set.Custodians(), options.BePatient());

        // The connections already use the real time, because the nodes' certificates are valid today.
        core.Options.TimeProvider = new TestClock(DateTimeOffset.Parse(created + "Z", CultureInfo.InvariantCulture));
        await UncheckedEnrolment.RunAsync(core, ScriptedSet.Key, secret);
    }
}
