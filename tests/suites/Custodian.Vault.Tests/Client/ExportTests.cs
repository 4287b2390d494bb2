using Custodian.Vault.Accounts;

namespace Custodian.Vault.Tests.Client;

/// <summary>Counts all bytes that the process allocates, so no other test runs at the same time.</summary>
[CollectionDefinition(nameof(ExportTests), DisableParallelization = true)]
[Collection(nameof(ExportTests))]
[Trait("Stage", "vault")]
public sealed class ExportTests
{
    private const int Grants = 100;

    [Fact]
    public async Task Export_OfManyConsents_DecryptsEachOnce()
    {
        await using People people = await People.StartAsync();
        await ShareAsync(people, await People.PutAsync(await people.DeviceOf("anna"), "Passport", "P123"));
        VaultClient anna = await people.DeviceOf("anna");
        string folder = Directory.CreateTempSubdirectory("vault-export").FullName;

        long before = GC.GetTotalAllocatedBytes(precise: true);
        Assert.Equal(Grants, anna.Shares.Count);
        long all = GC.GetTotalAllocatedBytes(precise: true) - before;
        await anna.ExportAsync(folder);
        long exported = GC.GetTotalAllocatedBytes(precise: true) - before - all;
        foreach (VaultShare share in anna.Shares)
        {
            await anna.GetReceiptAsync(share.Id);
        }

        long receipts = GC.GetTotalAllocatedBytes(precise: true) - before - all - exported;

        Assert.Equal(Grants, Directory.GetFiles(Path.Combine(folder, "consents")).Length);
        Assert.InRange(exported, all, receipts + (all * Grants / 4));
        Directory.Delete(folder, recursive: true);
    }

    /// <summary>One Change with many grants.</summary>
    private static async Task ShareAsync(People people, VaultItem item)
    {
        using VaultSession session = await AccountOpening.OpenAsync(People.RootOf("anna"), people.Vault.OptionsFor("anna"), default);
        using ItemKey key = ItemKey.Draw();
        using PrivateJwk reader = PrivateJwk.GenerateReading(0);
        byte[] consent = People.Words.At(session.NowMs).Write(RandomNumberGenerator.GetBytes(Consent.SaltSize));
        await session.ChangeAsync(
            draft =>
            {
                for (int i = 0; i < Grants; i++)
                {
                    var grant = new Grant(
                        GrantId.Draw(),
                        session.Account,
                        new VaultAccount(session.Account.Vault, session.Account.Issuer, "bank"),
                        reader.Public.Thumbprint,
                        item.Id,
                        item.Version,
                        session.State.Held(item.Id, item.Version).Manifest,
                        session.NowMs,
                        People.Tomorrow.ToUnixTimeMilliseconds(),
                        ObjectHash.Of(consent)
                    );
                    draft.Give(grant, key, reader.Public, consent);
                }
            },
            default
        );
    }
}
