using Microsoft.Data.Sqlite;

namespace Custodian.EndToEnd.Tests.Node;

/// <summary>Tests the errors that keep a node from starting, and their messages.</summary>
[Collection(SingleNode.Collection)]
[Trait("Stage", "endtoend-node")]
public sealed class StartTests(SingleNode one)
{
    [Fact]
    public async Task Serve_ManyMistakesInConfiguration_NamesEachOnce()
    {
        string file = ChangedConfiguration(c =>
        {
            c["node_id"] = "Node One";
            c["sets"] = new JsonArray("acme", "acme");
            c["listen"] = "everywhere";
            c["hsm"]!["module"] = "/nowhere/module.so";
            c["hsm"]!["sesions"] = "8";
            c["attempts"] = new JsonObject { ["free"] = "no" };
            c["issuers"] = new JsonArray(new JsonObject { ["issuer"] = "login.example" });
        });

        ProcessOutcome outcome = await RunAsync("serve", file);

        Expect.ExitCode(2, outcome);
        foreach (
            string setting in new[] { "node_id", "sets:1", "listen", "hsm:module", "hsm:sesions", "attempts:free", "issuers:0:issuer" }
        )
        {
            Assert.Single(outcome.Error.Split('\n'), line => line.StartsWith($"custodian: {setting}: ", StringComparison.Ordinal));
        }
    }

    [Fact]
    public async Task Serve_WrongPin_SaysSoAndDoesNotTryAgain()
    {
        string pin = Path.Combine(one.Node.Folder, "wrong-pin");
        await File.WriteAllTextAsync(pin, "00000000");
        File.SetUnixFileMode(pin, UnixFileMode.UserRead);

        ProcessOutcome outcome = await RunAsync("serve", await one.Node.CopyDataAsync(c => c["hsm"]!["pin_file"] = pin));

        Expect.ExitCode(6, outcome);
        Expect.Says("PIN", outcome);
        Expect.Says("tried once", outcome);
        Assert.DoesNotContain("00000000", outcome.Error + outcome.Output, StringComparison.Ordinal);
    }

    [Fact]
    public async Task Serve_PinThatOthersMayRead_IsRefusedWithTheCommandThatFixesIt()
    {
        string pin = Path.Combine(one.Node.Folder, "open-pin");
        File.Copy(Path.Combine(one.Node.Folder, "pin"), pin);
        File.SetUnixFileMode(pin, UnixFileMode.UserRead | UnixFileMode.OtherRead);

        ProcessOutcome outcome = await RunAsync("serve", await one.Node.CopyDataAsync(c => c["hsm"]!["pin_file"] = pin));

        Expect.ExitCode(1, outcome);
        Expect.Says($"chmod 600 {pin}", outcome);
    }

    [Fact]
    public async Task Serve_DatabaseOfANewerSchema_IsRefusedAndUntouched()
    {
        string data = await BackUpIntoAsync("newer");
        string database = Path.Combine(data, "custodian.db");
        await using (SqliteConnection connection = Database.Open(database))
        {
            await using SqliteCommand command = connection.CreateCommand();
            command.CommandText = "PRAGMA user_version = 9999";
            await command.ExecuteNonQueryAsync();
        }

        byte[] before = await File.ReadAllBytesAsync(database);

        ProcessOutcome outcome = await RunAsync("serve", ChangedConfiguration(c => c["data"] = data));

        Expect.ExitCode(1, outcome);
        Expect.Says("run the newer program", outcome);
        Assert.Equal(before, await File.ReadAllBytesAsync(database));
    }

    /// <summary>With another claim, each user would get a new account, and the node would not find the old records.</summary>
    [Fact]
    public async Task Serve_SubjectClaimOfAnIssuerChanged_IsRefusedWithWhyAndWhatToDo()
    {
        ProcessOutcome outcome = await RunAsync("serve", await one.Node.CopyDataAsync(c => c["issuers"]![0]!["subject_claim"] = "oid"));

        Expect.ExitCode(1, outcome);
        Expect.Says("issuers:0:subject_claim is 'oid'", outcome);
        Expect.Says("no user would find their account again; set it back to 'sub'", outcome);
    }

