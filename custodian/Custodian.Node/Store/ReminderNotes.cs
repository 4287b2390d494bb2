using System.Text.Json;

namespace Custodian.Node.Store;

/// <summary>What a node remembers for its reminders to renew: where each set's round stands, and whose each fresh start is.</summary>
internal sealed class ReminderNotes(Sql sql, NodeStore store)
{
    private readonly SealedNotes _notes = new(sql, store);

    internal ReminderRound? ReadRound(SetId set) =>
        _notes.Read(PlaceOf(set)) is { } note ? JsonSerializer.Deserialize<ReminderRound>(note) : null;

    internal void WriteRound(SetId set, ReminderRound round) => _notes.Write(PlaceOf(set), JsonSerializer.SerializeToUtf8Bytes(round));

    /// <summary>The main account of the login that made a fresh start. It has the addresses, and no header leads to it.</summary>
    internal AccountId? ReadMain(AccountId freshStart) =>
        AccountId.TryRead(_notes.Read(PlaceOf(freshStart)), out AccountId main) ? main : null;

    /// <param name="main">Null removes the note.</param>
    internal void WriteMain(AccountId freshStart, AccountId? main) => _notes.Write(PlaceOf(freshStart), main?.ToArray());

    private static string PlaceOf(SetId set) => $"note/round/{set}";

    private string PlaceOf(AccountId account) => $"note/main/{Convert.ToHexStringLower(store.RowOf(account).Span)}";
}
