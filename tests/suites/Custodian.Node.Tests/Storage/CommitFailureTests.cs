using System.Runtime.InteropServices;

namespace Custodian.Node.Tests.Storage;

/// <summary>
/// The disk fails while SQLite writes the write-ahead log. To simulate that, the process's file descriptors are replaced by those of
/// another file. A test beside these could get such a descriptor, so they run alone.
/// </summary>
[Collection(nameof(CommitFailureTests))]
[CollectionDefinition(nameof(CommitFailureTests), DisableParallelization = true)]
public sealed partial class CommitFailureTests : StoreTests
{
    private readonly StoredRecord _record;

    public CommitFailureTests() => _record = Samples.Record(_account);

    [Fact]
    public async Task Decide_CommitFails_EveryCallerIsRefusedAndTheStoreIsLost()
    {
        await using (NodeStore store = _folder.Open())
        {
            await store.AddAsync(_account, _record);
            // The file is not open for writing, so every write to it is an I/O error.
            using var fault = new DescriptorFault(_folder.Options.Path + "-wal", "/dev/null", 0);
            Task<Decision<EvaluateGrant>>[] calls = [.. Enumerable.Range(0, 20).Select(_ => store.EvaluateAsync(_account, _record.Id))];
            foreach (Task<Decision<EvaluateGrant>> call in calls)
            {
                Assert.Equal(StorageFault.Unavailable, (await Assert.ThrowsAsync<StorageException>(() => call)).Fault);
            }

            Assert.Equal(StorageFault.Unavailable, (await store.Database.Failed).Fault);
            await Assert.ThrowsAsync<StorageException>(() => store.EvaluateAsync(_account, _record.Id));
            await Assert.ThrowsAsync<StorageException>(() => store.ReadAsync(_account));
        }

        Assert.Equal(1, DataHistory.FailedCommits(_folder.Options.Path));
        await using NodeStore restarted = _folder.Open();
        Samples.AssertSame(Account.Empty.Add(_record), await restarted.ReadAsync(_account));
        Assert.NotNull((await restarted.EvaluateAsync(_account, _record.Id)).Answer);
    }

    [Fact]
    public async Task Decide_DiskFullAtTheCommit_IsRefusedAndTheStoreGoesOn()
    {
        await using NodeStore store = _folder.Open();
        await store.AddAsync(_account, _record);
        (AccountId gone, StoredRecord destroyed) = await store.AddNewAsync();
        // This empties the log, so that nothing needs to be read from it.
        await store.DestroyAsync(gone, destroyed.Id);
        using (new DescriptorFault(_folder.Options.Path + "-wal", "/dev/full", 2))
        {
            Task<Decision<EvaluateGrant>>[] calls = [.. Enumerable.Range(0, 5).Select(_ => store.EvaluateAsync(_account, _record.Id))];
            foreach (Task<Decision<EvaluateGrant>> call in calls)
            {
                Assert.Equal(StorageFault.Full, (await Assert.ThrowsAsync<StorageException>(() => call)).Fault);
            }
        }

        Assert.False(store.Database.Failed.IsCompleted);
        Assert.Equal(0, DataHistory.FailedCommits(_folder.Options.Path));
        Samples.AssertSame(_record, (await store.ReadAsync(_account)).Records[0]);
        Assert.NotNull((await store.EvaluateAsync(_account, _record.Id)).Answer);
        Assert.Equal(1u, (await store.ReadAsync(_account)).Records[0].AttemptsUsed);
    }

    /// <summary>Redirects all of this process's descriptors for one file to another file until disposal.</summary>
    private sealed partial class DescriptorFault : IDisposable
    {
        private readonly List<(int Descriptor, int Saved)> _replaced = [];

        internal DescriptorFault(string path, string substitute, int openFlags)
        {
            int other = Open(substitute, openFlags);
            Assert.True(other >= 0);
            foreach (string link in Directory.EnumerateFileSystemEntries("/proc/self/fd"))
            {
                int descriptor = int.Parse(Path.GetFileName(link), System.Globalization.CultureInfo.InvariantCulture);
                if (new FileInfo(link).LinkTarget == path)
                {
                    _replaced.Add((descriptor, Duplicate(descriptor)));
                    Assert.Equal(descriptor, Replace(other, descriptor));
                }
            }

            _ = Close(other);
            Assert.NotEmpty(_replaced);
        }

        public void Dispose()
        {
            foreach ((int descriptor, int saved) in _replaced)
            {
                Assert.Equal(descriptor, Replace(saved, descriptor));
                _ = Close(saved);
            }
        }

        [LibraryImport("libc", EntryPoint = "open", StringMarshalling = StringMarshalling.Utf8)]
        private static partial int Open(string path, int flags);

        [LibraryImport("libc", EntryPoint = "dup")]
        private static partial int Duplicate(int descriptor);

        [LibraryImport("libc", EntryPoint = "dup2")]
        private static partial int Replace(int source, int descriptor);

        [LibraryImport("libc", EntryPoint = "close")]
        private static partial int Close(int descriptor);
    }
}
