using System.CommandLine;
using System.Globalization;
using Custodian.Server.Tls;

namespace Custodian.Server.Host;

/// <summary>The flags from which <c>init</c> makes the settings that node and vault share.</summary>
/// <param name="server">What help and messages call the server.</param>
/// <param name="usualPort">The port to listen on if no flag names one.</param>
internal sealed class InitOptions(string server, int usualPort)
{
    internal const string NewKeysName = "--new-keys";

    /// <summary>A service without privileges cannot listen below it.</summary>
    private const int LowestPort = 1024;

    private const string UsualCertificate = "tls/fullchain.pem";
    private const string UsualKey = "tls/privkey.pem";

    private readonly Option<string?> _certificate = new("--tls-certificate")
    {
        Description = $"the PEM file with the certificate and its intermediates (default: {UsualCertificate} beside the settings)",
    };

    private readonly Option<string?> _key = new("--tls-key")
    {
        Description = $"the PEM file with its key (default: {UsualKey} beside the settings)",
    };

    private readonly Option<string?> _listen = new("--listen")
    {
        Description =
            $"IP address and port (default: 0.0.0.0, with the port of --address if it is {LowestPort} or higher, else {usualPort})",
    };

    private readonly Option<string?> _data = new("--data")
    {
        Description = "the data folder (default: that of the Debian package, else 'data' beside the settings)",
    };

    internal CardOptions Card { get; } = new(server);

    internal Option<bool> PrintSettings { get; } =
        new("--print-settings") { Description = "only check the flags, and print the settings that init would write" };

    internal IEnumerable<Option> All => [_certificate, _key, _listen, _data, .. Card.All, PrintSettings];

    /// <summary>This option makes no setting, so it also works without the other flags.</summary>
    internal static Option<bool> NewKeysOption() =>
        new(NewKeysName)
        {
            Description = "make new keys although servers.json lists this server, because its former keys are lost for good",
        };

    /// <summary>The files of the certificate for new settings.</summary>
    internal TlsSettings CertificateOf(FirstSettings settings, ParseResult parsed) =>
        new(settings.Find(parsed.GetValue(_certificate), UsualCertificate), settings.Find(parsed.GetValue(_key), UsualKey), null, null);

    internal void AddTo(FirstSettings settings, ParseResult parsed)
    {
        int port =
            Uri.TryCreate(parsed.GetValue(Card.Address), UriKind.Absolute, out Uri? address) && address.Port >= LowestPort
                ? address.Port
                : usualPort;
        settings.Add("listen", _listen.Name, parsed.GetValue(_listen), string.Create(CultureInfo.InvariantCulture, $"0.0.0.0:{port}"));
        settings.AddPath("data", _data.Name, parsed.GetValue(_data), ServiceFolders.State ?? "data");
        settings.Add(Deployment.Setting, Deployment.Setting, given: null, "servers.json");
        settings.AddPath("tls:certificate", _certificate.Name, parsed.GetValue(_certificate), UsualCertificate);
        settings.AddPath("tls:key", _key.Name, parsed.GetValue(_key), UsualKey);
    }

    /// <summary>Prints the settings if <c>--print-settings</c> asks for that.</summary>
    /// <exception cref="OperatorException">There are settings already.</exception>
    internal bool TryPrint(FirstSettings settings, ParseResult parsed)
    {
        if (parsed.GetValue(PrintSettings))
        {
            Console.Out.Write(
                settings.IsNew
                    ? settings.Text
                    : throw new OperatorException($"{settings.Path} is there already, so init writes no settings")
            );
        }

        return parsed.GetValue(PrintSettings);
    }
}
