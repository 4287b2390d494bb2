using Custodian.Client;
using Custodian.Client.Operations;
using Custodian.Client.Stretching;
using Custodian.Protocol.Wire;

namespace Custodian.EndToEnd.Tests.Attacks;

/// <summary>
/// An attacker who has a user's tokens for every node and knows the protocol. Sends any call directly to the nodes, without the SDK's
/// checks, and does all the computations of a guess.
/// </summary>
internal sealed class Thief : IDisposable
{
    private readonly Dictionary<string, RawCaller> _callers;
    private readonly Realm _realm;

    internal Thief(Realm realm, string subject)
    {
        _realm = realm;
        Account = AccountId.Derive(SetId.Parse(realm.SetId), realm.Issuer.Name, subject);
        _callers = realm.Nodes.ToDictionary(
            n => n.NodeId,
            n => new RawCaller(n.Address, realm.CaFile, () => realm.Issuer.TokenFor(n.NodeId, subject))
        );
    }

    internal AccountId Account { get; }

    internal Custody.CustodyClient Stub(NodeProcess node) => _callers[node.NodeId].Client;

    internal Metadata Headers(NodeProcess node) => _callers[node.NodeId].Headers;

    /// <summary>The records that a node shows for the account.</summary>
    internal async Task<IReadOnlyList<RecordStatus>> DescribeAsync(NodeProcess node) =>
        (await Stub(node).DescribeAsync(new DescribeRequest { SetId = _realm.SetId }, Headers(node))).Records;

    /// <summary>The header of the user's ACTIVE record at a node.</summary>
    internal async Task<Header> HeaderAsync(NodeProcess node)
    {
        RecordStatus status = (await DescribeAsync(node)).Single(r => r.State == Protocol.Wire.RecordState.Active);
        Assert.True(Header.TryParse(status.Header.Span, out Header? header, out _));
        return header;
    }

    /// <summary>The number of used attempts that each of the record's nodes reports.</summary>
    internal async Task<uint[]> UsedAsync(Header header)
    {
        var shown = await Task.WhenAll(
            _realm.Nodes.Where(n => header.Participants.Any(p => p.Node.Value == n.NodeId)).Select(DescribeAsync)
        );
        return [.. shown.Select(s => s.Single(r => r.Header.Span.SequenceEqual(header.Bytes.Span)).AttemptsUsed)];
    }

    /// <summary>Asks a node to evaluate a guess under a new attempt id. Throws the node's refusal.</summary>
    internal async Task<EvaluateResponse> EvaluateAsync(NodeProcess node, Header header, ByteString blinded) =>
        await Stub(node)
            .EvaluateAsync(
                new EvaluateRequest
                {
                    RecordId = Id(header),
                    AttemptId = ByteString.CopyFrom(AttemptId.Draw().ToArray()),
                    Blinded = blinded,
                    SetId = _realm.SetId,
                },
                Headers(node)
            );

    /// <summary>
    /// The share that a guess gives at a node. It is right only if the guess is. Returns null if the node has no attempt left.
    /// </summary>
    internal async Task<byte[]?> ShareAsync(NodeProcess node, Header header, SecretBytes stretched)
    {
        using var input = new BlindedInput(Account, header.RecordId, NodeId.Parse(node.NodeId), stretched);
        try
        {
            EvaluateResponse answer = await EvaluateAsync(node, header, input.Blind());
            byte[] mask = new byte[Limits.ShareSize];
            Assert.True(input.TryMask(answer.Evaluated.Span, mask));
            return Xor(mask, answer.MaskedShare.Span);
        }
        catch (RpcException refused) when (WireRefusal.Of(refused).Reason == "ATTEMPTS_EXHAUSTED")
        {
            return null;
        }
    }

    /// <summary>Makes a signature for any purpose, node and record with any key.</summary>
    internal ByteString Sign(SigningKey key, SignaturePurpose purpose, NodeProcess node, Header header, byte[] body) =>
        ByteString.CopyFrom(key.Sign(OwnerSignature.Message(purpose, NodeId.Parse(node.NodeId), Account, header.RecordId, body)));

