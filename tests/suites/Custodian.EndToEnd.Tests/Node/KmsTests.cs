using System.Text.RegularExpressions;

namespace Custodian.EndToEnd.Tests.Node;

/// <summary>Tests real nodes whose keys are in moto. Faults and the states of keys come from the proxy in front of it.</summary>
[Trait("Stage", "endtoend-hsm")]
public sealed partial class KmsTests : IDisposable
{
    private const string Aliases = "alias/custodian/node-1_eu-west";
    private const string Unusable = "custodian_keys_unusable";

    private readonly Moto _moto = new();

    private OtherHsm Kms =>
        new(_ => new JsonObject
        {
            ["kind"] = "aws_kms",
            ["region"] = Moto.Region,
            ["endpoint"] = _moto.Endpoint,
        })
        {
            Environment = _moto.Environment,
        };

    public void Dispose() => _moto.Dispose();

    [Fact]
    public async Task Set_OneNodeOfEachKind_GivesTheKeyBackWithAllThreeShares()
    {
        using Swtpm tpm = await Swtpm.StartAsync();
        OtherHsm?[] kinds = [TpmNode.On(tpm.Tcti), Kms, null];
        await using Realm realm = await Realm.StartAsync(3, threshold: 3, hsm: number => kinds[number - 1]);
        string key = realm.NewKey();

        await realm.EnrolAsync("alice", "right secret", key);

        Assert.Equal(await File.ReadAllBytesAsync(key), await TpmTests.RecoverAsync(realm));
    }

    [Fact]
    public async Task Life_FromInitToRetiredKeys_KeepsTheRecordAndNeedsExactlyTheRightsInTheManual()
    {
        await using Realm realm = await Realm.CreateAsync(1, hsm: _ => Kms);
        NodeProcess node = realm.Nodes[0];
        HashSet<string> managing = TakeRights();
        await node.StartAsync();
        using SoloUser user = await SoloUser.EnrolAsync(realm, node);
        await user.AssertRecoversAsync();
        string backup = realm.NewFile("backup.db");
        Expect.Says("AWS KMS of eu-west-1", Expect.Success(await node.StatusAsync()));
        Expect.Says("in memory, because KMS only seals them", Expect.Success(await node.RunAsync("doctor")));
        Expect.Success(await node.RunAsync("backup", "--to", backup));
        HashSet<string> serving = TakeRights();

        Expect.Success(await node.RunAsync("keys", "rotate", "--purpose", "seal"));
        Expect.Success(await node.RunAsync("keys", "rotate", "--purpose", "audit"));
        await node.UsesAsync("custodian/audit/2");
        await node.StopAsync();
        Array.ForEach(Directory.GetFiles(Path.GetDirectoryName(node.DatabaseFile)!, "custodian.db*"), File.Delete);
        Expect.Success(await node.RestoreAsync(backup));
        Expect.Says("custodian/seal/2: the HSM has it, but the node makes no new data under it", await node.StatusAsync());
        Expect.Says("unlisted", Expect.Success(await node.RunAsync("keys", "list")));
        Expect.Success(await node.RunAsync("keys", "adopt", "--purpose", "seal", "--version", "2", "--yes"));
        Expect.Success(await node.RunAsync("keys", "adopt", "--purpose", "audit", "--version", "2", "--yes"));
        Expect.Success(await node.RunAsync("keys", "reseal"));
        await node.StartAsync(MetricsPage.Setting);
        await node.LoggedAsync("own secrets were resealed under custodian/seal/2");
        await MetricsPage.UntilAsync(node, page => page.Names.Contains("custodian_reseal_records_total"));
        await node.UsesAsync("custodian/audit/2");
        Expect.Success(await RetireAsync(node, "seal"));
        Expect.Success(await RetireAsync(node, "audit"));

        await user.AssertEvaluatesAsync();
        Assert.Equal(
            1,
            (int)JsonNode.Parse(Expect.Success(await node.RunAsync("verify", "--hsm", "--json")).Output)!["sealed_parts_opened"]!
        );
        Expect.Says("custodian/seal/1", Expect.ExitCode(1, await node.RunAsync("verify", "--file", backup)));
        managing.UnionWith(TakeRights());
        string[][] policies = PoliciesInTheManual();
        Assert.Equal(policies[0], serving.Order());
        Assert.Equal(policies[1], managing.Except(serving).Order());
    }

