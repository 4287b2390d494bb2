using Custodian.Vault;

namespace Custodian.Client.Tests.Readme;

/// <summary>Runs the program of docs/apps/sheets.md.</summary>
public sealed class SheetsPageTests
{
    [Fact]
    public async Task Program_OnThePage_IsThisOneAndPrintsWhatThePageShows()
    {
        using StringWriter printed = new() { NewLine = "\n" };
        await RunAsync(printed);

        string page = Repository.Read("docs/apps/sheets.md");
        Assert.Contains(
            $"{Excerpt.Of("tests/suites/Custodian.Client.Tests/Readme/SheetsPageTests.cs", "page")}\n```",
            page,
            StringComparison.Ordinal
        );
        Assert.Contains($"```text\n{printed}```", page, StringComparison.Ordinal);
    }

    /// <param name="Console">Stands in for the console, so that the lines are those of the page.</param>
    private static async Task RunAsync(TextWriter Console)
    {
        // page: begin
        await using TestCustodians custodians = await TestCustodians.StartAsync(nodes: 3, threshold: 2);
        await using CustodianAccount phone = custodians.NewAccount("anna");
        await using UnlockedAccount anna = await phone.CreateAsync("four words make sense");

        // Anna prints the code, and types its last group from the paper.
        await using UserSheetDraft draft = await anna.Sheets.BeginAsync(new SheetOptions { Kind = SheetKind.Trusted });
        string paper = draft.Code.ToGroups();
        await draft.FinishAsync(paper.AsSpan()[^4..]);

        // Her brother has the paper, and no login. In an app: new SheetHolder(set, code).
        using SheetCode code = SheetCode.Parse(paper);
        await using SheetHolder brother = custodians.NewHolder(code);
        SheetStanding claimed = await brother.ClaimAsync();
        Console.WriteLine($"he waits {claimed.Wait.Days} days");

        // She sees the claim, and could stop it.
        Attention seen = (await anna.AttentionAsync())[0];
        Console.WriteLine($"{seen.Kind}: sheet {seen.Sheet!.Number} is {seen.Sheet.State}");

        custodians.LetTimePass(claimed.Wait);
        using OpenedSheet opened = await brother.OpenAsync();
        Console.WriteLine($"he has the key: {opened.PrivateKey.FixedTimeEquals(anna.Key)}");

        // page: end
    }
}
