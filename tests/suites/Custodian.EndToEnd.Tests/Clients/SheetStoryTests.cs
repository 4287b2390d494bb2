using System.Text.RegularExpressions;
using Custodian.Client;

namespace Custodian.EndToEnd.Tests.Clients;

/// <summary>Tests <c>custody sheet</c> with real nodes, a real vault and a real mail server.</summary>
public sealed partial class SheetStoryTests
{
    private const string Passport = "P-1234567";

    [Fact]
    [Trait("Stage", "endtoend-rest")]
    public async Task Sheets_ForgottenSecretStoppedClaimAndAnHeir_EachEndsAsThePageSays()
    {
        await using Realm realm = await Realm.CreateAsync(nodes: 5);
        await using MailServer mail = new(realm);
        await using WitnessedVault vault = await WitnessedVault.CreateAsync(realm, nodesKeys: null);
        realm.Expected.Add("sheets:shortest_wait_s");
        await mail.StartAsync();
        await Task.WhenAll([
            vault.StartAsync(settings: mail.Settings),
            .. realm.Nodes.Select(node => node.StartAsync([.. mail.Settings, "sheets:shortest_wait_s=1"])),
        ]);
        await using FileHost host = await FileHost.StartAsync(realm);
        Family family = new(realm, await TokensAsync(realm, vault), host);
        host.Publish(realm.SetFile, realm.CaFile, family["vault.json"]);
        await family.SetUpAsync("laptop");
        await File.WriteAllTextAsync(family["passport.txt"], Passport);
        await family.AnnaAsync("laptop", "the first secret", "enroll", "--new-key", family["key.pem"]);
        await family.AnnaAsync("laptop", null, "vault", "put", family["passport.txt"]);
        await family.AnnaAsync("laptop", null, "notices", "add", "anna@example.com", "--language", "en");
        string drawer = await family.MakeAsync();
        string found = await family.MakeAsync("--trusted");
        string heir = await family.MakeAsync("--trusted", "--wait", "4s");

        // Anna has lost the laptop, and has forgotten her secret.
        await family.SetUpAsync("new");
        await File.WriteAllTextAsync(family["code.txt"], Code().Match(drawer).Value);
        Expect.Says(
            "custody change-secret --forgotten",
            await family.AnnaAsync("new", null, "sheet", "claim", family["back"], "--code-file", family["code.txt"])
        );

        // That command asks at a terminal. A script can make a fresh start instead.
        await family.AnnaAsync("new", "the second secret", "start-over", family["back/private.pem"]);
        await family.AnnaAsync("new", "the second secret", "check");

        // Somebody has found the second sheet.
        Expect.ExitCode(4, await family.HolderAsync(found, "stolen"));
        await mail.UntilAsync(mails => mails.Count(IsOfClaim) == realm.Nodes.Count);
        Expect.Says("claimed your recovery sheet 2", Expect.ExitCode(10, await family.RunAsync("new", null, "status", "--check")));
        await family.AnnaAsync("new", null, "sheet", "stop", "2");
        Expect.ExitCode(8, await family.HolderAsync(found, "stolen"));
        await ListASheetOfAnotherAppAsync(realm, family);

        // Years pass. One custodian has closed, another is down, the vault has moved, and there is a login server.
        await Task.WhenAll(realm.Nodes[1].StopAsync(), realm.Nodes[3].StopAsync(), vault.StopAsync());
        await vault.StartAsync(settings: mail.Settings);
        await WritePlaceAsync(realm, vault);
        string[] change = ["set", "make", "--from", realm.SetFile, "--gone", realm.Nodes[1].NodeId, "--out", realm.SetFile, "--force"];
        Expect.Success(await ChildProcess.RunAsync(Programs.Custody, change));
        host.Publish(realm.SetFile, family["vault.json"], vault.KeysFile);
        host.Files["login.json"] = """{ "issuer": "https://127.0.0.1:9", "client_id": "custodian", "bound": true }""";

        // Her brother has no login, and types what his page says.
        await using PersonAtTerminal brother = await PersonAtTerminal.StartAsync(family["brother"], "nobody");
        string command = $"SSL_CERT_FILE={realm.CaFile} {Command().Match(heir).Value}";
        (string, string)[] answers =
        [
            ("fingerprint: ", Fingerprint().Match(heir).Value),
            ("fingerprint: ", ""),
            ("code: ", Code().Match(heir).Value),
        ];
        string screen = "";
        await Eventually.HoldsAsync(async () =>
            !(screen = await brother.RunAsync(command, answers)).Contains("the wait has begun", StringComparison.Ordinal)
        );
        Assert.Matches("(?s)not today's fingerprint.*no fingerprint confirms.*all that is in the vault", screen);
        Assert.Contains(
            Passport,
            Directory.GetFiles(brother["recovered/vault"], "*", SearchOption.AllDirectories).Select(File.ReadAllText)
        );

        // The history ends at the log's newest checkpoint.
        string[] open = ["--vault", family["vault.json"], "--root", family["key.pem"]];
        await Eventually.HoldsAsync(async () =>
            (await family.AnnaAsync("new", null, ["vault", "history", .. open])).Output.Contains(
                "recovery sheet 3 read passport.txt",
                StringComparison.Ordinal
            )
        );

        await AssertHistoryAsync(realm);

        foreach (string device in new[] { "laptop", "empty" })
        {
            Expect.Says(Passport, await family.AnnaAsync(device, null, ["vault", "get", "passport.txt", "--out", "-", .. open]));
            Expect.Says(
                " read passport.txt",
                await family.AnnaAsync(device, null, ["vault", "history", "--keys", vault.KeysFile, .. open])
            );
        }
    }

