using Custodian.Protocol.Wire;
using Microsoft.Data.Sqlite;

namespace Custodian.EndToEnd.Tests.Node;

/// <summary>
/// A node loses something that it depends on: the token's files, pages of the database, the file system, or its newest state.
/// </summary>
[Trait("Stage", "endtoend-restores")]
public sealed class LostGroundTests
{
    [Fact]
    public async Task Token_MovedAwayWhileServingInProcess_IsHsmUnavailableAndTheNodeStopsForItsSupervisor()
    {
        await using Realm realm = await Realm.StartAsync(1);
        NodeProcess node = realm.Nodes[0];
        foreach (string expected in (string[])["the HSM failed", "does not come back by itself", "the HSM's token"])
        {
            realm.Expected.Add(expected);
        }

        Expect.Success(await node.StopAsync());
        await node.StartAsync("hsm:isolation=in_process");
        using SoloUser user = await SoloUser.EnrolAsync(realm, node);
        string tokens = Path.Combine(node.Folder, "tokens");
        Directory.Move(tokens, tokens + ".away");
        WireRefusal refusal = await WireRefusal.OfAsync(user.Record.EvaluateAsync(user.Record.NewAttempt()));
        Assert.Equal("HSM_UNAVAILABLE", refusal.Reason);
        Assert.Equal(RecordState.Active, (await user.Record.StatusAsync()).State);
        Expect.ExitCode(1, await node.Process.WaitAsync());

        ProcessOutcome without = Expect.ExitCode(1, await node.RunAsync("serve"));
        Expect.Says("check that the module finds its configuration", without);
        Directory.Move(tokens + ".away", tokens);
        await node.StartAsync();
        await user.AssertRecoversAsync();
    }

    /// <summary>threat-model.md lists this residual risk: a complete older database contains no sign that it is old.</summary>
    [Fact]
    public async Task ResidualRisk_WholeOlderDatabasePutBackAsFiles_GivesItsAttemptsBackUnnoticed()
    {
        await using Realm realm = await Realm.StartAsync(1);
        NodeProcess node = realm.Nodes[0];
        using SoloUser user = await SoloUser.EnrolAsync(realm, node);
        await user.Record.EvaluateAsync(user.Record.NewAttempt());
        string older = realm.NewFile("older.db");
        WitnessedNodes.CopyDatabase(node.DatabaseFile, older);
        await user.Record.EvaluateAsync(user.Record.NewAttempt());
        await user.Record.EvaluateAsync(user.Record.NewAttempt());
        Assert.Equal(3U, (await user.Record.StatusAsync()).AttemptsUsed);
        Expect.Success(await node.StopAsync());
        File.Copy(older, node.DatabaseFile, overwrite: true);
        await node.StartAsync();

        Assert.Equal(1U, (await user.Record.StatusAsync()).AttemptsUsed);
        await user.AssertRecoversAsync();
        Expect.Success(await node.RunAsync("verify"));
    }

    [Fact]
    public async Task Start_DatabaseWithADamagedPage_ServesRightOrRefusesWithWhatToDo()
    {
        await using Realm realm = await Realm.StartAsync(1);
        NodeProcess node = realm.Nodes[0];
        realm.Expected.Add("custodian: ");
        realm.Expected.Add("does not authenticate");
        realm.Expected.Add("the database failed");
        realm.Expected.Add("the database could not write a change");
        realm.Expected.Add("takes no writes");
        realm.Expected.Add("a refused account could not be recorded");
        using SoloUser user = await SoloUser.EnrolAsync(realm, node);
        Expect.Success(await node.StopAsync());
        byte[] whole = await File.ReadAllBytesAsync(node.DatabaseFile);
        int[] pages = [.. Enumerable.Range(0, whole.Length / 4096)];
        var draws = new Draws("damaged pages of a node");
        int[] chosen = Effort.IsLong ? pages : [0, 1, draws.Pick(pages)];
        foreach (int page in chosen)
        {
            byte[] damaged = [.. whole];
            draws.Bytes(512).CopyTo(damaged, (page * 4096) + (page == 0 ? 100 : 8 * draws.Next(400)));

            // Every try starts with the same files. The write-ahead log of the previous try would add its attempt to the count.
            File.Delete(node.DatabaseFile + "-wal");
            File.Delete(node.DatabaseFile + "-shm");
            await File.WriteAllBytesAsync(node.DatabaseFile, damaged);
            await ServesRightOrRefusesAsync(node, user, $"seed {Effort.Seed}, page {page + 1}");
        }

        File.Delete(node.DatabaseFile + "-wal");
        File.Delete(node.DatabaseFile + "-shm");
        await File.WriteAllBytesAsync(node.DatabaseFile, whole);
        await node.StartAsync();
        await user.AssertRecoversAsync();
    }

