using Custodian.Vault.Protocol.Wire;
using Grpc.Core;

namespace Custodian.Vault.Tests.Service;

/// <summary>A device's calls about its login.</summary>
internal static class LoginCalls
{
    /// <summary>A time in Unix seconds that is a few minutes ago, so that a test has later logins too.</summary>
    internal static long Earlier() => TimeProvider.System.GetUtcNow().AddMinutes(-5).ToUnixTimeSeconds();

    /// <summary>A device of Anna's that has only a login from this time.</summary>
    internal static Device LogInAt(this ServedVault vault, long issued) =>
        new(vault.ClientWith(vault.Folder.TokenFor("anna", issued)), new Person("anna"));

    /// <returns>Whether the vault has paused the grants.</returns>
    internal static async Task<bool> EndLoginsAsync(this Device device) =>
        (await device.Client.EndLoginsAsync(new EndLoginsRequest { VaultId = Person.Vault.Value })).Paused;

    /// <summary>Whether the vault refuses the device as an ended login. Any other refusal fails the test.</summary>
    internal static async Task<bool> IsEndedAsync(this Device device)
    {
        try
        {
            await device.OpenAsync();
            return false;
        }
        catch (RpcException refused) when (refused.StatusCode == StatusCode.Unauthenticated)
        {
            var status = Custodian.Protocol.Wire.Status.Parser.ParseFrom(refused.Trailers.GetValueBytes("grpc-status-details-bin"));
            var info = status.Details[0].Unpack<Custodian.Protocol.Wire.ErrorInfo>();
            Assert.Equal(("TOKEN_REJECTED", "login"), (info.Reason, info.Metadata["field"]));
            return true;
        }
    }
}
