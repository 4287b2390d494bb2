using System.Diagnostics;

namespace Custodian.EndToEnd.Tests.Hostile;

/// <summary>
/// Attackers keep to TLS but break the rules of HTTP/2, several at a time. The node must keep its memory within bounds and go on, and a
/// user must be able to recover at the same time.
/// </summary>
[Collection(AttackedNode.Collection)]
[Trait("Stage", "endtoend-hostile")]
public sealed class Http2AbuseTests(AttackedNode attacked, ITestOutputHelper output)
{
    private const int Attackers = 4;

    /// <summary>The memory in MiB that all floods together may add, whatever their volume.</summary>
    private const int Bound = 256;

    /// <summary>Every run has the floods that hold streams open, and some of the others.</summary>
    private static readonly string[] Holding = [Floods.Held, Floods.HeldChecks];

    public static TheoryData<string> Names => [.. Holding, .. Effort.Sample(4, "floods", Floods.All.Keys.Except(Holding))];

    [Theory]
    [MemberData(nameof(Names))]
    public async Task Flood_ByFourAttackers_LeavesMemoryBoundedAndOthersServed(string name)
    {
        var floods = new Floods(
            attacked.Node.Address,
            attacked.Realm.CaFile,
            attacked.Realm.Issuer.TokenFor(attacked.Node.NodeId, "an attacker"),
            Effort.Times(5000, 100_000)
        );
        attacked.ForgetPeak();
        int before = attacked.Resident;
        using var ending = new CancellationTokenSource();
        Task[] attackers = [.. Enumerable.Range(0, Attackers).Select(_ => Task.Run(() => Floods.All[name](floods, ending.Token)))];

        // The user recovers while the flood arrives, and again when the node has all of it. In a stage, floods take turns to last 30 s.
        bool lasts = Effort.IsLong && Effort.Turn(Floods.All.Keys).Contains(name);
        long started = Stopwatch.GetTimestamp();
        int recoveries = 0;
        do
        {
            await attacked.RecoverAsync();
            recoveries++;
        } while (lasts && Stopwatch.GetElapsedTime(started) < TimeSpan.FromSeconds(30));

        await Eventually.HoldsAsync(() => attackers.Count(a => a.IsCompleted) + floods.Holding == Attackers);
        await attacked.RecoverAsync();

        int peak = attacked.Peak;
        bool over = attackers.All(a => a.IsCompleted);
        await ending.CancelAsync();
        await Task.WhenAll(attackers);
        await attacked.RecoverAsync();
        output.WriteLine(
            $"seed {Effort.Seed}: {floods.Sent} sent, {recoveries + 1} recoveries in {Stopwatch.GetElapsedTime(started).TotalSeconds:0.0} s, attack over {over}; "
                + $"{before} MiB before, {peak} at most, {attacked.Resident} after"
        );
        int least = name is Floods.Held or Floods.HeldChecks ? Attackers * Floods.StreamsHeld : 1;
        Assert.True(floods.Sent >= least, $"the attack itself failed: {floods.Sent} sent");
        Assert.False(attacked.Node.Process.HasExited);
        Assert.InRange(peak, 0, attacked.AtRest + Bound);
    }
}
