using System.Collections.Frozen;
using System.Diagnostics.Metrics;
using Custodian.Node.Calls;
using Custodian.Pkcs11.Isolation;
using Custodian.Server.Files;
using Custodian.Server.Health;
using Custodian.Server.Log;
using Microsoft.Extensions.Logging.Abstractions;

namespace Custodian.Node.Host;

/// <summary>The HSM and the database of a node, opened for one command. Only this HSM can open the database.</summary>
internal sealed class NodeRuntime : IAsyncDisposable
{
    /// <summary>How long a stop waits for the HSM's last operations. The calls that needed them are over by then.</summary>
    private static readonly TimeSpan HsmPatience = TimeSpan.FromSeconds(10);

    /// <summary>For stores whose metrics nobody reads.</summary>
    private static readonly Meter UnreadMeter = new(StoreMetrics.MeterName);

    private readonly NodeConfiguration _configuration;
    private readonly ServiceProvider _metering;
    private readonly DataLock _shared;

    private NodeRuntime(
        NodeConfiguration configuration,
        DataLock shared,
        OpenHsm hsm,
        INodeStore store,
        ServiceProvider metering,
        Readiness readiness
    )
    {
        (_configuration, _shared, _metering) = (configuration, shared, metering);
        (Hsm, Token, Store, Readiness) = (hsm.Hsm, hsm.Token, store, readiness);
    }

    internal IHsm Hsm { get; }

    internal TokenDescription Token { get; }

    /// <summary>
    /// Whether records' keys are evaluated in the HSM or in memory. This is authentic: in the other mode, the HSM does not open the
    /// database.
    /// </summary>
    internal EvaluationMode Evaluation { get; private init; }

    internal INodeStore Store { get; }

    internal Readiness Readiness { get; }

    internal NodeConfiguration Configuration => _configuration;

    /// <summary>After this time, every call that began before is over.</summary>
    internal TimeSpan CallTime => _configuration.CallTime;

    /// <summary>Whether the HSM comes back by itself from a failure, or must be opened anew.</summary>
    internal bool HsmHeals => Hsm is IsolatedHsm;

