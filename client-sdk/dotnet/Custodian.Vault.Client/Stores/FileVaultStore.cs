using System.Text;
using Custodian.Client.Files;

namespace Custodian.Vault;

/// <summary>Keeps the text in a file that only its owner can read. Use one file for each account.</summary>
/// <param name="path">The file. Its folder must exist.</param>
public sealed class FileVaultStore(string path) : IVaultStore
{
    /// <inheritdoc/>
    /// <exception cref="IOException">The file cannot be read.</exception>
    public string? Load() => File.Exists(path) ? SharedFile.ReadText(path, ReadLimit.VaultState) : null;

    /// <inheritdoc/>
    /// <exception cref="IOException">The file cannot be written.</exception>
    public void Save(string state) => OwnerFile.Replace(path, $"{path}.{Environment.ProcessId}.part", Encoding.UTF8.GetBytes(state));
}
