using Custodian.Vault.Protocol.Wire;
using Google.Protobuf;
using Grpc.Core;
using Stub = Custodian.Vault.Protocol.Wire.Vault.VaultClient;

namespace Custodian.Vault.Tests.Service;

/// <summary>An item that a device stored.</summary>
internal sealed record Stored(AttributeId Attribute, uint Version, Manifest Manifest, string Signed, byte[] Ciphertext);

/// <summary>
/// A device that calls the vault without the SDK. The objects that the vault checks are real. Those that it cannot read are arbitrary
/// bytes.
/// </summary>
internal sealed class Device(Stub client, Person person)
{
    /// <summary>The counter of the last Change that this device knows.</summary>
    internal long Counter { get; set; }

    internal bool KeepsPause { get; set; }

    internal ObjectHash? Last { get; set; }

    internal Stub Client => client;

    internal Person Person => person;

    private static string Vault => Person.Vault.Value;

    /// <summary>Begins the account.</summary>
    internal async Task<Device> BeginAsync()
    {
        string keys = person.Keys.Sign(person.Signing);
        await ApplyAsync(Next() with { Keys = ObjectHash.Of(keys) }, keys);
        return this;
    }

    /// <summary>The next Change, with a new keyring.</summary>
    internal VaultChange Next() =>
        new()
        {
            Account = person.Account,
            Counter = Counter + 1,
            Previous = Last,
            Keyring = ObjectHash.Of(Keyring),
        };

    internal string Keyring => $"keyring {Counter + 1} of {person.Account.Subject}";

    /// <summary>Signs and sends a Change, and remembers it.</summary>
    internal async Task ApplyAsync(VaultChange change, params string[] objects)
    {
        string signed = change.Sign(person.Signing);
        await SendAsync(signed, [Keyring, .. objects]);
        (Counter, Last) = (change.Counter, ObjectHash.Of(signed));
    }

    internal async Task<ChangeResponse> SendAsync(string signed, params string[] objects) =>
        await client.ChangeAsync(
            new ChangeRequest
            {
                VaultId = Vault,
                Change = signed,
                Objects = { objects.Select(ByteString.CopyFromUtf8) },
                KeepPause = KeepsPause,
            }
        );

    /// <summary>Uploads a ciphertext from an offset on.</summary>
    /// <returns>How many bytes the vault has.</returns>
    internal async Task<long> UploadAsync(byte[] ciphertext, int offset = 0, int? until = null)
    {
        using AsyncClientStreamingCall<UploadRequest, UploadResponse> call = client.Upload();
        try
        {
            await call.RequestStream.WriteAsync(StartOf(ciphertext, offset));
            foreach (byte[] part in ciphertext[offset..(until ?? ciphertext.Length)].Chunk(256 * 1024))
            {
                await call.RequestStream.WriteAsync(new UploadRequest { Data = UnsafeByteOperations.UnsafeWrap(part) });
            }

            await call.RequestStream.CompleteAsync();
        }
        catch (Exception failure) when (IsEndDuringWrite(failure))
        {
            // The answer below tells why.
        }

        return (long)(await call).Received;
    }

    /// <summary>Whether a call ended during a write. The write's exception depends on the moment; the call's answer does not.</summary>
    internal static bool IsEndDuringWrite(Exception failure) =>
        failure is RpcException or InvalidOperationException or IOException or HttpRequestException or NullReferenceException;

    /// <summary>Asks how many bytes the vault has, and sends the rest.</summary>
    internal async Task UploadRestAsync(byte[] ciphertext)
    {
        int received = (int)await UploadAsync(ciphertext, until: 0);
        if (received < ciphertext.Length)
        {
            Assert.Equal(ciphertext.Length, await UploadAsync(ciphertext, received));
        }
    }

    internal static UploadRequest StartOf(byte[] ciphertext, int offset = 0) =>
        new()
        {
            Start = new UploadStart
            {
                VaultId = Vault,
                Sha256 = ByteString.CopyFrom(SHA256.HashData(ciphertext)),
                Size = (ulong)ciphertext.Length,
                Offset = (ulong)offset,
            },
        };

    /// <summary>Stores a new item, or the next version of one.</summary>
    internal async Task<Stored> PutAsync(byte[] ciphertext, AttributeId? itemId = null, uint version = 1)
    {
        await UploadRestAsync(ciphertext);
        (Stored stored, PutItem item, string[] objects) = Draft(ciphertext, itemId ?? AttributeId.Draw(), version);
        await ApplyAsync(Next() with { Put = [item] }, objects);
        return stored;
    }

    /// <summary>The item of a Change that stores a version, and its objects.</summary>
    internal (Stored Stored, PutItem Item, string[] Objects) Draft(byte[] ciphertext, AttributeId itemId, uint version = 1)
    {
        string card = $"card of {itemId} {version}";
        string wrapped = $"key of {itemId} {version}, wrapped at {Counter + 1}";
        using var key = ItemKey.Draw();
        var manifest = new Manifest(
            person.Account,
            itemId,
            version,
            key.Commitment,
            ObjectHash.Of(ciphertext),
            ObjectHash.Of(card),
            1_700_000_000_000
        );
        string signed = manifest.Sign(person.Signing);
        var item = new PutItem(
            itemId,
            version,
            ObjectHash.Of(signed),
            ObjectHash.Of(card),
            ObjectHash.Of(wrapped),
            ObjectHash.Of(ciphertext)
        );
        return (new Stored(itemId, version, manifest, signed, ciphertext), item, [signed, card, wrapped]);
    }

