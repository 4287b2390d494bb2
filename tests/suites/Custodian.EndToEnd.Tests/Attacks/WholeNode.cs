using Custodian.Client;
using Custodian.Client.Operations;
using Custodian.Protocol.Wire;

namespace Custodian.EndToEnd.Tests.Attacks;

/// <summary>
/// A node whose operator is the attacker, who knows its key and can use it without a count. From the enrolment on, it answers Prepare and
/// Evaluate with its own key. No client can tell that key from a key in an HSM. The node also remembers the user's deposits.
/// </summary>
internal sealed class WholeNode
{
    private readonly byte[] _key = NewKey();
    private readonly LyingNode _front;

    private WholeNode(LyingNode front) => _front = front;

    internal NodeProcess Real => _front.Real;

    /// <summary>The last masked share that the user deposited.</summary>
    internal byte[] MaskedShare => _front.CallsOf(CustodyMethod.Deposit)[^1].RequestAs<DepositRequest>().MaskedShare.ToByteArray();

    /// <summary>Takes a node over. This must happen before the enrolment.</summary>
    internal static WholeNode TakeOver(LyingNode front)
    {
        var node = new WholeNode(front);
        front.Alter<PrepareResponse>((call, answer) => answer.Evaluated = Multiply(node._key, call.RequestAs<PrepareRequest>().Blinded));
        front.Alter<EvaluateResponse>((call, answer) => answer.Evaluated = Multiply(node._key, call.RequestAs<EvaluateRequest>().Blinded));
        return node;
    }

    /// <summary>The share that a guess gives at this node. Computing it costs no attempt.</summary>
    internal byte[] ShareOf(AccountId account, Header header, SecretBytes stretched) =>
        Thief.Xor(MaskOf(_key, account, header, stretched), MaskedShare);

    /// <summary>The mask that a guess gives under this key.</summary>
    internal byte[] MaskOf(ReadOnlySpan<byte> key, AccountId account, Header header, SecretBytes stretched)
    {
        using var input = new BlindedInput(account, header.RecordId, NodeId.Parse(Real.NodeId), stretched);
        byte[] mask = new byte[Limits.ShareSize];
        Assert.True(input.TryMask(Multiply(key, input.Blind()).Span, mask));
        return mask;
    }

    /// <summary>x(key * lift_x(blinded)), as an HSM computes it.</summary>
    internal static ByteString Multiply(ReadOnlySpan<byte> key, ByteString blinded)
    {
        byte[] evaluated = new byte[Limits.WordSize];
        P256.MultiplyX(key, blinded.Span, evaluated);
        return ByteString.CopyFrom(evaluated);
    }

    internal static byte[] NewKey()
    {
        byte[] key = new byte[Limits.WordSize];
        do
        {
            RandomNumberGenerator.Fill(key);
        } while (!P256.IsValidScalar(key));

        return key;
    }
}
