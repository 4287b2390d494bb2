using System.Text.RegularExpressions;
using Custodian.Server.Delivery;
using Custodian.Server.Notices;

namespace Custodian.Node.Tests.Notices;

/// <summary>Checks the text of every mail in every language.</summary>
public sealed partial class MailTextTests
{
    private static readonly DateTimeOffset Morning = new(2026, 3, 1, 9, 30, 0, TimeSpan.Zero);

    public static TheoryData<string> Languages { get; } = ["en", "de"];

    [Theory]
    [MemberData(nameof(Languages))]
    public void Of_EveryKind_NamesAppAndServerAndAStepAndHasNoLink(string language) =>
        Assert.All(Facts(language).Select(MailText.Of), mail =>
        {
            Assert.Contains("App: Safe\n", mail.Body, StringComparison.Ordinal);
            Assert.Contains(": Acme\n", mail.Body, StringComparison.Ordinal);
            Assert.Contains(":\n1. ", mail.Body, StringComparison.Ordinal);
            Assert.DoesNotMatch(@"://|@|\p{L}\.\p{L}", mail.Subject + "\n" + mail.Body);
        });

    [Theory]
    [MemberData(nameof(Languages))]
    public void Of_AnotherServerAndTime_HasTheSameSubjectAndNoOtherKindHasIt(string language)
    {
        string[] subjects = [.. Facts(language).Select(facts => MailText.Of(facts).Subject)];

        Assert.Distinct(subjects);
        Assert.Equal(
            subjects,
            Facts(language)
                .Select(facts => MailText.Of(facts with { App = "B", Server = "C", Events = 2, Last = Morning.AddDays(1) }).Subject)
        );
    }

    [Theory]
    [MemberData(nameof(Languages))]
    public void Of_EveryKind_QuotesOnlyLabelsThatTheAppHas(string language)
    {
        string texts = Path.Combine(Repository.Root, "client-sdk/web/app/src/texts");
        string catalogue = string.Concat(
                Directory.GetFiles(texts, $"*{language}.ts*", SearchOption.AllDirectories).Select(File.ReadAllText)
            )
            .Replace(@"\u00ad", "", StringComparison.Ordinal);
        string[] labels =
        [
            .. Facts(language).SelectMany(facts => Quoted().Matches(MailText.Of(facts).Body)).Select(m => m.Groups[1].Value),
        ];

        Assert.NotEmpty(labels);
        Assert.All(labels.Distinct(), label => Assert.True(catalogue.Contains($"\"{label}\"", StringComparison.Ordinal), label));
    }

    [Theory]
    [InlineData("en", "3 times, from 1 March 2026, 09:30 UTC to 1 March 2026, 14:30 UTC", "closes on 31 March 2026, 09:30 UTC")]
    [InlineData("de", "3-mal, von 01.03.2026, 09:30 UTC bis 01.03.2026, 14:30 UTC", "am 31.03.2026, 09:30 UTC geschlossen")]
    [InlineData("fr", "3 times, from 1 March 2026", "closes on 31 March 2026")]
    public void Of_MergedResets_SaysHowOftenAndUntilWhen(string language, string when, string until)
    {
        string body = MailText
            .Of(new(NoticeKind.VaultReset, language, "Safe", "Acme", Events: 3, Morning, Morning.AddHours(5), Morning.AddDays(30)))
            .Body;

        Assert.Contains(when, body, StringComparison.Ordinal);
        Assert.Contains(until, body, StringComparison.Ordinal);
    }

    [Theory]
    [InlineData("en", "Recovery sheet: number 2\n", "on 8 March 2026, 09:30 UTC")]
    [InlineData("de", "Wiederherstellungsblatt: Nummer 2\n", "am 08.03.2026, 09:30 UTC")]
    public void Of_AClaim_NamesTheSheetAndWhenItOpens(string language, string sheet, string opens)
    {
        string body = MailText
            .Of(new(NoticeKind.SheetClaimed, language, "Safe", "Acme", Events: 1, Morning, Morning, Morning.AddDays(7)) { Sheet = 2 })
            .Body;

        Assert.Contains(sheet, body, StringComparison.Ordinal);
        Assert.Contains(opens, body, StringComparison.Ordinal);
    }

    [Theory]
    [InlineData("en", "What to do:\n1. ", "If that was")]
    [InlineData("de", "Das ist zu tun:\n1. ", "Wenn Sie das")]
    public void Of_AReminder_SaysWhatToDoAndSuspectsNobody(string language, string steps, string suspicion) =>
        Assert.All(Facts(language).Where(facts => facts.Kind is NoticeKind.KeyRenewalDue or NoticeKind.SheetRenewalDue), facts =>
        {
            Assert.Contains(steps, MailText.Of(facts).Body, StringComparison.Ordinal);
            Assert.DoesNotContain(suspicion, MailText.Of(facts).Body, StringComparison.Ordinal);
        });

    private static IEnumerable<MailFacts> Facts(string language) =>
        from kind in Enum.GetValues<NoticeKind>()
        where kind != NoticeKind.KeyRecovered
        select new MailFacts(kind, language, "Safe", "Acme", Events: 1, Morning, Morning, Morning.AddDays(30));

    [GeneratedRegex("[„“]([^„“”]+)[“”]")]
    private static partial Regex Quoted();
}
