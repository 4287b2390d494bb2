using System.Text.RegularExpressions;
using Custodian.Client.Tests.Readme;

namespace Custodian.Client.Tests.Testing;

/// <summary>
/// Tests the package Custodian.Client.Testing as an app's developer uses it, with public members only. The page
/// docs/apps/testing.md shows the code that runs here. A comment names the row of its table.
/// </summary>
public sealed partial class TestCustodiansTests
{
    private const string Secret = "four words make sense";
    private const string ThisFile = "tests/suites/Custodian.Client.Tests/Testing/TestCustodiansTests.cs";
    private static readonly byte[] s_key = Draws.Bytes("private key", 64);

    [Fact]
    public async Task Sample_OfThePage_GivesTheKey()
    {
        byte[] key = s_key;

        // page: begin
        await using TestCustodians custodians = await TestCustodians.StartAsync(nodes: 5, threshold: 3);
        await using CustodianClient client = custodians.NewClient("user-1");

        using EnrollResult enrolled = await client.EnrollAsync(key, "four words make sense");
        await custodians.Nodes[0].StopAsync();
        using RecoverResult recovered = await client.RecoverAsync("four words make sense");

        // page: end
        Assert.True(recovered.PrivateKey.FixedTimeEquals(key));
    }

    [Fact]
    public void TestYourApp_OnThePage_ShowsWhatRunsHere()
    {
        string section = Repository.Read("docs/apps/testing.md").Split("\n## Nodes\n")[1].Split("\n## ")[0];
        string source = Repository.Read(ThisFile);
        string[][] rows =
        [
            .. section.Split('\n').Where(l => l.StartsWith("| ", StringComparison.Ordinal)).Skip(1).Select(l => l.Split(" | ")),
        ];

        Assert.Contains($"```csharp\n{Excerpt.Of(ThisFile, "page")}\n```", section, StringComparison.Ordinal);
        Assert.True(rows.Length >= 7, $"only {rows.Length} rows");
        Assert.All(rows, row =>
        {
            string test = source.Split($"// {row[0].TrimStart('|', ' ')}\n")[1].Split("\n    }\n")[0];
            Assert.All(Code().Matches(row[1]), code => Assert.Contains(code.Groups[1].Value, test, StringComparison.Ordinal));
        });
    }

    [Fact]
    public async Task Recover_OnANewDevice_GivesTheKey()
    {
        await using TestCustodians custodians = await EnrolledAsync();

        // a new device
        await using CustodianClient device = custodians.NewClient("user-1");

        using RecoverResult recovered = await device.RecoverAsync(Secret);
        Assert.True(recovered.PrivateKey.FixedTimeEquals(s_key));
    }

    [Fact]
    public async Task Recover_AnotherUser_HasNoKey()
    {
        await using TestCustodians custodians = await EnrolledAsync();

        // another user
        await using CustodianClient other = custodians.NewClient("user-2");

        await Assert.ThrowsAsync<RecordNotFoundException>(() => other.RecoverAsync(Secret));
    }

    [Fact]
    public async Task Recover_TooManyNodesAreLostAndOneComesBack_FailsAndThenGivesTheKey()
    {
        await using TestCustodians custodians = await EnrolledAsync();
        await Task.WhenAll(custodians.Nodes.Skip(3).Select(node => node.StopAsync()));
        await using CustodianClient early = custodians.NewClient();
        await using CustodianClient later = custodians.NewClient();

        // a lost node, and its return
        await custodians.Nodes[0].StopAsync();
        await Assert.ThrowsAsync<TooFewNodesException>(() => early.RecoverAsync(Secret));
        await custodians.Nodes[0].StartAsync();

        using RecoverResult recovered = await later.RecoverAsync(Secret);
        Assert.True(recovered.PrivateKey.FixedTimeEquals(s_key));
    }

    [Fact]
    public async Task Recover_OneNodeLies_GivesTheKeyAndNamesTheNode()
    {
        await using TestCustodians custodians = await EnrolledAsync();
        await using CustodianClient device = custodians.NewClient();

        // a node that lies
        custodians.Nodes[0].Lies = true;

        using RecoverResult recovered = await device.RecoverAsync(Secret);
        Assert.True(recovered.PrivateKey.FixedTimeEquals(s_key));
        Assert.Equal(custodians.Nodes[0].Id, Assert.Single((await recovered.Settlement).Faulty));
    }

    [Fact]
    public async Task Recover_SoonAfterAWrongSecret_SaysHowLongToWait()
    {
        await using TestCustodians custodians = await EnrolledAsync();
        await using CustodianClient device = custodians.NewClient();

        // a wait after a wrong secret
        custodians.DelayAfterWrongSecret(TimeSpan.FromMinutes(1));
        await Assert.ThrowsAsync<WrongSecretException>(() => device.RecoverAsync("wrong"));
        custodians.LetTimePass(TimeSpan.FromDays(1));
        LockedException locked = await Assert.ThrowsAsync<LockedException>(() => device.RecoverAsync(Secret));
        custodians.DelayAfterWrongSecret(TimeSpan.Zero);

        Assert.Equal(TimeSpan.FromMinutes(1), locked.Delay);
        using RecoverResult recovered = await device.RecoverAsync(Secret);
        Assert.True(recovered.PrivateKey.FixedTimeEquals(s_key));
    }

