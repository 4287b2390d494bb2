using Custodian.Server.Notices;

namespace Custodian.Server.Delivery;

/// <summary>All that a mail's text depends on. No user has written any of it.</summary>
/// <param name="Language">The language of the address.</param>
/// <param name="App">The app's name, from the settings.</param>
/// <param name="Server">The server's name, from the settings.</param>
/// <param name="Now">The time of sending.</param>
/// <param name="Events">At least one. If there are several, either all are warnings or none is.</param>
internal sealed record MailFacts(string Language, string App, string Server, DateTimeOffset Now, IReadOnlyList<MailEvent> Events)
{
    /// <summary>The gravest kind comes first, and within a kind the earliest event.</summary>
    internal IEnumerable<MailEvent> ByGravity =>
        Events.OrderBy(one => MergeRule.GravityOf(one.Kind)).ThenBy(one => one.First).ThenBy(one => one.Sheet);

    /// <summary>It gives the mail its subject and its thread.</summary>
    internal MailEvent Gravest => ByGravity.First();
}

/// <summary>An event that has happened since the last mail, once or several times.</summary>
/// <param name="Sheet">The number of the recovery sheet that it is about; 0 if it is about none.</param>
/// <param name="Until">When a reset takes effect, or a sheet opens. It means nothing for other kinds.</param>
internal sealed record MailEvent(NoticeKind Kind, long Sheet, long Count, DateTimeOffset First, DateTimeOffset Last, DateTimeOffset Until);
