using Custodian.Core.Requests;
using Custodian.Core.Rules;
using Custodian.Protocol.Wire;
using Custodian.Server.Calls;
using Custodian.Server.Log;

namespace Custodian.Node.Calls;

/// <summary>
/// The calls that change a record without the HSM (protocol.md section 11). Each is one transaction, so a crash leaves all of it or
/// nothing. Sending the same call again has no further effect. A node that may be behind refuses to change a record's state, because its operator may put
/// the newer database back, which would undo that.
/// </summary>
internal sealed class RecordFlow(NodeProfile profile, NodeStore store, OwnLog log)
{
    private delegate Decision<StateAnswer> Rule<TCall>(Account account, TCall call, AccountId id, NodeId node);

    internal Task<Outcome<ActivateResponse>> ActivateAsync(ActivateRequest wire, Caller caller, CallScope scope) =>
        DecideAsync(
            profile.NameOf(caller, wire.SetId),
            RequestParser.Activate(wire),
            scope,
            ActivateRule.Decide,
            answer => new ActivateResponse { State = answer.State }
        );

    internal Task<Outcome<ConfirmResponse>> ConfirmAsync(ConfirmRequest wire, Caller caller, CallScope scope) =>
        DecideAsync(
            profile.NameOf(caller, wire.SetId),
            RequestParser.Confirm(wire),
            scope,
            ConfirmRule.Decide,
            answer => new ConfirmResponse { State = answer.State, AttemptsRemaining = answer.AttemptsRemaining }
        );

    internal Task<Outcome<RetireResponse>> RetireAsync(RetireRequest wire, Caller caller, CallScope scope) =>
        DecideAsync(profile.NameOf(caller, wire.SetId), RequestParser.Retire(wire), scope, RetireRule.Decide, _ => new RetireResponse());

    internal Task<Outcome<DeleteResponse>> DeleteAsync(DeleteRequest wire, Caller caller, CallScope scope) =>
        DecideAsync(profile.NameOf(caller, wire.SetId), RequestParser.Delete(wire), scope, DeleteRule.Decide, _ => new DeleteResponse());

    /// <summary>The newer database would keep these attempts charged, but so would a refusal.</summary>
    private static bool OnlyGivesAttemptsBack<TCall>(Account account, TCall call) =>
        call is ConfirmCall confirm && account.Find(confirm.Record)?.State != RecordState.Pending;

    private async Task<Outcome<TResponse>> DecideAsync<TCall, TResponse>(
        AccountName name,
        TCall call,
        CallScope scope,
        Rule<TCall> rule,
        Func<StateAnswer, TResponse> toResponse
    )
        where TResponse : class
    {
        Decision<StateAnswer> decision = await store.DecideAsync(
            name,
            account =>
                log.IsWhole || OnlyGivesAttemptsBack(account, call)
                    ? rule(account, call, name.Id, profile.Node).By(scope.Login)
                    : Decision<StateAnswer>.Refuse(RefusalReason.StorageUnavailable),
            scope.Waiting
        );
        return decision.Refusal is { } refusal ? refusal : toResponse(decision.Answer!);
    }
}
