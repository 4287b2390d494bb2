using Custodian.Vault.Transport;

namespace Custodian.Vault.Flows;

/// <summary>Ciphertexts on the device's disk, in files that disappear when they are closed.</summary>
internal static class Ciphertext
{
    /// <exception cref="TemporaryFileException">The system's folder for temporary files cannot be used.</exception>
    internal static FileStream Create()
    {
        string folder = Path.GetTempPath();
        try
        {
            return PrivateAccess.OpenWithoutList(
                Path.Combine(folder, $"custodian-vault-{Path.GetRandomFileName()}"),
                FileMode.CreateNew,
                FileAccess.ReadWrite,
                FileShare.Read,
                FileOptions.DeleteOnClose | FileOptions.Asynchronous
            );
        }
        catch (Exception error) when (error is IOException or UnauthorizedAccessException)
        {
            throw TemporaryFileException.Of(folder, error);
        }
    }

    /// <summary>Decrypts a stored ciphertext.</summary>
    /// <param name="whole">From <see cref="ArrivingCiphertext.Read"/>, which has compared its hash with the one that the owner signed.</param>
    /// <exception cref="VaultException">The vault sent another content.</exception>
    internal static async Task DecryptAsync(
        Stream whole,
        Stream destination,
        ItemKey key,
        VaultId vault,
        AttributeId itemId,
        IProgress<VaultProgress>? progress,
        CancellationToken cancellation
    )
    {
        try
        {
            await Content
                .DecryptAsync(whole, destination, key, vault, itemId, VaultProgress.Of(VaultStage.Decrypting, progress), cancellation)
                .ConfigureAwait(false);
        }
        catch (VaultFormatException wrong)
        {
            throw VaultException.Of(wrong, VaultCause.ContentDamaged);
        }
    }
}
