using System.Net;
using System.Text.RegularExpressions;

namespace Custodian.EndToEnd.Tests.Node;

/// <summary>A node's log for outsiders: a witness that is no node, and a verifier. Both are in Python, written from C2SP's texts.</summary>
public sealed partial class PublicWitnessTests : IAsyncLifetime
{
    private static readonly string Script = Path.Combine(Programs.Root, "tests/python/tlog_witness.py");

    private Realm _realm = null!;

    private NodeProcess Node => _realm.Nodes[0];

    private Uri Checkpoint => new($"{Node.Address}/log/checkpoint");

    public async ValueTask InitializeAsync() => _realm = await Realm.StartAsync(1);

    public async ValueTask DisposeAsync() => await _realm.DisposeAsync();

    [PythonFact]
    [Trait("Stage", "endtoend-restores")]
    public async Task PublicWitness_OfANode_CosignsItsCheckpointsAndGetsProofsFromItsSize()
    {
        using SoloUser user = await SoloUser.EnrolAsync(_realm, Node);
        await WitnessedNodes.UntilAsync(
            async () => (await Node.RunAsync("log", "checkpoint")).ExitCode == 0,
            () => "there is no checkpoint"
        );
        JsonNode registration = JsonNode.Parse(Expect.Success(await Node.RunAsync("log", "registration", "--json")).Output)!;
        (string origin, string logKey) = ((string)registration["origin"]!, (string)registration["vkey"]!);
        using HttpResponseMessage hidden = await WitnessedNodes.Http.GetAsync(Checkpoint);
        Assert.Equal(HttpStatusCode.NotFound, hidden.StatusCode);
        await using ChildProcess witness = ChildProcess.Start(
            PythonFactAttribute.Python,
            [
                Script,
                "serve",
                "--address",
                $"{NodeProcess.Host}",
                "--certificate",
                Path.Combine(Node.Folder, "tls.pem"),
                "--key",
                Path.Combine(Node.Folder, "tls.key"),
                "--log",
                origin,
                logKey,
            ]
        );
        string[] started = (await witness.Output.UntilAsync(text => text.Count(c => c == '\n') >= 2)).Split('\n');
        (string url, string key) = (started[0], started[1]);

        Expect.Success(await Node.StopAsync());
        Node.SetEnvironment("SSL_CERT_FILE", _realm.CaFile);
        Node.Reconfigure(settings =>
        {
            settings["witness"] = new JsonObject
            {
                ["public"] = new JsonArray(new JsonObject { ["url"] = url, ["key"] = key }),
                ["public_interval_s"] = 1,
            };
            settings["log"] = new JsonObject { ["public"] = true };
        });
        await Node.StartAsync();
        await CosignedAsync(origin, logKey, key);

        // The log grows while the node is stopped. After its start, the node does not know what the witness holds.
        Expect.Success(await Node.StopAsync());
        Expect.Success(
            await Node.RunAsync("account", "show", "--set", _realm.SetId, "--issuer", _realm.Issuer.Name, "--subject", user.Caller.Subject!)
        );
        await Node.StartAsync();
        await witness.Output.UntilAsync(text => ProofAfterConflict().IsMatch(text));
        await CosignedAsync(origin, logKey, key);
        string note = await WitnessedNodes.Http.GetStringAsync(new Uri($"{Checkpoint}?witness={key.Split('+')[0]}"));
        Expect.Success(await ChildProcess.RunAsync(PythonFactAttribute.Python, [Script, "verify", logKey, key], input: note));
        await AssertRefusesAsync(url, note);
    }

    /// <summary>Waits until anybody can read a checkpoint that log and witness have signed.</summary>
    private async Task CosignedAsync(string origin, params string[] keys)
    {
        string said = "";
        await WitnessedNodes.UntilAsync(
            async () =>
            {
                using HttpResponseMessage shown = await WitnessedNodes.Http.GetAsync(Checkpoint);
                string note = await shown.Content.ReadAsStringAsync();
                said = (await ChildProcess.RunAsync(PythonFactAttribute.Python, [Script, "verify", .. keys], input: note)).All;
                return said.StartsWith($"{origin} ", StringComparison.Ordinal);
            },
            () => said
        );
    }

    /// <summary>The witness checks what it signs: otherwise its signature would show nothing.</summary>
    private static async Task AssertRefusesAsync(string url, string note)
    {
        string size = note.Split('\n')[1];
        (int Status, string Body)[] wrong =
        [
            (400, note),
            (403, $"old {size}\n\n{note.Replace($"\n{size}\n", $"\n{size}0\n", StringComparison.Ordinal)}"),
            (404, $"old {size}\n\nx{note}"),
            (409, $"old 0\n\n{note}"),
            (422, $"old {size}\n{Convert.ToBase64String(new byte[32])}\n\n{note}"),
            (200, $"old {size}\n\n{note}"),
        ];
        foreach ((int status, string body) in wrong)
        {
            using var content = new StringContent(body);
            using HttpResponseMessage answer = await WitnessedNodes.Http.PostAsync(new Uri($"{url}/add-checkpoint"), content);
            Assert.Equal((status, body), ((int)answer.StatusCode, body));
        }
    }

    [GeneratedRegex(@"old 0 size (\d+) proof 0 status 409\nold [1-9]\d* size \1 proof [1-9]\d* status 200\n")]
    private static partial Regex ProofAfterConflict();
}
