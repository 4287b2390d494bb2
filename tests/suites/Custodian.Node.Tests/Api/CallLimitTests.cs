using System.Net;
using Custodian.Node.Calls;
using Custodian.Node.Tests.Api.Node;
using Custodian.Server.Limits;
using Grpc.Core;
using Grpc.Health.V1;
using Grpc.Net.Client;
using Microsoft.Data.Sqlite;

namespace Custodian.Node.Tests.Api;

/// <summary>
/// Tests each limit of a node over the network. A caller over the limit gets OVERLOADED at once, with the time to wait, and the call has no
/// effect.
/// </summary>
public abstract class CallLimitTests(Carrier carrier)
{
    public sealed class OverGrpc() : CallLimitTests(Carrier.Grpc);

    public sealed class OverWeb() : CallLimitTests(Carrier.WebOverHttp1);

    [Theory]
    [Trait("Stage", "node")]
    [InlineData(1, 0, 0)]
    [InlineData(0, 1, 0)]
    [InlineData(0, 0, 1)]
    public async Task Call_AsManyAtOnceAsThereMayBe_TheNextIsRefusedUntilOneEnds(int calls, int ofAddress, int ofAccount)
    {
        await using Limited limited = await Limited.StartAsync(
            carrier,
            new CallLimits
            {
                Calls = calls,
                CallsOfAddress = ofAddress,
                CallsOfAccount = ofAccount,
            }
        );
        (TestUser user, ClientRecord record) = await limited.Node.EnrolAsync();
        Stall stall = limited.Node.Hsm.StallAdmission();
        AsyncUnaryCall<EvaluateResponse> held = user.Node.EvaluateAsync(record.Evaluate(AttemptId.Draw()), user.Token);
        await stall.Reached;

        Refused refused = await Refused.ByAsync(user.Node.DescribeAsync(ClientRequests.Describe(), user.Token));
        stall.LetGo();
        await held;

        Assert.Equal(("OVERLOADED", TimeSpan.FromSeconds(1)), (refused.Reason, refused.RetryAfter));
        await Eventually.HoldsAsync(async () => await IsServedAsync(user));
    }

    /// <summary>
    /// While a backup reads, a destroyed record cannot be erased from the log. Its user sends the Delete again and again.
    /// </summary>
    [Fact]
    public async Task Delete_RepeatedWhileABackupReads_GivesItsPlacesBack()
    {
        await using Limited limited = await Limited.StartAsync(carrier, new CallLimits { Calls = 3 });
        TestNode node = limited.Node;
        (TestUser user, ClientRecord record) = await node.EnrolAsync();
        DeleteRequest delete = record.DeleteMessage(RecordState.Active);
        using (SqliteConnection backup = Patient.Connect(node.DatabaseFile))
        {
            backup.Run("BEGIN");
            backup.Number("SELECT count(*) FROM records");
            int begun = node.Tap.Begun;
            Task<Refused>[] deletes = [.. Enumerable.Range(0, 3).Select(_ => Refused.ByAsync(user.Node.DeleteAsync(delete, user.Token)))];

            await Eventually.HoldsAsync(() => node.Tap.Begun == begun + 3);
            await Eventually.HoldsAsync(async () => (await user.StoredAsync()).Records.IsEmpty);
            node.Clock.Advance(TimeSpan.FromSeconds(30));

            Assert.All(await Task.WhenAll(deletes), refused => Assert.Equal("OVERLOADED", refused.Reason));
            await node.NewUser().EnrolAsync();
        }

        await user.Node.DeleteAsync(delete, user.Token);
        Assert.All(node.Log.TakeWarnings(), warning => Assert.Contains("may be sent again", warning, StringComparison.Ordinal));
    }

    [Fact]
    public async Task Evaluate_AccountHoldsItsHsmPlaces_IsRefusedUnchargedAndOthersAreServed()
    {
        await using Limited limited = await Limited.StartAsync(carrier, new HsmLimits { CallsOfAccount = 1 });
        (TestUser greedy, ClientRecord record) = await limited.Node.EnrolAsync();
        (TestUser other, ClientRecord others) = await limited.Node.EnrolAsync();
        Stall stall = limited.Node.Hsm.StallAdmission();
        AsyncUnaryCall<EvaluateResponse> held = greedy.Node.EvaluateAsync(record.Evaluate(AttemptId.Draw()), greedy.Token);
        await stall.Reached;

        Refused refused = await Refused.ByAsync(greedy.Node.EvaluateAsync(record.Evaluate(AttemptId.Draw()), greedy.Token));
        await other.EvaluateAsync(others, AttemptId.Draw());
        stall.LetGo();
        await held;

        Assert.Equal("OVERLOADED", refused.Reason);
        Assert.Equal(1u, (await greedy.StoredAsync()).Records[0].AttemptsUsed);
        await greedy.EvaluateAsync(record, AttemptId.Draw());
    }

