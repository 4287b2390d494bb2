using Custodian.EndToEnd.Tests.Harness;
using Custodian.Server.Data;
using Custodian.Vault.Service.Backup;
using Microsoft.Extensions.Time.Testing;

namespace Custodian.Vault.Tests.Service;

/// <summary>An operator runs <c>custodian-vault backup</c> each night.</summary>
public sealed class BackupTests : IDisposable
{
    private readonly VaultFolder _folder = new();

    private string Backup => _folder.At("backup");

    public void Dispose() => _folder.Dispose();

    /// <summary>The data folder itself, and the last backup of a vault that was made again.</summary>
    [Fact]
    public async Task Backup_IntoAFolderWithAnotherDatabase_IsRefusedAndReplacesNothing()
    {
        string backup = _folder.At("backup");
        await using (ServedVault vault = await ServedVault.StartAsync(_folder))
        {
            Device anna = await new Device(vault.ClientFor("anna"), new Person("anna")).BeginAsync();
            await anna.PutAsync(Encoding.UTF8.GetBytes("passport"));
            Assert.Equal(0, await _folder.RunAsync("backup", "--to", backup));
            Assert.Equal(1, await _folder.RunAsync("backup", "--to", _folder.Data));
            await anna.PutAsync(Encoding.UTF8.GetBytes("another"));
        }

        await using (ServedVault vault = await ServedVault.StartAsync(_folder))
        {
            Assert.Equal(4, (await new Device(vault.ClientFor("anna"), new Person("anna")).OpenAsync()).Count);
        }

        Directory.Delete(_folder.Data, recursive: true);
        Assert.Equal(0, await _folder.RunAsync("init"));
        Assert.Equal(1, await _folder.RunAsync("backup", "--to", backup));
        Assert.Equal(0, await _folder.RunAsync("verify", "--folder", backup));
        Assert.Single(Directory.GetFiles(Path.Combine(backup, "content")));
    }

    /// <summary>Somebody can mistype the folder, and other programs have folders of this name, too.</summary>
    [Fact]
    public async Task Backup_IntoAFolderOfOtherFiles_LeavesThem()
    {
        Assert.Equal(0, await _folder.RunAsync("init"));
        string page = _folder.At("content/page.md");
        Directory.CreateDirectory(_folder.At("content"));
        await File.WriteAllTextAsync(page, "a page");
        Assert.Equal(0, await _folder.RunAsync("backup", "--to", _folder.Path));
        Assert.True(File.Exists(page));
    }

    /// <summary>One content that the disk lost must not keep all other data out of the backups.</summary>
    [Fact]
    public async Task Backup_ContentIsMissing_HasEverythingElseAndNamesIt()
    {
        var person = new Person("anna");
        Stored kept;
        await using (ServedVault vault = await ServedVault.StartAsync(_folder))
        {
            Device anna = await new Device(vault.ClientFor("anna"), person).BeginAsync();
            await anna.PutAsync(Encoding.UTF8.GetBytes("lost"));
            string lost = Directory.GetFiles(Path.Combine(_folder.Data, "content")).Single();
            File.Delete(lost);
            kept = await anna.PutAsync(Encoding.UTF8.GetBytes("kept"));

            string[] backup = ["backup", "--config", _folder.At("vault.json"), "--to", Backup];
            Expect.Says(Path.GetFileName(lost), Expect.ExitCode(5, await ChildProcess.RunAsync(VaultProcess.Program, backup)));
        }

        Directory.Delete(_folder.Data, recursive: true);
        Assert.Equal(5, await _folder.RunAsync("restore", "--from", Backup));
        Assert.False(File.Exists(Path.Combine(_folder.Data, "vault.db")));
        Assert.Equal(0, await _folder.RunAsync("restore", "--from", Backup, "--with-findings"));
        await using (ServedVault vault = await ServedVault.StartAsync(_folder))
        {
            Assert.Equal(kept.Ciphertext, (await new Device(vault.ClientFor("anna"), person).ReadAsync(kept.Attribute)).Content);
        }
    }

