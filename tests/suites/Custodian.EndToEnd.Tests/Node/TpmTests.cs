using System.Diagnostics;
using Custodian.Client.Tests.Cli;
using Microsoft.Data.Sqlite;

namespace Custodian.EndToEnd.Tests.Node;

/// <summary>The life of real nodes on swtpm.</summary>
public sealed class TpmTests
{
    [Fact]
    public async Task Recover_TpmAndItsMachineDestroyed_NeedsAndGetsTheShareOfTheRestoredNode()
    {
        using Swtpm tpm = await Swtpm.StartAsync();
        await using Realm realm = await Realm.StartAsync(2, hsm: number => number == 1 ? TpmNode.On(tpm.Tcti) : null);
        NodeProcess lost = realm.Nodes[0];
        (string key, string backup, string clone) = (realm.NewKey(), realm.NewFile("backup.db"), lost.TakeClone(realm));
        await realm.EnrolAsync("alice", "right secret", key);
        Assert.Equal(await File.ReadAllBytesAsync(key), await RecoverAsync(realm));
        Expect.Success(await lost.RunAsync("backup", "--to", backup));

        await lost.KillAsync();
        tpm.Dispose();
        Directory.Delete(Path.Combine(lost.Folder, "data"), recursive: true);
        File.Delete(Path.Combine(lost.Folder, "pin"));
        await Assert.ThrowsAnyAsync<Client.CustodyException>(() => RecoverAsync(realm));

        using Swtpm next = await Swtpm.StartAsync();
        await using NodeProcess restored = OnNewMachine(realm, lost, next);
        Expect.Says("run 'custodian keys import'", Expect.ExitCode(1, await restored.RunAsync("restore", "--from", backup)));
        Expect.Success(await restored.KeysAsync(clone, "import"));
        Expect.Success(await restored.RestoreAsync(backup));
        await restored.StartAsync();
        realm.Route(lost, restored.Address);

        Assert.Equal(await File.ReadAllBytesAsync(key), await RecoverAsync(realm));
    }

    [Fact]
    [Trait("Stage", "endtoend-hsm")]
    public async Task Verify_TpmIsSlowerThanACallMayWait_OpensEveryRecord()
    {
        using Swtpm tpm = await Swtpm.StartAsync();
        await using Realm realm = await StartAsync(tpm);
        for (int users = 0; users < 8; users++)
        {
            (await SoloUser.EnrolAsync(realm, realm.Nodes[0])).Dispose();
        }

        ProcessOutcome verified = await realm.Nodes[0].RunAsync("verify", "--hsm", "--json", "--override", "hsm:wait_ms=1");

        Assert.Equal(8, (int)JsonNode.Parse(Expect.Success(verified).Output)!["sealed_parts_opened"]!);
    }

    [Fact]
    [Trait("Stage", "endtoend-hsm")]
    public async Task Status_AnotherProgramHasUsedUpTheSessions_NamesTheCommandThatFreesThem()
    {
        using Swtpm tpm = await Swtpm.StartAsync();
        await using Realm realm = await Realm.CreateAsync(1, hsm: _ => TpmNode.On(tpm.Tcti));
        for (int sessions = 0; (await tpm.ToolAsync("startauthsession", "-S", $"session-{sessions}")).Status == 0; sessions++) { }

        ProcessOutcome refused = await realm.Nodes[0].StatusAsync();
        Assert.Equal(0, (await tpm.ToolAsync("flushcontext", "-s")).Status);

        Expect.Says("used up the TPM's sessions; end those programs, and run 'tpm2_flushcontext -s'", refused);
        Expect.Says("passes its test", await realm.Nodes[0].StatusAsync());
    }

    [Fact]
    [Trait("Stage", "endtoend-hsm")]
    public async Task Serve_TpmIsClearedMeanwhile_SaysSoInTheFirstError()
    {
        using Swtpm tpm = await Swtpm.StartAsync();
        await using Realm realm = await StartAsync(tpm);
        realm.Expected.Add("HSM");
        await realm.Nodes[0].UsesAsync("custodian/seal/1");

        await tpm.ToolAsync("clear");

        await realm.Nodes[0].LoggedAsync("the HSM failed its test");
        string line = realm.Nodes[0].Complaints.First(line => line.Contains("the HSM failed its test", StringComparison.Ordinal));
        Assert.Contains("cleared", line, StringComparison.Ordinal);
        Assert.DoesNotContain("CK_RV", line, StringComparison.Ordinal);
    }

