using System.Collections.Concurrent;
using Custodian.Client;
using Custodian.EndToEnd.Tests.Attacks;
using Custodian.EndToEnd.Tests.Faults;

namespace Custodian.EndToEnd.Tests.Concurrency;

/// <summary>Many users at the same time, and two devices of one user at the same time.</summary>
[Collection(AttackedNodes.Collection)]
public sealed class ManyUsersTests(AttackedNodes nodes, ITestOutputHelper output)
{
    private static readonly CustodyStage[] Stages =
    [
        CustodyStage.Describing,
        CustodyStage.Stretching,
        CustodyStage.Preparing,
        CustodyStage.Depositing,
        CustodyStage.Activating,
    ];

    private static readonly string[] Devices = ["first", "second"];

    private Realm Realm => nodes.Realm;

    [Fact]
    [Trait("Stage", "endtoend-attacks")]
    public async Task Recover_ManyAccountsAtOnce_AllSucceed()
    {
        string[] subjects = [.. Enumerable.Range(0, Effort.Times(12, 200)).Select(_ => Realm.NewSubject())];
        await Parallel.ForEachAsync(subjects, new ParallelOptions { MaxDegreeOfParallelism = 4 }, async (subject, cancellation) =>
        {
            await using CustodianClient device = Realm.Client(subject);
            (await device.EnrollAsync(KeyOf(subject), $"secret of {subject}", cancellation: cancellation)).Dispose();
        });

        var failures = new ConcurrentBag<string>();
        await Task.WhenAll(subjects.Select(s => RecoverAsync(s, failures)));

        output.WriteLine($"{subjects.Length} recoveries at once, {failures.Count} failed");
        Assert.Empty(failures);
    }

    [Fact]
    public async Task Enrol_TwoDevicesAtOnce_OneWinsAndTheOtherIsToldWhy()
    {
        var draws = new Draws("two devices enrolling at once");
        foreach (int round in Effort.Rounds(3, 60))
        {
            CustodyStage stage = draws.Pick(Stages);
            string script = $"seed {Effort.Seed}, round {round}: the second device begins when the first is {stage}";
            try
            {
                output.WriteLine($"{script}: {await RaceAsync(stage)}");
            }
            catch (Exception failure)
            {
                Assert.Fail($"{script}\n{failure}");
            }
        }
    }

    private static byte[] KeyOf(string subject) => System.Text.Encoding.UTF8.GetBytes($"key of {subject}");

    private async Task RecoverAsync(string subject, ConcurrentBag<string> failures)
    {
        await using CustodianClient device = Realm.Client(subject);
        try
        {
            using RecoverResult recovered = await device.RecoverAsync($"secret of {subject}");
            if (!recovered.PrivateKey.FixedTimeEquals(KeyOf(subject)))
            {
                failures.Add($"{subject}: another key came back");
            }
        }
        catch (CustodyException failure)
        {
            failures.Add($"{subject}: {failure.Message}");
        }
    }

    /// <summary>Enrols one user from two devices, each with its own secret and key. Returns a description of the result.</summary>
    private async Task<string> RaceAsync(CustodyStage stage)
    {
        string subject = Realm.NewSubject();
        var reached = new StageSignal(stage);
        Task<CustodyException?> first = EnrolAsync(subject, "first", reached);
        await reached.ReachedAsync(first);
        CustodyException?[] outcomes = await Task.WhenAll(first, EnrolAsync(subject, "second", null));
        string ending = string.Join(", ", outcomes.Select(o => o?.GetType().Name ?? "enrolled"));

        AssertToldWhy(outcomes);
        if (outcomes.All(o => o is not null))
        {
            // Each device held some of the nodes, so neither got all of them. Both have removed their records, so the next try succeeds.
            outcomes[0] = await EnrolAsync(subject, "first", null);
            Assert.True(outcomes[0] is null, $"{ending}, then {outcomes[0]}");
        }

        string winner = Assert.Single(outcomes.Zip(Devices), o => o.First is null).Second;
        var late = Assert.IsType<AlreadyEnrolledException>(await EnrolAsync(subject, Devices.Single(d => d != winner), null));
        Assert.False(late.IsPending, "the winner's record is not in effect");
        await using CustodianClient device = Realm.Client(subject);
        using RecoverResult recovered = await device.RecoverAsync($"secret of {winner}");
        Assert.True(recovered.PrivateKey.FixedTimeEquals(KeyOf(winner)), "the key is not the winner's");
        return ending;
    }

    /// <summary>A device that could not enrol must be told that another one did, or when to try again.</summary>
    private static void AssertToldWhy(IEnumerable<CustodyException?> outcomes) =>
        Assert.All(outcomes.OfType<CustodyException>(), o =>
            Assert.True(
                o is AlreadyEnrolledException or EnrollmentRefusedException { RetryAfter: not null },
                $"{o.GetType().Name}: {o.Message}"
            )
        );

    private async Task<CustodyException?> EnrolAsync(string subject, string device, StageSignal? progress)
    {
        await using CustodianClient client = Realm.Client(subject);
        try
        {
            using EnrollResult enrolled = await client.EnrollAsync(KeyOf(device), $"secret of {device}", progress: progress);
            Assert.True(enrolled.IsInEffect);
            return null;
        }
        catch (CustodyException failure)
        {
            return failure;
        }
    }
}