    /// <summary>
    /// Somebody has put the machine back to last week. The backup of last night is then the only copy of the newest changes.
    /// </summary>
    [Fact]
    public async Task Backup_VaultIsOlderThanItsBackup_KeepsTheBackup()
    {
        string snapshot = _folder.At("snapshot.db");
        await using (ServedVault vault = await ServedVault.StartAsync(_folder))
        {
            Device anna = await new Device(vault.ClientFor("anna"), new Person("anna")).BeginAsync();
            Assert.Equal(0, await _folder.RunAsync("backup", "--to", Backup));
            _folder.Edit($"VACUUM INTO '{snapshot}'");
            await anna.PutAsync(Encoding.UTF8.GetBytes("passport"));
            Assert.Equal(0, await _folder.RunAsync("backup", "--to", Backup));
        }

        byte[] newest = await File.ReadAllBytesAsync(Path.Combine(Backup, "vault.db"));
        _folder.DeleteDatabase();
        File.Copy(snapshot, Path.Combine(_folder.Data, "vault.db"));
        Assert.Equal(1, await _folder.RunAsync("backup", "--to", Backup));

        Assert.Equal(newest, await File.ReadAllBytesAsync(Path.Combine(Backup, "vault.db")));
        Assert.Single(Directory.GetFiles(Path.Combine(Backup, "content")));
        Assert.Equal(0, await _folder.RunAsync("backup", "--to", _folder.At("another")));
    }

    [Fact]
    public async Task Backup_ACopyWasChanged_IsNotRestoredAndTheNextBackupMendsIt()
    {
        (string original, string copy) = await BackUpOneAsync();
        string[] restore = ["--from", Backup, "--override", $"data={_folder.At("restored")}"];
        Damage(copy);

        Assert.Equal(5, await _folder.RunAsync("restore", restore));
        Expect.Says("do not restore this backup", Expect.ExitCode(5, await RunAsync("verify", "--folder", Backup)));
        Assert.Equal(0, await _folder.RunAsync("backup", "--to", Backup));
        Assert.Equal(0, await _folder.RunAsync("restore", restore));

        Assert.Equal(
            await File.ReadAllBytesAsync(original),
            await File.ReadAllBytesAsync(_folder.At($"restored/content/{Path.GetFileName(copy)}"))
        );
    }

    [Fact]
    public async Task Backup_ACopyRotsAgainAndAgain_ReadsAndMendsItOnceInThirtyDays()
    {
        (string original, string copy) = await BackUpOneAsync();
        FakeTimeProvider clock = new(TimeProvider.System.GetUtcNow());
        await VaultBackup.WriteAsync(_folder.Data, Backup, clock, default);
        long mended = 0;
        foreach (int days in (int[])[1, 1, 7, 7, 14])
        {
            Damage(copy, keepsTime: true);
            clock.Advance(TimeSpan.FromDays(days));
            await VaultBackup.WriteAsync(_folder.Data, Backup, clock, default);
            mended += Enumerable.SequenceEqual(await File.ReadAllBytesAsync(original), await File.ReadAllBytesAsync(copy)) ? 1 : 0;
        }

        Assert.Equal(1, mended);
    }

    [Fact]
    public async Task Backup_TheVaultsOwnFileRots_KeepsTheSoundCopyAndSaysSoUntilItIsMended()
    {
        (string original, string copy) = await BackUpOneAsync();
        Damage(original, keepsTime: true);
        FakeTimeProvider later = new(TimeProvider.System.GetUtcNow().AddDays(30));

        await VaultBackup.WriteAsync(_folder.Data, Backup, later, default);
        CopiedVault next = await VaultBackup.WriteAsync(_folder.Data, Backup, later, default);

        Assert.Equal([Path.GetFileName(copy)], next.OnlyInBackup);
        Expect.Says(Path.GetFileName(copy), Expect.ExitCode(5, await RunAsync("backup", "--to", Backup)));
        Assert.Equal(5, await _folder.RunAsync("backup", "--to", _folder.At("another")));
        File.Copy(copy, original, overwrite: true);
        Assert.Equal((0, 0), (await _folder.RunAsync("backup", "--to", Backup), await _folder.RunAsync("verify")));
    }

