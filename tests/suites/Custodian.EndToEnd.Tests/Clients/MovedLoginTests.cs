using System.Text.RegularExpressions;
using Custodian.Client;

namespace Custodian.EndToEnd.Tests.Clients;

/// <summary>Tests an issuer that moves, with <c>custody</c>, real nodes and a real vault.</summary>
public sealed partial class MovedLoginTests
{
    private const string Second = "https://second.test.example";
    private const string Secret = "four words make sense";
    private const string Passport = "P-1234567";

    /// <summary>The first move keeps access tokens. The second goes to a real provider, and to the bound login.</summary>
    [OidcProviderFact]
    [Trait("Stage", "endtoend-rest")]
    public async Task Custody_LoginMovesTwice_KeyVaultSharesSheetAndAddressStay()
    {
        await using Realm realm = await Realm.CreateAsync(nodes: 2, threshold: 2);
        await using MailServer mail = new(realm);
        await using WitnessedVault vault = await WitnessedVault.CreateAsync(realm, nodesKeys: null);
        realm.Expected.Add("sheets:shortest_wait_s");
        await mail.StartAsync();
        Company company = new(realm, vault, mail);
        JsonObject continues = new() { ["issuer"] = realm.Issuer.Name, ["subject_claim"] = "former_sub" };
        await company.ServeAsync(Issuer(realm.Issuer.Name));
        await company.PublishAsync(company.Login(realm.Issuer.Name), "anna", "ben");
        await company.DoAsync("anna", Secret, "enroll", "--new-key", company["anna.pem"]);
        await company.DoAsync("ben", Secret, "enroll", "--new-key", company["ben.pem"]);
        await company.DoAsync("anna", null, "notices", "add", "anna@example.com");
        await company.MeetAsync("anna", "ben");
        await company.MeetAsync("ben", "anna");
        await company.ShareAsync("anna", "ben", "Passport", Passport);
        await company.DoAsync("anna", null, "sheet", "make", company["sheet.html"], "--trusted", "--wait", "1s");

        // The operator replaces the issuer, and has not read the manual.
        Expect.Says("give the new issuer 'continues'", await vault.RunAsync("status", "--override", $"issuers:0:issuer={Second}"));
        Expect.Says("give the new issuer 'continues'", await vault.RunAsync("doctor", "--override", $"issuers:0:issuer={Second}"));
        Expect.Says("give the new issuer 'continues'", await realm.Nodes[0].StatusAsync("--override", $"issuers:0:issuer={Second}"));
        Expect.Says("give the new issuer 'continues'", await realm.Nodes[0].RunAsync("doctor", "--override", $"issuers:0:issuer={Second}"));

        // Only the servers know of the move.
        await company.ServeAsync(Issuer(Second, continues));
        company.Issuer = Second;
        await company.PublishAsync(company.Login(Second), "anna");
        Expect.Says("this server has 'continues'", Expect.ExitCode(6, await company.RunAsync("anna", null, "status")));
        Expect.Says("this server has 'continues'", Expect.ExitCode(6, await company.RunAsync("anna", null, "vault", "list")));

        await company.PublishAsync(company.Login(Second, continues), "anna", "ben");
        await company.DoAsync("anna", Secret, "check");
        Expect.Says("anna@example.com", await company.DoAsync("anna", null, "notices"));
        Expect.Says(Passport, await company.DoAsync("ben", null, "vault", "get", "--from", "anna", "--out", "-"));
        await company.ShareAsync("ben", "anna", "Date of birth", "1990-04-17");
        Expect.Says("1990-04-17", await company.DoAsync("anna", null, "vault", "get", "--from", "ben", "--out", "-"));
        Expect.Says($"; continues {realm.Issuer.Name}", await realm.Nodes[0].StatusAsync());
        Assert.DoesNotContain("no issuer of this server", (await vault.RunAsync("status")).Output, StringComparison.Ordinal);

        // The sheet has the files and the fingerprint from before the move.
        await Eventually.HoldsAsync(async () => (await company.ClaimAsync()).ExitCode == 0);
        Assert.Contains(Passport, Directory.GetFiles(company["heir/vault"], "*", SearchOption.AllDirectories).Select(File.ReadAllText));
        await mail.UntilAsync(mails => mails.Any(sent => sent.Subject.Contains("recovery sheet", StringComparison.Ordinal)));

        await using OidcProvider provider = await OidcProvider.StartPlainAsync();
        JsonObject third = new() { ["issuer"] = provider.Issuer, ["continues"] = continues.DeepClone() };
        await company.ServeAsync(With(third, "client_ids", new JsonArray("custodian")));
        string fingerprint = await company.PublishAsync(With(With(third, "client_id", "custodian"), "bound", true));
        await using PersonAtTerminal laptop = await PersonAtTerminal.StartAsync(realm.NewFile("laptop"), "new-anna");
        await laptop.RunAsync($"custody setup {realm.SetFile}", ("fingerprint: ", fingerprint));
        await laptop.RunAsync("custody recover private.pem", ("secret: ", Secret));
        Assert.Contains(Passport, await laptop.RunAsync("custody vault get Passport --out -"), StringComparison.Ordinal);
    }

    private static JsonObject Issuer(string name, JsonObject? continues = null) =>
        With(new JsonObject { ["issuer"] = name, ["jwks_file"] = "jwks.json" }, "continues", continues);

    private static JsonObject With(JsonObject fields, string name, JsonNode? value)
    {
        JsonObject copy = fields.DeepClone().AsObject();
        if (value is not null)
        {
            copy[name] = value.DeepClone();
        }

        return copy;
    }

    [GeneratedRegex("(?<=class=\"secret\">)[^<]+")]
    private static partial Regex Code();

