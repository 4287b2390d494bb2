namespace Custodian.Server.Delivery;

/// <summary>The fixed text of a mail (notices.md, "A mail").</summary>
internal sealed record MailText(string Subject, string Body)
{
    internal static MailText Of(MailFacts facts)
    {
        MailLanguage language = facts.Language == "de" ? new GermanMails() : new EnglishMails();
        MailWording wording = language.Wording(facts.Kind, facts.Until ?? facts.Last);
        string steps = string.Join('\n', wording.IfNot.Select((step, i) => $"{i + 1}. {step}"));
        string advice = wording.IfYou is null
            ? $"{language.ToDo}\n{steps}"
            : $"{language.IfNot}\n{steps}\n\n{language.IfYou}\n{wording.IfYou}";
        string[] paragraphs = [wording.Happened, language.Details(facts), advice, language.Footer];
        return new(wording.Subject, string.Join("\n\n", paragraphs) + "\n");
    }

    /// <summary>The mail that an operator asks <c>doctor</c> for.</summary>
    internal static MailText Trial(string server) =>
        new(
            "A trial of Custodian's notices",
            $"The operator of {server} has sent this mail to try its settings. There is nothing to do.\n"
        );
}
