namespace Custodian.Vault.Service.Calls;

/// <summary>
/// Refuses each call of a suspended person, and of their sheets' passes. It asks the database each time, so a suspension counts from its
/// commit on, at every replica.
/// </summary>
internal sealed class SuspensionGate(VaultStore store)
{
    /// <summary>See <see cref="CallerCheck"/>.</summary>
    internal async Task<Refusal?> CheckAsync(CallScope scope)
    {
        byte[] row = scope.Holder is PassHolder holder ? holder.Row : store.NameOf(scope.Caller!);
        return await store.Database.ReadAsync(sql => SuspensionColumn.Read(sql, row), scope.Waiting) == 0 ? null : SuspensionColumn.Refusal;
    }
}
