namespace Custodian.Vault;

/// <summary>The cause of a <see cref="VaultFailure"/>, if the user can do something about it. More may be added.</summary>
public enum VaultCause
{
    /// <summary>The failure and its message say all that is known.</summary>
    Other,

    /// <summary>The access token has expired, or is not one for this vault and user. The user should log in again.</summary>
    TokenRejected,

    /// <summary>The server is not trusted. A proxy may be reading along, or the vault has another certificate now.</summary>
    ServerUntrusted,

    /// <summary>The account has reached its quota. Removing attributes or old versions makes room.</summary>
    AccountFull,

    /// <summary>One content is larger than the vault allows. Even an empty account would not take it.</summary>
    ContentTooLarge,
}
