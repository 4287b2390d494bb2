using System.Security.Cryptography;
using Custodian.Server.Data;
using Custodian.Server.Health;

namespace Custodian.Server.Replicas;

/// <summary>
/// Sends a replica's heartbeats, about one a second. Keeps the replica unready while the database takes none. Stops the server if it must
/// not go on. Does nothing if the database is not shared.
/// </summary>
internal sealed partial class Presence : BackgroundLoop
{
    private readonly DatabaseOptions _options;
    private readonly Membership _membership;
    private readonly Readiness _readiness;
    private readonly TaskCompletionSource _dismissed = new(TaskCreationOptions.RunContinuationsAsynchronously);
    private Heartbeat? _heartbeat;
    private volatile byte[] _report = [];
    private volatile ReplicaCensus _census = new(0, 0);
    private bool _wasLeader;

    public Presence(DatabaseOptions options, Membership membership, Readiness readiness, ILogger<Presence> logger)
        : base(logger)
    {
        (_options, _membership, _readiness) = (options, membership, readiness);
        Leadership = options.IsShared ? new Leadership() : Leadership.Sole;
    }

    /// <summary>This replica's name in <see cref="ReplicaTable"/>.</summary>
    internal string Id { get; } = RandomNumberGenerator.GetHexString(16, lowercase: true);

    internal Leadership Leadership { get; }

    /// <summary>Bytes that the program tells its commands about this replica. They go out with each heartbeat.</summary>
    internal byte[] Report
    {
        get => _report;
        set => _report = value;
    }

    /// <summary>The replicas as the last successful heartbeat found them.</summary>
    internal ReplicaCensus Census => _census;

    /// <summary>Whether the primary has committed the last heartbeat.</summary>
    internal bool IsConnected => !_readiness.Current.Faults.ContainsKey(ReadinessPart.Presence);

    /// <summary>Completes if this replica must stop. It sends no heartbeat after that.</summary>
    internal Task Dismissed => _dismissed.Task;

    /// <summary>Sends the first heartbeat before the server listens.</summary>
    /// <exception cref="OperatorException">A command holds <see cref="Lease.Alone"/>.</exception>
    /// <exception cref="StorageException">The database did not take the heartbeat.</exception>
    public override async Task StartAsync(CancellationToken cancellationToken)
    {
        if (_options.IsShared)
        {
            _heartbeat = new Heartbeat(_options, Id, _membership, Leadership);
            Send();
            await base.StartAsync(cancellationToken);
        }
    }

    /// <summary>Leaves at once, so that another replica can lead.</summary>
    public override async ValueTask DisposeAsync()
    {
        await base.DisposeAsync();
        using Heartbeat? heartbeat = Interlocked.Exchange(ref _heartbeat, null);
        try
        {
            heartbeat?.Leave();
        }
        catch (StorageException)
        {
            // The row and the lease run out, as after a crash.
        }
    }

    /// <summary>Stops the server when this replica is dismissed.</summary>
    /// <returns>Completes then, or when the server has stopped for another reason.</returns>
    internal async Task StopWhenDismissedAsync(IHostApplicationLifetime lifetime)
    {
        await Dismissed.WaitAsync(lifetime.ApplicationStopped).ConfigureAwait(ConfigureAwaitOptions.SuppressThrowing);
        lifetime.StopApplication();
    }

    protected override async Task TurnAsync(CancellationToken stop)
    {
        await Task.Delay(
            Dismissed.IsCompleted ? Timeout.InfiniteTimeSpan : ReplicaRules.RenewalPause(_heartbeat!.Length),
            TimeProvider.System,
            stop
        );
        try
        {
            Send();
        }
        catch (Exception refusal) when (refusal is OperatorException or StorageException { Fault: StorageFault.NewerSchema })
        {
            Leadership.GiveUp();
            _readiness.Fails(ReadinessPart.Presence, "this replica must be started again");
            LogDismissed(Logger, refusal.Message);
            _dismissed.SetResult();
        }
        catch (StorageException failure)
        {
            if (!_readiness.Current.Faults.ContainsKey(ReadinessPart.Presence))
            {
                LogCutOff(Logger, failure.Message);
            }

            // Everybody can read this text, so it names no host. The log does.
            _readiness.Fails(ReadinessPart.Presence, "this replica cannot write to the database's primary");
        }
    }

    private void Send()
    {
        ReadinessState before = _readiness.Current;

        // A heartbeat that arrives ends its own fault.
        _census = _heartbeat!.Send(isReady: before.Faults.Remove(ReadinessPart.Presence).IsEmpty, Report);
        if (before.Faults.ContainsKey(ReadinessPart.Presence))
        {
            LogBack(Logger);
            _readiness.Holds(ReadinessPart.Presence);
        }

        if (Leadership.IsLeader != _wasLeader)
        {
            _wasLeader = !_wasLeader;
            LogRole(Logger, Id, _wasLeader ? "leads" : "no longer leads");
        }
    }

    [LoggerMessage(1, LogLevel.Information, "this replica, {Replica}, {Role}")]
    private static partial void LogRole(ILogger logger, string replica, string role);

    [LoggerMessage(2, LogLevel.Warning, "this replica is not ready, because the database takes no heartbeat: {Why}")]
    private static partial void LogCutOff(ILogger logger, string why);

    [LoggerMessage(3, LogLevel.Information, "the database takes this replica's heartbeats again")]
    private static partial void LogBack(ILogger logger);

    [LoggerMessage(4, LogLevel.Critical, "the server stops: {Why}")]
    private static partial void LogDismissed(ILogger logger, string why);
}