    /// <summary>A database of version 1.0 does not list the issuers of its accounts. All of its accounts are named by <c>sub</c>.</summary>
    [Fact]
    public async Task Serve_OlderDatabaseWithAccountsAndAnotherClaim_IsRefusedUntilItWasServedAsBefore()
    {
        await using Realm realm = await Realm.StartAsync(1);
        NodeProcess node = realm.Nodes[0];
        using (RawCaller caller = new(node.Address, realm.CaFile, () => realm.Issuer.TokenFor(node.NodeId, "user")))
        using (await SoloRecord.EnrolAsync(caller, realm.SetId, node.NodeId, realm.Issuer.Name, "user"))
        {
            Expect.Success(await node.StopAsync());
        }

        File.Delete(Path.Combine(node.Folder, "data", "subject-claims.json"));
        string withNewIssuer = node.ChangeConfiguration(c =>
            c["issuers"]!
                .AsArray()
                .Add(
                    new JsonObject
                    {
                        ["issuer"] = "https://new.example",
                        ["jwks_file"] = "jwks.json",
                        ["subject_claim"] = "oid",
                    }
                )
        );
        ProcessOutcome refused = await node.RunWithAsync(withNewIssuer, "serve");
        Expect.ExitCode(1, refused);
        Expect.Says("start the node once with the issuers that it had", refused);

        await node.StartAsync();
        Expect.Success(await node.StopAsync());
        File.Move(withNewIssuer, node.ConfigFile, overwrite: true);
        await node.StartAsync();
    }

    /// <summary>A backup has the accounts, but not the file that says which claim names them. So the configuration decides.</summary>
    [Fact]
    public async Task Serve_BackupOnANewMachine_GoesByTheClaimOfItsConfiguration()
    {
        (SoloRecord record, RawCaller caller) = await one.EnrolAsync();
        record.Dispose();
        caller.Dispose();
        string data = await BackUpIntoAsync("copied");
        await using NodeProcess twin = one.Node.Twin(c =>
        {
            c["data"] = data;
            c["issuers"]![0]!["subject_claim"] = "oid";
        });

        await twin.StartAsync();

        JsonNode kept = JsonNode.Parse(await File.ReadAllTextAsync(Path.Combine(data, "subject-claims.json")))!;
        Assert.Equal("oid", (string?)kept[one.Realm.Issuer.Name]);
    }

    /// <summary>
    /// An account's name follows from the issuer. If a company gives its login server a new name, every user has a new, empty account.
    /// </summary>
    [Fact]
    public async Task Serve_AFormerIssuerIsNotConfigured_WarnsThatItsUsersCannotRecover()
    {
        string data = await BackUpIntoAsync("renamed");
        await File.WriteAllTextAsync(Path.Combine(data, "subject-claims.json"), """{"https://former.example":"sub"}""");
        await using NodeProcess twin = one.Node.Twin(c => c["data"] = data);

        await twin.StartAsync();

        Assert.Contains("https://former.example is no issuer of this server any more", twin.Logs, StringComparison.Ordinal);
        Assert.DoesNotContain($"{one.Realm.Issuer.Name} is no issuer", twin.Logs, StringComparison.Ordinal);
    }

    [Fact]
    public async Task Init_Twice_IsRefusedAndChangesNothing()
    {
        ProcessOutcome outcome = await one.Node.RunAsync("init");

        Expect.ExitCode(1, outcome);
        Expect.Says("already", outcome);
    }

    [Fact]
    public async Task Serve_WithoutInit_SaysToInitialise()
    {
        string empty = Directory.CreateDirectory(Path.Combine(one.Node.Folder, "empty")).FullName;

        ProcessOutcome outcome = await RunAsync("serve", ChangedConfiguration(c => c["data"] = empty));

        Expect.ExitCode(1, outcome);
        Expect.Says("custodian init", outcome);
    }

    private async Task<string> BackUpIntoAsync(string name)
    {
        string data = Directory.CreateDirectory(Path.Combine(one.Node.Folder, name)).FullName;
        Expect.Success(await one.Node.RunAsync("backup", "--to", Path.Combine(data, "custodian.db")));
        return data;
    }

    private Task<ProcessOutcome> RunAsync(string command, string configuration) => one.Node.RunWithAsync(configuration, command);

    private string ChangedConfiguration(Action<JsonObject> change) => one.Node.ChangeConfiguration(change);
}
