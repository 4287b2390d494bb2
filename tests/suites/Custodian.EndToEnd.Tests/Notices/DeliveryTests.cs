using System.Text.Json;
using Custodian.EndToEnd.Tests.Failover;
using Custodian.EndToEnd.Tests.Failover.Servers;
using Custodian.Protocol.Wire;
using Custodian.Vault;
using VaultWire = Custodian.Vault.Protocol.Wire;

namespace Custodian.EndToEnd.Tests.Notices;

/// <summary>Real servers send to a real mail server and a real verifier, while any of them is killed or frozen.</summary>
[Collection(RegionFactAttribute.Collection)]
public sealed class DeliveryTests(ITestOutputHelper output)
{
    private const string NotDelivered = "a notice was not delivered";

    [Fact]
    public async Task Notices_OfNodeAndVaultKilledBetweenEventAndDelivery_AllArrive()
    {
        await using Realm realm = await Realm.CreateAsync(1);
        await using WitnessedVault vault = await WitnessedVault.CreateAsync(realm, nodesKeys: null);
        await using var mail = new MailServer(realm);
        await using var webhook = new WebhookVerifier(realm);
        NodeProcess node = realm.Nodes[0];
        realm.Expected.Add(NotDelivered);
        Task StartAsync() =>
            Task.WhenAll(
                node.StartAsync([.. mail.Settings, .. webhook.SettingsOfNode]),
                vault.StartAsync(null, [.. mail.Settings, .. webhook.SettingsOfVault])
            );
        await StartAsync();
        using SoloUser user = await SoloUser.EnrolAsync(realm, node);
        await GuessAsync(realm, user, "refused@example.com", "at-node@example.com");
        await ResetAsync(realm, vault, "at-vault@example.com");

        await Task.WhenAll(node.KillAsync(), vault.Process.KillAsync());
        await vault.Process.DisposeAsync();
        await Task.WhenAll(mail.StartAsync(), webhook.StartAsync());
        await StartAsync();

        ReceivedMail[] mails = await mail.UntilAsync(all => all.Length >= 4);
        Assert.Equal([2, 2], mails.CountBy(one => one.To).Select(count => count.Value));
        Assert.Equal(3, mails.DistinctBy(one => one.Subject).Count());
        await Task.WhenAll(
            webhook.UntilAsync("key.attempts"),
            webhook.UntilAsync("vault.reset"),
            webhook.UntilAsync("addresses.changed", 2)
        );
        await node.LoggedAsync("refuses a mail with status 550");
        Assert.DoesNotContain("@example.com", node.Logs + vault.Process.Output.SoFar, StringComparison.Ordinal);
    }

    [Fact]
    [Trait("Stage", "endtoend-notices")]
    public async Task Command_ThatDestroysAnAccountWhileTheNodeIsDown_IsToldOfAfterTheStart()
    {
        await using Realm realm = await Realm.CreateAsync(1);
        await using var mail = new MailServer(realm, "tls");
        NodeProcess node = realm.Nodes[0];
        node.Reconfigure(settings => Apply(settings, mail.Settings));
        await Task.WhenAll(mail.StartAsync(), node.StartAsync());
        using SoloUser user = await SoloUser.EnrolAsync(realm, node);
        await SetAddressesAsync(realm, user.Caller, "anna@example.com");
        await mail.UntilAsync(all => all.Length == 1);
        Expect.Success(await node.StopAsync());

        string[] account = ["--set", realm.SetId, "--issuer", realm.Issuer.Name, "--subject", user.Caller.Subject!];
        Expect.Success(await node.RunAsync(["account", "destroy", "--yes", .. account]));
        await node.StartAsync();

        await mail.UntilAsync(all => all.DistinctBy(one => one.Subject).Count() == 2);
    }

