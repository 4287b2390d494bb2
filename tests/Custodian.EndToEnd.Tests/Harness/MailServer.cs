using System.Net;
using System.Text.Json;

namespace Custodian.EndToEnd.Tests.Harness;

/// <summary>A mail as its reader gets it.</summary>
internal sealed record ReceivedMail(string To, string Subject, string? Thread, string Body);

/// <summary>Debian's aiosmtpd, with a password and a certificate of the realm. Until it is started, its address refuses connections.</summary>
internal sealed class MailServer : IAsyncDisposable
{
    private readonly IPEndPoint _address = NodeProcess.FreeAddress();
    private readonly Realm _realm;
    private readonly string _folder;
    private readonly string _security;
    private ChildProcess? _process;

    /// <param name="security"><c>starttls</c>, <c>tls</c> or <c>plain</c>.</param>
    /// <param name="host">Another name for its certificate.</param>
    internal MailServer(Realm realm, string security = "starttls", string? host = null, bool expired = false)
    {
        (_realm, _security, _folder) = (realm, security, Directory.CreateDirectory(realm.NewFile("mail")).FullName);
        realm.Surroundings.Authority.Issue(_folder, host, expired);
        WriteSecret(Path.Combine(_folder, "password"), "the mail's pässword\n");
    }

    /// <summary>The settings of a server that sends here, as <c>name=value</c>.</summary>
    internal string[] Settings =>
        [
            $"notices:mail:host={_address.Address}",
            $"notices:mail:port={_address.Port}",
            $"notices:mail:security={(_security == "tls" ? "tls" : "starttls")}",
            "notices:mail:from=notices@acme.example",
            "notices:mail:user=custodian",
            $"notices:mail:password_file={_folder}/password",
            $"notices:mail:ca_file={_realm.CaFile}",
            $"notices:mail:wait_s={(int)Patience.Limit.TotalSeconds}",
        ];

    internal ChildProcess Process => _process!;

    internal ReceivedMail[] Mails => Read(Process.Output.SoFar);

    /// <summary>Writes a file that only its owner can read. Returns its name.</summary>
    internal static string WriteSecret(string file, string text)
    {
        File.WriteAllText(file, text);
        File.SetUnixFileMode(file, UnixFileMode.UserRead | UnixFileMode.UserWrite);
        return file;
    }

    internal async Task StartAsync()
    {
        string script = Path.Combine(Programs.Root, "tests/python/mail_server.py");
        _process = ChildProcess.Start("/usr/bin/python3", [script, $"{_address.Address}", $"{_address.Port}", _security, _folder]);
        await _process.Output.UntilAsync(said => said.StartsWith("ready\n", StringComparison.Ordinal));
    }

    /// <summary>Waits until the mails so far satisfy a condition, and returns them.</summary>
    internal async Task<ReceivedMail[]> UntilAsync(Predicate<ReceivedMail[]> holds) =>
        Read(await Process.Output.UntilAsync(said => holds(Read(said))));

    public ValueTask DisposeAsync() => _process?.DisposeAsync() ?? ValueTask.CompletedTask;

    private static ReceivedMail[] Read(string said) =>
        [.. said.Split('\n')[1..^1].Select(line => JsonSerializer.Deserialize<ReceivedMail>(line)!)];
}
