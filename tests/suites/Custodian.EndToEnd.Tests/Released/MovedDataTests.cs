using static Custodian.EndToEnd.Tests.Released.Release;

namespace Custodian.EndToEnd.Tests.Released;

/// <summary>
/// The data of commit ff55629 moves to PostgreSQL and S3, and back. The clocks show the real time, because those servers do. So this test
/// leaves out the grant, which expires.
/// </summary>
[Trait("Stage", "endtoend-rest")]
public sealed class MovedDataTests : IAsyncLifetime
{
    private static readonly int PatienceMs = (int)Patience.Limit.TotalMilliseconds;

    private readonly Release _release = CopyOf("ff55629", TimeProvider.System.GetUtcNow());
    private readonly string _name = $"t{RandomNumberGenerator.GetHexString(16, lowercase: true)}";

    public ValueTask InitializeAsync() => ValueTask.CompletedTask;

    public async ValueTask DisposeAsync() => await _release.DisposeAsync();

    [FakeClockFact]
    public async Task Move_OfTheSecondReleaseToPostgresAndBack_GivesKeyAndVaultBackEachTime()
    {
        NameSharedServers();
        await MoveAsync("postgres");

        // Nothing may come from the former place any more.
        Array.ForEach(Directory.GetFiles(_release["vault/data/content"]), File.Delete);
        await ServeAsync("on PostgreSQL");
        await _release.StopAsync();

        await MoveAsync("sqlite");
        Assert.Contains("has moved to", Expect.ExitCode(1, await _release.AtVaultAsync("serve")).All, StringComparison.Ordinal);
        ForgetSharedServers();
        await ServeAsync("on SQLite");
        Assert.Equal("on PostgreSQL", await AnnaAsync("last", ["get", "on PostgreSQL"]));
        await _release.StopAsync();
    }

    private static string Server(string variable, string file = "") =>
        Path.Combine(Environment.GetEnvironmentVariable(variable) ?? throw new InvalidOperationException($"{variable} is not set"), file);

    private void NameSharedServers()
    {
        foreach ((int index, string node) in _release.Nodes.Index())
        {
            JsonObject database = Database($"{_name}_{index}");
            database["postgres"]!["accept_unnoticed_rollback"] = true;
            _release.Reconfigure(node, settings => settings["database"] = database);
        }

        var s3 = new JsonObject
        {
            ["endpoint"] = File.ReadAllText(Server("TESTS_S3", "endpoint")),
            ["bucket"] = "custodian",
            ["prefix"] = _name,
            ["access_key_id"] = File.ReadAllText(Server("TESTS_S3", "access-key-id")),
            ["secret_key_file"] = Server("TESTS_S3", "secret-key"),
            ["silence_s"] = PatienceMs / 1000,
        };
        _release.Reconfigure(node: null, settings =>
            (settings["database"], settings["contents"]) = (Database(_name), new JsonObject { ["s3"] = s3 })
        );
    }

    private void ForgetSharedServers()
    {
        foreach (string? node in (string?[])[.. _release.Nodes, null])
        {
            _release.Reconfigure(node, settings => Array.ForEach(["database", "contents"], name => settings.Remove(name)));
        }
    }

    private static JsonObject Database(string schema) =>
        new()
        {
            ["postgres"] = new JsonObject
            {
                ["hosts"] = $"{Server("TESTS_POSTGRES")}:{File.ReadAllText(Server("TESTS_POSTGRES", "port"))}",
                ["database"] = "custodian",
                ["user"] = "custodian",
                ["schema"] = schema,
                ["idle_write_ms"] = PatienceMs,
                ["commit_wait_ms"] = PatienceMs,
                ["lease_ms"] = PatienceMs,
            },
        };

    private async Task MoveAsync(string to)
    {
        foreach (string node in _release.Nodes)
        {
            Assert.True((bool)(await _release.AtNodeAsync(node, "move", "--to", to))["moved"]!);
        }

        Assert.True((bool)Json(await _release.AtVaultAsync("move", "--to", to, "--json"))["moved"]!);
    }

    /// <summary>Starts all servers. A new device recovers the key and opens the vault with it. Anna's own device stores an item.</summary>
    /// <param name="place">The name of the new device and of that item, and the item's text.</param>
    private async Task ServeAsync(string place)
    {
        await Task.WhenAll(_release.StartNodesAsync(), _release.StartVaultAsync());
        File.Delete(_release["back.pem"]);
        Expect.Success(
            await _release.CustodyAsync(place, "anna", ["recover", _release["back.pem"], "--secret-stdin"], "four words make sense")
        );
        Assert.Equal(await File.ReadAllBytesAsync(_release["reference.pem"]), await File.ReadAllBytesAsync(_release["back.pem"]));

        string passport = _release[$"passport {place}"];
        await AnnaAsync(place, ["get", "Passport", "--out", passport]);
        Assert.Equal(SecondReleaseTests.PassportSha256, Convert.ToHexStringLower(SHA256.HashData(await File.ReadAllBytesAsync(passport))));
        Assert.Equal("1 High Street", await AnnaAsync("anna", ["get", "Address", "--version", "1"]));
        Assert.True(
            (bool)
                JsonNode.Parse(await AnnaAsync("anna", ["history", "--keys", _release["vault-keys.json"], "--json"]))!["signature_checked"]!
        );
        await AnnaAsync("anna", ["put", "-", "--name", place], place);
    }

    private async Task<string> AnnaAsync(string device, string[] command, string? input = null) =>
        Expect.Success(await _release.CustodyVaultAsync(device, "anna", "back.pem", command, input)).Output.TrimEnd();
}
