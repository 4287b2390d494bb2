using System.Net;
using Custodian.Server.Delivery;
using Custodian.Server.Host;
using Custodian.Server.Limits;
using Custodian.Server.Log;
using Custodian.Server.Metrics;
using Custodian.Server.Settings;
using Custodian.Server.Tls;
using Custodian.Server.Tokens;
using Custodian.Vault.Service.Contents;
using Custodian.Vault.Service.Log;

namespace Custodian.Vault.Service.Host;

/// <summary>Everything <c>custodian-vault</c> needs to know, checked as a whole (see <see cref="Read"/>).</summary>
internal sealed record VaultConfiguration : ServerSettings
{
    internal const int UsualPort = 8444;

    private const string Scope = "vault";

    internal required VaultId VaultId { get; init; }

    internal required Quotas Quotas { get; init; }

    internal required string LogKeyFile { get; init; }

    /// <summary>The bucket with the contents; null if they are in the data folder.</summary>
    internal S3Settings? S3 { get; init; }

    internal override string Name => VaultId.Value;

    internal override string ProgramName => "custodian-vault";

    internal override string Loss => "people lose their last changes, and a grant that they have just withdrawn counts again";

    internal override DatabaseOptions Database =>
        VaultDatabase.Options(DataFolder) with
        {
            QueueLength = DatabaseQueue,
            Postgres = Postgres,
        };

    /// <summary>An upload is one request, and the quotas limit it.</summary>
    internal override long? LongestRequest => null;

    internal override int Window => 512 * 1024;

    internal override TimeSpan LongestCall => Deadlines.CallWait + Commits;

    /// <summary>Longer than any call takes if every timeout has its highest value.</summary>
    internal static TimeSpan LongestCallOfAny => DeadlineSettings.MostCallWait + Commits;

    /// <summary>
    /// Reads and checks every setting. If any is wrong, returns null and adds all mistakes to <paramref name="settings"/>.
    /// </summary>
    internal static VaultConfiguration? Read(SettingsReader settings)
    {
        VaultId vault = ReadVaultId(settings);
        IPEndPoint listen = ListenAddress.ReadOwn(settings, UsualPort);
        string data = settings.RequiredPath("data", "the folder for the database and the contents");
        var quotas = Quotas.Read(settings);
        var deployment = Deployment.Read(settings, vault.Value, isVault: true);
        var configuration = new VaultConfiguration
        {
            Deployment = deployment,
            VaultId = vault,
            Listen = listen,
            DataFolder = data,
            LogKeyFile = LogKey.ReadPath(settings, data),
            Tls = TlsSettings.Read(settings),
            Issuers = IssuerSettings.ReadAll(settings, Scope),
            Limits = LimitSettings.Read(settings),
            Deadlines = DeadlineSettings.Read(settings),
            Quotas = quotas,
            S3 = S3Settings.Read(settings, quotas),
            Metrics = MetricsSettings.Read(settings, listen),
            Origins = WebOrigins.Read(settings),
            Witnesses = WitnessSettings.Read(settings, witness: null, vault.Value, deployment?.Content),
            Notices = NoticeSettings.ReadOfVault(settings, vault.Value),
            DatabaseQueue = ReadDatabaseQueue(settings),
            BackupMaxAgeDays = ReadBackupMaxAge(settings),
            Postgres = PostgresSettings.Read(settings, usualSchema: "custodian_vault"),
        };
        if ((configuration.S3 is null) != (configuration.Postgres is null))
        {
            settings.Mistake(
                configuration.S3 is null ? S3Settings.Section : PostgresSettings.Section,
                $"is missing; a vault has both {PostgresSettings.Section} and {S3Settings.Section}, or neither"
            );
        }

        settings.RefuseUnknown();
        return settings.Mistakes.Count == 0 ? configuration : null;
    }

    /// <exception cref="OperatorException">The key's file cannot be read.</exception>
    internal LogKey LoadLogKey() => LogKey.Load(LogKeyFile, VaultId);

    /// <summary>Opens the bucket, and sends nothing yet. Returns null if the contents are in the data folder.</summary>
    /// <exception cref="OperatorException">A file that the settings name cannot be used.</exception>
    internal BucketContents? OpenBucket() => S3 is null ? null : new BucketContents(S3);

    /// <setting name="vault_id">The vault's name, which is the <c>aud</c> of its tokens. It is in everything that devices sign, so it can
    /// never change.</setting>
    private static VaultId ReadVaultId(SettingsReader settings)
    {
        string text = settings.Required("vault_id", "this vault's name, the 'aud' of its tokens");
        if (!VaultId.TryParse(text, out VaultId id) && text.Length > 0)
        {
            settings.Mistake("vault_id", $"is '{text}'; {DnsLikeName.Form}");
        }

        return id;
    }
}
