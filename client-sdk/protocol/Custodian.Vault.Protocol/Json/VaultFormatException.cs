namespace Custodian.Vault.Protocol;

/// <summary>An object of the vault breaks its format, or another key signed or encrypted it.</summary>
internal sealed class VaultFormatException(FieldFault fault) : FormatException(fault.ToString())
{
    internal VaultFormatException(string field, string expected)
        : this(new FieldFault(field, expected)) { }

    /// <summary>Whether only the signature is wrong: the format is right, but another key signed the object.</summary>
    internal bool IsSignature { get; init; }

    /// <summary>
    /// The field, such as <c>change.put[0].version</c>, and a description of the right value. Does not contain the wrong value.
    /// </summary>
    internal FieldFault Fault { get; } = fault;
}