    [Fact]
    public async Task Evaluate_ThrottledOrUnderADisabledKey_IsRefundedAndTheGaugeShowsTheKey()
    {
        await using Realm realm = await Realm.StartAsync(1, hsm: _ => Kms, settings: [MetricsPage.Setting]);
        NodeProcess node = realm.Nodes[0];
        ExpectFailures(realm);
        using SoloUser user = await SoloUser.EnrolAsync(realm, node);

        _moto.Fault = call => call.Action == "Decrypt" ? KmsFault.Throttled : null;
        await AssertRefundedAsync(user);
        _moto.Fault = _ => null;
        await node.LoggedAsync("KMS throttles kms:Decrypt");
        await user.AssertRecoversAsync();

        Expect.Success(await node.RunAsync("keys", "rotate", "--purpose", "seal"));
        await node.UsesAsync("custodian/seal/2");
        await ChangeAsync("DisableKey", "seal/1");
        await AssertRefundedAsync(user);
        await MetricsPage.UntilAsync(node, page => page[Unusable] == 1);
        Expect.Says("the key is disabled; run 'aws kms enable-key", Expect.ExitCode(5, await node.RunAsync("doctor")));
        Assert.NotEqual(0, (await node.StatusAsync()).ExitCode);
        Expect.Says("the key is disabled", Expect.ExitCode(1, await node.RunAsync("verify", "--hsm")));

        await ChangeAsync("EnableKey", "seal/1");
        MetricsPage well = await MetricsPage.UntilAsync(node, page => page[Unusable] == 0);
        await user.AssertRecoversAsync();
        Assert.Equal(1, well["custodian_hsm_starts_total"]);
    }

    [Theory]
    [InlineData("seal/1", "custodian_ready", 0)]
    [InlineData("audit/1", Unusable, 1)]
    public async Task Serve_OnlyKeyOfAPurposeIsDisabled_ShowsInTheMetricOfAnAlertAndComesBack(string key, string metric, int alarming)
    {
        await using Realm realm = await Realm.StartAsync(1, hsm: _ => Kms, settings: [MetricsPage.Setting]);
        NodeProcess node = realm.Nodes[0];
        ExpectFailures(realm);
        using SoloUser user = await SoloUser.EnrolAsync(realm, node);

        await ChangeAsync("DisableKey", key);

        // After a failed call the node looks at its keys at once. An idle node takes a minute.
        await Record.ExceptionAsync(() => user.AssertEvaluatesAsync());
        await MetricsPage.UntilAsync(node, page => page[metric] == alarming);
        await ChangeAsync("EnableKey", key);
        await MetricsPage.UntilAsync(node, page => page["custodian_ready"] == 1 && page[Unusable] == 0);
        await user.AssertEvaluatesAsync();
    }

    [Fact]
    public async Task Replicas_OnPostgres_ServeOneRecordAndFollowARotation()
    {
        await using Realm realm = await Realm.CreateAsync(0);
        NodeProcess[] replicas = [BeforeInit(realm, "a"), BeforeInit(realm, "b")];
        await using NodeProcess first = replicas[0];
        await using NodeProcess second = replicas[1];
        Array.ForEach(replicas, replica => replica.Reconfigure(OnPostgres));
        Expect.Success(await first.RunAsync("init"));
        await Task.WhenAll(replicas.Select(replica => replica.StartAsync()));

        Expect.Success(await second.RunAsync("keys", "rotate", "--purpose", "seal"));
        await Task.WhenAll(replicas.Select(replica => replica.UsesAsync("custodian/seal/2")));
        using SoloUser user = await SoloUser.EnrolAsync(realm, first);

        using RawCaller caller = user.CallerAt(second);
        SoloRecord there = user.Record.Through(caller);
        SoloRecord.Attempt attempt = there.NewAttempt();
        Assert.Equal(user.Record.Mask, attempt.Blinded.MaskOf((await there.EvaluateAsync(attempt)).Evaluated));

        void OnPostgres(JsonObject settings)
        {
            string server = Environment.GetEnvironmentVariable("TESTS_POSTGRES")!;
            settings["database"] = new JsonObject
            {
                ["postgres"] = new JsonObject
                {
                    ["hosts"] = $"{server}:{File.ReadAllText(Path.Combine(server, "port"))}",
                    ["database"] = "custodian",
                    ["user"] = "custodian",
                    ["schema"] = $"kms_{Convert.ToHexStringLower(SHA256.HashData(Encoding.UTF8.GetBytes(realm.Folder)), 0, 10)}",
                    ["accept_unnoticed_rollback"] = true,
                    ["idle_write_ms"] = (int)Patience.Limit.TotalMilliseconds,
                    ["commit_wait_ms"] = (int)Patience.Limit.TotalMilliseconds,
                },
            };
        }
    }

