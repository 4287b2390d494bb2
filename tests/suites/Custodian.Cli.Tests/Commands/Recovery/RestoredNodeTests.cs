using Custodian.Core.Rules;

namespace Custodian.Cli.Tests.Commands.Recovery;

/// <summary>All custodians have restored a backup since the person last typed their secret.</summary>
public sealed class RestoredNodeTests
{
    private const string CostsADay = "attempts left (a custodian has restored a backup, so a wrong secret can cost a day)";

    [Fact]
    public async Task Check_WrongSecret_SaysThatItCostsADay()
    {
        await using LoggedInDevice device = await RestoredAsync();

        Assert.Contains($"10 {CostsADay}", await device.DoAsync("", "status"), StringComparison.Ordinal);
        Assert.Contains($"9 {CostsADay}", (await device.RunAsync("a typo", ["check"])).Messages, StringComparison.Ordinal);
        var (status, _, messages) = await device.RunAsync("secret", ["check"]);

        Assert.Equal(ExitCode.Locked, status);
        Assert.Contains($"9 {CostsADay}", messages, StringComparison.Ordinal);
    }

    [Fact]
    public async Task Status_FewerThanAThresholdPromiseLaterAttempts_ShowsALastAttempt()
    {
        await using LoggedInDevice device = await RestoredAsync();
        ScriptedSet set = device.Custodians.Set;
        foreach (ScriptedNode older in set.Nodes.Skip(set.Threshold - 1))
        {
            older.Script.Describe = answer => answer.Records.ToList().ForEach(record => record.AttemptsLater = 0);
        }

        Assert.Contains("1 of 10 attempts left", await device.DoAsync("", "status"), StringComparison.Ordinal);
    }

    private static async Task<LoggedInDevice> RestoredAsync()
    {
        LoggedInDevice device = await LoggedInDevice.StartAsync();
        ScriptedSet set = device.Custodians.Set;
        (await set.EnrolAsync(ScriptedSet.Key, "secret")).Dispose();
        foreach (ScriptedNode node in set.Nodes)
        {
            node.Store.Decide(set.Account, RestoreRule.Decide);
        }

        return device;
    }
}
