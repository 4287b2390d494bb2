namespace Custodian.Server.Delivery;

/// <summary>The words for one kind of event in one language.</summary>
/// <param name="Subject">It is the same at every server, so that their mails form one thread.</param>
/// <param name="Happened">What happened.</param>
/// <param name="Steps">What to do if somebody else did it, or what a reminder asks for. The most urgent step comes first.</param>
internal sealed record MailWording(string Subject, string Happened, params string[] Steps)
{
    /// <summary>What to do if the reader did it. Null if there is nothing to do.</summary>
    internal string? IfYou { get; init; }
}