    /// <summary>The record needs two of three nodes. One of them retires, and one is among twenty that are gone.</summary>
    [Fact]
    [Trait("Stage", "endtoend-notices")]
    public async Task Node_WhoseSetHasRetiredAndGoneNodes_MailsTheOwnerOnceAndCountsTheRecord()
    {
        const string Stored = "all reminders to renew are stored";
        await using Realm realm = await Realm.CreateAsync(3, threshold: 2);
        await using var mail = new MailServer(realm);
        NodeProcess node = realm.Nodes[0];
        node.Reconfigure(settings => Apply(settings, mail.Settings));
        await Task.WhenAll([mail.StartAsync(), .. realm.Nodes.Select(one => one.StartAsync())]);
        await realm.EnrolAsync("anna", "a secret of hers", realm.NewKey());
        using RawCaller anna = realm.CallerFor(node, "anna");
        await SetAddressesAsync(realm, anna, "anna@example.com");
        Expect.Success(await node.StopAsync());

        await ShrinkSetAsync(realm, node);
        await node.StartAsync();
        await mail.UntilAsync(all => all.Any(one => one.Subject.StartsWith("Please unlock", StringComparison.Ordinal)));
        await node.LoggedAsync(Stored);
        Expect.Success(await node.StopAsync());
        await node.StartAsync();
        await node.LoggedAsync(Stored);

        JsonNode status = JsonNode.Parse(Expect.Success(await node.StatusAsync("--json")).Output)!;

        // The departures cause no warning. The only one is that this set file does not name the test's certificate authority.
        string warning = (string)Assert.Single(status["warnings"]!.AsArray())!;
        Assert.Contains("lacks the certificate of the issuer", warning, StringComparison.Ordinal);
        Assert.Equal(21, status["departures"]!.AsArray().Count);
        Assert.Equal(2, status["departures"]!.AsArray().Count(one => (int)one!["records"]!["at_threshold"]! == 1));
        Assert.DoesNotContain("gone-", (await node.RunAsync("doctor", "--json")).Output + node.Logs, StringComparison.Ordinal);

        // A second reminder would wait for its day in this table.
        using Microsoft.Data.Sqlite.SqliteConnection database = Database.Open(node.DatabaseFile);
        using Microsoft.Data.Sqlite.SqliteCommand waiting = database.CreateCommand();
        waiting.CommandText = "SELECT count(*) FROM notice_mails WHERE events > 0 AND due_ms > last_ms";
        Assert.Equal(0L, await waiting.ExecuteScalarAsync());
    }

    /// <summary>The sender waits longer than the test does. So a call that waited for it would never end.</summary>
    [Fact]
    [Trait("Stage", "endtoend-notices")]
    public async Task Calls_WhileTheMailServerIsFrozen_AreAnswered_AndTheMetricsShowWhatWaits()
    {
        await using Realm realm = await Realm.CreateAsync(1);
        await using var mail = new MailServer(realm);
        await using var webhook = new WebhookVerifier(realm);
        await Task.WhenAll(mail.StartAsync(), webhook.StartAsync());
        mail.Process.Pause();
        NodeProcess node = realm.Nodes[0];
        await node.StartAsync([.. mail.Settings, "notices:mail:wait_s=600", .. webhook.SettingsOfNode, MetricsPage.Setting]);
        using SoloUser user = await SoloUser.EnrolAsync(realm, node);
        await GuessAsync(realm, user, "anna@example.com");

        await MetricsPage.UntilAsync(node, page => page["custodian_notices_waiting", "\"mail\""] == 2);
        await user.AssertRecoversAsync();
        await webhook.UntilAsync("key.recovered");

        Assert.True((await MetricsPage.ReadAsync(node))["custodian_notices_age_seconds", "\"mail\""] > 0);
        Assert.Empty(mail.Mails);
        mail.Process.Continue();
        await mail.UntilAsync(all => all.Length == 2);
    }

    [Fact]
    [Trait("Stage", "endtoend-notices")]
    public async Task Notices_OfANodeKilledAgainAndAgainWhileItSends_AllArrive()
    {
        const int Users = 60;
        await using Realm realm = await Realm.CreateAsync(1);
        await using var mail = new MailServer(realm);
        await using var webhook = new WebhookVerifier(realm);
        NodeProcess node = realm.Nodes[0];
        realm.Expected.Add(NotDelivered);
        string[] settings = [.. mail.Settings, .. webhook.SettingsOfNode];
        await node.StartAsync(settings);
        for (int i = 0; i < Users; i++)
        {
            using SoloUser user = await SoloUser.EnrolAsync(realm, node);
            await GuessAsync(realm, user, $"user-{i}@example.com");
        }

        await node.KillAsync();
        await Task.WhenAll(mail.StartAsync(), webhook.StartAsync());
        foreach (int arrived in (int[])[1, 30, 51, 90])
        {
            await node.StartAsync(settings);
            await mail.UntilAsync(all => Different(all) >= arrived);
            await node.KillAsync();
        }

        await node.StartAsync(settings);
        ReceivedMail[] mails = await mail.UntilAsync(all => Different(all) == 2 * Users);
        string[] posts = await webhook.UntilAsync("key.attempts", Users);
        Assert.Equal(Users, posts.Distinct().Count());
        output.WriteLine($"{mails.Length} mails for {2 * Users} notices");
    }

