using static Custodian.EndToEnd.Tests.Released.Release;

namespace Custodian.EndToEnd.Tests.Released;

/// <summary>Data that the programs of commit ff55629 stored. Every later version must open it. README.md describes the data.</summary>
public sealed class SecondReleaseTests : IAsyncLifetime
{
    internal const string PassportSha256 = "bd9e45d213c3b66234fc710cbdf67bfb0c5dd2938c8e74e4f3450f527a36f8ce";

    private readonly Release _release = CopyOf("ff55629", new DateTimeOffset(2026, 12, 25, 19, 0, 0, TimeSpan.Zero));

    public ValueTask InitializeAsync() => ValueTask.CompletedTask;

    public async ValueTask DisposeAsync() => await _release.DisposeAsync();

    [FakeClockFact]
    public async Task Nodes_OfTheSecondRelease_ProveTheirLogsAndGiveTheKeyBack()
    {
        await _release.StartNodesAsync();

        JsonNode history = Json(await _release.CustodyAsync("anna", "anna", ["history", "--keys", _release["log-keys.json"], "--json"]));
        Expect.Success(
            await _release.CustodyAsync("new", "anna", ["recover", _release["back.pem"], "--secret-stdin"], "four words make sense")
        );
        await _release.StopAsync();

        Assert.Equal(await File.ReadAllBytesAsync(_release["reference.pem"]), await File.ReadAllBytesAsync(_release["back.pem"]));
        Assert.Equal(["recovered", "enrolled", "stored"], Each(history["events"], "event"));
        Assert.Equal(_release.Nodes, history["signed_by"]!.AsArray().Select(node => (string)node!));

        // Only the state of custody tells that the recovery was this device's own.
        Assert.True((bool)history["events"]![0]!["from_this_device"]!);
        JsonNode verified = await _release.AtNodeAsync(_release.Nodes[0], "verify", "--hsm");
        Assert.Equal((true, 1), ((bool)verified["sound"]!, (int)verified["sealed_parts_opened"]!));
    }

    [FakeClockFact]
    public async Task Vault_OfTheSecondRelease_OpensItemsAndConsentsAndTakesAChange()
    {
        await _release.StartVaultAsync();

        await AssertHistoryAsync();
        await AssertNewDeviceGetsEverythingAsync();
        JsonNode asks = Json(await AnnaAsync("anna", ["asks", "--all", "--json"]));
        ProcessOutcome granted = await _release.CustodyVaultAsync("bank", "bank", "bank-root.key", ["get", "--from", "Anna"]);
        Expect.Success(await AnnaAsync("anna", ["put", "-", "--name", "New"], "new"));
        await _release.StopAsync();

        Assert.Equal(["date of birth"], Each(asks["asks"], "what"));
        Assert.Equal("1990-04-17", Expect.Success(granted).Output.TrimEnd());
        JsonNode verified = Json(await _release.AtVaultAsync("verify", "--json"));
        Assert.Equal((2, 5, 0), ((int)verified["accounts"]!, (int)verified["contents"]!, verified["findings"]!.AsArray().Count));
    }

    /// <summary>A device that cannot read its state begins again without a word. It would then trust an empty vault.</summary>
    [FakeClockFact]
    [Trait("Stage", "endtoend-rest")]
    public async Task Device_OfTheSecondRelease_NoticesThatTheVaultLostItsAccount()
    {
        Directory.Delete(_release["vault/data"], recursive: true);
        Expect.Success(await _release.AtVaultAsync("init"));
        await _release.StartVaultAsync();

        ProcessOutcome refused = await AnnaAsync("anna", ["list", "--json"]);

        Assert.Equal("account_gone", (string?)JsonNode.Parse(Expect.ExitCode(7, refused).Output)!["error"]);
    }

    private static string[] Each(JsonNode? list, string member) => [.. list!.AsArray().Select(entry => (string)entry![member]!)];

    private async Task AssertHistoryAsync()
    {
        JsonNode history = Json(await AnnaAsync("anna", ["history", "--keys", _release["vault-keys.json"], "--json"]));

        Assert.True((bool)history["signature_checked"]!);
        Assert.Equal(
            ["withdrawn", "granted", "put", "put", "read", "granted", "keyring_changed", "put", "put", "keys_changed"],
            Each(history["events"], "event")
        );
    }

    private async Task AssertNewDeviceGetsEverythingAsync()
    {
        Expect.Success(await AnnaAsync("new", ["export", _release["export"]]));

        byte[] passport = await File.ReadAllBytesAsync(Exported("attributes", "Passport * v1.jpg"));
        Assert.Equal(PassportSha256, Convert.ToHexStringLower(SHA256.HashData(passport)));
        Assert.Equal("1990-04-17", await File.ReadAllTextAsync(Exported("attributes", "Date of birth * v1")));
        Assert.Equal("1 High Street", await File.ReadAllTextAsync(Exported("attributes", "Address * v1")));
        Assert.Equal(12, new FileInfo(Exported("attributes", "Address * v2")).Length);

        string inForce = await File.ReadAllTextAsync(Exported("consents", "* 6Pr8q7OGoPMrW3jqoz-RJA.txt"));
        string withdrawn = await File.ReadAllTextAsync(Exported("consents", "* mTBxPqLKOuII8f-wcHC4gA.txt"));
        Assert.Contains("what for     to open an account", inForce, StringComparison.Ordinal);
        Assert.Contains("what for     to send letters", withdrawn, StringComparison.Ordinal);
    }

    private string Exported(string folder, string pattern) => Assert.Single(Directory.GetFiles(_release[$"export/{folder}"], pattern));

    private Task<ProcessOutcome> AnnaAsync(string device, string[] command, string? input = null) =>
        _release.CustodyVaultAsync(device, "anna", "reference.pem", command, input);
}
