using System.Text.Json;
using System.Text.Json.Nodes;
using Custodian.Client.Tests.Cli;
using Custodian.Vault.Tests.Client;
using Custodian.Vault.Tests.Service;

namespace Custodian.Vault.Tests.Story;

/// <summary>Plays <c>sharing-v1.json</c> against a real vault, with the SDK and with <c>custody</c>. The reader reads with the SDK.</summary>
public sealed class SharingScenarioTests : IAsyncLifetime
{
    private static readonly Dictionary<string, JsonNode> Scenarios = JsonNode.Parse(
        File.ReadAllText(Path.Combine(AppContext.BaseDirectory, "vectors", "sharing-v1.json"))
    )!["scenarios"]!
        .AsArray()
        .ToDictionary(scenario => (string)scenario!["name"]!, scenario => scenario!);

    private readonly VaultFolder _folder = new();
    private readonly TemporaryFolder _devices = new();
    private readonly MemoryVaultStore _firstStore = new();
    private ServedVault _vault = null!;
    private string _device = "first";

    public static TheoryData<string> OfSdk => [.. Scenarios.Keys];

    public static TheoryData<string> OfCommand => [.. Scenarios.Keys.Where(name => Scenarios[name]["isForSdks"] is null)];

    public async ValueTask InitializeAsync() => _vault = await ServedVault.StartAsync(_folder);

    public async ValueTask DisposeAsync()
    {
        await _vault.DisposeAsync();
        _folder.Dispose();
        _devices.Dispose();
    }

    [Theory]
    [MemberData(nameof(OfSdk))]
    public async Task Scenario_WithTheSdk_GivesWhatItExpects(string name)
    {
        using (VaultClient anna = await OpenAsync("anna"))
        {
            using VaultClient ben = await OpenAsync("ben");
            await People.IntroduceAsync(anna, ben);
        }

        await PlayAsync(name, WithSdkAsync);
    }

    [Theory]
    [Trait("Stage", "vault")]
    [MemberData(nameof(OfCommand))]
    public async Task Scenario_WithTheCommand_GivesWhatItExpects(string name)
    {
        using (CustodyWithVault anna = Command())
        {
            using CustodyWithVault ben = new(_vault.OptionsFor("ben"), "ben");
            await anna.MeetAsync(ben);
        }

        await PlayAsync(name, WithCommandAsync);
    }

    private async Task PlayAsync(string name, Func<JsonNode, Task<IEnumerable<string>>> asOwner)
    {
        foreach ((int index, JsonNode? step) in Scenarios[name]["steps"]!.AsArray().Index())
        {
            IEnumerable<string> result = await AsOthersAsync(step!) ?? await asOwner(step!);
            IEnumerable<string> expected =
                step!["fails"] is { } cause ? [$"fails {cause.ToString().ToUpperInvariant()}"]
                : step["expect"] is JsonArray all ? all.Select(value => value!.ToString())
                : [];
            string where = $"step {index + 1}, {step["do"]}: ";
            Assert.Equal(where + string.Join(", ", expected), where + string.Join(", ", result.Order(StringComparer.Ordinal)));
        }
    }

    /// <summary>The steps of the operator and of the reader. Null for a step of the owner.</summary>
    private async Task<IEnumerable<string>?> AsOthersAsync(JsonNode step)
    {
        switch ((string)step["do"]!)
        {
            case "backUp":
                Assert.Equal(0, await _folder.RunAsync("backup", "--to", _folder.At("backup")));
                return [];
            case "restore":
                await _vault.DisposeAsync();
                await _folder.RestoreAsync(_folder.At("backup"));
                _vault = await ServedVault.StartAsync(_folder);
                return [];
            case "newDevice":
                _device = "new";
                return [];
            case "removeHybridKey":
                using (VaultClient ben = await OpenAsync("ben"))
                {
                    await ben.RemoveHybridKeyAsync();
                    return [];
                }

            case "read":
                return (await ReadAllAsync()).Select(read => read.Text);
            case "files":
                return (await ReadAllAsync()).Select(read => read.Card.File!);
            default:
                return null;
        }
    }

    private async Task<List<(VaultCard Card, string Text)>> ReadAllAsync()
    {
        using VaultClient ben = await OpenAsync("ben");
        List<(VaultCard, string)> all = [];
        foreach (SharedItem item in await ben.SharedWithMeAsync())
        {
            using MemoryStream content = new();
            try
            {
                all.Add((await ben.GetSharedAsync(item, content), Encoding.UTF8.GetString(content.ToArray())));
            }
            catch (VaultException ended) when (ended.Failure == VaultFailure.GrantEnded)
            {
                // The share is paused or withdrawn.
            }
        }

        return all;
    }

