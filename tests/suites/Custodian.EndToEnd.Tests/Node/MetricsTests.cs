using System.Net;

namespace Custodian.EndToEnd.Tests.Node;

/// <summary>Tests the metrics that a node gives to Prometheus and to a collector.</summary>
[Trait("Stage", "endtoend-node")]
public sealed class MetricsTests(MetricsTests.MeasuredNode measured) : IClassFixture<MetricsTests.MeasuredNode>
{
    private const string AllDeposits = "method=\"Deposit\",le=\"+Inf\"";

    [Fact]
    public async Task Metrics_OfANodeThatHasServed_TellItsStateAndItsCalls()
    {
        Realm realm = measured.Realm;
        NodeProcess node = realm.Nodes[0];
        await realm.EnrolAsync("user", "a secret", realm.NewKey());
        Expect.Success(await node.RunAsync("backup", "--to", realm.NewFile("backup")));

        MetricsPage page = await MetricsPage.UntilAsync(node, read => read.Text.Contains(AllDeposits, StringComparison.Ordinal));

        Assert.Equal(1, page["custodian_ready"]);
        Assert.InRange(page["custodian_certificate_left_days"], 1, 30);
        Assert.Equal(0, page["custodian_certificate_refused"]);
        Assert.Equal(1, page["custodian_issuer_keys", realm.Issuer.Name]);
        Assert.InRange(page["custodian_backup_age_seconds"], 0, 600);
        Assert.InRange(page["custodian_disk_free_bytes"], 1, double.MaxValue);
        Assert.Equal(0, page["custodian_store_commit_failures_total"]);
        Assert.Equal(0, page["custodian_store_tampered_total"]);
        Assert.Equal(0, page["custodian_hsm_pin_refused"]);
        Assert.Equal(1, page["custodian_hsm_starts_total"]);
        Assert.Equal(0, page["custodian_hsm_failures_total", "Died"]);
        Assert.Equal(1, page["custodian_calls_total", "Deposit"]);
        Assert.InRange(page["custodian_call_duration_seconds_bucket", "method=\"Deposit\",le=\"10\""], 0, 1);
        Assert.Equal(1, page["custodian_call_duration_seconds_bucket", AllDeposits]);
    }

    [Fact]
    public async Task Metrics_HsmProcessKilled_CountTheFailure()
    {
        await using Realm realm = await StartAsync(MetricsPage.Setting);
        NodeProcess node = realm.Nodes[0];
        realm.Expected.Add("the HSM process");
        realm.Expected.Add("the HSM failed its test");

        (await HsmHostProcess.OfAsync(node)).Kill();
        MetricsPage page = await MetricsPage.UntilAsync(node, read => read["custodian_hsm_starts_total"] == 2);

        Assert.Equal(1, page["custodian_hsm_failures_total", "Died"]);
    }

    [Fact]
    public async Task Metrics_ThatAlertsAskFor_AreThoseOfALiveNodeOrReplica()
    {
        string[] asked = AlertsTests.Metrics();
        await using WitnessedVault vault = await WitnessedVault.CreateAsync(measured.Realm, nodesKeys: null, OnSharedServers);
        await using var mail = new MailServer(measured.Realm);
        await vault.StartAsync(settings: [MetricsPage.Setting, .. mail.Settings]);

        MetricsPage node = await MetricsPage.WithProviderKeysAsync(measured.Realm.Nodes[0]);
        MetricsPage replica = await MetricsPage.ReadAsync(vault.Process);

        Assert.NotEmpty(asked);
        Assert.Empty(asked.Except(node.Names).Except(replica.Names));
        Assert.Equal(1, replica["custodian_replica_connected"]);
        Assert.Equal(1, replica["custodian_replicas_live"]);
        // A replica cannot know of PostgreSQL's backups, so this metric would raise its alert for ever.
        Assert.DoesNotContain("custodian_backup_age_seconds", replica.Names);
    }

    [Fact]
    public async Task MetricsAddress_OfANode_HasNothingElse()
    {
        Realm realm = measured.Realm;
        Uri metrics = await MetricsPage.AddressAsync(realm.Nodes[0]);
        using var handler = new SocketsHttpHandler { SslOptions = RawCaller.Trust(realm.CaFile) };
        using var http = new HttpClient(handler);

        foreach (
            Uri other in new[] { new Uri(metrics, "/readyz"), new Uri(metrics, "/"), new Uri(new Uri(realm.Nodes[0].Address), "/metrics") }
        )
        {
            using HttpResponseMessage answer = await http.GetAsync(other);
            Assert.Equal(HttpStatusCode.NotFound, answer.StatusCode);
        }
    }

