namespace Custodian.Client.Access;

/// <summary>
/// A token, and how long it is good from the moment it came. The device's date may be wrong. It counts if it lies within the token's life,
/// because the app may hand out a token that it has had for some time, or if the token has no <c>iat</c>.
/// </summary>
internal sealed record CachedToken(string Text, long Came, TimeSpan? Lifetime)
{
    private static readonly TimeSpan Leeway = TimeSpan.FromSeconds(30);

    internal static CachedToken Of(string text, TokenClaims claims, TimeProvider time)
    {
        DateTimeOffset now = time.GetUtcNow();
        bool isDateRight = claims.Issued is not { } issued || (issued <= now && now < claims.Expires);
        return new(text, time.GetTimestamp(), claims.Expires - (isDateRight ? now : claims.Issued));
    }

    /// <summary>Whether the next call can still use it.</summary>
    internal bool IsFresh(TimeProvider time) => Lifetime is not { } lifetime || time.GetElapsedTime(Came) < lifetime - Leeway;

    public override string ToString() => "[token]";
}
