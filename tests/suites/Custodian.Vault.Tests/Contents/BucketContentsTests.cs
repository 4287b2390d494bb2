using System.Net;
using System.Net.Sockets;
using Custodian.Server;
using Custodian.Vault.Service.Contents;

namespace Custodian.Vault.Tests.Contents;

/// <summary>Whole contents in a bucket of a real S3 server, and what the operator reads when a setting is wrong.</summary>
[Trait("Stage", "vault")]
public sealed class BucketContentsTests : WholeContentsContract
{
    private readonly S3Settings _settings;
    private readonly BucketContents _bucket;

    public BucketContentsTests() => _bucket = new BucketContents(_settings = TestBucket.S3(_folder["data"]));

    private protected override IWholeContents Whole => _bucket;

    private S3Settings OverTls => _settings with { Endpoint = new Uri(TestBucket.Read("tls-endpoint")) };

    /// <summary>Amazon's S3 compares this hash with the bytes. The tests' server does not, so the test reads the request.</summary>
    [Fact]
    public async Task Store_AFile_IsOnePutThatSignsTheGivenHash()
    {
        using var line = new BucketLine();
        using var bucket = new BucketContents(_settings with { Endpoint = line.Address });
        var given = ObjectHash.Of("not computed again");

        await StoreAsync(bucket, given);

        Assert.Equal(["PUT"], line.TakeRequests());
        Assert.Contains($"x-amz-content-sha256: {Convert.ToHexString(given.ToArray())}", line.LastHead, StringComparison.OrdinalIgnoreCase);
        Assert.DoesNotContain("checksum", line.LastHead, StringComparison.OrdinalIgnoreCase);
    }

    /// <summary>The line answers as Amazon's S3 does for a bucket with Object Lock.</summary>
    [Fact]
    public async Task Store_BucketDemandsAChecksum_SendsOneFromThenOn()
    {
        const string Demand = "Content-MD5 OR x-amz-checksum- HTTP header is required for Put Object requests with Object Lock parameters";
        using var line = new BucketLine();
        using var bucket = new BucketContents(_settings with { Endpoint = line.Address });
        string checksum = $"x-amz-checksum-sha256: {Convert.ToBase64String(SHA256.HashData(_content))}";
        line.Before = _ =>
        {
            line.Answer = line.LastHead.Contains(checksum, StringComparison.Ordinal) ? null : Refusal(400, "InvalidRequest", Demand);
            return Task.CompletedTask;
        };

        await StoreAsync(bucket, ObjectHash.Of(_content));
        Assert.Equal(_content, await ReadAsync(_bucket, 0));
        line.TakeRequests();
        await StoreAsync(bucket, ObjectHash.Of(_content));

        Assert.Equal(["PUT"], line.TakeRequests());
    }

    /// <summary>The line answers as Google Cloud Storage does.</summary>
    [Theory]
    [InlineData("NoSuchKey", true)]
    [InlineData("NoSuchBucket", false)]
    public async Task Delete_StoreAnswers404_SucceedsUnlessTheBucketIsMissing(string code, bool succeeds)
    {
        using var line = new BucketLine { Answer = Refusal(404, code, "") };
        using var bucket = new BucketContents(_settings with { Endpoint = line.Address });

        Assert.Equal(succeeds, await Record.ExceptionAsync(() => bucket.DeleteAsync(_name, default)) is null);
    }

    [Fact]
    public async Task Write_StoreTakesLessInOneRequest_NamesTheSetting()
    {
        using var line = new BucketLine { Answer = Refusal(400, "EntityTooLarge", "") };
        using var bucket = new BucketContents(_settings with { Endpoint = line.Address });

        var refused = await Assert.ThrowsAsync<BucketException>(() => bucket.WriteAsync(_name, [], default));

        Assert.Contains("quota:version_mib", refused.Message, StringComparison.Ordinal);
    }

    [Fact]
    public async Task List_OtherObjectsBelowThePrefix_LeavesThemOut()
    {
        await _bucket.WriteAsync("notes", [1], default);
        await _bucket.WriteAsync($"other/{_name}", [1], default);

        Assert.Empty(await _bucket.ListAsync(default).ToListAsync());
    }

    [Fact]
    public async Task List_MoreObjectsThanOnePageHas_GivesEachOnce()
    {
        string[] names = [.. Enumerable.Range(0, 1001).Select(_ => ContentFolder.DrawName()).Order(StringComparer.Ordinal)];
        await Parallel.ForEachAsync(names, async (name, end) => await _bucket.WriteAsync(name, [], end));

        Assert.Equal(names, await _bucket.ListAsync(default).ToListAsync());
    }

    [Fact]
    public async Task Examine_OverTlsWithTheRightAuthority_LeavesNothing()
    {
        using var bucket = new BucketContents(OverTls with { CaFile = Path.Combine(TestBucket.Folder, "ca.pem") });

        await bucket.ExamineAsync(default);

        Assert.Empty(await bucket.ListAsync("", default).ToListAsync());
    }

    [Fact]
    public async Task Examine_CertificateOfAnotherAuthority_NamesTheSetting()
    {
        using var other = OwnCertificate.Make("other", TimeSpan.FromDays(1));

        await AssertRefusedAsync(OverTls, "contents:s3:ca_file");
        await AssertRefusedAsync(OverTls with { CaFile = _folder.Write("ca.pem", other.ExportCertificatePem()) }, "contents:s3:ca_file");
    }

