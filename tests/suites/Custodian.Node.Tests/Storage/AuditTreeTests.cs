using Custodian.Server.Log;

namespace Custodian.Node.Tests.Storage;

/// <summary>Compares the tree of a real database's audit log with a tree that is computed from the entries' bytes.</summary>
public sealed class AuditTreeTests : StoreTests
{
    private const int Entries = 700;

    [Fact]
    [Trait("Database", "Both")]
    public async Task Grow_MoreThanTwoBlocks_IsTheTreeOfTheEntries()
    {
        await using NodeStore store = await FilledAsync(Entries);
        AuditTree tree = await AuditTree.LoadAsync(store.Database, store.Log, CancellationToken.None);
        await tree.GrowAsync(CancellationToken.None);

        Checkpoint checkpoint = tree.Checkpoint(StoreFolder.Node);
        List<AuditRow> rows = await store.ReadAuditAsync();
        byte[][] leaves = await LeavesAsync(store);
        Assert.Equal((Entries, "node-a.example/log/0"), ((int)checkpoint.Size, checkpoint.Origin));
        Assert.Equal(RootOf(leaves), checkpoint.Root.ToArray());
        foreach (int index in (int[])[0, 255, 256, 511, 512, Entries - 1])
        {
            IReadOnlyList<byte[]> proof = await tree.ProveInclusionAsync(index, rows[index].Bytes, checkpoint, CancellationToken.None);
            Assert.True(LogTree.IsIncluded(leaves[index], index, Entries, proof, checkpoint.Root.Span), $"entry {index}");
        }
    }

    [Fact]
    public async Task ProveConsistency_BetweenAnySizes_Verifies()
    {
        await using NodeStore store = await FilledAsync(Entries);
        AuditTree tree = await AuditTree.LoadAsync(store.Database, store.Log, CancellationToken.None);
        await tree.GrowAsync(CancellationToken.None);
        byte[][] leaves = await LeavesAsync(store);
        int[] sizes = [1, 2, 100, 255, 256, 257, 300, 512, 600, Entries];

        foreach ((int older, int size) in sizes.SelectMany(older => sizes.Where(size => size >= older).Select(size => (older, size))))
        {
            IReadOnlyList<byte[]> proof = await tree.ProveConsistencyAsync(older, size, CancellationToken.None);
            Assert.True(
                LogTree.IsConsistent(older, RootOf(leaves[..older]), size, RootOf(leaves[..size]), proof),
                $"from {older} to {size}"
            );
        }

        foreach (int size in sizes)
        {
            var own = new Checkpoint("x", size, RootOf(leaves[..size]));
            Assert.True(await tree.ContainsAsync(own, CancellationToken.None));
            Assert.False(await tree.ContainsAsync(own with { Root = RootOf(leaves[..^1]) }, CancellationToken.None) && size != Entries - 1);
        }

        Assert.False(await tree.ContainsAsync(new Checkpoint("x", Entries + 1, new byte[32]), CancellationToken.None));
    }

    [Fact]
    public async Task Prove_EntriesWereCutOff_IsRefused()
    {
        await using NodeStore store = await FilledAsync(20);
        AuditTree tree = await AuditTree.LoadAsync(store.Database, store.Log, CancellationToken.None);
        await tree.GrowAsync(CancellationToken.None);
        Assert.Equal(5, _folder.Tamper("DELETE FROM audit WHERE id > 15"));

        StorageException refused = await Assert.ThrowsAsync<StorageException>(() =>
            tree.ProveConsistencyAsync(7, 20, CancellationToken.None)
        );

        Assert.Equal(StorageFault.Tampered, refused.Fault);
        Assert.False(await tree.IsInPlaceAsync(CancellationToken.None));
    }

    [Theory]
    [Trait("Stage", "node")]
    [InlineData("UPDATE audit SET entry = (SELECT entry FROM audit WHERE id = 4) WHERE id = 3")]
    [InlineData("DELETE FROM audit WHERE id = 3")]
    [InlineData("UPDATE audit SET entry = zeroblob(9) WHERE id = 599")]
    public async Task ProveInclusion_AnotherEntryIsDamaged_IsRefusedWhereTheProofWouldBeWrong(string edit)
    {
        await using NodeStore store = await FilledAsync(600);
        AuditTree tree = await AuditTree.LoadAsync(store.Database, store.Log, CancellationToken.None);
        await tree.GrowAsync(CancellationToken.None);
        Checkpoint checkpoint = tree.Checkpoint(StoreFolder.Node);
        ReadOnlyMemory<byte> entry = (await store.ReadAuditAsync())[4].Bytes;
        Assert.NotEmpty(await tree.ProveInclusionAsync(4, entry, checkpoint, CancellationToken.None));
        Assert.Equal(1, _folder.Tamper(edit));

        StorageException refused = await Assert.ThrowsAsync<StorageException>(() =>
            tree.ProveInclusionAsync(4, entry, checkpoint, CancellationToken.None)
        );

        Assert.Equal(StorageFault.Tampered, refused.Fault);
    }

