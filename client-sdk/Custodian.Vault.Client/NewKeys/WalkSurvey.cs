using Custodian.Client;
using Custodian.Vault.Unlocking;

namespace Custodian.Vault.NewKeys;

/// <summary>Gathers what <see cref="WalkRule"/> needs to know. It changes nothing.</summary>
/// <param name="servers">The user's servers.</param>
/// <param name="options">The settings of the walk.</param>
/// <param name="from">The present level.</param>
/// <param name="to">The new level. It is the same object if the key stays.</param>
internal sealed class WalkSurvey(UserServers servers, NewKeyOptions options, IKeyLevel from, IKeyLevel to)
{
    private RootHolder NewLevel => options.NewHolder ?? options.Holder;

    /// <summary>False if the user's present account does not open with this key.</summary>
    internal static async Task<bool> FitsAsync(VaultOptions? vault, SecretBytes key, CancellationToken cancellation) =>
        vault is null || (await ShownKeyrings.AskAsync(vault, cancellation).ConfigureAwait(false)).PresentFit(key) != KeyMatch.Closed;

    /// <summary>What the nodes show without a secret, and why some of them are missing.</summary>
    internal async Task<(WalkFindings Found, CustodyException? Shortage)> LookAtNodesAsync(LockOut? lockOut, CancellationToken cancellation)
    {
        LevelState present = await from.LookAsync(lockOut, cancellation).ConfigureAwait(false);
        LevelState next = from == to ? present : await to.LookAsync(lockOut, cancellation).ConfigureAwait(false);

        // A service that is gone must not keep anybody from leaving it.
        CustodyException? shortage = next.Shortage
            ?? (options.Holder == RootHolder.Custodians && from != to ? present.ShortageToLeave : null);
        bool keepKey = from != to && NewLevel == RootHolder.Custodians && next.Records > 0;
        if (NewLevel == RootHolder.Service && options.Goal != NewKeyGoal.Finish && shortage is null)
        {
            // No device would use the service's key while the custodians keep one, under whatever number.
            AccountDescription[] all = await DescribeAllNumbersAsync(cancellation).ConfigureAwait(false);
            (keepKey, shortage) = (all.Any(account => account.Record is not null), DoubtIn(all));
        }

        WalkFindings found = new(options.Goal, options.Holder, NewLevel)
        {
            IsSharingEnded = lockOut?.IsSharingEnded == true,

            // With a login at the vault, the thief could still put a root of their own in the place of the new one.
            IsEveryNodeReady = shortage is null && lockOut?.VaultError is null,
            CanGetKey = present.CanGiveBack || options is { Holder: RootHolder.Service, Root: not null },
            HasSeveralRecords = present.Records > 1,
            CustodiansKeepKey = keepKey,
            IsServiceLocked = options.Holder == RootHolder.Service && present.IsLocked,
        };
        return (found, shortage);
    }

    /// <summary>Gets the present key, and opens the vault with it.</summary>
    /// <returns>With them, a session for the caller to dispose; null if the key opens no vault.</returns>
    internal async Task<(WalkFindings Found, KeptRoot Kept, VaultSession? Session)> LookAtKeyAsync(
        WalkFindings known,
        CancellationToken cancellation
    )
    {
        (KeptRoot kept, bool isFromLevel, bool isLocked) = await PresentKeyAsync(cancellation).ConfigureAwait(false);
        (ShownKeyrings? shown, VaultSession? session) = servers.Vault is { } vault
            ? await ShownKeyrings.OpenAsync(vault, kept.Root, cancellation).ConfigureAwait(false)
            : default;
        VaultFinding finding = session switch
        {
            { State.IsRootChanging: true } => VaultFinding.TwoRoots,
            not null => VaultFinding.OneRoot,
            null when options.LeavesVaultOut => VaultFinding.LeftOut,
            null => shown is { Present.Length: > 0 } ? VaultFinding.Closed : VaultFinding.None,
        };
        KeyFindings key = new(finding, shown?.OlderFit(kept.Root) ?? KeyMatch.None, kept.Unfinished)
        {
            HasFormerKeys = session?.HasFormerKeys == true,
            IsFromLevel = isFromLevel,
            IsMade = VaultRoots.MadeFor(kept.Root.Span) is not null,
            HasOthers = kept.Unopened.Any(other => other.Record.Id != kept.Unfinished?.Former),
        };
        return (known with { Key = key, IsServiceLocked = known.IsServiceLocked || isLocked }, kept, session);
    }

    /// <summary>
    /// Whether the custodians or the service keep a record that has attempts left. A finished move to a key file leaves none.
    /// </summary>
    /// <exception cref="NewKeyException">Silent nodes could hide one.</exception>
    internal async Task<bool> IsAnyKeyKeptAsync(CancellationToken cancellation)
    {
        AccountDescription[] all = await DescribeAllNumbersAsync(cancellation).ConfigureAwait(false);
        if (servers.Service is { } service)
        {
            all = [.. all, await service.Client.DescribeAsync(servers.Progress, cancellation).ConfigureAwait(false)];
        }

        bool isKept = all.Any(account => account is { Record: not null, IsExhausted: false });
        return !isKept && DoubtIn(all) is { } doubt ? throw new NewKeyException(NewKeyObstacle.NodesMissing, doubt) : isKept;
    }

    /// <summary>Anybody with the login can lock or replace the service's record. So there, a spare key will do.</summary>
    private async Task<(KeptRoot Kept, bool IsFromLevel, bool IsLocked)> PresentKeyAsync(CancellationToken cancellation)
    {
        KeptRoot? spare = options is { Holder: RootHolder.Service, Root: { } root } ? new KeptRoot(root) : null;
        try
        {
            KeptRoot kept = await from.GiveBackAsync(key => FitsAsync(servers.Vault, key, cancellation), cancellation)
                .ConfigureAwait(false);
            return spare is null || await FitsAsync(servers.Vault, kept.Root, cancellation).ConfigureAwait(false)
                ? (kept, true, false)
                : (spare, false, false);
        }
        catch (CustodyException failure) when (spare is not null && (IsLock(failure) || failure is RecordNotFoundException || from != to))
        {
            return (spare, false, IsLock(failure));
        }

        static bool IsLock(CustodyException failure) => failure is LockedException or WrongSecretException or DamagedRecordException;
    }

    private async Task<AccountDescription[]> DescribeAllNumbersAsync(CancellationToken cancellation) =>
        servers.Custodians is { } custodians
            ?
            [
                await custodians.DescribeAsync(servers.Progress, cancellation).ConfigureAwait(false),
                .. (await custodians.DescribeRestartsAsync(cancellation).ConfigureAwait(false)).Values,
            ]
            : [];

    private static CustodyException? DoubtIn(AccountDescription[] all) =>
        all.Select(account => account.Doubt).FirstOrDefault(doubt => doubt is not null);
}
