using System.Text;
using Custodian.Vault.Protocol.Wire;
using Google.Protobuf;

namespace Custodian.Vault.Service.Store;

/// <summary>Finds the objects that came with a Change and are still stored.</summary>
internal static class ChangeObjects
{
    private static readonly (string Find, int Columns)[] Tables =
    [
        ("SELECT keyring FROM keyrings WHERE account = ?1 AND counter = ?2", 1),
        ("SELECT manifest, card, key FROM versions WHERE account = ?1 AND counter = ?2", 3),
        ("SELECT signed, own_consent FROM grants WHERE account = ?1 AND counter = ?2", 2),
        ("SELECT withdrawal FROM grants WHERE account = ?1 AND withdrawn_counter = ?2", 1),
    ];

    /// <param name="account">The key of the account's row.</param>
    /// <param name="counter">The counter of the Change.</param>
    internal static void Read(Sql sql, long account, long counter, Action<byte[]> take)
    {
        foreach ((string find, int columns) in Tables)
        {
            using Rows found = sql.Query(find, account, counter);
            while (found.Read())
            {
                for (int column = 0; column < columns; column++)
                {
                    take(found.Blob(column));
                }
            }
        }
    }

    /// <summary>Reads the owner's copies of the answers that came with the Change.</summary>
    internal static void ReadAnswers(Sql sql, long account, long counter, Action<OwnAnswer> take) =>
        sql.ForEach(
            "SELECT hash, answer FROM grants JOIN own_answers USING (id) WHERE account = ?1 AND counter = ?2",
            found => take(new OwnAnswer { Grant = ByteString.CopyFrom(found.Blob(0)), Answer = Encoding.UTF8.GetString(found.Blob(1)) }),
            account,
            counter
        );
}
