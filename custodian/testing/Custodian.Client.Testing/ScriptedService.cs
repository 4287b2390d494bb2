using Custodian.Core;
using Custodian.Protocol.Wire;
using Grpc.Core;

namespace Custodian.Client.Testing;

/// <summary>The gRPC face of a <see cref="ScriptedNode"/>.</summary>
internal sealed class ScriptedService(ScriptedNode node) : Custody.CustodyBase
{
    private const int ClockSkewSeconds = 60;

    private readonly NodeFlows _flows = node.Flows;

    public override Task<PrepareResponse> Prepare(PrepareRequest request, ServerCallContext context) =>
        Answer("Prepare", request.SetId, context, name => _flows.Prepare(name, request), node.Script.Prepare);

    public override Task<DepositResponse> Deposit(DepositRequest request, ServerCallContext context) =>
        Answer("Deposit", request.SetId, context, name => _flows.Deposit(name, request));

    public override Task<ActivateResponse> Activate(ActivateRequest request, ServerCallContext context) =>
        Answer("Activate", request.SetId, context, name => _flows.Activate(name, request), node.Script.Activate);

    public override Task<DescribeResponse> Describe(DescribeRequest request, ServerCallContext context) =>
        Answer("Describe", request.SetId, context, _flows.Describe, node.Script.Describe, _flows.Describe);

    public override Task<EvaluateResponse> Evaluate(EvaluateRequest request, ServerCallContext context) =>
        Answer(
            "Evaluate",
            request.SetId,
            context,
            name => _flows.Evaluate(name, request),
            answer => node.Script.Evaluate(request, answer),
            (sheet, set) => _flows.Evaluate(sheet, set, request)
        );

    public override Task<ConfirmResponse> Confirm(ConfirmRequest request, ServerCallContext context) =>
        Answer("Confirm", request.SetId, context, name => _flows.Confirm(name, request), node.Script.Confirm);

    public override Task<RetireResponse> Retire(RetireRequest request, ServerCallContext context) =>
        Answer("Retire", request.SetId, context, name => _flows.Retire(name, request));

    public override Task<DeleteResponse> Delete(DeleteRequest request, ServerCallContext context) =>
        Answer("Delete", request.SetId, context, name => _flows.Delete(name, request));

    public override Task<HistoryResponse> History(HistoryRequest request, ServerCallContext context) =>
        node.Script.History is { } history ? Answer("History", request.SetId, context, _ => history(request))
        : node.Store.History is { } kept ? Answer("History", request.SetId, context, name => kept.Read(name.Id, request.Before))
        : base.History(request, context);

    public override Task<EndLoginsResponse> EndLogins(EndLoginsRequest request, ServerCallContext context) =>
        Answer("EndLogins", request.SetId, context, _ => EndOlderLogins(context));

    public override Task<NoticeState> GetNotices(GetNoticesRequest request, ServerCallContext context) =>
        Answer("GetNotices", request.SetId, context, _ => node.Notices.Get(LoginOf(context)));

    public override Task<NoticeState> SetAddresses(SetAddressesRequest request, ServerCallContext context) =>
        Answer("SetAddresses", request.SetId, context, _ => node.Notices.Set(LoginOf(context), request.Addresses, request.Language));

    public override Task<NoticeState> SendTestMail(SendTestMailRequest request, ServerCallContext context) =>
        Answer("SendTestMail", request.SetId, context, _ => node.Notices.Get(LoginOf(context)));

    public override Task<SheetsResponse> Sheets(SheetsRequest request, ServerCallContext context) =>
        Answer("Sheets", request.SetId, context, _flows.Sheets, node.Script.Sheets);

    public override Task<SheetStatus> Claim(SheetRequest request, ServerCallContext context) =>
        Answer(
            "Claim",
            request.SetId,
            context,
            _ => throw RefusedCall.Because(RefusalReason.ScopeMissing),
            node.Script.SheetStatus,
            (sheet, set) => _flows.Claim(sheet, set, request)
        );

    public override Task<SheetStatus> Stop(SheetRequest request, ServerCallContext context) =>
        Answer("Stop", request.SetId, context, name => _flows.Stop(name, request), node.Script.SheetStatus);

