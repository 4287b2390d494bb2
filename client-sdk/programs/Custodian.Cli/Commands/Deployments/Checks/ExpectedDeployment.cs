using System.Security.Cryptography.X509Certificates;
using Custodian.Cli.State.Setup;

namespace Custodian.Cli.Commands.Deployments.Checks;

/// <param name="AccountIssuer">The issuer in the names of the accounts.</param>
/// <param name="SubjectClaim">The claim that gives the subject in these names.</param>
internal sealed record ExpectedLogin(string Issuer, string ClientId, string AccountIssuer, string SubjectClaim);

/// <param name="CallPath">The path of one of its calls.</param>
/// <param name="Witnesses">The servers that witness its log.</param>
/// <param name="Witnessed">The servers whose logs it witnesses.</param>
internal sealed record ExpectedServer(
    string Name,
    Uri Address,
    ImmutableArray<string> Pins,
    ImmutableArray<X509Certificate2> Authorities,
    string CallPath,
    ImmutableArray<string> Witnesses,
    ImmutableArray<string> Witnessed
);

/// <summary>What should be running, by a folder that <c>custody deployment make</c> has written.</summary>
/// <param name="Site">Null if the deployment has no app.</param>
internal sealed record ExpectedDeployment(ExpectedLogin Login, ImmutableArray<ExpectedServer> Servers, ExpectedSite? Site)
{
    /// <param name="folder">One of the numbered folders.</param>
    /// <exception cref="CommandFailedException">A file is missing or wrong.</exception>
    internal static async Task<ExpectedDeployment> ReadAsync(string folder, SetSource source, CancellationToken cancellation)
    {
        SetCopy copy = (
            await source.ReadAsync(Path.Combine(folder, Making.Deployment.Published, Making.Deployment.SetName), cancellation)
        ).Copy;
        (CustodianSet set, CustodianLogin? login) = copy.Parse();
        if (login is null)
        {
            throw CommandFailedException.Usage($"{folder} has no published/{CustodianLogin.FileName}", "run custody deployment make again");
        }

        return new ExpectedDeployment(
            new ExpectedLogin(
                login.Issuer,
                login.ClientId,
                login.Continues?.Issuer ?? login.Issuer,
                login.Continues?.SubjectClaim ?? login.SubjectClaim
            ),
            ServersOf(set, copy.CompanionsOrNone.Place),
            ExpectedSite.Read(folder)
        );
    }

    /// <summary>Each node that is not retired witnesses all other servers.</summary>
    private static ImmutableArray<ExpectedServer> ServersOf(CustodianSet set, Custodian.Vault.VaultPlace? vault)
    {
        ImmutableArray<string> witnesses = [.. set.Nodes.Where(node => !node.Retired).Select(node => node.Id.Value)];
        ImmutableArray<string> all = [.. set.Nodes.Select(node => node.Id.Value).Append(vault?.Id.Value).OfType<string>()];
        ImmutableArray<ExpectedServer> nodes =
        [
            .. set.Nodes.Select(node => new ExpectedServer(
                node.Id.Value,
                node.Address,
                node.Pins,
                node.Authorities,
                "/custodian.v1.Custody/Describe",
                witnesses.Remove(node.Id.Value),
                node.Retired ? [] : all.Remove(node.Id.Value)
            )),
        ];
        return vault is null
            ? nodes
            : nodes.Add(new(vault.Id.Value, vault.Address, vault.Pins, vault.Authorities, "/custodian.vault.v1.Vault/Open", witnesses, []));
    }
}
