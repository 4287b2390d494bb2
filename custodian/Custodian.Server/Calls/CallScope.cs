using System.Security.Cryptography;
using Google.Protobuf;

namespace Custodian.Server.Calls;

/// <summary>The data of one call while it runs. Disposed once its answer is sent, or its caller has gone.</summary>
/// <param name="requestId">Its name in the log and in its refusal.</param>
/// <param name="waiting">
/// Ends when the caller has gone, its deadline is over, or <see cref="ServiceProfile.LongestWait"/> is. For waiting only: an operation that
/// has charged an attempt goes on without it.
/// </param>
internal sealed class CallScope(string requestId, CancellationToken waiting) : IDisposable
{
    private readonly List<byte[]> _lent = [];

    internal string RequestId => requestId;

    internal CancellationToken Waiting => waiting;

    /// <summary>The caller; null until the token was checked.</summary>
    internal Caller? Caller { get; set; }

    /// <summary>See <see cref="AccessDecision.Login"/>.</summary>
    internal ReadOnlyMemory<byte> Login { get; set; }

    /// <summary>See <see cref="AccessDecision.Issued"/>.</summary>
    internal long Issued { get; set; }

    /// <summary>See <see cref="AccessDecision.Authenticated"/>.</summary>
    internal long? Authenticated { get; set; }

    /// <summary>See <see cref="AccessDecision.Holder"/>.</summary>
    internal KeyHolder? Holder { get; set; }

    /// <summary>Who the limits count the call against.</summary>
    internal Limits.CallOrigin Origin => CallSlot?.Origin ?? default;

    /// <summary>Its slot among the calls at once.</summary>
    internal Limits.CallSlot? CallSlot { get; set; }

    /// <summary>Puts a secret into the answer without a copy. The array is the scope's from here on, which zeroes it at its end.</summary>
    internal ByteString Lend(byte[] secret)
    {
        _lent.Add(secret);
        return UnsafeByteOperations.UnsafeWrap(secret);
    }

    /// <summary>Zeroes what was lent.</summary>
    public void Dispose() => _lent.ForEach(static secret => CryptographicOperations.ZeroMemory(secret));
}
