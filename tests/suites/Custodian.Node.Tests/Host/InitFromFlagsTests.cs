using System.Security.Cryptography.X509Certificates;
using System.Text.Json.Nodes;
using Custodian.Server;

namespace Custodian.Node.Tests.Host;

/// <summary><c>custodian init</c> with the flags from which it writes the settings.</summary>
public sealed class InitFromFlagsTests : IDisposable
{
    private const string Host = "node-1.acme.example";

    private readonly SoftHsmDirectory _softHsm = new();
    private readonly TemporaryFolder _folder = new();

    public InitFromFlagsTests()
    {
        Directory.CreateDirectory(_folder["tls"]);
        WriteCertificate(TimeSpan.FromDays(30), Host);
    }

    private string Config => _folder["node.json"];

    [Fact]
    public async Task Init_WithTheFewestFlags_WritesTheSettingsAndPrintsTheCardAgainWhenRepeated()
    {
        JsonNode card = CardIn(await InitAsync("--override", "metrics:listen=127.0.0.1:9464"));

        JsonNode? expected = JsonNode.Parse(
            $$"""
            {
              "node_id": "{{Host}}", "sets": ["acme"], "listen": "0.0.0.0:8443", "data": "data", "deployment": "servers.json",
              "tls": { "certificate": "tls/fullchain.pem", "key": "tls/privkey.pem" },
              "hsm": { "module": "{{SoftHsmDirectory.ModulePath}}", "token": "custodian", "pin_file": "pin" },
              "backup": { "max_age_days": "2" },
              "metrics": { "listen": "127.0.0.1:9464" }
            }
            """
        );
        Assert.Equal(expected!.ToJsonString(), JsonNode.Parse(File.ReadAllText(Config))!.ToJsonString());
        Assert.Equal(
            $$"""{"node_id":"{{Host}}","region":"eu","operator":"Acme","address":"https://{{Host}}:8443"}""",
            card["node"]!.ToJsonString()
        );
        Assert.Equal(UnixFileMode.UserRead | UnixFileMode.UserWrite, File.GetUnixFileMode(_folder["pin"]));
        Assert.True(JsonNode.DeepEquals(JsonNode.Parse((await RunAsync("log", "keys", "--json")).Said), card["log_keys"]));
        Assert.True(JsonNode.DeepEquals(card, CardIn(await InitAsync())));
        Assert.True(JsonNode.DeepEquals(card, CardIn(await RunAsync("card", "--deployment", "--region", "eu", "--operator", "Acme"))));
        Assert.NotNull(CardIn(await InitAsync("--pin"))["node"]!["spki_sha256"]);
    }

    [Fact]
    [Trait("Stage", "node")]
    public async Task Commands_BeforeServersJsonIsThere_WorkOrSayWhereItComesFrom()
    {
        CardIn(await InitAsync("--listen", "127.0.0.1:0", "--address", $"https://{Host}"));
        string missing = $"there is no file {_folder["servers.json"]}; 'custody deployment make' makes it";

        AssertSays(ExitCode.Usage, missing, await RunAsync("serve"));
        AssertSays(ExitCode.NotReady, missing, await RunAsync("status"));
        AssertSays(ExitCode.Done, missing, await RunAsync("doctor"));
        AssertSays(ExitCode.Done, "custodian/audit/2", await RunAsync("keys", "rotate", "--purpose", "audit"));
        AssertSays(
            ExitCode.Failed,
            "whether the witnesses know the next audit key",
            await RunAsync("keys", "retire", "--purpose", "audit", "--version", "1", "--yes")
        );
        _folder.Write("servers.json", """{"data":"/tmp"}""");
        AssertSays(ExitCode.Findings, "data: this file cannot give that", await RunAsync("doctor"));
    }

