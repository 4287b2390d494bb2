using System.Runtime.InteropServices;
using Custodian.Server.Data.Sqlite;

namespace Custodian.Node.Tests.Storage;

/// <summary>
/// Compares the disk space of an audit entry with that of version 1.0, which had schema 3 and entries of version 1.
/// </summary>
[Trait("Stage", "node")]
public sealed class EntrySizeTests
{
    private const int FirstSchema = 3;
    private const int Entries = 3000;
    private const int MostGrowth = 125;

    private static readonly long[] Accounts = MemoryMarshal
        .Cast<byte, long>(new Draws("sizes of audit entries").Bytes(Entries * sizeof(long)))
        .ToArray();

    /// <summary>SQLite puts whole rows on a page, so a longer name can cost more than its own bytes.</summary>
    [Fact]
    public void Entry_AnyLengthOfNodeId_TakesLittleMoreThanInTheFirstRelease()
    {
        for (int length = 1; length <= DnsLikeName.MaxLength; length++)
        {
            AuditEntry entry = Evaluation(NodeId.Parse(new string('n', length)));
            byte[] first = (entry with { Links = null }).Encode();
            byte[] now = entry.Encode();
            double growth = SizeOf(now, RowMacs.KeptSize, NodeSchema.Migrations[^1].To) - SizeOf(first, RowMacs.Size, FirstSchema);
            Assert.True(growth is > 0 and <= MostGrowth, $"with {length} characters, an entry takes {growth:0} bytes more");
        }
    }

    /// <summary>The bytes of disk for each entry of a long log.</summary>
    private static double SizeOf(byte[] entry, int macSize, int schema)
    {
        using var database = SqliteFile.Open(":memory:");
        NodeSchema.Current.UpTo(schema).Upgrade(database);
        long empty = database.Number("PRAGMA page_count");
        database.Run("BEGIN");
        foreach (long account in Accounts)
        {
            database.Write(
                "INSERT INTO audit (account, entry, mac, chain) VALUES (?1, ?2, ?3, ?4)",
                account,
                entry,
                new byte[macSize],
                new byte[macSize]
            );
        }

        database.Run("COMMIT");
        return (double)(database.Number("PRAGMA page_count") - empty) * database.Number("PRAGMA page_size") / Entries;
    }

    private static AuditEntry Evaluation(NodeId node)
    {
        byte[] digest = new byte[SHA256.HashSizeInBytes];
        return new AuditEntry(
            node,
            1_790_000_000_000,
            new AuditEvent(AuditKind.Charged, default, 1, AttemptId.Read(new byte[AttemptId.Size]), 1),
            digest,
            digest,
            new byte[AuditEntry.RandomSize],
            new AuditLinks(digest, digest, 1, digest)
        );
    }
}
