using Custodian.Server.Notices;

namespace Custodian.Server.Delivery;

/// <summary>All that a mail's text depends on. No user has written any of it.</summary>
/// <param name="Kind">What happened.</param>
/// <param name="Language">The language of the address.</param>
/// <param name="App">The app's name, from the settings.</param>
/// <param name="Server">The server's name, from the settings.</param>
/// <param name="Events">How often it happened since the last mail.</param>
/// <param name="First">The time of the first of these events.</param>
/// <param name="Last">The time of the last one.</param>
/// <param name="Until">When a reset takes effect, or a sheet opens. Null for other kinds.</param>
internal sealed record MailFacts(
    NoticeKind Kind,
    string Language,
    string App,
    string Server,
    long Events,
    DateTimeOffset First,
    DateTimeOffset Last,
    DateTimeOffset? Until
)
{
    /// <summary>The number of the recovery sheet that the event is about; 0 if it is about none.</summary>
    internal long Sheet { get; init; }
}
