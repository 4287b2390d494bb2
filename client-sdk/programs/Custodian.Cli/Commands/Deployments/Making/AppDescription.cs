using System.Globalization;
using System.Net;
using Custodian.Protocol.Sets;

namespace Custodian.Cli.Commands.Deployments.Making;

/// <summary>The field <c>app</c> of <c>deployment.json</c>.</summary>
/// <param name="Settings">The fields that go into the app's <c>settings.json</c> unchanged.</param>
internal sealed record AppDescription(WebHost Host, ImmutableArray<FormerAddress> Former, JsonObject Settings, SetDescription? Service)
{
    internal static ImmutableArray<string> SettingNames { get; } =
    ["name", "accent", "contact", "help", "setup", "extension", "levels", "login_origins", "stretching", "timeout_s", "closing_date"];

    /// <inheritdoc cref="AppFile.FirefoxId"/>
    internal string? FirefoxId { get; private init; }

    /// <summary>The app's address as browsers send it.</summary>
    internal string Origin => Host.Origin;

    /// <summary>The address for <c>custody setup</c>. The app has the same default, in <c>settings.ts</c>.</summary>
    internal string SetupAddress => (string?)Settings["setup"] ?? $"{Origin}{ServerBlock.SetupPath}{Deployment.SetName}";

    /// <param name="read">Gives the text of a card.</param>
    internal static AppDescription Read(Section app, bool hasVault, Func<string, string> read)
    {
        app.Only([
            "address",
            FormerAddress.Field,
            "listen",
            "tls_certificate",
            "tls_key",
            "service",
            AppFile.FirefoxField,
            .. SettingNames,
        ]);
        string origin = WebOrigin.Of(
            app.RequiredText("address", "an https address without a path, such as https://app.acme.example", text =>
                WebOrigin.Of(text) is not null && SetRules.IsAddress(new Uri(text))
            )
        )!;
        JsonObject settings = ReadSettings(app);
        CheckLevels(app, hasVault);
        WebHost host = WebHost.WithCertbot(origin, ReadListen(app, new Uri(origin).Port)).WithTlsOf(app);
        return new AppDescription(
            host,
            FormerAddress.ReadAll(app, host),
            settings,
            app.Part("service") is { } service ? ReadService(service, read) : null
        )
        {
            FirefoxId = AppFile.ReadFirefoxId(app),
        };
    }

    /// <summary>The app makes these checks when it starts, in <c>settings.ts</c>. A mistake would stop it for everybody.</summary>
    internal static JsonObject ReadSettings(Section app)
    {
        app.RequiredText("name", "a text of 1 to 40 characters", name => name.Length <= 40 && !IsBlank(name));
        app.Text("contact", "one line of 1 to 120 characters, such as an email address and a phone number", line =>
            line.Length <= 120 && !IsBlank(line) && !line.Any(char.IsControl)
        );
        app.Text("accent", "a colour such as #2f5fd0", text => text is ['#', .. { Length: 6 } digits] && digits.All(char.IsAsciiHexDigit));
        app.Text("closing_date", "a date such as 2040-12-31", text =>
            DateOnly.TryParseExact(text, "yyyy-MM-dd", CultureInfo.InvariantCulture, DateTimeStyles.None, out _)
        );
        app.Text("help", WebOrigin.Form, text => WebOrigin.Of(text) is not null);
        app.Text("setup", WebOrigin.Form, text => WebOrigin.Of(text) is not null);
        app.Texts("login_origins", WebOrigin.Form, text => WebOrigin.Of(text) is not null);
        Section? extension = app.Part("extension")?.Only([.. Extension.Browsers]);
        foreach (string browser in Extension.Browsers)
        {
            extension?.Text(browser, WebOrigin.Form, text => WebOrigin.Of(text) is not null);
        }

        app.Number("timeout_s", 1, 600);
        if (app.Part("stretching")?.Only("memory_kib", "iterations", "parallelism") is { } stretching)
        {
            foreach (
                (string field, int least, int most) in new[]
                {
                    ("memory_kib", 19_456, 1_048_576),
                    ("iterations", 1, 16),
                    ("parallelism", 1, 16),
                }
            )
            {
                _ = stretching.Number(field, least, most) ?? throw stretching.Wrong(field, "there");
            }
        }

        return app.Copy([.. SettingNames]);
    }

    private static bool IsBlank(string text) => text.All(c => c == '\uFEFF' || char.IsWhiteSpace(c));

    private static void CheckLevels(Section app, bool hasVault)
    {
        ImmutableArray<string> levels = app.Texts("levels", "service, custodians or own", level =>
            level is "service" or "custodians" or "own"
        );
        bool hasService = app.Json.ContainsKey("service");
        if (levels.IsEmpty && app.Json.ContainsKey("levels"))
        {
            throw app.Wrong("levels", "a list with at least one level");
        }

        if (levels.Contains("service") && !hasService)
        {
            throw app.Wrong("service", "there, because levels offers it");
        }

        if (!hasVault && (hasService || levels.Contains("own")))
        {
            throw app.Wrong(hasService ? "service" : "levels", "left out: without a vault, the app has only custodians");
        }
    }

    /// <summary>One operator runs a service, and can open its vaults anyway.</summary>
    private static SetDescription ReadService(Section service, Func<string, string> read)
    {
        service.Only("nodes", "set_id", "threshold", "retired", "gone", "allow_shared_regions");
        var set = SetDescription.Read(service, service, read);
        return set with { Options = set.Options with { AllowDominantOperator = true, AllowOneNode = true } };
    }

    private static IPEndPoint? ReadListen(Section app, int port)
    {
        // The parser also takes "443", as the address 0.0.1.187.
        string? text = app.Text("listen", "an IP address such as 127.0.0.1, with or without a port", given =>
            IPEndPoint.TryParse(given, out IPEndPoint? read)
            && given.Equals(read.Port == 0 ? read.Address.ToString() : read.ToString(), StringComparison.OrdinalIgnoreCase)
        );
        IPEndPoint? listen = text is null ? null : IPEndPoint.Parse(text);
        return listen is { Port: 0 } ? new IPEndPoint(listen.Address, port) : listen;
    }
}
