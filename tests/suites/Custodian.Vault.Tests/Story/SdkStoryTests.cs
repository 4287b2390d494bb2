using Custodian.Vault.Accounts;
using Custodian.Vault.Tests.Client;
using Custodian.Vault.Tests.Service;

namespace Custodian.Vault.Tests.Story;

/// <summary>A person uses the SDK with the real service, from the first document to the deleted account.</summary>
public sealed class SdkStoryTests : IAsyncLifetime
{
    private readonly VaultFolder _folder = new();
    private readonly List<VaultClient> _clients = [];
    private ServedVault _vault = null!;

    public async ValueTask InitializeAsync() => _vault = await ServedVault.StartAsync(_folder);

    [Fact]
    public async Task Owner_SharesADocument_AndTheBankReadsItUntilItIsWithdrawn()
    {
        VaultClient anna = await DeviceOf("anna");
        VaultClient bank = await DeviceOf("bank");
        (VaultContact asOwner, VaultContact asReader) = await People.IntroduceAsync(anna, bank);
        byte[] scan = new Draws("scan").Bytes(3_000_000);
        VaultItem passport = await anna.PutAsync(new MemoryStream(scan), new VaultCard("Passport", "image/jpeg"));
        await bank.AskAsync(asOwner, "passport", People.Words);
        await anna.RefreshAsync();
        VaultAsk ask = Assert.Single(await anna.AsksAsync());
        VaultShare share = await anna.ShareAsync(passport.Id, ask.From, ask.Consent, People.Tomorrow);
        Assert.Equal((asReader, "The bank", People.Words), (share.Reader, share.Reader.Name, share.Consent));

        await bank.RefreshAsync();
        SharedItem shared = Assert.Single(await bank.SharedWithMeAsync());
        Assert.Equal(("Anna", People.Words), (shared.Owner.Name, shared.Consent));
        using var read = new MemoryStream();
        Assert.Equal("Passport", (await bank.GetSharedAsync(shared, read)).Name);
        Assert.Equal(scan, read.ToArray());
        await anna.WithdrawAsync(share.Id);
        VaultException ended = await Assert.ThrowsAsync<VaultException>(() => bank.GetSharedAsync(shared, Stream.Null));
        Assert.Equal(VaultFailure.GrantEnded, ended.Failure);
        await bank.RefreshAsync();
        Assert.True(Assert.Single(await bank.SharedWithMeAsync()).IsWithdrawn);
        Assert.NotNull(Assert.Single(anna.Shares).Withdrawn);

        // The history ends at the log's newest checkpoint.
        await _vault.WaitForCheckpointAsync();
        VaultHistory history = await anna.HistoryAsync();
        Assert.Equal([VaultEvent.Withdrawn, VaultEvent.Read, VaultEvent.Granted], history.Events.Select(entry => entry.Event).Take(3));
        Assert.Equal("The bank", history.Events[1].Other?.Name);
    }

    [Fact]
    public async Task Owner_LosesADevice_AndGoesOnWithNewKeys()
    {
        VaultClient anna = await DeviceOf("anna");
        VaultItem passport = await People.PutAsync(anna, "Passport", "P123");
        byte[] root = People.RootOf("new root");
        await anna.ChangeRootAsync(root);
        Assert.True((await DeviceOf("anna")).IsRootChanging);
        await anna.SettleRootAsync(root);
        await anna.ReplaceKeysAsync();
        VaultClient laptop = await DeviceOf("anna", root);
        Assert.Equal("P123", await People.ReadAsync(laptop, passport));
        await Task.WhenAll(People.PutAsync(anna, "Address", "1 Old Road"), People.PutAsync(laptop, "Diary", "secret"));
        await anna.RefreshAsync();
        Assert.Equal(["Address", "Diary", "Passport"], anna.List().Select(item => item.Card.Name));
        await anna.RemoveAsync(passport.Id);
        await anna.DeleteAccountAsync();
        VaultItem again = await People.PutAsync(anna, "Passport", "P456");
        Assert.Equal("P456", await People.ReadAsync(await DeviceOf("anna", root), again));
        await anna.DeleteAccountAsync();
        Assert.Empty((await DeviceOf("anna", People.RootOf("another"))).List());
    }

    /// <summary>A business can receive grants from any number of people. Its Open must still be short.</summary>
    [Fact]
    [Trait("Stage", "vault")]
    public async Task Reader_WithMoreGrantsThanOneAnswerHas_SeesThemAll()
    {
        const int Count = 12;
        VaultClient anna = await DeviceOf("anna");
        (_, VaultContact asReader) = await People.IntroduceAsync(anna, await DeviceOf("bank"));
        VaultItem passport = await People.PutAsync(anna, "Passport", "P123");
        VaultConsent words = People.Words with { Text = new string('€', 100_000) };
        for (int i = 0; i < Count; i++)
        {
            await anna.ShareAsync(passport.Id, asReader, words, People.Tomorrow);
        }

        using (VaultSession session = await AccountOpening.OpenAsync(People.RootOf("bank"), _vault.OptionsFor("bank"), default))
        {
            Assert.InRange(session.Received.Grants.Count, 1, Count - 1);
        }

        IReadOnlyList<SharedItem> shared = await (await DeviceOf("bank")).SharedWithMeAsync();
        Assert.Equal(anna.Shares.Select(share => share.Id.ToString()).Order(), shared.Select(item => item.Id.ToString()).Order());
    }

    [Fact]
    public async Task Owner_AnswersARequestAndDeclinesAnAsk_AndANewDeviceKnowsBoth()
    {
        using AskingSite bank = await AskingSite.StartAsync(_vault.OptionsFor("bank"), "bank");
        VaultOptions options = _vault.OptionsFor("anna") with { NewWebHandler = bank.NewHandler };
        using VaultClient anna = await VaultClient.OpenAsync(People.RootOf("anna"), options);
        VaultItem passport = await People.PutAsync(anna, "Passport", "P123");
        string link = await bank.LinkAsync();
        GivenAnswer answer = await anna.AnswerRequestAsync(await anna.OpenRequestAsync(link), [passport, passport, passport, null]);
        await bank.Client.AskAsync(await bank.Client.AddContactAsync("Anna", anna.Invitation), "salary", People.Words);
        await anna.RefreshAsync();
        await anna.DeclineAsync(Assert.Single(await anna.AsksAsync()));

        VaultClient laptop = await DeviceOf("anna");

        Assert.Equal(answer.Code, Assert.Single(laptop.FindAnswers(link)).Code);
        Assert.Equal(answer.Code, Assert.Single(await bank.TakeAnswersAsync()).Code.Value);
        Assert.Empty(await laptop.AsksAsync());
    }

    public async ValueTask DisposeAsync()
    {
        _clients.ForEach(client => client.Dispose());
        await _vault.DisposeAsync();
        _folder.Dispose();
    }

    private async Task<VaultClient> DeviceOf(string user, byte[]? root = null)
    {
        VaultClient client = await VaultClient.OpenAsync(root ?? People.RootOf(user), _vault.OptionsFor(user));
        _clients.Add(client);
        return client;
    }
}
