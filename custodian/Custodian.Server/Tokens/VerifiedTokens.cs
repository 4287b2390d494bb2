using System.Collections.Concurrent;
using System.Runtime.InteropServices;
using System.Security.Cryptography;

namespace Custodian.Server.Tokens;

/// <summary>
/// Remembers verified tokens by their digest, because a client sends the same token with every call of a recovery. An entry is valid while
/// the keys that verified the token are in use. The token's times are checked at every call. The tokens themselves are not kept.
/// Thread-safe.
/// </summary>
/// <param name="capacity">At least so many tokens are remembered, and at most twice as many. The oldest are forgotten first.</param>
internal sealed class VerifiedTokens(int capacity)
{
    private readonly Lock _turning = new();
    private volatile ConcurrentDictionary<TokenDigest, VerifiedToken> _newer = [];
    private volatile ConcurrentDictionary<TokenDigest, VerifiedToken> _older = [];

    /// <summary>Finds a verified token whose times are valid. The caller must check that its keys are still in use.</summary>
    internal VerifiedToken? Find(in TokenDigest digest, DateTimeOffset now) =>
        (_newer.TryGetValue(digest, out VerifiedToken? known) || _older.TryGetValue(digest, out known)) && known.IsValidAt(now)
            ? known
            : null;

    internal void Add(in TokenDigest digest, VerifiedToken token)
    {
        ConcurrentDictionary<TokenDigest, VerifiedToken> newer = _newer;
        newer[digest] = token;
        if (newer.Count < capacity)
        {
            return;
        }

        lock (_turning)
        {
            if (_newer == newer)
            {
                (_older, _newer) = (newer, []);
            }
        }
    }
}

/// <summary>A token that was verified.</summary>
/// <param name="Keys">The issuer's keys that it was verified with. If they change, there is a new object.</param>
/// <param name="IsValidAt">The rules for its times. For a bound login, they include the login's life.</param>
/// <param name="Decision">The result of its check.</param>
internal sealed record VerifiedToken(TrustedIssuer Issuer, object Keys, Func<DateTimeOffset, bool> IsValidAt, AccessDecision Decision);

/// <summary>SHA-256 of a token.</summary>
internal readonly record struct TokenDigest(UInt128 Left, UInt128 Right)
{
    internal static TokenDigest Of(ReadOnlySpan<char> token)
    {
        Span<byte> digest = stackalloc byte[SHA256.HashSizeInBytes];
        SHA256.HashData(MemoryMarshal.AsBytes(token), digest);
        return MemoryMarshal.Read<TokenDigest>(digest);
    }
}
