using System.Collections.Concurrent;
using System.Globalization;
using System.Net;
using System.Net.Sockets;
using System.Text.Json;

namespace Custodian.EndToEnd.Tests.Harness;

/// <summary>One real node with its folder, HSM and database, and with its process while it runs. The usual HSM is SoftHSM.</summary>
internal sealed class NodeProcess : IAsyncDisposable
{
    internal const string SoftHsm = "/usr/lib/softhsm/libsofthsm2.so";

    private static readonly ConcurrentBag<Socket> Reserved = [];

    private static readonly string[] OfInit = ["tokens", "pin", "data"];

    private static readonly ConcurrentDictionary<string, Lazy<Task<string>>> First = [];

    private readonly Dictionary<string, string> _environment;
    private readonly List<ChildProcess> _runs = [];
    private OtherHsm? _otherHsm;

    private NodeProcess(string nodeId, string region, string folder)
    {
        (NodeId, Region, Folder) = (nodeId, region, folder);
        _environment = new Dictionary<string, string> { ["SOFTHSM2_CONF"] = Path.Combine(folder, "softhsm2.conf") };
    }

    /// <summary>The address on which nodes listen. Outgoing connections use the ports of 127.0.0.1.</summary>
    internal static IPAddress Host { get; } = IPAddress.Parse("127.0.1.1");

    internal string NodeId { get; }

    internal string Region { get; }

    internal string Folder { get; }

    internal string ConfigFile => Path.Combine(Folder, "node.json");

    internal string DatabaseFile => Path.Combine(Folder, "data", "custodian.db");

    /// <summary>The environment variables of its commands.</summary>
    internal IReadOnlyDictionary<string, string> Environment => _environment;

    /// <summary>Sets an environment variable for its commands and its next start.</summary>
    internal void SetEnvironment(string name, string value) => _environment[name] = value;

    /// <summary>https://127.0.1.1:port. It always stays the same.</summary>
    internal string Address { get; } = $"https://{FreeAddress()}";

    /// <summary>The process of the last start.</summary>
    internal ChildProcess Process => _runs.Count > 0 ? _runs[^1] : throw new InvalidOperationException($"{NodeId} was never started");

    /// <summary>The logs of all its processes, oldest first.</summary>
    internal string Logs => string.Concat(_runs.Select(r => r.Output.SoFar + r.Error.SoFar));

    /// <summary>The log lines of level warning or above, and all lines that are not in the log format.</summary>
    internal IEnumerable<string> Complaints =>
        _runs
            .SelectMany(run => WholeLines(run.Output).Concat(WholeLines(run.Error)))
            .Where(l =>
                !l.StartsWith("{\"", StringComparison.Ordinal) || !l.Contains("\"LogLevel\":\"Information\"", StringComparison.Ordinal)
            );

    /// <summary>
    /// Creates a node's folder as <c>custodian init</c> with these options leaves it. The command runs once for each node name, and further
    /// nodes get a copy. A copy has the same token and keys as the node of another realm. That is harmless, because these nodes never meet.
    /// </summary>
    internal static async Task<NodeProcess> CreateAsync(
        string nodeId,
        string region,
        string folder,
        NodeSurroundings surroundings,
        params string[] init
    )
    {
        var node = new NodeProcess(nodeId, region, folder);
        node.WriteFiles(surroundings);
        string first = await First.GetOrAdd($"{nodeId} {string.Join(' ', init)}", _ => new Lazy<Task<string>>(InitialiseAsync)).Value;
        Expect.Success(await ChildProcess.RunAsync("cp", ["-a", .. OfInit.Select(part => Path.Combine(first, part)), folder]));
        return node;

        async Task<string> InitialiseAsync()
        {
            var made = new NodeProcess(nodeId, region, Directory.CreateTempSubdirectory("custodian-first-").FullName);
            AppDomain.CurrentDomain.ProcessExit += (_, _) => Directory.Delete(made.Folder, recursive: true);
            made.WriteFiles(surroundings);
            await made.MakeTokenAsync();
            Expect.Success(await made.RunAsync(["init", .. init]));
            return made.Folder;
        }
    }

