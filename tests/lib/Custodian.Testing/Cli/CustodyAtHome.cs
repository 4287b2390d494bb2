using System.Text.Json;
using System.Text.Json.Nodes;
using Custodian.Cli.Commands;

namespace Custodian.Client.Tests.Cli;

/// <summary>
/// A device with its own state folder, and a set of five custodians. Commands cannot reach them, because there are no tokens.
/// </summary>
internal sealed class CustodyAtHome : IDisposable
{
    internal CustodyAtHome() => WriteSet();

    internal TemporaryFolder Folder { get; } = new();

    /// <summary>Whether a script's commands get the waiver of <see cref="ShortSecrets"/>.</summary>
    internal bool AllowsShortSecrets { get; set; } = true;

    /// <summary>The set file. A test may write a <c>login.json</c> next to it.</summary>
    internal string SetFile => Folder["custodians.json"];

    /// <summary>The file in which <c>custody setup</c> saves the custodians.</summary>
    internal string SetupFile => Folder["state/custody/setup.json"];

    /// <summary>Writes the set file. The first <paramref name="changed"/> nodes get new addresses. Running nodes install it.</summary>
    internal void WriteSet(int changed = 0, ScriptedSet? running = null)
    {
        ScriptedNode[] servers = [.. running?.Nodes ?? []];
        string set = SetJson(nodes =>
        {
            foreach ((int i, ScriptedNode server) in servers.Index())
            {
                nodes[i]!["address"] = server.Address.GetLeftPart(UriPartial.Authority);
                nodes[i]!["spki_sha256"] = new JsonArray(TestCertificate.Pin(server.Certificate));
            }

            for (int i = 0; i < changed; i++)
            {
                nodes[i]!["address"] = $"https://127.0.0.1:{i + 20}";
            }
        });
        File.WriteAllText(SetFile, set);
        Array.ForEach(servers, server => server.Script.FollowedSet = CustodianSet.Parse(set).Digest);
    }

    internal void WriteLogin(string issuer, string subjectClaim = "sub")
    {
        var nodes = Enumerable.Range(1, 5).Select(i => new { node_id = $"node-{i}", audience = $"node-{i}" });
        var login = new
        {
            issuer,
            client_id = "custody",
            scope = "custody",
            subject_claim = subjectClaim,
            nodes,
        };
        Folder.Write(CustodianLogin.FileName, JsonSerializer.Serialize(login));
    }

    /// <summary>A set whose nodes have addresses on this machine.</summary>
    internal static string SetJson(Action<JsonArray>? change = null) =>
        SampleSet
            .Json(set =>
            {
                JsonArray nodes = set["nodes"]!.AsArray();
                for (int i = 0; i < nodes.Count; i++)
                {
                    nodes[i]!["address"] = $"https://127.0.0.1:{i + 1}";
                }

                change?.Invoke(nodes);
            })
            .ToJsonString();

    internal string Fingerprint()
    {
        CustodianSet set = CustodianSet.Load(SetFile);
        string login = Folder[CustodianLogin.FileName];
        return CustodianSet.Fingerprint(set, File.Exists(login) ? CustodianLogin.Load(login, set) : null);
    }

    internal async Task<(int Status, string Output, string Messages)> RunAsync(
        string[] arguments,
        string terminal = "/nonexistent",
        string input = "",
        Func<HttpMessageHandler>? web = null,
        params (string, string)[] variables
    )
    {
        using Console console = new();
        int status = await CustodyCommand.RunAsync(
            AllowsShortSecrets && arguments.Contains("--secret-stdin") ? ShortSecrets.Allowed(arguments) : arguments,
            console.CommandEnvironment(input, terminal, web: web, variables: [("XDG_STATE_HOME", Folder["state"]), .. variables])
        );
        return (status, console.Output, console.Messages);
    }

    public void Dispose() => Folder.Dispose();
}
