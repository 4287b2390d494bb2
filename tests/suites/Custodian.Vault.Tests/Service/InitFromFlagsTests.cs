using Custodian.EndToEnd.Tests.Harness;

namespace Custodian.Vault.Tests.Service;

/// <summary>The settings that <c>init --vault-id</c> writes.</summary>
public sealed class InitFromFlagsTests : IDisposable
{
    private readonly VaultFolder _folder = new(isShared: false);

    public InitFromFlagsTests() => File.Delete(_folder.At("vault.json"));

    private string[] Flags =>
        [
            "--vault-id=vault.example",
            "--address=https://127.0.0.1:8444",
            $"--tls-certificate={_folder.At("tls.pem")}",
            $"--tls-key={_folder.At("tls.key")}",
            $"--ca={_folder.At("tls.pem")}",
            "--override=deployment=",
            $"--override=issuers:0:issuer={_folder.Issuer.Name}",
            "--override=issuers:0:jwks_file=jwks.json",
        ];

    [Fact]
    [Trait("Stage", "vault")]
    public async Task Status_NewVaultHasNoBackupForTenDays_FailsUntilOneIsMade()
    {
        Assert.Equal(0, await _folder.RunAsync("init", [.. Flags, "--override=listen=127.0.0.1:0", "--override=quota:reserve_mib=0"]));
        await using VaultProcess vault = await VaultProcess.StartAsync(_folder);
        string[] status = ["status", "--config", _folder.At("vault.json"), $"--override=listen={vault.Address.Authority}"];
        Expect.Success(await ChildProcess.RunAsync(VaultProcess.Program, status));

        _folder.Edit("UPDATE vault SET created_ms = created_ms - 10 * 24 * 3600 * 1000");

        Expect.Says("backups are overdue", Expect.ExitCode(5, await ChildProcess.RunAsync(VaultProcess.Program, status)));
        Assert.Equal(0, await _folder.RunAsync("backup", "--to", _folder.At("backup")));
        Expect.Success(await ChildProcess.RunAsync(VaultProcess.Program, status));
        Expect.Success(await vault.StopAsync());
    }

    [Theory]
    [InlineData(2)]
    [InlineData(0, "--override=backup:max_age_days=0")]
    public async Task Init_OnSqlite_LimitsTheAgeOfBackupsUnlessOverridden(int days, params string[] further)
    {
        Assert.Equal(0, await _folder.RunAsync("init", [.. Flags, .. further]));

        Assert.Equal(days, _folder.Load().BackupMaxAgeDays);
    }

    public void Dispose() => _folder.Dispose();
}