    /// <summary>Creates a node on another kind of HSM, and runs <c>custodian init</c> for it. It shares no keys with other nodes.</summary>
    internal static async Task<NodeProcess> CreateAsync(
        string nodeId,
        string region,
        string folder,
        NodeSurroundings surroundings,
        OtherHsm hsm,
        params string[] init
    )
    {
        NodeProcess node = BeforeInit(nodeId, region, folder, surroundings, hsm);
        Expect.Success(await node.RunWithInputAsync(hsm.Input, ["init", .. hsm.Init, .. init]));
        return node;
    }

    /// <summary>Creates the configuration and certificate of a node on another kind of HSM. It has no keys and no database.</summary>
    internal static NodeProcess BeforeInit(string nodeId, string region, string folder, NodeSurroundings surroundings, OtherHsm hsm)
    {
        var node = new NodeProcess(nodeId, region, folder);
        node.WriteFiles(surroundings, hsm);
        return node;
    }

    internal Task<ProcessOutcome> RunAsync(params string[] command) => RunWithAsync(ConfigFile, command);

    /// <summary>Runs a <c>custodian</c> command with this standard input.</summary>
    internal Task<ProcessOutcome> RunWithInputAsync(string? input, params string[] command) =>
        ChildProcess.RunAsync(Programs.Custodian, [.. command, "--config", ConfigFile], _environment, input);

    /// <summary>Runs a <c>custodian</c> command with another configuration and this node's token.</summary>
    internal Task<ProcessOutcome> RunWithAsync(string configFile, params string[] command) =>
        ChildProcess.RunAsync(Programs.Custodian, [.. command, "--config", configFile], _environment);

    /// <summary>Runs <c>status</c> while the node serves.</summary>
    internal Task<ProcessOutcome> StatusAsync(params string[] further) =>
        RunAsync(["status", "--override", $"listen={new Uri(Address).Authority}", .. further]);

    /// <summary>Runs <c>restore</c> without the words of acceptance, and then with the words that it has printed.</summary>
    internal async Task<ProcessOutcome> RestoreAsync(string backup, params string[] further)
    {
        string[] restore = ["restore", "--from", backup, .. further];
        string words = Expect.ExitCode(2, await RunAsync(restore)).WordsToAccept;
        return await RunAsync([.. restore, "--accept", words]);
    }

    /// <summary>Writes a changed copy of the configuration next to it. Returns the copy's name.</summary>
    internal string ChangeConfiguration(Action<JsonObject> change)
    {
        JsonObject configuration = JsonNode.Parse(File.ReadAllText(ConfigFile))!.AsObject();
        change(configuration);
        string file = Path.Combine(Folder, $"{Guid.NewGuid():n}.json");
        File.WriteAllText(file, configuration.ToJsonString());
        return file;
    }

    /// <summary>Copies the data of a serving node to a folder of their own, where another process can serve them.</summary>
    /// <returns>The name of a configuration with the copy.</returns>
    internal async Task<string> CopyDataAsync(Action<JsonObject>? change = null)
    {
        string data = Directory.CreateDirectory(Path.Combine(Folder, $"{Guid.NewGuid():n}")).FullName;
        Expect.Success(await RunAsync("backup", "--to", Path.Combine(data, "custodian.db")));
        const string Claims = "subject-claims.json";
        File.Copy(Path.Combine(Folder, "data", Claims), Path.Combine(data, Claims));
        return ChangeConfiguration(c =>
        {
            c["data"] = data;
            change?.Invoke(c);
        });
    }

    internal void Reconfigure(Action<JsonObject> change) => File.Move(ChangeConfiguration(change), ConfigFile, overwrite: true);