    [Fact]
    public async Task Serve_MetricsAddressIsTaken_NamesTheSetting()
    {
        Realm realm = measured.Realm;
        Uri taken = await MetricsPage.AddressAsync(realm.Nodes[0]);
        string copy = await realm.Nodes[0].CopyDataAsync();

        ProcessOutcome outcome = await realm.Nodes[0].RunWithAsync(copy, "serve", "--override", $"metrics:listen={taken.Authority}");

        Expect.ExitCode(1, outcome);
        Expect.Says($"another process listens at {taken.Authority}; name another address as 'metrics:listen'", outcome);
    }

    [Fact]
    public async Task Metrics_WithACollector_AreSentThereAtTheLatestWhenTheNodeStops()
    {
        await using Collector collector = await Collector.StartAsync();
        await using Realm realm = await StartAsync($"otlp:endpoint={collector.Address}");

        Expect.Success(await realm.Nodes[0].StopAsync());

        (string path, byte[] body) = await collector.First.WaitAsync(Patience.Limit, TimeProvider.System);
        Assert.Equal("/opentelemetry.proto.collector.metrics.v1.MetricsService/Export", path);
        string text = Encoding.Latin1.GetString(body);
        Assert.Contains("custodian.ready", text, StringComparison.Ordinal);
        Assert.Contains(realm.Nodes[0].NodeId, text, StringComparison.Ordinal);
    }

    [Fact]
    public async Task Status_IssuerWithoutKeys_SaysSoAndTheNodeStaysReady()
    {
        await using Realm realm = await StartAsync(MetricsPage.Setting);
        NodeProcess node = realm.Nodes[0];
        realm.Expected.Add("lists no key that can be used");
        string jwks = Path.Combine(node.Folder, "jwks.json");
        await File.WriteAllTextAsync($"{jwks}.new", """{"keys":[]}""");
        File.Move($"{jwks}.new", jwks, overwrite: true);

        JsonNode status = JsonNode.Parse(Expect.Success(await node.StatusAsync("--json")).Output)!;

        Assert.Equal("ready", (string?)status["serving"]);
        Assert.Equal((realm.Issuer.Name, 0), ((string?)status["issuers"]![0]!["issuer"], (int)status["issuers"]![0]!["keys"]!));
        Assert.True((DateTime)status["certificate_ends"]! > TimeProvider.System.GetUtcNow().UtcDateTime);
        Assert.Equal(0, (await MetricsPage.ReadAsync(node))["custodian_issuer_keys"]);
    }

    /// <summary>Gives a vault a schema and a prefix of its own at the servers that tests/run.sh --all has started.</summary>
    private static void OnSharedServers(JsonObject vault)
    {
        string postgres = Environment.GetEnvironmentVariable("TESTS_POSTGRES")!;
        string s3 = Environment.GetEnvironmentVariable("TESTS_S3")!;
        string name = $"metrics_{RandomNumberGenerator.GetHexString(16, lowercase: true)}";
        vault["database"] = new JsonObject
        {
            ["postgres"] = new JsonObject
            {
                ["hosts"] = $"{postgres}:{File.ReadAllText(Path.Combine(postgres, "port"))}",
                ["database"] = "custodian",
                ["user"] = "custodian",
                ["schema"] = name,
                ["idle_write_ms"] = (int)Patience.Limit.TotalMilliseconds,
                ["commit_wait_ms"] = (int)Patience.Limit.TotalMilliseconds,
            },
        };
        vault["contents"] = new JsonObject
        {
            ["s3"] = new JsonObject
            {
                ["endpoint"] = File.ReadAllText(Path.Combine(s3, "endpoint")),
                ["bucket"] = "custodian",
                ["prefix"] = name,
                ["access_key_id"] = File.ReadAllText(Path.Combine(s3, "access-key-id")),
                ["secret_key_file"] = Path.Combine(s3, "secret-key"),
                ["silence_s"] = (int)Patience.Limit.TotalSeconds,
            },
        };
    }

    private static async Task<Realm> StartAsync(string setting)
    {
        string[] parts = setting.Split('=');
        string[] names = parts[0].Split(':');
        return await Realm.StartAsync(1, prepare: node => node.Reconfigure(c => c[names[0]] = new JsonObject { [names[1]] = parts[1] }));
    }

    /// <summary>A node with a metrics page for tests that only read it. Only one of them may enrol, because it counts the calls.</summary>
    public sealed class MeasuredNode : IAsyncLifetime
    {
        private DiscoveredIssuer _issuer = null!;

        internal Realm Realm { get; private set; } = null!;

        /// <inheritdoc/>
        public async ValueTask InitializeAsync()
        {
            using TokenIssuer tokens = new();
            _issuer = await DiscoveredIssuer.StartAsync(tokens.Jwks);
            Realm = await Realm.StartAsync(
                1,
                prepare: node => node.Reconfigure(c => c["issuers"]!.AsArray().Add(new JsonObject { ["issuer"] = _issuer.Name })),
                settings: [MetricsPage.Setting]
            );
        }

        /// <inheritdoc/>
        public async ValueTask DisposeAsync()
        {
            await Realm.DisposeAsync();
            await _issuer.DisposeAsync();
        }
    }
}
