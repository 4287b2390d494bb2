using System.Net;
using Custodian.Hosting.Health;
using Custodian.Hosting.Limits;
using Custodian.Node.Calls;
using Custodian.Node.Tests.Api.Node;
using Custodian.Node.Tests.Records;
using Custodian.Pkcs11;
using Custodian.Protocol;
using Custodian.Protocol.Wire;
using Custodian.Storage.Sqlite;
using Grpc.Core;
using Grpc.Health.V1;
using Grpc.Net.Client;
using Microsoft.Data.Sqlite;

namespace Custodian.Node.Tests.Api;

/// <summary>
/// Tests each limit of a node over the network. A caller over the limit gets OVERLOADED at once, with the time to wait, and the call has no
/// effect.
/// </summary>
public sealed class CallLimitTests
{
    [Fact]
    public async Task Call_AddressOverItsRate_IsRefusedBeforeItsTokenAndAgainServedWhenTold()
    {
        await using Limited limited = await Limited.StartAsync(new CallLimits { Address = new Rate(1, 3) });
        TestUser user = limited.Node.NewUser();
        await user.DescribeAsync();
        await user.DescribeAsync();
        await Refused.ByAsync(user.Node.DescribeAsync(ClientRequests.Describe(), new Metadata()));

        Refused[] refused =
        [
            await Refused.ByAsync(user.Node.DescribeAsync(ClientRequests.Describe(), new Metadata())),
            await Refused.ByAsync(user.Node.DescribeAsync(ClientRequests.Describe(), user.Token)),
        ];

        Assert.All(refused, r =>
            Assert.Equal(("OVERLOADED", StatusCode.ResourceExhausted, TimeSpan.FromSeconds(1)), (r.Reason, r.Status, r.RetryAfter))
        );
        Assert.Equal(3, limited.Node.Access.Checks);
        limited.Node.Clock.Advance(TimeSpan.FromSeconds(1));
        await user.DescribeAsync();
    }

    [Fact]
    public async Task Call_AccountOverItsRate_IsRefusedAndItsNeighbourServed()
    {
        await using Limited limited = await Limited.StartAsync(new CallLimits { Account = new Rate(2, 4) });
        TestUser greedy = limited.Node.NewUser();
        ClientRecord record = await greedy.EnrolAsync();
        await greedy.DescribeAsync();

        Refused refused = await Refused.ByAsync(greedy.Node.EvaluateAsync(record.Evaluate(AttemptId.Draw()), greedy.Token));

        Assert.Equal(("OVERLOADED", TimeSpan.FromMilliseconds(500)), (refused.Reason, refused.RetryAfter));
        Assert.Equal(0u, (await greedy.StoredAsync()).Records[0].AttemptsUsed);
        await limited.Node.NewUser().EnrolAsync();
        limited.Node.Clock.Advance(TimeSpan.FromMilliseconds(500));
        await greedy.EvaluateAsync(record, AttemptId.Draw());
    }

    [Fact]
    public async Task Call_IssuerOverItsRate_IsRefusedButWhatAnAccountFloodsIsNotTheIssuers()
    {
        await using Limited limited = await Limited.StartAsync(new CallLimits { Account = new Rate(1, 2), Issuer = new Rate(1, 4) });
        TestUser greedy = limited.Node.NewUser();
        await greedy.DescribeAsync();
        await greedy.DescribeAsync();
        for (int i = 0; i < 20; i++)
        {
            await Refused.ByAsync(greedy.Node.DescribeAsync(ClientRequests.Describe(), greedy.Token));
        }

        await limited.Node.NewUser().DescribeAsync();
        await limited.Node.NewUser().DescribeAsync();
        TestUser late = limited.Node.NewUser();

        Assert.Equal("OVERLOADED", (await Refused.ByAsync(late.Node.DescribeAsync(ClientRequests.Describe(), late.Token))).Reason);
    }

