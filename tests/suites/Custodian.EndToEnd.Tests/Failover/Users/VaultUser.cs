using System.Collections.Concurrent;
using Custodian.EndToEnd.Tests.Failover.Servers;
using Custodian.Vault.Protocol;
using Custodian.Vault.Protocol.Wire;
using Stub = Custodian.Vault.Protocol.Wire.Vault.VaultClient;

namespace Custodian.EndToEnd.Tests.Failover.Users;

/// <summary>
/// A user of the vault, without the SDK. The objects that the vault checks are real. Those that it cannot read are arbitrary bytes. Each
/// Change must be answered before the next one is made.
/// </summary>
internal sealed class VaultUser(Realm realm, ReplicatedServer vault) : User(realm, vault)
{
    private readonly PrivateJwk _signing = PrivateJwk.GeneratePoint();

    /// <summary>The Changes that were made, oldest first.</summary>
    private readonly List<string> _changes = [];

    /// <summary>The uploads that were answered as whole, and that no Change has used.</summary>
    private readonly ConcurrentDictionary<ObjectHash, byte[]> _uploads = [];

    /// <summary>The contents that the Changes have stored and not removed, oldest first.</summary>
    private readonly List<(AttributeId Attribute, byte[] Content)> _stored = [];

    internal int StoredCount => _stored.Count;

    internal int ChangeCount => _changes.Count;

    private VaultAccount Account => new(VaultId.Parse(ServerId), Realm.Issuer.Name, Subject);

    internal async Task<VaultUser> BeginAsync()
    {
        string keys = new AccountKeys(Account, 1, _signing.Public, [PrivateJwk.GeneratePoint().Public]).Sign(_signing);
        await Line.SendAsync(Change(next => next with { Keys = ObjectHash.Of(keys) }, keys));
        return this;
    }

    /// <summary>Sends the first bytes of a content.</summary>
    internal Call BeginUpload(byte[] content, int length) => caller => UploadAsync(caller, content, 0, length);

    /// <summary>Asks how many bytes of a content the replica has, and sends the rest.</summary>
    internal Call Upload(byte[] content) =>
        async caller =>
        {
            for (int received = await UploadAsync(caller, content, 0, 0); received < content.Length; )
            {
                received = await UploadAsync(caller, content, received, content.Length);
            }

            _uploads[ObjectHash.Of(content)] = content;
        };

    /// <summary>A Change that stores an uploaded content as a new item.</summary>
    internal Call Put(byte[] content)
    {
        (AttributeId itemId, ObjectHash hash) = (AttributeId.Draw(), ObjectHash.Of(content));
        (string card, string wrapped) = ($"card of {itemId}", $"key of {itemId}");
        using var key = ItemKey.Draw();
        string manifest = new Manifest(Account, itemId, 1, key.Commitment, hash, ObjectHash.Of(card), 1_700_000_000_000).Sign(_signing);
        var item = new PutItem(itemId, 1, ObjectHash.Of(manifest), ObjectHash.Of(card), ObjectHash.Of(wrapped), hash);
        _uploads.TryRemove(hash, out _);
        _stored.Add((itemId, content));
        return Change(next => next with { Put = [item] }, manifest, card, wrapped);
    }

    /// <summary>A Change that removes one of the stored items.</summary>
    internal Call Remove(int index, out byte[] content)
    {
        (AttributeId itemId, content) = _stored[index];
        _stored.RemoveAt(index);
        return Change(next => next with { Remove = [new RemoveItem(itemId, 1)] });
    }

    /// <summary>A Change that only brings a new keyring. It needs no content.</summary>
    internal Call Touch() => Change(next => next);

