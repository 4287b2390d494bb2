using System.Text.Json;
using Custodian.Protocol.Log;
using Custodian.Vault;

namespace Custodian.Cli.State.Setup;

/// <summary>
/// The texts of the files beside a set file that a recovery does not need: the vault's file and the keys of the logs. Each is null if
/// there is none. A device takes them only under a fingerprint that covers them: see <see cref="SetupFingerprint"/>.
/// </summary>
/// <param name="LogKeys">The keys of the custodians' logs.</param>
/// <param name="Vault">The vault's file.</param>
/// <param name="VaultCertificates">The <c>ca_file</c> that the vault's file names.</param>
/// <param name="VaultKeys">The keys of the vault's log. They stay apart, so that a vault's operator cannot add a key for a node.</param>
internal sealed record CompanionFiles(string? LogKeys, string? Vault, string? VaultCertificates, string? VaultKeys)
{
    /// <summary>The name of the vault's file.</summary>
    internal const string VaultName = "vault.json";

    /// <summary>The name of the file with the keys of the vault's log.</summary>
    internal const string VaultKeysName = "vault-keys.json";

    /// <summary>Is told of a file that is left out because it cannot be used.</summary>
    internal delegate void Complaint(string name, string mistake);

    /// <summary>No files.</summary>
    internal static CompanionFiles None { get; } = new(null, null, null, null);

    /// <summary>The names of the files that are there.</summary>
    internal IEnumerable<string> Names =>
        new[]
        {
            LogKeys is null ? null : CustodianLogKeys.FileName,
            Vault is null ? null : VaultName,
            VaultKeys is null ? null : VaultKeysName,
        }.OfType<string>();

    /// <summary>The vault; null if there is none.</summary>
    /// <exception cref="FormatException">Its file is wrong.</exception>
    internal VaultPlace? Place => Vault is null ? null : VaultPlace.Parse(Vault, VaultCertificates);

    /// <summary>Reads the files. <see cref="Usable"/> checks them.</summary>
    internal static async Task<CompanionFiles> ReadAsync(SetCopy.Neighbour read, Complaint complain, CancellationToken cancellation)
    {
        string? logKeys = await TryReadAsync(CustodianLogKeys.FileName);
        string? vault = await TryReadAsync(VaultName) is { } text && !IsSettings(text) ? text : null;
        string? certificates = CertificateFile(vault) is { } name ? await TryReadAsync(name) : null;
        return new CompanionFiles(logKeys, vault, certificates, await TryReadAsync(VaultKeysName));

        async Task<string?> TryReadAsync(string name)
        {
            try
            {
                return await read(name, cancellation);
            }
            catch (Exception error)
                when (error is CommandFailedException or IOException or UnauthorizedAccessException or ArgumentException)
            {
                complain(name, error is CommandFailedException ? error.Message : Wording.OfFile(error));
                return null;
            }
        }
    }

    /// <summary>These files without those that have mistakes.</summary>
    internal CompanionFiles Usable(CustodianSet set, CustodianLogin? login, Complaint complain)
    {
        string? vault = Checked(VaultName, Vault, text => CheckVault(text, set, login));
        return new CompanionFiles(
            Checked(CustodianLogKeys.FileName, LogKeys, text => LogKeyFile.Parse(text)),
            vault,
            CertificateFile(vault) is null ? null : VaultCertificates,
            Checked(VaultKeysName, VaultKeys, text => LogKeyFile.Parse(text))
        );

        string? Checked(string name, string? text, Action<string> check)
        {
            try
            {
                if (text is not null)
                {
                    check(text);
                }

                return text;
            }
            catch (Exception wrong) when (wrong is FormatException or CommandFailedException)
            {
                complain(name, wrong.Message);
                return null;
            }
        }
    }

    private void CheckVault(string text, CustodianSet set, CustodianLogin? login)
    {
        string? file = VaultPlace.CertificateFile(text);
        if (file is not null && VaultCertificates is null)
        {
            // Without its certificates, the vault would be trusted under any root of the system.
            throw new FormatException($"its ca_file {file} is missing");
        }

        SavedVault.RefuseCustodian(set, login, VaultPlace.Parse(text, file is null ? null : VaultCertificates));
    }

    private static string? CertificateFile(string? vault)
    {
        try
        {
            return vault is null ? null : VaultPlace.CertificateFile(vault);
        }
        catch (FormatException)
        {
            // Usable names the mistake.
            return null;
        }
    }

    /// <summary>The settings of a vault's server have the same name, and may be in the same folder.</summary>
    private static bool IsSettings(string json)
    {
        try
        {
            JsonDocumentOptions lenient = new() { CommentHandling = JsonCommentHandling.Skip, AllowTrailingCommas = true };
            using var document = JsonDocument.Parse(json, lenient);
            return document.RootElement is { ValueKind: JsonValueKind.Object } root
                && !root.TryGetProperty("address", out _)
                && (root.TryGetProperty("listen", out _) || root.TryGetProperty("tls", out _));
        }
        catch (Exception error) when (error is JsonException or InvalidOperationException or ArgumentException)
        {
            return false;
        }
    }
}
