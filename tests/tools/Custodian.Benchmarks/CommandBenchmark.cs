using System.Net;
using System.Net.Sockets;
using System.Text.Json;
using Custodian.Client;

namespace Custodian.Benchmarks;

/// <summary>
/// Compares <c>custody recover</c>, as a whole process with five nodes on loopback, with <c>clevis decrypt</c> and five tang servers. Both
/// need three of five. Tang asks for no user secret, so it does not run Argon2id. The program on .NET is that of a build, which is compiled
/// ahead for this machine.
/// </summary>
internal static class CommandBenchmark
{
    private const int Rounds = 15;
    private const int WarmUpUsers = 15;
    private const int RecoveriesEach = 10;
    private const int Needed = 3;
    private const int Servers = 5;
    private const string Secret = "correct horse battery staple";
    private const string Plain = "what is kept";

    /// <param name="native">The native program; null if there is none.</param>
    /// <param name="tool">The command that <c>dotnet tool install</c> gives for a release's packages; null if there is none.</param>
    internal static IEnumerable<Row> Run(string? native, string? tool) => RunAsync(native, tool).GetAwaiter().GetResult();

    private static async Task<IEnumerable<Row>> RunAsync(string? native, string? tool)
    {
        (string? Program, Comparison Row)[] programs =
        [
            (native, NewRow("native", 0.6)),
            (tool, NewRow("as the installed tool", 0.9)),
            (Programs.Custody, NewRow("on .NET", 1.3)),
        ];
        await using Realm realm = await Realm.StartAsync(Servers);
        string subject = realm.NewSubject(),
            key = realm.NewKey(),
            tokens = realm.WriteTokens(subject);
        Expect.Success(await realm.CustodyAsync(subject, Secret, "enroll", "--key", key));
        await WarmAsync(realm, key);
        using TangServers? servers = TangServers.Start(Servers);
        string? locked = servers is null ? null : await servers.LockAsync(Needed, Plain);
        for (int round = -1; round < Rounds && locked is not null; round++)
        {
            double theirs = Decrypt(locked);
            foreach ((string? program, Comparison row) in programs.Where(p => p.Program is not null))
            {
                double ours = await RecoverAsync(program!, realm, tokens, key);
                if (round >= 0)
                {
                    row.Add(ours / 1000, theirs / 1000);
                }
            }
        }

        foreach ((_, Comparison row) in programs.Where(p => p.Row.IsSkipped))
        {
            row.Note = locked is null ? "clevis, tang or socat is missing" : "this program is missing";
        }

        return programs.Select(p => p.Row);
    }

    /// <summary>New nodes compile their code again, on the command's processors. Real nodes have done that long before.</summary>
    private static async Task WarmAsync(Realm realm, string key)
    {
        for (int user = 0; user < WarmUpUsers; user++)
        {
            string subject = realm.NewSubject();
            await realm.EnrolAsync(subject, Secret, key);
            for (int recovery = 0; recovery < RecoveriesEach; recovery++)
            {
                await using CustodianClient device = realm.Client(subject);
                using RecoverResult recovered = await device.RecoverAsync(Secret);
                await recovered.Settlement;
            }
        }
    }

    private static Comparison NewRow(string build, double goal) =>
        new(
            $"recover, command {build}",
            "ms",
            "`custody recover`, five nodes over TLS, Argon2id over 64 MiB included",
            "`clevis decrypt`, three of five `tang` servers, without TLS and without a secret",
            goal
        );

    private static async Task<double> RecoverAsync(string program, Realm realm, string tokens, string key)
    {
        string output = realm.NewFile("recovered");
        string[] command = ["recover", "--out", output, "--force", "--tokens", tokens, "--set", realm.SetFile, "--secret-stdin"];
        double took = await Clock.TimeAsync(async () => Expect.Success(await ChildProcess.RunAsync(program, command, input: Secret)));
        return File.ReadAllBytes(output).AsSpan().SequenceEqual(File.ReadAllBytes(key))
            ? took
            : throw new InvalidOperationException("custody recover gives another key back");
    }

    private static double Decrypt(string locked)
    {
        string? opened = null;
        double took = Clock.Time(() => opened = Machine.Output("clevis", locked, "decrypt"));
        return opened == Plain ? took : throw new InvalidOperationException($"clevis decrypt gives another secret back: {opened}");
    }

    /// <summary>Tang servers that listen on loopback. socat starts a process for every connection, as systemd does.</summary>
    private sealed class TangServers : IDisposable
    {
        private readonly List<(Tang Tang, Process Listener, int Port)> _servers = [];

        internal static TangServers? Start(int count)
        {
            if (Machine.Say("socat", "-V") is null || Machine.Say("sh", "-c", "command -v clevis") is null)
            {
                return null;
            }

            var all = new TangServers();
            try
            {
                for (int i = 0; i < count && Tang.Make() is { } tang; i++)
                {
                    int port = FreePort();

                    // tangd reports every call on its standard error, so that is discarded.
                    string listen =
                        $"exec socat TCP-LISTEN:{port},bind={NodeProcess.Host},reuseaddr,fork EXEC:'{tang.Command}',nofork 2>/dev/null";
                    all._servers.Add((tang, Process.Start("sh", ["-c", listen]), port));
                }
            }
            catch
            {
                all.Dispose();
                throw;
            }

            return all._servers.Count == count ? all : null;
        }

        /// <summary>Encrypts a text so that this many servers can decrypt it.</summary>
        internal async Task<string> LockAsync(int needed, string plain)
        {
            string policy = JsonSerializer.Serialize(
                new { t = needed, pins = new { tang = _servers.Select(s => new { url = $"http://{NodeProcess.Host}:{s.Port}" }) } }
            );

            // The listeners may need a moment to start.
            for (int attempt = 0; attempt < 50; attempt++)
            {
                if (Machine.Output("clevis", plain, "encrypt", "sss", policy, "-y") is { Length: > 0 } locked)
                {
                    return locked;
                }

                await Task.Delay(TimeSpan.FromMilliseconds(100), TimeProvider.System);
            }

            throw new InvalidOperationException("clevis encrypt failed");
        }

        public void Dispose()
        {
            foreach ((Tang tang, Process listener, _) in _servers)
            {
                listener.Kill();
                listener.Dispose();
                tang.Dispose();
            }
        }

        private static int FreePort()
        {
            using var trial = new TcpListener(NodeProcess.Host, 0);
            trial.Start();
            return ((IPEndPoint)trial.LocalEndpoint).Port;
        }
    }
}