    [Fact]
    public void Open_NoSecretKeyOrNoAuthorityInTheFile_NamesTheSetting()
    {
        var noKey = Assert.Throws<OperatorException>(() => new BucketContents(_settings with { SecretKey = null }));
        var noAuthority = Assert.Throws<OperatorException>(() => new BucketContents(OverTls with { CaFile = _folder.Write("ca.pem", "") }));

        Assert.Contains("contents:s3:secret_key_file", noKey.Message, StringComparison.Ordinal);
        Assert.Contains("contents:s3:ca_file", noAuthority.Message, StringComparison.Ordinal);
    }

    [Fact]
    public Task Examine_WrongAccessKey_NamesTheSetting() =>
        AssertRefusedAsync(_settings with { AccessKeyId = "nobody" }, "contents:s3:access_key_id");

    [Fact]
    public async Task Examine_WrongSecretKey_NamesTheSettingAndNotTheKey()
    {
        S3Settings wrong = _settings with { SecretKey = _settings.SecretKey! with { Path = _folder.Write("key", "a wrong secret\n") } };

        BucketException refused = await AssertRefusedAsync(wrong, "contents:s3:secret_key_file");

        Assert.DoesNotContain("a wrong secret", refused.ToString(), StringComparison.Ordinal);
    }

    [Fact]
    public async Task Examine_BucketIsMissing_NamesTheSettingAndMakesNone()
    {
        await AssertRefusedAsync(_settings with { Bucket = "missing" }, "contents:s3:bucket");
        await AssertRefusedAsync(_settings with { Bucket = "missing" }, "NoSuchBucket");
    }

    /// <summary>The tests' server has no regions, so the line answers in its place.</summary>
    [Theory]
    [InlineData(400, "AuthorizationHeaderMalformed")]
    [InlineData(301, "PermanentRedirect")]
    public async Task Examine_WrongRegion_NamesTheSettingAndNotTheStoresText(int status, string code)
    {
        using var line = new BucketLine { Answer = Refusal(status, code, "the request's headers") };

        BucketException refused = await AssertRefusedAsync(_settings with { Endpoint = line.Address }, "contents:s3:region");

        Assert.DoesNotContain("headers", refused.ToString(), StringComparison.Ordinal);
    }

    [Fact]
    public async Task Examine_NobodyListens_NamesTheSetting()
    {
        using var closed = new Socket(AddressFamily.InterNetwork, SocketType.Stream, ProtocolType.Tcp);
        closed.Bind(new IPEndPoint(IPAddress.Loopback, 0));

        await AssertRefusedAsync(
            _settings with
            {
                Endpoint = new Uri($"http://{closed.LocalEndPoint}"),
            },
            "contents:s3:endpoint",
            isAway: true
        );
    }

    [Fact]
    public async Task Examine_StoreRedirects_SendsNothingThere()
    {
        using var other = new BucketLine();
        using var line = new BucketLine
        {
            Answer = $"HTTP/1.1 307 There\r\nLocation: {other.Address}custodian\r\nContent-Length: 0\r\n\r\n",
        };
        using var bucket = new BucketContents(_settings with { Endpoint = line.Address });

        var refused = await Assert.ThrowsAsync<BucketException>(() => bucket.ExamineAsync(default));

        Assert.Contains("contents:s3:endpoint", refused.Message, StringComparison.Ordinal);
        Assert.Empty(other.TakeRequests());
    }

    [Fact]
    public async Task Store_StoreIsSilent_Ends()
    {
        using var line = new BucketLine { Before = _ => new TaskCompletionSource().Task };
        using var bucket = new BucketContents(_settings with { Endpoint = line.Address, Silence = TimeSpan.FromMilliseconds(200) });

        var failure = await Assert.ThrowsAsync<BucketException>(() => StoreAsync(bucket, ObjectHash.Of(_content)));

        Assert.True(failure.IsAway);
        Assert.Contains("silent", failure.Message, StringComparison.Ordinal);
    }

    [Fact]
    public async Task Open_LineBreaksInTheMiddle_FailsAndDoesNotJustEnd()
    {
        await StoreAsync(_bucket, ObjectHash.Of(_content));
        using var line = new BucketLine { BreaksAfter = 100_000 };
        using var bucket = new BucketContents(_settings with { Endpoint = line.Address });

        Assert.True((await Assert.ThrowsAsync<BucketException>(() => ReadAsync(bucket, 0))).IsAway);
    }

    public override void Dispose()
    {
        _bucket.Dispose();
        base.Dispose();
    }

    private static string Refusal(int status, string code, string message)
    {
        string body = $"<Error><Code>{code}</Code><Message>{message}</Message></Error>";
        return $"HTTP/1.1 {status} No\r\nConnection: close\r\nContent-Length: {body.Length}\r\n\r\n{body}";
    }

    private static async Task<BucketException> AssertRefusedAsync(S3Settings settings, string words, bool isAway = false)
    {
        var refused = await Assert.ThrowsAsync<BucketException>(async () =>
        {
            using var bucket = new BucketContents(settings);
            await bucket.ExamineAsync(default);
        });
        Assert.Contains(words, refused.Message, StringComparison.Ordinal);
        Assert.DoesNotContain(TestBucket.Read("secret-key"), refused.ToString(), StringComparison.Ordinal);
        Assert.Equal(isAway, refused.IsAway);
        return refused;
    }
}
