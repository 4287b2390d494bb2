using Custodian.Server.Notices;

namespace Custodian.Server.Delivery;

/// <summary>All mails in one language. They name the buttons of the web app.</summary>
internal abstract class MailLanguage
{
    internal abstract string IfYou { get; }

    internal abstract string IfNot { get; }

    /// <summary>The heading of a reminder's steps.</summary>
    internal abstract string ToDo { get; }

    internal abstract string Footer { get; }

    /// <summary>The lines that name the app, the server and the time.</summary>
    internal abstract string Details(MailFacts facts);

    /// <exception cref="ArgumentOutOfRangeException">This kind has no mail.</exception>
    internal abstract MailWording Wording(NoticeKind kind, DateTimeOffset until);
}
