using System.Net;
using System.Text.Json;

namespace Custodian.EndToEnd.Tests.Harness;

/// <summary>A mail as its reader gets it.</summary>
internal sealed record ReceivedMail(string To, string Subject, string? Thread, string Body);

/// <summary>Debian's aiosmtpd, with a password and a certificate. Until it is started, its address refuses connections.</summary>
internal sealed class MailServer : IAsyncDisposable
{
    private readonly IPEndPoint _address;
    private readonly string _caFile;
    private readonly string _folder;
    private readonly string _security;
    private ChildProcess? _process;

    /// <param name="security"><c>starttls</c>, <c>tls</c> or <c>plain</c>.</param>
    /// <param name="host">Another name for its certificate.</param>
    internal MailServer(Realm realm, string security = "starttls", string? host = null, bool expired = false)
        : this(Directory.CreateDirectory(realm.NewFile("mail")).FullName, realm.CaFile, security, NodeProcess.FreeAddress()) =>
        realm.Surroundings.Authority.Issue(_folder, host, expired);

    /// <param name="folder">At the start, it must have <c>tls.pem</c> and <c>tls.key</c>.</param>
    internal MailServer(string folder, string caFile, string security, IPEndPoint address)
    {
        (_folder, _caFile, _security, _address) = (folder, caFile, security, address);
        WriteSecret(Path.Combine(_folder, "password"), "the mail's pässword\n");
    }

    /// <summary>The settings of a server that sends here, as <c>name=value</c>. No mail waits for further events, or for a pause.</summary>
    internal string[] Settings =>
        [
            $"notices:mail:host={_address.Address}",
            $"notices:mail:port={_address.Port}",
            $"notices:mail:security={(_security == "tls" ? "tls" : "starttls")}",
            "notices:mail:from=notices@acme.example",
            "notices:mail:user=custodian",
            $"notices:mail:password_file={_folder}/password",
            $"notices:mail:ca_file={_caFile}",
            $"notices:mail:wait_s={(int)Patience.Limit.TotalSeconds}",
            "notices:mail:merge_s=0",
            "notices:mail:address_burst=1000",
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
        Installed.Require("/usr/lib/python3/dist-packages/aiosmtpd");
        _process = ChildProcess.Start(PythonFactAttribute.Python, [script, $"{_address.Address}", $"{_address.Port}", _security, _folder]);
        await _process.Output.UntilAsync(said => said.StartsWith("ready\n", StringComparison.Ordinal));
    }

    /// <summary>Waits until the mails so far satisfy a condition, and returns them.</summary>
    internal async Task<ReceivedMail[]> UntilAsync(Predicate<ReceivedMail[]> holds) =>
        Read(await Process.Output.UntilAsync(said => holds(Read(said))));

    public ValueTask DisposeAsync() => _process?.DisposeAsync() ?? ValueTask.CompletedTask;

    private static ReceivedMail[] Read(string said) =>
        [.. said.Split('\n')[1..^1].Select(line => JsonSerializer.Deserialize<ReceivedMail>(line)!)];
}
