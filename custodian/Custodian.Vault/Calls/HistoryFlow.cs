using Custodian.Server.Log;
using Custodian.Vault.Protocol.Wire;
using Custodian.Vault.Service.Log;
using Google.Protobuf;

namespace Custodian.Vault.Service.Calls;

/// <summary>
/// Handles History (docs/spec/audit-log.md): returns the caller's own log entries, with a proof that the log contains them. Changes
/// nothing.
/// </summary>
internal sealed class HistoryFlow(VaultProfile profile, VaultStore store, WitnessedLog witnessed, LogKey key)
{
    internal async Task<Outcome<HistoryResponse>> ExecuteAsync(HistoryRequest wire, Caller caller, CallScope scope)
    {
        VaultAccount account = profile.AccountOf(caller, wire.VaultId);
        if (wire.Before > long.MaxValue)
        {
            throw RefusedException.Invalid("before", "an index of the log, plus 1");
        }

        byte[] row = store.Rows.Of(account);
        HistoryPage page = await HistoryPage.ReadAsync(store, witnessed.Best, (long)wire.Before, row, scope.Waiting);
        var response = new HistoryResponse
        {
            Checkpoint = page.Log.Note.ToString(),
            Entries = { page.Entries.Select(own => new LogEntry { Index = (ulong)own.Id - 1, Entry = Wrap(own.Entry) }) },
            Proof = { page.Proof.Select(Wrap) },
        };
        if (wire.Before == 0)
        {
            byte[] statement = page.Statement(NodeId.Parse(profile.Vault.Value), AccountRows.IdOf(account), row);
            (response.StatementSignature, response.KeyVersion) = (Wrap(key.Sign(statement)), LogKey.Version);
        }

        return response;
    }

    private static ByteString Wrap(byte[] bytes) => UnsafeByteOperations.UnsafeWrap(bytes);
}
