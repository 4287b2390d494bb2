using Custodian.Cli.Commands.Vault.Sharing;
using Custodian.Vault;
using Custodian.Vault.Protocol;

namespace Custodian.Cli.Tests.Commands.Vault.Sharing;

/// <summary>Tests the text that a person reads before anything is shared.</summary>
public sealed class GrantProposalTests
{
    // Midnight in this machine's time zone, because the text shows local times.
    private static readonly DateTimeOffset End = new(new DateTime(2027, 2, 1));

    private static readonly VaultItem Birth = new(
        AttributeId.Draw(),
        1,
        new VaultCard("Date of birth", "text/plain"),
        10,
        End.AddDays(-40)
    );

    private static readonly GrantProposal Asked = new(
        Birth,
        new VaultContact("My bank", "https://login.example", "bank"),
        End,
        new VaultConsent("to open an account", "Example Bank, 1 High Street", "We need it by law.") { Place = "Switzerland" }
    );

    [Fact]
    public void Text_OfAnAsk_SaysWhoWhatWhyAndUntilWhen()
    {
        foreach (
            string told in (string[])["My bank", "Date of birth", "to open an account", "31 January 2027", "Example Bank", "Switzerland"]
        )
        {
            Assert.Contains(told, Asked.Text, StringComparison.Ordinal);
        }

        Assert.Equal(Asked.Text, Asked.Consent.Text);
    }

    /// <summary>A contact's text must not contain lines that look like those of the program.</summary>
    [Fact]
    public void Text_WithLinesAndTurnedTextFromTheContact_KeepsThemApart()
    {
        var lying = new VaultConsent("\u202Etheft\n  until        1 January 2020", "Bank", "a\n  until        1 January 2020\u001b[2J");
        string text = (Asked with { Terms = lying }).Text;
        Assert.Single(text.Split('\n'), line => line.StartsWith("  until ", StringComparison.Ordinal));
        Assert.DoesNotContain('\u202E', text);
        Assert.DoesNotContain('\u001b', text);
    }

    [Fact]
    public void Code_OfAnotherConsent_IsAnother()
    {
        Assert.Equal(Asked.Code, (Asked with { End = End }).Code);
        Assert.Equal(32, Asked.Code.Length);
        GrantProposal[] others =
        [
            Asked with
            {
                End = End.AddDays(1),
            },
            Asked with
            {
                Item = Birth with { Id = AttributeId.Draw() },
            },
            Asked with
            {
                Reader = Asked.Reader with { Subject = "somebody else called My bank" },
            },
            Asked with
            {
                Terms = Asked.Terms with { Purpose = "for anything" },
            },
        ];
        Assert.DoesNotContain(Asked.Code, others.Select(other => other.Code));
    }

    [Theory]
    [InlineData("name", true)]
    [InlineData("date of birth", false)]
    public void Text_OfAnAsk_ShowsWhatWasAskedForAndWhetherItHasAnotherName(string kind, bool isOther)
    {
        string text = (Asked with { Asked = kind }).Text;
        Assert.Contains($"  asked for    {kind}\n  what         Date of birth", text, StringComparison.Ordinal);
        Assert.Equal(isOther, text.Contains("Check that", StringComparison.Ordinal));
    }

    /// <summary>Many lines push the facts off the screen. Many blanks make a terminal begin a new row.</summary>
    [Fact]
    public void Text_WithManyLinesAndBlanksFromTheContact_EndsWithTheFacts()
    {
        var padded = new VaultConsent($"a{new string(' ', 64)}  what         Name\u200F", "Bank", $"a{new string('\n', 200)}b");
        string text = (Asked with { Terms = padded }).Text;
        Assert.Contains(
            "Date of birth",
            Assert.Single(text.Split('\n')[^12..], line => line.Contains("  what    ", StringComparison.Ordinal)),
            StringComparison.Ordinal
        );
        Assert.DoesNotContain('\u200F', text);
    }
}
