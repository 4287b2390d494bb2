using Custodian.Vault;

namespace Custodian.Client.Tests.Readme;

/// <summary>The short examples in C# of docs/apps are these lines. Those that need no other server also run here.</summary>
public sealed class TaskPagesTests
{
    private const string Secret = "four words make sense";

    [Theory]
    [InlineData("tokens.md", "login")]
    [InlineData("vault.md", "items")]
    [InlineData("sharing.md", "request")]
    [InlineData("new-key.md", "secret")]
    [InlineData("notices.md", "address")]
    public void Example_OfAPage_IsTheCodeThatCompiles(string page, string name) =>
        Assert.Contains(
            $"```csharp\n{Excerpt.Of("tests/suites/Custodian.Client.Tests/Readme/TaskPagesTests.cs", name)}\n```",
            Repository.Read($"docs/apps/{page}"),
            StringComparison.Ordinal
        );

    [Fact]
    [Trait("Stage", "client")]
    public async Task Examples_OnOneAccount_StoreAnItemChangeTheSecretAndSetAnAddress()
    {
        await using TestCustodians custodians = await TestCustodians.StartAsync(nodes: 3, threshold: 2);
        await using TestVault server = await TestVault.StartAsync();
        await using CustodianAccount account = custodians.NewAccount("anna", server);
        await using UnlockedAccount unlocked = await account.CreateAsync(Secret);
        using var file = new MemoryStream([1, 2, 3]);
        using var copy = new MemoryStream();
        (string secret, string newSecret) = (Secret, "harbour thistle marble fiddle");

        // items: begin
        VaultClient vault = unlocked.Vault;
        VaultItem scan = await vault.PutAsync(file, new VaultCard("Scan", "image/jpeg"));
        await vault.GetAsync(scan.Id, copy);
        // items: end

        // secret: begin
        await unlocked.ConfirmAsync(secret);
        bool isFinished = await unlocked.ChangeSecretAsync(newSecret);
        // secret: end

        // address: begin
        var change = new AddressChange { Add = [NoticeAddress.Parse("Anna <Anna@Example.com>")], Language = "de" };
        NoticeOverview overview = await unlocked.Notices.ChangeAsync(change);
        // address: end

        Assert.Equal([1, 2, 3], copy.ToArray());
        Assert.True(isFinished);
        await (await account.UnlockAsync(newSecret)).DisposeAsync();
        Assert.Empty(overview.Failed);
        Assert.Equal(
            ["Custodian", "Custodian", "Custodian", "Vault"],
            (await unlocked.Notices.ReadAsync())
                .Servers.Where(one => one.Addresses.Single().Address.Value == "anna@example.com")
                .Select(one => one.Role.ToString())
        );
    }

    internal static async Task LogInAsync(CustodianLogin login, OpenIdTokens tokens, string folderOfUser)
    {
        // login: begin
        AccountOptions options = new()
        {
            StateFolder = folderOfUser,
            ConfigureNodes = login.ApplyTo,
            ConfigureVault = vault => vault with { SubjectClaim = login.SubjectClaim },
        };
        await using var account = CustodianAccount.FromFiles("published", (name, ct) => tokens.GetAsync(NodeId.Parse(name), ct), options);

        // login: end
    }

    internal static async Task<GivenAnswer> AnswerAsync(VaultClient vault, string link, VaultItem?[] items, RequestWarnings confirmed)
    {
        // request: begin
        OpenedRequest request = await vault.OpenRequestAsync(link);
        GivenAnswer answer = await vault.AnswerRequestAsync(request, items, confirmed);
        // request: end
        return answer;
    }
}