    /// <summary>Stores an attacker's record at a node as PENDING.</summary>
    internal async Task<ForgedRecord> DepositAsync(NodeProcess node, ForgedRecord record, Action<DepositRequest>? change = null)
    {
        var prepare = new PrepareRequest
        {
            RecordId = Id(record.Header),
            SetId = _realm.SetId,
            Blinded = ByteString.CopyFrom(ForgedRecord.AnyPoint()),
        };
        PrepareResponse prepared = await Stub(node).PrepareAsync(prepare, Headers(node));
        byte[] masked = RandomNumberGenerator.GetBytes(Limits.ShareSize);
        var deposit = new DepositRequest
        {
            SealedKey = prepared.SealedKey,
            Header = ByteString.CopyFrom(record.Header.Bytes.Span),
            MaskedShare = ByteString.CopyFrom(masked),
            Envelope = ByteString.CopyFrom(record.Envelope),
            SetId = _realm.SetId,
            DepositSignature = Sign(
                record.Keys.Owner,
                SignaturePurpose.Deposit,
                node,
                record.Header,
                SignatureBody.Deposit(record.Header.Hash.Span, masked)
            ),
        };
        change?.Invoke(deposit);
        await Stub(node).DepositAsync(deposit, Headers(node));
        return record;
    }

    /// <summary>Activates a record at a node.</summary>
    internal async Task ActivateAsync(NodeProcess node, Header header, SigningKey owner) =>
        await Stub(node)
            .ActivateAsync(
                new ActivateRequest
                {
                    RecordId = Id(header),
                    SetId = _realm.SetId,
                    Signature = Sign(owner, SignaturePurpose.Activate, node, header, SignatureBody.Activate(header.Hash.Span)),
                },
                Headers(node)
            );

    /// <summary>Deletes an attacker's record that is PENDING at a node.</summary>
    internal async Task DeleteAsync(NodeProcess node, ForgedRecord record)
    {
        byte[] body = SignatureBody.Delete(Protocol.Wire.RecordState.Pending, record.Header.Hash.Span);
        var delete = new DeleteRequest
        {
            RecordId = Id(record.Header),
            State = Protocol.Wire.RecordState.Pending,
            SetId = _realm.SetId,
            Signature = Sign(record.Keys.Owner, SignaturePurpose.Delete, node, record.Header, body),
        };
        await Stub(node).DeleteAsync(delete, Headers(node));
    }

    internal static ByteString Id(Header header) => ByteString.CopyFrom(header.RecordId.ToArray());

    /// <summary>Stretches a guess with the record's parameters.</summary>
    internal static SecretBytes Stretch(string guess, Header header)
    {
        Assert.True(UserSecret.TryNormalise(guess, out SecretBytes? utf8, out _));
        using (utf8)
        {
            return UserSecret.Stretch(utf8, header.Kdf);
        }
    }

    /// <summary>Whether the shares of t nodes give the recovery key.</summary>
    internal static bool Opens(Header header, IReadOnlyList<(NodeProcess Node, byte[] Share)> shares)
    {
        byte[] candidate = new byte[Limits.ShareSize];
        byte[] indexes = [.. shares.Select(s => header.Participants.Single(p => p.Node.Value == s.Node.NodeId).Index)];
        Shamir.Combine(indexes, shares.SelectMany(s => s.Share).ToArray(), candidate);
        bool opens = RecordKeys.TryDerive(candidate, header, out RecordKeys? keys);
        keys?.Dispose();
        return opens;
    }

    internal static byte[] Xor(ReadOnlySpan<byte> left, ReadOnlySpan<byte> right)
    {
        byte[] sum = left.ToArray();
        for (int i = 0; i < sum.Length; i++)
        {
            sum[i] ^= right[i];
        }

        return sum;
    }

    public void Dispose()
    {
        foreach (RawCaller caller in _callers.Values)
        {
            caller.Dispose();
        }
    }
}
