using Custodian.Node.Tests.Api.Node;
using Google.Protobuf;
using Grpc.Core;

namespace Custodian.Node.Tests.Api;

/// <summary>A call that was valid once gains nothing if it comes again later, at another node, or in another form.</summary>
[Trait("Database", "Both")]
public sealed class ReplayTests(TestNode node) : IClassFixture<TestNode>, IDisposable
{
    public void Dispose() => Assert.Empty(node.Log.TakeWarnings());

    [Fact]
    public async Task Confirm_ReplayedAfterNewAttempts_GivesNoneOfThemBack()
    {
        TestUser user = node.NewUser();
        ClientRecord record = await user.EnrolAsync(maxAttempts: 3);
        AttemptId attempt = AttemptId.Draw();
        ConfirmRequest confirm = record.ConfirmMessage(attempt, (await user.EvaluateAsync(record, attempt)).Sequence);
        await user.Node.ConfirmAsync(confirm, user.Token);

        for (uint guesses = 1; guesses <= 3; guesses++)
        {
            await user.EvaluateAsync(record, AttemptId.Draw());

            Assert.Equal(3 - guesses, (await user.Node.ConfirmAsync(confirm, user.Token)).AttemptsRemaining);
            Assert.Equal(guesses, (await StatusAsync(user)).AttemptsUsed);
        }

        Refused refused = await Refused.ByAsync(user.Node.EvaluateAsync(record.Evaluate(AttemptId.Draw()), user.Token));
        Assert.Equal(("ATTEMPTS_EXHAUSTED", StatusCode.FailedPrecondition), (refused.Reason, refused.Status));
        Assert.Equal(3U, (await StatusAsync(user)).AttemptsUsed);
    }

    [Fact]
    public async Task Confirm_OfAnotherNode_GivesNothingBackHere()
    {
        (TestUser user, ClientRecord record) = await node.EnrolAsync();
        AttemptId attempt = AttemptId.Draw();
        ConfirmRequest confirm = record.ConfirmMessage(attempt, (await user.EvaluateAsync(record, attempt)).Sequence);
        byte[] body = SignatureBody.Confirm(attempt, confirm.Sequence);
        NodeId other = NodeId.Parse("node-b.example");
        confirm.Signature = ByteString.CopyFrom(record.Sign(record.Confirmer, SignaturePurpose.Confirm, body, other));

        Refused refused = await Refused.ByAsync(user.Node.ConfirmAsync(confirm, user.Token));

        Assert.Equal("BAD_SIGNATURE", refused.Reason);
        Assert.Equal(1U, (await StatusAsync(user)).AttemptsUsed);
    }

    [Fact]
    public async Task Deposit_ReplayedAfterItsRecordWasDestroyed_BringsNothingBack()
    {
        TestUser user = node.NewUser();
        (ClientRecord first, DepositRequest retired) = await EnrolAsync(user, 1);
        (ClientRecord second, DepositRequest deleted) = await EnrolAsync(user, 2, first);

        await user.Node.RetireAsync(first.RetireMessage(second), user.Token);
        await AssertDestroyedAsync(retired);
        await user.Node.DeleteAsync(second.DeleteMessage(RecordState.Active), user.Token);
        await AssertDestroyedAsync(retired);
        await AssertDestroyedAsync(deleted);

        Assert.Equal([RecordState.Destroyed, RecordState.Destroyed], (await user.DescribeAsync()).Records.Select(r => r.State));

        async Task AssertDestroyedAsync(DepositRequest deposit)
        {
            DescribeResponse before = await user.DescribeAsync();
            Refused refused = await Refused.ByAsync(user.Node.DepositAsync(deposit, user.Token));
            Assert.Equal(("RECORD_DESTROYED", StatusCode.NotFound), (refused.Reason, refused.Status));
            Assert.Equal(before, await user.DescribeAsync());
        }
    }

    [Fact]
    public async Task Deposit_ReplayedWithMoreAttemptsInItsHeader_IsRecordConflict()
    {
        TestUser user = node.NewUser();
        (ClientRecord record, DepositRequest deposit) = await EnrolAsync(user, 1);
        RecordHeader header = RecordHeader.Parser.ParseFrom(deposit.Header);
        header.MaxAttempts = 100;
        deposit.Header = header.ToByteString();

        Refused refused = await Refused.ByAsync(user.Node.DepositAsync(deposit, user.Token));

        Assert.Equal("RECORD_CONFLICT", refused.Reason);
        Assert.Equal(record.Header.Bytes.ToArray(), (await StatusAsync(user)).Header.ToByteArray());
    }

    [Fact]
    public async Task Deposit_ReplayedByAnotherUser_IsRefused()
    {
        (_, DepositRequest deposit) = await EnrolAsync(node.NewUser(), 1);
        TestUser stranger = node.NewUser();

        Refused refused = await Refused.ByAsync(stranger.Node.DepositAsync(deposit, stranger.Token));

        Assert.Equal(("INVALID_REQUEST", "header.account_id"), (refused.Reason, refused.Field));
        Assert.Empty((await stranger.DescribeAsync()).Records);
    }

    [Theory]
    [InlineData(false)]
    [InlineData(true)]
    public async Task Deposit_OverAFreshPendingRecord_LeavesIt(bool isNamed)
    {
        TestUser user = node.NewUser();
        ClientRecord pending = await user.DepositAsync();
        ClientRecord late = user.NewRecord(2);
        PrepareResponse prepared = await user.Node.PrepareAsync(late.Prepare(), user.Token);
        DepositRequest deposit = late.DepositMessage(prepared.SealedKey, replacesPending: isNamed ? pending.Id : null);

        Refused refused = await Refused.ByAsync(user.Node.DepositAsync(deposit, user.Token));

        Assert.Equal("PENDING_EXISTS", refused.Reason);
        Assert.Equal(pending.Header.Bytes.ToArray(), (await StatusAsync(user)).Header.ToByteArray());
    }

    [Fact]
    public async Task Delete_SignedForPendingAndLate_LeavesTheActiveRecord()
    {
        (TestUser user, ClientRecord record) = await node.EnrolAsync();
        DeleteRequest late = record.DeleteMessage(RecordState.Pending);

        Refused refused = await Refused.ByAsync(user.Node.DeleteAsync(late, user.Token));
        late.State = RecordState.Active;
        Refused relabelled = await Refused.ByAsync(user.Node.DeleteAsync(late, user.Token));

        Assert.Equal(("WRONG_STATE", StatusCode.FailedPrecondition), (refused.Reason, refused.Status));
        Assert.Equal("BAD_SIGNATURE", relabelled.Reason);
        Assert.Equal(record.MaskedShare, (await user.EvaluateAsync(record, AttemptId.Draw())).MaskedShare.ToByteArray());
    }

    private static async Task<(ClientRecord Record, DepositRequest Sent)> EnrolAsync(
        TestUser user,
        ulong generation,
        ClientRecord? replaced = null
    )
    {
        ClientRecord record = user.NewRecord(generation);
        PrepareResponse prepared = await user.Node.PrepareAsync(record.Prepare(), user.Token);
        DepositRequest deposit = record.DepositMessage(prepared.SealedKey, replaced);
        await user.Node.DepositAsync(deposit, user.Token);
        await user.Node.ActivateAsync(record.ActivateMessage(), user.Token);
        return (record, deposit);
    }

    private static async Task<RecordStatus> StatusAsync(TestUser user) => Assert.Single((await user.DescribeAsync()).Records);
}
