using System.Collections.Concurrent;
using Custodian.Cli.Commands;
using Custodian.Vault;

namespace Custodian.Cli.Tests;

/// <summary>Tests <c>CUSTODY_TIMEOUT</c>.</summary>
public sealed class TimeoutVariableTests
{
    private static readonly TimeSpan Usual = TimeSpan.FromSeconds(10);

    [Theory]
    [InlineData(null, 10)]
    [InlineData(" ", 10)]
    [InlineData("1", 10)]
    [InlineData("60", 60)]
    [InlineData(" 60\r", 60)]
    [InlineData("3600", 3600)]
    public void For_AnyValue_NeverShortensAWait(string? value, int seconds) =>
        Assert.Equal(TimeSpan.FromSeconds(seconds), Timeouts.Parse(value).For(Usual));

    [Fact]
    public void ApplyTo_OptionsForCustodians_LengthensEveryWait()
    {
        CustodianClientOptions options = new();

        Timeouts.Parse("60").ApplyTo(options);

        Assert.All([options.ConnectTimeout, options.AttemptTimeout, options.SlowNodeGrace, options.Patience], wait =>
            Assert.Equal(TimeSpan.FromMinutes(1), wait)
        );
    }

    [Fact]
    public async Task Recover_WithTheVariable_WaitsThatLongForCustodiansAndConfirmations()
    {
        await using CustodyAtNodes custody = await CustodyAtNodes.StartAsync();
        Assert.Equal(0, (await custody.RunAsync("a secret", "enroll", "--key", custody.Folder["key.pem"])).Status);
        using Console console = new();
        NotingClock clock = new();

        int status = await RecoverAsync(custody, console, "777", clock);

        Assert.Equal(0, status);
        Assert.Contains(TimeSpan.FromSeconds(777), clock.Waits);
        Assert.DoesNotContain(Usual, clock.Waits);
    }

    [Fact]
    public async Task SetCheck_WithTheVariable_WaitsThatLongForEachNode()
    {
        await using CustodyAtNodes custody = await CustodyAtNodes.StartAsync();
        using Console console = new();
        NotingClock clock = new();

        int status = await CustodyCommand.RunAsync(
            ["set", "check", custody.Folder["set.json"]],
            console.CommandEnvironment("", time: clock, variables: [(Timeouts.Variable, "777")])
        );

        Assert.Equal(0, status);
        Assert.Contains(TimeSpan.FromSeconds(777), clock.Waits);
    }

    [Fact]
    public async Task Vault_WithTheVariable_WaitsThatLongForTheVault()
    {
        await using TestVault vault = await TestVault.StartAsync();
        NotingClock clock = new();
        VaultOptions options = vault.OptionsFor("alice") with { TimeProvider = clock };
        using CustodyWithVault custody = new(options, "alice");

        await custody.DoAsync("contact");

        Assert.Contains(Patience.Limit, clock.Waits);
        Assert.DoesNotContain(TimeSpan.FromSeconds(30), clock.Waits);
    }

    [Theory]
    [InlineData("0")]
    [InlineData("3601")]
    [InlineData("1.5")]
    [InlineData("60s")]
    public async Task Recover_WrongValue_IsRefusedWithTheVariablesName(string value)
    {
        await using CustodyAtNodes custody = await CustodyAtNodes.StartAsync();
        using Console console = new();

        int status = await RecoverAsync(custody, console, value, TimeProvider.System);

        Assert.Equal(ExitCode.Usage, status);
        Assert.Contains("CUSTODY_TIMEOUT is not a number of seconds from 1 to 3600", console.Messages, StringComparison.Ordinal);
    }

    private static Task<int> RecoverAsync(CustodyAtNodes custody, Console console, string timeout, TimeProvider time) =>
        CustodyCommand.RunAsync(
            [
                "recover",
                "--set",
                custody.Folder["set.json"],
                "--tokens-env",
                "TOKENS",
                "--secret-stdin",
                "--out",
                custody.Folder["back.pem"],
            ],
            console.CommandEnvironment("a secret", time: time, variables: [("TOKENS", custody.Tokens()), (Timeouts.Variable, timeout)])
        );

    /// <summary>The system's clock. It notes how long each timer was set for.</summary>
    private sealed class NotingClock : TimeProvider
    {
        internal ConcurrentBag<TimeSpan> Waits { get; } = [];

        public override ITimer CreateTimer(TimerCallback callback, object? state, TimeSpan dueTime, TimeSpan period)
        {
            Waits.Add(dueTime);
            return base.CreateTimer(callback, state, dueTime, period);
        }
    }
}
