using Custodian.Server.Host;
using Custodian.Vault.Service.Host;

namespace Custodian.Vault.Service.Commands;

/// <summary>The options that every command of a vault has.</summary>
internal sealed class VaultOptions()
    : ServerOptions<VaultConfiguration>("vault.json", "quota:account_mib=10240", [], VaultConfiguration.Read);
