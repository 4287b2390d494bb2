using System.Security.Cryptography;
using Custodian.Cli.Tokens;
using Custodian.Vault;
using Custodian.Vault.Protocol;

namespace Custodian.Cli.State.Vaults;

/// <summary>
/// Keeps what this device knows of a vault, in one file for each account there. The access token names the account, so the first token must
/// come before the first use.
/// </summary>
/// <param name="path">The beginning of the files' names, which ends with the vault's.</param>
/// <param name="claim">The claim that names the user.</param>
internal sealed class AccountVaultStore(string path, string claim) : IVaultStore
{
    /// <summary>The length of an account's name after the vault's and a dot.</summary>
    private const int AccountLength = 16;

    private FileVaultStore? _file;

    private FileVaultStore File => _file ?? throw new InvalidOperationException("there was no access token yet");

    /// <summary>The files of all accounts. That of a deleted account is empty.</summary>
    internal static IEnumerable<(VaultId Vault, IVaultStore Store, bool IsDeleted)> All(StateFolder folder) =>
        Directory.Exists(folder["vaults"])
            ? from file in Directory.EnumerateFiles(folder["vaults"], "*", new EnumerationOptions { IgnoreInaccessible = true })
            let name = Path.GetFileName(file)
            where name.Length > AccountLength + 1 && name[^(AccountLength + 1)] == '.'
            where name[^AccountLength..].All(char.IsAsciiHexDigitLower) && VaultId.TryParse(name[..^(AccountLength + 1)], out _)
            select (VaultId.Parse(name[..^(AccountLength + 1)]), (IVaultStore)new FileVaultStore(file), new FileInfo(file).Length == 0)
            : [];

    /// <summary>Uses the file of the account that a token names, and returns the token.</summary>
    internal string Of(string token)
    {
        string account = TokenText.User(token, claim) is (string issuer, string subject) ? $"{issuer} {subject}" : "";
        _file ??= new FileVaultStore(
            $"{path}.{Convert.ToHexStringLower(SHA256.HashData(Encoding.UTF8.GetBytes(account)))[..AccountLength]}"
        );
        return token;
    }

    public string? Load() => File.Load();

    public void Save(string state) => File.Save(state);
}
