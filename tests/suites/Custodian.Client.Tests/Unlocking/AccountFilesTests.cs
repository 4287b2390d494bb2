using Custodian.Client.Tests.Cli;
using Custodian.Vault;

namespace Custodian.Client.Tests.Unlocking;

/// <summary>An account from the published files, and what its state folder remembers.</summary>
public sealed class AccountFilesTests : IDisposable
{
    private const string Secret = "four words make sense";
    private const string Another = "harbour thistle marble fiddle";

    private readonly TemporaryFolder _folder = new();

    public void Dispose() => _folder.Dispose();

    [Theory]
    [InlineData("custodians.json", """{ "set_id": "a", "threshold": "two" }""", "threshold")]
    [InlineData("service.json", """{ "set_id": "a", "threshold": "two" }""", "threshold")]
    [InlineData("vault.json", """{ "vault_id": "a", "address": "ftp://vault.example" }""", "address")]
    [InlineData("log-keys.json", """{ "node-1": 1 }""", "node-1")]
    [InlineData("vault-keys.json", """{ "vault-1": 1 }""", "vault-1")]
    public void FromFiles_OneIsWrong_NamesFileAndField(string name, string text, string field)
    {
        _folder.Write("vault.json", """{ "vault_id": "a", "address": "https://vault.example" }""");
        _folder.Write(name, text);

        string message = Assert.Throws<FormatException>(() => NewDevice()).Message;

        Assert.StartsWith($"{_folder[name]}: ", message, StringComparison.Ordinal);
        Assert.Contains(field, message[_folder[name].Length..], StringComparison.Ordinal);
    }

    [Fact]
    public void FromFiles_FolderIsEmpty_SaysWhatItNeeds() =>
        Assert.Contains(
            "custodians.json or vault.json",
            Assert.Throws<FileNotFoundException>(() => NewDevice()).Message,
            StringComparison.Ordinal
        );

    [Fact]
    [Trait("Stage", "client")]
    public async Task FromFiles_SameStateFolder_RemembersNumberAttemptsAndVault()
    {
        await using TestCustodians custodians = await TestCustodians.StartAsync();
        await using TestVault vault = await TestVault.StartAsync();
        Publish(custodians, vault);
        await using (CustodianAccount first = NewDevice())
        {
            await using UnlockedAccount created = await first.CreateAsync(Secret);
            await created.FreshStartAsync(Another);
            await Assert.ThrowsAsync<WrongSecretException>(() => first.UnlockAsync(Secret));
            using VaultClient other = await VaultClient.OpenAsync(created.Key.Memory, vault.OptionsFor("anna"));
            await other.DeleteAccountAsync();
        }

        await using CustodianAccount second = NewDevice();
        AccountState state = await second.LookAsync();
        await using UnlockedAccount unlocked = await second.UnlockAsync(Another);

        Assert.Equal((1, 0, 9), (state.Start, state.StartsToChoose.Length, state.Description!.AttemptsLeft));
        Attention only = Assert.Single(await unlocked.AttentionAsync());
        Assert.Equal(VaultFailure.AccountGone, Assert.IsType<VaultException>(only.Error).Failure);
        Assert.Equal([0, 1], (await second.StartsAsync()).Kept.Select(start => start.Number));
    }

    [Fact]
    [Trait("Stage", "client")]
    public async Task FromFiles_StateFolderHasSeenAHigherLevel_DoesNotBelieveTheService()
    {
        await using TestCustodians custodians = await TestCustodians.StartAsync();
        await using TestCustodians service = await TestCustodians.StartServiceAsync();
        await using TestVault vault = await TestVault.StartAsync();
        Publish(custodians, vault);
        _folder.Write("service.json", AppRoots.SetFile(service.Set.Id.Value, service.Set.Nodes));
        await using CustodianAccount first = NewDevice();
        using SecretBytes file = VaultRoots.Make(RootHolder.Own);
        await (await first.CreateWithKeyAsync(file)).DisposeAsync();
        await using ServiceCustody pretender = new(service.Set, TestCustodians.OptionsFor("anna"));
        (await pretender.EnrollAsync(RandomNumberGenerator.GetBytes(32))).Dispose();

        await using CustodianAccount second = NewDevice();
        await using CustodianAccount withoutNotes = custodians.NewAccount("anna", vault, service);

        Assert.Equal(RootHolder.Own, (await second.LookAsync()).Level);
        Assert.Equal(RootHolder.Service, (await withoutNotes.LookAsync()).Level);
    }

    [Theory]
    [InlineData("")]
    [InlineData("null")]
    [InlineData("""{ "start": 1""")]
    [InlineData("""{ "start": 12 }""")]
    [InlineData("""{ "level": "highest", "start": 1 }""")]
    [Trait("Stage", "client")]
    public async Task FromFiles_NotesAreDamaged_AsksForTheNumberAndRepairsThem(string notes)
    {
        await using TestCustodians custodians = await TestCustodians.StartAsync();
        Publish(custodians, vault: null);
        await using (CustodianAccount first = NewDevice())
        {
            await using UnlockedAccount created = await first.CreateAsync(Secret);
            await created.FreshStartAsync(Another);
        }

        Assert.True(File.Exists(_folder["state/notes.json"]));
        _folder.Write("state/notes.json", notes);
        await using CustodianAccount second = NewDevice();

        second.ChooseStart(Assert.Single((await second.LookAsync()).StartsToChoose).Number);
        await (await second.UnlockAsync(Another)).DisposeAsync();

        await using CustodianAccount third = NewDevice();
        Assert.Equal(1, (await third.LookAsync()).Start);
    }

    private void Publish(TestCustodians custodians, TestVault? vault)
    {
        _folder.Write("custodians.json", AppRoots.SetFile(custodians.Set.Id.Value, custodians.Set.Nodes));
        if (vault is not null)
        {
            using CustodyWithVault place = new(vault.OptionsFor("anna"), "anna");
            File.Copy(place.Folder["vault.json"], _folder["vault.json"]);
        }
    }

    private CustodianAccount NewDevice()
    {
        CustodianClientOptions patient = TestCustodians.OptionsFor("anna");
        return CustodianAccount.FromFiles(
            _folder.Path,
            (server, _) => ValueTask.FromResult(TestTokens.For(server, "anna")),
            new()
            {
                StateFolder = _folder["state"],
                ConfigureNodes = nodes =>
                {
                    nodes.Stretching = patient.Stretching;
                    nodes.ConnectTimeout = nodes.AttemptTimeout = nodes.SlowNodeGrace = nodes.Patience = patient.Patience;
                },
                ConfigureVault = vault =>
                    vault with
                    {
                        ReadingKeyBits = 0,
                        ConnectTimeout = patient.Patience,
                        SilenceTimeout = patient.Patience,
                    },
            }
        );
    }
}