    /// <summary>Logs in to the token and opens the database.</summary>
    /// <param name="configuration">Which token and database.</param>
    /// <param name="cancellation">Checked before the token is touched.</param>
    /// <param name="migrate">Whether an older schema is brought forward, as only <c>serve</c> and <c>restore</c> may, or refused.</param>
    /// <param name="isolate">Whether the PKCS#11 module may have a process of its own, as the settings say: for <c>serve</c>.</param>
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
        DataLock shared = ShareDatabase(configuration);
        ServiceProvider metering = new ServiceCollection()
            .AddMetrics()
            .AddLogging(l => l.AddServerLog(toStandardError: !isolate))
            .BuildServiceProvider();
        var readiness = new Readiness();
        OpenHsm? hsm = null;
        SqliteAccountStore? store = null;
        try
        {
            var watch = new HsmWatch(
                readiness,
                new HsmMetrics(metering.GetRequiredService<IMeterFactory>()),
                metering.GetRequiredService<ILogger<HsmWatch>>()
            );
            SqliteStoreOptions database = configuration.Database;
            EvaluationMode mode = NodeMode.Claimed(database);
            using HsmPin? read = pin is null ? PinSource.Read(configuration.Hsm.PinFile) : null;
            Pkcs11HsmOptions options = configuration.Hsm.Options(pin ?? read!, mode);
            bool apart = isolate && !configuration.Hsm.Isolation.InProcess;
            var logins = new RefusedPin(configuration, TimeProvider.System, metering.GetRequiredService<ILogger<NodeRuntime>>(), isolate);
            hsm = await logins.GuardAsync(options.Pin, () => OpenHsm.OpenAsync(configuration.Hsm, options, apart, watch, cancellation));
            watch.Logins = logins;
            store = await SqliteAccountStore.OpenAsync(
                database with
                {
                    Migrate = migrate,
                },
                hsm.Hsm,
                new StoreMetrics(metering.GetRequiredService<IMeterFactory>()),
                TimeProvider.System,
                metering.GetRequiredService<ILogger<SqliteAccountStore>>()
            );
            return RequireOwn(new NodeRuntime(configuration, shared, hsm, store, metering, readiness) { Evaluation = mode });
        }
        catch
        {
            if (store is not null)
            {
                await store.DisposeAsync();
            }

            if (hsm is not null)
            {
                await hsm.Hsm.DisposeAsync();
            }

            await metering.DisposeAsync();
            shared.Dispose();
            throw;
        }
    }

    /// <summary>Keeps the node's database in its place until the lock is given back.</summary>
    /// <exception cref="OperatorException">There is no database, or a restore is about to replace it.</exception>
    internal static DataLock ShareDatabase(NodeConfiguration configuration)
    {
        RequireDatabase(configuration);
        return DataLock.TryShare(configuration.DataFolder)
            ?? throw new OperatorException($"a 'custodian restore' is at work on {configuration.DataFolder}; wait for its end");
    }

    /// <summary>
    /// Opens a store on a database beside the node's own. The command itself reports a restoration, in words for a terminal.
    /// </summary>
    /// <exception cref="HsmException">The HSM does not open its secrets.</exception>
    /// <exception cref="StorageException">It cannot be opened.</exception>
    internal static async Task<INodeStore> OpenStoreAsync(SqliteStoreOptions options, Pkcs11Hsm hsm) =>
        await SqliteAccountStore.OpenAsync(
            options,
            hsm,
            new StoreMetrics(UnreadMeter),
            TimeProvider.System,
            NullLogger<SqliteAccountStore>.Instance
        );

    /// <summary>Has the HSM open the secrets of a database that must be this node's.</summary>
    /// <exception cref="OperatorException">It is another node's.</exception>
    /// <exception cref="StorageException">It is no node's database, sealed by another HSM, or cannot be read.</exception>
    internal static async Task<NodeSecrets> OpenSecretsAsync(NodeConfiguration configuration, SqliteStoreOptions options, IHsm hsm) =>
        await OpenSecretsAsync(configuration, options, NodeDatabase.ReadIdentity(options), hsm);

    /// <summary>The same for a database whose identity was read already.</summary>
    /// <exception cref="OperatorException">It is another node's.</exception>
    /// <exception cref="StorageException">It was sealed by another HSM.</exception>
    internal static async Task<NodeSecrets> OpenSecretsAsync(
        NodeConfiguration configuration,
        SqliteStoreOptions options,
        NodeIdentity identity,
        IHsm hsm
    )
    {
        if (identity.Node != configuration.NodeId)
        {
            throw new OperatorException(
                $"{options.Path} is of node {identity.Node}, not of {configuration.NodeId}; check that it is the right file and configuration"
            );
        }

        return await NodeDatabase.OpenSecretsAsync(options, identity, hsm);
    }

    /// <summary>Registers the services that the API needs.</summary>
    internal void AddTo(IServiceCollection services)
    {
        services.AddSingleton<IHsm>(Hsm);
        services.AddSingleton<IAccountStore>(Store);
        services.AddSingleton(Store);
        services.AddSingleton<IWitnessedStore>(Store);
        services.AddSingleton(Readiness);
        services.AddSingleton(_configuration.HsmLimits);
        services.AddSingleton(_configuration.Witnesses);
        services.AddCustodyService(
            new NodeProfile(_configuration.NodeId, _configuration.Sets.ToFrozenSet(), _configuration.Attempts),
            _configuration.Deadlines.CallWait
        );
    }

    public async ValueTask DisposeAsync()
    {
        await Store.DisposeAsync();
        await LeaveHsmAsync();
        await _metering.DisposeAsync();
        _shared.Dispose();
    }

    /// <summary>
    /// Leaves the HSM, but does not wait long for one that hangs. Its threads end with the process, and the token then closes the sessions.
    /// </summary>
    private async Task LeaveHsmAsync()
    {
        try
        {
            await Hsm.DisposeAsync().AsTask().WaitAsync(HsmPatience, TimeProvider.System);
        }
        catch (TimeoutException)
        {
            ServerLog.HsmLeft(_metering.GetRequiredService<ILogger<NodeRuntime>>(), HsmPatience);
        }
    }

    private static void RequireDatabase(NodeConfiguration configuration)
    {
        if (!File.Exists(configuration.DatabaseFile))
        {
            throw new OperatorException(
                $"there is no database {configuration.DatabaseFile}; run 'custodian init' once, or restore a backup"
            );
        }
    }

    private static NodeRuntime RequireOwn(NodeRuntime runtime)
    {
        if (runtime.Store.Node == runtime._configuration.NodeId)
        {
            return runtime;
        }

        throw new OperatorException(
            $"the database is that of node {runtime.Store.Node}, not of {runtime._configuration.NodeId}; check node_id and data"
        );
    }
}
