using System.Net;
using System.Net.Sockets;
using System.Text.Json;
using Custodian.EndToEnd.Tests.Harness;
using Custodian.Server.Data;
using Custodian.Server.Log;
using Custodian.Vault.Service.Host;
using Microsoft.Extensions.DependencyInjection;

namespace Custodian.Vault.Tests.Service;

/// <summary>An operator uses <c>custodian-vault</c>.</summary>
public sealed class CommandTests : IDisposable
{
    private readonly VaultFolder _folder = new();

    [Fact]
    public async Task Backup_WhileServing_IsRestoredWhole_AndTheLogBeginsAnEpoch()
    {
        string backup = _folder.At("backup");
        var person = new Person("anna");
        Stored passport;
        string before;
        await using (ServedVault vault = await ServedVault.StartAsync(_folder))
        {
            Device anna = await new Device(vault.ClientFor("anna"), person).BeginAsync();
            passport = await anna.PutAsync(RandomNumberGenerator.GetBytes(100_000));
            Stored removed = await anna.PutAsync(Encoding.UTF8.GetBytes("removed"));
            Assert.Equal(0, await _folder.RunAsync("backup", "--to", backup));
            await anna.ApplyAsync(anna.Next() with { Remove = [new(removed.Attribute, 1)] });
            await File.WriteAllTextAsync(
                Path.Combine(backup, "uploads", new string('a', 32)),
                "a removed content that a killed backup had begun to copy"
            );
            Assert.Equal(0, await _folder.RunAsync("backup", "--to", backup));
            Assert.Single(Directory.GetFiles(Path.Combine(backup, "content")));
            Assert.Empty(Directory.GetFiles(Path.Combine(backup, "uploads")));
            before = (await HistoryTests.WaitForAsync(anna, entries: 4)).Checkpoint.Split('\n')[0];
        }

        Assert.Equal(0, await _folder.RunAsync("verify", "--folder", backup));
        Assert.Equal(1, await _folder.RunAsync("restore", "--from", backup));
        File.Delete(Path.Combine(_folder.Data, "vault.db"));
        Directory.Delete(Path.Combine(_folder.Data, "content"), recursive: true);
        Assert.Equal(0, await _folder.RunAsync("restore", "--from", backup));

        await using (ServedVault vault = await ServedVault.StartAsync(_folder))
        {
            var anna = new Device(vault.ClientFor("anna"), person);
            Assert.Equal(passport.Ciphertext, (await anna.ReadAsync(passport.Attribute)).Content);
            Assert.NotEqual(before, (await HistoryTests.WaitForAsync(anna, entries: 4)).Checkpoint.Split('\n')[0]);
        }
    }

    /// <summary>
    /// A vault that has a database but no key does not start, and no command would make the key. So the key must be there first.
    /// </summary>
    [Fact]
    public async Task Restore_FailsBeforeTheDatabaseIsThere_LeavesTheKeyOfTheLog()
    {
        string backup = _folder.At("backup");
        await using (ServedVault vault = await ServedVault.StartAsync(_folder))
        {
            Device anna = await new Device(vault.ClientFor("anna"), new Person("anna")).BeginAsync();
            await anna.PutAsync(Encoding.UTF8.GetBytes("passport"));
            Assert.Equal(0, await _folder.RunAsync("backup", "--to", backup));
        }

        Directory.Delete(_folder.Data, recursive: true);
        Directory.Delete(Path.Combine(backup, "content"), recursive: true);
        Assert.Equal(5, await _folder.RunAsync("restore", "--from", backup));

        Assert.True(File.Exists(Path.Combine(_folder.Data, "log.key")));
        Assert.False(File.Exists(Path.Combine(_folder.Data, "vault.db")));
    }

