using Custodian.Vault.Accounts;

namespace Custodian.Vault.Tests.Hybrid;

internal static class ForeignKey
{
    /// <summary>Publishes somebody else's hybrid key under the account's own signature.</summary>
    internal static async Task PublishAsync(VaultClient client)
    {
        VaultSession session = client.Session;
        HybridPublicKey key = new HybridPrivateKey(RandomNumberGenerator.GetBytes(32), session.Account.Vault).DerivePublic();
        await SlotDelivery.PutAsync(
            session,
            (keyring, change, time) => new HybridKeySlot(session.Account, change, key, time).Sign(keyring.Signing),
            CancellationToken.None
        );
    }
}
