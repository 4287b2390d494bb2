using System.Collections.Immutable;
using System.Text;
using Custodian.Server.Data;

namespace Custodian.Server.Log;

/// <summary>
/// Lets every replica show the cosignatures that the leader has collected. The leader stores the checkpoints that it shows in the table
/// <c>shown_checkpoints</c>, and the others read them. One caller at a time may call <see cref="StoreAsync"/> and <see cref="ReadAsync"/>.
/// </summary>
internal sealed class ShownCheckpoints(Database database, ILogSigner signer)
{
    /// <summary>The name of the checkpoint that users see. The other rows have the names of public witnesses, which are never empty.</summary>
    internal const string ForUsers = "";

    private volatile ImmutableDictionary<string, SignedTree> _shown = ImmutableDictionary<string, SignedTree>.Empty;

    /// <summary>The stored checkpoint of this name, as of the last reading; null if there is none.</summary>
    internal SignedTree? Find(string name) => _shown.GetValueOrDefault(name);

    /// <summary>Stores the notes that differ from the stored ones.</summary>
    /// <exception cref="StorageException">They may not be stored.</exception>
    internal async Task StoreAsync(IEnumerable<KeyValuePair<string, SignedNote>> notes, CancellationToken cancellation)
    {
        List<(string Name, string Note)> stored = await database.ReadAsync(ReadRows, cancellation);
        List<(string Name, string Note)> changed = [.. notes.Select(each => (each.Key, each.Value.ToString())).Except(stored)];
        if (changed.Count > 0)
        {
            await database.WriteAsync(sql => changed.ForEach(row => WriteRow(sql, row.Name, row.Note)), WriteTurn.Patient, cancellation);
        }
    }

    /// <summary>Takes each stored checkpoint that this server signed, and that the tree has reached. Otherwise the one before stays.</summary>
    /// <param name="newest">This replica's tree, with the newest checkpoint that it knows.</param>
    /// <exception cref="StorageException">The database cannot be read.</exception>
    internal async Task ReadAsync(SignedTree newest, CancellationToken cancellation)
    {
        foreach ((string name, string text) in await database.ReadAsync(ReadRows, cancellation))
        {
            if (
                (Find(name) is not { } known || known.Tree != newest.Tree || known.Note.ToString() != text)
                && SignedNote.TryParse(Encoding.UTF8.GetBytes(text), out SignedNote? note)
                && Checkpoint.TryParse(note.Text, out Checkpoint? checkpoint)
                && await newest.Tree.ContainsAsync(checkpoint, cancellation)
                && await signer.HasSignedAsync(note, cancellation)
            )
            {
                _shown = _shown.SetItem(name, newest with { Checkpoint = checkpoint, Note = note, Signed = null });
            }
        }
    }

    private static List<(string Name, string Note)> ReadRows(Sql sql) =>
        sql.ReadAll("SELECT name, note FROM shown_checkpoints ORDER BY name LIMIT 1000", found => (found.Text(0), found.Text(1)));

    private static void WriteRow(Sql sql, string name, string note) =>
        sql.Run("INSERT INTO shown_checkpoints (name, note) VALUES (?1, ?2) ON CONFLICT (name) DO UPDATE SET note = ?2", name, note);
}
