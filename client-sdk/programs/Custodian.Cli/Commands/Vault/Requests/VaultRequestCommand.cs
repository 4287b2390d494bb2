using System.Security.Cryptography;
using Custodian.Cli.Commands.Vault.Opening;
using Custodian.Cli.Commands.Vault.Sharing;
using Custodian.Vault;

namespace Custodian.Cli.Commands.Vault.Requests;

/// <summary><c>custody vault request</c>.</summary>
internal sealed class VaultRequestCommand
{
    private const string Details = """
        Whoever opens the link sees your domain, your questions and your words, and can answer with custody vault open. You are bound by these
        words. Your site must serve the file that --publish writes, as /.well-known/custodian-contact.json. Your server gets the answers with
        the SDK's BusinessClient, under the same login and root: see docs/apps/business.md.
        """;

    private const int MostDays = 36_500;
    private const int MostHours = 24 * 366;

    private readonly Argument<string[]> _kinds = FileArgument.Argument<string[]>(
        "WHAT",
        "what you ask for: name, birthdate, address, email, phone_number, passport, id_card, proof_of_address, or own words",
        ArgumentArity.ZeroOrMore
    );
    private readonly Option<string[]> _optional = new("--optional")
    {
        Description = "one more item, which may be left out",
        HelpName = "WHAT",
    };
    private readonly Option<string> _domain = Text("--domain", "your website, such as bank.example", "NAME", isRequired: true);
    private readonly Option<string> _purpose = Text("--for", "what you will use it for", "PURPOSE", isRequired: true);
    private readonly Option<string> _responsible = Text("--by", "who is responsible: your name and address", "NAME", isRequired: true);
    private readonly Option<LastDay?> _kept = LastDay.Option("--keep-until", "the last day on which you keep it");
    private readonly Option<string> _place = Text("--place", "where you keep it, such as a country", "PLACE");
    private readonly Option<string> _text = Text("--text", "further words for the person", "TEXT");
    private readonly Option<string> _language = Text("--language", "the language of your words, such as de; default en", "TAG");
    private readonly Option<int?> _days = Number("--read-days", "how long you can read an answer; default 30", MostDays);
    private readonly Option<int?> _hours = Number("--valid-hours", "how long the link can be answered; default 24", MostHours);
    private readonly Option<string> _reference = Text("--reference", "your own name for this request; default a random one", "TEXT");
    private readonly Option<string> _return = Text("--return", "the page of your site that takes the person's code", "URL");
    private readonly Option<string> _app = Text("--app", "the web app that the link opens", "URL");
    private readonly Option<string> _publish = Text("--publish", "also write the file for your website", "FILE");
    private readonly Option<bool> _force = new("--force") { Description = "replace the --publish file if it is there" };
    private readonly Option<bool> _localhost = new("--allow-localhost") { Description = "for a trial: take --domain localhost:PORT" };

    internal static Command Build(CommandEnvironment environment) => new VaultRequestCommand().Define(environment);

    private static Option<string> Text(string name, string description, string value, bool isRequired = false) =>
        new(name)
        {
            Description = description,
            HelpName = value,
            Required = isRequired,
        };

    private static Option<int?> Number(string name, string description, int most) =>
        new(name)
        {
            Description = description,
            HelpName = "N",
            CustomParser = OptionRules.Parser(
                text => int.TryParse(text, out int number) && number >= 1 && number <= most ? number : (int?)null,
                $"{name} must be a number from 1 to {most}"
            ),
        };

    private static Uri? AddressOf(Option<string> option, ParseResult parsed) =>
        parsed.GetValue(option) is not { } text ? null
        : Uri.TryCreate(text, UriKind.Absolute, out Uri? address) && address is { Scheme: "https" or "http", Fragment: "", UserInfo: "" }
            ? address
        : throw CommandFailedException.Usage(
            $"{option.Name} must be an address that begins with https://, without # and without a user name"
        );