    /// <summary>Moves the database of a node that is down to another folder.</summary>
    internal void MoveData(string folder)
    {
        string moved = Path.Combine(folder, "custodian.db");
        File.Move(DatabaseFile, moved);
        using (FileStream file = File.Open(moved, FileMode.Open, FileAccess.ReadWrite))
        {
            // The moved database must be on the disk, as it is after init.
            DiskSync.File(file);
        }

        Reconfigure(c => c["data"] = folder);
    }

    /// <summary>Makes a token without keys, with the node's PIN.</summary>
    internal async Task MakeTokenAsync(string label)
    {
        string pin = await File.ReadAllTextAsync(Path.Combine(Folder, "pin"));
        string[] arguments = ["--init-token", "--free", "--label", label, "--so-pin", "12345678", "--pin", pin];
        Expect.Success(await ChildProcess.RunAsync("softhsm2-util", arguments, _environment));
    }

    /// <summary>Creates another node with the same token and name, but with its own configuration.</summary>
    internal NodeProcess Twin(Action<JsonObject> change)
    {
        string file = ChangeConfiguration(change);
        string folder = Directory.CreateDirectory(Path.ChangeExtension(file, null)).FullName;
        var twin = new NodeProcess(NodeId, Region, folder);
        twin._environment["SOFTHSM2_CONF"] = _environment["SOFTHSM2_CONF"];
        twin.Use(_otherHsm);
        File.Move(file, twin.ConfigFile);
        return twin;
    }

    /// <summary>Creates this node on another machine. The folder has its own token and an empty database folder.</summary>
    internal NodeProcess MovedTo(string folder)
    {
        var moved = new NodeProcess(NodeId, Region, folder);
        moved.Use(_otherHsm);
        File.Move(ChangeConfiguration(c => c["data"] = Path.Combine(folder, "data")), moved.ConfigFile);
        return moved;
    }

    /// <summary>Starts the process and waits until it serves.</summary>
    /// <param name="overrides">Settings that override the configuration, as <c>name=value</c>.</param>
    internal async Task StartAsync(params string[] overrides)
    {
        string ready = Path.Combine(Folder, "address");
        File.Delete(ready);
        List<string> arguments = ["serve", "--config", ConfigFile, "--ready-file", ready];
        arguments.AddRange(["--override", $"listen={new Uri(Address).Authority}"]);

        arguments.AddRange(overrides.SelectMany(o => new[] { "--override", o }));
        _runs.Add(ChildProcess.Start(Programs.Custodian, arguments, _environment));
        Assert.Equal(Address, await Process.ServingAsync(ready));
    }

    /// <summary>Waits until the present process has logged a text. A line is written some time after the event.</summary>
    internal Task LoggedAsync(string text) => Process.Output.UntilAsync(log => log.Contains(text, StringComparison.Ordinal));

    /// <summary>Waits until the present process uses the key with this label, and has noted that in its database.</summary>
    internal Task UsesAsync(string label) =>
        Process.Output.UntilAsync(log =>
            log.Split('\n')
                .Any(line =>
                    line.Contains("new data and signatures are made under", StringComparison.Ordinal)
                    && line.Contains(label, StringComparison.Ordinal)
                )
        );

    /// <summary>Kills the process with SIGKILL.</summary>
    internal Task KillAsync() => Process.KillAsync();

    /// <summary>Stops the process with SIGTERM and waits for its end.</summary>
    internal Task<ProcessOutcome> StopAsync()
    {
        Process.Terminate();
        return Process.WaitAsync();
    }

    /// <summary>Kills the process. Disposal of the result starts it again.</summary>
    internal async Task<IAsyncDisposable> DownAsync()
    {
        await KillAsync();
        return new Outage(() => new ValueTask(StartAsync()));
    }

    /// <summary>Pauses the process with SIGSTOP. Disposal of the result continues it.</summary>
    internal IAsyncDisposable Paused()
    {
        Process.Pause();
        return new Outage(() =>
        {
            Process.Continue();
            return ValueTask.CompletedTask;
        });
    }