    /// <summary>The sheet has a label, and a key that does not open the vault. So it gets no pass.</summary>
    private static async Task ListASheetOfAnotherAppAsync(Realm realm, Family family)
    {
        byte[] key = System.Security.Cryptography.RandomNumberGenerator.GetBytes(32);
        await File.WriteAllBytesAsync(family["other.key"], key);
        await using CustodianClient app = realm.Client("anna");
        SheetOptions options = new()
        {
            Kind = SheetKind.Trusted,
            KeyIsRandom = true,
            SheetLabel = "For\u200F Erik",
        };
        await using SheetDraft draft = await app.BeginSheetAsync(key, options);
        SheetSummary sheet = await draft.FinishAsync(draft.Code.ToGroups().AsSpan()[^4..]);
        string[] list = ["sheet", "list", "--key", family["other.key"]];

        ProcessOutcome shown = await family.AnnaAsync("laptop", null, list);
        JsonNode listed = JsonNode.Parse((await family.AnnaAsync("laptop", null, [.. list, "--json"])).Output)!;

        Expect.Says("   label: For\uFFFD Erik\n", shown);
        Expect.Says("your recovery sheet 4 would give your key, but not open your vault", shown);
        Assert.Equal([null, null, null, options.SheetLabel], listed["sheets"]!.AsArray().Select(one => (string?)one!["label"]));
        Assert.True((await app.StopSheetAsync(sheet)).IsComplete);
        Assert.True((await app.ResumeSheetAsync(sheet)).IsComplete);
        Assert.True((await app.DeleteSheetAsync(sheet, key)).IsComplete);
    }

    private static async Task AssertHistoryAsync(Realm realm)
    {
        var keys = CustodianLogKeys.Parse(Expect.Success(await realm.Nodes[0].RunAsync("log", "keys", "--json")).Output);
        await using CustodianClient app = realm.Client("anna", options => (options.LogKeys, options.MaxRetries) = (keys, 0));
        SheetHistory history = null!;

        // A node shows an event when it has signed its next checkpoint.
        await Eventually.HoldsAsync(async () =>
            (history = await app.SheetHistoryAsync()).Events is [{ Kind: SheetEventKind.OpenedByHolder, Nodes.Length: 3 }, ..]
            && history.Nodes.Values.Count(node => node.Condition == NodeCondition.Answered) == 3
        );

        Assert.Equal(
            "1 Made, 2 Made, 3 Made, 1 OpenedByLogin, 2 Claimed, 2 Stopped, "
                + "4 Made, 4 Stopped, 4 Resumed, 4 Deleted, 3 Claimed, 3 OpenedByHolder",
            string.Join(", ", history.Events.Reverse().Select(e => $"{e.Number} {e.Kind}"))
        );
        Assert.Equal(keys.Nodes.Single(), Assert.Single(history.SignedBy));
    }

