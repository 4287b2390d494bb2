using System.Diagnostics.Metrics;
using Custodian.Node.Calls;
using Custodian.Server.Replicas;

namespace Custodian.Node.Keys;

/// <summary>
/// Keeps a serving node up to date with its keys, which operators make, accept and retire in other processes. It records in the database
/// since when each key is in use, and starts resealing once the operator has allowed that.
/// </summary>
/// <remarks>Each replica has its own watch, and reports its keys. Only the leader reseals, and only once no replica lags.</remarks>
internal sealed class KeyWatch : BackgroundLoop
{
    private static readonly TimeSpan TokenInterval = TimeSpan.FromSeconds(5);

    /// <summary>Reads one row and does not ask the HSM, so that a serving node uses a new key within a second.</summary>
    private static readonly TimeSpan ListInterval = TimeSpan.FromMilliseconds(250);

    /// <summary>About a minute. A rotation lists its key some time after it made it, which is nothing to warn of.</summary>
    private const int ChecksBeforeWarning = 12;

    private readonly IHsm _hsm;
    private readonly NodeStore _store;
    private readonly Presence _presence;
    private readonly KeyMetrics _metrics;
    private readonly Resealer _resealer;
    private readonly LackingKeySearch _lackingKeys;
    private readonly TimeSpan _interval;

    /// <summary>How many checks in a row have found a warning.</summary>
    private Dictionary<UnusedKey, int> _warnings = [];
    private KeyList? _list;
    private IReadOnlyList<TokenKey> _authorised = [];
    private KeyInventory? _recorded;
    private string? _refusal;
    private int _failures;

    /// <param name="pace">How fast records are resealed.</param>
    /// <param name="interval">Between two checks of the token; null for five seconds.</param>
    internal KeyWatch(
        IHsm hsm,
        NodeStore store,
        Presence presence,
        ResealPace pace,
        KeyMetrics metrics,
        ILogger logger,
        TimeSpan? interval = null
    )
        : base(logger)
    {
        (_hsm, _store, _presence, _metrics, _interval) = (hsm, store, presence, metrics, interval ?? TokenInterval);
        _resealer = new Resealer(hsm, store, pace, metrics, logger);
        _lackingKeys = new LackingKeySearch(store);
    }

    /// <summary>Gets the token's keys after each check; null if the check could not tell.</summary>
    internal Action<KeyInventory?> Found { get; init; } = _ => { };

    /// <summary>The watch of a serving node.</summary>
    internal static KeyWatch Of(NodeRuntime runtime, IServiceProvider services) =>
        new(
            runtime.Hsm,
            runtime.Store,
            services.GetRequiredService<Presence>(),
            new ResealPace(runtime.Configuration.Hsm.ResealRate) { SecondPassDelay = runtime.Configuration.CallTime },
            new KeyMetrics(services.GetRequiredService<IMeterFactory>()),
            services.GetRequiredService<ILogger<KeyWatch>>()
        )
        {
            Found = services.GetRequiredService<Outage>().NoteKeys,
        };

    public override async ValueTask DisposeAsync()
    {
        await base.DisposeAsync();
        await _resealer.DisposeAsync();
    }

    protected override async Task TurnAsync(CancellationToken stop)
    {
        await CheckAsync(stop);
        long checkedAt = TimeProvider.System.GetTimestamp();
        do
        {
            await Task.Delay(_interval < ListInterval ? _interval : ListInterval, TimeProvider.System, stop);
        } while (TimeProvider.System.GetElapsedTime(checkedAt) < _interval && !await HasListChangedAsync(stop));
    }

    private async Task<bool> HasListChangedAsync(CancellationToken stop)
    {
        try
        {
            KeyList? list = await _store.ReadKeyListAsync(stop);
            return !(list?.Keys ?? []).SequenceEqual(_list?.Keys ?? []);
        }
        catch (StorageException)
        {
            return false;
        }
    }