    [Fact]
    public async Task CatchUp_LogThatGrowsAllTheTime_EndsWithWhatWasThereBefore()
    {
        await using NodeStore store = _folder.Open();
        AuditTree tree = await AuditTree.LoadAsync(store.Database, new GrowingLog(), CancellationToken.None);

        await tree.CatchUpAsync(CancellationToken.None);

        Assert.Equal(2, tree.Size);
    }

    [Fact]
    [Trait("Database", "Both")]
    public async Task Load_AfterBlocksWereKept_GoesOnFromThem()
    {
        await using NodeStore store = await FilledAsync(Entries);
        AuditTree tree = await AuditTree.LoadAsync(store.Database, store.Log, CancellationToken.None);
        await tree.GrowAsync(CancellationToken.None);
        await tree.KeepAsync("a note", CancellationToken.None);
        Assert.Equal("a note", await store.Database.ReadAsync(store.Log.ReadCheckpoint, CancellationToken.None));
        Assert.Equal(2, (await store.Database.ReadAsync(store.Log.ReadBlocks, CancellationToken.None)).Count);
        await store.FillLogAsync(_account, 100);

        AuditTree again = await AuditTree.LoadAsync(store.Database, store.Log, CancellationToken.None);
        await again.GrowAsync(CancellationToken.None);
        await tree.GrowAsync(CancellationToken.None);

        Assert.Equal(RootOf(await LeavesAsync(store)), again.Checkpoint(StoreFolder.Node).Root.ToArray());
        Assert.Equal(tree.Checkpoint(StoreFolder.Node).Text, again.Checkpoint(StoreFolder.Node).Text);
    }

    [Theory]
    [InlineData("UPDATE log_blocks SET hash = zeroblob(32) WHERE id = 1")]
    [InlineData("DELETE FROM log_blocks WHERE id = 0")]
    public async Task Load_KeptBlocksWereEdited_MakesThemAgainFromTheEntries(string edit)
    {
        await using NodeStore store = await FilledAsync(Entries);
        AuditTree tree = await AuditTree.LoadAsync(store.Database, store.Log, CancellationToken.None);
        await tree.GrowAsync(CancellationToken.None);
        await tree.KeepAsync("a note", CancellationToken.None);
        Assert.Equal(1, _folder.Tamper(edit));

        AuditTree again = await AuditTree.LoadAsync(store.Database, store.Log, CancellationToken.None);
        await again.GrowAsync(CancellationToken.None);

        Assert.Equal(tree.Checkpoint(StoreFolder.Node).Text, again.Checkpoint(StoreFolder.Node).Text);
    }

    [Fact]
    public async Task Load_EntriesWereCutOff_IsRefused()
    {
        await using NodeStore store = await FilledAsync(Entries);
        AuditTree tree = await AuditTree.LoadAsync(store.Database, store.Log, CancellationToken.None);
        await tree.GrowAsync(CancellationToken.None);
        await tree.KeepAsync("a note", CancellationToken.None);
        Assert.Equal(300, _folder.Tamper($"DELETE FROM audit WHERE id > {Entries - 300}"));

        StorageException refused = await Assert.ThrowsAsync<StorageException>(() =>
            AuditTree.LoadAsync(store.Database, store.Log, CancellationToken.None)
        );

        Assert.Equal(StorageFault.Tampered, refused.Fault);
    }

    [Fact]
    public async Task Grow_AnEntryWasEdited_IsRefused()
    {
        await using NodeStore store = await FilledAsync(20);
        Assert.Equal(1, _folder.Tamper("UPDATE audit SET entry = (SELECT entry FROM audit WHERE id = 3) WHERE id = 7"));
        AuditTree tree = await AuditTree.LoadAsync(store.Database, store.Log, CancellationToken.None);

        StorageException refused = await Assert.ThrowsAsync<StorageException>(() => tree.GrowAsync(CancellationToken.None));

        Assert.Contains("entry 7", refused.Message, StringComparison.Ordinal);
    }

