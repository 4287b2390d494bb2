using Custodian.Server.Notices;

namespace Custodian.Server.Delivery;

/// <summary>All mails in one language. They name the buttons of the web app.</summary>
internal abstract class MailLanguage
{
    internal abstract string IfYou { get; }

    internal abstract string IfNot { get; }

    /// <summary>The heading of a reminder's steps.</summary>
    internal abstract string ToDo { get; }

    internal abstract string NothingToDo { get; }

    /// <summary>The words for the time that is left: three units in the plural, less than two minutes, and none.</summary>
    internal abstract (string Days, string Hours, string Minutes, string Soon, string Past) Left { get; }

    /// <summary>The lines that name the app and the server, and the advice of every mail.</summary>
    internal abstract string Footer(string app, string server);

    /// <summary>The word before the time of an event.</summary>
    /// <param name="sheet">0 if the event is about no sheet.</param>
    internal abstract string Label(long sheet);

    /// <summary>Exact to the minute.</summary>
    internal abstract string Time(DateTimeOffset time);

    /// <param name="first">Null if it reads the same as the last time.</param>
    internal abstract string Repeated(long count, string? first, string last);

    /// <param name="deadline">When a reset takes effect, or a sheet opens.</param>
    /// <exception cref="ArgumentOutOfRangeException">This kind has no mail.</exception>
    internal abstract MailWording Wording(NoticeKind kind, string deadline);
}