    public async ValueTask DisposeAsync()
    {
        foreach (ChildProcess run in _runs)
        {
            await run.DisposeAsync();
        }
    }

    /// <summary>
    /// Reserves an address until this process ends. A socket is bound to it and does not listen, so the kernel gives the port to nobody
    /// else. A server that names the port can listen there, because .NET and nginx set SO_REUSEADDR. Without one, connections are refused.
    /// </summary>
    internal static IPEndPoint FreeAddress(IPAddress? host = null)
    {
        var socket = new Socket(AddressFamily.InterNetwork, SocketType.Stream, ProtocolType.Tcp);
        Reserved.Add(socket);
        socket.Bind(new IPEndPoint(host ?? Host, 0));
        return (IPEndPoint)socket.LocalEndPoint!;
    }

    /// <summary>Leaves out a last line that is still arriving, or that a kill has cut off.</summary>
    private static IEnumerable<string> WholeLines(Transcript output) => output.SoFar.Split('\n')[..^1].Where(line => line.Length > 0);

    /// <summary>
    /// Creates the files that an operator has before <c>custodian init</c>: the configuration, the certificate and the folder for the
    /// token.
    /// </summary>
    private void WriteFiles(NodeSurroundings surroundings, OtherHsm? hsm = null)
    {
        Directory.CreateDirectory(Path.Combine(Folder, "tokens"));
        _environment["TMPDIR"] = Directory.CreateDirectory(Path.Combine(Folder, "tmp")).FullName;
        File.WriteAllText(
            Path.Combine(Folder, "softhsm2.conf"),
            $"directories.tokendir = {Folder}/tokens\nobjectstore.backend = file\nlog.level = ERROR\n"
        );
        surroundings.Authority.Issue(Folder);
        WriteConfiguration(surroundings);
        if (hsm is not null)
        {
            Reconfigure(c => c["hsm"] = hsm.Settings(Folder));
        }

        Use(hsm);
        Reconfigure(Patient.ApplyToNode);
    }

    private void Use(OtherHsm? hsm)
    {
        _otherHsm = hsm;
        hsm?.Environment.ToList().ForEach(variable => SetEnvironment(variable.Key, variable.Value));
    }

    private async Task MakeTokenAsync()
    {
        string pin = Convert.ToHexStringLower(RandomNumberGenerator.GetBytes(8));
        string pinFile = Path.Combine(Folder, "pin");
        File.WriteAllText(pinFile, pin);
        File.SetUnixFileMode(pinFile, UnixFileMode.UserRead | UnixFileMode.UserWrite);
        await MakeTokenAsync("custodian");
    }

    private void WriteConfiguration(NodeSurroundings surroundings)
    {
        string jwks = Path.Combine(Folder, "jwks.json");
        File.WriteAllText(jwks, surroundings.Issuer.Jwks);
        File.WriteAllText(
            ConfigFile,
            JsonSerializer.Serialize(
                new
                {
                    node_id = NodeId,
                    sets = new[] { surroundings.SetId },
                    listen = $"{Host}:0",
                    data = Path.Combine(Folder, "data"),
                    tls = new { certificate = Path.Combine(Folder, "tls.pem"), key = Path.Combine(Folder, "tls.key") },
                    hsm = new
                    {
                        module = SoftHsm,
                        token = "custodian",
                        pin_file = Path.Combine(Folder, "pin"),
                    },
                    issuers = new[] { new { issuer = surroundings.Issuer.Name, jwks_file = jwks } },
                    attempts = new { first_delay_s = surroundings.FirstDelaySeconds.ToString(CultureInfo.InvariantCulture) },
                }
            )
        );
    }

    private sealed class Outage(Func<ValueTask> end) : IAsyncDisposable
    {
        public ValueTask DisposeAsync() => end();
    }
}

/// <summary>The parts that all nodes of a test share.</summary>
internal sealed record NodeSurroundings(CertificateAuthority Authority, TokenIssuer Issuer, string SetId, int FirstDelaySeconds);