    [Fact]
    [Trait("Stage", "endtoend-hsm")]
    public async Task Import_AfterAMistakenInitOnANewMachine_NamesTheWayOut()
    {
        using Swtpm tpm = await Swtpm.StartAsync();
        await using Realm realm = await Realm.CreateAsync(1, hsm: _ => TpmNode.On(tpm.Tcti));
        NodeProcess node = realm.Nodes[0];
        (string clone, string backup, string data) = (node.TakeClone(realm), realm.NewFile("backup.db"), Path.Combine(node.Folder, "data"));
        Expect.Success(await node.RunAsync("backup", "--to", backup));
        await tpm.ToolAsync("clear");
        Directory.Delete(data, recursive: true);
        ProcessOutcome status = await node.StatusAsync();
        Expect.Success(await node.RunWithInputAsync(TpmNode.Passphrase, "init"));

        Expect.Says("move all files out of the data folder", Expect.ExitCode(1, await node.KeysAsync(clone, "import")));
        Directory.Move(data, realm.NewFile("mistaken"));

        Expect.Success(await node.KeysAsync(clone, "import"));
        Expect.Success(await node.RestoreAsync(backup));
        Expect.Says("run 'custodian keys import' with its newest clone file", status);
    }

    [Fact]
    [Trait("Stage", "endtoend-hsm")]
    public async Task Restore_WithAFormerCloneFile_FailsEveryCheckAndServesOnlyOlderRecords()
    {
        const string NewPassphrase = "other words that the leaver never saw";
        using Swtpm tpm = await Swtpm.StartAsync();
        await using Realm realm = await Realm.StartAsync(1, hsm: _ => TpmNode.On(tpm.Tcti));
        Array.ForEach(["custodian/wrap/2", "refund", "HSM_UNAVAILABLE", "is a copy"], realm.Expected.Add);
        NodeProcess node = realm.Nodes[0];
        (string former, string backup) = (node.TakeClone(realm), realm.NewFile("backup.db"));
        string[] rotate = ["keys", "rotate", "--purpose", "wrap", "--new-passphrase", "--clone", former];
        using SoloUser older = await SoloUser.EnrolAsync(realm, node);
        Expect.Says(
            "the same as",
            Expect.ExitCode(2, await node.RunWithInputAsync($"{TpmNode.Passphrase}\n{TpmNode.Passphrase}\n", rotate))
        );
        Expect.Success(await node.RunWithInputAsync($"{TpmNode.Passphrase}\r\n{NewPassphrase}\r\n", rotate));
        string newest = node.TakeClone(realm);
        await node.UsesAsync("custodian/wrap/2");
        using SoloUser newer = await SoloUser.EnrolAsync(realm, node);
        Expect.Success(await node.RunAsync("backup", "--to", backup));
        await node.StopAsync();
        await tpm.ToolAsync("clear");
        Directory.Delete(Path.Combine(node.Folder, "data"), recursive: true);

        Expect.Says("a file with a higher number", Expect.Success(await node.KeysAsync(former, "import")));
        Expect.Says("with the newest clone file", Expect.ExitCode(5, await node.RunAsync("restore", "--from", backup)));
        Expect.Success(await node.RestoreAsync(backup, "--with-findings"));
        await node.StartAsync(MetricsPage.Setting);

        await MetricsPage.UntilAsync(node, page => page["custodian_keys_unusable"] == 1);
        Expect.Says("recoveries of 1 record fail", Expect.ExitCode(5, await node.StatusAsync()));
        Expect.Says("recoveries of 1 record fail", Expect.ExitCode(5, await node.RunAsync("doctor")));
        await older.AssertEvaluatesAsync();

        Expect.Says("the passphrase does not open", Expect.ExitCode(1, await node.KeysAsync(newest, "import")));
        Expect.Success(await node.RunWithInputAsync(NewPassphrase, "keys", "import", "--clone", newest));
        await MetricsPage.UntilAsync(node, page => page["custodian_keys_unusable"] == 0);
        Expect.Success(await node.StatusAsync());
        await newer.AssertEvaluatesAsync();
    }

