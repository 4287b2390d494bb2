using System.Text;
using Custodian.Vault.Protocol;
using Custodian.Vault.Protocol.Wire;
using Grant = Custodian.Vault.Protocol.Grant;

namespace Custodian.Client.Testing.Vault;

/// <summary>
/// A vault in memory. It checks Changes, grants and reads as a real one does, with the same rule and formats, and keeps nothing else from
/// its users. Call it under a lock.
/// </summary>
internal sealed class MemoryVault(VaultId id, TimeProvider time)
{
    private const int ResetDays = 30;

    private readonly Dictionary<VaultAccount, MemoryAccount> _accounts = [];
    private readonly Dictionary<ObjectHash, byte[]> _contents = [];
    private readonly Dictionary<ObjectHash, MemoryStream> _uploads = [];
    private readonly Dictionary<ObjectHash, SharedGrant> _grants = [];
    private readonly List<(VaultAccount Owner, ReceivedAsk Ask)> _asks = [];
    private readonly HashSet<UInt128> _reads = [];
    private readonly MemoryLog _log = new(id);

    internal VaultId Id { get; } = id;

    internal MemoryAccount Account(VaultAccount account) =>
        _accounts.TryGetValue(account, out MemoryAccount? known) ? known : _accounts[account] = new MemoryAccount(account, _contents);

    internal IEnumerable<OpenResponse> Open(VaultAccount caller, long since)
    {
        MemoryAccount account = Account(caller);
        var first = new OpenResponse { State = account.Describe() };
        first.State.TimeMs = time.GetUtcNow().ToUnixTimeMilliseconds();
        yield return first;
        foreach (AppliedChange change in account.ChangesSince(since))
        {
            yield return new OpenResponse { Change = change };
        }

        if (account.Confirmations is { } confirmations)
        {
            yield return new OpenResponse { Confirmations = confirmations };
        }

        foreach (SharedGrant shared in _grants.Values.Where(shared => shared.Grant.Reader == caller))
        {
            yield return new OpenResponse
            {
                Grant = new ReceivedGrant
                {
                    Grant = shared.Signed,
                    Consent = ByteString.CopyFromUtf8(shared.Consent),
                    Withdrawal = shared.Withdrawal,
                },
            };
        }

        foreach ((_, ReceivedAsk ask) in _asks.Where(asked => asked.Owner == caller))
        {
            yield return new OpenResponse { Ask = ask };
        }
    }

    internal long Change(VaultAccount caller, ChangeRequest request)
    {
        MemoryAccount account = Account(caller);
        ObjectHash hash = ObjectHash.Of(request.Change);
        if (account.LastChange == hash)
        {
            return account.Counter;
        }

        // A real vault also takes objects that were uploaded because a message had no room for them.
        IEnumerable<string> uploaded = VaultChange.ReadUnverified(request.Change).Objects.Where(_contents.ContainsKey).Select(TextOf);
        if (!account.TryApply(request.Change, [.. request.Objects.Select(item => item.ToStringUtf8()), .. uploaded]))
        {
            throw RefusedCall.Because(RefusalReason.Changed);
        }

        if (request.Confirmations.Length > 0)
        {
            account.Confirmations = request.Confirmations;
        }

        Note(account, VaultChange.ReadUnverified(request.Change), hash);
        return account.Counter;
    }

    /// <summary>How much of an upload is there.</summary>
    internal long Received(ObjectHash hash) => _contents.TryGetValue(hash, out byte[]? whole) ? whole.Length : Upload(hash).Length;

    /// <summary>Takes more of an upload.</summary>
    /// <returns>How much is there now.</returns>
    internal long Append(ObjectHash hash, ReadOnlySpan<byte> data, long size)
    {
        MemoryStream upload = Upload(hash);
        upload.Write(data);
        if (upload.Length == size)
        {
            _contents[hash] =
                ObjectHash.Of(upload.ToArray()) == hash
                    ? upload.ToArray()
                    : throw RefusedCall.Because(RefusalReason.InvalidRequest, field: "start.sha256", expected: "the hash of what was sent");
            _uploads.Remove(hash);
        }

        return upload.Length;
    }

