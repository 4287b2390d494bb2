using System.Collections.Immutable;
using System.Net;
using Custodian.Server.Host;
using Custodian.Server.Limits;
using Custodian.Server.Log;
using Custodian.Server.Metrics;
using Custodian.Server.Settings;
using Custodian.Server.Tls;
using Custodian.Server.Tokens;

namespace Custodian.Vault.Service.Host;

/// <summary>Everything <c>custodian-vault</c> needs to know, checked as a whole (see <see cref="Read"/>).</summary>
internal sealed record VaultConfiguration
{
    private const string Scope = "vault";

    /// <summary>
    /// How many bytes of an upload a client may send before the vault has read them. A lower value makes uploads over long distances slow.
    /// </summary>
    private const int Window = 512 * 1024;

    /// <summary>The time in which a call finishes its writes after its wait, even on a slow disk.</summary>
    private static readonly TimeSpan Commits = TimeSpan.FromSeconds(5);

    internal required VaultId VaultId { get; init; }

    internal required IPEndPoint Listen { get; init; }

    /// <summary>The folder of the database and of the contents.</summary>
    internal required string DataFolder { get; init; }

    internal required TlsSettings Tls { get; init; }

    internal required ImmutableArray<IssuerSettings> Issuers { get; init; }

    internal required LimitSettings Limits { get; init; }

    internal required DeadlineSettings Deadlines { get; init; }

    internal required Quotas Quotas { get; init; }

    internal MetricsSettings Metrics { get; init; } = MetricsSettings.Off;

    /// <summary>The web pages that may call it.</summary>
    internal WebOrigins Origins { get; init; } = WebOrigins.None;

    /// <summary>The witnesses of its log.</summary>
    internal WitnessSettings Witnesses { get; init; } = WitnessSettings.None;

    /// <summary>How many calls may wait for the database's writer.</summary>
    internal int DatabaseQueue { get; init; } = 1024;

    /// <summary>The part that the web server needs.</summary>
    internal ServerSettings Server =>
        new(Listen, Tls, VaultId.Value, Issuers, Limits, Deadlines, Deadlines.CallWait + Commits)
        {
            Metrics = Metrics,
            Origins = Origins,
            LongestRequest = null,
            Window = Window,
        };

    /// <summary>The longest time that a stop can take with any configuration.</summary>
    internal static TimeSpan LongestStop => DeadlineSettings.MostCallWait + Commits;

    /// <summary>
    /// Reads and checks every setting. If any is wrong, returns null and adds all mistakes to <paramref name="settings"/>.
    /// </summary>
    internal static VaultConfiguration? Read(SettingsReader settings)
    {
        VaultId vault = ReadVaultId(settings);
        IPEndPoint listen = ListenAddress.ReadOwn(settings, usualPort: 8444);
        var configuration = new VaultConfiguration
        {
            VaultId = vault,
            Listen = listen,
            DataFolder = settings.RequiredPath("data", "the folder for the database and the contents"),
            Tls = TlsSettings.Read(settings),
            Issuers = IssuerSettings.ReadAll(settings, Scope),
            Limits = LimitSettings.Read(settings),
            Deadlines = DeadlineSettings.Read(settings),
            Quotas = Quotas.Read(settings),
            Metrics = MetricsSettings.Read(settings, listen),
            Origins = WebOrigins.Read(settings),
            Witnesses = WitnessSettings.Read(settings, witness: null, vault.Value),
            DatabaseQueue = settings.Number("database:queue", 1024, 1, 1_000_000),
        };
        settings.RefuseUnknown();
        return settings.Mistakes.Count == 0 ? configuration : null;
    }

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