    [Fact]
    [Trait("Stage", "endtoend-hsm")]
    public async Task Keys_RotatedResealedAndRetired_KeepRecordsAndTheLastCloneFileHasThem()
    {
        using Swtpm tpm = await Swtpm.StartAsync();
        await using Realm realm = await StartAsync(tpm);
        NodeProcess node = realm.Nodes[0];
        (string first, string before) = (node.TakeClone(realm), realm.NewFile("before.db"));
        Expect.Success(await node.RunAsync("backup", "--to", before));
        Expect.Says("name it with --clone", Expect.ExitCode(2, await node.RunAsync("keys", "rotate", "--purpose", "wrap")));
        string clone = await ChangeAsync(first, "rotate", "--purpose", "seal");
        Expect.Success(await node.RunAsync("keys", "reseal"));
        await node.LoggedAsync("own secrets were resealed under custodian/seal/2");
        clone = await ChangeAsync(await ChangeAsync(clone, "rotate", "--purpose", "audit"), "rotate", "--purpose", "wrap");
        await node.UsesAsync("custodian/wrap/2");
        using SoloUser user = await SoloUser.EnrolAsync(realm, node);
        await node.StopAsync();
        LetTimePass(node);

        foreach (string purpose in (string[])["seal", "wrap", "audit"])
        {
            clone = await ChangeAsync(clone, "retire", "--purpose", purpose, "--version", "1", "--yes");
        }

        Expect.Says("lacks the key", Expect.ExitCode(1, await node.RunAsync("verify", "--file", before)));
        Expect.Says("is outdated", Expect.ExitCode(1, await node.KeysAsync(first, "import")));
        await tpm.ToolAsync("clear");
        Expect.Says("custodian/seal/2, custodian/wrap/2, custodian/audit/2\n", Expect.Success(await node.KeysAsync(clone, "import")));
        await node.StartAsync();
        Assert.Equal(1U, await user.AssertEvaluatesAsync());
        Expect.Success(await node.RunAsync("verify", "--hsm"));

        async Task<string> ChangeAsync(string former, params string[] command)
        {
            Expect.Says("copy it to a safe place", Expect.Success(await node.KeysAsync(former, command)));
            return node.TakeClone(realm);
        }
    }

    [Fact]
    [Trait("Stage", "endtoend-hsm")]
    public async Task Evaluate_TpmFailsAndThenIsCleared_IsRefundedAndServesAgainAfterAnImport()
    {
        using Swtpm tpm = await Swtpm.StartAsync();
        await using Realm realm = await StartAsync(tpm);
        Array.ForEach(["the HSM", "refund", "HSM_UNAVAILABLE"], realm.Expected.Add);
        NodeProcess node = realm.Nodes[0];
        using SoloUser user = await SoloUser.EnrolAsync(realm, node);

        // The TPM fails only once the attempt is charged. Before that, a failed health check would keep the call out.
        tpm.Before = code => code == TpmExchange.EcdhZGen && IsCharged(node) ? 0x101U : 0;
        Assert.Equal("HSM_UNAVAILABLE", (await WireRefusal.OfAsync(user.Record.EvaluateAsync(user.Record.NewAttempt()))).Reason);
        tpm.Before = _ => 0;
        Assert.Equal(0U, (await user.Record.StatusAsync()).AttemptsUsed);
        Expect.Says("Refunded", Expect.Success(await node.RunAsync("audit", "--json")));

        await tpm.ToolAsync("clear");
        await node.LoggedAsync("it was cleared");
        Expect.Says("it was cleared", Expect.ExitCode(5, await node.RunAsync("doctor")));
        Assert.Equal("HSM_UNAVAILABLE", (await WireRefusal.OfAsync(user.Record.EvaluateAsync(user.Record.NewAttempt()))).Reason);
        Expect.Success(await node.KeysAsync(node.TakeClone(realm), "import"));

        await Eventually.HoldsAsync(async () => (await node.StatusAsync()).ExitCode == 0);
        Assert.Equal(1U, await user.AssertEvaluatesAsync());
    }