    /// <summary>Grants a version to a reader.</summary>
    /// <returns>The hash of the grant.</returns>
    internal async Task<ObjectHash> GrantAsync(
        Person reader,
        Stored stored,
        DateTimeOffset? from = null,
        TimeSpan? time = null,
        string consent = ""
    )
    {
        (GrantItem item, string[] objects) = DraftGrant(reader, stored, from, time, consent);
        await ApplyAsync(Next() with { Grant = [item] }, objects);
        return item.Grant;
    }

    /// <summary>The item of a Change that grants a version to a reader, and its objects.</summary>
    internal (GrantItem Item, string[] Objects) DraftGrant(
        Person reader,
        Stored stored,
        DateTimeOffset? from = null,
        TimeSpan? time = null,
        string consent = ""
    )
    {
        long begin = (from ?? TimeProvider.System.GetUtcNow().AddMinutes(-1)).ToUnixTimeMilliseconds();
        Grant grant = person.GrantTo(reader, stored.Manifest, stored.Signed, Person.Hash("consent")) with
        {
            From = begin,
            Until = begin + (long)(time ?? TimeSpan.FromDays(1)).TotalMilliseconds,
        };
        string signed = grant.Sign(person.Signing);
        string[] others = [$"key for {reader.Account.Subject} {grant.Id}", $"consent {grant.Id}{consent}", $"own consent {grant.Id}"];
        var item = new GrantItem(ObjectHash.Of(signed), ObjectHash.Of(others[0]), ObjectHash.Of(others[1]), ObjectHash.Of(others[2]));
        return (item, [signed, .. others]);
    }

    /// <summary>Grants a version to several readers. The same consent of 1.5 MB stands for both consents of each.</summary>
    internal Task GrantWithOneConsentAsync(Stored stored, int readers)
    {
        string consent = new('x', 1_500_000);
        (GrantItem Item, string[] Objects)[] drafts =
        [
            .. Enumerable.Range(0, readers).Select(i => DraftGrant(new Person($"reader {i}"), stored)),
        ];
        IEnumerable<GrantItem> grants = drafts.Select(draft =>
            draft.Item with
            {
                Consent = ObjectHash.Of(consent),
                OwnConsent = ObjectHash.Of(consent),
            }
        );
        return ApplyAsync(Next() with { Grant = [.. grants] }, [consent, .. drafts.SelectMany(draft => draft.Objects[..2])]);
    }

    /// <summary>Ends a grant.</summary>
    /// <param name="grant">The hash of the grant.</param>
    /// <param name="blanks">How many blanks the withdrawal has after its JSON.</param>
    internal async Task WithdrawAsync(ObjectHash grant, int blanks = 0)
    {
        string signed = new Withdrawal(Person.Vault, grant, 1_700_000_000_000).Sign(person.Signing);
        if (blanks > 0)
        {
            const string type = "vault-withdraw+jws";
            signed = Jws.Sign(type, [.. Jws.ReadUnverified(type, signed), .. Enumerable.Repeat((byte)' ', blanks)], person.Signing);
        }

        await ApplyAsync(Next() with { Withdraw = [new WithdrawItem(grant, ObjectHash.Of(signed))] }, signed);
    }

    /// <summary>A reader's signed request.</summary>
    internal string SignRead(ObjectHash grant, UInt128 read, DateTimeOffset? time = null) =>
        new GrantedRead(Person.Vault, grant, read, (time ?? TimeProvider.System.GetUtcNow()).ToUnixTimeMilliseconds()).Sign(person.Signing);

    /// <summary>Reads a version of this account, or another account's version with a signed request.</summary>
    internal async Task<(ReadStart Start, byte[] Content)> ReadAsync(
        AttributeId itemId,
        uint version = 1,
        string signed = "",
        long offset = 0
    )
    {
        using AsyncServerStreamingCall<ReadResponse> call = client.Read(
            new ReadRequest
            {
                VaultId = Vault,
                Attribute = ByteString.CopyFrom(itemId.ToArray()),
                Version = version,
                Offset = (ulong)offset,
                Read = signed,
            }
        );
        List<ReadResponse> parts = await call.ResponseStream.ReadAllAsync().ToListAsync();
        return (parts[0].Start, [.. parts.Skip(1).SelectMany(part => part.Data.ToByteArray())]);
    }

    /// <summary>Asks the owner of an account for something.</summary>
    internal static async Task<AskResponse> AskAsync(Stub asker, Person owner, string ask) =>
        await asker.AskAsync(
            new AskRequest
            {
                VaultId = Vault,
                Iss = owner.Account.Issuer,
                Sub = owner.Account.Subject,
                Ask = ask,
            }
        );

    internal async Task<List<OpenResponse>> OpenAsync(long since = 0)
    {
        using AsyncServerStreamingCall<OpenResponse> call = client.Open(new OpenRequest { VaultId = Vault, Since = (ulong)since });
        return await call.ResponseStream.ReadAllAsync().ToListAsync();
    }

    /// <summary>Returns the reason with which the vault refuses a call.</summary>
    internal static async Task<string> RefusalOf(Func<Task> call)
    {
        var refused = await Assert.ThrowsAsync<RpcException>(call);
        return refused.Status.Detail.Split(':')[0];
    }
}
