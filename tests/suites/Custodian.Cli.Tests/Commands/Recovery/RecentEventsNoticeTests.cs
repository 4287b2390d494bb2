using Custodian.Client.Tests.Log;
using Custodian.Protocol.Log;

namespace Custodian.Cli.Tests.Commands.Recovery;

/// <summary>
/// Somebody tried two wrong secrets. Then the right one was given, and the custodians forgot the count of wrong ones. Only their logs still
/// show them.
/// </summary>
public sealed class RecentEventsNoticeTests
{
    [Fact]
    public async Task Status_WrongSecretsBeforeTheRightOne_AreToldOnceOnANewDevice()
    {
        await using LoggedInDevice device = await LoggedInDevice.StartAsync();
        ScriptedSet set = device.Custodians.Set;
        (await set.EnrolAsync(ScriptedSet.Key, "secret")).Dispose();
        using SigningNode node = new("node-1");
        node.Add(AuditKind.Charged, Minute(1));
        node.Add(AuditKind.Activated, Minute(10));
        node.Add(AuditKind.Charged, Minute(20));
        node.Add(AuditKind.Charged, Minute(30));
        set[0].Script.History = _ => node.Answer(set.Account);

        string first = await device.DoAsync("", "status");
        string second = await device.DoAsync("", "status");

        Assert.Contains("a wrong secret, or an attempt that broke off, 2 times (custody history", first, StringComparison.Ordinal);
        Assert.DoesNotContain("a wrong secret", second, StringComparison.Ordinal);
    }

    /// <summary>A custodian signs its own times, and nothing keeps it from lying.</summary>
    [Fact]
    public async Task Status_ACustodianShowsAnEventFromTheFuture_StillTellsOfAGuess()
    {
        await using LoggedInDevice device = await LoggedInDevice.StartAsync();
        ScriptedSet set = device.Custodians.Set;
        (await set.EnrolAsync(ScriptedSet.Key, "secret")).Dispose();
        using SigningNode liar = new("node-1");
        using SigningNode honest = new("node-2");
        liar.Add(AuditKind.Activated, Minute(1));
        liar.Add(AuditKind.Charged, new DateTimeOffset(2100, 1, 1, 0, 0, 0, default).ToUnixTimeMilliseconds());
        honest.Add(AuditKind.Activated, Minute(1));
        set[0].Script.History = _ => liar.Answer(set.Account);
        set[1].Script.History = _ => honest.Answer(set.Account);
        string first = await device.DoAsync("", "status");

        honest.Add(AuditKind.Charged, TimeProvider.System.GetUtcNow().ToUnixTimeMilliseconds());
        string second = await device.DoAsync("", "status");

        Assert.DoesNotContain("a wrong secret", first, StringComparison.Ordinal);
        Assert.Contains("a wrong secret, or an attempt that broke off (custody history", second, StringComparison.Ordinal);
    }

    private static long Minute(int number) => number * 60_000L;
}
