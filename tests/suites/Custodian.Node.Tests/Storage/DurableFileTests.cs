using Custodian.Server.Files;

namespace Custodian.Node.Tests.Storage;

/// <summary>A new file gets its final name only when it is complete, even if several programs write it at the same time.</summary>
public sealed class DurableFileTests : IDisposable
{
    private readonly string _folder = Directory.CreateTempSubdirectory("custodian-durable-").FullName;

    private string Wanted => Path.Combine(_folder, "backup.db");

    [Fact]
    public async Task Appear_SecondAttemptAtTheSameNameMeanwhile_IsRefusedAndTheFirstFileIsWhole()
    {
        using var secondIsAtWork = new ManualResetEventSlim();
        using var firstIsDone = new ManualResetEventSlim();
        Task second = Task.CompletedTask;
        DurableFile.WriteNew(Wanted, ".partial", unfinished =>
        {
            File.WriteAllText(unfinished, "whole");
            second = Task.Run(WriteHalf);
            secondIsAtWork.Wait();
        });
        firstIsDone.Set();

        Assert.Equal("whole", await File.ReadAllTextAsync(Wanted));
        IOException refused = await Assert.ThrowsAsync<IOException>(() => second);
        Assert.Contains("another process is writing", refused.Message, StringComparison.Ordinal);
        Assert.Equal([Wanted], Directory.GetFiles(_folder));

        void WriteHalf()
        {
            try
            {
                DurableFile.WriteNew(Wanted, ".partial", unfinished =>
                {
                    File.WriteAllText(unfinished, "wh");
                    secondIsAtWork.Set();
                    firstIsDone.Wait();
                });
            }
            finally
            {
                secondIsAtWork.Set();
            }
        }
    }

    [Fact]
    public void Appear_AfterAnAttemptThatCrashed_ReplacesWhatItLeft()
    {
        File.WriteAllText(Wanted + ".partial", "left by a crash");
        File.WriteAllText(Wanted + ".partial.lock", "");
        File.WriteAllText(Wanted + ".partial-journal", "SQLite would write this into the new file");

        DurableFile.WriteNew(Wanted, ".partial", unfinished => File.AppendAllText(unfinished, "whole"));

        Assert.Equal("whole", File.ReadAllText(Wanted));
        Assert.Equal([Wanted], Directory.GetFiles(_folder));
    }

    /// <summary>SQLite applies a log beside a database to it, whoever it was of.</summary>
    [Theory]
    [InlineData("-wal")]
    [InlineData("-journal")]
    public void Appear_BesideTheLogOfALostDatabase_IsRefusedAndNamesIt(string log)
    {
        File.WriteAllText(Wanted + log, "pages of a lost database");

        IOException refused = Assert.Throws<IOException>(() => DurableFile.WriteNew(Wanted, ".new", _ => { }));

        Assert.Contains(Wanted + log, refused.Message, StringComparison.Ordinal);
        Assert.Equal([Wanted + log], Directory.GetFiles(_folder));
    }

    [Fact]
    public void Replace_AfterAnAttemptThatCrashed_LeavesTheNewFileAlone()
    {
        DurableFile.Replace(Wanted, "former");
        File.WriteAllText(Wanted + ".new", "left by a crash, and longer");

        DurableFile.Replace(Wanted, "new");

        Assert.Equal("new", File.ReadAllText(Wanted));
        Assert.Equal([Wanted], Directory.GetFiles(_folder));
        Assert.Equal(UnixFileMode.UserRead | UnixFileMode.UserWrite, File.GetUnixFileMode(Wanted));
    }

    /// <summary>Releasing a claim deletes its file, which another program may just have opened.</summary>
    [Fact]
    public void Claim_ManyTakeItAndLetGo_OneAtATimeHasIt()
    {
        int holders = 0,
            most = 0,
            taken = 0;
        Parallel.For(0, 20_000, new ParallelOptions { MaxDegreeOfParallelism = 4 }, _ =>
        {
            using FileClaim? claim = FileClaim.TryTake(Wanted);
            if (claim is not null)
            {
                most = Math.Max(most, Interlocked.Increment(ref holders));
                Thread.Yield();
                Interlocked.Decrement(ref holders);
                Interlocked.Increment(ref taken);
            }
        });

        Assert.Equal(1, most);
        Assert.True(taken > 0);
        Assert.Empty(Directory.GetFiles(_folder));
    }

    public void Dispose() => Directory.Delete(_folder, recursive: true);
}
