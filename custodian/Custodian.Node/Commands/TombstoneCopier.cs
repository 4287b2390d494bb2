using Custodian.Core.Rules;
using Custodian.Node.Backup;

namespace Custodian.Node.Commands;

/// <summary>The result of copying tombstones.</summary>
/// <param name="Destroyed">How many of the copy's records were destroyed again.</param>
/// <param name="Problem">Why a part of the former database could not be read. Null if all was read.</param>
internal sealed record CopiedTombstones(int Destroyed, string? Problem);

/// <summary>
/// Copies tombstones from the former database to the restored one, so that a restore does not revive records that were destroyed after the
/// backup (protocol.md section 11).
/// </summary>
internal static class TombstoneCopier
{
    /// <param name="former">The former database, if there is one. It is locked, so nothing is destroyed in it meanwhile.</param>
    /// <param name="hsm">Opens the secrets of the former database.</param>
    /// <exception cref="HsmException">The HSM failed.</exception>
    /// <exception cref="StorageException">The restored database cannot be written.</exception>
    internal static async Task<CopiedTombstones> CopyAsync(
        NodeConfiguration configuration,
        FormerDatabase former,
        NodeStore copy,
        IHsm hsm,
        CancellationToken cancellationToken
    )
    {
        if (!File.Exists(configuration.DatabaseFile))
        {
            return new CopiedTombstones(0, null);
        }

        (NodeSecrets? secrets, string? problem) = await TryOpenSecretsAsync(configuration, former, hsm).ConfigureAwait(false);
        using (secrets)
        {
            return secrets is null
                ? new CopiedTombstones(0, problem)
                : await CopyAsync(former, secrets, copy, cancellationToken).ConfigureAwait(false);
        }
    }

    /// <summary>As above, with the former database's secrets.</summary>
    /// <exception cref="StorageException">The restored database cannot be written.</exception>
    internal static async Task<CopiedTombstones> CopyAsync(
        FormerDatabase former,
        NodeSecrets secrets,
        NodeStore copy,
        CancellationToken cancellationToken
    )
    {
        int destroyed = 0;
        foreach ((byte[] row, Account known) in former.ReadTombstones(secrets))
        {
            destroyed += await DestroyAsync(copy, row, known, cancellationToken).ConfigureAwait(false);
        }

        return new CopiedTombstones(destroyed, former.Unread);
    }

    /// <summary>
    /// Returns no secrets if the former database is damaged or belongs to another node. Its tombstones cannot be trusted then.
    /// </summary>
    private static async Task<(NodeSecrets? Secrets, string? Problem)> TryOpenSecretsAsync(
        NodeConfiguration configuration,
        FormerDatabase former,
        IHsm hsm
    )
    {
        try
        {
            DatabaseOptions options = configuration.Database;
            return (await NodeRuntime.OpenSecretsAsync(configuration, options, former.ReadIdentity(), hsm).ConfigureAwait(false), null);
        }
        catch (Exception unreadable) when (unreadable is OperatorException or StorageException)
        {
            return (null, unreadable.Message);
        }
    }

    private static async Task<int> DestroyAsync(NodeStore copy, byte[] row, Account known, CancellationToken cancellationToken)
    {
        int before = 0;
        try
        {
            Decision<StateAnswer> decision = await copy.DecidePatientlyAsync(
                    row,
                    account =>
                    {
                        before = account.Records.Length;
                        return RestoreRule.CopyTombstones(account, known);
                    },
                    cancellationToken
                )
                .ConfigureAwait(false);
            return decision.Change is { } change ? before - change.Next.Records.Length : 0;
        }
        catch (StorageException tampered) when (tampered.Fault == StorageFault.Tampered)
        {
            // The node refuses every call for this account, so nothing is revived. The other accounts must still be copied.
            return 0;
        }
    }
}
