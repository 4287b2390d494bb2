using Custodian.Server.Notices;

namespace Custodian.Server.Delivery;

/// <summary>The fixed text of a mail (notices.md, "A mail").</summary>
internal sealed record MailText(string Subject, string Body)
{
    internal static MailText Of(MailFacts facts)
    {
        MailLanguage language = facts.Language == "de" ? new GermanMails() : new EnglishMails();
        MailWording WordingOf(MailEvent one) => language.Wording(one.Kind, Deadline(language, one.Until, facts.Now));
        MailWording[] wordings = [.. facts.ByGravity.Select(WordingOf)];
        IEnumerable<string> happened = facts.ByGravity.GroupBy(
            one => WordingOf(one).Happened,
            (what, events) => string.Join('\n', events.Select(one => When(language, one)).Prepend(what))
        );
        bool isReminder = facts.Gravest.Kind is NoticeKind.KeyRenewalDue or NoticeKind.SheetRenewalDue;
        string[] advice = isReminder
            ? [$"{language.ToDo}\n{Steps(wordings)}"]
            : [$"{language.IfNot}\n{Steps(wordings)}", $"{language.IfYou}\n{IfYou(language, wordings)}"];
        string[] paragraphs = [.. happened, .. advice, language.Footer(facts.App, facts.Server)];
        return new(wordings[0].Subject, string.Join("\n\n", paragraphs) + "\n");
    }

    /// <summary>The mail that an operator asks <c>doctor</c> for.</summary>
    internal static MailText Trial(string server) =>
        new(
            "A trial of Custodian's notices",
            $"The operator of {server} has sent this mail to try its settings. There is nothing to do.\n"
        );

    private static string When(MailLanguage language, MailEvent one)
    {
        (string first, string last) = (language.Time(one.First), language.Time(one.Last));
        string when = one.Count > 1 ? language.Repeated(one.Count, first == last ? null : first, last) : last;
        return $"- {language.Label(one.Sheet)}: {when}";
    }

    /// <summary>It rounds down, so the reader never has less time than the mail says.</summary>
    private static string Deadline(MailLanguage language, DateTimeOffset until, DateTimeOffset now)
    {
        TimeSpan left = until - now;
        string words = left switch
        {
            { TotalDays: >= 2 } => $"in {left.Days} {language.Left.Days}",
            { TotalHours: >= 2 } => $"in {(int)left.TotalHours} {language.Left.Hours}",
            { TotalMinutes: >= 2 } => $"in {(int)left.TotalMinutes} {language.Left.Minutes}",
            { Ticks: > 0 } => language.Left.Soon,
            _ => language.Left.Past,
        };
        return $"{language.Time(until)} ({words})";
    }

    /// <summary>A step that helps for several events stands once.</summary>
    private static string Steps(MailWording[] wordings)
    {
        string[] steps = [.. wordings.SelectMany(wording => wording.Steps).Distinct()];
        return steps is [var only] ? only : string.Join('\n', steps.Select((step, i) => $"{i + 1}. {step}"));
    }

    private static string IfYou(MailLanguage language, MailWording[] wordings) =>
        string.Join('\n', wordings.Select(wording => wording.IfYou).OfType<string>().Distinct().DefaultIfEmpty(language.NothingToDo));
}