    /// <summary>The steps of docs/operators/backup.md#damaged-audit-log.</summary>
    [Theory]
    [Trait("Stage", "vault")]
    [InlineData("UPDATE log SET entry = zeroblob(9) WHERE id = 2")]
    [InlineData("DELETE FROM log WHERE id = 2")]
    [InlineData("INSERT INTO log_blocks (id, hash) VALUES (0, zeroblob(32))")]
    [InlineData("UPDATE log SET id = 1000000000000 WHERE id = 2")]
    [InlineData("UPDATE log SET id = 9223372036854775807 WHERE id = 1")]
    [InlineData(
        """
            PRAGMA writable_schema = ON;
            UPDATE sqlite_schema SET sql = replace(sql, 'STRICT', '') WHERE name = 'log';
            PRAGMA writable_schema = RESET;
            UPDATE log SET entry = 'text' WHERE id = 2;
            UPDATE log SET account = 1.5 WHERE id = 1;
            PRAGMA writable_schema = ON;
            UPDATE sqlite_schema SET sql = sql || 'STRICT' WHERE name = 'log';
            """,
        5
    )]
    public async Task Restore_OwnNewestDataWithADamagedLog_SignsTheLogAgain(string edit, int statusOfBackup = 0)
    {
        string backup = _folder.At("damaged");
        var person = new Person("anna");
        Stored passport;
        await using (ServedVault vault = await ServedVault.StartAsync(_folder))
        {
            Device anna = await new Device(vault.ClientFor("anna"), person).BeginAsync();
            passport = await anna.PutAsync(Encoding.UTF8.GetBytes("passport"));
        }

        _folder.Edit(edit);
        Assert.Equal(5, await _folder.RunAsync("verify"));
        Assert.Equal(statusOfBackup, await _folder.RunAsync("backup", "--to", backup));
        _folder.DeleteDatabase();
        Assert.Equal(5, await _folder.RunAsync("restore", "--from", backup));
        Assert.False(File.Exists(Path.Combine(_folder.Data, "vault.db")));
        Assert.Equal(0, await _folder.RunAsync("restore", "--from", backup, "--with-findings"));

        for (int start = 0; start < 2; start++)
        {
            await using ServedVault vault = await ServedVault.StartAsync(_folder);
            var anna = new Device(vault.ClientFor("anna"), person);
            Assert.Equal(passport.Ciphertext, (await anna.ReadAsync(passport.Attribute)).Content);
            Assert.NotEmpty((await HistoryTests.WaitForAsync(anna, entries: 1)).Checkpoint);
        }
    }

    /// <summary>
    /// The first page has the entry that began the log's epoch, so it is also read when a new one begins. The last page has Anna's entries.
    /// </summary>
    [Theory]
    [InlineData(0)]
    [LongData(1)]
    [InlineData(-1)]
    [Trait("Stage", "vault")]
    public async Task Restore_OwnNewestDataWithALostPageOfTheLog_ServesEverybody(int leaf)
    {
        string database = Path.Combine(_folder.Data, "vault.db");
        string backup = _folder.At("damaged");
        var person = new Person("anna");
        Stored passport;
        Assert.Equal(0, await _folder.RunAsync("init"));
        _folder.Edit(
            "WITH RECURSIVE n (i) AS (SELECT 1 UNION ALL SELECT i + 1 FROM n WHERE i < 200) INSERT INTO log SELECT i + 1, 9, entry FROM n, log"
        );
        await using (ServedVault vault = await ServedVault.StartAsync(_folder))
        {
            passport = await (await new Device(vault.ClientFor("anna"), person).BeginAsync()).PutAsync(Encoding.UTF8.GetBytes("passport"));
        }

        LostPage.Clear(database, "log", leaf);
        string[] verify = ["verify", "--config", _folder.At("vault.json")];
        Expect.Says("the log cannot be read", Expect.ExitCode(5, await ChildProcess.RunAsync(VaultProcess.Program, verify)));
        Assert.Equal(5, await _folder.RunAsync("backup", "--to", backup));
        _folder.DeleteDatabase();
        string[] restore = ["restore", "--config", _folder.At("vault.json"), "--from", backup];
        Expect.Says("the log cannot be read", Expect.ExitCode(5, await ChildProcess.RunAsync(VaultProcess.Program, restore)));
        Assert.False(File.Exists(database));
        Assert.Equal("", Expect.Success(await ChildProcess.RunAsync(VaultProcess.Program, [.. restore, "--with-findings"])).Error);

        await using ServedVault served = await ServedVault.StartAsync(_folder);
        var anna = new Device(served.ClientFor("anna"), person);
        Assert.Equal(passport.Ciphertext, (await anna.ReadAsync(passport.Attribute)).Content);
        await new Device(served.ClientFor("bank"), new Person("bank")).BeginAsync();
    }

