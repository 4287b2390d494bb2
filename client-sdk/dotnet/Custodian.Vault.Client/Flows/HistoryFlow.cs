using System.Collections.Immutable;
using Custodian.Client;
using Custodian.Protocol.Log;
using Custodian.Vault.Sheets;
using Google.Protobuf;

namespace Custodian.Vault.Flows;

/// <summary>Reads the account's entries in the vault's log. Checks that the log contains them, and that none is missing.</summary>
internal sealed class HistoryFlow(VaultSession session, CustodianLogKeys? keys)
{
    /// <summary>Older entries are left out unless the caller asks for them, because each reading by a contact adds one.</summary>
    internal const int UsualLimit = 20_000;

    private NodeId Vault => NodeId.Parse(session.Account.Vault.Value);

    /// <summary>Follows the chain from the newest entry, so the entries up to the limit are checked as in a whole history.</summary>
    internal async Task<VaultHistory> ReadAsync(int limit, CancellationToken cancellation)
    {
        HistoryResponse page = await session.Calls.HistoryAsync(before: 0, cancellation).ConfigureAwait(false);
        HistoryResponse answer = page.Clone();
        answer.Entries.Clear();
        List<VaultLogEntry> entries = [];
        ImmutableArray<NoteKey> known = keys?.Of(Vault) ?? [];
        CheckNewest(page, known);
        ulong expected = page.Entries.Count == 0 ? 0 : page.Entries[0].Index + 1;
        ReadOnlyMemory<byte> leaf = page.Entries.Count == 0 ? default : LogTree.Leaf(page.Entries[0].Entry.Span);
        while (WantsMore())
        {
            foreach (LogEntry placed in page.Entries.Take(limit - entries.Count))
            {
                VaultLogEntry entry = Read(placed, expected, leaf);
                Require(
                    entries.Count == 0 || entries[0].AccountRow.Span.SequenceEqual(entry.AccountRow.Span),
                    "an entry is another account's"
                );
                entries.Add(entry);
                answer.Entries.Add(placed);
                (expected, leaf) = (entry.Previous, entry.PreviousLeaf);
            }

            if (WantsMore())
            {
                page = await session.Calls.HistoryAsync(before: expected + 1, cancellation).ConfigureAwait(false);
                Require(page.Entries.Count > 0, "an entry is missing");
            }
        }

        ImmutableArray<ListedPass> passes = entries.Exists(entry => entry.IsByPass)
            ? await ListPassesAsync(cancellation).ConfigureAwait(false)
            : [];
        string evidence = JsonFormatter.Default.Format(answer);
        return new VaultHistory(Describe(entries, passes), !known.IsEmpty) { Evidence = evidence, IsCutOff = expected > 0 };

        bool WantsMore() => expected > 0 && entries.Count < limit;
    }

    /// <summary>They only give sheets their numbers. A vault that is behind sends none, and must still show its history.</summary>
    private async Task<ImmutableArray<ListedPass>> ListPassesAsync(CancellationToken cancellation)
    {
        try
        {
            return await Passes.ListAsync(session.Calls, cancellation).ConfigureAwait(false);
        }
        catch (VaultException)
        {
            return [];
        }
    }

    /// <summary>
    /// Checks that the log contains the newest entry. If the log's keys are known, also checks that the vault signed the log, and that it
    /// signed that there is no newer entry.
    /// </summary>
    private void CheckNewest(HistoryResponse page, ImmutableArray<NoteKey> known)
    {
        LogEntry? newest = page.Entries.FirstOrDefault();
        var log = new AccountLog(
            Vault,
            AccountId.Derive(SetId.Parse(Vault.Value), session.Account.Issuer, session.Account.Subject),
            newest is null ? [] : [new PlacedEntry(newest.Index, newest.Entry.Memory)],
            [.. page.Proof.Select(hash => hash.ToByteArray())],
            page.Checkpoint,
            page.StatementSignature.Memory
        );

        // The client knows the name of the account's row only from its entries.
        bool isEntry = VaultLogEntry.TryParse(newest?.Entry.Memory ?? default, out VaultLogEntry? entry);
        if (log.FaultOf(isEntry ? entry!.AccountRow.Span : [], known) is { } fault)
        {
            throw Contradiction(fault);
        }
    }

    private VaultLogEntry Read(LogEntry placed, ulong expected, ReadOnlyMemory<byte> leaf)
    {
        bool isNext = placed.Index + 1 == expected && leaf.Span.SequenceEqual(LogTree.Leaf(placed.Entry.Span));
        Require(isNext, "an entry is missing or was exchanged");
        return VaultLogEntry.TryParse(placed.Entry.Memory, out VaultLogEntry? entry) && entry.Vault == session.Account.Vault
            ? entry
            : throw Contradiction("an entry cannot be read");
    }

    /// <summary>
    /// The log names the other side by a number that only the vault can compute. The entries about the owner's grants show which contact
    /// the number stands for.
    /// </summary>
    private ImmutableArray<VaultHistoryEvent> Describe(List<VaultLogEntry> entries, ImmutableArray<ListedPass> passes)
    {
        using Keyring keyring = session.OpenKeyring();
        Dictionary<string, VaultContact> readers = [];
        foreach (VaultLogEntry entry in entries.Where(entry => entry.Event == VaultEvent.Granted))
        {
            if (
                ObjectHash.TryRead(entry.Signed.Span, out ObjectHash grant) && session.State.Given.TryGetValue(grant, out GivenGrant? given)
            )
            {
                readers[RowOf(entry)] = ContactFlow.Describe(keyring, given.Grant.Reader);
            }
        }

        var sheets = passes.ToLookup(listed => listed.Pass.KeyHash, listed => (int?)listed.Pass.Set.SheetNumber);
        return
        [
            .. entries.Select(entry => new VaultHistoryEvent(
                VaultTime.Of(entry.Ms),
                entry.Event,
                entry.Attribute,
                entry.Attribute is null ? 0 : entry.Version,
                readers.GetValueOrDefault(RowOf(entry))
            )
            {
                IsBySheet = entry.IsByPass,
                OperatorAct = entry.Act,
                SheetNumber =
                    entry.IsByPass && ObjectHash.TryRead(entry.Signed.Span, out ObjectHash key) ? sheets[key].FirstOrDefault() : null,
            }),
        ];
    }

    private static string RowOf(VaultLogEntry entry) => Convert.ToHexString(entry.OtherAccountRow.Span);

    private static void Require(bool holds, string otherwise)
    {
        if (!holds)
        {
            throw Contradiction(otherwise);
        }
    }

    private static VaultException Contradiction(string why) => new(VaultFailure.Untrustworthy, $"do not trust the vault's log: {why}");
}
