using Custodian.Server.Log;

namespace Custodian.Vault.Service.Calls;

/// <summary>
/// Refuses calls while the database may have been rolled back, and no operator has accepted that. An older database can lack the withdrawal
/// of a grant, the removal of a slot, or the newest Changes of an account. So the vault sends no content and stores nothing, except what
/// locks a thief out.
/// </summary>
/// <remarks>
/// A call's own transaction may be the first to notice a rollback: it may use a new connection, or find that another replica has flagged
/// the database as restored. So each call checks this gate again inside its write, or after its read.
/// </remarks>
internal sealed class RollbackGate(OwnLog log, WitnessedLog witnessed)
{
    /// <inheritdoc cref="OwnLog.RequireWhole"/>
    internal void Require() => log.RequireWhole();

    /// <summary>
    /// Refuses reads of other people's data while the audit log cannot be signed, because the owner could not check who has read. Owners
    /// can still use their own data, which their devices verify without the log.
    /// </summary>
    /// <exception cref="RefusedException">The log cannot be signed.</exception>
    internal void RequireLog()
    {
        if (!witnessed.TakesEntries)
        {
            var fault = new FieldFault(
                "log",
                "signed, so that its owner can check who reads; the vault's operator must mend the log first"
            );
            throw new RefusedException(new Refusal(RefusalReason.StorageUnavailable, fault));
        }
    }
}