    [Theory]
    [InlineData(7)]
    [InlineData(19)]
    public async Task Grow_AnEntryIsMissing_IsRefused(int missing)
    {
        await using NodeStore store = await FilledAsync(20);
        Assert.Equal(1, _folder.Tamper($"DELETE FROM audit WHERE id = {missing}"));
        AuditTree tree = await AuditTree.LoadAsync(store.Database, store.Log, CancellationToken.None);

        StorageException refused = await Assert.ThrowsAsync<StorageException>(() => tree.GrowAsync(CancellationToken.None));

        Assert.Contains($"entries from {missing} to {missing} are missing", refused.Message, StringComparison.Ordinal);
    }

    [Fact]
    [Trait("Database", "Both")]
    public async Task Grow_TheNewestEntryWasMovedFarUp_GoesOnBelowIt()
    {
        await using (NodeStore store = await FilledAsync(20))
        {
            Assert.Equal(1, _folder.Tamper("UPDATE audit SET id = 5000 WHERE id = 20"));
        }

        await using NodeStore again = _folder.Open();
        await again.AddNewAsync();
        AuditTree tree = await AuditTree.LoadAsync(again.Database, again.Log, CancellationToken.None);
        await tree.GrowAsync(CancellationToken.None);

        Assert.Equal(20, tree.Size);
    }

    [Fact]
    public async Task Accept_OfARestoredCopy_BeginsAnEpochThatNamesTheLastCheckpoint()
    {
        string copy = _folder.PathOf("copy.db");
        await using (NodeStore store = await FilledAsync(3))
        {
            AuditTree before = await AuditTree.LoadAsync(store.Database, store.Log, CancellationToken.None);
            await before.KeepAsync("the last note", CancellationToken.None);
            await store.BackupAsync(copy);
        }

        _folder.Time.Ms += 1000;
        await using NodeStore restored = _folder.Open(_folder.Options with { Path = copy });
        await restored.Restore.AcceptAsync(CancellationToken.None);
        AuditTree tree = await AuditTree.LoadAsync(restored.Database, restored.Log, CancellationToken.None);
        await tree.GrowAsync(CancellationToken.None);

        AuditEntry start = (await restored.ReadAuditAsync())[^1].Entry!;
        Assert.Equal(AuditKind.LogContinued, start.Event.Kind);
        Assert.Equal(SHA256.HashData("the last note"u8), start.Links!.Login.ToArray());

        // The first opening has already begun an epoch at this time.
        Assert.Equal($"node-a.example/log/{_folder.Time.Ms + 1}", tree.Checkpoint(StoreFolder.Node).Origin);
    }

    [Fact]
    public async Task Entries_OfOneAccount_AreChained()
    {
        await using NodeStore store = await FilledAsync(5);
        await store.AddNewAsync();
        await store.FillLogAsync(_account, 5);

        List<AuditRow> rows = await store.ReadAuditAsync(_account);

        Assert.Equal(10, rows.Count);
        (ulong number, byte[] leaf) = (0, []);
        foreach (AuditRow row in rows)
        {
            Assert.Equal(
                (number, Convert.ToHexString(leaf)),
                (row.Entry!.Links!.Previous, Convert.ToHexString(row.Entry.Links.PreviousLeaf.Span))
            );
            (number, leaf) = ((ulong)row.Id, LogTree.Leaf(row.Bytes.Span));
        }
    }

    private static async Task<byte[][]> LeavesAsync(NodeStore store) =>
        [.. (await store.ReadAuditAsync()).Select(row => LogTree.Leaf(row.Bytes.Span))];

    /// <summary>A log that grows by one entry each time it is asked for its newest.</summary>
    private sealed class GrowingLog() : LogTable("audit", "entry")
    {
        private long _newest;

        internal override long ReadNewest(Sql sql) => ++_newest;

        internal override List<TreeEntry> ReadPage(Sql sql, long from) => [new TreeEntry(from, new byte[1], true, true, null)];

        internal override long ReadEpoch(Sql sql, long size = long.MaxValue) => 0;

        internal override void ExpectEpoch(Sql sql) { }

        internal override List<(long Id, byte[] Entry)> ReadHistory(Sql sql, ReadOnlyMemory<byte> row, long before, int count) => [];

        internal override List<byte[]> ReadBlocks(Sql sql) => [];

        protected override void WriteBlock(Sql sql, long block, byte[] hash) { }
    }

    private static byte[] RootOf(byte[][] leaves) =>
        LogTree.Root(leaves.Length, (level, index) => RootOf(leaves, (int)index << level, 1 << level));

    private static byte[] RootOf(byte[][] leaves, int first, int count) =>
        count == 1 ? leaves[first] : LogTree.Node(RootOf(leaves, first, count / 2), RootOf(leaves, first + (count / 2), count / 2));
}
