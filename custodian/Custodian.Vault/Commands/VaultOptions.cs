using Custodian.Server.Files;
using Custodian.Server.Host;
using Custodian.Vault.Service.Host;

namespace Custodian.Vault.Service.Commands;

/// <summary>The options that every command of a vault has, and its messages for failures.</summary>
internal sealed class VaultOptions()
    : ServerOptions<VaultConfiguration>("vault.json", "quota:account_mib=10240", [], VaultConfiguration.Read)
{
    protected override (string Message, int ExitCode)? Read(Exception failure, VaultConfiguration configuration) =>
        failure switch
        {
            StorageException => (failure.Message, ExitCode.Failed),
            IOException or UnauthorizedAccessException => (FileFailure.Describe(failure), ExitCode.Failed),
            _ => null,
        };
}