    public override Task<SheetStatus> Resume(SheetRequest request, ServerCallContext context) =>
        Answer("Resume", request.SetId, context, name => _flows.Resume(name, request), node.Script.SheetStatus);

    private static TestTokens.Claims LoginOf(ServerCallContext context) => TestTokens.Read(TokenOf(context))!;

    private static string TokenOf(ServerCallContext context) => context.RequestHeaders.GetValue("authorization")?["Bearer ".Length..] ?? "";

    private EndLoginsResponse EndOlderLogins(ServerCallContext context)
    {
        node.EndedLogins.EndBefore(LoginOf(context));
        return new EndLoginsResponse();
    }

    /// <summary>Answers a call, with the faults that the node's script asks for.</summary>
    /// <param name="method">The name of the call.</param>
    /// <param name="set">The set that the request names.</param>
    /// <param name="context">The call, with its token.</param>
    /// <param name="byLogin">The answer to a user's login.</param>
    /// <param name="lie">Changes the honest answer; null for none.</param>
    /// <param name="byToken">The answer to a sheet's token; null if such a token does not allow the call.</param>
    private async Task<T> Answer<T>(
        string method,
        string set,
        ServerCallContext context,
        Func<AccountName, T> byLogin,
        Action<T>? lie = null,
        Func<OwnSheet, SetId, T>? byToken = null
    )
    {
        node.Script.Calls.Enqueue(method);
        await node.Script.Before(method, context.CancellationToken);
        T answer = AnswerHonestly(TokenOf(context), set, byLogin, byToken);
        lie?.Invoke(answer);
        await node.Script.After(method);
        if (node.Script.LosesAnswer(method))
        {
            context.GetHttpContext().Abort();
        }

        return answer;
    }

    private T AnswerHonestly<T>(string token, string set, Func<AccountName, T> byLogin, Func<OwnSheet, SetId, T>? byToken)
    {
        try
        {
            if (KeyToken.Read(token, KeyToken.SheetType) is not { } ofSheet)
            {
                return byLogin(AccountOf(Served(set), token));
            }

            node.Script.CheckToken(token);
            OwnSheet sheet = SheetOf(ofSheet);
            return byToken is null ? throw RefusedCall.Because(RefusalReason.ScopeMissing) : byToken(sheet, Served(set));
        }
        catch (RefusedException refused)
        {
            throw RefusedCall.Of(refused.Refusal);
        }
    }

    private SetId Served(string set) =>
        SetId.TryParse(set, out SetId id) && id.IsServedWith([node.Set])
            ? id
            : throw RefusedException.Invalid("set_id", "one of the sets that this node serves");

    /// <summary>Only a token with a known key and a good signature learns why it is refused.</summary>
    private OwnSheet SheetOf(KeyToken token)
    {
        if (node.Store.FindSheet(token.PublicKey) is not { } sheet || !token.IsSigned())
        {
            throw RefusedCall.Because(RefusalReason.TokenRejected);
        }

        DateTimeOffset now = TimeProvider.System.GetUtcNow();
        long seconds = now.ToUnixTimeSeconds();
        return token.Audience != node.Id.Value
                ? throw RefusedCall.Because(RefusalReason.TokenRejected, field: "aud", expected: node.Id.Value)
            : token.Expires - token.Issued is < 1 or > LoginToken.LongestLifeSeconds
                ? throw RefusedCall.Because(RefusalReason.TokenRejected, field: "exp", expected: "1 to 600 s after iat")
            : token.Issued > seconds + ClockSkewSeconds || token.Expires < seconds - ClockSkewSeconds
                ? throw RefusedCall.Because(RefusalReason.TokenRejected, field: "iat", expected: "the present", serverTime: now)
            : sheet;
    }

    private AccountName AccountOf(SetId set, string token)
    {
        node.Script.CheckToken(token);
        if (TestTokens.Read(token) is not { } claims || claims.Audience != node.Id.Value)
        {
            throw RefusedCall.Because(RefusalReason.TokenRejected);
        }

        node.EndedLogins.RefuseIfEnded(claims);
        return new AccountName(set, claims.Issuer, claims.Subject);
    }
}