    private async Task<IEnumerable<string>> WithSdkAsync(JsonNode step)
    {
        (string action, string? name) = ((string)step["do"]!, (string?)step["name"]);
        using VaultClient anna = await OpenAsync("anna", _device == "first" ? _firstStore : null, action == "believeVault");
        VaultItem? item = anna.List().SingleOrDefault(item => item.Card.Name == name);
        VaultShare[] running = [.. anna.Shares.Where(share => share.Withdrawn is null)];
        GrantId Grant() => running.First(share => share.Attribute == item!.Id).Id;
        string NameOf(VaultShare share) => anna.List().Single(item => item.Id == share.Attribute).Card.Name;
        using MemoryStream content = new(Encoding.UTF8.GetBytes((string?)step["text"] ?? ""));
        VaultCard card = new(name!, File: (string?)step["file"]);
        try
        {
            await (
                action switch
                {
                    "put" => item is null ? anna.PutAsync(content, card) : anna.PutVersionAsync(item.Id, content, card),
                    "share" => anna.ShareAsync(item!.Id, anna.Contacts[0], People.Words, People.Tomorrow),
                    "withdraw" => anna.WithdrawAsync(Grant()),
                    "withdrawOnly" => anna.WithdrawOnlyAsync(Grant()),
                    "changeRoot" => anna.ChangeRootAsync(People.RootOf("next")),
                    "confirmShares" => anna.ConfirmSharesAsync(),
                    "renameContact" => anna.RenameContactAsync(anna.Contacts[0], "Benjamin"),
                    "cancelReset" => CancelResetAsync(),
                    "believeVault" or "list" or "isHybrid" => Task.CompletedTask,
                    _ => throw new InvalidOperationException($"there is no step {action}"),
                }
            );
        }
        catch (VaultException refused)
        {
            return [$"fails {refused.Cause.ToString().ToUpperInvariant()}"];
        }

        return action switch
        {
            "list" => [.. running.Select(share => NameOf(share) + (share.IsPaused ? " paused" : ""))],
            "isHybrid" => running.Select(share => share.IsHybrid ? "true" : "false"),
            _ => [],
        };
    }

    private async Task CancelResetAsync()
    {
        await VaultClient.ResetAsync(_vault.OptionsFor("anna"));
        using VaultClient anna = await VaultClient.UndoResetAsync(RootOf("anna"), _vault.OptionsFor("anna"));
        Assert.Null(anna.ResetTime);
    }

    private async Task<IEnumerable<string>> WithCommandAsync(JsonNode step)
    {
        using CustodyWithVault anna = Command();
        (string action, string name) = ((string)step["do"]!, (string?)step["name"] ?? "");
        string reader = _device == "first" ? "ben" : "Benjamin";
        if (action == "cancelReset")
        {
            await VaultClient.ResetAsync(_vault.OptionsFor("anna"));
        }

        string[] words = action switch
        {
            "put" => ["put", anna.Folder.Write((string?)step["file"] ?? "data", (string)step["text"]!), "--name", name],
            "share" => ["share", name, "--with", reader, "--for", "a trip", "--until", "30d"],
            "withdraw" => ["withdraw", name],
            "changeRoot" => ["change-root", anna.Folder.Write("next.key", Convert.ToHexString(People.RootOf("next")))],
            "confirmShares" => ["confirm-shares"],
            "renameContact" => ["contact", "rename", "ben", "Benjamin"],
            "cancelReset" => ["undo-reset"],
            "believeVault" => ["list", "--restored"],
            "list" or "isHybrid" => ["list"],
            _ => throw new InvalidOperationException($"there is no step {action}"),
        };
        (int status, string output, _) = await anna.SayAsync([.. words, "--json"]);
        if ((string?)JsonNode.Parse(output)!["agree"] is { } code)
        {
            (status, output, _) = await anna.SayAsync([.. words, "--json", "--agree", code]);
        }

        JsonElement result = JsonElement.Parse(output);
        if (status != 0)
        {
            string error = result.GetProperty("error").GetString()!;
            return
            [
                $"fails {(error == "classical_share" ? "no_hybrid_key" : error).Replace("_", "", StringComparison.Ordinal).ToUpperInvariant()}",
            ];
        }

        IEnumerable<JsonElement> Running() =>
            result.GetProperty("shares").EnumerateArray().Where(share => share.GetProperty("withdrawn").ValueKind == JsonValueKind.Null);
        return action switch
        {
            "list" => Running().Select(share => share.GetProperty("what") + (share.GetProperty("paused").GetBoolean() ? " paused" : "")),
            "isHybrid" => Running().Select(share => share.GetProperty("hybrid").GetRawText()),
            _ => [],
        };
    }

    private CustodyWithVault Command() => new(_vault.OptionsFor("anna"), "anna", _devices[_device]);

    /// <summary>The root that <see cref="CustodyWithVault"/> gives this user.</summary>
    private static byte[] RootOf(string user) => Encoding.UTF8.GetBytes(new string('r', 16) + user.PadRight(16, '-'));

    private Task<VaultClient> OpenAsync(string user, IVaultStore? store = null, bool isRestored = false) =>
        VaultClient.OpenAsync(
            RootOf(user),
            _vault.OptionsFor(user) with
            {
                Store = store ?? new MemoryVaultStore(),
                DiscardStore = isRestored,
            }
        );
}
