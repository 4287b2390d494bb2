namespace Custodian.Cli.State.Setup;

/// <summary>The texts of a set file and of the files that belong to it, as they were read once.</summary>
/// <param name="Login">The <c>login.json</c> beside it; null if there was none.</param>
/// <param name="Certificates">The content of each <c>ca_file</c>, by the name that the set file gives it.</param>
/// <param name="Companions">The vault's file and the keys of the logs; null or empty if there are none.</param>
internal sealed record SetCopy(
    string Set,
    string? Login,
    ImmutableDictionary<string, string> Certificates,
    CompanionFiles? Companions = null
)
{
    /// <summary>Gives the text of a file beside the set file; null if there is none.</summary>
    internal delegate Task<string?> Neighbour(string name, CancellationToken cancellation);

    /// <summary>The vault's file and the keys of the logs.</summary>
    internal CompanionFiles CompanionsOrNone => Companions ?? CompanionFiles.None;

    /// <summary>Reads the certificates and the login of a set file.</summary>
    /// <param name="set">The text of the set file.</param>
    /// <param name="read">Reads the other files.</param>
    internal static async Task<SetCopy> ReadAsync(string set, Neighbour read, CancellationToken cancellation)
    {
        var certificates = ImmutableDictionary.CreateBuilder<string, string>();
        foreach (string name in SetInput.CertificateFiles(set).Distinct())
        {
            if (await read(name, cancellation) is { } pem)
            {
                certificates.Add(name, pem);
            }
        }

        string? login = await read(CustodianLogin.FileName, cancellation);
        return new SetCopy(set, login is not null && LoginInput.IsLogin(login) ? login : null, certificates.ToImmutable());
    }

    /// <summary>The fingerprints of these files.</summary>
    /// <exception cref="FormatException">A companion file has mistakes.</exception>
    internal SetupFingerprint Fingerprint()
    {
        (CustodianSet set, CustodianLogin? login) = Parse();
        return SetupFingerprint.Of(set, login, CompanionsOrNone);
    }

    /// <summary>The set and its login.</summary>
    /// <exception cref="CustodianSetException">The set has mistakes.</exception>
    /// <exception cref="CommandFailedException">The login has mistakes.</exception>
    internal (CustodianSet Set, CustodianLogin? Login) Parse()
    {
        var set = CustodianSet.ParseEmbedded(Set, name =>
            Certificates.TryGetValue(name, out string? pem) ? pem : throw new FileNotFoundException($"{name} does not exist")
        );
        try
        {
            return (set, Login is null ? null : CustodianLogin.Parse(Login, set));
        }
        catch (FormatException wrong)
        {
            throw CommandFailedException.Usage(
                $"the {CustodianLogin.FileName} beside the set of custodians cannot be used: {wrong.Message}",
                "tell the makers of the app; the file tells where you log in"
            );
        }
    }
}
