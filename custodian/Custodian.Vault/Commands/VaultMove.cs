using System.CommandLine;
using Custodian.Server.Files;
using Custodian.Server.Host;
using Custodian.Server.Operating;
using Custodian.Vault.Service.Contents;
using Custodian.Vault.Service.Host;
using Custodian.Vault.Service.Log;
using Custodian.Vault.Service.Verify;

namespace Custodian.Vault.Service.Commands;

/// <summary><c>custodian-vault move</c>. Besides its tables, a vault has its contents to move, and the key of its log.</summary>
internal sealed class VaultMove(VaultConfiguration configuration, MoveRequest order) : MoveFlow(order, "log")
{
    private readonly ContentFolder _folder = new(configuration.DataFolder);

    internal override IEnumerable<string> Advice =>
        Order.IsToPostgres
            ?
            [
                $"give each replica these settings, and a copy of {configuration.LogKeyFile} as log:key_file or as the credential 'log-key'",
                "custodian-vault doctor and custodian-vault serve, on each replica",
                $"back PostgreSQL up, then delete {Order.Source.Name} and the files in {_folder.Content}: they keep what people delete later",
            ]
            :
            [
                $"remove {PostgresSettings.Section} and {S3Settings.Section} from the settings; keep the log's key as {configuration.LogKeyFile}",
                "custodian-vault serve, on this machine alone",
                $"custodian-vault backup, then drop the schema {Order.Source.Name} and delete the objects in the bucket: they keep what people "
                    + "delete later",
            ];

    internal static Command Build() =>
        MoveCommand.Build(
            new VaultOptions(),
            "The settings name both sides: data has the SQLite file and the contents; database:postgres and contents:s3 are the other side.",
            (configuration, order) => new VaultMove(configuration, order)
        );

    protected override (string Name, long CreatedMs) ReadOwner(Sql sql)
    {
        VaultIdentity identity = VaultDatabase.ReadIdentity(sql);
        return (identity.Vault.Value, identity.CreatedMs);
    }

    protected override async Task PrepareAsync(DisposalStack opened, CancellationToken cancellation)
    {
        VaultIdentity identity = Order.Source.Read(VaultDatabase.ReadIdentity);
        if (identity.Vault != configuration.VaultId)
        {
            throw new OperatorException(
                $"{Order.Source.Name} is of vault {identity.Vault}, not of {configuration.VaultId}; check vault_id"
            );
        }

        using BucketContents bucket = configuration.OpenBucket()!;
        await bucket.ExamineAsync(cancellation);
        if (Order.IsToPostgres)
        {
            PlaceLogKey();
            await BucketClaim.WriteAsync(bucket, identity, cancellation);
        }

        using LogKey key = configuration.LoadLogKey();
        using Sql sql = Order.Source.OpenWriter();
        key.RequireStored(sql);
        VaultSchema.Upgrade(sql);
    }

    protected override async Task CopyRestAsync(CancellationToken cancellation)
    {
        if (Order.IsToPostgres)
        {
            using LogKey key = configuration.LoadLogKey();
            using Sql copy = Copy.OpenWriter();
            copy.InTransaction(() => LogKeyTable.Keep(copy, key.Ecdsa.ToString()));
        }

        Order.Say("copying the contents");
        using BucketContents bucket = configuration.OpenBucket()!;
        using Sql sql = Order.Source.OpenReader();
        await new ContentMove(_folder, bucket, Order.IsToPostgres).RunAsync(sql, cancellation);
    }

    protected override async Task<bool> VerifyAsync(CancellationToken cancellation)
    {
        using BucketContents? bucket = Order.IsToPostgres ? configuration.OpenBucket() : null;
        VerifiedVault report = await new VaultVerifier(Copy, configuration.VaultId) { Contents = bucket }.RunAsync(cancellation);
        foreach (string finding in report.Findings)
        {
            Order.Say(finding);
        }

        return report.IsSound;
    }

    /// <summary>The settings for replicas may name another place for the key than the data folder. The log must keep its key.</summary>
    private void PlaceLogKey()
    {
        string former = LogKey.PathIn(configuration.DataFolder);
        if (!File.Exists(former))
        {
            return;
        }

        using var used = LogKey.Load(former, configuration.VaultId);
        if (!File.Exists(configuration.LogKeyFile))
        {
            DurableFile.WriteNew(configuration.LogKeyFile, ".new", unfinished => DurableFile.CopyPrivately(former, unfinished));
        }

        using LogKey named = configuration.LoadLogKey();
        if (named.Ecdsa.ToString() != used.Ecdsa.ToString())
        {
            throw new OperatorException(
                $"{configuration.LogKeyFile} and {former} are two different keys; check log:key_file, and move the key away that does not "
                    + "sign this vault's log"
            );
        }
    }
}