    [Fact]
    [Trait("Stage", "endtoend-hsm")]
    public async Task Commands_WrongPinDeviceKindOrPassphrase_NameTheCauseAndLoseNothing()
    {
        using Swtpm tpm = await Swtpm.StartAsync();
        OtherHsm hsm = TpmNode.On(tpm.Tcti) with { Input = "\uFEFF Cafe\u0301 au lait in the morning \r\n" };
        await using Realm realm = await Realm.CreateAsync(1, hsm: _ => hsm);
        NodeProcess node = realm.Nodes[0];
        Expect.Says("is still on this machine", Expect.ExitCode(4, await node.StatusAsync()));
        Expect.Says("is still on this machine", Expect.Success(await node.RunAsync("doctor")));
        (string clone, string pin, string device) = (node.TakeClone(realm), realm.NewFile("pin"), realm.NewFile("tpmrm0"));
        await File.WriteAllTextAsync(pin, "another PIN that is long enough");
        File.SetUnixFileMode(pin, UnixFileMode.UserRead);
        string onToken = node.ChangeConfiguration(c =>
            c["hsm"] = new JsonObject
            {
                ["module"] = NodeProcess.SoftHsm,
                ["token"] = "custodian",
                ["pin_file"] = pin,
            }
        );

        Expect.Says("refuses the PIN", Expect.ExitCode(6, await node.RunAsync("serve", "--override", $"hsm:pin_file={pin}")));
        Expect.Says($"no device {device}", Expect.ExitCode(1, await node.RunAsync("serve", "--override", $"hsm:tcti=device:{device}")));
        Expect.Says("keeps its kind of HSM for life", Expect.ExitCode(1, await node.RunWithAsync(onToken, "serve")));
        Expect.Says("the passphrase does not open", Expect.ExitCode(1, await node.KeysAsync(clone, "import")));
        Expect.Says("needs a passphrase", Expect.ExitCode(2, await node.RunWithInputAsync("", "keys", "import", "--clone", clone)));

        Expect.Success(await node.RunWithInputAsync("Caf\u00E9 au lait in the morning", "keys", "import", "--clone", clone));
        await node.StartAsync();
        Assert.DoesNotContain("clone file", Expect.Success(await node.StatusAsync()).Output, StringComparison.Ordinal);
    }

    [Fact]
    [Trait("Stage", "endtoend-hsm")]
    public async Task Init_AtATerminal_AsksTwiceShowsNothingAndCanBeRepeated()
    {
        using Swtpm tpm = await Swtpm.StartAsync();
        await using Realm realm = await Realm.CreateAsync(1);
        string folder = Directory.CreateDirectory(realm.NewFile("machine")).FullName;
        await using NodeProcess node = NodeProcess.BeforeInit("node-2.eu", "eu", folder, realm.Surroundings, TpmNode.On(tpm.Tcti));
        using var terminal = new PseudoTerminal();

        Expect.Says("a node can serve", Expect.Success(await node.RunAsync("doctor")));
        Expect.Says("16 characters or more", Expect.ExitCode(2, await node.RunWithInputAsync("too short\n", "init", "--tpm")));
        Assert.DoesNotContain(
            "words",
            await TypeAsync("six other words, by mistake", "the two passphrases differ"),
            StringComparison.Ordinal
        );
        Assert.Empty(await tpm.PersistentAsync());
        Assert.DoesNotContain("words", await TypeAsync($"{TpmNode.Passphrase}x\x7f", "custodian serve"), StringComparison.Ordinal);

        Expect.Success(await node.KeysAsync(node.TakeClone(realm), "import"));

        async Task<string> TypeAsync(string again, string outcome)
        {
            string script =
                $"exec setsid --ctty --wait {Programs.Custodian} init --tpm --config {node.ConfigFile} <{terminal.Path} >{terminal.Path} 2>&1";
            using Process init = Process.Start("/bin/sh", ["-c", script]);
            await terminal.SeeAsync("characters or more: ");
            terminal.Type($"{TpmNode.Passphrase}\r");
            await terminal.SeeAsync("The same again: ");
            terminal.Type($"{again}\r");
            string screen = await terminal.SeeAsync(shown => shown.Contains(outcome, StringComparison.Ordinal), outcome);
            await init.WaitForExitAsync();
            return screen;
        }
    }

