using Custodian.Node.Backup;
using Microsoft.Data.Sqlite;

namespace Custodian.Node.Tests;

/// <summary>What other programs do with a node's database.</summary>
internal static class Outsider
{
    /// <summary>Runs one or more statements.</summary>
    internal static void Run(this SqliteConnection connection, string sql)
    {
        using SqliteCommand command = connection.CreateCommand();
        command.CommandText = sql;
        command.ExecuteNonQuery();
    }

    internal static long Number(this SqliteConnection connection, string sql)
    {
        using SqliteCommand command = connection.CreateCommand();
        command.CommandText = sql;
        return (long)command.ExecuteScalar()!;
    }

    /// <summary>Does what <c>custodian backup</c> does, while the store goes on.</summary>
    internal static Task BackupAsync(this NodeStore store, string path) =>
        Task.Run(() => DatabaseBackup.Write(store.Database.Options, path, store.Time));
}
