namespace Custodian.Core.Rules;

/// <summary>The node, account and record that a signature is for (protocol.md section 10).</summary>
/// <param name="Node">This node. The signer takes the name from its own set file, never from a node's answer.</param>
internal readonly record struct SignatureTarget(NodeId Node, AccountId Account, RecordId Record)
{
    /// <summary>Checks a signature for this purpose, place and body.</summary>
    internal bool IsSigned(SignaturePurpose purpose, ReadOnlyMemory<byte> key, byte[] body, ReadOnlyMemory<byte> signature) =>
        OwnerSignature.Verify(key.Span, OwnerSignature.Message(purpose, Node, Account, Record, body), signature.Span);
}
