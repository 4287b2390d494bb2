using System.Net;
using Custodian.Server.Settings;

namespace Custodian.Server.Delivery;

/// <summary>The operator's mail server: the settings <c>notices:mail:*</c>.</summary>
/// <param name="StartsPlain">Whether TLS begins with STARTTLS. No mail and no password is ever sent without TLS.</param>
/// <param name="From">The sender's address.</param>
/// <param name="GreetingName">The name after EHLO.</param>
internal sealed record MailSettings(string Host, int Port, bool StartsPlain, string From, string GreetingName)
{
    internal const string Section = "notices:mail";

    private const string Credential = "mail-password";

    private const int UsualReminders = 1000;
    private const int UsualAddressBurst = 3;

    /// <summary>The app promises the first mail within this time.</summary>
    private const int LongestMergeS = 15 * 60;

    /// <summary>Null if the mail server needs no login.</summary>
    internal string? User { get; init; }

    internal SecretFile? Password { get; init; }

    /// <summary>Null for the system's authorities.</summary>
    internal AuthorityFile? Authorities { get; init; }

    /// <summary>How long the connection with its login may take, and how long each mail.</summary>
    internal TimeSpan Patience { get; init; } = TimeSpan.FromSeconds(30);

    /// <inheritdoc cref="NoticeWays.Merge"/>
    internal TimeSpan Merge { get; init; }

    /// <inheritdoc cref="NoticeWays.RemindersPerDay"/>
    internal int RemindersPerDay { get; init; } = UsualReminders;

    /// <summary>See <see cref="MailLimit"/>.</summary>
    internal int AddressBurst { get; init; } = UsualAddressBurst;

    /// <summary>The mail server's name in messages.</summary>
    internal string Name => Host.Contains(':') ? $"[{Host}]:{Port}" : $"{Host}:{Port}";

    /// <summary>Reads the settings, and notes their mistakes. Null if none of them is set.</summary>
    /// <setting name="notices:mail:host">The mail server. Its certificate must have this name.</setting>
    /// <setting name="notices:mail:security">How TLS begins. The server sends nothing without TLS.</setting>
    /// <setting name="notices:mail:port">The mail server's port.</setting>
    /// <setting name="notices:mail:from">The sender's address.</setting>
    /// <setting name="notices:mail:greeting_name" default="the machine's name if it is a full one, else the domain of `from`">The name with
    /// which the server greets the mail server (<c>EHLO</c>).</setting>
    /// <setting name="notices:mail:user" default="no login">The user at the mail server.</setting>
    /// <setting name="notices:mail:password_file" default="the systemd credential `mail-password`">A file with the user's password, which
    /// others cannot read. Each connection reads it again.</setting>
    /// <setting name="notices:mail:ca_file" default="the system's authorities">Certificates to trust for the mail server.</setting>
    /// <setting name="notices:mail:wait_s">How long a connection, and each mail, may take.</setting>
    /// <setting name="notices:mail:merge_s">How long the server collects events that are not urgent for one mail.</setting>
    /// <setting name="notices:mail:address_burst">How many warnings, and how many other mails, one address of an account gets in a row.
    /// After that, it gets one of each every 12 hours, with all events that have waited.</setting>
    /// <setting name="notices:mail:reminders_per_day">About how many reminders to renew a node mails in a day. Set it to half of your
    /// mail quota, so that warnings still go out. A vault sends no reminders.</setting>
    internal static MailSettings? Read(SettingsReader settings)
    {
        if (!settings.HasSection(Section))
        {
            return null;
        }

        bool startsPlain = settings.Choice($"{Section}:security", "starttls", "tls") == "starttls";
        int port = settings.Number($"{Section}:port", startsPlain ? 587 : 465, 1, ushort.MaxValue);
        (string host, string from) = (ReadHost(settings), ReadFrom(settings));
        var read = new MailSettings(host, port, startsPlain, from, ReadGreetingName(settings) ?? UsualGreetingName(Dns.GetHostName(), from))
        {
            User = settings.Optional($"{Section}:user"),
            Password = SecretFile.Find(settings, $"{Section}:password_file", Credential),
            Authorities = AuthorityFile.Find(settings, $"{Section}:ca_file"),
            Patience = TimeSpan.FromSeconds(settings.Number($"{Section}:wait_s", 30, 1, 600)),
            Merge = TimeSpan.FromSeconds(settings.Number($"{Section}:merge_s", LongestMergeS, 0, LongestMergeS)),
            AddressBurst = settings.Number($"{Section}:address_burst", UsualAddressBurst, 1, 1000),
            RemindersPerDay = settings.Number($"{Section}:reminders_per_day", UsualReminders, 1, 10_000_000),
        };
        if (read.User is not null)
        {
            settings.TryFile($"{Section}:password_file", () => read.ReadPassword());
        }
        else if (settings.Optional($"{Section}:password_file") is not null)
        {
            settings.Mistake($"{Section}:user", "is missing; the user whom the password belongs to");
        }

        return read;
    }

    /// <exception cref="OperatorException">There is no file, or it cannot be used.</exception>
    internal string ReadPassword() =>
        Password?.Read()
        ?? throw new OperatorException(
            $"{Section}:password_file: is missing; name a file with the user's password, or load the credential '{Credential}'"
        );

    /// <summary>The machine's name if it is a full one, or else the sender's domain. Some relays refuse short names.</summary>
    internal static string UsualGreetingName(string machine, string from) =>
        IsFullName(machine) && !machine.StartsWith("localhost.", StringComparison.OrdinalIgnoreCase) ? machine : from.Split('@')[^1];

    private static bool IsFullName(string name) => System.Text.Ascii.IsValid(name) && AddressForm.IsValid($"a@{name.ToLowerInvariant()}");

    private static string? ReadGreetingName(SettingsReader settings)
    {
        string? name = settings.Optional($"{Section}:greeting_name");
        if (name is not null && !IsFullName(name))
        {
            settings.Mistake($"{Section}:greeting_name", "must be a full name in the DNS, such as node.example.com");
        }

        return name;
    }

    private static string ReadHost(SettingsReader settings)
    {
        const string Form = "the name or IP address of a mail server, such as mail.example.com, without a port";
        string host = settings.Required($"{Section}:host", Form);
        if (host.Length > 0 && (Uri.CheckHostName(host) == UriHostNameType.Unknown || host.StartsWith('[')))
        {
            // The text is not shown: it may be an address with a password in it.
            settings.Mistake($"{Section}:host", $"must be {Form}");
        }

        return host;
    }

    private static string ReadFrom(SettingsReader settings)
    {
        const string Form = "the sender's address alone, such as notices@example.com";
        string from = settings.Required($"{Section}:from", Form);
        if (from.Length > 0 && !(System.Text.Ascii.IsValid(from) && AddressForm.IsValid(from.ToLowerInvariant())))
        {
            settings.Mistake($"{Section}:from", $"must be {Form}");
        }

        return from;
    }
}