    [RegionFact]
    [Trait("Stage", "endtoend-notices")]
    public async Task Notices_OfReplicasThatAreKilledInTurn_AreSentByTheOneThatIsLeft()
    {
        await using Region region = await Region.StartSmallAsync(output);
        Realm realm = region.Realm;
        await using var mail = new MailServer(realm);
        await using var webhook = new WebhookVerifier(realm);
        (Replica first, Replica second) = (region.Node.Replicas[0], region.Node.Replicas[1]);
        region.Expected.Add(NotDelivered);
        realm.Nodes[0].Reconfigure(settings => Apply(settings, [.. mail.Settings, .. webhook.SettingsOfNode]));
        await Task.WhenAll(first.KillAsync(), second.KillAsync());
        await first.RepairAsync();
        realm.Route(realm.Nodes[0], first.Address);
        await WitnessedNodes.UntilSaysAsync(first.Address, "ready\n");
        using SoloUser anna = await SoloUser.EnrolAsync(realm, realm.Nodes[0]);
        await GuessAsync(realm, anna, "anna@example.com");

        // Only the leader tries, so this shows that the first one leads.
        await Eventually.HoldsAsync(() => first.Lines.Any(line => line.Contains(NotDelivered, StringComparison.Ordinal)));
        await second.RepairAsync();
        await first.KillAsync();
        await Task.WhenAll(mail.StartAsync(), webhook.StartAsync());
        await Task.WhenAll(mail.UntilAsync(all => Different(all) == 2), webhook.UntilAsync("key.attempts"));

        // The first one comes back, takes the calls, and does not lead.
        await first.RepairAsync();
        await region.ReadyAsync();
        using SoloUser ben = await SoloUser.EnrolAsync(realm, realm.Nodes[0]);
        await GuessAsync(realm, ben, "ben@example.com");
        await Task.WhenAll(mail.UntilAsync(all => Different(all) == 4), webhook.UntilAsync("key.attempts", 2));
        await region.Database.Primary.UntilAsync<int>("SELECT 1 WHERE NOT EXISTS (SELECT 1 FROM custodian.notice_mails WHERE events > 0)");
    }

    /// <summary>Gives the first node a servers.json in which it is the only present one.</summary>
    private static async Task ShrinkSetAsync(Realm realm, NodeProcess node)
    {
        IEnumerable<(string Id, string Address)> entries = Enumerable
            .Range(1, 19)
            .Select(n => $"gone-{n}")
            .Append(realm.Nodes[2].NodeId)
            .Select(id => (id, $"https://{id}.invalid:443"))
            .Concat(realm.Nodes.Take(2).Select(one => (one.NodeId, one.Address)));
        var nodes = entries.Select(one => new
        {
            node_id = one.Id,
            region = "eu",
            @operator = one.Id,
            address = one.Address,
            retired = one.Id != node.NodeId,
        });
        string file = realm.NewFile("servers.json");
        await File.WriteAllTextAsync(
            file,
            $$"""
            {
              "issuers": [{ "issuer": "{{realm.Issuer.Name}}", "client_ids": ["app"] }],
              "sets": [{
                "set_id": "{{realm.SetId}}", "threshold": 1, "allow_dominant_operator": true, "nodes": {{JsonSerializer.Serialize(nodes)}}
              }],
              "log_keys": {{Expect.Success(await node.RunAsync("log", "keys", "--json")).Output}}
            }
            """
        );
        node.Reconfigure(settings => settings["deployment"] = file);
    }

    private static int Different(ReceivedMail[] mails) => mails.DistinctBy(mail => (mail.To, mail.Subject)).Count();

    /// <summary>Puts settings of the form <c>name=value</c> into a configuration file. A name may have colons there, too.</summary>
    private static void Apply(JsonObject configuration, string[] settings) =>
        Array.ForEach(settings, setting => configuration[setting.Split('=')[0]] = setting.Split('=', 2)[1]);

    private static async Task SetAddressesAsync(Realm realm, RawCaller caller, params string[] addresses) =>
        await caller.Client.SetAddressesAsync(
            new SetAddressesRequest
            {
                SetId = realm.SetId,
                Addresses = { addresses },
                Language = "en",
            },
            caller.Headers
        );

    /// <summary>Causes <c>addresses.changed</c> and <c>key.attempts</c>.</summary>
    private static async Task GuessAsync(Realm realm, SoloUser user, params string[] addresses)
    {
        await SetAddressesAsync(realm, user.Caller, addresses);
        for (int i = 0; i < 4; i++)
        {
            await user.Record.EvaluateAsync(user.Record.NewAttempt());
        }
    }

    /// <summary>Causes <c>addresses.changed</c> and <c>vault.reset</c>.</summary>
    private static async Task ResetAsync(Realm realm, WitnessedVault vault, string address)
    {
        await WitnessedVault.PutAsync(await vault.OpenAsync(new MemoryVaultStore()), "a letter");
        using var caller = new RawCaller(vault.Address, realm.CaFile, () =>
            realm.Issuer.TokenFor(WitnessedVault.Name, "anna", claims => claims["scope"] = "vault")
        );
        var request = new VaultWire.SetAddressesRequest
        {
            VaultId = WitnessedVault.Name,
            Addresses = { address },
            Language = "en",
        };
        await new VaultWire.Vault.VaultClient(caller.Channel).SetAddressesAsync(request, caller.Headers);
        await VaultClient.ResetAsync(vault.OptionsFor("anna"));
    }
}
