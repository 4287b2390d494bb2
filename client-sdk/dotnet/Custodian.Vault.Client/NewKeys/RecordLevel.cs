using System.Collections.Immutable;
using Custodian.Client;
using Custodian.Client.Secrets;

namespace Custodian.Vault.NewKeys;

/// <summary>
/// Keeps the user's root in a record at nodes. Custodians keep it under the user's secret. The service keeps it under a fixed, public
/// secret.
/// </summary>
/// <param name="kind">Whose nodes keep the root: the custodians' or the service's.</param>
/// <param name="servers">The user's servers. They must include the nodes that <paramref name="kind"/> names.</param>
/// <param name="ask">The questions for the user.</param>
/// <param name="saved">Decides whether a root may be destroyed.</param>
/// <param name="enroll">The settings of new records.</param>
internal sealed class RecordLevel(RootHolder kind, UserServers servers, NewKeyQuestions ask, SavedKeys saved, EnrollOptions? enroll = null)
    : IKeyLevel
{
    private readonly CustodianClient _client = kind == RootHolder.Service ? servers.Service!.Client : servers.Custodians!;

    /// <summary>The recoveries that this object has run itself, and therefore must dispose.</summary>
    private readonly List<RecoverResult> _ownRecoveries = [];

    /// <summary>Every root that a recovery has returned so far, by the id of its record.</summary>
    private readonly Dictionary<RecordId, SecretBytes> _roots = [];

    /// <summary>
    /// The records that may be destroyed: the other records that existed when the present root was recovered, and the records that this
    /// object has replaced since.
    /// </summary>
    private readonly HashSet<RecordId> _givenUp = [];

    private ReadOnlyMemory<char>? _presentSecret;
    private ReadOnlyMemory<char> _newSecret;
    private RecordId _newRecord;

    /// <summary>The most recent recovery of the present or the new root; null before the first recovery.</summary>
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
        if (!IsService && ask.Recover is { } recover)
        {
            RecoverResult byApp = await recover(cancellation).ConfigureAwait(false);
            Recovered = await RememberRootsAsync(byApp, cancellation).ConfigureAwait(false);
        }
        else
        {
            Recovered = await RecoverFittingAsync(fits, cancellation).ConfigureAwait(false);
        }

        SettlementReport settlement = await Present.Settlement.ConfigureAwait(false);
        ImmutableArray<LeftoverRecord> beside = OtherRecords(await DescribeAsync(cancellation).ConfigureAwait(false), settlement);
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

    /// <summary>
    /// Builds the offer to save the former key, when an interrupted replacement continues. If that key is not known yet, the offer tries
    /// the former secret at the former record only, so the present record loses no attempt.
    /// </summary>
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
        await RequireOthersExpendableAsync(cancellation).ConfigureAwait(false);
        await ReplaceAsync(root, tag is null ? how : how with { ContentType = tag.ContentType }, cancellation).ConfigureAwait(false);
    }

    /// <summary>
    /// Recovers the new root from the new record only. At any other record, the new secret would be logged as a wrong attempt, and look
    /// like a thief's guess.
    /// </summary>
    public async Task<KeptRoot> RecoverAsync(CancellationToken cancellation)
    {
        Recovered = await RecoverAtAsync(_newRecord, _newSecret, cancellation).ConfigureAwait(false);
        _presentSecret = _newSecret;
        return new KeptRoot(Present.PrivateKey, Present);
    }

    public async Task DestroyOthersAsync(CancellationToken cancellation)
    {
        AccountDescription account = await DescribeKnownAsync(cancellation).ConfigureAwait(false);
        await RequireOthersExpendableAsync(cancellation).ConfigureAwait(false);

        // Retire destroys only older records, and only at nodes where the present record is ACTIVE. If that would leave a record behind, a
        // renewal replaces all records instead.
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

        // The present record must be the only record left, because anybody who can recover another record could use its owner key to
        // replace the new key.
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
        await RequireOthersExpendableAsync(cancellation).ConfigureAwait(false);
        await saved.ReleaseAsync(Present.PrivateKey, cancellation).ConfigureAwait(false);
        if (OtherRecords(account, settlement: null).Any(other => other.IsNewer))
        {
            // An owner key cannot delete a record that is newer than its own. So a renewal first replaces all records by one new record,
            // which is then deleted.
            await RenewAsync(cancellation).ConfigureAwait(false);
        }

        DeleteResult deleted = await _client.DeleteAsync(Present.OwnerKey, servers.Progress, cancellation).ConfigureAwait(false);
        if (!deleted.IsCompleteAt(_client.Custodians))
        {
            throw new NewKeyException(NewKeyObstacle.FormerKeyStays) { Nodes = deleted.Nodes };
        }
    }

    public void Dispose() => _ownRecoveries.ForEach(recovered => recovered.Dispose());

    /// <summary>The ids of all records that enough nodes may hold for a recovery.</summary>
    private static IEnumerable<RecordId> Records(AccountDescription account) =>
        account.Leftovers.Select(other => other.Record).Append(account.Record).OfType<RecordSummary>().Select(record => record.Id);

    /// <summary>
    /// Lists the user's records other than the recovered record. The list comes from <paramref name="account"/>. The
    /// <paramref name="settlement"/> adds, for each record, the result of trying the secret there.
    /// </summary>
    private ImmutableArray<LeftoverRecord> OtherRecords(AccountDescription account, SettlementReport? settlement)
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

    /// <summary>
    /// Asks for the secret, and recovers the root that <paramref name="fits"/> accepts, or else the newest root. The nodes are asked first,
    /// so that the user types no secret if there is no record.
    /// </summary>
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
                    // The matching key is recovered again from its own record. A later change keeps only the main record of the recovery
                    // that it is given, and destroys the others.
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
        _ownRecoveries.Add(await session.RecoverAsync(secret.Span, cancellation).ConfigureAwait(false));
        return await RememberRootsAsync(_ownRecoveries[^1], cancellation).ConfigureAwait(false);
    }

    private async Task<RecoverResult> RememberRootsAsync(RecoverResult recovered, CancellationToken cancellation)
    {
        _roots[recovered.Record.Id] = recovered.PrivateKey;
        foreach (RecoveredKey other in recovered.OtherKeys)
        {
            _roots[other.Record.Id] = other.PrivateKey;
        }

        await recovered.Settlement.WaitAsync(cancellation).ConfigureAwait(false);
        return recovered;
    }

    /// <summary>
    /// Stores the present root again in a new record, under the same secret. The new record replaces all others, also newer records and
    /// those at nodes that an interrupted Deposit has missed.
    /// </summary>
    private async Task RenewAsync(CancellationToken cancellation)
    {
        _newSecret = _presentSecret ?? await SecretAsync(WhichSecret.Present, cancellation).ConfigureAwait(false);
        await _client.RequireSecretOfAsync(Present, _newSecret, cancellation).ConfigureAwait(false);
        await ReplaceAsync(Present.PrivateKey, (enroll ?? new EnrollOptions()) with { Renewal = RenewalCause.Request }, cancellation)
            .ConfigureAwait(false);
        await RecoverAsync(cancellation).ConfigureAwait(false);
    }

    /// <summary>
    /// Stores a root in a new record that replaces the present record. The label and the content type stay, unless the options name others.
    /// </summary>
    private async Task ReplaceAsync(SecretBytes root, EnrollOptions how, CancellationToken cancellation)
    {
        // This call throws if another device has added a record meanwhile. The change below would destroy that record without the user's
        // consent.
        await DescribeKnownAsync(cancellation).ConfigureAwait(false);
        how = how.CompletedFrom(Present.Label, Present.ContentType) with { RemoveOtherRecords = true };
        using EnrollResult made = await _client
            .ReplaceAsync(Present, root.Span, _newSecret.Span, how, servers.Progress, cancellation)
            .ConfigureAwait(false);
        _newRecord = made.Record.Id;
        _givenUp.Add(Present.Record.Id);
    }

    /// <summary>
    /// Checks that each known root in the records to be destroyed may be lost; the user may have to save it first. The present root needs
    /// no check, because it stays.
    /// </summary>
    private async Task RequireOthersExpendableAsync(CancellationToken cancellation)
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

    /// <summary>Asks the nodes for the user's records, and checks that each is the present record or may be destroyed.</summary>
    /// <exception cref="NewKeyException">Another device has added a record, or has removed the present record.</exception>
    private async Task<AccountDescription> DescribeKnownAsync(CancellationToken cancellation)
    {
        AccountDescription account = await DescribeAsync(cancellation).ConfigureAwait(false);
        bool hasUnexpectedRecord = Records(account).Except(_givenUp).Any(record => record != Present.Record.Id);
        if (hasUnexpectedRecord)
        {
            throw new NewKeyException(NewKeyObstacle.Overtaken);
        }

        return account;
    }
}
