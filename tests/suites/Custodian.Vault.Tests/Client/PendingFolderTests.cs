using Custodian.Vault.Flows;
using Custodian.Vault.Tests.Service;

namespace Custodian.Vault.Tests.Client;

/// <summary>Several processes can use the folder for unfinished uploads at once.</summary>
public sealed class PendingFolderTests : IDisposable
{
    private readonly string _folder = Directory.CreateTempSubdirectory("vault-uploads").FullName;

    public void Dispose() => Directory.Delete(_folder, recursive: true);

    /// <summary>Windows deletes no file that is open.</summary>
    [Fact]
    public void Forget_OfACiphertext_ClosesIt()
    {
        var pending = new PendingFolder(_folder, TimeProvider.System);
        using FileStream ciphertext = pending.Create();
        pending.Keep(ciphertext, "its key and card");
        pending.Forget(ciphertext);
        Assert.False(ciphertext.CanRead);
        Assert.Empty(Directory.GetFiles(_folder));
    }

    /// <summary>A second window, or an app that resumes each time the network is back, must not delete the file that is being sent.</summary>
    [Fact]
    public void Read_OfAnOldFileThatIsBeingSent_LeavesItThere()
    {
        var clock = new ShiftedClock();
        var pending = new PendingFolder(_folder, clock);
        using (FileStream ciphertext = pending.Create())
        {
            pending.Keep(ciphertext, "its key and card");
        }

        clock.Advance(TimeSpan.FromDays(2));
        using IEnumerator<(FileStream Ciphertext, string)> sending = pending.Read().GetEnumerator();
        Assert.True(sending.MoveNext());
        using FileStream sent = sending.Current.Ciphertext;

        Assert.Empty(pending.Read());
        Assert.Equal(2, Directory.GetFiles(_folder).Length);
    }

    /// <summary>An app can encrypt for longer than a day, such as from a device that sends slowly.</summary>
    [Theory]
    [InlineData(true)]
    [InlineData(false)]
    public void Read_OfAnOldFileWithoutDescription_DeletesItUnlessItIsBeingWritten(bool isBeingWritten)
    {
        var clock = new ShiftedClock();
        var pending = new PendingFolder(_folder, clock);
        using FileStream ciphertext = pending.Create();
        if (!isBeingWritten)
        {
            ciphertext.Dispose();
        }

        clock.Advance(TimeSpan.FromDays(2));
        Assert.Empty(pending.Read());
        Assert.Equal(isBeingWritten ? 1 : 0, Directory.GetFiles(_folder).Length);
    }
}
