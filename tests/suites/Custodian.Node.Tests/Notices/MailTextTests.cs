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
            Assert.Matches(
                @"\A[^\n]+\n- [^\n]+\n\n(If that was not you|What to do|Wenn Sie das nicht waren|Das ist zu tun):\n\w",
                mail.Body
            );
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
                .Select(facts =>
                    MailText
                        .Of(
                            facts with
                            {
                                App = "B",
                                Server = "C",
                                Now = Morning.AddDays(1),
                                Events = [facts.Gravest with { Count = 2, Last = Morning.AddDays(1) }],
                            }
                        )
                        .Subject
                )
        );
    }

    [Theory]
    [MemberData(nameof(Languages))]
    public void Of_EveryKind_QuotesOnlyLabelsThatTheAppHas(string language)
    {
        string texts = Path.Combine(Repository.Root, "client-sdk/web/app/src/texts", language);
        string catalogue = string.Concat(Directory.GetFiles(texts).Select(File.ReadAllText))
            .Replace(@"\u00ad", "", StringComparison.Ordinal);
        string[] labels =
        [
            .. Facts(language).SelectMany(facts => Quoted().Matches(MailText.Of(facts).Body)).Select(m => m.Groups[1].Value),
        ];

        Assert.NotEmpty(labels);
        Assert.All(labels.Distinct(), label => Assert.True(catalogue.Contains($"\"{label}\"", StringComparison.Ordinal), label));
    }

    [Theory]
    [InlineData(
        "en",
        "3 times, from 1 March 2026, 09:30 UTC to 1 March 2026, 14:30 UTC",
        "closes on 31 March 2026, 09:30 UTC (in 30 days)"
    )]
    [InlineData("de", "3-mal, von 01.03.2026, 09:30 UTC bis 01.03.2026, 14:30 UTC", "am 31.03.2026, 09:30 UTC (in 30 Tagen) geschlossen")]
    [InlineData("fr", "3 times, from 1 March 2026", "closes on 31 March 2026")]
    public void Of_MergedResets_SaysHowOftenAndUntilWhen(string language, string when, string until)
    {
        string body = Of(language, Event(NoticeKind.VaultReset) with { Count = 3, Last = Morning.AddHours(5) }).Body;

        Assert.Contains(when, body, StringComparison.Ordinal);
        Assert.Contains(until, body, StringComparison.Ordinal);
    }

    [Theory]
    [InlineData("en", "\n- When: 1 March 2026, 09:30 UTC (2 times)\n")]
    [InlineData("de", "\n- Wann: 01.03.2026, 09:30 UTC (2-mal)\n")]
    public void Of_AnEventTwiceInAMinute_NamesTheTimeOnce(string language, string when) =>
        Assert.Contains(
            when,
            Of(language, Event(NoticeKind.VaultPassAdded) with { Count = 2, Last = Morning.AddSeconds(40) }).Body,
            StringComparison.Ordinal
        );

    [Theory]
    [InlineData("en", "- Sheet 2: ", "on 31 March 2026, 09:30 UTC")]
    [InlineData("de", "- Blatt 2: ", "am 31.03.2026, 09:30 UTC")]
    public void Of_AClaim_NamesTheSheetAndWhenItOpens(string language, string sheet, string opens)
    {
        string body = Of(language, Event(NoticeKind.SheetClaimed, sheet: 2)).Body;

        Assert.Contains(sheet, body, StringComparison.Ordinal);
        Assert.Contains(opens, body, StringComparison.Ordinal);
    }

    [Theory]
    [InlineData((7 * 86_400) - 1, "in 6 days", "in 6 Tagen")]
    [InlineData(2 * 86_400, "in 2 days", "in 2 Tagen")]
    [InlineData((2 * 86_400) - 1, "in 47 hours", "in 47 Stunden")]
    [InlineData(7199, "in 119 minutes", "in 119 Minuten")]
    [InlineData(119, "in a moment", "in Kürze")]
    [InlineData(0, "that time has passed", "diese Zeit ist schon vorbei")]
    public void Of_ADeadline_CountsFromTheSendingAndRoundsDown(int secondsLeft, string english, string german)
    {
        MailEvent claim = Event(NoticeKind.SheetClaimed);
        var facts = new MailFacts("en", "Safe", "Acme", claim.Until.AddSeconds(-secondsLeft), [claim]);

        Assert.Contains($"UTC ({english})", MailText.Of(facts).Body, StringComparison.Ordinal);
        Assert.Contains($"UTC ({german})", MailText.Of(facts with { Language = "de" }).Body, StringComparison.Ordinal);
    }

    [Fact]
    public void Of_SeveralEvents_ListsTheGravestFirstAndEachStepOnce()
    {
        MailText mail = Of(
            "en",
            Event(NoticeKind.SheetDeleted, sheet: 2),
            Event(NoticeKind.SheetDeleted, sheet: 1),
            Event(NoticeKind.KeyReplaced)
        );

        Assert.Equal("Your secret or your key was changed", mail.Subject);
        Assert.Matches(
            @"\AYour key was.*\n- When.*\n\nThis custodian.*\n- Sheet 1.*\n- Sheet 2.*\n\nIf that was not you:\n1\. .*\n2\. .*\n\nIf",
            mail.Body
        );
    }

    [Theory]
    [InlineData("en", "What to do:\n", "If that was")]
    [InlineData("de", "Das ist zu tun:\n", "Wenn Sie das")]
    public void Of_AReminder_SaysWhatToDoAndSuspectsNobody(string language, string steps, string suspicion) =>
        Assert.All([Of(language, Event(NoticeKind.KeyRenewalDue)), Of(language, Event(NoticeKind.SheetRenewalDue))], mail =>
        {
            Assert.Contains(steps, mail.Body, StringComparison.Ordinal);
            Assert.DoesNotContain(suspicion, mail.Body, StringComparison.Ordinal);
        });

    private static MailEvent Event(NoticeKind kind, long sheet = 0) => new(kind, sheet, Count: 1, Morning, Morning, Morning.AddDays(30));

    private static MailText Of(string language, params MailEvent[] events) => MailText.Of(new(language, "Safe", "Acme", Morning, events));

    private static IEnumerable<MailFacts> Facts(string language) =>
        from kind in Enum.GetValues<NoticeKind>()
        where kind != NoticeKind.KeyRecovered
        select new MailFacts(language, "Safe", "Acme", Morning, [Event(kind)]);

    [GeneratedRegex("[„“]([^„“”]+)[“”]")]
    private static partial Regex Quoted();
}
