using Custodian.Node.Tests.Api.Node;
using Custodian.Server.Health;
using Custodian.Server.Limits;
using Grpc.Core;

namespace Custodian.Node.Tests.Api;

/// <summary>Tests how often an address, a user and an issuer may call a node, over the network.</summary>
public abstract class CallRateTests(Carrier carrier)
{
    public sealed class OverGrpc() : CallRateTests(Carrier.Grpc);

    public sealed class OverWeb() : CallRateTests(Carrier.WebOverHttp1);

    [Fact]
    public async Task Call_AddressOverItsRate_IsRefusedBeforeItsTokenAndAgainServedWhenTold()
    {
        await using Limited limited = await Limited.StartAsync(carrier, new CallLimits { Address = new Rate(1, 3) });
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
        await using Limited limited = await Limited.StartAsync(carrier, new CallLimits { Account = new Rate(2, 4) });
        (TestUser greedy, ClientRecord record) = await limited.Node.EnrolAsync();
        await greedy.DescribeAsync();

        Refused refused = await Refused.ByAsync(greedy.Node.EvaluateAsync(record.Evaluate(AttemptId.Draw()), greedy.Token));

        Assert.Equal(("OVERLOADED", TimeSpan.FromMilliseconds(500)), (refused.Reason, refused.RetryAfter));
        Assert.Equal(0u, (await greedy.StoredAsync()).Records[0].AttemptsUsed);
        await limited.Node.NewUser().EnrolAsync();
        limited.Node.Clock.Advance(TimeSpan.FromMilliseconds(500));
        await greedy.EvaluateAsync(record, AttemptId.Draw());
    }

    [Fact]
    [Trait("Stage", "node")]
    public async Task Call_AThiefUsesUpTheUsersRate_IsServedWithinTheRateOfItsOwnToken()
    {
        await using Limited limited = await Limited.StartAsync(carrier, new CallLimits { Account = new Rate(10, 20) });
        TestUser user = limited.Node.NewUser();
        Assert.Equal(22, await FloodAsync());

        await user.DescribeAsync();
        await user.DescribeAsync();
        Assert.Equal("OVERLOADED", (await Refused.ByAsync(user.Node.DescribeAsync(ClientRequests.Describe(), user.Token))).Reason);

        limited.Node.Clock.Advance(TimeSpan.FromSeconds(1));
        Assert.Equal(11, await FloodAsync());
        await user.DescribeAsync();

        async Task<int> FloodAsync()
        {
            int answered = 0;
            while (await Refused.IfAsync(user.Node.DescribeAsync(ClientRequests.Describe(), user.TokenOf("thief"))) is null)
            {
                answered++;
            }

            return answered;
        }
    }

    [Fact]
    [Trait("Stage", "node")]
    public async Task Call_IssuerOverItsRate_IsRefusedButWhatAnAccountFloodsIsNotTheIssuers()
    {
        await using Limited limited = await Limited.StartAsync(
            carrier,
            new CallLimits { Account = new Rate(1, 2), Issuer = new Rate(1, 4) }
        );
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

    [Fact]
    public async Task Health_CallsAreRefused_IsAnsweredAnyway()
    {
        await using Limited limited = await Limited.StartAsync(
            carrier,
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

    /// <summary>
    /// Each attempt and each record adds permanent entries to the audit log, so their rate is limited. Confirm is not limited, because it
    /// ends attempts.
    /// </summary>
    [Fact]
    public async Task Evaluate_OverAndOverWithConfirms_IsHeldToTheRateOfWritesAndConfirmIsNot()
    {
        await using Limited limited = await Limited.StartAsync(carrier, new CallLimits { AccountWrites = new Rate(20, 4, Seconds: 60) });
        (TestUser user, ClientRecord record) = await limited.Node.EnrolAsync();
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

    [Fact]
    public async Task SetAddresses_PastTheRateOfUnsignedWrites_IsOverloadedOnlyIfItChangesSomething_AndTheOwnerCanEnrol()
    {
        await using Limited limited = await Limited.StartAsync(carrier, new CallLimits { AccountWrites = new Rate(1, 1, Seconds: 60) });
        limited.Node.Store.NoticeWays = new(Mail: true, []);
        TestUser user = limited.Node.NewUser();
        NoticeState first = await user.Node.SetAddressesAsync(ClientRequests.SetAddresses("ann@example.com"), user.Token);

        Refused refused = await Refused.ByAsync(user.Node.SetAddressesAsync(ClientRequests.SetAddresses(), user.Token));

        Assert.Equal("OVERLOADED", refused.Reason);
        Assert.Equal(first, await user.Node.SetAddressesAsync(ClientRequests.SetAddresses("ann@example.com"), user.Token));
        await user.EnrolAsync();
    }

    /// <summary>A user has an account for each set_id, also for those of fresh starts. The limits are of the user.</summary>
    [Fact]
    public async Task Deposit_UnderAnotherSetId_IsHeldToTheSameRateOfWrites()
    {
        await using Limited limited = await Limited.StartAsync(carrier, new CallLimits { AccountWrites = new Rate(20, 1, Seconds: 60) });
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
}