    [Fact]
    public async Task Evaluate_AccountHoldsItsShareOfTheHsm_WaitsAmongItselfWhileOthersAreServed()
    {
        await using Limited limited = await Limited.StartAsync(carrier, new HsmLimits { PlacesOfAccount = 1, CallsOfAccount = 3 });
        (TestUser greedy, ClientRecord record) = await limited.Node.EnrolAsync();
        (TestUser other, ClientRecord others) = await limited.Node.EnrolAsync();
        Stall stall = limited.Node.Hsm.StallAdmission();
        AsyncUnaryCall<EvaluateResponse> first = greedy.Node.EvaluateAsync(record.Evaluate(AttemptId.Draw()), greedy.Token);
        await stall.Reached;
        int asked = limited.Node.Hsm.Admissions;
        AsyncUnaryCall<EvaluateResponse> second = greedy.Node.EvaluateAsync(record.Evaluate(AttemptId.Draw()), greedy.Token);
        await Eventually.HoldsAsync(() => limited.Node.Clock.Waits.Contains(TimeSpan.FromSeconds(2)));

        await other.EvaluateAsync(others, AttemptId.Draw());
        Assert.Equal(asked + 1, limited.Node.Hsm.Admissions);
        limited.Node.Clock.Advance(TimeSpan.FromSeconds(2));
        Refused refused = await Refused.ByAsync(second);
        stall.LetGo();
        await first;

        Assert.Equal("OVERLOADED", refused.Reason);
        Assert.Equal(1u, (await greedy.StoredAsync()).Records[0].AttemptsUsed);
        await greedy.EvaluateAsync(record, AttemptId.Draw());
    }

    [Fact]
    public async Task Evaluate_AThiefsTokenTakesAllHsmPlacesThatItCan_IsServedWithTheUsersOwnToken()
    {
        await using Limited limited = await Limited.StartAsync(carrier, new HsmLimits { PlacesOfAccount = 10, CallsOfAccount = 11 });
        (TestUser user, ClientRecord record) = await limited.Node.EnrolAsync();
        var held = new List<(Stall Stall, AsyncUnaryCall<PrepareResponse> Call)>();
        while (held.Count < 9)
        {
            held.Add((limited.Node.Hsm.StallAdmission(), PrepareAsThief()));
            await held[^1].Stall.Reached;
        }

        // One of them waits for a place of the thief, and the other one is refused.
        Task<Refused?>[] others = [Refused.IfAsync(PrepareAsThief()), Refused.IfAsync(PrepareAsThief())];
        Assert.Equal("OVERLOADED", (await await Task.WhenAny(others))?.Reason);
        await user.EvaluateAsync(record, AttemptId.Draw());
        held.ForEach(h => h.Stall.LetGo());
        await Task.WhenAll(held.Select(h => h.Call.ResponseAsync));
        Assert.Single(await Task.WhenAll(others), refused => refused is null);

        AsyncUnaryCall<PrepareResponse> PrepareAsThief() => user.Node.PrepareAsync(user.NewRecord().Prepare(), user.TokenOf("thief"));
    }

    [Fact]
    public async Task Evaluate_CallerGoneWhileWaiting_GivesItsHsmPlaceBack()
    {
        await using Limited limited = await Limited.StartAsync(carrier, new HsmLimits { CallsOfAccount = 1 });
        (TestUser user, ClientRecord record) = await limited.Node.EnrolAsync();
        Stall stall = limited.Node.Hsm.StallAdmission();
        await user.GiveUpEvaluateAsync(record, stall);

        await Eventually.HoldsAsync(() => limited.Node.Log.Lines.Any(l => l.StartsWith("Evaluate given up", StringComparison.Ordinal)));
        await user.EvaluateAsync(record, AttemptId.Draw());
    }

