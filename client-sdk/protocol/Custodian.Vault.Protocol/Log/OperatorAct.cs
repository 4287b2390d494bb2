namespace Custodian.Vault.Protocol;

/// <summary>What the vault's operator did with an account (docs/spec/accounts.md). The values are stored: never renumber.</summary>
public enum OperatorAct
{
    /// <summary>The vault began to refuse the user's calls, and the reading of what the user shares.</summary>
    Suspended = 1,

    /// <summary>The suspension ended.</summary>
    Resumed = 2,

    /// <summary>The operator looked at the account's sizes and counts. Nobody can see names or contents that way.</summary>
    Shown = 3,

    /// <summary>The operator erased the account. That also ends a suspension.</summary>
    Destroyed = 4,
}
