using Custodian.Server.Limits;
using Custodian.Vault.Protocol.Wire;
using Google.Protobuf;

namespace Custodian.Vault.Service.Calls;

/// <summary>
/// Handles KeepHalf (docs/spec/stay-unlocked.md). It is one transaction. After a crash, the same call succeeds if it is repeated.
/// </summary>
internal sealed class TabHalfFlow(VaultProfile profile, VaultStore store, RollbackGate database, CallRates rates, TimeProvider time)
{
    /// <summary>The length of a name, and of a half.</summary>
    private const int Size = 32;

    internal async Task<Outcome<KeepHalfResponse>> ExecuteAsync(KeepHalfRequest wire, Caller caller, CallScope scope)
    {
        byte[] row = store.Rows.Of(profile.AccountOf(caller, wire.VaultId));
        if (wire.Name.Length != Size)
        {
            throw RefusedException.Invalid("name", $"{Size} bytes");
        }

        if (!wire.Half.IsEmpty && (wire.Half.Length != Size || wire.KeepMs == 0))
        {
            throw RefusedException.Invalid("half", $"empty, or {Size} bytes with a keep_ms above 0");
        }

        store.Contents.Spare.ReleaseIfNeeded();
        return await store.Database.WriteAsync(
            sql => wire.KeepMs == 0 ? End(sql, row, wire.Name.ToByteArray()) : Keep(sql, row, wire, caller),
            WriteTurn.IfRoom,
            scope.Waiting
        );
    }

    /// <summary>This does not count among the account's writes, because a thief could use those up.</summary>
    private static Written<KeepHalfResponse> End(Sql sql, byte[] row, byte[] name) =>
        new(new KeepHalfResponse(), TabHalfTable.Delete(sql, row, name) ? WriteEffect.Changed : WriteEffect.None);

    private Written<KeepHalfResponse> Keep(Sql sql, byte[] row, KeepHalfRequest wire, Caller caller)
    {
        // A database that is older than it was may have a half that was deleted since.
        database.Require();
        (byte[] name, long nowMs) = (wire.Name.ToByteArray(), time.GetUtcNow().ToUnixTimeMilliseconds());
        byte[]? half = wire.Half.IsEmpty ? TabHalfTable.Find(sql, row, name, nowMs) : wire.Half.ToByteArray();
        if (half is null)
        {
            return End(sql, row, name);
        }

        if (AccountTable.Find(sql, row).Keys.Length == 0)
        {
            throw new RefusedException(RefusalReason.RecordNotFound);
        }

        if (rates.ByUnsignedWrites(CallRates.KeyOf(caller)) is { } often)
        {
            throw new RefusedException(often);
        }

        TabHalfTable.Write(sql, row, name, half, nowMs + Math.Min(wire.KeepMs, TabHalfTable.LongestMs));
        return new(new KeepHalfResponse { Half = UnsafeByteOperations.UnsafeWrap(half) });
    }
}
