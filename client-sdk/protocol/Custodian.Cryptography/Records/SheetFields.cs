using Custodian.Protocol.Wire;
using Google.Protobuf;

namespace Custodian.Cryptography;

/// <summary>The values that only the header of a recovery sheet has (sheets.md section 3, <c>SheetTerms</c>).</summary>
/// <param name="ClaimPublicKey">SEC1 compressed, 33 bytes.</param>
/// <param name="PassPublicKey">The same.</param>
/// <param name="Wait">Whole seconds, from 1 s to <see cref="LongestWait"/>.</param>
/// <param name="Kind">For the drawer, or for somebody else.</param>
internal sealed record SheetFields(ReadOnlyMemory<byte> ClaimPublicKey, ReadOnlyMemory<byte> PassPublicKey, TimeSpan Wait, SheetKind Kind)
{
    internal static readonly TimeSpan LongestWait = TimeSpan.FromDays(90);

    internal static SheetFields Of(SheetTerms message) =>
        new(message.ClaimPublicKey.Memory, message.PassPublicKey.Memory, TimeSpan.FromSeconds(message.WaitS), message.Kind);

    /// <summary>Values out of range stay so: <see cref="HeaderRules"/> finds them.</summary>
    internal SheetTerms ToMessage() =>
        new()
        {
            ClaimPublicKey = ByteString.CopyFrom(ClaimPublicKey.Span),
            PassPublicKey = ByteString.CopyFrom(PassPublicKey.Span),
            WaitS = (uint)Math.Clamp(Wait.TotalSeconds, 0, uint.MaxValue),
            Kind = Kind,
        };
}