    [Theory]
    [InlineData("--node-id: is 'Node 1'", "--node-id", "Node 1")]
    [InlineData("--listen: is 'here'", "--listen", "here")]
    [InlineData("--tls-key: there is no file /nowhere.pem", "--tls-key", "/nowhere.pem", "--node-id", "node-1")]
    [InlineData("/dev/stdin exists only during this command", "--tls-key", "/dev/stdin")]
    [InlineData("--hsm-module: there is no file /nowhere.so", "--hsm-module", "/nowhere.so")]
    [InlineData("a token's label has at most 32 bytes", "--hsm-token", "a-label-of-more-than-thirty-two-bytes")]
    [InlineData("certificate is not for other.example", "--address", "https://other.example:8443")]
    [InlineData("without path", "--address", $"https://{Host}:8443/path")]
    [InlineData("there is no file /nowhere.pem", "--ca", "/nowhere.pem")]
    [InlineData("hsm:sesions: is not a setting", "--override", "hsm:sesions=2")]
    [InlineData("not both", "--reuse-keys")]
    public async Task Init_WrongFlag_IsNamedAndLeavesNothing(string problem, params string[] flags)
    {
        (int status, string said) = await InitAsync(flags);

        Assert.NotEqual(ExitCode.Done, status);
        Assert.Contains(problem, said, StringComparison.Ordinal);
        AssertNothingIsMade();
    }

    [Fact]
    public async Task Init_UnfitCertificateOrAMissingPart_SaysSoAndLeavesNothing()
    {
        AssertSays(ExitCode.Usage, "--operator is missing", await RunAsync("init", "--set", "acme", "--region", "eu", "--make-token"));
        AssertSays(ExitCode.Usage, "--hsm-pin-file: there is no file", await InitWithTokenAsync());
        AssertSays(ExitCode.Usage, "--config: there is no file", await RunAsync("init", "--make-token"));
        AssertSays(ExitCode.Done, "\"deployment\": \"servers.json\"", await InitAsync("--print-settings"));
        WriteCertificate(TimeSpan.FromDays(30), Host, "second.example");
        AssertSays(ExitCode.Usage, "add --node-id", await InitAsync());
        WriteCertificate(TimeSpan.FromHours(-1), Host);
        AssertSays(ExitCode.Failed, "the certificate ended", await InitAsync());
        AssertNothingIsMade();
    }

    [Fact]
    public async Task Init_RepeatedAfterAServerHasLostItsDatabase_MakesNoEmptyOne()
    {
        CardIn(await InitAsync());
        _folder.Write("data/subject-claims.json", """{"https://login.example":"sub"}""");
        File.Delete(_folder["data/custodian.db"]);

        AssertSays(ExitCode.Failed, "run 'custodian restore' with a backup", await InitAsync());
        Assert.False(File.Exists(_folder["data/custodian.db"]));
    }

    /// <summary>The mark stays if init is killed right after it has made the database.</summary>
    [Fact]
    [Trait("Database", "Both")]
    public async Task Init_RepeatedWithItsMarkLeftAfterTheDatabaseWasLost_MakesNoEmptyOne()
    {
        DatabaseOptions database = Patient.Store(_folder["data/custodian.db"]).OfThisPass();
        string[] flags = database.IsShared ? [.. TestDatabase.Settings(_folder["data"]).SelectMany(s => (string[])["--override", s])] : [];
        CardIn(await InitAsync(flags));
        _folder.Write("data/init.begun", $"{Host} {SoftHsmDirectory.ModulePath} 'custodian'\n");
        if (database.IsShared)
        {
            database.Edit($"DROP SCHEMA {database.Postgres!.Schema} CASCADE");
        }
        else
        {
            _folder.Write("data/subject-claims.json", "{}");
            File.Delete(database.Path);
        }

        AssertSays(ExitCode.Failed, "backup", await InitAsync());

        Assert.False(database.Exists());
        if (database.IsShared)
        {
            CardIn(await InitWithTokenAsync("--reuse-keys"));
        }
    }

    [Fact]
    public async Task Init_SettingsExist_NeverChangesThem()
    {
        CardIn(await InitAsync());
        string edited = File.ReadAllText(Config).Replace("8443", "9443", StringComparison.Ordinal);
        File.WriteAllText(Config, edited);

        Assert.Equal($"https://{Host}:9443", (string?)CardIn(await InitAsync())["node"]!["address"]);
        AssertSays(ExitCode.Usage, "init never changes settings", await InitAsync("--listen", "0.0.0.0:8443"));
        Assert.Equal(edited, File.ReadAllText(Config));
    }