    /// <summary>Reads one of the stored items, and compares it.</summary>
    internal Call Read(int index)
    {
        (AttributeId itemId, byte[] content) = _stored[index];
        var request = new ReadRequest
        {
            VaultId = ServerId,
            Attribute = ByteString.CopyFrom(itemId.ToArray()),
            Version = 1,
        };
        return async caller =>
        {
            using AsyncServerStreamingCall<ReadResponse> call = new Stub(caller.Channel).Read(request, caller.Headers);
            List<ReadResponse> parts = await call.ResponseStream.ReadAllAsync().ToListAsync();
            Assert.Equal(ObjectHash.Of(content), ObjectHash.Of([.. parts.SelectMany(part => part.Data.ToByteArray())]));
        };
    }

    internal override async Task<List<Finding>> CheckAsync()
    {
        List<string> changes = [];
        await Line.SendAsync(async caller => changes = await ReadChangesAsync(caller));
        List<Finding> findings = changes.SequenceEqual(_changes)
            ? []
            : [new(Breach.LostChange, $"{Subject} has made {_changes.Count} Changes, and the vault shows {changes.Count}")];
        foreach (byte[] content in _uploads.Values)
        {
            int received = 0;
            await Line.SendAsync(async caller => received = await UploadAsync(caller, content, 0, 0));
            findings.AddRange(
                received == content.Length ? [] : [new Finding(Breach.LostUpload, $"{Subject} has {received} of {content.Length} bytes")]
            );
        }

        return findings;
    }

    /// <summary>Reads every stored item, and compares it.</summary>
    internal async Task ReadAllAsync()
    {
        for (int index = 0; index < _stored.Count; index++)
        {
            await Line.SendAsync(Read(index));
        }
    }

    private Call Change(Func<VaultChange, VaultChange> fill, params string[] objects)
    {
        string keyring = $"keyring {_changes.Count + 1} of {Subject}";
        var next = new VaultChange
        {
            Account = Account,
            Counter = _changes.Count + 1,
            Previous = _changes.Count == 0 ? null : ObjectHash.Of(_changes[^1]),
            Keyring = ObjectHash.Of(keyring),
        };
        var request = new ChangeRequest
        {
            VaultId = ServerId,
            Change = fill(next).Sign(_signing),
            Objects = { objects.Prepend(keyring).Select(ByteString.CopyFromUtf8) },
        };
        _changes.Add(request.Change);
        return async caller =>
            Assert.Equal(next.Counter, (long)(await new Stub(caller.Channel).ChangeAsync(request, caller.Headers)).Counter);
    }

    private async Task<List<string>> ReadChangesAsync(RawCaller caller)
    {
        var request = new OpenRequest { VaultId = ServerId };
        using AsyncServerStreamingCall<OpenResponse> call = new Stub(caller.Channel).Open(request, caller.Headers);
        List<OpenResponse> parts = await call.ResponseStream.ReadAllAsync().ToListAsync();
        return [.. parts.Select(part => part.Change?.Change ?? "").Where(change => change.Length > 0)];
    }

    /// <summary>Sends a range of a content. Returns how many bytes the replica has afterwards.</summary>
    private async Task<int> UploadAsync(RawCaller caller, byte[] content, int from, int until)
    {
        var start = new UploadStart
        {
            VaultId = ServerId,
            Sha256 = ByteString.CopyFrom(SHA256.HashData(content)),
            Size = (ulong)content.Length,
            Offset = (ulong)from,
        };
        using AsyncClientStreamingCall<UploadRequest, UploadResponse> call = new Stub(caller.Channel).Upload(caller.Headers);
        try
        {
            await call.RequestStream.WriteAsync(new UploadRequest { Start = start });
            foreach (byte[] part in content[from..until].Chunk(64 * 1024))
            {
                await call.RequestStream.WriteAsync(new UploadRequest { Data = ByteString.CopyFrom(part) });
            }

            await call.RequestStream.CompleteAsync();
        }
        catch (Exception failure)
            when (failure is RpcException or InvalidOperationException or IOException or HttpRequestException or NullReferenceException)
        {
            // The call ended during a write. The write's exception depends on the moment; the answer below does not.
        }

        return (int)(await call).Received;
    }
}
