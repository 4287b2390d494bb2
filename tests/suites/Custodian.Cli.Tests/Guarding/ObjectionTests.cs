using System.Text.Json.Nodes;
using System.Text.RegularExpressions;
using Custodian.Cli.Guarding;

namespace Custodian.Cli.Tests.Guarding;

/// <summary>Raises each row of <see cref="Objections"/> with a real command. <see cref="ObjectionCases"/> has the situations.</summary>
public sealed partial class ObjectionTests : DeviceWithVaultTests
{
    public static TheoryData<string> Rows => [.. Objections.All.Select(each => each.Field)];

    [Fact]
    public void Cases_OfAllRows_AreThere() => Assert.Equal(Objections.All.Select(each => each.Field).Order(), ObjectionCases.Names.Order());

    [Theory]
    [MemberData(nameof(Rows))]
    public async Task Objection_WithAndWithoutATerminal_StopsTheCommandUntilItIsWaived(string field)
    {
        Objection row = Objections.All.Single(each => each.Field == field).Row;
        Device.Custodians.Set.Subject = "anna";
        using ObjectionCases cases = new(Device);
        ObjectionCase risky = await cases.ArrangeAsync(field);
        Device.RefuseShortSecrets();
        int status = risky.Refused ?? row.ExitStatus;
        string records = Records();

        var script = await Device.ScriptAsync(risky.Secrets, [.. risky.Words(), "--json"]);
        var (quiet, isQuietAsked) = await AtTerminalAsync([.. risky.Words(), "--quiet"], risky.Secrets);
        var (person, isPersonAsked) = await AtTerminalAsync(risky.Words(), risky.Secrets);

        Assert.True(script.Status == status, script.Output);
        JsonNode refusal = JsonNode.Parse(script.Output)!;
        Assert.Equal(row.Name, (string?)refusal["objections"]?[0]);
        Assert.Matches($"{Pattern(row.Message)}", (string)refusal["message"]!);
        Assert.Matches(
            row.Waiver is null ? $"^{Pattern(row.SafeWay)}$" : $".; {row.Condition}, add {row.Waiver}$",
            (string)refusal["hint"]!
        );
        Assert.All([quiet, person], ran => AssertSays(status, $"custody: {refusal["message"]}\nhint: {refusal["hint"]}\n", ran));
        Assert.Equal((false, row.IsAsked), (isQuietAsked, isPersonAsked));
        Assert.Equal(records, Records());
        if (row.Waiver is { } waiver)
        {
            var waived = await Device.ScriptAsync(risky.Secrets, [.. risky.Words(), .. waiver.Split(' '), "--json"]);
            Assert.True(
                waived.Status == risky.Waived && !waived.Output.Contains("\"objections\"", StringComparison.Ordinal),
                waived.Output
            );
        }
    }

    [Theory]
    [InlineData("Empty-Input", ExitCode.Done, "is in your vault")]
    [InlineData("file_changed", ExitCode.Usage, "is empty")]
    [InlineData("empty", ExitCode.Usage, "--allow does not take 'empty'")]
    [InlineData("unconfirmed_contact", ExitCode.Usage, "--allow does not take")]
    public async Task Allow_AName_WaivesOnlyThatObjection(string name, int status, string phrase)
    {
        string[] vault = ["--vault", Device.VaultFile, "--root", Device.Key("own")];

        var ran = await Device.ScriptAsync("", ["vault", "put", "--allow", name, Device.Folder.Write("empty", ""), .. vault]);

        AssertSays(status, phrase, ran);
    }

    private static string Pattern(string template) => string.Join(".*", Placeholder().Split(template).Select(Regex.Escape));

    /// <summary>The first key's records at the first node.</summary>
    private string Records() => string.Join(' ', Device.Custodians.Set.At(0).Records.Select(record => record.Id));

    /// <summary>The person types the secrets in their order, and presses Enter at a question.</summary>
    private async Task<((int Status, string Output, string Messages) Ran, bool IsAsked)> AtTerminalAsync(string[] words, string secrets)
    {
        string[] ends = ["secret: ", "your key: ", "once more: ", "to go on: "];
        string[] lines = secrets.Split('\n', StringSplitOptions.RemoveEmptyEntries);
        using PseudoTerminal terminal = new();
        var running = Device.RunAsync(words, terminal.Path, "");
        (int typed, bool isAsked) = (0, false);
        while (true)
        {
            Task<string> asked = terminal.SeeAsync(screen => ends.Any(end => screen.EndsWith(end, StringComparison.Ordinal)), "question");
            if (await Task.WhenAny(asked, running) == running)
            {
                return (await running, isAsked);
            }

            bool isQuestion = (await asked).EndsWith("\"anyway\" to go on: ", StringComparison.Ordinal);
            isAsked |= isQuestion;
            terminal.Type(isQuestion ? "\n" : $"{lines[Math.Min(typed++, lines.Length - 1)]}\n");
        }
    }

    [GeneratedRegex(@"\{\w+\}")]
    private static partial Regex Placeholder();
}