    /// <summary>A folder with the name of a file stops init at that file.</summary>
    [Theory]
    [Trait("Stage", "node")]
    [InlineData("node.json.new")]
    [InlineData("pin.new")]
    [InlineData("data/init.begun.new")]
    [InlineData("so-pin.new")]
    [InlineData("data/custodian.db")]
    public async Task Init_FailedAtADurableStep_GoesOnWithTheSameCommand(string obstacle)
    {
        Directory.CreateDirectory(_folder[obstacle]);
        Assert.Equal(ExitCode.Failed, (await InitAsync()).Status);
        Directory.Delete(_folder[obstacle]);

        CardIn(await InitAsync());

        Assert.Single(Directory.GetDirectories(_softHsm.Tokens));
        Assert.Equal(ExitCode.Done, (await RunAsync("verify")).Status);
    }

    [Fact]
    public async Task Init_StoppedBetweenTheOfficersPinAndTheToken_DrawsThatPinAgain()
    {
        Directory.CreateDirectory(_folder["so-pin.new"]);
        Assert.Equal(ExitCode.Failed, (await InitAsync()).Status);
        Directory.Delete(_folder["so-pin.new"]);
        _folder.Write("so-pin", "of no token");

        CardIn(await InitAsync());

        Assert.Matches("^[0-9a-f]{32}$", File.ReadAllText(_folder["so-pin"]));
    }

    /// <summary>An empty database would give all attempts back, and hide that the records are gone.</summary>
    [Fact]
    public async Task Init_DatabaseOrSettingsWereLost_MakesNothingUnasked()
    {
        CardIn(await InitAsync());
        File.Delete(Config);
        AssertSays(ExitCode.Failed, "custodian.db is there already", await InitAsync());
        Directory.Delete(_folder["data"], recursive: true);

        AssertSays(ExitCode.Failed, "the token 'custodian' is there already", await InitAsync());
        AssertSays(ExitCode.Failed, "restore a backup", await InitWithTokenAsync());
        Assert.False(File.Exists(Config));
        CardIn(await InitWithTokenAsync("--reuse-keys"));
    }

    public void Dispose()
    {
        _softHsm.Dispose();
        _folder.Dispose();
    }

    private static void AssertSays(int status, string text, (int Status, string Said) outcome) =>
        Assert.True(outcome.Status == status && outcome.Said.Contains(text, StringComparison.Ordinal), $"{outcome.Status}: {outcome.Said}");

    private static JsonNode CardIn((int Status, string Said) outcome)
    {
        AssertSays(ExitCode.Done, "\"log_keys\"", outcome);
        return JsonNode.Parse(outcome.Said[outcome.Said.IndexOf('{', StringComparison.Ordinal)..(outcome.Said.LastIndexOf('}') + 1)])!;
    }

    private void AssertNothingIsMade()
    {
        Assert.Equal(["tls"], _folder.Names());
        Assert.Empty(Directory.GetDirectories(_softHsm.Tokens));
    }

    private Task<(int Status, string Said)> RunAsync(params string[] command) => CommandRun.RunAsync([.. command, "--config", Config]);

    private Task<(int Status, string Said)> InitAsync(params string[] flags) =>
        RunAsync(["init", "--set", "acme", "--region", "eu", "--operator", "Acme", "--make-token", .. flags]);

    private Task<(int Status, string Said)> InitWithTokenAsync(params string[] flags) =>
        RunAsync(["init", "--set", "acme", "--region", "eu", "--operator", "Acme", "--hsm-module", SoftHsmDirectory.ModulePath, .. flags]);

    private void WriteCertificate(TimeSpan lasts, params string[] hosts)
    {
        using var key = ECDsa.Create(ECCurve.NamedCurves.nistP256);
        var request = new CertificateRequest("CN=node", key, HashAlgorithmName.SHA256);
        var names = new SubjectAlternativeNameBuilder();
        Array.ForEach(hosts, names.AddDnsName);
        request.CertificateExtensions.Add(names.Build());
        DateTimeOffset now = TimeProvider.System.GetUtcNow();
        using X509Certificate2 certificate = request.CreateSelfSigned(now.AddDays(-1), now + lasts);
        _folder.Write("tls/fullchain.pem", certificate.ExportCertificatePem());
        _folder.Write("tls/privkey.pem", key.ExportPkcs8PrivateKeyPem());
    }
}
