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
    private readonly List<(VaultAccount Owner, ReceivedAsk Ask)> _asks = [];
    private readonly HashSet<UInt128> _reads = [];
    private readonly Dictionary<(VaultAccount, ObjectHash Pass, AttributeId?, uint), DateTimeOffset> _passUses = [];
    private readonly MemoryLog _log = new(id, time);

    internal VaultId Id { get; } = id;

    internal MemoryGrants Grants { get; } = new(time);

    internal EndedLogins EndedLogins { get; } = new();

    internal MemoryNotices Notices { get; } = new(time);

    internal TimeProvider Time => time;

    internal MemoryAccount Account(VaultAccount account) =>
        _accounts.TryGetValue(account, out MemoryAccount? known) ? known : _accounts[account] = new MemoryAccount(account, _contents);

    internal IEnumerable<OpenResponse> Open(VaultAccount caller, long since, bool withoutGrants = false)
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

        foreach (ReceivedGrant kept in Grants.For(caller).Select(each => each.State).Where(each => !withoutGrants && each.DeletedMs == 0))
        {
            yield return new OpenResponse
            {
                Grant = new ReceivedGrant
                {
                    Grant = kept.Grant,
                    Consent = kept.Consent,
                    Withdrawal = kept.Withdrawal,
                },
            };
        }

        foreach ((_, ReceivedAsk ask) in _asks.Where(asked => asked.Owner == caller))
        {
            yield return new OpenResponse { Ask = ask };
        }
    }

    /// <summary>Logs the use of a pass, unless the same one was logged within the last hour.</summary>
    internal void NotePassUse(VaultAccount owner, ObjectHash pass, AttributeId? itemId, uint version)
    {
        var use = (owner, pass, itemId, version);
        if (!_passUses.TryGetValue(use, out DateTimeOffset last) || time.GetUtcNow() - last > TimeSpan.FromHours(1))
        {
            _passUses[use] = time.GetUtcNow();
            _log.Add(owner, VaultEvent.Read, pass, itemId, version, other: null);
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

        var change = VaultChange.ReadUnverified(request.Change);
        Dictionary<ObjectHash, string> answers = OwnAnswers.Read(request.Answers, change);
        if (change.Previous == account.LastChange && change.Grant.Any(item => Grants.Find(item.Grant) is not null))
        {
            throw new VaultFormatException("change.grant", "a new grant");
        }

        // A real vault also takes objects that were uploaded because a message had no room for them.
        IEnumerable<string> uploaded = change.Objects.Where(_contents.ContainsKey).Select(TextOf);
        bool givesPausedGrant = account.IsPaused && request.KeepPause && !change.Grant.IsEmpty;
        if (givesPausedGrant || !account.TryApply(request.Change, [.. request.Objects.Select(item => item.ToStringUtf8()), .. uploaded]))
        {
            throw RefusedCall.Because(RefusalReason.Changed);
        }

        if (request.Confirmations.Length > 0)
        {
            account.Confirmations = request.Confirmations;
        }

        foreach ((ObjectHash grant, string answer) in answers)
        {
            account.Answers[grant] = answer;
        }

        account.IsPaused &= request.KeepPause;
        Grants.Apply(account, change, hash);
        Note(account, change, hash);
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
        AttributeId.TryRead(request.Attribute.Span, out AttributeId itemId);
        (MemoryAccount owner, ObjectHash? key) = request.Read.Length == 0 ? (Account(caller), null) : Allow(caller, request, itemId);
        if (!owner.Index.Versions.TryGetValue((itemId, request.Version), out PutItem? item))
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

    internal DismissResponse Dismiss(VaultAccount caller, string signed)
    {
        PublicJwk signing = Account(caller).Signing ?? throw RefusedCall.Because(RefusalReason.RecordNotFound);
        ByteString[] ids =
        [
            .. Dismissal.Verify(signed, caller, signing).Asks.Select(ask => ByteString.CopyFrom(Identifier16.ToArray(ask))),
        ];
        _asks.RemoveAll(asked => asked.Owner == caller && ids.Contains(asked.Ask.AskId));
        return new DismissResponse();
    }

    /// <param name="caller">The account.</param>
    /// <param name="known">The hash of the index that the device has.</param>
    /// <param name="pass">The hash of the key of the pass that asks; null for a login.</param>
    internal GetIndexResponse GetIndex(VaultAccount caller, ByteString known, ObjectHash? pass)
    {
        if (pass is { } key)
        {
            NotePassUse(caller, key, itemId: null, version: 0);
        }

        if (Account(caller).Folders is not { } index)
        {
            return new GetIndexResponse();
        }

        ByteString hash = ByteString.CopyFrom(ObjectHash.Of(index).ToArray());
        return new GetIndexResponse { Sha256 = hash, Index = hash == known ? ByteString.Empty : ByteString.CopyFromUtf8(index) };
    }

    internal PutIndexResponse PutIndex(VaultAccount caller, PutIndexRequest request)
    {
        MemoryAccount account = Account(caller);
        var update = IndexUpdate.Verify(request.Update, caller, account.Signing ?? throw RefusedCall.Because(RefusalReason.RecordNotFound));
        string index =
            request.Index.Length <= IndexUpdate.MaxIndexBytes
                ? request.Index.ToStringUtf8()
                : throw RefusedCall.Because(RefusalReason.TooLarge);
        if (ObjectHash.Of(index) != update.Index)
        {
            throw new VaultFormatException("index", "the one that the update names");
        }

        ObjectHash? stored = account.Folders is { } former ? ObjectHash.Of(former) : null;
        account.Folders = stored == update.Index || stored == update.Previous ? index : throw RefusedCall.Because(RefusalReason.Changed);
        return new PutIndexResponse();
    }

    internal GetGrantResponse GetGrant(VaultAccount caller, GetGrantRequest request)
    {
        MemoryGrant? found =
            ObjectHash.TryRead(request.Hash.Span, out ObjectHash hash) ? Grants.Find(hash)
            : GrantId.TryRead(request.Id.Span, out GrantId name) ? Grants.For(caller).FirstOrDefault(each => each.Grant.Id == name)
            : throw new VaultFormatException("hash", "32 bytes, or else an id of 16 bytes");
        bool isOwner = found?.Grant.Owner == caller && found.State.DeletedMs == 0;
        if (found is null || !(isOwner || found.Grant.Reader == caller))
        {
            throw RefusedCall.Because(RefusalReason.NotGranted);
        }

        var response = new GetGrantResponse { Grant = found.State.Clone() };
        if (isOwner)
        {
            response.Grant.Consent = ByteString.Empty;
            response.OwnConsent = ByteString.CopyFromUtf8(Account(caller).FindObject(found.Item.OwnConsent)!);
            response.OwnAnswer = Account(caller).Answers.GetValueOrDefault(found.Hash, "");
        }

        if (request.WithLog)
        {
            string withdrawal = found.State.Withdrawal;
            response.Granted = _log.Prove(VaultEvent.Granted, found.Hash);
            response.Withdrawn = withdrawal.Length > 0 ? _log.Prove(VaultEvent.Withdrawn, ObjectHash.Of(withdrawal)) : null;
            response.Checkpoint = _log.SignCheckpoint().ToString();
        }

        return response;
    }

    /// <summary>The public key of the log, as its operator publishes it.</summary>
    internal string LogKey => _log.Key.ToString();

    internal MemoryLog Log => _log;

    internal HistoryResponse History(VaultAccount caller, ulong before) => _log.Read(caller, before);

    internal long Reset(VaultAccount caller) => Account(caller).ResetMs = time.GetUtcNow().AddDays(ResetDays).ToUnixTimeMilliseconds();

    private string TextOf(ObjectHash hash) => Encoding.UTF8.GetString(_contents[hash]);

    private MemoryStream Upload(ObjectHash hash) =>
        _uploads.TryGetValue(hash, out MemoryStream? upload) ? upload : _uploads[hash] = new MemoryStream();

    private (MemoryAccount Owner, ObjectHash? Key) Allow(VaultAccount caller, ReadRequest request, AttributeId itemId)
    {
        var read = GrantedRead.Verify(request.Read, Account(caller).Signing!);
        if (
            Grants.Find(read.Grant) is not { State.DeletedMs: 0 } shared
            || shared.Grant.Reader != caller
            || shared.Grant.Attribute != itemId
        )
        {
            throw RefusedCall.Because(RefusalReason.NotGranted);
        }

        if (
            shared.State.Withdrawal.Length > 0
            || Account(shared.Grant.Owner).IsPaused
            || !shared.Grant.HoldsAt(time.GetUtcNow().ToUnixTimeMilliseconds())
        )
        {
            throw RefusedCall.Because(RefusalReason.GrantEnded);
        }

        if (_reads.Add(read.Read))
        {
            ObjectHash signed = ObjectHash.Of(request.Read);
            _log.Add(shared.Grant.Owner, VaultEvent.Read, signed, itemId, request.Version, caller);
            _log.Add(caller, VaultEvent.Read, signed, itemId, request.Version, shared.Grant.Owner);
        }

        return (Account(shared.Grant.Owner), shared.Item.Key);
    }

    private void Note(MemoryAccount account, VaultChange change, ObjectHash hash)
    {
        account.ResetMs = 0;
        if (change.DeleteAccount)
        {
            _asks.RemoveAll(asked => asked.Owner == account.Account);
            return;
        }

        foreach (PutItem item in change.Put)
        {
            _log.Add(account.Account, VaultEvent.Put, item.Manifest, item.Attribute, item.Version, other: null);
        }

        foreach (GrantItem item in change.Grant)
        {
            NoteGrant(VaultEvent.Granted, item.Grant, item.Grant);
        }

        foreach (WithdrawItem item in change.Withdraw)
        {
            NoteGrant(VaultEvent.Withdrawn, item.Withdrawal, item.Grant);
        }

        if (change.Keys is not null)
        {
            _log.Add(account.Account, VaultEvent.KeysChanged, hash, itemId: null, version: 0, other: null);
        }
    }

    private void NoteGrant(VaultEvent kind, ObjectHash signed, ObjectHash hash)
    {
        Grant grant = Grants.Find(hash)!.Grant;
        _log.Add(grant.Owner, kind, signed, grant.Attribute, grant.Version, grant.Reader);
    }
}
