using System.Buffers.Binary;
using System.Security.Cryptography;
using System.Text;
using Custodian.Server.Replicas;

namespace Custodian.Node.Keys;

/// <summary>What a live replica has reported about its keys.</summary>
/// <param name="Name">The replica, for messages.</param>
/// <param name="Used">The versions that it makes new data under. Null if it has reported nothing yet.</param>
/// <param name="Seen">The newest versions that its HSM can open data with. Null in the same case.</param>
internal sealed record ReplicaKeys(string Name, KeyVersions? Used, KeyVersions? Seen)
{
    private const int VersionsSize = 3 * sizeof(uint);
    private const int MarkSize = 8;

    /// <summary>The marks of its newest keys.</summary>
    private string Marks { get; init; } = "";

    /// <summary>Whether its HSM has a key. Replicas on separate TPMs can have different keys of one version.</summary>
    internal bool Sees(TokenKey key) =>
        Seen?.Of(key.Purpose) is { } newest
        && (newest > key.Version || (newest == key.Version && Marks.Contains(MarkOf(key), StringComparison.Ordinal)));

    /// <summary>The report for <see cref="Presence.Report"/>. A later program may append to it.</summary>
    internal static byte[] ReportOf(KeyInventory keys)
    {
        var report = new LengthPrefixed();
        foreach (KeyVersions versions in (KeyVersions[])[KeyVersions.NewestOf(keys.InUse), KeyVersions.NewestOf(keys.Fit)])
        {
            report.U32(versions.Seal).U32(versions.Wrap).U32(versions.Audit);
        }

        KeyVersions seen = KeyVersions.NewestOf(keys.Fit);
        return
        [
            .. report.ToArray(),
            .. keys.Fit.Where(key => key.Version == seen.Of(key.Purpose)).SelectMany(key => Convert.FromHexString(MarkOf(key))),
        ];
    }

    internal static ReplicaKeys Of(Replica replica) => Of($"{replica.Id} on {replica.Host}", replica.Report);

    internal static ReplicaKeys Of(string name, byte[] report) =>
        report.Length < 2 * VersionsSize
            ? new(name, null, null)
            : new(name, ReadVersions(report), ReadVersions(report.AsSpan(VersionsSize)))
            {
                Marks = Convert.ToHexString(report.AsSpan(2 * VersionsSize)),
            };

    /// <summary>Reads the reports of all live replicas. There are none if the database is not shared.</summary>
    /// <exception cref="StorageException">The database cannot be read.</exception>
    internal static async Task<IReadOnlyList<ReplicaKeys>> ReadAllAsync(Database database, CancellationToken cancellation) =>
        database.Options.IsShared
            ? await database.ReadAsync(sql => ReplicaTable.ReadLive(sql, database.Options.Clock.GetUtcNow()).ConvertAll(Of), cancellation)
            : [];

    /// <summary>Waits until every live replica can open data under a new key.</summary>
    /// <returns>The replicas that still cannot at the end of the wait.</returns>
    /// <exception cref="StorageException">The database cannot be read.</exception>
    internal static async Task<string[]> WaitUntilSeenAsync(Database database, TokenKey key, TimeSpan limit, CancellationToken cancellation)
    {
        long began = TimeProvider.System.GetTimestamp();
        while (true)
        {
            IReadOnlyList<ReplicaKeys> replicas = await ReadAllAsync(database, cancellation);
            string[] blind = [.. replicas.Where(r => !r.Sees(key)).Select(r => r.Name)];
            if (blind.Length == 0 || TimeProvider.System.GetElapsedTime(began) >= limit)
            {
                return blind;
            }

            await Task.Delay(TimeSpan.FromMilliseconds(100), TimeProvider.System, cancellation);
        }
    }

    private static string MarkOf(TokenKey key) => Convert.ToHexString(SHA256.HashData(Encoding.UTF8.GetBytes(key.Identity)), 0, MarkSize);

    private static KeyVersions ReadVersions(ReadOnlySpan<byte> bytes) =>
        new(
            BinaryPrimitives.ReadUInt32BigEndian(bytes),
            BinaryPrimitives.ReadUInt32BigEndian(bytes[4..]),
            BinaryPrimitives.ReadUInt32BigEndian(bytes[8..])
        );
}
