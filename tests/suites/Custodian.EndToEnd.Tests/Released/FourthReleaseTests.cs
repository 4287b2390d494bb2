using System.Buffers.Binary;
using System.Buffers.Text;
using Custodian.Vault.Protocol.Wire;
using static Custodian.EndToEnd.Tests.Released.Release;

namespace Custodian.EndToEnd.Tests.Released;

/// <summary>Data that the programs of commit 94357aa0 stored. Every later version must open it. README.md describes the data.</summary>
public sealed class FourthReleaseTests : IAsyncLifetime
{
    private const string PassportSha256 = "a8890a6fd2a09be593ebc6db2a0a138faa7659f406dbadb886d51537a71bac8e";

    private static readonly DateTimeOffset LoginsEnded = new(2026, 12, 29, 20, 19, 38, TimeSpan.Zero);

    private static readonly string[] Layout =
    [
        "folder Personal",
        "folder Personal/Facts",
        "folder Taxes",
        "folder Taxes/2026",
        "items /Note",
        "items Personal/Facts/Date of birth",
        "items Personal/Passport",
        "items Taxes/2026/Tax return",
        "trash Personal/Old address",
    ];

    private readonly Release _release = CopyOf("94357aa0", LoginsEnded.AddMinutes(10));

    public ValueTask InitializeAsync()
    {
        File.Copy(_release["deployment/out/1/servers.json"], _release["servers.json"]);
        _release.Update(_release["servers.json"]);
        _release.UpdateSetup("anna");
        return ValueTask.CompletedTask;
    }

    public async ValueTask DisposeAsync() => await _release.DisposeAsync();

    [FakeClockFact]
    public async Task Servers_OfTheFourthRelease_GiveBackTheKeyAndTheFoldersAndSendTheMailsThatWaited()
    {
        await StartAsync();

        await _release.AssertRecoversAsync("anna", "four words make sense", "reference.pem");
        JsonNode list = Json(await _release.CustodyVaultAsync("new-anna", "anna", "anna.back", ["list", "--json"]));
        JsonNode byDrawer = Json(await ClaimAsync("drawer", "--tokens", _release.WriteTokens("anna")));

        Assert.Equal(Layout, LayoutOf(list));
        Assert.Equal((1, true), ((int)byDrawer["number"]!, (bool)byDrawer["may_become_root"]!));
        Assert.Equal(_release.Sha256Of("reference.pem"), _release.Sha256Of("by-drawer/private.pem"));
        await _release.Mail!.UntilAsync(mails => _release.Nodes.All(node => mails.Any(mail => HasWaited(mail, node))));
        await _release.StopAsync();
    }

    [FakeClockFact]
    [Trait("Stage", "endtoend-rest")]
    public async Task Sheets_OfTheFourthReleaseForSomebodyElse_WaitAndThenGiveKeyAndVault()
    {
        await StartAsync();

        foreach (string sheet in (string[])["trusted", "web"])
        {
            ProcessOutcome claimed = Expect.ExitCode(4, await ClaimAsync(sheet));
            Expect.Says("sheet_waiting", claimed);
            await Eventually.HoldsAsync(async () => (claimed = await ClaimAsync(sheet)).ExitCode != 4);

            Expect.Success(claimed);
            Assert.Equal(_release.Sha256Of("reference.pem"), _release.Sha256Of($"by-{sheet}/private.pem"));
            Assert.Equal(
                PassportSha256,
                _release.Sha256Of(Directory.GetFiles(_release[$"by-{sheet}"], "Passport*", SearchOption.AllDirectories)[0])
            );
        }

        await _release.StopAsync();
    }

    /// <summary>No command of Anna's names custodians, vault or key. So each needs what her device has stored.</summary>
    [FakeClockFact]
    [Trait("Stage", "endtoend-rest")]
    public async Task Accounts_OfTheFourthRelease_KeepAddressEndedLoginsAndSuspension()
    {
        await StartAsync();

        string taxes = Expect.Success(await _release.AsSetUpAsync("anna", "anna", ["vault", "get", "Taxes/2026/Tax return"])).Output;
        JsonArray servers = Json(await _release.AsSetUpAsync("anna", "anna", ["notices", "--json"]))["servers"]!.AsArray();
        string[] ended = ["--tokens", _release.WriteTokens("anna", issued: LoginsEnded.AddSeconds(-1))];
        ProcessOutcome atNodes = await _release.OfflineAsync("anna", ["status", .. ended]);
        ProcessOutcome atVault = await _release.OfflineAsync("anna", ["vault", "list", .. ended]);
        ProcessOutcome suspended = await _release.CustodyVaultAsync("ben", "ben", "ben-root.key", ["list", "--json"]);

        Assert.Equal("Income: 1000", taxes.TrimEnd());
        Assert.Equal([.. _release.Nodes, "vault.example"], servers.Select(server => (string)server!["name"]!));
        Assert.All(servers, server =>
            Assert.Equal("anna@example.com", (string?)Assert.Single(server!["addresses"]!.AsArray())!["address"])
        );
        Assert.All([atNodes, atVault], refused => Assert.Matches("(?i)login.* ended", Expect.ExitCode(6, refused).Error));
        Expect.Says("account_suspended", suspended);
        await _release.StopAsync();
    }