    [Fact]
    [Trait("Stage", "endtoend-hsm")]
    public async Task Replicas_EachOnItsOwnTpm_ShareRecordsAndUseANewKeyOnceAllHaveIt()
    {
        using Swtpm tpm = await Swtpm.StartAsync();
        using Swtpm second = await Swtpm.StartAsync();
        await using Realm realm = await Realm.CreateAsync(1);
        string folder = Directory.CreateDirectory(realm.NewFile("machine")).FullName;
        await using NodeProcess one = NodeProcess.BeforeInit(realm.Nodes[0].NodeId, "eu", folder, realm.Surroundings, TpmNode.On(tpm.Tcti));
        one.Reconfigure(OnPostgres);
        Expect.Success(await one.RunWithInputAsync(TpmNode.Passphrase, "init"));
        string clone = one.TakeClone(realm);
        await using NodeProcess two = OnNewMachine(realm, one, second);
        Expect.Success(await two.KeysAsync(clone, "import"));
        await Task.WhenAll(one.StartAsync(), two.StartAsync());
        await Task.WhenAll(one.UsesAsync("custodian/wrap/1"), two.UsesAsync("custodian/wrap/1"));

        Task<ProcessOutcome> rotation = one.KeysAsync(clone, "rotate", "--purpose", "wrap");
        await Eventually.HoldsAsync(() => File.ReadAllText(Path.Combine(folder, "data", "tpm-keys.json")).Contains("\"generation\": 2"));
        Assert.Contains("unlisted", Expect.Success(await one.RunAsync("keys", "list")).Output, StringComparison.Ordinal);
        Expect.Success(await two.KeysAsync(Assert.Single(Directory.GetFiles(Path.Combine(folder, "data"), "tpm-clone-*")), "import"));

        Expect.Says("run 'custodian keys import' there", Expect.Success(await rotation));
        await Task.WhenAll(one.UsesAsync("custodian/wrap/2"), two.UsesAsync("custodian/wrap/2"));
        using SoloUser user = await SoloUser.EnrolAsync(realm, one);
        using RawCaller caller = user.CallerAt(two);
        SoloRecord.Attempt attempt = user.Record.NewAttempt();
        Assert.Equal(user.Record.Mask, attempt.Blinded.MaskOf((await user.Record.Through(caller).EvaluateAsync(attempt)).Evaluated));

        string[] destroy = ["account", "destroy", "--all", "--yes", "--issuer", realm.Issuer.Name, "--subject", user.Caller.Subject!];
        Expect.Says("until you retire each wrap key", Expect.Success(await one.RunAsync(destroy)));
    }

    /// <summary>With the driver in its own process, the node's map of memory shows every library that it needs.</summary>
    [Fact]
    [Trait("Stage", "endtoend-hsm")]
    public async Task Serve_OnAToken_LoadsNoLibraryOfAnotherKind()
    {
        await using Realm realm = await Realm.StartAsync(1, settings: ["hsm:isolation=in_process"]);
        using SoloUser user = await SoloUser.EnrolAsync(realm, realm.Nodes[0]);

        string loaded = await File.ReadAllTextAsync($"/proc/{realm.Nodes[0].Process.Id}/maps");

        Assert.Contains("libsofthsm2", loaded, StringComparison.Ordinal);
        Assert.DoesNotMatch("libtss2|AWSSDK", loaded);
    }

    private static Task<Realm> StartAsync(Swtpm tpm) => Realm.StartAsync(1, hsm: _ => TpmNode.On(tpm.Tcti));

    /// <summary>The new machine has only the node's settings and certificate.</summary>
    private static NodeProcess OnNewMachine(Realm realm, NodeProcess node, Swtpm tpm)
    {
        NodeProcess moved = node.MovedTo(Directory.CreateDirectory(realm.NewFile("machine")).FullName);
        moved.Reconfigure(c => (c["hsm"]!["tcti"], c["hsm"]!["pin_file"]) = (tpm.Tcti, "pin"));
        return moved;
    }

    private static void OnPostgres(JsonObject configuration)
    {
        string server = Environment.GetEnvironmentVariable("TESTS_POSTGRES")!;
        int patience = (int)Patience.Limit.TotalMilliseconds;
        configuration["database"] = JsonNode.Parse(
            $$"""
            { "postgres": {
                "hosts": "{{server}}:{{File.ReadAllText(
                    Path.Combine(server, "port")
                ).Trim()}}", "database": "custodian", "user": "custodian",
                "schema": "tpm_{{RandomNumberGenerator.GetHexString(16, lowercase: true)}}", "accept_unnoticed_rollback": true,
                "idle_write_ms": {{patience}}, "commit_wait_ms": {{patience}}, "lease_ms": {{patience}}
            } }
            """
        );
    }

    internal static async Task<byte[]> RecoverAsync(Realm realm)
    {
        await using Client.CustodianClient device = realm.Client("alice");
        using Client.RecoverResult recovered = await device.RecoverAsync("right secret");
        return recovered.PrivateKey.Span.ToArray();
    }

    private static bool IsCharged(NodeProcess node) => (long)Execute(node, "SELECT count(*) FROM records WHERE last_sequence > 0")! > 0;

    private static void LetTimePass(NodeProcess node) => Execute(node, "UPDATE key_uses SET first_ms = first_ms - 3600000");

    private static object? Execute(NodeProcess node, string sql)
    {
        using SqliteConnection connection = Database.Open(node.DatabaseFile);
        using SqliteCommand command = connection.CreateCommand();
        command.CommandText = sql;
        return command.ExecuteScalar();
    }
}