    /// <summary>The log cannot go on if more entries are missing than any real log has. The accounts do not need it.</summary>
    [Fact]
    public async Task Restore_FarTooManyEntriesMissing_SaysThatTheLogStaysDamagedAndServesWithoutSigningIt()
    {
        string backup = _folder.At("damaged");
        var person = new Person("anna");
        Stored passport;
        await using (ServedVault vault = await ServedVault.StartAsync(_folder))
        {
            passport = await (await new Device(vault.ClientFor("anna"), person).BeginAsync()).PutAsync(Encoding.UTF8.GetBytes("passport"));
        }

        _folder.Edit("UPDATE log SET id = (id - 1) * 60000000 WHERE id > 1");
        Assert.Equal(0, await _folder.RunAsync("backup", "--to", backup));
        _folder.DeleteDatabase();
        string[] restore = ["restore", "--config", _folder.At("vault.json"), "--from", backup, "--with-findings"];
        Expect.Says("the log stays damaged", Expect.Success(await ChildProcess.RunAsync(VaultProcess.Program, restore)));

        await using ServedVault served = await ServedVault.StartAsync(_folder);
        var anna = new Device(served.ClientFor("anna"), person);
        Assert.Equal(passport.Ciphertext, (await anna.ReadAsync(passport.Attribute)).Content);
        await Assert.ThrowsAsync<StorageException>(() => served.Services.GetRequiredService<OwnLog>().GrowAsync(CancellationToken.None));
        CheckpointLoop checkpoints = served.Services.GetRequiredService<CheckpointLoop>();
        await Eventually.HoldsAsync(() => checkpoints.Fails);
        Assert.Null(checkpoints.Newest);
        Assert.Contains("no new checkpoint", Assert.Single(served.TakeErrors()), StringComparison.Ordinal);
    }

    [Fact]
    public async Task Restore_GrantsWaitForTheirOwnersNextChange()
    {
        string backup = _folder.At("backup");
        (Person owner, Person reader) = (new Person("anna"), new Person("bank"));
        Device anna;
        Stored passport;
        ObjectHash grant;
        await using (ServedVault vault = await ServedVault.StartAsync(_folder))
        {
            anna = await new Device(vault.ClientFor("anna"), owner).BeginAsync();
            Device bank = await new Device(vault.ClientFor("bank"), reader).BeginAsync();
            passport = await anna.PutAsync(Encoding.UTF8.GetBytes("passport"));
            grant = await anna.GrantAsync(reader, passport);
            Assert.Equal(0, await _folder.RunAsync("backup", "--to", backup));
            await bank.ReadAsync(passport.Attribute, signed: bank.SignRead(grant, 1));
        }

        _folder.DeleteDatabase();
        string leftLog = Path.Combine(_folder.Data, "vault.db-wal");
        await File.WriteAllTextAsync(leftLog, "of the lost database");
        Assert.Equal(1, await _folder.RunAsync("restore", "--from", backup));
        File.Delete(leftLog);
        Assert.Equal(0, await _folder.RunAsync("restore", "--from", backup));

        await using (ServedVault vault = await ServedVault.StartAsync(_folder))
        {
            var bank = new Device(vault.ClientFor("bank"), reader);
            Assert.Equal("GRANT_ENDED", await Device.RefusalOf(() => bank.ReadAsync(passport.Attribute, signed: bank.SignRead(grant, 2))));
            anna = new Device(vault.ClientFor("anna"), owner) { Counter = anna.Counter, Last = anna.Last };
            await anna.ApplyAsync(anna.Next());
            await bank.ReadAsync(passport.Attribute, signed: bank.SignRead(grant, 3));
        }
    }

    [Fact]
    public async Task Verify_DamagedOrMissingContent_IsAFinding()
    {
        await using (ServedVault vault = await ServedVault.StartAsync(_folder))
        {
            Device anna = await new Device(vault.ClientFor("anna"), new Person("anna")).BeginAsync();
            await anna.PutAsync(RandomNumberGenerator.GetBytes(10_000));
        }

        Assert.Equal(0, await _folder.RunAsync("verify"));
        string content = Assert.Single(Directory.GetFiles(Path.Combine(_folder.Data, "content")));
        byte[] bytes = File.ReadAllBytes(content);
        bytes[5_000] ^= 1;
        File.WriteAllBytes(content, bytes);
        Assert.Equal(5, await _folder.RunAsync("verify"));
        File.Delete(content);
        Assert.Equal(5, await _folder.RunAsync("verify"));
    }

    [Fact]
    public async Task StatusAndDoctor_OfAServingVault_SayThatItWorks()
    {
        Assert.Equal(0, await _folder.RunAsync("init"));
        await using VaultProcess vault = await VaultProcess.StartAsync(_folder);
        await new Device(vault.ClientFor("anna"), new Person("anna")).BeginAsync();
        string config = _folder.At("vault.json");
        string[] options = ["--config", config, "--override", $"listen={vault.Address.Authority}", "--json"];

        ProcessOutcome status = Expect.Success(await ChildProcess.RunAsync(VaultProcess.Program, ["status", .. options]));
        JsonElement shown = JsonElement.Parse(status.Output);
        Assert.Equal(("ready", 1), (shown.GetProperty("serving").GetString(), shown.GetProperty("accounts").GetInt32()));
        AssertFitButForSpeed(await ChildProcess.RunAsync(VaultProcess.Program, ["doctor", .. options]));

        ProcessOutcome second = Expect.ExitCode(1, await ChildProcess.RunAsync(VaultProcess.Program, ["serve", "--config", config]));
        Expect.Says("custodian-vault: another process serves or restores", second);
        Expect.Success(await vault.StopAsync());
    }

