using Custodian.EndToEnd.Tests.Harness;
using Custodian.Vault.Service.Contents;
using Custodian.Vault.Service.Host;
using Custodian.Vault.Service.Verify;
using Custodian.Vault.Tests.Service;

namespace Custodian.Vault.Tests.Contents;

/// <summary>The start of a replica, and commands, with a bucket.</summary>
[Trait("Stage", "vault")]
public sealed class BucketCommandTests : SharedBucketTests
{
    private static readonly string[] Second = ["data=second", "log:key_file=data/log.key"];

    [Fact]
    public async Task Verify_ObjectsAreMissingOrDamaged_NamesThem()
    {
        for (int i = 0; i < 4; i++)
        {
            await _anna.PutAsync([(byte)i]);
        }

        Assert.Equal(0, await _folder.RunAsync("verify"));
        List<string> files = await ListAsync();
        await Bucket.DeleteAsync(files[0], default);
        await Bucket.WriteAsync(files[1], [9], default);
        await Bucket.WriteAsync(files[2], [], default);

        VerifiedVault report = await new VaultVerifier(_folder.Database, Person.Vault) { Contents = Bucket }.RunAsync(default);

        string[] expected = [$"content {files[0]} is missing", $"content {files[1]} is damaged", $"content {files[2]} is damaged"];
        Assert.Equivalent(expected, report.Findings, strict: true);
        Assert.Equal(4, report.Contents);
    }

    [Fact]
    public async Task Read_ObjectOfAVersionIsMissing_IsAFailureOfTheStoreThatIsLogged()
    {
        Stored stored = await _anna.PutAsync(_content);
        string file = Assert.Single(await ListAsync());
        await Bucket.DeleteAsync(file, default);

        var refused = await Assert.ThrowsAsync<Grpc.Core.RpcException>(() => _anna.ReadAsync(stored.Attribute));

        Assert.Equal(Grpc.Core.StatusCode.Unavailable, refused.StatusCode);
        Assert.Contains($"content {file} is missing", Assert.Single(_first.TakeErrors()), StringComparison.Ordinal);
    }

    /// <summary>The vault has no content yet, so only its claim tells the right place from another.</summary>
    [Fact]
    public async Task Open_WrongKeyOrWrongPlace_IsRefusedByTheSettingsName()
    {
        using var another = new VaultFolder(isShared: true);
        string ours = $"contents:s3:prefix={Bucket.Settings.Prefix}";
        Assert.Equal(1, await another.RunAsync("init", "--override", ours));
        Assert.Equal(0, await another.RunAsync("init"));

        await AssertRefusedAsync(_folder, [.. Second, "contents:s3:access_key_id=nobody"], "contents:s3:access_key_id");
        await AssertRefusedAsync(_folder, [.. Second, ours + "typo"], "is not this vault's place; check contents:s3:bucket");
        await AssertRefusedAsync(another, [ours], "belongs to another vault");

        static async Task AssertRefusedAsync(VaultFolder folder, string[] settings, string words)
        {
            using var log = new TestLog();
            var refused = await Assert.ThrowsAsync<BucketException>(() =>
                VaultRuntime.OpenAsync(folder.Load(settings), log.CreateLogger(""), default)
            );
            Assert.Contains(words, refused.Message, StringComparison.Ordinal);
        }
    }

    [Fact]
    public async Task Open_BucketIsAway_SaysSoAndStarts()
    {
        using var log = new TestLog();
        _line.Break("GET");
        VaultConfiguration configuration = _folder.Load([.. Second, $"contents:s3:endpoint={_line.Address}"]);

        await using VaultRuntime runtime = await VaultRuntime.OpenAsync(configuration, log.CreateLogger(""), default);

        Assert.Contains("contents:s3:endpoint", Assert.Single(log.TakeWarnings()), StringComparison.Ordinal);
    }

    /// <summary>Every address in the variables is the test's own line.</summary>
    [Fact]
    public async Task Verify_VariablesOfAmazonsSdkAreSet_IgnoresThem()
    {
        await _anna.PutAsync(_content);
        using var other = new BucketLine { Answer = "HTTP/1.1 404 No\r\nContent-Length: 0\r\n\r\n" };
        await File.WriteAllTextAsync(_folder.At("profiles"), $"[profile other]\nendpoint_url = {other.Address}\nmax_attempts = none\n");
        Dictionary<string, string> variables = new()
        {
            ["AWS_ACCESS_KEY_ID"] = "other",
            ["AWS_SECRET_ACCESS_KEY"] = "other",
            ["AWS_DEFAULTS_MODE"] = "auto",
            ["AWS_CONFIG_FILE"] = _folder.At("profiles"),
            ["AWS_PROFILE"] = "other",
            ["AWS_USE_FIPS_ENDPOINT"] = "true",
            ["AWS_EC2_METADATA_SERVICE_ENDPOINT"] = $"{other.Address}",
            ["AWS_CONTAINER_CREDENTIALS_FULL_URI"] = $"{other.Address}",
            ["AWS_ENDPOINT_URL"] = $"{other.Address}",
            ["http_proxy"] = $"{other.Address}",
        };

        Expect.Success(await ChildProcess.RunAsync(VaultProcess.Program, ["verify", "--config", _folder.At("vault.json")], variables));

        Assert.Empty(other.TakeRequests());
    }
}
