using Amazon.KeyManagementService;

namespace Custodian.Hsm.Kms;

/// <summary>An open KMS. Every request costs money, so it remembers the keys' states and the last sign of health. Thread-safe.</summary>
/// <remarks>It is also each thread's lease. Disposing does nothing, because the SDK pools its connections for the whole process.</remarks>
internal sealed class KmsConnection(KmsOptions options) : IHsmConnection, IHsmLease
{
    /// <summary>After this time, or after a failure, a refresh reads the state of all keys again.</summary>
    internal static readonly TimeSpan StateLife = TimeSpan.FromMinutes(1);

    /// <summary>For this time after a blob has opened, a probe sends no request, unless an operation has failed.</summary>
    internal static readonly TimeSpan HealthLife = TimeSpan.FromSeconds(30);

    /// <summary>A failed probe replaces the HSM's process. That does not cure throttling or an outage, so these get this time.</summary>
    internal static readonly TimeSpan Forbearance = TimeSpan.FromSeconds(10);

    private readonly Lazy<AmazonKeyManagementServiceClient> kms = KmsRequests.Connect(options);
    private readonly Lazy<Task> firstLookup = new(() => KmsHttp.LookUpAsync(options));
    private readonly TimeProvider time = options.TimeProvider;
    private readonly Lock refreshing = new();
    private volatile KmsKeySet keys = new([], null, []);
    private volatile Health health = new(0, 0, null);
    private (long At, int Failures) described = (options.TimeProvider.GetTimestamp(), 0);
    private int failures;

    /// <param name="Failures">How many operations had failed before the last canary that passed.</param>
    private sealed record Health(long OpenedAt, int Failures, long? FailingSince);

    public TokenDescription Token { get; } = new(options.Name, options.Region, "AWS", "KMS", Initialised: true);

    public KeyInventory Keys => keys.Inventory;

    public IHsmLease Lease() => this;

    public void Dispose() { }

    public T Run<T>(Func<IHsmSession, T> operation) =>
        Send(options.TimeLimitMs, requests => operation(new KmsSession(this, keys, requests)));

    public KeyInventory RefreshKeys(IReadOnlyList<TokenKey>? authorised) =>
        Send(options.TimeLimitMs, requests => Refresh(requests, authorised)).Inventory;

    public T Send<T>(int limitMs, Func<KmsRequests, T> act)
    {
        firstLookup.Value.Wait();
        using var limit = new CancellationTokenSource(limitMs);
        try
        {
            return act(new KmsRequests(kms, options, limit.Token));
        }
        catch (HsmException e) when (e.Class != HsmErrorClass.Data)
        {
            Interlocked.Increment(ref failures);
            throw;
        }
    }

    public void NoteOpened() => health = new(time.GetTimestamp(), health.Failures, null);

    public void Probe(KmsRequests requests, KmsKey seal)
    {
        var failed = Volatile.Read(ref failures);
        try
        {
            if (failed != health.Failures || time.GetElapsedTime(health.OpenedAt) >= HealthLife)
            {
                requests.Try(seal);
                health = new(time.GetTimestamp(), failed, null);
            }
        }
        catch (HsmException e) when (e.IsTransient && time.GetElapsedTime(health.FailingSince ?? time.GetTimestamp()) < Forbearance)
        {
            health = health with { FailingSince = health.FailingSince ?? time.GetTimestamp() };
        }
    }

    public KmsKeySet Refresh(KmsRequests requests, IReadOnlyList<TokenKey>? authorised)
    {
        lock (refreshing)
        {
            authorised ??= keys.Authorised;
            var now = (At: time.GetTimestamp(), Failures: Volatile.Read(ref failures));
            var isStale = now.Failures != described.Failures || time.GetElapsedTime(described.At) >= StateLife;
            var listed = requests.List().ConvertAll(one => keys.All.Find(key => key.Label == one.Label && key.Id == one.Id) ?? one);

            // A list of aliases can lag, and somebody can remove an alias. So an authorised key stays until KMS says that it ends.
            var unnamed = keys.All.Except(listed).Where(key => authorised?.Contains(key.Name) == true);
            List<KmsKey> kept = [.. unnamed.Select(requests.Describe).Where(key => !key.IsEnding)];
            var named = listed
                .ExceptBy(kept.Select(key => key.Label), key => key.Label)
                .Select(key => isStale || key.Obstacle is not null || key.Identity.Length == 0 ? requests.Describe(key) : key);
            var lost = kept.Select(key => new UnusedKey(key.Label, $"point {options.AliasOf(key.Label)} to the key {key.Id} again"));
            keys = new KmsKeySet([.. named, .. kept], authorised, lost);
            described = isStale ? now : described;
            return keys;
        }
    }
}
