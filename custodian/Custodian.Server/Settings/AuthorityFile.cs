using System.Security.Cryptography;
using System.Security.Cryptography.X509Certificates;
using Custodian.Server.Files;

namespace Custodian.Server.Settings;

/// <summary>A PEM file with the only authorities that may have signed another server's certificate.</summary>
/// <param name="Setting">The setting that messages name.</param>
internal sealed record AuthorityFile(string Setting, string Path)
{
    /// <summary>The file that the setting names. Null for the system's authorities.</summary>
    internal static AuthorityFile? Find(SettingsReader settings, string setting)
    {
        AuthorityFile? file = settings.OptionalFile(setting) is { } path ? new AuthorityFile(setting, path) : null;
        settings.TryFile(setting, () => file?.Read());
        return file;
    }

    /// <summary>Reads the file again.</summary>
    /// <exception cref="OperatorException">It cannot be read, or has no certificate.</exception>
    internal X509ChainPolicy Read()
    {
        var policy = new X509ChainPolicy { TrustMode = X509ChainTrustMode.CustomRootTrust, RevocationMode = X509RevocationMode.NoCheck };
        try
        {
            policy.CustomTrustStore.ImportFromPemFile(Path);
        }
        catch (Exception failure) when (failure is IOException or UnauthorizedAccessException or CryptographicException)
        {
            throw new OperatorException($"{Setting}: {FileFailure.Describe(failure)}");
        }

        return policy.CustomTrustStore.Count > 0
            ? policy
            : throw new OperatorException($"{Setting}: {Path} has no certificate in PEM form");
    }
}
