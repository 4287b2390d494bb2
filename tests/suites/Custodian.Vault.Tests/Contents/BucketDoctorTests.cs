using System.Net;
using Amazon.S3;
using Amazon.S3.Model;
using Custodian.Vault.Service.Commands;
using Custodian.Vault.Service.Contents;
using Custodian.Vault.Tests.Service;

namespace Custodian.Vault.Tests.Contents;

/// <summary>What <c>doctor</c> finds out about a bucket. The line answers in the store's place where the tests' server cannot.</summary>
[Trait("Stage", "vault")]
public sealed class BucketDoctorTests : IDisposable
{
    private const string Enabled = "<Status>Enabled</Status>";
    private const string Expires = "<Expiration><Days>30</Days></Expiration>";
    private const string Tag = "<Tag><Key>temporary</Key><Value>yes</Value></Tag>";

    private readonly VaultFolder _folder = new(isShared: true);
    private readonly BucketLine _line = new();

    private string Prefix => TestBucket.S3(_folder.Data).Prefix;

    [Fact]
    public async Task Doctor_RealBucketGetsAnExpiryRule_FailsAndNamesTheRule()
    {
        string bucket = $"rules-{Prefix.TrimEnd('/')}";
        using var store = S3Client.Open(TestBucket.S3(_folder.Data));
        await store.PutBucketAsync(bucket);
        Assert.Equal("ok", WordOf(await CheckRulesAsync($"contents:s3:bucket={bucket}")));
        var rule = new LifecycleRule
        {
            Id = "tidy",
            Status = LifecycleRuleStatus.Enabled,
            Filter = new() { LifecycleFilterPredicate = new LifecyclePrefixPredicate { Prefix = Prefix } },
            Expiration = new() { Days = 30 },
        };
        await store.PutLifecycleConfigurationAsync(bucket, new LifecycleConfiguration { Rules = [rule] });

        DoctorCommand.Part part = await CheckRulesAsync($"contents:s3:bucket={bucket}");

        Assert.False(part.IsGood);
        Assert.Contains("'tidy' deletes", part.Found, StringComparison.Ordinal);
        Assert.Equal("ok", WordOf(await CheckRulesAsync($"contents:s3:bucket={bucket}", "contents:s3:prefix=elsewhere")));
    }

    [Theory]
    [InlineData("UNFIT", $"{Enabled}{Expires}")]
    [InlineData("UNFIT", $"{Enabled}<Filter/>{Expires}")]
    [InlineData("UNFIT", $"{Enabled}<Filter><Prefix/></Filter><Expiration><Date>2040-01-01T00:00:00Z</Date></Expiration>")]
    [InlineData("UNFIT", $"{Enabled}<Prefix>OURS</Prefix>{Expires}")]
    [InlineData("UNFIT", $"{Enabled}<Filter><ObjectSizeGreaterThan>9</ObjectSizeGreaterThan></Filter>{Expires}")]
    [InlineData("UNFIT", $"{Enabled}<Filter><And><Prefix>OURS</Prefix><ObjectSizeLessThan>9</ObjectSizeLessThan></And></Filter>{Expires}")]
    [InlineData("UNFIT", $"{Enabled}<Transition><StorageClass>GLACIER</StorageClass></Transition>")]
    [InlineData(
        "UNFIT",
        $"{Enabled}<Transition><StorageClass>WARM</StorageClass></Transition><Transition><StorageClass>DEEP_ARCHIVE</StorageClass></Transition>"
    )]
    [InlineData("UNFIT", $"{Enabled}<Filter>{Tag}</Filter>{Expires}</Rule><Rule>{Enabled}{Expires}")]
    [InlineData("ok", $"<Status>Disabled</Status>{Expires}")]
    [InlineData("ok", $"{Enabled}<Prefix>logs/</Prefix>{Expires}")]
    [InlineData("ok", $"{Enabled}<Filter><Prefix>logs/</Prefix></Filter>{Expires}")]
    [InlineData("ok", $"{Enabled}<Filter><And><Prefix>logs/</Prefix>{Tag}</And></Filter>{Expires}")]
    [InlineData("ok", $"{Enabled}<Transition><StorageClass>GLACIER_IR</StorageClass></Transition>")]
    [InlineData("ok", $"{Enabled}<Expiration><ExpiredObjectDeleteMarker>true</ExpiredObjectDeleteMarker></Expiration>")]
    [InlineData("ok", $"{Enabled}<NoncurrentVersionExpiration><NoncurrentDays>30</NoncurrentDays></NoncurrentVersionExpiration>")]
    [InlineData("ok", $"{Enabled}<NoncurrentVersionTransition><StorageClass>GLACIER</StorageClass></NoncurrentVersionTransition>")]
    [InlineData(
        "ok",
        $"{Enabled}<AbortIncompleteMultipartUpload><DaysAfterInitiation>1</DaysAfterInitiation></AbortIncompleteMultipartUpload>"
    )]
    [InlineData("unsure", $"{Enabled}<Filter>{Tag}</Filter>{Expires}")]
    [InlineData("unsure", $"{Enabled}<Filter><And><Prefix>OURS</Prefix>{Tag}</And></Filter>{Expires}")]
    [InlineData("unsure", $"{Enabled}<Transition><StorageClass>WARM</StorageClass></Transition>")]
    [InlineData("unsure", "<Action><Delete/></Action><Condition><Age>30</Age></Condition>")]
    public async Task Doctor_BucketHasARule_FailsIfItTakesCurrentContents(string word, string rule)
    {
        AnswerRules(200, $"<LifecycleConfiguration><Rule>{rule.Replace("OURS", Prefix)}</Rule></LifecycleConfiguration>");

        Assert.Equal(word, WordOf(await CheckRulesAsync()));
    }

