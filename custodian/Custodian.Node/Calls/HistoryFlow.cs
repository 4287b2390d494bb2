using System.Collections.Concurrent;
using Custodian.Core.Requests;
using Custodian.Protocol.Wire;
using Custodian.Server.Calls;
using Custodian.Server.Log;
using Google.Protobuf;

namespace Custodian.Node.Calls;

/// <summary>
/// History (docs/spec/audit-log.md): a user's own entries of the audit log, with the proof that they are in it. Changes nothing.
/// </summary>
internal sealed class HistoryFlow(NodeProfile profile, IHsm hsm, HsmQueue queue, NodeStore store, WitnessedLog witnessed)
{
    private const int MostStatements = 10_000;

    private Statements _statements = new("");

    internal async Task<Outcome<HistoryResponse>> ExecuteAsync(HistoryRequest wire, Caller caller, CallScope scope)
    {
        AccountId account = profile.AccountOf(caller, wire.SetId);
        long before = RequestParser.History(wire);
        ReadOnlyMemory<byte> row = store.RowOf(account);
        HistoryPage page = await HistoryPage.ReadAsync(store, witnessed.Best, before, row, scope.Waiting);
        var response = new HistoryResponse
        {
            Checkpoint = page.Log.Note.ToString(),
            Entries = { page.Entries.Select(own => new LogEntry { Index = (ulong)own.Id - 1, Entry = Wrap(own.Entry) }) },
            Proof = { page.Proof.Select(Wrap) },
        };
        if (before == 0)
        {
            HsmSignature statement = await SignAsync(page, account, row, scope);
            (response.StatementSignature, response.KeyVersion) = (Wrap(statement.Value), statement.KeyVersion);
        }

        return response;
    }

    private static ByteString Wrap(byte[] bytes) => UnsafeByteOperations.UnsafeWrap(bytes);

    private async Task<HsmSignature> SignAsync(HistoryPage page, AccountId account, ReadOnlyMemory<byte> row, CallScope scope)
    {
        string text = page.Log.Checkpoint.Text;
        Statements statements = _statements;
        if (statements.Checkpoint != text || statements.Signatures.Count >= MostStatements)
        {
            _statements = statements = new Statements(text);
        }

        if (!statements.Signatures.TryGetValue(account, out HsmSignature? signature))
        {
            using HsmUserSlot place = await queue.EnterAsync(scope, HsmPurpose.Other);
            signature = await hsm.SignAsync(page.Statement(profile.Node, account, row.Span));
            statements.Signatures.TryAdd(account, signature);
        }

        return signature;
    }

    /// <summary>The statements for one checkpoint: the HSM signs one for each account, however often it asks.</summary>
    private sealed record Statements(string Checkpoint)
    {
        internal ConcurrentDictionary<AccountId, HsmSignature> Signatures { get; } = [];
    }
}