    private static bool IsOfClaim(ReceivedMail mail) =>
        mail.Subject.Contains("Somebody is using your recovery sheet", StringComparison.Ordinal);

    /// <summary>Writes the vault's file beside the set file, and Anna's tokens. Returns their pattern.</summary>
    private static async Task<string> TokensAsync(Realm realm, WitnessedVault vault)
    {
        string tokens = realm.WriteTokens("anna");
        await File.WriteAllTextAsync(
            tokens.Replace("{node_id}", WitnessedVault.Name, StringComparison.Ordinal),
            await vault.OptionsFor("anna").Token(default)
        );
        await WritePlaceAsync(realm, vault);
        return tokens;
    }

    private static Task WritePlaceAsync(Realm realm, WitnessedVault vault)
    {
        JsonObject place = new()
        {
            ["vault_id"] = WitnessedVault.Name,
            ["address"] = vault.Address,
            ["ca_file"] = "ca.pem",
        };
        return File.WriteAllTextAsync(Path.Combine(realm.Folder, "vault.json"), place.ToJsonString());
    }

    [GeneratedRegex("custody sheet claim [^<]+")]
    private static partial Regex Command();

    [GeneratedRegex("(?<=class=\"secret\">)[^<]+")]
    private static partial Regex Code();

    [GeneratedRegex("(?<=class=\"fingerprint\">)[^<]+")]
    private static partial Regex Fingerprint();

    /// <summary>The devices of Anna, and of those who hold her sheets.</summary>
    private sealed class Family(Realm realm, string tokens, FileHost host)
    {
        private string? _fingerprint;

        internal string this[string file] => Path.Combine(realm.Folder, file);

        internal async Task SetUpAsync(string device)
        {
            _fingerprint ??= (string?)
                JsonNode.Parse((await OnAsync(device, null, "set", "fingerprint", realm.SetFile, "--json")).Output)!["fingerprint"];
            Expect.Success(await OnAsync(device, null, "setup", host.SetAddress, "--fingerprint", _fingerprint!));
        }

        internal Task<ProcessOutcome> RunAsync(string device, string? secret, params string[] words) =>
            OnAsync(device, secret, [.. words, "--tokens", tokens, .. secret is null ? [] : new[] { "--secret-stdin" }]);

        internal async Task<ProcessOutcome> AnnaAsync(string device, string? secret, params string[] words) =>
            Expect.Success(await RunAsync(device, secret, words));

        /// <summary>Makes a sheet of which every node will tell, and returns its page.</summary>
        internal async Task<string> MakeAsync(params string[] options)
        {
            ProcessOutcome made = await AnnaAsync("laptop", null, ["sheet", "make", this["sheet.html"], "--force", "--json", .. options]);
            Assert.Empty(JsonNode.Parse(made.Output)!["not_telling"]!.AsArray());
            return await File.ReadAllTextAsync(this["sheet.html"]);
        }

        /// <summary>Claims a sheet with nothing but its page.</summary>
        internal async Task<ProcessOutcome> HolderAsync(string page, string folder)
        {
            await File.WriteAllTextAsync(this["scan.txt"], page.Split("<pre hidden>")[1]);
            string[] from = ["--from", this["scan.txt"], "--fingerprint", Fingerprint().Match(page).Value];
            return await OnAsync("holder", Code().Match(page).Value, ["sheet", "claim", this[folder], "--code-file", "-", .. from]);
        }

        private Task<ProcessOutcome> OnAsync(string device, string? input, params string[] words) =>
            ChildProcess.RunAsync(
                Programs.Custody,
                words,
                new Dictionary<string, string> { ["XDG_STATE_HOME"] = this[$"devices/{device}"], ["SSL_CERT_FILE"] = realm.CaFile },
                input
            );
    }
}
