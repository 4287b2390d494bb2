using Custodian.Server.Settings;

namespace Custodian.Vault.Service.Rules;

/// <summary>How much an account may have in the vault.</summary>
/// <param name="VersionBytes">The largest content of one version, as ciphertext. Default 256 MiB.</param>
/// <param name="AccountBytes">All contents and objects of an account. Default 5 GiB.</param>
/// <param name="Attributes">How many items an account may have. Default 10,000.</param>
/// <param name="ReserveBytes">
/// When the disk has less free space than this, the vault refuses uploads, and Changes that store or share more. So the database can still
/// be written on a disk that filled up. Default 1 GiB.
/// </param>
internal sealed record Quotas(long VersionBytes, long AccountBytes, int Attributes, long ReserveBytes)
{
    /// <summary>
    /// The most that one account can grant to one reader, in bytes, withdrawn grants included. The reader's device downloads all of these
    /// grants, so nobody may flood it.
    /// </summary>
    internal const long ReaderBytes = 16 << 20;

    /// <summary>
    /// The most that the objects of an account's versions may have in the database, in bytes, and the most for its grants. One Change can
    /// give each version a new key, and withdraw each grant. Then SQLite writes all these rows again, and keeps the former ones in memory
    /// until the Change ends. With the SDK, 15,000 versions have less than half of this.
    /// </summary>
    internal const long ReplaceableBytes = 256 << 20;

    private const long Mebibyte = 1 << 20;

    /// <summary>All waiting asks of one asker, in bytes. Default 256 MiB: enough for ten ordinary asks to each of 3,000 contacts.</summary>
    internal long AskBytes { get; init; }

    /// <summary>The same for an account in <c>limits:accounts</c>. Default 2 GiB.</summary>
    internal long BusinessAskBytes { get; init; }

    internal long AskBytesOf(bool isNamed) => isNamed ? Math.Max(AskBytes, BusinessAskBytes) : AskBytes;

    /// <summary>Reads <c>quota:*</c>.</summary>
    /// <setting name="quota:version_mib">The largest content of one version, as ciphertext. With S3 at most 5120.</setting>
    /// <setting name="quota:account_mib">Everything that one account has. At most 256 MiB of it can be names and keys of items, and as much
    /// can be grants that are not withdrawn.</setting>
    /// <setting name="quota:attributes">How many items one account may have.</setting>
    /// <setting name="quota:reserve_mib">When the disk has less free space, people can store, share and ask nothing more. They can still
    /// read, delete and withdraw.</setting>
    /// <setting name="quota:asks_mib">All asks that one login has sent and that still wait, each with 512 bytes added. A dismissed or
    /// expired ask stops counting within an hour.</setting>
    /// <setting name="quota:business_asks_mib">The same for each account in <c>limits:accounts</c>, if it is higher.</setting>
    internal static Quotas Read(SettingsReader settings) =>
        new(
            settings.Number("quota:version_mib", 256, 1, 1_000_000) * Mebibyte,
            settings.Number("quota:account_mib", 5 * 1024, 1, int.MaxValue) * Mebibyte,
            settings.Number("quota:attributes", 10_000, 1, ChangeLength.MostVersions),
            settings.Number("quota:reserve_mib", 1024, 0, int.MaxValue) * Mebibyte
        )
        {
            AskBytes = settings.Number("quota:asks_mib", 256, 1, int.MaxValue) * Mebibyte,
            BusinessAskBytes = settings.Number("quota:business_asks_mib", 2048, 1, int.MaxValue) * Mebibyte,
        };
}