    [GeneratedRegex("(?<=class=\"fingerprint\">)[^<]+")]
    private static partial Regex Fingerprint();

    /// <summary>The servers, the published files, and a device for each person.</summary>
    private sealed class Company(Realm realm, WitnessedVault vault, MailServer mail)
    {
        /// <summary>The <c>iss</c> of people's tokens. The first issuer's key signs all of them.</summary>
        internal string Issuer { get; set; } = realm.Issuer.Name;

        internal string this[string file] => Path.Combine(realm.Folder, file);

        /// <summary>Starts all servers with this issuer alone. A server that runs already comes back at its address.</summary>
        internal async Task ServeAsync(JsonObject issuer)
        {
            bool runs = vault.Address.Length > 0;
            if (runs)
            {
                await Task.WhenAll([vault.StopAsync(), .. realm.Nodes.Select(node => node.StopAsync())]);
            }

            foreach (string file in realm.Nodes.Select(node => node.ConfigFile).Append(vault.ConfigFile))
            {
                JsonObject settings = JsonNode.Parse(await File.ReadAllTextAsync(file))!.AsObject();
                await File.WriteAllTextAsync(file, With(settings, "issuers", new JsonArray(issuer.DeepClone())).ToJsonString());
            }

            string[] listen = runs ? [$"listen={new Uri(vault.Address).Authority}"] : [];
            await Task.WhenAll([
                vault.StartAsync(settings: [.. mail.Settings, .. listen]),
                .. realm.Nodes.Select(node => node.StartAsync([.. mail.Settings, "sheets:shortest_wait_s=1"])),
            ]);
        }

        internal JsonObject Login(string issuer, JsonObject? continues = null) =>
            With(
                new JsonObject
                {
                    ["issuer"] = issuer,
                    ["client_id"] = "custody",
                    ["scope"] = "custody",
                    ["nodes"] = new JsonArray([
                        .. realm.Nodes.Select(n => new JsonObject { ["node_id"] = n.NodeId, ["audience"] = n.NodeId }),
                    ]),
                },
                "continues",
                continues
            );

        /// <summary>Publishes a login file, and has these people take it. Returns the fingerprint.</summary>
        internal async Task<string> PublishAsync(JsonObject login, params string[] people)
        {
            JsonObject place = new()
            {
                ["vault_id"] = WitnessedVault.Name,
                ["address"] = vault.Address,
                ["ca_file"] = "ca.pem",
            };
            await File.WriteAllTextAsync(this["vault.json"], place.ToJsonString());
            await File.WriteAllTextAsync(this[CustodianLogin.FileName], login.ToJsonString());
            string fingerprint = FieldOf(await OnAsync("operator", null, "set", "fingerprint", realm.SetFile, "--json"), "fingerprint");
            foreach (string person in people)
            {
                Expect.Success(await OnAsync(person, null, "setup", realm.SetFile, "--fingerprint", fingerprint, "--quiet"));
            }

            return fingerprint;
        }

        internal async Task<ProcessOutcome> RunAsync(string person, string? secret, params string[] words)
        {
            string tokens = realm.WriteTokens(person, Rename);
            await File.WriteAllTextAsync(
                tokens.Replace("{node_id}", WitnessedVault.Name, StringComparison.Ordinal),
                realm.Issuer.TokenFor(WitnessedVault.Name, person, Rename)
            );
            return await OnAsync(person, secret, [.. words, "--tokens", tokens, .. secret is null ? [] : new[] { "--secret-stdin" }]);

            void Rename(Dictionary<string, object?> claims)
            {
                (claims["iss"], claims["scope"]) = (Issuer, "custody vault");
                if (Issuer != realm.Issuer.Name)
                {
                    (claims["sub"], claims["former_sub"]) = ($"new-{person}", person);
                }
            }
        }

        internal async Task<ProcessOutcome> DoAsync(string person, string? secret, params string[] words) =>
            Expect.Success(await RunAsync(person, secret, words));

        internal async Task MeetAsync(string person, string other)
        {
            string invitation = FieldOf(await DoAsync(other, null, "vault", "contact", "--json"), "invitation");
            await DoAsync(person, null, "vault", "contact", "add", other, invitation);
        }

        /// <summary>Stores a fact, and shares it.</summary>
        internal async Task ShareAsync(string owner, string reader, string name, string text)
        {
            await DoAsync(owner, null, "vault", "put", "--name", name, "--text", text);
            string[] share = ["vault", "share", name, "--with", reader, "--for", "a journey", "--until", "2099-01-31"];
            await DoAsync(owner, null, [.. share, "--agree", FieldOf(await RunAsync(owner, null, [.. share, "--json"]), "agree")]);
        }

        /// <summary>Claims Anna's sheet with nothing but its page.</summary>
        internal async Task<ProcessOutcome> ClaimAsync()
        {
            string page = await File.ReadAllTextAsync(this["sheet.html"]);
            await File.WriteAllTextAsync(this["scan.txt"], page.Split("<pre hidden>")[1]);
            string[] from = ["--from", this["scan.txt"], "--fingerprint", Fingerprint().Match(page).Value];
            ProcessOutcome claimed = await OnAsync(
                "holder",
                Code().Match(page).Value,
                ["sheet", "claim", this["heir"], "--code-file", "-", .. from]
            );
            return claimed.ExitCode == 4 ? claimed : Expect.Success(claimed);
        }

        private static string FieldOf(ProcessOutcome outcome, string name) => (string)JsonNode.Parse(outcome.Output)![name]!;

        private Task<ProcessOutcome> OnAsync(string device, string? input, params string[] words) =>
            ChildProcess.RunAsync(
                Programs.Custody,
                words,
                new Dictionary<string, string> { ["XDG_STATE_HOME"] = this[$"devices/{device}"] },
                input
            );
    }
}