    [Fact]
    public async Task Backup_TheVaultsDatabaseLosesAPage_KeepsTheSoundBackupAndADamagedOneIsNotRestored()
    {
        await BackUpOneAsync();
        LostPage.ClearFirst(Path.Combine(_folder.Data, "vault.db"), "changes");

        Assert.Equal(1, await _folder.RunAsync("backup", "--to", Backup));
        Assert.Equal(0, await _folder.RunAsync("verify", "--folder", Backup));

        _folder.DeleteDatabase();
        LostPage.ClearFirst(Path.Combine(Backup, "vault.db"), "changes");
        Assert.Equal(5, await _folder.RunAsync("restore", "--from", Backup));
    }

    [Fact]
    public async Task BackupWithKeep_AfterARestore_SetsTheNewerBackupAsideAndGoesOn()
    {
        string folder = _folder.At("scheduled");
        string[] nightly = ["--to", folder, "--keep", "2"];
        await using (ServedVault vault = await ServedVault.StartAsync(_folder))
        {
            Device anna = await new Device(vault.ClientFor("anna"), new Person("anna")).BeginAsync();
            Assert.Equal(0, await _folder.RunAsync("backup", nightly));
            await anna.PutAsync(Encoding.UTF8.GetBytes("passport"));
            Assert.Equal(0, await _folder.RunAsync("backup", nightly));
        }

        await _folder.RestoreAsync(Directory.GetDirectories(folder, "2*").Min(StringComparer.Ordinal)!);

        for (int night = 0; night < 3; night++)
        {
            Assert.Equal(0, await _folder.RunAsync("backup", nightly));
        }

        string aside = Assert.Single(Directory.GetDirectories(folder, "newer-*"));
        Assert.Single(Directory.GetFiles(Path.Combine(aside, "content")));
        Assert.Equal(0, await _folder.RunAsync("verify", "--folder", aside));
        Expect.Says(aside, await ChildProcess.RunAsync(VaultProcess.Program, ["status", "--config", _folder.At("vault.json")]));
    }

    [Fact]
    public async Task BackupWithKeep_VaultIsDamagedAndThenRepaired_AlwaysHasABackupThatPassed()
    {
        (string original, string copy) = await BackUpOneAsync();
        string folder = _folder.At("scheduled");
        string newest = Path.Combine(folder, "newest");
        for (int run = 0; run < 4; run++)
        {
            Assert.Equal(0, await _folder.RunAsync("backup", "--to", folder, "--keep", "3"));
        }

        Assert.Equal(3, Directory.GetDirectories(folder, "2*").Length);
        string? passed = new FileInfo(newest).LinkTarget;

        Damage(original);
        Assert.Equal(5, await _folder.RunAsync("backup", "--to", folder, "--keep", "2"));
        Assert.Equal(5, await _folder.RunAsync("backup", "--to", folder, "--keep", "2"));
        Assert.Equal(passed, new FileInfo(newest).LinkTarget);
        Assert.Equal(0, await _folder.RunAsync("verify", "--folder", newest));

        File.Copy(copy, original, overwrite: true);
        Assert.Equal(0, await _folder.RunAsync("backup", "--to", folder, "--keep", "2"));
        Assert.Equal(
            [passed, new FileInfo(newest).LinkTarget, "newest"],
            Directory
                .GetFileSystemEntries(folder, "*", new EnumerationOptions { AttributesToSkip = FileAttributes.Hidden })
                .Select(Path.GetFileName)
                .Order(StringComparer.Ordinal)
        );
    }