    [Theory]
    [InlineData(1, 0)]
    [InlineData(0, 1)]
    public async Task Call_AsManyAtOnceAsThereMayBe_TheNextIsRefusedUntilOneEnds(int calls, int ofAddress)
    {
        await using Limited limited = await Limited.StartAsync(new CallLimits { Calls = calls, CallsOfAddress = ofAddress });
        TestUser user = limited.Node.NewUser();
        ClientRecord record = await user.EnrolAsync();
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
        await using Limited limited = await Limited.StartAsync(new CallLimits { Calls = 3 });
        TestNode node = limited.Node;
        TestUser user = node.NewUser();
        ClientRecord record = await user.EnrolAsync();
        DeleteRequest delete = record.DeleteMessage(RecordState.Active);
        using (SqliteConnection backup = Patient.Connect(node.DatabaseFile))
        {
            backup.Run("BEGIN");
            backup.Number("SELECT count(*) FROM records");
            int checks = node.Access.Checks;
            Task<Refused>[] deletes = [.. Enumerable.Range(0, 3).Select(_ => Refused.ByAsync(user.Node.DeleteAsync(delete, user.Token)))];

            // The time of a call runs when its token is checked.
            await Eventually.HoldsAsync(() => node.Access.Checks == checks + 3);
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
        await using Limited limited = await Limited.StartAsync(new HsmLimits { CallsOfAccount = 1 });
        TestUser greedy = limited.Node.NewUser();
        ClientRecord record = await greedy.EnrolAsync();
        TestUser other = limited.Node.NewUser();
        ClientRecord others = await other.EnrolAsync();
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
        await using Limited limited = await Limited.StartAsync(new HsmLimits { PlacesOfAccount = 1, CallsOfAccount = 3 });
        TestUser greedy = limited.Node.NewUser();
        ClientRecord record = await greedy.EnrolAsync();
        TestUser other = limited.Node.NewUser();
        ClientRecord others = await other.EnrolAsync();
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
    public async Task Evaluate_CallerGoneWhileWaiting_GivesItsHsmPlaceBack()
    {
        await using Limited limited = await Limited.StartAsync(new HsmLimits { CallsOfAccount = 1 });
        TestUser user = limited.Node.NewUser();
        ClientRecord record = await user.EnrolAsync();
        Stall stall = limited.Node.Hsm.StallAdmission();
        await user.GiveUpEvaluateAsync(record, stall);

        await Eventually.HoldsAsync(() => limited.Node.Log.Lines.Any(l => l.StartsWith("Evaluate given up", StringComparison.Ordinal)));
        await user.EvaluateAsync(record, AttemptId.Draw());
    }

    [Fact]
    public async Task Call_AsManyWaitForTheDatabaseAsMay_IsRefusedUnchargedAndAChargeIsStillTakenBack()
    {
        await using Limited limited = await Limited.StartAsync(new CallLimits(), storeQueue: 1);
        TestUser user = limited.Node.NewUser();
        ClientRecord record = await user.EnrolAsync();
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
    public async Task Health_CallsAreRefused_IsAnsweredAllTheSame()
    {
        await using Limited limited = await Limited.StartAsync(
            new CallLimits
            {
                Address = new Rate(1, 1),
                Issuer = new Rate(1, 1),
                Account = new Rate(1, 1),
            }
        );
        TestUser user = limited.Node.NewUser();
        await user.DescribeAsync();
        await Refused.ByAsync(user.Node.DescribeAsync(ClientRequests.Describe(), user.Token));
        limited.Node.Readiness.Holds(ReadinessPart.Start);

        for (int i = 0; i < 20; i++)
        {
            Assert.True(await HealthServiceTests.IsServingAsync(limited.Node));
        }
    }

    [Fact]
    public async Task Watch_AsManyAsThereMayBe_TheNextIsRefusedUntilOneEnds()
    {
        await using Limited limited = await Limited.StartAsync(new CallLimits { Watches = 2 });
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
        await using Limited limited = await Limited.StartAsync(new CallLimits { WatchesOfAddress = 1 });
        using GrpcChannel balancer = limited.Node.ChannelFrom(IPAddress.Parse("127.0.0.2"));
        using AsyncServerStreamingCall<HealthCheckResponse> first = await HealthServiceTests.WatchingAsync(limited.Node);

        RpcException refused = await Assert.ThrowsAsync<RpcException>(() => HealthServiceTests.WatchingAsync(limited.Node));
        using AsyncServerStreamingCall<HealthCheckResponse> watched = await HealthServiceTests.WatchingAsync(balancer);

        Assert.Equal(StatusCode.ResourceExhausted, refused.StatusCode);
    }

    /// <summary>
    /// Each attempt and each record adds permanent entries to the audit log, so their rate is limited. Confirm is not limited, because it
    /// ends attempts.
    /// </summary>
    [Fact]
    public async Task Evaluate_OverAndOverWithConfirms_IsHeldToTheRateOfWritesAndConfirmIsNot()
    {
        await using Limited limited = await Limited.StartAsync(new CallLimits { AccountWrites = new Rate(20, 4, Seconds: 60) });
        TestUser user = limited.Node.NewUser();
        ClientRecord record = await user.EnrolAsync();
        for (int i = 0; i < 3; i++)
        {
            await CycleAsync(user, record);
        }

        int entries = (await user.AuditedAsync()).Count;
        Refused refused = await Refused.ByAsync(user.Node.EvaluateAsync(record.Evaluate(AttemptId.Draw()), user.Token));
        Assert.Equal(("OVERLOADED", TimeSpan.FromSeconds(3)), (refused.Reason, refused.RetryAfter));
        Assert.Equal("OVERLOADED", (await Refused.ByAsync(DepositAsync(user, user.NewRecord(2), record))).Reason);
        Assert.Equal(0u, (await user.StoredAsync()).Records[0].AttemptsUsed);
        Assert.Equal(entries, (await user.AuditedAsync()).Count);
        await limited.Node.NewUser().EnrolAsync();

        limited.Node.Clock.Advance(TimeSpan.FromSeconds(3));
        await CycleAsync(user, record);
        await user.Node.DeleteAsync(record.DeleteMessage(RecordState.Active), user.Token);
    }

    /// <summary>A user has an account for each set_id, also for those under which users start over. The limits are of the user.</summary>
    [Fact]
    public async Task Deposit_UnderAnotherSetId_IsHeldToTheSameRateOfWrites()
    {
        await using Limited limited = await Limited.StartAsync(new CallLimits { AccountWrites = new Rate(20, 1, Seconds: 60) });
        TestUser user = limited.Node.NewUser();
        await user.DepositAsync();
        SetId again = SetId.Parse($"{ClientRecord.Set}.again-1");
        ClientRecord record = user.NewRecordIn(again);
        PrepareRequest prepare = record.Prepare();
        prepare.SetId = again.Value;
        PrepareResponse prepared = await user.Node.PrepareAsync(prepare, user.Token);
        DepositRequest deposit = record.DepositMessage(prepared.SealedKey);
        deposit.SetId = again.Value;

        Assert.Equal("OVERLOADED", (await Refused.ByAsync(user.Node.DepositAsync(deposit, user.Token))).Reason);

        limited.Node.Clock.Advance(TimeSpan.FromSeconds(3));
        await user.Node.DepositAsync(deposit, user.Token);
    }

    [Fact]
    public async Task Prepare_UnderAnotherSetIdWhileTheUserHoldsTheirHsmPlaces_IsRefused()
    {
        await using Limited limited = await Limited.StartAsync(new HsmLimits { CallsOfAccount = 1 });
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

    private static async Task CycleAsync(TestUser user, ClientRecord record)
    {
        AttemptId attempt = AttemptId.Draw();
        EvaluateResponse answer = await user.EvaluateAsync(record, attempt);
        await user.Node.ConfirmAsync(record.ConfirmMessage(attempt, answer.Sequence), user.Token);
    }

    private static AsyncUnaryCall<DepositResponse> DepositAsync(TestUser user, ClientRecord record, ClientRecord replaced)
    {
        PrepareResponse prepared = user.Node.Prepare(record.Prepare(), user.Token);
        return user.Node.DepositAsync(record.DepositMessage(prepared.SealedKey, replaced), user.Token);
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
