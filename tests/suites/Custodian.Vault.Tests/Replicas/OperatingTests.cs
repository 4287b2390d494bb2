using Custodian.Server;
using Custodian.Server.Data;
using Custodian.Server.Operating;
using Custodian.Vault.Service.Commands;
using Custodian.Vault.Service.Log;
using Custodian.Vault.Service.Store;
using Custodian.Vault.Tests.Contents;
using Custodian.Vault.Tests.Operators;
using Custodian.Vault.Tests.Service;

namespace Custodian.Vault.Tests.Replicas;

/// <summary>An operator moves a vault to PostgreSQL and S3, examines them, and marks a restored database.</summary>
[Trait("Stage", "vault")]
public sealed class OperatingTests : IDisposable
{
    private readonly VaultFolder _folder = new(isShared: false);
    private readonly Person _anna = new("anna");
    private Device? _first;

    /// <summary>The settings that name the other side.</summary>
    private string[] Shared => [.. TestDatabase.Settings(_folder.Data), .. TestBucket.Settings(_folder.Data)];

    [Fact]
    public async Task Move_OlderSchemaThereAndBack_KeepsContentsAndTheKeyOfTheLog()
    {
        string key = $"log:key_file={_folder.At("replica.key")}";
        Stored first = await PutAsync();
        _folder.GoBackTo(VaultSchema.WithGrantEvents - 1);
        var brokenOff = new MoveRequest(_folder.Load(Shared).Database, IsToPostgres: true, WithFindings: false, BreakOff);
        await Assert.ThrowsAsync<TimeoutException>(() => new VaultMove(_folder.Load(Shared), brokenOff).RunAsync(CancellationToken.None));

        Assert.Equal(0, await RunAsync(["move", "--to", "postgres"], key));

        Assert.Equal(await File.ReadAllTextAsync(_folder.At("data/log.key")), await File.ReadAllTextAsync(_folder.At("replica.key")));
        Assert.Equal(1, await _folder.RunAsync("backup", "--to", _folder.At("backup")));
        Directory.Delete(_folder.At("data/content"), recursive: true);
        Stored second;
        string slot;
        await using (ServedVault vault = await ServedVault.StartAsync(_folder, null, [.. Shared, key]))
        {
            var anna = new Device(vault.ClientFor("anna"), _anna) { Counter = _first!.Counter, Last = _first.Last };
            Assert.Equal(first.Ciphertext, (await anna.ReadAsync(first.Attribute)).Content);
            second = await anna.PutAsync(RandomNumberGenerator.GetBytes(100_000));
            slot = await anna.AddSlotAsync();
            await anna.PutIndexAsync([1, 2, 3]);
            await anna.AddHalfAsync();
            await anna.RemoveSlotAsync(await anna.AddSlotAsync());
            Assert.Equal(1, await RunAsync(["move", "--to", "sqlite"]));
        }

        Assert.Equal(0, await RunAsync(["account suspend", "--issuer", _folder.Issuer.Name, "--subject", "anna"]));
        Assert.Equal(0, await RunAsync(["move", "--to", "sqlite"]));

        await using ServedVault back = await ServedVault.StartAsync(_folder);
        var device = new Device(back.ClientFor("anna"), _anna);
        Assert.Equal("WRONG_STATE", await Device.RefusalOf(() => device.OpenAsync()));
        Assert.Equal(0, await _folder.AccountAsync("resume"));
        Assert.Equal(first.Ciphertext, (await device.ReadAsync(first.Attribute)).Content);
        Assert.Equal(second.Ciphertext, (await device.ReadAsync(second.Attribute)).Content);
        Assert.Equal([slot], (await device.GetSlotsAsync()).Slots);
        Assert.Equal([1, 2, 3], await device.ReadIndexAsync());
    }

    [Fact]
    public async Task Move_AnotherKeyOrADamagedContent_LeavesTheSourceInUse()
    {
        await PutAsync();
        LogKey.Make(_folder.At("other.key"));
        Assert.Equal(1, await RunAsync(["move", "--to", "postgres"], $"log:key_file={_folder.At("other.key")}"));
        Assert.False(_folder.Load(Shared).Database.Exists());

        await File.AppendAllTextAsync(Directory.GetFiles(_folder.At("data/content")).Single(), "damage");
        Assert.Equal(ExitCode.Findings, await RunAsync(["move", "--to", "postgres"]));
        Assert.Null(_folder.Database.Read(MoveMark.Read));

        Assert.Equal(0, await RunAsync(["move", "--to", "postgres", "--with-findings"]));
    }

    [Fact]
    public async Task Move_TargetHasADamagedContentOfTheRightSize_ReplacesIt()
    {
        Stored stored = await PutAsync();
        Assert.Equal(0, await RunAsync(["move", "--to", "postgres"]));
        string file = Directory.GetFiles(_folder.At("data/content")).Single();
        await File.WriteAllBytesAsync(file, new byte[stored.Ciphertext.Length]);

        Assert.Equal(0, await RunAsync(["move", "--to", "sqlite"]));

        Assert.Equal(stored.Ciphertext, await File.ReadAllBytesAsync(file));
    }

