using System.Text;
using Custodian.Vault.Protocol.Wire;
using Google.Protobuf;

namespace Custodian.Vault.Service.Store;

/// <summary>Finds the objects that came with a Change and are still stored.</summary>
/// <remarks>
/// A Change can name versions that the account had before, so it can have any number of their objects. They are read in pages. The Change
/// has brought all other objects itself, which limits their size.
/// </remarks>
internal static class ChangeObjects
{
    private const string FindKeyrings = "SELECT keyring FROM keyrings WHERE account = ?1 AND counter = ?2";
    private const string FindGrants = "SELECT signed, own_consent FROM grants WHERE account = ?1 AND counter = ?2";
    private const string FindWithdrawals = "SELECT withdrawal FROM grants WHERE account = ?1 AND withdrawn_counter = ?2";
    private const string FindAnswers = "SELECT hash, answer FROM grants JOIN own_answers USING (id) WHERE account = ?1 AND counter = ?2";

    private static readonly string FindVersions =
        $"SELECT id, manifest, card, key FROM versions WHERE account = ?1 AND counter = ?2 AND id > ?3 ORDER BY id LIMIT {Paging.Size}";

    /// <summary>Announces <see cref="Read"/> and <see cref="ReadAnswers"/>.</summary>
    internal static void Expect(Sql sql, long account, long counter)
    {
        sql.Expect(FindKeyrings, account, counter);
        sql.Expect(FindVersions, account, counter, RowKeys.Lowest);
        sql.Expect(FindGrants, account, counter);
        sql.Expect(FindWithdrawals, account, counter);
        sql.Expect(FindAnswers, account, counter);
    }

    /// <param name="account">The key of the account's row.</param>
    /// <param name="counter">The counter of the Change.</param>
    internal static void Read(Sql sql, long account, long counter, Action<byte[]> take)
    {
        sql.ForEach(FindKeyrings, found => take(found.Blob(0)), account, counter);
        foreach ((_, byte[][] objects) in Paging.Walk(RowKeys.Lowest, ReadVersions, version => version.Id))
        {
            Array.ForEach(objects, take);
        }

        sql.ForEach(FindGrants, found => Array.ForEach([found.Blob(0), found.Blob(1)], take), account, counter);
        sql.ForEach(FindWithdrawals, found => take(found.Blob(0)), account, counter);

        List<(long Id, byte[][] Objects)> ReadVersions(long after) =>
            sql.ReadAll(
                FindVersions,
                found => (found.Number(0), new[] { found.Blob(1), found.Blob(2), found.Blob(3) }),
                account,
                counter,
                after
            );
    }

    /// <summary>Reads the owner's copies of the answers that came with the Change.</summary>
    internal static void ReadAnswers(Sql sql, long account, long counter, Action<OwnAnswer> take) =>
        sql.ForEach(
            FindAnswers,
            found => take(new OwnAnswer { Grant = ByteString.CopyFrom(found.Blob(0)), Answer = Encoding.UTF8.GetString(found.Blob(1)) }),
            account,
            counter
        );
}