    [FakeClockFact]
    [Trait("Stage", "endtoend-rest")]
    public async Task OwnerSlot_OfTheFourthRelease_ReplacesAForgottenSecret()
    {
        await StartAsync();
        byte[] ownerKey = OwnerKeyIn(GetSlotsResponse.Parser.ParseFrom(await _release.CallVaultAsync("anna", "GetSlots")).OwnerKey);
        string file = MailServer.WriteSecret(_release["owner.key"], $"custody-owner-key-v1 {Convert.ToBase64String(ownerKey)}\n");
        string[] change = ["change-secret", "--owner-key", file, "--key", _release["reference.pem"], "--secret-stdin"];

        Expect.Success(await _release.AsSetUpAsync("anna", "anna", change, "five other words make sense"));

        await _release.AssertRecoversAsync("anna", "five other words make sense", "reference.pem");
        await _release.StopAsync();
    }

    [FakeClockFact]
    [Trait("Stage", "endtoend-rest")]
    public async Task Export_OfTheFourthRelease_ImportsWithItsFoldersAndTrash()
    {
        await StartAsync();
        Task<ProcessOutcome> DoraAsync(params string[] command) => _release.CustodyVaultAsync("dora", "dora", "ben-root.key", command);

        JsonNode imported = Json(await DoraAsync("import", _release["export"], "--json"));
        Expect.Success(await DoraAsync("get", "Passport", "--out", _release["passport"]));

        Assert.Equal((5, 0), ((int)imported["stored"]!, imported["skipped"]!.AsArray().Count));
        Assert.Equal(Layout, LayoutOf(Json(await DoraAsync("list", "--json"))));
        Assert.Equal(PassportSha256, _release.Sha256Of("passport"));
        await _release.StopAsync();
    }

    [FakeClockFact]
    public async Task Deployment_OfTheFourthRelease_GivesTheSameFingerprint() =>
        Assert.Equal("WGA9-07Q6-CM2W-Y4JH-F08M", await _release.MakeDeploymentAsync("1"));

    /// <summary>The mails that waited tell of the third sheet. This test uses only the first.</summary>
    private static bool HasWaited(ReceivedMail mail, string node) =>
        mail.To == "anna@example.com"
        && mail.Body.Contains(node, StringComparison.Ordinal)
        && mail.Body.Contains("Sheet 3:", StringComparison.Ordinal);

    private static IEnumerable<string> LayoutOf(JsonNode list) =>
        list["folders"]!
            .AsArray()
            .Select(folder => $"folder {folder}")
            .Concat(
                from part in (string[])["items", "trash"]
                from item in list[part]!.AsArray()
                select $"{part} {item["folder"]}/{item["name"]}"
            )
            .Order(StringComparer.Ordinal);

    /// <summary>No command reads an owner slot. This opens it as docs/spec/new-key.md, section 7, says.</summary>
    private byte[] OwnerKeyIn(string jws)
    {
        JsonNode slot = JsonNode.Parse(Base64Url.DecodeFromChars(jws.Split('.')[1]))!;
        List<byte> info = [.. "custodian/vault/v1 owner key"u8];
        foreach (string field in (string[])["vault", "iss", "sub", "set"])
        {
            byte[] value = Encoding.UTF8.GetBytes((string)slot[field]!);
            byte[] length = new byte[4];
            BinaryPrimitives.WriteInt32BigEndian(length, value.Length);
            info.AddRange([.. length, .. value]);
        }

        byte[] root = File.ReadAllBytes(_release["reference.pem"]);
        byte[] record = Base64Url.DecodeFromChars((string)slot["record"]!);
        using var cipher = new AesGcm(HKDF.DeriveKey(HashAlgorithmName.SHA256, root, 32, record, [.. info]), tagSizeInBytes: 16);
        string[] jwe = ((string)slot["key"]!).Split('.');
        byte[] Part(int index) => Base64Url.DecodeFromChars(jwe[index]);
        byte[] ownerKey = new byte[32];
        cipher.Decrypt(Part(2), Part(3), Part(4), ownerKey, Encoding.ASCII.GetBytes(jwe[0]));
        return ownerKey;
    }

    private async Task StartAsync()
    {
        await _release.StartMailAsync();
        _release.Expected = ["sheets:shortest_wait_s: is 1", WitnessedNodes.Uncosigned];
        await Task.WhenAll(_release.StartNodesAsync(), _release.StartVaultAsync());
        await _release.UntilReadyAsync();
    }

    private Task<ProcessOutcome> ClaimAsync(string sheet, params string[] further)
    {
        string[] servers = ["--set", _release["custodians.json"], "--vault", _release["vault.json"]];
        string[] claim = ["sheet", "claim", _release[$"by-{sheet}"], "--code-file", _release[$"sheet-{sheet}.txt"], "--json"];
        return _release.OfflineAsync($"holder-{sheet}", [.. claim, .. servers, .. further]);
    }
}