    [Fact]
    [Trait("Stage", "vault")]
    public async Task Commands_LastBackupIsAMonthOld_WarnAndFailOnlyWithALimit()
    {
        Assert.Equal(0, await _folder.RunAsync("init"));
        await using VaultProcess vault = await VaultProcess.StartAsync(_folder);
        string[] status = ["status", $"--override=listen={vault.Address.Authority}"];
        const string Limit = "--override=backup:max_age_days=7";
        DateTimeOffset made = TimeProvider.System.GetUtcNow().AddDays(-31);
        await VaultBackup.WriteAsync(_folder.Data, Backup, new FakeTimeProvider(made), CancellationToken.None);
        DataHistory.NoteBackup(_folder.Database.Path, made);

        Expect.Says("backups are overdue", Expect.Success(await RunAsync(status)));
        Expect.Says("31 days ago", Expect.ExitCode(5, await RunAsync([.. status, Limit])));
        Assert.Matches("weaker +a recent backup", (await RunAsync("doctor")).Output);
        Assert.Matches("UNFIT +a recent backup", Expect.ExitCode(5, await RunAsync("doctor", Limit)).Output);
        Expect.Says("31 days ago", Expect.Success(await RunAsync("verify", "--folder", Backup)));
        Assert.Equal(5, await _folder.RunAsync("verify", "--folder", Backup, "--max-age-days", "7"));
        Expect.Success(await vault.StopAsync());
    }

    [Fact]
    [Trait("Stage", "vault")]
    public async Task Commands_DatabaseOfTheBackupIsEmpty_AdviseAnotherCopyAndNoRestore()
    {
        Assert.Equal(0, await _folder.RunAsync("init"));
        Assert.Equal(0, await _folder.RunAsync("backup", "--to", Backup));
        await File.WriteAllBytesAsync(Path.Combine(Backup, "vault.db"), []);

        foreach (
            string[] command in (string[][])
                [
                    ["verify", "--folder"],
                    ["backup", "--to"],
                    ["restore", "--from"],
                ]
        )
        {
            Expect.Says("not the server's own database", Expect.ExitCode(1, await RunAsync([.. command, Backup])));
        }
    }

    /// <summary>The steps of docs/operators/runbook.md#at-a-vault.</summary>
    [Fact]
    [Trait("Stage", "vault")]
    public async Task Restore_FromABackupOfAnotherMachinesDataFolder_KeepsTheNewestItemsUnderANewLogKey()
    {
        await BackUpOneAsync();
        using var next = new VaultFolder();

        Assert.Equal(0, await next.RunAsync("backup", "--override", $"data={_folder.Data}", "--to", next.At("rescued")));
        Assert.Equal(0, await next.RunAsync("verify", "--folder", next.At("rescued")));
        Assert.Equal(0, await next.RunAsync("restore", "--from", next.At("rescued")));

        Assert.Equal(1, next.CountContents());
        Assert.NotEqual(await File.ReadAllTextAsync(_folder.At("data/log.key")), await File.ReadAllTextAsync(next.At("data/log.key")));
    }

    private static void Damage(string file, bool keepsTime = false)
    {
        DateTime written = File.GetLastWriteTimeUtc(file);
        File.WriteAllBytes(file, new byte[new FileInfo(file).Length]);
        File.SetLastWriteTimeUtc(file, keepsTime ? written : written.AddMinutes(1));
    }

    private Task<ProcessOutcome> RunAsync(params string[] command) =>
        ChildProcess.RunAsync(VaultProcess.Program, [.. command, "--config", _folder.At("vault.json")]);

    private async Task<(string Original, string Copy)> BackUpOneAsync()
    {
        await using ServedVault vault = await ServedVault.StartAsync(_folder);
        Device anna = await new Device(vault.ClientFor("anna"), new Person("anna")).BeginAsync();
        await anna.PutAsync(Encoding.UTF8.GetBytes("passport"));
        Assert.Equal(0, await _folder.RunAsync("backup", "--to", Backup));
        return (Directory.GetFiles(_folder.At("data/content")).Single(), Directory.GetFiles(_folder.At("backup/content")).Single());
    }
}
