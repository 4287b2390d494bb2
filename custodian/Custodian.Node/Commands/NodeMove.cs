using Custodian.Node.Keys;
using Custodian.Node.Verify;
using Custodian.Server.Operating;

namespace Custodian.Node.Commands;

/// <summary><c>custodian move</c>. A node has only its tables to move. Its HSM stays, and opens the secrets that verify the copy.</summary>
internal sealed class NodeMove(NodeConfiguration configuration, MoveRequest order) : MoveFlow(order, "audit")
{
    /// <summary>Is open from the preparation to the end of the move.</summary>
    private LocalHsm _hsm = null!;

    internal override IEnumerable<string> Advice =>
        Order.IsToPostgres
            ?
            [
                "custodian doctor and custodian serve, with these settings on each replica; all replicas need the same HSM",
                .. configuration.Witnesses.Peers.IsEmpty
                    ? (string[])["name other nodes in witness:set_files: a node on PostgreSQL needs witnesses"]
                    : [],
                $"back PostgreSQL up, then delete {Order.Source.Name}: it keeps the node's part of keys that users delete later",
            ]
            :
            [
                $"remove {PostgresSettings.Section} from the settings, then custodian serve on this machine alone",
                $"custodian backup, then drop the schema {Order.Source.Name}: it keeps the node's part of keys that users delete later",
            ];

    internal static Command Build() =>
        MoveCommand.Build(
            new CommonOptions(),
            "The settings name both sides: data has the SQLite file, and database:postgres the other database. The HSM stays as it is.",
            (configuration, order) => new NodeMove(configuration, order)
        );

    internal override async Task<long?> RunAsync(CancellationToken cancellation)
    {
        // No key may be retired meanwhile. This lock comes first, as in a restore.
        await using KeyLock keyLock = await KeyLock.TakeAsync(configuration with { Postgres = Order.Source.Postgres }, cancellation);
        return await base.RunAsync(cancellation);
    }

    protected override (string Name, long CreatedMs) ReadOwner(Sql sql)
    {
        NodeIdentity identity = NodeDatabase.ReadIdentity(sql);
        return (identity.Node.Value, identity.CreatedMs);
    }

    protected override async Task PrepareAsync(DisposalStack opened, CancellationToken cancellation)
    {
        DatabaseOptions source = Order.Source;
        HsmPin pin = opened.Add(configuration.Hsm.ReadPin());
        _hsm = await LocalHsm.OpenAsync(configuration.Hsm.Options(pin, NodeMode.Claimed(source)), cancellation);
        opened.Defer(_hsm.DisposeAsync);

        // A wrong node_id or token must not show only after the copy.
        (await NodeRuntime.OpenSecretsAsync(configuration, source, _hsm)).Dispose();
        if (!source.IsShared && NodeDatabase.SchemaOf(source) < source.Schema.Newest)
        {
            Order.Say($"upgrading the schema of {source.Name}");
            await (await NodeRuntime.OpenStoreAsync(source with { Migrate = true }, _hsm)).DisposeAsync();
        }
    }

    protected override async Task<bool> VerifyAsync(CancellationToken cancellation)
    {
        using NodeSecrets secrets = await NodeRuntime.OpenSecretsAsync(configuration, Copy, _hsm);
        VerificationReport report = new DatabaseVerifier(Copy, secrets, VerificationText.Progress).Run(cancellation);
        await KeyVersionCheck.RunAsync(Copy, secrets, () => _hsm.RefreshKeysAsync(), report);
        if (!report.IsSound)
        {
            VerificationText.Write(report, Console.Error);
        }

        return report.IsSound;
    }
}
