using Custodian.Protocol.Wire;
using Xunit.Abstractions;

namespace Custodian.EndToEnd.Tests.Attacks;

/// <summary>
/// Sends the same attempt many times at once while the HSM is full. Some calls are answered and some are refused. No call may be answered
/// without a charge, or charged without an answer.
/// </summary>
public sealed class OverloadedAttemptTests(ITestOutputHelper output)
{
    private const int Max = 100;
    private const int Rounds = 8;
    private const int Copies = 24;

    [Fact]
    public async Task Evaluate_SameAttemptManyTimesWhileTheHsmIsFull_IsChargedOnceIfItIsEverAnswered()
    {
        // Rate limits are off, so only a full HSM refuses calls.
        string[] settings = ["hsm:sessions=1", "hsm:wait_ms=1", "hsm:max_waiting=1", "limits:account_rate=0", "limits:address_rate=0"];
        await using Realm realm = await Realm.StartAsync(1, settings: settings);
        NodeProcess node = realm.Nodes[0];
        using var caller = new RawCaller(node.Address, realm.CaFile, () => realm.Issuer.TokenFor(node.NodeId, "thief"));
        using SoloRecord record = await SoloRecord.EnrolAsync(
            caller,
            realm.SetId,
            node.NodeId,
            realm.Issuer.Name,
            "thief",
            maxAttempts: Max
        );
        int answered = 0,
            turnedAway = 0,
            rounds = 0;

        // The machine's speed decides how full the HSM gets. So the loop goes on until a call was refused.
        for (; rounds < Rounds || (turnedAway == 0 && rounds < Max); rounds++)
        {
            SoloRecord.Attempt attempt = record.NewAttempt();
            Task[] others = [.. Enumerable.Range(0, 3 * Copies).Select(_ => PrepareAsync(realm, caller, attempt))];
            (string Reason, ulong Sequence)[] outcomes = await Task.WhenAll(
                Enumerable.Range(0, Copies).Select(_ => OutcomeAsync(record, attempt))
            );
            await Task.WhenAll(others);
            ulong[] sequences = [.. outcomes.Where(o => o.Reason == "OK").Select(o => o.Sequence)];
            answered += sequences.Length > 0 ? 1 : 0;
            turnedAway += outcomes.Count(o => o.Reason == "OVERLOADED");

            Assert.All(outcomes, o => Assert.Contains(o.Reason, new[] { "OK", "OVERLOADED" }));
            Assert.True(sequences.Distinct().Count() <= 1, "one attempt was charged twice");
            Assert.Equal((uint)answered, (await record.StatusAsync()).AttemptsUsed);
        }

        output.WriteLine($"{rounds} attempts, each sent {Copies} times: {answered} were answered, {turnedAway} calls were turned away");
        Assert.True(turnedAway > 0, "the HSM was never full");
    }

    /// <summary>Gives the HSM work that costs no attempt.</summary>
    private static async Task PrepareAsync(Realm realm, RawCaller caller, SoloRecord.Attempt attempt)
    {
        try
        {
            var request = new PrepareRequest
            {
                RecordId = ByteString.CopyFrom(RecordId.Draw().ToArray()),
                Blinded = attempt.Blinded.Bytes,
                SetId = realm.SetId,
            };
            await caller.Client.PrepareAsync(request, caller.Headers);
        }
        catch (RpcException refused)
        {
            Assert.Equal("OVERLOADED", WireRefusal.Of(refused).Reason);
        }
    }

    private static async Task<(string Reason, ulong Sequence)> OutcomeAsync(SoloRecord record, SoloRecord.Attempt attempt)
    {
        try
        {
            return ("OK", (await record.EvaluateAsync(attempt)).Sequence);
        }
        catch (RpcException refused)
        {
            return (WireRefusal.Of(refused).Reason, 0);
        }
    }
}
