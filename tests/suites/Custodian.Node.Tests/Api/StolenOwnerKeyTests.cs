using Custodian.Node.Tests.Api.Node;
using Google.Protobuf;
using Grpc.Core;

namespace Custodian.Node.Tests.Api;

/// <summary>A thief with a token and the owner key can replace or delete a record, but gets no further guess at its secret.</summary>
public sealed class StolenOwnerKeyTests(TestNode node) : IClassFixture<TestNode>, IDisposable
{
    private const string Answered = "answered";

    public void Dispose() => Assert.Empty(node.Log.TakeWarnings());

    [Fact]
    public async Task AnyCall_SignedByTheStolenOwnerKey_GivesNoAttemptBack()
    {
        (TestUser thief, ClientRecord record) = await node.EnrolAsync();
        (Custody.CustodyClient calls, Metadata token) = (thief.Node, thief.Token);
        ClientRecord own = thief.NewRecord(2);
        AttemptId attempt = AttemptId.Draw();
        await thief.EvaluateAsync(record, AttemptId.Draw());
        ulong sequence = (await thief.EvaluateAsync(record, attempt)).Sequence;

        await ConfirmInEveryWayAsync();
        await ExpectAsync(Answered, calls.EvaluateAsync(record.Evaluate(attempt), token));
        await ExpectAsync(Answered, calls.ActivateAsync(record.ActivateMessage(), token));
        await ExpectAsync("WRONG_STATE", calls.RetireAsync(record.RetireMessage(record), token));
        await ExpectAsync(Answered, calls.PrepareAsync(record.Prepare(), token));
        await ExpectAsync(Answered, calls.DepositAsync(record.DepositMessage(ByteString.CopyFrom(1)), token));

        PrepareResponse prepared = await calls.PrepareAsync(own.Prepare(), token);
        await ExpectAsync(Answered, calls.DepositAsync(own.DepositMessage(prepared.SealedKey, record), token));
        await ExpectAsync(Answered, calls.ActivateAsync(own.ActivateMessage(), token));
        await ConfirmInEveryWayAsync();
        await ExpectAsync("WRONG_STATE", calls.ActivateAsync(record.ActivateMessage(), token));
        await ExpectAsync("BAD_SIGNATURE", calls.RetireAsync(record.RetireMessage(record), token));
        await ExpectAsync("WRONG_STATE", calls.DeleteAsync(record.DeleteMessage(RecordState.Pending), token));

        // A destroyed record has no key, so it allows no guess.
        await calls.DeleteAsync(record.DeleteMessage(RecordState.Superseded), token);
        Refused destroyed = await Refused.ByAsync(calls.EvaluateAsync(record.Evaluate(AttemptId.Draw()), token));
        Assert.Equal(("RECORD_DESTROYED", StatusCode.NotFound), (destroyed.Reason, destroyed.Status));

        async Task ConfirmInEveryWayAsync()
        {
            byte[][] bodies = [SignatureBody.Confirm(attempt, sequence), record.Header.Hash.ToArray()];
            foreach (
                byte[] signature in Enum.GetValues<SignaturePurpose>().SelectMany(_ => bodies, (p, b) => record.Sign(record.Owner, p, b))
            )
            {
                ConfirmRequest confirm = record.ConfirmMessage(attempt, sequence);
                confirm.Signature = ByteString.CopyFrom(signature);
                await ExpectAsync("BAD_SIGNATURE", calls.ConfirmAsync(confirm, token));
            }
        }

        async Task ExpectAsync<T>(string outcome, AsyncUnaryCall<T> call)
        {
            Assert.Equal(outcome, (await Refused.IfAsync(call))?.Reason ?? Answered);
            RecordStatus status = Assert.Single((await thief.DescribeAsync()).Records, r =>
                r.Header.Span.SequenceEqual(record.Header.Bytes.Span)
            );
            Assert.Equal(2U, status.AttemptsUsed);
        }
    }

    [Fact]
    public async Task Replace_ByTheStolenOwnerKey_LeavesTheOldRecordAsFewGuessesAsItHad()
    {
        TestUser thief = node.NewUser();
        ClientRecord record = await thief.EnrolAsync(maxAttempts: 3);
        await thief.EvaluateAsync(record, AttemptId.Draw());

        // The thief knows the secret of the new record, and so can confirm an attempt at it.
        ClientRecord own = await thief.EnrolAsync(2, record, maxAttempts: 100);
        AttemptId attempt = AttemptId.Draw();
        await thief.Node.ConfirmAsync(own.ConfirmMessage(attempt, (await thief.EvaluateAsync(own, attempt)).Sequence), thief.Token);

        Assert.Equal(1U, (await thief.EvaluateAsync(record, AttemptId.Draw())).AttemptsRemaining);
        Assert.Equal(0U, (await thief.EvaluateAsync(record, AttemptId.Draw())).AttemptsRemaining);
        Refused refused = await Refused.ByAsync(thief.Node.EvaluateAsync(record.Evaluate(AttemptId.Draw()), thief.Token));
        Assert.Equal("ATTEMPTS_EXHAUSTED", refused.Reason);
    }
}
