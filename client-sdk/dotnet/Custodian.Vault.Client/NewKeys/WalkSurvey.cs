using Custodian.Client;

namespace Custodian.Vault.NewKeys;

/// <summary>Gathers what <see cref="WalkRule"/> needs to know. It changes nothing.</summary>
/// <param name="servers">The user's servers.</param>
/// <param name="options">The settings of the key replacement.</param>
/// <param name="from">The place that keeps the present key.</param>
/// <param name="to">
/// The place that will keep the new key. It is the same object as <paramref name="from"/> if the place does not change.
/// </param>
internal sealed class WalkSurvey(UserServers servers, NewKeyOptions options, IKeyLevel from, IKeyLevel to)
{
    private RootHolder NewLevel => options.NewHolder ?? options.Holder;

    /// <summary>Whether the key opens the user's present account at the vault. Also true if there is no vault or no account.</summary>
    internal static async Task<bool> FitsAsync(VaultOptions? vault, SecretBytes key, CancellationToken cancellation) =>
        vault is null || (await ShownKeyrings.AskAsync(vault, cancellation).ConfigureAwait(false)).PresentFit(key) != KeyMatch.Closed;

    /// <summary>
    /// Gathers the facts that the nodes show without a secret. If too few nodes are available, also returns the error that says why.
    /// </summary>
    internal async Task<(WalkFindings Found, CustodyException? Shortage)> LookAtNodesAsync(LockOut? lockOut, CancellationToken cancellation)
    {
        LevelState present = await from.LookAsync(lockOut, cancellation).ConfigureAwait(false);
        LevelState next = from == to ? present : await to.LookAsync(lockOut, cancellation).ConfigureAwait(false);

        // A user who leaves the custodians needs them to answer, so that they delete the former key. The service need not answer: users
        // must be able to leave a service that has shut down.
        CustodyException? shortage = next.Shortage
            ?? (options.Holder == RootHolder.Custodians && from != to ? present.ShortageToLeave : null);
        bool keepKey = from != to && NewLevel == RootHolder.Custodians && next.Records > 0;
        if (NewLevel == RootHolder.Service && options.Goal != NewKeyGoal.Finish && shortage is null)
        {
            // Devices ignore the service's key if the custodians keep a key for the user. So the custodians are asked for the first key and
            // for every fresh start.
            AccountDescription[] all = await DescribeAllNumbersAsync(cancellation).ConfigureAwait(false);
            keepKey = all.Any(account => account.Record is not null);
            shortage = DoubtIn(all);
        }

        WalkFindings found = new(options.Goal, options.Holder, NewLevel)
        {
            IsSharingEnded = lockOut?.IsSharingEnded == true,

            // The vault must have ended the older logins too. Otherwise the thief could still replace the new root there by a root of their
            // own.
            IsEveryNodeReady = shortage is null && lockOut?.VaultError is null,
            CanGetKey = present.CanGiveBack || options is { Holder: RootHolder.Service, Root: not null },
            HasSeveralRecords = present.Records > 1,
            CustodiansKeepKey = keepKey,
            IsServiceLocked = options.Holder == RootHolder.Service && present.IsLocked,
        };
        return (found, shortage);
    }

    /// <summary>Gets the present key, and opens the vault with it.</summary>
    /// <returns>
    /// The findings, the key, and a vault session for the caller to dispose. The session is null if the key opens no vault.
    /// </returns>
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
    /// Whether the custodians or the service keep a record that has attempts left. None is left once the user has switched to keeping the
    /// key only in a file.
    /// </summary>
    /// <exception cref="NewKeyException">Too few nodes answer to rule such a record out.</exception>
    internal async Task<bool> IsAnyKeyKeptAsync(CancellationToken cancellation)
    {
        AccountDescription[] all = await DescribeAllNumbersAsync(cancellation).ConfigureAwait(false);
        if (servers.Service is { } service)
        {
            all = [.. all, await service.Client.DescribeAsync(servers.Progress, cancellation).ConfigureAwait(false)];
        }

        bool isKept = all.Any(account => account is { Record: not null, IsExhausted: false });
        if (!isKept && DoubtIn(all) is { } doubt)
        {
            throw new NewKeyException(NewKeyObstacle.NodesMissing, doubt);
        }

        return isKept;
    }

    /// <summary>
    /// Recovers the present key. If the service keeps it and cannot return a key that opens the vault, the device's own copy is used
    /// instead, because anybody with the login can lock or replace the service's record.
    /// </summary>
    private async Task<(KeptRoot Kept, bool IsFromLevel, bool IsLocked)> PresentKeyAsync(CancellationToken cancellation)
    {
        KeptRoot? spare = options is { Holder: RootHolder.Service, Root: { } root } ? new KeptRoot(root) : null;
        try
        {
            KeptRoot kept = await from.GiveBackAsync(key => FitsAsync(servers.Vault, key, cancellation), cancellation)
                .ConfigureAwait(false);
            if (spare is null || await FitsAsync(servers.Vault, kept.Root, cancellation).ConfigureAwait(false))
            {
                return (kept, IsFromLevel: true, IsLocked: false);
            }

            return (spare, IsFromLevel: false, IsLocked: false);
        }
        catch (CustodyException failure) when (spare is not null && (IsLock(failure) || failure is RecordNotFoundException || from != to))
        {
            return (spare, IsFromLevel: false, IsLocked: IsLock(failure));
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
