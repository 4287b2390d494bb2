namespace Custodian.Vault.Protocol;

/// <summary>Who can sign for an account, as its own app says.</summary>
internal enum StatedLevel
{
    /// <summary>Only the person.</summary>
    User,

    /// <summary>The operator of the service too, because it keeps the root.</summary>
    Service,
}
