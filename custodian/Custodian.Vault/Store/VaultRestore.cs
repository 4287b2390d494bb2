using Custodian.Server.Restore;

namespace Custodian.Vault.Service.Store;

/// <summary>
/// A vault's part of a restore. The vault refuses Change and Read until the operator has accepted the loss. Each owner's grants are paused
/// until that owner confirms them, because the backup may lack their withdrawal.
/// </summary>
internal sealed class VaultRestore(VaultIdentity identity, TimeProvider time) : RestoreSteps(Words, time)
{
    private static readonly RestorationWords Words = new(
        "changes made",
        "people's devices will warn them, and what was stored since then must be stored again",
        "nobody can read what a person shared until that person confirms their shares",
        "vault",
        "Change and Read",
        "custodian-vault restore"
    );

    internal VaultIdentity Identity => identity;

    /// <summary>If the database is a backup that somebody copied into place, and is used for the first time, begins its restore.</summary>
    /// <exception cref="StorageException">It is not a vault's database, or cannot be written.</exception>
    internal static VaultRestore Open(Sql sql, TimeProvider time)
    {
        var restore = new VaultRestore(VaultDatabase.ReadIdentity(sql), time);
        if (restore.Identity.CopiedMs != 0)
        {
            sql.InTransaction(() => restore.Begin(sql, restore.Identity.CopiedMs, restore.ReadEpoch(sql)));
        }

        return restore;
    }

    /// <summary>
    /// Flags a backup as a copy. It also erases the vault's halves of the keys with which browser tabs stay unlocked, so that no backup
    /// holds them.
    /// </summary>
    /// <param name="copiedMs">The time before the copy began.</param>
    internal static void MarkBackup(Sql copy, long copiedMs)
    {
        copy.Write("UPDATE vault SET copied_ms = ?1", copiedMs);
        copy.Execute("PRAGMA secure_delete = ON");
        TabHalfTable.DeleteAll(copy);
    }

    internal override long ReadEpoch(Sql sql) => VaultLogTable.Instance.ReadEpoch(sql);

    internal override long BeginEpoch(Sql sql, long lastEpoch, bool awaitsAcceptance) =>
        new VaultLogWriter(sql, identity.Vault, NowMs).Continue(lastEpoch);

    protected override void Mark(Sql sql, long copiedMs)
    {
        NoteCopy(sql, copiedMs);
        sql.Run("UPDATE accounts SET restored_counter = counter");
        TabHalfTable.DeleteAll(sql);
        sql.Run("UPDATE vault SET copied_ms = 0");
    }

    protected override long ReadNewestMs(Sql sql) => VaultLogTable.ReadNewestMs(sql, NowMs);
}
