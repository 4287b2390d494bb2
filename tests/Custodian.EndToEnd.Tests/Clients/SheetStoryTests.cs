using System.Text.RegularExpressions;

namespace Custodian.EndToEnd.Tests.Clients;

/// <summary>Tests <c>custody sheet</c> with real nodes, a real vault and a real mail server.</summary>
public sealed partial class SheetStoryTests
{
    private const string Passport = "P-1234567";

    /// <summary>With <c>TESTS_RELEASED_CUSTODY</c>, that program opens the vault in the end.</summary>
    [Fact]
    [Trait("Effort", "All")]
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
        Family family = new(realm, await TokensAsync(realm, vault));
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

        // Her brother has no login, and two custodians are down.
        await Task.WhenAll(realm.Nodes[1].StopAsync(), realm.Nodes[3].StopAsync());
        ProcessOutcome? claimed = null;
        await Eventually.HoldsAsync(async () => (claimed = await family.HolderAsync(heir, "inherited")).ExitCode != 4);
        Expect.Success(claimed!);
        Assert.Contains(Passport, Directory.GetFiles(family["inherited/vault"], "*", SearchOption.AllDirectories).Select(File.ReadAllText));

        // The history ends at the log's newest checkpoint.
        await Eventually.HoldsAsync(async () =>
            (await family.AnnaAsync("new", null, "vault", "history")).Output.Contains(
                "recovery sheet 3 read passport.txt",
                StringComparison.Ordinal
            )
        );

        family.Program = Environment.GetEnvironmentVariable("TESTS_RELEASED_CUSTODY") ?? Programs.Custody;
        string[] open = ["--vault", family["vault.json"], "--root", family["key.pem"]];
        foreach (string device in new[] { "laptop", "empty" })
        {
            Expect.Says(Passport, await family.AnnaAsync(device, null, ["vault", "get", "passport.txt", "--out", "-", .. open]));
            Expect.Says(
                " read passport.txt",
                await family.AnnaAsync(device, null, ["vault", "history", "--keys", vault.KeysFile, .. open])
            );
        }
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
        JsonObject place = new()
        {
            ["vault_id"] = WitnessedVault.Name,
            ["address"] = vault.Address,
            ["ca_file"] = "ca.pem",
        };
        await File.WriteAllTextAsync(Path.Combine(realm.Folder, "vault.json"), place.ToJsonString());
        return tokens;
    }

    [GeneratedRegex("(?<=class=\"secret\">)[^<]+")]
    private static partial Regex Code();

    [GeneratedRegex("(?<=class=\"fingerprint\">)[^<]+")]
    private static partial Regex Fingerprint();

    /// <summary>The devices of Anna, and of those who hold her sheets.</summary>
    private sealed class Family(Realm realm, string tokens)
    {
        private string? _fingerprint;

        internal string Program { get; set; } = Programs.Custody;

        internal string this[string file] => Path.Combine(realm.Folder, file);

        internal async Task SetUpAsync(string device)
        {
            _fingerprint ??= (string?)
                JsonNode.Parse((await OnAsync(device, null, "set", "fingerprint", realm.SetFile, "--json")).Output)!["fingerprint"];
            Expect.Success(await OnAsync(device, null, "setup", realm.SetFile, "--fingerprint", _fingerprint!));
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
            ChildProcess.RunAsync(Program, words, new Dictionary<string, string> { ["XDG_STATE_HOME"] = this[$"devices/{device}"] }, input);
    }
}
