using System.Collections.Frozen;
using System.Diagnostics.Metrics;
using Custodian.Hsm.Isolation;
using Custodian.Node.Calls;
using Custodian.Node.Witnessing;
using Custodian.Server.Files;
using Custodian.Server.Health;
using Custodian.Server.Log;
using Custodian.Server.Replicas;
using Microsoft.Extensions.Logging.Abstractions;

namespace Custodian.Node.Host;

/// <summary>The HSM and the database of a node, opened for one command. Only this HSM can open the database.</summary>
internal sealed class NodeRuntime(NodeConfiguration configuration, Readiness readiness, DisposalStack opened)
    : ServerRuntime(configuration, readiness, opened)
{
    /// <summary>How long a stop waits for the HSM's last operations. The calls that needed them are over by then.</summary>
    private static readonly TimeSpan HsmPatience = TimeSpan.FromSeconds(10);

    /// <summary>For stores whose metrics nobody reads.</summary>
    private static readonly Meter UnreadMeter = new(NodeMeter.Name);

    internal NodeConfiguration Configuration { get; } = configuration;

    internal required IHsm Hsm { get; init; }

    internal required TokenDescription Token { get; init; }

    /// <summary>
    /// Whether records' keys are evaluated in the HSM or in memory. This is authentic: in the other mode, the HSM does not open the
    /// database.
    /// </summary>
    internal required EvaluationMode Evaluation { get; init; }

    internal required NodeStore Store { get; init; }

    /// <summary>The log until the web server has its own.</summary>
    internal required ILogger Logger { get; init; }

    internal override long CreatedMs => NodeDatabase.ReadIdentity(Configuration.Database).CreatedMs;

    /// <summary>Logs in to the token and opens the database.</summary>
    /// <param name="configuration">Which token and database.</param>
    /// <param name="cancellation">Checked before the token is touched.</param>
    /// <param name="migrate">Whether an older schema is brought forward, as only <c>serve</c> and <c>restore</c> may, or refused.</param>
    /// <param name="isolate">Whether the HSM's driver may have a process of its own, as the settings say: for <c>serve</c>.</param>
    /// <param name="pin">The PIN, of a command that needs it more than once: its source may give it once only.</param>
    /// <exception cref="OperatorException">A restore is at work, there is no PIN, or the PIN must not be tried now.</exception>
    /// <exception cref="HsmException">The token does not work, or the PIN is wrong: it was tried once.</exception>
    /// <exception cref="StorageException">There is no database of this node, or its schema is not this program's.</exception>
    internal static async Task<NodeRuntime> OpenAsync(
        NodeConfiguration configuration,
        CancellationToken cancellation,
        bool migrate = false,
        bool isolate = false,
        HsmPin? pin = null
    )
    {
        await using var opened = new DisposalStack();
        opened.Add(ShareDatabase(configuration));
        ServiceProvider metering = opened.Add(
            new ServiceCollection().AddMetrics().AddLogging(l => l.AddServerLog(toStandardError: !isolate)).BuildServiceProvider()
        );
        IMeterFactory meters = metering.GetRequiredService<IMeterFactory>();
        ILogger logger = metering.GetRequiredService<ILogger<NodeRuntime>>();
        var readiness = new Readiness();
        var watch = new HsmWatch(readiness, new HsmMetrics(meters), metering.GetRequiredService<ILogger<HsmWatch>>());

        EvaluationMode mode = configuration.Hsm.ModeFor(NodeMode.Claimed(configuration.Database));
        using HsmPin? read = pin is null ? configuration.Hsm.ReadPin() : null;
        HsmOptions options = configuration.Hsm.Options(pin ?? read!, mode);
        bool apart = isolate && !configuration.Hsm.Isolation.InProcess;
        var logins = new RefusedPin(configuration, TimeProvider.System, logger, isolate);
        OpenHsm hsm = await logins.GuardAsync(options.Pin, () => OpenHsm.OpenAsync(configuration.Hsm, options, apart, watch, cancellation));
        opened.Defer(() => LeaveAsync(hsm.Hsm, logger));
        watch.Logins = logins;

        NodeStore store = await NodeStore.OpenAsync(
            configuration.Database with
            {
                Migrate = migrate,
            },
            hsm.Hsm,
            new StoreMetrics(meters.Create(NodeMeter.Name)),
            configuration.Database.Clock,
            metering.GetRequiredService<ILogger<NodeStore>>()
        );
        opened.Defer(store.DisposeAsync);
        store.NoticeWays = configuration.Notices.Ways;
        if (store.Node != configuration.NodeId)
        {
            throw new OperatorException(
                $"the database is that of node {store.Node}, not of {configuration.NodeId}; check node_id and {(configuration.Postgres is null ? "data" : "database:postgres")}"
            );
        }

        return new NodeRuntime(configuration, readiness, opened.Move())
        {
            Hsm = hsm.Hsm,
            Token = hsm.Token,
            Evaluation = mode,
            Store = store,
            Logger = logger,
        };
    }

    /// <summary>
    /// Keeps the node's database in its place until the lock is given back. The lock holds only on this machine, so for a shared database
    /// this also asks whether a command on another machine is replacing it.
    /// </summary>
    /// <exception cref="OperatorException">There is no database, or a restore is about to replace it.</exception>
    internal static DataLock ShareDatabase(NodeConfiguration configuration)
    {
        configuration.RequireDatabase();
        if (configuration.Database is { IsShared: true } shared)
        {
            // The folder of a replica may be new. It takes the note of a refused PIN.
            DurableFile.MakeFolder(configuration.DataFolder);
            if (Lease.IsHeld(shared, Lease.Alone))
            {
                throw new OperatorException($"a 'custodian restore' or 'custodian move' is at work on {shared.Name}; wait for its end");
            }
        }

        return DataLock.TryShare(configuration.DataFolder)
            ?? throw new OperatorException($"a 'custodian restore' is at work on {configuration.DataFolder}; wait for its end");
    }

    /// <summary>
    /// Opens a store on a database beside the node's own. The command itself reports a restoration, in words for a terminal.
    /// </summary>
    /// <exception cref="HsmException">The HSM does not open its secrets.</exception>
    /// <exception cref="StorageException">It cannot be opened.</exception>
    internal static async Task<NodeStore> OpenStoreAsync(DatabaseOptions options, LocalHsm hsm) =>
        await NodeStore.OpenAsync(options, hsm, new StoreMetrics(UnreadMeter), options.Clock, NullLogger<NodeStore>.Instance);

    /// <summary>Has the HSM open the secrets of a database that must be this node's.</summary>
    /// <exception cref="OperatorException">It is another node's.</exception>
    /// <exception cref="StorageException">It is no node's database, sealed by another HSM, or cannot be read.</exception>
    internal static async Task<NodeSecrets> OpenSecretsAsync(NodeConfiguration configuration, DatabaseOptions options, IHsm hsm) =>
        await OpenSecretsAsync(configuration, options, NodeDatabase.ReadIdentity(options), hsm);

    /// <summary>The same for a database whose identity was read already.</summary>
    /// <exception cref="OperatorException">It is another node's.</exception>
    /// <exception cref="StorageException">It was sealed by another HSM.</exception>
    internal static async Task<NodeSecrets> OpenSecretsAsync(
        NodeConfiguration configuration,
        DatabaseOptions options,
        NodeIdentity identity,
        IHsm hsm
    )
    {
        if (identity.Node != configuration.NodeId)
        {
            throw new OperatorException(
                $"{options.Name} is of node {identity.Node}, not of {configuration.NodeId}; check that it is the right file and configuration"
            );
        }

        return await NodeDatabase.OpenSecretsAsync(options, identity, hsm);
    }

    internal override void AddTo(IServiceCollection services)
    {
        services.AddSingleton<IHsm>(Hsm);
        services.AddSingleton(Store);
        services.AddSingleton<ServerStore>(Store);
        services.AddSingleton(Configuration.HsmLimits);
        services.AddCustodyService(
            new NodeProfile(Configuration.NodeId, Configuration.Sets.ToFrozenSet(), Configuration.Attempts)
            {
                ShortestWait = Configuration.ShortestWait,
                HsmKind = Configuration.Hsm.Device.Kind,
            },
            Configuration.Deadlines.CallWait
        );
        services.AddLoop<WarningLoop>();
        services.AddHostedService(provider => provider.GetRequiredService<LoadWatch>());
        foreach (DepartedNodes set in Configuration.Departures)
        {
            services.AddSingleton<IHostedService>(provider => ActivatorUtilities.CreateInstance<ReminderLoop>(provider, set));
        }

        services.AddLoop(provider => new HealthLoop(
            Hsm.ProbeAsync,
            Readiness,
            provider.GetRequiredService<IHostApplicationLifetime>(),
            provider.GetRequiredService<ILogger<HealthLoop>>(),
            Hsm is IsolatedHsm
                ? HealthPace.OfHealingHsm.Allowing(TimeSpan.FromMilliseconds(Configuration.Hsm.Isolation.DeadlineMs))
                : new HealthPace()
        ));
    }

    internal override void Map(WebApplication app)
    {
        app.MapCustodyService();
        app.MapWitness();
        app.MapFollowedSet(Configuration);
        WitnessMetrics.Measure(app.Services);
    }

    internal override bool HasGivenUp(IServiceProvider services) => services.GetRequiredService<HealthLoop>().HsmIsLost;

    /// <summary>
    /// Leaves the HSM, but does not wait long for one that hangs. Its threads end with the process, and the token then closes the sessions.
    /// </summary>
    private static async ValueTask LeaveAsync(IHsm hsm, ILogger logger)
    {
        try
        {
            await hsm.DisposeAsync().AsTask().WaitAsync(HsmPatience, TimeProvider.System);
        }
        catch (TimeoutException)
        {
            ServerLog.HsmLeft(logger, HsmPatience);
        }
    }
}
