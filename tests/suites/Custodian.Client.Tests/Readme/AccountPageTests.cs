using Custodian.Vault;

namespace Custodian.Client.Tests.Readme;

/// <summary>Runs the program in C# of docs/apps/account.md, and compiles the lines of the README.</summary>
public sealed class AccountPageTests
{
    private const string ThisFile = "tests/suites/Custodian.Client.Tests/Readme/AccountPageTests.cs";

    private static string Page => Repository.Read("docs/apps/account.md");

    [Fact]
    [Trait("Stage", "client")]
    public async Task Program_OnTheAccountPage_IsThisOneAndPrintsWhatThePageShows()
    {
        using StringWriter printed = new() { NewLine = "\n" };
        await RunAsync(printed);

        string program = $"using Custodian.Client.Testing;\nusing Custodian.Vault;\n\n{Excerpt.Of(ThisFile, "program")}";
        Assert.Contains($"```csharp\n{program}\n```", Page, StringComparison.Ordinal);
        Assert.InRange(program.Split('\n').Length, 1, 25);
        Assert.Contains($"```text\n{printed}```", Page, StringComparison.Ordinal);
    }

    [Fact]
    public void FromFiles_OnTheAccountPage_IsTheCompiledLine() =>
        Assert.Contains($"```csharp\n{Excerpt.Of(ThisFile, "files")}\n```", Page, StringComparison.Ordinal);

    [Fact]
    public void FiveLines_InTheReadme_AreTheCompiledOnes() =>
        Assert.Contains($"```csharp\n{Excerpt.Of(ThisFile, "readme")}\n```", Repository.Read("README.md"), StringComparison.Ordinal);

    internal static async Task UnlockOnANewPhoneAsync()
    {
        // readme: begin
        await using TestCustodians custodians = await TestCustodians.StartAsync();
        await using CustodianAccount phone = custodians.NewAccount("anna");
        await using UnlockedAccount created = await phone.CreateAsync("four words make sense");
        await using CustodianAccount newPhone = custodians.NewAccount("anna");
        await using UnlockedAccount unlocked = await newPhone.UnlockAsync("four words make sense");

        // readme: end
    }

    internal static async Task MakeAsync(Func<string, CancellationToken, ValueTask<string>> GetTokenAsync, string folderOfUser)
    {
        // files: begin
        await using CustodianAccount account = CustodianAccount.FromFiles("published", GetTokenAsync, new() { StateFolder = folderOfUser });

        // files: end
    }

    /// <param name="Console">Stands in for the console, so that the lines are those of the page.</param>
    private static async Task RunAsync(TextWriter Console)
    {
        // program: begin
        await using TestCustodians custodians = await TestCustodians.StartAsync();
        await using TestVault vault = await TestVault.StartAsync();

        await using CustodianAccount phone = custodians.NewAccount("anna", vault);
        await using UnlockedAccount created = await phone.CreateAsync("four words make sense");
        using var date = new MemoryStream("1990-04-17"u8.ToArray());
        await created.Vault.PutAsync(date, new VaultCard("Date of birth", "text/plain"));

        // The phone is lost.
        await using CustodianAccount newPhone = custodians.NewAccount("anna", vault);
        Console.WriteLine($"the new phone finds: {(await newPhone.LookAsync()).Status}");
        await using UnlockedAccount unlocked = await newPhone.UnlockAsync("four words make sense");
        Console.WriteLine($"it has: {unlocked.Vault.List().Single().Card.Name}");

        // Anna forgets her secret, but she has kept a copy of her key.
        await using UnlockedAccount byKey = await newPhone.UnlockWithKeyAsync(unlocked.Key);
        await byKey.ChangeForgottenSecretAsync("harbour thistle marble fiddle");
        await using UnlockedAccount again = await newPhone.UnlockAsync("harbour thistle marble fiddle");
        Console.WriteLine($"the new secret works; warnings: {(await again.AttentionAsync()).Count}");

        // program: end
    }
}
