using Custodian.Node.Tests.Api.Node;
using Google.Protobuf;
using Grpc.Core;

namespace Custodian.Node.Tests.Sheets;

/// <summary>A user's sheet, and the calls of its owner and of its holder at one node.</summary>
internal sealed class TestSheet(TestNode node, TestUser user, ClientSheet sheet)
{
    internal ClientSheet Sheet => sheet;

    internal string Set => sheet.Name.Set.Value;

    /// <summary>The sheet's token, for the node's present time.</summary>
    internal Metadata Token => Bearer(KeyToken.Sign(sheet.ClaimKey, ClientRecord.Node.Value, node.Clock.GetUtcNow()));

    internal SheetRequest Request => new() { SetId = Set, RecordId = ByteString.CopyFrom(sheet.Id.ToArray()) };

    internal static Metadata Bearer(string token) => new() { { "authorization", $"Bearer {token}" } };

    /// <summary>A sheet that is not deposited yet.</summary>
    internal static TestSheet Of(
        TestNode node,
        TestUser user,
        SheetKind kind = SheetKind.Trusted,
        double days = 7,
        int number = 3,
        ulong generation = 1,
        SigningKey? claimKey = null
    ) => new(node, user, new ClientSheet(kind, TimeSpan.FromDays(days), user.Subject, number, generation, claimKey));

    /// <summary>The reason of a call's refusal with its field, or "OK".</summary>
    internal static async Task<string> ResultAsync<T>(AsyncUnaryCall<T> call) =>
        await Refused.IfAsync(call) is { } refused ? $"{refused.Reason} {refused.Field}".TrimEnd() : "OK";

    /// <summary>Runs Prepare, and makes the Deposit.</summary>
    internal async Task<DepositRequest> PrepareAsync()
    {
        PrepareRequest prepare = sheet.Record.Prepare();
        prepare.SetId = Set;
        DepositRequest deposit = sheet.Record.DepositMessage((await user.Node.PrepareAsync(prepare, user.Token)).SealedKey);
        (deposit.SetId, deposit.ClaimSignature) = (Set, ByteString.CopyFrom(sheet.ClaimSignature()));
        return deposit;
    }

    internal async Task<string> TryDepositAsync() => await ResultAsync(user.Node.DepositAsync(await PrepareAsync(), user.Token));

    internal async Task<TestSheet> DepositAsync()
    {
        Assert.Equal(RecordState.Active, (await user.Node.DepositAsync(await PrepareAsync(), user.Token)).State);
        return this;
    }

    /// <summary>All that its token sees.</summary>
    internal async Task<RecordStatus> DescribeAsync() => Assert.Single((await Describe(Token)).Records);

    internal AsyncUnaryCall<DescribeResponse> Describe(Metadata token) =>
        user.Node.DescribeAsync(new DescribeRequest { SetId = Set }, token);

    internal AsyncUnaryCall<SheetStatus> Claim() => user.Node.ClaimAsync(Request, Token);

    internal AsyncUnaryCall<SheetStatus> Stop() => user.Node.StopAsync(Request, user.Token);

    internal AsyncUnaryCall<SheetStatus> Resume() => user.Node.ResumeAsync(Request, user.Token);

    internal AsyncUnaryCall<EvaluateResponse> EvaluateByToken() => user.Node.EvaluateAsync(Evaluation(), Token);

    internal AsyncUnaryCall<EvaluateResponse> EvaluateByLogin()
    {
        EvaluateRequest request = Evaluation();
        request.ClaimSignature = ByteString.CopyFrom(sheet.EvaluateSignature(AttemptId.Read(request.AttemptId.Span), request.Blinded.Span));
        return user.Node.EvaluateAsync(request, user.Token);
    }

    /// <summary>An Evaluate without a claim_signature.</summary>
    internal EvaluateRequest Evaluation()
    {
        EvaluateRequest request = sheet.Record.Evaluate(AttemptId.Draw());
        request.SetId = Set;
        return request;
    }

    internal AsyncUnaryCall<DeleteResponse> Delete()
    {
        DeleteRequest request = sheet.Record.DeleteMessage(RecordState.Active);
        request.SetId = Set;
        return user.Node.DeleteAsync(request, user.Token);
    }
}