    private static void Report(VaultCommandContext call, BusinessLink link, string reference)
    {
        call.Reporter.Step($"the reference is {Wording.Line(reference)}; the link can be answered until {Wording.Time(link.Expires)}");
        bool isShown = !call.Environment.IsOutputRedirected && !call.Reporter.Json;
        if (isShown && link.QrText is null)
        {
            call.Reporter.Warn("the link is too long for a QR code", "use fewer words in --text, --for and --by");
        }

        call.Reporter.Result(
            new JsonObject
            {
                ["link"] = link.Link,
                ["reference"] = reference,
                ["expires"] = Wording.Iso(link.Expires),
                ["fits_qr_code"] = link.QrText is not null,
            },
            $"{link.Link}\n{(isShown && link.QrText is { } text ? TerminalQrCode.Of(text) : "")}"
        );
    }

    private DocumentedCommand Define(CommandEnvironment environment)
    {
        DocumentedCommand command = new("request", "as a business, make a link that asks anybody for some items", Details) { _kinds };
        Option[] words = [_optional, _domain, _purpose, _responsible, _kept, _place, _text, _language];
        Array.ForEach([.. words, _days, _hours, _reference, _return, _app, _publish, _force, _localhost], command.Add);
        command.RefuseIf(
            result => result.GetValue(_kinds) is not [_, ..] && result.GetValue(_optional) is not [_, ..],
            "name what you ask for"
        );
        VaultCommandRunner.Attach(command, environment, new VaultAccess { MayBegin = _ => true }, (call, _) =>
        {
            BusinessRequest request = ReadRequest(call);
            BusinessLink link = Sign(call, request);
            if (call.Parsed.GetValue(_publish) is { } path)
            {
                using PrivateFile file = call.Claim(_publish.Name, path, call.Parsed.GetValue(_force), forEverybody: true);
                call.Reporter.WarnIfUnsynced(file.Commit(Encoding.UTF8.GetBytes(call.Client.InvitationJson)));
            }

            Report(call, link, request.Reference);
            return Task.CompletedTask;
        });
        return command;
    }

    private BusinessRequest ReadRequest(VaultCommandContext call)
    {
        ParseResult parsed = call.Parsed;
        string why = parsed.GetRequiredValue(_purpose);
        return new BusinessRequest(
            parsed.GetValue(_reference) ?? RandomNumberGenerator.GetHexString(32, lowercase: true),
            [
                .. (parsed.GetValue(_kinds) ?? []).Select(kind => new RequestedItem(kind)),
                .. (parsed.GetValue(_optional) ?? []).Select(kind => new RequestedItem(kind, IsOptional: true)),
            ],
            new VaultConsent(why, parsed.GetRequiredValue(_responsible), parsed.GetValue(_text) ?? why)
            {
                KeptUntil = LastDay.EndOf(_kept, call),
                Place = parsed.GetValue(_place),
                Language = parsed.GetValue(_language) ?? "en",
            },
            TimeSpan.FromDays(parsed.GetValue(_days) ?? 30)
        )
        {
            ValidFor = TimeSpan.FromHours(parsed.GetValue(_hours) ?? 24),
            ReturnAddress = AddressOf(_return, parsed),
        };
    }

    private BusinessLink Sign(VaultCommandContext call, BusinessRequest request)
    {
        var site = new BusinessSite(call.Parsed.GetRequiredValue(_domain))
        {
            App = AddressOf(_app, call.Parsed),
            AllowLocalhost = call.Parsed.GetValue(_localhost),
        };
        try
        {
            return call.Client.MakeRequest(site, request);
        }
        catch (ArgumentException wrong)
        {
            throw CommandFailedException.Usage(
                $"no link was made: {(wrong.InnerException ?? wrong).Message}",
                "custody vault request --help explains each option; localhost needs --allow-localhost"
            );
        }
    }
}
