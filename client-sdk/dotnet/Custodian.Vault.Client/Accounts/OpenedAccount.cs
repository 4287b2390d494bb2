namespace Custodian.Vault.Accounts;

/// <summary>A state, and what a session keeps of the root that opens it.</summary>
/// <param name="State">The device's knowledge of the account.</param>
/// <param name="Key">The key of the keyring.</param>
/// <param name="Lines">What the root says.</param>
internal sealed record OpenedAccount(DeviceState State, byte[] Key, RootLines Lines)
{
    /// <summary>The keyring; the caller disposes it.</summary>
    internal Keyring OpenKeyring() => Keyring.Open(State.Keyring, Key);

    /// <summary>See <see cref="VaultClient.HasFormerKeys"/>.</summary>
    internal bool HasFormerKeys()
    {
        if (Lines.Replaces is null || State.Keyring.Length == 0)
        {
            return false;
        }

        using Keyring keyring = OpenKeyring();
        return Lines.Names(keyring);
    }
}
