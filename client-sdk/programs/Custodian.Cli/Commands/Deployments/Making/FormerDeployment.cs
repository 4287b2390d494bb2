using Custodian.Cli.State.Setup;
using Custodian.Protocol.Log;

namespace Custodian.Cli.Commands.Deployments.Making;

/// <summary>The files that are published now. People's records, accounts and vaults depend on them.</summary>
/// <param name="File">The set file. The other files are beside it, and may be missing.</param>
internal sealed record FormerDeployment(string File, FormerSet Custodians, FormerSet? Service, Section? Login, string? VaultId)
{
    /// <param name="isAdopted">See <see cref="FormerSet.IsAdopted"/>.</param>
    /// <exception cref="CommandFailedException">A file cannot be used. To ignore it would switch off a check.</exception>
    internal static FormerDeployment Read(string file, bool isAdopted)
    {
        var keys = Beside(CustodianLogKeys.FileName) is { } path ? LogKeyFiles.Read(path, _ => LogKeyFile.Parse(InputFile.Read(path))) : [];
        return new FormerDeployment(
            file,
            FormerSet.Read(file, keys) with
            {
                IsAdopted = isAdopted,
            },
            Beside(Deployment.ServiceName) is { } service ? FormerSet.Read(service, keys) with { IsAdopted = isAdopted } : null,
            Parse(CustodianLogin.FileName),
            Parse(CompanionFiles.VaultName)?.RequiredText("vault_id", "the vault's name")
        );

        string? Beside(string name) => Path.Combine(Path.GetDirectoryName(file) ?? "", name) is var full && Path.Exists(full) ? full : null;

        Section? Parse(string name) => Beside(name) is { } full ? Section.Parse(full, InputFile.Read(full)) : null;
    }
}
