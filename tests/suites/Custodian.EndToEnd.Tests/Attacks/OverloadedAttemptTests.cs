using Custodian.Protocol.Wire;

namespace Custodian.EndToEnd.Tests.Attacks;

/// <summary>
/// Sends the same attempt many times at once while the HSM is full. Some calls are answered and some are refused. No call may be answered
/// without a charge, or charged without an answer.
/// </summary>
[Trait("Stage", "endtoend-attacks")]
public sealed class OverloadedAttemptTests(ITestOutputHelper output)
{
    private const int Max = 100;
    private const int Copies = 24;

    /// <summary>How many calls of one user may be at the HSM.</summary>
    private const int Places = 4;

    [Fact]
    public async Task Evaluate_SameAttemptManyTimesWhileTheHsmIsFull_IsChargedOnceIfItIsEverAnswered()
    {
        // Rate limits are off, so only a full HSM refuses calls.
        string[] settings =
        [
            "hsm:sessions=1",
            "hsm:wait_ms=1",
            "hsm:max_waiting=1",
            $"limits:account_hsm_places={Places}",
            "limits:account_rate=0",
            "limits:address_rate=0",
        ];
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
        HsmHostProcess hsm = await HsmHostProcess.OfAsync(node);

        // The stopped HSM keeps the calls that it has admitted. First these are other calls, and then copies of the attempt.
        SoloRecord.Attempt refused = record.NewAttempt();
        hsm.Stop();
        Task[] filling = [.. Enumerable.Range(0, Copies).Select(_ => PrepareAsync(realm, caller, refused))];
        await Eventually.HoldsAsync(() => filling.Count(call => !call.IsCompleted) == Places);
        Outcome[] none = await Task.WhenAll(SendCopies(record, refused));
        hsm.Continue();
        await Task.WhenAll(filling);
        Assert.Equal((0, 0U), (Answered(none), (await record.StatusAsync()).AttemptsUsed));

        hsm.Stop();
        Task<Outcome>[] copies = SendCopies(record, record.NewAttempt());
        await Eventually.HoldsAsync(() => copies.Count(call => !call.IsCompleted) == Places);
        hsm.Continue();
        Assert.Equal((Places, 1U), (Answered(await Task.WhenAll(copies)), (await record.StatusAsync()).AttemptsUsed));

        // Now the calls race. The machine decides which are refused, and the charge must be right in any case.
        uint charged = 1;
        foreach (int round in Effort.Rounds(2, 50))
        {
            SoloRecord.Attempt attempt = record.NewAttempt();
            Task[] others = [.. Enumerable.Range(0, 3 * Copies).Select(_ => PrepareAsync(realm, caller, attempt))];
            int answered = Answered(await Task.WhenAll(SendCopies(record, attempt)));
            await Task.WhenAll(others);
            charged += answered > 0 ? 1U : 0;
            output.WriteLine($"round {round}: {answered} of {Copies} copies were answered");
            Assert.Equal(charged, (await record.StatusAsync()).AttemptsUsed);
        }
    }

    private static Task<Outcome>[] SendCopies(SoloRecord record, SoloRecord.Attempt attempt) =>
        [.. Enumerable.Range(0, Copies).Select(_ => OutcomeAsync(record, attempt))];

    /// <summary>The number of answered copies of one attempt. Checks that they share one charge, and why the others were refused.</summary>
    private static int Answered(Outcome[] outcomes)
    {
        ulong[] sequences = [.. outcomes.Where(o => o.Reason == "OK").Select(o => o.Sequence)];
        Assert.All(outcomes, o => Assert.Contains(o.Reason, new[] { "OK", "OVERLOADED" }));
        Assert.True(sequences.Distinct().Count() <= 1, "one attempt was charged twice");
        return sequences.Length;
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

    private static async Task<Outcome> OutcomeAsync(SoloRecord record, SoloRecord.Attempt attempt)
    {
        try
        {
            return new Outcome("OK", (await record.EvaluateAsync(attempt)).Sequence);
        }
        catch (RpcException refused)
        {
            return new Outcome(WireRefusal.Of(refused).Reason, 0);
        }
    }

    private sealed record Outcome(string Reason, ulong Sequence);
}
