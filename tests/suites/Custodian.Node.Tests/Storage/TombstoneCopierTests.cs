using Custodian.Node.Backup;
using Custodian.Node.Commands;

namespace Custodian.Node.Tests.Storage;

/// <summary>
/// After a restore, records that were destroyed after the backup must stay destroyed, if the former database can be read.
/// </summary>
public sealed class TombstoneCopierTests : StoreTests
{
    private readonly AccountId[] _accounts = [.. Enumerable.Range(0, 4).Select(_ => Samples.NewAccount())];
    private readonly DatabaseOptions _backup;

    public TombstoneCopierTests() => _backup = _folder.Options with { Path = _folder.PathOf("backup.db") };

    [Fact]
    public async Task Copy_AllReadable_DestroysEveryRecordDestroyedSince()
    {
        await DestroyAfterABackupAsync();

        CopiedTombstones copied = await CopyAsync();

        Assert.Equal((4, null), (copied.Destroyed, copied.Problem));
        Assert.Equal(0, await LiveInBackupAsync(_accounts));
    }

    [Fact]
    public async Task Copy_OneAccountOfTheCopyIsTampered_DestroysTheOthers()
    {
        await DestroyAfterABackupAsync();
        DatabaseOptions former = _folder.Options;
        _folder.Options = _backup;
        _folder.Tamper("UPDATE accounts SET mac = zeroblob(32) WHERE id = 1");
        _folder.Options = former;

        CopiedTombstones copied = await CopyAsync();

        Assert.Equal(3, copied.Destroyed);
        Assert.Equal(0, await LiveInBackupAsync(_accounts[1..]));
    }

    [Fact]
    public async Task Copy_OneAccountOfTheFormerDatabaseIsTampered_DestroysTheOthersAndSaysSo()
    {
        await DestroyAfterABackupAsync();
        _folder.Tamper("UPDATE accounts SET mac = zeroblob(32) WHERE id = 1");

        CopiedTombstones copied = await CopyAsync();

        Assert.Equal(3, copied.Destroyed);
        Assert.NotNull(copied.Problem);
    }

    [Fact]
    public async Task Copy_FormerDatabaseIsNoDatabase_SaysSo()
    {
        await DestroyAfterABackupAsync();
        await File.WriteAllBytesAsync(_folder.Options.Path, [.. Enumerable.Repeat((byte)'x', 8192)]);

        CopiedTombstones copied = await CopyAsync();

        Assert.Equal(0, copied.Destroyed);
        Assert.NotNull(copied.Problem);
    }

    private async Task DestroyAfterABackupAsync()
    {
        await using NodeStore store = _folder.Open();
        foreach (AccountId account in _accounts)
        {
            await store.AddAsync(account, Samples.Record(account));
        }

        await store.BackupAsync(_backup.Path);
        foreach (AccountId account in _accounts)
        {
            await store.DecideAsync(account, DeleteRule.DecideForOperator, CancellationToken.None);
        }
    }

    private async Task<CopiedTombstones> CopyAsync()
    {
        using NodeSecrets secrets = _folder.Secrets();
        using FormerDatabase former = FormerDatabase.TryHold(_folder.Options.Path)!;
        await using NodeStore copy = _folder.Open(_backup);
        return await TombstoneCopier.CopyAsync(former, secrets, copy, CancellationToken.None);
    }

    private async Task<int> LiveInBackupAsync(IEnumerable<AccountId> accounts)
    {
        int live = 0;
        await using NodeStore copy = _folder.Open(_backup);
        foreach (AccountId account in accounts)
        {
            live += (await copy.ReadAsync(account)).Records.Length;
        }

        return live;
    }
}
