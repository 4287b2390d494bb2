using Custodian.Server.Settings;

namespace Custodian.Server.Delivery;

/// <summary>An app's receiver of notices.</summary>
/// <param name="Section">The name of its settings. Messages show this and never the URL, which may have a token in it.</param>
/// <param name="Place">The set, or the vault's id.</param>
/// <param name="Node">The node's id; null at a vault.</param>
internal sealed record WebhookSettings(string Section, string Place, string? Node, Uri Url, SecretFile Secrets)
{
    /// <summary>Null for the system's authorities.</summary>
    internal AuthorityFile? Authorities { get; init; }

    /// <summary>How long one request may take.</summary>
    internal TimeSpan Patience { get; init; } = TimeSpan.FromSeconds(15);

    /// <summary>Reads the settings, and notes their mistakes. Null if none of them is set, or one is wrong.</summary>
    /// <setting name="*:webhook:url">The HTTPS address of the app's receiver.</setting>
    /// <setting name="*:webhook:secrets_file">A file with one <c>whsec_</c> secret in each line.</setting>
    /// <setting name="*:webhook:ca_file" default="the system's authorities">Certificates to trust for the receiver.</setting>
    /// <setting name="*:webhook:wait_s">How long a request may take.</setting>
    internal static WebhookSettings? Read(SettingsReader settings, string section, string place, string? node)
    {
        if (!settings.HasSection(section))
        {
            return null;
        }

        Uri? url = ReadUrl(settings, $"{section}:url");
        string setting = $"{section}:secrets_file";
        settings.Required(setting, $"a file with one secret in each line: {WebhookSignature.SecretForm}");
        SecretFile? secrets = SecretFile.Find(settings, setting);
        AuthorityFile? authorities = AuthorityFile.Find(settings, $"{section}:ca_file");
        var patience = TimeSpan.FromSeconds(settings.Number($"{section}:wait_s", 15, 1, 600));
        if (url is null || secrets is null)
        {
            return null;
        }

        var read = new WebhookSettings(section, place, node, url, secrets) { Authorities = authorities, Patience = patience };
        settings.TryFile(setting, () => read.ReadKeys());
        return read;
    }

    /// <summary>Reads the secrets again, so that a rotation needs no restart.</summary>
    /// <exception cref="OperatorException">The file cannot be used.</exception>
    internal List<byte[]> ReadKeys()
    {
        List<byte[]> keys =
        [
            .. Secrets
                .ReadLines()
                .Index()
                .Where(line => line.Item.Length > 0)
                .Select(line => WebhookSignature.KeyOf(line.Item) ?? throw Unusable($"has no secret in line {line.Index + 1}")),
        ];
        return keys.Count > 0 ? keys : throw Unusable("is empty");
    }

    private OperatorException Unusable(string problem) =>
        new($"{Secrets.Setting}: {Secrets.Path} {problem}; a secret is {WebhookSignature.SecretForm}");

    private static Uri? ReadUrl(SettingsReader settings, string setting)
    {
        const string Form = "an https address, such as https://app.example/notices, without a user, a password or a #";
        string text = settings.Required(setting, Form);
        if (Uri.TryCreate(text, UriKind.Absolute, out Uri? url) && url is { Scheme: "https", UserInfo: "", Fragment: "" })
        {
            return url;
        }

        if (text.Length > 0)
        {
            settings.Mistake(setting, $"must be {Form}");
        }

        return null;
    }
}