    [Fact]
    public async Task Init_WithFlagsInterruptedBetweenTheAliases_SaysHowToGoOnAndCanBeRepeated()
    {
        await using Realm realm = await Realm.CreateAsync(0);
        NodeProcess node = BeforeInit(realm, "a");
        File.Delete(node.ConfigFile);
        string[] init =
        [
            .. $"init --set acme --region eu --operator Acme --node-id {node.NodeId} --aws-kms EU-West-1".Split(' '),
            .. (string[])["--tls-certificate", Path.Combine(node.Folder, "tls.pem"), "--tls-key", Path.Combine(node.Folder, "tls.key")],
            .. (string[])["--address", node.Address, "--ca", realm.CaFile, "--override", $"hsm:endpoint={_moto.Endpoint}"],
        ];
        _moto.Fault = call => (string?)call.Request["AliasName"] == $"{Aliases}/audit/1" ? KmsFault.Internal : null;
        Expect.Says("kms:CreateAlias", Expect.ExitCode(1, await node.RunAsync(init)));
        _moto.Fault = _ => null;

        Expect.Says($"--alias-name {Aliases}/seal/1", Expect.ExitCode(1, await node.RunAsync(init)));
        await _moto.AdministerAsync("DeleteAlias", new { AliasName = $"{Aliases}/seal/1" });
        ProcessOutcome made = Expect.Success(await node.RunAsync(init));

        Assert.Equal(made.Output, Expect.Success(await node.RunAsync(init)).Output);
        Assert.Equal("aws_kms", (string?)JsonNode.Parse(File.ReadAllText(node.ConfigFile))!["hsm"]!["kind"]);
        Assert.False(File.Exists(Path.Combine(node.Folder, "pin")));
    }

    [Fact]
    public async Task Doctor_WithoutCredentialsAndThenWithAWebIdentity_NamesTheCauseAndThenPasses()
    {
        await using Realm realm = await Realm.CreateAsync(0);
        NodeProcess node = BeforeInit(realm, "a");
        node.SetEnvironment("AWS_ACCESS_KEY_ID", "");
        node.SetEnvironment("AWS_SECRET_ACCESS_KEY", "");

        // If the SDK chose an address of AWS for STS, the request would end at this closed port.
        node.SetEnvironment("HTTPS_PROXY", $"http://{NodeProcess.FreeAddress()}");
        node.SetEnvironment("https_proxy", node.Environment["HTTPS_PROXY"]);
        node.SetEnvironment("no_proxy", "127.0.0.1");
        node.SetEnvironment("NO_PROXY", "127.0.0.1");
        Expect.Says("The AWS SDK gets no credentials", Expect.ExitCode(5, await node.RunAsync("doctor")));
        Assert.Empty(_moto.TakeCalls());

        node.SetEnvironment("AWS_WEB_IDENTITY_TOKEN_FILE", realm.NewFile("token"));
        node.SetEnvironment("AWS_ROLE_ARN", "arn:aws:iam::111122223333:role/made-up");
        await File.WriteAllTextAsync(node.Environment["AWS_WEB_IDENTITY_TOKEN_FILE"], "made-up");

        Expect.Says("none yet", Expect.Success(await node.RunAsync("doctor")));
        Assert.Equal(["sts", "ListAliases"], _moto.TakeCalls().Select(call => call.Action));
    }

