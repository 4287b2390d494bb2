namespace Custodian.Server;

/// <summary>The caller's identity, from the verified token and never from the request (protocol.md section 3).</summary>
internal sealed record Caller(string Issuer, string Subject)
{
    /// <summary>The one caller for the keys of all deleted sheets. A node does not know whose they were, and they open nothing.</summary>
    internal static Caller OfDeletedSheets { get; } = new("", "deleted");

    /// <summary>Whether it stands for recovery sheets. No issuer has an empty name, so it has no account and no login to end.</summary>
    internal bool IsOfSheets => Issuer.Length == 0;

    /// <summary>The one caller for all live sheets of a person. So their limits are shared, and apart from those of the login.</summary>
    /// <param name="owner">The name of the row of the person's account.</param>
    internal static Caller OfSheets(ReadOnlySpan<byte> owner) => new("", Convert.ToHexStringLower(owner));
}

/// <summary>The outcome of the one authorisation check of a call: a caller, or TOKEN_REJECTED, SCOPE_MISSING or OVERLOADED.</summary>
internal sealed record AccessDecision(Caller? Caller, Refusal? Refusal)
{
    /// <summary>
    /// SHA-256 of the token without its signature, by which the provider can tell the login. A digest of the whole token would not do:
    /// an ES256 signature has a second valid form. For a bound login this is the ID token's digest, because the device can sign any number
    /// of tokens.
    /// </summary>
    internal ReadOnlyMemory<byte> Login { get; init; }

    /// <summary>The provider's <c>iat</c>, in seconds of Unix time: that of the access token, or of a bound login's ID token.</summary>
    internal long Issued { get; init; }

    /// <summary>The provider's <c>auth_time</c>: when it last checked the person. A refresh keeps it. Null if the token has none.</summary>
    internal long? Authenticated { get; init; }

    /// <summary>Null for a login. For a key's token, <see cref="Login"/> is SHA-256 of the key, and the caller stands for sheets.</summary>
    internal KeyHolder? Holder { get; init; }
}

/// <summary>A caller whose token a known key has signed (sheets.md section 4). Each service adds what it knows of the key.</summary>
internal abstract record KeyHolder;

/// <summary>
/// The one place where a call's bearer token is checked (protocol.md section 12). Never throws for anything a caller sent.
/// </summary>
internal delegate ValueTask<AccessDecision> AccessCheck(HttpContext context);
