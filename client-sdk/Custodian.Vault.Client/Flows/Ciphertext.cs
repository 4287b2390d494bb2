using Custodian.Client.Files;
using Custodian.Vault.Transport;

namespace Custodian.Vault.Flows;

/// <summary>Ciphertexts on the device's disk, in files that disappear when they are closed.</summary>
internal static class Ciphertext
{
    internal static FileStream Create() =>
        OwnerFile.Create(
            Path.Combine(Path.GetTempPath(), $"custodian-vault-{Path.GetRandomFileName()}"),
            FileMode.CreateNew,
            FileAccess.ReadWrite,
            FileOptions.DeleteOnClose | FileOptions.Asynchronous
        );

    /// <summary>Compares the hash of a stored ciphertext with the hash that the owner signed, and only then decrypts it.</summary>
    /// <exception cref="VaultException">The vault sent another content.</exception>
    internal static async Task DecryptAsync(
        ArrivingCiphertext ciphertext,
        ObjectHash expected,
        Stream destination,
        AttributeKey key,
        VaultId vault,
        AttributeId attribute,
        IProgress<VaultProgress>? progress,
        CancellationToken cancellation
    )
    {
        Stream whole = ciphertext.Read(expected);
        try
        {
            await Content
                .DecryptAsync(whole, destination, key, vault, attribute, VaultProgress.Of(VaultStage.Decrypting, progress), cancellation)
                .ConfigureAwait(false);
        }
        catch (VaultFormatException wrong)
        {
            throw VaultException.Of(wrong);
        }
    }
}
