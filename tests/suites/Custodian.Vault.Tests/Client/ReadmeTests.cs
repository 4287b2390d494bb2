using Custodian.Client.Testing;
using Custodian.Client.Tests.Readme;

namespace Custodian.Vault.Tests.Client;

/// <summary>The example of the vault in the SDK's README compiles and runs.</summary>
public sealed class ReadmeTests
{
    [Fact]
    public async Task Example_InTheReadme_StoresAndShares()
    {
        Assert.Contains(
            $"```csharp\n{Excerpt.Of("tests/suites/Custodian.Vault.Tests/Client/ReadmeTests.cs", "vault")}\n```",
            Repository.Read("client-sdk/README.md"),
            StringComparison.Ordinal
        );

        await using People people = await People.StartAsync();
        await using TestCustodians custodians = await TestCustodians.StartAsync(nodes: 3, threshold: 2);
        await using CustodianAccount account = custodians.NewAccount("anna", people.Vault);
        await (await account.CreateAsync("four words make sense")).DisposeAsync();
        using var file = new MemoryStream([1, 2, 3]);
        string invitation = (await people.DeviceOf("bank")).Invitation;
        (VaultConsent consent, DateTimeOffset until) = (People.Words, People.Tomorrow);

        // vault: begin
        await using UnlockedAccount unlocked = await account.UnlockAsync("four words make sense");
        VaultClient vault = unlocked.Vault;
        VaultItem passport = await vault.PutAsync(file, new VaultCard("Passport", "image/jpeg"));
        VaultContact bank = await vault.AddContactAsync("My bank", invitation);
        await vault.ShareAsync(passport.Id, bank, consent, until);
        // vault: end

        Assert.Equal("My bank", Assert.Single(vault.Shares).Reader.Name);
    }
}
