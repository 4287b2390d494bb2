using System.Buffers.Binary;
using System.Globalization;
using Microsoft.Data.Sqlite;

namespace Custodian.EndToEnd.Tests.Harness;

/// <summary>The disk loses a page of a database.</summary>
internal static class LostPage
{
    /// <summary>Overwrites the first page of a table with zeros.</summary>
    internal static void ClearFirst(string database, string table)
    {
        byte[] file = File.ReadAllBytes(database);
        PageOf(file, RootOf(database, table)).Clear();
        File.WriteAllBytes(database, file);
    }

    /// <summary>
    /// Overwrites a leaf page of a table with zeros. The layout of the pages is that of SQLite's file format, section 1.6.
    /// </summary>
    /// <param name="database">A database that no process uses.</param>
    /// <param name="table">A table with at least five leaf pages.</param>
    /// <param name="leaf">The page's place among them, from 0 on; -1 for the last.</param>
    internal static void Clear(string database, string table, int leaf)
    {
        byte[] file = File.ReadAllBytes(database);
        Span<byte> interior = PageOf(file, RootOf(database, table));
        Assert.Equal(5, interior[0]);
        Assert.InRange(BinaryPrimitives.ReadUInt16BigEndian(interior[3..]), Math.Max(3, leaf + 1), int.MaxValue);
        int cell = leaf < 0 ? 8 : BinaryPrimitives.ReadUInt16BigEndian(interior[(12 + (2 * leaf))..]);
        PageOf(file, BinaryPrimitives.ReadInt32BigEndian(interior[cell..])).Clear();
        File.WriteAllBytes(database, file);
    }

    private static Span<byte> PageOf(byte[] file, int page)
    {
        int size = BinaryPrimitives.ReadUInt16BigEndian(file.AsSpan(16));
        return file.AsSpan((page - 1) * size, size);
    }

    private static int RootOf(string database, string table)
    {
        using var connection = new SqliteConnection($"Data Source={database};Pooling=False");
        connection.Open();
        using SqliteCommand find = connection.CreateCommand();
        find.CommandText = "SELECT rootpage FROM sqlite_schema WHERE name = $table";
        find.Parameters.AddWithValue("$table", table);
        return Convert.ToInt32(find.ExecuteScalar(), CultureInfo.InvariantCulture);
    }
}