    [Theory]
    [InlineData("hsm:region", "Ireland", "write its code, such as eu-west-1")]
    [InlineData("hsm:region", "eu-west-1a", "write its code, such as eu-west-1")]
    [InlineData("hsm:region", " ", "is missing")]
    [InlineData("hsm:endpoint", "http://0.0.0.0:PORT", "http is allowed on loopback only")]
    [InlineData("hsm:endpoint", "127.0.0.1:PORT", "must be https://HOST")]
    [InlineData("hsm:endpoint", "https://127.0.0.1:PORT/kms", "with no path")]
    public async Task Settings_Mistake_IsNamed(string setting, string value, string words)
    {
        await using Realm realm = await Realm.CreateAsync(0);
        NodeProcess node = BeforeInit(realm, "a");
        value = value.Replace("PORT", $"{new Uri(_moto.Endpoint).Port}", StringComparison.Ordinal);
        node.Reconfigure(settings => settings["hsm"]![setting["hsm:".Length..]] = value);

        ProcessOutcome refused = Expect.ExitCode(2, await node.RunAsync("doctor"));

        Expect.Says(setting, refused);
        Expect.Says(words, refused);
    }

    [Fact]
    public async Task Init_KmsListsTheNewAliasesAndThenLacksThemOnce_Waits()
    {
        await using Realm realm = await Realm.CreateAsync(0);
        (int aliases, int listsSince) = (0, 0);
        _moto.Fault = call =>
        {
            aliases += call.Action == "CreateAlias" ? 1 : 0;
            bool isStale = call.Action == "ListAliases" && aliases == 2 && ++listsSince == 2;
            return isStale ? new KmsFault(200, "an empty list") : null;
        };

        Expect.Success(await BeforeInit(realm, "a").RunAsync("init"));

        Assert.True(listsSince > 2);
    }

    private static void ExpectFailures(Realm realm)
    {
        foreach (string words in (string[])["KMS", "the key is disabled", "the HSM failed"])
        {
            realm.Expected.Add(words);
        }
    }

    private static async Task AssertRefundedAsync(SoloUser user)
    {
        Assert.Equal("HSM_UNAVAILABLE", (await WireRefusal.OfAsync(user.Record.EvaluateAsync(user.Record.NewAttempt()))).Reason);
        Assert.Equal(0U, (await user.Record.StatusAsync()).AttemptsUsed);
    }

    /// <summary>The command's clock is an hour ahead, because calls may still hold data under a key that was just replaced.</summary>
    private static Task<ProcessOutcome> RetireAsync(NodeProcess node, string purpose)
    {
        string[] retire = ["keys", "retire", "--purpose", purpose, "--version", "1", "--yes", "--config", node.ConfigFile];
        string[] later = FakeClock.Shifted(TimeSpan.FromHours(1)).Split(' ');
        return ChildProcess.RunAsync("env", [.. later, Programs.Custodian, .. retire], node.Environment);
    }

    /// <summary>The actions of each policy, in order.</summary>
    private static string[][] PoliciesInTheManual() =>
        [
            .. JsonBlock()
                .Matches(File.ReadAllText(Path.Combine(Programs.Root, "docs/operators/appendix/aws-kms.md")))
                .Select(block => JsonNode.Parse(block.Groups[1].Value)!["Statement"]!.AsArray())
                .Select(policy => policy.SelectMany(part => part!["Action"]!.AsArray().GetValues<string>()).Distinct().Order().ToArray()),
        ];

    /// <summary>The rights that the requests since the last call have needed. AWS asks for a further one if a new key has tags.</summary>
    private HashSet<string> TakeRights() =>
        [
            .. _moto
                .TakeCalls()
                .SelectMany(call =>
                    (string[])[$"kms:{call.Action}", $"kms:{(call.Request["Tags"] is null ? call.Action : "TagResource")}"]
                ),
        ];

    private NodeProcess BeforeInit(Realm realm, string folder) =>
        NodeProcess.BeforeInit("node-1.eu-west", "eu-west", Path.Combine(realm.Folder, folder), realm.Surroundings, Kms);

    private async Task ChangeAsync(string action, string key) =>
        await _moto.AdministerAsync(action, new { KeyId = await _moto.KeyIdAsync($"{Aliases}/{key}") });

    [GeneratedRegex("```json\n(.*?)```", RegexOptions.Singleline)]
    private static partial Regex JsonBlock();
}
