using Custodian.Core.Requests;
using Custodian.Protocol.Wire;
using Custodian.Server.Calls;
using Custodian.Server.Log;
using Google.Protobuf;

namespace Custodian.Node.Calls;

/// <summary>
/// Prepare (protocol.md section 11): makes a key in the HSM and returns it sealed. The node stores nothing, so a crash leaves nothing.
/// </summary>
internal sealed class PrepareFlow(
    NodeProfile profile,
    IHsm hsm,
    HsmQueue queue,
    NodeStore store,
    WitnessedLog auditLog,
    HsmCallMetrics metrics
)
{
    internal async Task<Outcome<PrepareResponse>> ExecuteAsync(PrepareRequest wire, Caller caller, CallScope scope)
    {
        AccountId account = profile.AccountOf(caller, wire.SetId);
        PrepareCall call = RequestParser.Prepare(wire);
        if (store.Membership.HasRunOut(store.Database.Options.Clock))
        {
            // A replica without its database may have missed a rotation, and no retirement waits for it any more.
            throw new RefusedException(RefusalReason.StorageUnavailable);
        }

        if (!auditLog.TakesEntries)
        {
            // The Deposit would be refused. This way the client stops before it has stored anything at the other nodes.
            throw new RefusedException(RefusalReason.StorageUnavailable);
        }

        using HsmUserSlot place = await queue.EnterAsync(scope, HsmPurpose.Other);
        byte[] aad = SealedContext.OfPrepare(profile.Node, store.RowOf(account).Span, call.Record);
        long expires = (store.Time.GetUtcNow() + Limits.SealedKeyLifetime).ToUnixTimeMilliseconds();
        PreparedKey prepared = await metrics.TimeAsync("prepare", () => hsm.PrepareAsync(place.Admission, call.Point, expires, aad));
        return new PrepareResponse
        {
            Evaluated = scope.Lend(prepared.Evaluated),
            SealedKey = UnsafeByteOperations.UnsafeWrap(prepared.SealedKey),
        };
    }
}
