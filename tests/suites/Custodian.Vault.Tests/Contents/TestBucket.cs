using Custodian.Server.Settings;
using Custodian.Vault.Service.Contents;

namespace Custodian.Vault.Tests.Contents;

/// <summary>
/// Gives a test a prefix of its own in the S3 server that tests/run.sh --all has started. The prefix follows from a path, so the same path
/// finds the same objects again.
/// </summary>
internal static class TestBucket
{
    /// <summary>The server's folder.</summary>
    internal static string Folder =>
        Environment.GetEnvironmentVariable("TESTS_S3")
        ?? throw new InvalidOperationException("this test needs the S3 that tests/run.sh --all starts");

    internal static string Read(string file) => File.ReadAllText(Path.Combine(Folder, file));

    /// <summary>Patient settings.</summary>
    /// <param name="path">The test's data folder, or another path that only this test has.</param>
    internal static S3Settings S3(string path) =>
        new()
        {
            Endpoint = new Uri(Read("endpoint")),
            Region = "us-east-1",
            Bucket = "custodian",
            Prefix = $"t{Convert.ToHexStringLower(SHA256.HashData(Encoding.UTF8.GetBytes(path)), 0, 10)}/",
            AccessKeyId = Read("access-key-id"),
            SecretKey = new SecretFile("contents:s3:secret_key_file", Path.Combine(Folder, "secret-key")),
            KeepDeleted = TimeSpan.FromDays(35),
            Silence = Patience.Limit,
        };

    /// <summary>The same as settings of a program, as <c>name=value</c>.</summary>
    internal static string[] Settings(string path) =>
        [
            $"contents:s3:endpoint={Read("endpoint")}",
            "contents:s3:bucket=custodian",
            $"contents:s3:prefix={S3(path).Prefix}",
            $"contents:s3:access_key_id={Read("access-key-id")}",
            $"contents:s3:secret_key_file={Path.Combine(Folder, "secret-key")}",
            $"contents:s3:silence_s={(int)Patience.Limit.TotalSeconds}",
        ];
}
