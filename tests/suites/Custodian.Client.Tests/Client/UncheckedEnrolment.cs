using Custodian.Client.Accounts;
using Custodian.Client.Enrolment;
using Custodian.Client.Operations;

namespace Custodian.Client.Tests;

/// <summary>Enrols a key or a secret that the public methods refuse, but that stored records may have.</summary>
internal static class UncheckedEnrolment
{
    internal static async Task RunAsync(ClientCore core, byte[] key, string secret)
    {
        Operation operation = new(core, new GuardedProgress(null, core.Log));
        using KeyMaterial material = KeyMaterial.Copy(key, null);
        using SecretBytes utf8 = CustodianClient.Normalise(secret);
        AccountView view = await AccountQuery.AskAllAsync(operation, default);
        (await FirstEnrolment.RunAsync(operation, view, material, utf8, default)).Dispose();
    }
}