    private async Task CheckAsync(CancellationToken stop)
    {
        try
        {
            byte[] secrets = await _store.Database.ReadAsync(KeyTables.ReadSealedSecrets, stop);
            _list = await _store.ReadKeyListAsync(stop);
            if (_list is not null && _authorised.Except(_list.Authorised).Any())
            {
                Found(null);
                await RefuseNewKeysAsync(KeyStatus.ShrunkenList);
                return;
            }

            _authorised = _list?.Authorised ?? _authorised;
            KeyStatus status = await KeyStatus.CompareAsync(_list, secrets, _hsm).WaitAsync(stop);
            _failures = 0;
            Found(status.Keys);
            LackingKey[] lacking = await _lackingKeys.FindAsync(status, stop);
            _metrics.SetUnusable(
                status.Keys.Unused.Count + lacking.ExceptBy(status.Keys.Unused.Select(key => key.Label), key => key.Label).Count()
            );
            LogWarnings(status);
            if (status.Refusal is { } refusal)
            {
                await RefuseNewKeysAsync(refusal);
            }
            else
            {
                _refusal = null;
                await UseAsync(status.Keys, stop);
            }

            _presence.Report = ReplicaKeys.ReportOf(status.Keys);
        }
        catch (HsmException failure)
        {
            Found(null);
            if (failure.IsOfBadKeys)
            {
                // The HSM gives no inventory if the last key of a purpose is unusable.
                _metrics.SetUnusable(1);
            }

            // HealthLoop reports an HSM that is away. Here only a failure that lasts for a minute is logged.
            if (failure.IsOfBadKeys || ++_failures == ChecksBeforeWarning)
            {
                await RefuseNewKeysAsync(failure.Message.TrimEnd('.'));
            }
        }
        catch (StorageException)
        {
            // The next check records the use. Until then no older version can be retired.
        }
    }

    private async Task UseAsync(KeyInventory keys, CancellationToken stop)
    {
        var own = KeyVersions.NewestOf(keys.InUse);
        bool anyLags = (await ReplicaKeys.ReadAllAsync(_store.Database, stop)).Any(replica => replica.Used?.IsBehind(own) == true);
        bool leads = _presence.Leadership.IsLeader;

        // A replica that lags may be unable to open a resealed record.
        await _resealer.SetTargetAsync(leads && !anyLags && _list!.MayReseal(own.Seal) ? own.Seal : 0);
        if (!leads)
        {
            _metrics.SetLeft(0);
        }

        await RecordUseAsync(keys, anyLags, stop);
    }

    /// <summary>Stops resealing and logs each new reason once. The node continues with the keys that it had.</summary>
    private async Task RefuseNewKeysAsync(string reason)
    {
        if (reason != _refusal)
        {
            KeyLog.NewKeysRefused(Logger, reason);
        }

        _refusal = reason;
        await _resealer.SetTargetAsync(0);
    }

    /// <summary>
    /// Records since when the keys are in use. The HSM must use them before that time. Then a client that holds a key prepared under an
    /// older version got it before that time, too.
    /// </summary>
    /// <param name="anyLags">Whether a replica uses an older version. Then the time moves on with each check: that replica may stop
    /// without a word, and clients still hold the keys that it has prepared.</param>
    private async Task RecordUseAsync(KeyInventory keys, bool anyLags, CancellationToken stop)
    {
        bool isNew = _recorded is not { } recorded || !recorded.InUse.SequenceEqual(keys.InUse) || await IsUseAheadAsync(stop);
        if (isNew || anyLags)
        {
            await _store.Database.WriteApartAsync(sql => KeyTables.NoteUse(sql, keys.InUse, _store.NowMs()), stop);
        }

        if (isNew)
        {
            KeyLog.KeysInUse(Logger, LabelOf(KeyPurpose.Seal), LabelOf(KeyPurpose.Wrap), LabelOf(KeyPurpose.Audit));
            _recorded = keys;
        }

        string LabelOf(KeyPurpose purpose) =>
            keys.InUse.FirstOrDefault(key => key.Purpose == purpose) is { } key ? TokenKeys.LabelOf(key) : "none";
    }

    private Task<bool> IsUseAheadAsync(CancellationToken stop) =>
        _store.Database.ReadAsync(sql => KeyTables.IsUseAhead(sql, _store.NowMs()), stop);

    /// <summary>Logs each warning once, after it has lasted for a minute.</summary>
    private void LogWarnings(KeyStatus status)
    {
        _warnings = status.Warnings.Distinct().ToDictionary(key => key, key => _warnings.GetValueOrDefault(key) + 1);
        foreach ((UnusedKey key, _) in _warnings.Where(w => w.Value == ChecksBeforeWarning))
        {
            KeyLog.KeyWarning(Logger, key.Label, key.Why);
        }
    }
}
