using Custodian.Client;
using Custodian.Protocol.Wire;

namespace Custodian.EndToEnd.Tests.Node;

/// <summary>
/// A real node gets more calls than it can serve. It must refuse the excess at once and serve the others. One user's flood must not lock
/// other users out. The HSM is slow on purpose, so that it is the bottleneck and not this machine. The benchmark "overload" has the times.
/// </summary>
[Trait("Stage", "endtoend-node")]
public sealed class OverloadTests(ITestOutputHelper output)
{
    /// <summary>How long a call may wait for a place at the HSM, in milliseconds.</summary>
    private const int WaitMs = 200;

    /// <summary>The places at the HSM. An admitted call waits for at most this many others.</summary>
    private const int Admitted = 32;

    /// <summary>How long the HSM takes for a call.</summary>
    private static readonly TimeSpan Delay = TimeSpan.FromMilliseconds(40);

    private static readonly TimeSpan Duration = TimeSpan.FromSeconds(4);

    /// <summary>The HSM answers nothing until the test allows it. So a refusal that comes before has waited for no place.</summary>
    [ProgramFact("cc")]
    public async Task Evaluate_EveryPlaceAndTheLineAreFull_IsRefusedAtOnceUnchargedAndTheOthersAreServed()
    {
        using SlowHsm hsm = await SlowHsm.MakeAsync(TimeSpan.Zero);
        await using Realm realm = await Realm.StartAsync(
            1,
            settings: [$"hsm:module={hsm.Module}", "hsm:sessions=4", "hsm:max_admitted=1", "hsm:max_waiting=1"]
        );
        List<SoloUser> users = [];
        while (users.Count < 5)
        {
            users.Add(await SoloUser.EnrolAsync(realm, realm.Nodes[0]));
        }

        HeldEvaluation admitted = await hsm.HoldAsync(users[0].Record);
        Dictionary<Task<EvaluateResponse>, SoloRecord> open = users[1..]
            .ToDictionary(user => user.Record.EvaluateAsync(user.Record.NewAttempt()).ResponseAsync, user => user.Record);
        while (open.Count > 1)
        {
            Task<EvaluateResponse> ended = await Task.WhenAny(open.Keys);
            WireRefusal refusal = WireRefusal.Of(await Assert.ThrowsAsync<RpcException>(() => ended));
            Assert.Equal((StatusCode.ResourceExhausted, "OVERLOADED"), (refusal.Status, refusal.Reason));
            Assert.True(refusal.RetryAfter > TimeSpan.Zero);
            Assert.Equal(0U, (await open[ended].StatusAsync()).AttemptsUsed);
            open.Remove(ended);
        }

        admitted.Release();

        Assert.Equal(users[0].Record.Mask, admitted.Attempt.Blinded.MaskOf((await admitted.Call).Evaluated));
        Assert.Equal(9U, (await open.Keys.Single()).AttemptsRemaining);
        users.ForEach(user => user.Dispose());
    }

    [ProgramFact("cc")]
    public async Task Load_OneAccountFloods_OthersRecoverMeanwhile()
    {
        using SlowHsm hsm = await SlowHsm.MakeAsync(Delay);
        await using Realm realm = await StartAsync(hsm, "limits:address_rate=0", "limits:account_rate=0");
        await realm.EnrolAsync("neighbour", "right secret", realm.NewKey());
        using var greedy = new Load(realm, accounts: 1);
        IReadOnlyList<LoadedCall> full = await greedy.ClosedAsync(atOnce: 32, TimeSpan.FromSeconds(1));

        // On a busy machine, a recovery may take longer than a flood.
        int recovered = 0;
        IReadOnlyList<LoadedCall> calls = [];
        for (int tries = 0; recovered == 0 && tries < 5; tries++)
        {
            Task<IReadOnlyList<LoadedCall>> flood = greedy.OpenAsync(4 * full.Count, Duration);
            while (!flood.IsCompleted)
            {
                await RecoverAsync(realm, "neighbour", maxRetries: 0);
                recovered += flood.IsCompleted ? 0 : 1;
            }

            calls = await flood;
        }

        output.WriteLine(
            $"{full.Count}/s alone; {calls.Count(c => c.Failure is null)} of {calls.Count} calls of the flood served; {recovered} recoveries meanwhile"
        );
        Assert.NotEqual(0, recovered);
        Assert.Contains(calls, c => c.Failure is { } failure && WireRefusal.Of(failure).Reason == "OVERLOADED");
    }

