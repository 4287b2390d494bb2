using System.Collections.Immutable;
using Custodian.Client;
using Custodian.Client.Secrets;
using Custodian.Vault.Unlocking;

namespace Custodian.Vault.NewKeys;

/// <summary>Nodes that keep a root in a record: custodians under the user's secret, or the service under the public one.</summary>
/// <param name="kind">Which of the two.</param>
/// <param name="servers">The servers. They have this level.</param>
/// <param name="ask">The questions for the user.</param>
/// <param name="saved">Decides whether a root may be destroyed.</param>
/// <param name="enroll">The settings of new records.</param>
internal sealed class RecordLevel(RootHolder kind, UserServers servers, NewKeyQuestions ask, SavedKeys saved, EnrollOptions? enroll = null)
    : IKeyLevel
{
    private readonly CustodianClient _client = kind == RootHolder.Service ? servers.Service!.Client : servers.Custodians!;

    /// <summary>The recoveries that this level has made, and must dispose.</summary>
    private readonly List<RecoverResult> _made = [];

    /// <summary>The roots that it has seen, by their records.</summary>
    private readonly Dictionary<RecordId, SecretBytes> _roots = [];

    /// <summary>The records that were there when the user was asked, and those that the walk has replaced. No other is destroyed.</summary>
    private readonly HashSet<RecordId> _givenUp = [];

    private ReadOnlyMemory<char>? _presentSecret;
    private ReadOnlyMemory<char> _newSecret;
    private RecordId _newRecord;

    /// <summary>The recovery of the root that it gave back last; null before the first.</summary>
    internal RecoverResult? Recovered { get; private set; }

    private RecoverResult Present => Recovered ?? throw new InvalidOperationException("the holder has given no root back");

    private bool IsService => kind == RootHolder.Service;

    public async Task<LevelState> LookAsync(LockOut? lockOut, CancellationToken cancellation)
    {
        AccountDescription account = await _client.DescribeAsync(servers.Progress, cancellation).ConfigureAwait(false);
        var nodes = account.Nodes.ToDictionary(
            node => node.Key,
            node => lockOut?.Nodes[node.Key] == LoginsEnded.Failed ? lockOut.Outcomes[node.Key] : node.Value
        );
        return new LevelState(
            CanGiveBack: account.Record is not null,
            Records(account).Count(),
            IsLocked: account.IsExhausted,
            account.Doubt ?? account.Outdated ?? _client.FindShortage(nodes)
        )
        {
            ShortageToLeave = account.Doubt ?? account.Outdated ?? _client.FindShortage(nodes, isDeletion: true),
        };
    }

    public async Task<KeptRoot> GiveBackAsync(Func<SecretBytes, Task<bool>> fits, CancellationToken cancellation)
    {
        Recovered =
            !IsService && ask.Recover is { } recover
                ? await NoteAsync(await recover(cancellation).ConfigureAwait(false), cancellation).ConfigureAwait(false)
                : await RecoverFittingAsync(fits, cancellation).ConfigureAwait(false);
        SettlementReport settlement = await Present.Settlement.ConfigureAwait(false);
        ImmutableArray<LeftoverRecord> beside = Beside(await DescribeAsync(cancellation).ConfigureAwait(false), settlement);
        _givenUp.UnionWith(beside.Select(other => other.Record.Id));
        return new KeptRoot(Present.PrivateKey, Present)
        {
            Unfinished = IsService ? null : ReplacementTag.Unfinished(Present.ContentType, beside),
            Unopened =
            [
                .. beside.Where(other =>
                    other.Reason is not (LeftoverReason.SameKey or LeftoverReason.OtherKey) && !_roots.ContainsKey(other.Record.Id)
                ),
            ],
        };
    }

    /// <summary>The offer of the key that an unfinished walk replaces. Reading it costs the present record no attempt.</summary>
    internal KeyToSave OfferOf(RecordId former, bool isRequired) =>
        _roots.TryGetValue(former, out SecretBytes? root)
            ? new KeyToSave(WhichKey.Former, isRequired, root)
            : new KeyToSave(isRequired, former, async cancellation =>
            {
                ReadOnlyMemory<char> secret = await SecretAsync(WhichSecret.Former, cancellation).ConfigureAwait(false);
                return (await RecoverAtAsync(former, secret, cancellation).ConfigureAwait(false)).PrivateKey;
            });

    public async Task PrepareAsync(SecretBytes root, CancellationToken cancellation)
    {
        _newSecret = await SecretAsync(WhichSecret.New, cancellation).ConfigureAwait(false);
        if (!IsService)
        {
            await _client.RequireNewSecretAsync(_newSecret, Recovered, cancellation).ConfigureAwait(false);
        }
    }

    public async Task DepositAsync(SecretBytes root, ReplacementTag? tag, CancellationToken cancellation)
    {
        if (Recovered is null)
        {
            using EnrollResult first = await _client
                .EnrollAsync(root.Span, _newSecret.Span, enroll, servers.Progress, cancellation)
                .ConfigureAwait(false);
            _newRecord = first.Record.Id;
            return;
        }

        EnrollOptions how = (enroll ?? new EnrollOptions()) with { KeepFormerRecord = true };
        await ReleaseAsync(cancellation).ConfigureAwait(false);
        await ReplaceAsync(root, tag is null ? how : how with { ContentType = tag.ContentType }, cancellation).ConfigureAwait(false);
    }

    /// <summary>It tries no other record: a wrong secret there would look like the thief's.</summary>
    public async Task<KeptRoot> RecoverAsync(CancellationToken cancellation)
    {
        Recovered = await RecoverAtAsync(_newRecord, _newSecret, cancellation).ConfigureAwait(false);
        _presentSecret = _newSecret;
        return new KeptRoot(Present.PrivateKey, Present);
    }

    public async Task DestroyOthersAsync(CancellationToken cancellation)
    {
        AccountDescription account = await DescribeKnownAsync(cancellation).ConfigureAwait(false);
        await ReleaseAsync(cancellation).ConfigureAwait(false);

        // A Retire reaches only older records, at nodes that have the present one in effect.
        bool isPresentEverywhere = account.Record?.Id == Present.Record.Id && account.MissingAt.IsEmpty;
        bool canRetire = isPresentEverywhere && account.Leftovers.All(other => other.CanBeRetired);
        if (canRetire)
        {
            await _client.RetireAsync(Present.OwnerKey, _givenUp, servers.Progress, cancellation).ConfigureAwait(false);
        }
        else
        {
            await RenewAsync(cancellation).ConfigureAwait(false);
        }

        // Whoever can recover another record can replace the new one.
        account = await DescribeKnownAsync(cancellation).ConfigureAwait(false);
        if (Records(account).Any(record => record != Present.Record.Id))
        {
            throw new NewKeyException(NewKeyObstacle.FormerKeyStays) { Nodes = account.Nodes };
        }
    }

    public async Task DestroyAllAsync(CancellationToken cancellation)
    {
        if (Recovered is null)
        {
            return;
        }

        AccountDescription account = await DescribeKnownAsync(cancellation).ConfigureAwait(false);
        await ReleaseAsync(cancellation).ConfigureAwait(false);
        await saved.ReleaseAsync(Present.PrivateKey, cancellation).ConfigureAwait(false);
        if (Beside(account, settlement: null).Any(other => other.IsNewer))
        {
            // The present owner key does not reach a newer record.
            await RenewAsync(cancellation).ConfigureAwait(false);
        }

        DeleteResult deleted = await _client.DeleteAsync(Present.OwnerKey, servers.Progress, cancellation).ConfigureAwait(false);
        if (!deleted.IsCompleteAt(_client.Custodians))
        {
            throw new NewKeyException(NewKeyObstacle.FormerKeyStays) { Nodes = deleted.Nodes };
        }
    }

    public void Dispose() => _made.ForEach(recovered => recovered.Dispose());

    /// <summary>The records that could be held.</summary>
    private static IEnumerable<RecordId> Records(AccountDescription account) =>
        account.Leftovers.Select(other => other.Record).Append(account.Record).OfType<RecordSummary>().Select(record => record.Id);

    /// <summary>
    /// The records beside the present one. The description has them all, and the settlement knows what the secret has shown of them.
    /// </summary>
    private ImmutableArray<LeftoverRecord> Beside(AccountDescription account, SettlementReport? settlement)
    {
        LeftoverRecord chosen = new()
        {
            Record = account.Record!,
            Reason = LeftoverReason.NotTried,
            IsNewer = false,
            IsHeld = true,
            CanBeRetired = false,
            Nodes = [.. account.AtNodes.Where(node => node.Value.Any(at => at.Record.Id == account.Record!.Id)).Select(node => node.Key)],
        };
        return
        [
            .. from other in account.Leftovers.Prepend(chosen)
            where other.Record.Id != Present.Record.Id
            let tried = settlement?.Leftovers.FirstOrDefault(known => known.Record.Id == other.Record.Id)
            select other with
            {
                Reason = tried?.Reason ?? other.Reason,
                IsNewer = other.Record.Generation > Present.Record.Generation,
            },
        ];
    }

    private Task<ReadOnlyMemory<char>> SecretAsync(WhichSecret which, CancellationToken cancellation) =>
        IsService ? Task.FromResult(NewSecret.Public.AsMemory()) : ask.Secret!(which, cancellation);

    /// <summary>Nobody types a secret for a record that is not there.</summary>
    private async Task<RecoverResult> RecoverFittingAsync(Func<SecretBytes, Task<bool>> fits, CancellationToken cancellation)
    {
        using RecoverySession session = await _client.PrepareRecoveryAsync(servers.Progress, cancellation).ConfigureAwait(false);
        ReadOnlyMemory<char> secret = await SecretAsync(WhichSecret.Present, cancellation).ConfigureAwait(false);
        _presentSecret = secret;
        RecoverResult newest = await RecoverAsync(session, secret, cancellation).ConfigureAwait(false);
        if (!newest.OtherKeys.IsEmpty && !await fits(newest.PrivateKey).ConfigureAwait(false))
        {
            foreach (RecoveredKey other in newest.OtherKeys)
            {
                if (await fits(other.PrivateKey).ConfigureAwait(false))
                {
                    // A change keeps only the record of its recovery.
                    return await RecoverAtAsync(other.Record.Id, secret, cancellation).ConfigureAwait(false);
                }
            }
        }

        return newest;
    }

    private async Task<RecoverResult> RecoverAtAsync(RecordId record, ReadOnlyMemory<char> secret, CancellationToken cancellation)
    {
        using RecoverySession session = await _client.PrepareRecoveryAsync(servers.Progress, cancellation).ConfigureAwait(false);
        session.OnlyRecord = record;
        try
        {
            return await RecoverAsync(session, secret, cancellation).ConfigureAwait(false);
        }
        catch (OwnerKeyRejectedException gone)
        {
            throw new NewKeyException(NewKeyObstacle.Overtaken, gone);
        }
    }

    private async Task<RecoverResult> RecoverAsync(RecoverySession session, ReadOnlyMemory<char> secret, CancellationToken cancellation)
    {
        _made.Add(await session.RecoverAsync(secret.Span, cancellation).ConfigureAwait(false));
        return await NoteAsync(_made[^1], cancellation).ConfigureAwait(false);
    }

    private async Task<RecoverResult> NoteAsync(RecoverResult recovered, CancellationToken cancellation)
    {
        _roots[recovered.Record.Id] = recovered.PrivateKey;
        foreach (RecoveredKey other in recovered.OtherKeys)
        {
            _roots[other.Record.Id] = other.PrivateKey;
        }

        await recovered.Settlement.WaitAsync(cancellation).ConfigureAwait(false);
        return recovered;
    }

    /// <summary>A further record reaches the nodes that a broken Deposit left out, and takes the place of newer ones.</summary>
    private async Task RenewAsync(CancellationToken cancellation)
    {
        _newSecret = _presentSecret ?? await SecretAsync(WhichSecret.Present, cancellation).ConfigureAwait(false);
        await _client.RequireSecretOfAsync(Present, _newSecret, cancellation).ConfigureAwait(false);
        await ReplaceAsync(Present.PrivateKey, enroll ?? new EnrollOptions(), cancellation).ConfigureAwait(false);
        await RecoverAsync(cancellation).ConfigureAwait(false);
    }

    /// <summary>Label and content type stay, unless the options name others.</summary>
    private async Task ReplaceAsync(SecretBytes root, EnrollOptions how, CancellationToken cancellation)
    {
        // A record that has turned up since the user was asked must not be destroyed.
        await DescribeKnownAsync(cancellation).ConfigureAwait(false);
        how = how.CompletedFrom(Present.Label, Present.ContentType) with { RemoveOtherRecords = true };
        using EnrollResult made = await _client
            .ReplaceAsync(Present, root.Span, _newSecret.Span, how, servers.Progress, cancellation)
            .ConfigureAwait(false);
        _newRecord = made.Record.Id;
        _givenUp.Add(Present.Record.Id);
    }

    /// <summary>Has each root checked that it knows in the records that are given up, unless that root stays.</summary>
    private async Task ReleaseAsync(CancellationToken cancellation)
    {
        foreach ((RecordId record, SecretBytes root) in _roots)
        {
            if (_givenUp.Contains(record) && !root.FixedTimeEquals(Present.PrivateKey))
            {
                await saved.ReleaseAsync(root, cancellation).ConfigureAwait(false);
            }
        }
    }

    private async Task<AccountDescription> DescribeAsync(CancellationToken cancellation)
    {
        AccountDescription account = await _client.DescribeAsync(servers.Progress, cancellation).ConfigureAwait(false);
        if (account.Absence is { } none)
        {
            throw none;
        }

        return Records(account).Contains(Present.Record.Id) ? account : throw new NewKeyException(NewKeyObstacle.Overtaken);
    }

    /// <exception cref="NewKeyException">Another device has made a record since the user was asked.</exception>
    private async Task<AccountDescription> DescribeKnownAsync(CancellationToken cancellation)
    {
        AccountDescription account = await DescribeAsync(cancellation).ConfigureAwait(false);
        return Records(account).Except(_givenUp).All(record => record == Present.Record.Id)
            ? account
            : throw new NewKeyException(NewKeyObstacle.Overtaken);
    }
}
