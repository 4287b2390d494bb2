using System.Text.Json.Nodes;
using Custodian.Protocol.Log;

namespace Custodian.Cli.Tests.Commands.Deployments;

/// <summary>A folder with the cards of five nodes and a vault, a tiny packed app, and a description that names three of the nodes.</summary>
internal sealed class OperatorsDesk : IDisposable
{
    internal const string Good = """
        {
          "login": { "issuer": "https://login.acme.example", "client_id": "custodian" },
          "app": { "address": "https://app.acme.example", "name": "Acme Vault" },
          "set": { "allow_dominant_operator": true },
          "nodes": ["node-1.json", "node-2.json", "node-3.json"],
          "vault": "vault-card.json"
        }
        """;

    internal OperatorsDesk()
    {
        foreach (int i in Enumerable.Range(1, 5))
        {
            Folder.Write(
                $"node-{i}.json",
                $$"""
                { "sets": ["acme"], "log_keys": {{NodeKeys($"node-{i}")}},
                  "node": { "node_id": "node-{{i}}", "region": "r{{i}}", "operator": "Acme", "address": "https://node-{{i}}.example:8443" } }
                """
            );
        }

        WriteVault("vault.acme");
        Folder.Write("deployment.json", Good);
        WriteApp(("public/index.html", "<p>"));
    }

    internal TemporaryFolder Folder { get; } = new();

    /// <summary>The warnings, the steps and the failure of the last run.</summary>
    internal string Messages { get; private set; } = "";

    internal string Output { get; private set; } = "";

    internal void WriteVault(string id) =>
        Folder.Write(
            "vault-card.json",
            $$"""{ "vault": { "vault_id": "{{id}}", "address": "https://vault.example:8444" }, "log_keys": {{PublishedFiles.NewKeys(id)}} }"""
        );

    /// <summary>Packs an app with these files beside those that every app has.</summary>
    internal void WriteApp(params (string Name, string Text)[] more)
    {
        Directory.CreateDirectory(Folder["custodian-app/public"]);
        (string Name, string Text)[] files =
        [
            ("nginx.conf.template", "connect-src @ORIGINS@;"),
            ("public/manifest.json", """{ "name": "Custodian" }"""),
            .. more,
        ];
        WriteListed("custodian-app", files);
        Directory.CreateDirectory(Folder["custodian-app/extension"]);
        WriteListed(
            "custodian-app/extension",
            [
                ("background.js", "// rules"),
                ("chromium.json", """{ "policy": "connect-src @ORIGINS@" }"""),
                ("firefox.json", """{ "policy": "connect-src @ORIGINS@", "browser_specific_settings": { "gecko": {} } }"""),
            ]
        );
    }

    /// <summary>Sets a field such as <c>app.name</c> to a JSON value, in which ' stands for ". Null removes the field.</summary>
    internal void Set(string field, string? json, string file = "deployment.json")
    {
        JsonNode root = JsonNode.Parse(File.ReadAllText(Folder[file]))!;
        string[] names = field.Split('.');
        JsonObject owner = names[..^1].Aggregate(root, (node, name) => node[name]!).AsObject();
        owner.Remove(names[^1]);
        if (json is not null)
        {
            owner[names[^1]] = JsonNode.Parse(json.Replace('\'', '"'));
        }

        Folder.Write(file, root.ToJsonString());
    }

    internal void UseNodes(params int[] nodes) => Set("nodes", $"[{string.Join(',', nodes.Select(i => $"'node-{i}.json'"))}]");

    internal async Task<int> MakeAsync(string output = "out", string app = "custodian-app", params string[] options)
    {
        using Console console = new();
        int status = await console.RunAsync([
            "deployment",
            "make",
            Folder["deployment.json"],
            "--out",
            Folder[output],
            "--app",
            Folder[app],
            .. options,
        ]);
        (Messages, Output) = (console.Messages, console.Output);
        return status;
    }

    internal async Task MustMakeAsync(string output = "out", string app = "custodian-app") =>
        Assert.True(await MakeAsync(output, app) == ExitCode.Done, Messages);

    /// <summary>Asserts that a run is refused and writes nothing, and that it works with the waiver. Returns the refusal.</summary>
    internal async Task<string> MustMakeAtARiskAsync(string objection = "risky_change")
    {
        string[] before = Everything();
        Assert.Equal(ExitCode.Conflict, await MakeAsync());
        Assert.Equal(before, Everything());
        string refusal = Messages;
        Assert.True(await MakeAsync(options: ["--allow", objection]) == ExitCode.Done, Messages);
        return refusal;
    }

    /// <summary>Asserts that the run fails with this text in its message, and writes nothing.</summary>
    internal async Task MustRefuseAsync(string why, string output = "out", string app = "custodian-app")
    {
        string[] before = Everything();

        Assert.Equal(ExitCode.Usage, await MakeAsync(output, app));

        Assert.Contains(why, Messages, StringComparison.Ordinal);
        Assert.Equal(before, Everything());
    }

    /// <summary>The text of a file of the current version.</summary>
    internal string Made(string name) => File.ReadAllText(Folder[$"out/current/{name}"]);

    internal JsonNode MadeJson(string name) => JsonNode.Parse(Made(name))!;

    internal CustodianSet MadeSet() => CustodianSet.Load(Folder["out/current/published/custodians.json"]);

    public void Dispose() => Folder.Dispose();

    private static string NodeKeys(string id)
    {
        JsonNode keys = JsonNode.Parse(PublishedFiles.NewKeys(id))!;
        NoteKey witness = NoteKey.Create($"{id}/witness", NoteKeyType.Cosignature, RandomNumberGenerator.GetBytes(32))!;
        keys[id]!.AsArray().Add((JsonNode)witness.ToString());
        return keys.ToJsonString();
    }

    private void WriteListed(string folder, (string Name, string Text)[] files)
    {
        Array.ForEach(files, file => Folder.Write($"{folder}/{file.Name}", file.Text));
        Folder.Write(
            $"{folder}/SHA256SUMS",
            string.Concat(
                files.Select(file => $"{Convert.ToHexStringLower(SHA256.HashData(Encoding.UTF8.GetBytes(file.Text)))}  {file.Name}\n")
            )
        );
    }

    private string[] Everything() => Directory.GetFileSystemEntries(Folder.Path, "*", SearchOption.AllDirectories);
}