    [Fact]
    public async Task Recover_RateOfOneCallASecond_FinishesBecauseItComesAgainWhenTold()
    {
        await using Realm realm = await Realm.StartAsync(1);
        await realm.EnrolAsync("patient", "right secret", realm.NewKey());
        Expect.Success(await realm.Nodes[0].StopAsync());
        await realm.Nodes[0].StartAsync("limits:account_rate=1", "limits:account_burst=1");

        // On a busy machine, the calls of a recovery may be a second apart. Then no call is refused, so this is repeated.
        for (int tried = 0; tried < 10 && !realm.Nodes[0].Logs.Contains("refused: OVERLOADED", StringComparison.Ordinal); tried++)
        {
            await RecoverAsync(realm, "patient", maxRetries: 2);
        }

        await realm.Nodes[0].LoggedAsync("refused: OVERLOADED");
        using var hasty = new RawCaller(realm.Nodes[0].Address, realm.CaFile, () => realm.Issuer.TokenFor(realm.Nodes[0].NodeId, "hasty"));
        await hasty.Client.DescribeAsync(new DescribeRequest { SetId = realm.SetId }, hasty.Headers);
        WireRefusal refusal = await WireRefusal.OfAsync(
            hasty.Client.DescribeAsync(new DescribeRequest { SetId = realm.SetId }, hasty.Headers)
        );
        Assert.InRange(refusal.RetryAfter!.Value, TimeSpan.FromMilliseconds(1), TimeSpan.FromSeconds(1));
    }

    [Fact]
    public async Task Connections_MoreThanAnAddressMayHold_AreClosedAndServedAgainWhenOthersEnd()
    {
        await using Realm realm = await Realm.StartAsync(1, settings: ["limits:address_connections=2"]);
        RawCaller[] callers = [.. Enumerable.Range(0, 3).Select(_ => Caller(realm))];
        await DescribeAsync(callers[0], realm);
        await DescribeAsync(callers[1], realm);

        await Assert.ThrowsAsync<RpcException>(() => DescribeAsync(callers[2], realm));
        callers[0].Dispose();
        await Eventually.HoldsAsync(() => IsServedAsync(callers[2], realm));

        await DescribeAsync(callers[1], realm);
        Array.ForEach(callers, c => c.Dispose());
    }

    private static RawCaller Caller(Realm realm) =>
        new(realm.Nodes[0].Address, realm.CaFile, () => realm.Issuer.TokenFor(realm.Nodes[0].NodeId, "somebody"));

    private static async Task DescribeAsync(RawCaller caller, Realm realm) =>
        await caller.Client.DescribeAsync(new DescribeRequest { SetId = realm.SetId }, caller.Headers);

    private static async Task<bool> IsServedAsync(RawCaller caller, Realm realm)
    {
        try
        {
            await DescribeAsync(caller, realm);
            return true;
        }
        catch (RpcException)
        {
            return false;
        }
    }

    private static async Task RecoverAsync(Realm realm, string subject, int maxRetries)
    {
        await using CustodianClient device = realm.Client(subject, options => options.MaxRetries = maxRetries);
        using RecoverResult recovered = await device.RecoverAsync("right secret");
        await recovered.Settlement;
    }

    private static Task<Realm> StartAsync(SlowHsm hsm, params string[] limits) =>
        Realm.StartAsync(
            1,
            settings: [$"hsm:module={hsm.Module}", "hsm:sessions=2", $"hsm:max_admitted={Admitted}", $"hsm:wait_ms={WaitMs}", .. limits]
        );
}
