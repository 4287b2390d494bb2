using Custodian.Client;
using Custodian.Client.Files;

namespace Custodian.Vault;

/// <summary>The settings of a <see cref="CustodianAccount"/>.</summary>
public sealed class AccountOptions
{
    /// <summary>
    /// A folder for what the device remembers; give each user another one. It gets the account's notes, and with
    /// <see cref="CustodianAccount.FromFiles"/> also the attempts and the vault's store. Default null: in memory.
    /// </summary>
    public string? StateFolder { get; init; }

    /// <summary>Whether a new secret may be weak. Default false, whatever the options of the custodians' client say.</summary>
    public bool AllowWeakSecret { get; init; }

    /// <summary>
    /// The app's storage for the record's owner key, which is encrypted under the user's key. It lets an account without a vault change a
    /// forgotten secret. Whoever has the stored text, the user's key and the login can replace or delete the record.
    /// </summary>
    public OwnerKeyStore? OwnerKeyStore { get; init; }

    /// <summary>
    /// Declares that the app's own keys have 32 random bytes or more, and come from no password. <see cref="OwnerKeyStore"/> needs that.
    /// Without a vault, it also lets the device recognise the key, for example to keep the warning of a theft when the user only changes
    /// the secret.
    /// </summary>
    public bool IsKeyRandom { get; init; }

    /// <summary>Changes the settings for the nodes that <see cref="CustodianAccount.FromFiles"/> has made, such as the audience.</summary>
    public Action<CustodianClientOptions>? ConfigureNodes { get; init; }

    /// <summary>Changes the settings for the vault that <see cref="CustodianAccount.FromFiles"/> has made.</summary>
    public Func<VaultOptions, VaultOptions>? ConfigureVault { get; init; }

    internal IVaultStore Store(string name) =>
        StateFolder is null ? new MemoryVaultStore() : new FileVaultStore(Path.Combine(OwnerFile.MakeFolder(StateFolder), name));
}
