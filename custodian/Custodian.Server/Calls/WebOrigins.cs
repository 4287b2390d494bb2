using System.Collections.Immutable;
using Custodian.Server.Settings;

namespace Custodian.Server.Calls;

/// <summary>The web pages that may call a server, as <c>web:origins</c> names them.</summary>
/// <param name="Origins">Each in the form in which a browser sends it (RFC 6454, section 6.2).</param>
internal sealed record WebOrigins(ImmutableArray<string> Origins)
{
    internal static WebOrigins None { get; } = new([]);

    /// <setting name="web:origins">The origins of the apps that may call the server, such as <c>https://app.example</c> or
    /// <c>capacitor://localhost</c>. See <see href="docs/operators/settings.md#browsers">Browsers</see>.</setting>
    internal static WebOrigins Read(SettingsReader settings) =>
        new([.. settings.Values("web:origins").Select(item => ReadOrigin(settings, item)).OfType<string>().Distinct()]);

    internal bool Contains(string origin) => Origins.Contains(origin);

    private static string? ReadOrigin(SettingsReader settings, string item)
    {
        string text = settings.Required(item, "the origin of a web app, such as https://app.example").Trim();
        string? origin = PageOrigin.Of(text);
        if (origin is null && text.Length > 0)
        {
            settings.Mistake(item, $"is '{text}'; {PageOrigin.Form}");
        }

        return origin;
    }
}
