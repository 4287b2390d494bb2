namespace Custodian.Client;

/// <summary>A user could not be logged in at the identity provider, or a login gives no more tokens.</summary>
public sealed class LoginException : Exception
{
    internal LoginException(string message, bool isEnded, Exception? cause = null)
        : base(message, cause) => IsEnded = isEnded;

    /// <summary>Whether the user must log in again. If false, the same call may succeed soon.</summary>
    public bool IsEnded { get; }

    /// <summary>Whether the provider is not set up for this login. Neither the user nor another try can fix that.</summary>
    public bool IsMisconfigured { get; internal init; }

    /// <summary>
    /// Whether the provider does not know the client, a scope or a resource. Then a login without the vault, or with fewer nodes, may work.
    /// </summary>
    public bool IsRequestRefused { get; internal init; }
}