    internal (ReadStart Start, byte[] Content) Read(VaultAccount caller, ReadRequest request)
    {
        AttributeId.TryRead(request.Attribute.Span, out AttributeId attribute);
        (MemoryAccount owner, ObjectHash? key) = request.Read.Length == 0 ? (Account(caller), null) : Allow(caller, request, attribute);
        if (!owner.Index.Versions.TryGetValue((attribute, request.Version), out PutItem? item))
        {
            throw RefusedCall.Because(RefusalReason.RecordNotFound);
        }

        byte[] content = _contents[item.Content];
        var start = new ReadStart
        {
            Manifest = owner.FindObject(item.Manifest)!,
            Card = ByteString.CopyFromUtf8(owner.FindObject(item.Card)!),
            Key = ByteString.CopyFromUtf8(owner.FindObject(key ?? item.Key)!),
            Size = (ulong)content.Length,
        };
        return (start, content);
    }

    internal ByteString Ask(VaultAccount owner, string ask)
    {
        var asked = new ReceivedAsk { AskId = ByteString.CopyFrom(Identifier16.ToArray(Identifier16.Draw())), Ask = ask };
        _asks.Add((owner, asked));
        return asked.AskId;
    }

    /// <summary>The public key of the log, as its operator publishes it.</summary>
    internal string LogKey => _log.Key.ToString();

    internal HistoryResponse History(VaultAccount caller, ulong before) => _log.Read(caller, before);

    internal long Reset(VaultAccount caller) => Account(caller).ResetMs = time.GetUtcNow().AddDays(ResetDays).ToUnixTimeMilliseconds();

    private string TextOf(ObjectHash hash) => Encoding.UTF8.GetString(_contents[hash]);

    private MemoryStream Upload(ObjectHash hash) =>
        _uploads.TryGetValue(hash, out MemoryStream? upload) ? upload : _uploads[hash] = new MemoryStream();

    private (MemoryAccount Owner, ObjectHash? Key) Allow(VaultAccount caller, ReadRequest request, AttributeId attribute)
    {
        var read = GrantedRead.Verify(request.Read, Account(caller).Signing!);
        if (
            !_grants.TryGetValue(read.Grant, out SharedGrant? shared)
            || shared.Grant.Reader != caller
            || shared.Grant.Attribute != attribute
        )
        {
            throw RefusedCall.Because(RefusalReason.NotGranted);
        }

        if (shared.Withdrawal.Length > 0 || !shared.Grant.HoldsAt(time.GetUtcNow().ToUnixTimeMilliseconds()))
        {
            throw RefusedCall.Because(RefusalReason.GrantEnded);
        }

        if (_reads.Add(read.Read))
        {
            ObjectHash signed = ObjectHash.Of(request.Read);
            _log.Add(shared.Grant.Owner, VaultEvent.Read, signed, attribute, request.Version, caller);
            _log.Add(caller, VaultEvent.Read, signed, attribute, request.Version, shared.Grant.Owner);
        }

        return (Account(shared.Grant.Owner), shared.Key);
    }

    private void Note(MemoryAccount account, VaultChange change, ObjectHash hash)
    {
        account.ResetMs = 0;
        foreach (PutItem item in change.Put)
        {
            _log.Add(account.Account, VaultEvent.Put, item.Manifest, item.Attribute, item.Version, other: null);
        }

        foreach (GrantItem item in change.Grant)
        {
            string signed = account.FindObject(item.Grant)!;
            var grant = Grant.ReadUnverified(signed);
            _grants[item.Grant] = new SharedGrant(grant, signed, account.FindObject(item.Consent)!, item.Key);
            _log.Add(account.Account, VaultEvent.Granted, item.Grant, grant.Attribute, grant.Version, grant.Reader);
        }

        foreach (WithdrawItem item in change.Withdraw)
        {
            SharedGrant shared = _grants[item.Grant];
            shared.Withdrawal = account.FindObject(item.Withdrawal)!;
            _log.Add(
                account.Account,
                VaultEvent.Withdrawn,
                item.Withdrawal,
                shared.Grant.Attribute,
                shared.Grant.Version,
                shared.Grant.Reader
            );
        }

        if (change.Keys is not null)
        {
            _log.Add(account.Account, VaultEvent.KeysChanged, hash, attribute: null, version: 0, other: null);
        }
    }

    private sealed record SharedGrant(Grant Grant, string Signed, string Consent, ObjectHash Key)
    {
        internal string Withdrawal { get; set; } = "";
    }
}