    [Fact]
    public async Task Enrol_AfterAnInterruptedOne_ReplacesItWithoutAWait()
    {
        await using TestCustodians custodians = await TestCustodians.StartAsync(3, 2);
        CustodianClientOptions options = TestCustodians.OptionsFor("user-1");
        options.KeepOwnerKey = async _ => await Task.WhenAll(custodians.Nodes.Select(node => node.StopAsync()));
        await using CustodianClient interrupted = new(custodians.Set, options);
        (await interrupted.EnrollAsync(s_key, Secret)).Dispose();
        await Task.WhenAll(custodians.Nodes.Select(node => node.StartAsync()));
        await using CustodianClient device = custodians.NewClient();
        await Assert.ThrowsAsync<AlreadyEnrolledException>(() => device.EnrollAsync(s_key, Secret));

        using EnrollResult enrolled = await device.EnrollAsync(s_key, Secret, new EnrollOptions { ReplacePending = true });

        Assert.True(enrolled.IsComplete);
    }

    [Fact]
    public async Task Recover_NoAttemptLeft_IsLocked()
    {
        await using TestCustodians custodians = await TestCustodians.StartAsync();
        await using CustodianClient device = custodians.NewClient();

        // a lockout
        (await device.EnrollAsync(s_key, Secret, new EnrollOptions { MaxAttempts = 1 })).Dispose();
        WrongSecretException wrong = await Assert.ThrowsAsync<WrongSecretException>(() => device.RecoverAsync("wrong"));
        LockedException locked = await Assert.ThrowsAsync<LockedException>(() => device.RecoverAsync(Secret));

        Assert.Equal((0, true), (wrong.AttemptsLeft, locked.IsExhausted));
    }

    [Fact]
    public async Task Enrol_WithOptionsOfTheApp_GoesByThem()
    {
        await using TestCustodians custodians = await TestCustodians.StartAsync();

        // your own `CustodianClientOptions`
        CustodianClientOptions options = TestCustodians.OptionsFor("user-1");
        options.MaxAttempts = 3;
        await using CustodianClient device = new(custodians.Set, options);

        (await device.EnrollAsync(s_key, Secret)).Dispose();
        Assert.Equal(3, (await device.DescribeAsync()).AttemptsLeft);
    }

    [Fact]
    public async Task Open_SheetForTheDrawer_OpensAtOnceOnlyWithTheLogin()
    {
        await using TestCustodians custodians = await TestCustodians.StartAsync(3, 2);
        using SheetCode code = await PrintSheetAsync(custodians, SheetKind.Drawer);

        // the holder of a [recovery sheet](sheets.md)
        await using SheetHolder stranger = custodians.NewHolder(code);
        await using SheetHolder owner = custodians.NewHolder(code, "user-1");

        Assert.Equal((false, true), ((await stranger.CheckAsync()).CanOpen, (await owner.CheckAsync()).CanOpen));
    }

    [Fact]
    public async Task Open_TimePassesAtOneNodeAndThenAtAll_OpensOnlyThen()
    {
        await using TestCustodians custodians = await TestCustodians.StartAsync(3, 2);
        using SheetCode code = await PrintSheetAsync(custodians, SheetKind.Trusted);
        await using SheetHolder holder = custodians.NewHolder(code);
        await holder.ClaimAsync();

        // the end of a sheet's wait
        custodians.Nodes[0].LetTimePass(TimeSpan.FromDays(30));
        await Assert.ThrowsAsync<SheetWaitingException>(() => holder.OpenAsync());
        custodians.LetTimePass(TimeSpan.FromDays(30));

        using OpenedSheet opened = await holder.OpenAsync();
        Assert.True(opened.PrivateKey.FixedTimeEquals(s_key));
    }

    private static async Task<SheetCode> PrintSheetAsync(TestCustodians custodians, SheetKind kind)
    {
        await using CustodianClient device = custodians.NewClient();
        await using SheetDraft draft = await device.BeginSheetAsync(s_key, new SheetOptions { Kind = kind, KeyIsRandom = true });
        await draft.FinishAsync(draft.Code.ToGroups().AsSpan()[^4..]);
        return SheetCode.Parse(draft.Code.ToGroups());
    }

    private static async Task<TestCustodians> EnrolledAsync()
    {
        TestCustodians custodians = await TestCustodians.StartAsync();
        await using CustodianClient device = custodians.NewClient();
        (await device.EnrollAsync(s_key, Secret)).Dispose();
        return custodians;
    }

    [GeneratedRegex("`([^`]+)`")]
    private static partial Regex Code();
}