    [Theory]
    [InlineData(403, "<Error><Code>AccessDenied</Code></Error>")]
    [InlineData(501, "<Error><Code>NotImplemented</Code></Error>")]
    [InlineData(200, "<LifecycleConfiguration><Rule><Sta")]
    public async Task Doctor_RulesCannotBeRead_IsUnsureAndNamesThePermission(int status, string body)
    {
        AnswerRules(status, body);

        DoctorCommand.Part part = await CheckRulesAsync();

        Assert.Equal("unsure", WordOf(part));
        Assert.Contains("s3:GetLifecycleConfiguration", part.Found, StringComparison.Ordinal);
    }

    [Fact]
    public async Task Doctor_RulesAreLongerThanTheLimit_IsUnsure()
    {
        AnswerRules(200, $"<LifecycleConfiguration>{new string(' ', 4 << 20)}</LifecycleConfiguration>");

        Assert.Equal("unsure", WordOf(await CheckRulesAsync()));
    }

    [Fact]
    public async Task Doctor_NameOfARuleHasControlCharacters_PrintsNone()
    {
        AnswerRules(200, $"<LifecycleConfiguration><Rule><ID>one&#10;two&#x9b;</ID>{Enabled}{Expires}</Rule></LifecycleConfiguration>");

        Assert.DoesNotContain((await CheckRulesAsync()).Found, char.IsControl);
    }

    /// <summary>Amazon's S3 answers 403 for a missing object if the key may not list the bucket. A cache may keep a 404.</summary>
    [Theory]
    [InlineData(HttpStatusCode.Forbidden, 1)]
    [InlineData(HttpStatusCode.NotFound, 2)]
    public async Task Doctor_HeadGivesAWrongAnswer_FailsAndLeavesNoObject(HttpStatusCode status, int wrongHead)
    {
        int heads = 0;
        _line.Before = method =>
        {
            _line.Answer = method == "HEAD" && ++heads == wrongHead ? AnswerOf((int)status, "") : null;
            return Task.CompletedTask;
        };

        DoctorCommand.Part part = (await CheckAsync())[0];

        Assert.False(part.IsGood);
        using var bucket = new BucketContents(TestBucket.S3(_folder.Data));
        Assert.Empty(await bucket.ListAsync("", default).ToListAsync());
    }

    public void Dispose()
    {
        _line.Dispose();
        _folder.Dispose();
    }

    private static string WordOf(DoctorCommand.Part part) =>
        !part.IsGood ? "UNFIT"
        : part.IsSure ? "ok"
        : "unsure";

    private static string AnswerOf(int status, string body) =>
        $"HTTP/1.1 {status} So\r\nConnection: close\r\nContent-Length: {body.Length}\r\n\r\n{body}";

    private void AnswerRules(int status, string body) =>
        _line.Before = _ =>
        {
            _line.Answer = _line.LastHead.Contains("?lifecycle", StringComparison.Ordinal) ? AnswerOf(status, body) : null;
            return Task.CompletedTask;
        };

    private Task<DoctorCommand.Part[]> CheckAsync(params string[] settings) =>
        DoctorCommand.CheckBucketAsync(_folder.Load([$"contents:s3:endpoint={_line.Address}", .. settings]), default);

    private async Task<DoctorCommand.Part> CheckRulesAsync(params string[] settings) =>
        Assert.Single(await CheckAsync(settings), part => part.Needed.Contains("lifecycle", StringComparison.Ordinal));
}