    [SmallDiskFact]
    public async Task Disk_ReadOnlyAtTheStart_IsRefusedWithWhatToDoAndServedOnceItIsWritable()
    {
        await using SmallDisk disk = await SmallDisk.MountAsync(2048);
        await using Realm realm = await Realm.StartAsync(1, prepare: n => n.MoveData(disk.Folder));
        NodeProcess node = realm.Nodes[0];
        using SoloUser user = await SoloUser.EnrolAsync(realm, node);
        Expect.Success(await node.StopAsync());
        await disk.SetReadOnlyAsync(true);
        ProcessOutcome refused = Expect.ExitCode(1, await node.RunAsync("serve"));
        Assert.DoesNotContain("unexpected error", refused.Error, StringComparison.Ordinal);
        Assert.Matches("read-only|writable", refused.Error);

        await disk.SetReadOnlyAsync(false);
        await node.StartAsync();
        await user.AssertRecoversAsync();
        Expect.Success(await node.StopAsync());
    }

    [FailingDiskFact]
    public async Task Disk_TurningReadOnlyWhileServing_StoresNothingHalfAndTheNodeStopsUntilItIsWritable()
    {
        await using FailingDisk disk = await FailingDisk.MakeAsync();
        await using Realm realm = await Realm.StartAsync(1, prepare: n => n.MoveData(disk.Folder));
        NodeProcess node = realm.Nodes[0];
        realm.Expected.Add("the database failed");
        realm.Expected.Add("the database could not write a change");
        realm.Expected.Add("outcome is unknown");
        realm.Expected.Add("takes no writes");
        realm.Expected.Add("destroyed key material");

        using SoloUser user = await SoloUser.EnrolAsync(realm, node);
        await user.Record.EvaluateAsync(user.Record.NewAttempt());

        // If a write in the background met the failure first, the node would stop before the call.
        await node.UsesAsync("custodian/seal/1");
        await Eventually.HoldsAsync(() => IsLogSigned(Path.Combine(disk.Folder, "custodian.db")));
        await disk.FailAsync();
        WireRefusal refusal = await WireRefusal.OfAsync(user.Record.EvaluateAsync(user.Record.NewAttempt()));
        Assert.Equal("STORAGE_UNAVAILABLE", refusal.Reason);
        Expect.Says("the database could not write a change", Expect.ExitCode(1, await node.Process.WaitAsync()));

        await disk.RepairAsync();
        await node.StartAsync();
        Assert.InRange((await user.Record.StatusAsync()).AttemptsUsed, 1U, 2U);
        await user.AssertRecoversAsync();
        Expect.Success(await node.RunAsync("verify"));
        Expect.Success(await node.StopAsync());
    }

    /// <summary>Whether a server has stored a checkpoint of its whole audit log. The second line of a checkpoint is the log's size.</summary>
    internal static bool IsLogSigned(string database, string log = "audit")
    {
        using SqliteConnection connection = Database.Open(database);
        using SqliteCommand command = connection.CreateCommand();
        command.CommandText = $"SELECT count(*) FROM log_checkpoint WHERE instr(note, char(10) || (SELECT max(id) FROM {log}) || char(10))";
        return command.ExecuteScalar() is 1L;
    }

    private static async Task ServesRightOrRefusesAsync(NodeProcess node, SoloUser user, string what)
    {
        try
        {
            await node.StartAsync();
        }
        catch (InvalidOperationException refused)
        {
            Assert.True(refused.Message.Contains("ended with 1", StringComparison.Ordinal), $"{what}: {refused.Message}");
            Assert.True(refused.Message.Contains("custodian: ", StringComparison.Ordinal), $"{what}: {refused.Message}");
            Assert.False(refused.Message.Contains("unexpected error", StringComparison.Ordinal), $"{what}: {refused.Message}");
            return;
        }

        try
        {
            SoloRecord.Attempt attempt = user.Record.NewAttempt();
            EvaluateResponse answer = await user.Record.EvaluateAsync(attempt);
            Assert.True(user.Record.Mask.SequenceEqual(attempt.Blinded.MaskOf(answer.Evaluated)), what);
        }
        catch (Grpc.Core.RpcException refused)
        {
            Assert.True(WireRefusal.Of(refused).Reason is "STORAGE_UNAVAILABLE" or "HSM_UNAVAILABLE", $"{what}: {refused}");
        }
        finally
        {
            await node.KillAsync();
        }
    }
}
