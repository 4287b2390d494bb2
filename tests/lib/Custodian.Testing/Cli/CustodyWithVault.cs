using System.Text.Json;
using System.Text.Json.Nodes;
using Custodian.Cli.Commands;
using Custodian.Vault;

namespace Custodian.Client.Tests.Cli;

/// <summary>One person's device with <c>custody</c> and a root. The vault runs inside the test.</summary>
internal sealed class CustodyWithVault : IDisposable
{
    private readonly string _user;
    private readonly VaultOptions _vault;
    private readonly string _state;

    /// <param name="vault">Where the vault is, with its pins and the person's tokens.</param>
    /// <param name="user">The person.</param>
    /// <param name="state">The folder that <c>custody</c> keeps its state in; null for one of its own.</param>
    internal CustodyWithVault(VaultOptions vault, string user, string? state = null)
    {
        (_user, _vault, _state) = (user, vault, state ?? Folder["state"]);
        Folder.Write("root.key", new string('r', 16) + user.PadRight(16, '-'));
        Locate(_vault.Address);
    }

    internal TemporaryFolder Folder { get; } = new();

    /// <summary>The terminal at which the person can be asked. By default there is none.</summary>
    internal string TerminalPath { get; set; } = "/nonexistent";

    /// <summary>Makes the way to web servers. By default it is the system's.</summary>
    internal Func<HttpMessageHandler>? Web { get; set; }

    /// <summary>The nodes of a service that keeps the root, and the token for each. By default the root is in a file.</summary>
    internal (CustodianSet Set, Func<string, string> Token)? Service { get; init; }

    /// <summary>Whether commands work as hard as for a person.</summary>
    internal bool IsAtFullCost { get; init; }

    /// <summary>Whether the output goes to a file or a program.</summary>
    internal bool IsOutputRedirected { get; set; }

    /// <summary>Whether standard input is the terminal.</summary>
    internal bool IsInputTyped { get; set; }

    /// <summary>Tells the device where the vault serves now.</summary>
    internal void Locate(Uri address) =>
        Folder.Write(
            "vault.json",
            new JsonObject
            {
                ["vault_id"] = _vault.Vault.Value,
                ["address"] = address.GetLeftPart(UriPartial.Authority),
                ["spki_sha256"] = new JsonArray([.. _vault.Pins.Select(pin => (JsonNode)pin)]),
            }.ToJsonString()
        );

    /// <summary>Runs a command that must succeed, and returns its JSON.</summary>
    internal async Task<JsonElement> DoAsync(params string[] arguments)
    {
        (int status, string output, string messages) = await SayAsync([.. arguments, "--json"]);
        Assert.True(status == 0, output + messages);
        return JsonElement.Parse(output);
    }

    /// <summary>Runs a command without <c>--json</c>, as a person does.</summary>
    internal async Task<(int Status, string Output, string Messages)> SayAsync(string[] arguments, string input = "")
    {
        using Console console = new() { IsAtFullCost = IsAtFullCost };
        string[] root = Service?.Set is { } set
            ? ["--service", Folder.Write("service.json", AppRoots.SetFile(set.Id.Value, set.Nodes))]
            : ["--root", Folder["root.key"]];
        JsonObject tokens = new() { [_vault.Vault.Value] = await _vault.Token(default) };
        foreach (CustodianNode node in Service?.Set.Nodes ?? [])
        {
            tokens[node.Id.Value] = Service!.Value.Token(node.Id.Value);
        }

        int status = await CustodyCommand.RunAsync(
            ["vault", .. arguments, "--vault", Folder["vault.json"], .. root, "--tokens-env", "TOKENS"],
            console.CommandEnvironment(
                input,
                TerminalPath,
                _vault.TimeProvider,
                web: Web,
                variables: [("XDG_STATE_HOME", _state), ("TOKENS", tokens.ToJsonString())]
            ) with
            {
                IsOutputRedirected = IsOutputRedirected,
                IsInputTyped = IsInputTyped,
            }
        );
        return (status, console.Output, console.Messages);
    }

    /// <summary>Makes two people contacts of each other. Each is listed under their user name.</summary>
    internal async Task MeetAsync(CustodyWithVault other)
    {
        await DoAsync("contact", "add", other._user, await other.InvitationAsync());
        await other.DoAsync("contact", "add", _user, await InvitationAsync());
    }

    public void Dispose() => Folder.Dispose();

    private async Task<string> InvitationAsync() => (await DoAsync("contact")).GetProperty("invitation").GetString()!;
}
