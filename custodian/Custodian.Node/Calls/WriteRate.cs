using Custodian.Server.Calls;
using Custodian.Server.Limits;

namespace Custodian.Node.Calls;

/// <summary>Limits how fast a user can make the audit log grow, in all accounts together.</summary>
internal sealed class WriteRate(CallRates rates)
{
    /// <summary>
    /// Replaces the decision by OVERLOADED if it is a new attempt, a sheet's Evaluate or a new record, and comes too soon. Other entries can only follow these,
    /// a few for each, so they need no limit. Therefore a thief of a token cannot keep the owner from a Confirm, Activate, Delete or Stop.
    /// </summary>
    internal Decision<T> Limit<T>(CallScope scope, Decision<T> decision)
        where T : class =>
        decision.Change?.Event.Kind
            is AuditKind.Charged
                or AuditKind.Deposited
                or AuditKind.SheetEvaluatedByToken
                or AuditKind.SheetEvaluatedByLogin
        && rates.ByWrites(scope.Origin) is { } refusal
            ? Decision<T>.Refuse(refusal)
            : decision;
}
