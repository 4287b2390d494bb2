namespace Custodian.Client.Tests;

/// <summary>Renews a record as an app does.</summary>
internal static class Renewal
{
    internal static async Task<EnrollResult> RecoverAndRenewAsync(this CustodianClient client, string secret)
    {
        using RecoverResult recovered = await client.RecoverAsync(secret);
        await recovered.Settlement;
        return await client.RenewAsync(recovered, secret);
    }
}