    [Fact]
    public async Task Call_AsManyWaitForTheDatabaseAsMay_IsRefusedUnchargedAndAChargeIsStillTakenBack()
    {
        await using Limited limited = await Limited.StartAsync(carrier, new CallLimits(), storeQueue: 1);
        (TestUser user, ClientRecord record) = await limited.Node.EnrolAsync();
        Stall hsm = limited.Node.Hsm.StallEvaluation();
        AsyncUnaryCall<EvaluateResponse> charged = user.Node.EvaluateAsync(record.Evaluate(AttemptId.Draw()), user.Token);
        await hsm.Reached;

        using (await HeldWriter.FillAsync(limited.Node.Store))
        {
            Refused[] refused =
            [
                await Refused.ByAsync(user.Node.EvaluateAsync(record.Evaluate(AttemptId.Draw()), user.Token)),
                await Refused.ByAsync(user.Node.ActivateAsync(record.ActivateMessage(), user.Token)),
            ];

            Assert.All(refused, r =>
                Assert.Equal(("OVERLOADED", StatusCode.ResourceExhausted, TimeSpan.FromSeconds(1)), (r.Reason, r.Status, r.RetryAfter))
            );
            Assert.Equal(1u, (await user.StoredAsync()).Records[0].AttemptsUsed);
            limited.Node.Hsm.FailNext(new HsmException(HsmErrorClass.Session, 0xB3, "C_Decrypt", "gone"));
            hsm.LetGo();
        }

        Assert.Equal("HSM_UNAVAILABLE", (await Refused.ByAsync(charged)).Reason);
        Assert.Equal(0u, (await user.StoredAsync()).Records[0].AttemptsUsed);
        await user.EvaluateAsync(record, AttemptId.Draw());
        Assert.Contains("the attempt's charge was REFUNDED", Assert.Single(limited.Node.Log.TakeWarnings()), StringComparison.Ordinal);
    }

    [Fact]
    public async Task Watch_AsManyAsThereMayBe_TheNextIsRefusedUntilOneEnds()
    {
        await using Limited limited = await Limited.StartAsync(carrier, new CallLimits { Watches = 2 });
        using AsyncServerStreamingCall<HealthCheckResponse> first = await HealthServiceTests.WatchingAsync(limited.Node);
        using (await HealthServiceTests.WatchingAsync(limited.Node))
        {
            RpcException refused = await Assert.ThrowsAsync<RpcException>(() => HealthServiceTests.WatchingAsync(limited.Node));

            Assert.Equal(StatusCode.ResourceExhausted, refused.StatusCode);
        }

        await Eventually.HoldsAsync(async () =>
        {
            try
            {
                using (await HealthServiceTests.WatchingAsync(limited.Node))
                {
                    return true;
                }
            }
            catch (RpcException full) when (full.StatusCode == StatusCode.ResourceExhausted)
            {
                return false;
            }
        });
    }

    [Fact]
    public async Task Watch_AsManyAsAnAddressMayHold_TheNextIsRefusedAndAnotherAddressServed()
    {
        await using Limited limited = await Limited.StartAsync(carrier, new CallLimits { WatchesOfAddress = 1 });
        using GrpcChannel balancer = limited.Node.ChannelFrom(IPAddress.Parse("127.0.0.2"));
        using AsyncServerStreamingCall<HealthCheckResponse> first = await HealthServiceTests.WatchingAsync(limited.Node);

        RpcException refused = await Assert.ThrowsAsync<RpcException>(() => HealthServiceTests.WatchingAsync(limited.Node));
        using AsyncServerStreamingCall<HealthCheckResponse> watched = await HealthServiceTests.WatchingAsync(balancer);

        Assert.Equal(StatusCode.ResourceExhausted, refused.StatusCode);
    }

    [Fact]
    public async Task Prepare_UnderAnotherSetIdWhileTheUserHoldsTheirHsmPlaces_IsRefused()
    {
        await using Limited limited = await Limited.StartAsync(carrier, new HsmLimits { CallsOfAccount = 1 });
        TestUser user = limited.Node.NewUser();
        Stall stall = limited.Node.Hsm.StallAdmission();
        AsyncUnaryCall<PrepareResponse> held = user.Node.PrepareAsync(user.NewRecord().Prepare(), user.Token);
        await stall.Reached;
        PrepareRequest again = user.NewRecord().Prepare();
        again.SetId += ".again-1";

        Refused refused = await Refused.ByAsync(user.Node.PrepareAsync(again, user.Token));
        stall.LetGo();
        await held;

        Assert.Equal("OVERLOADED", refused.Reason);
        await user.Node.PrepareAsync(again, user.Token);
    }

    private static async Task<bool> IsServedAsync(TestUser user)
    {
        try
        {
            await user.DescribeAsync();
            return true;
        }
        catch (RpcException full) when (full.StatusCode == StatusCode.ResourceExhausted)
        {
            return false;
        }
    }
}
