using Custodian.Server;
using Microsoft.Data.Sqlite;

namespace Custodian.Node.Tests.Host;

public sealed class AuditCommandTests : IDisposable
{
    private readonly NodeOnDisk _node = new();

    [Fact]
    public async Task Audit_EntryUnderANegativeKey_IsShownAsAltered()
    {
        Assert.Equal(ExitCode.Done, (await _node.RunAsync("init")).Status);
        using (SqliteConnection connection = Patient.Connect(_node["data/custodian.db"]))
        {
            connection.Run("INSERT INTO audit (id, account, entry, mac, chain) VALUES (-5, 0, x'00', x'00', x'00')");
        }

        (int status, string said) = await _node.RunAsync("audit");

        Assert.Equal(ExitCode.Failed, status);
        Assert.Matches(@"^ +-5 .*ALTERED", said);
    }

    /// <summary>There is no such time, and the entry is the one that the operator looks for.</summary>
    [Fact]
    public async Task Audit_EntryWithAFalseTime_IsShownAsAltered()
    {
        Assert.Equal(ExitCode.Done, (await _node.RunAsync("init")).Status);
        using (SqliteConnection connection = Patient.Connect(_node["data/custodian.db"]))
        {
            using SqliteCommand read = connection.CreateCommand();
            read.CommandText = "SELECT entry FROM audit WHERE id = 1";
            Assert.True(AuditEntry.TryParse((byte[])read.ExecuteScalar()!, out AuditEntry? entry));
            connection.Run($"UPDATE audit SET entry = x'{Convert.ToHexString((entry with { Ms = long.MaxValue }).Encode())}' WHERE id = 1");
        }

        (int status, string said) = await _node.RunAsync("audit");

        Assert.Equal(ExitCode.Failed, status);
        Assert.Matches("^ +1  9999-12-31T23:59:59.999Z  ALTERED LogContinued", said);
    }

    public void Dispose() => _node.Dispose();
}