    [Fact]
    public async Task RestoreMark_DisabledSourceWhoseTargetIsLost_EnablesItAsARestoredCopy()
    {
        await PutAsync();
        Assert.Equal(0, await RunAsync(["move", "--to", "postgres"]));
        Assert.Equal(0, await RunAsync(["move", "--to", "sqlite"]));
        Assert.Equal(1, await RunAsync(["restore", "--mark"]));
        _folder.DeleteDatabase();

        Assert.Equal(0, await RunAsync(["restore", "--mark"]));

        DatabaseOptions database = _folder.Load(Shared).Database;
        Assert.Null(database.Read(MoveMark.Read));
        Assert.Equal(1, database.Read(sql => sql.Number("SELECT count(*) FROM restoration WHERE accepted_ms = 0")));
        Assert.Equal(0, await RunAsync(["verify"]));
    }

    [Fact]
    public async Task Restore_FromTheDisabledSourceOfAMove_ServesItsData()
    {
        Stored stored = await PutAsync();
        Assert.Equal(0, await RunAsync(["move", "--to", "postgres"]));
        Directory.Move(_folder.Data, _folder.At("former"));

        Assert.Equal(0, await _folder.RunAsync("restore", "--from", _folder.At("former")));

        await using ServedVault vault = await ServedVault.StartAsync(_folder);
        Assert.Equal(stored.Ciphertext, (await new Device(vault.ClientFor("anna"), _anna).ReadAsync(stored.Attribute)).Content);
    }

    [Fact]
    public async Task RestoreMark_OnPostgres_PausesGrantsUntilAcceptedBesideAReplica()
    {
        await PutAsync();
        Assert.Equal(0, await RunAsync(["move", "--to", "postgres"]));
        DatabaseOptions database = _folder.Load(Shared).Database;
        long epoch = database.Read(sql => VaultLogTable.Instance.ReadEpoch(sql));
        Assert.Equal(ExitCode.Usage, await RunAsync(["backup", "--to", _folder.At("backup")]));
        Assert.Equal(ExitCode.Usage, await RunAsync(["restore", "--from", _folder.Data]));

        Assert.Equal(0, await RunAsync(["restore", "--mark"]));

        Assert.True(database.Read(sql => VaultLogTable.Instance.ReadEpoch(sql)) > epoch);
        Assert.Equal(1, database.Read(sql => sql.Number("SELECT count(*) FROM accounts WHERE restored_counter = counter AND counter > 0")));
        await using ServedVault vault = await ServedVault.StartAsync(_folder, null, Shared);
        Assert.True(vault.Runtime.Store.Restore.AwaitsAcceptance);
        string words = (await vault.Runtime.Store.Restore.ReadAsync(CancellationToken.None))!.Words;
        Assert.Equal(0, await RunAsync(["restore", "--accept", words]));
        await Eventually.HoldsAsync(() => vault.Runtime.Readiness.Current.IsReady);
    }

    [Fact]
    public async Task Doctor_BucketMissing_NamesTheSetting()
    {
        Assert.Equal([true, true], (await DoctorCommand.CheckBucketAsync(_folder.Load(Shared), default)).Select(found => found.IsGood));

        var part = (
            await DoctorCommand.CheckBucketAsync(_folder.Load([.. Shared, "contents:s3:bucket=missing"]), CancellationToken.None)
        ).Single();

        Assert.False(part.IsGood);
        Assert.Contains("contents:s3:", part.Found, StringComparison.Ordinal);
    }

    [Fact]
    public async Task Doctor_KeyOrPrefixOfAnotherVault_IsUnfitAndNamesTheSetting()
    {
        await PutAsync();
        Assert.Empty(await CheckAsync());
        Assert.Equal(0, await RunAsync(["move", "--to", "postgres"]));
        LogKey.Make(_folder.At("other.key"));

        Assert.True((await CheckAsync()).Single().IsGood);
        foreach (string wrong in (string[])[$"log:key_file={_folder.At("other.key")}", $"contents:s3:prefix={Guid.NewGuid():n}/"])
        {
            DoctorCommand.Part part = (await CheckAsync(wrong)).Single();
            Assert.False(part.IsGood);
            Assert.Contains(wrong.Split('=')[0], part.Found, StringComparison.Ordinal);
        }

        Task<DoctorCommand.Part[]> CheckAsync(params string[] settings) =>
            DoctorCommand.CheckBelongingAsync(_folder.Load([.. Shared, .. settings]), CancellationToken.None);
    }

    /// <summary>A table without a number as its key would be moved in one page.</summary>
    [Fact]
    public void Tables_OfAVault_AllHaveANumberAsKey() => Assert.All(_folder.Database.ListTables(), table => Assert.NotNull(table.Key));

    public void Dispose() => _folder.Dispose();

    private static void BreakOff(string step)
    {
        if (step.StartsWith("enabling", StringComparison.Ordinal))
        {
            throw new TimeoutException();
        }
    }

    private async Task<Stored> PutAsync()
    {
        await using ServedVault vault = await ServedVault.StartAsync(_folder);
        _first = await new Device(vault.ClientFor("anna"), _anna).BeginAsync();
        return await _first.PutAsync(RandomNumberGenerator.GetBytes(100_000));
    }

    private Task<int> RunAsync(string[] command, params string[] settings) =>
        _folder.RunAsync(
            command[0],
            [.. Shared.Concat(settings).SelectMany(setting => (string[])["--override", setting]), .. command[1..]]
        );
}
