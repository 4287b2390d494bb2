namespace Custodian.Server.Delivery;

/// <summary>The words of one kind of mail in one language.</summary>
/// <param name="Subject">It is the same at every server, so that their mails form one thread.</param>
/// <param name="Happened">What happened.</param>
/// <param name="IfYou">What to do if the reader did it. Null for a reminder, which no person has caused.</param>
/// <param name="IfNot">The steps if somebody else did it, or those of a reminder. The most urgent comes first.</param>
internal sealed record MailWording(string Subject, string Happened, string? IfYou, params string[] IfNot);
