using Custodian.Protocol.Log;
using Custodian.Vault.Protocol.Wire;
using Custodian.Vault.Tests.Service;
using Custodian.Vault.Transport;
using Google.Protobuf;
using Grpc.Core;

namespace Custodian.Vault.Tests.Grants;

/// <summary>The calls about grants, for a device without the SDK.</summary>
internal static class GrantCalls
{
    internal static async Task<ReceivedPage> ReceivedAsync(this Device reader, ByteString? cursor = null, uint waitMs = 0)
    {
        var request = new ReceivedRequest
        {
            VaultId = Person.Vault.Value,
            Cursor = cursor ?? ByteString.Empty,
            WaitMs = waitMs,
        };
        using AsyncServerStreamingCall<ReceivedResponse> call = reader.Client.Received(request);
        return ReceivedPage.Of(await call.ResponseStream.ReadAllAsync().ToListAsync().AsTask().WaitAsync(Patience.Limit));
    }

    /// <summary>Asks for a longer wait than the vault allows.</summary>
    internal static Task<ReceivedPage> WaitAsync(this Device reader, ByteString? cursor = null) =>
        reader.ReceivedAsync(cursor, uint.MaxValue);

    internal static async Task<GetGrantResponse> GetGrantAsync(this Device caller, ObjectHash grant, bool withLog = false) =>
        await caller.Client.GetGrantAsync(
            new GetGrantRequest
            {
                VaultId = Person.Vault.Value,
                Hash = ByteString.CopyFrom(grant.ToArray()),
                WithLog = withLog,
            }
        );

    internal static async Task<GetGrantResponse> GetGrantAsync(this Device reader, GrantId id) =>
        await reader.Client.GetGrantAsync(new GetGrantRequest { VaultId = Person.Vault.Value, Id = ByteString.CopyFrom(id.ToArray()) });

    /// <summary>Grants a version several times in one Change.</summary>
    internal static async Task<ObjectHash[]> GrantAllAsync(this Device owner, Stored stored, params IEnumerable<Person> readers)
    {
        (GrantItem Item, string[] Objects)[] drafts = [.. readers.Select(reader => owner.DraftGrant(reader, stored))];
        await owner.ApplyAsync(
            owner.Next() with
            {
                Grant = [.. drafts.Select(draft => draft.Item)],
            },
            [.. drafts.SelectMany(draft => draft.Objects)]
        );
        return [.. drafts.Select(draft => draft.Item.Grant)];
    }

    internal static Task DeleteAsync(this Device owner) => owner.ApplyAsync(owner.Next() with { DeleteAccount = true });

    internal static List<GrantEvent> Events(this ReceivedPage page) => [.. page.Groups.SelectMany(group => group.Events)];

    /// <summary>What happened to which grant.</summary>
    internal static (GrantEventKind, ObjectHash)[] Story(this IEnumerable<GrantEvent> events) =>
        [.. events.Select(each => (each.Kind, ObjectHash.Of(each.Grant.Grant)))];

    /// <summary>Checks that the log of the answer's checkpoint has an entry, and reads the entry.</summary>
    internal static VaultLogEntry Proven(this GetGrantResponse answer, ProvenEntry proven)
    {
        Assert.True(SignedNote.TryParse(Encoding.UTF8.GetBytes(answer.Checkpoint), out SignedNote? note));
        Assert.True(Checkpoint.TryParse(note.Text, out Checkpoint? checkpoint));
        List<byte[]> proof = [.. proven.Proof.Select(hash => hash.ToByteArray())];
        Assert.True(LogTree.IsIncluded(LogTree.Leaf(proven.Entry.Span), (long)proven.Index, checkpoint.Size, proof, checkpoint.Root.Span));
        Assert.True(VaultLogEntry.TryParse(proven.Entry.Memory, out VaultLogEntry? entry));
        return entry;
    }
}