    /// <summary>A script that waits for the file would go on while this process still starts.</summary>
    [Fact]
    public async Task Serve_ReadyFileLeftByACrash_IsDeletedBeforeItListens()
    {
        Assert.Equal(0, await _folder.RunAsync("init"));
        string ready = _folder.At("ready");
        await File.WriteAllTextAsync(ready, "the address of the last process");
        using var taken = new TcpListener(IPAddress.Loopback, 0);
        taken.Start();

        Assert.Equal(1, await _folder.RunAsync("serve", "--ready-file", ready, "--override", $"listen={taken.LocalEndpoint}"));

        Assert.False(File.Exists(ready));
    }

    [Fact]
    public async Task Settings_Wrong_AreAllNamed()
    {
        ProcessOutcome refused = await ChildProcess.RunAsync(
            VaultProcess.Program,
            ["init", "--config", _folder.At("vault.json"), "--override", "vault_id=A B", "--override", "quota:version_mb=3"]
        );
        Expect.ExitCode(2, refused);
        Expect.Says("custodian-vault: vault_id: is 'A B'", refused);
        Expect.Says("custodian-vault: quota:version_mb: is not a setting", refused);
    }

    [Fact]
    public async Task Housekeeping_ForgetsUploadsAfterADay_AndKeepsStrayFilesForThirty()
    {
        var clock = new ShiftedClock();
        await using ServedVault vault = await ServedVault.StartAsync(_folder, clock);
        Device anna = await new Device(vault.ClientFor("anna"), new Person("anna")).BeginAsync();
        Stored kept = await anna.PutAsync(Encoding.UTF8.GetBytes("kept"));
        await anna.UploadAsync(Encoding.UTF8.GetBytes("forgotten"));
        string stray = Path.Combine(_folder.Data, "content", "stray");
        await File.WriteAllTextAsync(stray, "stray");
        var housekeeping = vault.Services.GetRequiredService<Housekeeping>();

        clock.Advance(TimeSpan.FromDays(2));
        await housekeeping.TidyAsync();
        string aside = Path.Combine(_folder.Data, "aside", "stray");
        Assert.True(File.Exists(aside));
        Assert.Single(Directory.GetFiles(Path.Combine(_folder.Data, "content")));

        clock.Advance(TimeSpan.FromDays(31));
        await housekeeping.TidyAsync();
        Assert.False(File.Exists(aside));
        Assert.Equal(kept.Ciphertext, (await anna.ReadAsync(kept.Attribute)).Content);
    }

    [Fact]
    public async Task Serve_AfterSighup_LogsItAndGoesOn()
    {
        Assert.Equal(0, await _folder.RunAsync("init"));
        string[] serve = ["serve", "--config", _folder.At("vault.json")];
        await using var vault = ChildProcess.StartWithHangUps(VaultProcess.Program, [.. serve, "--ready-file", _folder.At("ready")]);
        await vault.ServingAsync(_folder.At("ready"));

        vault.HangUp();

        await Eventually.HoldsAsync(() =>
            vault.HasExited || (vault.Output.SoFar + vault.Error.SoFar).Contains("got SIGHUP", StringComparison.Ordinal)
        );
        Assert.True(File.Exists(_folder.At("ready")));
        vault.Terminate();
        Expect.Says("got SIGHUP", Expect.Success(await vault.WaitAsync()));
    }

    public void Dispose() => _folder.Dispose();

    /// <summary>The doctor also measures the disk, which may be slow on the machine of a test.</summary>
    private static void AssertFitButForSpeed(ProcessOutcome doctor)
    {
        JsonElement report = JsonElement.Parse(doctor.Output);
        var parts = report
            .GetProperty("parts")
            .EnumerateArray()
            .ToDictionary(part => part.GetProperty("needed").GetString()!, part => part.GetProperty("is_good").GetBoolean());
        Assert.True(parts.Remove("syncs within 50 ms", out bool isFast), doctor.All);
        JsonElement tls = report
            .GetProperty("parts")
            .EnumerateArray()
            .Single(part => part.GetProperty("needed").ValueEquals("post-quantum TLS"));
        Assert.Equal(!MLKem.IsSupported, tls.GetProperty("is_weaker").GetBoolean());
        Assert.All(parts, part => Assert.True(part.Value, doctor.All));
        Assert.Equal(isFast, report.GetProperty("can_serve").GetBoolean());
        Expect.ExitCode(isFast ? 0 : 5, doctor);
    }
}
