using Custodian.Server.Settings;
using Custodian.Vault.Service.Host;
using Custodian.Vault.Tests.Service;

namespace Custodian.Vault.Tests.Contents;

/// <summary>Reading <c>contents:s3:*</c>. Nothing here connects.</summary>
public sealed class S3SettingsTests : IDisposable
{
    private static readonly string[] Postgres =
    [
        "database:postgres:hosts=db.example",
        "database:postgres:database=d",
        "database:postgres:user=u",
    ];
    private static readonly string[] S3 =
    [
        "contents:s3:endpoint=https://s3.example",
        "contents:s3:bucket=b",
        "contents:s3:access_key_id=id",
    ];

    private readonly VaultFolder _folder = new(isShared: false);

    [Fact]
    public void Read_OnlyWhatIsRequired_HasTheDefaults()
    {
        var read = Load([.. Postgres, .. S3]).Configuration!.S3!;

        Assert.Equal(("us-east-1", "", 35.0, 20.0), (read.Region, read.Prefix, read.KeepDeleted.TotalDays, read.Silence.TotalSeconds));
    }

    [Fact]
    public void Read_OnlyOneOfPostgresAndS3_NamesTheOther()
    {
        Assert.StartsWith(
            "contents:s3: is missing; a vault has both",
            $"{Assert.Single(Load(Postgres).Mistakes)}",
            StringComparison.Ordinal
        );
        Assert.StartsWith(
            "database:postgres: is missing; a vault has both",
            $"{Assert.Single(Load(S3).Mistakes)}",
            StringComparison.Ordinal
        );
    }

    [Fact]
    public void Read_AWrongValue_NamesTheSettingAndRepeatsNoSecret()
    {
        string[] wrong =
        [
            "contents:s3:endpoint=http://s3.example",
            "contents:s3:endpoint=http://localhost.example",
            "contents:s3:endpoint=s3.example",
            "contents:s3:endpoint=https://id:hidden@s3.example",
            "contents:s3:endpoint=https://s3.example/bucket",
            "contents:s3:endpoint=",
            "contents:s3:bucket=a/b",
            "contents:s3:region=eu central",
            "contents:s3:prefix=/a",
            "contents:s3:prefix=a/../b",
            "contents:s3:access_key_id=id hidden",
            "contents:s3:keep_deleted_days=-1",
            "contents:s3:secret_key=hidden",
            "quota:version_mib=5121",
        ];

        Assert.All(wrong, setting =>
        {
            SettingMistake mistake = Assert.Single(Load([.. Postgres, .. S3, setting]).Mistakes);
            Assert.Equal(setting.Split('=')[0], mistake.Setting);
            Assert.DoesNotContain("hidden", mistake.Problem, StringComparison.Ordinal);
        });
    }

    public void Dispose() => _folder.Dispose();

    private LoadedConfiguration<VaultConfiguration> Load(string[] settings) =>
        ConfigurationLoader.Load(_folder.At("vault.json"), settings, VaultConfiguration.Read);
}
