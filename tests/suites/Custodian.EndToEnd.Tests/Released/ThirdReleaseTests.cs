using static Custodian.EndToEnd.Tests.Released.Release;

namespace Custodian.EndToEnd.Tests.Released;

/// <summary>Data that the programs of commit 469ac0ce stored. Every later version must open it. README.md describes the data.</summary>
public sealed class ThirdReleaseTests : IAsyncLifetime
{
    private const string PassportSha256 = "a521ec94def54ab9aca4206cde661f09322b628478810d1038c697e4259db9cb";
    private const string ScanSha256 = "87710cfd0a44234fd49b726150e01e65c76759486ba655fae87a5025c4f9fd8b";

    private readonly Release _release = CopyOf("469ac0ce", new DateTimeOffset(2026, 12, 26, 22, 0, 0, TimeSpan.Zero));

    public ValueTask InitializeAsync() => ValueTask.CompletedTask;

    public async ValueTask DisposeAsync() => await _release.DisposeAsync();

    [FakeClockFact]
    public async Task Nodes_OfTheThirdRelease_GiveBackTheKeysOfCommandAndBrowser()
    {
        await _release.StartNodesAsync();

        await _release.AssertRecoversAsync("anna", "four words make sense", "reference.pem");
        await _release.AssertRecoversAsync("clara", "Clara zählt vier Wörter", "clara-root.key");

        await _release.StopAsync();
    }

    /// <summary>No command names custodians, vault or key. So each needs what <c>custody setup</c> and <c>enroll</c> have stored.</summary>
    [FakeClockFact]
    [Trait("Stage", "endtoend-rest")]
    public async Task Device_OfTheThirdRelease_KnowsItsServersAndItsKeyAndChecksBothHistories()
    {
        await Task.WhenAll(_release.StartNodesAsync(), _release.StartVaultAsync());
        _release.UpdateSetup("anna");

        JsonNode ofKey = Json(await AtHomeAsync("history", "--json"));
        JsonNode ofVault = Json(await AtHomeAsync("vault", "history", "--json"));
        string first = Expect.Success(await AtHomeAsync("vault", "get", "Address", "--version", "1")).Output.TrimEnd();
        Expect.Success(await AtHomeAsync("vault", "receipt", "Passport", "--out", _release["receipt-again.json"]));
        Expect.Success(await AtHomeAsync("vault", "put", "--name", "New", "--text", "new"));

        Assert.Equal(2, ofKey["signed_by"]!.AsArray().Count);
        Assert.Equal("stored enrolled recovered stored enrolled recovered removed", EventsOf(ofKey));
        Assert.True((bool)ofVault["signature_checked"]!);
        Assert.Equal(
            "keys_changed put put put keyring_changed keyring_changed keyring_changed keys_changed put put put "
                + "put put granted granted granted granted withdrawn read",
            EventsOf(ofVault)
        );
        Assert.Equal("1 High Street", first);
        Assert.Equal("new", await GetAsync("new", "anna", "reference.pem", "New"));
        await AssertVerifiesAsync("receipt-again.json", "application-1");
        await _release.StopAsync();
    }

    [FakeClockFact]
    public async Task Vault_OfTheThirdRelease_KeepsItemsGrantsAndThePasskeysSlot()
    {
        await _release.StartVaultAsync();

        await GetAsync("new", "anna", "reference.pem", "Passport", "--out", _release["passport"]);
        await GetAsync("new-clara", "clara", "clara-root.key", "Scan", "--out", _release["scan"]);
        string granted = await GetAsync("bank", "bank", "bank-root.key", "--from", "Anna", "--grant", "cHVJKOsQIlapO3Wf96xANQ");
        string answered = await GetAsync("bank", "bank", "bank-root.key", "--from", "Anna", "--grant", "Uln_SOiyXZ7_FsxvZJtz5Q");
        string[] withdrawn = ["get", "--from", "Anna", "--grant", "p9CNqajnx4F9hIdiNncmbg"];
        ProcessOutcome refused = await _release.CustodyVaultAsync("bank", "bank", "bank-root.key", withdrawn);
        byte[] slots = await _release.CallVaultAsync("clara", "GetSlots");
        await _release.StopAsync();

        Assert.Equal([PassportSha256, ScanSha256], new[] { "passport", "scan" }.Select(_release.Sha256Of));
        Assert.Equal(("1990-04-17", "Anna Example"), (granted, answered));
        Assert.NotEqual(0, refused.ExitCode);
        Assert.Contains("withdr", refused.Error, StringComparison.Ordinal);
        Assert.Contains(
            await File.ReadAllTextAsync(_release["clara-slot.jws"]),
            Encoding.Latin1.GetString(slots),
            StringComparison.Ordinal
        );
        Assert.Empty(Json(await _release.AtVaultAsync("verify", "--json"))["findings"]!.AsArray());
    }

    [FakeClockFact]
    public async Task Receipts_OfTheThirdRelease_Verify()
    {
        await AssertVerifiesAsync("receipt-anna.json", "application-1");
        await AssertVerifiesAsync("receipt-clara.json", "application-2");
    }

    /// <summary>The oldest first.</summary>
    private static string EventsOf(JsonNode history) =>
        string.Join(' ', history["events"]!.AsArray().Select(entry => (string)entry!["event"]!).Reverse());

    private Task<ProcessOutcome> AtHomeAsync(params string[] command) => _release.AsSetUpAsync("anna", "anna", command);

    private async Task<string> GetAsync(string device, string user, string root, params string[] what) =>
        Expect.Success(await _release.CustodyVaultAsync(device, user, root, ["get", .. what])).Output.TrimEnd();

    private async Task AssertVerifiesAsync(string receipt, string reference)
    {
        string[] verify = ["vault", "receipt", "verify", _release[receipt], "--keys", _release["vault-keys.json"], "--json"];
        Assert.Contains(reference, Expect.Success(await _release.OfflineAsync("nobody", verify)).Output, StringComparison.Ordinal);
    }
}
